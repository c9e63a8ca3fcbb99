/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What one can do to a system on the stage, beyond a click on a node. */

#include "scene/stage-paint.h"
#include "session/fault-tools.h"
#include "ui/views/stage/elector-link-dialog.h"
#include "ui/views/stage/elector-stage.h"
#include "run-fixture.h"
#include "ui-fixture.h"

#define WIDTH 800
#define HEIGHT 600

#define SYSTEM "[run]\nnodes=5\nseed=1\n[network]\ndelay=10ms\n"

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *stage;
  GtkWidget *window;
  const ElectorStageScene *scene;
} Fixture;

static Fixture *
fixture_new (const char *scenario)
{
  Fixture *self = g_new0 (Fixture, 1);

  self->simulation = ui_fixture_simulate (scenario, 300 * ELECTOR_MSEC);
  self->stage = g_object_new (ELECTOR_TYPE_STAGE, "simulation", self->simulation, NULL);
  self->window = ui_fixture_show (self->stage, WIDTH, HEIGHT);
  self->scene = elector_stage_get_scene (ELECTOR_STAGE (self->stage));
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

static GtkWidget *
get_view (Fixture *self, guint id)
{
  GtkWidget *view = gtk_widget_get_first_child (self->stage);

  while (view != NULL && --id > 0)
    view = gtk_widget_get_next_sibling (view);
  return view;
}

/* What one chooses in the menu of a node, or does by a key. */
static void
use (Fixture *self, guint id, const char *tool)
{
  gtk_widget_activate_action (self->stage, "stage.tool", "(su)", tool, id);
  ui_fixture_wait_frame (self->stage);
}

static const ElectorNetwork *
get_network (Fixture *self)
{
  return &elector_simulation_get_state (self->simulation)->network;
}

static ElectorCondition
get_condition (Fixture *self, ElectorNodeId id)
{
  return elector_state_get_node (elector_simulation_get_state (self->simulation), id)->status.condition;
}

/* groups is like "AABBB". */
static void
assert_groups (Fixture *self, const char *groups)
{
  guint16 found[ELECTOR_MAX_NODES];

  elector_groups_number (get_network (self)->groups, get_network (self)->n_nodes, found);
  for (guint i = 0; i < get_network (self)->n_nodes; i++)
    g_assert_cmpint ('A' + found[i] - 1, ==, groups[i]);
}

static void
assert_label (Fixture *self, guint id, const char *label)
{
  ui_fixture_wait_frame (self->stage);
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (get_view (self, id)), GTK_ACCESSIBLE_PROPERTY_LABEL, label);
}

static guint
get_length (Fixture *self)
{
  return elector_trace_get_length (elector_simulation_get_trace (self->simulation));
}

/* --- Nodes --- */

/* Each does what it says; a second time it would change nothing, and does nothing. */
static void
test_node_tools (void)
{
  static const struct
  {
    const char *tool;
    ElectorCondition condition;
  } ways[] = {
    { "pause", ELECTOR_CONDITION_PAUSED },
    { "resume", ELECTOR_CONDITION_UP },
    { "crash", ELECTOR_CONDITION_CRASHED },
    { "recover", ELECTOR_CONDITION_UP },
  };
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  guint length;

  for (guint i = 0; i < G_N_ELEMENTS (ways); i++)
    {
      use (self, 2, ways[i].tool);
      g_assert_cmpint (get_condition (self, 2), ==, ways[i].condition);
      length = get_length (self);
      use (self, 2, ways[i].tool);
      g_assert_cmpuint (get_length (self), ==, length);
    }
  use (self, 2, "toggle-pause");
  g_assert_cmpint (get_condition (self, 2), ==, ELECTOR_CONDITION_PAUSED);
  use (self, 2, "toggle-pause");
  g_assert_cmpint (get_condition (self, 2), ==, ELECTOR_CONDITION_UP);
  use (self, 2, "crash");
  length = get_length (self);
  use (self, 2, "campaign");
  use (self, 2, "toggle-pause");
  g_assert_cmpuint (get_length (self), ==, length);
  use (self, 3, "campaign");
  assert_label (self, 3, "Node 3, Candidate");
}

static GtkWidget *
find_item (GtkWidget *menu, const char *text)
{
  GtkWidget *item = ui_fixture_find_label (menu, text);

  g_assert_nonnull (item);
  return gtk_widget_get_parent (item);
}

/* Activates the button that has this label. */
static void
click_label (GtkWidget *menu, const char *text)
{
  GtkWidget *widget = ui_fixture_find_label (menu, text);

  g_assert_nonnull (widget);
  while (!gtk_widget_activate (widget))
    widget = gtk_widget_get_parent (widget);
}

static gboolean
has_no_menu (gpointer view)
{
  return gtk_widget_get_first_child (view) == NULL;
}

/* Nobody may find the pointer in a menu that was closed. */
static void
close_menu (GtkWidget *view)
{
  GtkWidget *menu = gtk_widget_get_first_child (view);

  g_object_add_weak_pointer (G_OBJECT (menu), (gpointer *) &menu);
  gtk_popover_popdown (GTK_POPOVER (menu));
  ui_fixture_wait_until (has_no_menu, view);
  g_assert_null (menu);
}

/* What would change nothing is shown, but cannot be chosen; and a menu that was closed is gone. */
static gboolean
shows_tooltip (GtkWidget *widget)
{
  g_autoptr (GObject) tooltip = g_object_new (GTK_TYPE_TOOLTIP, NULL);
  gboolean shows = FALSE;

  g_signal_emit_by_name (widget, "query-tooltip", 0, 0, FALSE, tooltip, &shows);
  return shows && gtk_widget_get_has_tooltip (widget);
}

static void
test_node_menu (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  GtkWidget *view = get_view (self, 2), *menu;

  g_assert_true (shows_tooltip (view));
  ui_fixture_act (view, "node.menu");
  menu = gtk_widget_get_first_child (view);
  g_assert_true (GTK_IS_POPOVER_MENU (menu));
  ui_fixture_wait_mapped (menu);
  g_assert_true (gtk_widget_is_sensitive (find_item (menu, "C_rash")));
  g_assert_true (gtk_widget_is_sensitive (find_item (menu, "Pause")));
  g_assert_true (gtk_widget_is_sensitive (find_item (menu, "Isolate")));
  g_assert_false (gtk_widget_is_sensitive (find_item (menu, "Isolate All Selec_ted Nodes")));
  g_assert_false (gtk_widget_is_sensitive (find_item (menu, "_Heal the Network")));
  g_assert_false (shows_tooltip (view));
  use (self, 2, "campaign"); /* the node changes while its menu is open */
  g_assert_false (shows_tooltip (view));
  click_label (menu, "Pause");
  g_assert_cmpint (get_condition (self, 2), ==, ELECTOR_CONDITION_PAUSED);
  close_menu (view);
  g_assert_true (shows_tooltip (view));

  use (self, 2, "crash");
  use (self, 2, "isolate");
  ui_fixture_act (view, "node.menu");
  menu = gtk_widget_get_first_child (view);
  g_assert_true (gtk_widget_is_sensitive (find_item (menu, "_Recover")));
  g_assert_false (gtk_widget_is_sensitive (find_item (menu, "Pause")));
  g_assert_false (gtk_widget_is_sensitive (find_item (menu, "Start an Election")));
  g_assert_false (gtk_widget_is_sensitive (find_item (menu, "Isolate")));
  g_assert_true (gtk_widget_is_sensitive (find_item (menu, "_Heal the Network")));
  close_menu (view);
}

static gboolean
has_page (gpointer adjustment)
{
  return gtk_adjustment_get_page_size (adjustment) > 0;
}

/* A menu is higher than what the screen has left above and below a node in its middle. */
static void
test_menu_room (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=14\n");

  ui_fixture_do (self->simulation, "campaign 1"); /* each menu lists a message */
  for (guint id = 1; id <= 8; id++)
    {
      GtkWidget *view = get_view (self, id), *menu;
      GtkAdjustment *rows;

      ui_fixture_act (view, "node.menu");
      menu = gtk_widget_get_first_child (view);
      rows = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (gtk_popover_get_child (GTK_POPOVER (menu))));
      ui_fixture_wait_until (has_page, rows);
      g_assert_cmpfloat (gtk_adjustment_get_page_size (rows), ==, gtk_adjustment_get_upper (rows));
      close_menu (view);
    }
}

/* A menu goes with its node. */
static void
test_menu_of_gone_node (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  g_autoptr (ElectorScenario) smaller = run_fixture_make ("[run]\nnodes=3\n");
  GtkWidget *menu = NULL;

  ui_fixture_act (get_view (self, 5), "node.menu");
  g_set_weak_pointer (&menu, gtk_widget_get_first_child (get_view (self, 5)));
  ui_fixture_wait_mapped (menu);
  elector_simulation_set_scenario (self->simulation, smaller);
  ui_fixture_wait_frame (self->stage);
  ui_fixture_iterate ();
  g_assert_null (menu);
}

/* --- Groups --- */

static void
test_isolate (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  guint length;

  use (self, 2, "isolate");
  assert_groups (self, "ABAAA");
  assert_label (self, 1, "Node 1, Follower, group A");
  assert_label (self, 2, "Node 2, Follower, group B");
  length = get_length (self);
  use (self, 2, "isolate");
  g_assert_cmpuint (get_length (self), ==, length);
  use (self, 4, "isolate"); /* and the other one stays alone */
  assert_groups (self, "ABACA");
  ui_fixture_act (self->stage, "stage.heal");
  assert_groups (self, "AAAAA");
  assert_label (self, 2, "Node 2, Follower");
  length = get_length (self);
  ui_fixture_act (self->stage, "stage.heal");
  g_assert_cmpuint (get_length (self), ==, length);
}

static void
test_select (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  guint length = get_length (self);

  ui_fixture_act (self->stage, "stage.isolate-selected");
  g_assert_cmpuint (get_length (self), ==, length);
  use (self, 1, "select");
  use (self, 4, "select");
  use (self, 3, "select");
  use (self, 3, "select");
  assert_label (self, 4, "Node 4, Follower, selected");
  gtk_test_accessible_assert_state (GTK_ACCESSIBLE (get_view (self, 4)), GTK_ACCESSIBLE_STATE_SELECTED, TRUE);
  gtk_test_accessible_assert_state (GTK_ACCESSIBLE (get_view (self, 3)), GTK_ACCESSIBLE_STATE_SELECTED, FALSE);
  ui_fixture_act (self->stage, "stage.isolate-selected");
  assert_groups (self, "ABBAB");
  assert_label (self, 4, "Node 4, Follower, group A, selected");
  ui_fixture_act (self->stage, "stage.deselect");
  assert_label (self, 4, "Node 4, Follower, group A");
}

/* --- The pointer --- */

static GtkGesture *
get_drag (Fixture *self)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (self->stage);

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_GESTURE_DRAG (controller))
        return GTK_GESTURE (controller);
    }
  g_assert_not_reached ();
}

/* Presses at a place and moves so far, but does not let go. */
static void
begin (Fixture *self, double x, double y, double dx, double dy)
{
  g_signal_emit_by_name (get_drag (self), "drag-begin", x, y);
  g_signal_emit_by_name (get_drag (self), "drag-update", dx, dy);
}

static void
drag (Fixture *self, double x, double y, double dx, double dy)
{
  begin (self, x, y, dx, dy);
  g_signal_emit_by_name (get_drag (self), "drag-end", dx, dy);
}

static void
click_link (Fixture *self, ElectorNodeId a, ElectorNodeId b)
{
  ElectorSegment link = elector_stage_scene_get_link (self->scene, a, b);
  ElectorPoint place = elector_segment_get_point (&link, 0.3);

  drag (self, place.x, place.y, 1, 1);
}

static void
test_click_link (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  guint length;

  click_link (self, 3, 1);
  g_assert_cmpint (elector_tools_get_link (get_network (self), 1, 3), ==, ELECTOR_LINK_CLOSED);
  g_assert_cmpuint (get_network (self)->n_cuts, ==, 2);
  click_link (self, 3, 1);
  g_assert_cmpint (elector_tools_get_link (get_network (self), 1, 3), ==, ELECTOR_LINK_OPEN);

  ui_fixture_do (self->simulation, "cut 3>1");
  g_assert_cmpint (elector_tools_get_link (get_network (self), 1, 3), ==, ELECTOR_LINK_CLOSED_BACK);
  g_assert_cmpint (elector_tools_get_link (get_network (self), 3, 1), ==, ELECTOR_LINK_CLOSED_THERE);
  click_link (self, 1, 3);
  g_assert_cmpint (elector_tools_get_link (get_network (self), 1, 3), ==, ELECTOR_LINK_OPEN);

  ui_fixture_do (self->simulation, "partition 1,2|3,4,5");
  length = get_length (self);
  click_link (self, 1, 3); /* there is nothing that one click could do */
  g_assert_cmpuint (get_length (self), ==, length);
}

/* A site's menu opens by a click on its name, and is in the menu of each of its nodes. One undo takes its crash back. */
static void
test_site_menu (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nsites=East_1: 1,2 | West: 3,4,5\n");
  GtkWidget *menu;

  drag (self, self->scene->cards[0].text.x + 5, self->scene->cards[0].text.y + 5, 0, 0);
  menu = gtk_widget_get_last_child (self->stage);
  ui_fixture_wait_mapped (menu);
  g_assert_false (gtk_widget_is_sensitive (find_item (menu, "_Recover Site")));
  click_label (menu, "_Crash Site");
  gtk_popover_popdown (GTK_POPOVER (menu));
  ui_fixture_wait_frame (self->stage);
  for (ElectorNodeId id = 1; id <= 5; id++)
    g_assert_cmpint (get_condition (self, id), ==, id <= 2 ? ELECTOR_CONDITION_CRASHED : ELECTOR_CONDITION_UP);
  g_assert_true (self->scene->cards[0].side.is_stuck);
  gtk_widget_activate_action (self->stage, "stage.site", "(su)", "recover", 1);
  g_assert_true (get_condition (self, 1) == ELECTOR_CONDITION_UP && get_condition (self, 2) == ELECTOR_CONDITION_UP);
  gtk_widget_activate_action (self->stage, "stage.site", "(su)", "crash", 2);
  g_assert_cmpint (get_condition (self, 3), ==, ELECTOR_CONDITION_CRASHED);
  elector_player_undo (ELECTOR_PLAYER (self->simulation));
  g_assert_true (get_condition (self, 3) == ELECTOR_CONDITION_UP && get_condition (self, 5) == ELECTOR_CONDITION_UP);

  ui_fixture_act (get_view (self, 2), "node.menu");
  menu = gtk_widget_get_first_child (get_view (self, 2));
  ui_fixture_wait_mapped (menu);
  click_label (menu, "East__1");
  click_label (menu, "Is_olate Site");
  assert_groups (self, "AABBB");
  close_menu (get_view (self, 2));
}

/* A click beside everything changes nothing but the selection. */
static void
test_click_nothing (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  guint length = get_length (self);

  use (self, 1, "select");
  drag (self, 3, 3, 0, 0);
  g_assert_cmpuint (get_length (self), ==, length);
  assert_label (self, 1, "Node 1, Follower");
}

/* Straight down, to the right of node 1: 2 and 3 are on one side. */
static void
test_partition (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  ElectorPoint top = elector_stage_scene_get_node (self->scene, 1);
  double x = top.x + self->scene->node_radius + 20, y = top.y + 20;
  guint length = get_length (self);

  begin (self, x, y, 0, 200);
  ui_fixture_wait_frame (self->stage); /* draws it */
  g_assert_cmpuint (get_length (self), ==, length);
  g_signal_emit_by_name (get_drag (self), "cancel", NULL);
  g_signal_emit_by_name (get_drag (self), "drag-end", 0.0, 200.0);
  g_assert_cmpuint (get_length (self), ==, length);

  drag (self, x, y, 0, 200);
  assert_groups (self, "ABBAA");
  length = get_length (self);
  drag (self, x, y + 200, 0, -200); /* the same again */
  drag (self, 3, 3, 0, 300);        /* nobody is on the other side */
  g_assert_cmpuint (get_length (self), ==, length);
}

/* A further line splits the group that it cuts through, and no group that only its extension would reach. */
static void
test_second_line (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nnodes=9\nseed=1\n");
  const ElectorStageScene *scene = self->scene;
  guint16 groups[9];
  guint length;
  double y;

  ui_fixture_do (self->simulation, "partition 1,2,3,4,5,6|7,8,9");
  ui_fixture_wait_frame (self->stage);
  ui_fixture_wait_frame (self->stage);
  length = get_length (self);
  y = scene->zones[1].center.y + 1;
  drag (self, 1, y, 11, 0); /* reaches no group */
  g_assert_cmpuint (get_length (self), ==, length);

  g_assert_true (scene->nodes[6].y < y || scene->nodes[7].y < y || scene->nodes[8].y < y);
  drag (self, scene->zones[0].center.x, y, 20, 0);
  elector_groups_number (get_network (self)->groups, 9, groups);
  g_assert_true (groups[6] == 3 && groups[7] == 3 && groups[8] == 3);
  for (guint i = 0; i < 6; i++)
    g_assert_cmpint (groups[i] == groups[0], ==, (scene->nodes[i].y < y) == (scene->nodes[0].y < y));
}

/* A node is carried to the other side of a split network; of a whole one it is not. */
static void
test_change_sides (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  ElectorPoint from = elector_stage_scene_get_node (self->scene, 2);
  ElectorPoint to = elector_stage_scene_get_node (self->scene, 3);
  guint length = get_length (self);

  drag (self, from.x, from.y, to.x - from.x, to.y - from.y - 60);
  g_assert_cmpuint (get_length (self), ==, length);

  ui_fixture_do (self->simulation, "partition 1,2|3,4,5");
  ui_fixture_wait_frame (self->stage);
  begin (self, from.x, from.y, to.x - from.x, to.y - from.y - 60);
  ui_fixture_wait_frame (self->stage); /* draws it */
  g_signal_emit_by_name (get_drag (self), "drag-end", to.x - from.x, to.y - from.y - 60);
  assert_groups (self, "ABBBB");
  length = get_length (self);
  drag (self, from.x, from.y, 1, 1); /* a click is the node's */
  g_assert_cmpuint (get_length (self), ==, length);
}

/* --- The window for links --- */

static gpointer
get_row (ElectorLinkDialog *dialog, const char *id)
{
  return ui_fixture_get_child (dialog, id);
}

/* Actions take ranks, and everything that users read or type has ids. */
static void
test_ids (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nids=32,0,999999\n");
  ElectorLinkDialog *dialog = elector_link_dialog_present (self->stage, self->simulation, 2);
  GtkEditable *peer = get_row (dialog, "peer_spin");
  const ElectorState *state = elector_simulation_get_state (self->simulation);

  ui_fixture_wait_mapped (GTK_WIDGET (dialog));
  g_assert_cmpstr (gtk_window_get_title (GTK_WINDOW (dialog)), ==, "Links of Node 32");
  g_assert_cmpstr (gtk_editable_get_text (peer), ==, "0");
  gtk_editable_set_text (peer, "999999");
  gtk_spin_button_update (GTK_SPIN_BUTTON (peer));
  g_assert_cmpstr (adw_preferences_row_get_title (get_row (dialog, "there_row")), ==,
                   "Messages from 32 to 999999 Get Through");
  gtk_editable_set_text (peer, "1");
  gtk_spin_button_update (GTK_SPIN_BUTTON (peer));
  g_assert_cmpstr (gtk_editable_get_text (peer), ==, "999999");
  ui_fixture_close (GTK_WINDOW (dialog));
  gtk_widget_activate_action (self->stage, "stage.tool", "(su)", "crash", 2);
  g_assert_cmpint (elector_state_get_node (state, 2)->status.condition, ==, ELECTOR_CONDITION_CRASHED);
}

static void
test_link_dialog (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  g_autoptr (ElectorScenario) smaller = run_fixture_make ("[run]\nnodes=3\n");
  ElectorLinkDialog *dialog = elector_link_dialog_present (self->stage, self->simulation, 2);

  ui_fixture_wait_mapped (GTK_WIDGET (dialog));
  g_assert_cmpstr (adw_preferences_row_get_title (get_row (dialog, "there_row")), ==,
                   "Messages from 2 to 1 Get Through");
  gtk_spin_button_set_value (get_row (dialog, "peer_spin"), 2); /* itself: passed over */
  g_assert_cmpint (gtk_spin_button_get_value_as_int (get_row (dialog, "peer_spin")), ==, 3);
  gtk_switch_set_active (get_row (dialog, "there"), FALSE);
  g_assert_cmpint (elector_tools_get_link (get_network (self), 2, 3), ==, ELECTOR_LINK_CLOSED_THERE);
  g_assert_true (gtk_switch_get_active (get_row (dialog, "back")));
  gtk_switch_set_active (get_row (dialog, "back"), FALSE);
  g_assert_cmpint (elector_tools_get_link (get_network (self), 2, 3), ==, ELECTOR_LINK_CLOSED);
  ui_fixture_do (self->simulation, "restore 2-3");
  g_assert_true (gtk_switch_get_active (get_row (dialog, "there")));
  ui_fixture_do (self->simulation, "partition 1,2|3,4,5");
  g_assert_false (gtk_widget_is_sensitive (get_row (dialog, "there")));
  elector_simulation_set_scenario (self->simulation, smaller); /* a node that is gone cannot be chosen */
  gtk_spin_button_set_value (get_row (dialog, "peer_spin"), 5);
  g_assert_cmpint (gtk_spin_button_get_value_as_int (get_row (dialog, "peer_spin")), ==, 3);
  ui_fixture_close (GTK_WINDOW (dialog));
}

/* A link has values of its own, in both directions or in one. */
static void
test_link_quality (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  ElectorLinkDialog *dialog = elector_link_dialog_present (self->stage, self->simulation, 2);
  gpointer quality = ui_fixture_get_child (dialog, "quality");
  GtkRange *loss = ui_fixture_get_child (quality, "loss");

  ui_fixture_wait_mapped (GTK_WIDGET (dialog));
  gtk_spin_button_set_value (get_row (dialog, "peer_spin"), 3);
  gtk_range_set_value (loss, 10);
  adw_combo_row_set_selected (ui_fixture_get_child (dialog, "direction"), 2); /* 3 to 2; what was set is applied */
  g_assert_cmpuint (elector_network_get_config (get_network (self), 2, 3)->loss, ==, 100000);
  g_assert_cmpuint (elector_network_get_config (get_network (self), 3, 2)->loss, ==, 100000);
  gtk_range_set_value (loss, 20);
  gtk_spin_button_set_value (get_row (dialog, "peer_spin"), 4);
  g_assert_cmpuint (elector_network_get_config (get_network (self), 2, 3)->loss, ==, 100000);
  g_assert_cmpuint (elector_network_get_config (get_network (self), 3, 2)->loss, ==, 200000);
  g_assert_cmpuint (get_network (self)->config.loss, ==, 0);
  g_assert_cmpfloat (gtk_range_get_value (loss), ==, 0);
  ui_fixture_close (GTK_WINDOW (dialog));
}

/* --- Messages, timers, client --- */

static const ElectorState *
get_state (Fixture *self)
{
  return elector_simulation_get_state (self->simulation);
}

/* Whether a message of this type is under way. */
static gboolean
flies (Fixture *self, guint type, ElectorNodeId from, ElectorNodeId to)
{
  for (guint i = 0; i < get_state (self)->n_flights; i++)
    {
      const ElectorStateFlight *flight = &get_state (self)->flights[i];

      if (flight->from == from && flight->to == to && flight->type == type)
        return TRUE;
    }
  return FALSE;
}

/* A click on a message stops time and asks what becomes of it. */
static void
test_click_message (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  const ElectorStateFlight *flight;
  ElectorPoint place;
  GtkWidget *menu;
  guint slot;

  ui_fixture_do (self->simulation, "delay 100ms");
  ui_fixture_do (self->simulation, "campaign 1");
  elector_simulation_seek_time (self->simulation, elector_simulation_get_time (self->simulation) + 40 * ELECTOR_MSEC);
  g_assert_true (flies (self, 0, 1, 3));
  for (slot = 0; get_state (self)->flights[slot].to != 3 || get_state (self)->flights[slot].from != 1; slot++)
    ;
  flight = &get_state (self)->flights[slot];
  place = elector_stage_scene_get_packet (self->scene, flight, elector_simulation_get_time (self->simulation));
  elector_simulation_set_playing (self->simulation, TRUE);
  drag (self, place.x, place.y, 1, 1);
  ui_fixture_play_for (self->simulation, self->stage, 2000); /* The menu holds playback. */
  g_assert_true (elector_simulation_get_playing (self->simulation));
  menu = gtk_widget_get_last_child (self->stage);
  g_assert_true (GTK_IS_POPOVER_MENU (menu));
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (menu), GTK_ACCESSIBLE_PROPERTY_LABEL, "ELECTION from 1 to 3");
  click_label (menu, "_Drop It");
  g_assert_false (flies (self, 0, 1, 3));
  g_assert_true (flies (self, 0, 1, 4));
  g_assert_true (elector_network_is_whole (get_network (self)));
  gtk_popover_popdown (GTK_POPOVER (menu));
  g_assert_true (elector_simulation_get_playing (self->simulation));
}

/* It has arrived before the button was let go: the click is not about another that is on its way since. */
static void
test_click_arrived (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  const ElectorStateFlight *flight;
  ElectorTime time = elector_simulation_get_time (self->simulation) + 40 * ELECTOR_MSEC;
  ElectorPoint place;
  guint slot;

  ui_fixture_do (self->simulation, "delay 100ms");
  ui_fixture_do (self->simulation, "campaign 1");
  elector_simulation_seek_time (self->simulation, time);
  for (slot = 0; get_state (self)->flights[slot].from != 1; slot++)
    ;
  place = elector_stage_scene_get_packet (self->scene, &get_state (self)->flights[slot], time);
  begin (self, place.x, place.y, 1, 1);
  do
    {
      elector_player_step_forward (ELECTOR_PLAYER (self->simulation));
      flight = &get_state (self)->flights[slot];
    }
  while (flight->from == ELECTOR_NO_NODE || flight->sent <= time);
  g_signal_emit_by_name (get_drag (self), "drag-end", 1.0, 1.0);
  g_assert_false (GTK_IS_POPOVER_MENU (gtk_widget_get_last_child (self->stage)));
}

/* All of it can be had from a node's menu, too. */
static void
test_inner_menu (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  GtkWidget *view = get_view (self, 1), *menu;
  ElectorTime deadline;

  ui_fixture_do (self->simulation, "delay 100ms");
  ui_fixture_do (self->simulation, "campaign 1");
  ui_fixture_act (view, "node.menu");
  menu = gtk_widget_get_first_child (view);
  g_assert_nonnull (ui_fixture_find_label (menu, "ELECTION to Node 3"));
  g_assert_nonnull (ui_fixture_find_label (menu, "Force a Time_out"));
  g_assert_null (ui_fixture_find_label (menu, "Trans_fer Leadership to This Node"));
  deadline = get_state (self)->nodes[0].deadlines[2];
  g_assert_cmpint (deadline, <, ELECTOR_NEVER);
  click_label (menu, "Force a Time_out");
  click_label (menu, "answer");
  g_assert_cmpint (get_state (self)->nodes[0].status.role, ==, ELECTOR_ROLE_LEADER);
  close_menu (view);
  use (self, 1, "write");
  g_assert_cmpuint (get_state (self)->client.accepted, ==, 1);
}

/* The menu that an entry opens is about the message of that entry, and not about one that looks the same. */
static void
test_equal_messages (void)
{
  g_autoptr (Fixture) self = fixture_new (SYSTEM);
  GtkWidget *view = get_view (self, 1), *menu;
  ElectorTime time;

  ui_fixture_do (self->simulation, "delay 100ms");
  ui_fixture_do (self->simulation, "campaign 1");
  ui_fixture_do (self->simulation, "delay 1>3 ELECTION 500ms");
  ui_fixture_do (self->simulation, "duplicate 1>3 ELECTION");
  ui_fixture_act (view, "node.menu");
  menu = gtk_widget_get_first_child (view);
  click_label (menu, "_Messages");
  click_label (menu, "ELECTION to Node 3 #2");
  click_label (gtk_stack_get_visible_child (GTK_STACK (ui_fixture_find (menu, GTK_TYPE_STACK))), "_Drop It");
  close_menu (view);
  time = elector_simulation_get_time (self->simulation);
  elector_simulation_seek_time (self->simulation, time + 99 * ELECTOR_MSEC);
  g_assert_true (flies (self, 0, 1, 3));
  elector_simulation_seek_time (self->simulation, time + 101 * ELECTOR_MSEC);
  g_assert_false (flies (self, 0, 1, 3));
}

static void
test_transfer (void)
{
  g_autoptr (Fixture) self = fixture_new ("[run]\nalgorithm=raft\nnodes=3\n[network]\ndelay=10ms\n");
  GtkWidget *view = get_view (self, 2);

  ui_fixture_do (self->simulation, "campaign 1");
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  g_assert_cmpint (get_state (self)->nodes[0].status.role, ==, ELECTOR_ROLE_LEADER);
  ui_fixture_act (view, "node.menu");
  click_label (gtk_widget_get_first_child (view), "Trans_fer Leadership to This Node");
  close_menu (view);
  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  g_assert_cmpint (get_state (self)->nodes[1].status.role, ==, ELECTOR_ROLE_LEADER);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);

  g_test_add_func ("/stage-tools/node/tools", test_node_tools);
  g_test_add_func ("/stage-tools/node/menu", test_node_menu);
  g_test_add_func ("/stage-tools/node/menu-room", test_menu_room);
  g_test_add_func ("/stage-tools/node/menu-of-gone-node", test_menu_of_gone_node);
  g_test_add_func ("/stage-tools/isolate", test_isolate);
  g_test_add_func ("/stage-tools/site-menu", test_site_menu);
  g_test_add_func ("/stage-tools/select", test_select);
  g_test_add_func ("/stage-tools/click/link", test_click_link);
  g_test_add_func ("/stage-tools/click/nothing", test_click_nothing);
  g_test_add_func ("/stage-tools/partition", test_partition);
  g_test_add_func ("/stage-tools/second-line", test_second_line);
  g_test_add_func ("/stage-tools/change-sides", test_change_sides);
  g_test_add_func ("/stage-tools/link-dialog", test_link_dialog);
  g_test_add_func ("/stage-tools/link-quality", test_link_quality);
  g_test_add_func ("/stage-tools/click/message", test_click_message);
  g_test_add_func ("/stage-tools/click/arrived", test_click_arrived);
  g_test_add_func ("/stage-tools/node/inner-menu", test_inner_menu);
  g_test_add_func ("/stage-tools/node/equal-messages", test_equal_messages);
  g_test_add_func ("/stage-tools/node/transfer", test_transfer);
  g_test_add_func ("/stage-tools/ids", test_ids);
  return g_test_run ();
}
