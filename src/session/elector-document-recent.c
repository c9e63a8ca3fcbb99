/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The unsaved runs that Open Recent lists. Each is a run file "recent/MICROSECONDS-TITLE.elector" below the folder of
 * the autosaves. The start of the program does not offer them, because the user has left them on purpose. */

#include "session/elector-document.h"

#include "platform/platform.h"
#include "run/run-file.h"

#include <glib/gstdio.h>
#include <string.h>

#define SUFFIX ".elector"
#define RECENT_MAX 5

/* In characters. Even at four bytes each, the file name stays below 255 bytes. */
#define TITLE_MAX 50

static void
clear_run (gpointer data)
{
  ElectorRecentRun *self = data;

  g_free (self->path);
  g_free (self->title);
}

static int
compare_runs (gconstpointer one, gconstpointer other)
{
  gint64 first = ((const ElectorRecentRun *) one)->time;
  gint64 second = ((const ElectorRecentRun *) other)->time;

  return first > second ? -1 : first < second;
}

/* Returns the ElectorRecentRun items, newest first. The run with the path except, which may be NULL, is left out. */
GArray *
elector_recent_runs_list (const char *folder, const char *except)
{
  GArray *runs = g_array_new (FALSE, FALSE, sizeof (ElectorRecentRun));
  g_autofree char *recent = g_build_filename (folder, "recent", NULL);
  g_autoptr (GDir) dir = g_dir_open (recent, 0, NULL);
  const char *name = NULL;

  g_array_set_clear_func (runs, clear_run);
  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    {
      g_autofree char *path = g_build_filename (recent, name, NULL);
      char *rest = NULL;
      ElectorRecentRun run = { .time = g_ascii_strtoll (name, &rest, 10) };

      if (run.time <= 0 || run.time == G_MAXINT64 || *rest != '-' || !g_str_has_suffix (rest, SUFFIX)
          || g_strcmp0 (path, except) == 0)
        continue;
      run.title = g_utf8_make_valid (rest + 1, (gssize) (strlen (rest + 1) - strlen (SUFFIX)));
      run.path = g_steal_pointer (&path);
      g_array_append_val (runs, run);
    }
  g_array_sort (runs, compare_runs);
  return runs;
}

/* Writes the newest run, and returns its path. It is the newest even if the clock was set back. */
char *
elector_recent_runs_add (const char *folder, const char *title, const char *text, GError **error)
{
  g_autoptr (GArray) runs = elector_recent_runs_list (folder, NULL);
  gint64 time = MAX (g_get_real_time (), runs->len > 0 ? g_array_index (runs, ElectorRecentRun, 0).time + 1 : 0);
  g_autofree char *start = g_utf8_substring (title, 0, MIN (g_utf8_strlen (title, -1), TITLE_MAX));
  g_autofree char *name = g_strdup_printf ("%" G_GINT64_FORMAT "-%s" SUFFIX, time, start);
  g_autofree char *valid = elector_platform_make_file_name (name);
  g_autofree char *recent = g_build_filename (folder, "recent", NULL);
  g_autofree char *path = g_build_filename (recent, valid, NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  g_mkdir_with_parents (recent, 0700);
  return elector_run_file_save (file, text, error) ? g_steal_pointer (&path) : NULL;
}

/* Deletes all but the newest runs. The run with the path except is neither counted nor deleted. */
void
elector_recent_runs_prune (const char *folder, const char *except)
{
  g_autoptr (GArray) runs = elector_recent_runs_list (folder, except);

  for (guint i = RECENT_MAX; i < runs->len; i++)
    g_unlink (g_array_index (runs, ElectorRecentRun, i).path);
}
