/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Parses the words of a command line, and explains what the shell or a word processor did to them. */

#pragma once

#include <glib.h>

void elector_cli_words_set_completing (void);
gboolean elector_cli_words_parse (GOptionContext *context, const GOptionEntry *const *tables, int *argc, char ***argv,
                                  GError **error);
gboolean elector_cli_words_refuse_stray (const char *word, GError **error);
