/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "exercise-slides.h"

#include "base/text-template.h"
#include "scene/exercise-logs.h"
#include "textbook/candidates-wording.h"
#include "textbook/wording.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "candidate-cards.h"
#include "elector-exercise-figure.h"
#include "exercise-cards.h"

#include <glib/gi18n.h>
#include <string.h>

/* The shares of a slide's width. */
#define PICTURE_COLUMNS 4
#define TEXT_COLUMNS 3

/* In bytes. Longer notes on the contents of messages get a smaller font. */
#define MAX_LARGE_NOTES 120

struct _ElectorExerciseSlides
{
  ElectorSolution *solution; /* or NULL */
  ElectorDiagrams *diagrams; /* NULL for logs, and after an error */
  GError *error;             /* why the solution is not drawn, or NULL */
  PangoContext *context;
  char *prompt;
};

/* A slide that is being built. */
typedef struct
{
  GtkWidget *picture; /* or NULL */
  GtkBox *text;
  GString *speech;
} Slide;

ElectorExerciseSlides *
elector_exercise_slides_new (ElectorSolution *solution, const char *prompt, PangoContext *context)
{
  ElectorExerciseSlides *self = g_new0 (ElectorExerciseSlides, 1);

  self->solution = solution != NULL ? elector_solution_ref (solution) : NULL;
  self->context = g_object_ref (context);
  self->prompt = g_strdup (prompt);
  if (solution != NULL && solution->candidates == NULL)
    self->diagrams = elector_diagrams_new (solution, context, &self->error);
  return self;
}

void
elector_exercise_slides_free (ElectorExerciseSlides *self)
{
  g_clear_pointer (&self->solution, elector_solution_unref);
  g_clear_pointer (&self->diagrams, elector_diagrams_unref);
  g_clear_error (&self->error);
  g_object_unref (self->context);
  g_free (self->prompt);
  g_free (self);
}

guint
elector_exercise_slides_count (const ElectorExerciseSlides *self)
{
  if (self->solution == NULL)
    return 1;
  if (self->solution->candidates != NULL)
    return 2 + self->solution->candidates->len;
  return 2 + (self->diagrams != NULL ? self->diagrams->items->len : 0);
}

static void
add_text (Slide *slide, const char *text, const char *css_class)
{
  g_autofree char *bound = elector_count_formula_bind_operators (text);

  if (text == NULL || *text == '\0')
    return;
  gtk_box_append (slide->text, elector_label_new (bound, css_class));
  elector_speech_append (slide->speech, text);
}

static void
take_text (Slide *slide, char *text, const char *css_class)
{
  add_text (slide, text, css_class);
  g_free (text);
}

static void
fill_question (const ElectorExerciseSlides *self, Slide *slide)
{
  const ElectorExercise *exercise = &self->solution->exercise;

  add_text (slide, self->prompt, "slide-title");
  take_text (slide, elector_exercise_format_question (exercise), NULL);
  take_text (slide, elector_exercise_format_warning (exercise), "error");
  if (self->error != NULL)
    take_text (slide, elector_text_capitalize (self->error->message), "slide-note");
  if (self->solution->candidates != NULL)
    {
      g_auto (ElectorLogGrid) grid = { 0 };
      g_autofree char *description = NULL;

      elector_log_grid_init_for_exercise (&grid, exercise, FALSE);
      description = elector_log_grid_describe (&grid);
      elector_speech_append (slide->speech, description);
      slide->picture = elector_exercise_logs_new_for_slide (exercise, FALSE);
    }
  else if (elector_circle_accepts (exercise, NULL))
    {
      slide->picture = elector_exercise_figure_new_for_question (exercise, self->context);
      elector_exercise_figure_fill_slide (ELECTOR_EXERCISE_FIGURE (slide->picture), self->diagrams);
      add_text (slide, _ ("An initiator has a dashed rim, and a crashed node a cross."), "slide-note");
    }
  take_text (slide, elector_exercise_format_conventions (exercise), "slide-note");
}

static void
fill_diagram (const ElectorExerciseSlides *self, guint index, Slide *slide)
{
  const ElectorDiagram *diagram = elector_diagrams_get (self->diagrams, index);
  g_autofree char *arrows = diagram->n_arrows > 0 ? elector_diagram_describe (self->solution, diagram) : NULL;
  guint n_messages = diagram->n_messages;

  slide->picture = elector_exercise_figure_new (self->diagrams, index, self->context);
  elector_exercise_figure_fill_slide (ELECTOR_EXERCISE_FIGURE (slide->picture), self->diagrams);
  add_text (slide, diagram->title, "slide-title");
  if (diagram->part == 0)
    take_text (slide, g_strdup_printf (ngettext ("%u message", "%u messages", n_messages), n_messages), "heading");
  add_text (slide, diagram->caption, NULL);
  elector_speech_append (slide->speech, arrows);
  add_text (slide, diagram->notes, strlen (diagram->notes) > MAX_LARGE_NOTES ? "slide-note" : NULL);
  if (index == 0)
    {
      add_text (slide, elector_solution_get_label_legend (self->solution), "slide-note");
      take_text (slide, elector_solution_format_key (self->solution), "slide-note");
    }
}

static void
fill_candidate (const ElectorSolution *solution, guint index, Slide *slide)
{
  const ElectorCandidate *candidate = elector_solution_get_candidate (solution, index);

  slide->picture = elector_exercise_logs_new_for_slide (&solution->exercise, FALSE);
  take_text (slide, elector_candidate_format_verdict (&solution->exercise, candidate), "slide-title");
  take_text (slide, elector_candidate_format_tally (&solution->exercise, candidate), "heading");
  take_text (slide, elector_candidate_format_votes (&solution->exercise, candidate), NULL);
}

static void
fill_result (ElectorSolution *solution, Slide *slide)
{
  g_auto (ElectorCountFormula) formula = { 0 };

  take_text (slide, elector_solution_format_headline (solution), "slide-title");
  if (solution->candidates != NULL)
    {
      slide->picture = elector_exercise_logs_new_for_slide (&solution->exercise, TRUE);
      take_text (slide, elector_exercise_format_commit_bound (&solution->exercise), NULL);
      return;
    }
  elector_count_formula_init (&formula, solution);
  slide->picture = elector_exercise_totals_new (solution, &formula);
  gtk_widget_add_css_class (slide->picture, "slide-totals");
  for (GtkWidget *cell = gtk_widget_get_first_child (slide->picture); cell != NULL;
       cell = gtk_widget_get_next_sibling (cell))
    if (GTK_IS_LABEL (cell))
      elector_speech_append (slide->speech, gtk_label_get_text (GTK_LABEL (cell)));
  take_text (slide, elector_solution_format_epilogue (solution), NULL);
  add_text (slide, formula.explanation, NULL);
  add_text (slide, formula.bounds, NULL);
}

/* Content that is too large scrolls, so that the window stays within the screen. */
static void
attach (GtkGrid *grid, GtkWidget *content, int column, int n_columns)
{
  gtk_grid_attach (grid, g_object_new (GTK_TYPE_SCROLLED_WINDOW, "child", content, "vexpand", TRUE, NULL), column, 0,
                   n_columns, 1);
}

GtkWidget *
elector_exercise_slides_build (const ElectorExerciseSlides *self, guint index, GString *speech)
{
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "column-homogeneous", TRUE, NULL);
  Slide slide = { .text = GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 0)), .speech = speech };

  if (self->solution == NULL)
    add_text (&slide, self->prompt, "slide-title");
  else if (index == 0)
    fill_question (self, &slide);
  else if (index + 1 == elector_exercise_slides_count (self))
    fill_result (self->solution, &slide);
  else if (self->diagrams != NULL)
    fill_diagram (self, index - 1, &slide);
  else
    fill_candidate (self->solution, index - 1, &slide);
  if (slide.picture != NULL)
    attach (grid, slide.picture, 0, PICTURE_COLUMNS);
  gtk_widget_add_css_class (GTK_WIDGET (slide.text), "slide-text");
  attach (grid, GTK_WIDGET (slide.text), PICTURE_COLUMNS, TEXT_COLUMNS);
  return GTK_WIDGET (grid);
}
