/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Opens the files of the recorded releases that only the window reads. test-cli.py covers the others. */

#include "lesson-walk.h"

#include "experiments/experiment.h"
#include "run/run-file.h"
#include "session/elector-document.h"

#include <glib/gstdio.h>
#include <string.h>

static char *
read_text (const char *path)
{
  g_autoptr (GError) error = NULL;
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, &error);
  g_assert_no_error (error);
  return text;
}

static GKeyFile *
parse_keys (const char *text)
{
  GKeyFile *keys = g_key_file_new ();

  g_assert_true (g_key_file_load_from_data (keys, text, (gsize) -1, G_KEY_FILE_NONE, NULL));
  return keys;
}

/* A file has opened whole if saving it again keeps every value. Only the format version may change. */
static void
assert_nothing_lost (const char *original_text, const char *saved_text)
{
  g_autoptr (GKeyFile) original = parse_keys (original_text);
  g_autoptr (GKeyFile) saved = parse_keys (saved_text);
  g_auto (GStrv) groups = g_key_file_get_groups (original, NULL);

  g_assert_true (g_key_file_remove_key (original, "elector", "version", NULL));
  for (guint i = 0; groups[i] != NULL; i++)
    {
      g_auto (GStrv) keys = g_key_file_get_keys (original, groups[i], NULL, NULL);

      for (guint k = 0; keys[k] != NULL; k++)
        {
          g_autofree char *before = g_key_file_get_value (original, groups[i], keys[k], NULL);
          g_autofree char *after = g_key_file_get_value (saved, groups[i], keys[k], NULL);

          g_assert_cmpstr (after, ==, before);
        }
    }
}

static void
assert_run_opens_whole (GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = elector_run_file_load (file, &error);
  g_autofree char *original = read_text (g_file_peek_path (file));
  g_autofree char *saved = NULL;

  g_assert_no_error (error);
  g_assert_null (elector_run_file_format_notice (branches));
  g_assert_cmpuint (elector_branches_get_n (branches), ==, 3);
  saved = elector_run_file_format (branches);
  assert_nothing_lost (original, saved);
}

static void
test_saved_run (gconstpointer release)
{
  g_autoptr (GFile) file = g_file_new_build_filename (release, "runs", "branches.elector", NULL);

  assert_run_opens_whole (file);
}

/* The search for autosaves deletes stray files, so it works on a copy. */
static void
test_autosave (gconstpointer release)
{
  g_autofree char *original = g_build_filename (release, "autosave", NULL);
  g_autofree char *copy = g_dir_make_tmp ("elector-compat-XXXXXX", NULL);
  g_autoptr (GDir) folder = g_dir_open (original, 0, NULL);
  g_autoptr (GFile) found = NULL;

  for (const char *name = g_dir_read_name (folder); name != NULL; name = g_dir_read_name (folder))
    {
      g_autofree char *from = g_build_filename (original, name, NULL);
      g_autofree char *to = g_build_filename (copy, name, NULL);
      g_autofree char *text = read_text (from);

      g_assert_true (g_file_set_contents (to, text, -1, NULL));
    }
  found = elector_document_find_lost (copy);
  g_assert_nonnull (found);
  assert_run_opens_whole (found);
  elector_document_discard (found);
  g_assert_cmpint (g_rmdir (copy), ==, 0);
}

/* Every branch keeps its faults at their times, and replays faithfully. Saving it again ends the notice. */
static void
test_corrected_model (gconstpointer name)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "compat", "inputs", "runs", name, NULL);
  g_autofree char *original = read_text (path);
  g_autoptr (ElectorBranches) branches = elector_run_file_parse (original, -1, path, NULL);
  g_autofree char *notice = elector_run_file_format_notice (branches);
  g_autofree char *saved = elector_run_file_format (branches);
  g_autoptr (ElectorBranches) reopened = elector_run_file_parse (saved, -1, path, NULL);
  g_autoptr (GRegex) counts = g_regex_new (" #[0-9]+", 0, 0, NULL);
  g_autofree char *by_time = g_regex_replace_literal (counts, original, -1, 0, "", 0, NULL);

  g_assert_nonnull (strstr (notice, "model was corrected"));
  assert_nothing_lost (by_time, saved);
  g_assert_null (elector_run_file_format_notice (reopened));
  g_assert_cmpuint (elector_branches_get_n (branches), ==, 3);
  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorRun *run = elector_branch_get_run (elector_branches_get (branches, i));

      elector_run_advance (run, 60 * ELECTOR_SEC);
      g_assert_cmpuint (elector_run_get_n_planned (run), ==, 0);
      g_assert_true (elector_run_is_faithful (run));
    }
}

static void
test_experiment (gconstpointer release)
{
  g_autofree char *path = g_build_filename (release, "experiments", "lab.elector", NULL);
  g_autofree char *original = read_text (path);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorExperiment) experiment = elector_experiment_new_from_data (original, -1, path, &error);
  g_autofree char *saved = NULL;

  g_assert_no_error (error);
  saved = elector_experiment_to_data (experiment);
  assert_nothing_lost (original, saved);
}

/* Each lesson plays to its end, and its questions have the answers that they had in the release. */
static void
test_lessons (gconstpointer release)
{
  g_autofree char *answers_path = g_build_filename (release, "lessons", "answers.ini", NULL);
  g_autofree char *text = read_text (answers_path);
  g_autoptr (GKeyFile) answers = parse_keys (text);
  g_auto (GStrv) names = g_key_file_get_keys (answers, "answers", NULL, NULL);

  g_assert_nonnull (names[0]);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *path = g_build_filename (release, "lessons", names[i], NULL);
      g_autofree char *expected = g_key_file_get_string (answers, "answers", names[i], NULL);
      g_autofree char *actual = NULL;

      g_test_message ("%s", path);
      actual = compat_walk_lesson (path);
      g_assert_cmpstr (actual, ==, expected);
    }
}

static void
add_test (const char *release, const char *name, GTestDataFunc test)
{
  g_autofree char *path = g_strdup_printf ("/compat/%s/%s", release, name);

  g_test_add_data_func_full (path, g_test_build_filename (G_TEST_DIST, "compat", "releases", release, NULL), test,
                             g_free);
}

int
main (int argc, char *argv[])
{
  g_autofree char *path = NULL;
  g_autofree char *order = NULL;
  g_auto (GStrv) releases = NULL;

  g_test_init (&argc, &argv, NULL);
  path = g_test_build_filename (G_TEST_DIST, "compat", "releases", "order.txt", NULL);
  order = read_text (path);
  releases = g_strsplit (g_strstrip (order), "\n", -1);
  for (guint i = 0; releases[i] != NULL; i++)
    {
      add_test (releases[i], "saved-run", test_saved_run);
      add_test (releases[i], "autosave", test_autosave);
      add_test (releases[i], "experiment", test_experiment);
      add_test (releases[i], "lessons", test_lessons);
    }
  g_test_add_data_func ("/compat/corrected-model/lease", "lease.elector", test_corrected_model);
  g_test_add_data_func ("/compat/corrected-model/kraft", "kraft.elector", test_corrected_model);
  return g_test_run ();
}
