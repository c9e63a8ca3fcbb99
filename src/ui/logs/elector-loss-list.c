/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-loss-list.h"

#include "diagnosis/loss-report.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-what-if-window.h"

#include <adwaita.h>
#include <glib/gi18n.h>

struct _ElectorLossList
{
  ElectorView parent_instance;

  ElectorClusterLog *log; /* or NULL */
  guint chosen;           /* the loss that one asks about, or G_MAXUINT */

  /* Template children */
  GtkListBox *list;
  GtkLabel *notes;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorLossList, elector_loss_list, ELECTOR_TYPE_VIEW)

static void
go_to_loss (ElectorSimulation *simulation, const ElectorLoss *loss)
{
  elector_simulation_seek_time (simulation, elector_loss_get_moment (loss, elector_simulation_get_trace (simulation)));
}

static void
loss_cb (ElectorLossList *self, GtkWidget *row)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  guint loss = GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (row), "loss"));

  if (elector_run_get_recording (elector_simulation_get_run (simulation)) != ELECTOR_RECORDING (self->log))
    return; /* another run is shown since the last frame */
  self->chosen = loss;
  go_to_loss (simulation, &g_array_index (elector_losses_get (self->log), ElectorLoss, loss));
}

/* --- The rows --- */

static GtkWidget *
make_loss_row (ElectorLossList *self, guint i)
{
  const ElectorLoss *loss = &g_array_index (elector_losses_get (self->log), ElectorLoss, i);
  const ElectorConfig *config = elector_trace_get_config (self->log->trace);
  g_autofree char *clock = elector_config_format_clock (config, loss->time), *what = elector_loss_format (loss, config);
  g_autofree char *title = g_markup_printf_escaped ("%.8s   %s", clock, what);
  g_autofree char *length = g_strdup_printf (
    _("%.1f s"), (double) elector_loss_get_length (loss, self->log->trace) / ELECTOR_SEC);
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "title", title, "activatable", TRUE, NULL);
  GtkWidget *label = gtk_label_new (length);

  gtk_widget_add_css_class (label, "dim-label");
  gtk_widget_set_tooltip_text (label, _("For so long nobody led"));
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), label);
  g_object_set_data (G_OBJECT (row), "loss", GUINT_TO_POINTER (i));
  g_signal_connect_object (row, "activated", G_CALLBACK (loss_cb), self, G_CONNECT_SWAPPED);
  return row;
}

static GtkWidget *
make_group_row (ElectorLossList *self, const ElectorLossGroup *group, gboolean is_open)
{
  g_autofree char *count = g_strdup_printf ("%u ×", group->losses->len);
  GtkWidget *badge = gtk_label_new (count), *row;

  row = g_object_new (ADW_TYPE_EXPANDER_ROW, "title", elector_loss_cause_to_text (group->cause),
                      "expanded", is_open, NULL);
  gtk_widget_add_css_class (badge, "loss-count");
  gtk_widget_set_valign (badge, GTK_ALIGN_CENTER);
  adw_expander_row_add_prefix (ADW_EXPANDER_ROW (row), badge);
  for (guint i = 0; i < group->losses->len; i++)
    adw_expander_row_add_row (ADW_EXPANDER_ROW (row), make_loss_row (self, g_array_index (group->losses, guint, i)));
  return row;
}

static void
show_log (ElectorLossList *self, ElectorClusterLog *log)
{
  g_autoptr (GPtrArray) groups = elector_losses_group (log);
  g_autofree char *notes = elector_cluster_log_format_notes (log);
  GtkWidget *row;

  g_set_object (&self->log, log);
  self->chosen = groups->len > 0 ? ((const ElectorLossGroup *) groups->pdata[0])->worst : G_MAXUINT;
  while ((row = gtk_widget_get_first_child (GTK_WIDGET (self->list))) != NULL)
    gtk_list_box_remove (self->list, row);
  for (guint i = 0; i < groups->len; i++)
    gtk_list_box_append (self->list, make_group_row (self, groups->pdata[i], i == 0));
  gtk_widget_set_visible (GTK_WIDGET (self->list), groups->len > 0);
  elector_label_tell (self->notes, notes);
}

static void
what_if_cb (ElectorLossList *self)
{
  elector_what_if_window_present (GTK_WINDOW (gtk_widget_get_root (GTK_WIDGET (self))), self->log, self->chosen,
                                  elector_view_get_simulation (self));
}

/* Goes to the loss that cost most. The simulation shows a run that was recorded. */
void
elector_loss_list_show_worst (ElectorSimulation *simulation)
{
  ElectorClusterLog *log = ELECTOR_CLUSTER_LOG (elector_run_get_recording (elector_simulation_get_run (simulation)));
  g_autoptr (GPtrArray) groups = elector_losses_group (log);

  if (groups->len > 0)
    go_to_loss (simulation, &g_array_index (elector_losses_get (log), ElectorLoss,
                                            ((const ElectorLossGroup *) groups->pdata[0])->worst));
}

static void
elector_loss_list_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorRecording *source = elector_run_get_recording (elector_simulation_get_run (simulation));

  if (source != NULL && ELECTOR_LOSS_LIST (view)->log != ELECTOR_CLUSTER_LOG (source))
    show_log (ELECTOR_LOSS_LIST (view), ELECTOR_CLUSTER_LOG (source));
}

static void
elector_loss_list_dispose (GObject *object)
{
  g_clear_object (&ELECTOR_LOSS_LIST (object)->log);
  G_OBJECT_CLASS (elector_loss_list_parent_class)->dispose (object);
}

static void
elector_loss_list_class_init (ElectorLossListClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_loss_list_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_loss_list_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-loss-list.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLossList, list, notes);
  gtk_widget_class_bind_template_callback (widget_class, what_if_cb);
}
