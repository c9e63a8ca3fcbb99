/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Something that a person did to a run, and with it all that was done before: like commits, interventions form a tree,
 * and runs that have a past in common share it. NULL stands for a run to which nothing was done. */

#pragma once

#include "core/fault.h"

/* A place between two events. */
typedef struct
{
  ElectorTime time;
  guint64 n_events; /* how many events lie before it: tells apart what happens in one microsecond */
} ElectorPlace;

/* For a place's n_events: after all that happens at its time. */
#define ELECTOR_ALL_EVENTS G_MAXUINT64

typedef struct _ElectorIntervention ElectorIntervention;

struct _ElectorIntervention
{
  ElectorFault fault; /* with its time */
  guint64 n_events;   /* after how many events, or ELECTOR_ALL_EVENTS as long as it has not happened */
  gboolean unfit;     /* it could not happen as it was planned */
  ElectorNodeId leader; /* just before it, or 0; of several, the one that it strikes. Files do not store it. */

  ElectorIntervention *before; /* owned, or NULL */
  ElectorIntervention *jump;   /* one further back, so that any is found in few steps; or NULL */
  guint number;                /* from 1 */
  int ref_count;
};

ElectorIntervention *elector_intervention_new (ElectorIntervention *before, const ElectorFault *fault,
                                               guint64 n_events);
ElectorIntervention *elector_intervention_ref (ElectorIntervention *self);
void elector_intervention_unref (ElectorIntervention *self);

guint elector_intervention_count (const ElectorIntervention *self);
GPtrArray *elector_intervention_list (ElectorIntervention *self);
ElectorIntervention *elector_intervention_find (ElectorIntervention *self, guint number);
ElectorIntervention *elector_intervention_find_before (ElectorIntervention *self, const ElectorPlace *place);
guint elector_intervention_count_shared (ElectorIntervention *self, ElectorIntervention *other);
ElectorPlace elector_intervention_find_parting (ElectorIntervention *self, ElectorIntervention *other);
