/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/encoding.h"

#include "base/error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define UTF8 "UTF-8"
#define BYTE_ORDER_MARK "\xef\xbb\xbf"

/* PEP 263: a comment in the first line, or in the second if the first has no code. */
#define CODING_LINE \
  "\\A(?:[ \\t\\f]*(?:#[^\\r\\n]*)?(?:\\r\\n?|\\n))??[ \\t\\f]*#[^\\r\\n]*?coding[:=][ \\t]*([-\\w.]+)"

/* The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. */
static const struct
{
  const char *name;
  const char *bytes;
  gsize length;
} marks[] = {
  { UTF8, BYTE_ORDER_MARK, 3 },  { "UTF-32LE", "\xff\xfe\0\0", 4 }, { "UTF-32BE", "\0\0\xfe\xff", 4 },
  { "UTF-16LE", "\xff\xfe", 2 }, { "UTF-16BE", "\xfe\xff", 2 },
};

/* --- Declarations --- */

static gboolean
extends_ascii (const char *name)
{
  static const char ascii[] = "a/b\\c_1.py";
  g_autofree char *converted = *name != '\0' ? g_convert (ascii, -1, UTF8, name, NULL, NULL, NULL) : NULL;

  return g_strcmp0 (converted, ascii) == 0;
}

const char *
elector_encoding_look_up (const char *name)
{
  g_autofree char *hyphenated = g_strdelimit (g_strdup (name), "_", '-');
  g_autoptr (GString) joined = g_string_new (hyphenated);

  /* The strict Shift-JIS has the yen sign in place of the backslash. */
  if (g_regex_match_simple ("^s(hift)?[-_ ]?jis$", name, G_REGEX_CASELESS | G_REGEX_RAW, 0))
    return "CP932";

  /* Python ignores a suffix of these two, as in "utf-8-sig" or Emacs's "latin-1-dos". */
  if (g_regex_match_simple ("^utf-?8(-|$)", hyphenated, G_REGEX_CASELESS | G_REGEX_RAW, 0))
    return UTF8;
  if (g_regex_match_simple ("^(latin-1|iso-8859-1|iso-latin-1)(-|$)", hyphenated, G_REGEX_CASELESS | G_REGEX_RAW, 0))
    return "ISO-8859-1";
  if (extends_ascii (hyphenated))
    return g_intern_string (hyphenated);
  g_string_replace (joined, "-", "", 0);
  return extends_ascii (joined->str) ? g_intern_string (joined->str) : NULL;
}

/* Returns NULL if there is none. A comment like "# Encoding: JSON" names no character set, and so declares nothing. */
static const char *
read_coding_line (const char *data, gsize length)
{
  g_autoptr (GRegex) regex = g_regex_new (CODING_LINE, G_REGEX_RAW, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *name = NULL;

  if (!g_regex_match_full (regex, data, (gssize) length, 0, 0, &match, NULL))
    return NULL;
  name = g_match_info_fetch (match, 1);
  return elector_encoding_look_up (name);
}

/* Sets the name to NULL if the file declares nothing. Returns the length of the byte order mark. */
static gsize
read_declaration (ElectorDecoding *self, const char *data, gsize length)
{
  for (gsize i = 0; i < G_N_ELEMENTS (marks); i++)
    if (length >= marks[i].length && memcmp (data, marks[i].bytes, marks[i].length) == 0)
      {
        self->encoding = (ElectorEncoding) { marks[i].name, TRUE };
        return marks[i].length;
      }
  self->encoding = (ElectorEncoding) { self->is_python ? read_coding_line (data, length) : NULL };
  return 0;
}

/* --- Decoding --- */

static guint
find_line (const char *text, const char *position)
{
  guint line = 1;

  for (const char *c = text; c < position; c++)
    line += *c == '\n' || (*c == '\r' && (c + 1 == position || c[1] != '\n'));
  return line;
}

/* Returns NULL and sets bad_line unless all of the data is text in the encoding. */
static char *
convert (const char *data, gsize length, const char *encoding, guint *bad_line)
{
  gsize n_read = length;
  gsize n_written = length;
  g_autofree char *converted = NULL;
  const char *text = data;
  const char *end = NULL;

  if (!g_str_equal (encoding, UTF8))
    {
      converted = g_convert (data, (gssize) length, UTF8, encoding, &n_read, &n_written, NULL);

      /* The part before the invalid byte tells its line. */
      if (converted == NULL)
        converted = g_convert (data, (gssize) n_read, UTF8, encoding, NULL, &n_written, NULL);
      text = converted;
    }
  if (text != NULL && g_utf8_validate_len (text, n_written, &end) && n_read == length)
    return g_strndup (text, n_written);
  *bad_line = text != NULL ? find_line (text, end) : 1;
  return NULL;
}

static void
explain (const ElectorDecoding *self, gboolean is_declared, GError **error)
{
  if (is_declared)
    elector_refuse (
        error, ELECTOR_ERROR_SYNTAX,
        _ ("this is not %s text, although the file declares that encoding; save it and declare it as UTF-8"),
        self->encoding.name);
  else if (self->given != NULL)
    elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                    _ ("this is neither UTF-8 nor %s text; save the file as UTF-8, or give another --encoding"),
                    self->given);
  else if (self->has_option)
    elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                    _ ("this is not a UTF-8 text file; save it as UTF-8, or give its encoding with --encoding"));
  else
    elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("this is not a UTF-8 text file; save it as UTF-8"));
  if (self->file_name != NULL)
    g_prefix_error (error, "%s:%u: ", self->file_name, self->bad_line);
}

/* Takes over text. */
static char *
unify_line_ends (char *text)
{
  char *end = text;

  for (const char *c = text; *c != '\0'; c++)
    if (c[0] != '\r' || c[1] != '\n')
      *end++ = *c;
  *end = '\0';
  return g_strdelimit (text, "\r", '\n');
}

char *
elector_decode_text (ElectorDecoding *self, const char *data, gsize length, GError **error)
{
  const char *bytes = length > 0 ? data : "";
  gsize mark_length = read_declaration (self, bytes, length);
  gboolean is_declared = self->encoding.name != NULL;
  char *text = NULL;

  /* One class has files in several encodings, and the option must not garble those in UTF-8. */
  if (!is_declared)
    self->encoding.name = self->given != NULL && !g_utf8_validate_len (bytes, length, NULL) ? self->given : UTF8;
  text = convert (bytes + mark_length, length - mark_length, self->encoding.name, &self->bad_line);
  if (text == NULL)
    {
      explain (self, is_declared, error);
      return NULL;
    }
  return self->keeps_line_ends ? text : unify_line_ends (text);
}

/* --- Encoding --- */

static GBytes *
encode (const char *text, const char *encoding, gsize *n_read)
{
  gsize length = 0;
  char *data = g_convert (text, -1, encoding != NULL ? encoding : UTF8, UTF8, n_read, &length, NULL);

  return data != NULL ? g_bytes_new_take (data, length) : NULL;
}

GBytes *
elector_encode_text (const char *text, const ElectorEncoding *encoding)
{
  g_autofree char *marked = g_strconcat (encoding->has_mark ? BYTE_ORDER_MARK : "", text, NULL);

  return encode (marked, encoding->name, NULL);
}

GBytes *
elector_encode_python (const char *source, const char *file_name, GError **error)
{
  const char *encoding = read_coding_line (source, strlen (source));
  gsize n_read = 0;
  GBytes *bytes = encode (source, encoding, &n_read);

  if (bytes == NULL)
    elector_refuse (error, ELECTOR_ERROR_RANGE,
                    _ ("%s:%u: the encoding %s lacks a character of this line; change the coding line to utf-8"),
                    file_name, find_line (source, source + n_read), encoding != NULL ? encoding : UTF8);
  return bytes;
}
