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
  GPtrArray *secret_paths;    /* without links, except as the last name */
  GHashTable *identities;     /* of those paths, so that a hard link is hidden too */
  GHashTable *added;          /* the paths that are in the sandbox */
  GPtrArray *covers;          /* the empty folders that lie over parts of the mounts */
  char *mixed_folder;         /* the first one that the command uses, or NULL */
} View;

static void
view_clear (View *self)
{
  g_ptr_array_unref (self->originals);
  g_ptr_array_unref (self->secret_paths);
  g_hash_table_unref (self->identities);
  g_hash_table_unref (self->added);
  g_ptr_array_unref (self->covers);
  g_free (self->mixed_folder);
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

static gboolean
is_within_any (const char *path, GPtrArray *folders)
{
  for (guint i = 0; i < folders->len; i++)
    if (elector_path_is_within (path, folders->pdata[i]))
      return TRUE;
  return FALSE;
}

/* --- The system's folders --- */

/* Lays an empty folder over a folder of the mounts. */
static void
cover (View *self, const char *folder)
{
  if (contains (self->covers, folder))
    return;

  /* The covers below it can no longer be reached. */
  for (guint i = self->covers->len; i > 0; i--)
    if (elector_path_is_within (self->covers->pdata[i - 1], folder))
      g_ptr_array_remove_index (self->covers, i - 1);
  g_ptr_array_add (self->covers, g_strdup (folder));
  g_strv_builder_add_many (self->command, "--tmpfs", folder, NULL);
}

/* The shipped assignments are installed in /usr, and containers often keep a course in /usr/src. A secret file takes
 * its folder with it. A mount like /lib is a link into /usr, and so shows the same folder a second time. */
static void
mask_in_mounts (View *self, const char *secret)
{
  g_autofree char *folder = g_file_test (secret, G_FILE_TEST_IS_DIR) ? g_strdup (secret) : g_path_get_dirname (secret);

  for (guint i = 0; i < self->mounts->len; i++)
    {
      const char *mount = self->mounts->pdata[i];
      g_autofree char *real = elector_platform_resolve_path (mount);

      if (elector_path_is_within (folder, real))
        {
          g_autofree char *inner = g_strconcat (mount, folder + strlen (real), NULL);

          if (!is_within_any (inner, self->covers))
            cover (self, inner);
        }
      else if (g_str_equal (secret, real))
        g_strv_builder_add_many (self->command, "--ro-bind", "/dev/null", mount, NULL);
    }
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

  if (g_stat (real, &status) != 0)
    return;

  /* If the user gives the assignment as a link, the folder of that link holds the assignment too. */
  if (elector_platform_is_link (path))
    g_ptr_array_add (self->secret_paths, elector_platform_resolve_folder (path));
  if (contains (self->secret_paths, real))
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

static void
add_other_path (View *self, const char *path, const char *current_folder)
{
  gboolean is_in_course = is_below (path, current_folder) && !elector_path_is_shared (current_folder);

  /* Outside the current folder, a command may well name a part of the system, such as /usr/bin/node. */
  gboolean is_system = !is_in_course && is_within_any (path, self->mounts);

  if (!is_system && !g_str_equal (path, current_folder))
    add_secret (self, path, is_in_course);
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
  for (guint i = 0; i < other.paths->len; i++)
    if (own == NULL || !contains (own->paths, other.paths->pdata[i]))
      add_other_path (self, other.paths->pdata[i], folder);
  for (guint i = 0; i < other.modules->len; i++)
    {
      const char *path = other.modules->pdata[i];
      gboolean is_own = own != NULL && (contains (own->paths, path) || contains (own->modules, path));

      if (!is_own)
        add_other_path (self, path, folder);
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

/* /tmp is a secret only because of the builds in its subfolders, so that does not make it mixed. */
static gboolean
leads_to_secret (const View *self, const char *folder)
{
  for (guint i = 0; i < self->secret_paths->len; i++)
    if (is_below (self->secret_paths->pdata[i], folder))
      return TRUE;
  return contains (self->secret_paths, folder) && !elector_path_is_shared (folder);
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

/* Returns whether a folder that the command uses is mixed, and remembers the first such folder. */
static gboolean
withholds (View *self, const char *folder)
{
  if (!is_mixed (self, folder))
    return FALSE;
  if (self->mixed_folder == NULL)
    self->mixed_folder = g_strdup (folder);
  return TRUE;
}

/* A file may need its neighbors, so the command uses the folder of each file that it names. */
static void
note_folder_of (View *self, const char *path)
{
  g_autofree char *folder = g_file_test (path, G_FILE_TEST_IS_DIR) ? g_strdup (path) : g_path_get_dirname (path);

  withholds (self, folder);
}

/* The command also uses the folder of each link's target, such as a library beside the assignment. */
static void
note_links (View *self, const char *folder)
{
  g_autoptr (GDir) entries = g_dir_open (folder, 0, NULL);
  const char *name = NULL;

  while (entries != NULL && self->mixed_folder == NULL && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      g_autofree char *target = elector_platform_is_link (path) ? elector_platform_resolve_path (path) : NULL;

      if (target == NULL && g_file_test (path, G_FILE_TEST_IS_DIR))
        note_links (self, path);
      else if (target != NULL && !is_within_any (target, self->mounts))
        {
          g_autofree char *parent = g_path_get_dirname (target);

          withholds (self, parent);
        }
    }
}

static void
add_empty_folder (View *self, const char *folder)
{
  if (is_within_any (folder, self->mounts))
    cover (self, folder);
  else
    g_strv_builder_add_many (self->command, "--dir", folder, NULL);
}

static gboolean add_path (View *self, const char *path, const GStatBuf *status);

/* With only_plain_files, it leaves out subfolders, links and hidden files. */
static void
add_entries (View *self, const char *folder, gboolean only_plain_files)
{
  g_autoptr (GDir) entries = g_dir_open (folder, 0, NULL);
  const char *name = NULL;
  guint n_added = 0;

  while (entries != NULL && n_added < ENTRIES_MAX && (name = g_dir_read_name (entries)) != NULL)
    {
      g_autofree char *path = g_build_filename (folder, name, NULL);
      GStatBuf status;

      if (g_lstat (path, &status) != 0 || (only_plain_files && (*name == '.' || !S_ISREG (status.st_mode))))
        continue;
      n_added += add_path (self, path, &status);
    }
}

static void
add_folder (View *self, const char *folder)
{
  gboolean has_secrets = self->secret_paths->len > 0;

  if (withholds (self, folder))
    add_empty_folder (self, folder);
  else if (has_secrets && holds_secret (self, folder))
    {
      add_empty_folder (self, folder);
      add_entries (self, folder, FALSE);
    }
  else
    g_strv_builder_add_many (self->command, "--ro-bind-try", folder, folder, NULL);
}

/* Returns whether it has added anything. */
static gboolean
add_path (View *self, const char *path, const GStatBuf *status)
{
  g_autofree char *target = S_ISLNK (status->st_mode) ? g_file_read_link (path, NULL) : NULL;

  if (is_secret (self, path, status) || !g_hash_table_add (self->added, g_strdup (path)))
    return FALSE;
  if (S_ISDIR (status->st_mode))
    add_folder (self, path);
  else if (target != NULL)
    g_strv_builder_add_many (self->command, "--symlink", target, path, NULL);
  else if (S_ISREG (status->st_mode))
    g_strv_builder_add_many (self->command, "--ro-bind-try", path, path, NULL);
  return TRUE;
}

static void
add_named_path (View *self, const char *path)
{
  GStatBuf status;

  note_folder_of (self, path);
  if (g_lstat (path, &status) != 0)
    return;
  add_path (self, path, &status);
  if (S_ISDIR (status.st_mode) && self->secret_paths->len > 0)
    note_links (self, path);
}

/* A program in the mounts is visible already, unless a cover lies over it. */
static void
add_program (View *self, const char *program)
{
  note_folder_of (self, program);
  for (guint i = 0; i < self->covers->len && !g_hash_table_contains (self->added, program); i++)
    if (is_below (program, self->covers->pdata[i]))
      {
        withholds (self, self->covers->pdata[i]);
        add_named_path (self, program);
      }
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

  /* A command like "java Bully" finds its files without naming them. */
  gboolean uses_current_folder = files->names_file || !files->names_subfolder;

  if (is_within_any (files->folder, self->mounts) && is_mixed (self, files->folder) && !holds_program)
    cover (self, files->folder);

  /* A folder comes before its entries, so that it does not lie over them. */
  g_ptr_array_extend (paths, files->paths, NULL, NULL);
  g_ptr_array_sort (paths, compare_paths);
  for (guint i = 0; i < paths->len; i++)
    add_named_path (self, paths->pdata[i]);
  g_strv_builder_add_many (self->command, "--dir", files->folder, NULL);
  if (uses_current_folder && !withholds (self, files->folder))
    add_entries (self, files->folder, TRUE);
  add_program (self, program);
}

void
elector_sandbox_view_add (GStrvBuilder *command, GPtrArray *mounts, const char *program,
                          const ElectorCommandFiles *files, const ElectorSecrets *secrets, char **mixed_folder)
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
  if (mixed_folder != NULL)
    *mixed_folder = g_steal_pointer (&self.mixed_folder);
}
