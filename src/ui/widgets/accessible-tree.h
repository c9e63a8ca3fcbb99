/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Completes the accessibility tree of all windows, as their widgets are mapped.
 *
 * A control without a name of its own is named after the labels in it, or else its tooltip; GTK 4.8 would use its class
 * name. A drop-down's name includes its value, and a popover has the name of its button. While a screen reader runs,
 * sentences outside controls can be focused: Orca has no other way to reach them in GTK 4.8. */

#pragma once

#include <gtk/gtk.h>

/* Call this once, before any window is mapped. */
void elector_accessible_tree_init (void);
