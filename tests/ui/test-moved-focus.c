/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Parts of Simulate move to another parent when the layout changes. The keyboard focus goes with them. */

#include "ui-fixture.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/widgets/helpers.h"

#define WIDE 1280
#define MEDIUM 1000
#define NARROW 400
#define HEIGHT 800

/* A switch between two layouts. */
typedef struct
{
  void (*set) (ElectorWindow *window, gboolean on);
  gboolean takes_focus;
} Change;

/* The panes, and then what folds in them, follow in the next frames. */
static void
wait_layout (ElectorWindow *window)
{
  for (guint i = 0; i < 3; i++)
    ui_fixture_wait_frame (GTK_WIDGET (window));
}

static gboolean
is_narrow (gpointer window)
{
  return gdk_surface_get_width (gtk_native_get_surface (window)) == NARROW;
}

static gboolean
is_wide (gpointer window)
{
  return gdk_surface_get_width (gtk_native_get_surface (window)) == WIDE;
}

static void
set_narrow (ElectorWindow *window, gboolean on)
{
  gtk_window_set_default_size (GTK_WINDOW (window), on ? NARROW : WIDE, HEIGHT);
  ui_fixture_wait_until (on ? is_narrow : is_wide, window);
}

static gboolean
runs_program (gpointer window)
{
  return elector_simulation_get_state (ui_fixture_get_simulation (window))->config->protocol->script != NULL;
}

static void
set_own_program (ElectorWindow *window, gboolean on)
{
  if (on)
    {
      ui_fixture_act (window, "win.new-algorithm");
      ui_fixture_wait_until (runs_program, window);
    }
  else
    g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.choose-algorithm", "s", "bully"));
  elector_simulation_set_playing (ui_fixture_get_simulation (window), FALSE);
}

static void
set_presented (ElectorWindow *window, gboolean on)
{
  ui_fixture_act (window, "win.hall");
}

/* A button with an action is the hard case, because it is insensitive for a moment while it moves. */
static void
collect_action_buttons (GtkWidget *widget, GPtrArray *found)
{
  if (!gtk_widget_get_mapped (widget) || !gtk_widget_is_sensitive (widget))
    return;
  if (GTK_IS_BUTTON (widget) && gtk_actionable_get_action_name (GTK_ACTIONABLE (widget)) != NULL)
    g_ptr_array_add (found, g_object_ref (widget));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    collect_action_buttons (child, found);
}

static ElectorWindow *
open_window (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "simulate"));
  set_narrow (window, FALSE);
  wait_layout (window);
  return window;
}

/* Whichever button has the focus, a change of the layout leaves the focus there, or on another widget that is shown. */
static void
test_every_button (gconstpointer data)
{
  const Change *change = data;
  ElectorWindow *window = open_window ();
  g_autoptr (GPtrArray) buttons = g_ptr_array_new_with_free_func (g_object_unref);
  guint n_tried = 0;

  g_settings_set_boolean (elector_settings_get (), "show-inspector", TRUE);
  wait_layout (window);
  collect_action_buttons (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIMULATE_PAGE), buttons);
  for (guint i = 0; i < buttons->len; i++)
    {
      GtkWidget *focus = NULL;

      g_settings_set_boolean (elector_settings_get (), "show-inspector", TRUE);
      if (!gtk_widget_get_mapped (buttons->pdata[i]) || !gtk_widget_grab_focus (buttons->pdata[i]))
        continue;
      g_test_message ("%s", gtk_actionable_get_action_name (buttons->pdata[i]));
      n_tried++;
      change->set (window, TRUE);
      wait_layout (window);
      focus = gtk_root_get_focus (GTK_ROOT (window));
      g_assert_true (focus == NULL || gtk_widget_get_mapped (focus));
      if (gtk_widget_get_mapped (buttons->pdata[i]) && !change->takes_focus)
        g_assert_true (focus == buttons->pdata[i]);
      change->set (window, FALSE);
      wait_layout (window);
    }
  g_assert_cmpuint (n_tried, >, 3);
  ui_fixture_close (GTK_WINDOW (window));
  g_settings_reset (elector_settings_get (), "show-inspector");
}

/* A narrow page has a lesson's buttons at its lower edge. */
static void
test_lesson_buttons (void)
{
  ElectorWindow *window = open_window ();
  GtkWidget *bar = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_LESSON_BAR);
  GtkWidget *buttons = elector_lesson_bar_get_buttons (ELECTOR_LESSON_BAR (bar));
  GtkWidget *wide_slot = gtk_widget_get_parent (buttons);
  GtkWidget *focus = NULL;

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.start-lesson", "s", "why-a-leader"));
  wait_layout (window);
  gtk_root_set_focus (GTK_ROOT (window), NULL);
  g_assert_true (gtk_widget_child_focus (buttons, GTK_DIR_TAB_BACKWARD));
  focus = gtk_root_get_focus (GTK_ROOT (window));
  set_narrow (window, TRUE);
  wait_layout (window);
  g_assert_true (gtk_widget_get_parent (buttons) != wide_slot);
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
is_medium (gpointer window)
{
  return gdk_surface_get_width (gtk_native_get_surface (window)) == MEDIUM;
}

/* A wide page has a column for an assignment's tabs. The open tab is shown only after all tabs have moved. */
static void
test_assignment_tab (void)
{
  ElectorWindow *window = open_window ();
  GtkWidget *tab = NULL, *wide_stack = NULL, *focus = NULL;

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.start-assignment", "s", "bully"));
  ui_fixture_wait_until (runs_program, window);
  wait_layout (window);
  tab = g_object_get_data (g_object_get_data (G_OBJECT (window), "coursework"), "task");
  wide_stack = gtk_widget_get_parent (tab);
  g_assert_true (gtk_widget_child_focus (tab, GTK_DIR_TAB_BACKWARD));
  focus = gtk_root_get_focus (GTK_ROOT (window));
  gtk_window_set_default_size (GTK_WINDOW (window), MEDIUM, HEIGHT);
  ui_fixture_wait_until (is_medium, window);
  wait_layout (window);
  g_assert_true (gtk_widget_get_parent (tab) != wide_stack);
  g_assert_true (gtk_widget_get_mapped (focus));
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);
  set_narrow (window, FALSE);
  wait_layout (window);
  g_assert_true (gtk_widget_get_parent (tab) == wide_stack);
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  static const Change changes[] = { { set_narrow, FALSE }, { set_own_program, TRUE }, { set_presented, FALSE } };

  ui_fixture_init (&argc, &argv);
  g_test_add_data_func ("/moved-focus/narrow", &changes[0], test_every_button);
  g_test_add_data_func ("/moved-focus/own-program", &changes[1], test_every_button);
  g_test_add_data_func ("/moved-focus/presentation", &changes[2], test_every_button);
  g_test_add_func ("/moved-focus/lesson-buttons", test_lesson_buttons);
  g_test_add_func ("/moved-focus/assignment-tab", test_assignment_tab);
  return g_test_run ();
}
