/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Connects the algorithm editor to the window: its actions, file dialogs and notices.
 *
 * The window emits "source-changed" () whenever the text in the editor changes, or another algorithm is shown; and
 * "source-saved" (boolean) when the user has saved it, or with FALSE when that has failed or was canceled.
 */

#pragma once

#include "elector-window.h"

/* The Python text in the editor, even if it does not compile; NULL if the algorithm has none. Owned. */
char *elector_window_dup_source (ElectorWindow *self);

/* The file name of the draft in the editor, or NULL while it shows an unedited listing. Borrowed. */
const char *elector_window_get_draft_name (ElectorWindow *self);

/* Whether a file is called like an algorithm; and opening it in the editor, or saying why that fails. */
gboolean elector_window_is_algorithm (GFile *file);
void elector_window_open_algorithm (ElectorWindow *self, GFile *file);

/* Whether a draft is shown, so that Ctrl+S saves that and not the run. Undo and Redo apply to its text only while that
 * has the focus. */
gboolean elector_window_is_editing (ElectorWindow *self);
gboolean elector_window_undo_text (ElectorWindow *self, gboolean redo);

void elector_window_follow_editor (ElectorWindow *self);
void elector_window_install_editor_actions (GtkWidgetClass *klass);
