/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a frame of the stage costs while a run plays, in milliseconds of processor time of the whole process; and
 * how soon a click is answered. */

#include "outlook/outlook.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/views/stage/elector-stage.h"

#include "run-fixture.h"
#include "ui-fixture.h"

#include <stdlib.h>

#define N_FRAMES 600

static gint64
bench_clock (gpointer user_data)
{
  return *(gint64 *) user_data;
}

static int
compare (gconstpointer a, gconstpointer b)
{
  double one = *(const double *) a, other = *(const double *) b;

  return one < other ? -1 : one > other;
}

static void
bench (const char *text, double speed)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  GtkWidget *stage = g_object_new (ELECTOR_TYPE_STAGE, "simulation", simulation, NULL);
  GtkWidget *window = ui_fixture_show (stage, 800, 500);
  double frames[N_FRAMES], sum = 0;
  gint64 clock = 0;

  elector_simulation_set_clock (simulation, bench_clock, &clock);
  elector_simulation_set_speed (simulation, speed);
  elector_simulation_set_playing (simulation, TRUE);
  for (guint i = 0; i < N_FRAMES; i++)
    {
      double begin = ui_fixture_get_cpu_msec ();

      clock += 16667;
      elector_simulation_update (simulation);
      ui_fixture_wait_frame (stage);
      frames[i] = ui_fixture_get_cpu_msec () - begin;
      sum += frames[i];
    }
  qsort (frames, N_FRAMES, sizeof frames[0], compare);
  g_print ("%u nodes at %g x: mean %.2f, median %.2f, 99%% %.2f ms a frame\n",
           elector_scenario_get_config (scenario)->n_nodes, speed, sum / N_FRAMES, frames[N_FRAMES / 2],
           frames[N_FRAMES * 99 / 100]);
  ui_fixture_close (GTK_WINDOW (window));
}

/* The elapsed time from a click on the leader until a frame has shown the crash, and until one has shown the outlook. */
static void
bench_click (const char *algorithm, guint n_down)
{
  g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\nnodes=50\n", algorithm);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkWidget *stage = ui_fixture_find (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIMULATE_PAGE), ELECTOR_TYPE_STAGE);
  ElectorNodeId leader;
  gint64 begin, shown;

  elector_simulation_set_scenario (simulation, scenario);
  elector_simulation_seek_time (simulation, 30 * ELECTOR_SEC);
  g_assert_cmpuint (elector_state_find_leaders (elector_simulation_get_state (simulation), &leader, 1), ==, 1);
  for (guint i = 1; i <= n_down; i++)
    elector_simulation_toggle_crash (simulation, (ElectorNodeId) ((leader + i - 1) % 50 + 1));
  ui_fixture_wait_outlook (simulation, stage);
  begin = g_get_monotonic_time ();
  gtk_widget_activate_action (stage, "stage.tool", "(su)", "toggle-crash", (guint) leader);
  ui_fixture_wait_frame (stage);
  shown = g_get_monotonic_time ();
  ui_fixture_wait_outlook (simulation, stage);
  g_print ("%s, 50 nodes, %u down: the click shows after %.0f ms, and its outlook after %.0f ms: %s\n", algorithm,
           n_down + 1, (double) (shown - begin) / 1000, (double) (g_get_monotonic_time () - begin) / 1000,
           elector_simulation_get_outlook (simulation)->text);
  ui_fixture_close (GTK_WINDOW (window));
}

/* The elapsed time from a fault that makes five nodes unstable until a frame has shown the state, and the remedies. */
static void
bench_loss (const char *algorithm)
{
  g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=%s\n", algorithm);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  gint64 begin, shown;

  elector_simulation_set_scenario (simulation, scenario);
  elector_simulation_seek_time (simulation, 30 * ELECTOR_SEC);
  ui_fixture_wait_outlook (simulation, GTK_WIDGET (window));
  begin = g_get_monotonic_time ();
  ui_fixture_do (simulation, "loss 50%");
  while (elector_simulation_get_outlook (simulation) == NULL)
    g_main_context_iteration (NULL, TRUE);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  shown = g_get_monotonic_time ();
  ui_fixture_wait_outlook (simulation, GTK_WIDGET (window));
  g_print ("%s, 5 nodes, 50 %% loss: the state shows after %.0f ms, and the remedies after %.0f ms\n", algorithm,
           (double) (shown - begin) / 1000, (double) (g_get_monotonic_time () - begin) / 1000);
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  elector_simulation_set_default_clock (NULL);
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, NULL);
  for (guint n_down = 0; n_down < 50; n_down += 29)
    for (const char *const *algorithm = (const char *[]) { "bully", "raft", "ring", "lease", "kraft", NULL }; *algorithm != NULL; algorithm++)
      {
        bench_click (*algorithm, n_down);
        if (n_down == 0)
          bench_loss (*algorithm);
      }
  bench ("[run]\nnodes=5\n[faults]\n1=500ms crash 5\n", 0.1);
  bench ("[run]\nnodes=5\n[faults]\n1=500ms crash 5\n", 1);
  bench ("[run]\nnodes=50\n[faults]\n1=500ms crash 50\n", 0.1);
  bench ("[run]\nnodes=50\n[faults]\n1=500ms crash 50\n", 1);
  return 0;
}
