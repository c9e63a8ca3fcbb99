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
