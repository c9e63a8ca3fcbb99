/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/python-lines.h"

#include <string.h>

/* What carries over from one line to the next. */
typedef struct
{
  const char *quote; /* the delimiter of the open string, or NULL */
  guint depth;       /* the number of open brackets */
  gboolean joined;   /* the previous line ended with a backslash */
} Scanner;

static void
clear_line (gpointer data)
{
  ElectorPythonLine *line = data;

  g_free (line->code);
  g_free (line->bare);
  g_free (line->comment);
  g_free (line->function);
}

static const char *
find_quote (const char *text)
{
  static const char *const quotes[] = { "\"\"\"", "'''", "\"", "'" };

  for (gsize i = 0; i < G_N_ELEMENTS (quotes); i++)
    if (strncmp (text, quotes[i], strlen (quotes[i])) == 0)
      return quotes[i];
  return NULL;
}

/* Consumes one character, escape sequence or closing delimiter of a string, and returns what follows it. */
static const char *
scan_string (Scanner *self, const char *text, GString *bare)
{
  gsize length = strlen (self->quote);

  if (strncmp (text, self->quote, length) != 0)
    return text + (text[0] == '\\' && text[1] != '\0' ? 2 : 1);
  g_string_append (bare, g_steal_pointer (&self->quote));
  return text + length;
}

/* Consumes one character or opening delimiter outside a string, and returns what follows it. */
static const char *
scan_code (Scanner *self, const char *text, GString *bare)
{
  gsize length;

  self->quote = find_quote (text);
  length = self->quote != NULL ? strlen (self->quote) : 1;
  if (strchr ("([{", *text) != NULL)
    self->depth++;
  else if (strchr (")]}", *text) != NULL && self->depth > 0)
    self->depth--;
  g_string_append_len (bare, text, (gssize) length);
  return text + length;
}

static void
scan_line (Scanner *self, const char *text, ElectorPythonLine *line)
{
  GString *bare = g_string_new (NULL);
  const char *end = text;

  while (*end != '\0' && (self->quote != NULL || *end != '#'))
    end = self->quote != NULL ? scan_string (self, end, bare) : scan_code (self, end, bare);
  line->indentation = strspn (text, " \t");
  line->code = g_strstrip (g_strndup (text, (gsize) (end - text)));
  line->bare = g_strstrip (g_string_free (bare, FALSE));
  line->comment = *end == '#' ? g_strstrip (g_strdup (end + 1)) : NULL;
  self->joined = g_str_has_suffix (line->code, "\\");

  /* Only a triple-quoted string or a backslash carries a string over to the next line. */
  if (self->quote != NULL && strlen (self->quote) == 1 && !self->joined)
    self->quote = NULL;
}

/* Returns the name of the function that a line defines, or NULL. */
static char *
find_definition (const char *code)
{
  const char *name;

  if (!g_str_has_prefix (code, "def "))
    return NULL;
  name = code + strlen ("def ");
  return g_strstrip (g_strndup (name, strcspn (name, "(")));
}

GArray *
elector_python_lines_split (const char *source)
{
  GArray *lines = g_array_new (FALSE, FALSE, sizeof (ElectorPythonLine));
  g_autofree char *terminated = g_strconcat (source, "\n", NULL);
  g_auto (GStrv) texts = g_strsplit (terminated, "\n", -1);
  g_autofree char *function = NULL;
  gsize function_indentation = 0;
  Scanner scanner = { 0 };
  guint statement = 0;

  g_array_set_clear_func (lines, clear_line);
  for (guint i = 0; texts[i + 1] != NULL; i++)
    {
      ElectorPythonLine line = { 0 };

      if (scanner.quote == NULL && scanner.depth == 0 && !scanner.joined)
        statement = i;
      scan_line (&scanner, texts[i], &line);
      if (statement == i && *line.code != '\0' && (function == NULL || line.indentation <= function_indentation))
        {
          g_free (function);
          function = find_definition (line.code);
          function_indentation = line.indentation;
        }
      line.statement = statement;
      line.function = g_strdup (function);
      g_array_append_val (lines, line);
    }
  return lines;
}

/* --- Constants --- */

static gboolean
begins_module_statement (const GArray *lines, guint number)
{
  const ElectorPythonLine *line = &g_array_index (lines, ElectorPythonLine, number);

  return line->indentation == 0 && line->statement == number && *line->code != '\0';
}

/* Returns the last line of the module that assigns to a name, or -1. */
static int
find_assignment (const GArray *lines, const char *name)
{
  g_autofree char *pattern = g_strconcat ("^", name, "\\s*(:|=(?!=))", NULL);

  for (guint i = lines->len; i-- > 0;)
    if (begins_module_statement (lines, i)
        && g_regex_match_simple (pattern, g_array_index (lines, ElectorPythonLine, i).bare, 0, 0))
      return (int) i;
  return -1;
}

/* Returns the code before, within and after the quotes; or NULL if the value is no single string. */
static char **
split_assignment (const GArray *lines, int number)
{
  g_auto (GStrv) parts =
      number >= 0 ? g_strsplit_set (g_array_index (lines, ElectorPythonLine, number).code, "\"'", -1) : NULL;

  return parts != NULL && g_strv_length (parts) == 3 && strchr (parts[0], '[') == NULL
                 && strspn (parts[2], " )") == strlen (parts[2])
             ? g_steal_pointer (&parts)
             : NULL;
}

char *
elector_python_lines_dup_constant (const GArray *lines, const char *name)
{
  g_auto (GStrv) parts = split_assignment (lines, find_assignment (lines, name));

  return parts != NULL ? g_strdup (parts[1]) : NULL;
}

/* Returns the first line that is neither a string nor an import. A comment right above that line belongs to it, unless
 * the comment opens the file. */
static guint
find_body (const GArray *lines)
{
  guint body = 0;
  guint comment = 0;

  while (body < lines->len
         && (!begins_module_statement (lines, body)
             || g_regex_match_simple ("^([rRuU]?[\"']|(import|from)\\b)",
                                      g_array_index (lines, ElectorPythonLine, body).code, 0, 0)))
    body++;
  for (comment = body; comment > 0; comment--)
    {
      const ElectorPythonLine *above = &g_array_index (lines, ElectorPythonLine, comment - 1);

      if (*above->code != '\0' || above->comment == NULL)
        break;
    }
  return comment > 0 ? comment : body;
}

char *
elector_python_set_constant (const char *source, const char *name, const char *value, guint *line)
{
  g_autoptr (GArray) lines = elector_python_lines_split (source);
  int number = find_assignment (lines, name);
  g_auto (GStrv) parts = split_assignment (lines, number);
  g_autofree char *statement = NULL;
  GString *text = NULL;
  gsize offset = 0;

  if (number >= 0 && parts == NULL)
    return NULL;
  *line = number >= 0 ? (guint) number : find_body (lines);
  text = g_string_new (source);
  if (*line == lines->len && (*source == '\0' || g_str_has_suffix (source, "\n")))
    (*line)--;
  else if (*line == lines->len)
    g_string_append_c (text, '\n');
  for (guint i = 0; i < *line; i++)
    offset += strcspn (text->str + offset, "\n") + 1;
  if (parts != NULL)
    {
      offset += strlen (parts[0]) + 1;
      g_string_insert (g_string_erase (text, (gssize) offset, (gssize) strlen (parts[1])), (gssize) offset, value);
      return g_string_free (text, FALSE);
    }
  statement = g_strdup_printf ("%s = \"%s\"\n%s", name, value,
                               g_regex_match_simple ("^[A-Z_]+\\s*=", text->str + offset, 0, 0) ? "" : "\n");
  return g_string_free (g_string_insert (text, (gssize) offset, statement), FALSE);
}
