/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-troubles.h"

#include "core/node-ids.h"
#include "core/stores.h"
#include "session/fault-tools.h"
#include "ui/views/setup/elector-network-rows.h"
#include "ui/views/stage/stage-menu.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-client-box.h"

#include <glib/gi18n.h>

/* A menu of nodes lists at most so many. Each node's own menu can send to it too. */
#define MAX_LISTED_NODES 20

struct _ElectorTroubles
{
  ElectorView parent_instance;

  gboolean has_menus; /* as screen readers were last told of Write and Read */

  /* Template children */
  GtkWidget *split; /* Partition, or Heal */
  GtkStack *faces;
  GtkWidget *partition_label;
  GtkWidget *heal_label;
  GtkWidget *write;
  GtkWidget *read;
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

/* Whether the user has to say which node gets a request. */
static gboolean
has_several_targets (const ElectorState *state)
{
  return state->n_leaders > 1 || state->config->protocol->is_leaderless;
}

static char *
format_request (ElectorFaultKind kind, const ElectorState *state, guint node)
{
  const ElectorStatus *status = &state->nodes[node - 1].status;
  gboolean is_old = elector_status_is_old_leader (status, elector_state_get_newest_term (state));
  guint id = elector_config_get_id (state->config, node);
  g_autofree char *request = NULL;

  /* Translators: menu items that send a read or a write to the node with this id */
  request = g_strdup_printf (kind == ELECTOR_FAULT_READ ? _("Read at %u") : _("Write to %u"), id);
  if (!is_old)
    return g_steal_pointer (&request);
  return g_strjoin (" · ", request, elector_vocabulary_get_word (state->config, _("Old leader")),
                    NULL);
}

/* Lists the leaders, or the nodes of a program that has none. */
static GMenu *
list_targets (ElectorFaultKind kind, const ElectorState *state)
{
  const char *verb = kind == ELECTOR_FAULT_READ ? "read" : "write";
  gboolean lists_all = state->config->protocol->is_leaderless;
  GMenu *menu = g_menu_new ();
  guint n = 0;

  for (guint node = 1; node <= state->config->n_nodes && n < MAX_LISTED_NODES; node++)
    if (lists_all || elector_status_leads (&state->nodes[node - 1].status))
      {
        g_autofree char *label = format_request (kind, state, node);
        g_autofree char *action = g_strdup_printf ("troubles.%s(uint32 %u)", verb, node);

        g_menu_append (menu, label, action);
        n++;
      }
  return menu;
}

static void
open_targets (ElectorTroubles *self, GtkWidget *button, ElectorFaultKind kind)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  g_autoptr (GMenu) targets = list_targets (kind, elector_simulation_get_state (simulation));
  GtkWidget *focus = gtk_root_get_focus (gtk_widget_get_root (button));
  GtkWidget *menu = NULL;
  graphene_rect_t bounds;
  GdkRectangle rect;

  if (!gtk_widget_compute_bounds (button, GTK_WIDGET (self), &bounds))
    return;
  rect = (GdkRectangle) { (int) bounds.origin.x, (int) bounds.origin.y, (int) bounds.size.width,
                          (int) bounds.size.height };
  /* Below the button, its tooltip would cover the first item. */
  menu = elector_stage_menu_open (GTK_WIDGET (self), targets, simulation, &rect, GTK_POS_TOP,
                                  gtk_button_get_label (GTK_BUTTON (button)));
  /* GTK would give the focus to another button, which Space would then press. */
  if (focus != NULL)
    g_signal_connect_object (menu, "closed", G_CALLBACK (gtk_widget_grab_focus), focus,
                             G_CONNECT_SWAPPED);
}

static void
send_cb (ElectorTroubles *self, GtkWidget *button)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  const ElectorState *state = elector_simulation_get_state (simulation);
  ElectorFaultKind kind = button == self->read ? ELECTOR_FAULT_READ : ELECTOR_FAULT_WRITE;
  ElectorNodeId leader = ELECTOR_NO_NODE;

  if (has_several_targets (state))
    open_targets (self, button, kind);
  else if (elector_state_find_leaders (state, &leader, 1) > 0)
    send_request (self, kind, leader);
  else
    elector_tools_request (simulation, kind);
}

/* Only screen readers are told of the menu, because an arrow would change a button's width. */
static void
update_requests (ElectorTroubles *self, const ElectorState *state)
{
  GtkWidget *buttons[] = { self->write, self->read };

  gtk_widget_set_visible (self->read, elector_config_takes_reads (state->config));
  if (self->has_menus == has_several_targets (state))
    return;
  self->has_menus = has_several_targets (state);
  for (guint i = 0; i < G_N_ELEMENTS (buttons); i++)
    gtk_accessible_update_property (GTK_ACCESSIBLE (buttons[i]), GTK_ACCESSIBLE_PROPERTY_HAS_POPUP,
                                    self->has_menus, -1);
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

static void
elector_troubles_class_init (ElectorTroublesClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  ELECTOR_VIEW_CLASS (klass)->update = elector_troubles_update;
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CLIENT_BOX, ELECTOR_TYPE_NETWORK_ROWS);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-troubles.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorTroubles, split, faces, write, client, client_box, quality,
                         read, quality_label, partition_label, heal_label);
  gtk_widget_class_install_action (widget_class, "troubles.write", "u", send_action);
  gtk_widget_class_install_action (widget_class, "troubles.read", "u", send_action);
  ELECTOR_BIND_CALLBACKS (widget_class, split_cb, send_cb);
}

static void
elector_troubles_init (ElectorTroubles *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  set_heals (self, FALSE);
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
  int width = fold (self, FALSE);

  return width <= room ? width : fold (self, TRUE);
}
