/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-coursework.h"

#include "ui/widgets/background-job.h"
#include "grading/grader.h"

/* Grading takes seconds of processor time, so it waits for a pause in typing. */
#define DELAY_MSEC 700

struct _ElectorCoursework
{
  GObject parent_instance;

  ElectorAssignment *assignment;
  gboolean is_trusted; /* Whether its reference solution is known to pass. */
  char *file_name;
  char *source;
  char *saved_as; /* or NULL */
  gboolean is_saved;
  ElectorGrade *grade;
  GError *error;

  guint timer;
  ElectorBackgroundJob *job;
  ElectorGrade *finished; /* The checks that the job has finished, or NULL. */
};

G_DEFINE_FINAL_TYPE (ElectorCoursework, elector_coursework, G_TYPE_OBJECT)

typedef struct
{
  ElectorAssignment *assignment;
  gboolean is_trusted;
  char *file_name;
  char *source;
  ElectorGrade *finished; /* The newest report that the main thread has not taken, or NULL; exchanged atomically. */
  ElectorGrade *grade;
  GError *error;
} Job;

static void
free_job (gpointer data)
{
  Job *job = data;

  elector_assignment_unref (job->assignment);
  g_free (job->file_name);
  g_free (job->source);
  g_clear_pointer (&job->finished, elector_grade_free);
  g_clear_pointer (&job->grade, elector_grade_free);
  g_clear_error (&job->error);
  g_free (job);
}

static void
report_checks (const ElectorGrade *finished, gpointer job)
{
  g_autoptr (ElectorGrade) older = g_atomic_pointer_exchange (&((Job *) job)->finished, elector_grade_copy (finished));
}

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *background)
{
  Job *job = data;
  ElectorGraderOptions options = ELECTOR_GRADER_OPTIONS_INIT;

  options.keeps_runs = FALSE;
  options.n_threads = 0;
  options.progress = report_checks;
  options.user_data = job;
  if (job->is_trusted || elector_grader_check_reference (job->assignment, &options, cancellable, &job->error))
    job->grade =
        elector_grader_grade_source (job->assignment, job->file_name, job->source, &options, cancellable, &job->error);
}

static void
stop (ElectorCoursework *self)
{
  g_clear_handle_id (&self->timer, g_source_remove);
  elector_background_job_abandon (&self->job);
  g_clear_pointer (&self->finished, elector_grade_free);
}

static void
forget_grade (ElectorCoursework *self)
{
  g_clear_pointer (&self->grade, elector_grade_free);
  g_clear_error (&self->error);
}

static void
take_checks (gpointer owner, gpointer job, const char *text, double fraction)
{
  ElectorCoursework *self = owner;
  ElectorGrade *finished = g_atomic_pointer_exchange (&((Job *) job)->finished, NULL);

  if (finished == NULL)
    return;
  g_clear_pointer (&self->finished, elector_grade_free);
  self->finished = finished;
  g_signal_emit_by_name (self, "check-finished");
}

static void
take_grade (gpointer owner, gpointer data)
{
  ElectorCoursework *self = owner;
  Job *job = data;

  stop (self);
  forget_grade (self);
  self->grade = g_steal_pointer (&job->grade);
  self->error = g_steal_pointer (&job->error);
  self->is_trusted |= self->grade != NULL;
  g_signal_emit_by_name (self, "changed");
}

static void
start_cb (gpointer user_data)
{
  ElectorCoursework *self = user_data;
  const ElectorBackgroundFuncs funcs = { run_job, take_checks, take_grade, free_job };
  Job *job = g_new0 (Job, 1);

  *job = (Job) { elector_assignment_ref (self->assignment), self->is_trusted, g_strdup (self->file_name),
                 g_strdup (self->source) };
  self->timer = 0;
  elector_background_job_start (&self->job, &funcs, job, self);
}

static void
elector_coursework_finalize (GObject *object)
{
  ElectorCoursework *self = ELECTOR_COURSEWORK (object);

  stop (self);
  forget_grade (self);
  g_clear_pointer (&self->assignment, elector_assignment_unref);
  g_free (self->file_name);
  g_free (self->source);
  g_free (self->saved_as);
  G_OBJECT_CLASS (elector_coursework_parent_class)->finalize (object);
}

static void
elector_coursework_class_init (ElectorCourseworkClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_coursework_finalize;
  g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("check-finished", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("file-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
elector_coursework_init (ElectorCoursework *self)
{
}

ElectorCoursework *
elector_coursework_new (void)
{
  return g_object_new (ELECTOR_TYPE_COURSEWORK, NULL);
}

void
elector_coursework_set_assignment (ElectorCoursework *self, ElectorAssignment *assignment)
{
  g_autoptr (ElectorAssignment) previous = self->assignment;

  stop (self);
  forget_grade (self);
  g_clear_pointer (&self->source, g_free);
  self->assignment = assignment != NULL ? elector_assignment_ref (assignment) : NULL;
  self->is_trusted = assignment != NULL && assignment->is_shipped;
  g_signal_emit_by_name (self, "changed");
}

ElectorAssignment *
elector_coursework_get_assignment (ElectorCoursework *self)
{
  return self->assignment;
}

void
elector_coursework_set_source (ElectorCoursework *self, const char *file_name, const char *source)
{
  if (self->assignment == NULL)
    return;
  if (g_strcmp0 (source, self->source) == 0)
    {
      /* Saving renames the source, and its grade still holds. */
      g_free (self->file_name);
      self->file_name = g_strdup (file_name);
      return;
    }
  stop (self);
  if (g_strcmp0 (file_name, self->file_name) != 0)
    forget_grade (self);
  g_free (self->file_name);
  g_free (self->source);
  self->file_name = g_strdup (file_name);
  self->source = g_strdup (source);
  if (source != NULL)
    self->timer = g_timeout_add_once (self->grade != NULL ? DELAY_MSEC : DELAY_MSEC / 4, start_cb, self);
  g_signal_emit_by_name (self, "changed");
}

const char *
elector_coursework_get_source (ElectorCoursework *self)
{
  return self->source;
}

void
elector_coursework_set_file (ElectorCoursework *self, const char *path, gboolean is_saved)
{
  if (g_strcmp0 (path, self->saved_as) == 0 && is_saved == self->is_saved)
    return;
  g_free (self->saved_as);
  self->saved_as = g_strdup (path);
  self->is_saved = is_saved;
  g_signal_emit_by_name (self, "file-changed");
}

const char *
elector_coursework_get_file (ElectorCoursework *self, gboolean *is_saved)
{
  *is_saved = self->is_saved;
  return self->saved_as;
}

gboolean
elector_coursework_is_busy (ElectorCoursework *self)
{
  return self->timer != 0 || self->job != NULL;
}

const ElectorGrade *
elector_coursework_get_finished_checks (ElectorCoursework *self)
{
  return elector_coursework_is_busy (self) ? self->finished : self->grade;
}

const ElectorGrade *
elector_coursework_get_grade (ElectorCoursework *self)
{
  return self->grade;
}

const GError *
elector_coursework_get_error (ElectorCoursework *self)
{
  return self->error;
}

char *
elector_coursework_name_draft (const ElectorAssignment *assignment)
{
  return g_strconcat (assignment->id, "-assignment.py", NULL);
}
