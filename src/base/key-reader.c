/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/key-reader.h"

#include "base/encoding.h"
#include "base/error.h"
#include "base/key-text.h"
#include "base/spelling.h"
#include "base/units.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define COMPLAINT_LENGTH_MAX 300

/* These limits bound the memory that a file can take once it is parsed. */
#define LINES_MAX 500000
#define LINE_LENGTH_MAX 1000000

/* Where a key stands; where its group does, if the key is missing or NULL. */
guint
elector_key_reader_find_line (const ElectorKeyReader *self, const char *key)
{
  g_autofree char *place = g_strconcat (self->group, "\n", key, NULL);
  guint line = GPOINTER_TO_UINT (g_hash_table_lookup (self->lines, place));

  return line != 0 ? line : GPOINTER_TO_UINT (g_hash_table_lookup (self->lines, self->group));
}

/* Says what is wrong with a key, or with its group if it is missing or NULL: "FILE:LINE: what is wrong". Returns
 * FALSE. */
gboolean
elector_key_reader_complain (const ElectorKeyReader *self, const char *key, GError **error, const char *format, ...)
{
  guint line = self->line != 0 ? self->line : elector_key_reader_find_line (self, key);
  g_autofree char *message = NULL, *shown = NULL;
  glong length;
  va_list args;

  va_start (args, format);
  message = g_strdup_vprintf (format, args);
  va_end (args);
  length = g_utf8_strlen (message, -1);
  shown = g_utf8_substring (message, 0, MIN (length, COMPLAINT_LENGTH_MAX));
  g_set_error (error, ELECTOR_ERROR, ELECTOR_ERROR_SYNTAX, "%s:%u: %s%s", self->name, MAX (line, 1), shown,
               length > COMPLAINT_LENGTH_MAX ? "…" : "");
  return FALSE;
}

/* Puts file and line before what *error says about the value of a key. Returns FALSE. */
gboolean
elector_key_reader_locate (const ElectorKeyReader *self, const char *key, GError **error)
{
  g_autoptr (GError) problem = error != NULL ? g_steal_pointer (error) : NULL;

  return problem != NULL && elector_key_reader_complain (self, key, error, "%s", problem->message);
}

/* A lenient reader turns a complaint into a warning. Returns whether reading goes on. Takes over complaint. */
static gboolean
tolerate (const ElectorKeyReader *self, GError *complaint, GError **error)
{
  if (self->warnings == NULL)
    {
      g_propagate_error (error, complaint);
      return FALSE;
    }
  g_ptr_array_add (self->warnings, g_strdup (complaint->message));
  g_error_free (complaint);
  return TRUE;
}

/* --- The first pass: lines --- */

static gboolean
note_place (const ElectorKeyReader *self, const char *group, const char *key, GError **error)
{
  g_autofree char *place = key != NULL ? g_strconcat (group, "\n", key, NULL) : g_strdup (group);
  GError *complaint = NULL;
  gpointer before;

  if (g_hash_table_lookup_extended (self->lines, place, NULL, &before))
    {
      elector_key_reader_complain (self, NULL, &complaint, _("“%s” already appears on line %u"),
                                   key != NULL ? key : group, GPOINTER_TO_UINT (before));
      if (!tolerate (self, complaint, error))
        return FALSE;
    }
  g_hash_table_insert (self->lines, g_steal_pointer (&place), GUINT_TO_POINTER (self->line));
  return TRUE;
}

/* GKeyFile complains of a backslash only later, and then does not tell where. */
static gboolean
check_escapes (const ElectorKeyReader *self, const char *value, GError **error)
{
  for (const char *p = strchr (value, '\\'); p != NULL; p = strchr (p + 2, '\\'))
    if (p[1] == '\0' || strchr ("sntr\\", p[1]) == NULL)
      return elector_key_reader_complain (self, NULL, error, _("write a backslash as “\\\\”"));
  return TRUE;
}

/* Looks at one normalized line. *group is the group it is in, owned. */
static gboolean
scan_line (const ElectorKeyReader *self, const char *text, char **group, GError **error)
{
  gsize length = strlen (text);
  const char *equals = strchr (text, '=');
  g_autofree char *key = NULL;

  if (length == 0)
    return TRUE;
  if (text[0] == '[' && length > 2 && text[length - 1] == ']')
    {
      g_free (*group);
      *group = g_strndup (text + 1, length - 2);
      return note_place (self, *group, NULL, error);
    }
  if (equals == NULL || equals == text)
    return elector_key_reader_complain (self, NULL, error, _("“%s” is neither a [group] nor a “key=value”"), text);
  if (*group == NULL)
    return elector_key_reader_complain (self, NULL, error, _("a [group] must come before the first key"));
  key = g_strchomp (g_strndup (text, (gsize) (equals - text)));
  return note_place (self, *group, key, error) && (self->dialect != NULL || check_escapes (self, equals + 1, error));
}

static gboolean
scan (ElectorKeyReader *self, const char *text, GError **error)
{
  g_autofree char *group = NULL;

  for (self->line = 1; *text != '\0'; self->line++)
    {
      gsize length = strcspn (text, "\n");
      g_autofree char *line = g_strndup (text, length);

      if (!scan_line (self, line, &group, error))
        return FALSE;
      text += length + 1; /* every normalized line ends with a newline */
    }
  self->line = 0;
  return TRUE;
}

/* --- Values --- */

/* A text for people may have a language, "title[de]". */
static char *
get_base_key (const char *key)
{
  gboolean is_text = g_str_has_prefix (key, "title[") || g_str_has_prefix (key, "description[");

  return g_strndup (key, is_text ? strcspn (key, "[") : strlen (key));
}

GStrv
elector_key_reader_list (const ElectorKeyReader *self)
{
  GStrv keys = g_key_file_get_keys (self->keys, self->group, NULL, NULL);

  return keys != NULL ? keys : g_new0 (char *, 1);
}

/* Whether the group has no keys but the known ones, NULL-terminated. */
gboolean
elector_key_reader_check_keys (const ElectorKeyReader *self, const char *const *known, GError **error)
{
  g_auto (GStrv) keys = elector_key_reader_list (self);

  for (guint i = 0; keys[i] != NULL; i++)
    {
      g_autofree char *base = get_base_key (keys[i]);
      GError *complaint = NULL;

      if (g_strv_contains (known, base))
        continue;
      elector_key_reader_complain (self, keys[i], &complaint, _("unknown key “%s” in [%s]"), keys[i], self->group);
      if (self->warnings != NULL)
        elector_spelling_suggest (&complaint, keys[i], known);
      if (!tolerate (self, complaint, error))
        return FALSE;
    }
  return TRUE;
}

/* NULL when there is no such key. Borrowed, but may be changed: each call returns another copy. */
char *
elector_key_reader_get (const ElectorKeyReader *self, const char *key)
{
  g_autofree char *value = g_key_file_get_string (self->keys, self->group, key, NULL);

  return value != NULL ? g_string_chunk_insert (self->values, value) : NULL;
}

/* "a, b" as words; none if there is no such key. Owned. */
GStrv
elector_key_reader_split (const ElectorKeyReader *self, const char *key, const char *separator)
{
  const char *text = elector_key_reader_get (self, key);
  GStrv words = g_strsplit (text != NULL ? text : "", separator, -1);

  for (guint i = 0; words[i] != NULL; i++)
    g_strstrip (words[i]);
  return words;
}

/* Reads a whole number; one that is not there stays as it is. */
gboolean
elector_key_reader_get_number (const ElectorKeyReader *self, const char *key, guint64 minimum, guint64 maximum,
                               guint64 *number, GError **error)
{
  const char *text = elector_key_reader_get (self, key);

  return text == NULL || elector_parse_number (text, minimum, maximum, number, error)
         || elector_key_reader_locate (self, key, error);
}

/* Likewise. */
gboolean
elector_key_reader_get_boolean (const ElectorKeyReader *self, const char *key, gboolean *value, GError **error)
{
  const char *text = elector_key_reader_get (self, key);

  return text == NULL || elector_parse_boolean (text, value)
         || elector_key_reader_complain (self, key, error, _("“%s” must be true or false"), key);
}

/* --- Groups --- */

/* Reads from now on the keys of a group. Returns FALSE if the file has none of that name. */
gboolean
elector_key_reader_enter (ElectorKeyReader *self, const char *group)
{
  g_autofree char *name = self->dialect != NULL ? g_strdup (group) : elector_spelling_normalize_name (group);

  self->group = g_string_chunk_insert_const (self->values, name);
  return g_key_file_has_group (self->keys, name);
}

/* Calls read in each of the groups that begin so, "step 1", "step 2" …: they have to be in order. */
gboolean
elector_key_reader_read_numbered (ElectorKeyReader *self, const char *beginning, ElectorGroupFunc read,
                                  gpointer user_data, GError **error)
{
  g_auto (GStrv) groups = g_key_file_get_groups (self->keys, NULL);
  guint n = 0;

  for (guint i = 0; groups[i] != NULL; i++)
    if (g_str_has_prefix (groups[i], beginning))
      {
        g_autofree char *expected = g_strdup_printf ("%s%u", beginning, ++n);

        elector_key_reader_enter (self, groups[i]);
        if (strcmp (groups[i], expected) != 0)
          return elector_key_reader_complain (self, NULL, error,
                                              _("groups must be numbered in order: expected [%s]"), expected);
        if (!read (user_data, error))
          return FALSE;
      }
  return TRUE;
}

/* --- Loading --- */

static gboolean
check_size (ElectorKeyReader *self, GError **error)
{
  const char *newline = strchr (self->text, '\n') != NULL ? "\n" : "\r";
  const char *p = self->text;

  for (self->line = 1; *p != '\0'; self->line++)
    {
      gsize length = strcspn (p, newline);

      if (self->line > LINES_MAX)
        return elector_key_reader_complain (self, NULL, error, _("the file exceeds the limit of %u lines"), LINES_MAX);
      if (length > LINE_LENGTH_MAX)
        return elector_key_reader_complain (self, NULL, error, _("the line exceeds the limit of %u bytes"),
                                            LINE_LENGTH_MAX);
      p += length + (p[length] != '\0');
    }
  return TRUE;
}

/* GKeyFile says what is wrong, and not where: then each line is tried alone. */
static gboolean
load_keys (ElectorKeyReader *self, const char *text, GError **error)
{
  gsize size = strlen (text);
  g_auto (GStrv) lines = NULL;
  gboolean good = size == 0 || g_key_file_load_from_data (self->keys, text, size, G_KEY_FILE_KEEP_TRANSLATIONS, error);

  if (good)
    return TRUE;
  lines = g_strsplit (text, "\n", -1);
  for (good = TRUE; good && lines[self->line] != NULL; self->line++)
    {
      g_autoptr (GKeyFile) keys = g_key_file_new ();
      g_autofree char *alone = g_strconcat ("[elector]\n", lines[self->line], "\n", NULL);

      good = g_key_file_load_from_data (keys, alone, strlen (alone), G_KEY_FILE_NONE, NULL);
    }
  return elector_key_reader_locate (self, NULL, error);
}

/* Loads a text, whose values can then be asked for. name is what complaints call the file. length may be -1 for text
 * that ends with a zero. Errors: ELECTOR_ERROR; self has to be cleared all the same. */
gboolean
elector_key_reader_init (ElectorKeyReader *self, const char *data, gssize length, const char *name, GError **error)
{
  gsize size = length < 0 ? strlen (data) : (gsize) length;
  ElectorDecoding decoding = { .keeps_line_ends = TRUE };
  g_autofree char *normal = NULL;

  self->name = name;
  self->keys = g_key_file_new ();
  self->values = g_string_chunk_new (256);
  self->lines = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->text = elector_decode_text (&decoding, data, size, error);
  if (self->text == NULL)
    {
      self->line = decoding.bad_line;
      return elector_key_reader_locate (self, NULL, error);
    }
  if (!check_size (self, error))
    return FALSE;
  normal = elector_key_text_normalize_dialect (self->text, self->dialect);
  return scan (self, normal, error) && load_keys (self, normal, error);
}

void
elector_key_reader_clear (ElectorKeyReader *self)
{
  g_clear_pointer (&self->text, g_free);
  g_clear_pointer (&self->keys, g_key_file_unref);
  g_clear_pointer (&self->lines, g_hash_table_unref);
  g_clear_pointer (&self->values, g_string_chunk_free);
}
