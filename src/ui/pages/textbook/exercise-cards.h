/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Builds the parts of an exercise's answer. */

#pragma once

#include "scene/exercise-diagram.h"
#include "textbook/formula.h"

#include <gtk/gtk.h>

GtkWidget *elector_exercise_totals_new (ElectorSolution *solution, const ElectorCountFormula *formula);

/* Returns NULL if there is neither a formula nor a bound. */
GtkWidget *elector_exercise_formula_new (const ElectorCountFormula *formula);

GtkWidget *elector_exercise_card_new (const char *title, const char *detail, GtkWidget *content);
GtkWidget *elector_exercise_round_card_new (ElectorDiagrams *diagrams, guint index, PangoContext *context);
GtkWidget *elector_exercise_question_card_new (const ElectorExercise *exercise, PangoContext *context);

/* The messages of each node. */
GtkWidget *elector_exercise_tallies_new (const ElectorSolution *solution);
