/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns a counterexample into an ordinary run.
 *
 * The run is on hold until its last step: the scenario has one fault for each step of the counterexample. So messages
 * that the network lost because too many were under way need no fault. Then the run is released, and goes on normally.
 * A world is run alongside, because a fault must say which message it means where several look alike. */

#include "explorer-model.h"

#include "core/node-ids.h"
#include "core/ticks.h"
#include "run/elector-run.h"
#include "script/script.h"
#include "sim/world.h"

#include <string.h>

#define STEP_TIME ELECTOR_EXPLORER_STEP_TIME

/* How long a run goes on after its release, unless it has to show that a violation persists. */
#define AFTERMATH (3 * ELECTOR_SEC)

typedef struct
{
  const ElectorSearch *search;
  ElectorScenarioParts *parts;
  ElectorWorld world;
  ElectorTime time; /* of the step */
  gboolean has_diverged; /* a move was not possible; only a program that takes a seed can cause that */
} Replay;

static void
diverge (Replay *self)
{
  g_assert (elector_protocol_takes_seed (self->search->config.protocol));
  self->has_diverged = TRUE;
}

/* Goes to where the search begins. The messages must be those of the model, so the world omits what only reads need. The
 * scenario has the same events with it. */
static void
set_up (Replay *self)
{
  gboolean omits_reads = self->search->config.protocol->has_reads;

  self->time = elector_search_get_begin (self->search);
  if (self->search->start != NULL)
    {
      elector_scenario_parts_copy (self->parts, self->search->start);
      elector_scenario_parts_end (self->parts, self->time);
      elector_scenario_begin (self->search->start, &self->world, NULL, NULL);
      self->world.config.omits_reads = omits_reads;
      elector_world_run (&self->world, self->time++); /* a fault comes before everything else at its time */
      return;
    }
  elector_scenario_parts_init (self->parts, self->search->config.protocol, self->search->config.n_nodes);
  self->parts->config = self->search->config;
  self->parts->network.order = ELECTOR_LINKS_UNORDERED; /* like the model's, whatever a program declares */
  if (elector_protocol_takes_seed (self->search->config.protocol))
    self->parts->config.rules |= 1u << ELECTOR_SCRIPT_RULE_SAME_SEED;
  elector_world_init (&self->world, &self->parts->config, &self->parts->network, self->parts->seed, NULL, NULL);
  elector_world_boot (&self->world);
  self->world.config.omits_reads = omits_reads;
}

/* Applies a fault to the world, and adds it to the scenario. */
static void
apply (Replay *self, ElectorFault fault)
{
  if (self->world.error != NULL || self->has_diverged) /* the run ends with a step that fails */
    return;
  fault.time = self->time;
  elector_world_set_time (&self->world, self->time);
  if (elector_world_apply (&self->world, &fault))
    g_array_append_val (self->parts->faults, fault);
  else
    diverge (self);
}

static gboolean
is_same (const ElectorMessage *one, const ElectorMessage *other)
{
  return one->type == other->type && one->flags == other->flags && one->from == other->from && one->to == other->to
         && memcmp (one->values, other->values, sizeof one->values) == 0
         && memcmp (one->extra, other->extra, sizeof one->extra) == 0;
}

/* Applies a fault to a message that says the same as this one. */
static void
apply_to_message (Replay *self, ElectorFaultKind kind, const ElectorMessage *message)
{
  guint slot = 0, ordinal;

  if (self->world.error != NULL)
    return;
  while (slot < self->world.n_flights
         && (self->world.flights[slot].order == 0 || self->world.flights[slot].doomed == 1 + ELECTOR_DROP_CUT
             || !is_same (&self->world.flights[slot].message, message)))
    slot++;
  if (slot == self->world.n_flights)
    {
      diverge (self);
      return;
    }
  ordinal = elector_world_get_ordinal (&self->world, slot);
  apply (self, (ElectorFault) { .kind = kind,
                                .node = message->from,
                                .peer = message->to,
                                .one_way = TRUE,
                                .word = self->search->config.protocol->messages.ids[message->type],
                                .ordinal = ordinal > 1 ? ordinal : 0 });
}

static void
partition (Replay *self, guint group)
{
  g_autoptr (GString) text = g_string_new ("partition");
  ElectorFault fault;
  gboolean is_valid;

  for (guint side = 2; side-- > 0;)
    for (guint i = 0, n = 0; i < self->search->config.n_nodes; i++)
      if ((group >> i & 1) == side)
        g_string_append_printf (text, "%c%u", n++ > 0 ? ',' : side == 1 ? ' ' : '|',
                                elector_config_get_id (&self->search->config, i + 1));
  is_valid = elector_fault_parse (&fault, text->str, &self->search->config, NULL);
  g_assert (is_valid);
  apply (self, fault);
}

static void
make_move (Replay *self, const ElectorMove *move)
{
  static const ElectorFaultKind kinds[ELECTOR_N_MOVES] = {
    [ELECTOR_MOVE_DELIVER] = ELECTOR_FAULT_MESSAGE_DELIVER, [ELECTOR_MOVE_MISS] = ELECTOR_FAULT_MESSAGE_DELIVER,
    [ELECTOR_MOVE_LOSE] = ELECTOR_FAULT_MESSAGE_DROP,       [ELECTOR_MOVE_DUPLICATE] = ELECTOR_FAULT_MESSAGE_DUPLICATE,
    [ELECTOR_MOVE_TIMER] = ELECTOR_FAULT_FIRE,              [ELECTOR_MOVE_CRASH] = ELECTOR_FAULT_CRASH,
    [ELECTOR_MOVE_RECOVER] = ELECTOR_FAULT_RECOVER,         [ELECTOR_MOVE_WRITE] = ELECTOR_FAULT_WRITE,
    [ELECTOR_MOVE_CUT] = ELECTOR_FAULT_CUT,
  };
  ElectorFault fault = { .kind = kinds[move->kind], .node = move->node, .peer = move->peer, .one_way = TRUE };

  if (move->kind == ELECTOR_MOVE_PARTITION)
    partition (self, move->group);
  if (move->kind == ELECTOR_MOVE_HEAL)
    apply (self, (ElectorFault) { .kind = ELECTOR_FAULT_HEAL });
  if (move->node == ELECTOR_NO_NODE)
    return;
  if (elector_world_get_condition (&self->world, move->node) == ELECTOR_CONDITION_PAUSED)
    apply (self, (ElectorFault) { .kind = ELECTOR_FAULT_RESUME, .node = move->node });
  if (move->message.from != ELECTOR_NO_NODE)
    apply_to_message (self, fault.kind, &move->message);
  if (move->kind == ELECTOR_MOVE_DUPLICATE) /* the copy is due later, so this delivers the original */
    apply_to_message (self, ELECTOR_FAULT_MESSAGE_DELIVER, &move->message);
  if (move->message.from != ELECTOR_NO_NODE)
    return;
  if (move->kind == ELECTOR_MOVE_TIMER)
    fault.word = self->search->config.protocol->timers.ids[move->timer];
  for (guint i = 0; i <= move->n_silent_ticks; i++)
    apply (self, fault);
}

/* Fires a timer until a tick is not silent, and returns the number of silent ones. */
static guint
count_silent_ticks (Replay *self, const ElectorMove *move)
{
  ElectorMove tick = *move;
  guint64 timers = 0;
  guint n = 0;

  for (guint i = 0; i < self->search->config.protocol->timers.length; i++)
    timers |= (guint64) (self->world.nodes[move->node - 1].deadlines[i] != ELECTOR_NEVER) << i;
  tick.n_silent_ticks = 0;
  for (make_move (self, &tick); n + 1 < ELECTOR_MAX_SILENT_TICKS && !self->has_diverged; make_move (self, &tick), n++)
    if (!elector_model_is_silent_tick (&self->world.effects, move->timer, timers))
      break;
  return n;
}

/* Drops the messages that an asynchronous network has lost on the way to a state with none in flight. */
static void
drop_lost_messages (Replay *self)
{
  for (guint slot = 0; slot < self->world.n_flights; slot++)
    while (self->world.flights[slot].order != 0 && !self->world.flights[slot].doomed && !self->has_diverged)
      {
        ElectorMessage message = self->world.flights[slot].message;

        apply_to_message (self, ELECTOR_FAULT_MESSAGE_DROP, &message);
      }
}

/* Returns the time at which all running timers have expired, and at least the time of the step. */
static ElectorTime
find_last_deadline (const Replay *self)
{
  ElectorTime last = self->time;

  for (guint i = 0; i < self->search->config.n_nodes; i++)
    for (guint timer = 0; timer < self->search->config.protocol->timers.length; timer++)
      if (self->world.nodes[i].deadlines[timer] != ELECTOR_NEVER)
        last = MAX (last, self->world.nodes[i].deadlines[timer]);
  return last;
}

/* Returns the scenario with a release at a time, after which it goes on for a duration. */
static ElectorScenario *
release (ElectorScenario *held, ElectorTime time, ElectorTime duration)
{
  ElectorFault fault = { .time = time, .kind = ELECTOR_FAULT_HOLD, .on = FALSE };
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, held);
  g_array_append_val (parts.faults, fault);
  parts.until = time + duration;
  return elector_scenario_new (&parts);
}

/* Whether the monitor sees a property fail from a time to the end of the scenario. */
static gboolean
persists (ElectorScenario *scenario, ElectorProperty property, ElectorTime since)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorJudge *judge;

  elector_run_advance (run, elector_scenario_get_until (scenario));
  judge = &elector_trace_get_end (elector_run_get_trace (run))->judge;
  return judge->findings[property].verdict != ELECTOR_VERDICT_HOLDS && judge->failing[property] <= since;
}

/* Ends the replay with its release. Steps take longer here than in lockstep, which pulls timers apart that expire
 * together there. If that ends a violation that should persist, the release waits until they have all expired. */
static ElectorScenario *
finish (Replay *self, const ElectorSearchFinding *finding)
{
  gboolean is_liveness
    = finding->broken == ELECTOR_PROPERTY_AGREEMENT || finding->broken == ELECTOR_PROPERTY_AVAILABILITY;
  gboolean is_lasting = finding->how == ELECTOR_BREAK_NO_WAY
                        || (finding->broken == ELECTOR_PROPERTY_AVAILABILITY && finding->how == ELECTOR_BREAK_AT_ONCE);
  g_autoptr (ElectorScenario) held = NULL, prompt = NULL, late = NULL;

  self->time += STEP_TIME;
  self->parts->until = self->time;
  if (self->world.error != NULL)
    return elector_scenario_new (self->parts);
  if (self->search->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS && (is_liveness || self->search->at_rest))
    drop_lost_messages (self);
  held = elector_scenario_new (self->parts);
  prompt = release (held, self->time, is_lasting ? ELECTOR_EXPLORER_FOREVER : AFTERMATH);
  if (finding->how != ELECTOR_BREAK_NO_WAY || persists (prompt, finding->broken, self->time))
    return g_steal_pointer (&prompt);
  late = release (held, find_last_deadline (self), ELECTOR_EXPLORER_FOREVER);
  return persists (late, finding->broken, self->time) ? g_steal_pointer (&late) : g_steal_pointer (&prompt);
}

/* Goes to where the first move comes. */
static void
begin (Replay *self)
{
  set_up (self);
  if (!self->world.is_held)
    apply (self, (ElectorFault) { .kind = ELECTOR_FAULT_HOLD, .on = TRUE });
  if (!self->search->fencing != !self->world.client.fencing)
    apply (self, (ElectorFault) { .kind = ELECTOR_FAULT_FENCING, .on = !self->world.client.fencing });
}

/* Whether a run of a program can make the moves of a finding, and then violates its safety property. This
 * corrects the numbers of ticks, which a fingerprint need not determine. */
gboolean
elector_counterexample_confirm (const ElectorSearch *search, ElectorSearchFinding *finding)
{
  ElectorScenarioParts parts = { 0 };
  Replay replay = { .search = search, .parts = &parts };
  g_autoptr (ElectorScenario) scenario = NULL;
  gboolean is_complete;

  begin (&replay);
  for (guint i = 0; i < finding->moves->len; i++)
    {
      ElectorMove *move = &g_array_index (finding->moves, ElectorMove, i);

      replay.time = elector_search_get_begin (search) + (i + 1) * STEP_TIME;
      if (move->kind == ELECTOR_MOVE_TIMER && search->merges_ticks)
        move->n_silent_ticks = count_silent_ticks (&replay, move);
      else
        make_move (&replay, move);
    }
  is_complete = !replay.has_diverged && replay.world.error == NULL;
  parts.until = replay.time + STEP_TIME;
  scenario = elector_scenario_new (&parts);
  elector_world_clear (&replay.world);
  return is_complete
         && ((ELECTOR_SAFETY_PROPERTIES >> finding->broken & 1) == 0 || persists (scenario, finding->broken, ELECTOR_NEVER));
}

/* Returns the time of the last step in a scenario from elector_explorer_make_scenario(). */
ElectorTime
elector_counterexample_get_last_step (ElectorScenario *scenario)
{
  guint n;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n);

  if (n == 0 || faults[n - 1].kind != ELECTOR_FAULT_HOLD || faults[n - 1].on)
    return elector_scenario_get_until (scenario) - STEP_TIME;
  for (ElectorTime released = faults[n - 1].time; n > 0; n--)
    if (faults[n - 1].time < released)
      return faults[n - 1].time;
  return 0;
}

/* Returns a scenario in which exactly the steps of the counterexample happen, one every ELECTOR_EXPLORER_STEP_TIME, and
 * which then goes on normally; or NULL when neither a violation nor a failing step was found. Its title is the
 * verdict. */
ElectorScenario *
elector_explorer_make_scenario (ElectorExplorer *self)
{
  ElectorScenarioParts parts = { 0 };
  Replay replay = { .search = elector_explorer_get_search (self), .parts = &parts };
  const GArray *moves = elector_explorer_get_finding (self)->moves;
  ElectorSearchProgress progress;
  ElectorScenario *scenario;

  elector_explorer_get_progress (self, &progress);
  if (progress.outcome != ELECTOR_OUTCOME_FOUND && progress.outcome != ELECTOR_OUTCOME_FAILED)
    return NULL;
  begin (&replay);
  g_free (parts.title);
  g_free (parts.description);
  parts.title = elector_explorer_format_verdict (self);
  if (g_str_has_suffix (parts.title, "."))
    parts.title[strlen (parts.title) - 1] = '\0';
  parts.description = elector_search_format_bounds (replay.search);
  for (guint i = 0; i < moves->len; i++)
    {
      replay.time = elector_search_get_begin (replay.search) + (i + 1) * STEP_TIME;
      make_move (&replay, &g_array_index (moves, ElectorMove, i));
    }
  scenario = finish (&replay, elector_explorer_get_finding (self));
  elector_world_clear (&replay.world);
  return scenario;
}
