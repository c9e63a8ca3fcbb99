/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The failures of a forecast, one in each row, with the model's limits as footnotes.
 *
 * Signal "activated" (ElectorScenario): the user asks for the run of a row. */

#pragma once

#include "experiments/forecast.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_FAILURE_TABLE (elector_failure_table_get_type ())
G_DECLARE_FINAL_TYPE (ElectorFailureTable, elector_failure_table, ELECTOR, FAILURE_TABLE, GtkBox)

/* Borrows both until the next call has returned; either may be NULL. If own is the same as before, the rows stay, and
 * keep the focus. */
void elector_failure_table_show (ElectorFailureTable *self, const ElectorForecast *own,
                                 const ElectorForecast *defaults);

/* All figures of the table as sentences, with a line for each row and footnote. */
char *elector_failure_table_describe (ElectorFailureTable *self);

/* The number of the footnote with that limit, which may be NULL; 0 if there is none. */
guint elector_failure_table_find_footnote (ElectorFailureTable *self, const char *limit);
