/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Connects assignments to the window. Whichever draft is in the editor is graded, until the student leaves the
 * assignment.
 *
 * Actions: win.start-assignment (the id of a shipped one), win.hand-in, win.leave-assignment,
 * win.show-failure (a check's index). */

#pragma once

#include "ui/views/assignment/elector-coursework.h"
#include "ui/window/elector-window.h"

/* Starts the assignment in a file, or says what is wrong with it. file is NULL for pasted text, which is refused. */
gboolean elector_window_open_assignment (ElectorWindow *self, GFile *file);

/* Returns NULL until the first assignment was started. Borrowed. */
ElectorCoursework *elector_window_get_coursework (ElectorWindow *self);

void elector_window_install_assignment_actions (GtkWidgetClass *klass);
