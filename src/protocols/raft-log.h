/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The terms of a Raft node's log entries, as runs of equal terms, in a fixed amount of memory.
 *
 * Only the newest RAFT_MAX_RUNS runs are kept. The entries before them are compacted: they are still part of the log,
 * but their terms are unknown. The caller stores the log's length. Equal logs have equal bytes. */

#pragma once

#include <glib.h>

enum
{
  RAFT_MAX_RUNS = 16
};

/* A run ends where the next one begins, or with the log. */
typedef struct
{
  guint32 first; /* index of its first entry, from 1 */
  guint32 term;
} RaftRun;

typedef struct
{
  guint32 length;
  RaftRun items[RAFT_MAX_RUNS]; /* oldest first; unused ones are 0 */
} RaftRuns;

/* Whether the terms of the entry at index and of all later ones are known. Index 0 is the position before the log. */
gboolean elector_raft_runs_know (const RaftRuns *self, guint32 index);

/* The run of the entry at index, which must be known and within the log. For index 0, it is { 0, 0 }. */
RaftRun elector_raft_runs_find (const RaftRuns *self, guint32 index);

/* The last index of the run of the entry at index. */
guint32 elector_raft_runs_find_end (const RaftRuns *self, guint32 index, guint32 log_length);

/* Keeps the first kept entries, and lets entries of term follow them. */
void elector_raft_runs_replace (RaftRuns *self, guint32 kept, guint32 term);

/* Makes it a log of which only the last entry is known. */
void elector_raft_runs_reset (RaftRuns *self, guint32 last_index, guint32 last_term);
