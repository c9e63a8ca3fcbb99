/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What people say when they compare the bully algorithm and Raft, claim by claim: what measuring it gives, what that
 * makes of the claim, and the run that shows it. */

#pragma once

#include "experiments/results.h"
#include "trace/elector-trace.h"
#include "trace/quantity.h"

#define ELECTOR_MEASURE_N_RUNS 100 /* with as many seeds */
#define ELECTOR_MEASURE_N_NODES 5
#define ELECTOR_CLAIM_MAX_NODES 10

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
  gint64 min;    /* of the claim's score; -1 if that is unknown in some run */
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
  ElectorTally lossy;                      /* elector_showdown_claims_get_loss() */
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

/* The evidence on which a claim ends. */
typedef enum
{
  ELECTOR_ENDING_MESSAGES, /* an arrow for each message of the score */
  ELECTOR_ENDING_WINS,     /* how often each node wins, over all seeds */
  ELECTOR_ENDING_TAKEOVER, /* how often each node was elected, and what followed the last recovery */
  ELECTOR_ENDING_WRITES,   /* the writes that each node has kept or lost */
  ELECTOR_ENDING_VOTES,    /* the votes and announcements */

  /* These take the place of the run. */
  ELECTOR_ENDING_CODE, /* a node's variables and code */
  ELECTOR_ENDING_DISK, /* its persistent variables */
  ELECTOR_ENDING_SYSTEMS,
} ElectorClaimEnding;

typedef struct
{
  const char *scenario; /* its id in the library; NULL ends a list */
  const char *name;
  const char *purpose; /* marked for translation, like the next */
  const char *algorithm;
} ElectorClaimSystem;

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
  const char *quantity; /* that counts, or ELECTOR_CLAIM_DEPOSED; NULL: the run is not shown */
  gint64 (*inspect) (const ElectorProtocol *protocol); /* the score if no single run has it, or -1; may be NULL */
  gboolean more_is_better;
  const char *score[2];
  const char *unit[2];  /* what the number on a stage counts: for one, and for any other number */
  const char *reason;
  ElectorTime since;    /* from then on it is counted */
  ElectorTime start;    /* where playback begins */
  ElectorClaimEnding ending;
  ElectorTime evidence_since; /* if that is later than since */
  const ElectorClaimSystem *systems;
  gboolean short_timers; /* all have bully's default timers, instead of Raft's */
  guint n_nodes;
  guint64 seed;
  ElectorTime until;
  const char *faults[8]; /* "2s crash 5" */
} ElectorShowdownClaim;

const ElectorShowdownClaim *elector_showdown_claims_get (guint *n_claims);
const ElectorShowdownClaim *elector_showdown_claims_find (const char *id);
const ElectorShowdownClaim *elector_showdown_claims_get_loss (void);
GStrv elector_showdown_list_code (const ElectorProtocol *protocol);
ElectorTime elector_showdown_claim_get_election_end (const ElectorShowdownClaim *self, const ElectorState *state);
ElectorScenario *elector_showdown_claim_write_script (const ElectorShowdownClaim *self);
gint64 elector_showdown_claim_count (const ElectorShowdownClaim *self, ElectorTrace *trace, const ElectorState *state);
gint64 elector_showdown_claim_play (const ElectorShowdownClaim *self, const ElectorProtocol *protocol, guint64 seed,
                                    ElectorCounts *counts);
gboolean elector_showdown_claim_is_comparable (const ElectorShowdownClaim *self, const ElectorState *state);
const char *elector_showdown_claim_get_count_name (const ElectorShowdownClaim *self, gint64 count,
                                                   const ElectorState *state);
char *elector_showdown_claim_format_count (const ElectorShowdownClaim *self, gint64 count);
char *elector_showdown_claim_format_score (const ElectorShowdownClaim *self, gint64 bully, gint64 raft);
