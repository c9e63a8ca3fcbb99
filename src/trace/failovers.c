/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/failovers.h"

static gboolean
reaches_majority (const ElectorNetwork *network, ElectorNodeId node)
{
  guint n_reached = 0;

  for (guint peer = 1; peer <= network->n_nodes; peer++)
    n_reached += elector_network_is_open (network, node, (ElectorNodeId) peer)
                 && elector_network_is_open (network, (ElectorNodeId) peer, node);
  return 2 * n_reached > network->n_nodes;
}

/* Takes the next record, and the state after its event. Returns the time of the failover that the record completes, or
 * ELECTOR_NEVER. */
ElectorTime
elector_failover_watch_fold (ElectorFailoverWatch *self, const ElectorRecord *record, const ElectorState *state)
{
  gboolean had_failed = self->has_failed;
  gboolean has_majority = FALSE;

  if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    {
      ElectorTime time = had_failed && record->node != self->leader ? record->time - self->since : ELECTOR_NEVER;

      *self = (ElectorFailoverWatch) { .leader = record->node,
                                       .had_majority = reaches_majority (&state->network, record->node) };
      return time;
    }
  if (self->leader == ELECTOR_NO_NODE || !elector_record_is_fault (record))
    return ELECTOR_NEVER;
  has_majority = reaches_majority (&state->network, self->leader);
  self->had_majority |= has_majority;
  self->has_crashed |= record->kind == ELECTOR_RECORD_CRASH && record->node == self->leader;
  /* A leader that has lost its role while it was cut off does not get it back with the network. */
  self->has_failed = self->has_crashed || !elector_status_is_up (&state->nodes[self->leader - 1].status)
                     || (self->had_majority && !has_majority)
                     || (had_failed && !elector_status_leads (&state->nodes[self->leader - 1].status));
  if (!had_failed)
    self->since = record->time;
  return ELECTOR_NEVER;
}
