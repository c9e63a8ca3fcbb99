/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Which nodes are up, and which of them can exchange messages: a view of a state or of a world. */

#pragma once

#include "core/network.h"
#include "core/protocol.h"
#include "core/status.h"

/* It borrows everything, and is valid until a node or a link changes. */
typedef struct
{
  const ElectorConfig *config;
  const ElectorNetwork *network;
  const ElectorStatus *first; /* of node 1 */
  const guint32 *values;      /* the protocol's own, likewise */
  gsize stride;               /* bytes from one node to the next */
  gboolean ignores_stalls;    /* A node that stalls counts as up. */
  gboolean ignores_brief_pauses;
  gboolean cuts_lossy_links; /* those that lose everything */
  guint n_up;
  guint16 n_up_in_group[ELECTOR_MAX_NODES + 1];
} ElectorTopology;

void elector_topology_init (ElectorTopology *self, const ElectorConfig *config, const ElectorNetwork *network,
                            const ElectorStatus *first, const guint32 *values, gsize stride);

/* Makes it a view of the long term, in which the nodes that stall at present count as up. */
void elector_topology_ignore_stalls (ElectorTopology *self);

/* Makes it the monitor's view, in which the nodes that are paused briefly count as up. */
void elector_topology_ignore_brief_pauses (ElectorTopology *self);

/* Makes a link that loses everything count as cut, as it must wherever a verdict calls nodes connected. */
static inline void
elector_topology_heed_total_loss (ElectorTopology *self)
{
  self->cuts_lossy_links = self->network->has_total_loss;
}

/* For an ElectorState or an ElectorWorld, whose nodes both have a status and values. */
#define ELECTOR_TOPOLOGY_INIT(self, config, owner) \
  elector_topology_init (self, config, &(owner)->network, &(owner)->nodes[0].status, (owner)->nodes[0].values, \
                         sizeof (owner)->nodes[0])

static inline const ElectorStatus *
elector_topology_get_status (const ElectorTopology *self, guint node)
{
  return (const ElectorStatus *) (gconstpointer) ((const guint8 *) self->first + (node - 1) * self->stride);
}

static inline gboolean
elector_topology_is_up (const ElectorTopology *self, guint node)
{
  const ElectorStatus *status = elector_topology_get_status (self, node);

  return elector_status_is_up (status) || (self->ignores_stalls && status->is_stalled)
         || (self->ignores_brief_pauses && status->is_paused_briefly);
}

/* Whether a node is on the side of a partition that member is on. A member of 0 stands for any side. */
static inline gboolean
elector_topology_is_beside (const ElectorTopology *self, guint node, guint member)
{
  return member == ELECTOR_NO_NODE || self->network->groups[node - 1] == self->network->groups[member - 1];
}

/* Whether a link passes messages in one direction, whatever the condition of its nodes. */
gboolean elector_topology_is_open (const ElectorTopology *self, guint from, guint to);

/* Whether both nodes are up, and messages pass between them in both directions. */
gboolean elector_topology_connects (const ElectorTopology *self, guint one, guint other);

/* Whether the messages of one node keep arriving at another that is up. A connection needs both directions for that. */
gboolean elector_topology_delivers (const ElectorTopology *self, guint from, guint to);

/* Returns with how many nodes a node is connected, itself included; 0 if it is not up. */
guint elector_topology_count_reach (const ElectorTopology *self, guint node);
