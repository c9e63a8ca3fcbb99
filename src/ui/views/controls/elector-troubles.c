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

/* A menu of nodes lists at most so many. Each node's own menu can send to it too. */
#define MAX_LISTED_NODES 20

/* The buttons that send one kind of request. */
typedef struct
{
  ElectorFaultKind kind;
  GtkWidget *pair[2]; /* The first one is also for a single leader, or none. */
  GtkMenuButton *menu;
} Requests;

struct _ElectorTroubles
{
  ElectorView parent_instance;

  Requests requests[2];     /* writes, and reads */
  ElectorNodeId targets[2]; /* the leaders that a pair of buttons names, or zeros */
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
  GtkWidget *read;
  GtkWidget *read_other;
  GtkMenuButton *read_menu;
  GtkWidget *quality_label;
  GtkMenuButton *client;
  ElectorClientBox *client_box;
  GtkMenuButton *quality;
};

G_DEFINE_FINAL_TYPE (ElectorTroubles, elector_troubles, ELECTOR_TYPE_VIEW)

/* --- Partitions --- */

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

/* --- Writes and reads --- */

static void
send_request (ElectorTroubles *self, ElectorFaultKind kind, guint node)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (node <= elector_simulation_get_state (simulation)->config->n_nodes)
    elector_simulation_intervene (simulation, &(ElectorFault) { .kind = kind, .node = (ElectorNodeId) node });
}

static void
send_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  send_request (ELECTOR_TROUBLES (widget), g_str_equal (name, "troubles.read") ? ELECTOR_FAULT_READ : ELECTOR_FAULT_WRITE,
        g_variant_get_uint32 (parameter));
}

static void
send_cb (ElectorTroubles *self, GtkWidget *button)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const Requests *requests = &self->requests[button == self->read || button == self->read_other];
  ElectorNodeId node = self->targets[button == requests->pair[1]];

  if (node != ELECTOR_NO_NODE || elector_state_find_leaders (elector_simulation_get_state (simulation), &node, 1) > 0)
    send_request (self, requests->kind, node);
  else
    elector_tools_request (simulation, requests->kind);
}

static char *
format_request (ElectorFaultKind kind, const ElectorConfig *config, guint node)
{
  gboolean is_read = kind == ELECTOR_FAULT_READ;

  if (node == ELECTOR_NO_NODE)
    return g_strdup (is_read ? _("Read") : _("Write"));
  /* Translators: buttons that send a read or a write to the node with this id; keep them short */
  return g_strdup_printf (is_read ? _("Read at %u") : _("Write to %u"), elector_config_get_id (config, node));
}

/* Lists the leaders, or the nodes of a program that has none. */
static void
fill_menu (GtkMenuButton *button, gpointer user_data)
{
  ElectorTroubles *self = user_data;
  const ElectorState *state = elector_simulation_get_state (elector_view_get_simulation (self));
  gboolean is_read = button == self->read_menu;
  g_autoptr (GMenu) menu = g_menu_new ();
  guint n = 0;

  for (guint node = 1; node <= state->config->n_nodes && n < MAX_LISTED_NODES; node++)
    if (state->config->protocol->is_leaderless || elector_status_leads (&state->nodes[node - 1].status))
      {
        g_autofree char *label = format_request (self->requests[is_read].kind, state->config, node);
        g_autofree char *action = g_strdup_printf ("troubles.%s(uint32 %u)", is_read ? "read" : "write", node);

        g_menu_append (menu, label, action);
        n++;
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
is_cut_short (GtkWidget *button)
{
  return gtk_widget_get_mapped (button) && gtk_widget_get_width (button) > 0
         && pango_layout_is_ellipsized (gtk_label_get_layout (get_label (button)));
}

static gboolean
lacks_room_for_pair (ElectorTroubles *self)
{
  return is_cut_short (self->write) || is_cut_short (self->write_other) || is_cut_short (self->read)
         || is_cut_short (self->read_other);
}

static void
show_requests (ElectorTroubles *self, const Requests *requests, const ElectorState *state)
{
  const ElectorProtocol *protocol = state->config->protocol;
  gboolean is_offered = requests->kind != ELECTOR_FAULT_READ || elector_config_takes_reads (state->config);
  gboolean has_pair = self->targets[0] != ELECTOR_NO_NODE;
  gboolean has_menu = protocol->is_leaderless || (state->n_leaders >= 2 && !has_pair);

  for (guint i = 0; i < G_N_ELEMENTS (requests->pair); i++)
    {
      GtkWidget *button = requests->pair[i];
      g_autofree char *label = format_request (requests->kind, state->config, self->targets[i]);

      if (g_strcmp0 (label, gtk_button_get_label (GTK_BUTTON (button))) != 0)
        gtk_button_set_label (GTK_BUTTON (button), label);
      gtk_label_set_ellipsize (get_label (button), has_pair ? PANGO_ELLIPSIZE_END : PANGO_ELLIPSIZE_NONE);
      gtk_widget_set_visible (button, is_offered && !has_menu && (i == 0 || has_pair));
    }
  gtk_widget_set_visible (GTK_WIDGET (requests->menu), is_offered && has_menu);
}

/* Two leaders have a button each, and more have a menu. The second buttons take the room of the label "Delay and Loss".
 * A pair does not raise the row's minimum width, which could fold the legend and move the nodes: if a pair lacks room,
 * menus replace both. */
static void
update_requests (ElectorTroubles *self, const ElectorState *state)
{
  gboolean has_pair = FALSE;

  self->is_cramped = state->n_leaders == 2 && (self->is_cramped || lacks_room_for_pair (self));
  has_pair = state->n_leaders == 2 && !self->is_cramped && !state->config->protocol->is_leaderless;
  self->targets[0] = self->targets[1] = ELECTOR_NO_NODE;
  if (has_pair)
    elector_state_find_leaders (state, self->targets, 2);
  for (guint i = 0; i < G_N_ELEMENTS (self->requests); i++)
    show_requests (self, &self->requests[i], state);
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
  update_requests (self, state);
  gtk_widget_set_visible (self->split, !whole || network->n_nodes > 1);
  if (gtk_widget_has_css_class (self->split, "lasts") == whole)
    set_heals (self, !whole);
  /* A button looks pressed as long as its trouble lasts. */
  elector_css_class_set (self->quality, "lasts",
                         factor > 1.01 || elector_network_config_get_any_loss (&network->config) > 0 || has_stalls);
  elector_css_class_set (self->client, "lasts", state->client.interval > 0 || state->client.read_interval > 0);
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
                         write_other, write_menu, read, read_other, read_menu, quality_label, partition_label, heal_label);
  gtk_widget_class_install_action (widget_class, "troubles.write", "u", send_action);
  gtk_widget_class_install_action (widget_class, "troubles.read", "u", send_action);
  ELECTOR_BIND_CALLBACKS (widget_class, split_cb, send_cb);
}

static void
elector_troubles_init (ElectorTroubles *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  set_heals (self, FALSE);
  self->requests[0] = (Requests) { ELECTOR_FAULT_WRITE, { self->write, self->write_other }, self->write_menu };
  self->requests[1] = (Requests) { ELECTOR_FAULT_READ, { self->read, self->read_other }, self->read_menu };
  gtk_menu_button_set_create_popup_func (self->write_menu, fill_menu, self, NULL);
  gtk_menu_button_set_create_popup_func (self->read_menu, fill_menu, self, NULL);
}

/* Leaves only the partition and single writes and reads. */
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
