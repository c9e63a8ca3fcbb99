/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Goes through all states that can follow the start, the nearest first, with several threads. Both searches do it: the
 * one that does not care how many messages are under way, and the one that counts them.
 *
 * States at the same distance are searched in rounds. In each round, threads first expand chunks of them, and sort the
 * successors by shard. Then threads add the successors to the shards of the store, one thread for each shard, in the
 * order of the chunks. So the numbers of states, and what is found, do not depend on the number of threads. A
 * thread gets its chunks in this order, too, so it leaves out only states that it has already added. */

#pragma once

#include "explorer-store.h"
#include "explorer.h"

#define ELECTOR_WALK_ROUND_CHUNKS 16
#define ELECTOR_WALK_N_SIZES 7

/* Where a search tells how far it is, from any thread. */
typedef void (*ElectorTellProgress) (const ElectorSearchProgress *progress, gpointer data);

/* A state that is being expanded. */
typedef struct
{
  guint32 id;
  guint worker; /* from 0 on: a different number for each thread */
  guint chunk;
} ElectorWalkPlace;

/* What the two searches do in their own ways. */
typedef struct
{
  /* Calls elector_walk_add() for each successor; for none if a nearer way to the state has been found since. */
  void (*expand) (gpointer data, const ElectorWalkPlace *place, gconstpointer state);
  /* Returns the properties that the state breaks. Sets ahead to ElectorAheadFlags, which are 0 before. */
  guint32 (*judge) (gpointer data, gconstpointer state, guint8 *ahead);
  /* Sets the number of transitions, that of full networks, and the bytes in use without those of the walk. */
  void (*count) (gpointer data, ElectorSearchProgress *progress);
  /* Fills in the finding when the walk has come to this outcome. Returns the outcome of the whole search. */
  ElectorOutcome (*finish) (gpointer data, ElectorOutcome outcome);
  /* Frees data, and calls elector_walk_end(). */
  void (*end) (gpointer data);
  guint chunk_rows; /* how many states of each shard one thread expands before their successors are taken in */
} ElectorWalkKind;

typedef struct
{
  /* Set by who starts it; borrowed. */
  const ElectorSearch *search;
  GCancellable *cancellable;
  ElectorTellProgress tell;
  gpointer tell_data;
  ElectorSearchFinding *finding;

  const ElectorWalkKind *kind;
  gpointer data;
  guint n_workers;
  ElectorStore store;
  gboolean looks_ahead; /* the next two are kept */
  ElectorRows steps[ELECTOR_STORE_N_SHARDS]; /* of guint32 pairs (from, to), in the shard of to */
  ElectorRows ahead[ELECTOR_STORE_N_SHARDS]; /* ElectorAheadFlags (guint8) of each state; small, to be read fast */
  guint depth;        /* of the states that are being expanded */
  gsize row;          /* those that wait before this row are done, in every shard */
  gsize n_before;     /* states that are nearer */
  gsize sizes[ELECTOR_WALK_N_SIZES]; /* how many there were at the last distances, the last one last */
  guint n_chunks;
  ElectorRows candidates[ELECTOR_WALK_ROUND_CHUNKS][ELECTOR_STORE_N_SHARDS];
  guint64 *recent; /* see elector_recent_note(): those of each worker, or NULL */
  guint32 found[ELECTOR_STORE_N_SHARDS]; /* the nearest state that breaks a property, or ELECTOR_STORE_NO_STATE */
  int stop; /* atomic: ElectorOutcome, if the threads must stop */
} ElectorWalk;

static inline guint64 *
elector_walk_get_recent (const ElectorWalk *self, guint worker)
{
  return self->recent != NULL ? self->recent + worker * ELECTOR_STORE_N_RECENT : NULL;
}

void elector_walk_begin (ElectorWalk *self, const ElectorWalkKind *kind, gpointer data, gsize state_size);
void elector_walk_end (ElectorWalk *self);

void elector_walk_add_start (ElectorWalk *self, guint64 fingerprint, gconstpointer state);
void elector_walk_add (ElectorWalk *self, const ElectorWalkPlace *place, guint64 fingerprint, guint n_steps,
                       gboolean is_fault, gconstpointer state);
void elector_walk_mark_way (ElectorWalk *self, guint32 id);
void elector_walk_stop (ElectorWalk *self, ElectorOutcome outcome);
void elector_walk_go_on (ElectorWalk *self);
ElectorOutcome elector_walk_run (ElectorWalk *self);
guint32 elector_walk_get_found (const ElectorWalk *self);
guint32 elector_walk_find_stuck (ElectorWalk *self, guint *ahead);
GArray *elector_walk_list_way (const ElectorWalk *self, guint32 id);

/* Begins to search an asynchronous cluster, whatever number of messages is under way: explorer-async.c. Returns
 * ELECTOR_OUTCOME_NONE, or why it cannot. */
ElectorOutcome elector_async_begin (ElectorWalk *walk);

/* Begins to search a cluster state by state, with each message under way: explorer-exact.c. It is needed where it
 * matters which messages are still under way, or how much time has passed. */
void elector_exact_begin (ElectorWalk *walk);
