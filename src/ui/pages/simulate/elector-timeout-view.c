/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-timeout-view.h"

#include "scene/timeout-chart.h"

struct _ElectorTimeoutView
{
  ElectorView parent_instance;

  guint timer;
  ElectorTime since;
  const ElectorLessonFailovers *failovers; /* or NULL */
};

G_DEFINE_FINAL_TYPE (ElectorTimeoutView, elector_timeout_view, ELECTOR_TYPE_VIEW)

static gboolean
init_chart (ElectorTimeoutView *self, ElectorTimeoutChart *chart)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorState *state = simulation != NULL ? elector_simulation_get_state (simulation) : NULL;

  if (state == NULL || self->timer >= state->config->protocol->timers.length)
    return FALSE;
  elector_timeout_chart_init_since (chart, elector_simulation_get_trace (simulation), state, self->timer, self->since);
  return TRUE;
}

static void
elector_timeout_view_update (ElectorView *view, ElectorSimulation *simulation)
{
  const ElectorLessonFailovers *failovers = ELECTOR_TIMEOUT_VIEW (view)->failovers;
  g_auto (ElectorTimeoutChart) chart = { 0 };
  g_autofree char *text = NULL;

  if (failovers != NULL)
    text = elector_failover_chart_describe (failovers->labels, failovers->times, failovers->length);
  else if (init_chart (ELECTOR_TIMEOUT_VIEW (view), &chart))
    text = elector_timeout_chart_describe (&chart);
  else
    return;
  gtk_accessible_update_property (GTK_ACCESSIBLE (view), GTK_ACCESSIBLE_PROPERTY_LABEL, text, -1);
  gtk_widget_queue_draw (GTK_WIDGET (view));
}

static void
elector_timeout_view_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  const ElectorLessonFailovers *failovers = ELECTOR_TIMEOUT_VIEW (widget)->failovers;
  g_auto (ElectorTimeoutChart) chart = { 0 };

  if (failovers != NULL)
    elector_failover_chart_paint (failovers->labels, failovers->times, failovers->length,
                                  elector_view_get_pen (widget, snapshot), gtk_widget_get_width (widget),
                                  gtk_widget_get_height (widget));
  else if (init_chart (ELECTOR_TIMEOUT_VIEW (widget), &chart))
    elector_timeout_chart_paint (&chart, elector_view_get_pen (widget, snapshot), gtk_widget_get_width (widget),
                                 gtk_widget_get_height (widget));
}

static void
elector_timeout_view_class_init (ElectorTimeoutViewClass *klass)
{
  ELECTOR_VIEW_CLASS (klass)->update = elector_timeout_view_update;
  GTK_WIDGET_CLASS (klass)->snapshot = elector_timeout_view_snapshot;
  gtk_widget_class_set_accessible_role (GTK_WIDGET_CLASS (klass), GTK_ACCESSIBLE_ROLE_IMG);
}

static void
elector_timeout_view_init (ElectorTimeoutView *self)
{
  gtk_widget_set_vexpand (GTK_WIDGET (self), TRUE);
  elector_timeout_view_set_timer (self, -1, -1);
}

void
elector_timeout_view_set_timer (ElectorTimeoutView *self, int timer, ElectorTime since)
{
  self->failovers = NULL;
  self->since = since;
  self->timer = (guint) timer;
  gtk_widget_set_visible (GTK_WIDGET (self), timer >= 0);
  if (timer >= 0)
    elector_view_queue_update (self);
}

void
elector_timeout_view_set_failovers (ElectorTimeoutView *self, const ElectorLessonFailovers *failovers)
{
  self->failovers = failovers;
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  elector_view_queue_update (self);
}
