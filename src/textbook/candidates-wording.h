/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer to "who can win?" in words. All results are owned. */

#pragma once

#include "textbook/solution.h"

/* "Nodes 2 and 3 can win" */
char *elector_candidates_format_headline (const ElectorSolution *solution);

/* "Node 2 can win" */
char *elector_candidate_format_verdict (const ElectorExercise *exercise, const ElectorCandidate *self);

/* "4 of 5 votes" */
char *elector_candidate_format_tally (const ElectorExercise *exercise, const ElectorCandidate *self);

/* Lines that say who votes for the candidate, and why the other live nodes do not. */
char *elector_candidate_format_votes (const ElectorExercise *exercise, const ElectorCandidate *self);

/* Why a live node rejects a candidate: "last-term", "length", or "other" if their logs do not explain it. Static. */
const char *elector_candidate_get_rejection_id (const ElectorExercise *exercise, const ElectorCandidate *self,
                                                guint voter);

/* Which entries of which nodes are committed; NULL if that is unknown. */
char *elector_exercise_format_commit_bound (const ElectorExercise *self);

/* Says why no run of Raft can produce the logs; NULL if the exercise has none, or if no reason is known. */
char *elector_exercise_format_warning (const ElectorExercise *self);
