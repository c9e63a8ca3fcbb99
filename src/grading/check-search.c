/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/check-search.h"

#include "base/units.h"
#include "core/node-ids.h"
#include "grading/monitor.h"

#include <glib/gi18n-lib.h>

#define BIT ELECTOR_PROPERTY_BIT

/* A check of these properties needs a client. */
#define NEEDS_WRITES (ELECTOR_LOG_PROPERTIES | BIT (WRITES))
#define WRITES_PER_SETTLING_TIME 10

/* Walks decide a query, so a low effort does not take them below the minimum. */
#define N_WALKS 6000
#define N_WALKS_MIN 3000

/* --- Searching --- */

static void
plan_check (ElectorPlan *plan, const ElectorCheck *check, const ElectorProtocol *protocol, guint64 seed, guint percent)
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
    .within = check->within,
    .watch = check->watch,
    .write_interval = (check->invariants & NEEDS_WRITES) != 0 ? check->within / WRITES_PER_SETTLING_TIME : 0,
    .schedules = check->schedules,
    .listed = check->faults,
    .n_variants = check->n_seeds * MAX (percent, 100) / 100,
    .effort = (guint) MIN ((guint64) percent * check->effort, G_MAXUINT),
    .fault_classes = ELECTOR_FAULT_CLASS_BIT (CRASH) | (check->has_partitions ? ELECTOR_FAULT_CLASS_BIT (PARTITION) : 0)
                     | ((check->query.properties & NEEDS_WRITES) != 0 ? ELECTOR_FAULT_CLASS_BIT (WRITE) : 0),
    .queries = { check->query },
    .n_queries = check->query.properties != 0,
    .max_query_nodes = check->max_nodes,
    .stops_at_first = TRUE,
    .n_threads = 1,
  };
  elector_config_init (&plan->config, protocol, check->min_nodes);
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

void
elector_check_search_run (ElectorCheckSearch *self, const ElectorCheck *check, const ElectorProtocol *protocol,
                          guint64 seed, guint percent, ElectorEffort *effort)
{
  ElectorFuzzResult *result = NULL;
  ElectorPlan plan;

  plan_check (&plan, check, protocol, seed, percent);
  effort->is_reduced = FALSE;
  result = elector_fuzz (&plan, effort, NULL, NULL);
  *self = (ElectorCheckSearch) { .check = check, .result = result, .is_reduced = effort->is_reduced };
  if (result->failures->len > 0 || result->is_cut_short || result->refusal != NULL || !can_walk (&check->query)
      || sum_queries (result).is_complete)
    return;
  plan.invariants &= ELECTOR_SAFETY_PROPERTIES;
  plan.n_queries = 0;
  plan.n_walks = MAX ((guint64) N_WALKS * percent / 100, N_WALKS_MIN);
  plan.walk_bounds = &check->query;
  self->walks = elector_fuzz (&plan, effort, NULL, NULL);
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
    return _ ("Undecided, because no node has reported a log with the terms of its entries.");
  if ((criteria & ELECTOR_LOG_PROPERTIES) != 0)
    return _ ("Undecided, because no node has reported a log with a committed entry.");
  if ((criteria & BIT (WRITES)) != 0)
    return _ ("Undecided, because no write was accepted in any run.");
  if ((criteria & BIT (TERM_VOTE)) != 0)
    return _ ("Undecided, because no node has reported a vote.");
  return _ ("Undecided, because no run had a leader.");
}

/* Returns NULL if the check passes. */
static char *
explain_undecided (const ElectorCheckSearch *self)
{
  gboolean is_walked = self->walks != NULL && (self->check->query.properties & ~ELECTOR_SAFETY_PROPERTIES) == 0;
  guint32 unexercised = self->result->unexercised;

  if (self->result->refusal != NULL)
    return g_strdup_printf (_ ("The model checker cannot run this query: %s"), self->result->refusal);
  if (!sum_queries (self->result).is_finished && !is_walked)
    return g_strdup (_ ("Undecided, because the program has too many states for the model checker."));
  if (self->walks != NULL)
    unexercised &= self->walks->unexercised | ~ELECTOR_SAFETY_PROPERTIES;
  return unexercised != 0 ? g_strdup (explain_unexercised (unexercised)) : NULL;
}

static char *
format_work (const ElectorCheckSearch *self, const ElectorCheckResult *result)
{
  ElectorQueryReport sum = sum_queries (self->result);
  g_autofree char *states = elector_format_count (sum.n_states);
  g_autoptr (GString) work = g_string_new (NULL);
  GString *text = g_string_new (NULL);

  if (sum.n_states > 0)
    g_string_printf (
        work, g_dngettext (GETTEXT_PACKAGE, "%s model checker state", "%s model checker states", sum.n_states), states);
  if (result->n_runs > 0)
    {
      g_autofree char *runs = elector_fuzz_result_format_work (get_last_result (self));

      g_string_append_printf (work, "%s%s", work->len > 0 ? ", " : "", runs);
    }
  /* Translators: here and below, %s is a list like “120 model checker states, 2,000 random walks” */
  if (!elector_check_result_has_passed (result))
    g_string_printf (text, _ ("Tried: %s."), work->str);
  else if (result->is_exhaustive)
    g_string_printf (text, _ ("Nothing found in %s; exhaustive within the bounds."), work->str);
  else if (sum.is_complete)
    g_string_printf (text, _ ("Nothing found in %s; exhaustive, except that silent ticks count as one step."),
                     work->str);
  else
    g_string_printf (text, _ ("Nothing found in %s; not exhaustive."), work->str);
  if (result->is_reduced)
    g_string_append_printf (
        text, " %s", _ ("The runs were fewer or shorter than usual, because the program’s states rarely repeat."));
  return g_string_free (text, FALSE);
}

void
elector_check_search_describe (const ElectorCheckSearch *self, ElectorCheckResult *result)
{
  const ElectorFuzzResult *last = get_last_result (self);
  ElectorQueryReport sum = sum_queries (self->result);

  result->reason = last->is_cut_short ? NULL : explain_undecided (self);
  result->outcome = last->is_cut_short || result->reason != NULL ? ELECTOR_FUZZ_UNDECIDED : ELECTOR_FUZZ_NOTHING_FOUND;
  result->is_refused = self->result->refusal != NULL;
  result->n_runs = last->n_runs[ELECTOR_STAGE_SCHEDULES] + last->n_runs[ELECTOR_STAGE_WALKS];
  result->n_states = sum.n_states;
  result->is_exhaustive = elector_check_result_has_passed (result) && sum.is_complete && !sum.has_merged_ticks;
  result->is_reduced = self->is_reduced;
  if (result->n_runs + result->n_states > 0)
    result->work = format_work (self, result);
}
