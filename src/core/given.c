/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/given.h"

#include "base/intern.h"

guint32
elector_given_node_get_length (const ElectorGivenNode *self)
{
  guint32 length = 0;

  for (guint i = 0; i < self->n_runs; i++)
    length += self->runs[i].count;
  return length;
}

guint32
elector_given_node_get_last_term (const ElectorGivenNode *self)
{
  return self->n_runs > 0 ? self->runs[self->n_runs - 1].term : 0;
}

ElectorEntries
elector_given_node_get_log (const ElectorGivenNode *self)
{
  ElectorEntries log = { 0 };

  for (guint i = 0; i < self->n_runs; i++)
    {
      ElectorEntryRun run = { log.last, log.length + 1, self->runs[i].term };

      log = (ElectorEntries) { elector_intern (&run, sizeof run), log.length + self->runs[i].count };
    }
  return log;
}
