/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Find Bugs: searches a user's program under conditions from mild to harsh (data/bugs.conditions).
 *
 * What the program assumes is unknown, so the report says under which condition it fails, and leaves it to the user
 * whether that is a bug. All texts are translated plain text, and may quote the program. */

#pragma once

#include "search/guarantees.h"

#define ELECTOR_BUG_ROWS 4

/* A later one takes precedence. */
typedef enum
{
  ELECTOR_BUGS_NOT_TRIED,
  ELECTOR_BUGS_RUNNING,
  ELECTOR_BUGS_NOTHING_FOUND,
  ELECTOR_BUGS_SHARED, /* The built-in algorithm that BASED_ON names fails in the same way. */
  ELECTOR_BUGS_UNDECIDED,
  ELECTOR_BUGS_WARNING, /* Some designs do this on purpose. */
  ELECTOR_BUGS_VIOLATED,
} ElectorBugStatus;

/* Immutable, and kept with g_atomic_rc_box_acquire(). */
typedef struct
{
  guint condition;
  ElectorBugStatus status; /* SHARED, WARNING or VIOLATED */
  const char *kind;        /* "two-leaders", "endless-messages", or the id of a criterion */
  char *text;              /* what went wrong */
  char *remark;            /* the broken rule, or how to read the finding; or NULL */
  ElectorFailure failure;  /* Its scenario is shrunk, and borrows the plan's protocol. */
  ElectorAccount *account; /* or NULL */
} ElectorBugFinding;

typedef struct
{
  struct
  {
    const char *id;
    const char *name;
    ElectorBugStatus status;
    char *work; /* what was tried, or why it is undecided; or NULL */
  } rows[ELECTOR_BUG_ROWS];
  GPtrArray *findings; /* of ElectorBugFinding; a violation is the last */
  char *notes;         /* what was checked and what was not, a paragraph on each line; NULL until the end */
} ElectorBugReport;

/* Called on the search's thread, often. fraction is that of the running row. */
typedef void (*ElectorBugProgress) (const ElectorBugReport *report, double fraction, gpointer user_data);

/* Plans what plain "fuzz" does, for a program that no other thread uses. */
void elector_plan_init_for_bugs (ElectorPlan *self, const ElectorProtocol *program);

/* Blocks until the first violation, the last condition, or the end of the effort. progress may be NULL. */
ElectorBugReport *elector_find_bugs (const ElectorPlan *plan, ElectorEffort *effort, ElectorBugProgress progress,
                                     gpointer user_data);

/* Looks only for the warnings, where they apply. Its notes only say how far single-leader was checked, or are "". */
ElectorBugReport *elector_find_warnings (const ElectorPlan *plan, ElectorEffort *effort);

/* A new report has tried nothing. */
ElectorBugReport *elector_bug_report_new (void);
ElectorBugReport *elector_bug_report_copy (const ElectorBugReport *other);
void elector_bug_report_free (ElectorBugReport *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorBugReport, elector_bug_report_free)
