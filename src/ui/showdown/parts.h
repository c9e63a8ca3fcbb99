/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The page, and its parts. */

#pragma once

#include "experiments/claims.h"
#include "session/elector-showdown.h"
#include "ui/widgets/elector-view.h"

#include <adwaita.h>

/* Two or three algorithms under one script, and what people say of them, measured. */
#define ELECTOR_TYPE_SHOWDOWN_PAGE (elector_showdown_page_get_type ())
G_DECLARE_FINAL_TYPE (ElectorShowdownPage, elector_showdown_page, ELECTOR, SHOWDOWN_PAGE, AdwBin)

/* It measures when it is first shown, and pauses when it is not shown any more. */
ElectorShowdown *elector_showdown_page_get_showdown (ElectorShowdownPage *self);

/* What people say, and whether it is true. A click activates showdown.show-claim, which plays the script of the claim;
 * while it is open it says what was measured. */
#define ELECTOR_TYPE_CLAIM (elector_claim_get_type ())
G_DECLARE_FINAL_TYPE (ElectorClaim, elector_claim, ELECTOR, CLAIM, GtkBox)

GtkWidget *elector_claim_new (const ElectorShowdownClaim *claim);
void elector_claim_judge (ElectorClaim *self, const ElectorMeasurements *measurements);
const char *elector_claim_get_verdict (ElectorClaim *self);
gboolean elector_claim_set_open (ElectorClaim *self, const ElectorShowdownClaim *claim);

/* One algorithm of a showdown: its name, who is in charge, its stage, and what it has cost. */
#define ELECTOR_TYPE_CONTESTANT (elector_contestant_get_type ())
G_DECLARE_FINAL_TYPE (ElectorContestant, elector_contestant, ELECTOR, CONTESTANT, ElectorView)

GtkWidget *elector_contestant_new (ElectorSimulation *simulation, const char *name, ElectorContestant *first);
void elector_contestant_show_count (ElectorContestant *self, const ElectorShowdownClaim *claim, gint64 value);
