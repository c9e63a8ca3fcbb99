/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Runs that share a past: what is done in the past makes another, and nothing is lost. */

#include "fixture.h"
#include "run-fixture.h"

#include "session/elector-simulation.h"
#include "run/run-file.h"

#include <string.h>

#define N_SEEDS elector_test_scale (60)
#define N_MOVES 40
#define N_INTERVENTIONS 2000

/* "Original, Node 5 crashes*": the names, each behind as many dots as it is deep, and a star at the current one. */
static char *
describe (ElectorSimulation *simulation)
{
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorBranch *branch = elector_branches_get (branches, i);

      g_string_append (text, i > 0 ? ", " : "");
      for (guint depth = elector_branch_get_depth (branch); depth > 0; depth--)
        g_string_append_c (text, '.');
      g_string_append (text, elector_branch_get_name (branch));
      if (branch == elector_branches_get_current (branches))
        g_string_append_c (text, '*');
    }
  return g_string_free (text, FALSE);
}

static void
assert_tree (ElectorSimulation *simulation, const char *expected)
{
  g_autofree char *text = describe (simulation);

  g_assert_cmpstr (text, ==, expected);
}

static void
go_to (ElectorSimulation *simulation, const char *name)
{
  elector_simulation_go_to_branch (simulation, elector_branches_find (elector_simulation_get_branches (simulation),
                                                                      name));
}

/* That the trace of a branch is what its inputs give, byte by byte. */
static void
assert_follows (ElectorBranch *branch)
{
  ElectorRun *run = elector_branch_get_run (branch);
  g_autoptr (ElectorRun) fresh = elector_run_new_planned (elector_run_get_scenario (run),
                                                          elector_branch_get_last (branch));

  elector_run_advance (fresh, 10 * ELECTOR_SEC);
  elector_run_advance (run, 10 * ELECTOR_SEC);
  g_assert_true (elector_run_is_faithful (fresh));
  run_fixture_assert_same_traces (elector_run_get_trace (run), elector_run_get_trace (fresh));
}

static void
assert_all_follow (ElectorSimulation *simulation)
{
  ElectorBranches *branches = elector_simulation_get_branches (simulation);

  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    assert_follows (elector_branches_get (branches, i));
}

/* In the past, an intervention makes a branch and keeps the other; at the end it does not. */
static void
test_fork (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  ElectorPlace from;

  assert_tree (simulation, "Original*");
  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  assert_tree (simulation, "Original*");
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  g_assert_true (run_fixture_intervene (simulation, "crash 4"));
  assert_tree (simulation, "Original, .Node 4 crashes*");
  from = elector_branch_get_from (elector_branches_get_current (branches));
  g_assert_cmpint (from.time, ==, ELECTOR_SEC);
  elector_simulation_seek_time (simulation, 4 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  g_assert_true (run_fixture_intervene (simulation, "pause 2"));
  assert_tree (simulation, "Original, .Node 4 crashes, ..Node 2 is paused*");
  /* What lies before a branch's beginning is its parent's. */
  elector_simulation_seek_time (simulation, 500 * ELECTOR_MSEC);
  g_assert_true (run_fixture_intervene (simulation, "crash 4"));
  assert_tree (simulation, "Original, .Node 4 crashes, ..Node 2 is paused, .Node 4 crashes (2)*");

  go_to (simulation, "Original");
  g_assert_true (elector_simulation_get_trace (simulation) == trace);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
  go_to (simulation, "Node 2 is paused");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 500 * ELECTOR_MSEC);
  assert_all_follow (simulation);
}

/* Undo takes interventions back one by one, and redo does them again; what was done stays in the tree meanwhile. */
static void
test_undo (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 4");
  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);

  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original*, .Node 4 crashes");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 2 * ELECTOR_SEC);
  g_assert_cmpint (elector_state_get_node (elector_simulation_get_state (simulation), 4)->status.condition, ==,
                   ELECTOR_CONDITION_UP);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original*, .Node 4 crashes");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
  g_assert_false (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  assert_all_follow (simulation);

  elector_player_redo (ELECTOR_PLAYER (simulation));
  elector_player_redo (ELECTOR_PLAYER (simulation));
  g_assert_false (elector_player_can_redo (ELECTOR_PLAYER (simulation)));
  assert_tree (simulation, "Original*");
  g_assert_true (elector_simulation_get_trace (simulation) == trace);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 3 * ELECTOR_SEC);

  /* Something else instead: what was undone stays. */
  elector_player_undo (ELECTOR_PLAYER (simulation));
  run_fixture_intervene (simulation, "crash 3");
  g_assert_false (elector_player_can_redo (ELECTOR_PLAYER (simulation)));
  assert_tree (simulation, "Original*, .Node 4 crashes");
  assert_all_follow (simulation);
}

/* Taking back a branch goes where one was before. */
static void
test_undo_fork (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  assert_tree (simulation, "Original, .Node 5 crashes*");
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original*, .Node 5 crashes");
  elector_player_redo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original, .Node 5 crashes*");
}

/* A reset begins again, and keeps what was done as a branch. */
static void
test_reset (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  elector_player_reset (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original*");
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  elector_player_reset (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original*, .Node 5 crashes");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original*");
}

static void
test_names (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);

  elector_branches_rename (branches, elector_branches_get (branches, 0), "  First ");
  assert_tree (simulation, "First*");
  elector_branches_rename (branches, elector_branches_get (branches, 0), " ");
  assert_tree (simulation, "First*");
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original*");
  elector_player_redo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "First*");

  /* Two of the same name are told apart, and a branch is not in its own way. */
  elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  elector_branches_rename (branches, elector_branches_get (branches, 1), "First");
  g_assert_cmpstr (elector_branch_get_name (elector_branches_get (branches, 1)), ==, "First (2)");
  elector_branches_rename (branches, elector_branches_get (branches, 1), "First");
  g_assert_cmpstr (elector_branch_get_name (elector_branches_get (branches, 1)), ==, "First (2)");
}

/* What departs from a branch stays when that goes, and departs from whatever that departed from. */
static void
test_remove (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);

  g_assert_false (elector_simulation_remove_branch (simulation, elector_branches_get (branches, 0)));
  elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  elector_simulation_seek_time (simulation, 5 * ELECTOR_SEC);
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 4");
  assert_tree (simulation, "Original, .Node 5 crashes, ..Node 4 crashes*");

  g_assert_true (elector_simulation_remove_branch (simulation, elector_branches_find (branches, "Node 5 crashes")));
  assert_tree (simulation, "Original, .Node 4 crashes*");
  g_assert_cmpint (elector_branch_get_from (elector_branches_get (branches, 1)).time, ==, ELECTOR_SEC);
  elector_player_undo (ELECTOR_PLAYER (simulation));
  assert_tree (simulation, "Original, .Node 5 crashes, ..Node 4 crashes*");
  g_assert_true (elector_simulation_remove_branch (simulation, elector_branches_find (branches, "Original")));
  assert_tree (simulation, "Node 5 crashes, .Node 4 crashes*");
  g_assert_true (elector_simulation_remove_branch (simulation, elector_branches_find (branches, "Node 4 crashes")));
  assert_tree (simulation, "Node 5 crashes*");
  assert_all_follow (simulation);
}

static void
move_anywhere (ElectorSimulation *simulation, ElectorRng *rng)
{
  static const char *const words[] = { "crash", "crash", "recover", "pause", "resume", "campaign" };
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  guint n = elector_branches_get_n (branches);
  g_autofree char *fault = g_strdup_printf ("%s %u", words[elector_rng_below (rng, G_N_ELEMENTS (words))],
                                            1 + (guint) elector_rng_below (rng, 5));

  switch (elector_rng_below (rng, 8))
    {
    case 0:
      elector_player_undo (ELECTOR_PLAYER (simulation));
      break;
    case 1:
      elector_player_redo (ELECTOR_PLAYER (simulation));
      break;
    case 2:
      elector_simulation_go_to_branch (simulation, elector_branches_get (branches, (guint) elector_rng_below (rng, n)));
      break;
    case 3:
      elector_player_step_forward (ELECTOR_PLAYER (simulation));
      break;
    case 4:
      if (elector_rng_chance (rng, 200000))
        elector_simulation_remove_branch (simulation,
                                          elector_branches_get (branches, (guint) elector_rng_below (rng, n)));
      break;
    default:
      elector_simulation_seek_time (simulation, elector_rng_range (rng, (ElectorRange) { 0, 5 * ELECTOR_SEC }));
      run_fixture_intervene (simulation, fault);
      break;
    }
}

/* The state at the cursor is the one that the run's own records give. */
static void
assert_cursor (ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  ElectorState state = { 0 };
  guint position = G_MAXUINT;

  elector_state_init (&state, elector_trace_get_config (trace),
                      elector_scenario_get_network (elector_simulation_get_scenario (simulation)));
  elector_trace_seek (trace, &state, &position, elector_simulation_get_position (simulation),
                      elector_simulation_get_time (simulation));
  run_fixture_assert_same_states (elector_simulation_get_state (simulation), &state);
  elector_state_clear (&state);
}

/* Whatever one does: every branch is what its inputs give, written and read back too. */
static void
test_random (void)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random (seed, 5, 4 * ELECTOR_SEC);
      g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
      g_autoptr (ElectorBranches) again = NULL;
      g_autoptr (GError) error = NULL;
      g_autofree char *text = NULL, *second = NULL;
      ElectorBranches *branches = elector_simulation_get_branches (simulation);
      ElectorRng rng;

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      elector_rng_seed (&rng, seed, 4711);
      for (guint i = 0; i < N_MOVES; i++)
        {
          move_anywhere (simulation, &rng);
          assert_cursor (simulation);
        }
      text = elector_run_file_format (branches);
      again = elector_run_file_parse (text, -1, "test", &error);
      g_assert_no_error (error);
      second = elector_run_file_format (again);
      g_assert_cmpstr (second, ==, text);
      assert_all_follow (simulation);
      for (guint i = 0; i < elector_branches_get_n (again); i++)
        {
          ElectorRun *run = elector_branch_get_run (elector_branches_get (again, i));

          elector_run_advance (run, 10 * ELECTOR_SEC);
          run_fixture_assert_same_traces (
            elector_run_get_trace (run),
            elector_run_get_trace (elector_branch_get_run (elector_branches_get (branches, i))));
        }
    }
}

/* How many interventions there are in all branches, each counted once. */
static guint
count_interventions (ElectorBranches *branches)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorIntervention *it = elector_branch_get_last (elector_branches_get (branches, i));

      while (it != NULL && g_hash_table_add (seen, it))
        it = it->before;
    }
  return g_hash_table_size (seen);
}

/* How many lines of the text are interventions. */
static guint
count_lines (const char *text)
{
  g_auto (GStrv) lines = g_strsplit (strstr (text, "\n[branch 1]"), "\n", -1);
  guint n = 0;

  for (guint i = 0; lines[i] != NULL; i++)
    n += g_ascii_isdigit (lines[i][0]);
  return n;
}

static void
assert_same_tree (ElectorBranches *branches, ElectorBranches *others)
{
  g_assert_cmpuint (elector_branches_get_n (branches), ==, elector_branches_get_n (others));
  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorBranch *one = elector_branches_get (branches, i), *other = elector_branches_get (others, i);
      ElectorIntervention *last = elector_branch_get_last (one), *other_last = elector_branch_get_last (other);

      g_assert_cmpstr (elector_branch_get_name (one), ==, elector_branch_get_name (other));
      g_assert_cmpuint (elector_branch_get_depth (one), ==, elector_branch_get_depth (other));
      g_assert_cmpuint (elector_intervention_count (last), ==, elector_intervention_count (other_last));
      g_assert_cmpmem (elector_branch_get_cursor (one), sizeof (ElectorPlace), elector_branch_get_cursor (other),
                       sizeof (ElectorPlace));
    }
  g_assert_cmpuint (elector_branch_get_index (elector_branches_get_current (branches)), ==,
                    elector_branch_get_index (elector_branches_get_current (others)));
}

/* Thousands of interventions in hundreds of branches: written once each, and read back as they were. */
static void
test_many (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=5\n[bully]\nheartbeat=2s\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  g_autoptr (ElectorBranches) again = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = NULL, *second = NULL;
  ElectorRng rng;
  guint n;

  elector_rng_seed (&rng, 1, 2);
  while (count_interventions (branches) < N_INTERVENTIONS)
    {
      if (elector_rng_chance (&rng, 30000))
        elector_player_reset (ELECTOR_PLAYER (simulation));
      for (guint i = 0; i < 10; i++)
        move_anywhere (simulation, &rng);
    }
  n = count_interventions (branches);
  g_assert_cmpuint (elector_branches_get_n (branches), >, N_INTERVENTIONS / 4);
  text = elector_run_file_format (branches);
  g_assert_cmpuint (count_lines (text), ==, n);
  g_assert_cmpuint (strlen (text), <, 1000 + 60 * n + 160 * elector_branches_get_n (branches));
  again = elector_run_file_parse (text, -1, "test", &error);
  g_assert_no_error (error);
  g_assert_cmpuint (count_interventions (again), ==, n);
  assert_same_tree (again, branches);
  second = elector_run_file_format (again);
  g_assert_cmpstr (second, ==, text);
}

static gboolean
ignore_cb (const ElectorFault *fault, gpointer user_data)
{
  return FALSE;
}

/* Once what a person does is not sent elsewhere any more, it makes branches again. */
static void
test_relay (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  elector_simulation_set_relay (simulation, ignore_cb, NULL);
  g_assert_false (run_fixture_intervene (simulation, "crash 4"));
  elector_simulation_set_relay (simulation, NULL, NULL);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 4");
  assert_tree (simulation, "Original, .Node 4 crashes*");
}

/* A branch whose memory was given back is made again, and its cursor found. */
static void
test_rewind (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[network]\ndelay=50ms\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  ElectorRun *run = elector_branch_get_run (elector_branches_get_current (branches));
  g_autoptr (GArray) records = NULL;
  guint position;

  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 5");
  for (guint i = 0; i < 30; i++)
    elector_player_step_forward (ELECTOR_PLAYER (simulation));
  position = elector_simulation_get_position (simulation);
  records = run_fixture_copy_records (elector_simulation_get_trace (simulation), position);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  run_fixture_intervene (simulation, "crash 4");
  g_assert_cmpuint (elector_run_get_memory (run), >, 0);
  elector_branch_set_cursor (elector_branches_get (branches, 0),
                             (ElectorPlace) { g_array_index (records, ElectorRecord, position - 1).time,
                                              elector_run_count_events (run, position) }, position);
  elector_run_rewind (run);
  g_assert_cmpuint (elector_run_get_memory (run), ==, 0);
  go_to (simulation, "Original");
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, position);
  run_fixture_assert_records (elector_simulation_get_trace (simulation), records);
  assert_all_follow (simulation);
}

/* Only the runs that are not watched count, and the one that was watched last least of all. */
static void
test_memory (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  ElectorRun *runs[4];
  gsize memory = 0;

  for (guint i = 0; i < G_N_ELEMENTS (runs); i++)
    {
      runs[i] = elector_simulation_get_run (simulation);
      elector_simulation_seek_time (simulation, 10 * ELECTOR_SEC);
      if (i + 1 == G_N_ELEMENTS (runs))
        break;
      memory += elector_run_get_memory (runs[i]);
      elector_simulation_seek_time (simulation, ELECTOR_SEC - i);
      run_fixture_intervene (simulation, "crash 5");
    }
  /* All but the one that is watched have room. */
  elector_branches_set_memory (branches, memory);
  run_fixture_intervene (simulation, "pause 1");
  for (guint i = 0; i < G_N_ELEMENTS (runs); i++)
    g_assert_cmpuint (elector_run_get_memory (runs[i]), >, 0);
  /* The one that was watched first has none. */
  elector_branches_set_memory (branches, memory - 1);
  run_fixture_intervene (simulation, "pause 2");
  g_assert_cmpuint (elector_run_get_memory (runs[0]), ==, 0);
  g_assert_cmpuint (elector_run_get_memory (runs[1]), >, 0);
  elector_branches_set_memory (branches, 0);
  run_fixture_intervene (simulation, "pause 3");
  g_assert_cmpuint (elector_run_get_memory (runs[1]), ==, 0);
  g_assert_cmpuint (elector_run_get_memory (runs[2]), >, 0);
  g_assert_cmpuint (elector_run_get_memory (runs[3]), >, 0);
  assert_all_follow (simulation);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/branches/fork", test_fork);
  g_test_add_func ("/branches/undo", test_undo);
  g_test_add_func ("/branches/undo-fork", test_undo_fork);
  g_test_add_func ("/branches/reset", test_reset);
  g_test_add_func ("/branches/names", test_names);
  g_test_add_func ("/branches/remove", test_remove);
  g_test_add_func ("/branches/random", test_random);
  g_test_add_func ("/branches/many", test_many);
  g_test_add_func ("/branches/memory", test_memory);
  g_test_add_func ("/branches/relay", test_relay);
  g_test_add_func ("/branches/rewind", test_rewind);
  return g_test_run ();
}
