/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Who leads. The question has several meanings, and each has one name and one definition here:
 *
 *   leader             The node claims to lead, and is up.
 *   old leader         Another node leads a later term.
 *   superseded         It is an old leader, and the algorithm keeps it from committing for that reason alone.
 *   current leader     It is a leader, and not superseded. This needs no knowledge of the links.
 *   can commit         It could commit a write that arrived now. An outage is a time in which no node can.
 *   in charge          It is the only current leader and can commit, or it is one of several current leaders.
 *   agreed leader      All nodes in question follow it.
 *
 * The answers follow from the view and from what the algorithm declares. Nothing is simulated, so a bug can make a
 * leader commit although it should be unable to. The header and the history add such leaders when they have seen one.
 */

#pragma once

#include "core/topology.h"

/* --- Who claims to lead --- */

/* It differs from elector_status_leads() only in a view that counts some paused nodes as up. */
static inline gboolean
elector_topology_leads (const ElectorTopology *self, guint node)
{
  return node != ELECTOR_NO_NODE && elector_topology_get_status (self, node)->role == ELECTOR_ROLE_LEADER
         && elector_topology_is_up (self, node);
}

ElectorNodeSet elector_topology_list_leaders (const ElectorTopology *self);

/* Returns the leader with the lowest id, or 0. */
ElectorNodeId elector_topology_find_first_leader (const ElectorTopology *self);

/* Returns the leader of the latest term, and of several the one with the lowest id; or 0. */
ElectorNodeId elector_topology_find_newest_leader (const ElectorTopology *self);

/* Returns the node that the word "leader" means in a fault, on the side of member or anywhere if that is 0. It is the
 * leader of the latest term, and of several the one with the highest id. Stored scenarios depend on that choice. */
ElectorNodeId elector_topology_find_fault_leader (const ElectorTopology *self, guint member);

/* Returns the latest term of any leader; 0 if no node leads, or if there are no terms. */
guint32 elector_topology_get_newest_term (const ElectorTopology *self);

/* --- Who has been superseded --- */

/* Whether a node, which may be paused, is an old leader beside a leader of other_term. */
static inline gboolean
elector_status_is_old_leader (const ElectorStatus *self, guint32 other_term)
{
  return self->role == ELECTOR_ROLE_LEADER && self->term < other_term;
}

/* Whether a leader of other_term supersedes a node, whichever node that leader is. */
gboolean elector_status_is_superseded (const ElectorStatus *self, const ElectorConfig *config, guint32 other_term);

ElectorNodeSet elector_topology_list_current_leaders (const ElectorTopology *self);

/* --- Who can commit --- */

/* Whether a node is connected with the nodes that must store a write, whatever their roles and terms. */
gboolean elector_topology_reaches_write_quorum (const ElectorTopology *self, guint node);

/* Whether a node leads and reaches a write quorum of nodes that have not left it behind. A lock's holder can commit
 * until it steps down. */
gboolean elector_topology_can_commit (const ElectorTopology *self, guint node);

/* Whether a leader with terms but without a log could commit if it needed a majority, as in Raft. */
gboolean elector_topology_could_commit_by_majority (const ElectorTopology *self, guint leader);

ElectorNodeSet elector_topology_list_in_charge (const ElectorTopology *self);

/* --- Who keeps the lead --- */

/* Whether a node has its majority, its servers or its controller. One that needs none of these loses its support when
 * half of the running nodes cannot hear it, and have no other leader. */
gboolean elector_topology_supports (const ElectorTopology *self, guint leader);

/* Whether a node can commit, and is in the primary partition: it has what an election needs, or, if each side can elect
 * a leader, it reaches most of the running nodes. A failover is measured from the failure of such a leader. */
gboolean elector_topology_leads_primary_partition (const ElectorTopology *self, guint node);

/* Whether a node that is connected with a leader is a candidate, or is in a later term. */
gboolean elector_topology_is_contested (const ElectorTopology *self, guint leader);

/* --- On whom the nodes agree --- */

/* Returns the leader that all running nodes follow, whether or not they reach it; or 0. */
ElectorNodeId elector_topology_find_agreed (const ElectorTopology *self);

/* Returns the leader that all nodes which reach a majority follow, if it is one of them; or 0. */
ElectorNodeId elector_topology_find_agreed_by_majority (const ElectorTopology *self);

/* Whether the running nodes on each side of a partition follow one leader of that side. */
gboolean elector_topology_sides_agree (const ElectorTopology *self);
