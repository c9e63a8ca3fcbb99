/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The operations on files that all three C libraries can express. */

#include "platform/system.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

gboolean
elector_platform_is_file_name (const char *name)
{
  g_autofree char *valid = elector_platform_make_file_name (name);

  return *name != '\0' && strcmp (name, valid) == 0;
}

char *
elector_platform_use_slashes (char *path)
{
  return g_strdelimit (path, G_DIR_SEPARATOR_S, '/');
}

gboolean
elector_platform_can_read (const char *path)
{
  return g_access (path, R_OK) == 0;
}

gboolean
elector_platform_can_write (const char *path)
{
  return g_access (path, W_OK) == 0;
}

static gboolean
has_code_ending (const char *path)
{
  static const char *const endings[] = {
    ".py", ".pyw", ".py3", ".java", ".class", ".jar", ".kt",   ".scala", ".clj", ".go",  ".mod", ".c",
    ".h",  ".cc",  ".cpp", ".hpp",  ".cs",    ".rs",  ".zig",  ".swift", ".js",  ".mjs", ".cjs", ".ts",
    ".rb", ".pl",  ".pm",  ".php",  ".lua",   ".jl",  ".hs",   ".ml",    ".erl", ".ex",  ".exs", ".beam",
    ".sh", ".bat", ".cmd", ".ps1",  ".exe",   ".dll", ".wasm", ".ipynb", NULL,
  };
  const char *dot = strrchr (path, '.');
  g_autofree char *ending = g_ascii_strdown (dot != NULL ? dot : "", -1);

  return g_strv_contains (endings, ending);
}

/* The permission to execute says nothing, because on some file systems every file has it. */
gboolean
elector_platform_is_code (const char *path)
{
  static const char *const signatures[] = { "#!", "\177ELF", "\xcf\xfa\xed\xfe" /* Mach-O */ };
  char start[5] = "";
  int fd = -1;

  if (has_code_ending (path))
    return TRUE;
  fd = elector_platform_open_input (path);
  if (fd < 0)
    return FALSE;
  (void) elector_platform_read_at (fd, start, sizeof start - 1, 0);
  close (fd);
  for (gsize i = 0; i < G_N_ELEMENTS (signatures); i++)
    if (g_str_has_prefix (start, signatures[i]))
      return TRUE;
  return FALSE;
}

gboolean
elector_platform_create_file (const char *path)
{
  int fd = g_open (path, O_CREAT | O_EXCL | O_WRONLY | elector_system_get_open_flags (), 0666);

  return fd >= 0 && close (fd) == 0;
}

gboolean
elector_platform_append (int fd, const char *data, gsize size)
{
  while (size > 0)
    {
      gssize written = write (fd, data, (guint) MIN (size, G_MAXINT));

      if (written < 0 && errno != EINTR)
        return FALSE;
      data += MAX (written, 0);
      size -= (gsize) MAX (written, 0);
    }
  return TRUE;
}

gboolean
elector_platform_replace_file (const char *path, const char *text, gboolean is_durable)
{
  g_autofree char *folder = g_path_get_dirname (path);
  g_autofree char *temporary = g_build_filename (folder, ".saving-XXXXXX", NULL);
  int fd = g_mkstemp_full (temporary, O_WRONLY | elector_system_get_open_flags (), 0666);
  int code = 0;

  if (fd < 0)
    return FALSE;
  if (!elector_platform_append (fd, text, strlen (text)) || (is_durable && g_fsync (fd) != 0))
    code = errno;
  if (close (fd) != 0 && code == 0)
    code = errno;
  if (code == 0 && elector_system_rename (temporary, path) != 0)
    code = errno;
  if (code == 0)
    return TRUE;

  (void) g_unlink (temporary);
  errno = code;
  return FALSE;
}

char *
elector_platform_resolve_folder (const char *path)
{
  g_autofree char *folder = g_path_get_dirname (path);
  g_autofree char *real_folder = elector_platform_resolve_path (folder);
  g_autofree char *name = g_path_get_basename (path);

  return g_build_filename (real_folder, name, NULL);
}

static ElectorOutputWatcher output_watcher;

void
elector_platform_watch_outputs (ElectorOutputWatcher watcher)
{
  output_watcher = watcher;
}

static gboolean
announce_output (GFile *file, const void *data, gsize size, GError **error)
{
  const char *path = g_file_peek_path (file);

  return output_watcher == NULL || path == NULL || output_watcher (path, data, size, error);
}

static gboolean
is_fifo_or_device (GFile *file)
{
  return g_file_query_file_type (file, G_FILE_QUERY_INFO_NONE, NULL) == G_FILE_TYPE_SPECIAL;
}

static GFileOutputStream *
open_output (GFile *file, const void *data, gsize size, GError **error)
{
  if (is_fifo_or_device (file))
    return g_file_append_to (file, G_FILE_CREATE_NONE, NULL, error);
  if (!announce_output (file, data, size, error))
    return NULL;
  return g_file_replace (file, NULL, FALSE, G_FILE_CREATE_NONE, NULL, error);
}

gboolean
elector_platform_replace_contents (GFile *file, const void *data, gsize size, GError **error)
{
  g_autoptr (GOutputStream) stream = G_OUTPUT_STREAM (open_output (file, data, size, error));
  g_autoptr (GCancellable) canceled = NULL;

  if (stream == NULL)
    return FALSE;
  if (g_output_stream_write_all (stream, data, size, NULL, NULL, error))
    return g_output_stream_close (stream, NULL, error);
  /* A canceled close deletes the temporary file instead of renaming it. */
  canceled = g_cancellable_new ();
  g_cancellable_cancel (canceled);
  g_output_stream_close (stream, canceled, NULL);
  return FALSE;
}

gboolean
elector_platform_replace_durably (GFile *file, const char *text, GError **error)
{
  const char *path = g_file_peek_path (file);
  g_autofree char *target = NULL;
  GStatBuf old;
  int mode = 0666;

  if (path == NULL || is_fifo_or_device (file))
    return elector_platform_replace_contents (file, text, strlen (text), error);
  if (!announce_output (file, text, strlen (text), error))
    return FALSE;
  target = elector_platform_resolve_path (path); /* so that a symbolic link stays */
  if (g_stat (target, &old) == 0)
    mode = (int) (old.st_mode & 0777);
  return g_file_set_contents_full (target, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, mode,
                                   error);
}

static void (*input_watcher) (const char *path);

void
elector_platform_announce_input (const char *path)
{
  if (input_watcher != NULL && path != NULL)
    input_watcher (path);
}

void
elector_platform_watch_inputs (void (*watcher) (const char *path))
{
  input_watcher = watcher;
}
