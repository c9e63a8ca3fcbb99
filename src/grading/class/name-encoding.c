/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/name-encoding.h"

#include <string.h>

/* What the zip format prescribes. */
#define DEFAULT_ENCODING "CP437"

/* A guess below this score does not decide that a byte 0x5C is a separator. */
#define SURE_SCORE 0.85

typedef struct
{
  const char *name;
  GUnicodeScript script;

  /* The first bytes of the common characters in a double-byte encoding, and their lowest second byte. */
  guchar first_lead;
  guchar last_lead;
  guchar first_trail;
} Encoding;

static const Encoding candidates[] = {
  { DEFAULT_ENCODING, G_UNICODE_SCRIPT_LATIN },
  { "CP1251", G_UNICODE_SCRIPT_CYRILLIC },
  { "CP866", G_UNICODE_SCRIPT_CYRILLIC },
  { "GBK", G_UNICODE_SCRIPT_HAN, 0xb0, 0xd7, 0xa1 },
  { "CP932", G_UNICODE_SCRIPT_HAN, 0x81, 0x98, 0x40 },
  { "CP1252", G_UNICODE_SCRIPT_LATIN },
};

static char *
convert (const char *name, const char *encoding)
{
  return g_convert (name, -1, "UTF-8", encoding, NULL, NULL, NULL);
}

char *
elector_name_encoding_decode (const char *name, const char *encoding)
{
  char *decoded = convert (name, encoding);

  if (decoded == NULL)
    decoded = convert (name, DEFAULT_ENCODING);
  return decoded != NULL ? decoded : g_utf8_make_valid (name, -1);
}

static gboolean
is_ascii_letter (gunichar character)
{
  return character < 0x80 && g_ascii_isalpha ((char) character);
}

static double
rate_ideograph (const Encoding *encoding, const char *at)
{
  g_autofree guchar *bytes =
      (guchar *) g_convert (at, g_utf8_next_char (at) - at, encoding->name, "UTF-8", NULL, NULL, NULL);

  if (bytes == NULL || bytes[1] == '\0' || !g_unichar_isalpha (g_utf8_get_char (at)))
    return 0;
  return bytes[0] >= encoding->first_lead && bytes[0] <= encoding->last_lead && bytes[1] >= encoding->first_trail ? 0.98
                                                                                                                  : 0.4;
}

/* How likely a character outside ASCII is in a name, from 0 to 1. An accented letter stands beside ASCII letters, and
 * one of another script does not. Only the first letter of a word is usually a capital. */
static double
rate_character (const Encoding *encoding, gunichar before, const char *at)
{
  gunichar character = g_utf8_get_char (at);
  gboolean is_beside_ascii = is_ascii_letter (before) || is_ascii_letter (g_utf8_get_char (g_utf8_next_char (at)));
  double score = is_beside_ascii == (encoding->script == G_UNICODE_SCRIPT_LATIN) ? 1 : 0.3;

  if (encoding->script == G_UNICODE_SCRIPT_HAN)
    return score * rate_ideograph (encoding, at);
  if (g_unichar_get_script (character) != encoding->script
      || (g_unichar_isupper (character) && g_unichar_islower (before)))
    return 0;
  if (encoding->script == G_UNICODE_SCRIPT_CYRILLIC && (character < 0x410 || character > 0x44f))
    score *= 0.6;
  return g_unichar_isupper (character) && g_unichar_isupper (before) ? 0.7 * score : score;
}

/* Returns the mean score of the characters, or -1 if a name is not valid. */
static double
rate (const Encoding *encoding, GPtrArray *names)
{
  double sum = 0;
  guint count = 0;

  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *text = convert (names->pdata[i], encoding->name);
      gunichar before = 0;

      if (text == NULL)
        return -1;
      for (const char *at = text; *at != '\0'; before = g_utf8_get_char (at), at = g_utf8_next_char (at))
        if ((guchar) *at >= 0x80)
          {
            sum += rate_character (encoding, before, at);
            count++;
          }
    }
  return sum / MAX (count, 1);
}

/* Whether a byte 0x5C might be the second half of a character. */
static gboolean
has_doubtful_backslash (GPtrArray *names)
{
  for (guint i = 0; i < names->len; i++)
    for (const guchar *at = names->pdata[i]; *at != '\0'; at++)
      if (at[0] >= 0x80 && at[1] == '\\')
        return TRUE;
  return FALSE;
}

static gboolean
are_valid (GPtrArray *names, const char *encoding)
{
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *text = convert (names->pdata[i], encoding);

      if (text == NULL)
        return FALSE;
    }
  return TRUE;
}

/* Taking half of a character for a separator can put two students into one folder; the opposite mistake cannot. So in
 * doubt, a double-byte encoding wins. */
const char *
elector_name_encoding_choose (GPtrArray *names, const char *given)
{
  gboolean is_doubtful = has_doubtful_backslash (names);
  const char *best = DEFAULT_ENCODING;
  double best_score = -1;

  if (given != NULL && are_valid (names, given))
    return given;
  for (gsize i = 0; i < G_N_ELEMENTS (candidates); i++)
    {
      double score = rate (&candidates[i], names);

      if (is_doubtful && candidates[i].script != G_UNICODE_SCRIPT_HAN && score >= 0 && score < SURE_SCORE)
        score = (score - 1) / 2;
      if (score > best_score)
        {
          best = candidates[i].name;
          best_score = score;
        }
    }
  return best;
}
