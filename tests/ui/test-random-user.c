/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Somebody who does anything, in any order, and often before the window has shown what came of the last thing: nothing
 * may crash, or be complained about. A second user stays on Simulate, and looks after each action: the rules of the window
 * must hold in every situation. A third user changes the code. Both of them check the window's pixels, for which the first
 * user never waits.
 *
 * Buttons, menus, lists, entries, keys and gestures are found in the windows as they are, so whatever is new there is
 * tried as well. ELECTOR_TEST_SEED=N does the same things again, as far as they do not depend on the time they take;
 * ELECTOR_TEST_ACTIONS=N does more or fewer. Unless it is told, a long run begins with any seed. */

#include "base/units.h"
#include "core/node-ids.h"
#include "core/sites.h"
#include "fixture.h"
#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/run-file.h"
#include "session/fault-tools.h"
#include "stage-fixture.h"
#include "ui/window/elector-window.h"
#include "ui/pages/lab/elector-experiment-view.h"
#include "ui/pages/lab/elector-question-view.h"
#include "ui/pages/lab/elector-settings-view.h"
#include "ui/views/setup/elector-setup-panel.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/controls/elector-controls.h"
#include "ui/pages/simulate/elector-log-row.h"
#include "ui/pages/simulate/elector-log-view.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/views/headline/elector-status-view.h"
#include "ui/views/controls/elector-troubles.h"
#include "ui/views/stage/elector-log-grid-view.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/timeline/elector-timeline.h"
#include "ui/widgets/helpers.h"
#include "ui-fixture.h"
#include "window-pixels.h"

#include <gdk/x11/gdkx.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

#define N_ACTIONS 300
#define N_WATCHED_ACTIONS elector_test_scale (120)

/* A run grows as long as it plays. */
#define ACTIONS_PER_WINDOW 500

static GRand *chance;
static ElectorWindow *window; /* weak */
static char *folder;          /* of the files that are opened and saved */

static guint
choose (guint n)
{
  return (guint) g_rand_int_range (chance, 0, (gint32) n);
}

/* Advances whenever it is read, so runs play and long searches yield, but no sooner on a slow machine. */
static gint64
read_busy_clock (gpointer unused)
{
  static int n_readings; /* atomic */

  return (g_atomic_int_add (&n_readings, 1) + 1) * 2 * G_TIME_SPAN_MILLISECOND;
}

/* Often there is no time for a frame between two actions. While a run plays there is always something to be done: this
 * must not wait for the end of it. */
static void
let_window_work (void)
{
  guint n = choose (3) == 0 ? choose (30) : 0;

  for (guint i = 0; i < n; i++)
    if (!g_main_context_iteration (NULL, FALSE))
      g_usleep (1000);
}

/* --- What GTK complains of --- */

/* Patterns of warnings. GTK prints these when somebody is quicker than its layout. Each is harmless. */
static const char *const harmless[] = {
  /* A list is scrolled before its new rows have a place. It stays where it is. */
  "GtkListView failed to scroll to given position. Ignoring...",
  "GtkColumnListView failed to scroll to given position. Ignoring...",
  /* A size is asked for while the texts in it are changing. The next frame asks again. */
  "* reports a minimum * of *, but minimum * for * of * is *. Expect overlapping widgets*",
  /* Parts that fold, one in another, have more to rearrange than fits into one frame. The next one goes on. */
  "gdk-frame-clock: layout continuously requested, giving up after 4 tries",
  /* A GtkGrid of wrapped texts says that it is never so low as it is at its width. GTK 4.18 notices. */
  "Trying to measure * for height of *, but it needs at least *",
  /* Text is selected while the cursor blinks. The cursor stops. */
  "GtkText - unexpected blinking selection. Removing",
  NULL,
};

/* --- Widgets --- */

/* Closes windows, which has a place of its own below, or opens another program, or reaches a printer. */
static gboolean
is_taboo (GtkWidget *widget)
{
  if (GTK_IS_ACTIONABLE (widget)
      && g_strcmp0 (gtk_actionable_get_action_name (GTK_ACTIONABLE (widget)), "exercise.print") == 0)
    return TRUE;
  return GTK_IS_LINK_BUTTON (widget) || GTK_IS_WINDOW_CONTROLS (widget) || GTK_IS_FILE_CHOOSER (widget);
}

/* What is scrolled out of its window cannot be clicked. */
static gboolean
is_in_sight (GtkWidget *widget)
{
  GtkWidget *native = GTK_WIDGET (gtk_widget_get_native (widget));
  graphene_rect_t bounds, shown;

  graphene_rect_init (&shown, 0, 0, (float) gtk_widget_get_width (native), (float) gtk_widget_get_height (native));
  return gtk_widget_compute_bounds (widget, native, &bounds) && graphene_rect_intersection (&bounds, &shown, NULL);
}

static void
collect (GtkWidget *widget, GPtrArray *found)
{
  if (!gtk_widget_get_mapped (widget) || !gtk_widget_is_sensitive (widget) || is_taboo (widget)
      || !is_in_sight (widget))
    return;
  g_ptr_array_add (found, widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    collect (child, found);
}

/* All that can be seen, of a type; free with g_ptr_array_unref(). */
static GPtrArray *
list_widgets (GType type)
{
  GListModel *windows = gtk_window_get_toplevels ();
  GPtrArray *found = g_ptr_array_new ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr (GtkWidget) toplevel = g_list_model_get_item (windows, i);

      collect (toplevel, found);
    }
  for (guint i = found->len; i-- > 0;)
    if (!g_type_is_a (G_OBJECT_TYPE (found->pdata[i]), type))
      g_ptr_array_remove_index (found, i);
  return found;
}

/* Borrowed, or NULL. */
static gpointer
pick (GType type)
{
  g_autoptr (GPtrArray) found = list_widgets (type);

  return found->len > 0 ? found->pdata[choose (found->len)] : NULL;
}

static void
press_button (void)
{
  GtkWidget *button = pick (GTK_TYPE_BUTTON);

  if (button != NULL)
    g_signal_emit_by_name (button, "clicked");
}

static void
open_menu (void)
{
  GtkWidget *button = pick (GTK_TYPE_MENU_BUTTON);

  if (button != NULL)
    gtk_menu_button_popup (GTK_MENU_BUTTON (button));
}

/* Items of menus, rows of lists, check buttons, switches, expanders: whatever does something when it is activated. */
static void
activate_anything (void)
{
  GtkWidget *widget = pick (GTK_TYPE_WIDGET);

  if (widget != NULL)
    gtk_widget_activate (widget);
}

static void
activate_menu_item (void)
{
  GType type = g_type_from_name ("GtkModelButton");
  GtkWidget *item = type != 0 ? pick (type) : NULL;

  if (item != NULL)
    gtk_widget_activate (item);
}

static void
choose_from_list (void)
{
  GtkWidget *list = pick (GTK_TYPE_DROP_DOWN);
  guint n = list != NULL ? g_list_model_get_n_items (gtk_drop_down_get_model (GTK_DROP_DOWN (list))) : 0;

  if (n > 0)
    gtk_drop_down_set_selected (GTK_DROP_DOWN (list), choose (n));
}

static void
choose_row (void)
{
  GtkWidget *row = pick (GTK_TYPE_LIST_BOX_ROW);

  if (row != NULL)
    gtk_list_box_select_row (GTK_LIST_BOX (gtk_widget_get_ancestor (row, GTK_TYPE_LIST_BOX)), GTK_LIST_BOX_ROW (row));
}

static void
set_number (void)
{
  GtkWidget *spin = pick (GTK_TYPE_SPIN_BUTTON), *range = pick (GTK_TYPE_RANGE);
  GtkAdjustment *adjustment = NULL;

  if (spin != NULL && choose (2) == 0)
    adjustment = gtk_spin_button_get_adjustment (GTK_SPIN_BUTTON (spin));
  else if (range != NULL)
    adjustment = gtk_range_get_adjustment (GTK_RANGE (range));
  if (adjustment != NULL)
    gtk_adjustment_set_value (adjustment, g_rand_double_range (chance, gtk_adjustment_get_lower (adjustment),
                                                               gtk_adjustment_get_upper (adjustment) + 1));
}

static void
type_text (void)
{
  static const char *const texts[] = { "", "5", "node", "raft", "1s", "-1", "150ms..300ms", "ä\t", "99999999999999" };
  GtkWidget *text = pick (GTK_TYPE_TEXT);

  if (text != NULL && gtk_editable_get_editable (GTK_EDITABLE (text)))
    gtk_editable_set_text (GTK_EDITABLE (text), texts[choose (G_N_ELEMENTS (texts))]);
}

static void
move_focus (void)
{
  GtkWidget *widget = pick (GTK_TYPE_WIDGET);

  if (choose (2) == 0)
    gtk_widget_child_focus (GTK_WIDGET (window), (GtkDirectionType) choose (GTK_DIR_RIGHT + 1));
  else if (widget != NULL)
    gtk_widget_grab_focus (widget);
}

/* --- Keys --- */

/* GTK's own tools for developers, its emojis, and what a menu lists for the widgets in it. */
static gboolean
is_foreign (GtkShortcut *shortcut, GtkWidget *widget)
{
  GtkShortcutAction *action = gtk_shortcut_get_action (shortcut);
  const char *name = GTK_IS_SIGNAL_ACTION (action) ? gtk_signal_action_get_signal_name (GTK_SIGNAL_ACTION (action))
                                                   : NULL;

  return name != NULL && (g_str_equal (name, "enable-debugging") || g_str_equal (name, "insert-emoji")
                          || g_signal_lookup (name, G_OBJECT_TYPE (widget)) == 0);
}

/* A window or a popover also lists the shortcuts of the widgets in it, whose actions expect those widgets. */
static gboolean
has_own_shortcuts (GtkEventController *controller)
{
  const char *name = gtk_event_controller_get_name (controller);

  return GTK_IS_SHORTCUT_CONTROLLER (controller) && (name == NULL || !g_str_has_prefix (name, "gtk-shortcut-manager"));
}

static void
press_key_on (GtkWidget *widget, GtkEventController *controller)
{
  guint n = has_own_shortcuts (controller) ? g_list_model_get_n_items (G_LIST_MODEL (controller)) : 0;
  g_autoptr (GtkShortcut) shortcut = n > 0 ? g_list_model_get_item (G_LIST_MODEL (controller), choose (n)) : NULL;

  if (shortcut != NULL && !is_foreign (shortcut, widget))
    gtk_shortcut_action_activate (gtk_shortcut_get_action (shortcut), 0, widget, gtk_shortcut_get_arguments (shortcut));
}

/* A key that means something to what has the focus, or to anything around it. */
static void
press_key (void)
{
  GtkWidget *widget = gtk_root_get_focus (GTK_ROOT (window));
  g_autoptr (GListModel) controllers = NULL;
  g_autoptr (GtkEventController) controller = NULL;

  while (widget != NULL && !GTK_IS_WINDOW (widget) && choose (3) > 0)
    widget = gtk_widget_get_parent (widget);
  if (widget == NULL)
    return;
  controllers = gtk_widget_observe_controllers (widget);
  if (g_list_model_get_n_items (controllers) == 0)
    return;
  controller = g_list_model_get_item (controllers, choose (g_list_model_get_n_items (controllers)));
  press_key_on (widget, controller);
}

/* --- The stage and the timeline --- */

static void
use_node (void)
{
  static const char *const tools[] = { "crash", "recover", "pause", "resume", "toggle-pause", "campaign", "write",
                                       "isolate", "links", "select", "inspect", "menu" };
  GtkWidget *node = pick (ELECTOR_TYPE_NODE_DISC);

  if (node == NULL)
    return;
  if (choose (2) == 0)
    gtk_widget_activate (node);
  else
    gtk_widget_activate_action (node, "stage.tool", "(su)", tools[choose (G_N_ELEMENTS (tools))],
                                elector_node_get_id (elector_node_disc_get_node (ELECTOR_NODE_DISC (node))));
}

/* Groups the nodes into two or three sites. */
static void
add_sites (ElectorScenarioParts *parts)
{
  g_autoptr (GString) text = g_string_new ("East: ");
  guint n_sites = 2 + choose (2);
  guint n = parts->config.n_nodes;

  for (guint i = 0; i < n; i++)
    g_string_append_printf (text, "%s%u", i == 0 ? "" : i * n_sites / n != (i - 1) * n_sites / n ? "|" : ",",
                            elector_config_get_id (&parts->config, i + 1));
  g_assert_true (elector_config_parse_sites (&parts->config, text->str, NULL));
}

static void
use_site_of (GtkWidget *stage, guint n_sites)
{
  static const char *const tools[] = { "crash", "recover", "isolate" };
  const char *tool = tools[choose (G_N_ELEMENTS (tools))];

  gtk_widget_activate_action (stage, "stage.site", "(su)", tool, 1 + choose (n_sites));
}

/* Crashes, recovers or isolates a site. A run that has none gets some, as in Setup. */
static void
use_site (void)
{
  GtkWidget *stage = pick (ELECTOR_TYPE_STAGE);
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  guint n_sites = elector_config_count_sites (elector_simulation_get_state (simulation)->config);
  ElectorScenarioParts parts = { 0 };

  if (stage != NULL && n_sites > 0)
    use_site_of (stage, n_sites);
  if (n_sites > 0 || elector_run_is_recorded (elector_simulation_get_run (simulation)))
    return;
  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (simulation));
  add_sites (&parts);
  elector_tools_repeat_with (simulation, &parts);
}

static void
drag_on (GtkWidget *widget, GtkEventController *controller)
{
  double width = gtk_widget_get_width (widget), height = gtk_widget_get_height (widget);
  double x = g_rand_double_range (chance, 0, width), y = g_rand_double_range (chance, 0, height);
  double dx = choose (2) * g_rand_double_range (chance, -x, width - x);
  double dy = choose (2) * g_rand_double_range (chance, -y, height - y);

  if (GTK_IS_EVENT_CONTROLLER_MOTION (controller))
    g_signal_emit_by_name (controller, "motion", x, y);
  if (!GTK_IS_GESTURE_DRAG (controller))
    return;
  g_signal_emit_by_name (controller, "drag-begin", x, y);
  g_signal_emit_by_name (controller, "drag-update", dx, dy);
  if (choose (4) == 0)
    let_window_work ();
  g_signal_emit_by_name (controller, "drag-end", dx, dy);
}

/* Clicks and lines on the stage, and on the timeline. */
static void
use_pointer (void)
{
  GtkWidget *widget = pick (choose (2) == 0 ? ELECTOR_TYPE_STAGE : ELECTOR_TYPE_TIMELINE);
  g_autoptr (GListModel) controllers = widget != NULL ? gtk_widget_observe_controllers (widget) : NULL;

  if (ELECTOR_IS_TIMELINE (widget) && choose (4) == 0)
    gtk_widget_activate_action (widget, "timeline.messages", NULL);
  for (guint i = 0; widget != NULL && i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      drag_on (widget, controller);
    }
}

/* --- The window --- */

static void
do_action (void)
{
  static const char *const actions[] = {
    "win.toggle-play", "win.toggle-play", "win.reset",    "win.step-forward", "win.step-back",  "win.faster",
    "win.slower",      "win.undo",        "win.undo",     "win.redo",         "win.new",        "win.export",
    "win.save",        "win.copy-run",    "win.paste-run", "win.show-timeline", "win.show-inspector",
    "win.toggle-side-panel", "win.back", "win.undo-run", "win.redo-run",
  };

  gtk_widget_activate_action (GTK_WIDGET (window), actions[choose (G_N_ELEMENTS (actions))], NULL);
}

static void
show_page (void)
{
  static const char *const pages[] = { "learn", "simulate", "simulate", "simulate", "showdown", "lab" };

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", pages[choose (G_N_ELEMENTS (pages))]);
}

static void
start_lesson (void)
{
  static const char *const lessons[] = { "why-a-leader", "raft-election", "two-leaders", "split-brain-and-terms" };

  gtk_widget_activate_action (GTK_WIDGET (window), "win.start-lesson", "s", lessons[choose (G_N_ELEMENTS (lessons))]);
}

static void
show_scenario (void)
{
  g_auto (GStrv) scenarios = elector_library_list ();

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s",
                              scenarios[choose (g_strv_length (scenarios))]);
}

/* A copy of a scenario, since it may be saved; now and then one with a mistake. */
static void
open_file (void)
{
  g_auto (GStrv) scenarios = elector_library_list ();
  const char *id = scenarios[choose (g_strv_length (scenarios))];
  g_autoptr (GFile) source = elector_library_find (id);
  g_autofree char *path = g_strdup_printf ("%s/%s.elector", folder, id), *text = NULL;
  g_autoptr (GFile) file = g_file_new_for_path (path);
  gsize length;

  g_assert_true (g_file_load_contents (source, NULL, &text, &length, NULL, NULL));
  g_assert_true (g_file_set_contents (path, text, (gssize) (choose (5) == 0 ? choose ((guint) length) : length), NULL));
  elector_window_open (window, &file, 1);
}

static void
resize (void)
{
  gtk_window_set_default_size (GTK_WINDOW (window), g_rand_int_range (chance, 360, 1280),
                               g_rand_int_range (chance, 400, 800));
}

static void
go_somewhere (void)
{
  elector_simulation_seek_time (ui_fixture_get_simulation (window),
                                g_rand_int_range (chance, 0, 5 * (gint32) ELECTOR_SEC));
}

/* Closes what is open beside the window, or a popover. */
static void
close_something (void)
{
  GtkWidget *popover = pick (GTK_TYPE_POPOVER), *other = pick (GTK_TYPE_WINDOW);

  if (popover != NULL)
    gtk_popover_popdown (GTK_POPOVER (popover));
  else if (other != NULL && other != GTK_WIDGET (window))
    gtk_window_close (GTK_WINDOW (other));
}

static void
toggle_setup (void)
{
  gtk_widget_activate_action (elector_window_get_page (window), "simulate.setup", NULL);
}

static void
drag_slider (void)
{
  GtkRange *slider = GTK_RANGE (pick (GTK_TYPE_SCALE));

  for (guint i = choose (4); slider != NULL && i < 4; i++)
    gtk_range_set_value (slider, choose ((guint) gtk_adjustment_get_upper (gtk_range_get_adjustment (slider)) + 1));
}

/* Nothing waits for the replay, so the next actions overtake it. test-random-work.c checks the results of edits. */
static void
edit_code (void)
{
  GtkTextView *view = pick (ELECTOR_TYPE_CODE_TEXT);
  GtkTextIter end;

  if (view == NULL || !elector_code_text_get_can_edit (ELECTOR_CODE_TEXT (view)))
    return;
  gtk_text_buffer_get_end_iter (gtk_text_view_get_buffer (view), &end);
  gtk_text_buffer_insert_interactive (gtk_text_view_get_buffer (view), &end, choose (4) == 0 ? "\n(" : "\npass", -1, TRUE);
}

static void
start_assignment (void)
{
  gtk_widget_activate_action (GTK_WIDGET (window), "win.start-assignment", "s", "chang-roberts");
}

static void
scroll_code (void)
{
  GtkScrollable *view = pick (ELECTOR_TYPE_CODE_TEXT);
  GtkAdjustment *adjustment = view != NULL ? gtk_scrollable_get_vadjustment (view) : NULL;

  if (adjustment != NULL)
    gtk_adjustment_set_value (adjustment, g_rand_double (chance) * gtk_adjustment_get_upper (adjustment));
}

/* The template is too short to scroll. */
static void
write_own_algorithm (void)
{
  ui_fixture_act (window, "win.new-algorithm");
}

/* --- A day's work --- */

static const struct
{
  const char *name;
  void (*act) (void);
  guint weight;
} acts[] = {
  { "press a button", press_button, 14 },
  { "open a menu", open_menu, 4 },
  { "choose from a menu", activate_menu_item, 8 },
  { "activate anything", activate_anything, 6 },
  { "choose from a list", choose_from_list, 5 },
  { "choose a row", choose_row, 3 },
  { "set a number", set_number, 5 },
  { "toggle Setup", toggle_setup, 3 },
  { "drag a slider", drag_slider, 5 },
  { "type", type_text, 3 },
  { "move the focus", move_focus, 5 },
  { "press a key", press_key, 12 },
  { "use a node", use_node, 12 },
  { "use a site", use_site, 4 },
  { "use the pointer", use_pointer, 8 },
  { "act", do_action, 12 },
  { "show a page", show_page, 4 },
  { "start a lesson", start_lesson, 1 },
  { "start an assignment", start_assignment, 1 },
  { "write an algorithm", write_own_algorithm, 1 },
  { "scroll the code", scroll_code, 2 },
  { "edit the code", edit_code, 2 },
  { "show a scenario", show_scenario, 3 },
  { "open a file", open_file, 2 },
  { "resize", resize, 3 },
  { "go somewhere", go_somewhere, 5 },
  { "close something", close_something, 6 },
};

static void
act_once (guint i)
{
  guint total = 0, chosen, k = 0;

  for (gsize j = 0; j < G_N_ELEMENTS (acts); j++)
    total += acts[j].weight;
  for (chosen = choose (total); chosen >= acts[k].weight; k++)
    chosen -= acts[k].weight;
  g_test_message ("%u: %s", i, acts[k].name);
  acts[k].act ();
}

/* A chooser has a cursor of its own while it looks for its folder. When it is closed before it has found that, GTK 4.18
 * says so in a window that is freed twice if somebody closes it. */
static gboolean
has_no_cursor (gpointer chooser)
{
  return gtk_widget_get_cursor (chooser) == NULL;
}

/* Searches and experiments keep every core busy, and asking for a file's name is GTK's business. */
static void
give_up_work (void)
{
  const struct
  {
    GType type;
    const char *action;
  } works[] = {
    { ELECTOR_TYPE_EXPERIMENT_VIEW, "experiment.cancel" },
    { ELECTOR_TYPE_QUESTION_VIEW, "question.stop" },
  };
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (gsize i = 0; i < G_N_ELEMENTS (works) && window != NULL; i++)
    gtk_widget_activate_action (ui_fixture_find (GTK_WIDGET (window), works[i].type), works[i].action, NULL);
  for (GList *i = windows; i != NULL; i = i->next)
    if (GTK_IS_FILE_CHOOSER (i->data) && gtk_widget_get_visible (i->data))
      {
        ui_fixture_wait_until (has_no_cursor, i->data);
        gtk_dialog_response (GTK_DIALOG (i->data), GTK_RESPONSE_CANCEL);
        break; /* other windows may have gone while this one was waited for */
      }
}

static gboolean
is_mapped (gpointer widget)
{
  return gtk_widget_get_mapped (widget);
}

/* Puts each window under the pointer, in the middle of the screen. A window manager would do that, but it would also
 * let a window fill the screen, which takes long to draw. */
static gboolean
place_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  gpointer widget = g_value_get_object (values);
  Display *display = gdk_x11_display_get_xdisplay (gdk_display_get_default ());

  if (GTK_IS_WINDOW (widget))
    XMoveWindow (display, gdk_x11_surface_get_xid (gtk_native_get_surface (widget)),
                 DisplayWidth (display, 0) / 2 - 500, DisplayHeight (display, 0) / 2 - 350);
  return TRUE;
}

static void
open_window (void)
{
  g_set_weak_pointer (&window, elector_window_new (NULL));
  elector_settings_view_set_runs (
    ELECTOR_SETTINGS_VIEW (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETTINGS_VIEW)), 5);
  /* Random text must never be run as a command. */
  gtk_widget_action_set_enabled (GTK_WIDGET (window), "win.run-program", FALSE);
  gtk_window_present (GTK_WINDOW (window));
  ui_fixture_wait_until (is_mapped, window);
}

static void
close_windows (void)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  g_list_foreach (windows, (GFunc) (gpointer) g_object_ref, NULL);
  for (GList *i = windows; i != NULL; i = i->next)
    {
      /* Newer GTK lists icons that are dragged, and tooltips, too. A chooser belongs to its GtkFileChooserNative. */
      if (GTK_IS_WINDOW (i->data) && !GTK_IS_FILE_CHOOSER (i->data))
        gtk_window_destroy (i->data);
      g_object_unref (i->data);
    }
  /* A window that is still there may go on playing. */
  for (guint i = 0; i < 10000 && g_main_context_iteration (NULL, FALSE); i++)
    ;
  g_assert_null (window);
}

static guint
read_number (const char *name, guint otherwise)
{
  const char *text = g_getenv (name);

  return text != NULL ? (guint) strtoul (text, NULL, 10) : otherwise;
}

static void
test_random_user (void)
{
  guint n = read_number ("ELECTOR_TEST_ACTIONS", N_ACTIONS);
  guint seed = read_number ("ELECTOR_TEST_SEED", n > N_ACTIONS ? g_random_int () : 1);

  g_test_message ("To repeat this: ELECTOR_TEST_SEED=%u ELECTOR_TEST_ACTIONS=%u meson test -t 0 random-user", seed, n);
  ui_fixture_ignore_warnings (harmless);
  g_signal_add_emission_hook (g_signal_lookup ("realize", GTK_TYPE_WIDGET), 0, place_cb, NULL, NULL);
  chance = g_rand_new_with_seed (seed);
  for (guint i = 0; i < n; i++)
    {
      if (window == NULL)
        open_window ();
      /* What an action draws depends on what is on screen, which must not shift the later actions. */
      g_rand_set_seed_array (chance, (guint32[]) { seed, i, 0 }, 3);
      act_once (i);
      give_up_work ();
      g_rand_set_seed_array (chance, (guint32[]) { seed, i, 1 }, 3);
      let_window_work ();
      if (i % ACTIONS_PER_WINDOW == ACTIONS_PER_WINDOW - 1)
        close_windows ();
    }
  close_windows ();
  g_rand_free (chance);
}

/* --- The rules of the window --- */

static GtkWidget *
find_in_page (GType type)
{
  return ui_fixture_find (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIMULATE_PAGE), type);
}

static void
click_if_shown (GType type, const char *id)
{
  GtkWidget *button = ui_fixture_get_child (find_in_page (type), id);

  if (gtk_widget_get_mapped (button))
    g_signal_emit_by_name (button, "clicked");
}

static gboolean
has_size (gpointer size)
{
  GdkSurface *surface = gtk_native_get_surface (GTK_NATIVE (window));

  return gdk_surface_get_width (surface) == ((int *) size)[0] && gdk_surface_get_height (surface) == ((int *) size)[1];
}

/* Another algorithm, number of nodes and size of the window, and a toast. */
static void
start_anew (ElectorSimulation *simulation, guint round)
{
  static int sizes[][2] = { { 800, 600 }, { 1366, 768 }, { 800, 600 }, { 1366, 768 }, { 1024, 700 } };
  gboolean is_raft = round % 3 == 0; /* It has the largest labels, and shares the stage with its logs. */
  const ElectorProtocol *protocol =
      is_raft ? elector_registry_find_protocol ("raft")
              : elector_registry_get_protocol (choose (elector_registry_get_n_protocols ()));
  guint n_nodes = is_raft || choose (2) == 0 ? 5 : 2 + choose (protocol->script != NULL ? 6 : 14);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (protocol, n_nodes, 1 + choose (100));
  int *size = sizes[round % G_N_ELEMENTS (sizes)];

  if (round % 4 >= 2)
    {
      ElectorScenarioParts parts = { 0 };

      elector_scenario_parts_copy (&parts, scenario);
      add_sites (&parts);
      g_object_unref (scenario);
      scenario = elector_scenario_new (&parts);
    }
  gtk_window_set_default_size (GTK_WINDOW (window), size[0], size[1]);
  elector_simulation_set_scenario (simulation, scenario);
  ui_fixture_wait_until (has_size, size);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.tell", "s", "A toast with a sentence of the usual length");
  for (guint i = 0; i < 2; i++) /* The panes follow the window in the next frame. */
    ui_fixture_wait_frame (GTK_WIDGET (window));
}

/* Opens the log grid in a narrow window. NULL if the algorithm has no log. */
static GtkToggleButton *
find_logs_button (void)
{
  return GTK_TOGGLE_BUTTON (ui_fixture_find (find_in_page (ELECTOR_TYPE_STAGE), GTK_TYPE_TOGGLE_BUTTON));
}

static void
act_on_cluster (ElectorSimulation *simulation)
{
  static const char *const tools[] = { "toggle-crash", "toggle-crash", "toggle-pause", "campaign", "write", "isolate" };
  const ElectorState *state = elector_simulation_get_state (simulation);
  guint kind = choose (19);

  if (elector_config_count_sites (state->config) > 0 && choose (3) == 0)
    use_site_of (find_in_page (ELECTOR_TYPE_STAGE), elector_config_count_sites (state->config));
  else if (kind < G_N_ELEMENTS (tools))
    gtk_widget_activate_action (find_in_page (ELECTOR_TYPE_STAGE), "stage.tool", "(su)", tools[kind],
                                1 + choose (state->config->n_nodes));
  else if (kind < 9)
    click_if_shown (ELECTOR_TYPE_TROUBLES, kind < 8 ? "split" : "write");
  else if (kind == 9)
    click_if_shown (ELECTOR_TYPE_STATUS_VIEW, "remedy");
  else if (kind == 10)
    elector_player_undo (ELECTOR_PLAYER (simulation));
  else if (kind > 16) /* Every node gets a tally. */
    for (guint node = 1; node <= state->config->n_nodes; node++)
      gtk_widget_activate_action (find_in_page (ELECTOR_TYPE_STAGE), "stage.tool", "(su)", "campaign", node);
  else if (kind == 16 && find_logs_button () != NULL)
    g_signal_emit_by_name (find_logs_button (), "clicked");
  else if (kind == 11)
    elector_simulation_seek_time (simulation, state->time / 100 * choose (100));
  else
    elector_simulation_seek_time (simulation, state->time + choose (kind < 14 ? 200 : 8000) * ELECTOR_MSEC);
  elector_simulation_halt (simulation);
}

static GtkWidget *
find_current_row (GtkWidget *widget)
{
  GtkWidget *found = ELECTOR_IS_LOG_ROW (widget) && gtk_widget_has_css_class (widget, "log-now") ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = gtk_widget_get_mapped (child) ? find_current_row (child) : NULL;
  return found;
}

/* The middle of the row at the cursor is in view. */
static gboolean
shows_cursor (gpointer log)
{
  GtkWidget *scrolled = ui_fixture_get_child (log, "scrolled");
  GtkWidget *row = find_current_row (log);
  graphene_rect_t bounds;

  return row != NULL && gtk_widget_compute_bounds (row, scrolled, &bounds)
         && bounds.origin.y + bounds.size.height / 2 > 0
         && bounds.origin.y + bounds.size.height / 2 < (float) gtk_widget_get_height (scrolled);
}

/* The row says what the caption says, and names no node that acts only later. */
static void
assert_log_tells_the_past (ElectorSimulation *simulation)
{
  GtkWidget *log = find_in_page (ELECTOR_TYPE_LOG_VIEW);
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);
  ElectorTrace *trace = elector_beats_get_trace (elector_simulation_get_beats (simulation));
  guint n_events = 0;

  if (beat == NULL || !gtk_widget_get_mapped (log))
    return;
  for (guint i = 0; i < beat->records->len; i++)
    n_events += elector_trace_get_record (trace, g_array_index (beat->records, guint, i))->time
                <= elector_simulation_get_time (simulation);
  g_assert_true (n_events == beat->records->len || beat->nodes.n <= n_events);
  ui_fixture_wait_until (shows_cursor, log);
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (find_current_row (log), "text")), ==,
                   elector_beat_get_sentence (elector_simulation_get_beat (simulation), elector_trace_get_config (trace)));
}

static graphene_rect_t
find_write_button (void)
{
  graphene_rect_t bounds = { 0 };
  GtkWidget *button = ui_fixture_get_child (find_in_page (ELECTOR_TYPE_TROUBLES), "write");

  g_assert_true (!gtk_widget_get_mapped (button) || gtk_widget_compute_bounds (button, GTK_WIDGET (window), &bounds));
  return bounds;
}

/* Returns all that the place of a node may depend on. */
static char *
describe_layout (ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  g_autofree guint16 *sides = g_new0 (guint16, state->config->n_nodes);
  GtkToggleButton *logs = find_logs_button ();
  GtkWidget *grid = gtk_widget_get_first_child (find_in_page (ELECTOR_TYPE_STAGE));
  GString *text = g_string_new (state->config->protocol->id);

  g_string_append_printf (text, " at %dx%d%s, sides", gtk_widget_get_width (GTK_WIDGET (window)),
                          gtk_widget_get_height (GTK_WIDGET (window)),
                          logs != NULL && gtk_toggle_button_get_active (logs) ? " with logs" : "");
  if (!gtk_widget_get_mapped (find_in_page (ELECTOR_TYPE_SIDE_PANEL)))
    g_string_prepend (text, "without the side panel, ");
  while (grid != NULL && !ELECTOR_IS_LOG_GRID_VIEW (grid))
    grid = gtk_widget_get_next_sibling (grid);
  /* The log grid gets wider once, when the run stands still after the first write. */
  if (grid != NULL && gtk_widget_get_mapped (grid) && gtk_widget_get_width (grid) > 0)
    g_string_append_printf (text, " (grid %d)", gtk_widget_get_width (grid));
  if (state->network.partitioned)
    elector_groups_number (state->network.groups, state->config->n_nodes, sides);
  for (guint i = 0; i < state->config->n_nodes; i++)
    g_string_append_printf (text, " %u/%u", sides[i], elector_config_get_site (state->config, i + 1));
  return g_string_free (text, FALSE);
}

/* The nodes are where they were in the window whenever it had this layout before. seen maps layouts to places. */
static void
assert_nodes_stay (ElectorSimulation *simulation, GHashTable *seen)
{
  char *layout = describe_layout (simulation);
  const char *before = g_hash_table_lookup (seen, layout);
  GString *places = g_string_new (layout);
  graphene_rect_t bounds;

  for (GtkWidget *node = gtk_widget_get_first_child (find_in_page (ELECTOR_TYPE_STAGE)); ELECTOR_IS_NODE_DISC (node);
       node = gtk_widget_get_next_sibling (node))
    {
      g_assert_true (gtk_widget_compute_bounds (node, GTK_WIDGET (window), &bounds));
      g_string_append_printf (places, " (%g, %g)", bounds.origin.x + bounds.size.width / 2,
                              bounds.origin.y + bounds.size.height / 2);
    }
  if (before != NULL)
    g_assert_cmpstr (places->str, ==, before);
  g_hash_table_insert (seen, layout, g_string_free (places, FALSE));
}

/* Draws the nodes with their labels and tallies, unclipped. Nothing may lie outside their part of the stage. */
static void
assert_labels_inside (void)
{
  GtkWidget *stage = find_in_page (ELECTOR_TYPE_STAGE);
  const ElectorStageScene *scene = elector_stage_get_scene (ELECTOR_STAGE (stage));
  const int margin = 32;
  cairo_surface_t *picture = cairo_image_surface_create (CAIRO_FORMAT_A8, (int) scene->width + 2 * margin,
                                                         (int) scene->height + 2 * margin);
  int stride = cairo_image_surface_get_stride (picture), n_pixels_outside = 0;
  cairo_t *cr = cairo_create (picture);
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  g_autoptr (GskRenderNode) nodes = NULL;

  for (GtkWidget *node = gtk_widget_get_first_child (stage); ELECTOR_IS_NODE_DISC (node);
       node = gtk_widget_get_next_sibling (node))
    {
      graphene_rect_t bounds;

      g_assert_true (gtk_widget_compute_bounds (node, stage, &bounds));
      gtk_snapshot_save (snapshot);
      gtk_snapshot_translate (snapshot, &bounds.origin);
      GTK_WIDGET_GET_CLASS (node)->snapshot (node, snapshot);
      gtk_snapshot_restore (snapshot);
    }
  nodes = gtk_snapshot_free_to_node (snapshot);
  cairo_translate (cr, margin, margin);
  gsk_render_node_draw (nodes, cr);
  cairo_set_operator (cr, CAIRO_OPERATOR_CLEAR);
  cairo_rectangle (cr, 0, 0, scene->width, scene->height);
  cairo_fill (cr);
  cairo_destroy (cr);
  cairo_surface_flush (picture);
  for (const guint8 *first = cairo_image_surface_get_data (picture), *pixel = first;
       pixel < first + stride * cairo_image_surface_get_height (picture); pixel++)
    n_pixels_outside += *pixel != 0;
  g_assert_cmpint (n_pixels_outside, ==, 0);
  cairo_surface_destroy (picture);
}

/* Returns whether there is a toast. */
static gboolean
assert_controls_uncovered (void)
{
  GtkWidget *toast = ui_fixture_find (GTK_WIDGET (window), g_type_from_name ("AdwToastWidget"));
  g_autoptr (GPtrArray) controls = g_ptr_array_new ();
  graphene_rect_t covered, control;

  if (toast == NULL)
    return FALSE;
  g_assert_true (gtk_widget_compute_bounds (toast, GTK_WIDGET (window), &covered));
  collect (find_in_page (ELECTOR_TYPE_CONTROLS), controls);
  g_assert_cmpuint (controls->len, >, 0);
  for (guint i = 0; i < controls->len; i++)
    if (GTK_IS_BUTTON (controls->pdata[i])
        && gtk_widget_compute_bounds (controls->pdata[i], GTK_WIDGET (window), &control))
      g_assert_false (graphene_rect_intersection (&covered, &control, NULL));
  return TRUE;
}

static void
assert_status (ElectorSimulation *simulation)
{
  GtkWidget *status = find_in_page (ELECTOR_TYPE_STATUS_VIEW);

  ui_fixture_wait_outlook (simulation, status);
  ui_fixture_assert_explained (window);
  ui_fixture_wait_outlook (simulation, status);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (status, "words")));
  g_assert_true (g_str_has_prefix (gtk_label_get_label (ui_fixture_get_child (status, "words")),
                                   elector_simulation_get_outlook (simulation)->detail)
                 || g_str_has_prefix (gtk_label_get_label (ui_fixture_get_child (status, "words")), "The cluster works."));
  ui_fixture_assert_whole_status (status);
}

static void
assert_rules (ElectorSimulation *simulation)
{
  if (elector_run_has_outlook (elector_simulation_get_run (simulation)))
    assert_status (simulation);
  else
    for (guint i = 0; i < 2; i++) /* as many as the status takes */
      ui_fixture_wait_frame (GTK_WIDGET (window));
  stage_fixture_assert_clear (elector_stage_get_scene (ELECTOR_STAGE (find_in_page (ELECTOR_TYPE_STAGE))));
  assert_labels_inside ();
  assert_log_tells_the_past (simulation);
  window_pixels_check (window);
}

static void
press_f9 (void)
{
  ui_fixture_act (window, "win.toggle-side-panel");
  for (guint i = 0; i < 3; i++) /* The panes, and then what folds in them, follow in the next frames. */
    ui_fixture_wait_frame (GTK_WIDGET (window));
}

static void
test_rules (void)
{
  guint n = read_number ("ELECTOR_TEST_ACTIONS", N_WATCHED_ACTIONS), n_toasts = 0;
  g_autoptr (GHashTable) places = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  ElectorSimulation *simulation;

  chance = g_rand_new_with_seed (read_number ("ELECTOR_TEST_SEED", 2));
  ui_fixture_ignore_warnings (harmless);
  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  open_window ();
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "simulate");
  simulation = ui_fixture_get_simulation (window);
  for (guint i = 0; i < n; i++)
    {
      const ElectorIntervention *last = elector_run_get_last (elector_simulation_get_run (simulation));
      gboolean could_redo = elector_player_can_redo (ELECTOR_PLAYER (simulation));
      guint position = elector_simulation_get_position (simulation);
      graphene_rect_t before = find_write_button ();
      gboolean starts = i % 12 == 0, toggles = i % 24 == 18 || i % 24 == 23;

      if (starts)
        start_anew (simulation, i / 12);
      else
        act_on_cluster (simulation);
      if (toggles)
        press_f9 ();
      g_test_message ("%u: %s, %u nodes, at %" G_GINT64_FORMAT " us", i, elector_simulation_get_state (simulation)->config->protocol->id,
                      elector_simulation_get_state (simulation)->config->n_nodes, elector_simulation_get_time (simulation));
      /* An intervention ends redo, and undo begins it. */
      if (!starts && last != elector_run_get_last (elector_simulation_get_run (simulation)) && !could_redo
          && !elector_player_can_redo (ELECTOR_PLAYER (simulation)))
        g_assert_cmpuint (elector_beat_get_last_record (elector_simulation_get_beat (simulation)), >=, position);
      assert_rules (simulation);
      assert_nodes_stay (simulation, places);
      n_toasts += assert_controls_uncovered ();
      if (i % 12 > 1 && !toggles)
        g_assert_cmpfloat (find_write_button ().origin.x, ==, before.origin.x);
    }
  g_assert_cmpuint (n_toasts, >, 0);
  close_windows ();
  g_rand_free (chance);
}

static void
assert_reopens (ElectorSimulation *simulation)
{
  g_autofree char *text = elector_run_file_format (elector_simulation_get_branches (simulation));
  g_autoptr (ElectorBranches) branches = elector_run_file_parse (text, -1, "saved", NULL);
  ElectorRun *run = elector_branch_get_run (elector_branches_get_current (branches));

  elector_run_advance (run, elector_simulation_get_time (simulation));
  g_assert_true (elector_run_is_faithful (run));
  for (guint i = 0; i < elector_simulation_get_position (simulation); i++)
    g_assert_cmpmem (elector_trace_get_record (elector_run_get_trace (run), i), sizeof (ElectorRecord),
                     elector_trace_get_record (elector_simulation_get_trace (simulation), i), sizeof (ElectorRecord));
}

/* Closing Setup releases the slider. */
static void
test_sliders (void)
{
  static const char *const algorithms[] = { "raft", "bully", "lease", "kraft", "ring", "kafka-partition" };
  ElectorSimulation *simulation;
  guint n_replays = 0;

  chance = g_rand_new_with_seed (read_number ("ELECTOR_TEST_SEED", 3));
  ui_fixture_ignore_warnings (harmless);
  open_window ();
  simulation = ui_fixture_get_simulation (window);
  for (guint i = 0; i < read_number ("ELECTOR_TEST_ACTIONS", 48); i++)
    {
      if (i % 8 == 0)
        gtk_widget_activate_action (GTK_WIDGET (window), "win.choose-algorithm", "s", algorithms[i / 8 % 6]);
      elector_simulation_set_playing (simulation, FALSE);
      act_on_cluster (simulation);
      toggle_setup ();
      ui_fixture_wait_frame (GTK_WIDGET (window));
      drag_slider ();
      toggle_setup ();
      n_replays += elector_setup_panel_is_replaying (ELECTOR_SETUP_PANEL (find_in_page (ELECTOR_TYPE_SETUP_PANEL)));
      while (elector_setup_panel_is_replaying (ELECTOR_SETUP_PANEL (find_in_page (ELECTOR_TYPE_SETUP_PANEL))))
        g_main_context_iteration (NULL, TRUE);
      elector_simulation_seek_time (simulation, elector_simulation_get_time (simulation) + ELECTOR_SEC);
      assert_reopens (simulation);
    }
  g_assert_cmpuint (n_replays, >, 5);
  close_windows ();
  g_rand_free (chance);
}

static void
choose_algorithm (void)
{
  static const char *const algorithms[] = { "raft", "bully", "ring" };

  gtk_widget_activate_action (GTK_WIDGET (window), "win.choose-algorithm", "s",
                              algorithms[choose (G_N_ELEMENTS (algorithms))]);
}

static void
go_back_or_forth (void)
{
  static const char *const actions[] = { "win.undo-run", "win.undo-run", "win.redo-run", "win.back" };

  gtk_widget_activate_action (GTK_WIDGET (window), actions[choose (G_N_ELEMENTS (actions))], NULL);
}

/* This user reads, changes and replaces the code in one window, and looks after each action. */
static void
test_code (void)
{
  static void (*const changes[]) (void) = { choose_algorithm, choose_algorithm, write_own_algorithm, start_assignment,
                                            go_back_or_forth, go_back_or_forth, edit_code, go_somewhere };
  guint n = read_number ("ELECTOR_TEST_ACTIONS", elector_test_scale (60)), n_seen = 0;

  chance = g_rand_new_with_seed (read_number ("ELECTOR_TEST_SEED", 4));
  ui_fixture_ignore_warnings (harmless);
  open_window ();
  gtk_window_set_default_size (GTK_WINDOW (window), 1280, 800);
  ui_fixture_wait_until (has_size, (int[]) { 1280, 800 });
  for (guint i = 0; i < n; i++)
    {
      elector_simulation_set_playing (ui_fixture_get_simulation (window), FALSE);
      scroll_code ();
      n_seen += window_pixels_check (window);
      changes[choose (G_N_ELEMENTS (changes))] ();
      n_seen += window_pixels_check (window);
    }
  g_assert_cmpuint (n_seen, >, n);
  close_windows ();
  g_rand_free (chance);
}

int
main (int argc, char **argv)
{
  g_autofree char *command = NULL;
  int status;

  ui_fixture_init (&argc, &argv);
  elector_simulation_set_default_clock (read_busy_clock);
  folder = g_dir_make_tmp ("elector-user.XXXXXX", NULL);
  g_test_add_func ("/rules", test_rules); /* first, because the other user changes the settings */
  g_test_add_func ("/sliders", test_sliders);
  g_test_add_func ("/code", test_code);
  g_test_add_func ("/random-user", test_random_user);
  status = g_test_run ();
  command = g_strdup_printf ("rm -r '%s'", folder);
  g_assert_true (g_spawn_command_line_sync (command, NULL, NULL, NULL, NULL));
  g_free (folder);
  return status;
}
