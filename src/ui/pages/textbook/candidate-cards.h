/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Builds the parts of an exercise with logs, and of its answer. */

#pragma once

#include "textbook/solution.h"

#include <gtk/gtk.h>

/* The logs of an answer mark the committed entries. */
GtkWidget *elector_exercise_logs_new (const ElectorExercise *exercise, gboolean is_answer);

/* The logs grow with their allocation. */
GtkWidget *elector_exercise_logs_new_for_slide (const ElectorExercise *exercise, gboolean is_answer);

/* Returns NULL if it is unknown which entries are committed. */
GtkWidget *elector_exercise_commit_bound_new (const ElectorExercise *exercise);

GtkWidget *elector_exercise_candidate_card_new (const ElectorSolution *solution, guint index);
