/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The two stages of a trial. Each compares the original with the mutant. */

#pragma once

#include "mutation/line-trial.h"
#include "search/plan.h"

typedef struct
{
  ElectorScenario *original; /* the caller's run with each of the two programs */
  ElectorScenario *mutant;
  guint line;         /* that was left out; 0 if the mutant is the user's edited text */
  const char *option; /* that both programs have in addition to the caller's, or NULL */
  GCancellable *cancellable;
  ElectorTrialProgress progress; /* may be NULL */
  gpointer user_data;

  /* The work of the stages that have found nothing. */
  char *searched; /* translated: "the given run, 120 systematic runs" */
  guint32 shared; /* the criteria that both programs violate */
  guint n_compared;
  const char *doubt; /* a translated sentence that says why the trial is undecided, or NULL */
} ElectorTrialPair;

/* These return NULL if they find nothing. The trial that they return has no lines and no script yet. */
ElectorLineTrial *elector_trial_find_failure (ElectorTrialPair *self);
ElectorLineTrial *elector_trial_compare_costs (ElectorTrialPair *self);

/* Plans the default search for the original's guarantees in program, which is one of the pair's two scenarios. */
void elector_trial_init_plan (const ElectorTrialPair *self, ElectorScenario *program, ElectorPlan *plan);

/* Returns run with the algorithm and the parameters of program. */
ElectorScenario *elector_trial_carry_run (ElectorScenario *run, ElectorScenario *program);

/* Takes the texts, and a reference to the scenario. */
ElectorLineTrial *elector_line_trial_new (ElectorLineResult result, char *headline, char *sentence, char *note,
                                          ElectorScenario *scenario, ElectorTime time);
ElectorLineTrial *elector_line_trial_new_without_finding (const ElectorTrialPair *pair);
char *elector_line_trial_format_headline (const ElectorTrialPair *pair, const char *effect);
char *elector_line_trial_format_violation (const ElectorTrialPair *pair, guint criterion);
