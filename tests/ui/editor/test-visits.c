/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Change, open and visit, as the user sees them. */

#include "core/parameter.h"
#include "run/run-file.h"
#include "run/scenario-preset.h"
#include "session/draft-folder.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/setup/elector-effect-view.h"
#include "ui/views/setup/elector-setup-panel.h"
#include "ui/widgets/elector-job-bar.h"
#include "ui/widgets/helpers.h"
#include "ui/window/window-assignment.h"
#include "ui/window/window-editor.h"
#include "ui/window/window-files.h"

#include "../ui-fixture.h"
#include "session/editor-fixture.h"

#define TALK "[elector]\nversion=2\n[run]\nalgorithm=bully\n[branch 1]\ncursor=9s\n1=2s crash 5\n2=5s recover 5\n"

static ElectorWindow *window;
static ElectorSimulation *simulation;
static ElectorEditor *editor;
static const ElectorState *state;
static gpointer code;
static char *folder;

/* --- Helpers --- */

static void
open_window (void)
{
  window = ui_fixture_open_window ();
  simulation = elector_window_get_simulation (window);
  editor = elector_window_get_editor (window);
  state = elector_simulation_get_state (simulation);
  code = ui_fixture_get_child (ui_fixture_get_child (elector_window_get_page (window), "panel"), "code");
}

static void
set_up (gpointer unused, gconstpointer data)
{
  folder = g_dir_make_tmp ("elector-visits-XXXXXX", NULL);
  open_window ();
}

static void
tear_down (gpointer unused, gconstpointer data)
{
  g_autofree char *drafts = elector_draft_folder_get_default ();

  ui_fixture_close (GTK_WINDOW (window));
  editor_fixture_remove_folder (drafts);
  editor_fixture_remove_folder (folder);
  g_free (folder);
}

static void
settle (void)
{
  gpointer setup = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETUP_PANEL);

  while (elector_editor_is_busy (editor) || (setup != NULL && elector_setup_panel_is_replaying (setup)))
    g_main_context_iteration (NULL, TRUE);
}

/* argument may be NULL. */
static void
act (const char *action, const char *argument)
{
  g_assert_true (gtk_widget_activate_action (code, action, argument != NULL ? "s" : NULL, argument));
  settle ();
}

static gpointer
open_setup (void)
{
  GtkWidget *setup = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETUP_PANEL);

  if (setup == NULL || !gtk_widget_get_visible (setup))
    act ("simulate.setup", NULL);
  setup = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETUP_PANEL);
  ui_fixture_wait_mapped (setup);
  return setup;
}

static void
begin_change (const char *title, const char *value)
{
  gpointer field = ui_fixture_find_in_row (open_setup (), title, GTK_TYPE_ENTRY);

  gtk_editable_set_text (field, value);
  g_signal_emit_by_name (field, "activate");
}

static void
tune (void)
{
  begin_change ("Heartbeat", "123ms");
  settle ();
}

static gboolean
is_tuned (void)
{
  return elector_config_find_parameter (state->config, "heartbeat").low == 123 * ELECTOR_MSEC;
}

static void
resize (guint n_nodes)
{
  gtk_spin_button_set_value (ui_fixture_get_child (open_setup (), "nodes"), n_nodes);
  settle ();
}

static void
click_failover (void)
{
  gpointer setup = open_setup ();

  elector_view_update (setup);
  while (elector_effect_view_is_busy (ui_fixture_get_child (setup, "effect")))
    g_main_context_iteration (NULL, TRUE);
  g_signal_emit_by_name (gtk_widget_get_ancestor (ui_fixture_find_label (setup, "failover"), GTK_TYPE_BUTTON),
                         "clicked");
}

static void
watch_lab_run (void)
{
  g_autoptr (ElectorSimulation) source = ui_fixture_simulate ("[run]\nalgorithm=raft\nnodes=3\n", 0);

  g_signal_emit_by_name (elector_window_show_page (window, "lab"), "show-run", elector_simulation_get_scenario (source),
                         (gint64) ELECTOR_SEC, FALSE);
}

static void
do_at (int seconds, const char *fault)
{
  elector_simulation_seek_time (simulation, seconds * ELECTOR_SEC);
  ui_fixture_do (simulation, fault);
}

static gboolean
run_has (const char *part)
{
  g_autofree char *text = elector_run_file_format (elector_simulation_get_branches (simulation));

  return strstr (text, part) != NULL;
}

static gboolean
is_down (guint node)
{
  return !elector_status_is_up (&state->nodes[node - 1].status);
}

static const char *
get_title (void)
{
  return gtk_label_get_text (ui_fixture_get_child (window, "file_label"));
}

static gboolean
has_back (void)
{
  return gtk_widget_get_visible (ui_fixture_get_child (window, "back"));
}

static GtkTextBuffer *
get_buffer (void)
{
  return gtk_text_view_get_buffer (ui_fixture_get_child (code, "view"));
}

/* Puts the cursor behind part, if the code has it. */
static gboolean
find_code (const char *part)
{
  GtkTextIter iter;

  gtk_text_buffer_get_start_iter (get_buffer (), &iter);
  if (!gtk_text_iter_forward_search (&iter, part, 0, NULL, &iter, NULL))
    return FALSE;
  gtk_text_buffer_place_cursor (get_buffer (), &iter);
  return TRUE;
}

static void
type (const char *text)
{
  act ("win.focus-code", NULL);
  g_assert_true (find_code ("class Node:"));
  gtk_text_buffer_insert_interactive_at_cursor (get_buffer (), text, -1, TRUE);
  settle ();
}

static void
start_talk (void)
{
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "talk.elector", NULL);

  g_assert_true (g_file_set_contents (g_file_peek_path (file), TALK, -1, NULL));
  elector_window_open (window, &file, 1);
  ui_fixture_do (simulation, "crash 1");
  type ("  # mine");
}

static ElectorLessonPlayer *
get_player (void)
{
  return elector_lesson_bar_get_player (ELECTOR_LESSON_BAR (elector_window_get_files (window)->lesson_bar));
}

static gboolean
has_assignment (void)
{
  return elector_coursework_get_assignment (elector_window_get_coursework (window)) != NULL;
}

static gboolean
has_result (gpointer card)
{
  return !elector_job_bar_is_running (ui_fixture_get_child (card, "job_bar"));
}

static void
restart (void)
{
  gtk_window_close (GTK_WINDOW (window));
  open_window ();
}

/* --- Visits --- */

static void
test_autosave (gpointer unused, gconstpointer data)
{
  do_at (2, "crash 1");
  click_failover ();
  restart ();
  act ("win.restore-lost", NULL);
  g_assert_true (is_down (1));
  g_assert_cmpint (state->time, ==, 2 * ELECTOR_SEC);
}

static void
test_example_slider (gpointer unused, gconstpointer data)
{
  do_at (2, "crash 1");
  click_failover ();
  ui_fixture_do (simulation, "crash 2");
  ui_fixture_do (simulation, "crash 3");
  tune ();
  g_assert_true (is_tuned () && is_down (1) && !is_down (2) && !has_back ());
  act ("win.undo-run", NULL);
  g_assert_true (is_down (2) && is_down (3) && has_back ());
  begin_change ("Message loss", "5%");
  g_assert_true (is_down (1) && !is_tuned () && run_has ("loss 5%"));
  act ("win.undo-run", NULL);
  g_assert_true (is_down (2));
}

static void
test_back (gpointer unused, gconstpointer data)
{
  do_at (2, "crash 1");
  watch_lab_run ();
  click_failover ();
  tune ();
  g_assert_true (has_back () && is_tuned ());
  act ("win.back", NULL);
  g_assert_true (elector_window_get_page (window) == ui_fixture_get_child (window, "lab"));
  g_assert_true (is_down (1) && !is_tuned () && state->time == 2 * ELECTOR_SEC);
  act ("win.undo-run", NULL);
  g_assert_true (has_back () && is_tuned () && state->config->n_nodes == 3);
}

static void
test_typing_history (gpointer unused, gconstpointer data)
{
  gpointer trial = ui_fixture_get_child (code, "trial");

  start_talk ();
  elector_code_text_handle_key (ui_fixture_get_child (code, "view"), GDK_KEY_Escape, 0);
  g_assert_true (find_code ("self.send(sender, \"OK\")"));
  act ("code.try-without", NULL);
  ui_fixture_wait_until (has_result, trial);
  ui_fixture_act (trial, "trial.show");
  ui_fixture_act (trial, "trial.back");
  act ("win.focus-code", NULL);
  act ("win.undo", NULL);
  g_assert_true (!find_code ("# mine") && is_down (1));
  gtk_text_buffer_redo (get_buffer ());
  g_assert_true (find_code ("# mine"));
  g_assert_false (gtk_widget_get_visible (trial));
  act ("win.undo-run", NULL);
  g_assert_true (gtk_widget_get_visible (trial) && g_str_has_prefix (get_title (), "Run without line "));
  resize (2);
  elector_view_update (trial);
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (trial, "sentence")));
  act ("win.start-lesson", "raft-election");
  act ("win.back", NULL);
  act ("win.focus-code", NULL);
  act ("win.undo", NULL);
  g_assert_true (!find_code ("# mine") && is_down (1));
}

static gboolean
has_tested_again (gpointer bugs)
{
  GtkLabel *title = ui_fixture_get_child (ui_fixture_get_child (bugs, "failure"), "title");

  return g_str_equal (gtk_label_get_text (title), "This run still fails after your edit");
}

static void
test_edit_in_failure (gpointer unused, gconstpointer data)
{
  gpointer bugs = ui_fixture_get_child (code, "bugs");

  elector_editor_open_new (editor, "all.py", "class Node:\n    def start(self):\n        self.leader = self.id\n");
  settle ();
  do_at (2, "crash 1");
  act ("win.find-bugs", NULL);
  ui_fixture_wait_until (has_result, bugs);
  gtk_widget_activate_action (bugs, "bugs.show", "u", 0);
  type ("  # later");
  g_assert_cmpstr (get_title (), ==, "Run from Find Bugs");
  g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (bugs, "failure")));
  act ("win.back", NULL);
  g_assert_true (is_down (1) && run_has ("# later"));
  g_assert_true (gtk_widget_get_visible (bugs) && !gtk_widget_get_visible (ui_fixture_get_child (bugs, "failure")));
  act ("win.undo-run", NULL);
  act ("win.undo-run", NULL); /* to a run of the older version, which is replayed */
  g_assert_true (is_down (1) && run_has ("# later"));
  act ("win.redo-run", NULL);
  g_assert_true (has_back ());
  act ("win.back", NULL);
  ui_fixture_wait_until (has_tested_again, bugs);
  gtk_widget_activate_action (bugs, "bugs.show", "u", 0);
  g_assert_cmpstr (get_title (), ==, "Run from Find Bugs");
}

static void
test_revert_in_failure (gpointer unused, gconstpointer data)
{
  start_talk ();
  elector_window_visit (window, elector_visit_new (ELECTOR_VISIT_FAILURE, NULL),
                        elector_run_new (elector_simulation_get_scenario (simulation)));
  act ("win.revert-algorithm", NULL);
  act ("win.back", NULL);
  g_assert_true (is_down (1) && !run_has ("# mine") && !find_code ("# mine"));
}

static void
test_lesson_setup (gpointer unused, gconstpointer data)
{
  ElectorLessonState before = ELECTOR_LESSON_OFF;

  gtk_widget_activate_action (code, "win.show-lesson-step", "(su)", "raft-election", 2);
  before = get_player ()->state;
  tune ();
  g_assert_cmpint (get_player ()->state, ==, ELECTOR_LESSON_WANDERING);
  act ("win.undo-run", NULL);
  g_assert_true (get_player ()->state == before && !is_tuned ());
  act ("win.undo-run", NULL);
  g_assert_true (get_player ()->lesson == NULL && !has_back ());
  act ("win.redo-run", NULL);
  act ("win.redo-run", NULL);
  g_assert_true (get_player ()->step == 2 && is_tuned ());
  type ("  # mine");
  elector_lesson_player_come_back (get_player ());
  settle ();
  g_assert_true (get_player ()->state == before && !is_tuned () && !find_code ("# mine"));
}

static void
test_challenge_setup (gpointer unused, gconstpointer data)
{
  act ("win.start-lesson", "two-leaders");
  resize (2);
  g_assert_cmpint (get_player ()->state, ==, ELECTOR_LESSON_MISSED);
  elector_lesson_player_again (get_player ());
  g_assert_cmpint (get_player ()->state, ==, ELECTOR_LESSON_RUNNING);
}

static void
test_late_job (gpointer unused, gconstpointer data)
{
  begin_change ("Heartbeat", "123ms");
  elector_window_show_scenario (window, elector_simulation_get_scenario (simulation), 0, FALSE);
  settle ();
  g_assert_false (is_tuned ());
}

/* The replay of an edit arrives while that of a setting is still running. */
static void
test_overtaken (gpointer unused, gconstpointer data)
{
  const ElectorProtocol *version = NULL;
  g_autoptr (ElectorRerun) inputs = NULL;
  g_autoptr (ElectorBranches) branches = NULL;

  type ("  # one");
  version = state->config->protocol;
  type ("  # two");
  begin_change ("Heartbeat", "123ms");
  inputs = elector_simulation_copy_inputs (simulation);
  branches = elector_rerun_make_branches (inputs, version, 0);
  elector_simulation_change (simulation, branches);
  settle ();
  g_assert_true (is_tuned () && run_has ("# two"));
}

/* --- Opening --- */

static void
test_assignment_draft (gpointer unused, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "other.py", NULL);

  act ("win.start-assignment", "chang-roberts");
  type ("  # solution");
  act ("win.new", NULL);
  type ("  # other");
  g_assert_true (elector_editor_save (editor, file, NULL));
  act ("win.save-algorithm", NULL);
  act ("win.start-assignment", "chang-roberts");
  g_assert_true (find_code ("# solution"));
  act ("win.undo-run", NULL);
  g_assert_true (find_code ("# other") && !has_assignment ());
  act ("win.undo-run", NULL);
  act ("win.undo-run", NULL);
  g_assert_true (find_code ("# solution") && has_assignment ());
  act ("win.remove-draft", "chang-roberts-assignment.py");
  act ("win.undo-run", NULL);
  g_assert_true (find_code ("# solution") && has_assignment ());
}

static void
test_assignment_nodes (gpointer unused, gconstpointer data)
{
  watch_lab_run ();
  act ("win.start-assignment", "bully");
  g_assert_cmpuint (state->config->n_nodes, ==, 5);
  resize (4);
  act ("win.start-assignment", "ring");
  g_assert_cmpuint (state->config->n_nodes, ==, 5);
}

/* The task moves the inspector aside, and so uncovers the code before all views know of the new run. */
static void
test_uncovered_view (gpointer unused, gconstpointer data)
{
  act ("win.start-assignment", "chang-roberts");
  act ("win.choose-algorithm", "ring");
  g_settings_set_boolean (elector_settings_get (), "show-inspector", TRUE);
  do_at (2, "crash 1");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_false (gtk_widget_get_mapped (code));
  act ("win.start-assignment", "chang-roberts");
  g_assert_true (gtk_widget_get_mapped (code));
  g_settings_reset (elector_settings_get (), "show-inspector");
}

static void
test_other_algorithm (gpointer unused, gconstpointer data)
{
  act ("win.show-scenario", "cascade");
  act ("win.choose-algorithm", "raft");
  g_assert_false (run_has ("crash"));
  act ("win.repeat-actions", NULL);
  g_assert_cmpuint (elector_scenario_count_own_faults (elector_simulation_get_scenario (simulation)), ==, 4);
  g_assert_cmpstr (get_title (), ==, "Cascading crashes (changed)");
  resize (9);
  begin_change ("Message loss", "5%");
  act ("win.choose-algorithm", "ring");
  act ("win.new-algorithm", NULL);
  g_assert_true (state->config->n_nodes == 9 && state->network.config.loss == 50000);
  watch_lab_run ();
  act ("win.choose-algorithm", "ring");
  g_assert_true (state->config->n_nodes == 9 && state->network.config.loss == 50000);
}

/* Another algorithm inherits from the user's run, and not from what Elector shows meanwhile. */
static void
test_algorithm_in_visit (gpointer unused, gconstpointer data)
{
  ElectorRange delay = state->network.config.delay;

  resize (7);
  do_at (2, "crash 1");
  click_failover ();
  act ("win.choose-algorithm", "raft");
  g_assert_cmpuint (state->config->n_nodes, ==, 7);
  act ("win.repeat-actions", NULL);
  g_assert_true (run_has ("crash 1") && !run_has ("[faults]"));
  act ("win.new", NULL);
  act ("win.start-lesson", "what-breaks-bully");
  g_assert_cmpint (state->network.config.delay.high, !=, delay.high);
  act ("win.choose-algorithm", "bully");
  g_assert_cmpint (state->network.config.delay.high, ==, delay.high);
}

static void
test_open_recent (gpointer unused, gconstpointer data)
{
  GMenuModel *menu = NULL;
  g_autoptr (GMenuModel) section = NULL;
  g_autoptr (GVariant) target = NULL;

  start_talk ();
  act ("win.new", NULL);
  restart ();
  g_assert_null (elector_window_get_files (window)->lost);
  menu = G_MENU_MODEL (elector_window_get_files (window)->recent);
  section = g_menu_model_get_item_link (menu, g_menu_model_get_n_items (menu) - 1, G_MENU_LINK_SECTION);
  target = g_menu_model_get_item_attribute_value (section, 0, G_MENU_ATTRIBUTE_TARGET, NULL);
  gtk_widget_activate_action_variant (code, "win.open-unsaved", target);
  g_assert_true (is_down (1) && run_has ("recover 5") && run_has ("# mine"));
  g_assert_cmpstr (elector_window_get_draft_name (window), ==, "my-bully.py");
  settle ();
}

/* The autosave has the code from before the visit, and the draft has the edit. */
static void
test_restore_draft (gpointer unused, gconstpointer data)
{
  g_autofree char *suggested = NULL;

  start_talk ();
  elector_window_visit (window, elector_visit_new (ELECTOR_VISIT_FAILURE, NULL),
                        elector_run_new (elector_simulation_get_scenario (simulation)));
  type ("  # fixed");
  restart ();
  act ("win.restore-lost", NULL);
  g_assert_cmpstr (get_title (), ==, "• talk.elector");
  g_assert_cmpstr (elector_window_get_draft_name (window), ==, "my-bully.py");
  suggested = elector_document_suggest_name (elector_window_get_files (window)->document);
  g_assert_cmpstr (suggested, ==, "talk.elector");
  g_assert_true (is_down (1) && find_code ("# fixed") && run_has ("# fixed"));
  act ("win.undo-run", NULL);
  g_assert_true (is_down (1) && run_has ("# mine") && !run_has ("# fixed"));
}

static void
test_saved_settings (gpointer unused, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "seven.elector", NULL);
  ElectorDocument *document = elector_window_get_files (window)->document;

  resize (7);
  g_assert_true (elector_document_save (document, file, NULL));
  act ("win.new", NULL);
  elector_window_open (window, &file, 1);
  g_assert_true (elector_document_get_file (document) != NULL && !elector_document_get_modified (document));
  act ("win.choose-algorithm", "raft");
  g_assert_cmpuint (state->config->n_nodes, ==, 7);
}

/* --- Changes --- */

static void
test_name (gpointer unused, gconstpointer data)
{
  start_talk ();
  g_assert_cmpstr (get_title (), ==, "• talk.elector");
  tune ();
  act ("win.new", NULL);
  act ("win.undo-run", NULL);
  act ("win.save-run", NULL);
  g_assert_cmpstr (get_title (), ==, "talk.elector");
  act ("win.undo-run", NULL);
  g_assert_cmpstr (get_title (), ==, "• talk.elector");
}

static void
test_own_texts (gpointer unused, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "own.elector", NULL);

  g_assert_true (g_file_set_contents (
      g_file_peek_path (file),
      "[elector]\nversion=1\ntitle=Mine\ndescription=Notes\n[faults]\n1=1s partition 1,2,3|4,5\n", -1, NULL));
  elector_window_open (window, &file, 1);
  resize (6);
  g_assert_true (run_has ("title=Mine\n") && run_has ("description=Notes\n") && run_has ("partition 1,2,3,6|4,5\n"));
  resize (4);
  g_assert_true (run_has ("partition 1,2,3|4\n"));
}

static void
test_branches (gpointer unused, gconstpointer data)
{
  do_at (2, "crash 1");
  do_at (6, "crash 4");
  do_at (4, "crash 3");
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  tune ();
  g_assert_true (run_has ("crash 1") && run_has ("crash 4") && run_has ("crash 3"));
  g_assert_false (is_down (1));
  resize (2);
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "2 actions no longer fit, and were left out"));
}

static void
test_planned_faults (gpointer unused, gconstpointer data)
{
  act ("win.show-scenario", "cascade");
  resize (4);
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "1 fault no longer fits, and was left out"));
}

static void
test_syntax_error (gpointer unused, gconstpointer data)
{
  type (" broken(");
  tune ();
  g_assert_true (is_tuned () && find_code ("broken("));
  watch_lab_run ();
  act ("win.back", NULL);
  g_assert_true (find_code ("broken("));
}

int
main (int argc, char **argv)
{
  static const struct
  {
    const char *path;
    GTestFixtureFunc test;
  } tests[] = {
    { "/visit/autosave", test_autosave },
    { "/visit/example-slider", test_example_slider },
    { "/visit/back", test_back },
    { "/visit/typing-history", test_typing_history },
    { "/visit/edit-in-failure", test_edit_in_failure },
    { "/visit/revert-in-failure", test_revert_in_failure },
    { "/visit/lesson-setup", test_lesson_setup },
    { "/visit/challenge-setup", test_challenge_setup },
    { "/visit/late-job", test_late_job },
    { "/open/assignment-draft", test_assignment_draft },
    { "/open/assignment-nodes", test_assignment_nodes },
    { "/open/uncovered-view", test_uncovered_view },
    { "/open/other-algorithm", test_other_algorithm },
    { "/open/algorithm-in-visit", test_algorithm_in_visit },
    { "/open/recent", test_open_recent },
    { "/open/restore-draft", test_restore_draft },
    { "/open/saved-settings", test_saved_settings },
    { "/change/overtaken", test_overtaken },
    { "/change/name", test_name },
    { "/change/own-scenario", test_own_texts },
    { "/change/branches", test_branches },
    { "/change/planned-faults", test_planned_faults },
    { "/change/syntax-error", test_syntax_error },
  };

  ui_fixture_init (&argc, &argv);
  for (gsize i = 0; i < G_N_ELEMENTS (tests); i++)
    g_test_add_vtable (tests[i].path, 0, NULL, set_up, tests[i].test, tear_down);
  return g_test_run ();
}
