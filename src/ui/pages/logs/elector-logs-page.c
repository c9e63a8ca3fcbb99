/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-logs-page.h"

#include "logs/diagnosis/text-report.h"
#include "elector-report-view.h"
#include "import-job.h"
#include "logs/replay/elector-replay.h"
#include "ui/widgets/compat.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n.h>

struct _ElectorLogsPage
{
  AdwBin parent_instance;

  ElectorBackgroundJob *job;   /* that is running, or NULL */
  ElectorImportJob *shown_job; /* whose diagnosis is shown, or NULL */
  gboolean is_adding;          /* the chosen files join those of shown_job */
  char *toggled_file;          /* that job leaves out or takes back in, or NULL */
  GtkNativeDialog *chooser;    /* the latest; GTK 4.18 crashes if one is freed before it has read its folder */

  /* Template children */
  GtkStack *stack;
  GtkLabel *error;
  GtkWidget *open_button;
  GtkWidget *resume_button;
  GtkProgressBar *progress;
  GtkWidget *cancel_button;
  ElectorReportView *report;
};

G_DEFINE_FINAL_TYPE (ElectorLogsPage, elector_logs_page, ADW_TYPE_BIN)

static guint show_run_signal;
static guint play_signal;
static guint failed_signal;

/* --- States --- */

/* The focus moves along only if the user is looking at this page. */
static void
show_state (ElectorLogsPage *self, const char *name, GtkWidget *focus)
{
  gtk_stack_set_visible_child_name (self->stack, name);
  if (gtk_widget_get_child_visible (GTK_WIDGET (self)))
    gtk_widget_grab_focus (focus);
}

static void
show_start (ElectorLogsPage *self, const GError *error)
{
  elector_label_tell (self->error, error != NULL ? error->message : NULL);
  gtk_widget_set_visible (self->resume_button, elector_report_view_get_diagnosis (self->report) != NULL);
  show_state (self, "start", self->open_button);
}

static void
stop_job (ElectorLogsPage *self)
{
  elector_background_job_abandon (&self->job);
  g_clear_pointer (&self->toggled_file, g_free);
}

/* Cancels the import, if there is one, and returns to the last diagnosis. */
static void
resume_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLogsPage *self = ELECTOR_LOGS_PAGE (widget);

  stop_job (self);
  if (elector_report_view_get_diagnosis (self->report) != NULL)
    show_state (self, "report", GTK_WIDGET (self->report));
  else
    show_start (self, NULL);
}

/* Asks the user for logs, unless an import is running. */
void
elector_logs_page_ask (ElectorLogsPage *self)
{
  if (self->job == NULL)
    show_start (self, NULL);
}

/* --- Importing --- */

static void
show_progress (gpointer owner, gpointer data, const char *text, double fraction)
{
  ElectorLogsPage *self = owner;

  gtk_progress_bar_set_text (self->progress, text != NULL ? text : _ ("Reading logs…"));
  if (fraction >= 0)
    gtk_progress_bar_set_fraction (self->progress, fraction);
  else
    gtk_progress_bar_pulse (self->progress);
}

static void
imported_cb (gpointer owner, gpointer job)
{
  ElectorLogsPage *self = owner;
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorDiagnosis) diagnosis = elector_import_job_take_result (job, &error);
  g_autofree char *toggled_file = g_steal_pointer (&self->toggled_file);

  if (diagnosis == NULL)
    {
      show_start (self, error);
      elector_speech_say (self, error->message);
      return;
    }
  g_set_object (&self->shown_job, job);
  elector_report_view_set_diagnosis (self->report, diagnosis);
  show_state (self, "report", GTK_WIDGET (self->report));
  if (toggled_file != NULL && gtk_widget_get_child_visible (GTK_WIDGET (self)))
    elector_report_view_show_file (self->report, toggled_file);
}

/* Takes over the job. */
static void
start_job (ElectorLogsPage *self, ElectorImportJob *job)
{
  static const ElectorBackgroundFuncs funcs = { elector_import_job_run, show_progress, imported_cb, g_object_unref };

  stop_job (self);
  show_progress (self, job, NULL, -1);
  show_state (self, "progress", self->cancel_button);
  elector_background_job_start (&self->job, &funcs, job, self);
}

/* Diagnoses files, folders and archives together. */
void
elector_logs_page_open_files (ElectorLogsPage *self, GFile *const *files, guint n_files)
{
  start_job (self, elector_import_job_new_for_files (files, n_files));
}

/* Diagnoses further files together with the logs that are shown. */
void
elector_logs_page_add_files (ElectorLogsPage *self, GFile *const *files, guint n_files)
{
  if (self->shown_job == NULL)
    elector_logs_page_open_files (self, files, n_files);
  else
    start_job (self, elector_import_job_new_extended (self->shown_job, files, n_files));
}

void
elector_logs_page_open_text (ElectorLogsPage *self, const char *text)
{
  start_job (self, elector_import_job_new_for_text (text));
}

static void
use_file_action (GtkWidget *widget, const char *action, GVariant *parameter)
{
  ElectorLogsPage *self = ELECTOR_LOGS_PAGE (widget);
  const char *name;
  gboolean is_used;

  if (self->shown_job == NULL)
    return;
  g_variant_get (parameter, "(&sb)", &name, &is_used);
  start_job (self, elector_import_job_new_with_choice (self->shown_job, name, is_used));
  self->toggled_file = g_strdup (name);
}

static void
chosen_cb (ElectorLogsPage *self, int response, GtkFileChooser *chooser)
{
  g_autoptr (GListModel) chosen = response == GTK_RESPONSE_ACCEPT ? gtk_file_chooser_get_files (chooser) : NULL;
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; chosen != NULL && i < g_list_model_get_n_items (chosen); i++)
    g_ptr_array_add (files, g_list_model_get_item (chosen, i));
  if (files->len > 0 && self->is_adding)
    elector_logs_page_add_files (self, (GFile **) files->pdata, files->len);
  else if (files->len > 0)
    elector_logs_page_open_files (self, (GFile **) files->pdata, files->len);
}

static void
choose_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLogsPage *self = ELECTOR_LOGS_PAGE (widget);
  gboolean is_folder = g_str_equal (name, "logs.open-folder");

  self->is_adding = g_str_equal (name, "logs.add-files");
  g_clear_object (&self->chooser);
  self->chooser = GTK_NATIVE_DIALOG (gtk_file_chooser_native_new (
      is_folder ? _ ("Open a Folder of Logs") : _ ("Open Logs"), GTK_WINDOW (gtk_widget_get_root (widget)),
      is_folder ? GTK_FILE_CHOOSER_ACTION_SELECT_FOLDER : GTK_FILE_CHOOSER_ACTION_OPEN, NULL, NULL));
  gtk_file_chooser_set_select_multiple (GTK_FILE_CHOOSER (self->chooser), TRUE);
  gtk_native_dialog_set_modal (self->chooser, TRUE);
  g_signal_connect_object (self->chooser, "response", G_CALLBACK (chosen_cb), self, G_CONNECT_SWAPPED);
  gtk_native_dialog_show (self->chooser);
}

/* --- Using the result --- */

static void
copy_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorDiagnosis *diagnosis = elector_report_view_get_diagnosis (ELECTOR_LOGS_PAGE (widget)->report);
  g_autofree char *text = NULL;

  if (diagnosis == NULL)
    return;
  text = elector_diagnosis_format_text (diagnosis, ELECTOR_TEXT_MARKDOWN, FALSE, 0);
  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  gtk_widget_activate_action (widget, "win.tell", "s", _ ("Report copied as Markdown"));
}

static void
play_incident_cb (ElectorLogsPage *self, const ElectorIncident *incident)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorReplay) replay =
      elector_replay_new_for_incident (elector_report_view_get_diagnosis (self->report), incident, &error);

  if (replay != NULL)
    g_signal_emit (self, play_signal, 0, replay);
  else
    g_signal_emit (self, failed_signal, 0, error);
}

static void
show_run_cb (ElectorLogsPage *self, ElectorScenario *scenario, gint64 time, gboolean plays)
{
  g_signal_emit (self, show_run_signal, 0, scenario, time, plays);
}

/* --- The widget --- */

static void
elector_logs_page_dispose (GObject *object)
{
  ElectorLogsPage *self = ELECTOR_LOGS_PAGE (object);

  stop_job (self);
  g_clear_object (&self->shown_job);
  g_clear_object (&self->chooser);
  adw_bin_set_child (ADW_BIN (self), NULL); /* AdwBin must not find it unparented */
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_LOGS_PAGE);
  G_OBJECT_CLASS (elector_logs_page_parent_class)->dispose (object);
}

static void
elector_logs_page_class_init (ElectorLogsPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_logs_page_dispose;
  show_run_signal = g_signal_new ("show-run", ELECTOR_TYPE_LOGS_PAGE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                  G_TYPE_NONE, 3, ELECTOR_TYPE_SCENARIO, G_TYPE_INT64, G_TYPE_BOOLEAN);
  play_signal = g_signal_new ("play", ELECTOR_TYPE_LOGS_PAGE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                              ELECTOR_TYPE_RECORDING);
  failed_signal = g_signal_new ("failed", ELECTOR_TYPE_LOGS_PAGE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE,
                                1, G_TYPE_ERROR);
  gtk_widget_class_install_action (widget_class, "logs.open-files", NULL, choose_action);
  gtk_widget_class_install_action (widget_class, "logs.open-folder", NULL, choose_action);
  gtk_widget_class_install_action (widget_class, "logs.add-files", NULL, choose_action);
  gtk_widget_class_install_action (widget_class, "logs.use-file", "(sb)", use_file_action);
  gtk_widget_class_install_action (widget_class, "logs.resume", NULL, resume_action);
  gtk_widget_class_install_action (widget_class, "logs.copy", NULL, copy_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_c, GDK_CONTROL_MASK, "logs.copy", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "logs.resume", NULL);

  g_type_ensure (ELECTOR_TYPE_REPORT_VIEW);
  g_type_ensure (ELECTOR_TYPE_WRAP);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-logs-page.ui");
  gtk_widget_class_bind_template_child (widget_class, ElectorLogsPage, stack);
  gtk_widget_class_bind_template_child (widget_class, ElectorLogsPage, error);
  gtk_widget_class_bind_template_child (widget_class, ElectorLogsPage, open_button);
  gtk_widget_class_bind_template_child (widget_class, ElectorLogsPage, resume_button);
  gtk_widget_class_bind_template_child (widget_class, ElectorLogsPage, progress);
  gtk_widget_class_bind_template_child (widget_class, ElectorLogsPage, cancel_button);
  gtk_widget_class_bind_template_child (widget_class, ElectorLogsPage, report);
  gtk_widget_class_bind_template_callback (widget_class, play_incident_cb);
  gtk_widget_class_bind_template_callback (widget_class, show_run_cb);
}

static void
elector_logs_page_init (ElectorLogsPage *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}
