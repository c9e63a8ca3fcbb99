/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-json.h"

#include "logs/import/lines/log-limits.h"

#define REPLACEMENT_CHARACTER 0xFFFD

static gboolean scan_value (ElectorJsonScanner *self, ElectorSpan *text, ElectorSpan key, guint depth);

void
elector_json_clear (ElectorJsonScanner *self)
{
  g_free (self->tokens);
  *self = (ElectorJsonScanner) { 0 };
}

/* Returns the first quote or backslash, or end. Tests eight bytes at a time. */
static inline const char *
find_quote_or_backslash (const char *start, const char *end)
{
  const guint64 ones = G_GUINT64_CONSTANT (0x0101010101010101);

  for (; end - start >= 8; start += 8)
    {
      guint64 word;

      memcpy (&word, start, sizeof word);
      word = GUINT64_FROM_LE (word);

      guint64 quotes = word ^ (ones * '"');
      guint64 backslashes = word ^ (ones * '\\');
      guint64 found = (((quotes - ones) & ~quotes) | ((backslashes - ones) & ~backslashes)) & (ones * 0x80);

      if (found != 0)
        return start + __builtin_ctzll (found) / 8;
    }
  while (start < end && *start != '"' && *start != '\\')
    start++;
  return start;
}

static inline gboolean
scan_string (ElectorSpan *text, ElectorSpan *string, guint8 *has_escapes)
{
  const char *position = text->start + 1;

  while ((position = find_quote_or_backslash (position, text->end)) < text->end)
    {
      if (*position == '"')
        {
          *string = (ElectorSpan) { text->start + 1, position };
          text->start = position + 1;
          return TRUE;
        }
      if (text->end - position < 2)
        break;
      *has_escapes = TRUE;
      position += 2;
    }
  return FALSE;
}

/* A number at the very end of the text may have lost digits, so it does not count. */
static gboolean
scan_number (ElectorSpan *text)
{
  elector_span_skip (text, "-");
  if (elector_span_skip_digits (text) == 0)
    return FALSE;
  if (elector_span_skip (text, ".") && elector_span_skip_digits (text) == 0)
    return FALSE;
  if (elector_span_skip (text, "e") || elector_span_skip (text, "E"))
    {
      if (!elector_span_skip (text, "+"))
        elector_span_skip (text, "-");
      if (elector_span_skip_digits (text) == 0)
        return FALSE;
    }
  return !elector_span_is_empty (*text);
}

static inline gboolean
scan_scalar (ElectorSpan *text, ElectorJsonToken *token)
{
  const char *start = text->start;

  if (elector_span_at (*text, 0) == '"')
    {
      token->type = ELECTOR_JSON_TOKEN_STRING;
      return scan_string (text, &token->text, &token->has_escapes);
    }
  if (elector_span_skip (text, "true") || elector_span_skip (text, "false"))
    token->type = ELECTOR_JSON_TOKEN_BOOLEAN;
  else if (elector_span_skip (text, "null"))
    token->type = ELECTOR_JSON_TOKEN_NULL;
  else if (scan_number (text))
    token->type = ELECTOR_JSON_TOKEN_NUMBER;
  else
    return FALSE;
  token->text = (ElectorSpan) { start, text->start };
  return TRUE;
}

static gboolean
scan_children (ElectorJsonScanner *self, ElectorSpan *text, gboolean is_object, guint depth)
{
  char closer = is_object ? '}' : ']';

  elector_span_skip_space (text);
  if (elector_span_at (*text, 0) != closer)
    do
      {
        ElectorSpan key = { text->start, text->start };
        guint8 has_escapes = FALSE;

        if (is_object)
          {
            elector_span_skip_space (text);
            if (elector_span_at (*text, 0) != '"' || !scan_string (text, &key, &has_escapes))
              return FALSE;
            elector_span_skip_space (text);
            if (!elector_span_skip (text, ":"))
              return FALSE;
          }
        if (!scan_value (self, text, key, depth))
          return FALSE;
        elector_span_skip_space (text);
      }
    while (elector_span_skip (text, ","));
  if (elector_span_at (*text, 0) != closer)
    return FALSE;
  text->start++;
  return TRUE;
}

static gboolean
scan_value (ElectorJsonScanner *self, ElectorSpan *text, ElectorSpan key, guint depth)
{
  guint32 index = self->length;

  if (index == self->capacity)
    {
      self->capacity = MAX (32, 2 * self->capacity);
      self->tokens = g_renew (ElectorJsonToken, self->tokens, self->capacity);
    }
  elector_span_skip_space (text);
  self->tokens[index] = (ElectorJsonToken) { .key = key, .text = { text->start, text->start }, .size = 1 };

  char first = elector_span_at (*text, 0);

  if (first != '{' && first != '[')
    {
      if (!scan_scalar (text, &self->tokens[index]))
        return FALSE;
      self->length++;
      return TRUE;
    }
  if (depth == ELECTOR_LOG_MAX_JSON_DEPTH)
    return FALSE;
  self->tokens[index].type = first == '{' ? ELECTOR_JSON_TOKEN_OBJECT : ELECTOR_JSON_TOKEN_ARRAY;
  self->length++;
  text->start++;

  gboolean is_complete = scan_children (self, text, first == '{', depth + 1);

  self->tokens[index].size = self->length - index;
  return is_complete;
}

/* Scans the value at the start of text, and removes it from text. Returns FALSE if it is cut off or malformed; the
 * tokens then hold the scalars that were complete before that point, and their containers. */
gboolean
elector_json_scan (ElectorJsonScanner *self, ElectorSpan *text)
{
  self->length = 0;
  return scan_value (self, text, (ElectorSpan) { text->start, text->start }, 0);
}

/* Returns a member of object, or NULL. object may be NULL or of another type. */
const ElectorJsonToken *
elector_json_get (const ElectorJsonToken *object, const char *key)
{
  if (object == NULL || object->type != ELECTOR_JSON_TOKEN_OBJECT)
    return NULL;
  ELECTOR_JSON_FOREACH (member, object)
  {
    if (elector_span_is (member->key, key))
      return member;
  }
  return NULL;
}

/* Removes "\uXXXX" from the start of text, and returns its code unit, or -1. */
static int
take_code_unit (ElectorSpan *text)
{
  int unit = 0;

  if (!elector_span_has_prefix (*text, "\\u"))
    return -1;
  for (gsize i = 2; i < 6; i++)
    {
      int digit = g_ascii_xdigit_value (elector_span_at (*text, i));

      if (digit < 0)
        return -1;
      unit = 16 * unit + digit;
    }
  text->start += 6;
  return unit;
}

static void
append_escape (ElectorSpan *rest, GString *text)
{
  static const char letters[] = "bfnrt";
  int unit = take_code_unit (rest);

  if (unit < 0)
    {
      const char *letter = memchr (letters, rest->start[1], sizeof letters - 1);

      g_string_append_c (text, letter != NULL ? "\b\f\n\r\t"[letter - letters] : rest->start[1]);
      rest->start += 2;
      return;
    }
  if ((unit & 0xFC00) == 0xD800)
    {
      ElectorSpan after = *rest;
      int low = take_code_unit (&after);

      if ((low & 0xFC00) == 0xDC00)
        {
          unit = 0x10000 + ((unit & 0x3FF) << 10) + (low & 0x3FF);
          *rest = after;
        }
    }
  g_string_append_unichar (text, unit != 0 && g_unichar_validate (unit) ? unit : REPLACEMENT_CHARACTER);
}

/* Appends a string with its escapes resolved, or another scalar as it is written. */
void
elector_json_append (const ElectorJsonToken *scalar, GString *text)
{
  ElectorSpan rest = scalar->text;
  const char *backslash;

  while (scalar->has_escapes && (backslash = elector_span_find_byte (rest, '\\')) != NULL)
    {
      elector_span_append_to ((ElectorSpan) { rest.start, backslash }, text);
      rest.start = backslash;
      append_escape (&rest, text);
    }
  elector_span_append_to (rest, text);
}
