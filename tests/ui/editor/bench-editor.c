/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The time from the last key in the editor to the first painted frame with the new run. The target is 300 ms, of which
 * the editor waits 150 ms for further keys. Each run has a crash at 1 s, and the cursor at 20 s. */

#include "ui/views/code/elector-code-view.h"

#include "../ui-fixture.h"

#include <stdlib.h>
#include <time.h>

#define N_EDITS 15
#define TARGET_MSEC 300
#define PAUSE_MSEC 400

static int
compare (const void *one, const void *other)
{
  double a = *(const double *) one, b = *(const double *) other;

  return (a > b) - (a < b);
}

static gboolean
is_on_stage (gpointer editor)
{
  g_assert_null (elector_editor_get_problem (editor));
  return elector_editor_is_running_text (editor);
}

static void
set_cb (gpointer flag)
{
  *(gboolean *) flag = TRUE;
}

/* A user looks at the result before the next edit. */
static void
pause_editing (void)
{
  gboolean is_over = FALSE;

  g_timeout_add_once (PAUSE_MSEC, set_cb, &is_over);
  while (!is_over)
    g_main_context_iteration (NULL, TRUE);
}

/* Of the main thread. Unlike real time, it hardly depends on the load of the machine. */
static double
get_cpu_msec (void)
{
  struct timespec time;

  clock_gettime (CLOCK_THREAD_CPUTIME_ID, &time);
  return (double) time.tv_sec * 1e3 + (double) time.tv_nsec / 1e6;
}

/* Returns the median, in milliseconds. */
static double
measure (const char *algorithm)
{
  g_autofree char *text =
      g_strdup_printf ("[elector]\nversion=1\n[run]\nalgorithm=%s\nnodes=5\n[faults]\n1=1s crash 5\n", algorithm);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (text, -1, "bench", NULL);
  ElectorWindow *window = ui_fixture_open_window ();
  GtkWidget *panel = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "panel");
  GtkTextView *view = ui_fixture_get_child (ui_fixture_get_child (panel, "code"), "view");
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (view);
  double times[N_EDITS], cpu[N_EDITS], first, first_cpu;

  elector_window_show_scenario (window, scenario, 20 * ELECTOR_SEC, FALSE);
  ui_fixture_wait_mapped (GTK_WIDGET (view));
  gtk_widget_grab_focus (GTK_WIDGET (view));
  for (guint i = 0; i < N_EDITS; i++)
    {
      GtkTextIter end;
      gint64 start;

      pause_editing ();
      ui_fixture_wait_frame (GTK_WIDGET (window));
      cpu[i] = get_cpu_msec ();
      gtk_text_buffer_get_end_iter (buffer, &end);
      start = g_get_monotonic_time ();
      gtk_text_buffer_insert (buffer, &end, "#", -1);
      ui_fixture_wait_until (is_on_stage, elector_window_get_editor (window));
      ui_fixture_wait_frame (GTK_WIDGET (window));
      times[i] = (double) (g_get_monotonic_time () - start) / 1000;
      cpu[i] = get_cpu_msec () - cpu[i];
    }
  first = times[0];
  first_cpu = cpu[0];
  qsort (cpu, N_EDITS, sizeof *cpu, compare);
  qsort (times, N_EDITS, sizeof *times, compare);
  g_print ("%-6s last key to new run: median %.0f ms, worst %.0f ms, first edit %.0f ms\n", algorithm,
           times[N_EDITS / 2], times[N_EDITS - 1], first);
  g_print ("%-6s CPU time of the main thread: median %.0f ms, first edit %.0f ms\n", algorithm, cpu[N_EDITS / 2],
           first_cpu);
  ui_fixture_close (GTK_WINDOW (window));
  return times[N_EDITS / 2];
}

int
main (int argc, char **argv)
{
  static const char *const algorithms[] = { "bully", "ring", "raft" };
  gboolean is_fast = TRUE;

  ui_fixture_init (&argc, &argv);
  elector_simulation_set_default_clock (NULL);
  for (guint i = 0; i < G_N_ELEMENTS (algorithms); i++)
    is_fast &= measure (algorithms[i]) <= TARGET_MSEC;
  return is_fast ? EXIT_SUCCESS : EXIT_FAILURE;
}
