/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "accessible-tree.h"

#include "helpers.h"
#include "speech.h"
#include "ui/widgets/compat.h"

#include <glib/gi18n-lib.h>

#define NAME_KEY "elector-given-name" /* the name that this file gave a widget last */
#define PURPOSE_KEY "elector-purpose"
#define WATCHED_KEY "elector-watched"
#define READABLE_CLASS "readable"

/* --- Names --- */

/* Whether a screen reader presents a widget as a whole, by its name. */
static gboolean
is_control (GtkWidget *widget)
{
  switch ((int) gtk_accessible_get_accessible_role (GTK_ACCESSIBLE (widget)))
    {
    case GTK_ACCESSIBLE_ROLE_LIST_ITEM:
    case GTK_ACCESSIBLE_ROLE_ROW:
      return gtk_widget_get_focusable (widget);
    case GTK_ACCESSIBLE_ROLE_GRID_CELL:
    case GTK_ACCESSIBLE_ROLE_MENU_ITEM:
    case GTK_ACCESSIBLE_ROLE_MENU_ITEM_CHECKBOX:
    case GTK_ACCESSIBLE_ROLE_MENU_ITEM_RADIO:
    case GTK_ACCESSIBLE_ROLE_TAB:
      return TRUE;
    default:
      return GTK_IS_BUTTON (widget) || GTK_IS_CHECK_BUTTON (widget) || GTK_IS_MENU_BUTTON (widget)
             || GTK_IS_SWITCH (widget) || GTK_IS_SPIN_BUTTON (widget) || GTK_IS_SCALE (widget) || GTK_IS_ENTRY (widget)
             || GTK_IS_DROP_DOWN (widget);
    }
}

/* Returns the control that a widget is a part of, or NULL. */
static GtkWidget *
find_control (GtkWidget *widget)
{
  do
    widget = GTK_IS_NATIVE (widget) || GTK_IS_EXPANDER (widget) ? NULL : gtk_widget_get_parent (widget);
  while (widget != NULL && !is_control (widget));
  return widget;
}

/* Appends the texts in a widget, but not those of other controls. */
static void
add_content (GString *name, GtkWidget *widget)
{
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      g_autofree char *text = NULL;

      if (!gtk_widget_should_layout (child) || !gtk_widget_get_child_visible (child) || is_control (child)
          || GTK_IS_EXPANDER (child))
        continue;
      if (GTK_IS_LABEL (child))
        text = g_strdup (gtk_label_get_text (GTK_LABEL (child)));
      else if (GTK_IS_IMAGE (child))
        text = elector_compat_get_text (child, GTK_ACCESSIBLE_PROPERTY_LABEL);
      else
        add_content (name, child);
      elector_speech_append (name, text);
    }
}

static const char *
get_raw_label (GtkWidget *widget)
{
  if (GTK_IS_CHECK_BUTTON (widget))
    return gtk_check_button_get_label (GTK_CHECK_BUTTON (widget));
  return GTK_IS_BUTTON (widget) ? gtk_button_get_label (GTK_BUTTON (widget)) : NULL;
}

/* Returns the name that other code has given to a widget, or NULL. GTK 4.8 names a button after its raw label, with the
 * underscore of a mnemonic; that does not count. */
static char *
get_own_name (GtkWidget *widget)
{
  g_autofree char *name = elector_compat_get_text (widget, GTK_ACCESSIBLE_PROPERTY_LABEL);

  if (name == NULL || *name == '\0' || g_strcmp0 (name, g_object_get_data (G_OBJECT (widget), NAME_KEY)) == 0
      || g_strcmp0 (name, get_raw_label (widget)) == 0)
    return NULL;
  return g_steal_pointer (&name);
}

/* Returns what a control is for, apart from its content: its own name, the title of its row, or its tooltip. */
static char *
get_purpose (GtkWidget *widget)
{
  GtkWidget *row = find_control (widget);
  char *name = get_own_name (widget);

  if (name != NULL)
    return name;
  if (gtk_widget_get_tooltip_text (widget) == NULL && ADW_IS_PREFERENCES_ROW (row))
    {
      GString *title = g_string_new (adw_preferences_row_get_title (ADW_PREFERENCES_ROW (row)));

      if (adw_preferences_row_get_use_underline (ADW_PREFERENCES_ROW (row)))
        g_string_replace (title, "_", "", 1);
      return g_string_free (title, FALSE);
    }
  /* libadwaita 1.2 gives the button that closes a toast nothing but an icon. */
  if (GTK_IS_BUTTON (widget) && gtk_widget_get_tooltip_text (widget) == NULL
      && g_strcmp0 (gtk_button_get_icon_name (GTK_BUTTON (widget)), "window-close-symbolic") == 0)
    return g_strdup (_ ("Close"));
  return g_strdup (gtk_widget_get_tooltip_text (widget));
}

/* GTK 4.8 would append the labels that a widget is related to, so that its name is spoken twice. */
static void
drop_labels (GtkWidget *widget)
{
  if (elector_compat_has_relation (widget, GTK_ACCESSIBLE_RELATION_LABELLED_BY))
    gtk_accessible_reset_relation (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_RELATION_LABELLED_BY);
}

static void
give_name (GtkWidget *widget, const char *name)
{
  g_autofree char *current = elector_compat_get_text (widget, GTK_ACCESSIBLE_PROPERTY_LABEL);

  if (name == NULL || *name == '\0')
    return;
  drop_labels (widget);
  if (g_strcmp0 (name, current) == 0 && g_strcmp0 (name, g_object_get_data (G_OBJECT (widget), NAME_KEY)) == 0)
    return;
  g_object_set_data_full (G_OBJECT (widget), NAME_KEY, g_strdup (name), g_free);
  gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
}

/* Remembers the purpose, because the name that has it may be replaced. */
static char *
get_drop_down_purpose (GtkWidget *widget)
{
  char *name = get_own_name (widget);

  if (name != NULL)
    g_object_set_data_full (G_OBJECT (widget), PURPOSE_KEY, name, g_free);
  name = g_object_get_data (G_OBJECT (widget), PURPOSE_KEY);
  return name != NULL ? g_strdup (name) : get_purpose (widget);
}

/* The focus of a drop-down or a menu button is on the button inside it. */
static void
name_inner_button (GtkWidget *button, GtkWidget *outer)
{
  g_autoptr (GString) content = g_string_new (NULL);
  g_autofree char *purpose = GTK_IS_DROP_DOWN (outer) ? get_drop_down_purpose (outer) : get_own_name (outer);
  g_autofree char *name = NULL;

  add_content (content, button);
  if (purpose != NULL && content->len > 0 && GTK_IS_DROP_DOWN (outer))
    /* Translators: the name of a field, and its value */
    name = g_strdup_printf (_ ("%s: %s"), purpose, content->str);
  else if (purpose != NULL)
    name = g_strdup (purpose);
  else
    name = content->len > 0 ? g_strdup (content->str) : get_purpose (outer);
  give_name (button, name);
  /* From GTK 4.12 on, the button has the name of its drop-down, which would be the value alone. */
  if (purpose == NULL || (GTK_IS_DROP_DOWN (outer) && gtk_get_minor_version () >= 12))
    give_name (outer, name);
}

/* The text in a slider or an entry is its value or a placeholder, and does not say what it is for. */
static gboolean
shows_value (GtkWidget *widget)
{
  return GTK_IS_SCALE (widget) || GTK_IS_ENTRY (widget) || GTK_IS_SPIN_BUTTON (widget);
}

static void
name_control (GtkWidget *widget)
{
  GtkWidget *parent = gtk_widget_get_parent (widget);
  g_autoptr (GString) content = NULL;
  gboolean has_label = FALSE;
  g_autofree char *name = NULL;

  if (GTK_IS_DROP_DOWN (widget) || GTK_IS_MENU_BUTTON (widget))
    return;
  if (GTK_IS_DROP_DOWN (parent) || GTK_IS_MENU_BUTTON (parent))
    {
      name_inner_button (widget, parent);
      return;
    }
  name = get_own_name (widget);
  if (name != NULL)
    {
      drop_labels (widget);
      return;
    }
  content = g_string_new (NULL);
  if (!shows_value (widget))
    add_content (content, widget);
  /* A control may have a label beside it, or have divided its content into a name and a description. A row as a label
   * yields no name in GTK 4.8. */
  has_label = !GTK_IS_BUTTON (widget) && !ADW_IS_PREFERENCES_ROW (find_control (widget));
  if (elector_compat_has_relation (widget, GTK_ACCESSIBLE_RELATION_LABELLED_BY)
      && (content->len == 0 ? has_label : elector_compat_has_relation (widget, GTK_ACCESSIBLE_RELATION_DESCRIBED_BY)))
    return;
  name = content->len > 0 ? g_strdup (content->str) : get_purpose (widget);
  give_name (widget, name);
}

/* A popover, and a list in it, are named after the control that opens them. Any other list gets an empty name, or Orca
 * would speak its class name. */
static void
name_group (GtkWidget *widget)
{
  GtkWidget *popover = gtk_widget_get_ancestor (widget, GTK_TYPE_POPOVER);
  GtkWidget *opener = popover != NULL ? gtk_widget_get_parent (popover) : NULL;
  GtkWidget *group = gtk_widget_get_ancestor (widget, ADW_TYPE_PREFERENCES_GROUP);
  g_autofree char *name = get_own_name (widget);

  /* The list of a group is labelled by its title, even by an empty one. */
  if (group != NULL && *adw_preferences_group_get_title (ADW_PREFERENCES_GROUP (group)) == '\0')
    drop_labels (widget);
  if (name != NULL || elector_compat_has_relation (widget, GTK_ACCESSIBLE_RELATION_LABELLED_BY))
    return;
  if (opener != NULL)
    name = elector_compat_get_text (opener, GTK_ACCESSIBLE_PROPERTY_LABEL);
  if (opener != NULL && name == NULL)
    name = get_purpose (opener);
  if (name != NULL)
    give_name (widget, name);
  else
    gtk_accessible_update_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_LABEL, "", -1);
}

/* A banner is named after its text, or Orca would speak its class name. */
static void
name_banner_of (GtkWidget *label)
{
  for (GtkWidget *widget = gtk_widget_get_parent (label); widget != NULL; widget = gtk_widget_get_parent (widget))
    if (gtk_accessible_get_accessible_role (GTK_ACCESSIBLE (widget)) == GTK_ACCESSIBLE_ROLE_ALERT)
      {
        g_autoptr (GString) content = g_string_new (NULL);

        add_content (content, widget);
        give_name (widget, content->str);
      }
}

/* --- Sentences --- */

static gboolean
is_expander_title (GtkWidget *label)
{
  GtkWidget *expander = gtk_widget_get_ancestor (label, GTK_TYPE_EXPANDER);

  return expander != NULL && gtk_expander_get_label_widget (GTK_EXPANDER (expander)) == label;
}

static gboolean
has_words (const char *text)
{
  for (; *text != '\0'; text = g_utf8_next_char (text))
    if (g_unichar_isalnum (g_utf8_get_char (text)))
      return TRUE;
  return FALSE;
}

/* A label takes the focus only if it is selectable. */
static void
update_readable (GtkLabel *label)
{
  GtkWidget *widget = GTK_WIDGET (label);
  gboolean was_readable = gtk_widget_has_css_class (widget, READABLE_CLASS);
  gboolean is_readable = elector_speech_is_active () && has_words (gtk_label_get_text (label))
                         && (gtk_label_get_wrap (label) || gtk_label_get_ellipsize (label) != PANGO_ELLIPSIZE_NONE)
                         && gtk_label_get_mnemonic_widget (label) == NULL
                         && gtk_widget_get_ancestor (widget, ADW_TYPE_HEADER_BAR) == NULL;

  if (is_readable == was_readable || (gtk_label_get_selectable (label) && !was_readable))
    return;
  elector_css_class_set (label, READABLE_CLASS, is_readable);
  gtk_label_set_selectable (label, is_readable);
}

static gboolean
rename_cb (GtkWidget *control)
{
  name_control (control);
  return G_SOURCE_REMOVE;
}

/* The button inside a menu button has the name of that, which its owner may set after the text. */
static void
rename_later (GtkWidget *control)
{
  g_autoptr (GSource) idle = g_idle_source_new ();

  g_source_set_priority (idle, G_PRIORITY_HIGH_IDLE);
  g_source_set_closure (idle, g_cclosure_new_object (G_CALLBACK (rename_cb), G_OBJECT (control)));
  g_source_attach (idle, NULL);
}

static void
label_cb (GtkWidget *label)
{
  GtkWidget *control = find_control (label);

  if (is_expander_title (label))
    give_name (gtk_widget_get_ancestor (label, GTK_TYPE_EXPANDER), gtk_label_get_text (GTK_LABEL (label)));
  else if (control != NULL && GTK_IS_MENU_BUTTON (gtk_widget_get_parent (control)))
    rename_later (control);
  else if (control != NULL)
    name_control (control);
  else
    update_readable (GTK_LABEL (label));
  name_banner_of (label);
  elector_compat_name_links (GTK_LABEL (label));
}

/* --- All widgets --- */

/* GTK 4.8 keeps the changes of a widget to itself until it is first focused, and reports them then. Orca would speak
 * its description a second time. A change of "focusable" has them reported now. */
static void
flush (GtkWidget *widget)
{
  if (gtk_get_minor_version () >= 12 || !gtk_widget_get_focusable (widget) || gtk_widget_is_focus (widget)
      || !gtk_test_accessible_has_property (GTK_ACCESSIBLE (widget), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION))
    return;
  gtk_widget_set_focusable (widget, FALSE);
  gtk_widget_set_focusable (widget, TRUE);
  gtk_accessible_update_property (GTK_ACCESSIBLE (widget), -1);
}

/* GTK 4.8 would name a page without a title after its class. */
static void
name_stack_page (GtkStackPage *page)
{
  if (page != NULL && gtk_stack_page_get_title (page) == NULL
      && !gtk_test_accessible_has_property (GTK_ACCESSIBLE (page), GTK_ACCESSIBLE_PROPERTY_LABEL))
    gtk_accessible_update_property (GTK_ACCESSIBLE (page), GTK_ACCESSIBLE_PROPERTY_LABEL, "", -1);
}

/* With GTK 4.8, Orca is silent when an arrow key changes the value. */
static void
say_value_cb (GtkWidget *spin)
{
  if ((gtk_widget_get_state_flags (spin) & GTK_STATE_FLAG_FOCUS_WITHIN) != 0)
    elector_speech_say (spin, gtk_editable_get_text (GTK_EDITABLE (spin)));
}

static void
complete (GtkWidget *widget)
{
  GtkWidget *parent = gtk_widget_get_parent (widget);
  gboolean is_watched = g_object_get_data (G_OBJECT (widget), WATCHED_KEY) != NULL;

  if (elector_speech_is_active () && GTK_IS_STACK (parent))
    name_stack_page (gtk_stack_get_page (GTK_STACK (parent), widget));
  if (GTK_IS_LABEL (widget))
    {
      if (!is_watched)
        g_object_connect (widget, "signal::notify::label", label_cb, NULL, "signal::notify::visible", label_cb, NULL,
                          NULL);
      g_object_set_data (G_OBJECT (widget), WATCHED_KEY, widget);
      label_cb (widget);
    }
  else if (is_control (widget))
    {
      if (!is_watched)
        g_object_connect (widget, "signal::notify::tooltip-text", name_control, NULL, "signal::notify::icon-name",
                          name_control, NULL, "signal::notify::label", name_control, NULL, NULL);
      if (!is_watched && GTK_IS_SPIN_BUTTON (widget))
        g_signal_connect_after (widget, "change-value", G_CALLBACK (say_value_cb), NULL);
      g_object_set_data (G_OBJECT (widget), WATCHED_KEY, widget);
      name_control (widget);
    }
  else if (GTK_IS_POPOVER (widget) || GTK_IS_LIST_VIEW (widget) || GTK_IS_LIST_BOX (widget))
    name_group (widget);
  if (elector_speech_is_active ())
    flush (widget);
}

static gboolean
mapped_cb (GSignalInvocationHint *hint, guint n_values, const GValue *values, gpointer user_data)
{
  complete (g_value_get_object (values));
  return TRUE;
}

static void
complete_all (GtkWidget *widget)
{
  if (!gtk_widget_get_mapped (widget))
    return;
  complete (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    complete_all (child);
}

static void
active_cb (void)
{
  static const char *const selections[] = { "gtk-label-select-on-focus", "gtk-entry-select-on-focus" };
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  /* Orca would add "selected" to each sentence, and would say "unselected" in place of the control after a field. */
  for (gsize i = 0; i < G_N_ELEMENTS (selections); i++)
    if (elector_speech_is_active ())
      g_object_set (gtk_settings_get_default (), selections[i], FALSE, NULL);
    else
      gtk_settings_reset_property (gtk_settings_get_default (), selections[i]);
  for (GList *window = windows; window != NULL; window = window->next)
    complete_all (window->data);
}

void
elector_accessible_tree_init (void)
{
  g_signal_add_emission_hook (g_signal_lookup ("map", GTK_TYPE_WIDGET), 0, mapped_cb, NULL, NULL);
  g_signal_connect (elector_speech_get (), "notify::active", G_CALLBACK (active_cb), NULL);
}
