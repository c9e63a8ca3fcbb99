/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Exercises that are small enough to solve on paper: an example for each algorithm, and random ones. */

#pragma once

#include "textbook/exercise.h"

/* Reads the example of an algorithm. Errors: ELECTOR_ERROR, if the algorithm has no exercises. */
gboolean elector_practice_read_example (ElectorExercise *exercise, const ElectorProtocol *protocol, GError **error);

void elector_practice_draw (ElectorExercise *exercise, const ElectorProtocol *protocol, ElectorRng *rng);
