/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-client-box.h"

#include "ui/widgets/template.h"

#include <math.h>

struct _ElectorClientBox
{
  ElectorView parent_instance;

  /* Template children */
  GtkSwitch *writes;
  GtkSwitch *reads;
  GtkSpinButton *interval;
  GtkSwitch *fencing;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorClientBox, elector_client_box, ELECTOR_TYPE_VIEW)

static void
elector_client_box_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorClientBox *self = ELECTOR_CLIENT_BOX (view);
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorStateClient *client = &state->client;
  ElectorTime interval = client->interval > 0 ? client->interval : client->read_interval;

  gtk_switch_set_active (self->writes, client->interval > 0);
  gtk_switch_set_active (self->reads, client->read_interval > 0);
  gtk_widget_set_visible (GTK_WIDGET (self->reads), elector_config_takes_reads (state->config));
  if (interval > 0)
    gtk_spin_button_set_value (self->interval, (double) interval / ELECTOR_MSEC);
  gtk_switch_set_active (self->fencing, client->fencing);
}

static ElectorFault
read_switch (ElectorClientBox *self, GtkSwitch *toggle)
{
  ElectorFault fault = { .kind = toggle == self->reads ? ELECTOR_FAULT_READS : ELECTOR_FAULT_WRITES };

  if (gtk_switch_get_active (toggle))
    fault.delay.low = fault.delay.high
      = (ElectorTime) round (gtk_spin_button_get_value (self->interval)) * ELECTOR_MSEC;
  return fault;
}

static void
switch_cb (ElectorClientBox *self, GParamSpec *pspec, GtkSwitch *toggle)
{
  ElectorFault fault = read_switch (self, toggle);

  if (elector_view_get_edited (self) != NULL)
    elector_simulation_intervene (elector_view_get_edited (self), &fault);
}

/* While the client neither writes nor reads, the interval is only what it would use. */
static void
interval_cb (ElectorClientBox *self)
{
  ElectorFault faults[2];
  guint n = 0;

  if (gtk_switch_get_active (self->writes))
    faults[n++] = read_switch (self, self->writes);
  if (gtk_switch_get_active (self->reads))
    faults[n++] = read_switch (self, self->reads);
  if (elector_view_get_edited (self) != NULL && n > 0)
    elector_simulation_intervene_together (elector_view_get_edited (self), faults, n);
}

static void
fencing_cb (ElectorClientBox *self)
{
  ElectorSimulation *simulation = elector_view_get_edited (self);
  ElectorFault fault = { .kind = ELECTOR_FAULT_FENCING };

  if (simulation == NULL)
    return;
  fault.on = gtk_switch_get_active (self->fencing);
  elector_simulation_intervene (simulation, &fault);
}

/* Most algorithms have no reads, and Raft's are never stale by default, so this is the way to both. */
static void
scenario_cb (ElectorClientBox *self)
{
  GtkWidget *popover = gtk_widget_get_ancestor (GTK_WIDGET (self), GTK_TYPE_POPOVER);

  for (; popover != NULL; popover = gtk_widget_get_ancestor (gtk_widget_get_parent (popover), GTK_TYPE_POPOVER))
    gtk_popover_popdown (GTK_POPOVER (popover));
  gtk_widget_activate_action (GTK_WIDGET (self), "win.show-scenario", "s", "stale-read");
}

static void
elector_client_box_class_init (ElectorClientBoxClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_client_box_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-client-box.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorClientBox, writes, reads, interval, fencing);
  ELECTOR_BIND_CALLBACKS (widget_class, switch_cb, interval_cb, fencing_cb, scenario_cb);
}

/* Fencing compares terms, so it has no effect on an algorithm without them. */
void
elector_client_box_set_has_fencing (ElectorClientBox *self, gboolean has_fencing)
{
  gtk_widget_set_visible (GTK_WIDGET (self->fencing), has_fencing);
}
