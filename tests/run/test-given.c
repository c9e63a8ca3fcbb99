/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A given state: its text, its files, the start of a run, and changes of the nodes or the algorithm. */

#include "fixture.h"
#include "run-fixture.h"

#include "core/given.h"
#include "core/node-ids.h"
#include "protocols/registry.h"
#include "run/equal-timers.h"
#include "run/run-file.h"

#include <string.h>

#define HEAD "[elector]\nversion=1\n[run]\n"

static ElectorScenario *
load (const char *run)
{
  g_autofree char *text = g_strconcat (HEAD, run, NULL);
  g_autoptr (GError) error = NULL;
  ElectorScenario *scenario = elector_scenario_new_from_data (text, -1, "f", &error);

  g_assert_no_error (error);
  return scenario;
}

static void
assert_refused (const char *run, const char *reason)
{
  g_autofree char *text = g_strconcat (HEAD, run, NULL);
  g_autoptr (GError) error = NULL;

  g_assert_null (elector_scenario_new_from_data (text, -1, "f", &error));
  if (strstr (error->message, reason) == NULL)
    g_error ("“%s” lacks “%s”", error->message, reason);
}

static void
assert_given (const ElectorConfig *config, ElectorGivenPart part, const char *expected)
{
  g_autofree char *text = elector_config_format_given (config, part);

  g_assert_cmpstr (text, ==, expected);
  g_assert_true (config->given == NULL || config->given->n_nodes == config->n_nodes);
}

static ElectorConfig
make_config (const char *algorithm, guint n_nodes)
{
  ElectorConfig config;

  elector_config_init (&config, elector_registry_find_protocol (algorithm), n_nodes);
  return config;
}

static void
test_spellings (void)
{
  static const char *const spellings[] = {
    "1 1 2 | 1 | -",         "1,1,2|1|-",          " 1, 1, 2 |1| – ",
    "[1,1,2], [1], []",      "[1 1 2] | [1] | ∅",  "1 1 2\n1\n-\n",
    "1 1 2 |\r\n1\r\n\r\n-", "1\t1\t2\n| 1\n| -",  "“1 1 2 | 1 | -”",
    "[[1, 1, 2], [1], []]",  "1 , 1 , 2, | 1 | -",
  };

  for (guint i = 0; i < G_N_ELEMENTS (spellings); i++)
    {
      ElectorConfig config = make_config ("raft", elector_given_count_nodes (ELECTOR_GIVEN_LOGS, spellings[i]));
      g_autoptr (GError) error = NULL;

      elector_config_parse_given (&config, ELECTOR_GIVEN_LOGS, spellings[i], &error);
      g_assert_no_error (error);
      assert_given (&config, ELECTOR_GIVEN_LOGS, "1 1 2 | 1 | -");
      g_assert_cmpuint (config.given->term, ==, 2);
      g_assert_true (elector_config_parse_given (&config, ELECTOR_GIVEN_LOGS, "None", NULL));
      g_assert_null (config.given);
    }
}

static void
test_refusals (void)
{
  g_autoptr (GString) long_log = g_string_new ("algorithm=raft\nlogs=");
  g_autoptr (GString) many_terms = g_string_new ("algorithm=raft\nlogs=");

  assert_refused ("algorithm=raft\nlogs=1 | 1 3 2", "f:5: the log of node 2: the term falls from 3 to 2 at index 3");
  assert_refused ("algorithm=raft\nids=7,4\nlogs=1 1 3 | 1 2 3",
                  "f:6: the logs of nodes 7 and 4 violate log matching: both have an entry of term 3 at index 3, but "
                  "they differ at index 2");
  assert_refused ("algorithm=raft\nlogs=1 2 | 1 1 2", "term 2 begins at index 2 in the log of node 1, but at index 3");
  assert_refused ("algorithm=raft\nlogs=0 1", "the first term is 1");
  assert_refused ("algorithm=raft\nlogs=1 x", "“x” is not a term");
  assert_refused ("algorithm=raft\nlogs=1,,2", "“” is not a term");
  assert_refused ("algorithm=raft\nlogs=1 - 2", "“-” is not a term");
  assert_refused ("algorithm=raft\nlogs=1 || 1", "the log of node 2: it is missing");
  assert_refused ("algorithm=raft\nlogs=112 | 1", "separate the terms");
  assert_refused ("algorithm=raft\nlogs=1000001", "too large");
  assert_refused ("algorithm=raft\nnodes=3\nlogs=1 | 1", "the number of logs is 2, but that of nodes is 3");
  assert_refused ("algorithm=raft\nlogs=1 | 1\ndown=3", "f:6: there is no node 3");
  assert_refused ("logs=1 | 1", "f:4: bully cannot start from given logs");
  assert_refused ("algorithm=raft\nzxids=1,1", "raft cannot start from given zxids");
  for (guint i = 1; i <= ELECTOR_GIVEN_MAX_LENGTH; i++)
    g_string_append (long_log, "1 ");
  for (guint i = 1; i <= ELECTOR_GIVEN_MAX_TERMS; i++)
    g_string_append_printf (many_terms, "%u ", i);
  g_object_unref (load (long_log->str));
  g_object_unref (load (many_terms->str));
  assert_refused (g_string_append (long_log, "1")->str, "the limit is 1000");
  assert_refused (g_string_append (many_terms, "99")->str, "the limit of 16 different terms");
}

/* Logs are possible only if all that have a term agree up to its first entry. */
static gboolean
are_consistent (char logs[][8], guint n)
{
  for (guint a = 0; a < n; a++)
    for (guint b = 0; b < n; b++)
      for (const char *term = logs[a]; *term != '\0'; term++)
        if (strchr (logs[b], *term) != NULL
            && strncmp (logs[a], logs[b], (gsize) (strchr (logs[a], *term) - logs[a]) + 1) != 0)
          return FALSE;
  return TRUE;
}

static void
test_random_logs (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (1);
  guint n_accepted = 0;

  for (guint round = 0; round < 2000; round++)
    {
      g_autoptr (GString) text = g_string_new (NULL);
      ElectorConfig config = make_config ("raft", 3);
      char logs[3][8] = { 0 };

      for (guint i = 0; i < 3; i++)
        {
          int length = g_rand_int_range (rand, 1, 5);
          int term = 1;

          for (int k = 0; k < length; k++)
            {
              term += g_rand_boolean (rand) ? 0 : g_rand_int_range (rand, 0, 3);
              logs[i][k] = (char) ('0' + term);
              g_string_append_printf (text, "%s%d", k > 0 ? " " : i > 0 ? " | " : "", term);
            }
        }
      g_assert_cmpint (elector_config_parse_given (&config, ELECTOR_GIVEN_LOGS, text->str, NULL), ==,
                       are_consistent (logs, 3));
      assert_given (&config, ELECTOR_GIVEN_LOGS, are_consistent (logs, 3) ? text->str : NULL);
      n_accepted += config.given != NULL;
    }
  g_assert_cmpuint (n_accepted, >, 200);
  g_assert_cmpuint (n_accepted, <, 1800);
}

static void
test_files (void)
{
  g_autoptr (ElectorScenario) scenario = load ("algorithm=raft\nids=9,2,5\nlogs=[112] | - | 1 2\ndown=5, 9");
  g_autoptr (ElectorScenario) plain = load ("algorithm=raft");
  g_autofree char *text = elector_scenario_to_data (scenario);
  g_autofree char *plain_text = elector_scenario_to_data (plain);
  g_autofree char *recipe = elector_recipe_format (scenario, 1, NULL);
  g_autoptr (ElectorScenario) again = elector_scenario_new_from_data (text, -1, "f", NULL);
  const ElectorGiven *given = elector_scenario_get_config (scenario)->given;

  /* Nodes are ranked by id. */
  g_assert_cmpuint (given->nodes[0].n_runs, ==, 0);
  g_assert_cmpuint (given->nodes[2].runs[0].term, ==, 112);
  g_assert_nonnull (strstr (text, "\nlogs=[112] | - | 1 2\ndown=9,5\n"));
  g_assert_nonnull (strstr (recipe, "; logs=[112] | - | 1 2; down=9,5"));
  g_assert_true (elector_scenario_get_config (again)->given == given);
  g_assert_null (strstr (plain_text, "logs"));
  g_assert_null (strstr (plain_text, "down"));
}

static void
test_down (void)
{
  g_autoptr (ElectorScenario) scenario = load ("nodes=3\ndown=3\n[faults]\n1=3s recover 3");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  guint n_records = 0;

  elector_run_advance (run, 2 * ELECTOR_SEC);
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->node == 3 && record->kind != ELECTOR_RECORD_DROP)
        {
          g_assert_cmpuint (record->kind, ==, ELECTOR_RECORD_CRASH);
          n_records++;
        }
    }
  g_assert_cmpuint (n_records, ==, 1);
  g_assert_true (elector_status_leads (&elector_trace_get_end (trace)->nodes[1].status));

  /* Saved runs place interventions by this count. */
  g_assert_cmpuint (elector_trace_count_events (trace, elector_trace_get_length (trace)), ==,
                    elector_run_get_place (run).n_events);
  elector_run_advance (run, 6 * ELECTOR_SEC);
  g_assert_true (elector_status_leads (&elector_trace_get_end (trace)->nodes[2].status));
}

static void
test_recovery (gconstpointer algorithm)
{
  g_autofree char *text = g_strdup_printf ("algorithm=%s\nlogs=1 1 2 2 | 1 1 3 | -\ndown=1,2\n[faults]\n1=1s recover 1",
                                           (const char *) algorithm);
  g_autoptr (ElectorScenario) scenario = load (text);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorState *end = elector_trace_get_end (elector_run_get_trace (run));
  const ElectorGiven *given = elector_scenario_get_config (scenario)->given;

  for (guint i = 0; i < 3; i++)
    {
      ElectorEntries log = elector_given_node_get_log (&given->nodes[i]);

      g_assert_cmpuint (end->nodes[i].status.term, ==, 3);
      g_assert_cmpuint (end->safety.nodes[i].log.length, ==, log.length);
      g_assert_cmpuint (elector_entries_count_common (end->safety.nodes[i].log, log), ==, log.length);
    }
  elector_run_advance (run, 30 * ELECTOR_SEC);
  end = elector_trace_get_end (elector_run_get_trace (run));
  g_assert_true (elector_status_leads (&end->nodes[0].status));
  g_assert_cmpuint (
      elector_entries_count_common (end->safety.nodes[2].log, elector_given_node_get_log (&given->nodes[0])), ==, 4);
}

static void
test_resizing (void)
{
  g_autoptr (ElectorScenario) scenario = load ("algorithm=raft\nids=9,2,5\nlogs=1 | 1 1 | 1 2\ndown=2,5");
  g_autoptr (ElectorScenario) fewer = elector_scenario_new_resized (scenario, 2);
  g_autoptr (ElectorScenario) more = elector_scenario_new_resized (scenario, 4);
  g_auto (ElectorScenarioParts) parts = { 0 };

  assert_given (elector_scenario_get_config (fewer), ELECTOR_GIVEN_LOGS, "1 | 1 1");
  assert_given (elector_scenario_get_config (fewer), ELECTOR_GIVEN_DOWN, "2");
  g_assert_cmpuint (elector_scenario_get_config (fewer)->given->term, ==, 1);
  assert_given (elector_scenario_get_config (more), ELECTOR_GIVEN_LOGS, "1 | 1 1 | 1 2 | -");

  elector_scenario_parts_copy (&parts, scenario);
  g_assert_false (elector_scenario_parts_set_n_nodes (&parts, 5, NULL));
  g_assert_false (elector_scenario_parts_set_ids (&parts, "2,5", NULL));
  assert_given (&parts.config, ELECTOR_GIVEN_LOGS, "1 | 1 1 | 1 2");

  /* Crashed nodes alone go with their ids. */
  g_assert_true (elector_scenario_parts_set_given (&parts, ELECTOR_GIVEN_LOGS, "none", TRUE, NULL));
  g_assert_false (elector_scenario_parts_set_n_nodes (&parts, 4, NULL));
  g_assert_true (elector_scenario_parts_set_n_nodes (&parts, 6, NULL));
  assert_given (&parts.config, ELECTOR_GIVEN_DOWN, "2,5");
}

/* Node 3 exists before and after, but the fault stays with the node that is down. */
static void
test_renaming (void)
{
  g_autoptr (ElectorScenario) scenario = load ("algorithm=raft\nlogs=1 | - | 1 2\ndown=3\n[faults]\n1=1s recover 3");
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, scenario);
  g_assert_true (elector_scenario_parts_set_ids (&parts, "3,4,5", NULL));
  assert_given (&parts.config, ELECTOR_GIVEN_LOGS, "1 | - | 1 2");
  assert_given (&parts.config, ELECTOR_GIVEN_DOWN, "5");
  g_assert_cmpuint (elector_config_get_id (&parts.config, g_array_index (parts.faults, ElectorFault, 0).node), ==, 5);
}

static void
test_other_algorithms (void)
{
  g_autoptr (ElectorScenario) scenario = load ("algorithm=raft\nlogs=1 | - | 1 2\ndown=3");
  g_autoptr (ElectorScenario) kraft =
      elector_scenario_new_with_equal_timers (scenario, elector_registry_find_protocol ("kraft"));
  g_autoptr (ElectorScenario) bully =
      elector_scenario_new_with_equal_timers (scenario, elector_registry_find_protocol ("bully"));

  g_assert_true (elector_scenario_get_config (kraft)->given == elector_scenario_get_config (scenario)->given);
  assert_given (elector_scenario_get_config (bully), ELECTOR_GIVEN_LOGS, NULL);
  assert_given (elector_scenario_get_config (bully), ELECTOR_GIVEN_DOWN, "3");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/given/spellings", test_spellings);
  g_test_add_func ("/given/refusals", test_refusals);
  g_test_add_func ("/given/random-logs", test_random_logs);
  g_test_add_func ("/given/files", test_files);
  g_test_add_func ("/given/down", test_down);
  g_test_add_data_func ("/given/recovery/raft", "raft", test_recovery);
  g_test_add_data_func ("/given/recovery/kraft", "kraft", test_recovery);
  g_test_add_func ("/given/resizing", test_resizing);
  g_test_add_func ("/given/renaming", test_renaming);
  g_test_add_func ("/given/other-algorithms", test_other_algorithms);
  return g_test_run ();
}
