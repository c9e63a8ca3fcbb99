/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tells whether a text has one of a few words, in any letter case. A regular expression with many alternatives costs
 * tens of times as much on a line that has none. */

#pragma once

#include <glib.h>

/* Define one statically with its words only. Any thread may use it. */
typedef struct
{
  const char *const *words; /* in lower case, of at least three characters; ends with NULL */
  gsize is_indexed;
  guint32 thirds[32][32]; /* by the first two characters of the words: their third ones, as bits */
} ElectorWordFilter;

gboolean elector_word_filter_matches (ElectorWordFilter *self, const char *text, gsize length);
