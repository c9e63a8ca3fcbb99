/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The rule for replacing a file. Without --force, no command replaces an existing, nonempty file
 *
 *   1. that the command reads;
 *   2. that is a program or an assignment, and differs from what would be written;
 *   3. that another match of the same wildcard seems to follow, as in "-o *.log" after the shell has expanded it.
 *
 * These rules cannot recognize every mistake, so cli-backup.h keeps a copy of the files that they let pass.
 *
 * A violation ends the program with ELECTOR_CLI_USAGE instead of setting an error, because the reader of an input may
 * pass over errors, as the grader does for one submission. "option" is the option that the message blames. */

#pragma once

#include <glib.h>

/* Call this once the options are parsed, and before the command reads a file. */
void elector_cli_output_init (gboolean is_forced);

/* Applies rules 1 and 3 to the value of --output. words is the command line, with the values of short options
 * detached. */
void elector_cli_output_check_words (const char *output, const GOptionEntry *options, char **words);

/* Applies rule 1, both to the files that were read so far and to later ones. */
void elector_cli_output_check_unread (const char *option, const char *path);

/* Applies rule 2. path may be NULL. text is what would be written, or NULL if that cannot be a program. */
void elector_cli_output_check_content (const char *option, const char *path, const char *text);

/* Applies rule 2 to a folder, which may be NULL, into which the command writes files with this ending. */
void elector_cli_output_check_folder (const char *option, const char *folder, const char *ending);

/* The value of --output, or NULL if there is none or it is "-". */
const char *elector_cli_output_get_path (void);
