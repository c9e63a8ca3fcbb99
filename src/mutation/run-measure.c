/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "mutation/run-measure.h"

#include "core/state.h"

#define EVENTS_BETWEEN_CHECKS 256

typedef struct
{
  ElectorRunMeasure *measure;
  ElectorState state;
  ElectorTime since[ELECTOR_N_TIMED_COSTS];   /* when the present period began */
  ElectorTime longest[ELECTOR_N_TIMED_COSTS]; /* the longest period so far */
} Meter;

void
elector_run_measure_clear (ElectorRunMeasure *self)
{
  g_clear_pointer (&self->error, g_free);
}

static void
pass_time (Meter *self, ElectorTime time)
{
  ElectorState *state = &self->state;
  const gboolean applies[ELECTOR_N_TIMED_COSTS] = {
    [ELECTOR_COST_TWO_LEADERS] = state->n_leaders > 1,
    [ELECTOR_COST_NO_LEADER] = state->n_leaders == 0,
    [ELECTOR_COST_NO_AGREEMENT] = elector_state_find_agreed (state) == ELECTOR_NO_NODE,
  };

  for (guint i = 0; i < ELECTOR_N_TIMED_COSTS && time > state->time; i++)
    {
      if (applies[i])
        self->measure->costs[i] += time - state->time;
      else
        self->since[i] = time;
      if (time - self->since[i] > self->longest[i])
        {
          self->longest[i] = time - self->since[i];
          self->measure->moments[i] = time - self->longest[i] / 2;
        }
    }
  do
    {
      elector_judge_take_changes (&state->judge);
      elector_state_advance (state, time);
    }
  while (state->time < time);
  elector_state_look (state);
}

static guint32
sink (ElectorRecord *record, gpointer user_data)
{
  Meter *self = user_data;
  const ElectorProtocol *protocol = self->state.config->protocol;

  if (elector_record_is_head (record))
    pass_time (self, record->time);
  elector_state_fold (&self->state, record);
  if (record->kind == ELECTOR_RECORD_ERROR && self->measure->error == NULL)
    {
      const char *text = protocol->get_text (protocol, record->a);

      self->measure->error = g_strdup (text != NULL ? text : "");
      self->measure->error_line = record->b;
    }
  return (guint32) self->measure->n_records++;
}

static void
count_costs (ElectorRunMeasure *self, const ElectorState *state)
{
  const ElectorProtocol *protocol = state->config->protocol;

  self->costs[ELECTOR_COST_LOST_WRITES] = state->client.lost;
  self->costs[ELECTOR_COST_LEADER_CHANGES] = (gint64) state->leader_changes;
  for (guint type = 0; type < protocol->messages.length; type++)
    {
      self->costs[ELECTOR_COST_MESSAGES] += (gint64) state->sent[type];
      if ((protocol->quiet_messages >> type & 1) == 0)
        self->costs[ELECTOR_COST_ELECTION_MESSAGES] += (gint64) state->sent[type];
    }
}

void
elector_run_measure_take (ElectorRunMeasure *self, ElectorScenario *scenario, guint64 max_records,
                          GCancellable *cancellable)
{
  ElectorTime until = elector_scenario_get_until (scenario);
  Meter meter = { .measure = self };
  ElectorWorld world;
  guint n_faults;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  *self = (ElectorRunMeasure) { 0 };
  for (guint i = 0; i < ELECTOR_N_COSTS && n_faults > 0; i++)
    self->moments[i] = faults[0].time;
  elector_state_init (&meter.state, elector_scenario_get_config (scenario), elector_scenario_get_network (scenario));
  elector_scenario_begin (scenario, &world, sink, &meter);
  for (guint i = 1; self->error == NULL && !self->is_cut_short && elector_world_step (&world, until); i++)
    self->is_cut_short =
        self->n_records > max_records || (i % EVENTS_BETWEEN_CHECKS == 0 && g_cancellable_is_cancelled (cancellable));
  if (self->error == NULL && world.error != NULL)
    self->error = g_strdup (world.error->message);
  self->end = self->error != NULL || self->is_cut_short ? world.time : until;
  pass_time (&meter, self->end);
  count_costs (self, &meter.state);
  elector_world_clear (&world);
  elector_state_clear (&meter.state);
}
