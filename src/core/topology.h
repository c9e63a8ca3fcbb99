/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The one view of a cluster: what each node is, which nodes can exchange messages, and who has a majority.
 *
 * elector_state_get_topology() and elector_world_get_topology() give the same view of their different storage.
 * core/leadership.h, core/needs.h and core/replicas.h ask it further questions.
 *
 * A link that loses every message counts as cut. Any other loss, and any delay, is invisible. */

#pragma once

#include "core/network.h"
#include "core/node-set.h"
#include "core/status.h"

/* It borrows everything and caches nothing, so it costs nothing to make one. */
typedef struct
{
  const ElectorConfig *config;
  const ElectorNetwork *network; /* NULL if the links are unknown; then only questions about roles may be asked */
  const ElectorStatus *first;    /* of node 1 */
  const guint32 *values;         /* the protocol's own, likewise */
  gsize stride;                  /* bytes from one node to the next */
  const guint8 *states;          /* what step() works on, or NULL if only the records are known */
  gsize state_size;
  gboolean ignores_stalls;       /* the view of the long term, in which a node that stalls counts as up */
  gboolean ignores_brief_pauses; /* the monitor's view; see core/judge.h */
  gboolean ignores_loss;         /* what would be if no link lost every message */
} ElectorTopology;

/* The view of an array of any struct that has the members status and values. */
#define ELECTOR_TOPOLOGY(config, network, nodes) \
  ((ElectorTopology) { (config), (network), &(nodes)[0].status, (nodes)[0].values, sizeof (nodes)[0] })

/* --- Nodes --- */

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

/* Counts the nodes that are up on the side of member, or on all sides if that is 0. */
guint elector_topology_count_up (const ElectorTopology *self, guint member);

/* --- Links --- */

/* Whether a link passes messages in one direction, whatever the condition of its nodes. */
gboolean elector_topology_is_open (const ElectorTopology *self, guint from, guint to);

/* Whether every link does. */
gboolean elector_topology_is_whole (const ElectorTopology *self);

/* Whether the links that are not open amount to no partition: the nodes do not form groups that are each fully
 * connected, in both directions, and have no link to another group. */
gboolean elector_topology_is_partially_connected (const ElectorTopology *self);

/* Whether both nodes are up, and messages pass between them in both directions. */
gboolean elector_topology_connects (const ElectorTopology *self, guint one, guint other);

/* Whether the messages of one node keep arriving at another that is up. A connection needs both directions for that. */
gboolean elector_topology_delivers (const ElectorTopology *self, guint from, guint to);

/* Returns a node's reach: with how many nodes it is connected, itself included; 0 if it is not up. */
guint elector_topology_count_reach (const ElectorTopology *self, guint node);

/* Stores the reach of each node i in reaches[i - 1]. Returns the lowest node of those with the largest reach. */
ElectorNodeId elector_topology_count_reaches (const ElectorTopology *self, guint16 *reaches);

/* --- Who has a majority --- */

/* Whether a node is up and connected with a majority of all nodes, itself included. */
gboolean elector_topology_reaches_majority (const ElectorTopology *self, guint node);

/* Returns all nodes that do. */
ElectorNodeSet elector_topology_list_majority (const ElectorTopology *self);

/* Returns the nodes, up or not, that make a majority together with the running nodes on their side of a partition.
 * Unlike the last question, this one overlooks cut links that amount to no partition. */
ElectorNodeSet elector_topology_list_majority_side (const ElectorTopology *self);
