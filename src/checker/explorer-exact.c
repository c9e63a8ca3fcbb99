/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Searches a cluster whose states list each message under way.
 *
 * The search of explorer-async.c falls back to this one if it cannot build its machines. The network then stays the
 * same: a set that only grows. Whatever was sent may arrive at any time, never, or again. */

#include "explorer-walk.h"
#include "explorer-way.h"

/* Longest example to show when no way leads to a leader. */
#define MAX_SHOWN 40

/* The data of one thread. */
typedef struct
{
  ElectorModelView view;
  ElectorSuccessor *successors;
  guint64 n_transitions;
  gboolean has_cut; /* a bound has left out a step */
  guint8 apart[ELECTOR_STORE_CACHE_LINE];
} Worker;

typedef struct
{
  ElectorWalk *walk; /* borrowed */
  ElectorModel model;
  Worker *workers;
  ElectorWay way;      /* to what was found */
  ElectorSuccessor at; /* the state to which it leads */
} Exact;

/* Whether the step is neither a fault nor a recovery. */
static gboolean
is_step (const ElectorSuccessor *self)
{
  return self->kind == ELECTOR_MOVE_DELIVER || self->kind == ELECTOR_MOVE_MISS || self->kind == ELECTOR_MOVE_TIMER;
}

static void
expand (gpointer data, const ElectorWalkPlace *place, gconstpointer state)
{
  Exact *self = data;
  Worker *worker = &self->workers[place->worker];
  guint n = elector_model_expand (&worker->view, state, worker->successors,
                                  elector_walk_get_recent (self->walk, place->worker));

  worker->n_transitions += n + worker->view.n_recent;
  worker->has_cut |= worker->view.cut;
  if (worker->view.cut)
    elector_walk_mark_way (self->walk, place->id);
  for (guint i = 0; i < n && !g_atomic_int_get (&self->model.too_many); i++)
    elector_walk_add (self->walk, place, worker->successors[i].fingerprint, 1, !is_step (&worker->successors[i]),
                      worker->successors[i].words);
  if (g_atomic_int_get (&self->model.too_many))
    elector_walk_stop (self->walk, ELECTOR_OUTCOME_TOO_MANY);
}

static guint32
judge (gpointer data, gconstpointer state, guint8 *ahead)
{
  const Exact *self = data;
  ElectorModelVerdict verdict;

  elector_model_judge (&self->model, state, &verdict);
  *ahead = (guint8) verdict.ahead;
  return verdict.broken;
}

static void
count (gpointer data, ElectorSearchProgress *progress)
{
  const Exact *self = data;

  progress->memory = elector_model_get_memory (&self->model);
  for (guint i = 0; i < self->walk->n_workers; i++)
    {
      const ElectorModelView *view = &self->workers[i].view;

      progress->n_transitions += self->workers[i].n_transitions;
      progress->n_full += view->n_full;
      progress->memory += view->steps_capacity * sizeof (ElectorModelStep) + view->sent->len * sizeof (guint16);
    }
}

/* --- What was found --- */

static void
add_move (Exact *self, const ElectorSuccessor *next)
{
  elector_way_add (&self->way, next->node, self->at.words[next->node], (ElectorMoveKind) next->kind, next->what);
  elector_way_wait (&self->way, next->passed);
  self->at = *next;
}

/* Follows the fingerprints from the start to a state. */
static void
go_to (Exact *self, guint32 id)
{
  Worker *worker = &self->workers[0];
  g_autoptr (GArray) states = elector_walk_list_way (self->walk, id);
  guint choice = 0;

  while (elector_model_boot (&worker->view, choice, &self->at)
         && self->at.fingerprint != g_array_index (states, ElectorKnown, states->len - 1).fingerprint)
    choice++;
  elector_way_init (&self->way, &worker->view, self->walk->finding->moves);
  elector_way_wait (&self->way, self->at.passed);
  for (guint left = states->len - 1; left > 0; left--)
    {
      guint n = elector_model_expand (&worker->view, self->at.words, worker->successors, NULL), i = 0;

      while (i < n && worker->successors[i].fingerprint != g_array_index (states, ElectorKnown, left - 1).fingerprint)
        i++;
      g_assert (i < n);
      add_move (self, &worker->successors[i]);
    }
}

static guint32
get_term (const ElectorModel *model, const guint16 *words)
{
  ElectorModelVerdict verdict;

  elector_model_judge (model, words, &verdict);
  return verdict.term;
}

static gboolean
has_seen (GArray *fingerprints, guint64 fingerprint)
{
  for (guint i = 0; i < fingerprints->len; i++)
    if (g_array_index (fingerprints, guint64, i) == fingerprint)
      return TRUE;
  return FALSE;
}

/* Continues without faults until nothing can happen, the next term's election ends, or a state repeats. */
static void
go_on (Exact *self)
{
  Worker *worker = &self->workers[0];
  g_autoptr (GArray) fingerprints = g_array_new (FALSE, FALSE, sizeof (guint64));
  guint32 last_term = get_term (&self->model, self->at.words) + 1;

  while (fingerprints->len < MAX_SHOWN && !has_seen (fingerprints, self->at.fingerprint))
    {
      guint n = elector_model_expand (&worker->view, self->at.words, worker->successors, NULL), i = 0;

      g_array_append_val (fingerprints, self->at.fingerprint);
      while (i < n && !is_step (&worker->successors[i]))
        i++;
      if (i == n || get_term (&self->model, worker->successors[i].words) > last_term)
        return;
      add_move (self, &worker->successors[i]);
    }
}

/* Keeps the moves to a state that breaks a property. */
static ElectorOutcome
note_broken (Exact *self)
{
  ElectorSearchFinding *finding = self->walk->finding;
  ElectorModelVerdict verdict;
  ElectorOutcome outcome;

  go_to (self, elector_walk_get_found (self->walk));
  elector_model_judge (&self->model, self->at.words, &verdict);
  outcome = elector_way_conclude (&self->way, verdict.broken, finding);
  finding->held_up = verdict.held_up;
  if (finding->broken == ELECTOR_PROPERTY_AVAILABILITY && finding->held_up != ELECTOR_NO_NODE)
    finding->how = ELECTOR_BREAK_HELD_UP;
  return outcome;
}

/* Looks for a state from which no way leads to a leader, or to agreement, and keeps the moves to it. */
static ElectorOutcome
look_ahead (Exact *self)
{
  ElectorSearchFinding *finding = self->walk->finding;
  guint ahead = 0;
  guint32 stuck = elector_walk_find_stuck (self->walk, &ahead);
  int stop = g_atomic_int_get (&self->walk->stop);

  if (stop != 0) /* there may be a nearer one */
    return (ElectorOutcome) stop;
  if (stuck == ELECTOR_STORE_NO_STATE)
    return ELECTOR_OUTCOME_HOLDS;
  go_to (self, stuck);
  finding->first_move = finding->moves->len;
  finding->broken = (ahead & ELECTOR_AHEAD_AGREEMENT) == 0 ? ELECTOR_PROPERTY_AGREEMENT : ELECTOR_PROPERTY_AVAILABILITY;
  finding->how = ELECTOR_BREAK_NO_WAY;
  go_on (self);
  return ELECTOR_OUTCOME_FOUND;
}

/* --- The whole search --- */

static ElectorOutcome
finish (gpointer data, ElectorOutcome outcome)
{
  Exact *self = data;

  if (outcome == ELECTOR_OUTCOME_HOLDS && self->model.too_many)
    outcome = ELECTOR_OUTCOME_TOO_MANY;
  if (outcome == ELECTOR_OUTCOME_FOUND)
    outcome = note_broken (self);
  else if (outcome == ELECTOR_OUTCOME_HOLDS && self->walk->looks_ahead)
    outcome = look_ahead (self);
  for (guint i = 0; i < self->walk->n_workers && outcome == ELECTOR_OUTCOME_HOLDS; i++)
    if (self->workers[i].view.n_full > 0 || (self->workers[i].has_cut && self->walk->looks_ahead))
      outcome = ELECTOR_OUTCOME_NO_ROOM;
  self->walk->finding->hides_write = self->model.has_hidden_write
                                     && (self->walk->search->properties & ELECTOR_PROPERTY_BIT (WRITES)) != 0
                                     && outcome != ELECTOR_OUTCOME_FOUND && outcome != ELECTOR_OUTCOME_FAILED
                                     && outcome != ELECTOR_OUTCOME_CANCELLED;
  if (self->walk->finding->hides_write)
    outcome = ELECTOR_OUTCOME_TOO_MANY;
  self->walk->finding->ran = self->model.ran;
  self->walk->finding->elected = self->model.elected;
  self->walk->finding->committed = self->model.committed;
  self->walk->finding->merged_ticks = self->model.merged_ticks;
  return outcome;
}

static void
end (gpointer data)
{
  Exact *self = data;

  for (guint i = 0; i < self->walk->n_workers; i++)
    {
      elector_model_view_clear (&self->workers[i].view);
      g_free (self->workers[i].successors);
    }
  elector_walk_end (self->walk);
  elector_model_clear (&self->model);
  elector_way_clear (&self->way);
  g_free (self->workers);
  g_free (self);
}

static const ElectorWalkKind kind = { expand, judge, count, finish, end, 64 };

void
elector_exact_begin (ElectorWalk *walk)
{
  Exact *self = g_new0 (Exact, 1);
  ElectorSuccessor start;

  self->walk = walk;
  elector_model_init (&self->model, walk->search);
  elector_walk_begin (walk, &kind, self, (self->model.n_words + 3) / 4 * sizeof (guint64));
  self->workers = g_new0 (Worker, walk->n_workers);
  for (guint i = 0; i < walk->n_workers; i++)
    {
      elector_model_view_init (&self->workers[i].view, &self->model);
      self->workers[i].successors = g_new (ElectorSuccessor, elector_model_get_max_successors (&self->model));
    }
  for (guint choice = 0;
       elector_model_boot (&self->workers[0].view, choice, &start) && g_atomic_int_get (&walk->stop) == 0; choice++)
    if (!self->model.too_many)
      elector_walk_add_start (walk, start.fingerprint, start.words);
}
