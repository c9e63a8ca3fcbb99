/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The scenarios that come with the program, grouped by tag and filtered by what one types; above them, the ways to
 * scenarios of one's own. It activates "win.show-scenario" with the one that is chosen. */

#pragma once

#include <gtk/gtk.h>

#define ELECTOR_TYPE_LIBRARY_POPOVER (elector_library_popover_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLibraryPopover, elector_library_popover, ELECTOR, LIBRARY_POPOVER, GtkPopover)
