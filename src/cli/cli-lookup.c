/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the name that an unknown word may mean; see cli-names.h. */

#include "base/spelling.h"
#include "cli/cli-names.h"
#include "run/scenario-names.h"

#include <gio/gio.h>
#include <string.h>

#define GLOSSARY "/org/elector/cli/glossary.md"

/* A shorter beginning says too little about a word. */
#define STEM_LENGTH 4

static const ElectorCliName *
get_name (const GPtrArray *names, guint i)
{
  return names->pdata[i];
}

/* Returns the letters and digits of a word, in lower case and without a plural ending. */
static char *
squash (const char *word)
{
  GString *letters = g_string_new (NULL);

  for (const char *p = word; *p != '\0'; p++)
    if (g_ascii_isalnum (*p) || (guchar) *p > G_MAXINT8)
      g_string_append_c (letters, g_ascii_tolower (*p));
  if (g_str_has_suffix (letters->str, "shes") || g_str_has_suffix (letters->str, "sses"))
    g_string_truncate (letters, letters->len - 2);
  else if (letters->len > 3 && g_str_has_suffix (letters->str, "s") && !g_str_has_suffix (letters->str, "ss"))
    g_string_truncate (letters, letters->len - 1);
  return g_string_free (letters, FALSE);
}

/* With may_differ, also if one only begins the other, like "recover" and "recovery". */
static gboolean
is_same (const char *one, const char *other, gboolean may_differ)
{
  g_autofree char *a = squash (one);
  g_autofree char *b = squash (other);
  gsize common = MIN (strlen (a), strlen (b));

  return (*a != '\0' && g_str_equal (a, b)) || (may_differ && common >= STEM_LENGTH && strncmp (a, b, common) == 0);
}

static const char *
find_same (const GPtrArray *names, const char *word, gboolean may_differ)
{
  for (guint i = 0; i < names->len; i++)
    if (g_str_equal (get_name (names, i)->name, word))
      return get_name (names, i)->name;
  for (guint i = 0; i < names->len; i++)
    if (is_same (get_name (names, i)->name, word, may_differ))
      return get_name (names, i)->name;
  return NULL;
}

static gboolean
has_word (const char *text, const char *word)
{
  g_auto (GStrv) words = g_strsplit_set (text, " -,:;.()*“”", -1);
  g_autofree char *stem = squash (word);

  for (guint i = 0; words[i] != NULL; i++)
    if (strlen (stem) >= STEM_LENGTH && strlen (words[i]) >= strlen (stem) ? is_same (words[i], word, TRUE)
                                                                           : is_same (words[i], word, FALSE))
      return TRUE;
  return FALSE;
}

/* Looks for the term of the glossary that is also called word. */
static const char *
find_synonym (const GPtrArray *names, const char *word)
{
  g_autoptr (GBytes) bytes = g_resources_lookup_data (GLOSSARY, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  g_auto (GStrv) lines = g_strsplit (g_bytes_get_data (bytes, NULL), "\n", -1);
  const char *term = "";

  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) synonyms = g_str_has_prefix (lines[i], "Also called: ") ? g_strsplit (lines[i], "*", -1) : NULL;

      if (g_str_has_prefix (lines[i], "### "))
        term = lines[i] + strlen ("### ");
      for (guint k = 0; synonyms != NULL && synonyms[k] != NULL; k++)
        if (k % 2 == 1 && is_same (synonyms[k], word, strchr (synonyms[k], ' ') == NULL)
            && find_same (names, term, TRUE) != NULL)
          return find_same (names, term, TRUE);
    }
  return NULL;
}

static const char *
find_nearest (const GPtrArray *names, const char *word)
{
  g_autofree const char **list = g_new0 (const char *, names->len + 1);

  for (guint i = 0; i < names->len; i++)
    list[i] = get_name (names, i)->name;
  return elector_spelling_find_nearest (word, list);
}

/* Looks for a name among the parts of a word, like "loss" in "packet-loss". */
static const char *
find_in_parts (const GPtrArray *names, const char *word)
{
  g_auto (GStrv) parts = g_strsplit_set (word, "-_", -1);
  const char *found = NULL;

  for (guint i = 0; found == NULL && parts[0] != NULL && parts[1] != NULL && parts[i] != NULL; i++)
    found = find_same (names, parts[i], FALSE);
  return found;
}

/* Looks for the only name that begins with an abbreviation. */
static const char *
find_abbreviated (const GPtrArray *names, const char *word)
{
  const char *found = NULL;
  guint n_found = 0;

  for (guint i = 0; strlen (word) >= STEM_LENGTH - 1 && i < names->len; i++)
    if (g_str_has_prefix (get_name (names, i)->name, word))
      {
        found = get_name (names, i)->name;
        n_found++;
      }
  return n_found == 1 ? found : NULL;
}

static const char *
find_similar (const GPtrArray *names, const char *word)
{
  const char *found = find_same (names, elector_names_translate_textbook_name (word), FALSE);

  found = found != NULL ? found : find_synonym (names, word);
  found = found != NULL ? found : find_abbreviated (names, word);
  found = found != NULL ? found : find_nearest (names, word);
  found = found != NULL ? found : find_in_parts (names, word);
  return found != NULL ? found : find_same (names, word, TRUE);
}

/* Returns the first name whose own words and summary have the most parts of word, at least half of them. */
static const char *
find_related (const GPtrArray *names, const char *word)
{
  g_auto (GStrv) parts = g_strsplit_set (word, "-_ ", -1);
  const char *found = NULL;
  guint best = 0;

  for (guint i = 0; i < names->len; i++)
    {
      guint score = 0;

      for (guint k = 0; parts[k] != NULL; k++)
        if (strlen (parts[k]) >= STEM_LENGTH)
          score += has_word (get_name (names, i)->name, parts[k])      ? 3
                   : has_word (get_name (names, i)->summary, parts[k]) ? 2
                                                                       : 0;
      if (score > best && score >= g_strv_length (parts))
        {
          best = score;
          found = get_name (names, i)->name;
        }
    }
  return found;
}

/* Returns the name that word matches best, at a level or better; or NULL. Borrowed from names. */
const char *
elector_cli_names_find (const GPtrArray *names, const char *word, ElectorCliMatch level)
{
  const char *found = find_same (names, word, FALSE);

  if (found == NULL && level >= ELECTOR_CLI_SIMILAR)
    found = find_similar (names, word);
  return found == NULL && level >= ELECTOR_CLI_RELATED ? find_related (names, word) : found;
}
