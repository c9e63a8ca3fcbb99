/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/sheet.h"

#include "base/error.h"
#include "export/sheet-candidates.h"
#include "scene/exercise-paint.h"
#include "textbook/candidates-wording.h"
#include "textbook/formula.h"
#include "textbook/wording.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define MARGIN 36.0
#define WIDTH (ELECTOR_ANSWER_SHEET_WIDTH - 2 * MARGIN)
#define BOTTOM (ELECTOR_ANSWER_SHEET_HEIGHT - MARGIN)
#define GAP 5.0
#define PADDING 6.0
#define TITLE_HEIGHT 17.0
#define TABLE_ROW_HEIGHT 14.0
#define TALLY_ROW_HEIGHT 11.0
#define BLANK_ROW_HEIGHT 20.0
#define TALLY_HEAD_WIDTH 100.0
#define MAX_QUESTION_SCALE 1.5

/* A sheet shrinks by up to this much if it then fits on one page. */
#define MIN_SCALE 0.87

/* Cairo's images have at most 32,767 rows, and a PNG has two for each point. */
#define MAX_PNG_HEIGHT 16000

static const ElectorInk headline_ink = { 15, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk question_ink = { 11, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk bold_ink = { 9, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk text_ink = { 9, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
static const ElectorInk small_ink = { 7.5, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };

/* A row of diagrams, or one candidate. */
typedef struct
{
  guint first;
  guint end;
  guint page;
  double y; /* on its page */
  double height;
} Row;

struct ElectorAnswerSheet
{
  PangoContext *context;
  ElectorExercise exercise;
  ElectorDiagrams *diagrams; /* NULL if it has only the question */
  double summary_height;
  GArray *rows; /* of Row */
  guint n_pages;
  double scale; /* of the pages */
};

static void
begin_pen (ElectorAnswerSheet *self, ElectorPen *pen, cairo_t *cr)
{
  elector_pen_init_cairo (pen, cr, self->context, elector_palette_get (ELECTOR_THEME_LIGHT));
  pango_layout_set_single_paragraph_mode (pen->layout, FALSE);
  pango_layout_set_wrap (pen->layout, PANGO_WRAP_WORD_CHAR);
}

/* --- The summary --- */

static void
paint_cells (ElectorPen *pen, const ElectorInk *ink, double y, const char *name, const char *numbers, const char *count,
             const char *formula)
{
  double middle = y + TABLE_ROW_HEIGHT / 2;

  pango_layout_set_ellipsize (pen->layout, PANGO_ELLIPSIZE_END);
  pango_layout_set_width (pen->layout, 215 * PANGO_SCALE);
  elector_pen_write (pen, name, ink, MARGIN + 36, middle, 0, WIDTH);
  pango_layout_set_width (pen->layout, 135 * PANGO_SCALE);
  elector_pen_write (pen, numbers, ink, MARGIN + 255, middle, 0, WIDTH);
  pango_layout_set_width (pen->layout, -1);
  pango_layout_set_ellipsize (pen->layout, PANGO_ELLIPSIZE_NONE);
  elector_pen_write (pen, count, ink, MARGIN + 425, middle, 1, WIDTH);
  elector_pen_write (pen, formula != NULL ? formula : "", ink, MARGIN + 440, middle, 0, WIDTH);
  elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 0.5, MARGIN, y + TABLE_ROW_HEIGHT, WIDTH, 0.4);
}

/* Returns the lower edge of the table. */
static double
paint_table (const ElectorSolution *solution, const ElectorCountFormula *formula, ElectorPen *pen, double y)
{
  g_autofree char *total = g_strdup_printf ("%u", solution->messages->len);

  paint_cells (pen, &bold_ink, y, _ ("Message"), solution->phases == NULL ? _ ("Arrows") : "", _ ("Count"),
               formula->total != NULL ? _ ("In general") : NULL);
  y += TABLE_ROW_HEIGHT;
  for (guint i = 0; i < solution->n_types; i++)
    {
      guint type = solution->types[i];
      const ElectorCountTerm *term =
          elector_count_formula_find (formula, elector_solution_get_type_name (solution, type));
      g_autofree char *name = elector_solution_format_type (solution, type);
      g_autofree char *numbers = elector_solution_format_numbers (solution, type);
      g_autofree char *count = g_strdup_printf ("%u", solution->counts[type]);
      double middle = y + TABLE_ROW_HEIGHT / 2;

      elector_diagram_paint_arrow (solution, type, &(ElectorSegment) { { MARGIN, middle }, { MARGIN + 30, middle } },
                                   pen);
      paint_cells (pen, &text_ink, y, name, solution->phases == NULL ? numbers : "", count,
                   term != NULL ? term->text : NULL);
      y += TABLE_ROW_HEIGHT;
    }
  paint_cells (pen, &bold_ink, y, _ ("Total"), "", total, formula->total);
  return y + TABLE_ROW_HEIGHT;
}

/* A part of the table with a column for each node. */
typedef struct
{
  const ElectorConfig *config;
  guint first; /* positions on the ring */
  guint end;
  double column_width;
  double row_height;
  double y;
} Columns;

/* values is indexed by node. If it is NULL, the cells have the nodes' names if is_head, and otherwise stay blank. */
static void
paint_columns (Columns *self, const char *title, const guint *values, gboolean is_head, ElectorPen *pen)
{
  ElectorInk ink = { small_ink.size, is_head, ELECTOR_COLOR_FOREGROUND, 1 };
  double middle = self->y + self->row_height / 2;

  pango_layout_set_ellipsize (pen->layout, PANGO_ELLIPSIZE_END);
  pango_layout_set_width (pen->layout, (int) (TALLY_HEAD_WIDTH - PADDING) * PANGO_SCALE);
  elector_pen_write (pen, title, &ink, MARGIN, middle, 0, WIDTH);
  pango_layout_set_width (pen->layout, -1);
  pango_layout_set_ellipsize (pen->layout, PANGO_ELLIPSIZE_NONE);
  for (guint position = self->first; position < self->end; position++)
    {
      guint node = elector_config_get_ring_node (self->config, position);
      double x = MARGIN + TALLY_HEAD_WIDTH + (position - self->first) * self->column_width;
      g_autofree char *number = values != NULL ? g_strdup_printf ("%u", values[node]) : g_strdup ("");

      elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 0.5, x, self->y, 0.4, self->row_height);
      elector_pen_write (pen, is_head ? elector_config_name_node (self->config, node) : number, &ink,
                         x + self->column_width / 2, middle, 0.5, WIDTH);
    }
  self->y += self->row_height;
  elector_pen_fill (pen, ELECTOR_COLOR_FOREGROUND, 0.5, MARGIN, self->y,
                    TALLY_HEAD_WIDTH + (self->end - self->first) * self->column_width, 0.4);
}

static void
paint_tally_rows (Columns *columns, const ElectorSolution *solution, ElectorPen *pen)
{
  guint values[ELECTOR_EXERCISE_MAX_NODES + 1];

  paint_columns (columns, _ ("Node"), NULL, TRUE, pen);
  for (guint row = 0; row < (solution != NULL ? elector_solution_count_tally_rows (solution) : 0); row++)
    {
      g_autofree char *title = elector_solution_get_tally_row (solution, row, values);

      paint_columns (columns, title, values, FALSE, pen);
    }
  if (solution == NULL)
    {
      paint_columns (columns, _ ("Sent"), NULL, FALSE, pen);
      paint_columns (columns, _ ("Received"), NULL, FALSE, pen);
    }
}

/* Paints the messages of each node, or a blank table if solution is NULL. Returns the lower edge. */
static double
paint_tallies (const ElectorConfig *config, const ElectorSolution *solution, ElectorPen *pen, double y)
{
  const double room = WIDTH - TALLY_HEAD_WIDTH;
  Columns columns = { .config = config, .row_height = solution != NULL ? TALLY_ROW_HEIGHT : BLANK_ROW_HEIGHT, .y = y };
  double needed = elector_pen_measure (pen, "000", &small_ink, NULL);
  guint n_columns = 0;

  for (guint node = 1; node <= config->n_nodes; node++)
    needed = fmax (needed, elector_pen_measure (pen, elector_config_name_node (config, node), &bold_ink, NULL));
  n_columns = MIN ((guint) (room / (needed + 3)), config->n_nodes);
  columns.column_width = room / n_columns;
  for (; columns.first < config->n_nodes; columns.first = columns.end)
    {
      columns.end = MIN (columns.first + n_columns, config->n_nodes);
      paint_tally_rows (&columns, solution, pen);
      columns.y += GAP;
    }
  return columns.y;
}

static double
paint_paragraph (ElectorPen *pen, const char *text, const ElectorInk *ink, double y)
{
  return text != NULL ? y + elector_pen_write_lines (pen, text, ink, MARGIN, y, WIDTH) + GAP : y;
}

static double
paint_candidates_summary (const ElectorSolution *solution, ElectorPen *pen)
{
  g_autofree char *question = elector_exercise_format_question (&solution->exercise);
  g_autofree char *headline = elector_solution_format_headline (solution);
  g_autofree char *bound = elector_exercise_format_commit_bound (&solution->exercise);
  g_autofree char *warning = elector_exercise_format_warning (&solution->exercise);
  g_autofree char *conventions = elector_exercise_format_conventions (&solution->exercise);
  g_autofree char *footnote = g_strdup_printf (_ ("Conventions: %s"), conventions);
  double y = paint_paragraph (pen, question, &question_ink, MARGIN);

  y += elector_sheet_paint_logs (&solution->exercise, TRUE, pen, MARGIN, y, WIDTH) + GAP;
  y = paint_paragraph (pen, warning, &bold_ink, y);
  y = paint_paragraph (pen, headline, &headline_ink, y);
  y = paint_paragraph (pen, bound, &text_ink, y);
  y = paint_paragraph (pen, footnote, &small_ink, y);
  return y - MARGIN;
}

static double
paint_rounds_summary (const ElectorSolution *solution, ElectorPen *pen)
{
  g_auto (ElectorCountFormula) formula = { 0 };
  g_autofree char *question = elector_exercise_format_question (&solution->exercise);
  g_autofree char *headline = elector_solution_format_headline (solution);
  g_autofree char *conventions = elector_exercise_format_conventions (&solution->exercise);
  g_autofree char *footnote = g_strdup_printf (_ ("Conventions: %s"), conventions);
  g_autofree char *legend =
      g_strjoin (" ", _ ("A candidate has a dashed rim, the leader a crown, and a crashed node a cross."),
                 elector_solution_get_label_legend (solution), NULL);
  g_autofree char *epilogue = elector_solution_format_epilogue (solution);
  g_autofree char *elapsed = elector_solution_format_elapsed (solution);
  g_autofree char *key = elector_solution_format_key (solution);
  g_autofree char *explanation = NULL;
  g_autofree char *bounds = NULL;
  double y = MARGIN;

  elector_count_formula_init (&formula, solution);
  explanation = elector_count_formula_bind_operators (formula.explanation);
  bounds = elector_count_formula_bind_operators (formula.bounds);
  y = paint_paragraph (pen, question, &question_ink, y);
  y = paint_paragraph (pen, headline, &headline_ink, y);
  y = paint_paragraph (pen, elapsed, &text_ink, y);
  y = paint_paragraph (pen, epilogue, &text_ink, y);
  y = paint_table (solution, &formula, pen, y) + GAP;
  y = paint_paragraph (pen, explanation, &text_ink, y);
  y = paint_paragraph (pen, bounds, &text_ink, y);
  y = paint_tallies (&solution->exercise.config, solution, pen, y);
  y = paint_paragraph (pen, key, &text_ink, y);
  y = paint_paragraph (pen, footnote, &small_ink, y);
  y = paint_paragraph (pen, legend, &small_ink, y);
  return y - MARGIN;
}

/* Returns the lower edge. */
static double
paint_circle (ElectorAnswerSheet *self, ElectorPen *pen, double y)
{
  ElectorCircle circle;
  double scale = 0;

  elector_circle_init (&circle, &self->exercise, self->context);
  scale = MIN (MAX_QUESTION_SCALE, ELECTOR_ANSWER_SHEET_HEIGHT * 0.45 / circle.height);
  cairo_save (pen->cr);
  cairo_translate (pen->cr, MARGIN + WIDTH / 2, y + scale * circle.height / 2);
  cairo_scale (pen->cr, scale, scale);
  elector_paper_begin_element (pen, ELECTOR_PAPER_FIGURE, _ ("The nodes on a circle"));
  elector_circle_paint (&circle, &self->exercise, pen);
  elector_paper_end_element (pen);
  cairo_restore (pen->cr);
  return paint_paragraph (
      pen, _ ("The nodes are listed clockwise. An initiator has a dashed rim, and a crashed node a cross."), &small_ink,
      y + scale * circle.height + GAP);
}

/* It leaves out the warning about impossible logs too, since that may be what the question is about. */
static double
paint_question (ElectorAnswerSheet *self, ElectorPen *pen)
{
  const ElectorExercise *exercise = &self->exercise;
  g_autofree char *question = elector_exercise_format_question (exercise);
  g_autofree char *conventions = elector_exercise_format_conventions (exercise);
  g_autofree char *footnote = g_strdup_printf (_ ("Conventions: %s"), conventions);
  double y = paint_paragraph (pen, question, &question_ink, MARGIN);

  if (elector_exercise_has_logs (exercise))
    y += elector_sheet_paint_logs (exercise, FALSE, pen, MARGIN, y, WIDTH) + GAP;
  else
    y = paint_circle (self, pen, y);
  y = paint_paragraph (pen, elector_exercise_get_task (exercise), &question_ink, y + GAP);
  y = paint_paragraph (pen, footnote, &text_ink, y);
  if (!elector_exercise_has_logs (exercise))
    y = paint_tallies (&exercise->config, NULL, pen, y + GAP);
  return y - MARGIN;
}

/* Returns its height. */
static double
paint_summary (ElectorAnswerSheet *self, ElectorPen *pen)
{
  if (self->diagrams == NULL)
    return paint_question (self, pen);
  if (self->diagrams->solution->candidates != NULL)
    return paint_candidates_summary (self->diagrams->solution, pen);
  return paint_rounds_summary (self->diagrams->solution, pen);
}

/* --- The rounds --- */

/* Paints the diagrams of a row and their captions, and returns the height that they need. */
static double
paint_diagrams (ElectorAnswerSheet *self, const Row *row, ElectorPen *pen, double y)
{
  const ElectorCircle *circle = &self->diagrams->circle;
  double pitch = (WIDTH + GAP) / circle->n_columns;
  double height = 0;

  for (guint i = row->first; i < row->end; i++)
    {
      const ElectorDiagram *diagram = elector_diagrams_get (self->diagrams, i);
      g_autofree char *text = g_strconcat (diagram->caption, *diagram->notes != '\0' ? "\n" : "", diagram->notes, NULL);
      g_autofree char *description = elector_diagram_describe (self->diagrams->solution, diagram);
      double x = MARGIN + (i - row->first) * pitch;
      double text_height = 0;

      pen->push (pen, x + (pitch - GAP) / 2, y + TITLE_HEIGHT + circle->height / 2, 0);
      elector_paper_begin_element (pen, ELECTOR_PAPER_FIGURE, description);
      elector_diagram_paint (self->diagrams, diagram, pen);
      elector_paper_end_element (pen);
      pen->pop (pen);
      text_height = elector_pen_write_lines (pen, text, &small_ink, x + PADDING, y + TITLE_HEIGHT + circle->height + 2,
                                             pitch - GAP - 2 * PADDING);
      height = MAX (height, TITLE_HEIGHT + circle->height + text_height + PADDING + 1);
    }
  return height;
}

/* The diagrams of one round share a frame. */
static void
paint_frames (ElectorAnswerSheet *self, const Row *row, ElectorPen *pen, double y)
{
  double pitch = (WIDTH + GAP) / self->diagrams->circle.n_columns;

  for (guint i = row->first; i < row->end;)
    {
      const ElectorDiagram *diagram = elector_diagrams_get (self->diagrams, i);
      guint n_messages = diagram->n_messages;
      guint span = MIN (diagram->n_parts - diagram->part, row->end - i);
      g_autofree char *count = g_strdup_printf (ngettext ("%u message", "%u messages", n_messages), n_messages);
      double x = MARGIN + (i - row->first) * pitch;
      double width = span * pitch - GAP;

      pen->box (pen, ELECTOR_COLOR_FOREGROUND, 0.4, x, y, width, row->height, 4, TRUE);
      elector_pen_write (pen, diagram->title, &bold_ink, x + PADDING, y + TITLE_HEIGHT * 0.62, 0, width);
      if (diagram->part == 0)
        elector_pen_write (pen, count, &small_ink, x + width - PADDING, y + TITLE_HEIGHT * 0.62, 1, width);
      i += span;
    }
}

/* Returns the height that the row needs. */
static double
paint_row (ElectorAnswerSheet *self, const Row *row, ElectorPen *pen, double y)
{
  double height = 0;

  if (self->diagrams->solution->candidates != NULL)
    return elector_sheet_paint_candidate (self->diagrams->solution, row->first, pen, MARGIN, y, WIDTH);
  height = paint_diagrams (self, row, pen, y);
  paint_frames (self, row, pen, y);
  return height;
}

/* --- Pages --- */

static double
measure_content (ElectorAnswerSheet *self)
{
  double height = self->summary_height;

  for (guint i = 0; i < self->rows->len; i++)
    height += g_array_index (self->rows, Row, i).height + GAP;
  return height;
}

static void
distribute_rows (ElectorAnswerSheet *self)
{
  double scale = (BOTTOM - MARGIN) / (measure_content (self) - GAP);
  double y = MARGIN + self->summary_height;

  self->scale = scale >= MIN_SCALE ? MIN (scale, 1) : 1;
  self->n_pages = 1;
  for (guint i = 0; i < self->rows->len; i++)
    {
      Row *row = &g_array_index (self->rows, Row, i);

      if (scale < MIN_SCALE && y + row->height > BOTTOM)
        {
          self->n_pages++;
          y = MARGIN;
        }
      row->page = self->n_pages - 1;
      row->y = y;
      y += row->height + GAP;
    }
}

/* Measures the summary and the rows by painting them where nothing shows, and distributes the rows over pages. */
static void
paginate (ElectorAnswerSheet *self, guint n_panels, guint n_columns)
{
  cairo_surface_t *surface = cairo_image_surface_create (CAIRO_FORMAT_A8, 0, 0);
  cairo_t *cr = cairo_create (surface);
  ElectorPen pen;

  begin_pen (self, &pen, cr);
  self->summary_height = paint_summary (self, &pen);
  for (guint first = 0; first < n_panels; first += n_columns)
    {
      Row row = { .first = first, .end = MIN (first + n_columns, n_panels) };

      row.height = paint_row (self, &row, &pen, 0);
      g_array_append_val (self->rows, row);
    }
  distribute_rows (self);
  elector_pen_clear (&pen);
  cairo_destroy (cr);
  cairo_surface_destroy (surface);
}

static ElectorAnswerSheet *
sheet_new (const ElectorExercise *exercise)
{
  ElectorAnswerSheet *self = g_new0 (ElectorAnswerSheet, 1);

  self->context = elector_diagrams_create_context ("Sans");
  self->exercise = *exercise;
  self->rows = g_array_new (FALSE, FALSE, sizeof (Row));
  return self;
}

ElectorAnswerSheet *
elector_answer_sheet_new (ElectorSolution *solution, GError **error)
{
  g_autoptr (ElectorAnswerSheet) self = sheet_new (&solution->exercise);

  self->diagrams = elector_diagrams_new (solution, self->context, error);
  if (self->diagrams == NULL)
    return NULL;
  if (solution->candidates != NULL)
    paginate (self, solution->candidates->len, 1);
  else
    paginate (self, self->diagrams->items->len, self->diagrams->circle.n_columns);
  return g_steal_pointer (&self);
}

ElectorAnswerSheet *
elector_answer_sheet_new_for_question (const ElectorExercise *exercise, GError **error)
{
  ElectorAnswerSheet *self = NULL;

  if (!elector_circle_accepts (exercise, error))
    return NULL;
  self = sheet_new (exercise);
  paginate (self, 0, 1);
  return self;
}

void
elector_answer_sheet_free (ElectorAnswerSheet *self)
{
  g_clear_pointer (&self->diagrams, elector_diagrams_unref);
  g_array_unref (self->rows);
  g_object_unref (self->context);
  g_free (self);
}

guint
elector_answer_sheet_get_n_pages (ElectorAnswerSheet *self)
{
  return self->n_pages;
}

void
elector_answer_sheet_paint_page (ElectorAnswerSheet *self, guint page, cairo_t *cr)
{
  g_autofree char *footer = g_strdup_printf (_ ("Page %u of %u"), page + 1, self->n_pages);
  ElectorPen pen;

  cairo_save (cr);
  cairo_translate (cr, ELECTOR_ANSWER_SHEET_WIDTH / 2 * (1 - self->scale), MARGIN * (1 - self->scale));
  cairo_scale (cr, self->scale, self->scale);
  begin_pen (self, &pen, cr);
  if (page == 0)
    paint_summary (self, &pen);
  for (guint i = 0; i < self->rows->len; i++)
    {
      const Row *row = &g_array_index (self->rows, Row, i);

      if (row->page == page)
        paint_row (self, row, &pen, row->y);
    }
  if (self->n_pages > 1)
    elector_pen_write (&pen, footer, &small_ink, MARGIN + WIDTH, BOTTOM + 10, 1, WIDTH);
  elector_pen_clear (&pen);
  cairo_restore (cr);
}

static void
paint_pages_cb (ElectorPen *paper, gpointer user_data)
{
  ElectorAnswerSheet *self = user_data;

  for (guint page = 0; page < self->n_pages; page++)
    {
      if (page > 0)
        cairo_show_page (paper->cr);
      elector_answer_sheet_paint_page (self, page, paper->cr);
    }
}

static void
paint_picture_cb (ElectorPen *paper, gpointer user_data)
{
  ElectorAnswerSheet *self = user_data;
  double y = MARGIN + self->summary_height;
  ElectorPen pen;

  begin_pen (self, &pen, paper->cr);
  paint_summary (self, &pen);
  for (guint i = 0; i < self->rows->len; i++)
    {
      const Row *row = &g_array_index (self->rows, Row, i);

      paint_row (self, row, &pen, y);
      y += row->height + GAP;
    }
  elector_pen_clear (&pen);
}

GBytes *
elector_answer_sheet_export (ElectorAnswerSheet *self, ElectorExportFormat format, GError **error)
{
  const char *title = _ ("Textbook Exercise");
  double height = 2 * MARGIN + measure_content (self);

  g_return_val_if_fail (format < ELECTOR_N_PAPERS, NULL);

  if (format == ELECTOR_EXPORT_PDF)
    return elector_paper_print (format, ELECTOR_ANSWER_SHEET_WIDTH, ELECTOR_ANSWER_SHEET_HEIGHT, title, paint_pages_cb,
                                self, error);
  if (format == ELECTOR_EXPORT_PNG && height > MAX_PNG_HEIGHT)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("the sheet has %u pages, which is too long for a PNG; use PDF"),
                      self->n_pages);
      return NULL;
    }
  return elector_paper_print (format, floor (ELECTOR_ANSWER_SHEET_WIDTH), ceil (height), title, paint_picture_cb, self,
                              error);
}
