/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The parts of an answer sheet that are specific to an exercise with logs. They return their height. */

#pragma once

#include "scene/pen.h"
#include "textbook/solution.h"

double elector_sheet_paint_logs (const ElectorExercise *exercise, gboolean is_answer, ElectorPen *pen, double x,
                                 double y, double width);

/* One row of the table of candidates. */
double elector_sheet_paint_candidate (const ElectorSolution *solution, guint index, ElectorPen *pen, double x, double y,
                                      double width);
