/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes to the terminal, and keeps control characters from files and arguments away from it. */

#pragma once

#include "platform/platform.h"

#include <gio/gio.h>

typedef enum
{
  ELECTOR_CLI_PLAIN,
  ELECTOR_CLI_HEADLINE,
  ELECTOR_CLI_GOOD,
  ELECTOR_CLI_NOTABLE, /* a fault, or a violation that is allowed */
  ELECTOR_CLI_BAD,
} ElectorCliStyle;

char *elector_cli_escape_controls (const char *text);
void elector_cli_print_data (const char *text);
void elector_cli_write (const char *text);
void elector_cli_write_bytes (GBytes *bytes);
void elector_cli_print_line (ElectorCliStyle style, const char *prefix, const char *text);
void elector_cli_print_row (const char *name, guint width, const char *text);
void elector_cli_print_suggestion (const char *reason, const char *command);
guint elector_cli_get_width (void);
gboolean elector_cli_redirect (const char *path, GError **error);
gboolean elector_cli_finish_output (GError **error);
void elector_cli_set_silent (gboolean is_silent);
gboolean elector_cli_can_show_status (void);
void elector_cli_show_status (const char *text);
void elector_cli_guard_terminal (void);
guint elector_cli_cancel_on (ElectorStopRequest stop, GCancellable *cancellable);
