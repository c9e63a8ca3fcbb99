/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/file-watch.h"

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
