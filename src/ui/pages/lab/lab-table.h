/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What came out of an experiment, as a table. A number that some run has is a button with the action
 * "experiment.show-run" (setting, run). */

#pragma once

#include "experiments/results.h"

#include <gtk/gtk.h>

GtkWidget *elector_lab_table_new (const ElectorResults *results);
GtkWidget *elector_lab_table_scroll (GtkWidget *table);
void elector_lab_reveal (GtkExpander *expander);
