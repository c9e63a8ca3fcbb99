/* SPDX-License-Identifier: GPL-3.0-or-later */

/* All that was done in a scenario: branches that share their pasts, the one that is watched, and what can be undone.
 *
 * A branch departs from the first one that has most of its interventions; that makes a tree. In the list each branch
 * is followed by those that depart from it. What is undone stays, unless another branch begins with all of it. */

#pragma once

#include "run/elector-branch.h"

#define ELECTOR_TYPE_BRANCHES (elector_branches_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBranches, elector_branches, ELECTOR, BRANCHES, GObject)

/* Signal "changed" (): there are other branches, another one is watched, or other things can be undone. */
ElectorBranches *elector_branches_new (ElectorRun *run);
ElectorBranches *elector_branches_new_of (GPtrArray *branches, guint current);
void elector_branches_set_memory (ElectorBranches *self, gsize bytes);
void elector_branches_set_notice (ElectorBranches *self, const char *notice);
const char *elector_branches_get_notice (ElectorBranches *self);

guint elector_branches_get_n (ElectorBranches *self);
ElectorBranch *elector_branches_get (ElectorBranches *self, guint i);
ElectorBranch *elector_branches_get_current (ElectorBranches *self);
ElectorBranch *elector_branches_find (ElectorBranches *self, const char *name);
gboolean elector_branches_have_work (ElectorBranches *self);

void elector_branches_set_current (ElectorBranches *self, ElectorBranch *branch);
void elector_branches_note_intervention (ElectorBranches *self);
void elector_branches_restart (ElectorBranches *self, ElectorRun *run, gboolean can_undo);
void elector_branches_fork (ElectorBranches *self, ElectorRun *run);
void elector_branches_take (ElectorBranches *self, ElectorBranches *other);
void elector_branches_replace (ElectorBranches *self, ElectorBranches *other, gboolean can_undo);
void elector_branches_rename (ElectorBranches *self, ElectorBranch *branch, const char *name);
gboolean elector_branches_remove (ElectorBranches *self, ElectorBranch *branch);
gboolean elector_branches_can_undo (ElectorBranches *self);
gboolean elector_branches_can_redo (ElectorBranches *self);

gboolean elector_branches_undo (ElectorBranches *self);
gboolean elector_branches_redo (ElectorBranches *self);

char *elector_branches_format_intervention (ElectorRun *run, const ElectorIntervention *intervention);
