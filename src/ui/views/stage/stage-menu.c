/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "stage-menu.h"

#include "base/units.h"
#include "core/node-text.h"
#include "core/sites.h"
#include "session/fault-tools.h"
#include "ui/widgets/helpers.h"

#include <glib/gi18n-lib.h>

/* More messages than this are listed for nobody: one picks them on the stage, or by time. */
#define MAX_LISTED_MESSAGES 12

/* --- Items --- */

/* action: with its target; NULL if it would change nothing, so that it cannot be chosen. key is shown at the item's
 * end; the widget binds it. In a menu, a mnemonic is a plain letter too. So an item whose key is a plain letter has no
 * mnemonic, and no other item's mnemonic may be the letter of a key. Other pages have none of the actions of Simulate. */
static void
append (GMenu *menu, const char *label, const char *action, const char *key)
{
  g_autoptr (GMenuItem) item = g_menu_item_new (label, action != NULL ? action : "stage.nothing");

  if (action != NULL && g_str_has_prefix (action, "simulate."))
    g_menu_item_set_attribute (item, "hidden-when", "s", "action-missing");
  if (key != NULL)
    g_menu_item_set_attribute (item, "accel", "s", key);
  g_menu_append_item (menu, item);
}

static void
append_tool (GMenu *menu, const char *label, const char *tool, ElectorNodeId node, const char *key, gboolean enabled)
{
  g_autofree char *action = g_strdup_printf ("stage.tool(('%s', uint32 %u))", tool, node);

  append (menu, label, enabled ? action : NULL, key);
}

static void
append_fault (GMenu *menu, const ElectorConfig *config, const char *label, ElectorFault fault, gboolean enabled)
{
  g_autofree char *text = elector_fault_format (&fault, config);
  g_autofree char *action = g_strdup_printf ("stage.fault('%s')", text);

  append (menu, label, enabled ? action : NULL, NULL);
}

/* Takes submenu. An empty one is left out. */
static void
append_submenu (GMenu *menu, const char *label, GMenu *submenu)
{
  if (g_menu_model_get_n_items (G_MENU_MODEL (submenu)) > 0)
    g_menu_append_submenu (menu, label, G_MENU_MODEL (submenu));
  g_object_unref (submenu);
}

/* GTK 4.8 never frees a popover that had the focus, and crashes at the next layout if the pointer was over it. Once the
 * popover is disposed of, GTK no longer looks for the pointer there. */
static gboolean
unparent_cb (gpointer menu)
{
  GtkWidget *parent = gtk_widget_get_parent (menu);

  if (parent != NULL)
    {
      if (gtk_widget_get_focusable (parent))
        gtk_widget_grab_focus (parent); /* a popover gives it to whatever comes next */
      gtk_widget_unparent (menu);
    }
  g_object_run_dispose (menu);
  return G_SOURCE_REMOVE;
}

/* Not at once: the action that was chosen is activated after this, and is found through the menu's parent. */
static void
closed_cb (GtkWidget *menu)
{
  g_idle_add_full (G_PRIORITY_DEFAULT, unparent_cb, g_object_ref (menu), g_object_unref);
}

/* GTK cuts a menu off that fits on neither side of what it points to. So it opens where the screen has more room. */
static GtkPositionType
choose_side (GtkWidget *parent)
{
  GdkSurface *surface = gtk_native_get_surface (gtk_widget_get_native (parent));
  GdkMonitor *monitor = gdk_display_get_monitor_at_surface (gtk_widget_get_display (parent), surface);
  GdkRectangle screen = { 0 };

  if (monitor != NULL)
    gdk_monitor_get_geometry (monitor, &screen);
  return screen.width > screen.height ? GTK_POS_RIGHT : GTK_POS_BOTTOM;
}

/* Returns the item on the screen that shows the key of an event, or NULL. */
static GtkWidget *
find_item (GtkWidget *widget, GdkEvent *event)
{
  g_autofree char *accel = NULL;
  GdkModifierType modifiers = 0;
  GtkWidget *item = NULL;
  guint key = 0;

  if (!gtk_widget_get_mapped (widget))
    return NULL;
  if (g_object_class_find_property (G_OBJECT_GET_CLASS (widget), "accel") != NULL)
    g_object_get (widget, "accel", &accel, NULL);
  if (accel != NULL && gtk_accelerator_parse (accel, &key, &modifiers))
    return gdk_key_event_matches (event, key, modifiers) != GDK_KEY_MATCH_NONE ? widget : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && item == NULL;
       child = gtk_widget_get_next_sibling (child))
    item = find_item (child, event);
  return item;
}

/* A key that the menu shows chooses its item. Otherwise the key would pass through to the node, and the menu would stay
 * open. Return and Escape keep their meaning in a menu. */
static gboolean
key_cb (GtkEventController *keys, guint key, guint code, GdkModifierType state, GtkWidget *menu)
{
  gboolean is_printable = g_unichar_isprint (gdk_keyval_to_unicode (key));
  GtkWidget *item = is_printable ? find_item (menu, gtk_event_controller_get_current_event (keys)) : NULL;

  if (item != NULL && gtk_widget_is_sensitive (item))
    gtk_widget_activate (item);
  return item != NULL;
}

/* Opens a menu at parent, whose last children are its menus. rect may be NULL: the menu then points to all of parent.
 * Time stands still while one chooses: what the menu names stays what it is. Returns the menu, borrowed. */
GtkWidget *
elector_stage_menu_open (GtkWidget *parent, GMenu *model, ElectorSimulation *simulation,
                         const GdkRectangle *rect, GtkPositionType side, const char *name)
{
  GtkWidget *menu = gtk_popover_menu_new_from_model (G_MENU_MODEL (model));
  GtkEventController *keys = gtk_event_controller_key_new ();

  g_signal_connect (keys, "key-pressed", G_CALLBACK (key_cb), menu);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  gtk_widget_add_controller (menu, keys);
  gtk_accessible_update_property (GTK_ACCESSIBLE (menu), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  gtk_widget_set_parent (menu, parent);
  gtk_popover_set_position (GTK_POPOVER (menu), side);
  gtk_popover_set_pointing_to (GTK_POPOVER (menu), rect);
  g_signal_connect (menu, "closed", G_CALLBACK (closed_cb), NULL);
  g_signal_connect_object (parent, "unrealize", G_CALLBACK (closed_cb), menu, G_CONNECT_SWAPPED); /* a node may go */
  g_signal_connect_object (menu, "map", G_CALLBACK (elector_simulation_hold), simulation,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (menu, "unmap", G_CALLBACK (elector_simulation_release), simulation,
                           G_CONNECT_SWAPPED);
  gtk_popover_popup (GTK_POPOVER (menu));
  return menu;
}

static GtkWidget *
open_menu (GtkWidget *parent, GMenu *model, ElectorSimulation *simulation, const GdkRectangle *rect, const char *name)
{
  return elector_stage_menu_open (parent, model, simulation, rect, choose_side (parent), name);
}

/* What the parent of a menu has to do when it is given its size. */
void
elector_stage_menu_allocate (GtkWidget *parent)
{
  for (GtkWidget *menu = gtk_widget_get_last_child (parent); GTK_IS_POPOVER (menu);
       menu = gtk_widget_get_prev_sibling (menu))
    gtk_popover_present (GTK_POPOVER (menu));
}

/* Whether the event that a controller handles happened on its widget itself: what happens on a menu of that widget
 * comes up to it as well. */
gboolean
elector_stage_menu_is_outside (GtkEventController *controller)
{
  GdkEvent *event = gtk_event_controller_get_current_event (controller);
  GtkNative *native = gtk_widget_get_native (gtk_event_controller_get_widget (controller));

  return event == NULL || gdk_event_get_surface (event) == gtk_native_get_surface (native);
}

/* --- Messages and timers --- */

/* What can be done to the message in a slot. */
static GMenu *
create_message_menu (const ElectorState *state, guint slot)
{
  static const ElectorTime delays[] = { 100 * ELECTOR_MSEC, 500 * ELECTOR_MSEC, 2 * ELECTOR_SEC };
  GMenu *menu = g_menu_new ();
  ElectorFault fault = { .kind = ELECTOR_FAULT_MESSAGE_DROP };

  elector_tools_name_message (state, slot, &fault);
  append_fault (menu, state->config, _("_Drop It"), fault, TRUE);
  fault.kind = ELECTOR_FAULT_MESSAGE_DELIVER;
  append_fault (menu, state->config, _("Deliver It _Now"), fault, TRUE);
  fault.kind = ELECTOR_FAULT_MESSAGE_DUPLICATE;
  append_fault (menu, state->config, _("_Send a Duplicate"), fault, TRUE);
  fault.kind = ELECTOR_FAULT_MESSAGE_DELAY;
  for (gsize i = 0; i < G_N_ELEMENTS (delays); i++)
    {
      g_autofree char *duration = elector_localize_decimals (elector_format_duration (delays[i]));
      g_autofree char *label = g_strdup_printf (_("Delay It by %s"), duration);

      fault.delay.low = fault.delay.high = delays[i];
      append_fault (menu, state->config, label, fault, TRUE);
    }
  return menu;
}

/* What is on its way from or to a node. */
static GMenu *
create_messages (const ElectorState *state, ElectorNodeId node)
{
  GMenu *menu = g_menu_new ();
  guint n = 0;

  for (guint slot = 0; slot < state->n_flights && n < MAX_LISTED_MESSAGES; slot++)
    {
      const ElectorStateFlight *flight = &state->flights[slot];
      g_autofree char *name = NULL, *type = NULL, *label = NULL, *unique = NULL;
      guint32 from = elector_config_get_id (state->config, flight->from);
      guint32 to = elector_config_get_id (state->config, flight->to);
      ElectorFault fault = { 0 };

      if (flight->from == ELECTOR_NO_NODE || (flight->from != node && flight->to != node))
        continue;
      name = elector_config_format_reply (state->config, flight->type, flight->flags,
                                          flight->values, 1);
      type = elector_text_escape_mnemonics (name);
      label = flight->from == node ? g_strdup_printf (_("%s to Node %u"), type, to)
                                   : g_strdup_printf (_("%s from Node %u"), type, from);
      /* A popover finds a submenu by its label. The number is the one by which faults name the message. */
      elector_tools_name_message (state, slot, &fault);
      unique = fault.ordinal > 1 ? g_strdup_printf ("%s #%u", label, fault.ordinal) : g_steal_pointer (&label);
      append_submenu (menu, unique, create_message_menu (state, slot));
      n++;
    }
  return menu;
}

/* The timers of a node that are running. */
static GMenu *
create_timers (const ElectorState *state, ElectorNodeId node)
{
  const ElectorProtocol *protocol = state->config->protocol;
  const ElectorNodeState *held = elector_state_get_node (state, node);
  GMenu *menu = g_menu_new ();

  for (guint timer = 0; timer < protocol->timers.length && held->status.condition == ELECTOR_CONDITION_UP; timer++)
    if (held->deadlines[timer] != ELECTOR_NEVER)
      {
        g_autofree char *label = elector_text_escape_mnemonics (elector_protocol_get_timer_name (protocol, timer));

        append_fault (menu, state->config, label,
                      (ElectorFault) { .kind = ELECTOR_FAULT_FIRE, .node = node, .word = protocol->timers.ids[timer] },
                      TRUE);
      }
  return menu;
}

static GMenu *
create_clock_rates (const ElectorState *state, ElectorNodeId node)
{
  static const guint percents[] = { 25, 50, 80, 100, 125, 200, 400 };
  guint32 present = elector_clock_get_rate (elector_state_get_node (state, node)->clock_rate);
  GMenu *menu = g_menu_new ();

  for (gsize i = 0; i < G_N_ELEMENTS (percents); i++)
    {
      ElectorFault fault = { .kind = ELECTOR_FAULT_CLOCK, .node = node, .per_million = percents[i] * 10000 };
      g_autofree char *label = g_strdup_printf (percents[i] == 100 ? _("%g%% (Correct)") : _("%g%%"), 1.0 * percents[i]);

      append_fault (menu, state->config, label, fault, fault.per_million != present);
    }
  return menu;
}

static GMenu *
create_stalls (const ElectorState *state, ElectorNodeId node)
{
  GMenu *menu = g_menu_new ();
  g_autoptr (GArray) list = elector_tools_list_stalls (state->config);

  for (guint i = 0; i < list->len; i++)
    {
      ElectorStalls stalls = g_array_index (list, ElectorStalls, i);
      g_autofree char *duration = elector_localize_decimals (elector_format_duration (stalls.duration));
      g_autofree char *interval = elector_localize_decimals (elector_format_duration (stalls.interval));
      /* Translators: how long a stall lasts, and how often one comes */
      g_autofree char *label = g_strdup_printf (_("%s Every %s"), duration, interval);

      append_fault (menu, state->config, i > 0 ? label : _("No Stalls"),
                    (ElectorFault) { .kind = ELECTOR_FAULT_STALL, .node = node, .stalls = stalls },
                    !elector_stalls_equal (stalls, elector_state_get_node (state, node)->stalls));
    }
  return menu;
}

/* --- The menus --- */

static void
append_network_items (GMenu *menu)
{
  append (menu, _("Isolate All Selec_ted Nodes"), "stage.isolate-selected", "<Shift>i");
  append (menu, _("_Heal the Network"), "stage.heal", "<Shift>h");
}

static void
append_site_tool (GMenu *menu, const char *label, const char *tool, guint site, gboolean enabled)
{
  g_autofree char *action = g_strdup_printf ("stage.site(('%s', uint32 %u))", tool, site);

  append (menu, label, enabled ? action : NULL, NULL);
}

static GMenu *
create_site_menu (ElectorSimulation *simulation, guint site)
{
  GMenu *menu = g_menu_new ();

  append_site_tool (menu, _("_Crash Site"), "crash", site, elector_tools_crash_site (simulation, site, TRUE, FALSE));
  append_site_tool (menu, _("_Recover Site"), "recover", site,
                    elector_tools_crash_site (simulation, site, FALSE, FALSE));
  append_site_tool (menu, _("Is_olate Site"), "isolate", site, elector_tools_isolate_site (simulation, site, FALSE));
  return menu;
}

/* The keyboard reaches the menu of a site through its nodes. */
static void
append_site_of (GMenu *menu, ElectorSimulation *simulation, ElectorNodeId node)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  guint site = elector_config_get_site (config, node);
  g_autofree char *label = NULL;

  if (site == ELECTOR_NO_SITE)
    return;
  label = elector_text_escape_mnemonics (elector_config_name_site (config, site));
  append_submenu (menu, label, create_site_menu (simulation, site));
}

/* What few people need. Only here may items come and go, so that the others keep their places. */
static GMenu *
create_rare_items (ElectorNodeDisc *view, ElectorSimulation *simulation, ElectorNodeId node)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorStatus *status = &elector_state_get_node (state, node)->status;
  GMenu *menu = g_menu_new ();
  g_autoptr (GMenu) inner = g_menu_new (), network = g_menu_new ();

  append_fault (menu, state->config, _("Shut Down _Gracefully"),
                (ElectorFault) { .kind = ELECTOR_FAULT_SHUTDOWN, .node = node }, elector_status_is_up (status));
  append_submenu (menu, _("Cloc_k Rate"), create_clock_rates (state, node));
  append_submenu (menu, _("St_alls"), create_stalls (state, node));
  append_tool (network, elector_node_disc_get_selected (view) ? _("_Deselect") : _("_Select"), "select", node,
               "<Ctrl>space", TRUE);
  append_network_items (network);
  append_site_of (network, simulation, node);
  if (state->config->protocol->can_transfer && state->n_leaders > 0 && status->role != ELECTOR_ROLE_LEADER)
    append_tool (inner, _("Trans_fer Leadership to This Node"), "transfer", node, NULL, TRUE);
  append_submenu (inner, _("Force a Time_out"), create_timers (state, node));
  append_submenu (inner, _("_Messages"), create_messages (state, node));
  g_menu_append_section (menu, NULL, G_MENU_MODEL (network));
  g_menu_append_section (menu, NULL, G_MENU_MODEL (inner));
  return menu;
}

/* Opens the menu of a node at its view. */
void
elector_stage_menu_popup_for_node (ElectorNodeDisc *view, ElectorSimulation *simulation, gboolean can_isolate)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  ElectorNodeId node = elector_node_get_id (elector_node_disc_get_node (view));
  ElectorCondition condition = (ElectorCondition) elector_state_get_node (state, node)->status.condition;
  gboolean up = condition == ELECTOR_CONDITION_UP, crashed = condition == ELECTOR_CONDITION_CRASHED;
  gboolean paused = condition == ELECTOR_CONDITION_PAUSED;
  g_autoptr (GMenu) menu = g_menu_new ();
  GMenu *sections[3];
  g_autofree char *name = elector_config_title_node (state->config, node);
  g_autofree char *why = g_strdup_printf ("simulate.why((uint32 %u, ''))", node);
  g_autofree char *inspect = g_strdup_printf ("simulate.inspect(uint32 %u)", node);

  for (gsize i = 0; i < G_N_ELEMENTS (sections); i++)
    {
      sections[i] = g_menu_new ();
      g_menu_append_section (menu, NULL, G_MENU_MODEL (sections[i]));
      g_object_unref (sections[i]); /* the menu has it */
    }
  append_tool (sections[0], crashed ? _("_Recover") : _("C_rash"), crashed ? "recover" : "crash", node,
               paused ? NULL : "Return", TRUE);
  append_tool (sections[0], paused ? C_("node", "Resume") : C_("node", "Pause"), paused ? "resume" : "pause", node,
               "p", !crashed);
  append_tool (sections[0], _("Isolate"), "isolate", node, "i", can_isolate);
  append_tool (sections[0], _("Links…"), "links", node, "l", state->config->n_nodes > 1);
  if (!state->config->protocol->is_leaderless)
    append_tool (sections[1], _("Start an Election"), "campaign", node, "c", up);
  append_tool (sections[1], _("Send a Write to This Node"), "write", node, "w", TRUE);
  if (elector_config_takes_reads (state->config))
    append_tool (sections[1], _("Read from This Node"), "read", node, "x", TRUE);
  append (sections[2], _("Wh_y?"), why, NULL);
  append (sections[2], _("Inspect"), inspect, "n");
  append_submenu (sections[2], _("_More"), create_rare_items (view, simulation, node));
  open_menu (GTK_WIDGET (view), menu, simulation, NULL, name);
}

/* Opens the menu of a link at a place on the stage. Returns the menu, borrowed: it is unparented when it was closed. */
GtkWidget *
elector_stage_menu_popup_for_link (GtkWidget *stage, ElectorSimulation *simulation, const ElectorLink *link, double x,
                                   double y)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  ElectorNodeId a = link->from, b = link->to;
  guint32 id_a = elector_config_get_id (state->config, a), id_b = elector_config_get_id (state->config, b);
  ElectorLinkState cut = elector_tools_get_link (elector_simulation_get_network (simulation), a, b);
  gboolean whole = cut != ELECTOR_LINK_SEPARATED;
  g_autoptr (GMenu) menu = g_menu_new ();
  g_autofree char *there = g_strdup_printf (_("Cut One Direction: %u to %u"), id_a, id_b);
  g_autofree char *back = g_strdup_printf (_("Cut One Direction: %u to %u"), id_b, id_a);
  g_autofree char *name = g_strdup_printf (_("Link between %u and %u"), id_a, id_b);

  append_fault (menu, state->config, _("_Cut Both Directions"),
                (ElectorFault) { .kind = ELECTOR_FAULT_CUT, .node = a, .peer = b },
                whole && cut != ELECTOR_LINK_CLOSED);
  append_fault (menu, state->config, there,
                (ElectorFault) { .kind = ELECTOR_FAULT_CUT, .node = a, .peer = b, .one_way = TRUE },
                cut == ELECTOR_LINK_OPEN || cut == ELECTOR_LINK_CLOSED_BACK);
  append_fault (menu, state->config, back,
                (ElectorFault) { .kind = ELECTOR_FAULT_CUT, .node = b, .peer = a, .one_way = TRUE },
                cut == ELECTOR_LINK_OPEN || cut == ELECTOR_LINK_CLOSED_THERE);
  append_fault (menu, state->config, _("_Restore"),
                (ElectorFault) { .kind = ELECTOR_FAULT_RESTORE, .node = a, .peer = b },
                whole && cut != ELECTOR_LINK_OPEN);
  return open_menu (stage, menu, simulation, &(GdkRectangle) { (int) x, (int) y, 1, 1 }, name);
}

/* Opens the menu of a message that is under way. Returns it like that of a link. */
GtkWidget *
elector_stage_menu_popup_for_message (GtkWidget *stage, ElectorSimulation *simulation, guint slot, double x, double y)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorStateFlight *flight = &state->flights[slot];
  g_autoptr (GMenu) menu = g_menu_new (), acts = create_message_menu (state, slot);
  g_autofree char *type = elector_config_format_reply (state->config, flight->type, flight->flags,
                                                       flight->values, 1);
  g_autofree char *name = g_strdup_printf (_("%s from %u to %u"), type,
                                           elector_config_get_id (state->config, flight->from),
                                           elector_config_get_id (state->config, flight->to));

  g_menu_append_section (menu, name, G_MENU_MODEL (acts));
  return open_menu (stage, menu, simulation, &(GdkRectangle) { (int) x, (int) y, 1, 1 }, name);
}

void
elector_stage_menu_popup_for_site (GtkWidget *stage, ElectorSimulation *simulation, guint site, double x, double y)
{
  const char *name = elector_config_name_site (elector_simulation_get_state (simulation)->config, site);
  g_autoptr (GMenu) menu = create_site_menu (simulation, site), network = g_menu_new ();

  append_network_items (network);
  g_menu_append_section (menu, NULL, G_MENU_MODEL (network));
  open_menu (stage, menu, simulation, &(GdkRectangle) { (int) x, (int) y, 1, 1 }, name);
}

/* Opens the menu of the stage itself. */
void
elector_stage_menu_popup_for_stage (GtkWidget *stage, ElectorSimulation *simulation, double x, double y)
{
  g_autoptr (GMenu) menu = g_menu_new ();

  append_network_items (menu);
  append (menu, _("_Deselect All"), "stage.deselect", "Escape");
  append (menu, _("Dia_gram"), "win.show-timeline", NULL);
  append (menu, _("L_egend"), "stage.legend", NULL);
  open_menu (stage, menu, simulation, &(GdkRectangle) { (int) x, (int) y, 1, 1 }, _("Network"));
}
