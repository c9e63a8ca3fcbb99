/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What is suspicious in a program without terms: two leaders at once, and an election whose messages do not end. */

#pragma once

#include "search/execution.h"

/* The monitor_data of elector_warning_monitor. */
typedef struct
{
  gboolean awaits_fault; /* What happens before the first fault is ignored. */
  const char *endless;   /* The monitor stores the name of the message that has not ended. */
} ElectorWarningWatch;

extern const ElectorMonitorClass elector_warning_monitor;

/* Replaces the criteria of a plan with the warnings. Endless messages are ELECTOR_CRITERION_CUSTOM. */
void elector_plan_watch_warnings (ElectorPlan *self, ElectorWarningWatch *watch);

/* Whether a node's term changes during the first election or a failover. A constant term counts as none. */
gboolean elector_plan_has_terms (const ElectorPlan *self, ElectorEffort *effort);
