/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Why the leader was lost: each time, and for how long nobody led. Learned from the trace alone. */

#pragma once

#include "import/elector-cluster-log.h"
#include "trace/elector-trace.h"

typedef enum
{
  ELECTOR_LOSS_DEPOSED,     /* a newer term reached it, from a node that did not lead */
  ELECTOR_LOSS_ALONE,       /* it reached no majority, and stepped down */
  ELECTOR_LOSS_CUT_OFF,     /* the others chose a new one, while it went on by itself */
  ELECTOR_LOSS_SILENT,      /* the others chose a new one, and it did nothing meanwhile */
  ELECTOR_LOSS_STOPPED,     /* it crashed, and perhaps started again */
  ELECTOR_LOSS_HANDED_OVER, /* it told another one to take over */
  ELECTOR_LOSS_TAKEN_OVER,  /* another one wanted to lead, and had a reason to */
  ELECTOR_LOSS_SHUT_DOWN,   /* it was told to end */
  ELECTOR_LOSS_TOO_FEW,     /* before somebody led again, so many nodes were down at once that nobody could */
  ELECTOR_LOSS_UNKNOWN,
  ELECTOR_N_LOSSES
} ElectorLossCause;

typedef struct
{
  ElectorLossCause cause;
  ElectorTime time;       /* when it was lost, or at the latest when the others heard it last */
  ElectorTime until;      /* when somebody led again, or ELECTOR_NEVER */
  guint position;         /* of the record that shows it */
  ElectorNodeId leader;
  ElectorNodeId by;       /* DEPOSED: whose term it was; otherwise who led next, or 0 */
  guint64 down;           /* TOO_FEW: who was down, of the first 64; bit i - 1 is node i */
  ElectorTime away_since; /* DEPOSED: since when the other had called elections that it could not win, or NEVER */
} ElectorLoss;

GArray *elector_losses_get (ElectorClusterLog *log);
GArray *elector_losses_find (ElectorTrace *trace);
ElectorTime elector_loss_get_length (const ElectorLoss *self, ElectorTrace *trace);
ElectorTime elector_loss_get_moment (const ElectorLoss *self, ElectorTrace *trace);
