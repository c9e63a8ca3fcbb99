/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One run of a forecast. It plays the healthy cluster up to a random moment, and then branches once for each fault.
 * Private to the forecast. */

#pragma once

#include "experiments/forecast.h"
#include "trace/outages.h"

typedef struct ElectorForecastRun ElectorForecastRun;

typedef struct
{
  ElectorForecastRun *run;
  ElectorWorld world;
  ElectorOutageWatch watch;
  gboolean is_deposed; /* the run's leader */
  gboolean has_failed; /* likewise; see trace/outages.h */
  gboolean has_failed_over;
  guint n_quiet;            /* the leader's messages since a node last changed its role, term or leader */
  ElectorTime changed;      /* when the number of working leaders last did */
  ElectorTime outage;       /* the total time without a working leader until then */
  ElectorTime overlap;      /* and with several */
  ElectorTime first_outage; /* its length once it has ended, or 0 */
} ElectorForecastBranch;

struct ElectorForecastRun
{
  ElectorScenario *scenario; /* with this run's seed and first leader */
  GCancellable *cancellable;
  ElectorForecastBranch healthy;
  ElectorNodeId leader; /* when the faults strike; 0 after an error */
  ElectorRng rng;
  guint64 n_events; /* of all branches, since it was last reset */
  guint64 n_all_events;
  guint max_events; /* the limit for those, or 0 */
  GError *error;    /* Once it is set, no branch takes a step. */
};

/* A run must not be moved. */
void elector_forecast_run_init (ElectorForecastRun *self, const ElectorForecast *forecast, guint index,
                                GCancellable *cancellable);
void elector_forecast_run_clear (ElectorForecastRun *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorForecastRun, elector_forecast_run_clear)

/* Returns the faults with nodes for their roles, without those that make no sense for these nodes. */
GArray *elector_forecast_run_bind (ElectorForecastRun *self, const ElectorFault *faults, guint n_faults);

/* Returns the scenario of a branch. */
ElectorScenario *elector_forecast_run_export (const ElectorForecastRun *self, const GArray *faults, ElectorTime until,
                                              const char *title);

/* Makes self a copy of parent in which the faults strike now. Returns whether one has an effect. */
gboolean elector_forecast_branch_init (ElectorForecastBranch *self, const ElectorForecastBranch *parent,
                                       const GArray *faults);
void elector_forecast_branch_clear (ElectorForecastBranch *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorForecastBranch, elector_forecast_branch_clear)

gboolean elector_forecast_branch_step (ElectorForecastBranch *self, ElectorTime until);

/* Stops before the events of that microsecond, which is where a scenario's fault strikes; or once the leader is
 * deposed. */
void elector_forecast_branch_advance (ElectorForecastBranch *self, ElectorTime time);

/* Whether all nodes that are up follow this one. */
gboolean elector_forecast_branch_agrees (const ElectorForecastBranch *self, ElectorNodeId leader);

/* --- The table (forecast-rows.c) --- */

typedef struct ElectorForecastTable ElectorForecastTable;

/* Lists the rows of a forecast. Each run is then tried, on any thread, and the conclusion fills the rows in. */
ElectorForecastTable *elector_forecast_table_new (ElectorForecast *forecast, const ElectorForecastPlan *plan);
void elector_forecast_table_try (ElectorForecastTable *self, ElectorForecastRun *run, guint index);
void elector_forecast_table_conclude (ElectorForecastTable *self, GCancellable *cancellable);
void elector_forecast_table_free (ElectorForecastTable *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorForecastTable, elector_forecast_table_free)

/* Returns for how long the plan's faults last, or else are watched. */
ElectorTime elector_forecast_plan_get_span (const ElectorForecastPlan *self);

/* Returns the translated limit of the model that the preset declares for a failure, or NULL. */
const char *elector_forecast_find_limit (const ElectorForecast *self, ElectorLossKind kind);

/* Sorts the times, of which there is at least one, and reads their median and 99th percentile. */
void elector_forecast_rank (ElectorTime *times, guint n, ElectorTime *p50, ElectorTime *p99);
