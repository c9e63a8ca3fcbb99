/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The page for diagnosing cluster logs. It asks for logs, shows the progress of an import, and then the report.
 *
 * Signal "show-run" (ElectorScenario, gint64 time, gboolean plays): the user wants to watch a simulated run.
 * Signal "play" (ElectorRecording): the user wants to watch an incident.
 * Signal "failed" (GError): that incident cannot be replayed. */

#pragma once

#include <adwaita.h>

#define ELECTOR_TYPE_LOGS_PAGE (elector_logs_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLogsPage, elector_logs_page, ELECTOR, LOGS_PAGE, AdwBin)

void elector_logs_page_ask (ElectorLogsPage *self);
void elector_logs_page_open_files (ElectorLogsPage *self, GFile *const *files, guint n_files);
void elector_logs_page_add_files (ElectorLogsPage *self, GFile *const *files, guint n_files);
void elector_logs_page_open_text (ElectorLogsPage *self, const char *text);
