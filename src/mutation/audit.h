/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The audit of an assignment: finds the mutants of its reference solution that are broken, and still get full marks.
 *
 * Each mutant is graded like a submission. One with full marks then gets a deeper search for a run that violates a
 * requirement of any check. Each mutant is examined on its own, so the number of threads does not affect the result. */

#pragma once

#include "grading/grader.h"
#include "mutation/mutant.h"
#include "trace/account.h"

typedef enum
{
  ELECTOR_VERDICT_UNGRADED,        /* The audit was stopped before it came to this mutant. */
  ELECTOR_VERDICT_UNDECIDED,       /* It has lost no points, but a search of the grader was not finished. */
  ELECTOR_VERDICT_CAUGHT,          /* It has lost points. */
  ELECTOR_VERDICT_UNFINISHED,      /* It gets full marks, and the deeper search was stopped or ran out of time. */
  ELECTOR_VERDICT_MISSED,          /* It gets full marks, and the deeper search has broken it. */
  ELECTOR_VERDICT_UNDISTINGUISHED, /* It gets full marks, and the deeper search has found nothing. */
} ElectorAuditVerdict;

/* Read-only. */
typedef struct
{
  const ElectorMutant *mutant;
  ElectorAuditVerdict verdict;
  guint check; /* The number of the first check that a caught mutant fails; 0 if it loses points in another way. */

  char *reason; /* Translated sentences on why it is missed or undecided. */

  /* The run that breaks a missed mutant. */
  guint n_nodes;
  GStrv faults;
  ElectorAccount *account; /* May be NULL. */
  char *run;               /* The text of the saved run, with the mutant's source. */
} ElectorAuditItem;

typedef struct
{
  GPtrArray *mutants; /* All mutants of the reference. */
  GArray *items;      /* The ElectorAuditItem of each selected one, by number. */
  char *note;         /* Translated sentences on why the deeper search was narrower than usual, or NULL. */
  GPtrArray *scope;   /* A line on each part of the deeper search; empty if that has not begun. */
} ElectorAudit;

/* Makes the mutants, and selects all. Errors: ELECTOR_ERROR if there is no reference, and those of mutation/mutant.h.
 */
ElectorAudit *elector_audit_new (const ElectorAssignment *assignment, GError **error);
void elector_audit_free (ElectorAudit *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorAudit, elector_audit_free)

/* These narrow the selection: to the mutants with these guint numbers, or to at most so many random ones. */
void elector_audit_select (ElectorAudit *self, const GArray *numbers);
void elector_audit_sample (ElectorAudit *self, guint size, guint64 seed);

/* Called with a translated description of the work so far, on any thread, but on one at a time. */
typedef void (*ElectorAuditProgress) (const char *text);

/* Blocks until all selected mutants have their verdicts. Cancellation is no error, and keeps the verdicts so far. The
 * deeper search covers the requirements of all checks, even if options select only some for grading.
 * Errors: those of grading/grader.h, and ELECTOR_ERROR if the reference itself loses points or is broken. */
gboolean elector_audit_run (ElectorAudit *self, const ElectorAssignment *assignment,
                            const ElectorGraderOptions *options, guint n_threads, ElectorAuditProgress progress,
                            GCancellable *cancellable, GError **error);

guint elector_audit_count (const ElectorAudit *self, ElectorAuditVerdict verdict);

static inline ElectorAuditItem *
elector_audit_get_item (const ElectorAudit *self, guint index)
{
  return &g_array_index (self->items, ElectorAuditItem, index);
}
