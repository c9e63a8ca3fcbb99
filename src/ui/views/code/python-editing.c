/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "python-editing.h"

#include "script/python-lines.h"

#include <string.h>

/* --- Indenting --- */

struct _ElectorPythonIndenter
{
  GObject parent_instance;
};

/* location must not be read: GtkSourceView 5.18 has already inserted the character, which invalidates it. */
static gboolean
is_trigger (GtkSourceIndenter *indenter, GtkSourceView *view, const GtkTextIter *location, GdkModifierType state,
            guint key)
{
  if (key == GDK_KEY_colon)
    return (state & GDK_CONTROL_MASK) == 0
           && !gtk_text_buffer_get_has_selection (gtk_text_view_get_buffer (GTK_TEXT_VIEW (view)));
  return (key == GDK_KEY_Return || key == GDK_KEY_KP_Enter) && (state & (GDK_SHIFT_MASK | GDK_CONTROL_MASK)) == 0;
}

/* Whether a line of Python ends with a colon, apart from its comment. */
static gboolean
opens_block (const char *line)
{
  char quote = '\0', last = '\0';

  for (const char *c = line; *c != '\0' && (quote != '\0' || *c != '#'); c++)
    {
      if (quote != '\0' && *c == '\\' && c[1] != '\0')
        c++;
      else if (*c == quote)
        quote = '\0';
      else if (quote == '\0' && (*c == '"' || *c == '\''))
        quote = *c;
      if (!g_ascii_isspace (*c))
        last = *c;
    }
  return quote == '\0' && last == ':';
}

/* Returns a pattern for the statements that a line like "else:" continues, or NULL for any other line. */
static const char *
get_openers (const char *code)
{
  static const char *const clauses[][2] = {
    { "^else\\s*:$", "^(if|elif|for|while|except)\\b" },
    { "^elif\\b.*:$", "^(if|elif)\\b" },
    { "^except\\b.*:$", "^(try|except)\\b" },
    { "^finally\\s*:$", "^(try|except|else)\\b" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (clauses); i++)
    if (g_regex_match_simple (clauses[i][0], code, 0, 0))
      return clauses[i][1];
  return NULL;
}

/* Aligns a clause whose colon is before iter with the innermost statement that it can continue. A clause that is
 * aligned with one already stays where it is. */
static void
dedent (GtkTextIter *iter)
{
  GtkTextBuffer *buffer = gtk_text_iter_get_buffer (iter);
  int number = gtk_text_iter_get_line (iter), column = gtk_text_iter_get_line_offset (iter);
  g_autofree char *text = NULL;
  g_autoptr (GArray) lines = NULL;
  const ElectorPythonLine *clause = NULL;
  const char *openers = NULL;
  GtkTextIter start;

  gtk_text_buffer_get_start_iter (buffer, &start);
  text = gtk_text_iter_get_text (&start, iter);
  lines = elector_python_lines_split (text);
  clause = &g_array_index (lines, ElectorPythonLine, lines->len - 1);
  openers = clause->statement == lines->len - 1 ? get_openers (clause->bare) : NULL;
  for (gsize i = lines->len - 1, limit = clause->indentation + 1; openers != NULL && i-- > 0;)
    {
      const ElectorPythonLine *line = &g_array_index (lines, ElectorPythonLine, i);

      if (line->statement != i || *line->code == '\0' || line->indentation >= limit)
        continue;
      limit = line->indentation;
      if (!g_regex_match_simple (openers, line->bare, 0, 0))
        continue;
      gtk_text_buffer_get_iter_at_line_offset (buffer, &start, number, (int) line->indentation);
      gtk_text_iter_set_line_offset (iter, (int) clause->indentation);
      gtk_text_buffer_delete (buffer, &start, iter);
      gtk_text_buffer_get_iter_at_line_offset (buffer, iter, number, column - (int) (clause->indentation - limit));
      return;
    }
}

/* The new line at iter is indented like the previous one, or further if that opens a block. */
static void
indent (GtkSourceIndenter *indenter, GtkSourceView *view, GtkTextIter *iter)
{
  GtkTextIter start = *iter;
  g_autofree char *line = NULL;
  g_autoptr (GString) spaces = NULL;

  if (!gtk_text_iter_starts_line (iter))
    {
      dedent (iter);
      return;
    }
  gtk_text_iter_backward_line (&start);
  line = gtk_text_iter_get_text (&start, iter);
  spaces = g_string_new_len (line, (gssize) strspn (line, " \t"));
  if (opens_block (line))
    g_string_append_printf (spaces, "%*s", ELECTOR_INDENT_WIDTH, "");
  gtk_text_buffer_insert (gtk_text_iter_get_buffer (iter), iter, spaces->str, -1);
}

static void
indenter_init (GtkSourceIndenterInterface *iface)
{
  iface->is_trigger = is_trigger;
  iface->indent = indent;
}

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorPythonIndenter, elector_python_indenter, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (GTK_SOURCE_TYPE_INDENTER, indenter_init))

static void
elector_python_indenter_class_init (ElectorPythonIndenterClass *klass)
{
}

static void
elector_python_indenter_init (ElectorPythonIndenter *self)
{
}

/* --- Comments --- */

/* Moves to the first character of a line that is not indentation. Returns FALSE if the line is blank. */
static gboolean
find_code (GtkTextBuffer *buffer, GtkTextIter *iter, int line)
{
  gtk_text_buffer_get_iter_at_line (buffer, iter, line);
  while (gtk_text_iter_get_char (iter) == ' ' || gtk_text_iter_get_char (iter) == '\t')
    gtk_text_iter_forward_char (iter);
  return !gtk_text_iter_ends_line (iter);
}

static void
remove_comment_sign (GtkTextIter *sign)
{
  GtkTextIter end = *sign;

  if (gtk_text_iter_forward_char (&end) && gtk_text_iter_get_char (&end) == ' ')
    gtk_text_iter_forward_char (&end);
  gtk_text_buffer_delete (gtk_text_iter_get_buffer (sign), sign, &end);
}

void
elector_python_toggle_comment (GtkTextBuffer *buffer)
{
  GtkTextIter iter, end;
  gboolean has_selection = gtk_text_buffer_get_selection_bounds (buffer, &iter, &end);
  int first = gtk_text_iter_get_line (&iter), column = G_MAXINT;
  int last = gtk_text_iter_get_line (&end) - (has_selection && gtk_text_iter_starts_line (&end) ? 1 : 0);
  gboolean has_code = FALSE;

  for (int line = first; line <= last; line++)
    if (find_code (buffer, &iter, line))
      {
        has_code |= gtk_text_iter_get_char (&iter) != '#';
        column = MIN (column, gtk_text_iter_get_line_offset (&iter));
      }
  gtk_text_buffer_begin_user_action (buffer);
  for (int line = first; line <= last; line++)
    {
      if (!find_code (buffer, &iter, line))
        continue;
      if (has_code)
        {
          gtk_text_iter_set_line_offset (&iter, column);
          gtk_text_buffer_insert (buffer, &iter, "# ", -1);
        }
      else
        remove_comment_sign (&iter);
    }
  gtk_text_buffer_end_user_action (buffer);
}
