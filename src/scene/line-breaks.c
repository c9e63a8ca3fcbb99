/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/line-breaks.h"

#include "base/units.h"

#include <string.h>

static gboolean
starts_with_unit (const char *text)
{
  g_autofree char *word = g_strndup (text, strcspn (text, " \n.,;:?!)"));

  return *text == '%' || elector_is_time_unit (word);
}

/* Whether a space in a text joins a number to the word before it or the unit after it, as in "node 3" and "0.15 s", or
 * lies within an equation like "x = 1". */
gboolean
elector_line_breaks_is_kept (const char *text, const char *space)
{
  gunichar before = space > text ? g_utf8_get_char (g_utf8_prev_char (space)) : 0;

  if (before == '=' || space[1] == '=')
    return TRUE;
  return (g_unichar_isalpha (before) && g_ascii_isdigit (space[1]))
         || (g_unichar_isdigit (before) && starts_with_unit (space + 1));
}

/* Forbids a break at each such space. Unlike no-break spaces, attributes leave the text as it is for speech and for
 * copying. */
void
elector_line_breaks_keep_numbers (PangoAttrList *attributes, const char *text)
{
  for (const char *space = strchr (text, ' '); space != NULL; space = strchr (space + 1, ' '))
    {
      PangoAttribute *attribute;

      if (!elector_line_breaks_is_kept (text, space))
        continue;
      attribute = pango_attr_allow_breaks_new (FALSE);
      attribute->start_index = (guint) (space - text);
      attribute->end_index = (guint) (g_utf8_next_char (space + 1) - text);
      pango_attr_list_insert (attributes, attribute);
    }
}
