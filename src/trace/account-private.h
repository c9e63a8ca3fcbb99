/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shared by account-steps.c, which chooses the steps of an account, and account.c, which puts them into words. */

#pragma once

#include "core/needs.h"
#include "trace/raft-rules.h"

/* How much a step tells. */
typedef enum
{
  UNRELATED, /* The violation does not depend on it. */
  ROUTINE,   /* It only connects other steps, like a heartbeat. */
  REPEATED,  /* It is like steps before and after it, with nothing important between. */
  MINOR,
  MAJOR, /* a fault, or a change of the leader */
  KEY,   /* the marked step, its evidence, and the last step */
} Weight;

/* A write or a read of the client. */
typedef struct
{
  gboolean is_write;
  guint32 number;
  guint32 value;
  const ElectorRunStep *request;
  const ElectorRunStep *answer; /* NULL for a write that was not accepted */
} ElectorOperationSteps;

typedef struct
{
  const ElectorSteps *steps;
  const ElectorConfig *config;
  gboolean is_raft;
  gboolean is_safety;
  gboolean tells_logs;        /* Logs have no bearing on who is elected twice. */
  guint8 *weights;            /* by step */
  guint *numbers;             /* by step: its number in the account, or 0 */
  gboolean lacks_holder;      /* The violation is that no candidate holds a lock. */
  GPtrArray *silent_timeouts; /* the steps that show_silent_timeouts() has chosen */
  GArray *operations;         /* of ElectorOperationSteps: those that conflict; empty for another kind of violation */
} Teller;

static inline gboolean
elector_run_step_forgets_vote (const ElectorRunStep *step)
{
  return step->clears_vote && step->before.ballot.term == step->after.status.term
         && step->before.ballot.vote != ELECTOR_NO_NODE;
}

static inline gboolean
elector_run_step_changes_status (const ElectorRunStep *step)
{
  const ElectorStatus *before = &step->before.status;
  const ElectorStatus *after = &step->after.status;

  return step->has_voted || before->term != after->term || before->role != after->role
         || before->leader != after->leader || before->condition != after->condition;
}

static inline gboolean
elector_run_step_changes_data (const ElectorRunStep *step)
{
  return elector_run_step_changes_log (step) || step->after.commit > step->before.commit || step->has_accepted
         || step->has_answered || step->has_changed_x;
}

void elector_account_choose_steps (Teller *self, ElectorProperty property, const ElectorRaftBreach *breach);
const ElectorRecord *elector_account_find_set_change (const Teller *self, const ElectorRunStep *step, guint value);
gboolean elector_account_is_waiting_candidate (const Teller *self, guint node);
const ElectorRunStep *elector_account_find_loss_of_timers (const Teller *self, ElectorNodeId node);

/* account-conflict.c. The first function lists the operations of the run's first conflict, in the order in which they
 * were sent. The second returns a sentence on one of them, once the steps have their numbers. */
void elector_account_list_conflict (const ElectorSteps *steps, GArray *operations);
char *elector_account_format_operation (const Teller *self, const ElectorOperationSteps *operation);

/* account-lines.c. The array borrows each ElectorProgramLine that the step has run. rule is the one that the step
 * breaks, if any. */
GPtrArray *elector_account_list_lines (const Teller *self, const ElectorRunStep *step);
guint elector_account_get_line_number (const Teller *self, const ElectorProgramLine *line);
guint elector_account_find_line (const Teller *self, const ElectorRunStep *step, ElectorRaftRule rule);
