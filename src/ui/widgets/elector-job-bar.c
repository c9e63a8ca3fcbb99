/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-job-bar.h"

#include "template.h"

#include <glib/gi18n-lib.h>

#define PROGRESS_INTERVAL 250 /* ms */

struct ElectorBackgroundJob
{
  ElectorBackgroundFunc func;
  gpointer data;
  GDestroyNotify free_data;
  GCancellable *cancellable;
  ElectorJobBar *bar; /* NULL once the job is abandoned; only for the main thread */
  char *text;         /* the newest report that is not shown yet, or NULL; exchanged atomically */
};

struct _ElectorJobBar
{
  AdwBin parent_instance;

  ElectorBackgroundJob *job; /* or NULL; its task frees it */
  guint progress_source;

  /* Template children */
  GtkLabel *progress;
  GtkWidget *stop;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorJobBar, elector_job_bar, ADW_TYPE_BIN)

static guint done_signal;

void
elector_background_job_report (const char *text, gpointer job)
{
  g_free (g_atomic_pointer_exchange (&((ElectorBackgroundJob *) job)->text, g_strdup (text)));
}

static gboolean
progress_cb (gpointer user_data)
{
  ElectorJobBar *self = user_data;
  g_autofree char *text = g_atomic_pointer_exchange (&self->job->text, NULL);

  if (text != NULL && !g_cancellable_is_cancelled (self->job->cancellable))
    gtk_label_set_label (self->progress, text);
  return G_SOURCE_CONTINUE;
}

static void
detach (ElectorJobBar *self)
{
  g_clear_handle_id (&self->progress_source, g_source_remove);
  self->job->bar = NULL;
  self->job = NULL;
}

static void
job_thread (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  ElectorBackgroundJob *job = data;

  job->func (job->data, job->cancellable, job);
  g_task_return_boolean (task, TRUE);
}

static void
job_done_cb (GObject *source, GAsyncResult *result, gpointer data)
{
  ElectorBackgroundJob *job = data;
  g_autoptr (ElectorJobBar) self = job->bar != NULL ? g_object_ref (job->bar) : NULL;

  if (self != NULL)
    {
      /* The handler can still see whether the focus is here, and move it. */
      detach (self);
      g_signal_emit (self, done_signal, 0, job->data);
      gtk_widget_set_visible (GTK_WIDGET (self), self->job != NULL);
    }
  job->free_data (job->data);
  g_object_unref (job->cancellable);
  g_free (job->text);
  g_free (job);
}

void
elector_job_bar_start (ElectorJobBar *self, ElectorBackgroundFunc func, gpointer data, GDestroyNotify free_data)
{
  ElectorBackgroundJob *job = g_new (ElectorBackgroundJob, 1);
  g_autoptr (GTask) task = g_task_new (NULL, NULL, job_done_cb, job);

  elector_job_bar_abandon (self);
  *job = (ElectorBackgroundJob) { func, data, free_data, g_cancellable_new (), self, NULL };
  self->job = job;
  self->progress_source = g_timeout_add (PROGRESS_INTERVAL, progress_cb, self);
  gtk_label_set_label (self->progress, _ ("Starting…"));
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  gtk_widget_grab_focus (self->stop);
  g_task_set_task_data (task, job, NULL);
  g_task_run_in_thread (task, job_thread);
}

void
elector_job_bar_abandon (ElectorJobBar *self)
{
  if (self->job == NULL)
    return;
  g_cancellable_cancel (self->job->cancellable);
  detach (self);
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE);
}

gboolean
elector_job_bar_is_running (ElectorJobBar *self)
{
  return self->job != NULL;
}

gboolean
elector_job_bar_has_focus (ElectorJobBar *self)
{
  return gtk_widget_is_focus (self->stop);
}

static void
stop_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorJobBar *self = ELECTOR_JOB_BAR (widget);

  if (self->job == NULL)
    return;
  g_cancellable_cancel (self->job->cancellable);
  gtk_label_set_label (self->progress, _ ("Stopping…"));
}

static void
elector_job_bar_dispose (GObject *object)
{
  elector_job_bar_abandon (ELECTOR_JOB_BAR (object));
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_JOB_BAR);
  G_OBJECT_CLASS (elector_job_bar_parent_class)->dispose (object);
}

static void
elector_job_bar_class_init (ElectorJobBarClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  done_signal = g_signal_new ("done", ELECTOR_TYPE_JOB_BAR, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                              G_TYPE_POINTER);
  G_OBJECT_CLASS (klass)->dispose = elector_job_bar_dispose;
  gtk_widget_class_install_action (widget_class, "job.stop", NULL, stop_action);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-job-bar.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorJobBar, progress, stop);
}
