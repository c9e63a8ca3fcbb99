/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/program-job.h"

#include "base/task.h"

static void
clear_results (ElectorProgramJob *self)
{
  g_clear_object (&self->branches);
  g_clear_pointer (&self->script, elector_script_free);
}

static void
free_job (gpointer data)
{
  ElectorProgramJob *self = data;

  clear_results (self);
  elector_script_problem_clear (&self->problem);
  elector_rerun_unref (self->inputs);
  g_free (self->file_name);
  g_free (self->source);
  g_free (self->command);
  g_free (self->folder);
  g_free (self);
}

static gboolean
load (ElectorProgramJob *self, GError **error)
{
  if (self->protocol != NULL)
    return TRUE;
  if (self->command != NULL)
    self->script = elector_script_new_command (self->command, &(ElectorChildOptions) { .folder = self->folder }, error);
  else
    self->script = elector_script_new_python (self->file_name, self->source, &self->problem, error);
  if (self->script == NULL)
    return FALSE;
  self->rules &= (1U << elector_script_get_protocol (self->script)->n_rules) - 1;
  if (self->command != NULL)
    elector_script_begin_transcript (self->script);
  self->protocol = elector_script_get_protocol (self->script);
  return TRUE;
}

static void
compare (ElectorProgramJob *self, ElectorTrace *baseline, ElectorTrace *trace)
{
  self->difference = elector_rerun_find_difference (baseline, trace);
  if (self->difference == ELECTOR_NEVER && elector_trace_get_first (baseline) == 0
      && elector_trace_get_first (trace) == 0)
    self->same_until = MIN (elector_trace_get_end (baseline)->time, elector_trace_get_end (trace)->time);
}

static gboolean
try_out (ElectorProgramJob *self, GCancellable *cancellable, GError **error)
{
  g_autoptr (ElectorRun) run =
      elector_rerun_scout (self->inputs, self->protocol, self->rules, self->time, cancellable, error);
  g_autoptr (ElectorRun) baseline = NULL;

  if (run == NULL)
    return FALSE;
  if (self->baseline != NULL)
    baseline = elector_rerun_scout (self->inputs, self->baseline, self->baseline_rules, self->time, cancellable, NULL);
  if (baseline != NULL)
    compare (self, elector_run_get_trace (baseline), elector_run_get_trace (run));
  if (self->wants_branches)
    {
      self->branches = elector_rerun_make_branches (self->inputs, self->protocol, self->rules);
      elector_run_advance (elector_branch_get_run (elector_branches_get_current (self->branches)), self->time);
    }
  g_usleep ((gulong) MAX (self->not_before - g_get_monotonic_time (), 0));
  return TRUE;
}

static void
work (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  ElectorProgramJob *self = data;
  GError *error = NULL;

  if (!g_cancellable_set_error_if_cancelled (cancellable, &error) && load (self, &error)
      && try_out (self, cancellable, &error) && !g_cancellable_set_error_if_cancelled (cancellable, &error))
    {
      g_task_return_boolean (task, TRUE);
      return;
    }
  if (self->problem.text == NULL)
    self->problem.text = g_strdup (error->message);
  g_task_return_error (task, error);
}

void
elector_program_job_start (ElectorProgramJob *job, GCancellable *cancellable, GAsyncReadyCallback callback,
                           gpointer user_data)
{
  g_autoptr (GTask) task = g_task_new (NULL, cancellable, callback, user_data);

  job->difference = ELECTOR_NEVER;
  elector_task_run (task, work, job, free_job);
}

ElectorProgramJob *
elector_program_job_finish (GAsyncResult *result, GError **error)
{
  GTask *task = G_TASK (result);

  if (g_cancellable_is_cancelled (g_task_get_cancellable (task)))
    return NULL;
  if (!g_task_propagate_boolean (task, error))
    clear_results (g_task_get_task_data (task));
  return g_task_get_task_data (task);
}
