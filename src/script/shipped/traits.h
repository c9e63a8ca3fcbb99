/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What Elector knows about each shipped algorithm beyond its source. */

#pragma once

#include "base/json.h"
#include "core/deciding-values.h"
#include "script/shipped/captions.h"

#define ELECTOR_SHIPPED_MAX_MEANINGS 5

typedef struct
{
  const char *message;
  ElectorMeaning meaning;
} ElectorMessageMeaning;

typedef struct
{
  const char *id; /* NULL after the last one */
  const char *summary;
} ElectorParameterSummary;

/* The members are those of ElectorProtocol. */
typedef struct
{
  const char *id;
  const char *name;
  const char *summary;
  const char *vocabulary;
  ElectorMessageMeaning meanings[ELECTOR_SHIPPED_MAX_MEANINGS];
  const ElectorParameterSummary *parameters;
  const ElectorPromise *promises; /* ELECTOR_N_PROPERTIES of them */
  ElectorFormula formula;         /* for one initiator, whichever it is */
  guint revision;
  gboolean is_endless;
  gboolean is_ring;
  gboolean has_phases;
  gboolean kill_is_shutdown;
  const ElectorDecidingValues *deciding_values;
  ElectorCaptionFunc caption;
  ElectorTime (*get_delay_bound) (const ElectorConfig *config);
  ElectorTime (*get_settle_time) (const ElectorConfig *config);
  ElectorNeed (*get_need) (const ElectorConfig *config);
} ElectorShippedTraits;

const ElectorShippedTraits *elector_shipped_get_traits (guint *n_traits);

/* values.c */
extern const ElectorDecidingValues elector_ring_list_values;
extern const ElectorDecidingValues elector_hirschberg_sinclair_values;
extern const ElectorDecidingValues elector_zookeeper_values;

/* A list of more than max_listed ids keeps its first, highest and last one. */
char *elector_shipped_format_ids (const ElectorConfig *config, const json_t *ids, const char *separator,
                                  gsize max_listed);
