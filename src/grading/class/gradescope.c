/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Gradescope writes the file with Ruby's YAML library:
 *
 *   submission_11:
 *     :submitters:
 *     - :name: Ada Lovelace
 *       :sid: '101'
 *       :email: ada@example.org
 *     :results: …
 *
 * It is read by lines, because some exports are not valid YAML: they have "..." between two submissions. The output of
 * a student's program is in the file too, but always indented more deeply than the keys that count. */

#include "grading/class/gradescope.h"

#include <string.h>

static char *
unescape (const char *text)
{
  GString *value = g_string_new (NULL);

  for (; *text != '\0' && *text != '"'; text++)
    if (*text != '\\' || text[1] == '\0')
      g_string_append_c (value, *text);
    else
      {
        gsize n_digits = text[1] == 'x' ? 2 : text[1] == 'u' ? 4 : text[1] == 'U' ? 8 : 0;
        g_autofree char *digits = g_strndup (++text + 1, n_digits);
        gunichar character = (gunichar) g_ascii_strtoull (digits, NULL, 16);

        if (n_digits == 0)
          g_string_append_c (value, strchr ("_tnr", *text) != NULL ? ' ' : *text);
        else if (character != 0 && g_unichar_validate (character))
          g_string_append_unichar (value, character);
        text += strlen (digits);
      }
  return g_string_free (value, FALSE);
}

/* Returns the text of a scalar, or NULL if it is empty, null, a reference or not UTF-8. */
static char *
parse_scalar (const char *text)
{
  g_autoptr (GString) value = g_string_new (NULL);
  g_autofree char *decoded = NULL;
  gsize length = 0;

  if (g_str_has_prefix (text, "!binary "))
    {
      decoded = (char *) g_base64_decode (text + strlen ("!binary "), &length);
      g_string_append_len (value, decoded, (gssize) length);
    }
  else if (*text == '!' || *text == '&')
    return strchr (text, ' ') != NULL ? parse_scalar (strchr (text, ' ') + 1) : NULL;
  else if (*text == '"')
    g_string_append (value, decoded = unescape (text + 1));
  else if (*text == '\'')
    for (text++; *text != '\0' && (*text != '\'' || *++text == '\''); text++)
      g_string_append_c (value, *text);
  else if (*text == '|' || *text == '>')
    g_string_append (value, text + strcspn (text, " "));
  else if (*text != '*' && !g_str_equal (text, "~") && !g_str_equal (text, "null"))
    g_string_append (value, text);
  g_strstrip (value->str);
  if (*value->str == '\0' || !g_utf8_validate (value->str, -1, NULL))
    return NULL;
  return g_utf8_normalize (value->str, -1, G_NORMALIZE_NFC);
}

/* Returns what follows ":key:" or "key:" at the start of a text, or NULL. */
static const char *
skip_key (const char *text, const char *key)
{
  text += *text == ':';
  return g_str_has_prefix (text, key) && text[strlen (key)] == ':' ? text + strlen (key) + 1 : NULL;
}

/* Reads a field that begins in a column of the first line, and goes on in the lines that are indented more deeply. */
static void
read_field (ElectorSubmitter *submitter, char **lines, gsize column)
{
  const char *const keys[] = { "name", "sid", "email" };
  char **const fields[] = { &submitter->name, &submitter->id, &submitter->email };

  for (gsize k = 0; k < G_N_ELEMENTS (keys); k++)
    {
      const char *rest = skip_key (*lines + column, keys[k]);
      g_autoptr (GString) text = g_string_new (rest);

      if (rest == NULL || *fields[k] != NULL)
        continue;
      for (guint i = 1; lines[i] != NULL && strspn (lines[i], " ") > column; i++)
        g_string_append (text, lines[i] + strspn (lines[i], " ") - 1);
      *fields[k] = parse_scalar (g_strstrip (text->str));
    }
}

/* Reads the list after a line with ":submitters:", which is indented by indent. */
static void
read_list (GPtrArray *submitters, char **lines, gsize indent)
{
  gsize dash = *lines != NULL ? strspn (*lines, " ") : 0;

  for (; *lines != NULL && dash >= indent; lines++)
    {
      gsize column = strspn (*lines, " ");

      if (column == dash && g_str_has_prefix (*lines + dash, "- "))
        g_ptr_array_add (submitters, g_new0 (ElectorSubmitter, 1));
      else if (column <= dash)
        return;
      else if (column != dash + 2)
        continue;
      if (submitters->len > 0)
        read_field (submitters->pdata[submitters->len - 1], lines, dash + 2);
    }
}

static GHashTable *
parse_metadata (const char *text)
{
  GHashTable *submissions = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_ptr_array_unref);
  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);
  GPtrArray *submitters = NULL;
  gsize indent = 0; /* Of the keys of the current submission. */

  for (guint i = 0; lines[i] != NULL; i++)
    {
      char *line = g_strchomp (lines[i]);
      gsize column = strspn (line, " ");

      if (column == 0 && g_str_has_suffix (line, ":"))
        {
          g_autofree char *quoted = g_strndup (line, strlen (line) - 1);
          char *key = parse_scalar (quoted);

          submitters = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_submitter_free);
          g_hash_table_insert (submissions, key != NULL ? key : g_strdup (""), submitters);
          indent = 0;
        }
      else if (submitters != NULL && column > 0)
        {
          indent = indent > 0 ? indent : column;
          if (column == indent && submitters->len == 0 && skip_key (line + column, "submitters") != NULL)
            read_list (submitters, lines + i + 1, indent);
        }
    }
  return submissions;
}

GHashTable *
elector_gradescope_read_submitters (const ElectorFile *folder)
{
  for (guint i = 0; i < folder->children->len; i++)
    {
      const ElectorFile *file = folder->children->pdata[i];
      g_autofree char *text =
          g_str_equal (file->name, ELECTOR_GRADESCOPE_METADATA) ? elector_file_dup_text (file, NULL) : NULL;

      if (text != NULL)
        return parse_metadata (text);
    }
  return NULL;
}
