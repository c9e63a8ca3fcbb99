/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Asks for the winner and the message counts of an exercise, and marks the answers. Then it emits "checked" with the
 * number of correct answers and the number of questions. */

#pragma once

#include "textbook/solution.h"

#include <adwaita.h>

#define ELECTOR_TYPE_EXERCISE_QUIZ (elector_exercise_quiz_get_type ())
G_DECLARE_FINAL_TYPE (ElectorExerciseQuiz, elector_exercise_quiz, ELECTOR, EXERCISE_QUIZ, AdwBin)

/* Starts with empty fields. Without a solution, there are no questions. */
void elector_exercise_quiz_ask (ElectorExerciseQuiz *self, const ElectorSolution *solution);
