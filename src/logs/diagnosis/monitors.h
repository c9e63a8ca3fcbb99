/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What each monitor knows about the other monitors over time: how many there are, and which of them answer. The others
 * are not members of the cluster, because a monitor's log need not say under which name they know it. */

#pragma once

#include "logs/import/cluster.h"

/* The state of one monitor from one of its lines on. Both counts include that monitor. */
typedef struct
{
  const ElectorFact *line;
  guint n_known;
  guint n_answering;
  guint n_needed;        /* for a failover: a majority, and at least the configured quorum */
  gboolean is_complete;  /* The log shows the discovery of each monitor. Otherwise there may be more than are known. */
  const char *absent[8]; /* the addresses of those that do not answer, as many as fit into a sentence; then NULL */
} ElectorMonitorView;

/* Returns the ElectorMonitorView array by member and time. */
GArray *elector_monitor_views_find (const ElectorCluster *cluster);

/* Returns a monitor's view at a time, or NULL. */
const ElectorMonitorView *elector_monitor_views_lookup (const GArray *views, guint member, gint64 time);

/* Returns a monitor's view at a time if too few monitors answer it for a failover; otherwise NULL. */
const ElectorMonitorView *elector_monitor_views_find_shortage (const GArray *views, guint member, gint64 time);
