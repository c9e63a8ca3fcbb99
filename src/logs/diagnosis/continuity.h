/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Cut and filtered logs can hide whole tenures. These functions tell how far the lines connect one event with the
 * next. */

#pragma once

#include "logs/diagnosis/vacancies.h"

gboolean elector_member_stays_leaderless (const ElectorMember *member, const ElectorCluster *cluster,
                                          ElectorTime timeout, gint64 from, gint64 to);
gint64 elector_vacancy_find_last_sign (const ElectorVacancy *self, const ElectorCluster *cluster, gint64 from,
                                       gboolean (*is_sign) (const ElectorFact *fact));
gboolean elector_vacancy_find_break (const ElectorVacancy *self, const ElectorCluster *cluster, gint64 *time);
gboolean elector_vacancy_is_linked (const ElectorVacancy *self, const ElectorCluster *cluster);
gboolean elector_tenure_is_confirmed (const ElectorTenure *self, const ElectorCluster *cluster, ElectorTime timeout,
                                      gint64 from, gint64 to);
const ElectorFact *elector_cluster_find_unnamed_leader (const ElectorCluster *cluster, gint64 from, gint64 to,
                                                        gboolean wants_last);
gboolean elector_fact_follows_unnamed_leader (const ElectorFact *fact, const ElectorCluster *cluster);
gboolean elector_cluster_needs_leader_to_follow (const ElectorCluster *cluster);
gboolean elector_doubt_is_immediate (const ElectorFact *doubt, const ElectorCluster *cluster);
gboolean elector_fact_is_direct_step_down (const ElectorFact *fact);
gboolean elector_fact_shows_no_leader (const ElectorFact *fact);
