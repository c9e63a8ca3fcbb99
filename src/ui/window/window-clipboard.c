/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-clipboard.h"

#include "window-files.h"
#include "window-logs.h"
#include "window-open.h"
#include "window-save.h"

#include <glib/gi18n.h>
#include <string.h>

static void
copy_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (widget));
  g_autofree char *text = NULL;

  if (!elector_files_can_save (self))
    return;
  text = elector_document_format (self->document);
  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  elector_window_tell (self->window, _("Run copied as text"));
}

static void
open_text (ElectorFiles *self, const char *text)
{
  g_autoptr (GError) error = NULL;

  if (elector_files_is_log_text (text))
    {
      elector_files_open_log_text (self, text);
      return;
    }
  if (strlen (text) <= ELECTOR_FILE_SIZE_MAX)
    {
      elector_window_open_pasted_text (self->window, text);
      return;
    }
  g_set_error (&error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _("The text is too long to be a run"));
  elector_window_complain (self->window, error);
}

static void
pasted_cb (GObject *object, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GtkWidget) window = user_data;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = gdk_clipboard_read_text_finish (GDK_CLIPBOARD (object), result, &error);
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (window));

  if (self->closed)
    return;
  if (text != NULL)
    open_text (self, text);
  else
    elector_window_tell (self->window, _("There is no text to paste"));
}

static void
paste_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (widget), NULL, pasted_cb, g_object_ref (widget));
}

static gboolean
drop_cb (GtkDropTarget *target, const GValue *value, double x, double y, gpointer user_data)
{
  ElectorFiles *self = user_data;
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  const GSList *files;

  if (G_VALUE_HOLDS (value, G_TYPE_STRING))
    {
      open_text (self, g_value_get_string (value));
      return TRUE;
    }
  for (files = g_value_get_boxed (value); files != NULL; files = files->next)
    g_ptr_array_add (all, files->data);
  elector_files_open_all (self, (GFile **) all->pdata, all->len);
  return all->len > 0;
}

void
elector_files_accept_drops (ElectorFiles *self)
{
  GtkDropTarget *target = gtk_drop_target_new (G_TYPE_INVALID, GDK_ACTION_COPY);
  GType types[] = { GDK_TYPE_FILE_LIST, G_TYPE_STRING };

  gtk_drop_target_set_gtypes (target, types, G_N_ELEMENTS (types));
  g_signal_connect (target, "drop", G_CALLBACK (drop_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self->window), GTK_EVENT_CONTROLLER (target));

  /* Files are taken before they reach the editor, which would insert their names as text. */
  target = gtk_drop_target_new (GDK_TYPE_FILE_LIST, GDK_ACTION_COPY);
  gtk_event_controller_set_propagation_phase (GTK_EVENT_CONTROLLER (target), GTK_PHASE_CAPTURE);
  g_signal_connect (target, "drop", G_CALLBACK (drop_cb), self);
  gtk_widget_add_controller (elector_window_get_page (self->window), GTK_EVENT_CONTROLLER (target));
}

void
elector_files_install_clipboard_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.copy-run", NULL, copy_action);
  gtk_widget_class_install_action (klass, "win.paste-run", NULL, paste_action);
  elector_files_install_log_actions (klass);

  /* Bound here and not as accelerators: what has the focus may have something else to copy, or want to be pasted. */
  gtk_widget_class_add_binding_action (klass, GDK_KEY_c, GDK_CONTROL_MASK, "win.copy-run", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_v, GDK_CONTROL_MASK, "win.paste-run", NULL);
}
