/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run-fixture.h"
#include "run/elector-listing.h"
#include "run/scenario-program.h"
#include "scene/log-paint.h"
#include "script/script.h"
#include "trace/log-comparisons.h"

#include <math.h>
#include <string.h>

/* GNOME's default, 11 points. */
#define FONT_SIZE 14.67

/* The stage in a window of 1366×768 with the code panel and the shared resource. */
#define STAGE_WIDTH 900
#define STAGE_HEIGHT 450

#define FIGURE_7 \
  "1 1 1 4 4 5 5 6 6 6|1 1 1 4 4 5 5 6 6|1 1 1 4|1 1 1 4 4 5 5 6 6 6 6|1 1 1 4 4 5 5 6 6 6 7 7|1 1 1 4 4 4 4|" \
  "1 1 1 2 2 2 3 3 3 3 3"

#define RAFT "[run]\nalgorithm=raft\nnodes=3\n"

/* Node 1 leads term 1, and commits write 1 without node 3. Then node 3 asks node 2 for its vote. */
#define STALE_CANDIDATE \
  RAFT "[faults]\n1=10ms campaign 1\n2=200ms partition 1,2|3\n3=250ms write 1\n4=400ms crash 1\n5=410ms heal\n" \
       "6=420ms campaign 3\n"

/* --- A pen that notes what is painted --- */

typedef struct
{
  ElectorPen pen;
  GArray *texts; /* of ElectorBox: their ink */
  GString *words;
  guint n_red;     /* boxes */
  guint n_slanted; /* things */
} Notes;

static void
note_push (ElectorPen *pen, double x, double y, double angle)
{
  ((Notes *) pen)->n_slanted += angle != 0;
}

static void
note_pop (ElectorPen *pen)
{
}

static void
note_box (ElectorPen *pen, ElectorColor color, double alpha, double x, double y, double width, double height,
          double corner, gboolean hollow)
{
  g_assert_cmpfloat (fmin (width, height), >, 0);
  ((Notes *) pen)->n_red += color == ELECTOR_COLOR_CUT;
}

static void
note_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  PangoRectangle ink;
  ElectorBox box;

  pango_layout_get_extents (layout, &ink, NULL);
  box = (ElectorBox) { x + pango_units_to_double (ink.x), y + pango_units_to_double (ink.y),
                       pango_units_to_double (ink.width), pango_units_to_double (ink.height) };
  g_array_append_val (((Notes *) pen)->texts, box);
  g_string_append_printf (((Notes *) pen)->words, "%s|", pango_layout_get_text (layout));
}

static Notes *
notes_new (void)
{
  Notes *self = g_new0 (Notes, 1);
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  g_autoptr (PangoFontDescription) font = pango_font_description_from_string ("Sans 11");
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, 1, 1);

  pango_context_set_font_description (context, font);
  elector_pen_init_cairo (&self->pen, cairo_create (surface), context, elector_palette_get (ELECTOR_THEME_LIGHT));
  cairo_surface_destroy (surface);
  g_object_unref (context);
  self->pen.push = note_push;
  self->pen.pop = note_pop;
  self->pen.box = note_box;
  self->pen.text = note_text;
  self->texts = g_array_new (FALSE, FALSE, sizeof (ElectorBox));
  self->words = g_string_new ("|");
  return self;
}

static void
notes_free (Notes *self)
{
  cairo_destroy (self->pen.cr);
  elector_pen_clear (&self->pen);
  g_array_unref (self->texts);
  g_string_free (self->words, TRUE);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Notes, notes_free)

/* --- Helpers --- */

/* logs: "1 1 2|1x500|", where 1x500 is 500 entries of term 1. */
static void
fill_grid (ElectorLogGrid *grid, const char *logs)
{
  g_auto (GStrv) rows = g_strsplit (logs, "|", -1);

  elector_log_grid_init (grid);
  for (guint i = 0; rows[i] != NULL; i++)
    {
      g_autoptr (GArray) runs = g_array_new (FALSE, FALSE, sizeof (ElectorTermRun));
      g_autofree char *name = g_strdup_printf ("%u", i + 1);

      for (char *p = rows[i]; *p != '\0';)
        {
          ElectorTermRun run = { (guint32) g_ascii_strtoull (p, &p, 10), 1 };

          if (*p == 'x')
            run.count = (guint32) g_ascii_strtoull (p + 1, &p, 10);
          g_array_append_val (runs, run);
        }
      elector_log_grid_add_row (grid, name, (ElectorTermRun *) (gpointer) runs->data, runs->len);
    }
}

/* [1] is committed, (1) is not, and !1! is lost. */
static void
append_entry (GString *text, const ElectorLogGridEntry *entry)
{
  const char *brackets = entry->is_lost ? "!!" : entry->is_committed ? "[]" : "()";

  if (entry->term == 0)
    return;
  g_string_append_printf (text, "%c%u", brackets[0], entry->term);
  if (entry->write != 0)
    g_string_append_printf (text, "#%u", entry->write);
  g_string_append_c (text, brackets[1]);
}

/* An overwritten entry follows "~"; "*" marks a compared cell, and "^" nextIndex. */
static char *
format_layout (const ElectorLogLayout *layout)
{
  GString *text = g_string_new ("index");

  for (guint i = 0; i < layout->n_columns; i++)
    g_string_append_printf (text, layout->indices[i] == ELECTOR_LOG_GAP ? " …" : " %u", layout->indices[i]);
  for (guint line = 0; line < layout->n_lines; line++)
    {
      g_string_append_printf (text, "\n%s:", layout->lines[line].name);
      for (guint i = 0; i < layout->n_columns; i++)
        {
          const ElectorLogCell *cell = elector_log_layout_get_cell (layout, line, i);

          g_string_append_c (text, ' ');
          if (layout->indices[i] == ELECTOR_LOG_GAP || cell->entry.term == 0)
            g_string_append (text, cell->entry.term != 0 ? "…" : "-");
          else
            append_entry (text, &cell->entry);
          g_string_append (text, cell->overwritten.term != 0 ? "~" : "");
          append_entry (text, &cell->overwritten);
          g_string_append_printf (text, "%s%s", cell->is_compared ? "*" : "", cell->is_next ? "^" : "");
        }
    }
  return g_string_free (text, FALSE);
}

static void
assert_layout (const ElectorLogLayout *layout, const char *expected)
{
  g_autofree char *text = format_layout (layout);

  g_assert_cmpstr (text, ==, expected);
}

static void
assert_tooltip (const ElectorLogLayout *layout, guint line, guint column, const char *expected)
{
  ElectorBox box = elector_log_layout_get_box (layout, line, column);
  g_autofree char *text = elector_log_layout_describe_point (layout, box.x + box.width / 2, box.y + box.height / 2);

  g_assert_cmpstr (text, ==, expected);
}

/* A run at one time, laid out beside the nodes of the stage, and painted. */
typedef struct
{
  ElectorState state;
  ElectorLogGrid grid;
  ElectorLogLayout layout;
  Notes *notes;
} Shot;

static Shot *
shot_new (ElectorRun *run, ElectorTime time)
{
  Shot *self = g_new0 (Shot, 1);
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorBox area =
      elector_log_layout_split_stage (3, NULL, FALSE, FONT_SIZE, &(ElectorPoint) { STAGE_WIDTH, STAGE_HEIGHT });
  guint position = G_MAXUINT;

  elector_run_advance (run, time);
  elector_trace_seek (trace, &self->state, &position, elector_trace_find_time (trace, time), time);
  self->notes = notes_new ();
  elector_log_grid_init_for (&self->grid, &self->state, trace, position);
  elector_log_layout_init (&self->layout, &self->grid, &self->notes->pen, FONT_SIZE, area.width, area.height);
  elector_log_layout_paint (&self->layout, &self->notes->pen);
  return self;
}

static void
shot_free (Shot *self)
{
  notes_free (self->notes);
  elector_log_layout_clear (&self->layout);
  elector_log_grid_clear (&self->grid);
  elector_state_clear (&self->state);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Shot, shot_free)

static void
assert_run (ElectorRun *run, ElectorTime time, const char *expected)
{
  g_autoptr (Shot) shot = shot_new (run, time);

  assert_layout (&shot->layout, expected);
}

static ElectorRun *
make_run (const char *text)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);

  return elector_run_new (scenario);
}

/* Returns the scenario with its Python listing as the algorithm. The line with label, if any, is replaced by code. */
static ElectorRun *
make_python_run (ElectorScenario *scenario, const char *label, const char *code)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autoptr (ElectorListing) listing = elector_listing_new (config->protocol, ELECTOR_LISTING_PYTHON, config->rules);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (ElectorScenario) edited = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *source = NULL;
  const ElectorProtocol *protocol;

  for (guint i = 0; label != NULL && i < elector_listing_get_n_lines (listing); i++)
    if (g_strcmp0 (elector_listing_get_label (listing, i), label) == 0)
      {
        g_autofree char *old = lines[i];

        lines[i] = g_strdup_printf ("%.*s%s", (int) strspn (old, " "), old, code);
      }
  source = g_strjoinv ("\n", lines);
  protocol = elector_script_restore_python ("mine.py", source, NULL, &error);
  g_assert_no_error (error);
  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_adopt_protocol (&parts, protocol);
  edited = elector_scenario_new (&parts);
  return elector_run_new (edited);
}

/* --- Geometry --- */

static void
test_figure_7 (void)
{
  g_autoptr (Notes) notes = notes_new ();
  g_auto (ElectorLogGrid) grid = { 0 };
  g_auto (ElectorLogLayout) layout = { 0 };
  ElectorPoint stage = { STAGE_WIDTH, STAGE_HEIGHT };
  ElectorBox area = elector_log_layout_split_stage (7, NULL, FALSE, FONT_SIZE, &stage);
  ElectorPoint natural;

  fill_grid (&grid, FIGURE_7);
  g_array_index (grid.rows, ElectorLogGridRow, 4).next_index = 13;
  elector_log_layout_init (&layout, &grid, &notes->pen, FONT_SIZE, area.width, area.height);
  assert_layout (&layout, "index 1 2 3 4 5 6 7 8 9 10 11 12 13\n"
                          "1: (1) (1) (1) (4) (4) (5) (5) (6) (6) (6) - - -\n"
                          "2: (1) (1) (1) (4) (4) (5) (5) (6) (6) - - - -\n"
                          "3: (1) (1) (1) (4) - - - - - - - - -\n"
                          "4: (1) (1) (1) (4) (4) (5) (5) (6) (6) (6) (6) - -\n"
                          "5: (1) (1) (1) (4) (4) (5) (5) (6) (6) (6) (7) (7) -^\n"
                          "6: (1) (1) (1) (4) (4) (4) (4) - - - - - -\n"
                          "7: (1) (1) (1) (2) (2) (2) (3) (3) (3) (3) (3) - -");
  g_assert_cmpfloat (layout.digit_size, >=, FONT_SIZE);
  g_assert_cmpfloat (area.x, ==, stage.x);
  g_assert_cmpfloat (area.x + area.width, ==, STAGE_WIDTH);
  assert_tooltip (&layout, 6, 3, "Node 7, index 4: term 2");
  assert_tooltip (&layout, 2, 4, NULL);

  elector_log_layout_clear (&layout);
  natural = elector_log_layout_measure (&grid, &notes->pen, FONT_SIZE);
  elector_log_layout_init (&layout, &grid, &notes->pen, FONT_SIZE, natural.x, natural.y);
  g_assert_cmpuint (layout.n_lines, ==, 7);
  g_assert_cmpuint (layout.n_columns, ==, 13);
}

static void
test_long_logs (void)
{
  g_autoptr (Notes) notes = notes_new ();
  g_auto (ElectorLogGrid) grid = { 0 };
  g_auto (ElectorLogLayout) layout = { 0 };

  fill_grid (&grid, "1x200 3x800|1x200 2x50|1x200 3x799");
  elector_log_layout_init (&layout, &grid, &notes->pen, FONT_SIZE, 310, 300);
  assert_layout (&layout, "index … 200 201 … 250 … 997 998 999 1000\n"
                          "1: … (1) (3) … (3) … (3) (3) (3) (3)\n"
                          "2: … (1) (2) … (2) - - - - -\n"
                          "3: … (1) (3) … (3) … (3) (3) (3) -");
  assert_tooltip (&layout, 0, 3, "Indices 202 to 249 are not shown. The inspector has a node’s whole log.");
}

static void
test_many_nodes (void)
{
  g_autoptr (Notes) notes = notes_new ();
  g_autoptr (GString) logs = g_string_new ("1|1");
  g_auto (ElectorLogGrid) grid = { 0 };
  g_auto (ElectorLogLayout) layout = { 0 };
  guint n_shown = 0;

  for (guint i = 2; i < 1000; i++)
    g_string_append (logs, "|1 2");
  fill_grid (&grid, logs->str);
  g_array_index (grid.rows, ElectorLogGridRow, 999).role = ELECTOR_ROLE_LEADER;
  elector_log_layout_init (&layout, &grid, &notes->pen, FONT_SIZE, 400, 400);
  assert_layout (&layout, "index 1 2\n1, 2: (1) -\n997 nodes: (1) (2)\n1000: (1) (2)");

  /* If the logs all differ, the leader keeps its line and the rest is counted. */
  for (guint i = 0; i < 1000; i++)
    g_array_index (grid.rows, ElectorLogGridRow, i).log.length = i + 2 - (i < 2 ? 1 : 0);
  elector_log_layout_clear (&layout);
  elector_log_layout_init (&layout, &grid, &notes->pen, FONT_SIZE, 400, 400);
  for (guint i = 0; i < layout.n_lines; i++)
    n_shown += layout.lines[i].n_nodes;
  g_assert_cmpstr (layout.lines[layout.n_lines - 1].name, ==, "1000");
  g_assert_cmpuint (layout.n_omitted, >, 0);
  g_assert_cmpuint (n_shown + layout.n_omitted, ==, 1000);
}

static gboolean
overlap (const ElectorBox *a, const ElectorBox *b)
{
  return a->x < b->x + b->width && b->x < a->x + a->width && a->y < b->y + b->height && b->y < a->y + a->height;
}

static void
assert_apart_and_inside (const GArray *boxes, const ElectorLogLayout *layout)
{
  for (guint i = 0; i < boxes->len; i++)
    {
      const ElectorBox *box = &g_array_index (boxes, ElectorBox, i);

      g_assert_cmpfloat (fmin (box->x, box->y), >=, 0);
      g_assert_cmpfloat (box->x + box->width, <=, layout->width + 0.5);
      g_assert_cmpfloat (box->y + box->height, <=, layout->height + 0.5);
      for (guint k = 0; k < i; k++)
        g_assert_false (overlap (box, &g_array_index (boxes, ElectorBox, k)));
    }
}

/* In areas of any size, neither cells nor texts overlap or stand out, and the end of the logs is shown. */
static void
test_no_overlap (void)
{
  static const char *const algorithms[] = { "raft", "kraft" };
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);
  guint n_shown = 0;

  for (guint seed = 1; seed <= 60; seed++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\nnodes=%u\nseed=%u\n[faults]\n1=1s writes 40ms\n"
                                               "2=1500ms loss 60%%\n3=6s loss 0%%\n",
                                               algorithms[seed % 2], 2 + seed % 7 * (seed % 5), seed);
      g_autoptr (ElectorRun) run = make_run (text);
      g_autoptr (Shot) shot = shot_new (run, g_rand_int_range (rand, 0, 8000) * ELECTOR_MSEC);

      for (guint i = 0; i < 6; i++)
        {
          g_autoptr (Notes) notes = notes_new ();
          g_autoptr (GArray) cells = g_array_new (FALSE, FALSE, sizeof (ElectorBox));
          g_auto (ElectorLogLayout) layout = { 0 };

          elector_log_layout_init (&layout, &shot->grid, &notes->pen, g_rand_int_range (rand, 10, 35),
                                   g_rand_int_range (rand, 0, 900), g_rand_int_range (rand, 0, 700));
          elector_log_layout_paint (&layout, &notes->pen);
          for (guint k = 0; k < layout.n_lines * layout.n_columns; k++)
            {
              ElectorBox box = elector_log_layout_get_box (&layout, k / layout.n_columns, k % layout.n_columns);

              g_array_append_val (cells, box);
            }
          assert_apart_and_inside (cells, &layout);
          assert_apart_and_inside (notes->texts, &layout);
          for (guint k = 0; k < shot->state.config->n_nodes && layout.n_lines > 0; k++)
            g_assert_cmpuint (layout.indices[layout.n_columns - 1], >=, shot->state.nodes[k].log_length);
          n_shown += layout.n_lines > 0;
        }
    }
  g_assert_cmpuint (n_shown, >, 250);
}

/* --- Marks --- */

static void
test_refusal (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (STALE_CANDIDATE);
  g_autoptr (ElectorRun) in_c = elector_run_new (scenario);
  g_autoptr (ElectorRun) edited = make_python_run (scenario, "stale-log", "pass");
  g_autoptr (Shot) shot = shot_new (in_c, 500 * ELECTOR_MSEC);
  g_autofree char *description = elector_log_grid_describe (&shot->grid);

  for (guint i = 0; i < 2; i++)
    {
      ElectorRun *run = i == 0 ? in_c : edited;

      assert_run (run, 500 * ELECTOR_MSEC, "index 1 2\n1: [1] [1#1]\n2: [1] [1#1]*\n3: [1]* -");
      assert_run (run, 420 * ELECTOR_MSEC, "index 1 2\n1: [1] [1#1]\n2: [1] [1#1]\n3: [1] -");
      assert_run (run, 250 * ELECTOR_MSEC, "index 1 2\n1: [1] (1#1)\n2: [1] -\n3: [1] -");
    }
  g_assert_nonnull (strstr (shot->notes->words->str, "|x=1|"));
  g_assert_nonnull (strstr (shot->notes->words->str, "|compared for a vote|"));
  g_assert_cmpuint (shot->notes->n_red + shot->notes->n_slanted, ==, 0);
  g_assert_cmpstr (description, ==,
                   "The terms of the entries in each log. Node 1 (Down): entries 1 to 2 of term 1; "
                   "entry 2 sets x = 1; committed up to index 2. "
                   "Node 2: entries 1 to 2 of term 1; entry 2 sets x = 1; committed up to index 2; "
                   "compared for a vote. "
                   "Node 3 (Candidate): entry 1 of term 1; committed up to index 1; compared for a vote.");
}

static char *
list_refusals (ElectorRun *run, ElectorTime until)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  GString *text = g_string_new (NULL);

  elector_run_advance (run, until);
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      g_autoptr (GArray) found = elector_trace_list_log_refusals (trace, i + 1);
      const ElectorLogRefusal *last = found->len > 0 ? &g_array_index (found, ElectorLogRefusal, found->len - 1) : NULL;

      if (last != NULL && last->position == i)
        g_string_append_printf (text, "%" G_GINT64_FORMAT ": %u refuses %u\n", last->time, last->voter,
                                last->candidate);
    }
  return g_string_free (text, FALSE);
}

/* A listing has no labels, and yet shows exactly the refusals of its C algorithm. */
static void
test_refusals_of_listings (void)
{
  static const char *const systems[] = { "algorithm=raft\n", "algorithm=raft\n[rules]\npre-vote=on\n",
                                         "algorithm=kraft\n" };

  for (guint i = 0; i < G_N_ELEMENTS (systems); i++)
    {
      g_autofree char *text =
          g_strdup_printf ("[run]\nnodes=5\n%s[faults]\n1=10ms campaign 5\n2=500ms partition 1,2|3,4,5\n"
                           "3=600ms write 5\n4=1s crash 5\n5=1s heal\n6=1010ms campaign 1\n7=1100ms loss 40%%\n",
                           systems[i]);
      g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
      g_autoptr (ElectorRun) in_c = elector_run_new (scenario);
      g_autoptr (ElectorRun) in_python = make_python_run (scenario, NULL, NULL);
      g_autofree char *expected = list_refusals (in_c, 8 * ELECTOR_SEC);
      g_autofree char *found = list_refusals (in_python, 8 * ELECTOR_SEC);

      g_assert_cmpstr (expected, !=, "");
      g_assert_cmpstr (found, ==, expected);
    }
}

static void
test_overwritten (void)
{
  g_autoptr (ElectorRun) run = make_run (RAFT "[faults]\n1=10ms campaign 1\n2=200ms partition 1|2,3\n3=250ms write 1\n"
                                              "4=260ms write 1\n5=300ms campaign 2\n6=500ms heal\n");
  g_autoptr (Shot) shot = shot_new (run, ELECTOR_SEC);

  assert_layout (&shot->layout, "index 1 2 3\n1: [1] [2]~(1#1) -~(1#2)\n2: [1] [2] -\n3: [1] [2] -");
  g_assert_cmpuint (shot->notes->n_slanted, ==, 3); /* one is in the key */
  g_assert_cmpuint (shot->notes->n_red, ==, 0);
  assert_tooltip (&shot->layout, 0, 1,
                  "Node 1, index 2: term 2, committed\nOverwritten: term 1, sets x = 1, not committed");
  assert_run (run, 5 * ELECTOR_SEC, "index 1 2\n1: [1] [2]\n2: [1] [2]\n3: [1] [2]");
}

/* The leader begins behind its last entry, and backs up. */
static void
test_next_index (void)
{
  g_autoptr (ElectorRun) run =
      make_run (RAFT "logs=1 1 3 | 1 | 1 2 2 2\n[rules]\nlog-repair=on\n[faults]\n1=0s hold on\n"
                     "2=10ms fire 1 election\n3=11ms deliver 1>2 VOTE\n"
                     "4=12ms deliver 2>1 VOTE-REPLY\n5=20ms deliver 1>2 APPEND\n"
                     "6=21ms deliver 2>1 APPEND-REPLY\n7=30ms crash 1\n");
  g_autoptr (Shot) shot = shot_new (run, 15 * ELECTOR_MSEC);

  g_assert_true (elector_log_grid_is_wanted (elector_run_get_scenario (run), elector_run_get_trace (run), 1));
  assert_layout (&shot->layout, "index 1 2 3 4\n1: (1) (1) (3) (4)\n2: (1) - - -^\n3: (1) (2) (2) (2)^");
  assert_tooltip (&shot->layout, 1, 3,
                  "Node 2, index 4: no entry\nnextIndex: the leader sends this node its entries from here on.");
  assert_run (run, 25 * ELECTOR_MSEC, "index 1 2 3 4\n1: (1) (1) (3) (4)\n2: (1) -^ - -\n3: (1) (2) (2) (2)^");
  assert_run (run, 35 * ELECTOR_MSEC, "index 1 2 3 4\n1: (1) (1) (3) (4)\n2: (1) - - -\n3: (1) (2) (2) (2)");
}

/* Without the election restriction. */
static void
test_lost (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (STALE_CANDIDATE);
  g_autoptr (ElectorRun) run = make_python_run (scenario, "if-stale-log", "elif False:");
  g_autoptr (Shot) shot = shot_new (run, 800 * ELECTOR_MSEC);

  assert_layout (&shot->layout, "index 1 2\n1: [1] !1#1!\n2: [1] [2]~!1#1!\n3: [1] [2]\nlost: - !1#1!");
  g_assert_cmpuint (shot->notes->n_red, >=, 3);
  assert_tooltip (&shot->layout, 3, 1,
                  "Index 2: term 1, sets x = 1, committed, but lost\n"
                  "A later leader took over without this entry.");
  assert_run (run, 420 * ELECTOR_MSEC, "index 1 2\n1: [1] [1#1]\n2: [1] [1#1]\n3: [1] -");
  assert_run (run, 5 * ELECTOR_SEC, "index 1 2\n1: [1] !1#1!\n2: [1] [2]\n3: [1] [2]\nlost: - !1#1!");
}

/* Node 3 forgets its vote, so nodes 1 and 2 both lead term 1. Each has its own write at index 2. */
static void
test_rival_writes (void)
{
  g_autoptr (ElectorRun) run =
      make_run (RAFT "[rules]\nforgets-vote=true\n[faults]\n1=0s hold on\n2=1ms campaign 1\n3=2ms campaign 2\n"
                     "4=3ms deliver 1>3 VOTE\n5=4ms deliver 3>1 VOTE-REPLY\n6=5ms crash 3\n7=6ms recover 3\n"
                     "8=7ms deliver 2>3 VOTE\n9=8ms deliver 3>2 VOTE-REPLY\n10=9ms write 1\n11=10ms write 2\n");

  assert_run (run, 11 * ELECTOR_MSEC, "index 1 2\n1: (1) (1)\n2: (1) (1)\n3: - -");
}

/* Nodes 1 and 2 both lead term 2. At index 2, one has its no-op, and the other a write. */
static void
test_rival_no_op (void)
{
  g_autoptr (ElectorRun) run = make_run (
      RAFT "[rules]\nforgets-vote=true\n[faults]\n1=0s hold on\n2=1ms campaign 1\n3=2ms deliver 1>2 VOTE\n"
           "4=3ms deliver 2>1 VOTE-REPLY\n5=4ms deliver 1>3 VOTE\n6=5ms deliver 3>1 VOTE-REPLY\n7=6ms crash 1\n"
           "8=7ms recover 1\n9=8ms campaign 1\n10=9ms campaign 2\n11=10ms deliver 1>3 VOTE\n"
           "12=11ms deliver 3>1 VOTE-REPLY\n13=12ms crash 3\n14=13ms recover 3\n15=14ms deliver 2>3 VOTE\n"
           "16=15ms deliver 3>2 VOTE-REPLY\n17=16ms write 2\n");

  assert_run (run, 17 * ELECTOR_MSEC, "index 1 2\n1: (1) (2)\n2: (2) (2#1)\n3: - -");
}

/* --- When there is a grid --- */

static void
test_wanted (void)
{
  static const struct
  {
    const char *scenario;
    gboolean at_start;
    gboolean at_end;
  } cases[] = {
    { RAFT, FALSE, FALSE },
    { RAFT "[faults]\n1=10ms campaign 1\n2=1s crash 1\n3=4s recover 1\n", FALSE, FALSE },
    { "[run]\nalgorithm=kraft\nnodes=5\n", FALSE, FALSE },
    { "[run]\nalgorithm=bully\n[faults]\n1=1s writes 100ms\n", FALSE, FALSE },
    { RAFT "[faults]\n1=4s write 1\n", TRUE, TRUE },
    { RAFT "[faults]\n1=10ms campaign 1\n2=1s partition 1|2,3\n", FALSE, TRUE },
    { RAFT "[faults]\n1=5ms crash 3\n2=10ms campaign 1\n3=1s crash 1\n4=1s recover 3\n", FALSE, TRUE },
    { RAFT "[rules]\ncounts-stale-votes=true\n[faults]\n1=0us hold on\n2=100ms fire 1 election\n"
           "3=200ms deliver 1>2 VOTE\n4=300ms fire 2 election\n5=400ms deliver 2>1 VOTE\n6=500ms fire 1 election\n"
           "7=600ms deliver 1>2 VOTE-REPLY\n8=700ms deliver 2>1 VOTE-REPLY\n9=800ms deliver 2>3 APPEND\n"
           "10=900ms deliver 3>2 APPEND-REPLY\n",
      FALSE, TRUE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorRun) run = make_run (cases[i].scenario);
      ElectorScenario *scenario = elector_run_get_scenario (run);
      ElectorTrace *trace = elector_run_get_trace (run);
      gboolean was_wanted = cases[i].at_start;

      g_assert_cmpint (elector_log_grid_is_wanted (scenario, trace, 1), ==, cases[i].at_start);
      for (ElectorTime time = 0; time < 8 * ELECTOR_SEC; time += 10 * ELECTOR_MSEC)
        {
          gboolean is_wanted;

          elector_run_advance (run, time);
          is_wanted = elector_log_grid_is_wanted (scenario, trace, elector_trace_get_length (trace));
          g_assert_cmpint (is_wanted, >=, was_wanted);
          was_wanted = is_wanted;
        }
      g_assert_cmpint (was_wanted, ==, cases[i].at_end);
    }
}

/* The outline grows with the entries, and has no room for another column or line. */
static void
test_outline (void)
{
  g_autoptr (ElectorScenario) scenario =
      run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=2s writes 1s\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  for (guint seconds = 2; seconds <= 20; seconds += 6)
    {
      g_autoptr (Shot) shot = shot_new (run, seconds * ELECTOR_SEC);
      const ElectorLogLayout *layout = &shot->layout;
      ElectorBox outline = elector_log_layout_get_outline (layout);
      ElectorBox last = elector_log_layout_get_box (layout, layout->n_lines - 1, layout->n_columns - 1);
      double right = outline.x + outline.width - last.x - last.width;
      double below = outline.y + outline.height - last.y - last.height;

      g_assert_true (right > 0 && right < layout->text_size);
      g_assert_true (below > 0 && below < layout->text_size);
      g_assert_true (outline.y < layout->table.y && outline.y > layout->table.y - 2 * layout->text_size);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/log-grid/figure-7", test_figure_7);
  g_test_add_func ("/log-grid/long-logs", test_long_logs);
  g_test_add_func ("/log-grid/many-nodes", test_many_nodes);
  g_test_add_func ("/log-grid/no-overlap", test_no_overlap);
  g_test_add_func ("/log-grid/refusal", test_refusal);
  g_test_add_func ("/log-grid/refusals-of-listings", test_refusals_of_listings);
  g_test_add_func ("/log-grid/overwritten", test_overwritten);
  g_test_add_func ("/log-grid/next-index", test_next_index);
  g_test_add_func ("/log-grid/lost", test_lost);
  g_test_add_func ("/log-grid/rival-writes", test_rival_writes);
  g_test_add_func ("/log-grid/rival-no-op", test_rival_no_op);
  g_test_add_func ("/log-grid/wanted", test_wanted);
  g_test_add_func ("/log-grid/outline", test_outline);
  return g_test_run ();
}
