/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/class-grader.h"

#include "grading/class/build.h"
#include "grading/hand-in.h"
#include "platform/platform.h"
#include "run/elector-library.h"
#include "script/host/child.h"
#include "script/script-error.h"

#include <glib/gi18n-lib.h>

struct ElectorClassGrader
{
  const ElectorAssignment *assignment;
  ElectorLesson *challenge;
  ElectorGraderOptions options;
  ElectorSecrets secrets;
  ElectorScratch *scratch;

  GMutex mutex; /* Guards the rest. */
  gboolean is_checked[ELECTOR_N_LANGUAGES];
  GError *toolchain_errors[ELECTOR_N_LANGUAGES];
};

/* name may be NULL. */
static void
add_teachers_file (GStrvBuilder *paths, const ElectorAssignment *assignment, const char *name)
{
  g_autofree char *folder = g_path_get_dirname (assignment->path);
  g_autofree char *path = g_build_filename (folder, name, NULL);

  if (name != NULL)
    g_strv_builder_add (paths, path);
}

/* Adds an entry of a download, and the folders or the archive that it came in. */
static void
add_disk_paths (GStrvBuilder *paths, const ElectorFile *entry)
{
  for (const ElectorFile *file = entry; file != NULL; file = file->parent)
    if (file->disk_path != NULL)
      g_strv_builder_add (paths, file->disk_path);
}

/* One list serves all students, because a compiled program runs from a copy of its sources. */
static void
list_secrets (ElectorSecrets *secrets, const ElectorAssignment *assignment, GPtrArray *students)
{
  /* Saved runs contain programs, and so do saved grades. */
  static const char *const endings[] = { ELECTOR_ASSIGNMENT_ENDING, ".elector", ".grade", NULL };
  g_autoptr (GStrvBuilder) originals = g_strv_builder_new ();
  g_autoptr (GStrvBuilder) paths = g_strv_builder_new ();
  g_autoptr (GStrvBuilder) commands = g_strv_builder_new ();
  g_autofree char *shipped = elector_library_get_folder ("assignments");

  g_strv_builder_add (originals, assignment->path);
  add_teachers_file (originals, assignment, assignment->reference_name);

  /* The handout has the winner function, so a student's own folder may well hold a copy of it. */
  add_teachers_file (paths, assignment, assignment->winner_name);

  /* The temporary folder has the builds of other submissions. */
  g_strv_builder_add_many (paths, shipped, g_get_tmp_dir (), NULL);
  for (guint i = 0; i < students->len; i++)
    {
      const ElectorStudent *student = students->pdata[i];

      if (student->command != NULL)
        g_strv_builder_add (commands, student->command);
      for (guint k = 0; k < student->roots->len; k++)
        add_disk_paths (paths, student->roots->pdata[k]);
    }
  *secrets = (ElectorSecrets) {
    .originals = g_strv_builder_end (originals),
    .paths = g_strv_builder_end (paths),
    .commands = g_strv_builder_end (commands),
    .endings = endings,
  };
}

ElectorClassGrader *
elector_class_grader_new (const ElectorAssignment *assignment, ElectorLesson *challenge, GPtrArray *students,
                          const ElectorGraderOptions *options)
{
  ElectorClassGrader *self = g_new0 (ElectorClassGrader, 1);

  self->assignment = assignment;
  self->challenge = challenge;
  self->options = *options;
  if (assignment != NULL)
    {
      list_secrets (&self->secrets, assignment, students);
      self->options.secrets = &self->secrets;
    }
  self->scratch = elector_scratch_new ();
  g_mutex_init (&self->mutex);
  return self;
}

void
elector_class_grader_free (ElectorClassGrader *self)
{
  elector_scratch_free (self->scratch);
  g_strfreev (self->secrets.originals);
  g_strfreev (self->secrets.paths);
  g_strfreev (self->secrets.commands);
  for (guint i = 0; i < ELECTOR_N_LANGUAGES; i++)
    g_clear_error (&self->toolchain_errors[i]);
  g_mutex_clear (&self->mutex);
  g_free (self);
}

static void
reject (ElectorClassGrader *self, ElectorStudent *student, ElectorHandInStatus status, const char *reason)
{
  ElectorFuzzOutcome outcome = status == ELECTOR_HAND_IN_COMPILE_ERROR ? ELECTOR_FUZZ_VIOLATED : ELECTOR_FUZZ_UNDECIDED;

  g_clear_pointer (&student->grade, elector_grade_free);
  student->status = status;
  student->grade = self->assignment != NULL ? elector_grader_reject (self->assignment, &self->options, outcome, reason)
                                            : elector_hand_in_reject (reason);
}

/* Any other failure has a run. */
static gboolean
has_not_loaded (const ElectorGrade *grade)
{
  const ElectorCheckResult *first = grade != NULL ? elector_grade_get_result (grade, 0) : NULL;

  return first != NULL && first->outcome == ELECTOR_FUZZ_VIOLATED && first->parts == NULL;
}

static const GError *
check_toolchain (ElectorClassGrader *self, ElectorLanguage language)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  if (!self->is_checked[language])
    elector_build_check_toolchain (language, self->scratch, &self->options, &self->toolchain_errors[language]);
  self->is_checked[language] = TRUE;
  return self->toolchain_errors[language];
}

/* problem is NULL if the program was compiled, but has not started. */
static void
assign_blame (ElectorClassGrader *self, ElectorStudent *student, const GError *problem)
{
  ElectorLanguage language = student->files->main->language;
  const GError *broken = check_toolchain (self, language);
  g_autofree char *reason = NULL;

  if (broken != NULL)
    {
      reason = g_strdup_printf (_ ("Not graded, because %s programs cannot be compiled and run on this computer: %s"),
                                language == ELECTOR_LANGUAGE_JAVA ? "Java" : "Go", broken->message);
      reject (self, student, ELECTOR_HAND_IN_NO_COMPILER, reason);
    }
  else if (g_error_matches (problem, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_PROGRAM))
    {
      reason = g_strdup_printf (_ ("The program does not compile: %s"), problem->message);
      reject (self, student, ELECTOR_HAND_IN_COMPILE_ERROR, reason);
    }
  else if (problem != NULL)
    {
      reason = g_strdup_printf (_ ("Not graded, because the compiler did not finish: %s"), problem->message);
      reject (self, student, ELECTOR_HAND_IN_NO_COMPILER, reason);
    }
}

static void
grade_compiled (ElectorClassGrader *self, ElectorStudent *student, GCancellable *cancellable, GError **error)
{
  ElectorGraderOptions options = self->options;
  g_autoptr (GError) problem = NULL;
  g_autofree char *folder = elector_scratch_make_folder (self->scratch, NULL, &problem);
  g_autofree char *command = NULL;

  if (folder != NULL)
    command = elector_build (student->files->main, student->files->sources, folder, self->scratch, &options, &problem);
  options.folder = folder;
  if (command != NULL)
    student->grade = elector_grader_grade_command (self->assignment, command, &options, cancellable, error);
  if (command == NULL || has_not_loaded (student->grade))
    assign_blame (self, student, problem);
  if (folder != NULL)
    elector_scratch_remove (folder);
}

/* Returns why the program has not loaded or has stopped with an error, or NULL. Java loads each class at its first use,
 * and Python may import late, so a missing file can end any step. */
static const char *
find_program_error (const ElectorGrade *grade)
{
  if (has_not_loaded (grade))
    return elector_grade_get_result (grade, 0)->reason;
  for (guint i = 0; i < grade->results->len; i++)
    if (elector_grade_get_result (grade, i)->is_error)
      return elector_grade_get_result (grade, i)->reason;
  return NULL;
}

static char *
find_mixed_folder (const ElectorGraderOptions *options, const char *command)
{
  const ElectorChildOptions child = { .isolated = options->isolates, .secrets = options->secrets };
  g_auto (GStrv) argv = elector_platform_split_command (command);

  return argv != NULL ? elector_child_find_mixed_folder ((const char *const *) argv, &child) : NULL;
}

/* An error is not the student's fault if the sandbox has hidden a file that the program needs. */
static void
grade_command (ElectorClassGrader *self, ElectorStudent *student, GCancellable *cancellable, GError **error)
{
  ElectorGraderOptions options = self->options;
  g_autofree char *mixed_folder = find_mixed_folder (&options, student->command);
  g_autofree char *folder_name = NULL;
  g_autofree char *reason = NULL;

  /* No check may be reported before it is known that the grade stands. */
  if (mixed_folder != NULL)
    options.progress = NULL;
  student->grade = elector_grader_grade_command (self->assignment, student->command, &options, cancellable, error);
  if (student->grade == NULL || mixed_folder == NULL || find_program_error (student->grade) == NULL)
    return;
  folder_name = g_filename_display_name (mixed_folder);
  /* Translators: a folder, and sentences that describe the error */
  reason =
      g_strdup_printf (_ ("Not graded, because the program may need a file that the sandbox hides. The folder “%s” "
                          "holds the assignment, its reference or another submission, so the command sees only "
                          "the files that it names there. Give the submission its own folder in the current "
                          "folder, as in “exec:python3 ada/main.py” or “exec:java -cp ada Bully”. %s"),
                       folder_name, find_program_error (student->grade));
  reject (self, student, ELECTOR_HAND_IN_NO_OWN_FOLDER, reason);
}

static void
grade_python (ElectorClassGrader *self, ElectorStudent *student, GCancellable *cancellable, GError **error)
{
  const ElectorSource *source = student->files->main;
  gboolean is_plain = student->name.system == ELECTOR_LMS_NONE && source->file == student->roots->pdata[0];
  const char *name = is_plain ? student->submission : source->path;
  g_autofree char *reason = NULL;

  student->grade =
      elector_grader_grade_source (self->assignment, name, source->text, &self->options, cancellable, error);
  if (!student->files->is_pasted || !has_not_loaded (student->grade))
    return;
  reason = g_strdup_printf (_ ("Not graded, because the code in %s may be garbled or mixed with other text. %s"),
                            source->path, elector_grade_get_result (student->grade, 0)->reason);
  reject (self, student, ELECTOR_HAND_IN_UNREADABLE, reason);
}

static void
grade_run (ElectorClassGrader *self, ElectorStudent *student, GError **error)
{
  const ElectorSource *source = student->files->main;
  g_autofree char *folder = NULL;
  g_autofree char *path = g_strdup (source->file->disk_path);

  if (path == NULL)
    {
      folder = elector_scratch_make_folder (self->scratch, "run", error);
      if (folder == NULL || !elector_scratch_write (folder, "run.elector", source->text, error))
        return;
      path = g_build_filename (folder, "run.elector", NULL);
    }
  student->grade = elector_hand_in_grade (self->challenge, path);
}

/* Such a file is the solution whatever text it holds, and fails if it does not load. */
static gboolean
is_python_file (const ElectorStudent *student)
{
  const ElectorFile *file = student->roots->pdata[0];

  return student->name.system == ELECTOR_LMS_NONE && file->kind == ELECTOR_FILE_PLAIN && file->disk_path != NULL
         && file->problem == NULL && !student->files->is_undecodable && elector_file_has_ending (file, ".py");
}

gboolean
elector_class_grader_grade (ElectorClassGrader *self, ElectorStudent *student, GCancellable *cancellable,
                            GError **error)
{
  if (student->command != NULL)
    grade_command (self, student, cancellable, error);
  else if (student->files->main == NULL && self->assignment != NULL && is_python_file (student))
    {
      student->status = ELECTOR_HAND_IN_GRADED;
      student->grade =
          elector_grader_grade_file (self->assignment, ((const ElectorFile *) student->roots->pdata[0])->disk_path,
                                     &self->options, cancellable, error);
    }
  else if (student->files->main == NULL)
    reject (self, student, student->files->status, student->files->reason);
  else if (student->files->main->language == ELECTOR_LANGUAGE_RUN)
    grade_run (self, student, error);
  else if (student->files->main->language == ELECTOR_LANGUAGE_PYTHON)
    grade_python (self, student, cancellable, error);
  else
    grade_compiled (self, student, cancellable, error);

  /* The signal that has cancelled grading may also have ended the program or its compiler, which is not their fault. */
  if (student->grade != NULL && g_cancellable_set_error_if_cancelled (cancellable, error))
    g_clear_pointer (&student->grade, elector_grade_free);
  return student->grade != NULL;
}

void
elector_class_grader_skip (ElectorClassGrader *self, ElectorStudent *student, ElectorGrade *finished)
{
  const char *reason = _ ("Not graded, because grading was interrupted.");

  reject (self, student, ELECTOR_HAND_IN_NOT_GRADED, reason);
  if (finished == NULL)
    return;
  elector_grader_complete (finished, self->assignment, &self->options, ELECTOR_FUZZ_UNDECIDED, reason);
  elector_grade_free (student->grade);
  student->grade = finished;
}
