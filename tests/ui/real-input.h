/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The real pointer and keyboard, through an X server without a window manager. */

#pragma once

#include <gtk/gtk.h>

/* Returns TRUE after reporting that the whole test program is skipped. */
gboolean real_input_skip_if_missing (void);

/* Runs xdotool with arguments that spaces separate. Returns when the window has handled all events. */
void real_input_send (GtkWidget *window, const char *arguments);

/* Gives a window the keyboard, as a window manager would. */
void real_input_focus (GtkWidget *window);

/* Returns the command that moves the pointer to the middle of a widget. The window is at the origin of the screen. */
char *real_input_format_move (GtkWidget *widget);

/* Returns the first label on the screen that has this text, or NULL. */
GtkWidget *real_input_find_text (GtkWidget *widget, const char *text);
