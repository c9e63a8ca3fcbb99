/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A tenure is a period in which one member led. Tenures are ordered by term first and by the clock second. */

#pragma once

#include "core/node-set.h"
#include "logs/diagnosis/timers.h"
#include "logs/import/processes.h"

/* Lines that are further apart belong to separate runs of a cluster. */
#define ELECTOR_RUN_GAP (7 * 24 * 3600 * ELECTOR_SEC)

/* A period in which no leader can have had a majority; see quorum.h. */
typedef struct
{
  const ElectorFact *line; /* that shows its beginning; NULL: there is no such period */
  gboolean is_complaint;   /* In that line, a follower misses the leader. */
  gint64 start;            /* one timeout before from, if that follower has waited for it */
  gint64 from;             /* the time of the line */
  gint64 to;               /* G_MAXINT64: beyond the last line */
  guint n_needed;          /* how many of the absent voters an election needed */
  ElectorNodeSet absent;
} ElectorQuorumLoss;

typedef struct
{
  guint leader;
  guint32 term;                 /* 0: unknown */
  gint64 start;                 /* of the election, or else of the first line that shows the tenure */
  const ElectorFact *claim;     /* the first line that shows the tenure */
  const ElectorFact *elected;   /* the leader's own line about winning, or NULL */
  const ElectorFact *step_down; /* its first own line that shows that it no longer leads, or NULL */
  const ElectorFact *rival;     /* another member's win of its term in the era before, which has not ended; or NULL */
  gboolean is_inherited;        /* it began before the logs, which only show how it ends */
  gboolean is_first_ever;       /* its leader says that the cluster has had none before */
  gboolean is_resumed;          /* its leader also had the tenure before it, and lines show a time without a leader */
  gboolean is_configured;       /* only a change of a monitor's configuration shows it, and no failover */
  gboolean is_monitored;        /* a monitor has named or missed its leader */
  gboolean is_new_run;          /* its cluster was started long after all earlier lines */
  gboolean overlaps_next;       /* its leader remained as a second one beside its successor */
  guint32 term_max;             /* an upper bound for an unknown term, or 0 */
  guint era;                    /* counts how often the terms have started over */
  gint64 rank;                  /* orders the tenures of an era */
  gboolean is_continued;        /* it goes on with the one before it, after an outage without an election */
  gboolean may_start_later;     /* start is only the last sign of that outage, and no line shows the recovery */
  ElectorQuorumLoss outage;     /* in which it ends */
} ElectorTenure;

/* Whether no other tenure can lie between an earlier one and this one. */
static inline gboolean
elector_tenure_directly_follows (const ElectorTenure *self, const ElectorTenure *before)
{
  return self->is_continued || (before->term != 0 && self->term == before->term + 1);
}

GPtrArray *elector_tenures_find (const ElectorCluster *cluster, GArray *timers);
