/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Searches the mutant for a failure that the original does not have. A violation alone says nothing about the change,
 * because the original may have a bug too. */

#include "mutation/trial-private.h"

#include "run/elector-run.h"
#include "search/fuzzer.h"
#include "trace/beats.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* The cluster sizes of "elector-cli fuzz". */
#define MIN_NODES 3
#define MAX_NODES 5

/* The original gets this many times the random runs that the mutant has needed, and at least a minimum. */
#define RUNS_FACTOR 4
#define MIN_RUNS 200

/* A longer run lists only its last key events. */
#define MAX_STEPS 60

typedef struct
{
  ElectorTrialPair *pair;
  ElectorEffort effort; /* of the mutant's search */
  guint n_examined;     /* of its failures */
  ElectorLineTrial *finding;
} Examination;

void
elector_trial_init_plan (const ElectorTrialPair *self, ElectorScenario *program, ElectorPlan *plan)
{
  const ElectorNetworkConfig *network = elector_scenario_get_network (program);
  const ElectorConfig *own = elector_scenario_get_config (program);
  ElectorConfig config;
  ElectorPlan original;

  /* The mutant may have lost the line from which a guarantee is inferred. */
  elector_config_init (&config, elector_scenario_get_config (self->original)->protocol, MAX_NODES);
  elector_plan_init (&original, &config, network, MIN_NODES, MAX_NODES, 0, 0);
  elector_config_init (&config, own->protocol, MAX_NODES);
  memcpy (config.parameters, own->parameters, sizeof config.parameters);
  config.vocabulary = own->vocabulary;
  elector_plan_init (plan, &config, network, MIN_NODES, MAX_NODES, 0, 0);
  plan->invariants |= original.invariants & ~plan->monitored;
  plan->given_run = own->n_nodes <= ELECTOR_PLAN_MAX_NODES ? program : NULL;
}

ElectorScenario *
elector_trial_carry_run (ElectorScenario *run, ElectorScenario *program)
{
  const ElectorConfig *config = elector_scenario_get_config (program);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, run);
  elector_scenario_parts_set_protocol (&parts, config->protocol);
  memcpy (parts.config.parameters, config->parameters, sizeof parts.config.parameters);
  parts.config.vocabulary = config->vocabulary;

  /* The names of messages and timers belong to the other script. */
  for (guint i = 0; i < parts.faults->len; i++)
    {
      ElectorFault *fault = &g_array_index (parts.faults, ElectorFault, i);

      fault->word = g_intern_string (fault->word);
    }
  return elector_scenario_new (&parts);
}

static void
report_progress (const ElectorTrialPair *pair, const ElectorFuzzResult *result, gboolean is_original)
{
  g_autofree char *work = elector_fuzz_result_format_work (result);
  /* Translators: %s is a list like “120 systematic runs, 2,000 random walks” */
  g_autofree char *text = g_strdup_printf (
      is_original ? _ ("Found a failure. Checking the original for it: %s") : _ ("Tried so far: %s"), work);

  if (pair->progress != NULL)
    pair->progress (text, result->fraction, pair->user_data);
}

/* --- The original --- */

static void
original_progress_cb (const ElectorFuzzResult *result, gpointer pair)
{
  report_progress (pair, result, TRUE);
}

static gboolean
violates (const ElectorFuzzResult *result, guint criterion)
{
  for (guint i = 0; i < result->failures->len; i++)
    if (((const ElectorFailure *) result->failures->pdata[i])->criterion == criterion)
      return TRUE;
  return FALSE;
}

/* Searches the original for one criterion: first in the mutant's failing run, and then in the stage of the search that
 * has found that run. */
static ElectorFuzzResult *
search_original (ElectorTrialPair *pair, const ElectorFailure *failure, guint64 n_runs)
{
  g_autoptr (ElectorScenario) run = elector_trial_carry_run (failure->scenario, pair->original);
  g_autoptr (ElectorFuzzResult) replayed = NULL;
  g_auto (ElectorEffort) effort = { 0 };
  ElectorPlan replay;
  ElectorPlan plan;

  elector_trial_init_plan (pair, pair->original, &plan);
  plan.invariants &=
      1U << failure->criterion | (failure->stage == ELECTOR_STAGE_READS) << ELECTOR_PROPERTY_LINEARIZABLE;
  plan.monitored &= 1U << failure->criterion;
  if (failure->stage != ELECTOR_STAGE_SCHEDULES && failure->stage != ELECTOR_STAGE_READS)
    plan.schedules = 0;
  n_runs = MAX (RUNS_FACTOR * n_runs, MIN_RUNS);
  plan.n_timed_runs = failure->stage == ELECTOR_STAGE_TIMED_RUNS ? MIN (plan.n_timed_runs, n_runs) : 0;
  plan.n_walks = failure->stage == ELECTOR_STAGE_WALKS ? MIN (plan.n_walks, n_runs) : 0;
  plan.n_read_runs = failure->stage == ELECTOR_STAGE_READS ? MIN (plan.n_read_runs, n_runs) : 0;
  if (failure->stage != ELECTOR_STAGE_MODEL_CHECKER)
    plan.n_queries = 0;
  replay = plan;
  replay.given_run = run;
  elector_plan_keep_to_given_run (&replay);
  elector_effort_init (&effort, plan.config.protocol, 0, pair->cancellable);
  replayed = elector_fuzz (&replay, &effort, NULL, NULL);
  if (violates (replayed, failure->criterion))
    return g_steal_pointer (&replayed);
  return elector_fuzz (&plan, &effort, original_progress_cb, pair);
}

/* A program that hangs or exits can run no further steps. */
static gboolean
has_broken_down (ElectorScenario *program)
{
  g_autoptr (GError) error = elector_script_dup_failure (elector_scenario_get_config (program)->protocol->script);

  return error != NULL;
}

/* --- The mutant --- */

static void
add_steps (ElectorLineTrial *trial)
{
  g_autoptr (ElectorRun) run = elector_run_new (trial->scenario);
  const ElectorBeats *beats = NULL;

  elector_run_advance (run, trial->time);
  beats = elector_trace_get_beats (elector_run_get_trace (run));
  for (guint i = elector_beats_get_length (beats); i > 0 && trial->steps->len < MAX_STEPS; i--)
    {
      const ElectorBeat *beat = elector_beats_get (beats, i - 1);
      ElectorLineStep step = { .time = beat->last_time };

      /* The next key event says what the node does when its timer expires. */
      if (beat->text == &elector_common_beats[ELECTOR_BEAT_TIMER])
        continue;
      step.text = g_strdup (elector_beat_get_sentence (beat, elector_scenario_get_config (trial->scenario)));
      g_array_prepend_val (trial->steps, step);
    }
}

static char *
format_note (const ElectorTrialPair *pair, const ElectorFailure *failure, const ElectorFuzzResult *original)
{
  guint n_nodes = elector_scenario_get_config (failure->scenario)->n_nodes;
  guint n_given = elector_scenario_get_config (pair->mutant)->n_nodes;
  g_autofree char *work = elector_fuzz_result_format_work (original);
  GString *text = g_string_new (NULL);

  if (failure->stage == ELECTOR_STAGE_GIVEN_RUN)
    g_string_append (text,
                     _ ("This run was shrunk from the one on the stage. The original has this failure in neither."));
  else
    /* Translators: %s is a list like “120 systematic runs, 2,000 random walks” */
    g_string_printf (
        text, _ ("The unchanged code does not fail this way, in this run or in the others that were tried (%s)."),
        work);
  if (n_nodes != n_given)
    g_string_append_printf (g_string_append_c (text, ' '),
                            g_dngettext (GETTEXT_PACKAGE, "This run has %u node instead of your %u.",
                                         "This run has %u nodes instead of your %u.", n_nodes),
                            n_nodes, n_given);
  return g_string_free (text, FALSE);
}

static ElectorLineTrial *
report (const ElectorTrialPair *pair, const ElectorFailure *failure, const ElectorFuzzResult *original)
{
  gboolean is_error = failure->criterion == ELECTOR_CRITERION_NO_ERROR;
  char *note = format_note (pair, failure, original);
  ElectorLineTrial *trial =
      elector_line_trial_new (is_error ? ELECTOR_LINE_RESULT_ERROR : ELECTOR_LINE_RESULT_COUNTEREXAMPLE,
                              elector_line_trial_format_violation (pair, failure->criterion),
                              g_strdup (failure->reason), note, failure->scenario, failure->time);

  if (failure->status == ELECTOR_EXECUTION_VIOLATION)
    add_steps (trial);
  return trial;
}

/* Ends the mutant's search as soon as there is an answer. */
static void
examine_failures (Examination *self, const ElectorFuzzResult *result)
{
  ElectorTrialPair *pair = self->pair;

  while (self->n_examined < result->failures->len && self->finding == NULL && !self->effort.is_over)
    {
      const ElectorFailure *failure = result->failures->pdata[self->n_examined++];
      g_autoptr (ElectorFuzzResult) original = search_original (pair, failure, result->n_runs[failure->stage]);

      if (violates (original, failure->criterion))
        pair->shared |= 1U << failure->criterion;
      else if (!original->is_cut_short && !has_broken_down (pair->original))
        self->finding = report (pair, failure, original);
      self->effort.is_over = self->finding != NULL || original->is_cut_short || has_broken_down (pair->original);
    }
}

static void
mutant_progress_cb (const ElectorFuzzResult *result, gpointer data)
{
  Examination *self = data;

  examine_failures (self, result);
  if (!self->effort.is_over)
    report_progress (self->pair, result, FALSE);
}

/* --- Two leaders --- */

static ElectorFuzzResult *
search_at_rest (const ElectorTrialPair *pair, ElectorScenario *program)
{
  g_auto (ElectorEffort) effort = { 0 };
  ElectorPlan plan;

  elector_trial_init_plan (pair, program, &plan);
  elector_plan_keep_to_given_run (&plan);
  plan.given_run = NULL;
  plan.invariants = 0;
  plan.monitored = ELECTOR_PROPERTY_BIT (SINGLE_LEADER);
  plan.queries[plan.n_queries++] = (ElectorQuery) {
    .properties = plan.monitored, .assumption = ELECTOR_ASSUMPTION_SYNCHRONOUS, .at_rest = TRUE, .max_crashes = 1
  };
  elector_effort_init (&effort, plan.config.protocol, 0, pair->cancellable);
  return elector_fuzz (&plan, &effort, NULL, NULL);
}

/* An algorithm without terms may have two leaders for a moment, so it guarantees nothing about that. But if messages
 * arrive in time, it should have only one whenever none is in flight. Adds the searches to the work of a result. */
static ElectorLineTrial *
find_two_leaders (const ElectorTrialPair *pair, ElectorFuzzResult *work)
{
  g_autoptr (ElectorFuzzResult) mutant = NULL;
  g_autoptr (ElectorFuzzResult) original = NULL;

  if (elector_protocol_knows (elector_scenario_get_config (pair->original)->protocol, ELECTOR_PROPERTY_TERM_LEADER))
    return NULL;
  mutant = search_at_rest (pair, pair->mutant);
  work->n_runs[ELECTOR_STAGE_MODEL_CHECKER] += mutant->n_runs[ELECTOR_STAGE_MODEL_CHECKER];
  if (!violates (mutant, ELECTOR_PROPERTY_SINGLE_LEADER))
    return NULL;
  original = search_at_rest (pair, pair->original);
  if (original->outcome != ELECTOR_FUZZ_NOTHING_FOUND
      || !g_array_index (original->queries, ElectorQueryReport, original->queries->len - 1).is_finished)
    return NULL;
  return report (pair, mutant->failures->pdata[0], original);
}

/* --- The whole stage --- */

static const char *
find_doubt (const ElectorTrialPair *pair, const ElectorFuzzResult *result)
{
  if (has_broken_down (pair->original) || has_broken_down (pair->mutant))
    return _ ("The original hangs or exits, so the search could not be finished.");
  if ((pair->shared & (ELECTOR_CRITERION_BIT (NO_ERROR) | ELECTOR_CRITERION_BIT (NO_FLOOD))) != 0)
    return _ ("Runs of both versions end early with an error or a flood of messages. Fix that first.");
  if (result->outcome == ELECTOR_FUZZ_UNDECIDED)
    return _ ("No run came to a point where it could violate a guarantee.");
  return NULL;
}

ElectorLineTrial *
elector_trial_find_failure (ElectorTrialPair *self)
{
  Examination examination = { .pair = self };
  g_autoptr (ElectorFuzzResult) result = NULL;
  ElectorPlan plan;

  elector_trial_init_plan (self, self->mutant, &plan);
  elector_effort_init (&examination.effort, plan.config.protocol, 0, self->cancellable);
  result = elector_fuzz (&plan, &examination.effort, mutant_progress_cb, &examination);
  examine_failures (&examination, result);
  elector_effort_clear (&examination.effort);
  if (examination.finding == NULL)
    examination.finding = find_two_leaders (self, result);
  self->searched = elector_fuzz_result_format_work (result);
  self->doubt = find_doubt (self, result);
  return examination.finding;
}
