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

/* Returns the limit on the address space ("ulimit -v") in bytes, or G_MAXUINT64 if there is none. */
guint64
elector_memory_get_limit (void)
{
  struct rlimit limit = { 0 };

  return getrlimit (RLIMIT_AS, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY ? limit.rlim_cur : G_MAXUINT64;
}

/* Returns n_threads, or fewer if the address space has no room for them; at least 1. */
guint
elector_memory_limit_threads (guint n_threads, guint64 bytes_per_thread)
{
  guint64 room = MAX (elector_memory_get_limit () / bytes_per_thread, 1);

  return (guint) MIN (room, n_threads);
}
