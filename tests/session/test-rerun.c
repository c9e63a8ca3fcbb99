/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A change of the settings replays every branch. */

#include "run-fixture.h"

#include "run/elector-library.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"
#include "script/shipped/shipped.h"
#include "session/elector-simulation.h"

#define END (12 * ELECTOR_SEC)

/* Returns how many actions were left out. */
static guint
resize (ElectorSimulation *simulation, guint n_nodes)
{
  g_autoptr (ElectorRerun) inputs = elector_simulation_copy_inputs (simulation);
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorBranches) branches = NULL;
  ElectorRerunReport report = { 0 };
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (simulation));
  elector_scenario_parts_resize (&parts, n_nodes);
  scenario = elector_scenario_new (&parts);
  branches = elector_rerun_with_settings (inputs, scenario, ELECTOR_RERUN_FOLLOW_LEADER, &report, NULL);
  elector_simulation_change (simulation, branches);
  return report.n_unfit;
}

static char *
format (ElectorSimulation *simulation)
{
  g_autofree char *text = elector_run_file_format (elector_simulation_get_branches (simulation));
  g_autoptr (GRegex) cursors = g_regex_new ("cursor=.*\n", 0, 0, NULL);

  return g_regex_replace_literal (cursors, text, -1, 0, "", 0, NULL);
}

/* A file has each action once, however many branches share it. */
static guint
count_actions (ElectorSimulation *simulation)
{
  g_autofree char *text = format (simulation);
  g_auto (GStrv) pieces = g_regex_split_simple ("\n[0-9]+=", text, 0, 0);

  return g_strv_length (pieces) - 1;
}

/* Every branch of the saved run plays as it was written. */
static void
assert_faithful (ElectorSimulation *simulation)
{
  g_autofree char *text = elector_run_file_format (elector_simulation_get_branches (simulation));
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = elector_run_file_parse (text, -1, "saved", &error);

  g_assert_no_error (error);
  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorRun *run = elector_branch_get_run (elector_branches_get (branches, i));

      elector_run_advance (run, elector_run_get_last (run) != NULL ? elector_run_get_last (run)->fault.time : 0);
      g_assert_true (elector_run_is_faithful (run));
    }
}

static gboolean
do_at (ElectorSimulation *simulation, ElectorTime time, const char *fault)
{
  elector_simulation_seek_time (simulation, time);
  return run_fixture_intervene (simulation, fault);
}

/* With the same settings, a replay changes nothing. With another size, each action is either kept or counted. */
static void
test_random_trees (void)
{
  static const char *const faults[] = { "crash 5",   "recover 5",           "crash 2", "recover 2", "pause 4",
                                        "resume 4",  "partition 1,2|3,4,5", "heal",    "isolate 5", "loss 5%",
                                        "campaign 3" };

  for (guint32 seed = 1; seed <= 40; seed++)
    {
      g_autoptr (GRand) rand = g_rand_new_with_seed (seed);
      g_autoptr (ElectorScenario) scenario = run_fixture_make (seed % 2 == 0 ? "[run]\nalgorithm=raft\n" : "");
      g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (scenario);
      g_autofree char *before = NULL;
      g_autofree char *after = NULL;
      guint n_actions = 0;
      guint n_branches = 0;

      g_test_message ("seed %u", seed);
      for (int i = 0; i < 12; i++)
        {
          ElectorTime time = i * ELECTOR_SEC / 2 + g_rand_int_range (rand, 1, 2000000);

          n_actions += do_at (simulation, time, faults[g_rand_int_range (rand, 0, G_N_ELEMENTS (faults))]) ? 1 : 0;
        }
      elector_simulation_seek_time (simulation, g_rand_int_range (rand, 0, END));
      n_branches = elector_branches_get_n (elector_simulation_get_branches (simulation));
      before = format (simulation);
      g_assert_cmpuint (resize (simulation, 5), ==, 0);
      after = format (simulation);
      g_assert_cmpstr (before, ==, after);

      n_actions -= resize (simulation, 1 + seed % 9);
      g_assert_cmpuint (count_actions (simulation), ==, n_actions);
      g_assert_cmpuint (elector_branches_get_n (elector_simulation_get_branches (simulation)), ==, n_branches);
      assert_faithful (simulation);
    }
}

/* Bully's leader is its highest node. The crash follows it, and so does the name of the branch. That holds too for a
 * branch of a file that has not been played yet. */
static void
test_leader (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (scenario);
  ElectorBranches *branches = elector_simulation_get_branches (simulation);
  g_autoptr (ElectorBranches) reread = NULL;
  g_autofree char *saved = NULL;

  do_at (simulation, 4 * ELECTOR_SEC, "crash 1");
  do_at (simulation, 2 * ELECTOR_SEC, "crash 5");
  elector_simulation_go_to_branch (simulation, elector_branches_get (branches, 0));
  saved = elector_run_file_format (branches);
  reread = elector_run_file_parse (saved, -1, "saved", NULL);
  elector_simulation_open (simulation, reread, elector_simulation_get_context (simulation));
  for (guint n_nodes = 3; n_nodes <= 7; n_nodes += 4)
    {
      g_autofree char *name = g_strdup_printf ("Node %u crashes", n_nodes);

      g_assert_cmpuint (resize (simulation, n_nodes), ==, 0);
      g_assert_cmpuint (elector_branch_get_last (elector_branches_get (branches, 0))->fault.node, ==, 1);
      g_assert_cmpuint (elector_branch_get_last (elector_branches_get (branches, 1))->fault.node, ==, n_nodes);
      g_assert_cmpstr (elector_branch_get_name (elector_branches_get (branches, 1)), ==, name);
    }
}

/* Each bundled scenario can grow and shrink. It then keeps its title, and makes no more claims. */
static void
test_bundled (void)
{
  g_auto (GStrv) ids = elector_library_list ();

  g_assert_nonnull (ids[0]);
  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);
      g_autoptr (ElectorSimulation) simulation = elector_simulation_new_manual (scenario);
      const ElectorConfig *config = elector_scenario_get_config (scenario);
      g_autofree char *title = g_strconcat (elector_scenario_get_title (scenario), " (changed)", NULL);

      g_test_message ("%s", ids[i]);
      resize (simulation, elector_protocol_clamp_size (config->protocol, config->n_nodes + 1));
      if (!elector_scenario_has_hold (scenario))
        g_assert_cmpuint (elector_scenario_count_own_faults (elector_simulation_get_scenario (simulation)), ==,
                          elector_scenario_count_own_faults (scenario));
      resize (simulation, elector_protocol_clamp_size (config->protocol, 2));
      elector_simulation_seek_time (simulation, END);
      assert_faithful (simulation);
      g_assert_cmpstr (elector_scenario_get_title (elector_simulation_get_scenario (simulation)), ==, title);
      g_assert_null (elector_scenario_get_description (elector_simulation_get_scenario (simulation)));
      g_assert_cmpint (elector_simulation_get_point (simulation), ==, ELECTOR_NEVER);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/rerun/random-trees", test_random_trees);
  g_test_add_func ("/rerun/leader", test_leader);
  g_test_add_func ("/rerun/bundled", test_bundled);
  return g_test_run ();
}
