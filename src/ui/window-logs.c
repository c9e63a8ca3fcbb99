/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-logs.h"

#include "import/elector-cluster-log.h"
#include "file-names.h"
#include "window-files.h"

#include <adwaita.h>
#include <glib/gi18n.h>
#include <string.h>

/* In milliseconds: up to then nobody asks what takes so long. */
#define PATIENCE 1000

/* Our own files begin with one of these groups, perhaps after comments. */
gboolean
elector_files_is_log (GFile *file)
{
  static const char *const groups[] = { "[elector]", "[lesson]", "[challenge]", "[experiment]" };
  g_autoptr (GFileInputStream) stream = g_file_read (file, NULL, NULL);
  g_autofree char *name = g_file_get_basename (file);
  char start[4096 + 1];
  gsize length;

  if (stream == NULL || g_str_has_suffix (name, ELECTOR_FILE_SUFFIX) || g_str_has_suffix (name, ".lesson")
      || !g_input_stream_read_all (G_INPUT_STREAM (stream), start, sizeof start - 1, &length, NULL, NULL))
    return FALSE;
  start[length] = '\0';
  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    if (strstr (start, groups[i]) != NULL)
      return FALSE;
  return TRUE;
}

static void
read_logs (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  GPtrArray *files = data;
  GError *error = NULL;
  ElectorClusterLog *log = elector_cluster_log_new ((GFile **) files->pdata, files->len, cancellable, &error);

  if (log != NULL)
    g_task_return_pointer (task, log, g_object_unref);
  else
    g_task_return_error (task, error);
}

static void
logs_read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (source));
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorClusterLog) log = g_task_propagate_pointer (G_TASK (result), &error);

  if (self->closed)
    return;
  g_clear_handle_id (&self->reading, g_source_remove);
  if (self->reads_logs != NULL)
    adw_toast_dismiss (self->reads_logs);
  if (log != NULL)
    elector_window_show_logs (self->window, ELECTOR_RECORDING (log));
  else
    elector_window_complain (self->window, error);
}

static void
still_reading_cb (gpointer data)
{
  ElectorFiles *self = data;

  self->reading = 0;
  g_set_weak_pointer (&self->reads_logs, elector_window_tell (self->window, _("Reading the logs…")));
}

void
elector_files_open_logs (ElectorFiles *self, GPtrArray *files)
{
  g_autoptr (GTask) task = g_task_new (self->window, NULL, logs_read_cb, NULL);

  g_task_set_task_data (task, g_ptr_array_ref (files), (GDestroyNotify) g_ptr_array_unref);
  g_clear_handle_id (&self->reading, g_source_remove);
  self->reading = g_timeout_add_once (PATIENCE, still_reading_cb, self);
  g_task_run_in_thread (task, read_logs);
}
