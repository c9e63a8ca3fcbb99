/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/text-template.h"

#include "base/units.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Translates a format from a table. The compiler cannot see that one: it checks the values by like, which takes the
 * same ones in the same order. */
const char *
elector_translate_format (const char *like, const char *format)
{
  return _(format);
}

/* Fills in a text. append() adds what a name in braces stands for; it gets all that follows the opening one. Owned. */
char *
elector_fill_in (const char *text, void (*append) (GString *filled, const char *name, gconstpointer data),
                 gconstpointer data)
{
  GString *filled = g_string_new (NULL);

  for (const char *end; *text != '\0'; text++)
    if (*text == '{' && (end = strchr (text, '}')) != NULL)
      {
        append (filled, text + 1, data);
        text = end;
      }
    else
      g_string_append_c (filled, *text);
  return g_string_free (filled, FALSE);
}

/* Appends a number as a sentence wants it: "{a}", "{a:time}" or "{a:percent}". unit is what comes after the letter. */
void
elector_append_number (GString *text, guint32 number, const char *unit)
{
  g_autofree char *duration = NULL;

  if (g_str_has_prefix (unit, ":time"))
    {
      duration = elector_localize_decimals (elector_format_duration (number));
      g_string_append (text, duration);
    }
  else if (g_str_has_prefix (unit, ":percent"))
    g_string_append_printf (text, _("%g%%"), number / 10000.0);
  else
    g_string_append_printf (text, "%u", number);
}

/* Returns text, which is UTF-8, with a capital first letter. */
char *
elector_text_capitalize (const char *text)
{
  char first[8] = "";

  if (*text == '\0')
    return g_strdup (text);
  g_unichar_to_utf8 (g_unichar_totitle (g_utf8_get_char (text)), first);
  return g_strconcat (first, g_utf8_next_char (text), NULL);
}
