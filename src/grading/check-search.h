/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The search for a run that violates one check, and what it means if there is none. */

#pragma once

#include "grading/check.h"
#include "grading/grade.h"

typedef struct
{
  const ElectorCheck *check; /* Borrowed. */
  ElectorFuzzResult *result; /* Of the schedules, or of the model checker. */
  ElectorFuzzResult *walks;  /* The check's own, or those that stand in for an incomplete query; or NULL. */
  const char *hint;          /* Untranslated. NULL unless one fits the failure. */
} ElectorCheckSearch;

/* Plans the schedules and the query of a check. */
void elector_check_init_plan (const ElectorCheck *check, ElectorPlan *plan, const ElectorProtocol *protocol,
                              guint64 seed, guint percent);

/* percent scales the work. */
void elector_check_search_run (ElectorCheckSearch *self, const ElectorCheck *check, const ElectorProtocol *protocol,
                               guint64 seed, guint percent, ElectorEffort *effort);
void elector_check_search_clear (ElectorCheckSearch *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorCheckSearch, elector_check_search_clear)

/* Returns NULL if it has found nothing. */
const ElectorFailure *elector_check_search_get_failure (const ElectorCheckSearch *self);

gboolean elector_check_search_is_cut_short (const ElectorCheckSearch *self);

/* Sets the outcome and the work of a search without a failure. If it is undecided, it also sets the reason, unless the
 * search was cut short. */
void elector_check_search_describe (const ElectorCheckSearch *self, ElectorCheckResult *result);
