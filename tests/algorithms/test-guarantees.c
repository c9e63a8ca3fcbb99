/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The algorithms in data/algorithms keep their guarantees in runs with random faults, and settle afterwards.
 *
 * ELECTOR_TEST_SEED=N repeats one run, and prints its trace. ELECTOR_TEST_RUNS=N makes that many runs. */

#include "core/node-ids.h"
#include "fixture.h"
#include "protocols/registry.h"
#include "script/shipped/shipped.h"

#define N_RUNS elector_test_scale (40)
#define MAX_NODES 6
#define N_FAULTS 10

static guint64
get_number (const char *variable, guint64 fallback)
{
  return g_getenv (variable) != NULL ? g_ascii_strtoull (g_getenv (variable), NULL, 10) : fallback;
}

/* Messages overtake each other, or all take as long as the algorithm allows. */
static ElectorFixture *
make_cluster (const ElectorProtocol *protocol, ElectorRng *rng, guint64 seed)
{
  guint n = 1 + (guint) elector_rng_below (rng, MAX_NODES);
  ElectorNetworkConfig network = { 0 };
  guint32 ids[MAX_NODES] = { 0 };
  ElectorConfig config;

  for (guint i = 0; i < n; i++)
    {
      guint64 place = elector_rng_below (rng, i + 1);

      ids[i] = ids[place];
      ids[place] = i + 1;
    }
  elector_config_init (&config, protocol, n);
  elector_config_set_ids (&config, ids, n);
  network.delay.high = elector_config_get_delay_bound (&config);
  network.delay.low = elector_rng_below (rng, 4) == 0 ? network.delay.high : ELECTOR_MSEC;
  return elector_fixture_new_with (&config, &network, seed);
}

static void
pass_time (ElectorFixture *fixture, ElectorTime duration)
{
  g_autofree char *until = g_strdup_printf ("%" G_GINT64_FORMAT "us", fixture->world.time + duration);

  elector_fixture_run (fixture, until);
}

static void
do_at_node (ElectorFixture *fixture, const char *word, guint node)
{
  g_autofree char *fault = g_strdup_printf ("%s %u", word, node);

  elector_fixture_do (fixture, fault);
}

static void
add_fault (ElectorFixture *fixture, ElectorRng *rng)
{
  static const char *const at_nodes[] = { "crash",   "crash", "crash",  "recover",  "recover",
                                          "recover", "pause", "resume", "campaign", "write" };
  static const char *const others[] = { "heal", "loss 25%", "loss 0%", "duplicate 10%", "cut 1>2", "partition 1,3|2" };
  guint n = fixture->config.n_nodes;
  guint64 choice = elector_rng_below (rng, G_N_ELEMENTS (at_nodes) + (n >= 3 ? G_N_ELEMENTS (others) : 0));

  if (choice < G_N_ELEMENTS (at_nodes))
    do_at_node (fixture, at_nodes[choice], n - (guint) elector_rng_below (rng, 1 + elector_rng_below (rng, n)));
  else
    elector_fixture_do (fixture, others[choice - G_N_ELEMENTS (at_nodes)]);
}

/* Crashed nodes stay down. */
static void
repair (ElectorFixture *fixture)
{
  elector_fixture_do (fixture, "heal");
  elector_fixture_do (fixture, "loss 0%");
  elector_fixture_do (fixture, "duplicate 0%");
  for (guint node = 1; node <= fixture->config.n_nodes; node++)
    do_at_node (fixture, "resume", node);
}

static ElectorNodeId
find_highest_up (const ElectorState *state)
{
  ElectorNodeId node = (ElectorNodeId) state->config->n_nodes;

  while (node > 0 && !elector_status_is_up (&elector_state_get_node (state, node)->status))
    node--;
  return node;
}

static guint64
count_election_messages (const ElectorState *state)
{
  guint64 n = 0;

  for (guint type = 0; type < state->config->protocol->messages.length; type++)
    n += (state->config->protocol->quiet_messages >> type & 1) == 0 ? state->sent[type] : 0;
  return n;
}

static char *
find_fault (ElectorFixture *fixture, guint64 messages_when_settled)
{
  const ElectorState *state = &fixture->state;
  ElectorNodeId agreed = elector_state_find_agreed (state);
  gboolean needs_quorum =
      state->config->protocol->promises[ELECTOR_PROPERTY_AGREEMENT].kind == ELECTOR_PROMISE_MAJORITY;
  gboolean has_quorum = elector_state_count_up (state) > state->config->n_nodes / 2;

  if (fixture->world.error != NULL || elector_fixture_count (fixture, ELECTOR_RECORD_ERROR, -1, 0) > 0)
    return g_strdup ("the program fails");
  if (agreed != ELECTOR_NO_NODE && count_election_messages (state) != messages_when_settled)
    return g_strdup ("election messages are sent after the settle time");
  if (!needs_quorum && agreed != find_highest_up (state))
    return g_strdup ("not all follow the highest live node");
  if (needs_quorum && (has_quorum ? agreed == ELECTOR_NO_NODE : state->n_leaders > 0))
    return g_strdup ("there is a quorum without a leader, or a leader without a quorum");
  return elector_fixture_find_broken_promise (fixture);
}

static void
play (const char *id, guint64 seed)
{
  g_autoptr (ElectorFixture) fixture = NULL;
  g_autofree char *fault = NULL;
  g_autofree char *trace = NULL;
  guint64 n_messages = 0;
  ElectorRng rng;

  elector_rng_seed (&rng, seed, 0);
  fixture = make_cluster (elector_registry_find_protocol (id), &rng, seed);
  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  for (guint i = 0; i < N_FAULTS; i++)
    {
      pass_time (fixture, elector_rng_range (&rng, (ElectorRange) { 0, 1500 * ELECTOR_MSEC }));
      add_fault (fixture, &rng);
    }
  repair (fixture);
  pass_time (fixture, elector_config_get_settle_time (&fixture->config));
  n_messages = count_election_messages (&fixture->state);
  pass_time (fixture, 3 * ELECTOR_SEC);
  fault = find_fault (fixture, n_messages);
  if (g_getenv ("ELECTOR_TEST_SEED") != NULL)
    {
      trace = elector_fixture_print (fixture, 0);
      g_printerr ("%s", trace);
    }
  if (fault != NULL)
    g_test_fail_printf ("%s: %s; repeat with ELECTOR_TEST_SEED=%" G_GUINT64_FORMAT, id, fault, seed);
}

static void
test_random_runs (gconstpointer id)
{
  guint64 first = get_number ("ELECTOR_TEST_SEED", 1);
  guint64 n_runs = get_number ("ELECTOR_TEST_RUNS", g_getenv ("ELECTOR_TEST_SEED") != NULL ? 1 : N_RUNS);

  for (guint64 seed = first; seed < first + n_runs && !g_test_failed (); seed++)
    play (id, seed);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_data_func ("/guarantees/ring-list", "ring-list", test_random_runs);
  g_test_add_data_func ("/guarantees/hirschberg-sinclair", "hirschberg-sinclair", test_random_runs);
  g_test_add_data_func ("/guarantees/zookeeper", "zookeeper", test_random_runs);
  return g_test_run ();
}
