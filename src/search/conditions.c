/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/conditions.h"

#include "core/node-ids.h"
#include "core/stores.h"
#include "elector-conditions.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>

#define MAX_NODES 5
#define SINGLE_LEADER ELECTOR_PROPERTY_BIT (SINGLE_LEADER)
#define ENDLESS_MESSAGES ELECTOR_CRITERION_BIT (CUSTOM)

/* --- The conditions. Their file is compiled in, so a mistake in it is a programming error. --- */

typedef struct
{
  const char *id;
  const char *name;
  guint32 schedules; /* 0: the plan stays whole */
  guint percent;
  guint n_timed_runs;
  gboolean warns;
} Condition;

static Condition
read_condition (GKeyFile *keys, const char *id)
{
  g_auto (GStrv) faults = g_key_file_get_string_list (keys, id, "faults", NULL, NULL);
  Condition self = { g_intern_string (id), g_key_file_get_string (keys, id, "name", NULL),
                     .percent = (guint) g_key_file_get_integer (keys, id, "effort", NULL),
                     .n_timed_runs = (guint) g_key_file_get_integer (keys, id, "timed-runs", NULL),
                     .warns = g_key_file_get_boolean (keys, id, "warns", NULL) };

  for (guint i = 0; faults != NULL && i < ELECTOR_N_SCHEDULES; i++)
    if (elector_schedule_ids[i] != NULL && g_strv_contains ((const char *const *) faults, elector_schedule_ids[i]))
      self.schedules |= 1U << i;
  return self;
}

static gpointer
read_conditions (gpointer data)
{
  static Condition conditions[ELECTOR_BUG_ROWS];
  g_autoptr (GBytes) text =
      g_resource_lookup_data (elector_conditions_get_resource (), "/org/elector/Elector/bugs.conditions", 0, NULL);
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_auto (GStrv) ids = NULL;

  g_key_file_load_from_bytes (keys, text, G_KEY_FILE_NONE, NULL);
  ids = g_key_file_get_groups (keys, NULL);
  g_assert (g_strv_length (ids) == ELECTOR_BUG_ROWS);
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    conditions[i] = read_condition (keys, ids[i]);
  return conditions;
}

static const Condition *
get_condition (guint i)
{
  static GOnce once = G_ONCE_INIT;

  return (const Condition *) g_once (&once, read_conditions, NULL) + i;
}

void
elector_plan_init_for_bugs (ElectorPlan *self, const ElectorProtocol *program)
{
  g_autoptr (ElectorScenario) plain = elector_scenario_new_standard (program, ELECTOR_PLAN_MAX_NODES, 0);
  ElectorConfig config = *elector_scenario_get_config (plain);

  config.n_nodes = CLAMP (elector_config_list_servers (&config).n + 2, MAX_NODES, ELECTOR_PLAN_MAX_NODES);
  elector_plan_init (self, &config, elector_scenario_get_network (plain), ELECTOR_SMALL_CLUSTER, config.n_nodes, 0, 0);
  self->owns_script = self->excuses_limits = TRUE;
}

static ElectorPlan
narrow (ElectorPlan plan, const Condition *condition)
{
  plan.stops_at_first = TRUE;
  plan.given_run = NULL;
  if (condition->schedules == 0)
    return plan;
  plan.schedules = condition->schedules;
  /* The steps of a program that reads the clock never repeat, so it gets the fewest runs. */
  plan.effort = elector_protocol_reads_clock (plan.config.protocol) ? 1 : plan.effort * condition->percent / 100;
  plan.fault_classes &= ELECTOR_FAULT_CLASS_BIT (CRASH) | ELECTOR_FAULT_CLASS_BIT (WRITE);
  plan.n_timed_runs = condition->n_timed_runs;
  plan.n_walks = plan.walk_percent = plan.n_queries = 0;
  plan.network.loss = plan.network.duplicate = 0;
  plan.is_interleaved = FALSE;
  return plan;
}

/* --- The monitor of the warnings --- */

/* An election is over by the end of the settling time, so any later message must be routine. */
typedef struct
{
  ElectorRecord last; /* the SEND of the last other one, or zeros */
  gboolean is_busy;   /* That was less than a third of the settling time ago. */
} Traffic;

static gpointer
begin_traffic (const ElectorExecution *execution)
{
  return g_new0 (Traffic, 1);
}

static gpointer
copy_traffic (gconstpointer other)
{
  return g_memdup2 (other, sizeof (Traffic));
}

static gboolean
fold_traffic (gpointer data, const ElectorExecution *execution, const ElectorRecord *record)
{
  gboolean elects = elector_execution_is_part_of_election (execution, record);

  if (elects && record->kind == ELECTOR_RECORD_SEND)
    ((Traffic *) data)->last = *record;
  return elects;
}

static guint
inspect_leaders (ElectorExecution *execution)
{
  ElectorFinding finding = { .verdict = ELECTOR_VERDICT_BROKEN };
  guint n_leaders = 0;

  for (guint node = 1; node <= execution->world.config.n_nodes && n_leaders < 2; node++)
    if (elector_status_leads (&execution->world.nodes[node - 1].status))
      *(n_leaders++ == 0 ? &finding.node : &finding.peer) = (ElectorNodeId) node;
  if (n_leaders > 1 && (execution->setup.criteria & SINGLE_LEADER) != 0)
    elector_execution_fail (execution, ELECTOR_PROPERTY_SINGLE_LEADER,
                            elector_execution_format_finding (execution, ELECTOR_PROPERTY_SINGLE_LEADER, finding));
  return n_leaders;
}

/* Under a condition with a fault, what happens before that belongs to the milder one. */
static void
inspect_traffic (gpointer data, ElectorExecution *execution)
{
  Traffic *self = data;
  const ElectorConfig *config = &execution->world.config;
  const char **type = (const char **) execution->plan->monitor_data;
  g_autofree char *elapsed = NULL;
  g_autofree char *text = NULL;
  guint n_leaders = 0;

  if (execution->n_faults == 0 && (execution->plan->schedules >> ELECTOR_SCHEDULE_NONE & 1) == 0)
    return;
  execution->exercised |= SINGLE_LEADER | ENDLESS_MESSAGES;
  n_leaders = inspect_leaders (execution);
  self->is_busy = execution->world.time - self->last.time < execution->within / 3;
  if (self->last.time <= elector_execution_get_deadline (execution))
    return;
  *type = config->protocol->messages.ids[self->last.detail];
  elapsed = elector_execution_format_time (self->last.time - execution->fault.time);
  /* Translators: a duration, an id, and the name of a message */
  text = g_strdup_printf (execution->n_faults > 0 ? _ ("%s after the crash, node %u still sends %s.")
                                                  : _ ("%s after the start, node %u still sends %s."),
                          elapsed, elector_config_get_id (config, self->last.node), *type);
  elector_execution_fail (execution, ELECTOR_CRITERION_CUSTOM,
                          g_strjoin (" ", text, n_leaders == 0 ? _ ("No node leads.") : NULL, NULL));
}

static gboolean
is_busy (gconstpointer data)
{
  return ((const Traffic *) data)->is_busy;
}

/* Its monitor_data receives the name of the message. */
static const ElectorMonitorClass traffic_monitor = {
  begin_traffic, copy_traffic, g_free, fold_traffic, NULL, inspect_traffic, NULL, is_busy,
};

/* --- Reports --- */

static void
clear_finding (gpointer data)
{
  ElectorBugFinding *self = data;

  g_free (self->text);
  g_free (self->remark);
  g_free (self->failure.reason);
  g_object_unref (self->failure.scenario);
  g_clear_pointer (&self->account, elector_account_unref);
}

static void
release_finding (gpointer finding)
{
  g_atomic_rc_box_release_full (finding, clear_finding);
}

ElectorBugReport *
elector_bug_report_new (void)
{
  ElectorBugReport *self = g_new0 (ElectorBugReport, 1);

  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    {
      self->rows[i].id = get_condition (i)->id;
      self->rows[i].name = _ (get_condition (i)->name);
    }
  self->findings = g_ptr_array_new_with_free_func (release_finding);
  return self;
}

ElectorBugReport *
elector_bug_report_copy (const ElectorBugReport *other)
{
  ElectorBugReport *self = elector_bug_report_new ();

  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    {
      self->rows[i].status = other->rows[i].status;
      self->rows[i].work = g_strdup (other->rows[i].work);
    }
  for (guint i = 0; i < other->findings->len; i++)
    g_ptr_array_add (self->findings, g_atomic_rc_box_acquire (other->findings->pdata[i]));
  self->notes = g_strdup (other->notes);
  return self;
}

void
elector_bug_report_free (ElectorBugReport *self)
{
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    g_free (self->rows[i].work);
  g_ptr_array_unref (self->findings);
  g_free (self->notes);
  g_free (self);
}

/* --- Findings --- */

typedef struct
{
  const ElectorPlan *plan;
  ElectorEffort *effort;
  ElectorBugProgress progress;
  gpointer user_data;
  ElectorBugReport *report;
  guint row;
  const char *endless; /* the last message that has not ended */
  guint32 exercised;
  gboolean is_done;
} Search;

/* Whether the algorithm that the program is based on violates the criterion under the same condition. */
static gboolean
is_shared (const Search *self, ElectorPlan plan, const ElectorFailure *failure)
{
  const ElectorProtocol *program = plan.config.protocol;
  g_autoptr (ElectorFuzzResult) result = NULL;
  g_auto (ElectorEffort) effort = { 0 };
  const char *endless = "";
  ElectorConfig base;

  /* A lock is based on the lease only for its guarantees. */
  if (elector_script_get_base (program->script) == NULL || failure->status != ELECTOR_EXECUTION_VIOLATION
      || elector_protocol_is_lease (program))
    return FALSE;
  base = program->get_base_config (&plan.config);
  elector_config_init (&plan.config, base.protocol, plan.config.n_nodes);
  plan.config.rules = elector_config_without_bugs (&base).rules;
  plan.invariants &= 1U << failure->criterion;
  plan.monitored &= 1U << failure->criterion;
  plan.monitor_data = (gconstpointer) &endless;
  plan.owns_script = FALSE;
  plan.skips_shrinking = TRUE;
  plan.n_queries = 0;
  elector_effort_init (&effort, base.protocol, 0, self->effort->cancellable);
  result = elector_fuzz (&plan, &effort, NULL, NULL);
  return result->failures->len > 0
         && (failure->criterion != ELECTOR_CRITERION_CUSTOM || g_ascii_strcasecmp (endless, self->endless) == 0);
}

/* A shrunk run may need fewer faults than its condition has. It then refutes a milder row: the first if nothing fails
 * in it, or the first with random faults if nodes only crash and restart. */
static guint
find_mildest (const Search *self, ElectorScenario *run)
{
  ElectorRange usual = self->plan->network.delay;
  ElectorSchedule needed = ELECTOR_SCHEDULE_NONE;
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (run, &n_faults);

  for (const ElectorFault *fault = faults; n_faults-- > 0; fault++)
    if (fault->kind == ELECTOR_FAULT_CRASH || fault->kind == ELECTOR_FAULT_RECOVER)
      needed = ELECTOR_SCHEDULE_RANDOM;
    else if (fault->kind == ELECTOR_FAULT_DELAY
                 ? fault->delay.low < usual.low || fault->delay.high > usual.high
                 : fault->kind != ELECTOR_FAULT_WRITE && fault->kind != ELECTOR_FAULT_WRITES)
      return self->row;
  for (guint row = 0; row < self->row; row++)
    if ((get_condition (row)->schedules >> needed & 1) != 0)
      return row;
  return self->row;
}

static char *
format_remark (const Search *self, const ElectorBugFinding *finding)
{
  const ElectorProtocol *program = self->plan->config.protocol;

  if (finding->status == ELECTOR_BUGS_SHARED)
    return g_strdup_printf (_ ("The built-in algorithm %s does the same."),
                            _ (elector_script_get_base (program->script)->name));
  if (finding->failure.criterion == ELECTOR_CRITERION_CUSTOM)
    return g_strdup_printf (program->source != NULL
                                ? _ ("If it is meant to go on, like a heartbeat, declare it: ROUTINE = \"%s\",")
                                : _ ("If it is meant to go on, like a heartbeat, list %s in “routine_messages”."),
                            self->endless);
  if (finding->status == ELECTOR_BUGS_WARNING)
    return g_strdup (_ ("That is a bug unless your design allows several leaders for a while."));
  if (finding->account != NULL && finding->account->breach != NULL)
    return g_strdup (finding->account->breach);
  if (finding->condition == 0 || finding->failure.status != ELECTOR_EXECUTION_VIOLATION)
    return NULL;
  return g_strdup (_ ("That is to be expected if your algorithm assumes that such faults do not happen."));
}

static void
raise_status (const Search *self, guint row, ElectorBugStatus status)
{
  self->report->rows[row].status = MAX (self->report->rows[row].status, status);
}

static void
add_finding (Search *self, const ElectorPlan *plan, const ElectorFailure *failure)
{
  ElectorBugFinding *finding = g_atomic_rc_box_new0 (ElectorBugFinding);
  gboolean is_warning = plan->monitor == &traffic_monitor && failure->status == ELECTOR_EXECUTION_VIOLATION;

  finding->condition = is_warning ? self->row : find_mildest (self, failure->scenario);
  finding->status = is_warning ? ELECTOR_BUGS_WARNING : ELECTOR_BUGS_VIOLATED;
  if (is_shared (self, *plan, failure))
    finding->status = ELECTOR_BUGS_SHARED;
  if (is_warning)
    finding->kind = failure->criterion == ELECTOR_CRITERION_CUSTOM ? "endless-messages" : "two-leaders";
  else
    finding->kind = elector_criterion_to_id (failure->criterion);
  finding->failure = *failure;
  finding->failure.reason = g_strdup (failure->reason);
  g_object_ref (failure->scenario);
  finding->text =
      elector_failure_format_reason (failure->reason, elector_scenario_get_config (failure->scenario)->n_nodes);
  finding->account = elector_failure_explain (failure, elector_protocol_is_raft (plan->config.protocol));
  finding->remark = format_remark (self, finding);
  g_ptr_array_add (self->report->findings, finding);
  raise_status (self, finding->condition, finding->status);
  self->is_done |= finding->status == ELECTOR_BUGS_VIOLATED;

  /* The harsher conditions include that run, so they have not passed. */
  for (guint row = finding->condition + 1; self->is_done && row <= self->row; row++)
    if (self->report->rows[row].status <= ELECTOR_BUGS_NOTHING_FOUND)
      {
        self->report->rows[row].status = ELECTOR_BUGS_NOT_TRIED;
        g_clear_pointer (&self->report->rows[row].work, g_free);
      }
}

/* --- Searching --- */

static void
show_progress (const ElectorFuzzResult *result, gpointer data)
{
  const Search *self = data;

  if (self->progress != NULL)
    self->progress (self->report, result->fraction, self->user_data);
}

static void
note_work (Search *self, const ElectorPlan *plan, const ElectorFuzzResult *result)
{
  char **work = &self->report->rows[self->row].work;
  gboolean is_undecided = result->outcome == ELECTOR_FUZZ_UNDECIDED;

  self->exercised |= (plan->invariants | plan->monitored) & ~result->unexercised;
  self->is_done |= result->is_cut_short;

  /* What a program fails to report is known only under the whole plan, because a commit index needs writes. */
  if (get_condition (self->row)->schedules != 0)
    is_undecided &= result->is_cut_short || result->limit != NULL;
  if (is_undecided)
    {
      raise_status (self, self->row, ELECTOR_BUGS_UNDECIDED);
      g_free (*work);
      *work = elector_fuzz_result_format_outcome (result, plan);
    }
  else if (*work == NULL)
    *work = elector_fuzz_result_format_work (result);
}

/* After a finding that does not end the search, the plan is tried again for its other criteria. */
static void
try_plan (Search *self, ElectorPlan plan)
{
  do
    {
      g_autoptr (ElectorFuzzResult) result = NULL;
      const ElectorFailure *failure = NULL;

      elector_effort_restart (self->effort);
      result = elector_fuzz (&plan, self->effort, show_progress, self);
      note_work (self, &plan, result);
      if (result->failures->len == 0)
        return;
      failure = result->failures->pdata[0];
      add_finding (self, &plan, failure);
      plan.invariants &= ~(1U << failure->criterion);
      plan.monitored &= ~(1U << failure->criterion);
    }
  while (!self->is_done && (plan.invariants | plan.monitored) != 0);
}

/* With terms, an old leader may stay for a while, and the candidates for a lock keep asking. */
static gboolean
can_warn (const ElectorProtocol *protocol)
{
  return (protocol->fields >> ELECTOR_FIELD_TERM & 1) == 0 && elector_protocol_elects (protocol);
}

static void
try_row (Search *self, gboolean only_warns)
{
  const Condition *condition = get_condition (self->row);
  ElectorPlan plan = narrow (*self->plan, condition);

  raise_status (self, self->row, ELECTOR_BUGS_RUNNING);
  if (!only_warns)
    try_plan (self, plan);
  plan.invariants = 0;
  plan.monitored = SINGLE_LEADER | ENDLESS_MESSAGES;
  plan.monitor = &traffic_monitor;
  plan.monitor_data = (gconstpointer) &self->endless;
  if (!self->is_done && condition->warns && can_warn (plan.config.protocol))
    try_plan (self, plan);
  if (!self->is_done)
    raise_status (self, self->row, ELECTOR_BUGS_NOTHING_FOUND);
}

static const char *
describe_single_leader (const Search *self, gboolean has_warned)
{
  if (((self->plan->invariants | self->plan->monitored) & SINGLE_LEADER) != 0)
    return "";
  return has_warned ? _ ("Two leaders at once (single-leader) are looked for only without faults, and after one crash "
                         "of the leader.")
                    : _ ("Not checked: two leaders at once (single-leader).");
}

static void
add_note (GString *notes, const char *text)
{
  if (text != NULL && *text != '\0')
    g_string_append_printf (notes, "\n%s", text);
}

static char *
format_notes (const Search *self)
{
  const ElectorPlan *plan = self->plan;
  guint32 unchecked = elector_plan_list_unchecked (plan);
  guint32 checked = (plan->invariants | plan->monitored) & ~unchecked;
  g_autofree char *criteria = elector_criteria_format (elector_plan_get_criteria (plan) & ~unchecked);
  g_autofree char *untested = elector_criteria_format (checked & ~self->exercised);
  g_autofree char *unreported = elector_protocol_format_unchecked (plan->config.protocol, unchecked);
  GString *notes = g_string_new (NULL);

  g_string_printf (notes, _ ("Required, with %u to %u nodes: %s."), plan->min_nodes, plan->max_nodes, criteria);
  if (!self->is_done && *untested != '\0')
    g_string_append_printf (g_string_append_c (notes, '\n'),
                            _ ("Not tested, because no run came to a point where it could violate them: %s."),
                            untested);
  if (elector_script_get_base (plan->config.protocol->script) != NULL)
    add_note (notes, _ ("Only what the algorithm in BASED_ON guarantees is required, under its assumptions."));
  add_note (notes, describe_single_leader (self, can_warn (plan->config.protocol)));
  add_note (notes, unreported);
  add_note (notes, _ ("The runs have the program’s own constants and the default latency, not those of Setup."));
  add_note (notes, _ ("Not checked: which node wins, and how many messages that takes."));
  add_note (notes, _ ("A search that finds nothing is not a proof."));
  return g_string_free (notes, FALSE);
}

ElectorBugReport *
elector_find_bugs (const ElectorPlan *plan, ElectorEffort *effort, ElectorBugProgress progress, gpointer user_data)
{
  Search self = { plan, effort, progress, user_data, elector_bug_report_new () };

  for (; self.row < ELECTOR_BUG_ROWS && !self.is_done; self.row++)
    try_row (&self, FALSE);
  self.report->notes = format_notes (&self);
  return self.report;
}

ElectorBugReport *
elector_find_warnings (const ElectorPlan *plan, ElectorEffort *effort)
{
  g_autoptr (GError) failure = elector_script_dup_failure (plan->config.protocol->script);
  Search self = { plan, effort, .report = elector_bug_report_new (),
                  .is_done = failure != NULL || plan->demanded != 0 || !can_warn (plan->config.protocol) };

  for (; self.row < ELECTOR_BUG_ROWS && !self.is_done; self.row++)
    if (get_condition (self.row)->warns)
      try_row (&self, TRUE);
  self.report->notes = g_strdup (describe_single_leader (&self, !self.is_done));
  return self.report;
}
