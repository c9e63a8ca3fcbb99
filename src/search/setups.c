/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/setups.h"

#include "core/node-ids.h"

/* Every step must be computed again for other ids, so with faults only clusters up to this size get all layouts. */
#define MAX_NODES_WITH_ALL_LAYOUTS 4

#define RUN_SEEDS 1000000

typedef enum
{
  LAYOUT_SCATTERED, /* Ids of different lengths, from 0, in random ring order. */
  LAYOUT_PLAIN,     /* 1 to n. */
  LAYOUT_LARGE,     /* Large ids that descend along the ring. */
  N_LAYOUTS
} Layout;

typedef enum
{
  DELAYS_RANDOM, /* Each message draws its own delay, so messages overtake each other. */
  DELAYS_SLOWEST,
  DELAYS_BY_LINK, /* Each direction of each link is at one extreme. */
  DELAYS_FASTEST,
  DELAYS_RACING, /* Each step of an election sends at one extreme. */
} Delays;

/* The length of this cycle is coprime to N_LAYOUTS. */
static const Delays delay_cycle[] = {
  DELAYS_RANDOM,  DELAYS_SLOWEST, DELAYS_BY_LINK, DELAYS_RANDOM,
  DELAYS_FASTEST, DELAYS_BY_LINK, DELAYS_RACING,  DELAYS_BY_LINK,
};
G_STATIC_ASSERT (G_N_ELEMENTS (delay_cycle) * N_LAYOUTS == ELECTOR_SETUPS_CYCLE);

static void
scatter_ids (guint32 *ids, guint n_nodes, ElectorRng *rng)
{
  /* The second id sorts after the third as text. */
  for (guint i = 0; i < n_nodes; i++)
    if (i < 3)
      ids[i] = i == 0 ? 0 : (i == 1 ? 5 : 10) + (guint32) elector_rng_below (rng, 5);
    else
      ids[i] = ids[i - 1] + 1 + (guint32) elector_rng_below (rng, 40);
  for (guint i = n_nodes; i > 1; i--)
    {
      guint other = (guint) elector_rng_below (rng, i);
      guint32 id = ids[i - 1];

      ids[i - 1] = ids[other];
      ids[other] = id;
    }
}

static void
choose_ids (ElectorConfig *config, const ElectorPlan *plan, guint index)
{
  guint n_nodes = config->n_nodes;
  gboolean has_all = n_nodes <= MAX_NODES_WITH_ALL_LAYOUTS || plan->schedules == 1U << ELECTOR_SCHEDULE_NONE;
  Layout layout = has_all ? (Layout) (index % N_LAYOUTS) : LAYOUT_SCATTERED;
  guint32 ids[ELECTOR_PLAN_MAX_NODES] = { 0 };
  ElectorRng rng;

  elector_rng_seed (&rng, plan->seed, n_nodes);
  if (layout == LAYOUT_PLAIN)
    return;
  if (layout == LAYOUT_SCATTERED)
    scatter_ids (ids, n_nodes, &rng);
  else
    for (guint i = 0; i < n_nodes; i++)
      ids[i] = i == 0 ? ELECTOR_MAX_ID : ids[i - 1] - 1 - (guint32) elector_rng_below (&rng, 50000);
  elector_config_set_ids (config, ids, n_nodes);
}

static void
slow_down_links (ElectorExecution *execution, ElectorTime delay, ElectorRng *rng)
{
  guint n_nodes = execution->setup.config.n_nodes;
  ElectorFault fault = { .kind = ELECTOR_FAULT_DELAY, .one_way = TRUE, .delay = { delay, delay } };

  for (fault.node = 1; fault.node <= n_nodes; fault.node++)
    for (fault.peer = 1; fault.peer <= n_nodes; fault.peer++)
      if (fault.node != fault.peer && elector_rng_below (rng, 2) == 0)
        elector_execution_inject (execution, &fault);
}

void
elector_setups_resize (ElectorConfig *config, guint n_nodes)
{
  if (n_nodes != config->n_nodes)
    elector_config_resize (config, n_nodes);
}

void
elector_setups_start_client (ElectorExecution *execution)
{
  ElectorTime interval = execution->plan->write_interval;
  ElectorFault writes = { .time = execution->world.time,
                          .kind = ELECTOR_FAULT_WRITES,
                          .delay = { interval, interval } };

  if (interval > 0)
    elector_execution_inject (execution, &writes);
}

ElectorExecution *
elector_setups_boot (const ElectorPlan *plan, guint n_nodes, guint index, guint32 criteria, ElectorEffort *effort)
{
  Delays delays = delay_cycle[index % G_N_ELEMENTS (delay_cycle)];
  ElectorSetup setup = { .config = plan->config, .network = plan->network, .criteria = criteria };
  ElectorExecution *execution = NULL;
  ElectorRng rng;

  elector_rng_seed (&rng, plan->seed, (guint64) (index + 1) << 8 | n_nodes);
  setup.seed = 1 + elector_rng_below (&rng, RUN_SEEDS);
  elector_setups_resize (&setup.config, n_nodes);
  if (plan->varies_ids)
    choose_ids (&setup.config, plan, index);
  if (delays == DELAYS_SLOWEST)
    setup.network.delay.low = plan->network.delay.high;
  else if (delays != DELAYS_RANDOM && delays != DELAYS_RACING)
    setup.network.delay.high = plan->network.delay.low;
  execution = elector_execution_new (plan, &setup, effort, ELECTOR_EXECUTION_KEEPS_FAULTS);
  if (delays == DELAYS_BY_LINK)
    slow_down_links (execution, plan->network.delay.high, &rng);
  if (delays == DELAYS_RACING)
    elector_execution_race (execution, elector_rng_next (&rng));
  elector_setups_start_client (execution);
  return execution;
}
