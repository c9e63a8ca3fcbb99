/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timeline of each member's process. At any time it runs, it is down, or the logs do not tell.
 *
 * It runs up to its last line. It is down from its own stop, or from a closed or refused connection after the last line
 * of its unfiltered log, until any log shows a sign of life. Silence alone is never "down": an idle leader logs
 * nothing, and neither does a paused one. A member without a log has no timeline. */

#pragma once

#include "logs/import/cluster.h"

/* A process may log for so long before the line that marks its start. */
#define ELECTOR_START_UP_TIME (60 * ELECTOR_SEC)

/* Reports of one unreachable member follow each other within two timeouts and this time. */
#define ELECTOR_REPORT_INTERVAL (10 * ELECTOR_SEC)

typedef enum
{
  ELECTOR_PROCESS_END_NONE, /* No line shows that the process has ended. */
  ELECTOR_PROCESS_END_SHUTDOWN,
  ELECTOR_PROCESS_END_CRASH,
  ELECTOR_PROCESS_END_UNKNOWN,
  ELECTOR_N_PROCESS_ENDS
} ElectorProcessEnd;

/* One process, and the absence that follows it. Any of its lines may be NULL, except first. */
typedef struct
{
  const ElectorFact *first;   /* its start, or its first event if the log lacks that */
  const ElectorFact *signal;  /* the first line that tells it to stop */
  const ElectorFact *primary; /* It has started as a leader, without an election. */
  const ElectorFact *end;     /* shows the exit: its own line, a peer's, or else the next start */
  gint64 ready;               /* It was still starting, and gave no vote, at least until this time. */
  gint64 last_seen;           /* the time of its last line, recognized or not */
  gint64 down_from;           /* These two are equal if the lines do not show for how long it was down. */
  gint64 down_to;             /* G_MAXINT64: beyond the last line */
  ElectorProcessEnd exit;     /* NONE exactly if end is NULL, and then both times are G_MAXINT64 */
  gboolean may_have_ended;    /* A connection to it broke after its last line, but nothing confirms an exit. */
  gboolean is_restart;        /* It follows another, and is neither a join nor a restore. */
} ElectorMemberProcess;

/* Fills in the processes and the lost contact of all members. Their clocks and lines must be final. */
void elector_cluster_find_processes (ElectorCluster *self);

static inline const ElectorMemberProcess *
elector_member_get_process (const ElectorMember *self, guint i)
{
  return &g_array_index (self->processes, ElectorMemberProcess, i);
}

/* These return the last process that had begun by a time, and the one after it; or NULL. */
const ElectorMemberProcess *elector_member_find_process (const ElectorMember *self, gint64 time);
const ElectorMemberProcess *elector_member_find_next_process (const ElectorMember *self, gint64 time);

/* Returns the process after which the member is down at a time, or NULL. */
const ElectorMemberProcess *elector_member_find_absence (const ElectorMember *self, gint64 time);

/* Returns the process that is still starting at a time, or NULL. */
const ElectorMemberProcess *elector_member_find_start_up (const ElectorMember *self, gint64 time);

/* Whether the process of that time logs again from then on. */
gboolean elector_member_runs_at (const ElectorMember *self, gint64 time);

/* Whether the process of that time has been told to stop. */
gboolean elector_member_is_stopping (const ElectorMember *self, gint64 time);

/* Whether a member has started since a time, and logged none of the kinds in progress before one of its lines. This
 * needs only its facts. */
gboolean elector_member_is_starting (const ElectorMember *self, const ElectorFact *line, ElectorFactKinds progress,
                                     gint64 since);

const char *elector_process_end_to_id (ElectorProcessEnd exit);
