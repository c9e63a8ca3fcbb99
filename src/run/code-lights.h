/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Which lines of a listing are lit, and by whom. The strong one is what is told; weak ones ran in the same event, or in
 * the last one before the cursor. */

#pragma once

#include "run/step-outline.h"

typedef struct
{
  guint line; /* from 0 */
  ElectorNodeId node;
  gboolean strong;
} ElectorCodeLight;

ElectorCodeLight *elector_code_lights_find (const GArray *lights, guint line);
int elector_code_lights_find_line (ElectorListing *listing, ElectorTrace *trace, guint position);
void elector_code_lights_collect (GArray *lights, ElectorListing *listing, ElectorTrace *trace, guint position,
                                  guint step);
void elector_code_lights_add_outline (GArray *lights, const ElectorStepOutline *outline, ElectorNodeId node);

/* When a step ran last before the cursor, and when it runs next after it. */
typedef struct
{
  ElectorTrace *trace; /* owned, or NULL */
  guint step;
  guint position; /* the cursor */
  guint last;     /* position of the last STEP record before the cursor, or NONE */
  guint next;     /* of the first one after it, or NONE */
  guint searched; /* up to where next has been looked for */
} ElectorCodeRuns;

void elector_code_runs_clear (ElectorCodeRuns *self);
void elector_code_runs_move (ElectorCodeRuns *self, ElectorTrace *trace, guint step, guint position);
guint elector_code_runs_find_previous (const ElectorCodeRuns *self);
