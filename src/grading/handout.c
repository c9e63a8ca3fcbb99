/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "grading/handout.h"

#include "base/encoding.h"
#include "base/error.h"
#include "base/key-reader.h"
#include "platform/platform.h"

#include <errno.h>
#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <string.h>

/* A function that only hidden checks use is hidden with them. */
static gboolean
shows_winner (const ElectorAssignment *assignment)
{
  for (guint i = 0; i < assignment->checks->len; i++)
    {
      const ElectorCheck *check = elector_assignment_get_check (assignment, i);

      if (!check->is_hidden && check->winner_kind == ELECTOR_WINNER_CUSTOM)
        return TRUE;
    }
  return FALSE;
}

static void
remove_hidden_checks (const ElectorAssignment *assignment, GKeyFile *keys)
{
  for (guint i = 0; i < assignment->checks->len; i++)
    {
      const ElectorCheck *check = elector_assignment_get_check (assignment, i);
      g_autofree char *group = g_strdup_printf ("check %u", check->number);

      if (check->is_hidden)
        g_key_file_remove_group (keys, group, NULL);
      else
        g_key_file_remove_key (keys, group, "hidden", NULL);
    }
  g_key_file_remove_key (keys, "defaults", "hidden", NULL);
}

/* The text is rebuilt from the keys, because any comment could describe a hidden check. */
static char *
format_assignment (const ElectorAssignment *assignment, GError **error)
{
  ElectorKeyReader reader = { 0 };
  char *text = NULL;

  if (elector_key_reader_init (&reader, assignment->text, -1, assignment->path, error))
    {
      remove_hidden_checks (assignment, reader.keys);
      g_key_file_remove_key (reader.keys, "assignment", "reference", NULL);
      if (!shows_winner (assignment))
        g_key_file_remove_key (reader.keys, "assignment", "winner", NULL);
      g_key_file_set_boolean (reader.keys, "elector", "handout", TRUE);
      text = g_key_file_to_data (reader.keys, NULL, NULL);
    }
  elector_key_reader_clear (&reader);
  return text;
}

/* Whether a file exists and is not a students' copy, so that it may be a teacher's only version. */
static gboolean
is_original (const char *path)
{
  g_autoptr (ElectorAssignment) existing = elector_assignment_new_from_file (path, NULL);

  return existing != NULL ? !existing->is_handout : g_file_test (path, G_FILE_TEST_EXISTS);
}

static gboolean
check_content (const ElectorAssignment *assignment, GError **error)
{
  guint n_visible = 0;

  for (guint i = 0; i < assignment->checks->len; i++)
    n_visible += !elector_assignment_get_check (assignment, i)->is_hidden;
  if (n_visible == 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s: all checks are hidden; students need at least one"),
                           assignment->path);
  if (g_strcmp0 (assignment->reference, assignment->starter) == 0
      || (shows_winner (assignment) && g_strcmp0 (assignment->reference, assignment->winner_source) == 0))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s:%u: the reference solution is also a file that students get"), assignment->path,
                           assignment->reference_line);
  return TRUE;
}

static gboolean
check_folder (const ElectorAssignment *assignment, const char *folder, const char *path, GError **error)
{
  g_autofree char *reference = g_build_filename (folder, assignment->reference_name, NULL);

  if (is_original (path))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s exists and is not a students’ copy; choose another folder"), path);
  if (assignment->reference_name != NULL && g_file_test (reference, G_FILE_TEST_EXISTS))
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("%s has the name of the reference solution; choose another folder"), reference);
  if (g_mkdir_with_parents (folder, 0777) != 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, "%s: %s", folder, g_strerror (errno));
  return TRUE;
}

/* name may be NULL. */
static void
check_source (const char *folder, const char *name, const char *source, ElectorHandoutCheck check)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);

  if (name != NULL)
    check (path, source);
}

static gboolean
write_file (const char *path, const void *data, gsize size, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);

  return elector_platform_replace_contents (file, data, size, error);
}

/* name may be NULL. */
static gboolean
write_source (const char *folder, const char *name, const char *source, GError **error)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);
  g_autoptr (GBytes) bytes = NULL;

  if (name == NULL)
    return TRUE;
  bytes = elector_encode_python (source, name, error);
  return bytes != NULL && write_file (path, g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes), error);
}

char *
elector_handout_write (const ElectorAssignment *assignment, const char *folder, ElectorHandoutCheck check,
                       GError **error)
{
  g_autofree char *name = g_strconcat (assignment->id, ELECTOR_ASSIGNMENT_ENDING, NULL);
  g_autofree char *path = g_build_filename (folder, name, NULL);
  g_autofree char *text = format_assignment (assignment, error);
  const char *winner_name = shows_winner (assignment) ? assignment->winner_name : NULL;

  if (text == NULL || !check_content (assignment, error) || !check_folder (assignment, folder, path, error))
    return NULL;
  check_source (folder, assignment->starter_name, assignment->starter, check);
  check_source (folder, winner_name, assignment->winner_source, check);
  if (!write_source (folder, assignment->starter_name, assignment->starter, error)
      || !write_source (folder, winner_name, assignment->winner_source, error)
      || !write_file (path, text, strlen (text), error))
    return NULL;
  return g_steal_pointer (&path);
}
