/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What is done differently by newer versions of the libraries than by the oldest one supported. */

#pragma once

#include <gtk/gtk.h>

/* file is NULL if the person has not chosen one; it is borrowed for the call. */
typedef void (*ElectorFileChosen) (GFile *file, gpointer user_data);

void elector_compat_choose_file (GtkWindow *parent, gboolean save, const char *title, const char *suggested_name,
                                 GtkFileFilter *filter, ElectorFileChosen callback, gpointer user_data);
void elector_compat_choose_folder (GtkWindow *parent, const char *title, ElectorFileChosen callback, gpointer user_data);

gboolean elector_compat_can_announce (gboolean has_listener);
gboolean elector_compat_announce (GtkAccessible *accessible, const char *text, gboolean has_listener);
gboolean elector_compat_has_relation (gpointer accessible, GtkAccessibleRelation relation);
char *elector_compat_get_text (gpointer accessible, GtkAccessibleProperty property);
void elector_compat_name_links (GtkLabel *label);
void elector_compat_own_source_view (gpointer owner, gpointer view);
void elector_compat_mend_widgets (void);
