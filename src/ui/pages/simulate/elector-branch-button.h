/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A button that tells how many branches there are, and opens the tree of them. What can be taken back it gives to the
 * action "win.offer-undo" (string). */

#pragma once

#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_BRANCH_BUTTON (elector_branch_button_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBranchButton, elector_branch_button, ELECTOR, BRANCH_BUTTON, ElectorView)

void elector_branch_button_set_compact (ElectorBranchButton *self, gboolean compact);
