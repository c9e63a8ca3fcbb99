/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A second round-based model, written from the textbooks' descriptions. It shares no code with the product. */

#pragma once

#include <glib.h>

#define REFERENCE_MAX_NODES 16

/* The arrays are in ring order. */
typedef struct
{
  const char *algorithm;
  guint n;
  int ids[REFERENCE_MAX_NODES];
  gboolean crashed[REFERENCE_MAX_NODES];
  gboolean starts[REFERENCE_MAX_NODES];
  gboolean detected[REFERENCE_MAX_NODES]; /* bully: only the starting nodes know of its crash */
  gboolean known_crashed;
} ReferenceExercise;

/* Returns a line "ROUND FROM TO TYPE" for each message, a line "ID SENT RECEIVED" for each live node, and then
 * "leader ID after DELAYS of DELAYS". */
char *reference_solve (const ReferenceExercise *exercise);
