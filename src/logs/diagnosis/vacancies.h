/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A vacancy is one loss of the leader, together with the failing elections that follow it. */

#pragma once

#include "logs/diagnosis/second-leaders.h"
#include "logs/diagnosis/time-text.h"

/* A time that the logs do not give. */
#define ELECTOR_UNKNOWN_TIME G_MININT64

/* If one member misses the leader, a second one that cannot hear it either follows within so many timeouts. */
#define ELECTOR_DOUBT_SPREAD 3

/* Running members without a leader say so at least once in so many timeouts, unless they back off. See
 * elector_member_stays_leaderless() for a longer gap. */
#define ELECTOR_DOUBT_GAP 4

typedef struct
{
  const ElectorTenure *before; /* NULL: the logs do not say who led */
  const ElectorTenure *after;  /* NULL: they show no successor */
  const ElectorTimers *timers;

  gint64 start;               /* when the old leader stopped acting, or ELECTOR_UNKNOWN_TIME */
  gint64 end;                 /* when the successor took over, or ELECTOR_UNKNOWN_TIME */
  gboolean is_estimated;      /* no line of the old leader gives start */
  gboolean is_assumed;        /* and it is derived from a timeout that the logs do not state */
  gboolean may_start_earlier; /* start is only when the old leader found out */
  gboolean may_end_earlier;   /* end is only when a member that took no part in the election found out */
  gboolean is_timed;          /* the times come from timestamps; otherwise they only give an order */
  gboolean is_covered;        /* the logs show that no member led in between */
  gboolean is_broken;         /* another member may have led in between, so after need not be the next leader */
  gboolean is_detached;       /* and no line tells when the old leader was lost */
  ElectorTime downtime;       /* for how long there was no leader */
  ElectorBound downtime_bound;
  ElectorTime min_downtime; /* a measured lower bound that is too short to be reported as the downtime, or 0 */

  const ElectorFact *doubt;        /* the first sign that the other members missed the leader, or NULL */
  const ElectorFact *recovery;     /* There is no known successor, but with this line a member may have found one. */
  guint hidden_winner;             /* a member that can be that successor, or 0 */
  const ElectorFact *signal;       /* the old leader's line about being told to stop, or NULL */
  const ElectorFact *takeover;     /* the successor's line about an election that no timeout started, or NULL */
  const ElectorFact *departure;    /* another member's line that the old leader has stopped in order, or NULL */
  const ElectorFact *last_renewal; /* of a lock that was free again before it could have expired, or NULL */
  const ElectorMemberProcess
      *absence;           /* the process that led, if its peers saw it end before it stepped down; or NULL */
  guint n_doubters;       /* how many members missed it before it stepped down */
  gboolean lacks_support; /* those and the absent voters left it no majority */
  gint64 detected;        /* when any member first noticed the loss */
  gint64 silent_since;    /* the latest time at which the fault can have begun */
  gint64 horizon;         /* end, or else the last line */
  gint64 known_until;     /* the lines up to this time are about this loss; the horizon unless it is broken */
} ElectorVacancy;

GArray *elector_vacancies_find (const ElectorCluster *cluster, GPtrArray *tenures, GArray *seconds, const GArray *links,
                                GArray *timers);
ElectorTime elector_vacancy_get_patience (const ElectorVacancy *vacancy, const ElectorCluster *cluster);
gboolean elector_vacancy_is_outage (const ElectorVacancy *self);
gboolean elector_fact_is_campaign (const ElectorFact *fact);
