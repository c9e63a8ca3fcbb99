/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The steps of a counterexample as a list, and the selected one as a picture.
 *
 * Signal "step-activated" (gint64 time): the user wants to open the run at a step. */

#pragma once

#include "checker/counterexample.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_COUNTEREXAMPLE_VIEW (elector_counterexample_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorCounterexampleView, elector_counterexample_view, ELECTOR, COUNTEREXAMPLE_VIEW, GtkWidget)

/* Begins on the violation. Hides the view if the search has no known counterexample. */
void elector_counterexample_view_set_search (ElectorCounterexampleView *self, const ElectorSearch *search);
