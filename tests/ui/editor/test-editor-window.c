/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Choosing and editing an algorithm in the window. */

#include "checker/verdicts.h"
#include "protocols/registry.h"
#include "session/draft-folder.h"
#include "ui/views/code/elector-algorithm-chooser.h"
#include "ui/views/code/elector-code-buffer.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/code/elector-code-view.h"
#include "ui/views/code/elector-trial-view.h"
#include "ui/pages/showdown/elector-showdown-page.h"
#include "ui/widgets/elector-job-bar.h"
#include "ui/widgets/elector-picture-strip.h"
#include "ui/window/window-editor.h"

#include "../ui-fixture.h"
#include "session/editor-fixture.h"

#include <string.h>

typedef struct
{
  ElectorWindow *window;
  ElectorEditor *editor;
  ElectorSimulation *simulation;
  GtkWidget *code;
  GtkWidget *chooser;
  ElectorCodeText *text;
  GtkTextBuffer *buffer;
  char *folder;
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
  GtkWidget *panel;

  self->window = ui_fixture_open_window ();
  self->editor = elector_window_get_editor (self->window);
  self->simulation = elector_window_get_simulation (self->window);
  panel = ui_fixture_get_child (ui_fixture_get_child (self->window, "simulate"), "panel");
  self->code = ui_fixture_get_child (panel, "code");
  self->chooser = ui_fixture_get_child (panel, "chooser");
  self->text = ui_fixture_get_child (self->code, "view");
  g_signal_connect_swapped (self->text, "notify::buffer", G_CALLBACK (follow_buffer), self);
  follow_buffer (self);
  self->folder = elector_draft_folder_get_default ();
  ui_fixture_wait_mapped (GTK_WIDGET (self->text));
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  if (self->window != NULL)
    ui_fixture_close (GTK_WINDOW (self->window));
  editor_fixture_remove_folder (self->folder);
  g_free (self->folder);
}

static void
settle (Fixture *self)
{
  editor_fixture_settle (self->editor);
  ui_fixture_wait_frame (self->code);
  ui_fixture_iterate ();
}

static const char *
get_label (gpointer widget, const char *id)
{
  return gtk_label_get_label (ui_fixture_get_child (widget, id));
}

static const ElectorProtocol *
get_protocol (Fixture *self)
{
  return elector_scenario_get_config (elector_simulation_get_scenario (self->simulation))->protocol;
}

/* Selects the first occurrence of part, and returns its line. */
static int
select_text (Fixture *self, const char *part)
{
  GtkTextIter start, end;

  gtk_text_buffer_get_start_iter (self->buffer, &start);
  g_assert_true (gtk_text_iter_forward_search (&start, part, 0, &start, &end, NULL));
  gtk_widget_grab_focus (GTK_WIDGET (self->text));
  gtk_text_buffer_select_range (self->buffer, &start, &end);
  return gtk_text_iter_get_line (&start);
}

static int
type_over (Fixture *self, const char *part, const char *other)
{
  int line = select_text (self, part);
  gboolean editable;

  elector_code_text_set_typing (self->text, TRUE);
  editable = gtk_text_view_get_editable (GTK_TEXT_VIEW (self->text));
  gtk_text_buffer_begin_user_action (self->buffer);
  g_assert_true (gtk_text_buffer_delete_selection (self->buffer, TRUE, editable));
  gtk_text_buffer_insert_interactive_at_cursor (self->buffer, other, -1, editable);
  gtk_text_buffer_end_user_action (self->buffer);
  return line;
}

static gboolean
shows (Fixture *self, const char *part)
{
  g_autofree char *text = elector_code_buffer_dup_text (ELECTOR_CODE_BUFFER (self->buffer));

  return strstr (text, part) != NULL;
}

static void
choose (Fixture *self, const char *label)
{
  GtkWidget *item;

  gtk_menu_button_popup (ui_fixture_get_child (self->chooser, "button"));
  item = ui_fixture_find_label (ui_fixture_get_child (self->chooser, "popover"), label);
  g_assert_nonnull (item);
  g_signal_emit_by_name (gtk_widget_get_ancestor (item, GTK_TYPE_ACTIONABLE), "clicked");
  elector_simulation_set_playing (self->simulation, FALSE);
}

static void
test_new_lock (Fixture *self, gconstpointer data)
{
  static const char *const examples[][2] = {
    { "New TTL Lock", "a key with a time to live" },
    { "New Session Lock", "a store with sessions" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (examples); i++)
    {
      g_autofree char *text = NULL;

      choose (self, examples[i][0]);
      settle (self);
      g_object_get (self->buffer, "text", &text, NULL);
      g_assert_nonnull (strstr (text, examples[i][1]));
    }
}

/* The first screen names the algorithm, and shows the listing from line 1 without wrapping 52 characters. */
static void
test_first_screen (Fixture *self, gconstpointer data)
{
  g_autofree char *long_line = g_strnfill (52, '#'), *text = g_strconcat (long_line, "\nclass", NULL);
  GdkRectangle visible, first, last;
  GtkTextIter iter;

  g_assert_true (ui_fixture_is_shown (self->chooser));
  g_assert_cmpstr (get_label (self->chooser, "name"), ==, "Bully");
  gtk_text_view_get_visible_rect (GTK_TEXT_VIEW (self->text), &visible);
  g_assert_cmpint (visible.y, ==, 0);
  type_over (self, "class", text);
  ui_fixture_wait_frame (self->code);
  gtk_text_buffer_get_start_iter (self->buffer, &iter);
  gtk_text_view_get_iter_location (GTK_TEXT_VIEW (self->text), &iter, &first);
  gtk_text_iter_forward_chars (&iter, 51);
  gtk_text_view_get_iter_location (GTK_TEXT_VIEW (self->text), &iter, &last);
  g_assert_cmpint (last.y, ==, first.y);
  choose (self, "Raft");
  g_assert_cmpstr (get_protocol (self)->id, ==, "raft");
  g_assert_cmpstr (get_label (self->chooser, "name"), ==, "Raft");
  g_assert_false (shows (self, long_line));
  choose (self, "My bully");
  g_assert_true (shows (self, long_line));
}

static void
test_keys (Fixture *self, gconstpointer data)
{
  select_text (self, "class");
  g_assert_true (elector_code_text_handle_key (self->text, GDK_KEY_space, 0));
  g_assert_true (elector_simulation_get_playing (self->simulation));
  g_assert_true (elector_code_text_handle_key (self->text, GDK_KEY_Right, 0));
  g_assert_false (elector_simulation_get_playing (self->simulation));
  g_assert_null (elector_window_get_draft_name (self->window));
  type_over (self, "class Node:", "class Node:  # mine");
  settle (self);
  g_assert_false (elector_code_text_handle_key (self->text, GDK_KEY_space, 0));
  g_assert_false (elector_code_text_handle_key (self->text, GDK_KEY_Left, 0));
  g_assert_true (elector_code_text_handle_key (self->text, GDK_KEY_Escape, 0));
  g_assert_true (elector_code_text_handle_key (self->text, GDK_KEY_space, 0));

  /* Undo and Redo are about the text while it has the focus, also after the replay. */
  ui_fixture_act (self->window, "win.undo");
  g_assert_false (shows (self, "# mine"));
  g_assert_cmpstr (get_protocol (self)->id, ==, "my-bully");
  g_assert_true (elector_window_undo_text (self->window, TRUE));
  g_assert_true (shows (self, "# mine"));
}

static void
count_cb (guint *count)
{
  ++*count;
}

static void
test_revert (Fixture *self, gconstpointer data)
{
  g_autofree char *stored = NULL;
  guint n_changes = 0;

  g_signal_connect_swapped (self->window, "source-changed", G_CALLBACK (count_cb), &n_changes);
  type_over (self, WAIT_LINE, "");
  g_assert_cmpuint (n_changes, >, 0);
  g_assert_cmpstr (get_label (self->chooser, "name"), ==, "My bully");
  settle (self);
  gtk_menu_button_popup (ui_fixture_get_child (self->code, "changes"));
  g_assert_nonnull (ui_fixture_find_label (self->code, "    −         self.after(VICTORY_TIMEOUT, self.no_victory)"));
  gtk_menu_button_popdown (ui_fixture_get_child (self->code, "changes"));
  ui_fixture_act (self->window, "win.revert-algorithm");
  g_assert_true (shows (self, WAIT_LINE));
  g_assert_cmpstr (get_protocol (self)->id, ==, "bully");
  ui_fixture_act (self->window, "win.undo-revert");
  g_assert_false (shows (self, WAIT_LINE));
  type_over (self, "class", "last key");
  g_signal_handlers_disconnect_by_data (self->window, &n_changes);
  ui_fixture_close (GTK_WINDOW (g_steal_pointer (&self->window)));
  stored = editor_fixture_read (self->folder, "my-bully.py");
  g_assert_true (g_str_has_prefix (stored, "last key"));
}

static void
test_errors (Fixture *self, gconstpointer data)
{
  GtkWidget *headline = ui_fixture_get_child (ui_fixture_get_child (self->window, "simulate"), "headline");
  int line = type_over (self, "self.set_leader(self.id)", "self.set_leader(self.id");

  settle (self);
  g_assert_cmpint (elector_code_text_get_error_line (self->text), ==, line);
  g_assert_nonnull (strstr (get_label (self->code, "notice"), "“Bully” is still running."));
  line = type_over (self, "self.set_leader(self.id", "higher = []\n        self.set_leader(higher[-1])");
  settle (self);
  g_assert_cmpint (elector_code_text_get_error_line (self->text), ==, line + 1);
  g_assert_nonnull (strstr (elector_code_text_get_error (self->text), "At node 5: higher = []"));
  g_assert_cmpstr (get_label (headline, "answer"), ==, "Node 5 has stopped");
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self->code, "notice")));
}

/* An edit can break a line that is far away. The text stays where it is, and the error can be read all the same. */
static void
test_distant_error (Fixture *self, gconstpointer data)
{
  GtkLabel *status = ui_fixture_get_child (self->code, "status");
  g_autofree char *title = NULL;
  int line;

  /* The first call is more than a screen away, however the text scrolls to the cursor. */
  type_over (self, "def set_leader", "def other");
  settle (self);
  line = elector_code_text_get_error_line (self->text);
  g_assert_cmpint (line, >, 0);
  title = g_strdup_printf ("Error in line %d", line + 1);

  /* The status follows a scroll one frame later. */
  while (!g_str_equal (get_label (self->code, "status_title"), title))
    ui_fixture_wait_frame (self->code);
  g_assert_false (elector_code_text_shows_line (self->text, line));
  g_assert_true (g_str_has_prefix (gtk_label_get_text (status), "self.set_leader does not exist."));
  elector_code_text_handle_key (self->text, GDK_KEY_Escape, 0);
  while (g_str_equal (get_label (self->code, "status_title"), title))
    ui_fixture_wait_frame (self->code);
  g_assert_true (elector_code_text_shows_line (self->text, line));
}

static void
test_no_effect (Fixture *self, gconstpointer data)
{
  type_over (self, WAIT_LINE, "");
  settle (self);
  g_assert_true (g_str_has_prefix (get_label (self->code, "hint"), "No effect"));
  type_over (self, "self.broadcast(\"HEARTBEAT\")", "pass");
  settle (self);
  g_assert_false (g_str_has_prefix (get_label (self->code, "hint"), "No effect"));
}

static void
test_open_file (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (g_get_user_runtime_dir (), "highest.py", NULL);
  const char *source = "class Node:\n    def start(self):\n        self.leader = max(self.ring)\n";
  g_autofree char *other = editor_fixture_replace (source, "max", "min");

  g_assert_true (g_file_set_contents (g_file_peek_path (file), source, -1, NULL));
  elector_window_open (self->window, &file, 1);
  settle (self);
  g_assert_cmpstr (get_label (self->chooser, "name"), ==, "Highest");
  g_assert_cmpuint (elector_state_find_agreed (elector_simulation_get_state (self->simulation)), ==, 5);
  g_assert_true (g_file_set_contents (g_file_peek_path (file), other, -1, NULL));
  while (!shows (self, "min("))
    g_main_context_iteration (NULL, TRUE);
  settle (self);
  g_assert_cmpuint (elector_state_find_agreed (elector_simulation_get_state (self->simulation)), ==, 1);
}

/* Showdown and the Lab offer the user's algorithm, and take each new version. */
static void
test_other_pages (Fixture *self, gconstpointer data)
{
  GtkWidget *page = ui_fixture_get_child (self->window, "showdown_page");
  ElectorShowdown *showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  GtkDropDown *algorithms = ui_fixture_get_child (ui_fixture_get_child (self->window, "lab"), "algorithm");
  guint index;

  ui_fixture_open_draft (self->window, "rival.py", "class Node:\n    def start(self):\n        self.leader = 1\n");
  settle (self);
  elector_window_show_page (self->window, "showdown");
  g_assert_true (gtk_widget_activate_action (page, "showdown.choose-third", "s", "rival"));
  ui_fixture_wait_frame (page);
  elector_window_show_page (self->window, "simulate");
  type_over (self, "= 1", "= 2");
  settle (self);
  elector_window_show_page (self->window, "showdown");
  ui_fixture_wait_frame (page);
  g_assert_cmpuint (
      elector_state_find_agreed (elector_simulation_get_state (elector_showdown_get_contestant (showdown, 2))), ==, 2);
  elector_window_show_page (self->window, "lab");
  index = (guint) elector_registry_get_index (get_protocol (self));
  g_assert_cmpstr (gtk_string_list_get_string (GTK_STRING_LIST (gtk_drop_down_get_model (algorithms)), index), ==,
                   "Rival");
}

static gboolean
has_answer (gpointer trial)
{
  return !elector_job_bar_is_running (ui_fixture_get_child (trial, "job_bar"));
}

static void
test_try_without (Fixture *self, gconstpointer data)
{
  GtkWidget *trial = ui_fixture_get_child (self->code, "trial");
  const ElectorProtocol *mine;
  GtkTextIter iter;
  int line;

  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  type_over (self, "class Node:", "class Node:  # mine");
  settle (self);
  mine = get_protocol (self);
  elector_code_text_handle_key (self->text, GDK_KEY_Escape, 0);
  line = select_text (self, "self.send(sender, \"OK\")");
  ui_fixture_act (self->code, "code.try-without");
  ui_fixture_wait_until (has_answer, trial);
  g_assert_true (g_str_has_prefix (get_label (trial, "title"), "Without line "));
  ui_fixture_act (trial, "trial.show");
  settle (self);
  g_assert_true (get_protocol (self) != mine);
  g_assert_true (g_str_has_prefix (get_label (self->chooser, "name"), "My bully without line "));
  g_assert_cmpstr (get_protocol (self)->name, ==, get_label (self->chooser, "name"));
  g_assert_true (shows (self, "self.send(sender, \"OK\")"));
  gtk_text_buffer_get_iter_at_line (self->buffer, &iter, line);
  g_assert_true (gtk_text_iter_has_tag (
      &iter, gtk_text_tag_table_lookup (gtk_text_buffer_get_tag_table (self->buffer), "struck")));
  g_assert_false (elector_code_text_get_can_edit (self->text));

  ui_fixture_act (trial, "trial.back");
  settle (self);
  g_assert_true (get_protocol (self) == mine);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, ELECTOR_SEC);
  g_assert_cmpstr (elector_window_get_draft_name (self->window), ==, "my-bully.py");
  gtk_text_buffer_get_iter_at_line (self->buffer, &iter, line);
  g_assert_false (gtk_text_iter_has_tag (
      &iter, gtk_text_tag_table_lookup (gtk_text_buffer_get_tag_table (self->buffer), "struck")));
  g_assert_true (gtk_text_buffer_get_can_undo (self->buffer));
}

/* What the user has done on the stage belongs to the run that is tried first. */
static void
test_try_own_run (Fixture *self, gconstpointer data)
{
  GtkWidget *trial = ui_fixture_get_child (self->code, "trial");

  type_over (self, "def recover(self):", "def recover(self):\n        n = 1\n        print(n)");
  settle (self);
  elector_code_text_handle_key (self->text, GDK_KEY_Escape, 0);
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  ui_fixture_do (self->simulation, "crash 2");
  ui_fixture_do (self->simulation, "recover 2");
  select_text (self, "n = 1\n        print");
  ui_fixture_act (self->code, "code.try-without");
  ui_fixture_wait_until (has_answer, trial);
  g_assert_true (g_str_has_prefix (get_label (trial, "note"), "This run was shrunk from the one on the stage."));
}

static gboolean
shows_change (gpointer data)
{
  Fixture *self = data;
  g_autofree char *text = NULL;
  GtkTextIter start, end;

  gtk_text_buffer_get_start_iter (self->buffer, &start);
  g_assert_true (gtk_text_iter_forward_search (&start, "return  # mine", 0, &start, &end, NULL));
  text = g_strdup_printf ("Your change at line %d", gtk_text_iter_get_line (&start) + 1);
  g_assert_cmpstr (get_label (self->code, "name"), ==, text);
  return elector_code_text_shows_line (self->text, gtk_text_iter_get_line (&start));
}

static GtkWidget *
find_bugs (Fixture *self)
{
  settle (self);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (self->code, "find_bugs")));
  ui_fixture_act (self->code, "win.find-bugs");
  return ui_fixture_get_child (self->code, "bugs");
}

static gboolean
says (GtkWidget *widget, const char *part)
{
  gboolean found = GTK_IS_LABEL (widget) && strstr (gtk_label_get_text (GTK_LABEL (widget)), part) != NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    found |= says (child, part);
  return found && gtk_widget_get_visible (widget);
}

static gboolean
has_searched_again (gpointer card)
{
  return !gtk_widget_get_visible (ui_fixture_get_child (card, "failure")) && has_answer (card)
         && !says (card, "Old result");
}

/* Each choice is one edit, and starts a search. */
static void
test_tolerates (Fixture *self, gconstpointer data)
{
  GtkWidget *card = NULL;

  ui_fixture_open_draft (self->window, "fixed.py",
                         "class Node:\n    def start(self):\n        self.leader = min(self.ring)\n");
  card = find_bugs (self);
  ui_fixture_wait_until (has_answer, card);
  g_assert_true (says (card, "Not Declared") && says (card, "The program fails. After a crash of the leader"));
  gtk_widget_activate_action (card, "tolerance.declare", "s", "nothing");
  ui_fixture_wait_until (has_answer, card);
  g_assert_true (shows (self, "TOLERATES = \"nothing\"\n\nclass Node:"));
  g_assert_true (says (card, "Nothing found without faults. After a crash") && says (card, "not claimed"));
  gtk_widget_activate_action (card, "tolerance.declare", "s", "crashes");
  ui_fixture_wait_until (has_answer, card);
  g_assert_true (says (card, "Any Survivor Leads") && says (card, "The program fails."));
  ui_fixture_act (self->code, "win.undo");
  g_assert_true (shows (self, "TOLERATES = \"nothing\""));
  settle (self);
  g_assert_true (says (card, "No Faults") && says (card, "Old result"));

  /* A misspelled value is refused, and the choice repairs it. */
  type_over (self, "TOLERATES = \"nothing\"", "TOLERATES = \"nothin\"");
  card = find_bugs (self);
  ui_fixture_wait_until (has_answer, card);
  g_assert_true (says (card, "TOLERATES must be") && !says (card, "nothing found"));
  gtk_widget_activate_action (card, "tolerance.declare", "s", "nothing");
  ui_fixture_wait_until (has_answer, card);
  g_assert_true (says (card, "Nothing found without faults.") && !says (card, "TOLERATES must be"));
  type_over (self, "TOLERATES = \"nothing\"", "BASED_ON = \"bully\"");
  g_assert_false (says (card, "Tolerates"));
}

static gboolean
is_searching (gpointer card)
{
  return !has_answer (card);
}

/* The edit makes the kept run pass, and the program hang with five nodes, so the new search ends only by typing. */
static void
test_typing_cancels (Fixture *self, gconstpointer data)
{
  GtkWidget *card = NULL;

  ui_fixture_open_draft (self->window, "late.py",
                         "TOLERATES = \"crashes\"\nclass Node:\n    def start(self):\n        self.leader = None\n");
  card = find_bugs (self);
  ui_fixture_wait_until (has_answer, card);
  gtk_widget_activate_action (card, "bugs.show", "u", 0);
  settle (self);
  elector_code_view_start_typing (ELECTOR_CODE_VIEW (self->code));
  type_over (self, "None", "min(self.ring) if len(self.ring) < 5 else sum(range(10**15))");
  ui_fixture_wait_until (is_searching, card);
  g_assert_true (says (card, "Searching again") && gtk_widget_is_focus (GTK_WIDGET (self->text)));
  g_test_timer_start ();
  type_over (self, "min(self.ring) if", "None if");
  g_test_message ("the edit took %.1f ms", 1000 * g_test_timer_elapsed ());
  g_assert_true (has_answer (card) && !says (card, "searching…"));
  gtk_widget_activate_action (card, "win.choose-algorithm", "s", "raft");
  settle (self);
}

/* The run opens at the step that breaks the rule, and the Lab learns of the case. The fix starts a new search, which
 * ends with the row that had failed. */
static void
test_find_bugs (Fixture *self, gconstpointer data)
{
  g_autofree char *source =
      elector_script_read_source (g_test_get_filename (G_TEST_DIST, "search/programs/vote_half.py", NULL), NULL);
  ElectorSearch question = { .properties = ELECTOR_PROPERTY_BIT (TERM_LEADER) };
  GtkWidget *card = NULL;

  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self->code, "find_bugs")));
  ui_fixture_open_draft (self->window, "half.py", source);
  card = find_bugs (self);
  question.config.protocol = get_protocol (self);
  g_assert_cmpuint (elector_verdicts_find_case (&question), ==, 0);
  ui_fixture_wait_until (has_answer, card);
  g_assert_cmpuint (elector_verdicts_find_case (&question), ==, 4);
  g_assert_true (says (card, "only 2 of 4") && says (card, "not tried") && !says (card, "original"));

  gtk_widget_activate_action (card, "bugs.show", "u", 0);
  settle (self);
  g_assert_true (get_protocol (self) == question.config.protocol);
  g_assert_cmpuint (elector_simulation_get_state (self->simulation)->config->n_nodes, ==, 4);
  g_assert_cmpuint (elector_simulation_get_state (self->simulation)->n_leaders, ==, 1);
  g_assert_cmpint (elector_code_buffer_get_selected (ELECTOR_CODE_BUFFER (self->buffer)), ==,
                   select_text (self, "self.leader = self.id"));

  type_over (self, ">= len", "> len");
  settle (self);
  ui_fixture_wait_until (has_searched_again, card);
  g_assert_true (says (card, "Nothing found yet") && says (card, "Keep Searching") && says (card, "not tried"));
  question.config.protocol = get_protocol (self);
  g_assert_cmpuint (elector_verdicts_find_case (&question), ==, 0);
  gtk_widget_activate_action (card, "win.choose-algorithm", "s", "raft");
  settle (self);
  g_assert_false (gtk_widget_get_visible (card));
}

/* "Show It" shows all steps as pictures, and the code at the change. A picture opens its step on the stage. */
static void
test_show_changes (Fixture *self, gconstpointer data)
{
  GtkWidget *trial = ui_fixture_get_child (self->code, "trial");
  GtkWidget *stage = ui_fixture_get_child (ui_fixture_get_child (self->window, "simulate"), "stage");
  ElectorPictureStrip *strip = ui_fixture_get_child (trial, "strip");
  g_autoptr (ElectorMutation) mutation = NULL;
  g_autoptr (ElectorLineTrial) result = NULL;
  g_autofree char *original = elector_editor_dup_text (self->editor);
  ElectorTime end = 0;

  type_over (self, "class Node:", "class Node:\n    # A comment is not the cause.");
  type_over (self, "def no_leader(self):", "def no_leader(self):\n        return  # mine");
  settle (self);
  mutation = elector_trial_view_plan_changes (ELECTOR_TRIAL_VIEW (trial), original);
  result = elector_mutation_try (mutation, NULL, NULL, NULL, NULL);
  elector_trial_view_show_changes (ELECTOR_TRIAL_VIEW (trial), result, original);
  settle (self);
  ui_fixture_wait_until (shows_change, self);
  g_assert_nonnull (elector_picture_strip_get_picture (strip, 1));
  g_assert_true (gtk_widget_get_mapped (elector_picture_strip_get_picture (strip, 0)));
  g_assert_false (gtk_widget_get_mapped (stage));

  end = elector_simulation_get_time (self->simulation);
  g_signal_emit_by_name (elector_picture_strip_get_picture (strip, 0), "clicked");
  g_assert_true (gtk_widget_get_mapped (stage));
  g_assert_cmpint (elector_simulation_get_time (self->simulation), <, end);

  gtk_toggle_button_set_active (ui_fixture_get_child (trial, "overview"), TRUE);
  g_assert_false (gtk_widget_get_mapped (stage));
  ui_fixture_act (trial, "trial.back");
  settle (self);
  g_assert_true (gtk_widget_get_mapped (stage));
  g_assert_null (elector_picture_strip_get_picture (strip, 0));
}

/* Makes the program hang in a handler that the run on the stage does not call, and searches it. */
static GtkWidget *
search_hanging_program (Fixture *self)
{
  type_over (self, "def recover(self):", "def recover(self):\n        sum(range(10**15))");
  return find_bugs (self);
}

/* The search has its own process, so the stage plays on, and its program does not fail. */
static void
test_search_hang (Fixture *self, gconstpointer data)
{
  GtkWidget *card = search_hanging_program (self);
  const ElectorProtocol *mine = get_protocol (self);

  for (guint i = 1; !has_answer (card); i++)
    {
      elector_simulation_seek_time (self->simulation, i * 10 * ELECTOR_MSEC);
      ui_fixture_wait_frame (self->code);
    }
  g_assert_null (elector_script_dup_failure (mine->script));
  g_assert_true (says (card, "did not reply") && says (card, "Compared with the original"));
  g_assert_true (get_protocol (self) == mine);
}

static void
test_search_stop (Fixture *self, gconstpointer data)
{
  GtkWidget *trial = ui_fixture_get_child (self->code, "trial");

  select_text (self, "if self.settled:");
  ui_fixture_act (self->code, "code.try-without");
  ui_fixture_act (ui_fixture_get_child (trial, "job_bar"), "job.stop");
  ui_fixture_wait_until (has_answer, trial);
  g_assert_true (g_str_has_suffix (get_label (trial, "title"), "the outcome is undecided"));
}

/* A search outlasts an edit. Stop ends it, and so does closing the window, which tear_down() does during the second. */
static void
test_search_abandon (Fixture *self, gconstpointer data)
{
  GtkWidget *card = search_hanging_program (self);

  type_over (self, "class Node:", "class Node:  # mine");
  g_assert_false (has_answer (card));
  ui_fixture_act (ui_fixture_get_child (card, "job_bar"), "job.stop");
  ui_fixture_wait_until (has_answer, card);
  g_assert_true (says (card, "Old result") && says (card, "not tried") && shows (self, "# mine"));
  search_hanging_program (self);
}

int
main (int argc, char **argv)
{
  /* The tests delete the draft folder, so it must never be the user's. */
  g_autofree char *data = g_dir_make_tmp ("elector-editor-XXXXXX", NULL);
  int status;

  g_setenv ("XDG_DATA_HOME", data, TRUE);
  ui_fixture_init (&argc, &argv);
  g_assert_cmpstr (g_get_user_data_dir (), ==, data);
  g_test_add ("/editor-window/find-bugs", Fixture, NULL, set_up, test_find_bugs, tear_down);
  g_test_add ("/editor-window/tolerates", Fixture, NULL, set_up, test_tolerates, tear_down);
  g_test_add ("/editor-window/typing-cancels", Fixture, NULL, set_up, test_typing_cancels, tear_down);
  g_test_add ("/editor-window/first-screen", Fixture, NULL, set_up, test_first_screen, tear_down);
  g_test_add ("/editor-window/new-lock", Fixture, NULL, set_up, test_new_lock, tear_down);
  g_test_add ("/editor-window/keys", Fixture, NULL, set_up, test_keys, tear_down);
  g_test_add ("/editor-window/revert", Fixture, NULL, set_up, test_revert, tear_down);
  g_test_add ("/editor-window/errors", Fixture, NULL, set_up, test_errors, tear_down);
  g_test_add ("/editor-window/distant-error", Fixture, NULL, set_up, test_distant_error, tear_down);
  g_test_add ("/editor-window/no-effect", Fixture, NULL, set_up, test_no_effect, tear_down);
  g_test_add ("/editor-window/open-file", Fixture, NULL, set_up, test_open_file, tear_down);
  g_test_add ("/editor-window/other-pages", Fixture, NULL, set_up, test_other_pages, tear_down);
  g_test_add ("/editor-window/search-abandon", Fixture, NULL, set_up, test_search_abandon, tear_down);
  g_test_add ("/editor-window/search-hang", Fixture, NULL, set_up, test_search_hang, tear_down);
  g_test_add ("/editor-window/search-stop", Fixture, NULL, set_up, test_search_stop, tear_down);
  g_test_add ("/editor-window/show-changes", Fixture, NULL, set_up, test_show_changes, tear_down);
  g_test_add ("/editor-window/try-own-run", Fixture, NULL, set_up, test_try_own_run, tear_down);
  g_test_add ("/editor-window/try-without", Fixture, NULL, set_up, test_try_without, tear_down);
  status = g_test_run ();
  editor_fixture_remove_folder (data);
  return status;
}
