/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Turns a counterexample into an ordinary run.
 *
 * In this run nothing happens by itself: the scenario has one fault for each step of the counterexample. So messages
 * that the network lost because too many were under way need no fault: they never arrive. A world is run alongside,
 * because a fault must say which message it means where several look alike. */

#include "explorer.h"

#include "sim/world.h"

#include <string.h>

#define STEP_TIME ELECTOR_EXPLORER_STEP_TIME

typedef struct
{
  const ElectorSearch *search;
  ElectorScenarioParts *parts;
  ElectorWorld world;
  ElectorTime time; /* of the step */
} Replay;

/* Goes to where the search begins. */
static void
set_up (Replay *self)
{
  self->time = elector_search_get_begin (self->search);
  if (self->search->start != NULL)
    {
      elector_scenario_parts_copy (self->parts, self->search->start);
      elector_scenario_parts_end (self->parts, self->time);
      elector_scenario_begin (self->search->start, &self->world, NULL, NULL);
      elector_world_run (&self->world, self->time++); /* a fault comes before everything else at its time */
      return;
    }
  elector_scenario_parts_init (self->parts, self->search->config.protocol, self->search->config.n_nodes);
  self->parts->config = self->search->config;
  elector_world_init (&self->world, &self->parts->config, &self->parts->network, self->parts->seed, NULL, NULL);
  elector_world_boot (&self->world);
}

/* Applies a fault to the world, and adds it to the scenario. */
static void
apply (Replay *self, ElectorFault fault)
{
  gboolean happened;

  if (self->world.error != NULL) /* the run ends with a step that fails */
    return;
  fault.time = self->time;
  elector_world_set_time (&self->world, self->time);
  happened = elector_world_apply (&self->world, &fault);
  g_assert (happened);
  g_array_append_val (self->parts->faults, fault);
}

static gboolean
is_same (const ElectorMessage *one, const ElectorMessage *other)
{
  return one->type == other->type && one->flags == other->flags && one->from == other->from && one->to == other->to
         && memcmp (one->values, other->values, sizeof one->values) == 0;
}

/* Applies a fault to a message that says the same as this one. */
static void
apply_to_message (Replay *self, ElectorFaultKind kind, const ElectorMessage *message)
{
  guint slot = 0, ordinal;

  if (self->world.error != NULL)
    return;
  while (self->world.flights[slot].order == 0 || !is_same (&self->world.flights[slot].message, message))
    {
      slot++;
      g_assert (slot < self->world.n_flights);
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
  apply (self, fault);
}

/* Returns a scenario in which exactly the steps of the counterexample happen, one every ELECTOR_EXPLORER_STEP_TIME, or
 * NULL when neither a violation nor a failing step was found. Its title is the verdict. */
ElectorScenario *
elector_explorer_make_scenario (ElectorExplorer *self)
{
  ElectorScenarioParts parts = { 0 };
  Replay replay = { .search = elector_explorer_get_search (self), .parts = &parts };
  const GArray *moves = elector_explorer_get_finding (self)->moves;
  ElectorSearchProgress progress;

  elector_explorer_get_progress (self, &progress);
  if (progress.outcome != ELECTOR_OUTCOME_FOUND && progress.outcome != ELECTOR_OUTCOME_FAILED)
    return NULL;
  set_up (&replay);
  if (!replay.world.is_held)
    apply (&replay, (ElectorFault) { .kind = ELECTOR_FAULT_HOLD, .on = TRUE });
  g_free (parts.title);
  g_free (parts.description);
  parts.title = elector_explorer_format_verdict (self);
  if (g_str_has_suffix (parts.title, "."))
    parts.title[strlen (parts.title) - 1] = '\0';
  parts.description = elector_search_format_bounds (replay.search);
  if (!replay.search->fencing != !replay.world.client.fencing)
    apply (&replay, (ElectorFault) { .kind = ELECTOR_FAULT_FENCING, .on = !replay.world.client.fencing });
  for (guint i = 0; i < moves->len; i++)
    {
      replay.time = elector_search_get_begin (replay.search) + (i + 1) * STEP_TIME;
      make_move (&replay, &g_array_index (moves, ElectorMove, i));
    }
  parts.until = replay.time + STEP_TIME;
  elector_world_clear (&replay.world);
  return elector_scenario_new (&parts);
}
