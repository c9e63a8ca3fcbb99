/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/guarantees.h"

#include "core/node-ids.h"
#include "core/state.h"
#include "script/python-attributes.h"
#include "script/script.h"
#include "search/execution.h"
#include "search/faults.h"
#include "search/setups.h"

#include <glib/gi18n-lib.h>

#define BIT ELECTOR_PROPERTY_BIT
#define FIELD(name) (1U << ELECTOR_FIELD_##name)

/* A cluster first needs a leader, and then has as long again to commit a write. */
#define SETTLING_TIMES_FOR_PROGRESS 2

/* A leader notices the loss of its majority within two election timeouts. It gets five: half of the settling time. */
#define STEP_DOWN_PART 2

/* Random timeouts meet these only with a high probability; see is_late_by_chance(). */
#define LIVENESS \
  (BIT (AGREEMENT) | BIT (AVAILABILITY) | ELECTOR_CRITERION_BIT (PROGRESS) \
   | ELECTOR_CRITERION_BIT (MAJORITY_AGREEMENT) | ELECTOR_CRITERION_BIT (STEADY_LEADER))
#define PATIENCE 3
#define N_REDRAWS 10
#define MAX_LATE_REDRAWS 2

/* The smallest cluster whose minority can have two nodes. */
#define PROBED_NODES 5

ElectorConfig
elector_config_without_bugs (const ElectorConfig *self)
{
  ElectorConfig sound = *self;

  for (guint i = 0; i < self->protocol->n_rules; i++)
    if (elector_config_has_rule (self, i) && elector_rule_is_bug (&self->protocol->rules[i]))
      sound.rules = (sound.rules & ~(1U << i)) | self->protocol->rules[i].implies;
  return sound;
}

static gboolean
has_field (const ElectorProtocol *protocol, ElectorField field)
{
  return (protocol->fields >> field & 1) != 0;
}

gboolean
elector_protocol_is_raft (const ElectorProtocol *protocol)
{
  const ElectorProtocol *base = protocol->script != NULL ? elector_script_get_base (protocol->script) : protocol;

  if (base != NULL)
    return g_str_equal (base->id, "raft");
  return !elector_script_is_shipped (protocol->script) && has_field (protocol, ELECTOR_FIELD_TERM)
         && (has_field (protocol, ELECTOR_FIELD_VOTE) || has_field (protocol, ELECTOR_FIELD_LOG_LENGTH)
             || protocol->values[0].id != NULL);
}

/* --- What cannot be checked --- */

/* What a program can report, in the order in which it is asked for, and the criteria that need it. */
static const struct
{
  guint32 field;
  guint32 criteria;
  const char *name;
  const char *attribute;
  const char *member;
} reports[] = {
  { FIELD (TERM), BIT (TERM_LEADER) | BIT (TERM_VOTE) | BIT (LEADER_COMPLETENESS), N_ ("no term"), "self.disk.term",
    "“term”" },
  { FIELD (VOTE), BIT (TERM_LEADER) | BIT (TERM_VOTE), N_ ("no vote"), "self.disk.voted_for", "“vote”" },
  { FIELD (LOG_LENGTH), ELECTOR_LOG_PROPERTIES, N_ ("no log"), "self.disk.log", "“log_terms”" },
  { FIELD (LOG_TERM), ELECTOR_LOG_PROPERTIES | BIT (WRITES), N_ ("no term in its log entries"), "entry.term",
    "“log_terms”" },
  { FIELD (COMMIT), BIT (COMMIT_MAJORITY) | BIT (LEADER_COMPLETENESS) | ELECTOR_CRITERION_BIT (PROGRESS),
    N_ ("no commit index"), "self.commit_index", "“commit”" },
};

/* A program is not asked for what the algorithm that it is based on does not have. */
static guint32
list_missing_fields (const ElectorProtocol *protocol)
{
  const ElectorProtocol *base = NULL;
  guint32 missing = (FIELD (TERM) | FIELD (VOTE) | FIELD (LOG_LENGTH)) & ~protocol->fields;

  if (!elector_protocol_is_users (protocol) || protocol->is_leaderless)
    return 0;
  base = elector_script_get_base (protocol->script);
  if (protocol->has_log && has_field (protocol, ELECTOR_FIELD_LOG_LENGTH)
      && !elector_script_has_reported_commit (protocol->script))
    missing |= FIELD (COMMIT);
  if (base != NULL)
    missing &= base->fields;
  if (elector_protocol_misreads_log (protocol, ELECTOR_LOG_PROPERTIES))
    missing |= FIELD (LOG_TERM);
  return missing;
}

guint32
elector_protocol_list_unreported (const ElectorProtocol *protocol)
{
  guint32 missing = list_missing_fields (protocol);
  guint32 criteria = 0;

  for (gsize i = 0; i < G_N_ELEMENTS (reports); i++)
    criteria |= (missing & reports[i].field) != 0 ? reports[i].criteria : 0;

  if (protocol->has_unseen_log)
    criteria |= BIT (WRITES) | ELECTOR_CRITERION_BIT (PROGRESS);

  /* Progress needs the length of the log, but not the terms of its entries. */
  if (elector_protocol_hides_log (protocol))
    criteria |= ELECTOR_CRITERION_BIT (PROGRESS);

  /* Two leaders of a term show without votes, if the program is known to be meant to have only one. */
  if (protocol->promises[ELECTOR_PROPERTY_TERM_LEADER].kind == ELECTOR_PROMISE_ALWAYS)
    criteria &= ~BIT (TERM_LEADER);
  return criteria;
}

guint32
elector_plan_list_unchecked (const ElectorPlan *plan)
{
  const ElectorProtocol *protocol = plan->config.protocol;

  if (plan->monitor != &elector_guarantee_monitor)
    return 0;
  if (plan->demanded == 0)
    return elector_protocol_list_unreported (protocol);

  /* A demanded property whose state is missing counts as not tested. But a misread log seems to test it. */
  return elector_protocol_misreads_log (protocol, plan->demanded)
             ? elector_protocol_list_unreported (protocol) & plan->demanded
             : 0;
}

char *
elector_protocol_format_unchecked (const ElectorProtocol *protocol, guint32 criteria)
{
  guint32 missing = list_missing_fields (protocol);
  g_autofree char *names = NULL;
  g_autoptr (GString) lacks = g_string_new (NULL);
  g_autoptr (GString) places = g_string_new (NULL);

  /* A program that takes no writes and reports no log is a plain election. One that answers writes needs no log. */
  if ((!protocol->has_log || protocol->answers_writes) && !has_field (protocol, ELECTOR_FIELD_LOG_LENGTH))
    criteria &= ~ELECTOR_LOG_PROPERTIES;
  if (criteria == 0)
    return NULL;
  names = elector_criteria_format (criteria);
  for (gsize i = 0; i < G_N_ELEMENTS (reports); i++)
    if ((missing & reports[i].field) != 0 && (criteria & reports[i].criteria) != 0)
      {
        g_string_append_printf (lacks, "%s%s", lacks->len > 0 ? ", " : "", _ (reports[i].name));
        g_string_append_printf (places, "%s%s", places->len > 0 ? ", " : "",
                                protocol->source != NULL ? reports[i].attribute : reports[i].member);
      }
  /* Translators: a list like “no term, no vote”, the names of properties, and a list like “self.disk.term” */
  return g_strdup_printf (
      protocol->source != NULL
          ? _ ("Not checked, because the program reports %s: %s. If it has that state, keep it in %s.")
          : _ ("Not checked, because the program reports %s: %s. If it has that state, add %s to its "
               "replies."),
      lacks->str, names, places->str);
}

gboolean
elector_plan_lacks_reports (const ElectorPlan *plan)
{
  const ElectorProtocol *protocol = plan->config.protocol;
  gboolean has_replicated_log = (plan->invariants & ELECTOR_LOG_PROPERTIES) != 0
                                || elector_tolerance_covers (plan->tolerance, ELECTOR_TOLERANCE_PARTITIONS);
  guint32 needed = has_replicated_log ? FIELD (COMMIT) | FIELD (LOG_TERM) : 0;
  g_autofree char *misnamed = NULL;

  if (elector_plan_list_unchecked (plan) == 0)
    return FALSE;
  misnamed = elector_python_attributes_format_misnamed (protocol->source);
  if (misnamed != NULL || plan->demanded != 0)
    return TRUE;

  /* A program that commits writes has a log and terms, whatever it calls them. */
  if (has_replicated_log && protocol->has_log && elector_script_has_reported_commit (protocol->script))
    needed |= FIELD (TERM) | FIELD (LOG_LENGTH);
  if (elector_script_get_base (protocol->script) != NULL && elector_protocol_is_raft (protocol))
    needed |= FIELD (TERM) | FIELD (VOTE) | (protocol->has_log && !protocol->answers_writes ? FIELD (LOG_LENGTH) : 0);
  return (list_missing_fields (protocol) & needed) != 0;
}

/* --- Deadlines --- */

guint32
elector_config_list_deadlines (const ElectorConfig *self)
{
  const ElectorProtocol *protocol = self->protocol;
  ElectorPromiseKind availability = elector_config_get_promise (self, ELECTOR_PROPERTY_AVAILABILITY)->kind;
  int rule = elector_protocol_find_rule (protocol, "check-quorum");
  guint32 criteria = 0;

  if (protocol->is_leaderless)
    return 0;
  if (elector_protocol_get_commit_rule (protocol) == ELECTOR_COMMIT_MAJORITY && availability != ELECTOR_PROMISE_NONE
      && availability != ELECTOR_PROMISE_NEVER)
    criteria |= ELECTOR_CRITERION_BIT (PROGRESS);
  if (protocol->script != NULL ? elector_script_has_base_option (protocol->script, "check-quorum")
                               : rule >= 0 && elector_config_has_rule (self, (guint) rule))
    criteria |= ELECTOR_CRITERION_BIT (CHECK_QUORUM);
  if (protocol->tolerance >= ELECTOR_TOLERANCE_NOTHING)
    criteria |= ELECTOR_CRITERION_BIT (STEADY_LEADER);
  if (protocol->tolerance == ELECTOR_TOLERANCE_PARTITIONS && self->n_nodes >= ELECTOR_SMALL_CLUSTER)
    criteria |= ELECTOR_LEADER_CHECKS;
  return criteria;
}

void
elector_deadlines_init (ElectorDeadlines *self, const ElectorState *state, guint32 criteria)
{
  const ElectorProtocol *protocol = state->config->protocol;

  *self = (ElectorDeadlines) { .watched = criteria, .n_nodes = state->config->n_nodes, .n_faults = G_MAXUINT };
  elector_progress_init (&self->progress, self->n_nodes, SETTLING_TIMES_FOR_PROGRESS * state->judge.settle_time, FALSE);

  /* Elector's own algorithms, and so their copies, may leave the commit index to the leader. */
  self->progress.followers_commit = protocol->script != NULL && elector_script_get_base (protocol->script) == NULL
                                    && !elector_script_is_shipped (protocol->script);
  if ((criteria & ELECTOR_CRITERION_BIT (CHECK_QUORUM)) != 0)
    self->windows = g_new0 (ElectorQuorumWindow, self->n_nodes + 1);
}

void
elector_deadlines_clear (ElectorDeadlines *self)
{
  g_clear_pointer (&self->windows, g_free);
}

static void
open_window (ElectorDeadlines *self, guint node, ElectorTime time)
{
  self->windows[node] = (ElectorQuorumWindow) { .since = time, .leads = self->windows[node].leads };
  elector_node_set_add (&self->windows[node].heard, node);
}

/* Any message counts as a sign of life, which is the most that an implementation can make of it. */
static void
fold_quorum (ElectorDeadlines *self, const ElectorState *state, const ElectorRecord *record)
{
  ElectorQuorumWindow *window = &self->windows[record->node];

  /* The rule has been put to the test once a leader without a majority has stepped down. */
  if (record->kind == ELECTOR_RECORD_ROLE && window->leads && !elector_state_reaches_majority (state, record->node))
    self->exercised |= ELECTOR_CRITERION_BIT (CHECK_QUORUM);
  if (record->kind == ELECTOR_RECORD_ROLE || record->kind == ELECTOR_RECORD_CRASH)
    window->leads = record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_LEADER;
  if (record->kind == ELECTOR_RECORD_HOLD)
    for (guint node = 1; node <= self->n_nodes; node++)
      open_window (self, node, record->time);
  else if (record->kind == ELECTOR_RECORD_DELIVER)
    elector_node_set_add (&window->heard, record->peer);
  if (record->kind == ELECTOR_RECORD_ROLE
      || (record->kind == ELECTOR_RECORD_RESUME
          && record->time - state->nodes[record->node - 1].paused_at > state->judge.delay_bound)
      || (record->kind == ELECTOR_RECORD_DELIVER && window->heard.n >= elector_config_get_majority (state->config)))
    open_window (self, record->node, record->time);
}

void
elector_deadlines_fold (ElectorDeadlines *self, const ElectorState *state, const ElectorRecord *record)
{
  if (record->kind == ELECTOR_RECORD_HOLD)
    self->is_held = record->a != 0;
  if ((self->watched & ELECTOR_CRITERION_BIT (PROGRESS)) != 0)
    elector_progress_fold (&self->progress, &state->safety, record);
  if (self->windows != NULL)
    fold_quorum (self, state, record);
  elector_leader_checks_fold (&self->leaders, record);
}

/* Returns the nodes that owe the client a commit. An algorithm that needs no more than a majority owes it on one side
 * of a partition too. */
static ElectorNodeSet
find_majority (const ElectorState *state)
{
  ElectorNodeSet nodes = { 0 };
  ElectorTopology topology = elector_judge_get_topology (state);

  if (state->network.n_cuts > 0 || state->network.has_total_loss
      || (!state->judge.only_majority && !elector_network_is_whole (&state->network)))
    return nodes;
  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (state->nodes[node - 1].status.condition == ELECTOR_CONDITION_PAUSED && !elector_topology_is_up (&topology, node)
        && !state->judge.only_majority)
      return (ElectorNodeSet) { 0 };
    else if (elector_topology_reaches_write_quorum (&topology, node))
      elector_node_set_add (&nodes, node);
  return nodes;
}

static char *
inspect_progress (ElectorDeadlines *self, const ElectorState *state)
{
  ElectorStall stall = ELECTOR_STALL_OTHER;
  g_autofree char *clause = NULL;
  g_autofree char *now = NULL;
  g_autofree char *calm = NULL;

  if (self->is_held || !elector_tolerance_covers (state->judge.tolerance, state->judge.needed)
      || elector_protocol_hides_log (state->config->protocol) || state->config->protocol->has_unseen_log)
    return NULL;
  if (self->n_faults != state->judge.n_faults)
    {
      ElectorNodeSet majority = find_majority (state);

      elector_progress_restart (&self->progress, state->judge.disturbed, &majority);
    }
  else if (self->disturbed != state->judge.disturbed)
    elector_progress_restart (&self->progress, state->judge.disturbed, NULL);
  self->n_faults = state->judge.n_faults;
  self->disturbed = state->judge.disturbed;
  clause = elector_progress_inspect (&self->progress, &state->safety, state->config, state->time, &stall);
  if (self->progress.n_commits > 0)
    self->exercised |= ELECTOR_CRITERION_BIT (PROGRESS);
  if (clause == NULL || (list_missing_fields (state->config->protocol) & FIELD (COMMIT)) != 0)
    return NULL;
  now = elector_format_seconds (state->time);
  calm = elector_format_seconds (self->disturbed);
  /* Translators: two times, and a clause like “node 2 lacks entry 3” */
  return g_strdup_printf (_ ("At %s, with a majority up, connected and undisturbed since %s, %s."), now, calm, clause);
}

static char *
inspect_quorum (ElectorDeadlines *self, const ElectorState *state)
{
  ElectorTime limit = state->judge.settle_time / STEP_DOWN_PART;

  if (state->time <= self->quorum_due || self->n_nodes == 1 || self->is_held)
    return NULL;
  self->quorum_due = state->time + limit;
  for (guint node = 1; node <= self->n_nodes; node++)
    {
      const ElectorQuorumWindow *window = &self->windows[node];
      g_autofree char *now = NULL;
      g_autofree char *since = NULL;

      if (!elector_status_leads (&state->nodes[node - 1].status))
        continue;
      self->quorum_due = MIN (self->quorum_due, window->since + limit);
      if (state->time - window->since <= limit)
        continue;
      now = elector_format_seconds (state->time);
      since = elector_format_seconds (window->since);
      return g_strdup_printf (_ ("At %s, node %u still leads, although it has not heard from a majority since %s. With "
                                 "check-quorum, it must step down."),
                              now, elector_config_get_id (state->config, node), since);
    }
  return NULL;
}

char *
elector_deadlines_inspect (ElectorDeadlines *self, const ElectorState *state, guint *criterion)
{
  char *reason = NULL;

  *criterion = ELECTOR_CRITERION_PROGRESS;
  if ((self->watched & ELECTOR_CRITERION_BIT (PROGRESS)) != 0)
    reason = inspect_progress (self, state);
  if (reason == NULL && (self->watched & ELECTOR_CRITERION_BIT (CHECK_QUORUM)) != 0)
    {
      *criterion = ELECTOR_CRITERION_CHECK_QUORUM;
      reason = inspect_quorum (self, state);
    }
  if (reason == NULL && (self->watched & (ELECTOR_LEADER_CHECKS | ELECTOR_LEADER_WARNINGS)) != 0)
    {
      reason = elector_leader_checks_inspect (&self->leaders, state, self->watched, criterion);
      self->exercised |= self->leaders.decided & self->watched;
    }
  if (reason != NULL)
    {
      self->watched &= ~(1U << *criterion);
      self->exercised |= 1U << *criterion;
    }
  return reason;
}

/* --- The monitor of a search --- */

typedef struct
{
  ElectorConfig config; /* without bugs; state borrows it */
  ElectorState state;
  guint32 unguaranteed; /* the properties of which any violation counts, because the user has asked for them */
  ElectorDeadlines deadlines;
} Monitor;

static gpointer
begin (const ElectorExecution *execution)
{
  Monitor *self = g_new0 (Monitor, 1);

  self->config = elector_config_without_bugs (&execution->setup.config);
  elector_state_init (&self->state, &self->config, &execution->setup.network);
  self->state.judge.tolerance = execution->plan->tolerance;
  if (execution->plan->tolerance == ELECTOR_TOLERANCE_UNDECLARED && execution->effort->needs_quorum)
    self->state.judge.tolerance = ELECTOR_TOLERANCE_PARTITIONS;
  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (elector_config_get_promise (&self->config, (ElectorProperty) i)->kind == ELECTOR_PROMISE_NEVER
        || elector_config_find_sacrifice (&self->config, (ElectorProperty) i) != NULL)
      self->unguaranteed |= 1U << i;
  elector_deadlines_init (
      &self->deadlines, &self->state,
      execution->setup.criteria & execution->plan->monitored
          & (elector_config_list_deadlines (&self->config) | ELECTOR_LEADER_CHECKS | ELECTOR_LEADER_WARNINGS));
  return self;
}

static gpointer
copy (gconstpointer data)
{
  const Monitor *other = data;
  Monitor *self = g_memdup2 (other, sizeof *other);

  self->state = (ElectorState) { 0 };
  elector_state_copy (&self->state, &other->state);
  self->state.config = &self->config;
  if (other->deadlines.windows != NULL)
    self->deadlines.windows =
        g_memdup2 (other->deadlines.windows, (other->deadlines.n_nodes + 1) * sizeof (ElectorQuorumWindow));
  return self;
}

static void
free_monitor (gpointer data)
{
  elector_state_clear (&((Monitor *) data)->state);
  elector_deadlines_clear (&((Monitor *) data)->deadlines);
  g_free (data);
}

static void
advance (Monitor *self, ElectorTime time)
{
  do
    {
      elector_judge_take_changes (&self->state.judge);
      elector_state_advance (&self->state, time);
    }
  while (self->state.time < time);
}

static gboolean
fold (gpointer data, const ElectorExecution *execution, const ElectorRecord *record)
{
  Monitor *self = data;

  if (record->time > self->state.time)
    advance (self, record->time);
  elector_state_fold (&self->state, record);
  elector_deadlines_fold (&self->deadlines, &self->state, record);
  return elector_execution_is_part_of_election (execution, record);
}

/* Returns a replay that has just injected the last fault that disturbs the cluster, and the index of the next fault. */
static ElectorExecution *
replay_disturbances (const ElectorExecution *late, guint criterion, guint *next)
{
  ElectorSetup setup = late->setup;
  ElectorExecution *replay = NULL;

  setup.criteria = 1U << criterion;
  replay = elector_execution_new (late->plan, &setup, late->effort, ELECTOR_EXECUTION_IS_REPLAY);
  for (*next = 0; *next < late->faults->len && replay->n_faults < late->n_faults; (*next)++)
    elector_execution_inject (replay, &g_array_index (late->faults, ElectorFault, *next));
  return replay;
}

/* Takes over replay. */
static gboolean
is_late_too (ElectorExecution *replay, const ElectorExecution *late, guint next, ElectorTime until)
{
  g_autoptr (ElectorExecution) owned = replay;

  for (; next < late->faults->len; next++)
    elector_execution_inject (owned, &g_array_index (late->faults, ElectorFault, next));
  elector_execution_run_to (owned, until);
  return elector_execution_has_ended (owned);
}

/* An algorithm with random timeouts can lose many elections in a row, so thousands of runs may well contain one that
 * misses a deadline. That is put down to chance only if both of these hold: the same run recovers when it gets more
 * time, and most runs with the same faults are in time when the nodes draw other numbers after the last of them. So a
 * cluster that is stuck always fails, and so does an algorithm that draws no random numbers. */
static gboolean
is_late_by_chance (const ElectorExecution *late, guint criterion)
{
  ElectorTime settle_time = ((const Monitor *) late->monitor)->state.judge.settle_time;
  ElectorTime allowed = (criterion == ELECTOR_CRITERION_PROGRESS ? SETTLING_TIMES_FOR_PROGRESS : 1) * settle_time;
  guint next = 0;
  g_autoptr (ElectorExecution) disturbed = replay_disturbances (late, criterion, &next);
  ElectorExecution *patient = elector_execution_fork (disturbed);
  Monitor *monitor = patient->monitor;
  guint n_late = 0;

  monitor->state.judge.settle_time *= PATIENCE;
  monitor->deadlines.progress.within *= PATIENCE;
  if (is_late_too (patient, late, next, late->world.time + PATIENCE * allowed))
    return FALSE;
  for (guint i = 0; i < N_REDRAWS && n_late <= MAX_LATE_REDRAWS; i++)
    {
      ElectorExecution *redrawn = elector_execution_fork (disturbed);

      elector_execution_reseed_nodes (redrawn, late->setup.seed + i + 1);
      n_late += is_late_too (redrawn, late, next, late->world.time + settle_time);
    }
  return n_late <= MAX_LATE_REDRAWS;
}

/* Returns TRUE if the run was late by chance. It then goes on, but only for its other criteria. */
static gboolean
excuse_lateness (const Monitor *self, ElectorExecution *execution, guint criterion)
{
  guint32 excusable = LIVENESS & execution->setup.criteria & ~self->unguaranteed;

  if ((excusable >> criterion & 1) == 0 || execution->is_replay || execution->faults == NULL
      || elector_execution_has_ended (execution) || !is_late_by_chance (execution, criterion))
    return FALSE;
  execution->setup.criteria &= ~excusable;
  execution->effort->n_late_runs += criterion != ELECTOR_CRITERION_STEADY_LEADER;
  return TRUE;
}

static gboolean
probe_quorum (const ElectorPlan *plan, ElectorEffort *effort)
{
  g_autoptr (ElectorExecution) probe = elector_setups_boot (plan, PROBED_NODES, 0, 0, effort);
  ElectorTime time = elector_execution_get_deadline (probe) + 1;
  guint leader = 0;

  elector_execution_run_to (probe, time - 1);
  for (guint n_up = PROBED_NODES; n_up > PROBED_NODES / 2; n_up--)
    {
      ElectorFault crash = elector_faults_make_toggle (probe, elector_faults_find_leader (probe), time);

      elector_execution_inject (probe, &crash);
    }
  elector_execution_finish (probe, 0);
  leader = elector_faults_find_leader (probe);
  return !elector_execution_has_ended (probe) && !elector_status_leads (&probe->world.nodes[leader - 1].status);
}

gboolean
elector_plan_needs_quorum (const ElectorPlan *self, ElectorEffort *effort)
{
  if (!effort->has_probed_quorum)
    effort->needs_quorum = probe_quorum (self, effort);
  effort->has_probed_quorum = TRUE;
  return effort->needs_quorum;
}

/* Decides whether a program without a declaration may leave a minority without a leader. The judge allows that while
 * the survivors name no leader. Survivors that follow a dead node fail, unless no minority of the program ever elects
 * a leader: the program then needs a majority, and merely does not forget its last leader. */
static void
excuse_minority (Monitor *self, ElectorExecution *execution)
{
  ElectorJudge *judge = &self->state.judge;
  ElectorFinding *worst = &judge->worst[ELECTOR_PROPERTY_AGREEMENT];
  ElectorEffort *effort = execution->effort;

  if (judge->findings[ELECTOR_PROPERTY_AGREEMENT].verdict < ELECTOR_VERDICT_BROKEN
      || self->state.time - judge->disturbed < judge->settle_time || !elector_judge_sees_minority (&self->state))
    return;
  if (worst->verdict == ELECTOR_VERDICT_BROKEN_PROMISE && judge->tolerance == ELECTOR_TOLERANCE_UNDECLARED)
    {
      if (!elector_plan_needs_quorum (execution->plan, effort))
        return;
      judge->tolerance = ELECTOR_TOLERANCE_PARTITIONS;
      worst->verdict = ELECTOR_VERDICT_BROKEN;
    }
  effort->has_excused_minority |= !judge->only_majority;
}

static void
inspect (gpointer data, ElectorExecution *execution)
{
  Monitor *self = data;
  const ElectorJudge *judge = &self->state.judge;
  guint32 properties = execution->setup.criteria & execution->plan->monitored & ((1U << ELECTOR_N_PROPERTIES) - 1);
  guint criterion = 0;
  g_autofree char *reason = NULL;

  advance (self, execution->world.time);
  if (self->state.time - judge->disturbed >= judge->settle_time)
    execution->exercised |= properties;
  execution->exercised |= properties & self->unguaranteed;
  if (execution->plan->tolerance == ELECTOR_TOLERANCE_UNDECLARED && (properties & BIT (AGREEMENT)) != 0)
    excuse_minority (self, execution);
  for (guint32 left = properties; left != 0; left &= left - 1)
    {
      ElectorProperty property = (ElectorProperty) __builtin_ctz (left);
      ElectorVerdict verdict = judge->worst[property].verdict;
      gboolean is_demanded = (self->unguaranteed >> property & 1) != 0;
      gboolean fails = verdict == ELECTOR_VERDICT_BROKEN_PROMISE || (verdict == ELECTOR_VERDICT_BROKEN && is_demanded);

      if (fails && !excuse_lateness (self, execution, property))
        elector_execution_fail_with_finding (execution, property, elector_judge_get_violation (judge, property));
    }
  reason = elector_deadlines_inspect (&self->deadlines, &self->state, &criterion);
  execution->exercised |= self->deadlines.exercised;
  if (reason != NULL && !excuse_lateness (self, execution, criterion))
    elector_execution_fail (execution, criterion, g_steal_pointer (&reason));
}

guint
elector_guarantee_monitor_count_commits (const ElectorExecution *execution)
{
  return ((const Monitor *) execution->monitor)->deadlines.progress.n_commits;
}

gboolean
elector_guarantee_monitor_awaits_write (const ElectorExecution *execution)
{
  return ((const Monitor *) execution->monitor)->deadlines.progress.write != 0;
}

static gboolean
is_calm (gconstpointer data)
{
  const ElectorFinding *findings = ((const Monitor *) data)->state.judge.findings;

  return findings[ELECTOR_PROPERTY_SINGLE_LEADER].verdict == ELECTOR_VERDICT_HOLDS
         && findings[ELECTOR_PROPERTY_AGREEMENT].verdict == ELECTOR_VERDICT_HOLDS
         && findings[ELECTOR_PROPERTY_AVAILABILITY].verdict == ELECTOR_VERDICT_HOLDS;
}

static gboolean
is_waiting (gconstpointer data)
{
  const ElectorFinding *findings = ((const Monitor *) data)->state.judge.findings;

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if (findings[i].verdict == ELECTOR_VERDICT_WAITING)
      return TRUE;
  return FALSE;
}

const ElectorMonitorClass elector_guarantee_monitor = {
  begin, copy, free_monitor, fold, NULL, inspect, is_calm, is_waiting,
};
