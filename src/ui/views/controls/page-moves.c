/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "page-moves.h"

#include "ui/views/stage/elector-stage.h"

#include <glib/gi18n-lib.h>

#define KEY "elector-moves"

static void
cancel (ElectorMoves *self)
{
  g_clear_handle_id (&self->idle, g_source_remove);
}

/* player is NULL at the end. */
void
elector_moves_set_player (ElectorMoves *self, ElectorPlayer *player)
{
  cancel (self);
  g_set_object (&self->player, player);
}

/* Returns whether it goes on. */
static gboolean
search_on (ElectorMoves *self)
{
  const ElectorLandmark *landmark = self->has_landmark ? &self->landmark : NULL;
  ElectorSearchState search = elector_player_search (self->player, landmark, self->until);

  if (search == ELECTOR_SEARCH_MISSING && landmark != NULL)
    {
      const ElectorConfig *config = elector_trace_get_config (elector_player_get_trace (self->player));
      g_autofree char *text = elector_landmark_format_missing (landmark, config, self->until);

      if (landmark->kind == ELECTOR_LANDMARK_BEAT)
        elector_player_seek_time (self->player, self->from);
      gtk_widget_activate_action (self->page, "win.tell", "s", text);
    }
  self->expected_time = elector_player_get_time (self->player);
  return search == ELECTOR_SEARCH_WORKING;
}

static gboolean
search_cb (gpointer user_data)
{
  ElectorMoves *self = user_data;

  if (!elector_player_get_playing (self->player) && elector_player_get_time (self->player) == self->expected_time
      && search_on (self))
    return G_SOURCE_CONTINUE;
  self->idle = 0;
  return G_SOURCE_REMOVE;
}

static void
search (ElectorMoves *self, const ElectorLandmark *landmark, ElectorTime until)
{
  cancel (self);
  self->has_landmark = landmark != NULL;
  if (landmark != NULL)
    self->landmark = *landmark;
  self->until = until;
  if (search_on (self))
    self->idle = g_idle_add (search_cb, self);
}

/* To the next one, within the limit. If there is none, a message says so, and the cursor ends there; unless it was a
 * beat: somebody who tells a story stays at its end. */
static void
go_to_next (ElectorMoves *self, const ElectorLandmark *landmark)
{
  self->from = elector_player_get_time (self->player);
  search (self, landmark,
          self->from + (landmark->kind == ELECTOR_LANDMARK_BEAT ? ELECTOR_MOVES_BEAT_LIMIT : ELECTOR_MOVES_LIMIT));
}

/* To the previous one; if there is none, the cursor stays, and a message says so. */
static void
go_to_previous (ElectorMoves *self, const ElectorLandmark *landmark)
{
  const char *message = landmark->kind == ELECTOR_LANDMARK_BEAT ? _("This is the first key event")
                                                                : _("There is no earlier event of this kind");

  cancel (self);
  if (!elector_player_seek_previous (self->player, landmark))
    gtk_widget_activate_action (self->page, "win.tell", "s", message);
}

static void
go_to_time (ElectorMoves *self, ElectorTime time)
{
  if (self->player == NULL)
    return;
  cancel (self);
  if (time <= elector_trace_get_end (elector_player_get_trace (self->player))->time)
    elector_player_seek_time (self->player, time);
  else
    search (self, NULL, time);
}

/* --- Actions and keys --- */

static ElectorMoves *
get_moves (GtkWidget *page)
{
  return g_object_get_data (G_OBJECT (page), KEY);
}

/* To the next landmark, or to the previous one. */
static void
landmark_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorMoves *self = get_moves (widget);
  ElectorLandmark landmark;
  guint kind, type, node;

  g_variant_get (parameter, "(uuu)", &kind, &type, &node);
  landmark = (ElectorLandmark) { (ElectorLandmarkKind) kind, type, (ElectorNodeId) node };
  if (self->player != NULL && kind < ELECTOR_N_LANDMARKS)
    (g_str_equal (name, "moves.next") ? go_to_next : go_to_previous) (self, &landmark);
}

static void
go_to_time_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  go_to_time (get_moves (widget), g_variant_get_int64 (parameter));
}

static void
go_to_start_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  go_to_time (get_moves (widget), -1);
}

static ElectorSimulation *
get_timekeeper (ElectorMoves *self)
{
  return ELECTOR_PLAYER_GET_IFACE (self->player)->get_timekeeper (self->player);
}

/* A run ends with its scenario, even if that has not been played yet, or later if it has gone on. */
static ElectorTime
get_end (ElectorMoves *self)
{
  ElectorTime until = elector_scenario_get_until (elector_simulation_get_scenario (get_timekeeper (self)));
  ElectorTime recorded = elector_trace_get_end (elector_player_get_trace (self->player))->time;

  return until != ELECTOR_NEVER ? MAX (until, recorded) : recorded;
}

static void
go_to_end_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorMoves *self = get_moves (widget);

  cancel (self);
  if (self->player != NULL && self->end > 0)
    elector_player_seek_time (self->player, self->end);
  else if (self->player != NULL)
    go_to_time (self, get_end (self));
}

static void
heal_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulation *simulation = get_moves (widget)->player != NULL ? get_timekeeper (get_moves (widget)) : NULL;

  if (simulation != NULL && !elector_network_is_whole (&elector_simulation_get_state (simulation)->network))
    elector_simulation_intervene (simulation, &(ElectorFault) { .kind = ELECTOR_FAULT_HEAL });
}

static void
go_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_controls_open_moves (get_moves (widget)->controls);
}

static void
focus_play_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_controls_focus_play (get_moves (widget)->controls);
}

/* Keys move in time, unless they move the focus among nodes, or anything in a popover. The stage has already taken
 * those with a modifier that it uses. */
static gboolean
arrow_cb (GtkWidget *widget, GVariant *args, gpointer user_data)
{
  GtkWidget *focus = gtk_root_get_focus (gtk_widget_get_root (widget));
  const char *action;
  int kind;

  g_variant_get (args, "(&si)", &action, &kind);
  if (focus != NULL
      && ((g_str_has_prefix (action, "win.step") && gtk_widget_get_ancestor (focus, ELECTOR_TYPE_STAGE) != NULL)
          || gtk_widget_get_ancestor (focus, GTK_TYPE_POPOVER) != NULL))
    return FALSE;
  if (kind < 0)
    return gtk_widget_activate_action (widget, action, NULL);
  return gtk_widget_activate_action (widget, action, "(uuu)", kind, 0, 0);
}

/* The keys work wherever the focus is in the window: it may be in the header bar, or on a slide nowhere. Only the arrow
 * keys need it in the page, since they move it elsewhere. */
static void
add_keys (GtkWidget *page)
{
  static const struct
  {
    guint key;
    GdkModifierType modifiers;
    const char *action;
    int kind; /* of landmark, or -1 */
  } keys[] = {
    { GDK_KEY_Left, 0, "win.step-back", -1 },
    { GDK_KEY_Right, 0, "win.step-forward", -1 },
    { GDK_KEY_Page_Up, 0, "moves.previous", ELECTOR_LANDMARK_BEAT },
    { GDK_KEY_Page_Down, 0, "moves.next", ELECTOR_LANDMARK_BEAT },
    { GDK_KEY_Left, GDK_ALT_MASK, "moves.previous", ELECTOR_LANDMARK_ARRIVAL },
    { GDK_KEY_Right, GDK_ALT_MASK, "moves.next", ELECTOR_LANDMARK_ARRIVAL },
    { GDK_KEY_Home, 0, "moves.go-to-start", -1 },
    { GDK_KEY_End, 0, "moves.go-to-end", -1 },
    { GDK_KEY_H, GDK_SHIFT_MASK, "moves.heal", -1 },
    { GDK_KEY_Left, GDK_SHIFT_MASK, "moves.previous", ELECTOR_LANDMARK_ELECTION },
    { GDK_KEY_Right, GDK_SHIFT_MASK, "moves.next", ELECTOR_LANDMARK_ELECTION },
    { GDK_KEY_Left, GDK_CONTROL_MASK, "moves.previous", ELECTOR_LANDMARK_CHANGE },
    { GDK_KEY_Right, GDK_CONTROL_MASK, "moves.next", ELECTOR_LANDMARK_CHANGE },
    { GDK_KEY_Left, GDK_CONTROL_MASK | GDK_SHIFT_MASK, "moves.previous", ELECTOR_LANDMARK_BREAK },
    { GDK_KEY_Right, GDK_CONTROL_MASK | GDK_SHIFT_MASK, "moves.next", ELECTOR_LANDMARK_BREAK },
  };
  GtkEventController *in_page = gtk_shortcut_controller_new (), *in_window = gtk_shortcut_controller_new ();

  gtk_shortcut_controller_set_scope (GTK_SHORTCUT_CONTROLLER (in_window), GTK_SHORTCUT_SCOPE_MANAGED);
  for (gsize i = 0; i < G_N_ELEMENTS (keys); i++)
    gtk_shortcut_controller_add_shortcut (
      GTK_SHORTCUT_CONTROLLER (keys[i].key == GDK_KEY_Left || keys[i].key == GDK_KEY_Right ? in_page : in_window),
      gtk_shortcut_new_with_arguments (gtk_keyval_trigger_new (keys[i].key, keys[i].modifiers),
                                       gtk_callback_action_new (arrow_cb, NULL, NULL), "(si)", keys[i].action,
                                       keys[i].kind));
  gtk_widget_add_controller (page, in_page);
  gtk_widget_add_controller (page, in_window);
}

/* page has the actions and contains controls; it has self until it is disposed. */
void
elector_moves_init (ElectorMoves *self, GtkWidget *page, ElectorControls *controls)
{
  *self = (ElectorMoves) { .page = page, .controls = controls };
  g_object_set_data (G_OBJECT (page), KEY, self);
  add_keys (page);
}

/* klass: of a page, which calls elector_moves_init() in its init(). */
void
elector_moves_install_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "moves.next", "(uuu)", landmark_action);
  gtk_widget_class_install_action (klass, "moves.previous", "(uuu)", landmark_action);
  gtk_widget_class_install_action (klass, "moves.go-to-time", "x", go_to_time_action);
  gtk_widget_class_install_action (klass, "moves.go-to-start", NULL, go_to_start_action);
  gtk_widget_class_install_action (klass, "moves.go-to-end", NULL, go_to_end_action);
  gtk_widget_class_install_action (klass, "moves.heal", NULL, heal_action);
  gtk_widget_class_install_action (klass, "moves.go", NULL, go_action);
  gtk_widget_class_install_action (klass, "moves.focus-play", NULL, focus_play_action);
  gtk_widget_class_add_binding_action (klass, GDK_KEY_g, GDK_CONTROL_MASK, "moves.go", NULL);
}
