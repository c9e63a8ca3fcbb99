/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Grades a saved run against a challenge. The run is played again; nothing that the file claims is trusted. */

#pragma once

#include "grading/grade.h"
#include "lessons/elector-lesson.h"

/* lesson must be a challenge. The current branch of the run counts. Only the main thread may call this. */
ElectorGrade *elector_hand_in_grade (ElectorLesson *lesson, const char *path);

/* Returns the grade of a hand-in that cannot be examined: all its checks are undecided. */
ElectorGrade *elector_hand_in_reject (const char *reason);
