/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One run of an algorithm in a search. It keeps no trace, can be forked at any time, and stops at the first violation.
 *
 * An execution checks the safety properties itself. The plan's monitor checks what depends on time. */

#pragma once

#include "core/judge.h"
#include "core/safety.h"
#include "search/effort.h"
#include "search/plan.h"

typedef enum
{
  ELECTOR_EXECUTION_RUNNING,
  ELECTOR_EXECUTION_VIOLATION, /* A property or a criterion of the monitor does not hold. */
  ELECTOR_EXECUTION_EXCEPTION, /* A node has raised an exception. */
  ELECTOR_EXECUTION_FLOOD,     /* There are too many events in one simulated second. */
  ELECTOR_EXECUTION_BROKEN,    /* The program hangs, has exited, or breaks the rules for steps. */
  ELECTOR_EXECUTION_ABORTED,   /* The search was cancelled or has used up its time. */
  ELECTOR_EXECUTION_LIMITED,   /* The program has exceeded a limit of Elector, and the plan excuses that. */
} ElectorExecutionStatus;

/* What an execution starts from. */
typedef struct
{
  ElectorConfig config;
  ElectorNetworkConfig network;
  guint64 seed;
  guint32 criteria; /* those of the plan that are watched */
} ElectorSetup;

/* Identifies a message by the fault that made a node send it, so that it is recognized when other faults are gone. */
typedef struct
{
  guint32 slot;
  guint32 origin; /* the value of ElectorExecution.origin when it was sent */

  /* A walk fills these in. */
  gboolean is_reply;  /* It goes to the node whose message has caused it. */
  guint32 term;       /* of its sender, when it was sent */
  ElectorEntries log; /* likewise */
} ElectorSentMessage;

struct ElectorExecution
{
  const ElectorPlan *plan; /* Borrowed. */
  ElectorEffort *effort;   /* Borrowed. */
  ElectorSetup setup;
  ElectorTime within; /* see ElectorPlan */
  ElectorTime watch;
  GArray *faults; /* The ElectorFault items that have changed something so far; NULL if they are not kept. */
  ElectorWorld world;
  ElectorSafety safety; /* only if there are invariants */
  gpointer monitor;     /* its state, or NULL if none of its criteria is watched */

  ElectorFault fault; /* The last fault that disturbs the cluster. Its time is 0 if there was none. */
  guint n_faults;
  gboolean is_settled;   /* Whether the settling time has passed since. */
  gboolean is_unclaimed; /* A fault has exceeded the plan's tolerance. */
  gboolean was_calm;     /* Whether the monitor has found the cluster calm since. */

  ElectorExecutionStatus status; /* Once it has ended, the execution stays at that moment. */
  guint criterion;               /* the one that is violated */
  char *reason;                  /* A sentence, or NULL while it is running or if it was aborted. */
  ElectorTime failed_at;         /* The reason's date. A deadline can pass before the next event. */
  guint32 exercised;             /* the criteria of which it has met the premise, like a commit for commit-majority */

  ElectorNodeId actor;  /* The node whose step in the last event was part of an election, or 0. */
  gboolean was_visible; /* Whether the last fault has had a visible effect; see core/ticks.h. */
  ElectorTime second;   /* The simulated second that load refers to. */
  guint load;           /* Events and messages in that second. */

  ElectorRng race_rng; /* see elector_execution_race() */
  guint n_races_left;  /* until the next fault */
  gboolean races;
  gboolean has_unusual_delays; /* A fault has set delays outside the range of the plan. */

  GArray *in_flight; /* ElectorSentMessage items, the oldest first; NULL unless the caller has asked for them */
  guint32 origin;    /* The caller sets this before a fault. */
  gboolean is_replay;
};

typedef enum
{
  ELECTOR_EXECUTION_KEEPS_FAULTS = 1 << 0,
  ELECTOR_EXECUTION_LISTS_MESSAGES = 1 << 1,
  ELECTOR_EXECUTION_FOLLOWS_LOGS = 1 << 2, /* It fills in safety even without invariants. */
  ELECTOR_EXECUTION_IS_REPLAY = 1 << 3,    /* The run is given, so a missed deadline counts even if it was by chance. */
} ElectorExecutionFlags;

/* Boots the nodes. */
ElectorExecution *elector_execution_new (const ElectorPlan *plan, const ElectorSetup *setup, ElectorEffort *effort,
                                         ElectorExecutionFlags flags);
ElectorExecution *elector_execution_fork (const ElectorExecution *other);
void elector_execution_free (ElectorExecution *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorExecution, elector_execution_free)

/* From now on, after each step of an election, all links get the shortest or the longest delay of the plan at random.
 * Messages then overtake each other far more often than with uniform delays. The changes are kept as faults. */
void elector_execution_race (ElectorExecution *self, guint64 seed);

/* From now on, the nodes draw other random numbers. The run can no longer be saved. */
void elector_execution_reseed_nodes (ElectorExecution *self, guint64 seed);

/* Runs one event. Returns FALSE if there is none up to that time, or if the execution has ended. */
gboolean elector_execution_step (ElectorExecution *self, ElectorTime until);
void elector_execution_run (ElectorExecution *self, ElectorTime until);

/* Runs to a time, and lets the clock reach it. */
void elector_execution_run_to (ElectorExecution *self, ElectorTime until);

/* Runs until the cluster has been calm since the last fault, but at most to a time. Returns whether it has. */
gboolean elector_execution_await_calm (ElectorExecution *self, ElectorTime until);

/* Runs to the end of the settling time, and then for the given duration. */
void elector_execution_finish (ElectorExecution *self, ElectorTime watch);

/* Runs up to the moment at which a scenario would apply a fault. None of the later events may have run yet. */
void elector_execution_approach (ElectorExecution *self, const ElectorFault *fault);

/* Approaches a fault, and applies it. Returns FALSE, and ignores it, if it changes nothing. */
gboolean elector_execution_inject (ElectorExecution *self, const ElectorFault *fault);
void elector_execution_inject_all (ElectorExecution *self, const ElectorFault *faults, guint n_faults,
                                   ElectorTime until, GPtrArray *missed);

/* These two apply a fault now. The first takes the kind and the delay from fault, and applies it to a message. */
gboolean elector_execution_move_message (ElectorExecution *self, ElectorFault fault, guint32 slot);
gboolean elector_execution_fire (ElectorExecution *self, ElectorNodeId node, guint timer);

/* Fires a timer until a tick is not silent, or can change nothing, but at most the plan's max_ticks times; see
 * core/ticks.h. Returns the number of ticks. */
guint elector_execution_tick (ElectorExecution *self, ElectorNodeId node, guint timer);

/* Ends the execution with a violation, unless the criterion is not watched. Takes ownership of reason. */
void elector_execution_fail (ElectorExecution *self, guint criterion, char *reason);

/* Likewise, dated at the time of the finding, and with its evidence as the reason. */
void elector_execution_fail_with_finding (ElectorExecution *self, ElectorProperty property, ElectorFinding finding);

/* Returns the run up to now. The execution must keep its faults. */
ElectorScenario *elector_execution_make_scenario (const ElectorExecution *self, const char *title,
                                                  const char *description);

/* Whether a record is a message other than a routine one, or a new leader, role or term. */
gboolean elector_execution_is_part_of_election (const ElectorExecution *self, const ElectorRecord *record);

/* Formats a time like "5 s" or "6.042 s". It rounds down, as the clock and the event log do. */
char *elector_execution_format_time (ElectorTime time);

static inline gboolean
elector_execution_has_ended (const ElectorExecution *self)
{
  return self->status != ELECTOR_EXECUTION_RUNNING;
}

/* Whether it has ended by violating a criterion that it watches. */
static inline gboolean
elector_execution_has_failed (const ElectorExecution *self)
{
  if (self->is_unclaimed && (self->status == ELECTOR_EXECUTION_EXCEPTION || self->status == ELECTOR_EXECUTION_FLOOD))
    return FALSE;
  return elector_execution_has_ended (self) && self->status != ELECTOR_EXECUTION_ABORTED
         && self->status != ELECTOR_EXECUTION_LIMITED && (self->setup.criteria >> self->criterion & 1) != 0;
}

/* Whether the search must turn to it: it has failed, or was aborted. */
static inline gboolean
elector_execution_is_final (const ElectorExecution *self)
{
  return elector_execution_has_failed (self) || self->status == ELECTOR_EXECUTION_ABORTED;
}

/* See is_waiting in ElectorMonitorClass. */
static inline gboolean
elector_execution_is_waiting (const ElectorExecution *self)
{
  return self->monitor != NULL && self->plan->monitor->is_waiting (self->monitor);
}

/* Returns when the settling time ends. */
static inline ElectorTime
elector_execution_get_deadline (const ElectorExecution *self)
{
  return self->fault.time + self->within;
}

static inline gboolean
elector_execution_is_up (const ElectorExecution *self, guint node)
{
  return elector_world_get_condition (&self->world, (ElectorNodeId) node) == ELECTOR_CONDITION_UP;
}

/* Whether the nodes need time to settle after a fault. Delays at time 0 only set up the links, and one delay for all
 * links is no fault as long as the delays have never left the range of the plan. */
gboolean elector_execution_is_disturbed_by (const ElectorExecution *self, const ElectorFault *fault);
