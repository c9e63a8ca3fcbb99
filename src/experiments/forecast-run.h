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
  gboolean was_forced;                /* The faults at once failed the leader, or took its role. */
  guint n_quiet;                      /* the leader's messages since a node last changed its role, term or leader */
  ElectorTime changed;                /* when the number of working leaders last did */
  ElectorTime outage;                 /* the total time without a working leader until then */
  ElectorTime overlap;                /* and with several */
  ElectorTime first_outage;           /* its length once it has ended, or 0 */
  ElectorCircumstances circumstances; /* of the outages that have ended */
  guint n_elected;                    /* how often a node has become the leader */
  ElectorTime elected;                /* when one last did */
} ElectorForecastBranch;

struct ElectorForecastRun
{
  ElectorScenario *scenario; /* with this run's seed and first leader */
  GCancellable *cancellable;
  ElectorForecastBranch healthy;
  ElectorNodeId leader; /* when the faults strike; 0 after an error */
  const ElectorForecast *forecast;
  guint rotation; /* see elector_forecast_run_get_member() */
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

/* A controller always appoints the first replica, so Kafka's members take turns at being that node. This returns the
 * member that a node is in this run. */
ElectorNodeId elector_forecast_run_get_member (const ElectorForecastRun *self, guint node);

/* Returns the faults with members for their roles, without those that make no sense for these members. */
GArray *elector_forecast_run_bind (ElectorForecastRun *self, const ElectorFault *faults, guint n_faults);

/* Turns faults on members into faults on the nodes of this run. */
void elector_forecast_run_rotate (const ElectorForecastRun *self, GArray *faults);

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

/* --- Which failures apply (forecast-failures.c) --- */

/* How a row is simulated. */
typedef struct
{
  GArray *faults;    /* NULL if the row is counted instead */
  gboolean draws;    /* The row's lost members crash, drawn at random; the leader too, unless it is about a follower. */
  ElectorRange span; /* a run ends in this time after the faults, once its outcome is known */
  gboolean recurs;

  /* If the failure hits another Kafka partition harder than the forecast's own, the row has runs of its own. They are
   * made from this shallow copy of the forecast, which owns only its deployment and its scenario. Otherwise NULL. */
  ElectorForecast *hardest_hit;
} ElectorForecastFailure;

/* Lists the rows of a forecast, and fills in those that are counted. Returns the failure of each. */
GArray *elector_forecast_list_failures (ElectorForecast *forecast, const ElectorForecastPlan *plan);

/* Returns the faults of a row in one run. */
GArray *elector_forecast_failure_draw (const ElectorForecastFailure *self, const ElectorForecastRow *row,
                                       ElectorForecastRun *run);

/* --- The table (forecast-rows.c) --- */

typedef struct ElectorForecastTable ElectorForecastTable;

/* Each run is tried, on any thread, and the conclusion fills the rows in. Between runs, those made so far can be
 * declared the pilot, by which later ones take shortcuts. */
ElectorForecastTable *elector_forecast_table_new (ElectorForecast *forecast, const ElectorForecastPlan *plan,
                                                  const GArray *failures);
void elector_forecast_table_end_pilot (ElectorForecastTable *self, guint n_runs);
void elector_forecast_table_try (ElectorForecastTable *self, ElectorForecastRun *run, guint index);
void elector_forecast_table_conclude (ElectorForecastTable *self, GCancellable *cancellable);
void elector_forecast_table_free (ElectorForecastTable *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorForecastTable, elector_forecast_table_free)

/* Returns for how long the plan's faults last, or else are watched. */
ElectorTime elector_forecast_plan_get_span (const ElectorForecastPlan *self);

/* Returns the translated limit of the model that the preset declares for a failure, or NULL. */
const char *elector_forecast_find_limit (const ElectorForecast *self, ElectorLossKind kind, gboolean *is_bound);

/* The timeout as the user knows it: the product's setting, or else the shortest time that a node waits. */
ElectorTime elector_forecast_get_timeout (ElectorScenario *scenario);

/* Sorts the times, of which there is at least one, and reads their median and 99th percentile. */
void elector_forecast_rank (ElectorTime *times, guint n, ElectorTime *p50, ElectorTime *p99);

/* --- Words (forecast-text.c), all translated --- */

/* Appends an item to a list, and frees it. item may be NULL. */
void elector_forecast_append (GString *list, const char *separator, char *item);

char *elector_forecast_format_percent (double percent); /* It is "0%" or "100%" only if that is exact. */
char *elector_forecast_format_members (const ElectorForecast *self, guint n); /* "2 members" or "2 replicas" */
char *elector_forecast_format_minority (guint n, guint n_voters);
const char *elector_forecast_name_server (const ElectorForecast *self); /* "API server" */
const char *elector_forecast_name_quorum (const ElectorForecast *self); /* "etcd members"; NULL without servers */

/* --- Words about the network (forecast-network.c), all translated --- */

/* The rate of leader changes, and the time without a leader. The row's stability must have been measured. */
char *elector_forecast_format_stability (const ElectorForecastRow *row);

/* What precedes the headline: whether the cluster is unstable, and what its kind of loss means; or NULL. */
char *elector_forecast_format_opening (const ElectorForecast *self);

/* The round-trip times that were given or assumed; or NULL. */
char *elector_forecast_format_latency (const ElectorForecast *self);
