/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "stage-pointer.h"

#include "core/node-text.h"
#include "scene/stage-paint.h"
#include "session/fault-tools.h"
#include "elector-node-disc.h"
#include "elector-stage.h"
#include "stage-menu.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* A press that moves less far than this, in logical pixels, is a click. */
#define DRAG_DISTANCE 10.0

/* The distance between the end of the line and its label. */
#define LABEL_DISTANCE 26.0
#define LABEL_SIZE 14.0

/* FALSE while the stage still has the layout of another number of nodes, and where nothing can be done. */
static gboolean
is_ready (ElectorStagePointer *self)
{
  return self->simulation != NULL && !elector_run_is_recorded (elector_simulation_get_run (self->simulation))
         && self->scene->n_nodes > 0
         && elector_simulation_get_network (self->simulation)->n_nodes == self->scene->n_nodes;
}

/* Whether there is no node at a place. */
static gboolean
is_empty (ElectorStagePointer *self, double x, double y)
{
  return gtk_widget_pick (self->stage, x, y, GTK_PICK_DEFAULT) == self->stage;
}

/* Whether a line can begin at a place in the stage or an ancestor. The stage has a gesture of its own. */
static gboolean
is_background (ElectorStagePointer *self, GtkWidget *widget, double x, double y)
{
  for (GtkWidget *part = gtk_widget_pick (widget, x, y, GTK_PICK_DEFAULT); part != widget; part = gtk_widget_get_parent (part))
    if (part == NULL || part == self->stage || ELECTOR_IS_NODE_DISC (part) || GTK_IS_BUTTON (part))
      return FALSE;
  return gtk_widget_get_mapped (self->stage);
}

/* --- Writes and reads --- */

static gboolean
find_operation (ElectorStagePointer *self, double x, double y, ElectorFateChange *operation)
{
  return is_ready (self) && elector_stage_find_operation (ELECTOR_STAGE (self->stage), x, y, operation);
}

static char *
format_operation_tooltip (ElectorStagePointer *self, const ElectorFateChange *operation)
{
  g_autofree char *text = elector_fate_change_format (operation, elector_simulation_get_state (self->simulation)->config);

  return g_strdup_printf (_("%s. Click to go to that event."), text);
}

static void
go_to_operation (ElectorStagePointer *self, const ElectorFateChange *operation)
{
  elector_simulation_set_playing (self->simulation, FALSE);
  elector_simulation_seek (self->simulation,
                           elector_trace_find_event_end (elector_simulation_get_trace (self->simulation), operation->position));
}

/* --- Links --- */

static gboolean
find_link (ElectorStagePointer *self, double x, double y, ElectorLink *link)
{
  return is_ready (self) && is_empty (self, x, y)
         && elector_stage_scene_hit_link (self->scene, elector_simulation_get_network (self->simulation), x, y, link);
}

/* The message at a place; G_MAXUINT when there is none, or when a node lies there. */
static guint
find_message (ElectorStagePointer *self, double x, double y)
{
  guint slot;

  if (is_ready (self) && is_empty (self, x, y)
      && elector_stage_scene_hit_packet (self->scene, elector_simulation_get_state (self->simulation),
                                         elector_simulation_get_time (self->simulation), x, y, &slot))
    return slot;
  return G_MAXUINT;
}

/* The site whose card is at a place, or with on_name the top of that card; or ELECTOR_NO_SITE. */
static guint
find_site (ElectorStagePointer *self, double x, double y, gboolean on_name)
{
  const ElectorStageZone *card = elector_stage_sites_find (self->scene, (ElectorPoint) { x, y });

  if (card == NULL || !is_ready (self) || (on_name && y > card->text.y + card->text_size.y + 4)
      || !elector_stage_scene_is_for (self->scene, elector_simulation_get_state (self->simulation)->config))
    return ELECTOR_NO_SITE;
  return card->site;
}

/* Over a link, over a message (which is in front of it), or over nothing: NULL and G_MAXUINT. */
static void
set_hover (ElectorStagePointer *self, const ElectorLink *link, guint slot)
{
  gboolean hovers = link != NULL && slot == G_MAXUINT;

  if (slot == self->slot && hovers == self->hovers
      && (!hovers || (link->from == self->link.from && link->to == self->link.to)))
    return;
  self->hovers = hovers;
  self->slot = slot;
  if (hovers)
    self->link = *link;
  gtk_widget_set_cursor_from_name (self->stage, hovers || slot != G_MAXUINT ? "pointer" : NULL);
  gtk_widget_trigger_tooltip_query (self->stage);
  gtk_widget_queue_draw (self->stage);
}

static void
motion_cb (ElectorStagePointer *self, double x, double y)
{
  ElectorFateChange operation;
  ElectorLink link;

  if (self->pressed || self->menu != NULL)
    return;
  set_hover (self, find_link (self, x, y, &link) ? &link : NULL, find_message (self, x, y));
  if (!self->hovers && self->slot == G_MAXUINT)
    gtk_widget_set_cursor_from_name (self->stage, find_operation (self, x, y, &operation) ? "pointer" : NULL);
}

static void
leave_cb (ElectorStagePointer *self)
{
  if (!self->pressed && self->menu == NULL)
    set_hover (self, NULL, G_MAXUINT);
}

static char *
format_tooltip (ElectorStagePointer *self, const ElectorLink *link)
{
  const ElectorConfig *config = elector_simulation_get_state (self->simulation)->config;
  guint32 a = elector_config_get_id (config, link->from), b = elector_config_get_id (config, link->to);

  switch (elector_tools_get_link (elector_simulation_get_network (self->simulation), link->from, link->to))
    {
    case ELECTOR_LINK_OPEN:
      return g_strdup_printf (_("Link between %u and %u. Click to cut it."), a, b);
    case ELECTOR_LINK_CLOSED_THERE:
      return g_strdup_printf (_("Node %u cannot reach node %u. Click to restore the link."), a, b);
    case ELECTOR_LINK_CLOSED_BACK:
      return g_strdup_printf (_("Node %u cannot reach node %u. Click to restore the link."), b, a);
    case ELECTOR_LINK_CLOSED:
      return g_strdup_printf (_("The link between %u and %u is cut. Click to restore it."), a, b);
    case ELECTOR_LINK_SEPARATED:
    default:
      return g_strdup_printf (_("A partition separates %u and %u until the network is healed."), a, b);
    }
}

static char *
format_message_tooltip (ElectorStagePointer *self, guint slot)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  const ElectorStateFlight *flight = &state->flights[slot];
  g_autofree char *type = elector_config_format_reply (state->config, flight->type, flight->flags,
                                                       flight->values, ELECTOR_MAX_MESSAGE_VALUES);
  guint32 from = elector_config_get_id (state->config, flight->from);
  guint32 to = elector_config_get_id (state->config, flight->to);

  if (flight->entry > 0 && state->config->protocol->has_log)
    return g_strdup_printf (_("%s with entry %u from %u to %u. Click to drop, delay or duplicate it."), type,
                            (guint) flight->entry, from, to);
  return g_strdup_printf (_("%s from %u to %u. Click to drop, delay or duplicate it."), type, from, to);
}

static gboolean
tooltip_cb (ElectorStagePointer *self, int x, int y, gboolean keyboard, GtkTooltip *tooltip)
{
  g_autofree char *text = NULL;
  ElectorFateChange operation;
  ElectorLink link;
  guint slot;

  if (keyboard || self->pressed || self->menu != NULL)
    return FALSE;
  slot = find_message (self, x, y);
  if (slot != G_MAXUINT)
    text = format_message_tooltip (self, slot);
  else if (find_link (self, x, y, &link))
    text = format_tooltip (self, &link);
  else if (find_operation (self, x, y, &operation))
    text = format_operation_tooltip (self, &operation);
  else if (find_site (self, x, y, TRUE) != ELECTOR_NO_SITE)
    text = g_strdup_printf (_("%s. Click to crash, recover or isolate this site."),
                            elector_config_name_site (elector_simulation_get_state (self->simulation)->config,
                                                      find_site (self, x, y, TRUE)));
  else
    return FALSE;
  gtk_tooltip_set_text (tooltip, text);
  return TRUE;
}

static void
menu_closed_cb (ElectorStagePointer *self)
{
  g_clear_weak_pointer (&self->menu);
  set_hover (self, NULL, G_MAXUINT);
}

static void
set_menu (ElectorStagePointer *self, GtkWidget *menu)
{
  g_set_weak_pointer (&self->menu, menu);
  g_signal_connect_swapped (menu, "closed", G_CALLBACK (menu_closed_cb), self);
}

static void
popup_for_message (ElectorStagePointer *self, guint slot, double x, double y)
{
  set_hover (self, NULL, slot);
  set_menu (self, elector_stage_menu_popup_for_message (self->stage, self->simulation, slot, x, y));
}

static void
click (ElectorStagePointer *self, double x, double y)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  guint slot = self->pressed_slot;
  ElectorFateChange operation;
  ElectorLink link;

  if (slot < state->n_flights && state->flights[slot].from != ELECTOR_NO_NODE
      && state->flights[slot].sent <= self->pressed_time) /* a later one may have taken the place of what has arrived */
    popup_for_message (self, slot, x, y);
  else if (find_site (self, x, y, TRUE) != ELECTOR_NO_SITE)
    elector_stage_menu_popup_for_site (self->stage, self->simulation, find_site (self, x, y, TRUE), x, y);
  else if (find_operation (self, x, y, &operation))
    go_to_operation (self, &operation);
  else if (!find_link (self, x, y, &link))
    gtk_widget_activate_action (self->stage, "stage.deselect", NULL);
  else if (!elector_tools_toggle_link (self->simulation, link.from, link.to))
    gtk_widget_error_bell (self->stage);
}

/* --- Menus --- */

static void
popup_menu (ElectorStagePointer *self, double x, double y)
{
  guint slot = find_message (self, x, y);
  ElectorLink link;

  if (slot != G_MAXUINT)
    popup_for_message (self, slot, x, y);
  else if (find_link (self, x, y, &link))
    {
      set_hover (self, &link, G_MAXUINT);
      set_menu (self, elector_stage_menu_popup_for_link (self->stage, self->simulation, &link, x, y));
    }
  else if (find_site (self, x, y, FALSE) != ELECTOR_NO_SITE)
    elector_stage_menu_popup_for_site (self->stage, self->simulation, find_site (self, x, y, FALSE), x, y);
  else
    elector_stage_menu_popup_for_stage (self->stage, self->simulation, x, y);
}

static void
secondary_cb (ElectorStagePointer *self, int n_press, double x, double y, GtkGesture *gesture)
{
  if (!elector_stage_menu_is_outside (GTK_EVENT_CONTROLLER (gesture)) || !is_ready (self) || !is_empty (self, x, y))
    return;
  gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_CLAIMED);
  popup_menu (self, x, y);
}

static void
long_press_cb (ElectorStagePointer *self, double x, double y, GtkGesture *gesture)
{
  if (self->draws)
    return;
  elector_stage_pointer_reset (self);
  secondary_cb (self, 1, x, y, gesture);
}

/* --- The line of a partition, and nodes that change sides --- */

/* The node of a split network at a place, or 0. */
static ElectorNodeId
find_split_node (ElectorStagePointer *self, double x, double y)
{
  for (guint i = 0; i < self->scene->n_nodes && self->scene->n_zones > 0; i++)
    if (hypot (self->scene->nodes[i].x - x, self->scene->nodes[i].y - y) <= self->scene->node_radius)
      return (ElectorNodeId) (i + 1);
  return ELECTOR_NO_NODE;
}

/* Puts the carried node on the side in whose zone it is let go, or else on that of the nearest node. */
static void
change_sides (ElectorStagePointer *self)
{
  const ElectorStageScene *scene = self->scene;
  g_autofree guint16 *sides = g_memdup2 (scene->sides, scene->n_nodes * sizeof *sides);
  double nearest = G_MAXDOUBLE;

  for (guint i = 0; i < scene->n_nodes; i++)
    {
      double distance = hypot (scene->nodes[i].x - self->line.end.x, scene->nodes[i].y - self->line.end.y);

      if (distance >= nearest)
        continue;
      nearest = distance;
      sides[self->carried - 1] = scene->sides[i];
    }
  for (guint i = 0; i < scene->n_zones; i++)
    if (elector_stage_zone_contains (&scene->zones[i], self->line.end))
      sides[self->carried - 1] = (guint16) (i + 1);
  elector_tools_partition (self->simulation, sides);
}

/* Returns the side of each node, as elector_stage_scene_divide() does, or NULL unless a line is being drawn that
 * separates nodes. */
static guint16 *
divide (ElectorStagePointer *self)
{
  g_autofree guint16 *sides = NULL;
  guint n_left;

  if (!self->draws || self->carried != ELECTOR_NO_NODE)
    return NULL;
  sides = g_new (guint16, self->scene->n_nodes);
  n_left = elector_stage_scene_divide (self->scene, &self->line, sides);
  return n_left > 0 && n_left < self->scene->n_nodes ? g_steal_pointer (&sides) : NULL;
}

/* The group of node i + 1, counted from 0. A whole network is one group. */
static guint
get_group (const ElectorStageScene *scene, guint i)
{
  return scene->n_zones > 0 ? scene->sides[i] - 1U : 0;
}

/* The nodes to the left of the line leave their group, so every earlier separation stays. */
static void
split_groups (ElectorStagePointer *self, const guint16 *sides)
{
  g_autofree guint16 *groups = g_new (guint16, self->scene->n_nodes);

  for (guint i = 0; i < self->scene->n_nodes; i++)
    groups[i] = (guint16) (2 * get_group (self->scene, i) + (sides[i] == 1));
  elector_tools_partition (self->simulation, groups);
}

static void
drag_begin_cb (ElectorStagePointer *self, double x, double y, GtkGesture *gesture)
{
  GtkWidget *widget = gtk_event_controller_get_widget (GTK_EVENT_CONTROLLER (gesture));
  ElectorNodeId carried = widget == self->stage && is_ready (self) ? find_split_node (self, x, y) : ELECTOR_NO_NODE;

  if (!elector_stage_menu_is_outside (GTK_EVENT_CONTROLLER (gesture)) || !is_ready (self)
      || (carried == ELECTOR_NO_NODE && !is_background (self, widget, x, y)))
    {
      gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_DENIED);
      return;
    }
  gtk_widget_translate_coordinates (widget, self->stage, x, y, &x, &y);
  self->gesture = gesture;
  self->carried = carried;
  self->pressed = TRUE;
  self->pressed_slot = find_message (self, x, y);
  self->pressed_time = elector_simulation_get_time (self->simulation);
  self->line = (ElectorSegment) { { x, y }, { x, y } };
}

static void
drag_update_cb (ElectorStagePointer *self, double dx, double dy, GtkGesture *gesture)
{
  if (!self->pressed || gesture != self->gesture)
    return;
  self->line.end = (ElectorPoint) { self->line.start.x + dx, self->line.start.y + dy };
  if (!self->draws && hypot (dx, dy) < DRAG_DISTANCE)
    return;
  self->draws = TRUE;
  set_hover (self, NULL, G_MAXUINT);
  gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_CLAIMED);
  gtk_widget_queue_draw (self->stage);
}

static void
drag_end_cb (ElectorStagePointer *self, double dx, double dy, GtkGesture *gesture)
{
  g_autofree guint16 *sides = NULL;
  gboolean pressed = self->pressed, draws = self->draws;

  if (!pressed || gesture != self->gesture || !is_ready (self))
    return;
  self->line.end = (ElectorPoint) { self->line.start.x + dx, self->line.start.y + dy };
  sides = divide (self);
  elector_stage_pointer_reset (self);
  if (self->carried != ELECTOR_NO_NODE)
    {
      if (draws && self->scene->n_zones > 0)
        change_sides (self);
    }
  else if (!draws)
    click (self, self->line.start.x, self->line.start.y);
  else if (sides != NULL)
    split_groups (self, sides);
}

static gboolean
escape_cb (GtkWidget *widget, GVariant *args, gpointer user_data)
{
  ElectorStagePointer *self = user_data;
  gboolean pressed = self->pressed;

  elector_stage_pointer_reset (self);
  return pressed;
}

/* --- Drawing --- */

/* Fills a box that lies along a line. Negative is to the left of it. */
static void
fill_along (ElectorPen *pen, const ElectorSegment *line, ElectorColor color, double alpha, double from, double to)
{
  double dx = line->end.x - line->start.x, dy = line->end.y - line->start.y;

  pen->push (pen, line->start.x, line->start.y, atan2 (dy, dx));
  elector_pen_fill (pen, color, alpha, 0, from, hypot (dx, dy), to - from);
  pen->pop (pen);
}

/* Returns "2 | 3", the number of nodes on each side, for each group that the line divides. */
static char *
format_sizes (ElectorStagePointer *self, const guint16 *sides)
{
  double dx = self->line.end.x - self->line.start.x, dy = self->line.end.y - self->line.start.y;
  guint first = (fabs (dy) > fabs (dx) ? dy < 0 : dx > 0) ? 1 : 2;
  GString *text = g_string_new (NULL);

  for (guint group = 0; group < MAX (self->scene->n_zones, 1); group++)
    {
      guint sizes[3] = { 0 };

      for (guint i = 0; i < self->scene->n_nodes; i++)
        sizes[sides[i]] += get_group (self->scene, i) == group;
      if (sizes[first] > 0)
        g_string_append_printf (text, "%s%u | %u", text->len > 0 ? ",  " : "\342\200\216", sizes[first],
                                sizes[3 - first]);
    }
  return g_string_free (text, FALSE);
}

/* Writes those numbers beside the end of the line. */
static void
paint_label (ElectorStagePointer *self, ElectorPen *pen, const guint16 *sides)
{
  const ElectorInk ink = { LABEL_SIZE * pen->text_scale, FALSE, ELECTOR_COLOR_BACKGROUND, 1 };
  g_autofree char *text = format_sizes (self, sides);
  double room = elector_pen_measure (pen, text, &ink, NULL) / 2 + LABEL_SIZE, y = self->line.end.y - LABEL_DISTANCE;

  elector_pen_write_pill (pen, text, &ink, ELECTOR_COLOR_FOREGROUND,
                          CLAMP (self->line.end.x, room, MAX (room, self->scene->width - room)),
                          y < LABEL_SIZE ? self->line.end.y + LABEL_DISTANCE * 1.5 : y);
}

/* Tints the two sides of the line: the whole stage, or in a partition only the nodes of the groups that it divides. */
static void
paint_sides (ElectorStagePointer *self, ElectorPen *pen, const guint16 *sides)
{
  const ElectorStageScene *scene = self->scene;
  ElectorSegment line = elector_stage_scene_extend (scene, &self->line);
  double all = scene->width + scene->height, reach = elector_stage_get_clearance (scene->node_radius);

  if (scene->n_zones == 0)
    {
      fill_along (pen, &line, ELECTOR_COLOR_FOLLOWER, 0.12, -all, 0);
      fill_along (pen, &line, ELECTOR_COLOR_LEADER, 0.12, 0, all);
      return;
    }
  for (guint i = 0; i < scene->n_nodes; i++)
    if (sides[i] != 0)
      pen->box (pen, sides[i] == 1 ? ELECTOR_COLOR_FOLLOWER : ELECTOR_COLOR_LEADER, 0.4, scene->nodes[i].x - reach,
                scene->nodes[i].y - reach, 2 * reach, 2 * reach, reach, FALSE);
}

/* Draws what lies behind the nodes: what is below the pointer, and the two sides of the line that is drawn. */
void
elector_stage_pointer_snapshot_ground (ElectorStagePointer *self, ElectorPen *pen)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  const double reach = ELECTOR_STAGE_PACKET_REACH + 2;
  g_autofree guint16 *sides = divide (self);

  if (is_ready (self))
    elector_stage_sites_paint_menus (pen, self->scene);
  if (self->slot < state->n_flights && state->flights[self->slot].from != ELECTOR_NO_NODE)
    {
      ElectorPoint place = elector_stage_scene_get_packet (self->scene, &state->flights[self->slot],
                                                           elector_simulation_get_time (self->simulation));

      pen->box (pen, ELECTOR_COLOR_FOREGROUND, 0.3, place.x - reach, place.y - reach, 2 * reach, 2 * reach,
                       reach, FALSE);
    }
  if (self->hovers && self->link.to <= self->scene->n_nodes)
    {
      ElectorSegment link = elector_stage_scene_get_link (self->scene, self->link.from, self->link.to);

      fill_along (pen, &link, ELECTOR_COLOR_FOREGROUND, 0.3, -2.5, 2.5);
    }
  if (sides != NULL)
    paint_sides (self, pen, sides);
}

/* Draws the line, or the node that is carried, over everything else. */
void
elector_stage_pointer_snapshot_line (ElectorStagePointer *self, ElectorPen *pen)
{
  g_autofree guint16 *sides = divide (self);
  ElectorColor color = sides != NULL ? ELECTOR_COLOR_CUT : ELECTOR_COLOR_FOREGROUND;
  ElectorSegment line;

  if (!self->draws)
    return;
  if (self->carried != ELECTOR_NO_NODE)
    {
      ElectorStageNode picture;

      elector_stage_node_read (&picture, elector_simulation_get_state (self->simulation), NULL, 0, self->carried);
      elector_stage_paint_node (pen, &picture, NULL, self->scene->node_radius,
                                elector_pen_snap (pen, self->line.end.x), elector_pen_snap (pen, self->line.end.y));
      return;
    }
  line = elector_stage_scene_extend (self->scene, &self->line);
  if (self->scene->n_zones == 0)
    fill_along (pen, &line, color, 0.4, -1, 1);
  fill_along (pen, &self->line, color, ELECTOR_LINE_ALPHA, -1.5, 1.5);
  if (sides != NULL)
    paint_label (self, pen, sides);
}

/* --- Setting up --- */

/* Cancels a press and a line. */
void
elector_stage_pointer_reset (ElectorStagePointer *self)
{
  self->pressed = self->draws = FALSE;
  gtk_widget_queue_draw (self->stage);
}

static void
add (ElectorStagePointer *self, gpointer controller)
{
  gtk_widget_add_controller (self->stage, controller);
}

/* Escape has to work wherever the focus is while a line is drawn. */
static void
add_escape (ElectorStagePointer *self)
{
  GtkEventController *shortcuts = gtk_shortcut_controller_new ();
  GtkShortcut *shortcut = gtk_shortcut_new (gtk_keyval_trigger_new (GDK_KEY_Escape, 0),
                                            gtk_callback_action_new (escape_cb, self, NULL));

  gtk_shortcut_controller_set_scope (GTK_SHORTCUT_CONTROLLER (shortcuts), GTK_SHORTCUT_SCOPE_GLOBAL);
  gtk_event_controller_set_propagation_phase (shortcuts, GTK_PHASE_CAPTURE);
  gtk_shortcut_controller_add_shortcut (GTK_SHORTCUT_CONTROLLER (shortcuts), shortcut);
  add (self, shortcuts);
}

static void
drag_cancel_cb (ElectorStagePointer *self, GdkEventSequence *sequence, GtkGesture *gesture)
{
  if (gesture == self->gesture)
    elector_stage_pointer_reset (self);
}

/* widget is the stage, or an ancestor that it never leaves. */
void
elector_stage_pointer_add_drag (ElectorStagePointer *self, GtkWidget *widget)
{
  GtkGesture *drag = gtk_gesture_drag_new ();

  g_signal_connect_swapped (drag, "drag-begin", G_CALLBACK (drag_begin_cb), self);
  g_signal_connect_swapped (drag, "drag-update", G_CALLBACK (drag_update_cb), self);
  g_signal_connect_swapped (drag, "drag-end", G_CALLBACK (drag_end_cb), self);
  g_signal_connect_swapped (drag, "cancel", G_CALLBACK (drag_cancel_cb), self);
  gtk_widget_add_controller (widget, GTK_EVENT_CONTROLLER (drag));
}

/* self and scene live as long as stage does. */
void
elector_stage_pointer_init (ElectorStagePointer *self, GtkWidget *stage, const ElectorStageScene *scene)
{
  GtkEventController *motion = gtk_event_controller_motion_new ();
  GtkGesture *secondary = gtk_gesture_click_new ();
  GtkGesture *long_press = gtk_gesture_long_press_new ();

  *self = (ElectorStagePointer) { .stage = stage, .scene = scene, .slot = G_MAXUINT, .pressed_slot = G_MAXUINT };
  g_signal_connect_swapped (motion, "motion", G_CALLBACK (motion_cb), self);
  g_signal_connect_swapped (motion, "leave", G_CALLBACK (leave_cb), self);
  add (self, motion);

  elector_stage_pointer_add_drag (self, stage);

  gtk_gesture_single_set_button (GTK_GESTURE_SINGLE (secondary), GDK_BUTTON_SECONDARY);
  g_signal_connect_swapped (secondary, "released", G_CALLBACK (secondary_cb), self);
  add (self, secondary);

  gtk_gesture_single_set_touch_only (GTK_GESTURE_SINGLE (long_press), TRUE);
  g_signal_connect_swapped (long_press, "pressed", G_CALLBACK (long_press_cb), self);
  add (self, long_press);

  add_escape (self);
  gtk_widget_set_has_tooltip (stage, TRUE);
  g_signal_connect_swapped (stage, "query-tooltip", G_CALLBACK (tooltip_cb), self);
}

/* simulation may be NULL. */
void
elector_stage_pointer_set_simulation (ElectorStagePointer *self, ElectorSimulation *simulation)
{
  self->simulation = simulation;
  g_clear_weak_pointer (&self->menu);
  self->hovers = FALSE;
  self->slot = G_MAXUINT;
  elector_stage_pointer_reset (self);
}
