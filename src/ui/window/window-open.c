/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-open.h"

#include "run/actions.h"
#include "run/run-file.h"
#include "search/fuzzer.h"
#include "ui/window/window-assignment.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/widgets/compat.h"
#include "ui/widgets/file-names.h"
#include "window-consent.h"
#include "window-editor.h"
#include "window-files.h"
#include "window-logs.h"
#include "window-recent.h"

#include <glib/gi18n.h>

/* Long enough to outlast a slow start of the window. */
#define NOTICE_SECONDS 15

/* Says what the user should know about a run that was read from a file. */
void
elector_files_tell_notice (ElectorFiles *self, ElectorBranches *branches)
{
  ElectorRun *run = elector_branch_get_run (elector_branches_get_current (branches));
  g_autofree char *notice = elector_found_run_format_notice (branches);
  g_autofree char *skipped = elector_actions_describe_skipped (run);

  if (notice != NULL)
    elector_window_tell_for (self->window, notice, NOTICE_SECONDS);
  if (skipped != NULL)
    elector_window_tell_for (self->window, skipped, NOTICE_SECONDS);
}

/* Reads the file of the open lesson again, and stays at its step. After an error, the lesson remains as it is. */
static void
reload_lesson (ElectorWindow *window, const char *unused)
{
  ElectorFiles *self = elector_window_get_files (window);
  ElectorLessonPlayer *player = elector_lesson_bar_get_player (ELECTOR_LESSON_BAR (self->lesson_bar));
  g_autoptr (ElectorLesson) lesson = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *name = NULL, *data = NULL;
  gsize length;

  if (self->lesson == NULL || player == NULL || player->lesson != self->lesson)
    return;
  name = g_file_get_parse_name (self->lesson_watch.file);
  data = elector_scenario_load_text (self->lesson_watch.file, &length, &error);
  lesson = data != NULL ? elector_lesson_new_from_data (data, (gssize) length, name, &error) : NULL;
  elector_window_complain_or_ask (window, error, reload_lesson, NULL);
  if (lesson == NULL)
    return;
  g_set_weak_pointer (&self->lesson, lesson);
  elector_simulation_begin_step (player->simulation, FALSE);
  elector_lesson_player_start (player, lesson, player->step);
  elector_simulation_end_step (player->simulation);
}

static void
lesson_saved_cb (gpointer window)
{
  reload_lesson (window, NULL);
}

/* file may be NULL. */
static void
show_lesson (ElectorFiles *self, ElectorLesson *lesson, GFile *file)
{
  g_autofree char *notice = elector_slides_format_notice (lesson);

  g_set_weak_pointer (&self->lesson, file != NULL ? lesson : NULL);
  elector_window_show_lesson (self->window, lesson);
  elector_file_watch_set (&self->lesson_watch, file, lesson_saved_cb, self->window);
  if (notice != NULL)
    elector_window_tell_for (self->window, notice, NOTICE_SECONDS);
}

/* Shows the run, the experiment or the lesson that a text is, or says what is wrong with it. file may be NULL; name is
 * what complaints call the text. */
static gboolean
open_data (ElectorFiles *self, const char *data, gssize length, const char *name, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorBranches) branches = NULL;
  g_autoptr (ElectorExperiment) experiment = NULL;
  g_autoptr (ElectorLesson) lesson = NULL;

  if (g_str_has_suffix (name, ELECTOR_ASSIGNMENT_ENDING) || elector_run_file_has_group (data, length, "assignment"))
    return elector_window_open_assignment (self->window, file);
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
    show_lesson (self, lesson, file);
  else if (branches != NULL)
    {
      elector_window_show_run (self->window, branches, &(ElectorRunSource) { .file = file, .text = data },
                               elector_run_file_has_group (data, length, ELECTOR_BRANCH_GROUP_PREFIX "1"));
      elector_files_tell_notice (self, branches);
    }
  else if (file != NULL)
    elector_window_complain_or_ask_for_file (self->window, error, file);
  else
    elector_window_complain_or_ask (self->window, error, elector_window_open_pasted_text, data);
  return error == NULL;
}

void
elector_window_open_pasted_text (ElectorWindow *window, const char *text)
{
  /* Translators: what a text is called that has no file, in front of the line where something is wrong */
  open_data (elector_window_get_files (window), text, -1, _("pasted text"), NULL);
}

/* Shows what is in file, or says why that is impossible. */
static void
open_document (ElectorFiles *self, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_file_get_parse_name (file);
  gsize length;
  g_autofree char *data = elector_scenario_load_text (file, &length, &error);

  if (data == NULL)
    {
      if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
        elector_files_note_recent (self, file, FALSE);
      elector_window_complain (self->window, error);
    }
  else if (open_data (self, data, (gssize) length, name, file))
    elector_files_note_recent (self, file, TRUE);
}

static void
open_file (ElectorFiles *self, GFile *file)
{
  if (elector_window_is_algorithm (file))
    elector_window_open_algorithm (self->window, file);
  else
    open_document (self, file);
}

/* Shows what is in files. Logs that are given together are one run; of all others the first is opened now. */
void
elector_files_open_all (ElectorFiles *self, GFile *const *files, guint n_files)
{
  g_autoptr (GPtrArray) logs = g_ptr_array_new_with_free_func (g_object_unref);
  gboolean opened = FALSE;

  for (guint i = 0; i < n_files; i++)
    if (!elector_window_is_algorithm (files[i]) && elector_files_is_log (files[i]))
      g_ptr_array_add (logs, g_object_ref (files[i]));
    else if (opened)
      g_queue_push_tail (&self->later, g_object_ref (files[i]));
    else
      {
        open_file (self, files[i]);
        opened = TRUE;
      }
  if (logs->len > 0)
    elector_files_open_logs (self, logs);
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
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (window));

  if (file != NULL && !self->closed)
    elector_files_open_all (self, &file, 1);
}

static void
open_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GtkFileFilter) filter = NULL;

  /* The Logs page has its own chooser: it hides no files, and takes several. */
  if (gtk_widget_activate_action (elector_window_get_page (ELECTOR_WINDOW (widget)), "logs.open-files", NULL))
    return;
  filter = elector_files_make_filter ();
  gtk_file_filter_set_name (filter, _("Elector files and Python algorithms"));
  gtk_file_filter_add_suffix (filter, "py");
  elector_compat_choose_file (GTK_WINDOW (widget), FALSE, _("Open"), NULL, filter, open_chosen_cb,
                              g_object_ref (widget));
}

static void
open_recent_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GFile) file = g_file_new_for_uri (g_variant_get_string (parameter, NULL));

  open_file (elector_window_get_files (ELECTOR_WINDOW (widget)), file);
}

static void
slides_saved_cb (ElectorWindow *window, GFile *file, guint step)
{
  ElectorFiles *self = elector_window_get_files (window);

  open_document (self, file);
  if (step > 0 && self->lesson != NULL)
    gtk_widget_activate_action (self->lesson_bar, "lesson.start-at", "u", step);
  elector_window_offer (window, _("Slides saved"), _("_Present"), "win.hall");
}

/* Takes slides over. The result is borrowed. */
ElectorSlidesDialog *
elector_files_show_slides (ElectorFiles *self, ElectorSlides *slides, guint step)
{
  ElectorSlidesDialog *dialog = elector_slides_dialog_present (GTK_WINDOW (self->window), slides, step, self->folder);

  elector_simulation_set_playing (elector_window_get_simulation (self->window), FALSE);
  g_signal_connect_object (dialog, "saved", G_CALLBACK (slides_saved_cb), self->window, G_CONNECT_SWAPPED);
  return dialog;
}

/* New slides cover the whole branch, wherever the cursor is. */
static ElectorTime
find_branch_end (ElectorRun *run)
{
  const ElectorIntervention *last = elector_run_get_last (run);
  ElectorTime end = MAX (elector_run_get_time (run), last != NULL ? last->fault.time : 0);

  return MAX (end, elector_slides_find_end (run, end));
}

static void
slides_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFiles *self = elector_window_get_files (ELECTOR_WINDOW (widget));
  ElectorSimulation *simulation = elector_window_get_simulation (self->window);
  ElectorRun *run = elector_simulation_get_run (simulation);
  gboolean edits = g_str_equal (name, "win.edit-slides");
  guint step = edits ? elector_lesson_bar_get_player (ELECTOR_LESSON_BAR (self->lesson_bar))->step : 0;
  g_autoptr (GError) error = NULL;
  ElectorSlides *slides = edits ? elector_slides_load (self->lesson_watch.file, &error)
                                : elector_slides_new (run, find_branch_end (run), &error);

  elector_window_complain (self->window, error);
  if (slides != NULL)
    elector_files_show_slides (self, slides, step);
}

void
elector_files_install_open_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.open", NULL, open_action);
  gtk_widget_class_install_action (klass, "win.open-recent", "s", open_recent_action);
  gtk_widget_class_install_action (klass, "win.make-slides", NULL, slides_action);
  gtk_widget_class_install_action (klass, "win.edit-slides", NULL, slides_action);
}
