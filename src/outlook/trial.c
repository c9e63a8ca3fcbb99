/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "outlook/trial.h"

#include "outlook/needs.h"
#include "script/script.h"

/* An event of a script is a few times as costly as one in C if its step is cached, and far more if the program runs. */
#define EVENTS_OF_C 2000000
#define EVENTS_OF_SCRIPT 500000
#define EVENTS_PER_REQUEST 50
#define USEC_OF_PROGRAM (2 * (gint64) G_USEC_PER_SEC)
#define EVENTS_PER_CHECK 16

/* A trial gives up after so many settle times. */
#define MAX_PERIODS 6

/* A write may be lost, or refused by a leader that is busy, so it is sent so often within one settle time. */
#define WRITE_ATTEMPTS 8

/* The settle time assumes timely messages. With slow ones, an election and a commit take so many delays more. */
#define DELAYS_PER_PERIOD 8

ElectorAllowance
elector_allowance_make (const ElectorConfig *config, GCancellable *cancellable)
{
  ElectorScript *script = config->protocol->script;
  gboolean may_be_slow = script != NULL && !elector_script_is_shipped (script);

  return (ElectorAllowance) {
    .n_events = script != NULL ? EVENTS_OF_SCRIPT : EVENTS_OF_C,
    .deadline = may_be_slow ? g_get_monotonic_time () + USEC_OF_PROGRAM : G_MAXINT64,
    .cancellable = cancellable,
    .n_requests = script != NULL ? elector_script_count_trial_requests (script) : 0,
  };
}

gboolean
elector_allowance_is_spent (const ElectorAllowance *self)
{
  return self->n_events <= 0 || g_cancellable_is_cancelled (self->cancellable)
         || (self->deadline != G_MAXINT64 && g_get_monotonic_time () > self->deadline);
}

static void
check_allowance (ElectorAllowance *self, ElectorScript *script)
{
  guint n_requests = script != NULL ? elector_script_count_trial_requests (script) : 0;

  self->n_events -= (gint64) (n_requests - self->n_requests) * EVENTS_PER_REQUEST;
  self->n_requests = n_requests;
  if (elector_allowance_is_spent (self))
    self->n_events = 0;
}

/* Returns FALSE if nothing happens up to until, or if the allowance is spent. */
static gboolean
step (ElectorWorld *world, ElectorTime until, ElectorAllowance *allowance)
{
  if (--allowance->n_events % EVENTS_PER_CHECK == 0)
    check_allowance (allowance, world->config.protocol->script);
  if (allowance->n_events <= 0)
    return FALSE;
  if (elector_world_step (world, until))
    return TRUE;
  elector_world_set_time (world, until);
  return FALSE;
}

void
elector_trial_fork (ElectorWorld *fork, const ElectorWorld *world, ElectorAllowance *allowance)
{
  elector_world_copy (fork, world);
  elector_world_schedule (fork, NULL, 0);
  fork->config.is_trial = TRUE;
  /* Copying 256 bytes costs about as much as one event. */
  allowance->n_events -= 8 + (gint64) (world->config.n_nodes * world->state_size / 256) + world->n_flights / 4;
}

ElectorNetworkConfig
elector_trial_survey_links (const ElectorNetwork *network)
{
  ElectorNetworkConfig all = network->config;

  for (guint i = 0; i < network->n_links; i++)
    {
      const ElectorNetworkConfig *link = &network->links[i].config;

      all.delay = (ElectorRange) { MIN (all.delay.low, link->delay.low), MAX (all.delay.high, link->delay.high) };
      all.loss = MAX (all.loss, link->loss);
      all.duplicate = MAX (all.duplicate, link->duplicate);
    }
  return all;
}

/* For so long the same nodes have to lead before that counts as final. */
static ElectorTime
get_period (const ElectorWorld *world)
{
  return elector_config_get_settle_time (&world->config)
         + DELAYS_PER_PERIOD * elector_trial_survey_links (&world->network).delay.high;
}

static ElectorNodeSet
find_leaders (const ElectorWorld *world)
{
  ElectorNodeSet leaders = { 0 };

  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_status_leads (&world->nodes[node - 1].status))
      elector_node_set_add (&leaders, node);
  return leaders;
}

/* --- Writes --- */

typedef struct
{
  guint32 n_earlier;      /* Writes up to this number were sent before the probe. */
  ElectorNodeSet waiting; /* the leaders that have not accepted a write yet, and still lead */
  ElectorNodeSet *writers;
} Probe;

static guint32
watch_writes (ElectorRecord *record, gpointer user_data)
{
  Probe *self = user_data;

  if (record->kind == ELECTOR_RECORD_ACCEPT && record->a > self->n_earlier
      && elector_node_set_has (&self->waiting, record->node))
    {
      elector_node_set_add (self->writers, record->node);
      elector_node_set_remove (&self->waiting, record->node);
    }
  else if (record->kind == ELECTOR_RECORD_CRASH
           || (record->kind == ELECTOR_RECORD_ROLE && record->detail != ELECTOR_ROLE_LEADER))
    elector_node_set_remove (&self->waiting, record->node);
  return 0;
}

gboolean
elector_trial_find_writers (const ElectorWorld *world, ElectorAllowance *allowance, ElectorNodeSet *writers)
{
  Probe probe = { world->client.n_writes, find_leaders (world), writers };
  ElectorTime interval = get_period (world) / WRITE_ATTEMPTS;
  ElectorWorld fork;
  gboolean is_decided;

  *writers = (ElectorNodeSet) { 0 };
  if (probe.waiting.n == 0)
    return TRUE;
  elector_trial_fork (&fork, world, allowance);
  fork.sink = watch_writes;
  fork.sink_data = &probe;
  for (guint attempt = 0; attempt < WRITE_ATTEMPTS && probe.waiting.n > 0; attempt++)
    {
      ElectorTime until = fork.time + interval;

      for (guint node = 1; node <= fork.config.n_nodes; node++)
        if (elector_node_set_has (&probe.waiting, node))
          elector_world_apply (&fork, &(ElectorFault) { .kind = ELECTOR_FAULT_WRITE, .node = (ElectorNodeId) node });
      while (probe.waiting.n > 0 && step (&fork, until, allowance))
        ;
    }
  is_decided = probe.waiting.n == 0 || (fork.error == NULL && allowance->n_events > 0);
  elector_world_clear (&fork);
  return is_decided;
}

/* --- Playing on --- */

typedef struct
{
  ElectorOutlookTrial trial;
  const ElectorProtocol *protocol;
  ElectorNodeSet leaders;
  ElectorTime period;
  ElectorTime calm_since;
} Watch;

static void
note_leading (Watch *self, const ElectorRecord *record, gboolean leads)
{
  if (elector_node_set_has (&self->leaders, record->node) == leads)
    return;
  (leads ? elector_node_set_add : elector_node_set_remove) (&self->leaders, record->node);
  self->trial.n_elected += leads;
  self->trial.n_deposed += !leads;
  self->trial.trying = self->trial.climbing = (ElectorNodeSet) { 0 };
  self->calm_since = record->time;
}

/* What happens in the second half of a calm period is taken to go on forever. */
static guint32
watch_leaders (ElectorRecord *record, gpointer user_data)
{
  Watch *self = user_data;
  gboolean is_late = record->time - self->calm_since > self->period / 2;

  if (record->kind == ELECTOR_RECORD_ROLE || record->kind == ELECTOR_RECORD_CRASH)
    note_leading (self, record, record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER);
  else if (record->kind == ELECTOR_RECORD_TERM && is_late)
    elector_node_set_add (&self->trial.climbing, record->node);
  else if (record->kind == ELECTOR_RECORD_STEP && is_late && self->protocol->steps[record->code].starts_election)
    elector_node_set_add (&self->trial.trying, record->node);
  return 0;
}

static gboolean
is_idle (const ElectorWorld *world)
{
  for (guint i = 0; i < world->config.n_nodes; i++)
    for (guint timer = 0; timer < world->config.protocol->timers.length; timer++)
      if (elector_status_is_up (&world->nodes[i].status) && world->nodes[i].deadlines[timer] != ELECTOR_NEVER)
        return FALSE;
  return world->n_flights == world->n_free_slots;
}

/* Whether the outcome could be a matter of luck, so that the trial goes on: a cluster that has what it needs may have
 * had split votes, and a challenger that reaches a majority may have lost a race with a heartbeat. */
static gboolean
may_still_change (const ElectorWorld *world, const ElectorOutlookTrial *trial)
{
  ElectorTopology topology;

  ELECTOR_TOPOLOGY_INIT (&topology, &world->config, world);
  if (!elector_need_is_met (&topology) || is_idle (world))
    return FALSE;
  for (guint node = 1; node <= world->config.n_nodes; node++)
    if (elector_node_set_has (&trial->trying, node)
        && elector_topology_count_reach (&topology, node) > world->config.n_nodes / 2)
      return TRUE;
  return trial->writers.n == 0;
}

ElectorOutlookTrial
elector_trial_run (ElectorWorld *fork, ElectorAllowance *allowance)
{
  Watch watch = { .protocol = fork->config.protocol, .leaders = find_leaders (fork), .period = get_period (fork) };
  ElectorOutlookTrial *trial = &watch.trial;
  ElectorTime start = fork->time;
  ElectorTime limit = start + MAX_PERIODS * watch.period;
  gboolean is_decided = TRUE;

  fork->sink = watch_leaders;
  fork->sink_data = &watch;
  do
    {
      watch.calm_since = fork->time;
      while (step (fork, MIN (watch.calm_since + watch.period, limit), allowance))
        ;
      if (fork->error != NULL || allowance->n_events <= 0 || watch.calm_since + watch.period > limit)
        break;
      is_decided = elector_trial_find_writers (fork, allowance, &trial->writers);
    }
  while (is_decided && fork->time + watch.period <= limit && may_still_change (fork, trial));
  if (allowance->n_events <= 0)
    trial->end = ELECTOR_TRIAL_EXHAUSTED;
  else if (fork->error != NULL || !is_decided)
    trial->end = ELECTOR_TRIAL_FAILED;
  else if (watch.calm_since + watch.period > limit)
    trial->end = ELECTOR_TRIAL_RESTLESS;
  trial->span = fork->time - start;
  trial->is_idle = is_idle (fork);
  fork->sink = NULL;
  fork->sink_data = NULL;
  return *trial;
}
