/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/draft-folder.h"

#include "base/encoding.h"
#include "base/error.h"
#include "platform/platform.h"
#include "protocols/registry.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#define EXTENSION ".py"
#define ORIGINS ".origins"

char *
elector_draft_folder_get_default (void)
{
  return g_build_filename (g_get_user_data_dir (), "elector", "algorithms", NULL);
}

/* The folder that keeps the drafts that were removed from folder. */
char *
elector_draft_folder_get_removed (const char *folder)
{
  return g_build_filename (folder, ".removed", NULL);
}

/* "my-bully.py" and "2" make "my-bully-2.py". */
char *
elector_draft_name_add_suffix (const char *name, const char *suffix)
{
  gsize length = strlen (name) - (g_str_has_suffix (name, EXTENSION) ? strlen (EXTENSION) : 0);

  return g_strdup_printf ("%.*s-%s" EXTENSION, (int) length, name, suffix);
}

/* The file names of all drafts, in no particular order. */
GStrv
elector_draft_folder_list (const char *folder)
{
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  const char *name;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (name[0] != '.' && g_str_has_suffix (name, EXTENSION) && g_utf8_validate (name, -1, NULL))
      g_strv_builder_add (names, name);
  return g_strv_builder_end (names);
}

/* --- Writing --- */

static gboolean
fail (const char *folder, int code, GError **error)
{
  g_autofree char *shown = g_filename_display_name (folder);

  /* Translators: a folder, and the system's error message */
  g_set_error (error, G_IO_ERROR, g_io_error_from_errno (code), _ ("Cannot write to %s: %s"), shown, g_strerror (code));
  return FALSE;
}

/* Creates an empty file called name, or "name-2.py" and so on if that exists, and returns the name that it got. */
static char *
reserve (const char *folder, const char *name, GError **error)
{
  g_autofree char *valid = elector_platform_make_file_name (name);

  g_mkdir_with_parents (folder, 0700);
  for (guint i = 1;; i++)
    {
      g_autofree char *number = g_strdup_printf ("%u", i);
      g_autofree char *candidate = i == 1 ? g_strdup (valid) : elector_draft_name_add_suffix (valid, number);
      g_autofree char *path = g_build_filename (folder, candidate, NULL);

      if (elector_platform_create_file (path))
        return g_steal_pointer (&candidate);
      if (errno != EEXIST)
        {
          fail (folder, errno, error);
          return NULL;
        }
    }
}

/* Replaces the text of a draft atomically. With durable, it also waits for the disk. g_file_set_contents() always
 * does that, which is too slow for the time between two keys. */
gboolean
elector_draft_folder_write (const char *folder, const char *name, const char *text, gboolean durable, GError **error)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);

  g_mkdir_with_parents (folder, 0700);
  return elector_platform_replace_file (path, text, durable) || fail (folder, errno, error);
}

static void
delete_file (const char *folder, const char *name)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);

  g_unlink (path);
}

/* Adds a draft, and returns its name: the given one, or a numbered one if that is taken. */
char *
elector_draft_folder_add (const char *folder, const char *name, const char *text, GError **error)
{
  g_autofree char *reserved = reserve (folder, name, error);

  if (reserved == NULL)
    return NULL;
  if (elector_draft_folder_write (folder, reserved, text, FALSE, error))
    return g_steal_pointer (&reserved);
  delete_file (folder, reserved);
  return NULL;
}

/* Moves a draft to another folder, and returns its name there, like elector_draft_folder_add(). */
char *
elector_draft_folder_move (const char *folder, const char *name, const char *other_folder, const char *other_name,
                           GError **error)
{
  g_autofree char *reserved = reserve (other_folder, other_name, error), *from = NULL, *to = NULL;

  if (reserved == NULL)
    return NULL;
  from = g_build_filename (folder, name, NULL);
  to = g_build_filename (other_folder, reserved, NULL);
  if (g_rename (from, to) == 0)
    return g_steal_pointer (&reserved);
  fail (folder, errno, error);
  g_unlink (to);
  return NULL;
}

/* --- Origins --- */

static GKeyFile *
load_origins (const char *folder)
{
  g_autofree char *path = g_build_filename (folder, ORIGINS, NULL);
  GKeyFile *keys = g_key_file_new ();

  g_key_file_load_from_file (keys, path, G_KEY_FILE_NONE, NULL);
  return keys;
}

/* Notes that a draft started from the listing of protocol with these options; protocol may be NULL. The id of an
 * earlier draft of that name is dropped. The note is only a convenience, so a failure to write it is ignored. */
void
elector_draft_folder_set_origin (const char *folder, const char *name, const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (GKeyFile) keys = load_origins (folder);
  g_autofree char *group = g_uri_escape_string (name, NULL, FALSE), *data = NULL;
  const char *options[ELECTOR_MAX_RULES];
  gsize n_options = 0;

  if (!g_key_file_remove_group (keys, group, NULL) && protocol == NULL)
    return;
  if (protocol != NULL)
    {
      for (guint i = 0; i < protocol->n_rules; i++)
        if (rules >> i & 1)
          options[n_options++] = protocol->rules[i].id;
      g_key_file_set_string (keys, group, "algorithm", protocol->id);
      g_key_file_set_string_list (keys, group, "rules", options, n_options);
    }
  data = g_key_file_to_data (keys, NULL, NULL);
  elector_draft_folder_write (folder, ORIGINS, data, FALSE, NULL);
}

/* The registered algorithm that a draft started from, or NULL. */
const ElectorProtocol *
elector_draft_folder_get_origin (const char *folder, const char *name, guint32 *rules)
{
  g_autoptr (GKeyFile) keys = load_origins (folder);
  g_autofree char *group = g_uri_escape_string (name, NULL, FALSE);
  g_autofree char *id = g_key_file_get_string (keys, group, "algorithm", NULL);
  g_auto (GStrv) options = g_key_file_get_string_list (keys, group, "rules", NULL, NULL);
  const ElectorProtocol *protocol = id != NULL ? elector_registry_find_protocol (id) : NULL;

  *rules = 0;
  for (guint i = 0; protocol != NULL && options != NULL && options[i] != NULL; i++)
    {
      int rule = elector_protocol_find_rule (protocol, options[i]);

      if (rule >= 0)
        *rules |= 1u << rule;
    }
  return protocol;
}

/* Returns the id of a draft, which gets one if it has none yet; or NULL if that id cannot be stored. */
char *
elector_draft_folder_ensure_id (const char *folder, const char *name)
{
  g_autoptr (GKeyFile) keys = load_origins (folder);
  g_autofree char *group = g_uri_escape_string (name, NULL, FALSE);
  g_autofree char *id = g_key_file_get_string (keys, group, "id", NULL);
  g_autofree char *data = NULL;

  if (id != NULL)
    return g_steal_pointer (&id);
  id = g_uuid_string_random ();
  g_key_file_set_string (keys, group, "id", id);
  data = g_key_file_to_data (keys, NULL, NULL);
  return elector_draft_folder_write (folder, ORIGINS, data, FALSE, NULL) ? g_steal_pointer (&id) : NULL;
}

/* Returns the name of the draft that has an id, or NULL. */
char *
elector_draft_folder_find_id (const char *folder, const char *id)
{
  g_autoptr (GKeyFile) keys = load_origins (folder);
  g_auto (GStrv) groups = g_key_file_get_groups (keys, NULL);

  for (guint i = 0; groups[i] != NULL; i++)
    {
      g_autofree char *other = g_key_file_get_string (keys, groups[i], "id", NULL);

      if (g_strcmp0 (other, id) == 0)
        return g_uri_unescape_string (groups[i], "/");
    }
  return NULL;
}

/* --- Reading --- */

static char *
read_text (GFile *file, gsize size_max, gboolean obeys_coding_line, GError **error)
{
  g_autoptr (GFileInfo) info = g_file_query_info (file, "standard::type,standard::size", 0, NULL, error);
  g_autofree char *name = g_file_get_parse_name (file), *data = NULL;
  ElectorDecoding decoding = { .file_name = name, .is_python = obeys_coding_line };
  gsize length;

  if (info == NULL)
    return NULL;
  if (g_file_info_get_file_type (info) != G_FILE_TYPE_REGULAR)
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_NOT_REGULAR_FILE, _ ("%s: not a regular file"), name);
      return NULL;
    }
  if ((guint64) g_file_info_get_size (info) > size_max)
    {
      g_autofree char *limit = g_format_size (size_max);

      elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("%s: an algorithm can be at most %s long"), name, limit);
      return NULL;
    }
  if (!g_file_load_contents (file, NULL, &data, &length, NULL, error))
    return NULL;
  return elector_decode_text (&decoding, data, length, error);
}

/* Reads a Python file of the user's, in the encoding that it declares. The error names the file. */
char *
elector_draft_read_file (GFile *file, gsize size_max, GError **error)
{
  return read_text (file, size_max, TRUE, error);
}

/* Reads a copy in the draft folder. An autosave must not fail for a character that the coding line's encoding lacks, so
 * copies are always UTF-8. */
char *
elector_draft_read_copy (GFile *file, GError **error)
{
  return read_text (file, ELECTOR_DRAFT_SIZE_MAX, FALSE, error);
}
