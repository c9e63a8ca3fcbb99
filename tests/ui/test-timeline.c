/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/views/timeline/elector-timeline.h"

#include "run-fixture.h"
#include "ui-fixture.h"

#define WIDTH 900
#define HEIGHT 200

#define SYSTEM "[run]\nnodes=5\nseed=1\n[network]\ndelay=40ms\n[faults]\n1=800ms crash 5\n"

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *timeline;
  GtkWidget *window;
} Fixture;

static Fixture *
fixture_new_unzoomed (const char *scenario, ElectorTime time)
{
  Fixture *self = g_new0 (Fixture, 1);

  self->simulation = ui_fixture_simulate (scenario, time);
  self->timeline = g_object_new (ELECTOR_TYPE_TIMELINE, "axis", "time", "simulation", self->simulation, NULL);
  self->window = ui_fixture_show (self->timeline, WIDTH, HEIGHT);
  ui_fixture_wait_frame (self->timeline);
  return self;
}

/* With more than a second in view, in which heartbeats are not faint. */
static Fixture *
fixture_new (const char *scenario, ElectorTime time)
{
  Fixture *self = fixture_new_unzoomed (scenario, 0);

  if (time > 0)
    elector_simulation_seek_time (self->simulation, time);
  ui_fixture_wait_frame (self->timeline);
  return self;
}

static void
fixture_free (Fixture *self)
{
  ui_fixture_close (GTK_WINDOW (self->window));
  g_assert_finalize_object (self->simulation);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Fixture, fixture_free)

static const ElectorTimelineScene *
get_scene (Fixture *self)
{
  return elector_timeline_get_scene (ELECTOR_TIMELINE (self->timeline));
}

/* Waits until it is drawn, with what is in view now. */
static void
wait_drawn (Fixture *self)
{
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  const ElectorTimelineArrow *arrow;
  ElectorTime sent;

  ui_fixture_wait_frame (self->timeline);
  arrow = &g_array_index (get_scene (self)->arrows, ElectorTimelineArrow, 0);
  sent = elector_trace_get_record (trace, arrow->sent)->time;
  g_assert_cmpfloat_with_epsilon (arrow->line.start.x, elector_timeline_scene_get_x (get_scene (self), sent), 0.01);
}

static void
activate (Fixture *self, const char *action)
{
  g_assert_true (gtk_widget_activate_action (self->timeline, action, NULL));
  wait_drawn (self);
}

/* --- The pointer: its controllers are told what a pointer would tell them --- */

static void
hover (Fixture *self, double x, double y)
{
  g_signal_emit_by_name (ui_fixture_find_controller (self->timeline, GTK_TYPE_EVENT_CONTROLLER_MOTION), "motion", x, y);
  ui_fixture_wait_frame (self->timeline);
}

static void
turn_wheel (Fixture *self, double dx, double dy)
{
  gboolean handled;

  g_signal_emit_by_name (ui_fixture_find_controller (self->timeline, GTK_TYPE_EVENT_CONTROLLER_SCROLL), "scroll", dx,
                         dy, &handled);
  g_assert_true (handled);
  wait_drawn (self);
}

/* Presses, and lets go at the same place. */
static void
click (Fixture *self, double x, double y)
{
  gpointer drag = ui_fixture_find_controller (self->timeline, GTK_TYPE_GESTURE_DRAG);

  g_signal_emit_by_name (drag, "drag-begin", x, y);
  g_signal_emit_by_name (drag, "drag-end", 0.0, 0.0);
  ui_fixture_wait_frame (self->timeline);
}

static void
drag (Fixture *self, double x, double y, double distance)
{
  gpointer gesture = ui_fixture_find_controller (self->timeline, GTK_TYPE_GESTURE_DRAG);

  g_signal_emit_by_name (gesture, "drag-begin", x, y);
  g_signal_emit_by_name (gesture, "drag-update", distance / 2, 0.0);
  g_signal_emit_by_name (gesture, "drag-update", distance, 0.0);
  g_signal_emit_by_name (gesture, "drag-end", distance, 0.0);
  wait_drawn (self);
}

static double
get_lane (Fixture *self, ElectorNodeId node)
{
  return elector_timeline_scene_get_y (get_scene (self), node);
}

static double
get_x (Fixture *self, ElectorTime time)
{
  return elector_timeline_scene_get_x (get_scene (self), time);
}

/* In the middle of a lane, where no message is. */
static void
test_click_time (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 1200 * ELECTOR_MSEC);
  double x = get_x (self, 950 * ELECTOR_MSEC);

  click (self, x, get_lane (self, 3));
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==,
                   elector_timeline_scene_get_time (get_scene (self), x));
  click (self, get_scene (self)->width - 4, get_lane (self, 3)); /* after all that is recorded */
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 1200 * ELECTOR_MSEC);
}

/* A click on a message goes to the nearer end: the last event is its sending, or its arrival. */
static void
test_click_arrow (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, ELECTOR_SEC);
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  const ElectorTimelineArrow arrow
    = g_array_index (get_scene (self)->arrows, ElectorTimelineArrow, get_scene (self)->arrows->len - 1);
  ElectorPoint early = elector_segment_get_point (&arrow.line, 0.3);
  ElectorPoint late = elector_segment_get_point (&arrow.line, 0.9);

  g_assert_cmpuint (arrow.end, !=, ELECTOR_NO_RECORD);
  click (self, late.x, late.y);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==,
                   elector_trace_get_record (trace, arrow.end)->time);
  g_assert_cmpuint (elector_simulation_get_position (self->simulation), ==,
                    elector_trace_find_event_end (trace, arrow.end));
  click (self, early.x, early.y);
  g_assert_cmpuint (elector_simulation_get_position (self->simulation), ==,
                    elector_trace_find_event_end (trace, arrow.sent));
}

static void
test_click_mark (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 1200 * ELECTOR_MSEC);

  click (self, get_x (self, 800 * ELECTOR_MSEC) + 2, ELECTOR_TIMELINE_RULER_HEIGHT + 5);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 800 * ELECTOR_MSEC);
}

/* Dragging the ruler drags the cursor; the view stays. */
static void
test_drag_cursor (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 1200 * ELECTOR_MSEC);
  double x = get_x (self, 400 * ELECTOR_MSEC);
  ElectorTime start = get_scene (self)->start;

  drag (self, x, 5, 100);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==,
                   elector_timeline_scene_get_time (get_scene (self), x + 100));
  g_assert_cmpint (get_scene (self)->start, ==, start);
}

/* Dragging the lanes moves them, and not the cursor. */
static void
test_drag_view (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 5 * ELECTOR_SEC);
  ElectorTime start = get_scene (self)->start;

  g_assert_cmpint (start, >, 0);
  drag (self, 300, get_lane (self, 2), 100);
  start -= (ElectorTime) (100 * get_scene (self)->usec_per_pixel);
  g_assert_cmpint (ABS (start - get_scene (self)->start), <=, 2);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 5 * ELECTOR_SEC);
}

static void
test_wheel (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 5 * ELECTOR_SEC);
  ElectorTime start = get_scene (self)->start;

  turn_wheel (self, 0, -2);
  g_assert_cmpint (get_scene (self)->start, <, start);
  turn_wheel (self, 0, 2);
  g_assert_cmpint (ABS (get_scene (self)->start - start), <=, 1);
  turn_wheel (self, -1, 0);
  g_assert_cmpint (get_scene (self)->start, <, start);
}

/* --- Zoom --- */

static void
test_zoom (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 5 * ELECTOR_SEC);
  double scale = get_scene (self)->usec_per_pixel, x = get_x (self, 5 * ELECTOR_SEC);

  activate (self, "timeline.zoom-in");
  g_assert_cmpfloat (get_scene (self)->usec_per_pixel, <, scale);
  g_assert_cmpfloat_with_epsilon (get_x (self, 5 * ELECTOR_SEC), x, 0.1); /* the cursor stays where it is */
  activate (self, "timeline.zoom-out");
  g_assert_cmpfloat_with_epsilon (get_scene (self)->usec_per_pixel, scale, 0.01);
  activate (self, "timeline.fit");
  g_assert_cmpint (get_scene (self)->start, ==, 0);
  g_assert_cmpfloat (get_x (self, 5 * ELECTOR_SEC), <, get_scene (self)->width);
  g_assert_cmpfloat (get_x (self, 5 * ELECTOR_SEC), >, 0.9 * get_scene (self)->width);
}

/* --- Following --- */

static gint64
fake_clock (gpointer user_data)
{
  return *(gint64 *) user_data;
}

static gboolean
sees_cursor (Fixture *self)
{
  double x = get_x (self, elector_simulation_get_time (self->simulation));

  return x >= get_scene (self)->left && x <= get_scene (self)->width;
}

/* While time runs on, the cursor stays in view, unless one looks elsewhere. */
static void
test_follow (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0);
  gint64 clock = 0;

  elector_simulation_set_clock (self->simulation, fake_clock, &clock);
  elector_simulation_set_playing (self->simulation, TRUE);
  for (guint i = 0; i < 10; i++)
    {
      clock += 700 * ELECTOR_MSEC;
      elector_simulation_update (self->simulation);
      wait_drawn (self);
      g_assert_true (sees_cursor (self));
    }
  for (guint i = 0; i < 40; i++)
    turn_wheel (self, 0, -4);
  g_assert_cmpint (get_scene (self)->start, ==, 0);
  clock += 700 * ELECTOR_MSEC;
  elector_simulation_update (self->simulation);
  wait_drawn (self);
  g_assert_cmpint (get_scene (self)->start, ==, 0);
  elector_simulation_set_playing (self->simulation, FALSE);
  elector_player_step_forward (ELECTOR_PLAYER (self->simulation));
  wait_drawn (self);
  g_assert_true (sees_cursor (self));
  elector_simulation_seek_time (self->simulation, 0);
  wait_drawn (self);
  g_assert_true (sees_cursor (self));
}

/* Another run, shorter or with more nodes, is shown from where it is; none is nothing. */
static void
test_other_run (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 30 * ELECTOR_SEC);
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nalgorithm=raft\nnodes=60\n");

  elector_player_reset (ELECTOR_PLAYER (self->simulation));
  ui_fixture_wait_frame (self->timeline);
  g_assert_true (sees_cursor (self));
  elector_simulation_set_scenario (self->simulation, scenario);
  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  ui_fixture_wait_frame (self->timeline);
  g_assert_cmpuint (get_scene (self)->n_nodes, ==, 60);
  g_assert_true (sees_cursor (self));
  elector_player_undo (ELECTOR_PLAYER (self->simulation));
  ui_fixture_wait_frame (self->timeline);
  g_assert_true (sees_cursor (self));
  elector_view_set_simulation (self->timeline, NULL);
  hover (self, 300, 100);
  activate (self, "timeline.fit");
}

/* Where a message of the other run was, there is nothing, even before anything was drawn. */
static void
test_other_run_hover (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 30 * ELECTOR_SEC);
  const ElectorTimelineArrow arrow = g_array_index (get_scene (self)->arrows, ElectorTimelineArrow,
                                                    get_scene (self)->arrows->len / 2);
  ElectorPoint middle = elector_segment_get_point (&arrow.line, 0.5);

  elector_player_reset (ELECTOR_PLAYER (self->simulation));
  hover (self, middle.x, middle.y);
  elector_player_undo (ELECTOR_PLAYER (self->simulation));
  elector_player_reset (ELECTOR_PLAYER (self->simulation));
  click (self, middle.x, middle.y);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 0);
}

/* --- Hovering --- */

static GskRenderNode *
draw (Fixture *self)
{
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  GTK_WIDGET_GET_CLASS (self->timeline)->snapshot (self->timeline, snapshot);
  return gtk_snapshot_free_to_node (snapshot);
}

static guint
count_nodes (GskRenderNode *node, GskRenderNodeType type)
{
  guint n = gsk_render_node_get_node_type (node) == type;

  if (gsk_render_node_get_node_type (node) == GSK_CONTAINER_NODE)
    for (guint i = 0; i < gsk_container_node_get_n_children (node); i++)
      n += count_nodes (gsk_container_node_get_child (node, i), type);
  return n;
}

/* With the pointer over a message the others get pale. */
static void
test_hover (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 1200 * ELECTOR_MSEC);
  const ElectorTimelineArrow arrow = g_array_index (get_scene (self)->arrows, ElectorTimelineArrow, 0);
  ElectorPoint middle = elector_segment_get_point (&arrow.line, 0.5);
  GskRenderNode *node = draw (self);

  g_assert_cmpuint (count_nodes (node, GSK_OPACITY_NODE), ==, 0);
  gsk_render_node_unref (node);
  hover (self, middle.x, middle.y);
  node = draw (self);
  g_assert_cmpuint (count_nodes (node, GSK_OPACITY_NODE), ==, 1);
  gsk_render_node_unref (node);
  hover (self, get_x (self, 1000 * ELECTOR_MSEC), get_lane (self, 3));
  node = draw (self);
  g_assert_cmpuint (count_nodes (node, GSK_OPACITY_NODE), ==, 0);
  gsk_render_node_unref (node);
}

/* There is nothing in it that a renderer has to paint anew each time. */
static void
test_nodes (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 2 * ELECTOR_SEC);
  GskRenderNode *node = draw (self);

  g_assert_cmpuint (count_nodes (node, GSK_CAIRO_NODE), ==, 0);
  gsk_render_node_unref (node);
}

/* --- What a screen reader says --- */

static void
test_accessible (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 500 * ELECTOR_MSEC);

  gtk_test_accessible_assert_role (self->timeline, GTK_ACCESSIBLE_ROLE_SLIDER);
  gtk_test_accessible_assert_property (self->timeline, GTK_ACCESSIBLE_PROPERTY_LABEL,
                                       "Diagram, 0.500 s: Node 5 is in charge");
  elector_simulation_seek_time (self->simulation, 900 * ELECTOR_MSEC);
  ui_fixture_wait_frame (self->timeline);
  gtk_test_accessible_assert_property (self->timeline, GTK_ACCESSIBLE_PROPERTY_LABEL,
                                       "Diagram, 0.900 s: Nobody is in charge");
  gtk_test_accessible_assert_property (self->timeline, GTK_ACCESSIBLE_PROPERTY_VALUE_NOW, 0.9);
  g_assert_true (gtk_widget_get_focusable (self->timeline));
}

/* A whole timeout is in view until the user chooses a scale, which then stays. */
static void
test_scale (void)
{
  g_autoptr (Fixture) self = fixture_new_unzoomed (SYSTEM, ELECTOR_SEC);
  g_autoptr (ElectorScenario) fast = run_fixture_make ("[run]\nalgorithm=lease\n");
  g_autoptr (ElectorScenario) slow = run_fixture_make (SYSTEM);
  double chosen;

  g_assert_cmpfloat_with_epsilon ((double) elector_timeline_scene_get_span (get_scene (self)) / ELECTOR_SEC, 1.12, 0.01);
  elector_simulation_set_scenario (self->simulation, fast);
  g_assert_cmpfloat_with_epsilon ((double) elector_timeline_scene_get_span (get_scene (self)) / ELECTOR_SEC, 24, 0.01);
  g_assert_true (gtk_widget_activate_action (self->timeline, "timeline.zoom-out", NULL));
  chosen = get_scene (self)->usec_per_pixel;
  elector_simulation_set_scenario (self->simulation, slow);
  g_assert_cmpfloat (get_scene (self)->usec_per_pixel, ==, chosen);
}

static gboolean
shows (Fixture *self, ElectorTime time)
{
  const ElectorTimelineScene *scene = get_scene (self);

  ui_fixture_wait_frame (self->timeline);
  return time >= scene->start && time <= scene->start + elector_timeline_scene_get_span (scene);
}

/* It opens on the election and not on the heartbeats after it, and goes back to the cursor when that moves. */
static void
test_opens_on_election (void)
{
  g_autoptr (Fixture) self = fixture_new_unzoomed (SYSTEM, 10 * ELECTOR_SEC);
  guint n;
  const ElectorHistoryReign *reigns
    = elector_history_get_reigns (elector_trace_get_history (elector_simulation_get_trace (self->simulation)), &n);
  ElectorTime victory = reigns[n - 1].time;

  g_assert_cmpuint (reigns[n - 1].leader, ==, 4);
  gtk_widget_set_visible (self->timeline, FALSE);
  gtk_widget_set_visible (self->timeline, TRUE);
  g_assert_true (shows (self, victory - 150 * ELECTOR_MSEC)); /* node 4 waits that long for an OK */
  g_assert_true (shows (self, victory + 40 * ELECTOR_MSEC));
  g_assert_true (shows (self, 700 * ELECTOR_MSEC)); /* the last heartbeat, which started the timeouts */
  elector_view_update (self->timeline);
  g_assert_true (shows (self, victory));
  elector_simulation_seek_time (self->simulation, 11 * ELECTOR_SEC);
  g_assert_true (shows (self, 11 * ELECTOR_SEC));
}

/* Long after a stale read, the diagram opens on both operations, and a click on an end of a bar goes to its event. */
static void
test_opens_on_conflict (void)
{
  g_autoptr (Fixture) self =
    fixture_new_unzoomed ("[run]\nalgorithm=raft\nseed=1\n[rules]\nlocal-reads=true\n[faults]\n1=1s write 5\n"
                          "2=1.2s partition 1,5|2,3,4\n3=8s write 3\n4=8.5s read 5\n", 12 * ELECTOR_SEC);
  ElectorTimelineBar write;
  double y;

  gtk_widget_set_visible (self->timeline, FALSE);
  gtk_widget_set_visible (self->timeline, TRUE);
  g_assert_true (shows (self, 8 * ELECTOR_SEC) && shows (self, 8500 * ELECTOR_MSEC));
  g_assert_cmpuint (get_scene (self)->links->len, ==, 1);
  write = g_array_index (get_scene (self)->bars, ElectorTimelineBar, 0);
  y = elector_timeline_scene_get_bar_y (get_scene (self), write.track);
  click (self, write.x + 2, y);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 8 * ELECTOR_SEC);
  click (self, write.right - 2, y);
  g_assert_cmpuint (elector_simulation_get_state (self->simulation)->safety.history.newest, ==, 2);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), <, 8200 * ELECTOR_MSEC);
}

static void
test_hide_messages (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 1600 * ELECTOR_MSEC);

  ui_fixture_act (self->timeline, "timeline.messages");
  ui_fixture_wait_frame (self->timeline);
  g_assert_cmpuint (get_scene (self)->arrows->len, ==, 0);
  g_assert_cmpuint (get_scene (self)->timers->len, >, 0);
  activate (self, "timeline.messages");
  g_assert_cmpuint (get_scene (self)->arrows->len, >, 0);
}

/* A span stays in view wherever the cursor goes, and a screen reader hears what is in it. */
static void
test_span (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 3 * ELECTOR_SEC);
  g_autofree char *text = NULL;

  gtk_window_set_focus (GTK_WINDOW (self->window), NULL); /* The description waits while it has the focus. */
  elector_timeline_show_span (ELECTOR_TIMELINE (self->timeline), &(ElectorRange) { ELECTOR_SEC / 2, 2 * ELECTOR_SEC },
                              &(ElectorTimelineChoice) { .nodes = 1 << 3, .hides_messages = TRUE });
  elector_simulation_seek_time (self->simulation, 10 * ELECTOR_SEC);
  g_assert_true (shows (self, ELECTOR_SEC / 2) && shows (self, 1990 * ELECTOR_MSEC) && !shows (self, 2100 * ELECTOR_MSEC));
  text = elector_timeline_scene_describe (get_scene (self),
                                          elector_trace_get_history (elector_simulation_get_trace (self->simulation)));
  g_assert_nonnull (strstr (text, "Node 4: the answer timer of 150 ms"));
  g_assert_null (strstr (text, "Node 3:"));
  gtk_test_accessible_assert_property (self->timeline, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text);
  elector_timeline_show_span (ELECTOR_TIMELINE (self->timeline), NULL, NULL);
  g_assert_true (shows (self, 10 * ELECTOR_SEC));
}

/* --- By event --- */

static Fixture *
fixture_new_by_event (const char *scenario, ElectorTime time)
{
  Fixture *self = fixture_new (scenario, time);

  ui_fixture_act (self->timeline, "timeline.to-scale");
  ui_fixture_wait_frame (self->timeline);
  g_assert_true (get_scene (self)->by_event);
  return self;
}

static gboolean
sees_place (Fixture *self, gint64 place)
{
  return get_x (self, place) >= get_scene (self)->left && get_x (self, place) <= get_scene (self)->width;
}

/* It opens on the last election, from the crash on. Clicks, drags, hovering and zooming work as they do to scale. */
static void
test_by_event (void)
{
  g_autoptr (Fixture) self = fixture_new_by_event ("[run]\nnodes=5\nseed=29\n[faults]\n1=800ms crash 5\n", 9 * ELECTOR_SEC);
  const ElectorTimelineScene *scene = get_scene (self);
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  const ElectorTimelineArrow arrow = g_array_index (scene->arrows, ElectorTimelineArrow, scene->arrows->len - 1);
  const ElectorTimelineTimer dot = g_array_index (scene->timers, ElectorTimelineTimer, 0);
  ElectorPoint late = elector_segment_get_point (&arrow.line, 0.9);
  double scale = scene->usec_per_pixel;
  GskRenderNode *node;

  g_assert_cmpfloat (g_array_index (scene->marks, ElectorTimelineMark, 0).x, >, scene->left);
  g_assert_cmpfloat (arrow.line.end.x, <, scene->width);
  hover (self, late.x, late.y);
  node = draw (self);
  g_assert_cmpuint (count_nodes (node, GSK_OPACITY_NODE), ==, 1);
  gsk_render_node_unref (node);
  click (self, late.x, late.y);
  g_assert_cmpuint (elector_simulation_get_position (self->simulation), ==, elector_trace_find_event_end (trace, arrow.end));
  click (self, dot.x, get_lane (self, dot.run.node));
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, dot.run.end);
  g_assert_cmpfloat_with_epsilon (get_x (self, scene->cursor), dot.x, 0.01);
  click (self, dot.x - 40, 5); /* into the wait before it */
  g_assert_cmpint (elector_simulation_get_time (self->simulation), >, 800 * ELECTOR_MSEC);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), <, dot.run.end);
  ui_fixture_act (self->timeline, "timeline.zoom-in");
  g_assert_cmpfloat (scene->usec_per_pixel, <, scale);
  ui_fixture_act (self->timeline, "timeline.fit");
  g_assert_true (sees_place (self, 0) && sees_place (self, scene->end));
}

/* It follows the cursor, also into another run. A lock is drawn to scale, unless the user has chosen otherwise. */
static void
test_follow_by_event (void)
{
  g_autoptr (Fixture) self = fixture_new_by_event ("[run]\nalgorithm=raft\n[faults]\n1=1s partition 1|2,3,4,5\n", 0);
  g_autoptr (ElectorScenario) lock = run_fixture_make ("[run]\nalgorithm=lease\n");

  for (ElectorTime time = 0; time < 12 * ELECTOR_SEC; time += 1500 * ELECTOR_MSEC)
    {
      elector_simulation_seek_time (self->simulation, time);
      ui_fixture_wait_frame (self->timeline);
      g_assert_true (sees_place (self, get_scene (self)->cursor));
    }
  g_assert_cmpint (get_scene (self)->start, >, 0);
  elector_player_reset (ELECTOR_PLAYER (self->simulation));
  hover (self, 300, 100);
  g_assert_true (sees_place (self, get_scene (self)->cursor));
  elector_simulation_set_scenario (self->simulation, lock);
  g_assert_false (get_scene (self)->by_event);
  ui_fixture_act (self->timeline, "timeline.to-scale");
  g_assert_true (get_scene (self)->by_event);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);

  g_test_add_func ("/timeline/click-time", test_click_time);
  g_test_add_func ("/timeline/click-arrow", test_click_arrow);
  g_test_add_func ("/timeline/click-mark", test_click_mark);
  g_test_add_func ("/timeline/drag-cursor", test_drag_cursor);
  g_test_add_func ("/timeline/drag-view", test_drag_view);
  g_test_add_func ("/timeline/wheel", test_wheel);
  g_test_add_func ("/timeline/zoom", test_zoom);
  g_test_add_func ("/timeline/follow", test_follow);
  g_test_add_func ("/timeline/other-run", test_other_run);
  g_test_add_func ("/timeline/other-run-hover", test_other_run_hover);
  g_test_add_func ("/timeline/hover", test_hover);
  g_test_add_func ("/timeline/nodes", test_nodes);
  g_test_add_func ("/timeline/accessible", test_accessible);
  g_test_add_func ("/timeline/scale", test_scale);
  g_test_add_func ("/timeline/opens-on-election", test_opens_on_election);
  g_test_add_func ("/timeline/opens-on-conflict", test_opens_on_conflict);
  g_test_add_func ("/timeline/hide-messages", test_hide_messages);
  g_test_add_func ("/timeline/span", test_span);
  g_test_add_func ("/timeline/by-event", test_by_event);
  g_test_add_func ("/timeline/follow-by-event", test_follow_by_event);
  return g_test_run ();
}
