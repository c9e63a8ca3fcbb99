/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "background-job.h"

#include "base/task.h"

#define PROGRESS_INTERVAL 150 /* ms */

struct ElectorBackgroundJob
{
  ElectorBackgroundFuncs funcs;
  gpointer data;
  gpointer owner;
  GCancellable *cancellable;
  ElectorBackgroundJob **handle; /* NULL once the job is abandoned */
  guint progress_source;

  GMutex mutex; /* for the last report */
  char *text;
  double fraction;
};

void
elector_background_job_report (const char *text, double fraction, gpointer job)
{
  ElectorBackgroundJob *self = job;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  g_free (self->text);
  self->text = g_strdup (text);
  self->fraction = fraction;
}

static gboolean
progress_cb (gpointer job)
{
  ElectorBackgroundJob *self = job;
  g_autofree char *text = NULL;
  double fraction = 0;

  g_mutex_lock (&self->mutex);
  text = g_strdup (self->text);
  fraction = self->fraction;
  g_mutex_unlock (&self->mutex);
  self->funcs.show_progress (self->owner, self->data, text, fraction);
  return G_SOURCE_CONTINUE;
}

static void
detach (ElectorBackgroundJob *self)
{
  g_clear_handle_id (&self->progress_source, g_source_remove);
  *self->handle = NULL;
  self->handle = NULL;
}

static void
run_in_thread (GTask *task, gpointer source, gpointer job, GCancellable *cancellable)
{
  ElectorBackgroundJob *self = job;

  self->funcs.run (self->data, self->cancellable, self);
  g_task_return_boolean (task, TRUE);
}

static void
done_cb (GObject *source, GAsyncResult *result, gpointer job)
{
  ElectorBackgroundJob *self = job;

  if (self->handle != NULL)
    {
      detach (self);
      self->funcs.done (self->owner, self->data);
    }
}

static void
free_job (gpointer job)
{
  ElectorBackgroundJob *self = job;

  self->funcs.free_data (self->data);
  g_object_unref (self->cancellable);
  g_mutex_clear (&self->mutex);
  g_free (self->text);
  g_free (self);
}

void
elector_background_job_start (ElectorBackgroundJob **handle, const ElectorBackgroundFuncs *funcs, gpointer data,
                              gpointer owner)
{
  ElectorBackgroundJob *self = g_new (ElectorBackgroundJob, 1);
  g_autoptr (GTask) task = g_task_new (NULL, NULL, done_cb, self);

  elector_background_job_abandon (handle);
  *self = (ElectorBackgroundJob) { *funcs, data, owner, g_cancellable_new (), handle, .fraction = -1 };
  *handle = self;
  g_mutex_init (&self->mutex);
  if (funcs->show_progress != NULL)
    self->progress_source = g_timeout_add (PROGRESS_INTERVAL, progress_cb, self);
  elector_task_run (task, run_in_thread, self, free_job);
}

void
elector_background_job_cancel (ElectorBackgroundJob *self)
{
  g_cancellable_cancel (self->cancellable);
  g_clear_handle_id (&self->progress_source, g_source_remove);
}

void
elector_background_job_abandon (ElectorBackgroundJob **handle)
{
  if (*handle == NULL)
    return;
  elector_background_job_cancel (*handle);
  detach (*handle);
}
