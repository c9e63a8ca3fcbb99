/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What "progress" means, for the grader, the search for failures and "elector-cli run".
 *
 * Within a given time after the last disturbance, all nodes of a live and connected majority commit a new write. From
 * then on, they all commit each write that reaches their leader within a fifth of that time.
 *
 * A task demands exactly that. Without a task, Elector grants what a correct algorithm may need: a leader may reject a
 * write or be replaced, a node may take longer while it is catching up, and an algorithm may have no commit index on
 * its followers, or no log. */

#pragma once

#include "trace/beats.h"

/* What keeps a write from being committed. */
typedef enum
{
  ELECTOR_STALL_NO_LEADER,
  ELECTOR_STALL_NO_APPEND,     /* No write enters the leader's log. */
  ELECTOR_STALL_MISSING_ENTRY, /* A follower lacks the entry of a write. */
  ELECTOR_STALL_NO_COMMIT,     /* All have the entry, but the leader does not commit it. */
  ELECTOR_STALL_FOLLOWER_COMMIT,
  ELECTOR_STALL_OTHER,
} ElectorStall;

/* Plain data, which may be copied. */
typedef struct
{
  ElectorTime within;
  gboolean is_task;
  gboolean followers_commit; /* It is also set when a run shows that they do, or that the leader keeps a nextIndex. */

  ElectorNodeSet majority; /* empty while nothing is owed */
  ElectorTime settled_at;
  ElectorTime client_since; /* since when a client writes often enough to reach the leader; or ELECTOR_NEVER */
  gboolean has_news;        /* A log, a commit index or a role has changed since the last inspection. */
  guint32 n_writes;
  guint32 last_accepted;
  guint32 first_write; /* the number of the first write since the last disturbance; 0 once such a write is committed */
  guint n_commits;     /* It rises when the majority has committed a write that was waited for. */

  /* The oldest write to the majority's leader that is not known to be committed. */
  guint32 write; /* its number, or 0 */
  ElectorNodeId leader;
  guint32 term;
  gboolean is_accepted;
  gboolean is_rejected;
  ElectorTime waits_since;
  guint64 advance; /* the most entries and commits that the nodes have had on the way to it */
} ElectorProgress;

/* All nodes are a majority that has been disturbed at time 0. */
void elector_progress_init (ElectorProgress *self, guint n_nodes, ElectorTime within, gboolean is_task);

/* Notes a disturbance that lasts until a time. majority is NULL if it stays as it is. */
void elector_progress_restart (ElectorProgress *self, ElectorTime time, const ElectorNodeSet *majority);

/* safety has folded the record. */
void elector_progress_fold (ElectorProgress *self, const ElectorSafety *safety, const ElectorRecord *record);

/* Whether the majority has committed a write since the last disturbance. */
static inline gboolean
elector_progress_has_recovered (const ElectorProgress *self)
{
  return self->first_write == 0;
}

/* Call it between events. Returns a clause that says what is wrong, or NULL. */
char *elector_progress_inspect (ElectorProgress *self, const ElectorSafety *safety, const ElectorConfig *config,
                                ElectorTime time, ElectorStall *stall);
