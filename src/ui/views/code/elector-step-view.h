/* SPDX-License-Identifier: GPL-3.0-or-later */

/* This Step: a title, the lines that one event ran with their values, and the event's explanation. Its size does not
 * depend on the event. */

#pragma once

#include "run/step-outline.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_STEP_VIEW (elector_step_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorStepView, elector_step_view, ELECTOR, STEP_VIEW, GtkWidget)

/* What it shows. The texts are copied; notice and note may be NULL. Lines count from 0, and -1 stands for none. */
typedef struct
{
  const char *title;
  const char *notice; /* below the rows */
  const char *explanation;
  const char *note; /* It follows the explanation if its line is shown. */
  int note_line;
  guint n_lines;   /* of the listing */
  int wanted_line; /* It must not be folded away. */
} ElectorStepContent;

/* Signals: "line-selected" (int line), "line-edited" (int line), and "resized" (), after which the outline should be
 * shown again. */

/* Takes a reference to outline, and chooses which of its calls are open. */
void elector_step_view_show (ElectorStepView *self, ElectorStepOutline *outline, const ElectorStepContent *content);

/* Marks the row of a line, counted from 0, without a signal; -1 marks none. */
void elector_step_view_select_line (ElectorStepView *self, int line);

/* Returns the line of the row that has the focus, or else of the selected or the first row; -1 if there is none. */
int elector_step_view_get_line (ElectorStepView *self);

/* Opens or folds the call that has the focus. Returns FALSE if no call has it. */
gboolean elector_step_view_toggle_call (ElectorStepView *self);

/* Hides the explanation while another card takes its place. */
void elector_step_view_set_explains (ElectorStepView *self, gboolean explains);
