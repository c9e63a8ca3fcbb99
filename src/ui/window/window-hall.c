/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-hall.h"

#include "elector-window.h"
#include "ui/widgets/speech.h"
#include "window-open.h"

#include <glib/gi18n.h>

/* The controls stay for so long after the pointer has moved. */
#define SHOW_MSEC 3000

/* The size of the font, as a share of the height of the screen. One that is narrower than 4:3 goes by its width. */
#define LETTER_SHARE (30.0 / 1080)
#define MIN_ASPECT_RATIO (4.0 / 3)

static void
blank (ElectorHall *self, gboolean blanked)
{
  elector_speech_say (self->window,
                      blanked ? _("The screen is blank. Any key shows it again.") : _("The screen is shown."));
  if (blanked)
    {
      self->resumes = elector_player_get_playing (self->player);
      elector_player_set_playing (self->player, FALSE);
      gtk_widget_add_css_class (self->window, "blank");
      return;
    }
  gtk_widget_remove_css_class (self->window, "blank");
  elector_player_set_playing (self->player, self->resumes);
}

/* After the end of a page comes the next file, if several were opened. It waits at its start, as the first one does. */
static void
go_on (ElectorHall *self)
{
  ElectorPresentableInterface *page = ELECTOR_PRESENTABLE_GET_IFACE (self->page);
  const ElectorPresentable *before = self->page;

  if (page->is_at_end == NULL || !page->is_at_end (self->page)
      || !elector_files_open_next (elector_window_get_files (ELECTOR_WINDOW (self->window))))
    {
      page->next (self->page);
      self->follows_course |= self->page != before;
    }
  else if (elector_player_get_playing (self->player))
    {
      elector_player_set_playing (self->player, FALSE);
      elector_player_seek_time (self->player, -1);
    }
}

static void
go_back (ElectorHall *self)
{
  ElectorPresentableInterface *page = ELECTOR_PRESENTABLE_GET_IFACE (self->page);

  if (self->follows_course && page->is_at_start != NULL && page->is_at_start (self->page))
    gtk_widget_activate_action (self->window, "win.show-course-end", NULL);
  else
    page->previous (self->page);
}

static gboolean
jump (ElectorHall *self, gboolean to_last)
{
  ElectorPresentableInterface *page = ELECTOR_PRESENTABLE_GET_IFACE (self->page);

  return page->jump != NULL && page->jump (self->page, to_last);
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
      go_back (self);
      return TRUE;
    case GDK_KEY_Home:
    case GDK_KEY_End:
      return jump (self, key == GDK_KEY_End);
    case GDK_KEY_b:
    case GDK_KEY_B:
    case GDK_KEY_period:
      blank (self, TRUE);
      return TRUE;
    case GDK_KEY_Escape:
      elector_hall_set_on (self, FALSE);
      return TRUE;
    default:
      return FALSE;
    }
}

/* --- What is shown --- */

static void
present (ElectorHall *self, ElectorPresentation presentation)
{
  ElectorPresentableInterface *page = ELECTOR_PRESENTABLE_GET_IFACE (self->page);

  page->present (self->page, presentation);
  gtk_widget_set_visible (self->leave, presentation == ELECTOR_PRESENTATION_CONTROLS && !page->has_leave_button);
}

/* Whether the pointer rests on a button, or a menu is open. */
static gboolean
is_in_use (ElectorHall *self)
{
  GtkWidget *pointed = gtk_widget_pick (self->window, self->x, self->y, GTK_PICK_DEFAULT);
  GtkWidget *focus = gtk_root_get_focus (GTK_ROOT (self->window));

  return (pointed != NULL && gtk_widget_get_ancestor (pointed, GTK_TYPE_BUTTON) != NULL)
         || (focus != NULL && gtk_widget_get_mapped (focus) && gtk_widget_get_ancestor (focus, GTK_TYPE_POPOVER) != NULL);
}

static void
hide_cb (gpointer user_data)
{
  ElectorHall *self = user_data;

  self->hide = is_in_use (self) ? g_timeout_add_once (SHOW_MSEC, hide_cb, self) : 0;
  if (self->hide == 0)
    present (self, ELECTOR_PRESENTATION_SLIDE);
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
    present (self, ELECTOR_PRESENTATION_CONTROLS);
  g_clear_handle_id (&self->hide, g_source_remove);
  self->hide = g_timeout_add_once (SHOW_MSEC, hide_cb, self);
}

/* All letters grow with the picture. */
static void
layout_cb (ElectorHall *self, int width, int height)
{
  int size = (int) (MIN (height, width / MIN_ASPECT_RATIO) * LETTER_SHARE);
  g_autofree char *css = g_strdup_printf ("window.hall { font-size: %dpx; }", MAX (10, size));

  /* Loading a style sheet causes another layout. */
  if (size != self->font_size)
    gtk_css_provider_load_from_data (self->sizes, css, -1);
  self->font_size = size;
}

/* The page fills the screen, or everything is there again. */
void
elector_hall_set_on (ElectorHall *self, gboolean on)
{
  GdkSurface *surface = gtk_native_get_surface (GTK_NATIVE (self->window));

  if (self->on == on || self->page == NULL)
    return;
  self->on = on;
  elector_speech_say (self->window, on ? _("Presentation mode. Page Down continues, and Escape leaves.")
                                       : _("Presentation mode is off."));
  g_clear_handle_id (&self->hide, g_source_remove);
  gtk_widget_set_visible (self->header, !on);
  gtk_widget_set_visible (self->shield, on);
  present (self, on ? ELECTOR_PRESENTATION_SLIDE : ELECTOR_PRESENTATION_OFF);
  if (on)
    {
      elector_player_set_playing (self->player, FALSE); /* whoever talks says when it goes on */
      gtk_widget_add_css_class (self->window, "hall");
      g_signal_connect_data (surface, "layout", G_CALLBACK (layout_cb), self, NULL, G_CONNECT_SWAPPED);
      layout_cb (self, gdk_surface_get_width (surface), gdk_surface_get_height (surface));
      gtk_window_fullscreen (GTK_WINDOW (self->window));
      return;
    }
  g_signal_handlers_disconnect_by_data (surface, self);
  gtk_widget_remove_css_class (self->window, "hall");
  gtk_widget_remove_css_class (self->window, "blank");
  gtk_window_unfullscreen (GTK_WINDOW (self->window));
}

/* Follows the window to another page. One that cannot be presented ends presentation mode. */
void
elector_hall_set_page (ElectorHall *self, GtkWidget *page, ElectorPlayer *player)
{
  if (self->window == NULL || page == (GtkWidget *) self->page)
    return;
  if (!ELECTOR_IS_PRESENTABLE (page))
    elector_hall_set_on (self, FALSE);
  if (self->on)
    present (self, ELECTOR_PRESENTATION_OFF);
  self->page = ELECTOR_IS_PRESENTABLE (page) ? ELECTOR_PRESENTABLE (page) : NULL;
  self->player = player;
  self->follows_course = FALSE;
  g_clear_handle_id (&self->hide, g_source_remove);
  if (self->on)
    present (self, ELECTOR_PRESENTATION_SLIDE);
}

/* Somebody may have left it by other means. */
static void
fullscreened_cb (ElectorHall *self)
{
  if (!gtk_window_is_fullscreen (GTK_WINDOW (self->window)))
    elector_hall_set_on (self, FALSE);
}

/* GTK has no switch for tooltips. It shows that of the topmost widget under the pointer, even of an insensitive one,
 * whereas pointer events pass through those. So an empty, insensitive widget over the page suppresses only tooltips. */
static GtkWidget *
add_shield (GtkWidget *window)
{
  GtkWidget *shield = g_object_new (ADW_TYPE_BIN, "sensitive", FALSE, "visible", FALSE, "accessible-role",
                                    GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL);

  gtk_overlay_add_overlay (GTK_OVERLAY (adw_application_window_get_content (ADW_APPLICATION_WINDOW (window))), shield);
  return shield;
}

void
elector_hall_init (ElectorHall *self, GtkWidget *window, GtkWidget *header)
{
  GtkEventController *keys = gtk_event_controller_key_new (), *pointer = gtk_event_controller_motion_new ();

  *self = (ElectorHall) { .window = window, .header = header, .sizes = gtk_css_provider_new () };
  self->shield = add_shield (window);
  self->leave = elector_presentable_new_leave_button ();
  g_object_set (self->leave, "halign", GTK_ALIGN_END, "valign", GTK_ALIGN_START, "visible", FALSE, NULL);
  gtk_widget_add_css_class (self->leave, "opaque");
  gtk_overlay_add_overlay (GTK_OVERLAY (gtk_widget_get_parent (self->shield)), self->leave);
  gtk_style_context_add_provider_for_display (gtk_widget_get_display (window), GTK_STYLE_PROVIDER (self->sizes),
                                              GTK_STYLE_PROVIDER_PRIORITY_APPLICATION + 1);
  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_cb), self);
  g_signal_connect_swapped (pointer, "motion", G_CALLBACK (motion_cb), self);
  g_signal_connect_data (window, "notify::fullscreened", G_CALLBACK (fullscreened_cb), self, NULL, G_CONNECT_SWAPPED);
  gtk_widget_add_controller (window, keys);
  gtk_widget_add_controller (window, pointer);
}

void
elector_hall_clear (ElectorHall *self)
{
  if (self->window == NULL)
    return;
  g_clear_handle_id (&self->hide, g_source_remove);
  gtk_style_context_remove_provider_for_display (gtk_widget_get_display (self->window),
                                                 GTK_STYLE_PROVIDER (self->sizes));
  g_clear_object (&self->sizes);
  self->window = NULL;
}
