/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the search of conditions.c shares with its report in bug-report.c. */

#pragma once

#include "search/conditions.h"
#include "search/warnings.h"

/* A group of data/bugs.conditions. Its texts are not translated yet. */
typedef struct
{
  const char *id;
  const char *name;
  ElectorTolerance tolerance;
  guint32 schedules; /* 0: the plan stays whole */
  guint percent;
  guint n_timed_runs;
  guint n_read_runs;
  gboolean warns;
  const char *passed;
  const char *finding;
} ElectorBugCondition;

const ElectorBugCondition *elector_bug_condition_get (guint index);

/* The cluster at the moment of a violation. */
typedef struct
{
  guint n_leaders;
  gboolean is_minority; /* Fewer than a majority of the nodes are up. */
} ElectorBugEnding;

/* Fills in the kind, the headline, the text and the remark from the other members. endless is the name of the message
 * that has not ended, for a finding of that kind. */
void elector_bug_finding_describe (ElectorBugFinding *self, ElectorBugEnding ending, const char *endless);

/* What a search has covered. */
typedef struct
{
  guint32 untested;    /* the criteria that no run could have violated */
  gboolean has_warned; /* It has looked for the warnings of search/warnings.h. */
  gboolean has_hidden_write;
} ElectorBugCoverage;

/* Fills in the notes, and what was not checked. */
void elector_bug_report_describe (ElectorBugReport *self, const ElectorPlan *plan, ElectorBugCoverage coverage);

/* Returns a sentence on how far single-leader was checked, or "". */
const char *elector_plan_describe_single_leader (const ElectorPlan *self, gboolean has_warned);
