/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the stage writes about whom each node follows. The oracle reads the records of the trace. */

#include "scene/stage-paint.h"

#include "protocols/registry.h"
#include "run-fixture.h"
#include "script/shipped/shipped.h"
#include "session/description.h"
#include "size.h"
#include "stage-fixture.h"

#include <glib/gi18n.h>
#include <locale.h>
#include <string.h>

#define MAX_NODES ELECTOR_STAGE_MAX_LABELED_NODES

static const ElectorPoint large = { 1400, 900 };

/* A stage that is painted with a pen that keeps its texts. */
typedef struct
{
  ElectorPen pen;
  cairo_t *cr;
  GString *texts[MAX_NODES + 1]; /* of each node, each followed by a bar */
  GArray *inks;                  /* of cairo_rectangle_t, one for each text */
  guint node;                    /* that is being painted */
} Page;

static void
keep_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  Page *self = (Page *) pen;
  PangoRectangle ink;

  pango_layout_get_pixel_extents (layout, &ink, NULL);
  cairo_user_to_device (self->cr, &x, &y);
  g_string_append_printf (self->texts[self->node], "%s|", pango_layout_get_text (layout));
  g_array_append_vals (self->inks, &(cairo_rectangle_t) { x + ink.x, y + ink.y, ink.width, ink.height }, 1);
}

static void
page_clear (Page *self)
{
  for (guint i = 0; i <= MAX_NODES; i++)
    g_string_free (self->texts[i], TRUE);
  g_array_unref (self->inks);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Page, page_clear)

static void
lay_out (ElectorStageScene *scene, ElectorPen *pen, const ElectorState *state, ElectorPoint size)
{
  ElectorStageLabelSize need = elector_stage_measure_label (pen, state->config, FALSE, FALSE);
  ElectorStageScene plain;

  elector_stage_scene_init_for (scene, state->config, size.x, size.y, need);
  elector_stage_zones_arrange (scene, state, pen);
  stage_fixture_assert_clear (scene);

  /* No node moves or shrinks for the words. */
  need.belief_width = 0;
  elector_stage_scene_init_for (&plain, state->config, size.x, size.y, need);
  elector_stage_zones_arrange (&plain, state, pen);
  g_assert_cmpfloat (scene->node_radius, ==, plain.node_radius);
  g_assert_cmpmem (scene->nodes, scene->n_nodes * sizeof *scene->nodes, plain.nodes,
                   plain.n_nodes * sizeof *plain.nodes);
  elector_stage_scene_clear (&plain);
}

static void
page_paint (Page *self, const ElectorState *state, const ElectorFocus *focus, ElectorPoint size)
{
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  g_autoptr (PangoFontDescription) font = pango_font_description_from_string ("Sans 10");
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 1, 1);
  ElectorStageScene scene;

  *self = (Page) { .cr = cairo_create (surface), .inks = g_array_new (FALSE, FALSE, sizeof (cairo_rectangle_t)) };
  for (guint i = 0; i <= MAX_NODES; i++)
    self->texts[i] = g_string_new (NULL);
  pango_context_set_font_description (context, font);
  elector_pen_init_cairo (&self->pen, self->cr, context, elector_palette_get (ELECTOR_THEME_LIGHT));
  self->pen.text = keep_text;
  lay_out (&scene, &self->pen, state, size);
  elector_stage_zones_write (&self->pen, &scene, state->config, focus);
  for (self->node = 1; self->node <= scene.n_nodes; self->node++)
    {
      ElectorNodeId id = (ElectorNodeId) self->node;
      ElectorStageNode picture;

      elector_stage_node_read (&picture, state, focus, elector_state_get_newest_term (state), id);
      elector_stage_paint_node (&self->pen, &picture,
                                elector_stage_scene_get_label (&scene, &state->nodes[id - 1].status, id),
                                scene.node_radius, scene.nodes[id - 1].x, scene.nodes[id - 1].y);
    }
  elector_stage_scene_clear (&scene);
  elector_pen_clear (&self->pen);
  g_object_unref (context);
  cairo_destroy (self->cr);
  cairo_surface_destroy (surface);
}

static ElectorRun *
play (const char *lines, const char *faults, double seconds)
{
  g_autofree char *text = g_strdup_printf ("[run]\nseed=1\n%s\n[faults]\n%s\n", lines, faults);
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
test_words (void)
{
  static const struct
  {
    const char *run;
    const char *faults;
    double seconds;
    guint node;
    const char *texts;  /* a pattern */
    const char *spoken; /* likewise */
  } cases[] = {
    { "", "", 1, 1, "1|Follower of 5|", "Follows node 5." },
    { "", "1=1s crash 5", 1.1, 1, "1|Follower of 5|5 is down|", "Follows node 5, which is down." },
    { "", "1=1s pause 5", 1.1, 1, "1|Follower of 5|5 is paused|", "Follows node 5, which is paused." },
    { "", "1=1s pause 1", 1.1, 1, "1|Paused|", "Follows node 5." },
    { "", "1=1s cut 5>1", 1.1, 1, "1|Follower of 5|cut off from 5|", "*, whose messages cannot reach it." },
    { "", "1=1s cut 1>5", 1.1, 1, "1|Follower of 5|", "Follows node 5." },
    { "", "1=1s loss 100%", 1.1, 1, "1|Follower of 5|cut off from 5|", "*cannot reach it." },
    { "", "1=1s loss 90%", 1.1, 1, "1|Follower of 5|", "Follows node 5." },
    { "", "1=1s partition 1,2|3,4,5", 4, 1, "1|Follower of 2|", "Follows node 2." },
    { "", "1=1s partition 1,2|3,4,5", 4, 3, "3|Follower of 5|", "Follows node 5." },
    { "ids=7,30,2", "1=1s crash 30", 1.1, 1, "2|Follower of 30|30 is down|", "Follows node 30, *" },
    { "algorithm=raft", "", 0.1, 1, "1|Follower|no leader|", "*Knows no leader.*" },
    /* The heartbeat of a ring never takes the link from node 5 to node 3. */
    { "algorithm=ring", "1=2s cut 5-3", 2.1, 3, "3|Follower of 5|", "Follows node 5." },
    { "algorithm=ring", "1=2s partition 3|1,2,4,5", 2.1, 3, "3|Follower of 5|cut off from 5|", "*reach it." },
    { "algorithm=ring", "1=2s cut 2-3", 2.1, 2, "2|Follower of 5|", "Follows node 5." },
    { "algorithm=ring", "1=2s cut 2-3", 2.1, 4, "4|Follower of 5|cut off from 5|", "*reach it." },
    { "algorithm=ring", "1=2s crash 2", 2.1, 4, "4|Follower of 5|cut off from 5|", "*reach it." },
    { "algorithm=ring\n[rules]\nrepair-ring=true", "1=2s cut 2-3", 2.1, 3, "3|Follower of 5|cut off from 5|", "*" },
    { "algorithm=ring\n[rules]\nrepair-ring=true", "1=2s cut 2-3", 2.1, 4, "4|Follower of 5|", "*" },
    /* This ring algorithm broadcasts its heartbeats. */
    { "algorithm=ring-list", "1=2s cut 5-3", 2.1, 3, "3|Follower of 5|cut off from 5|*", "*" },
    { "algorithm=zookeeper", "", 2, 1, "1|Follower of 5|zxid*", "*" },
    { "algorithm=no-leader", "", 1, 1, "1|", "" },
    { "preset=mongodb", "", 5, 2, "2|Secondary of 1|*", "*Follows node 1.*" },
    { "preset=mongodb", "", 0.001, 2, "2|Secondary|no primary|*", "*Knows no primary.*" },
    { "preset=kubernetes", "", 0.001, 3, "3|Follower|knows no holder|", "*" },
    { "preset=kubernetes", "", 5, 1, "1|API server|holder: node 2|", "*" },
    { "preset=kubernetes", "1=5s cut 2-3", 6, 3, "3|Follower of 2|", "Follows node 2." },
    { "preset=kubernetes", "1=5s cut 1-2", 6, 3, "3|Follower of 2|cut off from 2|", "*" },
    { "preset=kubernetes", "1=5s partition 1,3|2,4", 6, 4, "4|Follower of 2|cut off from 2|", "*" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorRun) run = play (cases[i].run, cases[i].faults, cases[i].seconds);
      g_autofree char *spoken = elector_describe_node (get_end (run), (ElectorNodeId) cases[i].node);
      g_auto (Page) page;

      page_paint (&page, get_end (run), NULL, large);
      if (!g_pattern_match_simple (cases[i].texts, page.texts[cases[i].node]->str)
          || !g_pattern_match_simple (cases[i].spoken, spoken))
        g_test_fail_printf ("case %u: “%s”, “%s”", i, page.texts[cases[i].node]->str, spoken);
    }
}

static void
test_hidden (void)
{
  g_autoptr (ElectorRun) run = play ("", "1=1s crash 5", 1.1);
  g_auto (Page) page;

  page_paint (&page, get_end (run), &(ElectorFocus) { .hidden = ELECTOR_HIDE_BELIEFS }, large);
  g_assert_cmpstr (page.texts[1]->str, ==, "1|Follower|");
}

/* Returns the node that the records last name as a node's leader. A crash erases it. */
static guint
find_leader (ElectorTrace *trace, guint node)
{
  for (guint i = elector_trace_get_length (trace); i-- > 0;)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->node == node && record->kind == ELECTOR_RECORD_LEADER)
        return record->peer;
      if (record->node == node && record->kind == ELECTOR_RECORD_CRASH)
        break;
    }
  return ELECTOR_NO_NODE;
}

static gboolean
has_crashed (ElectorTrace *trace, guint node)
{
  for (guint i = elector_trace_get_length (trace); i-- > 0;)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->node == node && (record->kind == ELECTOR_RECORD_CRASH || record->kind == ELECTOR_RECORD_RECOVER))
        return record->kind == ELECTOR_RECORD_CRASH;
    }
  return FALSE;
}

/* Returns how many nodes name a leader. */
static guint
check_against_trace (ElectorTrace *trace)
{
  const ElectorState *state = elector_trace_get_end (trace);
  guint n_following = 0;
  g_auto (Page) page;

  page_paint (&page, state, NULL, large);
  for (guint node = 1; node <= state->n_nodes; node++)
    {
      const char *texts = page.texts[node]->str;
      guint leader = find_leader (trace, node);
      g_autofree char *title = g_strdup_printf ("|Follower of %u|", leader);

      if (strstr (texts, "|Follower") == NULL)
        continue;
      g_assert_nonnull (strstr (texts, leader != ELECTOR_NO_NODE && leader != node ? title : "|Follower|"));
      g_assert_cmpint (strstr (texts, " is down|") != NULL, ==,
                       leader != ELECTOR_NO_NODE && has_crashed (trace, leader));
      n_following += leader != ELECTOR_NO_NODE;
    }
  return n_following;
}

static void
test_trace (gconstpointer protocol)
{
  guint n_following = 0;

  for (guint seed = 0; seed < elector_test_scale (20); seed++)
    {
      g_autoptr (GRand) random = g_rand_new_with_seed (seed);
      g_autofree char *lines = g_strdup_printf ("algorithm=%s\nnodes=5", ((const ElectorProtocol *) protocol)->id);
      g_autoptr (ElectorRun) run = play (lines,
                                         "1=5s crash leader\n2=20s partition 1,3|2,4,5\n3=30s heal\n"
                                         "4=32s crash leader",
                                         0);

      for (ElectorTime time = 0; time < 36 * ELECTOR_SEC;)
        {
          time += g_rand_int_range (random, 1, 3 * ELECTOR_SEC);
          elector_run_advance (run, time);
          n_following += check_against_trace (elector_run_get_trace (run));
        }
    }
  g_assert_cmpuint (n_following, >, 0);
}

static void
assert_apart (const GArray *inks)
{
  const cairo_rectangle_t *all = (gconstpointer) inks->data;

  for (const cairo_rectangle_t *one = all; one < all + inks->len; one++)
    for (const cairo_rectangle_t *other = all; other < one; other++)
      g_assert_true (one->x >= other->x + other->width || other->x >= one->x + one->width
                     || one->y >= other->y + other->height || other->y >= one->y + one->height);
}

/* The stages are those of windows from 800 by 600 pixels on. A follower of a leader that is down says so in each. */
static void
test_small_stages (gconstpointer language)
{
  static const ElectorPoint sizes[] = { { 410, 250 }, { 410, 320 }, { 600, 300 }, { 660, 440 }, { 900, 450 } };
  static const char *const runs[] = { "nodes=5", "nodes=12", "algorithm=raft\nnodes=5", "algorithm=raft\nnodes=12" };
  static const char *const faults[] = { "1=5s crash leader", "1=5s crash leader\n2=5s isolate 1" };

  for (guint i = 0; i < G_N_ELEMENTS (runs) * G_N_ELEMENTS (faults); i++)
    for (guint k = 0; k < G_N_ELEMENTS (sizes); k++)
      {
        g_autoptr (ElectorRun) run = play (runs[i / 2], faults[i % 2], 5.001);
        guint follower = get_end (run)->nodes[1].status.leader != ELECTOR_NO_NODE ? 2 : 3;
        g_autofree char *pattern =
            g_strdup_printf ("[ |→]%u ?(\\(?!|%s)", get_end (run)->nodes[follower - 1].status.leader,
                             language != NULL ? "\\(?aus" : "is down|\\(down");
        g_auto (Page) page;

        page_paint (&page, get_end (run), NULL, sizes[k]);
        g_test_message ("%u, %u: %s", i, k, page.texts[follower]->str);
        assert_apart (page.inks);
        g_assert_true (g_regex_match_simple (pattern, page.texts[follower]->str, 0, 0));
      }
}

/* Twelve nodes may be too small for any words, but no stage lets words overlap. */
static void
test_no_overlap (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);
  g_autoptr (ElectorRun) crash = play ("nodes=12", "1=5s crash leader", 5.001);
  g_autoptr (ElectorRun) split = play ("nodes=12", "1=5s partition 1,2,3,4,12", 5.001);

  for (guint i = 0; i < elector_test_scale (400); i++)
    {
      ElectorPoint size = { g_rand_int_range (random, 250, 700), g_rand_int_range (random, 160, 400) };
      g_auto (Page) page;

      g_test_message ("%u: %g by %g", i, size.x, size.y);
      page_paint (&page, get_end (i % 2 == 0 ? crash : split), NULL, size);
      assert_apart (page.inks);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  if (g_strcmp0 (g_getenv ("LANGUAGE"), "de") == 0)
    {
      setlocale (LC_ALL, "");
      bindtextdomain (GETTEXT_PACKAGE, g_getenv ("ELECTOR_TEST_LOCALEDIR"));
      bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
      g_test_add_data_func ("/beliefs/small-stages-german", "de", test_small_stages);
      return g_test_run ();
    }
  g_test_add_func ("/beliefs/words", test_words);
  g_test_add_func ("/beliefs/no-overlap", test_no_overlap);
  g_test_add_func ("/beliefs/hidden", test_hidden);
  g_test_add_data_func ("/beliefs/small-stages", NULL, test_small_stages);
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *path = g_strconcat ("/beliefs/trace/", protocol->id, NULL);

      if (!protocol->is_leaderless)
        g_test_add_data_func (path, protocol, test_trace);
    }
  return g_test_run ();
}
