/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Systematic runs in which a lock becomes free between two requests of a waiter, such as a read and a watch. Such a gap
 * lasts for one round trip, so random faults hardly ever hit it. */

#pragma once

#include "search/execution.h"

/* Returns the first run that has failed or was aborted, or NULL. The plan must be that of a lock. */
ElectorExecution *elector_lock_gaps_try (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort);
