/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Paints the log grid, on the screen and on paper. Every mark differs in shape or brightness as well as in color. */

#pragma once

#include "scene/log-layout.h"

/* What the key below the grid and the legend explain, the most urgent first. */
typedef enum
{
  ELECTOR_LOG_MARK_LOST,
  ELECTOR_LOG_MARK_MISSING,
  ELECTOR_LOG_MARK_COMPARED,
  ELECTOR_LOG_MARK_ADDED,
  ELECTOR_LOG_MARK_OVERWRITTEN,
  ELECTOR_LOG_MARK_NEXT,
  ELECTOR_LOG_MARK_COMMITTED,
  ELECTOR_LOG_MARK_UNCOMMITTED,
  ELECTOR_N_LOG_MARKS
} ElectorLogMark;

void elector_log_layout_paint (const ElectorLogLayout *self, ElectorPen *pen);
void elector_log_grid_paint (const ElectorLogGrid *grid, ElectorPen *pen, double font_size, double x, double y,
                             double width, double height);
void elector_log_mark_paint (ElectorLogMark mark, ElectorPen *pen, double x, double y, double size);
