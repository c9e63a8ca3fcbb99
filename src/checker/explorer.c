/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "explorer.h"

#include "base/task.h"
#include "explorer-walk.h"
#include "script/script.h"

struct _ElectorExplorer
{
  ElectorSearch search;
  ElectorWalk walk;  /* its kind is NULL unless the search can go on */
  gint64 started;
  ElectorSearchFinding finding;
  GMutex progress_mutex;
  ElectorSearchProgress progress;
};

/* Copies search. Errors: see elector_search_check(). */
ElectorExplorer *
elector_explorer_new (const ElectorSearch *search, GError **error)
{
  ElectorExplorer *self;

  if (!elector_search_check (search, error))
    return NULL;
  self = g_atomic_rc_box_new0 (ElectorExplorer);
  self->search = *search;
  if (elector_protocol_is_stateful (search->config.protocol))
    self->search.n_threads = 1; /* The first history with a fingerprint stands for all, so their order matters. */
  if (self->search.start != NULL)
    g_object_ref (self->search.start);
  self->finding.moves = g_array_new (FALSE, FALSE, sizeof (ElectorMove));
  g_mutex_init (&self->progress_mutex);
  return self;
}

static void
end (ElectorExplorer *self)
{
  if (self->walk.kind != NULL)
    self->walk.kind->end (self->walk.data);
  self->walk.kind = NULL;
}

static void
free_explorer (gpointer data)
{
  ElectorExplorer *self = data;

  end (self);
  g_clear_object (&self->search.start);
  g_mutex_clear (&self->progress_mutex);
  g_array_unref (self->finding.moves);
  g_clear_error (&self->finding.error);
}

void
elector_explorer_unref (ElectorExplorer *self)
{
  g_atomic_rc_box_release_full (self, free_explorer);
}

/* --- The search --- */

static void
tell_progress (const ElectorSearchProgress *progress, gpointer data)
{
  ElectorExplorer *self = data;

  g_mutex_lock (&self->progress_mutex);
  self->progress = *progress;
  self->progress.elapsed = g_get_monotonic_time () - self->started;
  g_mutex_unlock (&self->progress_mutex);
}

/* May be called from any thread at any time. */
void
elector_explorer_get_progress (ElectorExplorer *self, ElectorSearchProgress *progress)
{
  g_mutex_lock (&self->progress_mutex);
  *progress = self->progress;
  g_mutex_unlock (&self->progress_mutex);
}

static void
cancelled_cb (GCancellable *cancellable, ElectorWalk *walk)
{
  elector_walk_stop (walk, ELECTOR_OUTCOME_CANCELLED);
}

/* Returns ELECTOR_OUTCOME_NONE, or why it cannot begin. */
static ElectorOutcome
begin (ElectorExplorer *self)
{
  if (!elector_search_lists_messages (&self->search))
    {
      ElectorOutcome outcome = elector_async_begin (&self->walk);

      if (outcome != ELECTOR_OUTCOME_TOO_MANY)
        return outcome;
      elector_search_fall_back (&self->search);
    }
  elector_exact_begin (&self->walk);
  if (self->walk.stop == ELECTOR_OUTCOME_NONE)
    return ELECTOR_OUTCOME_NONE;
  end (self); /* not even the starts fit: there is nothing to go on from */
  return ELECTOR_OUTCOME_MEMORY;
}

/* A counterexample that rests on a program's fingerprints or seeds counts only if a run repeats it. */
static ElectorOutcome
confirm (ElectorExplorer *self, ElectorOutcome outcome)
{
  if (!elector_protocol_takes_seed (self->search.config.protocol) || outcome != ELECTOR_OUTCOME_FOUND
      || elector_counterexample_confirm (&self->search, &self->finding))
    return outcome;
  self->finding.is_unconfirmed = TRUE;
  g_array_set_size (self->finding.moves, 0);
  return ELECTOR_OUTCOME_TOO_MANY;
}

/* A search that has compared the wrong parts of log entries has proved nothing about them. What it has found about them
 * counts only if a run repeats it. */
static ElectorOutcome
doubt_log (ElectorExplorer *self, ElectorOutcome outcome)
{
  const ElectorProtocol *protocol = self->search.config.protocol;
  gboolean found_nothing = outcome == ELECTOR_OUTCOME_HOLDS || outcome == ELECTOR_OUTCOME_NO_ROOM;

  if (outcome == ELECTOR_OUTCOME_FOUND)
    self->finding.misreads_log = elector_protocol_misreads_log (protocol, 1U << self->finding.broken)
                                 && !elector_counterexample_confirm (&self->search, &self->finding);
  else
    self->finding.misreads_log = found_nothing && elector_protocol_misreads_log (protocol, self->search.properties);
  if (!self->finding.misreads_log)
    return outcome;
  g_array_set_size (self->finding.moves, 0);
  return ELECTOR_OUTCOME_TOO_MANY;
}

/* Runs the search to its end. If it was cancelled, or stopped at its memory limit, it can be called again, and goes on;
 * a limit that was reached is doubled. */
ElectorOutcome
elector_explorer_run (ElectorExplorer *self, GCancellable *cancellable)
{
  ElectorOutcome outcome = ELECTOR_OUTCOME_NONE;
  gulong handler = 0;

  self->started = g_get_monotonic_time () - self->progress.elapsed;
  if (self->progress.outcome == ELECTOR_OUTCOME_MEMORY)
    self->search.max_memory *= 2;
  self->walk.search = &self->search;
  self->walk.cancellable = cancellable;
  self->walk.tell = tell_progress;
  self->walk.tell_data = self;
  self->walk.finding = &self->finding;
  if (self->walk.kind == NULL)
    outcome = begin (self);
  else
    elector_walk_go_on (&self->walk);
  if (outcome == ELECTOR_OUTCOME_NONE)
    {
      if (cancellable != NULL)
        handler = g_cancellable_connect (cancellable, G_CALLBACK (cancelled_cb), &self->walk, NULL);
      outcome = self->walk.kind->finish (self->walk.data, elector_walk_run (&self->walk));
      g_cancellable_disconnect (cancellable, handler);
    }
  outcome = doubt_log (self, confirm (self, outcome));
  if (outcome != ELECTOR_OUTCOME_CANCELLED && outcome != ELECTOR_OUTCOME_MEMORY)
    end (self);
  g_mutex_lock (&self->progress_mutex);
  self->progress.outcome = outcome;
  if ((outcome == ELECTOR_OUTCOME_FOUND || outcome == ELECTOR_OUTCOME_FAILED)
      && self->finding.how != ELECTOR_BREAK_NO_WAY)
    self->progress.depth = self->finding.moves->len;
  self->progress.elapsed = g_get_monotonic_time () - self->started;
  g_mutex_unlock (&self->progress_mutex);
  return outcome;
}

static void
search_thread (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  elector_explorer_run (data, cancellable);
  g_task_return_boolean (task, TRUE);
}

/* The outer task holds the source object, so that the worker thread can never drop the last reference to that. */
static void
searched_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GTask) outer = user_data;

  g_task_return_boolean (outer, TRUE);
}

/* Runs the search in its own thread. The callback is called even if it was cancelled. source, which may be NULL, is
 * kept until then. */
void
elector_explorer_start (ElectorExplorer *self, gpointer source, GCancellable *cancellable, GAsyncReadyCallback callback,
                        gpointer user_data)
{
  g_autoptr (GTask) task =
      g_task_new (NULL, cancellable, searched_cb, g_task_new (source, cancellable, callback, user_data));

  elector_task_run (task, search_thread, g_atomic_rc_box_acquire (self), (GDestroyNotify) elector_explorer_unref);
}

/* --- What it found --- */

const ElectorSearch *
elector_explorer_get_search (ElectorExplorer *self)
{
  return &self->search;
}

const ElectorSearchFinding *
elector_explorer_get_finding (ElectorExplorer *self)
{
  return &self->finding;
}
