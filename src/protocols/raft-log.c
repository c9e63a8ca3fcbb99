/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "protocols/raft-log.h"

#include <string.h>

/* The number of runs that begin at or before index. */
static guint
count_until (const RaftRuns *self, guint32 index)
{
  guint n = self->length;

  while (n > 0 && self->items[n - 1].first > index)
    n--;
  return n;
}

gboolean
elector_raft_runs_know (const RaftRuns *self, guint32 index)
{
  return self->items[0].first <= MAX (index, 1);
}

RaftRun
elector_raft_runs_find (const RaftRuns *self, guint32 index)
{
  guint n = count_until (self, index);

  return n > 0 ? self->items[n - 1] : (RaftRun) { 0 };
}

guint32
elector_raft_runs_find_end (const RaftRuns *self, guint32 index, guint32 log_length)
{
  guint n = count_until (self, index);

  return n < self->length ? self->items[n].first - 1 : log_length;
}

void
elector_raft_runs_replace (RaftRuns *self, guint32 kept, guint32 term)
{
  guint n = count_until (self, kept);

  memset (self->items + n, 0, (self->length - n) * sizeof *self->items);
  self->length = n;
  if (n > 0 && self->items[n - 1].term == term)
    return;
  if (n == RAFT_MAX_RUNS)
    {
      self->length--;
      memmove (self->items, self->items + 1, self->length * sizeof *self->items);
    }
  self->items[self->length++] = (RaftRun) { kept + 1, term };
}

void
elector_raft_runs_reset (RaftRuns *self, guint32 last_index, guint32 last_term)
{
  *self = (RaftRuns) { .length = last_index > 0, .items = { { last_index, last_term } } };
}
