/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds settings that would have prevented an incident. A setting is recommended only if the simulation loses the
 * leader with the logged settings, and keeps it in every run with the new ones. */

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
  ElectorModelResult after;  /* and with the recommended ones */
  GStrv commands;            /* that repeat both simulations */
} ElectorWorkaround;

/* Remembers what has been simulated for one cluster, and owns the results. */
typedef struct _ElectorWorkarounds ElectorWorkarounds;

ElectorWorkarounds *elector_workarounds_new (const ElectorCluster *cluster);
void elector_workarounds_free (ElectorWorkarounds *self);
const ElectorWorkaround *elector_workarounds_find (ElectorWorkarounds *self, const ElectorVacancy *vacancy,
                                                   const ElectorCauseFinding *finding, GCancellable *cancellable);
