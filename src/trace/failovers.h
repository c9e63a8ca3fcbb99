/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Measures failover times as a run goes on: from the moment at which the leader crashes, is paused, or is cut off from
 * a majority, until another node is elected. A change of leader without such a failure is no failover. */

#pragma once

#include "core/state.h"

/* Zero it first. */
typedef struct
{
  ElectorNodeId leader;  /* the node that was elected last */
  gboolean had_majority; /* at some time since; one that never had cannot lose it */
  gboolean has_crashed;
  gboolean has_failed;
  ElectorTime since; /* when it failed */
} ElectorFailoverWatch;

ElectorTime elector_failover_watch_fold (ElectorFailoverWatch *self, const ElectorRecord *record,
                                         const ElectorState *state);
