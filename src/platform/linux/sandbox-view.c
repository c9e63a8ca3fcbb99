/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "platform/linux/sandbox-view.h"

#include <glib/gstdio.h>
#include <string.h>

/* For one folder. Each entry is a mount, and bubblewrap limits the number of its arguments. */
#define ENTRIES_MAX 500

typedef struct
{
  GStrvBuilder *command;
  GPtrArray *mounts;
  const char *const *endings; /* may be NULL */
  GPtrArray *originals;       /* of GBytes */
  GPtrArray *secret_paths;    /* without links */
  GHashTable *identities;     /* of those paths, so that a hard link is hidden too */
  GHashTable *added;          /* the paths that are in the sandbox */
  GPtrArray *covers;          /* the empty folders that lie over parts of the mounts */
} View;

static void
view_clear (View *self)
{
  g_ptr_array_unref (self->originals);
  g_ptr_array_unref (self->secret_paths);
  g_hash_table_unref (self->identities);
  g_hash_table_unref (self->added);
  g_ptr_array_unref (self->covers);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (View, view_clear)

static gboolean
is_below (const char *path, const char *folder)
{
  return !g_str_equal (path, folder) && elector_path_is_within (path, folder);
}

static gboolean
contains (GPtrArray *paths, const char *path)
{
  return g_ptr_array_find_with_equal_func (paths, path, g_str_equal, NULL);
}

/* --- The system's folders --- */

/* Lays an empty folder over a folder of the mounts. */
static void
cover (View *self, const char *folder)
{
  /* The covers below it can no longer be reached. */
  for (guint i = self->covers->len; i > 0; i--)
    if (elector_path_is_within (self->covers->pdata[i - 1], folder))
      g_ptr_array_remove_index (self->covers, i - 1);
  g_ptr_array_add (self->covers, g_strdup (folder));
  g_strv_builder_add_many (self->command, "--tmpfs", folder, NULL);
}

/* The shipped assignments are installed in /usr, and containers often keep a course in /usr/src. A mount like /lib is a
 * link into /usr, and so shows the same file a second time. */
static void
mask_in_mounts (View *self, const char *secret)
{
  for (guint i = 0; i < self->mounts->len; i++)
    {
      g_autofree char *real = elector_platform_resolve_path (self->mounts->pdata[i]);
      g_autofree char *inner = NULL;

      if (!elector_path_is_within (secret, real))
        continue;
      inner = g_strconcat (self->mounts->pdata[i], secret + strlen (real), NULL);
      if (g_file_test (secret, G_FILE_TEST_IS_DIR))
        cover (self, inner);
      else
        g_strv_builder_add_many (self->command, "--ro-bind", "/dev/null", inner, NULL);
    }
}

static gboolean
is_in_mounts (const View *self, const char *path)
{
  for (guint i = 0; i < self->mounts->len; i++)
    if (is_below (path, self->mounts->pdata[i]))
      return TRUE;
  return FALSE;
}

/* --- What is secret --- */

static char *
identify (const GStatBuf *status)
{
  return g_strdup_printf ("%" G_GUINT64_FORMAT ":%" G_GUINT64_FORMAT, (guint64) status->st_dev,
                          (guint64) status->st_ino);
}

static void
add_secret (View *self, const char *path, gboolean masks_mounts)
{
  g_autofree char *real = elector_platform_resolve_path (path);
  GStatBuf status;

  if (g_stat (real, &status) != 0 || contains (self->secret_paths, real))
    return;
  if (masks_mounts)
    mask_in_mounts (self, real);
  g_hash_table_add (self->identities, identify (&status));
  g_ptr_array_add (self->secret_paths, g_steal_pointer (&real));
}

static void
add_original (View *self, const char *path)
{
  char *data = NULL;
  gsize length = 0;

  add_secret (self, path, TRUE);
  if (g_file_get_contents (path, &data, &length, NULL))
    g_ptr_array_add (self->originals, g_bytes_new_take (data, length));
}

/* What both commands name is no secret: it is the same submission, or a library or a folder that they share. */
static void
add_other_command (View *self, const char *command, const char *folder, const ElectorCommandFiles *own)
{
  g_auto (GStrv) argv = elector_platform_split_command (command);
  g_auto (ElectorCommandFiles) other = { 0 };
  g_autofree char *program = NULL;

  if (argv == NULL)
    return;
  elector_command_files_init (&other, folder, (const char *const *) argv);
  program = g_canonicalize_filename (argv[0], folder);
  if (strchr (argv[0], '/') != NULL)
    elector_command_files_add (&other, program);
  g_ptr_array_extend_and_steal (other.paths, g_steal_pointer (&other.modules));
  for (guint i = 0; i < other.paths->len; i++)
    {
      const char *path = other.paths->pdata[i];
      gboolean is_own = own != NULL && (contains (own->paths, path) || contains (own->modules, path));

      /* Outside the current folder, a command may well name a part of the system, such as /usr/bin/node. */
      gboolean masks_mounts = is_below (path, folder) && !elector_path_is_shared (folder);

      if (!is_own && !g_str_equal (path, folder))
        add_secret (self, path, masks_mounts);
    }
}

static void
add_secrets (View *self, const ElectorSecrets *secrets, const ElectorCommandFiles *own)
{
  g_autofree char *folder = elector_platform_resolve_path (".");

  self->endings = secrets->endings;
  for (guint i = 0; secrets->originals[i] != NULL; i++)
    add_original (self, secrets->originals[i]);
  for (guint i = 0; secrets->paths[i] != NULL; i++)
    add_secret (self, secrets->paths[i], TRUE);
  for (guint i = 0; secrets->commands[i] != NULL; i++)
    add_other_command (self, secrets->commands[i], folder, own);
}

static gboolean
is_copy (const char *path, const GStatBuf *status, GBytes *original)
{
  gsize size = g_bytes_get_size (original);
  g_autofree char *data = NULL;
  gsize length = 0;

  if (size == 0 || (gsize) status->st_size != size || !g_file_get_contents (path, &data, &length, NULL))
    return FALSE;
  return length == size && memcmp (data, g_bytes_get_data (original, NULL), size) == 0;
}

static gboolean
is_copy_of_original (const View *self, const char *path, const GStatBuf *status)
{
  for (guint i = 0; S_ISREG (status->st_mode) && i < self->originals->len; i++)
    if (is_copy (path, status, self->originals->pdata[i]))
      return TRUE;
  return FALSE;
}

static gboolean
is_secret (const View *self, const char *path, const GStatBuf *status)
{
  g_autofree char *identity = identify (status);

  if (g_hash_table_contains (self->identities, identity))
    return TRUE;
  if (!S_ISREG (status->st_mode))
    return FALSE;
  for (guint i = 0; self->endings != NULL && self->endings[i] != NULL; i++)
    if (g_str_has_suffix (path, self->endings[i]))
      return TRUE;
  return is_copy_of_original (self, path, status);
}

static gboolean
leads_to_secret (const View *self, const char *folder)
{
  for (guint i = 0; i < self->secret_paths->len; i++)
    if (is_below (self->secret_paths->pdata[i], folder))
      return TRUE;
  return FALSE;
}

static gboolean
is_mixed (const View *self, const char *folder)
{
  g_autoptr (GDir) entries = NULL;
  const char *name = NULL;

  if (leads_to_secret (self, folder))
    return TRUE;
  if (self->originals->len > 0)
    entries = g_dir_open (folder, 0, NULL);
  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      GStatBuf status;

      if (g_lstat (path, &status) == 0 && is_copy_of_original (self, path, &status))
        return TRUE;
    }
  return FALSE;
}

/* Editors keep earlier versions of a file beside it, as "solution.py~", "solution.py.bak" or "#solution.py#". */
static gboolean
is_backup_of_secret (const View *self, const char *path)
{
  const char *name = strrchr (path, '/') + 1;
  g_autofree char *plain = g_strdup_printf ("%.*s%s", (int) (name - path), path, name + (*name == '#'));

  for (guint i = 0; i < self->secret_paths->len; i++)
    {
      const char *secret = self->secret_paths->pdata[i];

      if (g_str_has_prefix (plain, secret) && strchr ("~#.", plain[strlen (secret)]) != NULL)
        return TRUE;
    }
  return FALSE;
}

static gboolean
holds_secret (const View *self, const char *folder)
{
  g_autoptr (GDir) entries = g_dir_open (folder, 0, NULL);
  const char *name = NULL;

  while (entries != NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      GStatBuf status;

      if (g_lstat (path, &status) != 0)
        continue;
      if (is_secret (self, path, &status) || (S_ISDIR (status.st_mode) && holds_secret (self, path)))
        return TRUE;
    }
  return FALSE;
}

/* --- The user's folders --- */

/* In a mixed folder, hidden entries and Python's cache may have other versions of a secret: think of ".git". */
static gboolean
is_safe_in_mixed_folder (const View *self, const char *path, const GStatBuf *status)
{
  const char *name = strrchr (path, '/') + 1;

  if (*name == '.' || g_str_equal (name, "__pycache__"))
    return FALSE;
  if (S_ISREG (status->st_mode))
    return elector_platform_is_code (path) && !is_backup_of_secret (self, path);
  return !leads_to_secret (self, path);
}

static gboolean add_path (View *self, const char *path, const GStatBuf *status);

/* With only_plain_files, it leaves out subfolders, links and hidden files. */
static void
add_entries (View *self, const char *folder, gboolean only_plain_files)
{
  g_autoptr (GDir) entries = g_dir_open (folder, 0, NULL);
  gboolean is_mixed_folder = is_mixed (self, folder);
  const char *name = NULL;
  guint n_added = 0;

  while (entries != NULL && n_added < ENTRIES_MAX && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      GStatBuf status;

      if (g_lstat (path, &status) != 0 || (only_plain_files && (*name == '.' || !S_ISREG (status.st_mode))))
        continue;
      if (!is_mixed_folder || is_safe_in_mixed_folder (self, path, &status))
        n_added += add_path (self, path, &status);
    }
}

/* Returns whether it has added anything. */
static gboolean
add_path (View *self, const char *path, const GStatBuf *status)
{
  gboolean is_folder = S_ISDIR (status->st_mode);
  gboolean has_secrets = self->secret_paths->len > 0;
  g_autofree char *target = S_ISLNK (status->st_mode) ? g_file_read_link (path, NULL) : NULL;

  if (is_secret (self, path, status) || !g_hash_table_add (self->added, g_strdup (path)))
    return FALSE;
  if (is_folder && has_secrets && (leads_to_secret (self, path) || holds_secret (self, path)))
    {
      if (is_in_mounts (self, path) || contains (self->mounts, path))
        cover (self, path);
      else
        g_strv_builder_add_many (self->command, "--dir", path, NULL);
      add_entries (self, path, FALSE);
    }
  else if (target != NULL)
    g_strv_builder_add_many (self->command, "--symlink", target, path, NULL);
  else if (is_folder || S_ISREG (status->st_mode))
    g_strv_builder_add_many (self->command, "--ro-bind-try", path, path, NULL);
  return TRUE;
}

static int
compare_paths (gconstpointer one, gconstpointer other)
{
  return strcmp (*(const char *const *) one, *(const char *const *) other);
}

static void
add_files (View *self, const ElectorCommandFiles *files, const char *program)
{
  g_autoptr (GPtrArray) paths = g_ptr_array_new ();
  gboolean holds_program = elector_path_is_within (program, files->folder) && !contains (files->paths, program);

  if (is_in_mounts (self, files->folder) && is_mixed (self, files->folder) && !holds_program)
    cover (self, files->folder);

  /* A folder comes before its entries, so that it does not lie over them. */
  g_ptr_array_extend (paths, files->paths, NULL, NULL);
  g_ptr_array_sort (paths, compare_paths);
  for (guint i = 0; i < paths->len; i++)
    {
      GStatBuf status;

      if (g_lstat (paths->pdata[i], &status) == 0)
        add_path (self, paths->pdata[i], &status);
    }
  g_strv_builder_add_many (self->command, "--dir", files->folder, NULL);

  /* A command like "java Bully" finds its files without naming them. */
  if (files->names_file || !files->names_subfolder)
    add_entries (self, files->folder, TRUE);
}

void
elector_sandbox_view_add (GStrvBuilder *command, GPtrArray *mounts, const char *program,
                          const ElectorCommandFiles *files, const ElectorSecrets *secrets)
{
  g_auto (View) self = {
    .command = command,
    .mounts = mounts,
    .originals = g_ptr_array_new_with_free_func ((GDestroyNotify) g_bytes_unref),
    .secret_paths = g_ptr_array_new_with_free_func (g_free),
    .identities = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    .added = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL),
    .covers = g_ptr_array_new_with_free_func (g_free),
  };

  if (secrets != NULL)
    add_secrets (&self, secrets, files);
  if (files != NULL)
    add_files (&self, files, program);

  /* Files in a writable cover would take memory that no process is charged for. */
  for (guint i = 0; i < self.covers->len; i++)
    g_strv_builder_add_many (command, "--remount-ro", self.covers->pdata[i], NULL);
}
