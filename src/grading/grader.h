/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Grades programs against an assignment. These functions block, and any thread may call them.
 *
 * Whatever a submission does wrong is part of its grade. They return an error only if grading was cancelled
 * (G_IO_ERROR_CANCELLED), if Python or its sandbox is unavailable (ELECTOR_SCRIPT_ERROR_UNAVAILABLE), or if the
 * assignment's winner function fails. */

#pragma once

#include "grading/assignment.h"
#include "grading/grade.h"

#define ELECTOR_GRADER_TIMEOUT 300

typedef struct
{
  guint64 seed;
  guint effort;        /* Scales the number of runs, in percent. */
  guint timeout;       /* The limit for one submission, in seconds of CPU time. */
  gboolean keeps_runs; /* Whether a failed check gets the text of a saved run. */
  gboolean isolates;   /* Whether commands run under bubblewrap. */
  const char *folder;  /* The working folder of a command; NULL: the current one. */
  guint64 checks;      /* Bit i selects the check with the number i + 1; 0 selects all. Only these get a result. */

  /* Ends after the first check that costs points. The later ones are undecided, with a reason that must not be shown.
   */
  gboolean stops_at_loss;

  const struct ElectorSecrets *secrets; /* What the sandbox of a command must not hold; may be NULL. */

  /* Called on the grading thread when a check has ended, unless it is NULL. The conditions are not applied yet. If
   * grading must be repeated without scouts, the calls begin again with the first check. */
  void (*progress) (const ElectorGrade *finished, gpointer user_data);
  gpointer user_data;

  /* For one Python program and its scouts (search/scouts.h); 0: one for each core. No grade depends on it. */
  guint n_threads;
} ElectorGraderOptions;

#define ELECTOR_GRADER_OPTIONS_INIT \
  { .seed = 1, .effort = 100, .timeout = ELECTOR_GRADER_TIMEOUT, .keeps_runs = TRUE, .isolates = TRUE, .n_threads = 1 }

ElectorGrade *elector_grader_grade_source (const ElectorAssignment *assignment, const char *file_name,
                                           const char *source, const ElectorGraderOptions *options,
                                           GCancellable *cancellable, GError **error);
ElectorGrade *elector_grader_grade_file (const ElectorAssignment *assignment, const char *path,
                                         const ElectorGraderOptions *options, GCancellable *cancellable,
                                         GError **error);

/* Returns a grade in which every selected check has that outcome and reason, and earns nothing. */
ElectorGrade *elector_grader_reject (const ElectorAssignment *assignment, const ElectorGraderOptions *options,
                                     ElectorFuzzOutcome outcome, const char *reason);

/* Gives that outcome and reason to the selected checks that a grade lacks, and applies the conditions. */
void elector_grader_complete (ElectorGrade *grade, const ElectorAssignment *assignment,
                              const ElectorGraderOptions *options, ElectorFuzzOutcome outcome, const char *reason);

/* Only the command line may lead here. */
ElectorGrade *elector_grader_grade_command (const ElectorAssignment *assignment, const char *command,
                                            const ElectorGraderOptions *options, GCancellable *cancellable,
                                            GError **error);

/* Also fails with ELECTOR_ERROR, as "FILE:LINE: text", if the assignment has a reference solution that fails a check,
 * or for which the model checker refuses a query. */
gboolean elector_grader_check_reference (const ElectorAssignment *assignment, const ElectorGraderOptions *options,
                                         GCancellable *cancellable, GError **error);

/* Grading does this with each script; see script/inference.h. Whoever else runs a check's search must do it first. */
void elector_grader_ignore_free_names (const ElectorAssignment *assignment, struct ElectorScript *script);
