/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The logs of an exercise as a log grid. */

#pragma once

#include "scene/log-grid.h"
#include "textbook/exercise.h"

/* The exercise has logs, and outlives the grid. Only the grid of an answer marks the committed entries. */
void elector_log_grid_init_for_exercise (ElectorLogGrid *self, const ElectorExercise *exercise, gboolean is_answer);
