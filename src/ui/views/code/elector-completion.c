/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-completion.h"

#include "script/python-attributes.h"
#include "script/python-lines.h"

#include <glib/gi18n.h>
#include <string.h>

/* All members that Elector provides fit on the first page. */
#define PAGE_SIZE 12

/* --- A proposal --- */

#define ELECTOR_TYPE_PROPOSAL (elector_proposal_get_type ())
G_DECLARE_FINAL_TYPE (ElectorProposal, elector_proposal, ELECTOR, PROPOSAL, GObject)

struct _ElectorProposal
{
  GObject parent_instance;

  char *name;
  const char *parameters; /* or NULL, like the next */
  const char *description;
  gboolean is_first;
};

static char *
get_typed_text (GtkSourceCompletionProposal *proposal)
{
  return g_strdup (ELECTOR_PROPOSAL (proposal)->name);
}

static void
proposal_init (GtkSourceCompletionProposalInterface *iface)
{
  iface->get_typed_text = get_typed_text;
}

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorProposal, elector_proposal, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (GTK_SOURCE_TYPE_COMPLETION_PROPOSAL, proposal_init))

static void
elector_proposal_finalize (GObject *object)
{
  g_free (ELECTOR_PROPOSAL (object)->name);
  G_OBJECT_CLASS (elector_proposal_parent_class)->finalize (object);
}

static void
elector_proposal_class_init (ElectorProposalClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_proposal_finalize;
}

static void
elector_proposal_init (ElectorProposal *self)
{
}

/* --- The provider --- */

struct _ElectorCompletion
{
  GObject parent_instance;

  GtkSourceView *view;         /* borrowed */
  GtkWidget *list;             /* weak; NULL until it has first been filled */
  GtkScrolledWindow *scrolled; /* borrowed from the list, or NULL */
  guint closed_idle;           /* runs after the event that has closed it */
  gboolean is_neighbors_only;
};

/* Returns the word that ends at iter, or NULL unless it ends there, is in code and follows "self." or "self.disk.". */
static char *
find_word (const GtkTextIter *iter, gboolean *is_on_disk)
{
  GtkTextIter start = *iter;
  g_autofree char *text = NULL;
  g_autoptr (GArray) lines = NULL;
  g_autoptr (GRegex) regex = g_regex_new ("(?<![\\w.])self\\.(disk\\.)?(\\w*)$", 0, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *disk = NULL;

  if (g_unichar_isalnum (gtk_text_iter_get_char (iter)) || gtk_text_iter_get_char (iter) == '_')
    return NULL;
  gtk_text_iter_set_line_offset (&start, 0);
  text = gtk_text_iter_get_text (&start, iter);
  lines = elector_python_lines_split (text);
  if (g_array_index (lines, ElectorPythonLine, 0).comment != NULL || !g_regex_match (regex, text, 0, &match))
    return NULL;
  disk = g_match_info_fetch (match, 1);
  *is_on_disk = *disk != '\0';
  return g_match_info_fetch (match, 2);
}

/* A name that is already complete is not proposed, so that the list closes. */
static void
add (GListStore *proposals, const char *word, const char *name, const char *parameters, const char *description)
{
  g_autoptr (ElectorProposal) proposal = NULL;

  if (!g_str_has_prefix (name, word) || g_str_equal (name, word))
    return;
  proposal = g_object_new (ELECTOR_TYPE_PROPOSAL, NULL);
  proposal->name = g_strdup (name);
  proposal->parameters = parameters;
  proposal->description = description;
  proposal->is_first = g_list_model_get_n_items (G_LIST_MODEL (proposals)) == 0;
  g_list_store_append (proposals, proposal);
}

GListModel *
elector_completion_propose (ElectorCompletion *self, const GtkTextIter *iter)
{
  GListStore *proposals = g_list_store_new (GTK_SOURCE_TYPE_COMPLETION_PROPOSAL);
  gboolean is_on_disk = FALSE;
  g_autofree char *word = find_word (iter, &is_on_disk);
  g_autofree char *source = NULL;
  g_auto (GStrv) names = NULL;

  if (word == NULL)
    return G_LIST_MODEL (proposals);
  g_object_get (gtk_text_iter_get_buffer (iter), "text", &source, NULL);
  names = elector_python_attributes_list (source, is_on_disk);
  for (const ElectorPythonMember *member = elector_python_members; member->name != NULL && !is_on_disk; member++)
    if (member->is_provided && !(member->needs_all_ids && self->is_neighbors_only))
      add (proposals, word, member->name, member->parameters, _ (member->description));
  for (guint i = 0; names[i] != NULL; i++)
    {
      gboolean is_method = g_str_has_suffix (names[i], "(");
      g_autofree char *name = g_strndup (names[i], strcspn (names[i], "("));

      if (is_on_disk || elector_python_member_find (name) == NULL)
        add (proposals, word, name, is_method ? "(…)" : NULL, NULL);
    }
  for (const ElectorPythonMember *member = elector_python_members; member->name != NULL && !is_on_disk; member++)
    if (!member->is_provided)
      add (proposals, word, member->name, NULL, _ (member->description));
  return G_LIST_MODEL (proposals);
}

static GListModel *
populate (GtkSourceCompletionProvider *provider, GtkSourceCompletionContext *context, GError **error)
{
  GtkTextBuffer *buffer = GTK_TEXT_BUFFER (gtk_source_completion_context_get_buffer (context));
  GtkTextIter cursor;

  gtk_text_buffer_get_iter_at_mark (buffer, &cursor, gtk_text_buffer_get_insert (buffer));
  return elector_completion_propose (ELECTOR_COMPLETION (provider), &cursor);
}

static void
refilter (GtkSourceCompletionProvider *provider, GtkSourceCompletionContext *context, GListModel *model)
{
  g_autoptr (GListModel) proposals = populate (provider, context, NULL);

  gtk_source_completion_context_set_proposals_for_provider (context, provider, proposals);
}

static gboolean
is_trigger (GtkSourceCompletionProvider *provider, const GtkTextIter *iter, gunichar character)
{
  return character == '.';
}

static gboolean
closed_cb (gpointer user_data)
{
  ElectorCompletion *self = user_data;

  self->closed_idle = 0;
  g_signal_emit_by_name (self, "closed");
  return G_SOURCE_REMOVE;
}

static void
hidden_cb (ElectorCompletion *self)
{
  if (self->closed_idle == 0)
    self->closed_idle = g_idle_add_full (G_PRIORITY_HIGH, closed_cb, self, NULL);
}

static void
close_list (ElectorCompletion *self)
{
  if (elector_completion_is_open (self))
    gtk_source_completion_hide (gtk_source_view_get_completion (self->view));
}

static void
insert (ElectorCompletion *self, const char *name)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->view));
  gboolean is_on_disk = FALSE;
  g_autofree char *word = NULL;
  GtkTextIter cursor;

  gtk_text_buffer_get_iter_at_mark (buffer, &cursor, gtk_text_buffer_get_insert (buffer));
  word = find_word (&cursor, &is_on_disk);
  if (word != NULL && g_str_has_prefix (name, word))
    gtk_text_buffer_insert_interactive_at_cursor (buffer, name + strlen (word), -1,
                                                  gtk_text_view_get_editable (GTK_TEXT_VIEW (self->view)));
}

/* The name in the row at which an event on the list points, or NULL. Borrowed. */
static const char *
pick_name (ElectorCompletion *self, GdkEvent *event)
{
  double x = 0, y = 0, left = 0, top = 0;
  GtkWidget *picked = NULL, *row = NULL;

  gdk_event_get_position (event, &x, &y);
  gtk_native_get_surface_transform (GTK_NATIVE (self->list), &left, &top);
  picked = gtk_widget_pick (self->list, x - left, y - top, GTK_PICK_DEFAULT);
  row = picked != NULL ? gtk_widget_get_ancestor (picked, GTK_TYPE_LIST_BOX_ROW) : NULL;
  return row != NULL ? g_object_get_data (G_OBJECT (row), "name") : NULL;
}

/* Scrolls the list for the wheel, or for a click on its scrollbar. */
static void
scroll_list (ElectorCompletion *self, GdkEvent *event)
{
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (self->scrolled);
  double page = gtk_adjustment_get_page_size (adjustment), x = 0, y = 0;

  if (gdk_event_get_event_type (event) != GDK_SCROLL)
    {
      gdk_event_get_position (event, &x, &y);
      y /= MAX (gtk_widget_get_height (self->list), 1);
      gtk_adjustment_set_value (adjustment, y * gtk_adjustment_get_upper (adjustment) - page / 2);
      return;
    }
  if (gdk_scroll_event_get_direction (event) == GDK_SCROLL_SMOOTH)
    gdk_scroll_event_get_deltas (event, &x, &y);
  else
    y = (gdk_scroll_event_get_direction (event) == GDK_SCROLL_DOWN)
        - (gdk_scroll_event_get_direction (event) == GDK_SCROLL_UP);
  gtk_adjustment_set_value (adjustment, gtk_adjustment_get_value (adjustment) + CLAMP (y, -1, 1) * page / 4);
}

/* A click outside the list closes it, also on a widget that does not take the focus. Clicks and the wheel on the list
 * are handled here, because GtkSourceView 5.6 would close it and apply them to the text. */
static gboolean
window_event_cb (ElectorCompletion *self, GdkEvent *event)
{
  GdkEventType type = gdk_event_get_event_type (event);
  g_autofree char *name = NULL;

  if ((type != GDK_BUTTON_PRESS && type != GDK_SCROLL) || !elector_completion_is_open (self))
    return GDK_EVENT_PROPAGATE;
  if (gdk_event_get_surface (event) != gtk_native_get_surface (GTK_NATIVE (self->list)))
    {
      close_list (self);
      return GDK_EVENT_PROPAGATE;
    }
  name = type == GDK_BUTTON_PRESS ? g_strdup (pick_name (self, event)) : NULL;
  if (name != NULL)
    {
      insert (self, name);
      close_list (self);
    }
  else if (self->scrolled != NULL)
    scroll_list (self, event);
  return GDK_EVENT_STOP;
}

/* The list follows the cursor's line, and closes when that leaves the view. Typing itself can scroll the text. */
static void
scrolled_cb (ElectorCompletion *self)
{
  GtkTextView *view = GTK_TEXT_VIEW (self->view);
  GdkRectangle cursor, visible, target;

  if (!elector_completion_is_open (self))
    return;
  gtk_text_view_get_cursor_locations (view, NULL, &cursor, NULL);
  gtk_text_view_get_visible_rect (view, &visible);
  if (cursor.y + cursor.height <= visible.y || cursor.y >= visible.y + visible.height)
    close_list (self);
  else if (gtk_popover_get_pointing_to (GTK_POPOVER (self->list), &target))
    {
      target.y = cursor.y - visible.y;
      gtk_popover_set_pointing_to (GTK_POPOVER (self->list), &target);
    }
}

/* GtkSourceCompletion does not report when typing opens its list, but the list can be found from a cell. */
static void
find_list (ElectorCompletion *self, GtkWidget *cell)
{
  GtkWidget *list = gtk_widget_get_ancestor (cell, GTK_TYPE_POPOVER);
  GtkWidget *scrolled = gtk_widget_get_ancestor (cell, GTK_TYPE_SCROLLED_WINDOW);
  GtkEventController *clicks = NULL;

  if (list == NULL || !g_set_weak_pointer (&self->list, list))
    return;
  /* A scrollbar that is always visible shows that there are more proposals. */
  self->scrolled = scrolled != NULL && gtk_widget_is_ancestor (scrolled, list) ? GTK_SCROLLED_WINDOW (scrolled) : NULL;
  if (self->scrolled != NULL)
    gtk_scrolled_window_set_overlay_scrolling (self->scrolled, FALSE);
  g_signal_connect_object (list, "hide", G_CALLBACK (hidden_cb), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_object (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->view)), "value-changed",
                           G_CALLBACK (scrolled_cb), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  clicks = gtk_event_controller_legacy_new ();
  gtk_event_controller_set_propagation_phase (clicks, GTK_PHASE_CAPTURE);
  g_signal_connect_object (clicks, "event", G_CALLBACK (window_event_cb), self, G_CONNECT_SWAPPED);
  gtk_widget_add_controller (GTK_WIDGET (gtk_widget_get_root (list)), clicks);
}

static void
display (GtkSourceCompletionProvider *provider, GtkSourceCompletionContext *context, GtkSourceCompletionProposal *item,
         GtkSourceCompletionCell *cell)
{
  const ElectorProposal *proposal = ELECTOR_PROPOSAL (item);
  GtkSourceCompletionColumn column = gtk_source_completion_cell_get_column (cell);
  g_autofree char *call = g_strconcat (proposal->name, proposal->parameters, NULL);

  if (column == GTK_SOURCE_COMPLETION_COLUMN_TYPED_TEXT)
    {
      GtkWidget *row = gtk_widget_get_ancestor (GTK_WIDGET (cell), GTK_TYPE_LIST_BOX_ROW);

      if (row != NULL)
        g_object_set_data_full (G_OBJECT (row), "name", g_strdup (proposal->name), g_free);
      find_list (ELECTOR_COMPLETION (provider), GTK_WIDGET (cell));
      gtk_source_completion_cell_set_text (cell, call);
    }
  else if (column == GTK_SOURCE_COMPLETION_COLUMN_AFTER && proposal->is_first)
    {
      g_autofree char *key = gtk_accelerator_get_label (GDK_KEY_Tab, 0);

      gtk_source_completion_cell_set_text (cell, key);
    }
  else
    gtk_source_completion_cell_set_text (cell, column == GTK_SOURCE_COMPLETION_COLUMN_COMMENT
                                                       || column == GTK_SOURCE_COMPLETION_COLUMN_DETAILS
                                                   ? proposal->description
                                                   : NULL);
}

static void
activate (GtkSourceCompletionProvider *provider, GtkSourceCompletionContext *context, GtkSourceCompletionProposal *item)
{
  insert (ELECTOR_COMPLETION (provider), ELECTOR_PROPOSAL (item)->name);
}

/* Whether the word that ends at iter already names a member, a method or an attribute. */
static gboolean
is_word_complete (const GtkTextIter *iter)
{
  gboolean is_on_disk = FALSE;
  g_autofree char *word = find_word (iter, &is_on_disk);
  g_autofree char *source = NULL, *method = NULL;
  g_auto (GStrv) names = NULL;

  if (word == NULL)
    return FALSE;
  g_object_get (gtk_text_iter_get_buffer (iter), "text", &source, NULL);
  names = elector_python_attributes_list (source, is_on_disk);
  method = g_strconcat (word, "(", NULL);
  return elector_python_member_find (word) != NULL || g_strv_contains ((const char *const *) names, word)
         || g_strv_contains ((const char *const *) names, method);
}

/* Tab and Enter take the first proposal. None is selected at first, so that Enter after a complete name like
 * "self.lead" can start a line instead of writing "leader". */
gboolean
elector_completion_handle_key (ElectorCompletion *self, guint key)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->view));
  g_autoptr (GListModel) proposals = NULL;
  g_autoptr (ElectorProposal) first = NULL;
  gboolean is_enter = key == GDK_KEY_Return || key == GDK_KEY_KP_Enter;
  GtkTextIter cursor;

  /* The list gets each key first. It closes itself at Escape, but passes the key on. */
  if (key == GDK_KEY_Escape)
    return self->closed_idle != 0;
  if ((key != GDK_KEY_Tab && !is_enter) || !elector_completion_is_open (self))
    return FALSE;
  gtk_text_buffer_get_iter_at_mark (buffer, &cursor, gtk_text_buffer_get_insert (buffer));
  proposals = elector_completion_propose (self, &cursor);
  first = is_enter && is_word_complete (&cursor) ? NULL : g_list_model_get_item (proposals, 0);
  if (first != NULL)
    insert (self, first->name);
  gtk_source_completion_hide (gtk_source_view_get_completion (self->view));
  return first != NULL;
}

gboolean
elector_completion_is_open (ElectorCompletion *self)
{
  return self->list != NULL && gtk_widget_get_visible (self->list);
}

static void
provider_init (GtkSourceCompletionProviderInterface *iface)
{
  iface->is_trigger = is_trigger;
  iface->populate = populate;
  iface->refilter = refilter;
  iface->display = display;
  iface->activate = activate;
}

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorCompletion, elector_completion, G_TYPE_OBJECT,
                               G_IMPLEMENT_INTERFACE (GTK_SOURCE_TYPE_COMPLETION_PROVIDER, provider_init))

static void
elector_completion_finalize (GObject *object)
{
  g_clear_handle_id (&ELECTOR_COMPLETION (object)->closed_idle, g_source_remove);
  g_clear_weak_pointer (&ELECTOR_COMPLETION (object)->list);
  G_OBJECT_CLASS (elector_completion_parent_class)->finalize (object);
}

static void
elector_completion_class_init (ElectorCompletionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_completion_finalize;
  g_signal_new ("closed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
elector_completion_init (ElectorCompletion *self)
{
}

ElectorCompletion *
elector_completion_attach (GtkSourceView *view)
{
  g_autoptr (ElectorCompletion) self = g_object_new (ELECTOR_TYPE_COMPLETION, NULL);
  GtkSourceCompletion *completion = gtk_source_view_get_completion (view);
  GtkEventController *focus = gtk_event_controller_focus_new ();

  self->view = view;
  g_signal_connect_object (focus, "leave", G_CALLBACK (close_list), self, G_CONNECT_SWAPPED);
  gtk_widget_add_controller (GTK_WIDGET (view), focus);
  g_object_set (completion, "show-icons", FALSE, "page-size", PAGE_SIZE, NULL);
  gtk_source_completion_add_provider (completion, GTK_SOURCE_COMPLETION_PROVIDER (self));
  return self;
}

void
elector_completion_set_neighbors_only (ElectorCompletion *self, gboolean neighbors_only)
{
  self->is_neighbors_only = neighbors_only;
}
