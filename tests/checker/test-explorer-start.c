/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks searches that begin where a run has come to. */

#include "explorer-fixture.h"

#include "protocols/raft.h"
#include "run/elector-run.h"
#include "fixture.h"
#include "run-fixture.h"

/* The start of a run is no other start. */
static void
test_begins_with_boot (void)
{
  for (guint rule = 0; rule < elector_raft.n_rules; rule++)
    {
      ElectorSearch search = make_search (&elector_raft, 3, 1u << rule), other;
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=raft\nnodes=3\nuntil=1us\n[rules]\n%s=true\n",
                                               elector_raft.rules[rule].id);
      g_autoptr (ElectorScenario) start = run_fixture_make (text);
      ElectorSearchProgress progress, same;
      g_autoptr (ElectorExplorer) explorer = NULL, second = NULL;

      elector_search_init_from (&other, start);
      g_assert_cmpuint (other.max_term, ==, search.max_term);
      search.max_memory = other.max_memory = ELECTOR_EXPLORER_MIN_MEMORY;
      explorer = explore (&search, &progress);
      second = explore (&other, &same);
      g_assert_cmpuint (same.outcome, ==, progress.outcome);
      g_assert_cmpuint (elector_explorer_get_finding (second)->moves->len, ==,
                        elector_explorer_get_finding (explorer)->moves->len);
      if (progress.outcome != ELECTOR_OUTCOME_MEMORY)
        g_assert_cmpuint (same.n_states, ==, progress.n_states);
    }
}

/* Whatever a cluster has come to, with crashed and frozen nodes and cut links: what is found from there on happens. */
static void
test_begins_with_run (void)
{
  guint n_found = 0;

  for (guint64 seed = 1; seed <= elector_test_scale (60); seed++)
    {
      g_autoptr (ElectorScenario) faults = run_fixture_make_random_of ("raft", seed, 3 + seed % 3, 3 * ELECTOR_SEC);
      g_autoptr (ElectorScenario) start = NULL;
      ElectorScenarioParts parts;
      ElectorSearchProgress progress;
      ElectorSearch search;
      g_autoptr (ElectorExplorer) explorer = NULL;

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      elector_scenario_parts_copy (&parts, faults);
      parts.until = (ElectorTime) (1 + seed % 4) * ELECTOR_SEC;
      parts.config.rules = seed % 2 == 0 ? 1u << RAFT_RULE_FORGETS_VOTE : 1u << RAFT_RULE_LIVE_MAJORITY;
      start = elector_scenario_new (&parts);
      elector_search_init_from (&search, start);
      search.max_memory = ELECTOR_EXPLORER_MIN_MEMORY;
      explorer = explore (&search, &progress);
      if (elector_explorer_get_finding (explorer)->moves->len > 0)
        assert_happens_again (explorer);
      n_found += progress.outcome == ELECTOR_OUTCOME_FOUND;
    }
  g_assert_cmpuint (n_found, >, elector_test_scale (30));
}

/* Nodes that stand differently are not taken for each other, and what was found once can be searched from again. */
static void
test_begins_alike (void)
{
  for (guint seed = 1; seed <= 12; seed++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=raft\nnodes=4\nseed=%u\nuntil=2s\n[rules]\n%s=true\n",
                                               seed, elector_raft.rules[seed % elector_raft.n_rules].id);
      g_autoptr (ElectorScenario) start = run_fixture_make (text), found = NULL;
      g_autoptr (ElectorExplorer) explorer = NULL, other = NULL, again = NULL;
      ElectorSearchProgress progress;
      ElectorSearch search;

      elector_search_init_from (&search, start);
      search.max_memory = 2 * ELECTOR_EXPLORER_MIN_MEMORY;
      explorer = explore (&search, &progress);
      search.symmetry = FALSE;
      other = explore (&search, &progress);
      if (progress.outcome == ELECTOR_OUTCOME_MEMORY)
        continue;
      g_assert_cmpuint (elector_explorer_get_finding (other)->moves->len, ==,
                        elector_explorer_get_finding (explorer)->moves->len);
      found = elector_explorer_make_scenario (explorer);
      if (found == NULL)
        continue;
      elector_search_init_from (&search, found);
      again = explore (&search, &progress);
      g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_FOUND);
      g_object_unref (elector_explorer_make_scenario (again));
    }
}

/* Two nodes cannot outvote three, and what has frozen may wake up and still believe that it leads. */
static void
test_begins_with_faults (void)
{
  g_autoptr (ElectorScenario) split = run_fixture_make ("[run]\nalgorithm=raft\nuntil=3s\n[rules]\n"
                                                        "majority-of-live-nodes=true\n[faults]\n"
                                                        "1=2s partition 1,2|3,4,5\n");
  g_autoptr (ElectorScenario) frozen = run_fixture_make ("[run]\nnodes=3\nuntil=4s\n[faults]\n1=2s pause 3\n");
  ElectorSearch search;

  elector_search_init_from (&search, split);
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_TERM_LEADER, 4), ==, 4);
  elector_search_init_from (&search, frozen);
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_SINGLE_LEADER, 1), ==, 1);
  search.config.rules = 1;
  assert_refused (search);
  elector_search_init_from (&search, split);
  search.max_term = search.first_term;
  assert_refused (search);
}

/* A follower that was cut off comes back with a higher term, and deposes the leader. Pre-vote keeps its term low. */
static void
test_leader_stays (void)
{
  for (guint pre_vote = FALSE; pre_vote <= TRUE; pre_vote++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=raft\nnodes=3\nuntil=6s\n[rules]\npre-vote=%s\n"
                                               "[faults]\n1=0s partition 1,2|3\n2=6s heal\n",
                                               pre_vote ? "true" : "false");
      g_autoptr (ElectorScenario) start = run_fixture_make (text);
      ElectorSearch search;

      elector_search_init_from (&search, start);
      elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_STABILITY);
      elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_LOCKSTEP);
      search.max_crashes = search.max_cuts = 0;
      if (pre_vote)
        assert_holds (&search);
      else
        g_assert_cmpuint (assert_deposed (&search), <=, 6);
    }
}

/* Of two leaders that meet, the older one has to go. That is no break. */
static void
test_old_leader_goes (void)
{
  g_autoptr (ElectorScenario) start = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nuntil=6s\n[faults]\n"
                                                        "1=2s partition 2|1,3\n2=6s heal\n");
  g_autoptr (ElectorRun) run = elector_run_new (start);
  ElectorSearch search;

  elector_run_advance (run, 6 * ELECTOR_SEC);
  g_assert_cmpuint (elector_trace_get_end (elector_run_get_trace (run))->judge.findings[ELECTOR_PROPERTY_SINGLE_LEADER]
                      .verdict, !=, ELECTOR_VERDICT_HOLDS);
  elector_search_init_from (&search, start);
  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_STABILITY);
  elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_LOCKSTEP);
  search.max_crashes = search.max_cuts = 0;
  assert_holds (&search);
}

/* The search cuts only links that the run has left open. */
static void
test_cuts (void)
{
  g_autoptr (ElectorScenario) start = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nuntil=2s\n[faults]\n"
                                                        "1=2s cut 1>2\n");
  ElectorSearch search;

  elector_search_init_from (&search, start);
  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_AVAILABILITY);
  elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_LOCKSTEP);
  search.max_crashes = 0;
  assert_holds (&search);
  search.max_cuts = 1;
  assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 41);
}

static guint
count_lost_writes (ElectorScenario *scenario, ElectorTime until)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  elector_run_advance (run, until);
  return elector_trace_get_end (elector_run_get_trace (run))->client.lost;
}

/* Asks whether a write can get lost after a run. Checks that the last step of what is found loses one, and no other
 * step does. Returns the number of steps, or 0. */
static guint
lose_write (ElectorScenario *start)
{
  g_autoptr (ElectorExplorer) explorer = NULL;
  g_autoptr (ElectorScenario) found = NULL;
  guint before = count_lost_writes (start, elector_scenario_get_until (start));
  ElectorSearchProgress progress;
  ElectorSearch search;
  ElectorTime until;

  elector_search_init_from (&search, start);
  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_WRITES);
  search.max_memory = ELECTOR_EXPLORER_MIN_MEMORY;
  explorer = explore (&search, &progress);
  found = elector_explorer_make_scenario (explorer);
  if (found == NULL)
    return 0;
  until = elector_counterexample_get_last_step (found) + ELECTOR_EXPLORER_STEP_TIME - 1;
  g_assert_cmpuint (count_lost_writes (found, until - ELECTOR_EXPLORER_STEP_TIME - 1), ==, before);
  g_assert_cmpuint (count_lost_writes (found, until), >, before);
  return elector_explorer_get_finding (explorer)->moves->len;
}

/* After any number of writes, a leader that was cut off overwrites what the new one has stored, unless it is fenced. */
static void
test_old_writes (void)
{
  for (guint interval = 10; interval <= 1000; interval *= 10)
    for (guint fences = FALSE; fences <= TRUE; fences++)
      {
        g_autofree char *text
          = g_strdup_printf ("[run]\nalgorithm=raft\nnodes=3\nuntil=7s\n[rules]\nwrites-alone=true\n[faults]\n"
                             "1=0s fencing %s\n2=1s writes %ums\n3=3s writes off\n4=3.5s partition 2|1,3\n"
                             "5=6s write 1\n", fences ? "on" : "off", interval);
        g_autoptr (ElectorScenario) start = run_fixture_make (text);

        g_assert_cmpuint (lose_write (start), ==, fences ? 0 : 1);
      }
}

/* Two writes still wait in the leader's log. Once one is accepted, a new leader that lacks it is enough to lose it. */
static void
test_waiting_writes (void)
{
  g_autoptr (ElectorScenario) start = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nuntil=2s\n[rules]\n"
                                                        "majority-of-live-nodes=true\n[faults]\n"
                                                        "1=2s write 2\n2=2s write 2\n");
  ElectorSearch search;

  elector_search_init_from (&search, start);
  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_WRITES);
  search.max_writes = 1;
  search.max_crashes = 0;
  search.max_memory = 4 * ELECTOR_EXPLORER_MIN_MEMORY;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_WRITES, 4), ==, 4);
}

/* Whatever was written, and whatever still waits in a log: what is found from there on happens. Raft loses nothing. */
static void
test_writes_after_any_run (void)
{
  guint n_found = 0, n_runs = elector_test_get_stride () > 4 ? 3 : 24; /* A quarter has too few losses. */

  for (guint64 seed = 1; seed <= n_runs; seed++)
    {
      g_autoptr (ElectorScenario) faults
        = run_fixture_make_random_of (seed % 4 == 0 ? "bully" : "raft", seed, 3, 3 * ELECTOR_SEC);
      g_autoptr (ElectorScenario) start = NULL;
      ElectorFault writes = { .kind = ELECTOR_FAULT_WRITES, .delay = { 20 * ELECTOR_MSEC, 20 * ELECTOR_MSEC } };
      ElectorScenarioParts parts;
      guint n_moves;

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      elector_scenario_parts_copy (&parts, faults);
      g_array_prepend_val (parts.faults, writes);
      parts.until = (ElectorTime) (2 + seed % 3) * ELECTOR_SEC;
      parts.config.rules = seed % 2 == 1 ? 1u << RAFT_RULE_LIVE_MAJORITY : 0;
      start = elector_scenario_new (&parts);
      n_moves = lose_write (start);
      g_assert_true (seed % 4 != 2 || n_moves == 0);
      n_found += n_moves > 0;
    }
  g_assert_cmpuint (n_found, >=, n_runs * 9 / 24);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/explorer/begins-with-boot", test_begins_with_boot);
  g_test_add_func ("/explorer/begins-with-run", test_begins_with_run);
  g_test_add_func ("/explorer/begins-alike", test_begins_alike);
  g_test_add_func ("/explorer/begins-with-faults", test_begins_with_faults);
  g_test_add_func ("/explorer/leader-stays", test_leader_stays);
  g_test_add_func ("/explorer/old-leader-goes", test_old_leader_goes);
  g_test_add_func ("/explorer/cuts", test_cuts);
  g_test_add_func ("/explorer/old-writes", test_old_writes);
  g_test_add_func ("/explorer/waiting-writes", test_waiting_writes);
  g_test_add_func ("/explorer/writes-after-any-run", test_writes_after_any_run);
  return g_test_run ();
}
