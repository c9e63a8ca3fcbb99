/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A list of key events, each with a check box. The caller gives each its number.
 *
 * Signals: "toggled" () and "selected" (). */

#pragma once

#include <adwaita.h>

/* Of a run with more key events, only these and the checked ones are listed. */
#define ELECTOR_EVENT_LIST_MAX 200

#define ELECTOR_TYPE_EVENT_LIST (elector_event_list_get_type ())
G_DECLARE_FINAL_TYPE (ElectorEventList, elector_event_list, ELECTOR, EVENT_LIST, AdwBin)

void elector_event_list_clear (ElectorEventList *self);

/* time may be NULL. Returns the row's check box, borrowed. If it is hidden, the row cannot be toggled. */
GtkCheckButton *elector_event_list_add (ElectorEventList *self, guint number, const char *time, const char *text,
                                        gboolean is_checked);
void elector_event_list_set_text (ElectorEventList *self, guint number, const char *text);

/* Shows a short heading above a row's text, or none for NULL. */
void elector_event_list_set_heading (ElectorEventList *self, guint number, const char *heading);
void elector_event_list_set_checked (ElectorEventList *self, guint number, gboolean is_checked);

/* Returns a new array of guint. */
GArray *elector_event_list_get_checked (ElectorEventList *self);

/* From the first call on, a click beside a check box selects its row instead of toggling it. */
void elector_event_list_select (ElectorEventList *self, guint number);
guint elector_event_list_get_selected (ElectorEventList *self);
