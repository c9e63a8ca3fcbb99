/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Stores all states seen so far, each with the nearest state that leads to it, and those that are still to be searched.
 *
 * Fingerprints divide the store into shards, so that several threads can add states at once, each to another shard. The
 * store keeps the fingerprint of each state, and also the whole state if it is exact. A state waits whole until its
 * distance from the start is searched.
 *
 * Memory is counted as it is allocated, and never exceeds the limit. */

#pragma once

#include <gio/gio.h>
#include <string.h>

#define ELECTOR_STORE_SHARD_BITS 4
#define ELECTOR_STORE_N_SHARDS (1u << ELECTOR_STORE_SHARD_BITS)
#define ELECTOR_STORE_NO_STATE G_MAXUINT32

/* Data that different threads write must be this many bytes apart: processors fetch cache lines of 64 bytes in
 * pairs. */
#define ELECTOR_STORE_CACHE_LINE 128

/* Fingerprints that one thread has come across lately, each in a slot of its own. Most steps lead to a state that
 * another one led to just before. NULL: none are noted. */
#define ELECTOR_STORE_N_RECENT (G_MAXUINT16 + 1u) /* no fewer: see elector_recent_note() */

static G_ALWAYS_INLINE inline void
elector_recent_prefetch (guint64 *recent, guint64 fingerprint)
{
  if (recent != NULL)
    __builtin_prefetch (&recent[fingerprint % ELECTOR_STORE_N_RECENT], 1);
}

/* Notes a fingerprint, and how far away its state is. Returns whether it was there, and no farther away. The slot says
 * what the lowest bits of a fingerprint are, so the depth takes their place. */
static inline gboolean
elector_recent_note (guint64 *recent, guint64 fingerprint, guint16 depth)
{
  guint slot = fingerprint % ELECTOR_STORE_N_RECENT;
  guint64 rest = fingerprint - slot;
  gboolean is_there = recent != NULL && recent[slot] - rest <= depth;

  if (recent != NULL && !is_there)
    recent[slot] = rest + depth;
  return is_there;
}

/* Copies a state. Both have room for a multiple of 8 bytes. */
static inline void
elector_store_copy (gpointer to, gconstpointer from, gsize size)
{
  for (gsize i = 0; i < size; i += sizeof (guint64))
    memcpy ((guint8 *) to + i, (const guint8 *) from + i, sizeof (guint64));
}

/* Rows of equal size. */
typedef struct
{
  guint8 *data;
  gsize size; /* of a row */
  gsize n;
  gsize capacity;
} ElectorRows;

/* Whether a way leads from a state to a leader, or to agreement. */
typedef enum
{
  ELECTOR_AHEAD_LEADER = 1 << 0,    /* a way to a leader exists, or nobody asks for one, or a bound may hide one */
  ELECTOR_AHEAD_AGREEMENT = 1 << 1, /* the same for agreement */
  ELECTOR_AHEAD_WAYS = 3,
  ELECTOR_AHEAD_JUDGED = 1 << 2, /* both ways must exist */
} ElectorAheadFlags;

/* A state that was seen. If the store is exact, the whole state follows. */
typedef struct
{
  guint64 fingerprint;
  guint32 parent;   /* ELECTOR_STORE_NO_STATE: it is a start */
  guint16 depth;    /* number of steps from the start */
  guint16 by_fault; /* a fault led to it */
} ElectorKnown;

typedef struct
{
  ElectorRows known;   /* of ElectorKnown */
  guint32 *slots;      /* by fingerprint; 0 is free */
  gsize n_slots;       /* a power of two */
  GArray *waiting;     /* of ElectorRows, by depth: a number (guint64), and the whole state */
  guint8 apart[ELECTOR_STORE_CACHE_LINE]; /* keeps the next shard off this cache line */
} ElectorStoreShard;

typedef struct
{
  gboolean exact;
  gsize state_size;
  gsize limit; /* bytes */
  gsize used;  /* atomic: bytes allocated */
  int *stop;   /* atomic, borrowed: the search must stop */
  ElectorStoreShard shards[ELECTOR_STORE_N_SHARDS];
} ElectorStore;

typedef enum
{
  ELECTOR_STORE_NEW,   /* or nearer than before */
  ELECTOR_STORE_KNOWN,
  ELECTOR_STORE_FULL,  /* no memory left, or the search must stop */
} ElectorStoreResult;

static inline gpointer
elector_rows_get (const ElectorRows *self, gsize i)
{
  return self->data + i * self->size;
}

/* Whether it is nearer to the start than the other one; among equally near ones the fingerprint decides. */
static inline gboolean
elector_known_is_before (const ElectorKnown *self, const ElectorKnown *other)
{
  return self->depth != other->depth ? self->depth < other->depth : self->fingerprint < other->fingerprint;
}

/* The highest bits choose the shard. */
static inline guint
elector_store_get_shard (guint64 fingerprint)
{
  return (guint) (fingerprint >> (64 - ELECTOR_STORE_SHARD_BITS));
}

/* An id holds a shard, and the state's number in it, from 0 on. */
#define ELECTOR_STORE_NUMBER_BITS (32 - ELECTOR_STORE_SHARD_BITS)

static inline guint32
elector_store_get_id (guint shard, guint number)
{
  return shard << ELECTOR_STORE_NUMBER_BITS | number;
}

static inline guint
elector_store_get_shard_of_id (guint32 id)
{
  return id >> ELECTOR_STORE_NUMBER_BITS;
}

static inline guint
elector_store_get_number (guint32 id)
{
  return id & ((1u << ELECTOR_STORE_NUMBER_BITS) - 1);
}

static inline ElectorKnown *
elector_store_get_known (const ElectorStore *self, guint32 id)
{
  return elector_rows_get (&self->shards[elector_store_get_shard_of_id (id)].known, elector_store_get_number (id));
}

/* Prefetches the slot of a fingerprint that will be looked up soon. Always inlined: GCC leaves out a call that does
 * nothing but prefetch. */
static G_ALWAYS_INLINE inline void
elector_store_prefetch (const ElectorStore *self, guint64 fingerprint)
{
  const ElectorStoreShard *shard = &self->shards[elector_store_get_shard (fingerprint)];

  if (shard->slots != NULL)
    __builtin_prefetch (&shard->slots[fingerprint & (shard->n_slots - 1)]);
}

/* Returns the states of a shard that wait to be searched at this depth, or NULL. Borrowed. */
static inline const ElectorRows *
elector_store_get_waiting (const ElectorStore *self, guint shard, guint depth)
{
  GArray *waiting = self->shards[shard].waiting;

  return depth < waiting->len ? &g_array_index (waiting, ElectorRows, depth) : NULL;
}

void elector_store_init (ElectorStore *self, gboolean exact, gsize state_size, int *stop);
void elector_store_clear (ElectorStore *self);

ElectorStoreResult elector_store_add (ElectorStore *self, const ElectorKnown *known, gconstpointer state, guint32 *id);
void elector_store_forget_waiting (ElectorStore *self, guint depth);
guint64 elector_store_get_n_states (const ElectorStore *self);

gboolean elector_rows_grow (ElectorRows *self, ElectorStore *store);
void elector_rows_clear (ElectorRows *self);

/* Makes room for one more row. Returns FALSE when there is no memory left. */
static inline gboolean
elector_rows_reserve (ElectorRows *self, ElectorStore *store)
{
  return self->n < self->capacity || elector_rows_grow (self, store);
}

/* Adds a row. Returns its memory, or NULL when there is none left. */
static inline gpointer
elector_rows_add (ElectorRows *self, ElectorStore *store)
{
  return elector_rows_reserve (self, store) ? elector_rows_get (self, self->n++) : NULL;
}
