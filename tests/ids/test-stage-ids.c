/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The stage with arbitrary ids, the tags of its messages, and its failed nodes. */

#include "core/node-ids.h"
#include "run-fixture.h"
#include "scene/stage-paint.h"

#include <math.h>

typedef struct
{
  double x;
  double y;
  double width;
  double height;
} Box;

/* A pen that notes what is painted. */
typedef struct
{
  ElectorPen pen;
  GArray *pills;   /* of Box */
  GArray *letters; /* of Box: the signs that have the size of a message */
  GString *words;
} Notes;

static void
note_box (ElectorPen *pen, ElectorColor color, double alpha, double x, double y, double width, double height,
          double corner, gboolean hollow)
{
  Box box = { x, y, width, height };

  if (corner > 0 && !hollow)
    g_array_append_val (((Notes *) pen)->pills, box);
}

static void
note_sign (ElectorPen *pen, const ElectorSign *sign, double x, double y)
{
  Box box = { x - sign->size / 2, y - sign->size / 2, sign->size, sign->size };

  g_array_append_val (((Notes *) pen)->letters, box);
  g_string_append_printf (((Notes *) pen)->words, "%s|", sign->mark == ELECTOR_MARK_ERROR ? "!" : sign->letter);
}

static void
note_text (ElectorPen *pen, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  g_string_append_printf (((Notes *) pen)->words, "%s|", pango_layout_get_text (layout));
}

static Notes *
notes_new (void)
{
  Notes *self = g_new0 (Notes, 1);
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, 1, 1);

  elector_pen_init_cairo (&self->pen, cairo_create (surface), context, elector_palette_get (ELECTOR_THEME_LIGHT));
  cairo_surface_destroy (surface);
  g_object_unref (context);
  self->pen.box = note_box;
  self->pen.sign = note_sign;
  self->pen.text = note_text;
  self->pills = g_array_new (FALSE, FALSE, sizeof (Box));
  self->letters = g_array_new (FALSE, FALSE, sizeof (Box));
  self->words = g_string_new ("|");
  return self;
}

static void
notes_free (Notes *self)
{
  cairo_destroy (self->pen.cr);
  elector_pen_clear (&self->pen);
  g_array_unref (self->pills);
  g_array_unref (self->letters);
  g_string_free (self->words, TRUE);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Notes, notes_free)

static gboolean
overlap (const Box *a, const Box *b)
{
  return a->x < b->x + b->width && b->x < a->x + a->width && a->y < b->y + b->height && b->y < a->y + a->height;
}

static void
assert_free (const Notes *notes, const ElectorStageScene *scene)
{
  for (guint i = 0; i < notes->pills->len; i++)
    {
      const Box *pill = &g_array_index (notes->pills, Box, i);

      g_assert_true (pill->x >= 0 && pill->y >= 0 && pill->x + pill->width <= scene->width
                     && pill->y + pill->height <= scene->height);
      for (guint k = 0; k < i; k++)
        g_assert_false (overlap (pill, &g_array_index (notes->pills, Box, k)));
      for (guint k = 0; k < notes->letters->len; k++)
        g_assert_false (overlap (pill, &g_array_index (notes->letters, Box, k)));
      for (const ElectorPoint *node = scene->nodes; node < scene->nodes + scene->n_nodes; node++)
        g_assert_cmpfloat (hypot (CLAMP (node->x, pill->x, pill->x + pill->width) - node->x,
                                  CLAMP (node->y, pill->y, pill->y + pill->height) - node->y),
                           >, scene->node_radius);
    }
}

/* Paints the messages of a run every 7 ms. Returns all words. */
static char *
paint_run (const char *text, double width, double height)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (Notes) notes = notes_new ();
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  ElectorStageScene scene;

  elector_stage_scene_init_for (&scene, config, width, height,
                                elector_stage_measure_label (&notes->pen, config, FALSE, FALSE));
  for (ElectorTime time = 0; time < 1400 * ELECTOR_MSEC; time += 7 * ELECTOR_MSEC)
    {
      elector_run_advance (run, time);
      g_array_set_size (notes->pills, 0);
      g_array_set_size (notes->letters, 0);
      elector_stage_paint_messages (&notes->pen, &scene, elector_trace_get_end (elector_run_get_trace (run)), NULL,
                                    time, FALSE);
      assert_free (notes, &scene);
    }
  elector_stage_scene_clear (&scene);
  return g_strdup (notes->words->str);
}

static void
test_tags (void)
{
  g_autofree char *raft = paint_run ("[run]\nalgorithm=raft\n", 850, 520);
  g_autofree char *ring = paint_run ("[run]\nalgorithm=ring\nids=7,0,999999\n", 850, 520);
  g_autofree char *crowded = paint_run ("[run]\nnodes=7\n[faults]\n1=200ms crash 7\n2=200ms campaign 1\n", 850, 520);
  g_autofree char *tiny = paint_run ("[run]\nalgorithm=raft\n", 90, 90);

  g_assert_nonnull (strstr (raft, "|RequestVote|"));
  g_assert_nonnull (strstr (raft, "|Vote|"));
  g_assert_nonnull (strstr (raft, "|AppendEntries|"));
  g_assert_nonnull (strstr (ring, "|ELECTION 999999|"));
  g_assert_nonnull (strstr (ring, "|0|"));
  g_assert_null (strstr (ring, "|1|"));
  g_assert_nonnull (strstr (crowded, "|ELECTION|"));
  g_assert_null (strstr (tiny, "|AppendEntries|"));
}

static void
test_order (void)
{
  static const guint32 ids[] = { 3, 32, 5, 80, 6, 12 };
  g_autoptr (ElectorScenario) scenario =
      run_fixture_make ("[run]\nids=3,32,5,80,6,12\n[faults]\n1=1ms partition 32,5|3,80,6,12\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autoptr (Notes) notes = notes_new ();
  ElectorStageScene scene;
  ElectorStageScene plain;

  elector_stage_scene_init_for (&scene, config, 800, 500, (ElectorStageLabelSize) { 0 });
  elector_stage_scene_init (&plain, G_N_ELEMENTS (ids), 800, 500, (ElectorStageLabelSize) { 0 });
  g_assert_true (elector_stage_scene_is_for (&scene, config));
  g_assert_false (elector_stage_scene_is_for (&plain, config));
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    g_assert_cmpmem (&scene.nodes[elector_config_find_id (config, ids[i]) - 1], sizeof (ElectorPoint), &plain.nodes[i],
                     sizeof (ElectorPoint));

  /* The nodes of each side are neighbors on the ring, though not by their ids. */
  elector_run_advance (run, 2 * ELECTOR_MSEC);
  g_assert_false (
      elector_stage_zones_arrange (&scene, elector_trace_get_end (elector_run_get_trace (run)), &notes->pen));
  g_assert_cmpuint (scene.n_zones, ==, 2);
  elector_stage_scene_clear (&scene);
  elector_stage_scene_clear (&plain);
}

static char *
paint_node_after (ElectorState *state, ElectorRecord record)
{
  g_autoptr (Notes) notes = notes_new ();
  const ElectorStageLabel label = { .width = 200, .height = 40, .line = 16, .scale = 1 };
  ElectorStageNode node;

  elector_state_fold (state, &record);
  elector_stage_node_read (&node, state, NULL, 0, record.node);
  elector_stage_paint_node (&notes->pen, &node, &label, 40, 0, 0);
  return g_strdup (notes->words->str);
}

static void
test_failed (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nids=0,32\n");
  g_autofree char *failed = NULL;
  g_autofree char *recovered = NULL;
  g_autofree char *crashed = NULL;
  ElectorState state;

  elector_state_init (&state, elector_scenario_get_config (scenario), elector_scenario_get_network (scenario));
  failed = paint_node_after (
      &state, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 2, .code = ELECTOR_RECORD_FAILED });
  recovered = paint_node_after (&state, (ElectorRecord) { .kind = ELECTOR_RECORD_RECOVER, .node = 2 });
  crashed = paint_node_after (&state, (ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 2 });
  g_assert_cmpstr (failed, ==, "|!|32|Stopped by|an error|");
  g_assert_cmpstr (recovered, ==, "||32|Follower|no leader|");
  g_assert_cmpstr (crashed, ==, "||32|Down|");
  elector_state_clear (&state);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/stage/tags", test_tags);
  g_test_add_func ("/stage/order", test_order);
  g_test_add_func ("/stage/failed", test_failed);
  return g_test_run ();
}
