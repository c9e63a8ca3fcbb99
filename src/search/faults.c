/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/faults.h"

#include "base/intern.h"
#include "search/guarantees.h"
#include "search/setups.h"

#define MIN_FAULTS 3
#define MAX_FAULTS 10
#define MAX_FAULTS_IN_SHORT_RUN 7
#define MAX_CHASED 3
#define MAX_ISOLATIONS 4

/* Shortened runs have this part of the usual intervals, but their pace is at least so many message delays. After the
 * nodes have converged, such a run goes on for a part of the pace. */
#define SHORTENING 4
#define DELAYS_PER_PACE 70
#define QUIET_PART 10

/* A slow link takes up to so many times the delay that the algorithm tolerates. */
#define MAX_SLOWDOWN 12

#define MAX_LOSS_PERCENT 60
#define MAX_DUPLICATION_PERCENT 20
#define MAX_WRITES_IN_A_ROW 3

/* The client that probes for progress asks each node so often within the settling time. */
#define N_PROBE_ROUNDS 4

/* What is drawn once for a sequence of faults. */
typedef struct
{
  guint32 classes;
  gboolean is_short;
  guint absent; /* a node that is out from the first fault to the last, and so falls far behind; or 0 */
} Sequence;

guint
elector_faults_get_ranked (const ElectorExecution *execution, guint rank)
{
  const ElectorPlan *plan = execution->plan;

  return plan->get_ranked != NULL ? plan->get_ranked (plan->monitor_data, &execution->setup.config, rank) : rank;
}

ElectorFault
elector_faults_make_toggle (const ElectorExecution *execution, guint node, ElectorTime time)
{
  static const ElectorFaultKind kinds[ELECTOR_N_CONDITIONS] = {
    [ELECTOR_CONDITION_UP] = ELECTOR_FAULT_CRASH,
    [ELECTOR_CONDITION_CRASHED] = ELECTOR_FAULT_RECOVER,
    [ELECTOR_CONDITION_PAUSED] = ELECTOR_FAULT_RESUME,
  };

  return (ElectorFault) { .time = time,
                          .kind = kinds[elector_world_get_condition (&execution->world, (ElectorNodeId) node)],
                          .node = (ElectorNodeId) node };
}

ElectorFault
elector_faults_make_split (const ElectorExecution *execution, guint first, guint size, ElectorTime time)
{
  guint n_nodes = execution->setup.config.n_nodes;
  guint16 sides[ELECTOR_PLAN_MAX_NODES] = { 0 };
  guint16 groups[ELECTOR_PLAN_MAX_NODES] = { 0 };

  if (execution->world.network.partitioned)
    return (ElectorFault) { .time = time, .kind = ELECTOR_FAULT_HEAL };
  for (guint i = 0; i < size; i++)
    sides[(first - 1 + i) % n_nodes] = 1;
  elector_groups_number (sides, n_nodes, groups);
  return (ElectorFault) { .time = time,
                          .kind = ELECTOR_FAULT_PARTITION,
                          .groups = elector_intern (groups, n_nodes * sizeof *groups) };
}

/* --- When --- */

/* Returns the time by which the intervals between faults are measured. */
static ElectorTime
get_pace (const ElectorExecution *execution)
{
  ElectorTime shortened = MAX (execution->within / SHORTENING, DELAYS_PER_PACE * execution->plan->network.delay.high);

  return execution->effort->shortens_runs ? MIN (shortened, execution->within) : execution->within;
}

gboolean
elector_faults_has_converged (const ElectorExecution *execution)
{
  ElectorTopology topology = elector_world_get_topology (&execution->world);

  return elector_topology_sides_agree (&topology);
}

void
elector_faults_await_convergence (ElectorExecution *execution)
{
  ElectorTime until = execution->fault.time + MAX (execution->within / SHORTENING, get_pace (execution) / 2);

  while (!elector_faults_has_converged (execution) && elector_execution_step (execution, until))
    continue;
  if (execution->plan->write_interval > 0)
    elector_execution_inject (execution,
                              &(ElectorFault) { .time = execution->world.time + 1,
                                                .kind = ELECTOR_FAULT_WRITE,
                                                .node = (ElectorNodeId) elector_faults_find_leader (execution) });
  elector_execution_run_to (execution, execution->world.time + get_pace (execution) / QUIET_PART);
}

/* Waits as long as the monitor does. Returns whether the execution would pass if its settling time ended then. */
static gboolean
would_pass (ElectorExecution *execution)
{
  g_autoptr (ElectorExecution) probe = NULL;

  while (elector_execution_is_waiting (execution))
    if (!elector_execution_step (execution, elector_execution_get_deadline (execution)))
      return FALSE;
  probe = elector_execution_fork (execution);
  probe->within = MIN (probe->within, probe->world.time - probe->fault.time);
  elector_execution_finish (probe, 0);
  return !elector_execution_has_ended (probe);
}

gboolean
elector_faults_settle_early (ElectorExecution *execution)
{
  elector_faults_await_convergence (execution);
  return would_pass (execution);
}

ElectorTime
elector_faults_draw_duration (ElectorRng *rng, ElectorTime maximum)
{
  return (1 + (ElectorTime) elector_rng_below (rng, (guint64) MAX (maximum / ELECTOR_MSEC, 1))) * ELECTOR_MSEC;
}

ElectorTime
elector_faults_settle (ElectorExecution *execution, ElectorRng *rng, gboolean is_early)
{
  ElectorTime time = elector_execution_get_deadline (execution);

  /* The monitor is asked last, so that checks with other monitors make the same runs, and share their steps. */
  if (is_early || (execution->effort->shortens_runs && !execution->plan->isolates_faults))
    {
      elector_faults_await_convergence (execution);
      if ((is_early && elector_faults_has_converged (execution)) || would_pass (execution))
        time = 0;
    }
  time = MAX (time, execution->world.time) + elector_faults_draw_duration (rng, get_pace (execution) / 10);
  elector_execution_run (execution, time - 1);
  return time;
}

/* Runs to just after one of the next steps of an election, and returns the time. */
static ElectorTime
await_election_step (ElectorExecution *execution, ElectorRng *rng, ElectorTime patience)
{
  guint64 n_steps = 1 + elector_rng_below (rng, 2 * (guint64) execution->setup.config.n_nodes);
  ElectorTime until = execution->world.time + patience;

  while (n_steps > 0 && elector_execution_step (execution, until))
    n_steps -= execution->actor != ELECTOR_NO_NODE;
  return (n_steps == 0 ? execution->world.time : until) + 1;
}

/* Runs to a moment soon after the cluster has a leader again, and returns the time. */
static ElectorTime
await_calm (ElectorExecution *execution, ElectorRng *rng)
{
  elector_execution_await_calm (execution, execution->world.time + execution->within / 4);
  return execution->world.time + elector_faults_draw_duration (rng, execution->within / 20);
}

static ElectorTime
draw_time (ElectorExecution *execution, ElectorRng *rng, gboolean is_short)
{
  guint64 choice = elector_rng_below (rng, 6);

  if (is_short && (choice == 0 || choice == 3))
    return await_calm (execution, rng);
  switch (choice)
    {
    case 0:
      return elector_faults_settle (execution, rng, FALSE);
    case 1:
      return execution->world.time + elector_faults_draw_duration (rng, execution->plan->network.delay.high);
    case 2:
      return execution->world.time + elector_faults_draw_duration (rng, get_pace (execution) / 3);
    default:
      return await_election_step (execution, rng, get_pace (execution) / (is_short ? 6 : 2));
    }
}

/* --- What --- */

static guint
find_highest_up (const ElectorExecution *execution)
{
  guint rank = execution->setup.config.n_nodes;

  while (rank > 1 && !elector_execution_is_up (execution, elector_faults_get_ranked (execution, rank)))
    rank--;
  return elector_faults_get_ranked (execution, rank);
}

/* Returns the leader of the highest term, or otherwise. */
static guint
find_leader (const ElectorExecution *execution, guint otherwise)
{
  ElectorTopology topology = elector_world_get_topology (&execution->world);
  guint leader = elector_topology_find_newest_leader (&topology);

  return leader != ELECTOR_NO_NODE ? leader : otherwise;
}

guint
elector_faults_find_leader (const ElectorExecution *execution)
{
  return find_leader (execution, find_highest_up (execution));
}

/* Prefers the nodes that matter: the leader or the highest, the last to act, and the one that the last fault hit. */
static guint
choose_victim (const ElectorExecution *execution, guint choice, guint any)
{
  if (choice == 0)
    return elector_faults_find_leader (execution);
  if (choice == 1 && execution->actor != ELECTOR_NO_NODE)
    return execution->actor;
  if (choice == 2 && execution->fault.node != ELECTOR_NO_NODE)
    return execution->fault.node;
  return any;
}

static ElectorFault
draw_link_fault (const ElectorExecution *execution, ElectorRng *rng, ElectorFaultClass class, ElectorFault fault)
{
  const ElectorNetwork *network = &execution->world.network;
  guint n_nodes = execution->setup.config.n_nodes;
  ElectorNodeId other = (ElectorNodeId) ((fault.node + elector_rng_below (rng, n_nodes - 1)) % n_nodes + 1);
  ElectorTime tolerated = MAX (elector_config_get_delay_bound (&execution->setup.config), ELECTOR_MSEC);

  fault.one_way = elector_rng_below (rng, 3) > 0;
  fault.peer = other;
  if (elector_rng_below (rng, 2) == 0)
    {
      fault.peer = fault.node;
      fault.node = other;
    }
  if (class == ELECTOR_FAULT_CLASS_CUT)
    {
      fault.kind = elector_network_is_cut (network, fault.node, fault.peer) ? ELECTOR_FAULT_RESTORE : ELECTOR_FAULT_CUT;
      return fault;
    }
  fault.kind = ELECTOR_FAULT_DELAY;
  fault.delay.low = elector_faults_draw_duration (rng, MAX_SLOWDOWN * tolerated / 2);
  fault.delay.high = fault.delay.low + elector_faults_draw_duration (rng, MAX_SLOWDOWN * tolerated / 2);
  return fault;
}

/* Turns loss or duplication on, or back to what the network began with. */
static ElectorFault
draw_share (const ElectorExecution *execution, ElectorRng *rng, gboolean is_loss, ElectorTime time)
{
  const ElectorNetworkConfig *now = &execution->world.network.config;
  guint usual = is_loss ? execution->setup.network.loss : execution->setup.network.duplicate;
  guint percent = 1 + (guint) elector_rng_below (rng, is_loss ? MAX_LOSS_PERCENT : MAX_DUPLICATION_PERCENT);

  return (ElectorFault) { .time = time,
                          .kind = is_loss ? ELECTOR_FAULT_LOSS : ELECTOR_FAULT_DUPLICATE,
                          .per_million = (is_loss ? now->loss : now->duplicate) != usual ? usual : percent * 10000 };
}

static ElectorFault
draw_request (const ElectorExecution *execution, ElectorRng *rng, guint any, ElectorTime time)
{
  const ElectorProtocol *protocol = execution->setup.config.protocol;
  guint64 choice = elector_rng_below (rng, 3);
  ElectorFault fault = { .time = time, .kind = ELECTOR_FAULT_CAMPAIGN, .node = (ElectorNodeId) any };

  if (choice > 0 && protocol->can_transfer)
    fault.kind = ELECTOR_FAULT_TRANSFER;
  if (choice > 1 && elector_config_handles_shutdown (&execution->setup.config))
    {
      fault.kind = ELECTOR_FAULT_SHUTDOWN;
      fault.node = (ElectorNodeId) find_leader (execution, any);
    }
  return fault;
}

guint
elector_draw_weighted (ElectorRng *rng, const guint *weights, guint n_weights)
{
  guint total = 0;
  guint index = 0;

  for (guint i = 0; i < n_weights; i++)
    total += weights[i];
  for (guint64 choice = elector_rng_below (rng, total); choice >= weights[index]; index++)
    choice -= weights[index];
  return index;
}

static ElectorFaultClass
draw_class (ElectorRng *rng, guint32 classes)
{
  guint weights[ELECTOR_N_FAULT_CLASSES] = { 0 };

  for (guint i = 0; i < ELECTOR_N_FAULT_CLASSES; i++)
    weights[i] = (classes >> i & 1) * (i == ELECTOR_FAULT_CLASS_CRASH ? 5 : 3);
  return (ElectorFaultClass) elector_draw_weighted (rng, weights, ELECTOR_N_FAULT_CLASSES);
}

gboolean
elector_faults_is_leader_timeout (const ElectorExecution *execution, const ElectorFault *fault)
{
  return fault->kind == ELECTOR_FAULT_CAMPAIGN
         && elector_status_leads (&execution->world.nodes[fault->node - 1].status);
}

static void
inject_one (ElectorExecution *execution, ElectorRng *rng, const Sequence *sequence)
{
  guint n_nodes = execution->setup.config.n_nodes;
  ElectorTime time = draw_time (execution, rng, sequence->is_short);
  guint any = 1 + (guint) elector_rng_below (rng, n_nodes);
  guint chosen = choose_victim (execution, (guint) elector_rng_below (rng, 5), any);
  guint next = chosen < n_nodes ? chosen + 1 : 1;
  guint victim = chosen == sequence->absent ? next : chosen;
  ElectorFaultClass class = draw_class (rng, sequence->classes);
  ElectorFault fault = elector_faults_make_toggle (execution, victim, time);
  guint64 n_copies = 1;

  if (class == ELECTOR_FAULT_CLASS_PARTITION)
    fault = elector_faults_make_split (execution, victim, 1 + (guint) elector_rng_below (rng, n_nodes / 2), time);
  else if (class == ELECTOR_FAULT_CLASS_PAUSE && fault.kind == ELECTOR_FAULT_CRASH)
    fault.kind = ELECTOR_FAULT_PAUSE;
  else if (class == ELECTOR_FAULT_CLASS_CUT || class == ELECTOR_FAULT_CLASS_SLOW_LINK)
    fault = draw_link_fault (execution, rng, class, fault);
  else if (class == ELECTOR_FAULT_CLASS_LOSS || class == ELECTOR_FAULT_CLASS_DUPLICATION)
    fault = draw_share (execution, rng, class == ELECTOR_FAULT_CLASS_LOSS, time);
  else if (class == ELECTOR_FAULT_CLASS_TRANSFER)
    fault = draw_request (execution, rng, any, time);
  else if (class == ELECTOR_FAULT_CLASS_WRITE)
    {
      fault.kind = ELECTOR_FAULT_WRITE;
      n_copies += elector_rng_below (rng, MAX_WRITES_IN_A_ROW);
    }
  elector_execution_approach (execution, &fault);
  for (; n_copies > 0 && !elector_faults_is_leader_timeout (execution, &fault); n_copies--)
    elector_execution_inject (execution, &fault);

  /* Without a restart, the others may have no majority until the end. */
  if (sequence->absent != ELECTOR_NO_NODE && !elector_execution_is_up (execution, victim))
    {
      fault = elector_faults_make_toggle (execution, victim,
                                          time + elector_faults_draw_duration (rng, execution->within / 20));
      elector_execution_inject (execution, &fault);
    }
}

void
elector_faults_inject_one (ElectorExecution *execution, ElectorRng *rng, guint32 classes)
{
  g_assert (classes != 0 && execution->setup.config.n_nodes > 1);
  inject_one (execution, rng, &(Sequence) { .classes = classes, .is_short = TRUE });
}

static void
inject_sequence (ElectorExecution *execution, ElectorRng *rng, Sequence sequence)
{
  guint max_faults = sequence.is_short ? MAX_FAULTS_IN_SHORT_RUN : MAX_FAULTS;
  guint64 n_faults = MIN_FAULTS + elector_rng_below (rng, max_faults - MIN_FAULTS + 1);

  if (execution->setup.config.n_nodes == 1)
    sequence.classes &=
        ~(ELECTOR_FAULT_CLASS_BIT (PARTITION) | ELECTOR_FAULT_CLASS_BIT (CUT) | ELECTOR_FAULT_CLASS_BIT (SLOW_LINK));
  for (guint i = 0; i < n_faults && sequence.classes != 0 && !elector_execution_has_ended (execution); i++)
    inject_one (execution, rng, &sequence);
}

void
elector_faults_inject_sequence (ElectorExecution *execution, ElectorRng *rng, guint32 classes)
{
  inject_sequence (execution, rng, (Sequence) { .classes = classes });
}

guint
elector_faults_await_successor (ElectorExecution *execution, guint old)
{
  ElectorTime until = execution->world.time + execution->within / 3;

  while (find_leader (execution, old) == old && elector_execution_step (execution, until))
    continue;
  return elector_faults_find_leader (execution);
}

void
elector_faults_chase_leaders (ElectorExecution *execution, ElectorRng *rng, guint32 classes)
{
  guint n_nodes = execution->setup.config.n_nodes;
  ElectorTime delay = execution->plan->network.delay.high;
  guint leader = elector_faults_await_successor (execution, ELECTOR_NO_NODE);
  guint64 n_left = MIN_FAULTS + elector_rng_below (rng, MAX_CHASED);

  for (; n_left > 0 && !elector_execution_has_ended (execution); n_left--)
    {
      ElectorTime time = execution->world.time + elector_faults_draw_duration (rng, 6 * delay);
      gboolean is_cut_off = draw_class (rng, classes) == ELECTOR_FAULT_CLASS_PARTITION && n_nodes > 2;
      guint size = is_cut_off ? 1 + (guint) elector_rng_below (rng, (n_nodes - 1) / 2) : 0;
      guint old = leader;
      ElectorFault fault = is_cut_off ? elector_faults_make_split (execution, old, size, time)
                                      : elector_faults_make_toggle (execution, old, time);

      elector_execution_inject (execution, &fault);
      leader = elector_faults_await_successor (execution, old);
      time = execution->world.time + elector_faults_draw_duration (rng, 2 * delay);
      fault = is_cut_off ? elector_faults_make_split (execution, old, size, time)
                         : elector_faults_make_toggle (execution, old, time);
      elector_execution_inject (execution, &fault);
    }
}

static void
write_to (ElectorExecution *execution, guint leader, guint64 n_writes)
{
  ElectorFault write = { .time = execution->world.time + 1,
                         .kind = ELECTOR_FAULT_WRITE,
                         .node = (ElectorNodeId) leader };

  for (guint i = 0; i < n_writes; i++)
    elector_execution_inject (execution, &write);
  elector_execution_run_to (execution,
                            write.time + 4 * (ElectorTime) (n_writes + 1) * execution->plan->network.delay.high);
}

void
elector_faults_diverge_logs (ElectorExecution *execution, ElectorRng *rng)
{
  guint first = elector_faults_await_successor (execution, ELECTOR_NO_NODE);
  guint second = ELECTOR_NO_NODE;

  write_to (execution, first, elector_rng_below (rng, 2 * (guint64) MAX_WRITES_IN_A_ROW + 1));
  elector_faults_isolate (execution, 1U << first, execution->world.time + 1);
  write_to (execution, first, 1 + elector_rng_below (rng, MAX_WRITES_IN_A_ROW));
  second = elector_faults_await_successor (execution, first);
  write_to (execution, second, 1 + elector_rng_below (rng, MAX_WRITES_IN_A_ROW));
  for (guint i = 0; i < 2; i++)
    {
      ElectorFault toggle = elector_faults_make_toggle (execution, second, execution->world.time + 1);

      elector_execution_inject (execution, &toggle);
    }
  write_to (execution, elector_faults_await_successor (execution, first), elector_rng_below (rng, 2));
  elector_execution_inject (execution,
                            &(ElectorFault) { .time = execution->world.time + 1, .kind = ELECTOR_FAULT_HEAL });
}

/* --- Passive nodes --- */

static void
partition (ElectorExecution *execution, const guint16 *sides, ElectorTime time)
{
  guint n_nodes = execution->setup.config.n_nodes;
  guint16 groups[ELECTOR_PLAN_MAX_NODES] = { 0 };

  elector_groups_number (sides, n_nodes, groups);
  elector_execution_inject (execution, &(ElectorFault) { .time = time,
                                                         .kind = ELECTOR_FAULT_PARTITION,
                                                         .groups = elector_intern (groups, n_nodes * sizeof *groups) });
}

void
elector_faults_isolate (ElectorExecution *execution, guint32 nodes, ElectorTime time)
{
  guint16 sides[ELECTOR_PLAN_MAX_NODES] = { 0 };

  for (guint i = 0; i < execution->setup.config.n_nodes; i++)
    sides[i] = nodes >> (i + 1) & 1;
  partition (execution, sides, time);
}

static guint32
find_leaders (const ElectorExecution *execution)
{
  ElectorTopology topology = elector_world_get_topology (&execution->world);

  return elector_topology_list_leaders (&topology).bits[0];
}

guint32
elector_faults_find_passive (const ElectorExecution *execution)
{
  g_autoptr (ElectorExecution) probe = elector_execution_fork (execution);
  guint16 sides[ELECTOR_PLAN_MAX_NODES] = { 0 };
  guint32 nodes = 0;

  for (guint16 i = 0; i < execution->setup.config.n_nodes; i++)
    {
      sides[i] = i;
      nodes |= (guint32) elector_execution_is_up (execution, i + 1U) << (i + 1);
    }
  nodes &= ~find_leaders (execution);
  partition (probe, sides, probe->world.time + 1);
  while (nodes != 0 && elector_execution_step (probe, execution->world.time + execution->within / 5))
    nodes &= ~(1U << probe->actor);
  return elector_execution_has_ended (probe) ? 0 : nodes;
}

/* Prefers the nodes whose isolation keeps a passive node from hearing of an election, or begins one. */
static guint32
draw_isolated (const ElectorExecution *execution, ElectorRng *rng, guint32 passive)
{
  guint any = 1 + (guint) elector_rng_below (rng, execution->setup.config.n_nodes);
  guint64 choice = elector_rng_below (rng, 4);

  if (passive == 0)
    return 1U << (choice > 0 ? find_leader (execution, any) : any);
  return choice < 2 ? passive : 1U << (choice == 2 && execution->actor != ELECTOR_NO_NODE ? execution->actor : any);
}

guint32
elector_faults_depose_leaders (ElectorExecution *execution, ElectorRng *rng, guint32 passive)
{
  for (guint i = 0; i <= MAX_ISOLATIONS && !elector_execution_has_ended (execution); i++)
    {
      /* The next fault comes after a message delay or two, at the next step of an election, or with the next leader. */
      guint64 wait = passive == 0 && elector_rng_below (rng, 4) > 0 ? 2 : elector_rng_below (rng, 3);
      ElectorTime until = execution->world.time
                          + (wait == 0 ? elector_faults_draw_duration (rng, 2 * execution->plan->network.delay.high)
                                       : get_pace (execution) / 3);
      guint32 leaders = find_leaders (execution);

      while (elector_execution_step (execution, until))
        {
          guint32 before = leaders;
          guint32 found = 0;

          leaders = find_leaders (execution);
          found = (before & ~leaders) != 0 ? elector_faults_find_passive (execution) : 0;
          if (__builtin_popcount (found) > __builtin_popcount (passive))
            return found;
          if (wait == 1 ? execution->actor != ELECTOR_NO_NODE : (leaders & ~before) != 0)
            until = execution->world.time + (wait == 1 ? 0 : 2 * execution->plan->network.delay.high);
          if (wait == 1 && until == execution->world.time)
            break;
        }
      if (i < MAX_ISOLATIONS)
        elector_faults_isolate (execution, draw_isolated (execution, rng, passive), until + 1);
    }
  return 0;
}

/* --- A whole run --- */

/* Crashes a node or cuts it off, if the plan allows either, and keeps the sequence from bringing it back. */
static void
take_out_node (ElectorExecution *execution, ElectorRng *rng, Sequence *sequence)
{
  guint32 allowed =
      execution->plan->fault_classes & (ELECTOR_FAULT_CLASS_BIT (CRASH) | ELECTOR_FAULT_CLASS_BIT (PARTITION));
  ElectorTime time = draw_time (execution, rng, TRUE);
  ElectorFault fault;

  if (allowed == 0)
    return;
  sequence->absent = 1 + (guint) elector_rng_below (rng, execution->setup.config.n_nodes);
  sequence->classes =
      (sequence->classes & ~ELECTOR_FAULT_CLASS_BIT (PARTITION)) | (allowed & ELECTOR_FAULT_CLASS_BIT (CRASH));
  if (draw_class (rng, allowed) == ELECTOR_FAULT_CLASS_CRASH)
    fault = elector_faults_make_toggle (execution, sequence->absent, time);
  else
    fault = elector_faults_make_split (execution, sequence->absent, 1, time);
  elector_execution_inject (execution, &fault);
}

void
elector_faults_repair_network (ElectorExecution *execution, ElectorTime time)
{
  const ElectorNetworkConfig *usual = &execution->setup.network;
  const ElectorNetwork *network = &execution->world.network;
  ElectorFault delay = { .time = time, .kind = ELECTOR_FAULT_DELAY, .one_way = TRUE, .delay = usual->delay };

  elector_execution_inject (execution, &(ElectorFault) { .time = time, .kind = ELECTOR_FAULT_HEAL });
  elector_execution_inject (execution,
                            &(ElectorFault) { .time = time, .kind = ELECTOR_FAULT_LOSS, .per_million = usual->loss });
  elector_execution_inject (
      execution, &(ElectorFault) { .time = time, .kind = ELECTOR_FAULT_DUPLICATE, .per_million = usual->duplicate });
  for (delay.node = 1; delay.node <= network->n_nodes; delay.node++)
    for (delay.peer = 1; delay.peer <= network->n_nodes; delay.peer++)
      if (elector_network_get_config (network, delay.node, delay.peer)->delay.high
          > execution->plan->network.delay.high)
        elector_execution_inject (execution, &delay);
}

/* Crashes n_down nodes, and then repairs the network and brings all others back. Returns when that is done. */
static ElectorTime
keep_survivors (ElectorExecution *execution, ElectorRng *rng, guint n_down, ElectorTime time)
{
  guint n_nodes = execution->setup.config.n_nodes;
  guint node = 1 + (guint) elector_rng_below (rng, n_nodes);

  if (elector_rng_below (rng, 2) == 0)
    node = find_leader (execution, node);
  for (guint i = 0; i < n_down; i++, node = node < n_nodes ? node + 1 : 1)
    elector_execution_inject (
        execution, &(ElectorFault) { .time = time, .kind = ELECTOR_FAULT_CRASH, .node = (ElectorNodeId) node });

  /* Mostly, the nodes that come back do not get the last messages of those that have gone. */
  if (n_down > 0)
    time += elector_faults_draw_duration (rng, 4 * execution->plan->network.delay.high);
  elector_faults_repair_network (execution, time);
  for (guint i = n_down; i < n_nodes; i++, node = node < n_nodes ? node + 1 : 1)
    {
      ElectorFault fault = elector_faults_make_toggle (execution, node, time);

      if (fault.kind != ELECTOR_FAULT_CRASH)
        elector_execution_inject (execution, &fault);
    }
  return time;
}

static void
probe (ElectorExecution *execution)
{
  ElectorTime interval = execution->within / (N_PROBE_ROUNDS * (ElectorTime) execution->setup.config.n_nodes);
  ElectorFault writes = { .time = execution->world.time + 1, .kind = ELECTOR_FAULT_WRITES };
  ElectorTime until = writes.time + execution->within + interval;
  guint n_commits = elector_guarantee_monitor_count_commits (execution);

  writes.delay.low = writes.delay.high = MAX (interval / ELECTOR_MSEC, 1) * ELECTOR_MSEC;
  elector_execution_inject (execution, &writes);
  while (elector_guarantee_monitor_count_commits (execution) == n_commits && elector_execution_step (execution, until))
    continue;
}

/* Returns whether the leader commits a single write. The write gets all its time before another one comes, which would
 * hide that a leader never commits its last entry. */
static gboolean
probe_leader (ElectorExecution *execution)
{
  ElectorFault write = { .time = execution->world.time + 1,
                         .kind = ELECTOR_FAULT_WRITE,
                         .node = (ElectorNodeId) find_leader (execution, 1) };
  guint n_commits = elector_guarantee_monitor_count_commits (execution);

  elector_execution_inject (execution, &write);
  while (elector_guarantee_monitor_count_commits (execution) == n_commits
         && elector_execution_step (execution, elector_guarantee_monitor_awaits_write (execution)
                                                   ? write.time + 3 * execution->within
                                                   : write.time + execution->within / 8))
    continue;
  return elector_guarantee_monitor_count_commits (execution) != n_commits;
}

/* Ends a run in calm, from a time on. */
static void
calm_down (ElectorExecution *execution, ElectorRng *rng, ElectorTime time, gboolean is_short)
{
  guint32 monitored = execution->setup.criteria & execution->plan->monitored;
  gboolean probes = (monitored & ELECTOR_CRITERION_BIT (PROGRESS)) != 0;
  guint n_down = (execution->setup.config.n_nodes - 1) / 2;

  /* A bare majority needs each of its nodes, so it shows the most. */
  if (elector_rng_below (rng, execution->world.is_held ? 8 : 2) == 0)
    n_down = (guint) elector_rng_below (rng, n_down + 1);
  time = keep_survivors (execution, rng, n_down, time);
  elector_execution_inject (execution, &(ElectorFault) { .time = time, .kind = ELECTOR_FAULT_HOLD, .on = FALSE });
  if (execution->monitor == NULL)
    {
      elector_execution_run_to (execution, time + execution->within / 3);
      return;
    }
  if (execution->effort->shortens_runs && execution->plan->saves_steps)
    elector_faults_await_convergence (execution);
  if (is_short && elector_execution_await_calm (execution, elector_execution_get_deadline (execution))
      && (!probes || probe_leader (execution)))
    return;
  elector_execution_finish (execution, execution->within / 3);
  if (probes)
    probe (execution);
}

void
elector_faults_run_timed (ElectorExecution *execution, ElectorRng *rng)
{
  const ElectorPlan *plan = execution->plan;
  const ElectorConfig *config = &execution->setup.config;
  guint32 classes = plan->fault_classes;
  Sequence sequence = { .is_short = elector_rng_below (rng, 100) < plan->short_percent };

  if (!config->protocol->has_log && (elector_plan_get_criteria (plan) & ELECTOR_PROPERTY_BIT (WRITES)) == 0)
    classes &= ~ELECTOR_FAULT_CLASS_BIT (WRITE);
  while (sequence.classes == 0 && classes != 0)
    sequence.classes = (guint32) elector_rng_next (rng) & classes;
  if (config->n_nodes > 2 && elector_rng_below (rng, 3) == 0)
    take_out_node (execution, rng, &sequence);
  inject_sequence (execution, rng, sequence);
  calm_down (execution, rng, draw_time (execution, rng, sequence.is_short), sequence.is_short);
}

void
elector_faults_end_walk (ElectorExecution *execution, ElectorRng *rng)
{
  /* An old leader or an old message would often tell a node what it has missed. */
  if ((execution->plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (CRASH)) != 0 && elector_rng_below (rng, 3) > 0)
    for (guint node = 1; node <= execution->setup.config.n_nodes; node++)
      if (elector_status_leads (&execution->world.nodes[node - 1].status))
        {
          ElectorFault crash = elector_faults_make_toggle (execution, node, execution->world.time);

          elector_execution_inject (execution, &crash);
        }
  if (elector_rng_below (rng, 4) > 0)
    for (guint i = execution->in_flight->len; i-- > 0;)
      elector_execution_move_message (execution, (ElectorFault) { .kind = ELECTOR_FAULT_MESSAGE_DROP },
                                      g_array_index (execution->in_flight, ElectorSentMessage, i).slot);
  elector_setups_start_client (execution);
  calm_down (execution, rng, execution->world.time + ELECTOR_EXPLORER_STEP_TIME, TRUE);
}
