/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes the times of a cluster with no more detail than its logs have. All results are freed with g_free(). */

#pragma once

#include "logs/import/cluster.h"

char *elector_cluster_format_iso_time (const ElectorCluster *self, gint64 time);
char *elector_cluster_format_time (const ElectorCluster *self, gint64 time, gboolean with_date);
char *elector_cluster_format_zone (const ElectorCluster *self);
gboolean elector_cluster_is_same_day (const ElectorCluster *self, gint64 one, gint64 other);
char *elector_format_elapsed (ElectorTime duration);
