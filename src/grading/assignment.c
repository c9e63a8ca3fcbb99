/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/assignment.h"

#include "base/encoding.h"
#include "base/error.h"
#include "base/spelling.h"
#include "grading/check-file.h"
#include "platform/platform.h"
#include "run/elector-library.h"
#include "script/consent.h"
#include "script/script.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#define FOLDER "assignments"
#define CHECK_PREFIX "check "
#define VERSION 1

static const char default_starter[] = "class Node:\n    def start(self):\n        pass\n";

typedef struct
{
  ElectorKeyReader keys;
  ElectorCheck defaults;
  ElectorAssignment *assignment;
} Reader;

static void
clear_assignment (gpointer data)
{
  ElectorAssignment *self = data;

  g_free (self->id);
  g_free (self->path);
  g_free (self->text);
  g_free (self->starter_name);
  g_free (self->title);
  g_free (self->description);
  g_free (self->task);
  g_free (self->starter);
  g_free (self->reference);
  g_free (self->reference_name);
  g_clear_pointer (&self->winner, elector_winner_free);
  g_free (self->winner_name);
  g_free (self->winner_source);
  g_array_unref (self->checks);
}

ElectorAssignment *
elector_assignment_ref (ElectorAssignment *self)
{
  return g_atomic_rc_box_acquire (self);
}

void
elector_assignment_unref (ElectorAssignment *self)
{
  g_atomic_rc_box_release_full (self, clear_assignment);
}

/* Returns a copy of a value, or NULL if it is missing or empty. */
static char *
dup_text (const ElectorKeyReader *keys, const char *key)
{
  const char *text = elector_key_reader_get (keys, key);

  return text != NULL && *text != '\0' ? g_strdup (text) : NULL;
}

static gboolean
check_groups (ElectorKeyReader *keys, GError **error)
{
  static const char *const known[] = { "elector", "assignment", "defaults", NULL };
  g_auto (GStrv) groups = g_key_file_get_groups (keys->keys, NULL);

  if (!elector_key_reader_enter (keys, "assignment"))
    return elector_key_reader_complain (keys, NULL, error, _ ("not an assignment: the group [assignment] is missing"));
  for (guint i = 0; groups[i] != NULL; i++)
    if (!g_strv_contains (known, groups[i]) && !g_str_has_prefix (groups[i], CHECK_PREFIX))
      {
        elector_key_reader_enter (keys, groups[i]);
        return elector_key_reader_complain (keys, NULL, error,
                                            _ ("unknown group [%s]; an assignment has [elector], [assignment], "
                                               "[defaults], [check 1], [check 2] and so on"),
                                            groups[i]);
      }
  return TRUE;
}

static gboolean
read_header (Reader *self, GError **error)
{
  static const char *const known[] = { "version", "title", "description", "handout", NULL };
  guint64 version = 0;

  elector_key_reader_enter (&self->keys, "elector");
  if (!elector_key_reader_check_keys (&self->keys, known, error)
      || !elector_key_reader_get_number (&self->keys, "version", 0, G_MAXUINT32, &version, error)
      || !elector_key_reader_get_boolean (&self->keys, "handout", &self->assignment->is_handout, error))
    return FALSE;
  if (version != VERSION)
    return elector_key_reader_complain (&self->keys, "version", error,
                                        _ ("an assignment needs “version=%u” in [elector]"), VERSION);
  self->assignment->text = g_strdup (self->keys.text);
  self->assignment->title = dup_text (&self->keys, "title");
  self->assignment->description = dup_text (&self->keys, "description");
  if (self->assignment->title == NULL)
    self->assignment->title = g_utf8_make_valid (self->assignment->id, -1);
  return TRUE;
}

/* Reads the Python file that a key names. An assignment may come from anywhere, so it can name only its neighbors. */
static gboolean
read_source (const Reader *self, const char *key, char **source, GError **error)
{
  const char *name = elector_key_reader_get (&self->keys, key);
  g_autofree char *folder = g_path_get_dirname (self->assignment->path);
  g_autofree char *path = NULL;
  g_autofree char *data = NULL;
  gsize length = 0;
  ElectorDecoding decoding = { .file_name = name, .is_python = TRUE };
  GStatBuf status;

  if (name == NULL)
    return TRUE;
  if (elector_script_is_argument (name) && !g_str_has_suffix (name, ".py"))
    return elector_key_reader_complain (&self->keys, key, error,
                                        _ ("an assignment cannot start a command; name a Python file"));
  if (!g_str_has_suffix (name, ".py") || !elector_platform_is_file_name (name))
    return elector_key_reader_complain (&self->keys, key, error,
                                        _ ("“%s” must name a .py file in the same folder as the assignment"), key);
  path = g_build_filename (folder, name, NULL);
  if (!g_file_test (path, G_FILE_TEST_IS_REGULAR) || g_stat (path, &status) != 0)
    return elector_key_reader_complain (&self->keys, key, error, _ ("there is no file “%s” in the assignment’s folder"),
                                        name);
  if (status.st_size > ELECTOR_SCRIPT_SIZE_MAX)
    return elector_key_reader_complain (&self->keys, key, error, _ ("“%s” exceeds the limit of %u bytes"), name,
                                        ELECTOR_SCRIPT_SIZE_MAX);
  elector_platform_announce_input (path);
  if (!g_file_get_contents (path, &data, &length, error))
    return elector_key_reader_locate (&self->keys, key, error);
  *source = elector_decode_text (&decoding, data, length, error);
  return *source != NULL || elector_key_reader_locate (&self->keys, key, error);
}

static guint
find_line (const Reader *self, const char *key)
{
  g_autofree char *place = g_strconcat (self->keys.group, "\n", key, NULL);

  return GPOINTER_TO_UINT (g_hash_table_lookup (self->keys.lines, place));
}

static gboolean
read_winner (const Reader *self, GError **error)
{
  ElectorAssignment *assignment = self->assignment;
  g_autofree char *place = g_strdup_printf ("%s:%u", assignment->path, find_line (self, "winner"));

  if (!read_source (self, "winner", &assignment->winner_source, error))
    return FALSE;
  assignment->winner_name = dup_text (&self->keys, "winner");
  if (assignment->winner_source != NULL)
    assignment->winner = elector_winner_new (assignment->winner_name, assignment->winner_source, place);
  return TRUE;
}

static gboolean
read_knowledge (const Reader *self, GError **error)
{
  char *value = elector_key_reader_get (&self->keys, "knowledge");

  if (value == NULL)
    return TRUE;

  /* The values of this group are prose, so a comment is still there. */
  value[strcspn (value, "#")] = '\0';
  self->assignment->knows_only_neighbors =
      elector_spelling_is_same_name (value, "neighbors") || elector_spelling_is_same_name (value, "neighbours");
  return self->assignment->knows_only_neighbors || elector_spelling_is_same_name (value, "all")
         || elector_key_reader_complain (&self->keys, "knowledge", error, _ ("“knowledge” must be all or neighbors"));
}

static gboolean
read_task (Reader *self, GError **error)
{
  static const char *const known[] = { "task", "starter", "reference", "winner", "knowledge", NULL };
  ElectorAssignment *assignment = self->assignment;

  elector_key_reader_enter (&self->keys, "assignment");
  if (!elector_key_reader_check_keys (&self->keys, known, error)
      || !read_source (self, "starter", &assignment->starter, error)
      || !read_source (self, "reference", &assignment->reference, error) || !read_winner (self, error)
      || !read_knowledge (self, error))
    return FALSE;
  if (assignment->starter == NULL)
    assignment->starter = g_strdup (default_starter);
  assignment->starter_name = dup_text (&self->keys, "starter");
  assignment->reference_name = dup_text (&self->keys, "reference");
  assignment->reference_line = find_line (self, "reference");
  assignment->task = dup_text (&self->keys, "task");
  return assignment->task != NULL
         || elector_key_reader_complain (&self->keys, "task", error, _ ("an assignment needs a “task”"));
}

static gboolean
read_check (gpointer data, GError **error)
{
  Reader *self = data;
  GArray *checks = self->assignment->checks;
  guint previous = checks->len > 0 ? g_array_index (checks, ElectorCheck, checks->len - 1).number : 0;
  ElectorCheck *check = NULL;
  guint64 number = 0;

  if (!g_ascii_string_to_unsigned (self->keys.group + strlen (CHECK_PREFIX), 10, previous + 1, G_MAXUINT, &number,
                                   NULL))
    return elector_key_reader_complain (&self->keys, NULL, error, _ ("checks must have ascending numbers"));
  if (number > ELECTOR_ASSIGNMENT_CHECKS_MAX)
    return elector_key_reader_complain (&self->keys, NULL, error, _ ("an assignment has at most %u checks"),
                                        ELECTOR_ASSIGNMENT_CHECKS_MAX);
  g_array_set_size (checks, checks->len + 1);
  check = &g_array_index (checks, ElectorCheck, checks->len - 1);
  if (!elector_check_read (check, &self->defaults, &self->keys, error))
    return FALSE;
  check->number = (guint) number;
  for (guint i = 0; i + 1 < checks->len; i++)
    if (strcmp (g_array_index (checks, ElectorCheck, i).name, check->name) == 0)
      return elector_key_reader_complain (&self->keys, "name", error, _ ("[check %u] has the same name"),
                                          g_array_index (checks, ElectorCheck, i).number);
  return TRUE;
}

/* Only a students' copy may skip numbers. */
static gboolean
read_numbered_checks (Reader *self, GError **error)
{
  g_auto (GStrv) groups = g_key_file_get_groups (self->keys.keys, NULL);

  if (!self->assignment->is_handout)
    return elector_key_reader_read_numbered (&self->keys, CHECK_PREFIX, read_check, self, error);
  for (guint i = 0; groups[i] != NULL; i++)
    if (g_str_has_prefix (groups[i], CHECK_PREFIX) && elector_key_reader_enter (&self->keys, groups[i])
        && !read_check (self, error))
      return FALSE;
  return TRUE;
}

static gboolean
read_checks (Reader *self, GError **error)
{
  elector_key_reader_enter (&self->keys, "defaults");
  if (!elector_check_read_defaults (&self->defaults, &self->keys, error))
    return FALSE;
  self->defaults.knows_only_neighbors = self->assignment->knows_only_neighbors;
  self->defaults.winner = self->assignment->winner;
  if (!read_numbered_checks (self, error))
    return FALSE;
  elector_key_reader_enter (&self->keys, "assignment");
  return self->assignment->checks->len > 0
         || elector_key_reader_complain (&self->keys, NULL, error, _ ("an assignment needs a group [check 1]"));
}

ElectorAssignment *
elector_assignment_new_from_file (const char *path, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (ElectorAssignment) self = g_atomic_rc_box_new0 (ElectorAssignment);
  gsize length = 0;
  g_autofree char *data = elector_scenario_load_text (file, &length, error);
  Reader reader = { .assignment = self };
  gboolean is_valid = FALSE;

  self->path = g_strdup (path);
  self->id = g_path_get_basename (path);
  if (g_str_has_suffix (self->id, ELECTOR_ASSIGNMENT_ENDING) && self->id[0] != '.')
    *strrchr (self->id, '.') = '\0';
  self->checks = g_array_new (FALSE, TRUE, sizeof (ElectorCheck));
  g_array_set_clear_func (self->checks, (GDestroyNotify) elector_check_clear);
  is_valid = data != NULL && elector_key_reader_init (&reader.keys, data, (gssize) length, path, error)
             && check_groups (&reader.keys, error) && read_header (&reader, error) && read_task (&reader, error)
             && read_checks (&reader, error);
  elector_check_clear (&reader.defaults);
  elector_key_reader_clear (&reader.keys);
  return is_valid ? g_steal_pointer (&self) : NULL;
}

const ElectorCheck *
elector_assignment_find_check (const ElectorAssignment *self, guint number)
{
  for (guint i = 0; i < self->checks->len; i++)
    if (elector_assignment_get_check (self, i)->number == number)
      return elector_assignment_get_check (self, i);
  return NULL;
}

GStrv
elector_assignment_list (void)
{
  return elector_library_list_files (FOLDER, ELECTOR_ASSIGNMENT_ENDING);
}

static void
translate (char **text)
{
  char *translation = *text != NULL ? g_strdup (_ (*text)) : NULL;

  g_free (*text);
  *text = translation;
}

/* The names of checks are not translated here, because they identify the checks in JSON and CSV. */
ElectorAssignment *
elector_assignment_load (const char *id, GError **error)
{
  g_auto (GStrv) ids = elector_assignment_list ();
  g_autofree char *folder = elector_library_get_folder (FOLDER);
  g_autofree char *path = g_strconcat (folder, G_DIR_SEPARATOR_S, id, ELECTOR_ASSIGNMENT_ENDING, NULL);
  ElectorAssignment *self = NULL;

  if (!g_strv_contains ((const char *const *) ids, id))
    {
      elector_refuse (error, ELECTOR_ERROR_SYNTAX, _ ("there is no assignment “%s”"), id);
      return NULL;
    }
  self = elector_assignment_new_from_file (path, error);
  if (self == NULL)
    return NULL;
  self->is_shipped = TRUE;
  translate (&self->title);
  translate (&self->description);
  translate (&self->task);
  return self;
}

gboolean
elector_assignment_check_consent (const ElectorAssignment *self, GError **error)
{
  const char *const names[] = { self->starter_name, self->winner_name, self->reference_name };
  const char *const sources[] = { self->starter, self->winner_source, self->reference };
  g_autoptr (GString) code = g_string_new (NULL);

  for (gsize i = 0; i < G_N_ELEMENTS (sources); i++)
    if (names[i] != NULL && sources[i] != NULL)
      g_string_append_printf (code, "%s# %s\n\n%s\n", code->len > 0 ? "\n" : "", names[i], sources[i]);
  return self->is_shipped || code->len == 0 || elector_consent_check (self->path, code->str, error);
}
