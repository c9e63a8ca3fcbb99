/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Runs the model checker with a budget of work, so that it ends at the same state on every machine. */

#pragma once

#include "search/effort.h"
#include "search/plan.h"

/* An algorithm as the model checker sees it. Its steps are counted, and BASED_ON does not narrow the search. */
typedef struct ElectorQueryRun ElectorQueryRun;

/* Makes the search of a query. The caller may change it before it runs. */
void elector_query_init_search (const ElectorQuery *self, const ElectorConfig *config, ElectorSearch *search);

/* Runs a search on one thread. It stops with ELECTOR_OUTCOME_CANCELLED when its budget is spent, or effort is over.
 * Returns NULL if the model checker refuses the search. */
ElectorQueryRun *elector_query_run_new (const ElectorSearch *search, ElectorEffort *effort, GError **error);
void elector_query_run_free (ElectorQueryRun *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorQueryRun, elector_query_run_free)

ElectorOutcome elector_query_run_get_outcome (const ElectorQueryRun *self);

/* Borrowed. */
ElectorExplorer *elector_query_run_get_explorer (const ElectorQueryRun *self);

/* Says what a search has found, translated. */
char *elector_query_format_finding (ElectorExplorer *explorer);

/* Returns the counterexample with the caller's own protocol, or NULL. */
ElectorScenario *elector_query_run_make_scenario (const ElectorQueryRun *self);
