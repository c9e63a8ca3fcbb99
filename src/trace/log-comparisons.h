/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where the differences between logs matter in a run: from when on they do, which votes they decided, and which
 * messages repair them.
 *
 * This is derived from the trace alone, so it works for algorithms in C and for users' programs. The results are cached
 * with the trace, and each record is read once. */

#pragma once

#include "trace/elector-trace.h"

/* A vote or pre-vote that was refused because of the candidate's log. */
typedef struct
{
  guint position; /* of the reply */
  ElectorTime time;
  ElectorNodeId candidate;
  ElectorNodeId voter;
  guint32 candidate_index; /* of the last entry when the vote was requested; 0: the log was empty */
  guint32 voter_index;

  /*< private >*/
  guint request; /* the position of the event in which the vote was requested */
  guint until;   /* the position of the event that outdates it */
} ElectorLogRefusal;

/* What a message does for the repair of its receiver's log. */
typedef enum
{
  ELECTOR_REPAIR_NONE,
  ELECTOR_REPAIR_REJECTED,  /* The receiver rejects its leader's entries, because they do not follow on its own. */
  ELECTOR_REPAIR_CONTINUED, /* It takes some entries, but its log does not yet reach the leader's term. */
  ELECTOR_REPAIR_FINISHED,
} ElectorRepair;

/* One event, in which a node has received a message. */
typedef struct
{
  ElectorEntries before;       /* the node's log */
  const ElectorNodeView *node; /* after the event */
  ElectorNodeId sender;
  gboolean refuses;         /* It has answered with a routine message that says no. */
  gboolean is_under_repair; /* An earlier event has begun a repair, and none has finished it. */
} ElectorRepairEvent;

ElectorRepair elector_repair_classify (const ElectorRepairEvent *event);

gboolean elector_trace_logs_matter (ElectorTrace *trace, guint position);
GArray *elector_trace_list_log_refusals (ElectorTrace *trace, guint position);
