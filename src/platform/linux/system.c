/* SPDX-License-Identifier: GPL-3.0-or-later */

#define _GNU_SOURCE

#include "platform/system.h"

#include <sched.h>

/* Before GLib 2.78, g_get_num_processors() ignores the affinity that taskset or a batch system has set. */
static guint
count_allowed_cores (void)
{
  cpu_set_t allowed;

  return sched_getaffinity (0, sizeof allowed, &allowed) == 0 ? (guint) CPU_COUNT (&allowed) : g_get_num_processors ();
}

static gpointer
read_cpu_quota (gpointer unused)
{
  return GUINT_TO_POINTER (elector_linux_read_cpu_quota ("/"));
}

/* The quota is read only once, because a search asks in each round. */
guint
elector_platform_count_cores (void)
{
  static GOnce once = G_ONCE_INIT;
  guint quota = GPOINTER_TO_UINT (g_once (&once, read_cpu_quota, NULL));
  guint n_allowed = count_allowed_cores ();

  return MIN (n_allowed, quota);
}

char *
elector_system_find_program (void)
{
  return g_file_read_link ("/proc/self/exe", NULL);
}

/* The system's Python comes before PATH, because the host's bytecode was compiled for it. */
char *
elector_platform_find_python (void)
{
  g_autofree char *preferred = elector_platform_find_installed ("python/bin/python3", "/usr/bin/python3");
  char *path = elector_platform_find_program (preferred);

  return path != NULL ? path : elector_platform_find_program ("python3");
}
