/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What one stall does to a cluster. Real stalls are too rare to wait for, so a trial causes them one at a time, and
 * lets the cluster recover in between. The intervals only turn changes per stall into a rate. Private to this folder.
 */

#pragma once

#include "outlook/trial.h"

typedef struct
{
  guint n_rounds;        /* that were played to their end */
  gboolean is_cut_short; /* The allowance has ended a series early. */
  guint n_changes;       /* of leader */
  gboolean recurs;       /* The changes do not end once a node leads whose stalls are harmless. */
  double rate;           /* changes per microsecond, if they recur */
  ElectorTriggerTally triggers[ELECTOR_N_TRIGGERS];
} ElectorStallEffect;

/* Plays the stalls of world in a settled trial of it, whose own stalls are suspended. background is the rate of changes
 * without any stall. With seeks_cure, it ends at the second change. */
void elector_stall_effect_measure (ElectorStallEffect *self, ElectorOutlookTrial *trial, const ElectorWorld *world,
                                   double background, gboolean seeks_cure);
