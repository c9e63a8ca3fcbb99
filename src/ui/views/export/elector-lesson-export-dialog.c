/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-lesson-export-dialog.h"

#include "export/export.h"
#include "export/lesson-export.h"
#include "ui/widgets/file-names.h"
#include "ui/widgets/save.h"
#include "ui/widgets/background-job.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

#define COURSE_FOLDER "elector-course"

/* The position of “PDF Slides” among the formats */
#define FORMAT_SLIDES 2

struct _ElectorLessonExportDialog
{
  AdwWindow parent_instance;

  ElectorLesson *lesson; /* or NULL */
  ElectorBackgroundJob *job;

  /* Template children */
  GtkWidget *choices;
  AdwComboRow *subject;
  AdwComboRow *format;
  GtkSwitch *answers;
  GtkWidget *run_button;
  GtkProgressBar *progress;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorLessonExportDialog, elector_lesson_export_dialog, ADW_TYPE_WINDOW)

static gboolean
exports_course (ElectorLessonExportDialog *self)
{
  return self->lesson == NULL || adw_combo_row_get_selected (self->subject) > 0;
}

static ElectorExportFormat
get_format (ElectorLessonExportDialog *self)
{
  return adw_combo_row_get_selected (self->format) == 0 ? ELECTOR_EXPORT_HTML : ELECTOR_EXPORT_PDF;
}

static void
update (ElectorLessonExportDialog *self)
{
  gtk_widget_set_visible (GTK_WIDGET (self->subject), self->lesson != NULL);
  gtk_widget_set_visible (self->run_button, self->lesson != NULL && self->job == NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->progress), self->job != NULL);
  gtk_widget_set_sensitive (self->choices, self->job == NULL);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "export.choose-file", self->job == NULL);
}

/* --- The job --- */

typedef struct
{
  ElectorLessonExport export;
  ElectorLesson *lesson; /* NULL: the course */
  GFile *file;
  GError *error;
} Job;

static void
job_free (gpointer data)
{
  Job *job = data;

  g_clear_object (&job->lesson);
  g_object_unref (job->file);
  g_clear_error (&job->error);
  g_free (job);
}

/* The file's name decides between the two formats. */
static void
save_lesson (Job *job)
{
  g_autofree char *name = g_file_get_basename (job->file);
  ElectorExportFormat named = ELECTOR_EXPORT_HTML;
  g_autoptr (ElectorTranscript) transcript = NULL;
  g_autoptr (GBytes) content = NULL;

  if (elector_export_find_format (name, &named) && (named == ELECTOR_EXPORT_HTML || named == ELECTOR_EXPORT_PDF))
    job->export.format = named;
  if (!elector_export_check_name (name, job->export.format, &job->error))
    return;
  transcript = elector_transcript_new (job->lesson);
  content = elector_lesson_export_make (&job->export, transcript, &job->error);
  if (content != NULL && !g_cancellable_set_error_if_cancelled (job->export.cancellable, &job->error))
    elector_paper_save (content, job->file, &job->error);
}

static void
run (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *background)
{
  Job *job = data;

  job->export.cancellable = cancellable;
  job->export.report = elector_background_job_report;
  job->export.user_data = background;
  if (job->lesson != NULL)
    save_lesson (job);
  else
    elector_lesson_export_save_course (&job->export, job->file, &job->error);
}

static void
progress_cb (gpointer owner, gpointer data, const char *text, double fraction)
{
  ElectorLessonExportDialog *self = owner;

  gtk_progress_bar_set_text (self->progress, text != NULL ? text : "");
  gtk_progress_bar_set_fraction (self->progress, MAX (fraction, 0));
}

static void
done_cb (gpointer owner, gpointer data)
{
  const Job *job = data;
  g_autofree char *text = elector_save_format_result (job->file, job->error);

  update (owner);
  elector_save_conclude_dialog (owner, text, job->error, job->export.has_stills);
}

void
elector_lesson_export_dialog_save (ElectorLessonExportDialog *self, GFile *target)
{
  static const ElectorBackgroundFuncs funcs = { run, progress_cb, done_cb, job_free };
  Job *job = g_new0 (Job, 1);

  job->export = (ElectorLessonExport) { get_format (self), gtk_switch_get_active (self->answers) };
  job->export.sheet =
      adw_combo_row_get_selected (self->format) == FORMAT_SLIDES ? ELECTOR_SHEET_SLIDE : ELECTOR_SHEET_A4;
  job->lesson = exports_course (self) ? NULL : g_object_ref (self->lesson);
  job->file = g_object_ref (target);
  progress_cb (self, job, NULL, 0);
  elector_background_job_start (&self->job, &funcs, job, self);
  update (self);
}

/* --- The window --- */

static void
chosen_cb (GFile *file, gpointer user_data)
{
  g_autoptr (ElectorLessonExportDialog) self = user_data;

  if (file != NULL && gtk_widget_get_visible (GTK_WIDGET (self)))
    elector_lesson_export_dialog_save (self, file);
}

static void
choose_file_action (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorLessonExportDialog *self = ELECTOR_LESSON_EXPORT_DIALOG (widget);
  const ElectorLesson *lesson = self->lesson;
  const char *stem = lesson == NULL       ? ""
                     : lesson->id != NULL ? lesson->id
                                          : elector_scenario_get_title (lesson->scenario);
  g_autofree char *name = g_strjoin (".", stem, elector_export_formats[get_format (self)].extension, NULL);

  if (exports_course (self))
    elector_files_choose_subfolder (GTK_WINDOW (self), _ ("Export Course"), COURSE_FOLDER, chosen_cb,
                                    g_object_ref (self));
  else
    elector_files_choose_target (GTK_WINDOW (self), _ ("Export Lesson"), name, NULL, NULL, chosen_cb,
                                 g_object_ref (self));
}

static void
export_run_action (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (widget));

  gtk_window_close (GTK_WINDOW (widget));
  gtk_widget_activate_action (GTK_WIDGET (parent), "win.export-run", NULL);
}

static void
elector_lesson_export_dialog_unrealize (GtkWidget *widget)
{
  elector_background_job_abandon (&ELECTOR_LESSON_EXPORT_DIALOG (widget)->job);
  GTK_WIDGET_CLASS (elector_lesson_export_dialog_parent_class)->unrealize (widget);
}

static void
elector_lesson_export_dialog_dispose (GObject *object)
{
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_LESSON_EXPORT_DIALOG);
  g_clear_object (&ELECTOR_LESSON_EXPORT_DIALOG (object)->lesson);
  G_OBJECT_CLASS (elector_lesson_export_dialog_parent_class)->dispose (object);
}

static void
elector_lesson_export_dialog_class_init (ElectorLessonExportDialogClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_lesson_export_dialog_dispose;
  widget_class->unrealize = elector_lesson_export_dialog_unrealize;
  gtk_widget_class_install_action (widget_class, "export.choose-file", NULL, choose_file_action);
  gtk_widget_class_install_action (widget_class, "export.run", NULL, export_run_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-lesson-export-dialog.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLessonExportDialog, choices, subject, format, answers, run_button,
                         progress);
}

ElectorLessonExportDialog *
elector_lesson_export_dialog_present (GtkWindow *parent, ElectorLesson *lesson)
{
  ElectorLessonExportDialog *self = g_object_new (ELECTOR_TYPE_LESSON_EXPORT_DIALOG, "transient-for", parent, "title",
                                                  lesson != NULL ? _ ("Export Lesson") : _ ("Export Course"), NULL);

  g_set_object (&self->lesson, lesson);
  update (self);
  gtk_widget_grab_focus (GTK_WIDGET (lesson != NULL ? self->subject : self->format));
  elector_dialog_fit (GTK_WINDOW (self), parent);
  gtk_window_present (GTK_WINDOW (self));
  return self;
}
