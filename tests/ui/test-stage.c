/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/views/stage/elector-stage.h"

#include "export/paper-run.h"
#include "ui/views/stage/elector-log-grid-view.h"
#include "ui/views/stage/elector-node-disc.h"
#include "run-fixture.h"
#include "stage-fixture.h"
#include "ui-fixture.h"

#define WIDTH 800
#define HEIGHT 600
#define MAX_SETTLING_FRAMES 20

#define SYSTEM "[run]\nnodes=5\nseed=1\n[network]\ndelay=10ms\n"

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *stage;
  GtkWidget *window;
} Fixture;

static Fixture *
fixture_new (const char *scenario, ElectorTime time, int width, int height)
{
  Fixture *self = g_new0 (Fixture, 1);

  self->simulation = ui_fixture_simulate (scenario, time);
  self->stage = g_object_new (ELECTOR_TYPE_STAGE, "simulation", self->simulation, NULL);
  self->window = ui_fixture_show (self->stage, width, height);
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

static void
set_n_nodes (Fixture *self, guint n_nodes)
{
  g_autofree char *text = g_strdup_printf ("[run]\nnodes=%u\n", n_nodes);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);

  elector_simulation_set_scenario (self->simulation, scenario);
  ui_fixture_wait_frame (self->stage);
}

static GtkWidget *
get_view (Fixture *self, guint id)
{
  GtkWidget *view = gtk_widget_get_first_child (self->stage);

  while (view != NULL && --id > 0)
    view = gtk_widget_get_next_sibling (view);
  return view;
}

static void
get_center (Fixture *self, guint id, double *x, double *y)
{
  GtkWidget *view = get_view (self, id);

  gtk_widget_translate_coordinates (view, self->stage, gtk_widget_get_width (view) / 2.0,
                                    gtk_widget_get_height (view) / 2.0, x, y);
}

/* --- Which nodes there are --- */

static void
assert_views (Fixture *self, guint n_nodes)
{
  for (guint i = 1; i <= n_nodes; i++)
    {
      GtkWidget *view = get_view (self, i);

      g_assert_true (ELECTOR_IS_NODE_DISC (view));
      g_assert_true (ui_fixture_is_shown (view));
      g_assert_cmpuint (elector_node_get_id (elector_node_disc_get_node (ELECTOR_NODE_DISC (view))), ==, i);
    }
  g_assert_null (get_view (self, n_nodes + 1));
}

static void
test_number_of_nodes (void)
{
  static const guint counts[] = { 1, 5, 50, 7, 300, 1, 5 };
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, WIDTH, HEIGHT);

  assert_views (self, 5);
  for (guint i = 0; i < G_N_ELEMENTS (counts); i++)
    {
      set_n_nodes (self, counts[i]);
      assert_views (self, counts[i]);
    }
  elector_view_set_simulation (self->stage, NULL);
  g_assert_null (get_view (self, 1));
  ui_fixture_wait_frame (self->stage);
  elector_view_set_simulation (self->stage, self->simulation);
  ui_fixture_wait_frame (self->stage);
  assert_views (self, 5);
}

/* What is under the pointer at a node's center, and beside it, is that node; between the nodes there is none. */
static void
test_hit (void)
{
  static const guint counts[] = { 1, 2, 5, 21, 50, 200 };
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, WIDTH, HEIGHT);

  for (guint i = 0; i < G_N_ELEMENTS (counts); i++)
    {
      set_n_nodes (self, counts[i]);
      for (guint id = 1; id <= counts[i]; id++)
        {
          double x, y;

          get_center (self, id, &x, &y);
          g_assert_true (gtk_widget_pick (self->stage, x, y, GTK_PICK_DEFAULT) == get_view (self, id));
          y += 0.3 * gtk_widget_get_height (get_view (self, id));
          g_assert_true (gtk_widget_pick (self->stage, x, y, GTK_PICK_DEFAULT) == get_view (self, id));
        }
      g_assert_true (gtk_widget_pick (self->stage, 1, 1, GTK_PICK_DEFAULT) == self->stage);
    }
}

/* A node is round: its corner is not part of it. */
static void
test_hit_corner (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, WIDTH, HEIGHT);

  for (guint id = 1; id <= 5; id++)
    {
      double x, y;

      gtk_widget_translate_coordinates (get_view (self, id), self->stage, 2, 2, &x, &y);
      g_assert_true (gtk_widget_pick (self->stage, x, y, GTK_PICK_DEFAULT) == self->stage);
    }
}

/* --- Keys, clicks, actions --- */

static guint
get_focus (Fixture *self)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (self->window));

  if (focus == NULL || !ELECTOR_IS_NODE_DISC (focus))
    return 0;
  return elector_node_get_id (elector_node_disc_get_node (ELECTOR_NODE_DISC (focus)));
}

static void
test_tab (gconstpointer data)
{
  guint n_nodes = GPOINTER_TO_UINT (data);
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, WIDTH, HEIGHT);

  set_n_nodes (self, n_nodes);
  gtk_window_set_focus (GTK_WINDOW (self->window), NULL);
  for (guint i = 1; i <= n_nodes; i++)
    {
      g_assert_true (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD));
      g_assert_cmpuint (get_focus (self), ==, i);
    }
  g_assert_false (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD));
  for (guint i = n_nodes - 1; i >= 1; i--)
    {
      g_assert_true (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_BACKWARD));
      g_assert_cmpuint (get_focus (self), ==, i);
    }
  g_assert_false (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_BACKWARD));
}

/* Who comes back with Tab is where he was, unless that node is gone. */
static void
test_tab_returns (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, WIDTH, HEIGHT);

  gtk_widget_grab_focus (get_view (self, 4));
  gtk_window_set_focus (GTK_WINDOW (self->window), NULL);
  gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD);
  g_assert_cmpuint (get_focus (self), ==, 4);
  gtk_window_set_focus (GTK_WINDOW (self->window), NULL);
  set_n_nodes (self, 3);
  gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD);
  g_assert_cmpuint (get_focus (self), ==, 1);
}

static void
test_arrows (void)
{
  static const struct
  {
    guint from;
    GtkDirectionType direction;
    guint to;
  } ways[] = {
    { 1, GTK_DIR_RIGHT, 2 }, { 1, GTK_DIR_LEFT, 5 }, { 2, GTK_DIR_DOWN, 3 }, { 3, GTK_DIR_LEFT, 4 },
    { 4, GTK_DIR_RIGHT, 3 }, { 4, GTK_DIR_UP, 5 }, { 1, GTK_DIR_UP, 1 }, { 2, GTK_DIR_RIGHT, 2 },
    { 3, GTK_DIR_DOWN, 3 },
  };
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, WIDTH, HEIGHT);

  for (guint i = 0; i < G_N_ELEMENTS (ways); i++)
    {
      gtk_widget_grab_focus (get_view (self, ways[i].from));
      g_assert_true (gtk_widget_child_focus (self->stage, ways[i].direction));
      g_assert_cmpuint (get_focus (self), ==, ways[i].to);
    }
}

static ElectorCondition
get_condition (Fixture *self, ElectorNodeId id)
{
  return elector_state_get_node (elector_simulation_get_state (self->simulation), id)->status.condition;
}

static GtkGesture *
get_click (GtkWidget *widget)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (widget);

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_GESTURE_CLICK (controller))
        return GTK_GESTURE (controller);
    }
  g_assert_not_reached ();
}

/* Enter, the action for assistive technologies, and the pointer: each lets it crash, and recover. */
static void
test_activate (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 300 * ELECTOR_MSEC, WIDTH, HEIGHT);
  GtkWidget *view = get_view (self, 5);
  double center = gtk_widget_get_width (view) / 2.0;

  for (guint i = 0; i < 3; i++)
    for (guint j = 0; j < 2; j++)
      {
        if (i == 0)
          g_assert_true (gtk_widget_activate (view));
        else if (i == 1)
          g_assert_true (gtk_widget_activate_action (view, "node.toggle-crash", NULL));
        else
          g_signal_emit_by_name (get_click (view), "released", 1, center, center);
        g_assert_cmpint (get_condition (self, 5), ==, j == 0 ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_UP);
      }
  g_assert_cmpuint (get_focus (self), ==, 5);
}

/* Who thinks better of it moves the pointer away before he lets go. */
static void
test_click_outside (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 300 * ELECTOR_MSEC, WIDTH, HEIGHT);

  g_signal_emit_by_name (get_click (get_view (self, 5)), "released", 1, -30.0, -30.0);
  g_assert_cmpint (get_condition (self, 5), ==, ELECTOR_CONDITION_UP);
}

/* --- What is told --- */

static void
assert_told (Fixture *self, guint id, const char *label, const char *description)
{
  GtkAccessible *view = GTK_ACCESSIBLE (get_view (self, id));

  gtk_test_accessible_assert_role (view, GTK_ACCESSIBLE_ROLE_BUTTON);
  gtk_test_accessible_assert_property (view, GTK_ACCESSIBLE_PROPERTY_LABEL, label);
  gtk_test_accessible_assert_property (view, GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, description);
}

/* In the words of those who run the system. */
static void
test_own_words (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=4\nseed=29\nalgorithm=lease\n", 4 * ELECTOR_SEC, WIDTH, HEIGHT);

  assert_told (self, 1, "Node 1, API server", "Has given the lease to node 4. Enter crashes it.");
  assert_told (self, 4, "Node 4, Holder", "Enter crashes it.");
}

static void
test_accessible (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 300 * ELECTOR_MSEC, WIDTH, HEIGHT);

  assert_told (self, 5, "Node 5, Leader", "Enter crashes it.");
  assert_told (self, 1, "Node 1, Follower", "Follows node 5. Enter crashes it.");
  ui_fixture_do (self->simulation, "pause 2");
  assert_told (self, 2, "Node 2, Paused", "Follows node 5. Enter resumes it.");
  ui_fixture_do (self->simulation, "crash 5");
  assert_told (self, 5, "Node 5, Down", "Enter recovers it.");
  ui_fixture_do (self->simulation, "campaign 4");
  assert_told (self, 4, "Node 4, Candidate", "Knows no leader. Enter crashes it.");
  ui_fixture_do (self->simulation, "recover 5");
  assert_told (self, 5, "Node 5, Leader", "Enter crashes it.");
  gtk_test_accessible_assert_role (GTK_ACCESSIBLE (self->stage), GTK_ACCESSIBLE_ROLE_GROUP);
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (self->stage), GTK_ACCESSIBLE_PROPERTY_LABEL, "Nodes");
}

/* --- What is drawn --- */

/* How much room there is around the stage for what should not be there. */
#define MARGIN 40

static gboolean
is_inside (int x, int y, int width, int height)
{
  return x >= MARGIN && y >= MARGIN && x < width - MARGIN && y < height - MARGIN;
}

/* Whether ink lies in the margin of a picture, ever so faint. */
static gboolean
has_margin_ink (cairo_surface_t *picture)
{
  int width = cairo_image_surface_get_width (picture), height = cairo_image_surface_get_height (picture);

  for (int y = 0; y < height; y++)
    {
      const guint8 *row = cairo_image_surface_get_data (picture) + y * cairo_image_surface_get_stride (picture);

      for (int x = 0; x < width; x++)
        if (row[x] != 0 && !is_inside (x, y, width, height))
          {
            g_test_message ("ink at %d, %d", x - MARGIN, y - MARGIN);
            return TRUE;
          }
    }
  return FALSE;
}

/* Draws what a widget shows, with a margin around it. */
static cairo_surface_t *
draw_widget (GtkWidget *widget, cairo_format_t format)
{
  cairo_surface_t *picture = cairo_image_surface_create (format, gtk_widget_get_width (widget) + 2 * MARGIN,
                                                         gtk_widget_get_height (widget) + 2 * MARGIN);
  cairo_t *cr = cairo_create (picture);
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  GskRenderNode *node;

  GTK_WIDGET_GET_CLASS (widget)->snapshot (widget, snapshot);
  node = gtk_snapshot_free_to_node (snapshot);
  cairo_translate (cr, MARGIN, MARGIN);
  gsk_render_node_draw (node, cr);
  cairo_surface_flush (picture);
  gsk_render_node_unref (node);
  cairo_destroy (cr);
  return picture;
}

/* Nodes, their marks, captions and timers, links and messages all lie on the stage, which would clip them. */
static void
assert_inside (Fixture *self)
{
  cairo_surface_t *picture = draw_widget (self->stage, CAIRO_FORMAT_A8);

  g_assert_false (has_margin_ink (picture));
  cairo_surface_destroy (picture);
}

static void
test_bounds (void)
{
  static const guint counts[] = { 1, 2, 5, 12, 50 };
  static const int sizes[][2] = { { 800, 600 }, { 400, 700 }, { 360, 280 }, { 1600, 300 } };

  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, sizes[i][0], sizes[i][1]);

      for (guint j = 0; j < G_N_ELEMENTS (counts); j++)
        {
          set_n_nodes (self, counts[j]);
          elector_simulation_seek_time (self->simulation, 155 * ELECTOR_MSEC); /* heartbeats are on their way */
          ui_fixture_wait_frame (self->stage);
          assert_inside (self);
        }
    }
}

static void
count_change_cb (guint *n)
{
  (*n)++;
}

/* Moves the focus, and checks where it lands. */
static void
assert_move (Fixture *self, GtkDirectionType direction, GtkAccessibleRole role, const char *name)
{
  GtkWidget *focus;

  g_assert_true (gtk_widget_child_focus (self->stage, direction));
  focus = gtk_root_get_focus (gtk_widget_get_root (self->stage));
  gtk_test_accessible_assert_role (GTK_ACCESSIBLE (focus), role);
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (focus), GTK_ACCESSIBLE_PROPERTY_LABEL, name);
}

/* The grid is one stop of Tab after the nodes. The inspector follows each node on the way. */
static void
test_log_table (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nalgorithm=raft\nnodes=3\nlogs=1 2 | 1 | 1 3\n", 0, WIDTH, HEIGHT);
  guint n_changes = 0;

  g_signal_connect_swapped (self->stage, "notify::current", G_CALLBACK (count_change_cb), &n_changes);
  for (guint i = 0; i < 3; i++)
    g_assert_true (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD));
  assert_move (self, GTK_DIR_TAB_FORWARD, GTK_ACCESSIBLE_ROLE_ROW_HEADER,
               "Node 1: entry 1 of term 1, entry 2 of term 2.");
  assert_move (self, GTK_DIR_RIGHT, GTK_ACCESSIBLE_ROLE_GRID_CELL, "Node 1, index 1: term 1, not committed");
  assert_move (self, GTK_DIR_RIGHT, GTK_ACCESSIBLE_ROLE_GRID_CELL, "Node 1, index 2: term 2, not committed");
  assert_move (self, GTK_DIR_DOWN, GTK_ACCESSIBLE_ROLE_GRID_CELL, "Node 2, index 2: no entry");
  assert_move (self, GTK_DIR_DOWN, GTK_ACCESSIBLE_ROLE_GRID_CELL, "Node 3, index 2: term 3, not committed");
  assert_move (self, GTK_DIR_DOWN, GTK_ACCESSIBLE_ROLE_GRID_CELL, "Node 3, index 2: term 3, not committed");
  g_assert_false (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD));
  assert_move (self, GTK_DIR_TAB_BACKWARD, GTK_ACCESSIBLE_ROLE_BUTTON, "Node 3, Follower");
  g_assert_cmpuint (n_changes, ==, 4);
  assert_move (self, GTK_DIR_UP, GTK_ACCESSIBLE_ROLE_BUTTON, "Node 1, Follower");
  g_assert_cmpuint (n_changes, >, 4);
  g_signal_handlers_disconnect_by_data (self->stage, &n_changes);
}

static gboolean
is_at (Fixture *self, guint id, ElectorPoint place)
{
  ElectorPoint center;

  get_center (self, id, &center.x, &center.y);
  return center.x == place.x && center.y == place.y;
}

/* A wide stage has the grid from the start, at its edge. The first write moves no node. */
static void
test_log_grid (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=10ms campaign 1\n", ELECTOR_SEC,
                                          WIDTH, HEIGHT);
  ElectorLogGridView *grid;
  graphene_rect_t area, node;
  ElectorPoint before;

  g_assert_true (gtk_widget_get_mapped (ui_fixture_find (self->stage, ELECTOR_TYPE_LOG_GRID_VIEW)));
  g_assert_false (gtk_widget_get_mapped (ui_fixture_find (self->stage, GTK_TYPE_TOGGLE_BUTTON)));
  get_center (self, 2, &before.x, &before.y);

  /* The first write moves no node, neither while the run plays nor when it pauses. */
  elector_simulation_set_playing (self->simulation, TRUE);
  g_assert_true (run_fixture_intervene (self->simulation, "write 1"));
  ui_fixture_play_frame (self->simulation, self->stage);
  g_assert_true (is_at (self, 2, before));
  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  ui_fixture_wait_frame (self->stage);
  grid = ELECTOR_LOG_GRID_VIEW (ui_fixture_find (self->stage, ELECTOR_TYPE_LOG_GRID_VIEW));
  assert_move (self, GTK_DIR_TAB_BACKWARD, GTK_ACCESSIBLE_ROLE_ROW_HEADER,
               "Node 1 (Leader): entries 1 to 2 of term 1; entry 2 sets x = 1; committed up to index 2.");
  g_assert_true (gtk_widget_compute_bounds (GTK_WIDGET (grid), self->stage, &area));
  g_assert_true (is_at (self, 2, before));
  g_assert_cmpfloat (area.origin.x + area.size.width, ==, gtk_widget_get_width (self->stage));
  for (guint id = 1; id <= 3; id++)
    {
      g_assert_true (gtk_widget_compute_bounds (get_view (self, id), self->stage, &node));
      g_assert_false (graphene_rect_intersection (&area, &node, NULL));
    }

  elector_simulation_seek_time (self->simulation, 0);
  ui_fixture_wait_frame (self->stage);
  g_assert_true (ui_fixture_find (self->stage, ELECTOR_TYPE_LOG_GRID_VIEW) == GTK_WIDGET (grid));
  ui_fixture_iterate ();
  assert_move (self, GTK_DIR_DOWN, GTK_ACCESSIBLE_ROLE_ROW_HEADER, "Node 2: empty.");
  set_n_nodes (self, 4);
  g_assert_null (ui_fixture_find (self->stage, ELECTOR_TYPE_LOG_GRID_VIEW));
}

/* A narrow stage shows the grid on request. Tab leads to the button, and from there to the grid. */
static void
test_log_grid_on_request (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=10ms campaign 1\n"
                                          "2=500ms write 1\n", ELECTOR_SEC, 400, 300);
  GtkWidget *grid = ui_fixture_find (self->stage, ELECTOR_TYPE_LOG_GRID_VIEW);
  GtkWidget *button = ui_fixture_find (self->stage, GTK_TYPE_TOGGLE_BUTTON);

  g_assert_false (gtk_widget_get_mapped (grid));
  g_assert_true (gtk_widget_get_mapped (button));
  gtk_widget_grab_focus (get_view (self, 3));
  g_assert_true (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD));
  g_assert_true (gtk_widget_is_focus (button));
  g_assert_false (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_FORWARD));
  g_signal_emit_by_name (button, "clicked");
  ui_fixture_wait_frame (self->stage);
  assert_move (self, GTK_DIR_TAB_FORWARD, GTK_ACCESSIBLE_ROLE_ROW_HEADER,
               "Node 1 (Leader): entries 1 to 2 of term 1; entry 2 sets x = 1; committed up to index 2.");
  g_assert_true (gtk_widget_child_focus (self->stage, GTK_DIR_TAB_BACKWARD));
  g_assert_true (gtk_widget_is_focus (button));
  g_signal_emit_by_name (button, "clicked");
  ui_fixture_wait_frame (self->stage);
  g_assert_false (gtk_widget_get_mapped (grid));
  set_n_nodes (self, 4);
  g_assert_null (ui_fixture_find (self->stage, GTK_TYPE_TOGGLE_BUTTON));
}

static gboolean
has_arrived (gpointer stage)
{
  const ElectorStageScene *scene = elector_stage_get_scene (stage);

  return memcmp (scene->nodes, scene->slots, scene->n_nodes * sizeof *scene->nodes) == 0;
}

static void
note_gliding_cb (GdkFrameClock *clock, GtkWidget *stage)
{
  if (!has_arrived (stage))
    g_object_set_data (G_OBJECT (stage), "has-glided", stage);
}

/* The first frame of a new layout has the nodes where they were, and they end at their new places. */
static void
test_glide (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 0, WIDTH, HEIGHT);

  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, NULL);
  g_signal_connect_object (gtk_widget_get_frame_clock (self->stage), "after-paint", G_CALLBACK (note_gliding_cb),
                           self->stage, 0);
  gtk_widget_set_margin_end (self->stage, 300);
  ui_fixture_wait_frame (self->stage);
  ui_fixture_wait_until (has_arrived, self->stage);
  g_assert_nonnull (g_object_steal_data (G_OBJECT (self->stage), "has-glided"));
  set_n_nodes (self, 7);
  ui_fixture_wait_until (has_arrived, self->stage);
  g_assert_nonnull (g_object_steal_data (G_OBJECT (self->stage), "has-glided"));
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", FALSE, NULL);
}

/* What paper would show, in the font of the stage. */
static cairo_surface_t *
draw_paper (Fixture *self)
{
  const ElectorBeat *beat = elector_simulation_get_beat (self->simulation);
  ElectorTime time = elector_simulation_get_time (self->simulation);
  int width = gtk_widget_get_width (self->stage), height = gtk_widget_get_height (self->stage);
  cairo_surface_t *picture = cairo_image_surface_create (CAIRO_FORMAT_ARGB32, width + 2 * MARGIN, height + 2 * MARGIN);
  const ElectorStageScene *scene = elector_stage_get_scene (ELECTOR_STAGE (self->stage));
  cairo_t *cr = cairo_create (picture);
  ElectorPalette palette;
  ElectorPen pen;

  cairo_translate (cr, MARGIN, MARGIN);
  elector_palette_load (&palette, self->stage);
  elector_pen_init_cairo (&pen, cr, gtk_widget_get_pango_context (self->stage), &palette);
  pen.snaps = TRUE;
  if (beat != NULL && (beat->messages == NULL || !elector_beat_is_told (beat, time)))
    beat = NULL;
  elector_paper_paint_stage (&pen, elector_simulation_get_state (self->simulation), NULL, beat, time, scene->width,
                             scene->height);
  elector_pen_clear (&pen);
  cairo_surface_flush (picture);
  cairo_destroy (cr);
  return picture;
}

/* The share of pixels that differ visibly in any color, in 1/100000. */
static guint
compare (cairo_surface_t *a, cairo_surface_t *b)
{
  const guint8 *one = cairo_image_surface_get_data (a), *other = cairo_image_surface_get_data (b);
  gsize n = (gsize) cairo_image_surface_get_stride (a) * cairo_image_surface_get_height (a), n_different = 0;

  for (gsize i = 0; i < n; i++)
    n_different += abs (one[i] - other[i]) > 48;
  return (guint) (n_different * 100000 / n);
}

/* The pens for the screen and for paper draw the same picture, but for the edges of moving signs. */
static void
test_paper (void)
{
  static const char *const systems[] = {
    "[run]\nnodes=5\n[faults]\n1=500ms crash 5\n2=700ms pause 1\n",
    "[run]\nalgorithm=raft\nnodes=5\n[faults]\n1=800ms partition 1,2|3,4,5\n2=900ms cut 3>4\n",
    "[run]\nalgorithm=ring\nnodes=12\n[faults]\n1=500ms crash 12\n",
  };

  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (systems); i++)
    for (ElectorTime time = 650 * ELECTOR_MSEC; time < 1500 * ELECTOR_MSEC; time += 85 * ELECTOR_MSEC)
      {
        g_autoptr (Fixture) self = fixture_new (systems[i], time, 600, HEIGHT); /* too narrow for the log grid */
        GtkWidget *button = ui_fixture_find (self->stage, GTK_TYPE_TOGGLE_BUTTON);
        cairo_surface_t *screen, *paper = draw_paper (self);
        guint difference;

        if (button != NULL)
          gtk_widget_set_child_visible (button, FALSE);
        screen = draw_widget (self->stage, CAIRO_FORMAT_ARGB32);
        difference = compare (screen, paper);
        g_test_message ("system %u at %" G_GINT64_FORMAT ": %u", i, time, difference);
        g_assert_cmpuint (difference, <, 100);
        cairo_surface_destroy (screen);
        cairo_surface_destroy (paper);
      }
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", FALSE, NULL);
}

/* --- Time --- */

static void
count_cb (guint *frames)
{
  (*frames)++;
}

static gboolean
has_frames (gpointer frames)
{
  return *(guint *) frames > 3;
}

/* Waits for frames that the stage itself asks for. */
static void
assert_moves (Fixture *self)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (self->window);
  guint frames = 0;
  gulong handler = g_signal_connect_swapped (clock, "update", G_CALLBACK (count_cb), &frames);

  ui_fixture_wait_until (has_frames, &frames);
  g_signal_handler_disconnect (clock, handler);
}

/* A tick callback gives every frame an update phase. So the test requests frames until one has none. */
static void
assert_stands_still (Fixture *self)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (self->window);
  guint updates = 1;
  gulong handler = g_signal_connect_swapped (clock, "update", G_CALLBACK (count_cb), &updates);

  for (guint i = 0; i < MAX_SETTLING_FRAMES && updates > 0; i++)
    {
      updates = 0;
      ui_fixture_wait_frame (self->window);
    }
  g_signal_handler_disconnect (clock, handler);
  g_assert_cmpuint (updates, ==, 0);
}

/* Frames are asked for only while there is something that moves, and somebody who could see it. */
static void
test_tick (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM, 300 * ELECTOR_MSEC, WIDTH, HEIGHT);

  elector_simulation_set_speed (self->simulation, ELECTOR_SPEED_MIN);
  assert_stands_still (self);
  elector_simulation_set_playing (self->simulation, TRUE);
  assert_moves (self);
  gtk_widget_set_visible (self->stage, FALSE);
  assert_stands_still (self);
  gtk_widget_set_visible (self->stage, TRUE);
  assert_moves (self);
  elector_view_set_simulation (self->stage, NULL);
  assert_stands_still (self);
  elector_view_set_simulation (self->stage, self->simulation);
  assert_moves (self);
  elector_simulation_set_playing (self->simulation, FALSE);
  assert_stands_still (self);
}

/* The labels and the hatching of the sides follow each fault in the next frame. */
static void
test_sides (void)
{
  static const struct
  {
    const char *fault;
    guint n_up;
    const char *verdict;
  } steps[] = {
    { "partition 1,5|2,3,4", 3, "majority" }, { "crash 2", 2, "no majority" },
    { "recover 2", 3, "majority" },           { "cut 2-3", 3, "majority" },
    { "cut 3-4", 3, "no connected majority" },
  };
  g_autoptr (Fixture) self = fixture_new ("[run]\nalgorithm=raft\nnodes=5\n", ELECTOR_SEC, WIDTH, HEIGHT);
  const ElectorStageScene *scene = elector_stage_get_scene (ELECTOR_STAGE (self->stage));

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      ui_fixture_do (self->simulation, steps[i].fault);
      ui_fixture_wait_frame (self->stage);
      g_assert_cmpuint (scene->zones[1].side.n_up, ==, steps[i].n_up);
      g_assert_cmpstr (scene->zones[1].side.verdict, ==, steps[i].verdict);
      g_assert_cmpint (scene->zones[1].side.is_stuck, ==, g_str_has_prefix (steps[i].verdict, "no"));
      stage_fixture_assert_clear (scene);
    }
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);

  g_test_add_func ("/stage/number-of-nodes", test_number_of_nodes);
  g_test_add_func ("/stage/hit", test_hit);
  g_test_add_func ("/stage/hit-corner", test_hit_corner);
  g_test_add_data_func ("/stage/tab/1", GUINT_TO_POINTER (1), test_tab);
  g_test_add_data_func ("/stage/tab/5", GUINT_TO_POINTER (5), test_tab);
  g_test_add_data_func ("/stage/tab/50", GUINT_TO_POINTER (50), test_tab);
  g_test_add_func ("/stage/tab-returns", test_tab_returns);
  g_test_add_func ("/stage/arrows", test_arrows);
  g_test_add_func ("/stage/activate", test_activate);
  g_test_add_func ("/stage/click-outside", test_click_outside);
  g_test_add_func ("/stage/log-table", test_log_table);
  g_test_add_func ("/stage/accessible", test_accessible);
  g_test_add_func ("/stage/own-words", test_own_words);
  g_test_add_func ("/stage/bounds", test_bounds);
  g_test_add_func ("/stage/log-grid", test_log_grid);
  g_test_add_func ("/stage/log-grid-on-request", test_log_grid_on_request);
  g_test_add_func ("/stage/glide", test_glide);
  g_test_add_func ("/stage/sides", test_sides);
  g_test_add_func ("/stage/paper", test_paper);
  g_test_add_func ("/stage/tick", test_tick);
  return g_test_run ();
}
