/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The finished grades of a class that is not complete yet, so that a second run can resume it. Each is a file that is
 * named after a checksum of everything on which the grade depends. Several threads may share one instance. */

#pragma once

#include "grading/class/student.h"
#include "grading/grader.h"

/* For the folder, which all classes share. */
#define ELECTOR_SAVED_GRADES_DAYS_MAX 30
#define ELECTOR_SAVED_GRADES_FILES_MAX 10000
#define ELECTOR_SAVED_GRADES_SIZE_MAX (G_GUINT64_CONSTANT (256) << 20)

typedef struct ElectorSavedGrades ElectorSavedGrades;

/* Returns NULL if the grades of these ElectorStudent items are not to be saved: there is only one, saving is turned
 * off, or a submission will run without a sandbox and could forge them. Otherwise it removes what is over the limits.
 * assignment is NULL for a challenge, whose grades are never saved. */
ElectorSavedGrades *elector_saved_grades_open (const ElectorAssignment *assignment, const ElectorGraderOptions *options,
                                               GPtrArray *students);
void elector_saved_grades_free (ElectorSavedGrades *self);

/* Gives each student the grade and status that were saved, if there are any. Returns how many have got them. */
guint elector_saved_grades_restore (ElectorSavedGrades *self);

/* Returns FALSE if the student's grade is not saved; a second run then grades that student again. */
gboolean elector_saved_grades_add (ElectorSavedGrades *self, const ElectorStudent *student);

/* Removes the grades of this class. */
void elector_saved_grades_discard (ElectorSavedGrades *self);
