/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A waiter has to find out who holds the lock when it joins, when it reconnects, and when another waiter gets the lock.
 * For each of these, a probe notes when its requests arrive. One run for each request then frees the lock one message
 * delay later. All delays are equal, so that is before any request that follows from the answer.
 *
 * Only that waiter is left in the end, because another one would take the lock and hide that it is stuck. */

#include "search/lock-gaps.h"

#include "core/lease.h"
#include "search/faults.h"
#include "search/setups.h"

#define MAX_REQUESTS 16

typedef struct
{
  ElectorExecution *failure;
  ElectorTime delay;
  ElectorTime duration;                             /* of the lease */
  ElectorNodeId candidates[ELECTOR_PLAN_MAX_NODES]; /* in the order in which they get the lock */
  guint n_candidates;
} Search;

typedef struct
{
  ElectorTime times[MAX_REQUESTS];
  guint n;
} Arrivals;

/* A time that has passed means at once. */
static void
inject (ElectorExecution *execution, ElectorFaultKind kind, ElectorNodeId node, ElectorTime time)
{
  if (node != ELECTOR_NO_NODE)
    elector_execution_inject (
        execution, &(ElectorFault) { .time = MAX (time, execution->world.time + 1), .kind = kind, .node = node });
}

static ElectorNodeId
find_holder (const ElectorExecution *execution)
{
  ElectorTopology topology = elector_world_get_topology (&execution->world);

  return elector_topology_find_first_leader (&topology);
}

/* Returns the next holder, or 0 if one is overdue. */
static ElectorNodeId
await_holder (ElectorExecution *execution)
{
  ElectorTime until = elector_execution_get_deadline (execution) + execution->within / 3;

  while (find_holder (execution) == ELECTOR_NO_NODE)
    if (!elector_execution_step (execution, until))
      {
        elector_execution_run_to (execution, MAX (until, execution->world.time));
        break;
      }
  return elector_execution_has_ended (execution) ? ELECTOR_NO_NODE : find_holder (execution);
}

/* Takes over a run that has had its last fault. */
static void
finish (Search *self, ElectorExecution *execution)
{
  await_holder (execution);
  execution->effort->n_runs += !elector_execution_has_ended (execution);
  if (self->failure == NULL && elector_execution_is_final (execution))
    self->failure = execution;
  else
    elector_execution_free (execution);
}

/* A program need not declare its stores, so the candidates are found by crashing one holder after the other. */
static void
find_candidates (Search *self, const ElectorExecution *boot)
{
  ElectorExecution *probe = elector_execution_fork (boot);

  for (self->n_candidates = 0; await_holder (probe) != ELECTOR_NO_NODE; self->n_candidates++)
    {
      self->candidates[self->n_candidates] = find_holder (probe);
      inject (probe, ELECTOR_FAULT_CRASH, find_holder (probe), 0);
    }
  finish (self, probe);
}

/* Returns a run with only the first n candidates, in which the sessions of the others have expired. */
static ElectorExecution *
keep_candidates (const Search *self, const ElectorExecution *boot, guint n)
{
  ElectorExecution *execution = elector_execution_fork (boot);

  for (guint i = n; i < self->n_candidates; i++)
    inject (execution, ELECTOR_FAULT_CRASH, self->candidates[i], 0);
  await_holder (execution);
  elector_execution_run_to (execution, execution->world.time + self->duration + self->duration / 4);
  return execution;
}

/* Lists when a node's messages will arrive, for one lease duration. Those that arrive together count once. */
static Arrivals
list_arrivals (const Search *self, const ElectorExecution *from, ElectorNodeId sender)
{
  g_autoptr (ElectorExecution) probe = elector_execution_fork (from);
  ElectorTime last = from->world.time;
  Arrivals arrivals = { 0 };

  do
    for (guint slot = 0; slot < probe->world.n_flights && arrivals.n < MAX_REQUESTS; slot++)
      {
        const ElectorFlight *flight = &probe->world.flights[slot];

        if (flight->order != 0 && flight->message.from == sender && flight->due > last)
          arrivals.times[arrivals.n++] = last = flight->due;
      }
  while (arrivals.n < MAX_REQUESTS && elector_execution_step (probe, from->world.time + self->duration));
  return arrivals;
}

/* The holder shuts down just as a request arrives, and its release takes one delay. */
static void
try_releases (Search *self, const ElectorExecution *from, ElectorNodeId holder, ElectorNodeId waiter)
{
  Arrivals arrivals = list_arrivals (self, from, waiter);

  for (guint i = 0; i < arrivals.n && self->failure == NULL; i++)
    {
      ElectorExecution *execution = elector_execution_fork (from);

      inject (execution, ELECTOR_FAULT_SHUTDOWN, holder, arrivals.times[i]);
      finish (self, execution);
    }
}

static gboolean
is_named_owner (const ElectorExecution *execution, ElectorNodeId node)
{
  for (guint i = 0; i < execution->setup.config.n_nodes; i++)
    if (elector_execution_is_up (execution, i + 1) && execution->world.nodes[i].status.leader == node)
      return TRUE;
  return FALSE;
}

/* Crashes the holder as a renewal arrives. Returns when the lock will expire: when the stores stop naming it as the
 * owner or, if they do not show that, after one lease duration. */
static ElectorTime
crash_holder (const Search *self, ElectorExecution *execution, ElectorNodeId holder)
{
  g_autoptr (ElectorExecution) probe = NULL;

  inject (execution, ELECTOR_FAULT_CRASH, holder, list_arrivals (self, execution, holder).times[0]);
  probe = elector_execution_fork (execution);
  while (is_named_owner (probe, holder) && elector_execution_step (probe, elector_execution_get_deadline (probe)))
    if (!is_named_owner (probe, holder))
      return probe->world.time;
  return execution->world.time + self->duration;
}

/* An expiry cannot be moved, so the waiter joins at the right time before it. */
static void
try_joining (Search *self, const ElectorExecution *boot)
{
  g_autoptr (ElectorExecution) alone = keep_candidates (self, boot, 1);
  g_autoptr (ElectorExecution) joined = elector_execution_fork (alone);
  ElectorNodeId waiter = self->candidates[1];
  ElectorTime expiry = crash_holder (self, alone, self->candidates[0]);
  Arrivals arrivals;

  inject (joined, ELECTOR_FAULT_RECOVER, waiter, 0);
  if (boot->setup.config.protocol->handles_shutdown)
    try_releases (self, joined, self->candidates[0], waiter);
  arrivals = list_arrivals (self, joined, waiter);
  for (guint i = 0; i < arrivals.n && self->failure == NULL; i++)
    {
      ElectorExecution *execution = elector_execution_fork (alone);

      inject (execution, ELECTOR_FAULT_RECOVER, waiter,
              expiry - self->delay - (arrivals.times[i] - joined->world.time));
      finish (self, execution);
    }
}

/* The waiter is cut off for long enough to notice, but may keep its session. */
static void
try_reconnecting (Search *self, const ElectorExecution *boot)
{
  g_autoptr (ElectorExecution) execution = keep_candidates (self, boot, 2);
  ElectorFault heal = { .time = execution->world.time + 1 + 2 * self->duration / 3, .kind = ELECTOR_FAULT_HEAL };

  elector_faults_isolate (execution, 1U << self->candidates[1], execution->world.time + 1);
  elector_execution_inject (execution, &heal);
  try_releases (self, execution, self->candidates[0], self->candidates[1]);
}

/* The lock passes to one of two waiters, which releases it while the other one looks again. */
static void
try_handover (Search *self, const ElectorExecution *boot)
{
  g_autoptr (ElectorExecution) execution = keep_candidates (self, boot, 3);
  g_autoptr (ElectorExecution) probe = NULL;
  ElectorNodeId successor = ELECTOR_NO_NODE;

  inject (execution, ELECTOR_FAULT_SHUTDOWN, self->candidates[0], 0);
  probe = elector_execution_fork (execution);
  successor = await_holder (probe);
  try_releases (self, execution, successor, self->candidates[successor == self->candidates[1] ? 2 : 1]);
}

ElectorExecution *
elector_lock_gaps_try (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort)
{
  gboolean can_release = plan->config.protocol->handles_shutdown;
  guint n_needed = can_release ? 3 : 2;
  Search self = { .delay = plan->network.delay.high };

  if (plan->fault_classes != ELECTOR_ALL_FAULT_CLASSES || (plan->schedules >> ELECTOR_SCHEDULE_DOUBLE & 1) == 0)
    return NULL;
  self.duration = elector_config_get_lease (&plan->config).duration;

  /* Each case runs in the smallest cluster that has enough candidates. */
  for (guint n = plan->min_nodes; n <= plan->max_nodes && self.n_candidates < n_needed && self.failure == NULL; n++)
    {
      g_autoptr (ElectorExecution) boot = elector_setups_boot (plan, n, ELECTOR_SETUP_EQUAL_DELAYS, criteria, effort);
      gboolean had_waiter = self.n_candidates >= 2;

      find_candidates (&self, boot);
      if (self.failure == NULL && self.n_candidates >= 2 && !had_waiter)
        try_joining (&self, boot);
      if (self.failure == NULL && self.n_candidates >= 2 && !had_waiter && can_release)
        try_reconnecting (&self, boot);
      if (self.failure == NULL && self.n_candidates >= 3 && can_release)
        try_handover (&self, boot);
    }
  return self.failure;
}
