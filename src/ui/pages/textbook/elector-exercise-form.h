/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The fields that state an exercise. Emits "changed" whenever one of them does. */

#pragma once

#include "textbook/exercise.h"

#include <adwaita.h>

#define ELECTOR_TYPE_EXERCISE_FORM (elector_exercise_form_get_type ())
G_DECLARE_FINAL_TYPE (ElectorExerciseForm, elector_exercise_form, ELECTOR, EXERCISE_FORM, AdwBin)

const ElectorProtocol *elector_exercise_form_get_protocol (ElectorExerciseForm *self);

/* After an error the wrong field is marked, and exercise holds what could be read: no nodes if the ids are wrong. */
gboolean elector_exercise_form_read (ElectorExerciseForm *self, ElectorExercise *exercise, GError **error);

/* Fills in all fields but the algorithm. */
void elector_exercise_form_write (ElectorExerciseForm *self, const ElectorExercise *exercise);

void elector_exercise_form_cycle_node (ElectorExerciseForm *self, guint node);

/* Whether the exercise is the user's own: neither an example nor a drawn one. */
gboolean elector_exercise_form_is_typed (ElectorExerciseForm *self);

/* The first two write an algorithm's example or a drawn exercise, and keep what the user has typed. Restoring brings
 * the typed exercise back, unless the user has edited its replacement. */
void elector_exercise_form_show_example (ElectorExerciseForm *self, const char *algorithm);
void elector_exercise_form_lend (ElectorExerciseForm *self, const ElectorExercise *exercise);
void elector_exercise_form_restore (ElectorExerciseForm *self);
