/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes the times of a cluster with no more detail than its logs have. All results are freed with g_free(). */

#pragma once

#include "logs/import/cluster.h"

/* How a duration relates to the true one. */
typedef enum
{
  ELECTOR_BOUND_UNKNOWN, /* no lines measure it, so it must not be printed */
  ELECTOR_BOUND_EXACT,
  ELECTOR_BOUND_ABOUT,
  ELECTOR_BOUND_AT_LEAST,
  ELECTOR_BOUND_AT_MOST,
} ElectorBound;

char *elector_cluster_format_iso_time (const ElectorCluster *self, gint64 time);
char *elector_cluster_format_time (const ElectorCluster *self, gint64 time, gboolean with_date);
char *elector_cluster_format_zone (const ElectorCluster *self);
gboolean elector_cluster_is_same_day (const ElectorCluster *self, gint64 one, gint64 other);
char *elector_format_elapsed (ElectorTime duration);
char *elector_format_elapsed_bound (ElectorTime duration, ElectorBound bound);
