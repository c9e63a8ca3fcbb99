/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The lab: a list of what can be tried, and beside it what is tried.
 *
 * Signal "show-run" (ElectorScenario, gint64 time, gboolean plays): somebody wants to see a run, from about that time
 * on, or at rest, at that time. */

#pragma once

#include "experiments/experiment.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_LAB_PAGE (elector_lab_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLabPage, elector_lab_page, ELECTOR, LAB_PAGE, ElectorView)

void elector_lab_page_ask_from (ElectorLabPage *self, ElectorScenario *run);
void elector_lab_page_find_purpose (ElectorLabPage *self, const ElectorProtocol *protocol, guint rule);
void elector_lab_page_answer (ElectorLabPage *self);
gboolean elector_lab_page_open_counterexample (ElectorLabPage *self);
void elector_lab_page_open (ElectorLabPage *self, ElectorExperiment *experiment);
void elector_lab_page_show_cluster (ElectorLabPage *self, ElectorScenario *scenario);
void elector_lab_page_show_preset (ElectorLabPage *self, const char *preset);
gboolean elector_lab_page_can_present (ElectorLabPage *self);
