/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Scouts use free cores to speed up the search of a Python program. A scout is a thread with its own process of the
 * program. It makes runs that the search will soon make, and only leaves the replies in a pool (script/reply-pool.h).
 * The search still makes every run itself and in order, so its result does not depend on the scouts.
 *
 * The search gives the scouts one task at a time. A task is a function that makes runs in numbered units. A scout skips
 * the units that are taken. When the search reaches a scout's unit, the scout leaves it and jumps ahead.
 *
 * All this relies on a program that gives the same reply in each process. If any process detects hidden state, the
 * pool is discarded. A search that has used the pool then ends as if it had run out of time, and its caller repeats
 * everything with a newly loaded program, one thread, and its full limit on CPU time. */

#pragma once

#include "search/execution.h"

typedef struct ElectorScouts ElectorScouts;

/* n_threads includes the search's own; 0 stands for one on each core that this process may use. Returns NULL if none is
 * left for a scout, if memory is limited, or if the algorithm does not run in Python. Nothing else may use the program
 * until the scouts are freed. Assign the result to ElectorEffort.scouts. */
ElectorScouts *elector_scouts_new (const ElectorProtocol *protocol, guint n_threads);

/* Ends the threads and their processes, and waits for them. */
void elector_scouts_free (ElectorScouts *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorScouts, elector_scouts_free)

/* Whether the caller must drop its results, and repeat its work. self may be NULL. */
gboolean elector_scouts_demand_repeat (ElectorScouts *self);

/* --- For the stages of a search. These accept an effort without scouts. --- */

/* Returns the run with which it has ended, or NULL if it has made all. */
typedef ElectorExecution *(*ElectorRunsFunc) (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort);

typedef struct
{
  ElectorRunsFunc try_runs;
  const ElectorPlan *plan; /* It must not change before the task ends. */
  guint32 criteria;
  guint64 first_unit; /* with which the search begins */
  guint gap;          /* how many units a scout leaves to the search when it jumps ahead; at least 1 */
} ElectorScoutTask;

/* Beginning does nothing while a task is running. Ending waits until no scout uses the plan any longer. */
void elector_scouts_begin_task (ElectorEffort *effort, ElectorScoutTask task);
void elector_scouts_end_task (ElectorEffort *effort);

/* Call this before each unit, in ascending order. Returns FALSE if a scout is to skip it. A scout must not hold an
 * execution at this point. */
gboolean elector_scouts_enter_unit (ElectorEffort *effort, guint64 unit);

/* Whether the effort is that of a scout whose task is over. */
gboolean elector_scouts_is_recalled (const ElectorEffort *effort);

/* Whether a task ends with this run. For the search, that is a run that has failed or was aborted. A scout goes on
 * after those, until it is recalled. */
gboolean elector_scouts_is_last_run (const ElectorExecution *execution);
