/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A place for a changing text, whose height depends only on its width and font, so that nothing below it moves. */

#pragma once

#include <gtk/gtk.h>

/* Gives slot the height that sample needs at its width. label is its child. A text that does not fit is set smaller,
 * and then ellipsized, with the whole text as its tooltip. With a NULL sample, the slot is as high as its text. sample
 * has to outlive the slot. */
void elector_text_slot_reserve (gpointer slot, GtkLabel *label, const char *sample);

/* Makes a second child of slot a row of buttons, which lies beside or below the text. Room is kept for it while it is
 * visible. The text is then never ellipsized: the slot grows for one that does not fit in the smallest size. resized is
 * called during the allocation of a new width. */
void elector_text_slot_add_buttons (gpointer slot, GtkWidget *buttons, void (*resized) (GtkWidget *slot));

/* Puts a further child of a slot with buttons above the text. No room is kept for that child: while
 * it is visible, the text has less. */
void elector_text_slot_add_heading (gpointer slot, GtkWidget *heading);

/* Whether the text and the buttons fit into the room that the slot keeps at its present width. */
gboolean elector_text_slot_fits (gpointer slot);
