/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The claims of the Showdown: a row of buttons and a menu, or only the menu where the row has no room. Choosing a claim
 * activates showdown.show-claim. */

#pragma once

#include "experiments/claims.h"

#include <adwaita.h>

#define ELECTOR_TYPE_CLAIM_BAR (elector_claim_bar_get_type ())
G_DECLARE_FINAL_TYPE (ElectorClaimBar, elector_claim_bar, ELECTOR, CLAIM_BAR, AdwBin)

/* Marks the claim that is played, which may be NULL. */
void elector_claim_bar_set_current (ElectorClaimBar *self, const ElectorShowdownClaim *claim);
