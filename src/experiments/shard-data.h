/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The contents of a shard file, independent of its format and not yet checked against its experiment. */

#pragma once

#include "experiments/results.h"

/* The formats before version 2 store this many message counts per setting, by position. */
#define ELECTOR_SHARD_N_LEGACY_TYPES 8

typedef struct
{
  char *name;
  GArray *values;   /* of gint64: one per run */
  GArray *late;     /* of gint64: the indices of the late runs */
  GArray *notes;    /* of gint64: pairs of an ELECTOR_NOTE() and its number of runs */
  GArray *counts;   /* of gint64: messages sent, by type */
  GPtrArray *types; /* of char *: the type of each count; NULL in the formats before version 2 */
} ElectorShardSetting;

typedef struct
{
  char *producer;   /* identifies the format and the program version that wrote the file */
  char *experiment; /* the name of a preset or of a file */
  char *text;       /* the experiment file, or NULL for a preset */
  char *measure;    /* NULL if it is the experiment's own */
  guint64 n_runs;
  guint64 seed;
  guint64 number;
  guint64 n_shards;
  GPtrArray *settings; /* of ElectorShardSetting */
} ElectorShardData;

ElectorShardData *elector_shard_data_new (void);
void elector_shard_data_free (ElectorShardData *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorShardData, elector_shard_data_free)

ElectorShardSetting *elector_shard_data_add_setting (ElectorShardData *self, const char *name);
ElectorExperiment *elector_shard_data_load_experiment (const ElectorShardData *self, GError **error);
ElectorResults *elector_shard_data_to_results (const ElectorShardData *self, GError **error);
