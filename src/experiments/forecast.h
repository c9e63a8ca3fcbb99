/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a cluster's settings will do: how long a failover takes, and which faults its leader survives. The command
 * line, the Lab and the advice of the log diagnosis all ask here. Results do not depend on the number of threads. */

#pragma once

#include "run/elector-scenario.h"

#define ELECTOR_FORECAST_RUNS 1000

typedef struct
{
  ElectorScenario *scenario; /* the healthy cluster; its seed is that of the first run */
  guint n_runs;
  guint n_jobs;
  gboolean skips_pauses;
  const ElectorFault *fault; /* one more to try, whose time is drawn; or NULL */
  guint n_further;           /* faults that follow it in memory, and strike with it */
} ElectorForecastPlan;

/* What one fault did in all runs. A leader is deposed if it loses its role, or if another node takes its place. */
typedef struct
{
  ElectorFault fault; /* its duration is the length of a pause */
  guint n_deposed;
  guint first_run[2]; /* that kept the leader, and that deposed it; G_MAXUINT if there is none */
} ElectorForecastPoint;

/* Kept with g_atomic_rc_box_acquire(). */
typedef struct
{
  ElectorScenario *scenario;
  guint n_runs;

  /* From the loss of the leader's host until another node is elected; ELECTOR_NEVER if that is above limit. */
  ElectorTime failover_p50;
  ElectorTime failover_p99;
  ElectorTime limit;
  guint n_late;

  /* The pauses are step, 2 step, and so on up to deposed, or else up to the longest one that was tried. */
  ElectorTime step;
  ElectorTime survived; /* no pause up to this one deposed a leader; 0 if the shortest did */
  ElectorTime deposed;  /* every pause from this one on deposed all; or ELECTOR_NEVER */
  ElectorForecastPoint *pauses;
  guint n_pauses;

  ElectorForecastPoint asked; /* of the plan's fault */
  guint n_interrupted;        /* runs in which that caused an outage */
  guint roles;                /* the ElectorFaultRole items for which each run has waited */
} ElectorForecast;

typedef enum
{
  ELECTOR_FORECAST_MEDIAN,
  ELECTOR_FORECAST_P99,
  ELECTOR_FORECAST_SURVIVED,
  ELECTOR_FORECAST_DEPOSED,
  ELECTOR_FORECAST_N_FIGURES
} ElectorForecastFigure;

/* Takes up to some seconds. Errors: G_IO_ERROR_CANCELLED, that of a failed step, and ELECTOR_ERROR if the settings
 * elect no leader or exceed the limits. */
ElectorForecast *elector_forecast_new (const ElectorForecastPlan *plan, GCancellable *cancellable, GError **error);
void elector_forecast_unref (ElectorForecast *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorForecast, elector_forecast_unref)

/* Like "5.71 s", "780 ms" or "> 20 s". */
char *elector_forecast_format_figure (const ElectorForecast *self, ElectorForecastFigure figure);

/* One run of a point: one that deposes the leader, if any does. elector_scenario_get_start() is the time of its fault.
 */
ElectorScenario *elector_forecast_make_example (const ElectorForecast *self, const ElectorForecastPoint *point);

/* When the fault of a run strikes. */
ElectorRange elector_forecast_get_window (ElectorScenario *scenario);
