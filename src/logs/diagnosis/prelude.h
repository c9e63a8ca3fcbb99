/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tells whether logs begin without a leader, or only with a member that has lost contact with it. */

#pragma once

#include "logs/diagnosis/vacancies.h"

gboolean elector_member_misses_only (const ElectorMember *member, guint peer, gint64 from, gint64 to);
const ElectorFact *elector_prelude_find_doubt (const ElectorCluster *cluster, const ElectorVacancy *vacancy);
