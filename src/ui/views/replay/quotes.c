/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "quotes.h"

#include "base/escape.h"
#include "logs/diagnosis/quote-text.h"
#include "ui/widgets/helpers.h"

/* Returns "n1.log:108". */
char *
elector_quote_format_place (ElectorLogSet *logs, const ElectorFact *fact)
{
  g_autofree char *place = g_strdup_printf ("%s:%u", elector_log_set_get_file_name (logs, fact), fact->line);

  return elector_escape_terminal (place);
}

/* Returns the line as in the report, with visible control characters, cut after max_length characters. */
char *
elector_quote_format_line (ElectorLogSet *logs, const ElectorFact *fact, guint max_length)
{
  g_autofree char *line = elector_quote_shorten (logs, fact, TRUE);
  g_autofree char *escaped = elector_escape_terminal (line);

  if ((gsize) g_utf8_strlen (escaped, -1) <= max_length)
    return g_steal_pointer (&escaped);
  *g_utf8_offset_to_pointer (escaped, max_length) = '\0';
  return g_strconcat (escaped, " …", NULL);
}

static void
append_styled (GString *text, PangoAttrList *attributes, const char *addition, PangoAttribute *attribute)
{
  attribute->start_index = (guint) text->len;
  g_string_append (text, addition);
  attribute->end_index = (guint) text->len;
  pango_attr_list_insert (attributes, attribute);
}

/* Returns one selectable label with all lines, each under its file and number: verbatim, or as in the report. */
GtkWidget *
elector_quotes_new (ElectorLogSet *logs, GPtrArray *facts, gboolean is_whole)
{
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (PangoAttrList) attributes = pango_attr_list_new ();
  GtkWidget *label;

  pango_attr_list_insert (attributes, pango_attr_insert_hyphens_new (FALSE));
  for (guint i = 0; i < facts->len; i++)
    {
      g_autofree char *place = elector_quote_format_place (logs, facts->pdata[i]);
      g_autofree char *text_of_line = is_whole ? elector_log_set_quote (logs, facts->pdata[i])
                                               : elector_quote_shorten (logs, facts->pdata[i], TRUE);
      g_autofree char *line = elector_escape_terminal (text_of_line);

      if (i > 0)
        append_styled (text, attributes, "\n\n", pango_attr_scale_new (0.5));
      append_styled (text, attributes, place, pango_attr_weight_new (PANGO_WEIGHT_BOLD));
      g_string_append_printf (text, "\n%s", line);
    }
  label = elector_label_new (text->str, "log-quotes");
  gtk_label_set_wrap_mode (GTK_LABEL (label), is_whole ? PANGO_WRAP_CHAR : PANGO_WRAP_WORD_CHAR);
  gtk_label_set_attributes (GTK_LABEL (label), attributes);
  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  return label;
}
