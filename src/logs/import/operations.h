/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What was done to a cluster on purpose: members are started, restarted, added and removed. */

#pragma once

#include "logs/import/cluster.h"

/* Fills in the sizes of the cluster and the absences of its members. Their clocks must be final. */
void elector_cluster_find_operations (ElectorCluster *self);

/* Like elector_cluster_count_voters(), for the configuration at a time. */
guint elector_cluster_count_voters_at (const ElectorCluster *self, gint64 time);

/* Returns the first planned absence that overlaps a period, or NULL. */
const ElectorAbsence *elector_member_find_absence (const ElectorMember *self, gint64 from, gint64 to);

gboolean elector_member_is_voter_at (const ElectorMember *self, gint64 time);
