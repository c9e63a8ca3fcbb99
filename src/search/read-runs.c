/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A read can be wrong only after a write, and mostly just for a moment: until a node has noticed that it was deposed,
 * or has caught up. Reads at random times would miss that moment, so each run aims its few reads at one:
 *
 * - Without faults: at a follower as soon as a write is accepted, and at two nodes while writes are in flight.
 * - After a short partition that has interrupted a write: at the node that got the write, and then at others.
 * - In a failover: at the leader that was just elected, and at the old one after its successor has accepted a write.
 *   The old one is cut off, resumes, restarts, hears late replies, has lost the link to its successor, or has
 *   transferred leadership.
 * - After all nodes have restarted, one after the other or together: at any node.
 * - After any faults: at a node that believes that it leads, or at any other.
 * - In a random walk: likewise, but a message can arrive several terms late.
 *
 * The other stages of a search send no reads, so their runs and their share of cached steps do not depend on this one.
 * These runs check only safety, and so end with their last answer. */

#include "search/read-runs.h"

#include "search/faults.h"
#include "search/setups.h"
#include "search/walk.h"

/* The client waits so many message delays for a response: for forwarding, and a few round trips. */
#define DELAYS_PER_RESPONSE 8

/* The first runs have no faults, so that a bug which needs none is not blamed on them. */
#define RUNS_WITHOUT_FAULTS 8

/* The shrinker cannot remove a failover that a later one builds on. So the early runs have only one, and a bug that
 * needs no more gets a short counterexample. */
#define RUNS_WITH_ONE_FAILOVER 128
#define MAX_FAILOVERS 3

#define MAX_ACTIONS 24
#define WALK_STEPS 120

typedef struct
{
  const ElectorPlan *plan;
  guint32 classes; /* of the faults that both the plan and the algorithm's claim allow */
  guint n_nodes;
  gboolean is_simple; /* It is one of the first runs. */
  ElectorRng rng;
  ElectorExecution *execution;
  ElectorTime late_time; /* when the last of the replies that were delayed has arrived */
} Run;

static guint
draw (Run *self, guint bound)
{
  return (guint) elector_rng_below (&self->rng, bound);
}

static gboolean
happens (Run *self, guint percent)
{
  return draw (self, 100) < percent;
}

static guint
draw_node (Run *self)
{
  return 1 + draw (self, self->n_nodes);
}

static guint
draw_other (Run *self, guint node)
{
  return (node + draw (self, MAX (self->n_nodes, 2) - 1)) % self->n_nodes + 1;
}

static guint
find_leader (Run *self)
{
  return self->plan->config.protocol->is_leaderless ? draw_node (self) : elector_faults_find_leader (self->execution);
}

/* --- Time --- */

static ElectorTime
get_delay (const Run *self)
{
  return MAX (self->plan->network.delay.high, ELECTOR_MSEC);
}

/* Returns the time for a fault that follows the last event at once. A fault precedes the events of its microsecond. */
static ElectorTime
get_next_moment (const Run *self)
{
  return self->execution->world.time + 1;
}

static void
wait_up_to (Run *self, guint n_delays)
{
  elector_execution_run_to (self->execution,
                            self->execution->world.time
                                + elector_faults_draw_duration (&self->rng, n_delays * get_delay (self)));
}

/* A program may act on its next heartbeat instead of at once, and a tenth of the settling time covers that. */
static ElectorTime
get_timeout (const Run *self)
{
  return self->execution->world.time + MAX (DELAYS_PER_RESPONSE * get_delay (self), self->execution->within / 10);
}

/* Returns the leader after old, or old itself if there is none in time. */
static guint
await_successor (Run *self, guint old)
{
  if (self->plan->config.protocol->is_leaderless)
    return draw_other (self, old);
  return elector_faults_await_successor (self->execution, old);
}

static void
await_agreement (Run *self)
{
  ElectorTime until = get_timeout (self);

  while (!elector_faults_has_converged (self->execution) && elector_execution_step (self->execution, until))
    continue;
}

/* --- The client --- */

static void
inject (Run *self, ElectorFaultKind kind, guint node, ElectorTime time)
{
  elector_execution_inject (self->execution,
                            &(ElectorFault) { .time = time, .kind = kind, .node = (ElectorNodeId) node });
}

static gboolean
has_reads_left (const Run *self)
{
  return self->execution->world.client.reads.n_sent < ELECTOR_MAX_READS_PER_RUN
         && !elector_execution_has_ended (self->execution);
}

static void
send_read (Run *self, guint node)
{
  if (has_reads_left (self))
    inject (self, ELECTOR_FAULT_READ, node, get_next_moment (self));
}

static void
send_write (Run *self, guint node)
{
  inject (self, ELECTOR_FAULT_WRITE, node, get_next_moment (self));
}

/* Waits until the reads from a number on have their responses. An earlier one may never get any. */
static void
await_reads (Run *self, guint32 first)
{
  const ElectorClientReads *reads = &self->execution->world.client.reads;
  ElectorTime until = get_timeout (self);
  gboolean is_waiting = FALSE;

  do
    {
      is_waiting = FALSE;
      for (guint i = 0; reads->waiting != NULL && i < reads->waiting->len; i++)
        is_waiting |= g_array_index (reads->waiting, ElectorWaitingRead, i).number >= first;
    }
  while (is_waiting && elector_execution_step (self->execution, until));
}

static void
read_at (Run *self, guint node)
{
  guint32 number = self->execution->world.client.reads.n_sent + 1;

  send_read (self, node);
  await_reads (self, number);
}

/* Returns right after the write is accepted, when the fewest nodes know of it. */
static void
write_at (Run *self, guint node)
{
  ElectorExecution *execution = self->execution;
  ElectorTime until = get_timeout (self);

  send_write (self, node);
  while (execution->safety.history.newest < execution->world.client.n_writes
         && elector_execution_step (execution, until))
    continue;
}

/* --- Without faults --- */

static void
read_after_write (Run *self)
{
  guint leader = find_leader (self);

  write_at (self, happens (self, 75) ? leader : draw_node (self));
  send_read (self, draw_other (self, leader));
  read_at (self, draw_node (self));
}

/* The first read may see a write that has not reached the node of the second. */
static void
read_during_write (Run *self)
{
  guint leader = find_leader (self);
  guint first = happens (self, 50) ? leader : draw_node (self);

  send_write (self, leader);
  if (happens (self, 70))
    wait_up_to (self, 2);
  read_at (self, first);
  read_at (self, draw_other (self, first));
}

/* Nodes may apply two writes in different orders, even if one node has sent both. */
static void
read_after_race (Run *self)
{
  guint writer = happens (self, 60) ? find_leader (self) : draw_node (self);
  guint first = draw_node (self);

  send_write (self, writer);
  write_at (self, happens (self, 50) ? writer : draw_node (self));
  wait_up_to (self, 4);
  read_at (self, first);
  read_at (self, draw_other (self, first));
}

/* A read that is sent during the confirmation of another must not be confirmed with it. */
static void
read_beside_read (Run *self)
{
  guint node = draw_node (self);

  send_read (self, node);
  if (happens (self, 50))
    wait_up_to (self, 2);
  write_at (self, find_leader (self));
  read_at (self, node);
}

static void
run_without_faults (Run *self)
{
  static void (*const exchanges[]) (Run *) = { read_after_write, read_during_write, read_after_race, read_beside_read };

  while (has_reads_left (self))
    exchanges[draw (self, G_N_ELEMENTS (exchanges))](self);
}

/* --- A failover --- */

typedef enum
{
  OUTAGE_CRASH,
  OUTAGE_PARTITION,
  OUTAGE_PAUSE,
  OUTAGE_LATE_MESSAGES,
  OUTAGE_RIVAL,
  OUTAGE_TRANSFER,
  N_OUTAGES
} Outage;

static gboolean
allows (const Run *self, ElectorFaultClass class)
{
  return (self->classes >> class & 1) != 0;
}

static Outage
draw_outage (Run *self)
{
  gboolean can_cut_off = allows (self, ELECTOR_FAULT_CLASS_PARTITION);
  gboolean can_transfer = allows (self, ELECTOR_FAULT_CLASS_TRANSFER) && self->plan->config.protocol->can_transfer;
  const guint weights[N_OUTAGES] = {
    [OUTAGE_CRASH] = 2,
    [OUTAGE_PARTITION] = can_cut_off ? 4 : 0,
    [OUTAGE_PAUSE] = allows (self, ELECTOR_FAULT_CLASS_PAUSE) ? 3 : 0,
    [OUTAGE_LATE_MESSAGES] = can_cut_off && allows (self, ELECTOR_FAULT_CLASS_SLOW_LINK) ? 1 : 0,
    [OUTAGE_RIVAL] = can_cut_off && allows (self, ELECTOR_FAULT_CLASS_CUT) && self->n_nodes > 2 ? 2 : 0,
    [OUTAGE_TRANSFER] = can_cut_off && can_transfer ? 3 : 0,
  };

  return (Outage) elector_draw_weighted (&self->rng, weights, N_OUTAGES);
}

/* In a large cluster, a follower may stay with the old leader, and keep confirming it. */
static void
cut_off (Run *self, guint leader)
{
  guint32 minority = 1U << leader;

  if (!elector_is_majority (2, self->n_nodes) && happens (self, 50))
    minority |= 1U << draw_other (self, leader);
  elector_faults_isolate (self->execution, minority, get_next_moment (self));
}

/* The leader hears nothing new for a long time, and the others hear nothing of it. Replies that they have sent by then
 * still arrive, after they have elected a successor. */
static void
delay_replies (Run *self, guint leader)
{
  ElectorTime delay =
      self->execution->within / 5 + elector_faults_draw_duration (&self->rng, self->execution->within / 5);
  ElectorFault slow = { .kind = ELECTOR_FAULT_DELAY, .peer = (ElectorNodeId) leader, .one_way = TRUE };
  ElectorFault cut = { .kind = ELECTOR_FAULT_CUT, .node = (ElectorNodeId) leader, .one_way = TRUE };

  slow.delay = (ElectorRange) { delay, delay };
  slow.time = get_next_moment (self);
  for (slow.node = 1; slow.node <= self->n_nodes; slow.node++)
    if (slow.node != leader)
      elector_execution_inject (self->execution, &slow);
  send_read (self, leader);
  cut.time = get_next_moment (self) + 2 * get_delay (self);
  self->late_time = cut.time + delay + get_delay (self);
  for (cut.peer = 1; cut.peer <= self->n_nodes; cut.peer++)
    if (cut.peer != leader)
      elector_execution_inject (self->execution, &cut);
}

static void
restart (Run *self, guint node)
{
  inject (self, ELECTOR_FAULT_CRASH, node, get_next_moment (self));
  inject (self, ELECTOR_FAULT_RECOVER, node, get_next_moment (self));
}

/* A rival starts an election while the others still follow the leader, whose lease may therefore be valid. The leader
 * would step down on the first news of that election, so it is cut off just before. */
static void
provoke_election (Run *self, guint leader, gboolean is_transfer)
{
  guint rival = draw_other (self, leader);
  const ElectorStatus *status = &self->execution->world.nodes[rival - 1].status;
  ElectorTime until = is_transfer ? get_timeout (self) : self->execution->world.time + self->execution->within / 3;
  ElectorFault cut = { .kind = ELECTOR_FAULT_CUT, .node = (ElectorNodeId) leader, .peer = (ElectorNodeId) rival };

  cut.time = get_next_moment (self);
  if (is_transfer)
    inject (self, ELECTOR_FAULT_TRANSFER, rival, cut.time);
  else
    elector_execution_inject (self->execution, &cut);
  while (status->role == ELECTOR_ROLE_FOLLOWER && status->leader == leader
         && elector_execution_step (self->execution, until))
    continue;

  /* A voter that restarts may forget that it has just heard from the leader. */
  if (!is_transfer && happens (self, 40))
    for (guint node = 1; node <= self->n_nodes; node++)
      if (node != leader && node != rival)
        restart (self, node);
  if (happens (self, 85))
    elector_faults_isolate (self->execution, 1U << leader, get_next_moment (self));
}

static void
depose (Run *self, guint leader, Outage outage)
{
  if (outage == OUTAGE_CRASH)
    inject (self, ELECTOR_FAULT_CRASH, leader, get_next_moment (self));
  else if (outage == OUTAGE_PAUSE)
    inject (self, ELECTOR_FAULT_PAUSE, leader, get_next_moment (self));
  else if (outage == OUTAGE_PARTITION)
    cut_off (self, leader);
  else if (outage == OUTAGE_LATE_MESSAGES)
    delay_replies (self, leader);
  else
    provoke_election (self, leader, outage == OUTAGE_TRANSFER);
}

/* The outage begins right after a write is accepted, or while a write or the confirmation of a read is in flight.
 * Returns TRUE if it begins right after a read that may have seen a write which is still in flight. */
static gboolean
lead_up_to_outage (Run *self, guint leader)
{
  guint32 number = self->execution->world.client.reads.n_sent + 1;
  guint choice = draw (self, 7);

  if (happens (self, 85))
    write_at (self, leader);
  if (choice == 6)
    {
      send_read (self, leader);
      wait_up_to (self, 2);
      send_write (self, leader);
      await_reads (self, number);
      return TRUE;
    }
  if (choice == 0)
    send_write (self, leader);
  else if (choice <= 2)
    send_read (self, leader);
  if (choice <= 3)
    wait_up_to (self, 2);
  return FALSE;
}

/* A leader that resumes gets the read before it has seen its timers, or the messages that have waited for it. */
static void
bring_back_and_read (Run *self, guint old)
{
  ElectorFault back = elector_faults_make_toggle (self->execution, old, get_next_moment (self));
  guint32 number = self->execution->world.client.reads.n_sent + 1;

  elector_execution_inject (self->execution, &back);
  if (happens (self, 25))
    wait_up_to (self, 2);
  if (has_reads_left (self))
    inject (self, ELECTOR_FAULT_READ, old, self->execution->world.time + (self->execution->world.time > back.time));
  await_reads (self, number);
}

static void
read_at_old_leader (Run *self, guint old, Outage outage)
{
  if (!elector_execution_is_up (self->execution, old))
    {
      bring_back_and_read (self, old);
      return;
    }
  send_read (self, old);
  if (outage == OUTAGE_LATE_MESSAGES)
    {
      elector_execution_run_to (self->execution, MAX (self->late_time, get_next_moment (self)));
      send_read (self, old);
    }
  if (happens (self, 25))
    send_read (self, draw_other (self, old));

  /* Its successor overwrites the entry of this write, and the old leader must then not accept it. */
  if (happens (self, 40))
    send_write (self, old);
  wait_up_to (self, 4);
}

static void
replace_leader (Run *self, guint old, Outage outage)
{
  gboolean may_have_seen_write = lead_up_to_outage (self, old);
  guint leader = ELECTOR_NO_NODE;

  depose (self, old, outage);
  if (outage == OUTAGE_PARTITION && happens (self, 30))
    {
      send_write (self, old);
      send_read (self, old);
      may_have_seen_write = TRUE;
    }
  leader = await_successor (self, old);

  /* The successor lacks that write, but may refuse reads at first. A newer write would hide the loss. */
  if (may_have_seen_write)
    elector_execution_run_to (self->execution, get_timeout (self));
  if (may_have_seen_write || happens (self, outage == OUTAGE_CRASH ? 80 : 30))
    read_at (self, leader);
  if (happens (self, 85))
    write_at (self, leader);
}

static void
run_failovers (Run *self)
{
  for (guint i = 0; i < (self->is_simple ? 1 : MAX_FAILOVERS) && has_reads_left (self); i++)
    {
      guint old = find_leader (self);
      Outage outage = draw_outage (self);

      replace_leader (self, old, outage);
      read_at_old_leader (self, old, outage);
      elector_faults_repair_network (self->execution, get_next_moment (self));
      await_agreement (self);
      wait_up_to (self, DELAYS_PER_RESPONSE);
      read_at (self, happens (self, 50) ? old : find_leader (self));
    }
}

/* The leader stays down. */
static void
run_leader_crash (Run *self)
{
  replace_leader (self, find_leader (self), OUTAGE_CRASH);
  run_without_faults (self);
}

/* The partition lasts. */
static void
run_partition (Run *self)
{
  guint old = find_leader (self);

  replace_leader (self, old, OUTAGE_PARTITION);
  read_at (self, old);
  run_without_faults (self);
}

/* A minority has the write, and nothing may ever bring it to the others. */
static void
run_interrupted_writes (Run *self)
{
  while (has_reads_left (self))
    {
      guint node = find_leader (self);

      send_write (self, node);
      wait_up_to (self, 2);
      cut_off (self, node);
      elector_execution_run_to (self->execution, get_next_moment (self) + 2 * get_delay (self));
      elector_faults_repair_network (self->execution, get_next_moment (self));
      read_at (self, node);
      read_at (self, draw_other (self, node));
      read_at (self, draw_other (self, node));
    }
}

/* An accepted write must be on the disks, or reach each node again before the next one restarts. */
static void
run_restarts (Run *self)
{
  gboolean is_rolling = happens (self, 50);
  guint first = find_leader (self);

  write_at (self, first);
  wait_up_to (self, 4);
  for (guint i = 0; i < self->n_nodes; i++)
    {
      restart (self, (first - 1 + i) % self->n_nodes + 1);
      if (is_rolling)
        await_agreement (self);
    }
  await_successor (self, ELECTOR_NO_NODE);
  await_agreement (self);
  read_at (self, draw_node (self));
  run_without_faults (self);
}

/* --- Any faults --- */

/* Prefers the nodes that believe that they lead. */
static guint
draw_contact (Run *self)
{
  guint node = draw_node (self);

  for (guint i = 0; i < self->n_nodes && !elector_status_leads (&self->execution->world.nodes[node - 1].status); i++)
    node = draw_node (self);
  return happens (self, 60) ? node : draw_node (self);
}

static void
run_any_faults (Run *self)
{
  for (guint i = 0; i < MAX_ACTIONS && has_reads_left (self); i++)
    {
      guint choice = draw (self, 10);

      if (choice < 4)
        elector_faults_inject_one (self->execution, &self->rng, self->classes);
      else if (choice < 6)
        write_at (self, draw_contact (self));
      else if (choice < 7)
        send_write (self, draw_contact (self));
      else if (choice < 8)
        send_read (self, draw_contact (self));
      else
        read_at (self, draw_contact (self));
    }
  await_reads (self, 1);
}

/* --- The whole run --- */

typedef enum
{
  KIND_WITHOUT_FAULTS,
  KIND_LEADER_CRASH,
  KIND_PARTITION,
  KIND_INTERRUPTED_WRITES,
  KIND_RESTARTS,
  KIND_FAILOVERS,
  KIND_ANY_FAULTS,
  KIND_WALK,
  N_KINDS
} Kind;

static guint32
list_claimed_classes (const ElectorPlan *plan)
{
  ElectorTolerance claim = plan->config.protocol->read_tolerance;
  guint32 classes = plan->fault_classes & ~ELECTOR_FAULT_CLASS_BIT (WRITE);

  if (elector_tolerance_covers (claim, ELECTOR_TOLERANCE_PARTITIONS))
    return classes;
  return claim == ELECTOR_TOLERANCE_CRASHES ? classes & ELECTOR_FAULT_CLASS_BIT (CRASH) : 0;
}

static gboolean
has_schedule (const Run *self, ElectorSchedule schedule)
{
  return (self->plan->read_schedules >> schedule & 1) != 0;
}

/* The conditions of Find Bugs differ in their schedules, and each gets the runs that fit these. */
static Kind
draw_kind (Run *self)
{
  gboolean can_crash = allows (self, ELECTOR_FAULT_CLASS_CRASH) && self->n_nodes > 1;
  gboolean is_only_split = self->plan->read_schedules == 1U << ELECTOR_SCHEDULE_SPLIT;
  gboolean has_any_faults = can_crash && has_schedule (self, ELECTOR_SCHEDULE_RANDOM);
  gboolean can_walk = has_any_faults && allows (self, ELECTOR_FAULT_CLASS_SLOW_LINK)
                      && elector_protocol_reads_without_time (self->plan->config.protocol);
  const guint weights[N_KINDS] = {
    [KIND_WITHOUT_FAULTS] = 3,
    [KIND_LEADER_CRASH] = can_crash && has_schedule (self, ELECTOR_SCHEDULE_LEADER) ? 12 : 0,
    [KIND_PARTITION] = is_only_split && self->n_nodes > 1 ? 12 : 0,
    [KIND_INTERRUPTED_WRITES] = has_any_faults && allows (self, ELECTOR_FAULT_CLASS_PARTITION) ? 2 : 0,
    [KIND_RESTARTS] = has_any_faults ? 1 : 0,
    [KIND_FAILOVERS] = has_any_faults ? 13 : 0,
    [KIND_ANY_FAULTS] = has_any_faults ? 3 : 0,
    [KIND_WALK] = can_walk ? 4 : 0,
  };

  return (Kind) elector_draw_weighted (&self->rng, weights, N_KINDS);
}

static void
walk (Run *self, guint32 criteria, ElectorEffort *effort)
{
  ElectorRandomWalk walk;

  elector_random_walk_init (&walk, self->plan, self->n_nodes, criteria, effort);
  walk.max_reads = ELECTOR_MAX_READS_PER_RUN;
  self->execution = walk.execution;
  elector_random_walk_advance (&walk, &self->rng, WALK_STEPS, NULL, NULL);
}

static void
run_timed (Run *self, Kind kind, guint32 criteria, ElectorEffort *effort)
{
  static void (*const runs[]) (Run *) = {
    [KIND_WITHOUT_FAULTS] = run_without_faults,
    [KIND_LEADER_CRASH] = run_leader_crash,
    [KIND_PARTITION] = run_partition,
    [KIND_FAILOVERS] = run_failovers,
    [KIND_RESTARTS] = run_restarts,
    [KIND_ANY_FAULTS] = run_any_faults,
    [KIND_INTERRUPTED_WRITES] = run_interrupted_writes,
  };

  self->execution = elector_setups_boot (self->plan, self->n_nodes, draw (self, G_MAXUINT16), criteria, effort);
  await_successor (self, ELECTOR_NO_NODE);
  if (happens (self, 80))
    {
      await_agreement (self);
      wait_up_to (self, 4);
    }
  runs[kind](self);
}

ElectorExecution *
elector_read_run_try (const ElectorPlan *plan, guint32 criteria, guint64 index, ElectorEffort *effort)
{
  Run self = { .plan = plan, .classes = list_claimed_classes (plan), .n_nodes = plan->min_nodes };
  Kind kind = KIND_WITHOUT_FAULTS;

  self.is_simple = index < RUNS_WITH_ONE_FAILOVER;
  elector_rng_seed (&self.rng, plan->seed, index << 3 | ELECTOR_STAGE_READS);

  /* The smallest cluster costs the least, but only a larger one has a minority of two nodes. */
  if (happens (&self, 35))
    self.n_nodes += draw (&self, plan->max_nodes - plan->min_nodes + 1);
  if (index >= RUNS_WITHOUT_FAULTS)
    kind = draw_kind (&self);
  if (kind == KIND_WALK)
    walk (&self, criteria & ~plan->monitored, effort);
  else
    run_timed (&self, kind, criteria & ~plan->monitored, effort);
  if (elector_execution_is_final (self.execution))
    return self.execution;
  elector_execution_free (self.execution);
  return NULL;
}
