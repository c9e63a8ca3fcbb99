/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The dialogs in which the program describes itself. */

#pragma once

#include <gtk/gtk.h>

void elector_shortcuts_present (GtkWindow *parent);
void elector_about_present (GtkWindow *parent, const char *version);
