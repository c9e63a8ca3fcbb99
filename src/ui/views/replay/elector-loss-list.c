/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-loss-list.h"

#include "logs/diagnosis/incident-text.h"
#include "logs/replay/elector-replay.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "loss-summary.h"

struct _ElectorLossList
{
  ElectorView parent_instance;

  ElectorRecording *recording; /* or NULL */

  /* Template children */
  GtkLabel *title;
  GtkLabel *cause;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorLossList, elector_loss_list, ELECTOR_TYPE_VIEW)

/* Plays a replay from its beginning. */
void
elector_loss_list_show_worst (ElectorSimulation *simulation)
{
  elector_simulation_seek_time (simulation, 0);
  elector_simulation_set_playing (simulation, TRUE);
}

static void
elector_loss_list_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorLossList *self = ELECTOR_LOSS_LIST (view);
  ElectorRecording *recording = elector_run_get_observation (elector_simulation_get_run (simulation));
  g_autofree char *title = NULL, *label = NULL, *explanation = NULL, *cause = NULL;
  const ElectorIncident *incident;

  if (!g_set_object (&self->recording, recording) || recording == NULL)
    return;
  incident = elector_replay_get_incident (ELECTOR_REPLAY (recording));
  title = elector_loss_summary_format_headline (recording);
  label = elector_loss_summary_format_answer (recording);
  explanation = incident != NULL ? elector_incident_format_cause (incident) : NULL;
  cause = g_strjoin (" ", label, explanation, NULL);
  gtk_label_set_label (self->title, title);
  gtk_label_set_label (self->cause, cause);
}

static void
elector_loss_list_dispose (GObject *object)
{
  g_clear_object (&ELECTOR_LOSS_LIST (object)->recording);
  G_OBJECT_CLASS (elector_loss_list_parent_class)->dispose (object);
}

static void
elector_loss_list_class_init (ElectorLossListClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_loss_list_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_loss_list_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-loss-list.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLossList, title, cause);
}
