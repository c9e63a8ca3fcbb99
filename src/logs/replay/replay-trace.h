/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes the events of a replay as the records that a simulated run has. The leadership timeline decides who leads, so
 * a replay never disagrees with the diagnosis. */

#pragma once

#include "logs/replay/replay-events.h"
#include "trace/elector-trace.h"

/* A log line, and the event of the trace that shows it. */
typedef struct
{
  guint position; /* of the event's first record */
  ElectorTime time;
  const ElectorFact *fact;
} ElectorReplaySource;

/* Fills an empty trace, whose time 0 is origin, and appends an ElectorReplaySource to sources for each line. */
void elector_replay_trace_write (ElectorTrace *trace, const ElectorClusterReport *report, GPtrArray *events,
                                 gint64 origin, GArray *sources);
