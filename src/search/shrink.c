/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/shrink.h"

#include "base/intern.h"
#include "core/node-ids.h"
#include "script/script.h"
#include "search/faults.h"
#include "sim/world-moves.h"

static const ElectorWork allowance = { 1500000, 12000 };

/* Nearly every step of a stateful program is new. */
#define STATEFUL_FACTOR 6

/* Pairs of faults are tried only in runs up to this length. */
#define MAX_FAULTS_FOR_PAIRS 40

/* How often a program that exits is started again. */
#define MAX_RESTARTS 40

/* A fault, described so that it means the same when others are removed. */
typedef struct
{
  ElectorFault fault;
  guint32 id;        /* from 1 */
  guint32 origin;    /* of its message: the id of the last action before it was sent */
  gboolean is_ticks; /* It stands for silent ticks and the one that ends them. */
  gboolean is_leader_timeout;
} Action;

typedef struct
{
  ElectorExecution *best;
  GArray *actions; /* those of best */
  ElectorWork limit;
  guint n_restarts;
} Shrinker;

static Action *
get_action (GArray *actions, guint index)
{
  return &g_array_index (actions, Action, index);
}

static ElectorExecution *
begin_execution (const ElectorExecution *like, const ElectorSetup *setup)
{
  return elector_execution_new (like->plan, setup, like->effort,
                                ELECTOR_EXECUTION_KEEPS_FAULTS | ELECTOR_EXECUTION_LISTS_MESSAGES
                                    | ELECTOR_EXECUTION_IS_REPLAY);
}

static guint32
find_origin (const ElectorExecution *execution, guint32 slot)
{
  for (guint i = 0; i < execution->in_flight->len; i++)
    if (g_array_index (execution->in_flight, ElectorSentMessage, i).slot == slot)
      return g_array_index (execution->in_flight, ElectorSentMessage, i).origin;
  return 0;
}

/* Replays a failure, to learn where its messages come from and which of its ticks belong together. */
static GArray *
describe (const ElectorExecution *failure)
{
  g_autoptr (ElectorExecution) execution = begin_execution (failure, &failure->setup);
  GArray *actions = g_array_new (FALSE, FALSE, sizeof (Action));
  gboolean was_silent = FALSE;

  for (guint i = 0; i < failure->faults->len; i++)
    {
      Action action = { .fault = g_array_index (failure->faults, ElectorFault, i), .id = actions->len + 1 };
      Action *last = actions->len > 0 ? get_action (actions, actions->len - 1) : NULL;
      gboolean goes_on = was_silent && last != NULL && action.fault.kind == ELECTOR_FAULT_FIRE
                         && action.fault.node == last->fault.node && g_str_equal (action.fault.word, last->fault.word)
                         && action.fault.time == last->fault.time;

      elector_execution_approach (execution, &action.fault);
      action.is_leader_timeout = elector_faults_is_leader_timeout (execution, &action.fault);
      if (elector_fault_kind_names_message (action.fault.kind))
        action.origin = find_origin (execution, elector_world_find_flight (&execution->world, &action.fault));
      if (goes_on)
        last->is_ticks = TRUE;
      else
        g_array_append_val (actions, action);
      execution->origin = actions->len;
      elector_execution_inject (execution, &action.fault);
      was_silent = action.fault.kind == ELECTOR_FAULT_FIRE && !execution->was_visible;
    }
  return actions;
}

/* Finds the message of an action: the one with its origin, or else the newest of its type on its link. */
static guint32
find_message (const ElectorExecution *execution, const Action *action)
{
  const ElectorWorld *world = &execution->world;
  int type = elector_words_find (&world->config.protocol->messages, action->fault.word);
  guint32 named = elector_world_find_flight (world, &action->fault);
  guint32 found = G_MAXUINT32;

  if (named != G_MAXUINT32 && find_origin (execution, named) == action->origin)
    return named;
  for (guint i = 0; i < execution->in_flight->len; i++)
    {
      const ElectorSentMessage *sent = &g_array_index (execution->in_flight, ElectorSentMessage, i);
      const ElectorMessage *message = &world->flights[sent->slot].message;

      if (message->from != action->fault.node || message->to != action->fault.peer || message->type != type)
        continue;
      found = sent->slot;
      if (sent->origin == action->origin)
        break;
    }
  return found;
}

static void
perform (ElectorExecution *execution, const Action *action)
{
  const ElectorFault *fault = &action->fault;

  elector_execution_approach (execution, fault);
  execution->origin = action->id;
  if (elector_fault_kind_names_message (fault->kind))
    {
      guint32 slot = find_message (execution, action);

      if (slot != G_MAXUINT32)
        elector_execution_move_message (execution, *fault, slot);
    }
  else if (action->is_ticks)
    elector_execution_tick (execution, fault->node,
                            (guint) elector_fault_find_timer (execution->world.config.protocol, fault->word));
  else if (action->is_leader_timeout || !elector_faults_is_leader_timeout (execution, fault))
    elector_execution_inject (execution, fault);
}

/* Whether the plan covers a schedule. One of single faults says nothing about faults in quick succession. */
static gboolean
is_covered (const Shrinker *self, GArray *actions)
{
  guint32 schedules = self->best->plan->schedules;
  gboolean may_overlap =
      schedules == 0 || (schedules & (1U << ELECTOR_SCHEDULE_DOUBLE | 1U << ELECTOR_SCHEDULE_RANDOM)) != 0;
  ElectorTime previous = 0;

  /* Unlike a leader, a correct answer is owed at any time. */
  if (self->best->criterion == ELECTOR_PROPERTY_LINEARIZABLE)
    return TRUE;
  for (guint i = 0; i < actions->len; i++)
    {
      const ElectorFault *fault = &get_action (actions, i)->fault;

      if (!elector_execution_is_disturbed_by (self->best, fault))
        continue;
      if (fault->time < previous + (may_overlap ? 0 : self->best->within))
        return FALSE;
      previous = fault->time;
    }
  return TRUE;
}

/* Returns whether the program can run, which may take a restart. One that hangs would cost its timeout every time. */
static gboolean
revive (Shrinker *self)
{
  ElectorScript *script = self->best->setup.config.protocol->script;
  g_autoptr (GError) error = script != NULL ? elector_script_dup_failure (script) : NULL;

  if (error == NULL)
    return TRUE;
  if (!g_error_matches (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED) || self->n_restarts == MAX_RESTARTS)
    return FALSE;
  self->n_restarts++;
  elector_script_clear_failure (script);
  return TRUE;
}

/* Runs a variant for as long as it is likely to fail like the best run. */
static void
watch (ElectorExecution *execution, const ElectorExecution *best)
{
  ElectorTime watched = MAX (best->world.time - elector_execution_get_deadline (best), 0);
  ElectorTime until = elector_execution_get_deadline (execution)
                      + MAX (watched, MIN (execution->watch, watched + execution->within / 3));

  if (execution->monitor == NULL)
    until = MIN (until, MAX (best->world.time, execution->fault.time + best->world.time - best->fault.time)
                            + execution->within / 3);
  if (execution->monitor == NULL || best->was_calm || !elector_execution_await_calm (execution, until))
    elector_execution_run_to (execution, until);
}

/* Keeps a variant if it still violates the criterion. Takes over actions. */
static gboolean
attempt (Shrinker *self, const ElectorSetup *setup, GArray *actions)
{
  const ElectorExecution *best = self->best;
  g_autoptr (GArray) owned = actions;
  g_autoptr (ElectorExecution) execution = NULL;

  if (!elector_effort_is_below (best->effort, self->limit) || best->effort->is_over || !is_covered (self, actions)
      || !revive (self))
    return FALSE;
  execution = begin_execution (best, setup);
  for (guint i = 0; i < actions->len && !elector_execution_has_ended (execution); i++)
    perform (execution, get_action (actions, i));
  watch (execution, best);
  if (execution->status != best->status || execution->criterion != best->criterion)
    return FALSE;
  elector_execution_free (self->best);
  self->best = g_steal_pointer (&execution);
  g_array_unref (self->actions);
  self->actions = describe (self->best);
  return TRUE;
}

static gboolean
attempt_actions (Shrinker *self, GArray *actions)
{
  return attempt (self, &self->best->setup, actions);
}

/* --- Simpler setups --- */

static void
reset_delays (Shrinker *self)
{
  g_autoptr (GArray) actions = g_array_copy (self->actions);
  ElectorSetup setup = self->best->setup;

  for (guint i = actions->len; i-- > 0;)
    if (get_action (actions, i)->fault.kind == ELECTOR_FAULT_DELAY
        && !elector_execution_is_disturbed_by (self->best, &get_action (actions, i)->fault))
      g_array_remove_index (actions, i);
  setup.network = self->best->plan->network;
  if (attempt (self, &setup, g_array_ref (actions)) || actions->len == self->actions->len)
    return;
  setup.network.delay.low = setup.network.delay.high;
  attempt (self, &setup, g_array_ref (actions));
}

static void
reset_ids (Shrinker *self)
{
  ElectorSetup setup = self->best->setup;

  if ((elector_config_has_ids (&self->best->plan->config) && !self->best->plan->varies_ids)
      || !elector_config_has_ids (&setup.config) || setup.config.given != NULL)
    return;
  setup.config.ids = NULL;
  attempt (self, &setup, g_array_copy (self->actions));
}

static const guint16 *
remove_from_groups (const guint16 *groups, guint n_nodes, guint node)
{
  guint16 sides[ELECTOR_PLAN_MAX_NODES] = { 0 };
  guint16 numbered[ELECTOR_PLAN_MAX_NODES] = { 0 };

  for (guint i = 0; i + 1 < n_nodes; i++)
    sides[i] = groups[i + (i + 1 >= node)];
  elector_groups_number (sides, n_nodes - 1, numbered);
  return elector_intern (numbered, (n_nodes - 1) * sizeof *numbered);
}

static void
remove_node (Shrinker *self, guint node)
{
  GArray *actions = g_array_new (FALSE, FALSE, sizeof (Action));
  ElectorSetup setup = self->best->setup;
  guint32 ids[ELECTOR_PLAN_MAX_NODES] = { 0 };
  guint n_ids = 0;

  for (guint i = 0; i < self->actions->len; i++)
    {
      Action action = *get_action (self->actions, i);

      if (action.fault.node == node || action.fault.peer == node)
        continue;
      if (action.fault.kind == ELECTOR_FAULT_PARTITION)
        action.fault.groups = remove_from_groups (action.fault.groups, setup.config.n_nodes, node);
      action.fault.node -= action.fault.node > node;
      action.fault.peer -= action.fault.peer > node;
      g_array_append_val (actions, action);
    }
  for (guint position = 0; position < setup.config.n_nodes; position++)
    if (elector_config_get_ring_node (&setup.config, position) != node)
      ids[n_ids++] = elector_config_get_id (&setup.config, elector_config_get_ring_node (&setup.config, position));
  elector_config_set_ids (&setup.config, ids, n_ids);
  attempt (self, &setup, actions);
}

static void
remove_nodes (Shrinker *self)
{
  if (self->best->setup.config.given != NULL || self->best->setup.config.n_nodes > ELECTOR_PLAN_MAX_NODES)
    return;
  for (guint node = self->best->setup.config.n_nodes; node > 0; node--)
    if (self->best->setup.config.n_nodes > self->best->plan->min_nodes)
      remove_node (self, node);
}

/* --- Fewer faults --- */

/* A walk stays on hold. Otherwise its steps would race with the timers, and it could not be read step by step. */
static guint
count_fixed (const Shrinker *self)
{
  return self->actions->len > 1 && get_action (self->actions, 0)->fault.kind == ELECTOR_FAULT_HOLD;
}

/* Removing a crash also removes its recovery, which then changes nothing. Returns whether it has removed any. */
static gboolean
remove_groups (Shrinker *self, guint size)
{
  gboolean has_shrunk = FALSE;

  for (guint end = self->actions->len; end > count_fixed (self);)
    {
      guint first = MAX (end - MIN (end, size), count_fixed (self));

      has_shrunk |= attempt_actions (self, g_array_remove_range (g_array_copy (self->actions), first, end - first));
      end = MIN (first, self->actions->len);
    }
  return has_shrunk;
}

/* Some faults can only go together, like the timeouts that take two nodes one term further. */
static gboolean
remove_pair (Shrinker *self)
{
  for (guint second = self->actions->len; second-- > 0 && self->actions->len <= MAX_FAULTS_FOR_PAIRS;)
    for (guint first = count_fixed (self); first < second; first++)
      if (attempt_actions (self,
                           g_array_remove_index (g_array_remove_index (g_array_copy (self->actions), second), first)))
        return TRUE;
  return FALSE;
}

static void
remove_faults (Shrinker *self, gboolean tries_pairs)
{
  for (guint size = self->actions->len / 2; size > 1; size /= 2)
    remove_groups (self, size);
  while (remove_groups (self, 1) || (tries_pairs && remove_pair (self)))
    continue;
}

/* --- Rounder times --- */

/* Moves a fault, and with it all later ones. */
static gboolean
move_fault (Shrinker *self, guint index, ElectorTime time)
{
  ElectorTime shift = time - get_action (self->actions, index)->fault.time;
  GArray *actions = NULL;

  if (shift == 0)
    return TRUE;
  actions = g_array_copy (self->actions);
  for (guint i = index; i < actions->len; i++)
    get_action (actions, i)->fault.time += shift;
  return attempt_actions (self, actions);
}

static void
round_times (Shrinker *self)
{
  for (guint i = 0; i < self->actions->len; i++)
    {
      ElectorTime time = get_action (self->actions, i)->fault.time;
      ElectorTime previous = i > 0 ? get_action (self->actions, i - 1)->fault.time : 0;
      ElectorTime settled = previous + self->best->within;
      gboolean has_moved = FALSE;

      /* A long wait is often not needed. */
      for (ElectorTime wait = ELECTOR_SEC; !has_moved && previous + wait + ELECTOR_SEC < MIN (time, settled); wait *= 2)
        has_moved = move_fault (self, i, (previous + wait + ELECTOR_SEC - 1) / ELECTOR_SEC * ELECTOR_SEC);
      if (!has_moved && time > settled + ELECTOR_SEC)
        has_moved = move_fault (self, i, (settled / ELECTOR_SEC + 1) * ELECTOR_SEC);
      for (ElectorTime unit = ELECTOR_SEC; !has_moved && unit >= ELECTOR_MSEC; unit /= 10)
        has_moved = move_fault (self, i, (time + unit - 1) / unit * unit);
    }
}

/* Gives the steps of a run that is on hold throughout the pace of a counterexample. */
static void
space_steps (Shrinker *self)
{
  GArray *actions = g_array_copy (self->actions);

  for (guint i = 1; i < actions->len; i++)
    get_action (actions, i)->fault.time = get_action (actions, 0)->fault.time + i * ELECTOR_EXPLORER_STEP_TIME;
  attempt_actions (self, actions);
}

ElectorExecution *
elector_shrink (ElectorExecution *failure)
{
  gint64 factor = elector_protocol_is_stateful (failure->setup.config.protocol) ? STATEFUL_FACTOR : 1;
  ElectorWork work = { allowance.n_events, factor * allowance.n_new_steps };
  Shrinker self = { .best = failure, .limit = elector_effort_add (failure->effort, work) };

  /* A plan with listed faults demands nothing of other schedules. */
  if (failure->plan->listed != NULL && failure->plan->listed->len > 0)
    return failure;
  failure->setup.criteria = 1U << failure->criterion;
  self.actions = describe (failure);
  reset_delays (&self);
  remove_faults (&self, FALSE);
  remove_nodes (&self);
  remove_faults (&self, TRUE);

  /* The rest is cheap, and must not fail for lack of allowance. */
  self.limit = elector_effort_add (self.best->effort, (ElectorWork) { work.n_events / 4, work.n_new_steps / 4 });
  reset_ids (&self);

  /* With other ids and times, further faults may have become needless. */
  do
    if (self.best->world.is_held && count_fixed (&self) > 0)
      space_steps (&self);
    else
      round_times (&self);
  while (remove_groups (&self, 1));
  g_array_unref (self.actions);
  return self.best;
}
