/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The crash experiment of the Raft paper gives what its text states, messages are those of the formulas, and each run
 * can be looked at. The seeds are fixed: the test cannot flicker. */

#include "base/units.h"
#include "experiments/results.h"
#include "protocols/registry.h"
#include "run-fixture.h"

#include <string.h>

static void
assert_near (gint64 value, gint64 expected, guint percent)
{
  g_assert_cmpint (100 * ABS (value - expected), <=, percent * expected);
}

static ElectorSummary
make (const char *preset, const char *name, guint n_runs)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset (preset);
  g_autoptr (ElectorResults) results = NULL;
  ElectorSummary summary;

  for (guint i = experiment->settings->len; i > 0; i--)
    if (strcmp (elector_experiment_get_setting (experiment, i - 1)->name, name) != 0)
      g_ptr_array_remove_index (experiment->settings, i - 1);
  experiment->n_runs = n_runs;
  results = elector_results_new (experiment, 1, 1, NULL);
  g_assert_true (elector_results_run (results, 2, NULL));
  g_assert_true (elector_results_summarize (results, 0, &summary));
  g_assert_cmpuint (summary.n, ==, n_runs);
  g_assert_cmpint (summary.min, <=, summary.p10);
  g_assert_cmpint (summary.p10, <=, summary.p50);
  g_assert_cmpint (summary.p50, <=, summary.p90);
  g_assert_cmpint (summary.p90, <=, summary.p99);
  g_assert_cmpint (summary.p99, <=, summary.max);
  return summary;
}

static void
test_paper (void)
{
  ElectorSummary summary = make ("raft-timeouts", "12-24", 10000);

  assert_near (summary.sum / summary.n, 35 * ELECTOR_MSEC, 10);
  assert_near (make ("raft-timeouts", "150-155", 10000).p50, 287 * ELECTOR_MSEC, 10);
  assert_near (make ("raft-timeouts", "150-200", 1000).max, 513 * ELECTOR_MSEC, 15);
  /* Read off the curves: */
  assert_near (make ("raft-timeouts", "150-200", 1000).p90, 194 * ELECTOR_MSEC, 10);
  assert_near (make ("raft-timeouts", "150-300", 1000).p90, 244 * ELECTOR_MSEC, 10);
  assert_near (make ("raft-timeouts", "50-100", 1000).p90, 101 * ELECTOR_MSEC, 10);
  g_assert_cmpint (make ("raft-timeouts", "150-150", 100).p10, >, 10 * ELECTOR_SEC);
}

static void
test_wan (void)
{
  ElectorSummary summary = make ("raft-wan", "one-failed", 10000);
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("raft-wan");

  for (guint i = 0; i < experiment->settings->len; i++)
    g_assert_cmpstr (elector_experiment_get_setting (experiment, i)->statement.source, ==, "Raft dissertation");
  assert_near (summary.sum / summary.n, 475 * ELECTOR_MSEC, 5);
}

/* The latency that is stated is that of all links when the leader crashes; what happens to one link is not it. */
static void
test_latency (void)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new ("test", elector_quantity_find ("downtime"));
  const char *const faults[] = { "1s loss 50%", "2s delay 1-2 500ms", "3s delay 7ms..9ms", "4s delay 1>3 1s" };
  const ElectorTime lows[] = { 5, 5, 5, 7, 7 };

  for (guint n = 0; n <= G_N_ELEMENTS (faults); n++)
    {
      ElectorScenarioParts parts;

      elector_scenario_parts_init (&parts, elector_registry_get_protocol (0), 3);
      parts.network.delay = (ElectorRange) { 5 * ELECTOR_MSEC, 9 * ELECTOR_MSEC };
      for (guint i = 0; i < n; i++)
        g_assert_true (elector_scenario_parts_add_fault (&parts, faults[i], NULL));
      g_assert_cmpint (elector_setting_get_latency (elector_experiment_add (experiment, &parts, NULL, NULL)).low, ==,
                       lows[n] * ELECTOR_MSEC);
    }
}

/* What a formula says is what comes out, in every run. */
static void
test_formulas (void)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("messages");
  g_autoptr (ElectorResults) results = NULL;
  guint n = 0;

  experiment->n_runs = 3;
  results = elector_results_new (experiment, 1, 1, NULL);
  g_assert_true (elector_results_run (results, 2, NULL));
  for (guint i = 0; i < experiment->settings->len; i++)
    {
      const ElectorSetting *setting = elector_experiment_get_setting (experiment, i);
      guint64 by_type = 0;
      ElectorSummary summary;

      elector_results_summarize (results, i, &summary);
      for (guint type = 0; type < ELECTOR_MAX_MESSAGE_TYPES; type++)
        by_type += results->by_type[i * ELECTOR_MAX_MESSAGE_TYPES + type];
      g_assert_cmpuint (by_type, ==, summary.sum);
      if (setting->statement.p50 == 0)
        continue;
      g_assert_cmpint (summary.min, ==, setting->statement.p50);
      g_assert_cmpint (summary.max, ==, setting->statement.p50);
      n++;
    }
  g_assert_cmpuint (n, >=, 27);
}

static const ElectorSetting *
find_setting (const ElectorExperiment *experiment, const char *name)
{
  guint i = 0;

  while (strcmp (elector_experiment_get_setting (experiment, i)->name, name) != 0)
    i++;
  return elector_experiment_get_setting (experiment, i);
}

static gint64
run_once (const char *preset, const char *name, guint64 seed)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset (preset);
  ElectorTrial trial;

  g_assert_true (elector_setting_run (find_setting (experiment, name), seed, &trial, NULL, NULL));
  return trial.value;
}

static void
test_repeatable (void)
{
  for (guint64 seed = 1; seed < 100; seed++)
    g_assert_cmpint (run_once ("raft-timeouts", "150-300", seed), ==, run_once ("raft-timeouts", "150-300", seed));
  g_assert_cmpint (run_once ("raft-timeouts", "150-300", 1), !=, run_once ("raft-timeouts", "150-300", 2));
}

/* --- Runs that can be looked at --- */

/* The leader in whom all that are up believe, as a trace tells it. */
static ElectorNodeId
find_agreed (const ElectorState *state)
{
  ElectorNodeId leader = ELECTOR_NO_NODE;

  for (guint i = 1; i <= state->config->n_nodes; i++)
    {
      const ElectorNodeState *node = elector_state_get_node (state, (ElectorNodeId) i);

      if (node->status.condition != ELECTOR_CONDITION_UP)
        continue;
      if (node->status.leader == ELECTOR_NO_NODE || (leader != ELECTOR_NO_NODE && node->status.leader != leader))
        return ELECTOR_NO_NODE;
      leader = node->status.leader;
    }
  return leader != ELECTOR_NO_NODE && elector_state_get_node (state, leader)->status.role == ELECTOR_ROLE_LEADER
         ? leader
         : ELECTOR_NO_NODE;
}

/* Whether a trace has come to what a quantity waits for: a new leader whom one other node follows, or all. */
static gboolean
has_come (const ElectorState *state, const ElectorQuantity *quantity)
{
  if (quantity->wait == ELECTOR_WAIT_AGREED)
    return find_agreed (state) != ELECTOR_NO_NODE;
  g_assert_cmpint (quantity->wait, ==, ELECTOR_WAIT_HEARD);
  for (guint i = 1; i <= state->config->n_nodes; i++)
    {
      ElectorNodeId leader = elector_state_get_node (state, (ElectorNodeId) i)->status.leader;

      if (leader != ELECTOR_NO_NODE && leader != i
          && elector_status_leads (&elector_state_get_node (state, leader)->status))
        return TRUE;
    }
  return FALSE;
}

/* Plays the scenario that shows a run, and measures in its trace when a new leader is there. */
static void
check_shown_run (const ElectorSetting *setting, guint64 seed)
{
  g_autoptr (ElectorScenario) scenario = elector_setting_write_scenario (setting, seed);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorState *end = elector_trace_get_end (elector_run_get_trace (run));
  ElectorTime crash = ELECTOR_NEVER, limit = elector_experiment_get_limit (elector_scenario_get_config (scenario));
  ElectorTrial trial;
  guint n;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n);

  g_assert_true (elector_setting_run (setting, seed, &trial, NULL, NULL));
  for (guint i = 0; i < n; i++)
    if (faults[i].kind == ELECTOR_FAULT_CRASH && faults[i].time > 0)
      crash = faults[i].time;
  g_assert_cmpint (crash, ==, trial.faults[0].time);
  elector_run_advance (run, crash);
  while (!has_come (end, setting->quantity) && elector_run_step (run, crash + limit))
    ;
  g_assert_cmpint (trial.late, ==, !has_come (end, setting->quantity));
  if (trial.late)
    elector_run_advance (run, crash + limit);
  g_assert_cmpint (elector_run_get_time (run) - crash, ==, trial.value);
  g_assert_cmpint (elector_scenario_get_until (scenario), >, crash + trial.value);
  g_assert_nonnull (elector_scenario_get_title (scenario));
}

static void
test_shown_runs (void)
{
  g_autoptr (ElectorExperiment) paper = elector_experiment_new_preset ("raft-timeouts");
  g_autoptr (ElectorExperiment) heartbeat = elector_experiment_new_preset ("heartbeat");

  for (guint64 seed = 1; seed <= 20; seed++)
    {
      check_shown_run (find_setting (paper, "150-300"), seed);
      check_shown_run (find_setting (paper, "12-24"), seed);
    }
  for (guint i = 0; i < heartbeat->settings->len; i++)
    for (guint64 seed = 1; seed <= 5; seed++)
      check_shown_run (elector_experiment_get_setting (heartbeat, i), seed);
}

/* --- Everything that can be measured --- */

static gint64
measure (const char *quantity, gboolean crashes, const char *fault, const char *other_fault)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new ("test", elector_quantity_find (quantity));
  ElectorScenarioParts parts = { 0 };
  ElectorSetting *setting;
  ElectorTrial trial;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("bully"), 5);
  parts.until = 10 * ELECTOR_SEC;
  if (fault != NULL)
    g_assert_true (elector_scenario_parts_add_fault (&parts, fault, NULL));
  if (other_fault != NULL)
    g_assert_true (elector_scenario_parts_add_fault (&parts, other_fault, NULL));
  setting = elector_experiment_add (experiment, &parts, NULL, NULL);
  setting->crashes = crashes;
  setting->crash = (ElectorRange) { 5 * ELECTOR_SEC, 5 * ELECTOR_SEC };
  g_assert_true (elector_setting_run (setting, 1, &trial, NULL, NULL));
  g_assert_false (trial.late);
  return trial.value;
}

static void
test_quantities (void)
{
  gint64 first = measure ("first-leader", FALSE, NULL, NULL);
  gint64 leaderless = measure ("leaderless", FALSE, NULL, NULL);

  g_assert_cmpint (leaderless, <, first);
  g_assert_cmpint (measure ("leaderless", TRUE, NULL, NULL), >, leaderless);
  g_assert_cmpint (measure ("leaderless", FALSE, "5s pause 5", NULL), >, leaderless);
  g_assert_cmpint (measure ("elected", TRUE, NULL, NULL), <,
                   measure ("downtime", TRUE, NULL, NULL));
  g_assert_cmpint (measure ("elections", TRUE, NULL, NULL), >, 0);
  g_assert_cmpint (measure ("elections", FALSE, NULL, NULL), <,
                   measure ("elections", FALSE, "5s crash 5", NULL));
  g_assert_cmpint (measure ("messages", TRUE, NULL, NULL), ==, 19);
  g_assert_cmpint (measure ("split-votes", FALSE, NULL, NULL), ==, 0);
  g_assert_cmpint (measure ("split-votes", FALSE, "0s loss 60%", NULL), >, 0);
  /* Who answered OK crashes before it leads: those that wait for it have to start another election. */
  g_assert_cmpint (measure ("split-votes", FALSE, "5s crash 5", "5500ms crash 4"), ==, 3);
  g_assert_cmpint (measure ("writes-lost", FALSE, "2s writes 100ms", NULL), ==, 0);
  g_assert_cmpint (measure ("writes-lost", FALSE, "2s writes 100ms", "5s partition 1,2|3,4,5"), >, 0);
  g_assert_cmpint (measure ("breaks", FALSE, NULL, NULL), ==, 0);
  g_assert_cmpint (measure ("breaks", FALSE, "5s partition 1,2|3,4,5", NULL), >, 0);
}

/* Where nobody leads, nobody can crash: the value is there, and says so. */
static void
test_late (void)
{
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new ("test", elector_quantity_find ("downtime"));
  ElectorScenarioParts parts = { 0 };
  ElectorSetting *setting;
  ElectorTrial trial;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 5);
  elector_scenario_parts_add_fault (&parts, "0s loss 100%", NULL);
  setting = elector_experiment_add (experiment, &parts, NULL, NULL);
  setting->crashes = TRUE;
  setting->crash = (ElectorRange) { 5 * ELECTOR_SEC, 6 * ELECTOR_SEC };
  g_assert_true (elector_setting_run (setting, 1, &trial, NULL, NULL));
  g_assert_true (trial.late);
  g_assert_cmpint (trial.value, ==, ELECTOR_EXPERIMENT_LIMIT);
  g_assert_cmpuint (trial.n_faults, ==, 0);
}

static void
test_scenario (void)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_registry_get_protocol (0), 7, 9);
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  for (guint k = 0; k < n; k++)
    {
      g_autoptr (ElectorExperiment) experiment = elector_experiment_new_for_scenario (scenario, &quantities[k]);

      g_assert_cmpuint (experiment->settings->len, ==, (guint) __builtin_popcount (elector_registry_get_native ()));
      for (guint i = 0; i < experiment->settings->len; i++)
        {
          const ElectorSetting *setting = elector_experiment_get_setting (experiment, i);
          ElectorTrial trial;

          g_assert_cmpuint (elector_scenario_get_config (setting->scenario)->n_nodes, ==, 7);
          g_assert_true (elector_setting_run (setting, 3, &trial, NULL, NULL));
          if (strcmp (quantities[k].id, "downtime") == 0)
            check_shown_run (setting, 3);
        }
    }
}

/* Whatever is done to the nodes, a run without a trace counts what is counted in the trace of the same run. */
static void
test_counts (gconstpointer protocol)
{
  guint n;
  const ElectorQuantity *quantities = elector_quantities_get (&n);

  for (guint64 seed = 1; seed <= 30; seed++)
    {
      g_autoptr (ElectorScenario) random = run_fixture_make_random (seed, 3 + (guint) seed % 4, 12 * ELECTOR_SEC);
      g_autoptr (ElectorScenario) scenario = NULL;
      g_autoptr (ElectorRun) run = NULL;
      ElectorScenarioParts parts;
      ElectorCounts counts;

      elector_scenario_parts_copy (&parts, random);
      elector_config_init (&parts.config, protocol, parts.config.n_nodes);
      parts.until = 12 * ELECTOR_SEC;
      scenario = elector_scenario_new (&parts);
      run = elector_run_new (scenario);
      elector_run_advance (run, elector_scenario_get_until (scenario));
      elector_counts_read (&counts, elector_trace_get_end (elector_run_get_trace (run)));
      for (guint i = 0; i < n; i++)
        {
          ElectorSetting setting = { .scenario = scenario, .quantity = &quantities[i],
                                     .starter = ELECTOR_STARTER_TIMEOUT };
          ElectorTrial trial;
          gint64 count = 0;

          if (!elector_quantity_is_counted (&quantities[i]))
            continue;
          g_test_message ("seed %" G_GUINT64_FORMAT ", %s", seed, quantities[i].id);
          g_assert_true (elector_setting_run (&setting, elector_scenario_get_seed (scenario), &trial, NULL, NULL));
          g_assert_true (elector_counts_get (&counts, &quantities[i], ELECTOR_ALL_PARTS, &count, NULL));
          g_assert_cmpint (trial.value, ==, count);
        }
    }
}

/* Adds a word for each quantity in which two settings of one algorithm differ: "timeout" for "election-timeout". */
static void
add_differences (GHashTable *words, const ElectorSetting *a, const ElectorSetting *b)
{
  const ElectorConfig *first = elector_scenario_get_config (a->scenario);
  const ElectorConfig *second = elector_scenario_get_config (b->scenario);
  ElectorRange latencies[] = { elector_setting_get_latency (a), elector_setting_get_latency (b) };

  if (first->protocol != second->protocol)
    return;
  if (first->n_nodes != second->n_nodes)
    g_hash_table_add (words, (gpointer) "nodes");
  if (memcmp (&latencies[0], &latencies[1], sizeof (ElectorRange)) != 0)
    g_hash_table_add (words, (gpointer) "latency");
  for (guint i = 0; i < first->protocol->n_parameters; i++)
    {
      const char *id = first->protocol->parameters[i].id;

      if (memcmp (&first->parameters[i], &second->parameters[i], sizeof (ElectorRange)) != 0)
        g_hash_table_add (words, (gpointer) (strchr (id, '-') != NULL ? strrchr (id, '-') + 1 : id));
    }
}

/* If several quantities vary in a bundled experiment, its finding names them all. */
static void
test_findings (void)
{
  guint n_presets, n_checked = 0;
  const ElectorPreset *presets = elector_experiment_get_presets (&n_presets);

  for (guint i = 0; i < n_presets; i++)
    {
      g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset (presets[i].id);
      g_autoptr (GHashTable) varied = g_hash_table_new (g_str_hash, g_str_equal);
      g_autofree const char **words = NULL;
      guint n_words;

      for (guint k = 1; k < experiment->settings->len; k++)
        add_differences (varied, elector_experiment_get_setting (experiment, k - 1),
                         elector_experiment_get_setting (experiment, k));
      words = (const char **) g_hash_table_get_keys_as_array (varied, &n_words);
      for (guint k = 0; k < n_words && n_words > 1; k++, n_checked++)
        if (strstr (presets[i].finding, words[k]) == NULL)
          g_test_fail_printf ("the finding of “%s” does not mention “%s”", presets[i].id, words[k]);
    }
  g_assert_cmpuint (n_checked, >=, 4);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/experiment/paper", test_paper);
  g_test_add_func ("/experiment/wan", test_wan);
  g_test_add_func ("/experiment/latency", test_latency);
  g_test_add_func ("/experiment/formulas", test_formulas);
  g_test_add_func ("/experiment/repeatable", test_repeatable);
  g_test_add_func ("/experiment/shown-runs", test_shown_runs);
  g_test_add_func ("/experiment/quantities", test_quantities);
  g_test_add_func ("/experiment/findings", test_findings);
  g_test_add_func ("/experiment/late", test_late);
  g_test_add_func ("/experiment/scenario", test_scenario);
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *path = g_strconcat ("/experiment/counts/", protocol->id, NULL);

      g_test_add_data_func (path, protocol, test_counts);
    }
  return g_test_run ();
}
