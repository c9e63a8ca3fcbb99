/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The messages of Hirschberg–Sinclair, grouped by phase and by the candidate that they belong to. */

#pragma once

#include "textbook/solution.h"

/* The hops of one probe and of its reply, or those of the announcement. */
typedef struct
{
  ElectorNodeId origin;
  ElectorNodeId last; /* the node at which it ends or turns back */
  int way;            /* 1 is towards the next id listed, and -1 towards the previous one */
  guint8 type;
  guint8 reply_type;
  guint n_hops;
  guint n_replies;
} ElectorJourney;

/* The arrays are indexed by node. The announcement comes last, as a phase of its own. */
typedef struct
{
  guint number; /* from 0 */
  gboolean is_announcement;
  GArray *journeys; /* of ElectorJourney, in the order in which they begin */
  guint n_hops;
  guint n_replies;
  guint8 candidates[ELECTOR_EXERCISE_MAX_NODES + 1];
  guint8 survivors[ELECTOR_EXERCISE_MAX_NODES + 1]; /* the candidates of the next phase */
} ElectorPhase;

/* Returns an array of ElectorPhase, or NULL if the solution is to be shown round by round. */
GArray *elector_phases_find (const ElectorSolution *solution);

static inline const ElectorPhase *
elector_solution_get_phase (const ElectorSolution *self, guint index)
{
  return &g_array_index (self->phases, ElectorPhase, index);
}

static inline const ElectorJourney *
elector_phase_get_journey (const ElectorPhase *self, guint index)
{
  return &g_array_index (self->journeys, ElectorJourney, index);
}

/* "Phase 2", and what happens in it. */
char *elector_phase_format_title (const ElectorPhase *self);
char *elector_phase_format_caption (const ElectorPhase *self, const ElectorSolution *solution);

/* "2 PROBE, 2 REPLY", or "1 PROBE, discarded" */
char *elector_journey_format (const ElectorJourney *self, const ElectorSolution *solution);
