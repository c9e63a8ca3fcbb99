/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Steers random walks towards rare states.
 *
 * After each move, the state of a walk is abstracted to a few features, such as "a leader that has led before, and has
 * lost entries since". The archive counts how often each feature was seen, and keeps a state that has it. Most walks
 * continue from the state of a rare feature. A failure that takes four unlikely moves is thus reached one move at a
 * time, and not only by a walk that happens to make all four. */

#pragma once

#include "search/execution.h"

/* A kept state may be a dead end for a reason that its features omit. A new archive after so many walks limits the
 * loss. */
#define ELECTOR_WALKS_PER_ARCHIVE 256

typedef struct ElectorArchive ElectorArchive;

/* Its walks depend only on the plan, the criteria and index. It borrows plan and effort. */
ElectorArchive *elector_archive_new (const ElectorPlan *plan, guint32 criteria, guint64 index, ElectorEffort *effort);
void elector_archive_free (ElectorArchive *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorArchive, elector_archive_free)

/* Makes the next walk. Returns its execution if that has failed or was aborted, and otherwise NULL. */
ElectorExecution *elector_archive_walk (ElectorArchive *self);
