/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What came out of an experiment, run by run, and what that comes to.
 *
 * A part of an experiment holds some of its runs; elector_shards_merge() makes the whole of all parts, and that is
 * the same, bit for bit, as if it had been made at once, by however many threads. */

#pragma once

#include "base/json.h"
#include "experiments/experiment.h"

#define ELECTOR_RESULTS_RUNS_MAX 20000000 /* of all settings together */
#define ELECTOR_RESULTS_PARTS_MAX 100000

/* Kept with g_atomic_rc_box_acquire(). */
typedef struct
{
  ElectorExperiment *experiment;
  guint part;    /* 1 .. n_parts */
  guint n_parts;
  guint first;   /* the number of the first run that it holds */
  guint n;       /* how many of each setting it holds */
  gint64 *values;   /* of run first + k of setting i at [i * n + k] */
  guint8 *late;     /* likewise: what was waited for did not come in time */
  guint64 *by_type; /* of setting i at [i * ELECTOR_MAX_MESSAGE_TYPES + type]: sums over its runs */
  GTree **notes;    /* of setting i at [i]: from each ELECTOR_NOTE() to the number of runs that made it */
  const char *producer; /* of a shard that was read: identifies the release that wrote it; interned */
  gboolean is_of_other_release; /* Some runs come from its shards, whose notes may not say what the times are worth. */
  int n_done;    /* how many have been made, atomic */
  GError *error; /* why it was refused, or of the first run in which a step failed; or NULL */
  guint failed;  /* the number of that run among all, or G_MAXUINT; atomic */
  GMutex lock;   /* of by_type, notes and error */
  GCancellable *cancellable; /* borrowed while the runs are made */
} ElectorResults;

/* What the values of a setting come to. A percentile is the smallest value that this share of the runs does not exceed:
 * there is a run that has it. */
typedef struct
{
  guint n;
  guint n_late;
  gint64 sum;
  double mean;
  gint64 min;
  gint64 p10;
  gint64 p50;
  gint64 p90;
  gint64 p99;
  gint64 max;
  gint64 cut; /* of times: values from here on are of runs that were given up then, and would have been larger;
                 G_MAXINT64: none was */
} ElectorSummary;

/* The runs in which the leader was replaced, or in which there was an outage. */
typedef struct
{
  guint n;
  guint n_timed; /* those in which that came to its end; the times are theirs */
  gint64 times[3]; /* the median, the 90th percentile, and the worst */
} ElectorSubset;

ElectorResults *elector_results_new (ElectorExperiment *experiment, guint part, guint n_parts, GError **error);
void elector_results_unref (ElectorResults *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorResults, elector_results_unref)

gboolean elector_results_run (ElectorResults *self, guint n_jobs, GCancellable *cancellable);
guint elector_results_get_n_runs (const ElectorResults *self);
guint elector_results_get_n_done (ElectorResults *self);

gint64 elector_results_get_value (const ElectorResults *self, guint setting, guint run);
gboolean elector_results_is_late (const ElectorResults *self, guint setting, guint run);
guint elector_results_count_unstruck (const ElectorResults *self, guint setting);
void elector_results_add_note (ElectorResults *self, guint setting, guint note, guint n_runs);
guint elector_results_count_note (const ElectorResults *self, guint setting, guint note);
guint64 elector_results_get_seed (const ElectorResults *self, guint run);
guint *elector_results_sort (const ElectorResults *self, guint setting);
guint elector_results_get_rank (guint n, guint percent);
gboolean elector_results_summarize (const ElectorResults *self, guint setting, ElectorSummary *summary);
gboolean elector_results_is_outage (const ElectorResults *self);
const char *elector_results_get_subset_id (const ElectorResults *self);
ElectorSubset elector_results_summarize_subset (const ElectorResults *self, guint setting);

/* In words, translated: for the Lab and for the command line. */
char *elector_results_format_value (const ElectorResults *self, guint setting, double value, gboolean is_cut);
char *elector_results_format_measure (const ElectorResults *self);
char *elector_results_format_method (const ElectorResults *self);
char *elector_results_format_statement (const ElectorSetting *setting);
char *elector_results_format_types (const ElectorResults *results, guint setting);
char *elector_results_format_notes (const ElectorResults *results);
const char *elector_results_explain_unknown (const ElectorResults *self, guint setting);
const char *elector_results_explain_bound (const ElectorResults *self, guint setting);
json_t *elector_results_validity_to_json (const ElectorResults *self, guint setting);
gboolean elector_results_has_bound (const ElectorResults *self);
gboolean elector_results_times_product (const ElectorResults *self);
const char *elector_results_get_caveat (const ElectorResults *results, guint setting);

GStrv elector_results_list_columns (const ElectorResults *self);
GStrv elector_results_list_row (const ElectorResults *self, guint setting);
char *elector_results_to_csv (const ElectorResults *self);
