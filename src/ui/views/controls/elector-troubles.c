/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-troubles.h"

#include "core/node-ids.h"
#include "core/stores.h"
#include "session/fault-tools.h"
#include "ui/views/setup/elector-network-rows.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-client-box.h"

#include <glib/gi18n.h>

struct _ElectorTroubles
{
  ElectorView parent_instance;

  ElectorNodeId targets[2]; /* the leaders that the two buttons name, or zeros */
  gboolean is_cramped; /* The buttons of two leaders have not had room for their labels. */
  gboolean is_folded;  /* A button that has an icon has no label. */
  int width;           /* of the row when it was last fitted */

  /* Template children */
  GtkWidget *split; /* Partition, or Heal */
  GtkStack *faces;
  GtkWidget *partition_label;
  GtkWidget *heal_label;
  GtkWidget *write;
  GtkWidget *write_other;
  GtkMenuButton *write_menu;
  GtkWidget *quality_label;
  GtkMenuButton *client;
  ElectorClientBox *client_box;
  GtkMenuButton *quality;
};

G_DEFINE_FINAL_TYPE (ElectorTroubles, elector_troubles, ELECTOR_TYPE_VIEW)

/* --- Partitions and writes --- */

/* Cuts the leader off from the nodes that keep it in office. An elected leader keeps its next neighbors, as a minority.
 * The holder of a lock and an appointed leader depend on servers, which a program need not declare, so such a leader is
 * cut off alone. While nobody leads, the last node that is no server stands in for the leader. */
static void
partition (ElectorSimulation *simulation)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  guint n_nodes = state->config->n_nodes;
  guint n_cut_off = elector_protocol_elects (state->config->protocol) ? MAX (1, (n_nodes - 1) / 2) : 1;
  guint16 groups[ELECTOR_MAX_NODES] = { 0 };
  ElectorNodeId first;

  if (elector_state_find_leaders (state, &first, 1) == 0)
    for (first = (ElectorNodeId) n_nodes; first > 1 && elector_config_is_server (state->config, first);)
      first--;
  for (guint i = 0; i < n_cut_off; i++)
    {
      guint position = (elector_config_get_ring_position (state->config, first) + i) % n_nodes;

      groups[elector_config_get_ring_node (state->config, position) - 1] = 1;
    }
  elector_tools_partition (simulation, groups);
}

static void
split_cb (ElectorTroubles *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (gtk_widget_has_css_class (self->split, "lasts"))
    elector_simulation_intervene (simulation, &(ElectorFault) { .kind = ELECTOR_FAULT_HEAL });
  else
    partition (simulation);
}

static void
set_heals (ElectorTroubles *self, gboolean heals)
{
  gtk_stack_set_visible_child_name (self->faces, heals ? "heal" : "partition");
  elector_css_class_set (self->split, "lasts", heals);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->split), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  heals ? _("Heal") : _("Partition"), -1);
  gtk_widget_set_tooltip_text (self->split,
                               heals ? _("Heal the network: all nodes can reach each other again (Shift+H). To split a "
                                         "group further, draw a line through it")
                                     : _("Cut the leader off from most nodes. To choose the sides, draw a line across "
                                         "the stage, or select nodes with Ctrl+Space and press Shift+I"));
}

static void
write_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulation *simulation = elector_view_get_simulation (widget);
  ElectorFault fault = { .kind = ELECTOR_FAULT_WRITE, .node = (ElectorNodeId) g_variant_get_uint32 (parameter) };

  if (fault.node <= elector_simulation_get_state (simulation)->config->n_nodes)
    elector_simulation_intervene (simulation, &fault);
}

static void
write_cb (ElectorTroubles *self, GtkWidget *button)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorNodeId node = self->targets[button == self->write_other];

  if (node != ELECTOR_NO_NODE || elector_state_find_leaders (elector_simulation_get_state (simulation), &node, 1) > 0)
    gtk_widget_activate_action (GTK_WIDGET (self), "troubles.write", "u", (guint) node);
  else
    elector_tools_write (simulation);
}

static char *
format_write (const ElectorState *state, guint node)
{
  /* Translators: a button that sends a write to the node with this id; keep it short */
  return node != ELECTOR_NO_NODE ? g_strdup_printf (_("Write to %u"), elector_config_get_id (state->config, node))
                                 : g_strdup (_("Write"));
}

static void
fill_write_menu (GtkMenuButton *button, gpointer self)
{
  const ElectorState *state = elector_simulation_get_state (elector_view_get_simulation (self));
  g_autoptr (GMenu) menu = g_menu_new ();

  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (elector_status_leads (&state->nodes[node - 1].status))
      {
        g_autofree char *label = format_write (state, node);
        g_autofree char *action = g_strdup_printf ("troubles.write(uint32 %u)", node);

        g_menu_append (menu, label, action);
      }
  gtk_menu_button_set_menu_model (button, G_MENU_MODEL (menu));
}

static gboolean
is_in_menu (ElectorTroubles *self)
{
  return gtk_widget_get_ancestor (GTK_WIDGET (self), GTK_TYPE_POPOVER) != NULL;
}

static GtkLabel *
get_label (GtkWidget *button)
{
  return GTK_LABEL (gtk_button_get_child (GTK_BUTTON (button)));
}

static gboolean
lacks_room_for_pair (ElectorTroubles *self)
{
  return gtk_widget_get_mapped (self->write_other) && gtk_widget_get_width (self->write_other) > 0
         && (pango_layout_is_ellipsized (gtk_label_get_layout (get_label (self->write)))
             || pango_layout_is_ellipsized (gtk_label_get_layout (get_label (self->write_other))));
}

/* Two leaders have a button each, and more have a menu. The second button takes the room of the label "Delay and Loss".
 * The pair does not raise the row's minimum width, which could fold the legend and move the nodes: if the pair lacks
 * room, the menu replaces it. */
static void
update_writes (ElectorTroubles *self, const ElectorState *state)
{
  GtkWidget *buttons[] = { self->write, self->write_other };
  gboolean has_pair = FALSE;

  self->is_cramped = state->n_leaders == 2 && (self->is_cramped || lacks_room_for_pair (self));
  has_pair = state->n_leaders == 2 && !self->is_cramped;
  self->targets[0] = self->targets[1] = ELECTOR_NO_NODE;
  if (has_pair)
    elector_state_find_leaders (state, self->targets, 2);
  for (guint i = 0; i < G_N_ELEMENTS (buttons); i++)
    {
      g_autofree char *label = format_write (state, self->targets[i]);

      if (g_strcmp0 (label, gtk_button_get_label (GTK_BUTTON (buttons[i]))) != 0)
        gtk_button_set_label (GTK_BUTTON (buttons[i]), label);
      gtk_label_set_ellipsize (get_label (buttons[i]), has_pair ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
    }
  gtk_widget_set_visible (self->write, state->n_leaders < 2 || has_pair);
  gtk_widget_set_visible (self->write_other, has_pair);
  gtk_widget_set_visible (GTK_WIDGET (self->write_menu), state->n_leaders >= 2 && !has_pair);
  gtk_widget_set_visible (self->quality_label, !self->is_folded && (!has_pair || is_in_menu (self)));
}

/* --- The widget --- */

static void
elector_troubles_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorTroubles *self = ELECTOR_TROUBLES (view);
  const ElectorNetwork *network = elector_simulation_get_network (simulation);
  const ElectorState *state = elector_simulation_get_state (simulation);
  gboolean has_terms = (state->config->protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0;
  ElectorRange usual = elector_scenario_get_network (elector_simulation_get_scenario (simulation))->delay;
  double factor = usual.high > 0 ? (double) network->config.delay.high / (double) usual.high : 1;
  gboolean whole = elector_network_is_whole (network);
  gboolean has_stalls = FALSE;

  for (guint i = 0; i < state->config->n_nodes; i++)
    has_stalls |= state->nodes[i].stalls.duration > 0;
  update_writes (self, state);
  gtk_widget_set_visible (self->split, !whole || network->n_nodes > 1);
  if (gtk_widget_has_css_class (self->split, "lasts") == whole)
    set_heals (self, !whole);
  /* A button looks pressed as long as its trouble lasts. */
  elector_css_class_set (self->quality, "lasts",
                         factor > 1.01 || elector_network_config_get_any_loss (&network->config) > 0 || has_stalls);
  elector_css_class_set (self->client, "lasts", state->client.interval > 0);
  elector_client_box_set_has_fencing (self->client_box, has_terms || state->client.fencing);
}

/* The row may shrink while the run is paused. With a layout manager, the widget gets no size_allocate(). */
static void
elector_troubles_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  ElectorTroubles *self = ELECTOR_TROUBLES (widget);

  GTK_WIDGET_CLASS (elector_troubles_parent_class)->snapshot (widget, snapshot);
  if (lacks_room_for_pair (self))
    elector_view_queue_update (self);
}

static void
elector_troubles_class_init (ElectorTroublesClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  widget_class->snapshot = elector_troubles_snapshot;
  ELECTOR_VIEW_CLASS (klass)->update = elector_troubles_update;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CLIENT_BOX, ELECTOR_TYPE_NETWORK_ROWS);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-troubles.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorTroubles, split, faces, write, client, client_box, quality,
                         write_other, write_menu, quality_label, partition_label, heal_label);
  gtk_widget_class_install_action (widget_class, "troubles.write", "u", write_action);
  ELECTOR_BIND_CALLBACKS (widget_class, split_cb, write_cb);
}

static void
elector_troubles_init (ElectorTroubles *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  set_heals (self, FALSE);
  gtk_menu_button_set_create_popup_func (self->write_menu, fill_write_menu, self, NULL);
}

/* Leaves only the partition and single writes. */
void
elector_troubles_set_brief (ElectorTroubles *self)
{
  gtk_widget_set_visible (GTK_WIDGET (self->client), FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self->quality), FALSE);
}

static int
fold (ElectorTroubles *self, gboolean is_folded)
{
  int width;

  self->is_folded = is_folded;
  gtk_widget_set_visible (self->partition_label, !is_folded);
  gtk_widget_set_visible (self->heal_label, !is_folded);
  gtk_widget_set_visible (self->quality_label, !is_folded);
  gtk_widget_measure (GTK_WIDGET (self), GTK_ORIENTATION_HORIZONTAL, -1, &width, NULL, NULL, NULL);
  return width;
}

/* Hides the labels of the buttons that have an icon if the row would be wider than room. Returns its width. */
int
elector_troubles_fit (ElectorTroubles *self, int room)
{
  int width;

  /* A second leader must not change how the row folds, so the row keeps the width that it had with one. */
  if (self->targets[0] != ELECTOR_NO_NODE && self->width > 0 && (self->width <= room || self->is_folded))
    return self->width;
  width = fold (self, FALSE);
  self->width = width <= room ? width : fold (self, TRUE);
  if (self->targets[0] != ELECTOR_NO_NODE)
    elector_view_update (self);
  return self->width;
}
