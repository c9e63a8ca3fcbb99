/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "platform/linux/bubblewrap.h"

#include "platform/linux/sandbox-view.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <string.h>

#define TMP_SIZE "268435456"

/* The kernel enforces these on each process. They back up the totals, which Elector can only check now and then.
 * Runtimes reserve far more address space than they use, so the limit is on data. */
#define DATA_LIMIT "--data=2147483648"
#define PROCESS_LIMIT "--nproc=512"

/* Of /etc, programs get only what the dynamic linker and the usual runtimes need. */
static const char *const system_paths[] = {
  "/usr",
  "/bin",
  "/sbin",
  "/lib",
  "/lib32",
  "/lib64",
  "/libx32",
  "/nix/store",
  "/etc/alternatives",
  "/etc/ld.so.*",
  "/etc/java*",
  "/etc/crypto-policies",
  "/etc/mono",
  "/etc/ssl/openssl.cnf",
};

/* Runtimes size their heaps and thread pools by the machine, which would exceed the limits on a large one. */
static const char *const variables[][2] = {
  { "HOME", "/tmp" },
  { "LANG", "C.UTF-8" },
  { "GOMAXPROCS", "2" },
  { "CGO_ENABLED", "0" },
  { "JAVA_TOOL_OPTIONS", "-Xms16m -Xmx512m -XX:ActiveProcessorCount=1 -XX:TieredStopAtLevel=1" },
};

/* Mounts a part of the system or of a toolchain, and adds it to mounts. */
static void
add_read_only (GStrvBuilder *command, GPtrArray *mounts, const char *path)
{
  g_ptr_array_add (mounts, g_strdup (path));
  g_strv_builder_add_many (command, "--ro-bind-try", path, path, NULL);
}

static void
add_system (GStrvBuilder *command, GPtrArray *mounts)
{
  for (gsize i = 0; i < G_N_ELEMENTS (system_paths); i++)
    {
      glob_t matches = { 0 };

      if (glob (system_paths[i], 0, NULL, &matches) == 0)
        for (gsize k = 0; k < matches.gl_pathc; k++)
          add_read_only (command, mounts, matches.gl_pathv[k]);
      globfree (&matches);
    }
}

/* Makes a program from outside the system's directories visible, and returns its path in the sandbox. For
 * PREFIX/bin/java that includes PREFIX, unless it is a folder like ~ or ~/.local, which holds more than a toolchain. */
static char *
add_toolchain (GStrvBuilder *command, GPtrArray *mounts, ElectorCommandFiles *files, const char *program,
               gboolean is_searched, const char *folder)
{
  const char *real_folder = files->folder;
  g_autofree char *real = NULL;
  g_autofree char *bin = NULL;
  g_autofree char *prefix = NULL;
  g_autofree char *lib = NULL;

  /* A link in a submission must not make its target visible. */
  if (folder != NULL && elector_path_is_within (program, folder))
    {
      real = g_build_filename (real_folder, program + strlen (folder), NULL);
      if (!elector_path_is_shared (real_folder) || !is_searched)
        {
          elector_command_files_add (files, real);
          return g_steal_pointer (&real);
        }
      g_free (real);
    }

  real = elector_platform_resolve_path (program);
  if (elector_path_is_within (real, "/usr"))
    return g_strdup (elector_path_is_within (program, "/usr") || elector_path_is_within (program, "/bin") ? program
                                                                                                          : real);

  bin = g_path_get_dirname (real);
  prefix = g_path_get_dirname (bin);
  lib = g_build_filename (prefix, "lib", NULL);
  if (g_str_has_suffix (bin, "/bin") && !elector_path_is_shared (prefix) && !g_str_has_suffix (prefix, "/.local")
      && (real_folder == NULL || !elector_path_is_within (real_folder, prefix))
      && g_file_test (lib, G_FILE_TEST_IS_DIR))
    add_read_only (command, mounts, prefix);
  else
    add_read_only (command, mounts, real);
  return g_steal_pointer (&real);
}

/* Bubblewrap has had the option --size since version 0.7; Ubuntu 22.04 has 0.6.1. A setuid one lists the option in its
 * help, but refuses it. Both refusals come before --version is read, so this tries the option without a sandbox. */
static gpointer
ask_for_size_option (gpointer bwrap)
{
  const char *argv[] = { bwrap, "--size", TMP_SIZE, "--tmpfs", "/tmp", "--version", NULL };
  int status = 0;

  return GINT_TO_POINTER (g_spawn_sync (NULL, (char **) argv, NULL,
                                        G_SPAWN_STDOUT_TO_DEV_NULL | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL, NULL, NULL,
                                        &status, NULL)
                          && g_spawn_check_wait_status (status, NULL));
}

/* Adds bubblewrap, and what every sandbox has. */
static gboolean
begin_command (GStrvBuilder *command, GPtrArray *mounts, gboolean *is_tmp_limited, GError **error)
{
  static GOnce has_size_option = G_ONCE_INIT;
  g_autofree char *bwrap = g_find_program_in_path ("bwrap");

  if (bwrap == NULL)
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND,
                   _ ("Isolating a command needs bubblewrap. Install the package bubblewrap."));
      return FALSE;
    }

  g_strv_builder_add_many (command, bwrap, "--unshare-all", "--unshare-user", "--uid", "65534", "--gid", "65534",
                           "--cap-drop", "ALL", "--hostname", "elector", "--die-with-parent", "--seccomp", "3", NULL);
  add_system (command, mounts);
  g_strv_builder_add_many (command, "--proc", "/proc", "--dev", "/dev", NULL);
  *is_tmp_limited = g_once (&has_size_option, ask_for_size_option, bwrap) != NULL;
  if (*is_tmp_limited)
    g_strv_builder_add_many (command, "--size", TMP_SIZE, NULL);
  g_strv_builder_add_many (command, "--tmpfs", "/tmp", NULL);
  return TRUE;
}

/* Adds all that precedes the program. */
static void
end_options (GStrvBuilder *command, gboolean is_tmp_limited)
{
  /* Files in /tmp take memory that no process is charged for. */
  if (!is_tmp_limited)
    g_strv_builder_add_many (command, "--remount-ro", "/tmp", NULL);
  g_strv_builder_add_many (command, "--remount-ro", "/proc", "--remount-ro", "/dev", "--remount-ro", "/", NULL);

  g_strv_builder_add_many (command, "--setenv", "PATH", "/usr/local/bin:/usr/bin:/bin", NULL);
  for (gsize i = 0; i < G_N_ELEMENTS (variables); i++)
    g_strv_builder_add_many (command, "--setenv", variables[i][0], variables[i][1], NULL);

  /* Inside the new user namespace, the limit on processes counts only those of the sandbox. */
  g_strv_builder_add_many (command, "--", "prlimit", DATA_LIMIT, PROCESS_LIMIT, "--", NULL);
}

GStrv
elector_bubblewrap_build_command (const char *program, const ElectorSpawnRequest *request, char **mixed_folder,
                                  GError **error)
{
  const char *const *argv = request->argv;
  g_autofree char *real_folder = request->folder != NULL ? elector_platform_resolve_path (request->folder) : NULL;
  g_autoptr (GStrvBuilder) command = g_strv_builder_new ();
  g_autoptr (GPtrArray) mounts = g_ptr_array_new_with_free_func (g_free);
  g_auto (ElectorCommandFiles) files = { 0 };
  g_autofree char *inner_program = NULL;
  gboolean is_tmp_limited = FALSE;

  if (!begin_command (command, mounts, &is_tmp_limited, error))
    return NULL;
  if (real_folder != NULL)
    elector_command_files_init (&files, real_folder, argv);
  inner_program = add_toolchain (command, mounts, &files, program, strchr (argv[0], '/') == NULL, request->folder);
  elector_sandbox_view_add (command, mounts, inner_program, real_folder != NULL ? &files : NULL, request->secrets,
                            mixed_folder);
  if (real_folder != NULL)
    g_strv_builder_add_many (command, "--chdir", real_folder, NULL);
  end_options (command, is_tmp_limited);
  g_strv_builder_add (command, inner_program);
  g_strv_builder_addv (command, (const char **) argv + 1);
  return g_strv_builder_end (command);
}

GStrv
elector_bubblewrap_build_compilation (const char *compiler, const ElectorSpawnRequest *request, const char *build,
                                      const char *cache, GError **error)
{
  g_autoptr (GStrvBuilder) command = g_strv_builder_new ();
  g_autofree char *inner_compiler = NULL;
  g_autofree char *bin = NULL;
  g_autofree char *prefix = NULL;
  g_autofree char *tools = NULL;
  g_autoptr (GPtrArray) mounts = g_ptr_array_new_with_free_func (g_free);
  gboolean is_tmp_limited = FALSE;

  if (!begin_command (command, mounts, &is_tmp_limited, error))
    return NULL;
  inner_compiler = add_toolchain (command, mounts, &(ElectorCommandFiles) { 0 }, compiler, TRUE, NULL);

  /* Go's installation need not have the folder "lib" that marks a toolchain. */
  bin = g_path_get_dirname (inner_compiler);
  prefix = g_path_get_dirname (bin);
  tools = g_build_filename (prefix, "pkg", "tool", NULL);
  if (!elector_path_is_shared (prefix) && g_file_test (tools, G_FILE_TEST_IS_DIR))
    add_read_only (command, mounts, prefix);
  elector_sandbox_view_add (command, mounts, inner_compiler, NULL, request->secrets, NULL);
  g_strv_builder_add_many (command, "--bind", build, ELECTOR_SANDBOX_BUILD_FOLDER, "--bind", cache,
                           ELECTOR_SANDBOX_CACHE_FOLDER, "--chdir", request->folder, NULL);
  for (guint i = 0; request->environment != NULL && request->environment[i] != NULL; i++)
    {
      g_auto (GStrv) variable = g_strsplit (request->environment[i], "=", 2);

      g_strv_builder_add_many (command, "--setenv", variable[0], variable[1], NULL);
    }
  end_options (command, is_tmp_limited);
  g_strv_builder_add (command, inner_compiler);
  g_strv_builder_addv (command, (const char **) request->argv + 1);
  return g_strv_builder_end (command);
}
