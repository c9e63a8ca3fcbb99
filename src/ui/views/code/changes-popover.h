/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The popover behind "Show Changes": how a draft differs from the text that it started from. */

#pragma once

#include <gtk/gtk.h>

GtkWidget *elector_changes_popover_new (const char *original, const char *text, int width);
