/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-close.h"

#include "window-files.h"

#include <glib/gi18n.h>

/* The strongest answer that lets the window close. "Not Now" relies on the autosave, so it does not permit a loss. */
typedef enum
{
  PERMITS_NOTHING,
  PERMITS_UNSAVED,
  PERMITS_LOSS,
} Permission;

static const char permission_key[] = "close-permission";

static gboolean
is_open (ElectorWindow *self)
{
  return elector_window_get_editor (self) != NULL;
}

/* Saves the file that the question was about. Closing again then asks about the next one. */
static gboolean
save_first_file (ElectorWindow *self, GError **error)
{
  ElectorEditor *editor = elector_window_get_editor (self);
  ElectorDocument *document = elector_window_get_files (self)->document;
  ElectorDraft *draft = elector_editor_find_unsaved (editor);
  GFile *file = NULL;

  if (draft != NULL)
    return elector_editor_save_draft (editor, draft, elector_draft_get_file (draft), error);
  file = elector_document_find_missing_file (document);
  if (file == NULL)
    return TRUE;
  elector_simulation_go_back (elector_window_get_simulation (self)); /* A visit must not be saved in the run's place. */
  return elector_document_save (document, file, error);
}

static void
close_cb (gpointer user_data)
{
  g_autoptr (ElectorWindow) self = user_data;

  if (is_open (self))
    gtk_window_close (GTK_WINDOW (self));
}

static void
response_cb (ElectorWindow *self, const char *response)
{
  g_autoptr (GError) error = NULL;

  if (g_str_equal (response, "cancel") || !is_open (self))
    return;
  if (g_str_equal (response, "discard"))
    g_object_set_data (G_OBJECT (self), permission_key, GINT_TO_POINTER (PERMITS_LOSS));
  else if (g_str_equal (response, "later"))
    g_object_set_data (G_OBJECT (self), permission_key, GINT_TO_POINTER (PERMITS_UNSAVED));
  else if (!save_first_file (self, &error))
    {
      elector_window_complain (self, error);
      return;
    }
  g_idle_add_once (close_cb, g_object_ref (self)); /* The dialog uses its parent until it is gone. */
}

static void
ask (ElectorWindow *self, AdwMessageDialog *dialog)
{
  g_object_set (dialog, "close-response", "cancel", "destroy-with-parent", TRUE, NULL);
  g_signal_connect_object (dialog, "response", G_CALLBACK (response_cb), self, G_CONNECT_SWAPPED);
  gtk_window_present (GTK_WINDOW (dialog));
}

static void
ask_to_discard (ElectorWindow *self, const char *body)
{
  AdwMessageDialog *dialog =
      ADW_MESSAGE_DIALOG (adw_message_dialog_new (GTK_WINDOW (self), _ ("Discard Changes?"), body));

  adw_message_dialog_add_responses (dialog, "cancel", _ ("_Cancel"), "discard", _ ("_Discard"), NULL);
  adw_message_dialog_set_response_appearance (dialog, "discard", ADW_RESPONSE_DESTRUCTIVE);
  adw_message_dialog_set_default_response (dialog, "cancel");
  ask (self, dialog);
}

static void
ask_to_save (ElectorWindow *self, const char *body)
{
  AdwMessageDialog *dialog = ADW_MESSAGE_DIALOG (adw_message_dialog_new (GTK_WINDOW (self), _ ("Save Changes?"), body));

  adw_message_dialog_add_responses (dialog, "cancel", _ ("_Cancel"), "later", _ ("_Not Now"), "save", _ ("_Save"),
                                    NULL);
  adw_message_dialog_set_response_appearance (dialog, "save", ADW_RESPONSE_SUGGESTED);
  adw_message_dialog_set_default_response (dialog, "save");
  ask (self, dialog);
}

/* Autosaves all work. Returns a paragraph about each part that would be lost, or NULL if all is safe. */
static char *
autosave (ElectorEditor *editor, ElectorDocument *document)
{
  ElectorDraft *draft = elector_editor_flush (editor);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) losses = NULL;

  if (draft != NULL)
    {
      g_autofree char *title = elector_draft_format_title (elector_draft_get_name (draft));
      g_autofree char *text = NULL;

      /* Translators: the name of an algorithm */
      text = g_strdup_printf (_ ("“%s” could not be autosaved. To keep it, cancel and use Save As."), title);
      g_strv_builder_add (builder, text);
    }
  if (!elector_document_flush (document))
    g_strv_builder_add (builder, _ ("Your run could not be autosaved. To keep it, cancel and use Save Run As."));
  if (elector_document_has_unsafe_earlier_run (document))
    g_strv_builder_add (builder, _ ("An earlier run could not be autosaved. To keep it, cancel, return to it with "
                                    "Undo, and use Save Run As."));
  losses = g_strv_builder_end (builder);
  return losses[0] != NULL ? g_strjoinv ("\n\n", losses) : NULL;
}

/* Returns a text about the first file that should be saved, or NULL. Without the question, the user might hand in a
 * file that lacks what the window has shown and graded, or rely on a file that is gone. */
static char *
describe_unsaved (ElectorDraft *draft, GFile *missing_run)
{
  g_autofree char *path = NULL;

  if (draft != NULL)
    {
      path = g_file_get_parse_name (elector_draft_get_file (draft));
      /* Translators: a file */
      return g_strdup_printf (
          _ ("“%s” does not have your latest code. If you do not save, only Elector keeps it for next time."), path);
    }
  if (missing_run == NULL)
    return NULL;
  path = g_file_get_parse_name (missing_run);
  /* Translators: a file */
  return g_strdup_printf (
      _ ("“%s” is gone or cannot be read. If you do not save, only Elector keeps your run for next time."), path);
}

gboolean
elector_window_keep_work (ElectorWindow *self)
{
  ElectorEditor *editor = elector_window_get_editor (self);
  ElectorDocument *document = elector_window_get_files (self)->document;
  Permission permission = GPOINTER_TO_INT (g_object_steal_data (G_OBJECT (self), permission_key));
  g_autofree char *losses = NULL;
  g_autofree char *unsaved = NULL;

  elector_document_find_missing_file (document); /* A run whose file is gone has to be autosaved. */
  losses = autosave (editor, document);
  if (losses != NULL && permission < PERMITS_LOSS)
    {
      ask_to_discard (self, losses);
      return FALSE;
    }
  unsaved = describe_unsaved (elector_editor_find_unsaved (editor), elector_document_find_missing_file (document));
  if (unsaved != NULL && permission < PERMITS_UNSAVED)
    {
      ask_to_save (self, unsaved);
      return FALSE;
    }
  return TRUE;
}
