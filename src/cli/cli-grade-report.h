/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Prints the grades of a class, and saves the runs of failed checks. */

#pragma once

#include "cli/cli.h"
#include "grading/assignment.h"
#include "grading/grade.h"

typedef struct
{
  char *argument; /* A path, or "exec:COMMAND". */
  char *name;     /* The same in UTF-8. */
  ElectorGrade *grade;
  GPtrArray *run_paths; /* For each check, where its run was saved or NULL. The array is NULL if none was saved. */
} ElectorCliSubmission;

ElectorCliSubmission *elector_cli_submission_new (const char *argument);
void elector_cli_submission_free (ElectorCliSubmission *self);

guint elector_cli_grade_count (GPtrArray *submissions, ElectorFuzzOutcome outcome);

/* Saves each run as "FOLDER/NAME-CHECK.elector". Every submission gets a name of its own. */
gboolean elector_cli_grade_save_runs (GPtrArray *submissions, const char *folder, GError **error);

/* assignment has the hints, and is NULL for a challenge. There must be at least one submission. */
void elector_cli_grade_print (GPtrArray *submissions, const char *title, const ElectorAssignment *assignment,
                              ElectorCliFormat format);
