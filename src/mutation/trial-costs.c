/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Plays the search's timed random runs with both programs, and compares what each pair of runs costs. */

#include "mutation/trial-private.h"

#include "base/units.h"
#include "search/faults.h"
#include "search/setups.h"
#include "trace/quantity.h"

#include <glib/gi18n-lib.h>
#include <math.h>

#define N_RUNS 150
#define MAX_RECORDS 500000
#define EVENTS_BETWEEN_CHECKS 256

/* Fewer runs are made once the original has computed so many distinct steps. */
#define MAX_NEW_STEPS 30000

/* A mutant is stopped when its run has this many times the records of the original's. */
#define STORM_FACTOR 10
#define STORM_MARGIN 10000

/* A cost differs if its sum is a tenth higher, and the sign test exceeds three standard deviations. */
#define MIN_RATIO 1.1
#define MIN_DEVIATIONS 3

static gboolean
has_two_leaders (const ElectorState *state)
{
  return state->n_leaders > 1;
}

static gboolean
has_no_leader (const ElectorState *state)
{
  return state->n_leaders == 0;
}

static gboolean
has_no_agreement (const ElectorState *state)
{
  return elector_state_find_agreed (state) == ELECTOR_NO_NODE;
}

/* More is worse in each. They are in the order in which a trial reports them. */
static const struct
{
  const char *effect;
  const char *quantity;                            /* its id in trace/quantity.c, or NULL */
  gboolean (*applies) (const ElectorState *state); /* for a time: whether it is passing */
  const char *name;                                /* of a time that is no quantity */
} costs[] = {
  { N_ ("two nodes lead for longer"), NULL, has_two_leaders, N_ ("Time with two leaders") },
  { N_ ("there is no leader for longer"), "leaderless", has_no_leader },
  { N_ ("the nodes disagree for longer"), NULL, has_no_agreement, N_ ("Time without agreement") },
  { N_ ("more writes are lost"), "writes-lost" },
  { N_ ("the leader changes more often"), "leaders-elected" },
  { N_ ("elections take more messages"), "election-messages" },
  { N_ ("the nodes send more messages"), "messages" },
};

#define N_COSTS G_N_ELEMENTS (costs)

/* The periods of a run in which a cost applies. */
typedef struct
{
  ElectorTime total;
  ElectorTime since; /* when the present one began */
  ElectorTime longest;
  ElectorTime moment; /* the middle of the longest one, or else the first fault */
} Periods;

/* One run. */
typedef struct
{
  ElectorState state; /* only while it is played */
  ElectorCounts counts;
  Periods periods[N_COSTS];
  char *error;      /* the first error of the program, or NULL; owned */
  guint error_line; /* 0: unknown */
  ElectorTime end;  /* of the run, or when the error happened */
  guint64 n_records;
  gboolean is_cut_short; /* the run had more records than it was allowed */
} Measure;

static void
measure_clear (Measure *self)
{
  g_clear_pointer (&self->error, g_free);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Measure, measure_clear)

static void
pass_time (Measure *self, ElectorTime time)
{
  ElectorState *state = &self->state;

  for (guint i = 0; i < N_COSTS && time > state->time; i++)
    {
      Periods *periods = &self->periods[i];

      if (costs[i].applies != NULL && costs[i].applies (state))
        periods->total += time - state->time;
      else
        periods->since = time;
      if (time - periods->since > periods->longest)
        {
          periods->longest = time - periods->since;
          periods->moment = time - periods->longest / 2;
        }
    }
  do
    {
      elector_judge_take_changes (&state->judge);
      elector_state_advance (state, time);
    }
  while (state->time < time);
  elector_state_look (state);
}

static guint32
sink (ElectorRecord *record, gpointer user_data)
{
  Measure *self = user_data;
  const ElectorProtocol *protocol = self->state.config->protocol;

  if (elector_record_is_head (record))
    pass_time (self, record->time);
  elector_state_fold (&self->state, record);
  if (record->kind == ELECTOR_RECORD_ERROR && self->error == NULL)
    {
      const char *text = protocol->get_text (protocol, record->a);

      self->error = g_strdup (text != NULL ? text : "");
      self->error_line = record->b;
    }
  return (guint32) self->n_records++;
}

/* Plays a scenario up to its end, its first error, or max_records. */
static void
measure_take (Measure *self, ElectorScenario *scenario, guint64 max_records, GCancellable *cancellable)
{
  ElectorTime until = elector_scenario_get_until (scenario);
  ElectorWorld world;
  guint n_faults = 0;
  const ElectorFault *faults = elector_scenario_get_faults (scenario, &n_faults);

  for (guint i = 0; i < N_COSTS && n_faults > 0; i++)
    self->periods[i].moment = faults[0].time;
  elector_state_init (&self->state, elector_scenario_get_config (scenario), elector_scenario_get_network (scenario));
  elector_scenario_begin (scenario, &world, sink, self);
  for (guint i = 1; self->error == NULL && !self->is_cut_short && elector_world_step (&world, until); i++)
    self->is_cut_short =
        self->n_records > max_records || (i % EVENTS_BETWEEN_CHECKS == 0 && g_cancellable_is_cancelled (cancellable));
  if (self->error == NULL && world.error != NULL)
    self->error = g_strdup (world.error->message);
  self->end = self->error != NULL || self->is_cut_short ? world.time : until;
  pass_time (self, self->end);
  elector_counts_read (&self->counts, &self->state);
  elector_world_clear (&world);
  elector_state_clear (&self->state);
}

static gint64
get_quantity (const Measure *self, const char *id)
{
  gint64 value = 0;

  /* A cost that is unknown with and without the line shows no difference. */
  return elector_counts_get (&self->counts, elector_quantity_find (id), ELECTOR_ALL_PARTS, &value, NULL) ? value : 0;
}

static gint64
get_cost (const Measure *self, guint cost)
{
  return costs[cost].quantity != NULL ? get_quantity (self, costs[cost].quantity) : self->periods[cost].total;
}

/* One cost over all pairs of runs. */
typedef struct
{
  gint64 original; /* the sums */
  gint64 mutant;
  guint n_worse;
  guint n_better;
  gint64 excess; /* the largest difference, which the example shows */
  guint example;
  ElectorTime moment;
} Tally;

typedef struct
{
  ElectorTrialPair *pair;
  GPtrArray *runs; /* of ElectorScenario, with the mutant: those that were compared */
  Tally tallies[N_COSTS];
} Comparison;

static void
tally_add (Tally *self, gint64 original, gint64 mutant, guint index, ElectorTime moment)
{
  self->original += original;
  self->mutant += mutant;
  self->n_worse += mutant > original;
  self->n_better += mutant < original;
  if (mutant - original > self->excess)
    {
      self->excess = mutant - original;
      self->example = index;
      self->moment = moment;
    }
}

static gboolean
tally_is_worse (const Tally *self)
{
  return (double) self->mutant > MIN_RATIO * (double) self->original
         && (double) self->n_worse - self->n_better >= MIN_DEVIATIONS * sqrt (self->n_worse + self->n_better);
}

/* The generator chooses the faults while it runs the original. */
static ElectorScenario *
make_run (const ElectorPlan *plan, ElectorEffort *effort, guint index)
{
  g_autoptr (ElectorExecution) execution = elector_setups_boot (plan, plan->max_nodes, index, 0, effort);
  ElectorRng rng;

  elector_rng_seed (&rng, plan->seed, index);
  elector_faults_run_timed (execution, &rng);
  return elector_execution_has_ended (execution) ? NULL : elector_execution_make_scenario (execution, NULL, NULL);
}

static ElectorLineTrial *
report_error (const ElectorTrialPair *pair, ElectorScenario *scenario, const Measure *mutant)
{
  char *sentence = mutant->error_line > 0 ? g_strdup_printf (_ ("Line %u fails: %s"), mutant->error_line, mutant->error)
                                          : g_strdup (mutant->error);

  return elector_line_trial_new (ELECTOR_LINE_RESULT_ERROR,
                                 elector_line_trial_format_violation (pair, ELECTOR_CRITERION_NO_ERROR), sentence,
                                 g_strdup (_ ("The original has no error in the same run.")), scenario, mutant->end);
}

static ElectorLineTrial *
report_storm (const ElectorTrialPair *pair, ElectorScenario *scenario, const Measure *original, const Measure *mutant)
{
  g_autofree char *sent = elector_format_count ((guint64) get_quantity (mutant, "messages"));
  g_autofree char *usual = elector_format_count ((guint64) get_quantity (original, "messages"));
  g_autofree char *end = elector_format_seconds (mutant->end);
  g_autofree char *whole = elector_format_seconds (original->end);
  g_autoptr (ElectorScenario) shortened = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_end (&parts, mutant->end);
  shortened = elector_scenario_new (&parts);
  return elector_line_trial_new (
      ELECTOR_LINE_RESULT_DIFFERENCE, elector_line_trial_format_headline (pair, _ ("the nodes do far more work")),
      g_strdup_printf (_ ("Messages sent in one run: %s in the first %s. The original sends %s in all %s."), sent, end,
                       usual, whole),
      g_strdup (_ ("The run was stopped there.")), shortened, mutant->end);
}

/* Measures one pair of runs. Returns a finding if one run is enough to show it. */
static ElectorLineTrial *
compare_run (Comparison *self, ElectorScenario *with)
{
  const ElectorTrialPair *pair = self->pair;
  g_autoptr (ElectorScenario) without = elector_trial_carry_run (with, pair->mutant);
  g_auto (Measure) original = { 0 };
  g_auto (Measure) mutant = { 0 };

  measure_take (&original, with, MAX_RECORDS, pair->cancellable);
  if (original.error != NULL || original.is_cut_short)
    return NULL;
  measure_take (&mutant, without, STORM_FACTOR * original.n_records + STORM_MARGIN, pair->cancellable);
  if (g_cancellable_is_cancelled (pair->cancellable))
    return NULL;
  if (mutant.error != NULL)
    return report_error (pair, without, &mutant);
  if (mutant.is_cut_short)
    return report_storm (pair, without, &original, &mutant);
  for (guint i = 0; i < N_COSTS; i++)
    tally_add (&self->tallies[i], get_cost (&original, i), get_cost (&mutant, i), self->runs->len,
               mutant.periods[i].moment);
  g_ptr_array_add (self->runs, g_steal_pointer (&without));
  return NULL;
}

static char *
format_mean (guint cost, gint64 sum, guint n_runs)
{
  if (costs[cost].applies != NULL)
    return elector_localize_decimals (
        elector_format_duration ((sum / n_runs + ELECTOR_MSEC / 2) / ELECTOR_MSEC * ELECTOR_MSEC));
  return g_strdup_printf ("%.1f", (double) sum / n_runs);
}

static ElectorLineTrial *
report_cost (const Comparison *self, guint cost)
{
  const char *name =
      costs[cost].quantity != NULL ? elector_quantity_find (costs[cost].quantity)->name : costs[cost].name;
  const Tally *tally = &self->tallies[cost];
  guint n_runs = self->runs->len;
  ElectorScenario *example = self->runs->pdata[tally->example];
  g_autofree char *without = format_mean (cost, tally->mutant, n_runs);
  g_autofree char *with = format_mean (cost, tally->original, n_runs);
  /* Translators: the first %s is a quantity, like “Writes lost” */
  char *sentence =
      g_strdup_printf (_ ("%s, on average per run: %s, against %s in the original."), _ (name), without, with);
  char *note = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Measured in %u run of %u nodes with random faults. %s",
                                             "Measured in %u runs of %u nodes with random faults. %s", n_runs),
                                n_runs, elector_scenario_get_config (example)->n_nodes,
                                _ ("This is the run with the largest difference."));

  return elector_line_trial_new (ELECTOR_LINE_RESULT_DIFFERENCE,
                                 elector_line_trial_format_headline (self->pair, _ (costs[cost].effect)), sentence,
                                 note, example, tally->moment);
}

static void
report_progress (const ElectorTrialPair *pair)
{
  g_autofree char *text =
      g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "No new failure was found. Comparing costs: %u run",
                                    "No new failure was found. Comparing costs: %u runs", pair->n_compared),
                       pair->n_compared);

  if (pair->progress != NULL)
    pair->progress (text, -1, pair->user_data);
}

/* Where nodes count terms or rounds, few steps repeat, so Python runs most of them. Three nodes keep that quick. */
static void
init_plan (const ElectorTrialPair *pair, ElectorPlan *plan)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (pair->original)->protocol;

  elector_trial_init_plan (pair, pair->original, plan);
  plan->varies_ids = FALSE;
  plan->short_percent = 0; /* They would end when the original is calm, which the mutant need not be. */
  if (protocol->is_endless || elector_protocol_knows (protocol, ELECTOR_PROPERTY_TERM_LEADER))
    plan->max_nodes = plan->min_nodes;
}

ElectorLineTrial *
elector_trial_compare_costs (ElectorTrialPair *self)
{
  g_autoptr (GPtrArray) runs = g_ptr_array_new_with_free_func (g_object_unref);
  Comparison comparison = { .pair = self, .runs = runs };
  g_auto (ElectorEffort) effort = { 0 };
  ElectorLineTrial *finding = NULL;
  ElectorPlan plan;

  init_plan (self, &plan);
  elector_effort_init (&effort, plan.config.protocol, 0, self->cancellable);
  for (guint i = 0; i < N_RUNS && effort.spent.n_new_steps < MAX_NEW_STEPS && finding == NULL; i++)
    {
      g_autoptr (ElectorScenario) run = elector_effort_is_over (&effort) ? NULL : make_run (&plan, &effort, i);

      if (run == NULL)
        continue;
      finding = compare_run (&comparison, run);
      self->n_compared = runs->len;
      report_progress (self);
    }
  for (guint i = 0; i < N_COSTS && finding == NULL && !elector_effort_is_over (&effort); i++)
    if (tally_is_worse (&comparison.tallies[i]))
      finding = report_cost (&comparison, i);
  return finding;
}
