/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The leadership timeline of a cluster. At any time the leader is known, known to be absent, or not covered by the
 * logs. */

#pragma once

#include "logs/diagnosis/links.h"
#include "logs/diagnosis/monitors.h"
#include "logs/diagnosis/second-leaders.h"
#include "logs/diagnosis/vacancies.h"

typedef enum
{
  ELECTOR_PERIOD_LED,
  ELECTOR_PERIOD_LEADERLESS,
  ELECTOR_PERIOD_NOT_COVERED,
} ElectorPeriodState;

typedef struct
{
  ElectorPeriodState state;
  gint64 from;
  gint64 to;
  const ElectorTenure *tenure;   /* LED */
  const ElectorVacancy *vacancy; /* otherwise; NULL before the first election, and where all logs have a gap */
} ElectorPeriod;

typedef struct
{
  const ElectorCluster *cluster;
  gint64 first; /* the times of the first and the last line */
  gint64 last;
  GArray *timers;               /* of ElectorTimers */
  GPtrArray *delays;            /* the facts of all members that measure a delay, by time */
  GPtrArray *process_ends;      /* likewise those that show the end of a process, by member and then by time */
  GPtrArray *tenures;           /* of ElectorTenure */
  GArray *second_leaders;       /* of ElectorSecondLeader */
  GArray *links;                /* of ElectorBrokenLink */
  GPtrArray *short_cuts;        /* those of them that may be due to packet loss */
  GArray *monitor_views;        /* of ElectorMonitorView */
  ElectorNodeSet leaderless;    /* the members that still miss a leader at the last line */
  GArray *vacancies;            /* of ElectorVacancy */
  GArray *periods;              /* of ElectorPeriod, from first to last without overlap */
  gboolean is_known_throughout; /* from the first election on, no period is NOT_COVERED, and none can hide a change */
  gboolean is_unchanged;        /* there is no vacancy, and lines show that the one leader stayed */
  const ElectorFact *unread;    /* the first line about elections that no pattern understood, or NULL */
} ElectorLeadership;

ElectorLeadership *elector_leadership_new (const ElectorCluster *cluster);
void elector_leadership_free (ElectorLeadership *self);
const ElectorPeriod *elector_leadership_find_period (const ElectorLeadership *self, gint64 time);

/* Returns the links that a report names, by time: those that are cut, and the open complaints of a minority. */
GPtrArray *elector_leadership_list_links (const ElectorLeadership *self);
