/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/logs.h"

void
elector_logs_init (ElectorLogs *self, guint n_nodes)
{
  *self = (ElectorLogs) {
    .nodes = g_new0 (ElectorNodeLog, n_nodes),
    .n_nodes = n_nodes,
    .commits = g_array_new (FALSE, FALSE, sizeof (ElectorCommit)),
    .writes = g_array_new (FALSE, FALSE, sizeof (ElectorLoggedWrite)),
  };
}

/* Makes self, which is initialized or zero, equal to other. */
void
elector_logs_copy (ElectorLogs *self, const ElectorLogs *other)
{
  elector_logs_clear (self);
  elector_entry_store_copy (&self->store, &other->store);
  self->nodes = g_memdup2 (other->nodes, other->n_nodes * sizeof *other->nodes);
  self->n_nodes = other->n_nodes;
  self->commits = g_array_copy (other->commits);
  self->writes = g_array_copy (other->writes);
  self->is_unknown = other->is_unknown;
}

void
elector_logs_clear (ElectorLogs *self)
{
  elector_entry_store_clear (&self->store);
  g_clear_pointer (&self->nodes, g_free);
  g_clear_pointer (&self->commits, g_array_unref);
  g_clear_pointer (&self->writes, g_array_unref);
}

/* The runs are shared, and do not count. */
gsize
elector_logs_get_memory (const ElectorLogs *self)
{
  return self->n_nodes * sizeof *self->nodes + self->commits->len * sizeof (ElectorCommit)
         + self->writes->len * sizeof (ElectorLoggedWrite);
}

ElectorEntries
elector_logs_apply (ElectorLogs *self, const ElectorNodeView *node, const ElectorRecord *record, ElectorNodeId sender)
{
  guint32 length = record->a;
  guint32 term = record->c;
  guint32 n_kept = record->b;

  if ((record->code & ELECTOR_RECORD_EXACT) == 0)
    {
      gboolean is_own = term == node->status.term;
      ElectorEntries found = { 0 };

      if (!is_own || node->status.role != ELECTOR_ROLE_LEADER)
        found = elector_entry_store_find (&self->store, length, term, sender);
      else if (elector_entries_get_term (node->log, length) == term)
        found = elector_entries_get_prefix (node->log, length);
      if (found.length == length)
        return found;
      n_kept = MIN (node->log.length, length - 1);
      self->is_unknown |= length != node->log.length + 1 && (!is_own || length <= node->log.length);
    }
  return elector_entry_store_extend (&self->store, elector_entries_get_prefix (node->log, MIN (n_kept, length)), length,
                                     term, record->node);
}

guint32
elector_logs_note_change (ElectorLogs *self, ElectorNodeId node, ElectorEntries before, ElectorEntries after,
                          ElectorTime time)
{
  ElectorNodeLog *log = &self->nodes[node - 1];
  guint32 n_kept = elector_entries_count_common (before, after);

  if (n_kept < before.length)
    {
      log->overwritten = before;
      log->n_kept = n_kept;
      log->overwritten_at = time;
    }
  return n_kept;
}

static gboolean
is_prefix (ElectorEntries part, ElectorEntries whole)
{
  return part.length <= whole.length && elector_entries_count_common (part, whole) == part.length;
}

const ElectorCommit *
elector_logs_note_commit (ElectorLogs *self, const ElectorCommit *commit)
{
  guint place = self->commits->len;
  ElectorCommit *before = NULL;

  while (place > 0 && g_array_index (self->commits, ElectorCommit, place - 1).term > commit->term)
    place--;
  before = place > 0 ? &g_array_index (self->commits, ElectorCommit, place - 1) : NULL;
  if (before != NULL && is_prefix (commit->entries, before->entries))
    return NULL;
  if (before != NULL && before->term == commit->term && before->node == commit->node
      && is_prefix (before->entries, commit->entries))
    {
      *before = *commit;
      return before;
    }
  g_array_insert_vals (self->commits, place, commit, 1);
  return &g_array_index (self->commits, ElectorCommit, place);
}

guint32
elector_logs_count_committed (const ElectorLogs *self, ElectorEntries log)
{
  guint32 count = 0;

  for (guint i = self->commits->len; i-- > 0;)
    {
      ElectorEntries entries = g_array_index (self->commits, ElectorCommit, i).entries;

      if (entries.length > count && log.length > count)
        count = MAX (count, elector_entries_count_common (log, entries));
    }
  return count;
}

const ElectorLoggedWrite *
elector_logs_find_write (const ElectorLogs *self, guint32 index, guint32 term)
{
  for (guint i = self->writes->len; i-- > 0;)
    {
      const ElectorLoggedWrite *write = &g_array_index (self->writes, ElectorLoggedWrite, i);

      if (write->term == term && write->index <= index)
        return write->index == index ? write : NULL;
    }
  return NULL;
}

/* Of the copies of a duplicated write, finds the last one that was accepted. */
ElectorLoggedWrite *
elector_logs_find_number (ElectorLogs *self, guint32 number)
{
  for (guint i = self->writes->len; i-- > 0;)
    if (g_array_index (self->writes, ElectorLoggedWrite, i).number == number
        && g_array_index (self->writes, ElectorLoggedWrite, i).is_accepted)
      return &g_array_index (self->writes, ElectorLoggedWrite, i);
  return NULL;
}
