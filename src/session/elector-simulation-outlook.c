/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The outlook at the cursor. A worker thread makes it when a view asks, and again after each fault or change of leader.
 * The worker shares nothing with the run: it gets a copy of the world, or the inputs from which to rebuild one. */

#include "session/elector-simulation-private.h"

/* A run with more events is not repeated in order to try an option. */
#define MAX_REPEATED_EVENTS 200000

typedef struct
{
  ElectorScenarioParts parts; /* with the interventions up to the cursor among its faults */
  ElectorPlace cursor;
  ElectorWorld world; /* at the cursor; without a protocol if it has to be rebuilt */
} Job;

static void
job_free (gpointer data)
{
  Job *self = data;

  if (self->world.config.protocol != NULL)
    elector_world_clear (&self->world);
  elector_scenario_parts_clear (&self->parts);
  g_free (self);
}

static Job *
job_new (ElectorSimulation *simulation)
{
  Job *self = g_new0 (Job, 1);
  const ElectorWorld *world = elector_run_get_world (simulation->run);
  gboolean is_at_end = simulation->state_position == elector_trace_get_length (elector_run_get_trace (simulation->run));
  g_autoptr (GPtrArray) done = NULL;

  self->cursor =
      (ElectorPlace) { simulation->state.time, elector_run_count_events (simulation->run, simulation->state_position) };
  done = elector_intervention_list (
      elector_intervention_find_before (elector_run_get_last (simulation->run), &self->cursor));
  elector_scenario_parts_copy (&self->parts, elector_run_get_scenario (simulation->run));
  for (guint i = 0; i < done->len; i++)
    {
      const ElectorIntervention *intervention = done->pdata[i];
      ElectorFault fault = intervention->fault;

      fault.n_events = intervention->n_events;
      g_array_append_val (self->parts.faults, fault);
    }
  if (is_at_end)
    {
      elector_world_copy (&self->world, world);
      elector_world_schedule (&self->world, NULL, 0);
    }
  return self;
}

/* Plays the job's inputs up to the cursor. With another option the events differ, so only their times count then. */
static void
repeat (const Job *self, int option, ElectorWorld *world, GCancellable *cancellable)
{
  ElectorScenarioParts parts = self->parts;
  guint64 n_events = option < 0 ? self->cursor.n_events : ELECTOR_ALL_EVENTS;
  g_autoptr (ElectorScenario) scenario = NULL;

  parts.title = parts.description = parts.tag = NULL;
  parts.faults = g_array_copy (parts.faults);
  parts.config.is_trial = TRUE;
  parts.config.rules |= option < 0 ? 0 : 1u << option;
  scenario = elector_scenario_new (&parts);
  elector_scenario_begin (scenario, world, NULL, NULL);
  while (world->n_events < n_events && !g_cancellable_is_cancelled (cancellable)
         && elector_world_step (world, self->cursor.time))
    ;
  elector_world_set_time (world, self->cursor.time);
  elector_world_schedule (world, NULL, 0);
}

/* Returns the first feature that is off, and with which the same faults leave a working cluster; or -1. */
static int
find_option (const Job *self, GCancellable *cancellable)
{
  const ElectorConfig *config = &self->parts.config;

  for (guint i = 0; i < config->protocol->n_rules && self->cursor.n_events <= MAX_REPEATED_EVENTS; i++)
    {
      ElectorWorld world;
      gboolean works;

      if (config->protocol->script != NULL || elector_config_has_rule (config, i)
          || elector_rule_is_bug (&config->protocol->rules[i]))
        continue;
      repeat (self, (int) i, &world, cancellable);
      works = elector_outlook_foresees_working (&world, cancellable);
      elector_world_clear (&world);
      if (works)
        return (int) i;
    }
  return -1;
}

static void
work (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  Job *self = data;
  ElectorOutlook *outlook = NULL;

  if (self->world.config.protocol == NULL)
    repeat (self, -1, &self->world, cancellable);
  outlook = elector_outlook_new (&self->world, self->parts.network.delay, cancellable);
  if (outlook->destination != ELECTOR_OUTLOOK_WORKING && !self->world.is_held)
    outlook->option = find_option (self, cancellable);
  g_task_return_pointer (task, outlook, (GDestroyNotify) elector_outlook_free);
}

/* The simulation cancels its job before it is disposed of, and a cancelled task has no result. */
static void
done_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorOutlook *outlook = g_task_propagate_pointer (G_TASK (result), NULL);
  ElectorSimulation *self = user_data;

  if (outlook == NULL)
    return;
  g_clear_object (&self->forecast.pending);
  g_clear_pointer (&self->forecast.outlook, elector_outlook_free);
  self->forecast.outlook = outlook;
  g_object_notify (G_OBJECT (self), "outlook");
}

static void
begin (ElectorSimulation *self)
{
  ElectorForecast *forecast = &self->forecast;
  g_autoptr (GTask) task = NULL;

  *forecast = (ElectorForecast) { .outlook = forecast->outlook,
                                  .pending = g_cancellable_new (),
                                  .is_wanted = TRUE,
                                  .position = self->state_position,
                                  .since = self->state.time,
                                  .leader_changes = self->state.leader_changes,
                                  .n_leaders = self->state.n_leaders };
  task = g_task_new (NULL, forecast->pending, done_cb, self);
  g_task_set_task_data (task, job_new (self), job_free);
  g_task_run_in_thread (task, work);
}

void
elector_simulation_forget_outlook (ElectorSimulation *self)
{
  g_cancellable_cancel (self->forecast.pending);
  g_clear_object (&self->forecast.pending);
  g_clear_pointer (&self->forecast.outlook, elector_outlook_free);
  self->forecast.is_wanted = FALSE;
}

/* Whether the cursor has only moved forward since the job began, past no fault and no change of leader. */
static gboolean
follow_cursor (ElectorSimulation *self)
{
  ElectorForecast *forecast = &self->forecast;
  ElectorTrace *trace = elector_run_get_trace (self->run);

  if (!forecast->is_wanted || self->state_position < forecast->position || self->state.time < forecast->since
      || forecast->position < elector_trace_get_first (trace) || self->state.n_leaders != forecast->n_leaders
      || self->state.leader_changes != forecast->leader_changes)
    return FALSE;
  for (; forecast->position < self->state_position; forecast->position++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, forecast->position);

      if (elector_record_is_fault (record) || record->kind == ELECTOR_RECORD_FENCING)
        return FALSE;
    }
  return TRUE;
}

/* Returns the outlook at the cursor, borrowed until the main loop runs or the cursor moves. It is NULL for a recorded
 * run, and while it is being made; "outlook" is notified when it is ready. */
const ElectorOutlook *
elector_simulation_get_outlook (ElectorSimulation *self)
{
  ElectorForecast *forecast = &self->forecast;

  if (elector_run_is_recorded (self->run))
    return NULL;
  if (!follow_cursor (self))
    elector_simulation_forget_outlook (self);
  if (forecast->pending == NULL && (forecast->outlook == NULL || self->state.time >= forecast->outlook->expires))
    begin (self);
  return forecast->outlook;
}
