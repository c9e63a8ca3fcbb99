/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A second leader acts beside one that keeps leading. That is no change of leader. */

#pragma once

#include "logs/diagnosis/tenures.h"

typedef struct
{
  const ElectorFact *claim; /* its own line about leading */
  const ElectorFact *rival; /* another member's win of the same term, or NULL */
  guint32 term;
  gint64 to; /* G_MAXINT64: no line shows that it stopped leading */
} ElectorSecondLeader;

/* Takes the second leaders out of the tenures, and returns them as ElectorSecondLeader. */
GArray *elector_second_leaders_extract (const ElectorCluster *cluster, GPtrArray *tenures);
