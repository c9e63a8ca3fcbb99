/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The servers, such as the stores of a lock, and which candidates can use them. */

#pragma once

#include "core/node-set.h"
#include "core/topology.h"

/* Returns the nodes that never lead. The set is empty if there are none, or if the stores of a lock are unknown. */
ElectorNodeSet elector_config_list_servers (const ElectorConfig *self);
gboolean elector_config_is_server (const ElectorConfig *self, guint node);

/* Refuses a lock without a store or without a candidate that is up, which can violate nothing. Errors: ELECTOR_ERROR.
 */
gboolean elector_config_check_lock (const ElectorConfig *self, GError **error);

/* Whether a node is connected with a majority of the stores, and is none of them. */
gboolean elector_stores_serve (const ElectorNodeSet *stores, const ElectorTopology *topology, guint node);

/* Whether a lock must have a holder with these nodes and links. candidates are the nodes that have held it. */
gboolean elector_stores_owe_holder (const ElectorNodeSet *stores, gboolean are_declared,
                                    const ElectorNodeSet *candidates, const ElectorTopology *topology);
