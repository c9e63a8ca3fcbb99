/* SPDX-License-Identifier: GPL-3.0-or-later */

/* An experiment: scenarios, each of which is run with many seeds, and what is measured in each run.
 *
 * It is a description and nothing else; check/results.h makes the runs. A run is named by its setting and its number:
 * the same two give the same run everywhere, and elector_setting_write_scenario() gives it as a scenario that can be
 * looked at. */

#pragma once

#include "run/elector-scenario.h"
#include "trace/quantity.h"

#define ELECTOR_EXPERIMENT_LIMIT (20 * ELECTOR_SEC) /* how long a leader is waited for, at least */
#define ELECTOR_EXPERIMENT_UNTIL (20 * ELECTOR_SEC) /* how long a run lasts whose scenario names no end */
#define ELECTOR_EXPERIMENT_RUNS_MAX 1000000

/* Who starts the election in a settled system, mostly after its leader has crashed. */
typedef enum
{
  ELECTOR_STARTER_LOWEST,  /* the lowest id that is up, at once */
  ELECTOR_STARTER_HIGHEST, /* the highest id that is up, at once */
  ELECTOR_STARTER_TIMEOUT, /* whoever notices, when it does */
  ELECTOR_N_STARTERS
} ElectorStarter;

/* What others say of the values, to stand beside them; 0 where they say nothing. */
typedef struct
{
  gint64 mean;
  gint64 p50;
  gint64 max;
  gint64 at_least;    /* no value is smaller */
  const char *source; /* marked for translation, or a formula */
} ElectorStatement;

/* One scenario with all its seeds. */
typedef struct
{
  char *name;    /* short and unique, for files */
  char *series;  /* translated; settings of one series follow each other, and are one curve if something is swept */
  char *x_text;  /* the swept value, or NULL */
  double x;      /* the same as a number: a duration in microseconds, a number of nodes, a share per million */
  ElectorScenario *scenario; /* its own seed is not used */
  const ElectorQuantity *quantity;
  gboolean crashes;          /* whether the leader crashes in the middle of it */
  ElectorRange crash;        /* then: when, drawn evenly; later if nobody leads then */
  ElectorStarter starter;    /* then: who starts the election; where nobody crashes, it is asked for one */
  ElectorStatement statement;
  gboolean follows_leader;   /* the faults on the scenario's declared leader go to the leader of each seed */
  gboolean skips_routine;    /* routine messages do not count, except those of the built-in algorithm that it copies */
} ElectorSetting;

/* Kept with g_atomic_rc_box_acquire(). */
typedef struct
{
  char *id;      /* "raft-timeouts", or the name of a file */
  char *title;   /* translated */
  char *description; /* what is to be seen, in a sentence or two, translated, or NULL */
  char *text;    /* of the file, or NULL */
  char *axis;    /* what is swept, as it is called in files, or NULL */
  const ElectorQuantity *quantity;
  GPtrArray *settings; /* of ElectorSetting */
  guint n_runs;      /* of each setting, 1 .. ELECTOR_EXPERIMENT_RUNS_MAX */
  guint64 seed;      /* of the first of them; the next has the next */
  struct _ElectorSweep *sweep; /* what all settings are made of, owned; NULL: they are of several kinds */
} ElectorExperiment;

ElectorExperiment *elector_experiment_new (const char *id, const ElectorQuantity *quantity);
void elector_experiment_unref (ElectorExperiment *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorExperiment, elector_experiment_unref)

ElectorSetting *elector_experiment_add (ElectorExperiment *self, ElectorScenarioParts *parts, char *name, char *series);
const ElectorSetting *elector_experiment_get_setting (const ElectorExperiment *self, guint i);
ElectorTime elector_experiment_get_limit (const ElectorConfig *config);
ElectorRange elector_experiment_get_standard_crash (const ElectorConfig *config);
gboolean elector_setting_awaits_replacement (const ElectorSetting *self);
gboolean elector_setting_times_product (const ElectorSetting *self);
ElectorRange elector_setting_get_latency (const ElectorSetting *self);

/* An experiment that is known by name. */
typedef struct
{
  const char *id;
  const char *name;        /* short; marked for translation */
  const char *question;    /* that it answers; marked for translation */
  const char *finding;     /* what comes out; marked for translation */
  const char *description; /* marked for translation */
  const char *quantity;
  void (*fill) (ElectorExperiment *self);
} ElectorPreset;

const ElectorPreset *elector_experiment_get_presets (guint *n_presets);
ElectorExperiment *elector_experiment_new_preset (const char *id);

/* How the system of a file, or of somebody's own, behaves when a parameter is swept. */
typedef struct _ElectorSweep
{
  ElectorScenario *scenario;
  guint32 protocols;         /* bit i: algorithm i of the registry; with the scenario's parameters, or standard ones */
  const char *axis;          /* "nodes", or a parameter; NULL: nothing is swept */
  const char *const *values; /* NULL-terminated */
  gboolean keeps_ratio;      /* the other durations of the algorithm change with the swept one */
  gboolean crashes;
  ElectorRange crash;
  ElectorStarter starter;
} ElectorSweep;

gboolean elector_sweep_check_commas (const char *list, gboolean (*is_possible) (const char *value, gpointer data),
                                     gpointer data, GError **error);
gboolean elector_sweep_takes_value (const char *value, gpointer sweep);
gboolean elector_sweep_strikes_leader (const ElectorSweep *self);
gboolean elector_experiment_add_sweep (ElectorExperiment *self, const ElectorSweep *sweep, GError **error);
gboolean elector_experiment_set_protocols (ElectorExperiment *self, guint32 protocols, GError **error);
ElectorExperiment *elector_experiment_new_for_scenario (ElectorScenario *scenario,
                                                        const ElectorQuantity *quantity);
ElectorExperiment *elector_experiment_new_from_data (const char *data, gssize length, const char *name,
                                                     GError **error);
ElectorExperiment *elector_experiment_new_for_shard (const char *text, const char *name, GError **error);
char *elector_experiment_to_data (const ElectorExperiment *self);

extern const char *const elector_starters[ELECTOR_N_STARTERS]; /* their words for files */

/* --- One run --- */

/* What else a run shows; the results count the runs that do. Shards store these numbers. */
typedef enum
{
  ELECTOR_NOTE_MISSED = 0,   /* This fault of the scenario did not strike. */
  ELECTOR_NOTE_REPLACED = 1, /* The leader was replaced because of this fault. */
  ELECTOR_NOTE_LED = 2,      /* This node led when the first outage began, or else at the end. */
  ELECTOR_NOTE_DOWN = 3,     /* The leader was not replaced, and none worked at the end. Its index is 0. */
  ELECTOR_NOTE_UNCERTAIN = 4, /* This ElectorUncertainty held during the measured time. */
  ELECTOR_NOTE_CAUSE = 5,     /* The measured time, or a part of it, began with this ElectorCause. */
} ElectorNoteKind;

#define ELECTOR_NOTE(kind, index) (8 * (guint) (index) + (kind))

typedef struct
{
  gint64 value;   /* microseconds, or a number */
  gboolean late;  /* what was waited for did not come in elector_experiment_get_limit(); a time is then that limit */
  gint64 by_type[ELECTOR_MAX_MESSAGE_TYPES]; /* messages: what it is made of */
  ElectorFault faults[2]; /* what the experiment did: the leader crashed, somebody was told to start an election */
  guint n_faults;
  ElectorTime end; /* when the value was known */
  GError *error;   /* of a step that failed, or NULL; the caller frees it */
} ElectorTrial;

gboolean elector_experiment_needs_trace (const ElectorQuantity *quantity);
gboolean elector_setting_run (const ElectorSetting *self, guint64 seed, ElectorTrial *trial, GArray *notes,
                              GCancellable *cancellable);
ElectorScenario *elector_setting_write_scenario (const ElectorSetting *self, guint64 seed);

/* What runs without a crash have shown after their first election. Zero it. */
typedef struct
{
  guint n_runs;
  guint n_unagreed; /* runs whose nodes did not agree on a leader in time; nothing else is counted in them */
  guint n_events;
  gboolean reports_elections; /* The start of some election was seen, perhaps only of the first. */
  ElectorTime time;
  gint64 elections;
  gint64 changes; /* Another node became a leader. They are at most as many as the elections. */
  gint64 messages;
  guint first_run;        /* one with an election or a change */
  ElectorTime first_time; /* of the first in that run, or 0 */
} ElectorCalmRuns;

void elector_calm_runs_add (ElectorCalmRuns *self, ElectorScenario *scenario, ElectorTime span, guint max_events,
                            GCancellable *cancellable, GError **error);
