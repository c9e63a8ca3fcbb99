/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/lease.h"

#include "base/units.h"
#include "core/node-ids.h"
#include "core/state.h"

#include <glib/gi18n-lib.h>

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
  return elector_protocol_is_lease (self) && (self->fields >> ELECTOR_FIELD_TERM & 1) == 0;
}

/* Returns 0 if there is no such parameter. */
static ElectorTime
get_parameter (const ElectorConfig *config, const char *id)
{
  int index = elector_protocol_find_parameter (config->protocol, id);

  return index >= 0 ? config->parameters[index].low : 0;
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
  ElectorTime duration = get_parameter (self, "lease-duration");
  ElectorLease lease = { .stores = 1, .declares_stores = TRUE, .needs_timely_answers = TRUE };

  elector_lease_set_timing (&lease, duration, get_parameter (self, "renew-deadline"),
                            get_parameter (self, "retry-period"));
  if (self->protocol->describe_lease != NULL)
    self->protocol->describe_lease (self, &lease);
  if (!lease.is_stated)
    lease.duration = lease.hold = MAX (duration, elector_config_get_leader_timeout (self));
  return lease;
}

static char *
format_time (ElectorTime time)
{
  /* Translators: a number of seconds */
  return g_strdup_printf (_ ("%g s"), (double) time / ELECTOR_SEC);
}

char *
elector_config_format_lease_margin (const ElectorConfig *self)
{
  g_autofree char *margin = NULL;
  g_autofree char *hold = NULL;
  ElectorLease lease;

  if (!elector_protocol_is_lease (self->protocol))
    return NULL;
  lease = elector_config_get_lease (self);
  if (!lease.is_stated)
    return g_strdup (_ ("The margin is unknown, because Elector does not know all of LEASE_DURATION, RENEW_DEADLINE "
                        "and RETRY_PERIOD."));
  margin = format_time (lease.margin);
  hold = format_time (lease.hold);
  return g_strdup_printf (_ ("The margin for pauses, delays and clock drift is %s: the lease duration, less the %s for "
                             "which a holder can lead without a renewal."),
                          margin, hold);
}

/* client-go writes the duration into the lease as a number of seconds, and the standbys wait for that long. */
static char *
format_rounding (const ElectorLease *lease)
{
  ElectorTime fraction = lease->duration % ELECTOR_SEC;
  g_autofree char *duration = format_time (lease->duration - fraction);
  g_autofree char *margin = format_time (lease->margin - fraction);

  return g_strdup_printf (_ ("client-go rounds the lease duration down to whole seconds, here to %s, so its margin is "
                             "%s. This run does not round."),
                          duration, margin);
}

/* NewLeaderElector() of client-go makes the first two tests. A program may start its deadline earlier than that. */
char *
elector_config_format_lease_warning (const ElectorConfig *self)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (GStrv) sentences = NULL;
  gboolean is_program = self->protocol->script != NULL;
  ElectorTime deadline = get_parameter (self, "renew-deadline");
  ElectorLease lease;

  if (!elector_protocol_is_lease (self->protocol))
    return NULL;
  lease = elector_config_get_lease (self);
  if (lease.margin < 0)
    g_strv_builder_add (builder, is_program ? _ ("The margin is negative. If the renew deadline starts with the next "
                                                 "renewal, as in client-go, two nodes can lead at once.")
                                            : _ ("The margin is negative: a leader that is cut off can still lead "
                                                 "when its lease expires."));
  if (!is_program && lease.duration <= deadline)
    g_strv_builder_add (builder, _ ("client-go refuses a lease duration that is not above the renew deadline."));
  if (!is_program && 10 * deadline <= 12 * get_parameter (self, "retry-period"))
    g_strv_builder_add (builder, _ ("client-go refuses a renew deadline that is not above 1.2 retry periods."));
  if (!is_program && lease.duration % ELECTOR_SEC != 0)
    {
      g_autofree char *rounding = format_rounding (&lease);

      g_strv_builder_add (builder, rounding);
    }
  if (!is_program && get_parameter (self, "retry-period") < ELECTOR_SEC && lease.margin >= 0
      && lease.margin - lease.duration % ELECTOR_SEC < ELECTOR_SEC)
    g_strv_builder_add (builder, _ ("client-go’s standbys notice only one renewal per second, which can cost up to 1 s "
                                    "of the margin."));
  sentences = g_strv_builder_end (builder);
  return sentences[0] != NULL ? g_strjoinv (" ", sentences) : NULL;
}

static char *
format_stores (const ElectorLease *lease)
{
  guint n = (guint) ABS (lease->stores);

  if (!lease->declares_stores)
    return g_strdup (_ ("STORES is not declared, so any node that has not held the lock may be a store"));
  return g_strdup_printf (
      lease->stores > 0
          ? g_dngettext (GETTEXT_PACKAGE, "%u store, with the lowest id", "%u stores, with the lowest ids", n)
          : g_dngettext (GETTEXT_PACKAGE, "%u store, with the highest id", "%u stores, with the highest ids", n),
      n);
}

char *
elector_config_format_lease_assumptions (const ElectorConfig *self)
{
  g_autoptr (GPtrArray) parts = g_ptr_array_new_null_terminated (0, g_free, TRUE);
  g_autofree char *failover = NULL;
  g_autofree char *handover = NULL;
  g_autofree char *margin = NULL;
  g_autofree char *list = NULL;
  ElectorLease lease;

  if (!elector_protocol_is_lease (self->protocol))
    return NULL;
  lease = elector_config_get_lease (self);
  failover = format_time (elector_config_get_settle_time (self));
  handover = format_time (lease.handover_time);
  margin = format_time (lease.margin);
  g_ptr_array_add (parts, format_stores (&lease));
  g_ptr_array_add (parts, g_strdup_printf (_ ("failover within %s"), failover));
  if (lease.handover_time > 0)
    g_ptr_array_add (parts, g_strdup_printf (_ ("handover within %s"), handover));
  g_ptr_array_add (parts, lease.is_stated ? g_strdup_printf (_ ("a margin of %s"), margin)
                                          : g_strdup (_ ("an unknown margin")));
  g_ptr_array_add (
      parts, g_strdup (lease.needs_timely_answers ? _ ("answers arrive in time") : _ ("answers may arrive late")));
  list = g_strjoinv ("; ", (char **) parts->pdata);
  return g_strdup_printf (_ ("Assumptions: %s."), list);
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
  if (kind == ELECTOR_RECORD_PAUSE || (kind == ELECTOR_RECORD_CLOCK && is_paused))
    next.rate = 0;
  if (kind == ELECTOR_RECORD_PAUSE || kind == ELECTOR_RECORD_RESUME || kind == ELECTOR_RECORD_CLOCK
      || (kind == ELECTOR_RECORD_CRASH && is_paused) || next.sent < next.time)
    elector_clock_append (&self->own, next);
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
      ElectorTime time = elector_clock_find (timing->clock, elector_clock_read (timing->clock, end) - duration);

      if (node == holder || !timing->uses_time || (*waiter != ELECTOR_NO_NODE && time <= start))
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
  ElectorHolderPair self = { (ElectorNodeId) one, (ElectorNodeId) other, ELECTOR_NEVER };

  if (!(is_up[0] || has_run[0]) || !(is_up[1] || has_run[1]))
    return (ElectorHolderPair) { .due = ELECTOR_NEVER };

  /* While one is paused, the other may step down as soon as it has resumed. */
  if (!(is_up[0] && is_up[1]) && !(has_run[0] && has_run[1]))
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

/* Returns a clause that names the fault. */
static char *
format_cause (ElectorExcuse self, const ElectorConfig *config)
{
  guint32 id = elector_config_get_id (config, self.node);
  g_autofree char *amount = format_time ((ElectorTime) self.amount * (self.is_coarse ? ELECTOR_SEC : ELECTOR_MSEC));

  if (self.kind == ELECTOR_EXCUSE_PAUSE)
    return g_strdup_printf (_ ("Node %u was paused for %s"), id, amount);
  if (self.kind == ELECTOR_EXCUSE_DELAY)
    return g_strdup_printf (_ ("A message to node %u took %s"), id, amount);
  if (self.kind == ELECTOR_EXCUSE_CLOCK)
    return g_strdup_printf (_ ("The clock of node %u ran at %g%%"), id, self.amount / 100.0);
  return g_strdup (_ ("Timers were held or forced to expire"));
}

char *
elector_excuse_format_timing (ElectorExcuse self, const ElectorConfig *config)
{
  g_autofree char *cause = format_cause (self, config);

  /* Translators: a clause like “The clock of node 2 ran at 25%” */
  return g_strdup_printf (_ ("%s, which breaks the algorithm’s timing assumption."), cause);
}

char *
elector_excuse_format (ElectorExcuse self, const ElectorConfig *config)
{
  ElectorLease lease = elector_config_get_lease (config);
  g_autofree char *cause = format_cause (self, config);
  g_autofree char *margin = format_time (lease.margin);

  /* Translators: here and below, the first %s is a clause like “Node 2 was paused for 25 s” */
  if (self.kind == ELECTOR_EXCUSE_DELAY)
    return g_strdup_printf (_ ("%s, but this lock assumes timely answers; only a fencing token protects the resource."),
                            cause);
  if (self.kind == ELECTOR_EXCUSE_FORCED || lease.margin <= 0)
    return g_strdup_printf (_ ("%s; only a fencing token protects the resource."), cause);
  return g_strdup_printf (_ ("%s, and the margin of %s was not enough; only a fencing token protects the resource."),
                          cause, margin);
}
