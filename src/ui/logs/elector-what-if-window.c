/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-what-if-window.h"

#include "diagnosis/loss-report.h"
#include "export/paper-run.h"
#include "ui/save.h"
#include "ui/simulate/elector-time-bar.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

struct _ElectorWhatIfWindow
{
  AdwWindow parent_instance;

  ElectorClusterLog *log;
  ElectorSimulation *simulation; /* that shows the log */
  guint loss;
  ElectorWhatIf *answer; /* when it is there */
  GCancellable *cancellable;

  /* Template children */
  GtkStack *stack;
  GtkLabel *headline;
  GtkLabel *fault;
  GtkGrid *grid;
  GtkLabel *ticket;
  GtkButton *watch;
  AdwToastOverlay *toasts;
};

G_DEFINE_FINAL_TYPE (ElectorWhatIfWindow, elector_what_if_window, ADW_TYPE_WINDOW)

/* --- The answer --- */

/* Two lines, one below the other. */
static GtkWidget *
make_pair (const char *first, const char *first_class, const char *second)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  gtk_widget_set_valign (box, GTK_ALIGN_CENTER);
  gtk_box_append (GTK_BOX (box), elector_label_new (first, first_class));
  if (second != NULL)
    gtk_box_append (GTK_BOX (box), elector_label_new (second, "caption"));
  return box;
}

/* Who led when, in a typical run. */
static GtkWidget *
make_bar (const ElectorRemedy *remedy)
{
  g_autoptr (ElectorSimulation) simulation = NULL;
  ElectorTimeBar *bar = g_object_new (ELECTOR_TYPE_TIME_BAR, "hexpand", TRUE, "valign", GTK_ALIGN_CENTER, NULL);

  if (remedy->typical == NULL)
    return GTK_WIDGET (bar);
  simulation = elector_simulation_new (elector_run_get_scenario (remedy->typical));
  elector_simulation_show_run (simulation, g_object_ref (remedy->typical));
  elector_time_bar_set_even (bar);
  elector_view_set_simulation (bar, simulation);
  return GTK_WIDGET (bar);
}

static void
add_remedy (ElectorWhatIfWindow *self, int row, const ElectorRemedy *remedy)
{
  g_autofree char *count = g_strdup_printf (_("%u of %u"), remedy->n_lost, self->answer->n_runs);
  g_autofree char *lost = elector_remedy_format_loss (remedy);
  gboolean helps = remedy == elector_what_if_find_best (self->answer);
  GtkWidget *left = make_pair (elector_remedy_get_name (remedy), "heading", remedy->option);
  GtkWidget *right = make_pair (count, helps ? "what-if-good" : "what-if-bad", lost);

  gtk_grid_attach (self->grid, left, 0, row, 1, 1);
  gtk_grid_attach (self->grid, make_bar (remedy), 1, row, 1, 1);
  gtk_grid_attach (self->grid, right, 2, row, 1, 1);
}

/* What one can watch: what helped, or else how it was. */
static const ElectorRemedy *
find_watched (ElectorWhatIfWindow *self)
{
  const ElectorRemedy *best = elector_what_if_find_best (self->answer);

  return best != NULL ? best : &g_array_index (self->answer->remedies, ElectorRemedy, 0);
}

static void
show_remedies (ElectorWhatIfWindow *self)
{
  g_autofree char *fault = elector_what_if_format_fault (self->answer, self->log), *text = NULL;
  /* Translators: one of the runs that are listed, such as "As it was" */
  g_autofree char *watch = g_strdup_printf (_("Watch “%s”"), elector_remedy_get_name (find_watched (self)));

  /* Translators: what happens ("n1 hears nobody for 6.3 s"), and how many runs were made */
  text = g_strdup_printf (_("The same fault, in %2$u simulated runs for each setting: %1$s."), fault,
                          self->answer->n_runs);
  gtk_label_set_label (self->fault, text);
  gtk_button_set_label (self->watch, watch);
  for (guint i = 0; i < self->answer->remedies->len; i++)
    add_remedy (self, (int) i, &g_array_index (self->answer->remedies, ElectorRemedy, i));
}

/* Without an answer there was nothing to simulate. */
static void
show_answer (ElectorWhatIfWindow *self)
{
  const ElectorLoss *loss = &g_array_index (elector_losses_get (self->log), ElectorLoss, self->loss);
  g_autoptr (GPtrArray) groups = elector_losses_group (self->log);
  g_autofree char *ticket = elector_losses_format_ticket (self->log, groups, loss, self->answer);
  g_autofree char *conclusion = elector_loss_format_conclusion (loss, elector_trace_get_config (self->log->trace),
                                                                self->answer);

  if (self->answer != NULL)
    show_remedies (self);
  gtk_label_set_label (self->headline, conclusion);
  gtk_widget_set_visible (GTK_WIDGET (self->fault), self->answer != NULL);
  gtk_label_set_label (self->ticket, ticket);
  gtk_stack_set_visible_child_name (self->stack, "answer");
  gtk_widget_child_focus (GTK_WIDGET (self->stack), GTK_DIR_TAB_FORWARD);
}

/* --- Finding it --- */

static void
simulate (GTask *task, gpointer source, gpointer data, GCancellable *cancellable)
{
  ElectorWhatIfWindow *self = source;
  GError *error = NULL;
  ElectorWhatIf *answer = elector_what_if_new (self->log,
                                               &g_array_index (elector_losses_get (self->log), ElectorLoss, self->loss),
                                               ELECTOR_WHAT_IF_RUNS, cancellable, &error);

  if (answer != NULL)
    g_task_return_pointer (task, answer, (GDestroyNotify) elector_what_if_free);
  else
    g_task_return_error (task, error);
}

static void
simulated_cb (GObject *source, GAsyncResult *result, gpointer data)
{
  ElectorWhatIfWindow *self = ELECTOR_WHAT_IF_WINDOW (source);
  g_autoptr (GError) error = NULL;

  self->answer = g_task_propagate_pointer (G_TASK (result), &error);
  if (self->answer != NULL)
    show_answer (self);
  else if (!g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    adw_toast_overlay_add_toast (self->toasts, elector_toast_new (error->message));
}

/* --- What one can do with it --- */

static void
copy_cb (ElectorWhatIfWindow *self)
{
  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (self)), gtk_label_get_label (self->ticket));
  adw_toast_overlay_add_toast (self->toasts, adw_toast_new (_("The text has been copied")));
}

/* The typical runs one above the other, from the fault on, whatever the window's colors are. */
GBytes *
elector_what_if_window_print (ElectorWhatIfWindow *self, GError **error)
{
  const ElectorWhatIf *answer = self->answer;
  g_autoptr (ElectorShowdownShot) shot = g_new0 (ElectorShowdownShot, 1);

  shot->title = elector_what_if_format_headline (answer);
  shot->end = answer->ends + (answer->ends - answer->begins) / 2;
  for (guint i = 0; i < answer->remedies->len; i++)
    {
      const ElectorRemedy *remedy = &g_array_index (answer->remedies, ElectorRemedy, i);
      ElectorShowdownSide *side = &shot->sides[shot->n_sides];
      g_autofree char *count = g_strdup_printf (_("%u of %u"), remedy->n_lost, answer->n_runs);
      g_autofree char *lost = elector_remedy_format_loss (remedy);

      if (remedy->typical == NULL)
        continue;
      shot->n_sides++;
      side->name = g_strdup_printf ("%s: %s %s", elector_remedy_get_name (remedy), count, lost);
      side->run = g_object_ref (remedy->typical);
      side->trace = g_object_ref (elector_run_get_trace (remedy->typical));
      shot->end = MIN (shot->end, elector_trace_get_end (side->trace)->time);
    }
  return elector_paper_print_timelines (ELECTOR_EXPORT_PNG, shot, answer->begins - ELECTOR_SEC / 2, shot->end, error);
}

static void
saved_cb (GtkWidget *widget, const char *text, const GError *error)
{
  if (ELECTOR_WHAT_IF_WINDOW (widget)->toasts != NULL) /* the window is still there */
    adw_toast_overlay_add_toast (ELECTOR_WHAT_IF_WINDOW (widget)->toasts, elector_toast_new (text));
}

static void
save_cb (ElectorWhatIfWindow *self)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) picture = elector_what_if_window_print (self, &error);

  if (picture != NULL)
    elector_save (GTK_WIDGET (self), picture, _("Save Picture"), "election.png", saved_cb);
  else
    saved_cb (GTK_WIDGET (self), error->message, error);
}

/* Plays that run from the fault on. It is an ordinary one: its nodes have numbers. */
static void
watch_cb (ElectorWhatIfWindow *self)
{
  const ElectorRemedy *shown = find_watched (self);
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  g_autoptr (ElectorBranches) branches = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_run_get_scenario (shown->typical));
  parts.config.names = NULL;
  parts.title = g_strdup (elector_remedy_get_name (shown));
  scenario = elector_scenario_new (&parts);
  run = elector_run_new_planned (scenario, elector_run_get_last (shown->typical));
  branches = elector_branches_new (run);

  elector_run_advance (run, self->answer->ends);
  elector_simulation_take (self->simulation, branches);
  elector_simulation_seek_time (self->simulation, self->answer->begins - ELECTOR_SEC / 2);
  elector_simulation_set_playing (self->simulation, TRUE);
  gtk_window_close (GTK_WINDOW (self));
}

/* --- The window --- */

static void
elector_what_if_window_dispose (GObject *object)
{
  ElectorWhatIfWindow *self = ELECTOR_WHAT_IF_WINDOW (object);

  g_clear_object (&self->cancellable);
  g_clear_pointer (&self->answer, elector_what_if_free);
  g_clear_object (&self->log);
  g_clear_object (&self->simulation);
  G_OBJECT_CLASS (elector_what_if_window_parent_class)->dispose (object);
}

static void
elector_what_if_window_class_init (ElectorWhatIfWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_what_if_window_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-what-if-window.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorWhatIfWindow, stack, headline, fault, grid, ticket, watch, toasts);
  ELECTOR_BIND_CALLBACKS (widget_class, copy_cb, save_cb, watch_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
}

static void
elector_what_if_window_init (ElectorWhatIfWindow *self)
{
  self->cancellable = g_cancellable_new ();
  g_signal_connect_object (self, "unrealize", G_CALLBACK (g_cancellable_cancel), self->cancellable, G_CONNECT_SWAPPED);
  gtk_widget_init_template (GTK_WIDGET (self));
}

/* Simulates a loss of the log, a number in its list, and shows what comes of it. simulation shows the log. */
ElectorWhatIfWindow *
elector_what_if_window_present (GtkWindow *parent, ElectorClusterLog *log, guint loss, ElectorSimulation *simulation)
{
  ElectorWhatIfWindow *self = g_object_new (ELECTOR_TYPE_WHAT_IF_WINDOW, "transient-for", parent, "modal", TRUE, NULL);
  g_autoptr (GTask) task = g_task_new (self, self->cancellable, simulated_cb, NULL);

  self->log = g_object_ref (log);
  self->loss = loss;
  self->simulation = g_object_ref (simulation);
  elector_dialog_fit (GTK_WINDOW (self));
  gtk_window_present (GTK_WINDOW (self));
  if (elector_what_if_is_possible (&g_array_index (elector_losses_get (log), ElectorLoss, loss)))
    g_task_run_in_thread (task, simulate);
  else
    show_answer (self);
  return self;
}
