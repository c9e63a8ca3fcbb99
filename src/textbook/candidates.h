/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Answers "who can win?" for an exercise with given logs. Each candidate stands alone, in a world of its own, so the
 * votes are those of the algorithm's step(). */

#pragma once

#include "textbook/exercise.h"

#include <gio/gio.h>

typedef struct
{
  ElectorNodeId node;
  guint8 voters[ELECTOR_EXERCISE_MAX_NODES + 1]; /* by node; the candidate is one of them */
  guint n_voters;
  gboolean can_win;
} ElectorCandidate;

/* What the logs of all nodes, crashed or not, say about commitment. */
typedef struct
{
  guint32 n_replicated;     /* A majority stores the same entries up to this index. */
  ElectorEntries committed; /* Every future leader has these. No other entry can have been committed. Borrowed. */
  ElectorNodeId rival;      /* If they are fewer: a node that lacks the next entry, and has one of a later term. */
} ElectorCommitBound;

/* Returns an ElectorCandidate for each initiator, in ring order. */
GArray *elector_candidates_find (const ElectorExercise *exercise, GCancellable *cancellable, GError **error);

/* Returns FALSE if the bound does not apply, because an option or the user's code may break Raft's rules. */
gboolean elector_commit_bound_init (ElectorCommitBound *self, const ElectorExercise *exercise);

/* Returns how many entries of a node's log are committed. */
guint32 elector_commit_bound_count (const ElectorCommitBound *self, const ElectorExercise *exercise, guint node);
