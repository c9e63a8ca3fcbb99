/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Saving what somebody wants to have as a file. The person is asked where. */

#pragma once

#include "scene/paper.h"

#include <gtk/gtk.h>

/* What came of it, in words; error is NULL if it is saved. Not called if the person decided otherwise, or if widget has
 * left its window by then. If it is NULL itself, the action "win.tell" says it. */
typedef void (*ElectorSaved) (GtkWidget *widget, const char *text, const GError *error);

/* Returns the content in another format. Returns NULL without an error if it cannot have that format. */
typedef GBytes *(*ElectorConvert) (GtkWidget *widget, ElectorExportFormat format, GError **error);

gboolean elector_save_as_named (GFile *file, GBytes *content, ElectorExportFormat format, ElectorConvert convert,
                                GtkWidget *widget, GError **error);
void elector_save_convertible (GtkWidget *widget, GBytes *content, const char *question, const char *name,
                               ElectorConvert convert, ElectorSaved saved);
void elector_save (GtkWidget *widget, GBytes *content, const char *question, const char *name, ElectorSaved saved);
void elector_save_ours (GtkWidget *widget, const char *text, const char *question, const char *name,
                        ElectorSaved saved);
char *elector_save_format_result (GFile *file, const GError *error);
void elector_save_conclude_dialog (GtkWindow *dialog, const char *text, const GError *error, gboolean has_stills);
