/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-node-disc.h"

#include "elector-stage.h"
#include "ui/widgets/elector-view.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "stage-menu.h"

#include <glib/gi18n-lib.h>
#include <math.h>
#include <string.h>

struct _ElectorNodeDisc
{
  GtkWidget parent_instance;

  ElectorNode *node;
  char *spoken; /* as last told to screen readers */
  guint group; /* the side of a split network, from 1 on; 0: it is whole */
  ElectorStageNode picture;
  ElectorStageLabel label;
  gboolean has_label;
  gboolean clicked; /* since the pointer came: a tooltip would only be in the way */
  double radius;
};

G_DEFINE_FINAL_TYPE (ElectorNodeDisc, elector_node_disc, GTK_TYPE_WIDGET)

/* --- What it shows --- */

/* Returns the label with what only the view knows. */
static char *
format_full_label (ElectorNodeDisc *self)
{
  const char *label = elector_node_get_label (self->node);
  g_autofree char *group = elector_group_format (self->group);
  g_autofree char *grouped = NULL;

  if (self->group != 0)
    /* Translators: "Node 3, Follower"; the group of a partition is a letter */
    grouped = g_strdup_printf (_("%s, group %s"), label, group);
  else
    grouped = g_strdup (label);
  /* Translators: "Node 3, Follower" */
  return self->picture.selected ? g_strdup_printf (_("%s, selected"), grouped) : g_steal_pointer (&grouped);
}

/* Screen readers are told of changes only: each of these calls costs a message on their bus. */
static void
update_accessible (ElectorNodeDisc *self)
{
  g_autofree char *label = format_full_label (self);

  if (g_strcmp0 (label, self->spoken) == 0)
    return;
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_STATE_SELECTED, self->picture.selected, -1);
  g_free (self->spoken);
  self->spoken = g_steal_pointer (&label);
}

/* Returns the node's description, and what a click or Enter does. Neither does anything to a run from logs. */
static char *
describe (ElectorNodeDisc *self, gboolean for_pointer)
{
  static const char *const actions[ELECTOR_N_CONDITIONS][2] = {
    [ELECTOR_CONDITION_UP] = { N_("Enter crashes it."), N_("Click to crash it.") },
    [ELECTOR_CONDITION_CRASHED] = { N_("Enter recovers it."), N_("Click to recover it.") },
    [ELECTOR_CONDITION_PAUSED] = { N_("Enter resumes it."), N_("Click to resume it.") },
  };
  GtkWidget *stage = gtk_widget_get_parent (GTK_WIDGET (self));
  ElectorSimulation *simulation = stage != NULL ? elector_view_get_simulation (stage) : NULL;
  const ElectorFocus *focus = ELECTOR_IS_STAGE (stage) ? elector_stage_get_focus (ELECTOR_STAGE (stage)) : NULL;
  GString *text = g_string_new (for_pointer ? elector_node_get_label (self->node) : "");

  elector_speech_append (text, elector_node_get_description (self->node));
  if ((simulation == NULL || !elector_run_is_recorded (elector_simulation_get_run (simulation)))
      && (focus == NULL || !focus->takes_clicks))
    elector_speech_append (text, _(actions[elector_node_get_condition (self->node)][for_pointer]));
  return g_string_free (text, FALSE);
}

/* The node is another than it was. */
static void
update (ElectorNodeDisc *self)
{
  g_autofree char *description = describe (self, FALSE);

  update_accessible (self);
  elector_speech_describe (self, description);
  if ((gtk_widget_get_state_flags (GTK_WIDGET (self)) & GTK_STATE_FLAG_PRELIGHT) != 0)
    gtk_widget_trigger_tooltip_query (GTK_WIDGET (self));
}

/* A tooltip would cover the node's menu, which is its only child. */
static gboolean
elector_node_disc_query_tooltip (GtkWidget *widget, int x, int y, gboolean keyboard, GtkTooltip *tooltip)
{
  g_autofree char *text = describe (ELECTOR_NODE_DISC (widget), TRUE);

  gtk_tooltip_set_text (tooltip, text);
  return !ELECTOR_NODE_DISC (widget)->clicked && gtk_widget_get_first_child (widget) == NULL;
}

static void
elector_node_disc_snapshot (GtkWidget *widget, GtkSnapshot *snapshot)
{
  ElectorNodeDisc *self = ELECTOR_NODE_DISC (widget);

  elector_stage_paint_node (elector_view_get_pen (gtk_widget_get_parent (widget), snapshot), &self->picture,
                            self->has_label ? &self->label : NULL, self->radius, gtk_widget_get_width (widget) / 2.0,
                            gtk_widget_get_height (widget) / 2.0);
}

/* --- The widget --- */

/* Round, and for small nodes somewhat larger than what one sees. */
static gboolean
elector_node_disc_contains (GtkWidget *widget, double x, double y)
{
  ElectorNodeDisc *self = ELECTOR_NODE_DISC (widget);
  double radius = self->radius, reach = radius >= ELECTOR_STAGE_TARGET_RADIUS ? radius : radius * 1.2 + 1;

  return hypot (x - gtk_widget_get_width (widget) / 2.0, y - gtk_widget_get_height (widget) / 2.0) <= reach;
}

/* The stage decides how large it is. */
static void
elector_node_disc_size_allocate (GtkWidget *widget, int width, int height, int baseline)
{
  elector_stage_menu_allocate (widget);
}

static void
use (gpointer self, const char *tool)
{
  gtk_widget_activate_action (self, "stage.tool", "(su)", tool,
                              (guint) elector_node_get_id (ELECTOR_NODE_DISC (self)->node));
}

static void
activated_cb (ElectorNodeDisc *self)
{
  use (self, "toggle-crash");
}

static void
released_cb (GtkGestureClick *gesture, int n_press, double x, double y, ElectorNodeDisc *self)
{
  GdkModifierType state = gtk_event_controller_get_current_event_state (GTK_EVENT_CONTROLLER (gesture));

  if (!elector_stage_menu_is_outside (GTK_EVENT_CONTROLLER (gesture)))
    return;
  gtk_widget_grab_focus (GTK_WIDGET (self));
  if (!gtk_widget_contains (GTK_WIDGET (self), x, y))
    return;
  self->clicked = TRUE;
  use (self, (state & (GDK_CONTROL_MASK | GDK_SHIFT_MASK)) != 0 ? "select" : "toggle-crash");
}

static void
leave_cb (ElectorNodeDisc *self)
{
  self->clicked = FALSE;
}

/* The other button, or a finger that stays. */
static void
menu_cb (GtkGesture *gesture)
{
  GtkWidget *self = gtk_event_controller_get_widget (GTK_EVENT_CONTROLLER (gesture));

  if (!elector_stage_menu_is_outside (GTK_EVENT_CONTROLLER (gesture)))
    return;
  gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_CLAIMED);
  gtk_widget_grab_focus (self);
  use (self, "menu");
}

static gboolean
key_cb (GtkWidget *widget, GVariant *args, gpointer user_data)
{
  use (widget, g_variant_get_string (args, NULL));
  return TRUE;
}

/* "node.menu" stands for the tool "menu". */
static void
tool_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  use (widget, name + strlen ("node."));
}

static void
elector_node_disc_dispose (GObject *object)
{
  elector_children_remove (object);
  G_OBJECT_CLASS (elector_node_disc_parent_class)->dispose (object);
}

static void
elector_node_disc_finalize (GObject *object)
{
  ElectorNodeDisc *self = ELECTOR_NODE_DISC (object);

  g_clear_object (&self->node);
  g_free (self->spoken);
  G_OBJECT_CLASS (elector_node_disc_parent_class)->finalize (object);
}

static void
install_keys (GtkWidgetClass *klass)
{
  static const struct
  {
    guint key;
    GdkModifierType modifiers;
    const char *tool;
  } tools[] = {
    { GDK_KEY_Return, 0, "toggle-crash" },
    { GDK_KEY_ISO_Enter, 0, "toggle-crash" },
    { GDK_KEY_KP_Enter, 0, "toggle-crash" },
    { GDK_KEY_p, 0, "toggle-pause" },
    { GDK_KEY_c, 0, "campaign" },
    { GDK_KEY_w, 0, "write" },
    { GDK_KEY_x, 0, "read" },
    { GDK_KEY_i, 0, "isolate" },
    { GDK_KEY_l, 0, "links" },
    { GDK_KEY_n, 0, "inspect" },
    { GDK_KEY_space, GDK_CONTROL_MASK, "select" },
    { GDK_KEY_Menu, 0, "menu" },
    { GDK_KEY_F10, GDK_SHIFT_MASK, "menu" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (tools); i++)
    gtk_widget_class_add_binding (klass, tools[i].key, tools[i].modifiers, key_cb, "s", tools[i].tool);
}

static void
elector_node_disc_class_init (ElectorNodeDiscClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  object_class->dispose = elector_node_disc_dispose;
  object_class->finalize = elector_node_disc_finalize;
  widget_class->size_allocate = elector_node_disc_size_allocate;
  widget_class->snapshot = elector_node_disc_snapshot;
  widget_class->contains = elector_node_disc_contains;
  widget_class->query_tooltip = elector_node_disc_query_tooltip;

  g_signal_new_class_handler ("activated", ELECTOR_TYPE_NODE_DISC, G_SIGNAL_RUN_LAST | G_SIGNAL_ACTION,
                              G_CALLBACK (activated_cb), NULL, NULL, NULL, G_TYPE_NONE, 0);
  gtk_widget_class_set_activate_signal_from_name (widget_class, "activated");
  install_keys (widget_class);

  /* Assistive technologies offer a widget's class actions, and take the first one for what a click does. (The first by
   * a hash of the names: the others are in the menu, where they do no harm.) */
  gtk_widget_class_install_action (widget_class, "node.toggle-crash", NULL, tool_action);
  gtk_widget_class_install_action (widget_class, "node.menu", NULL, tool_action);
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_BUTTON);
  gtk_widget_class_set_css_name (widget_class, "electornode");
}

static void
elector_node_disc_init (ElectorNodeDisc *self)
{
  GtkGesture *click = gtk_gesture_click_new (), *secondary = gtk_gesture_click_new ();
  GtkGesture *long_press = gtk_gesture_long_press_new ();
  GtkEventController *motion = gtk_event_controller_motion_new ();

  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
  g_signal_connect (self, "map", G_CALLBACK (update), NULL);
  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), "pointer");
  gtk_gesture_single_set_button (GTK_GESTURE_SINGLE (secondary), GDK_BUTTON_SECONDARY);
  g_signal_connect (secondary, "released", G_CALLBACK (menu_cb), NULL);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (secondary));

  gtk_gesture_single_set_touch_only (GTK_GESTURE_SINGLE (long_press), TRUE);
  g_signal_connect (long_press, "pressed", G_CALLBACK (menu_cb), NULL);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (long_press));

  g_signal_connect_swapped (motion, "leave", G_CALLBACK (leave_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), motion);

  g_signal_connect (click, "released", G_CALLBACK (released_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (click));
}

/* It is painted with the pen of its parent, a view. */
GtkWidget *
elector_node_disc_new (ElectorNode *node)
{
  ElectorNodeDisc *self = g_object_new (ELECTOR_TYPE_NODE_DISC, NULL);

  self->node = g_object_ref (node);
  g_signal_connect_object (node, "notify::description", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}

ElectorNode *
elector_node_disc_get_node (ElectorNodeDisc *self)
{
  return self->node;
}

/* What to paint, apart from what the view itself knows: whether it is selected. label may be NULL. The radius of its
 * circle is in logical pixels. It does not ask for a new layout; the stage calls this while it lays out. */
void
elector_node_disc_set_picture (ElectorNodeDisc *self, const ElectorStageNode *picture, const ElectorStageLabel *label,
                               double radius)
{
  ElectorStageNode full = *picture;

  full.selected = self->picture.selected;
  if (self->radius == radius && self->has_label == (label != NULL) && memcmp (&full, &self->picture, sizeof full) == 0
      && (label == NULL || memcmp (label, &self->label, sizeof *label) == 0))
    return;
  self->radius = radius;
  self->picture = full;
  self->has_label = label != NULL;
  if (label != NULL)
    self->label = *label;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

gboolean
elector_node_disc_get_selected (ElectorNodeDisc *self)
{
  return self->picture.selected;
}

void
elector_node_disc_set_selected (ElectorNodeDisc *self, gboolean selected)
{
  if (self->picture.selected == selected)
    return;
  self->picture.selected = selected;
  update_accessible (self);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* The group of a partition, counted from 1, that it is in; 0 when there is no partition. */
void
elector_node_disc_set_group (ElectorNodeDisc *self, guint group)
{
  if (self->group == group)
    return;
  self->group = group;
  update_accessible (self);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}
