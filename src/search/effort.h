/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Measures the work that a search has done.
 *
 * A search decides by these counts how many runs it can afford. They depend only on the algorithm and the
 * seed, never on a clock, so results are reproducible. A limit on CPU time can only leave a search undecided. */

#pragma once

#include "sim/world.h"

#include <gio/gio.h>

typedef struct
{
  gint64 n_events;
  gint64 n_new_steps; /* Distinct steps of a program. It must compute these, which costs hundreds of times more. */
} ElectorWork;

typedef struct ElectorScout ElectorScout;

/* It belongs to the thread that has initialized it. */
typedef struct
{
  ElectorWork spent;
  guint64 n_runs;                /* systematic runs in which nothing has failed */
  guint n_late_runs;             /* runs that have missed a deadline by chance */
  char *limit;                   /* how the first run that a limit of Elector has ended came to it, or NULL */
  GPtrArray *missed;             /* borrowed from the result of the running search, or NULL */
  gboolean is_reduced;           /* Set when their cost has made runs fewer or shorter. */
  guint32 exercised;             /* the criteria that executions have exercised; see ElectorExecution */
  gboolean shortens_runs;        /* Steps are scarce, so a run goes on or ends as soon as the cluster has settled. */
  gboolean has_hidden_write;     /* An execution could not check that an accepted write is kept; see ElectorSafety. */
  gboolean has_excused_minority; /* A minority had no leader, which the plan's tolerance allows. */
  gboolean has_probed_quorum;    /* These two keep what a run has shown of a program without a declaration. */
  gboolean needs_quorum;
  guint64 *fingerprints; /* An open-addressing set of the steps seen so far. */
  gsize capacity;
  guint64 running_step; /* the fingerprint of a step that is not counted yet, or 0 */
  guint64 running_seed;
  guint64 running_clock;

  ElectorTime cpu_limit;        /* 0: none */
  ElectorTime cpu_offset;       /* what other threads have used, minus the clocks at the start */
  struct ElectorScript *script; /* Borrowed. Its process counts too. May be NULL. */
  GCancellable *cancellable;    /* Borrowed; may be NULL. */
  guint n_polls;
  gboolean is_over;

  struct ElectorScouts *scouts; /* Those that help this search, or NULL; borrowed. See search/scouts.h. */
  ElectorScout *scout;          /* The one whose effort this is, or NULL. A scout has no budget. */
} ElectorEffort;

void elector_effort_init (ElectorEffort *self, const ElectorProtocol *protocol, ElectorTime cpu_limit,
                          GCancellable *cancellable);
void elector_effort_clear (ElectorEffort *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorEffort, elector_effort_clear)

/* Forgets all work but its CPU time, so that the next search goes as it would alone. */
void elector_effort_restart (ElectorEffort *self);

/* Adds what another thread has done with an effort that began as zeros. Its cpu_offset is the time that it has used. */
void elector_effort_merge (ElectorEffort *self, const ElectorEffort *other);

/* These count the step of a program that follows a DELIVER, TIMER or FIRE record. Call the first before the step runs,
 * and the second after each event. */
void elector_effort_begin_step (ElectorEffort *self, const ElectorWorld *world, const ElectorRecord *record);
void elector_effort_end_step (ElectorEffort *self, const ElectorWorld *world);

/* Returns the limit that is reached after spending an allowance from now on. */
ElectorWork elector_effort_add (const ElectorEffort *self, ElectorWork allowance);
gboolean elector_effort_is_below (const ElectorEffort *self, ElectorWork limit);

/* Whether so few steps have repeated that the cache of replies is of little use. */
gboolean elector_effort_is_mostly_new_steps (const ElectorEffort *self);

ElectorTime elector_effort_get_cpu_time (const ElectorEffort *self);

/* Whether the search was cancelled, has used up its time, or must be repeated without scouts. The second looks only now
 * and then. */
gboolean elector_effort_is_over (ElectorEffort *self);
gboolean elector_effort_poll (ElectorEffort *self);
