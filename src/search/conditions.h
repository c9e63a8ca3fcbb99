/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Find Bugs: searches a user's program under conditions from mild to harsh (data/bugs.conditions).
 *
 * A program fails only under the conditions that its tolerance claims, but the safety of its votes and logs is required
 * under all. Without a declaration, all conditions count, and the checks of search/leader-checks.h only warn. All texts
 * are translated plain text, and may quote the program. */

#pragma once

#include "search/guarantees.h"

#define ELECTOR_BUG_ROWS 5

/* A later one takes precedence. */
typedef enum
{
  ELECTOR_BUGS_NOT_TRIED,
  ELECTOR_BUGS_RUNNING,
  ELECTOR_BUGS_NOTHING_FOUND,
  ELECTOR_BUGS_PARTIAL, /* Nothing was found, but two leaders were not looked for, or a variable has the wrong name. */
  ELECTOR_BUGS_SHARED,  /* The built-in algorithm that BASED_ON names fails in the same way. */
  ELECTOR_BUGS_UNCLAIMED, /* The program does not claim to tolerate the condition. */
  ELECTOR_BUGS_UNDECIDED,
  ELECTOR_BUGS_WARNING, /* Some designs do this on purpose. */
  ELECTOR_BUGS_VIOLATED,
} ElectorBugStatus;

/* The searches that a condition can have, in their order. */
typedef enum
{
  ELECTOR_BUG_SEARCH_GUARANTEES,
  ELECTOR_BUG_SEARCH_WARNINGS, /* for those of search/warnings.h */
  ELECTOR_BUG_SEARCH_LEADERS,  /* for what search/leader-checks.h has beyond the guarantees */
  ELECTOR_BUG_SEARCH_MINORITY, /* for the minority without a leader that the first search has excused */
} ElectorBugSearch;

/* Immutable, and kept with g_atomic_rc_box_acquire(). */
typedef struct
{
  guint condition; /* the mildest one that has its run */
  guint found_in;  /* the condition whose search has found it */
  ElectorBugSearch search;
  ElectorBugStatus status;    /* SHARED, UNCLAIMED, WARNING or VIOLATED; PARTIAL for a note */
  gboolean offers_partitions; /* The program would not have this finding if it declared "partitions". */
  const char *kind;           /* the id of a criterion, or of a warning; elector-cli(1) lists them */
  char *headline;             /* one short sentence */
  char *text;                 /* what went wrong */
  char *remark;               /* the broken rule, or how to read the finding; or NULL */
  ElectorFailure failure;     /* Its scenario is shrunk, and borrows the plan's protocol. */
  ElectorAccount *account;    /* or NULL */
} ElectorBugFinding;

typedef struct
{
  struct
  {
    const char *id;
    const char *name;
    ElectorBugStatus status;
    gboolean is_required; /* The program can fail here: it claims the condition, or reports votes or a log. */
    char *work;           /* what was tried, or why it is undecided; or NULL */
    const char *gap;      /* a few words on what a PARTIAL row has not checked */
  } rows[ELECTOR_BUG_ROWS];
  GPtrArray *findings;    /* of ElectorBugFinding */
  char *advice;           /* the attributes that Elector has ignored because of their names, or NULL */
  gboolean is_misnamed;   /* A check was left out for that reason, so the search cannot pass. */
  gboolean is_unfinished; /* The search was stopped, or was asked to leave conditions out. */
  char *notes;            /* what was checked, a paragraph on each line; NULL until the end */
  char *unchecked;        /* likewise, what was not */
} ElectorBugReport;

/* The run of a finding, as a test for other versions of the program. The search itself replays it, so the two cannot
 * disagree. Its verdict replaces the outlook, which would say that a cluster with one stranded node works. */
typedef struct
{
  ElectorScenario *run; /* owned; NULL if there is no test */
  guint condition;
  guint found_in;
  ElectorBugSearch search;
  guint criterion;
  ElectorBugStatus status;
} ElectorBugTest;

typedef enum
{
  ELECTOR_RETEST_UNDECIDED, /* The run has exceeded a limit, or its criterion is not checked for this version. */
  ELECTOR_RETEST_STILL_FAILS,
  ELECTOR_RETEST_FAILS_DIFFERENTLY,
  ELECTOR_RETEST_PASSES,
} ElectorRetest;

/* Called on the search's thread, often. fraction is that of the running row. */
typedef void (*ElectorBugProgress) (const ElectorBugReport *report, double fraction, gpointer user_data);

/* Plans what plain "fuzz" does, for a program that no other thread uses. */
void elector_plan_init_for_bugs (ElectorPlan *self, const ElectorProtocol *program);

/* Searches the first n_rows conditions. Blocks until the first violation, or the end of the effort. progress may be
 * NULL. So may first, a test that is tried before all else; if it fails, only the milder conditions are searched. */
ElectorBugReport *elector_find_bugs (const ElectorPlan *plan, guint n_rows, const ElectorBugTest *first,
                                     ElectorEffort *effort, ElectorBugProgress progress, gpointer user_data);

/* program is a copy of the finding's program that outlives the test. */
void elector_bug_test_init (ElectorBugTest *self, const ElectorBugFinding *finding, const ElectorProtocol *program);

/* Repeats the run with the plan's program, until one settling time past its end. If it fails, the finding is added to
 * report. */
ElectorRetest elector_bug_test_run (const ElectorBugTest *self, const ElectorPlan *plan, ElectorEffort *effort,
                                    ElectorBugReport *report);

/* Completes the result of a search for the plan's guarantees. The report has the first failure of that result, without
 * an account, and all findings that are no failures. If the result has no failure, the report may have one from its own
 * runs. Its notes only say how far single-leader was checked, or are "". */
ElectorBugReport *elector_find_warnings (const ElectorPlan *plan, const ElectorFuzzResult *result,
                                         ElectorEffort *effort);

/* Returns a report with only the first failure of a search that is still running, or NULL if describing that failure
 * takes a search of its own. elector_find_warnings() later gives the same verdict. */
ElectorBugReport *elector_bug_report_new_for_failure (const ElectorPlan *plan, const ElectorFailure *failure);

/* Returns the first of the worst findings, or NULL. Split brain is worse than a minority without a leader. */
const ElectorBugFinding *elector_bug_report_find_worst (const ElectorBugReport *self);

/* Returns one or two short sentences that name the worst finding. */
char *elector_bug_report_format_verdict (const ElectorBugReport *self);

/* A new report has tried nothing. */
ElectorBugReport *elector_bug_report_new (void);
ElectorBugReport *elector_bug_report_copy (const ElectorBugReport *other);
void elector_bug_report_free (ElectorBugReport *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorBugReport, elector_bug_report_free)
