/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-files.h"

#include "window-clipboard.h"
#include "window-open.h"
#include "window-recent.h"
#include "window-recovery.h"
#include "window-save.h"

#include <glib/gi18n.h>

/* Long enough to read where a version has gone. */
#define NOTICE_SECONDS 10

static void
autosave_failed_cb (ElectorFiles *self, const char *message)
{
  g_autoptr (GError) error = message != NULL ? g_error_new_literal (G_IO_ERROR, G_IO_ERROR_FAILED, message) : NULL;

  elector_window_complain (self->window, error);
}

static void
notice_cb (ElectorFiles *self, const char *text)
{
  elector_window_tell_for (self->window, text, NOTICE_SECONDS);
}

static void
reloaded_cb (ElectorFiles *self, ElectorBranches *branches, ElectorTime time, const char *text)
{
  elector_window_offer_for (self->window, text, _("_Undo"), "win.undo-run", NOTICE_SECONDS);
  elector_window_reach_cursor (self->window, time);
  elector_files_tell_notice (self, branches);
}

void
elector_files_install_actions (GtkWidgetClass *klass)
{
  elector_files_install_open_actions (klass);
  elector_files_install_save_actions (klass);
  elector_files_install_clipboard_actions (klass);
  elector_files_install_recovery_actions (klass);
}

/* window is the widget that has the actions; simulation is what it shows; recent will list the last files. */
void
elector_files_init (ElectorFiles *self, ElectorWindow *window, ElectorSimulation *simulation, GMenu *recent,
                    GtkWidget *lesson_bar)
{
  self->window = window;
  self->lesson_bar = lesson_bar;
  self->recent = g_object_ref (recent);
  self->folder = elector_document_get_standard_folder ();
  self->document = elector_document_new (simulation, self->folder);
  g_signal_connect_swapped (self->document, "failed", G_CALLBACK (autosave_failed_cb), self);
  g_signal_connect_swapped (self->document, "notice", G_CALLBACK (notice_cb), self);
  g_signal_connect_swapped (self->document, "reloaded", G_CALLBACK (reloaded_cb), self);
  g_signal_connect_swapped (self->document, "recent-changed", G_CALLBACK (elector_files_fill_recent), self);
  elector_files_fill_recent (self);
  elector_files_accept_drops (self);
}

void
elector_files_clear (ElectorFiles *self)
{
  self->closed = TRUE;
  elector_file_watch_clear (&self->lesson_watch);
  g_clear_weak_pointer (&self->lesson);
  if (self->document != NULL) /* An autosave in progress keeps it alive. */
    g_signal_handlers_disconnect_by_data (self->document, self);
  g_clear_object (&self->document);
  g_clear_object (&self->recent);
  g_clear_object (&self->lost);
  g_queue_clear_full (&self->later, g_object_unref);
  g_clear_pointer (&self->folder, g_free);
}

/* The name of the user's run, with a dot before it as long as it is worth saving; or NULL. Owned. */
char *
elector_files_format_title (ElectorFiles *self)
{
  g_autofree char *name = elector_document_dup_name (self->document);

  if (!elector_document_is_worth_saving (self->document))
    return g_steal_pointer (&name);
  return g_strconcat ("• ", name != NULL ? name : _("Unsaved Run"), NULL);
}
