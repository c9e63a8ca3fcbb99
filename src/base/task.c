/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/task.h"

typedef struct
{
  gpointer data;
  GDestroyNotify free_data;
} Cleanup;

static void
completed_cb (GTask *task, GParamSpec *pspec, gpointer user_data)
{
  g_autofree Cleanup *cleanup = user_data;

  g_task_set_task_data (task, NULL, NULL);
  cleanup->free_data (cleanup->data);
}

void
elector_task_run (GTask *task, GTaskThreadFunc func, gpointer data, GDestroyNotify free_data)
{
  Cleanup cleanup = { data, free_data };

  g_return_if_fail (g_task_get_source_object (task) == NULL);

  g_task_set_task_data (task, data, NULL);
  g_signal_connect (task, "notify::completed", G_CALLBACK (completed_cb), g_memdup2 (&cleanup, sizeof cleanup));
  g_task_run_in_thread (task, func);
}
