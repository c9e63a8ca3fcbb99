/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A random user who must never lose work. Unlike the user of test-random-user.c, this one knows what each action means
 * and waits for its result, so that work-model.h can check the invariants. The clock of the simulation stands still.
 *
 * ELECTOR_TEST_SEED chooses other actions, and ELECTOR_TEST_ACTIONS more or fewer. */

#include "base/units.h"
#include "run/elector-library.h"
#include "ui-fixture.h"
#include "ui/pages/logs/elector-topic-view.h"
#include "ui/pages/textbook/elector-exercise-page.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/code/elector-trial-view.h"
#include "ui/views/setup/elector-effect-view.h"
#include "ui/views/setup/elector-setup-panel.h"
#include "ui/widgets/elector-job-bar.h"
#include "ui/window/window-assignment.h"
#include "ui/window/window-files.h"
#include "work-model.h"

#include <string.h>

#define N_ACTIONS 150
#define ACTIONS_PER_WINDOW 500
#define SYNTAX_ERROR "def (\n"
#define CHOOSE(array) ((array)[choose (G_N_ELEMENTS (array))])

static GRand *randomness;
static ElectorWindow *window;
static ElectorSimulation *simulation;
static ElectorEditor *editor;
static WorkModel model;
static const Observation *const shown = &model.now.shown;

static guint
choose (guint n)
{
  return (guint) g_rand_int_range (randomness, 0, (gint32) n);
}

static gpointer
find (GType type)
{
  return ui_fixture_find (GTK_WIDGET (window), type);
}

static gpointer
get_code_child (const char *id)
{
  gpointer panel = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "panel");
  gpointer code = ui_fixture_get_child (panel, "code");

  elector_view_update (code);
  return ui_fixture_get_child (code, id);
}

static void
activate (const char *action, const char *target)
{
  g_test_message ("  %s %s", action, target);
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), action, "s", target));
}

static gboolean
is_settled (gpointer panel)
{
  elector_editor_report_problem (editor);
  return !elector_editor_is_busy (editor) && (panel == NULL || !elector_setup_panel_is_replaying (panel));
}

/* Waits for the result of an operation, and checks the invariants. Returns TRUE. */
static gboolean
finish (Operation operation)
{
  elector_window_show_page (window, "simulate");
  elector_simulation_set_playing (simulation, FALSE);
  ui_fixture_wait_until (is_settled, find (ELECTOR_TYPE_SETUP_PANEL));
  elector_simulation_set_playing (simulation, FALSE);
  work_model_check (&model, operation);
  return TRUE;
}

static gboolean
perform (const char *action, Operation operation)
{
  g_test_message ("  %s", action);
  ui_fixture_act (window, action);
  return finish (operation);
}

/* --- Changes. Each action returns whether it was possible. --- */

/* A fault in the past makes a branch. */
static gboolean
inject_fault (void)
{
  if (shown->text == NULL)
    return FALSE;
  if (shown->lesson == NULL)
    elector_simulation_seek_time (simulation, (1 + choose (3000)) * ELECTOR_MSEC);
  return finish (elector_simulation_toggle_crash (simulation, 1 + choose (shown->n_nodes)) ? OPERATION_ACT
                                                                                           : OPERATION_LOOK);
}

/* Removes an earlier syntax error, and appends a line. No two versions of a text are equal. */
static gboolean
type_line (const char *line)
{
  static guint n_edits;
  g_autofree char *text = g_strdup_printf ("\n# Edit %u\n%s", ++n_edits, line);
  GtkTextBuffer *buffer = NULL;
  GtkTextIter start, end;

  if (!elector_code_text_get_can_edit (get_code_child ("view")))
    return FALSE;
  buffer = gtk_text_view_get_buffer (get_code_child ("view"));
  gtk_text_buffer_begin_user_action (buffer);
  gtk_text_buffer_get_start_iter (buffer, &start);
  if (gtk_text_iter_forward_search (&start, SYNTAX_ERROR, 0, &start, &end, NULL))
    gtk_text_buffer_delete (buffer, &start, &end);
  gtk_text_buffer_get_end_iter (buffer, &end);
  gtk_text_buffer_insert (buffer, &end, text, -1);
  gtk_text_buffer_end_user_action (buffer);
  finish (OPERATION_EDIT);
  g_assert_nonnull (strstr (shown->code, text));
  g_assert_cmpint (shown->program == shown->code, ==, !g_str_equal (line, SYNTAX_ERROR));
  return TRUE;
}

static gboolean
edit_code (void)
{
  return type_line ("pass\n");
}

static gboolean
make_syntax_error (void)
{
  return type_line (SYNTAX_ERROR);
}

static gpointer
show_setup (gboolean is_shown)
{
  GtkWidget *panel = find (ELECTOR_TYPE_SETUP_PANEL);

  if ((panel != NULL && gtk_widget_get_mapped (panel)) != is_shown)
    ui_fixture_act (elector_window_get_page (window), "simulate.setup");
  panel = find (ELECTOR_TYPE_SETUP_PANEL);
  if (is_shown)
    ui_fixture_wait_mapped (panel);
  return panel;
}

/* Closing Setup releases the slider. */
static gboolean
change_setup (void)
{
  gpointer panel = NULL;
  GtkRange *slider = NULL;

  if (shown->text == NULL)
    return FALSE;
  panel = show_setup (TRUE);
  slider = GTK_RANGE (ui_fixture_find (ui_fixture_get_child (panel, "main_rows"), GTK_TYPE_SCALE));
  if (slider != NULL && choose (3) > 0)
    gtk_range_set_value (slider,
                         gtk_adjustment_get_upper (gtk_range_get_adjustment (slider)) * (30 + choose (40)) / 100);
  else
    gtk_spin_button_set_value (ui_fixture_get_child (panel, "nodes"), 3 + choose (4));
  show_setup (FALSE);
  return finish (OPERATION_SET_UP);
}

/* --- Documents --- */

static const char *const scenarios[] = {
  "cascade", "leader-crash", "partition-raft", "etcd", "broken-ring", "fencing"
};

static gboolean
open_new (void)
{
  return perform ("win.new", OPERATION_OPEN_EMPTY);
}

static gboolean
open_scenario (void)
{
  activate ("win.show-scenario", CHOOSE (scenarios));
  return finish (OPERATION_OPEN);
}

static gboolean
runs_algorithm (const char *id)
{
  return g_str_equal (elector_simulation_get_state (simulation)->config->protocol->id, id);
}

static gboolean
open_algorithm (void)
{
  static const char *const algorithms[] = { "bully", "raft", "ring", "lease" };
  const char *id = CHOOSE (algorithms);

  if (runs_algorithm (id))
    return FALSE;
  activate ("win.choose-algorithm", id);
  return finish (OPERATION_OPEN_EMPTY);
}

static gboolean
open_assignment (void)
{
  static const char *const assignments[] = { "chang-roberts", "bully" };
  const char *id = CHOOSE (assignments);

  if (shown->assignment != NULL)
    return FALSE;
  activate ("win.start-assignment", id);
  finish (OPERATION_OPEN_EMPTY);
  g_assert_nonnull (shown->assignment);
  g_assert_nonnull (strstr (shown->draft, id));
  g_assert_cmpuint (shown->n_nodes, ==, ELECTOR_STANDARD_NODES);
  return TRUE;
}

static gboolean
leave_assignment (void)
{
  return shown->assignment != NULL && !model.now.is_visit && perform ("win.leave-assignment", OPERATION_ACT);
}

/* There are few names, so that one document often overwrites the file of another. xrun removes the folder. */
static GFile *
choose_file (void)
{
  static const char *const names[] = { "talk.elector", "homework.elector" };

  return g_file_new_build_filename (g_get_user_runtime_dir (), CHOOSE (names), NULL);
}

static gboolean
is_replaced (gpointer run)
{
  return elector_simulation_get_run (simulation) != run;
}

static gboolean
has_opened (gpointer run)
{
  if (!is_replaced (run) && gtk_revealer_get_reveal_child (ui_fixture_get_child (window, "error_bar")))
    g_error ("%s", gtk_label_get_text (ui_fixture_get_child (window, "error_text")));
  return is_replaced (run);
}

static gboolean
open_file (void)
{
  g_autoptr (GFile) file = choose_file ();
  g_autoptr (ElectorRun) before = g_object_ref (elector_simulation_get_run (simulation));

  if (!g_file_query_exists (file, NULL))
    return FALSE;
  ui_fixture_act (window, "win.close-error");
  elector_window_open (window, &file, 1);
  ui_fixture_wait_until (has_opened, before);
  finish (OPERATION_OPEN);
  g_assert_cmpstr (shown->file, ==, g_file_peek_path (file));
  return TRUE;
}

static gboolean
save (void)
{
  g_autoptr (GFile) file = shown->file != NULL && choose (2) == 0 ? g_file_new_for_path (shown->file) : choose_file ();

  if (shown->text == NULL)
    return FALSE;
  if (g_strcmp0 (shown->file, g_file_peek_path (file)) == 0)
    ui_fixture_act (window, "win.save-run");
  else
    g_assert_true (elector_document_save (elector_window_get_files (window)->document, file, NULL));
  finish (OPERATION_SAVE);
  g_assert_cmpstr (shown->file, ==, g_file_peek_path (file));
  return TRUE;
}

/* --- Visits --- */

/* A figure ignores clicks until it is measured, and may have no example. Measuring the user's code would take long. */
static gboolean
visit_figure (void)
{
  g_autoptr (ElectorRun) before = g_object_ref (elector_simulation_get_run (simulation));
  gpointer effect = NULL;

  if (shown->text == NULL || elector_simulation_get_state (simulation)->config->protocol->script != NULL)
    return FALSE;
  effect = ui_fixture_get_child (show_setup (TRUE), "effect");
  elector_view_update (find (ELECTOR_TYPE_SETUP_PANEL));
  for (;;)
    {
      g_signal_emit_by_name (ui_fixture_find (effect, GTK_TYPE_BUTTON), "clicked");
      if (is_replaced (before) || !elector_effect_view_is_busy (effect))
        break;
      g_main_context_iteration (NULL, TRUE);
    }
  show_setup (FALSE);
  return is_replaced (before) && finish (OPERATION_VISIT_FIGURE);
}

static gboolean
visit_lesson (void)
{
  static const char *const lessons[] = { "why-a-leader", "raft-election", "two-leaders", "split-brain-and-terms" };

  activate ("win.start-lesson", CHOOSE (lessons));
  return finish (OPERATION_VISIT);
}

static gboolean
move_in_lesson (void)
{
  ElectorLessonPlayer *player = observe_lesson_player (window);

  if (player->lesson == NULL || player->step + 1 >= player->lesson->steps->len)
    return FALSE;
  if (player->state == ELECTOR_LESSON_WANDERING)
    elector_lesson_player_come_back (player);
  else if (player->step > 0 && choose (3) == 0)
    elector_lesson_player_back (player);
  else
    elector_lesson_player_skip (player);
  return finish (OPERATION_LEARN);
}

/* The Lab emits this signal for Watch It. */
static gboolean
visit_lab_result (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load (CHOOSE (scenarios), NULL);

  g_signal_emit_by_name (ui_fixture_get_child (window, "lab"), "show-run", scenario, (gint64) ELECTOR_SEC, TRUE);
  return finish (OPERATION_VISIT);
}

static gboolean
visit_exercise (void)
{
  ui_fixture_act (window, "win.show-exercise");
  ui_fixture_act (find (ELECTOR_TYPE_EXERCISE_PAGE), "exercise.play");
  return finish (OPERATION_VISIT);
}

static gboolean
has_incident (gpointer unused)
{
  GtkWidget *topic = find (ELECTOR_TYPE_TOPIC_VIEW);

  return topic != NULL && ui_fixture_find_label (topic, "Play Incident") != NULL;
}

static gboolean
visit_incident (void)
{
  g_autoptr (GFile) logs =
      g_file_new_for_path (g_test_get_filename (G_TEST_DIST, "logs/diagnosis/recordings/etcd", NULL));

  if (!has_incident (NULL))
    elector_window_open (window, &logs, 1);
  ui_fixture_wait_until (has_incident, NULL);
  elector_window_show_page (window, "logs");
  ui_fixture_act (find (ELECTOR_TYPE_TOPIC_VIEW), "logs.play-incident");
  return finish (OPERATION_VISIT);
}

static gboolean
find_failed_check (gpointer result)
{
  const ElectorGrade *grade = elector_coursework_get_finished_checks (elector_window_get_coursework (window));
  guint *index = result;

  for (*index = 0; grade != NULL && *index < grade->results->len; (*index)++)
    if (elector_grade_get_result (grade, *index)->parts != NULL)
      return TRUE;
  return FALSE;
}

/* The starter code of each assignment fails an early check. */
static gboolean
visit_failed_check (void)
{
  guint index = 0;

  if (open_assignment ())
    inject_fault ();
  if (shown->program != shown->code)
    g_assert_true (edit_code ());
  ui_fixture_wait_until (find_failed_check, &index);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-failure", "u", index);
  return finish (OPERATION_VISIT_FAILURE);
}

static gboolean
has_finished (gpointer card)
{
  return !elector_job_bar_is_running (ui_fixture_get_child (card, "job_bar"));
}

/* Every node of this program leads, so Find Bugs ends at its first run. */
static gboolean
visit_bug (void)
{
  GtkWidget *card = NULL;

  elector_editor_open_new (editor, "all-lead.py", "class Node:\n    def start(self):\n        self.leader = self.id\n");
  finish (OPERATION_OPEN_EMPTY);
  edit_code ();
  inject_fault ();
  card = get_code_child ("bugs");
  ui_fixture_act (window, "win.find-bugs");
  ui_fixture_wait_until (has_finished, card);
  gtk_widget_activate_action (card, "bugs.show", "u", 0);
  return finish (OPERATION_VISIT_FAILURE);
}

/* Without this line, Bully fails in its first election. */
static gboolean
visit_trial (void)
{
  GtkWidget *card = get_code_child ("trial");
  g_autofree char *code = NULL;
  g_auto (GStrv) lines = NULL;
  guint line = 0;

  if (!runs_algorithm ("bully") || shown->draft != NULL || shown->text == NULL || shown->lesson != NULL)
    return FALSE;
  code = elector_editor_dup_text (editor);
  lines = g_strsplit (code, "\n", -1);
  while (strstr (lines[line], "self.leader = leader") == NULL)
    line++;
  elector_trial_view_start (ELECTOR_TRIAL_VIEW (card), line + 1);
  ui_fixture_wait_until (has_finished, card);
  ui_fixture_act (card, "trial.show");
  return finish (OPERATION_VISIT);
}

/* --- The history --- */

static gboolean
go_back (void)
{
  return model.now.is_visit && perform ("win.back", OPERATION_BACK);
}

static gboolean
undo (void)
{
  return model.undo->len > 0 && perform ("win.undo-run", OPERATION_UNDO);
}

static gboolean
redo (void)
{
  return model.redo->len > 0 && perform ("win.redo-run", OPERATION_REDO);
}

/* Single steps would rarely reach a state from before a save or an edit. */
static gboolean
undo_and_redo (void)
{
  guint depth = MIN (model.undo->len, 8);

  for (guint i = 0; i < depth; i++)
    undo ();
  for (guint i = choose (3); i < depth; i++)
    redo ();
  return depth > 0;
}

/* --- The user --- */

static struct
{
  const char *name;
  gboolean (*act) (void);
  guint weight;
  guint count;
} actions[] = {
  { "inject a fault", inject_fault, 14 },
  { "edit the code", edit_code, 4 },
  { "make a syntax error", make_syntax_error, 2 },
  { "change Setup", change_setup, 8 },
  { "open a new run", open_new, 2 },
  { "open a scenario", open_scenario, 3 },
  { "open an algorithm", open_algorithm, 3 },
  { "open an assignment", open_assignment, 1 },
  { "leave the assignment", leave_assignment, 2 },
  { "open a file", open_file, 2 },
  { "save", save, 4 },
  { "visit a figure", visit_figure, 4 },
  { "visit a lesson", visit_lesson, 3 },
  { "move in the lesson", move_in_lesson, 30 },
  { "visit a result of the Lab", visit_lab_result, 2 },
  { "visit an exercise", visit_exercise, 1 },
  { "visit an incident", visit_incident, 1 },
  { "visit a failed check", visit_failed_check, 1 },
  { "visit a bug", visit_bug, 1 },
  { "visit a line trial", visit_trial, 2 },
  { "go back", go_back, 16 },
  { "undo", undo, 12 },
  { "redo", redo, 16 },
  { "undo and redo", undo_and_redo, 1 },
};

/* An action that was never done is preferred, so that a short sample has every kind. */
static guint
get_weight (gsize index)
{
  return actions[index].weight + (actions[index].count == 0 ? 6 : 0);
}

static gboolean
try_action (guint number)
{
  guint total = 0;
  gsize index = 0;

  for (gsize i = 0; i < G_N_ELEMENTS (actions); i++)
    total += get_weight (i);
  for (guint rest = choose (total); rest >= get_weight (index); index++)
    rest -= get_weight (index);
  g_test_message ("%u: %s", number, actions[index].name);
  if (!actions[index].act ())
    return FALSE;
  actions[index].count++;
  return TRUE;
}

static void
work_in_window (guint first, guint end)
{
  window = ui_fixture_open_window ();
  simulation = elector_window_get_simulation (window);
  editor = elector_window_get_editor (window);
  /* GTK does not draw a transparent widget. Drawing would take most of the time. */
  gtk_widget_set_opacity (adw_application_window_get_content (ADW_APPLICATION_WINDOW (window)), 0);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  work_model_init (&model, window);
  for (guint i = first; i < end;)
    i += try_action (i) ? 1 : 0;
  work_model_clear (&model);
  ui_fixture_close (GTK_WINDOW (window));
}

static guint
read_number (const char *name, guint otherwise)
{
  return g_getenv (name) != NULL ? (guint) g_ascii_strtoull (g_getenv (name), NULL, 10) : otherwise;
}

static void
test_invariants (void)
{
  guint n_actions = read_number ("ELECTOR_TEST_ACTIONS", N_ACTIONS);
  guint seed = read_number ("ELECTOR_TEST_SEED", 1);
  guint min_count = n_actions >= N_ACTIONS ? 1 : 0;

  g_test_message ("ELECTOR_TEST_SEED=%u ELECTOR_TEST_ACTIONS=%u", seed, n_actions);
  randomness = g_rand_new_with_seed (seed);
  for (guint i = 0; i < n_actions; i += ACTIONS_PER_WINDOW)
    work_in_window (i, MIN (i + ACTIONS_PER_WINDOW, n_actions));
  for (gsize i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      g_test_message ("%u times: %s", actions[i].count, actions[i].name);
      g_assert_cmpuint (actions[i].count, >=, min_count);
    }
  for (guint i = 0; i < N_INVARIANTS; i++)
    {
      g_test_message ("%u times: invariant %u", model.n_checks[i], i + 1);
      g_assert_cmpuint (model.n_checks[i], >=, min_count);
    }
  g_rand_free (randomness);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/random-work/invariants", test_invariants);
  return g_test_run ();
}
