/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/stage-paint.h"

#include "protocols/registry.h"

#include <math.h>

typedef ElectorStageScene Scene;
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Scene, elector_stage_scene_clear)

static const ElectorStageLabelSize no_labels = { 0 };

static const guint counts[] = { 1, 2, 3, 4, 5, 7, 12, 13, 20, 21, 50, 51, 100, 333, 1000 };

static const struct
{
  double width;
  double height;
} sizes[] = { { 800, 500 }, { 400, 300 }, { 1000, 1000 }, { 300, 900 }, { 1920, 300 }, { 344, 280 } };

static double
get_distance (const Scene *scene, ElectorNodeId a, ElectorNodeId b)
{
  ElectorPoint p = elector_stage_scene_get_node (scene, a), q = elector_stage_scene_get_node (scene, b);

  return hypot (p.x - q.x, p.y - q.y);
}

static void
check_inside (const Scene *scene)
{
  for (guint id = 1; id <= scene->n_nodes; id++)
    {
      ElectorPoint p = elector_stage_scene_get_node (scene, (ElectorNodeId) id);

      g_assert_cmpfloat (p.x - scene->node_radius, >=, 0);
      g_assert_cmpfloat (p.x + scene->node_radius, <=, scene->width);
      g_assert_cmpfloat (p.y - scene->node_radius, >=, 0);
      g_assert_cmpfloat (p.y + scene->node_radius, <=, scene->height + 0.01);
    }
}

static void
check_apart (const Scene *scene)
{
  for (guint a = 1; a <= scene->n_nodes; a++)
    for (guint b = a + 1; b <= scene->n_nodes; b++)
      g_assert_cmpfloat (get_distance (scene, (ElectorNodeId) a, (ElectorNodeId) b), >, 2 * scene->node_radius);
}

/* Whatever the number of nodes and the size: all inside, with room for the captions, and none upon another. */
static void
test_layout_fits (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (counts); i++)
    for (guint j = 0; j < G_N_ELEMENTS (sizes); j++)
      {
        g_auto (Scene) scene = { 0 };

        elector_stage_scene_init (&scene, counts[i], sizes[j].width, sizes[j].height, no_labels);
        g_test_message ("%u nodes in %g x %g: radius %.2f in %u rows", counts[i], sizes[j].width, sizes[j].height,
                        scene.node_radius, scene.n_rows);
        g_assert_cmpfloat (scene.node_radius, >, 0.5);
        check_inside (&scene);
        check_apart (&scene);
      }
}

static void
test_layout_order (void)
{
  g_auto (Scene) scene = { 0 };

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  g_assert_cmpfloat_with_epsilon (scene.nodes[0].x, 400, 0.01);
  for (guint i = 1; i < 5; i++)
    g_assert_cmpfloat (scene.nodes[0].y, <, scene.nodes[i].y);
  /* Clockwise: 2 and 3 on the right, 4 and 5 on the left. */
  g_assert_cmpfloat (scene.nodes[1].x, >, 400);
  g_assert_cmpfloat (scene.nodes[2].x, >, 400);
  g_assert_cmpfloat (scene.nodes[3].x, <, 400);
  g_assert_cmpfloat (scene.nodes[4].x, <, 400);
  g_assert_cmpfloat_with_epsilon (scene.nodes[1].y, scene.nodes[4].y, 0.01);
}

/* Few nodes are generous, more are smaller, and those that people play with can be hit. */
static void
test_layout_sizes (void)
{
  double last = G_MAXDOUBLE;

  for (guint i = 0; i < G_N_ELEMENTS (counts); i++)
    {
      g_auto (Scene) scene = { 0 };

      elector_stage_scene_init (&scene, counts[i], 800, 500, no_labels);
      if (scene.n_rows == 1)
        {
          g_assert_cmpfloat (scene.node_radius, <=, last);
          last = scene.node_radius;
        }
      if (counts[i] <= 12)
        g_assert_cmpfloat (scene.node_radius, >=, 30);
      if (counts[i] <= 100)
        g_assert_cmpfloat (scene.node_radius, >=, ELECTOR_STAGE_TARGET_RADIUS);
    }
}

/* As beside another one in the Showdown: the ring gets smaller, so that all nodes have a label. */
static void
test_labels_in_little_room (void)
{
  for (guint n = 2; n <= 5; n++)
    for (double height = 300; height < 480; height += 20)
      for (double lines = 1; lines <= 3; lines++)
        {
          g_auto (Scene) scene = { 0 };

          elector_stage_scene_init (&scene, n, 448, height, (ElectorStageLabelSize) { 75, 17 * lines, 17, 1 });
          g_test_message ("%u nodes, %g pixels high, %g lines", n, height, lines);
          g_assert_true (scene.labels_all);
          g_assert_cmpfloat (scene.label_size.y, >=, 17 * lines);
        }
}

/* No label covers another or a node, no line runs through one, and none leaves the stage. */
static void
test_labels (void)
{
  static const double widths[] = { 868, 1400, 640 };

  for (guint n = 1; n <= ELECTOR_STAGE_MAX_LABELED_NODES; n++)
    for (guint i = 0; i < 2; i++)
      for (guint j = 0; j < G_N_ELEMENTS (widths); j++)
        {
          /* Of bully; and of Raft, with ballots that have a place for each of a few voters. */
          ElectorStageLabelSize label = { i == 0 ? 75 : n <= 7 ? 120 : 86, i == 0 ? 18 : 58, 18, 1 };
          g_auto (Scene) scene = { 0 };

          if (widths[j] < 800 && n > 8)
            continue;
          elector_stage_scene_init (&scene, n, widths[j], widths[j] * 0.6, label);
          g_test_message ("%u nodes, %g pixels wide, label %g", n, widths[j], label.width);
          g_assert_nonnull (scene.labels);
          g_assert_cmpfloat (elector_stage_labels_place (&scene), <, ELECTOR_STAGE_LABEL_COVERS);
        }
}

static void
test_layout_no_size (void)
{
  g_auto (Scene) scene = { 0 };

  elector_stage_scene_init (&scene, 12, 0, 0, no_labels);
  for (guint i = 0; i < 12; i++)
    g_assert_true (isfinite (scene.nodes[i].x) && isfinite (scene.nodes[i].y));
  g_assert_cmpfloat (scene.node_radius, >, 0);
}

static void
test_links (void)
{
  g_auto (Scene) scene = { 0 };
  ElectorSegment link, back, there;
  ElectorPoint from;

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  from = elector_stage_scene_get_node (&scene, 1);
  link = elector_stage_scene_get_link (&scene, 1, 3);
  g_assert_cmpfloat_with_epsilon (hypot (link.start.x - from.x, link.start.y - from.y), scene.node_radius, 3);
  g_assert_cmpfloat (hypot (link.start.x - from.x, link.start.y - from.y), >=, scene.node_radius);

  /* There and back are parallel, and some way apart. */
  there = elector_stage_scene_get_lane (&scene, 1, 3);
  back = elector_stage_scene_get_lane (&scene, 3, 1);
  g_assert_cmpfloat (hypot (there.start.x - back.end.x, there.start.y - back.end.y), >, 8);
  g_assert_cmpfloat_with_epsilon (hypot (there.start.x - back.end.x, there.start.y - back.end.y),
                                  hypot (there.end.x - back.start.x, there.end.y - back.start.y), 0.001);
  /* Who travels down to the right has the lane on the right-hand side: below the link, to the left. */
  g_assert_cmpfloat (there.start.y, >, link.start.y);
  g_assert_cmpfloat (there.start.x, <, link.start.x);
}

static void
test_packets (void)
{
  g_auto (Scene) scene = { 0 };
  ElectorStateFlight flight = { .sent = 1000, .due = 3000, .from = 2, .to = 5 };
  ElectorSegment lane;
  ElectorPoint p;
  double begin, end;

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  lane = elector_stage_scene_get_lane (&scene, 2, 5);
  g_assert_cmpfloat (fabs (elector_segment_get_angle (&lane)), >, 3.1);
  p = elector_stage_scene_get_packet (&scene, &flight, 1000);
  g_assert_cmpfloat (fabs (p.x - lane.start.x), >, scene.node_radius / 2); /* the node can be seen */
  g_assert_cmpfloat_with_epsilon (p.y, lane.start.y, 0.001);
  begin = p.x;
  end = elector_stage_scene_get_packet (&scene, &flight, 9000).x;
  g_assert_cmpfloat (end - lane.end.x, >, elector_stage_get_message_size (scene.node_radius) / 2);
  g_assert_cmpfloat (end - lane.end.x, <, elector_stage_get_message_size (scene.node_radius));
  p = elector_stage_scene_get_packet (&scene, &flight, 2000);
  g_assert_cmpfloat_with_epsilon (p.x, (begin + end) / 2, 0.001);

  g_assert_cmpfloat (elector_flight_get_progress (&flight, 0), ==, 0);
  flight.due = flight.sent;
  g_assert_cmpfloat (elector_flight_get_progress (&flight, 1000), ==, 1);
}

static void
test_timers (void)
{
  ElectorProtocol protocol = { .timers.length = 3, .quiet_timers = 1 << 2 };
  ElectorNodeState node = { .deadlines = (ElectorTime[]) { ELECTOR_NEVER, 600, 100 },
                            .started = (ElectorTime[]) { 0, 200, 100 } };

  g_assert_cmpfloat (elector_timer_find_fraction (&protocol, &node, 200), ==, 1);
  g_assert_cmpfloat (elector_timer_find_fraction (&protocol, &node, 500), ==, 0.25);
  g_assert_cmpfloat (elector_timer_find_fraction (&protocol, &node, 700), ==, 0);
  protocol.quiet_timers = 0;
  g_assert_cmpfloat (elector_timer_find_fraction (&protocol, &node, 50), ==, 0);
  protocol.timers.length = 1;
  g_assert_cmpfloat (elector_timer_find_fraction (&protocol, &node, 300), ==, -1);
}

static void
assert_link (const Scene *scene, const ElectorNetwork *network, ElectorNodeId a, ElectorNodeId b, gboolean found)
{
  ElectorSegment segment = elector_stage_scene_get_link (scene, a, b);
  ElectorPoint p = elector_segment_get_point (&segment, 0.3);
  ElectorLink link = { 0 };

  g_assert_cmpint (elector_stage_scene_hit_link (scene, network, p.x, p.y, &link), ==, found);
  if (found)
    {
      g_assert_cmpint (link.from, ==, MIN (a, b));
      g_assert_cmpint (link.to, ==, MAX (a, b));
    }
}

/* Every link of few nodes is hit, whichever way round one asks; and what lies beside it is not. */
static void
test_hit_link (void)
{
  g_auto (Scene) scene = { 0 };
  ElectorLink link = { 0 };
  ElectorSegment top;
  ElectorPoint p;

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  for (guint a = 1; a <= 5; a++)
    for (guint b = 1; b <= 5; b++)
      if (a != b)
        assert_link (&scene, NULL, (ElectorNodeId) a, (ElectorNodeId) b, TRUE);

  /* The lowest link is horizontal; below it there is none. */
  top = elector_stage_scene_get_link (&scene, 3, 4);
  p = elector_segment_get_point (&top, 0.5);
  g_assert_true (elector_stage_scene_hit_link (&scene, NULL, p.x, p.y + ELECTOR_STAGE_LINK_REACH - 0.5, &link));
  g_assert_cmpint (link.from, ==, 3);
  g_assert_cmpint (link.to, ==, 4);
  g_assert_false (elector_stage_scene_hit_link (&scene, NULL, p.x, p.y + ELECTOR_STAGE_LINK_REACH + 0.5, &link));
  g_assert_false (elector_stage_scene_hit_link (&scene, NULL, 5, 5, &link));
}

static void
test_hit_link_none (void)
{
  g_auto (Scene) scene = { 0 };
  ElectorLink link;

  elector_stage_scene_init (&scene, 1, 800, 500, no_labels);
  g_assert_false (elector_stage_scene_hit_link (&scene, NULL, 400, 250, &link));
}

/* Of many nodes only the links to the neighbors can be hit, and those that are cut. */
static void
test_hit_link_of_many (void)
{
  g_auto (Scene) scene = { 0 };
  ElectorNetworkConfig config;
  ElectorNetwork network;

  elector_network_config_init (&config);
  elector_network_init (&network, &config, 30);
  elector_stage_scene_init (&scene, 30, 800, 500, no_labels);
  g_assert_cmpuint (scene.n_rows, ==, 1);
  assert_link (&scene, &network, 7, 8, TRUE);
  assert_link (&scene, &network, 30, 1, TRUE);
  assert_link (&scene, &network, 3, 18, FALSE);
  elector_network_fold (&network, &(ElectorRecord) { .kind = ELECTOR_RECORD_CUT, .node = 18, .peer = 3 });
  assert_link (&scene, &network, 3, 18, TRUE);
  elector_network_clear (&network);
}

/* Node 1 stands at the top, 2 and 3 on the right, 4 and 5 on the left. */
static void
test_divide (void)
{
  g_auto (Scene) scene = { 0 };
  const ElectorSegment up = { { 401, 300 }, { 401, 200 } }, down = { { 401, 200 }, { 401, 300 } };
  const ElectorSegment beside = { { 2, 10 }, { 2, 400 } }, point = { { 400, 200 }, { 400, 200 } };
  const guint16 upwards[] = { 1, 2, 2, 1, 1 }, downwards[] = { 2, 1, 1, 2, 2 };
  guint16 sides[5];
  guint n_beside;

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  g_assert_cmpuint (elector_stage_scene_divide (&scene, &up, sides), ==, 3);
  g_assert_cmpmem (sides, sizeof sides, upwards, sizeof upwards);
  g_assert_cmpuint (elector_stage_scene_divide (&scene, &down, sides), ==, 2);
  g_assert_cmpmem (sides, sizeof sides, downwards, sizeof downwards);
  n_beside = elector_stage_scene_divide (&scene, &beside, sides);
  g_assert_true (n_beside == 0 || n_beside == 5);
  g_assert_cmpuint (elector_stage_scene_divide (&scene, &point, sides), ==, 0);
}

static void
test_extend (void)
{
  g_auto (Scene) scene = { 0 };
  const ElectorSegment line = { { 300, 100 }, { 303, 104 } }, point = { { 3, 4 }, { 3, 4 } };
  ElectorSegment longer;

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  longer = elector_stage_scene_extend (&scene, &line);
  g_assert_cmpfloat (longer.start.y, <, 0);
  g_assert_cmpfloat (longer.end.y, >, 500);
  g_assert_cmpfloat_with_epsilon (elector_segment_get_angle (&longer), elector_segment_get_angle (&line), 0.0001);
  g_assert_cmpfloat_with_epsilon ((longer.end.x - 300) / 3, (longer.end.y - 100) / 4, 0.0001);
  longer = elector_stage_scene_extend (&scene, &point);
  g_assert_cmpfloat (longer.end.x, ==, 3);
}

static void
test_neighbor (void)
{
  g_auto (Scene) scene = { 0 };

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  g_assert_cmpint (elector_stage_scene_get_neighbor (&scene, 1, ELECTOR_DIRECTION_UP), ==, ELECTOR_NO_NODE);
  g_assert_cmpint (elector_stage_scene_get_neighbor (&scene, 1, ELECTOR_DIRECTION_RIGHT), ==, 2);
  g_assert_cmpint (elector_stage_scene_get_neighbor (&scene, 1, ELECTOR_DIRECTION_LEFT), ==, 5);
  g_assert_cmpint (elector_stage_scene_get_neighbor (&scene, 2, ELECTOR_DIRECTION_DOWN), ==, 3);
  g_assert_cmpint (elector_stage_scene_get_neighbor (&scene, 3, ELECTOR_DIRECTION_LEFT), ==, 4);
  g_assert_cmpint (elector_stage_scene_get_neighbor (&scene, 4, ELECTOR_DIRECTION_UP), ==, 5);
  g_assert_cmpint (elector_stage_scene_get_neighbor (&scene, 5, ELECTOR_DIRECTION_LEFT), ==, ELECTOR_NO_NODE);
}

/* Arrow keys alone lead from any node to any other. */
static void
test_neighbor_reaches_all (void)
{
  for (guint i = 0; i < G_N_ELEMENTS (counts) && counts[i] <= 100; i++)
    {
      g_auto (Scene) scene = { 0 };

      elector_stage_scene_init (&scene, counts[i], 800, 500, no_labels);
      for (guint start = 1; start <= counts[i]; start++)
        {
          g_autofree ElectorNodeId *found = g_new0 (ElectorNodeId, counts[i]);
          g_autofree gboolean *seen = g_new0 (gboolean, counts[i] + 1);
          guint n_found = 0;

          found[n_found++] = (ElectorNodeId) start;
          seen[start] = TRUE;
          for (guint at = 0; at < n_found; at++)
            for (guint direction = 0; direction < 4; direction++)
              {
                ElectorNodeId to = elector_stage_scene_get_neighbor (&scene, found[at], direction);

                if (to != ELECTOR_NO_NODE && !seen[to])
                  {
                    seen[to] = TRUE;
                    found[n_found++] = to;
                  }
              }
          g_assert_cmpuint (n_found, ==, counts[i]);
        }
    }
}

/* The nearest message is hit, from anywhere near it, and no other. */
static void
test_hit_packet (void)
{
  g_auto (Scene) scene = { 0 };
  ElectorStateFlight flights[] = { { .sent = 0, .due = 100, .from = 1, .to = 3 },
                                    { 0 }, /* a free slot */
                                    { .sent = 0, .due = 100, .from = 3, .to = 1 } };
  ElectorState state = { .flights = flights, .n_flights = G_N_ELEMENTS (flights) };
  ElectorPoint there, back;
  guint slot = 9;

  elector_stage_scene_init (&scene, 5, 800, 500, no_labels);
  there = elector_stage_scene_get_packet (&scene, &flights[0], 50);
  back = elector_stage_scene_get_packet (&scene, &flights[2], 50);
  g_assert_true (elector_stage_scene_hit_packet (&scene, &state, 50, there.x, there.y, &slot));
  g_assert_cmpuint (slot, ==, 0);
  g_assert_true (elector_stage_scene_hit_packet (&scene, &state, 50, back.x, back.y, &slot));
  g_assert_cmpuint (slot, ==, 2);
  g_assert_true (elector_stage_scene_hit_packet (&scene, &state, 50, back.x + (back.x - there.x) / 4,
                                                 back.y + (back.y - there.y) / 4, &slot));
  g_assert_cmpuint (slot, ==, 2);
  g_assert_false (elector_stage_scene_hit_packet (&scene, &state, 50, there.x + 40, there.y, &slot));
  g_assert_false (elector_stage_scene_hit_packet (&scene, &state, 0, there.x, there.y, &slot));
}

static void
test_ring_links (void)
{
  static const struct
  {
    const char *algorithm;
    guint n_links;
  } cases[] = { { "ring", 6 }, { "bully", 15 }, { "lease", 5 }, { "kafka-partition", 15 } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_auto (Scene) scene = { 0 };
      g_autoptr (GArray) links = NULL;
      ElectorConfig config;
      ElectorNetwork network;

      elector_config_init (&config, elector_registry_find_protocol (cases[i].algorithm), 6);
      elector_network_init (&network, &(ElectorNetworkConfig) { 0 }, 6);
      elector_stage_scene_init_for (&scene, &config, 600, 400, no_labels);
      links = elector_stage_scene_list_links (&scene, &network);
      g_assert_cmpuint (links->len, ==, cases[i].n_links);
      for (guint k = 0; k < links->len && config.protocol->selection == ELECTOR_SELECTION_LOCK; k++)
        g_assert_cmpuint (g_array_index (links, ElectorLink, k).to, ==, 1);
      elector_network_clear (&network);
    }
}

/* Even in the smallest picture of the Lab, a message touches neither its sender nor its receiver. */
static void
test_message_clears_nodes (void)
{
  const ElectorStateFlight flight = { .from = 1, .to = 2, .sent = 0, .due = 100 };
  g_auto (Scene) scene = { 0 };

  elector_stage_scene_init (&scene, 3, 180, 130, no_labels);
  for (ElectorTime time = 0; time <= 100; time += 10)
    for (guint node = 1; node <= 2; node++)
      {
        ElectorPoint place = elector_stage_scene_get_packet (&scene, &flight, time);
        ElectorPoint center = elector_stage_scene_get_node (&scene, node);

        g_assert_cmpfloat (hypot (place.x - center.x, place.y - center.y), >=,
                           scene.node_radius + elector_stage_get_message_size (scene.node_radius) / 2);
      }
}

/* Nodes that have labels at the usual text size keep them when text is enlarged, and the labels are never smaller. */
static void
test_enlarged_text (void)
{
  const ElectorStageLabelSize usual = { 88, 50, 15, 0.75 }, large = { 176, 100, 30, 0.375 };
  guint n_rescued = 0;

  for (guint n = 3; n <= 9; n += 2)
    for (int width = 300; width <= 1100; width += 160)
      for (int height = 260; height <= 700; height += 110)
        {
          const ElectorConfig config = { .n_nodes = n };
          ElectorStageScene before, after;

          elector_stage_scene_init_for (&before, &config, width, height, usual);
          elector_stage_scene_init_for (&after, &config, width, height, large);
          n_rescued += after.labels_all && after.label_scale < 1;
          g_assert_true (after.labels_all || !before.labels_all);
          g_assert_cmpfloat (after.label_scale, >=, large.min_scale);
          elector_stage_scene_clear (&before);
          elector_stage_scene_clear (&after);
        }
  g_assert_cmpuint (n_rescued, >, 10);
}

/* Labels grow with the nodes. */
static void
test_labels_grow (void)
{
  const ElectorStageLabelSize label = { 82, 54, 16, 0.75 };
  g_auto (Scene) usual = { 0 }, large = { 0 };

  elector_stage_scene_init (&usual, 5, 880, 440, label);
  elector_stage_scene_init (&large, 5, 1300, 760, label);
  g_assert_cmpfloat (usual.label_scale, ==, 1);
  g_assert_cmpfloat (large.label_scale, >=, 1.3);
  g_assert_true (large.labels_all);
}

/* The nodes use the width of a low stage, and keep their labels and their distance. */
static void
test_low_stage (void)
{
  const ElectorStageLabelSize labels[] = { { 120, 85, 25, 0.75 }, { 120, 25, 25, 0.75 } };
  g_auto (Scene) lowest = { 0 };

  for (guint k = 0; k < G_N_ELEMENTS (labels); k++)
    for (guint n = 6; n <= 8; n++)
      for (guint height = 240; height <= 320; height += 20)
        {
          g_auto (Scene) scene = { 0 };
          double width = 0;

          elector_stage_scene_init (&scene, n, 970, height, labels[k]);
          g_assert_true (scene.labels_all);
          for (const ElectorPoint *p = scene.nodes; p < scene.nodes + n; p++)
            for (const ElectorPoint *q = scene.nodes; q < p; q++)
              {
                width = fmax (width, fabs (p->x - q->x));
                g_assert_cmpfloat (hypot (p->x - q->x, p->y - q->y), >, 2.4 * scene.node_radius);
              }
          g_assert_cmpfloat (width, >, 0.3 * scene.width);
        }
  elector_stage_scene_init (&lowest, 7, 620, 140, labels[0]);
  g_assert_cmpfloat (2 * lowest.ring_x, >, 0.3 * lowest.width);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/stage-scene/layout/fits", test_layout_fits);
  g_test_add_func ("/stage-scene/ring-links", test_ring_links);
  g_test_add_func ("/stage-scene/message-clears-nodes", test_message_clears_nodes);
  g_test_add_func ("/stage-scene/layout/order", test_layout_order);
  g_test_add_func ("/stage-scene/layout/sizes", test_layout_sizes);
  g_test_add_func ("/stage-scene/layout/low", test_low_stage);
  g_test_add_func ("/stage-scene/labels", test_labels);
  g_test_add_func ("/stage-scene/labels/little-room", test_labels_in_little_room);
  g_test_add_func ("/stage-scene/labels/grow", test_labels_grow);
  g_test_add_func ("/stage-scene/layout/no-size", test_layout_no_size);
  g_test_add_func ("/stage-scene/links", test_links);
  g_test_add_func ("/stage-scene/packets", test_packets);
  g_test_add_func ("/stage-scene/timers", test_timers);
  g_test_add_func ("/stage-scene/hit-link/few", test_hit_link);
  g_test_add_func ("/stage-scene/hit-packet", test_hit_packet);
  g_test_add_func ("/stage-scene/hit-link/none", test_hit_link_none);
  g_test_add_func ("/stage-scene/hit-link/many", test_hit_link_of_many);
  g_test_add_func ("/stage-scene/divide", test_divide);
  g_test_add_func ("/stage-scene/extend", test_extend);
  g_test_add_func ("/stage-scene/neighbor/near", test_neighbor);
  g_test_add_func ("/stage-scene/neighbor/reaches-all", test_neighbor_reaches_all);
  g_test_add_func ("/stage-scene/enlarged-text", test_enlarged_text);
  return g_test_run ();
}
