/* SPDX-License-Identifier: GPL-3.0-or-later */

/* An exercise and its solution in words, for the terminal, the sheet and the window. All results are owned. */

#pragma once

#include "textbook/solution.h"

/* Returns "0 to 4, 6 and 7", in ring order, and the number of members, which is indexed by node. */
char *elector_wording_format_nodes (const ElectorConfig *config, const guint8 *members, guint *n_members);

/* "Bully: nodes 0 to 7. Node 7 has crashed. Node 4 starts the election." */
char *elector_exercise_format_question (const ElectorExercise *self);

/* What a sheet with only the question asks for. */
const char *elector_exercise_get_task (const ElectorExercise *self);

/* The conventions in which textbooks differ, as far as they matter for this exercise. */
char *elector_exercise_format_conventions (const ElectorExercise *self);

/* "Node 6 wins after 15 messages in 4 rounds" */
char *elector_solution_format_headline (const ElectorSolution *self);

/* "The election takes 4 message delays. Node 6 becomes the leader after 3 message delays." */
char *elector_solution_format_elapsed (const ElectorSolution *self);

/* The table of each node's messages: those sent by type if there are several, all sent, and all received. A row is
 * returned as its title, and as values that are indexed by node. */
guint elector_solution_count_tally_rows (const ElectorSolution *self);
char *elector_solution_get_tally_row (const ElectorSolution *self, guint row, guint *values);

/* How to read the contents of the messages, or NULL if they need no explanation. */
char *elector_solution_format_key (const ElectorSolution *self);

/* What becomes of crashes that no round shows, because they come too late; or NULL. */
char *elector_solution_format_epilogue (const ElectorSolution *self);

/* The name of a type of message, followed by its name in the textbooks if that differs. */
char *elector_solution_format_type (const ElectorSolution *self, guint type);

/* The numbers of the messages of one type, like "1–3, 6–8". A long list ends in an ellipsis. */
char *elector_solution_format_numbers (const ElectorSolution *self, guint type);

/* What the nodes did between the round before and the sending of this one; rounds count from 0. May be empty. */
char *elector_solution_format_events (const ElectorSolution *self, guint round);

/* Who sends what in a range of messages of one round. If the range begins the round, its events come first. */
char *elector_solution_format_caption (const ElectorSolution *self, guint first, guint n_messages);

/* Explains the arrows of the diagrams. */
const char *elector_solution_get_label_legend (const ElectorSolution *self);
