/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "exercise-cards.h"

#include "scene/exercise-paint.h"
#include "textbook/phases.h"
#include "textbook/wording.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/screen-pen.h"
#include "elector-exercise-figure.h"

#include <glib/gi18n.h>

#define SAMPLE_WIDTH 36
#define SAMPLE_SCALE 1.5

/* --- Totals --- */

/* An arrow in the style of one type of message. */
typedef struct
{
  ElectorSolution *solution;
  guint type;
} Sample;

static void
sample_free (gpointer data)
{
  Sample *self = data;

  elector_solution_unref (self->solution);
  g_free (self);
}

static void
draw_sample_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer data)
{
  const Sample *self = data;
  double y = height / SAMPLE_SCALE / 2;
  ElectorPen pen;

  cairo_scale (cr, SAMPLE_SCALE, SAMPLE_SCALE);
  elector_exercise_drawing_begin (&pen, GTK_WIDGET (area), cairo_reference (cr));
  elector_diagram_paint_arrow (self->solution, self->type, &(ElectorSegment) { { 0, y }, { width / SAMPLE_SCALE, y } },
                               &pen);
  elector_drawing_end (&pen);
}

static GtkWidget *
sample_new (ElectorSolution *solution, guint type)
{
  GtkWidget *area = g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", SAMPLE_WIDTH, "accessible-role",
                                  GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);
  Sample sample = { elector_solution_ref (solution), type };

  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (area), draw_sample_cb, g_memdup2 (&sample, sizeof sample),
                                  sample_free);
  return area;
}

static void
add_row (GtkGrid *grid, int row, const char *name, const char *count, const char *formula, const char *css_class)
{
  GtkWidget *name_label = elector_label_new (name, css_class);
  GtkWidget *count_label = elector_label_new (count, css_class);

  g_object_set (name_label, "hexpand", TRUE, "width-chars", 8, NULL);
  g_object_set (count_label, "xalign", 1.0, "wrap", FALSE, NULL);
  gtk_grid_attach (grid, name_label, 1, row, 1, 1);
  gtk_grid_attach (grid, count_label, 2, row, 1, 1);
  if (formula != NULL)
    {
      GtkWidget *formula_label = elector_label_new (formula, css_class);

      gtk_label_set_wrap (GTK_LABEL (formula_label), FALSE);
      gtk_grid_attach (grid, formula_label, 3, row, 1, 1);
    }
}

GtkWidget *
elector_exercise_totals_new (ElectorSolution *solution, const ElectorCountFormula *formula)
{
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "row-spacing", 10, "column-spacing", 12, NULL);
  g_autofree char *total = g_strdup_printf ("%u", solution->messages->len);
  g_autofree char *elapsed = elector_solution_format_elapsed (solution);
  GtkWidget *elapsed_label = elector_label_new (elapsed, NULL);
  int row = 0;

  add_row (grid, row++, _ ("Message"), _ ("Count"), formula->total != NULL ? _ ("In general") : NULL, "dim-label");
  for (guint i = 0; i < solution->n_types; i++)
    {
      guint type = solution->types[i];
      const ElectorCountTerm *term =
          elector_count_formula_find (formula, elector_solution_get_type_name (solution, type));
      g_autofree char *name = elector_solution_format_type (solution, type);
      g_autofree char *count = g_strdup_printf ("%u", solution->counts[type]);

      gtk_grid_attach (grid, sample_new (solution, type), 0, row, 1, 1);
      add_row (grid, row++, name, count, term != NULL ? term->text : NULL, NULL);
    }
  gtk_grid_attach (grid, gtk_separator_new (GTK_ORIENTATION_HORIZONTAL), 0, row++, formula->total != NULL ? 4 : 3, 1);
  add_row (grid, row++, _ ("Total"), total, formula->total, "heading");
  gtk_label_set_max_width_chars (GTK_LABEL (elapsed_label), 1);
  gtk_grid_attach (grid, elapsed_label, 0, row, formula->total != NULL ? 4 : 3, 1);
  return GTK_WIDGET (grid);
}

static void
add_cell (GtkGrid *grid, guint column, guint row, const char *text, const char *css_class)
{
  GtkWidget *label = elector_label_new (text, css_class);

  g_object_set (label, "wrap", FALSE, "xalign", column > 0 ? 1.0 : 0.0, NULL);
  gtk_grid_attach (grid, label, (int) column, (int) row, 1, 1);
}

GtkWidget *
elector_exercise_tallies_new (const ElectorSolution *solution)
{
  const ElectorConfig *config = &solution->exercise.config;
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "row-spacing", 4, "column-spacing", 24, NULL);
  guint values[ELECTOR_EXERCISE_MAX_NODES + 1];

  add_cell (grid, 0, 0, _ ("Node"), "heading");
  for (guint node = 1; node <= config->n_nodes; node++)
    add_cell (grid, elector_config_get_ring_position (config, node) + 1, 0, elector_config_name_node (config, node),
              "heading");
  for (guint row = 0; row < elector_solution_count_tally_rows (solution); row++)
    {
      g_autofree char *title = elector_solution_get_tally_row (solution, row, values);

      add_cell (grid, 0, row + 1, title, NULL);
      for (guint node = 1; node <= config->n_nodes; node++)
        {
          g_autofree char *number = g_strdup_printf ("%u", values[node]);

          add_cell (grid, elector_config_get_ring_position (config, node) + 1, row + 1, number, NULL);
        }
    }
  return g_object_new (GTK_TYPE_SCROLLED_WINDOW, "vscrollbar-policy", GTK_POLICY_NEVER, "child", grid, NULL);
}

static void
add_section (GtkWidget *box, const char *title, const char *text)
{
  g_autofree char *bound = elector_count_formula_bind_operators (text);
  GtkWidget *label = NULL;

  if (text == NULL)
    return;
  label = elector_label_new (bound, NULL);
  gtk_widget_set_margin_bottom (label, 8);
  gtk_box_append (GTK_BOX (box), elector_label_new (title, "heading"));
  gtk_box_append (GTK_BOX (box), label);
}

GtkWidget *
elector_exercise_formula_new (const ElectorCountFormula *formula)
{
  GtkWidget *box = NULL;

  if (formula->explanation == NULL && formula->bounds == NULL)
    return NULL;
  box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  add_section (box, _ ("Formula"), formula->explanation);
  add_section (box, _ ("Bounds"), formula->bounds);
  return box;
}

/* --- Rounds --- */

/* The figure decides how wide a card is, so its texts ask for no width of their own. */
static void
add_text (GtkWidget *card, const char *text, const char *css_class)
{
  GtkWidget *label = elector_label_new (text, css_class);

  gtk_label_set_max_width_chars (GTK_LABEL (label), 1);
  gtk_box_append (GTK_BOX (card), label);
}

GtkWidget *
elector_exercise_card_new (const char *title, const char *detail, GtkWidget *content)
{
  GtkWidget *card = gtk_box_new (GTK_ORIENTATION_VERTICAL, 2);
  GtkWidget *header = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *heading = elector_label_new (title, "heading");

  gtk_widget_add_css_class (card, "card");
  gtk_widget_set_hexpand (heading, TRUE);
  gtk_box_append (GTK_BOX (header), heading);
  gtk_box_append (GTK_BOX (header), elector_label_new (detail, "dim-label"));
  gtk_box_append (GTK_BOX (card), header);
  gtk_box_append (GTK_BOX (card), content);
  return card;
}

static gboolean
has_new_leader (const ElectorSolution *solution, guint round)
{
  ElectorNodeId winner = elector_solution_get_winner (solution);

  if (solution->phases != NULL)
    return elector_solution_get_phase (solution, round)->is_announcement;
  return elector_solution_get_round (solution, round)->roles[winner] == ELECTOR_ROLE_LEADER
         && (round == 0 || elector_solution_get_round (solution, round - 1)->roles[winner] != ELECTOR_ROLE_LEADER);
}

GtkWidget *
elector_exercise_round_card_new (ElectorDiagrams *diagrams, guint index, PangoContext *context)
{
  const ElectorDiagram *diagram = elector_diagrams_get (diagrams, index);
  guint n_messages = diagram->n_messages;
  g_autofree char *count = g_strdup_printf (ngettext ("%u message", "%u messages", n_messages), n_messages);
  GtkWidget *card = elector_exercise_card_new (diagram->title, diagram->part == 0 ? count : "",
                                               elector_exercise_figure_new (diagrams, index, context));

  elector_css_class_set (card, "decisive", has_new_leader (diagrams->solution, diagram->round));
  add_text (card, diagram->caption, NULL);
  if (*diagram->notes != '\0')
    add_text (card, diagram->notes, "caption");
  return card;
}

GtkWidget *
elector_exercise_question_card_new (const ElectorExercise *exercise, PangoContext *context)
{
  GtkWidget *card = elector_exercise_card_new (_ ("Before the election"), "",
                                               elector_exercise_figure_new_for_question (exercise, context));

  add_text (card, _ ("An initiator has a dashed rim, and a crashed node a cross."), NULL);
  return card;
}
