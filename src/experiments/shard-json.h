/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Shards as JSON. Versions 1 and 2 are read; version 2 is written. */

#pragma once

#include "experiments/shard-data.h"

char *elector_shard_json_format (const ElectorResults *results);
ElectorShardData *elector_shard_json_parse (const char *text, guint *line, GError **error);
