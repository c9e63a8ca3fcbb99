/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The shipped assignments on the Learn page. */

#pragma once

#include "session/elector-editor.h"

#include <gtk/gtk.h>

/* Appends a button for each, which activates win.start-assignment. A button names the work that editor has saved for
 * it. editor must outlive the buttons, or be NULL. */
void elector_assignment_cards_add (GtkWidget *parent, ElectorEditor *editor);
