/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The words of a text, in the forms in which a search compares them. */

#pragma once

#include <glib.h>

typedef struct
{
  char *text;        /* In lower case, and without accents. */
  gsize offset;      /* In bytes. */
  gboolean attached; /* It continues an identifier, as in "nextIndex", "next_index" and "next-index". */
} ElectorWord;

GArray *elector_words_split (const char *text);
char *elector_word_stem (const char *word);
gboolean elector_word_is_typo (const char *typed, const char *word);
