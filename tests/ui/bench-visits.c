/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The CPU time of Back, and the memory of a window after many changes and visits. The user's run is ten minutes of
 * Raft with five nodes. Its last action is at its end, so each change replays all of it. */

#include "session/fault-tools.h"
#include "ui-fixture.h"

#include <sys/resource.h>

#define N_ROUNDS 500
#define BACK_MSEC_MAX 100
#define MEMORY_MB_MAX 300

static int
compare (gconstpointer one, gconstpointer other)
{
  return *(const double *) one < *(const double *) other ? -1 : *(const double *) one > *(const double *) other;
}

static void
report (const char *name, double *times)
{
  qsort (times, N_ROUNDS, sizeof *times, compare);
  g_print ("%s: median %.0f ms, maximum %.0f ms (target: %d ms)\n", name, times[N_ROUNDS / 2], times[N_ROUNDS - 1],
           BACK_MSEC_MAX);
}

static void
visit (GtkWidget *window, guint round)
{
  if (round % 2 == 0)
    gtk_widget_activate_action (window, "win.start-lesson", "s", "raft-election");
  else
    gtk_widget_activate_action (window, "win.show-moment", "(sxb)", "cascade", (gint64) 20 * ELECTOR_SEC, FALSE);
  ui_fixture_wait_frame (window);
}

int
main (int argc, char **argv)
{
  GtkWidget *window = NULL;
  ElectorSimulation *simulation = NULL;
  double times[N_ROUNDS];
  double painted[N_ROUNDS];
  struct rusage usage;

  ui_fixture_init (&argc, &argv);
  window = GTK_WIDGET (ui_fixture_open_window ());
  simulation = elector_window_get_simulation (ELECTOR_WINDOW (window));
  gtk_widget_activate_action (window, "win.choose-algorithm", "s", "raft");
  elector_simulation_seek_time (simulation, 600 * ELECTOR_SEC);
  ui_fixture_do (simulation, "crash 1");
  for (guint i = 0; i < N_ROUNDS; i++)
    {
      ElectorScenarioParts parts;
      double start = 0;

      elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (simulation));
      parts.seed++;
      elector_tools_repeat_with (simulation, &parts);
      ui_fixture_wait_frame (window);
      visit (window, i);
      start = ui_fixture_get_cpu_msec ();
      ui_fixture_act (window, "win.back");
      times[i] = ui_fixture_get_cpu_msec () - start;
      ui_fixture_wait_frame (window);
      painted[i] = ui_fixture_get_cpu_msec () - start;
      g_assert_cmpint (elector_simulation_get_time (simulation), ==, 600 * ELECTOR_SEC);
    }
  report ("Back", times);
  report ("Back, until the window is repainted and idle", painted);
  getrusage (RUSAGE_SELF, &usage);
  g_print ("Peak memory after %d changes and visits: %ld MB (target: %d MB)\n", 2 * N_ROUNDS,
           usage.ru_maxrss * 1024 / 1000000, MEMORY_MB_MAX);
  ui_fixture_close (GTK_WINDOW (window));
  return 0;
}
