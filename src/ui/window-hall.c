/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-hall.h"

#include "trace/landmark.h"
#include "elector-window.h"
#include "window-open.h"

/* The controls stay for so long after the pointer has moved. */
#define SHOW_MSEC 3000

/* How high the letters of a role are, as a share of the picture: who sits eight heights away can read them. */
#define LETTER_SHARE (34.0 / 1080)

static void
blank (ElectorHall *self, gboolean blanked)
{
  if (blanked)
    {
      self->resumes = elector_simulation_get_playing (self->simulation);
      elector_simulation_set_playing (self->simulation, FALSE);
      gtk_widget_add_css_class (self->window, "blank");
      return;
    }
  gtk_widget_remove_css_class (self->window, "blank");
  elector_simulation_set_playing (self->simulation, self->resumes);
}

/* In a system in which nobody has planned anything, what comes next is what everybody wants to see: the leader crashes,
 * or whoever is down comes back. Returns FALSE if there is no such thing. */
static gboolean
make_news (ElectorHall *self)
{
  const ElectorState *state = elector_simulation_get_state (self->simulation);
  ElectorNodeId node = ELECTOR_NO_NODE;
  guint n_planned;

  elector_scenario_get_faults (elector_simulation_get_scenario (self->simulation), &n_planned);
  elector_state_find_leaders (state, &node, 1);
  for (guint i = 1; i <= state->config->n_nodes; i++)
    if (state->nodes[i - 1].status.condition == ELECTOR_CONDITION_CRASHED)
      node = (ElectorNodeId) i;
  return n_planned == 0 && node != ELECTOR_NO_NODE
         && !gtk_widget_get_visible (elector_simulate_page_get_lesson_bar (self->page))
         && elector_simulation_toggle_crash (self->simulation, node);
}

/* Plays up to the next moment; or is there at once, if that is under way. After the last one comes the next file. */
static void
go_on (ElectorHall *self)
{
  gboolean ends = !elector_simulation_has_next_beat (self->simulation);

  if (ends && elector_files_open_next (elector_window_get_files (ELECTOR_WINDOW (self->window))))
    {
      /* It waits below its title, as the first file does. A lesson sets its own pace. */
      if (!gtk_widget_get_visible (elector_simulate_page_get_lesson_bar (self->page))
          && elector_simulation_get_playing (self->simulation))
        {
          elector_simulation_set_playing (self->simulation, FALSE);
          elector_simulation_seek_time (self->simulation, -1);
        }
      return;
    }
  if (ends && make_news (self))
    elector_simulation_set_playing (self->simulation, FALSE);
  else if (ends || elector_simulation_get_playing (self->simulation))
    gtk_widget_activate_action (GTK_WIDGET (self->page), "moves.next", "(uuu)", ELECTOR_LANDMARK_BEAT, 0, 0);
  else
    {
      self->told = elector_simulation_count_beats (self->simulation) + 1;
      elector_simulation_set_playing (self->simulation, TRUE);
    }
}

/* The next moment has begun: it is there to be talked about. */
static void
moved_cb (ElectorHall *self)
{
  if (self->told == 0 || elector_simulation_count_beats (self->simulation) < self->told)
    return;
  self->told = 0;
  elector_simulation_set_playing (self->simulation, FALSE);
}

/* What remotes send, too. */
static gboolean
key_cb (ElectorHall *self, guint key, guint code, GdkModifierType state)
{
  if (!self->on || (state & (GDK_CONTROL_MASK | GDK_SHIFT_MASK | GDK_ALT_MASK)) != 0)
    return FALSE;
  if (gtk_widget_has_css_class (self->window, "blank"))
    {
      blank (self, FALSE);
      if (key != GDK_KEY_Escape)
        return TRUE;
    }
  switch (key)
    {
    case GDK_KEY_Page_Down:
    case GDK_KEY_Right:
      go_on (self);
      return TRUE;
    case GDK_KEY_Page_Up:
    case GDK_KEY_Left:
      gtk_widget_activate_action (GTK_WIDGET (self->page), "moves.previous", "(uuu)", ELECTOR_LANDMARK_BEAT, 0, 0);
      return TRUE;
    case GDK_KEY_b:
    case GDK_KEY_B:
    case GDK_KEY_period:
      blank (self, TRUE);
      return TRUE;
    case GDK_KEY_Escape:
      elector_hall_set_on (self, FALSE);
      return TRUE;
    default:
      self->told = 0; /* somebody does something else */
      return FALSE;
    }
}

/* --- What is shown --- */

static void
hide_cb (gpointer user_data)
{
  ElectorHall *self = user_data;

  self->hide = 0;
  elector_simulate_page_set_hall (self->page, TRUE, FALSE);
}

static void
motion_cb (ElectorHall *self, double x, double y)
{
  /* GTK tells of a pointer that rests, too, when what is below it changes. */
  if (!self->on || (x == self->x && y == self->y))
    return;
  self->x = x;
  self->y = y;
  if (self->hide == 0)
    elector_simulate_page_set_hall (self->page, TRUE, TRUE);
  g_clear_handle_id (&self->hide, g_source_remove);
  self->hide = g_timeout_add_once (SHOW_MSEC, hide_cb, self);
}

/* All letters grow with the picture. */
static void
layout_cb (ElectorHall *self, int width, int height)
{
  g_autofree char *css = g_strdup_printf ("window.hall { font-size: %dpx; }", MAX (10, (int) (height * LETTER_SHARE)));

  if (self->on)
    gtk_css_provider_load_from_data (self->sizes, css, -1);
}

/* The stage fills the screen, or everything is there again. */
void
elector_hall_set_on (ElectorHall *self, gboolean on)
{
  GdkSurface *surface = gtk_native_get_surface (GTK_NATIVE (self->window));

  if (self->on == on)
    return;
  self->on = on;
  self->told = 0;
  g_clear_handle_id (&self->hide, g_source_remove);
  gtk_widget_set_visible (self->header, !on);
  elector_simulate_page_set_hall (self->page, on, !on);
  if (on)
    {
      elector_simulation_set_playing (self->simulation, FALSE); /* whoever talks says when it goes on */
      gtk_widget_add_css_class (self->window, "hall");
      g_signal_connect_data (surface, "layout", G_CALLBACK (layout_cb), self, NULL, G_CONNECT_SWAPPED);
      gtk_window_fullscreen (GTK_WINDOW (self->window));
      return;
    }
  g_signal_handlers_disconnect_by_data (surface, self);
  gtk_widget_remove_css_class (self->window, "hall");
  gtk_window_unfullscreen (GTK_WINDOW (self->window));
}

/* Somebody may have left it by other means. */
static void
fullscreened_cb (ElectorHall *self)
{
  if (!gtk_window_is_fullscreen (GTK_WINDOW (self->window)))
    elector_hall_set_on (self, FALSE);
}

void
elector_hall_init (ElectorHall *self, GtkWidget *window, GtkWidget *header, ElectorSimulatePage *page,
                   ElectorSimulation *simulation)
{
  GtkEventController *keys = gtk_event_controller_key_new (), *pointer = gtk_event_controller_motion_new ();

  *self = (ElectorHall) { .window = window, .header = header, .page = page, .simulation = simulation,
                          .sizes = gtk_css_provider_new () };
  gtk_style_context_add_provider_for_display (gtk_widget_get_display (window), GTK_STYLE_PROVIDER (self->sizes),
                                              GTK_STYLE_PROVIDER_PRIORITY_APPLICATION + 1);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_cb), self);
  g_signal_connect_swapped (pointer, "motion", G_CALLBACK (motion_cb), self);
  g_signal_connect_data (window, "notify::fullscreened", G_CALLBACK (fullscreened_cb), self, NULL, G_CONNECT_SWAPPED);
  gtk_widget_add_controller (window, keys);
  gtk_widget_add_controller (window, pointer);
  g_signal_connect_data (simulation, "moved", G_CALLBACK (moved_cb), self, NULL, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
}

void
elector_hall_clear (ElectorHall *self)
{
  if (self->window == NULL)
    return;
  g_clear_handle_id (&self->hide, g_source_remove);
  g_signal_handlers_disconnect_by_data (self->simulation, self);
  gtk_style_context_remove_provider_for_display (gtk_widget_get_display (self->window),
                                                 GTK_STYLE_PROVIDER (self->sizes));
  g_clear_object (&self->sizes);
  self->window = NULL;
}
