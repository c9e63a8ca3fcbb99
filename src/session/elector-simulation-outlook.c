/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The outlook at the cursor. A worker thread makes it when a view asks, and again after each fault, change of leader,
 * first lost write or first wrong read. The worker shares nothing with the run: it gets a copy of the world, or the
 * inputs from which to rebuild one. */

#include "session/elector-simulation-private.h"

#include "base/task.h"
#include "outlook/header.h"

typedef struct
{
  ElectorScenario *inputs; /* with the interventions up to the cursor among its faults */
  ElectorPlace cursor;
  ElectorWorld world; /* at the cursor; without a protocol if it has to be rebuilt */
  gboolean has_wrong_read;
  gboolean has_wrong_result;
  gboolean is_renewal; /* An outlook is shown meanwhile, which is better than a preliminary one. */
} Job;

static void
job_free (gpointer data)
{
  Job *self = data;

  if (self->world.config.protocol != NULL)
    elector_world_clear (&self->world);
  g_object_unref (self->inputs);
  g_free (self);
}

static Job *
job_new (ElectorSimulation *simulation)
{
  Job *self = g_new0 (Job, 1);

  self->cursor =
      (ElectorPlace) { simulation->state.time, elector_run_count_events (simulation->run, simulation->state_position) };
  self->inputs = elector_run_copy_inputs (simulation->run, &self->cursor);
  self->has_wrong_read = simulation->forecast.has_wrong_read;
  self->has_wrong_result = simulation->forecast.has_wrong_result;
  self->is_renewal = simulation->forecast.outlook != NULL;
  if (simulation->state_position == elector_trace_get_length (elector_run_get_trace (simulation->run)))
    {
      elector_world_copy (&self->world, elector_run_get_world (simulation->run));
      elector_world_schedule (&self->world, NULL, 0);
    }
  return self;
}

/* The simulation cancels its job before it is disposed of, and a cancelled task has no result. A preliminary outlook
 * may arrive after the final one. */
static void
done_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (ElectorOutlook) outlook = g_task_propagate_pointer (G_TASK (result), NULL);
  ElectorSimulation *self = user_data;

  if (outlook == NULL)
    return;
  if (!outlook->is_preliminary)
    {
      g_cancellable_cancel (self->forecast.pending);
      g_clear_object (&self->forecast.pending);
    }
  g_clear_pointer (&self->forecast.outlook, elector_outlook_free);
  self->forecast.outlook = g_steal_pointer (&outlook);
  g_object_notify (G_OBJECT (self), "outlook");
}

static void
progress_cb (ElectorOutlook *preliminary, gpointer user_data)
{
  GTask *task = user_data;
  g_autoptr (GTask) report =
      g_task_new (NULL, g_task_get_cancellable (task), done_cb, g_object_get_data (G_OBJECT (task), "simulation"));

  g_task_return_pointer (report, preliminary, (GDestroyNotify) elector_outlook_free);
}

static void
work (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  Job *self = data;
  ElectorOutlookRequest request =
      elector_scenario_request_outlook (self->inputs, self->cursor.time, self->cursor.n_events,
                                        self->world.config.protocol != NULL ? &self->world : NULL);

  request.has_wrong_read = self->has_wrong_read;
  request.has_wrong_result = self->has_wrong_result;
  request.omits_rate = TRUE; /* Setup measures the rate in other runs, and two estimates would differ. */
  g_task_return_pointer (task, elector_outlook_new (&request, self->is_renewal ? NULL : progress_cb, task, cancellable),
                         (GDestroyNotify) elector_outlook_free);
}

static void
begin (ElectorSimulation *self)
{
  ElectorLookahead *forecast = &self->forecast;
  g_autoptr (GTask) task = NULL;

  *forecast = (ElectorLookahead) { .outlook = forecast->outlook,
                                   .pending = g_cancellable_new (),
                                   .is_wanted = TRUE,
                                   .position = self->state_position,
                                   .since = self->state.time,
                                   .leader_changes = self->state.leader_changes,
                                   .n_leaders = self->state.n_leaders,
                                   .has_wrong_read = elector_safety_has_wrong_read (&self->state.safety),
                                   .has_wrong_result = elector_state_has_wrong_result (&self->state) };
  task = g_task_new (NULL, forecast->pending, done_cb, self);
  g_object_set_data (G_OBJECT (task), "simulation", self);
  elector_task_run (task, work, job_new (self), job_free);
}

void
elector_simulation_forget_outlook (ElectorSimulation *self)
{
  g_cancellable_cancel (self->forecast.pending);
  g_clear_object (&self->forecast.pending);
  g_clear_pointer (&self->forecast.outlook, elector_outlook_free);
  self->forecast.is_wanted = FALSE;
}

/* Whether the cursor has only moved forward since the job began, past no fault. An outlook foresees stalls. */
static gboolean
follow_cursor (ElectorSimulation *self)
{
  ElectorLookahead *forecast = &self->forecast;
  ElectorTrace *trace = elector_run_get_trace (self->run);

  if (!forecast->is_wanted || self->state_position < forecast->position || self->state.time < forecast->since
      || forecast->position < elector_trace_get_first (trace))
    return FALSE;
  for (; forecast->position < self->state_position; forecast->position++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, forecast->position);

      if ((elector_record_is_fault (record) && (record->code & ELECTOR_RECORD_STALLED) == 0)
          || record->kind == ELECTOR_RECORD_FENCING)
        return FALSE;
    }
  return TRUE;
}

/* A change of leader outdates an outlook, unless it says that the leader keeps changing. A job that has not reported
 * yet goes on, because in such a cluster none might ever finish otherwise. */
static gboolean
fits_leaders (const ElectorSimulation *self)
{
  const ElectorLookahead *forecast = &self->forecast;

  return forecast->outlook == NULL || forecast->outlook->state == ELECTOR_OUTLOOK_UNSTABLE
         || (self->state.n_leaders == forecast->n_leaders && self->state.leader_changes == forecast->leader_changes);
}

/* Returns the outlook at the cursor, borrowed until the main loop runs or the cursor moves. It is NULL for a run that
 * has none, for one with a verdict, and while it is being made; "outlook" is notified when it is ready. */
const ElectorOutlook *
elector_simulation_get_outlook (ElectorSimulation *self)
{
  ElectorLookahead *forecast = &self->forecast;
  gboolean is_outdated = FALSE;

  if (!elector_run_has_outlook (self->run) || elector_simulation_get_verdict (self, NULL) != NULL)
    return NULL;
  /* An outlook from before a wrong result may say that the cluster works, so it must not stay until it is renewed. */
  if (!follow_cursor (self) || !fits_leaders (self)
      || forecast->has_wrong_result != elector_state_has_wrong_result (&self->state))
    elector_simulation_forget_outlook (self);
  is_outdated = forecast->outlook == NULL || self->state.time >= forecast->outlook->expires
                || forecast->has_wrong_read != elector_safety_has_wrong_read (&self->state.safety);
  if (forecast->pending == NULL && is_outdated)
    begin (self);
  return forecast->outlook;
}
