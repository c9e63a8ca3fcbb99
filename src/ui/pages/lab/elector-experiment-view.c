/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-experiment-view.h"

#include "ui/widgets/background-job.h"
#include "export/export.h"
#include "protocols/registry.h"
#include "ui/widgets/save.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-lab-page.h"
#include "ui/widgets/elector-plot.h"
#include "experiment-form.h"
#include "lab-table.h"
#include "platform/platform.h"

#include <adwaita.h>
#include <glib/gi18n.h>

#define ANSWER_RUNS 100

/* Before that, nobody can say how long it will take. */
#define REMAINING_AFTER (700 * G_TIME_SPAN_MILLISECOND)

/* What there is to choose: the presets, then the system that is simulated, then files. */
typedef struct
{
  const ElectorPreset *preset; /* or NULL */
  ElectorExperiment *file;     /* as it was read, or NULL */
  ElectorResults *results;     /* what came out the last time, or NULL */
} Entry;

struct _ElectorExperimentView
{
  ElectorView parent_instance;

  GArray *entries;         /* of Entry */
  guint entry;             /* the one that is shown */
  const ElectorQuantity *own_quantity; /* what was last measured of the system that is simulated, or NULL */

  /* While an experiment is made; otherwise NULL and 0. */
  ElectorBackgroundJob *job;
  ElectorResults *pending;
  gint64 began;

  /* Template children */
  GtkLabel *title;
  GtkLabel *finding;
  GtkLabel *description;
  GtkWidget *parameters;
  GtkSpinButton *runs;
  GtkDropDown *measure;
  GtkWidget *algorithms;
  GtkButton *run;
  GtkProgressBar *progress;
  GtkLabel *status;
  GtkBox *outcome;
  ElectorPlot *plot;
  ElectorPlot *curves; /* how values are distributed, where the plot has a row for each setting */
  AdwBin *table;
};

G_DEFINE_FINAL_TYPE (ElectorExperimentView, elector_experiment_view, ELECTOR_TYPE_VIEW)

static Entry *
get_entry (ElectorExperimentView *self)
{
  return &g_array_index (self->entries, Entry, self->entry);
}

/* What came out of the entry that is shown, or NULL. Borrowed. */
static ElectorResults *
get_results (ElectorExperimentView *self)
{
  return get_entry (self)->results;
}

static void
update_actions (ElectorExperimentView *self)
{
  gboolean running = self->pending != NULL, has_results = get_results (self) != NULL;
  GtkWidget *widget = GTK_WIDGET (self);

  gtk_widget_action_set_enabled (widget, "experiment.run", !running);
  gtk_widget_action_set_enabled (widget, "experiment.cancel", running);
  gtk_widget_action_set_enabled (widget, "experiment.export", has_results);
  gtk_widget_set_visible (GTK_WIDGET (self->progress), running);
  gtk_button_set_label (self->run, running ? _("_Cancel") : has_results ? _("_Run Again") : _("_Run"));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (self->run), running ? "experiment.cancel" : "experiment.run");
  elector_css_class_set (self->run, "suggested-action", !has_results && !running);
  if (running && gtk_widget_get_focus_child (self->parameters) != NULL) /* where nothing can be changed now */
    gtk_widget_grab_focus (GTK_WIDGET (self->run));
  gtk_widget_set_sensitive (self->parameters, !running);
}

/* --- What came out --- */

/* Whether one of the algorithms has been edited since the results were measured. */
static gboolean
is_outdated (const ElectorResults *results)
{
  for (guint i = 0; i < results->experiment->settings->len; i++)
    {
      ElectorScenario *scenario = elector_experiment_get_setting (results->experiment, i)->scenario;
      const ElectorProtocol *protocol = elector_scenario_get_config (scenario)->protocol;

      if (elector_registry_get_revision (protocol) > 0 && elector_registry_find_protocol (protocol->id) != protocol)
        return TRUE;
    }
  return FALSE;
}

static char *
describe_cb (const ElectorPlotPick *pick, guint64 id, gpointer user_data)
{
  return elector_results_plot_describe (get_results (user_data), id);
}

static void
append_notes (GtkLabel *status, const ElectorResults *results)
{
  g_autofree char *method = elector_results_format_method (results);
  g_autoptr (GString) text = g_string_new (method);
  g_autofree char *notes = elector_results_format_notes (results);
  guint n_down = 0, n_runs = elector_results_get_n_runs (results);

  g_string_append_printf (text, " %s", gtk_label_get_label (status));
  for (guint i = 0; i < n_runs && elector_results_is_outage (results); i++)
    n_down += results->late[i];
  if (n_down > 0)
    g_string_append_printf (text, _("\nStill down at the end in %u of %u runs."), n_down, n_runs);
  g_string_append (text, notes);
  gtk_label_set_label (status, g_strchomp (text->str));
}

static gboolean
has_dots (const ElectorPlotScene *scene)
{
  for (guint i = 0; i < scene->curves->len; i++)
    if (elector_plot_scene_get_curve (scene, i)->dots->len > 0)
      return TRUE;
  return FALSE;
}

static void
show_results (ElectorExperimentView *self)
{
  ElectorResults *results = get_results (self);
  gboolean has_rows = results != NULL && results->experiment->axis == NULL
                      && results->experiment->quantity->unit == ELECTOR_UNIT_TIME;

  adw_bin_set_child (self->table, results != NULL ? elector_lab_table_new (results) : NULL);
  elector_plot_set_scene (self->plot, has_rows           ? elector_results_plot_new_rows (results)
                                      : results != NULL ? elector_results_plot_new (results)
                                                        : NULL, describe_cb, self);
  elector_plot_set_scene (self->curves, has_rows ? elector_results_plot_new (results) : NULL, describe_cb, self);
  gtk_widget_set_visible (GTK_WIDGET (self->curves), has_rows);
  gtk_widget_set_visible (GTK_WIDGET (self->outcome), results != NULL);
  if (has_rows && !has_dots (elector_plot_get_scene (self->plot)))
    gtk_label_set_label (self->status, "");
  else if (has_rows)
    gtk_label_set_label (self->status, _("Each dot is a run, which you can open. The line marks the median."));
  else if (results != NULL)
    gtk_label_set_label (self->status, _("Each dot and each number below is a run, which you can open."));
  else
    gtk_label_set_label (self->status, _("Run the experiment to plot its results here. Each dot is a run that you can "
                                         "open."));
  if (results != NULL)
    append_notes (self->status, results);
}

static void
show_run (ElectorExperimentView *self, guint i, guint run)
{
  ElectorResults *results = get_results (self);
  g_autoptr (ElectorScenario) scenario = NULL;

  if (results == NULL || i >= results->experiment->settings->len || run >= results->n)
    return;
  scenario = elector_setting_write_scenario (elector_experiment_get_setting (results->experiment, i),
                                             elector_results_get_seed (results, run));
  g_signal_emit_by_name (gtk_widget_get_ancestor (GTK_WIDGET (self), ELECTOR_TYPE_LAB_PAGE), "show-run", scenario,
                         elector_scenario_get_start (scenario), TRUE);
}

static void
activated_cb (ElectorExperimentView *self, guint64 id)
{
  guint setting, run;

  elector_results_plot_split_id (id, &setting, &run);
  show_run (self, setting, run);
}

static void
show_run_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  guint setting, run;

  g_variant_get (parameter, "(uu)", &setting, &run);
  show_run (ELECTOR_EXPERIMENT_VIEW (widget), setting, run);
}

/* --- Making it --- */

static gboolean
can_make (ElectorExperimentView *self)
{
  return get_entry (self)->preset != NULL || get_entry (self)->file != NULL
         || elector_view_get_simulation (self) != NULL;
}

/* As it is before anything is set. */
static ElectorExperiment *
make_experiment (ElectorExperimentView *self)
{
  const Entry *entry = get_entry (self);

  if (entry->preset != NULL)
    return elector_experiment_new_preset (entry->preset->id);
  if (entry->file != NULL) /* what could be read once can be read again */
    return elector_experiment_new_from_data (entry->file->text, -1, entry->file->id, NULL);
  return elector_experiment_new_for_scenario (elector_simulation_get_scenario (elector_view_get_simulation (self)),
                                              elector_measures_get (self->measure));
}

/* The experiment with the parameters that are set. */
static ElectorExperiment *
make_wanted (ElectorExperimentView *self)
{
  ElectorExperiment *experiment = make_experiment (self);

  if (experiment->text != NULL)
    experiment->quantity = elector_measures_get (self->measure);
  experiment->n_runs = (guint) gtk_spin_button_get_value_as_int (self->runs);
  elector_algorithms_apply (self->algorithms, experiment);
  return experiment;
}

static char *
format_remaining (gint64 microseconds)
{
  guint seconds = (guint) (microseconds / G_TIME_SPAN_SECOND) + 1, minutes = (seconds + 59) / 60;

  if (seconds <= 90)
    return g_strdup_printf (ngettext ("about %u second left", "about %u seconds left", seconds), seconds);
  return g_strdup_printf (ngettext ("about %u minute left", "about %u minutes left", minutes), minutes);
}

static void
show_progress (gpointer owner, gpointer results, const char *report, double fraction)
{
  ElectorExperimentView *self = owner;
  guint total = elector_results_get_n_runs (self->pending), done = elector_results_get_n_done (self->pending);
  gint64 elapsed = g_get_monotonic_time () - self->began;
  g_autofree char *remaining = NULL, *runs = g_strdup_printf (_("%u of %u runs"), done, total), *text = NULL;

  if (done > 0 && elapsed >= REMAINING_AFTER)
    remaining = format_remaining (elapsed * (total - done) / done);
  text = g_strjoin (", ", runs, remaining, NULL);
  gtk_progress_bar_set_text (self->progress, text);
  gtk_progress_bar_set_fraction (self->progress, (double) done / MAX (total, 1));
}

static void
run_job (gpointer results, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  elector_results_run (results, elector_platform_count_cores (), cancellable);
}

static void
stop (ElectorExperimentView *self)
{
  elector_background_job_abandon (&self->job);
  g_clear_pointer (&self->pending, elector_results_unref);
}

static void
take_results (gpointer owner, gpointer results)
{
  ElectorExperimentView *self = owner;
  const GError *error = ((ElectorResults *) results)->error;
  gboolean success = error == NULL;

  if (success)
    {
      g_clear_pointer (&get_entry (self)->results, elector_results_unref);
      get_entry (self)->results = g_atomic_rc_box_acquire (self->pending);
    }
  stop (self);
  update_actions (self);
  if (success)
    show_results (self);
  else
    gtk_label_set_label (self->status, error->message);
}

static void
run_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorExperimentView *self = ELECTOR_EXPERIMENT_VIEW (widget);
  g_autoptr (ElectorExperiment) experiment = NULL;
  g_autoptr (GError) error = NULL;
  const ElectorBackgroundFuncs funcs = { run_job, show_progress, take_results, (GDestroyNotify) elector_results_unref };

  if (self->pending != NULL || !can_make (self))
    return;
  experiment = make_wanted (self);
  if (experiment->settings->len > 0)
    self->pending = elector_results_new (experiment, 1, 1, &error);
  if (self->pending == NULL)
    {
      gtk_label_set_label (self->status, error != NULL ? error->message : _("Choose an algorithm."));
      return;
    }
  self->began = g_get_monotonic_time ();
  show_progress (self, self->pending, NULL, 0);
  elector_background_job_start (&self->job, &funcs, g_atomic_rc_box_acquire (self->pending), self);
  update_actions (self);
}

/* Ends the experiment that is being made, if one is; what came out before stays. */
static void
cancel (ElectorExperimentView *self)
{
  if (self->pending == NULL)
    return;
  stop (self);
  update_actions (self);
}

static void
cancel_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  cancel (ELECTOR_EXPERIMENT_VIEW (widget));
}

/* --- Saving --- */

/* The results as a table, "csv", or the plot in the format of a picture. */
static void
export_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorExperimentView *self = ELECTOR_EXPERIMENT_VIEW (widget);
  const char *format = g_variant_get_string (parameter, NULL);
  ElectorExportFormat paper = ELECTOR_EXPORT_SVG;
  g_autoptr (ElectorPlotScene) scene = NULL;
  g_autoptr (GBytes) content = NULL;
  g_autoptr (GError) error = NULL;
  g_autofree char *base = NULL, *file_name = NULL, *csv = NULL;
  char *dot;

  if (get_results (self) == NULL)
    return;
  while (paper + 1 < ELECTOR_N_PAPERS && strcmp (format, elector_export_formats[paper].id) != 0)
    paper++;
  if (strcmp (format, "csv") == 0)
    {
      csv = elector_results_to_csv (get_results (self));
      content = g_bytes_new (csv, strlen (csv));
    }
  else
    {
      guint n = get_results (self)->n;
      /* Translators: the title of a plot */
      g_autofree char *title = g_strdup_printf (ngettext ("%s (%u run each)", "%s (%u runs each)", n),
                                                gtk_label_get_label (self->title), n);

      scene = elector_results_plot_new (get_results (self));
      content = elector_plot_print (scene, title, paper, &error);
    }
  base = g_path_get_basename (get_results (self)->experiment->id);
  dot = strrchr (base, '.');
  if (dot != NULL && dot > base)
    *dot = '\0';
  file_name = g_strconcat (base, ".", format, NULL);
  if (content != NULL)
    elector_save (widget, content, _("Export"), file_name, NULL);
  else
    gtk_label_set_label (self->status, error->message);
}

/* The experiment with the parameters that are set, as the text of a file; NULL if a file cannot say it, or there is
 * nothing in it. Owned. */
char *
elector_experiment_view_format (ElectorExperimentView *self)
{
  g_autoptr (ElectorExperiment) experiment = NULL;

  if (!can_make (self))
    return NULL;
  experiment = make_wanted (self);
  return elector_experiment_to_data (experiment);
}

static void
save_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorExperimentView *self = ELECTOR_EXPERIMENT_VIEW (widget);
  g_autofree char *text = elector_experiment_view_format (self);

  if (text != NULL)
    elector_save_ours (widget, text, _("Save Experiment"),
                       get_entry (self)->file != NULL ? get_entry (self)->file->id : _("Experiment"), NULL);
  else
    gtk_label_set_label (self->status, _("Choose an algorithm."));
}

/* --- What it is about --- */

/* How many experiments there are to choose from. */
guint
elector_experiment_view_get_n_entries (ElectorExperimentView *self)
{
  return self->entries->len;
}

/* The entry that is about the system in Simulate. */
guint
elector_experiment_view_get_own_entry (ElectorExperimentView *self)
{
  guint n;

  elector_experiment_get_presets (&n);
  return n;
}

/* Translated. */
const char *
elector_experiment_view_get_entry_name (ElectorExperimentView *self, guint entry)
{
  const Entry *it = &g_array_index (self->entries, Entry, entry);

  if (it->preset != NULL)
    return _(it->preset->name);
  return it->file != NULL ? it->file->title : _("The system in Simulate");
}

static void
clear_entry (gpointer data)
{
  Entry *entry = data;

  g_clear_pointer (&entry->file, elector_experiment_unref);
  g_clear_pointer (&entry->results, elector_results_unref);
}

/* Takes up an experiment that was read from a text, and returns its entry. One of the same file is replaced, and what
 * came out of it forgotten; the entry is to be selected then. */
guint
elector_experiment_view_add (ElectorExperimentView *self, ElectorExperiment *experiment)
{
  guint number = elector_experiment_view_get_own_entry (self) + 1;
  Entry *entry;

  g_return_val_if_fail (experiment->text != NULL, 0);

  while (number < self->entries->len
         && strcmp (g_array_index (self->entries, Entry, number).file->id, experiment->id) != 0)
    number++;
  if (self->entry == number)
    cancel (self);
  g_array_set_size (self->entries, MAX (number + 1, self->entries->len));
  entry = &g_array_index (self->entries, Entry, number);
  clear_entry (entry);
  entry->file = g_atomic_rc_box_acquire (experiment);
  return number;
}

/* Says what it is about: of a preset also what it answers, and what comes out. */
static void
show_texts (ElectorExperimentView *self)
{
  const ElectorPreset *preset = get_entry (self)->preset;
  g_autofree char *about = get_entry (self)->file != NULL ? elector_experiment_describe (get_entry (self)->file) : NULL;

  gtk_label_set_label (self->title, preset != NULL ? _(preset->question)
                                                   : elector_experiment_view_get_entry_name (self, self->entry));
  elector_label_tell (self->finding, preset != NULL ? _(preset->finding) : NULL);
  gtk_label_set_label (self->description,
                       preset != NULL  ? _(preset->description)
                       : about != NULL ? about
                                       : _("How do this system and other algorithms behave with other seeds? If an "
                                           "election is measured, the leader crashes in each run."));
}

/* Shows another experiment, and what came out of it the last time. One that is being made is canceled. */
void
elector_experiment_view_select (ElectorExperimentView *self, guint entry)
{
  const ElectorExperiment *file;
  g_autoptr (ElectorExperiment) experiment = NULL;
  g_autofree char *text = NULL;

  g_return_if_fail (entry < elector_experiment_view_get_n_entries (self));

  cancel (self);
  if (get_entry (self)->preset == NULL && get_entry (self)->file == NULL)
    self->own_quantity = elector_measures_get (self->measure);
  self->entry = entry;
  if (get_results (self) != NULL && is_outdated (get_results (self)))
    g_clear_pointer (&get_entry (self)->results, elector_results_unref);
  file = get_entry (self)->file;
  show_texts (self);
  gtk_widget_set_visible (GTK_WIDGET (self->measure), get_entry (self)->preset == NULL);
  elector_measures_offer (self->measure, file == NULL || elector_sweep_strikes_leader (file->sweep),
                          get_results (self) != NULL ? get_results (self)->experiment->quantity
                          : file != NULL             ? file->quantity
                                                     : self->own_quantity);
  if (can_make (self))
    {
      experiment = make_experiment (self);
      text = elector_experiment_to_data (experiment);
      gtk_spin_button_set_value (self->runs, get_results (self) != NULL ? get_results (self)->n : experiment->n_runs);
      gtk_editable_select_region (GTK_EDITABLE (self->runs), 0, 0);
      elector_algorithms_show (self->algorithms, experiment);
    }
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "experiment.save", text != NULL);
  update_actions (self);
  show_results (self);
}

/* Makes a few runs of an experiment that comes with the program, so that there is an answer at once. */
void
elector_experiment_view_answer (ElectorExperimentView *self)
{
  if (get_entry (self)->preset == NULL || get_results (self) != NULL || self->pending != NULL)
    return;
  gtk_spin_button_set_value (self->runs, ANSWER_RUNS);
  gtk_widget_activate_action (GTK_WIDGET (self), "experiment.run", NULL);
}

/* --- The widget --- */

static void
elector_experiment_view_dispose (GObject *object)
{
  ElectorExperimentView *self = ELECTOR_EXPERIMENT_VIEW (object);

  stop (self);
  G_OBJECT_CLASS (elector_experiment_view_parent_class)->dispose (object);
  g_clear_pointer (&self->entries, g_array_unref);
}

static void
elector_experiment_view_class_init (ElectorExperimentViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_experiment_view_dispose;
  gtk_widget_class_install_action (widget_class, "experiment.run", NULL, run_action);
  gtk_widget_class_install_action (widget_class, "experiment.cancel", NULL, cancel_action);
  gtk_widget_class_install_action (widget_class, "experiment.show-run", "(uu)", show_run_action);
  gtk_widget_class_install_action (widget_class, "experiment.export", "s", export_action);
  gtk_widget_class_install_action (widget_class, "experiment.save", NULL, save_action);

  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_PLOT, ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-experiment-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorExperimentView, title, finding, description, parameters, runs, measure,
                         algorithms, run, progress, status, outcome, plot, curves, table);
  ELECTOR_BIND_CALLBACKS (widget_class, activated_cb, cancel, elector_lab_reveal);
}

static void
elector_experiment_view_init (ElectorExperimentView *self)
{
  guint n;
  const ElectorPreset *presets = elector_experiment_get_presets (&n);

  self->entries = g_array_new (FALSE, TRUE, sizeof (Entry));
  g_array_set_clear_func (self->entries, clear_entry);
  g_array_set_size (self->entries, n + 1);
  for (guint i = 0; i < n; i++)
    g_array_index (self->entries, Entry, i).preset = &presets[i];
  gtk_widget_init_template (GTK_WIDGET (self));
  elector_wheel_ignore (self->runs);
  elector_experiment_view_select (self, 0);
}

/* The algorithms that the experiment is about: bit i stands for algorithm i of the registry. */
guint32
elector_experiment_view_get_protocols (ElectorExperimentView *self)
{
  return elector_algorithms_get_chosen (self->algorithms);
}
