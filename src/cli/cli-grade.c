/* SPDX-License-Identifier: GPL-3.0-or-later */

/* elector-cli grade: grades programs against an assignment, or saved runs against a challenge. */

#include "base/encoding.h"
#include "base/error.h"
#include "base/escape.h"
#include "base/explorer-crew.h"
#include "cli/cli-audit.h"
#include "cli/cli-grade-data.h"
#include "cli/cli-grade-report.h"
#include "cli/cli-grade-runs.h"
#include "cli/cli-output.h"
#include "cli/cli-terminal.h"
#include "cli/cli-words.h"
#include "cli/cli.h"
#include "grading/check-file.h"
#include "grading/class/class-grader.h"
#include "grading/class/gradebook.h"
#include "grading/class/roster.h"
#include "grading/class/saved-grades.h"
#include "grading/handout.h"
#include "grading/precondition.h"
#include "platform/platform.h"
#include "run/run-file.h"
#include "script/consent.h"
#include "script/script.h"

#include <errno.h>
#include <glib/gi18n.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>

#define THREADS_MAX 256
#define TIMEOUT_MAX 86400
#define SIGNAL_GRACE_MILLISECONDS 2000

typedef enum
{
  FORMAT_TEXT,
  FORMAT_JSON,
  FORMAT_CSV,
  FORMAT_MOODLE,
  FORMAT_CANVAS,
  FORMAT_GRADESCOPE,
} Format;

static const char *const format_ids[] = { "text", "json", "csv", "moodle", "canvas", "gradescope", NULL };

typedef struct
{
  char *format;
  char *gradebook;
  char *column;
  gboolean overwrites;
  char **checks;
  char *handout;
  gboolean is_per_student;
  char *layout;
  char *encoding;
  char *folder;
  char *seed;
  char *effort;
  char *timeout;
  char *threads;
  gboolean no_sandbox;
  gboolean audits;
  char *sample;
  char **mutants;
  gboolean prints_task;
  gboolean prints_starter;
  char **rest;
} Arguments;

/* The grading of a class. */
typedef struct
{
  ElectorAssignment *assignment; /* Either this or the challenge is set. */
  ElectorLesson *challenge;
  ElectorRoster *roster;
  ElectorGradebook *gradebook;
  ElectorClassGrader *grader;
  ElectorSavedGrades *saved; /* May be NULL. */
  ElectorGraderOptions options;
  Format format;
  ElectorLayout layout;
  const char *encoding;
  guint n_threads;
  gboolean is_interrupted;
  ElectorGrade *finished; /* The checks of a single submission that have ended, or NULL. */
  guint n_printed;        /* of those */
  int is_trusted;         /* Atomic: the reference solution has passed, so results may be printed. */

  GThread *signal_watcher;
  int is_done; /* Atomic; ends the watcher. */
  GCancellable *cancellable;
  GMutex mutex; /* Guards the rest. */
  GError *error;
  guint n_graded;
  guint n_saved;
} Class;

static void
class_clear (Class *self)
{
  g_atomic_int_set (&self->is_done, TRUE);
  g_main_context_wakeup (NULL);
  g_clear_pointer (&self->signal_watcher, g_thread_join);
  while (g_source_remove_by_user_data (self))
    continue;
  g_clear_pointer (&self->saved, elector_saved_grades_free);
  g_clear_pointer (&self->assignment, elector_assignment_unref);
  g_clear_object (&self->challenge);
  g_clear_pointer (&self->finished, elector_grade_free);
  g_clear_pointer (&self->gradebook, elector_gradebook_free);
  g_clear_pointer (&self->roster, elector_roster_free);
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
    { "format", 0, 0, G_OPTION_ARG_STRING, &self->format,
      N_ ("“text”, “json”, “csv”, “moodle”, “canvas” or “gradescope” (text)"), N_ ("FORMAT") },
    { "gradebook", 0, 0, G_OPTION_ARG_FILENAME, &self->gradebook, N_ ("Fill in this export of Moodle or Canvas"),
      N_ ("FILE") },
    { "column", 0, 0, G_OPTION_ARG_FILENAME, &self->column, N_ ("The gradebook’s column for the grades"),
      N_ ("HEADING") },
    { "overwrite", 0, 0, G_OPTION_ARG_NONE, &self->overwrites, N_ ("Replace grades that the gradebook already has"),
      NULL },
    { "check", 0, 0, G_OPTION_ARG_STRING_ARRAY, (gpointer) &self->checks, N_ ("Run only this check; may be repeated"),
      N_ ("N") },
    { "per-student", 0, 0, G_OPTION_ARG_NONE, &self->is_per_student,
      N_ ("Take each folder or archive for one student, not a class"), NULL },
    { "layout", 0, 0, G_OPTION_ARG_STRING, &self->layout,
      N_ ("“plain”, “moodle”, “canvas”, “canvas-groups”, “github” or “gradescope” (auto)"), N_ ("LAYOUT") },
    { "encoding", 0, 0, G_OPTION_ARG_STRING, &self->encoding,
      N_ ("Encoding of the files and file names that are not UTF-8"), N_ ("NAME") },
    { "save-failures", 0, 0, G_OPTION_ARG_FILENAME, &self->folder, N_ ("Save a run for each failed check"),
      N_ ("FOLDER") },
    { "seed", 0, 0, G_OPTION_ARG_STRING, &self->seed, N_ ("Random seed for ids, delays and faults (1)"), N_ ("N") },
    { "effort", 0, 0, G_OPTION_ARG_STRING, &self->effort, N_ ("Try fewer or more runs (100%)"), N_ ("PERCENT") },
    { "timeout", 0, 0, G_OPTION_ARG_STRING, &self->timeout, N_ ("CPU time limit for one submission (300)"),
      N_ ("SECONDS") },
    { "threads", 0, 0, G_OPTION_ARG_STRING, &self->threads, N_ ("Cores to use (all)"), N_ ("N") },
    { "no-sandbox", 0, 0, G_OPTION_ARG_NONE, &self->no_sandbox, N_ ("Run code even where there is no sandbox for it"),
      NULL },
    { "audit", 0, 0, G_OPTION_ARG_NONE, &self->audits, N_ ("Find broken mutants of the reference that get full marks"),
      NULL },
    { "sample", 0, 0, G_OPTION_ARG_STRING, &self->sample, N_ ("Audit only N random mutants"), N_ ("N") },
    { "mutant", 0, 0, G_OPTION_ARG_STRING_ARRAY, (gpointer) &self->mutants,
      N_ ("Audit only this mutant; may be repeated"), N_ ("N") },
    { "task", 0, 0, G_OPTION_ARG_NONE, &self->prints_task, N_ ("Print the task and the checks"), NULL },
    { "starter", 0, 0, G_OPTION_ARG_NONE, &self->prints_starter, N_ ("Print the starter code"), NULL },
    { "handout", 0, 0, G_OPTION_ARG_FILENAME, &self->handout, N_ ("Write the students’ copy of the assignment"),
      N_ ("FOLDER") },
    { G_OPTION_REMAINING, 0, 0, G_OPTION_ARG_FILENAME_ARRAY, (gpointer) &self->rest, NULL,
      N_ ("ASSIGNMENT SUBMISSION…") },
    G_OPTION_ENTRY_NULL,
  };

  gboolean is_valid =
      elector_cli_parse (argc, argv, entries, NULL, NULL,
                         _ ("Grades programs against an assignment, or saved runs against a challenge.\n"
                            "ASSIGNMENT is a built-in one such as bully, an .assignment file, or a challenge.\n"
                            "A SUBMISSION is a Python, Java or Go file, “exec:COMMAND”, or a saved run; or a class:\n"
                            "a download from Moodle, Canvas or Gradescope, or a folder or archive with a file, a\n"
                            "folder or a repository for each student."),
                         error);

  elector_platform_expand_wildcards (&self->rest);
  return is_valid;
}

static gboolean
is_gradebook (Format format)
{
  return format == FORMAT_MOODLE || format == FORMAT_CANVAS;
}

static gboolean
parse_format (Class *self, const Arguments *arguments, GError **error)
{
  while (arguments->format != NULL && g_strcmp0 (format_ids[self->format], arguments->format) != 0)
    if (format_ids[++self->format] == NULL)
      return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                             _ ("--format: “%s” is not one of text, csv, json, moodle, canvas and gradescope"),
                             arguments->format);
  if (!is_gradebook (self->format) && (arguments->gradebook != NULL || arguments->column != NULL))
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("--gradebook and --column need --format=moodle or --format=canvas"));
  if (self->format >= FORMAT_MOODLE && arguments->checks != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("--check gives only a part of the grade, so it cannot be used with --format=%s"),
                           arguments->format);
  return TRUE;
}

static gboolean
parse_checks (Class *self, char **lists, GError **error)
{
  g_autofree char *joined = lists != NULL ? g_strjoinv (",", lists) : NULL;
  g_auto (GStrv) words = joined != NULL ? g_strsplit (joined, ",", -1) : NULL;

  if (words == NULL)
    return TRUE;
  if (self->assignment == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--check is for assignments, not for challenges"));
  for (guint i = 0; i == 0 || words[i] != NULL; i++)
    {
      guint64 number = 0;

      if (!elector_cli_parse_number ("--check", words[i] != NULL ? g_strstrip (words[i]) : "", 1,
                                     ELECTOR_ASSIGNMENT_CHECKS_MAX, &number, error))
        return FALSE;
      if (elector_assignment_find_check (self->assignment, (guint) number) == NULL)
        return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("--check: there is no check %u; --task lists the checks"),
                               (guint) number);
      self->options.checks |= G_GUINT64_CONSTANT (1) << (number - 1);
    }
  return TRUE;
}

static gboolean
parse_options (Class *self, const Arguments *arguments, GError **error)
{
  guint64 timeout = self->options.timeout;
  guint64 n_threads = 0;

  if (!parse_format (self, arguments, error)
      || !elector_cli_parse_number ("--seed", arguments->seed, 0, G_MAXUINT64, &self->options.seed, error)
      || !elector_cli_parse_number ("--timeout", arguments->timeout, 1, TIMEOUT_MAX, &timeout, error)
      || !elector_cli_parse_number ("--threads", arguments->threads, 0, THREADS_MAX, &n_threads, error))
    return FALSE;
  if (arguments->effort != NULL && !elector_check_parse_effort (arguments->effort, &self->options.effort, error))
    return elector_cli_blame ("--effort", error);
  if (arguments->layout != NULL && !elector_layout_parse (&self->layout, arguments->layout, error))
    return elector_cli_blame ("--layout", error);
  if (arguments->encoding != NULL && (self->encoding = elector_encoding_look_up (arguments->encoding)) == NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("--encoding: “%s” is not a known encoding; try GBK, Shift-JIS, CP1251 or CP866"),
                           arguments->encoding);
  self->options.timeout = (guint) timeout;
  self->options.isolates = !arguments->no_sandbox;
  self->options.keeps_runs = arguments->folder != NULL;
  self->n_threads = n_threads > 0 ? (guint) n_threads : elector_platform_count_cores ();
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
  if (strpbrk (name, "./" G_DIR_SEPARATOR_S) == NULL && !g_file_test (name, G_FILE_TEST_IS_REGULAR))
    {
      self->challenge = elector_lesson_load (name, NULL);
      if (self->challenge == NULL)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("unknown assignment “%s”"), name);
    }
  else if (!load_file (self, name, error))
    return FALSE;
  return self->challenge == NULL || self->challenge->challenge != NULL
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s is a lesson; only a challenge can be graded"), name);
}

static gboolean
add_submission (Class *self, const char *argument, ElectorRosterMode mode, GError **error)
{
  gboolean is_command = g_str_has_prefix (argument, ELECTOR_SCRIPT_COMMAND_PREFIX);
  GStatBuf status;

  /* A student chooses the name of a file, and a shell pattern passes it on. It must never become a command. */
  if (g_lstat (argument, &status) == 0)
    {
      g_autofree char *path = g_strconcat (is_command ? "./" : "", argument, NULL);

      return elector_roster_add_path (self->roster, path, mode, error);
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
  elector_roster_add_command (self->roster, argument, argument + strlen (ELECTOR_SCRIPT_COMMAND_PREFIX));
  return TRUE;
}

static void
warn (const char *text)
{
  g_autofree char *line = elector_escape_terminal (text);

  g_printerr ("elector-cli: %s\n", line);
}

G_GNUC_PRINTF (1, 2)
static void
warn_printf (const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  warn (text);
}

static void
warn_about_roster (const ElectorRoster *roster)
{
  g_autofree char *merged = NULL;

  for (guint i = 0; i < roster->notes->len; i++)
    warn (roster->notes->pdata[i]);
  for (guint i = 0; i < roster->strays->len; i++)
    warn_printf (_ ("%s is not a program, and was not counted as a student."),
                 ((const ElectorStudent *) roster->strays->pdata[i])->submission);
  if (roster->merged->len == 0)
    return;
  merged = g_strdup_printf (
      ngettext (
          "%u folder or archive, %s, was taken for one student. If it holds several, name its entries.",
          "%u folders or archives, such as %s, were each taken for one student. If one holds several, name its entries.",
          roster->merged->len),
      roster->merged->len, (char *) roster->merged->pdata[0]);
  warn (merged);
}

static gboolean
read_class (Class *self, const Arguments *arguments, GError **error)
{
  guint n_paths = g_strv_length (arguments->rest) - 1;
  ElectorRosterMode mode = arguments->is_per_student || self->format == FORMAT_GRADESCOPE ? ELECTOR_ROSTER_STUDENT
                           : n_paths > 1                                                  ? ELECTOR_ROSTER_SEVERAL
                                                                                          : ELECTOR_ROSTER_DOWNLOAD;

  if (self->format == FORMAT_GRADESCOPE && n_paths > 1)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("--format=gradescope takes the file or folder of one student"));
  self->roster = elector_roster_new (self->assignment, &self->layout, self->encoding);
  for (guint i = 1; i <= n_paths; i++)
    if (!add_submission (self, arguments->rest[i], mode, error))
      return FALSE;
  if (self->roster->students->len == 0)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("name the submissions to grade, or use --task or --starter"));
  return elector_roster_finish (self->roster, error);
}

static const char *
get_title (const Class *self)
{
  const char *title =
      self->assignment != NULL ? self->assignment->title : elector_scenario_get_title (self->challenge->scenario);

  return title != NULL ? title : _ ("Challenge");
}

/* Reads the export before grading, which takes long. */
static gboolean
read_gradebook (Class *self, const Arguments *arguments, GError **error)
{
  g_autofree char *column = arguments->column != NULL ? g_utf8_make_valid (arguments->column, -1) : NULL;
  const ElectorGradebookOptions options = {
    .system = self->format == FORMAT_MOODLE ? ELECTOR_LMS_MOODLE : ELECTOR_LMS_CANVAS,
    .path = arguments->gradebook,
    .encoding = self->encoding,
    .column = g_intern_string (column),
    .overwrites = arguments->overwrites,
    .has_groups = self->layout.has_groups,
    .title = get_title (self),
  };

  if (!is_gradebook (self->format))
    return TRUE;
  self->gradebook = elector_gradebook_new (&options, self->roster->students, self->roster->strays, error);

  /* The notes may explain why nothing matches. */
  if (self->gradebook == NULL)
    warn_about_roster (self->roster);
  return self->gradebook != NULL;
}

static gboolean
prepare_folder (const char *folder, GError **error)
{
  elector_cli_output_check_folder ("--save-failures", folder, ".elector");
  if (folder == NULL || (g_mkdir_with_parents (folder, 0777) == 0 && elector_platform_can_write (folder)))
    return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "--save-failures: %s: %s", folder, g_strerror (errno));
}

/* --- Grading --- */

static void
show_progress (Class *self)
{
  g_autofree char *text = g_strdup_printf (_ ("Graded %u of %u"), self->n_graded, self->roster->students->len);

  elector_cli_show_status (text);
}

static gboolean
has_condition (const ElectorAssignment *assignment)
{
  for (guint i = 0; assignment != NULL && i < assignment->checks->len; i++)
    if (elector_assignment_get_check (assignment, i)->is_condition)
      return TRUE;
  return FALSE;
}

static void
keep_finished_checks (const ElectorGrade *finished, gpointer data)
{
  Class *self = data;

  g_clear_pointer (&self->finished, elector_grade_free);
  self->finished = elector_grade_copy (finished);
  if (self->format != FORMAT_TEXT || !g_atomic_int_get (&self->is_trusted))
    return;
  /* Whether a check counts is known only once all conditions are decided. */
  if (has_condition (self->assignment))
    return;
  g_mutex_lock (&self->mutex);
  elector_cli_show_status ("");
  elector_cli_grade_print_checks (finished, self->n_printed);
  self->n_printed = MAX (self->n_printed, finished->results->len);
  (void) fflush (stdout);
  g_mutex_unlock (&self->mutex);
}

/* Item 0 is the reference solution; the submissions follow. The first error cancels the rest. */
static void
grade_item (gpointer data, guint worker, guint item)
{
  Class *self = data;
  ElectorStudent *student = item > 0 ? self->roster->students->pdata[item - 1] : NULL;
  g_autoptr (GError) error = NULL;
  gboolean is_saved = FALSE;

  if (g_cancellable_is_cancelled (self->cancellable) || (student != NULL && student->grade != NULL))
    return;
  if (student == NULL && self->assignment != NULL)
    g_atomic_int_set (&self->is_trusted,
                      elector_grader_check_reference (self->assignment, &self->options, self->cancellable, &error));
  if (student != NULL && elector_class_grader_grade (self->grader, student, self->cancellable, &error))
    is_saved = self->saved != NULL && elector_saved_grades_add (self->saved, student);
  g_mutex_lock (&self->mutex);
  if (error != NULL && !g_cancellable_is_cancelled (self->cancellable))
    {
      self->error = g_steal_pointer (&error);
      g_cancellable_cancel (self->cancellable);
    }
  self->n_graded += student != NULL && student->grade != NULL;
  self->n_saved += is_saved;
  show_progress (self);
  g_mutex_unlock (&self->mutex);
}

static gboolean
end_grace_cb (gpointer self)
{
  while (g_source_remove_by_user_data (self))
    continue;
  return G_SOURCE_REMOVE;
}

/* Stops grading. A closing terminal and timeout(1) send their signal twice, so only a later one ends the program. */
static gboolean
interrupt_cb (gpointer data)
{
  Class *self = data;

  g_cancellable_cancel (self->cancellable);
  g_timeout_add (SIGNAL_GRACE_MILLISECONDS, end_grace_cb, self);
  return G_SOURCE_CONTINUE;
}

static gpointer
watch_signals (gpointer is_done)
{
  while (!g_atomic_int_get ((int *) is_done))
    g_main_context_iteration (NULL, TRUE);
  return NULL;
}

/* Programs are graded side by side, so only the threads that a small class leaves over become scouts. */
static guint
count_threads_per_program (const Class *self)
{
  guint n_programs = self->roster->students->len - self->n_graded + (self->is_trusted ? 0 : 1);

  return MAX (self->n_threads / MAX (n_programs, 1), 1);
}

/* After an interruption, the students who have no grade yet are marked as not graded. */
static gboolean
grade_class (Class *self, GError **error)
{
  GPtrArray *students = self->roster->students;

  elector_platform_add_stop_handler (ELECTOR_STOP_INTERRUPT, interrupt_cb, self);
  elector_platform_add_stop_handler (ELECTOR_STOP_TERMINATE, interrupt_cb, self);
  elector_platform_add_stop_handler (ELECTOR_STOP_HANGUP, interrupt_cb, self);
  self->signal_watcher = g_thread_new ("signals", watch_signals, &self->is_done);
  self->saved = elector_saved_grades_open (self->assignment, &self->options, students);
  self->n_graded = self->n_saved = self->saved != NULL ? elector_saved_grades_restore (self->saved) : 0;
  if (self->n_saved > 0)
    warn_printf (ngettext ("%u of %u grades comes from an earlier run that was not completed.",
                           "%u of %u grades come from an earlier run that was not completed.", self->n_saved),
                 self->n_saved, students->len);
  self->options.progress = students->len == 1 ? keep_finished_checks : NULL;
  self->options.user_data = self;
  self->is_trusted = self->assignment != NULL && (self->assignment->is_shipped || self->assignment->reference == NULL);
  self->options.n_threads = count_threads_per_program (self);
  self->grader = elector_class_grader_new (self->assignment, self->challenge, students, &self->options);
  show_progress (self);
  elector_share_out (self->challenge != NULL ? 1 : self->n_threads, grade_item, self, students->len + 1);
  elector_cli_show_status ("");
  for (guint i = 0; i < students->len; i++)
    if (((ElectorStudent *) students->pdata[i])->grade == NULL)
      elector_class_grader_skip (self->grader, students->pdata[i], g_steal_pointer (&self->finished));
  g_clear_pointer (&self->grader, elector_class_grader_free);
  self->is_interrupted = g_cancellable_is_cancelled (self->cancellable);
  if (self->error == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&self->error));
  return FALSE;
}

static void
warn_of_interruption (const Class *self)
{
  warn_printf (_ ("Grading was interrupted after %u of %u submissions."), self->n_graded, self->roster->students->len);
  if (self->n_saved > 0)
    warn_printf (ngettext ("%u grade is saved; run the same command again to grade the rest.",
                           "%u grades are saved; run the same command again to grade the rest.", self->n_saved),
                 self->n_saved);
  else if (self->n_graded > 0)
    warn (_ ("No grade is saved, so a second run starts from the beginning."));
}

static void
print_report (const Class *self)
{
  g_autofree char *layout = elector_roster_describe_layout (self->roster);

  elector_cli_grade_print (self->roster->students, get_title (self), self->n_printed);
  if (self->roster->students->len > 1 || !g_str_equal (layout, elector_lms_to_id (ELECTOR_LMS_NONE)))
    g_print (_ ("\nLayout: %s\n"), layout);
}

static void
print_gradebook (Class *self)
{
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *text = elector_gradebook_fill_in (self->gradebook, warnings);
  g_autofree char *layout = elector_roster_describe_layout (self->roster);
  g_autofree char *escaped = elector_cli_escape_controls (text);
  g_autoptr (GBytes) bytes = elector_gradebook_encode (self->gradebook, escaped);

  elector_cli_write_bytes (bytes);
  warn_printf (_ ("Layout: %s"), layout);
  for (guint i = 0; i < warnings->len; i++)
    warn (warnings->pdata[i]);
}

static void
print_grades (Class *self)
{
  GPtrArray *students = self->roster->students;

  if (self->format == FORMAT_TEXT)
    print_report (self);
  else if (self->format == FORMAT_JSON)
    elector_cli_grade_print_json (students);
  else if (self->format == FORMAT_CSV)
    elector_cli_grade_print_csv (students);
  else if (self->format == FORMAT_GRADESCOPE)
    elector_cli_grade_print_gradescope (students->pdata[0]);
  else
    print_gradebook (self);
  warn_about_roster (self->roster);
  if (self->is_interrupted)
    warn_of_interruption (self);
}

/* Names each submission that gets no score, and returns their number. */
static guint
warn_of_refusals (const Class *self)
{
  guint n_refused = 0;

  for (guint i = 0; i < self->roster->students->len; i++)
    {
      const ElectorStudent *student = self->roster->students->pdata[i];

      if (elector_student_get_refusal (student) == NULL)
        continue;
      warn_printf ("%s: %s", student->submission, elector_student_get_refusal (student));
      n_refused++;
    }
  return n_refused;
}

/* Nearly every class has a student who fails, so that must not hide a doubt about who is who. */
static int
get_exit_status (const Class *self)
{
  GPtrArray *students = self->roster->students;

  if (self->gradebook != NULL && elector_gradebook_has_doubts (self->gradebook))
    return ELECTOR_CLI_STOPPED;
  if (elector_cli_grade_count (students, ELECTOR_FUZZ_VIOLATED) > 0)
    return ELECTOR_CLI_BROKEN;
  if (self->gradebook != NULL && elector_gradebook_has_strangers (self->gradebook))
    return ELECTOR_CLI_STOPPED;
  return elector_cli_grade_count (students, ELECTOR_FUZZ_UNDECIDED) > 0 ? ELECTOR_CLI_STOPPED : ELECTOR_CLI_OK;
}

static int
grade_and_print (Class *self, const Arguments *arguments, GError **error)
{
  gboolean is_saved = TRUE;
  GPtrArray *students = NULL;
  guint n_refused = 0;

  if (self->assignment != NULL && elector_consent_is_needed ())
    return elector_refuse (
        error, ELECTOR_ERROR_SYNTAX,
        _ ("this system has no sandbox, so a submission could read, change or send any of your "
           "files. Add --no-sandbox if the code is your own or you trust it; otherwise grade on Linux"));
  if (!parse_checks (self, arguments->checks, error) || !read_class (self, arguments, error)
      || !read_gradebook (self, arguments, error) || !prepare_folder (arguments->folder, error)
      || !grade_class (self, error))
    return ELECTOR_CLI_USAGE;

  /* A refusal must not hold up the rest of a class. */
  students = self->roster->students;
  n_refused = warn_of_refusals (self);
  if (n_refused == students->len)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("nothing was graded"));

  /* The grades are printed even if a run cannot be saved. */
  is_saved = arguments->folder == NULL || elector_cli_grade_save_runs (students, arguments->folder, error);
  print_grades (self);
  if (!is_saved || !elector_cli_finish_output (error))
    return ELECTOR_CLI_USAGE;
  if (self->is_interrupted)
    return ELECTOR_CLI_STOPPED;

  /* The saved grades are needed until the output is complete. */
  if (self->saved != NULL && !ferror (stdout))
    elector_saved_grades_discard (self->saved);
  return n_refused > 0 ? ELECTOR_CLI_STOPPED : get_exit_status (self);
}

static void
append_task (GString *text, const ElectorAssignment *assignment)
{
  g_autofree char *scoring = elector_assignment_format_scoring (assignment);

  g_string_append_printf (text, "%s\n\n%s\n\n%s\n\n%s\n", assignment->title, assignment->task, scoring, _ ("Checks:"));
  for (guint i = 0; i < assignment->checks->len; i++)
    {
      const ElectorCheck *check = elector_assignment_get_check (assignment, i);
      g_autofree char *points = elector_points_format (check->points);

      g_string_append_printf (text, "%3u. %s (", check->number, _ (check->name));
      g_string_append_printf (text, ngettext ("%s point", "%s points", check->points == 1 ? 1 : 2), points);
      if (check->is_condition)
        g_string_append (text, _ (", a condition for all points"));
      else if (check->is_hidden)
        g_string_append (text, _ (", hidden"));
      g_string_append (text, ")\n");
    }
}

/* Tells the teacher if the checks can be passed without solving the task. */
static void
warn_of_free_points (const Class *self)
{
  const char *const sources[] = {
    self->assignment->starter,
    "class Node:\n    def start(self):\n        self.leader = min(self.ring)\n",
    "class Node:\n    def start(self):\n        self.leader = max(self.ring)\n",
  };

  for (gsize i = 0; i < G_N_ELEMENTS (sources); i++)
    {
      g_autoptr (ElectorGrade) grade =
          elector_grader_grade_source (self->assignment, "trial.py", sources[i], &self->options, NULL, NULL);
      g_autofree char *points = NULL;
      g_autofree char *maximum = NULL;
      g_autofree char *text = NULL;

      if (grade == NULL || elector_grade_get_points (grade) <= 0)
        continue;
      points = elector_points_format (elector_grade_get_points (grade));
      maximum = elector_points_format (elector_grade_get_max_points (grade));
      text = g_strdup_printf (i == 0 ? _ ("the untouched starter earns %s of %s points")
                                     : _ ("a program that sends no message, and takes its leader from self.ring, earns "
                                          "%s of %s points"),
                              points, maximum);
      warn (text);
    }
}

static void
check_handout_file (const char *path, const char *text)
{
  elector_cli_output_check_content ("--handout", path, text);
}

static gboolean
write_handout (const Class *self, const char *folder, GError **error)
{
  g_autofree char *path = NULL;
  g_autofree char *name = NULL;

  if (!elector_assignment_check_consent (self->assignment, error))
    return FALSE;
  path = elector_handout_write (self->assignment, folder, check_handout_file, error);
  if (path == NULL)
    return elector_cli_blame ("--handout", error);
  name = g_filename_display_name (path);
  g_print (_ ("Wrote the students’ copy: %s\n"), elector_platform_use_slashes (name));
  warn_of_free_points (self);
  return TRUE;
}

/* The output is a program, so its encoding is the one that it declares, whatever the locale is. */
static gboolean
print_starter (const ElectorAssignment *assignment, GError **error)
{
  g_autofree char *escaped = elector_cli_escape_controls (assignment->starter);
  g_autoptr (GBytes) bytes = elector_encode_python (escaped, assignment->starter_name, error);

  if (bytes != NULL)
    elector_cli_write_bytes (bytes);
  return bytes != NULL;
}

static int
print_material (const Class *self, const Arguments *arguments, GError **error)
{
  const ElectorAssignment *assignment = self->assignment;
  g_autoptr (GString) text = g_string_new (NULL);

  if (assignment == NULL || arguments->rest[1] != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("--task, --starter and --handout take an assignment and nothing else"));
  if (arguments->prints_task)
    append_task (text, assignment);
  if (arguments->prints_starter)
    g_string_append_printf (text, "%s%s", arguments->prints_task ? "\n" : "", assignment->starter);

  /* The message of --handout is part of the output too. */
  elector_cli_output_check_content ("--output", elector_cli_output_get_path (),
                                    arguments->handout == NULL ? text->str : NULL);
  if (arguments->handout != NULL && !write_handout (self, arguments->handout, error))
    return ELECTOR_CLI_USAGE;
  if (arguments->prints_starter && !arguments->prints_task)
    return print_starter (assignment, error) ? ELECTOR_CLI_OK : ELECTOR_CLI_USAGE;
  g_print ("%s", text->str);
  return ELECTOR_CLI_OK;
}

static int
audit (Class *self, const Arguments *arguments, GError **error)
{
  const ElectorCliAudit request = { .sample = arguments->sample,
                                    .mutants = arguments->mutants,
                                    .folder = arguments->folder,
                                    .n_threads = self->n_threads,
                                    .is_json = self->format == FORMAT_JSON };

  if (!arguments->audits)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--sample and --mutant need --audit"));
  if (self->assignment == NULL || arguments->rest[1] != NULL || self->format > FORMAT_JSON || arguments->prints_task
      || arguments->prints_starter || arguments->handout != NULL)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                           _ ("--audit takes an assignment and no submission, and prints only text or JSON"));
  if (!elector_assignment_check_consent (self->assignment, error) || !parse_checks (self, arguments->checks, error)
      || !prepare_folder (arguments->folder, error))
    return ELECTOR_CLI_USAGE;
  return elector_cli_audit (&request, self->assignment, &self->options, error);
}

int
elector_cli_grade (int argc, char **argv, GError **error)
{
  static Arguments arguments; /* Its texts are needed until the program ends. */
  g_auto (Class) self = {
    .options = ELECTOR_GRADER_OPTIONS_INIT,
    .cancellable = g_cancellable_new (),
  };
  gboolean wants_audit = FALSE;

  g_mutex_init (&self.mutex);
  elector_cli_reset (&arguments, sizeof arguments);
  if (!parse_arguments (&arguments, &argc, &argv, error) || !parse_options (&self, &arguments, error))
    return ELECTOR_CLI_USAGE;
  if (arguments.rest == NULL)
    arguments.rest = g_new0 (char *, 2);
  if (arguments.no_sandbox)
    elector_consent_give_to_all ();
  if (!load_assignment (&self, arguments.rest[0], error))
    return ELECTOR_CLI_USAGE;
  if (elector_cli_is_rehearsal ())
    return ELECTOR_CLI_OK;
  wants_audit = arguments.audits || arguments.sample != NULL || arguments.mutants != NULL;
  if (!wants_audit && (arguments.prints_task || arguments.prints_starter || arguments.handout != NULL))
    return print_material (&self, &arguments, error);
  elector_cli_output_check_content ("--output", elector_cli_output_get_path (), NULL);
  if (wants_audit)
    return audit (&self, &arguments, error);
  return grade_and_print (&self, &arguments, error);
}
