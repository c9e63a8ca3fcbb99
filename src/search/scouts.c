/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "search/scouts.h"

#include "platform/platform.h"
#include "script/script-scout.h"

/* The search spends about a quarter of its time on work that no scout can do for it, so more would only wait. */
#define SCOUTS_MAX 3

/* A search that ends sooner starts no process. */
#define START_DELAY (100 * G_TIME_SPAN_MILLISECOND)

/* The largest distance of a scout from the search, in gaps of its task for each thread. The pool would drop the replies
 * of further units before they are used. */
#define GAPS_AHEAD_MAX 2

/* A step that is not cached costs as much as some hundred events. While the search meets fewer such steps than this,
 * the scouts could save it little, and leave their cores idle. */
#define EVENTS_PER_STEP_MAX 1000
#define EVENTS_PER_REVIEW 50000

/* The pool and the scouts' caches grow with the search's own cache, so that they at most double its memory. The pool
 * needs most of that: it must hold the replies of a whole unit for each scout, about 1 KB for each step. */
#define POOL_PERCENT 75
#define SCOUTS_PERCENT 12
#define CACHE_SIZE_MIN ((gsize) 8 << 20)
#define CACHE_SIZE_MAX ((gsize) 128 << 20)

struct ElectorScout
{
  ElectorScouts *team;
  ElectorScript *script;
  GThread *thread;
  GCancellable *cancellable; /* It ends the present unit. */

  /* The mutex of the team guards these. */
  gboolean has_task;
  gboolean is_leaving; /* It enters no further unit of its task. */
  guint64 unit;
};

struct ElectorScouts
{
  ElectorScript *script;
  ElectorReplyPool *pool;
  gint64 start_time;
  guint n_scouts;
  ElectorScout scouts[SCOUTS_MAX];
  gint64 n_reviewed_events; /* These two are the search's counts at its last review. */
  guint64 n_reviewed_steps;

  GMutex mutex; /* for the rest */
  GCond changed;
  gboolean is_dismissed;
  gboolean is_idle; /* The scouts take no unit. */
  ElectorScoutTask task;
  gboolean shortens_runs; /* These three are those of the search's effort when the task began. */
  gboolean has_probed_quorum;
  gboolean needs_quorum;
  guint64 position;   /* the unit of the search */
  guint64 first_free; /* All units before this one are taken. */
  gsize cache_size;   /* the largest that the search has had, in bytes */
};

/* --- A scout's thread --- */

/* Returns FALSE if the scout is dismissed. Otherwise it has a task. */
static gboolean
await_task (ElectorScout *self)
{
  ElectorScouts *team = self->team;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&team->mutex);

  while (!team->is_dismissed && !self->has_task)
    g_cond_wait (&team->changed, &team->mutex);
  while (!team->is_dismissed && !self->is_leaving && g_get_monotonic_time () < team->start_time)
    g_cond_wait_until (&team->changed, &team->mutex, team->start_time);
  return !team->is_dismissed;
}

/* The search does not change the task while a scout has it, so it is read without the mutex. */
static void
run_task (ElectorScout *self)
{
  const ElectorScouts *team = self->team;
  ElectorPlan plan = *team->task.plan;
  g_auto (ElectorEffort) effort = { 0 };
  g_autoptr (ElectorExecution) last = NULL;

  plan.config.protocol = elector_script_get_protocol (self->script);
  elector_effort_init (&effort, plan.config.protocol, 0, self->cancellable);
  effort.scout = self;
  effort.shortens_runs = team->shortens_runs;
  effort.has_probed_quorum = team->has_probed_quorum;
  effort.needs_quorum = team->needs_quorum;
  elector_script_clear_failure (self->script);
  last = team->task.try_runs (&plan, team->task.criteria, &effort);
}

static gpointer
run_scout (gpointer data)
{
  ElectorScout *self = data;
  ElectorScouts *team = self->team;

  while (await_task (self))
    {
      if (!g_cancellable_is_cancelled (self->cancellable))
        run_task (self);
      g_mutex_lock (&team->mutex);
      self->has_task = FALSE;
      g_cond_broadcast (&team->changed);
      g_mutex_unlock (&team->mutex);
    }
  elector_script_free_scout (self->script);
  return NULL;
}

/* The caller holds the mutex. */
static void
recall (ElectorScout *self)
{
  self->is_leaving = TRUE;
  g_cancellable_cancel (self->cancellable);
}

/* A scout that is leaving gets the unit with a cancelled effort, and its task ends after the first run. */
static gboolean
take_unit (ElectorScout *self, ElectorEffort *effort, guint64 unit)
{
  ElectorScouts *team = self->team;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&team->mutex);
  guint64 distance_max = (guint64) team->task.gap * GAPS_AHEAD_MAX * (team->n_scouts + 1);
  gsize memory = team->cache_size / 100 * SCOUTS_PERCENT / team->n_scouts;

  if (elector_reply_pool_is_discarded (team->pool))
    recall (self);
  while (!self->is_leaving && unit >= team->first_free && (team->is_idle || unit > team->position + distance_max))
    g_cond_wait (&team->changed, &team->mutex);
  if (self->is_leaving)
    return TRUE;
  if (unit < team->first_free)
    return FALSE;
  self->unit = unit;
  team->first_free = unit + 1;
  g_cancellable_reset (self->cancellable);
  g_clear_pointer (&locker, g_mutex_locker_free);

  effort->is_over = FALSE;
  elector_script_prepare_scout (self->script, memory);
  return TRUE;
}

gboolean
elector_scouts_is_recalled (const ElectorEffort *effort)
{
  ElectorScout *scout = effort->scout;
  g_autoptr (GError) failure = NULL;
  g_autoptr (GMutexLocker) locker = NULL;

  if (scout == NULL)
    return FALSE;

  /* A program that has hung or exited would do so again. The search will come to that step, or end before it. */
  failure = elector_script_dup_failure (scout->script);
  if (failure != NULL && !g_error_matches (failure, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return TRUE;
  locker = g_mutex_locker_new (&scout->team->mutex);
  return scout->is_leaving;
}

gboolean
elector_scouts_is_last_run (const ElectorExecution *execution)
{
  if (execution->effort->scout == NULL)
    return elector_execution_is_final (execution);
  return elector_scouts_is_recalled (execution->effort);
}

/* --- The search's thread --- */

ElectorScouts *
elector_scouts_new (const ElectorProtocol *protocol, guint n_threads)
{
  guint n_scouts = (n_threads > 0 ? n_threads : elector_platform_count_cores ()) - 1;
  gboolean is_python = protocol->script != NULL && protocol->source != NULL;
  ElectorScouts *self = NULL;

  /* A search that fits into a limit alone must not fail because of its scouts. */
  gboolean is_memory_limited = elector_platform_get_memory_limit () != G_MAXUINT64;

  if (n_scouts == 0 || !is_python || is_memory_limited)
    return NULL;
  self = g_new0 (ElectorScouts, 1);
  self->script = protocol->script;
  self->pool = elector_reply_pool_new ();
  self->start_time = g_get_monotonic_time () + START_DELAY;
  g_mutex_init (&self->mutex);
  g_cond_init (&self->changed);
  self->cache_size = CACHE_SIZE_MIN;
  elector_reply_pool_set_size (self->pool, self->cache_size / 100 * POOL_PERCENT);
  elector_script_set_pool (self->script, self->pool);

  /* If a thread cannot be created, the search goes on with fewer scouts. */
  while (self->n_scouts < MIN (n_scouts, SCOUTS_MAX))
    {
      ElectorScout *scout = &self->scouts[self->n_scouts];

      *scout = (ElectorScout) { .team = self, .cancellable = g_cancellable_new () };
      scout->script = elector_script_new_scout (self->script, self->pool, scout->cancellable);
      scout->thread = g_thread_try_new ("scout", run_scout, scout, NULL);
      if (scout->thread == NULL)
        {
          elector_script_free_scout (scout->script);
          g_object_unref (scout->cancellable);
          break;
        }
      self->n_scouts++;
    }
  return self;
}

void
elector_scouts_free (ElectorScouts *self)
{
  g_mutex_lock (&self->mutex);
  g_assert (self->task.plan == NULL);
  self->is_dismissed = TRUE;
  g_cond_broadcast (&self->changed);
  g_mutex_unlock (&self->mutex);
  for (guint i = 0; i < self->n_scouts; i++)
    {
      g_thread_join (self->scouts[i].thread);
      g_object_unref (self->scouts[i].cancellable);
    }
  g_debug ("scouts: %u; replies from their pool: %" G_GUINT64_FORMAT, self->n_scouts,
           elector_script_get_pool_use (self->script).n_taken);
  elector_script_set_pool (self->script, NULL);
  elector_reply_pool_free (self->pool);
  g_mutex_clear (&self->mutex);
  g_cond_clear (&self->changed);
  g_free (self);
}

gboolean
elector_scouts_demand_repeat (ElectorScouts *self)
{
  return self != NULL && elector_reply_pool_is_discarded (self->pool)
         && elector_script_get_pool_use (self->script).n_taken > 0;
}

static guint64
count_uncached_steps (const ElectorScouts *self)
{
  ElectorPoolUse use = elector_script_get_pool_use (self->script);

  return use.n_taken + use.n_added;
}

void
elector_scouts_begin_task (ElectorEffort *effort, ElectorScoutTask task)
{
  ElectorScouts *self = effort->scouts;
  g_autoptr (GMutexLocker) locker = NULL;
  guint64 n_steps = 0;

  if (self == NULL || self->task.plan != NULL || elector_reply_pool_is_discarded (self->pool))
    return;
  g_assert (task.gap > 0 && task.plan->config.protocol->script == self->script);
  n_steps = count_uncached_steps (self);
  locker = g_mutex_locker_new (&self->mutex);
  self->task = task;
  self->shortens_runs = effort->shortens_runs;
  self->has_probed_quorum = effort->has_probed_quorum;
  self->needs_quorum = effort->needs_quorum;
  self->is_idle = FALSE;
  self->n_reviewed_events = effort->spent.n_events;
  self->n_reviewed_steps = n_steps;
  self->position = task.first_unit;
  self->first_free = task.first_unit + task.gap;
  for (ElectorScout *scout = self->scouts; scout < self->scouts + self->n_scouts; scout++)
    {
      scout->has_task = TRUE;
      scout->is_leaving = FALSE;
      scout->unit = G_MAXUINT64;
      g_cancellable_reset (scout->cancellable);
    }
  g_cond_broadcast (&self->changed);
}

void
elector_scouts_end_task (ElectorEffort *effort)
{
  ElectorScouts *self = effort->scouts;
  g_autoptr (GMutexLocker) locker = NULL;

  if (self == NULL)
    return;
  locker = g_mutex_locker_new (&self->mutex);
  for (guint i = 0; i < self->n_scouts; i++)
    recall (&self->scouts[i]);
  g_cond_broadcast (&self->changed);
  for (guint i = 0; i < self->n_scouts; i++)
    while (self->scouts[i].has_task)
      g_cond_wait (&self->changed, &self->mutex);
  self->task.plan = NULL;
}

/* Returns whether nearly all of the search's recent steps were cached. */
static gboolean
review_search (ElectorScouts *self, const ElectorEffort *effort)
{
  guint64 n_events = (guint64) (effort->spent.n_events - self->n_reviewed_events);
  guint64 n_steps = 0;

  if (n_events < EVENTS_PER_REVIEW)
    return self->is_idle;
  n_steps = count_uncached_steps (self) - self->n_reviewed_steps;
  self->n_reviewed_events = effort->spent.n_events;
  self->n_reviewed_steps += n_steps;
  return n_events > EVENTS_PER_STEP_MAX * n_steps;
}

/* The replies that a scout has for this unit so far are in the pool. If it stayed, the search would soon catch up, and
 * both would compute the same steps. */
static void
advance_search (ElectorScouts *self, const ElectorEffort *effort, guint64 unit)
{
  gboolean is_idle = review_search (self, effort);
  gsize cache_size = MIN (elector_script_measure_cache (self->script), CACHE_SIZE_MAX);
  g_autoptr (GMutexLocker) locker = NULL;

  locker = g_mutex_locker_new (&self->mutex);
  self->cache_size = MAX (self->cache_size, cache_size);
  elector_reply_pool_set_size (self->pool, self->cache_size / 100 * POOL_PERCENT);
  self->is_idle = is_idle;
  self->position = unit;
  for (ElectorScout *scout = self->scouts; scout < self->scouts + self->n_scouts; scout++)
    if (scout->unit == unit)
      {
        g_cancellable_cancel (scout->cancellable);
        self->first_free = MAX (self->first_free, unit + self->task.gap);
      }
  if (unit >= self->first_free)
    self->first_free = unit + self->task.gap;
  g_cond_broadcast (&self->changed);
}

gboolean
elector_scouts_enter_unit (ElectorEffort *effort, guint64 unit)
{
  if (effort->scout != NULL)
    return take_unit (effort->scout, effort, unit);
  if (effort->scouts != NULL)
    advance_search (effort->scouts, effort, unit);
  return TRUE;
}
