/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/judge.h"

#include "core/state.h"
#include "core/stores.h"

#include <string.h>

/* A leader that stays for so long is stable. */
#define MINUTE (60 * ELECTOR_SEC)

const char *const elector_verdict_ids[] = { "holds", "waiting", "broken", "broken-promise" };

void
elector_judge_init (ElectorJudge *self, const ElectorConfig *config)
{
  memset (self, 0, sizeof *self);
  self->delay_bound = self->true_delay_bound = elector_config_get_delay_bound (config);
  self->settle_time = elector_config_get_settle_time (config);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    self->only_majority
      |= elector_config_get_promise (config, (ElectorProperty) i)->kind == ELECTOR_PROMISE_MAJORITY
         || elector_config_get_promise (config, (ElectorProperty) i)->kind == ELECTOR_PROMISE_SERVER;
  if (elector_protocol_is_lease (config->protocol))
    self->lease = elector_config_get_lease (config);
  self->stores = elector_config_list_servers (config);
  self->overlap_due = self->pause_due = ELECTOR_NEVER;
  self->resumed_at = -1;
  self->tolerance = config->protocol->tolerance;
  self->needed = ELECTOR_TOLERANCE_NOTHING;
  self->dirty = TRUE;
}

/* Whether the holder was shut down in a calm cluster, and nothing else has happened since. */
static gboolean
is_handover (const ElectorJudge *self, ElectorProperty property)
{
  return property == ELECTOR_PROPERTY_AVAILABILITY && self->handover_at != 0 && self->disturbed == self->handover_at
         && self->failing[property] == self->handover_at;
}

/* How long a liveness property may fail. */
static ElectorTime
get_patience (const ElectorJudge *self, ElectorProperty property)
{
  return is_handover (self, property) ? self->lease.handover_time : self->settle_time;
}

static gboolean
is_up (const ElectorState *state, guint i)
{
  return elector_status_is_present (&state->nodes[i].status);
}

ElectorTopology
elector_judge_get_topology (const ElectorState *state)
{
  ElectorTopology topology = elector_state_get_topology (state);

  topology.ignores_brief_pauses = TRUE;
  return topology;
}

static guint
count_up (const ElectorState *state)
{
  ElectorTopology topology = elector_judge_get_topology (state);

  return elector_topology_count_up (&topology, ELECTOR_NO_NODE);
}

static gboolean
all_links_deliver (const ElectorState *state)
{
  ElectorTopology topology = elector_judge_get_topology (state);

  return elector_topology_is_whole (&topology);
}

static gboolean
assumptions_hold (const ElectorState *state)
{
  if (!all_links_deliver (state))
    return FALSE;
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (state->nodes[i].status.condition == ELECTOR_CONDITION_PAUSED && !is_up (state, i))
      return FALSE;
  return TRUE;
}

static gboolean
is_cut_off (const ElectorState *state, ElectorNodeId node)
{
  if (all_links_deliver (state))
    return FALSE;
  for (guint i = 0; i < state->config->n_nodes; i++)
    if (elector_status_leads (&state->nodes[i].status)
        && elector_network_can_deliver (&state->network, (ElectorNodeId) (i + 1), node))
      return FALSE;
  return TRUE;
}

/* A person means all live nodes, whether they can talk or not. */
static gboolean
look_for_disagreement (const ElectorState *state, ElectorFinding *finding)
{
  guint first = 0;

  for (guint i = state->config->n_nodes; i > 0; i--)
    {
      ElectorNodeId leader = state->nodes[i - 1].status.leader;

      if (!is_up (state, i - 1))
        continue;
      first = i - 1;
      if (leader != ELECTOR_NO_NODE && elector_status_leads (&state->nodes[leader - 1].status))
        continue;
      finding->node = (ElectorNodeId) i;
      finding->a = leader;
    }
  if (finding->node != ELECTOR_NO_NODE)
    finding->b = state->n_leaders == 0               ? ELECTOR_STRAY_NO_LEADER
                 : is_cut_off (state, finding->node) ? ELECTOR_STRAY_CUT_OFF
                                                     : ELECTOR_STRAY_FOR_NOW;
  /* If everyone follows a leader, they follow different ones. */
  for (guint i = first + 1; i < state->config->n_nodes && finding->node == ELECTOR_NO_NODE; i++)
    if (is_up (state, i) && state->nodes[i].status.leader != state->nodes[first].status.leader)
      {
        finding->node = (ElectorNodeId) (first + 1);
        finding->peer = (ElectorNodeId) (i + 1);
        finding->a = state->nodes[first].status.leader;
        finding->b = state->nodes[i].status.leader;
      }
  return finding->node == ELECTOR_NO_NODE;
}

/* The candidates that the stores of a lock serve. */
typedef struct
{
  guint n_served;
  gboolean has_leader; /* among those */
} Candidates;

static Candidates
find_candidates (const ElectorState *state)
{
  Candidates found = { 0 };
  ElectorTopology topology = elector_judge_get_topology (state);

  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (elector_need_serves (&topology, &state->judge.stores, node))
      {
        found.n_served++;
        found.has_leader |= elector_status_leads (&state->nodes[node - 1].status);
      }
  return found;
}

static gboolean
lock_owes_holder (const ElectorState *state)
{
  ElectorNodeSet former_holders = { 0 };
  ElectorTopology topology = elector_judge_get_topology (state);

  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (state->nodes[node - 1].led_since > 0)
      elector_node_set_add (&former_holders, node);
  return elector_stores_owe_holder (&state->judge.stores,
                                    state->judge.lease.declares_stores || state->config->protocol->n_servers > 0,
                                    &former_holders, &topology);
}

static gboolean
look_for_missing_leader (const ElectorState *state, ElectorFinding *finding)
{
  ElectorTopology topology = elector_judge_get_topology (state);
  guint n = state->config->n_nodes, majority = elector_config_get_majority (state->config);
  guint16 reaches[ELECTOR_MAX_NODES];
  ElectorNodeId best;
  Candidates candidates = state->judge.stores.n > 0 ? find_candidates (state) : (Candidates) { 0 };

  /* A controller owes a leader only if it can appoint one. The one that it has appointed need not hear it any more. */
  if (elector_config_has_controller (state->config)
      && (candidates.n_served == 0
          || elector_status_leads (
            &elector_state_get_node (state, state->nodes[ELECTOR_CONTROLLER - 1].status.leader)->status)))
    return TRUE;
  if (candidates.n_served > 0) /* a lease needs no majority of all nodes */
    {
      finding->a = candidates.n_served;
      for (guint node = 1; node <= n; node++)
        finding->a += elector_node_set_has (&state->judge.stores, node) && is_up (state, node - 1);
      return candidates.has_leader;
    }
  if (all_links_deliver (state)) /* all reach all */
    {
      finding->a = count_up (state);
      return finding->a < majority || state->n_leaders > 0;
    }
  best = elector_topology_count_reaches (&topology, reaches);
  for (guint i = 0; i < n; i++)
    if (elector_status_leads (&state->nodes[i].status))
      {
        if (reaches[i] >= majority)
          return TRUE;
        if (finding->node == ELECTOR_NO_NODE)
          {
            finding->node = (ElectorNodeId) (i + 1);
            finding->b = reaches[i];
          }
      }
  finding->a = reaches[best - 1];
  return finding->a < majority;
}

/* Whether a leader has the connections of a healthy one: to a majority, or to the stores of its lock. */
static gboolean
is_well_connected (const ElectorState *state, ElectorNodeId node)
{
  ElectorTopology topology = elector_judge_get_topology (state);

  if (state->timings == NULL)
    return elector_topology_reaches_majority (&topology, node);
  return state->judge.stores.n == 0 ? is_up (state, node - 1u) : elector_stores_serve (&state->judge.stores, &topology, node);
}

/* Whether a leader is well connected and, unless it holds a lock, all live nodes that it is connected with follow it. */
static gboolean
is_acknowledged (const ElectorState *state, ElectorNodeId node)
{
  if (!elector_status_leads (&state->nodes[node - 1].status))
    return FALSE;
  for (guint i = 0; i < state->config->n_nodes && state->timings == NULL; i++)
    {
      ElectorNodeId other = (ElectorNodeId) (i + 1);

      if (other != node && is_up (state, i) && state->nodes[i].status.leader != node
          && elector_network_can_deliver (&state->network, node, other)
          && elector_network_can_deliver (&state->network, other, node))
        return FALSE;
    }
  return is_well_connected (state, node);
}

/* Whether a disturbance may have cost a holder its lock. It may for one lease duration, but only for half of the time
 * that the holder can lead without a renewal if it has not even tried to renew since. */
static gboolean
is_holder_disturbed (const ElectorState *state, ElectorNodeId node)
{
  const ElectorLease *lease = &state->judge.lease;
  const ElectorNodeTiming *timing = &state->timings[node - 1];
  ElectorTime disturbed = MAX (timing->disturbed, state->judge.stores_disturbed);
  gboolean has_tried = !lease->is_stated || (timing->asked_at > disturbed && timing->asked_at < state->time);
  guint32 rate = MIN (elector_clock_get_rate (state->nodes[node - 1].clock_rate), ELECTOR_PER_MILLION);

  return state->time - disturbed
         < elector_clock_to_real (has_tried ? MAX (lease->duration, lease->hold) : lease->hold / 2, rate);
}

static void
note_deposed (ElectorStability *self, const ElectorState *state)
{
  guint32 term = state->nodes[self->leader - 1].status.term;

  if (self->series.a == 0)
    self->series = (ElectorFinding) { .since = state->time, .node = self->leader, .peer = self->trigger,
                                      .b = term > self->term ? term : 0 };
  self->was_sheltered = state->time - self->disturbed >= state->judge.settle_time && assumptions_hold (state)
                        && 2 * self->absent.n < state->config->n_nodes && self->absent_term <= self->term;
  self->series.a++;
  self->series.time = state->time;
  self->n_deposed++;
}

/* Notices when a leader becomes healthy, and when a healthy one is deposed. */
static void
watch_leader (ElectorStability *self, const ElectorState *state)
{
  for (guint i = 0; i < state->config->n_nodes && state->judge.only_majority; i++)
    if (!is_up (state, i))
      {
        elector_node_set_add (&self->absent, i + 1);
        self->absent_term = MAX (self->absent_term, state->nodes[i].status.term);
      }
  if (self->series.a > 0 && state->time - self->series.time >= MINUTE)
    self->series.a = 0;
  if (self->leader != ELECTOR_NO_NODE && !is_well_connected (state, self->leader))
    self->leader = ELECTOR_NO_NODE;
  if (self->leader != ELECTOR_NO_NODE && state->nodes[self->leader - 1].status.role != ELECTOR_ROLE_LEADER)
    {
      if ((self->asked != self->leader || state->time - self->asked_at > state->judge.settle_time)
          && (state->timings == NULL || !is_holder_disturbed (state, self->leader)))
        note_deposed (self, state);
      self->leader = ELECTOR_NO_NODE;
    }
  for (guint i = 0; i < state->config->n_nodes && self->leader == ELECTOR_NO_NODE && state->n_leaders > 0; i++)
    if (is_acknowledged (state, (ElectorNodeId) (i + 1)))
      {
        self->leader = (ElectorNodeId) (i + 1);
        self->term = state->nodes[i].status.term;
      }
}

/* Whether a property holds; if not, finding gets the evidence. */
static gboolean
look (const ElectorState *state, ElectorProperty property, ElectorFinding *finding)
{
  const ElectorWitness *violation = &state->safety.violations[property];

  if (property == ELECTOR_PROPERTY_AGREEMENT)
    return look_for_disagreement (state, finding);
  if (property == ELECTOR_PROPERTY_AVAILABILITY)
    return look_for_missing_leader (state, finding);
  if (property == ELECTOR_PROPERTY_STABILITY)
    {
      *finding = state->judge.stability.series;
      return finding->a == 0;
    }
  finding->node = violation->node;
  finding->peer = violation->peer;
  finding->a = violation->a;
  finding->b = violation->b;
  return (state->safety.violated >> property & 1) == 0;
}

static gboolean
is_liveness (ElectorProperty property)
{
  return property == ELECTOR_PROPERTY_AGREEMENT || property == ELECTOR_PROPERTY_AVAILABILITY;
}

gboolean
elector_judge_sees_minority (const ElectorState *state)
{
  return count_up (state) < elector_config_get_majority (state->config);
}

/* Whether a program's tolerance requires a leader in this state. A minority owes none if the program tolerates
 * partitions. Without a declaration, a minority that names no leader may be waiting for a quorum. */
static gboolean
is_claimed (const ElectorState *state)
{
  ElectorTolerance tolerance = state->judge.tolerance;

  if (tolerance != ELECTOR_TOLERANCE_UNDECLARED && tolerance != ELECTOR_TOLERANCE_PARTITIONS)
    return elector_tolerance_covers (tolerance, state->judge.needed);
  if (!elector_judge_sees_minority (state))
    return TRUE;
  for (guint i = 0; i < state->config->n_nodes && tolerance == ELECTOR_TOLERANCE_UNDECLARED; i++)
    if (is_up (state, i) && state->nodes[i].status.leader != ELECTOR_NO_NODE)
      return TRUE;
  return FALSE;
}

static gboolean
meets_assumptions (const ElectorState *state, ElectorProperty property)
{
  if (is_liveness (property) && !is_claimed (state))
    return FALSE;
  if (property == ELECTOR_PROPERTY_LINEARIZABLE
      && !elector_tolerance_covers (state->config->protocol->read_tolerance, state->judge.needed))
    return FALSE;
  switch (elector_config_get_promise (state->config, property)->kind)
    {
    case ELECTOR_PROMISE_ALWAYS:
      return TRUE;
    case ELECTOR_PROMISE_ASSUMING:
      return assumptions_hold (state);
    case ELECTOR_PROMISE_ALL_UP:
      return assumptions_hold (state) && count_up (state) == state->config->n_nodes;
    case ELECTOR_PROMISE_MAJORITY:
      if (property == ELECTOR_PROPERTY_STABILITY)
        return TRUE;
      if (property == ELECTOR_PROPERTY_AVAILABILITY)
        return state->network.n_cuts == 0 && !state->network.has_total_loss;
      return assumptions_hold (state) && count_up (state) >= elector_config_get_majority (state->config);
    case ELECTOR_PROMISE_SERVER:
      return lock_owes_holder (state);
    case ELECTOR_PROMISE_MARGIN:
    case ELECTOR_PROMISE_NEVER:
    case ELECTOR_PROMISE_NONE:
    default:
      return FALSE;
    }
}

static gboolean
is_promised (const ElectorState *state, ElectorProperty property)
{
  return elector_config_find_sacrifice (state->config, property) == NULL && meets_assumptions (state, property);
}

/* What a property that does not hold since so long amounts to. */
static ElectorVerdict
weigh (ElectorJudge *self, const ElectorState *state, ElectorProperty property, ElectorFinding *found)
{
  ElectorTime since = self->failing[property];
  const ElectorPromise *promise = elector_config_get_promise (state->config, property);
  gboolean promised = is_promised (state, property);
  ElectorTime calm = MAX (since, self->disturbed), patience = get_patience (self, property);

  if (promise->kind == ELECTOR_PROMISE_ALWAYS)
    return promised ? ELECTOR_VERDICT_BROKEN_PROMISE : ELECTOR_VERDICT_BROKEN;
  if (promised && self->clock_disturbed > 0 && state->time - self->clock_disturbed < self->settle_time)
    found->clock = self->clock;
  if (is_handover (self, property))
    found->peer = self->handover_by;
  if (property == ELECTOR_PROPERTY_STABILITY && promise->kind == ELECTOR_PROMISE_MAJORITY && promised
      && self->stability.was_sheltered)
    return ELECTOR_VERDICT_BROKEN_PROMISE;
  if (!is_liveness (property))
    return promised && state->time - self->disturbed >= self->settle_time ? ELECTOR_VERDICT_BROKEN_PROMISE
                                                                           : ELECTOR_VERDICT_BROKEN;
  if (state->time - since < patience)
    return ELECTOR_VERDICT_WAITING;
  found->is_unassumed = !meets_assumptions (state, property);
  return promised && state->time - calm >= patience ? ELECTOR_VERDICT_BROKEN_PROMISE : ELECTOR_VERDICT_BROKEN;
}

static void
note (ElectorJudge *self, ElectorProperty property, const ElectorFinding *found)
{
  ElectorFinding *finding = &self->findings[property], *worst = &self->worst[property];
  gboolean was_broken = finding->verdict >= ELECTOR_VERDICT_BROKEN;
  gboolean is_broken = found->verdict >= ELECTOR_VERDICT_BROKEN;

  /* What counts something is worst when it has counted most. */
  if (is_broken
      && (found->verdict > worst->verdict
          || (found->verdict == worst->verdict
              && ((property == ELECTOR_PROPERTY_STABILITY && found->a > worst->a)
                  || (property == ELECTOR_PROPERTY_WRITES && found->b > worst->b)))))
    {
      *worst = *found;
      self->worst_at[property] = found->time;
    }
  if (property == ELECTOR_PROPERTY_AVAILABILITY && was_broken && finding->since == worst->since)
    {
      worst->time = found->time;
      if (is_broken)
        {
          worst->node = found->node;
          worst->b = found->b;
        }
    }
  if (is_broken && !was_broken)
    self->breaks[property]++;
  if (was_broken != is_broken || (is_broken && finding->verdict != found->verdict))
    self->changed |= 1u << property;
  *finding = *found;
}

/* Whether two findings show the same leaders, or the same beliefs: then what they show began with the first. */
static gboolean
is_same_evidence (ElectorProperty property, const ElectorFinding *one, const ElectorFinding *other)
{
  if (property != ELECTOR_PROPERTY_SINGLE_LEADER && property != ELECTOR_PROPERTY_AGREEMENT)
    return TRUE;
  return one->node == other->node && one->peer == other->peer && one->a == other->a
         && one->b == other->b;
}

static void
judge (ElectorJudge *self, const ElectorState *state, ElectorProperty property)
{
  const ElectorFinding *before = &self->findings[property];
  gboolean held = before->verdict == ELECTOR_VERDICT_HOLDS;
  ElectorFinding found = { .since = state->time, .time = state->time };

  /* Most safety properties hold most of the time. */
  if (held && ((ELECTOR_SAFETY_PROPERTIES & ~state->safety.violated) >> property & 1) != 0)
    {
      self->findings[property].time = state->time;
      return;
    }
  if (look (state, property, &found))
    found = (ElectorFinding) { .since = held ? before->since : state->time, .time = state->time };
  else
    {
      if (held)
        self->failing[property] = state->time;
      else if (is_same_evidence (property, before, &found))
        found.since = before->since;
      found.verdict = weigh (self, state, property, &found);
      /* The guarantee counts as it was when a leader was deposed, not in the minute afterwards. */
      if (property == ELECTOR_PROPERTY_STABILITY && !held)
        found.verdict = found.a == before->a ? before->verdict : MAX (found.verdict, before->verdict);
      /* A leader without a majority remains part of the evidence after it has stepped down. */
      if (property == ELECTOR_PROPERTY_AVAILABILITY && !held && before->node != ELECTOR_NO_NODE)
        {
          found.node = before->node;
          found.b = before->b;
        }
    }
  note (self, property, &found);
}

/* Two holders of a lease are excused for as long as core/lease.h allows, and a broken promise from then on. A pause of
 * one of them does not end their overlap. */
static void
judge_holders (ElectorJudge *self, const ElectorState *state)
{
  const ElectorFinding *before = &self->findings[ELECTOR_PROPERTY_SINGLE_LEADER];
  ElectorHolderPair overlap = elector_lease_find_overlap (state);
  ElectorFinding found = { .since = state->time, .time = state->time, .node = overlap.node, .peer = overlap.peer };

  for (guint i = 0; i < state->config->n_nodes && overlap.node != ELECTOR_NO_NODE; i++)
    found.a += state->nodes[i].status.role == ELECTOR_ROLE_LEADER
               && (elector_status_is_alive (&state->nodes[i].status) || i + 1 == overlap.node || i + 1 == overlap.peer);
  if (found.node == before->node && found.peer == before->peer)
    found.since = before->since;
  else if (before->verdict == ELECTOR_VERDICT_HOLDS)
    self->failing[ELECTOR_PROPERTY_SINGLE_LEADER] = state->time;
  if (overlap.due <= state->time)
    found.verdict = ELECTOR_VERDICT_BROKEN_PROMISE;
  else if (overlap.node != ELECTOR_NO_NODE)
    {
      found.verdict = overlap.excuse.number != 0 ? ELECTOR_VERDICT_BROKEN : ELECTOR_VERDICT_WAITING;
      found.b = overlap.excuse.number;
    }
  self->overlap_due = overlap.due > state->time ? overlap.due : ELECTOR_NEVER;
  note (self, ELECTOR_PROPERTY_SINGLE_LEADER, &found);
}

void
elector_state_judge (ElectorState *self)
{
  self->judge.dirty = FALSE;
  self->judge.looked = self->time;
  if (self->time >= self->judge.pause_due)
    elector_judge_find_long_pauses (self);
  if (self->config->protocol->is_leaderless)
    {
      judge (&self->judge, self, ELECTOR_PROPERTY_LINEARIZABLE);
      return;
    }
  if (!elector_config_has_controller (self->config)) /* A controller may move a healthy leader. */
    watch_leader (&self->judge.stability, self);
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (i == ELECTOR_PROPERTY_SINGLE_LEADER && self->timings != NULL)
      judge_holders (&self->judge, self);
    else
      judge (&self->judge, self, (ElectorProperty) i);
}

gboolean
elector_judge_awaits_calm (const ElectorState *state, ElectorProperty property)
{
  gboolean is_calm = state->time - state->judge.disturbed >= state->judge.settle_time;

  return is_liveness (property) && !is_calm && is_promised (state, property);
}

/* A cluster may lack a leader, or have two, for a while. Such a state becomes a violation only
 * with the monitor's verdict, and so does a series of deposed leaders. Any other violation is
 * a single event, even if its verdict changes afterwards. */
ElectorFinding
elector_judge_get_violation (const ElectorJudge *self, ElectorProperty property)
{
  ElectorFinding violation = self->worst[property];
  gboolean is_event = (ELECTOR_SAFETY_PROPERTIES >> property & 1) != 0
                      && property != ELECTOR_PROPERTY_SINGLE_LEADER;

  violation.time = is_event ? violation.since : self->worst_at[property];
  return violation;
}

/* When a verdict changes next if nothing else happens, or ELECTOR_NEVER. */
ElectorTime
elector_judge_get_next_deadline (const ElectorJudge *self)
{
  static const guint8 timed[] = { ELECTOR_PROPERTY_AGREEMENT, ELECTOR_PROPERTY_AVAILABILITY,
                                  ELECTOR_PROPERTY_STABILITY };
  ElectorTime next = MIN (self->overlap_due, self->pause_due);

  for (guint k = 0; k < G_N_ELEMENTS (timed); k++)
    {
      guint i = timed[k];
      const ElectorFinding *finding = &self->findings[i];
      ElectorTime deadline = ELECTOR_NEVER;

      if (i == ELECTOR_PROPERTY_STABILITY && finding->verdict != ELECTOR_VERDICT_HOLDS)
        deadline = self->stability.series.time + MINUTE;
      else if (is_liveness ((ElectorProperty) i) && finding->verdict == ELECTOR_VERDICT_WAITING)
        deadline = self->failing[i] + get_patience (self, (ElectorProperty) i);
      else if (is_liveness ((ElectorProperty) i) && finding->verdict == ELECTOR_VERDICT_BROKEN)
        deadline = MAX (self->failing[i], self->disturbed) + self->settle_time;
      if (deadline > self->looked)
        next = MIN (next, deadline);
    }
  return next;
}

/* Which properties broke, or were mended, since this was last asked: bit i for property i. */
guint
elector_judge_take_changes (ElectorJudge *self)
{
  guint changes = self->changed;

  self->changed = 0;
  return changes;
}
