/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/class/saved-grades.h"

#include "base/json.h"
#include "platform/platform.h"
#include "script/host/child-private.h"

#include <glib/gstdio.h>
#include <string.h>

#define FOLDER_VARIABLE "ELECTOR_GRADES_DIR"
#define OWN_NAMES "^([0-9a-f]{64}\\.grade|\\.saving-.{6})$"
#define SECONDS_PER_DAY 86400

/* --- The fields --- */

/* Every member of the structures, in their order. NONE is for those that only the grader and the window read. */
/* clang-format off */
#define RESULT_FIELDS(F) \
  F (name, TEXT) F (number, INT) F (is_hidden, INT) F (is_condition, INT) F (outcome, INT) F (is_error, INT) \
  F (is_refused, INT) F (reason, TEXT) F (same_as, INT) F (hint, TEXT) F (points, REAL) F (max_points, REAL) \
  F (points_undecided, INT) F (points_note, TEXT) F (work, TEXT) F (n_runs, INT) F (n_states, INT) \
  F (is_exhaustive, INT) F (is_reduced, INT) F (parts, NONE) F (time, INT) F (run, TEXT) F (account, ACCOUNT) \
  F (lacks_vote, INT)
#define OPTION_FIELDS(F) \
  F (seed, INT) F (effort, INT) F (timeout, INT) F (keeps_runs, INT) F (isolates, INT) F (folder, TEXT) \
  F (checks, INT) F (stops_at_loss, INT) F (secrets, NONE)

/* A member that is missing from a list makes the build fail here, so that no saved grade lacks it. */
#define ZERO(member, kind) 0,
#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wmissing-field-initializers"
G_GNUC_UNUSED static const ElectorCheckResult all_result_fields = { RESULT_FIELDS (ZERO) };
G_GNUC_UNUSED static const ElectorGraderOptions all_option_fields = {
  OPTION_FIELDS (ZERO) NULL, NULL /* progress */, 0 /* n_threads */
};
#pragma GCC diagnostic pop
G_STATIC_ASSERT (sizeof (ElectorGrade) == sizeof (GArray *) + sizeof (ElectorCheckResult *));

#define WRITE_TEXT(value) ((value) != NULL ? json_string (value) : json_null ())
#define WRITE_INT(value) json_integer ((json_int_t) (value))
#define WRITE_REAL(value) json_real (value)
#define WRITE_ACCOUNT(value) elector_account_to_json (value)
#define WRITE_NONE(value) json_null ()
#define WRITE(member, kind) json_object_set_new (object, #member, WRITE_##kind (self->member));

#define READ_TEXT(value) g_strdup (json_string_value (value))
#define READ_INT(value) json_integer_value (value)
#define READ_REAL(value) json_number_value (value)
#define READ_ACCOUNT(value) elector_account_new_from_json (value)
#define READ_NONE(value) NULL
#define READ(member, kind) self->member = READ_##kind (json_object_get (object, #member));

#define COUNT(member, kind) 1,
#define N_RESULT_FIELDS sizeof ((char[]) { RESULT_FIELDS (COUNT) })
/* clang-format on */

static json_t *
write_options (const ElectorGraderOptions *self)
{
  json_t *object = json_object ();

  OPTION_FIELDS (WRITE)
  return object;
}

/* A text that is not UTF-8 is left out, which read_grade() notices. */
static json_t *
write_result (const ElectorCheckResult *self)
{
  json_t *object = json_object ();

  RESULT_FIELDS (WRITE)
  return object;
}

static void
read_result (ElectorCheckResult *self, const json_t *object)
{
  RESULT_FIELDS (READ)
}

static ElectorGrade *
read_grade (const json_t *results)
{
  g_autoptr (ElectorGrade) grade = elector_grade_new ();

  for (gsize i = 0; i < json_array_size (results); i++)
    {
      const json_t *object = json_array_get (results, i);

      if (json_object_size (object) != N_RESULT_FIELDS)
        return NULL;
      if (json_integer_value (json_object_get (object, "number")) == 0 && grade->precondition == NULL)
        read_result (grade->precondition = g_new0 (ElectorCheckResult, 1), object);
      else
        read_result (elector_grade_add (grade, NULL, ELECTOR_FUZZ_UNDECIDED, NULL), object);
    }
  return grade->results->len > 0 ? g_steal_pointer (&grade) : NULL;
}

/* --- What a grade depends on --- */

/* Each text has its length before it, so that different lists of texts never run together into the same bytes. */
static void
add_text (GChecksum *sum, const char *text)
{
  gint64 length = text != NULL ? (gint64) strlen (text) : -1;

  g_checksum_update (sum, (const guchar *) &length, sizeof length);
  if (text != NULL)
    g_checksum_update (sum, (const guchar *) text, length);
}

/* A program is known by its path, size and time of modification. Takes the path, which may be NULL. */
static void
add_program (GChecksum *sum, char *path)
{
  GStatBuf status;

  add_text (sum, path);
  if (path != NULL && g_stat (path, &status) == 0)
    {
      const gint64 numbers[] = { status.st_size, status.st_mtime };

      g_checksum_update (sum, (const guchar *) numbers, sizeof numbers);
    }
  g_free (path);
}

static GChecksum *
sum_up_setup (const ElectorAssignment *assignment, const ElectorGraderOptions *options)
{
  GChecksum *sum = g_checksum_new (G_CHECKSUM_SHA256);
  g_autoptr (json_t) object = write_options (options);
  char *option_text = json_dumps (object, 0);
  const char *const texts[] = {
    ELECTOR_VERSION,     option_text,           assignment->id,          assignment->text,
    assignment->starter, assignment->reference, assignment->winner_name, assignment->winner_source,
  };

  for (gsize i = 0; i < G_N_ELEMENTS (texts); i++)
    add_text (sum, texts[i]);

  /* Reasons and hints are translated. */
  for (const char *const *language = g_get_language_names (); *language != NULL; language++)
    add_text (sum, *language);
  add_program (sum, g_strdup (elector_platform_get_program ()));
  add_program (sum, elector_child_find_python (NULL));
  free (option_text);
  return sum;
}

static gboolean
is_compiled (const ElectorStudent *student)
{
  const ElectorSource *main = student->files != NULL ? student->files->main : NULL;

  return main != NULL && (main->language == ELECTOR_LANGUAGE_JAVA || main->language == ELECTOR_LANGUAGE_GO);
}

/* A build also depends on the compiler, on the adapter, and on files like go.mod. */
static void
add_build (GChecksum *sum, const ElectorStudent *student)
{
  ElectorLanguage language = student->files->main->language;
  g_autofree char *adapter = elector_language_read_shipped (language, FALSE);
  g_autoptr (GPtrArray) files = g_ptr_array_new ();

  add_program (sum, elector_platform_find_program (language == ELECTOR_LANGUAGE_JAVA ? "javac" : "go"));
  add_text (sum, adapter);
  for (guint i = 0; i < student->roots->len; i++)
    elector_file_list (student->roots->pdata[i], files);
  for (guint i = 0; i < files->len; i++)
    {
      g_autofree char *path = elector_file_dup_path (files->pdata[i], NULL);
      g_autofree char *text = elector_file_dup_text (files->pdata[i], NULL);

      add_text (sum, path);
      add_text (sum, text);
    }
}

static char *
make_file_name (const GChecksum *setup, const ElectorStudent *student)
{
  g_autoptr (GChecksum) sum = g_checksum_copy (setup);

  add_text (sum, student->submission);
  add_text (sum, elector_lms_to_id (student->name.system));
  add_text (sum, student->files->main->path);
  for (guint i = 0; i < student->files->sources->len; i++)
    {
      const ElectorSource *source = student->files->sources->pdata[i];

      add_text (sum, source->path);
      add_text (sum, source->text);
    }
  if (is_compiled (student))
    add_build (sum, student);
  return g_strconcat (g_checksum_get_string (sum), ".grade", NULL);
}

/* --- The folder --- */

struct ElectorSavedGrades
{
  char *folder;
  GHashTable *paths; /* By student. A command has none, because what it runs is unknown. */

  GMutex mutex; /* Guards the rest: what the folder holds. */
  guint n_files;
  guint64 size;
};

typedef struct
{
  char *path;
  gint64 time;
  guint64 size;
} Entry;

static int
compare_ages (gconstpointer a, gconstpointer b)
{
  const Entry *one = a;
  const Entry *other = b;

  return (one->time < other->time) - (one->time > other->time);
}

static GArray *
list_entries (const char *folder)
{
  g_autoptr (GDir) names = g_dir_open (folder, 0, NULL);
  g_autoptr (GRegex) own_names = g_regex_new (OWN_NAMES, G_REGEX_RAW, 0, NULL);
  GArray *entries = g_array_new (FALSE, FALSE, sizeof (Entry));
  const char *name = NULL;

  while (names != NULL && (name = g_dir_read_name (names)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      GStatBuf status;

      if (g_regex_match (own_names, name, 0, NULL) && g_lstat (path, &status) == 0)
        g_array_append_vals (entries, &(Entry) { g_steal_pointer (&path), status.st_mtime, status.st_size }, 1);
    }
  g_array_sort (entries, compare_ages);
  return entries;
}

/* Keeps the grades of this class. Other classes keep their newest ones, up to half of each limit. */
static void
prune (ElectorSavedGrades *self)
{
  g_autoptr (GArray) entries = list_entries (self->folder);
  g_autoptr (GHashTable) own = g_hash_table_new (g_str_hash, g_str_equal);
  gint64 oldest = g_get_real_time () / G_USEC_PER_SEC - (gint64) ELECTOR_SAVED_GRADES_DAYS_MAX * SECONDS_PER_DAY;
  GHashTableIter iter;
  gpointer path = NULL;

  g_hash_table_iter_init (&iter, self->paths);
  while (g_hash_table_iter_next (&iter, NULL, &path))
    g_hash_table_add (own, path);
  for (guint i = 0; i < entries->len; i++)
    {
      Entry *entry = &g_array_index (entries, Entry, i);
      gboolean has_room = self->n_files < ELECTOR_SAVED_GRADES_FILES_MAX / 2
                          && self->size + entry->size <= ELECTOR_SAVED_GRADES_SIZE_MAX / 2;

      if (entry->time >= oldest && (has_room || g_hash_table_contains (own, entry->path)))
        {
          self->n_files++;
          self->size += entry->size;
        }
      else
        (void) g_remove (entry->path);
      g_free (entry->path);
    }
}

static gboolean
is_sandboxed (GPtrArray *students, const ElectorGraderOptions *options)
{
  for (guint i = 0; i < students->len && !options->isolates; i++)
    if (((const ElectorStudent *) students->pdata[i])->command != NULL || is_compiled (students->pdata[i]))
      return FALSE;
  return elector_platform_has_sandbox ();
}

ElectorSavedGrades *
elector_saved_grades_open (const ElectorAssignment *assignment, const ElectorGraderOptions *options,
                           GPtrArray *students)
{
  const char *chosen = g_getenv (FOLDER_VARIABLE);
  g_autoptr (GChecksum) setup = NULL;
  ElectorSavedGrades *self = NULL;

  if (assignment == NULL || students->len < 2 || (chosen != NULL ? *chosen == '\0' : !is_sandboxed (students, options)))
    return NULL;
  setup = sum_up_setup (assignment, options);
  self = g_new0 (ElectorSavedGrades, 1);
  self->folder =
      chosen != NULL ? g_strdup (chosen) : g_build_filename (g_get_user_cache_dir (), "elector", "grades", NULL);
  self->paths = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_mutex_init (&self->mutex);
  for (guint i = 0; i < students->len; i++)
    {
      ElectorStudent *student = students->pdata[i];
      g_autofree char *name = elector_student_get_file (student) != NULL ? make_file_name (setup, student) : NULL;

      if (name != NULL)
        g_hash_table_insert (self->paths, student, g_build_filename (self->folder, name, NULL));
    }
  prune (self);
  return self;
}

void
elector_saved_grades_free (ElectorSavedGrades *self)
{
  g_hash_table_unref (self->paths);
  g_mutex_clear (&self->mutex);
  g_free (self->folder);
  g_free (self);
}

/* A file is the checksum of its name and of the JSON, and then the JSON. So a damaged or renamed one is ignored. */
static char *
seal (const char *path, const char *json)
{
  g_autoptr (GChecksum) sum = g_checksum_new (G_CHECKSUM_SHA256);
  g_autofree char *name = g_path_get_basename (path);

  add_text (sum, name);
  add_text (sum, json);
  return g_strconcat (g_checksum_get_string (sum), "\n", json, NULL);
}

static gboolean
restore_student (ElectorStudent *student, const char *path)
{
  g_autofree char *text = NULL;
  g_autofree char *sealed = NULL;
  const char *json = g_file_get_contents (path, &text, NULL, NULL) ? strchr (text, '\n') : NULL;
  g_autoptr (json_t) object = NULL;

  sealed = json != NULL ? seal (path, json + 1) : NULL;
  if (sealed == NULL || !g_str_equal (sealed, text))
    return FALSE;
  object = json_loads (json, 0, NULL);
  student->grade = read_grade (json_object_get (object, "results"));
  if (student->grade != NULL)
    student->status = (ElectorHandInStatus) json_integer_value (json_object_get (object, "status"));
  return student->grade != NULL;
}

guint
elector_saved_grades_restore (ElectorSavedGrades *self)
{
  GHashTableIter iter;
  gpointer student = NULL;
  gpointer path = NULL;
  guint n_restored = 0;

  g_hash_table_iter_init (&iter, self->paths);
  while (g_hash_table_iter_next (&iter, &student, &path))
    n_restored += restore_student (student, path);
  return n_restored;
}

static gboolean
reserve (ElectorSavedGrades *self, gsize size)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->mutex);

  if (self->n_files >= ELECTOR_SAVED_GRADES_FILES_MAX || self->size + size > ELECTOR_SAVED_GRADES_SIZE_MAX)
    return FALSE;
  self->n_files++;
  self->size += size;
  return TRUE;
}

gboolean
elector_saved_grades_add (ElectorSavedGrades *self, const ElectorStudent *student)
{
  const char *path = g_hash_table_lookup (self->paths, student);
  g_autofree char *text = NULL;
  json_t *results = NULL;
  g_autoptr (json_t) object = NULL;
  char *json = NULL;

  /* A compiler that does not work says nothing about the hand-in. */
  if (path == NULL || student->status == ELECTOR_HAND_IN_NO_COMPILER)
    return FALSE;
  results = json_array ();
  for (guint i = 0; i < student->grade->results->len; i++)
    json_array_append_new (results, write_result (elector_grade_get_result (student->grade, i)));
  if (student->grade->precondition != NULL)
    json_array_append_new (results, write_result (student->grade->precondition));
  object = json_pack ("{s:i, s:o}", "status", (int) student->status, "results", results);
  json = json_dumps (object, JSON_COMPACT);
  text = seal (path, json);
  free (json);
  return reserve (self, strlen (text)) && g_mkdir_with_parents (self->folder, 0700) == 0
         && elector_platform_replace_file (path, text, FALSE);
}

void
elector_saved_grades_discard (ElectorSavedGrades *self)
{
  GHashTableIter iter;
  gpointer path = NULL;

  g_hash_table_iter_init (&iter, self->paths);
  while (g_hash_table_iter_next (&iter, NULL, &path))
    (void) g_remove (path);
}
