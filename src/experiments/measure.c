/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/claims.h"

#include "protocols/registry.h"
#include "run/elector-run.h"

/* So many runs are enough where chance does little. */
#define N_SEEDS 11

/* What is done to five nodes. */
static const char *const flapping[] = {
  "10s crash 5", "11.5s recover 5", "13s crash 5", "14.5s recover 5", "16s crash 5", "17.5s recover 5",
  "19s crash 5", "20.5s recover 5", "22s crash 5", "23.5s recover 5", "25s crash 5", "26.5s recover 5",
  "28s crash 5", "29.5s recover 5", "31s crash 5", "32.5s recover 5", "34s crash 5", "35.5s recover 5",
  "37s crash 5", "38.5s recover 5", NULL
};
static const char *const cut[] = { "10s partition 1,2|3,4,5", NULL };
static const char *const rough[] = { "0s loss 33.3333%", NULL };
static const char *const few[] = { "0s crash 3", "0s crash 4", "0s crash 5", NULL };

/* Plays a script from second 0 to until. Reads what had been counted by second since, and what was counted after. */
static void
play (const ElectorProtocol *protocol, guint64 seed, const char *const *script, guint since, guint until,
      ElectorCounts *before, ElectorCounts *after)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, protocol, ELECTOR_MEASURE_N_NODES);
  parts.seed = seed;
  for (guint i = 0; script[i] != NULL; i++)
    elector_scenario_parts_add_fault (&parts, script[i], NULL); /* cannot fail: it is right */
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  elector_run_advance (run, since * ELECTOR_SEC);
  elector_counts_read (before, elector_trace_get_end (elector_run_get_trace (run)));
  elector_run_advance (run, until * ELECTOR_SEC);
  elector_counts_read (after, elector_trace_get_end (elector_run_get_trace (run)));
  elector_counts_subtract (after, before);
}

static void
add_to_tally (ElectorTally *self, const ElectorCounts *counts, gboolean split)
{
  self->split += split;
  self->clashes += counts->breaks[ELECTOR_PROPERTY_TERM_LEADER] > 0;
  self->elected += counts->leader_changes > 0;
}

static void
measure (ElectorMeasurement *self)
{
  ElectorCounts before, after;

  for (guint i = 1; i <= ELECTOR_MEASURE_N_RUNS; i++)
    {
      play (self->protocol, i, cut, 10, 15, &before, &after);
      self->wins[before.winner]++;
      add_to_tally (&self->cut, &after, after.leaders > 1);
      play (self->protocol, i, rough, 0, 20, &before, &after);
      add_to_tally (&self->rough, &after, after.breaks[ELECTOR_PROPERTY_SINGLE_LEADER] > 0);
    }
  for (guint i = 1; i <= N_SEEDS; i++)
    {
      play (self->protocol, i, flapping, 10, 40, &before, &after);
      self->flapping_elections += (guint) after.elections;
      self->flapping_changes += (guint) after.leader_changes;
    }
  self->flapping_elections /= N_SEEDS;
  self->flapping_changes /= N_SEEDS;
  play (self->protocol, 1, few, 0, 10, &before, &after);
  self->leads_few = after.leaders > 0;
}

/* Measures the first n algorithms, with standard parameters and the standard network. Takes some seconds: not for the
 * main thread. If it is canceled, something is missing. */
ElectorMeasurements *
elector_measurements_new (guint n, GCancellable *cancellable)
{
  ElectorMeasurements *self = g_new0 (ElectorMeasurements, 1);
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_preset ("messages");

  self->n_items = n;
  self->items = g_new0 (ElectorMeasurement, n);
  for (guint i = 0; i < n && !g_cancellable_is_cancelled (cancellable); i++)
    {
      self->items[i].protocol = elector_registry_get_protocol (i);
      measure (&self->items[i]);
    }
  experiment->n_runs = N_SEEDS;
  elector_experiment_set_protocols (experiment, (1u << n) - 1, NULL); /* cannot fail: it leaves the others out */
  self->elections = elector_results_new (experiment, 1, 1, NULL);
  elector_results_run (self->elections, 1, cancellable);
  return self;
}

void
elector_measurements_free (ElectorMeasurements *self)
{
  elector_results_unref (self->elections);
  g_free (self->items);
  g_free (self);
}
