/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The search for failures on the built-in algorithms: it finds their bugs, and nothing else. */

#include "fixture.h"
#include "protocols/registry.h"
#include "run/elector-run.h"
#include "search/fuzzer.h"
#include "search/guarantees.h"

#define BIT ELECTOR_PROPERTY_BIT

#define SHORT_SEARCH elector_test_scale (1200)
#define SHORT_EFFORT 300

typedef struct
{
  const char *algorithm;
  const char *rule;
  ElectorProperty property;
  guint max_faults; /* after shrinking */
} Bug;

static const Bug bugs[] = {
  { "raft", "forgets-vote", ELECTOR_PROPERTY_TERM_VOTE, 8 },
  { "raft", "forgets-vote", ELECTOR_PROPERTY_TERM_LEADER, 12 },
  { "raft", "counts-stale-votes", ELECTOR_PROPERTY_TERM_LEADER, 12 },
  { "raft", "majority-of-live-nodes", ELECTOR_PROPERTY_TERM_LEADER, 6 },
  { "raft", "writes-alone", ELECTOR_PROPERTY_WRITES, 12 },
  { "raft", "ignores-log", ELECTOR_PROPERTY_LEADER_COMPLETENESS, 12 },
  { "raft", "counts-rejections", ELECTOR_PROPERTY_COMMIT_MAJORITY, 25 },
  { "raft", "commits-old-terms", ELECTOR_PROPERTY_LEADER_COMPLETENESS, 36 }, /* Figure 8 with five nodes */
  { "raft", "reads-before-commit", ELECTOR_PROPERTY_LINEARIZABLE, 14 },      /* In a walk, each delivery counts. */
  { "raft", "local-reads", ELECTOR_PROPERTY_LINEARIZABLE, 4 },
  { "raft", "uncommitted-reads", ELECTOR_PROPERTY_LINEARIZABLE, 6 },
  { "ring", "non-replacing", ELECTOR_PROPERTY_SINGLE_LEADER, 6 },
  { "ring", "forward-everything", ELECTOR_PROPERTY_SINGLE_LEADER, 6 },
};

static void
init_plan (ElectorPlan *plan, const char *algorithm, const char *rule, guint32 properties, guint64 n_runs)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (algorithm);
  ElectorNetworkConfig network;
  ElectorConfig config;

  elector_config_init (&config, protocol, 5);
  elector_network_config_init (&network);
  if (rule != NULL)
    config.rules = 1U << elector_protocol_find_rule (protocol, rule);
  elector_plan_init (plan, &config, &network, 3, 5, properties, n_runs);
  plan->effort = SHORT_EFFORT;
  plan->n_threads = 1;
}

static ElectorFuzzResult *
fuzz (const ElectorPlan *plan)
{
  g_auto (ElectorEffort) effort = { 0 };

  elector_effort_init (&effort, plan->config.protocol, 0, NULL);
  return elector_fuzz (plan, &effort, NULL, NULL);
}

/* Asks the monitor of an ordinary run, which the search has had no part in. */
static gboolean
violates (ElectorScenario *scenario, ElectorTime until, ElectorProperty property)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  elector_run_advance (run, until);
  return elector_trace_get_end (elector_run_get_trace (run))->judge.worst[property].verdict >= ELECTOR_VERDICT_BROKEN;
}

static void
assert_needs_every_fault (ElectorScenario *scenario, ElectorProperty property)
{
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  /* A walk stays on hold even if it need not. */
  for (guint i = n_faults > 0 && faults[0].kind == ELECTOR_FAULT_HOLD; i < n_faults; i++)
    {
      g_autoptr (ElectorScenario) smaller = NULL;
      ElectorScenarioParts parts;

      elector_scenario_parts_copy (&parts, scenario);
      g_array_remove_index (parts.faults, i);
      smaller = elector_scenario_new (&parts);
      g_assert_false (violates (smaller, elector_scenario_get_until (scenario), property));
    }
}

static void
test_bug (gconstpointer data)
{
  const Bug *bug = data;
  g_autoptr (ElectorFuzzResult) result = NULL;
  const ElectorFailure *failure = NULL;
  guint n_faults = 0;
  ElectorPlan plan;

  init_plan (&plan, bug->algorithm, bug->rule, 1U << bug->property, 0);
  result = fuzz (&plan);
  g_assert_cmpint (result->outcome, ==, ELECTOR_FUZZ_VIOLATED);
  g_assert_cmpuint (result->failures->len, ==, 1);
  failure = result->failures->pdata[0];
  g_assert_cmpuint (failure->criterion, ==, bug->property);

  g_assert_cmpint (elector_scenario_get_until (failure->scenario), ==, failure->time);
  g_assert_true (violates (failure->scenario, failure->time, bug->property));
  g_assert_false (violates (failure->scenario, failure->time - 1, bug->property));

  elector_scenario_get_faults (failure->scenario, &n_faults);
  g_assert_cmpuint (n_faults, <=, bug->max_faults);
  assert_needs_every_fault (failure->scenario, bug->property);
}

/* A new bug that gives up a safety property must join the table. */
static void
test_all_bugs_are_listed (void)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);

      for (guint rule = 0; rule < protocol->n_rules; rule++)
        {
          gboolean is_due = FALSE;

          for (guint property = 0; property < ELECTOR_N_PROPERTIES; property++)
            is_due |= (ELECTOR_SAFETY_PROPERTIES >> property & 1) != 0
                      && (protocol->promises[property].given_up >> rule & 1) != 0
                      && elector_rule_is_bug (&protocol->rules[rule]);
          for (gsize j = 0; j < G_N_ELEMENTS (bugs); j++)
            is_due &= !g_str_equal (bugs[j].rule, protocol->rules[rule].id);
          if (is_due)
            g_test_fail_printf ("%s: %s is not in the table", protocol->id, protocol->rules[rule].id);
        }
    }
}

static void
assert_nothing_found (const char *algorithm, const char *rule)
{
  g_autoptr (ElectorFuzzResult) result = NULL;
  ElectorPlan plan;

  init_plan (&plan, algorithm, rule, 0, SHORT_SEARCH);
  plan.n_queries = rule == NULL ? plan.n_queries : 0;
  result = fuzz (&plan);
  if (result->failures->len > 0)
    g_error ("%s %s: %s", algorithm, rule != NULL ? rule : "", ((ElectorFailure *) result->failures->pdata[0])->reason);
  g_assert_cmpint (result->outcome, ==, ELECTOR_FUZZ_NOTHING_FOUND);
  g_assert_cmphex (result->unexercised, ==, 0);
  g_assert_cmpuint (result->n_runs[ELECTOR_STAGE_TIMED_RUNS], ==, plan.n_timed_runs);
  g_assert_cmpuint (result->n_runs[ELECTOR_STAGE_WALKS], ==, plan.n_walks);
  g_assert_cmpuint (result->n_runs[ELECTOR_STAGE_READS], ==, plan.n_read_runs);
}

static void
test_algorithm (gconstpointer data)
{
  const ElectorProtocol *protocol = data;

  assert_nothing_found (protocol->id, NULL);
  for (guint rule = 0; rule < protocol->n_rules; rule++)
    if (!elector_rule_is_bug (&protocol->rules[rule]))
      assert_nothing_found (protocol->id, protocol->rules[rule].id);
}

static char *
format_result (const ElectorPlan *plan)
{
  g_autoptr (ElectorFuzzResult) result = fuzz (plan);
  g_autofree char *verdict = elector_fuzz_result_format_verdict (result, plan);
  GString *text = g_string_new (verdict);

  g_assert_cmpuint (result->failures->len, >, 1);
  g_string_append_printf (text, "\n%" G_GUINT64_FORMAT " events\n", result->n_events);
  for (guint i = 0; i < result->failures->len; i++)
    {
      ElectorScenario *scenario = ((ElectorFailure *) result->failures->pdata[i])->scenario;
      g_autofree char *file = elector_scenario_to_data (scenario);

      g_string_append (text, file);
    }
  return g_string_free (text, FALSE);
}

static void
test_threads (void)
{
  g_autofree char *alone = NULL;
  g_autofree char *together = NULL;
  g_autofree char *other_seed = NULL;
  ElectorPlan plan;

  init_plan (&plan, "raft", "counts-stale-votes", 0, 2500);
  plan.n_queries = 0;
  alone = format_result (&plan);
  plan.n_threads = 3;
  together = format_result (&plan);
  g_assert_cmpstr (alone, ==, together);
  plan.seed++;
  other_seed = format_result (&plan);
  g_assert_cmpstr (alone, !=, other_seed);
}

static void
cancel_walks (const ElectorFuzzResult *result, gpointer cancellable)
{
  if (result->n_runs[ELECTOR_STAGE_WALKS] > 0)
    g_cancellable_cancel (cancellable);
}

static void
test_cancelled (void)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (ElectorFuzzResult) result = NULL;
  g_auto (ElectorEffort) effort = { 0 };
  ElectorPlan plan;

  init_plan (&plan, "raft", NULL, 0, 0);
  plan.n_timed_runs = 1;
  elector_effort_init (&effort, plan.config.protocol, 0, cancellable);
  result = elector_fuzz (&plan, &effort, cancel_walks, cancellable);
  g_assert_cmpint (result->outcome, ==, ELECTOR_FUZZ_UNDECIDED);
  g_assert_true (result->is_cut_short);
  g_assert_cmpuint (result->n_runs[ELECTOR_STAGE_WALKS], <, plan.n_walks);
  g_assert_cmpuint (result->n_runs[ELECTOR_STAGE_MODEL_CHECKER], ==, 0);
}

/* Without a client, no write can be lost. That says nothing about the algorithm. */
static void
test_unexercised (void)
{
  g_autoptr (ElectorFuzzResult) result = NULL;
  ElectorPlan plan;

  init_plan (&plan, "raft", "writes-alone", BIT (WRITES) | BIT (TERM_LEADER), 240);
  plan.fault_classes &= ~ELECTOR_FAULT_CLASS_BIT (WRITE);
  result = fuzz (&plan);
  g_assert_cmpint (result->outcome, ==, ELECTOR_FUZZ_UNDECIDED);
  g_assert_false (result->is_cut_short);
  g_assert_cmphex (result->unexercised, ==, BIT (WRITES));
}

/* Each stage finds the forgotten vote without the others, except for the runs with reads, which need their property. */
static void
test_stages (void)
{
  g_autoptr (ElectorScenario) found = NULL;

  for (int stage = ELECTOR_STAGE_MODEL_CHECKER; stage >= 0; stage--)
    {
      g_autoptr (ElectorFuzzResult) result = NULL;
      const ElectorFailure *failure = NULL;
      ElectorPlan plan;

      init_plan (&plan, "raft", "forgets-vote", BIT (TERM_VOTE), 0);
      plan.given_run = stage == ELECTOR_STAGE_GIVEN_RUN ? found : NULL;
      plan.effort = 10000;
      plan.schedules *= stage == ELECTOR_STAGE_SCHEDULES;
      plan.n_timed_runs *= stage == ELECTOR_STAGE_TIMED_RUNS;
      plan.n_walks *= stage == ELECTOR_STAGE_WALKS;
      plan.n_queries *= stage == ELECTOR_STAGE_MODEL_CHECKER;
      result = fuzz (&plan);
      g_assert_cmpuint (result->failures->len, ==, 1);
      failure = result->failures->pdata[0];
      g_assert_cmpint (failure->stage, ==, stage);
      g_assert_true (violates (failure->scenario, failure->time, ELECTOR_PROPERTY_TERM_VOTE));
      if (found == NULL)
        found = g_object_ref (failure->scenario);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (bugs); i++)
    {
      g_autofree char *path =
          g_strdup_printf ("/fuzzer/bug/%s/%s", bugs[i].rule, elector_property_to_id (bugs[i].property));

      g_test_add_data_func (path, &bugs[i], test_bug);
    }
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *path = g_strdup_printf ("/fuzzer/nothing-found/%s", protocol->id);

      if (protocol->script == NULL)
        g_test_add_data_func (path, protocol, test_algorithm);
    }
  g_test_add_func ("/fuzzer/all-bugs-are-listed", test_all_bugs_are_listed);
  g_test_add_func ("/fuzzer/stages", test_stages);
  g_test_add_func ("/fuzzer/threads", test_threads);
  g_test_add_func ("/fuzzer/cancelled", test_cancelled);
  g_test_add_func ("/fuzzer/unexercised", test_unexercised);
  return g_test_run ();
}
