/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/word-filter.h"

#include <string.h>

/* Both cases of a letter have the same low five bits. */
static inline guint
fold (char byte)
{
  return (guchar) byte & 31;
}

static gboolean
starts_word (const ElectorWordFilter *self, const char *text, gsize length)
{
  for (const char *const *word = self->words; *word != NULL; word++)
    if (fold ((*word)[0]) == fold (text[0]) && fold ((*word)[1]) == fold (text[1]) && strlen (*word) <= length
        && g_ascii_strncasecmp (*word, text, strlen (*word)) == 0)
      return TRUE;
  return FALSE;
}

gboolean
elector_word_filter_matches (ElectorWordFilter *self, const char *text, gsize length)
{
  if (g_once_init_enter (&self->is_indexed))
    {
      for (const char *const *word = self->words; *word != NULL; word++)
        self->thirds[fold ((*word)[0])][fold ((*word)[1])] |= 1u << fold ((*word)[2]);
      g_once_init_leave (&self->is_indexed, TRUE);
    }
  for (gsize i = 0; i + 2 < length; i++)
    if (G_UNLIKELY (self->thirds[fold (text[i])][fold (text[i + 1])] >> fold (text[i + 2]) & 1)
        && starts_word (self, text + i, length - i))
      return TRUE;
  return FALSE;
}
