/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where the differences between logs matter in a run: from when on they do, and which votes they decided.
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

gboolean elector_protocol_shows_log (const ElectorProtocol *self);
gboolean elector_trace_logs_matter (ElectorTrace *trace, guint position);
GArray *elector_trace_list_log_refusals (ElectorTrace *trace, guint position);
