/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window with a large protocol that is registered at run time: tests/protocols/relay.h. */

#include "ui-fixture.h"
#include "ui/window/elector-window.h"

#define FAILURE "Relay failed on node 1: dropped baton 39"

static ElectorWindow *
open_relay (const char *rule)
{
  g_autofree char *text = g_strdup_printf (
      "[elector]\nversion=1\n[run]\nalgorithm=relay\nnodes=2\n[network]\ndelay=50ms\n[rules]\n%s=true\n", rule);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (text, -1, "relay", NULL);
  ElectorWindow *window = ui_fixture_open_window ();

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "simulate"));
  elector_simulation_set_scenario (ui_fixture_get_simulation (window), scenario);
  return window;
}

static void
test_timers (void)
{
  ElectorWindow *window = open_relay ("staggered");

  ui_fixture_act (window, "win.show-inspector");
  elector_simulation_seek_time (ui_fixture_get_simulation (window), 100 * ELECTOR_MSEC);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "hold-39"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The cursor stops at the failure. The banner shows it for as long as the cursor is there. */
static void
test_failure (void)
{
  ElectorWindow *window = open_relay ("fail");
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkRevealer *banner = ui_fixture_get_child (window, "error_bar");

  for (guint is_paced = 0; is_paced <= 1; is_paced++)
    {
      elector_simulation_seek_time (simulation, 9990 * ELECTOR_MSEC);
      g_assert_false (gtk_revealer_get_reveal_child (banner));
      g_object_set (simulation, "pace", is_paced ? 4.0 : 0.0, "playing", TRUE, NULL);
      ui_fixture_play_to_pause (simulation, GTK_WIDGET (window));
      g_assert_cmpint (elector_simulation_get_time (simulation), ==, 10 * ELECTOR_SEC);
      g_assert_true (gtk_revealer_get_reveal_child (banner));
    }
  elector_simulation_seek_time (simulation, 60 * ELECTOR_SEC);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 10 * ELECTOR_SEC);
  g_assert_true (g_str_has_suffix (gtk_label_get_label (ui_fixture_get_child (window, "error_text")), FAILURE));
  ui_fixture_act (window, "win.reset");
  g_assert_false (gtk_revealer_get_reveal_child (banner));
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
has_answer (gpointer window)
{
  return ui_fixture_find_label (window, "Unknown: the algorithm fails.") != NULL;
}

static void
test_model_checker (void)
{
  ElectorWindow *window = open_relay ("fail");
  GtkLabel *sentence = NULL;

  elector_simulation_seek_time (ui_fixture_get_simulation (window), 9600 * ELECTOR_MSEC);
  ui_fixture_act (window, "win.ask-from-here");
  ui_fixture_wait_until (has_answer, window);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  sentence = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), g_type_from_name ("ElectorQuestionView")),
                                   "sentence");
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (sentence)));
  g_assert_true (g_str_has_prefix (gtk_label_get_text (sentence), "Error after 4 steps: " FAILURE "\nStep 1: "));
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/relay-window/timers", test_timers);
  g_test_add_func ("/relay-window/failure", test_failure);
  g_test_add_func ("/relay-window/model-checker", test_model_checker);
  return g_test_run ();
}
