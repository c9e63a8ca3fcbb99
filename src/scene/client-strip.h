/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The strip that shows the fate of each write and read, in the band of the shared resource. Single operations and
 * conflicting reads are named. Those of a steady client, and those without room for a name, are small signs: a square
 * for a write, and a circle for a read. */

#pragma once

#include "scene/log-layout.h"
#include "scene/pen.h"
#include "trace/focus.h"
#include "trace/operations.h"

typedef struct
{
  ElectorFateChange operation;
  gboolean is_named;
  ElectorBox box;
} ElectorStripCell;

/* Whether the strip takes the place of the resource. focus may be NULL. */
gboolean elector_client_strip_applies (const ElectorState *state, const ElectorFocus *focus);

/* Returns the ElectorStripCell items that fit in a band. state is that of the trace at position. */
GArray *elector_client_strip_lay_out (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                                      ElectorBox band);
void elector_client_strip_paint (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                                 ElectorBox band);
char *elector_client_strip_describe (ElectorTrace *trace, guint position, const ElectorState *state);

/* Returns a text like "w2 to node 3: discarded, never confirmed" or "read at node 5: x = 1, stale". */
char *elector_fate_change_format (const ElectorFateChange *self, const ElectorConfig *config);

/* A smaller square has no sign. */
#define ELECTOR_FATE_MIN_SIGNED_SIZE 9.0

void elector_fate_paint_square (ElectorPen *pen, ElectorFate fate, ElectorBox box);
