/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/escape.h"

#include <string.h>

/* Whether a character moves the cursor, starts an escape sequence, or changes the direction of the text around it. */
static gboolean
is_active (gunichar c)
{
  return g_unichar_iscntrl (c) || c == 0x2028 || c == 0x2029 || (c >= 0x202a && c <= 0x202e)
         || (c >= 0x2066 && c <= 0x2069);
}

/* Returns text as one line of valid UTF-8, with control characters written like "\x1b". Tabs stay. */
char *
elector_escape_terminal (const char *text)
{
  g_autofree char *valid = g_utf8_make_valid (text, -1);
  GString *escaped = g_string_sized_new (strlen (valid));

  for (const char *p = valid; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);

      if (c == '\t' || !is_active (c))
        g_string_append_len (escaped, p, g_utf8_next_char (p) - p);
      else if (c <= 0xff)
        g_string_append_printf (escaped, "\\x%02x", c);
      else
        g_string_append_printf (escaped, "\\u%04x", c);
    }
  return g_string_free (escaped, FALSE);
}

/* Returns text for use inside a line of Markdown. */
char *
elector_escape_markdown (const char *text)
{
  g_autofree char *line = elector_escape_terminal (text);
  GString *escaped = g_string_sized_new (strlen (line));

  for (const char *p = line; *p != '\0'; p++)
    {
      if (strchr ("\\`*_[]<>&|~#!@$", *p) != NULL)
        g_string_append_c (escaped, '\\');
      g_string_append_c (escaped, *p);
    }
  return g_string_free (escaped, FALSE);
}

/* Returns text as a Markdown code span, including the backticks around it. */
char *
elector_escape_markdown_code (const char *text)
{
  g_autofree char *line = elector_escape_terminal (text);
  g_autofree char *fence = NULL;
  gsize longest = 0;

  for (const char *p = strchr (line, '`'); p != NULL; p = strchr (p + strspn (p, "`"), '`'))
    longest = MAX (longest, strspn (p, "`"));
  fence = g_strnfill (longest + 1, '`');
  return longest > 0 ? g_strconcat (fence, " ", line, " ", fence, NULL) : g_strconcat (fence, line, fence, NULL);
}
