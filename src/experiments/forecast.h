/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a cluster survives: the outcome of each usual failure, and the pauses that its leader outlasts. The command
 * line, the Lab and the advice of the log diagnosis all ask here. Results do not depend on the number of threads.
 *
 * Runs end early, so the outlook checks whether the state at the end of the worst run of each row will last. */

#pragma once

#include "core/node-set.h"
#include "experiments/deployment/deployment.h"
#include "experiments/distances.h"
#include "run/elector-scenario.h"

#define ELECTOR_FORECAST_RUNS 1000

/* Packet loss costs a leader its role rarely but again and again, so it is watched for longer, in fewer runs. At 15 %,
 * 3 % of etcd's runs have an outage within 20 s, and most have one within this time. */
#define ELECTOR_FORECAST_PACKET_LOSS_SPAN (480 * ELECTOR_SEC)
#define ELECTOR_FORECAST_PACKET_LOSS_RUNS 100

/* An example must fit into a scenario, which lasts at most an hour. */
#define ELECTOR_FORECAST_TIMEOUT_MAX (600 * ELECTOR_SEC)

typedef struct
{
  ElectorScenario *scenario; /* the healthy cluster; its seed is that of the first run */
  guint n_runs;
  guint n_jobs;
  gboolean skips_pauses;     /* leaves both sweeps empty */
  gboolean skips_failures;   /* leaves out all rows but that of fault, which is always the first */
  const ElectorFault *fault; /* one more to try, whose time is drawn; or NULL */
  guint n_further;           /* faults that follow it in memory, and strike with it */
  ElectorTime until;         /* for how long a fault without an end is watched; 0: until its outcome is known */
  void (*progress) (guint n_done, gpointer data); /* or NULL; called after each run, by one thread at a time */
  gpointer progress_data;
  gboolean only_crash; /* makes only the row ELECTOR_LOSS_LEADER, and counts only the first outage of each run */
  guint max_events;    /* unless 0: one thread works, and begins no run after so many events; a run that needs more
                        * is G_IO_ERROR_TIMED_OUT */
  const ElectorDeployment *deployment; /* from which the scenario was made, or NULL */
  gboolean only_counts;                /* simulates nothing; for a deployment with roles and without servers */
  gboolean is_exhaustive;              /* takes no shortcuts after the pilot runs, and shares no runs */
  const ElectorDistances *distances;   /* or NULL */
} ElectorForecastPlan;

/* What one fault did in all runs. A leader is deposed if it loses its role, or if another node takes its place. */
typedef struct
{
  ElectorFault fault; /* its duration is the length of a pause */
  guint n_deposed;
  guint first_run[2]; /* that kept the leader, and that deposed it; G_MAXUINT if there is none */
} ElectorForecastPoint;

/* One fault with the lengths step, 2 step, and so on up to deposed, or else up to the longest one that was tried. */
typedef struct
{
  ElectorTime step;
  ElectorTime survived; /* no length up to this one deposed a leader; 0 if the shortest did */
  ElectorTime deposed;  /* every length from this one on deposed all; or ELECTOR_NEVER */
  ElectorForecastPoint *points;
  guint n_points;    /* 0 if the fault was not tried */
  const char *limit; /* translated: why the product's bounds may be lower; or NULL */
} ElectorForecastSweep;

typedef enum
{
  ELECTOR_LOSS_ASKED,
  ELECTOR_LOSS_FOLLOWER,
  ELECTOR_LOSS_LEADER_STOPPED,
  ELECTOR_LOSS_LEADER_KILLED,
  ELECTOR_LOSS_LEADER,
  ELECTOR_LOSS_LEADER_ISOLATED,
  ELECTOR_LOSS_MEMBERS,
  ELECTOR_LOSS_SITE,
  ELECTOR_LOSS_SITE_ISOLATED,
  ELECTOR_LOSS_SERVER,
  ELECTOR_LOSS_FOLLOWER_RETURNS,
  ELECTOR_LOSS_NONE, /* The network loses packets, and nothing else fails. */
} ElectorLossKind;

/* From the best to the worst. */
typedef enum
{
  ELECTOR_FORECAST_UNAFFECTED,
  ELECTOR_FORECAST_RECOVERS,
  ELECTOR_FORECAST_UNKNOWN,
  ELECTOR_FORECAST_DEGRADED, /* There is a leader, but majority writes hang. */
  ELECTOR_FORECAST_SPLIT_BRAIN,
  ELECTOR_FORECAST_DOWN,
} ElectorForecastOutcome;

/* How often the leader changes while a failure lasts. A leader that is elected again counts as a change. */
typedef struct
{
  guint n_runs;        /* 0 if it was not measured */
  ElectorTime watched; /* each of these runs, at least */
  double changes_per_hour;
  double leaderless_share; /* of the time */
  gboolean is_unstable;    /* The leader kept changing in most runs. */
} ElectorForecastStability;

/* What one failure did in all runs. */
typedef struct
{
  ElectorLossKind kind;
  guint count;                   /* of lost members, for ELECTOR_LOSS_MEMBERS; else 0 */
  guint site;                    /* of elector_forecast_get_sites(), or 0 */
  const ElectorPresetRole *role; /* of a lost follower, if roles were stated; else NULL */
  ElectorRoleCounts lost;        /* Without a deployment, all members have the first role. */

  guint n_runs;   /* that were made; 0 if it was counted. The numbers below are relative to the forecast's runs. */
  guint n_shared; /* of those runs: the ones that an earlier row had already simulated */
  ElectorForecastOutcome outcome; /* of the worst run */
  guint n_interrupted;            /* runs with an outage */
  guint n_unrecovered;            /* runs that end without a working leader */
  guint n_split;                  /* runs in which two leaders work at once */
  ElectorTime p50;                /* of their total outage; ELECTOR_NEVER if there is none, or if it had no end */
  ElectorTime p99;
  gboolean is_time_unknown; /* The model cannot time these outages. Both are then ELECTOR_NEVER, and reason says why. */
  ElectorTime watched;      /* for how long every run was watched; 0 if each ended with its outcome */
  char *reason;             /* translated: why it is down, unknown or split, or else a warning; or NULL */
  const char *limit;        /* translated: how the product's outage may differ; or NULL */
  gboolean may_be_longer;   /* By that limit, the times are lower bounds. */
  ElectorScenario *example; /* a run with this outcome, which starts at its fault; NULL if it was counted */
  gboolean no_failover;     /* The cluster serves after this failure, but may be unable to replace its leader. */
  ElectorForecastStability stability;
  guint n_errors; /* runs in which a program failed */

  /* With only_crash: a run in which the program fails, or else one with two leaders; or NULL. */
  ElectorScenario *warning_example;
} ElectorForecastRow;

/* Kept with g_atomic_rc_box_acquire(). */
typedef struct
{
  ElectorScenario *scenario;
  ElectorDeployment *deployment; /* NULL if all members are assumed to have the default role */
  guint n_runs;                  /* 0 if all rows were counted */
  guint max_events;              /* of the plan */
  ElectorNodeSet members;        /* the nodes that can lead, and begin up */
  ElectorNodeSet leaders;        /* those that led when a fault struck */

  ElectorForecastRow *rows;
  guint n_rows;
  gboolean assumes_quorum; /* The program is only the election of a quorum system; see ElectorOutageWatch. */
  const char *caveat;      /* see elector_outage_get_caveat() */

  /* From the loss of the leader's host until another node is elected; ELECTOR_NEVER if that is above limit. */
  ElectorTime failover_p50;
  ElectorTime failover_p99;
  ElectorTime limit;
  guint n_late;

  ElectorForecastSweep pause;  /* of the leader */
  ElectorForecastSweep server; /* an outage of a lock's servers */

  ElectorForecastPoint asked; /* of the plan's fault */
  guint roles;                /* the ElectorFaultRole items for which each run has waited */
  gboolean names_nodes;       /* An asked fault has a node's id, so the user must know which node is the server. */

  ElectorDistances *distances; /* or NULL */
  gboolean has_total_loss;     /* One of the plan's faults makes a link lose all packets, which cuts it. */
  gboolean has_packet_loss;    /* as a setting, or among the plan's faults */
  gboolean has_message_loss;   /* likewise */
} ElectorForecast;

/* Whether the plan's scenario or faults have a kind of loss; see elector_network_has_loss(). */
gboolean elector_forecast_plan_has_loss (const ElectorForecastPlan *self, ElectorFaultKind kind);

/* Takes up to some seconds. Errors: G_IO_ERROR_CANCELLED, that of a failed step, and ELECTOR_ERROR if the settings
 * elect no leader or exceed the limits. */
ElectorForecast *elector_forecast_new (const ElectorForecastPlan *plan, GCancellable *cancellable, GError **error);
void elector_forecast_unref (ElectorForecast *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorForecast, elector_forecast_unref)

/* Returns the row for the same failure as a row of another forecast, or NULL. self may be NULL. */
const ElectorForecastRow *elector_forecast_find_row (const ElectorForecast *self, const ElectorForecastRow *like);

/* One run of a pause or of the asked fault: one that deposes the leader, if any does. */
ElectorScenario *elector_forecast_make_example (const ElectorForecast *self, const ElectorForecastPoint *point);

/* Never NULL. A deployment may have sites that the scenario lacks. */
const ElectorSites *elector_forecast_get_sites (const ElectorForecast *self);

/* When the fault of a run strikes. */
ElectorRange elector_forecast_get_window (ElectorScenario *scenario);

/* --- In words (forecast-text.c and forecast-headline.c). All but the ids are translated. --- */

typedef enum
{
  ELECTOR_FORECAST_SERVER_SURVIVED,
  ELECTOR_FORECAST_SERVER_DEPOSED,
  ELECTOR_FORECAST_SURVIVED,
  ELECTOR_FORECAST_DEPOSED,
  ELECTOR_FORECAST_MEDIAN,
  ELECTOR_FORECAST_P99,
  ELECTOR_FORECAST_N_FIGURES
} ElectorForecastFigure;

/* Like "5.71 s", "780 ms" or "> 20 s"; NULL for a sweep that is empty. */
char *elector_forecast_format_figure (const ElectorForecast *self, ElectorForecastFigure figure);

/* The system, its size, all that differs from the defaults, and the assumptions: "etcd, 5 members (3+2),
 * election-timeout=2000". deployment and distances may be NULL. */
char *elector_forecast_format_subject (ElectorScenario *scenario, const ElectorDeployment *deployment,
                                       const ElectorDistances *distances);

/* The values that Elector has chosen because the user left them out; or NULL. */
char *elector_forecast_format_assumptions (const ElectorDeployment *deployment, const ElectorDistances *distances);

/* Says that a forecast for so many members is slow; or returns NULL. */
char *elector_forecast_format_slowness (ElectorScenario *scenario);

/* Short sentences on what the cluster survives, what stops it, and what was assumed. NULL if the algorithm declares no
 * need. */
char *elector_forecast_format_headline (const ElectorForecast *self);

/* What the table is about, its runs, and the limits that can change the answer; may be empty. */
char *elector_forecast_format_scope (const ElectorForecast *self);

/* How the runs were made; may be empty. */
char *elector_forecast_format_method (const ElectorForecast *self);

/* Continues "If": "the leader is cut off". */
char *elector_forecast_format_failure (const ElectorForecast *self, const ElectorForecastRow *row);

/* One of a row's percentiles, like "2.31 s" or "at least 10.2 s"; NULL for ELECTOR_NEVER. */
char *elector_forecast_format_outage (const ElectorForecastRow *row, ElectorTime percentile);

/* The share of runs with an outage, like "40%". It is "0%" or "100%" only if that is exact. */
char *elector_forecast_format_interrupted (const ElectorForecast *self, const ElectorForecastRow *row);

/* Whether the row is called unstable. A worse outcome keeps its name. */
gboolean elector_forecast_row_is_unstable (const ElectorForecastRow *self);

const char *elector_forecast_row_get_title (const ElectorForecastRow *self); /* "Keeps working" or "Unstable" */
const char *elector_forecast_outcome_to_id (ElectorForecastOutcome outcome);
const char *elector_loss_kind_to_id (ElectorLossKind kind);
