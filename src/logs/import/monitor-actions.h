/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A monitor also acts on request: it attempts a failover under a healthy leader, or watches another address. Such lines
 * look like those about a failure. */

#pragma once

#include "logs/import/cluster.h"

/* All running monitors report the same failure within this time. */
#define ELECTOR_MONITOR_SPREAD (2 * ELECTOR_SEC)

void elector_cluster_drop_undone_promotions (ElectorCluster *self);
void elector_member_read_attempts (ElectorMember *self);
void elector_member_read_reconfigurations (ElectorMember *self, ElectorTime timeout);
const ElectorFact *elector_member_find_monitor_timeout (const ElectorMember *self, guint leader, gint64 time);
const ElectorFact *elector_cluster_find_monitor_loss (const ElectorCluster *self, const ElectorFact *timeout);
