/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Lays its children out side by side, as a GtkBox does, as long as all of them fit into one line; if they don't, in as
 * many lines as it takes.
 *
 * Or in columns that are equally wide: at most max-columns, and each at least column-width wide. The lines are about
 * equally long. The children of a last line that is not full share its whole width.
 *
 * This is what a GtkFlowBox is for, but that one is a list: it puts its cells into the focus chain, skips buttons in
 * them, and tells screen readers that the page is a table. */

#pragma once

#include <gtk/gtk.h>

#define ELECTOR_TYPE_WRAP (elector_wrap_get_type ())
G_DECLARE_FINAL_TYPE (ElectorWrap, elector_wrap, ELECTOR, WRAP, GtkWidget)

/* Properties (int): "spacing", "line-spacing", "max-columns" (0, the default: lines, not columns), "column-width",
 * "max-lines" (0, the default: any number; otherwise the minimum width is enough for so many lines). */

/* Begins a second line rather than shrinking the children to fit into one. Call it before the widget is shown. */
void elector_wrap_keep_natural_widths (ElectorWrap *self);
