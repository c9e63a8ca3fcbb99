/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/lease.h"

#include "core/parameter.h"
#include "core/state.h"

#define MAX_AMOUNT ((1 << 18) - 1)

/* --- Settings --- */

gboolean
elector_protocol_is_lease (const ElectorProtocol *self)
{
  return self->promises[ELECTOR_PROPERTY_SINGLE_LEADER].kind == ELECTOR_PROMISE_MARGIN;
}

gboolean
elector_protocol_has_tokens (const ElectorProtocol *self)
{
  return elector_protocol_get_selection (self) == ELECTOR_SELECTION_LOCK
         && (self->fields >> ELECTOR_FIELD_TERM & 1) == 0;
}

void
elector_lease_set_timing (ElectorLease *self, ElectorTime duration, ElectorTime deadline, ElectorTime retry)
{
  if (duration <= 0 || deadline <= 0 || retry <= 0)
    return;
  self->duration = duration;
  self->hold = retry + deadline;
  self->margin = duration - self->hold;
  self->is_stated = TRUE;
}

ElectorLease
elector_config_get_lease (const ElectorConfig *self)
{
  ElectorTime duration = elector_config_find_parameter (self, "lease-duration").low;
  ElectorLease lease = { .stores = 1, .declares_stores = TRUE, .needs_timely_answers = TRUE };

  elector_lease_set_timing (&lease, duration, elector_config_find_parameter (self, "renew-deadline").low,
                            elector_config_find_parameter (self, "retry-period").low);
  if (self->protocol->describe_lease != NULL)
    self->protocol->describe_lease (self, &lease);
  if (!lease.is_stated)
    lease.duration = lease.hold = MAX (duration, elector_config_get_leader_timeout (self));
  return lease;
}

/* --- The time of each node --- */

/* The default delay of the network is part of every run, so it is never the cause. */
static gboolean
is_unusual (ElectorTime delay)
{
  ElectorNetworkConfig standard;

  elector_network_config_init (&standard);
  return delay > standard.delay.high;
}

/* Returns when a wait began that ended at a time, by the clock of a node. */
static ElectorTime
look_back (const ElectorState *state, guint node, ElectorTime end)
{
  const ElectorClockSpan *clock = state->timings[node - 1].clock;

  return elector_clock_find (clock, elector_clock_read (clock, end) - state->judge.lease.duration);
}

/* Returns the longest wait that may have ended at a time. */
static ElectorRange
find_longest_wait (const ElectorState *state, ElectorTime end)
{
  ElectorRange wait = { end - state->judge.lease.duration, end };

  for (guint node = 1; node <= state->n_nodes; node++)
    wait.low = MIN (wait.low, look_back (state, node, end));
  return wait;
}

/* The rule needs a node's own time only during each holder's wait, at the end of a hold, and lately. */
static void
prune (ElectorState *state, guint node, ElectorTime now)
{
  g_autofree ElectorRange *periods = g_new (ElectorRange, state->n_nodes + 2);
  guint n = 0;

  periods[n++] = find_longest_wait (state, now);
  for (guint i = 0; i < state->n_nodes; i++)
    if (state->nodes[i].status.role == ELECTOR_ROLE_LEADER)
      periods[n++] = find_longest_wait (state, state->nodes[i].led_since);
  for (const ElectorStateFlight *flight = state->flights; flight < state->flights + state->n_flights; flight++)
    if (flight->from != ELECTOR_NO_NODE && flight->to == node)
      periods[0].low = MIN (periods[0].low, flight->departure);
  periods[n++] = (ElectorRange) { state->judge.held_until, state->judge.held_until };
  elector_clock_prune (&state->timings[node - 1].own, periods, n);
  state->n_spans += state->timings[node - 1].own->length;
}

void
elector_lease_fold (ElectorState *state, const ElectorRecord *record)
{
  const ElectorNodeState *node = elector_state_get_node (state, record->node);
  ElectorNodeTiming *self = &state->timings[MAX (record->node, 1) - 1];
  ElectorClockSpan next = { .time = record->time, .sent = record->time };
  gboolean is_paused = node->status.condition == ELECTOR_CONDITION_PAUSED;
  guint kind = record->kind;

  next.rate = kind == ELECTOR_RECORD_CLOCK ? record->a : elector_clock_get_rate (node->clock_rate);
  self->uses_time |=
      kind == ELECTOR_RECORD_SET_TIMER || (kind == ELECTOR_RECORD_STEP && (record->detail & ELECTOR_STEP_READS_CLOCK));
  if (kind == ELECTOR_RECORD_FIRE && node->deadlines[record->detail] != ELECTOR_NEVER)
    next.reading = elector_clock_to_local (MAX (node->deadlines[record->detail] - record->time, 0), next.rate);
  if (kind == ELECTOR_RECORD_CLOCK || kind == ELECTOR_RECORD_FIRE)
    elector_clock_append (&self->clock, next);

  if (kind == ELECTOR_RECORD_DELIVER && state->judge.lease.needs_timely_answers
      && !elector_node_set_has (&state->judge.stores, record->node))
    {
      const ElectorStateFlight *flight = &state->flights[record->a];

      next.sent = flight->departure;
      next.is_late = (guint8) is_unusual (MIN (flight->due, record->time) - flight->departure);
    }
  if (kind == ELECTOR_RECORD_CRASH)
    self->down = (ElectorRange) { record->time, ELECTOR_NEVER };
  else if (kind == ELECTOR_RECORD_RECOVER)
    self->down.high = record->time;
  next.is_stopped = kind == ELECTOR_RECORD_PAUSE || (kind == ELECTOR_RECORD_CLOCK && is_paused);
  if (kind != ELECTOR_RECORD_PAUSE && kind != ELECTOR_RECORD_RESUME && kind != ELECTOR_RECORD_CLOCK
      && !(kind == ELECTOR_RECORD_CRASH && is_paused) && next.sent == next.time)
    return;
  elector_clock_append (&self->own, next);
  state->n_spans++;
  if (elector_clock_is_long (self->own))
    prune (state, record->node, record->time);
}

/* --- Excuses --- */

ElectorExcuse
elector_excuse_for_clock (guint node, guint32 rate)
{
  return (ElectorExcuse) { .kind = ELECTOR_EXCUSE_CLOCK, .node = node, .amount = rate / 100 };
}

static ElectorExcuse
excuse_for_time (ElectorExcuseKind kind, guint node, ElectorTime time)
{
  gboolean is_coarse = time / ELECTOR_MSEC >= MAX_AMOUNT;
  ElectorTime unit = is_coarse ? ELECTOR_SEC : ELECTOR_MSEC;

  return (ElectorExcuse) { .kind = kind,
                           .node = node,
                           .is_coarse = is_coarse,
                           .amount = (guint) CLAMP ((time + unit / 2) / unit, 1, MAX_AMOUNT) };
}

/* Returns when the wait began that ended at a time, and sets *waiter to the node whose clock has measured it. */
static ElectorTime
find_start_of_wait (const ElectorState *state, guint holder, ElectorTime end, guint *waiter)
{
  ElectorTime duration = state->judge.lease.duration;
  ElectorTime start = end - duration;

  *waiter = ELECTOR_NO_NODE;
  for (guint node = 1; node <= state->config->n_nodes; node++)
    {
      const ElectorNodeTiming *timing = &state->timings[node - 1];
      ElectorTime time = look_back (state, node, end);
      gboolean was_down = timing->down.low <= MIN (time, end - duration) && timing->down.high > end;

      if (node == holder || !timing->uses_time || was_down || (*waiter != ELECTOR_NO_NODE && time <= start))
        continue;
      start = time;
      *waiter = node;
    }
  return start;
}

/* Names the fault that has cost a holder most since the start of the wait. */
static ElectorExcuse
find_excuse (const ElectorState *state, guint holder, const ElectorClockSummary *own, ElectorTime drift, guint waiter,
             ElectorRange wait)
{
  ElectorTime skipped = state->judge.lease.duration - (wait.high - wait.low);
  ElectorTime most = MAX (MAX (own->stopped, own->late), MAX (drift, skipped));
  ElectorClockSummary clock = { .has_jumped = TRUE };

  if (most == own->stopped)
    return excuse_for_time (ELECTOR_EXCUSE_PAUSE, holder, own->pauses);
  if (most == own->late)
    return excuse_for_time (ELECTOR_EXCUSE_DELAY, holder, own->late_delay);
  if (most == drift)
    return elector_excuse_for_clock (holder, own->slowest);
  if (waiter != ELECTOR_NO_NODE && wait.low > state->judge.held_until)
    clock = elector_clock_summarize (state->timings[waiter - 1].clock, wait.low, wait.high);
  return clock.has_jumped ? (ElectorExcuse) { .kind = ELECTOR_EXCUSE_FORCED }
                          : elector_excuse_for_clock (waiter, clock.fastest);
}

/* Applies the rule of lease.h to a holder and its successor. Returns when the holder is to blame, and sets *excuse if a
 * fault allows it any time. */
static ElectorTime
find_due_time (const ElectorState *state, guint holder, guint successor, ElectorExcuse *excuse)
{
  const ElectorLease *lease = &state->judge.lease;
  const ElectorNodeState *node = &state->nodes[holder - 1];
  const ElectorClockSpan *own = state->timings[holder - 1].own;
  ElectorTime taken = state->nodes[successor - 1].led_since;
  ElectorTime begin = MAX (taken, node->led_since);
  guint waiter = ELECTOR_NO_NODE;
  ElectorTime start = find_start_of_wait (state, holder, taken, &waiter);
  ElectorRange wait = { state->judge.held_until > 0 ? MAX (start, state->judge.held_until) : start, taken };
  ElectorClockSummary summary = elector_clock_summarize (own, wait.low, state->time);
  ElectorTime zero = elector_clock_read (own, wait.low);
  ElectorTime passed = elector_clock_read (own, state->time) - zero;
  ElectorTime limit = elector_clock_read (own, begin) - zero;

  /* Without faults, the holder's own time would show the whole wait. The usual delay of an answer takes up some of the
   * margin, but is no fault. */
  ElectorTime lost = lease->duration + begin - taken - limit + MAX (summary.late, summary.usual);

  if (lost > MAX (lease->margin, 0) && lease->duration + summary.late > limit)
    {
      limit = lease->duration + summary.late;
      if (passed <= limit)
        *excuse =
            find_excuse (state, holder, &summary, state->time - wait.low - summary.stopped - passed, waiter, wait);
    }
  if (passed > limit)
    return state->time;
  return elector_status_is_up (&node->status)
             ? state->time + elector_clock_to_real (limit + 1 - passed, node->clock_rate)
             : ELECTOR_NEVER;
}

static gboolean
has_run_since (const ElectorState *state, guint node, ElectorTime time)
{
  const ElectorClockSpan *own = state->timings[node - 1].own;

  return elector_clock_read (own, state->time) > elector_clock_read (own, time);
}

/* The rightful holder needs no excuse. That need not be the newer one, because a grant can arrive after it has expired.
 * So the overlap is a violation only once both are to blame. */
static ElectorHolderPair
examine_pair (const ElectorState *state, guint one, guint other)
{
  guint older = state->nodes[one - 1].led_since <= state->nodes[other - 1].led_since ? one : other;
  guint newer = one + other - older;
  ElectorTime begin = state->nodes[newer - 1].led_since;
  gboolean is_up[] = { elector_status_is_up (&state->nodes[one - 1].status),
                       elector_status_is_up (&state->nodes[other - 1].status) };
  gboolean has_run[] = { has_run_since (state, one, begin), has_run_since (state, other, begin) };
  const ElectorFinding *before = &state->judge.findings[ELECTOR_PROPERTY_SINGLE_LEADER];
  ElectorHolderPair self = { (ElectorNodeId) one, (ElectorNodeId) other, ELECTOR_NEVER };

  if (!(is_up[0] || has_run[0]) || !(is_up[1] || has_run[1]))
    return (ElectorHolderPair) { .due = ELECTOR_NEVER };

  /* A violation stays one. While one is paused, the other may step down as soon as it has resumed. */
  if (before->verdict == ELECTOR_VERDICT_BROKEN_PROMISE && before->node == one && before->peer == other)
    self.due = state->time;
  else if (!(is_up[0] && is_up[1]) && !(has_run[0] && has_run[1]))
    self.due = state->time + 1;
  else if (state->judge.held_until > state->time)
    self.excuse.kind = ELECTOR_EXCUSE_FORCED;
  else
    {
      self.due = find_due_time (state, older, newer, &self.excuse);
      if (self.excuse.number == 0)
        {
          ElectorTime due = find_due_time (state, newer, older, &self.excuse);

          self.due = MAX (self.due, due);
        }
    }
  return self;
}

ElectorHolderPair
elector_lease_find_overlap (const ElectorState *state)
{
  ElectorHolderPair first = { .due = ELECTOR_NEVER };
  guint n = state->config->n_nodes;

  for (guint one = 1; one <= n; one++)
    for (guint other = one + 1; other <= n && state->nodes[one - 1].status.role == ELECTOR_ROLE_LEADER; other++)
      if (state->nodes[other - 1].status.role == ELECTOR_ROLE_LEADER && first.due > state->time + 1)
        {
          ElectorHolderPair overlap = examine_pair (state, one, other);

          if (overlap.node != ELECTOR_NO_NODE && (first.node == ELECTOR_NO_NODE || overlap.due < first.due))
            first = overlap;
        }
  return first;
}
