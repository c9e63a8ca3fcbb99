/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-csv.h"

#include "logs/import/lines/log-fields.h"
#include "logs/import/lines/log-limits.h"
#include "logs/import/lines/log-time.h"

#define COLUMN_NAME_LENGTH_MAX 200

typedef struct
{
  ElectorSpan text; /* without the outer quotes */
  gboolean is_quoted;
  gboolean is_open; /* the closing quote is missing */
} Cell;

void
elector_log_csv_init (ElectorLogCsv *self, ElectorLogOutput *output)
{
  *self = (ElectorLogCsv) { .output = output, .row = g_string_new (NULL) };
  for (int i = 0; i < ELECTOR_LOG_CSV_N_FIELDS; i++)
    self->values[i] = g_string_new (NULL);
}

/* Removes a cell from row, but not the delimiter after it. is_inside says that row starts within a quoted cell. */
static Cell
take_cell (ElectorSpan *row, char delimiter, gboolean is_inside)
{
  gboolean is_quoted = is_inside || elector_span_skip (row, "\"");
  Cell cell = { *row, is_quoted, is_quoted };
  const char *found;

  if (!is_quoted && (found = elector_span_find_byte (*row, delimiter)) != NULL)
    {
      cell.text.end = row->start = found;
      return cell;
    }
  while (is_quoted && (found = elector_span_find_byte (*row, '"')) != NULL)
    {
      row->start = found + 1;
      if (!elector_span_skip (row, "\"") && (elector_span_is_empty (*row) || *row->start == delimiter))
        {
          cell.text.end = found;
          cell.is_open = FALSE;
          return cell;
        }
    }
  row->start = row->end;
  return cell;
}

static gboolean
skip_delimiter (ElectorSpan *row)
{
  if (elector_span_is_empty (*row))
    return FALSE;
  row->start++;
  return TRUE;
}

static gboolean
is_column_name (ElectorSpan name)
{
  ElectorLogTime time;

  return elector_span_length (name) <= COLUMN_NAME_LENGTH_MAX && elector_span_find_byte (name, '"') == NULL
         && elector_span_find_byte (name, '=') == NULL && elector_span_find (name, ": ") == NULL
         && elector_log_time_parse (name.start, elector_span_length (name), &time) == 0;
}

static gboolean
parse_header (ElectorLogCsv *self, ElectorSpan line, char delimiter)
{
  static int (*const rank[]) (ElectorSpan) = {
    [ELECTOR_LOG_CSV_MESSAGE] = elector_log_field_rank_message,
    [ELECTOR_LOG_CSV_TIME] = elector_log_field_rank_time,
    [ELECTOR_LOG_CSV_ORIGIN] = elector_log_field_rank_origin,
  };
  int best[ELECTOR_LOG_CSV_N_FIELDS] = { 0 };

  self->n_columns = 0;
  for (int i = 0; i < ELECTOR_LOG_CSV_N_FIELDS; i++)
    self->columns[i] = -1;
  do
    {
      ElectorSpan name = elector_span_trim (take_cell (&line, delimiter, FALSE).text);

      if (!is_column_name (name))
        return FALSE;
      for (int i = 0; i < ELECTOR_LOG_CSV_N_FIELDS; i++)
        if (rank[i](name) > best[i])
          {
            best[i] = rank[i](name);
            self->columns[i] = self->n_columns;
          }
      self->n_columns++;
    }
  while (skip_delimiter (&line));
  return best[ELECTOR_LOG_CSV_MESSAGE] > 0;
}

/* Returns whether line is a header. If so, all further lines belong to elector_log_csv_add_line(). */
gboolean
elector_log_csv_take_header (ElectorLogCsv *self, ElectorSpan line)
{
  for (const char *delimiter = ",;\t"; *delimiter != '\0'; delimiter++)
    if (parse_header (self, line, *delimiter))
      {
        self->delimiter = *delimiter;
        return TRUE;
      }
  return FALSE;
}

static void
unquote (Cell cell, GString *value)
{
  const char *quote;

  g_string_truncate (value, 0);
  while (cell.is_quoted && (quote = elector_span_find (cell.text, "\"\"")) != NULL)
    {
      elector_span_append_to ((ElectorSpan) { cell.text.start, quote + 1 }, value);
      cell.text.start = quote + 2;
    }
  elector_span_append_to (cell.text, value);
}

/* Removes and returns the first line of text. */
static ElectorSpan
take_line (ElectorSpan *text)
{
  const char *newline = elector_span_find_byte (*text, '\n');
  ElectorSpan line = { text->start, newline != NULL ? newline : text->end };

  text->start = newline != NULL ? newline + 1 : text->end;
  return line;
}

static const char *
get_value (const ElectorLogCsv *self, ElectorLogCsvField field)
{
  return self->values[field]->len > 0 ? self->values[field]->str : NULL;
}

/* Emits each line of the message cell, which begins at start, as a record. A pretty-printed object is one record. */
static void
emit_message (ElectorLogCsv *self, ElectorSpan row, const char *start)
{
  ElectorSpan message = elector_span_of (self->values[ELECTOR_LOG_CSV_MESSAGE]);
  ElectorLogPlace place = {
    .number = self->number,
    .origin = get_value (self, ELECTOR_LOG_CSV_ORIGIN),
    .time = get_value (self, ELECTOR_LOG_CSV_TIME),
  };

  for (place.raw = take_line (&row); place.raw.end < start; place.raw = take_line (&row))
    place.number++;
  if (elector_span_has_prefix (message, "{\n"))
    {
      place.raw.end = row.end;
      elector_log_output_emit_block (self->output, place, message);
      return;
    }
  for (; !elector_span_is_empty (message); place.raw = take_line (&row), place.number++)
    elector_log_output_emit (self->output, &place, take_line (&message));
}

static void
emit_row (ElectorLogCsv *self, ElectorSpan row)
{
  ElectorSpan rest = row;
  const char *message = NULL;
  int column = 0;

  for (int i = 0; i < ELECTOR_LOG_CSV_N_FIELDS; i++)
    g_string_truncate (self->values[i], 0);
  do
    {
      Cell cell = take_cell (&rest, self->delimiter, FALSE);

      if (column == self->columns[ELECTOR_LOG_CSV_MESSAGE])
        {
          message = cell.text.start;
          /* Some tools do not quote delimiters in the last column. */
          if (!cell.is_quoted && column == self->n_columns - 1)
            cell.text.end = rest.start = rest.end;
        }
      for (int i = 0; i < ELECTOR_LOG_CSV_N_FIELDS; i++)
        if (column == self->columns[i])
          unquote (cell, self->values[i]);
      column++;
    }
  while (skip_delimiter (&rest));
  /* A row without the message column is passed on whole, in case the file is not CSV throughout. */
  if (message == NULL)
    elector_span_assign_to (row, self->values[ELECTOR_LOG_CSV_MESSAGE]);
  emit_message (self, row, message != NULL ? message : row.start);
}

static void
flush (ElectorLogCsv *self)
{
  if (self->row->len > 0)
    emit_row (self, elector_span_of (self->row));
  g_string_truncate (self->row, 0);
}

static gboolean
ends_inside_cell (const ElectorLogCsv *self, ElectorSpan line, gboolean is_inside)
{
  Cell cell = take_cell (&line, self->delimiter, is_inside);

  for (int column = 1; column < self->n_columns && skip_delimiter (&line); column++)
    cell = take_cell (&line, self->delimiter, FALSE);
  return cell.is_open;
}

void
elector_log_csv_add_line (ElectorLogCsv *self, guint32 number, ElectorSpan line)
{
  /* A quote that is never closed must not swallow the rest of the file. */
  if (self->row->len + elector_span_length (line) > ELECTOR_LOG_MAX_LINE_LENGTH)
    flush (self);

  gboolean is_continued = self->row->len > 0;
  gboolean is_open = ends_inside_cell (self, line, is_continued);

  if (is_continued)
    g_string_append_c (self->row, '\n');
  else
    self->number = number;
  elector_span_append_to (line, self->row);
  if (!is_open)
    flush (self);
}

/* Emits an unfinished row, and frees the buffers. */
void
elector_log_csv_finish (ElectorLogCsv *self)
{
  flush (self);
  g_string_free (self->row, TRUE);
  for (int i = 0; i < ELECTOR_LOG_CSV_N_FIELDS; i++)
    g_string_free (self->values[i], TRUE);
}
