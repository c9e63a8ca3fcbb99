/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "script/history.h"

#include "core/protocol.h"

/* The keys of both tables are the first members of their entries. */
struct ElectorInputHistories
{
  GHashTable *histories; /* a set of ElectorInputHistory */
  GHashTable *classes;   /* a set of Class */
};

typedef struct
{
  guint64 key;
  const ElectorInputHistory *first;
} Class;

ElectorInputHistories *
elector_input_histories_new (void)
{
  ElectorInputHistories *self = g_new0 (ElectorInputHistories, 1);

  self->histories = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  self->classes = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  return self;
}

void
elector_input_histories_free (ElectorInputHistories *self)
{
  g_hash_table_unref (self->classes);
  g_hash_table_unref (self->histories);
  g_free (self);
}

guint
elector_input_histories_count (const ElectorInputHistories *self)
{
  return g_hash_table_size (self->histories);
}

const ElectorInputHistory *
elector_input_histories_find (const ElectorInputHistories *self, guint64 id)
{
  return g_hash_table_lookup (self->histories, &id);
}

const ElectorInputHistory *
elector_input_histories_add (ElectorInputHistories *self, const ElectorInputHistory *history)
{
  ElectorInputHistory *stored = g_hash_table_lookup (self->histories, history);

  if (stored != NULL)
    return stored;
  stored = g_memdup2 (history, sizeof *history);
  g_hash_table_add (self->histories, stored);
  return stored;
}

const ElectorInputHistory *
elector_input_histories_find_equal (ElectorInputHistories *self, const ElectorInputHistory *history, guint32 disk)
{
  const Class own = { history->fingerprint + disk, history };
  const Class *known = g_hash_table_lookup (self->classes, &own);

  if (known != NULL)
    return known->first;
  g_hash_table_add (self->classes, g_memdup2 (&own, sizeof own));
  return history;
}

gboolean
elector_input_histories_reveal_clock (const ElectorInputHistories *self, const ElectorInputHistory *history)
{
  const ElectorInputHistory *before = NULL;

  if (history->kind != ELECTOR_INPUT_TIMER)
    return FALSE;
  before = elector_input_histories_find (self, history->parent);
  return before->fingerprint != 0 && before->kind == history->kind && before->which == history->which
         && before->seed == history->seed && before->essence != history->essence
         && elector_input_histories_find (self, before->parent)->fingerprint == before->fingerprint;
}
