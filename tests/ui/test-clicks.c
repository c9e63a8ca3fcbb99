/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Clicks of the real pointer, through the X server. ELECTOR_TEST_ACTIONS is the number of clicks of the tour. */

#include "real-input.h"
#include "ui-fixture.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/controls/elector-troubles.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/widgets/helpers.h"

typedef struct
{
  GtkWidget *window;
  ElectorSimulation *simulation;
  GtkWidget *bar;
  guint n_clicks;
  guint n_lost;
} Fixture;

static void
settle (Fixture *self)
{
  for (guint i = 0; i < 3; i++)
    ui_fixture_wait_frame (self->window);
}

static void
point_at (Fixture *self, GtkWidget *widget)
{
  g_autofree char *move = real_input_format_move (widget);

  real_input_send (self->window, move);
}

static void
show_step (Fixture *self, const char *lesson, guint step)
{
  g_assert_true (gtk_widget_activate_action (self->window, "win.show-lesson-step", "(su)", lesson, step - 1));
  settle (self);
}

static GtkWidget *
get_answer (Fixture *self)
{
  return gtk_widget_get_first_child (ui_fixture_get_child (self->bar, "answers"));
}

static GtkWidget *
get_node (Fixture *self)
{
  return ui_fixture_find (ui_fixture_get_child (self->window, "simulate"), ELECTOR_TYPE_NODE_DISC);
}

static gboolean
is_node_up (Fixture *self)
{
  return elector_status_is_up (&elector_simulation_get_state (self->simulation)->nodes[0].status);
}

static void
set_up (Fixture *self, gconstpointer data)
{
  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  g_settings_set_int (elector_settings_get (), "window-width", 1260);
  g_settings_set_int (elector_settings_get (), "window-height", 780);
  self->window = GTK_WIDGET (ui_fixture_open_window ());
  self->simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (self->window));
  self->bar = ui_fixture_find (self->window, ELECTOR_TYPE_LESSON_BAR);
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  ui_fixture_close (GTK_WINDOW (self->window));
}

/* The answers disappear and come back under the pointer. */
static void
test_resting_on_answer (Fixture *self, gconstpointer data)
{
  show_step (self, "split-brain-and-terms", 4);
  point_at (self, get_answer (self));
  show_step (self, "split-brain-and-terms", 1);
  real_input_send (self->window, "mousemove_relative 1 0");
  show_step (self, "split-brain-and-terms", 4);
  real_input_send (self->window, "click 1");
  g_assert_false (gtk_widget_is_sensitive (get_answer (self)));
}

/* The number of nodes changes twice under the pointer. */
static void
test_resting_on_node (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorScenario) five = g_object_ref (elector_simulation_get_scenario (self->simulation));
  g_autoptr (ElectorScenario) two = elector_scenario_new_standard (elector_scenario_get_config (five)->protocol, 2, 1);

  settle (self);
  point_at (self, get_node (self));
  elector_simulation_set_scenario (self->simulation, two);
  settle (self);
  elector_simulation_set_scenario (self->simulation, five);
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  settle (self);
  g_assert_true (is_node_up (self));
  real_input_send (self->window, "click 1");
  g_assert_false (is_node_up (self));
}

static void
count_cb (guint *n)
{
  ++*n;
}

static gboolean
release_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  g_assert_true (g_spawn_command_line_sync ("xdotool mouseup 1", NULL, NULL, NULL, NULL));
  return FALSE;
}

/* The button is released just before GDK asks for the pointer after a layout, as happens on a busy machine. */
static void
test_layout_during_click (Fixture *self, gconstpointer data)
{
  GtkWidget *button = NULL;
  guint n = 0;

  show_step (self, "split-brain-and-terms", 11);
  button = ui_fixture_get_child (self->bar, "back");
  point_at (self, button);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (count_cb), &n);
  real_input_send (self->window, "mousedown 1");
  ui_fixture_wait_asleep ();
  g_signal_add_emission_hook (g_signal_lookup ("flush-events", GDK_TYPE_FRAME_CLOCK), 0, release_cb, NULL, NULL);
  gtk_widget_queue_resize (self->window);
  settle (self);
  real_input_send (self->window, "sleep 0");
  g_assert_cmpuint (n, ==, 1);
}

/* GTK's own motion event after a layout does not end the low-power mode, but a real one does. */
static void
test_layout_is_no_input (Fixture *self, gconstpointer data)
{
  g_assert_true (gtk_widget_activate_action (self->window, "win.show-page", "s", "simulate"));
  elector_simulation_set_playing (self->simulation, FALSE);
  settle (self);
  point_at (self, get_node (self));
  elector_simulation_set_low_power (self->simulation, TRUE);
  gtk_widget_queue_resize (self->window);
  real_input_send (self->window, "sleep 0");
  g_assert_true (elector_simulation_get_low_power (self->simulation));
  real_input_send (self->window, "mousemove_relative 1 0");
  g_assert_false (elector_simulation_get_low_power (self->simulation));
}

/* --- A tour of all kinds of control --- */

/* Clicks a widget, and holds the button for 0 to 90 ms. */
static void
click (Fixture *self, GtkWidget *widget)
{
  g_autofree char *move = real_input_format_move (widget);
  g_autofree char *command = g_strdup_printf ("%s mousedown 1 sleep 0.0%u mouseup 1", move, self->n_clicks % 4 * 3);

  real_input_send (self->window, command);
}

static gboolean
count_click (Fixture *self, const char *kind, gboolean has_arrived)
{
  self->n_clicks++;
  self->n_lost += has_arrived ? 0 : 1;
  if (!has_arrived)
    g_test_message ("click %u was lost: %s", self->n_clicks, kind);
  return has_arrived;
}

/* Clicks the button or the menu item that contains a widget. Returns whether the click has arrived. */
static gboolean
click_button (Fixture *self, const char *kind, GtkWidget *widget)
{
  g_autoptr (GtkWidget) button = NULL;
  guint n = 0;

  while (g_signal_lookup ("clicked", G_OBJECT_TYPE (widget)) == 0)
    widget = gtk_widget_get_parent (widget);
  button = g_object_ref (widget);
  g_signal_connect_swapped (button, "clicked", G_CALLBACK (count_cb), &n);
  click (self, button);
  g_signal_handlers_disconnect_by_data (button, &n);
  return count_click (self, kind, n == 1);
}

static void
tour_simulate (Fixture *self)
{
  static const char *const tabs[] = { "Learn", "Showdown", "Simulate" };
  GtkMenuButton *menu = ui_fixture_get_child (self->window, "menu_button");

  ui_fixture_act (self->window, "win.new");
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  elector_simulation_set_playing (self->simulation, TRUE);
  settle (self);
  click (self, get_node (self));
  count_click (self, "node", !is_node_up (self));
  click_button (self, "Partition",
                real_input_find_text (ui_fixture_find (self->window, ELECTOR_TYPE_TROUBLES), "Partition"));
  if (click_button (self, "menu", gtk_widget_get_first_child (GTK_WIDGET (menu))))
    {
      ui_fixture_wait_mapped (GTK_WIDGET (gtk_menu_button_get_popover (menu)));
      settle (self);
      click_button (self, "submenu", real_input_find_text (GTK_WIDGET (menu), "Edit"));
      settle (self);
      click_button (self, "menu item", real_input_find_text (GTK_WIDGET (menu), "Undo"));
      gtk_menu_button_popdown (menu);
    }
  for (guint i = 0; i < G_N_ELEMENTS (tabs); i++)
    click_button (self, tabs[i], real_input_find_text (ui_fixture_get_child (self->window, "switcher"), tabs[i]));
}

static void
test_tour (Fixture *self, gconstpointer data)
{
  const char *wanted = g_getenv ("ELECTOR_TEST_ACTIONS");

  do
    {
      tour_simulate (self);
      show_step (self, "split-brain-and-terms", 7);
      if (click_button (self, "answer", get_answer (self)))
        for (guint i = 0; i < 2 && gtk_widget_is_sensitive (ui_fixture_get_child (self->bar, "next")); i++)
          click_button (self, "Continue", ui_fixture_get_child (self->bar, "next"));
    }
  while (wanted != NULL && self->n_clicks < g_ascii_strtoull (wanted, NULL, 10));
  g_test_message ("%u of %u clicks were lost", self->n_lost, self->n_clicks);
  g_assert_cmpuint (self->n_lost, ==, 0);
}

int
main (int argc, char *argv[])
{
  if (real_input_skip_if_missing ())
    return 0;
  ui_fixture_init (&argc, &argv);
  if (g_getenv ("ELECTOR_TEST_ACTIONS") != NULL)
    elector_simulation_set_default_clock (NULL); /* The campaign clicks while the run moves in real time. */
  g_test_add ("/clicks/resting-on-answer", Fixture, NULL, set_up, test_resting_on_answer, tear_down);
  g_test_add ("/clicks/resting-on-node", Fixture, NULL, set_up, test_resting_on_node, tear_down);
  g_test_add ("/clicks/layout-during-click", Fixture, NULL, set_up, test_layout_during_click, tear_down);
  g_test_add ("/clicks/layout-is-no-input", Fixture, NULL, set_up, test_layout_is_no_input, tear_down);
  g_test_add ("/clicks/tour", Fixture, NULL, set_up, test_tour, tear_down);
  return g_test_run ();
}
