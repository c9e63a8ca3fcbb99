/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Starts processes under bubblewrap. */

#include "platform/linux/bubblewrap.h"
#include "platform/linux/syscall-filter.h"
#include "platform/posix/posix.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#define APPARMOR_SWITCH "/proc/sys/kernel/apparmor_restrict_unprivileged_userns"

gboolean
elector_platform_has_sandbox (void)
{
  return TRUE;
}

/* The shims of version managers like pyenv need the home folder, so the system's program takes their place. */
static char *
bypass_shim (const char *program)
{
  g_autofree char *folder = g_path_get_dirname (program);
  g_autofree char *name = g_path_get_basename (program);
  g_autofree char *substitute = g_build_filename ("/usr/bin", name, NULL);
  gboolean is_shim = g_str_has_suffix (folder, "/shims") && g_file_test (substitute, G_FILE_TEST_IS_EXECUTABLE);

  return g_strdup (is_shim ? substitute : program);
}

/* wrapped is a bubblewrap command, or NULL after an error. */
static ElectorProcess *
start_wrapped (GStrv wrapped, guint64 file_size_max, GError **error)
{
  int filter = wrapped != NULL ? elector_syscall_filter_open_for_command (error) : -1;
  const char *environment[] = { NULL };
  const ElectorSpawnRequest request = {
    .argv = (const char *const *) wrapped,
    .environment = environment,
    .file_size_max = file_size_max,
  };
  ElectorProcess *process;

  if (filter < 0)
    return NULL;

  process = elector_posix_spawn (&request, filter, error);
  close (filter);
  return process;
}

ElectorProcess *
elector_process_start_isolated (const ElectorSpawnRequest *request, GError **error)
{
  g_autofree char *program = bypass_shim (request->program);
  g_auto (GStrv) wrapped = elector_bubblewrap_build_command (program, request, NULL, error);

  return start_wrapped (wrapped, request->file_size_max, error);
}

char *
elector_platform_find_mixed_folder (const ElectorSpawnRequest *request)
{
  g_autofree char *program = bypass_shim (request->program);
  char *folder = NULL;

  g_strfreev (elector_bubblewrap_build_command (program, request, &folder, NULL));
  return folder;
}

ElectorProcess *
elector_process_start_isolated_compiler (const ElectorSpawnRequest *request, const char *build, const char *cache,
                                         GError **error)
{
  g_autofree char *program = bypass_shim (request->program);
  g_auto (GStrv) wrapped = elector_bubblewrap_build_compilation (program, request, build, cache, error);

  return start_wrapped (wrapped, request->file_size_max, error);
}

char *
elector_platform_explain_isolation_failure (const char *complaint)
{
  g_autofree char *restriction = NULL;

  if (g_file_get_contents (APPARMOR_SWITCH, &restriction, NULL, NULL) && *restriction == '1')
    return g_strdup_printf (_ ("Bubblewrap does not work here, and AppArmor restricts the user namespaces that it "
                               "needs, as is the default since Ubuntu 24.04. An administrator can allow them with an "
                               "AppArmor profile for bwrap. It said: %s"),
                            complaint);
  return g_strdup_printf (
      _ ("Bubblewrap does not work here. It needs user namespaces, which containers and some systems "
         "forbid. It said: %s"),
      complaint);
}
