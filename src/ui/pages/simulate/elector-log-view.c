/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-log-view.h"

#include "trace/beat-rows.h"
#include "trace/causes.h"
#include "trace/elector-log.h"
#include "trace/log-export.h"
#include "ui/widgets/save.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/template.h"
#include "elector-log-row.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* From so many nodes on, the list of nodes can be searched. */
#define MANY_NODES 20

/* --- The view --- */

struct _ElectorLogView
{
  ElectorView parent_instance;

  /* Template children */
  GtkWidget *bar;
  GtkLabel *question; /* visible while only its answer is shown */
  GtkSearchEntry *search;
  GtkToggleButton *search_button;
  GtkToggleButton *all;
  GtkDropDown *node;
  GtkToggleButton *messages;
  GtkToggleButton *routine;
  GtkStack *stack;
  GtkLabel *placeholder;
  GtkScrolledWindow *scrolled;
  GtkListView *list;

  /* Owned */
  GListStore *beats;
  GtkTreeListModel *tree; /* of the beats, each with its events */
  ElectorLog *log;        /* all events */
  ElectorTrace *trace; /* that the rows are of, or NULL */
  ElectorTraceItem *group; /* the key event whose row holds the marked event, or NULL */
  ElectorLog *marked;      /* the rows among which one is marked, or NULL */

  /* State */
  guint mark;            /* the position of the marked event, if there is one */
  guint mark_row;        /* its row in the list */
  gint64 mark_frame;     /* the frame in which it was marked */
  gboolean opened_group; /* The view has opened the group, and not the user. */
  gboolean is_opening;   /* It is doing so now. */
  gboolean untitled;
  gboolean was_playing;
  guint n_told; /* key events before the cursor, when the rows were last shown */
  guint n_nodes; /* in the drop-down */
  const char *const *names;
  const struct ElectorNodeIds *ids;
};

G_DEFINE_FINAL_TYPE (ElectorLogView, elector_log_view, ELECTOR_TYPE_VIEW)

/* --- What is shown --- */

static gboolean
shows_all (ElectorLogView *self)
{
  return gtk_toggle_button_get_active (self->all);
}

/* Borrowed. */
static GListModel *
get_rows (ElectorLogView *self)
{
  return shows_all (self) ? G_LIST_MODEL (self->log) : G_LIST_MODEL (self->tree);
}

static gboolean
is_filtered (ElectorLogView *self)
{
  return (shows_all (self) && gtk_drop_down_get_selected (self->node) > 0)
         || *gtk_editable_get_text (GTK_EDITABLE (self->search)) != '\0';
}

static const char *
explain_emptiness (ElectorLogView *self)
{
  if (is_filtered (self) || (shows_all (self) && gtk_toggle_button_get_active (self->messages)))
    return _("Nothing in the log matches the filter.");
  if (!shows_all (self))
    return _("No key events yet.");
  return gtk_toggle_button_get_active (self->routine) ? _("No events yet.") : _("No events yet, except routine ones.");
}

static void
update_placeholder (ElectorLogView *self)
{
  gboolean empty = g_list_model_get_n_items (get_rows (self)) == 0;

  gtk_stack_set_visible_child_name (self->stack, empty ? "empty" : "rows");
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "log.copy", !empty);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "log.save", !empty);
  if (empty)
    gtk_label_set_label (self->placeholder, explain_emptiness (self));
}

/* Returns the event that is to be marked, or ELECTOR_NO_RECORD. An answer and the result of a search lack most key
 * events, so an event would appear inside the wrong one. */
static guint
find_mark (ElectorLogView *self, ElectorSimulation *simulation)
{
  gboolean has_all_rows = !gtk_widget_get_visible (GTK_WIDGET (self->question)) && (shows_all (self) || !is_filtered (self));

  if (simulation == NULL || !has_all_rows || !elector_simulation_is_stepping (simulation)
      || elector_run_is_recorded (elector_simulation_get_run (simulation)))
    return ELECTOR_NO_RECORD;
  return elector_simulation_get_event (simulation);
}

static void
update_log (ElectorLogView *self, ElectorSimulation *simulation)
{
  elector_log_set_trace (self->log, self->trace);
  if (simulation != NULL)
    elector_log_set_cursor (self->log, elector_simulation_get_position (simulation));
}

/* It begins where the run does that somebody wanted to see. What was recorded after the cursor stays, as what is still
 * to come. The moment that is told now stands out. */
static void
update_beats (ElectorLogView *self, ElectorSimulation *simulation)
{
  const ElectorBeats *beats = elector_simulation_get_beats (simulation);
  guint n_told = elector_simulation_count_beats (simulation), n = n_told;
  const ElectorBeat *now = elector_simulation_get_beat (simulation);
  ElectorTime time = elector_simulation_get_time (simulation);
  ElectorTime start = elector_scenario_get_start (elector_simulation_get_scenario (simulation));

  if (!elector_simulation_is_at_end (simulation))
    n = MAX (n, elector_beats_find (beats, elector_trace_get_length (self->trace),
                                    elector_run_get_time (elector_simulation_get_run (simulation))));
  elector_beat_rows_show (self->beats, beats, time >= start ? elector_beats_find (beats, 0, start) : 0, n, n_told,
                          elector_simulation_get_position (simulation), gtk_editable_get_text (GTK_EDITABLE (self->search)));
  elector_css_class_set (self->list, "told",
                         now != NULL && find_mark (self, simulation) == ELECTOR_NO_RECORD
                           && (n > n_told || elector_beat_is_told (now, time)));
}

/* Returns the row of the key event at the cursor, or of the first one to come if there is none yet. The rows above it
 * lie after the cursor. */
static guint
find_current_row (ElectorLogView *self)
{
  GListModel *rows = get_rows (self);
  guint n = shows_all (self) ? 0 : g_list_model_get_n_items (rows);

  for (guint i = 0; i < n; i++)
    {
      g_autoptr (GtkTreeListRow) row = g_list_model_get_item (rows, i);
      g_autoptr (ElectorTraceItem) item = gtk_tree_list_row_get_item (row);

      if (gtk_tree_list_row_get_depth (row) == 0 && item->tense != ELECTOR_TENSE_FUTURE)
        return i;
    }
  return n - MIN (n, 1);
}

/* --- The event that the user has stepped to --- */

/* Returns the row of a key event, or NULL if it has none any more. */
static GtkTreeListRow *
get_group_row (ElectorLogView *self, ElectorTraceItem *group)
{
  guint index;

  return g_list_store_find (self->beats, group, &index) ? gtk_tree_list_model_get_child_row (self->tree, index) : NULL;
}

/* A group that was opened only for its mark closes again. */
static void
clear_mark (ElectorLogView *self)
{
  g_autoptr (GtkTreeListRow) row = self->group != NULL ? get_group_row (self, self->group) : NULL;

  if (row != NULL && self->opened_group)
    gtk_tree_list_row_set_expanded (row, FALSE);
  if (self->marked != NULL)
    elector_log_set_mark (self->marked, ELECTOR_NO_RECORD);
  g_clear_object (&self->marked);
  g_clear_object (&self->group);
  self->opened_group = FALSE;
}

/* Opens the key event at an index, and returns its row. Unless the user has opened it before, it shows only the marked
 * event: its other rows would push the key event out of view, and a long list is slow to change. */
static GtkTreeListRow *
open_group (ElectorLogView *self, guint index)
{
  GtkTreeListRow *row = gtk_tree_list_model_get_child_row (self->tree, index);

  self->is_opening = TRUE;

  /* GTK remembers that a row had no children, until the row is replaced. */
  if (!gtk_tree_list_row_is_expandable (row))
    {
      g_object_unref (row);
      g_list_store_splice (self->beats, index, 1, (gpointer *) &self->group, 1);
      row = gtk_tree_list_model_get_child_row (self->tree, index);
    }
  self->opened_group |= !gtk_tree_list_row_get_expanded (row);
  gtk_tree_list_row_set_expanded (row, TRUE);
  self->is_opening = FALSE;
  return row;
}

/* Marks an event inside the key event at an index. Returns its row in the list. */
static guint
mark_in_group (ElectorLogView *self, guint index, guint event)
{
  g_autoptr (ElectorTraceItem) group = g_list_model_get_item (G_LIST_MODEL (self->beats), index);
  g_autoptr (GtkTreeListRow) row = NULL;

  if (group != self->group)
    clear_mark (self);
  g_set_object (&self->group, group);
  row = open_group (self, index);
  g_set_object (&self->marked, ELECTOR_LOG (gtk_tree_list_row_get_children (row)));
  index = elector_beat_rows_mark (group, self->marked, event);
  return gtk_tree_list_row_get_position (row) + 1 + index;
}

static void
scroll_to_row (ElectorLogView *self, guint row)
{
  if (self->marked != NULL && row < g_list_model_get_n_items (get_rows (self)))
    gtk_widget_activate_action (GTK_WIDGET (self->list), "list.scroll-to-item", "u", row);
}

/* The list only estimates the height of a new row, until a frame has laid it out. */
static gboolean
correct_scroll_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer user_data)
{
  ElectorLogView *self = ELECTOR_LOG_VIEW (widget);

  if (gdk_frame_clock_get_frame_counter (clock) <= self->mark_frame)
    return G_SOURCE_CONTINUE;
  scroll_to_row (self, self->mark_row);
  return G_SOURCE_REMOVE;
}

/* Marks the event and scrolls to it, but only once, so that the user can then scroll away or close its group. Returns
 * whether an event is marked. */
static gboolean
update_mark (ElectorLogView *self, ElectorSimulation *simulation)
{
  guint event = find_mark (self, simulation);
  gboolean has_lost_group = self->group != NULL && !g_list_store_find (self->beats, self->group, NULL);
  guint row = G_MAXUINT, index = G_MAXUINT;

  if (self->marked != NULL && event == self->mark && !has_lost_group)
    return TRUE;
  if (event != ELECTOR_NO_RECORD && !shows_all (self))
    index = elector_beat_rows_find_event (self->beats, self->trace, event);
  if (index != G_MAXUINT)
    row = mark_in_group (self, index, event);
  else if (event != ELECTOR_NO_RECORD && shows_all (self))
    {
      g_set_object (&self->marked, self->log);
      row = elector_log_set_mark (self->log, event);
    }
  else
    clear_mark (self);
  self->mark = event;
  self->mark_row = row;
  elector_css_class_set (self->list, "stepping", row != G_MAXUINT);
  if (row == G_MAXUINT)
    return FALSE;
  update_placeholder (self);
  scroll_to_row (self, self->opened_group ? row - 1 : row); /* The key event should be in view too. */
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    {
      self->mark_frame = gdk_frame_clock_get_frame_counter (gtk_widget_get_frame_clock (GTK_WIDGET (self)));
      gtk_widget_add_tick_callback (GTK_WIDGET (self), correct_scroll_cb, NULL, NULL);
    }
  return TRUE;
}

/* --- Updates --- */

/* simulation may be NULL. */
static void
show_rows (ElectorLogView *self, ElectorSimulation *simulation)
{
  gboolean at_top = gtk_adjustment_get_value (gtk_scrolled_window_get_vadjustment (self->scrolled)) < 1.0;
  guint before = g_list_model_get_n_items (get_rows (self));
  ElectorTrace *trace = simulation != NULL ? elector_simulation_get_trace (simulation) : NULL;
  gboolean is_playing = simulation != NULL && elector_simulation_get_playing (simulation), catches_up = FALSE;

  /* A click on a row scrolls the list. Another run, or playback that begins again, brings the newest row back. */
  if (trace != self->trace || (is_playing && !self->was_playing))
    at_top = catches_up = TRUE;
  self->was_playing = is_playing;
  /* While there are rows after the cursor, or when it has jumped, the list follows it. */
  if (simulation != NULL && !shows_all (self) && self->n_told != elector_simulation_count_beats (simulation))
    {
      self->n_told = elector_simulation_count_beats (simulation);
      if (!is_playing || !elector_simulation_is_at_end (simulation))
        at_top = catches_up = TRUE;
    }
  if (g_set_object (&self->trace, trace))
    {
      clear_mark (self);
      gtk_widget_set_visible (GTK_WIDGET (self->question), FALSE);
      if (g_list_model_get_n_items (G_LIST_MODEL (self->tree)) > g_list_model_get_n_items (G_LIST_MODEL (self->beats)))
        g_list_store_remove_all (self->beats); /* an open moment has the events of the run before */
    }
  if (shows_all (self) || simulation == NULL)
    update_log (self, simulation);
  if (simulation == NULL)
    g_list_store_remove_all (self->beats);
  else if (!shows_all (self) && !gtk_widget_get_visible (GTK_WIDGET (self->question)))
    update_beats (self, simulation);
  if (update_mark (self, simulation) || (g_list_model_get_n_items (get_rows (self)) == before && !catches_up))
    return;
  update_placeholder (self);
  /* The list keeps in view what was in view. Who looks at the newest row wants to see the newest row. */
  if (at_top && g_list_model_get_n_items (get_rows (self)) > 0)
    gtk_widget_activate_action (GTK_WIDGET (self->list), "list.scroll-to-item", "u", find_current_row (self));
}

/* The focus goes to the button inside the drop-down, which GTK before 4.10 leaves without a name. */
static void
name_node_button (ElectorLogView *self)
{
  GtkWidget *button = gtk_widget_get_first_child (GTK_WIDGET (self->node));
  GtkStringObject *name = gtk_drop_down_get_selected_item (self->node);

  if (button != NULL && name != NULL)
    gtk_accessible_update_property (GTK_ACCESSIBLE (button),
                                    GTK_ACCESSIBLE_PROPERTY_LABEL, gtk_string_object_get_string (name), -1);
}

static void
filter_changed_cb (ElectorLogView *self)
{
  guint selected = gtk_drop_down_get_selected (self->node);

  if (self->log == NULL)
    return;
  show_rows (self, elector_view_get_simulation (self)); /* the list of nodes must stay while it changes its selection */
  elector_log_set_messages_only (self->log, gtk_toggle_button_get_active (self->messages));
  elector_log_set_filter (self->log, gtk_toggle_button_get_active (self->routine),
                          selected == GTK_INVALID_LIST_POSITION ? ELECTOR_NO_NODE : (ElectorNodeId) selected,
                          gtk_editable_get_text (GTK_EDITABLE (self->search)));
  name_node_button (self);
  update_placeholder (self);
}

/* All nodes, then each. */
static void
list_nodes (ElectorLogView *self, const ElectorConfig *config)
{
  g_autoptr (GtkStringList) names = NULL;

  if (self->n_nodes == config->n_nodes && self->names == config->names && self->ids == config->ids)
    return;
  self->n_nodes = config->n_nodes;
  self->names = config->names;
  self->ids = config->ids;
  names = gtk_string_list_new (NULL);
  gtk_string_list_append (names, _("All nodes"));
  for (guint i = 1; i <= config->n_nodes; i++)
    gtk_string_list_take (names, elector_config_title_node (config, i));
  gtk_drop_down_set_model (self->node, G_LIST_MODEL (names));
  gtk_drop_down_set_enable_search (self->node, config->n_nodes >= MANY_NODES);
  name_node_button (self);
}

static void
elector_log_view_update (ElectorView *view, ElectorSimulation *simulation)
{
  show_rows (ELECTOR_LOG_VIEW (view), simulation);
  list_nodes (ELECTOR_LOG_VIEW (view), elector_simulation_get_state (simulation)->config);
}

static void
elector_log_view_changed (ElectorView *view, ElectorSimulation *simulation)
{
  if (simulation != NULL)
    return;
  show_rows (ELECTOR_LOG_VIEW (view), NULL);
  list_nodes (ELECTOR_LOG_VIEW (view), &(ElectorConfig) { 0 });
}

static void
setup_cb (GtkSignalListItemFactory *factory, GtkListItem *item)
{
  gtk_list_item_set_child (item, g_object_new (ELECTOR_TYPE_LOG_ROW, NULL));
}

/* Of a row in the tree, or of one in the list of all events. */
static ElectorTraceItem *
get_item (gpointer row)
{
  return GTK_IS_TREE_LIST_ROW (row) ? gtk_tree_list_row_get_item (row) : g_object_ref (row);
}

static void
bind_cb (GtkSignalListItemFactory *factory, GtkListItem *item)
{
  gpointer row = gtk_list_item_get_item (item);
  g_autoptr (ElectorTraceItem) shown = get_item (row);

  elector_log_row_set_item (ELECTOR_LOG_ROW (gtk_list_item_get_child (item)), shown,
                            GTK_IS_TREE_LIST_ROW (row) ? row : NULL);
}

/* The events of a moment, unless it is shown as an answer. */
static GListModel *
open_cb (gpointer item, gpointer user_data)
{
  ElectorLogView *self = user_data;

  if (self->trace == NULL || gtk_widget_get_visible (GTK_WIDGET (self->question)))
    return NULL;
  return elector_beat_rows_open (item, self->trace, self->is_opening && item == self->group);
}

static void
all_toggled_cb (ElectorLogView *self)
{
  g_autoptr (GtkSelectionModel) selection = NULL;

  if (self->log == NULL)
    return;
  clear_mark (self);
  elector_view_update (self);
  selection = GTK_SELECTION_MODEL (gtk_no_selection_new (g_object_ref (get_rows (self))));
  gtk_list_view_set_model (self->list, selection);
  clear_mark (self);
  update_mark (self, elector_view_get_simulation (self));
  update_placeholder (self);
}

/* --- What can be done --- */

/* Goes to the moment, or to the one after what the row tells of; unless the run is another one since the last frame. */
static void
activate_cb (ElectorLogView *self, guint index)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  g_autoptr (GObject) row = g_list_model_get_item (get_rows (self), index);
  g_autoptr (ElectorTraceItem) item = NULL;

  if (simulation == NULL || row == NULL || elector_simulation_get_trace (simulation) != self->trace)
    return;
  item = get_item (row);
  if (GTK_IS_TREE_LIST_ROW (row) && gtk_tree_list_row_get_depth (GTK_TREE_LIST_ROW (row)) == 0)
    elector_simulation_seek_key_event (simulation, item->record.time);
  else
    elector_simulation_seek (simulation,
                             elector_trace_find_event_end (self->trace, item->position));
}

static void
search_toggled_cb (ElectorLogView *self)
{
  if (gtk_toggle_button_get_active (self->search_button))
    gtk_widget_grab_focus (GTK_WIDGET (self->search));
  else
    gtk_editable_set_text (GTK_EDITABLE (self->search), "");
}

static void
stop_search_cb (ElectorLogView *self)
{
  gtk_toggle_button_set_active (self->search_button, FALSE);
}

/* Whoever is at it already wants to end it. */
static void
search_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  ElectorLogView *self = ELECTOR_LOG_VIEW (widget);
  gboolean ends = (gtk_widget_get_state_flags (GTK_WIDGET (self->search)) & GTK_STATE_FLAG_FOCUS_WITHIN) != 0;

  gtk_toggle_button_set_active (self->search_button, !ends);
  if (!ends)
    gtk_widget_grab_focus (GTK_WIDGET (self->search));
}

static void
update_bar (ElectorLogView *self)
{
  gtk_widget_set_visible (self->bar, !self->untitled || gtk_widget_get_visible (GTK_WIDGET (self->question)));
}

static void
close_cb (ElectorLogView *self)
{
  gtk_widget_set_visible (GTK_WIDGET (self->question), FALSE);
  elector_view_update (self);
}

/* Appends the rows of one level of the tree, the oldest first, each followed by its open events. */
static void
append_rows (ElectorLogView *self, GString *text, GListModel *items)
{
  gboolean is_top = items == G_LIST_MODEL (self->beats);

  for (guint i = g_list_model_get_n_items (items); i > 0; i--)
    {
      g_autoptr (ElectorTraceItem) item = g_list_model_get_item (items, i - 1);
      g_autoptr (GtkTreeListRow) row =
        is_top ? gtk_tree_list_model_get_child_row (self->tree, i - 1) : NULL;

      g_string_append_printf (text, "%s%s  %s\n", is_top ? "" : "  ", item->time, item->text);
      if (row != NULL && gtk_tree_list_row_get_expanded (row))
        append_rows (self, text, gtk_tree_list_row_get_children (row));
    }
}

/* What is shown, the oldest first. */
static char *
format (ElectorLogView *self)
{
  GString *text;

  if (shows_all (self))
    {
      update_log (self, elector_view_get_simulation (self));
      return elector_log_format (self->log, FALSE, 0, NULL, NULL);
    }
  text = g_string_new (NULL);
  append_rows (self, text, G_LIST_MODEL (self->beats));
  return g_string_free (text, FALSE);
}

static void
copy_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  g_autofree char *text = format (ELECTOR_LOG_VIEW (widget));

  gdk_clipboard_set_text (gtk_widget_get_clipboard (widget), text);
  gtk_widget_activate_action (widget, "win.tell", "s", _("Log copied"));
}

static void
save_cb (GtkWidget *widget, const char *action_name, GVariant *parameter)
{
  char *text = format (ELECTOR_LOG_VIEW (widget));
  g_autoptr (GBytes) content = g_bytes_new_take (text, strlen (text));

  elector_save (widget, content, _("Save Log"), _("election-log.txt"), NULL);
}

/* --- The class --- */

static void
elector_log_view_dispose (GObject *object)
{
  ElectorLogView *self = ELECTOR_LOG_VIEW (object);

  G_OBJECT_CLASS (elector_log_view_parent_class)->dispose (object);
  g_clear_object (&self->group);
  g_clear_object (&self->marked);
  g_clear_object (&self->log);
  g_clear_object (&self->tree);
  g_clear_object (&self->beats);
  g_clear_object (&self->trace);
}

static void
elector_log_view_class_init (ElectorLogViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_log_view_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_log_view_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_log_view_changed;

  gtk_widget_class_install_action (widget_class, "log.copy", NULL, copy_cb);
  gtk_widget_class_install_action (widget_class, "log.save", NULL, save_cb);
  gtk_widget_class_install_action (widget_class, "log.search", NULL, search_cb);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_f, GDK_CONTROL_MASK, "log.search", NULL);
  g_type_ensure (ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (widget_class, "/org/elector/Elector/elector-log-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorLogView, bar, question, search, search_button, all, node, messages,
                         routine, stack, placeholder, scrolled, list);
  ELECTOR_BIND_CALLBACKS (widget_class, activate_cb, all_toggled_cb, bind_cb, close_cb, filter_changed_cb,
                          search_toggled_cb, setup_cb, stop_search_cb, update_bar);
}

static void
elector_log_view_init (ElectorLogView *self)
{
  self->n_nodes = G_MAXUINT;
  gtk_widget_init_template (GTK_WIDGET (self));
  self->beats = g_list_store_new (ELECTOR_TYPE_TRACE_ITEM);
  self->tree = gtk_tree_list_model_new (G_LIST_MODEL (g_object_ref (self->beats)), FALSE, FALSE, open_cb, self, NULL);
  self->log = elector_log_new ();
  all_toggled_cb (self);
  g_settings_bind (elector_settings_get (), "show-heartbeats", self->routine, "active", G_SETTINGS_BIND_DEFAULT);
  list_nodes (self, &(ElectorConfig) { 0 });
  update_placeholder (self);
}

/* Shows only why something is so, until that is closed, or the run is another one. what is (us): the position and the
 * text of a row, or a node, or none, and "". */
void
elector_log_view_ask (ElectorLogView *self, GVariant *what)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorTrace *before = self->trace;
  g_autofree char *question = NULL, *text = NULL;
  g_autoptr (GPtrArray) causes = NULL;
  guint number;

  g_variant_get (what, "(us)", &number, &text); /* the update may free it, with its row */
  elector_view_update (self);
  if (self->trace == NULL || (*text != '\0' && self->trace != before)) /* the row was of another run */
    return;
  if (*text == '\0')
    number = elector_cause_ask (self->trace, elector_simulation_get_state (simulation),
                                elector_simulation_get_position (simulation), (ElectorNodeId) number, &question);
  causes = elector_causes_list (self->trace, number, text);
  gtk_toggle_button_set_active (self->search_button, FALSE);
  gtk_toggle_button_set_active (self->all, FALSE);
  gtk_label_set_label (self->question, question != NULL ? question : _("Why did this happen?"));
  gtk_widget_set_visible (GTK_WIDGET (self->question), TRUE);
  update_mark (self, simulation);
  elector_beat_rows_show_only (self->beats, causes, self->trace);
  gtk_widget_add_css_class (GTK_WIDGET (self->list), "told");
  update_placeholder (self);
  gtk_widget_grab_focus (GTK_WIDGET (self->list));
}

/* Whether it can only be read. */
void
elector_log_view_set_simple (ElectorLogView *self, gboolean simple)
{
  gtk_widget_set_visible (GTK_WIDGET (self->search_button), !simple);
}

/* Whether something above it says what it is, and has a button for "log.search". */
void
elector_log_view_set_untitled (ElectorLogView *self, gboolean untitled)
{
  self->untitled = untitled;
  update_bar (self);
}
