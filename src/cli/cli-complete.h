/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shell completion. The scripts in data/completion call "elector-cli --complete WORD…" with the words after the
 * program's name, up to the one at the cursor, which may be empty. Each line of the answer is a replacement for that
 * word, a tab and a description; the line ":files" asks the shell to offer file names too.
 *
 * Options come from the GOptionEntry tables that the commands parse with, so a new option needs no change here. */

#pragma once

#include "cli/cli-names.h"

void elector_cli_complete_offer (const char *word, const char *candidate, const char *description);
void elector_cli_complete_options (const GOptionEntry *options, char **words);

/* What may stand at a place of a command line. Each returns an array of ElectorCliName. */
GPtrArray *elector_cli_list_option_names (const GOptionEntry *options, const char *dashes);
GPtrArray *elector_cli_list_values (const char *command, const char *option, const ElectorProtocol *protocol,
                                    const ElectorSystemPreset *preset);
GPtrArray *elector_cli_list_operands (const char *command, const GOptionEntry *options);
