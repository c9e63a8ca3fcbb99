/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-quality.h"

#include "base/units.h"
#include "session/fault-tools.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>
#include <math.h>
#include <string.h>

/* A value that stays for so long is meant. */
#define SETTLE_MSEC 400

/* What the scales go up to. */
#define MAX_PERCENT 50.0

typedef enum
{
  LOSS,
  DUPLICATE,
  DELAY,
  N_SETTINGS
} Setting;

struct _ElectorQuality
{
  ElectorView parent_instance;

  gboolean changed[N_SETTINGS]; /* and not yet applied */
  guint timer;
  ElectorNodeId from;       /* of the link that it is about; 0: all links */
  ElectorNodeId to;
  gboolean one_way;

  /* Template children */
  GtkScale *loss;
  GtkScale *duplicate;
  GtkSpinButton *low;
  GtkSpinButton *high;
};

G_DEFINE_FINAL_TYPE (ElectorQuality, elector_quality, ELECTOR_TYPE_VIEW)

/* --- What is the case --- */

static double
to_msec (ElectorTime duration)
{
  return (double) duration / ELECTOR_MSEC;
}

static void
show_share (ElectorQuality *self, Setting setting, GtkScale *scale, guint per_million)
{
  double percent = per_million * 100.0 / ELECTOR_PER_MILLION;
  GtkAdjustment *adjustment = gtk_range_get_adjustment (GTK_RANGE (scale));

  if (self->changed[setting])
    return;
  /* A scenario may ask for more than what one usually wants. */
  gtk_adjustment_set_upper (adjustment, percent > MAX_PERCENT ? 100 : MAX_PERCENT);
  gtk_adjustment_set_value (adjustment, percent);
}

static void
elector_quality_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorQuality *self = ELECTOR_QUALITY (view);
  const ElectorNetwork *network = elector_simulation_get_network (simulation);
  const ElectorNetworkConfig *config = &network->config;

  if (MAX (self->from, self->to) > network->n_nodes)
    return;
  if (self->from != ELECTOR_NO_NODE)
    config = elector_network_get_config (network, self->from, self->to);
  show_share (self, LOSS, self->loss, config->loss);
  show_share (self, DUPLICATE, self->duplicate, config->duplicate);
  if (!self->changed[DELAY])
    {
      gtk_spin_button_set_value (self->low, to_msec (config->delay.low));
      gtk_spin_button_set_value (self->high, to_msec (config->delay.high));
    }
}

/* --- What is wanted --- */

static ElectorTime
get_duration (GtkSpinButton *spin)
{
  return (ElectorTime) round (gtk_spin_button_get_value (spin) * ELECTOR_MSEC);
}

static void
apply (ElectorQuality *self, Setting setting)
{
  static const ElectorFaultKind kinds[N_SETTINGS] = { ELECTOR_FAULT_LOSS, ELECTOR_FAULT_DUPLICATE,
                                                      ELECTOR_FAULT_DELAY };
  ElectorFault fault = { .kind = kinds[setting], .node = self->from, .peer = self->to, .one_way = self->one_way };

  self->changed[setting] = FALSE;
  if (setting == DELAY)
    fault.delay = (ElectorRange) { get_duration (self->low), get_duration (self->high) };
  else
    fault.per_million = (guint) round (gtk_range_get_value (GTK_RANGE (setting == LOSS ? self->loss : self->duplicate))
                                       * ELECTOR_PER_MILLION / 100);
  elector_tools_set_quality (elector_view_get_simulation (self), &fault);
}

/* Waits until the values stay. The shortest delay is never above the longest: the one that is changed takes the other
 * with it. */
static void
changed_cb (ElectorQuality *self, gpointer changed)
{
  if (elector_view_get_edited (self) == NULL)
    return;
  self->changed[changed == self->loss ? LOSS : changed == self->duplicate ? DUPLICATE : DELAY] = TRUE;
  g_clear_handle_id (&self->timer, g_source_remove);
  self->timer = g_timeout_add_once (SETTLE_MSEC, (GSourceOnceFunc) elector_quality_apply, self);
  if (changed == self->low && get_duration (self->high) < get_duration (self->low))
    gtk_spin_button_set_value (self->high, gtk_spin_button_get_value (self->low));
  if (changed == self->high && get_duration (self->low) > get_duration (self->high))
    gtk_spin_button_set_value (self->low, gtk_spin_button_get_value (self->high));
}

/* --- The widget --- */

/* What was meant for the old simulation is not applied to the new one. */
static void
elector_quality_changed (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorQuality *self = ELECTOR_QUALITY (view);

  g_clear_handle_id (&self->timer, g_source_remove);
  memset (self->changed, 0, sizeof self->changed);
}

static char *
elector_quality_format_percent (GtkScale *scale, double value, gpointer user_data)
{
  return g_strdup_printf (_("%g%%"), value);
}

static void
elector_quality_class_init (ElectorQualityClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_quality_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_quality_changed;
  g_type_ensure (ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-quality.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorQuality, loss, duplicate, low, high);
  ELECTOR_BIND_CALLBACKS (widget_class, changed_cb);
}

static void
elector_quality_init (ElectorQuality *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_scale_set_format_value_func (self->loss, elector_quality_format_percent, NULL, NULL);
  gtk_scale_set_format_value_func (self->duplicate, elector_quality_format_percent, NULL, NULL);
}

/* Which link it is about: in both directions, or one way only. 0 and 0 mean all links. What was changed and is not
 * applied yet is applied to the old one. */
void
elector_quality_set_link (ElectorQuality *self, ElectorNodeId from, ElectorNodeId to, gboolean one_way)
{
  elector_quality_apply (self);
  self->from = from;
  self->to = to;
  self->one_way = one_way;
  elector_view_update (self);
}

/* Applies at once what was changed: who closes it does not want to wait. */
void
elector_quality_apply (ElectorQuality *self)
{
  g_clear_handle_id (&self->timer, g_source_remove);
  for (guint i = 0; i < N_SETTINGS; i++)
    if (self->changed[i])
      apply (self, (Setting) i);
}
