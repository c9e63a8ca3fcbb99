/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timeline of a cluster: who led, the incidents, and each member's warnings and gaps in coverage.
 *
 * Signal "selected" (gpointer topic, gboolean opens): the user has selected an ElectorTopic. opens is TRUE for a click
 * or Enter, and FALSE while the user moves through the chart.
 * Actions: chart.zoom (double factor; 0 shows everything), chart.step (int), chart.jump (int), chart.lane (int),
 * chart.open. */

#pragma once

#include "topic.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_LEADERSHIP_CHART (elector_leadership_chart_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLeadershipChart, elector_leadership_chart, ELECTOR, LEADERSHIP_CHART, GtkWidget)

void elector_leadership_chart_set_report (ElectorLeadershipChart *self, const ElectorClusterReport *report);
void elector_leadership_chart_mark (ElectorLeadershipChart *self, const ElectorTopic *topic);
const ElectorTopic *elector_leadership_chart_pick (ElectorLeadershipChart *self, double x, double y);
