/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The nodes that store a lock, and which candidates can use them. */

#pragma once

#include "core/node-set.h"
#include "core/topology.h"

/* Returns the nodes that store the lock. The set is empty unless the algorithm is a lock whose stores are known. */
ElectorNodeSet elector_config_list_stores (const ElectorConfig *self);
gboolean elector_config_is_store (const ElectorConfig *self, guint node);

/* Refuses a lock without a store or without a candidate that is up, which can violate nothing. Errors: ELECTOR_ERROR.
 */
gboolean elector_config_check_lock (const ElectorConfig *self, GError **error);

/* Whether a node is connected with a majority of the stores, and is none of them. */
gboolean elector_stores_serve (const ElectorNodeSet *stores, const ElectorTopology *topology, guint node);

/* Whether a lock must have a holder with these nodes and links. candidates are the nodes that have held it. */
gboolean elector_stores_owe_holder (const ElectorNodeSet *stores, gboolean are_declared,
                                    const ElectorNodeSet *candidates, const ElectorTopology *topology);
