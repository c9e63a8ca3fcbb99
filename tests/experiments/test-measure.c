/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the claims of the Showdown rest on: bully, Raft and the ring in their standard form. */

#include "experiments/claims.h"

#include "protocols/bully.h"
#include "protocols/raft.h"
#include "protocols/ring.h"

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
  g_assert_cmpuint (bully->cut.elected, ==, ELECTOR_MEASURE_N_RUNS);
  g_assert_cmpuint (bully->rough.split, >, ELECTOR_MEASURE_N_RUNS / 2);
  g_assert_cmpuint (bully->flapping_changes, ==, 2 * ELECTOR_MEASURE_N_FLAPS);
  g_assert_cmpuint (bully->flapping_elections, >=, 2 * ELECTOR_MEASURE_N_FLAPS);
  g_assert_true (bully->leads_few);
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
  g_assert_cmpuint (raft->cut.split, <, ELECTOR_MEASURE_N_RUNS / 2);
  g_assert_cmpuint (raft->flapping_changes, <=, 1);
  g_assert_false (raft->leads_few);
}

/* The ring elects nobody while a node is down. */
static void
test_ring (void)
{
  const ElectorMeasurement *ring = &measured->items[2];

  g_assert_true (ring->protocol == &elector_ring);
  g_assert_cmpuint (ring->wins[ELECTOR_MEASURE_N_NODES], ==, ELECTOR_MEASURE_N_RUNS);
  g_assert_cmpuint (ring->cut.split + ring->rough.split, ==, 0);
  g_assert_cmpuint (ring->cut.elected, ==, 0);
  g_assert_cmpuint (ring->rough.elected, >, 0);
  g_assert_false (ring->leads_few);
}

/* What everybody says of the two algorithms, and what is left of it. */
static void
test_verdicts (void)
{
  static const ElectorClaimVerdict verdicts[] = {
    ELECTOR_CLAIM_PARTLY, ELECTOR_CLAIM_TRUE, ELECTOR_CLAIM_PARTLY, ELECTOR_CLAIM_TRUE,    ELECTOR_CLAIM_TRUE,
    ELECTOR_CLAIM_TRUE,   ELECTOR_CLAIM_TRUE, ELECTOR_CLAIM_UNKNOWN, ELECTOR_CLAIM_TRUE, ELECTOR_CLAIM_TRUE,
  };
  guint n;
  const ElectorShowdownClaim *claims = elector_showdown_claims_get (&n);

  g_assert_cmpuint (n, ==, G_N_ELEMENTS (verdicts));
  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GString) verdict = g_string_new (NULL), detail = g_string_new (NULL);

      g_assert_cmpint (claims[i].judge (measured, verdict, detail), ==, verdicts[i]);
      g_test_message ("%s: %s\n%s", claims[i].text, verdict->str, detail->str);
      if (g_str_equal (claims[i].id, "traffic"))
        g_assert_cmpstr (verdict->str, ==, "10 nodes: 89 at worst, 9 at best.");
      if (g_str_equal (claims[i].id, "cheapest"))
        g_assert_cmpstr (verdict->str, ==, "4 messages, Raft needs 14.");
    }
}

static void
test_cancel (void)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();

  g_cancellable_cancel (cancellable);
  elector_measurements_free (elector_measurements_new (3, cancellable));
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
  g_test_add_func ("/measure/cancel", test_cancel);
  status = g_test_run ();
  elector_measurements_free (measured);
  return status;
}
