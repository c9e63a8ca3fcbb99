/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The search for failures. It goes through the stages of a plan, and shrinks one run for each violated criterion.
 *
 * Its result depends only on the plan: not on the machine, its load, or the number of threads. The n-th timed run
 * and the n-th archive depend only on the seed and on n, and the threads' results are combined after each round. */

#pragma once

#include "run/elector-branches.h"
#include "search/execution.h"

typedef enum
{
  ELECTOR_FUZZ_NOTHING_FOUND, /* All planned work was done. */
  ELECTOR_FUZZ_VIOLATED,
  ELECTOR_FUZZ_UNDECIDED, /* Nothing was found, but the work was not finished, or a demanded criterion was not
                             exercised. */
} ElectorFuzzOutcome;

typedef struct
{
  guint criterion;
  ElectorExecutionStatus status;
  ElectorFuzzStage stage;    /* that found it */
  char *reason;              /* a translated sentence */
  ElectorScenario *scenario; /* It violates the criterion, and borrows the plan's protocol. */
  ElectorTime time;          /* of the violation */
  guint n_faults_found;      /* before shrinking */
} ElectorFailure;

/* A search of the model checker that has found nothing. */
typedef struct
{
  guint32 properties;
  char *bounds; /* translated */
  guint64 n_states;
  gboolean is_complete;
  gboolean is_finished;      /* It has not run out of steps or memory, though it may have left out messages. */
  gboolean has_merged_ticks; /* It has left out the runs in which something happens between two silent ticks. */
} ElectorQueryReport;

typedef struct
{
  ElectorFuzzOutcome outcome;
  GPtrArray *failures; /* of ElectorFailure, in the order in which they were found */
  GArray *queries;     /* of ElectorQueryReport */
  GPtrArray *missed;   /* of char *, ending with NULL: the given or listed faults that did not strike in some run */
  char *refusal;       /* why the model checker could not run a query, or NULL */
  char *limit;         /* how a run has exceeded a limit of Elector, or NULL */

  ElectorFuzzStage stage;                /* the last one that has begun */
  guint64 n_runs[ELECTOR_N_FUZZ_STAGES]; /* for the model checker: searches */
  guint64 n_events;
  double fraction;           /* of the planned random runs that are done */
  guint n_late_runs;         /* They have missed a deadline by chance, which is no failure. */
  guint32 unexercised;       /* the criteria that no run could have violated, like commit-majority without a commit */
  gboolean is_reduced;       /* The runs were fewer or shorter than planned, because of their cost. */
  gboolean has_hidden_write; /* as in ElectorEffort */
  gboolean has_excused_minority; /* In some run, a minority of a program without a declaration had no leader. */
  gboolean is_cut_short;         /* by cancellation, or by the limit on CPU time */
} ElectorFuzzResult;

/* Called on the search's thread with the result so far. */
typedef void (*ElectorFuzzProgress) (const ElectorFuzzResult *result, gpointer user_data);

/* Blocks until the search has ended. progress may be NULL. */
ElectorFuzzResult *elector_fuzz (const ElectorPlan *plan, ElectorEffort *effort, ElectorFuzzProgress progress,
                                 gpointer user_data);

/* Adds a copy of a failure that another search has found. */
void elector_fuzz_result_add_failure (ElectorFuzzResult *self, const ElectorFailure *failure);

/* Returns the faults that lead to a failure. They lack the "hold on" with which Elector itself ends a flood. */
const ElectorFault *elector_failure_get_faults (const ElectorFailure *self, guint *n_faults);

void elector_fuzz_result_free (ElectorFuzzResult *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorFuzzResult, elector_fuzz_result_free)

/* "nothing-found", "violated" or "undecided". */
const char *elector_fuzz_outcome_to_id (ElectorFuzzOutcome outcome);

/* Whether the search has covered every run within its bounds. */
gboolean elector_query_report_is_exhaustive (const ElectorQueryReport *self);

/* These return translated text: "120 schedules, 2,000 timed runs and 60,000 random walks", and a sentence each. */
char *elector_fuzz_result_format_work (const ElectorFuzzResult *self);
char *elector_fuzz_result_format_outcome (const ElectorFuzzResult *self, const ElectorPlan *plan);
char *elector_fuzz_result_format_verdict (const ElectorFuzzResult *self, const ElectorPlan *plan);

/* Returns the verdict for a reader who has just read a summary, so that it does not begin with "Nothing found". */
char *elector_fuzz_result_format_details (const ElectorFuzzResult *self, const ElectorPlan *plan);

void elector_fuzz_result_append_missed (const ElectorFuzzResult *self, GString *text);
char *elector_query_report_format (const ElectorQueryReport *self);

/* Adds the number of nodes to the reason why a simulated run fails. */
char *elector_failure_format_reason (const char *reason, guint n_nodes);

/* Returns the bounds of the model checker's searches, translated. */
char *elector_fuzz_result_format_bounds (const ElectorFuzzResult *self);

/* Returns "term-leader, term-vote" for criteria below ELECTOR_CRITERION_CUSTOM. */
char *elector_criteria_format (guint32 criteria);

/* Returns a translated clause like "a term has two leaders", for a criterion below ELECTOR_CRITERION_CUSTOM. */
const char *elector_criterion_describe_violation (guint criterion);

/* Returns the notice of a file that was just read, or NULL: its own, or that a run which a search found with an earlier
 * model no longer shows its violation. */
char *elector_found_run_format_notice (ElectorBranches *branches);
