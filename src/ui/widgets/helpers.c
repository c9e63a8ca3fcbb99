/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "helpers.h"

#include "platform/platform.h"
#include "ui/widgets/screen-pen.h"

/* --- Children --- */

/* Removes every child of a widget that has no list of them: of a GtkBox, or of one of ours. */
void
elector_children_remove (gpointer parent)
{
  GtkWidget *child;

  while ((child = gtk_widget_get_first_child (parent)) != NULL)
    gtk_widget_unparent (child);
}

static void
remove_from_parent (GtkWidget *child)
{
  GtkWidget *parent = gtk_widget_get_parent (child);

  if (ADW_IS_BIN (parent))
    adw_bin_set_child (ADW_BIN (parent), NULL);
  else if (GTK_IS_STACK (parent))
    gtk_stack_remove (GTK_STACK (parent), child);
  else if (parent != NULL)
    gtk_box_remove (GTK_BOX (parent), child);
}

static void
add_to_parent (GtkWidget *child, GtkWidget *parent, GtkWidget *next)
{
  g_assert (next == NULL || GTK_IS_BOX (parent));
  if (ADW_IS_BIN (parent))
    adw_bin_set_child (ADW_BIN (parent), child);
  else if (GTK_IS_STACK (parent))
    gtk_stack_add_child (GTK_STACK (parent), child);
  else
    gtk_widget_insert_before (child, parent, next);
}

/* Takes the focus from the window if it is in a widget. Returns what had the focus, or NULL. */
static GtkWidget *
release_focus (GtkRoot *root, GtkWidget *widget)
{
  GtkWidget *focus = root != NULL ? gtk_root_get_focus (root) : NULL;

  if (focus == NULL || (focus != widget && !gtk_widget_is_ancestor (focus, widget)))
    return NULL;
  g_object_ref (focus);
  gtk_root_set_focus (root, NULL);
  return focus;
}

/* Gives the focus back, without selecting an entry's text as grabbing it would. If the widget is now hidden, the nearest
 * ancestor that accepts the focus gets it, as is GTK's own rule. */
static void
restore_focus (GtkRoot *root, GtkWidget *widget)
{
  gboolean is_hidden = gtk_widget_get_mapped (GTK_WIDGET (root)) && !gtk_widget_get_mapped (widget);

  if (!is_hidden && gtk_widget_is_sensitive (widget))
    {
      gtk_root_set_focus (root, widget);
      return;
    }
  for (; widget != NULL; widget = gtk_widget_get_parent (widget))
    if (gtk_widget_get_mapped (widget) && gtk_widget_grab_focus (widget))
      return;
}

/* Moves a widget into a bin, a stack or a box. In a box, it stands before next, or last if next is NULL. A widget that
 * already has this parent stays where it is. The widget keeps the keyboard focus if its new place is shown. */
void
elector_widget_move (gpointer child, gpointer parent, GtkWidget *next)
{
  g_autoptr (GtkWidget) moved = g_object_ref (child);
  g_autoptr (GtkWidget) focus = NULL;
  GtkRoot *root = gtk_widget_get_root (parent);

  if (gtk_widget_get_parent (moved) == parent)
    return;
  /* A button is insensitive until it has found its action again, and so would lose the focus in the middle of the
   * move. That fails an assertion in GTK 4.8's accessibility. */
  focus = release_focus (root, moved);
  remove_from_parent (moved);
  add_to_parent (moved, parent, next);
  if (focus != NULL)
    restore_focus (root, focus);
}

/* --- Settings --- */

#define SCHEMA_ID "org.elector.Elector"

/* Returns the schema below the program's own prefix, which GLib need not know; or NULL. */
static GSettingsSchema *
find_installed_schema (void)
{
  g_autofree char *folder = elector_platform_find_installed ("share/glib-2.0/schemas", NULL);
  g_autoptr (GSettingsSchemaSource) source =
      folder != NULL ? g_settings_schema_source_new_from_directory (folder, NULL, FALSE, NULL) : NULL;

  return source != NULL ? g_settings_schema_source_lookup (source, SCHEMA_ID, FALSE) : NULL;
}

/* The program's. There is one object for all, which is borrowed. */
GSettings *
elector_settings_get (void)
{
  static GSettings *settings;

  if (settings == NULL)
    {
      g_autoptr (GSettingsSchema) schema = find_installed_schema ();

      settings = schema != NULL ? g_settings_new_full (schema, NULL, NULL) : g_settings_new (SCHEMA_ID);
    }
  return settings;
}

/* Whether the person wants to see anything move. */
gboolean
elector_has_motion (GtkWidget *widget)
{
  gboolean enabled;

  g_object_get (gtk_widget_get_settings (widget), "gtk-enable-animations", &enabled, NULL);
  return enabled;
}

/* --- Looks --- */

/* Whether a widget has a CSS class from now on. */
void
elector_css_class_set (gpointer widget, const char *name, gboolean on)
{
  if (on)
    gtk_widget_add_css_class (widget, name);
  else
    gtk_widget_remove_css_class (widget, name);
}

/* Shows or hides a widget that keeps its room while it is hidden. */
void
elector_widget_set_shown (gpointer widget, gboolean shown)
{
  if (gtk_widget_get_child_visible (widget) != shown) /* GTK omits this for a child that it has never drawn. */
    gtk_widget_queue_draw (gtk_widget_get_parent (widget));
  gtk_widget_set_child_visible (widget, shown);
  gtk_accessible_update_state (widget, GTK_ACCESSIBLE_STATE_HIDDEN, !shown || !gtk_widget_get_visible (widget), -1);
}

/* Marks a field whose value was refused, also for screen readers. */
void
elector_widget_set_valid (gpointer widget, gboolean valid)
{
  elector_css_class_set (widget, "error", !valid);
  gtk_accessible_update_state (widget, GTK_ACCESSIBLE_STATE_INVALID,
                               valid ? GTK_ACCESSIBLE_INVALID_FALSE : GTK_ACCESSIBLE_INVALID_TRUE, -1);
}

static int
fit_size (int size, double scale, int available)
{
  return size > 0 && available > 0 ? MIN ((int) (size * scale), available) : size;
}

/* Scales a dialog's default size with the text, but not beyond the size of its parent, which may fill a small screen.
 * Call it before the dialog is shown. */
void
elector_dialog_fit (GtkWindow *dialog, GtkWindow *parent)
{
  double scale = MAX (elector_get_text_scale (GTK_WIDGET (dialog)), 1);
  int width, height;

  if (parent == NULL)
    return;
  gtk_window_get_default_size (dialog, &width, &height);
  gtk_window_set_default_size (dialog, fit_size (width, scale, gtk_widget_get_width (GTK_WIDGET (parent))),
                               fit_size (height, scale, gtk_widget_get_height (GTK_WIDGET (parent))));
}

/* Returns a label that shows text as it is, for a menu item or another place where "_" marks a mnemonic. */
char *
elector_text_escape_mnemonics (const char *text)
{
  GString *label = g_string_new (text);

  g_string_replace (label, "_", "__", 0);
  return g_string_free (label, FALSE);
}

/* A text that wraps. css_class may be NULL. */
GtkWidget *
elector_label_new (const char *text, const char *css_class)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", text, "xalign", 0.0, "wrap", TRUE, "wrap-mode",
                                   PANGO_WRAP_WORD_CHAR, NULL);

  if (css_class != NULL)
    gtk_widget_add_css_class (label, css_class);
  return label;
}

/* A toast takes its title for markup. */
AdwToast *
elector_toast_new (const char *text)
{
  g_autofree char *escaped = g_markup_escape_text (text, -1);

  return adw_toast_new (escaped);
}

/* Shows a text; without one, NULL or "", the label takes no room. */
void
elector_label_tell (GtkLabel *label, const char *text)
{
  gtk_label_set_label (label, text != NULL ? text : "");
  gtk_widget_set_visible (GTK_WIDGET (label), text != NULL && *text != '\0');
}

/* --- The wheel of the mouse --- */

/* Returns the controller by which the wheel scrolls a widget of GTK. Borrowed. */
static GtkEventController *
find_listener (gpointer widget)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (widget);

  for (guint i = 0;; i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (controller == NULL
          || (GTK_IS_EVENT_CONTROLLER_SCROLL (controller) /* a scrolled window has another, which captures events */
              && gtk_event_controller_get_propagation_phase (controller) != GTK_PHASE_CAPTURE))
        return controller; /* the widget has it, too */
    }
}

/* A number shall not change when one scrolls past it. */
void
elector_wheel_ignore (gpointer widget)
{
  gtk_event_controller_set_propagation_phase (find_listener (widget), GTK_PHASE_NONE);
}

static gboolean
event_cb (GtkEventController *controller, GdkEvent *event, GtkEventControllerScroll *wheel)
{
  gboolean turned = event != NULL && (gdk_event_get_modifier_state (event) & GDK_SHIFT_MASK) != 0;

  gtk_event_controller_scroll_set_flags (wheel, GTK_EVENT_CONTROLLER_SCROLL_KINETIC
                                                  | (turned ? GTK_EVENT_CONTROLLER_SCROLL_BOTH_AXES
                                                            : GTK_EVENT_CONTROLLER_SCROLL_HORIZONTAL));
  return GDK_EVENT_PROPAGATE;
}

/* GTK lets a window that scrolls only sideways swallow all. With Shift the wheel turns it; otherwise the page. */
void
elector_wheel_turn_sideways (gpointer scrolled)
{
  GtkEventController *events = gtk_event_controller_legacy_new (), *wheel = find_listener (scrolled);

  event_cb (events, NULL, GTK_EVENT_CONTROLLER_SCROLL (wheel));
  g_signal_connect_object (events, "event", G_CALLBACK (event_cb), wheel, G_CONNECT_DEFAULT);
  gtk_event_controller_set_propagation_phase (events, GTK_PHASE_CAPTURE);
  gtk_widget_add_controller (scrolled, events);
}
