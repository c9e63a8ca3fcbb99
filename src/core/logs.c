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
    .appended = g_byte_array_new (),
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
  self->appended = g_byte_array_append (g_byte_array_new (), other->appended->data, other->appended->len);
  self->is_unknown = other->is_unknown;
}

void
elector_logs_clear (ElectorLogs *self)
{
  elector_entry_store_clear (&self->store);
  g_clear_pointer (&self->nodes, g_free);
  g_clear_pointer (&self->commits, g_array_unref);
  g_clear_pointer (&self->writes, g_array_unref);
  g_clear_pointer (&self->appended, g_byte_array_unref);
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

gboolean
elector_logs_has_committed (const ElectorLogs *self, const ElectorLoggedWrite *write)
{
  for (guint i = self->commits->len; i-- > 0;)
    if (elector_entries_hold_write (g_array_index (self->commits, ElectorCommit, i).entries, write))
      return TRUE;
  return FALSE;
}

/* Marks a write as appended, and returns whether it already was. */
static gboolean
mark_appended (ElectorLogs *self, guint32 number)
{
  guint8 bit = (guint8) (1U << number % 8);
  gboolean was_appended = FALSE;

  while (self->appended->len <= number / 8)
    g_byte_array_append (self->appended, &(guint8) { 0 }, 1);
  was_appended = (self->appended->data[number / 8] & bit) != 0;
  self->appended->data[number / 8] |= bit;
  return was_appended;
}

void
elector_logs_note_write (ElectorLogs *self, ElectorLoggedWrite write, ElectorEntries log)
{
  /* The marks spare all other writes a search of the whole history. */
  gboolean is_duplicate = mark_appended (self, write.number);

  for (guint i = self->writes->len; is_duplicate && !write.is_repeated && i-- > 0;)
    {
      const ElectorLoggedWrite *earlier = &g_array_index (self->writes, ElectorLoggedWrite, i);

      write.is_repeated =
          earlier->number == write.number && earlier->index < write.index && elector_entries_hold_write (log, earlier);
    }
  g_array_append_val (self->writes, write);
}

/* The entries of one log were appended in the order of their indices, so the newest write that it holds is its last. */
guint32
elector_logs_find_value (const ElectorLogs *self, ElectorEntries entries, const ElectorTermLeader *owner)
{
  for (guint i = self->writes->len; i-- > 0;)
    {
      const ElectorLoggedWrite *write = &g_array_index (self->writes, ElectorLoggedWrite, i);
      gboolean is_of_rival = owner != NULL && write->term == owner->term && write->node != owner->node;

      if (!write->is_repeated && !is_of_rival && elector_entries_hold_write (entries, write))
        return write->number;
    }
  return 0;
}

/* Terms never decrease along a log. So an entry that the committed ones lack cannot follow one of a later term. */
gboolean
elector_logs_exclude_write (const ElectorLogs *self, guint32 number)
{
  ElectorEntries committed = { 0 };
  gboolean was_appended = FALSE;

  if (self->commits->len > 0)
    committed = g_array_index (self->commits, ElectorCommit, self->commits->len - 1).entries;
  for (guint i = 0; i < self->writes->len; i++)
    {
      const ElectorLoggedWrite *copy = &g_array_index (self->writes, ElectorLoggedWrite, i);

      if (copy->number != number)
        continue;
      if (elector_entries_hold_write (committed, copy)
          || elector_entries_get_term (committed, committed.length) <= copy->term)
        return FALSE;
      was_appended = TRUE;
    }
  return was_appended && !self->is_unknown;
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
