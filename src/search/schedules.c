/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The systematic runs form one list, which depends only on the plan's faults, sizes and seed. A search makes a prefix
 * of it: the effort says how long that is, and the search ends sooner if the program uses up the budget.
 *
 * Any prefix is a fair sample, because the list is built in rounds. In a round, each row of the table at the end of
 * this file that is due makes one run, with the simplest faults first. A row first tries each cluster size once, in
 * successive rounds. It then keeps to its period, and prefers small clusters, where a fault goes furthest.
 *
 * A program whose steps do not repeat gets the same list. Its runs only skip the wait once the cluster has settled. */

#include "search/schedules.h"

#include "search/faults.h"
#include "search/scouts.h"
#include "search/setups.h"

/* The length of the prefix at the default effort, and at the lowest. */
#define ROUNDS 2560
#define MIN_ROUNDS 128

/* An effort above the default raises it. */
static const ElectorWork budget = { .n_events = 4000000, .n_new_steps = 24000 };

/* Bounds the choice of a second fault in an election that does not end. */
#define MAX_MOMENTS 200

#define LONG_RUNS 4
#define MAX_REPETITIONS 130
#define MAX_DEPOSITIONS 100

typedef struct
{
  const ElectorPlan *plan;
  ElectorEffort *effort;
  ElectorWork limit; /* the end of the budget */
  ElectorSchedule schedule;
  guint n_nodes;
  guint index; /* among the runs of its row and size */
  ElectorRng rng;
  ElectorExecution *execution;
} Run;

static guint
draw (Run *self, guint bound)
{
  return (guint) elector_rng_below (&self->rng, bound);
}

static gboolean
has_partitions (const ElectorPlan *plan)
{
  return (plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (PARTITION)) != 0 && plan->max_nodes > 1;
}

/* Whether a fault may come before the settling time of the last one has passed. */
static gboolean
has_overlap (const Run *self)
{
  return self->schedule == ELECTOR_SCHEDULE_DOUBLE || self->schedule == ELECTOR_SCHEDULE_RANDOM;
}

/* Call this only if there is more to do: the end of the budget then marks the search as reduced. */
static gboolean
has_budget (const Run *self)
{
  gboolean is_left = elector_effort_is_below (self->effort, self->limit);

  self->effort->is_reduced |= !is_left;
  return is_left;
}

/* A long run also ends with the budget. */
static gboolean
goes_on (const Run *self)
{
  return !elector_execution_has_ended (self->execution) && has_budget (self);
}

static void
inject (Run *self, ElectorFault fault)
{
  elector_execution_inject (self->execution, &fault);
}

static void
toggle (Run *self, guint node, ElectorTime time)
{
  inject (self, elector_faults_make_toggle (self->execution, node, time));
}

/* Returns the time for the next fault in a settled cluster. */
static ElectorTime
settle (Run *self)
{
  return elector_faults_settle (self->execution, &self->rng, has_overlap (self));
}

/* --- Faults in a settled cluster --- */

/* Injects the fault with a number, which wraps around. The numbers begin at the leader. For each node in turn, they
 * stand for its crash or recovery, and for partitions that cut off that node alone, and with half of the cluster. */
static void
inject_numbered (Run *self, guint number)
{
  ElectorTime time = settle (self);
  guint n_kinds = has_partitions (self->plan) && self->n_nodes > 1 ? 2 + (self->n_nodes > 3) : 1;
  guint node = (elector_faults_find_leader (self->execution) - 1 + number / n_kinds) % self->n_nodes + 1;

  if (number % n_kinds == 0)
    toggle (self, node, time);
  else
    inject (self,
            elector_faults_make_split (self->execution, node, number % n_kinds == 1 ? 1 : self->n_nodes / 2, time));
}

static void
inject_any (Run *self)
{
  inject_numbered (self, draw (self, 6 * self->n_nodes));
}

/* Undoes the last fault. */
static void
repair (Run *self)
{
  guint node = self->execution->fault.node;
  ElectorTime time = settle (self);

  inject (self, node != ELECTOR_NO_NODE ? elector_faults_make_toggle (self->execution, node, time)
                                        : elector_faults_make_split (self->execution, 1, 1, time));
}

/* Once all variants have booted, the messages of three runs in four race. */
static void
run_boot (Run *self)
{
  if (self->index >= self->plan->n_variants && draw (self, 4) > 0)
    elector_execution_race (self->execution, elector_rng_next (&self->rng));
}

static void
run_listed (Run *self)
{
  const GArray *listed = self->plan->listed;

  elector_execution_inject_all (self->execution, (const ElectorFault *) (gpointer) listed->data, listed->len,
                                ELECTOR_NEVER, self->execution->effort->missed);
}

static void
run_leader_crash (Run *self)
{
  inject_numbered (self, 0);
  if (self->index % 2 == 0)
    repair (self);
}

static void
run_leader_loss (Run *self)
{
  inject_numbered (self, 0);
  run_boot (self);
}

static void
run_each_fault (Run *self)
{
  inject_numbered (self, self->index + 1);
  if (self->index == 0 || draw (self, 4) > 0)
    repair (self);
}

static void
run_several_faults (Run *self)
{
  for (guint n = 2 + draw (self, self->n_nodes); n > 0; n--)
    inject_any (self);
}

/* Crashes one leader after the other, recovers the nodes in reverse order, and crashes the leader again. This reaches
 * the slowest elections, every number of live nodes, and state that is left over from earlier elections. */
static void
run_staircase (Run *self)
{
  guint crashed[ELECTOR_PLAN_MAX_NODES] = { 0 };

  for (guint i = 0; i < self->n_nodes && goes_on (self); i++)
    {
      inject_numbered (self, 0);
      crashed[i] = self->execution->fault.node;
    }
  for (guint i = self->n_nodes; i-- > 0 && goes_on (self);)
    toggle (self, crashed[i], settle (self));
  inject_numbered (self, 0);
}

/* --- A fault during an election --- */

typedef struct
{
  ElectorTime time;
  guint actor; /* the node that has just acted, or 0 while all wait */
} Moment;

/* Draws a moment of the election that follows, from the algorithm's own events. It is right after a step, or in a wait:
 * at any time, or shortly before the timeout, when messages race with that. */
static Moment
draw_moment (Run *self)
{
  g_autoptr (ElectorExecution) fork = elector_execution_fork (self->execution);
  ElectorTime end = elector_execution_get_deadline (fork) - 1;
  ElectorTime delay = self->plan->network.delay.high;
  ElectorTime previous = fork->world.time;
  Moment moments[MAX_MOMENTS + 2] = { { previous + 1, fork->fault.node } };
  guint n = 1;

  while (n < MAX_MOMENTS && elector_execution_step (fork, end))
    {
      ElectorTime now = fork->world.time;

      if (elector_faults_has_converged (fork))
        end = MIN (end, now + fork->within / 10);
      if (fork->actor == ELECTOR_NO_NODE)
        continue;
      if (now - previous > delay + ELECTOR_MSEC)
        {
          moments[n++] = (Moment) { previous + elector_faults_draw_duration (&self->rng, now - previous) };
          moments[n++] = (Moment) { now - elector_faults_draw_duration (&self->rng, delay) };
        }
      moments[n++] = (Moment) { now + 1, fork->actor };
      previous = now;
    }
  return moments[draw (self, n)];
}

/* The election follows boot or up to three faults, most often those of the leader. A crash has the same effect anywhere
 * between two steps of its node, so it hits the node that has just acted. Otherwise a node that is down recovers. */
static void
run_second_fault (Run *self)
{
  static const guint weights[] = { 2, 4, 3, 1 };
  guint n_faults = elector_draw_weighted (&self->rng, weights, G_N_ELEMENTS (weights));
  guint node = 1 + draw (self, self->n_nodes);
  guint outage = draw (self, has_partitions (self->plan) && self->n_nodes > 1 ? 5 : 4);
  Moment moment;

  for (guint i = 0; i < n_faults; i++)
    if (draw (self, 3) == 0)
      inject_any (self);
    else if (i == 1)
      repair (self);
    else
      inject_numbered (self, 0);
  moment = draw_moment (self);
  if (moment.actor != ELECTOR_NO_NODE && elector_execution_is_up (self->execution, node))
    node = moment.actor;
  if (outage == 4)
    inject (self, elector_faults_make_split (self->execution, node, 1, moment.time));
  else
    toggle (self, node, moment.time);

  /* Half of the crashed nodes restart, at once or a little later. */
  if (outage < 2 && !elector_execution_is_up (self->execution, node))
    toggle (
        self, node,
        moment.time
            + (outage == 0 ? ELECTOR_USEC : elector_faults_draw_duration (&self->rng, self->execution->within / 5)));
}

/* A node recovers and crashes again, so that its messages outlive it. Mostly it is the old leader, and crashes right
 * after its first step. Another node stays down if two are left, so that finish() has a fault that loses no message. */
static void
run_brief_return (Run *self)
{
  guint node = 0;
  guint other = 0;

  inject_numbered (self, 0);
  node = self->execution->fault.node;
  other = (node + draw (self, MAX (self->n_nodes, 2) - 1)) % self->n_nodes + 1;
  if (self->n_nodes > ELECTOR_SMALL_CLUSTER)
    {
      toggle (self, other, settle (self));
      node = self->index % 4 == 3 ? other : node;
    }
  toggle (self, node, settle (self));
  toggle (self, node, self->index % 2 == 0 ? self->execution->world.time + 1 : draw_moment (self).time);
}

/* --- Sequences --- */

static guint32
get_classes (const ElectorPlan *plan)
{
  return plan->fault_classes & (ELECTOR_FAULT_CLASS_BIT (CRASH) | ELECTOR_FAULT_CLASS_BIT (PARTITION));
}

/* Crashes the nodes of the highest ranks at once, which makes the survivors wait longest. */
static void
run_outage (Run *self)
{
  ElectorTime time = settle (self);
  guint n_survivors = 1 + self->index % (MAX (self->n_nodes, 3) - 2);

  for (guint rank = self->n_nodes; rank > n_survivors; rank--)
    toggle (self, elector_faults_get_ranked (self->execution, rank), time);
}

static void
run_sequence (Run *self)
{
  if (self->index % 2 == 1)
    elector_execution_race (self->execution, elector_rng_next (&self->rng));
  elector_faults_inject_sequence (self->execution, &self->rng, get_classes (self->plan));
}

/* Old leaders return, mostly from a partition, after which they still believe that they lead. */
static void
run_old_leaders (Run *self)
{
  gboolean cuts_off = has_partitions (self->plan) && self->index % 4 < 3;

  elector_faults_chase_leaders (self->execution, &self->rng,
                                cuts_off ? ELECTOR_FAULT_CLASS_BIT (PARTITION) : get_classes (self->plan));
}

static void
run_divergent_logs (Run *self)
{
  elector_faults_diverge_logs (self->execution, &self->rng);
  elector_faults_await_convergence (self->execution);
}

/* A node that does not lead and waits for nothing is harmless as long as another one campaigns. So the run continues
 * from each state that has more such nodes, and cuts them off in a bare majority, which must then elect a leader. */
static void
run_passive_nodes (Run *self)
{
  guint32 passive = 0;

  for (guint i = 0; i < (passive != 0 ? MAX_DEPOSITIONS : 1) && goes_on (self); i++)
    {
      g_autoptr (ElectorExecution) fork = elector_execution_fork (self->execution);
      guint32 found = elector_faults_depose_leaders (fork, &self->rng, passive);

      if (found == 0 && !elector_execution_has_ended (fork))
        continue;
      elector_execution_free (self->execution);
      self->execution = g_steal_pointer (&fork);
      passive = found;
      if (elector_is_majority ((guint) __builtin_popcount (passive), self->n_nodes))
        break;
    }
  while (!elector_is_majority ((guint) __builtin_popcount (passive), self->n_nodes))
    passive |= 2U << draw (self, self->n_nodes);
  elector_faults_isolate (self->execution, passive, self->execution->world.time + 1);
}

/* Repeats one of the first faults and its repair, more often in each run. This finds what accumulates from one election
 * to the next, like a counter of retries that is never reset, or a timeout that only grows. */
static void
run_repetitions (Run *self)
{
  for (guint n = MIN (8 * (self->index + 1), MAX_REPETITIONS); n > 0 && goes_on (self); n--)
    {
      inject_numbered (self, self->index % 3);
      repair (self);
    }
}

/* --- The table --- */

static gboolean
has_faults (const ElectorPlan *plan)
{
  return get_classes (plan) != 0;
}

static gboolean
isolates_faults (const ElectorPlan *plan)
{
  return plan->isolates_faults;
}

static gboolean
can_cut_off_leader (const ElectorPlan *plan)
{
  return has_partitions (plan) && plan->max_nodes >= ELECTOR_SMALL_CLUSTER;
}

static gboolean
can_diverge (const ElectorPlan *plan)
{
  return can_cut_off_leader (plan) && plan->config.protocol->has_log
         && (plan->write_interval > 0 || (plan->fault_classes & ELECTOR_FAULT_CLASS_BIT (WRITE)) != 0);
}

typedef struct
{
  ElectorSchedule schedule;
  void (*run) (Run *);
  guint period; /* in rounds */
  enum
  {
    ALL_SIZES,
    SMALL_SIZE
  } sizes;
  gboolean (*applies) (const ElectorPlan *); /* NULL: always */
} Row;

static const Row rows[] = {
  { ELECTOR_SCHEDULE_NONE, run_boot, 2, ALL_SIZES },
  { ELECTOR_SCHEDULE_LISTED, run_listed, 1, ALL_SIZES },
  { ELECTOR_SCHEDULE_SINGLE, run_leader_crash, 32, ALL_SIZES },
  { ELECTOR_SCHEDULE_SINGLE, run_each_fault, 16, ALL_SIZES },
  { ELECTOR_SCHEDULE_SINGLE, run_several_faults, 64, ALL_SIZES },
  { ELECTOR_SCHEDULE_SINGLE, run_staircase, 256, ALL_SIZES },
  { ELECTOR_SCHEDULE_DOUBLE, run_second_fault, 1, ALL_SIZES },
  { ELECTOR_SCHEDULE_RANDOM, run_outage, 128, ALL_SIZES },
  { ELECTOR_SCHEDULE_RANDOM, run_sequence, 12, ALL_SIZES },
  { ELECTOR_SCHEDULE_RANDOM, run_old_leaders, 24, SMALL_SIZE, has_faults },
  { ELECTOR_SCHEDULE_RANDOM, run_divergent_logs, 32, SMALL_SIZE, can_diverge },
  { ELECTOR_SCHEDULE_RANDOM, run_passive_nodes, 32, SMALL_SIZE, can_cut_off_leader },
  { ELECTOR_SCHEDULE_RANDOM, run_repetitions, 128, SMALL_SIZE },
  { ELECTOR_SCHEDULE_DOUBLE, run_brief_return, 32, ALL_SIZES, isolates_faults },
  { ELECTOR_SCHEDULE_LEADER, run_leader_loss, 2, ALL_SIZES },
};

/* How far a row has come. */
typedef struct
{
  guint64 round; /* of its next run */
  guint pass;    /* through the sizes */
  guint n_nodes; /* of its last run in that pass, or 0 */
} Cursor;

/* Gives a run the row's next size. A size that is k nodes away from the small one comes in one pass of k + 1. */
static void
advance (Cursor *self, const Row *row, Run *run)
{
  const ElectorPlan *plan = run->plan;
  guint small = CLAMP (ELECTOR_SMALL_CLUSTER, plan->min_nodes, plan->max_nodes);
  guint distance = 0;

  do
    {
      self->pass += self->n_nodes == plan->max_nodes;
      self->n_nodes = self->n_nodes == plan->max_nodes ? plan->min_nodes : MAX (self->n_nodes + 1, plan->min_nodes);
      distance = MAX (self->n_nodes, small) - MIN (self->n_nodes, small);
    }
  while (self->pass % (distance + 1) != 0 || (row->sizes == SMALL_SIZE && distance > 0));
  self->round += self->pass == 0 ? 1 : row->period;
  run->n_nodes = self->n_nodes;
  run->index = self->pass / (distance + 1);
}

/* Runs in the same variant share the steps of its boot, so further ones join gradually: 0, 1, 0, 1, 2, 0, 1, 2, 3.
 * Once all have joined, they return with other random numbers. */
static guint
get_variant (const Run *self)
{
  gboolean is_fixed = self->schedule == ELECTOR_SCHEDULE_NONE || self->schedule == ELECTOR_SCHEDULE_LISTED;
  guint index = self->index;

  for (guint n = 2; !is_fixed && index >= n && n < self->plan->n_variants; n++)
    index -= n;
  return index % self->plan->n_variants + index / self->plan->n_variants * ELECTOR_SETUPS_CYCLE;
}

/* Slow failures show soonest in the smallest clusters, so the first runs without overlapping faults are watched longest
 * there. Of the runs that are shortened, only the very first is watched at all. */
static ElectorTime
get_watch (const Run *self)
{
  const ElectorExecution *execution = self->execution;
  gboolean is_long = !has_overlap (self) && self->n_nodes <= self->plan->min_nodes + 1 && self->index < LONG_RUNS;

  if (self->schedule == ELECTOR_SCHEDULE_LISTED || (is_long && !execution->effort->shortens_runs))
    return execution->watch;
  return MIN (execution->watch, is_long ? execution->within : execution->within / 3);
}

static void
run_while_busy (ElectorExecution *execution)
{
  while (elector_execution_is_waiting (execution)
         && elector_execution_step (execution, elector_execution_get_deadline (execution) + execution->watch))
    continue;
}

/* Traffic that overlapping faults have left is held against the nodes only after a fault in a settled cluster. That
 * fault may end the traffic, and a crash mostly does. So each recovery is tried first, and then any one fault. */
static void
isolate_traffic (Run *self)
{
  for (guint node = 1; node <= self->n_nodes; node++)
    if (!elector_execution_is_up (self->execution, node) && goes_on (self))
      {
        g_autoptr (ElectorExecution) fork = elector_execution_fork (self->execution);
        ElectorFault recovery = elector_faults_make_toggle (fork, node, fork->world.time + 1);

        elector_execution_inject (fork, &recovery);
        run_while_busy (fork);
        if (!elector_execution_has_ended (fork))
          continue;
        elector_execution_free (self->execution);
        self->execution = g_steal_pointer (&fork);
        return;
      }
  toggle (self, 1 + draw (self, self->n_nodes), self->execution->world.time + 1);
}

/* Runs on from the last fault. */
static void
finish (Run *self, gboolean is_first)
{
  ElectorExecution *execution = self->execution;
  gboolean is_short = execution->effort->shortens_runs && self->schedule != ELECTOR_SCHEDULE_LISTED;

  execution->effort->is_reduced |= is_short;
  if (is_short && !is_first && elector_faults_settle_early (execution))
    return;
  elector_execution_finish (execution, get_watch (self));
  if (!self->plan->isolates_faults || !elector_execution_is_waiting (execution))
    return;
  if (has_overlap (self))
    isolate_traffic (self);
  run_while_busy (self->execution);
}

ElectorExecution *
elector_schedules_try (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort)
{
  gint64 scale = MAX (plan->effort, ELECTOR_DEFAULT_EFFORT);
  ElectorWork allowance = { budget.n_events * scale / ELECTOR_DEFAULT_EFFORT,
                            budget.n_new_steps * scale / ELECTOR_DEFAULT_EFFORT };
  guint64 n_rounds = MAX ((guint64) ROUNDS * plan->effort / ELECTOR_DEFAULT_EFFORT, MIN_ROUNDS);
  Run run = { .plan = plan, .effort = effort, .limit = elector_effort_add (effort, allowance) };
  Cursor cursors[G_N_ELEMENTS (rows)] = { 0 };
  guint64 first = effort->n_runs;
  guint64 unit = 0;

  for (guint64 round = 0; round < n_rounds; round++)
    for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
      {
        const Row *row = &rows[i];

        if (cursors[i].round != round || (plan->schedules >> row->schedule & 1) == 0
            || (row->applies != NULL && !row->applies (plan)))
          continue;
        run.schedule = row->schedule;
        advance (&cursors[i], row, &run);
        if (row->schedule == ELECTOR_SCHEDULE_LISTED && run.index >= plan->n_variants)
          continue;
        if (!has_budget (&run))
          return NULL;
        if (!elector_scouts_enter_unit (effort, unit++))
          continue;
        elector_rng_seed (&run.rng, ~plan->seed, (guint64) run.index << 16 | i << 8 | run.n_nodes);
        run.execution = elector_setups_boot (plan, run.n_nodes, get_variant (&run), criteria, effort);
        row->run (&run);
        finish (&run, effort->n_runs == first);
        if (elector_scouts_is_last_run (run.execution))
          return run.execution;
        effort->n_runs += !elector_execution_has_ended (run.execution);
        elector_execution_free (run.execution);
      }
  return NULL;
}
