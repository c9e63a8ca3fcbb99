/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What people say when they compare the bully algorithm and Raft, claim by claim: what measuring it gives, what that
 * makes of the claim, and the run that shows it. */

#pragma once

#include "experiments/results.h"
#include "trace/elector-trace.h"
#include "trace/quantity.h"

#define ELECTOR_MEASURE_N_RUNS 100 /* with as many seeds */
#define ELECTOR_MEASURE_N_NODES 5

/* Counts violations of stability, as the monitor defines it: healthy leaders that were deposed. */
#define ELECTOR_CLAIM_DEPOSED "deposed"

typedef enum
{
  ELECTOR_CLAIM_UNKNOWN, /* not measured, or not to be measured */
  ELECTOR_CLAIM_TRUE,
  ELECTOR_CLAIM_PARTLY,
  ELECTOR_CLAIM_FALSE,
  ELECTOR_N_CLAIM_VERDICTS
} ElectorClaimVerdict;

/* A claim's script with the seeds 1 to ELECTOR_MEASURE_N_RUNS. The run on the stage is one of them. */
typedef struct
{
  gint64 min;    /* of the claim's score */
  gint64 max;
  guint nonzero; /* runs whose score is not 0 */
  guint split;   /* runs in which two nodes led at once after the claim began to count */
  guint clashes; /* runs in which two nodes led the same term */
} ElectorTally;

typedef struct
{
  const ElectorProtocol *protocol;
  guint wins[ELECTOR_MEASURE_N_NODES + 1]; /* of node i, in the claim "predictable"; [0]: nobody in time */
  ElectorTally flapping;                   /* "ping-pong" */
  ElectorTally rough;                      /* "robust" */
  ElectorTally cut;                        /* "partitions" */
  ElectorTally few;                        /* "few" */
} ElectorMeasurement;

typedef struct
{
  ElectorMeasurement *items; /* in the order of the registry: bully, Raft, … */
  guint n_items;
  ElectorResults *elections; /* their messages, by the number of nodes */
} ElectorMeasurements;

ElectorMeasurements *elector_measurements_new (guint n, GCancellable *cancellable);
void elector_measurements_free (ElectorMeasurements *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorMeasurements, elector_measurements_free)

/* Adds sentences to verdict, in short, and to measured, in detail; both are empty. */
typedef ElectorClaimVerdict (*ElectorClaimJudge) (const ElectorMeasurements *measurements, GString *verdict,
                                                  GString *measured);

typedef struct
{
  const char *id;
  const char *group; /* for or against which algorithm it speaks; marked for translation */
  const char *text;  /* the claim; marked for translation */
  const char *name;  /* on its button; marked for translation. NULL: only the menu has it */
  guint subject;     /* the algorithm that a claim with a name is about, by its place in the registry */
  gboolean is_drawback;
  ElectorClaimJudge judge;
  const char *partly; /* which part is true, if the judge can say ELECTOR_CLAIM_PARTLY; marked for translation */
  gboolean has_chart; /* the curves belong to it */

  /* The run that shows it, the question that it answers, and the answer: a sentence with the numbers of bully and Raft,
   * for one and for any other number of the first, and one that says why. All texts are marked for translation. */
  const char *question;
  const char *quantity; /* that counts, or ELECTOR_CLAIM_DEPOSED; NULL: the run only illustrates the answer */
  gint64 (*inspect) (const ElectorProtocol *protocol); /* counts without a run, or returns -1; may be NULL */
  const char *score[2];
  const char *unit[2];  /* what the number on a stage counts: for one, and for any other number */
  const char *reason;
  ElectorTime since;    /* from then on it is counted */
  gboolean shows_logs;
  gboolean short_timers; /* all have bully's default timers, instead of Raft's */
  guint n_nodes;
  guint64 seed;
  ElectorTime until;
  const char *faults[8]; /* "2s crash 5" */
} ElectorShowdownClaim;

const ElectorShowdownClaim *elector_showdown_claims_get (guint *n_claims);
const ElectorShowdownClaim *elector_showdown_claims_find (const char *id);
ElectorScenario *elector_showdown_claim_write_script (const ElectorShowdownClaim *self);
gint64 elector_showdown_claim_count (const ElectorShowdownClaim *self, ElectorTrace *trace, const ElectorState *state);
gint64 elector_showdown_claim_play (const ElectorShowdownClaim *self, const ElectorProtocol *protocol, guint64 seed,
                                    ElectorCounts *counts);
const char *elector_showdown_claim_get_count_name (const ElectorShowdownClaim *self, gint64 count,
                                                   const ElectorState *state);
char *elector_showdown_claim_format_count (const ElectorShowdownClaim *self, gint64 count);
char *elector_showdown_claim_format_score (const ElectorShowdownClaim *self, gint64 bully, gint64 raft);
