/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The systematic runs of a plan, from boot to long sequences of faults. */

#pragma once

#include "search/execution.h"

/* Returns the first execution that violates one of the criteria or was aborted, or NULL. */
ElectorExecution *elector_schedules_try (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort);
