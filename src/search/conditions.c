/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/conditions.h"

#include "core/stores.h"
#include "elector-conditions.h"
#include "run/python-attributes.h"
#include "run/scenario-program.h"
#include "script/script.h"
#include "search/warnings.h"

#include <glib/gi18n-lib.h>

#define MAX_NODES 5
#define SINGLE_LEADER ELECTOR_PROPERTY_BIT (SINGLE_LEADER)
#define TERM_LEADER ELECTOR_PROPERTY_BIT (TERM_LEADER)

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
      self->rows[i] = other->rows[i];
      self->rows[i].work = g_strdup (other->rows[i].work);
    }
  for (guint i = 0; i < other->findings->len; i++)
    g_ptr_array_add (self->findings, g_atomic_rc_box_acquire (other->findings->pdata[i]));
  self->notes = g_strdup (other->notes);
  self->unchecked = g_strdup (other->unchecked);
  return self;
}

void
elector_bug_report_free (ElectorBugReport *self)
{
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    g_free (self->rows[i].work);
  g_ptr_array_unref (self->findings);
  g_free (self->notes);
  g_free (self->unchecked);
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
  ElectorWarningWatch watch;
  gboolean knows_terms;
  gboolean has_terms;
  const char *misnamed; /* which names the program should use, or NULL */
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
  ElectorWarningWatch watch = { self->watch.awaits_fault, "" };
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
  plan.monitor_data = &watch;
  plan.owns_script = FALSE;
  plan.skips_shrinking = TRUE;
  plan.n_queries = 0;
  elector_effort_init (&effort, base.protocol, 0, self->effort->cancellable);
  result = elector_fuzz (&plan, &effort, NULL, NULL);
  return result->failures->len > 0
         && (failure->criterion != ELECTOR_CRITERION_CUSTOM
             || g_ascii_strcasecmp (watch.endless, self->watch.endless) == 0);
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
                            self->watch.endless);
  if (finding->status == ELECTOR_BUGS_WARNING)
    return g_strdup (_ ("That is a bug unless your design allows several leaders for a while."));
  if (finding->status == ELECTOR_BUGS_PARTIAL)
    return g_strdup (_ ("Note: a lasting partition gives two leaders. This is not counted as a failure."));
  return finding->account != NULL ? g_strdup (finding->account->breach) : NULL;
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
  gboolean is_warning = plan->monitor == &elector_warning_monitor && failure->status == ELECTOR_EXECUTION_VIOLATION;

  finding->condition = is_warning ? self->row : find_mildest (self, failure->scenario);
  finding->status = is_warning ? ELECTOR_BUGS_WARNING : ELECTOR_BUGS_VIOLATED;
  finding->is_warning = is_warning;
  if (is_warning && !get_condition (self->row)->warns)
    finding->status = ELECTOR_BUGS_PARTIAL;
  else if (is_shared (self, *plan, failure))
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
    if (self->report->rows[row].status <= ELECTOR_BUGS_PARTIAL)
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

static gboolean
has_terms (Search *self)
{
  if (!self->knows_terms)
    self->has_terms = elector_plan_has_terms (self->plan, self->effort);
  self->knows_terms = TRUE;
  return self->has_terms;
}

/* With terms, an old leader may stay for a while, and the candidates for a lock keep asking. */
static gboolean
can_warn (Search *self)
{
  return elector_protocol_elects (self->plan->config.protocol) && !has_terms (self);
}

/* Under a condition with a fault, what happens before that belongs to the milder one. */
static ElectorPlan
plan_row (Search *self, gboolean of_warnings)
{
  ElectorPlan plan = narrow (*self->plan, get_condition (self->row));

  self->watch.awaits_fault = self->row > 0;
  if (of_warnings)
    elector_plan_watch_warnings (&plan, &self->watch);
  return plan;
}

/* Tries one run on some criteria of a row's plan. Its finding keeps the whole run. */
static ElectorFuzzOutcome
try_run (Search *self, ElectorPlan plan, ElectorScenario *run, guint32 criteria)
{
  g_autoptr (ElectorFuzzResult) result = NULL;
  ElectorPlan replay = plan;
  ElectorFailure failure;

  elector_plan_keep_to_given_run (&replay);
  replay.given_run = run;
  replay.skips_shrinking = TRUE;
  replay.invariants &= criteria;
  replay.monitored &= criteria;
  result = elector_fuzz (&replay, self->effort, NULL, NULL);
  if (result->failures->len == 0)
    return result->is_cut_short || result->limit != NULL ? ELECTOR_FUZZ_UNDECIDED : ELECTOR_FUZZ_NOTHING_FOUND;
  failure = *(ElectorFailure *) result->failures->pdata[0];
  if (failure.status != ELECTOR_EXECUTION_FLOOD)
    failure.scenario = run;
  add_finding (self, &plan, &failure);
  return ELECTOR_FUZZ_VIOLATED;
}

/* Cuts the leader of a settled cluster off for good, and notes a second leader. */
static void
try_partition (Search *self)
{
  ElectorTime settled = elector_config_get_settle_time (&self->plan->config);
  g_autofree char *fault = g_strdup_printf ("%" G_GINT64_FORMAT "ms isolate leader", settled / ELECTOR_MSEC);
  g_autoptr (ElectorScenario) run = NULL;
  ElectorScenarioParts parts;

  for (guint i = 0; i < self->report->findings->len; i++)
    if (((ElectorBugFinding *) self->report->findings->pdata[i])->failure.criterion == ELECTOR_PROPERTY_SINGLE_LEADER)
      return;
  elector_scenario_parts_init (&parts, self->plan->config.protocol, self->plan->max_nodes);
  elector_scenario_parts_add_fault (&parts, fault, NULL);
  parts.until = 2 * settled;
  run = elector_scenario_new (&parts);
  if (try_run (self, plan_row (self, TRUE), run, SINGLE_LEADER) == ELECTOR_FUZZ_VIOLATED)
    self->report->rows[self->row].gap = _ ("no failure, but a note");
}

/* Returns what keeps a row from getting a tick, or NULL. An election that guarantees one leader only under assumptions
 * is not held to that under all faults. */
static const char *
find_gap (Search *self)
{
  const ElectorPlan *plan = self->plan;
  const Condition *condition = get_condition (self->row);
  gboolean is_excused = condition->schedules == 0 && elector_protocol_elects (plan->config.protocol);
  guint32 checked =
      (plan->invariants | (plan->monitored & ~(is_excused ? SINGLE_LEADER : 0))) & ~elector_plan_list_unchecked (plan);

  if ((checked & SINGLE_LEADER) == 0 && !((checked & TERM_LEADER) != 0 && has_terms (self))
      && !(condition->warns && can_warn (self)))
    return _ ("no failure; two leaders not checked");
  return self->misnamed != NULL ? _ ("partly checked") : NULL;
}

static void
try_row (Search *self, gboolean only_warns)
{
  const Condition *condition = get_condition (self->row);
  const char **gap = &self->report->rows[self->row].gap;

  raise_status (self, self->row, ELECTOR_BUGS_RUNNING);
  if (!only_warns)
    try_plan (self, plan_row (self, FALSE));
  if (!self->is_done && condition->warns && can_warn (self))
    try_plan (self, plan_row (self, TRUE));
  if (self->is_done)
    return;
  *gap = find_gap (self);
  raise_status (self, self->row, *gap != NULL ? ELECTOR_BUGS_PARTIAL : ELECTOR_BUGS_NOTHING_FOUND);
  if (*gap != NULL && condition->schedules == 0 && self->misnamed == NULL && can_warn (self))
    try_partition (self);
}

/* --- A finding as a test --- */

/* A run that ends on hold goes on, because nothing else could show after an edit. */
void
elector_bug_test_init (ElectorBugTest *self, const ElectorBugFinding *finding, const ElectorProtocol *program)
{
  ElectorFault release = { .kind = ELECTOR_FAULT_HOLD };
  gboolean is_held = FALSE;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, finding->failure.scenario);
  elector_scenario_parts_use_copy (&parts, program);
  if (finding->failure.status == ELECTOR_EXECUTION_FLOOD)
    g_array_set_size (parts.faults, parts.faults->len - 1);
  parts.until = finding->failure.time;
  for (guint i = 0; i < parts.faults->len; i++)
    {
      const ElectorFault *fault = &g_array_index (parts.faults, ElectorFault, i);

      is_held = fault->kind == ELECTOR_FAULT_HOLD ? fault->on : is_held;
      parts.until = MAX (parts.until, fault->time);
    }
  release.time = parts.until + 1;
  if (is_held)
    g_array_append_val (parts.faults, release);
  *self = (ElectorBugTest) { elector_scenario_new (&parts), finding->condition, finding->failure.criterion,
                             finding->status, finding->is_warning };
}

static ElectorScenario *
adapt_run (ElectorScenario *run, const ElectorProtocol *program)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, run);
  elector_scenario_parts_adopt_protocol (&parts, program);
  parts.config.rules = elector_scenario_get_config (run)->rules;
  parts.until += elector_config_get_settle_time (&parts.config) + ELECTOR_MSEC;
  return elector_scenario_new (&parts);
}

/* The test's own criterion comes first, because another one may be violated earlier in the same run. */
ElectorRetest
elector_bug_test_run (const ElectorBugTest *self, const ElectorPlan *plan, ElectorEffort *effort,
                      ElectorBugReport *report)
{
  Search search = { plan, effort, .report = report, .row = self->condition };
  g_autoptr (ElectorScenario) run = adapt_run (self->run, plan->config.protocol);
  guint32 own = 1U << self->criterion;
  gboolean applies = self->is_warning ? can_warn (&search) : (elector_plan_get_criteria (plan) & own) != 0;
  ElectorFuzzOutcome outcome = try_run (&search, plan_row (&search, self->is_warning), run, applies ? own : 0);
  const ElectorBugFinding *finding = NULL;

  if (outcome == ELECTOR_FUZZ_NOTHING_FOUND)
    outcome = try_run (&search, plan_row (&search, FALSE), run, G_MAXUINT32);
  if (outcome == ELECTOR_FUZZ_NOTHING_FOUND && get_condition (self->condition)->warns && can_warn (&search))
    outcome = try_run (&search, plan_row (&search, TRUE), run, G_MAXUINT32);

  /* Whether the program reports a commit index is known only after it has run. */
  applies &= (elector_plan_list_unchecked (plan) & own) == 0;
  if ((own & (ELECTOR_PROPERTY_BIT (COMMIT_MAJORITY) | ELECTOR_PROPERTY_BIT (LEADER_COMPLETENESS))) != 0
      && !self->is_warning && plan->config.protocol->script != NULL)
    applies &= elector_script_has_reported_commit (plan->config.protocol->script);
  if (outcome != ELECTOR_FUZZ_VIOLATED)
    return outcome == ELECTOR_FUZZ_NOTHING_FOUND && applies ? ELECTOR_RETEST_PASSES : ELECTOR_RETEST_UNDECIDED;
  finding = report->findings->pdata[report->findings->len - 1];
  return finding->failure.criterion == self->criterion ? ELECTOR_RETEST_STILL_FAILS : ELECTOR_RETEST_FAILS_DIFFERENTLY;
}

/* Returns the number of rows that are left to search. The search finds the warnings again by itself. */
static guint
try_first (Search *self, const ElectorBugTest *test)
{
  if (test == NULL || test->run == NULL || test->status != ELECTOR_BUGS_VIOLATED)
    return ELECTOR_BUG_ROWS;
  elector_bug_test_run (test, self->plan, self->effort, self->report);
  if (self->report->findings->len > 0)
    {
      const ElectorBugFinding *finding = self->report->findings->pdata[0];

      if (finding->status == ELECTOR_BUGS_VIOLATED)
        return finding->failure.status == ELECTOR_EXECUTION_BROKEN ? 0 : finding->condition;
    }
  elector_bug_report_free (self->report);
  self->report = elector_bug_report_new ();
  return ELECTOR_BUG_ROWS;
}

/* --- The whole search --- */

static const char *
describe_single_leader (const Search *self, gboolean has_warned)
{
  if (((self->plan->invariants | self->plan->monitored) & SINGLE_LEADER) != 0)
    return "";
  if (!has_warned && (self->plan->invariants & TERM_LEADER) != 0)
    return _ ("Not checked: two leaders at once in different terms (single-leader).");
  return has_warned ? _ ("Two leaders at once (single-leader) are looked for only without faults, and after one crash "
                         "of the leader.")
                    : _ ("Not checked: two leaders at once (single-leader).");
}

static void
add_note (GString *notes, const char *text)
{
  if (text != NULL && *text != '\0')
    g_string_append_printf (notes, "%s%s", notes->len > 0 ? "\n" : "", text);
}

static void
write_notes (Search *self)
{
  const ElectorPlan *plan = self->plan;
  guint32 unchecked = elector_plan_list_unchecked (plan);
  guint32 checked = (plan->invariants | plan->monitored) & ~unchecked;
  g_autofree char *criteria = elector_criteria_format (elector_plan_get_criteria (plan) & ~unchecked);
  g_autofree char *untested = elector_criteria_format (checked & ~self->exercised);
  g_autofree char *unreported = elector_protocol_format_unchecked (plan->config.protocol, unchecked);
  GString *notes = g_string_new (NULL);
  GString *gaps = g_string_new (self->misnamed);
  gboolean has_term_field = (plan->config.protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0;

  g_string_printf (notes, _ ("Required, with %u to %u nodes: %s."), plan->min_nodes, plan->max_nodes, criteria);
  if (elector_script_get_base (plan->config.protocol->script) != NULL)
    add_note (notes, _ ("Only what the algorithm in BASED_ON guarantees is required, under its assumptions."));
  if (has_term_field && can_warn (self))
    add_note (gaps, _ ("The term did not change in an election or a failover, so it counts as none."));
  add_note (gaps, describe_single_leader (self, can_warn (self)));
  add_note (gaps, unreported);
  add_note (notes, _ ("The runs have the program’s own constants and the default latency, not those of Setup."));
  add_note (gaps, _ ("Not checked: which node wins, and how many messages that takes."));
  if (!self->is_done && *untested != '\0')
    g_string_append_printf (g_string_append_c (gaps, '\n'),
                            _ ("Not tested, because no run came to a point where it could violate them: %s."),
                            untested);
  add_note (notes, _ ("A search that finds nothing is not a proof."));
  self->report->notes = g_string_free (notes, FALSE);
  self->report->unchecked = g_string_free (gaps, FALSE);
}

ElectorBugReport *
elector_find_bugs (const ElectorPlan *plan, const ElectorBugTest *first, ElectorEffort *effort,
                   ElectorBugProgress progress, gpointer user_data)
{
  g_autofree char *misnamed = elector_python_attributes_format_misnamed (plan->config.protocol->source);
  Search self = { plan, effort, progress, user_data, elector_bug_report_new (), .misnamed = misnamed };
  guint n_rows = try_first (&self, first);

  for (; self.row < n_rows && !self.is_done; self.row++)
    try_row (&self, FALSE);
  self.is_done |= n_rows < ELECTOR_BUG_ROWS;
  write_notes (&self);
  return self.report;
}

ElectorBugReport *
elector_find_warnings (const ElectorPlan *plan, ElectorEffort *effort)
{
  g_autoptr (GError) failure = elector_script_dup_failure (plan->config.protocol->script);
  Search self = { plan, effort, .report = elector_bug_report_new () };

  self.is_done = failure != NULL || plan->demanded != 0 || !can_warn (&self);
  for (; self.row < ELECTOR_BUG_ROWS && !self.is_done; self.row++)
    if (get_condition (self.row)->warns)
      try_row (&self, TRUE);
  self.report->notes = g_strdup (describe_single_leader (&self, !self.is_done));
  return self.report;
}
