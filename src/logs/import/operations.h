/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What was done to a cluster on purpose: members are started, restarted, added and removed.
 *
 * This gives the number of voters over time, and the planned absences, during which errors about a member are
 * routine. */

#pragma once

#include "logs/import/cluster.h"

/* Fills in the sizes of the cluster and the planned absences of its members. It needs their processes. */
void elector_cluster_find_operations (ElectorCluster *self);

/* Like elector_cluster_count_voters(), for the configuration at a time. */
guint elector_cluster_count_voters_at (const ElectorCluster *self, gint64 time);

/* Returns the first planned absence that overlaps a period, or NULL. */
const ElectorOperation *elector_member_find_operation (const ElectorMember *self, gint64 from, gint64 to);

gboolean elector_member_is_voter_at (const ElectorMember *self, gint64 time);
