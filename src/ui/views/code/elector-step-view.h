/* SPDX-License-Identifier: GPL-3.0-or-later */

/* This Step: a title, the lines that one event ran with their values, and the reason below the deciding line. Its size
 * does not depend on the event. */

#pragma once

#include "run/step-outline.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_STEP_VIEW (elector_step_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorStepView, elector_step_view, ELECTOR, STEP_VIEW, GtkWidget)

/* What it shows. The texts are copied; notice may be NULL. Lines count from 0, and -1 stands for none. */
typedef struct
{
  const char *title;
  const char *notice; /* below the rows */
  guint n_lines;      /* of the listing */
  int wanted_line;    /* It must not be folded away. */
} ElectorStepContent;

/* Signals: "line-selected" (int line, or -1), and "resized" (), after which the outline should be
 * shown again. */

/* Takes a reference to outline, and chooses which of its calls are open. */
void elector_step_view_show (ElectorStepView *self, ElectorStepOutline *outline, const ElectorStepContent *content);

/* Marks the row of a line, counted from 0, without a signal; -1 marks none. */
void elector_step_view_select_line (ElectorStepView *self, int line);

/* Returns the line of the row that has the focus, or else of the selected, the deciding or the first row; -1 if there
 * is none. */
int elector_step_view_get_line (ElectorStepView *self);

/* Returns the selected row, or NULL. It is borrowed until the next outline is shown. */
const ElectorStepRow *elector_step_view_get_selected (ElectorStepView *self);

/* Opens or folds the call that has the focus. Returns FALSE if no call has it. */
gboolean elector_step_view_toggle_call (ElectorStepView *self);

/* Hides the invitation to click a line while a card takes its place. */
void elector_step_view_set_shows_hint (ElectorStepView *self, gboolean shows);
