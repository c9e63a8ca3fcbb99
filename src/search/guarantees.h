/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What an algorithm guarantees beyond the properties of core/judge.h, what cannot be checked for it, and the monitor of
 * a search for violated guarantees. That monitor asks the monitor of every run, as if the algorithm's bugs were off,
 * and adds the deadlines. */

#pragma once

#include "search/fuzzer.h"
#include "search/leader-checks.h"
#include "trace/account.h"
#include "trace/progress.h"

extern const ElectorMonitorClass elector_guarantee_monitor;

/* Returns a number that rises whenever a majority has committed a write. The execution has this monitor. */
guint elector_guarantee_monitor_count_commits (const ElectorExecution *execution);

/* Whether a write has reached the leader of a majority, and is neither committed nor rejected yet. */
gboolean elector_guarantee_monitor_awaits_write (const ElectorExecution *execution);

/* Whether two survivors of five nodes stay without a leader, as they do if the program needs a majority. */
gboolean elector_plan_needs_quorum (const ElectorPlan *self, ElectorEffort *effort);

/* The options that a bug implies stay on. */
ElectorConfig elector_config_without_bugs (const ElectorConfig *self);

/* ELECTOR_CRITERION_NO_FLOOD: n nodes may have this many events and messages per simulated second, times n². */
#define ELECTOR_MAX_LOAD 1000

/* --- Deadlines --- */

/* The nodes that a leader has heard from since a time, itself included. */
typedef struct
{
  ElectorTime since;
  ElectorNodeSet heard;
  gboolean leads;
} ElectorQuorumWindow;

/* Watches ELECTOR_CRITERION_PROGRESS, ELECTOR_CRITERION_CHECK_QUORUM and the leader checks, alike in a search and in a
 * replay. */
typedef struct
{
  guint32 watched;
  guint32 exercised;
  ElectorProgress progress;
  ElectorTime disturbed; /* as the judge had it at the last inspection */
  guint n_faults;        /* the monitor's, at the last inspection */
  gboolean is_held;
  ElectorQuorumWindow *windows; /* by node; only with check-quorum */
  ElectorTime quorum_due;       /* No leader is overdue up to this time. */
  guint n_nodes;
  ElectorLeaderChecks leaders;
} ElectorDeadlines;

/* Returns the criteria of ElectorDeadlines that apply to an algorithm with its options. */
guint32 elector_config_list_deadlines (const ElectorConfig *self);

void elector_deadlines_init (ElectorDeadlines *self, const ElectorState *state, guint32 criteria);
void elector_deadlines_clear (ElectorDeadlines *self);

/* state has folded the record, and at most the rest of its event. */
void elector_deadlines_fold (ElectorDeadlines *self, const ElectorState *state, const ElectorRecord *record);

/* Call it between events. Returns a sentence if a criterion is violated, which is then no longer watched; or NULL. */
char *elector_deadlines_inspect (ElectorDeadlines *self, const ElectorState *state, guint *criterion);

/* --- What cannot be checked --- */

/* Returns the criteria that need something that a program does not report. Whether it reports a commit index is known
 * only after it has run. */
guint32 elector_protocol_list_unreported (const ElectorProtocol *protocol);

/* Returns those of them that a search leaves out, unless the user has chosen its properties. */
guint32 elector_plan_list_unchecked (const ElectorPlan *plan);

/* Returns sentences that name some of these criteria and say what to report; or NULL if none matters. */
char *elector_protocol_format_unchecked (const ElectorProtocol *protocol, guint32 criteria);

/* Whether a search that finds nothing is undecided: the program is based on Raft and does not report its term or its
 * vote, or takes writes without reporting a log; or it replicates writes, and does not report all of term, log and
 * commit index; or it keeps some of these under another name. A program without terms that tolerates no partitions
 * claims nothing of its log. */
gboolean elector_plan_lacks_reports (const ElectorPlan *plan);

/* --- Accounts --- */

/* Whether an algorithm is Raft: the built-in one, a program that is based on it, or a program that is based on nothing
 * and reports a term with a vote or a log. */
gboolean elector_protocol_is_raft (const ElectorProtocol *protocol);

/* Plays a scenario up to a time, or to an earlier violation of a safety criterion, and returns the account of how it
 * violates the criterion. Returns NULL if the run cannot be played. */
ElectorAccount *elector_scenario_explain (ElectorScenario *scenario, guint criterion, ElectorTime until,
                                          gboolean is_raft);
ElectorAccount *elector_failure_explain (const ElectorFailure *self, gboolean is_raft);
