/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/wrap.h"

#include <string.h>

/* Breaks the last line of text, which begins at start, between words so that it fits width columns; 0 is no limit.
 * indented_break replaces the space, like "\n  ". */
void
elector_wrap_line (GString *text, gsize start, guint width, const char *indented_break)
{
  gsize space = 0;
  guint column = 0;

  for (gsize i = start; width > 0 && i < text->len; i += g_utf8_skip[(guchar) text->str[i]])
    {
      space = text->str[i] == ' ' && column > strlen (indented_break) ? i : space;
      column += g_unichar_iswide (g_utf8_get_char (text->str + i)) ? 2 : 1;
      if (column > width && space > 0)
        {
          g_string_insert (g_string_erase (text, (gssize) space, 1), (gssize) space, indented_break);
          i = space;
          space = column = 0;
        }
    }
}
