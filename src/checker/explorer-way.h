/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writes down the moves that lead to what a search has found.
 *
 * A search may deliver a message again although nobody has sent it again. So the way keeps the messages that the nodes
 * have really sent. A delivery leaves a copy behind only if a later move needs that copy. */

#pragma once

#include "explorer-model.h"

typedef struct
{
  ElectorModelView *view; /* borrowed */
  GArray *moves;          /* of ElectorMove; borrowed */
  GArray *under_way;      /* guint16: the messages that have not arrived yet, the oldest first */
  GArray *arrived;        /* guint16, one for each move: the message that it delivers without leaving a copy, or 0 */
  int time;               /* in lockstep, the units since the start; otherwise -1 */
  GError *error;          /* of the first step that failed, or NULL; owned */
} ElectorWay;

void elector_way_init (ElectorWay *self, ElectorModelView *view, GArray *moves);
void elector_way_clear (ElectorWay *self);
guint elector_way_add (ElectorWay *self, guint node, guint state, ElectorMoveKind kind, guint what);
ElectorOutcome elector_way_conclude (ElectorWay *self, guint32 broken, ElectorSearchFinding *finding);
void elector_way_wait (ElectorWay *self, guint units);
