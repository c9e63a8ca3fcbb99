/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/wire.h"

#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define ESCAPE_LENGTH 6

/* NOLINTBEGIN(misc-no-recursion): the recursion is bounded by depth. */

static gboolean
is_deeper_than (json_t *value, guint depth)
{
  if (!json_is_object (value) && !json_is_array (value))
    return FALSE;
  if (depth == 0)
    return TRUE;
  for (gsize i = 0; i < json_array_size (value); i++)
    if (is_deeper_than (json_array_get (value, i), depth - 1))
      return TRUE;
  for (void *iter = json_object_iter (value); iter != NULL; iter = json_object_iter_next (value, iter))
    if (is_deeper_than (json_object_iter_value (iter), depth - 1))
      return TRUE;
  return FALSE;
}

/* NOLINTEND(misc-no-recursion) */

static gsize
count_character (const char *text, char character)
{
  gsize n = 0;

  for (const char *at = strchr (text, character); at != NULL; at = strchr (at + 1, character))
    n++;
  return n;
}

/* Some languages print a whole real as "1.", which is not JSON but has always been accepted. Returns a copy of the text
 * with "1.0" in its place outside strings, or NULL. */
static char *
complete_reals (const char *text)
{
  static GRegex *regex;

  if (g_once_init_enter (&regex))
    g_once_init_leave (&regex, g_regex_new ("\"(?:[^\"\\\\]++|\\\\.)*+\"?(*SKIP)(*FAIL)|(?<=[0-9])[.](?![0-9])",
                                            G_REGEX_RAW, 0, NULL));
  return g_regex_replace_literal (regex, text, -1, 0, ".0", 0, NULL);
}

static json_t *
parse (const char *text)
{
  g_autoptr (json_t) root = json_loads (text, 0, NULL);
  g_autofree char *completed = root == NULL ? complete_reals (text) : NULL;

  if (completed != NULL)
    root = json_loads (completed, 0, NULL);

  /* Counting the brackets is quicker than walking the tree. */
  if (count_character (text, '{') + count_character (text, '[') > ELECTOR_WIRE_DEPTH_MAX
      && is_deeper_than (root, ELECTOR_WIRE_DEPTH_MAX))
    return NULL;
  return g_steal_pointer (&root);
}

/* Returns the code unit of an escape like \u00e4, or -1. */
static int
read_escape (const char *at)
{
  int unit = 0;

  if (!g_str_has_prefix (at, "\\u"))
    return -1;
  for (guint i = 2; i < ESCAPE_LENGTH; i++)
    {
      if (!g_ascii_isxdigit (at[i]))
        return -1;
      unit = 16 * unit + g_ascii_xdigit_value (at[i]);
    }
  return unit;
}

/* Describes the first character that a reply cannot contain, or returns NULL. A JSON library writes all of these
 * without complaint, so the reply looks correct to its author. */
static char *
find_bad_character (const char *text)
{
  const char *end = NULL;

  if (!g_utf8_validate (text, -1, &end))
    return g_strdup_printf (_ ("is not UTF-8: byte %u is 0x%02X. The program may be writing Latin-1 or another legacy "
                               "encoding; make its standard output UTF-8"),
                            (guint) (end - text) + 1, (guchar) *end);
  for (const char *at = strchr (text, '\\'); at != NULL && at[1] != '\0'; at = strchr (at + 2, '\\'))
    {
      int unit = read_escape (at);

      if (unit == 0)
        return g_strdup (_ ("contains the NUL character \\u0000, which Elector does not accept; write binary data as "
                            "hexadecimal or Base64"));
      if (unit >= 0xd800 && unit < 0xdc00 && (read_escape (at + ESCAPE_LENGTH) & 0xfc00) == 0xdc00)
        at += ESCAPE_LENGTH;
      else if (unit >= 0xd800 && unit < 0xe000)
        return g_strdup_printf (_ ("contains the lone surrogate %.6s, which is not a character; a string may have been "
                                   "cut within a surrogate pair, or may hold binary data"),
                                at);
    }
  return NULL;
}

json_t *
elector_wire_parse_object (const char *text, GError **error)
{
  g_autoptr (json_t) root = parse (text);
  g_autofree char *valid = NULL;
  g_autofree char *start = NULL;
  g_autofree char *problem = NULL;
  gboolean is_reply = FALSE;

  if (json_is_object (root))
    return g_steal_pointer (&root);
  valid = g_utf8_make_valid (text, -1);
  start = g_utf8_substring (valid, 0, MIN (g_utf8_strlen (valid, -1), 60));
  is_reply = text[strspn (text, " \t")] == '{';
  problem = is_reply ? find_bad_character (text) : NULL;
  if (problem != NULL)
    /* Translators: the start of a reply, and a phrase such as "is not UTF-8" */
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY, _ ("the reply “%s” %s"), start, problem);
  else if (is_reply)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY,
                 _ ("the reply “%s” is not one JSON object on one line, with 64-bit numbers and at most %d levels"),
                 start, ELECTOR_WIRE_DEPTH_MAX);
  else
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY,
                 _ ("the program wrote a stray line to standard output: “%s”. Standard output is reserved for "
                    "replies; print to standard error instead"),
                 start);
  return NULL;
}

json_t *
elector_wire_get (const json_t *object, const char *name)
{
  json_t *node = json_object_get (object, name);

  return json_is_null (node) ? NULL : node;
}

gboolean
elector_wire_refuse (const char *name, const char *expected, GError **error)
{
  /* Translators: the name of a JSON member, and a phrase such as "a string" */
  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_REPLY, _ ("“%s” in the reply must be %s"), name,
               expected);
  return FALSE;
}

gboolean
elector_wire_get_string (const json_t *object, const char *name, const char **value, GError **error)
{
  json_t *node = elector_wire_get (object, name);

  if (node != NULL && !json_is_string (node))
    return elector_wire_refuse (name, _ ("a string"), error);
  if (node != NULL)
    *value = json_string_value (node);
  return TRUE;
}

gboolean
elector_wire_get_boolean (const json_t *object, const char *name, gboolean *value, GError **error)
{
  json_t *node = elector_wire_get (object, name);

  if (node != NULL && !json_is_boolean (node))
    return elector_wire_refuse (name, _ ("true or false"), error);
  if (node != NULL)
    *value = json_is_true (node);
  return TRUE;
}

gboolean
elector_wire_get_count (const json_t *object, const char *name, guint32 maximum, guint32 *value, GError **error)
{
  json_t *node = elector_wire_get (object, name);
  g_autofree char *expected = NULL;

  if (node == NULL)
    return TRUE;
  if (json_is_integer (node) && json_integer_value (node) >= 0 && json_integer_value (node) <= maximum)
    {
      *value = (guint32) json_integer_value (node);
      return TRUE;
    }
  expected = g_strdup_printf (_ ("an integer from 0 to %u"), maximum);
  return elector_wire_refuse (name, expected, error);
}

gboolean
elector_wire_get_array (const json_t *object, const char *name, json_t **value, GError **error)
{
  json_t *node = elector_wire_get (object, name);

  if (node != NULL && !json_is_array (node))
    return elector_wire_refuse (name, _ ("an array"), error);
  if (node != NULL)
    *value = node;
  return TRUE;
}
