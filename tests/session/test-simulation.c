/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Playing, and moving the cursor. What is done to a run that is watched is in test-simulation-undo.c. */

#include "run-fixture.h"

#include "run/elector-library.h"
#include "trace/elector-log.h"
#include "session/elector-node.h"
#include "session/fault-tools.h"

#define N_SEEDS 12
#define UNTIL (6 * ELECTOR_SEC)

static gint64
fake_clock (gpointer user_data)
{
  return *(gint64 *) user_data;
}

/* A simulation with a clock that only the test moves. */
static ElectorSimulation *
make_simulation (ElectorScenario *scenario, gint64 *clock)
{
  ElectorSimulation *simulation = elector_simulation_new (scenario);

  elector_simulation_set_clock (simulation, fake_clock, clock);
  return simulation;
}

/* No sentence names a node as a candidate that is none yet, even if it is known that it will be. */
static void
test_sentence (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=5\nseed=1\n[faults]\n1=600ms crash 5\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  const ElectorState *state = elector_simulation_get_state (simulation);
  guint most = 0;

  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  for (ElectorTime time = 600 * ELECTOR_MSEC; time < 2 * ELECTOR_SEC; time += ELECTOR_MSEC)
    {
      const ElectorBeat *beat;

      elector_simulation_seek_time (simulation, time);
      beat = elector_simulation_get_beat (simulation);
      for (guint i = 0; i < 5 && beat->starts; i++)
        g_assert_true ((beat->nodes.bits[0] >> (i + 1) & 1) == 0
                       || state->nodes[i].status.role != ELECTOR_ROLE_FOLLOWER);
      most = beat->starts ? MAX (most, beat->nodes.n) : most;
    }
  g_assert_cmpuint (most, >, 1);
}

static void
assert_candidates (ElectorSimulation *simulation, guint32 term, guint n)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorBeat *beat = elector_simulation_get_beat (simulation);

  g_assert_cmpuint (beat->term, ==, term);
  g_assert_cmpuint (beat->nodes.n, ==, n);
  for (guint node = 1; node <= 5; node++)
    g_assert_cmpint (elector_node_set_has (&beat->nodes, node), ==, state->nodes[node - 1].status.term == term);
}

/* In split-vote all five nodes time out at 0.6 s. The caption names those that the stage shows in the new term. */
static void
test_simultaneous (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("split-vote", NULL);
  gint64 clock = 0;
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
  ElectorPlayer *player = ELECTOR_PLAYER (simulation);
  const ElectorLandmark beat = { .kind = ELECTOR_LANDMARK_BEAT };

  elector_simulation_seek_time (simulation, 599 * ELECTOR_MSEC);
  g_assert_cmpint (elector_player_search (player, &beat, UNTIL), ==, ELECTOR_SEARCH_FOUND);
  assert_candidates (simulation, 2, 5);
  g_assert_cmpint (elector_player_search (player, &beat, UNTIL), ==, ELECTOR_SEARCH_FOUND);
  g_assert_true (elector_player_seek_previous (player, &beat));
  assert_candidates (simulation, 2, 5);
  for (guint n = 4; n > 0; n--)
    {
      elector_player_step_back (player);
      assert_candidates (simulation, 2, n);
    }
}

/* Stepping by message visits each delivery and each drop once, in both directions. */
static void
test_step_by_message (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nalgorithm=raft\n[network]\nloss=20%\n");
  gint64 clock = 0;
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
  ElectorPlayer *player = ELECTOR_PLAYER (simulation);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  const ElectorLandmark arrival = { .kind = ELECTOR_LANDMARK_ARRIVAL };
  guint positions[41] = { 0 };

  for (guint n = 1; n < G_N_ELEMENTS (positions); n++)
    {
      guint n_passed = 0;

      g_assert_cmpint (elector_player_search (player, &arrival, UNTIL), ==, ELECTOR_SEARCH_FOUND);
      positions[n] = elector_simulation_get_position (simulation);
      for (guint i = positions[n - 1]; i < positions[n]; i++)
        n_passed += elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_DELIVER
                    || elector_trace_get_record (trace, i)->kind == ELECTOR_RECORD_DROP;
      g_assert_cmpuint (n_passed, ==, 1);
    }
  for (guint n = G_N_ELEMENTS (positions) - 2; n > 0; n--)
    {
      g_assert_true (elector_player_seek_previous (player, &arrival));
      g_assert_cmpuint (elector_simulation_get_position (simulation), ==, positions[n]);
    }
}

/* After a jump beyond what the guided pace has seen ahead, the sentence is that of the new time. */
static void
test_sentence_after_jump (void)
{
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario
    = run_fixture_make ("[run]\nnodes=5\nseed=1\n[faults]\n1=200s crash 2\n");
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);

  g_object_set (simulation, "pace", 1.0, "playing", TRUE, NULL);
  clock += ELECTOR_SEC / 10;
  elector_simulation_update (simulation);
  elector_simulation_set_playing (simulation, FALSE);
  elector_simulation_seek_time (simulation, 200 * ELECTOR_SEC);
  g_assert_cmpint (elector_simulation_get_beat (simulation)->time, ==, 200 * ELECTOR_SEC);
}

static void
count_cb (guint *count)
{
  (*count)++;
}

static gboolean
get_boolean (ElectorSimulation *simulation, const char *property)
{
  gboolean value;

  g_object_get (simulation, property, &value, NULL);
  return value;
}

/* What the whole run is, without anybody watching. */
static GArray *
make_records (ElectorScenario *scenario)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);

  elector_run_advance (run, UNTIL);
  return run_fixture_copy_records (trace, elector_trace_get_length (trace));
}

/* That the cursor is at a place, and the state is what it should be there. */
static void
assert_state (ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  const ElectorNetworkConfig *network = elector_scenario_get_network (elector_simulation_get_scenario (simulation));
  GListModel *nodes = elector_simulation_get_nodes (simulation);
  ElectorState state;
  guint position = G_MAXUINT;

  elector_state_init (&state, elector_trace_get_config (trace), network);
  elector_trace_seek (trace, &state, &position, elector_simulation_get_position (simulation),
                      elector_simulation_get_time (simulation));
  run_fixture_assert_same_states (elector_simulation_get_state (simulation), &state);
  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr (ElectorNode) node = g_list_model_get_item (nodes, i);
      g_autoptr (ElectorNode) wanted = elector_node_new ((ElectorNodeId) (i + 1), &state);

      g_assert_cmpuint (elector_node_get_id (node), ==, i + 1);
      g_assert_cmpstr (elector_node_get_label (node), ==, elector_node_get_label (wanted));
      g_assert_cmpint (elector_node_get_condition (node), ==, elector_node_get_condition (wanted));
    }
  elector_state_clear (&state);
  position = elector_simulation_get_position (simulation);
  g_assert_cmpint (elector_trace_get_record (trace, position - 1)->time, <=, elector_simulation_get_time (simulation));
}

/* --- However it is watched, the run is the same --- */

static void
play (ElectorScenario *scenario, GArray *records, double speed, gint64 interval)
{
  gint64 clock = 1000;
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);

  elector_simulation_set_speed (simulation, speed);
  elector_simulation_set_playing (simulation, TRUE);
  while (elector_simulation_get_time (simulation) < UNTIL)
    {
      clock += interval;
      elector_simulation_update (simulation);
      g_assert_cmpfloat_with_epsilon ((double) elector_simulation_get_time (simulation),
                                      (double) (clock - 1000) * speed, 1.5);
    }
  assert_state (simulation);
  run_fixture_assert_records (elector_simulation_get_trace (simulation), records);
}

static void
wander (ElectorScenario *scenario, GArray *records, guint64 seed)
{
  gint64 clock = 0;
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
  ElectorRng rng;

  elector_rng_seed (&rng, seed, 5);
  for (guint i = 0; i < 300; i++)
    {
      guint length = elector_trace_get_length (elector_simulation_get_trace (simulation));

      switch (elector_rng_below (&rng, 7))
        {
        case 0:
          elector_simulation_seek (simulation, (guint) elector_rng_below (&rng, length + 10));
          break;
        case 1:
          elector_simulation_seek_time (simulation, elector_rng_range (&rng, (ElectorRange) { 0, UNTIL }));
          break;
        case 2:
          elector_player_step_back (ELECTOR_PLAYER (simulation));
          break;
        case 3:
          elector_simulation_set_playing (simulation, TRUE);
          break;
        case 4:
          clock += elector_rng_range (&rng, (ElectorRange) { 0, 100 * ELECTOR_MSEC });
          elector_simulation_update (simulation);
          break;
        case 5:
          elector_simulation_set_speed (simulation, (double) (1 + elector_rng_below (&rng, 30)) / 10);
          break;
        default:
          elector_player_step_forward (ELECTOR_PLAYER (simulation));
          break;
        }
      assert_state (simulation);
    }
  elector_simulation_seek_time (simulation, UNTIL);
  assert_state (simulation);
  run_fixture_assert_records (elector_simulation_get_trace (simulation), records);
}

static void
test_same (void)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      guint n_nodes = 2 + (guint) (seed % 6);
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random (seed, n_nodes, UNTIL - ELECTOR_SEC);
      g_autoptr (GArray) records = make_records (scenario);

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      play (scenario, records, 0.1, 16667);
      play (scenario, records, 1.0, 7001);
      play (scenario, records, 50.0, 3003);
      wander (scenario, records, seed);
    }
}

/* Every event once, forwards, backwards, and forwards again through what was recorded. */
static void
test_steps (void)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random (seed, 5, UNTIL - ELECTOR_SEC);
      g_autoptr (GArray) records = make_records (scenario);
      g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
      g_autoptr (GArray) stops = g_array_new (FALSE, FALSE, sizeof (guint));
      guint start = elector_simulation_get_position (simulation), i = 0;

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      while (elector_simulation_get_time (simulation) < UNTIL)
        {
          guint position = elector_simulation_get_position (simulation);
          ElectorTime time = elector_simulation_get_time (simulation);

          g_array_append_val (stops, position);
          elector_player_step_forward (ELECTOR_PLAYER (simulation));
          g_assert_cmpint (elector_simulation_get_time (simulation), >=, time);
          if (elector_simulation_get_position (simulation) == position)
            break; /* all are down */
        }
      elector_simulation_seek_time (simulation, UNTIL);
      run_fixture_assert_records (elector_simulation_get_trace (simulation), records);

      while (elector_player_can_step_back (ELECTOR_PLAYER (simulation)))
        {
          guint position = elector_simulation_get_position (simulation);

          elector_player_step_back (ELECTOR_PLAYER (simulation));
          g_assert_cmpuint (elector_simulation_get_position (simulation), <, position);
        }
      g_assert_cmpuint (elector_simulation_get_position (simulation), ==, start);
      elector_player_step_back (ELECTOR_PLAYER (simulation));
      g_assert_cmpuint (elector_simulation_get_position (simulation), ==, start);
      g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);

      for (i = 0; i < stops->len; i++)
        {
          g_assert_cmpuint (elector_simulation_get_position (simulation), ==, g_array_index (stops, guint, i));
          assert_state (simulation);
          elector_player_step_forward (ELECTOR_PLAYER (simulation));
        }
      run_fixture_assert_records (elector_simulation_get_trace (simulation), records);
    }
}

/* When nothing can happen any more, a step forward does nothing. */
static void
test_dead (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=2\n[faults]\n1=1s crash 1\n2=1s crash 2\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  guint position;
  ElectorTime time;

  elector_simulation_seek_time (simulation, 1100 * ELECTOR_MSEC);
  for (guint i = 0; i < 100; i++)
    elector_player_step_forward (ELECTOR_PLAYER (simulation));
  position = elector_simulation_get_position (simulation);
  time = elector_simulation_get_time (simulation);
  g_assert_true (elector_simulation_is_at_end (simulation));
  g_assert_cmpint (time, <=, 2 * ELECTOR_SEC);
  elector_player_step_forward (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, position);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, time);
  assert_state (simulation);
  elector_player_step_back (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (elector_simulation_get_position (simulation), <, position);
  elector_player_step_forward (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, position);
  assert_state (simulation);
}

/* --- Time --- */

static void
test_until (void)
{
  static const double speeds[] = { 0.5, 1.0, 100.0 };

  for (guint i = 0; i < G_N_ELEMENTS (speeds); i++)
    {
      gint64 clock = 0;
      g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nuntil=2.345678s\n");
      g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
      guint n_notes = 0;

      g_signal_connect_swapped (simulation, "notify::playing", G_CALLBACK (count_cb), &n_notes);
      elector_simulation_set_speed (simulation, speeds[i]);
      elector_simulation_set_playing (simulation, TRUE);
      for (; elector_simulation_get_playing (simulation) && clock < 10 * ELECTOR_SEC; clock += 17001)
        elector_simulation_update (simulation);
      g_assert_false (elector_simulation_get_playing (simulation));
      g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2345678);
      g_assert_cmpuint (n_notes, ==, 2);

      /* The run can go on past it, and does not stop there again. */
      elector_simulation_set_playing (simulation, TRUE);
      clock += ELECTOR_SEC;
      elector_simulation_update (simulation);
      g_assert_true (elector_simulation_get_playing (simulation));
      g_assert_cmpint (elector_simulation_get_time (simulation), >, 2345678);
    }
}

/* Pausing late must not run past the end either. */
static void
test_until_paused_late (void)
{
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nuntil=2s\n");
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
  guint n_notes = 0;

  elector_simulation_set_playing (simulation, TRUE);
  g_signal_connect_swapped (simulation, "notify::playing", G_CALLBACK (count_cb), &n_notes);
  clock = 5 * ELECTOR_SEC;
  elector_simulation_set_playing (simulation, FALSE);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2 * ELECTOR_SEC);
  g_assert_cmpuint (n_notes, ==, 1);
}

static void
test_speed (void)
{
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
  guint n_notes = 0;

  g_signal_connect_swapped (simulation, "notify::speed", G_CALLBACK (count_cb), &n_notes);
  g_assert_cmpfloat (elector_simulation_get_speed (simulation), ==, 1.0);
  elector_simulation_set_speed (simulation, 1.0);
  g_assert_cmpuint (n_notes, ==, 0);
  elector_simulation_set_speed (simulation, 1e9);
  g_assert_cmpfloat (elector_simulation_get_speed (simulation), ==, ELECTOR_SPEED_MAX);
  elector_simulation_set_speed (simulation, -3);
  g_assert_cmpfloat (elector_simulation_get_speed (simulation), ==, ELECTOR_SPEED_MIN);
  g_assert_cmpuint (n_notes, ==, 2);

  /* A change in mid-run is from now on, not from the start. */
  elector_simulation_set_speed (simulation, 2.0);
  elector_simulation_set_playing (simulation, TRUE);
  clock += ELECTOR_SEC;
  elector_simulation_set_speed (simulation, 0.5);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2 * ELECTOR_SEC);
  clock += ELECTOR_SEC;
  elector_simulation_update (simulation);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2500 * ELECTOR_MSEC);
  /* What passes while it is paused does not count. */
  elector_simulation_set_playing (simulation, FALSE);
  clock += 10 * ELECTOR_SEC;
  elector_simulation_set_playing (simulation, TRUE);
  elector_simulation_update (simulation);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2500 * ELECTOR_MSEC);
}

/* --- The main loop --- */

/* How long the main loop would sleep, in milliseconds: -1 when there is no timer at all. */
static int
get_timeout (void)
{
  GMainContext *context = g_main_context_default ();
  GPollFD fds[8];
  int priority, timeout = -1;

  g_assert_true (g_main_context_acquire (context));
  g_main_context_prepare (context, &priority);
  g_main_context_query (context, G_MAXINT, &timeout, fds, G_N_ELEMENTS (fds));
  g_main_context_release (context);
  return timeout;
}

static void
test_idle (void)
{
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  ElectorSimulation *simulation = make_simulation (scenario, &clock);

  g_assert_cmpint (get_timeout (), ==, -1);
  elector_simulation_set_playing (simulation, TRUE);
  g_assert_cmpint (get_timeout (), >=, 0);
  elector_simulation_set_playing (simulation, FALSE);
  g_assert_cmpint (get_timeout (), ==, -1);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  elector_player_step_forward (ELECTOR_PLAYER (simulation));
  elector_player_step_back (ELECTOR_PLAYER (simulation));
  elector_simulation_toggle_crash (simulation, 5);
  elector_simulation_set_speed (simulation, 3);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  g_assert_cmpint (get_timeout (), ==, -1);
  elector_simulation_set_playing (simulation, TRUE);
  elector_player_reset (ELECTOR_PLAYER (simulation));
  g_assert_cmpint (get_timeout (), ==, -1);
  elector_simulation_set_playing (simulation, TRUE);
  g_object_unref (simulation);
  g_assert_cmpint (get_timeout (), ==, -1);
}

static void
test_main_loop (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nuntil=5s\n[faults]\n1=1s crash 5\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  guint n_moves = 0;
  gint64 begin = g_get_monotonic_time ();

  elector_run_advance (run, 5 * ELECTOR_SEC);
  g_signal_connect_swapped (simulation, "moved", G_CALLBACK (count_cb), &n_moves);
  elector_simulation_set_speed (simulation, 20);
  elector_simulation_set_playing (simulation, TRUE);
  while (elector_simulation_get_playing (simulation))
    g_main_context_iteration (NULL, TRUE);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 5 * ELECTOR_SEC);
  g_assert_cmpint (g_get_monotonic_time () - begin, >=, 249 * ELECTOR_MSEC);
  g_assert_cmpuint (n_moves, >, 0);
  run_fixture_assert_same_traces (elector_simulation_get_trace (simulation), elector_run_get_trace (run));
  g_assert_cmpint (get_timeout (), ==, -1);
}

static gboolean
tick_moves (ElectorSimulation *simulation, gint64 *clock, gint64 passed)
{
  ElectorTime before = elector_simulation_get_time (simulation);

  *clock += passed;
  elector_simulation_tick (simulation);
  return elector_simulation_get_time (simulation) > before;
}

/* However long a frame takes, the next one leaves time for other work. That work cannot stop the playback. */
static void
test_yields (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nuntil=5s\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  gint64 clock = 1;

  elector_simulation_set_clock (simulation, fake_clock, &clock);
  elector_simulation_set_speed (simulation, 1);
  elector_simulation_set_playing (simulation, TRUE);
  g_assert_true (tick_moves (simulation, &clock, 10 * ELECTOR_MSEC));
  g_assert_false (tick_moves (simulation, &clock, 500 * ELECTOR_MSEC));
  g_assert_false (tick_moves (simulation, &clock, 10 * ELECTOR_MSEC));
  g_assert_true (tick_moves (simulation, &clock, 50 * ELECTOR_MSEC));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 570 * ELECTOR_MSEC);
  elector_simulation_set_playing (simulation, FALSE);
  g_assert_cmpint (get_timeout (), ==, -1);
}

/* For the work of a slow machine: time passes whenever somebody looks. */
static gint64
slow_clock (gpointer clock)
{
  return *(gint64 *) clock += 5 * ELECTOR_MSEC;
}

/* A run that costs more than there is time does not block: virtual time passes more slowly. */
static void
test_budget (void)
{
  g_autoptr (ElectorScenario) scenario
    = run_fixture_make ("[run]\nnodes=100\nuntil=2min\n[bully]\nheartbeat=5ms\nanswer-timeout=150ms\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  gint64 clock = 0, begin;

  elector_simulation_set_clock (simulation, slow_clock, &clock);
  elector_simulation_set_speed (simulation, 1);
  elector_simulation_set_playing (simulation, TRUE);
  begin = clock += ELECTOR_SEC;
  elector_simulation_update (simulation);
  g_assert_true (elector_simulation_get_playing (simulation));
  g_assert_cmpint (elector_simulation_get_time (simulation), >, 0);
  g_assert_cmpint (elector_simulation_get_time (simulation), <, ELECTOR_SEC);
  g_assert_cmpint (clock - begin, <, 50 * ELECTOR_MSEC);
  g_assert_true (get_boolean (simulation, "late"));
  elector_simulation_set_speed (simulation, ELECTOR_SPEED_MIN);
  clock += 2 * ELECTOR_SEC;
  elector_simulation_update (simulation);
  g_assert_false (get_boolean (simulation, "late"));
  elector_simulation_set_playing (simulation, FALSE);
}

/* A run that is longer than its memory can be watched, stepped back and changed as far as it is remembered. */
static void
test_forgets (void)
{
  g_autoptr (ElectorTraceItem) last = NULL;
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=5\n");
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  g_autoptr (ElectorLog) log = elector_log_new ();
  guint n_notes = 0, first;

  g_signal_connect_swapped (simulation, "notify::forgets", G_CALLBACK (count_cb), &n_notes);
  elector_trace_set_limit (1024 * 1024);
  elector_log_set_trace (log, trace);
  elector_log_set_filter (log, TRUE, ELECTOR_NO_NODE, NULL);
  for (guint i = 1; i <= 30; i++)
    {
      elector_simulation_seek_time (simulation, i * 30 * ELECTOR_SEC);
      elector_log_set_cursor (log, elector_simulation_get_position (simulation));
    }
  first = elector_trace_get_first (trace);
  g_assert_cmpuint (first, >, 0);
  g_assert_cmpuint (n_notes, ==, 1);
  last = g_list_model_get_item (G_LIST_MODEL (log), g_list_model_get_n_items (G_LIST_MODEL (log)) - 1);
  g_assert_cmpuint (last->position, >=, first);

  elector_simulation_seek_time (simulation, 0);
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, first);
  g_assert_false (get_boolean (simulation, "can-step-back"));
  assert_state (simulation);
  elector_player_step_forward (ELECTOR_PLAYER (simulation));
  g_assert_true (elector_simulation_toggle_crash (simulation, 5));
  assert_state (simulation);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_state (simulation);
  elector_trace_set_limit (ELECTOR_TRACE_LIMIT);
}

/* --- Nodes --- */

static void
test_nodes (void)
{
  gint64 clock = 0;
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=3\n");
  g_autoptr (ElectorScenario) larger = run_fixture_make ("[run]\nnodes=7\n");
  g_autoptr (ElectorSimulation) simulation = make_simulation (scenario, &clock);
  GListModel *nodes = elector_simulation_get_nodes (simulation);
  g_autoptr (ElectorNode) first = g_list_model_get_item (nodes, 0);
  guint n_descriptions = 0, n_changes = 0, n_scenarios = 0;

  g_assert_cmpuint (g_list_model_get_n_items (nodes), ==, 3);
  g_assert_true (g_list_model_get_item_type (nodes) == ELECTOR_TYPE_NODE);
  g_signal_connect_swapped (first, "notify::description", G_CALLBACK (count_cb), &n_descriptions);
  g_signal_connect_swapped (nodes, "items-changed", G_CALLBACK (count_cb), &n_changes);
  g_signal_connect_swapped (simulation, "notify::scenario", G_CALLBACK (count_cb), &n_scenarios);
  g_assert_cmpstr (elector_node_get_description (first), ==, "Knows no leader.");
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_assert_cmpstr (elector_node_get_description (first), ==, "Follows node 3.");
  g_assert_cmpuint (n_descriptions, ==, 1);
  elector_simulation_seek_time (simulation, 1100 * ELECTOR_MSEC);
  g_assert_cmpuint (n_descriptions, ==, 1);
  elector_simulation_seek_time (simulation, 0);
  g_assert_cmpstr (elector_node_get_description (first), ==, "Knows no leader.");
  g_assert_cmpuint (n_descriptions, ==, 2);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  elector_simulation_toggle_crash (simulation, 3); /* The node itself does not change. */
  g_assert_cmpstr (elector_node_get_description (first), ==, "Follows node 3, which is down.");
  elector_player_reset (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (n_changes, ==, 0);
  g_assert_cmpuint (n_scenarios, ==, 0);

  elector_simulation_set_scenario (simulation, larger);
  g_assert_cmpuint (n_changes, ==, 1);
  g_assert_cmpuint (n_scenarios, ==, 1);
  g_assert_cmpuint (g_list_model_get_n_items (nodes), ==, 7);
  g_assert_true (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  assert_state (simulation);
  g_object_set (simulation, "scenario", scenario, NULL);
  g_assert_cmpuint (g_list_model_get_n_items (nodes), ==, 3);
  assert_state (simulation);
}

/* What is said of all links is also said of those that have their own: only when it is something else. */
static void
test_quality (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=3\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  const ElectorNetwork *network = &elector_simulation_get_state (simulation)->network;

  g_assert_true (run_fixture_intervene (simulation, "loss 1>2 50%"));
  g_assert_false (elector_tools_set_quality (simulation, &(ElectorFault) { .kind = ELECTOR_FAULT_LOSS }));
  g_assert_cmpuint (elector_network_get_config (network, 1, 2)->loss, ==, 500000);
  g_assert_true (elector_tools_set_quality (simulation, &(ElectorFault) { .kind = ELECTOR_FAULT_LOSS,
                                                                          .per_million = 200000 }));
  g_assert_cmpuint (elector_network_get_config (network, 1, 2)->loss, ==, 200000);
}

/* In a healthy cluster, each message is in flight for min_frames of 20 ms, and the run is at most max_lag seconds of
 * real time behind one that does not slow down. */
static void
check_visible_heartbeats (const char *preset, double pace, double max_lag, guint min_frames)
{
  g_autofree char *text = g_strdup_printf ("[run]\npreset=%s\n", preset);
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (scenario);
  g_autoptr (ElectorSimulation) plain = elector_simulation_new_manual (scenario);
  ElectorSimulation *both[] = { simulation, plain };
  const ElectorState *state = elector_simulation_get_state (simulation);
  guint64 before[ELECTOR_MAX_MESSAGE_TYPES], after[ELECTOR_MAX_MESSAGE_TYPES];
  guint8 frames[ELECTOR_MAX_MESSAGE_TYPES][256] = { 0 };
  ElectorTime earlier = 0;
  guint fewest = G_MAXUINT;

  elector_simulation_keep_heartbeats_visible (simulation);
  for (guint i = 0; i < 2; i++)
    {
      elector_simulation_seek_time (both[i], 30 * ELECTOR_SEC);
      g_object_set (both[i], "pace", pace, "playing", TRUE, NULL);
    }
  memcpy (before, state->sent, sizeof before);
  for (guint frame = 0; frame < 1000; frame++)
    {
      for (guint i = 0; i < 2; i++)
        elector_simulation_pass_time (both[i], 20000);
      for (const ElectorStateFlight *it = state->flights; it < state->flights + state->n_flights; it++)
        if (it->from != ELECTOR_NO_NODE && it->number > before[it->type])
          frames[it->type][it->number - before[it->type]]++;
      if (frame == 950)
        memcpy (after, state->sent, sizeof after);
      if (frame == 1000 - (guint) (max_lag * 50))
        earlier = elector_simulation_get_time (plain);
    }
  g_assert_cmpint (state->time, <=, elector_simulation_get_time (plain) + ELECTOR_MSEC);
  g_assert_cmpint (state->time, >=, earlier);
  g_assert_cmpint (memcmp (before, after, sizeof before), !=, 0);
  for (guint type = 0; type < ELECTOR_MAX_MESSAGE_TYPES; type++)
    for (guint64 k = 1; k <= after[type] - before[type]; k++)
      fewest = MIN (fewest, frames[type][k]);
  g_test_message ("%s at pace %g: %u frames", preset, pace, fewest);
  g_assert_cmpuint (fewest, >=, min_frames);
}

/* A message takes 0.2 s, less one frame for rounding. Kafka's followers fetch too often for that, so they share the time. */
static void
test_visible_heartbeats (void)
{
  check_visible_heartbeats ("etcd", 1, 0.5, 9);
  check_visible_heartbeats ("etcd", 2, 3, 6);
  check_visible_heartbeats ("kubernetes", 1, 3, 9);
  check_visible_heartbeats ("kafka", 1, 3, 4);
  check_visible_heartbeats ("kafka-partition", 1, 3, 4);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/simulation/sentence", test_sentence);
  g_test_add_func ("/simulation/sentence-after-jump", test_sentence_after_jump);
  g_test_add_func ("/simulation/same", test_same);
  g_test_add_func ("/simulation/steps", test_steps);
  g_test_add_func ("/simulation/dead", test_dead);
  g_test_add_func ("/simulation/until", test_until);
  g_test_add_func ("/simulation/until-paused-late", test_until_paused_late);
  g_test_add_func ("/simulation/speed", test_speed);
  g_test_add_func ("/simulation/idle", test_idle);
  g_test_add_func ("/simulation/main-loop", test_main_loop);
  g_test_add_func ("/simulation/yields", test_yields);
  g_test_add_func ("/simulation/budget", test_budget);
  g_test_add_func ("/simulation/forgets", test_forgets);
  g_test_add_func ("/simulation/nodes", test_nodes);
  g_test_add_func ("/simulation/quality", test_quality);
  g_test_add_func ("/simulation/visible-heartbeats", test_visible_heartbeats);
  g_test_add_func ("/simulation/simultaneous", test_simultaneous);
  g_test_add_func ("/simulation/step-by-message", test_step_by_message);
  return g_test_run ();
}
