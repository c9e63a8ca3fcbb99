/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/lease-faults.h"

#include "core/lease.h"
#include "core/stores.h"
#include "search/faults.h"

#define MAX_OUTAGES 4

/* Clocks stay within these rates, and use up at most this share of the margin, in percent. */
#define MIN_RATE 80
#define MAX_RATE 125
#define MARGIN_SHARE 95

/* What a lease is out of its rhythm for, as a part of its duration: about one or two retry periods. */
#define SHORT_PART 4

typedef enum
{
  OUTAGE_CUT,
  OUTAGE_CUT_ONE_WAY,
  OUTAGE_CRASH,
  OUTAGE_SHUTDOWN,
  OUTAGE_PAUSE,
  OUTAGE_SLOW_LINK,
  N_OUTAGES
} Outage;

static void
inject (ElectorExecution *execution, ElectorFault fault, ElectorTime time)
{
  fault.time = time;
  elector_execution_inject (execution, &fault);
}

/* Slows one clock down or speeds it up. Within a margin, drift excuses nothing, so it mostly stays there. */
static void
skew_clock (ElectorExecution *execution, ElectorRng *rng, const ElectorLease *lease)
{
  gboolean keeps_to_margin = lease->margin > 0 && elector_rng_below (rng, 4) > 0;
  ElectorTime room = keeps_to_margin ? lease->margin * MARGIN_SHARE / 100 : MAX (lease->duration, lease->hold);
  guint lowest = (guint) MAX ((100 * lease->hold + lease->hold + room - 1) / (lease->hold + room), MIN_RATE);
  guint highest = (guint) MIN (100 * lease->duration / MAX (lease->duration - room, 1), MAX_RATE);
  gboolean is_slow = elector_rng_below (rng, 2) == 0;
  guint percent = is_slow ? lowest : highest;
  guint node = 1 + (guint) elector_rng_below (rng, execution->setup.config.n_nodes);

  if (elector_rng_below (rng, 3) == 0)
    percent = lowest + (guint) elector_rng_below (rng, highest - lowest + 1);
  if (is_slow && elector_rng_below (rng, 2) == 0)
    node = elector_faults_find_leader (execution);
  inject (execution,
          (ElectorFault) { .kind = ELECTOR_FAULT_CLOCK, .node = (ElectorNodeId) node, .per_million = percent * 10000 },
          execution->world.time + 1);
}

/* If the stores are unknown, any node may be one. */
static ElectorNodeId
choose_store (const ElectorExecution *execution, ElectorRng *rng)
{
  const ElectorConfig *config = &execution->setup.config;
  ElectorNodeSet stores = elector_config_list_servers (config);

  if (stores.n == 0)
    return (ElectorNodeId) (1 + elector_rng_below (rng, config->n_nodes));
  return (ElectorNodeId) (elector_node_set_get_first (&stores) + elector_rng_below (rng, stores.n));
}

/* Mostly the holder. */
static ElectorNodeId
choose_victim (const ElectorExecution *execution, ElectorRng *rng)
{
  guint64 choice = elector_rng_below (rng, 6);

  if (choice < 4)
    return (ElectorNodeId) elector_faults_find_leader (execution);
  if (choice == 4)
    return choose_store (execution, rng);
  return (ElectorNodeId) (1 + elector_rng_below (rng, execution->setup.config.n_nodes));
}

static ElectorFault
draw_link_outage (ElectorRng *rng, Outage outage, ElectorNodeId node, ElectorNodeId store, const ElectorLease *lease)
{
  gboolean is_request = elector_rng_below (rng, outage == OUTAGE_SLOW_LINK ? 3 : 2) == 0;
  ElectorFault link = { .kind = ELECTOR_FAULT_CUT,
                        .node = is_request ? node : store,
                        .peer = is_request ? store : node,
                        .one_way = outage != OUTAGE_CUT };
  ElectorTime longest_answer = lease->needs_timely_answers ? MAX (lease->margin, ELECTOR_SEC) : lease->duration;

  if (outage != OUTAGE_SLOW_LINK)
    return link;

  /* A slow message excuses nothing, unless it is an answer to a lock that needs timely ones. */
  link.kind = ELECTOR_FAULT_DELAY;
  link.delay.low = link.delay.high =
      elector_faults_draw_duration (rng, is_request ? 2 * lease->duration : longest_answer);
  return link;
}

static ElectorFault
draw_outage (const ElectorExecution *execution, ElectorRng *rng, const ElectorLease *lease)
{
  static const guint weights[N_OUTAGES] = { 4, 3, 3, 1, 5, 5 };
  ElectorNodeId node = choose_victim (execution, rng);
  ElectorNodeId store = choose_store (execution, rng);
  Outage outage = (Outage) elector_draw_weighted (rng, weights, N_OUTAGES);
  ElectorFault fault = { .kind = ELECTOR_FAULT_CRASH, .node = node };

  if (outage == OUTAGE_SHUTDOWN)
    fault.kind = ELECTOR_FAULT_SHUTDOWN;
  else if (outage == OUTAGE_PAUSE)
    fault.kind = ELECTOR_FAULT_PAUSE;
  else if (outage != OUTAGE_CRASH && node != store)
    fault = draw_link_outage (rng, outage, node, store, lease);
  return fault;
}

/* Returns a short time, one in which the holder may give up before its lease expires, or one in which the lease can
 * pass to another node. */
static ElectorTime
draw_length (ElectorRng *rng, const ElectorLease *lease)
{
  guint64 choice = elector_rng_below (rng, 5);

  if (choice == 0)
    return elector_faults_draw_duration (rng, lease->duration / 2);
  if (choice < 3)
    return lease->duration / 2 + elector_faults_draw_duration (rng, lease->duration / 2);
  return lease->duration + elector_faults_draw_duration (rng, lease->duration);
}

/* A handover is due only in a calm cluster. */
static void
shut_holder_down (ElectorExecution *execution, ElectorRng *rng, const ElectorLease *lease)
{
  elector_execution_run_to (execution, execution->world.time + elector_faults_draw_duration (rng, lease->duration));
  inject (
      execution,
      (ElectorFault) { .kind = ELECTOR_FAULT_SHUTDOWN, .node = (ElectorNodeId) elector_faults_find_leader (execution) },
      execution->world.time + 1);
  elector_execution_run_to (execution, execution->world.time + lease->handover_time);
}

/* A link that is slow in one direction soon fails in the other, while late messages are still in flight. */
static void
cut_reverse_link (ElectorExecution *execution, ElectorRng *rng, const ElectorFault *slow, ElectorFault *end)
{
  ElectorFault cut = { .kind = ELECTOR_FAULT_CUT, .node = slow->peer, .peer = slow->node, .one_way = TRUE };

  inject (execution, cut, execution->world.time + 1 + elector_faults_draw_duration (rng, slow->delay.high));
  *end = elector_fault_make_undo (&cut, &execution->setup.network);
}

static guint
count_holders (const ElectorExecution *execution)
{
  ElectorTopology topology = elector_world_get_topology (&execution->world);

  return elector_topology_list_leaders (&topology).n;
}

void
elector_lease_faults_run (ElectorExecution *execution, ElectorRng *rng)
{
  ElectorLease lease = elector_config_get_lease (&execution->setup.config);
  guint64 n_outages = 1 + elector_rng_below (rng, MAX_OUTAGES);
  ElectorFault pending[2 * MAX_OUTAGES];
  guint n_pending = 0;
  ElectorFault outage;

  elector_faults_await_successor (execution, ELECTOR_NO_NODE);
  if (lease.handover_time > 0 && elector_rng_below (rng, 8) == 0)
    {
      shut_holder_down (execution, rng, &lease);
      return;
    }
  if (elector_rng_below (rng, 2) == 0)
    skew_clock (execution, rng, &lease);
  for (guint i = 0; i < n_outages && !elector_execution_has_ended (execution); i++)
    {
      ElectorTime gap = lease.duration / (elector_rng_below (rng, 2) == 0 ? SHORT_PART : 10 * SHORT_PART);

      /* An outage that returns within a round trip comes between two calls of one operation. */
      if (i > 0 && elector_rng_below (rng, 3) == 0)
        gap = 2 * execution->setup.network.delay.low;
      else
        outage = draw_outage (execution, rng, &lease);
      elector_execution_run_to (execution, execution->world.time + elector_faults_draw_duration (rng, gap));
      inject (execution, outage, execution->world.time + 1);
      if (outage.kind == ELECTOR_FAULT_DELAY && elector_rng_below (rng, 3) > 0)
        cut_reverse_link (execution, rng, &outage, &pending[n_pending++]);
      elector_execution_run_to (execution, execution->world.time + draw_length (rng, &lease));
      if (elector_rng_below (rng, 4) == 0)
        pending[n_pending++] = elector_fault_make_undo (&outage, &execution->setup.network);
      else
        inject (execution, elector_fault_make_undo (&outage, &execution->setup.network), execution->world.time + 1);
    }

  /* The first outage that has not ended may stay, so that another node must take over. */
  for (guint i = elector_rng_below (rng, 2) == 0; i < n_pending; i++)
    inject (execution, pending[i], execution->world.time + 1);
  elector_execution_run_to (execution, execution->world.time + lease.duration / SHORT_PART);

  /* No holder, or two that are still excused, may become a violation. With a slow clock, that takes longer. */
  if (elector_rng_below (rng, 3) == 0 || count_holders (execution) != 1)
    elector_execution_finish (execution, execution->within * (100 - MIN_RATE) / MIN_RATE);
}
