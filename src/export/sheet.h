/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer sheet of a textbook exercise: the question, the totals, the conventions, and a panel for each round.
 * An exercise with logs has the log grid instead of totals, and a panel for each candidate. A sheet can also have
 * only the question, to hand out. */

#pragma once

#include "scene/paper.h"
#include "textbook/solution.h"

/* A4 in portrait orientation, in points. */
#define ELECTOR_ANSWER_SHEET_WIDTH 595.28
#define ELECTOR_ANSWER_SHEET_HEIGHT 841.89

typedef struct ElectorAnswerSheet ElectorAnswerSheet;

/* These fail with ELECTOR_ERROR_RANGE if there is too much to draw. */
ElectorAnswerSheet *elector_answer_sheet_new (ElectorSolution *solution, GError **error);
ElectorAnswerSheet *elector_answer_sheet_new_for_question (const ElectorExercise *exercise, GError **error);
void elector_answer_sheet_free (ElectorAnswerSheet *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorAnswerSheet, elector_answer_sheet_free)

guint elector_answer_sheet_get_n_pages (ElectorAnswerSheet *self);
void elector_answer_sheet_paint_page (ElectorAnswerSheet *self, guint page, cairo_t *cr);

/* A PDF has as many A4 pages as it needs. An SVG or a PNG is one picture of that width. */
GBytes *elector_answer_sheet_export (ElectorAnswerSheet *self, ElectorExportFormat format, GError **error);
