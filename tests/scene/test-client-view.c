/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The values on the nodes and the client's strip, against what reads return and what the records say. */

#include "scene/client-strip.h"

#include "outlook/header.h"
#include "run-fixture.h"
#include "scene/log-paint.h"
#include "scene/stage-paint.h"
#include "script/script.h"
#include "script/shipped/shipped.h"

#include <math.h>
#include <string.h>

#define N_SEEDS 24
#define N_FAULTS 40

#define LOCAL_RAFT "algorithm=raft\n[rules]\nlocal-reads=true\n"
#define STALE_READ \
  "[run]\nseed=1\n" LOCAL_RAFT "[faults]\n1=1s write 5\n2=1.2s partition 1,5|2,3,4\n3=3s write 3\n4=3.5s read 5\n"

/* --- A pen that keeps its texts --- */

typedef struct
{
  ElectorPen pen;
  PangoContext *context;
  cairo_t *cr;
  GString *texts; /* each followed by a bar */
  GArray *boxes;  /* of ElectorBox: those of the texts that begin with x */
} Reader;

static void
read_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  Reader *self = (Reader *) pen;
  PangoRectangle ink;
  ElectorBox box;

  pango_layout_get_pixel_extents (layout, &ink, NULL);
  cairo_user_to_device (self->cr, &x, &y);
  box = (ElectorBox) { x + ink.x, y + ink.y, ink.width, ink.height };
  g_string_append_printf (self->texts, "%s|", pango_layout_get_text (layout));
  if (*pango_layout_get_text (layout) == 'x')
    g_array_append_val (self->boxes, box);
}

static void
reader_init (Reader *self)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 1, 1);

  *self = (Reader) { .context = pango_font_map_create_context (pango_cairo_font_map_get_default ()),
                     .cr = cairo_create (surface),
                     .texts = g_string_new ("|"),
                     .boxes = g_array_new (FALSE, FALSE, sizeof (ElectorBox)) };
  cairo_surface_destroy (surface);
  elector_pen_init_cairo (&self->pen, self->cr, self->context, elector_palette_get (ELECTOR_THEME_LIGHT));
  self->pen.text = read_text;
}

static void
reader_clear (Reader *self)
{
  elector_pen_clear (&self->pen);
  g_object_unref (self->context);
  cairo_destroy (self->cr);
  g_string_free (self->texts, TRUE);
  g_array_unref (self->boxes);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Reader, reader_clear)

static void
assert_reads (const Reader *self, const char *part)
{
  if (strstr (self->texts->str, part) == NULL)
    g_error ("“%s” is not in %s", part, self->texts->str);
}

static void
assert_apart (const Reader *self)
{
  const ElectorBox *boxes = (gpointer) self->boxes->data;

  for (guint i = 0; i < self->boxes->len; i++)
    for (guint k = 0; k < i; k++)
      g_assert_true (boxes[i].x >= boxes[k].x + boxes[k].width || boxes[k].x >= boxes[i].x + boxes[i].width
                     || boxes[i].y >= boxes[k].y + boxes[k].height || boxes[k].y >= boxes[i].y + boxes[i].height);
}

static void
paint_node (Reader *self, const ElectorStageScene *scene, const ElectorState *state, ElectorNodeId id)
{
  ElectorStageNode node;

  elector_stage_node_read (&node, state, NULL, elector_state_get_newest_term (state), id);
  elector_stage_paint_node (&self->pen, &node, elector_stage_scene_get_label (scene, &state->nodes[id - 1].status, id),
                            scene->node_radius, scene->nodes[id - 1].x, scene->nodes[id - 1].y);
}

static void
lay_out (ElectorStageScene *scene, Reader *reader, const ElectorConfig *config, double width)
{
  elector_stage_scene_init_for (scene, config, width, width * 0.7,
                                elector_stage_measure_label (&reader->pen, config, FALSE, FALSE));
}

static ElectorRun *
play (const char *text, double seconds)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, (ElectorTime) (seconds * ELECTOR_SEC));
  return run;
}

static const ElectorState *
get_end (ElectorRun *run)
{
  return elector_trace_get_end (elector_run_get_trace (run));
}

static void
act (ElectorRun *run, const char *word, guint node)
{
  g_autofree char *text = node != 0 ? g_strdup_printf ("%s %u", word, node) : g_strdup (word);
  ElectorFault fault;

  g_assert_true (elector_fault_parse (&fault, text, get_end (run)->config, NULL));
  elector_run_intervene (run, &fault);
}

/* --- Values on nodes --- */

/* Draws a node, and then reads at it. Returns the value, or -1 if there is no answer. */
static gint64
compare_with_read (Reader *reader, const ElectorStageScene *scene, ElectorRun *run, ElectorNodeId id)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  guint position = elector_trace_get_length (trace);

  g_string_assign (reader->texts, "|");
  paint_node (reader, scene, get_end (run), id);
  act (run, "read", id);
  for (; position < elector_trace_get_length (trace); position++)
    if (elector_trace_get_record (trace, position)->kind == ELECTOR_RECORD_ANSWER)
      {
        g_autofree char *text = g_strdup_printf ("|x = %u|", elector_trace_get_record (trace, position)->b);

        /* A candidate's ballot and term leave no line for it. */
        if (get_end (run)->nodes[id - 1].status.role != ELECTOR_ROLE_CANDIDATE)
          assert_reads (reader, text);
        else
          assert_reads (reader, "|Candidate|term ");
        return elector_trace_get_record (trace, position)->b;
      }
  g_assert_null (strstr (reader->texts->str, "|x"));
  return -1;
}

/* Returns how often two nodes that are up have held different values. */
static guint
compare_run (const char *system, guint seed)
{
  static const char *const words[] = { "write", "write", "write", "isolate", "crash", "recover", "recover" };
  g_autofree char *text =
      g_strdup_printf ("[run]\nseed=%u\nnodes=5\n%s[faults]\n1=0s duplicate 20%%\n2=1s write 1\n", seed, system);
  g_autoptr (ElectorRun) run = play (text, 1.5);
  g_autoptr (GRand) rng = g_rand_new_with_seed (seed);
  g_auto (Reader) reader;
  ElectorStageScene scene;
  guint n_different = 0;

  reader_init (&reader);
  lay_out (&scene, &reader, get_end (run)->config, 900);
  for (guint i = 1; i <= N_FAULTS; i++)
    {
      gint64 last = -1;

      act (run, words[g_rand_int_range (rng, 0, G_N_ELEMENTS (words))], (guint) g_rand_int_range (rng, 1, 6));
      if (i % 8 == 0)
        act (run, "heal", 0);
      elector_run_advance (run, elector_run_get_time (run) + g_rand_int_range (rng, 0, 500) * ELECTOR_MSEC);
      for (ElectorNodeId id = 1; id <= 5; id++)
        {
          gint64 value = compare_with_read (&reader, &scene, run, id);

          n_different += value >= 0 && last >= 0 && value != last;
          last = value;
        }
    }
  elector_stage_scene_clear (&scene);
  return n_different;
}

static void
test_local_reads (gconstpointer system)
{
  guint n_seeds = strstr (system, "no-leader") != NULL ? 2 : N_SEEDS;
  guint n_different = 0;

  for (guint seed = 0; seed < n_seeds; seed++)
    n_different += compare_run (system, seed);
  g_assert_cmpuint (n_different, >, 4 * n_seeds);
}

static void
test_no_value (void)
{
  g_autoptr (ElectorRun) before = play (STALE_READ, 0.99);
  g_autoptr (ElectorRun) kraft = play ("[run]\nalgorithm=kraft\n[faults]\n1=5s writes 100ms\n", 8);

  g_assert_cmpuint (elector_state_get_x (get_end (before), 5), ==, ELECTOR_VALUE_UNKNOWN);
  g_assert_cmpuint (get_end (kraft)->client.accepted, >, 0);
  g_assert_cmpuint (elector_state_get_x (get_end (kraft), 1), ==, ELECTOR_VALUE_UNKNOWN);
}

/* Each node's value is on the stage, by itself or in a count. */
static void
test_crowds (void)
{
  static const guint sizes[] = { 3, 9, 12, 13, 50 };

  for (guint i = 0; i < 3 * G_N_ELEMENTS (sizes); i++)
    {
      guint n = sizes[i / 3];
      g_autofree char *text = g_strdup_printf ("[run]\nnodes=%u\n" LOCAL_RAFT "[faults]\n1=2s writes 10ms\n"
                                               "2=4s writes off\n",
                                               n);
      g_autoptr (ElectorRun) run = play (text, 5);
      g_autofree char *count = g_strdup_printf ("|x = %u: %u nodes|", elector_state_get_x (get_end (run), 1), n);
      g_auto (Reader) reader;
      ElectorStageScene scene;

      reader_init (&reader);
      lay_out (&scene, &reader, get_end (run)->config, 500 + 300 * (i % 3));
      for (guint id = 1; id <= n; id++)
        paint_node (&reader, &scene, get_end (run), (ElectorNodeId) id);
      elector_stage_paint_x_counts (&reader.pen, &scene, get_end (run), NULL);
      g_assert_cmpuint (elector_state_get_x (get_end (run), 1), >, 150);
      assert_apart (&reader);
      if (n > ELECTOR_STAGE_MAX_LABELED_NODES)
        assert_reads (&reader, count);
      else
        g_assert_cmpuint (reader.boxes->len, ==, n);
      elector_stage_scene_clear (&scene);
    }
}

static void
assert_headline (ElectorRun *run, const char *headline, ElectorVerdict tone)
{
  g_auto (ElectorHeader) header = { 0 };

  elector_header_init (&header, get_end (run), NULL, FALSE);
  g_assert_cmpstr (header.headline, ==, headline);
  g_assert_cmpint (header.tone, ==, tone);
}

static void
test_headline (void)
{
  g_autoptr (ElectorRun) run = play ("[run]\nnodes=3\nalgorithm=no-leader\n[network]\ndelay=50ms\n", 1);

  assert_headline (run, "This program has no leader", ELECTOR_VERDICT_WAITING);
  act (run, "write", 1);
  assert_headline (run, "The nodes disagree: x = 0 or x = 1", ELECTOR_VERDICT_WAITING);
  elector_run_advance (run, 2 * ELECTOR_SEC);
  assert_headline (run, "All nodes hold x = 1", ELECTOR_VERDICT_WAITING);
  act (run, "write", 1);
  act (run, "write", 2);
  assert_headline (run, "The nodes disagree: 3 values of x", ELECTOR_VERDICT_WAITING);
  elector_run_advance (run, 3 * ELECTOR_SEC);
  assert_headline (run, "The nodes disagree: x = 2 or x = 3", ELECTOR_VERDICT_BROKEN);
  act (run, "crash", 2);
  assert_headline (run, "2 nodes hold x = 3", ELECTOR_VERDICT_WAITING);
}

/* The same copies are no fault in a program that owes linearizable reads, or that has a timer to repair them. */
static void
test_no_warning (void)
{
  static const char *const methods[] = {
    "    def client_read(self, read): pass\n",
    "    def start(self): self.after(9, self.repair)\n    def repair(self): pass\n", ""
  };

  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    {
      g_autofree char *source = g_strconcat ("LEADERLESS = True\nclass Node:\n    def client_write(self, value):\n"
                                             "        self.value = value\n        self.accept_write(value)\n",
                                             methods[i], NULL);
      g_autoptr (ElectorScript) script = elector_script_new_python ("own.py", source, NULL, NULL);
      g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 2, 1);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);

      elector_run_advance (run, ELECTOR_SEC);
      act (run, "write", 1);
      act (run, "write", 2);
      assert_headline (run, "The nodes disagree: x = 1 or x = 2",
                       *methods[i] != '\0' ? ELECTOR_VERDICT_WAITING : ELECTOR_VERDICT_BROKEN);
    }
}

/* --- The logs --- */

static void
paint_logs (Reader *reader, ElectorRun *run)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  g_auto (ElectorLogGrid) grid = { 0 };

  elector_log_grid_init_for (&grid, get_end (run), trace, elector_trace_get_length (trace));
  elector_log_grid_paint (&grid, &reader->pen, 14, 0, 0, 500, 400);
}

/* The second copy of a forwarded write sets nothing. */
static void
test_cells (void)
{
  g_autoptr (ElectorRun) stale = play (STALE_READ, 4);
  g_autoptr (ElectorRun) twice =
      play ("[run]\nseed=1\nalgorithm=raft\n[faults]\n1=1s duplicate 100%\n2=1.1s write 1\n", 2);
  g_autoptr (ElectorRun) kraft = play ("[run]\nalgorithm=kraft\n[faults]\n1=7s write 1\n", 8);
  g_auto (Reader) reader;

  reader_init (&reader);
  paint_logs (&reader, stale);
  assert_reads (&reader, "|3|t1|t1|x=1|t2|t2|x=2|4|");
  assert_reads (&reader, "|1|t1|t1|x=1|2|");
  paint_logs (&reader, twice);
  assert_reads (&reader, "|1|t1|t1|x=1|t1|2|");
  paint_logs (&reader, kraft);
  assert_reads (&reader, "|w1|");
}

/* --- The strip --- */

static void
test_strip_words (void)
{
  g_autoptr (ElectorRun) run = play (STALE_READ "5=3.6s read 3\n6=3.7s crash 1\n7=3.8s read 1\n", 4);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autofree char *text = elector_client_strip_describe (trace, elector_trace_get_length (trace), get_end (run));

  g_assert_cmpstr (text, ==,
                   "Client: 5 sent; write x=1 to node 5: accepted; write x=2 to node 3: accepted; "
                   "read at node 5: x = 1, stale; read at node 3: x = 2; read at node 1: refused.");
}

/* The first read returns a write that the cluster then discards. */
static void
test_two_reads (void)
{
  g_autoptr (ElectorRun) run = play ("[run]\nseed=1\nalgorithm=raft\n[rules]\nuncommitted-reads=true\n[faults]\n"
                                     "1=1s write 5\n2=1.5s isolate 5\n3=1.6s write 5\n4=1.7s read 5\n5=1.8s crash 5\n"
                                     "6=5s read leader\n",
                                     6);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autofree char *text = elector_client_strip_describe (trace, elector_trace_get_length (trace), get_end (run));

  g_assert_nonnull (strstr (text, "; read at node 5: x = 2, not linearizable; "));
  g_assert_true (g_str_has_suffix (text, ": x = 1, not linearizable."));
}

static void
test_fence (void)
{
  g_autoptr (ElectorRun) right = play (STALE_READ "5=0s fencing on\n6=2s read 5\n", 2.5);
  g_autoptr (ElectorRun) wrong = play (STALE_READ "5=0s fencing on\n", 4);

  g_assert_false (elector_client_strip_applies (get_end (right), NULL));
  g_assert_true (elector_client_strip_applies (get_end (wrong), NULL));
}

/* The stale read keeps its name, and the newest operation has at least a sign. */
static void
check_strip (Reader *reader, ElectorRun *run, double width)
{
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autoptr (GArray) cells = elector_client_strip_lay_out (&reader->pen, trace, elector_trace_get_length (trace),
                                                           get_end (run), (ElectorBox) { 0, 0, width, 40 });
  gboolean has_stale = FALSE, has_newest = FALSE;
  double right = 0;

  for (guint i = 0; i < cells->len; i++)
    {
      const ElectorStripCell *cell = &g_array_index (cells, ElectorStripCell, i);
      const ElectorFateChange *operation = &cell->operation;

      g_assert_cmpfloat (cell->box.x, >=, right);
      right = cell->box.x + cell->box.width;
      has_newest |= operation->is_read && operation->number == get_end (run)->safety.history.n_reads;
      if (operation->fate != ELECTOR_FATE_STALE || operation->number != 1)
        continue;
      has_stale = cell->is_named;
      g_assert_cmpint (elector_trace_get_record (trace, operation->position)->time, ==, 3500 * ELECTOR_MSEC);
    }
  g_assert_cmpfloat (right, <=, width);
  g_assert_true (has_stale);
  g_assert_true (has_newest);
}

static void
test_strip_folds (void)
{
  g_autoptr (ElectorRun) singles = play (STALE_READ, 4);
  g_autoptr (ElectorRun) steady = play (STALE_READ "5=3.6s reads 1ms\n", 8);
  g_auto (Reader) reader;

  reader_init (&reader);
  for (guint i = 0; i < 200; i++)
    act (singles, i % 2 == 0 ? "write" : "read", 3);
  for (guint width = 300; width < 1500; width += 7)
    {
      check_strip (&reader, singles, width);
      check_strip (&reader, steady, width);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_data_func ("/client-view/local-reads/raft", LOCAL_RAFT, test_local_reads);
  g_test_add_data_func ("/client-view/local-reads/log-repair", LOCAL_RAFT "log-repair=true\n", test_local_reads);
  g_test_add_data_func ("/client-view/local-reads/uncommitted", LOCAL_RAFT "uncommitted-reads=true\n",
                        test_local_reads);
  g_test_add_data_func ("/client-view/local-reads/no-leader", "algorithm=no-leader\n", test_local_reads);
  g_test_add_func ("/client-view/no-value", test_no_value);
  g_test_add_func ("/client-view/crowds", test_crowds);
  g_test_add_func ("/client-view/headline", test_headline);
  g_test_add_func ("/client-view/no-warning", test_no_warning);
  g_test_add_func ("/client-view/cells", test_cells);
  g_test_add_func ("/client-view/strip-words", test_strip_words);
  g_test_add_func ("/client-view/two-reads", test_two_reads);
  g_test_add_func ("/client-view/fence", test_fence);
  g_test_add_func ("/client-view/strip-folds", test_strip_folds);
  return g_test_run ();
}
