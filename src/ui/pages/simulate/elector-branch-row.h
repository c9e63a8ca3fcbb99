/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One branch in the list of branches: its place in the tree, its name, where it departs, and what is the case in it. */

#pragma once

#include "session/elector-simulation.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_BRANCH_ROW (elector_branch_row_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBranchRow, elector_branch_row, ELECTOR, BRANCH_ROW, GtkListBoxRow)

/* The action "win.compare-branch" (uint) shows its branch, by its place, beside the current one. */
GtkWidget *elector_branch_row_new (ElectorSimulation *simulation, ElectorBranch *branch);
ElectorBranch *elector_branch_row_get_branch (ElectorBranchRow *self);
