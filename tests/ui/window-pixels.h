/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Checks of what the window paints. They look at pixels, because a widget can hold the right text and
 * still draw none of it. */

#pragma once

#include "ui/window/elector-window.h"

/* Asserts that the code pane shows text, and that the layout fits the window's width. Returns whether the code pane
 * was in view. */
gboolean window_pixels_check (ElectorWindow *window);

/* Returns a checksum of the pixels of each part of the window, in one frame. parts ends with NULL. */
GStrv window_pixels_hash (GtkWidget *window, GtkWidget *const *parts);
