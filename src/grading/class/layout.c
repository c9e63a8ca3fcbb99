/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/layout.h"

#include "base/error.h"
#include "base/spelling.h"
#include "grading/class/table.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define CANVAS_GROUPS "canvas-groups"
#define CLASSROOM_SUFFIX "-submissions"
#define CLASSROOM_ROSTER "classroom_roster.csv"

gboolean
elector_layout_parse (ElectorLayout *self, const char *text, GError **error)
{
  const char *ids[ELECTOR_N_LMS + 3] = { [ELECTOR_N_LMS] = CANVAS_GROUPS, "auto" };
  g_autofree char *choices = NULL;

  self->has_groups = g_str_equal (text, CANVAS_GROUPS);
  for (ElectorLms system = 0; system < ELECTOR_N_LMS; system++)
    {
      ids[system] = elector_lms_to_id (system);
      if (g_str_equal (text, ids[system]) || (self->has_groups && system == ELECTOR_LMS_CANVAS))
        {
          self->is_given = TRUE;
          self->system = system;
        }
    }
  if (g_strv_contains (ids, text))
    return TRUE;
  choices = g_strjoinv (", ", (char **) ids);
  elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("“%s” is not one of %s"), text, choices);
  elector_spelling_suggest (error, text, ids);
  return FALSE;
}

/* --- Moodle and Canvas --- */

gboolean
elector_layout_parse_name (const ElectorLayout *self, ElectorStudentName *name, const ElectorFile *file)
{
  g_autofree char *base_name = g_path_get_basename (file->name);

  /* Canvas makes no folders, and a folder like "hw_2026_3_submissions" only looks like one of its files. */
  if (elector_student_name_parse (name, base_name)
      && (self->is_given ? name->system != self->system
                         : name->system == ELECTOR_LMS_CANVAS && file->kind == ELECTOR_FILE_FOLDER))
    elector_student_name_clear (name);
  return name->system != ELECTOR_LMS_NONE;
}

void
elector_layout_name_student (const ElectorLayout *self, ElectorStudent *student)
{
  ElectorStudentName name = { 0 };

  if (!elector_layout_parse_name (self, &name, student->roots->pdata[0]))
    return;
  elector_student_name_clear (&student->name);
  student->name = name;
  elector_student_name_reread (&student->other_name, &name);
}

static void
swap_readings (ElectorStudent *student)
{
  ElectorStudentName name = student->name;

  student->name = student->other_name;
  student->other_name = name;
  student->is_reread = TRUE;
}

/* In the right reading, a student's files have one user id, and each has a number of its own. */
static void
join (ElectorStudent *student, const ElectorStudent *more)
{
  if (g_strcmp0 (student->other_name.id, more->other_name.id) != 0)
    elector_student_name_clear (&student->other_name);
  else if (student->other_name.id != NULL)
    student->repeats_file_id = TRUE;
  student->name.is_late |= more->name.is_late;
  g_ptr_array_add (student->roots, more->roots->pdata[0]);
}

void
elector_layout_join (GPtrArray *students)
{
  g_autoptr (GHashTable) by_name = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < students->len; i++)
    {
      ElectorStudent *student = students->pdata[i];
      const ElectorStudentName *name = &student->name;
      g_autofree char *key = g_strdup_printf ("%d/%s/%s", name->system, name->id != NULL ? name->id : "", name->name);
      ElectorStudent *first = g_hash_table_lookup (by_name, key);

      if (name->system != ELECTOR_LMS_MOODLE && name->system != ELECTOR_LMS_CANVAS)
        continue;
      if (first == NULL)
        g_hash_table_insert (by_name, g_steal_pointer (&key), student);
      else
        {
          join (first, student);
          g_ptr_array_remove_index (students, i--);
        }
    }
}

static guint
add_count (GHashTable *counts, const char *key, guint increment)
{
  guint count = GPOINTER_TO_UINT (g_hash_table_lookup (counts, key)) + increment;

  g_hash_table_insert (counts, g_strdup (key), GUINT_TO_POINTER (count));
  return count;
}

/* What the names of a download from Canvas have in common. */
typedef struct
{
  guint n_students;
  guint n_named;
  guint64 file_id_lengths; /* Bit i: a name with only one reading has a file number of i digits. */
  GHashTable *stems;       /* How many names with two readings have each first one. */
  guint n_sharing;         /* How many of them share it with another. */
} Peers;

static guint64
get_length_bit (const char *file_id)
{
  return file_id != NULL ? G_GUINT64_CONSTANT (1) << MIN (strlen (file_id), 63) : 0;
}

static void
survey (Peers *peers, GPtrArray *students)
{
  for (guint i = 0; i < students->len; i++)
    {
      const ElectorStudent *student = students->pdata[i];

      if (student->name.system != ELECTOR_LMS_CANVAS)
        continue;
      peers->n_students++;
      peers->n_named += !student->name.is_anonymous;
      if (student->other_name.id == NULL)
        peers->file_id_lengths |= get_length_bit (student->name.file_id);
      else
        {
          guint count = add_count (peers->stems, student->name.name, 1);

          peers->n_sharing += count == 2 ? 2 : count > 2;
        }
    }
}

/* The second reading is right if the first cannot be: it gives two files one number, has no name although others do,
 * calls a student "team", or gives most of the class the same name. Otherwise a reading is right if only its file
 * number is as long as those of the other students, who have uploaded at about the same time. */
static void
settle (ElectorStudent *student, const Peers *peers)
{
  gboolean is_shared = add_count (peers->stems, student->name.name, 0) > 1;
  gboolean first_fits = (get_length_bit (student->name.file_id) & peers->file_id_lengths) != 0;
  gboolean second_fits = student->other_name.file_id == NULL
                         || (get_length_bit (student->other_name.file_id) & peers->file_id_lengths) != 0;

  if (student->repeats_file_id || (student->name.is_anonymous && peers->n_named > 0)
      || elector_student_name_has_group_word (&student->name, TRUE)
      || (is_shared && !first_fits && 2 * peers->n_sharing > peers->n_students) || (second_fits && !first_fits))
    swap_readings (student);
  else
    student->is_unsettled = first_fits == second_fits;
}

void
elector_layout_settle (const ElectorLayout *self, GPtrArray *students)
{
  g_autoptr (GHashTable) stems = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Peers peers = { .stems = stems };

  survey (&peers, students);
  for (guint i = 0; i < students->len; i++)
    {
      ElectorStudent *student = students->pdata[i];

      if (student->other_name.id != NULL)
        settle (student, &peers);

      /* Two numbers at the start of a name are weak evidence, so the name stays as it is. */
      if (student->name.is_anonymous && student->name.id != NULL && !self->is_given)
        {
          g_free (student->name.name);
          student->name.name = elector_file_dup_stem (student->roots->pdata[0]);
          student->is_unsettled = TRUE;
        }
    }
}

typedef struct
{
  guint n_candidates; /* Programs, and any other Python files except tests. */
  guint n_programs;   /* Without the starter. */
  gboolean repeats_name;
  gboolean has_mark; /* Of Canvas: "LATE", a text or link, or the "-1" of a second upload. */
} Entries;

static Entries
examine_entries (const ElectorStudent *student, const ElectorAssignment *assignment)
{
  g_autoptr (GHashTable) names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Entries entries = { .has_mark = student->name.is_late };

  for (guint i = 0; i < student->roots->len; i++)
    {
      const ElectorFile *file = student->roots->pdata[i];
      g_autofree char *name = elector_student_dup_own_name (student, file);
      g_autoptr (ElectorSolutionFiles) files = NULL;

      entries.repeats_name |= add_count (names, name, 1) > 1;
      entries.has_mark |= g_regex_match_simple ("^(text|link)\\.html$|-1\\.[a-z]+$", name, 0, 0);
      if (elector_source_is_test (&(ElectorSource) { .path = name }))
        continue;
      files = student->roots->len > 1 ? elector_solution_files_find_in (file, assignment) : NULL;
      entries.n_candidates += files == NULL || files->has_program || elector_file_has_ending (file, ".py");
      entries.n_programs += files != NULL && files->has_program && strstr (name, "starter") == NULL;
    }
  return entries;
}

guint
elector_layout_count_candidates (const ElectorStudent *student, const ElectorAssignment *assignment)
{
  return examine_entries (student, assignment).n_candidates;
}

/* "sec_1_1001_bully.py" and "sec_1_1002_bully.py" have Canvas's form, but are two students of section 1. Canvas gives a
 * user one name, and renames a second file of the same name. Its downloads are anonymous as a whole or not at all, and
 * in a real one neither do all students have the same name, nor do half of them hand in several programs. */
char *
elector_layout_doubt_canvas (GPtrArray *students, const ElectorAssignment *assignment)
{
  g_autoptr (GHashTable) ids = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  const ElectorStudent *first = students->pdata[0];
  gboolean is_one_name = TRUE;
  gboolean has_mark = FALSE;
  guint n_with_candidates = 0;
  guint n_with_programs = 0;

  for (guint i = 0; i < students->len; i++)
    {
      const ElectorStudent *student = students->pdata[i];
      const ElectorStudentName *name = &student->name;
      Entries entries = examine_entries (student, assignment);

      if (name->id != NULL && student->other_name.id == NULL && add_count (ids, name->id, 1) > 1)
        return g_strdup_printf (_ ("the id %s would have two names"), name->id);
      if (entries.repeats_name && entries.n_candidates > 1)
        return g_strdup_printf (_ ("“%s” would have two files of the same name"), name->name);
      if (name->is_anonymous && name->id != NULL && !first->name.is_anonymous)
        return g_strdup_printf (_ ("%s would have no name"), student->submission);
      if (!name->is_anonymous && first->name.is_anonymous && first->name.id != NULL)
        return g_strdup_printf (_ ("%s would have no name"), first->submission);
      is_one_name &= g_str_equal (name->name, first->name.name) || (name->is_anonymous && name->id != NULL);
      has_mark |= entries.has_mark || name->id == NULL;
      n_with_candidates += entries.n_candidates > 1;
      n_with_programs += entries.n_programs > 1;
    }
  if (!has_mark && is_one_name && students->len > 1 && !first->name.is_anonymous)
    return g_strdup_printf (_ ("every student would be called “%s”"), first->name.name);
  if (!has_mark && ((is_one_name && n_with_candidates > 0) || 2 * n_with_programs >= students->len))
    return g_strdup (_ ("several programs would belong to one student"));
  return NULL;
}

/* --- GitHub Classroom ---
 *
 * It calls a repository ASSIGNMENT-LOGIN, and "gh classroom clone" puts them into ASSIGNMENT-submissions. Both parts
 * may have hyphens, so only that folder's name says for sure where the login begins. */

static char *
dup_folder_path (const ElectorFile *entry)
{
  g_autofree char *path =
      entry->disk_path != NULL ? g_canonicalize_filename (entry->disk_path, NULL) : elector_file_dup_path (entry, NULL);

  return g_path_get_dirname (path);
}

/* Returns "ASSIGNMENT-" if the entry's folder has Classroom's name; or NULL. */
static char *
dup_folder_prefix (const ElectorFile *entry)
{
  g_autofree char *path = dup_folder_path (entry);
  g_autofree char *prefix =
      entry->disk_path != NULL ? g_path_get_basename (path) : elector_file_dup_stem (entry->parent);

  if (!g_str_has_suffix (prefix, CLASSROOM_SUFFIX))
    return NULL;
  strrchr (prefix, '-')[1] = '\0';
  return g_steal_pointer (&prefix);
}

gboolean
elector_layout_is_repository (const ElectorFile *entry)
{
  g_autofree char *prefix = dup_folder_prefix (entry);
  g_autofree char *name = g_path_get_basename (entry->name);

  return prefix != NULL && g_str_has_prefix (name, prefix) && !g_str_has_suffix (name, CLASSROOM_SUFFIX);
}

/* Returns NULL unless most of the entries have the prefix. */
static char *
find_sure_prefix (GPtrArray *students)
{
  g_autofree char *prefix = dup_folder_prefix (((const ElectorStudent *) students->pdata[0])->roots->pdata[0]);
  guint n_fitting = 0;

  for (guint i = 0; i < students->len && prefix != NULL; i++)
    n_fitting += g_str_has_prefix (((const ElectorStudent *) students->pdata[i])->name.name, prefix);
  return 2 * n_fitting > students->len ? g_steal_pointer (&prefix) : NULL;
}

/* Returns what all names begin with, up to a hyphen; or NULL. Without is_given, all must be repositories. */
static char *
find_common_prefix (GPtrArray *students, gboolean is_given)
{
  g_autofree char *prefix = g_strdup (((const ElectorStudent *) students->pdata[0])->name.name);

  for (guint i = 0; i < students->len; i++)
    {
      const ElectorStudent *student = students->pdata[i];
      gsize length = 0;

      if (!is_given && (students->len < 2 || !((const ElectorFile *) student->roots->pdata[0])->is_repository))
        return NULL;
      while (prefix[length] != '\0' && prefix[length] == student->name.name[length])
        length++;
      prefix[length] = '\0';
    }
  if (strrchr (prefix, '-') == NULL)
    return is_given ? g_strdup ("") : NULL;
  strrchr (prefix, '-')[1] = '\0';
  return g_steal_pointer (&prefix);
}

/* Classroom's roster says who has each GitHub account. Returns NULL without an error unless it lies beside the
 * repositories. */
static GHashTable *
read_identifiers (const ElectorFile *entry, GError **error)
{
  static const char *const identifier_names[] = { "identifier", NULL };
  static const char *const login_names[] = { "github_username", NULL };
  g_autofree char *folder = dup_folder_path (entry);
  g_autofree char *path = g_build_filename (folder, CLASSROOM_ROSTER, NULL);
  gboolean exists = entry->disk_path != NULL && g_file_test (path, G_FILE_TEST_IS_REGULAR);
  g_autoptr (GPtrArray) table = exists ? elector_table_read (path, entry->given_encoding, NULL, error) : NULL;
  GHashTable *identifiers = table != NULL ? g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free) : NULL;

  for (guint i = 1; table != NULL && i < table->len; i++)
    {
      const char *login =
          elector_table_row_get (table->pdata[i], elector_table_row_find (table->pdata[0], login_names));
      const char *identifier =
          elector_table_row_get (table->pdata[i], elector_table_row_find (table->pdata[0], identifier_names));

      if (*identifier != '\0')
        g_hash_table_insert (identifiers, g_ascii_strdown (login, -1), g_strdup (identifier));
    }
  return identifiers;
}

gboolean
elector_layout_name_repositories (const ElectorLayout *self, GPtrArray *students, GError **error)
{
  GError *problem = NULL;
  g_autoptr (GHashTable) identifiers = NULL;
  g_autofree char *prefix = NULL;
  gboolean is_sure = FALSE;

  if (students->len == 0 || (self->is_given && self->system != ELECTOR_LMS_GITHUB))
    return TRUE;
  is_sure = (prefix = find_sure_prefix (students)) != NULL;
  if (!is_sure && (prefix = find_common_prefix (students, self->is_given)) == NULL)
    return TRUE;
  identifiers = read_identifiers (((const ElectorStudent *) students->pdata[0])->roots->pdata[0], &problem);
  if (problem != NULL)
    {
      g_propagate_error (error, problem);
      return FALSE;
    }
  for (guint i = 0; i < students->len; i++)
    {
      ElectorStudent *student = students->pdata[i];
      char *name = student->name.name;
      g_autofree char *login = NULL;

      if (!g_str_has_prefix (name, prefix) || g_str_equal (name, prefix))
        continue;
      memmove (name, name + strlen (prefix), strlen (name) - strlen (prefix) + 1);
      login = g_ascii_strdown (name, -1);
      student->name.system = ELECTOR_LMS_GITHUB;
      student->name.id = identifiers != NULL ? g_strdup (g_hash_table_lookup (identifiers, login)) : NULL;
      student->is_unsettled = !is_sure && student->name.id == NULL;
      student->is_unlisted = identifiers != NULL && student->name.id == NULL;
    }
  return TRUE;
}
