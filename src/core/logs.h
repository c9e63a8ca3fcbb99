/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The history of the nodes' logs: what was committed, written and overwritten. The present logs are in the node views
 * of core/safety.h, which folds this too.
 *
 * A LOG record may give only a length and a last term. The log is then a prefix of the log of that term's leader. If
 * there is no such log, and the record is no plain append, the entries are unknown, and so is whether the log
 * properties hold.
 *
 * An entry is identified by its index and its term. If two leaders share a term, their entries at one index count as
 * the same entry, although the property "writes" still reports both writes. A read then gets the right write only
 * while the node's log ends in that term.
 *
 * A commit index beyond the end of a log commits the whole log, and is no violation by itself. */

#pragma once

#include "core/property.h"

/* Some entries, and the x that they give. */
typedef struct
{
  ElectorEntries entries;
  guint32 x;
} ElectorLogValue;

/* What a view needs of a node besides its log. */
typedef struct
{
  ElectorEntries overwritten; /* its log before it last lost entries; empty if it never has */
  guint32 n_kept;             /* how many entries of that log stayed */
  ElectorTime overwritten_at;
  guint32 next_index;        /* the nextIndex that a leader keeps for this node, or 0 */
  ElectorNodeId next_leader; /* that leader; it may have stepped down since */
  guint32 next_term;         /* its term then */
  ElectorNodeId author;      /* the node itself if it appended its last entry, or else the sender of that entry */
  ElectorLogValue last_read; /* from which it last answered a read */
} ElectorNodeLog;

typedef struct
{
  ElectorEntryStore store;
  ElectorNodeLog *nodes; /* node i at [i - 1] */
  guint n_nodes;
  GArray *commits;      /* of ElectorCommit, sorted by term; each adds entries to the one before it */
  GArray *writes;       /* of ElectorLoggedWrite, in the order in which they were appended */
  GByteArray *appended; /* bit n: some leader has appended write n */
  gboolean is_unknown;
} ElectorLogs;

void elector_logs_init (ElectorLogs *self, guint n_nodes);
void elector_logs_copy (ElectorLogs *self, const ElectorLogs *other);
void elector_logs_clear (ElectorLogs *self);
gsize elector_logs_get_memory (const ElectorLogs *self);

/* Returns the log of a node after a LOG or ENTRIES record. sender is that of the message that the node is handling. */
ElectorEntries elector_logs_apply (ElectorLogs *self, const ElectorNodeView *node, const ElectorRecord *record,
                                   ElectorNodeId sender);

/* Notes that a node has a new log. Returns how many entries of the old one are left. */
guint32 elector_logs_note_change (ElectorLogs *self, ElectorNodeId node, ElectorEntries before, ElectorEntries after,
                                  ElectorTime time);

/* Returns the commit as it is stored, or NULL if it was known. Borrowed until the next call. */
const ElectorCommit *elector_logs_note_commit (ElectorLogs *self, const ElectorCommit *commit);

/* Returns how many entries of a log some node has committed at some time. */
guint32 elector_logs_count_committed (const ElectorLogs *self, ElectorEntries log);

/* Adds a write that a leader has just appended as the last entry of log. */
void elector_logs_note_write (ElectorLogs *self, ElectorLoggedWrite write, ElectorEntries log);

/* Returns the x that some entries give: the number of the last write among them that is no repeated copy, or else 0.
 * Two leaders of one term can append different writes at the same index. If owner is not NULL, the entries of its term
 * are taken to be those of its node. */
guint32 elector_logs_find_value (const ElectorLogs *self, ElectorEntries entries, const ElectorTermLeader *owner);

/* Whether some node has committed the entry of a write at some time. */
gboolean elector_logs_has_committed (const ElectorLogs *self, const ElectorLoggedWrite *write);

/* Whether a write was appended, and the committed entries rule out that it is ever committed. */
gboolean elector_logs_exclude_write (const ElectorLogs *self, guint32 number);

/* These return NULL if there is no such write. Borrowed. */
const ElectorLoggedWrite *elector_logs_find_write (const ElectorLogs *self, guint32 index, guint32 term);
ElectorLoggedWrite *elector_logs_find_number (ElectorLogs *self, guint32 number);
