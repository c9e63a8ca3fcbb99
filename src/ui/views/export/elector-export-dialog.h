/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A small window that asks what of a run is to be exported, and how, and then where to. It is about the run as it was
 * when the window was opened, even if that goes on in the meantime. */

#pragma once

#include "export/export.h"
#include "session/elector-showdown.h"

#include <adwaita.h>

#define ELECTOR_TYPE_EXPORT_DIALOG (elector_export_dialog_get_type ())
G_DECLARE_FINAL_TYPE (ElectorExportDialog, elector_export_dialog, ELECTOR, EXPORT_DIALOG, AdwWindow)

ElectorExportDialog *elector_export_dialog_present (GtkWindow *parent, ElectorSimulation *simulation,
                                                    ElectorExportSubject subject, ElectorTime since, ElectorTime until);
ElectorExportDialog *elector_export_dialog_present_showdown (GtkWindow *parent, ElectorShowdown *showdown);
GBytes *elector_export_dialog_make (ElectorExportDialog *self, GError **error);
GBytes *elector_export_dialog_make_as (GtkWidget *widget, ElectorExportFormat format, GError **error);
