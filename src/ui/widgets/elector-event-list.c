/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-event-list.h"

#include "ui/widgets/helpers.h"

#include <glib/gi18n.h>

typedef struct
{
  guint number;
  GtkListBoxRow *row;
  GtkCheckButton *check;
  GtkLabel *heading;
  GtkLabel *text;
  GtkLabel *time;
} Item;

struct _ElectorEventList
{
  AdwBin parent_instance;

  GtkListBox *list;
  GArray *items; /* of Item, one for each row */
};

G_DEFINE_FINAL_TYPE (ElectorEventList, elector_event_list, ADW_TYPE_BIN)

static const Item *
get_item (ElectorEventList *self, GtkListBoxRow *row)
{
  return &g_array_index (self->items, Item, gtk_list_box_row_get_index (row));
}

static const Item *
find_item (ElectorEventList *self, guint number)
{
  guint i = 0;

  while (i + 1 < self->items->len && g_array_index (self->items, Item, i).number != number)
    i++;
  return &g_array_index (self->items, Item, i);
}

/* The row takes the focus, so it speaks for its check box. */
static void
describe (const Item *item)
{
  g_autofree char *name = g_strjoin (" ", gtk_label_get_text (item->heading), gtk_label_get_text (item->text),
                                     gtk_label_get_text (item->time), NULL);

  gtk_accessible_update_property (GTK_ACCESSIBLE (item->row), GTK_ACCESSIBLE_PROPERTY_LABEL, g_strstrip (name), -1);
  gtk_accessible_update_property (GTK_ACCESSIBLE (item->check), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  gtk_accessible_update_state (GTK_ACCESSIBLE (item->row), GTK_ACCESSIBLE_STATE_CHECKED,
                               gtk_check_button_get_active (item->check), -1);
}

static void
toggled_cb (ElectorEventList *self, GtkWidget *check)
{
  GtkListBoxRow *row = GTK_LIST_BOX_ROW (gtk_widget_get_ancestor (check, GTK_TYPE_LIST_BOX_ROW));

  describe (get_item (self, row));
  if (gtk_check_button_get_active (GTK_CHECK_BUTTON (check)) && gtk_list_box_get_selected_row (self->list) != NULL)
    gtk_list_box_select_row (self->list, row);
  g_signal_emit_by_name (self, "toggled");
}

static void
activated_cb (ElectorEventList *self, GtkListBoxRow *row)
{
  GtkCheckButton *check = get_item (self, row)->check;

  if (gtk_widget_get_visible (GTK_WIDGET (check)))
    gtk_check_button_set_active (check, !gtk_check_button_get_active (check));
}

static void
selected_cb (ElectorEventList *self, GtkListBoxRow *row)
{
  if (row != NULL)
    g_signal_emit_by_name (self, "selected");
}

/* The list is one stop for Tab; the arrow keys move within it. */
static gboolean
elector_event_list_focus (GtkWidget *widget, GtkDirectionType direction)
{
  GtkListBox *list = ELECTOR_EVENT_LIST (widget)->list;
  GtkListBoxRow *row = gtk_list_box_get_selected_row (list);

  if (row == NULL)
    row = gtk_list_box_get_row_at_index (list, 0);
  return gtk_widget_get_focus_child (widget) == NULL && row != NULL && gtk_widget_grab_focus (GTK_WIDGET (row));
}

static void
elector_event_list_finalize (GObject *object)
{
  g_array_unref (ELECTOR_EVENT_LIST (object)->items);
  G_OBJECT_CLASS (elector_event_list_parent_class)->finalize (object);
}

static void
elector_event_list_class_init (ElectorEventListClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_event_list_finalize;
  GTK_WIDGET_CLASS (klass)->focus = elector_event_list_focus;
  g_signal_new ("toggled", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("selected", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
elector_event_list_init (ElectorEventList *self)
{
  GtkWidget *viewport = NULL;

  self->items = g_array_new (FALSE, FALSE, sizeof (Item));
  self->list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self->list), "navigation-sidebar");
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->list), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Key events"), -1);
  g_signal_connect_object (self->list, "row-activated", G_CALLBACK (activated_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->list, "row-selected", G_CALLBACK (selected_cb), self, G_CONNECT_SWAPPED);
  viewport = g_object_new (GTK_TYPE_VIEWPORT, "scroll-to-focus", TRUE, "child", self->list, NULL);
  adw_bin_set_child (ADW_BIN (self), g_object_new (GTK_TYPE_SCROLLED_WINDOW, "hscrollbar-policy", GTK_POLICY_NEVER,
                                                   "child", viewport, NULL));
}

void
elector_event_list_clear (ElectorEventList *self)
{
  for (guint i = 0; i < self->items->len; i++)
    gtk_list_box_remove (self->list, GTK_WIDGET (g_array_index (self->items, Item, i).row));
  g_array_set_size (self->items, 0);
}

GtkCheckButton *
elector_event_list_add (ElectorEventList *self, guint number, const char *time, const char *text, gboolean is_checked)
{
  GtkBox *box = g_object_new (GTK_TYPE_BOX, "spacing", 6, "margin-top", 4, "margin-bottom", 4, NULL);
  GtkBox *texts =
      g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "valign", GTK_ALIGN_CENTER, NULL);
  Item item = {
    .number = number,
    .row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, NULL),
    .check = g_object_new (GTK_TYPE_CHECK_BUTTON, "active", is_checked, "focusable", FALSE, NULL),
    .heading = g_object_new (GTK_TYPE_LABEL, "visible", FALSE, "xalign", 0.0, NULL),
    .text = g_object_new (GTK_TYPE_LABEL, "label", text, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0,
                          "width-chars", 12, "max-width-chars", 12, "hexpand", TRUE, NULL),
    .time = g_object_new (GTK_TYPE_LABEL, "label", time, "visible", time != NULL, NULL),
  };

  gtk_widget_add_css_class (GTK_WIDGET (item.time), "numeric");
  gtk_widget_add_css_class (GTK_WIDGET (item.heading), "caption-heading");
  gtk_box_append (texts, GTK_WIDGET (item.heading));
  gtk_box_append (texts, GTK_WIDGET (item.text));
  gtk_box_append (box, GTK_WIDGET (item.check));
  gtk_box_append (box, GTK_WIDGET (texts));
  gtk_box_append (box, GTK_WIDGET (item.time));
  describe (&item);
  g_signal_connect_object (item.check, "toggled", G_CALLBACK (toggled_cb), self, G_CONNECT_SWAPPED);
  g_array_append_val (self->items, item);
  gtk_list_box_append (self->list, GTK_WIDGET (item.row));
  return item.check;
}

void
elector_event_list_set_text (ElectorEventList *self, guint number, const char *text)
{
  const Item *item = find_item (self, number);

  gtk_label_set_text (item->text, text);
  describe (item);
}

void
elector_event_list_set_heading (ElectorEventList *self, guint number, const char *heading)
{
  const Item *item = find_item (self, number);

  elector_label_tell (item->heading, heading);
  describe (item);
}

void
elector_event_list_set_checked (ElectorEventList *self, guint number, gboolean is_checked)
{
  gtk_check_button_set_active (find_item (self, number)->check, is_checked);
}

GArray *
elector_event_list_get_checked (ElectorEventList *self)
{
  GArray *numbers = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < self->items->len; i++)
    if (gtk_check_button_get_active (g_array_index (self->items, Item, i).check))
      g_array_append_val (numbers, g_array_index (self->items, Item, i).number);
  return numbers;
}

/* A row has a place only once the list is allocated. */
static gboolean
reveal_cb (GtkWidget *list, GdkFrameClock *clock, gpointer user_data)
{
  GtkListBoxRow *row = gtk_list_box_get_selected_row (GTK_LIST_BOX (list));
  graphene_rect_t bounds;

  if (gtk_widget_get_height (list) == 0)
    return G_SOURCE_CONTINUE;
  if (row != NULL && gtk_widget_compute_bounds (GTK_WIDGET (row), list, &bounds))
    gtk_adjustment_clamp_page (gtk_list_box_get_adjustment (GTK_LIST_BOX (list)), bounds.origin.y,
                               bounds.origin.y + 2 * bounds.size.height);
  return G_SOURCE_REMOVE;
}

void
elector_event_list_select (ElectorEventList *self, guint number)
{
  gtk_list_box_set_selection_mode (self->list, GTK_SELECTION_BROWSE);
  gtk_list_box_set_activate_on_single_click (self->list, FALSE);
  gtk_list_box_select_row (self->list, find_item (self, number)->row);
  gtk_widget_add_tick_callback (GTK_WIDGET (self->list), reveal_cb, NULL, NULL);
}

guint
elector_event_list_get_selected (ElectorEventList *self)
{
  return get_item (self, gtk_list_box_get_selected_row (self->list))->number;
}
