/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/step-layout.h"

#include <string.h>

#define COLUMNS_MIN 16
#define GAP "  "
#define GAP_WIDTH 2
#define HANGING_INDENT "    "

static guint
measure_character (const char *text)
{
  gunichar character = g_utf8_get_char (text);

  return g_unichar_iszerowidth (character) ? 0 : g_unichar_iswide (character) ? 2 : 1;
}

static guint
measure (const char *text)
{
  guint width = 0;

  for (; *text != '\0'; text = g_utf8_next_char (text))
    width += measure_character (text);
  return width;
}

/* Returns as much of *text as fits, and advances *text. It breaks at a space, or else after a bracket, if it can. */
static char *
take_line (const char **text, guint n_columns)
{
  const char *start = *text;
  const char *end = start;
  const char *space = NULL;
  const char *bracket = NULL;

  for (guint width = 0; *end != '\0'; end = g_utf8_next_char (end))
    {
      space = *end == ' ' && end > start ? end : space;
      width += measure_character (end);
      if (width > n_columns && end > start)
        break;
      bracket = *end == '(' || *end == '[' ? end + 1 : bracket;
    }
  if (*end != '\0' && (space != NULL || bracket != NULL))
    end = space != NULL ? space : bracket;
  *text = end + strspn (end, " ");
  return g_strndup (start, (gsize) (end - start));
}

/* Deep nesting loses its outer levels, so that the code keeps two thirds of the width. */
static char *
make_prefix (const ElectorStepOutline *outline, const ElectorStepRow *row, guint n_columns)
{
  GString *prefix = g_string_new (NULL);
  guint n_levels = n_columns / 3 / GAP_WIDTH;

  while (n_levels > 0)
    {
      for (guint i = 0; i < row->indent && n_levels > 0; i++, n_levels--)
        g_string_prepend (prefix, GAP);
      if (row->parent < 0 || n_levels == 0)
        break;
      g_string_prepend (prefix, "│ ");
      n_levels--;
      row = elector_step_outline_get_row (outline, (guint) row->parent);
    }
  return g_string_free (prefix, FALSE);
}

static void
clear_line (gpointer data)
{
  ElectorStepLine *line = data;

  g_free (line->prefix);
  g_free (line->code);
  g_free (line->comment);
  g_free (line->values);
}

static ElectorStepLine *
add_line (GArray *lines, const char *prefix, const char *mark)
{
  ElectorStepLine line = { g_strconcat (prefix, mark, NULL), g_strdup (""), g_strdup (""), g_strdup ("") };

  g_array_append_val (lines, line);
  return &g_array_index (lines, ElectorStepLine, lines->len - 1);
}

static guint
measure_line (const ElectorStepLine *line)
{
  return measure (line->prefix) + measure (line->code) + measure (line->comment) + measure (line->values);
}

static void
append (char **text, const char *separator, const char *more)
{
  g_autofree char *old = *text;

  *text = g_strconcat (old, separator, more, NULL);
}

/* Puts each value on the last line if it fits there, and otherwise on the next. omitted may be NULL. */
static void
add_values (GArray *lines, const char *prefix, char *const *values, const char *omitted, guint n_columns)
{
  ElectorStepLine *line = &g_array_index (lines, ElectorStepLine, lines->len - 1);

  for (; *values != NULL; values++)
    for (const char *rest = *values; *rest != '\0' && g_strcmp0 (*values, omitted) != 0;)
      {
        g_autofree char *part = take_line (&rest, n_columns - measure (prefix) - GAP_WIDTH);

        if (measure_line (line) + GAP_WIDTH + measure (part) > n_columns)
          line = add_line (lines, prefix, "");
        append (&line->values, GAP, part);
      }
}

/* Removes the lines after the last line of code, and marks that values are missing. A condition keeps its outcome. */
static void
omit_values (GArray *lines, guint last, const ElectorStepRow *row, guint n_columns)
{
  const char *outcome = row->operands != NULL ? strrchr (row->operands, ':') : "";
  g_autofree char *mark = g_strconcat (" …", outcome, NULL);
  ElectorStepLine *line = &g_array_index (lines, ElectorStepLine, last);

  g_array_set_size (lines, last + 1);
  *line->values = '\0';
  if (measure_line (line) + measure (mark) <= n_columns)
    append (&line->values, "", mark);
}

static void
align_values (ElectorStepLine *line, guint n_columns)
{
  g_autofree char *values = line->values;
  g_autofree char *padding = g_strnfill (*values != '\0' ? n_columns - MIN (measure_line (line), n_columns) : 0, ' ');

  line->values = g_strconcat (padding, values, NULL);
}

/* A comment is shown where it takes no further line. After `pass`, which says nothing by itself, it is always shown.
 * The reason of the deciding row stands below that row, and is not repeated beside it. */
GArray *
elector_step_layout_wrap (const ElectorStepOutline *outline, guint index, guint n_columns)
{
  const ElectorStepRow *row = elector_step_outline_get_row (outline, index);
  guint width = MAX (n_columns, COLUMNS_MIN);
  g_autofree char *prefix = make_prefix (outline, row, width);
  gboolean is_skipped = row->kind == ELECTOR_STEP_ROW_SKIPPED;
  gboolean needs_comment = g_str_equal (row->code, "pass") && *row->comment != '\0' && !is_skipped;
  g_autofree char *comment = g_strconcat (GAP "# ", row->comment, NULL);
  g_autofree char *code = g_strconcat (row->code, needs_comment ? comment : "", NULL);
  GArray *lines = g_array_new (FALSE, FALSE, sizeof (ElectorStepLine));
  const char *reason = elector_step_outline_get_reason (outline, (int) index);
  const char *rest = code;
  ElectorStepLine *line = NULL;
  guint last = 0;

  g_array_set_clear_func (lines, clear_line);
  do
    {
      g_autofree char *part = NULL;

      line = add_line (lines, prefix,
                       lines->len > 0  ? HANGING_INDENT
                       : !row->is_call ? ""
                       : row->is_open  ? "▾ "
                                       : "▸ ");
      part = take_line (&rest, width - measure (line->prefix) - (is_skipped ? GAP_WIDTH : 0));
      append (&line->code, part, is_skipped && *rest != '\0' ? " …" : "");
    }
  while (*rest != '\0' && !is_skipped);
  last = lines->len - 1;
  add_values (lines, prefix, elector_step_row_get_values (row)->texts, reason, width);
  if (row->is_brief && lines->len > last + 1)
    omit_values (lines, last, row, width);
  line = &g_array_index (lines, ElectorStepLine, last);
  if (*row->comment != '\0' && !needs_comment && measure_line (line) + measure (comment) <= width)
    append (&line->comment, "", comment);
  for (guint i = last; i < lines->len; i++)
    align_values (&g_array_index (lines, ElectorStepLine, i), width);
  return lines;
}

static guint
count_row_lines (const ElectorStepOutline *outline, guint index, guint n_columns)
{
  g_autoptr (GArray) lines = elector_step_layout_wrap (outline, index, n_columns);

  return lines->len;
}

/* Counting ends once it has passed limit. */
static guint
count_lines (const ElectorStepOutline *outline, guint n_columns, guint limit)
{
  guint n_lines = 0;

  for (guint i = 0; i < outline->rows->len && n_lines <= limit; i++)
    if (elector_step_outline_shows (outline, i))
      n_lines += count_row_lines (outline, i, n_columns);
  return n_lines;
}

static void
open_path (ElectorStepOutline *outline, int index)
{
  for (; index >= 0; index = elector_step_outline_get_row (outline, (guint) index)->parent)
    elector_step_outline_get_row (outline, (guint) index)->is_open = TRUE;
}

/* The card of a line has its values too, so they can give way. The arguments of the handler are the last to go. */
static void
shorten_rows (ElectorStepOutline *outline, guint n_columns, guint n_lines)
{
  guint n_needed = count_lines (outline, n_columns, G_MAXUINT);

  for (guint i = 1; i <= outline->rows->len && n_needed > n_lines; i++)
    {
      guint index = i % outline->rows->len;
      ElectorStepRow *row = elector_step_outline_get_row (outline, index);

      if ((int) index == outline->deciding || row->values.fails || !elector_step_outline_shows (outline, index))
        continue;
      n_needed -= count_row_lines (outline, index, n_columns);
      row->is_brief = TRUE;
      n_needed += count_row_lines (outline, index, n_columns);
    }

  /* If the rows have to scroll anyway, nothing is gained. */
  if (n_needed > n_lines)
    for (guint i = 0; i < outline->rows->len; i++)
      elector_step_outline_get_row (outline, i)->is_brief = FALSE;
}

/* A call comes after the calls around it, and those have at least its priority. One pass for each priority suffices. */
void
elector_step_layout_fit (ElectorStepOutline *outline, guint n_columns, guint n_lines, int wanted)
{
  outline->shows_skipped = FALSE;
  for (guint i = 0; i < outline->rows->len; i++)
    {
      ElectorStepRow *row = elector_step_outline_get_row (outline, i);

      row->is_open = row->priority == ELECTOR_STEP_PRIORITY_ERROR;
      row->is_brief = FALSE;
    }
  if (wanted >= 0)
    open_path (outline, elector_step_outline_get_row (outline, (guint) wanted)->parent);
  if (outline->deciding >= 0)
    open_path (outline, elector_step_outline_get_row (outline, (guint) outline->deciding)->parent);
  for (guint priority = ELECTOR_STEP_PRIORITY_SENDS; priority > ELECTOR_STEP_PRIORITY_NONE; priority--)
    for (guint i = 0; i < outline->rows->len; i++)
      {
        ElectorStepRow *row = elector_step_outline_get_row (outline, i);

        if (row->is_open || row->priority != priority || !elector_step_outline_shows (outline, i))
          continue;
        row->is_open = TRUE;
        row->is_open = count_lines (outline, n_columns, n_lines) <= n_lines;
      }
  outline->shows_skipped = TRUE;
  outline->shows_skipped = count_lines (outline, n_columns, n_lines) <= n_lines;
  if (!outline->shows_skipped)
    shorten_rows (outline, n_columns, n_lines);
}
