/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A large protocol that is registered at run time, in the simulator, the views and the model checker. */

#include "checker/verdicts.h"
#include "export/export.h"
#include "protocols/registry.h"
#include "relay.h"
#include "run/elector-run.h"
#include "trace/quantity.h"

#include <string.h>

#define END (20 * ELECTOR_SEC)
#define N_MOVES 80 /* Each of the 40 timers fires, and each of the 40 messages arrives. */
#define NO_RULE RELAY_N_RULES

typedef enum
{
  MODE_REDUCED,
  MODE_UNREDUCED,
  MODE_EXACT,
  MODE_LOCKSTEP,
  N_MODES
} Mode;

static const char *const failures[RELAY_N_RULES] = {
  [RELAY_RULE_FAIL_AT_BOOT] = "Relay failed on node 1: no baton",
  [RELAY_RULE_FAIL] = "Relay failed on node 1: dropped baton 39",
  [RELAY_RULE_FLOOD] = "one step has more than 8192 effects",
  [RELAY_RULE_BAD_TIMER] = "there is no timer 40",
  [RELAY_RULE_BAD_STOP] = "there is no timer 256",
  [RELAY_RULE_BAD_MESSAGE] = "there is no message type 40",
  [RELAY_RULE_BAD_RECEIVER] = "there is no node 0",
  [RELAY_RULE_BAD_STEP] = "there is no step 300",
  [RELAY_RULE_BAD_LEADER] = "there is no node 3",
  [RELAY_RULE_BAD_ROLE] = "there is no role 4",
  [RELAY_RULE_BAD_VALUE] = "there is no value 0",
};

static void
assert_failure (const GError *error, guint rule)
{
  g_assert_error (error, ELECTOR_PROTOCOL_ERROR, ELECTOR_PROTOCOL_ERROR_STEP);
  g_test_message ("%s", error->message);
  g_assert_true (g_str_has_suffix (error->message, failures[rule]));
}

/* Reads a scenario from text, which finds the protocol through the registry. Messages take 50 ms. */
static ElectorScenario *
make_scenario (guint rule, const char *faults)
{
  const ElectorProtocol *relay = elector_registry_find_protocol ("relay");
  g_autoptr (GString) text = g_string_new ("[elector]\nversion=1\n[run]\nalgorithm=relay\nnodes=2\nuntil=20s\n");
  g_autoptr (GError) error = NULL;
  ElectorScenario *scenario;

  g_string_append_printf (text, "[network]\ndelay=50ms\n[faults]\n%s\n", faults);
  if (rule != NO_RULE)
    g_string_append_printf (text, "[rules]\n%s=true\n", relay->rules[rule].id);
  scenario = elector_scenario_new_from_data (text->str, -1, "relay", &error);
  g_assert_no_error (error);
  return scenario;
}

static ElectorRun *
run_to_end (ElectorScenario *scenario)
{
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, elector_scenario_get_until (scenario));
  return run;
}

static const ElectorState *
get_end (ElectorRun *run)
{
  return elector_trace_get_end (elector_run_get_trace (run));
}

static void
test_run (void)
{
  g_autoptr (ElectorScenario) scenario = make_scenario (NO_RULE, "");
  g_autoptr (ElectorRun) run = run_to_end (scenario);
  const ElectorState *end = get_end (run);
  ElectorCounts counts;

  g_assert_no_error (elector_run_get_error (run));
  g_assert_cmpuint (end->n_leaders, ==, 1);
  g_assert_cmpint (end->nodes[0].led_since, ==, ELECTOR_MSEC * (200 + 50) * RELAY_LENGTH);
  for (guint type = 0; type < RELAY_LENGTH; type++)
    g_assert_cmpuint (end->sent[type], ==, 1);
  elector_counts_read (&counts, end);
  g_assert_cmpint (counts.election_messages, ==, RELAY_LENGTH - 1);
}

/* All timers run at once. A copy of the world has its own, and a crash stops them. */
static void
test_timers (void)
{
  g_autoptr (ElectorScenario) scenario = make_scenario (RELAY_RULE_STAGGERED, "1=1s crash 2");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (ElectorRun) ahead = elector_run_new_ahead (run);

  elector_run_advance (ahead, END);
  g_assert_no_error (elector_run_get_error (ahead));
  g_assert_cmpuint (get_end (ahead)->n_leaders, ==, 1);
  g_assert_cmpint (get_end (ahead)->nodes[0].led_since, ==, 8 * ELECTOR_SEC);
  for (guint timer = 0; timer < RELAY_LENGTH; timer++)
    {
      ElectorTime deadline = ELECTOR_MSEC * 200 * (timer + 1);

      g_assert_cmpint (elector_run_get_world (run)->nodes[1].deadlines[timer], ==, deadline);
      g_assert_cmpint (get_end (run)->nodes[1].deadlines[timer], ==, deadline);
      g_assert_cmpint (elector_run_get_world (ahead)->nodes[1].deadlines[timer], ==, ELECTOR_NEVER);
      g_assert_cmpint (get_end (ahead)->nodes[1].deadlines[timer], ==, ELECTOR_NEVER);
    }
}

static char *
export_text (const ElectorExport *export)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = elector_export_make (export, &error);

  g_assert_no_error (error);
  g_assert_cmpuint (g_bytes_get_size (bytes), >, 100);
  return g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
}

/* The exports use the painters, the captions and the event log of the window. */
static void
test_views (void)
{
  g_autoptr (ElectorScenario) scenario = make_scenario (NO_RULE, "");
  g_autoptr (ElectorRun) run = run_to_end (scenario);
  ElectorExport export = { .run = run, .trace = elector_run_get_trace (run), .until = END };

  export.at = 9975 * ELECTOR_MSEC; /* The last message is in flight. */
  for (export.subject = 0; export.subject < ELECTOR_N_RUN_EXPORTS; export.subject++)
    for (export.format = 0; export.format < ELECTOR_N_EXPORT_FORMATS; export.format++)
      {
        g_autofree char *text = NULL;

        if (!elector_export_has_format (export.subject, export.format))
          continue;
        export.since = export.subject == ELECTOR_EXPORT_ANIMATION ? END - ELECTOR_SEC : 0;
        text = export_text (&export);
        if (export.subject != ELECTOR_EXPORT_LOG && export.subject != ELECTOR_EXPORT_SEQUENCE)
          continue;
        g_assert_nonnull (strstr (text, "BATON-39"));
        g_assert_null (strstr (text, "BATON-35"));
        if (export.subject == ELECTOR_EXPORT_LOG)
          g_assert_nonnull (strstr (text, "runs step 298"));
      }
}

/* A run stops at the step that fails. That step has no effect, and later faults do not happen. */
static void
test_failed_run (void)
{
  for (guint rule = RELAY_RULE_FAIL_AT_BOOT; rule < RELAY_N_RULES; rule++)
    {
      g_autoptr (ElectorScenario) scenario = make_scenario (rule, "1=15s crash 2");
      g_autoptr (ElectorRun) run = run_to_end (scenario);
      g_autoptr (ElectorRun) ahead = elector_run_new_ahead (run);
      ElectorFault crash = { .kind = ELECTOR_FAULT_CRASH, .node = 1 };

      assert_failure (elector_run_get_error (run), rule);
      assert_failure (elector_run_get_error (ahead), rule);
      g_assert_cmpint (elector_run_get_time (run), ==, rule == RELAY_RULE_FAIL_AT_BOOT ? 0 : 10 * ELECTOR_SEC);
      g_assert_cmpint (elector_run_get_next_time (run), ==, ELECTOR_NEVER);
      g_assert_false (elector_run_step (run, ELECTOR_NEVER));
      g_assert_false (elector_run_intervene (run, &crash));
      g_assert_cmpuint (get_end (run)->n_leaders, ==, 0);
      g_assert_cmpuint (elector_state_count_up (get_end (run)), ==, 2);
    }
}

/* What the user did after the failure, with an earlier version of the algorithm, stays planned. */
static void
test_failed_replay (void)
{
  g_autoptr (ElectorScenario) good = make_scenario (NO_RULE, "");
  g_autoptr (ElectorScenario) bad = make_scenario (RELAY_RULE_FAIL, "");
  g_autoptr (ElectorRun) original = run_to_end (good);
  g_autoptr (ElectorRun) run = NULL;

  g_assert_true (elector_run_intervene (original, &(ElectorFault) { .kind = ELECTOR_FAULT_CRASH, .node = 1 }));
  run = elector_run_new_planned (bad, elector_run_get_last (original));
  elector_run_advance (run, 2 * END);
  assert_failure (elector_run_get_error (run), RELAY_RULE_FAIL);
  g_assert_cmpuint (elector_run_get_n_planned (run), ==, 1);
  g_assert_false (elector_run_get_last (original)->unfit);
}

static ElectorSearch
make_search (guint rule, Mode mode)
{
  ElectorSearch search;
  ElectorConfig config;

  elector_config_init (&config, elector_registry_find_protocol ("relay"), 2);
  config.rules = rule != NO_RULE ? 1U << rule : 0;
  elector_search_init (&search, &config);
  search.max_crashes = 0;
  search.exact = mode == MODE_EXACT;
  if (mode == MODE_UNREDUCED)
    search.reductions = 0;
  if (mode == MODE_LOCKSTEP)
    elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_LOCKSTEP);
  return search;
}

static ElectorExplorer *
explore (const ElectorSearch *search, ElectorOutcome expected)
{
  g_autoptr (GError) error = NULL;
  ElectorExplorer *explorer = elector_explorer_new (search, &error);

  g_assert_no_error (error);
  g_assert_cmpint (elector_explorer_run (explorer, NULL), ==, expected);
  g_assert_false (elector_explorer_get_search (explorer)->falls_back);
  return explorer;
}

static ElectorRun *
replay (ElectorExplorer *explorer)
{
  g_autoptr (ElectorScenario) scenario = elector_explorer_make_scenario (explorer);

  return run_to_end (scenario);
}

static void
test_holds (void)
{
  for (Mode mode = 0; mode < N_MODES; mode++)
    for (guint n_crashes = 0; n_crashes <= 1; n_crashes++)
      {
        ElectorSearch search = make_search (NO_RULE, mode);
        g_autoptr (ElectorExplorer) explorer = NULL;
        g_autoptr (GPtrArray) never_run = NULL;
        ElectorSearchProgress progress;

        search.max_crashes = n_crashes;
        explorer = explore (&search, ELECTOR_OUTCOME_HOLDS);
        never_run = elector_explorer_list_never_run (explorer);
        g_assert_cmpuint (never_run->len, ==, 1);
        g_assert_cmpstr (never_run->pdata[0], ==, "step-299");
        elector_explorer_get_progress (explorer, &progress);
        if (mode != MODE_REDUCED && n_crashes == 0)
          g_assert_cmpuint (progress.n_states, ==, N_MOVES + 1);
      }
}

static void
assert_two_leaders (const ElectorSearch *search, guint n_moves, int time)
{
  g_autoptr (ElectorExplorer) explorer = explore (search, ELECTOR_OUTCOME_FOUND);
  g_autoptr (ElectorRun) run = replay (explorer);
  const GArray *moves = elector_explorer_get_finding (explorer)->moves;

  g_assert_cmpuint (moves->len, ==, n_moves);
  g_assert_cmpint (g_array_index (moves, ElectorMove, n_moves - 1).time, ==, time);
  g_assert_cmpuint (get_end (run)->n_leaders, ==, 2);
}

/* In lockstep a message takes one unit of time, and the pause takes two. */
static void
test_counterexample (void)
{
  ElectorSearch search;

  for (Mode mode = 0; mode < N_MODES; mode++)
    {
      search = make_search (RELAY_RULE_EAGER, mode);
      assert_two_leaders (&search, N_MOVES, mode == MODE_LOCKSTEP ? 3 * RELAY_LENGTH : -1);
    }
  search = make_search (RELAY_RULE_STAGGERED, MODE_LOCKSTEP);
  assert_two_leaders (&search, N_MOVES, 2 * RELAY_LENGTH);
}

static void
test_failed_search (void)
{
  for (Mode mode = 0; mode < N_MODES; mode++)
    for (guint rule = RELAY_RULE_FAIL_AT_BOOT; rule < RELAY_N_RULES; rule++)
      {
        ElectorSearch search = make_search (rule, mode);
        g_autoptr (ElectorExplorer) explorer = explore (&search, ELECTOR_OUTCOME_FAILED);
        g_autoptr (ElectorRun) run = replay (explorer);
        const ElectorSearchFinding *finding = elector_explorer_get_finding (explorer);

        assert_failure (finding->error, rule);
        assert_failure (elector_run_get_error (run), rule);
        g_assert_cmpuint (finding->moves->len, ==, rule == RELAY_RULE_FAIL_AT_BOOT ? 0 : N_MOVES);
      }
}

/* The reduced search tries every message in every state. What fails only there is no failure of the algorithm. */
static void
test_unreachable_failure (void)
{
  for (Mode mode = 0; mode < N_MODES; mode++)
    {
      ElectorSearch search = make_search (RELAY_RULE_STRICT, mode);
      g_autoptr (ElectorExplorer) explorer = explore (&search, ELECTOR_OUTCOME_HOLDS);

      g_assert_no_error (elector_explorer_get_finding (explorer)->error);
    }
}

static void
test_search_from_run (void)
{
  g_autoptr (ElectorScenario) failed = make_scenario (RELAY_RULE_FAIL, "");
  g_autoptr (ElectorScenario) eager = make_scenario (RELAY_RULE_EAGER, "1=9600ms hold on");
  g_autoptr (ElectorExplorer) explorer = NULL;
  g_autoptr (ElectorRun) run = NULL;
  ElectorSearch search;

  /* Timer 38 is running: two timers and two messages are left. */
  elector_search_init_from (&search, eager);
  assert_two_leaders (&search, 4, -1);

  elector_search_init_from (&search, failed);
  explorer = explore (&search, ELECTOR_OUTCOME_FAILED);
  assert_failure (elector_explorer_get_finding (explorer)->error, RELAY_RULE_FAIL);
  run = replay (explorer);
  assert_failure (elector_run_get_error (run), RELAY_RULE_FAIL);
}

/* A verdict about one version of an algorithm says nothing about the next. */
static void
test_remembered_verdict (void)
{
  static ElectorProtocol edited;
  ElectorSearch search = make_search (NO_RULE, MODE_REDUCED);
  g_autoptr (ElectorExplorer) explorer = explore (&search, ELECTOR_OUTCOME_HOLDS);
  ElectorSearchVerdict verdict;

  elector_verdicts_write (explorer, NULL, &verdict);
  g_assert_true (elector_verdicts_look_up (&search, &verdict));
  edited = relay_make_protocol ();
  g_assert_true (elector_registry_add (&edited, NULL));
  search = make_search (NO_RULE, MODE_REDUCED);
  g_assert_false (elector_verdicts_look_up (&search, &verdict));
}

int
main (int argc, char *argv[])
{
  static ElectorProtocol relay;

  g_test_init (&argc, &argv, NULL);
  relay = relay_make_protocol ();
  g_assert_true (elector_registry_add (&relay, NULL));
  g_test_add_func ("/relay/run", test_run);
  g_test_add_func ("/relay/timers", test_timers);
  g_test_add_func ("/relay/views", test_views);
  g_test_add_func ("/relay/failed-run", test_failed_run);
  g_test_add_func ("/relay/failed-replay", test_failed_replay);
  g_test_add_func ("/relay/holds", test_holds);
  g_test_add_func ("/relay/counterexample", test_counterexample);
  g_test_add_func ("/relay/failed-search", test_failed_search);
  g_test_add_func ("/relay/unreachable-failure", test_unreachable_failure);
  g_test_add_func ("/relay/search-from-run", test_search_from_run);
  g_test_add_func ("/relay/remembered-verdict", test_remembered_verdict);
  return g_test_run ();
}
