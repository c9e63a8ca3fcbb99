/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The answer of "solve" to an exercise with logs. */

#pragma once

#include "textbook/solution.h"

#include <json-glib/json-glib.h>

void elector_cli_print_candidates (const ElectorSolution *solution);
void elector_cli_add_candidates (JsonBuilder *builder, const ElectorSolution *solution);

/* Adds an array of ids in ring order. members is indexed by node; NULL means all. */
void elector_cli_add_exercise_nodes (JsonBuilder *builder, const char *name, const ElectorExercise *exercise,
                                     const guint8 *members);
