/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A second leader acts beside one that keeps leading. That is no change of leader. */

#pragma once

#include "logs/diagnosis/tenures.h"

typedef struct
{
  guint member;
  const ElectorFact *claim; /* from which on there are two: its own line about leading, or that about its successor */
  const ElectorFact *rival; /* another member's win of the same term, or NULL */
  guint32 term;
  gint64 to;               /* G_MAXINT64: no line shows that it stopped leading */
  gboolean may_be_shorter; /* it may have been frozen or dead for a part of that time */
} ElectorSecondLeader;

guint elector_cluster_find_leader_log (const ElectorCluster *cluster, guint leader, gint64 time);
gboolean elector_tenure_may_continue (const ElectorTenure *self, const ElectorTenure *next,
                                      const ElectorCluster *cluster);

/* Takes the second leaders out of the tenures, and returns them as ElectorSecondLeader. */
GArray *elector_second_leaders_extract (const ElectorCluster *cluster, GPtrArray *tenures);
