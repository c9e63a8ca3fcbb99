/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds given logs that no run of Raft can produce, because nobody can have won one of their terms. */

#pragma once

#include "textbook/exercise.h"

/* Each item of the arrays stands for a different node that would have rejected the
 * leader of the term, and together these leave it no majority. */
typedef struct
{
  guint32 term;
  ElectorEntries log; /* of that term's leader when it was elected */
  guint n_rejections;
  guint8 is_final[ELECTOR_EXERCISE_MAX_NODES + 1];  /* by node: it already had its given log */
  guint32 branches[ELECTOR_EXERCISE_MAX_NODES + 1]; /* by node: some node had its log up to this index; or 0 */
  guint32
      leaders[ELECTOR_EXERCISE_MAX_NODES]; /* later terms whose leader already had the log that it was elected with */
  guint n_leaders;
} ElectorImpossibleTerm;

/* The exercise has logs. TRUE is a proof, for a fixed set of nodes that began with empty logs. FALSE is none. */
gboolean elector_impossible_term_find (ElectorImpossibleTerm *self, const ElectorExercise *exercise);
