/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timeouts that explain a part of a run. They are read from the trace alone, so every algorithm has them. */

#pragma once

#include "trace/elector-trace.h"

typedef enum
{
  ELECTOR_TIMER_RUNNING, /* at the horizon, or when the recording ends */
  ELECTOR_TIMER_EXPIRED,
  ELECTOR_TIMER_CANCELED, /* stopped or restarted by its node, or lost in a crash */
} ElectorTimerFate;

/* One run of a timer. All times are those of the simulation, whatever the node's clock shows. */
typedef struct
{
  ElectorTime start;
  ElectorTime due;
  ElectorTime end; /* later than due if its node was paused */
  ElectorNodeId node;
  guint8 timer;
  ElectorTimerFate fate;
} ElectorTimerRun;

ElectorTime elector_timer_run_get_timeout (const ElectorTimerRun *self, ElectorTrace *trace);
GArray *elector_timeouts_find (ElectorTrace *trace, ElectorTime since, ElectorTime until, ElectorTime horizon,
                               guint64 timers);
ElectorRange elector_timeouts_widen (ElectorTrace *trace, ElectorRange span);
