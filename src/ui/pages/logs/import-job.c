/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "import-job.h"

#include "logs/import/log-names.h"
#include "platform/platform.h"

#include <glib/gi18n.h>
#include <string.h>

struct _ElectorImportJob
{
  GObject parent_instance;

  GArray *inputs;      /* of ElectorLogInput, whose members it owns */
  char *text;          /* that was pasted, or NULL */
  GHashTable *choices; /* the name of a file -> whether the user wants it read */
  ElectorDiagnosis *diagnosis;
  GError *error;
};

G_DEFINE_FINAL_TYPE (ElectorImportJob, elector_import_job, G_TYPE_OBJECT)

static void
clear_input (gpointer data)
{
  ElectorLogInput *input = data;

  g_free ((char *) input->name);
  g_clear_object (&input->file);
  g_clear_object (&input->stream);
}

static void
elector_import_job_finalize (GObject *object)
{
  ElectorImportJob *self = ELECTOR_IMPORT_JOB (object);

  g_array_unref (self->inputs);
  g_free (self->text);
  g_hash_table_unref (self->choices);
  g_clear_object (&self->diagnosis);
  g_clear_error (&self->error);
  G_OBJECT_CLASS (elector_import_job_parent_class)->finalize (object);
}

static void
elector_import_job_class_init (ElectorImportJobClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_import_job_finalize;
}

static void
elector_import_job_init (ElectorImportJob *self)
{
  self->inputs = g_array_new (FALSE, FALSE, sizeof (ElectorLogInput));
  g_array_set_clear_func (self->inputs, clear_input);
  self->choices = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
}

/* Returns the innermost folder that contains all files, or NULL. */
static GFile *
find_common_folder (GFile *const *files, guint n_files)
{
  GFile *folder = g_file_get_parent (files[0]);

  for (guint i = 1; i < n_files; i++)
    while (folder != NULL && !g_file_has_prefix (files[i], folder))
      {
        g_autoptr (GFile) child = folder;

        folder = g_file_get_parent (child);
      }
  return folder;
}

/* The files are named relative to their common folder, which keeps quotes short and private paths out of a ticket. */
ElectorImportJob *
elector_import_job_new_for_files (GFile *const *files, guint n_files)
{
  ElectorImportJob *self = g_object_new (ELECTOR_TYPE_IMPORT_JOB, NULL);
  g_autoptr (GFile) folder = n_files > 0 ? find_common_folder (files, n_files) : NULL;

  for (guint i = 0; i < n_files; i++)
    {
      g_autofree char *path = folder != NULL ? g_file_get_relative_path (folder, files[i]) : NULL;
      ElectorLogInput input = {
        .name = elector_platform_use_slashes (path != NULL ? g_filename_display_name (path)
                                                           : g_file_get_parse_name (files[i])),
        .file = g_object_ref (files[i]),
      };

      g_array_append_val (self->inputs, input);
    }
  return self;
}

static void
set_text (ElectorImportJob *self, const char *text)
{
  ElectorLogInput input = { .name = g_strdup (elector_log_name_for_pasted_text ()) };

  self->text = g_strdup (text);
  input.stream = g_memory_input_stream_new_from_data (self->text, (gssize) strlen (text), NULL);
  g_array_append_val (self->inputs, input);
}

ElectorImportJob *
elector_import_job_new_for_text (const char *text)
{
  ElectorImportJob *self = g_object_new (ELECTOR_TYPE_IMPORT_JOB, NULL);

  set_text (self, text);
  return self;
}

/* Further files may have moved the common folder up, which puts the same folders before each earlier name. */
static void
copy_choices (ElectorImportJob *self, ElectorImportJob *earlier)
{
  const ElectorLogInput *before = &g_array_index (earlier->inputs, ElectorLogInput, 0);
  const char *name = g_array_index (self->inputs, ElectorLogInput, 0).name;
  gboolean has_moved = before->file != NULL && g_str_has_suffix (name, before->name);
  g_autofree char *folders = g_strndup (name, has_moved ? strlen (name) - strlen (before->name) : 0);
  GHashTableIter iter;
  gpointer file, is_used;

  g_hash_table_iter_init (&iter, earlier->choices);
  while (g_hash_table_iter_next (&iter, &file, &is_used))
    g_hash_table_insert (
        self->choices, g_strconcat (g_str_equal (file, elector_log_name_for_pasted_text ()) ? "" : folders, file, NULL),
        is_used);
}

/* Returns a job for the inputs of an earlier one and further files. */
ElectorImportJob *
elector_import_job_new_extended (ElectorImportJob *earlier, GFile *const *files, guint n_files)
{
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  ElectorImportJob *self;

  for (guint i = 0; i < earlier->inputs->len; i++)
    if (g_array_index (earlier->inputs, ElectorLogInput, i).file != NULL)
      g_ptr_array_add (all, g_array_index (earlier->inputs, ElectorLogInput, i).file);
  for (guint i = 0; i < n_files; i++)
    if (!g_ptr_array_find_with_equal_func (all, files[i], (GEqualFunc) g_file_equal, NULL))
      g_ptr_array_add (all, files[i]);
  self = elector_import_job_new_for_files ((GFile **) all->pdata, all->len);
  if (earlier->text != NULL)
    set_text (self, earlier->text);
  copy_choices (self, earlier);
  return self;
}

/* Returns a job like an earlier one that reads a file, or leaves it out. name is that in the earlier diagnosis. */
ElectorImportJob *
elector_import_job_new_with_choice (ElectorImportJob *earlier, const char *name, gboolean is_used)
{
  ElectorImportJob *self = elector_import_job_new_extended (earlier, NULL, 0);

  g_hash_table_insert (self->choices, g_strdup (name), GINT_TO_POINTER (is_used != FALSE));
  return self;
}

/* Returns patterns for the files that the user wants, or does not want. */
static char **
list_choices (ElectorImportJob *self, gboolean is_used)
{
  g_autoptr (GStrvBuilder) patterns = g_strv_builder_new ();
  GHashTableIter iter;
  gpointer name, choice;

  g_hash_table_iter_init (&iter, self->choices);
  while (g_hash_table_iter_next (&iter, &name, &choice))
    if (GPOINTER_TO_INT (choice) == is_used)
      {
        g_autofree char *pattern = g_strconcat ("./", name, NULL);

        g_strv_builder_add (patterns, pattern);
      }
  return g_strv_builder_end (patterns);
}

static void
note_progress (double fraction, gpointer job)
{
  elector_background_job_report (_ ("Reading logs…"), fraction, job);
}

/* An ElectorBackgroundFunc whose data is an ElectorImportJob, which runs once. */
void
elector_import_job_run (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  ElectorImportJob *self = data;
  g_auto (GStrv) excluded = list_choices (self, FALSE);
  g_auto (GStrv) included = list_choices (self, TRUE);
  const ElectorImportOptions options = {
    .excluded = (const char *const *) excluded,
    .included = (const char *const *) included,
    .progress = note_progress,
    .progress_data = job,
  };
  g_autoptr (ElectorLogSet) logs = elector_log_set_new (&g_array_index (self->inputs, ElectorLogInput, 0),
                                                        self->inputs->len, &options, cancellable, &self->error);

  elector_background_job_report (_ ("Finding causes and workarounds…"), -1, job);
  self->diagnosis = logs != NULL ? elector_diagnosis_new (logs, cancellable, &self->error) : NULL;
}

/* Returns the diagnosis of a job that has run, or NULL and its error. */
ElectorDiagnosis *
elector_import_job_take_result (ElectorImportJob *self, GError **error)
{
  if (self->error != NULL)
    g_propagate_error (error, g_steal_pointer (&self->error));
  return g_steal_pointer (&self->diagnosis);
}
