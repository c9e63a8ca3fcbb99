/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/csv.h"

#include "base/escape.h"

#include <string.h>

/* Whether a spreadsheet would evaluate the field. A signed decimal number is no formula. */
static gboolean
is_formula (const char *field)
{
  const char *start = field + strspn (field, " \t\n");
  char *end;

  if (*start == '=' || *start == '@')
    return TRUE;
  if (*start != '+' && *start != '-')
    return FALSE;
  g_ascii_strtod (start, &end);
  return *end != '\0' || start[strspn (start, "+-0123456789.eE")] != '\0';
}

/* Appends a field as in RFC 4180, without a comma after it. An apostrophe precedes text that looks like a formula, and
 * control characters other than newlines and tabs are escaped. */
void
elector_csv_append_field (GString *text, const char *field)
{
  g_auto (GStrv) lines = g_strsplit (field, "\n", -1);
  gboolean is_quoted = strpbrk (field, ",\"\n") != NULL;

  if (is_quoted)
    g_string_append_c (text, '"');
  if (is_formula (field))
    g_string_append_c (text, '\'');
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_autofree char *line = elector_escape_terminal (lines[i]);

      if (i > 0)
        g_string_append_c (text, '\n');
      for (const char *p = line; *p != '\0'; p++)
        {
          if (*p == '"')
            g_string_append_c (text, '"');
          g_string_append_c (text, *p);
        }
    }
  if (is_quoted)
    g_string_append_c (text, '"');
}
