/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run/elector-run.h"

#include "base/intern.h"

#include <string.h>

struct _ElectorRun
{
  GObject parent_instance;

  ElectorScenario *scenario;
  ElectorIntervention *last; /* or NULL; it may be planned */
  ElectorRecording *source;  /* what recorded it; NULL: it is simulated */
  gboolean unfaithful;       /* something did not happen as planned: after as many events, and with an effect */

  /* All that follows from the inputs is not there, or not up to date, until somebody asks for it by a function. */
  ElectorTrace *trace;       /* NULL in an observed run */
  ElectorWorld world;
  GPtrArray *interventions;  /* up to the last one, borrowed from it; NULL until the run begins */
  guint n_done;              /* how many of them have happened; the others are planned */
  guint start;               /* how many records it takes to start all nodes */
};

G_DEFINE_FINAL_TYPE (ElectorRun, elector_run, G_TYPE_OBJECT)

static void
elector_run_finalize (GObject *object)
{
  ElectorRun *self = ELECTOR_RUN (object);

  g_clear_object (&self->source);
  elector_run_rewind (self);
  g_clear_pointer (&self->last, elector_intervention_unref);
  g_clear_object (&self->scenario);
  G_OBJECT_CLASS (elector_run_parent_class)->finalize (object);
}

static void
elector_run_class_init (ElectorRunClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_run_finalize;
}

static void
elector_run_init (ElectorRun *self)
{
}

static guint32
append_cb (ElectorRecord *record, gpointer user_data)
{
  return elector_trace_append (user_data, record);
}

/* Makes world and trace, at time 0, if they are not there. */
static void
ensure (ElectorRun *self)
{
  if (self->interventions != NULL)
    return;
  self->trace = elector_trace_new (elector_scenario_get_config (self->scenario),
                                   elector_scenario_get_network (self->scenario));
  elector_scenario_begin (self->scenario, &self->world, append_cb, self->trace);
  elector_trace_advance (self->trace, 0);
  self->start = elector_trace_get_length (self->trace);
  self->interventions = elector_intervention_list (self->last);
}

/* A run at time 0, with all nodes started. */
ElectorRun *
elector_run_new (ElectorScenario *scenario)
{
  ElectorRun *self = g_object_new (ELECTOR_TYPE_RUN, NULL);

  self->scenario = g_object_ref (scenario);
  return self;
}

/* A run at time 0 to which all will be done up to an intervention, which may be NULL. */
ElectorRun *
elector_run_new_planned (ElectorScenario *scenario, ElectorIntervention *last)
{
  ElectorRun *self = elector_run_new (scenario);

  self->last = elector_intervention_ref (last);
  return self;
}

/* A run that has happened elsewhere: nothing is simulated, nobody can do anything in it, and it ends with its trace. */
ElectorRun *
elector_run_new_recorded (ElectorRecording *recording)
{
  g_autoptr (ElectorScenario) scenario = elector_recording_make_scenario (recording);
  ElectorTrace *trace = elector_recording_get_trace (recording);
  ElectorRun *self = elector_run_new (scenario);

  self->source = g_object_ref (recording);
  self->trace = g_object_ref (trace);
  self->interventions = g_ptr_array_new ();
  elector_world_init (&self->world, elector_trace_get_config (trace), elector_scenario_get_network (scenario),
                      elector_scenario_get_seed (scenario), append_cb, trace);
  while (self->start < elector_trace_get_length (trace)
         && elector_trace_get_record (trace, self->start)->kind <= ELECTOR_RECORD_BOOT)
    self->start = elector_trace_find_event_end (trace, self->start);
  self->world.n_events = elector_trace_count_events (trace, elector_trace_get_length (trace));
  elector_world_set_time (&self->world, elector_trace_get_end (trace)->time);
  return self;
}

/* Whether it shows the whole trace of a recording, so that its time cannot go on. */
gboolean
elector_run_is_complete (ElectorRun *self)
{
  return self->source != NULL && self->trace == elector_recording_get_trace (self->source);
}

/* Returns the next record of the recording, or NULL. A trace adds its own verdicts, at the same positions. */
static const ElectorRecord *
peek_recording (ElectorRun *self)
{
  ElectorTrace *whole = elector_recording_get_trace (self->source);

  for (guint i = elector_trace_get_length (self->trace); i < elector_trace_get_length (whole); i++)
    if (elector_trace_get_record (whole, i)->kind != ELECTOR_RECORD_VERDICT)
      return elector_trace_get_record (whole, i);
  return NULL;
}

/* Copies the next event of the recording, if it comes at until or before. */
static gboolean
replay_event (ElectorRun *self, ElectorTime until)
{
  const ElectorRecord *next = peek_recording (self);

  if (next == NULL || next->time > until)
    return FALSE;
  elector_world_set_time (&self->world, next->time);
  self->world.n_events++;
  do
    {
      ElectorRecord record = *next;

      elector_trace_append (self->trace, &record);
      next = peek_recording (self);
    }
  while (next != NULL && !elector_record_is_head (next));
  elector_trace_advance (self->trace, self->world.time);
  return TRUE;
}

/* A recording at time 0, whose trace grows with time like that of a simulated run, so that no view shows what is still
 * to come. Nobody can do anything in it. scenario describes it. */
ElectorRun *
elector_run_new_replayed (ElectorScenario *scenario, ElectorRecording *recording)
{
  ElectorRun *self = elector_run_new (scenario);
  const ElectorConfig *config = elector_trace_get_config (elector_recording_get_trace (recording));

  self->source = g_object_ref (recording);
  self->trace = elector_trace_new (config, elector_scenario_get_network (scenario));
  self->interventions = g_ptr_array_new ();
  elector_world_init (&self->world, config, elector_scenario_get_network (scenario), 0, NULL, NULL);
  elector_run_advance (self, 0);
  self->start = elector_trace_get_length (self->trace);
  self->world.n_events = elector_trace_count_events (self->trace, self->start);
  return self;
}

/* The same as elector_trace_count_events(), and quick at the end. */
guint64
elector_run_count_events (ElectorRun *self, guint position)
{
  ensure (self);
  return position == elector_trace_get_length (self->trace) ? self->world.n_events
                                                            : elector_trace_count_events (self->trace, position);
}

/* A second run that is what the other was at a place, an event's end. What the other did later, or plans to do, is not
 * planned for it. */
ElectorRun *
elector_run_new_until (ElectorRun *other, const ElectorPlace *place)
{
  ElectorRun *self = other->source != NULL && !elector_run_is_complete (other)
                       ? elector_run_new_replayed (other->scenario, other->source)
                       : elector_run_new_planned (other->scenario, elector_intervention_find_before (other->last, place));

  ensure (self);
  while (self->world.n_events < place->n_events && elector_run_step (self, ELECTOR_NEVER))
    ;
  elector_world_set_time (&self->world, place->time);
  elector_trace_advance (self->trace, self->world.time);
  return self;
}

/* A second run that is now what the other is, and does what that will do if nobody intervenes. Its trace goes on from
 * the other's. */
ElectorRun *
elector_run_new_ahead (ElectorRun *other)
{
  ElectorRun *self;

  if (other->source != NULL)
    return elector_run_is_complete (other) ? g_object_ref (other) : elector_run_new_recorded (other->source);
  ensure (other);
  self = elector_run_new_planned (other->scenario, other->last);
  elector_world_copy (&self->world, &other->world);
  self->trace = elector_trace_new_after (other->trace);
  self->world.sink = append_cb;
  self->world.sink_data = self->trace;
  self->interventions = g_ptr_array_copy (other->interventions, NULL, NULL);
  self->n_done = other->n_done;
  self->start = other->start;
  return self;
}

/* Boots a new run as an observed one. Such a run has no trace: sink gets its records, and observer its steps. It can
 * only be stepped, copied, and asked for its inputs and its world. */
void
elector_run_begin_observed (ElectorRun *self, ElectorSink sink, ElectorStepObserver observer, gpointer user_data)
{
  g_return_if_fail (self->interventions == NULL);

  self->interventions = elector_intervention_list (self->last);
  elector_scenario_prepare (self->scenario, &self->world, sink, user_data);
  self->world.observer = observer;
  elector_world_boot (&self->world);
}

/* Whether a run with the interventions up to last would have reached the state that this one is in. */
gboolean
elector_run_leads_to (ElectorRun *self, ElectorIntervention *last)
{
  guint n = elector_intervention_count (last);

  return elector_intervention_count_shared (last, self->last) >= self->n_done
         && (n == self->n_done || elector_intervention_find (last, self->n_done + 1)->fault.time > self->world.time);
}

/* Copies an observed run, which must have just begun or else lead to last. The copy has the same sink and observer, and
 * the interventions up to last. */
ElectorRun *
elector_run_copy_observed (ElectorRun *other, ElectorIntervention *last)
{
  ElectorRun *self = elector_run_new_planned (other->scenario, last);

  elector_world_copy (&self->world, &other->world);
  self->world.sink = other->world.sink;
  self->world.sink_data = other->world.sink_data;
  self->world.observer = other->world.observer;
  self->interventions = elector_intervention_list (last);
  self->n_done = other->n_done;
  return self;
}

/* Returns a new scenario that has the interventions before a place among its faults. Nothing is played. */
ElectorScenario *
elector_run_copy_inputs (ElectorRun *self, const ElectorPlace *place)
{
  g_autoptr (GPtrArray) done =
    elector_intervention_list (elector_intervention_find_before (elector_run_get_last (self), place));
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, self->scenario);
  for (guint i = 0; i < done->len; i++)
    {
      const ElectorIntervention *it = g_ptr_array_index (done, i);

      g_array_append_val (parts.faults, it->fault);
      g_array_index (parts.faults, ElectorFault, parts.faults->len - 1).n_events = it->n_events;
    }
  return elector_scenario_new (&parts);
}

/* Replaces faults by those that have happened up to a place, each with its node, and its end as another fault. */
static void
list_plain_faults (ElectorRun *self, const ElectorPlace *place, GArray *faults)
{
  g_autoptr (ElectorRun) run =
    elector_run_new_planned (self->scenario, elector_intervention_find_before (self->last, place));
  const ElectorWorld *world = elector_run_get_world (run);

  g_array_set_size (faults, 0);
  while (world->n_events < place->n_events && elector_run_step (run, ELECTOR_NEVER))
    if (world->applied.number > faults->len)
      g_array_append_val (faults, world->applied.fault);
}

/* The run up to a place as a scenario: what was done to it is among the faults, and the last one holds it there. */
ElectorScenario *
elector_run_make_scenario (ElectorRun *self, const ElectorPlace *place)
{
  ElectorFault hold = { .time = place->time, .n_events = place->n_events, .kind = ELECTOR_FAULT_HOLD, .on = TRUE };
  g_autoptr (ElectorRun) run = elector_run_new_until (self, place);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, self->scenario);
  g_array_set_size (parts.faults, run->world.next_fault);
  parts.until = place->time;
  for (guint i = 0; i < run->n_done; i++)
    {
      const ElectorIntervention *it = g_ptr_array_index (run->interventions, i);

      g_array_append_val (parts.faults, it->fault);
      g_array_index (parts.faults, ElectorFault, parts.faults->len - 1).n_events = it->n_events;
    }
  /* A fault that waits or lasts would go on after the hold. */
  if (!elector_faults_are_plain ((const ElectorFault *) (gpointer) parts.faults->data, parts.faults->len))
    list_plain_faults (self, place, parts.faults);
  if (!run->world.is_held)
    g_array_append_val (parts.faults, hold);
  return elector_scenario_new (&parts);
}

/* Forgets all that follows from the inputs, to save memory: back to time 0, with another trace, and with everything
 * that was done planned. */
void
elector_run_rewind (ElectorRun *self)
{
  if (self->interventions == NULL || self->source != NULL)
    return;
  elector_world_clear (&self->world);
  memset (&self->world, 0, sizeof self->world);
  g_clear_object (&self->trace);
  g_clear_pointer (&self->interventions, g_ptr_array_unref);
  self->n_done = 0;
  self->unfaithful = FALSE;
}

/* Returns TRUE if the run comes from a recording, and FALSE if it is simulated. */
gboolean
elector_run_is_recorded (ElectorRun *self)
{
  return self->source != NULL;
}

/* An outlook simulates what will become of the leader. */
gboolean
elector_run_has_outlook (ElectorRun *self)
{
  return !elector_run_is_recorded (self) && !elector_scenario_get_config (self->scenario)->protocol->is_leaderless;
}

/* What recorded it, or NULL: it is simulated. Borrowed. */
ElectorRecording *
elector_run_get_recording (ElectorRun *self)
{
  return self->source;
}

/* Returns the recording if it comes from a real cluster, whose trace is partial; otherwise NULL. Borrowed. */
ElectorRecording *
elector_run_get_observation (ElectorRun *self)
{
  return self->source != NULL && elector_trace_is_partial (self->trace) ? self->source : NULL;
}

ElectorScenario *
elector_run_get_scenario (ElectorRun *self)
{
  return self->scenario;
}

ElectorTrace *
elector_run_get_trace (ElectorRun *self)
{
  ensure (self);
  return self->trace;
}

const ElectorWorld *
elector_run_get_world (ElectorRun *self)
{
  ensure (self);
  return &self->world;
}

/* The position at which all nodes have started, and nothing else has happened. */
guint
elector_run_get_start (ElectorRun *self)
{
  ensure (self);
  return self->start;
}

ElectorTime
elector_run_get_time (ElectorRun *self)
{
  ensure (self);
  return self->world.time;
}

ElectorPlace
elector_run_get_place (ElectorRun *self)
{
  ensure (self);
  return (ElectorPlace) { self->world.time, self->world.n_events };
}

static ElectorIntervention *
get_planned (ElectorRun *self)
{
  if (self->world.error != NULL)
    return NULL;
  return self->n_done < self->interventions->len ? g_ptr_array_index (self->interventions, self->n_done) : NULL;
}

/* Before which time nothing happens, or ELECTOR_NEVER. */
ElectorTime
elector_run_get_next_time (ElectorRun *self)
{
  const ElectorIntervention *planned;

  ensure (self);
  if (self->source != NULL && peek_recording (self) != NULL)
    return peek_recording (self)->time;
  planned = get_planned (self);
  return MIN (elector_world_get_next_time (&self->world), planned != NULL ? planned->fault.time : ELECTOR_NEVER);
}

gsize
elector_run_get_memory (ElectorRun *self)
{
  return self->trace != NULL ? elector_trace_get_memory (self->trace) : 0;
}

guint
elector_run_get_n_planned (ElectorRun *self)
{
  return elector_intervention_count (self->last) - self->n_done;
}

/* The error of the step at which the run has stopped, or NULL. Nothing happens after it. Borrowed. */
const GError *
elector_run_get_error (ElectorRun *self)
{
  ensure (self);
  return self->world.error;
}

/* Whether all that was planned and has happened, happened as planned: after as many events, and with an effect. */
gboolean
elector_run_is_faithful (ElectorRun *self)
{
  return !self->unfaithful;
}

/* The last intervention, which may be planned; NULL when there is none. Borrowed. */
ElectorIntervention *
elector_run_get_last (ElectorRun *self)
{
  return self->last;
}

/* Whether an event would be told of up to and including until. */
static gboolean
would_happen (ElectorRun *self, ElectorTime until)
{
  ElectorWorld ahead = { 0 };
  gboolean happens;

  if (elector_world_get_next_time (&self->world) > until)
    return FALSE;
  elector_world_copy (&ahead, &self->world);
  happens = elector_world_step (&ahead, until);
  elector_world_clear (&ahead);
  return happens;
}

/* Lets pass what has come due and is not told of: a timer that was moved, a message for a paused node, a fault that
 * changes nothing. Whatever is done to the world next then finds the same world, however its clock came here. */
static void
settle (ElectorRun *self)
{
  if (!would_happen (self, self->world.time))
    elector_world_step (&self->world, self->world.time);
}

/* Whether it is time for what is planned next: the events that come before it have happened, or do not come. */
static gboolean
is_due (ElectorRun *self, const ElectorIntervention *planned)
{
  if (elector_world_get_next_time (&self->world) > planned->fault.time)
    return TRUE;
  return self->world.n_events >= planned->n_events && !would_happen (self, planned->fault.time - 1);
}

static ElectorNodeId
find_leader (ElectorRun *self, const ElectorFault *fault)
{
  if (fault->node - 1u < self->world.config.n_nodes && elector_status_leads (&self->world.nodes[fault->node - 1].status))
    return fault->node;
  return elector_world_find_roles (&self->world).leader;
}

/* Returns whether it changed anything. */
static gboolean
do_planned (ElectorRun *self, ElectorIntervention *planned)
{
  gboolean happened;

  elector_world_set_time (&self->world, planned->fault.time);
  settle (self);
  if (planned->n_events != ELECTOR_ALL_EVENTS && planned->n_events != self->world.n_events)
    planned->unfit = TRUE;
  planned->n_events = self->world.n_events;
  if (planned->leader == ELECTOR_NO_NODE)
    planned->leader = find_leader (self, &planned->fault);
  self->n_done++;
  happened = elector_world_apply (&self->world, &planned->fault);
  planned->unfit |= !happened && !elector_fault_is_skipped (&planned->fault, &self->world.config);
  self->unfaithful |= planned->unfit;
  return happened;
}

/* Lets happen what comes next up to until, as long as there are interventions to come. Returns FALSE when it has not
 * found anything: what comes next then is the world's own business. */
static gboolean
step_planned (ElectorRun *self, ElectorTime until)
{
  for (ElectorIntervention *planned = get_planned (self); planned != NULL && planned->fault.time <= until;
       planned = get_planned (self))
    {
      if (is_due (self, planned) ? do_planned (self, planned) : elector_world_step (&self->world, planned->fault.time))
        return TRUE;
    }
  return FALSE;
}

/* Lets the next event happen, if it comes at until or before. Returns FALSE when there is none; the clock may have
 * moved on all the same. */
gboolean
elector_run_step (ElectorRun *self, ElectorTime until)
{
  gboolean happened;

  ensure (self);
  if (self->source != NULL)
    return replay_event (self, until);
  happened = step_planned (self, until) || elector_world_step (&self->world, until);
  if (self->trace != NULL)
    elector_trace_advance (self->trace, self->world.time);
  return happened;
}

void
elector_run_advance (ElectorRun *self, ElectorTime until)
{
  ensure (self);
  if (elector_run_is_complete (self))
    return;
  while (self->source != NULL ? replay_event (self, until) : step_planned (self, until))
    ;
  elector_world_run (&self->world, until);
  elector_trace_advance (self->trace, self->world.time);
}

static gboolean
intervene (ElectorRun *self, const ElectorFault *fault, gboolean is_skipped)
{
  ElectorIntervention *last = self->last;
  ElectorFault now = *fault;
  ElectorNodeId leader;
  guint64 n_events;

  ensure (self);
  if (self->source != NULL)
    return FALSE;
  n_events = self->world.n_events;
  settle (self);
  leader = find_leader (self, fault);
  if (!elector_fault_bind (&now, &self->world.config, elector_world_find_roles (&self->world))
      || !(is_skipped || elector_world_apply (&self->world, &now)))
    return FALSE;
  now.time = self->world.time;
  if (now.groups != NULL)
    now.groups = elector_intern (now.groups, self->world.config.n_nodes * sizeof *now.groups);
  self->last = elector_intervention_new (elector_intervention_find (last, self->n_done), &now, n_events);
  self->last->leader = leader;
  elector_intervention_unref (last);
  g_ptr_array_set_size (self->interventions, (int) self->n_done++);
  g_ptr_array_add (self->interventions, self->last);
  elector_trace_advance (self->trace, self->world.time);
  return TRUE;
}

/* Lets the person do something, now: the fault's own time is not looked at. What is still planned is forgotten.
 * Returns FALSE when it changes nothing, like the crash of a node that is down. */
gboolean
elector_run_intervene (ElectorRun *self, const ElectorFault *fault)
{
  return intervene (self, fault, FALSE);
}

/* The same for an action of an earlier run, which is kept as skipped if the algorithm cannot take it. */
gboolean
elector_run_repeat (ElectorRun *self, const ElectorFault *fault)
{
  return intervene (self, fault, elector_fault_is_skipped (fault, elector_scenario_get_config (self->scenario)));
}
