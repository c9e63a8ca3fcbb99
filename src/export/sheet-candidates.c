/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "export/sheet-candidates.h"

#include "scene/exercise-logs.h"
#include "scene/log-paint.h"
#include "scene/paper.h"
#include "textbook/candidates-wording.h"
#include "textbook/formula.h"

#define FONT_SIZE 9.0
#define MAX_GRID_HEIGHT 560.0
#define PADDING 6.0
#define VERDICT_WIDTH 150.0

double
elector_sheet_paint_logs (const ElectorExercise *exercise, gboolean is_answer, ElectorPen *pen, double x, double y,
                          double width)
{
  g_auto (ElectorLogGrid) grid = { 0 };
  g_autofree char *description = NULL;
  ElectorPoint size;

  elector_log_grid_init_for_exercise (&grid, exercise, is_answer);
  size = elector_log_layout_measure (&grid, pen, FONT_SIZE);
  size.y = MIN (size.y, MAX_GRID_HEIGHT);
  description = elector_log_grid_describe (&grid);
  elector_paper_begin_element (pen, ELECTOR_PAPER_FIGURE, description);
  elector_log_grid_paint (&grid, pen, FONT_SIZE, x, y, MIN (size.x, width), size.y);
  elector_paper_end_element (pen);
  return size.y;
}

double
elector_sheet_paint_candidate (const ElectorSolution *solution, guint index, ElectorPen *pen, double x, double y,
                               double width)
{
  const ElectorCandidate *candidate = elector_solution_get_candidate (solution, index);
  const ElectorInk ink = { FONT_SIZE, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
  const ElectorInk verdict_ink = { FONT_SIZE, candidate->can_win, ELECTOR_COLOR_FOREGROUND, 1 };
  g_autofree char *verdict = elector_candidate_format_verdict (&solution->exercise, candidate);
  g_autofree char *tally = elector_candidate_format_tally (&solution->exercise, candidate);
  g_autofree char *lines = elector_candidate_format_votes (&solution->exercise, candidate);
  g_autofree char *votes = elector_count_formula_bind_operators (lines);
  double left = elector_pen_write_lines (pen, verdict, &verdict_ink, x + PADDING, y + PADDING, VERDICT_WIDTH);
  double right = elector_pen_write_lines (pen, votes, &ink, x + PADDING + VERDICT_WIDTH, y + PADDING,
                                          width - VERDICT_WIDTH - 2 * PADDING);
  double height = 0;

  left += elector_pen_write_lines (pen, tally, &ink, x + PADDING, y + PADDING + left, VERDICT_WIDTH);
  height = MAX (left, right) + 2 * PADDING;
  pen->box (pen, ELECTOR_COLOR_FOREGROUND, candidate->can_win ? 1 : 0.3, x, y, width, height, 4, TRUE);
  return height;
}
