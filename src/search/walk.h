/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A random walk in the asynchronous model: the world is on hold, and each step delivers or drops a message, fires a
 * timer, crashes a node, or sends a write or a read.
 *
 * A walk chooses moves, each of which is a few steps with one aim: a node campaigns among a bare majority, a leader
 * replicates to one follower, a node gets old messages. A message that no move asks for stays in flight, often for
 * several terms. Each walk draws its own weights for the moves (swarm testing; Groce et al., 2012).
 *
 * Each step is a fault, like "fire 2 election" or "deliver 2>1 VOTE". A walk is therefore an ordinary scenario, which
 * the shrinker shortens like any other. */

#pragma once

#include "search/execution.h"

/* The longest log that a follower has taken from a leader in one term. */
typedef struct
{
  ElectorEntries log;
  gboolean is_known; /* The leader has had the reply, and has not restarted since. */
  gboolean is_told;  /* It has sent messages after that reply. */
} ElectorReplication;

/* What the state of the cluster does not tell about the past of a node. */
typedef struct
{
  guint32 led_term; /* the last term in which it led */
  guint n_terms_led;
  gboolean has_restarted;               /* in its present term */
  guint n_replies;                      /* that it has had in that term */
  ElectorReplication replicated;        /* in the last term that it led */
  ElectorReplication replicated_before; /* in an earlier one */
} ElectorNodePast;

/* The steps of one move beyond this number are not described. */
#define ELECTOR_WALK_MAX_STEP_KINDS 32

/* How far a walk has come. A copy with a fork of the execution goes on independently. */
typedef struct
{
  ElectorExecution *execution;
  ElectorNodePast past[ELECTOR_PLAN_MAX_NODES]; /* node i at [i - 1] */
  gboolean omits_writes;
  guint max_reads; /* 0 unless the caller sets it */
  guint n_steps;
  guint n_crashes;
  guint n_timeouts;
  ElectorNodeId last; /* the node of the last step */

  /* The deliveries of the last move, each abstracted to the type and age of its message, and what it has changed. */
  guint32 step_kinds[ELECTOR_WALK_MAX_STEP_KINDS];
  guint n_step_kinds;
} ElectorRandomWalk;

/* Called after each move that has not ended the walk. */
typedef void (*ElectorRandomWalkFunc) (const ElectorRandomWalk *walk, gpointer user_data);

/* Fires each timer after boot. The plan's idle_timers are those that tick on without any visible effect, like one that
 * only advances a clock; a walk does not wait for their ticks to end. The others give max_ticks, after which a walk
 * takes a timer to be idle in that state, like the election timer of a leader. */
void elector_walk_measure_timers (ElectorPlan *plan, ElectorEffort *effort);

/* Boots a cluster and puts it on hold. The caller frees self->execution. */
void elector_random_walk_init (ElectorRandomWalk *self, const ElectorPlan *plan, guint n_nodes, guint32 criteria,
                               ElectorEffort *effort);

/* Makes moves until it has taken n_steps further steps, or the execution has ended. func may be NULL. */
void elector_random_walk_advance (ElectorRandomWalk *self, ElectorRng *rng, guint n_steps, ElectorRandomWalkFunc func,
                                  gpointer user_data);

static inline gboolean
elector_replication_is_confirmed_by (const ElectorReplication *self, const ElectorSentMessage *sent)
{
  return sent->is_reply && sent->log.length == self->log.length && sent->log.last == self->log.last
         && self->log.last != NULL && sent->term == self->log.last->term;
}

/* Compares logs as a Raft voter does: by the term of the last entry, and then by length. */
static inline int
elector_walk_compare_logs (ElectorEntries one, ElectorEntries other)
{
  guint64 a = (guint64) elector_entries_get_term (one, one.length) << 32 | one.length;
  guint64 b = (guint64) elector_entries_get_term (other, other.length) << 32 | other.length;

  return (a > b) - (a < b);
}
