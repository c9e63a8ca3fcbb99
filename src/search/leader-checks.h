/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The checks of who leads over a long time: without faults, and in a partition that lasts.
 *
 * S is the program's own settling time. No check looks at a single moment, because a correct program may have two
 * leaders, or none, until its timers have noticed a fault.
 *
 *   steady-leader       Without faults, a node begins to lead with another id or term in each of S–2S, 2S–3S and 3S–4S.
 *   no-minority-leader  A node that did not lead at a partition leads a minority from S to 2S after it.
 *   majority-agreement  From S to 2S after a partition, the majority never agrees on a leader of its own side.
 *
 * A partition counts only if it splits a whole cluster that agrees on its leader, and until the next fault. */

#pragma once

#include "core/state.h"
#include "search/execution.h"

#define ELECTOR_LEADER_CHECKS \
  (ELECTOR_CRITERION_BIT (STEADY_LEADER) | ELECTOR_CRITERION_BIT (NO_MINORITY_LEADER) \
   | ELECTOR_CRITERION_BIT (MAJORITY_AGREEMENT))

/* These are never failures, because some designs accept them. ELECTOR_CRITERION_CUSTOM is in search/warnings.h. */
enum
{
  /* The old leader stays in a minority beside a leader of the majority, and its term is not lower. */
  ELECTOR_CRITERION_OLD_LEADER = ELECTOR_CRITERION_CUSTOM + 1,
  ELECTOR_CRITERION_CUT_LINK,       /* Two nodes of one term lead from S to 2S after a link was cut. */
  ELECTOR_CRITERION_LEADER_CHANGES, /* Without faults, the leader changes at least once from S to 4S. */
};

#define ELECTOR_LEADER_WARNINGS \
  (ELECTOR_CRITERION_BIT (OLD_LEADER) | ELECTOR_CRITERION_BIT (CUT_LINK) | ELECTOR_CRITERION_BIT (LEADER_CHANGES))

/* It begins as zeros, and can be copied. */
typedef struct
{
  guint32 decided;      /* the criteria whose whole time has been watched */
  gboolean has_changed; /* A record may have changed a leader since the last inspection. */
  guint n_faults;       /* the judge's, at the last inspection */
  ElectorNodeSet leaders;
  ElectorNodeId agreed; /* the leader that all nodes of a whole cluster follow, or 0 */

  ElectorNodeId newest; /* the last node that has begun to lead, or 0 */
  guint32 newest_term;
  guint n_changes; /* from S on */
  guint periods;   /* bit i: the leader has changed between i·S and (i + 1)·S */

  /* A leader may give up its role on purpose; see has_resigned(). */
  gboolean has_resigned;     /* The newest leader has done so. */
  ElectorTime newest_since;  /* when it began to lead */
  ElectorTime newest_heard;  /* when it last received a message, or began to lead */
  guint n_resignations;      /* among the changes */
  gboolean is_timeout;       /* A timer has fired in the present event. */
  guint timer;               /* that timer */
  gboolean has_sent;         /* in the present event */
  guint64 follower_timers;   /* as bits: those that have fired at a node that did not lead */
  guint64 started_timers;    /* as bits: those that the present event has started */
  guint64 grant_timers;      /* as bits: those that the newest leader started when it began to lead */
  ElectorTime hold;          /* how long the newest leader may hold its lock after a renewal; 0 if it is elected */
  ElectorTime renewed_until; /* the end of the timer that its last renewal has restarted, or 0 */

  ElectorNodeId old_leader; /* at the partition or cut that is being watched; or 0 if none is */
  ElectorTime split_at;
  ElectorNodeSet lasting; /* the nodes that have led at all times since S after it */
  gboolean has_agreed;    /* The majority has agreed at some time since then. */
} ElectorLeaderChecks;

/* Half of a holding time leaves room for the delay of an answer. */
static inline gboolean
elector_leader_checks_is_about_hold (const ElectorLeaderChecks *self, ElectorTime time)
{
  return time >= self->hold / 2 && time <= self->hold;
}

static inline void
elector_leader_checks_fold (ElectorLeaderChecks *self, const ElectorRecord *record)
{
  self->has_changed |= record->kind == ELECTOR_RECORD_ROLE || record->kind == ELECTOR_RECORD_LEADER;
  self->has_sent |= record->kind == ELECTOR_RECORD_SEND;
  if (record->kind == ELECTOR_RECORD_SET_TIMER)
    {
      guint64 timer = G_GUINT64_CONSTANT (1) << record->detail;
      gboolean is_answer_to_holder = !self->is_timeout && record->node == self->newest;

      self->started_timers |= timer;
      if (is_answer_to_holder && (self->grant_timers & timer) != 0
          && elector_leader_checks_is_about_hold (self, record->a))
        self->renewed_until = record->time + record->a;
    }
  if (record->kind != ELECTOR_RECORD_TIMER && record->kind != ELECTOR_RECORD_DELIVER)
    return;
  self->has_sent = FALSE;
  self->started_timers = 0;
  self->is_timeout = record->kind == ELECTOR_RECORD_TIMER;
  self->timer = record->detail;
  if (self->is_timeout && !elector_node_set_has (&self->leaders, record->node))
    self->follower_timers |= G_GUINT64_CONSTANT (1) << self->timer;
  if (!self->is_timeout && record->node == self->newest)
    self->newest_heard = record->time;
}

/* Call it between events. Returns a sentence if one of the criteria is violated; or NULL. */
char *elector_leader_checks_inspect (ElectorLeaderChecks *self, const ElectorState *state, guint32 criteria,
                                     guint *criterion);

/* Returns the schedules that can violate some criteria, as bits. */
guint32 elector_leader_checks_list_schedules (guint32 criteria);

/* Makes the plan's runs of these schedules. Returns the first that violates a criterion or was aborted, or NULL. */
ElectorExecution *elector_leader_checks_try (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort);
