/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/entries.h"

/* Each run holds a reference to the one that was stored before it, and so to all that it can point to. */
typedef struct ElectorStoredRun
{
  ElectorEntryRun run;
  struct ElectorStoredRun *older;
  gatomicrefcount references;
  guint32 highest_term; /* of this run and the older ones */
  ElectorNodeId author;
} StoredRun;

/* Goes back to the next index at which either log has another term. */
static void
skip_run (ElectorEntries *one, ElectorEntries *other)
{
  guint32 length = MAX (one->last->first, other->last->first) - 1;

  *one = elector_entries_get_prefix (*one, length);
  *other = elector_entries_get_prefix (*other, length);
}

guint32
elector_entries_count_common (ElectorEntries one, ElectorEntries other)
{
  guint32 common = MIN (one.length, other.length);

  one = elector_entries_get_prefix (one, common);
  other = elector_entries_get_prefix (other, common);
  while (one.last != other.last && one.last != NULL && other.last != NULL)
    {
      gboolean differs = one.last->term != other.last->term;

      skip_run (&one, &other);
      if (differs)
        common = one.length;
    }
  return common;
}

guint32
elector_entries_find_last_match (ElectorEntries one, ElectorEntries other)
{
  one = elector_entries_get_prefix (one, other.length);
  other = elector_entries_get_prefix (other, one.length);
  while (one.last != NULL && other.last != NULL && one.last->term != other.last->term)
    skip_run (&one, &other);
  return one.length;
}

GArray *
elector_entries_list_runs (ElectorEntries self)
{
  GArray *runs = g_array_new (FALSE, FALSE, sizeof (ElectorTermRun));
  guint n = 0;

  for (const ElectorEntryRun *run = self.last; run != NULL; run = run->before)
    n++;
  g_array_set_size (runs, n);
  for (const ElectorEntryRun *run = self.last; run != NULL; run = run->before)
    {
      g_array_index (runs, ElectorTermRun, --n) = (ElectorTermRun) { run->term, self.length - run->first + 1 };
      self.length = run->first - 1;
    }
  return runs;
}

/* Makes self, which is initialized or zero, equal to other. */
void
elector_entry_store_copy (ElectorEntryStore *self, const ElectorEntryStore *other)
{
  if (other->newest != NULL)
    g_atomic_ref_count_inc (&other->newest->references);
  elector_entry_store_clear (self);
  *self = *other;
}

void
elector_entry_store_clear (ElectorEntryStore *self)
{
  StoredRun *run = self->newest;

  while (run != NULL && g_atomic_ref_count_dec (&run->references))
    {
      StoredRun *older = run->older;

      g_free (run);
      run = older;
    }
  *self = (ElectorEntryStore) { 0 };
}

ElectorEntries
elector_entry_store_extend (ElectorEntryStore *self, ElectorEntries log, guint32 length, guint32 term,
                            ElectorNodeId author)
{
  StoredRun *added = NULL;
  gboolean is_twin = FALSE;

  if (length <= log.length)
    return log;
  if (log.last != NULL && log.last->term == term)
    return (ElectorEntries) { log.last, length };
  for (const StoredRun *known = self->newest; known != NULL && known->highest_term >= term; known = known->older)
    if (known->run.term == term)
      {
        if (known->run.before == log.last && known->run.first == log.length + 1)
          return (ElectorEntries) { &known->run, length };
        is_twin = TRUE;
      }
  self->has_twins |= is_twin;
  self->highest_term = MAX (self->highest_term, term);
  added = g_new (StoredRun, 1);
  *added = (StoredRun) { .run = { log.last, log.length + 1, term },
                         .older = self->newest,
                         .highest_term = self->highest_term,
                         .author = author };
  g_atomic_ref_count_init (&added->references);
  self->newest = added;
  return (ElectorEntries) { &added->run, length };
}

ElectorEntries
elector_entry_store_find (const ElectorEntryStore *self, guint32 length, guint32 term, ElectorNodeId author)
{
  ElectorEntries found = { 0 };

  for (const StoredRun *known = self->newest; known != NULL && known->highest_term >= term; known = known->older)
    if (known->run.term == term && known->run.first <= length)
      {
        if (known->author == author)
          return (ElectorEntries) { &known->run, length };
        if (found.last == NULL)
          found = (ElectorEntries) { &known->run, length };
      }
  return found;
}
