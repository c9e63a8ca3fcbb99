/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/fault-model.h"

#include "base/intern.h"

#include <string.h>

/* In timeouts: how long a run may take to elect its first leader, and how long it is watched after the fault. */
#define SETTLING_MAX 20
#define AFTERMATH 3

/* In the lease model, node 1 is the store. */
#define STORE_NODE 1

/* Larger clusters behave alike, and only take longer to simulate. */
#define NODES_MAX 9

/* The parameter of each model that a logged setting corresponds to. */
static const struct
{
  const char *protocol;
  const char *parameter;
  ElectorTimerSetting setting;
} parameters[] = {
  { "raft", "election-timeout", ELECTOR_SETTING_TIMEOUT }, { "raft", "heartbeat", ELECTOR_SETTING_HEARTBEAT },
  { "kraft", "fetch-timeout", ELECTOR_SETTING_TIMEOUT },   { "lease", "lease-duration", ELECTOR_SETTING_TIMEOUT },
  { "lease", "retry-period", ELECTOR_SETTING_HEARTBEAT },  { "lease", "renew-deadline", ELECTOR_SETTING_DEADLINE },
};

typedef struct
{
  guint64 seed;
  ElectorNodeId leader;
  ElectorFault begin;
  ElectorFault end;
  ElectorTime until;
  gboolean is_armed; /* the fault has begun */
  gboolean is_lost;
  ElectorTime elected; /* when a node first became leader after that, or ELECTOR_NEVER */
} Trial;

void
elector_model_result_clear (ElectorModelResult *self)
{
  g_clear_object (&self->example);
}

/* Scales a range to another setting. Before and after, it lies below its setting by a lead of one tick, or none. */
static ElectorRange
scale (ElectorRange range, ElectorTime old_lead, ElectorTime setting, ElectorTime lead)
{
  double high = (double) (range.high + old_lead) * (double) setting / (double) (range.low + old_lead);

  return (ElectorRange) { setting - lead, (ElectorTime) high - lead };
}

static gboolean
set_up (const ElectorCluster *cluster, const ElectorTimers *timers, ElectorScenarioParts *parts)
{
  const ElectorProtocol *protocol = cluster->system->protocol;
  const ElectorTime values[ELECTOR_N_SETTINGS] = {
    [ELECTOR_SETTING_TIMEOUT] = timers->timeout,
    [ELECTOR_SETTING_HEARTBEAT] = timers->heartbeat,
    [ELECTOR_SETTING_DEADLINE] = timers->deadline,
  };
  guint n_nodes = MIN (elector_cluster_count_voters (cluster), NODES_MAX);

  if (cluster->system->election == ELECTOR_ELECTION_LOCK)
    n_nodes++;
  if (protocol == NULL || n_nodes < 2 || timers->timeout * (SETTLING_MAX + AFTERMATH) > ELECTOR_MAX_DURATION
      || (timers->heartbeat > 0 && timers->heartbeat * 1000 < timers->timeout)
      || !elector_log_system_set_up (cluster->system, n_nodes, parts, NULL))
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (parameters); i++)
    {
      int index = elector_protocol_find_parameter (protocol, parameters[i].parameter);
      ElectorTime value = values[parameters[i].setting];
      ElectorRange *range = &parts->config.parameters[MAX (index, 0)];

      if (strcmp (protocol->id, parameters[i].protocol) != 0 || index < 0 || value <= 0)
        continue;
      if (parameters[i].setting == ELECTOR_SETTING_TIMEOUT && cluster->system->timeout_lead > 0)
        *range = scale (*range, cluster->system->timeout_lead, value, MIN (timers->heartbeat, value / 2));
      else
        *range = scale (*range, 0, value, 0);
    }
  return elector_protocol_find_rule (protocol, "pre-vote") < 0
         || elector_scenario_parts_set_rule (parts, "pre-vote", timers->has_pre_vote, NULL);
}

static guint32
watch_roles (ElectorRecord *record, gpointer data)
{
  Trial *trial = data;

  if (!trial->is_armed || record->kind != ELECTOR_RECORD_ROLE)
    return 0;
  if (record->node == trial->leader || record->detail == ELECTOR_ROLE_LEADER)
    trial->is_lost = TRUE;
  if (record->detail == ELECTOR_ROLE_LEADER)
    trial->elected = MIN (trial->elected, record->time);
  return 0;
}

static ElectorNodeId
find_leader (const ElectorWorld *world)
{
  return elector_status_find_leader (&world->nodes[0].status, sizeof *world->nodes, world->config.n_nodes,
                                     ELECTOR_LEADER_LOWEST);
}

static void
plan_fault (Trial *trial, ElectorModelFault fault, guint n_nodes, ElectorTime begin, ElectorTime length)
{
  ElectorNodeId node = fault == ELECTOR_MODEL_STORE_PAUSED ? STORE_NODE : trial->leader;
  guint16 groups[NODES_MAX + 1] = { 0 };

  trial->begin = (ElectorFault) { .time = begin, .kind = ELECTOR_FAULT_PAUSE, .node = node };
  trial->end = (ElectorFault) { .time = begin + length, .kind = ELECTOR_FAULT_RESUME, .node = node };
  if (fault == ELECTOR_MODEL_LEADER_CRASHED)
    {
      trial->begin.kind = ELECTOR_FAULT_CRASH;
      trial->end.kind = ELECTOR_FAULT_RECOVER;
    }
  else if (fault == ELECTOR_MODEL_FOLLOWER_CUT_OFF)
    {
      groups[trial->leader % n_nodes] = 1;
      trial->begin = (ElectorFault) { .time = begin,
                                      .kind = ELECTOR_FAULT_PARTITION,
                                      .groups = elector_intern (groups, n_nodes * sizeof *groups) };
      trial->end = (ElectorFault) { .time = begin + length, .kind = ELECTOR_FAULT_HEAL };
    }
}

/* Runs one trial. Returns FALSE if no leader was elected that could be lost. */
static gboolean
run_trial (const ElectorScenarioParts *parts, ElectorTime timeout, ElectorModelFault fault, ElectorTime length,
           Trial *trial)
{
  ElectorWorld world;
  ElectorFault faults[2];
  ElectorTime time = 0;

  elector_world_init (&world, &parts->config, &parts->network, trial->seed, watch_roles, trial);
  elector_world_boot (&world);
  while (find_leader (&world) == ELECTOR_NO_NODE && time < SETTLING_MAX * timeout)
    elector_world_run (&world, time += timeout / 2);

  /* The fault begins at a different point of the heartbeat cycle in each trial. */
  time += timeout / 2 + timeout / 2 * (ElectorTime) (trial->seed * 37 % 101) / 101;
  elector_world_run (&world, time);
  trial->leader = find_leader (&world);
  if (trial->leader != ELECTOR_NO_NODE)
    {
      plan_fault (trial, fault, parts->config.n_nodes, time + 1, length);
      faults[0] = trial->begin;
      faults[1] = trial->end;
      trial->until = trial->end.time + AFTERMATH * timeout;
      trial->is_armed = TRUE;
      elector_world_schedule (&world, faults, G_N_ELEMENTS (faults));
      while (trial->elected == ELECTOR_NEVER && elector_world_step (&world, trial->until))
        continue;
    }
  elector_world_clear (&world);
  return trial->is_armed;
}

/* Takes over the parts. */
static ElectorScenario *
make_example (ElectorScenarioParts *parts, const Trial *trial)
{
  parts->seed = trial->seed;
  parts->until = MIN (trial->until, ELECTOR_MAX_DURATION);
  g_array_append_val (parts->faults, trial->begin);
  g_array_append_val (parts->faults, trial->end);
  return elector_scenario_new (parts);
}

static int
compare_times (gconstpointer a, gconstpointer b)
{
  ElectorTime first = *(const ElectorTime *) a, second = *(const ElectorTime *) b;

  return (first > second) - (first < second);
}

/* Simulates a fault of the given length with the seeds 1 to n_runs. Returns FALSE if the system has no model, if the
 * settings are beyond what the model can run, or on cancellation. */
gboolean
elector_fault_model_run (const ElectorCluster *cluster, const ElectorTimers *timers, ElectorModelFault fault,
                         ElectorTime length, guint n_runs, GCancellable *cancellable, ElectorModelResult *result)
{
  g_auto (ElectorScenarioParts) parts = { 0 };
  g_autoptr (GArray) failovers = g_array_new (FALSE, FALSE, sizeof (ElectorTime));
  Trial examples[2] = { 0 }; /* the first trial that kept its leader, and the first that lost it */

  *result = (ElectorModelResult) { 0 };
  if (!set_up (cluster, timers, &parts) || length > ELECTOR_MAX_DURATION / 2)
    return FALSE;
  for (guint seed = 1; seed <= n_runs; seed++)
    {
      Trial trial = { .seed = seed, .elected = ELECTOR_NEVER };
      ElectorTime failover;

      if (g_cancellable_is_cancelled (cancellable) || !run_trial (&parts, timers->timeout, fault, length, &trial))
        return FALSE;
      result->n_runs++;
      result->n_lost += trial.is_lost;
      if (examples[trial.is_lost].seed == 0)
        examples[trial.is_lost] = trial;
      failover = trial.elected - trial.begin.time;
      if (trial.elected != ELECTOR_NEVER)
        g_array_append_val (failovers, failover);
    }
  g_array_sort (failovers, compare_times);
  if (failovers->len > 0)
    result->failover = g_array_index (failovers, ElectorTime, failovers->len / 2);
  result->example = make_example (&parts, &examples[result->n_lost > 0]);
  return TRUE;
}
