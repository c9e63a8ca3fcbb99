/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A chart of the last wait for a leader: a row for each node, with the timeouts that raced to end it, to scale. */

#pragma once

#include "scene/pen.h"
#include "trace/timeouts.h"

typedef struct
{
  ElectorTrace *trace;       /* borrowed */
  const ElectorState *state; /* borrowed; nothing after its time is shown */
  guint timer;
  ElectorRange gap;         /* without a leader */
  ElectorNodeId winner;     /* that ended the gap, or ELECTOR_NO_NODE */
  ElectorTime first_expiry; /* or ELECTOR_NEVER */
  GArray *runs;             /* of ElectorTimerRun, by start */
} ElectorTimeoutChart;

void elector_timeout_chart_init (ElectorTimeoutChart *self, ElectorTrace *trace, const ElectorState *state,
                                 guint timer);
void elector_timeout_chart_init_since (ElectorTimeoutChart *self, ElectorTrace *trace, const ElectorState *state,
                                       guint timer, ElectorTime since);
void elector_timeout_chart_clear (ElectorTimeoutChart *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorTimeoutChart, elector_timeout_chart_clear)

void elector_timeout_chart_paint (const ElectorTimeoutChart *self, ElectorPen *pen, double width, double height);
char *elector_timeout_chart_describe (const ElectorTimeoutChart *self);

/* The waits of several runs on one scale, with a row for each run. A time of ELECTOR_NEVER is unknown. */
void elector_failover_chart_paint (const char *const *labels, const ElectorTime *times, guint n, ElectorPen *pen,
                                   double width, double height);
char *elector_failover_chart_describe (const char *const *labels, const ElectorTime *times, guint n);
