/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The slides of an exercise: the question, each diagram or candidate, and the result. */

#pragma once

#include "scene/exercise-diagram.h"

#include <gtk/gtk.h>

typedef struct _ElectorExerciseSlides ElectorExerciseSlides;

/* The prompt is the title of the first slide. If solution is NULL, the prompt says why, and is all that is shown. */
ElectorExerciseSlides *elector_exercise_slides_new (ElectorSolution *solution, const char *prompt,
                                                    PangoContext *context);
void elector_exercise_slides_free (ElectorExerciseSlides *self);

guint elector_exercise_slides_count (const ElectorExerciseSlides *self);

/* Builds a slide, and appends its text for a screen reader to speech. */
GtkWidget *elector_exercise_slides_build (const ElectorExerciseSlides *self, guint index, GString *speech);
