/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "platform/system.h"

#include <libproc.h>
#include <unistd.h>

/* Without the developer tools, this program only offers to install them. */
#define PYTHON_STUB "/usr/bin/python3"

guint
elector_platform_count_cores (void)
{
  return g_get_num_processors ();
}

char *
elector_system_find_program (void)
{
  char path[PROC_PIDPATHINFO_MAXSIZE];

  return proc_pidpath (getpid (), path, sizeof path) > 0 ? g_strdup (path) : NULL;
}

/* A program that is started from the Finder has none of these folders in its PATH. */
char *
elector_platform_find_python (void)
{
  g_autofree char *bundled = elector_platform_find_installed ("python/bin/python3", NULL);
  const char *const candidates[] = {
    bundled,
    "/opt/homebrew/bin/python3",
    "/usr/local/bin/python3",
    "/Library/Frameworks/Python.framework/Versions/Current/bin/python3",
    "python3",
    "/Library/Developer/CommandLineTools/usr/bin/python3",
    "/Applications/Xcode.app/Contents/Developer/usr/bin/python3",
  };

  for (gsize i = 0; i < G_N_ELEMENTS (candidates); i++)
    {
      g_autofree char *path = candidates[i] != NULL ? elector_platform_find_program (candidates[i]) : NULL;

      if (path != NULL && !g_str_equal (path, PYTHON_STUB))
        return g_steal_pointer (&path);
    }
  return NULL;
}
