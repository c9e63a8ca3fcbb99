/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Asks for the forecast of a diagnosed fault on the model of a cluster's system, with given settings. */

#pragma once

#include "logs/diagnosis/timers.h"

typedef enum
{
  ELECTOR_MODEL_LEADER_PAUSED,
  ELECTOR_MODEL_FOLLOWER_CUT_OFF,
  ELECTOR_MODEL_STORE_PAUSED,
} ElectorModelFault;

typedef struct
{
  guint n_runs;
  guint n_lost;             /* runs in which the leader lost its role, or another node became leader */
  ElectorTime failover;     /* the median time from a crash of the leader to the next election, or ELECTOR_NEVER */
  ElectorScenario *example; /* a run with the fault, one that loses the leader if any does; owned, or NULL */
  ElectorTime outage;       /* the median time without a working leader, of the runs that have any; or 0 */
  gboolean may_be_longer;   /* The product's outage can exceed the model's. */
} ElectorModelResult;

gboolean elector_fault_model_run (const ElectorCluster *cluster, const ElectorTimers *timers, ElectorModelFault fault,
                                  ElectorTime length, guint n_runs, GCancellable *cancellable,
                                  ElectorModelResult *result);
GStrv elector_model_results_list_commands (const ElectorModelResult *before, const ElectorModelResult *after);
void elector_model_result_clear (ElectorModelResult *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorModelResult, elector_model_result_clear)
