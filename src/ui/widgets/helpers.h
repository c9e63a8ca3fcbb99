/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Small things that GTK does not do by itself. */

#pragma once

#include <adwaita.h>

void elector_children_remove (gpointer parent);
void elector_widget_move (gpointer child, gpointer parent, GtkWidget *next);

GSettings *elector_settings_get (void);
gboolean elector_has_motion (GtkWidget *widget);
void elector_css_class_set (gpointer widget, const char *name, gboolean on);
void elector_widget_set_shown (gpointer widget, gboolean shown);
void elector_widget_set_valid (gpointer widget, gboolean valid);
void elector_dialog_fit (GtkWindow *dialog, GtkWindow *parent);
GtkWidget *elector_label_new (const char *text, const char *css_class);
AdwToast *elector_toast_new (const char *text);
void elector_label_tell (GtkLabel *label, const char *text);

/* Phrases as titles. */
char *elector_text_escape_mnemonics (const char *text);

/* The wheel of the mouse scrolls the page, also over what GTK lets take it. */
void elector_wheel_ignore (gpointer widget);
void elector_wheel_turn_sideways (gpointer scrolled);
