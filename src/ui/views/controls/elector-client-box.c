/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-client-box.h"

#include "session/fault-tools.h"
#include "ui/widgets/template.h"

#include <math.h>

struct _ElectorClientBox
{
  ElectorView parent_instance;

  /* Template children */
  GtkSwitch *writes;
  GtkSpinButton *interval;
  GtkSwitch *fencing;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorClientBox, elector_client_box, ELECTOR_TYPE_VIEW)

static void
elector_client_box_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorClientBox *self = ELECTOR_CLIENT_BOX (view);
  const ElectorStateClient *client = &elector_simulation_get_state (simulation)->client;

  gtk_switch_set_active (self->writes, client->interval > 0);
  if (client->interval > 0)
    gtk_spin_button_set_value (self->interval, (double) client->interval / ELECTOR_MSEC);
  gtk_switch_set_active (self->fencing, client->fencing);
}

static void
writes_cb (ElectorClientBox *self)
{
  ElectorSimulation *simulation = elector_view_get_edited (self);
  ElectorFault fault = { .kind = ELECTOR_FAULT_WRITES };

  if (simulation == NULL)
    return;
  if (gtk_switch_get_active (self->writes))
    fault.delay.low = fault.delay.high
      = (ElectorTime) round (gtk_spin_button_get_value (self->interval)) * ELECTOR_MSEC;
  elector_simulation_intervene (simulation, &fault);
}

/* While the client does not write, the interval is only what it would write at. */
static void
interval_cb (ElectorClientBox *self)
{
  if (elector_view_get_edited (self) != NULL && gtk_switch_get_active (self->writes))
    writes_cb (self);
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

static void
write_cb (ElectorClientBox *self)
{
  elector_tools_write (elector_view_get_simulation (self));
}

static void
elector_client_box_class_init (ElectorClientBoxClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_client_box_update;
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-client-box.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorClientBox, writes, interval, fencing);
  ELECTOR_BIND_CALLBACKS (widget_class, writes_cb, interval_cb, fencing_cb, write_cb);
}

/* Fencing compares terms, so it has no effect on an algorithm without them. */
void
elector_client_box_set_has_fencing (ElectorClientBox *self, gboolean has_fencing)
{
  gtk_widget_set_visible (GTK_WIDGET (self->fencing), has_fencing);
}
