/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks the property "writes" without a bound on messages. The oracles are the monitor, which replays every
 * counterexample, and the searches that keep a client instead of the nodes' histories. */

#include "explorer-fixture.h"

#include "protocols/bully.h"
#include "protocols/raft.h"
#include "run/elector-run.h"

static ElectorSearch
make_unbounded (const ElectorProtocol *protocol, guint n_nodes, guint32 rules)
{
  ElectorSearch search = make_search (protocol, n_nodes, rules);

  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_WRITES);
  search.unbounded = TRUE;
  return search;
}

/* Asserts that the monitor sees a lost write in the last step of the counterexample, and not before. The scenario is
 * not saved and read again, because that would replace a modified algorithm by the registered one. */
static void
assert_replays (ElectorExplorer *explorer)
{
  g_autoptr (ElectorScenario) scenario = elector_explorer_make_scenario (explorer);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTime last_step = elector_counterexample_get_last_step (scenario);
  const ElectorJudge *judge;

  elector_run_advance (run, last_step - 1);
  judge = &elector_trace_get_end (elector_run_get_trace (run))->judge;
  g_assert_cmpuint (judge->worst[ELECTOR_PROPERTY_WRITES].verdict, <, ELECTOR_VERDICT_BROKEN);
  elector_run_advance (run, last_step + ELECTOR_EXPLORER_STEP_TIME - 1);
  judge = &elector_trace_get_end (elector_run_get_trace (run))->judge;
  g_assert_cmpuint (judge->worst[ELECTOR_PROPERTY_WRITES].verdict, >=, ELECTOR_VERDICT_BROKEN);
}

/* Asserts that the shortest counterexample has this length, replays, and was found with or without a fallback. */
static void
assert_lost (const ElectorSearch *search, guint length, gboolean falls_back)
{
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (search, &progress);

  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_FOUND);
  g_assert_cmpuint (elector_explorer_get_finding (explorer)->broken, ==, ELECTOR_PROPERTY_WRITES);
  g_assert_cmpuint (elector_explorer_get_finding (explorer)->moves->len, ==, length);
  g_assert_cmpint (elector_explorer_get_search (explorer)->falls_back, ==, falls_back);
  assert_replays (explorer);
}

/* Asserts that the searches without reductions and with a client find a counterexample of the same length. */
static void
assert_lost_in_all_searches (ElectorSearch search, guint length)
{
  assert_lost (&search, length, FALSE);
  search.reductions = 0;
  assert_lost (&search, length, FALSE);
  elector_search_fall_back (&search);
  assert_lost (&search, length, TRUE);
}

static void
test_raft_holds (void)
{
  ElectorSearch search = make_unbounded (&elector_raft, 3, 0);
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (&search, &progress);

  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_HOLDS);
  g_assert_false (elector_search_lists_messages (elector_explorer_get_search (explorer)));
  g_assert_true (elector_explorer_get_finding (explorer)->elected);
}

static void
test_bug_options (void)
{
  const struct
  {
    RaftRule rule;
    guint length;
  } bugs[] = {
    { RAFT_RULE_FORGETS_VOTE, 14 }, { RAFT_RULE_COUNTS_STALE_VOTES, 13 }, { RAFT_RULE_LIVE_MAJORITY, 8 },
    { RAFT_RULE_WRITES_ALONE, 8 },  { RAFT_RULE_IGNORES_LOG, 9 },
  };

  for (guint i = 0; i < G_N_ELEMENTS (bugs); i++)
    {
      ElectorSearch search = make_unbounded (&elector_raft, 3, 1u << bugs[i].rule);

      assert_lost (&search, bugs[i].length, bugs[i].rule == RAFT_RULE_WRITES_ALONE);
    }
}

/* Raft without the election restriction: every candidate's log counts as up to date. */
static void
step_without_restriction (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorInput changed = *input;

  if (input->kind == ELECTOR_INPUT_MESSAGE && input->message.type == RAFT_VOTE)
    changed.message.values[RAFT_LOG_TERM] = G_MAXUINT32;
  elector_raft.step (state, &changed, effects);
}

/* This bug loses a write although no term has two leaders. */
static void
test_election_restriction (void)
{
  ElectorProtocol protocol = elector_raft;
  ElectorSearch search;

  protocol.step = step_without_restriction;
  search = make_search (&protocol, 3, 0);
  assert_holds (&search);
  search = make_unbounded (&protocol, 3, 0);
  search.max_crashes = 0;
  search.max_timeouts = 3;
  assert_lost (&search, 9, FALSE);
}

/* Raft whose log keeps only its first entry in a crash, once it has three. */
static void
step_with_truncation (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  RaftState *raft = state;

  if (input->kind == ELECTOR_INPUT_RECOVER && raft->log_length >= 3)
    {
      raft->log_length = raft->log_term = 1;
      elector_effects_entries (effects, 1, 1, 1);
    }
  elector_raft.step (state, input, effects);
}

/* A single node leads again without its own writes. That takes two writes before the crash. */
static void
test_own_write (void)
{
  ElectorProtocol protocol = elector_raft;
  ElectorSearch search;

  protocol.step = step_with_truncation;
  search = make_unbounded (&protocol, 1, 0);
  search.max_writes = 1;
  assert_holds (&search);
  search.max_writes = 2;
  search.max_crashes = 0;
  assert_holds (&search);
  search.max_crashes = 1;
  g_assert_cmpuint (search.max_term, ==, 2);
  assert_lost_in_all_searches (search, 6);
}

static void
test_reductions (void)
{
  ElectorSearch search =
      make_unbounded (&elector_raft, 2, 1U << RAFT_RULE_LIVE_MAJORITY | 1U << RAFT_RULE_COUNTS_REJECTIONS);

  search.max_crashes = 0;
  assert_lost_in_all_searches (search, 16);
}

/* These searches need the client, or count messages for another reason. */
static void
test_counts_messages (void)
{
  ElectorSearch search = make_unbounded (&elector_raft, 3, 0), other = search;

  other.unbounded = FALSE;
  g_assert_true (elector_search_counts_messages (&other));
  other = search;
  other.fencing = TRUE;
  g_assert_true (elector_search_counts_messages (&other));
  other = search;
  other.bounded = TRUE;
  g_assert_true (elector_search_counts_messages (&other));
  other = search;
  elector_search_set_assumption (&other, ELECTOR_ASSUMPTION_SYNCHRONOUS);
  g_assert_true (elector_search_counts_messages (&other));
  other = make_unbounded (&elector_bully, 3, 0);
  g_assert_true (elector_search_counts_messages (&other));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/commits/raft-holds", test_raft_holds);
  g_test_add_func ("/commits/bug-options", test_bug_options);
  g_test_add_func ("/commits/election-restriction", test_election_restriction);
  g_test_add_func ("/commits/own-write", test_own_write);
  g_test_add_func ("/commits/reductions", test_reductions);
  g_test_add_func ("/commits/counts-messages", test_counts_messages);
  return g_test_run ();
}
