/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window as a whole, in one process: what the actions do, and what is shown then. */

#include "base/units.h"
#include "protocols/registry.h"
#include "ui/views/export/elector-export-dialog.h"
#include "ui/window/elector-window.h"
#include "ui/pages/showdown/elector-showdown-page.h"
#include "ui/views/controls/elector-controls.h"
#include "ui/views/headline/elector-headline.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/controls/elector-time-bar.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui-fixture.h"

#include <string.h>

static void
assert_says (ElectorWindow *window, const char *text)
{
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), text));
}

static GtkWidget *
find_node (ElectorWindow *window, guint id)
{
  GtkWidget *first = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_NODE_DISC);

  while (--id > 0)
    first = gtk_widget_get_next_sibling (first);
  return first;
}

static void
test_crash (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkWidget *node;

  elector_simulation_seek_time (simulation, 300 * ELECTOR_MSEC);
  assert_says (window, "Node 5 is in charge");
  node = find_node (window, 5);
  gtk_test_accessible_assert_role (GTK_ACCESSIBLE (node), GTK_ACCESSIBLE_ROLE_BUTTON);
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (node), GTK_ACCESSIBLE_PROPERTY_LABEL, "Node 5, Leader");

  g_assert_true (gtk_widget_activate (node));
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (node), GTK_ACCESSIBLE_PROPERTY_LABEL, "Node 5, Down");
  assert_says (window, "Nobody is in charge");
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  assert_says (window, "Node 4 is in charge");

  g_assert_true (gtk_widget_activate (node));
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (node), GTK_ACCESSIBLE_PROPERTY_LABEL, "Node 5, Leader");
  assert_says (window, "Two leaders: nodes 4 and 5");
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_steps (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  guint start = elector_simulation_get_position (simulation);

  ui_fixture_act (window, "win.step-forward");
  ui_fixture_act (window, "win.step-forward");
  g_assert_cmpuint (elector_simulation_get_position (simulation), >, start);
  ui_fixture_act (window, "win.step-back");
  ui_fixture_act (window, "win.step-back");
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, start);
  ui_fixture_act (window, "win.step-back");
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, start);

  ui_fixture_act (window, "win.toggle-play");
  g_assert_true (elector_simulation_get_playing (simulation));
  ui_fixture_act (window, "win.toggle-play");
  g_assert_false (elector_simulation_get_playing (simulation));
  ui_fixture_close (GTK_WINDOW (window));
}

/* What GTK does for Space when the widget that has the focus does not use that key. */
static void
test_space (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  gtk_widget_grab_focus (find_node (window, 5));
  g_signal_emit_by_name (window, "activate-focus");
  g_assert_true (elector_simulation_get_playing (simulation));
  g_signal_emit_by_name (window, "activate-focus");
  g_assert_false (elector_simulation_get_playing (simulation));
  g_assert_false (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_reset_and_undo (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  ui_fixture_act (window, "win.reset");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  ui_fixture_act (window, "win.undo");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
  ui_fixture_act (window, "win.redo");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  ui_fixture_close (GTK_WINDOW (window));
}

/* One undo takes back a double click on Reset, on both pages that have the button. */
static void
test_double_reset (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorShowdown *showdown = elector_showdown_page_get_showdown (ui_fixture_get_child (window, "showdown_page"));

  for (guint i = 0; i < 2; i++)
    {
      ElectorSimulation *simulation;

      elector_window_show_page (window, i == 0 ? "simulate" : "showdown");
      simulation = i == 0 ? ui_fixture_get_simulation (window) : elector_showdown_get_contestant (showdown, 0);
      elector_player_seek_time (i == 0 ? ELECTOR_PLAYER (simulation) : ELECTOR_PLAYER (showdown), ELECTOR_SEC);
      ui_fixture_do (simulation, "crash 5");
      ui_fixture_act (window, "win.reset");
      ui_fixture_act (window, "win.reset");
      g_assert_cmpint (elector_simulation_get_time (simulation), ==, i == 0 ? 0 : 2 * ELECTOR_SEC);
      ui_fixture_act (window, "win.undo");
      g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
      g_assert_nonnull (elector_run_get_last (elector_simulation_get_run (simulation)));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* Bully and Raft do not play under the title of a product. */
static void
test_products (void)
{
  static const char *const ids[] = { "split-brain", "kubernetes-lease", "kafka", "kafka-unclean", "etcd", "zookeeper" };
  ElectorWindow *window = ui_fixture_open_window ();

  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      elector_window_show_page (window, "showdown");
      gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", ids[i]);
      g_assert_cmpstr (adw_view_stack_get_visible_child_name (ui_fixture_get_child (window, "pages")), ==,
                       i == 0 ? "showdown" : "simulate");
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* The button of the scenarios keeps its name. Beside it stands which of them runs, and what it is about. */
static void
test_about (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkMenuButton *button = ui_fixture_get_child (window, "scenario_button");
  GtkLabel *title = ui_fixture_get_child (window, "file_label");

  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "leader-crash"));
  g_assert_cmpstr (gtk_menu_button_get_label (button), ==, "Scenarios");
  g_assert_cmpstr (gtk_label_get_label (title), ==, "The leader crashes");
  g_assert_nonnull (strstr (gtk_widget_get_tooltip_text (GTK_WIDGET (title)), "."));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "lab"));
  g_assert_cmpstr (gtk_label_get_label (title), ==, "");
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "simulate"));
  g_assert_cmpstr (gtk_label_get_label (title), ==, "The leader crashes");
  ui_fixture_act (window, "win.new");
  g_assert_cmpstr (gtk_label_get_label (title), ==, "");
  ui_fixture_close (GTK_WINDOW (window));
}

/* The height that a person gave the diagram is kept, and one that the layout forces on it is not. */
static void
test_diagram_height (void)
{
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");
  ElectorWindow *window = ui_fixture_open_window ();
  GtkPaned *paned = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "timeline_paned");
  int position, chosen;

  g_settings_set_boolean (settings, "show-timeline", TRUE);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  ui_fixture_wait_frame (GTK_WIDGET (window));
  position = gtk_paned_get_position (paned) - 20;
  ui_fixture_drag_handle (paned, position);
  chosen = g_settings_get_int (settings, "timeline-pane-height");
  g_assert_cmpint (chosen, ==, gtk_widget_get_height (GTK_WIDGET (paned)) - position);

  gtk_widget_set_size_request (gtk_paned_get_start_child (paned), -1, position + 30);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_cmpint (gtk_paned_get_position (paned), >, position);
  g_assert_cmpint (g_settings_get_int (settings, "timeline-pane-height"), ==, chosen);
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_reset (settings, "show-timeline");
  g_settings_reset (settings, "timeline-pane-height");
}

/* The share of the window that a part of it covers, or all parts of a type. */
static double
get_share (GtkWidget *window, GtkWidget *parent, GType type)
{
  double area = gtk_widget_get_width (window) * gtk_widget_get_height (window);
  graphene_rect_t box, part;
  gboolean has_any = FALSE;

  if (type == G_TYPE_INVALID)
    return gtk_widget_get_allocated_width (parent) * gtk_widget_get_allocated_height (parent) / area; /* with padding */
  for (GtkWidget *child = gtk_widget_get_first_child (parent); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (G_TYPE_CHECK_INSTANCE_TYPE (child, type) && gtk_widget_compute_bounds (child, window, &part))
      {
        graphene_rect_union (has_any ? &box : &part, &part, &box);
        has_any = TRUE;
      }
  g_assert_true (has_any);
  return box.size.width * box.size.height / area;
}

/* What can be used by hand, apart from nodes and from the header, which is text that opens. */
static guint
count_controls (GtkWidget *widget)
{
  guint n = 0;

  if (!gtk_widget_get_mapped (widget) || !gtk_widget_get_can_target (widget) || ELECTOR_IS_NODE_DISC (widget)
      || gtk_widget_has_css_class (widget, "guarantees") || GTK_IS_WINDOW_CONTROLS (widget))
    return 0;
  if (GTK_IS_BUTTON (widget) || GTK_IS_DROP_DOWN (widget) || GTK_IS_EDITABLE (widget))
    return 1;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += count_controls (child);
  return n;
}

static GtkWidget *
get_stage_area (gpointer window)
{
  return ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "stage_area");
}

/* A resource in the focus is drawn large, and takes some room from the nodes. */
static gboolean
has_room_for_picture (gpointer window)
{
  GtkWidget *stage = ui_fixture_find (window, ELECTOR_TYPE_STAGE);
  const ElectorFocus *focus = elector_stage_get_focus (ELECTOR_STAGE (stage));

  return get_share (window, get_stage_area (window), G_TYPE_INVALID) >= 0.48
         && get_share (window, stage, ELECTOR_TYPE_NODE_DISC) >= (focus != NULL && focus->has_resource ? 0.18 : 0.20);
}

/* The picture is what people came for; beside it, the code needs 52 columns. The window may need some frames until
 * everything has its place. */
static void
test_layout (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *widget = GTK_WIDGET (window), *stage = ui_fixture_find (widget, ELECTOR_TYPE_STAGE);
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");

  g_settings_reset (settings, "has-crashed-node");
  gtk_window_set_default_size (GTK_WINDOW (window), 1280, 800);
  for (guint state = 0; state < 3; state++)
    {
      if (state == 1)
        g_settings_set_boolean (settings, "has-crashed-node", TRUE);
      if (state == 2)
        g_assert_true (gtk_widget_activate_action (widget, "win.start-lesson", "s", "why-a-leader"));
      for (guint i = 0; i < 12; i++)
        ui_fixture_wait_frame (widget);
      ui_fixture_wait_until (has_room_for_picture, widget);
      g_test_message ("state %u: stage %.3f, nodes %.3f, controls %u", state,
                      get_share (widget, get_stage_area (window), G_TYPE_INVALID),
                      get_share (widget, stage, ELECTOR_TYPE_NODE_DISC), count_controls (widget));
      g_assert_cmpuint (count_controls (widget), <=, state == 0 ? 16 : 30);
    }
  g_settings_reset (settings, "has-crashed-node");
  ui_fixture_close (GTK_WINDOW (window));
}

/* The log takes as much of the panel as its rows need, but leaves half of it to the code, which can always be read. */
static void
test_panel (void)
{
  static const int heights[] = { 500, 600, 700, 800 };
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkWidget *panel = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL);
  GtkWidget *log = ui_fixture_get_child (panel, "lower"), *upper = ui_fixture_get_child (panel, "upper");
  GtkWidget *lines = ui_fixture_get_child (ui_fixture_get_child (panel, "code"), "scrolled");

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  ui_fixture_do (simulation, "crash 5");
  elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
  ui_fixture_do (simulation, "crash 4");
  elector_simulation_seek_time (simulation, 10 * ELECTOR_SEC);
  g_assert_cmpuint (elector_simulation_count_beats (simulation), >=, 10);
  for (guint i = 0; i < G_N_ELEMENTS (heights); i++)
    {
      gtk_window_set_default_size (GTK_WINDOW (window), 1000, heights[i]);
      for (guint j = 0; j < 5; j++)
        ui_fixture_wait_frame (GTK_WIDGET (window));
      g_test_message ("of %d pixels the log has %d, the code %d, its lines %d", gtk_widget_get_height (panel),
                      gtk_widget_get_height (log), gtk_widget_get_height (upper), gtk_widget_get_height (lines));
      g_assert_cmpint (gtk_widget_get_height (log), <=, gtk_widget_get_height (panel) / 2);
      g_assert_cmpint (gtk_widget_get_height (lines), >=, 100);
      g_assert_cmpint (gtk_widget_get_height (panel), <=,
                       gtk_widget_get_height (ui_fixture_get_child (window, "pages"))); /* all of it is in view */
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* GTK 4.18 does not say what the items of menus are called. */
static void
test_menu (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *item = gtk_widget_get_ancestor (ui_fixture_find_label (GTK_WIDGET (window), "Open Recen_t"),
                                             g_type_from_name ("GtkModelButton"));

  gtk_popover_popup (GTK_POPOVER (gtk_widget_get_ancestor (item, GTK_TYPE_POPOVER)));
  ui_fixture_wait_mapped (item);
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (item), GTK_ACCESSIBLE_PROPERTY_LABEL, "Open Recent");
  ui_fixture_close (GTK_WINDOW (window));
}

/* At 800 × 600 the Algorithm menu needs no scrolling. It has Setup only where the panel has no button for that. */
static void
test_algorithm_menu (void)
{
  static const int widths[] = { 800, 500 };

  for (guint i = 0; i < G_N_ELEMENTS (widths); i++)
    {
      ElectorWindow *window;
      GtkWidget *chooser, *popover;
      int height;

      g_settings_set_int (elector_settings_get (), "window-width", widths[i]);
      window = ui_fixture_open_window ();
      chooser = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL), "chooser");
      popover = ui_fixture_get_child (chooser, "popover");
      gtk_menu_button_popup (ui_fixture_get_child (chooser, "button"));
      ui_fixture_wait_mapped (popover);
      gtk_widget_measure (gtk_popover_get_child (GTK_POPOVER (popover)), GTK_ORIENTATION_VERTICAL, -1, NULL, &height,
                          NULL, NULL);
      g_assert_cmpint (ui_fixture_find_label (popover, "Setup") != NULL, ==, widths[i] < 800);
      if (widths[i] == 800)
        g_assert_cmpint (height, <=, 480); /* the room below the button, inside the popover's borders */
      gtk_popover_popdown (GTK_POPOVER (popover));
      ui_fixture_close (GTK_WINDOW (window));
    }
  g_settings_reset (elector_settings_get (), "window-width");
}

/* In a hall there is the stage, and nothing that nobody in the last row could read. */
static void
test_hall (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *stage = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_STAGE);
  GtkWidget *code = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL), "code");

  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (gtk_widget_get_mapped (stage) && gtk_widget_get_mapped (code));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "lab"));
  ui_fixture_act (window, "win.hall");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (gtk_widget_get_mapped (stage));
  g_assert_false (gtk_widget_get_mapped (code));
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (window, "header")));
  ui_fixture_act (window, "win.hall");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (gtk_widget_get_mapped (code));
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (window, "header")));
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
has_error (gpointer window)
{
  GtkWidget *revealer = ui_fixture_find (window, GTK_TYPE_REVEALER);

  return gtk_revealer_get_reveal_child (GTK_REVEALER (revealer));
}

/* A bad file is complained about with its name and line, and the window keeps what it had. */
static void
test_bad_file (gconstpointer data)
{
  const char *const *sample = data;
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  ElectorScenario *scenario = elector_simulation_get_scenario (simulation);
  g_autoptr (GFileIOStream) stream = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (GFile) file = g_file_new_tmp ("XXXXXX.elector", &stream, &error);
  g_autofree char *name = g_file_get_parse_name (file), *message = NULL;

  g_assert_no_error (error);
  g_file_replace_contents (file, sample[0], strlen (sample[0]), NULL, FALSE, G_FILE_CREATE_NONE, NULL, NULL, &error);
  g_assert_no_error (error);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  elector_window_open (window, &file, 1);

  message = g_strconcat (name, sample[1], NULL);
  g_assert_true (has_error (window));
  assert_says (window, message);
  g_assert_true (elector_simulation_get_scenario (simulation) == scenario);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
  ui_fixture_act (window, "win.close-error");
  g_assert_false (has_error (window));

  g_file_delete (file, NULL, NULL);
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_show_scenario (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "learn"));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "message-storm"));
  g_assert_cmpuint (elector_scenario_get_config (elector_simulation_get_scenario (simulation))->n_nodes, ==, 8);
  g_assert_true (elector_simulation_get_playing (simulation));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "no-such-thing"));
  g_assert_true (has_error (window));
  assert_says (window, "there is no scenario “no-such-thing”");
  ui_fixture_act (window, "win.new");
  g_assert_false (has_error (window));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The second scenario opens at its point, which emphasizes nothing. */
static void
test_point_after_point (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorStage *stage = ELECTOR_STAGE (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_STAGE));

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "stale-log");
  ui_fixture_play_to_pause (ui_fixture_get_simulation (window), GTK_WIDGET (window));
  g_assert_nonnull (elector_stage_get_focus (stage));
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "stale-read");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (elector_simulation_is_at_point (ui_fixture_get_simulation (window)));
  g_assert_null (elector_stage_get_focus (stage));
  ui_fixture_close (GTK_WINDOW (window));
}

static ElectorExportDialog *
find_export (void)
{
  g_autoptr (GListModel) windows = g_object_ref (gtk_window_get_toplevels ());

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr (GtkWidget) window = g_list_model_get_item (windows, i);

      if (ELECTOR_IS_EXPORT_DIALOG (window))
        return ELECTOR_EXPORT_DIALOG (window);
    }
  return NULL;
}

/* The page that is shown is what is exported: a run, or a showdown; elsewhere there is nothing to export. */
static void
test_export (void)
{
  static const struct
  {
    const char *page;
    guint n_subjects;
  } pages[] = { { "learn", 0 }, { "simulate", 7 }, { "showdown", 3 }, { "lab", 0 } };
  ElectorWindow *window = ui_fixture_open_window ();

  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      ElectorExportDialog *dialog;

      adw_view_stack_set_visible_child_name (ui_fixture_get_child (window, "pages"), pages[i].page);
      gtk_widget_activate_action (GTK_WIDGET (window), "win.export", NULL);
      dialog = find_export ();
      g_assert_cmpint (dialog != NULL, ==, pages[i].n_subjects > 0);
      if (dialog == NULL)
        continue;
      g_assert_cmpuint (
        g_list_model_get_n_items (adw_combo_row_get_model (ui_fixture_get_child (dialog, "subject"))), ==,
        pages[i].n_subjects);
      gtk_window_destroy (GTK_WINDOW (dialog));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* A branch is chosen in a list that is older than the last change. */
static void
test_compare_gone (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.compare-branch", "u", 1));
  assert_says (window, "Node 5 is in charge");
  ui_fixture_close (GTK_WINDOW (window));
}

static GtkDialog *
find_chooser (void)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *i = windows; i != NULL; i = i->next)
    if (GTK_IS_FILE_CHOOSER (i->data) && gtk_widget_get_visible (i->data))
      return i->data;
  return NULL;
}

/* A window closes while a file's name is asked for. What it leaves behind bothers nobody. */
static void
test_close_while_saving (void)
{
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");
  gboolean shows = g_settings_get_boolean (settings, "show-timeline");
  ElectorWindow *window = ui_fixture_open_window ();

  gtk_widget_activate_action (GTK_WIDGET (window), "win.export", NULL);
  gtk_widget_activate_action (GTK_WIDGET (find_export ()), "export.choose-file", NULL);
  g_assert_nonnull (find_chooser ());
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_set_boolean (settings, "show-timeline", !shows);
  gtk_dialog_response (find_chooser (), GTK_RESPONSE_CANCEL);
  g_settings_set_boolean (settings, "show-timeline", shows);
}

/* The window manager may still resize what one has closed. */
static void
test_closed_surface (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autoptr (GdkSurface) surface = g_object_ref (gtk_native_get_surface (GTK_NATIVE (window)));

  ui_fixture_close (GTK_WINDOW (window));
  g_assert_false (g_signal_has_handler_pending (surface, g_signal_lookup ("compute-size", GDK_TYPE_TOPLEVEL), 0, TRUE));
}

/* GTK makes the window of a tooltip a child of what the pointer has entered. */
static gboolean
awaits_tooltip (gpointer popover)
{
  return GTK_IS_NATIVE (gtk_widget_get_last_child (popover));
}

/* A popover may leave the window while the pointer, in the middle of the screen, waits for a tooltip in it. */
static void
test_late_tooltip (void)
{
  GtkWidget *button = gtk_menu_button_new (), *window = ui_fixture_show (button, 100, 50);
  g_autoptr (GtkWidget) popover = g_object_ref_sink (gtk_popover_new ());

  gtk_popover_set_child (GTK_POPOVER (popover), gtk_button_new ());
  gtk_widget_set_size_request (popover, 900, 600);
  gtk_menu_button_set_popover (GTK_MENU_BUTTON (button), popover);
  gtk_menu_button_popup (GTK_MENU_BUTTON (button));
  ui_fixture_wait_until (awaits_tooltip, popover);
  gtk_menu_button_set_popover (GTK_MENU_BUTTON (button), NULL);
  ui_fixture_close (GTK_WINDOW (window));
  ui_fixture_wait_asleep ();
}

static void
assert_at_window (GtkWidget *popover, GtkWidget *window)
{
  GdkSurface *surface = gtk_native_get_surface (GTK_NATIVE (popover));
  GdkSurface *parent = gtk_native_get_surface (GTK_NATIVE (window));
  int y;

  ui_fixture_wait_frame (window);
  y = gdk_popup_get_position_y (GDK_POPUP (surface));
  g_assert_true (gtk_widget_get_mapped (popover));
  g_assert_cmpint (y + gdk_surface_get_height (surface), >=, 0);
  g_assert_cmpint (y, <=, gdk_surface_get_height (parent));
}

/* A page may take a button far off the screen, before its popover opens or while it is open. */
static void
test_far_popover (void)
{
  GtkWidget *page = gtk_scrolled_window_new (), *button = gtk_menu_button_new (), *popover = gtk_popover_new ();
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (page));
  GtkWidget *window;

  gtk_popover_set_child (GTK_POPOVER (popover), gtk_label_new ("popover"));
  gtk_menu_button_set_popover (GTK_MENU_BUTTON (button), popover);
  gtk_widget_set_margin_bottom (button, 10000);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (page), button);
  window = ui_fixture_show (page, 200, 200);
  gtk_menu_button_popup (GTK_MENU_BUTTON (button));
  assert_at_window (popover, window);

  gtk_adjustment_set_value (adjustment, 5000);
  assert_at_window (popover, window);
  gtk_menu_button_popdown (GTK_MENU_BUTTON (button));
  gtk_menu_button_popup (GTK_MENU_BUTTON (button));
  assert_at_window (popover, window);

  gtk_widget_set_margin_top (button, 10000); /* what stands above it grows */
  assert_at_window (popover, window);
  gtk_menu_button_popdown (GTK_MENU_BUTTON (button));
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
note_tooltip_cb (GtkWidget *widget, int x, int y, gboolean by_keyboard, GtkTooltip *tooltip, gpointer location)
{
  gtk_tooltip_set_text (tooltip, "A tooltip");
  g_set_weak_pointer ((GtkTooltip **) location, tooltip);
  return TRUE;
}

static gboolean
shows_tooltip (gpointer popover)
{
  return awaits_tooltip (popover) && gtk_widget_get_visible (gtk_widget_get_last_child (popover));
}

/* The tooltip of a popover that leaves must end at once. Otherwise its timers would act on the next tooltip. */
static void
test_shown_tooltip (void)
{
  GtkWidget *button = gtk_menu_button_new (), *window = ui_fixture_show (button, 100, 50);
  g_autoptr (GtkWidget) popover = g_object_ref_sink (gtk_popover_new ());
  GtkWidget *content = g_object_new (GTK_TYPE_BUTTON, "has-tooltip", TRUE, NULL);
  GtkTooltip *tooltip = NULL;

  g_signal_connect (content, "query-tooltip", G_CALLBACK (note_tooltip_cb), &tooltip);
  gtk_popover_set_child (GTK_POPOVER (popover), content);
  gtk_widget_set_size_request (popover, 900, 600);
  gtk_menu_button_set_popover (GTK_MENU_BUTTON (button), popover);
  gtk_menu_button_popup (GTK_MENU_BUTTON (button));
  ui_fixture_wait_until (shows_tooltip, popover);
  g_assert_nonnull (tooltip);
  gtk_menu_button_set_popover (GTK_MENU_BUTTON (button), NULL);
  if (gtk_get_minor_version () < 18)
    g_assert_null (tooltip);
  g_clear_weak_pointer (&tooltip);
  ui_fixture_close (GTK_WINDOW (window));
  ui_fixture_wait_asleep ();
}

/* While nothing plays, there is no timer, and no frame callback that asks for another frame. GTK's own last
 * timers, like that of a scroll bar that fades, run out first. */
static void
test_paused_costs_nothing (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  elector_simulation_seek_time (ui_fixture_get_simulation (window), ELECTOR_SEC);
  ui_fixture_wait_asleep ();
  ui_fixture_close (GTK_WINDOW (window));
}

/* The code is wrapped anew during a layout in which the page's parent is allocated and the page is not. The page must
 * go on being drawn: under Wayland GTK's warning ends the test, and under X11 the wait for a frame does. */
static void
test_rewrapped_code (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkPaned *paned = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "side_paned");

  elector_simulation_seek_time (ui_fixture_get_simulation (window), ELECTOR_SEC);
  ui_fixture_wait_asleep ();
  gtk_paned_set_position (paned, gtk_paned_get_position (paned) - 150);
  gtk_widget_queue_allocate (gtk_widget_get_parent (ui_fixture_get_child (window, "pages")));
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (gtk_widget_activate (find_node (window, 5)));
  assert_says (window, "Nobody is in charge");
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_reset (elector_settings_get (), "code-pane-width");
}

static int
get_code_x (GtkTextView *text, int line, int column)
{
  GdkRectangle place;
  GtkTextIter iter;

  gtk_text_buffer_get_iter_at_line_offset (gtk_text_view_get_buffer (text), &iter, line, column);
  gtk_text_view_get_iter_location (text, &iter, &place);
  return place.x;
}

/* The indentation is narrower only in a small window. Line 1 of bully is not indented, and line 2 is by four spaces. */
static void
test_code_indentation (void)
{
  static const int widths[] = { 800, 1270 };

  for (guint i = 0; i < G_N_ELEMENTS (widths); i++)
    {
      ElectorWindow *window;
      GtkTextView *text;

      g_settings_set_int (elector_settings_get (), "window-width", widths[i]);
      window = ui_fixture_open_window ();
      text = ui_fixture_get_child (
        ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL), "code"), "view");
      ui_fixture_wait_asleep ();
      g_assert_cmpint (get_code_x (text, 1, 4) < get_code_x (text, 0, 3), ==, widths[i] == 800);
      ui_fixture_close (GTK_WINDOW (window));
    }
  g_settings_reset (elector_settings_get (), "window-width");
}

/* Tab reaches a node right after the controls, and Shift+Tab leads back. */
static void
test_tab_order (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *controls = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "controls");
  guint n = 0;

  for (; gtk_widget_is_ancestor (gtk_root_get_focus (GTK_ROOT (window)), controls); n++)
    g_assert_true (gtk_widget_child_focus (GTK_WIDGET (window), GTK_DIR_TAB_FORWARD));
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == find_node (window, 1));
  g_test_message ("%u Tabs", n);
  g_assert_cmpuint (n, <, 8);
  g_assert_true (gtk_widget_child_focus (GTK_WIDGET (window), GTK_DIR_TAB_BACKWARD));
  g_assert_true (gtk_widget_is_ancestor (gtk_root_get_focus (GTK_ROOT (window)), controls));
  ui_fixture_close (GTK_WINDOW (window));
}

/* GtkPaned takes the clicks near a narrow handle, even those that a button there would be picked for. So the handle
 * above the diagram must be a wide one, which does not reach into the buttons. */
static void
test_zoom_buttons (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *timeline = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "timeline");
  GtkWidget *paned = gtk_widget_get_parent (timeline), *handle = gtk_widget_get_first_child (paned);
  graphene_rect_t handle_bounds, tools;

  g_settings_set_boolean (elector_settings_get (), "show-timeline", TRUE);
  ui_fixture_wait_asleep ();
  while (!g_str_equal (gtk_widget_get_css_name (handle), "separator"))
    handle = gtk_widget_get_next_sibling (handle);
  g_assert_true (gtk_paned_get_wide_handle (GTK_PANED (paned)));
  g_assert_true (gtk_widget_compute_bounds (handle, paned, &handle_bounds));
  g_assert_true (gtk_widget_compute_bounds (ui_fixture_get_child (timeline, "tools"), paned, &tools));
  g_assert_false (graphene_rect_intersection (&handle_bounds, &tools, NULL));
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_reset (elector_settings_get (), "show-timeline");
}

/* A toast covers neither the controls nor the legend. */
static void
test_toast (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *controls = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "foot");
  GtkWidget *legend = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "legend");
  graphene_rect_t toast, foot, signs;

  elector_window_tell (window, "A message");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (gtk_widget_compute_bounds (gtk_widget_get_last_child (ui_fixture_get_child (window, "toasts")),
                                            GTK_WIDGET (window), &toast));
  g_assert_true (gtk_widget_compute_bounds (controls, GTK_WIDGET (window), &foot));
  g_assert_cmpfloat (toast.size.height, >, 0);
  g_assert_true (gtk_widget_compute_bounds (legend, GTK_WIDGET (window), &signs));
  g_assert_false (graphene_rect_intersection (&toast, &foot, NULL));
  g_assert_false (graphene_rect_intersection (&toast, &signs, NULL));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
wait_layout (ElectorWindow *window)
{
  for (guint i = 0; i < 4; i++)
    ui_fixture_wait_frame (GTK_WIDGET (window));
}

static graphene_rect_t
get_bounds (gpointer widget)
{
  graphene_rect_t bounds;

  g_assert_true (gtk_widget_compute_bounds (widget, GTK_WIDGET (gtk_widget_get_root (widget)), &bounds));
  return bounds;
}

/* Returns the number of rows of playback controls and of time bars that it has checked. */
static guint
assert_uncovered (GtkWidget *widget, const graphene_rect_t *toast)
{
  guint n = 0;

  if (!gtk_widget_get_mapped (widget))
    return 0;
  if (ELECTOR_IS_CONTROLS (widget) || ELECTOR_IS_TIME_BAR (widget))
    {
      graphene_rect_t bounds = get_bounds (widget);

      g_assert_false (graphene_rect_intersection (toast, &bounds, NULL));
      return 1;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += assert_uncovered (child, toast);
  return n;
}

static GtkWidget *
find_current_event (GtkWidget *widget)
{
  GtkWidget *found = gtk_widget_has_css_class (widget, "log-now") ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = gtk_widget_get_mapped (child) ? find_current_event (child) : NULL;
  return found;
}

/* No toast covers the newest event: neither that of another algorithm, nor one that the controls push up. */
static void
test_toast_and_log (void)
{
  static const int sizes[][2] = { { 1270, 768 }, { 800, 600 } };

  for (guint i = 0; i < 2 * G_N_ELEMENTS (sizes); i++)
    {
      ElectorWindow *window = ui_fixture_open_window ();
      ElectorSimulation *simulation = ui_fixture_get_simulation (window);
      graphene_rect_t toast, row;

      gtk_window_set_default_size (GTK_WINDOW (window), sizes[i / 2][0], sizes[i / 2][1]);
      wait_layout (window);
      if (i % 2 == 0)
        elector_simulation_toggle_crash (simulation, 5);
      gtk_widget_activate_action (GTK_WIDGET (window), "win.choose-algorithm", "s", "raft");
      if (i % 2 == 1)
        elector_window_tell (window, "A message that is too long for the side panel of any window");
      elector_window_tell_for (window, "A slow machine still finds a toast", 0);
      elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
      wait_layout (window);
      toast = get_bounds (gtk_widget_get_last_child (ui_fixture_get_child (window, "toasts")));
      row = get_bounds (find_current_event (GTK_WIDGET (window)));
      g_assert_cmpfloat (toast.size.height, >, 0);
      g_assert_false (graphene_rect_intersection (&toast, &row, NULL));
      ui_fixture_close (GTK_WINDOW (window));
    }
  g_settings_reset (elector_settings_get (), "window-width");
  g_settings_reset (elector_settings_get (), "window-height");
}

static gboolean
is_titled_zookeeper (gpointer title)
{
  return strstr (gtk_label_get_label (title), "ZooKeeper") != NULL;
}

/* A listing stays at its top until the first fault. That may leave the current step as it is, whose line then shows. */
static void
test_first_fault_reveals_line (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_registry_find_protocol ("zookeeper"), 5, 1);
  GtkWidget *code = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL), "code");
  GtkLabel *title = ui_fixture_get_child (code, "status_title");
  guint step;

  gtk_window_set_default_size (GTK_WINDOW (window), 800, 600);
  wait_layout (window);
  elector_simulation_set_scenario (simulation, scenario);
  ui_fixture_wait_until (is_titled_zookeeper, title);
  elector_simulation_set_playing (simulation, TRUE);
  step = elector_simulation_get_step (simulation);
  ui_fixture_do (simulation, "campaign 1");
  g_assert_cmpuint (elector_simulation_get_step (simulation), ==, step);
  ui_fixture_assert_explained (window);
  g_assert_true (g_str_has_prefix (gtk_label_get_label (title), "Line "));
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_reset (elector_settings_get (), "window-width");
  g_settings_reset (elector_settings_get (), "window-height");
}

static void
test_legend_follows (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GListModel *windows = gtk_window_get_toplevels ();
  g_autoptr (GtkWindow) legend = NULL;

  ui_fixture_act (window, "win.signs");
  legend = g_list_model_get_item (windows, g_list_model_get_n_items (windows) - 1);
  g_assert_cmpstr (gtk_window_get_title (legend), ==, "Legend: Bully");
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (legend), "Log Entries"));
  gtk_widget_activate_action (GTK_WIDGET (window), "win.choose-algorithm", "s", "raft");
  g_assert_cmpstr (gtk_window_get_title (legend), ==, "Legend: Raft");
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (legend), "Log Entries"));
  gtk_widget_activate_action (GTK_WIDGET (window), "win.choose-algorithm", "s", "bully");
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (legend), "Log Entries"));
  gtk_window_destroy (legend);
  g_clear_object (&legend);
  ui_fixture_close (GTK_WINDOW (window));
}

/* A toast stays clear of the playback controls while the page and the size of the window change below it. */
static void
test_toast_moves (void)
{
  static const int sizes[][2] = { { 1270, 768 }, { 800, 600 }, { 360, 500 } };
  static const char *const pages[] = { "simulate", "showdown" };
  ElectorWindow *window = ui_fixture_open_window ();

  elector_window_tell_for (window, "A message that is too long for the side panel of any window", 0);
  for (guint i = 0; i < G_N_ELEMENTS (sizes); i++)
    for (guint j = 0; j < G_N_ELEMENTS (pages); j++)
      {
        graphene_rect_t toast, all;

        gtk_window_set_default_size (GTK_WINDOW (window), sizes[i][0], sizes[i][1]);
        elector_window_show_page (window, pages[j]);
        wait_layout (window);
        toast = get_bounds (gtk_widget_get_last_child (ui_fixture_get_child (window, "toasts")));
        all = get_bounds (window);
        g_assert_cmpfloat (toast.size.height, >, 0);
        g_assert_true (graphene_rect_contains_rect (&all, &toast));
        g_assert_cmpuint (assert_uncovered (GTK_WIDGET (window), &toast), >=, 2);
      }
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_reset (elector_settings_get (), "window-width");
  g_settings_reset (elector_settings_get (), "window-height");
}

/* Lists the bounds of the page tabs, of the rows below the stage, and of the controls in those rows. */
static char *
list_places (ElectorWindow *window)
{
  gpointer page = ui_fixture_get_child (window, "simulate"), controls = ui_fixture_get_child (page, "controls");
  gpointer troubles = ui_fixture_get_child (page, "troubles");
  gpointer squeezer = adw_header_bar_get_title_widget (ui_fixture_get_child (window, "header"));
  GtkWidget *widgets[] = {
    adw_squeezer_get_visible_child (squeezer),  ui_fixture_get_child (troubles, "split"),
    ui_fixture_get_child (troubles, "write"),   ui_fixture_get_child (troubles, "quality"),
    ui_fixture_get_child (page, "legend"),      ui_fixture_find (page, ELECTOR_TYPE_TIME_BAR),
    ui_fixture_get_child (controls, "play"),    ui_fixture_get_child (controls, "go"),
    ui_fixture_get_child (controls, "more"),    controls,
  };
  GString *places = g_string_new (NULL);

  wait_layout (window);
  for (guint i = 0; i < G_N_ELEMENTS (widgets); i++)
    if (gtk_widget_get_mapped (widgets[i]))
      {
        graphene_rect_t bounds = get_bounds (widgets[i]);

        g_string_append_printf (places, "%u: %g,%g %gx%g; ", i, bounds.origin.x, bounds.origin.y, bounds.size.width,
                                bounds.size.height);
      }
  return g_string_free (places, FALSE);
}

/* Neither the first click, nor faults, nor a second branch move a control. */
static void
test_steady_controls (void)
{
  static const int widths[] = { 700, 800, 900, 1270 };

  for (guint i = 0; i < G_N_ELEMENTS (widths); i++)
    {
      ElectorWindow *window;
      ElectorSimulation *simulation;
      g_autofree char *first = NULL, *faulty = NULL, *split = NULL, *branched = NULL;

      g_settings_reset (elector_settings_get (), "has-crashed-node");
      g_settings_set_int (elector_settings_get (), "window-width", widths[i]);
      g_settings_set_int (elector_settings_get (), "window-height", 700);
      window = ui_fixture_open_window ();
      simulation = ui_fixture_get_simulation (window);
      elector_simulation_seek_time (simulation, ELECTOR_SEC);
      wait_layout (window);
      first = list_places (window);

      g_assert_true (gtk_widget_activate (find_node (window, 5)));
      ui_fixture_do (simulation, "partition 1,2,3,4|5");
      ui_fixture_do (simulation, "writes 200ms");
      elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
      faulty = list_places (window);
      g_assert_cmpstr (faulty, ==, first);

      elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
      ui_fixture_do (simulation, "crash 1");
      ui_fixture_act (window, "win.reset");
      branched = list_places (window);
      g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (ui_fixture_get_child (window, "branch_button"), "button")));
      g_assert_cmpstr (branched, ==, first);

      /* Nor does a second leader. */
      ui_fixture_do (simulation, "partition 1,2|3,4,5");
      elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
      g_assert_cmpuint (elector_simulation_get_state (simulation)->n_leaders, ==, 2);
      split = list_places (window);
      g_assert_cmpstr (split, ==, first);
      ui_fixture_close (GTK_WINDOW (window));
    }
  g_settings_reset (elector_settings_get (), "has-crashed-node");
  g_settings_reset (elector_settings_get (), "window-width");
  g_settings_reset (elector_settings_get (), "window-height");
}

/* The end of a scenario is announced only on the page that shows it. */
static void
test_end_toast (void)
{
  static const char *const pages[] = { "learn", "simulate" };

  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      ElectorWindow *window = ui_fixture_open_window ();
      ElectorSimulation *simulation = ui_fixture_get_simulation (window);
      GtkWidget *toast;

      gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "leader-crash");
      elector_simulation_seek_time (simulation,
                                    elector_scenario_get_until (elector_simulation_get_scenario (simulation)) - 1);
      elector_window_show_page (window, pages[i]);
      ui_fixture_wait_frame (GTK_WIDGET (window));
      elector_simulation_set_playing (simulation, TRUE);
      ui_fixture_play_to_pause (simulation, GTK_WIDGET (window));
      toast = ui_fixture_find_label (GTK_WIDGET (window), "End of the scenario. Press Resume to keep running.");
      g_assert_cmpint (toast != NULL, ==, g_str_equal (pages[i], "simulate"));
      ui_fixture_close (GTK_WINDOW (window));
    }
}

/* In presentation mode the next file waits at its start, below its title. */
static void
test_next_file (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkLabel *title = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "title");
  g_autoptr (GFile) first = g_file_new_build_filename (g_getenv ("ELECTOR_DATADIR"), "scenarios",
                                                       "leader-crash.elector", NULL);
  g_autoptr (GFile) second = g_file_new_build_filename (g_getenv ("ELECTOR_DATADIR"), "scenarios",
                                                        "split-vote.elector", NULL);
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (window));

  elector_window_open (window, (GFile *[]) { first, second }, 2);
  ui_fixture_act (window, "win.present");
  g_assert_cmpstr (gtk_label_get_label (title), ==, "The leader crashes");
  elector_simulation_seek_time (simulation, 60 * ELECTOR_SEC);
  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);
      gboolean handled;

      if (GTK_IS_EVENT_CONTROLLER_KEY (controller) && gtk_event_controller_get_name (controller) == NULL
          && gtk_event_controller_get_propagation_phase (controller) == GTK_PHASE_CAPTURE)
        {
          g_signal_emit_by_name (controller, "key-pressed", GDK_KEY_Page_Down, 0, 0, &handled);
          break;
        }
    }
  g_assert_cmpstr (gtk_label_get_label (title), ==, "A split vote");
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (title)));
  g_assert_false (elector_simulation_get_playing (simulation));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  ui_fixture_act (window, "win.hall");
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (title)));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
said_cb (GString *said, const char *text)
{
  g_string_append (said, text);
}

static gboolean
has_said_hidden (gpointer said)
{
  return strstr (((GString *) said)->str, "The side panel is hidden. F9 shows it.") != NULL;
}

/* The stage takes the place of the side panel, which comes back as wide as it was, also when it is needed. */
static void
test_hidden_panel (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *panel = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL);
  GtkWidget *stage = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_STAGE);
  GtkWidget *button = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_HEADLINE), "panel_button");
  g_autoptr (GString) said = g_string_new (NULL);
  int width, panel_width;

  wait_layout (window);
  width = gtk_widget_get_width (stage);
  panel_width = gtk_widget_get_width (panel);
  g_assert_true (gtk_widget_child_focus (panel, GTK_DIR_TAB_FORWARD));
  g_signal_emit_by_name (button, "clicked");
  wait_layout (window);
  g_assert_false (gtk_widget_get_mapped (panel));
  g_assert_cmpint (gtk_widget_get_width (stage), >=, width + panel_width);
  g_assert_true (gtk_widget_get_mapped (gtk_root_get_focus (GTK_ROOT (window))));
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_LABEL, "Show the side panel");
  ui_fixture_act (window, "win.toggle-side-panel");
  wait_layout (window);
  g_assert_cmpint (gtk_widget_get_width (stage), ==, width);

  for (guint i = 0; i < 3; i++)
    {
      ui_fixture_act (window, "win.toggle-side-panel");
      g_assert_false (gtk_widget_get_mapped (panel));
      if (i == 0)
        gtk_widget_activate_action (stage, "simulate.why", "(us)", ELECTOR_NO_NODE, "");
      else
        ui_fixture_act (window, i == 1 ? "win.show-inspector" : "win.focus-code");
      ui_fixture_wait_mapped (panel);
    }

  g_settings_set_boolean (elector_settings_get (), "force-screen-reader-mode", TRUE);
  g_signal_connect_swapped (elector_speech_get (), "said", G_CALLBACK (said_cb), said);
  ui_fixture_act (window, "win.toggle-side-panel");
  ui_fixture_wait_until (has_said_hidden, said);
  g_signal_handlers_disconnect_by_data (elector_speech_get (), said);
  g_settings_reset (elector_settings_get (), "force-screen-reader-mode");

  gtk_widget_activate_action (GTK_WIDGET (window), "win.start-lesson", "s", "why-a-leader");
  ui_fixture_act (window, "win.toggle-side-panel");
  g_assert_true (gtk_widget_get_mapped (panel));
  g_assert_false (gtk_widget_get_mapped (button));
  elector_simulation_set_playing (ui_fixture_get_simulation (window), FALSE);
  ui_fixture_close (GTK_WINDOW (window));
}

static int
get_font_size (gpointer widget)
{
  return pango_font_description_get_size (pango_context_get_font_description (gtk_widget_get_pango_context (widget)));
}

static gboolean
is_wide (gpointer window)
{
  return gtk_widget_get_width (window) > 1900;
}

static void
test_large_page (void)
{
  int sizes[2][2];

  for (guint i = 0; i < 2; i++)
    {
      ElectorWindow *window;
      GtkWidget *panel;

      g_settings_set_int (elector_settings_get (), "window-width", 1200);
      window = ui_fixture_open_window ();
      panel = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL);
      if (i == 1)
        {
          gtk_widget_set_size_request (GTK_WIDGET (window), 1920, 1080); /* which may exceed the screen */
          ui_fixture_wait_until (is_wide, window);
        }
      wait_layout (window);
      wait_layout (window);
      sizes[i][0] = get_font_size (ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_HEADLINE), "answer"));
      sizes[i][1] = get_font_size (ui_fixture_find (panel, GTK_TYPE_TEXT_VIEW));
      g_assert_cmpint (gtk_widget_get_width (panel), >=,
                       elector_code_view_get_good_width (elector_side_panel_get_code (ELECTOR_SIDE_PANEL (panel))));
      ui_fixture_close (GTK_WINDOW (window));
    }
  g_assert_cmpfloat (sizes[1][0], >, 1.25 * sizes[0][0]);
  g_assert_cmpfloat (sizes[1][1], >, 1.25 * sizes[0][1]);
  g_settings_reset (elector_settings_get (), "window-width");
  g_settings_reset (elector_settings_get (), "window-height");
}

/* The tests' display has no compositor, so every pixel of a popup's surface has to be painted. */
static void
test_opaque_popups (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  GtkMenuButton *button = ui_fixture_get_child (window, "scenario_button");
  GtkWidget *popover = GTK_WIDGET (gtk_menu_button_get_popover (button));
  GdkSurface *surface;
  graphene_rect_t contents;

  g_assert_false (gdk_display_is_composited (gtk_widget_get_display (popover)));
  gtk_menu_button_popup (button);
  ui_fixture_wait_mapped (popover);
  ui_fixture_wait_frame (popover);
  surface = gtk_native_get_surface (GTK_NATIVE (popover));
  g_assert_true (gtk_widget_compute_bounds (gtk_widget_get_parent (gtk_popover_get_child (GTK_POPOVER (popover))),
                                            popover, &contents));
  g_assert_cmpfloat (contents.size.width, ==, gdk_surface_get_width (surface));
  g_assert_cmpfloat (contents.size.height, ==, gdk_surface_get_height (surface));
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  static const char *const unknown_key[] = { "[elector]\nversion=1\n\n[run]\nsped=3\n",
                                             ":5: unknown key “sped” in [run]" };
  static const char *const no_such_node[] = { "[elector]\nversion=1\n[faults]\n1=2s crash 9\n",
                                              ":4: there is no node 9: the nodes are 1 to 5" };
  static const char *const negative_delay[] = { "[elector]\nversion=1\n[network]\ndelay=-5ms\n",
                                                ":4: “-5ms” is not a duration: write a number with its unit, "
                                                "like “150ms” or “2s”" };
  static const char *const rubbish[] = { "\x7f" "ELF\x02\x01\xff\xfe", ":1: this is not a UTF-8 text file; save it as UTF-8" };

  ui_fixture_init (&argc, &argv);

  g_test_add_func ("/window/crash", test_crash);
  g_test_add_func ("/window/steps", test_steps);
  g_test_add_func ("/window/space", test_space);
  g_test_add_func ("/window/about", test_about);
  g_test_add_func ("/window/products", test_products);
  g_test_add_func ("/window/diagram-height", test_diagram_height);
  g_test_add_func ("/window/layout", test_layout);
  g_test_add_func ("/window/panel", test_panel);
  g_test_add_func ("/window/hidden-panel", test_hidden_panel);
  g_test_add_func ("/window/large-page", test_large_page);
  g_test_add_func ("/window/opaque-popups", test_opaque_popups);
  g_test_add_func ("/window/menu", test_menu);
  g_test_add_func ("/window/algorithm-menu", test_algorithm_menu);
  g_test_add_func ("/window/hall", test_hall);
  g_test_add_func ("/window/reset-and-undo", test_reset_and_undo);
  g_test_add_data_func ("/window/bad-file/unknown-key", unknown_key, test_bad_file);
  g_test_add_data_func ("/window/bad-file/no-such-node", no_such_node, test_bad_file);
  g_test_add_data_func ("/window/bad-file/negative-delay", negative_delay, test_bad_file);
  g_test_add_data_func ("/window/bad-file/rubbish", rubbish, test_bad_file);
  g_test_add_func ("/window/show-scenario", test_show_scenario);
  g_test_add_func ("/window/point-after-point", test_point_after_point);
  g_test_add_func ("/window/export", test_export);
  g_test_add_func ("/window/compare-gone", test_compare_gone);
  g_test_add_func ("/window/close-while-saving", test_close_while_saving);
  g_test_add_func ("/window/closed-surface", test_closed_surface);
  g_test_add_func ("/window/late-tooltip", test_late_tooltip);
  g_test_add_func ("/window/shown-tooltip", test_shown_tooltip);
  g_test_add_func ("/window/far-popover", test_far_popover);
  g_test_add_func ("/window/paused-costs-nothing", test_paused_costs_nothing);
  g_test_add_func ("/window/rewrapped-code", test_rewrapped_code);
  g_test_add_func ("/window/code-indentation", test_code_indentation);
  g_test_add_func ("/window/tab-order", test_tab_order);
  g_test_add_func ("/window/zoom-buttons", test_zoom_buttons);
  g_test_add_func ("/window/toast", test_toast);
  g_test_add_func ("/window/toast-and-log", test_toast_and_log);
  g_test_add_func ("/window/first-fault-reveals-line", test_first_fault_reveals_line);
  g_test_add_func ("/window/legend-follows", test_legend_follows);
  g_test_add_func ("/window/toast-moves", test_toast_moves);
  g_test_add_func ("/window/steady-controls", test_steady_controls);
  g_test_add_func ("/window/double-reset", test_double_reset);
  g_test_add_func ("/window/end-toast", test_end_toast);
  g_test_add_func ("/window/next-file", test_next_file);
  return g_test_run ();
}
