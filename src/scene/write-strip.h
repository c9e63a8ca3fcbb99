/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The strip "Writes", which shows the fate of each write in the band of the shared resource. Single writes are named,
 * and those of a steady client are squares. */

#pragma once

#include "scene/log-layout.h"
#include "scene/pen.h"
#include "trace/focus.h"
#include "trace/write-fates.h"

typedef struct
{
  ElectorWriteChange write;
  ElectorBox box;
} ElectorWriteCell;

/* Whether the strip takes the place of the resource. Without a log or with fencing, the resource decides a write's
 * fate. focus may be NULL. */
gboolean elector_write_strip_applies (const ElectorState *state, const ElectorFocus *focus);

/* Returns the ElectorWriteCell items that fit in a band. state is that of the trace at position. */
GArray *elector_write_strip_lay_out (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                                     ElectorBox band);
void elector_write_strip_paint (ElectorPen *pen, ElectorTrace *trace, guint position, const ElectorState *state,
                                ElectorBox band);
char *elector_write_strip_describe (ElectorTrace *trace, guint position, const ElectorState *state);

/* Returns a text like "w2 to node 3: discarded, never confirmed". */
char *elector_write_change_format (const ElectorWriteChange *self, const ElectorConfig *config);

/* A smaller square has no sign. */
#define ELECTOR_WRITE_MIN_SIGNED_SIZE 9.0

void elector_write_paint_square (ElectorPen *pen, ElectorWriteFate fate, ElectorBox box);
