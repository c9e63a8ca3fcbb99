/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The commands of elector-cli, and their help. */

#pragma once

#include <glib.h>

typedef struct
{
  const char *name;
  int (*run) (int argc, char **argv, GError **error);
  const char *summary;     /* marked for translation */
  const char *examples[4]; /* what follows the name; ends with NULL */
  gboolean has_csv;
  gboolean lacks_json;
  gboolean saves_run;         /* with --output */
  gboolean may_print_program; /* The command calls elector_cli_output_check_content() itself. */
} ElectorCliCommand;

/* The array ends with a name of NULL. */
extern const ElectorCliCommand elector_cli_commands[];

const ElectorCliCommand *elector_cli_find_command (const char *name);
void elector_cli_print_overview (void);
void elector_cli_print_help (const ElectorCliCommand *command, const char *operands, const char *summary,
                             const GOptionEntry *entries);
