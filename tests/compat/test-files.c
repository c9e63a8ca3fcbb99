/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Opens the files of the recorded releases that only the window reads. test-cli.py covers the others. */

#include "lesson-walk.h"

#include "experiments/experiment.h"
#include "export/slides.h"
#include "grading/assignment.h"
#include "lessons/elector-lesson.h"
#include "run/run-file.h"
#include "script/consent.h"
#include "script/shipped/shipped.h"
#include "session/draft-folder.h"
#include "session/elector-document.h"
#include "session/elector-draft.h"

#include <glib/gstdio.h>
#include <string.h>

/* The positions in order.txt of the first release that ran users' programs, and of 1.0.0, 1.7.0 and 1.8.0. */
#define FIRST_WITH_PROGRAMS 2
#define FIRST_STABLE 3
#define FIRST_WITH_SLIDES 10
#define FIRST_WITH_SLIDES_DRAFT 11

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

/* A file has opened whole if saving it again keeps every value. Only the format version may change, and the
 * description of a Python program, which is derived from its source. */
static void
assert_nothing_lost (const char *original_text, const char *saved_text)
{
  g_autoptr (GKeyFile) original = parse_keys (original_text);
  g_autoptr (GKeyFile) saved = parse_keys (saved_text);
  g_auto (GStrv) groups = g_key_file_get_groups (original, NULL);

  g_assert_true (g_key_file_remove_key (original, "elector", "version", NULL));
  if (g_key_file_has_key (original, "program", "source", NULL))
    g_assert_true (g_key_file_remove_key (original, "program", "description", NULL));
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

/* Every branch replays faithfully, with all its faults. The run of a model that was corrected since then loses only its
 * event counts, and has a notice until it is saved again. Returns whether the model was corrected. */
static gboolean
assert_run_opens_whole (GFile *file, ElectorTime until)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = elector_run_file_load (file, &error);
  g_autoptr (ElectorBranches) reopened = NULL;
  g_autofree char *original = read_text (g_file_peek_path (file));
  g_autoptr (GKeyFile) keys = parse_keys (original);
  const char *notice = NULL;
  g_autofree char *saved = NULL;
  ElectorScenario *scenario = NULL;
  gboolean is_corrected = FALSE;

  g_assert_no_error (error);
  g_assert_cmpuint (elector_branches_get_n (branches), ==, 3);
  scenario = elector_run_get_scenario (elector_branch_get_run (elector_branches_get (branches, 0)));
  is_corrected = g_key_file_get_uint64 (keys, "model", "revision", NULL)
                 != elector_scenario_get_config (scenario)->protocol->revision;
  /* None of these runs transfers leadership at a shutdown. */
  if (elector_scenario_differs_only_at_shutdown (scenario))
    {
      is_corrected = FALSE;
      g_key_file_remove_group (keys, "model", NULL);
      g_free (original);
      original = g_key_file_to_data (keys, NULL, NULL);
    }
  notice = elector_branches_get_notice (branches);
  g_assert_cmpint (notice != NULL, ==, is_corrected);
  if (is_corrected)
    {
      g_autoptr (GRegex) counts = g_regex_new (" #[0-9]+|^revision=.*", G_REGEX_MULTILINE, 0, NULL);
      g_autofree char *counted = g_steal_pointer (&original);

      g_assert_nonnull (strstr (notice, "model was corrected"));
      original = g_regex_replace_literal (counts, counted, -1, 0, "", 0, NULL);
    }
  saved = elector_run_file_format (branches);
  assert_nothing_lost (original, saved);
  reopened = elector_run_file_parse (saved, -1, "saved", &error);
  g_assert_no_error (error);
  g_assert_null (elector_branches_get_notice (reopened));

  for (guint i = 0; i < elector_branches_get_n (branches); i++)
    {
      ElectorRun *run = elector_branch_get_run (elector_branches_get (branches, i));

      elector_run_advance (run, until);
      g_assert_null (elector_run_get_error (run));
      g_assert_cmpuint (elector_run_get_n_planned (run), ==, 0);
      g_assert_true (elector_run_is_faithful (run));
    }
  return is_corrected;
}

static void
test_saved_run (gconstpointer release)
{
  g_autoptr (GFile) file = g_file_new_build_filename (release, "runs", "branches.elector", NULL);

  assert_run_opens_whole (file, 12 * ELECTOR_SEC);
}

static gboolean
has_kafka (const char *release)
{
  g_autofree char *path = g_build_filename (release, "runs", "kafka.elector", NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

/* The file of the exec: program has replies for 6 s, and its command would fail in this folder. */
static void
test_algorithm_runs (gconstpointer release)
{
  static const char *const names[] = { "raft", "kraft", "zookeeper", "python", "exec", "kafka" };

  for (gsize i = 0; i < G_N_ELEMENTS (names) - !has_kafka (release); i++)
    {
      g_autofree char *name = g_strconcat (names[i], ".elector", NULL);
      g_autoptr (GFile) file = g_file_new_build_filename (release, "runs", name, NULL);

      g_test_message ("%s", name);
      assert_run_opens_whole (file, 6 * ELECTOR_SEC);
    }
}

/* These runs begin with given logs or zxids, and with a crashed node. */
static void
test_given_runs (gconstpointer release)
{
  g_autoptr (GFile) logs = g_file_new_build_filename (release, "runs", "given.elector", NULL);
  g_autoptr (GFile) zxids = g_file_new_build_filename (release, "runs", "zxids.elector", NULL);

  assert_run_opens_whole (logs, 6 * ELECTOR_SEC);
  assert_run_opens_whole (zxids, 6 * ELECTOR_SEC);
}

static void
assert_consent (const char *release, gboolean is_expected)
{
  g_autoptr (GFile) file = g_file_new_build_filename (release, "runs", "python.elector", NULL);
  g_autoptr (ElectorBranches) branches = elector_run_file_load (file, NULL);
  g_autofree char *path = g_build_filename (release, "assignments", "median.assignment", NULL);
  g_autoptr (ElectorAssignment) assignment = elector_assignment_new_from_file (path, NULL);

  g_assert_nonnull (assignment);
  g_assert_cmpint (branches != NULL, ==, is_expected);
  g_assert_cmpint (elector_assignment_check_consent (assignment, NULL), ==, is_expected);
}

/* Code that the user has trusted in the release opens without another question. Consent is a state of the process, so
 * this runs in one of its own. */
static void
test_consent (gconstpointer release)
{
  g_autofree char *path = g_build_filename (release, "trusted-code", NULL);

  if (!g_test_subprocess ())
    {
      g_test_trap_subprocess (NULL, 0, G_TEST_SUBPROCESS_INHERIT_STDERR);
      g_test_trap_assert_passed ();
      return;
    }
  g_assert_true (g_setenv ("ELECTOR_TEST_CONSENT", "1", TRUE));
  assert_consent (release, FALSE);
  elector_consent_use_file (path);
  assert_consent (release, TRUE);
}

/* Each draft keeps its text, and knows the algorithm and the options that it started from. */
static void
test_drafts (gconstpointer release)
{
  g_autofree char *folder = g_build_filename (release, "drafts", NULL);
  g_auto (GStrv) names = elector_draft_folder_list (folder);

  g_assert_cmpuint (g_strv_length (names), ==, has_kafka (release) ? 7 : 6);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *path = g_build_filename (folder, names[i], NULL);
      g_autofree char *text = read_text (path);
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorDraft) draft = elector_draft_new_stored (folder, names[i], &error);
      g_autofree char *name = NULL;
      const ElectorProtocol *origin = NULL;
      guint32 rules = 0;
      int rule = 0;

      g_assert_no_error (error);
      g_assert_cmpstr (elector_draft_get_text (draft), ==, text);
      origin = elector_draft_get_origin (draft, &rules);
      g_assert_nonnull (origin);
      name = g_strdup_printf ("my-%s.py", origin->id);
      g_assert_cmpstr (name, ==, names[i]);
      rule = elector_protocol_find_rule (origin, "pre-vote");
      g_assert_cmpuint (rules, ==, rule >= 0 ? 1U << rule : 0);
    }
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
  assert_run_opens_whole (found, 12 * ELECTOR_SEC);
  elector_document_discard (found);
  g_assert_cmpint (g_rmdir (copy), ==, 0);
}

static void
test_corrected_model (gconstpointer name)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "compat", "inputs", "runs", name, NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  g_assert_true (assert_run_opens_whole (file, 60 * ELECTOR_SEC));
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
assert_answers (const char *release, const char *part)
{
  g_autofree char *answers_path = g_build_filename (release, part, "answers.ini", NULL);
  g_autofree char *text = read_text (answers_path);
  g_autoptr (GKeyFile) answers = parse_keys (text);
  g_auto (GStrv) names = g_key_file_get_keys (answers, "answers", NULL, NULL);

  g_assert_nonnull (names[0]);
  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *path = g_build_filename (release, part, names[i], NULL);
      g_autofree char *expected = g_key_file_get_string (answers, "answers", names[i], NULL);
      g_autofree char *actual = NULL;

      g_test_message ("%s", path);
      actual = compat_walk_lesson (path);
      g_assert_cmpstr (actual, ==, expected);
    }
}

static void
test_lessons (gconstpointer release)
{
  assert_answers (release, "lessons");
}

/* Edit Slides finds the key events again, and saving keeps the file as it is. After a new choice, no question
 * names a duration any more. */
static void
test_slides (gconstpointer release)
{
  static const char *const names[] = { "drawn.lesson", "questions.lesson" };

  assert_answers (release, "slides");
  for (gsize i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autoptr (GFile) file = g_file_new_build_filename (release, "slides", names[i], NULL);
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorSlides) slides = elector_slides_load (file, &error);
      g_autofree char *original = read_text (g_file_peek_path (file));
      g_autofree char *saved = NULL;

      g_assert_no_error (error);
      g_assert_nonnull (slides->run);
      saved = elector_slides_format (slides, &error);
      g_assert_no_error (error);
      g_assert_cmpstr (saved, ==, original);
      elector_slides_release_steps (slides);
      for (guint k = 0; k < slides->n_items; k++)
        {
          const char *ask = slides->items[k].wording[slides->items[k].question][ELECTOR_SLIDE_ASK];

          g_assert_true (ask == NULL || strstr (ask, "in the next") == NULL);
          slides->items[k].question = ELECTOR_SLIDE_NO_QUESTION;
        }
      g_free (saved);
      saved = elector_slides_format (slides, &error);
      g_assert_no_error (error);
    }
}

static void
test_slides_draft (gconstpointer release)
{
  g_autoptr (GFile) file = g_file_new_build_filename (release, "slides.draft", NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorSlides) slides = elector_slides_load_draft (file, &error);
  g_autofree char *original = read_text (g_file_peek_path (file));
  g_autoptr (GRegex) times = g_regex_new ("^time=\\d+\n", G_REGEX_MULTILINE, 0, NULL);
  g_autofree char *saved = NULL;
  g_autofree char *without_times = NULL;

  g_assert_no_error (error);
  g_assert_cmpstr (slides->items[0].text, ==, "Three nodes start.\nWatch their timers. ");
  saved = elector_slides_format_draft (slides);
  without_times = g_regex_replace_literal (times, saved, -1, 0, "", 0, NULL);
  g_assert_cmpstr (strstr (original, "\ntime=") != NULL ? saved : without_times, ==, original);
  g_assert_null (slides->notice);
}

static void
load_progress (GSettings *settings, const char *path, const char *group)
{
  g_autofree char *text = read_text (path);
  g_autoptr (GKeyFile) keys = parse_keys (text);
  g_auto (GStrv) names = g_key_file_get_keys (keys, group, NULL, NULL);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *value = g_key_file_get_value (keys, group, names[i], NULL);

      g_assert_true (g_settings_set_value (settings, names[i], g_variant_new_parsed (value)));
    }
}

/* The values are those of write_progress() in write-files.c. Releases before 1.1.0 have no progress.ini; they stored
 * the value under the lesson's id alone. */
static void
assert_progress (GSettings *settings, const char *release, const char *name, gboolean is_finished)
{
  g_autofree char *id = g_strndup (name, strlen (name) - strlen (".lesson"));
  g_autofree char *path = g_build_filename (release, "lessons", name, NULL);
  g_autofree char *recorded = g_build_filename (release, "progress.ini", NULL);
  g_autofree char *text = read_text (path);
  g_autoptr (ElectorLesson) old = elector_lesson_new_from_data (text, -1, path, NULL);
  g_autoptr (ElectorLesson) current = elector_lesson_load (id, NULL);
  gboolean is_recorded = g_file_test (recorded, G_FILE_TEST_EXISTS);
  ElectorLessonProgress progress;
  int value = 0;

  g_test_message ("%s, %s", id, is_finished ? "finished" : "begun");
  g_assert_nonnull (old);
  g_assert_nonnull (current);
  if (old->challenge != NULL && !is_finished)
    return;
  value = (int) old->steps->len + (is_finished ? 1 : -1);
  if (is_recorded)
    load_progress (settings, recorded, is_finished ? "finished" : "begun");
  else
    g_assert_true (g_settings_set_value (settings, old->challenge != NULL ? "challenges" : "lessons",
                                         g_variant_new_parsed ("{%s: %i}", id, value)));
  progress = elector_lesson_progress_read (settings, current);
  g_assert_cmpint (progress.is_done, ==, is_finished);
  if (old->challenge != NULL)
    g_assert_cmpuint (progress.n_interventions, ==, value);
  else if (is_finished)
    {
      g_assert_cmpuint (progress.n_right, ==, 1);
      g_assert_cmpuint (progress.n_questions, ==, elector_lesson_count_questions (old));
    }
  else if (old->steps->len == current->steps->len)
    g_assert_cmpuint (progress.step, ==, value);
  else
    g_assert_true (progress.step >= current->steps->len * 3 / 4 && progress.step < current->steps->len);
}

/* Finished lessons keep their scores, and begun ones go on at about the same place, however a lesson has changed. */
static void
test_progress (gconstpointer release)
{
  g_autoptr (GSettings) settings = compat_create_settings ();
  g_autofree char *path = g_build_filename (release, "lessons", NULL);
  g_autoptr (GDir) folder = g_dir_open (path, 0, NULL);

  if (settings == NULL)
    {
      g_test_skip ("glib-compile-schemas is not installed");
      return;
    }
  for (const char *name = g_dir_read_name (folder); name != NULL; name = g_dir_read_name (folder))
    if (g_str_has_suffix (name, ".lesson"))
      {
        assert_progress (settings, release, name, TRUE);
        assert_progress (settings, release, name, FALSE);
      }
}

static void
add_test (const char *release, const char *name, GTestDataFunc test)
{
  g_autofree char *path = g_strdup_printf ("/compat/%s/%s", release, name);
  g_autofree char *folder = g_test_build_filename (G_TEST_BUILT, "compat", "unpacked", release, NULL);

  /* GLib frees the data only of the tests that run, and a subprocess runs just one. */
  g_test_add_data_func (path, g_intern_string (folder), test);
}

int
main (int argc, char *argv[])
{
  g_autofree char *path = NULL;
  g_autofree char *order = NULL;
  g_auto (GStrv) releases = NULL;

  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  path = g_test_build_filename (G_TEST_DIST, "compat", "releases", "order.txt", NULL);
  order = read_text (path);
  releases = g_strsplit (g_strstrip (order), "\n", -1);
  for (guint i = 0; releases[i] != NULL; i++)
    {
      add_test (releases[i], "saved-run", test_saved_run);
      add_test (releases[i], "autosave", test_autosave);
      add_test (releases[i], "experiment", test_experiment);
      add_test (releases[i], "lessons", test_lessons);
      add_test (releases[i], "progress", test_progress);
      if (i >= FIRST_WITH_PROGRAMS)
        {
          add_test (releases[i], "algorithm-runs", test_algorithm_runs);
          add_test (releases[i], "drafts", test_drafts);
        }
      if (i >= FIRST_STABLE)
        {
          add_test (releases[i], "given-runs", test_given_runs);
          add_test (releases[i], "consent", test_consent);
        }
      if (i >= FIRST_WITH_SLIDES)
        add_test (releases[i], "slides", test_slides);
      if (i >= FIRST_WITH_SLIDES_DRAFT)
        add_test (releases[i], "slides-draft", test_slides_draft);
    }
  g_test_add_data_func ("/compat/corrected-model/lease", "lease.elector", test_corrected_model);
  g_test_add_data_func ("/compat/corrected-model/kraft", "kraft.elector", test_corrected_model);
  return g_test_run ();
}
