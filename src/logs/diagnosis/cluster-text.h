/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Puts the findings about a cluster as a whole into words. The text report, the JSON report and the window all use
 * these sentences. They are plain, translated text that may contain names from the logs. Free the results with
 * g_free(), and lists with g_strfreev(). */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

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

/* Returns sentences on the broken links; or with is_final, clauses on those that are broken at the end. */
char **elector_cluster_report_list_links (const ElectorClusterReport *self, gboolean is_final);
