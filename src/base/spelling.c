/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/spelling.h"

#include "base/units.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define MINUS_SIGN 0x2212
#define ELLIPSIS 0x2026

/* The full-width forms of "!" to "~", which East Asian input methods produce. */
#define FULL_WIDTH_FIRST 0xff01
#define FULL_WIDTH_LAST 0xff5e

/* Longer words get no suggestion. */
#define WORD_LENGTH_MAX 64

/* Whether a character takes no space, like a zero-width space or a byte order mark. */
static gboolean
is_invisible (gunichar c)
{
  return c == 0xad || (c >= 0x200b && c <= 0x200f) || c == 0x2060 || c == 0xfeff;
}

static gboolean
is_blank (gunichar c)
{
  return g_unichar_isspace (c) || is_invisible (c);
}

/* Like g_strstrip(), for all Unicode spaces. text must be valid UTF-8. */
char *
elector_spelling_trim (char *text)
{
  char *start = text;
  char *end = text + strlen (text);

  while (start < end && is_blank (g_utf8_get_char (start)))
    start = g_utf8_next_char (start);
  while (start < end && is_blank (g_utf8_get_char (g_utf8_prev_char (end))))
    end = g_utf8_prev_char (end);
  *end = '\0';
  return memmove (text, start, (gsize) (end - start) + 1);
}

/* Whether a character is a straight or typographic quotation mark. */
static gboolean
is_quote (gunichar c)
{
  return c == '"' || c == '\'' || c == '`' || c == 0xab || c == 0xbb || (c >= 0x2018 && c <= 0x201f);
}

/* Removes a pair of quotation marks around the whole text, and returns text. */
char *
elector_spelling_unquote (char *text)
{
  char *first = text;
  char *last = g_utf8_find_prev_char (text, text + strlen (text));

  if (last == NULL || last == first || !is_quote (g_utf8_get_char (first)) || !is_quote (g_utf8_get_char (last)))
    return text;
  first = g_utf8_next_char (first);
  for (const char *p = first; p < last; p = g_utf8_next_char (p))
    if (is_quote (g_utf8_get_char (p)))
      return text;
  *last = '\0';
  memmove (text, first, (gsize) (last - first) + 1);
  return g_strstrip (text);
}

/* Whether c is a hyphen, or what a word processor makes of one. */
gboolean
elector_spelling_is_dash (gunichar c)
{
  return c == MINUS_SIGN || g_unichar_type (c) == G_UNICODE_DASH_PUNCTUATION;
}

/* Returns text with single ASCII spaces, ASCII for typographic signs, and no quotation marks around it. Case is kept.
 */
char *
elector_spelling_normalize (const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  GString *plain = g_string_sized_new (strlen (valid));

  for (const char *p = elector_spelling_trim (valid); *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);

      if (g_unichar_isspace (c))
        {
          if (plain->len > 0 && plain->str[plain->len - 1] != ' ')
            g_string_append_c (plain, ' ');
        }
      else if (elector_spelling_is_dash (c))
        g_string_append_c (plain, '-');
      else if (c >= FULL_WIDTH_FIRST && c <= FULL_WIDTH_LAST)
        g_string_append_c (plain, (char) (c - FULL_WIDTH_FIRST + '!'));
      else if (c == ELLIPSIS)
        g_string_append (plain, "..");
      else if (!is_invisible (c))
        g_string_append_unichar (plain, c);
    }
  elector_spelling_unquote (plain->str);
  return g_string_free (plain, FALSE);
}

/* Like elector_spelling_normalize(), in lower case and with hyphens for underscores. */
char *
elector_spelling_normalize_name (const char *text)
{
  g_autofree char *plain = elector_spelling_normalize (text);

  return g_strdelimit (g_ascii_strdown (plain, -1), "_", '-');
}

gboolean
elector_spelling_is_same_name (const char *one, const char *other)
{
  g_autofree char *plain_one = elector_spelling_normalize_name (one);
  g_autofree char *plain_other = elector_spelling_normalize_name (other);

  return strcmp (plain_one, plain_other) == 0;
}

/* Returns the length of the arrow or dash at p, or 0, and sets sign to its spelling in a link. */
static gsize
match_link_sign (const char *p, char *sign)
{
  static const char *const signs[][2] = {
    { "<->", "-" }, { "↔", "-" }, { "->", ">" }, { "→", ">" }, { ">", ">" }, { "-", "-" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (signs); i++)
    if (strncmp (p, signs[i][0], strlen (signs[i][0])) == 0)
      {
        *sign = signs[i][1][0];
        return strlen (signs[i][0]);
      }
  return 0;
}

/* Whether the word at p is a unit of time. */
static gboolean
is_at_unit (const char *p)
{
  g_autofree char *word = g_strndup (p, strcspn (p, " ;"));

  return elector_is_time_unit (word);
}

/* Returns a fault, with or without its time, as the fault parser expects it: "2 S Cut 1 -> 2" becomes "2s cut 1>2". */
char *
elector_spelling_normalize_fault (const char *text)
{
  g_autofree char *plain = elector_spelling_normalize (text);
  GString *fault = g_string_sized_new (strlen (plain));
  const char *p = plain + strspn (plain, "0123456789.,");

  g_string_append_len (fault, plain, p - plain);
  if (p > plain && *p == ' ' && is_at_unit (p + 1))
    p++;
  while (*p != '\0')
    {
      const char *next = *p == ' ' ? p + 1 : p;
      gboolean follows_digit = fault->len > 0 && g_ascii_isdigit (fault->str[fault->len - 1]);
      char sign = '\0';
      gsize length = follows_digit ? match_link_sign (next, &sign) : 0;

      next += length;
      if (length > 0 && *next == ' ')
        next++;
      if (length > 0 && g_ascii_isdigit (*next))
        {
          g_string_append_c (fault, sign);
          p = next;
        }
      else
        g_string_append_c (fault, g_ascii_tolower (*p++));
    }
  return g_string_free (fault, FALSE);
}

/* The optimal string alignment distance: insertions, deletions, substitutions and swaps of adjacent bytes. */
guint
elector_spelling_get_distance (const char *one, const char *other)
{
  guint table[WORD_LENGTH_MAX + 1][WORD_LENGTH_MAX + 1] = { 0 };
  gsize n = strlen (one);
  gsize m = strlen (other);

  if (n > WORD_LENGTH_MAX || m > WORD_LENGTH_MAX)
    return G_MAXUINT;
  for (guint i = 0; i <= n; i++)
    for (guint k = 0; k <= m; k++)
      {
        guint best = i + k;

        if (i > 0 && k > 0)
          {
            best = MIN (table[i - 1][k], table[i][k - 1]) + 1;
            best = MIN (best, table[i - 1][k - 1] + (one[i - 1] == other[k - 1] ? 0 : 1));
          }
        if (i > 1 && k > 1 && one[i - 1] == other[k - 2] && one[i - 2] == other[k - 1])
          best = MIN (best, table[i - 2][k - 2] + 1);
        table[i][k] = best;
      }
  return table[n][m];
}

/* Returns the name with the fewest edits, at most one for three letters; or else the only one that contains the word.
 */
static const char *
find_nearest (const char *word, const char *const *names)
{
  gsize limit = MAX (strlen (word) / 3, 1) + 1;
  const char *nearest = NULL;
  const char *containing = NULL;
  guint n_containing = 0;

  for (guint i = 0; names[i] != NULL; i++)
    {
      guint distance = elector_spelling_get_distance (word, names[i]);

      if (distance < limit)
        {
          limit = distance;
          nearest = names[i];
        }
      if (strlen (word) >= 4 && strstr (names[i], word) != NULL)
        {
          containing = names[i];
          n_containing++;
        }
    }
  return nearest == NULL && n_containing == 1 ? containing : nearest;
}

/* Appends the name that word resembles most, if any, to the message of *error. names ends with NULL. Returns FALSE. */
gboolean
elector_spelling_suggest (GError **error, const char *word, const char *const *names)
{
  g_autofree char *plain = elector_spelling_normalize_name (word);
  const char *nearest = find_nearest (plain, names);

  if (nearest != NULL && error != NULL && *error != NULL)
    {
      g_autofree char *message = (*error)->message;

      /* Translators: an error message, and a name that resembles the mistyped one */
      (*error)->message = g_strdup_printf (_ ("%s; did you mean “%s”?"), message, nearest);
    }
  return FALSE;
}
