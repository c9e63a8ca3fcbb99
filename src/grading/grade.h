/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The grade of one submission: a result for each check. */

#pragma once

#include "search/fuzzer.h"
#include "trace/account.h"

typedef struct
{
  char *name;
  guint number; /* Of the check, from 1. It need not be the index plus 1. */
  gboolean is_hidden;
  gboolean is_condition; /* No check earns points unless this one passes. */
  ElectorFuzzOutcome outcome;
  gboolean is_error;   /* The program failed, not a requirement, so the check's hint does not apply. */
  gboolean is_refused; /* The model checker cannot run the query for this program. */
  char *reason;        /* Why it has failed or is undecided. A check that has passed has none. */
  guint same_as;       /* The number of an earlier visible check with the same reason, or 0. */
  char *hint;          /* Translated. NULL unless a hint fits this failure, and no earlier check has given it. */

  double points; /* Earned: either 0 or max_points. */
  double max_points;
  gboolean points_undecided; /* It might still earn them: its search was not finished, or a condition is undecided. */
  char *points_note;         /* Translated sentences on why a check that has passed earns no points, or NULL. */

  /* The search, if it has found nothing. */
  char *work;             /* Translated sentences on what was tried, or NULL. */
  guint64 n_runs;         /* Systematic runs and random walks. */
  guint64 n_states;       /* Of the model checker. */
  gboolean is_exhaustive; /* No run within the bounds of the check violates it. */
  gboolean is_reduced;    /* It got fewer or shorter runs than usual, because of their cost. */

  /* The run in which it fails, if there is one. It outlives the submission's program. */
  ElectorScenarioParts *parts; /* Without a protocol. */
  ElectorTime time;            /* When it fails. */
  char *run;                   /* The text of the saved run, if that was asked for. */
  ElectorAccount *account;     /* or NULL */

  gboolean lacks_vote; /* The task names voted_for, but the check could not read the votes there. */
} ElectorCheckResult;

typedef struct
{
  GArray *results;                  /* The ElectorCheckResult items, in the order of the checks. */
  ElectorCheckResult *precondition; /* NULL unless points depend on it; see grading/precondition.h. */
} ElectorGrade;

ElectorGrade *elector_grade_new (void);
ElectorGrade *elector_grade_copy (const ElectorGrade *self);
void elector_grade_free (ElectorGrade *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorGrade, elector_grade_free)

/* Copies the texts. The result gets the next number, and is worth 1 point. It is valid until the next one is added. */
ElectorCheckResult *elector_grade_add (ElectorGrade *self, const char *name, ElectorFuzzOutcome outcome,
                                       const char *reason);

void elector_check_result_set_scenario (ElectorCheckResult *self, ElectorScenario *scenario, ElectorTime time);

/* Returns the failing run for a protocol that has the same source as the submission. */
ElectorScenario *elector_check_result_make_scenario (const ElectorCheckResult *self, const ElectorProtocol *protocol);

/* The points that were earned, and those that all its checks are worth. */
double elector_grade_get_points (const ElectorGrade *self);
double elector_grade_get_max_points (const ElectorGrade *self);

/* Withdraws all points unless every condition has passed. Call it once, when all results have been added. */
void elector_grade_apply_conditions (ElectorGrade *self);

/* The points that might still be earned once the undecided checks are decided. The grade is final if this is 0. */
double elector_grade_get_open_points (const ElectorGrade *self);

/* Why the grade is not final, or NULL. */
const char *elector_grade_get_open_reason (const ElectorGrade *self);

/* Returns translated sentences on why checks that have passed earn no points. It is NULL if no check has passed, or if
 * the grade has points and none were withheld. Without includes_hidden, the text reveals nothing about hidden
 * checks. */
char *elector_grade_explain_points (const ElectorGrade *self, gboolean includes_hidden);

/* Returns translated sentences, or NULL unless the precondition withholds points. */
char *elector_grade_explain_precondition (const ElectorGrade *self);

/* Returns a translated sentence on a name of the task that the program ignores, or NULL. */
const char *elector_grade_get_note (const ElectorGrade *self);

/* Returns "3 of 6 points", followed by the open points and by the explanation, if there are any. */
char *elector_grade_describe_points (const ElectorGrade *self);

/* Returns "3" or "2.5", in any locale. */
char *elector_points_format (double points);

guint elector_grade_count (const ElectorGrade *self, ElectorFuzzOutcome outcome);

/* The checks that have passed and count, which are those that the student sees as passed. */
guint elector_grade_count_credited (const ElectorGrade *self);

/* Whether some points are lost however the searches that were not finished would have ended. */
gboolean elector_grade_has_lost_points (const ElectorGrade *self);

/* A submission has failed if any check has, and otherwise is undecided if any check is. */
ElectorFuzzOutcome elector_grade_get_outcome (const ElectorGrade *self);

static inline guint
elector_grade_count_passed (const ElectorGrade *self)
{
  return elector_grade_count (self, ELECTOR_FUZZ_NOTHING_FOUND);
}

static inline gboolean
elector_grade_has_passed (const ElectorGrade *self)
{
  return elector_grade_get_outcome (self) == ELECTOR_FUZZ_NOTHING_FOUND;
}

static inline gboolean
elector_check_result_has_passed (const ElectorCheckResult *self)
{
  return self->outcome == ELECTOR_FUZZ_NOTHING_FOUND;
}

/* Whether a check has passed, but a condition or the precondition withholds its points. No text
 * shows such a check as passed. */
static inline gboolean
elector_check_result_is_withheld (const ElectorCheckResult *self)
{
  return elector_check_result_has_passed (self) && self->points < self->max_points;
}

static inline const ElectorCheckResult *
elector_grade_get_result (const ElectorGrade *self, guint index)
{
  return &g_array_index (self->results, ElectorCheckResult, index);
}
