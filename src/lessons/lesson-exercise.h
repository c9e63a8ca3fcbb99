/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A step with "ids" or "initiators" plays an election in the round-based model of the textbook exercises. Its scenario
 * carries the exercise, which is solved only when the step begins: listing the lessons must not run any program.
 * It is replayed event by event, so that the time bar cannot give an answer away. */

#pragma once

#include "lessons/lesson-focus.h"
#include "textbook/exercise.h"

/* Whether the step that keys is at begins such an election. */
gboolean elector_lesson_starts_exercise (const ElectorKeyReader *keys);

/* Returns the scenario of that election. It takes over parts, which give the algorithm, its options and the default
 * ids. value is that of the step's control, or NULL. An error has the file and the line. */
ElectorScenario *elector_lesson_read_exercise (const ElectorKeyReader *keys, ElectorScenarioParts *parts,
                                               const char *value, GError **error);

/* If the scenario's exercise has ids like "a" or "S1", replaces them with numbers in the step's keys that take nodes.
 */
void elector_lesson_resolve_names (ElectorKeyReader *keys, ElectorScenario *scenario);

/* Checks that a step does nothing that its scenario does not allow: faults in an exercise, or the goal "end" and the
 * measure "delays" outside one. In an exercise, it makes "messages" leave out routine ones, as the textbooks do. */
gboolean elector_lesson_fit_step (const ElectorKeyReader *keys, ElectorScenario *scenario, ElectorLessonStep *step,
                                  GError **error);

/* Returns a run at time 0, or NULL if the scenario's exercise cannot be solved. */
ElectorRun *elector_lesson_begin_run (ElectorScenario *scenario, GError **error);
