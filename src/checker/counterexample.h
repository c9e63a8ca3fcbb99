/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A counterexample for readers: a sentence and a picture for each step that its verdict counts. Steps are numbered
 * from 1, and 0 is the start. */

#pragma once

#include "checker/verdicts.h"
#include "run/elector-run.h"
#include "trace/focus.h"

typedef struct
{
  ElectorSearchVerdict verdict;
  ElectorRun *run;
  ElectorTrace *trace; /* of the run */
  ElectorTime begin;   /* of step 0 */

  /* The picture of the selected step. */
  guint position;
  ElectorState state; /* with only those messages in flight that the picture shows */
  ElectorFocus focus;
  char *violation; /* in words; NULL before the last step */
} ElectorCounterexample;

/* Returns NULL unless the search is known to have one. Its last step is selected. */
ElectorCounterexample *elector_counterexample_new (const ElectorSearch *search);
/* Returns NULL unless the explorer has found one. */
ElectorCounterexample *elector_counterexample_new_found (ElectorExplorer *explorer);
void elector_counterexample_free (ElectorCounterexample *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorCounterexample, elector_counterexample_free)

ElectorTime elector_counterexample_get_time (const ElectorCounterexample *self, guint step);
char *elector_counterexample_format_step (const ElectorCounterexample *self, guint step);
void elector_counterexample_select (ElectorCounterexample *self, guint step);
