/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/file-link.h"

#include "session/draft-folder.h"

/* A subfolder of the draft folder has the copies and their index. A file's id names its copy and its group. */
#define SUBFOLDER ".files"
#define INDEX "index.ini"

static char *
make_id (GFile *file)
{
  g_autofree char *uri = g_file_get_uri (file);

  return g_compute_checksum_for_string (G_CHECKSUM_SHA1, uri, -1);
}

static GKeyFile *
load_index (const char *folder)
{
  g_autofree char *path = g_build_filename (folder, SUBFOLDER, INDEX, NULL);
  GKeyFile *index = g_key_file_new ();

  g_key_file_load_from_file (index, path, G_KEY_FILE_NONE, NULL);
  return index;
}

static gboolean
write_file (const char *folder, const char *name, const char *text, gboolean durable, GError **error)
{
  g_autofree char *subfolder = g_build_filename (folder, SUBFOLDER, NULL);

  return elector_draft_folder_write (subfolder, name, text, durable, error);
}

/* Returns the group whose role this is, or NULL. */
static char *
find_role (GKeyFile *index, const char *role)
{
  g_auto (GStrv) ids = g_key_file_get_groups (index, NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autofree char *other = g_key_file_get_string (index, ids[i], "role", NULL);

      if (g_strcmp0 (other, role) == 0)
        return g_strdup (ids[i]);
    }
  return NULL;
}

void
elector_file_link_clear (ElectorFileLink *self)
{
  g_clear_pointer (&self->text, g_free);
  g_clear_pointer (&self->checksum, g_free);
  g_clear_pointer (&self->role, g_free);
}

gboolean
elector_file_link_read (ElectorFileLink *self, const char *folder, GFile *file)
{
  g_autoptr (GKeyFile) index = load_index (folder);
  g_autofree char *id = make_id (file);
  g_autofree char *name = g_strconcat (id, ".py", NULL);
  g_autoptr (GFile) copy = g_file_new_build_filename (folder, SUBFOLDER, name, NULL);

  self->text = elector_draft_read_copy (copy, NULL);
  self->checksum = g_key_file_get_string (index, id, "checksum", NULL);
  self->role = g_key_file_get_string (index, id, "role", NULL);
  return self->text != NULL;
}

gboolean
elector_file_link_was_saved (const ElectorFileLink *self, const char *text)
{
  g_autofree char *checksum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);

  return g_strcmp0 (checksum, self->checksum) == 0;
}

gboolean
elector_file_link_write (const char *folder, GFile *file, const char *text, const char *saved_text, const char *role,
                         gboolean durable, GError **error)
{
  g_autoptr (GKeyFile) index = load_index (folder);
  g_autofree char *before = g_key_file_to_data (index, NULL, NULL);
  g_autofree char *id = make_id (file);
  g_autofree char *name = g_strconcat (id, ".py", NULL);
  g_autofree char *uri = g_file_get_uri (file);
  g_autofree char *checksum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, saved_text, -1);
  g_autofree char *holder = role != NULL ? find_role (index, role) : NULL;
  g_autofree char *after = NULL;

  if (holder != NULL && !g_str_equal (holder, id))
    g_key_file_remove_key (index, holder, "role", NULL);
  g_key_file_set_string (index, id, "uri", uri);
  g_key_file_set_string (index, id, "checksum", checksum);
  if (role != NULL)
    g_key_file_set_string (index, id, "role", role);
  after = g_key_file_to_data (index, NULL, NULL);

  /* The copy comes first: an old copy with a new checksum would pass for unsaved changes. */
  return write_file (folder, name, text, durable, error)
         && (g_str_equal (before, after) || write_file (folder, INDEX, after, TRUE, error));
}

gboolean
elector_file_link_remove (const char *folder, GFile *file, GError **error)
{
  g_autoptr (GKeyFile) index = load_index (folder);
  g_autofree char *id = make_id (file);
  g_autofree char *name = g_strconcat (id, ".py", NULL);
  g_autofree char *base = g_file_get_basename (file);
  g_autofree char *subfolder = g_build_filename (folder, SUBFOLDER, NULL);
  g_autofree char *path = g_build_filename (subfolder, name, NULL);
  g_autofree char *removed = elector_draft_folder_get_removed (folder);
  g_autofree char *moved = NULL;
  g_autofree char *data = NULL;

  if (g_file_test (path, G_FILE_TEST_EXISTS))
    {
      moved = elector_draft_folder_move (subfolder, name, removed, base, error);
      if (moved == NULL)
        return FALSE;
    }
  if (!g_key_file_remove_group (index, id, NULL))
    return TRUE;
  data = g_key_file_to_data (index, NULL, NULL);
  return write_file (folder, INDEX, data, TRUE, error);
}

GStrv
elector_file_link_list (const char *folder)
{
  g_autoptr (GKeyFile) index = load_index (folder);
  g_auto (GStrv) ids = g_key_file_get_groups (index, NULL);
  g_autoptr (GStrvBuilder) uris = g_strv_builder_new ();

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autofree char *uri = g_key_file_get_string (index, ids[i], "uri", NULL);

      if (uri != NULL)
        g_strv_builder_add (uris, uri);
    }
  return g_strv_builder_end (uris);
}

char *
elector_file_link_find_role (const char *folder, const char *role)
{
  g_autoptr (GKeyFile) index = load_index (folder);
  g_autofree char *id = find_role (index, role);

  return id != NULL ? g_key_file_get_string (index, id, "uri", NULL) : NULL;
}
