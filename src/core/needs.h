/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Whether the connected nodes can have a leader, and whether a leader can commit.
 *
 * The answers follow from what the algorithm declares (ElectorNeed and ElectorCommitRule) and from a view of the nodes
 * and links. Nothing is simulated. The monitor, the outlook, the search, the captions and the stage all ask here. */

#pragma once

#include "core/node-set.h"
#include "core/topology.h"

/* Returns the smallest majority of all configured nodes. */
static inline guint
elector_config_get_majority (const ElectorConfig *self)
{
  return self->n_nodes / 2 + 1;
}

/* The controller of an algorithm that appoints its leader. */
#define ELECTOR_CONTROLLER 1

static inline gboolean
elector_config_has_controller (const ElectorConfig *self)
{
  return self->protocol->selection == ELECTOR_SELECTION_APPOINTMENT;
}

static inline gboolean
elector_config_is_controller (const ElectorConfig *self, guint node)
{
  return node == ELECTOR_CONTROLLER && elector_config_has_controller (self);
}

/* These return what a node with these values knows about the replicas; zeros if the algorithm has none. */
ElectorReplicas elector_config_read_replicas (const ElectorConfig *self, const guint32 *values);
ElectorReplicas elector_topology_read_replicas (const ElectorTopology *self, guint node);

/* Whether a node is up and connected with a majority of all nodes, itself included. */
gboolean elector_topology_reaches_majority (const ElectorTopology *self, guint node);

/* Finds a link of the ring that is not open. */
gboolean elector_topology_find_ring_gap (const ElectorTopology *self, ElectorLink *gap);

/* Whether the servers could make a node the leader, and let it know. */
gboolean elector_need_serves (const ElectorTopology *topology, const ElectorNodeSet *servers, guint node);

/* Returns FALSE if no election can succeed anywhere. An algorithm that declares no need needs one node that is up. */
gboolean elector_need_is_met (const ElectorTopology *topology);

/* Likewise on the side of a partition that member is on. */
gboolean elector_need_is_met_beside (const ElectorTopology *topology, guint member);

/* Whether a node has what it needs in order to stay the leader. */
gboolean elector_need_is_met_for (const ElectorTopology *topology, guint node);

/* Whether a leader reaches the nodes that it needs in order to accept a write now. */
gboolean elector_need_can_commit (const ElectorTopology *topology, guint leader);

/* Whether a node leads and can commit, counting only the nodes that have not left it behind. A lock's holder works
 * until it steps down. state is the node's own, or NULL if that is unknown. */
gboolean elector_need_works (const ElectorTopology *topology, guint node, gconstpointer state);

/* Whether a leader with terms but without a log would work if it needed a majority, as in Raft. */
gboolean elector_need_has_quorum (const ElectorTopology *topology, guint leader);
