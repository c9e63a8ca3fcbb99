/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a controller and its replicas can still do while the nodes and links stay as they are. */

#pragma once

#include "core/needs.h"

/* The sets of ElectorReplicas have room for so many nodes. */
#define ELECTOR_MAX_REPLICA_NODES 32

/* These return what a node with these values knows about the replicas; zeros if the algorithm has none. */
ElectorReplicas elector_config_read_replicas (const ElectorConfig *self, const guint32 *values);
ElectorReplicas elector_topology_read_replicas (const ElectorTopology *self, guint node);

/* Whether the controller is up, and gets the heartbeats of a node. */
gboolean elector_replica_is_heard (const ElectorTopology *topology, guint node);

/* Whether a replica that is up knows a later term than a leader's, so that clients do not keep to that leader. */
gboolean elector_replica_is_outdated (const ElectorTopology *topology, guint leader);

/* Whether a leader refuses writes at present, because its ISR is below the minimum. */
gboolean elector_replica_refuses (const ElectorTopology *topology, guint leader);

/* Returns the members of a leader's ISR that cannot fetch from it. */
ElectorNodeSet elector_replicas_list_missing (const ElectorTopology *topology, guint leader);

/* Whether a leader gets the acknowledgments that a write needs: those of its ISR, and of the replicas in proposed. */
gboolean elector_replicas_acknowledge (const ElectorTopology *topology, guint leader, guint32 proposed);

/* Returns how many replicas can stay in sync if a node leads, itself included. */
guint elector_replicas_count_available (const ElectorTopology *topology, guint leader);

/* Whether a node on the side of member is connected with the controller, and with enough replicas to accept writes. */
gboolean elector_replicas_suffice_beside (const ElectorTopology *topology, guint member);

/* These two need a cluster that has settled. FALSE proves that no present leader will ever accept a write, or that no
 * later one will, however late the messages are. */
gboolean elector_replicas_leader_may_accept (const ElectorTopology *settled);
gboolean elector_replicas_successor_may_accept (const ElectorTopology *settled);
