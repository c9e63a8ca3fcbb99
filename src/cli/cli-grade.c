/* SPDX-License-Identifier: GPL-3.0-or-later */

/* elector-cli grade: grades programs against an assignment, or saved runs against a challenge. */

#include "base/error.h"
#include "base/explorer-crew.h"
#include "base/spelling.h"
#include "cli/cli-grade-report.h"
#include "grading/check-file.h"
#include "grading/grader.h"
#include "grading/hand-in.h"
#include "run/elector-library.h"
#include "run/run-file.h"
#include "script/script.h"

#include <errno.h>
#include <glib/gi18n.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define COMMAND_PREFIX "exec:"
#define THREADS_MAX 256
#define TIMEOUT_MAX 86400

typedef struct
{
  char *format;
  char *folder;
  char *seed;
  char *effort;
  char *timeout;
  char *threads;
  gboolean no_sandbox;
  gboolean prints_task;
  gboolean prints_starter;
  char **rest;
} Arguments;

/* The grading of a class. */
typedef struct
{
  ElectorAssignment *assignment; /* Either this or the challenge is set. */
  ElectorLesson *challenge;
  GPtrArray *submissions;
  ElectorGraderOptions options;
  ElectorCliFormat format;
  guint n_threads;

  GCancellable *cancellable;
  GMutex mutex; /* Guards the rest. */
  GError *error;
  guint n_graded;
  int progress_width; /* The length of the progress line on the terminal. */
} Class;

static void
class_clear (Class *self)
{
  g_clear_pointer (&self->assignment, elector_assignment_unref);
  g_clear_object (&self->challenge);
  g_clear_pointer (&self->submissions, g_ptr_array_unref);
  g_clear_object (&self->cancellable);
  g_clear_error (&self->error);
  g_mutex_clear (&self->mutex);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Class, class_clear)

/* --- Arguments --- */

static gboolean
parse_arguments (Arguments *self, int *argc, char ***argv, GError **error)
{
  const GOptionEntry entries[] = {
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format, N_ ("“text”, “json” or “csv” (text)"), N_ ("FORMAT") },
    { "save-failures", 0, 0, G_OPTION_ARG_FILENAME, &self->folder, N_ ("Save a run for each failed check"),
      N_ ("FOLDER") },
    { "seed", 0, 0, G_OPTION_ARG_STRING, &self->seed, N_ ("Random seed for ids, delays and faults (1)"), N_ ("N") },
    { "effort", 0, 0, G_OPTION_ARG_STRING, &self->effort, N_ ("Try fewer or more runs (100%)"), N_ ("PERCENT") },
    { "timeout", 0, 0, G_OPTION_ARG_STRING, &self->timeout, N_ ("CPU time limit for one submission (300)"),
      N_ ("SECONDS") },
    { "threads", 0, 0, G_OPTION_ARG_STRING, &self->threads, N_ ("Cores to use (all)"), N_ ("N") },
    { "no-sandbox", 0, 0, G_OPTION_ARG_NONE, &self->no_sandbox, N_ ("Run exec: submissions without bubblewrap"), NULL },
    { "task", 0, 0, G_OPTION_ARG_NONE, &self->prints_task, N_ ("Print the task and the checks"), NULL },
    { "starter", 0, 0, G_OPTION_ARG_NONE, &self->prints_starter, N_ ("Print the starter code"), NULL },
    { G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, (gpointer) &self->rest, NULL,
      N_ ("ASSIGNMENT SUBMISSION…") },
    G_OPTION_ENTRY_NULL,
  };

  return elector_cli_parse (argc, argv, entries, NULL, NULL,
                            _ ("Grades programs against an assignment, or saved runs against a challenge.\n"
                               "ASSIGNMENT is bully, ring, raft, an .assignment file, or a challenge.\n"
                               "A SUBMISSION is a Python file, “exec:COMMAND”, a saved run, or a folder of files."),
                            error);
}

static gboolean
parse_options (Class *self, const Arguments *arguments, GError **error)
{
  guint64 timeout = self->options.timeout;
  guint64 n_threads = 0;

  if (!elector_cli_parse_format (arguments->format, TRUE, &self->format, error)
      || !elector_cli_parse_number ("--seed", arguments->seed, 0, G_MAXUINT64, &self->options.seed, error)
      || !elector_cli_parse_number ("--timeout", arguments->timeout, 1, TIMEOUT_MAX, &timeout, error)
      || !elector_cli_parse_number ("--threads", arguments->threads, 0, THREADS_MAX, &n_threads, error))
    return FALSE;
  if (arguments->effort != NULL && !elector_check_parse_effort (arguments->effort, &self->options.effort, error))
    return elector_cli_blame ("--effort", error);
  self->options.timeout = (guint) timeout;
  self->options.isolates = !arguments->no_sandbox;
  self->options.keeps_runs = arguments->folder != NULL;
  self->n_threads = n_threads > 0 ? (guint) n_threads : g_get_num_processors ();
  return TRUE;
}

static gboolean
load_file (Class *self, const char *path, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);
  gsize length = 0;
  g_autofree char *data = elector_scenario_load_text (file, &length, error);

  if (data == NULL)
    return FALSE;
  if (g_str_has_suffix (path, ".lesson") || elector_run_file_has_group (data, (gssize) length, "challenge"))
    self->challenge = elector_lesson_new_from_data (data, (gssize) length, path, error);
  else
    self->assignment = elector_assignment_new_from_file (path, error);
  return self->challenge != NULL || self->assignment != NULL;
}

/* A shipped name wins over a file of that name, which may be a student's compiled program. */
static gboolean
load_assignment (Class *self, const char *name, GError **error)
{
  g_auto (GStrv) ids = elector_assignment_list ();
  g_autofree char *choices = g_strjoinv (", ", ids);

  if (name == NULL || elector_script_is_argument (name))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("name an assignment first: a file, or one of %s"), choices);
  if (g_strv_contains ((const char *const *) ids, name))
    {
      self->assignment = elector_assignment_load (name, error);
      return self->assignment != NULL;
    }
  if (strpbrk (name, "./") == NULL && !g_file_test (name, G_FILE_TEST_IS_REGULAR))
    {
      self->challenge = elector_lesson_load (name, NULL);
      if (self->challenge == NULL)
        {
          elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("unknown assignment “%s”; the built-in ones are %s"), name,
                          choices);
          elector_spelling_suggest (error, name, (const char *const *) ids);
          return FALSE;
        }
    }
  else if (!load_file (self, name, error))
    return FALSE;
  return self->challenge == NULL || self->challenge->challenge != NULL
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s is a lesson; only a challenge can be graded"), name);
}

static gboolean
add_folder (Class *self, const char *folder, GError **error)
{
  const char *ending = self->challenge != NULL ? ".elector" : ".py";
  g_auto (GStrv) stems = elector_library_list_folder (folder, ending);

  for (guint i = 0; stems[i] != NULL; i++)
    {
      g_autofree char *name = g_strconcat (stems[i], ending, NULL);
      g_autofree char *path = g_build_filename (folder, name, NULL);

      g_ptr_array_add (self->submissions, elector_cli_submission_new (path));
    }
  return stems[0] != NULL
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("the folder %s has no %s files"), folder, ending);
}

static gboolean
add_submission (Class *self, const char *argument, GError **error)
{
  gboolean is_command = g_str_has_prefix (argument, COMMAND_PREFIX);
  GStatBuf status;

  /* A student chooses the name of a file, and a shell pattern passes it on. It must never become a command. */
  if (g_lstat (argument, &status) == 0)
    {
      g_autofree char *path = g_strconcat (is_command ? "./" : "", argument, NULL);

      if (g_file_test (path, G_FILE_TEST_IS_DIR) && !g_str_has_suffix (path, ".py"))
        return add_folder (self, path, error);
      g_ptr_array_add (self->submissions, elector_cli_submission_new (path));
      return TRUE;
    }
  if (!is_command)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "%s: %s", argument, g_strerror (errno));
  if (self->challenge != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("a challenge is graded from saved runs, not from commands"));
  if (self->options.isolates && !elector_child_can_isolate (error))
    {
      g_prefix_error (error, "%s", _ ("exec: submissions need a sandbox, or --no-sandbox if you trust them: "));
      return FALSE;
    }
  g_ptr_array_add (self->submissions, elector_cli_submission_new (argument));
  return TRUE;
}

static gboolean
prepare_folder (const char *folder, GError **error)
{
  if (folder == NULL || (g_mkdir_with_parents (folder, 0777) == 0 && g_access (folder, W_OK) == 0))
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "--save-failures: %s: %s", folder, g_strerror (errno));
}

/* --- Grading --- */

/* Replaces the progress line on a terminal. g_printerr() would escape the carriage return. */
static void
show_status (Class *self, const char *text)
{
  g_autofree char *line = g_locale_from_utf8 (text, -1, NULL, NULL, NULL);

  if (line == NULL || !isatty (STDERR_FILENO))
    return;
  (void) fprintf (stderr, "\r%*s\r%s", self->progress_width, "", line);
  self->progress_width = (int) strlen (line);
}

static void
show_progress (Class *self)
{
  g_autofree char *text = g_strdup_printf (_ ("Graded %u of %u"), self->n_graded, self->submissions->len);

  show_status (self, text);
}

static ElectorGrade *
grade_submission (const Class *self, const char *argument, GError **error)
{
  if (self->challenge != NULL)
    return elector_hand_in_grade (self->challenge, argument);
  if (g_str_has_prefix (argument, COMMAND_PREFIX))
    return elector_grader_grade_command (self->assignment, argument + strlen (COMMAND_PREFIX), &self->options,
                                         self->cancellable, error);
  return elector_grader_grade_file (self->assignment, argument, &self->options, self->cancellable, error);
}

/* Item 0 is the reference solution; the submissions follow. The first error cancels the rest. */
static void
grade_item (gpointer data, guint worker, guint item)
{
  Class *self = data;
  ElectorCliSubmission *submission = item > 0 ? self->submissions->pdata[item - 1] : NULL;
  g_autoptr (GError) error = NULL;

  if (g_cancellable_is_cancelled (self->cancellable))
    return;
  if (submission != NULL)
    submission->grade = grade_submission (self, submission->argument, &error);
  else if (self->assignment != NULL)
    elector_grader_check_reference (self->assignment, &self->options, self->cancellable, &error);
  g_mutex_lock (&self->mutex);
  if (error != NULL && self->error == NULL)
    {
      self->error = g_steal_pointer (&error);
      g_cancellable_cancel (self->cancellable);
    }
  self->n_graded += submission != NULL && submission->grade != NULL;
  show_progress (self);
  g_mutex_unlock (&self->mutex);
}

static gboolean
grade_class (Class *self, GError **error)
{
  show_progress (self);
  elector_share_out (self->challenge != NULL ? 1 : self->n_threads, grade_item, self, self->submissions->len + 1);
  show_status (self, "");
  if (self->error == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&self->error));
  return FALSE;
}

static int
grade_and_print (Class *self, const Arguments *arguments, GError **error)
{
  const char *title =
      self->assignment != NULL ? self->assignment->title : elector_scenario_get_title (self->challenge->scenario);
  gboolean is_saved = TRUE;

  for (guint i = 1; arguments->rest[i] != NULL; i++)
    if (!add_submission (self, arguments->rest[i], error))
      return ELECTOR_CLI_USAGE;
  if (self->submissions->len == 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("name the submissions to grade, or use --task or --starter"));
  if (!prepare_folder (arguments->folder, error) || !grade_class (self, error))
    return ELECTOR_CLI_USAGE;

  /* The grades are printed even if a run cannot be saved. */
  is_saved = arguments->folder == NULL || elector_cli_grade_save_runs (self->submissions, arguments->folder, error);
  elector_cli_grade_print (self->submissions, title != NULL ? title : _ ("Challenge"), self->assignment, self->format);
  if (!is_saved)
    return ELECTOR_CLI_USAGE;
  if (elector_cli_grade_count (self->submissions, ELECTOR_FUZZ_VIOLATED) > 0)
    return ELECTOR_CLI_BROKEN;
  return elector_cli_grade_count (self->submissions, ELECTOR_FUZZ_UNDECIDED) > 0 ? ELECTOR_CLI_STOPPED : ELECTOR_CLI_OK;
}

static int
print_material (const Class *self, const Arguments *arguments, GError **error)
{
  const ElectorAssignment *assignment = self->assignment;

  if (assignment == NULL || arguments->rest[1] != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--task and --starter take an assignment and nothing else"));
  if (arguments->prints_task)
    {
      g_print ("%s\n\n%s\n\n%s\n", assignment->title, assignment->task, _ ("Checks:"));
      for (guint i = 0; i < assignment->checks->len; i++)
        g_print ("%3u. %s\n", i + 1, _ (elector_assignment_get_check (assignment, i)->name));
    }
  if (arguments->prints_starter)
    {
      g_autoptr (GString) source = g_string_new (assignment->starter);

      g_string_replace (source, "\r\n", "\n", 0);
      g_print ("%s%s", arguments->prints_task ? "\n" : "", source->str);
    }
  return ELECTOR_CLI_OK;
}

int
elector_cli_grade (int argc, char **argv, GError **error)
{
  static Arguments arguments; /* Its texts are needed until the program ends. */
  g_auto (Class) self = {
    .options = ELECTOR_GRADER_OPTIONS_INIT,
    .submissions = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_cli_submission_free),
    .cancellable = g_cancellable_new (),
  };

  g_mutex_init (&self.mutex);
  if (!parse_arguments (&arguments, &argc, &argv, error) || !parse_options (&self, &arguments, error))
    return ELECTOR_CLI_USAGE;
  if (arguments.rest == NULL)
    arguments.rest = g_new0 (char *, 2);
  if (!load_assignment (&self, arguments.rest[0], error))
    return ELECTOR_CLI_USAGE;
  if (arguments.prints_task || arguments.prints_starter)
    return print_material (&self, &arguments, error);
  return grade_and_print (&self, &arguments, error);
}
