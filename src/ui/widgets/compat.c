/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "compat.h"

#include "platform/platform.h"

#include <adwaita.h>
#include <gtksourceview/gtksource.h>

typedef struct
{
  ElectorFileChosen callback;
  gpointer user_data;
} Choice;

static void
response_cb (GtkNativeDialog *dialog, int response, gpointer user_data)
{
  static GtkNativeDialog *closed;
  g_autofree Choice *choice = user_data;
  g_autoptr (GFile) file = NULL;

  if (response == GTK_RESPONSE_ACCEPT)
    file = gtk_file_chooser_get_file (GTK_FILE_CHOOSER (dialog));
  choice->callback (file, choice->user_data);
  /* GTK 4.18 crashes if a chooser is gone before it has read its folder: this one stays until the next has closed. */
  g_set_object (&closed, dialog);
  g_object_unref (dialog);
}

static void
show_chooser (GtkFileChooserNative *dialog, ElectorFileChosen callback, gpointer user_data)
{
  Choice choice = { callback, user_data };

  gtk_native_dialog_set_modal (GTK_NATIVE_DIALOG (dialog), TRUE);
  g_signal_connect (dialog, "response", G_CALLBACK (response_cb), g_memdup2 (&choice, sizeof choice));
  gtk_native_dialog_show (GTK_NATIVE_DIALOG (dialog));
}

/* Lets the person choose a file to open, or to save to, and calls back exactly once. parent, suggested_name and
 * filter may be NULL. Writers call elector_files_choose_target() instead. */
void
elector_compat_choose_file (GtkWindow *parent, gboolean save, const char *title, const char *suggested_name,
                            GtkFileFilter *filter, ElectorFileChosen callback, gpointer user_data)
{
  GtkFileChooserNative *dialog;

  g_return_if_fail (parent == NULL || GTK_IS_WINDOW (parent));
  g_return_if_fail (callback != NULL);

  dialog = gtk_file_chooser_native_new (title, parent,
                                        save ? GTK_FILE_CHOOSER_ACTION_SAVE : GTK_FILE_CHOOSER_ACTION_OPEN,
                                        NULL, NULL);
  if (save && suggested_name != NULL)
    {
      g_autofree char *name = elector_platform_make_file_name (suggested_name);

      gtk_file_chooser_set_current_name (GTK_FILE_CHOOSER (dialog), name);
    }
  if (filter != NULL)
    gtk_file_chooser_add_filter (GTK_FILE_CHOOSER (dialog), filter);
  show_chooser (dialog, callback, user_data);
}

/* The same for a folder. */
void
elector_compat_choose_folder (GtkWindow *parent, const char *title, ElectorFileChosen callback, gpointer user_data)
{
  show_chooser (gtk_file_chooser_native_new (title, parent, GTK_FILE_CHOOSER_ACTION_SELECT_FOLDER, NULL, NULL), callback,
                user_data);
}

/* Returns FALSE before GTK 4.14, and on the accessibility bus unless a client there listens to announcements. */
gboolean
elector_compat_can_announce (gboolean has_listener)
{
  const char *display = G_OBJECT_TYPE_NAME (gdk_display_get_default ());

  return GTK_CHECK_VERSION (4, 14, 0)
         && (has_listener || (!g_str_equal (display, "GdkX11Display") && !g_str_equal (display, "GdkWaylandDisplay")));
}

/* Has a screen reader announce a text. Returns whether that is possible. */
gboolean
elector_compat_announce (GtkAccessible *accessible, const char *text, gboolean has_listener)
{
#if GTK_CHECK_VERSION(4, 14, 0)
  if (elector_compat_can_announce (has_listener))
    {
      G_GNUC_BEGIN_IGNORE_DEPRECATIONS
      gtk_accessible_announce (accessible, text, GTK_ACCESSIBLE_ANNOUNCEMENT_PRIORITY_MEDIUM);
      G_GNUC_END_IGNORE_DEPRECATIONS
      return TRUE;
    }
#endif
  return FALSE;
}

/* Returns an accessible property that is a string, or NULL if it is not set. GTK has no getter, but its check returns
 * the actual value if that is not the expected one. */
char *
elector_compat_get_text (gpointer accessible, GtkAccessibleProperty property)
{
  if (!gtk_test_accessible_has_property (accessible, property))
    return NULL;
  return gtk_test_accessible_check_property (accessible, property, "\x01");
}

/* No version of GTK has a getter for relations either. */
gboolean
elector_compat_has_relation (gpointer accessible, GtkAccessibleRelation relation)
{
  return gtk_test_accessible_has_relation (accessible, relation);
}

/* GTK 4.22 lists the links in a label as its children, but gives them no names. */
void
elector_compat_name_links (GtkLabel *label)
{
#if GTK_CHECK_VERSION(4, 22, 0)
  G_GNUC_BEGIN_IGNORE_DEPRECATIONS
  g_autoptr (GtkAccessible) child = gtk_accessible_get_first_accessible_child (GTK_ACCESSIBLE (label));
  g_auto (GStrv) parts = NULL;

  if (child == NULL)
    return;
  /* The odd parts are the contents of the links. */
  parts = g_regex_split_simple ("<a\\s[^>]*>(.*?)</a>", gtk_label_get_label (label), G_REGEX_DOTALL, 0);
  for (guint i = 1; child != NULL && i < g_strv_length (parts);)
    {
      g_autoptr (GtkAccessible) link = g_steal_pointer (&child);
      g_autofree char *text = NULL;

      child = gtk_accessible_get_next_accessible_sibling (link);
      if (gtk_accessible_get_accessible_role (link) != GTK_ACCESSIBLE_ROLE_LINK)
        continue;
      if (pango_parse_markup (parts[i], -1, 0, NULL, &text, NULL, NULL))
        gtk_accessible_update_property (link, GTK_ACCESSIBLE_PROPERTY_LABEL, text, -1);
      i += 2;
    }
  G_GNUC_END_IGNORE_DEPRECATIONS
#endif
}

/* A text view that is allocated before GTK's idle handler has measured its text measures it then, and asks for a new
 * size in the middle of the layout. Ancestors that are being allocated drop that request, but those in between keep
 * it. From then on they ignore all requests and are not drawn ("Trying to snapshot … without a current allocation").
 * Allocating all its ancestors again clears the request. For a text view, a change of its adjustment shows that
 * this is needed. Other widgets give no such sign, so the stack of pages is guarded after the first passes of every
 * layout. That is cheap, because widgets that keep their size are skipped. */
typedef struct
{
  GtkWidget *view;
  GdkFrameClock *clock;
  GtkAdjustment *adjustment; /* NULL for a stack */
  guint n_passes; /* of the layout, in this frame */
  gboolean changed;
} LayoutGuard;

/* GDK gives up after four passes of the layout. */
#define MAX_LAYOUT_PASSES 4
#define GUARDED_PASSES 2

static void
guard_changed_cb (LayoutGuard *self)
{
  self->changed = TRUE;
}

static void
guard_before_paint_cb (LayoutGuard *self)
{
  self->changed = FALSE;
  self->n_passes = 0;
}

static void
guard_reallocate (LayoutGuard *self)
{
  if (!self->changed)
    return;
  self->changed = FALSE;
  for (GtkWidget *widget = gtk_widget_get_parent (self->view); widget != NULL; widget = gtk_widget_get_parent (widget))
    gtk_widget_queue_allocate (widget);
}

static void
guard_layout_cb (LayoutGuard *self)
{
  self->n_passes++;
  if (self->adjustment == NULL && (self->n_passes <= GUARDED_PASSES || self->n_passes == MAX_LAYOUT_PASSES))
    self->changed = TRUE;
  if (self->n_passes < MAX_LAYOUT_PASSES)
    guard_reallocate (self);
}

static void
guard_unmap_cb (LayoutGuard *self)
{
  g_signal_handlers_disconnect_by_data (self->view, self);
  g_signal_handlers_disconnect_by_data (self->clock, self);
  if (self->adjustment != NULL)
    g_signal_handlers_disconnect_by_data (self->adjustment, self);
  g_object_unref (self->clock);
  g_clear_object (&self->adjustment);
  g_free (self);
}

static gboolean
guard_mapped_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  GtkWidget *view = g_value_get_object (values);
  LayoutGuard *self;

  if (!GTK_IS_TEXT_VIEW (view) && !ADW_IS_VIEW_STACK (view))
    return TRUE;
  self = g_new0 (LayoutGuard, 1);
  self->view = view;
  self->clock = g_object_ref (gtk_widget_get_frame_clock (view));
  if (GTK_IS_TEXT_VIEW (view))
    {
      self->adjustment = g_object_ref (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (view)));
      g_signal_connect_swapped (self->adjustment, "changed", G_CALLBACK (guard_changed_cb), self);
    }
  g_signal_connect_swapped (self->clock, "before-paint", G_CALLBACK (guard_before_paint_cb), self);
  g_signal_connect_data (self->clock, "layout", G_CALLBACK (guard_layout_cb), self, NULL,
                         G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_swapped (self->clock, "after-paint", G_CALLBACK (guard_reallocate), self);
  g_signal_connect_swapped (view, "unmap", G_CALLBACK (guard_unmap_cb), self);
  return TRUE;
}

/* Lets screen readers know what the items of menus are called, which GTK 4.18 keeps from them. With GTK 4.8,
 * their names would include their shortcuts. */
static gboolean
mapped_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  GtkAccessible *widget = g_value_get_object (values);
  g_autofree char *text = NULL;

  if (!g_str_equal (G_OBJECT_TYPE_NAME (widget), "GtkModelButton"))
    return TRUE;
  g_object_get (widget, "text", &text, NULL);
  gtk_accessible_reset_relation (widget, GTK_ACCESSIBLE_RELATION_LABELLED_BY);
  gtk_accessible_update_property (widget, GTK_ACCESSIBLE_PROPERTY_LABEL, text, -1);
  return TRUE;
}

static void
expanded_cb (GtkExpander *expander)
{
  if (gtk_expander_get_child (expander) != NULL)
    gtk_widget_set_can_focus (gtk_expander_get_child (expander), gtk_expander_get_expanded (expander));
}

/* GTK 4.8 offers the focus to the child of a collapsed expander. That child is in no window, so Tab stays stuck. */
static gboolean
expander_mapped_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  gpointer widget = g_value_get_object (values);

  if (!GTK_IS_EXPANDER (widget))
    return TRUE;
  g_signal_handlers_disconnect_by_func (widget, expanded_cb, NULL);
  g_object_connect (widget, "signal::notify::expanded", expanded_cb, NULL, "signal::notify::child", expanded_cb, NULL,
                    NULL);
  expanded_cb (widget);
  return TRUE;
}

/* Destroys the display's tooltip, which removes its timers. After a tooltip was shown, one of those timers holds a
 * reference to it. That timer only loses its callback here, because the tooltip expects to find the timer. */
static void
destroy_tooltip (GdkDisplay *display)
{
  g_autoptr (GObject) tooltip = g_object_steal_data (G_OBJECT (display), "gdk-display-current-tooltip");
  GSource *timer = tooltip != NULL ? g_main_context_find_source_by_user_data (NULL, tooltip) : NULL;

  if (timer != NULL)
    g_source_set_callback (timer, NULL, NULL, NULL);
}

/* GTK 4.8 leaves a surface connected to its window: if that closes while it is resized, the surface asks a window that
 * is gone for its size. It also goes on waiting to show a tooltip in a popover that has lost its surface.
 * GTK 4.18 does neither. */
static gboolean
unrealized_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  gpointer widget = g_value_get_object (values);

  if (GTK_IS_WINDOW (widget))
    g_signal_handlers_disconnect_matched (gtk_native_get_surface (widget), G_SIGNAL_MATCH_ID | G_SIGNAL_MATCH_DATA,
                                          g_signal_lookup ("compute-size", GDK_TYPE_TOPLEVEL), 0, NULL, NULL, widget);
  else if (GTK_IS_POPOVER (widget) && GTK_IS_NATIVE (gtk_widget_get_last_child (widget))) /* the tooltip's window */
    destroy_tooltip (gtk_widget_get_display (widget));
  return TRUE;
}

/* After a layout, GTK makes up a motion event to find the widget under the pointer. In two cases that loses clicks.
 *
 * It goes to the surface that has the pointer focus, even if that is a popover which has just closed. The event gives
 * the focus back to the popover, again and again, until the pointer leaves the popover's former area.
 *
 * And it has the present state of the buttons, not that of the event queue. On a busy machine it can come between a
 * press and its release, and say that no button is down. The gesture then cancels the click. */
static gboolean
is_harmful_motion (GdkSurface *surface, GdkEvent *event)
{
  static gboolean is_pressed;
  GdkEventType type = gdk_event_get_event_type (event);
  gboolean is_made_up = gdk_event_get_time (event) == GDK_CURRENT_TIME;

  if (type == GDK_BUTTON_PRESS || type == GDK_BUTTON_RELEASE)
    is_pressed = type == GDK_BUTTON_PRESS;
  if (type != GDK_MOTION_NOTIFY)
    return FALSE;
  if ((gdk_event_get_modifier_state (event) & (GDK_BUTTON1_MASK | GDK_BUTTON2_MASK | GDK_BUTTON3_MASK)) != 0)
    return !gdk_surface_get_mapped (surface);
  is_pressed &= is_made_up; /* The window manager may have taken the release. */
  return is_pressed || !gdk_surface_get_mapped (surface);
}

/* A hook cannot stop an emission, so it blocks GTK's handler instead, until the next event. */
static gboolean
surface_event_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  static const char key[] = "elector-events-blocked";
  GdkSurface *surface = g_value_get_object (values);
  GtkNative *native = gtk_native_get_for_surface (surface);
  GSignalMatchType match = G_SIGNAL_MATCH_ID | G_SIGNAL_MATCH_DATA;
  gboolean is_harmful = is_harmful_motion (surface, g_value_peek_pointer (&values[1]));

  if (native == NULL || is_harmful == (g_object_get_data (G_OBJECT (surface), key) != NULL))
    return TRUE;
  g_object_set_data (G_OBJECT (surface), key, GINT_TO_POINTER (is_harmful));
  if (is_harmful)
    g_signal_handlers_block_matched (surface, match, hint->signal_id, 0, NULL, NULL, native);
  else
    g_signal_handlers_unblock_matched (surface, match, hint->signal_id, 0, NULL, NULL, native);
  return TRUE;
}

static void
flush_events_cb (GdkFrameClock *clock)
{
  gdk_frame_clock_request_phase (clock, GDK_FRAME_CLOCK_PHASE_FLUSH_EVENTS);
}

/* GTK 4.8 sends a press to the widget that it found at the last motion, and holds back the motion that it makes up
 * after a layout until events are next flushed. So a widget that appears under a resting pointer would get no click. */
static gboolean
window_realized_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  GtkWidget *widget = g_value_get_object (values);

  if (GTK_IS_WINDOW (widget))
    g_signal_connect_after (gtk_widget_get_frame_clock (widget), "layout", G_CALLBACK (flush_events_cb), NULL);
  return TRUE;
}

/* The columns in the gutter of a GtkSourceView 5.6 hold references to the view, which therefore is never freed by itself. */
static void
empty_gutter_cb (GtkSourceView *view)
{
  g_autoptr (GtkSourceView) kept = g_object_ref (view);
  GtkSourceGutter *gutter = gtk_source_view_get_gutter (kept, GTK_TEXT_WINDOW_LEFT);
  GtkWidget *column;

  while ((column = gtk_widget_get_first_child (GTK_WIDGET (gutter))) != NULL)
    gtk_source_gutter_remove (gutter, GTK_SOURCE_GUTTER_RENDERER (column));
}

/* Frees a source view together with its owner. */
void
elector_compat_own_source_view (gpointer owner, gpointer view)
{
  g_signal_connect_object (owner, "destroy", G_CALLBACK (empty_gutter_cb), view, G_CONNECT_SWAPPED);
}

/* How GdkPopupInterface begins from GTK 4.8 to 4.18. It is private, but no signal comes before a popover is placed. */
static struct
{
  GTypeInterface parent;
  gboolean (*present) (GdkPopup *popup, int width, int height, GdkPopupLayout *layout);
} popup_of_gdk;

/* Scrolling can move a popover's button off the screen. GDK then finds no monitor for the popover, fails an assertion,
 * and gives it an arbitrary size. To prevent that, a popover whose button is outside the window points to the middle
 * of the window instead. The nearest edge of the window would not do, because it may be off the screen as well. */
static gboolean
present_popup (GdkPopup *popup, int width, int height, GdkPopupLayout *layout)
{
  GdkSurface *parent = gdk_popup_get_parent (popup);
  GdkRectangle window = { 0, 0, gdk_surface_get_width (parent), gdk_surface_get_height (parent) };

  if (!gdk_rectangle_intersect (gdk_popup_layout_get_anchor_rect (layout), &window, NULL))
    gdk_popup_layout_set_anchor_rect (layout, &(GdkRectangle) { window.width / 2, window.height / 2, 1, 1 });
  return popup_of_gdk.present (popup, width, height, layout);
}

static void
interface_cb (gpointer user_data, gpointer interface)
{
  typeof (popup_of_gdk) *popup = interface;

  if (g_str_equal (g_type_name (popup->parent.g_type), "GdkPopup") && popup_of_gdk.present == NULL)
    {
      popup_of_gdk = *popup;
      popup->present = present_popup;
    }
}

/* Without a compositor, whatever is transparent in a menu or a tooltip comes out black. It then is a plain rectangle:
 * it has no arrow, and the style class "opaque-popup" removes its shadow and its round corners. */
static gboolean
popup_realized_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  GtkWidget *widget = g_value_get_object (values);

  if (!GTK_IS_NATIVE (widget) || GTK_IS_ROOT (widget) || gdk_display_is_composited (gtk_widget_get_display (widget)))
    return TRUE;
  gtk_widget_add_css_class (widget, "opaque-popup");
  if (GTK_IS_POPOVER (widget))
    gtk_popover_set_has_arrow (GTK_POPOVER (widget), FALSE);
  return TRUE;
}

/* Mends widgets of GTK in all windows. Call this once, before any popover opens. A workaround without a version check
 * is for code that GTK 4.18 still has, or whose fix is not known. */
void
elector_compat_mend_widgets (void)
{
  g_type_class_ref (GDK_TYPE_SURFACE); /* This creates its signals. */
  g_signal_add_emission_hook (g_signal_lookup ("event", GDK_TYPE_SURFACE), 0, surface_event_cb, NULL, NULL);
  g_signal_add_emission_hook (g_signal_lookup ("map", GTK_TYPE_WIDGET), 0, guard_mapped_cb, NULL, NULL);
  g_signal_add_emission_hook (g_signal_lookup ("map", GTK_TYPE_WIDGET), 0, expander_mapped_cb, NULL, NULL);
  g_signal_add_emission_hook (g_signal_lookup ("map", GTK_TYPE_WIDGET), 0, mapped_cb, NULL, NULL);
  g_signal_add_emission_hook (g_signal_lookup ("realize", GTK_TYPE_WIDGET), 0, popup_realized_cb, NULL, NULL);
  g_signal_add_emission_hook (g_signal_lookup ("realize", GTK_TYPE_WIDGET), 0, window_realized_cb, NULL, NULL);
  if (gtk_get_minor_version () < 18)
    g_signal_add_emission_hook (g_signal_lookup ("unrealize", GTK_TYPE_WIDGET), 0, unrealized_cb, NULL, NULL);
  if (gtk_get_minor_version () <= 18)
    g_type_add_interface_check (NULL, interface_cb);
}
