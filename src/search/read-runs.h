/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The runs in which a search sends reads, to test the property linearizable. */

#pragma once

#include "search/execution.h"

/* A read has a number, so no step that has seen one comes from the cache. Six are enough to read at each node of the
 * largest default cluster, and once more. */
#define ELECTOR_MAX_READS_PER_RUN 6

/* A run depends only on the plan and its index. Returns it if it has failed or was aborted, and otherwise NULL. */
ElectorExecution *elector_read_run_try (const ElectorPlan *plan, guint32 criteria, guint64 index,
                                        ElectorEffort *effort);
