/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The questions of core/topology.h and core/leadership.h, against their definitions and against real writes. */

#include "run-fixture.h"

#include "core/leadership.h"
#include "outlook/header.h"

#define MAX_NODES 7
#define UNTIL (8 * ELECTOR_SEC)

typedef struct
{
  ElectorStatus status;
  guint32 values[ELECTOR_MAX_VALUES];
} Node;

/* --- Links --- */

/* A random network, and beside it a plain table of the directions that pass messages. */
typedef struct
{
  ElectorConfig config;
  ElectorNetwork network;
  Node nodes[MAX_NODES];
  gboolean passes[MAX_NODES + 1][MAX_NODES + 1];
} Cluster;

static void
break_link (Cluster *self, guint from, guint to, gboolean by_loss)
{
  elector_network_fold (&self->network, &(ElectorRecord) { .kind = by_loss ? ELECTOR_RECORD_LOSS : ELECTOR_RECORD_CUT,
                                                           .node = (ElectorNodeId) from,
                                                           .peer = (ElectorNodeId) to,
                                                           .a = ELECTOR_PER_MILLION });
  self->passes[from][to] = FALSE;
}

/* Half of the clusters get broken links that add up to a partition, so that both kinds of network are common. */
static void
cluster_init (Cluster *self, ElectorRng *rng)
{
  static const ElectorProtocol protocol = { 0 };
  guint n = 1 + (guint) elector_rng_below (rng, MAX_NODES);
  gboolean is_clean = elector_rng_below (rng, 2) == 0;
  gboolean has_loss = elector_rng_below (rng, 2) == 0;
  gboolean begins_lossy = has_loss && elector_rng_below (rng, 2) == 0;
  guint64 n_groups = 1 + elector_rng_below (rng, 2);
  guint64 sides = elector_rng_below (rng, 2 << n);

  *self = (Cluster) { .config = { .protocol = &protocol, .n_nodes = n } };
  elector_network_init (&self->network, &(ElectorNetworkConfig) { .loss = begins_lossy ? ELECTOR_PER_MILLION : 0 }, n);
  for (guint node = 1; node <= n; node++)
    {
      elector_network_fold (&self->network, &(ElectorRecord) { .kind = ELECTOR_RECORD_GROUP,
                                                               .node = node,
                                                               .a = (guint32) elector_rng_below (rng, n_groups) });
      if (elector_rng_below (rng, 5) == 0)
        self->nodes[node - 1].status.condition = ELECTOR_CONDITION_CRASHED;
    }
  for (guint from = 1; from <= n; from++)
    for (guint to = 1; to <= n; to++)
      {
        self->passes[from][to] = self->network.groups[from - 1] == self->network.groups[to - 1];
        if (from != to && begins_lossy && elector_rng_below (rng, 8) == 0 && !is_clean)
          {
            self->passes[from][to] = FALSE;
            continue;
          }
        if (from != to && begins_lossy)
          elector_network_fold (&self->network,
                                &(ElectorRecord) { .kind = ELECTOR_RECORD_LOSS, .node = from, .peer = to, .a = 0 });
        if (from != to && (is_clean ? ((sides >> from ^ sides >> to) & 1) != 0 : elector_rng_below (rng, 6) == 0))
          break_link (self, from, to, has_loss && elector_rng_below (rng, 2) == 0);
      }
}

static guint
count_reach (const Cluster *self, guint node)
{
  guint n = 0;

  for (guint other = 1; other <= self->config.n_nodes; other++)
    n += self->passes[node][other] && self->passes[other][node] && elector_status_is_up (&self->nodes[node - 1].status)
         && elector_status_is_up (&self->nodes[other - 1].status);
  return n;
}

/* The links form a partition exactly if they are symmetric and transitive. */
static gboolean
is_equivalence (const Cluster *self)
{
  for (guint a = 1; a <= self->config.n_nodes; a++)
    for (guint b = 1; b <= self->config.n_nodes; b++)
      for (guint c = 1; c <= self->config.n_nodes && self->passes[a][b]; c++)
        if (!self->passes[b][a] || (self->passes[b][c] && !self->passes[a][c]))
          return FALSE;
  return TRUE;
}

static void
test_links (void)
{
  guint n_partial = 0;
  ElectorRng rng;

  elector_rng_seed (&rng, 1, 0);
  for (guint i = 0; i < 5000; i++)
    {
      Cluster cluster;
      ElectorTopology topology;
      ElectorNodeSet majority;
      ElectorNodeSet side;
      guint16 reaches[MAX_NODES];
      guint best = 0;

      cluster_init (&cluster, &rng);
      topology = ELECTOR_TOPOLOGY (&cluster.config, &cluster.network, cluster.nodes);
      majority = elector_topology_list_majority (&topology);
      side = elector_topology_list_majority_side (&topology);
      best = elector_topology_count_reaches (&topology, reaches);
      g_assert_cmpint (elector_topology_is_partially_connected (&topology), ==, !is_equivalence (&cluster));
      n_partial += !is_equivalence (&cluster);
      for (guint node = 1; node <= cluster.config.n_nodes; node++)
        {
          guint reach = count_reach (&cluster, node);
          gboolean has_majority = 2 * reach > cluster.config.n_nodes;

          g_assert_cmpuint (reaches[node - 1], ==, reach);
          g_assert_cmpuint (reaches[best - 1], >=, reach);
          g_assert_cmpuint (elector_topology_count_reach (&topology, node), ==, reach);
          g_assert_cmpint (elector_topology_reaches_majority (&topology, node), ==, has_majority);
          g_assert_cmpint (elector_node_set_has (&majority, node), ==, has_majority);
          if (reach > 0 && is_equivalence (&cluster))
            g_assert_cmpint (elector_node_set_has (&side, node), ==, has_majority);
        }
      elector_network_clear (&cluster.network);
    }
  g_assert_cmpuint (n_partial, >, 1000);
  g_assert_cmpuint (n_partial, <, 4000);
}

/* --- Who can commit --- */

/* What becomes of a write that a leader gets now, if no further fault happens. */
typedef struct
{
  ElectorNodeId leader;
  guint32 term;
  guint32 write;
  gboolean is_committed; /* by that leader, in that term */
  gboolean is_overtaken; /* A new election has begun. */
} Probe;

static guint32
watch_probe (ElectorRecord *record, gpointer user_data)
{
  Probe *self = user_data;

  if (record->kind == ELECTOR_RECORD_WRITE)
    self->write = record->a;
  self->is_committed |= record->kind == ELECTOR_RECORD_ACCEPT && record->a == self->write
                        && record->node == self->leader && record->c == self->term;
  self->is_overtaken |= record->kind == ELECTOR_RECORD_TERM && record->c > self->term;
  return 0;
}

static Probe
probe (const ElectorWorld *world, ElectorNodeId leader)
{
  Probe result = { leader, world->nodes[leader - 1].status.term };
  ElectorWorld fork;

  elector_world_copy (&fork, world);
  elector_world_schedule (&fork, NULL, 0);
  fork.sink = watch_probe;
  fork.sink_data = &result;
  elector_world_apply (&fork, &(ElectorFault) { .time = fork.time, .kind = ELECTOR_FAULT_WRITE, .node = leader });
  while (!result.is_committed && elector_world_step (&fork, world->time + 3 * ELECTOR_SEC))
    continue;
  elector_world_clear (&fork);
  return result;
}

typedef struct
{
  guint n_committed;
  guint n_cut_off;
  guint n_left_behind;
} Tally;

static void
check_leaders (ElectorRun *run, Tally *tally)
{
  const ElectorWorld *world = elector_run_get_world (run);
  const ElectorState *state = elector_trace_get_end (elector_run_get_trace (run));
  ElectorTopology topology = elector_world_get_topology (world);
  g_autofree char *headline = elector_state_format_headline (state);
  gboolean has_committer = FALSE;

  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_topology_leads (&topology, node))
      {
        Probe result = probe (world, node);

        if (elector_topology_can_commit (&topology, node))
          {
            g_assert_true (result.is_committed || result.is_overtaken);
            tally->n_committed += result.is_committed;
            has_committer = TRUE;
            continue;
          }
        g_assert_false (result.is_committed);
        if (elector_topology_reaches_write_quorum (&topology, node))
          tally->n_left_behind++;
        else
          tally->n_cut_off++;
      }
  g_assert_cmpint (g_regex_match_simple ("^Node \\d is in charge", headline, 0, 0), ==, has_committer);
}

/* A leader commits a real write only if it is said to be able to, and the headline names exactly such a leader. */
static void
test_commits (void)
{
  Tally tally = { 0 };

  for (guint64 seed = 1; seed <= 60; seed++)
    {
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random_of ("raft", seed, 3 + seed % 3, UNTIL);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);

      g_test_message ("seed %" G_GUINT64_FORMAT, seed);
      for (guint i = 0; elector_run_step (run, UNTIL); i++)
        if (i % 8 == 0)
          check_leaders (run, &tally);
    }
  g_assert_cmpuint (tally.n_committed, >, 100);
  g_assert_cmpuint (tally.n_cut_off, >, 20);
  g_assert_cmpuint (tally.n_left_behind, >, 5);
}

/* --- Several leaders --- */

static void
test_several_leaders (void)
{
  ElectorProtocol protocol = { .has_log = TRUE };
  ElectorConfig config = { .protocol = &protocol, .n_nodes = 5 };
  Node nodes[] = {
    { { .term = 1, .leader = 1, .role = ELECTOR_ROLE_LEADER } },
    { { .term = 2, .leader = 2, .role = ELECTOR_ROLE_LEADER } },
    { { .term = 2, .leader = 3, .role = ELECTOR_ROLE_LEADER } },
    { { .term = 3, .leader = 4, .role = ELECTOR_ROLE_LEADER, .condition = ELECTOR_CONDITION_PAUSED, .is_stalled = 1 } },
    { { .term = 9 } },
  };
  ElectorTopology topology = ELECTOR_TOPOLOGY (&config, NULL, nodes);

  g_assert_cmpuint (elector_topology_find_first_leader (&topology), ==, 1);
  g_assert_cmpuint (elector_topology_find_newest_leader (&topology), ==, 2);
  g_assert_cmpuint (elector_topology_find_fault_leader (&topology, ELECTOR_NO_NODE), ==, 3);
  g_assert_cmpuint (elector_topology_find_agreed (&topology), ==, ELECTOR_NO_NODE);
  g_assert_cmphex (elector_topology_list_current_leaders (&topology).bits[0], ==, 1 << 2 | 1 << 3);
  topology.ignores_stalls = TRUE;
  g_assert_cmphex (elector_topology_list_current_leaders (&topology).bits[0], ==, 1 << 4);

  /* Without a log, each leader accepts writes alone. */
  protocol.has_log = FALSE;
  g_assert_cmpuint (elector_topology_list_current_leaders (&topology).n, ==, 4);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/leadership/links", test_links);
  g_test_add_func ("/leadership/commits", test_commits);
  g_test_add_func ("/leadership/several-leaders", test_several_leaders);
  return g_test_run ();
}
