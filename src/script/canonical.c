/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/canonical.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static int
compare_names (const void *a, const void *b)
{
  return strcmp (((const ElectorJsonMember *) a)->name, ((const ElectorJsonMember *) b)->name);
}

ElectorJsonMember *
elector_canonical_list_members (json_t *object)
{
  ElectorJsonMember *members = g_new (ElectorJsonMember, json_object_size (object) + 1);
  gboolean is_sorted = TRUE;
  gsize n = 0;

  for (void *iter = json_object_iter (object); iter != NULL; iter = json_object_iter_next (object, iter), n++)
    {
      members[n] = (ElectorJsonMember) { json_object_iter_key (iter), json_object_iter_value (iter) };
      is_sorted = is_sorted && (n == 0 || compare_names (&members[n - 1], &members[n]) < 0);
    }
  members[n] = (ElectorJsonMember) { NULL, NULL };
  if (!is_sorted)
    qsort (members, n, sizeof *members, compare_names);
  return members;
}

/* --- Text --- */

void
elector_canonical_append_integer (GString *text, gint64 value)
{
  char digits[20];
  char *start = digits + sizeof digits;
  guint64 left = value < 0 ? -(guint64) value : (guint64) value;

  do
    {
      *--start = (char) ('0' + left % 10);
      left /= 10;
    }
  while (left > 0);
  if (value < 0)
    *--start = '-';
  while (start < digits + sizeof digits)
    g_string_append_c (text, *start++);
}

void
elector_canonical_append_string (GString *text, const char *string)
{
  g_string_append_c (text, '"');
  for (const char *at = string; *at != '\0'; at++)
    if (*at == '"' || *at == '\\')
      g_string_append_c (g_string_append_c (text, '\\'), *at);
    else if ((guchar) *at < ' ')
      g_string_append_printf (text, "\\u%04x", (guint) *at);
    else
      g_string_append_c (text, *at);
  g_string_append_c (text, '"');
}

/* Writes the shortest usual spelling that reads back as the same double, and not as an integer. */
static char *
spell_double (char buffer[G_ASCII_DTOSTR_BUF_SIZE], double value)
{
  g_ascii_formatd (buffer, G_ASCII_DTOSTR_BUF_SIZE, "%.15g", value);
  if (g_ascii_strtod (buffer, NULL) != value)
    g_ascii_dtostr (buffer, G_ASCII_DTOSTR_BUF_SIZE, value);
  if (strpbrk (buffer, ".e") == NULL)
    g_strlcat (buffer, ".0", G_ASCII_DTOSTR_BUF_SIZE);
  return buffer;
}

/* NOLINTBEGIN(misc-no-recursion): the parser limits the depth. */

static void
append_object (GString *text, json_t *object)
{
  g_autofree ElectorJsonMember *members = elector_canonical_list_members (object);

  g_string_append_c (text, '{');
  for (gsize i = 0; members[i].name != NULL; i++)
    {
      elector_canonical_append_string (i > 0 ? g_string_append_c (text, ',') : text, members[i].name);
      elector_canonical_append (g_string_append_c (text, ':'), members[i].value);
    }
  g_string_append_c (text, '}');
}

static void
append_array (GString *text, json_t *array)
{
  g_string_append_c (text, '[');
  for (gsize i = 0, n = json_array_size (array); i < n; i++)
    elector_canonical_append (i > 0 ? g_string_append_c (text, ',') : text, json_array_get (array, i));
  g_string_append_c (text, ']');
}

void
elector_canonical_append (GString *text, json_t *value)
{
  if (json_is_object (value))
    append_object (text, value);
  else if (json_is_array (value))
    append_array (text, value);
  else if (json_is_string (value))
    elector_canonical_append_string (text, json_string_value (value));
  else if (json_is_integer (value))
    elector_canonical_append_integer (text, json_integer_value (value));
  else if (json_is_real (value))
    g_string_append (text, spell_double ((char[G_ASCII_DTOSTR_BUF_SIZE]) { 0 }, json_real_value (value)));
  else
    g_string_append (text, json_is_true (value) ? "true" : json_is_false (value) ? "false" : "null");
}

/* NOLINTEND(misc-no-recursion) */

char *
elector_canonical_format (json_t *value)
{
  GString *text = g_string_sized_new (256);

  elector_canonical_append (text, value);
  return g_string_free (text, FALSE);
}

/* --- Recognizing canonical text --- */

/* A value beyond these bounds is left to the parser, which knows the real limits. */
#define SKIPPED_DEPTH_MAX 100
#define SKIPPED_DIGITS_MAX 18

/* Accepts only printable ASCII without escapes. */
static const char *
skip_string (const char *at)
{
  if (*at++ != '"')
    return NULL;
  while (*at >= ' ' && *at <= '~' && *at != '"' && *at != '\\')
    at++;
  return *at == '"' ? at + 1 : NULL;
}

static const char *
skip_word (const char *at, const char *word)
{
  return g_str_has_prefix (at, word) ? at + strlen (word) : NULL;
}

static const char *
skip_number (const char *start)
{
  const char *digits = *start == '-' ? start + 1 : start;
  const char *end = digits;
  char buffer[G_ASCII_DTOSTR_BUF_SIZE];

  while (g_ascii_isdigit (*end))
    end++;
  if (end == digits || end - digits > SKIPPED_DIGITS_MAX)
    return NULL;
  if (*end == '.')
    {
      double value = g_ascii_strtod (start, NULL);

      return isfinite (value) ? skip_word (start, spell_double (buffer, value)) : NULL;
    }

  /* Only 0 itself begins with a zero. */
  return *digits != '0' || end == start + 1 ? end : NULL;
}

/* Compares two strings that skip_string() has accepted, as strcmp() compares their contents. */
static gboolean
sorts_before (const char *name, const char *other)
{
  for (name++, other++; *name == *other && *name != '"'; name++)
    other++;
  return *other != '"' && (*name == '"' || *name < *other);
}

/* Skips a name and its colon. *previous is the name of the member before it, or NULL, and becomes this one. */
static const char *
skip_name (const char *at, const char **previous)
{
  const char *end = skip_string (at);

  if (end == NULL || *end != ':' || (*previous != NULL && !sorts_before (*previous, at)))
    return NULL;
  *previous = at;
  return end + 1;
}

/* NOLINTBEGIN(misc-no-recursion): the recursion is bounded by depth. */

static const char *skip_value (const char *at, guint depth);

static const char *
skip_container (const char *at, char closer, guint depth)
{
  const char *name = NULL;

  if (at[1] == closer)
    return at + 2;
  if (depth == SKIPPED_DEPTH_MAX)
    return NULL;
  do
    {
      at = closer == '}' ? skip_name (at + 1, &name) : at + 1;
      if (at != NULL)
        at = skip_value (at, depth + 1);
    }
  while (at != NULL && *at == ',');
  return at != NULL && *at == closer ? at + 1 : NULL;
}

static const char *
skip_value (const char *at, guint depth)
{
  switch (*at)
    {
    case '{':
      return skip_container (at, '}', depth);
    case '[':
      return skip_container (at, ']', depth);
    case '"':
      return skip_string (at);
    case 'n':
      return skip_word (at, "null");
    case 't':
      return skip_word (at, "true");
    case 'f':
      return skip_word (at, "false");
    default:
      return skip_number (at);
    }
}

/* NOLINTEND(misc-no-recursion) */

const char *
elector_canonical_skip (const char *text)
{
  const char *end = skip_value (text, 0);

  return end != NULL && (*end == ',' || *end == ']' || *end == '}') ? end : NULL;
}

/* --- Hashes --- */

guint64
elector_canonical_hash_text (guint64 hash, const char *text)
{
  gsize left = strlen (text);
  guint64 word = 0;

  for (; left >= sizeof word; left -= sizeof word, text += sizeof word)
    {
      memcpy (&word, text, sizeof word);
      hash = elector_canonical_mix (hash, GUINT64_FROM_LE (word));
    }
  word = 0;
  memcpy (&word, text, left);
  return elector_canonical_mix (hash, GUINT64_FROM_LE (word));
}

/* NOLINTBEGIN(misc-no-recursion): the parser limits the depth. */

guint64
elector_canonical_hash (json_t *value)
{
  json_type type = value != NULL ? json_typeof (value) : JSON_NULL;
  guint64 hash = 0;

  if (type == JSON_OBJECT) /* A sum does not depend on the order of the members. */
    for (void *iter = json_object_iter (value); iter != NULL; iter = json_object_iter_next (value, iter))
      hash += elector_canonical_hash_text (elector_canonical_hash (json_object_iter_value (iter)),
                                           json_object_iter_key (iter));
  else if (type == JSON_ARRAY)
    for (gsize i = 0, n = json_array_size (value); i < n; i++)
      hash = elector_canonical_mix (hash, elector_canonical_hash (json_array_get (value, i)));
  else if (type == JSON_STRING)
    hash = elector_canonical_hash_text (0, json_string_value (value));
  else if (type == JSON_INTEGER)
    hash = (guint64) json_integer_value (value);
  else if (type == JSON_REAL)
    memcpy (&hash, &(double) { json_real_value (value) }, sizeof hash);
  return elector_canonical_mix (type, hash);
}

/* NOLINTEND(misc-no-recursion) */
