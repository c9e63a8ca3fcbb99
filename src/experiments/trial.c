/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One run of an experiment. */

#include "base/error.h"
#include "core/given.h"
#include "core/needs.h"
#include "core/node-text.h"
#include "experiments/experiment.h"
#include "run/elector-run.h"
#include "run/scenario-preset.h"
#include "script/script.h"
#include "trace/outages.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

/* How long a system goes on after an election, so that what is left of it has died away. */
#define REST (3 * ELECTOR_SEC)

/* How long the run goes on that shows a value, so that one sees what came of it. */
#define EPILOGUE (2 * ELECTOR_SEC)

/* After so many events somebody who wants to cancel is listened to. */
#define EVENTS_BETWEEN_LOOKS 1024

/* A world that counts. It keeps no trace: an experiment makes very many runs. */
typedef struct
{
  const ElectorSetting *setting;
  GCancellable *cancellable;
  ElectorTime limit; /* how long a leader is waited for */
  ElectorWorld world;
  ElectorStatus *nodes;         /* by id */
  guint n_leaders;              /* how many of them lead */
  ElectorTime leaderless_since; /* valid while n_leaders is 0 */
  ElectorOutageWatch watch;     /* zeros until something needs it */
  ElectorWatchNews happened;    /* at its last update */
  ElectorNodeId led;            /* see ELECTOR_NOTE_LED */
  ElectorNodeId struck;         /* the leader that has been replaced, or 0 */
  GArray *notes;                /* borrowed, or NULL */
  ElectorCircumstances circumstances; /* of the measured time */
  gboolean news;                /* a node is not what it was */
  guint n_events;
  guint max_events;    /* or 0 */
  ElectorNodeId last_leader; /* before there was none */
  guint n_changes;     /* elections won by a node that was not the only leader before */
  ElectorCounts counts; /* what only a trace tells is not in it */
  ElectorCounts before; /* what had been counted when counting began */
} Trial;

/* Finds a node for which it holds, or 0. */
typedef ElectorNodeId (*Condition) (const Trial *self);

static void
note_status (Trial *self, const ElectorRecord *record)
{
  ElectorStatus *node = &self->nodes[record->node];
  guint before = self->n_leaders;

  self->n_leaders -= elector_status_leads (node);
  self->news |= elector_status_fold (node, record);
  self->n_leaders += elector_status_leads (node);
  if (before == 0 && self->n_leaders > 0)
    self->counts.leaderless += record->time - self->leaderless_since;
  else if (before > 0 && self->n_leaders == 0)
    self->leaderless_since = record->time;
  if (record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER)
    {
      self->counts.leader_changes++;
      self->n_changes += record->node != self->last_leader || before > 0;
    }
  if (before > 0 && self->n_leaders == 0)
    self->last_leader = record->node;
  elector_outage_watch_fold (&self->watch, record);
}

static guint32
count_record (ElectorRecord *record, gpointer user_data)
{
  Trial *self = user_data;
  const ElectorProtocol *protocol = self->world.config.protocol;

  if (record->kind == ELECTOR_RECORD_SEND)
    {
      self->counts.messages[record->detail]++;
      self->counts.election_messages += (protocol->quiet_messages >> record->detail & 1) == 0;
    }
  else if (record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_SET_TIMER) /* frequent, and no status */
    elector_outage_watch_fold (&self->watch, record);
  else if (record->kind != ELECTOR_RECORD_STEP)
    note_status (self, record);
  else if (protocol->steps[record->code].starts_election)
    {
      self->counts.elections++;
      self->counts.split_votes += elector_status_start_election (&self->nodes[record->node]);
    }
  return 0;
}

static ElectorCounts
read_counts (const Trial *self)
{
  ElectorCounts counts = self->counts;

  if (self->n_leaders == 0)
    counts.leaderless += self->world.time - self->leaderless_since;
  return counts;
}

static void
add_note (const Trial *self, ElectorNoteKind kind, guint index)
{
  guint note = ELECTOR_NOTE (kind, index);

  if (self->notes != NULL)
    g_array_append_val (self->notes, note);
}

/* Adds a note for each bit. */
static void
add_notes (const Trial *self, ElectorNoteKind kind, guint bits)
{
  for (guint i = 0; bits >> i != 0; i++)
    if ((bits >> i & 1) != 0)
      add_note (self, kind, i);
}

/* A built-in algorithm may announce its leader with a routine message, as Raft does, so its copies count those too. */
static guint64
list_skipped (const Trial *self)
{
  const ElectorProtocol *protocol = self->world.config.protocol;
  const ElectorProtocol *base = protocol->script != NULL ? elector_script_get_base (protocol->script) : NULL;
  guint64 skipped = self->setting->skips_routine ? protocol->quiet_messages : 0;

  for (guint i = 0; base != NULL && base->script == NULL && i < protocol->messages.length; i++)
    if (elector_protocol_find_message (base, protocol->messages.ids[i]) >= 0)
      skipped &= ~(G_GUINT64_CONSTANT (1) << i);
  return skipped;
}

/* Adds what was counted since counting began, without messages that only pass the time if skips_quiet. */
static void
add_count (const Trial *self, gboolean skips_quiet, ElectorTrial *trial)
{
  guint64 skipped = skips_quiet ? self->world.config.protocol->quiet_messages : list_skipped (self);
  ElectorCounts counts = read_counts (self);
  gint64 value = 0;

  elector_counts_subtract (&counts, &self->before);
  for (guint i = 0; i < ELECTOR_MAX_MESSAGE_TYPES; i++)
    {
      if ((skipped >> i & 1) != 0)
        counts.messages[i] = 0;
      trial->by_type[i] += counts.messages[i];
    }
  /* What can be unknown is refused before the run, or read from a trace. */
  if (elector_counts_get (&counts, self->setting->quantity, ELECTOR_ALL_PARTS, &value, NULL))
    trial->value += value;
}

/* --- Conditions --- */

/* The leader that all live nodes follow, unless it is the one that was replaced; or 0. */
static ElectorNodeId
find_agreed (const Trial *self)
{
  ElectorTopology topology = elector_world_get_topology (&self->world);
  ElectorNodeId agreed = elector_topology_find_agreed (&topology);

  return agreed != self->struck ? agreed : ELECTOR_NO_NODE;
}

/* The leader with the lowest id, or 0. */
static ElectorNodeId
find_leading (const Trial *self)
{
  ElectorTopology topology = elector_world_get_topology (&self->world);

  return self->n_leaders > 0 ? elector_topology_find_first_leader (&topology) : ELECTOR_NO_NODE;
}

/* A node that has heard of a leader other than itself, or 0. A controller does not count: it knows first. */
static ElectorNodeId
find_hearer (const Trial *self)
{
  gboolean appoints = elector_config_has_controller (&self->world.config);

  for (guint i = appoints ? ELECTOR_CONTROLLER + 1 : 1; self->n_leaders > 0 && i <= self->world.config.n_nodes; i++)
    if (self->nodes[i].leader != i && self->nodes[i].leader != self->struck
        && elector_status_leads (&self->nodes[self->nodes[i].leader]))
      return (ElectorNodeId) i;
  return ELECTOR_NO_NODE;
}

/* The node that leads once the watched leader's failure is over, or 0. */
static ElectorNodeId
find_successor (const Trial *self)
{
  return self->watch.failed == ELECTOR_NEVER ? self->watch.leader : ELECTOR_NO_NODE;
}

static ElectorNodeId
find_leader (const Trial *self)
{
  ElectorNodeId agreed = find_agreed (self);

  return agreed != ELECTOR_NO_NODE ? agreed : find_leading (self);
}

/* When an experiment has what it waits for; what is only counted is counted until all agree. */
static const Condition conditions[] = {
  [ELECTOR_WAIT_NONE] = find_agreed,
  [ELECTOR_WAIT_LEADER] = find_successor,
  [ELECTOR_WAIT_HEARD] = find_hearer,
  [ELECTOR_WAIT_AGREED] = find_agreed,
};

/* --- Running --- */

static void
add_outage (Trial *self)
{
  elector_circumstances_add (&self->circumstances, elector_outage_watch_describe_outage (&self->watch, &self->world));
}

/* For a time from start until now, which began with these bits of ElectorCause. */
static void
set_circumstances (Trial *self, ElectorTime start, guint causes)
{
  self->circumstances = (ElectorCircumstances) { causes, elector_world_list_uncertainties (&self->world, start) };
}

static G_GNUC_NO_INLINE void
look (Trial *self)
{
  self->happened = elector_outage_watch_look (&self->watch, &self->world);
  if ((self->happened & ELECTOR_WATCH_OUTAGE_ENDED) != 0)
    {
      self->counts.outage += self->watch.outage.high - self->watch.outage.low;
      add_outage (self);
    }
  if (self->watch.outage.high == 0)
    self->led = self->watch.leader;
}

static gboolean
is_stopped (const Trial *self)
{
  return g_cancellable_is_cancelled (self->cancellable) || (self->max_events > 0 && self->n_events >= self->max_events);
}

/* Like elector_world_step(). Returns FALSE, too, when it was canceled or has had its events. */
static gboolean
step (Trial *self, ElectorTime until)
{
  if (!elector_world_step (&self->world, until))
    return FALSE;
  if (G_UNLIKELY (self->watch.is_dirty))
    look (self);
  return ++self->n_events % EVENTS_BETWEEN_LOOKS != 0 || !is_stopped (self);
}

/* Lets everything happen up to and including until. */
static void
run_to (Trial *self, ElectorTime until)
{
  while (step (self, until))
    ;
  elector_world_set_time (&self->world, until);
}

/* Runs on until a condition holds, at most until a time. Returns for whom it does, or 0. */
static ElectorNodeId
run_until (Trial *self, Condition condition, ElectorTime until)
{
  ElectorNodeId found = condition (self);

  self->news = FALSE;
  while (found == ELECTOR_NO_NODE && step (self, until))
    if (self->news)
      {
        self->news = FALSE;
        found = condition (self);
      }
  if (found == ELECTOR_NO_NODE)
    elector_world_set_time (&self->world, until);
  return found;
}

/* Does something to a node before anything else that happens in that microsecond, as a fault of a scenario does. */
static void
apply (Trial *self, ElectorTime time, ElectorFaultKind kind, ElectorNodeId node, ElectorTrial *trial)
{
  ElectorFault *fault = &trial->faults[trial->n_faults++];

  *fault = (ElectorFault) { .time = time, .kind = kind, .node = node };
  elector_world_set_time (&self->world, time);
  elector_world_apply (&self->world, fault);
  look (self);
}

/* Returns FALSE when there is none in time. */
static gboolean
crash_leader (Trial *self, guint64 seed, ElectorTrial *trial)
{
  const ElectorSetting *setting = self->setting;
  ElectorTime time, last = setting->crash.high + self->limit;
  ElectorNodeId leader;
  ElectorRng rng;

  elector_rng_seed (&rng, seed, self->world.config.n_nodes + 1);
  time = elector_rng_range (&rng, setting->crash);
  run_to (self, time - 1);
  while ((leader = find_leader (self)) == ELECTOR_NO_NODE)
    {
      if (run_until (self, find_leader, last) == ELECTOR_NO_NODE)
        return FALSE;
      time = self->world.time + 1;
      run_to (self, time - 1);
    }
  if (self->watch.kinds == 0)
    elector_outage_watch_init (&self->watch, &self->world);
  if (elector_status_leads (&self->nodes[self->watch.leader])) /* and not a stale leader beside it */
    leader = self->watch.leader;
  apply (self, time, ELECTOR_FAULT_CRASH, leader, trial);
  return TRUE;
}

/* What an election costs begins when the last heartbeats have arrived, and ends when nothing more comes of it. */
static gboolean
counts_messages (const ElectorSetting *setting)
{
  return setting->quantity->wait == ELECTOR_WAIT_NONE
         && setting->quantity->offset <= G_STRUCT_OFFSET (ElectorCounts, election_messages);
}

static gboolean
is_still_down (const Trial *self, guint node)
{
  const ElectorGiven *given = self->world.config.given;

  return given != NULL && given->nodes[node - 1].is_down && !elector_status_is_up (&self->nodes[node]);
}

/* Counts from a time on. Then somebody may be told to start an election. */
static void
start_election (Trial *self, ElectorTime time, ElectorTrial *trial)
{
  guint n = self->world.config.n_nodes, starter = n;
  ElectorNodeId down = trial->faults[0].node; /* or 0 */

  run_to (self, time - 1);
  self->before = read_counts (self);
  if (self->setting->starter == ELECTOR_STARTER_TIMEOUT || n < 2)
    return;
  if (self->setting->starter == ELECTOR_STARTER_LOWEST)
    for (starter = 1; starter < n && (starter == down || is_still_down (self, starter));)
      starter++;
  else
    while (starter > 1 && (starter == down || is_still_down (self, starter)))
      starter--;
  apply (self, time, ELECTOR_FAULT_CAMPAIGN, (ElectorNodeId) starter, trial);
}

/* Runs on from an election until the quantity's end point. Returns whether that comes in time. */
static gboolean
await_end_point (Trial *self, ElectorTime until)
{
  self->watch.kinds = 0; /* Nothing asks the watch any more. */
  return run_until (self, conditions[self->setting->quantity->wait], until) != ELECTOR_NO_NODE;
}

static void
run_crash (Trial *self, guint64 seed, ElectorTrial *trial)
{
  const ElectorQuantity *quantity = self->setting->quantity;
  ElectorTime crash;

  if (!crash_leader (self, seed, trial))
    {
      trial->late = TRUE;
      trial->value = quantity->wait != ELECTOR_WAIT_NONE ? self->limit : 0;
      return;
    }
  crash = self->world.time;
  self->before = read_counts (self);
  if (self->setting->starter != ELECTOR_STARTER_TIMEOUT || counts_messages (self->setting))
    start_election (self, crash + self->world.network.config.delay.high + 1, trial);
  trial->late = run_until (self, find_successor, crash + self->limit) == ELECTOR_NO_NODE
                || !await_end_point (self, crash + self->limit);
  if (quantity->wait != ELECTOR_WAIT_NONE)
    {
      trial->value = self->world.time - crash;
      set_circumstances (self, crash, 1u << ELECTOR_CAUSE_LEADER_LOST);
      return;
    }
  add_count (self, FALSE, trial);
  if (!counts_messages (self->setting))
    return;
  self->before = read_counts (self); /* what still comes of it */
  run_to (self, self->world.time + REST);
  add_count (self, TRUE, trial);
}

/* Whether a fault may cost the leader its role without a failure, as one cut link or a forced election does. */
static gboolean
may_depose (const ElectorFault *fault)
{
  return elector_fault_harms_leader (fault) || fault->kind == ELECTOR_FAULT_CAMPAIGN
         || fault->kind == ELECTOR_FAULT_TRANSFER || fault->kind == ELECTOR_FAULT_FIRE;
}

/* Measures the first replacement of the leader once the fault at this place of the scenario's list has struck. A failover
 * is due to the fault with which it began. Any other change is due to the last fault that may depose the leader and did
 * not make it fail; without one, it does not count. */
static void
run_replacement (Trial *self, guint index, ElectorTrial *trial)
{
  const ElectorWorld *world = &self->world;
  ElectorTime end = world->faults[world->n_faults - 1].time + self->limit;
  ElectorTime start = ELECTOR_NEVER, suspected = ELECTOR_NEVER;
  guint culprit = index, suspect = index, causes = 0;
  gboolean has_struck = FALSE;

  trial->late = TRUE;
  elector_outage_watch_init (&self->watch, world);
  while (start == ELECTOR_NEVER)
    {
      guint64 n_applied = world->applied.number;
      guint fault;

      if (self->watch.leader != ELECTOR_NO_NODE)
        self->struck = self->watch.leader;
      self->happened = 0;
      trial->value = self->limit + !has_struck; /* see elector_results_count_unstruck() */
      if (!step (self, end))
        {
          elector_world_set_time (&self->world, end);
          if (has_struck && elector_outage_watch_is_down (&self->watch))
            add_note (self, ELECTOR_NOTE_DOWN, 0);
          self->circumstances = (ElectorCircumstances) { 0 };
          if (elector_outage_watch_is_down (&self->watch))
            add_outage (self);
          return;
        }
      fault = world->applied.number != n_applied ? world->applied.index : ELECTOR_NOT_LISTED;
      has_struck |= fault == index;
      if (fault != ELECTOR_NOT_LISTED)
        end = MAX (end, world->time + self->limit);
      if ((self->happened & ELECTOR_WATCH_LEADER_FAILED) != 0)
        culprit = fault != ELECTOR_NOT_LISTED ? fault : suspect;
      else if (has_struck && fault != ELECTOR_NOT_LISTED && may_depose (&world->faults[fault]))
        {
          suspect = fault;
          suspected = world->time;
        }
      if (has_struck && (self->happened & ELECTOR_WATCH_FAILED_OVER) != 0)
        {
          start = world->time - self->watch.failover;
          causes = self->watch.failure_causes;
        }
      else if (self->watch.leader != ELECTOR_NO_NODE && self->watch.leader != self->struck)
        {
          culprit = suspect;
          start = suspected;
          causes = self->watch.outage.low >= start ? self->watch.outage_causes : 0;
        }
    }
  trial->value = self->limit;
  set_circumstances (self, start, causes);
  if (world->time > start + self->limit)
    return;
  add_note (self, ELECTOR_NOTE_REPLACED, culprit);
  trial->late = !await_end_point (self, start + self->limit);
  trial->value = world->time - start;
  set_circumstances (self, start, causes);
}

/* Nobody crashes; somebody is asked for an election in a settled system. */
static void
run_asked (Trial *self, ElectorTrial *trial)
{
  ElectorTime settle_time = MAX (elector_config_get_settle_time (&self->world.config), REST);

  run_until (self, find_agreed, self->limit);
  start_election (self, MAX (self->setting->crash.low, self->world.time + settle_time), trial);
  run_to (self, self->world.time + settle_time);
  add_count (self, TRUE, trial);
  trial->late = find_agreed (self) == ELECTOR_NO_NODE;
}

/* --- Whole runs --- */

/* Whether its values are the times of a product. Only such values are unknown, or bounds. */
gboolean
elector_setting_times_product (const ElectorSetting *self)
{
  return self->quantity->unit == ELECTOR_UNIT_TIME && elector_scenario_get_preset (self->scenario)->preset != NULL;
}

static void
run_whole (Trial *self, guint64 seed, ElectorTrial *trial)
{
  ElectorWait wait = self->setting->quantity->wait;
  ElectorTime until = elector_scenario_get_until (self->setting->scenario);
  gboolean is_outage = (self->setting->quantity->flags & ELECTOR_QUANTITY_OUTAGE) != 0;

  if (wait != ELECTOR_WAIT_NONE)
    {
      trial->late = run_until (self, conditions[wait], self->limit) == ELECTOR_NO_NODE;
      trial->value = self->world.time;
      set_circumstances (self, 0, 0);
      return;
    }
  if (is_outage || elector_setting_times_product (self->setting))
    elector_outage_watch_init (&self->watch, &self->world);
  if (self->setting->crashes)
    crash_leader (self, seed, trial);
  if (until == ELECTOR_NEVER)
    until = ELECTOR_EXPERIMENT_UNTIL;
  run_to (self, MAX (until, self->world.time));
  trial->late = is_outage && (elector_outage_watch_is_down (&self->watch) || !self->watch.has_worked);
  if (trial->late)
    self->counts.outage += self->world.time - self->watch.outage.low;
  if (elector_outage_watch_is_down (&self->watch))
    add_outage (self);
  if (!is_outage)
    elector_circumstances_add (&self->circumstances, elector_outage_watch_describe_boot (&self->watch, &self->world));
  if (is_outage && self->led != ELECTOR_NO_NODE)
    add_note (self, ELECTOR_NOTE_LED, self->led);
  add_count (self, FALSE, trial);
}

/* Adds what the experiment did to the run to what the scenario does. It comes first in its microsecond. */
static ElectorScenarioParts
write_parts (const ElectorSetting *setting, guint64 seed, const ElectorTrial *trial)
{
  ElectorScenarioParts parts = { 0 };

  elector_scenario_parts_copy (&parts, setting->scenario);
  parts.seed = seed;
  if (setting->follows_leader && parts.leader != ELECTOR_NO_NODE)
    elector_scenario_parts_follow_leader (&parts);
  g_array_prepend_vals (parts.faults, trial->faults, trial->n_faults);
  return parts;
}

static ElectorScenario *
get_scenario (const ElectorSetting *setting, guint64 seed)
{
  ElectorScenarioParts parts;

  if (!setting->follows_leader)
    return g_object_ref (setting->scenario);
  parts = write_parts (setting, seed, &(ElectorTrial) { 0 });
  return elector_scenario_new (&parts);
}

/* Whether a run must keep a trace to measure a quantity. */
gboolean
elector_experiment_needs_trace (const ElectorQuantity *quantity)
{
  return (quantity->flags & (ELECTOR_QUANTITY_BY_PROPERTY | ELECTOR_QUANTITY_WRITES)) != 0;
}

/* What is known from a trace: only here one is kept. */
static gboolean
read_trace (const ElectorSetting *setting, guint64 seed, ElectorTrial *trial)
{
  ElectorScenarioParts parts = write_parts (setting, seed, trial);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new (&parts);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorState *end;
  ElectorCounts counts;

  elector_run_advance (run, trial->end);
  end = elector_trace_get_end (elector_run_get_trace (run));
  elector_counts_read (&counts, end);
  return elector_counts_get (&counts, setting->quantity, ELECTOR_ALL_PARTS, &trial->value, &trial->error);
}

/* Makes one run. The same seed gives the same one. Returns FALSE when it was canceled, a step failed, or the value is
 * unknown; trial then has no value. Appends each ELECTOR_NOTE() to notes, which may be NULL. */
gboolean
elector_setting_run (const ElectorSetting *self, guint64 seed, ElectorTrial *trial, GArray *notes,
                     GCancellable *cancellable)
{
  const ElectorConfig *config = elector_scenario_get_config (self->scenario);
  Trial state = { .setting = self, .cancellable = cancellable, .notes = notes,
                  .limit = elector_experiment_get_limit (config) };
  g_autoptr (ElectorScenario) scenario = get_scenario (self, seed);
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  memset (trial, 0, sizeof *trial);
  state.nodes = g_new0 (ElectorStatus, config->n_nodes + 1);
  elector_world_init (&state.world, config, elector_scenario_get_network (self->scenario), seed, count_record, &state);
  state.world.is_strict = TRUE; /* A program's error must not be measured as a crash. */
  elector_world_boot (&state.world);
  elector_world_schedule (&state.world, faults, n_faults);
  if (elector_setting_awaits_replacement (self))
    run_replacement (&state, elector_scenario_find_leader_fault (scenario), trial);
  else if (!self->crashes && self->starter != ELECTOR_STARTER_TIMEOUT)
    run_asked (&state, trial);
  else if (self->crashes && (self->quantity->flags & ELECTOR_QUANTITY_WHOLE) == 0)
    run_crash (&state, seed, trial);
  else
    run_whole (&state, seed, trial);
  for (guint i = 0; i < n_faults; i++)
    if (!elector_world_has_struck (&state.world, i))
      add_note (&state, ELECTOR_NOTE_MISSED, i);
  if (elector_setting_times_product (self))
    {
      add_notes (&state, ELECTOR_NOTE_UNCERTAIN, state.circumstances.uncertainties);
      add_notes (&state, ELECTOR_NOTE_CAUSE, state.circumstances.causes);
    }
  trial->end = state.world.time;
  trial->error = g_steal_pointer (&state.world.error);
  g_free (state.nodes);
  elector_world_clear (&state.world);
  if (trial->error != NULL || g_cancellable_is_cancelled (cancellable))
    return FALSE;
  return !elector_experiment_needs_trace (self->quantity) || read_trace (self, seed, trial);
}

/* The run that this seed gives, as a scenario that shows it: what the experiment did is a fault in it. */
ElectorScenario *
elector_setting_write_scenario (const ElectorSetting *self, guint64 seed)
{
  ElectorScenarioParts parts;
  ElectorTrial trial;

  elector_setting_run (self, seed, &trial, NULL, NULL);
  g_clear_error (&trial.error); /* the scenario shows it */
  parts = write_parts (self, seed, &trial);
  g_free (parts.title);
  g_free (parts.description);
  g_free (parts.tag);
  parts.tag = g_strdup ("experiment");
  /* Translators: a curve of an experiment, and the seed of one of its runs */
  parts.title = g_strdup_printf (_("%s, seed %" PRIu64), self->x_text != NULL ? self->name : self->series, seed);
  parts.description = g_strdup (_(self->quantity->name));
  parts.until = trial.end + EPILOGUE;
  return elector_scenario_new (&parts);
}

/* --- Runs without a crash --- */

/* A cluster that keeps electing gets no more than so many quiet periods to settle. */
#define SETTLING_PERIODS 4

/* The first election can have sequels: its messages are still in flight, and a node with a higher priority takes over
 * one timeout later. So the cluster has settled only after one and a half timeouts without an election. */
static void
settle (Trial *self)
{
  ElectorTime period = elector_config_get_leader_timeout (&self->world.config) * 3 / 2;
  gint64 before = -1;

  for (guint i = 0; i < SETTLING_PERIODS && !is_stopped (self) && before < self->counts.elections + self->n_changes; i++)
    {
      before = self->counts.elections + self->n_changes;
      run_to (self, self->world.time + period);
    }
}

static void
count_calm (Trial *self, ElectorTime span, ElectorCalmRuns *runs)
{
  ElectorTime start = self->world.time;
  ElectorTime first = 0;

  runs->reports_elections |= self->counts.elections > 0;
  self->counts = (ElectorCounts) { 0 };
  self->n_changes = 0;
  while (step (self, start + span))
    if (first == 0 && self->counts.elections + self->n_changes > 0)
      first = self->world.time;
  /* The latest one is the least likely to be a sequel of the first election. */
  if (first > runs->first_time)
    {
      runs->first_time = first;
      runs->first_run = runs->n_runs;
    }
  runs->time += is_stopped (self) ? self->world.time - start : span;
  /* An election that began before the counting counts too if it changes the leader. */
  runs->elections += MAX (self->counts.elections, self->n_changes);
  runs->changes += self->n_changes;
  for (guint i = 0; i < ELECTOR_MAX_MESSAGE_TYPES; i++)
    runs->messages += self->counts.messages[i];
}

/* Adds the run with the next seed. It counts for span, or until all runs together have had max_events. Counting begins
 * when the cluster has settled after its first election. Errors: G_IO_ERROR_CANCELLED, and that of a failed step. */
void
elector_calm_runs_add (ElectorCalmRuns *self, ElectorScenario *scenario, ElectorTime span, guint max_events,
                       GCancellable *cancellable, GError **error)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autofree ElectorStatus *nodes = g_new0 (ElectorStatus, config->n_nodes + 1);
  Trial state = { .cancellable = cancellable, .nodes = nodes, .n_events = self->n_events, .max_events = max_events };
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  elector_world_init (&state.world, config, elector_scenario_get_network (scenario),
                      elector_scenario_get_seed (scenario) + self->n_runs, count_record, &state);
  state.world.is_strict = TRUE;
  elector_world_schedule (&state.world, faults, n_faults);
  elector_world_boot (&state.world);
  if (run_until (&state, find_agreed, elector_experiment_get_limit (config)) == ELECTOR_NO_NODE)
    self->n_unagreed += !is_stopped (&state);
  else
    {
      settle (&state);
      if (!is_stopped (&state))
        count_calm (&state, span, self);
    }
  self->reports_elections |= state.counts.elections > 0;
  self->n_events = state.n_events;
  self->n_runs++;
  if (!g_cancellable_set_error_if_cancelled (cancellable, error) && state.world.error != NULL)
    g_propagate_error (error, g_steal_pointer (&state.world.error));
  elector_world_clear (&state.world);
}
