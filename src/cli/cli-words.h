/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Parses the words of a command line, with the options that all commands share. */

#pragma once

#include <glib.h>

void elector_cli_words_set_completing (void);
gboolean elector_cli_words_parse (const GOptionEntry *const *tables, const char *operands, const char *summary,
                                  int *argc, char ***argv, GError **error);
gboolean elector_cli_words_refuse_stray (const char *word, GError **error);
const GOptionEntry *elector_cli_words_find_option (const GOptionEntry *entries, const char *word);

/* In a rehearsal, a command checks its words, and returns before it does any work or writes anything. */
gboolean elector_cli_words_rehearse (char **words);
gboolean elector_cli_is_rehearsal (void);
void elector_cli_reset (gpointer options, gsize size);
const GOptionEntry *elector_cli_words_list_options (const char *command);
