/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where one can go in a run: to a time; to the previous and the next election, change or break; or on until something
 * happens. It is in a view, and activates the actions "moves.next", "moves.previous" and "moves.go-to-time" there. */

#pragma once

#include <gtk/gtk.h>

#define ELECTOR_TYPE_GO_POPOVER (elector_go_popover_get_type ())
G_DECLARE_FINAL_TYPE (ElectorGoPopover, elector_go_popover, ELECTOR, GO_POPOVER, GtkPopover)

void elector_go_popover_set_is_common (ElectorGoPopover *self);
