/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "text-words.h"

#include <string.h>

/* A shorter word is one error away from too many others. */
#define MIN_TYPO_LENGTH 5

static void
clear_word (gpointer data)
{
  g_free (((ElectorWord *) data)->text);
}

static char *
fold (const char *start, const char *end)
{
  g_autofree char *lower = g_ascii_strdown (start, end - start);
  g_autofree char *folded = NULL;
  g_autofree char *decomposed = NULL;
  GString *result;

  if (g_str_is_ascii (lower))
    return g_steal_pointer (&lower);
  folded = g_utf8_casefold (lower, -1);
  decomposed = g_utf8_normalize (folded, -1, G_NORMALIZE_ALL);
  result = g_string_new (NULL);
  for (const char *p = decomposed; *p != '\0'; p = g_utf8_next_char (p))
    if (!g_unichar_ismark (g_utf8_get_char (p)))
      g_string_append_unichar (result, g_utf8_get_char (p));
  return g_string_free (result, FALSE);
}

static const char *
find_word_end (const char *p)
{
  gunichar previous = 0;

  for (gunichar c; (c = g_utf8_get_char (p)) != 0; p = g_utf8_next_char (p), previous = c)
    if (!(g_unichar_isalnum (c) || g_unichar_ismark (c)) || (g_unichar_isupper (c) && g_unichar_islower (previous)))
      break;
  return p;
}

/* Returns an array of ElectorWord. The text is UTF-8. */
GArray *
elector_words_split (const char *text)
{
  GArray *words = g_array_new (FALSE, FALSE, sizeof (ElectorWord));
  const char *end = NULL;

  g_array_set_clear_func (words, clear_word);
  for (const char *p = text; *p != '\0';)
    if (g_unichar_isalnum (g_utf8_get_char (p)))
      {
        ElectorWord word = { .offset = (gsize) (p - text) };

        word.attached = end != NULL && (p == end || (p == end + 1 && (*end == '-' || *end == '_')));
        end = find_word_end (p);
        word.text = fold (p, end);
        g_array_append_val (words, word);
        p = end;
      }
    else
      p = g_utf8_next_char (p);
  return words;
}

static gboolean
strip (char *word, const char *suffix, gsize min_rest)
{
  gsize length = strlen (word);

  if (length < strlen (suffix) + min_rest || !g_str_has_suffix (word, suffix))
    return FALSE;
  word[length - strlen (suffix)] = '\0';
  return TRUE;
}

/* Reduces the forms of an English word to one string, which need not be a word: "elects", "elected" and "elections"
 * all become "elect". */
char *
elector_word_stem (const char *word)
{
  static const char *const irregular[][2] = {
    { "became", "become" },    { "broke", "break" }, { "broken", "break" },  { "chose", "choose" },
    { "chosen", "choose" },    { "died", "die" },    { "dying", "die" },     { "forgot", "forget" },
    { "forgotten", "forget" }, { "held", "hold" },   { "indices", "index" }, { "kept", "keep" },
    { "led", "lead" },         { "loss", "lose" },   { "lost", "lose" },     { "sent", "send" },
    { "won", "win" },          { "wrote", "write" }, { "written", "write" },
  };
  /* At most one suffix of each row is removed, if at least min_rest letters remain. */
  static const struct
  {
    const char *suffixes[8];
    gsize min_rest;
  } rows[] = {
    { { "ing", "ed" }, 3 },         { { "ly", "ness", "ment", "ship" }, 4 },
    { { "ie", "e", "y", "i" }, 3 }, { { "ion", "ur", "iz", "is", "enc", "ent" }, 4 },
    { { "er", "or" }, 4 },
  };
  char *stem;
  gsize length;

  for (gsize i = 0; i < G_N_ELEMENTS (irregular); i++)
    if (g_str_equal (word, irregular[i][0]))
      word = irregular[i][1];
  stem = g_strdup (word);
  if (!g_str_has_suffix (stem, "ss") && !g_str_has_suffix (stem, "us"))
    strip (stem, "s", 2);
  for (gsize i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      for (const char *const *suffix = rows[i].suffixes; *suffix != NULL; suffix++)
        if (strip (stem, *suffix, rows[i].min_rest))
          break;

      /* A doubled consonant must not hide the next suffix: "transferred" is "transfer". */
      length = strlen (stem);
      if (length > 3 && g_ascii_isalpha (stem[length - 1]) && stem[length - 1] == stem[length - 2]
          && (stem[length - 1] != 's' || i > 0))
        stem[length - 1] = '\0';
    }
  return stem;
}

/* Whether typed is word with one letter added, left out, replaced, or swapped with the next. */
gboolean
elector_word_is_typo (const char *typed, const char *word)
{
  if (strlen (typed) < MIN_TYPO_LENGTH || typed[0] != word[0])
    return FALSE;
  while (*typed != '\0' && *typed == *word)
    typed++, word++;
  if (*typed == '\0' || *word == '\0')
    return strlen (typed) + strlen (word) == 1;
  return g_str_equal (typed + 1, word) || g_str_equal (typed, word + 1) || g_str_equal (typed + 1, word + 1)
         || (typed[0] == word[1] && typed[1] == word[0] && g_str_equal (typed + 2, word + 2));
}
