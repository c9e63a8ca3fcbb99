/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The size with which the window opens. */

#pragma once

#include <gtk/gtk.h>

/* Makes a window that may not fit on the screen start maximized. Call it before the window is shown. */
void elector_window_fit_monitors (GtkWindow *window, GSettings *settings);
