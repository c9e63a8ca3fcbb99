/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/table.h"

#include "base/error.h"
#include "platform/platform.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#define TABLE_SIZE_MAX (64 << 20)

static void
row_free (gpointer data)
{
  ElectorTableRow *self = data;

  g_ptr_array_unref (self->cells);
  g_free (self);
}

GPtrArray *
elector_table_new (void)
{
  return g_ptr_array_new_with_free_func (row_free);
}

ElectorTableRow *
elector_table_add_row (GPtrArray *table, ...)
{
  ElectorTableRow *row = g_new0 (ElectorTableRow, 1);
  const char *cell = NULL;
  va_list cells;

  row->cells = g_ptr_array_new_with_free_func (g_free);
  va_start (cells, table);
  while ((cell = va_arg (cells, const char *)) != NULL)
    g_ptr_array_add (row->cells, g_strdup (cell));
  va_end (cells);
  g_ptr_array_add (table, row);
  return row;
}

const char *
elector_table_row_get (const ElectorTableRow *self, int column)
{
  return column >= 0 && (guint) column < self->cells->len ? self->cells->pdata[column] : "";
}

void
elector_table_row_set (ElectorTableRow *self, int column, const char *text)
{
  if (column < 0)
    return;
  while (self->cells->len <= (guint) column)
    g_ptr_array_add (self->cells, g_strdup (""));
  g_free (self->cells->pdata[column]);
  self->cells->pdata[column] = g_strdup (text);
}

int
elector_table_row_find (const ElectorTableRow *self, const char *const *names)
{
  for (guint i = 0; i < self->cells->len; i++)
    {
      g_autofree char *cell = g_strstrip (g_utf8_casefold (self->cells->pdata[i], -1));

      for (guint k = 0; names[k] != NULL; k++)
        {
          g_autofree char *name = g_utf8_casefold (names[k], -1);

          if (g_str_equal (cell, name))
            return (int) i;
        }
    }
  return -1;
}

static char
find_delimiter (const char *text)
{
  static const char delimiters[] = ",;\t";
  guint counts[3] = { 0 };
  guint best = 0;
  gboolean is_quoted = FALSE;

  for (; *text != '\0' && (*text != '\n' || is_quoted || counts[best] < 2); text++)
    {
      const char *found = is_quoted ? NULL : strchr (delimiters, *text);

      is_quoted ^= *text == '"';
      if (found != NULL && ++counts[found - delimiters] > counts[best])
        best = found - delimiters;
    }
  return delimiters[best];
}

/* Moves past one cell. Returns NULL if its quotation marks are not closed. */
static char *
read_cell (const char **text, char delimiter, guint *line)
{
  g_autoptr (GString) cell = g_string_new (NULL);
  const char *at = *text + strspn (*text, " ");
  gboolean is_quoted = *at == '"';

  for (at = is_quoted ? at + 1 : *text; *at != '\0' && (is_quoted || (*at != delimiter && *at != '\n')); at++)
    {
      *line += *at == '\n';
      if (is_quoted && *at == '"' && at[1] != '"')
        is_quoted = FALSE;
      else
        g_string_append_c (cell, is_quoted && *at == '"' ? *at++ : *at);
    }
  *text = at;
  return is_quoted ? NULL : g_strdup (cell->str);
}

static char *
read_text (const char *path, ElectorDecoding *decoding, GError **error)
{
  g_autofree char *data = NULL;
  gsize length = 0;
  GStatBuf status;

  elector_platform_announce_input (path);
  if (g_stat (path, &status) == 0 && status.st_size > TABLE_SIZE_MAX)
    {
      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s: the file exceeds the limit of %d MiB"), decoding->file_name,
                      TABLE_SIZE_MAX >> 20);
      return NULL;
    }
  return g_file_get_contents (path, &data, &length, error) ? elector_decode_text (decoding, data, length, error) : NULL;
}

GPtrArray *
elector_table_read (const char *path, const char *given, ElectorEncoding *encoding, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);
  ElectorDecoding decoding = { .file_name = name, .has_option = TRUE, .given = given };
  g_autofree char *text = read_text (path, &decoding, error);
  g_autoptr (GPtrArray) table = elector_table_new ();
  char delimiter = text != NULL ? find_delimiter (text) : ',';
  guint line = 1;

  if (text == NULL)
    return NULL;
  if (encoding != NULL)
    *encoding = decoding.encoding;
  for (const char *at = text; *at != '\0'; at += *at == '\n', line++)
    {
      ElectorTableRow *row = elector_table_add_row (table, NULL);
      gboolean is_empty = TRUE;

      row->line = line;
      do
        {
          char *cell = NULL;

          /* Spaces after a delimiter are layout. Those that begin a row are not: Canvas indents "Points Possible". */
          if (row->cells->len > 0)
            at += 1 + strspn (at + 1, " ");
          if ((cell = read_cell (&at, delimiter, &line)) == NULL)
            {
              elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s:%u: a quotation mark is not closed"), name,
                              row->line);
              return NULL;
            }
          is_empty &= cell[strspn (cell, " ")] == '\0';
          g_ptr_array_add (row->cells, cell);
        }
      while (*at == delimiter);
      if (is_empty)
        g_ptr_array_remove_index (table, table->len - 1);
    }
  return g_steal_pointer (&table);
}
