/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/guarantees.h"

#include "core/state.h"
#include "script/script.h"
#include "search/execution.h"

#include <glib/gi18n-lib.h>

typedef struct
{
  ElectorConfig config; /* without bugs; state borrows it */
  ElectorState state;
  guint32 unguaranteed;   /* the properties of which any violation counts, because the user has asked for them */
  ElectorTime waits_from; /* when the client began to write, or last had a write accepted */
} Monitor;

ElectorConfig
elector_config_without_bugs (const ElectorConfig *self)
{
  ElectorConfig sound = *self;

  for (guint i = 0; i < self->protocol->n_rules; i++)
    if (elector_config_has_rule (self, i) && elector_rule_is_bug (&self->protocol->rules[i]))
      sound.rules = (sound.rules & ~(1U << i)) | self->protocol->rules[i].implies;
  return sound;
}

static gboolean
has_field (const ElectorProtocol *protocol, ElectorField field)
{
  return (protocol->fields >> field & 1) != 0;
}

gboolean
elector_protocol_is_raft (const ElectorProtocol *protocol)
{
  const ElectorProtocol *base = protocol->script != NULL ? elector_script_get_base (protocol->script) : protocol;

  if (base != NULL)
    return g_str_equal (base->id, "raft");
  return !elector_script_is_shipped (protocol->script) && has_field (protocol, ELECTOR_FIELD_TERM)
         && (has_field (protocol, ELECTOR_FIELD_VOTE) || has_field (protocol, ELECTOR_FIELD_LOG_LENGTH)
             || protocol->values[0].id != NULL);
}

static gpointer
begin (const ElectorExecution *execution)
{
  Monitor *self = g_new0 (Monitor, 1);

  self->config = elector_config_without_bugs (&execution->setup.config);
  elector_state_init (&self->state, &self->config, &execution->setup.network);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (elector_config_get_promise (&self->config, (ElectorProperty) i)->kind == ELECTOR_PROMISE_NEVER
        || elector_config_find_sacrifice (&self->config, (ElectorProperty) i) != NULL)
      self->unguaranteed |= 1U << i;
  return self;
}

static gpointer
copy (gconstpointer data)
{
  const Monitor *other = data;
  Monitor *self = g_memdup2 (other, sizeof *other);

  self->state = (ElectorState) { 0 };
  elector_state_copy (&self->state, &other->state);
  self->state.config = &self->config;
  return self;
}

static void
free_monitor (gpointer data)
{
  elector_state_clear (&((Monitor *) data)->state);
  g_free (data);
}

static void
advance (Monitor *self, ElectorTime time)
{
  do
    {
      elector_judge_take_changes (&self->state.judge);
      elector_state_advance (&self->state, time);
    }
  while (self->state.time < time);
}

static gboolean
fold (gpointer data, const ElectorExecution *execution, const ElectorRecord *record)
{
  Monitor *self = data;

  if (record->time > self->state.time)
    advance (self, record->time);
  elector_state_fold (&self->state, record);
  if (record->kind == ELECTOR_RECORD_WRITES || record->kind == ELECTOR_RECORD_ACCEPT)
    self->waits_from = record->time;
  return elector_execution_is_part_of_election (execution, record);
}

/* Whether the algorithm owes the client a commit. */
static gboolean
can_make_progress (const Monitor *self)
{
  const ElectorState *state = &self->state;
  guint n_up = elector_state_count_up (state);

  if (state->client.interval == 0 || state->client.interval * state->config->n_nodes > state->judge.settle_time / 2
      || !elector_network_is_whole (&state->network))
    return FALSE;
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (state->nodes[i].status.condition == ELECTOR_CONDITION_PAUSED)
      return FALSE;
  return n_up > state->config->n_nodes / 2;
}

static void
inspect_progress (const Monitor *self, ElectorExecution *execution)
{
  const ElectorJudge *judge = &self->state.judge;
  ElectorTime since = MAX (self->waits_from, judge->disturbed + judge->settle_time);
  g_autofree char *from = NULL;
  g_autofree char *until = NULL;

  if (self->state.time < since || !can_make_progress (self))
    return;
  execution->exercised |= ELECTOR_CRITERION_BIT (PROGRESS);
  if (self->state.time - since < judge->settle_time)
    return;
  from = elector_execution_format_time (since);
  until = elector_execution_format_time (self->state.time);
  elector_execution_fail (execution, ELECTOR_CRITERION_PROGRESS,
                          g_strdup_printf (_ ("No write is accepted from %s to %s, although a majority is up and "
                                              "connected, and nothing fails."),
                                           from, until));
}

static void
inspect (gpointer data, ElectorExecution *execution)
{
  Monitor *self = data;
  const ElectorJudge *judge = &self->state.judge;
  guint32 watched = execution->setup.criteria & execution->plan->monitored;
  guint32 properties = watched & ((1U << ELECTOR_N_PROPERTIES) - 1);

  advance (self, execution->world.time);
  if (self->state.time - judge->disturbed >= judge->settle_time)
    execution->exercised |= properties;
  execution->exercised |= properties & self->unguaranteed;
  for (guint32 left = properties; left != 0; left &= left - 1)
    {
      ElectorProperty property = (ElectorProperty) __builtin_ctz (left);
      const ElectorFinding *worst = &judge->worst[property];

      if (worst->verdict == ELECTOR_VERDICT_BROKEN_PROMISE
          || (worst->verdict == ELECTOR_VERDICT_BROKEN && (self->unguaranteed >> property & 1) != 0))
        elector_execution_fail (execution, property, elector_execution_format_finding (execution, property, *worst));
    }
  if ((watched & ELECTOR_CRITERION_BIT (PROGRESS)) != 0 && self->state.client.interval != 0)
    inspect_progress (self, execution);
}

static gboolean
is_calm (gconstpointer data)
{
  const ElectorFinding *findings = ((const Monitor *) data)->state.judge.findings;

  return findings[ELECTOR_PROPERTY_SINGLE_LEADER].verdict == ELECTOR_VERDICT_HOLDS
         && findings[ELECTOR_PROPERTY_AGREEMENT].verdict == ELECTOR_VERDICT_HOLDS
         && findings[ELECTOR_PROPERTY_AVAILABILITY].verdict == ELECTOR_VERDICT_HOLDS;
}

const ElectorMonitorClass elector_guarantee_monitor = { begin, copy, free_monitor, fold, NULL, inspect, is_calm };
