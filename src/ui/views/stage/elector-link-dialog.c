/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-link-dialog.h"

#include "core/node-ids.h"
#include "session/fault-tools.h"
#include "ui/widgets/elector-quality.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

struct _ElectorLinkDialog
{
  AdwWindow parent_instance;

  ElectorSimulation *simulation;
  ElectorNodeId node;
  ElectorNodeId peer;
  gboolean updating; /* the widgets follow the simulation, not the other way round */

  /* Template children */
  GtkSpinButton *peer_spin;
  AdwActionRow *there_row;
  GtkSwitch *there;
  AdwActionRow *back_row;
  GtkSwitch *back;
  AdwComboRow *direction;
  ElectorQuality *quality;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorLinkDialog, elector_link_dialog, ADW_TYPE_WINDOW)

static guint32
get_id (ElectorLinkDialog *self, guint node)
{
  return elector_config_get_id (elector_simulation_get_state (self->simulation)->config, node);
}

/* The spin button steps through the nodes, and shows their ids. */
static gboolean
peer_output_cb (ElectorLinkDialog *self, GtkSpinButton *spin)
{
  g_autofree char *text = NULL;

  if (self->simulation == NULL)
    return FALSE;
  text = g_strdup_printf ("%u", get_id (self, (guint) gtk_spin_button_get_value_as_int (spin)));
  if (!g_str_equal (gtk_editable_get_text (GTK_EDITABLE (spin)), text))
    gtk_editable_set_text (GTK_EDITABLE (spin), text);
  return TRUE;
}

/* An id that no node has leaves the choice as it was. */
static int
peer_input_cb (ElectorLinkDialog *self, double *value, GtkSpinButton *spin)
{
  ElectorNodeId node;

  if (self->simulation == NULL)
    return FALSE;
  *value = elector_config_parse_node (elector_simulation_get_state (self->simulation)->config,
                                      gtk_editable_get_text (GTK_EDITABLE (spin)), &node, NULL) ? node : self->peer;
  return TRUE;
}

static void
update_row (AdwActionRow *row, GtkSwitch *widget, guint32 from, guint32 to, gboolean open, gboolean separated)
{
  g_autofree char *title = g_strdup_printf (_("Messages from %u to %u Get Through"), from, to);

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), title);
  adw_action_row_set_subtitle (row, separated ? _("A partition separates them until the network is healed") : "");
  gtk_widget_set_sensitive (GTK_WIDGET (row), !separated);
  gtk_switch_set_active (widget, open);
  gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, title, -1);
}

static void
update (ElectorLinkDialog *self)
{
  const ElectorNetwork *network = elector_simulation_get_network (self->simulation);
  gboolean separated;

  if (network->n_nodes < 2 || self->node > network->n_nodes)
    {
      gtk_window_close (GTK_WINDOW (self));
      return;
    }
  gtk_spin_button_set_range (self->peer_spin, 1, network->n_nodes); /* which may change the value */
  separated = elector_tools_get_link (network, self->node, self->peer) == ELECTOR_LINK_SEPARATED;
  self->updating = TRUE;
  update_row (self->there_row, self->there, get_id (self, self->node), get_id (self, self->peer),
              elector_network_is_open (network, self->node, self->peer), separated);
  update_row (self->back_row, self->back, get_id (self, self->peer), get_id (self, self->node),
              elector_network_is_open (network, self->peer, self->node), separated);
  self->updating = FALSE;
}

static void
direction_cb (ElectorLinkDialog *self)
{
  guint selected = adw_combo_row_get_selected (self->direction);
  gboolean there = selected == 1, back = selected == 2;

  elector_quality_set_link (self->quality, back ? self->peer : self->node, back ? self->node : self->peer,
                            there || back);
}

/* What lies in both directions of a link, or in one. */
static void
offer_directions (ElectorLinkDialog *self)
{
  g_autofree char *there = g_strdup_printf (_("%u to %u"), get_id (self, self->node), get_id (self, self->peer));
  g_autofree char *back = g_strdup_printf (_("%u to %u"), get_id (self, self->peer), get_id (self, self->node));
  const char *const names[] = { _("Both Directions"), there, back, NULL };
  g_autoptr (GtkStringList) list = gtk_string_list_new (names);

  adw_combo_row_set_model (self->direction, G_LIST_MODEL (list));
  direction_cb (self);
}

/* Passes over the node itself. */
static void
peer_changed_cb (ElectorLinkDialog *self)
{
  ElectorNodeId peer;

  if (self->peer_spin == NULL) /* what was typed is taken over when the window closes */
    return;
  peer = (ElectorNodeId) gtk_spin_button_get_value_as_int (self->peer_spin);
  if (peer == self->node)
    {
      double n_nodes = gtk_adjustment_get_upper (gtk_spin_button_get_adjustment (self->peer_spin));
      gboolean up = (self->peer < peer && peer < n_nodes) || peer == 1;

      gtk_spin_button_set_value (self->peer_spin, up ? peer + 1 : peer - 1);
      return;
    }
  self->peer = peer;
  offer_directions (self);
  update (self);
}

static void
switched_cb (ElectorLinkDialog *self, GParamSpec *pspec, GtkSwitch *widget)
{
  gboolean there = widget == self->there;
  ElectorFault fault = { .kind = gtk_switch_get_active (widget) ? ELECTOR_FAULT_RESTORE : ELECTOR_FAULT_CUT,
                         .node = there ? self->node : self->peer,
                         .peer = there ? self->peer : self->node,
                         .one_way = TRUE };

  if (!self->updating)
    elector_simulation_intervene (self->simulation, &fault);
}

static void
elector_link_dialog_dispose (GObject *object)
{
  ElectorLinkDialog *self = ELECTOR_LINK_DIALOG (object);

  self->updating = TRUE;
  if (self->quality != NULL)
    elector_quality_apply (self->quality);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_LINK_DIALOG);
  g_clear_object (&self->simulation);
  G_OBJECT_CLASS (elector_link_dialog_parent_class)->dispose (object);
}

static void
elector_link_dialog_class_init (ElectorLinkDialogClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  g_type_ensure (ELECTOR_TYPE_QUALITY);
  G_OBJECT_CLASS (klass)->dispose = elector_link_dialog_dispose;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-link-dialog.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLinkDialog, peer_spin, there_row, there, back_row, back, direction,
                         quality);
  ELECTOR_BIND_CALLBACKS (widget_class, direction_cb, peer_changed_cb, peer_input_cb, peer_output_cb, switched_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "window.close", NULL);
}

/* Opens the window for the links of node, over parent's. Borrowed. NULL for a system of one node, which has no link. */
ElectorLinkDialog *
elector_link_dialog_present (GtkWidget *parent, ElectorSimulation *simulation, ElectorNodeId node)
{
  guint n_nodes = elector_simulation_get_state (simulation)->network.n_nodes;
  guint32 id = elector_config_get_id (elector_simulation_get_state (simulation)->config, node);
  g_autofree char *title = g_strdup_printf (_("Links of Node %u"), id);
  ElectorLinkDialog *self;

  if (n_nodes < 2)
    return NULL;
  self = g_object_new (ELECTOR_TYPE_LINK_DIALOG, "title", title, "transient-for", gtk_widget_get_root (parent), NULL);
  self->simulation = g_object_ref (simulation);
  self->node = node;
  self->peer = node == 1 ? 2 : 1;
  gtk_spin_button_set_range (self->peer_spin, 1, n_nodes);
  gtk_spin_button_set_value (self->peer_spin, self->peer);
  gtk_editable_set_width_chars (GTK_EDITABLE (self->peer_spin), get_id (self, n_nodes) > 999 ? 6 : 3);
  peer_output_cb (self, self->peer_spin);
  elector_view_set_simulation (self->quality, simulation);
  offer_directions (self);
  update (self);
  g_signal_connect_object (simulation, "moved", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  elector_dialog_fit (GTK_WINDOW (self), GTK_WINDOW (gtk_widget_get_root (parent)));
  gtk_window_present (GTK_WINDOW (self));
  return self;
}
