/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-find-bar.h"

#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

struct _ElectorFindBar
{
  GtkBox parent_instance;

  ElectorCodeText *text;          /* borrowed */
  GtkTextBuffer *buffer;          /* that is searched; borrowed */
  GtkSourceSearchContext *search; /* NULL while the bar is closed */

  /* Template children */
  GtkEditable *entry;
  GtkLabel *count;
  GtkWidget *replace_row;
  GtkEditable *replacement;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorFindBar, elector_find_bar, GTK_TYPE_BOX)

static void
update_count (ElectorFindBar *self)
{
  int n = gtk_source_search_context_get_occurrences_count (self->search);
  g_autofree char *text = NULL;
  GtkTextIter start, end;

  gtk_text_buffer_get_selection_bounds (self->buffer, &start, &end);
  text = g_strdup_printf ("%d/%d",
                          MAX (gtk_source_search_context_get_occurrence_position (self->search, &start, &end), 0), n);
  gtk_label_set_label (self->count, n >= 0 && *gtk_editable_get_text (self->entry) != '\0' ? text : "");
}

/* Selects the match before the selection, at it, or after it, for a direction of -1, 0 or 1. */
static void
select_match (ElectorFindBar *self, int direction)
{
  GtkTextIter from, to, start, end;
  g_autofree char *place = NULL;

  if (self->search == NULL)
    return;
  gtk_text_buffer_get_selection_bounds (self->buffer, &from, &to);
  if (direction < 0 ? gtk_source_search_context_backward (self->search, &from, &start, &end, NULL)
                    : gtk_source_search_context_forward (self->search, direction > 0 ? &to : &from, &start, &end, NULL))
    {
      gtk_text_buffer_select_range (self->buffer, &start, &end);
      elector_code_text_reveal_line (self->text, gtk_text_iter_get_line (&start));
      place = g_strdup_printf (_ ("Line %d"), gtk_text_iter_get_line (&start) + 1);
    }
  update_count (self);
  if (direction != 0)
    elector_speech_say (self, place != NULL ? place : _ ("nothing found"));
}

static void
changed_cb (ElectorFindBar *self)
{
  if (self->search != NULL)
    gtk_source_search_settings_set_search_text (gtk_source_search_context_get_settings (self->search),
                                                gtk_editable_get_text (self->entry));
  select_match (self, 0);
}

static void
next_cb (ElectorFindBar *self)
{
  select_match (self, 1);
}

static void
previous_cb (ElectorFindBar *self)
{
  select_match (self, -1);
}

static gboolean
can_replace (ElectorFindBar *self)
{
  return self->search != NULL && elector_code_text_get_can_edit (self->text);
}

static void
replace_cb (ElectorFindBar *self)
{
  GtkTextIter start, end;

  if (can_replace (self) && gtk_text_buffer_get_selection_bounds (self->buffer, &start, &end))
    gtk_source_search_context_replace (self->search, &start, &end, gtk_editable_get_text (self->replacement), -1, NULL);
  select_match (self, 1);
}

static void
replace_all_cb (ElectorFindBar *self)
{
  if (can_replace (self))
    gtk_source_search_context_replace_all (self->search, gtk_editable_get_text (self->replacement), -1, NULL);
}

static void
close_cb (ElectorFindBar *self)
{
  if (gtk_widget_get_visible (GTK_WIDGET (self)) && gtk_widget_get_mapped (GTK_WIDGET (self->text)))
    gtk_widget_grab_focus (GTK_WIDGET (self->text));
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE);
  g_clear_object (&self->search);
}

/* A selection within one line becomes the text to find. */
void
elector_find_bar_open (ElectorFindBar *self, gboolean replaces)
{
  g_autofree char *selected = NULL;
  GtkTextIter start, end;

  g_clear_object (&self->search);
  self->buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->text));
  if (gtk_text_buffer_get_selection_bounds (self->buffer, &start, &end)
      && gtk_text_iter_get_line (&start) == gtk_text_iter_get_line (&end))
    selected = gtk_text_iter_get_text (&start, &end);
  if (selected != NULL)
    gtk_editable_set_text (self->entry, selected);
  self->search = gtk_source_search_context_new (GTK_SOURCE_BUFFER (self->buffer), NULL);
  g_object_set (gtk_source_search_context_get_settings (self->search), "wrap-around", TRUE, "case-sensitive", TRUE,
                "search-text", gtk_editable_get_text (self->entry), NULL);
  g_signal_connect_object (self->search, "notify::occurrences-count", G_CALLBACK (update_count), self,
                           G_CONNECT_SWAPPED);
  gtk_widget_set_visible (self->replace_row, replaces && can_replace (self));
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  gtk_widget_grab_focus (GTK_WIDGET (self->entry));
}

/* Tab leads from one field straight to the other. */
static gboolean
key_cb (ElectorFindBar *self, guint key, guint code, GdkModifierType state)
{
  gboolean goes_back = (state & GDK_SHIFT_MASK) != 0;

  if (key == GDK_KEY_Tab && gtk_widget_get_focus_child (GTK_WIDGET (self->entry)) != NULL
      && gtk_widget_get_visible (self->replace_row))
    gtk_widget_grab_focus (GTK_WIDGET (self->replacement));
  else if (key == GDK_KEY_Escape)
    close_cb (self);
  else if (key == GDK_KEY_Return && goes_back)
    previous_cb (self);
  else
    return FALSE;
  return TRUE;
}

void
elector_find_bar_attach (ElectorFindBar *self, ElectorCodeText *text)
{
  GtkEventController *keys = gtk_event_controller_key_new ();

  self->text = text;
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  g_signal_connect_object (text, "notify::buffer", G_CALLBACK (close_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (text, "unmap", G_CALLBACK (close_cb), self, G_CONNECT_SWAPPED);
}

static void
elector_find_bar_dispose (GObject *object)
{
  g_clear_object (&ELECTOR_FIND_BAR (object)->search);
  G_OBJECT_CLASS (elector_find_bar_parent_class)->dispose (object);
}

static void
elector_find_bar_class_init (ElectorFindBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_find_bar_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-find-bar.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorFindBar, entry, count, replace_row, replacement);
  ELECTOR_BIND_CALLBACKS (widget_class, changed_cb, next_cb, previous_cb, close_cb, replace_cb, replace_all_cb);
}
