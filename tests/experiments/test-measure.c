/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the claims of the Showdown rest on: bully, Raft and the ring in their standard form. */

#include "experiments/claims-evidence.h"

#include "protocols/bully.h"
#include "protocols/lease.h"
#include "protocols/raft.h"
#include "protocols/ring.h"
#include "run/elector-run.h"
#include "run/equal-timers.h"

#include <string.h>

static ElectorMeasurements *measured;

/* The highest node always wins, two bullies lead on the two sides of every cut, the leader changes twice a flap, and a
 * majority is not needed. */
static void
test_bully (void)
{
  const ElectorMeasurement *bully = &measured->items[0];

  g_assert_true (bully->protocol == &elector_bully);
  g_assert_cmpuint (bully->wins[5], ==, ELECTOR_MEASURE_N_RUNS);
  g_assert_cmpuint (bully->cut.split, ==, ELECTOR_MEASURE_N_RUNS);
  g_assert_cmpint (bully->cut.min, >, 0);
  g_assert_cmpuint (bully->rough.nonzero, >, ELECTOR_MEASURE_N_RUNS * 9 / 10);
  g_assert_cmpuint (bully->rough.split, >, ELECTOR_MEASURE_N_RUNS / 4);
  g_assert_cmpint (bully->flapping.min, ==, 6); /* three crashes and three recoveries */
  g_assert_cmpint (bully->flapping.max, ==, 6);
  g_assert_cmpint (bully->few.min, ==, 1);
}

/* Anybody may win. There are never two leaders in a term, but one that is cut off goes on believing. Whoever comes back
 * does not take the lead. */
static void
test_raft (void)
{
  const ElectorMeasurement *raft = &measured->items[1];

  g_assert_true (raft->protocol == &elector_raft);
  g_assert_cmpuint (raft->wins[0], ==, 0);
  for (guint node = 1; node <= 5; node++)
    g_assert_cmpuint (raft->wins[node], >, 0);
  g_assert_cmpuint (raft->cut.clashes + raft->rough.clashes, ==, 0);
  g_assert_cmpuint (raft->cut.split, >, 0);
  g_assert_cmpint (raft->cut.max, ==, 0);
  g_assert_cmpint (raft->rough.max, ==, 0);
  g_assert_cmpuint (raft->lossy.nonzero, >, ELECTOR_MEASURE_N_RUNS / 2); /* with equal timers it is not calmer */
  g_assert_cmpint (raft->flapping.max, <, 6);
  g_assert_cmpint (raft->few.min, ==, 0);
}

/* The ring elects nobody while a node is down. */
static void
test_ring (void)
{
  const ElectorMeasurement *ring = &measured->items[2];

  g_assert_true (ring->protocol == &elector_ring);
  g_assert_cmpuint (ring->wins[ELECTOR_MEASURE_N_NODES], ==, ELECTOR_MEASURE_N_RUNS);
  g_assert_cmpuint (ring->cut.split, ==, 0);
  g_assert_cmpint (ring->few.max, ==, 0);
}

/* What everybody says of the two algorithms, and what is left of it. */
static void
test_verdicts (void)
{
  static const ElectorClaimVerdict verdicts[] = {
    ELECTOR_CLAIM_PARTLY, ELECTOR_CLAIM_TRUE, ELECTOR_CLAIM_PARTLY, ELECTOR_CLAIM_TRUE,    ELECTOR_CLAIM_PARTLY,
    ELECTOR_CLAIM_TRUE,   ELECTOR_CLAIM_UNKNOWN, ELECTOR_CLAIM_TRUE, ELECTOR_CLAIM_TRUE, ELECTOR_CLAIM_TRUE,
  };
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  g_assert_cmpuint (n, ==, G_N_ELEMENTS (verdicts));
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GString) verdict = g_string_new (NULL), detail = g_string_new (NULL);

      g_assert_cmpint (claims[i].judge (measured, verdict, detail), ==, verdicts[i]);
      g_assert_true (verdicts[i] != ELECTOR_CLAIM_PARTLY || claims[i].partly != NULL);
      g_assert_null (strstr (detail->str, "steps"));
      g_test_message ("%s: %s\n%s", claims[i].text, verdict->str, detail->str);
      if (g_str_equal (claims[i].id, "traffic"))
        g_assert_cmpstr (verdict->str, ==,
                         "Bully has sent 89 messages, Raft 34. That is with 10 nodes, where bully needs 9 in the best "
                         "case.");
      if (g_str_equal (claims[i].id, "cheapest"))
        g_assert_cmpstr (verdict->str, ==, "Bully has sent 4 messages, Raft 14. That is with 5 nodes.");
      if (g_str_equal (claims[i].id, "robust"))
        {
          g_assert_nonnull (strstr (verdict->str, "In 100 runs, Raft never had two leaders in the same term."));
          g_assert_nonnull (strstr (detail->str, "of 100 runs"));
        }
      g_assert_null (strstr (verdict->str, "bytes"));
      g_assert_null (strstr (verdict->str, "Kubernetes"));
      g_assert_cmpuint (claims[i].seed, <=, ELECTOR_MEASURE_N_RUNS);
    }
}

/* The durations to which a timer is set once the first election is over. */
static ElectorRange
observe_timer (ElectorScenario *script, const ElectorProtocol *protocol, const char *timer)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_with_equal_timers (script, protocol);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  ElectorRange range = { G_MAXINT64, 0 };

  elector_run_advance (run, 5 * ELECTOR_SEC);
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_SET_TIMER && record->time > 2 * ELECTOR_SEC
          && g_ascii_strcasecmp (protocol->timers.ids[record->detail], timer) == 0)
        range = (ElectorRange) { MIN (range.low, record->a), MAX (range.high, record->a) };
    }
  return range;
}

/* Every contestant sets its timers to the durations of the script, whichever algorithm that was written for. */
static void
test_equal_timers (void)
{
  const ElectorProtocol *const protocols[] = { &elector_bully, &elector_raft, &elector_ring };
  const char *const timeouts[] = { "leader", "election", "leader" };
  const struct
  {
    const ElectorProtocol *protocol;
    ElectorTime heartbeat, low, high; /* in milliseconds */
  } scripts[] = { { &elector_bully, 200, 500, 700 },
                  { &elector_raft, 100, 600, 1200 },
                  { &elector_ring, 200, 900, 1200 },
                  { &elector_lease, 100, 600, 1200 } };

  for (guint i = 0; i < G_N_ELEMENTS (scripts); i++)
    for (guint k = 0; k < G_N_ELEMENTS (protocols); k++)
      {
        g_autoptr (ElectorScenario) script = elector_scenario_new_standard (scripts[i].protocol, 3, 1);
        ElectorRange heartbeat = observe_timer (script, protocols[k], "heartbeat");
        ElectorRange timeout = observe_timer (script, protocols[k], timeouts[k]);
        ElectorTime margin = (scripts[i].high - scripts[i].low) / 4;

        g_assert_cmpint (heartbeat.high, ==, scripts[i].heartbeat * ELECTOR_MSEC);
        g_assert_cmpint (ABS (timeout.low / ELECTOR_MSEC - scripts[i].low), <=, margin);
        g_assert_cmpint (ABS (timeout.high / ELECTOR_MSEC - scripts[i].high), <=, margin);
      }
}

static void
assert_score (const char *id, gint64 bully, gint64 raft, const char *expected)
{
  g_autofree char *score = elector_showdown_claim_format_score (elector_showdown_claims_find (id), bully, raft);

  g_assert_cmpstr (score, ==, expected);
}

static void
test_sentences (void)
{
  const ElectorShowdownClaim *ping_pong = elector_showdown_claims_find ("ping-pong");
  const ElectorState split = { .n_leaders = 2 };

  assert_score ("predictable", 100, 20, "Node 5 wins 100 of 100 elections with bully, and 20 with Raft.");
  g_assert_cmpstr (elector_showdown_claim_get_count_name (ping_pong, 1, &split), ==, "new leader");
  g_assert_cmpstr (elector_showdown_claim_get_count_name (ping_pong, 2, &split), ==, "new leaders");
}

static void
check_evidence (const ElectorShowdownClaim *claim, const ElectorMeasurement *item)
{
  g_autoptr (ElectorScenario) script = elector_showdown_claim_write_script (claim);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_with_equal_timers (script, item->protocol);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  g_autoptr (ElectorClaimEvidence) evidence = NULL;
  ElectorTrace *trace = elector_run_get_trace (run);
  guint n_drawn;

  elector_run_advance (run, claim->until);
  evidence = elector_claim_evidence_new (claim, run, elector_trace_get_end (trace), elector_trace_get_length (trace));
  n_drawn = evidence->messages->len;
  for (guint node = 1; node <= claim->n_nodes; node++)
    {
      n_drawn += evidence->counts[node][ELECTOR_EVIDENCE_WON] + evidence->counts[node][ELECTOR_EVIDENCE_LOST];
      if (claim->ending == ELECTOR_ENDING_WINS)
        g_assert_cmpuint (evidence->counts[node][ELECTOR_EVIDENCE_WON], ==, item->wins[node]);
    }
  if (claim->ending != ELECTOR_ENDING_WINS && claim->ending != ELECTOR_ENDING_VOTES)
    g_assert_cmpint (n_drawn, ==, elector_showdown_claim_count (claim, trace, elector_trace_get_end (trace)));
}

/* With any seed, the arrows, crowns or lost writes on a stage add up to its score. */
static void
test_evidence (void)
{
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  for (guint i = 0; i < n; i++)
    for (guint k = 0; k < measured->n_items && claims[i].quantity != NULL; k++)
      {
        ElectorShowdownClaim claim = claims[i];

        g_assert_cmpuint (claim.n_nodes, <=, ELECTOR_CLAIM_MAX_NODES);
        for (; claim.seed < claims[i].seed + (claim.ending == ELECTOR_ENDING_WINS ? 1 : 10); claim.seed++)
          check_evidence (&claim, &measured->items[k]);
      }
}

/* A canceled measurement plays no run. */
static void
test_cancel (void)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (ElectorMeasurements) canceled = NULL;

  g_cancellable_cancel (cancellable);
  canceled = elector_measurements_new (3, cancellable);
  g_assert_cmpuint (canceled->n_items, ==, 3);
  for (guint i = 0; i < canceled->n_items; i++)
    for (guint node = 0; node <= ELECTOR_MEASURE_N_NODES; node++)
      g_assert_cmpuint (canceled->items[i].wins[node], ==, 0);
  g_assert_cmpuint (elector_results_get_n_done (canceled->elections), ==, 0);
  g_assert_cmpuint (elector_results_get_n_done (measured->elections), >, 0);
}

int
main (int argc, char **argv)
{
  int status;

  g_test_init (&argc, &argv, NULL);
  measured = elector_measurements_new (3, NULL);
  g_test_add_func ("/measure/bully", test_bully);
  g_test_add_func ("/measure/raft", test_raft);
  g_test_add_func ("/measure/ring", test_ring);
  g_test_add_func ("/measure/verdicts", test_verdicts);
  g_test_add_func ("/measure/equal-timers", test_equal_timers);
  g_test_add_func ("/measure/sentences", test_sentences);
  g_test_add_func ("/measure/evidence", test_evidence);
  g_test_add_func ("/measure/cancel", test_cancel);
  status = g_test_run ();
  elector_measurements_free (measured);
  return status;
}
