/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "cli/cli-backup.h"

#include "base/escape.h"
#include "cli/cli-terminal.h"
#include "platform/platform.h"

#include <errno.h>
#include <glib/gi18n.h>
#include <glib/gstdio.h>
#include <string.h>

#define COPIES_SIZE_MAX ((goffset) 100 * 1000 * 1000)

/* In characters. With the prefix of a copy, they fit into a name of 255 bytes. */
#define NAME_LENGTH_MAX 56

/* A subfolder of the state folder. */
typedef struct
{
  const char *name;
  guint n_files_max;
  goffset size_max;
  GHashTable *own_names; /* of the files that this command has put there; NULL if there are none */
} Store;

static GMutex mutex;
static Store copies = { "replaced", 200, COPIES_SIZE_MAX, NULL };
static Store fingerprints = { "written", 5000, G_MAXOFFSET, NULL };
static goffset copied_size;
static gboolean makes_copies;

/* --- The state folder --- */

static char *
get_folder (const Store *store)
{
  return g_build_filename (g_get_user_state_dir (), "elector", store->name, NULL);
}

/* Creates the folder if necessary, and returns whether it is writable. */
static gboolean
prepare (const Store *store)
{
  g_autofree char *folder = get_folder (store);

  return g_mkdir_with_parents (folder, 0700) == 0 && elector_platform_can_write (folder);
}

static void
add_own_file (Store *store, const char *path)
{
  if (store->own_names == NULL)
    store->own_names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_hash_table_add (store->own_names, g_path_get_basename (path));
}

static guint64
get_modification_time (GFileInfo *info)
{
  return g_file_info_get_attribute_uint64 (info, G_FILE_ATTRIBUTE_TIME_MODIFIED) * G_USEC_PER_SEC
         + g_file_info_get_attribute_uint32 (info, G_FILE_ATTRIBUTE_TIME_MODIFIED_USEC);
}

static int
compare_oldest_first (gconstpointer a, gconstpointer b)
{
  guint64 first = get_modification_time (*(GFileInfo *const *) a);
  guint64 second = get_modification_time (*(GFileInfo *const *) b);

  return (first > second) - (first < second);
}

/* Returns the GFileInfo of each file, the oldest first. */
static GPtrArray *
list_files (GFile *folder)
{
  g_autoptr (GFileEnumerator) children =
      g_file_enumerate_children (folder, "standard::name,standard::size,time::modified,time::modified-usec",
                                 G_FILE_QUERY_INFO_NOFOLLOW_SYMLINKS, NULL, NULL);
  GPtrArray *files = g_ptr_array_new_with_free_func (g_object_unref);
  GFileInfo *info = NULL;

  while (children != NULL && (info = g_file_enumerator_next_file (children, NULL, NULL)) != NULL)
    g_ptr_array_add (files, info);
  g_ptr_array_sort (files, compare_oldest_first);
  return files;
}

static void
prune (const Store *store)
{
  g_autofree char *path = get_folder (store);
  g_autoptr (GFile) folder = g_file_new_for_path (path);
  g_autoptr (GPtrArray) files = list_files (folder);
  guint n_files = files->len;
  goffset size = 0;

  for (guint i = 0; i < files->len; i++)
    size += g_file_info_get_size (files->pdata[i]);
  for (guint i = 0; i < files->len && (n_files > store->n_files_max || size > store->size_max); i++)
    {
      const char *name = g_file_info_get_name (files->pdata[i]);
      g_autoptr (GFile) file = g_file_get_child (folder, name);

      if (g_hash_table_contains (store->own_names, name))
        continue;
      /* This fails if another command has just deleted the file, which counts all the same. */
      (void) g_file_delete (file, NULL, NULL);
      n_files--;
      size -= g_file_info_get_size (files->pdata[i]);
    }
}

void
elector_cli_backup_prune (void)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&mutex);

  if (copies.own_names != NULL)
    prune (&copies);
  if (fingerprints.own_names != NULL)
    prune (&fingerprints);
}

/* --- Fingerprints --- */

/* "SIZE SHA-256". The size comes first, so that a file of another size need not be read. */
static char *
make_fingerprint (const void *data, gsize size)
{
  g_autofree char *hash = g_compute_checksum_for_data (G_CHECKSUM_SHA256, data, size);

  return g_strdup_printf ("%" G_GSIZE_FORMAT " %s", size, hash);
}

/* fingerprint may be NULL. size is that of the file. */
static gboolean
has_fingerprint (const char *path, goffset size, const char *fingerprint)
{
  g_autofree char *content = NULL;
  g_autofree char *actual = NULL;
  gsize length = 0;

  if (fingerprint == NULL || g_ascii_strtoll (fingerprint, NULL, 10) != size
      || !g_file_get_contents (path, &content, &length, NULL))
    return FALSE;
  actual = make_fingerprint (content, length);
  return g_str_equal (actual, fingerprint);
}

/* Returns the path that a file has once it is written, even through a link whose target does not exist yet. */
static char *
find_destination (const char *path)
{
  g_autofree char *absolute = elector_platform_resolve_folder (path);
  g_autofree char *folder = g_path_get_dirname (absolute);
  g_autofree char *link = g_file_test (absolute, G_FILE_TEST_EXISTS) ? NULL : g_file_read_link (absolute, NULL);
  g_autofree char *target = link != NULL ? g_canonicalize_filename (link, folder) : NULL;

  return target != NULL ? elector_platform_resolve_folder (target) : elector_platform_resolve_path (absolute);
}

/* A fingerprint belongs to one path, because a user who copies or renames an output means to keep it. */
static char *
locate_fingerprint (const char *path)
{
  g_autofree char *real = find_destination (path);
  g_autofree char *key = g_compute_checksum_for_string (G_CHECKSUM_SHA256, real, -1);
  g_autofree char *folder = get_folder (&fingerprints);

  return g_build_filename (folder, key, NULL);
}

/* A failure is not reported, because it only costs a needless copy later. */
static void
remember (const char *path, const char *fingerprint)
{
  g_autofree char *record = locate_fingerprint (path);

  if (prepare (&fingerprints) && elector_platform_replace_file (record, fingerprint, FALSE))
    add_own_file (&fingerprints, record);
}

static gboolean
is_unchanged_output (const char *path, goffset size)
{
  g_autofree char *record = locate_fingerprint (path);
  g_autofree char *fingerprint = NULL;

  return g_file_get_contents (record, &fingerprint, NULL, NULL) && has_fingerprint (path, size, fingerprint);
}

/* --- Copies --- */

/* Returns 0 unless path leads to a regular file. */
static goffset
get_size (const char *path)
{
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GFileInfo) info =
      g_file_query_info (file, "standard::type,standard::size", G_FILE_QUERY_INFO_NONE, NULL, NULL);

  if (info == NULL || g_file_info_get_file_type (info) != G_FILE_TYPE_REGULAR)
    return 0;
  return g_file_info_get_size (info);
}

/* fingerprint is that of the new content, or NULL if that is not known yet. */
static gboolean
needs_copy (const char *path, goffset size, const char *fingerprint)
{
  if (!makes_copies || size == 0)
    return FALSE;
  return !has_fingerprint (path, size, fingerprint) && !is_unchanged_output (path, size) && prepare (&copies);
}

/* All copies of one command must fit into the folder together, because none of them may be pruned. */
static gboolean
has_room (goffset size)
{
  return size <= COPIES_SIZE_MAX - copied_size;
}

static gboolean
refuse_size (const char *path, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *limit = g_format_size (COPIES_SIZE_MAX);

  g_set_error (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE,
               /* Translators: a file, and a size like "100.0 MB" */
               _ ("a copy of %s would exceed the limit of %s for replaced files; choose another name, or add --force "
                  "to replace it"),
               name, limit);
  return FALSE;
}

/* "20250131-120000-XXXXXX-notes.txt". A long name keeps its end, which has the extension. */
static char *
make_copy_template (const char *path)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *prefix = g_date_time_format (now, "%Y%m%d-%H%M%S-XXXXXX-");
  g_autofree char *name = g_filename_display_basename (path);
  glong excess = MAX (g_utf8_strlen (name, -1) - NAME_LENGTH_MAX, 0);
  g_autoptr (GString) ending = g_string_new (g_utf8_offset_to_pointer (name, excess));
  g_autofree char *folder = get_folder (&copies);

  /* g_mkstemp() fills in the last such pattern. */
  g_string_replace (ending, "XXXXXX", "xxxxxx", 0);
  return g_strconcat (folder, G_DIR_SEPARATOR_S, prefix, ending->str, NULL);
}

/* Returns the path of the copy, which only the user can read. */
static char *
write_copy (const char *path, GError **error)
{
  g_autofree char *copy = make_copy_template (path);
  g_autofree char *content = NULL;
  gsize length = 0;
  int fd = -1;

  if (!g_file_get_contents (path, &content, &length, error))
    return NULL;
  fd = g_mkstemp (copy);
  if (fd < 0)
    {
      g_set_error_literal (error, G_FILE_ERROR, g_file_error_from_errno (errno), g_strerror (errno));
      return NULL;
    }
  (void) g_close (fd, NULL);
  /* The copy must be on the disk before the original is replaced. */
  if (g_file_set_contents_full (copy, content, (gssize) length, G_FILE_SET_CONTENTS_DURABLE, 0600, error))
    return g_steal_pointer (&copy);
  (void) g_unlink (copy);
  return NULL;
}

static void
report_copy (const char *path, const char *copy)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *copy_name = g_filename_display_name (copy);
  /* Translators: two files */
  g_autofree char *text = g_strdup_printf (_ ("the previous content of %s is saved as %s"), name, copy_name);
  g_autofree char *line = elector_escape_terminal (text);

  elector_cli_show_status ("");
  g_printerr ("elector-cli: %s\n", line);
}

static gboolean
keep_copy (const char *path, goffset size, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);
  g_autoptr (GError) problem = NULL;
  g_autofree char *copy = NULL;

  if (!has_room (size))
    return refuse_size (path, error);
  copy = write_copy (path, &problem);
  if (copy == NULL)
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED,
                   /* Translators: a file, and what went wrong */
                   _ ("no copy of %s could be saved (%s); choose another name, or add --force to replace it"), name,
                   problem->message);
      return FALSE;
    }
  copied_size += size;
  add_own_file (&copies, copy);
  report_copy (path, copy);
  return TRUE;
}

static gboolean
prepare_replacement (const char *path, const void *data, gsize size, GError **error)
{
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&mutex);
  g_autofree char *fingerprint = make_fingerprint (data, size);
  goffset old_size = get_size (path);

  if (needs_copy (path, old_size, fingerprint) && !keep_copy (path, old_size, error))
    return FALSE;
  remember (path, fingerprint);
  return TRUE;
}

void
elector_cli_backup_init (gboolean is_forced)
{
  makes_copies = !is_forced;
  elector_platform_watch_outputs (prepare_replacement);
}

gboolean
elector_cli_backup_check_size (const char *path, GError **error)
{
  goffset size = get_size (path);

  return has_room (size) || !needs_copy (path, size, NULL) || refuse_size (path, error);
}
