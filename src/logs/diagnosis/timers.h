/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timeouts that a cluster ran with at each time: as logged, or else the defaults of its product. */

#pragma once

#include "logs/import/cluster.h"

typedef struct
{
  gint64 since;
  ElectorTime timeout;   /* how long the others wait for a silent leader, at least */
  ElectorTime heartbeat; /* 0: unknown */
  ElectorTime deadline;  /* how long an isolated leader keeps leading, at most; 0: it may never step down */
  gboolean is_logged;    /* the timeout is not merely the default */
  gboolean has_pre_vote;
} ElectorTimers;

GArray *elector_timers_collect (const ElectorCluster *cluster);
const ElectorTimers *elector_timers_find (GArray *timers, gint64 time);

/* Returns the difference in time below which two lines count as one instant. Scheduling, network delay and small clock
 * errors stay below a second. A cluster with a short timeout works only if they stay well below that timeout too. */
static inline ElectorTime
elector_timers_get_slack (const ElectorTimers *self)
{
  return MIN (self->timeout / 4, ELECTOR_SEC);
}
