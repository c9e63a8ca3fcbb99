/* SPDX-License-Identifier: GPL-3.0-or-later */

/* States a textbook exercise, and shows its answer at once, or after the user has tried it in practice mode.
 * Emits "play" with an ElectorRecording of the solution, or "simulate" with an ElectorScenario if it has logs. */

#pragma once

#include "export/sheet.h"
#include "textbook/solution.h"

#include <adwaita.h>

#define ELECTOR_TYPE_EXERCISE_PAGE (elector_exercise_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorExercisePage, elector_exercise_page, ELECTOR, EXERCISE_PAGE, AdwBin)

/* Ends the practice mode, and shows the example of the algorithm with this id. */
void elector_exercise_page_show_example (ElectorExercisePage *self, const char *algorithm);

/* Whether the page does not yet show the result for what is in its form. */
gboolean elector_exercise_page_is_busy (ElectorExercisePage *self);

/* Borrowed, or NULL if the exercise has none. */
ElectorSolution *elector_exercise_page_get_solution (ElectorExercisePage *self);

/* Makes a sheet of what the page shows: the answer, or only the question. The page has a solution. */
ElectorAnswerSheet *elector_exercise_page_make_sheet (ElectorExercisePage *self, GError **error);
