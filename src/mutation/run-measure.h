/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a trial measures in one run. */

#pragma once

#include "run/elector-scenario.h"

/* More is worse in each. They are in the order in which a trial reports them. */
typedef enum
{
  ELECTOR_COST_TWO_LEADERS, /* in microseconds, like the next two */
  ELECTOR_COST_NO_LEADER,
  ELECTOR_COST_NO_AGREEMENT,
  ELECTOR_COST_LOST_WRITES,
  ELECTOR_COST_LEADER_CHANGES,
  ELECTOR_COST_ELECTION_MESSAGES,
  ELECTOR_COST_MESSAGES,
  ELECTOR_N_COSTS
} ElectorCost;

#define ELECTOR_N_TIMED_COSTS (ELECTOR_COST_NO_AGREEMENT + 1)

typedef struct
{
  gint64 costs[ELECTOR_N_COSTS];
  ElectorTime moments[ELECTOR_N_COSTS]; /* the middle of the longest such period, or else the first fault */
  char *error;                          /* the first error of the program, or NULL; owned */
  guint error_line;                     /* 0: unknown */
  ElectorTime end;                      /* of the run, or when the error happened */
  guint64 n_records;
  gboolean is_cut_short; /* the run had more records than it was allowed */
} ElectorRunMeasure;

void elector_run_measure_clear (ElectorRunMeasure *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorRunMeasure, elector_run_measure_clear)

/* Plays a scenario up to its end, its first error, or max_records. */
void elector_run_measure_take (ElectorRunMeasure *self, ElectorScenario *scenario, guint64 max_records,
                               GCancellable *cancellable);
