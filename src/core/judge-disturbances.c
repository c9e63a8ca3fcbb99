/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What disturbs a cluster, and so restarts the time in which it must settle. core/judge.h has the rules.
 *
 * These things disturb a run:
 *   - its start, and a fault that has an effect. A write, a read and a fault that only changes a setting do not;
 *   - a pause or a stall that lasts longer than the delay bound;
 *   - a lost message, and a message that takes longer than the delay bound, until it arrives;
 *   - a message that a cut or a partition stops, unless the algorithm needs only a majority or its servers;
 *   - setting a clock to run more than 1% too fast or too slow;
 *   - the fault "hold on", for as long as it lasts. */

#include "core/fault.h"
#include "core/state.h"

/* By how many millionths a clock may be off, if nothing is known about the timing of an algorithm. */
#define DEFAULT_CLOCK_TOLERANCE 10000

/* --- Clocks --- */

/* Returns how long a message may take if any timer may run on the slowest or on the fastest clock; or -1 if every
 * message is late. */
static ElectorTime
find_delay_bound (const ElectorConfig *config, guint32 slowest, guint32 fastest)
{
  ElectorConfig timing = elector_config_get_base (config);
  const ElectorProtocol *protocol = timing.protocol;
  guint32 error = MAX (ELECTOR_PER_MILLION - slowest, fastest - ELECTOR_PER_MILLION);

  if (protocol->clock_tolerance != 0 || protocol->get_delay_bound == NULL)
    return error <= MAX (protocol->clock_tolerance, DEFAULT_CLOCK_TOLERANCE) ? elector_config_get_delay_bound (config)
                                                                             : -1;
  for (guint i = 0; i < protocol->n_parameters; i++)
    if (!protocol->parameters[i].is_number)
      timing.parameters[i] = (ElectorRange) { elector_clock_to_real (timing.parameters[i].low, fastest),
                                              elector_clock_to_real (timing.parameters[i].high, slowest) };
  return elector_config_get_delay_bound (&timing);
}

static void
change_clock (ElectorJudge *self, const ElectorState *state, const ElectorRecord *record)
{
  guint32 slowest = ELECTOR_PER_MILLION, fastest = ELECTOR_PER_MILLION;
  double worst = 1;

  self->clock = (ElectorExcuse) { 0 };
  for (guint node = 1; node <= state->config->n_nodes; node++)
    {
      guint32 rate = node == record->node ? record->a : elector_clock_get_rate (state->nodes[node - 1].clock_rate);
      double factor = (double) MAX (rate, ELECTOR_PER_MILLION) / MIN (rate, ELECTOR_PER_MILLION);

      slowest = MIN (slowest, rate);
      fastest = MAX (fastest, rate);
      if (factor > worst)
        self->clock = elector_excuse_for_clock (node, rate);
      worst = MAX (worst, factor);
    }
  self->delay_bound = find_delay_bound (state->config, slowest, fastest);
  self->settle_time = elector_clock_to_real (elector_config_get_settle_time (state->config), slowest);
  if (!elector_protocol_is_lease (state->config->protocol))
    return;
  self->lease.handover_time = elector_clock_to_real (elector_config_get_lease (state->config).handover_time, slowest);
}

static gboolean
is_nearly_right (guint32 rate)
{
  return ABS ((gint64) rate - ELECTOR_PER_MILLION) <= DEFAULT_CLOCK_TOLERANCE;
}

/* --- Disturbances --- */

/* A holder is disturbed by what happens to it, to a store, or between it and a store. Where the stores are unknown, any
 * node may be one. A forced timer can end anyone's lease. Of a partition, only the dropped messages count. */
static void
disturb_lock (ElectorState *state, const ElectorRecord *record, ElectorTime until)
{
  const ElectorNodeSet *stores = &state->judge.stores;
  gboolean is_link = elector_record_is_message (record) || elector_record_is_network (record);
  gboolean is_store = stores->n == 0 || elector_node_set_has (stores, MAX (record->node, 1));
  gboolean is_peer_store = stores->n == 0 || elector_node_set_has (stores, MAX (record->peer, 1));
  ElectorTime *time = NULL;

  if (is_link && (record->peer == ELECTOR_NO_NODE || (!is_store && !is_peer_store)))
    return;
  if (is_link ? is_store && is_peer_store
              : is_store || record->node == ELECTOR_NO_NODE || record->kind == ELECTOR_RECORD_FIRE)
    time = &state->judge.stores_disturbed;
  else
    time = &state->timings[(is_link && is_store ? record->peer : record->node) - 1].disturbed;
  *time = MAX (*time, until);
}

static ElectorTolerance
find_needed_tolerance (const ElectorRecord *record)
{
  if (record->kind == ELECTOR_RECORD_START)
    return ELECTOR_TOLERANCE_NOTHING;
  if (record->kind == ELECTOR_RECORD_CRASH || record->kind == ELECTOR_RECORD_SHUTDOWN
      || record->kind == ELECTOR_RECORD_RECOVER)
    return ELECTOR_TOLERANCE_CRASHES;
  return ELECTOR_TOLERANCE_PARTITIONS;
}

static void
disturb (ElectorState *state, const ElectorRecord *record, ElectorTime until)
{
  ElectorJudge *self = &state->judge;

  if (record->time - self->disturbed >= self->settle_time)
    self->stability.absent = (ElectorNodeSet) { 0 };
  if (record->kind != ELECTOR_RECORD_CRASH && record->kind != ELECTOR_RECORD_RECOVER)
    self->stability.disturbed = MAX (self->stability.disturbed, until);
  self->disturbed = MAX (self->disturbed, until);
  self->needed = MAX (self->needed, find_needed_tolerance (record));
  self->n_faults += elector_record_is_fault (record);
  if (state->timings != NULL)
    disturb_lock (state, record, until);
}

/* A message that takes too long disturbs until it arrives. Its delay includes the time that it waits for a pause. */
static void
fold_message (ElectorState *state, const ElectorRecord *record)
{
  ElectorJudge *self = &state->judge;
  ElectorTime arrival = record->time + record->b;
  ElectorTime delay = self->held_up + record->b;

  if (record->kind == ELECTOR_RECORD_SEND && state->timings != NULL)
    {
      ElectorNodeTiming *sender = &state->timings[record->node - 1];

      if (sender->asked_at <= MAX (sender->disturbed, self->stores_disturbed))
        sender->asked_at = record->time;
    }
  if (record->kind == ELECTOR_RECORD_DROP)
    {
      if (record->code == ELECTOR_DROP_LOST || record->code == ELECTOR_DROP_TAKEN
          || (record->code == ELECTOR_DROP_CUT && !self->only_majority))
        disturb (state, record, record->time);
      else if (state->timings != NULL)
        disturb_lock (state, record, record->time);
      return;
    }
  if (record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_POSTPONE)
    {
      const ElectorStateFlight *flight = &state->flights[record->a];

      arrival = record->kind == ELECTOR_RECORD_DELIVER ? record->time : MAX (flight->due, record->time) + record->b;
      delay = flight->held_up + arrival - flight->departure;
    }
  if (G_LIKELY (delay <= self->delay_bound))
    return;
  disturb (state, record, arrival);
  if (delay <= self->true_delay_bound)
    self->clock_disturbed = MAX (self->clock_disturbed, arrival);
}

/* A clock that makes every message late does not make every pause long. */
static ElectorTime
get_pause_bound (const ElectorJudge *self)
{
  return MAX (self->delay_bound >= 0 ? self->delay_bound : self->true_delay_bound, 0);
}

/* A pause disturbs from its beginning, but only once it is known to be long. */
void
elector_judge_find_long_pauses (ElectorState *state)
{
  ElectorJudge *self = &state->judge;

  self->pause_due = ELECTOR_NEVER;
  for (guint i = 0; i < state->config->n_nodes; i++)
    {
      ElectorNodeState *node = &state->nodes[i];
      ElectorRecord pause = { .time = node->paused_at, .kind = ELECTOR_RECORD_PAUSE, .node = (ElectorNodeId) (i + 1) };
      ElectorTime due = node->paused_at + get_pause_bound (self) + 1;

      if (node->status.is_paused_briefly && due > state->time)
        self->pause_due = MIN (self->pause_due, due);
      else if (node->status.is_paused_briefly)
        {
          node->status.is_paused_briefly = FALSE;
          disturb (state, &pause, pause.time);
        }
    }
}

/* Returns whether a fault of a node breaks a timing assumption. */
static gboolean
fold_timing (ElectorState *state, const ElectorRecord *record)
{
  ElectorJudge *self = &state->judge;
  ElectorNodeState *node = &state->nodes[record->node - 1];
  gboolean was_brief = node->status.is_paused_briefly;

  if (record->kind == ELECTOR_RECORD_CLOCK)
    {
      change_clock (self, state, record);
      self->pause_due = MIN (self->pause_due, record->time);
      self->dirty = TRUE;
      return !is_nearly_right (record->a) || !is_nearly_right (elector_clock_get_rate (node->clock_rate));
    }
  self->dirty |= node->status.role == ELECTOR_ROLE_LEADER;
  if (record->kind == ELECTOR_RECORD_RESUME)
    {
      node->status.is_paused_briefly = FALSE;
      self->resumed_at = record->time;
      return !was_brief;
    }
  if (elector_status_is_up (&node->status))
    {
      /* During a hold, a pause of any length can reorder events. */
      node->status.is_paused_briefly = self->held_until <= record->time;
      node->paused_at = record->time;
      self->pause_due = MIN (self->pause_due, record->time + get_pause_bound (self) + 1);
    }
  return !node->status.is_paused_briefly;
}

static void
fold_fault (ElectorState *state, const ElectorRecord *record)
{
  ElectorJudge *self = &state->judge;
  ElectorDisturbance disturbance = elector_record_get_disturbance (record);

  if (record->kind == ELECTOR_RECORD_SHUTDOWN && self->lease.handover_time > 0
      && elector_status_leads (&state->nodes[record->node - 1].status)
      && (self->disturbed == 0 || record->time - self->disturbed >= self->settle_time))
    {
      self->handover_at = record->time;
      self->handover_by = record->node;
    }
  if (disturbance == ELECTOR_DISTURBS_NEVER
      || (disturbance == ELECTOR_DISTURBS_IF_LATE && !fold_timing (state, record)))
    return;
  disturb (state, record, record->time);
  self->dirty = TRUE;
  if (record->kind == ELECTOR_RECORD_CRASH)
    state->nodes[record->node - 1].status.is_paused_briefly = FALSE;
  else if (record->kind == ELECTOR_RECORD_RECOVER)
    elector_node_set_add (&self->stability.absent, record->node);
  else if (record->kind == ELECTOR_RECORD_HOLD) /* Nothing can settle as long as nothing happens by itself. */
    self->disturbed = self->stability.disturbed = self->stores_disturbed = self->held_until =
        record->a != 0 ? ELECTOR_NEVER / 2 : record->time;
}

static void
fold_stability (ElectorStability *self, const ElectorRecord *record)
{
  if (elector_record_is_head (record))
    self->sender = record->kind == ELECTOR_RECORD_DELIVER ? record->peer : ELECTOR_NO_NODE;
  if (record->kind == ELECTOR_RECORD_TRANSFER)
    {
      self->asked = record->node;
      self->asked_at = record->time;
    }
  else if (record->kind == ELECTOR_RECORD_ROLE && record->node == self->leader)
    self->trigger = self->sender;
  if (record->kind == ELECTOR_RECORD_ROLE && record->node == self->asked && record->detail == ELECTOR_ROLE_LEADER)
    self->asked = ELECTOR_NO_NODE; /* the request concerned its previous leadership */
}

/* Notes what a record means for the properties; the verdicts follow at the next look. Messages alone change no verdict:
 * they only move the time from which on a violation counts against a guarantee. */
void
elector_judge_fold (ElectorState *state, const ElectorRecord *record)
{
  ElectorJudge *self = &state->judge;

  if (elector_record_is_head (record))
    self->held_up = record->kind == ELECTOR_RECORD_TIMER && G_UNLIKELY (record->time == self->resumed_at)
                        ? MAX (record->time - state->nodes[record->node - 1].deadlines[record->detail], 0)
                        : 0;
  if (elector_record_is_message (record))
    fold_message (state, record);
  else if (elector_record_is_fault (record))
    fold_fault (state, record);
  else if (record->kind == ELECTOR_RECORD_START)
    disturb (state, record, record->time);
  fold_stability (&self->stability, record);
  self->dirty |= record->kind == ELECTOR_RECORD_ROLE || record->kind == ELECTOR_RECORD_LEADER
                 || record->kind == ELECTOR_RECORD_GROUP || record->kind == ELECTOR_RECORD_START
                 || record->kind == ELECTOR_RECORD_LOSS || record->kind == ELECTOR_RECORD_PACKET_LOSS
                 || (record->kind == ELECTOR_RECORD_VALUE && state->config->protocol->read_replicas != NULL);
}
