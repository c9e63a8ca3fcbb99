/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-step-probe.h"

#include "base/task.h"
#include "run/step-reasons.h"
#include "run/step-text.h"
#include "script/connection.h"
#include "script/probe.h"
#include "script/script-error.h"
#include "session/node-steps.h"

/* A running Python usually replies within this time. Waiting for it keeps the values from appearing a frame late. */
#define PATIENCE (20 * G_TIME_SPAN_MILLISECOND)

/* One request. The worker thread has the connection until the job is done. */
typedef struct
{
  ElectorStepProbe *probe; /* NULL once the probe has no more use for the job */
  guint serial;            /* of the probe when the job began */
  ElectorConnection *connection;
  GCancellable *cancellable;
  GString *request;
  GPtrArray *replies;
  GError *error;

  GMutex mutex;
  GCond finished;
  gboolean is_done;
} Job;

/* The state of the trace at a position, for its logs. */
typedef struct
{
  ElectorState state;
  guint position;
} Cursor;

struct _ElectorStepProbe
{
  GObject parent_instance;

  ElectorScenario *scenario; /* that the listing is of, or NULL */
  ElectorListing *listing;
  json_t *watched;               /* the expressions that the sentences of the listing need */
  ElectorConnection *connection; /* NULL while a job has it, and before the first job */
  Job *job;                      /* borrowed from its task, or NULL */
  ElectorNodeSteps *steps;
  Cursor before;
  Cursor after;
  Cursor sender;

  ElectorTrace *trace; /* weak */
  guint event;
  guint32 clock_rate; /* of the event's node */
  ElectorStepOutline *outline;
  guint serial;
  gboolean is_busy;
  GError *error;
};

static guint progressed_signal;

G_DEFINE_FINAL_TYPE (ElectorStepProbe, elector_step_probe, G_TYPE_OBJECT)

ElectorStepProbe *
elector_step_probe_new (void)
{
  return g_object_new (ELECTOR_TYPE_STEP_PROBE, NULL);
}

gboolean
elector_step_probe_supports (ElectorRun *run)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (elector_run_get_scenario (run))->protocol;

  return !elector_run_is_recorded (run) && (protocol->script == NULL || protocol->source != NULL);
}

static void
set_outline (ElectorStepProbe *self, ElectorStepOutline *outline)
{
  g_clear_pointer (&self->outline, elector_step_outline_unref);
  self->outline = outline;
  self->serial++;
}

static void
settle (ElectorStepProbe *self)
{
  self->is_busy = FALSE;
  self->serial++;
}

/* --- Asking Python --- */

static void
job_free (gpointer data)
{
  Job *job = data;

  g_clear_pointer (&job->connection, elector_connection_free);
  g_object_unref (job->cancellable);
  g_string_free (job->request, TRUE);
  g_ptr_array_unref (job->replies);
  g_clear_error (&job->error);
  g_mutex_clear (&job->mutex);
  g_cond_clear (&job->finished);
  g_free (job);
}

static void
ask_thread (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  Job *job = data;

  elector_connection_set_cancellable (job->connection, job->cancellable);
  elector_connection_ask_batch (job->connection, job->request, 1, job->replies, &job->error);
  elector_connection_set_cancellable (job->connection, NULL);
  g_mutex_lock (&job->mutex);
  job->is_done = TRUE;
  g_cond_signal (&job->finished);
  g_mutex_unlock (&job->mutex);
  g_task_return_boolean (task, TRUE);
}

/* Takes the connection back from a job that is done, and its reply if that is for the current event. */
static void
finish_job (ElectorStepProbe *self)
{
  Job *job = g_steal_pointer (&self->job);
  ElectorStepOutline *outline = NULL;

  job->probe = NULL;
  self->connection = g_steal_pointer (&job->connection);
  if (job->serial != self->serial)
    return;
  settle (self);
  self->error = g_steal_pointer (&job->error);
  if (self->error == NULL)
    outline = elector_step_outline_new_from_reply (job->replies->pdata[0], self->listing,
                                                   elector_scenario_get_config (self->scenario)->protocol,
                                                   self->clock_rate, &self->error);
  if (outline != NULL)
    set_outline (self, outline);
}

static void
asked_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorStepProbe *self = ((Job *) user_data)->probe;

  if (self == NULL)
    return;
  finish_job (self);
  g_signal_emit (self, progressed_signal, 0);
}

static void
wait_briefly (ElectorStepProbe *self)
{
  gint64 deadline = g_get_monotonic_time () + PATIENCE;
  Job *job = self->job;
  gboolean is_done = FALSE;

  g_mutex_lock (&job->mutex);
  while (!job->is_done && g_cond_wait_until (&job->finished, &job->mutex, deadline))
    ;
  is_done = job->is_done;
  g_mutex_unlock (&job->mutex);
  if (is_done)
    finish_job (self);
}

/* Like a trial, a probe asks no step twice, and does not try again to start a Python that has failed to start. */
static ElectorConnection *
connect_to_listing (ElectorListing *listing)
{
  ElectorConnection *origin = elector_connection_new_python (elector_listing_get_text (listing));
  ElectorConnection *connection = elector_connection_new_for_trials (origin);

  elector_connection_free (origin);
  return connection;
}

static void
start_job (ElectorStepProbe *self, const char *request)
{
  Job *job = g_new0 (Job, 1);
  g_autoptr (GTask) task = g_task_new (NULL, NULL, asked_cb, job);
  gboolean is_running = self->connection != NULL && elector_connection_is_open (self->connection);

  job->probe = self;
  job->serial = self->serial;
  job->connection = self->connection != NULL ? g_steal_pointer (&self->connection) : connect_to_listing (self->listing);
  job->cancellable = g_cancellable_new ();
  job->request = g_string_append_c (g_string_new (request), '\n');
  job->replies = g_ptr_array_new_with_free_func (g_free);
  g_mutex_init (&job->mutex);
  g_cond_init (&job->finished);
  self->job = job;
  elector_task_run (task, ask_thread, job, job_free);
  if (is_running)
    wait_briefly (self);
}

static void
end_python (ElectorStepProbe *self)
{
  Job *job = g_steal_pointer (&self->job);

  if (job != NULL)
    {
      job->probe = NULL;
      g_cancellable_cancel (job->cancellable);
    }
  g_clear_pointer (&self->connection, elector_connection_free);
}

/* --- The step --- */

static void
clear_cursor (Cursor *cursor)
{
  if (cursor->state.nodes != NULL)
    elector_state_clear (&cursor->state);
  *cursor = (Cursor) { .position = G_MAXUINT };
}

/* Returns a node's log at the end of an event. The log is valid until the cursor moves again. */
static ElectorEntries
read_log (Cursor *cursor, ElectorTrace *trace, guint end, ElectorNodeId node)
{
  elector_trace_seek (trace, &cursor->state, &cursor->position, end, elector_trace_get_record (trace, end - 1)->time);
  return cursor->state.safety.nodes[node - 1].log;
}

/* Fails if the trace has forgotten the sending of the message. */
static gboolean
read_logs (ElectorStepProbe *self, guint end, ElectorProbedStep *step)
{
  const ElectorRecord *head = elector_trace_get_record (self->trace, self->event);
  gboolean is_message = step->input.kind == ELECTOR_INPUT_MESSAGE;
  guint sent = is_message ? head->cause : self->event;

  if (sent <= elector_trace_get_first (self->trace))
    return FALSE;
  step->log_before = read_log (&self->before, self->trace, self->event, head->node);
  step->log_after = read_log (&self->after, self->trace, end, head->node);
  if (is_message)
    step->log_of_sender =
        read_log (&self->sender, self->trace, elector_trace_find_event_end (self->trace, sent), head->peer);
  return TRUE;
}

static void
give_up (ElectorStepProbe *self, const char *reason)
{
  settle (self);
  g_set_error_literal (&self->error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT, reason);
}

static void
advance (ElectorStepProbe *self, ElectorRun *run)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (self->scenario)->protocol;
  ElectorNodeId node = elector_trace_get_record (self->trace, self->event)->node;
  guint end = elector_trace_find_event_end (self->trace, self->event);
  g_autofree char *request = NULL;
  ElectorProbedStep probed;
  ElectorNodeStep step;

  if (!elector_node_steps_find (self->steps, run, end, node, &step))
    {
      g_signal_emit (self, progressed_signal, 0);
      return;
    }
  if (!step.is_latest || !step.has_input)
    {
      settle (self);
      return;
    }
  self->clock_rate = step.clock_rate;
  probed = (ElectorProbedStep) { .input = step.input,
                                 .state = step.before,
                                 .timers = step.timers,
                                 .is_first = step.is_first,
                                 .reads = step.reads,
                                 .watched = self->watched };
  if (elector_protocol_can_probe (protocol)
      && (protocol->script != NULL || !protocol->has_log || read_logs (self, end, &probed)))
    request = elector_probe_format_request (&probed);
  if (request != NULL)
    start_job (self, request);
  else
    give_up (self, "the step cannot be repeated");
}

static void
follow_scenario (ElectorStepProbe *self, ElectorScenario *scenario)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autoptr (ElectorListing) old = NULL;

  if (!g_set_object (&self->scenario, scenario))
    return;
  old = self->listing;
  self->listing = elector_listing_new (config->protocol, ELECTOR_LISTING_PYTHON, config->rules);
  json_decref (self->watched);
  self->watched = elector_step_reasons_list_watched (self->listing);
  if (old != NULL && !g_str_equal (elector_listing_get_text (old), elector_listing_get_text (self->listing)))
    end_python (self);
}

ElectorStepOutline *
elector_step_probe_find (ElectorStepProbe *self, ElectorRun *run, guint event)
{
  ElectorTrace *trace = elector_run_get_trace (run);

  follow_scenario (self, elector_run_get_scenario (run));
  if (trace != self->trace)
    {
      clear_cursor (&self->before);
      clear_cursor (&self->after);
      clear_cursor (&self->sender);
    }
  if (trace != self->trace || event != self->event)
    {
      g_set_weak_pointer (&self->trace, trace);
      self->event = event;
      set_outline (self, elector_step_outline_new_from_labels (self->listing, trace, event));
      g_clear_error (&self->error);
      self->is_busy = elector_record_may_run_code (elector_trace_get_record (trace, event));
    }
  if (self->is_busy && self->job == NULL)
    advance (self, run);
  return self->outline;
}

guint
elector_step_probe_get_serial (ElectorStepProbe *self)
{
  return self->serial;
}

gboolean
elector_step_probe_is_busy (ElectorStepProbe *self)
{
  return self->is_busy;
}

ElectorListing *
elector_step_probe_get_listing (ElectorStepProbe *self)
{
  return self->listing;
}

const GError *
elector_step_probe_get_error (ElectorStepProbe *self)
{
  return self->error;
}

gint64
elector_step_probe_get_cpu_time (ElectorStepProbe *self)
{
  return self->connection != NULL ? elector_connection_get_cpu_time (self->connection) : 0;
}

static void
elector_step_probe_finalize (GObject *object)
{
  ElectorStepProbe *self = ELECTOR_STEP_PROBE (object);

  end_python (self);
  set_outline (self, NULL);
  clear_cursor (&self->before);
  clear_cursor (&self->after);
  clear_cursor (&self->sender);
  elector_node_steps_free (self->steps);
  g_clear_weak_pointer (&self->trace);
  g_clear_error (&self->error);
  g_clear_object (&self->listing);
  json_decref (self->watched);
  g_clear_object (&self->scenario);
  G_OBJECT_CLASS (elector_step_probe_parent_class)->finalize (object);
}

static void
elector_step_probe_class_init (ElectorStepProbeClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_step_probe_finalize;
  progressed_signal =
      g_signal_new ("progressed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
elector_step_probe_init (ElectorStepProbe *self)
{
  self->steps = elector_node_steps_new ();
}
