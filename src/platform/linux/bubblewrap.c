/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "platform/linux/bubblewrap.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <string.h>

#define TMP_SIZE "268435456"
#define PLAIN_FILES_MAX 500
#define WORD_SEPARATORS " \t\n:;=,&|()<>*'\""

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

static void
add_read_only (GStrvBuilder *command, const char *path)
{
  g_strv_builder_add_many (command, "--ro-bind-try", path, path, NULL);
}

static void
add_system (GStrvBuilder *command)
{
  for (gsize i = 0; i < G_N_ELEMENTS (system_paths); i++)
    {
      glob_t matches = { 0 };

      if (glob (system_paths[i], 0, NULL, &matches) == 0)
        for (gsize k = 0; k < matches.gl_pathc; k++)
          add_read_only (command, matches.gl_pathv[k]);
      globfree (&matches);
    }
}

static gboolean
is_within (const char *path, const char *folder)
{
  gsize length = strlen (folder);

  return g_str_equal (folder, "/")
         || (g_str_has_prefix (path, folder) && (path[length] == '/' || path[length] == '\0'));
}

/* Whether a folder holds far more than a submission. */
static gboolean
is_shared (const char *folder)
{
  g_autofree char *home = elector_platform_resolve_path (g_get_home_dir ());

  return is_within (home, folder) || g_str_equal (folder, "/tmp");
}

/* What a command sees of its current folder, which may also hold other submissions. */
typedef struct
{
  GStrvBuilder *command;
  const char *folder;       /* Without links. */
  gboolean names_file;      /* Whether the command names a file directly in the folder, or the folder itself. */
  gboolean names_subfolder; /* Whether it names a subfolder, or something in one. */
} View;

/* Makes the plain files directly in a folder visible, without hidden ones. */
static void
add_plain_files (GStrvBuilder *command, const char *folder)
{
  g_autoptr (GDir) entries = g_dir_open (folder, 0, NULL);
  const char *name;
  guint n_files = 0;

  while (entries != NULL && n_files < PLAIN_FILES_MAX && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);

      if (*name != '.' && g_file_test (path, G_FILE_TEST_IS_REGULAR) && !g_file_test (path, G_FILE_TEST_IS_SYMLINK))
        {
          add_read_only (command, path);
          n_files++;
        }
    }
}

/* A path through a link is left out, because the link may be part of the submission. */
static void
add_unlinked_path (GStrvBuilder *command, const char *path)
{
  g_autofree char *real = elector_platform_resolve_path (path);

  if (g_str_equal (path, real) && g_file_test (path, G_FILE_TEST_IS_REGULAR | G_FILE_TEST_IS_DIR) && !is_shared (path)
      && !is_within (path, "/proc") && !is_within (path, "/sys") && !is_within (path, "/dev"))
    add_read_only (command, path);
}

/* Returns the folder that a file belongs to: ada for both ada/main.py and ada/bin/bully. It is not above top. */
static char *
find_own_folder (const char *path, const char *top)
{
  g_autofree char *parent = g_path_get_dirname (path);
  g_autofree char *prefix = g_path_get_dirname (parent);

  if (g_str_has_suffix (parent, "/bin") && is_within (prefix, top) && !g_str_equal (prefix, top))
    return g_steal_pointer (&prefix);
  return g_steal_pointer (&parent);
}

/* Makes a file or folder visible that the command names, as in "java -cp ../ada Bully". A file in a subfolder brings
 * its neighbors along, because it may import them. */
static void
add_named_path (View *view, const char *path)
{
  g_autofree char *own = NULL;

  if (!g_file_test (path, G_FILE_TEST_EXISTS))
    return;
  if (!is_within (path, view->folder))
    {
      add_unlinked_path (view->command, path);
      return;
    }
  own = g_file_test (path, G_FILE_TEST_IS_DIR) ? g_strdup (path) : find_own_folder (path, view->folder);
  if (g_str_equal (own, view->folder))
    view->names_file = TRUE;
  else
    view->names_subfolder = TRUE;
  add_unlinked_path (view->command, g_str_equal (own, view->folder) || is_shared (view->folder) ? path : own);
}

/* Makes the folder of a package visible, as in "java ada.Bully" or "python3 -m ada.bully". */
static void
add_package (View *view, const char *word)
{
  g_autofree char *name = g_strndup (word, strcspn (word, "./"));
  g_autofree char *path = g_build_filename (view->folder, name, NULL);

  if (*name != '\0' && strchr (word, '/') == NULL && g_file_test (path, G_FILE_TEST_IS_DIR))
    add_unlinked_path (view->command, path);
}

/* An argument that is not a path may contain some: a class path, "--option=path", or a script for "sh -c". Such parts
 * count only inside the current folder. */
static void
add_argument (View *view, const char *argument)
{
  g_autofree char *whole = g_canonicalize_filename (argument, view->folder);
  g_auto (GStrv) words = NULL;

  if (*argument != '\0' && g_file_test (whole, G_FILE_TEST_EXISTS))
    {
      add_named_path (view, whole);
      return;
    }
  words = g_strsplit_set (argument, WORD_SEPARATORS, -1);
  for (guint i = 0; words[i] != NULL && !is_shared (view->folder); i++)
    {
      g_autofree char *path = g_canonicalize_filename (words[i], view->folder);

      if (*words[i] == '\0' || !is_within (path, view->folder))
        continue;
      if (g_file_test (path, G_FILE_TEST_EXISTS))
        add_named_path (view, path);
      else
        add_package (view, words[i]);
    }
}

/* Makes a program from outside the system's directories visible, and returns its path in the sandbox. For
 * PREFIX/bin/java that includes PREFIX, unless it is a folder like ~ or ~/.local, which holds more than a toolchain. */
static char *
add_toolchain (View *view, const char *program, gboolean is_searched, const char *folder)
{
  GStrvBuilder *command = view->command;
  const char *real_folder = view->folder;
  g_autofree char *real = NULL;
  g_autofree char *bin = NULL;
  g_autofree char *prefix = NULL;
  g_autofree char *lib = NULL;

  /* A link in a submission must not make its target visible. */
  if (folder != NULL && is_within (program, folder))
    {
      real = g_build_filename (real_folder, program + strlen (folder), NULL);
      if (!is_shared (real_folder) || !is_searched)
        {
          add_named_path (view, real);
          return g_steal_pointer (&real);
        }
      g_free (real);
    }

  real = elector_platform_resolve_path (program);
  if (is_within (real, "/usr"))
    return g_strdup (is_within (program, "/usr") || is_within (program, "/bin") ? program : real);

  bin = g_path_get_dirname (real);
  prefix = g_path_get_dirname (bin);
  lib = g_build_filename (prefix, "lib", NULL);
  if (g_str_has_suffix (bin, "/bin") && !is_shared (prefix) && !g_str_has_suffix (prefix, "/.local")
      && (real_folder == NULL || !is_within (real_folder, prefix)) && g_file_test (lib, G_FILE_TEST_IS_DIR))
    add_read_only (command, prefix);
  else
    add_read_only (command, real);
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
begin_command (GStrvBuilder *command, gboolean *is_tmp_limited, GError **error)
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
  add_system (command);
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
elector_bubblewrap_build_command (const char *program, const char *const *argv, const char *folder, GError **error)
{
  g_autofree char *real_folder = folder != NULL ? elector_platform_resolve_path (folder) : NULL;
  g_autoptr (GStrvBuilder) command = g_strv_builder_new ();
  g_autofree char *inner_program = NULL;
  View view = { .command = command, .folder = real_folder };
  gboolean is_tmp_limited = FALSE;

  if (!begin_command (command, &is_tmp_limited, error))
    return NULL;
  inner_program = add_toolchain (&view, program, strchr (argv[0], '/') == NULL, folder);
  if (real_folder != NULL)
    {
      g_strv_builder_add_many (command, "--dir", real_folder, NULL);
      for (guint i = 1; argv[i] != NULL; i++)
        add_argument (&view, argv[i]);
      /* A command like "java Bully" finds its files without naming them. */
      if (view.names_file || !view.names_subfolder)
        add_plain_files (command, real_folder);
      g_strv_builder_add_many (command, "--chdir", real_folder, NULL);
    }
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
  View view = { .command = command };
  gboolean is_tmp_limited = FALSE;

  if (!begin_command (command, &is_tmp_limited, error))
    return NULL;
  inner_compiler = add_toolchain (&view, compiler, TRUE, NULL);

  /* Go's installation need not have the folder "lib" that marks a toolchain. */
  bin = g_path_get_dirname (inner_compiler);
  prefix = g_path_get_dirname (bin);
  tools = g_build_filename (prefix, "pkg", "tool", NULL);
  if (!is_shared (prefix) && g_file_test (tools, G_FILE_TEST_IS_DIR))
    add_read_only (command, prefix);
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
