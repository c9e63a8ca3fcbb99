/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Whether the connected nodes can elect a leader, and keep it.
 *
 * The answers follow from what the algorithm declares (ElectorNeed) and from a view of the nodes and links. */

#pragma once

#include "core/topology.h"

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
