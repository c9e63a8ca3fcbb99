/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Starts the Python host, and waits until it is ready: on a system with a sandbox, until it has locked itself in. */

#include "script/host/child-private.h"

#include "script/host/elector-host.h"
#include "script/host/spare.h"
#include "script/script-error.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define MEMORY_MAX (512 << 20)

/* The first reply includes compiling the source, and importing its modules. An endless loop is caught by the
 * budget of lines in recorder.py. A step's CPU time must cover that budget for 1000 nodes, also on a slow machine. */
static const ElectorChildLimits limits = {
  .first_cpu_time = 3 * G_TIME_SPAN_SECOND,
  .cpu_time = 2 * G_TIME_SPAN_SECOND,
  .first_wall_time = 60 * G_TIME_SPAN_SECOND,
  .wall_time = 30 * G_TIME_SPAN_SECOND,
};

char *
elector_child_find_python (GError **error)
{
  const char *chosen = g_getenv ("ELECTOR_PYTHON");
  char *path;

  if (chosen != NULL && *chosen != '\0')
    {
      path = elector_platform_find_program (chosen);
      if (path == NULL)
        g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                     _ ("ELECTOR_PYTHON names “%s”, which is not a program. Unset it, or install Python 3.9 or later."),
                     chosen);
      return path;
    }

  path = elector_platform_find_python ();
  if (path == NULL)
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("Running an algorithm needs Python 3.9 or later. Install the package python3."));
  return path;
}

/* Naming the resource keeps the linker from dropping it. Its data ends with a NUL byte. */
static GBytes *
get_resource (const char *name)
{
  g_autofree char *path = g_strconcat ("/org/elector/host/", name, NULL);

  return g_resource_lookup_data (elector_host_get_resource (), path, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
}

static char *
to_hex (GBytes *bytes)
{
  gsize size;
  const guint8 *data = g_bytes_get_data (bytes, &size);
  GString *text = g_string_sized_new (2 * size);

  for (gsize i = 0; i < size; i++)
    g_string_append_printf (text, "%02x", data[i]);
  return g_string_free (text, FALSE);
}

/* The limits are set from outside after the start-up, because Python needs files until then. */
static gboolean
limit_resources (ElectorChild *self, GError **error)
{
  g_autoptr (GError) failure = NULL;

  if (elector_process_restrict (elector_child_get_process (self), MEMORY_MAX, &failure))
    return TRUE;

  g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
               _ ("The algorithm was not run, because its resources cannot be limited: %s"), failure->message);
  return FALSE;
}

static void
explain_refusal (const char *python, const char *answer, GError **error)
{
  g_autofree char *text = g_utf8_make_valid (answer, -1);
  const char *space = strchr (text, ' ');
  const char *detail = space != NULL ? space + 1 : "";

  if (g_str_has_prefix (text, "too-old "))
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("%s is Python %s. Install Python 3.9 or later, and name it in ELECTOR_PYTHON."), python, detail);
  else if (g_str_equal (text, "no-ctypes"))
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("%s lacks the module ctypes, which the sandbox needs. Install the package python3."), python);
  else if (g_str_has_prefix (text, "refused "))
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("The algorithm was not run, because the kernel refuses the seccomp filter of the sandbox: %s"),
                 detail);
  else
    g_set_error (error, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_UNAVAILABLE,
                 _ ("%s does not work as Python 3.9 or later with its standard library. Install the package python3. "
                    "It said: %.300s"),
                 python, text);
}

static ElectorChild *
start (const char *python, GBytes *bundle, GError **error)
{
  gboolean has_sandbox = elector_platform_has_sandbox ();
  GError *failure = NULL;
  g_autoptr (GBytes) filter = has_sandbox ? elector_platform_build_python_filter (&failure) : NULL;
  g_autoptr (GBytes) boot = get_resource ("boot.py");
  g_autofree char *size = g_strdup_printf ("%" G_GSIZE_FORMAT, g_bytes_get_size (bundle));
  g_autofree char *hex = filter != NULL ? to_hex (filter) : NULL;
  g_autofree char *folder = g_path_get_dirname (python);
  const char *argv[] = { python, "-I", "-S", "-B", "-c", g_bytes_get_data (boot, NULL), size, hex, NULL };
  const char *environment[] = { NULL };
  const ElectorSpawnRequest request = { .argv = argv, .program = python, .environment = environment, .folder = folder };
  ElectorProcess *process = failure == NULL ? elector_process_start (&request, &failure) : NULL;
  ElectorChildLimits first_limits = limits;

  /* Only the sandbox makes sure that there is one process, and that its limit on memory holds. */
  first_limits.memory = has_sandbox ? 0 : MEMORY_MAX;
  return elector_child_adopt (process, failure, &first_limits, error);
}

static ElectorChild *
start_host (GError **error)
{
  g_autofree char *python = elector_child_find_python (error);
  g_autoptr (GBytes) bundle = get_resource ("host.bundle");
  g_autoptr (ElectorChild) self = python != NULL ? start (python, bundle, error) : NULL;
  g_autoptr (GError) failure = NULL;
  g_autofree char *answer = NULL;
  g_autofree char *remarks = NULL;

  if (self == NULL)
    return NULL;

  answer = elector_child_exchange (self, g_bytes_get_data (bundle, NULL), g_bytes_get_size (bundle), &failure);
  remarks = elector_child_take_remarks (self);
  if (g_strcmp0 (answer, elector_platform_has_sandbox () ? "locked" : "unlocked") != 0)
    {
      const char *last_remark = remarks != NULL ? strrchr (g_strchomp (remarks), '\n') : NULL;
      const char *complaint = last_remark != NULL ? last_remark + 1 : remarks;

      explain_refusal (python, answer != NULL ? answer : complaint != NULL ? complaint : failure->message, error);
      return NULL;
    }

  if (!limit_resources (self, error))
    return NULL;

  elector_child_set_limits (self, &limits);
  return g_steal_pointer (&self);
}

/* --- The spare host --- */

static struct
{
  GMutex mutex;
  GCond started;
  gboolean is_starting;
  ElectorChild *child; /* It has not seen any source yet. */
} spare;

/* After a failure there is no spare, and the next caller gets the error from a start of its own. */
static gpointer
start_spare (gpointer unused)
{
  ElectorChild *child = start_host (NULL);
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&spare.mutex);

  spare.child = child;
  spare.is_starting = FALSE;
  g_cond_broadcast (&spare.started);
  return NULL;
}

void
elector_child_prepare_python (void)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&spare.mutex);

  if (spare.child != NULL || spare.is_starting)
    return;
  spare.is_starting = TRUE;
  g_thread_unref (g_thread_new ("elector-spare", start_spare, NULL));
}

/* A spare that is still starting is ready sooner than a new process would be. */
static ElectorChild *
take_spare (void)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&spare.mutex);

  while (spare.is_starting)
    g_cond_wait (&spare.started, &spare.mutex);
  return g_steal_pointer (&spare.child);
}

ElectorChild *
elector_child_new_python (GError **error)
{
  ElectorChild *self = take_spare ();

  return self != NULL ? self : start_host (error);
}
