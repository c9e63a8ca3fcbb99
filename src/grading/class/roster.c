/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/roster.h"

#include "base/error.h"
#include "grading/class/gradescope.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* Of programs, also in languages that Elector cannot run; and of the saved runs for a challenge. */
#define PROGRAM_ENDINGS ".py .pyw .py3 .py.txt .java .java.txt .go .go.txt .ipynb .c .cpp .cs .js .ts .kt .rs"
#define RUN_ENDINGS ".elector .elector.txt"

/* Files that a teacher or a tool leaves beside the hand-ins. */
#define BYSTANDER_ENDINGS ".csv .tsv .xlsx .ods .json .yml .yaml .log .sh .assignment .lesson"
#define BYSTANDER_NAMES "^((readme|license|copying|makefile)(\\.(md|txt|rst))?|index\\.html|grades\\.txt)$"

static const char *const project_names[] = { "Node.java", "elector.go", "go.mod", "pom.xml", "build.gradle", NULL };

static GPtrArray *
students_new (void)
{
  return g_ptr_array_new_with_free_func ((GDestroyNotify) elector_student_free);
}

ElectorRoster *
elector_roster_new (const ElectorAssignment *assignment, const ElectorLayout *layout, const char *encoding)
{
  ElectorRoster *self = g_new0 (ElectorRoster, 1);

  self->students = students_new ();
  self->strays = students_new ();
  self->merged = g_ptr_array_new_with_free_func (g_free);
  self->notes = g_ptr_array_new_with_free_func (g_free);
  self->assignment = assignment;
  self->layout = *layout;
  self->encoding = encoding;
  self->trees = g_ptr_array_new_with_free_func ((GDestroyNotify) elector_file_free);
  self->loose = g_ptr_array_new ();
  return self;
}

void
elector_roster_free (ElectorRoster *self)
{
  g_ptr_array_unref (self->students);
  g_ptr_array_unref (self->strays);
  g_ptr_array_unref (self->merged);
  g_ptr_array_unref (self->notes);
  g_ptr_array_unref (self->trees);
  g_ptr_array_unref (self->loose);
  g_free (self);
}

/* --- What an entry is --- */

static gboolean
is_container (const ElectorFile *file)
{
  return file->kind == ELECTOR_FILE_FOLDER || file->kind == ELECTOR_FILE_ARCHIVE;
}

/* The system whose form the name has. */
static ElectorLms
get_form (const ElectorRoster *self, const ElectorFile *file)
{
  g_auto (ElectorStudentName) name = { 0 };

  elector_layout_parse_name (&self->layout, &name, file);
  return name.system;
}

static gboolean
is_bystander (const ElectorFile *file)
{
  return !is_container (file)
         && (elector_file_has_ending (file, BYSTANDER_ENDINGS) || g_strv_contains (project_names, file->name)
             || g_regex_match_simple (BYSTANDER_NAMES, file->name, G_REGEX_CASELESS, 0));
}

static gboolean
is_document (const ElectorRoster *self, const ElectorFile *file)
{
  return file->kind == ELECTOR_FILE_PLAIN
         && !elector_file_has_ending (file, self->assignment != NULL ? PROGRAM_ENDINGS : RUN_ENDINGS);
}

/* Whether there is something to grade in it, or might be. */
static gboolean
has_work (const ElectorRoster *self, const ElectorFile *file)
{
  g_autoptr (ElectorSolutionFiles) files = elector_solution_files_find_in (file, self->assignment);

  return files->status != ELECTOR_HAND_IN_NO_SOLUTION
         || (file->kind == ELECTOR_FILE_PLAIN && elector_file_has_ending (file, ".py") && self->assignment != NULL);
}

/* Returns the index of the first entry whose name is not less than a text. */
static guint
bisect (const GPtrArray *entries, const char *text)
{
  guint low = 0;
  guint high = entries->len;

  while (low < high)
    if (strcmp (((const ElectorFile *) entries->pdata[(low + high) / 2])->name, text) < 0)
      low = (low + high) / 2 + 1;
    else
      high = (low + high) / 2;
  return low;
}

/* Whether the file only accompanies another entry: "ada.pdf" beside "ada.py", or the folder into which a file from
 * Canvas was unpacked. */
static gboolean
is_companion (const ElectorRoster *self, const ElectorFile *file)
{
  g_autofree char *stem = elector_file_dup_stem (file);
  const GPtrArray *entries = file->parent != NULL ? file->parent->children : NULL;
  gboolean is_minor = is_document (self, file) || elector_file_has_ending (file, ".ipynb");

  for (guint i = entries != NULL ? bisect (entries, stem) : 0; entries != NULL && i < entries->len; i++)
    {
      const ElectorFile *other = entries->pdata[i];
      g_autofree char *other_stem = elector_file_dup_stem (other);

      if (!g_str_has_prefix (other->name, stem))
        break;
      if (other != file && g_str_equal (stem, other_stem)
          && (is_minor ? !is_document (self, other)
                       : other->kind == ELECTOR_FILE_ARCHIVE && get_form (self, other) == ELECTOR_LMS_CANVAS))
        return TRUE;
    }
  return FALSE;
}

/* --- What a folder is --- */

typedef struct
{
  ElectorLms system;      /* That has named the entries: Moodle, Canvas, Gradescope or none. */
  gboolean has_downloads; /* At least half of the entries are downloads or hand-ins of a system. */
  char *note;             /* Why names that have the form of a system are not taken for its names, or NULL. */
} Shape;

static void
shape_clear (Shape *self)
{
  g_free (self->note);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Shape, shape_clear)

static gboolean is_download (const ElectorRoster *self, const ElectorFile *folder, gboolean may_be_student);

/* Returns a clause on why the students are not those of a system, or NULL. others are the entries without its form. */
static char *
find_doubt (const ElectorRoster *self, GPtrArray *students, const GPtrArray *others)
{
  ElectorLms system = ((const ElectorStudent *) students->pdata[0])->name.system;

  if (self->layout.is_given)
    return NULL;
  for (guint i = 0; i < students->len; i++)
    if (((const ElectorStudent *) students->pdata[i])->name.system != system)
      return g_strdup_printf (_ ("%s does not"), ((const ElectorStudent *) students->pdata[i])->submission);
  for (guint i = 0; i < others->len; i++)
    if (!is_companion (self, others->pdata[i]) && has_work (self, others->pdata[i]))
      return g_strdup_printf (_ ("%s does not"), ((const ElectorFile *) others->pdata[i])->name);
  return system == ELECTOR_LMS_CANVAS ? elector_layout_doubt_canvas (students, self->assignment) : NULL;
}

/* Names are those of Moodle or Canvas only if all hand-ins among the entries fit. With may_be_student, the entries may
 * be one student's own files, like "bully_2026_3_draft.py" and "bully_2026_3_final.py". */
static Shape
examine_entries (const ElectorRoster *self, const GPtrArray *entries, gboolean may_be_student)
{
  g_autoptr (GPtrArray) students = students_new ();
  g_autoptr (GPtrArray) others = g_ptr_array_new ();
  g_autofree char *doubt = NULL;
  Shape shape = { 0 };
  guint n_downloads = 0;

  for (guint i = 0; i < entries->len; i++)
    if (get_form (self, entries->pdata[i]) != ELECTOR_LMS_NONE)
      {
        g_ptr_array_add (students, elector_student_new_for_entry (entries->pdata[i]));
        elector_layout_name_student (&self->layout, students->pdata[students->len - 1]);
      }
    else if (is_download (self, entries->pdata[i], TRUE))
      n_downloads++;
    else if (!is_bystander (entries->pdata[i]))
      g_ptr_array_add (others, entries->pdata[i]);
  shape.has_downloads = n_downloads > 0 && n_downloads + students->len >= others->len;
  if (students->len == 0)
    return shape;
  elector_layout_join (students);
  elector_layout_settle (&self->layout, students);
  shape.system = ((const ElectorStudent *) students->pdata[0])->name.system;
  doubt = find_doubt (self, students, others);
  if (doubt != NULL)
    shape.note = g_strdup_printf (_ ("Some names have the form of %s, but %s. So each entry was taken for one student; "
                                     "--layout=%s overrides this."),
                                  shape.system == ELECTOR_LMS_MOODLE ? "Moodle" : "Canvas", doubt,
                                  elector_lms_to_id (shape.system));
  if (doubt != NULL || (may_be_student && shape.system == ELECTOR_LMS_CANVAS && students->len < 2))
    shape.system = ELECTOR_LMS_NONE;
  return shape;
}

/* Returns NULL unless the folder has Gradescope's metadata, and that names one of its entries. */
static GHashTable *
read_submitters (const ElectorRoster *self, const ElectorFile *folder)
{
  g_autoptr (GHashTable) submitters = NULL;

  if (!self->layout.is_given || self->layout.system == ELECTOR_LMS_GRADESCOPE)
    submitters = elector_gradescope_read_submitters (folder);
  for (guint i = 0; submitters != NULL && i < folder->children->len; i++)
    if (g_hash_table_contains (submitters, ((const ElectorFile *) folder->children->pdata[i])->name))
      return g_steal_pointer (&submitters);
  return NULL;
}

static Shape
examine_folder (const ElectorRoster *self, const ElectorFile *folder, gboolean may_be_student)
{
  g_autoptr (GHashTable) submitters = read_submitters (self, folder);

  return submitters != NULL ? (Shape) { .system = ELECTOR_LMS_GRADESCOPE }
                            : examine_entries (self, folder->children, may_be_student);
}

/* may_be_student is for a folder or archive that has others beside it. */
static gboolean
is_download (const ElectorRoster *self, const ElectorFile *folder, gboolean may_be_student)
{
  g_auto (Shape) shape = { 0 };

  if (folder->children->len > 0 && !(may_be_student && folder->is_repository))
    shape = examine_folder (self, folder, may_be_student);
  return shape.system != ELECTOR_LMS_NONE || shape.has_downloads;
}

/* Returns the folder or archive that only wraps the entries of the students, or the file itself. */
static const ElectorFile *
unwrap (const ElectorRoster *self, const ElectorFile *file)
{
  const ElectorFile *only = NULL;

  for (guint i = 0; i < file->children->len; i++)
    {
      const ElectorFile *child = file->children->pdata[i];

      if (g_str_equal (child->name, ELECTOR_GRADESCOPE_METADATA))
        return file;
      if (is_bystander (child) && get_form (self, child) == ELECTOR_LMS_NONE)
        continue;
      if (only != NULL)
        return file;
      only = child;
    }
  if (only == NULL || only->children->len == 0 || get_form (self, only) != ELECTOR_LMS_NONE
      || elector_layout_is_repository (only))
    return file;
  return unwrap (self, only);
}

/* Whether the files from top down to level include a repository, or the files that mark a Java or Go project. */
static gboolean
is_project (const ElectorFile *top, const ElectorFile *level, gboolean *is_repository)
{
  gboolean has_marker = FALSE;

  for (const ElectorFile *file = level; file != top->parent; file = file->parent)
    {
      *is_repository |= file->is_repository;
      for (guint i = 0; i < file->children->len; i++)
        has_marker |= g_strv_contains (project_names, ((const ElectorFile *) file->children->pdata[i])->name);
    }
  return has_marker || *is_repository;
}

/* level is top, unwrapped. */
static gboolean
is_one_student (const ElectorRoster *self, const ElectorFile *top, const ElectorFile *level, ElectorRosterMode mode)
{
  g_autoptr (ElectorSolutionFiles) whole = NULL;
  gboolean is_repository = FALSE;
  gboolean is_marked = is_project (top, level, &is_repository);
  guint n_copies = 0;
  guint n_loose = 0;

  if (mode == ELECTOR_ROSTER_DOWNLOAD && (!is_marked || self->layout.is_given))
    return FALSE;
  for (guint i = 0; i < level->children->len; i++)
    if (((const ElectorFile *) level->children->pdata[i])->is_repository)
      return FALSE;
  if (is_repository && (mode == ELECTOR_ROSTER_SEVERAL || level->children->len == 0))
    return TRUE;

  /* One solution beside the starter and tests is a project. Several copies, or several Python files, are a class. */
  whole = elector_solution_files_find_in (level, self->assignment);
  for (guint i = 0; i < whole->sources->len; i++)
    {
      const ElectorSource *source = whole->sources->pdata[i];

      n_copies +=
          whole->main != NULL && !elector_source_is_test (source) && g_str_equal (source->text, whole->main->text);
      n_loose += source->file->parent == level && elector_file_has_ending (source->file, ".py")
                 && !elector_source_is_test (source) && strstr (source->file->name, "starter") == NULL;
    }
  return n_loose < 2 && (whole->main != NULL ? n_copies <= 1 : !whole->has_program);
}

/* --- Students --- */

static ElectorStudent *
add_student (ElectorRoster *self, const ElectorFile *file)
{
  ElectorStudent *student = elector_student_new_for_entry (file);

  g_ptr_array_add (self->students, student);
  return student;
}

static void
skip (ElectorRoster *self, const ElectorFile *file)
{
  g_autofree char *path = elector_file_dup_path (file, NULL);

  g_ptr_array_add (self->notes, g_strdup_printf (_ ("%s was not taken for a student."), path));
}

/* Returns "s000" for "s103", or NULL if the name has no digit. */
static char *
dup_name_pattern (const char *name)
{
  return strpbrk (name, G_CSET_DIGITS) != NULL ? g_strdelimit (g_strdup (name), G_CSET_DIGITS, '0') : NULL;
}

static char *
dup_pattern (const ElectorStudent *student)
{
  return dup_name_pattern (student->name.name);
}

/* A name identifies a student if it differs only in its digits from those of all the others, as "s103.pdf" does from
 * "s101.py" and "s102.py". */
static void
adopt_strays (ElectorRoster *self, const GPtrArray *students, guint first_stray)
{
  g_autofree char *pattern = students->len > 1 ? dup_pattern (students->pdata[0]) : NULL;

  for (guint i = 0; i < students->len && pattern != NULL; i++)
    {
      g_autofree char *other = dup_pattern (students->pdata[i]);

      if (g_strcmp0 (pattern, other) != 0)
        return;
    }
  for (guint i = first_stray; i < self->strays->len && pattern != NULL; i++)
    {
      g_autofree char *other = dup_pattern (self->strays->pdata[i]);

      if (g_strcmp0 (pattern, other) == 0)
        g_ptr_array_add (self->students, g_ptr_array_steal_index (self->strays, i--));
    }
}

/* Takes the submitters. */
static void
name_after_submitters (ElectorStudent *student, GPtrArray *submitters)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < submitters->len; i++)
    g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", elector_submitter_get_label (submitters->pdata[i]));
  g_free (student->name.name);
  student->name.name = g_string_free (names, FALSE);
  student->name.id = submitters->len == 1 ? g_strdup (((const ElectorSubmitter *) submitters->pdata[0])->id) : NULL;
  student->submitters = submitters;
}

static int
compare_texts (gconstpointer a, gconstpointer b)
{
  return strcmp (a, b);
}

static void
add_gradescope_entries (ElectorRoster *self, const ElectorFile *level)
{
  g_autoptr (GHashTable) submissions = read_submitters (self, level);
  g_autoptr (GList) missing = NULL;

  for (guint i = 0; i < level->children->len; i++)
    {
      const ElectorFile *file = level->children->pdata[i];
      GPtrArray *submitters = g_hash_table_lookup (submissions, file->name);
      ElectorStudent *student = NULL;

      if (submitters == NULL && (is_bystander (file) || (is_document (self, file) && !has_work (self, file))))
        {
          if (!g_str_equal (file->name, ELECTOR_GRADESCOPE_METADATA))
            skip (self, file);
          continue;
        }
      student = add_student (self, file);
      student->name.system = ELECTOR_LMS_GRADESCOPE;
      if (submitters != NULL && submitters->len > 0)
        name_after_submitters (student, g_ptr_array_ref (submitters));
      else
        g_ptr_array_add (self->notes, g_strdup_printf (_ ("%s does not say who has submitted %s."),
                                                       ELECTOR_GRADESCOPE_METADATA, student->submission));
      g_hash_table_remove (submissions, file->name);
    }
  missing = g_list_sort (g_hash_table_get_keys (submissions), compare_texts);
  for (const GList *link = missing; link != NULL; link = link->next)
    g_ptr_array_add (self->notes, g_strdup_printf (_ ("%s lists %s, which is not in the export."),
                                                   ELECTOR_GRADESCOPE_METADATA, (const char *) link->data));
}

/* Refuses a download that is damaged, and notes a guess at the encoding of its names. */
static gboolean
check_download (ElectorRoster *self, const ElectorFile *level, GError **error)
{
  for (const ElectorFile *file = level; file != NULL; file = file->parent)
    {
      g_autofree char *path = elector_file_dup_path (file, NULL);

      if (file->problem != NULL)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX,
                               _ ("%s cannot be read completely, so students may be missing: %s"), path, file->problem);
      if (file->encoding == NULL || g_strcmp0 (file->encoding, self->encoding) == 0)
        continue;
      g_ptr_array_add (self->notes,
                       g_strdup_printf (_ ("The names in %s are not %s, and were read as %s. If they look wrong, name "
                                           "their encoding with --encoding, such as GBK, Shift-JIS, CP1251 or CP866."),
                                        path, self->encoding != NULL ? self->encoding : "UTF-8", file->encoding));
    }
  return TRUE;
}

/* The names of the students come from Gradescope's metadata, so it must be decoded completely. */
static gboolean
check_metadata (const ElectorFile *level, GError **error)
{
  for (guint i = 0; i < level->children->len; i++)
    {
      const ElectorFile *file = level->children->pdata[i];
      g_autofree char *problem = NULL;

      if (g_str_equal (file->name, ELECTOR_GRADESCOPE_METADATA))
        g_free (elector_file_dup_text (file, &problem));
      if (problem != NULL)
        return elector_refuse (error, ELECTOR_ERROR_SYNTAX, "%s:%s", file->name, problem);
    }
  return TRUE;
}

static gboolean
add_entries (ElectorRoster *self, const ElectorFile *level, GError **error)
{
  g_autoptr (GPtrArray) plain = g_ptr_array_new ();
  g_auto (Shape) shape = examine_folder (self, level, FALSE);
  guint first_stray = self->strays->len;

  if (!check_download (self, level, error))
    return FALSE;
  if (shape.system == ELECTOR_LMS_GRADESCOPE && !check_metadata (level, error))
    return FALSE;
  if (shape.note != NULL)
    g_ptr_array_add (self->notes, g_steal_pointer (&shape.note));
  if (shape.system == ELECTOR_LMS_GRADESCOPE)
    add_gradescope_entries (self, level);
  for (guint i = 0; i < level->children->len && shape.system != ELECTOR_LMS_GRADESCOPE; i++)
    {
      const ElectorFile *file = level->children->pdata[i];

      if (shape.system != ELECTOR_LMS_NONE && get_form (self, file) != ELECTOR_LMS_NONE)
        elector_layout_name_student (&self->layout, add_student (self, file));
      else if (is_bystander (file) || is_companion (self, file))
        skip (self, file);
      else if (shape.has_downloads && is_download (self, file, TRUE))
        {
          if (!add_entries (self, file, error))
            return FALSE;
        }
      else if (is_document (self, file) && !has_work (self, file))
        g_ptr_array_add (self->strays, elector_student_new_for_entry (file));
      else
        g_ptr_array_add (plain, add_student (self, file));
    }
  adopt_strays (self, plain, first_stray);
  return shape.system != ELECTOR_LMS_NONE || elector_layout_name_repositories (&self->layout, plain, error);
}

gboolean
elector_roster_add_path (ElectorRoster *self, const char *path, ElectorRosterMode mode, GError **error)
{
  ElectorFile *top = elector_file_read (path, mode == ELECTOR_ROSTER_DOWNLOAD, self->encoding);
  const ElectorFile *level = unwrap (self, top);
  gboolean is_class = mode != ELECTOR_ROSTER_STUDENT && is_download (self, level, mode == ELECTOR_ROSTER_SEVERAL);
  guint n_students = self->students->len;

  g_ptr_array_add (self->trees, top);
  self->joins = mode != ELECTOR_ROSTER_STUDENT;

  /* A course's name can make its download look like a file from Canvas. */
  if (get_form (self, top) == ELECTOR_LMS_MOODLE || !is_container (top) || mode == ELECTOR_ROSTER_STUDENT
      || (get_form (self, top) != ELECTOR_LMS_NONE && !is_class
          && (mode == ELECTOR_ROSTER_SEVERAL || is_one_student (self, top, level, ELECTOR_ROSTER_SEVERAL))))
    g_ptr_array_add (self->loose, add_student (self, top));
  else if (!is_class && is_one_student (self, top, level, mode))
    {
      g_ptr_array_add (self->loose,
                       add_student (self, level->is_repository && mode == ELECTOR_ROSTER_DOWNLOAD ? level : top));
      if (level->children->len > 1
          && (mode == ELECTOR_ROSTER_DOWNLOAD || !(top->is_repository || level->is_repository)))
        g_ptr_array_add (self->merged, g_strdup (top->name));
    }
  else if (!add_entries (self, level, error))
    return FALSE;
  else if (self->students->len == n_students && !is_class)
    return elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("%s has no submissions"), top->name);
  return TRUE;
}

void
elector_roster_add_command (ElectorRoster *self, const char *argument, const char *command)
{
  ElectorStudent *student = elector_student_new (argument);

  student->name.name = g_strdup (student->submission);
  student->command = g_strdup (command);
  g_ptr_array_add (self->students, student);
}

/* A Python file directly in a folder that was named on the command line is its own submission. */
static void
name_after_file (ElectorStudent *student)
{
  const ElectorFile *file = student->files->main != NULL ? student->files->main->file : NULL;

  if (file == NULL || file->disk_path == NULL || file->parent != student->roots->pdata[0]
      || file->parent->parent != NULL || !g_str_has_suffix (file->name, ".py"))
    return;
  g_free (student->submission);
  student->submission = elector_file_dup_path (file, NULL);
}

/* The paths that are one student each are examined together, like the entries of a folder. */
static gboolean
name_loose_students (ElectorRoster *self, GError **error)
{
  g_autoptr (GPtrArray) entries = g_ptr_array_new ();
  g_auto (Shape) shape = { 0 };

  for (guint i = 0; i < self->loose->len; i++)
    g_ptr_array_add (entries, ((const ElectorStudent *) self->loose->pdata[i])->roots->pdata[0]);
  shape = examine_entries (self, entries, FALSE);
  if (shape.note != NULL)
    g_ptr_array_add (self->notes, g_steal_pointer (&shape.note));
  if (shape.system == ELECTOR_LMS_NONE && !elector_layout_name_repositories (&self->layout, self->loose, error))
    return FALSE;
  for (guint i = 0; i < self->loose->len && shape.system != ELECTOR_LMS_NONE; i++)
    elector_layout_name_student (&self->layout, self->loose->pdata[i]);
  g_ptr_array_set_size (self->loose, 0);
  return TRUE;
}

static char *
list_entries (const ElectorStudent *student)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < student->roots->len; i++)
    g_string_append_printf (names, "%s%s", i > 0 ? ", " : "", ((const ElectorFile *) student->roots->pdata[i])->name);
  return g_string_free (names, FALSE);
}

/* Returns the solution and the files beside it whose names differ from its own only in their digits, as those of the
 * students in a section's folder do; or NULL if there are none. */
static char *
list_numbered_files (const ElectorStudent *student)
{
  const ElectorFile *solution = student->files->main != NULL ? student->files->main->file : NULL;
  g_autofree char *pattern = solution != NULL ? dup_name_pattern (solution->name) : NULL;
  g_autoptr (GString) paths = g_string_new (NULL);
  guint n = 0;

  for (guint i = 0; pattern != NULL && i < student->files->sources->len; i++)
    {
      const ElectorFile *file = ((const ElectorSource *) student->files->sources->pdata[i])->file;
      g_autofree char *other = dup_name_pattern (file->name);
      g_autofree char *path = elector_file_dup_path (file, NULL);

      if (file->parent == solution->parent && g_strcmp0 (pattern, other) == 0)
        g_string_append_printf (paths, "%s%s", n++ > 0 ? ", " : "", path);
    }
  return n > 1 ? g_strdup (paths->str) : NULL;
}

static gboolean
has_joined_programs (const ElectorRoster *self, const ElectorStudent *student)
{
  return student->name.system == ELECTOR_LMS_CANVAS && elector_layout_count_candidates (student, self->assignment) > 1;
}

static void
note_joined_programs (ElectorRoster *self, const ElectorStudent *student)
{
  g_autofree char *names = has_joined_programs (self, student)        ? list_entries (student)
                           : student->name.system == ELECTOR_LMS_NONE ? list_numbered_files (student)
                                                                      : NULL;

  if (names != NULL)
    g_ptr_array_add (self->notes,
                     g_strdup_printf (_ ("These files were taken for the hand-in of one student: %s."), names));
}

/* In a folder that only looks like Canvas's, a report beside a program is another student's hand-in. Most real
 * downloads have such reports, so one note stands for all. */
static void
note_joined_documents (ElectorRoster *self)
{
  g_autofree char *example = NULL;
  guint n = 0;

  for (guint i = 0; i < self->students->len && !self->layout.is_given; i++)
    {
      const ElectorStudent *student = self->students->pdata[i];

      if (student->name.system == ELECTOR_LMS_CANVAS && student->roots->len > 1 && !has_joined_programs (self, student)
          && n++ == 0)
        example = list_entries (student);
    }
  if (n > 0)
    g_ptr_array_add (
        self->notes,
        g_strdup_printf (
            ngettext (
                "%u hand-in has several files: %s. If they belong to different students, give --layout=plain.",
                "%u hand-ins have several files, such as %s. If they belong to different students, give --layout=plain.",
                n),
            n, example));
}

static void
find_solution (ElectorRoster *self, ElectorStudent *student)
{
  for (guint i = 0; i < student->roots->len; i++)
    ((ElectorFile *) student->roots->pdata[i])->own_name =
        elector_student_dup_own_name (student, student->roots->pdata[i]);
  student->files = elector_solution_files_find (student->roots, self->assignment);
  student->status = student->files->status;
  note_joined_programs (self, student);
  name_after_file (student);
}

gboolean
elector_roster_finish (ElectorRoster *self, GError **error)
{
  gboolean fits = !self->layout.is_given;

  if (!name_loose_students (self, error))
    return FALSE;
  if (self->joins)
    elector_layout_join (self->students);
  elector_layout_settle (&self->layout, self->students);
  for (guint i = 0; i < self->students->len; i++)
    {
      ElectorStudent *student = self->students->pdata[i];

      fits |= student->name.system == self->layout.system;
      if (student->command == NULL)
        find_solution (self, student);
    }
  for (guint i = 0; i < self->strays->len; i++)
    find_solution (self, self->strays->pdata[i]);
  note_joined_documents (self);
  return fits
         || elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("--layout: no submission has the layout “%s”"),
                            elector_lms_to_id (self->layout.system));
}

char *
elector_roster_describe_layout (const ElectorRoster *self)
{
  GString *ids = g_string_new (NULL);

  for (guint i = 0; i < self->students->len; i++)
    {
      const char *id = elector_lms_to_id (((const ElectorStudent *) self->students->pdata[i])->name.system);

      if (strstr (ids->str, id) == NULL)
        g_string_append_printf (ids, "%s%s", ids->len > 0 ? ", " : "", id);
    }
  return g_string_free (ids, FALSE);
}
