/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Runs one scenario with several algorithms under equal failure detection, so that differences between the runs come
 * from the algorithms and not from their default timers. */

#pragma once

#include "run/elector-scenario.h"

typedef struct
{
  ElectorRange heartbeat; /* Interval between the leader's heartbeats. */
  ElectorRange timeout;   /* Time without a heartbeat after which a follower starts an election. */
} ElectorEqualTimers;

gboolean elector_equal_timers_fit (const ElectorProtocol *protocol);
ElectorEqualTimers elector_equal_timers_read (const ElectorConfig *config);
void elector_equal_timers_apply (const ElectorEqualTimers *self, ElectorConfig *config);
char *elector_equal_timers_format (const ElectorEqualTimers *self);

ElectorScenario *elector_scenario_new_with_equal_timers (ElectorScenario *other, const ElectorProtocol *protocol);
