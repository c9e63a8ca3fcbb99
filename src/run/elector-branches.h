/* SPDX-License-Identifier: GPL-3.0-or-later */

/* All that was done in a scenario: branches that share their pasts, the one that is watched, and what can be undone.
 *
 * A branch departs from the first one that has most of its interventions; that makes a tree. In the list each branch
 * is followed by those that depart from it. What is undone stays, unless another branch begins with all of it. */

#pragma once

#include "run/elector-branch.h"

#define ELECTOR_TYPE_BRANCHES (elector_branches_get_type ())
G_DECLARE_FINAL_TYPE (ElectorBranches, elector_branches, ELECTOR, BRANCHES, GObject)

/* The branches of a tree at one moment. Only their cursors can still change, because the tree puts a copy in the place
 * of a branch before it changes anything else. */
typedef struct
{
  GPtrArray *branches; /* of ElectorBranch */
  ElectorBranch *current;
  gboolean forked; /* see the tree's property */
} ElectorSnapshot;

void elector_snapshot_take (ElectorSnapshot *self, ElectorBranches *branches);
void elector_snapshot_set (ElectorSnapshot *self, const ElectorSnapshot *other);
void elector_snapshot_clear (ElectorSnapshot *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorSnapshot, elector_snapshot_clear)
ElectorScenario *elector_snapshot_get_scenario (const ElectorSnapshot *self);
gboolean elector_snapshot_equal (const ElectorSnapshot *self, const ElectorSnapshot *other);

/* Signal "changed" (): there are other branches, another one is watched, or other things can be undone. */
ElectorBranches *elector_branches_new (ElectorRun *run);
ElectorBranches *elector_branches_new_of (GPtrArray *branches, guint current);
ElectorBranches *elector_branches_new_at (ElectorRun *run, ElectorTime time);
ElectorBranches *elector_branches_new_from_snapshot (const ElectorSnapshot *snapshot);
void elector_branches_pin (ElectorBranches *self, ElectorRun *run);
void elector_branches_set_memory (ElectorBranches *self, gsize bytes);
void elector_branches_set_notice (ElectorBranches *self, const char *notice);
const char *elector_branches_get_notice (ElectorBranches *self);

guint elector_branches_get_n (ElectorBranches *self);
ElectorBranch *elector_branches_get (ElectorBranches *self, guint i);
ElectorBranch *elector_branches_get_current (ElectorBranches *self);
ElectorBranch *elector_branches_find (ElectorBranches *self, const char *name);
gboolean elector_branches_have_work (ElectorBranches *self);
guint elector_branches_get_revision (ElectorBranches *self);
guint elector_branches_count_steps (ElectorBranches *self);
gpointer elector_branches_get_context (ElectorBranches *self);

void elector_branches_set_context (ElectorBranches *self, gpointer context, gboolean is_change);
void elector_branches_set_current (ElectorBranches *self, ElectorBranch *branch);
void elector_branches_note_intervention (ElectorBranches *self);
void elector_branches_restart (ElectorBranches *self, ElectorRun *run, gboolean can_undo);
void elector_branches_fork (ElectorBranches *self, ElectorRun *run);
void elector_branches_replace (ElectorBranches *self, ElectorBranches *other, gpointer context);
void elector_branches_rename (ElectorBranches *self, ElectorBranch *branch, const char *name);
gboolean elector_branches_remove (ElectorBranches *self, ElectorBranch *branch);
gboolean elector_branches_can_undo (ElectorBranches *self);
gboolean elector_branches_can_redo (ElectorBranches *self);

void elector_branches_begin_group (ElectorBranches *self, gboolean can_undo);
void elector_branches_end_group (ElectorBranches *self);
void elector_branches_merge_steps (ElectorBranches *self);
gboolean elector_branches_undo (ElectorBranches *self);
gboolean elector_branches_redo (ElectorBranches *self);

char *elector_branches_format_intervention (ElectorRun *run, const ElectorIntervention *intervention);
