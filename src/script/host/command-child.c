/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Starts the command of an exec: program, or a compiler, plainly or under bubblewrap. */

#include "script/host/child-private.h"

#include "script/host/compiler-child.h"
#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* For all processes together. Outside the sandbox, runtimes choose their own heap sizes, and so need more. */
#define ISOLATED_MEMORY_MAX (G_GUINT64_CONSTANT (1) << 30)
#define ISOLATED_THREADS_MAX 256
#define UNISOLATED_MEMORY_MAX (G_GUINT64_CONSTANT (2) << 30)

#define COMPILED_FILE_SIZE_MAX (128 << 20)

/* The first reply may include compiling the program. CPU time is that of all threads, also of a JIT compiler. */
static const ElectorChildLimits plain_limits = {
  .first_cpu_time = 60 * G_TIME_SPAN_SECOND,
  .cpu_time = 5 * G_TIME_SPAN_SECOND,
  .first_wall_time = 120 * G_TIME_SPAN_SECOND,
  .wall_time = 30 * G_TIME_SPAN_SECOND,
};

/* Go first compiles its standard library. */
static const ElectorChildLimits compiler_limits = {
  .first_cpu_time = 120 * G_TIME_SPAN_SECOND,
  .first_wall_time = 600 * G_TIME_SPAN_SECOND,
};

static gboolean
has_folder (const char *name)
{
  return strpbrk (name, "/" G_DIR_SEPARATOR_S) != NULL;
}

/* Returns the absolute path of the program that a command names. */
static char *
find_program (const char *name, const char *folder, GError **error)
{
  g_autofree char *relative = has_folder (name) ? g_canonicalize_filename (name, folder) : NULL;
  g_autofree char *beside = g_canonicalize_filename (name, folder);
  char *found = elector_platform_find_program (relative != NULL ? relative : name);

  if (found != NULL)
    return found;

  if (relative == NULL && g_file_test (beside, G_FILE_TEST_IS_REGULAR))
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("There is no command “%s”. To run the file of that name, write “./%s”."), name, name);
  else if (relative != NULL && g_file_test (relative, G_FILE_TEST_EXISTS))
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, _ ("“%s” is not an executable file."),
                 name);
  else
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("There is no command “%s”. Install it, or give its path."), name);
  return NULL;
}

/* Where a system has a sandbox, a command outside it is the user's own, and may use any amount of memory. */
static ElectorChild *
adopt (ElectorProcess *process, GError *failure, ElectorChildLimits limits, gboolean is_isolated, GError **error)
{
  if (is_isolated)
    {
      limits.memory = ISOLATED_MEMORY_MAX;
      limits.threads = ISOLATED_THREADS_MAX;
    }
  else if (!elector_platform_has_sandbox ())
    limits.memory = UNISOLATED_MEMORY_MAX;
  return elector_child_adopt (process, failure, &limits, error);
}

static ElectorChild *
start_command (const ElectorSpawnRequest *request, gboolean is_isolated, GError **error)
{
  GError *failure = NULL;
  ElectorProcess *process =
      is_isolated ? elector_process_start_isolated (request, &failure) : elector_process_start (request, &failure);

  return adopt (process, failure, plain_limits, is_isolated, error);
}

const char *
elector_compiler_options_get_inner_folder (const ElectorCompilerOptions *self)
{
  return self->isolated ? ELECTOR_SANDBOX_BUILD_FOLDER : self->folder;
}

const char *
elector_compiler_options_get_inner_cache (const ElectorCompilerOptions *self)
{
  return self->isolated ? ELECTOR_SANDBOX_CACHE_FOLDER : self->cache;
}

static GStrv
make_compiler_environment (const ElectorCompilerOptions *options)
{
  GStrv environment = options->isolated ? g_new0 (char *, 1) : g_get_environ ();

  for (guint i = 0; options->variables != NULL && options->variables[i] != NULL; i++)
    {
      g_auto (GStrv) variable = g_strsplit (options->variables[i], "=", 2);

      environment = g_environ_setenv (environment, variable[0], variable[1], TRUE);
    }
  return environment;
}

int
elector_child_compile (const char *const *argv, const ElectorCompilerOptions *options, char **messages, GError **error)
{
  g_autofree char *program = find_program (argv[0], options->folder, error);
  g_autofree char *folder = g_build_filename (elector_compiler_options_get_inner_folder (options), "src", NULL);
  g_auto (GStrv) environment = make_compiler_environment (options);
  const ElectorSpawnRequest request = {
    .argv = argv,
    .program = program,
    .environment = (const char *const *) environment,
    .folder = folder,
    .file_size_max = COMPILED_FILE_SIZE_MAX,
    .secrets = options->secrets,
  };
  g_autoptr (ElectorChild) child = NULL;
  GError *failure = NULL;
  ElectorProcess *process;
  int status;

  if (program == NULL || (options->isolated && !elector_child_can_isolate (error)))
    return -1;
  process = options->isolated
                ? elector_process_start_isolated_compiler (&request, options->folder, options->cache, &failure)
                : elector_process_start (&request, &failure);
  child = adopt (process, failure, compiler_limits, options->isolated, error);
  if (child == NULL)
    return -1;

  status = elector_child_finish (child, error);
  if (messages != NULL)
    *messages = elector_child_take_remarks (child);
  return status;
}

/* Elector's own Python stands in where the system has none of that name, as is usual on Windows. */
static GStrv
supply_python (const char *const *argv)
{
  gboolean is_python = g_str_equal (argv[0], "python3") || g_str_equal (argv[0], "python");
  g_autofree char *named = is_python ? elector_platform_find_program (argv[0]) : NULL;
  char *substitute = is_python && named == NULL ? elector_child_find_python (NULL) : NULL;
  GStrv copy = g_strdupv ((GStrv) argv);

  if (substitute != NULL)
    {
      g_free (copy[0]);
      copy[0] = substitute;
    }
  return copy;
}

ElectorChild *
elector_child_new_command (const char *const *argv, const ElectorChildOptions *options, GError **error)
{
  g_autofree char *folder =
      g_canonicalize_filename (options != NULL && options->folder != NULL ? options->folder : ".", NULL);
  gboolean is_isolated = options != NULL && options->isolated;
  g_auto (GStrv) words = NULL;
  g_autofree char *program = NULL;
  ElectorSpawnRequest request = { .folder = folder, .secrets = is_isolated ? options->secrets : NULL };

  g_return_val_if_fail (argv != NULL && argv[0] != NULL, NULL);

  if (!g_file_test (folder, G_FILE_TEST_IS_DIR))
    {
      g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, _ ("There is no folder “%s”."),
                   folder);
      return NULL;
    }

  words = supply_python (argv);
  program = find_program (words[0], folder, error);
  if (program == NULL || (is_isolated && !elector_child_can_isolate (error)))
    return NULL;

  request.argv = (const char *const *) words;
  request.program = program;
  return start_command (&request, is_isolated, error);
}

char *
elector_child_find_mixed_folder (const char *const *argv, const ElectorChildOptions *options)
{
  g_autofree char *folder = g_canonicalize_filename (options->folder != NULL ? options->folder : ".", NULL);
  g_auto (GStrv) words = supply_python (argv);
  g_autofree char *program = find_program (words[0], folder, NULL);
  const ElectorSpawnRequest request = {
    .argv = (const char *const *) words, .program = program, .folder = folder, .secrets = options->secrets
  };

  if (!options->isolated || program == NULL)
    return NULL;
  return elector_platform_find_mixed_folder (&request);
}

static gboolean
try_to_isolate (GError **error)
{
  const char *argv[] = { "/bin/sh", "-c", "echo isolated", NULL };
  const ElectorSpawnRequest request = { .argv = argv, .program = argv[0] };
  g_autoptr (ElectorChild) child = start_command (&request, TRUE, error);
  g_autoptr (GError) failure = NULL;
  g_autofree char *answer = NULL;
  g_autofree char *remarks = NULL;
  g_autofree char *explanation = NULL;

  if (child == NULL)
    return FALSE;

  answer = elector_child_ask (child, "", &failure);
  if (g_strcmp0 (answer, "isolated") == 0)
    return TRUE;

  remarks = elector_child_take_remarks (child);
  explanation = elector_platform_explain_isolation_failure (remarks != NULL   ? g_strchomp (remarks)
                                                            : failure != NULL ? failure->message
                                                                              : "");
  g_set_error_literal (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE, explanation);
  return FALSE;
}

gboolean
elector_child_can_isolate (GError **error)
{
  static int is_known_to_work;

  if (!g_atomic_int_get (&is_known_to_work) && !try_to_isolate (error))
    return FALSE;

  g_atomic_int_set (&is_known_to_work, TRUE);
  return TRUE;
}
