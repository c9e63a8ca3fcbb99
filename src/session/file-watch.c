/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/file-watch.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Some editors save by deleting the file and writing it again. */
#define DELETED_MSEC 500

static void
deleted_cb (gpointer user_data)
{
  ElectorFileWatch *self = user_data;

  self->deleted_timer = 0;
  self->changed (self->user_data);
}

static void
monitor_cb (ElectorFileWatch *self, GFile *file, GFile *other, GFileMonitorEvent event)
{
  /* A file that is written in place is incomplete until the hint comes. */
  if (event == G_FILE_MONITOR_EVENT_CHANGES_DONE_HINT)
    {
      g_clear_handle_id (&self->deleted_timer, g_source_remove);
      self->changed (self->user_data);
    }
  else if (event == G_FILE_MONITOR_EVENT_DELETED && self->deleted_timer == 0)
    self->deleted_timer = g_timeout_add_once (DELETED_MSEC, deleted_cb, self);
}

void
elector_file_watch_set (ElectorFileWatch *self, GFile *file, GSourceOnceFunc changed, gpointer user_data)
{
  g_clear_handle_id (&self->deleted_timer, g_source_remove);
  if (self->monitor != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->monitor, self);
      g_file_monitor_cancel (self->monitor);
      g_object_unref (self->monitor);
    }
  g_set_object (&self->file, file);
  self->changed = changed;
  self->user_data = user_data;
  self->monitor = file != NULL ? g_file_monitor_file (file, G_FILE_MONITOR_NONE, NULL, NULL) : NULL;
  if (self->monitor != NULL)
    g_signal_connect_swapped (self->monitor, "changed", G_CALLBACK (monitor_cb), self);
}

void
elector_file_watch_clear (ElectorFileWatch *self)
{
  elector_file_watch_set (self, NULL, NULL, NULL);
}

/* --- The text of the file --- */

void
elector_file_text_set (ElectorFileText *self, const char *text)
{
  ElectorFileText copy = { g_strdup (text), g_strdup (text) };

  elector_file_text_clear (self);
  *self = copy;
}

void
elector_file_text_clear (ElectorFileText *self)
{
  g_clear_pointer (&self->saved, g_free);
  g_clear_pointer (&self->found, g_free);
}

gboolean
elector_file_text_update (ElectorFileText *self, const char *found)
{
  if (g_strcmp0 (found, self->found) == 0)
    return FALSE;
  g_free (self->found);
  self->found = g_strdup (found);
  return TRUE;
}

gboolean
elector_file_text_is_intact (const ElectorFileText *self)
{
  return g_strcmp0 (self->found, self->saved) == 0;
}

/* --- Backups --- */

/* Creates an empty file for the backup, so that no other file can be replaced. */
static GFile *
reserve_backup (GFile *file, GError **error)
{
  g_autoptr (GFile) folder = g_file_get_parent (file);
  g_autofree char *name = g_file_get_basename (file);
  const char *dot = strrchr (name, '.');
  const char *extension = dot != NULL ? dot : "";
  g_autofree char *stem = g_strndup (name, strlen (name) - strlen (extension));

  for (guint i = 1;; i++)
    {
      g_autofree char *number = i > 1 ? g_strdup_printf ("-%u", i) : g_strdup ("");
      g_autofree char *candidate = g_strconcat (stem, "-backup", number, extension, NULL);
      g_autoptr (GFile) backup = g_file_get_child (folder, candidate);
      g_autoptr (GError) failure = NULL;
      g_autoptr (GFileOutputStream) stream = g_file_create (backup, G_FILE_CREATE_NONE, NULL, &failure);

      if (stream != NULL)
        return g_steal_pointer (&backup);
      if (!g_error_matches (failure, G_IO_ERROR, G_IO_ERROR_EXISTS))
        {
          g_propagate_error (error, g_steal_pointer (&failure));
          return NULL;
        }
    }
}

char *
elector_file_dup_display_name (GFile *file)
{
  g_autofree char *name = g_file_get_basename (file);

  return g_filename_display_name (name);
}

gboolean
elector_file_back_up (GFile *file, char **news, GError **error)
{
  g_autoptr (GFile) backup = NULL;
  g_autofree char *name = elector_file_dup_display_name (file);
  g_autofree char *backup_name = NULL;

  if (g_file_query_file_type (file, G_FILE_QUERY_INFO_NONE, NULL) != G_FILE_TYPE_REGULAR)
    return TRUE;
  backup = reserve_backup (file, error);
  if (backup == NULL)
    return FALSE;
  if (!g_file_copy (file, backup, G_FILE_COPY_OVERWRITE, NULL, NULL, NULL, error))
    {
      g_file_delete (backup, NULL, NULL);
      return FALSE;
    }
  backup_name = elector_file_dup_display_name (backup);
  g_free (*news);
  *news = elector_file_describe_backup (name, backup_name);
  return TRUE;
}

/* --- Messages --- */

char *
elector_file_describe_loss (GFile *file, const GError *error)
{
  g_autofree char *path = g_file_get_parse_name (file);

  if (!g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
    return g_strdup (error->message);
  return g_strdup_printf (_ ("“%s” was moved or deleted. Save to write it again."), path);
}

char *
elector_file_describe_backup (const char *name, const char *backup)
{
  /* Translators: a file name, and the name of its copy */
  return g_strdup_printf (_ ("The other version of “%s” is kept as “%s”."), name, backup);
}
