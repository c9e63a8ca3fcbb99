/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/conditions-private.h"

#include "core/stores.h"
#include "elector-conditions.h"
#include "run/elector-run.h"
#include "run/scenario-program.h"
#include "script/python-attributes.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>

#define MAX_NODES 5
#define SINGLE_LEADER ELECTOR_PROPERTY_BIT (SINGLE_LEADER)
#define TERM_LEADER ELECTOR_PROPERTY_BIT (TERM_LEADER)
#define AGREEMENT ELECTOR_PROPERTY_BIT (AGREEMENT)

/* --- The conditions. Their file is compiled in, so a mistake in it is a programming error. --- */

static ElectorBugCondition
read_condition (GKeyFile *keys, const char *id)
{
  g_auto (GStrv) faults = g_key_file_get_string_list (keys, id, "faults", NULL, NULL);
  g_autofree char *tolerates = g_key_file_get_string (keys, id, "tolerates", NULL);
  ElectorBugCondition self = { g_intern_string (id),
                               g_key_file_get_string (keys, id, "name", NULL),
                               elector_tolerance_from_word (tolerates),
                               .percent = (guint) g_key_file_get_integer (keys, id, "effort", NULL),
                               .n_timed_runs = (guint) g_key_file_get_integer (keys, id, "timed-runs", NULL),
                               .n_read_runs = (guint) g_key_file_get_integer (keys, id, "read-runs", NULL),
                               .warns = g_key_file_get_boolean (keys, id, "warns", NULL),
                               .passed = g_key_file_get_string (keys, id, "passed", NULL),
                               .finding = g_key_file_get_string (keys, id, "finding", NULL) };

  for (guint i = 0; faults != NULL && i < ELECTOR_N_SCHEDULES; i++)
    if (elector_schedule_ids[i] != NULL && g_strv_contains ((const char *const *) faults, elector_schedule_ids[i]))
      self.schedules |= 1U << i;
  return self;
}

static gpointer
read_conditions (gpointer data)
{
  static ElectorBugCondition conditions[ELECTOR_BUG_ROWS];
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

const ElectorBugCondition *
elector_bug_condition_get (guint i)
{
  static GOnce once = G_ONCE_INIT;

  return (const ElectorBugCondition *) g_once (&once, read_conditions, NULL) + i;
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

/* Returns the criteria of search/leader-checks.h that the runs of a condition can violate. */
static guint32
list_leader_criteria (const ElectorBugCondition *condition)
{
  guint32 criteria = 0;

  for (guint32 left = ELECTOR_LEADER_CHECKS | ELECTOR_LEADER_WARNINGS; left != 0; left &= left - 1)
    if ((elector_leader_checks_list_schedules (left & -left) & condition->schedules) != 0)
      criteria |= left & -left;
  return criteria;
}

static ElectorPlan
narrow (ElectorPlan plan, const ElectorBugCondition *condition)
{
  plan.stops_at_first = TRUE;
  plan.given_run = NULL;
  plan.monitored &= ~ELECTOR_LEADER_CHECKS | list_leader_criteria (condition);
  plan.schedules &= ~elector_leader_checks_list_schedules (ELECTOR_LEADER_CHECKS);
  if (condition->schedules == 0)
    return plan;
  elector_plan_limit_faults (&plan, ELECTOR_TOLERANCE_CRASHES);
  plan.schedules = condition->schedules;
  /* The steps of a program that reads the clock never repeat, so it gets the fewest runs. */
  plan.effort = elector_protocol_reads_clock (plan.config.protocol) ? 1 : plan.effort * condition->percent / 100;
  plan.n_timed_runs = condition->n_timed_runs;
  plan.n_read_runs = MIN (plan.n_read_runs, condition->n_read_runs);
  plan.is_interleaved = FALSE;
  return plan;
}

/* Returns the first condition that has a kind of systematic run, or else the last. */
static guint
find_condition (ElectorSchedule schedule)
{
  guint row = 0;

  while (row + 1 < ELECTOR_BUG_ROWS && (elector_bug_condition_get (row)->schedules >> schedule & 1) == 0)
    row++;
  return row;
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
  guint32 exercised;
  gboolean has_hidden_write;
  gboolean only_warns;    /* Another search has tried the guarantees. */
  gboolean has_failed;    /* That search has found a failure. */
  gboolean exceeds_claim; /* The program has failed under a condition that it does not claim. */
  gboolean owes_minority; /* A search has excused a minority without a leader. */
  gboolean has_minority;  /* A finding shows such a minority. */
  gboolean is_done;
} Search;

static gboolean
is_claimed (const Search *self, guint row)
{
  return elector_tolerance_covers (self->plan->tolerance, elector_bug_condition_get (row)->tolerance);
}

static gboolean
has_base (const Search *self)
{
  return elector_script_get_base (self->plan->config.protocol->script) != NULL;
}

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
  if (!has_base (self) || failure->status != ELECTOR_EXECUTION_VIOLATION || elector_protocol_is_lease (program))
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
 * in it, the first with random faults if nodes only crash and restart, or that of a single partition. */
static guint
find_mildest (const Search *self, const ElectorFailure *failure)
{
  ElectorScenario *run = failure->scenario;
  ElectorTolerance needed = ELECTOR_TOLERANCE_NOTHING;
  guint n_faults = 0;
  const ElectorFault *faults = elector_failure_get_faults (failure, &n_faults);
  guint n_real = 0;
  gboolean has_partition = FALSE;

  for (const ElectorFault *fault = faults; n_faults-- > 0; fault++)
    {
      needed = MAX (needed, elector_plan_classify_fault (self->plan, fault));
      n_real += elector_plan_classify_fault (self->plan, fault) != ELECTOR_TOLERANCE_NOTHING;
      has_partition |= fault->kind == ELECTOR_FAULT_PARTITION;
    }
  if (elector_network_config_get_any_loss (elector_scenario_get_network (run)) > 0
      || elector_scenario_get_network (run)->duplicate > 0)
    return self->row;
  if (needed != ELECTOR_TOLERANCE_PARTITIONS)
    return MIN (self->row,
                find_condition (needed == ELECTOR_TOLERANCE_NOTHING ? ELECTOR_SCHEDULE_NONE : ELECTOR_SCHEDULE_RANDOM));
  return has_partition && n_real == 1 ? MIN (self->row, find_condition (ELECTOR_SCHEDULE_SPLIT)) : self->row;
}

static ElectorBugEnding
find_ending (const ElectorFailure *failure)
{
  g_autoptr (ElectorRun) run = NULL;
  const ElectorState *end = NULL;

  if (failure->criterion != ELECTOR_PROPERTY_AGREEMENT && failure->criterion != ELECTOR_CRITERION_NO_MINORITY_LEADER)
    return (ElectorBugEnding) { 0 };
  run = elector_run_new (failure->scenario);
  elector_run_advance (run, failure->time);
  end = elector_trace_get_end (elector_run_get_trace (run));
  return (ElectorBugEnding) { end->n_leaders, elector_judge_sees_minority (end) };
}

/* Whether a search under crashes finds nothing if a leader is required only while a majority is up. */
static gboolean
passes_with_majority (const Search *self)
{
  ElectorPlan plan = narrow (*self->plan, elector_bug_condition_get (find_condition (ELECTOR_SCHEDULE_RANDOM)));
  g_autoptr (ElectorFuzzResult) result = NULL;

  plan.tolerance = ELECTOR_TOLERANCE_PARTITIONS;
  plan.skips_shrinking = TRUE;
  elector_effort_restart (self->effort);
  result = elector_fuzz (&plan, self->effort, NULL, NULL);
  return result->failures->len == 0 && !result->is_cut_short && result->limit == NULL;
}

/* Decides how much a finding counts.
 *
 * A violation of safety counts under all conditions, and so does a hang that keeps safety from being searched. All else
 * counts only under the claimed ones. There, a violated guarantee or an error is a failure, and the rest is a warning.
 * Two things are mere notes: a leader that changes rarely, and the split brain of a program whose base allows it. */
static ElectorBugStatus
weigh (const Search *self, const ElectorPlan *plan, const ElectorBugFinding *finding)
{
  const ElectorFailure *failure = &finding->failure;
  gboolean is_failure =
      finding->search == ELECTOR_BUG_SEARCH_GUARANTEES || failure->status != ELECTOR_EXECUTION_VIOLATION;

  if (!is_claimed (self, finding->condition) && (plan->invariants >> failure->criterion & 1) == 0
      && (failure->status != ELECTOR_EXECUTION_BROKEN || elector_plan_list_unconditional (self->plan) == 0))
    return ELECTOR_BUGS_UNCLAIMED;
  if (failure->criterion == ELECTOR_CRITERION_LEADER_CHANGES
      || (failure->criterion == ELECTOR_CRITERION_NO_MINORITY_LEADER && has_base (self)))
    return ELECTOR_BUGS_PARTIAL;
  if (is_shared (self, *plan, failure))
    return ELECTOR_BUGS_SHARED;
  return is_failure && !self->has_failed ? ELECTOR_BUGS_VIOLATED : ELECTOR_BUGS_WARNING;
}

static void
raise_status (const Search *self, guint row, ElectorBugStatus status)
{
  self->report->rows[row].status = MAX (self->report->rows[row].status, status);
}

static ElectorBugFinding *
new_finding (const Search *self, ElectorBugSearch search, const ElectorFailure *failure)
{
  ElectorBugFinding *finding = g_atomic_rc_box_new0 (ElectorBugFinding);
  gboolean keeps_row = search == ELECTOR_BUG_SEARCH_WARNINGS && failure->status == ELECTOR_EXECUTION_VIOLATION;

  finding->condition = keeps_row ? self->row : find_mildest (self, failure);
  finding->found_in = self->row;
  finding->search = search;
  finding->failure = *failure;
  finding->failure.reason = g_strdup (failure->reason);
  g_object_ref (failure->scenario);
  return finding;
}

/* Takes over a finding that has its status. The levels are no ladder, so a program that fails "crashes" only without a
 * majority is offered "partitions". */
static void
add_finding (Search *self, ElectorBugFinding *finding)
{
  ElectorBugEnding ending = find_ending (&finding->failure);

  if (finding->failure.criterion == ELECTOR_PROPERTY_AGREEMENT && ending.is_minority)
    finding->offers_partitions = finding->search == ELECTOR_BUG_SEARCH_MINORITY
                                     ? elector_plan_needs_quorum (self->plan, self->effort)
                                     : self->plan->tolerance == ELECTOR_TOLERANCE_CRASHES
                                           && finding->status == ELECTOR_BUGS_VIOLATED && passes_with_majority (self);
  elector_bug_finding_describe (finding, ending, self->watch.endless);
  g_ptr_array_add (self->report->findings, finding);
  raise_status (self, finding->condition, finding->status);
  if (finding->status == ELECTOR_BUGS_PARTIAL)
    self->report->rows[finding->condition].gap = _ ("no failure, but a note");
  self->is_done |= finding->status == ELECTOR_BUGS_VIOLATED || finding->failure.status == ELECTOR_EXECUTION_BROKEN;

  /* The harsher conditions include that run, so they have not passed. */
  for (guint row = finding->condition + 1; self->is_done && row <= self->row; row++)
    if (self->report->rows[row].status <= ELECTOR_BUGS_PARTIAL)
      {
        self->report->rows[row].status = ELECTOR_BUGS_NOT_TRIED;
        g_clear_pointer (&self->report->rows[row].work, g_free);
      }
}

static const ElectorBugFinding *
add_failure (Search *self, ElectorBugSearch search, const ElectorPlan *plan, const ElectorFailure *failure)
{
  ElectorBugFinding *finding = new_finding (self, search, failure);

  finding->status = weigh (self, plan, finding);
  finding->account = elector_failure_explain (failure, elector_protocol_is_raft (plan->config.protocol));
  add_finding (self, finding);
  return finding;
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
  self->report->is_unfinished |= result->is_cut_short;
  self->has_hidden_write |= result->has_hidden_write;
  self->owes_minority |= result->has_excused_minority;

  /* What a program fails to report is known only under the whole plan, because a commit index needs writes. */
  if (elector_bug_condition_get (self->row)->schedules != 0 || self->only_warns)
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

/* Beyond its claim, one failure shows where a program's tolerance ends. From then on, only safety is searched. */
static void
keep_to_safety (const Search *self, ElectorPlan *plan)
{
  plan->monitored = 0;
  plan->tolerance = self->plan->tolerance;
}

/* After a finding that does not end the search, the plan is tried again for its other criteria, except that the leader
 * checks stop at their first. Returns whether there was a finding. */
static gboolean
try_plan (Search *self, ElectorBugSearch search, ElectorPlan plan)
{
  guint n_findings = self->report->findings->len;

  do
    {
      g_autoptr (ElectorFuzzResult) result = NULL;
      const ElectorBugFinding *finding = NULL;

      elector_effort_restart (self->effort);
      result = elector_fuzz (&plan, self->effort, show_progress, self);
      note_work (self, &plan, result);
      if (result->failures->len == 0)
        break;
      finding = add_failure (self, search, &plan, result->failures->pdata[0]);
      plan.invariants &= ~(1U << finding->failure.criterion);
      plan.monitored &= ~(1U << finding->failure.criterion);
      if (finding->status == ELECTOR_BUGS_UNCLAIMED && search == ELECTOR_BUG_SEARCH_GUARANTEES)
        {
          self->exceeds_claim = TRUE;
          keep_to_safety (self, &plan);
        }
      else if (search == ELECTOR_BUG_SEARCH_LEADERS || finding->failure.status != ELECTOR_EXECUTION_VIOLATION)
        break;
    }
  while (!self->is_done && (plan.invariants | plan.monitored) != 0);
  return self->report->findings->len > n_findings;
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
  const ElectorProtocol *program = self->plan->config.protocol;

  return elector_protocol_elects (program) && !program->is_leaderless && !has_terms (self);
}

/* Returns the leader checks that a condition has beyond the guarantees. A base says itself what a partition may do, so
 * its program only gets a note on split brain, and only if it has no terms. */
static guint32
list_extra_checks (Search *self)
{
  guint32 criteria = list_leader_criteria (elector_bug_condition_get (self->row));

  if (self->plan->config.protocol->is_leaderless)
    return 0;
  if (!has_base (self))
    return criteria & ~(is_claimed (self, self->row) ? self->plan->monitored : 0);
  if (self->row == find_condition (ELECTOR_SCHEDULE_SPLIT))
    return !self->only_warns && can_warn (self) ? ELECTOR_CRITERION_BIT (NO_MINORITY_LEADER) : 0;
  return criteria;
}

/* Returns a plan without criteria if the present condition does not have that search. */
static ElectorPlan
plan_row (Search *self, ElectorBugSearch search)
{
  const ElectorBugCondition *condition = elector_bug_condition_get (self->row);
  ElectorPlan plan = narrow (*self->plan, condition);
  gboolean is_claim = is_claimed (self, self->row);

  if (!is_claim || search != ELECTOR_BUG_SEARCH_GUARANTEES)
    plan.tolerance = ELECTOR_TOLERANCE_UNLIMITED;

  /* The last condition tries the guarantees of a base under partitions, so the smallest cluster is enough here. */
  if (has_base (self) && self->row == find_condition (ELECTOR_SCHEDULE_SPLIT))
    plan.max_nodes = MIN (plan.max_nodes, MAX (plan.min_nodes, ELECTOR_SMALL_CLUSTER));
  if (self->only_warns || search != ELECTOR_BUG_SEARCH_GUARANTEES)
    plan.invariants = plan.n_walks = plan.n_queries = 0;
  if (!is_claim)
    plan.invariants = elector_plan_list_unconditional (&plan);
  switch (search)
    {
    case ELECTOR_BUG_SEARCH_WARNINGS:
      /* Under a condition with a fault, what happens before that belongs to the milder one. */
      self->watch.awaits_fault = self->row > 0;
      elector_plan_watch_warnings (&plan, &self->watch);
      plan.monitored = condition->warns && can_warn (self) ? plan.monitored : 0;
      break;
    case ELECTOR_BUG_SEARCH_LEADERS:
      plan.monitored = list_extra_checks (self);
      plan.schedules &= elector_leader_checks_list_schedules (plan.monitored);
      break;
    case ELECTOR_BUG_SEARCH_MINORITY:
      plan.monitored &= plan.n_timed_runs > 0 && self->plan->tolerance == ELECTOR_TOLERANCE_UNDECLARED ? AGREEMENT : 0;
      break;
    case ELECTOR_BUG_SEARCH_GUARANTEES:
    default:
      plan.monitored = self->only_warns && is_claim ? 0 : plan.monitored;
      break;
    }
  if (!is_claim && self->exceeds_claim)
    keep_to_safety (self, &plan);
  return plan;
}

/* Tries one run on some criteria of a row's plan. Its finding keeps the whole run. */
static ElectorFuzzOutcome
try_run (Search *self, ElectorBugSearch search, ElectorScenario *run, guint32 criteria)
{
  ElectorPlan plan = plan_row (self, search);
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
  add_failure (self, search, &plan, &failure);
  return ELECTOR_FUZZ_VIOLATED;
}

/* Returns what keeps a row from getting a tick, or NULL. An election that guarantees one leader only under assumptions
 * is not held to that under all faults. */
static const char *
find_gap (Search *self)
{
  const ElectorPlan *plan = self->plan;
  const ElectorBugCondition *condition = elector_bug_condition_get (self->row);
  gboolean is_excused =
      condition->tolerance == ELECTOR_TOLERANCE_PARTITIONS && elector_protocol_elects (plan->config.protocol);
  guint32 checked =
      (plan->invariants | (plan->monitored & ~(is_excused ? SINGLE_LEADER : 0))) & ~elector_plan_list_unchecked (plan);

  if (plan->config.protocol->is_leaderless)
    return NULL;
  if ((checked & SINGLE_LEADER) == 0 && !((checked & TERM_LEADER) != 0 && has_terms (self))
      && !(condition->warns && can_warn (self))
      && ((plan_row (self, ELECTOR_BUG_SEARCH_GUARANTEES).monitored | list_extra_checks (self))
          & ELECTOR_CRITERION_BIT (NO_MINORITY_LEADER))
             == 0)
    return _ ("no failure; two leaders not checked");
  return self->report->is_misnamed ? _ ("partly checked") : NULL;
}

/* Runs a search for those of some criteria that it has in the present condition. Returns whether it has a finding. */
static gboolean
try_search (Search *self, ElectorBugSearch search, guint32 criteria)
{
  ElectorPlan plan;

  if (self->is_done)
    return FALSE;
  plan = plan_row (self, search);
  plan.monitored &= criteria;
  return (plan.invariants | plan.monitored) != 0 && try_plan (self, search, plan);
}

static void
try_row (Search *self)
{
  const char **gap = &self->report->rows[self->row].gap;
  gboolean is_leaderless = self->plan->config.protocol->is_leaderless;

  if (is_leaderless && !is_claimed (self, self->row))
    return;
  if (self->exceeds_claim && (elector_plan_list_unconditional (self->plan) == 0 || self->only_warns))
    return;
  raise_status (self, self->row, ELECTOR_BUGS_RUNNING);
  try_search (self, ELECTOR_BUG_SEARCH_GUARANTEES, G_MAXUINT32);
  if (!self->only_warns)
    try_search (self, ELECTOR_BUG_SEARCH_WARNINGS, G_MAXUINT32);
  if (!try_search (self, ELECTOR_BUG_SEARCH_LEADERS, ELECTOR_LEADER_CHECKS))
    try_search (self, ELECTOR_BUG_SEARCH_LEADERS, ELECTOR_LEADER_WARNINGS);
  if (self->owes_minority && !self->has_minority)
    self->has_minority = try_search (self, ELECTOR_BUG_SEARCH_MINORITY, G_MAXUINT32);
  if (self->is_done)
    return;
  *gap = *gap != NULL ? *gap : find_gap (self);
  raise_status (self, self->row, *gap != NULL ? ELECTOR_BUGS_PARTIAL : ELECTOR_BUGS_NOTHING_FOUND);
}

/* --- A finding as a test --- */

/* A run that ends on hold goes on, because nothing else could show after an edit. */
void
elector_bug_test_init (ElectorBugTest *self, const ElectorBugFinding *finding, const ElectorProtocol *program)
{
  ElectorFault release = { .kind = ELECTOR_FAULT_HOLD };
  gboolean is_held = FALSE;
  guint n_faults = 0;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, finding->failure.scenario);
  elector_scenario_parts_use_copy (&parts, program);
  elector_failure_get_faults (&finding->failure, &n_faults);
  g_array_set_size (parts.faults, n_faults);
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
  *self = (ElectorBugTest) { elector_scenario_new (&parts), finding->condition, finding->found_in, finding->search,
                             finding->failure.criterion,    finding->status };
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
  ElectorBugSearch kind = self->search;
  ElectorPlan row = plan_row (&search, kind);
  gboolean applies = FALSE;
  ElectorFuzzOutcome outcome = ELECTOR_FUZZ_UNDECIDED;
  const ElectorBugFinding *finding = NULL;

  /* A new declaration turns a warning into a guarantee, or the reverse. */
  for (guint i = 0; i <= ELECTOR_BUG_SEARCH_LEADERS && (elector_plan_get_criteria (&row) & own) == 0; i++)
    row = plan_row (&search, kind = (ElectorBugSearch) i);
  applies = (elector_plan_get_criteria (&row) & own) != 0;
  outcome = try_run (&search, kind, run, own);
  if (outcome == ELECTOR_FUZZ_NOTHING_FOUND)
    outcome = try_run (&search, ELECTOR_BUG_SEARCH_GUARANTEES, run, G_MAXUINT32);
  if (outcome == ELECTOR_FUZZ_NOTHING_FOUND && elector_bug_condition_get (self->condition)->warns && can_warn (&search))
    outcome = try_run (&search, ELECTOR_BUG_SEARCH_WARNINGS, run, G_MAXUINT32);

  /* Whether the program reports a commit index is known only after it has run. */
  applies &= (elector_plan_list_unchecked (plan) & own) == 0;
  if ((own & (ELECTOR_PROPERTY_BIT (COMMIT_MAJORITY) | ELECTOR_PROPERTY_BIT (LEADER_COMPLETENESS))) != 0
      && plan->config.protocol->script != NULL)
    applies &= elector_script_has_reported_commit (plan->config.protocol->script);
  if (outcome != ELECTOR_FUZZ_VIOLATED)
    return outcome == ELECTOR_FUZZ_NOTHING_FOUND && applies ? ELECTOR_RETEST_PASSES : ELECTOR_RETEST_UNDECIDED;
  finding = report->findings->pdata[report->findings->len - 1];
  return finding->failure.criterion == self->criterion ? ELECTOR_RETEST_STILL_FAILS : ELECTOR_RETEST_FAILS_DIFFERENTLY;
}

/* --- The whole search --- */

static ElectorBugReport *
begin_report (const Search *self)
{
  ElectorBugReport *report = elector_bug_report_new ();

  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    {
      report->rows[i].is_required =
          is_claimed (self, i) || (elector_plan_list_unconditional (self->plan) != 0 && !self->only_warns);
    }
  report->advice = elector_python_attributes_format_misnamed (self->plan->config.protocol->source);
  report->is_misnamed = report->advice != NULL && elector_plan_list_unchecked (self->plan) != 0;
  return report;
}

/* Returns the number of rows that are left to search. The search finds all but failures again by itself. */
static guint
try_first (Search *self, const ElectorBugTest *test)
{
  const ElectorBugFinding *finding = NULL;

  if (test == NULL || test->run == NULL || test->status != ELECTOR_BUGS_VIOLATED)
    return ELECTOR_BUG_ROWS;
  elector_bug_test_run (test, self->plan, self->effort, self->report);
  finding = elector_bug_report_find_worst (self->report);
  if (finding != NULL && finding->status == ELECTOR_BUGS_VIOLATED)
    return finding->failure.status == ELECTOR_EXECUTION_BROKEN ? 0 : finding->condition;
  elector_bug_report_free (self->report);
  self->report = begin_report (self);
  return ELECTOR_BUG_ROWS;
}

ElectorBugReport *
elector_find_bugs (const ElectorPlan *plan, guint n_rows, const ElectorBugTest *first, ElectorEffort *effort,
                   ElectorBugProgress progress, gpointer user_data)
{
  Search self = { plan, effort, progress, user_data };
  ElectorBugCoverage coverage = { 0 };
  guint n_left = 0;

  self.report = begin_report (&self);
  n_left = try_first (&self, first);
  for (; self.row < MIN (n_rows, n_left) && !self.is_done; self.row++)
    try_row (&self);
  self.report->is_unfinished |= !self.is_done && n_rows < n_left;
  if (!self.is_done && self.row == ELECTOR_BUG_ROWS)
    coverage.untested = (plan->invariants | plan->monitored) & ~self.exercised;
  coverage.has_warned = can_warn (&self);
  coverage.has_hidden_write = self.has_hidden_write;
  elector_bug_report_describe (self.report, plan, coverage);
  return self.report;
}

/* Adds the failure of another search, which has tried all conditions at once. */
static void
add_given_failure (Search *self, const ElectorFailure *failure)
{
  ElectorBugFinding *finding = NULL;

  self->row = ELECTOR_BUG_ROWS - 1;
  finding = new_finding (self, ELECTOR_BUG_SEARCH_GUARANTEES, failure);
  finding->status = ELECTOR_BUGS_VIOLATED;
  add_finding (self, finding);
}

ElectorBugReport *
elector_bug_report_new_for_failure (const ElectorPlan *plan, const ElectorFailure *failure)
{
  Search self = { plan, .only_warns = TRUE };
  gboolean may_offer_partitions = failure->criterion == ELECTOR_PROPERTY_AGREEMENT
                                  && plan->tolerance == ELECTOR_TOLERANCE_CRASHES && find_ending (failure).is_minority;

  if (may_offer_partitions)
    return NULL;
  self.report = begin_report (&self);
  add_given_failure (&self, failure);
  return self.report;
}

/* A program that has failed gets only the warnings that can explain a failure: those of search/warnings.h. They come
 * first, because they are the cheapest, and the effort may be short. */
ElectorBugReport *
elector_find_warnings (const ElectorPlan *plan, const ElectorFuzzResult *result, ElectorEffort *effort)
{
  g_autoptr (GError) breakdown = elector_script_dup_failure (plan->config.protocol->script);
  Search self = { plan, effort, .only_warns = TRUE, .owes_minority = result->has_excused_minority };
  gboolean has_warned = FALSE;

  self.report = begin_report (&self);
  self.has_failed = result->failures->len > 0;
  self.is_done = breakdown != NULL || plan->demanded != 0;
  has_warned = !self.is_done && can_warn (&self);
  for (; self.row < ELECTOR_BUG_ROWS && !self.is_done; self.row++)
    try_search (&self, ELECTOR_BUG_SEARCH_WARNINGS, G_MAXUINT32);
  for (self.row = 0; self.row < ELECTOR_BUG_ROWS && !self.is_done && !self.has_failed; self.row++)
    try_row (&self);
  if (self.has_failed && plan->demanded == 0)
    add_given_failure (&self, result->failures->pdata[0]);
  self.report->notes = g_strdup (elector_plan_describe_single_leader (plan, has_warned));
  return self.report;
}
