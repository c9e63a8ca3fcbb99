/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A replicated log as Elector sees it: the term of each entry. An entry is identified by its index and its term.
 *
 * A log is a length and a chain of immutable runs, from the newest to the oldest. Logs share the runs that they have in
 * common, so a log is a small value, and its prefix costs nothing. Indices begin at 1. */

#pragma once

#include "base/types.h"

/* Consecutive entries of one term. The run ends where the next one begins, or with the log. */
typedef struct ElectorEntryRun
{
  const struct ElectorEntryRun *before; /* holds entry first - 1, of another term; NULL if first is 1 */
  guint32 first;
  guint32 term;
} ElectorEntryRun;

/* It borrows its runs. All zeros is the empty log. */
typedef struct
{
  const ElectorEntryRun *last;
  guint32 length;
} ElectorEntries;

/* A run as files and JSON have it. */
typedef struct
{
  guint32 term;
  guint32 count;
} ElectorTermRun;

/* Returns the first entries of a log, at most length of them. */
static inline ElectorEntries
elector_entries_get_prefix (ElectorEntries self, guint32 length)
{
  self.length = MIN (self.length, length);
  while (self.last != NULL && self.last->first > self.length)
    self.last = self.last->before;
  return self;
}

/* Returns 0 if the log has no such entry. */
static inline guint32
elector_entries_get_term (ElectorEntries self, guint32 index)
{
  const ElectorEntryRun *run = elector_entries_get_prefix (self, index).last;

  return run != NULL && index <= self.length ? run->term : 0;
}

/* Returns the length of the longest common prefix. */
guint32 elector_entries_count_common (ElectorEntries one, ElectorEntries other);

/* Returns the highest index at which both logs have an entry of the same term, or 0. */
guint32 elector_entries_find_last_match (ElectorEntries one, ElectorEntries other);

/* Returns the ElectorTermRun items of a log, the oldest first. */
GArray *elector_entries_list_runs (ElectorEntries self);

/* Owns runs. It only grows, and a copy shares all runs that exist. All zeros is an empty store. */
typedef struct
{
  struct ElectorStoredRun *newest;
  guint32 highest_term;
  gboolean has_twins; /* Two of its runs have the same term. Otherwise all its logs match. */
} ElectorEntryStore;

void elector_entry_store_copy (ElectorEntryStore *self, const ElectorEntryStore *other);
void elector_entry_store_clear (ElectorEntryStore *self);

/* Returns log, which is of this store, extended to length with entries of term. author is the node whose log it is. */
ElectorEntries elector_entry_store_extend (ElectorEntryStore *self, ElectorEntries log, guint32 length, guint32 term,
                                           ElectorNodeId author);

/* Finds a log of this length whose last entry is of term. If there are several, it prefers the one that author began,
 * and then the newest. Returns the empty log if there is none. */
ElectorEntries elector_entry_store_find (const ElectorEntryStore *self, guint32 length, guint32 term,
                                         ElectorNodeId author);
