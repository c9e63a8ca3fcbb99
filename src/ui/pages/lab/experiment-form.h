/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The parameters of an experiment that one can set: a box with a choice of algorithms, and what is measured. */

#pragma once

#include "experiments/experiment.h"

#include <gtk/gtk.h>

void elector_algorithms_show (GtkWidget *algorithms, const ElectorExperiment *experiment);
guint32 elector_algorithms_get_chosen (GtkWidget *algorithms);
void elector_algorithms_apply (GtkWidget *algorithms, ElectorExperiment *experiment);
void elector_measures_offer (GtkDropDown *measures, gboolean crashes, const ElectorQuantity *chosen);
const ElectorQuantity *elector_measures_get (GtkDropDown *measures);
char *elector_experiment_describe (const ElectorExperiment *experiment);
