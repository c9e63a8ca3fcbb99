/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One experiment of the lab: what it is about, its parameters, and what came out: a plot and a table. */

#pragma once

#include "experiments/experiment.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_EXPERIMENT_VIEW (elector_experiment_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorExperimentView, elector_experiment_view, ELECTOR, EXPERIMENT_VIEW, ElectorView)

guint elector_experiment_view_get_n_entries (ElectorExperimentView *self);
const char *elector_experiment_view_get_entry_name (ElectorExperimentView *self, guint entry);
guint elector_experiment_view_get_own_entry (ElectorExperimentView *self);
guint elector_experiment_view_add (ElectorExperimentView *self, ElectorExperiment *experiment);
char *elector_experiment_view_format (ElectorExperimentView *self);
void elector_experiment_view_select (ElectorExperimentView *self, guint entry);
void elector_experiment_view_answer (ElectorExperimentView *self);
guint32 elector_experiment_view_get_protocols (ElectorExperimentView *self);
