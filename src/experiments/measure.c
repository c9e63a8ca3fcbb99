/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/claims.h"

#include "protocols/registry.h"

/* So many runs are enough where chance does little. */
#define N_SEEDS 11

static void
tally (ElectorTally *self, const ElectorShowdownClaim *claim, const ElectorProtocol *protocol,
       GCancellable *cancellable)
{
  for (guint seed = 1; seed <= ELECTOR_MEASURE_N_RUNS && !g_cancellable_is_cancelled (cancellable); seed++)
    {
      ElectorCounts counts;
      gint64 score = elector_showdown_claim_play (claim, protocol, seed, &counts);

      self->min = seed == 1 ? score : MIN (self->min, score);
      self->max = MAX (self->max, score);
      self->nonzero += score > 0;
      self->split += counts.breaks[ELECTOR_PROPERTY_SINGLE_LEADER] > 0;
      self->clashes += counts.breaks[ELECTOR_PROPERTY_TERM_LEADER] > 0;
    }
}

static void
measure (ElectorMeasurement *self, GCancellable *cancellable)
{
  const ElectorShowdownClaim *predictable = elector_showdown_claims_find ("predictable");

  for (guint seed = 1; seed <= ELECTOR_MEASURE_N_RUNS; seed++)
    {
      gint64 winner = elector_showdown_claim_play (predictable, self->protocol, seed, NULL);

      self->wins[MAX (winner, ELECTOR_NO_NODE)]++;
    }
  tally (&self->flapping, elector_showdown_claims_find ("ping-pong"), self->protocol, cancellable);
  tally (&self->rough, elector_showdown_claims_find ("robust"), self->protocol, cancellable);
  tally (&self->lossy, elector_showdown_claims_get_loss (), self->protocol, cancellable);
  tally (&self->cut, elector_showdown_claims_find ("partitions"), self->protocol, cancellable);
  tally (&self->few, elector_showdown_claims_find ("few"), self->protocol, cancellable);
}

/* Measures the first n algorithms, on the scripts of the claims. Takes some seconds: not for the main
 * thread. If it is canceled, something is missing. */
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
      measure (&self->items[i], cancellable);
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
