/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shards: the results of a slice of an experiment's runs, as files that can be merged. elector-experiment(5)
 * specifies the format. */

#pragma once

#include "experiments/results.h"

char *elector_shard_write (const ElectorResults *results);
ElectorResults *elector_shard_read (const char *data, gsize length, const char *name, GError **error);
ElectorResults *elector_shards_merge (ElectorResults *const *shards, const char *const *names, guint n_shards,
                                      GError **error);
