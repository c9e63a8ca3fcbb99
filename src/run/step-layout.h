/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Sets the rows of This Step in a grid of equally wide characters, and chooses the calls that are open. */

#pragma once

#include "run/step-outline.h"

/* One line on the screen. Its parts follow each other, and are owned. */
typedef struct
{
  char *prefix; /* the indentation, a bar for each enclosing call, and a triangle before a call */
  char *code;
  char *comment;
  char *values; /* with the spaces that align them at the right */
} ElectorStepLine;

/* Returns the ElectorStepLine items of a row. Code and values wrap instead of being cut off. */
GArray *elector_step_layout_wrap (const ElectorStepOutline *outline, guint index, guint n_columns);

/* Opens the calls on the way to an error, to the deciding row, and to the row wanted unless that is -1. While the rows
 * fit into n_lines, it then opens the calls that send, and next those in which a condition held. The skipped rows are
 * shown only if all of them fit. Values that need a line of their own are left out if the rows fit only then. */
void elector_step_layout_fit (ElectorStepOutline *outline, guint n_columns, guint n_lines, int wanted);
