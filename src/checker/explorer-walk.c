/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer-walk.h"

#include "base/explorer-crew.h"
#include "platform/platform.h"

#include <math.h>
#include <string.h>

/* How many steps are followed before it looks again whether to stop. */
#define STEPS_BETWEEN_LOOKS (1 << 16)

/* How many candidates ahead their memory is prefetched. */
#define PREFETCH_AHEAD 8

static gsize
get_recent_size (const ElectorWalk *self)
{
  return self->n_workers * ELECTOR_STORE_N_RECENT * sizeof *self->recent;
}

/* state_size is in bytes, and a multiple of 8. Borrows kind and data. */
void
elector_walk_begin (ElectorWalk *self, const ElectorWalkKind *kind, gpointer data, gsize state_size)
{
  const ElectorSearch *search = self->search;

  self->kind = kind;
  self->data = data;
  self->depth = 0;
  self->row = 0;
  self->stop = ELECTOR_OUTCOME_NONE;
  elector_store_init (&self->store, search->exact, state_size, &self->stop);
  self->store.limit = search->max_memory;
  self->n_workers = search->n_threads > 0 ? search->n_threads : elector_platform_count_cores ();
  self->looks_ahead = elector_search_looks_ahead (search);
  /* A fingerprint is not enough for an exact search, and in lockstep it is known too late. */
  if (!search->exact && search->assumption != ELECTOR_ASSUMPTION_LOCKSTEP
      && get_recent_size (self) <= search->max_memory / 8)
    self->recent = g_malloc0 (get_recent_size (self));
  for (guint shard = 0; shard < ELECTOR_STORE_N_SHARDS; shard++)
    {
      self->found[shard] = ELECTOR_STORE_NO_STATE;
      self->steps[shard].size = 2 * sizeof (guint32);
      self->ahead[shard].size = sizeof (guint8);
      for (guint i = 0; i < ELECTOR_WALK_ROUND_CHUNKS; i++)
        self->candidates[i][shard].size = sizeof (ElectorKnown) + state_size;
    }
}

void
elector_walk_end (ElectorWalk *self)
{
  for (guint shard = 0; shard < ELECTOR_STORE_N_SHARDS; shard++)
    {
      elector_rows_clear (&self->steps[shard]);
      elector_rows_clear (&self->ahead[shard]);
      for (guint i = 0; i < ELECTOR_WALK_ROUND_CHUNKS; i++)
        elector_rows_clear (&self->candidates[i][shard]);
    }
  g_clear_pointer (&self->recent, g_free);
  elector_store_clear (&self->store);
}

/* May be called from any thread. The first reason counts. */
void
elector_walk_stop (ElectorWalk *self, ElectorOutcome outcome)
{
  g_atomic_int_compare_and_exchange (&self->stop, ELECTOR_OUTCOME_NONE, (int) outcome);
}

/* --- A round --- */

/* Adds a state that follows the one at place after n_steps. It waits with the others until they are taken in. */
void
elector_walk_add (ElectorWalk *self, const ElectorWalkPlace *place, guint64 fingerprint, guint n_steps,
                  gboolean is_fault, gconstpointer state)
{
  ElectorKnown *candidate = elector_rows_add (&self->candidates[place->chunk][elector_store_get_shard (fingerprint)],
                                           &self->store);

  if (candidate == NULL)
    {
      elector_walk_stop (self, ELECTOR_OUTCOME_MEMORY);
      return;
    }
  *candidate = (ElectorKnown) { fingerprint, place->id, (guint16) (self->depth + n_steps), is_fault != FALSE };
  elector_store_copy (candidate + 1, state, self->store.state_size);
}

/* How many states of a shard are to be searched at this distance. */
static gsize
count_waiting (const ElectorWalk *self, guint shard)
{
  const ElectorRows *waiting = elector_store_get_waiting (&self->store, shard, self->depth);

  return waiting != NULL ? waiting->n : 0;
}

/* Expands states about in the order in which they were found: neighbors share many successors. */
static void
expand_chunk (gpointer data, guint worker, guint item)
{
  ElectorWalk *self = data;
  gsize begin = self->row + item * self->kind->chunk_rows;

  for (gsize i = begin; i < begin + self->kind->chunk_rows; i++)
    for (guint shard = 0; shard < ELECTOR_STORE_N_SHARDS && !g_atomic_int_get (&self->stop); shard++)
      if (i < count_waiting (self, shard))
        {
          const guint64 *row = elector_rows_get (elector_store_get_waiting (&self->store, shard, self->depth), i);
          ElectorWalkPlace place = { (guint32) *row, worker, item };

          __builtin_prefetch ((gconstpointer) ((guintptr) row + 64)); /* the next ones of this shard */
          self->kind->expand (self->data, &place, row + 1);
        }
}

/* Judges a state that is new, or nearer than before. */
static void
judge (ElectorWalk *self, guint32 id, gconstpointer state)
{
  guint shard = elector_store_get_shard_of_id (id);
  guint32 *found = &self->found[shard];
  guint8 flags = 0, *ahead = self->looks_ahead ? elector_rows_add (&self->ahead[shard], &self->store) : &flags;

  *ahead = 0;
  if (self->kind->judge (self->data, state, ahead) != 0
      && (*found == ELECTOR_STORE_NO_STATE
          || elector_known_is_before (elector_store_get_known (&self->store, id),
                                      elector_store_get_known (&self->store, *found))))
    *found = id;
}

/* Returns FALSE when there is no memory left; then nothing has changed. */
static gboolean
take_in_one (ElectorWalk *self, const ElectorKnown *it)
{
  guint shard = elector_store_get_shard (it->fingerprint);
  guint32 id, *step;
  ElectorStoreResult result;

  if (self->looks_ahead && (!elector_rows_reserve (&self->ahead[shard], &self->store)
                            || !elector_rows_reserve (&self->steps[shard], &self->store)))
    return FALSE;
  result = elector_store_add (&self->store, it, it + 1, &id);
  if (result == ELECTOR_STORE_FULL)
    return FALSE;
  if (result == ELECTOR_STORE_NEW)
    judge (self, id, it + 1);
  if (!self->looks_ahead || it->by_fault)
    return TRUE;
  step = elector_rows_add (&self->steps[shard], &self->store);
  step[0] = it->parent;
  step[1] = id;
  return TRUE;
}

static void
take_in (gpointer data, guint worker, guint shard)
{
  ElectorWalk *self = data;

  for (guint i = 0; i < self->n_chunks; i++)
    {
      ElectorRows *rows = &self->candidates[i][shard];

      for (gsize k = 0; k < rows->n && !g_atomic_int_get (&self->stop); k++)
        {
          const ElectorKnown *later = elector_rows_get (rows, MIN (k + PREFETCH_AHEAD, rows->n - 1));

          elector_store_prefetch (&self->store, later->fingerprint);
          if (!take_in_one (self, elector_rows_get (rows, k)))
            elector_walk_stop (self, ELECTOR_OUTCOME_MEMORY);
        }
      if (!g_atomic_int_get (&self->stop)) /* otherwise they are taken in when the search goes on */
        rows->n = 0;
    }
}

/* Sets the number of chunks of the next round. Returns FALSE when all at this depth are done. */
static gboolean
plan_round (ElectorWalk *self)
{
  gsize n = 0, chunk = self->kind->chunk_rows;

  for (guint shard = 0; shard < ELECTOR_STORE_N_SHARDS; shard++)
    n = MAX (n, count_waiting (self, shard));
  n -= MIN (n, self->row);
  self->n_chunks = (guint) MIN ((n + chunk - 1) / chunk, ELECTOR_WALK_ROUND_CHUNKS);
  return self->n_chunks > 0;
}

/* --- The search --- */

/* Adds a state in which all nodes have just booted. */
void
elector_walk_add_start (ElectorWalk *self, guint64 fingerprint, gconstpointer state)
{
  const ElectorWalkPlace nowhere = { .id = ELECTOR_STORE_NO_STATE };

  self->n_chunks = 1;
  elector_walk_add (self, &nowhere, fingerprint, 0, TRUE, state);
}

/* Returns the nearest state that breaks a property, or ELECTOR_STORE_NO_STATE. */
guint32
elector_walk_get_found (const ElectorWalk *self)
{
  guint32 best = ELECTOR_STORE_NO_STATE;

  for (guint i = 0; i < ELECTOR_STORE_N_SHARDS; i++)
    if (self->found[i] != ELECTOR_STORE_NO_STATE
        && (best == ELECTOR_STORE_NO_STATE
            || elector_known_is_before (elector_store_get_known (&self->store, self->found[i]),
                                        elector_store_get_known (&self->store, best))))
      best = self->found[i];
  return best;
}

/* Whether no state that is farther away than these can be as near as the one that was found. */
static gboolean
has_found (const ElectorWalk *self, guint depth)
{
  guint32 found = elector_walk_get_found (self);

  return found != ELECTOR_STORE_NO_STATE && elector_store_get_known (&self->store, found)->depth <= depth;
}

/* Notes how many states there were at this distance. */
static void
note_size (ElectorWalk *self)
{
  gsize n = 0;

  for (guint shard = 0; shard < ELECTOR_STORE_N_SHARDS; shard++)
    n += count_waiting (self, shard);
  self->n_before += n;
  memmove (self->sizes, self->sizes + 1, sizeof self->sizes - sizeof self->sizes[0]);
  self->sizes[ELECTOR_WALK_N_SIZES - 1] = n;
}

/* Returns how many states will follow those at the last distances, if their number falls as it has begun to: its growth
 * changes by the same factor from step to step. 0: it does not fall, or comes in waves, as in lockstep. */
static double
expect (const ElectorWalk *self)
{
  const gsize *sizes = self->sizes;
  double size = (double) sizes[6], growth, change, n = 0;

  if (sizes[0] == 0 || sizes[6] >= sizes[5] || self->search->assumption == ELECTOR_ASSUMPTION_LOCKSTEP)
    return 0;
  growth = log (size / (double) sizes[3]) / 3;
  change = (growth - log ((double) sizes[3] / (double) sizes[0]) / 3) / 3;
  for (; change < 0 && size > 1 && n < G_MAXUINT32; n += size)
    {
      growth += change;
      size *= exp (growth);
    }
  return n;
}

/* Tells how far it is. Limits the store, so that everything else could double its memory. */
static void
tell_progress (ElectorWalk *self)
{
  ElectorSearchProgress progress = { .depth = self->depth, .n_states = elector_store_get_n_states (&self->store) };
  double expected = expect (self);
  gsize others;

  if (expected > 0)
    progress.n_expected = MAX ((guint64) expected + self->n_before, progress.n_states);
  self->kind->count (self->data, &progress);
  progress.memory += self->recent != NULL ? get_recent_size (self) : 0;
  others = progress.memory;
  progress.memory += self->store.used;
  if (progress.memory > self->search->max_memory)
    elector_walk_stop (self, ELECTOR_OUTCOME_MEMORY);
  self->store.limit = self->search->max_memory - MIN (self->search->max_memory, 2 * others);
  self->tell (&progress, self->tell_data);
}

/* Searches the states at this distance from the start. */
static void
search_depth (ElectorWalk *self)
{
  gboolean ends_early = elector_search_lists_messages (self->search);

  while (g_atomic_int_get (&self->stop) == 0 && !(ends_early && has_found (self, self->depth + 1))
         && plan_round (self))
    {
      elector_share_out (self->n_workers, expand_chunk, self, self->n_chunks);
      elector_share_out (self->n_workers, take_in, self, ELECTOR_STORE_N_SHARDS);
      self->row += self->n_chunks * self->kind->chunk_rows;
      tell_progress (self);
    }
}

static gboolean
is_last_depth (const ElectorWalk *self)
{
  const ElectorRows *waiting;
  gboolean is_last = TRUE;

  for (guint i = 0; i < ELECTOR_STORE_N_SHARDS; i++)
    for (guint depth = self->depth + 1;
         is_last && (waiting = elector_store_get_waiting (&self->store, i, depth)) != NULL; depth++)
      is_last = waiting->n == 0;
  return is_last || has_found (self, self->depth + 1);
}

/* Lets a walk that has stopped go on with the states at the same distance, at the next elector_walk_run(). */
void
elector_walk_go_on (ElectorWalk *self)
{
  self->row = 0;
  self->store.limit = self->search->max_memory;
  if (self->recent != NULL) /* there was no memory for the last ones */
    memset (self->recent, 0, get_recent_size (self));
  g_atomic_int_set (&self->stop, ELECTOR_OUTCOME_NONE);
}

/* Searches until it finds something, all states are known, or it must stop. */
ElectorOutcome
elector_walk_run (ElectorWalk *self)
{
  int stop;

  elector_share_out (self->n_workers, take_in, self, ELECTOR_STORE_N_SHARDS);
  tell_progress (self);
  while (g_atomic_int_get (&self->stop) == 0 && !has_found (self, self->depth))
    {
      search_depth (self);
      if (g_atomic_int_get (&self->stop) != 0 || is_last_depth (self))
        break;
      note_size (self);
      elector_store_forget_waiting (&self->store, self->depth);
      self->depth++;
      self->row = 0;
      if (self->depth == G_MAXUINT16)
        elector_walk_stop (self, ELECTOR_OUTCOME_TOO_MANY);
    }
  tell_progress (self);
  stop = g_atomic_int_get (&self->stop);
  if (has_found (self, self->depth + 1))
    return ELECTOR_OUTCOME_FOUND;
  return stop != 0 ? (ElectorOutcome) stop : ELECTOR_OUTCOME_HOLDS;
}

/* Lists the states on the way from a start to this one, the last one first. */
GArray *
elector_walk_list_way (const ElectorWalk *self, guint32 id)
{
  GArray *way = g_array_new (FALSE, FALSE, sizeof (ElectorKnown));

  while (id != ELECTOR_STORE_NO_STATE)
    {
      const ElectorKnown *known = elector_store_get_known (&self->store, id);

      g_array_append_vals (way, known, 1);
      id = known->parent;
    }
  return way;
}

/* --- Where a way leads to a leader, or to agreement --- */

static guint8 *
get_ahead (const ElectorWalk *self, guint32 id)
{
  return elector_rows_get (&self->ahead[elector_store_get_shard_of_id (id)], elector_store_get_number (id));
}

/* Notes that a bound may hide a way from a state. */
void
elector_walk_mark_way (ElectorWalk *self, guint32 id)
{
  if (self->looks_ahead)
    *get_ahead (self, id) |= ELECTOR_AHEAD_WAYS;
}

/* Follows the steps that lead to a shard backwards. Returns whether another state has got a way. */
static gboolean
spread_in_shard (ElectorWalk *self, guint shard)
{
  gboolean changed = FALSE;

  for (gsize k = self->steps[shard].n; k > 0; k--)
    {
      const guint32 *step = elector_rows_get (&self->steps[shard], k - 1);
      guint8 *from = get_ahead (self, step[0]);

      if (k % STEPS_BETWEEN_LOOKS == 0 && g_atomic_int_get (&self->stop))
        return FALSE;
      if ((~*from & ELECTOR_AHEAD_WAYS) == 0 || (~*from & *get_ahead (self, step[1]) & ELECTOR_AHEAD_WAYS) == 0)
        continue;
      *from |= *get_ahead (self, step[1]) & ELECTOR_AHEAD_WAYS;
      changed = TRUE;
    }
  return changed;
}

/* Marks all states from which a way leads to a marked one. Later steps usually lead farther away from the start, so
 * going through them backwards marks most states in the first round. Ways across shards take more rounds. */
static void
spread (ElectorWalk *self)
{
  gboolean changed = TRUE;

  while (changed && !g_atomic_int_get (&self->stop))
    {
      changed = FALSE;
      for (guint i = 0; i < ELECTOR_STORE_N_SHARDS; i++)
        changed |= spread_in_shard (self, i);
    }
}

/* Returns the state nearest to the start that must have a way but has none, or ELECTOR_STORE_NO_STATE. Sets ahead to
 * its ElectorAheadFlags. All states must be known. */
guint32
elector_walk_find_stuck (ElectorWalk *self, guint *ahead)
{
  guint32 stuck = ELECTOR_STORE_NO_STATE;
  const ElectorKnown *best = NULL;

  spread (self);
  for (guint i = 0; i < ELECTOR_STORE_N_SHARDS && !g_atomic_int_get (&self->stop); i++)
    for (guint number = 0; number < self->store.shards[i].known.n; number++)
      {
        guint32 id = elector_store_get_id (i, number), flags = *get_ahead (self, id);
        const ElectorKnown *known = elector_store_get_known (&self->store, id);

        if ((flags & ELECTOR_AHEAD_JUDGED) != 0 && (~flags & ELECTOR_AHEAD_WAYS) != 0
            && (best == NULL || elector_known_is_before (known, best)))
          {
            *ahead = flags;
            stuck = id;
            best = known;
          }
      }
  return stuck;
}
