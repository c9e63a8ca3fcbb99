/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One row of the results: a student or group, the hand-in, and its grade. */

#pragma once

#include "grading/class/solution.h"
#include "grading/class/student-name.h"
#include "grading/grade.h"

/* One of the people to whom Gradescope ascribes a submission. Each field may be NULL. */
typedef struct
{
  char *name;
  char *id;
  char *email;
} ElectorSubmitter;

void elector_submitter_free (ElectorSubmitter *self);

/* The name, or else the address or the id. */
const char *elector_submitter_get_label (const ElectorSubmitter *self);

typedef struct
{
  char *submission; /* The first of the student's entries in the download, or the argument; in UTF-8. */
  ElectorStudentName name;
  ElectorStudentName other_name; /* The less likely reading of Canvas's name; empty if there is only one. */
  gboolean is_reread;            /* Whether name is the second reading. */
  gboolean repeats_file_id;      /* In the first reading, two files would have the same number. */
  gboolean is_unsettled;         /* The download alone does not say for sure which id or login this is. */
  gboolean is_unlisted;          /* There is a roster, and it does not say whose GitHub account this is. */
  GPtrArray *submitters;         /* The ElectorSubmitter items in Gradescope's layout, and otherwise NULL. */

  /* What is graded: either a command or the files. */
  char *command;
  GPtrArray *roots; /* Borrowed ElectorFile items. */
  ElectorSolutionFiles *files;

  ElectorHandInStatus status;
  ElectorGrade *grade;
  GPtrArray *run_paths; /* For each result, where its run was saved or NULL. The array is NULL if none was saved. */
} ElectorStudent;

ElectorStudent *elector_student_new (const char *submission);

/* A student who has handed in this entry, and is named after it. */
ElectorStudent *elector_student_new_for_entry (const ElectorFile *entry);
void elector_student_free (ElectorStudent *self);

/* The name of the first entry, without its ending. */
char *elector_student_dup_entry_name (const ElectorStudent *self);

/* What the student had called an entry, without what Moodle or Canvas has put before it. */
char *elector_student_dup_own_name (const ElectorStudent *self, const ElectorFile *entry);

/* The path of the solution within the hand-in, or NULL. */
const char *elector_student_get_file (const ElectorStudent *self);

/* Where the run of a result was saved, or NULL. */
const char *elector_student_get_run_path (const ElectorStudent *self, guint index);

/* The points of the undecided checks that the student might still earn. The grade is final if this is 0. */
double elector_student_get_open_points (const ElectorStudent *self);

/* Why the grade is not final, or NULL. */
const char *elector_student_get_open_reason (const ElectorStudent *self);

/* Why Elector refuses to give the student any score, or NULL. Such a grade has no points to report, not even 0. */
const char *elector_student_get_refusal (const ElectorStudent *self);

/* "pass", "fail" or "undecided". */
const char *elector_outcome_to_grade_id (ElectorFuzzOutcome outcome);
