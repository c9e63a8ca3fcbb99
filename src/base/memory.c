/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "base/memory.h"

#include <sys/resource.h>

/* Whether this many bytes could be allocated now. The pages are not touched, so the test is cheap. */
gboolean
elector_memory_is_available (gsize bytes)
{
  g_autofree void *block = g_try_malloc (MAX (bytes, 1));

  return block != NULL;
}

/* Returns n_threads, or fewer if the limit on the address space ("ulimit -v") has no room for them; at least 1. */
guint
elector_memory_limit_threads (guint n_threads, guint64 bytes_per_thread)
{
  struct rlimit limit = { 0 };
  guint64 room = 0;

  if (getrlimit (RLIMIT_AS, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
    return n_threads;
  room = MAX (limit.rlim_cur / bytes_per_thread, 1);
  return (guint) MIN (room, n_threads);
}
