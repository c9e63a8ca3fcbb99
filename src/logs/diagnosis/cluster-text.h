/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts the findings about a cluster as a whole into words. The text report, the JSON report and the window all use
 * these sentences. They are plain, translated text that may contain names from the logs. Free the results with
 * g_free(), and lists with g_strfreev(). */

#pragma once

#include "logs/diagnosis/final-state.h"

typedef enum
{
  ELECTOR_LINK_WORDING_HISTORY, /* "n1 could not reach n2, as logged from 10:00:00 on." */
  ELECTOR_LINK_WORDING_STATE,   /* "n1 cannot reach n2" */
  ELECTOR_LINK_WORDING_REPAIR,  /* "repair the link between n1 and n2" */
} ElectorLinkWording;

/* The answer with which a report begins. */
typedef enum
{
  ELECTOR_SUMMARY_LEADER, /* who leads at the end */
  ELECTOR_SUMMARY_RISKS,  /* second leaders, lost writes and violations; it may be empty */
  ELECTOR_SUMMARY_EVENTS, /* the downtime and its cause */
  ELECTOR_SUMMARY_ACTION, /* what to do now */
  ELECTOR_N_SUMMARY_PARTS
} ElectorSummaryPart;

/* In summary-text.c. The first returns those parts. The second returns three lines, because it joins the first two. */
char **elector_cluster_report_list_summary_parts (const ElectorClusterReport *self);
char **elector_cluster_report_summarize (const ElectorClusterReport *self);

char *elector_cluster_report_format_subject (const ElectorClusterReport *self);
char *elector_cluster_report_format_answer (const ElectorClusterReport *self);
char *elector_cluster_report_format_tally (const ElectorClusterReport *self);
char *elector_cluster_report_format_time (const ElectorClusterReport *self, gint64 time);
char *elector_cluster_report_format_shift (const ElectorClusterReport *self, guint member);
char *elector_cluster_report_format_warning (const ElectorClusterReport *self, const ElectorWarning *warning);
char *elector_cluster_report_format_warning_reason (const ElectorClusterReport *self, ElectorLogSet *logs,
                                                    const ElectorWarning *warning);
char *elector_cluster_report_format_statement (const ElectorClusterReport *self, ElectorLogSet *logs,
                                               const ElectorFact *line);
char *elector_cluster_report_format_violation (const ElectorClusterReport *self, const ElectorViolation *violation);
char **elector_cluster_report_list_missing (const ElectorClusterReport *self);
char **elector_cluster_report_list_caveats (const ElectorClusterReport *self);

/* In member-text.c. The first says who leads and who is down at the end, or is NULL if the lines show neither. The list
 * has a line for each member that was down, and for each that was a second leader. */
char *elector_cluster_report_format_final_state (const ElectorClusterReport *self);
char **elector_cluster_report_list_members (const ElectorClusterReport *self);

/* These return "n1", or "n1, n2 and n3". The first takes the text that precedes the last name. */
char *elector_cluster_report_join_members (const ElectorClusterReport *self, const ElectorNodeSet *members,
                                           const char *last);
char *elector_cluster_report_format_members (const ElectorClusterReport *self, const ElectorNodeSet *members);

/* Returns clauses like "n2 is down; n1 cannot reach n3", which may be none. */
char *elector_cluster_report_format_faults (const ElectorClusterReport *self, const ElectorFinalState *state);

/* In link-text.c. The first has a text for each group of the given links, and the second the history of all. */
char **elector_cluster_report_describe_links (const ElectorClusterReport *self, GPtrArray *links,
                                              ElectorLinkWording wording);
char **elector_cluster_report_list_links (const ElectorClusterReport *self);
