/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/leader-checks.h"

#include "core/lease.h"
#include "core/node-ids.h"
#include "search/faults.h"
#include "search/scouts.h"
#include "search/setups.h"

#include <glib/gi18n-lib.h>

#define BIT ELECTOR_CRITERION_BIT
#define STEADY_CRITERIA (BIT (STEADY_LEADER) | BIT (LEADER_CHANGES))
#define SPLIT_CRITERIA (BIT (NO_MINORITY_LEADER) | BIT (MAJORITY_AGREEMENT) | BIT (OLD_LEADER))

/* In settling times. The first one belongs to the election at boot. */
#define STEADY_END 4
#define LATER_PERIODS ((1U << STEADY_END) - 2)

/* The first variants have random, equal and per-link delays, and all three layouts of ids. */
#define STEADY_VARIANTS 3

/* A program whose steps do not repeat gets no further cluster size once it has had so many new steps. */
static const ElectorWork budget = { .n_events = 400000, .n_new_steps = 8000 };

static const ElectorStatus *
get_status (const ElectorState *state, guint node)
{
  return &state->nodes[node - 1].status;
}

/* --- Watching --- */

/* Whether the holder that has just stepped down on a timer seems to have done so because its renewals had stopped.
 *
 * A holder may lead for the time "hold" after its last renewal. The grant usually starts a timer of about that
 * length, which each renewal restarts; a refusal may start other timers. Without such a restart, the holder has had no
 * renewal, or it polls its clock. There was no renewal if it has led for only that time, and no recent one if it has
 * long received nothing. */
static gboolean
has_missed_deadline (const ElectorLeaderChecks *self, const ElectorState *state)
{
  if (self->renewed_until != 0)
    return state->time >= self->renewed_until;
  return elector_leader_checks_is_about_hold (self, state->time - self->newest_since)
         || state->time - self->newest_heard >= self->hold / 2;
}

/* Whether the leader that has just stepped down has done so on purpose. A timer must have made it do so.
 *
 * An elected leader states no deadline. It must tell the others, which one that misses its quorum does not, and its
 * timer must not be the election timeout, which followers have too. */
static gboolean
has_resigned (const ElectorLeaderChecks *self, const ElectorState *state)
{
  if (!self->is_timeout)
    return FALSE;
  if (elector_protocol_is_lease (state->config->protocol))
    return !has_missed_deadline (self, state);
  return self->has_sent && (self->follower_timers >> self->timer & 1) == 0;
}

static void
note_new_leader (ElectorLeaderChecks *self, const ElectorState *state, guint node)
{
  ElectorTime period = state->time / state->judge.settle_time;
  guint32 term = get_status (state, node)->term;

  /* A lock is meant to pass from one holder to the next. */
  gboolean is_release = self->has_resigned && elector_protocol_is_lease (state->config->protocol);

  if (self->newest != ELECTOR_NO_NODE && (node != self->newest || term != self->newest_term) && period > 0
      && period < STEADY_END && !is_release)
    {
      self->n_changes++;
      self->n_resignations += self->has_resigned;
      self->periods |= 1U << period;
    }
  self->newest = (ElectorNodeId) node;
  self->newest_term = term;
  self->newest_since = self->newest_heard = state->time;
  self->has_resigned = FALSE;
  self->grant_timers = self->started_timers;
  self->renewed_until = 0;
  if (elector_protocol_is_lease (state->config->protocol))
    self->hold = elector_config_get_lease (state->config).hold;
}

/* Until S after a partition, the present state is all that counts, because it may last into the time that is watched.
 */
static void
note_leaders (ElectorLeaderChecks *self, const ElectorState *state)
{
  ElectorTime elapsed = state->time - self->split_at;
  ElectorTopology topology = elector_judge_get_topology (state);
  ElectorNodeId agreed = elector_topology_find_agreed_by_majority (&topology);
  gboolean is_whole =
      elector_state_count_up (state) == state->config->n_nodes && elector_network_is_whole (&state->network);
  ElectorNodeSet leaders = { 0 };

  if (self->newest != ELECTOR_NO_NODE && elector_node_set_has (&self->leaders, self->newest)
      && !elector_status_leads (get_status (state, self->newest)))
    self->has_resigned = has_resigned (self, state);
  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (elector_status_leads (get_status (state, node)))
      {
        elector_node_set_add (&leaders, node);
        if (!elector_node_set_has (&self->leaders, node))
          note_new_leader (self, state, node);
      }
    else if (elapsed <= 2 * state->judge.settle_time)
      elector_node_set_remove (&self->lasting, node);
  self->leaders = leaders;
  self->agreed = is_whole ? agreed : ELECTOR_NO_NODE;
  if (elapsed <= state->judge.settle_time)
    {
      self->lasting = leaders;
      self->has_agreed = agreed != ELECTOR_NO_NODE;
    }
  else if (elapsed <= 2 * state->judge.settle_time)
    self->has_agreed |= agreed != ELECTOR_NO_NODE;
}

/* --- Verdicts --- */

static char *
inspect_changes (const ElectorLeaderChecks *self, const ElectorState *state, guint32 criteria, guint *criterion)
{
  g_autofree char *from = elector_execution_format_time (state->judge.settle_time);
  g_autofree char *to = elector_execution_format_time (STEADY_END * state->judge.settle_time);
  gboolean keeps_changing = self->periods == LATER_PERIODS && (criteria & BIT (STEADY_LEADER)) != 0;

  *criterion = keeps_changing ? ELECTOR_CRITERION_STEADY_LEADER : ELECTOR_CRITERION_LEADER_CHANGES;
  if (self->n_changes == 0 || (criteria >> *criterion & 1) == 0)
    return NULL;
  if (self->n_resignations == self->n_changes)
    /* Translators: two times, and a number */
    return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                         "Nothing fails, but between %s and %s a new leader takes over %u time, after "
                                         "the old leader has stepped down by itself.",
                                         "Nothing fails, but between %s and %s a new leader takes over %u times, after "
                                         "the old leader has stepped down by itself.",
                                         self->n_changes),
                            from, to, self->n_changes);
  /* Translators: two times, and a number */
  return g_strdup_printf (
      g_dngettext (GETTEXT_PACKAGE,
                   "Nothing fails, but between %s and %s there is %u new election. Check the timeouts: a follower must "
                   "wait longer than the gap between heartbeats, and a leader must not time out itself.",
                   "Nothing fails, but between %s and %s there are %u new elections. Check the timeouts: a follower "
                   "must wait longer than the gap between heartbeats, and a leader must not time out itself.",
                   self->n_changes),
      from, to, self->n_changes);
}

/* Returns a lasting leader other than a given one, on a side with or without a majority; or 0. */
static guint
find_lasting (const ElectorLeaderChecks *self, const ElectorState *state, gboolean has_majority, guint except)
{
  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (node != except && elector_node_set_has (&self->lasting, node)
        && !elector_state_reaches_majority (state, (ElectorNodeId) node) == !has_majority)
      return node;
  return ELECTOR_NO_NODE;
}

static char *
inspect_partition (const ElectorLeaderChecks *self, const ElectorState *state, guint32 criteria, guint *criterion)
{
  const ElectorConfig *config = state->config;
  g_autofree char *split = elector_execution_format_time (self->split_at);
  g_autofree char *from = elector_execution_format_time (self->split_at + state->judge.settle_time);
  g_autofree char *to = elector_execution_format_time (self->split_at + 2 * state->judge.settle_time);
  ElectorTopology topology = elector_state_get_topology (state);
  ElectorTopology monitored = elector_judge_get_topology (state);
  guint elected = find_lasting (self, state, FALSE, self->old_leader);
  guint successor = find_lasting (self, state, TRUE, self->old_leader);

  *criterion = ELECTOR_CRITERION_NO_MINORITY_LEADER;
  if (elected != ELECTOR_NO_NODE && (criteria >> *criterion & 1) != 0)
    return g_strdup_printf (_ ("After the partition at %s, node %u reaches only %u of %u nodes, itself included. It "
                               "becomes a leader nevertheless, and still leads at %s."),
                            split, elector_config_get_id (config, elected),
                            elector_topology_count_reach (&monitored, elected), config->n_nodes, to);
  *criterion = ELECTOR_CRITERION_MAJORITY_AGREEMENT;
  if (!self->has_agreed && elector_topology_list_majority (&topology).n > 0 && (criteria >> *criterion & 1) != 0)
    return g_strdup_printf (_ ("After the partition at %s, a majority of the nodes is still connected. From %s to %s, "
                               "these nodes never agree on a leader of their own side."),
                            split, from, to);
  *criterion = ELECTOR_CRITERION_OLD_LEADER;
  if (successor == ELECTOR_NO_NODE || !elector_node_set_has (&self->lasting, self->old_leader)
      || elector_state_reaches_majority (state, self->old_leader)
      || elector_state_is_old_leader (state, self->old_leader, successor) || (criteria >> *criterion & 1) == 0)
    return NULL;
  return g_strdup_printf (_ ("After the partition at %s, node %u keeps leading without a majority, and node %u leads "
                             "too. Both still lead at %s, and the new leader reports no higher term."),
                          split, elector_config_get_id (config, self->old_leader),
                          elector_config_get_id (config, successor), to);
}

static char *
inspect_cut (const ElectorLeaderChecks *self, const ElectorState *state, guint32 criteria, guint *criterion)
{
  const ElectorConfig *config = state->config;
  g_autofree char *cut = elector_execution_format_time (self->split_at);
  g_autofree char *to = elector_execution_format_time (self->split_at + 2 * state->judge.settle_time);

  *criterion = ELECTOR_CRITERION_CUT_LINK;
  for (guint one = 1; one <= config->n_nodes && (criteria & BIT (CUT_LINK)) != 0; one++)
    for (guint other = one + 1; other <= config->n_nodes && elector_node_set_has (&self->lasting, one); other++)
      if (elector_node_set_has (&self->lasting, other) && !elector_state_is_old_leader (state, one, other)
          && !elector_state_is_old_leader (state, other, one))
        return g_strdup_printf (_ ("After one link is cut at %s, nodes %u and %u both lead. They still do at %s, and "
                                   "neither reports a higher term."),
                                cut, elector_config_get_id (config, one), elector_config_get_id (config, other), to);
  return NULL;
}

char *
elector_leader_checks_inspect (ElectorLeaderChecks *self, const ElectorState *state, guint32 criteria, guint *criterion)
{
  const ElectorJudge *judge = &state->judge;
  gboolean is_partition = state->network.partitioned && state->network.n_cuts == 0;
  gboolean is_cut = !state->network.partitioned && state->network.n_cuts > 0;
  char *reason = NULL;

  if (self->n_faults != judge->n_faults)
    {
      self->old_leader = is_partition || is_cut ? self->agreed : ELECTOR_NO_NODE;
      self->split_at = state->time;
    }
  /* A guarantee for a majority assumes that its own messages are neither lost nor late. */
  else if (judge->only_majority && judge->disturbed > self->split_at)
    self->old_leader = ELECTOR_NO_NODE;
  if (self->has_changed || self->n_faults != judge->n_faults)
    note_leaders (self, state);
  self->has_changed = FALSE;
  self->n_faults = judge->n_faults;
  if (judge->needed == ELECTOR_TOLERANCE_NOTHING && state->time >= STEADY_END * judge->settle_time
      && (self->decided & STEADY_CRITERIA) == 0)
    {
      self->decided |= STEADY_CRITERIA;
      return inspect_changes (self, state, criteria, criterion);
    }
  if (self->old_leader == ELECTOR_NO_NODE || state->time < self->split_at + 2 * judge->settle_time)
    return NULL;
  self->decided |= is_partition ? SPLIT_CRITERIA : BIT (CUT_LINK);
  reason = (is_partition ? inspect_partition : inspect_cut) (self, state, criteria, criterion);

  /* The caller asks again, because one partition can violate several criteria. */
  if (reason == NULL)
    self->old_leader = ELECTOR_NO_NODE;
  return reason;
}

/* --- Runs --- */

guint32
elector_leader_checks_list_schedules (guint32 criteria)
{
  return ((criteria & STEADY_CRITERIA) != 0 ? 1U << ELECTOR_SCHEDULE_STEADY : 0)
         | ((criteria & (SPLIT_CRITERIA | BIT (CUT_LINK))) != 0 ? 1U << ELECTOR_SCHEDULE_SPLIT : 0);
}

typedef struct
{
  const ElectorPlan *plan;
  guint32 criteria;
  ElectorEffort *effort;
  ElectorExecution *final; /* the run that has failed or was aborted, or NULL */
  guint64 n_units;         /* see search/scouts.h */
} Runs;

/* Takes over an execution, and runs it to a time. */
static void
finish (Runs *self, ElectorExecution *execution, ElectorTime until)
{
  g_autoptr (ElectorExecution) owned = execution;

  elector_execution_run_to (owned, until);
  if (elector_scouts_is_last_run (owned))
    self->final = g_steal_pointer (&owned);
  else
    self->effort->n_runs += !elector_execution_has_ended (owned);
}

/* If steps are scarce, a run ends at 2S if the leader and its term are still those of S. */
static void
run_steady (Runs *self, guint n_nodes, guint variant)
{
  ElectorExecution *execution = elector_setups_boot (self->plan, n_nodes, variant, self->criteria, self->effort);
  const ElectorStatus *status = NULL;
  guint32 term = 0;
  gboolean is_short = FALSE;

  elector_execution_run_to (execution, execution->within);
  status = &execution->world.nodes[elector_faults_find_leader (execution) - 1].status;
  term = status->term;
  is_short = self->effort->shortens_runs && elector_status_leads (status);
  while (elector_execution_step (execution, 2 * execution->within))
    is_short &= elector_status_leads (status) && status->term == term;
  if (is_short)
    execution->exercised |= STEADY_CRITERIA;
  finish (self, execution, (is_short ? 2 : STEADY_END) * execution->within);
}

/* Returns a cluster that has run for its settling time, and then until it agrees on a leader. */
static ElectorExecution *
boot_settled (Runs *self, guint n_nodes, ElectorTime *time)
{
  ElectorExecution *execution = elector_setups_boot (self->plan, n_nodes, 0, self->criteria, self->effort);

  elector_execution_run_to (execution, execution->within - 1);
  while (!elector_faults_has_converged (execution) && elector_execution_step (execution, 2 * execution->within))
    continue;
  *time = execution->world.time + 1;
  return execution;
}

/* Cuts off the largest minority, first without the leader and then with it. With an even number of nodes, neither side
 * has a majority. In the smallest cluster, each link is then cut alone. */
static void
run_splits (Runs *self, guint n_nodes)
{
  ElectorTime time = 0;
  g_autoptr (ElectorExecution) settled = boot_settled (self, n_nodes, &time);
  guint leader = elector_faults_find_leader (settled);
  guint n_cuts = (self->criteria & BIT (CUT_LINK)) != 0 && n_nodes == ELECTOR_SMALL_CLUSTER ? n_nodes : 0;

  for (guint i = 0; i < 2 + n_cuts && self->final == NULL; i++)
    {
      ElectorExecution *execution = elector_execution_fork (settled);
      ElectorFault fault = { .time = time, .kind = ELECTOR_FAULT_CUT };

      if (i < 2)
        fault = elector_faults_make_split (execution, i == 0 ? leader % n_nodes + 1 : leader, n_nodes / 2, time);
      else
        {
          fault.node = (ElectorNodeId) (i - 1);
          fault.peer = (ElectorNodeId) (fault.node % n_nodes + 1);
        }
      elector_execution_inject (execution, &fault);
      finish (self, execution, time + 2 * execution->within);
    }
}

ElectorExecution *
elector_leader_checks_try (const ElectorPlan *plan, guint32 criteria, ElectorEffort *effort)
{
  Runs runs = { plan, criteria, effort };
  gboolean is_steady = (plan->schedules >> ELECTOR_SCHEDULE_STEADY & 1) != 0 && (criteria & STEADY_CRITERIA) != 0;
  gboolean splits = (plan->schedules >> ELECTOR_SCHEDULE_SPLIT & 1) != 0;
  ElectorWork limit = elector_effort_add (effort, budget);

  for (guint variant = 0; variant < MIN (STEADY_VARIANTS, plan->n_variants) && is_steady; variant++)
    for (guint n_nodes = plan->min_nodes; n_nodes <= plan->max_nodes && runs.final == NULL; n_nodes++)
      if (!elector_effort_is_below (effort, limit))
        effort->is_reduced = TRUE;
      else if (elector_scouts_enter_unit (effort, runs.n_units++))
        run_steady (&runs, n_nodes, variant);

  /* Each size up to five has a kind of split of its own, so the budget spares only larger clusters. */
  for (guint n_nodes = MAX (plan->min_nodes, ELECTOR_SMALL_CLUSTER);
       splits && n_nodes <= plan->max_nodes && runs.final == NULL; n_nodes++)
    if (n_nodes > MAX (plan->min_nodes, ELECTOR_SMALL_CLUSTER + 2) && !elector_effort_is_below (effort, limit))
      effort->is_reduced = TRUE;
    else if (elector_scouts_enter_unit (effort, runs.n_units++))
      run_splits (&runs, n_nodes);
  return runs.final;
}
