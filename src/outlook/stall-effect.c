/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/stall-effect.h"

#include "core/lease.h"
#include "core/stores.h"

#include <string.h>

/* A series ends after so many rounds in a row without a change, or with enough changes to give the rate. */
#define CALM_ROUNDS 48
#define CALM_ROUNDS_OF_CURE 24
#define ENOUGH_CHANGES 80
#define MAX_ROUNDS 192

/* So many rounds are played even if they take more than their share of the allowance. */
#define MIN_ROUNDS 4

/* The cluster has long settled after so many timeouts, so a stall that is longer ends there. */
#define MAX_STALL_TIMEOUTS 50

/* After a change, up to so many successors are deposed by their own stalls. */
#define MAX_SUCCESSORS 8

/* So many elections in the run itself are more than a failover and its aftermath. */
#define MANY_ELECTIONS 4

/* A series of rounds in one trial. */
typedef struct
{
  ElectorOutlookTrial *trial;
  const ElectorWorld *world; /* has the stalls */
  ElectorNodeSet stalling;   /* the nodes whose stalls count */
  ElectorTime timeout;
  double background;
  gboolean seeks_cure;
  ElectorRng rng;
  guint turn; /* the follower that has stalled last */
} Series;

/* Plays one round, and adds its estimate of the rate of changes. Returns FALSE if there is nothing to play. */
typedef gboolean (*RoundFunc) (Series *self, double *rate);

static ElectorNodeId
get_leader (const Series *self)
{
  return elector_node_set_get_first (&self->trial->leaders);
}

static ElectorTime
get_duration (const Series *self, guint node)
{
  return MIN (elector_world_get_stalls (self->world, node).duration, MAX_STALL_TIMEOUTS * self->timeout);
}

/* Stalls nodes so that all are stalled at the moment when the first of them begins, and lets the cluster recover.
 * Returns the number of changes, less those that would have come anyway. */
static double
play_stalls (Series *self, const ElectorNodeId *nodes, guint n)
{
  ElectorOutlookTrial *trial = self->trial;
  ElectorTime leads[ELECTOR_MAX_NODES] = { 0 }; /* how long before that moment each begins; -1 once it has */
  ElectorTime start = trial->world.time;
  ElectorTime moment = start;
  ElectorTime end = start;
  guint n_elected = trial->n_elected;
  guint n_deposed = trial->n_deposed;
  ElectorTime gap = CLAMP (2 * get_duration (self, nodes[0]), self->timeout / 2, self->timeout);

  for (guint i = 1; i < n; i++)
    {
      leads[i] = (ElectorTime) elector_rng_below (&self->rng, (guint64) get_duration (self, nodes[i]));
      moment = MAX (moment, start + leads[i]);
    }
  for (guint n_left = n; n_left > 0; n_left--)
    {
      guint next = 0;

      for (guint i = 1; i < n; i++)
        next = leads[i] > leads[next] ? i : next;
      elector_trial_play (trial, moment - leads[next] - trial->world.time);
      elector_world_stall_once (&trial->world, nodes[next], get_duration (self, nodes[next]));
      end = MAX (end, trial->world.time + get_duration (self, nodes[next]));
      leads[next] = -1;
    }
  /* The gap is random, so that stalls meet the timers in all their phases. */
  elector_trial_play (trial, end - trial->world.time + elector_rng_range (&self->rng, (ElectorRange) { gap / 2, gap }));
  if (trial->n_elected > n_elected || trial->n_deposed > n_deposed)
    elector_trial_settle_again (trial);
  return trial->n_elected - n_elected - self->background * (double) (trial->world.time - start);
}

static double
play_stall (Series *self, ElectorNodeId node)
{
  return play_stalls (self, &node, 1);
}

static double
get_frequency (const Series *self, guint node)
{
  return 1 / (double) elector_world_get_stalls (self->world, node).interval;
}

/* The leader stalls once, and then one of the other nodes in turn, which stands for all of them. */
static gboolean
play_single_stalls (Series *self, double *rate)
{
  ElectorNodeId leader = get_leader (self);
  ElectorNodeSet others = self->stalling;

  if (elector_node_set_has (&self->stalling, leader))
    *rate += play_stall (self, leader) * get_frequency (self, leader);
  elector_node_set_remove (&others, get_leader (self));
  if (others.n == 0)
    return TRUE;
  do
    self->turn = self->turn % self->world->config.n_nodes + 1;
  while (!elector_node_set_has (&others, self->turn));
  *rate += play_stall (self, (ElectorNodeId) self->turn) * get_frequency (self, self->turn) * others.n;
  return TRUE;
}

/* So many other nodes stall together that the leader loses its majority. Given the share of the time for which each is
 * stalled, the rate says how often one begins while the rest are stalled. The changes that follow until a leader
 * withstands its own stalls belong to the same occasion. */
static gboolean
play_joint_stalls (Series *self, double *rate)
{
  ElectorNodeId nodes[ELECTOR_MAX_NODES];
  ElectorNodeSet voters;
  guint n_needed = elector_trial_count_spare_voters (self->trial, get_leader (self), &voters) + 1;
  guint n_elected = self->trial->n_elected;
  double frequency = n_needed;
  double n_changes = 0;
  guint n = 0;

  for (guint node = 1; node <= self->world->config.n_nodes; node++)
    if (elector_node_set_has (&voters, node) && elector_node_set_has (&self->stalling, node))
      nodes[n++] = (ElectorNodeId) node;
  if (n_needed < 2 || n_needed > n)
    return FALSE;
  for (guint i = 0; i < n_needed; i++)
    {
      guint drawn = i + (guint) elector_rng_below (&self->rng, n - i);
      ElectorNodeId node = nodes[drawn];

      nodes[drawn] = nodes[i];
      nodes[i] = node;
      frequency *= get_frequency (self, node) * (n - i) / (i + 1);
      frequency *= i > 0 ? (double) elector_world_get_stalls (self->world, node).duration : 1;
    }
  n_changes = play_stalls (self, nodes, n_needed);
  for (guint i = 0; i < MAX_SUCCESSORS && self->trial->n_elected > n_elected
                    && elector_node_set_has (&self->stalling, get_leader (self));
       i++)
    {
      n_elected = self->trial->n_elected;
      n_changes += play_stall (self, get_leader (self));
    }
  *rate += n_changes * frequency;
  return TRUE;
}

/* Changes can end by themselves only if the lead passes to a node that does not stall. Stalls of a lock's stores depose
 * any holder. */
static gboolean
is_leader_exposed (const Series *self)
{
  ElectorNodeSet stores = elector_config_list_servers (&self->world->config);

  for (guint node = 1; node <= self->world->config.n_nodes; node++)
    if (elector_node_set_has (&self->stalling, node)
        && (elector_node_set_has (&stores, node) || elector_node_set_has (&self->trial->leaders, node)))
      return TRUE;
  return FALSE;
}

/* What a series leaves of the allowance: for other cures, for joint stalls, or only for a look at the result. */
static gint64
get_reserve (const Series *self)
{
  ElectorNodeSet voters;
  gboolean has_no_joint = !elector_protocol_elects (self->world->config.protocol)
                          && elector_trial_count_spare_voters (self->trial, get_leader (self), &voters) == 0;

  return self->trial->allowance->n_events / 8 * (self->seeks_cure ? 6 : has_no_joint ? 1 : 4);
}

/* Changes recur if the second half of the rounds has two, and more than the background explains. The first half does
 * not count for that, because the lead may pass through some nodes that stall until it reaches one that does not. If
 * the allowance ends a series after a few rounds, as it does for most programs, one change has to do. */
static void
play_series (Series *self, RoundFunc play_round, ElectorStallEffect *effect)
{
  ElectorOutlookTrial *trial = self->trial;
  gint64 reserve = get_reserve (self);
  guint max_calm = self->seeks_cure ? CALM_ROUNDS_OF_CURE : CALM_ROUNDS;
  guint n_elected[MAX_ROUNDS + 1] = { trial->n_elected }; /* after each round */
  ElectorTime times[MAX_ROUNDS + 1] = { trial->world.time };
  double sum = 0;
  double rate = 0;
  double expected = 0;
  guint half = 0;
  guint n = 0;

  memset (trial->triggers, 0, sizeof trial->triggers);
  while (n < MAX_ROUNDS && n_elected[n] - n_elected[0] < (self->seeks_cure ? 2 : ENOUGH_CHANGES)
         && (n < max_calm || n_elected[n] > n_elected[n - max_calm])
         && (n < MIN_ROUNDS || trial->allowance->n_events > reserve) && play_round (self, &sum)
         && !elector_trial_has_stopped (trial))
    {
      n++;
      n_elected[n] = trial->n_elected;
      times[n] = trial->world.time;
      rate = sum / n;
    }
  effect->n_rounds += n;
  effect->n_changes = n_elected[n] - n_elected[0];
  effect->rate = MAX (rate, 0);
  half = n / 2;
  expected = self->background * (double) (times[n] - times[half]);
  effect->recurs = self->seeks_cure ? effect->n_changes > 1 : n_elected[n] - n_elected[half] >= 2 + 3 * expected;
  effect->is_cut_short |= n > 0 && n < max_calm && trial->allowance->n_events <= reserve;
  if (effect->is_cut_short && self->background == 0 && !self->seeks_cure)
    effect->recurs |= effect->n_changes > 0 && is_leader_exposed (self);
  memcpy (effect->triggers, trial->triggers, sizeof effect->triggers);
}

/* The changes at the successors' own stalls would not have come without the joint ones. */
static void
credit_joint_stalls (ElectorTriggerTally *triggers)
{
  if (triggers[ELECTOR_TRIGGER_JOINT_STALL].n == 0)
    return;
  triggers[ELECTOR_TRIGGER_JOINT_STALL].n += triggers[ELECTOR_TRIGGER_LEADER_STALL].n;
  triggers[ELECTOR_TRIGGER_LEADER_STALL] = (ElectorTriggerTally) { 0 };
}

/* The run may have had far more stalls than a series. Its own changes recur if two fall into its second half. */
static void
consult_run (const Series *self, ElectorStallEffect *effect)
{
  const ElectorElections *past = &self->world->elections;
  ElectorTime span = self->world->time - past->since;

  if (past->n >= MANY_ELECTIONS && past->last[1] > past->since + span / 2 && is_leader_exposed (self))
    *effect = (ElectorStallEffect) { .n_changes = past->n - 1, .recurs = TRUE, .rate = (past->n - 1) / (double) span };
}

void
elector_stall_effect_measure (ElectorStallEffect *self, ElectorOutlookTrial *trial, const ElectorWorld *world,
                              double background, gboolean seeks_cure)
{
  Series series = { trial, world, .background = background, .seeks_cure = seeks_cure };

  *self = (ElectorStallEffect) { 0 };
  series.timeout = elector_world_stretch (world, elector_config_get_leader_timeout (&world->config));
  elector_rng_seed (&series.rng, world->seed, 0);
  elector_world_survey_stalls (world, &series.stalling);
  play_series (&series, play_single_stalls, self);
  if (!self->recurs && !elector_trial_has_stopped (trial))
    {
      play_series (&series, play_joint_stalls, self);
      credit_joint_stalls (self->triggers);
    }
  if (!self->recurs && !seeks_cure && background == 0)
    consult_run (&series, self);
}
