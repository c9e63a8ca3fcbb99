/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The fault "stall": a node is paused for a fixed time, again and again, with exponential gaps in between. Each node
 * has a generator for this alone, so the times depend only on the seed: not on the algorithm, or on other faults. A
 * stall that comes while its node is down or paused has no effect. */

#include "sim/world-private.h"

/* Beyond the streams of the network, the nodes and an experiment. */
#define FIRST_STREAM (2 * ELECTOR_MAX_NODES)

/* Returns time * fraction / 2^32, rounded down, without overflow. */
static ElectorTime
scale (ElectorTime time, guint32 fraction)
{
  return (time >> 32) * fraction + (ElectorTime) ((guint64) (guint32) time * fraction >> 32);
}

/* Von Neumann's method, which needs no floating point and so gives the same result on every machine: a fraction is
 * accepted if it begins a descending run of odd length, and each rejection adds one whole mean. */
static ElectorTime
draw_exponential (ElectorRng *rng, ElectorTime mean)
{
  for (ElectorTime whole = 0;; whole += mean)
    {
      guint64 fraction = elector_rng_next (rng);
      guint64 last = fraction;
      gboolean is_odd = TRUE;

      for (guint64 next = elector_rng_next (rng); next < last; next = elector_rng_next (rng))
        {
          last = next;
          is_odd = !is_odd;
        }
      if (is_odd)
        return whole + scale (mean, (guint32) (fraction >> 32));
    }
}

static void
queue_event (ElectorWorld *self, ElectorNodeId node, gboolean ends, ElectorTime wait)
{
  ElectorStaller *staller = &self->stallers[node - 1];

  staller->ends_next = ends;
  staller->order =
      elector_queue_push (&self->queue, self->time + wait, ELECTOR_PRIORITY_TIMER, node, ELECTOR_SLOT_OF_STALLS);
}

static void
queue_beginning (ElectorWorld *self, ElectorNodeId node)
{
  ElectorStaller *staller = &self->stallers[node - 1];
  ElectorStalls stalls = staller->stalls;

  if (stalls.duration > 0)
    queue_event (self, node, FALSE, draw_exponential (&staller->rng, stalls.interval - stalls.duration));
}

/* Returns whether the stall has an effect. */
static gboolean
begin_stall (ElectorWorld *self, ElectorNodeId node, ElectorTime duration)
{
  queue_event (self, node, TRUE, duration);
  if (!elector_status_is_up (&self->nodes[node - 1].status))
    return FALSE;
  self->stallers[node - 1].last = (ElectorRange) { self->time, self->time + duration };
  elector_world_change_status (
      self, &(ElectorRecord) { .kind = ELECTOR_RECORD_PAUSE, .node = node, .code = ELECTOR_RECORD_STALLED });
  return TRUE;
}

/* Returns whether a stall has begun or ended. The event may be stale. */
gboolean
elector_world_wake_staller (ElectorWorld *self, const ElectorEvent *event)
{
  const ElectorStaller *staller = &self->stallers[event->node - 1];

  if (event->order != staller->order)
    return FALSE;
  if (!staller->ends_next)
    return begin_stall (self, event->node, staller->stalls.duration);
  queue_beginning (self, event->node);
  if (!self->nodes[event->node - 1].status.is_stalled)
    return FALSE;
  elector_world_resume (
      self, &(ElectorRecord) { .kind = ELECTOR_RECORD_RESUME, .node = event->node, .code = ELECTOR_RECORD_STALLED });
  return TRUE;
}

/* Lets no further stall begin by itself. Those in progress last as long as they were going to. It emits no record. */
void
elector_world_suspend_stalls (ElectorWorld *self)
{
  for (guint i = 0; self->stallers != NULL && i < self->config.n_nodes; i++)
    {
      self->stallers[i].stalls = (ElectorStalls) { 0 };
      if (!self->nodes[i].status.is_stalled)
        self->stallers[i].order = 0;
    }
}

/* Begins one stall now, in a world whose stalls are suspended. */
void
elector_world_stall_once (ElectorWorld *self, ElectorNodeId node, ElectorTime duration)
{
  g_return_if_fail (self->stallers != NULL);

  begin_stall (self, node, duration);
}

static void
add_stallers (ElectorWorld *self)
{
  self->stallers = g_new0 (ElectorStaller, self->config.n_nodes);
  for (guint i = 0; i < self->config.n_nodes; i++)
    elector_rng_seed (&self->stallers[i].rng, self->seed, FIRST_STREAM + i);
}

/* A stall that is in progress ends if the stalls of its node change. */
gboolean
elector_world_set_stalls (ElectorWorld *self, const ElectorFault *fault)
{
  ElectorRecord record = { .kind = ELECTOR_RECORD_STALL,
                           .node = fault->node,
                           .a = (guint32) fault->stalls.duration,
                           .b = (guint32) fault->stalls.interval,
                           .c = (guint32) (fault->stalls.interval >> 32) };
  ElectorNodeId last = fault->node != ELECTOR_NO_NODE ? fault->node : (ElectorNodeId) self->config.n_nodes;
  gboolean has_changed = FALSE;
  guint32 cause = 0;

  for (ElectorNodeId node = MAX (fault->node, 1); node <= last; node++)
    {
      if (elector_stalls_equal (elector_world_get_stalls (self, node), fault->stalls))
        continue;
      if (self->stallers == NULL)
        add_stallers (self);
      cause = has_changed ? cause : elector_world_emit (self, &record);
      has_changed = TRUE;
      self->stallers[node - 1].stalls = fault->stalls;
      self->stallers[node - 1].order = 0;
      /* Without a sink, all positions are 0. A cause keeps the record from counting as an event of its own. */
      if (self->nodes[node - 1].status.is_stalled)
        elector_world_resume (
            self, &(ElectorRecord) { .kind = ELECTOR_RECORD_RESUME, .node = node, .cause = MAX (cause, 1) });
      queue_beginning (self, node);
    }
  return has_changed;
}
