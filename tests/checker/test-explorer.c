/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks that the explorer finds the shortest counterexample where there is one, and nothing elsewhere, and that the
 * counterexample runs again. brute-force.py counts the states a second time. */

#include "explorer-fixture.h"

#include "base/units.h"
#include "protocols/bully.h"
#include "protocols/raft.h"
#include "protocols/ring.h"

#include <string.h>

#define MEBIBYTE (G_GUINT64_CONSTANT (1) << 20)

/* --- What is found --- */

/* Each switch that makes Raft unsafe is found out, in as few steps as with pen and paper. */
static void
test_raft_rules (void)
{
  ElectorSearch search = make_search (&elector_raft, 3, 1u << RAFT_RULE_FORGETS_VOTE);

  search.properties = 1u << ELECTOR_PROPERTY_TERM_VOTE;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_TERM_VOTE, 15), ==, 5);
  search.properties = 1u << ELECTOR_PROPERTY_TERM_LEADER;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_TERM_LEADER, 15), ==, 8);
  search.config.rules = 1u << RAFT_RULE_COUNTS_STALE_VOTES;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_TERM_LEADER, 15), ==, 7);
  search.config.rules = 1u << RAFT_RULE_LIVE_MAJORITY;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_TERM_LEADER, 15), ==, 4);
}

/* Counterexamples run again, whatever the network may lose or duplicate, and however few messages it holds. */
static void
test_replay (void)
{
  const guint32 rules[] = { 1u << RAFT_RULE_FORGETS_VOTE, 1u << RAFT_RULE_COUNTS_STALE_VOTES,
                            1u << RAFT_RULE_LIVE_MAJORITY };

  for (guint rule = 0; rule < G_N_ELEMENTS (rules); rule++)
    for (guint pending = 3; pending <= 7; pending += 2)
      for (guint bits = 0; bits < 8; bits++)
        {
          ElectorSearch search = make_search (&elector_raft, 3, rules[rule]);

          search.max_pending = pending;
          search.max_losses = bits & 1;
          search.max_duplicates = bits >> 1 & 1;
          search.exact = bits >> 2;
          search.properties = 1u << ELECTOR_PROPERTY_TERM_LEADER;
          assert_found (&search, ELECTOR_PROPERTY_TERM_LEADER, 15);
        }
}

/* In an asynchronous network, a bully node that suspects the leader becomes one. If messages are in time, there are two
 * leaders only while an announcement is under way. An announcement that overtakes another one leaves its receiver with
 * the wrong leader. */
static void
test_single_leader (void)
{
  ElectorSearch search = make_search (&elector_bully, 3, 0);

  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_SINGLE_LEADER, 2), ==, 2);
  search.assumption = ELECTOR_ASSUMPTION_SYNCHRONOUS;
  search.max_pending = ELECTOR_EXPLORER_MAX_PENDING;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_SINGLE_LEADER, 7), ==, 7);
  search.at_rest = TRUE;
  assert_holds (&search);
  search.properties = 1u << ELECTOR_PROPERTY_AGREEMENT;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AGREEMENT, 10), ==, 10);
  search.max_crashes = 0;
  assert_holds (&search);
}

/* A node waits for ever if the node that answered has crashed, and the announcement was lost. */
static void
test_stuck (void)
{
  ElectorSearch search = make_search (&elector_bully, 3, 1u << BULLY_RULE_WAIT_FOREVER);

  search.properties = 1u << ELECTOR_PROPERTY_AVAILABILITY;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 12), ==, 6);
  search.config.rules = 0;
  assert_holds (&search);
}

static void
test_raft_holds (void)
{
  ElectorSearch search = make_search (&elector_raft, 3, 0);

  assert_holds (&search);
  search.config.rules = 1u << RAFT_RULE_PRE_VOTE;
  search.max_term = 1;
  assert_holds (&search);
  elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_SYNCHRONOUS);
  assert_holds (&search);
  search.config.rules = 0;
  assert_holds (&search);
}

/* A search that left messages out has not shown that the property holds: with more room for messages, it breaks. */
static void
test_room (void)
{
  ElectorSearch search = make_search (&elector_raft, 3, 1u << RAFT_RULE_FORGETS_VOTE);
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = NULL;
  g_autofree char *verdict = NULL;

  search.properties = 1u << ELECTOR_PROPERTY_TERM_LEADER;
  search.exact = TRUE;
  search.max_pending = 2;
  explorer = explore (&search, &progress);
  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_NO_ROOM);
  verdict = elector_explorer_format_verdict (explorer);
  g_assert_cmpstr (verdict, ==,
                   "No violation within these bounds. Runs with more messages in flight were not searched.");
  search.max_pending = 4;
  assert_found (&search, ELECTOR_PROPERTY_TERM_LEADER, 8);
}

/* --- A client --- */

/* A leader that accepts writes alone loses some, unless the resource refuses old leaders. */
static void
test_writes (void)
{
  ElectorSearch search = make_search (&elector_raft, 3, 1u << RAFT_RULE_WRITES_ALONE);

  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_WRITES);
  g_assert_cmpuint (search.max_writes, ==, 2);
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_WRITES, 15), ==, 8);
  search.max_pending = 3;
  search.fencing = TRUE;
  assert_no_room (&search);
  search.config.rules = 0;
  search.fencing = FALSE;
  search.max_pending = 2;
  search.max_writes = 3;
  assert_no_room (&search);
}

/* The standard room for messages grows with the nodes: a candidate can always ask all the others. */
static void
test_room_for_nodes (void)
{
  ElectorSearch grown = make_search (&elector_raft, 3, 1u << RAFT_RULE_WRITES_ALONE);

  for (guint n = 1; n <= ELECTOR_EXPLORER_MAX_NODES; n++)
    {
      ElectorSearch search = make_search (&elector_raft, n, 0);
      ElectorSearchProgress progress;
      g_autoptr (ElectorExplorer) explorer = NULL;

      elector_search_set_nodes (&grown, n);
      g_assert_cmpuint (grown.max_pending, ==, search.max_pending);
      search.bounded = TRUE;
      search.max_timeouts = 1;
      search.max_crashes = 0;
      search.max_memory = ELECTOR_EXPLORER_MIN_MEMORY;
      explorer = explore (&search, &progress);
      g_assert_true (elector_explorer_get_finding (explorer)->elected);
    }
  elector_search_set_assumption (&grown, ELECTOR_ASSUMPTION_SYNCHRONOUS);
  elector_search_set_nodes (&grown, 2);
  g_assert_cmpuint (grown.max_pending, ==, ELECTOR_EXPLORER_MAX_PENDING);
}

/* Without a log, the leader counts the writes by itself. */
static void
test_writes_without_log (void)
{
  ElectorSearch search = make_search (&elector_bully, 3, 0);

  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_WRITES);
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_WRITES, 15), ==, 4);
  search.config.rules = 1u << BULLY_RULE_NEEDS_MAJORITY;
  elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_SYNCHRONOUS);
  assert_holds (&search);
}

/* --- Lockstep --- */

static ElectorSearch
make_lockstep_search (const ElectorProtocol *protocol, guint n_nodes, guint32 rules, guint max_crashes)
{
  ElectorSearch search = make_search (protocol, n_nodes, rules);

  elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_LOCKSTEP);
  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_AVAILABILITY);
  search.max_crashes = max_crashes;
  return search;
}

static void
assert_break (const ElectorSearch *search, ElectorBreak how, guint first_move, int duration)
{
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (search, &progress);
  const ElectorSearchFinding *finding = elector_explorer_get_finding (explorer);
  const ElectorMove *moves = (const ElectorMove *) (gpointer) finding->moves->data;

  g_assert_cmpuint (finding->how, ==, how);
  g_assert_cmpuint (finding->first_move, ==, first_move);
  g_assert_cmpint (finding->held_up != ELECTOR_NO_NODE, ==, how == ELECTOR_BREAK_HELD_UP);
  g_assert_cmpint (moves[finding->moves->len - 1].time - moves[0].time, ==, duration);
}

/* With equal timeouts all nodes stand for election at once, for ever: 3 timeouts, 6 requests, 6 refusals, and so on. */
static void
test_equal_timeouts (void)
{
  ElectorSearch search = make_lockstep_search (&elector_raft, 3, 1u << RAFT_RULE_EQUAL_TIMEOUTS, 0);

  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 15), ==, 15);
  assert_break (&search, ELECTOR_BREAK_NO_WAY, 0, 2);
  search.max_crashes = 1;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 15), ==, 15);
  elector_search_set_nodes (&search, 2);
  g_assert_cmpuint (search.max_term, ==, 4);
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 15), ==, 6);
}

/* Raft always elects a leader again, even if a node with an old log uses up terms that another node needs. */
static void
test_way (void)
{
  ElectorSearch search = make_lockstep_search (&elector_raft, 2, 0, 2);

  assert_holds (&search);
  search.max_term++;
  assert_holds (&search);
  search = make_lockstep_search (&elector_raft, 2, 0, 1);
  search.max_losses = search.max_duplicates = 1;
  assert_holds (&search);
  search = make_lockstep_search (&elector_raft, 2, 1u << RAFT_RULE_PRE_VOTE, 1);
  assert_holds (&search);
}

/* A candidate that refuses another one restarts its timer, so it waits for longer than the longest timeout. */
static void
test_refusal_resets_timer (void)
{
  ElectorSearch search = make_lockstep_search (&elector_raft, 3, 1u << RAFT_RULE_REFUSAL_RESETS_TIMER, 0);

  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 15), ==, 15);
  assert_break (&search, ELECTOR_BREAK_HELD_UP, 15, 2);
  search.config.rules = 0;
  assert_holds (&search);
}

static guint
count_duplicates (const ElectorSearch *search)
{
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = explore (search, &progress);
  const GArray *moves = elector_explorer_get_finding (explorer)->moves;
  guint n = 0;

  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_FOUND);
  assert_happens_again (explorer);
  for (guint i = 0; i < moves->len; i++)
    n += g_array_index (moves, ElectorMove, i).kind == ELECTOR_MOVE_DUPLICATE;
  return n;
}

/* A way names a copy of a message only if the copy arrives. */
static void
test_needless_copy (void)
{
  ElectorSearch search = make_search (&elector_raft, 3, 1u << RAFT_RULE_FORGETS_VOTE);

  search.bounded = TRUE;
  search.max_duplicates = 2;
  g_assert_cmpuint (count_duplicates (&search), ==, 0);
  search.config.rules = 1u << RAFT_RULE_COUNTS_STALE_VOTES;
  g_assert_cmpuint (count_duplicates (&search), ==, 0);
}

/* A node of a ring that is repaired has too many states for a machine. The network stays the same for all that. */
static void
test_fall_back (void)
{
  ElectorSearch search = make_search (&elector_ring, 3, 1u << RING_RULE_REPAIR);

  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_SINGLE_LEADER, 15), ==, 5);
  g_assert_cmpuint (count_duplicates (&search), ==, 0);
  search.config.rules |= 1u << RING_RULE_TRY_ONCE;
  search.properties = 1u << ELECTOR_PROPERTY_AVAILABILITY;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 15), ==, 5);

  /* A vote that is asked for again is answered again. That must not fill the network. */
  search = make_search (&elector_raft, 3, 0);
  search.max_timeouts = 1;
  elector_search_fall_back (&search);
  assert_holds (&search);
}

/* A ring with a crashed node never elects, unless it is repaired. Bully does. */
static void
test_lockstep (void)
{
  ElectorSearch search = make_lockstep_search (&elector_ring, 3, 0, 1);

  assert_found (&search, ELECTOR_PROPERTY_AVAILABILITY, 40);
  assert_break (&search, ELECTOR_BREAK_NO_WAY, 1, 19);
  search.config.rules = 1u << RING_RULE_REPAIR;
  assert_holds (&search);
  search = make_lockstep_search (&elector_bully, 3, 0, 2);
  assert_holds (&search);
}

/* Messages that overtake each other make bully's nodes disagree. The next heartbeat repairs that, unless a node waits
 * for ever. */
static void
test_eventually (void)
{
  ElectorSearch search = make_lockstep_search (&elector_bully, 3, 0, 1);

  search.properties = 1u << ELECTOR_PROPERTY_AGREEMENT;
  g_assert_cmpuint (assert_found (&search, ELECTOR_PROPERTY_AGREEMENT, 12), ==, 12);
  search.eventually = TRUE;
  assert_holds (&search);
  g_assert_true (elector_search_promises (&search, ELECTOR_PROPERTY_AGREEMENT));
  search.config.rules = 1u << BULLY_RULE_WAIT_FOREVER;
  assert_found (&search, ELECTOR_PROPERTY_AGREEMENT, 40);
  assert_break (&search, ELECTOR_BREAK_NO_WAY, 3, 4);
}

/* If states are judged only when no message is under way, the ring gets stuck later. */
static void
test_lockstep_at_rest (void)
{
  ElectorSearch search = make_lockstep_search (&elector_ring, 3, 0, 1);
  ElectorSearchProgress progress;
  g_autoptr (ElectorExplorer) explorer = NULL;

  search.at_rest = TRUE;
  explorer = explore (&search, &progress);
  g_assert_cmpuint (elector_explorer_get_finding (explorer)->how, ==, ELECTOR_BREAK_NO_WAY);
  g_assert_cmpuint (elector_explorer_get_finding (explorer)->first_move, >, 1);
}

/* --- How it is searched --- */

static void
assert_same_moves (ElectorExplorer *one, ElectorExplorer *other)
{
  const GArray *moves = elector_explorer_get_finding (one)->moves;
  const GArray *others = elector_explorer_get_finding (other)->moves;

  g_assert_cmpuint (moves->len, ==, others->len);
  for (guint i = 0; i < moves->len; i++)
    {
      const ElectorMove *its = &g_array_index (moves, ElectorMove, i);
      const ElectorMove *same = &g_array_index (others, ElectorMove, i);
      g_autofree char *move = elector_move_format (its, &elector_explorer_get_search (one)->config);
      g_autofree char *other_move = elector_move_format (same, &elector_explorer_get_search (other)->config);

      g_assert_cmpstr (move, ==, other_move);
      g_assert_cmpuint (its->message.values[0], ==, same->message.values[0]);
    }
}

static void
assert_same_on_threads (ElectorSearch search)
{
  ElectorSearchProgress alone, shared;
  g_autoptr (ElectorExplorer) one = NULL;

  search.n_threads = 1;
  one = explore (&search, &alone);
  for (search.n_threads = 2; search.n_threads <= 5; search.n_threads++)
    {
      g_autoptr (ElectorExplorer) other = explore (&search, &shared);

      g_assert_cmpuint (alone.outcome, ==, shared.outcome);
      g_assert_cmpuint (alone.n_states, ==, shared.n_states);
      g_assert_cmpuint (alone.n_transitions, ==, shared.n_transitions);
      g_assert_cmpuint (alone.n_full, ==, shared.n_full);
      assert_same_moves (one, other);
    }
}

/* The number of threads changes neither the states nor the counterexample. */
static void
test_threads (void)
{
  ElectorSearch lockstep = make_lockstep_search (&elector_raft, 3, 1u << RAFT_RULE_EQUAL_TIMEOUTS, 1);

  assert_same_on_threads (lockstep);
  lockstep.config.rules = 1u << RAFT_RULE_REFUSAL_RESETS_TIMER;
  lockstep.max_crashes = 0;
  assert_same_on_threads (lockstep);
  for (guint rules = 0; rules < 2; rules++)
    {
      ElectorSearch search = make_search (&elector_raft, 3, rules << RAFT_RULE_COUNTS_STALE_VOTES);

      assert_same_on_threads (search);
      search.bounded = TRUE;
      search.max_pending = rules > 0 ? 6 : 2;
      assert_same_on_threads (search);
      search.exact = TRUE;
      assert_same_on_threads (search);
    }
}

static void
assert_same_in_stores (ElectorSearch search, ElectorOutcome outcome)
{
  guint64 exact, all, symmetric;

  symmetric = assert_nothing_found (&search, outcome);
  search.symmetry = FALSE;
  all = assert_nothing_found (&search, outcome);
  search.exact = TRUE;
  exact = assert_nothing_found (&search, outcome);
  g_assert_cmpuint (all, ==, exact);
  g_assert_cmpuint (symmetric, <, all);
  g_assert_cmpuint (6 * symmetric, >=, all);
}

/* Fingerprints miss no state, and with n nodes, symmetry treats at most n! states as one. */
static void
test_stores (void)
{
  ElectorSearch search = make_search (&elector_raft, 3, 0);

  search.max_pending = 2;
  search.at_rest = TRUE;
  assert_same_in_stores (search, ELECTOR_OUTCOME_NO_ROOM);
  search.at_rest = FALSE;
  search.max_writes = 2;
  search.max_crashes = 0;
  assert_same_in_stores (search, ELECTOR_OUTCOME_NO_ROOM);
  search = make_lockstep_search (&elector_raft, 2, 0, 1);
  assert_same_in_stores (search, ELECTOR_OUTCOME_HOLDS);
}

/* --- Where it ends --- */

static void
test_memory (void)
{
  for (guint exact = 0; exact < 2; exact++)
    {
      ElectorSearch search = make_search (&elector_raft, 4, 1u << RAFT_RULE_PRE_VOTE);
      ElectorSearchProgress progress;
      g_autoptr (ElectorExplorer) explorer = NULL;
      g_autofree char *verdict = NULL;

      search.max_memory = 24 * MEBIBYTE;
      search.exact = exact > 0;
      explorer = explore (&search, &progress);
      g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_MEMORY);
      g_assert_cmpuint (progress.memory, <=, search.max_memory);
      g_assert_cmpuint (progress.n_states, >, 100000);
      verdict = elector_explorer_format_verdict (explorer);
      g_assert_nonnull (strstr (verdict, "24.0"));
    }
}

static void
on_done (GObject *source, GAsyncResult *result, gpointer data)
{
  g_main_loop_quit (data);
}

typedef struct
{
  ElectorExplorer *explorer;
  GCancellable *cancellable;
} Watch;

/* Cancels the search as soon as it has found some states. */
static gboolean
on_tick (gpointer data)
{
  Watch *watch = data;
  ElectorSearchProgress progress;

  elector_explorer_get_progress (watch->explorer, &progress);
  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_NONE);
  if (progress.n_states < 1000)
    return G_SOURCE_CONTINUE;
  g_cancellable_cancel (watch->cancellable);
  return G_SOURCE_REMOVE;
}

static void
test_cancel (void)
{
  ElectorSearch search = make_search (&elector_raft, 7, 0);
  g_autoptr (ElectorExplorer) explorer = elector_explorer_new (&search, NULL);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  ElectorSearchProgress progress;
  Watch watch = { explorer, cancellable };
  g_autofree char *verdict = NULL;

  elector_explorer_start (explorer, NULL, cancellable, on_done, loop);
  g_timeout_add (1, on_tick, &watch);
  g_main_loop_run (loop);
  elector_explorer_get_progress (explorer, &progress);
  g_assert_cmpuint (progress.outcome, ==, ELECTOR_OUTCOME_CANCELLED);
  verdict = elector_explorer_format_verdict (explorer);
  g_assert_true (g_str_has_prefix (verdict, "Stopped at "));
}

/* Searches with too few or too many nodes are refused. */
static void
test_nodes (void)
{
  const ElectorProtocol *const protocols[] = { &elector_bully, &elector_raft, &elector_ring };

  for (guint i = 0; i < G_N_ELEMENTS (protocols); i++)
    for (guint assumption = 0; assumption < ELECTOR_N_ASSUMPTIONS; assumption++)
      {
        ElectorSearch search = make_search (protocols[i], 3, 0);

        elector_search_set_assumption (&search, (ElectorAssumption) assumption);
        search.config.n_nodes = 0;
        assert_refused (search);
        search.config.n_nodes = ELECTOR_EXPLORER_MAX_NODES + 1;
        assert_refused (search);
      }
}

/* A search that has stopped at its limit goes on with more memory, and comes to the same. */
static void
test_go_on (void)
{
  ElectorSearch searches[3];

  searches[0] = make_search (&elector_bully, 5, 0);
  searches[0].properties = 1u << ELECTOR_PROPERTY_AVAILABILITY;
  searches[1] = make_search (&elector_raft, 3, 0);
  searches[1].bounded = TRUE;
  searches[2] = make_lockstep_search (&elector_bully, 4, 0, 1);
  for (guint i = 0; i < G_N_ELEMENTS (searches); i++)
    {
      ElectorSearch narrow = searches[i];
      ElectorSearchProgress whole, parts;
      g_autoptr (ElectorExplorer) explorer = explore (&searches[i], &whole), other = NULL;
      guint n_runs = 1;

      narrow.max_memory = ELECTOR_EXPLORER_MIN_MEMORY;
      other = explore (&narrow, &parts);
      for (; parts.outcome == ELECTOR_OUTCOME_MEMORY; n_runs++)
        {
          elector_explorer_run (other, NULL);
          elector_explorer_get_progress (other, &parts);
        }
      g_assert_cmpuint (n_runs, >, 1);
      g_assert_cmpuint (parts.outcome, ==, whole.outcome);
      g_assert_cmpuint (parts.n_states, ==, whole.n_states);
      g_assert_cmpuint (parts.depth, ==, whole.depth);
      g_assert_cmpuint (elector_explorer_get_finding (other)->moves->len, ==,
                        elector_explorer_get_finding (explorer)->moves->len);
    }
}

/* In Raft a node that does not hear the leader, because a link is cut, deposes it, unless the others tell it to wait.
 * In bully a higher node does that when it comes back. */
static void
test_stability (void)
{
  ElectorSearch search = make_search (&elector_raft, 3, 0);

  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_STABILITY);
  assert_refused (search);
  elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_LOCKSTEP);
  search.max_crashes = 0;
  g_assert_cmpuint (assert_deposed (&search), ==, 18);
  search.config.rules = 1u << RAFT_RULE_STICKINESS;
  assert_holds (&search);
  search.heal = TRUE; /* the node comes back with a higher term */
  g_assert_cmpuint (assert_deposed (&search), ==, 25);
  search = make_search (&elector_bully, 3, 0);
  elector_search_set_properties (&search, 1u << ELECTOR_PROPERTY_STABILITY);
  elector_search_set_assumption (&search, ELECTOR_ASSUMPTION_LOCKSTEP);
  search.max_cuts = 0;
  g_assert_cmpuint (assert_deposed (&search), ==, 13);
  search.max_crashes = 0;
  assert_holds (&search);
}

static void
test_bounds (void)
{
  ElectorSearch search = make_search (&elector_bully, ELECTOR_EXPLORER_MAX_NODES + 1, 0);

  assert_refused (search);
  search = make_search (&elector_bully, 3, 0);
  search.eventually = TRUE;

  assert_refused (search);
  search = make_search (&elector_bully, 3, 0);
  search.properties = 1u << ELECTOR_PROPERTY_TERM_LEADER;
  assert_refused (search);
  search = make_search (&elector_raft, 3, 0);
  search.max_pending = 0;
  assert_refused (search);
  search.max_pending = ELECTOR_EXPLORER_MAX_PENDING + 1;
  assert_refused (search);
  search = make_search (&elector_raft, 3, 0);
  search.max_crashes = ELECTOR_EXPLORER_MAX_FAULTS + 1;
  assert_refused (search);
  search = make_search (&elector_raft, 3, 0);
  search.max_memory = 1;
  assert_refused (search);
  search = make_search (&elector_bully, 3, 0);
  search.properties = 1u << ELECTOR_PROPERTY_WRITES;
  search.max_writes = 1; /* without a log, only another write can replace it */
  assert_refused (search);
  search = make_search (&elector_raft, 3, 0);
  search.properties = 1u << ELECTOR_PROPERTY_WRITES;
  assert_refused (search);
  search.max_writes = 1;
  g_assert_true (elector_search_check (&search, NULL));
  search.max_term = ELECTOR_EXPLORER_MAX_TERM;
  assert_refused (search);
  search = make_lockstep_search (&elector_raft, 3, 0, 0);
  search.max_term = 3;
  assert_refused (search);
  search = make_lockstep_search (&elector_raft, 3, 0, 0);
  search.config.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT].high = 1000 * ELECTOR_SEC;
  assert_refused (search);
  search.config.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT].low = 1;
  assert_refused (search);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/explorer/raft-rules", test_raft_rules);
  g_test_add_func ("/explorer/replay", test_replay);
  g_test_add_func ("/explorer/single-leader", test_single_leader);
  g_test_add_func ("/explorer/stuck", test_stuck);
  g_test_add_func ("/explorer/raft-holds", test_raft_holds);
  g_test_add_func ("/explorer/room", test_room);
  g_test_add_func ("/explorer/room-for-nodes", test_room_for_nodes);
  g_test_add_func ("/explorer/writes", test_writes);
  g_test_add_func ("/explorer/writes-without-log", test_writes_without_log);
  g_test_add_func ("/explorer/equal-timeouts", test_equal_timeouts);
  g_test_add_func ("/explorer/refusal-resets-timer", test_refusal_resets_timer);
  g_test_add_func ("/explorer/way", test_way);
  g_test_add_func ("/explorer/lockstep", test_lockstep);
  g_test_add_func ("/explorer/eventually", test_eventually);
  g_test_add_func ("/explorer/lockstep-at-rest", test_lockstep_at_rest);
  g_test_add_func ("/explorer/threads", test_threads);
  g_test_add_func ("/explorer/stores", test_stores);
  g_test_add_func ("/explorer/memory", test_memory);
  g_test_add_func ("/explorer/needless-copy", test_needless_copy);
  g_test_add_func ("/explorer/fall-back", test_fall_back);
  g_test_add_func ("/explorer/cancel", test_cancel);
  g_test_add_func ("/explorer/nodes", test_nodes);
  g_test_add_func ("/explorer/go-on", test_go_on);
  g_test_add_func ("/explorer/stability", test_stability);
  g_test_add_func ("/explorer/bounds", test_bounds);
  return g_test_run ();
}
