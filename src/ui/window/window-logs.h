/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Recognizes cluster logs, and passes them to the Logs page of a window. */

#pragma once

#include "elector-window.h"

gboolean elector_files_is_log (GFile *file);
void elector_files_open_logs (ElectorFiles *self, GPtrArray *files);
gboolean elector_files_is_log_text (const char *text);
void elector_files_open_log_text (ElectorFiles *self, const char *text);
void elector_files_install_log_actions (GtkWidgetClass *klass);
