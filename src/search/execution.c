/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/execution.h"

#include "base/units.h"
#include "core/judge-text.h"
#include "core/lease.h"
#include "core/node-ids.h"
#include "core/ticks.h"
#include "script/script-error.h"
#include "script/script.h"
#include "search/guarantees.h"
#include "sim/world-moves.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define BIT ELECTOR_PROPERTY_BIT

/* A race changes the delays at most so often after boot or a fault. */
#define MAX_RACES 48

/* Events between two looks at the clock, unless the program had to compute a step. */
#define EVENTS_PER_POLL 256

char *
elector_execution_format_time (ElectorTime time)
{
  gint64 milliseconds = time / ELECTOR_MSEC;
  g_autofree char *digits =
      g_strdup_printf ("%" G_GINT64_FORMAT ".%03d", milliseconds / 1000, (int) (milliseconds % 1000));
  char *end = digits + strlen (digits);

  while (end[-1] == '0')
    *--end = '\0';
  if (end[-1] == '.')
    end[-1] = '\0';
  return g_strconcat (digits, " s", NULL);
}

static void
stop (ElectorExecution *self, ElectorExecutionStatus status, guint criterion, char *reason)
{
  if (elector_execution_has_ended (self))
    {
      g_free (reason);
      return;
    }
  self->status = status;
  self->criterion = criterion;
  self->reason = reason;
  self->failed_at = self->world.time;
}

void
elector_execution_fail (ElectorExecution *self, guint criterion, char *reason)
{
  if ((self->setup.criteria >> criterion & 1) != 0)
    stop (self, ELECTOR_EXECUTION_VIOLATION, criterion, reason);
  else
    g_free (reason);
}

/* Ends the run without a verdict. Takes ownership of reason. */
static void
stop_at_limit (ElectorExecution *self, ElectorExecutionStatus status, char *reason)
{
  if (self->effort->limit == NULL && !elector_execution_has_ended (self))
    self->effort->limit = g_strdup (reason);
  stop (self, status, ELECTOR_CRITERION_NO_ERROR, reason);
}

/* The world has stopped, and the program cannot run again. If a limit is to blame, that ends the search undecided. */
static void
break_down (ElectorExecution *self)
{
  ElectorScript *script = self->world.config.protocol->script;
  g_autoptr (GError) failure = script != NULL ? elector_script_dup_failure (script) : NULL;

  if (self->plan->excuses_limits && g_error_matches (failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_LIMIT))
    stop_at_limit (self, ELECTOR_EXECUTION_ABORTED, g_strdup (self->world.error->message));
  else
    stop (self, ELECTOR_EXECUTION_BROKEN, ELECTOR_CRITERION_NO_ERROR, g_strdup (self->world.error->message));
}

/* --- Records --- */

static char *
format_exception (const ElectorExecution *self, const ElectorRecord *record)
{
  const ElectorConfig *config = &self->world.config;
  const char *text = config->protocol->get_text (config->protocol, record->a);
  g_autofree char *time = elector_format_seconds (self->world.time);
  guint id = elector_config_get_id (config, record->node);

  if (text == NULL)
    text = _ ("unknown error");
  if (record->b == 0)
    return g_strdup_printf (_ ("At %s, node %u stops with an error: %s"), time, id, text);
  return g_strdup_printf (_ ("At %s, node %u stops with an error in line %u: %s"), time, id, record->b, text);
}

static void
forget_message (ElectorExecution *self, guint32 slot)
{
  ElectorSentMessage *messages = (gpointer) self->in_flight->data;
  guint i = self->in_flight->len - 1;

  while (messages[i].slot != slot)
    i--;
  g_array_remove_index (self->in_flight, i);
}

gboolean
elector_execution_is_part_of_election (const ElectorExecution *self, const ElectorRecord *record)
{
  if (record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DELIVER)
    return (self->world.config.protocol->quiet_messages >> record->detail & 1) == 0;
  return record->kind == ELECTOR_RECORD_ROLE || record->kind == ELECTOR_RECORD_LEADER
         || record->kind == ELECTOR_RECORD_TERM;
}

/* If the plan has a client, only the commit of a write counts. Any program can commit the entry that all begin with. */
static gboolean
is_telling_commit (const ElectorExecution *self, const ElectorRecord *record)
{
  const ElectorSafety *safety = &self->safety;
  guint32 term = 0;

  if (self->plan->write_interval == 0 || safety->nodes == NULL)
    return self->plan->write_interval == 0;
  term = elector_entries_get_term (safety->nodes[record->node - 1].log, record->a);
  return elector_logs_find_write (&safety->logs, record->a, term) != NULL;
}

static guint32
take_record (ElectorRecord *record, gpointer data)
{
  ElectorExecution *self = data;

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_STEP:
    case ELECTOR_RECORD_SET_TIMER:
    case ELECTOR_RECORD_STOP_TIMER:
      /* These are most records, and only the verdict on a lock needs them: it asks whose clocks are in use. */
      if (self->monitor != NULL && elector_protocol_is_lease (self->setup.config.protocol))
        self->plan->monitor->fold (self->monitor, self, record);
      return 1;
    case ELECTOR_RECORD_CONTENT:
    case ELECTOR_RECORD_EXTRA:
      return 1;
    case ELECTOR_RECORD_SEND:
    case ELECTOR_RECORD_DUPLICATE:
      self->load++;
      if (self->in_flight != NULL)
        g_array_append_val (self->in_flight, ((ElectorSentMessage) { .slot = record->a, .origin = self->origin }));
      break;
    case ELECTOR_RECORD_DELIVER:
    case ELECTOR_RECORD_DROP:
      if (self->in_flight != NULL)
        forget_message (self, record->a);
      G_GNUC_FALLTHROUGH;
    case ELECTOR_RECORD_TIMER:
    case ELECTOR_RECORD_FIRE:
      if (self->effort->script != NULL && record->kind != ELECTOR_RECORD_DROP)
        elector_effort_begin_step (self->effort, &self->world, record);
      break;
    case ELECTOR_RECORD_ROLE:
      self->exercised |= record->detail == ELECTOR_ROLE_LEADER ? BIT (SINGLE_LEADER) | BIT (TERM_LEADER) : 0;
      break;
    case ELECTOR_RECORD_VOTE:
      self->exercised |= BIT (TERM_VOTE);
      break;
    case ELECTOR_RECORD_LOG:
      self->exercised |= BIT (LOG_MATCHING);
      break;
    case ELECTOR_RECORD_COMMIT:
      if (is_telling_commit (self, record))
        self->exercised |= BIT (COMMIT_MAJORITY) | BIT (LEADER_COMPLETENESS);
      break;
    case ELECTOR_RECORD_ACCEPT:
      self->exercised |= BIT (WRITES);
      break;
    case ELECTOR_RECORD_ANSWER:
      /* Before a write is accepted, hardly any answer can be wrong. */
      if (self->safety.history.newest > 0)
        self->exercised |= BIT (LINEARIZABLE) & self->setup.criteria;
      break;
    case ELECTOR_RECORD_ERROR:
      if (record->detail != 0 && self->plan->excuses_limits)
        stop_at_limit (self, ELECTOR_EXECUTION_LIMITED, format_exception (self, record));
      else
        stop (self, ELECTOR_EXECUTION_EXCEPTION, ELECTOR_CRITERION_NO_ERROR, format_exception (self, record));
      break;
    default:
      break;
    }
  self->was_visible |= record->kind != ELECTOR_RECORD_FIRE && elector_effect_is_visible (record);
  if (self->safety.nodes != NULL)
    elector_safety_fold (&self->safety, record);
  if (self->monitor != NULL ? self->plan->monitor->fold (self->monitor, self, record)
                            : elector_execution_is_part_of_election (self, record))
    self->actor = record->node;
  return 1;
}

/* --- Inspection --- */

void
elector_execution_fail_with_finding (ElectorExecution *self, ElectorProperty property, ElectorFinding finding)
{
  gboolean had_ended = elector_execution_has_ended (self);
  g_autofree char *time = elector_format_seconds (finding.time);
  g_autofree char *words = elector_finding_format_words (&finding, property, &self->world.config);
  g_autofree char *evidence = elector_finding_format_evidence (&finding, property, &self->world.config);
  /* Translators: a time, what is violated, and the evidence: "At 1.3 s: Two leaders in term 2 (nodes 1 and 3)." */
  char *reason = g_strdup_printf (_ ("At %s: %s (%s)."), time, words, evidence);

  elector_execution_fail (self, property, reason);
  if (!had_ended)
    self->failed_at = finding.time;
}

static void
report_invariant (ElectorExecution *self, ElectorProperty property)
{
  const ElectorWitness *witness = &self->safety.violations[property];
  ElectorFinding finding = {
    .verdict = ELECTOR_VERDICT_BROKEN, .node = witness->node, .peer = witness->peer, .a = witness->a, .b = witness->b
  };

  finding.time = self->world.time;
  elector_execution_fail_with_finding (self, property, finding);
}

static void
inspect (ElectorExecution *self)
{
  guint32 violated = 0;

  if (self->world.error != NULL)
    break_down (self);
  if (elector_execution_has_ended (self))
    return;
  if (self->safety.unchecked != 0 && elector_safety_check (&self->safety))
    violated = self->safety.violated & self->setup.criteria & self->plan->invariants;
  if (self->safety.logs.is_unknown)
    self->exercised &= ~(ELECTOR_LOG_PROPERTIES | BIT (WRITES));
  if (self->safety.has_hidden_write)
    self->exercised &= ~BIT (WRITES);
  if (violated != 0)
    report_invariant (self, (ElectorProperty) g_bit_nth_lsf (violated, -1));
  else if (self->monitor != NULL)
    self->plan->monitor->inspect (self->monitor, self);
  if (!self->was_calm && self->monitor != NULL && self->plan->monitor->is_calm != NULL)
    self->was_calm = self->plan->monitor->is_calm (self->monitor);
}

static void
check_load (ElectorExecution *self)
{
  guint limit = ELECTOR_MAX_LOAD * self->world.config.n_nodes * self->world.config.n_nodes;
  g_autofree char *time = NULL;

  if (self->world.time / ELECTOR_SEC != self->second)
    {
      self->second = self->world.time / ELECTOR_SEC;
      self->load = 0;
    }
  if (++self->load <= limit)
    return;
  time = elector_format_seconds (self->world.time);
  stop (self, ELECTOR_EXECUTION_FLOOD, ELECTOR_CRITERION_NO_FLOOD,
        g_strdup_printf (_ ("At %s, the nodes exceed the limit of %u messages and steps in one second; look for "
                            "messages that multiply, or a timer that restarts without delay."),
                         time, limit));
}

/* n_new_steps is the count before the event. */
static void
end_event (ElectorExecution *self, gint64 n_new_steps)
{
  ElectorWork *spent = &self->effort->spent;

  elector_effort_end_step (self->effort, &self->world);
  inspect (self);
  if ((++spent->n_events % EVENTS_PER_POLL == 0 || spent->n_new_steps != n_new_steps)
      && elector_effort_poll (self->effort))
    stop (self, ELECTOR_EXECUTION_ABORTED, 0, NULL);
}

/* --- Life cycle --- */

ElectorExecution *
elector_execution_new (const ElectorPlan *plan, const ElectorSetup *setup, ElectorEffort *effort,
                       ElectorExecutionFlags flags)
{
  ElectorExecution *self = g_new0 (ElectorExecution, 1);

  self->plan = plan;
  self->setup = *setup;
  self->effort = effort;
  self->is_replay = (flags & ELECTOR_EXECUTION_IS_REPLAY) != 0;
  self->within = plan->within > 0 ? plan->within : elector_config_get_settle_time (&setup->config);
  self->watch = plan->watch > 0 ? plan->watch : self->within;
  self->exercised = ELECTOR_CRITERION_BIT (NO_ERROR) | ELECTOR_CRITERION_BIT (NO_FLOOD);
  if ((flags & ELECTOR_EXECUTION_KEEPS_FAULTS) != 0)
    self->faults = g_array_new (FALSE, FALSE, sizeof (ElectorFault));
  if ((flags & ELECTOR_EXECUTION_LISTS_MESSAGES) != 0)
    self->in_flight = g_array_sized_new (FALSE, FALSE, sizeof (ElectorSentMessage), 64);
  if ((setup->criteria & plan->invariants) != 0 || (flags & ELECTOR_EXECUTION_FOLLOWS_LOGS) != 0)
    elector_safety_init (&self->safety, &setup->config);
  self->safety.counts_term_zero = plan->demands_terms;
  if ((setup->criteria & plan->monitored) != 0)
    self->monitor = plan->monitor->begin (self);
  elector_world_init (&self->world, &setup->config, &setup->network, setup->seed, take_record, self);
  elector_world_boot (&self->world);
  inspect (self);
  return self;
}

ElectorExecution *
elector_execution_fork (const ElectorExecution *other)
{
  ElectorExecution *self = g_memdup2 (other, sizeof *other);

  self->faults = other->faults != NULL ? g_array_copy (other->faults) : NULL;
  self->in_flight = other->in_flight != NULL ? g_array_copy (other->in_flight) : NULL;
  self->reason = g_strdup (other->reason);
  self->monitor = other->monitor != NULL ? other->plan->monitor->copy (other->monitor) : NULL;
  self->safety = (ElectorSafety) { 0 };
  if (other->safety.nodes != NULL)
    elector_safety_copy (&self->safety, &other->safety);
  elector_world_copy (&self->world, &other->world);
  self->world.sink = take_record;
  self->world.sink_data = self;
  return self;
}

void
elector_execution_free (ElectorExecution *self)
{
  self->effort->exercised |= self->exercised;
  self->effort->has_hidden_write |= self->safety.has_hidden_write && (self->setup.criteria & BIT (WRITES)) != 0;
  elector_world_clear (&self->world);
  elector_safety_clear (&self->safety);
  if (self->monitor != NULL)
    self->plan->monitor->free (self->monitor);
  g_clear_pointer (&self->faults, g_array_unref);
  g_clear_pointer (&self->in_flight, g_array_unref);
  g_free (self->reason);
  g_free (self);
}

/* A flood may never leave its microsecond, so its run is held where the execution has stopped. */
ElectorScenario *
elector_execution_make_scenario (const ElectorExecution *self, const char *title, const char *description)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, self->setup.config.protocol, self->setup.config.n_nodes);
  parts.title = g_strdup (title);
  parts.description = g_strdup (description);
  parts.config = self->setup.config;
  parts.network = self->setup.network;
  parts.seed = self->setup.seed;
  parts.until = self->world.time;
  g_array_append_vals (parts.faults, self->faults->data, self->faults->len);
  if (self->status == ELECTOR_EXECUTION_FLOOD)
    {
      ElectorFault hold = {
        .time = self->world.time, .n_events = self->world.n_events, .kind = ELECTOR_FAULT_HOLD, .on = TRUE
      };

      g_array_append_val (parts.faults, hold);
    }
  return elector_scenario_new (&parts);
}

/* --- Time --- */

void
elector_execution_race (ElectorExecution *self, guint64 seed)
{
  elector_rng_seed (&self->race_rng, seed, 0);
  self->races = TRUE;
  self->n_races_left = MAX_RACES;
}

void
elector_execution_reseed_nodes (ElectorExecution *self, guint64 seed)
{
  for (guint node = 1; node <= self->setup.config.n_nodes; node++)
    {
      gpointer state = elector_world_get_state (&self->world, (ElectorNodeId) node);

      /* A state begins with its generator. */
      elector_rng_seed (state, seed, node);
      if (self->setup.config.protocol->script != NULL)
        elector_script_restart_seeds (state);
    }
}

/* A fault comes before all events of its microsecond, so this one waits for the next. */
static void
race (ElectorExecution *self, ElectorTime until)
{
  ElectorRange range = self->plan->network.delay;
  ElectorTime delay = elector_rng_below (&self->race_rng, 2) == 0 ? range.low : range.high;
  ElectorFault fault = { .time = self->world.time + 1, .kind = ELECTOR_FAULT_DELAY, .delay = { delay, delay } };

  if (self->has_unusual_delays || fault.time > MIN (until, elector_world_get_next_time (&self->world)))
    return;
  elector_world_set_time (&self->world, fault.time);
  if (!elector_world_apply (&self->world, &fault))
    return;
  self->n_races_left--;
  if (self->faults != NULL)
    g_array_append_val (self->faults, fault);
}

static gboolean note_fault (ElectorExecution *self, const ElectorFault *fault, gint64 n_new_steps);

static gboolean
run_event (ElectorExecution *self, ElectorTime until)
{
  gint64 n_new_steps = self->effort->spent.n_new_steps;
  guint64 n_applied = 0;

  if (self->n_races_left > 0 && self->actor != ELECTOR_NO_NODE)
    race (self, until);
  self->actor = ELECTOR_NO_NODE;
  n_applied = self->world.applied.number;
  if (!elector_world_step (&self->world, until))
    return FALSE;
  if (self->world.applied.number != n_applied)
    note_fault (self, &self->world.applied.fault, n_new_steps);
  else
    end_event (self, n_new_steps);
  check_load (self);
  return TRUE;
}

gboolean
elector_execution_step (ElectorExecution *self, ElectorTime until)
{
  ElectorTime deadline = elector_execution_get_deadline (self);

  if (elector_execution_has_ended (self))
    return FALSE;
  /* On hold, nothing happens by itself, so no deadline passes. Otherwise the shrinker could drop the end of a walk, and
   * be left with a run in which every program is late. */
  if (!self->is_settled && deadline <= until && !self->world.is_held)
    {
      if (run_event (self, deadline))
        return !elector_execution_has_ended (self);
      elector_world_set_time (&self->world, deadline);
      self->is_settled = TRUE;
      inspect (self);
    }
  return !elector_execution_has_ended (self) && run_event (self, until) && !elector_execution_has_ended (self);
}

void
elector_execution_run (ElectorExecution *self, ElectorTime until)
{
  while (elector_execution_step (self, until))
    continue;
}

void
elector_execution_run_to (ElectorExecution *self, ElectorTime until)
{
  elector_execution_run (self, until);
  if (elector_execution_has_ended (self))
    return;
  elector_world_set_time (&self->world, until);
  inspect (self);
}

gboolean
elector_execution_await_calm (ElectorExecution *self, ElectorTime until)
{
  while (!self->was_calm && elector_execution_step (self, until))
    continue;
  return self->was_calm;
}

void
elector_execution_finish (ElectorExecution *self, ElectorTime watch)
{
  elector_execution_run_to (self, elector_execution_get_deadline (self) + watch);
}

/* --- Faults --- */

static gboolean
is_usual_delay (const ElectorExecution *self, const ElectorFault *fault)
{
  return fault->delay.low >= self->plan->network.delay.low && fault->delay.high <= self->plan->network.delay.high;
}

gboolean
elector_execution_is_disturbed_by (const ElectorExecution *self, const ElectorFault *fault)
{
  if (fault->kind != ELECTOR_FAULT_DELAY)
    return !elector_fault_kind_is_request (fault->kind);
  return fault->time > 0
         && (fault->node != ELECTOR_NO_NODE || self->has_unusual_delays || !is_usual_delay (self, fault));
}

/* Whether reads need not be linearizable after a fault. An early election is an early timeout too. */
static gboolean
excuses_reads (const ElectorExecution *self, const ElectorFault *fault)
{
  const ElectorProtocol *protocol = self->setup.config.protocol;
  gboolean is_early = fault->kind == ELECTOR_FAULT_FIRE || fault->kind == ELECTOR_FAULT_CAMPAIGN;

  return !elector_tolerance_covers (protocol->read_tolerance, elector_plan_classify_fault (self->plan, fault))
         || (is_early && !elector_protocol_reads_without_time (protocol));
}

/* Counts a fault that has just been applied. */
static gboolean
note_fault (ElectorExecution *self, const ElectorFault *fault, gint64 n_new_steps)
{
  if (self->faults != NULL)
    g_array_append_vals (self->faults, fault, 1);
  self->is_unclaimed |=
      !elector_tolerance_covers (self->plan->tolerance, elector_plan_classify_fault (self->plan, fault));
  if ((self->setup.criteria & BIT (LINEARIZABLE)) != 0 && excuses_reads (self, fault))
    self->setup.criteria &= ~BIT (LINEARIZABLE);
  self->has_unusual_delays |= fault->kind == ELECTOR_FAULT_DELAY && !is_usual_delay (self, fault);
  if (elector_execution_is_disturbed_by (self, fault))
    {
      self->n_races_left = self->races ? MAX_RACES : 0;
      if (self->monitor != NULL && self->plan->monitor->note_fault != NULL)
        self->plan->monitor->note_fault (self->monitor, self, fault);
      self->fault = *fault;
      self->n_faults++;
      self->is_settled = self->was_calm = FALSE;
    }
  end_event (self, n_new_steps);
  return TRUE;
}

void
elector_execution_approach (ElectorExecution *self, const ElectorFault *fault)
{
  elector_execution_run (self, fault->time - 1);
  while (self->world.n_events < fault->n_events && elector_execution_step (self, fault->time))
    continue;
  if (!elector_execution_has_ended (self))
    elector_world_set_time (&self->world, fault->time);
}

gboolean
elector_execution_inject (ElectorExecution *self, const ElectorFault *fault)
{
  gint64 n_new_steps = 0;

  elector_execution_approach (self, fault);
  n_new_steps = self->effort->spent.n_new_steps;
  self->was_visible = FALSE;
  return !elector_execution_has_ended (self) && elector_world_apply (&self->world, fault)
         && note_fault (self, fault, n_new_steps);
}

static void
note_missed (const ElectorExecution *self, const ElectorFault *fault, GPtrArray *missed)
{
  g_autofree char *time = elector_format_duration (fault->time);
  g_autofree char *action = elector_fault_format (fault, &self->world.config);
  g_autofree char *text = g_strjoin (" ", time, action, NULL);

  if (missed != NULL && !elector_execution_has_ended (self)
      && !g_ptr_array_find_with_equal_func (missed, text, g_str_equal, NULL))
    g_ptr_array_add (missed, g_steal_pointer (&text));
}

/* Injects the faults of a sorted list up to a time. A fault that waits for a role is given up with the deadline. Adds
 * the text of those that do not strike to missed, which may be NULL. */
void
elector_execution_inject_all (ElectorExecution *self, const ElectorFault *faults, guint n_faults, ElectorTime until,
                              GPtrArray *missed)
{
  if (elector_faults_are_plain (faults, n_faults))
    {
      for (guint i = 0; i < n_faults; i++)
        if (faults[i].time > until || !elector_execution_inject (self, &faults[i]))
          note_missed (self, &faults[i], missed);
      return;
    }
  elector_world_schedule (&self->world, faults, n_faults);
  while (elector_world_expects_faults (&self->world, n_faults, until))
    {
      ElectorTime next = elector_world_get_next_fault_time (&self->world);

      if (next == ELECTOR_NEVER)
        next = until != ELECTOR_NEVER ? until : elector_execution_get_deadline (self);
      if (!elector_execution_step (self, MIN (next, until))
          && (elector_execution_has_ended (self) || next >= until || next == elector_execution_get_deadline (self)))
        break;
    }
  for (guint i = 0; i < n_faults; i++)
    if (!elector_world_has_struck (&self->world, i))
      note_missed (self, &faults[i], missed);
  elector_world_schedule (&self->world, NULL, 0);
}

gboolean
elector_execution_move_message (ElectorExecution *self, ElectorFault fault, guint32 slot)
{
  const ElectorMessage *message = &self->world.flights[slot].message;
  gint64 n_new_steps = self->effort->spent.n_new_steps;

  if (elector_execution_has_ended (self))
    return FALSE;
  fault.time = self->world.time;
  if (self->faults != NULL)
    {
      guint ordinal = elector_world_get_ordinal (&self->world, slot);

      fault.node = message->from;
      fault.peer = message->to;
      fault.one_way = TRUE;
      fault.word = self->world.config.protocol->messages.ids[message->type];
      fault.ordinal = ordinal > 1 ? ordinal : 0;
    }
  return elector_world_apply_to_slot (&self->world, &fault, slot) && note_fault (self, &fault, n_new_steps);
}

gboolean
elector_execution_fire (ElectorExecution *self, ElectorNodeId node, guint timer)
{
  ElectorFault fault = { .time = self->world.time,
                         .kind = ELECTOR_FAULT_FIRE,
                         .node = node,
                         .word = self->world.config.protocol->timers.ids[timer] };
  gint64 n_new_steps = self->effort->spent.n_new_steps;

  self->was_visible = FALSE;
  return !elector_execution_has_ended (self) && elector_world_fire (&self->world, node, timer)
         && note_fault (self, &fault, n_new_steps);
}

guint
elector_execution_tick (ElectorExecution *self, ElectorNodeId node, guint timer)
{
  gsize size = self->world.state_size - sizeof (ElectorRng);
  const guint8 *state = (const guint8 *) elector_world_get_state (&self->world, node) + sizeof (ElectorRng);
  g_autofree guint8 *before = g_memdup2 (state, size);
  const ElectorEffects *effects = &self->world.effects;
  guint max_ticks = self->plan->max_ticks > 0 ? self->plan->max_ticks : ELECTOR_MAX_SILENT_TICKS;
  guint n_ticks = 0;

  while (n_ticks < max_ticks && elector_execution_fire (self, node, timer))
    {
      n_ticks++;
      if (self->was_visible
          || (effects->seed_line == 0 && effects->clock_line == 0 && memcmp (before, state, size) == 0))
        break;
      memcpy (before, state, size);
    }
  return n_ticks;
}
