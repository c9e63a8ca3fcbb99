/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The state that a run or an exercise begins with: logs, zxids, and nodes that are down. */

#pragma once

#include "core/entries.h"

typedef struct
{
  const ElectorTermRun *runs; /* its log, the oldest entries first; interned */
  guint32 n_runs;
  gboolean is_down; /* It begins crashed, and does not boot. */
  guint64 zxid;
} ElectorGivenNode;

/* Interned, so equal states have equal addresses. */
typedef struct ElectorGiven
{
  guint n_nodes;
  guint32 term; /* the highest in any log; all nodes begin in it */
  gboolean has_logs;
  gboolean has_zxids;
  ElectorGivenNode nodes[]; /* node i at [i - 1] */
} ElectorGiven;

guint32 elector_given_node_get_length (const ElectorGivenNode *self);

/* Returns 0 for an empty log. */
guint32 elector_given_node_get_last_term (const ElectorGivenNode *self);

/* Its runs are interned. */
ElectorEntries elector_given_node_get_log (const ElectorGivenNode *self);
