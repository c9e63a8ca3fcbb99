/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-parts.h"

#include "import/elector-cluster-log.h"
#include "run/run-file.h"
#include "ui/widgets/helpers.h"
#include "compat.h"

#include <glib/gi18n.h>
#include <string.h>

#define RECENT_MAX 8

/* In milliseconds: up to then nobody asks what takes so long. */
#define PATIENCE 1000
#define SUFFIX ".elector"

static ElectorFiles *
get_files (gpointer window)
{
  return elector_window_get_files (ELECTOR_WINDOW (window));
}

/* --- Recent files --- */

static void
fill_recent (ElectorFiles *self)
{
  g_auto (GStrv) uris = g_settings_get_strv (elector_settings_get (), "recent-files");

  g_menu_remove_all (self->recent);
  for (guint i = 0; uris[i] != NULL; i++)
    {
      g_autoptr (GFile) file = g_file_new_for_uri (uris[i]);
      g_autofree char *name = g_file_get_basename (file);
      g_autoptr (GMenuItem) item = NULL;

      if (name == NULL || !g_utf8_validate (name, -1, NULL))
        continue;
      item = g_menu_item_new (name, NULL);
      g_menu_item_set_action_and_target (item, "win.open-recent", "s", uris[i]);
      g_menu_append_item (self->recent, item);
    }
}

/* Puts a file to the top of the list, or takes it off. */
static void
note_recent (ElectorFiles *self, GFile *file, gboolean exists)
{
  g_auto (GStrv) uris = g_settings_get_strv (elector_settings_get (), "recent-files");
  g_autoptr (GPtrArray) list = g_ptr_array_new ();
  g_autofree char *uri = g_file_get_uri (file);

  if (exists)
    g_ptr_array_add (list, uri);
  for (guint i = 0; uris[i] != NULL && list->len < RECENT_MAX; i++)
    if (strcmp (uris[i], uri) != 0)
      g_ptr_array_add (list, uris[i]);
  g_ptr_array_add (list, NULL);
  g_settings_set_strv (elector_settings_get (), "recent-files", (const char *const *) list->pdata);
  if (exists)
    gtk_recent_manager_add_item (gtk_recent_manager_get_default (), uri);
  fill_recent (self);
}

/* --- Opening --- */

/* Shows the run, the experiment or the lesson that a text is, or says what is wrong with it. file may be NULL; name is
 * what complaints call the text. */
static gboolean
open_data (ElectorFiles *self, const char *data, gssize length, const char *name, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = NULL;
  g_autoptr (ElectorExperiment) experiment = NULL;
  g_autoptr (ElectorLesson) lesson = NULL;

  if (elector_run_file_has_group (data, length, "experiment"))
    experiment = elector_experiment_new_from_data (data, length, name, &error);
  else if (elector_run_file_has_group (data, length, "lesson")
           || elector_run_file_has_group (data, length, "challenge"))
    lesson = elector_lesson_new_from_data (data, length, name, &error);
  else
    branches = elector_run_file_parse (data, length, name, &error);
  if (experiment != NULL)
    elector_window_show_experiment (self->window, experiment);
  else if (lesson != NULL)
    elector_window_show_lesson (self->window, lesson);
  else if (branches != NULL)
    elector_window_show_run (self->window, branches, file);
  else
    elector_window_complain (self->window, error);
  return error == NULL;
}

/* Shows what is in file, or says why that is impossible. */
static void
open_file (ElectorFiles *self, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_file_get_parse_name (file);
  gsize length;
  g_autofree char *data = elector_scenario_load_text (file, &length, &error);

  if (data == NULL)
    {
      if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
        note_recent (self, file, FALSE);
      elector_window_complain (self->window, error);
    }
  else if (open_data (self, data, (gssize) length, name, file))
    note_recent (self, file, TRUE);
}

/* --- Logs --- */

/* Our own files begin with one of these groups, perhaps after comments. */
static gboolean
is_log (GFile *file)
{
  static const char *const groups[] = { "[elector]", "[lesson]", "[challenge]", "[experiment]" };
  g_autoptr (GFileInputStream) stream = g_file_read (file, NULL, NULL);
  g_autofree char *name = g_file_get_basename (file);
  char start[4096 + 1];
  gsize length;

  if (stream == NULL || g_str_has_suffix (name, SUFFIX) || g_str_has_suffix (name, ".lesson")
      || !g_input_stream_read_all (G_INPUT_STREAM (stream), start, sizeof start - 1, &length, NULL, NULL))
    return FALSE;
  start[length] = '\0';
  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    if (strstr (start, groups[i]) != NULL)
      return FALSE;
  return TRUE;
}

static void
read_logs (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  GPtrArray *files = data;
  GError *error = NULL;
  ElectorClusterLog *log = elector_cluster_log_new ((GFile **) files->pdata, files->len, cancellable, &error);

  if (log != NULL)
    g_task_return_pointer (task, log, g_object_unref);
  else
    g_task_return_error (task, error);
}

static void
logs_read_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  ElectorFiles *self = get_files (source);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorClusterLog) log = g_task_propagate_pointer (G_TASK (result), &error);

  if (self->closed)
    return;
  g_clear_handle_id (&self->reading, g_source_remove);
  if (self->reads_logs != NULL)
    adw_toast_dismiss (self->reads_logs);
  if (log != NULL)
    elector_window_show_logs (self->window, ELECTOR_RECORDING (log));
  else
    elector_window_complain (self->window, error);
}

static void
still_reading_cb (gpointer data)
{
  ElectorFiles *self = data;

  self->reading = 0;
  g_set_weak_pointer (&self->reads_logs, elector_window_tell (self->window, _("Reading the logs…")));
}

static void
open_logs (ElectorFiles *self, GPtrArray *files)
{
  g_autoptr (GTask) task = g_task_new (self->window, NULL, logs_read_cb, NULL);

  g_task_set_task_data (task, g_ptr_array_ref (files), (GDestroyNotify) g_ptr_array_unref);
  g_clear_handle_id (&self->reading, g_source_remove);
  self->reading = g_timeout_add_once (PATIENCE, still_reading_cb, self);
  g_task_run_in_thread (task, read_logs);
}

/* Shows what is in files. Logs that are given together are one run; of all others the first is opened now. */
void
elector_files_open_all (ElectorFiles *self, GFile *const *files, guint n_files)
{
  g_autoptr (GPtrArray) logs = g_ptr_array_new_with_free_func (g_object_unref);
  gboolean opened = FALSE;

  for (guint i = 0; i < n_files; i++)
    if (is_log (files[i]))
      g_ptr_array_add (logs, g_object_ref (files[i]));
    else if (opened)
      g_queue_push_tail (&self->later, g_object_ref (files[i]));
    else
      {
        open_file (self, files[i]);
        opened = TRUE;
      }
  if (logs->len > 0)
    open_logs (self, logs);
}

/* Opens the next of those that were given together. Returns FALSE if there is none. */
gboolean
elector_files_open_next (ElectorFiles *self)
{
  g_autoptr (GFile) file = g_queue_pop_head (&self->later);

  if (file != NULL)
    elector_files_open_all (self, &file, 1);
  return file != NULL;
}

static void
open_chosen_cb (GFile *file, gpointer user_data)
{
  g_autoptr (GtkWidget) window = user_data;
  ElectorFiles *self = get_files (window);

  if (file != NULL && !self->closed)
    elector_files_open_all (self, &file, 1);
}

/* What files of ours are called. Owned. */
GtkFileFilter *
elector_files_make_filter (void)
{
  GtkFileFilter *filter = gtk_file_filter_new ();

  gtk_file_filter_set_name (filter, _("Elector scenarios, runs, experiments and lessons"));
  gtk_file_filter_add_pattern (filter, "*" SUFFIX);
  gtk_file_filter_add_pattern (filter, "*.lesson");
  return filter;
}

static void
open_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GtkFileFilter) filter = elector_files_make_filter ();

  elector_compat_choose_file (GTK_WINDOW (widget), FALSE, _("Open"), NULL, filter, open_chosen_cb,
                              g_object_ref (widget));
}

static void
open_recent_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GFile) file = g_file_new_for_uri (g_variant_get_string (parameter, NULL));

  open_file (get_files (widget), file);
}

/* --- Saving --- */

/* A run that was recorded is in its logs. Says so, and returns FALSE, when there is nothing to save. */
static gboolean
can_save (ElectorFiles *self)
{
  if (elector_document_is_simulated (self->document))
    return TRUE;
  elector_window_tell (self->window, _("This run is in its logs: keep those"));
  return FALSE;
}

static void
save (ElectorFiles *self, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_file_get_basename (file), *text = NULL;

  if (!elector_document_save (self->document, file, &error))
    {
      elector_window_complain (self->window, error);
      return;
    }
  note_recent (self, file, TRUE);
  elector_window_complain (self->window, NULL);
  /* Translators: a file's name */
  text = g_strdup_printf (_("Saved as “%s”"), name);
  elector_window_tell (self->window, text);
}

/* A name without an ending gets ours: only then the file can be found again, and opened by a click. Owned. */
GFile *
elector_files_complete_name (GFile *file)
{
  g_autofree char *name = g_file_get_basename (file), *complete = g_strconcat (name, SUFFIX, NULL);
  g_autoptr (GFile) parent = g_file_get_parent (file);

  if (strchr (name, '.') != NULL || parent == NULL)
    return g_object_ref (file);
  return g_file_get_child (parent, complete);
}

static void
save_chosen_cb (GFile *file, gpointer user_data)
{
  g_autoptr (GtkWidget) window = user_data;
  ElectorFiles *self = get_files (window);

  if (file != NULL && !self->closed)
    {
      g_autoptr (GFile) complete = elector_files_complete_name (file);

      save (self, complete);
    }
}

static void
save_as_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = get_files (widget);
  GFile *file = elector_document_get_file (self->document);
  g_autofree char *suggested = file != NULL ? g_file_get_basename (file) : g_strdup (_("Run.elector"));
  g_autoptr (GtkFileFilter) filter = elector_files_make_filter ();

  if (can_save (self))
    elector_compat_choose_file (GTK_WINDOW (widget), TRUE, _("Save Run"), suggested, filter, save_chosen_cb,
                              g_object_ref (widget));
}

static void
save_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = get_files (widget);
  GFile *file = elector_document_get_file (self->document);

  if (file != NULL)
    save (self, file);
  else
    save_as_action (widget, name, parameter);
}

/* --- As text --- */

static void
copy_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = get_files (widget);
  g_autofree char *text = NULL;

  if (!can_save (self))
    return;
  text = elector_document_format (self->document);
  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  elector_window_tell (self->window, _("The run has been copied as text"));
}

static void
open_text (ElectorFiles *self, const char *text)
{
  g_autoptr (GError) error = NULL;

  if (strlen (text) <= ELECTOR_FILE_SIZE_MAX)
    {
      /* Translators: what a text is called that has no file, in front of the line where something is wrong */
      open_data (self, text, -1, _("pasted text"), NULL);
      return;
    }
  g_set_error (&error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _("The text is too long for a run"));
  elector_window_complain (self->window, error);
}

static void
pasted_cb (GObject *object, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GtkWidget) window = user_data;
  g_autoptr (GError) error = NULL;
  g_autofree char *text = gdk_clipboard_read_text_finish (GDK_CLIPBOARD (object), result, &error);
  ElectorFiles *self = get_files (window);

  if (self->closed)
    return;
  if (text != NULL)
    open_text (self, text);
  else
    elector_window_tell (self->window, _("There is no text to paste"));
}

static void
paste_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (widget), NULL, pasted_cb, g_object_ref (widget));
}

static gboolean
drop_cb (GtkDropTarget *target, const GValue *value, double x, double y, gpointer user_data)
{
  ElectorFiles *self = user_data;
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  const GSList *files;

  if (G_VALUE_HOLDS (value, G_TYPE_STRING))
    {
      open_text (self, g_value_get_string (value));
      return TRUE;
    }
  for (files = g_value_get_boxed (value); files != NULL; files = files->next)
    g_ptr_array_add (all, files->data);
  elector_files_open_all (self, (GFile **) all->pdata, all->len);
  return all->len > 0;
}

static void
accept_drops (ElectorFiles *self)
{
  GtkDropTarget *target = gtk_drop_target_new (G_TYPE_INVALID, GDK_ACTION_COPY);
  GType types[] = { GDK_TYPE_FILE_LIST, G_TYPE_STRING };

  gtk_drop_target_set_gtypes (target, types, G_N_ELEMENTS (types));
  g_signal_connect (target, "drop", G_CALLBACK (drop_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self->window), GTK_EVENT_CONTROLLER (target));
}

/* --- What was lost --- */

static char *
format_offer (GFile *file)
{
  g_autoptr (GFileInfo) info = g_file_query_info (file, G_FILE_ATTRIBUTE_TIME_MODIFIED, G_FILE_QUERY_INFO_NONE, NULL,
                                                  NULL);
  g_autoptr (GDateTime) utc = info != NULL ? g_file_info_get_modification_date_time (info) : NULL;
  g_autoptr (GDateTime) local = utc != NULL ? g_date_time_to_local (utc) : NULL;
  g_autofree char *when = local != NULL ? g_date_time_format (local, "%c") : NULL;

  if (when == NULL)
    return g_strdup (_("A run was not saved."));
  /* Translators: date and time */
  return g_strdup_printf (_("The run of %s was not saved."), when);
}

/* Offers the newest of the runs that programs left behind that do not live any more. */
void
elector_files_offer_lost (ElectorFiles *self)
{
  g_autofree char *text = NULL;

  g_clear_object (&self->lost);
  self->lost = elector_document_find_lost (self->folder);
  if (self->lost != NULL)
    text = format_offer (self->lost);
  elector_window_offer_lost (self->window, text);
}

static void
restore_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = get_files (widget);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = NULL;
  g_autoptr (GFile) lost = NULL;

  if (self->lost == NULL)
    return;
  lost = g_object_ref (self->lost); /* while the run is rescued, a second click may offer another one */
  branches = elector_run_file_load (lost, &error);
  if (branches == NULL)
    {
      elector_window_complain (self->window, error);
      return;
    }
  elector_window_show_run (self->window, branches, NULL);
  elector_document_rescue (self->document);
  elector_document_discard (lost);
  elector_files_offer_lost (self);
}

static void
discard_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = get_files (widget);

  if (self->lost == NULL)
    return;
  elector_document_discard (self->lost);
  elector_files_offer_lost (self);
}

static void
autosave_failed_cb (ElectorFiles *self, const char *message)
{
  g_autoptr (GError) error = message != NULL ? g_error_new_literal (G_IO_ERROR, G_IO_ERROR_FAILED, message) : NULL;

  elector_window_complain (self->window, error);
}

/* --- All of it --- */

void
elector_files_install_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.open", NULL, open_action);
  gtk_widget_class_install_action (klass, "win.open-recent", "s", open_recent_action);
  gtk_widget_class_install_action (klass, "win.save", NULL, save_action);
  gtk_widget_class_install_action (klass, "win.save-as", NULL, save_as_action);
  gtk_widget_class_install_action (klass, "win.copy-run", NULL, copy_action);
  gtk_widget_class_install_action (klass, "win.paste-run", NULL, paste_action);
  gtk_widget_class_install_action (klass, "win.restore-lost", NULL, restore_action);
  gtk_widget_class_install_action (klass, "win.discard-lost", NULL, discard_action);

  /* Bound here and not as accelerators: what has the focus may have something else to copy, or want to be pasted. */
  gtk_widget_class_add_binding_action (klass, GDK_KEY_c, GDK_CONTROL_MASK, "win.copy-run", NULL);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_v, GDK_CONTROL_MASK, "win.paste-run", NULL);
}

/* window is the widget that has the actions; simulation is what it shows; recent will list the last files. */
void
elector_files_init (ElectorFiles *self, ElectorWindow *window, ElectorSimulation *simulation, GMenu *recent)
{
  self->window = window;
  self->recent = g_object_ref (recent);
  self->folder = elector_document_get_standard_folder ();
  self->document = elector_document_new (simulation, self->folder);
  g_signal_connect_swapped (self->document, "failed", G_CALLBACK (autosave_failed_cb), self);
  fill_recent (self);
  accept_drops (self);
}

void
elector_files_clear (ElectorFiles *self)
{
  self->closed = TRUE;
  g_clear_handle_id (&self->reading, g_source_remove);
  g_clear_weak_pointer (&self->reads_logs);
  g_clear_object (&self->document);
  g_clear_object (&self->recent);
  g_clear_object (&self->lost);
  g_queue_clear_full (&self->later, g_object_unref);
  g_clear_pointer (&self->folder, g_free);
}

/* The file's name, with a dot before it as long as it is not saved; NULL when there is neither a file nor anything to
 * save. Owned. */
char *
elector_files_format_title (ElectorFiles *self)
{
  GFile *file = elector_document_get_file (self->document);
  gboolean modified = elector_document_get_modified (self->document);
  g_autofree char *name = file != NULL ? g_file_get_basename (file) : modified ? g_strdup (_("Unsaved Run")) : NULL;

  return modified ? g_strconcat ("• ", name, NULL) : g_steal_pointer (&name);
}
