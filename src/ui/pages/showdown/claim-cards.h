/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The evidence of the claims that no run can show: what a node keeps, its code, and the systems that use Raft. */

#pragma once

#include "experiments/claims.h"

#include <gtk/gtk.h>

/* Appends the cards about the first node of a state to a box, and returns them in words. */
char *elector_claim_cards_add_node (GtkBox *box, ElectorClaimEnding ending, ElectorTrace *trace,
                                    const ElectorState *state, guint position);

/* Appends a button for each system of a claim. */
void elector_claim_cards_add_systems (GtkBox *box, const ElectorShowdownClaim *claim);
