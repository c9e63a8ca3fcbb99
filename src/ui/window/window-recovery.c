/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-recovery.h"

#include "run/run-file.h"
#include "window-consent.h"
#include "window-files.h"
#include "window-open.h"

#include <glib/gi18n.h>

static gboolean
has_slides (GFile *file)
{
  g_autofree char *text = NULL;

  return g_file_load_contents (file, NULL, &text, NULL, NULL, NULL)
         && g_str_has_prefix (text, "[" ELECTOR_SLIDES_DRAFT_GROUP "]");
}

static char *
format_offer (GFile *file)
{
  g_autoptr (GFileInfo) info = g_file_query_info (file, G_FILE_ATTRIBUTE_TIME_MODIFIED, G_FILE_QUERY_INFO_NONE, NULL,
                                                  NULL);
  g_autoptr (GDateTime) utc = info != NULL ? g_file_info_get_modification_date_time (info) : NULL;
  g_autoptr (GDateTime) local = utc != NULL ? g_date_time_to_local (utc) : NULL;
  g_autofree char *when = local != NULL ? g_date_time_format (local, "%c") : NULL;

  if (when == NULL)
    return g_strdup (has_slides (file) ? _("Slides were not saved.") : _("A run was not saved."));
  /* Translators: date and time */
  return g_strdup_printf (has_slides (file) ? _("Slides from %s were not saved.") : _("A run from %s was not saved."),
                          when);
}

/* Offers the newest of the runs that programs left behind that do not live any more. */
void
elector_files_offer_lost (ElectorFiles *self)
{
  g_autofree char *text = NULL;

  g_clear_object (&self->lost);
  self->lost = elector_document_find_lost (self->folder);
  if (self->lost != NULL)
    text = format_offer (self->lost);
  elector_window_offer_lost (self->window, text);
}

/* Opens unsaved work, and autosaves it at once. copy is its autosave, or its file in Open Recent. */
static void
resume (ElectorFiles *self, ElectorBranches *branches, const ElectorRunSource *source, GFile *copy)
{
  g_autoptr (ElectorDocument) document = g_object_ref (self->document);
  g_autofree char *draft_id = elector_document_read_draft_id (copy);

  elector_window_resume_run (self->window, branches, source);
  elector_editor_reconnect (elector_window_get_editor (self->window), draft_id);
  elector_files_tell_notice (self, branches);
  if (source->recent_path == NULL)
    elector_document_take_over (document, copy);
  elector_document_flush (document);
}

static void
open_unsaved (ElectorWindow *window, const char *path)
{
  ElectorFiles *self = elector_window_get_files (window);
  g_autoptr (GArray) runs = elector_document_list_recent (self->document);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = elector_run_file_load (file, &error);

  elector_window_complain_or_ask (window, error, open_unsaved, path);
  for (guint i = 0; i < runs->len && branches != NULL; i++)
    {
      const ElectorRecentRun *run = &g_array_index (runs, ElectorRecentRun, i);

      if (g_str_equal (run->path, g_file_peek_path (file)))
        resume (self, branches, &(ElectorRunSource) { .name = run->title, .recent_path = run->path }, file);
    }
}

static void
open_unsaved_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  open_unsaved (ELECTOR_WINDOW (widget), g_variant_get_bytestring (parameter));
}

static void
restore (ElectorWindow *window, const char *unused)
{
  ElectorFiles *self = elector_window_get_files (window);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = NULL;
  g_autoptr (GFile) lost = NULL;
  g_autofree char *name = NULL;
  ElectorSlides *slides = NULL;

  if (self->lost == NULL)
    return;
  lost = g_object_ref (self->lost); /* while the run is rescued, a second click may offer another one */
  if (has_slides (lost))
    slides = elector_slides_load_draft (lost, &error);
  else
    branches = elector_run_file_load (lost, &error);
  if (branches == NULL && slides == NULL)
    {
      elector_window_complain_or_ask (window, error, restore, NULL);
      return;
    }
  name = elector_document_read_name (lost);
  if (slides != NULL)
    elector_slides_dialog_rescue (elector_files_show_slides (self, slides, 0), lost);
  else
    resume (self, branches, &(ElectorRunSource) { .name = name }, lost);
  elector_files_offer_lost (self);
}

static void
restore_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  restore (ELECTOR_WINDOW (widget), NULL);
}

static void
discard_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (widget));

  if (self->lost == NULL)
    return;
  elector_document_discard (self->lost);
  elector_files_offer_lost (self);
}

void
elector_files_install_recovery_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.open-unsaved", "ay", open_unsaved_action);
  gtk_widget_class_install_action (klass, "win.restore-lost", NULL, restore_action);
  gtk_widget_class_install_action (klass, "win.discard-lost", NULL, discard_action);
}
