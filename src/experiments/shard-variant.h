/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Reads shards in GVariant text, the format between JSON versions 1 and 2. */

#pragma once

#include "experiments/shard-data.h"

ElectorShardData *elector_shard_variant_parse (const char *text, guint *line, GError **error);
