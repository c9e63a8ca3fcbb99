/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The CPU time of This Step: that of the main thread and of Python, until the view has its values. A second figure adds
 * the repaint of the window and all other threads, such as the outlook's. The run is Raft with five nodes, and a write
 * every 100 ms. */

#include "run-fixture.h"
#include "ui-fixture.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/code/code-view-private.h"

#include <time.h>

#define N_MOVES 200
#define STEP_MSEC_MAX 15
#define JUMP_MSEC_MAX 150
#define DURATION (600 * ELECTOR_SEC)

typedef struct
{
  GtkWidget *window;
  ElectorSimulation *simulation;
  ElectorCodeView *code;
  GRand *rand;
} Bench;

static int
compare (gconstpointer one, gconstpointer other)
{
  return *(const double *) one < *(const double *) other ? -1 : *(const double *) one > *(const double *) other;
}

static double
get_cpu_msec (Bench *self, clockid_t clock)
{
  struct timespec time;

  clock_gettime (clock, &time);
  return (double) time.tv_sec * 1e3 + (double) time.tv_nsec / 1e6
         + (double) elector_step_probe_get_cpu_time (self->code->probe) / 1e3;
}

/* Updates the view until it has its values, without a frame if Python replies at once. */
static void
update (Bench *self)
{
  elector_view_update (self->code);
  while (elector_step_probe_is_busy (self->code->probe))
    {
      g_main_context_iteration (NULL, FALSE);
      elector_view_update (self->code);
      g_usleep (500);
    }
  g_assert_no_error (elector_step_probe_get_error (self->code->probe));
}

/* Python's CPU time has a resolution of 10 ms, so the mean is more exact than any single time. */
static void
measure (Bench *self, const char *name, const char *action, int target)
{
  double times[N_MOVES];
  double total = 0;
  double begin = get_cpu_msec (self, CLOCK_PROCESS_CPUTIME_ID);

  for (guint i = 0; i < N_MOVES; i++)
    {
      double start = get_cpu_msec (self, CLOCK_THREAD_CPUTIME_ID);

      if (action != NULL)
        ui_fixture_act (self->window, action);
      else
        elector_simulation_seek_time (self->simulation, g_rand_int_range (self->rand, 0, DURATION));
      update (self);
      times[i] = get_cpu_msec (self, CLOCK_THREAD_CPUTIME_ID) - start;
      total += times[i];
      ui_fixture_wait_frame (self->window);
    }
  qsort (times, N_MOVES, sizeof *times, compare);
  g_print ("%s: mean %.1f ms, maximum %.0f ms (target: %d ms); with the repaint and all threads, mean %.0f ms\n", name,
           total / N_MOVES, times[N_MOVES - 1], target,
           (get_cpu_msec (self, CLOCK_PROCESS_CPUTIME_ID) - begin) / N_MOVES);
}

int
main (int argc, char **argv)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);
  Bench self = { .rand = rand };
  double start = 0;

  ui_fixture_init (&argc, &argv);
  self.window = GTK_WIDGET (ui_fixture_open_window ());
  self.simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (self.window));
  self.code = elector_side_panel_get_code (ELECTOR_SIDE_PANEL (ui_fixture_find (self.window, ELECTOR_TYPE_SIDE_PANEL)));
  scenario = run_fixture_make ("[run]\nalgorithm=raft\n[faults]\n1=0s writes 100ms\n2=3s crash leader\n");
  elector_simulation_set_scenario (self.simulation, scenario);
  elector_simulation_seek_time (self.simulation, 3 * ELECTOR_SEC);
  ui_fixture_act (self.window, "win.step-forward");
  ui_fixture_wait_frame (self.window);
  update (&self);
  measure (&self, "A step forward, in a failover", "win.step-forward", STEP_MSEC_MAX);
  measure (&self, "A step back, in a failover", "win.step-back", STEP_MSEC_MAX);

  elector_run_advance (elector_simulation_get_run (self.simulation), DURATION);
  start = get_cpu_msec (&self, CLOCK_THREAD_CPUTIME_ID);
  elector_simulation_seek_time (self.simulation, DURATION);
  update (&self);
  g_print ("The first jump to minute 10, once the run is simulated: %.0f ms (target: %d ms)\n",
           get_cpu_msec (&self, CLOCK_THREAD_CPUTIME_ID) - start, JUMP_MSEC_MAX);
  measure (&self, "A step forward, at minute 10", "win.step-forward", STEP_MSEC_MAX);
  measure (&self, "A step back, at minute 10", "win.step-back", STEP_MSEC_MAX);
  measure (&self, "A random jump", NULL, JUMP_MSEC_MAX);
  ui_fixture_close (GTK_WINDOW (self.window));
  return 0;
}
