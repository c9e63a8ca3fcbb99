/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Grades the students of a class, whatever they have handed in. Several threads may share one grader. */

#pragma once

#include "grading/class/student.h"
#include "grading/grader.h"
#include "lessons/elector-lesson.h"

typedef struct ElectorClassGrader ElectorClassGrader;

/* Either assignment or challenge is NULL, and the other is borrowed. students are the ElectorStudent items of the whole
 * class, whose files the sandbox hides from each other. */
ElectorClassGrader *elector_class_grader_new (const ElectorAssignment *assignment, ElectorLesson *challenge,
                                              GPtrArray *students, const ElectorGraderOptions *options);

/* Also removes the temporary files. */
void elector_class_grader_free (ElectorClassGrader *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorClassGrader, elector_class_grader_free)

/* Gives the student the status ELECTOR_HAND_IN_NOT_GRADED, and a grade in which every check is undecided
 * but those in finished. Takes over finished, which may be NULL. */
void elector_class_grader_skip (ElectorClassGrader *self, ElectorStudent *student, ElectorGrade *finished);

/* Sets the student's grade and status. Fails only as the functions of grader.h do, and then sets no grade. */
gboolean elector_class_grader_grade (ElectorClassGrader *self, ElectorStudent *student, GCancellable *cancellable,
                                     GError **error);
