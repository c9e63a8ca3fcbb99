/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer of "solve" to an exercise with logs. */

#pragma once

#include "base/json.h"
#include "textbook/solution.h"

/* The logs of an answer mark the committed entries. */
void elector_cli_print_given_logs (const ElectorExercise *exercise, gboolean is_answer);
void elector_cli_print_candidates (const ElectorSolution *solution);
void elector_cli_add_candidates (json_t *object, const ElectorSolution *solution);

/* Returns an array of ids in ring order. members is indexed by node; NULL means all. */
json_t *elector_cli_json_exercise_nodes (const ElectorExercise *exercise, const guint8 *members);
