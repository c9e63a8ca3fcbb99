/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/walk.h"

/* Rates are in percent. */
typedef struct
{
  ElectorExecution *execution;
  ElectorRng *rng;
  guint timer_rate;
  guint write_rate;
  guint crash_rate;
  guint transfer_rate;
  guint drop_rate;      /* of the messages that are chosen */
  guint duplicate_rate; /* likewise */
  guint recent_rate;    /* likewise: it is one of the newest */
  guint n_crashes;
  guint n_timeouts;
  ElectorNodeId last; /* the node of the last step */
} Walk;

#define N_RECENT 3

/* The bias of the multiplication is below one in a million for these small bounds. */
static guint
draw (Walk *self, guint bound)
{
  return (guint) ((elector_rng_next (self->rng) >> 32) * bound >> 32);
}

static gboolean
happens (Walk *self, guint percent)
{
  return percent > 0 && draw (self, 100) < percent;
}

#define PICK(self, ...) (((const guint[]) { __VA_ARGS__ })[draw (self, G_N_ELEMENTS (((guint[]) { __VA_ARGS__ })))])

static void
draw_rates (Walk *self)
{
  const ElectorPlan *plan = self->execution->plan;
  const ElectorProtocol *protocol = self->execution->setup.config.protocol;
  guint32 classes = plan->fault_classes;
  gboolean takes_writes = protocol->has_log || (plan->invariants & ELECTOR_PROPERTY_BIT (WRITES)) != 0;

  self->timer_rate = PICK (self, 5, 10, 20, 30);
  self->drop_rate = PICK (self, 0, 10, 30, 50);
  self->recent_rate = PICK (self, 0, 70, 90);
  self->duplicate_rate = PICK (self, 0, 0, 15);
  if (takes_writes && (classes & ELECTOR_FAULT_CLASS_BIT (WRITE)) != 0)
    self->write_rate = PICK (self, 0, 5, 10);
  if ((classes & ELECTOR_FAULT_CLASS_BIT (CRASH)) != 0)
    self->crash_rate = PICK (self, 0, 0, 3, 10);
  if (protocol->can_transfer && (classes & ELECTOR_FAULT_CLASS_BIT (TRANSFER)) != 0)
    self->transfer_rate = PICK (self, 0, 0, 0, 3);
}

static ElectorNodeId
draw_node (Walk *self)
{
  return (ElectorNodeId) (1 + draw (self, self->execution->setup.config.n_nodes));
}

static gboolean
inject (Walk *self, ElectorFaultKind kind, ElectorNodeId node)
{
  self->last = node;
  return elector_execution_inject (self->execution,
                                   &(ElectorFault) { .time = self->execution->world.time, .kind = kind, .node = node });
}

/* A node that is down recovers instead. */
static gboolean
fire_timer (Walk *self)
{
  const ElectorQuery *bounds = self->execution->plan->walk_bounds;
  const ElectorWorld *world = &self->execution->world;
  ElectorNodeId node = draw_node (self);
  guint running[ELECTOR_MAX_TIMERS];
  guint n_running = 0;

  if (!elector_execution_is_up (self->execution, node))
    return inject (self, ELECTOR_FAULT_RECOVER, node);
  for (guint timer = 0; timer < world->config.protocol->timers.length; timer++)
    if (world->nodes[node - 1].deadlines[timer] != ELECTOR_NEVER)
      running[n_running++] = timer;
  if (n_running == 0 || (bounds != NULL && bounds->max_timeouts > 0 && self->n_timeouts == bounds->max_timeouts))
    return FALSE;
  self->n_timeouts++;
  self->last = node;
  return elector_execution_tick (self->execution, node, running[draw (self, n_running)]);
}

/* What a node forgets matters most right after it has acted, and if it is back before the others go on. */
static gboolean
crash (Walk *self)
{
  const ElectorQuery *bounds = self->execution->plan->walk_bounds;
  ElectorNodeId node = self->last != ELECTOR_NO_NODE && happens (self, 50) ? self->last : draw_node (self);

  if (!elector_execution_is_up (self->execution, node))
    return inject (self, ELECTOR_FAULT_RECOVER, node);
  if (bounds != NULL && self->n_crashes == bounds->max_crashes)
    return FALSE;
  self->n_crashes++;
  inject (self, ELECTOR_FAULT_CRASH, node);
  if (happens (self, 80))
    inject (self, ELECTOR_FAULT_RECOVER, node);
  return TRUE;
}

static gboolean
make_write (Walk *self)
{
  guint n_nodes = self->execution->setup.config.n_nodes;
  guint first = draw (self, n_nodes);

  for (guint i = 0; i < n_nodes; i++)
    if (elector_status_leads (&self->execution->world.nodes[(first + i) % n_nodes].status))
      return inject (self, ELECTOR_FAULT_WRITE, (ElectorNodeId) ((first + i) % n_nodes + 1));
  return FALSE;
}

static gboolean
move_message (Walk *self)
{
  ElectorExecution *execution = self->execution;
  guint n = execution->in_flight->len;
  guint index = happens (self, self->recent_rate) ? n - 1 - draw (self, MIN (n, N_RECENT)) : draw (self, n);
  guint32 slot = g_array_index (execution->in_flight, ElectorSentMessage, index).slot;

  if (happens (self, self->drop_rate))
    return elector_execution_move_message (execution, (ElectorFault) { .kind = ELECTOR_FAULT_MESSAGE_DROP }, slot);
  if (happens (self, self->duplicate_rate))
    elector_execution_move_message (execution, (ElectorFault) { .kind = ELECTOR_FAULT_MESSAGE_DUPLICATE }, slot);
  self->last = execution->world.flights[slot].message.to;
  return elector_execution_move_message (execution, (ElectorFault) { .kind = ELECTOR_FAULT_MESSAGE_DELIVER }, slot);
}

/* Returns FALSE if what it has chosen cannot happen now. */
static gboolean
try_step (Walk *self)
{
  guint choice = draw (self, 100);

  if (choice < self->write_rate)
    return make_write (self);
  choice -= self->write_rate;
  if (choice < self->crash_rate)
    return crash (self);
  choice -= self->crash_rate;
  if (choice < self->transfer_rate)
    return inject (self, ELECTOR_FAULT_TRANSFER, draw_node (self));
  choice -= self->transfer_rate;
  if (choice < self->timer_rate || self->execution->in_flight->len == 0)
    return fire_timer (self);
  return move_message (self);
}

static gboolean
is_beyond_bounds (const Walk *self)
{
  const ElectorQuery *bounds = self->execution->plan->walk_bounds;

  return bounds != NULL && bounds->max_term > 0 && self->last != ELECTOR_NO_NODE
         && self->execution->world.nodes[self->last - 1].status.term > bounds->max_term;
}

void
elector_random_walk (ElectorExecution *execution, ElectorRng *rng)
{
  Walk self = { .execution = execution, .rng = rng };
  guint n_steps = 0;

  draw_rates (&self);
  elector_execution_inject (execution, &(ElectorFault) { .kind = ELECTOR_FAULT_HOLD, .on = TRUE });

  /* The number of attempts ends a walk in which nothing can happen any more. */
  for (guint i = 0; i < 4 * ELECTOR_WALK_STEPS && n_steps < ELECTOR_WALK_STEPS; i++)
    {
      if (elector_execution_has_ended (execution) || is_beyond_bounds (&self))
        return;
      elector_world_set_time (&execution->world, (n_steps + 1) * ELECTOR_EXPLORER_STEP_TIME);
      n_steps += try_step (&self);
    }
}
