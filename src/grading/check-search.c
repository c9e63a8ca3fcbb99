/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/check-search.h"

#include "base/units.h"
#include "core/node-ids.h"
#include "grading/monitor.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>

#define BIT ELECTOR_PROPERTY_BIT

#define PROGRESS (ELECTOR_REQUIRE_BIT (PROGRESS) << ELECTOR_CRITERION_CUSTOM)
#define WALKED (ELECTOR_WALKED_REQUIREMENTS << ELECTOR_CRITERION_CUSTOM)

#define NEEDS_ISOLATED_FAULTS \
  (ELECTOR_REQUIRE_BIT (BUDGET) | ELECTOR_REQUIRE_BIT (TOTAL_BUDGET) | ELECTOR_REQUIRE_BIT (ONLY_WINNER))

/* A check of these properties needs a client. */
#define NEEDS_WRITES (ELECTOR_LOG_PROPERTIES | BIT (WRITES))
#define WRITES_PER_SETTLING_TIME 10

/* Walks decide a query, so a low effort does not take them below the minimum. */
#define N_WALKS 6000
#define N_WALKS_MIN 3000

/* --- Searching --- */

/* The client writes to the nodes in turn. For progress, it must reach the leader twice in the settling time. */
static ElectorTime
get_write_interval (const ElectorCheck *check)
{
  if (elector_check_requires (check, ELECTOR_REQUIRE_PROGRESS))
    return MAX (check->within / MAX (WRITES_PER_SETTLING_TIME, 2 * check->max_nodes), 1);
  return (check->invariants & NEEDS_WRITES) != 0 ? check->within / WRITES_PER_SETTLING_TIME : 0;
}

void
elector_check_init_plan (const ElectorCheck *check, ElectorPlan *plan, const ElectorProtocol *protocol, guint64 seed,
                         guint percent)
{
  guint32 invariants = check->invariants | check->query.properties;
  guint32 requirements = check->requirements << ELECTOR_CRITERION_CUSTOM;

  *plan = (ElectorPlan) {
    .min_nodes = check->min_nodes,
    .max_nodes = check->max_nodes,
    .varies_ids = check->ids == NULL && check->faults->len == 0,
    .network = check->network,
    .seed = seed,
    .invariants = invariants,
    .monitored = requirements,
    .demanded = invariants | requirements,
    .demands_terms = TRUE,
    .monitor = &elector_requirement_monitor,
    .monitor_data = check,
    .get_ranked = elector_requirement_monitor_get_ranked,
    .within = check->within,
    .watch = check->watch,
    .write_interval = get_write_interval (check),
    .schedules = check->schedules,
    .listed = check->faults,
    .n_variants = check->n_seeds * MAX (percent, 100) / 100,
    .effort = (guint) MIN ((guint64) percent * check->effort, G_MAXUINT),
    .fault_classes = ELECTOR_FAULT_CLASS_BIT (CRASH) | (check->has_partitions ? ELECTOR_FAULT_CLASS_BIT (PARTITION) : 0)
                     | ((invariants & NEEDS_WRITES) != 0 ? ELECTOR_FAULT_CLASS_BIT (WRITE) : 0),
    .queries = { check->query },
    .n_queries = check->query.properties != 0,
    .max_query_nodes = check->max_nodes,
    .saves_steps = TRUE,
    .isolates_faults = (check->requirements & NEEDS_ISOLATED_FAULTS) != 0,
    .stops_at_first = TRUE,
    .n_threads = 1,
  };
  elector_config_init (&plan->config, protocol, check->min_nodes);
  if (check->knows_only_neighbors)
    plan->config.rules |= 1U << ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY;
  if (check->ids != NULL)
    elector_config_set_ids (&plan->config, &g_array_index (check->ids, guint32, 0), check->ids->len);
}

/* What all searches of the model checker have in common. */
static ElectorQueryReport
sum_queries (const ElectorFuzzResult *result)
{
  ElectorQueryReport sum = { .is_complete = result->queries->len > 0, .is_finished = TRUE };

  for (guint i = 0; i < result->queries->len; i++)
    {
      const ElectorQueryReport *report = &g_array_index (result->queries, ElectorQueryReport, i);

      sum.n_states += report->n_states;
      sum.is_complete &= report->is_complete;
      sum.is_finished &= report->is_finished;
      sum.has_merged_ticks |= report->has_merged_ticks;
    }
  return sum;
}

/* A walk is a run of the asynchronous model, and can violate only safety properties. */
static gboolean
can_walk (const ElectorQuery *query)
{
  return query->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS && (query->properties & ELECTOR_SAFETY_PROPERTIES) != 0;
}

static void
run_walks (ElectorCheckSearch *self, ElectorPlan plan, guint percent, ElectorEffort *effort)
{
  const ElectorCheck *check = self->check;
  guint64 n_walks = MAX ((guint64) check->n_walks * percent / 100, 1);

  plan.invariants &= ELECTOR_SAFETY_PROPERTIES;
  plan.schedules = plan.n_queries = 0;
  plan.listed = NULL;
  plan.monitored &= WALKED;
  plan.untimed = WALKED & ~PROGRESS;
  if ((plan.monitored & PROGRESS) != 0)
    plan.fault_classes |= ELECTOR_FAULT_CLASS_BIT (WRITE);
  if (check->n_walks == 0)
    {
      plan.n_walks = MAX ((guint64) N_WALKS * percent / 100, N_WALKS_MIN);
      plan.walk_bounds = &check->query;
    }
  else if ((plan.monitored & PROGRESS) != 0)
    {
      /* The nodes must recover from the state in which a walk leaves them. */
      plan.n_timed_runs = n_walks;
      plan.walk_percent = 100;
    }
  else
    plan.n_walks = n_walks;
  self->walks = elector_fuzz (&plan, effort, NULL, NULL);
}

/* The monitor's state is gone when the search ends, so the run is played again. */
static ElectorHintSymptom
find_symptom (const ElectorPlan *plan, const ElectorFailure *failure)
{
  ElectorScenario *run = failure->scenario;
  ElectorSetup setup = { *elector_scenario_get_config (run), *elector_scenario_get_network (run),
                         elector_scenario_get_seed (run), 1u << failure->criterion };
  g_auto (ElectorEffort) effort = { 0 };
  g_autoptr (ElectorExecution) execution = NULL;
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (run, &n_faults);

  if (failure->criterion < ELECTOR_N_PROPERTIES)
    return (ElectorHintSymptom) failure->criterion;
  elector_effort_init (&effort, setup.config.protocol, 0, NULL);
  execution = elector_execution_new (plan, &setup, &effort, 0);
  for (guint i = 0; i < n_faults; i++)
    elector_execution_inject (execution, &faults[i]);
  elector_execution_run_to (execution, failure->time);
  return elector_requirement_monitor_get_symptom (execution);
}

void
elector_check_search_run (ElectorCheckSearch *self, const ElectorCheck *check, const ElectorProtocol *protocol,
                          guint64 seed, guint percent, ElectorEffort *effort)
{
  const ElectorFailure *failure = NULL;
  ElectorFuzzResult *result = NULL;
  ElectorPlan plan;

  elector_check_init_plan (check, &plan, protocol, seed, percent);

  /* The model checker refuses a program that reads the clock, so walks take its place. */
  if (elector_protocol_reads_clock (protocol) && can_walk (&check->query)
      && (check->query.properties & ~ELECTOR_SAFETY_PROPERTIES) == 0)
    plan.n_queries = 0;
  result = elector_fuzz (&plan, effort, NULL, NULL);
  *self = (ElectorCheckSearch) { .check = check, .result = result };
  if (result->failures->len == 0 && !result->is_cut_short && result->refusal == NULL
      && (check->n_walks > 0 || (can_walk (&check->query) && !sum_queries (result).is_complete)))
    run_walks (self, plan, percent, effort);

  /* An error or a flood is not what the hints are about. */
  failure = elector_check_search_get_failure (self);
  if (failure != NULL && failure->status == ELECTOR_EXECUTION_VIOLATION)
    self->hint = elector_hints_choose (check->hints, find_symptom (&plan, failure), failure->scenario);
}

void
elector_check_search_clear (ElectorCheckSearch *self)
{
  g_clear_pointer (&self->result, elector_fuzz_result_free);
  g_clear_pointer (&self->walks, elector_fuzz_result_free);
}

static const ElectorFuzzResult *
get_last_result (const ElectorCheckSearch *self)
{
  return self->walks != NULL ? self->walks : self->result;
}

const ElectorFailure *
elector_check_search_get_failure (const ElectorCheckSearch *self)
{
  const GPtrArray *failures = get_last_result (self)->failures;

  return failures->len > 0 ? failures->pdata[0] : NULL;
}

gboolean
elector_check_search_is_cut_short (const ElectorCheckSearch *self)
{
  return get_last_result (self)->is_cut_short;
}

/* --- The outcome --- */

static const char *
explain_unexercised (guint32 criteria)
{
  if ((criteria & BIT (LOG_MATCHING)) != 0)
    return _ ("Undecided, because no node has reported a log with the terms of its entries. In Python, that is "
              "self.disk.log.");
  if ((criteria & ELECTOR_LOG_PROPERTIES) != 0)
    return _ ("Undecided, because no node has reported a log with a committed write. In Python, those are "
              "self.disk.log and self.commit_index.");
  if ((criteria & BIT (WRITES)) != 0)
    return _ ("Undecided, because no write was accepted in any run.");
  if ((criteria & BIT (TERM_VOTE)) != 0)
    return _ ("Undecided, because no node has reported a vote. In Python, that is self.disk.voted_for.");
  if (criteria == PROGRESS)
    return _ ("Undecided, because no run had a connected majority.");
  if ((criteria & ~(ELECTOR_TERM_REQUIREMENTS << ELECTOR_CRITERION_CUSTOM)) == 0)
    return _ ("Undecided, because no node has reported a term. In Python, that is self.disk.term.");
  return _ ("Undecided, because no run had a leader.");
}

/* Whether the model checker has not finished, and random walks cannot stand in for it. */
static gboolean
is_unfinished (const ElectorCheckSearch *self)
{
  gboolean is_walked = self->walks != NULL && (self->check->query.properties & ~ELECTOR_SAFETY_PROPERTIES) == 0;

  return !sum_queries (self->result).is_finished && !is_walked;
}

/* Returns NULL if the check passes. */
static char *
explain_undecided (const ElectorCheckSearch *self)
{
  guint32 unexercised = self->result->unexercised;

  if (self->result->refusal != NULL)
    return g_strdup_printf (_ ("The model checker cannot run this query: %s"), self->result->refusal);
  if (is_unfinished (self))
    return g_strdup (_ ("Undecided, because the program has too many states for the model checker."));
  if (self->result->has_hidden_write || (self->walks != NULL && self->walks->has_hidden_write))
    return g_strdup (elector_script_describe_hidden_write ());
  if (self->walks != NULL)
    unexercised &= self->walks->unexercised | ~(ELECTOR_SAFETY_PROPERTIES | WALKED);
  return unexercised != 0 ? g_strdup (explain_unexercised (unexercised)) : NULL;
}

static char *
format_work (const ElectorCheckSearch *self, const ElectorCheckResult *result)
{
  ElectorQueryReport sum = sum_queries (self->result);
  g_autofree char *states = elector_format_count (sum.n_states);
  g_autofree char *bounds = elector_fuzz_result_format_bounds (self->result);
  g_autoptr (GString) work = g_string_new (NULL);
  GString *text = g_string_new (NULL);

  if (sum.n_states > 0)
    g_string_printf (
        work, g_dngettext (GETTEXT_PACKAGE, "%s model checker state", "%s model checker states", sum.n_states), states);
  if (result->n_runs > 0)
    {
      ElectorFuzzResult both = *get_last_result (self);
      g_autofree char *runs = NULL;

      both.n_runs[ELECTOR_STAGE_SCHEDULES] = self->result->n_runs[ELECTOR_STAGE_SCHEDULES];
      runs = elector_fuzz_result_format_work (&both);
      g_string_append_printf (work, "%s%s", work->len > 0 ? ", " : "", runs);
    }
  /* Translators: here and below, %s is a list like “120 model checker states, 2,000 random walks” */
  if (!elector_check_result_has_passed (result))
    g_string_printf (text, _ ("Tried: %s."), work->str);
  else if (result->is_exhaustive)
    /* Translators: the second %s is a list like “3 nodes, asynchronous, terms up to 2, 1 crash” */
    g_string_printf (text, _ ("Nothing found in %s; exhaustive within the bounds: %s."), work->str, bounds);
  else if (sum.is_complete)
    g_string_printf (text,
                     _ ("Nothing found in %s; exhaustive, except that silent ticks count as one step, within the "
                        "bounds: %s."),
                     work->str, bounds);
  else
    g_string_printf (text, _ ("Nothing found in %s; not exhaustive."), work->str);
  elector_fuzz_result_append_missed (self->result, text);
  if (result->is_reduced)
    g_string_append_printf (
        text, " %s", _ ("The runs were fewer or shorter than usual, because the program is costly to simulate."));
  return g_string_free (text, FALSE);
}

void
elector_check_search_describe (const ElectorCheckSearch *self, ElectorCheckResult *result)
{
  const ElectorFuzzResult *last = get_last_result (self);
  ElectorQueryReport sum = sum_queries (self->result);

  result->reason = last->is_cut_short ? NULL : explain_undecided (self);
  result->outcome = last->is_cut_short || result->reason != NULL ? ELECTOR_FUZZ_UNDECIDED : ELECTOR_FUZZ_NOTHING_FOUND;
  result->points_undecided =
      self->check->points > 0 && (last->is_cut_short || (self->result->refusal == NULL && is_unfinished (self)));
  result->is_refused = self->result->refusal != NULL;
  result->n_runs = self->result->n_runs[ELECTOR_STAGE_SCHEDULES] + last->n_runs[ELECTOR_STAGE_TIMED_RUNS]
                   + last->n_runs[ELECTOR_STAGE_WALKS];
  result->n_states = sum.n_states;
  result->is_exhaustive = elector_check_result_has_passed (result) && elector_query_report_is_exhaustive (&sum);
  result->is_reduced = self->result->is_reduced || last->is_reduced;
  if (result->n_runs + result->n_states > 0)
    result->work = format_work (self, result);
}
