/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Warnings are signs of trouble, whether or not an election followed. They leave out what an incident says. */

#pragma once

#include "logs/diagnosis/leadership.h"

typedef enum
{
  ELECTOR_WARNING_SLOW_DISK,
  ELECTOR_WARNING_LATE_HEARTBEAT,
  ELECTOR_WARNING_PAUSE,
  ELECTOR_WARNING_FAILING_ELECTIONS,
  ELECTOR_WARNING_RENEWAL_FAILED,
  ELECTOR_WARNING_PEER_UNREACHABLE,
  ELECTOR_WARNING_CLOCK,
  ELECTOR_WARNING_MEMBER_DIED,
  ELECTOR_WARNING_ROLLBACK,
  ELECTOR_WARNING_ERROR,            /* a member states a problem, such as a full disk or a rejected certificate */
  ELECTOR_WARNING_FAILOVER_ABORTED, /* while no line shows that the leader was down */
  ELECTOR_WARNING_MEMBER_STOPPED,   /* and it is still down at the last line */
  ELECTOR_WARNING_RESTART_LOOP,
  ELECTOR_N_WARNINGS
} ElectorWarningKind;

/* All lines of one kind about one member. */
typedef struct
{
  ElectorWarningKind kind;
  guint member;             /* whom it is about, who need not be the writer of the lines */
  guint count;              /* of lines, including repetitions that have no fact of their own */
  GPtrArray *facts;         /* of ElectorFact, by time; never empty */
  const ElectorFact *worst; /* the one with the longest duration or the most telling error, or else the first */
  gboolean is_final;        /* MEMBER_DIED: the member is still down after the last of these deaths */
} ElectorWarning;

GPtrArray *elector_warnings_find (const ElectorLeadership *leadership, GArray *incidents);
GPtrArray *elector_warnings_select_distinct (GPtrArray *warnings, const ElectorCluster *cluster);
const char *elector_warning_kind_to_id (ElectorWarningKind kind);
