/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/task.h"

typedef struct
{
  GTask *task; /* the worker's extra reference */
  gboolean is_called_back;
  GThread *freed_by;
} Job;

static void
work (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  ((Job *) data)->task = g_object_ref (task);
  g_task_return_boolean (task, TRUE);
}

static void
done_cb (GObject *source, GAsyncResult *result, gpointer data)
{
  Job *job = data;

  g_assert_null (job->freed_by);
  job->is_called_back = TRUE;
}

static void
free_job (gpointer data)
{
  ((Job *) data)->freed_by = g_thread_self ();
}

/* A job is freed right after its callback, also if it was cancelled, and however long the worker keeps the task. */
static void
test_free (void)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();

  for (guint i = 0; i < 2; i++)
    {
      Job job = { 0 };
      GTask *task = g_task_new (NULL, cancellable, done_cb, &job);

      elector_task_run (task, work, &job, free_job);
      g_object_unref (task);
      while (!job.is_called_back)
        g_main_context_iteration (NULL, TRUE);
      g_assert_true (job.freed_by == g_thread_self ());
      g_object_unref (job.task);
      g_cancellable_cancel (cancellable);
    }
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/task/free", test_free);
  return g_test_run ();
}
