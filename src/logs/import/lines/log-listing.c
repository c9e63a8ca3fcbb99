/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/lines/log-listing.h"

#include <glib/gi18n-lib.h>

#define ATTRIBUTES "standard::name,standard::type,standard::size,id::file"

typedef struct
{
  ElectorLogJob *job;
  GArray *items;
  GHashTable *folders; /* ids of those that were visited, so that symbolic links cannot loop */
  gboolean has_unknown_size;
} Listing;

static void
clear_item (gpointer data)
{
  ElectorLogListItem *item = data;

  g_free (item->name);
  g_clear_object (&item->file);
}

static void
add_item (Listing *self, const char *name, GFile *file, GInputStream *stream, guint64 size)
{
  ElectorLogListItem item = { g_strdup (name), file != NULL ? g_object_ref (file) : NULL, stream, size };

  g_array_append_val (self->items, item);
  self->job->total_input += size;
  elector_log_job_check_size (self->job, name, self->job->total_input);
}

static int
compare_names (gconstpointer a, gconstpointer b)
{
  return strcmp (*(const char *const *) a, *(const char *const *) b);
}

/* Returns the sorted names in folder. Keeping only names bounds the memory for a huge folder. */
static GPtrArray *
list_children (Listing *self, const char *name, GFile *folder)
{
  GPtrArray *children = g_ptr_array_new_with_free_func (g_free);
  g_autoptr (GError) error = NULL;
  g_autoptr (GFileEnumerator) enumerator = g_file_enumerate_children (
      folder, G_FILE_ATTRIBUTE_STANDARD_NAME, G_FILE_QUERY_INFO_NONE, self->job->cancellable, &error);
  GFileInfo *info = NULL;

  while (enumerator != NULL && g_file_enumerator_iterate (enumerator, &info, NULL, self->job->cancellable, &error)
         && info != NULL && elector_log_job_count_file (self->job, name))
    g_ptr_array_add (children, g_strdup (g_file_info_get_name (info)));
  if (error != NULL && elector_log_job_is_running (self->job))
    elector_log_job_note_unreadable (self->job, name, error->message);
  g_ptr_array_sort (children, compare_names);
  return children;
}

static void
add_folder (Listing *self, const char *name, GFile *folder, GFileInfo *folder_info)
{
  const char *id = g_file_info_get_attribute_string (folder_info, G_FILE_ATTRIBUTE_ID_FILE);

  if (id != NULL && !g_hash_table_add (self->folders, g_strdup (id)))
    return;

  g_autoptr (GPtrArray) children = list_children (self, name, folder);

  for (guint i = 0; i < children->len && elector_log_job_is_running (self->job); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (GFile) child = g_file_get_child (folder, children->pdata[i]);
      g_autoptr (GFileInfo) info = g_file_query_info (child, ATTRIBUTES, G_FILE_QUERY_INFO_NONE, NULL, &error);
      g_autofree char *valid = g_utf8_make_valid (children->pdata[i], -1);
      g_autofree char *path = g_build_path ("/", name, valid, NULL);

      if (info == NULL)
        elector_log_job_note_unreadable (self->job, path, error->message);
      else if (g_file_info_get_file_type (info) == G_FILE_TYPE_DIRECTORY)
        add_folder (self, path, child, info);
      else if (g_file_info_get_file_type (info) == G_FILE_TYPE_REGULAR)
        add_item (self, path, child, NULL, (guint64) g_file_info_get_size (info));
      else if (g_file_info_get_file_type (info) == G_FILE_TYPE_SYMBOLIC_LINK)
        elector_log_job_note_unreadable (self->job, path, _ ("broken symbolic link"));
    }
}

static void
add_input (Listing *self, const ElectorLogInput *input)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GFileInfo) info = NULL;

  if (input->file != NULL)
    info = g_file_query_info (input->file, ATTRIBUTES, G_FILE_QUERY_INFO_NONE, self->job->cancellable, &error);

  GFileType type = info != NULL ? g_file_info_get_file_type (info) : G_FILE_TYPE_UNKNOWN;

  if (type == G_FILE_TYPE_SYMBOLIC_LINK || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND)
      || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NOT_DIRECTORY))
    g_set_error (&self->job->error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND, _ ("%s: no such file or folder"), input->name);
  else if (error != NULL)
    elector_log_job_note_unreadable (self->job, input->name, error->message);
  else if (type == G_FILE_TYPE_DIRECTORY)
    add_folder (self, input->name, input->file, info);
  else if (type == G_FILE_TYPE_REGULAR)
    add_item (self, input->name, input->file, NULL, (guint64) g_file_info_get_size (info));
  else
    {
      self->has_unknown_size = TRUE;
      add_item (self, input->name, input->file, input->stream, 0);
    }
}

/* Returns an array of ElectorLogListItem, and sets the job's total input size. */
GArray *
elector_log_list (ElectorLogJob *job, const ElectorLogInput *inputs, guint n_inputs)
{
  g_autoptr (GHashTable) folders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Listing self = { job, g_array_new (FALSE, FALSE, sizeof (ElectorLogListItem)), folders };

  g_array_set_clear_func (self.items, clear_item);
  /* Progress is unknown while the total is still growing. */
  job->progress_time = G_MAXINT64;
  for (guint i = 0; i < n_inputs && elector_log_job_count_file (job, inputs[i].name); i++)
    add_input (&self, &inputs[i]);
  job->progress_time = 0;
  if (self.has_unknown_size)
    job->total_input = 0;
  return self.items;
}
