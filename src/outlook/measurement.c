/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/measurement.h"

#include "core/parameter.h"
#include "outlook/needs.h"
#include "outlook/stall-effect.h"

#include <string.h>

/* A leader that changes more than once in 50 timeouts is unstable, and one that changes less than once in 500 is not.
 * Three futures of 160 timeouts then show more than 9 changes, or less than 1, on average. The first change of each
 * future does not count, because it may be a late takeover. */
#define N_FUTURES 3
#define N_SAMPLES 8
#define TIMEOUTS_PER_SAMPLE 20
#define UNSTABLE_CHANGES 3

/* A sample of a cure lasts for so many stalls of each node, but at most so many times as long as any other. */
#define STALLS_PER_SAMPLE 2
#define MAX_SAMPLE_FACTOR 10

/* Stalls are dense if a node's interval is shorter than so many of its stalls. They then often come before the cluster
 * has recovered from the last one. */
#define DENSE_STALLS 10

/* So many changes are no accident of one future, and so many give the rate well enough. */
#define MANY_CHANGES 16
#define ENOUGH_CHANGES 100

/* The run's own future waits for its first leader for so many samples. */
#define MAX_WAITING_SAMPLES 25

#define TIMEOUTS_OF_PROOF 120

/* Followers keep timing out if that happens so often in a sample, on average: once in two timeouts. */
#define RESTLESS_SUSPICIONS (TIMEOUTS_PER_SAMPLE / 2)

/* If the allowance ends the run's own future early, its leaders must have lasted for so many timeouts. */
#define MIN_CALM_TIMEOUTS 15

/* What the samples of all futures have shown. */
typedef struct
{
  ElectorOutlookMeasurement *result;
  const ElectorWorld *world;
  ElectorAllowance *allowance;
  gboolean seeks_cure;
  ElectorTime timeout;
  ElectorStalls stalls;       /* that come by themselves in world */
  guint n_repeated;           /* changes of leader beyond the first of their future */
  guint n_samples[3];         /* with no, one and several writers */
  ElectorNodeSet examples[3]; /* the writers of the first such sample */
  gboolean is_refuted;        /* It is no cure. */
} Meter;

static gboolean
has_ended (const Meter *self)
{
  return self->is_refuted || self->result->failure != ELECTOR_OUTLOOK_FAILURE_NONE
         || elector_allowance_is_spent (self->allowance) || self->result->n_changes >= ENOUGH_CHANGES;
}

/* Returns FALSE if the writers are not known. */
static gboolean
probe (Meter *self, const ElectorOutlookTrial *trial, ElectorNodeSet *writers)
{
  gboolean has_stopped = elector_trial_has_stopped (trial);

  if (!has_stopped && elector_trial_find_writers (trial, writers))
    return TRUE;
  if (!elector_allowance_is_spent (self->allowance))
    self->result->failure = has_stopped ? ELECTOR_OUTLOOK_FAILURE_STEP : ELECTOR_OUTLOOK_FAILURE_WRITE;
  return FALSE;
}

static void
count_sample (Meter *self, const ElectorOutlookTrial *trial, const ElectorNodeSet *writers)
{
  ElectorNodeSet *leaderless = &self->result->leaderless;
  guint kind = MIN (writers->n, 2);
  gboolean is_first = self->n_samples[kind]++ == 0;

  if (is_first)
    self->examples[kind] = *writers;
  for (guint node = 1; node <= trial->world.config.n_nodes && kind == 1; node++)
    if (trial->world.nodes[node - 1].status.leader == elector_node_set_get_first (writers))
      elector_node_set_remove (leaderless, node);
    else if (is_first && elector_status_is_alive (&trial->world.nodes[node - 1].status))
      elector_node_set_add (leaderless, node);
  self->is_refuted |= self->seeks_cure && self->n_samples[0] + self->n_samples[2] > 1;
}

/* --- Proofs --- */

ElectorTime
elector_world_get_longest_wait (const ElectorWorld *world)
{
  const ElectorConfig *config = &world->config;
  ElectorTime longest = elector_config_get_leader_timeout (config);

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    if (elector_parameter_get_timeout (&config->protocol->parameters[i]) != ELECTOR_TIMEOUT_NONE)
      longest = MAX (longest, config->parameters[i].high);
  return elector_world_stretch (world, longest);
}

ElectorTime
elector_config_get_shortest_timeout (const ElectorConfig *config)
{
  int fallback = elector_protocol_find_parameter (config->protocol, "election-timeout");
  ElectorRange timeout = { 0 };

  for (guint i = 0; i < config->protocol->n_parameters; i++)
    if (elector_parameter_get_timeout (&config->protocol->parameters[i]) == ELECTOR_TIMEOUT_LEADER
        && config->parameters[i].high > timeout.high)
      timeout = config->parameters[i];
  if (timeout.high == 0)
    return fallback >= 0 ? config->parameters[fallback].low : 0;
  /* A ring multiplies its parameter. */
  return timeout.low * (elector_config_get_leader_timeout (config) / timeout.high);
}

gboolean
elector_world_has_skewed_clock (const ElectorWorld *world)
{
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_status_is_alive (&world->nodes[node - 1].status) && elector_world_clock_is_skewed (world, node))
      return TRUE;
  return FALSE;
}

/* A candidate that needs a majority counts only the answers of its present term, unless a bug gives up the one leader
 * per term. One that gives up availability may let each rival restart its timer once. Whether a program counts late
 * answers is not known. */
static gboolean
is_too_slow (const ElectorOutlookMeasurement *self, const ElectorWorld *world)
{
  const ElectorConfig *config = &world->config;
  ElectorTime n_waits =
      elector_config_find_sacrifice (config, ELECTOR_PROPERTY_AVAILABILITY) != NULL ? config->n_nodes : 1;

  return elector_config_get_need (config) == ELECTOR_NEED_MAJORITY && config->protocol->script == NULL
         && elector_protocol_knows (config->protocol, ELECTOR_PROPERTY_TERM_VOTE)
         && elector_config_find_sacrifice (config, ELECTOR_PROPERTY_TERM_LEADER) == NULL
         && 2 * self->links.delay.low > n_waits * elector_world_get_longest_wait (world);
}

static gboolean
is_timely (const ElectorOutlookMeasurement *self, const ElectorWorld *world)
{
  return self->links.loss == 0 && self->links.delay.high <= elector_config_get_delay_bound (&world->config)
         && !elector_world_has_skewed_clock (world);
}

static void
keep_replicas (ElectorOutlookMeasurement *self, const ElectorOutlookTrial *trial)
{
  const ElectorConfig *config = self->topology.config;
  ElectorWorldNode *nodes = self->settled_nodes;

  if (!elector_config_has_controller (config) || config->n_nodes > ELECTOR_MAX_REPLICA_NODES)
    return;
  for (guint i = 0; i < config->n_nodes; i++)
    {
      nodes[i] = trial->world.nodes[i];
      nodes[i].deadlines = NULL;
    }
  self->settled = ELECTOR_TOPOLOGY (config, self->topology.network, nodes);
  self->settled.ignores_stalls = TRUE;
  self->replicas_change = trial->replicas_change;
  self->expired = trial->expired;
}

/* A leader outlasts its controller, so an unmet need proves nothing by itself: the leaders must be blocked too. If a
 * successor could work, it still never comes while the heartbeats are timely, because every timer has fired in the calm
 * period. */
static ElectorProof
find_replica_proof (const ElectorOutlookMeasurement *self, const ElectorOutlookTrial *trial)
{
  const ElectorTopology *settled = elector_outlook_measurement_get_settled (self);

  if (elector_replicas_leader_may_accept (settled))
    return ELECTOR_PROOF_NONE;
  if (!elector_replicas_successor_may_accept (settled))
    return ELECTOR_PROOF_NEED;
  return is_timely (self, &trial->world) && self->stalls.duration == 0
                 && trial->world.time >= trial->calm_since + trial->period
             ? ELECTOR_PROOF_REPEATS
             : ELECTOR_PROOF_NONE;
}

/* The proofs that take no further playing, for a trial that has settled without a writer. */
static ElectorProof
find_direct_proof (const ElectorOutlookMeasurement *self, const ElectorOutlookTrial *trial)
{
  if (elector_config_has_controller (self->topology.config))
    return find_replica_proof (self, trial);
  if (!elector_need_is_met (&self->topology))
    return ELECTOR_PROOF_NEED;
  if (elector_world_get_busy_until (&trial->world) == 0)
    return ELECTOR_PROOF_IDLE;
  for (guint node = 1; node <= trial->world.config.n_nodes; node++)
    if (elector_node_set_has (&trial->leaders, node) && elector_need_is_met_for (&self->topology, node))
      return ELECTOR_PROOF_NONE;
  return is_too_slow (self, &trial->world) ? ELECTOR_PROOF_TOO_SLOW : ELECTOR_PROOF_NONE;
}

/* --- One future --- */

/* Whether a node keeps trying although it could have an effect. One that is alone on its side, or in a minority, tries
 * in vain. */
static gboolean
has_contender (const ElectorOutlookMeasurement *self, const ElectorOutlookTrial *trial)
{
  const ElectorTopology *topology = &self->topology;

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    {
      guint role = trial->world.nodes[node - 1].status.role;

      if (elector_topology_is_up (topology, node) && elector_need_is_met_beside (topology, node)
          && (elector_node_set_has (&trial->active, node) || role == ELECTOR_ROLE_PRE_CANDIDATE)
          && (elector_config_get_need (topology->config) != ELECTOR_NEED_UNDECLARED
              || elector_is_majority (elector_topology_count_up (topology, node), topology->config->n_nodes)))
        return TRUE;
    }
  return FALSE;
}

/* Whether one calm period says nothing about the next. */
static gboolean
depends_on_chance (const Meter *self, const ElectorOutlookTrial *trial)
{
  return elector_world_get_busy_until (&trial->world) != 0
         && (!is_timely (self->result, &trial->world) || self->stalls.duration > 0 || self->result->links.has_cut
             || has_contender (self->result, trial));
}

static void
add_nodes (ElectorNodeSet *set, const ElectorNodeSet *more, guint n_nodes)
{
  for (guint node = 1; node <= n_nodes; node++)
    if (elector_node_set_has (more, node))
      elector_node_set_add (set, node);
}

static void
add_changes (Meter *self, ElectorOutlookTrial *trial, guint n_new, gboolean has_earlier)
{
  ElectorOutlookMeasurement *result = self->result;

  result->n_changes += n_new;
  result->n_suspicions += trial->n_suspicions;
  add_nodes (&result->suspecting, &trial->suspecting, trial->world.config.n_nodes);
  self->n_repeated += n_new - (n_new > 0 && !has_earlier);
  self->is_refuted |= self->seeks_cure && result->n_changes > 1;
  for (guint i = 0; i < ELECTOR_N_TRIGGERS; i++)
    {
      ElectorTriggerTally *tally = &result->triggers[i];

      tally->n += trial->triggers[i].n;
      tally->last = trial->triggers[i].n > 0 ? trial->triggers[i].last : tally->last;
      add_nodes (&tally->challengers, &trial->triggers[i].challengers, trial->world.config.n_nodes);
      trial->triggers[i] = (ElectorTriggerTally) { 0 };
    }
}

/* A cure has to withstand many stalls, however long its timeouts are. If stalls are all that is left to chance, their
 * number alone counts. */
static ElectorTime
find_sample_interval (const Meter *self)
{
  const ElectorOutlookMeasurement *result = self->result;
  ElectorTime timeout = elector_world_stretch (self->world, self->timeout);
  ElectorTime usual = MAX (TIMEOUTS_PER_SAMPLE * self->timeout, timeout);
  ElectorTime least = is_timely (result, self->world) && !result->links.has_cut ? 2 * timeout : usual;

  if (!self->seeks_cure || self->stalls.duration == 0)
    return usual;
  return CLAMP (STALLS_PER_SAMPLE * self->stalls.interval, least, MAX_SAMPLE_FACTOR * usual);
}

/* Plays a fixed number of timeouts from the first leader on, and samples who accepts writes. Without loss and stalls,
 * the same leaders give the same answer. */
static void
sample_future (Meter *self, ElectorOutlookTrial *trial, ElectorNodeSet writers, guint max_waiting)
{
  ElectorTime interval = find_sample_interval (self);
  gboolean has_begun = writers.n > 0 || trial->n_elected > 0;
  guint n_before = self->result->n_changes;
  ElectorTime start = trial->world.time;

  memset (trial->triggers, 0, sizeof trial->triggers);
  for (guint n_left = has_begun ? N_SAMPLES : max_waiting; n_left > 0 && !has_ended (self); n_left--)
    {
      guint n_elected = trial->n_elected;
      guint n_deposed = trial->n_deposed;

      trial->n_suspicions = 0;
      trial->suspecting = (ElectorNodeSet) { 0 };
      elector_trial_play (trial, interval);
      if ((trial->n_elected + trial->n_deposed > n_elected + n_deposed || self->result->links.loss > 0
           || self->stalls.duration > 0 || elector_trial_has_stopped (trial))
          && !probe (self, trial, &writers))
        return;
      if (has_begun)
        {
          self->result->span += interval;
          add_changes (self, trial, trial->n_elected - n_elected, self->result->n_changes > n_before);
          count_sample (self, trial, &writers);
        }
      else if (writers.n > 0 || trial->n_elected > 0)
        {
          has_begun = TRUE;
          n_left = N_SAMPLES + 1;
          /* After a leader that did not last, even the first election is a change. */
          self->result->span += trial->n_deposed > 0 ? trial->world.time - start : 0;
          add_changes (self, trial, trial->n_deposed > 0 ? trial->n_elected : 0, FALSE);
        }
      else if (self->seeks_cure)
        self->is_refuted = TRUE;
    }
}

static void
keep_activity (ElectorOutlookMeasurement *self, const ElectorOutlookTrial *trial)
{
  keep_replicas (self, trial);
  self->first = trial->first;
  self->active = trial->active;
  self->climbing = trial->climbing;
  /* The last term may have only begun. */
  if (trial->n_terms > 2 && trial->n_split_terms + 1 >= trial->n_terms && trial->leaders.n == 0)
    self->rivals = trial->candidates;
}

static ElectorOutlookState
classify (guint n_writers)
{
  return n_writers == 0 ? ELECTOR_OUTLOOK_STUCK : n_writers == 1 ? ELECTOR_OUTLOOK_WORKING : ELECTOR_OUTLOOK_SPLIT;
}

/* A program that reads the clock repeats no step, so its allowance may end before a whole future does. If the same
 * leaders have lasted until then, the run will have that much, and the destination is stated with this horizon. */
static gboolean
is_calm_up_to_horizon (const Meter *self, const ElectorOutlookTrial *trial, ElectorTime settled_since)
{
  return elector_allowance_is_spent (self->allowance) && !g_cancellable_is_cancelled (self->allowance->cancellable)
         && self->result->failure == ELECTOR_OUTLOOK_FAILURE_NONE && self->result->writers.n > 0
         && self->n_samples[0] == 0 && trial->calm_since == settled_since
         && trial->world.time - settled_since >= MIN_CALM_TIMEOUTS * self->timeout;
}

/* Plays the future that the run will have. Returns whether that has decided the destination. */
static gboolean
play_own_future (Meter *self)
{
  ElectorOutlookMeasurement *result = self->result;
  g_auto (ElectorOutlookTrial) trial = { 0 };
  gboolean has_settled = FALSE;
  ElectorTime settled_since = 0;

  elector_trial_init (&trial, self->world, &result->links, 0, self->allowance);
  has_settled = elector_trial_settle (&trial);
  settled_since = trial.calm_since;
  if (trial.overlap.ended != ELECTOR_NEVER || (has_settled && self->world->client.fencing))
    result->overlap = trial.overlap;
  result->changes_soon = trial.n_elected > 0;
  result->has_changes = trial.n_elected + trial.n_deposed > 0;
  keep_activity (result, &trial);
  if (!probe (self, &trial, &result->writers))
    return TRUE;
  if (has_settled && result->writers.n == 0)
    result->proof = find_direct_proof (result, &trial);
  if (result->proof != ELECTOR_PROOF_NONE
      || (has_settled && result->writers.n > 0 && !depends_on_chance (self, &trial)))
    {
      count_sample (self, &trial, &result->writers);
      result->destination = classify (result->writers.n);
      return TRUE;
    }
  result->is_random = TRUE;
  result->is_slow = result->writers.n == 0 && trial.n_elected == 0;
  self->is_refuted |= self->seeks_cure && (result->is_slow || result->writers.n > 1);
  sample_future (self, &trial, result->writers, MAX_WAITING_SAMPLES);
  result->first = trial.first;
  if (!self->seeks_cure && is_calm_up_to_horizon (self, &trial, settled_since))
    {
      result->horizon = trial.world.time;
      result->destination = classify (result->writers.n);
      return TRUE;
    }
  if (has_ended (self) || self->n_samples[1] + self->n_samples[2] > 0 || result->n_changes > 0)
    return FALSE;
  keep_activity (result, &trial);
  result->proof = find_direct_proof (result, &trial);
  if (result->proof == ELECTOR_PROOF_NONE && is_timely (result, self->world) && self->stalls.duration == 0
      && elector_trial_repeats (&trial, TIMEOUTS_OF_PROOF * elector_world_stretch (self->world, self->timeout)))
    result->proof = ELECTOR_PROOF_REPEATS;
  if (result->proof != ELECTOR_PROOF_NONE)
    result->destination = ELECTOR_OUTLOOK_STUCK;
  return result->proof != ELECTOR_PROOF_NONE || trial.n_elected == 0;
}

static void
play_other_future (Meter *self, guint future)
{
  g_auto (ElectorOutlookTrial) trial = { 0 };
  ElectorNodeSet writers;

  elector_trial_init (&trial, self->world, &self->result->links, future, self->allowance);
  elector_trial_settle (&trial);
  if (probe (self, &trial, &writers))
    sample_future (self, &trial, writers, N_SAMPLES);
}

/* --- All futures --- */

/* A steady state needs the samples of at least one whole future, and most of them. Leaders that seldom change, but
 * then leave long gaps, are unstable too. */
static void
conclude (Meter *self)
{
  ElectorOutlookMeasurement *result = self->result;
  guint n = self->n_samples[0] + self->n_samples[1] + self->n_samples[2];
  guint commonest = self->n_samples[2] > self->n_samples[1] ? 2 : 1;
  gboolean is_steady = n >= N_SAMPLES && 2 * self->n_samples[commonest] > n;

  if (result->failure != ELECTOR_OUTLOOK_FAILURE_NONE)
    return;
  if (self->n_repeated >= UNSTABLE_CHANGES || (!is_steady && result->n_changes > 1))
    {
      result->destination = ELECTOR_OUTLOOK_UNSTABLE;
      result->change_interval = result->span / result->n_changes;
    }
  else if (is_steady && (n >= (N_FUTURES - 1) * N_SAMPLES || result->n_changes == 0))
    {
      result->destination = classify (commonest);
      result->writers = self->examples[commonest];
    }
}

/* Lets a world play on as it is. This and the following return FALSE if a cure was sought, and refuted. */
static gboolean
play_futures (ElectorOutlookMeasurement *self, const ElectorWorld *world, ElectorAllowance *allowance,
              gboolean seeks_cure)
{
  Meter meter = { self, world, allowance, seeks_cure, elector_config_get_leader_timeout (&world->config) };
  gboolean is_decided = FALSE;
  gboolean is_own_calm = FALSE;
  gboolean is_own_restless = FALSE;
  Meter own;

  meter.stalls = elector_world_survey_stalls (world, NULL);
  is_decided = play_own_future (&meter);
  self->is_restless =
      self->span > 0 && self->n_suspicions * TIMEOUTS_PER_SAMPLE * meter.timeout >= RESTLESS_SUSPICIONS * self->span;
  if (is_decided || (seeks_cure && self->is_restless))
    return !meter.is_refuted && !self->is_restless;
  /* The next election may decide between lasting calm and lasting unrest. The run's own future counts then. */
  own = meter;
  is_own_calm = self->n_changes == 0;
  is_own_restless = self->n_changes >= MANY_CHANGES;
  for (guint future = 1; future < N_FUTURES && !is_own_restless && !has_ended (&meter); future++)
    play_other_future (&meter, future);
  if (is_own_calm && self->n_changes >= MANY_CHANGES)
    {
      meter = own;
      self->n_changes = 0;
    }
  conclude (&meter);
  return !meter.is_refuted && !elector_allowance_is_spent (allowance);
}

/* --- Stalls --- */

static void
add_recurring_changes (ElectorOutlookMeasurement *self, const ElectorStallEffect *effect, double background)
{
  double rate = effect->rate + background;

  if (self->destination != ELECTOR_OUTLOOK_UNSTABLE || effect->rate > background)
    {
      self->n_changes = effect->n_changes;
      memcpy (self->triggers, effect->triggers, sizeof self->triggers);
    }
  self->destination = ELECTOR_OUTLOOK_UNSTABLE;
  self->proof = ELECTOR_PROOF_NONE;
  self->is_random = TRUE;
  self->change_interval =
      rate * (double) ELECTOR_MAX_CHANGE_INTERVAL > 1 ? (ElectorTime) (1 / rate) : ELECTOR_MAX_CHANGE_INTERVAL;
}

/* Corrects the destination that a world has without stalls, which calm is a fork of. It is unstable if stalls keep
 * changing the leader, however rare they are. If they change the leader only for a while, what they leave behind
 * counts: a split brain, or else an unknown state if that is not what the cluster has without them. */
static gboolean
add_stalls (ElectorOutlookMeasurement *self, const ElectorWorld *world, const ElectorWorld *calm,
            ElectorAllowance *allowance, gboolean seeks_cure)
{
  Meter meter = { self, world, allowance };
  double background = self->n_changes > 0 ? self->n_changes / (double) self->span : 0;
  gboolean is_long = 2 * self->stalls.duration > elector_config_get_leader_timeout (&world->config);
  ElectorOutlookState before = self->destination;
  g_auto (ElectorOutlookTrial) trial = { 0 };
  ElectorNodeSet writers;
  ElectorStallEffect effect;
  gboolean has_changed = FALSE;

  elector_trial_init (&trial, calm, &self->links, N_FUTURES, allowance);
  elector_trial_settle (&trial);
  trial.n_elected = trial.n_deposed = 0;
  elector_stall_effect_measure (&effect, &trial, world, background, seeks_cure);
  has_changed = trial.n_elected + trial.n_deposed > 0 && self->n_changes == 0;
  self->n_few_rounds = effect.is_cut_short && is_long ? effect.n_rounds : 0;
  if (effect.recurs)
    add_recurring_changes (self, &effect, background);
  else if (before == ELECTOR_OUTLOOK_UNSTABLE)
    return FALSE;
  else if (!probe (&meter, &trial, &writers))
    {
      if (self->failure != ELECTOR_OUTLOOK_FAILURE_NONE || has_changed || (is_long && effect.n_rounds == 0))
        self->destination = ELECTOR_OUTLOOK_UNKNOWN;
    }
  else if (has_changed && classify (writers.n) != before)
    {
      self->destination = writers.n > 1 ? ELECTOR_OUTLOOK_SPLIT : ELECTOR_OUTLOOK_UNKNOWN;
      self->writers = writers;
    }
  if (self->destination == before)
    return !elector_allowance_is_spent (allowance);
  self->proof = ELECTOR_PROOF_NONE;
  self->horizon = 0;
  self->is_random = TRUE;
  return FALSE;
}

/* A controller completes a recovery only when its longest timer moves the leadership back. */
static gboolean
has_dense_stalls (const ElectorWorld *world)
{
  const ElectorConfig *config = &world->config;
  ElectorTime recovery = 0;
  ElectorNodeSet nodes = { 0 };

  for (guint i = 0; i < config->protocol->n_parameters && elector_config_has_controller (config); i++)
    if (!config->protocol->parameters[i].is_number)
      recovery = MAX (recovery, config->parameters[i].high);
  elector_world_survey_stalls (world, &nodes);
  for (guint node = 1; node <= world->config.n_nodes; node++)
    {
      ElectorStalls stalls = elector_world_get_stalls (world, node);

      if (elector_node_set_has (&nodes, node) && stalls.interval < MAX (DENSE_STALLS * stalls.duration, recovery))
        return TRUE;
    }
  return FALSE;
}

/* The world is measured without stalls, and then what single ones do. Dense stalls may do more, or less, than the sum
 * of single ones, so they are also played as they come. That result counts, unless it has missed changes that single
 * stalls cause, or the allowance did not suffice for it. */
static gboolean
play_with_stalls (ElectorOutlookMeasurement *self, const ElectorWorld *world, ElectorAllowance *allowance,
                  gboolean seeks_cure)
{
  ElectorOutlookMeasurement blank = *self;
  ElectorOutlookMeasurement single;
  ElectorWorld calm;
  gboolean holds = FALSE;

  elector_allowance_fork (allowance, &calm, world);
  elector_world_suspend_stalls (&calm);
  holds = play_futures (self, &calm, allowance, seeks_cure);
  if (self->stalls.duration > 0 && (holds || !seeks_cure) && self->failure == ELECTOR_OUTLOOK_FAILURE_NONE
      && self->proof != ELECTOR_PROOF_NEED)
    holds = add_stalls (self, world, &calm, allowance, seeks_cure);
  elector_world_clear (&calm);
  if ((seeks_cure && !holds) || !has_dense_stalls (world) || self->destination == ELECTOR_OUTLOOK_STUCK
      || self->failure != ELECTOR_OUTLOOK_FAILURE_NONE)
    return holds;
  single = *self;
  *self = blank;
  holds = play_futures (self, world, allowance, seeks_cure);
  if (self->destination != ELECTOR_OUTLOOK_UNSTABLE && self->failure == ELECTOR_OUTLOOK_FAILURE_NONE
      && (single.destination == ELECTOR_OUTLOOK_UNSTABLE
          || (self->destination == ELECTOR_OUTLOOK_UNKNOWN && elector_allowance_is_spent (allowance))))
    *self = single;
  return holds;
}

/* --- The measurement --- */

static gboolean
measure (ElectorOutlookMeasurement *self, const ElectorWorld *world, ElectorAllowance *allowance, gboolean seeks_cure)
{
  *self = (ElectorOutlookMeasurement) { .destination = ELECTOR_OUTLOOK_UNKNOWN };
  self->topology = elector_world_get_lasting_topology (world);
  elector_link_survey_init (&self->links, &self->topology);
  self->stalls = elector_world_survey_stalls (world, NULL);
  if (seeks_cure && !elector_need_is_met (&self->topology))
    return FALSE;
  return (world->stallers != NULL ? play_with_stalls : play_futures) (self, world, allowance, seeks_cure);
}

void
elector_outlook_measurement_init (ElectorOutlookMeasurement *self, const ElectorWorld *world,
                                  ElectorAllowance *allowance)
{
  measure (self, world, allowance, FALSE);
  if (self->destination != ELECTOR_OUTLOOK_WORKING)
    self->overlap = (ElectorOverlap) { 0 };
}

const ElectorTopology *
elector_outlook_measurement_get_settled (const ElectorOutlookMeasurement *self)
{
  return self->settled.config != NULL ? &self->settled : &self->topology;
}

guint
elector_outlook_measurement_count_copies (const ElectorOutlookMeasurement *self)
{
  if (self->settled.config == NULL || self->destination != ELECTOR_OUTLOOK_WORKING)
    return 0;
  return elector_replicas_count_available (&self->settled, elector_node_set_get_first (&self->writers));
}

gboolean
elector_world_is_cured (const ElectorWorld *world, ElectorCureGoal goal, ElectorAllowance *allowance)
{
  ElectorOutlookMeasurement measurement = { 0 };

  return !world->is_held && measure (&measurement, world, allowance, TRUE)
         && measurement.destination == ELECTOR_OUTLOOK_WORKING
         && measurement.overlap.ended - measurement.overlap.began <= goal.max_overlap
         && elector_need_is_met (elector_outlook_measurement_get_settled (&measurement))
         && elector_outlook_measurement_count_copies (&measurement) >= goal.min_copies;
}
