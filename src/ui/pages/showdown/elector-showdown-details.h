/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the Showdown keeps behind Details: the verdict of the claim with its measurements, each run's numbers, and the
 * answers to all claims. It starts measuring when it is first shown. */

#pragma once

#include "experiments/claims.h"
#include "session/elector-showdown.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_SHOWDOWN_DETAILS (elector_showdown_details_get_type ())
G_DECLARE_FINAL_TYPE (ElectorShowdownDetails, elector_showdown_details, ELECTOR, SHOWDOWN_DETAILS, GtkBox)

/* Call it when the script or the contestants have changed. claim is that of the script, or NULL. */
void elector_showdown_details_show (ElectorShowdownDetails *self, ElectorShowdown *showdown,
                                    const ElectorShowdownClaim *claim);

/* Returns the button that says whether the stages show logs. */
GtkCheckButton *elector_showdown_details_get_logs_button (ElectorShowdownDetails *self);
