/* SPDX-License-Identifier: GPL-3.0-or-later */

/* GLib's locks call futex() themselves, so ThreadSanitizer does not see them. This library announces them:
 *
 *   meson setup _tsan -Db_sanitize=thread -Db_lundef=false
 *   cc -shared -fPIC $(pkg-config --cflags glib-2.0) tests/search/tsan-glib.c -o _tsan/locks.so
 *   G_SLICE=always-malloc LD_PRELOAD=$PWD/_tsan/locks.so meson compile -C _tsan fuzz-scouts
 *
 * A report goes to standard error, so the outputs that the campaign compares then differ. */

#define _GNU_SOURCE

#include <dlfcn.h>
#include <glib.h>

/* NOLINTBEGIN(bugprone-reserved-identifier): the sanitizer's runtime has these names. */
void __tsan_acquire (void *address);
void __tsan_release (void *address);
const char *__tsan_default_suppressions (void);
/* NOLINTEND(bugprone-reserved-identifier) */

/* Each function looks up its original once, and returns it with the type of that function. */
#define ORIGINAL(name) ((__typeof__ (&name)) find_original (#name, &original))

static gpointer
find_original (const char *name, gpointer *original)
{
  if (g_atomic_pointer_get (original) == NULL)
    g_atomic_pointer_set (original, dlsym (RTLD_NEXT, name));
  return g_atomic_pointer_get (original);
}

/* GLib frees the link of a queued item under a lock that it takes internally. */
const char *
__tsan_default_suppressions (void)
{
  return "race:g_queue_pop_tail\n";
}

void
g_mutex_lock (GMutex *mutex)
{
  static gpointer original;

  ORIGINAL (g_mutex_lock) (mutex);
  __tsan_acquire (mutex);
}

void
g_mutex_unlock (GMutex *mutex)
{
  static gpointer original;

  __tsan_release (mutex);
  ORIGINAL (g_mutex_unlock) (mutex);
}

void
g_cond_wait (GCond *cond, GMutex *mutex)
{
  static gpointer original;

  __tsan_release (mutex);
  ORIGINAL (g_cond_wait) (cond, mutex);
  __tsan_acquire (mutex);
}

gboolean
g_cond_wait_until (GCond *cond, GMutex *mutex, gint64 end_time)
{
  static gpointer original;
  gboolean is_signalled = FALSE;

  __tsan_release (mutex);
  is_signalled = ORIGINAL (g_cond_wait_until) (cond, mutex, end_time);
  __tsan_acquire (mutex);
  return is_signalled;
}

void
g_async_queue_push (GAsyncQueue *queue, gpointer item)
{
  static gpointer original;

  __tsan_release (queue);
  ORIGINAL (g_async_queue_push) (queue, item);
}

gpointer
g_async_queue_pop (GAsyncQueue *queue)
{
  static gpointer original;
  gpointer item = ORIGINAL (g_async_queue_pop) (queue);

  __tsan_acquire (queue);
  return item;
}
