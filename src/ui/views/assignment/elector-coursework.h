/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A student's work on an assignment. It grades her source in a worker thread, shortly after each change. */

#pragma once

#include "grading/assignment.h"
#include "grading/grade.h"

#define ELECTOR_TYPE_COURSEWORK (elector_coursework_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCoursework, elector_coursework, ELECTOR, COURSEWORK, GObject)

/* Signal "changed" (): anything that the getters return may have changed. */
ElectorCoursework *elector_coursework_new (void);

/* Forgets the source and its grade. assignment may be NULL. */
void elector_coursework_set_assignment (ElectorCoursework *self, ElectorAssignment *assignment);
ElectorAssignment *elector_coursework_get_assignment (ElectorCoursework *self);

/* source is NULL while the editor shows no code of the student's. */
void elector_coursework_set_source (ElectorCoursework *self, const char *file_name, const char *source);
const char *elector_coursework_get_source (ElectorCoursework *self);

/* The file to hand in, for display, and whether it has the source; NULL until the student has saved. The signal
 * "file-changed" () reports a change. */
void elector_coursework_set_file (ElectorCoursework *self, const char *path, gboolean is_saved);
const char *elector_coursework_get_file (ElectorCoursework *self, gboolean *is_saved);

/* While it is busy, grade and error are those of an earlier source. Each may be NULL. */
gboolean elector_coursework_is_busy (ElectorCoursework *self);
const ElectorGrade *elector_coursework_get_grade (ElectorCoursework *self);

/* The results of the present source so far, or NULL. The signal "check-finished" () reports a further one. */
const ElectorGrade *elector_coursework_get_finished_checks (ElectorCoursework *self);

/* Why nothing can be graded: Python is unavailable, or the assignment's reference solution fails. */
const GError *elector_coursework_get_error (ElectorCoursework *self);

/* Returns the name under which the editor keeps the student's code for an assignment. */
char *elector_coursework_name_draft (const ElectorAssignment *assignment);
