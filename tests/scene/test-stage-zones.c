/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The sides of a partition are apart, and each has a label that says what the outlook says. */

#include "size.h"
#include "protocols/registry.h"
#include "scene/stage-paint.h"
#include "stage-fixture.h"

#include <math.h>
#include <string.h>

#define MAX_EXHAUSTIVE 6
#define N_RUNS elector_test_scale (500)

/* The stage in windows of 1920x1080, 1366x768 and 800x600, beside the log grid, and in the Showdown. */
static const ElectorPoint sizes[] = { { 1240, 720 }, { 880, 430 }, { 790, 176 }, { 448, 440 }, { 430, 176 },
                                      { 400, 300 } };

/* The stage in a window of 800x600, and in one of 1366x768: alone, beside the log grid, and above the diagram. */
#define N_WITHOUT_DIAGRAM 3
static const ElectorPoint window_sizes[] = { { 386, 186 }, { 881, 445 }, { 528, 445 }, { 881, 197 }, { 476, 197 } };

static const char *const algorithms[] = { "raft", "bully", "lease", "ring" };

typedef struct
{
  ElectorConfig config;
  ElectorState state;
  ElectorStageScene scene;
} Stage;

static ElectorPen pen;
static GString *written;

static void
note_text (ElectorPen *self, PangoLayout *layout, ElectorColor color, double alpha, double x, double y)
{
  g_string_append_printf (written, "[%s]", pango_layout_get_text (layout));
}

static void
stage_init (Stage *self, const char *algorithm, guint n_nodes, ElectorPoint size)
{
  elector_config_init (&self->config, elector_registry_find_protocol (algorithm), n_nodes);
  elector_state_init (&self->state, &self->config, &(ElectorNetworkConfig) { .delay = { 1, 1 } });
  elector_stage_scene_init_for (&self->scene, &self->config, size.x, size.y,
                                elector_stage_measure_label (&pen, &self->config, FALSE, size.x < 500));
}

static void
stage_clear (Stage *self)
{
  elector_stage_scene_clear (&self->scene);
  elector_state_clear (&self->state);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Stage, stage_clear)

/* Returns whether a node has moved. */
static gboolean
split (Stage *self, const guint *groups)
{
  for (guint i = 0; i < self->config.n_nodes; i++)
    elector_network_fold (&self->state.network, &(ElectorRecord) { .kind = ELECTOR_RECORD_GROUP,
                                                                   .node = (ElectorNodeId) (i + 1), .a = groups[i] });
  return elector_stage_zones_arrange (&self->scene, &self->state, &pen);
}

/* Messages to another side end in their own one, and before its label. */
static void
check (const ElectorStageScene *scene)
{
  stage_fixture_assert_clear (scene);
  for (ElectorNodeId from = 1; from <= MIN (scene->n_nodes, 12); from++)
    for (ElectorNodeId to = 1; to <= MIN (scene->n_nodes, 12); to++)
      if (elector_stage_scene_is_split (scene, from, to))
        {
          const ElectorStageZone *zone = &scene->zones[scene->sides[from - 1] - 1];
          ElectorSegment lane = elector_stage_scene_get_lane (scene, from, to);
          double end = elector_stage_zones_get_end (scene, from, to);

          g_assert_cmpfloat (end, <, 1);
          for (guint i = 1; i <= 8 && zone->text.x >= 0; i++)
            {
              ElectorPoint place = elector_segment_get_point (&lane, end * i / 8);

              g_assert_false (place.x > zone->text.x && place.x < zone->text.x + zone->text_size.x
                              && place.y > zone->text.y && place.y < zone->text.y + zone->text_size.y);
            }
        }
}

/* Steps through all partitions, as restricted growth strings. */
static gboolean
next_partition (guint *groups, guint n)
{
  for (guint i = n - 1; i > 0; groups[i--] = 0)
    for (guint k = 0; k < i; k++)
      if (groups[k] >= groups[i])
        return ++groups[i] > 0;
  return FALSE;
}

static void
test_all_partitions (void)
{
  guint n_checked = 0;

  for (guint size = 0; size < G_N_ELEMENTS (sizes); size++)
    for (guint n = 2; n <= MAX_EXHAUSTIVE; n++)
      for (guint algorithm = 0; algorithm < 2; algorithm++)
        {
          guint groups[MAX_EXHAUSTIVE] = { 0 };
          g_auto (Stage) stage;

          stage_init (&stage, algorithms[algorithm], n, sizes[size]);
          for (; next_partition (groups, n); n_checked++)
            {
              if (n > 4 && n_checked % elector_test_get_stride () != 0)
                continue;
              split (&stage, groups);
              check (&stage.scene);
              g_assert_true (stage.scene.zones[0].has_verdict);
              g_assert_cmpfloat (stage.scene.node_radius, >=, ELECTOR_STAGE_NUMBER_RADIUS);
              g_assert_true (stage.scene.labels_all || size >= 2 || stage.scene.n_zones > 3);
            }
        }
  g_assert_cmpuint (n_checked, ==, G_N_ELEMENTS (sizes) * 2 * (1 + 4 + 14 + 51 + 202));
}

/* In any partition into two sides, each node is inside its side with its crown and its label. */
static void
test_two_sides (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (window_sizes) * G_N_ELEMENTS (algorithms); i++)
    for (guint n = 2; n <= MAX_EXHAUSTIVE; n++)
      {
        g_auto (Stage) stage;

        stage_init (&stage, algorithms[i % G_N_ELEMENTS (algorithms)], n, window_sizes[i / G_N_ELEMENTS (algorithms)]);
        for (guint sides = 1; sides < 1u << (n - 1); sides++)
          {
            split (&stage, (const guint[]) { 0, sides & 1, sides >> 1 & 1, sides >> 2 & 1, sides >> 3 & 1, sides >> 4 });
            g_test_message ("case %u, %u nodes, sides %x", i, n, sides);
            check (&stage.scene);
            g_assert_cmpuint (stage.scene.n_zones, ==, 2);
            g_assert_true (stage.scene.labels_all);
          }
      }
}

/* Above the diagram, the ring can be so flat that no line passes between the top node and the crowns below it. */
static void
test_isolate_moves_nothing (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (window_sizes) * G_N_ELEMENTS (algorithms); i++)
    for (guint node = i / G_N_ELEMENTS (algorithms) < N_WITHOUT_DIAGRAM ? 0 : 1; node < 5; node++)
      {
        guint groups[5] = { 0 };
        g_auto (Stage) stage;

        stage_init (&stage, algorithms[i % G_N_ELEMENTS (algorithms)], 5, window_sizes[i / G_N_ELEMENTS (algorithms)]);
        groups[node] = 1;
        g_test_message ("case %u, node %u", i, node + 1);
        g_assert_false (split (&stage, groups));
        g_assert_true (stage.scene.labels_all);
        g_assert_cmpfloat (stage.scene.node_radius, >, 0.5 * stage.scene.whole_radius);
      }
}

/* On a card of the Learn page, the nodes keep their places and their numbers. */
static void
test_thumbnail (void)
{
  g_auto (Stage) stage;

  stage_init (&stage, "raft", 5, (ElectorPoint) { 180, 120 });
  g_assert_false (split (&stage, (const guint[]) { 0, 1, 1, 1, 0 }));
  check (&stage.scene);
  g_assert_cmpfloat (stage.scene.node_radius, >=, MAX (ELECTOR_STAGE_NUMBER_RADIUS, 0.7 * stage.scene.whole_radius));
}

static void
stage_init_sites (Stage *self, const char *algorithm, guint n_nodes, ElectorPoint size, const char *sites)
{
  stage_init (self, algorithm, n_nodes, size);
  elector_stage_scene_clear (&self->scene);
  g_assert_true (elector_config_parse_sites (&self->config, sites, NULL));
  elector_stage_scene_init_for (&self->scene, &self->config, size.x, size.y,
                                elector_stage_measure_label (&pen, &self->config, FALSE, size.x < 600));
  elector_stage_zones_arrange (&self->scene, &self->state, &pen);
}

/* Sites are shown before anything fails, and with all labels. A cut beside an outer site moves no node. */
static void
test_sites (void)
{
  static const char *const sites[] = { "1,2 | 3,4,5", "1,2 | 3,4 | 5" };

  for (guint i = 0; i < G_N_ELEMENTS (window_sizes) * G_N_ELEMENTS (algorithms); i++)
    for (guint k = 0; k < G_N_ELEMENTS (sites); k++)
      {
        g_auto (Stage) stage;

        g_test_message ("case %u, sites %s", i, sites[k]);
        stage_init_sites (&stage, algorithms[i % G_N_ELEMENTS (algorithms)], 5,
                          window_sizes[i / G_N_ELEMENTS (algorithms)], sites[k]);
        check (&stage.scene);
        g_assert_cmpuint (stage.scene.n_cards, ==, 2 + k);
        g_assert_true (!stage.scene.is_cramped || stage.scene.width < 500);
        g_assert_true (stage.scene.labels_all);
        g_assert_false (split (&stage, (const guint[]) { 1, 1, 0, 0, 0 }));
        check (&stage.scene);
        g_assert_true (stage.scene.labels_all);
        split (&stage, (const guint[]) { 0, 1, 0, 0, 0 });
        check (&stage.scene);
        g_assert_cmpuint (stage.scene.n_cards, ==, 3 + k);
      }
}

static void
test_seeded_sites (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (g_test_thorough () ? (guint32) g_test_rand_int () : 1);

  for (guint run = 0; run < N_RUNS; run++)
    {
      guint n = run % 10 == 0 ? 30 : (guint) g_rand_int_range (rand, 1, 13), groups[30];
      g_autoptr (GString) sites = g_string_new ("1");
      g_auto (Stage) stage;

      for (guint node = 2, n_sites = 1; node <= n; node++)
        {
          gint32 choice = g_rand_int_range (rand, 0, 8); /* 0: it is in no site */

          if (choice > 0)
            g_string_append_printf (sites, "%c%u", choice < 4 && n_sites++ < ELECTOR_MAX_SITES ? '|' : ',', node);
        }
      g_test_message ("run %u: %s", run, sites->str);
      stage_init_sites (&stage, algorithms[run % G_N_ELEMENTS (algorithms)], n,
                        sizes[g_rand_int_range (rand, 0, G_N_ELEMENTS (sizes))], sites->str);
      check (&stage.scene);
      for (guint i = 0; i < n; i++)
        groups[i] = (guint) g_rand_int_range (rand, 0, run % 3 == 0 ? 4 : 2);
      split (&stage, groups);
      check (&stage.scene);
    }
}

static void
test_seeded_partitions (void)
{
  static const guint counts[] = { 7, 7, 8, 9, 9, 9, 10, 12, 15, 30, 100 };
  g_autoptr (GRand) rand = g_rand_new_with_seed (g_test_thorough () ? (guint32) g_test_rand_int () : 1);

  for (guint run = 0; run < N_RUNS; run++)
    {
      guint n = counts[run % G_N_ELEMENTS (counts)], groups[100];
      gint32 n_sides = g_rand_int_range (rand, 2, run % 3 == 0 ? 10 : 4);
      double share = g_rand_double (rand); /* of the nodes that are on the first side in any case */
      g_auto (Stage) stage;

      stage_init (&stage, algorithms[run % G_N_ELEMENTS (algorithms)], n,
                  sizes[g_rand_int_range (rand, 0, G_N_ELEMENTS (sizes))]);
      check (&stage.scene);
      for (guint i = 0; i < n; i++)
        groups[i] = g_rand_double (rand) < share ? 0 : (guint) g_rand_int_range (rand, 0, n_sides);
      split (&stage, groups);
      check (&stage.scene);
    }
}

/* In the Showdown, the nodes of all algorithms have the same places, although the verdicts differ in length. */
static void
test_compared (void)
{
  for (guint size = 3; size < G_N_ELEMENTS (sizes); size++)
    {
      guint groups[5] = { 0 };
      Stage stages[2];

      for (guint i = 0; i < 2; i++)
        {
          stage_init (&stages[i], algorithms[i], 5, sizes[size]);
          elector_stage_scene_clear (&stages[i].scene);
          elector_stage_scene_init_for (&stages[i].scene, &stages[i].config, sizes[size].x, sizes[size].y,
                                        elector_stage_measure_label (&pen, &stages[i].config, TRUE, FALSE));
        }
      while (next_partition (groups, 5))
        {
          split (&stages[0], groups);
          split (&stages[1], groups);
          check (&stages[0].scene);
          g_assert_cmpmem (stages[0].scene.nodes, 5 * sizeof (ElectorPoint), stages[1].scene.nodes,
                           5 * sizeof (ElectorPoint));
        }
      stage_clear (&stages[0]);
      stage_clear (&stages[1]);
    }
}

/* Where nothing fits, the layout still ends, with numbers. */
static void
test_no_room (void)
{
  static const ElectorPoint small[] = { { 0, 0 }, { 30, 20 }, { 880, 430 } };
  guint groups[ELECTOR_MAX_NODES];

  for (guint i = 0; i < 2 * G_N_ELEMENTS (small); i++)
    {
      g_auto (Stage) stage;

      stage_init (&stage, "bully", i % 2 == 0 ? 5 : ELECTOR_MAX_NODES, small[i / 2]);
      for (guint k = 0; k < ELECTOR_MAX_NODES; k++)
        groups[k] = k / 2;
      split (&stage, groups);
      g_assert_cmpfloat (stage.scene.node_radius, >, 0);
      for (guint k = 0; k < stage.scene.n_nodes; k++)
        g_assert_true (isfinite (stage.scene.nodes[k].x) && isfinite (stage.scene.nodes[k].y));
    }
}

static void
assert_labels (Stage *self, const char *expected)
{
  g_string_truncate (written, 0);
  elector_stage_zones_write (&pen, &self->scene, &self->config, NULL);
  g_assert_cmpstr (written->str, ==, expected);
}

/* Crashed nodes do not count, and a crash moves no node. */
static void
test_dead_majority (void)
{
  g_auto (Stage) stage;

  stage_init (&stage, "raft", 5, sizes[1]);
  g_assert_false (split (&stage, (const guint[]) { 0, 1, 1, 1, 0 }));
  assert_labels (&stage, "[2 nodes up][no majority][3 nodes up][majority]");
  g_assert_true (stage.scene.zones[0].side.is_stuck);
  g_assert_false (stage.scene.zones[1].side.is_stuck);
  elector_state_fold (&stage.state, &(ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 2 });
  elector_stage_zones_read (&stage.scene, &stage.state);
  g_assert_false (elector_stage_zones_arrange (&stage.scene, &stage.state, &pen));
  assert_labels (&stage, "[2 nodes up][no majority][2 nodes up][no majority]");
  g_assert_true (stage.scene.zones[1].side.is_stuck);
}

/* A site is down only if all its nodes are. */
static void
test_site_down (void)
{
  g_auto (Stage) stage;

  stage_init_sites (&stage, "raft", 5, sizes[1], "East: 1,2 | 3,4,5");
  elector_state_fold (&stage.state, &(ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 1 });
  elector_stage_zones_read (&stage.scene, &stage.state);
  assert_labels (&stage, "[East][Site B]");
  elector_state_fold (&stage.state, &(ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = 2 });
  g_assert_false (elector_stage_zones_arrange (&stage.scene, &stage.state, &pen));
  assert_labels (&stage, "[East][down][Site B]");
}

/* Whatever the labels of the sides come to say, no node moves. */
static void
test_crashes_move_nothing (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (sizes) * G_N_ELEMENTS (algorithms); i++)
    for (guint first = 1; first <= 5; first += 2)
      {
        guint groups[5] = { 0 };
        g_auto (Stage) stage;

        stage_init (&stage, algorithms[i % G_N_ELEMENTS (algorithms)], 5, sizes[i / G_N_ELEMENTS (algorithms)]);
        groups[first - 1] = groups[first % 5] = 1;
        split (&stage, groups);
        for (ElectorNodeId node = 1; node <= 5; node++)
          {
            elector_state_fold (&stage.state, &(ElectorRecord) { .kind = ELECTOR_RECORD_CRASH, .node = node });
            g_assert_false (elector_stage_zones_arrange (&stage.scene, &stage.state, &pen));
          }
      }
}

/* In a window of 800x600, five nodes keep their labels in any partition into two sides. */
static void
test_small_window (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (algorithms); i++)
    for (guint sides = 0; sides < 16; sides++)
      {
        g_auto (Stage) stage;

        stage_init (&stage, algorithms[i], 5, (ElectorPoint) { 386, 190 });
        if (sides > 0)
          split (&stage, (const guint[]) { 0, sides & 1, sides >> 1 & 1, sides >> 2 & 1, sides >> 3 });
        g_test_message ("%s, sides %x: form %u", algorithms[i], sides, stage.scene.label_form);
        check (&stage.scene);
        g_assert_true (stage.scene.labels_all);
      }
}

/* Returns the rectangle that a node paints on. It has no size itself, and stands at the origin. */
static cairo_rectangle_t
paint_alone (const ElectorStageNode *node, const ElectorStageLabel *label)
{
  cairo_surface_t *surface = cairo_recording_surface_create (CAIRO_CONTENT_COLOR_ALPHA, NULL);
  cairo_t *cr = cairo_create (surface);
  cairo_rectangle_t ink;
  ElectorPen painter;

  elector_pen_init_cairo (&painter, cr, pango_layout_get_context (pen.layout),
                          elector_palette_get (ELECTOR_THEME_LIGHT));
  elector_stage_paint_node (&painter, node, label, 1, 0, 0);
  elector_pen_clear (&painter);
  cairo_recording_surface_ink_extents (surface, &ink.x, &ink.y, &ink.width, &ink.height);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
  return ink;
}

/* In each form, the longest role, a long term and a tally stay in the room of the label. */
static void
test_label_holds_its_text (void)
{
  const double rounding = 3;

  for (guint n = 3; n <= 9; n += 2)
    {
      ElectorStageNode node;
      g_auto (Stage) stage;

      stage_init (&stage, "raft", n, sizes[0]);
      stage.state.nodes[0].status.role = ELECTOR_ROLE_PRE_CANDIDATE;
      stage.state.nodes[0].status.term = G_MAXUINT32;
      elector_stage_node_read (&node, &stage.state, NULL, 0, 1);
      g_assert_cmpuint (node.n_voters, ==, n);
      for (guint form = 0; elector_stage_labels_set_form (&stage.scene, form); form++)
        {
          ElectorStageLabel label;
          cairo_rectangle_t ink;

          elector_stage_labels_place (&stage.scene);
          label = stage.scene.labels[1];
          label.x = label.y = label.align = 0;
          ink = paint_alone (&node, &label);
          g_assert_cmpfloat (ink.width, >, label.width / 2);
          g_assert_cmpfloat (ink.x + ink.width, <=, label.width + rounding);
          g_assert_cmpfloat (MAX (-ink.y, ink.y + ink.height), <=, label.height / 2 + rounding);
        }
    }
}

static void
note_disc (ElectorPen *self, const ElectorSign *sign, double x, double y)
{
  g_string_append_printf (written, "%s%s ", sign->pale ? "pale " : "", elector_color_get_name (sign->color));
}

static void
ignore_move (ElectorPen *self, double x, double y, double angle)
{
}

static void
ignore_return (ElectorPen *self)
{
}

/* A node outside the focus has the color of its role, and the API server has a color of its own. */
static void
test_discs (void)
{
  ElectorPen notes = pen;
  ElectorFocus focus = { .is_step = TRUE };
  g_auto (Stage) stage;

  notes.sign = note_disc;
  notes.push = ignore_move;
  notes.pop = ignore_return;
  stage_init (&stage, "lease", 3, sizes[1]);
  elector_focus_emphasize (&focus, 3);
  g_string_truncate (written, 0);
  for (ElectorNodeId id = 1; id <= 3; id++)
    {
      ElectorStageNode node;

      elector_stage_node_read (&node, &stage.state, &focus, 0, id);
      g_assert_cmpint (node.pale, ==, id < 3);
      elector_stage_paint_node (&notes, &node, NULL, ELECTOR_STAGE_NUMBER_RADIUS - 1, 0, 0);
    }
  g_assert_cmpstr (written->str, ==, "slate follower follower ");
}

/* Messages to another side end at the edge, and all nodes return to their places when the network is whole. */
static void
test_whole_again (void)
{
  g_auto (Stage) stage;
  g_auto (Stage) whole;

  stage_init (&stage, "bully", 9, sizes[3]);
  stage_init (&whole, "bully", 9, sizes[3]);
  g_assert_true (split (&stage, (const guint[9]) { 1, 0, 1 }));
  g_assert_cmpfloat (elector_stage_zones_get_end (&stage.scene, 1, 2), <, 0.9);
  g_assert_cmpfloat (elector_stage_zones_get_end (&stage.scene, 1, 2), >, 0);
  g_assert_cmpfloat (elector_stage_zones_get_end (&stage.scene, 1, 3), ==, 1);
  elector_network_fold (&stage.state.network, &(ElectorRecord) { .kind = ELECTOR_RECORD_HEAL });
  g_assert_true (elector_stage_zones_arrange (&stage.scene, &stage.state, &pen));
  g_assert_cmpmem (stage.scene.nodes, 9 * sizeof (ElectorPoint), whole.scene.nodes, 9 * sizeof (ElectorPoint));
  g_assert_cmpfloat (stage.scene.node_radius, ==, whole.scene.node_radius);
  g_assert_cmpint (stage.scene.labels_all, ==, whole.scene.labels_all);
}

/* Returns whether the links leave any ink. */
static gboolean
draws_links (Stage *self)
{
  cairo_surface_t *surface = cairo_recording_surface_create (CAIRO_CONTENT_COLOR_ALPHA, NULL);
  cairo_t *cr = cairo_create (surface);
  double x, y, width, height;

  elector_stage_links_paint (cr, &self->scene, &self->state, elector_palette_get (ELECTOR_THEME_LIGHT));
  cairo_recording_surface_ink_extents (surface, &x, &y, &width, &height);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
  return width > 0;
}

/* Returns the highest opacity in the picture of two sides. */
static guint
find_opacity (ElectorTheme theme)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 400, 300);
  cairo_t *cr = cairo_create (surface);
  guint opacity = 0;
  g_auto (Stage) stage;

  stage_init (&stage, "bully", 5, (ElectorPoint) { 400, 300 });
  split (&stage, (const guint[]) { 0, 1, 1, 1, 0 });
  elector_stage_zones_draw (cr, &stage.scene, elector_palette_get (theme));
  cairo_destroy (cr);
  cairo_surface_flush (surface);
  for (guint i = 0; i < 400 * 300; i++)
    opacity = MAX (opacity, cairo_image_surface_get_data (surface)[i]);
  cairo_surface_destroy (surface);
  return opacity;
}

/* A ground is a tint on which text stays legible. Only with high contrast does it have an edge. */
static void
test_grounds (void)
{
  for (ElectorTheme theme = 0; theme < ELECTOR_N_THEMES; theme++)
    if (theme >= ELECTOR_THEME_HIGH_CONTRAST)
      g_assert_cmpuint (find_opacity (theme), >=, ELECTOR_LINE_ALPHA * 255);
    else
      g_assert_cmpfloat_with_epsilon (find_opacity (theme) / 255.0, ELECTOR_TINT_ALPHA / 2, 0.05);
}

/* Above nine nodes, only damaged links are drawn. The pointer finds the others too, but prefers those. */
static void
test_healthy_links (void)
{
  for (guint n = 8; n <= 20; n++)
    {
      ElectorSegment segment;
      ElectorLink link;
      g_auto (Stage) stage;

      stage_init (&stage, "raft", n, sizes[1]);
      g_assert_cmpint (draws_links (&stage), ==, n <= 9);
      segment = elector_stage_scene_get_link (&stage.scene, 1, 5);
      segment.end = elector_segment_get_point (&segment, 0.37);
      g_assert_true (elector_stage_scene_hit_link (&stage.scene, &stage.state.network, segment.end.x, segment.end.y,
                                                   &link));
      g_assert_true (link.from == 1 && link.to == 5);
      elector_network_fold (&stage.state.network, &(ElectorRecord) { .kind = ELECTOR_RECORD_CUT, .node = 1, .peer = 5 });
      g_assert_true (draws_links (&stage));
      for (guint i = 0; i <= 20 && n > 9; i++)
        {
          ElectorPoint place = elector_segment_get_point (&segment, i / 20.0);

          g_assert_true (elector_stage_scene_hit_link (&stage.scene, &stage.state.network, place.x + 4, place.y, &link));
          g_assert_true (link.from == 1 && link.to == 5);
        }
    }
}

/* Returns the sum of the opacities in the picture of the links. */
static guint
weigh_links (Stage *self)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 800, 600);
  cairo_t *cr = cairo_create (surface);
  guint sum = 0;

  elector_stage_links_paint (cr, &self->scene, &self->state, elector_palette_get (ELECTOR_THEME_LIGHT));
  cairo_destroy (cr);
  cairo_surface_flush (surface);
  for (guint i = 0; i < 800 * 600; i++)
    sum += cairo_image_surface_get_data (surface)[i];
  cairo_surface_destroy (surface);
  return sum;
}

/* Only a one-way ring has arrowheads. */
static void
test_arrowheads (void)
{
  for (guint n = 3; n <= 12; n += 3)
    {
      ElectorProtocol two_way = *elector_registry_find_protocol ("ring");
      g_auto (Stage) stage;
      guint with_heads;

      stage_init (&stage, "ring", n, (ElectorPoint) { 800, 600 });
      with_heads = weigh_links (&stage);
      two_way.has_phases = TRUE;
      stage.config.protocol = &two_way;
      g_assert_cmpuint (with_heads, >, weigh_links (&stage) + n * 5 * 255);
    }
}

/* In a low stage, a partition does not cost the nodes their terms. */
static void
test_arcs_keep_terms (void)
{
  const ElectorStageLabelSize on_slide = { 120, 85, 25, 0.75, 120 };
  g_auto (Stage) stage;

  stage_init (&stage, "raft", 7, (ElectorPoint) { 970, 250 });
  elector_stage_scene_clear (&stage.scene);
  elector_stage_scene_init_for (&stage.scene, &stage.config, 970, 250, on_slide);
  g_assert_true (stage.scene.has_arcs);
  split (&stage, (const guint[]) { 1, 1, 2, 2, 2, 2, 2 });
  check (&stage.scene);
  g_assert_cmpfloat (stage.scene.label_size.y / stage.scene.label_scale, >, 2 * on_slide.line);
}

/* The messages of a ring algorithm need room between all neighbors. */
static void
test_low_ring (void)
{
  g_auto (Stage) stage;

  stage_init (&stage, "ring", 8, (ElectorPoint) { 970, 250 });
  for (const ElectorPoint *p = stage.scene.nodes; p < stage.scene.nodes + 7; p++)
    g_assert_cmpfloat (hypot (p[1].x - p->x, p[1].y - p->y), >, 120);
}

int
main (int argc, char *argv[])
{
  PangoContext *context = pango_font_map_create_context (pango_cairo_font_map_get_default ());
  g_autoptr (PangoFontDescription) font = pango_font_description_from_string ("Sans 10");
  int status;

  g_test_init (&argc, &argv, NULL);
  pango_context_set_font_description (context, font);
  elector_pen_init_cairo (&pen, NULL, context, &(ElectorPalette) { 0 });
  pen.text = note_text;
  written = g_string_new (NULL);
  g_test_add_func ("/stage-zones/arrowheads", test_arrowheads);
  g_test_add_func ("/stage-zones/dead-majority", test_dead_majority);
  g_test_add_func ("/stage-zones/crashes-move-nothing", test_crashes_move_nothing);
  g_test_add_func ("/stage-zones/small-window", test_small_window);
  g_test_add_func ("/stage-zones/label-holds-its-text", test_label_holds_its_text);
  g_test_add_func ("/stage-zones/discs", test_discs);
  g_test_add_func ("/stage-zones/whole-again", test_whole_again);
  g_test_add_func ("/stage-zones/healthy-links", test_healthy_links);
  g_test_add_func ("/stage-zones/compared", test_compared);
  g_test_add_func ("/stage-zones/no-room", test_no_room);
  g_test_add_func ("/stage-zones/all-partitions", test_all_partitions);
  g_test_add_func ("/stage-zones/seeded-partitions", test_seeded_partitions);
  g_test_add_func ("/stage-zones/two-sides", test_two_sides);
  g_test_add_func ("/stage-zones/isolate-moves-nothing", test_isolate_moves_nothing);
  g_test_add_func ("/stage-zones/thumbnail", test_thumbnail);
  g_test_add_func ("/stage-zones/sites", test_sites);
  g_test_add_func ("/stage-zones/site-down", test_site_down);
  g_test_add_func ("/stage-zones/seeded-sites", test_seeded_sites);
  g_test_add_func ("/stage-zones/grounds", test_grounds);
  g_test_add_func ("/stage-zones/low-ring", test_low_ring);
  g_test_add_func ("/stage-zones/arcs-keep-terms", test_arcs_keep_terms);
  status = g_test_run ();
  g_string_free (written, TRUE);
  elector_pen_clear (&pen);
  g_object_unref (context);
  return status;
}
