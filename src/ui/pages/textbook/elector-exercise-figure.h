/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A diagram of an exercise on the screen. A click on a node activates exercise.cycle-node with that node. */

#pragma once

#include "scene/exercise-diagram.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_EXERCISE_FIGURE (elector_exercise_figure_get_type ())
G_DECLARE_FINAL_TYPE (ElectorExerciseFigure, elector_exercise_figure, ELECTOR, EXERCISE_FIGURE, GtkWidget)

/* Shows a diagram, which was laid out with context. */
GtkWidget *elector_exercise_figure_new (ElectorDiagrams *diagrams, guint index, PangoContext *context);

/* Shows only the nodes of an exercise, which need not be valid. */
GtkWidget *elector_exercise_figure_new_for_question (const ElectorExercise *exercise, PangoContext *context);

/* Makes the figure as large as its allocation, and ignores clicks. Its nodes stand where they do in diagrams, unless
 * that is NULL. */
void elector_exercise_figure_fill_slide (ElectorExerciseFigure *self, const ElectorDiagrams *diagrams);

/* Returns the pixels per point. */
double elector_exercise_figure_get_scale (ElectorExerciseFigure *self);

/* Returns the center of a node in the widget's coordinates. */
ElectorPoint elector_exercise_figure_locate (ElectorExerciseFigure *self, guint node);

/* Starts a pen for the background of a card. It takes cr; end with elector_drawing_end(). */
void elector_exercise_drawing_begin (ElectorPen *pen, GtkWidget *widget, cairo_t *cr);
