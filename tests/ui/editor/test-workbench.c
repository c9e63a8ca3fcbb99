/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Writing and debugging in the window: the layout, variables, output, completion, warnings and closing. */

#include "script/script.h"
#include "session/draft-folder.h"
#include "ui/window/window-assignment.h"
#include "ui/views/code/elector-code-view.h"
#include "ui/views/code/elector-code-buffer.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/code/elector-find-bar.h"
#include "ui/views/controls/elector-time-bar.h"
#include "ui/views/stage/elector-log-grid-view.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/helpers.h"
#include "ui/window/window-editor.h"

#include "../ui-fixture.h"
#include "session/editor-fixture.h"

#include <string.h>

static const char counter[] = "import logging\n"
                              "class Node:\n"
                              "    def start(self):\n"
                              "        self.count, self.name = 0, '<b>'\n"
                              "        self.disk.kept = self.id\n"
                              "        self.after(self.id, self.tick)\n"
                              "    def tick(self):\n"
                              "        self.count += 1\n"
                              "        print('tick <', self.count)\n"
                              "        logging.warning('logged')\n"
                              "        self.after(10, self.tick)\n";

typedef struct
{
  ElectorWindow *window;
  ElectorEditor *editor;
  ElectorSimulation *simulation;
  GtkWidget *page;
  GtkWidget *panel;
  GtkWidget *code;
  GtkTextView *text;
  GtkTextBuffer *buffer;
} Fixture;

/* Each draft has its own buffer. */
static void
follow_buffer (Fixture *self)
{
  if (gtk_widget_get_root (GTK_WIDGET (self->text)) != NULL)
    self->buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->text));
}

static void
set_up (Fixture *self, gconstpointer data)
{
  g_settings_set_string (elector_settings_get (), "code-view", "all"); /* test-this-step.c covers the other view. */
  g_settings_reset (elector_settings_get (), "window-width");
  g_settings_reset (elector_settings_get (), "window-height");
  g_settings_reset (elector_settings_get (), "show-inspector");
  self->window = ui_fixture_open_window ();
  self->editor = elector_window_get_editor (self->window);
  self->simulation = elector_window_get_simulation (self->window);
  self->page = ui_fixture_get_child (self->window, "simulate");
  self->panel = ui_fixture_get_child (self->page, "panel");
  self->code = ui_fixture_get_child (self->panel, "code");
  self->text = ui_fixture_get_child (self->code, "view");
  g_signal_connect_swapped (self->text, "notify::buffer", G_CALLBACK (follow_buffer), self);
  follow_buffer (self);
  ui_fixture_wait_mapped (GTK_WIDGET (self->text));
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  g_autofree char *folder = elector_draft_folder_get_default ();

  if (self->window != NULL)
    ui_fixture_close (GTK_WINDOW (self->window));
  editor_fixture_remove_folder (folder);
}

static void
settle (Fixture *self)
{
  editor_fixture_settle (self->editor);
  elector_simulation_set_playing (self->simulation, FALSE);
  for (guint i = 0; i < 3; i++)
    {
      ui_fixture_wait_frame (GTK_WIDGET (self->window));
      ui_fixture_iterate ();
    }
}

static void
resize (Fixture *self, int width, int height)
{
  GdkSurface *surface = gtk_native_get_surface (GTK_NATIVE (self->window));

  gtk_window_set_default_size (GTK_WINDOW (self->window), width, height);
  while (gdk_surface_get_width (surface) != width || gdk_surface_get_height (surface) != height)
    ui_fixture_wait_frame (GTK_WIDGET (self->window));
  settle (self);
}

static void
seek (Fixture *self, ElectorTime time)
{
  elector_simulation_seek_time (self->simulation, time);
  settle (self);
}

static void
type (Fixture *self, const char *text)
{
  gtk_widget_grab_focus (GTK_WIDGET (self->text));
  elector_code_text_set_typing (ELECTOR_CODE_TEXT (self->text), TRUE);
  gtk_text_buffer_insert_interactive_at_cursor (self->buffer, text, -1, TRUE);
}

static void
open_counter (Fixture *self)
{
  GtkTextIter end;

  ui_fixture_open_draft (self->window, "counter.py", counter);
  settle (self);
  gtk_text_buffer_get_end_iter (self->buffer, &end);
  gtk_text_buffer_place_cursor (self->buffer, &end);
}

static graphene_rect_t
get_bounds (Fixture *self, gpointer widget)
{
  graphene_rect_t bounds;

  g_assert_true (gtk_widget_compute_bounds (widget, GTK_WIDGET (self->window), &bounds));
  return bounds;
}

static gboolean
is_inside (Fixture *self, gpointer widget, gpointer other)
{
  graphene_rect_t inner = get_bounds (self, widget), outer = get_bounds (self, other);

  return gtk_widget_get_mapped (widget) && graphene_rect_contains_rect (&outer, &inner);
}

static gboolean
shows_whole_line (Fixture *self, int line)
{
  GdkRectangle visible;
  GtkTextIter iter;
  int y = 0, height = 0;

  gtk_text_buffer_get_iter_at_line (self->buffer, &iter, line);
  gtk_text_view_get_visible_rect (self->text, &visible);
  gtk_text_view_get_line_yrange (self->text, &iter, &y, &height);
  return y >= visible.y && y + height <= visible.y + gtk_widget_get_height (GTK_WIDGET (self->text));
}

static gboolean
shows_last_line (gpointer data)
{
  Fixture *self = data;

  return shows_whole_line (self, gtk_text_buffer_get_line_count (self->buffer) - 1);
}

static guint
count_whole_lines (Fixture *self)
{
  guint n_lines = 0;

  g_assert_true (is_inside (self, self->text, self->window));
  for (int i = 0; i < gtk_text_buffer_get_line_count (self->buffer); i++)
    n_lines += shows_whole_line (self, i) ? 1 : 0;
  return n_lines;
}

/* Whether a label in view has this text. */
static gboolean
shows_text (GtkWidget *widget, const char *pattern)
{
  if (!gtk_widget_get_mapped (widget))
    return FALSE;
  if (GTK_IS_LABEL (widget) && g_pattern_match_simple (pattern, gtk_label_get_text (GTK_LABEL (widget))))
    return TRUE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows_text (child, pattern))
      return TRUE;
  return FALSE;
}

/* --- The layout --- */

/* The lines are counted with a warning below the text, and then with the card of a selected line as well. */
static void
test_lines (Fixture *self, gconstpointer data)
{
  static const int sizes[][3] = { { 1366, 768, 30 }, { 900, 600, 18 } };
  GtkWidget *steps = ui_fixture_get_child (ui_fixture_get_child (self->page, "controls"), "next");
  GtkTextIter iter;

  g_assert_false (gtk_widget_get_mapped (steps));
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.start-assignment", "s", "bully");
  /* The assignment grades an empty text instead of each version, which saves processor time. */
  elector_coursework_set_source (elector_window_get_coursework (self->window), "other.py", "");
  settle (self);
  g_assert_true (gtk_widget_get_mapped (steps));
  g_signal_handlers_block_matched (self->window, G_SIGNAL_MATCH_ID | G_SIGNAL_MATCH_DATA,
                                   g_signal_lookup ("source-changed", ELECTOR_TYPE_WINDOW), 0, NULL, NULL, NULL);
  gtk_text_buffer_get_end_iter (self->buffer, &iter);
  gtk_text_buffer_place_cursor (self->buffer, &iter);
  type (self, "        self.leeder = 1\n\n\n\n\n\n\n\n\n\n");
  ui_fixture_wait_mapped (ui_fixture_get_child (self->code, "warning"));
  for (gsize i = 0; i < G_N_ELEMENTS (sizes); i++)
    {
      resize (self, sizes[i][0], sizes[i][1]);

      /* The cursor's line stays whole while the notice of an error comes and goes. */
      gtk_text_buffer_get_end_iter (self->buffer, &iter);
      gtk_text_buffer_place_cursor (self->buffer, &iter);
      type (self, "\n(");
      settle (self);
      ui_fixture_wait_until (shows_last_line, self);
      type (self, ")");
      ui_fixture_wait_mapped (ui_fixture_get_child (self->code, "warning")); /* The error may have hidden it. */
      settle (self);
      ui_fixture_wait_until (shows_last_line, self);

      gtk_adjustment_set_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->text)), 0);
      g_test_message ("%d×%d: %u lines", sizes[i][0], sizes[i][1], count_whole_lines (self));
      g_assert_cmpint (count_whole_lines (self), >=, sizes[i][2]);
      elector_code_text_set_typing (ELECTOR_CODE_TEXT (self->text), FALSE);
      gtk_text_buffer_get_iter_at_line (self->buffer, &iter, 10);
      gtk_text_buffer_place_cursor (self->buffer, &iter);
      settle (self);
      gtk_adjustment_set_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->text)), 0);
      g_assert_true (is_inside (self, ui_fixture_get_child (self->code, "pane"), self->window));
      g_assert_cmpint (count_whole_lines (self), >=, sizes[i][2]);
      g_assert_true (is_inside (self, steps, self->window));
    }
}

static void
grow_cb (GtkAdjustment *adjustment, GObject *lines, guint line, GObject *renderer)
{
  g_signal_handlers_disconnect_by_data (renderer, adjustment);
  gtk_adjustment_set_upper (adjustment, gtk_adjustment_get_upper (adjustment) + 50);
}

/* GtkTextView measures some lines only while it paints them, which changes the adjustment, as the gutter does here. GTK
 * must not warn about the scrollbar: "Trying to snapshot GtkGizmo without a current allocation". */
static void
test_late_layout (Fixture *self, gconstpointer data)
{
  GtkAdjustment *adjustment = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->text));
  GtkSourceGutter *gutter = gtk_source_view_get_gutter (GTK_SOURCE_VIEW (self->text), GTK_TEXT_WINDOW_LEFT);
  GtkWidget *renderer = gtk_widget_get_last_child (GTK_WIDGET (gutter));
  gulong handler = 0;
  guint n_warnings = 0;

  gtk_scrolled_window_set_overlay_scrolling (ui_fixture_get_child (self->code, "scrolled"), FALSE);
  settle (self);
  n_warnings = ui_fixture_count_unallocated ();
  handler = g_signal_connect_swapped (renderer, "query-data", G_CALLBACK (grow_cb), adjustment);
  gtk_adjustment_set_value (adjustment, 10);
  settle (self);
  g_assert_false (g_signal_handler_is_connected (renderer, handler));
  g_assert_cmpuint (ui_fixture_count_unallocated (), ==, n_warnings);
}

static void
test_partition_stays (Fixture *self, gconstpointer data)
{
  GtkWidget *partition = ui_fixture_get_child (ui_fixture_get_child (self->page, "troubles"), "split");

  resize (self, 1366, 768);
  open_counter (self);
  ui_fixture_act (self->window, "win.show-inspector");
  settle (self);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (self->page, "tabs_slot")));
  g_assert_true (ui_fixture_is_shown (partition));
  ui_fixture_act (self->window, "win.show-inspector");
}

/* The editor shows the stage and the code, and the rest on request. */
static void
test_room (Fixture *self, gconstpointer data)
{
  const ElectorStageScene *scene = elector_stage_get_scene (ui_fixture_get_child (self->page, "stage"));

  resize (self, 1366, 768);
  type (self, "\n");
  settle (self);
  g_assert_nonnull (elector_editor_get_draft (self->editor));
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (self->panel, "inspector")));
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (self->panel, "log")));
  g_assert_cmpfloat (2 * scene->node_radius, >=, 60);
  ui_fixture_do (self->simulation, "partition 1,5|2,3,4");
  seek (self, 3 * ELECTOR_SEC);
  g_assert_cmpfloat (2 * scene->node_radius, >=, 60);
  gtk_widget_activate_action (self->page, "simulate.why", "(us)", 1, "");
  settle (self);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (self->panel, "log")));
  ui_fixture_act (self->window, "win.show-inspector");
}

/* Logs without a write are narrow, and keep their width throughout the run. The diagram replaces the time bar. */
static void
test_logs_and_diagram (Fixture *self, gconstpointer data)
{
  GtkWidget *stage = ui_fixture_get_child (self->page, "stage");
  GtkWidget *time_bar = ui_fixture_find (self->page, ELECTOR_TYPE_TIME_BAR);
  GtkWidget *grid = NULL;
  int width = 0;

  resize (self, 1366, 768);
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.choose-algorithm", "s", "raft");
  seek (self, 2 * ELECTOR_SEC);
  grid = ui_fixture_find (stage, ELECTOR_TYPE_LOG_GRID_VIEW);
  width = gtk_widget_get_width (grid);
  g_assert_cmpint (4 * width, <, gtk_widget_get_width (stage));
  elector_simulation_set_playing (self->simulation, TRUE);
  ui_fixture_do (self->simulation, "writes 100ms");
  elector_simulation_seek_time (self->simulation, 3 * ELECTOR_SEC);
  elector_simulation_set_playing (self->simulation, TRUE);
  for (guint i = 0; i < 3; i++)
    ui_fixture_play_frame (self->simulation, stage);
  g_assert_cmpint (gtk_widget_get_width (grid), ==, width);
  settle (self);
  g_assert_cmpint (gtk_widget_get_width (grid), ==, width);

  g_assert_true (gtk_widget_get_mapped (time_bar));
  ui_fixture_act (self->window, "win.show-timeline");
  g_assert_false (gtk_widget_get_mapped (time_bar));
  ui_fixture_act (self->window, "win.show-timeline");
}

static void
test_tabs (Fixture *self, gconstpointer data)
{
  GtkWidget *first = gtk_widget_get_first_child (ui_fixture_get_child (self->window, "switcher"));
  GtkWidget *tabs = ui_fixture_get_child (self->panel, "list_switcher");
  float x = 0;

  resize (self, 1366, 768);
  x = get_bounds (self, first).origin.x;
  elector_window_show_page (self->window, "logs");
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.start-assignment", "s", "bully");
  settle (self);
  g_assert_cmpfloat_with_epsilon (get_bounds (self, first).origin.x, x, 1.5);
  g_assert_true (shows_text (self->page, "Task") && shows_text (tabs, "Variables") && !shows_text (tabs, "Task"));
  resize (self, 1000, 700);
  g_assert_true (shows_text (tabs, "Task") && shows_text (tabs, "Checks*"));

  /* Any run of another algorithm takes the assignment's tabs away, even if other tabs remain. */
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.show-scenario", "s", "leader-crash");
  gtk_widget_set_visible (tabs, TRUE);
  g_assert_true (shows_text (tabs, "Events"));
  g_assert_false (shows_text (tabs, "Task") || shows_text (tabs, "Checks*"));
}

/* --- Debugging --- */

static void
test_variables (Fixture *self, gconstpointer data)
{
  GtkWidget *variables = ui_fixture_get_child (self->panel, "inspector");
  GtkWidget *output = ui_fixture_get_child (self->panel, "output");
  GtkStack *lists = ui_fixture_get_child (self->panel, "lists");

  open_counter (self);
  seek (self, 2 * ELECTOR_SEC);
  g_assert_false (gtk_widget_get_mapped (GTK_WIDGET (lists)));
  g_assert_true (shows_text (self->page, "Output (4)"));
  gtk_widget_activate_action (self->page, "simulate.inspect", "u", ELECTOR_NO_NODE);
  settle (self);
  g_assert_true (shows_text (variables, "Node 2, *"));
  g_assert_true (shows_text (variables, "count = 1  (was 0)"));
  g_assert_true (shows_text (variables, "name = '<b>'"));
  g_assert_true (shows_text (variables, "disk.kept = 2"));
  g_assert_true (shows_text (variables, "tick") && shows_text (variables, "10s"));
  gtk_stack_set_visible_child (lists, output);
  settle (self);
  g_assert_true (shows_text (output, "2.0*node 2  tick < 1"));
  g_assert_true (shows_text (output, "2.0*node 2 *logged"));
  g_assert_false (shows_text (output, "*node 3*"));

  g_signal_emit_by_name (ui_fixture_get_child (output, "list"), "activate", 0);
  settle (self);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, ELECTOR_SEC);
  g_assert_true (shows_text (output, "*node 1  tick < 1"));
  g_assert_false (shows_text (output, "*node 2*"));

  /* Inspect chooses the node, and leaves the editor in place. */
  gtk_widget_activate_action (self->page, "simulate.inspect", "u", 1);
  ui_fixture_do (self->simulation, "crash 1");
  seek (self, 3 * ELECTOR_SEC);
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (self->text)));
  g_assert_true (shows_text (variables, "count  (gone; was 1)"));
  g_assert_true (shows_text (variables, "disk.kept = 1"));
  g_settings_reset (elector_settings_get (), "show-inspector");
}

static void
assert_proposals (Fixture *self, const char *typed, const char *expected)
{
  g_autoptr (GString) names = g_string_new (NULL);
  g_autoptr (GListModel) proposals = NULL;
  GtkTextIter end;

  type (self, typed);
  gtk_text_buffer_get_end_iter (self->buffer, &end);
  proposals = elector_completion_propose (elector_code_text_get_completion (ELECTOR_CODE_TEXT (self->text)), &end);
  for (guint i = 0; i < g_list_model_get_n_items (proposals); i++)
    {
      g_autoptr (GtkSourceCompletionProposal) proposal = g_list_model_get_item (proposals, i);
      g_autofree char *name = gtk_source_completion_proposal_get_typed_text (proposal);

      g_string_append_printf (names, "%s ", name);
    }
  g_assert_cmpstr (names->str, ==, expected);
}

static void
test_completion (Fixture *self, gconstpointer data)
{
  ElectorCodeText *text = ELECTOR_CODE_TEXT (self->text);

  open_counter (self);
  assert_proposals (self, "        self.c", "cancel count candidate commit_index ");
  assert_proposals (self, "\n        self.disk.", "kept ");
  assert_proposals (self, "\n        myself.", "");
  assert_proposals (self, "\n        # self.", "");
  assert_proposals (self, "\n        self.ti", "tick ");
  gtk_source_completion_show (gtk_source_view_get_completion (GTK_SOURCE_VIEW (text)));
  ui_fixture_wait_until ((gpointer) elector_completion_is_open, elector_code_text_get_completion (text));
  g_assert_true (elector_code_text_handle_key (text, GDK_KEY_Tab, 0));
  g_assert_true (g_str_has_suffix (elector_draft_get_text (elector_editor_get_draft (self->editor)), " self.tick"));
  g_assert_false (elector_code_text_handle_key (text, GDK_KEY_Tab, 0));
}

static void
open_list (Fixture *self, const char *typed)
{
  type (self, typed);
  gtk_source_completion_show (gtk_source_view_get_completion (GTK_SOURCE_VIEW (self->text)));
  ui_fixture_wait_until ((gpointer) elector_completion_is_open,
                         elector_code_text_get_completion (ELECTOR_CODE_TEXT (self->text)));
}

static void
test_completion_list (Fixture *self, gconstpointer data)
{
  ElectorCodeText *text = ELECTOR_CODE_TEXT (self->text);
  ElectorCompletion *completion = elector_code_text_get_completion (text);
  g_autoptr (GListModel) proposals = NULL;
  GtkTextIter iter;

  /* Enter completes an unfinished name, but does not turn "next" into "next_index". */
  open_counter (self);
  open_list (self, "        self.pe");
  g_assert_true (elector_code_text_handle_key (text, GDK_KEY_Return, 0));
  open_list (self, ", self.next");
  g_assert_false (elector_code_text_handle_key (text, GDK_KEY_Return, 0));
  g_assert_true (
      g_str_has_suffix (elector_draft_get_text (elector_editor_get_draft (self->editor)), " self.peers, self.next"));

  /* Nothing is proposed within a word. */
  gtk_text_buffer_get_end_iter (self->buffer, &iter);
  gtk_text_iter_backward_chars (&iter, 2);
  proposals = elector_completion_propose (completion, &iter);
  g_assert_cmpuint (g_list_model_get_n_items (proposals), ==, 0);

  open_list (self, ", self.c");
  gtk_root_set_focus (GTK_ROOT (self->window), NULL);
  g_assert_false (elector_completion_is_open (completion));
}

/* A long status above the stage does not push the code aside. */
static void
test_width (Fixture *self, gconstpointer data)
{
  int width = 0;

  resize (self, 1270, 760);
  open_counter (self);
  width = gtk_widget_get_width (self->panel);
  type (self, "        self.leader = 1 if self.id == 1 else None\n");
  settle (self);
  seek (self, ELECTOR_SEC + ELECTOR_MSEC);
  ui_fixture_wait_outlook (self->simulation, self->page);
  g_assert_true (gtk_widget_has_css_class (
      ui_fixture_find (GTK_WIDGET (self->page), g_type_from_name ("ElectorHeadline")), "holds"));
  g_assert_cmpint (gtk_widget_get_width (self->panel), ==, width);
}

static gboolean
is_hidden (gpointer widget)
{
  return !gtk_widget_get_visible (widget);
}

static void
test_warning (Fixture *self, gconstpointer data)
{
  GtkWidget *warning = ui_fixture_get_child (self->code, "warning");

  open_counter (self);
  type (self, "        self.leeder = 1\n");
  ui_fixture_wait_mapped (warning);
  g_assert_true (shows_text (warning, "Line 12: self.leeder is set but never read. Did you mean self.leader?"));
  type (self, "        self.leader = self.leeder\n");
  ui_fixture_wait_until (is_hidden, warning);
}

static GtkWidget *
find_other_window (Fixture *self)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr (GtkWidget) window = g_list_model_get_item (windows, i);

      if (window != GTK_WIDGET (self->window) && gtk_widget_get_visible (window))
        return window;
    }
  g_assert_not_reached ();
}

static void
test_api (Fixture *self, gconstpointer data)
{
  open_counter (self);
  ui_fixture_act (self->code, "win.show-api");
  ui_fixture_wait_mapped (find_other_window (self));
  g_assert_true (shows_text (find_other_window (self), "*Methods that Elector calls*"));
}

/* --- The file --- */

static void
test_close (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (g_get_user_data_dir (), "second.py", NULL);
  g_autofree char *saved = NULL;
  GtkWidget *save = NULL;

  open_counter (self);
  g_assert_true (elector_editor_save (self->editor, file, NULL));
  type (self, "# last");
  gtk_window_close (GTK_WINDOW (self->window));
  save = ui_fixture_find_label (find_other_window (self), "_Save");
  g_object_add_weak_pointer (G_OBJECT (self->window), (gpointer *) &self->window);
  g_signal_emit_by_name (gtk_widget_get_ancestor (save, GTK_TYPE_BUTTON), "clicked");
  while (self->window != NULL)
    g_main_context_iteration (NULL, TRUE);
  saved = editor_fixture_read (g_get_user_data_dir (), "second.py");
  g_assert_true (g_str_has_suffix (saved, "# last"));
}

static gboolean
has_shortcut (Fixture *self, int section, int item, const char *action)
{
  g_autoptr (GMenuModel) menu =
      g_menu_model_get_item_link (ui_fixture_get_child (self->window, "main_menu"), section, G_MENU_LINK_SECTION);
  g_autoptr (GVariant) keys = g_menu_model_get_item_attribute_value (menu, item, "accel", NULL);
  g_autoptr (GVariant) name = g_menu_model_get_item_attribute_value (menu, item, "action", NULL);

  g_assert_cmpstr (g_variant_get_string (name, NULL), ==, action);
  return keys != NULL;
}

static void
test_shortcuts (Fixture *self, gconstpointer data)
{
  g_assert_true (has_shortcut (self, 0, 3, "win.save-run"));
  open_counter (self);
  g_assert_false (has_shortcut (self, 0, 3, "win.save-run"));
}

static void
test_continue (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorAssignment) assignment = elector_assignment_load ("bully", NULL);
  g_autofree char *work = NULL;

  ui_fixture_open_draft (self->window, "bully-assignment.py", assignment->starter);
  g_assert_null (elector_editor_find_work (self->editor, "bully-assignment.py", assignment->starter));
  type (self, "#");
  work = elector_editor_find_work (self->editor, "bully-assignment.py", assignment->starter);
  g_assert_cmpstr (work, ==, "bully-assignment.py");
  elector_window_show_page (self->window, "learn");
  settle (self);
  g_assert_true (shows_text (GTK_WIDGET (self->window), "Continue: bully-assignment.py"));
}

/* --- The cards below the code --- */

static void
test_cards (Fixture *self, gconstpointer data)
{
  GtkWidget *pane = ui_fixture_get_child (self->code, "pane");
  GtkTextIter iter;

  /* The first screen shows line 1, so it explains no line that is out of view. */
  settle (self);
  g_assert_true (shows_whole_line (self, 0));
  g_assert_false (shows_text (self->code, "Line *"));

  gtk_widget_grab_focus (GTK_WIDGET (self->text));
  gtk_text_buffer_get_iter_at_line (self->buffer, &iter, 5);
  gtk_text_buffer_place_cursor (self->buffer, &iter);
  resize (self, 900, 600);
  g_assert_true (is_inside (self, ui_fixture_get_child (self->code, "runs_box"), pane));
  g_assert_true (is_inside (self, pane, self->window));
  ui_fixture_act (self->window, "win.step-forward");
  ui_fixture_wait_until (is_hidden, pane);
  settle (self);
  g_assert_true (shows_text (self->code, "Line * · run by node *"));
}

static void
place_cursor (Fixture *self, int line, int column)
{
  GtkTextIter iter;

  gtk_widget_grab_focus (GTK_WIDGET (self->text));
  gtk_text_buffer_get_iter_at_line_offset (self->buffer, &iter, line, column);
  gtk_text_buffer_place_cursor (self->buffer, &iter);
}

/* Steps through a failover, and then reads some lines, at each size. */
static void
test_explained (Fixture *self, gconstpointer data)
{
  static const struct
  {
    int width, height;
    const char *run;
  } cases[] = {
    { 1366, 768, "[run]\nnodes=5\n[faults]\n1=600ms crash 5\n" },
    { 1280, 760, "[run]\nnodes=15\n[faults]\n1=600ms crash 15\n" },
    { 800, 600, "[run]\nnodes=5\n[faults]\n1=600ms crash 5\n" },
    { 800, 600, "[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=500ms writes 500ms\n2=600ms crash 1\n" },
  };
  GtkScrolledWindow *page = GTK_SCROLLED_WINDOW (ui_fixture_find (self->page, GTK_TYPE_SCROLLED_WINDOW));
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (page);

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorSimulation) made = ui_fixture_simulate (cases[i].run, 0);

      resize (self, cases[i].width, cases[i].height);
      elector_simulation_set_scenario (self->simulation, elector_simulation_get_scenario (made));
      seek (self, 600 * ELECTOR_MSEC);
      for (guint step = 0; step < 5; step++)
        {
          ui_fixture_act (self->window, "win.step-forward");
          ui_fixture_assert_explained (self->window);
        }
      for (int line = 7; line < 120; line += 35)
        {
          place_cursor (self, line, 0);
          g_signal_emit_by_name (self->text, "move-cursor", GTK_MOVEMENT_PARAGRAPH_ENDS, 1, FALSE);
          ui_fixture_assert_explained (self->window);
        }
      g_assert_cmpfloat (gtk_adjustment_get_upper (adjustment), <=, gtk_adjustment_get_page_size (adjustment));
      ui_fixture_act (self->code, "code.deselect");
      ui_fixture_assert_explained (self->window);
    }
}

/* No way of editing changes the text until Enter shows the caret, and then the arrows are the text's. */
static void
test_reading (Fixture *self, gconstpointer data)
{
  ElectorCodeText *text = ELECTOR_CODE_TEXT (self->text);
  int length = gtk_text_buffer_get_char_count (self->buffer);

  place_cursor (self, 3, 8);
  g_assert_true (elector_code_text_handle_key (text, GDK_KEY_Left, 0));
  g_signal_emit_by_name (text, "backspace");
  g_signal_emit_by_name (text, "delete-from-cursor", GTK_DELETE_WORD_ENDS, 1);
  g_signal_emit_by_name (text, "insert-at-cursor", "x");
  g_signal_emit_by_name (text, "move-lines", TRUE);
  g_signal_emit_by_name (text, "move-words", 1);
  g_assert_null (elector_window_get_draft_name (self->window));
  g_assert_true (gtk_widget_has_css_class (GTK_WIDGET (text), "reading"));

  g_assert_true (elector_code_text_handle_key (text, GDK_KEY_Return, 0));
  g_assert_false (gtk_widget_has_css_class (GTK_WIDGET (text), "reading"));
  g_assert_false (elector_code_text_handle_key (text, GDK_KEY_Left, 0));
  g_signal_emit_by_name (text, "backspace");
  g_assert_cmpint (gtk_text_buffer_get_char_count (self->buffer), ==, length - 1);
  settle (self);
}

/* --- The table, the failing run, and the keys --- */

static void
assert_cell (GtkWidget *table, int row, guint node, const char *pattern)
{
  GtkListBoxRow *cells = gtk_list_box_get_row_at_index (ui_fixture_get_child (table, "list"), row);
  GtkWidget *cell = gtk_widget_get_first_child (gtk_list_box_row_get_child (cells));

  while (--node > 0)
    cell = gtk_widget_get_next_sibling (cell);
  if (!g_pattern_match_simple (pattern, gtk_inscription_get_text (GTK_INSCRIPTION (cell))))
    g_assert_cmpstr (gtk_inscription_get_text (GTK_INSCRIPTION (cell)), ==, pattern);
}

static void
test_table (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorScenario) large = NULL;
  GtkWidget *table = ui_fixture_get_child (self->panel, "table");
  GtkWidget *tab = NULL;

  resize (self, 1366, 768);
  open_counter (self);
  large = elector_scenario_new_resized (elector_simulation_get_scenario (self->simulation), 50);
  elector_simulation_set_scenario (self->simulation, large);
  type (self, "        self.name = list(range(500))\n");
  settle (self);
  tab = ui_fixture_find_label (ui_fixture_get_child (self->panel, "list_switcher"), "Variables");
  g_signal_emit_by_name (gtk_widget_get_parent (tab), "clicked");
  seek (self, 9 * ELECTOR_SEC);
  assert_cell (table, 1, 50, "50");
  assert_cell (table, 2, 8, "1");
  assert_cell (table, 2, 9, "● 1");
  assert_cell (table, 2, 10, "0");
  assert_cell (table, 3, 1, "[0, 1, *…*");
  assert_cell (table, 3, 10, "'<b>'");
  assert_cell (table, 4, 9, "● 10.000*s");
  assert_cell (table, 4, 50, "41.000*s");
  g_assert_true (is_inside (self, table, self->window));
  g_assert_true (is_inside (self, ui_fixture_find_label (table, "Node 9"), table));
  g_assert_false (is_inside (self, ui_fixture_find_label (table, "Node 1"), table));

  /* The open pane does not hide the code of the next algorithm. */
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.show-scenario", "s", "leader-crash");
  settle (self);
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (self->text)));
}

static void
wait_for_text (Fixture *self, const char *pattern)
{
  g_test_message ("waiting for %s", pattern);
  do
    settle (self);
  while (!shows_text (self->code, pattern));
}

static void
replace_all (Fixture *self, const char *old, const char *new)
{
  GtkWidget *bar = ui_fixture_get_child (self->code, "find_bar");

  elector_find_bar_open (ELECTOR_FIND_BAR (bar), TRUE);
  gtk_editable_set_text (ui_fixture_get_child (bar, "entry"), old);
  gtk_editable_set_text (ui_fixture_get_child (bar, "replacement"), new);
  g_signal_emit_by_name (gtk_widget_get_parent (ui_fixture_find_label (bar, "Replace All")), "clicked");
}

static gboolean
has_code (Fixture *self, const char *part)
{
  return strstr (elector_draft_get_text (elector_editor_get_draft (self->editor)), part) != NULL;
}

static void
test_failing_run (Fixture *self, gconstpointer data)
{
  g_autofree char *source =
      elector_script_read_source (g_test_get_filename (G_TEST_DIST, "search/programs/raft_clears_vote.py", NULL), NULL);
  GtkWidget *card = ui_fixture_get_child (self->code, "bugs");
  GtkListBox *steps = ui_fixture_get_child (ui_fixture_get_child (card, "failure"), "list");
  GtkWidget *header = ui_fixture_get_child (self->page, "headline");
  GtkWidget *table = ui_fixture_get_child (self->panel, "table");

  resize (self, 1366, 768);
  ui_fixture_open_draft (self->window, "clears.py", source);
  settle (self);
  ui_fixture_act (self->code, "win.find-bugs");
  wait_for_text (self, "The program fails.*");
  gtk_widget_activate_action (card, "bugs.show", "u", 0);
  settle (self);
  g_assert_true (shows_text (header, "This run fails at 0.665*s") && shows_text (card, "This run fails at 0.665*s"));
  g_assert_cmpint (elector_code_buffer_get_selected (ELECTOR_CODE_BUFFER (self->buffer)), ==, 28);
  assert_cell (table, 2, 1, "● None");
  wait_for_text (self, "*29 *voted_for*→ None*");
  elector_code_view_show_step (ELECTOR_CODE_VIEW (self->code), FALSE);
  settle (self);
  g_test_message ("stage %d, lines %u", gtk_widget_get_height (ui_fixture_get_child (self->page, "stage")),
                  count_whole_lines (self));
  g_assert_cmpint (gtk_widget_get_height (ui_fixture_get_child (self->page, "stage")), >=, 260);
  g_assert_cmpuint (count_whole_lines (self), >=, 14);

  /* The verdict is not about a run that the user has changed. A step brings the found one back. */
  ui_fixture_do (self->simulation, "crash 1");
  settle (self);
  g_assert_false (shows_text (header, "This run*"));
  gtk_widget_activate (GTK_WIDGET (gtk_list_box_get_row_at_index (steps, 9)));
  settle (self);
  g_assert_true (shows_text (header, "At 0.665 s: Node 1 voted twice*"));
  assert_cell (table, 2, 1, "● 3");

  elector_code_view_show_step (ELECTOR_CODE_VIEW (self->code), FALSE);
  replace_all (self, "0.5, 1.0", "0.501, 1.001");
  wait_for_text (self, "This run still fails*");
  g_assert_true (shows_text (header, "This run fails at 0.666*s"));
  ui_fixture_act (self->code, "win.find-bugs");
  wait_for_text (self, "The program fails.*");
  g_assert_true (shows_text (card, "At 0.666 s: *") && gtk_widget_get_mapped (table));
  gtk_widget_activate_action (card, "bugs.show", "u", 0);
  ui_fixture_act (self->code, "win.focus-code");
  ui_fixture_act (self->code, "win.undo");
  g_assert_true (has_code (self, "0.5, 1.0"));

  replace_all (self, "self.disk.voted_for = None", "1 / 0");
  wait_for_text (self, "This run fails differently*");
  replace_all (self, "1 / 0", "1 / /");
  wait_for_text (self, "Not tested*");
  replace_all (self, "1 / /", "pass");
  wait_for_text (self, "Tolerates");
  g_assert_true (shows_text (header, "This run cannot tell whether*") && !gtk_widget_has_css_class (header, "holds"));
  ui_fixture_act (card, "bugs.close");
  ui_fixture_wait_outlook (self->simulation, self->page);
  g_assert_false (shows_text (header, "This run*"));
}

static void
test_next_program (Fixture *self, gconstpointer data)
{
  GtkWidget *header = ui_fixture_get_child (self->page, "headline");
  guint n_faults = 0;

  ui_fixture_open_draft (self->window, "fixed.py", "class Node:\n  def start(self): self.leader = max(self.ring)\n");
  settle (self);
  ui_fixture_act (self->code, "win.find-bugs");
  wait_for_text (self, "The program fails.*");
  gtk_widget_activate_action (ui_fixture_get_child (self->code, "bugs"), "bugs.show", "u", 0);
  wait_for_text (self, "Node * crashes.");
  g_assert_true (gtk_widget_has_css_class (header, "broken-guarantee"));
  elector_editor_open_new (self->editor, "next.py", counter);
  settle (self);
  elector_scenario_get_faults (elector_simulation_get_scenario (self->simulation), &n_faults);
  g_assert_cmpuint (n_faults, ==, 0);
}

static GtkTextIter
get_cursor (Fixture *self)
{
  GtkTextIter iter;

  gtk_text_buffer_get_iter_at_mark (self->buffer, &iter, gtk_text_buffer_get_insert (self->buffer));
  return iter;
}

static void
test_keys (Fixture *self, gconstpointer data)
{
  static const char *const clauses[][2] = {
    { "if a:\n    b\n    else:", "\nelse:" },
    { "if a:\n    if b:\n        c\n    else:", "\n    else:" },
    { "if a:\n    if b:\n        c\n    else:\n        d\n        else:", "\nelse:" },
    { "if a:\n    for b in c:\n        d\n        elif e:", "\nelif e:" },
    { "try:\n    a\n\n    except KeyError:", "\nexcept KeyError:" },
    { "if a:\n    '''\n    else:", "\n    else:" },
    { "if a:\n    elsewhere:", "\n    elsewhere:" },
  };
  GtkSourceView *view = GTK_SOURCE_VIEW (self->text);
  GtkTextIter start, end;

  open_counter (self);
  type (self, "if 1:\n\n    pass\nx = 1");
  gtk_text_buffer_get_iter_at_line (self->buffer, &start, 11);
  gtk_text_buffer_get_iter_at_line (self->buffer, &end, 14);
  gtk_text_buffer_select_range (self->buffer, &start, &end);
  elector_code_text_handle_key (ELECTOR_CODE_TEXT (view), GDK_KEY_slash, GDK_CONTROL_MASK);
  g_assert_true (has_code (self, "\n# if 1:\n\n#     pass\nx = 1"));
  elector_code_text_handle_key (ELECTOR_CODE_TEXT (view), GDK_KEY_slash, GDK_CONTROL_MASK | GDK_SHIFT_MASK);
  g_assert_true (has_code (self, "\nif 1:\n\n    pass\nx = 1"));
  for (gsize i = 0; i < G_N_ELEMENTS (clauses); i++)
    {
      /* Like GtkSourceView 5.18, this passes an iterator from before the insertion. */
      gtk_text_buffer_get_end_iter (self->buffer, &end);
      gtk_text_buffer_set_text (self->buffer, clauses[i][0], -1);
      g_assert_true (
          gtk_source_indenter_is_trigger (gtk_source_view_get_indenter (view), view, &end, 0, GDK_KEY_colon));
      gtk_text_buffer_get_end_iter (self->buffer, &end);
      gtk_source_indenter_indent (gtk_source_view_get_indenter (view), view, &end);
      g_assert_true (gtk_text_iter_is_end (&end));
      g_assert_cmpstr (strrchr (elector_draft_get_text (elector_editor_get_draft (self->editor)), '\n'), ==,
                       clauses[i][1]);
    }
}

static int
get_cursor_y (Fixture *self)
{
  GtkTextIter cursor = get_cursor (self);
  GdkRectangle visible, place;

  gtk_text_view_get_visible_rect (self->text, &visible);
  gtk_text_view_get_iter_location (self->text, &cursor, &place);
  return place.y - visible.y;
}

static void
test_error_above (Fixture *self, gconstpointer data)
{
  GtkTextIter cursor;
  int y = 0;

  open_counter (self);
  type (self, "x = [\n1,\n2]");
  settle (self);
  y = get_cursor_y (self);
  g_signal_emit_by_name (self->text, "backspace");
  wait_for_text (self, "Line 12: *");
  g_assert_cmpint (get_cursor_y (self), ==, y);
  ui_fixture_act (self->code, "win.find-bugs");
  cursor = get_cursor (self);
  g_assert_cmpint (gtk_text_iter_get_line (&cursor), ==, 11);
  g_assert_true (elector_code_text_has_card (ELECTOR_CODE_TEXT (self->text)));
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self->code, "bugs")));
}

static void
test_lessons (Fixture *self, gconstpointer data)
{
  GtkWidget *bar = ui_fixture_get_child (self->panel, "lesson_bar");
  GtkWidget *pane = ui_fixture_get_child (self->code, "pane");

  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.start-lesson", "s", "which-one");
  g_assert_false (gtk_widget_get_mapped (self->code));

  /* Step 5 explains a line. Step 6 names one too, but asks a question first. */
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.start-lesson", "s", "bully-step-by-step");
  for (guint i = 0; i < 4; i++)
    ui_fixture_act (bar, "lesson.skip");
  g_assert_true (gtk_widget_get_mapped (pane));
  ui_fixture_act (bar, "lesson.skip");
  g_assert_false (gtk_widget_get_mapped (pane));
}

int
main (int argc, char **argv)
{
  /* The tests delete the draft folder, so it must never be the user's. */
  g_autofree char *data = g_dir_make_tmp ("elector-workbench-XXXXXX", NULL);
  int status = 0;

  g_setenv ("XDG_DATA_HOME", data, TRUE);
  ui_fixture_init (&argc, &argv);
  g_assert_cmpstr (g_get_user_data_dir (), ==, data);
  g_test_add ("/workbench/lines", Fixture, NULL, set_up, test_lines, tear_down);
  g_test_add ("/workbench/late-layout", Fixture, NULL, set_up, test_late_layout, tear_down);
  g_test_add ("/workbench/partition-stays", Fixture, NULL, set_up, test_partition_stays, tear_down);
  g_test_add ("/workbench/room", Fixture, NULL, set_up, test_room, tear_down);
  g_test_add ("/workbench/logs-and-diagram", Fixture, NULL, set_up, test_logs_and_diagram, tear_down);
  g_test_add ("/workbench/tabs", Fixture, NULL, set_up, test_tabs, tear_down);
  g_test_add ("/workbench/variables", Fixture, NULL, set_up, test_variables, tear_down);
  g_test_add ("/workbench/table", Fixture, NULL, set_up, test_table, tear_down);
  g_test_add ("/workbench/failing-run", Fixture, NULL, set_up, test_failing_run, tear_down);
  g_test_add ("/workbench/next-program", Fixture, NULL, set_up, test_next_program, tear_down);
  g_test_add ("/workbench/keys", Fixture, NULL, set_up, test_keys, tear_down);
  g_test_add ("/workbench/error-above", Fixture, NULL, set_up, test_error_above, tear_down);
  g_test_add ("/workbench/completion", Fixture, NULL, set_up, test_completion, tear_down);
  g_test_add ("/workbench/completion-list", Fixture, NULL, set_up, test_completion_list, tear_down);
  g_test_add ("/workbench/width", Fixture, NULL, set_up, test_width, tear_down);
  g_test_add ("/workbench/shortcuts", Fixture, NULL, set_up, test_shortcuts, tear_down);
  g_test_add ("/workbench/continue", Fixture, NULL, set_up, test_continue, tear_down);
  g_test_add ("/workbench/warning", Fixture, NULL, set_up, test_warning, tear_down);
  g_test_add ("/workbench/api", Fixture, NULL, set_up, test_api, tear_down);
  g_test_add ("/workbench/close", Fixture, NULL, set_up, test_close, tear_down);
  g_test_add ("/workbench/cards", Fixture, NULL, set_up, test_cards, tear_down);
  g_test_add ("/workbench/explained", Fixture, NULL, set_up, test_explained, tear_down);
  g_test_add ("/workbench/reading", Fixture, NULL, set_up, test_reading, tear_down);
  g_test_add ("/workbench/lessons", Fixture, NULL, set_up, test_lessons, tear_down);
  status = g_test_run ();
  editor_fixture_remove_folder (data);
  return status;
}
