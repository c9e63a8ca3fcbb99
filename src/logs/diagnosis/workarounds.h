/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds settings that would have kept the leader. A setting is named only if the simulation loses the leader with
 * the logged settings, and keeps it in every run with the new ones. */

#pragma once

#include "logs/diagnosis/fault-model.h"
#include "logs/diagnosis/root-causes.h"

/* The fuzzer lowers this. */
#ifndef ELECTOR_WORKAROUND_RUNS
#define ELECTOR_WORKAROUND_RUNS 200
#endif

typedef struct
{
  char **settings; /* as the product spells them */
  ElectorModelFault fault;
  ElectorTime length;        /* of the simulated fault */
  gboolean assumes_defaults; /* the logs do not state the current settings */
  const char *needs_version; /* the logs do not show that the product is at least this version; or NULL */
  ElectorModelResult before; /* the fault with the current settings */
  ElectorModelResult after;  /* and with the new ones */
  GStrv commands;            /* that repeat both simulations */
} ElectorWorkaround;

/* Whether the settings lengthen the outage, so that they must not be recommended. A stalled leader that keeps its role
 * accepts no write until the stall ends, whereas its successor would have. */
static inline gboolean
elector_workaround_is_trade_off (const ElectorWorkaround *self)
{
  return self->after.outage > self->before.outage;
}

/* Remembers what has been simulated for one cluster, and owns the results. */
typedef struct _ElectorWorkarounds ElectorWorkarounds;

ElectorWorkarounds *elector_workarounds_new (const ElectorCluster *cluster);
void elector_workarounds_free (ElectorWorkarounds *self);
const ElectorWorkaround *elector_workarounds_find (ElectorWorkarounds *self, const ElectorVacancy *vacancy,
                                                   const ElectorCauseFinding *finding, GCancellable *cancellable);
