/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes to the terminal, and keeps control characters from files and arguments away from it. */

#pragma once

#include "platform/platform.h"

#include <gio/gio.h>

char *elector_cli_escape_controls (const char *text);
void elector_cli_print_data (const char *text);
gboolean elector_cli_can_show_status (void);
void elector_cli_show_status (const char *text);
void elector_cli_guard_terminal (void);
guint elector_cli_cancel_on (ElectorStopRequest stop, GCancellable *cancellable);
