/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-help-window.h"

#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-search-results.h"
#include "help-render.h"

#include <glib/gi18n.h>
#include <math.h>

#define MAX_RESULTS 30

/* In pixels: how far an arrow key scrolls, and the space above a heading that a link leads to. */
#define LINE_STEP 48
#define HEADING_MARGIN 16

#define BUTTON_BACK 8
#define BUTTON_FORWARD 9

/* The keys of object data: an owner's help window, and a row's location and group. */
#define WINDOW_KEY "elector-help-window"
#define LOCATION_KEY "elector-help-location"
#define GROUP_KEY "elector-help-group"

typedef struct
{
  ElectorHelpLocation location;
  double offset; /* The scroll position when the page was left, or -1 to scroll to the heading. */
} Visit;

struct _ElectorHelpWindow
{
  AdwWindow parent_instance;

  GtkWindow *owner; /* Destroys the help when it closes. */
  GArray *history;  /* Visit; never empty once the window is shown. */
  guint position;
  const ElectorHelpPage *algorithm_page; /* The page that F1 opened last. */
  GtkWidget *target;                     /* The widget of the current heading, or NULL. */
  gboolean scroll_pending;
  double target_offset; /* The scroll position that showed the target last, or -1. */

  /* Template children */
  AdwLeaflet *leaflet;
  GtkWidget *sidebar;
  GtkWidget *content;
  GtkEditable *search;
  GtkStack *lists;
  GtkListBox *contents;
  ElectorSearchResults *results;
  AdwWindowTitle *page_title;
  GtkScrolledWindow *scroller;
  AdwClamp *clamp;
};

G_DEFINE_FINAL_TYPE (ElectorHelpWindow, elector_help_window, ADW_TYPE_WINDOW)

/* --- Pages --- */

static Visit *
get_visit (ElectorHelpWindow *self)
{
  return &g_array_index (self->history, Visit, self->position);
}

static const ElectorHelpLocation *
get_row_location (GtkListBoxRow *row)
{
  return g_object_get_data (G_OBJECT (row), LOCATION_KEY);
}

static void
select_contents_row (ElectorHelpWindow *self)
{
  GtkListBoxRow *row;

  for (int i = 0; (row = gtk_list_box_get_row_at_index (self->contents, i)) != NULL; i++)
    if (get_row_location (row)->page == get_visit (self)->location.page)
      break;
  gtk_list_box_select_row (self->contents, row);
}

static gboolean
is_at_target (ElectorHelpWindow *self)
{
  return fabs (gtk_adjustment_get_value (gtk_scrolled_window_get_vadjustment (self->scroller)) - self->target_offset)
         < 1;
}

/* The position of a heading is known only after the new page has been laid out, and changes with the width of the
 * window. The heading stays at the top until the user scrolls. */
static void
layout_cb (ElectorHelpWindow *self)
{
  GtkAdjustment *adjustment;
  GtkWidget *body;
  graphene_rect_t bounds;

  if (self->clamp == NULL || !(self->scroll_pending || is_at_target (self)))
    return;
  body = adw_clamp_get_child (self->clamp);
  if (!gtk_widget_get_mapped (body) || gtk_widget_get_width (body) == 0)
    return;
  self->scroll_pending = FALSE;
  adjustment = gtk_scrolled_window_get_vadjustment (self->scroller);
  if (get_visit (self)->offset < 0 && self->target != NULL
      && gtk_widget_compute_bounds (self->target, GTK_WIDGET (self->clamp), &bounds))
    {
      gtk_adjustment_set_value (adjustment, bounds.origin.y - HEADING_MARGIN);
      self->target_offset = gtk_adjustment_get_value (adjustment);
    }
  else
    gtk_adjustment_set_value (adjustment, MAX (get_visit (self)->offset, 0));
}

static void
show_visit (ElectorHelpWindow *self)
{
  const ElectorHelpLocation *location = &get_visit (self)->location;
  GtkWidget *body = gtk_box_new (GTK_ORIENTATION_VERTICAL, 10);
  GtkWidget *focus = gtk_root_get_focus (GTK_ROOT (self));

  /* Otherwise the focus would move to the first paragraph of the new page, and select it. */
  if (focus != NULL && gtk_widget_is_ancestor (focus, GTK_WIDGET (self->scroller)))
    gtk_root_set_focus (GTK_ROOT (self), GTK_WIDGET (self->scroller));
  self->target = NULL;
  for (guint i = 0; i < location->page->blocks->len; i++)
    {
      const ElectorHelpBlock *block = g_ptr_array_index (location->page->blocks, i);
      GtkWidget *widget = elector_help_render_block (block, adw_leaflet_get_folded (self->leaflet));

      if (block == location->heading && i > 0)
        {
          self->target = widget;
          gtk_widget_add_css_class (widget, "accent");
        }
      gtk_box_append (GTK_BOX (body), widget);
    }
  gtk_widget_add_css_class (body, "help-page");
  adw_clamp_set_child (self->clamp, body);
  self->scroll_pending = TRUE;
  self->target_offset = -1;

  adw_window_title_set_title (self->page_title, location->page->title);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->scroller), GTK_ACCESSIBLE_PROPERTY_LABEL, location->page->title,
                                  -1);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "help.back", self->position > 0);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "help.forward", self->position + 1 < self->history->len);
  select_contents_row (self);
}

static void
remember_offset (ElectorHelpWindow *self)
{
  if (!self->scroll_pending && !is_at_target (self))
    get_visit (self)->offset = gtk_adjustment_get_value (gtk_scrolled_window_get_vadjustment (self->scroller));
}

/* Adds a location to the history, in place of everything that Forward would have shown. */
static void
go_to (ElectorHelpWindow *self, ElectorHelpLocation location)
{
  Visit visit = { location, -1 };

  if (self->history->len > 0)
    {
      const ElectorHelpLocation *current = &get_visit (self)->location;
      gboolean is_same = current->page == location.page && current->heading == location.heading;

      remember_offset (self);
      g_array_set_size (self->history, self->position + (is_same ? 0 : 1));
    }
  self->position = self->history->len;
  g_array_append_val (self->history, visit);
  show_visit (self);
}

static void
focus_page (ElectorHelpWindow *self)
{
  adw_leaflet_set_visible_child (self->leaflet, self->content);
  gtk_root_set_focus (GTK_ROOT (self), GTK_WIDGET (self->scroller));
}

static void
move_in_history (ElectorHelpWindow *self, gboolean back)
{
  if (back ? self->position == 0 : self->position + 1 == self->history->len)
    return;
  remember_offset (self);
  self->position = back ? self->position - 1 : self->position + 1;
  show_visit (self);
  focus_page (self);
}

/* Tables have another layout in a narrow window. */
static void
folded_cb (ElectorHelpWindow *self)
{
  if (self->history->len == 0)
    return;
  remember_offset (self);
  show_visit (self);
}

/* --- The sidebar --- */

static GtkWidget *
append_row (GtkListBox *list, const ElectorHelpLocation *location, const char *name)
{
  GtkWidget *row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", elector_label_new (name, NULL), NULL);

  g_object_set_data_full (G_OBJECT (row), LOCATION_KEY, g_memdup2 (location, sizeof *location), g_free);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, name, -1);
  gtk_list_box_append (list, row);
  return row;
}

static void
update_header_cb (GtkListBoxRow *row, GtkListBoxRow *before, gpointer user_data)
{
  const char *group = g_object_get_data (G_OBJECT (row), GROUP_KEY);

  if (group != NULL && (before == NULL || g_object_get_data (G_OBJECT (before), GROUP_KEY) != group))
    gtk_list_box_row_set_header (row, elector_label_new (group, "help-group"));
}

/* Each list item of the contents page becomes a row for its first link, grouped by the heading above it. */
static void
fill_contents (ElectorHelpWindow *self)
{
  const ElectorHelpPage *page = elector_help_find_page (ELECTOR_HELP_CONTENTS);
  char *group = NULL;

  for (guint i = 0; i < page->blocks->len; i++)
    {
      const ElectorHelpBlock *block = g_ptr_array_index (page->blocks, i);
      ElectorHelpLocation location;

      if (block->kind == ELECTOR_HELP_BLOCK_HEADING && block->level > 1)
        group = block->text;
      else if (block->marker != NULL && block->links->len > 0
               && elector_help_resolve (page, g_ptr_array_index (block->links, 0), &location))
        {
          GtkWidget *row = append_row (self->contents, &location, block->text);

          g_object_set_data (G_OBJECT (row), GROUP_KEY, group);
        }
    }
  gtk_list_box_set_header_func (self->contents, update_header_cb, NULL, NULL);
}

static void
results_visible_cb (ElectorHelpWindow *self)
{
  gtk_stack_set_visible_child_name (self->lists,
                                    gtk_widget_get_visible (GTK_WIDGET (self->results)) ? "results" : "contents");
}

static void
result_chosen_cb (ElectorHelpWindow *self, const ElectorHelpTopic *topic)
{
  elector_help_window_open_topic (self->owner, topic);
}

static void
row_activated_cb (ElectorHelpWindow *self, GtkListBoxRow *row)
{
  go_to (self, *get_row_location (row));
  focus_page (self);
}

/* --- Actions and input --- */

static void
follow_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorHelpWindow *self = ELECTOR_HELP_WINDOW (widget);
  ElectorHelpLocation location;

  if (!elector_help_resolve (get_visit (self)->location.page, g_variant_get_string (parameter, NULL), &location))
    {
      gtk_widget_error_bell (widget);
      return;
    }
  go_to (self, location);
  focus_page (self);
}

static void
history_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  move_in_history (ELECTOR_HELP_WINDOW (widget), g_str_equal (name, "help.back"));
}

static void
search_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorHelpWindow *self = ELECTOR_HELP_WINDOW (widget);

  adw_leaflet_set_visible_child (self->leaflet, self->sidebar);
  gtk_widget_grab_focus (GTK_WIDGET (self->search));
  gtk_editable_select_region (self->search, 0, -1);
}

/* Escape ends the search if there is one, and otherwise closes the window. */
static void
escape_cb (ElectorHelpWindow *self)
{
  if (gtk_editable_get_text (self->search)[0] == '\0')
    {
      gtk_window_close (GTK_WINDOW (self));
      return;
    }
  gtk_editable_set_text (self->search, "");
  search_action (GTK_WIDGET (self), NULL, NULL);
}

static void
escape_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  escape_cb (ELECTOR_HELP_WINDOW (widget));
}

/* Down moves from the search field to the contents. The results handle that key themselves. */
static gboolean
search_key_cb (ElectorHelpWindow *self, guint keyval)
{
  GtkWidget *row = GTK_WIDGET (gtk_list_box_get_row_at_index (self->contents, 0));

  return keyval == GDK_KEY_Down && gtk_widget_get_mapped (row) && gtk_widget_grab_focus (row);
}

/* GTK would move from a focused scrolled window to the next widget outside it, past all links. */
static gboolean
focus_visible_block (ElectorHelpWindow *self)
{
  GtkWidget *body = adw_clamp_get_child (self->clamp);
  graphene_rect_t bounds;

  for (GtkWidget *block = gtk_widget_get_first_child (body); block != NULL; block = gtk_widget_get_next_sibling (block))
    if (gtk_widget_compute_bounds (block, GTK_WIDGET (self->scroller), &bounds) && bounds.origin.y >= 0
        && gtk_widget_child_focus (block, GTK_DIR_TAB_FORWARD))
      return TRUE;
  return FALSE;
}

/* A paragraph selects its text when it gets the focus, and GTK skips its links while it has a selection. */
static void
unselect_focus (ElectorHelpWindow *self, gboolean backward)
{
  GtkWidget *focus = gtk_root_get_focus (GTK_ROOT (self));
  int cursor;

  if (!GTK_IS_LABEL (focus) || !gtk_label_get_selection_bounds (GTK_LABEL (focus), NULL, NULL))
    return;
  cursor = backward ? (int) g_utf8_strlen (gtk_label_get_text (GTK_LABEL (focus)), -1) : 0;
  gtk_label_select_region (GTK_LABEL (focus), cursor, cursor);
}

/* These keys scroll the page, whichever of its paragraphs has the focus. */
static gboolean
page_key_cb (ElectorHelpWindow *self, guint keyval, guint keycode, GdkModifierType state)
{
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (self->scroller);
  double page = gtk_adjustment_get_page_increment (adjustment);
  double all = gtk_adjustment_get_upper (adjustment);
  const struct
  {
    guint keyval;
    double distance;
  } keys[] = {
    { GDK_KEY_Up, -LINE_STEP },  { GDK_KEY_Down, LINE_STEP }, { GDK_KEY_Page_Up, -page },
    { GDK_KEY_Page_Down, page }, { GDK_KEY_Home, -all },      { GDK_KEY_End, all },
  };

  if (keyval == GDK_KEY_Tab && gtk_widget_is_focus (GTK_WIDGET (self->scroller)))
    return focus_visible_block (self);
  if (keyval == GDK_KEY_Tab || keyval == GDK_KEY_ISO_Left_Tab)
    unselect_focus (self, keyval == GDK_KEY_ISO_Left_Tab);
  for (gsize i = 0; i < G_N_ELEMENTS (keys); i++)
    if (keys[i].keyval == keyval && (state & gtk_accelerator_get_default_mod_mask ()) == 0)
      {
        gtk_adjustment_set_value (adjustment, gtk_adjustment_get_value (adjustment) + keys[i].distance);
        return GDK_EVENT_STOP;
      }
  return GDK_EVENT_PROPAGATE;
}

/* Typing anywhere in the window starts a new search. */
static gboolean
window_key_cb (ElectorHelpWindow *self, guint keyval, guint keycode, GdkModifierType state)
{
  gunichar character = gdk_keyval_to_unicode (keyval);
  char text[8] = "";

  if (!g_unichar_isalnum (character) || (state & gtk_accelerator_get_default_mod_mask () & ~GDK_SHIFT_MASK) != 0)
    return GDK_EVENT_PROPAGATE;
  g_unichar_to_utf8 (character, text);
  search_action (GTK_WIDGET (self), NULL, NULL);
  gtk_editable_set_text (self->search, text);
  gtk_editable_set_position (self->search, -1);
  return GDK_EVENT_STOP;
}

static void
pressed_cb (ElectorHelpWindow *self, int n_press, double x, double y, GtkGesture *gesture)
{
  guint button = gtk_gesture_single_get_current_button (GTK_GESTURE_SINGLE (gesture));
  gboolean navigates = button == BUTTON_BACK || button == BUTTON_FORWARD;

  gtk_gesture_set_state (gesture, navigates ? GTK_EVENT_SEQUENCE_CLAIMED : GTK_EVENT_SEQUENCE_DENIED);
  if (navigates)
    move_in_history (self, button == BUTTON_BACK);
}

/* --- The object --- */

static void
elector_help_window_realize (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (elector_help_window_parent_class)->realize (widget);
  g_signal_connect_object (gtk_widget_get_frame_clock (widget), "layout", G_CALLBACK (layout_cb), widget,
                           G_CONNECT_SWAPPED | G_CONNECT_AFTER);
}

static void
elector_help_window_dispose (GObject *object)
{
  ELECTOR_HELP_WINDOW (object)->scroll_pending = FALSE;
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_HELP_WINDOW);
  G_OBJECT_CLASS (elector_help_window_parent_class)->dispose (object);
}

static void
elector_help_window_finalize (GObject *object)
{
  g_array_unref (ELECTOR_HELP_WINDOW (object)->history);
  G_OBJECT_CLASS (elector_help_window_parent_class)->finalize (object);
}

static void
elector_help_window_class_init (ElectorHelpWindowClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_help_window_dispose;
  G_OBJECT_CLASS (klass)->finalize = elector_help_window_finalize;
  widget_class->realize = elector_help_window_realize;

  gtk_widget_class_install_action (widget_class, ELECTOR_HELP_FOLLOW_ACTION, "s", follow_action);
  gtk_widget_class_install_action (widget_class, "help.back", NULL, history_action);
  gtk_widget_class_install_action (widget_class, "help.forward", NULL, history_action);
  gtk_widget_class_install_action (widget_class, "help.search", NULL, search_action);
  gtk_widget_class_install_action (widget_class, "help.escape", NULL, escape_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Left, GDK_ALT_MASK, "help.back", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Right, GDK_ALT_MASK, "help.forward", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_f, GDK_CONTROL_MASK, "help.search", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_F1, 0, "help.search", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "help.escape", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_w, GDK_CONTROL_MASK, "window.close", NULL);

  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_SEARCH_RESULTS);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-help-window.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorHelpWindow, leaflet, sidebar, content, search, lists, contents, results,
                         page_title, scroller, clamp);
  ELECTOR_BIND_CALLBACKS (widget_class, escape_cb, folded_cb, page_key_cb, pressed_cb, row_activated_cb,
                          result_chosen_cb, results_visible_cb, search_key_cb, window_key_cb);
}

static void
elector_help_window_init (ElectorHelpWindow *self)
{
  g_autoptr (GtkWindowGroup) group = gtk_window_group_new ();

  self->history = g_array_new (FALSE, FALSE, sizeof (Visit));
  self->target_offset = -1;
  gtk_widget_init_template (GTK_WIDGET (self));
  fill_contents (self);
  elector_search_results_attach (self->results, GTK_SEARCH_ENTRY (self->search), MAX_RESULTS, "navigation-sidebar");

  /* In a group of its own, the help stays usable while the owner shows a modal dialog. */
  gtk_window_group_add_window (group, GTK_WINDOW (self));
}

static void
forget_window_cb (GObject *owner)
{
  g_object_set_data (owner, WINDOW_KEY, NULL);
}

/* The help is not transient for its owner, so that it can go behind it while the user follows a page. Closing the help
 * only hides it; it keeps its history until the owner closes. */
static ElectorHelpWindow *
ensure_window (GtkWindow *owner)
{
  ElectorHelpWindow *self = g_object_get_data (G_OBJECT (owner), WINDOW_KEY);

  if (self != NULL)
    return self;
  self = g_object_new (ELECTOR_TYPE_HELP_WINDOW, NULL);
  self->owner = owner;
  elector_dialog_fit (GTK_WINDOW (self), owner);
  g_object_set_data (G_OBJECT (owner), WINDOW_KEY, self);
  g_signal_connect_object (self, "unrealize", G_CALLBACK (forget_window_cb), owner, G_CONNECT_SWAPPED);
  g_signal_connect_object (owner, "unrealize", G_CALLBACK (gtk_window_destroy), self, G_CONNECT_SWAPPED);
  return self;
}

/* Shows the help of a visible window, with the focus in the search field. It opens at the summary of the running
 * algorithm, or at the Python API for the user's own one. While the algorithm stays the same, later calls return to the
 * page that the user was reading. The result is borrowed. */
ElectorHelpWindow *
elector_help_window_present (GtkWindow *owner, const ElectorProtocol *protocol)
{
  ElectorHelpWindow *self = ensure_window (owner);
  const ElectorHelpPage *page = elector_help_find_algorithm (protocol);

  if (page == NULL)
    page = elector_help_find_page ("python-api.md");
  if (page == NULL)
    page = elector_help_find_page (ELECTOR_HELP_HOW_TO);
  if (page != self->algorithm_page)
    go_to (self, (ElectorHelpLocation) { page, NULL });
  self->algorithm_page = page;
  gtk_editable_set_text (self->search, "");
  search_action (GTK_WIDGET (self), NULL, NULL);
  gtk_window_present (GTK_WINDOW (self));
  return self;
}

static ElectorHelpWindow *
present_location (GtkWindow *owner, ElectorHelpLocation location)
{
  ElectorHelpWindow *self = ensure_window (owner);

  go_to (self, location);
  focus_page (self);
  gtk_window_present (GTK_WINDOW (self));
  return self;
}

/* Shows the help at a link that is relative to docs/help, such as "glossary.md#term" or "../tutorial.md". The result is
 * borrowed. */
ElectorHelpWindow *
elector_help_window_present_link (GtkWindow *owner, const char *link)
{
  ElectorHelpLocation location;

  if (!elector_help_resolve (elector_help_find_page (ELECTOR_HELP_CONTENTS), link, &location))
    g_return_val_if_reached (NULL);
  return present_location (owner, location);
}

/* Shows a section in the help, and any other topic in the owner. */
void
elector_help_window_open_topic (GtkWindow *owner, const ElectorHelpTopic *topic)
{
  switch (topic->kind)
    {
    case ELECTOR_HELP_TOPIC_SECTION:
    case ELECTOR_HELP_TOPIC_OPTION:
      present_location (owner, topic->location);
      return;
    case ELECTOR_HELP_TOPIC_LESSON:
      gtk_widget_activate_action (GTK_WIDGET (owner), "win.start-lesson", "s", topic->id);
      break;
    case ELECTOR_HELP_TOPIC_STEP:
      gtk_widget_activate_action (GTK_WIDGET (owner), "win.show-lesson-step", "(su)", topic->id, topic->step);
      break;
    case ELECTOR_HELP_TOPIC_CODE:
      gtk_widget_activate_action (GTK_WIDGET (owner), "win.show-line", "(suu)", topic->id, topic->rules, topic->step);
      break;
    case ELECTOR_HELP_TOPIC_PRESET:
      gtk_widget_activate_action (GTK_WIDGET (owner), "win.show-preset", "s", topic->id);
      break;
    case ELECTOR_HELP_TOPIC_EXERCISE:
      gtk_widget_activate_action (GTK_WIDGET (owner), "win.show-example-exercise", "s", topic->id);
      break;
    case ELECTOR_HELP_TOPIC_SCENARIO:
      gtk_widget_activate_action (GTK_WIDGET (owner), "win.show-moment", "(sxb)", topic->id, (gint64) -1, TRUE);
      break;
    default:
      g_assert_not_reached ();
    }
  gtk_window_present (owner);
}

ElectorHelpLocation
elector_help_window_get_location (ElectorHelpWindow *self)
{
  return get_visit (self)->location;
}
