/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shows a diagnosis: for one cluster at a time its answer, its timeline, a list of topics, and the selected topic.
 *
 * Signal "play-incident" (gpointer incident): the user wants to see the replay of an ElectorIncident.
 * Signal "show-run" (ElectorScenario, gint64 time, gboolean plays): the user wants to watch a workaround's example. */

#pragma once

#include "logs/diagnosis/elector-diagnosis.h"

#include <adwaita.h>

#define ELECTOR_TYPE_REPORT_VIEW (elector_report_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorReportView, elector_report_view, ELECTOR, REPORT_VIEW, AdwBin)

void elector_report_view_set_diagnosis (ElectorReportView *self, ElectorDiagnosis *diagnosis);
ElectorDiagnosis *elector_report_view_get_diagnosis (ElectorReportView *self);
void elector_report_view_show_file (ElectorReportView *self, const char *name);
