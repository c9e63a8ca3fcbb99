/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shared by account-steps.c, which chooses the steps of an account, and account.c, which puts them into words. */

#pragma once

#include "core/needs.h"
#include "trace/account.h"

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

/* A step's part in what repeats at the end of a run. */
typedef enum
{
  CYCLE_NONE,
  CYCLE_RECURS, /* Steps like it go on until the end. */
  CYCLE_ROUND,  /* It belongs to the one round that is shown. */
} Cycle;

/* The first step of a flood in which one message becomes several. */
typedef struct
{
  const ElectorRunStep *step; /* or NULL */
  guint n_messages;
  guint n_later; /* like steps that follow */
} ElectorFork;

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
  ElectorSymptom symptom;
  guint8 *cycles;   /* by step */
  ElectorFork fork; /* of a flood */
  guint start_up;   /* The steps before this one are folded, apart from the important ones. */
  guint wait;       /* From this step on, ignored and refused messages explain a stall; or G_MAXUINT. */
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

/* account-cycles.c. Two steps share a class if they are the same kind of event with the same kinds of effects. The calm
 * is the index of the first step after the last fault. The round is written to cycles. */
char *elector_account_classify_step (const Teller *self, const ElectorRunStep *step);
guint elector_account_find_calm (const Teller *self);
void elector_account_find_round (Teller *self);
ElectorFork elector_account_find_fork (const Teller *self);

/* account-lines.c. The arrays borrow ElectorProgramLines that the step has run. rule is the one that the step
 * breaks, if any. */
GPtrArray *elector_account_list_lines (const Teller *self, const ElectorRunStep *step);
GPtrArray *elector_account_list_deciding_lines (const Teller *self, const ElectorRunStep *step);
GPtrArray *elector_account_list_sending_lines (const Teller *self, const ElectorRunStep *step);
guint elector_account_get_line_number (const Teller *self, const ElectorProgramLine *line);
guint elector_account_find_line (const Teller *self, const ElectorRunStep *step, ElectorRaftRule rule);
