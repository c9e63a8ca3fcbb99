/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-store.h"

#define NUMBER_BITS ELECTOR_STORE_NUMBER_BITS
#define MAX_NUMBER ((1u << NUMBER_BITS) - 2)
#define NUMBER_MASK ((1u << NUMBER_BITS) - 1)
#define N_SLOTS_AT_FIRST 1024
#define ROWS_AT_FIRST 64

/* How many slots are moved before the store checks again whether to stop. */
#define MOVES_BETWEEN_LOOKS 65536

/* --- Memory --- */

/* Reserves bytes. Returns FALSE if that would exceed the limit. */
static gboolean
account (ElectorStore *self, gsize bytes)
{
  gsize before = (gsize) g_atomic_pointer_add (&self->used, (gssize) bytes);

  if (before + bytes <= self->limit)
    return TRUE;
  g_atomic_pointer_add (&self->used, -(gssize) bytes);
  return FALSE;
}

static void
give_back (ElectorStore *self, gsize bytes)
{
  g_atomic_pointer_add (&self->used, -(gssize) bytes);
}

/* Makes room for more rows. Returns FALSE when there is no memory left. */
gboolean
elector_rows_grow (ElectorRows *self, ElectorStore *store)
{
  gsize more = MAX (ROWS_AT_FIRST, self->capacity / 4);

  if (!account (store, more * self->size))
    return FALSE;
  self->capacity += more;
  self->data = g_realloc (self->data, self->capacity * self->size);
  return TRUE;
}

void
elector_rows_clear (ElectorRows *self)
{
  g_clear_pointer (&self->data, g_free);
  self->n = self->capacity = 0;
}

/* state_size is in bytes, and a multiple of 8. Borrows stop. */
void
elector_store_init (ElectorStore *self, gboolean exact, gsize state_size, int *stop)
{
  memset (self, 0, sizeof *self);
  self->exact = exact;
  self->state_size = state_size;
  self->stop = stop;
  for (guint i = 0; i < ELECTOR_STORE_N_SHARDS; i++)
    {
      self->shards[i].known.size = sizeof (ElectorKnown) + (exact ? state_size : 0);
      /* With this much room, those of two shards are never on one cache line. */
      self->shards[i].waiting = g_array_sized_new (FALSE, FALSE, sizeof (ElectorRows), ELECTOR_STORE_CACHE_LINE);
    }
}

void
elector_store_clear (ElectorStore *self)
{
  for (guint i = 0; i < ELECTOR_STORE_N_SHARDS; i++)
    {
      ElectorStoreShard *shard = &self->shards[i];

      for (guint depth = 0; depth < shard->waiting->len; depth++)
        elector_rows_clear (&g_array_index (shard->waiting, ElectorRows, depth));
      g_array_unref (shard->waiting);
      elector_rows_clear (&shard->known);
      g_free (shard->slots);
    }
  memset (self, 0, sizeof *self);
}

/* --- Looking up. The highest bits of a fingerprint choose the shard, the lowest bits the slot. A slot holds 1 + the
 * number, and some more bits of the fingerprint above it, so that few wrong states are compared. --- */

static guint32
get_tag (guint64 fingerprint)
{
  return (guint32) (fingerprint >> (64 - 2 * ELECTOR_STORE_SHARD_BITS)) << NUMBER_BITS;
}

static guint
get_number (guint32 slot)
{
  return (slot & NUMBER_MASK) - 1;
}

/* Returns the slot of a state, or the free one where it belongs. */
static gsize
find_slot (const ElectorStore *self, const ElectorStoreShard *shard, guint64 fingerprint, gconstpointer state)
{
  guint32 tag = get_tag (fingerprint);
  gsize slot = fingerprint & (shard->n_slots - 1);

  for (; shard->slots[slot] != 0; slot = (slot + 1) & (shard->n_slots - 1))
    if ((shard->slots[slot] & ~NUMBER_MASK) == tag)
      {
        const ElectorKnown *known = elector_rows_get (&shard->known, get_number (shard->slots[slot]));

        if (known->fingerprint == fingerprint
            && (!self->exact || memcmp (known + 1, state, self->state_size) == 0))
          return slot;
      }
  return slot;
}

/* Returns FALSE, and leaves the slots unchanged, when there is no memory left or the search must stop. */
static gboolean
grow_slots (ElectorStore *self, ElectorStoreShard *shard)
{
  gsize n = MAX (N_SLOTS_AT_FIRST, 2 * shard->n_slots);
  guint32 *slots;

  if (!account (self, n * sizeof *slots))
    return FALSE;
  slots = g_new0 (guint32, n);
  for (guint i = 0; i < shard->known.n; i++)
    {
      guint64 fingerprint = ((const ElectorKnown *) elector_rows_get (&shard->known, i))->fingerprint;
      gsize slot = fingerprint & (n - 1);

      if (i % MOVES_BETWEEN_LOOKS == 0 && g_atomic_int_get (self->stop))
        {
          g_free (slots);
          give_back (self, n * sizeof *slots);
          return FALSE;
        }
      while (slots[slot] != 0)
        slot = (slot + 1) & (n - 1);
      slots[slot] = get_tag (fingerprint) | (i + 1);
    }
  g_free (shard->slots);
  give_back (self, shard->n_slots * sizeof *slots);
  shard->slots = slots;
  shard->n_slots = n;
  return TRUE;
}

/* Returns where the states of a shard wait that are to be searched at this depth. */
static ElectorRows *
get_waiting (ElectorStore *self, ElectorStoreShard *shard, guint depth)
{
  while (shard->waiting->len <= depth)
    {
      ElectorRows rows = { .size = sizeof (guint64) + self->state_size };

      g_array_append_val (shard->waiting, rows);
    }
  return &g_array_index (shard->waiting, ElectorRows, depth);
}

/* Adds a state, unless it is known and as near. Sets id unless there is no memory left; then nothing has changed. Only
 * one thread at a time may use a shard. */
ElectorStoreResult
elector_store_add (ElectorStore *self, const ElectorKnown *known, gconstpointer state, guint32 *id)
{
  guint index = elector_store_get_shard (known->fingerprint);
  ElectorStoreShard *shard = &self->shards[index];
  ElectorRows *waiting;
  ElectorKnown *row = NULL;
  guint64 *task;
  gsize slot;

  /* Half full is fast, and three quarters save memory. */
  if ((4 * (shard->known.n + 1) > 3 * shard->n_slots
       || (2 * (shard->known.n + 1) > shard->n_slots && self->used < self->limit / 2))
      && !grow_slots (self, shard))
    return ELECTOR_STORE_FULL;
  slot = find_slot (self, shard, known->fingerprint, state);
  if (shard->slots[slot] != 0)
    {
      *id = elector_store_get_id (index, get_number (shard->slots[slot]));
      row = elector_store_get_known (self, *id);
      if (row->depth <= known->depth)
        return ELECTOR_STORE_KNOWN;
    }
  waiting = get_waiting (self, shard, known->depth);
  if (!elector_rows_reserve (waiting, self)
      || (row == NULL && (shard->known.n == MAX_NUMBER || !elector_rows_reserve (&shard->known, self))))
    return ELECTOR_STORE_FULL;
  if (row == NULL)
    {
      row = elector_rows_add (&shard->known, self);
      shard->slots[slot] = get_tag (known->fingerprint) | (guint32) shard->known.n;
      *id = elector_store_get_id (index, (guint) shard->known.n - 1);
    }
  *row = *known;
  if (self->exact)
    elector_store_copy (row + 1, state, self->state_size);
  task = elector_rows_add (waiting, self);
  *task = *id;
  elector_store_copy (task + 1, state, self->state_size);
  return ELECTOR_STORE_NEW;
}

/* The states at this depth have been searched. */
void
elector_store_forget_waiting (ElectorStore *self, guint depth)
{
  for (guint i = 0; i < ELECTOR_STORE_N_SHARDS; i++)
    if (depth < self->shards[i].waiting->len)
      {
        ElectorRows *rows = &g_array_index (self->shards[i].waiting, ElectorRows, depth);

        give_back (self, rows->capacity * rows->size);
        elector_rows_clear (rows);
      }
}

guint64
elector_store_get_n_states (const ElectorStore *self)
{
  guint64 n = 0;

  for (guint i = 0; i < ELECTOR_STORE_N_SHARDS; i++)
    n += self->shards[i].known.n;
  return n;
}
