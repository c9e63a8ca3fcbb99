/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "candidate-cards.h"

#include "scene/exercise-logs.h"
#include "scene/log-paint.h"
#include "textbook/candidates-wording.h"
#include "textbook/formula.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"
#include "elector-exercise-figure.h"
#include "exercise-cards.h"

#include <glib/gi18n.h>
#include <math.h>

#define FONT_SIZE 14.0
#define SLIDE_FONT_SHARE (1.0 / 32) /* of the shorter side */
#define MAX_GRID_HEIGHT 720
#define CARD_WIDTH_CHARS 32

typedef struct
{
  ElectorExercise exercise;
  gboolean is_answer;
} Logs;

static void
draw_logs_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  const Logs *logs = user_data;
  g_auto (ElectorLogGrid) grid = { 0 };
  gboolean fills_slide = gtk_drawing_area_get_content_height (area) == 0;
  double font_size = fills_slide ? fmax (FONT_SIZE, MIN (width, height) * SLIDE_FONT_SHARE) : FONT_SIZE;
  ElectorPen pen;

  elector_log_grid_init_for_exercise (&grid, &logs->exercise, logs->is_answer);
  elector_exercise_drawing_begin (&pen, GTK_WIDGET (area), cairo_reference (cr));
  elector_log_grid_paint (&grid, &pen, font_size, 0, 0, width, height);
  elector_drawing_end (&pen);
}

static double
measure_height (const ElectorLogGrid *grid, GtkWidget *widget)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 0, 0);
  ElectorPoint size;
  ElectorPen pen;

  elector_drawing_begin (&pen, widget, cairo_create (surface));
  size = elector_log_layout_measure (grid, &pen, FONT_SIZE);
  elector_drawing_end (&pen);
  cairo_surface_destroy (surface);
  return size.y;
}

GtkWidget *
elector_exercise_logs_new (const ElectorExercise *exercise, gboolean is_answer)
{
  const Logs logs = { *exercise, is_answer };
  GtkWidget *area = g_object_new (GTK_TYPE_DRAWING_AREA, "accessible-role", GTK_ACCESSIBLE_ROLE_IMG, NULL);
  g_auto (ElectorLogGrid) grid = { 0 };
  g_autofree char *description = NULL;

  elector_log_grid_init_for_exercise (&grid, exercise, is_answer);
  description = elector_log_grid_describe (&grid);
  gtk_accessible_update_property (GTK_ACCESSIBLE (area), GTK_ACCESSIBLE_PROPERTY_LABEL, description, -1);
  gtk_drawing_area_set_content_height (GTK_DRAWING_AREA (area),
                                       (int) MIN (ceil (measure_height (&grid, area)), MAX_GRID_HEIGHT));
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw_logs_cb, g_memdup2 (&logs, sizeof logs), g_free);
  return area;
}

GtkWidget *
elector_exercise_logs_new_for_slide (const ElectorExercise *exercise, gboolean is_answer)
{
  GtkWidget *area = elector_exercise_logs_new (exercise, is_answer);

  gtk_drawing_area_set_content_height (GTK_DRAWING_AREA (area), 0);
  return area;
}

GtkWidget *
elector_exercise_commit_bound_new (const ElectorExercise *exercise)
{
  g_autofree char *text = elector_exercise_format_commit_bound (exercise);
  GtkWidget *box = NULL;

  if (text == NULL)
    return NULL;
  box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  gtk_box_append (GTK_BOX (box), elector_label_new (_ ("Which entries are committed?"), "heading"));
  gtk_box_append (GTK_BOX (box), elector_label_new (text, NULL));
  return box;
}

GtkWidget *
elector_exercise_candidate_card_new (const ElectorSolution *solution, guint index)
{
  const ElectorCandidate *candidate = elector_solution_get_candidate (solution, index);
  g_autofree char *verdict = elector_candidate_format_verdict (&solution->exercise, candidate);
  g_autofree char *tally = elector_candidate_format_tally (&solution->exercise, candidate);
  g_autofree char *lines = elector_candidate_format_votes (&solution->exercise, candidate);
  g_autofree char *votes = elector_count_formula_bind_operators (lines);
  GtkWidget *label = elector_label_new (votes, NULL);
  GtkWidget *card = elector_exercise_card_new (verdict, tally, label);

  gtk_label_set_max_width_chars (GTK_LABEL (label), CARD_WIDTH_CHARS);
  elector_css_class_set (card, "decisive", candidate->can_win);
  return card;
}
