/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the nodes on a stage are, and what one can do with them. */

#pragma once

#include "session/elector-simulation.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_LEGEND (elector_legend_get_type ())
G_DECLARE_FINAL_TYPE (ElectorLegend, elector_legend, ELECTOR, LEGEND, GtkBox)

void elector_legend_set_config (ElectorLegend *self, const ElectorConfig *config);
int elector_legend_measure (ElectorLegend *self, gboolean is_folded);
void elector_legend_set_folded (ElectorLegend *self, gboolean is_folded);
void elector_legend_set_hint (ElectorLegend *self, const char *hint, gboolean all, gboolean says_so);
void elector_legend_present_signs (GtkWindow *parent, ElectorSimulation *simulation);
