/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What is done to a run that is watched, and taken back. */

#include "run-fixture.h"

#include "trace/elector-log.h"
#include "session/elector-simulation.h"

static gint64
fake_clock (gpointer user_data)
{
  return *(gint64 *) user_data;
}

static void
count_cb (guint *count)
{
  (*count)++;
}

static GArray *
copy_records (ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);

  return run_fixture_copy_records (trace, elector_trace_get_length (trace));
}

static ElectorCondition
get_condition (ElectorSimulation *simulation, ElectorNodeId node)
{
  return (ElectorCondition) elector_state_get_node (elector_simulation_get_state (simulation), node)->status.condition;
}

/* At the end, an intervention is part of the run, and no branch. */
static void
test_at_end (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint length;

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_assert_true (elector_simulation_is_at_end (simulation));
  length = elector_trace_get_length (trace);
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  g_assert_true (elector_simulation_get_trace (simulation) == trace);
  g_assert_cmpuint (elector_trace_get_length (trace), >, length);
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, elector_trace_get_length (trace));
  g_assert_cmpint (elector_trace_get_record (trace, length)->kind, ==, ELECTOR_RECORD_CRASH);
  g_assert_cmpint (elector_trace_get_record (trace, length)->time, ==, ELECTOR_SEC);
  g_assert_cmpint (get_condition (simulation, 5), ==, ELECTOR_CONDITION_CRASHED);
  g_assert_cmpuint (elector_branches_get_n (elector_simulation_get_branches (simulation)), ==, 1);
  g_assert_true (elector_simulation_is_at_end (simulation));

  length = elector_trace_get_length (trace);
  g_assert_false (run_fixture_intervene (simulation, "crash 5"));
  g_assert_cmpuint (elector_trace_get_length (trace), ==, length);
}

/* Done at the same place, it is the same run, whether that place was the end or already past. */
static void
test_past_is_end (void)
{
  static const char *const faults[] = { "crash 5", "pause 5", "campaign 2", "partition 1,2|3,4,5",
                                        "resume 3", "recover 4" };

  for (guint64 seed = 1; seed <= 25; seed++)
    for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
      {
        g_autoptr (ElectorScenario) scenario = run_fixture_make_random (seed, 5, 4 * ELECTOR_SEC);
        g_autoptr (ElectorSimulation) at_end = elector_simulation_new (scenario);
        g_autoptr (ElectorSimulation) in_past = elector_simulation_new (scenario);
        ElectorTime time = 300 * ELECTOR_MSEC + (ElectorTime) (seed * 97013);
        gboolean happened;

        g_test_message ("seed %" G_GUINT64_FORMAT ", %s", seed, faults[i]);
        elector_simulation_seek_time (at_end, time);
        happened = run_fixture_intervene (at_end, faults[i]);
        elector_simulation_seek_time (in_past, 4 * ELECTOR_SEC);
        elector_simulation_seek_time (in_past, time);
        g_assert_cmpint (run_fixture_intervene (in_past, faults[i]), ==, happened);
        g_assert_cmpint (elector_player_can_undo (ELECTOR_PLAYER (in_past)), ==, happened);
        elector_simulation_seek_time (at_end, 5 * ELECTOR_SEC);
        elector_simulation_seek_time (in_past, 5 * ELECTOR_SEC);
        run_fixture_assert_same_traces (elector_simulation_get_trace (in_past),
                                           elector_simulation_get_trace (at_end));
      }
}

static void
test_undo (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[faults]\n1=1s crash 5\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (GArray) before = NULL, kept = NULL;
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint n_traces = 0, n_undos = 0, position;
  ElectorTime time = 1234567;

  g_signal_connect_swapped (simulation, "notify::trace", G_CALLBACK (count_cb), &n_traces);
  g_signal_connect_swapped (simulation, "notify::can-undo", G_CALLBACK (count_cb), &n_undos);
  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  before = copy_records (simulation);
  elector_simulation_seek_time (simulation, time);
  position = elector_simulation_get_position (simulation);
  kept = run_fixture_copy_records (trace, position);

  g_assert_true (run_fixture_intervene (simulation, "crash 4"));
  g_assert_false (elector_simulation_get_trace (simulation) == trace);
  g_assert_true (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  g_assert_cmpuint (n_traces, ==, 1);
  g_assert_cmpuint (n_undos, ==, 1);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, time);
  run_fixture_assert_records (elector_simulation_get_trace (simulation), kept);
  g_assert_cmpint (elector_trace_get_record (elector_simulation_get_trace (simulation), position)->kind, ==,
                   ELECTOR_RECORD_CRASH);
  g_assert_true (elector_simulation_is_at_end (simulation));
  g_assert_cmpint (get_condition (simulation, 4), ==, ELECTOR_CONDITION_CRASHED);
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);

  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_true (elector_simulation_get_trace (simulation) == trace);
  g_assert_false (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  g_assert_true (elector_player_can_redo (ELECTOR_PLAYER (simulation)));
  g_assert_cmpuint (n_undos, ==, 2);
  g_assert_cmpuint (elector_trace_get_length (trace), ==, before->len);
  run_fixture_assert_records (trace, before);
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, position);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, time);
  g_assert_cmpint (get_condition (simulation, 4), ==, ELECTOR_CONDITION_UP);

  /* And the other one back again, where it was. */
  elector_player_redo (ELECTOR_PLAYER (simulation));
  g_assert_false (elector_simulation_get_trace (simulation) == trace);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2 * ELECTOR_SEC);
  g_assert_cmpint (get_condition (simulation, 4), ==, ELECTOR_CONDITION_CRASHED);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_true (elector_simulation_get_trace (simulation) == trace);
}

/* Another scenario replaces the run as well, and undo brings back both. */
static void
test_scenario (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorScenario) other = run_fixture_make ("[run]\nnodes=9\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  g_assert_false (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  elector_simulation_set_scenario (simulation, other);
  g_assert_false (elector_player_can_step_back (ELECTOR_PLAYER (simulation)));
  g_assert_cmpuint (g_list_model_get_n_items (elector_simulation_get_nodes (simulation)), ==, 9);

  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_true (elector_simulation_get_scenario (simulation) == scenario);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
  g_assert_cmpuint (g_list_model_get_n_items (elector_simulation_get_nodes (simulation)), ==, 5);
  while (elector_player_can_step_back (ELECTOR_PLAYER (simulation)))
    elector_player_step_back (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==,
                    elector_run_get_start (elector_simulation_get_run (simulation)));
  g_assert_cmpint (get_condition (simulation, 5), ==, ELECTOR_CONDITION_UP);
}

/* An intervention that changes nothing replaces nothing. */
static void
test_nothing (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);

  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_assert_false (run_fixture_intervene (simulation, "recover 4"));
  g_assert_true (elector_simulation_get_trace (simulation) == trace);
  g_assert_false (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
}

static void
test_reset (void)
{
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (GArray) before = NULL;
  ElectorTrace *trace;
  guint start = elector_simulation_get_position (simulation), position, n_backs = 0;

  elector_simulation_set_clock (simulation, fake_clock, &clock);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  before = copy_records (simulation);
  trace = elector_simulation_get_trace (simulation);
  position = elector_simulation_get_position (simulation);
  elector_simulation_set_playing (simulation, TRUE);
  g_signal_connect_swapped (simulation, "notify::can-step-back", G_CALLBACK (count_cb), &n_backs);

  elector_player_reset (ELECTOR_PLAYER (simulation));
  g_assert_false (elector_simulation_get_playing (simulation));
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, start);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  g_assert_false (elector_player_can_step_back (ELECTOR_PLAYER (simulation)));
  g_assert_cmpuint (n_backs, ==, 1);
  g_assert_cmpuint (elector_trace_get_length (elector_simulation_get_trace (simulation)), ==, start);
  g_assert_true (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  elector_simulation_seek_time (simulation, ELECTOR_SEC + 1);
  g_assert_cmpint (get_condition (simulation, 5), ==, ELECTOR_CONDITION_UP);

  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_true (elector_simulation_get_trace (simulation) == trace);
  run_fixture_assert_records (trace, before);
  g_assert_cmpuint (elector_trace_get_length (trace), ==, before->len);
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, position);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2 * ELECTOR_SEC);
  g_assert_true (elector_player_can_step_back (ELECTOR_PLAYER (simulation)));
}

/* A click: up crashes, down recovers, paused resumes. */
static void
test_toggle_crash (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_assert_true (elector_simulation_toggle_crash (simulation, 3));
  g_assert_cmpint (get_condition (simulation, 3), ==, ELECTOR_CONDITION_CRASHED);
  g_assert_true (elector_simulation_toggle_crash (simulation, 3));
  g_assert_cmpint (get_condition (simulation, 3), ==, ELECTOR_CONDITION_UP);
  g_assert_true (run_fixture_intervene (simulation, "pause 3"));
  g_assert_cmpint (get_condition (simulation, 3), ==, ELECTOR_CONDITION_PAUSED);
  g_assert_true (elector_simulation_toggle_crash (simulation, 3));
  g_assert_cmpint (get_condition (simulation, 3), ==, ELECTOR_CONDITION_UP);
  /* What the node was in the past decides, not what became of it. */
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  g_assert_true (elector_simulation_toggle_crash (simulation, 1));
  elector_simulation_seek_time (simulation, 1500 * ELECTOR_MSEC);
  g_assert_true (elector_simulation_toggle_crash (simulation, 1));
  g_assert_cmpint (get_condition (simulation, 1), ==, ELECTOR_CONDITION_CRASHED);
}

/* While it plays, an intervention happens at the time that it is now. */
static void
test_while_playing (void)
{
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  elector_simulation_set_clock (simulation, fake_clock, &clock);
  elector_simulation_set_playing (simulation, TRUE);
  clock = 1500 * ELECTOR_MSEC;
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  g_assert_true (elector_simulation_get_playing (simulation));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 1500 * ELECTOR_MSEC);
  clock = 3 * ELECTOR_SEC;
  elector_simulation_update (simulation);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 3 * ELECTOR_SEC);
  g_assert_cmpuint (elector_state_get_node (elector_simulation_get_state (simulation), 1)->status.leader, ==, 4);
}

/* --- Who watches --- */

typedef struct
{
  ElectorLog *log;
  guint n_moves;
} Watcher;

static void
trace_cb (ElectorSimulation *simulation, GParamSpec *pspec, Watcher *watcher)
{
  elector_log_set_trace (watcher->log, elector_simulation_get_trace (simulation));
}

static void
moved_cb (ElectorSimulation *simulation, Watcher *watcher)
{
  watcher->n_moves++;
  elector_log_set_cursor (watcher->log, elector_simulation_get_position (simulation));
}

static void
assert_watched (ElectorSimulation *simulation, Watcher *watcher, guint n_moves)
{
  g_autoptr (ElectorLog) log = elector_log_new ();

  elector_log_set_trace (log, elector_simulation_get_trace (simulation));
  elector_log_set_cursor (log, elector_simulation_get_position (simulation));
  g_assert_cmpuint (g_list_model_get_n_items (G_LIST_MODEL (watcher->log)), ==,
                    g_list_model_get_n_items (G_LIST_MODEL (log)));
  g_assert_cmpuint (watcher->n_moves, ==, n_moves);
}

/* A log that follows the two signals, and nothing else, shows what is to be shown. */
static void
test_moved (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorScenario) other = run_fixture_make ("[run]\nnodes=9\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (ElectorLog) log = elector_log_new ();
  Watcher watcher = { .log = log };

  g_signal_connect (simulation, "notify::trace", G_CALLBACK (trace_cb), &watcher);
  g_signal_connect (simulation, "moved", G_CALLBACK (moved_cb), &watcher);
  trace_cb (simulation, NULL, &watcher);
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  assert_watched (simulation, &watcher, 1);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  assert_watched (simulation, &watcher, 2);
  run_fixture_intervene (simulation, "crash 5");
  assert_watched (simulation, &watcher, 3);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_watched (simulation, &watcher, 4);
  elector_player_reset (ELECTOR_PLAYER (simulation));
  assert_watched (simulation, &watcher, 5);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_watched (simulation, &watcher, 6);
  elector_player_step_forward (ELECTOR_PLAYER (simulation));
  assert_watched (simulation, &watcher, 7);
  elector_player_step_back (ELECTOR_PLAYER (simulation));
  assert_watched (simulation, &watcher, 8);
  elector_simulation_set_scenario (simulation, other);
  assert_watched (simulation, &watcher, 9);
}

/* A branch that is removed while it plays leaves the cursor of the other one where it was. */
static void
test_remove_playing (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  gint64 clock = 0;

  elector_simulation_set_clock (simulation, fake_clock, &clock);
  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  elector_simulation_set_playing (simulation, TRUE);
  clock += 5 * G_USEC_PER_SEC;
  g_assert_true (elector_simulation_remove_branch (simulation, elector_branches_get_current (branches)));
  g_assert_false (elector_simulation_get_playing (simulation));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
  g_assert_cmpint (get_condition (simulation, 5), ==, ELECTOR_CONDITION_UP);
  g_assert_false (elector_simulation_remove_branch (simulation, elector_branches_get_current (branches)));
}

static void
check_cursor_cb (ElectorSimulation *simulation, GParamSpec *pspec, guint *n_checks)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  guint position = elector_simulation_get_position (simulation);

  g_assert_cmpuint (position, <=, elector_trace_get_length (trace));
  g_assert_cmpuint (position, ==, elector_trace_find_time (trace, elector_simulation_get_time (simulation)));
  (*n_checks)++;
}

/* Whoever is told of another branch may look: the cursor belongs to the trace at any moment. */
static void
test_cursor_fits (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  ElectorBranch *other;
  guint n_checks = 0;

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  elector_simulation_seek_time (simulation, ELECTOR_SEC / 2);
  g_assert_true (run_fixture_intervene (simulation, "crash 4"));
  other = elector_branches_get_current (branches);
  elector_simulation_go_to_branch (simulation, elector_branches_get (branches, 0));
  elector_simulation_seek_time (simulation, 9 * ELECTOR_SEC);
  g_signal_connect (simulation, "notify", G_CALLBACK (check_cursor_cb), &n_checks);
  elector_simulation_go_to_branch (simulation, other);
  elector_simulation_go_to_branch (simulation, elector_branches_get (branches, 0));
  elector_player_undo (ELECTOR_PLAYER (simulation));
  elector_player_redo (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (n_checks, >, 8);
}

static gboolean
is_forked (ElectorSimulation *simulation)
{
  gboolean forked = FALSE;

  g_object_get (elector_simulation_get_branches (simulation), "forked", &forked, NULL);
  return forked;
}

/* No sequence of faults, resets, undos and redos makes branches that the user has to know of, although it keeps the
 * runs. Acting in the past does, for as long as the scenario stays. */
static void
test_forked (void)
{
  for (guint32 seed = 1; seed <= 20; seed++)
    {
      g_autoptr (ElectorScenario) scenario = run_fixture_make (seed % 2 == 0 ? "" : "[faults]\n1=1s crash 3\n");
      g_autoptr (ElectorScenario) other = run_fixture_make ("");
      g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      ElectorPlayer *player = ELECTOR_PLAYER (simulation);
      void (*const moves[]) (ElectorPlayer *) = { elector_player_reset, elector_player_undo, elector_player_redo };

      for (guint i = 0; i < 8; i++)
        {
          elector_simulation_seek_time (simulation, elector_simulation_get_time (simulation) + 700 * ELECTOR_MSEC);
          elector_simulation_toggle_crash (simulation, (ElectorNodeId) g_rand_int_range (rand, 1, 6));
          elector_simulation_seek_time (simulation, elector_simulation_get_time (simulation) + 700 * ELECTOR_MSEC);
          for (int n = g_rand_int_range (rand, 1, 3); n > 0; n--)
            moves[g_rand_int_range (rand, 0, G_N_ELEMENTS (moves))](player);
          g_assert_false (is_forked (simulation));
        }
      g_assert_cmpuint (elector_branches_get_n (elector_simulation_get_branches (simulation)), >, 1);

      elector_simulation_seek_time (simulation, 20 * ELECTOR_SEC);
      elector_simulation_seek_time (simulation, 19 * ELECTOR_SEC);
      elector_simulation_toggle_crash (simulation, 1);
      g_assert_true (is_forked (simulation));
      elector_player_undo (player);
      elector_player_reset (player);
      g_assert_true (is_forked (simulation));
      elector_simulation_set_scenario (simulation, other);
      g_assert_false (is_forked (simulation));
      elector_player_undo (player);
      g_assert_true (is_forked (simulation));
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/simulation-undo/at-end", test_at_end);
  g_test_add_func ("/simulation-undo/past-is-end", test_past_is_end);
  g_test_add_func ("/simulation-undo/undo", test_undo);
  g_test_add_func ("/simulation-undo/scenario", test_scenario);
  g_test_add_func ("/simulation-undo/nothing", test_nothing);
  g_test_add_func ("/simulation-undo/reset", test_reset);
  g_test_add_func ("/simulation-undo/forked", test_forked);
  g_test_add_func ("/simulation-undo/toggle-crash", test_toggle_crash);
  g_test_add_func ("/simulation-undo/while-playing", test_while_playing);
  g_test_add_func ("/simulation-undo/moved", test_moved);
  g_test_add_func ("/simulation-undo/remove-playing", test_remove_playing);
  g_test_add_func ("/simulation-undo/cursor-fits", test_cursor_fits);
  return g_test_run ();
}
