/* SPDX-License-Identifier: GPL-3.0-or-later */

/* An independent check of Raft's log properties, after Figure 3 of the Raft paper. It reads the nodes' own RaftState,
 * keeps each log as a plain array of terms, and shares no code with the monitor. It needs log-repair. */

#pragma once

#include "sim/world.h"

typedef struct _RaftOracle RaftOracle;

RaftOracle *raft_oracle_new (guint n_nodes);
void raft_oracle_free (RaftOracle *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (RaftOracle, raft_oracle_free)

/* Looks at the world after each event. If the event delivered a snapshot, snapshot_from is its sender; otherwise 0. */
void raft_oracle_observe (RaftOracle *self, const ElectorWorld *world, ElectorNodeId snapshot_from);

/* Whether the property has been violated so far. */
gboolean raft_oracle_is_violated (const RaftOracle *self, ElectorProperty property);

/* Whether all logs are equal and not empty, and every node has committed all of its log. */
gboolean raft_oracle_has_converged (const RaftOracle *self);

/* The guint32 terms of a node's entries. Borrowed. */
const GArray *raft_oracle_get_log (const RaftOracle *self, ElectorNodeId node);

guint raft_oracle_count_accepted (const RaftOracle *self);
