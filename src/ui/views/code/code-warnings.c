/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Underlines the attributes of a draft that look misspelled, and explains the first of them below the text. */

#include "code-view-private.h"

#include "scene/palette.h"

#include "script/python-attributes.h"

#include <glib/gi18n-lib.h>

/* The pause in typing after which the text is checked. */
#define DELAY_MSEC 900

static GtkTextTag *
get_tag (ElectorCodeView *self)
{
  return gtk_text_tag_table_lookup (gtk_text_buffer_get_tag_table (GTK_TEXT_BUFFER (self->buffer)), "warning");
}

static gboolean
is_in_name (const GtkTextIter *iter)
{
  return g_unichar_isalnum (gtk_text_iter_get_char (iter)) || gtk_text_iter_get_char (iter) == '_';
}

/* Finds the word of a warning in its line. */
static gboolean
find_word (ElectorCodeView *self, const ElectorPythonWarning *warning, GtkTextIter *start, GtkTextIter *end)
{
  GtkTextIter limit;

  gtk_text_buffer_get_iter_at_line (GTK_TEXT_BUFFER (self->buffer), end, (int) warning->line);
  limit = *end;
  gtk_text_iter_forward_line (&limit);
  while (gtk_text_iter_forward_search (end, warning->word, 0, start, end, &limit))
    if (!is_in_name (end))
      return TRUE;
  return FALSE;
}

static void
show_first (ElectorCodeView *self)
{
  const ElectorPythonWarning *first = &g_array_index (self->warnings, ElectorPythonWarning, 0);
  /* Translators: the number of a line, and a warning */
  g_autofree char *text = g_strdup_printf (_ ("Line %u: %s"), first->line + 1, first->text);
  g_autofree char *markup = elector_code_text_format_error (text);

  gtk_label_set_markup (self->warning, markup);
}

static void
check_cb (gpointer user_data)
{
  ElectorCodeView *self = user_data;
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (self->buffer);
  g_autofree char *text = elector_code_buffer_dup_text (self->buffer);
  GtkTextIter start, end, cursor;

  self->warning_timer = 0;
  g_clear_pointer (&self->warnings, g_array_unref);
  self->warnings = elector_python_attributes_check (self->draft != NULL ? text : "");
  gtk_text_buffer_get_bounds (buffer, &start, &end);
  gtk_text_buffer_remove_tag (buffer, get_tag (self), &start, &end);
  gtk_text_buffer_get_iter_at_mark (buffer, &cursor, gtk_text_buffer_get_insert (buffer));
  for (guint i = self->warnings->len; i-- > 0;)
    if (find_word (self, &g_array_index (self->warnings, ElectorPythonWarning, i), &start, &end)
        && !(gtk_text_iter_equal (&end, &cursor) && elector_completion_is_open (self->completion)))
      gtk_text_buffer_apply_tag (buffer, get_tag (self), &start, &end);
    else
      g_array_remove_index (self->warnings, i);
  if (self->warnings->len > 0)
    show_first (self);
  gtk_widget_set_visible (GTK_WIDGET (self->warning), self->warnings->len > 0);
}

/* Call it when the text has changed. */
void
elector_code_view_queue_warnings (ElectorCodeView *self)
{
  g_clear_handle_id (&self->warning_timer, g_source_remove);
  if (self->draft != NULL)
    self->warning_timer = g_timeout_add_once (DELAY_MSEC, check_cb, self);
  else if (self->warnings != NULL && self->warnings->len > 0)
    check_cb (self);
}

static gboolean
tooltip_cb (ElectorCodeView *self, int x, int y, gboolean is_keyboard, GtkTooltip *tooltip)
{
  GtkTextIter iter;

  gtk_text_view_window_to_buffer_coords (self->view, GTK_TEXT_WINDOW_WIDGET, x, y, &x, &y);
  if (is_keyboard || self->warnings == NULL || !gtk_text_view_get_iter_at_location (self->view, &iter, x, y))
    return FALSE;
  for (guint i = 0; i < self->warnings->len; i++)
    {
      const ElectorPythonWarning *warning = &g_array_index (self->warnings, ElectorPythonWarning, i);
      g_autofree char *markup = NULL;
      GtkTextIter start, end;

      if (!find_word (self, warning, &start, &end) || !gtk_text_iter_in_range (&iter, &start, &end))
        continue;
      markup = elector_code_text_format_error (warning->text);
      gtk_tooltip_set_markup (tooltip, markup);
      return TRUE;
    }
  return FALSE;
}

void
elector_code_view_init_warnings (ElectorCodeView *self)
{
  gtk_widget_set_has_tooltip (GTK_WIDGET (self->view), TRUE);
  g_signal_connect_object (self->view, "query-tooltip", G_CALLBACK (tooltip_cb), self, G_CONNECT_SWAPPED);
}
