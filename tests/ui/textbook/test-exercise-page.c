/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui/ui-fixture.h"

#include "script/shipped/shipped.h"
#include "ui/pages/learn/elector-learn-page.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/pages/textbook/elector-exercise-figure.h"
#include "ui/pages/textbook/elector-exercise-page.h"
#include "ui/pages/textbook/exercise-print.h"
#include "ui/views/help/elector-help-window.h"
#include "ui/widgets/elector-presentable.h"
#include "ui/widgets/speech.h"

#include <glib/gstdio.h>

typedef struct
{
  ElectorWindow *window;
  ElectorExercisePage *page;
  GtkWidget *form;
} Fixture;

static gboolean
is_solved (gpointer page)
{
  return !elector_exercise_page_is_busy (page);
}

static void
set_up_hidden (Fixture *self, gconstpointer data)
{
  self->window = ui_fixture_open_window ();
  ui_fixture_act (self->window, "win.show-exercise");
  self->page = ELECTOR_EXERCISE_PAGE (ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_EXERCISE_PAGE));
  self->form = ui_fixture_get_child (self->page, "form");
  ui_fixture_wait_until (is_solved, self->page);
}

static void
set_up (Fixture *self, gconstpointer data)
{
  set_up_hidden (self, data);
  gtk_toggle_button_set_active (ui_fixture_get_child (self->page, "reveal"), TRUE);
  ui_fixture_wait_until (is_solved, self->page);
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  ui_fixture_close (GTK_WINDOW (self->window));
}

static const char *
get_headline (Fixture *self)
{
  ui_fixture_wait_until (is_solved, self->page);
  return gtk_label_get_label (ui_fixture_get_child (self->page, "headline"));
}

static const char *
get_field (Fixture *self, const char *id)
{
  return gtk_editable_get_text (ui_fixture_get_child (self->form, id));
}

static void
set_field (Fixture *self, const char *id, const char *text)
{
  gtk_editable_set_text (ui_fixture_get_child (self->form, id), text);
}

static void
choose (Fixture *self, const char *name)
{
  GtkDropDown *list = ui_fixture_get_child (self->form, "algorithm");
  GtkStringList *names = GTK_STRING_LIST (gtk_drop_down_get_model (list));
  guint i = 0;

  while (!g_str_equal (gtk_string_list_get_string (names, i), name))
    i++;
  gtk_drop_down_set_selected (list, i);
}

static guint
count_cards (Fixture *self)
{
  int n = 0;

  while (gtk_flow_box_get_child_at_index (ui_fixture_get_child (self->page, "rounds"), n) != NULL)
    n++;
  return (guint) n;
}

static void
click_node (Fixture *self, guint node)
{
  GtkWidget *figure = NULL;
  ElectorPoint point;

  ui_fixture_wait_frame (GTK_WIDGET (self->page));
  figure = ui_fixture_find (GTK_WIDGET (self->page), ELECTOR_TYPE_EXERCISE_FIGURE);
  point = elector_exercise_figure_locate (ELECTOR_EXERCISE_FIGURE (figure), node);
  g_signal_emit_by_name (ui_fixture_find_controller (figure, GTK_TYPE_GESTURE_CLICK), "released", 1, point.x, point.y);
  ui_fixture_wait_until (is_solved, self->page);
}

/* The answer appears only on request, also when the exercise changes. */
static void
test_hidden_answer (Fixture *self, gconstpointer data)
{
  g_assert_cmpstr (get_headline (self), ==, "Who wins, and how many messages are sent?");
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (self->page), "Round 1"));
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (self->page), "Total"));
  g_assert_true (gtk_widget_is_sensitive (ui_fixture_find_label (GTK_WIDGET (self->page), "Pla_y It")));
  choose (self, "Raft");
  g_assert_cmpstr (get_headline (self), ==, "How many votes does each candidate get?");
  g_assert_cmpuint (count_cards (self), ==, 0);
  gtk_toggle_button_set_active (ui_fixture_get_child (self->page, "reveal"), TRUE);
  g_assert_cmpstr (get_headline (self), ==, "Nodes 2, 4 and 5 can win");
}

static void
test_typing (Fixture *self, gconstpointer data)
{
  g_assert_cmpstr (get_headline (self), ==, "Node 6 wins after 15 messages in 4 rounds");
  g_assert_cmpuint (count_cards (self), ==, 4);

  /* The example's crashed node and initiator give way to the user's ids. */
  choose (self, "Ring");
  set_field (self, "ids", "3, 32, 5, 80, 6, 12");
  g_assert_cmpstr (get_headline (self), ==, "Node 80 wins after 19 messages in 12 rounds");
  g_assert_cmpuint (count_cards (self), ==, 12);
  choose (self, "Ring with a list");
  g_assert_cmpstr (get_headline (self), ==, "Node 80 wins after 72 messages in 12 rounds");

  set_field (self, "crashed", "4");
  g_assert_true (g_str_has_prefix (get_headline (self), "Crashed: there is no node 4"));
  g_assert_true (gtk_widget_has_css_class (ui_fixture_get_child (self->form, "crashed"), "error"));
  g_assert_false (gtk_widget_is_sensitive (ui_fixture_find_label (GTK_WIDGET (self->page), "Pla_y It")));
  choose (self, "Ring");
  set_field (self, "ids", "1..30");
  g_assert_cmpstr (get_field (self, "crashed"), ==, "4");
  g_assert_cmpstr (get_headline (self), ==, "Node 30 wins after 86 messages in 58 rounds");
  g_assert_cmpuint (count_cards (self), ==, 0);

  ui_fixture_act (self->window, "win.close-exercise");
  g_assert_true (gtk_widget_get_mapped (ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_LEARN_PAGE)));

  /* The window closes while a thread is solving. */
  choose (self, "Ring with a list");
  ui_fixture_iterate ();
}

static void
test_clicking (Fixture *self, gconstpointer data)
{
  click_node (self, 3);
  g_assert_cmpstr (get_field (self, "initiators"), ==, "2, 4");
  click_node (self, 3);
  g_assert_cmpstr (get_field (self, "initiators"), ==, "4");
  g_assert_cmpstr (get_field (self, "crashed"), ==, "2, 7");

  /* Without an initiator there is no answer, but the nodes stay clickable. */
  click_node (self, 5);
  g_assert_true (g_str_has_prefix (get_headline (self), "Initiators: no node starts"));
  click_node (self, 8);
  click_node (self, 8);
  g_assert_cmpstr (get_headline (self), ==, "Node 7 wins after 7 messages in 1 round");
}

static void
test_play (Fixture *self, gconstpointer data)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (self->window);
  const ElectorState *state = NULL;
  GtkWidget *panel = NULL;

  ui_fixture_act (self->page, "exercise.play");
  g_assert_true (elector_simulation_get_playing (simulation));
  elector_simulation_seek_time (simulation, 10 * ELECTOR_SEC);
  ui_fixture_wait_frame (GTK_WIDGET (self->window));
  state = elector_simulation_get_state (simulation);
  g_assert_cmpuint (state->sent[0] + state->sent[1] + state->sent[2], ==, 15);
  g_assert_true (elector_status_leads (&state->nodes[6].status));
  panel = ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_SIDE_PANEL);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (panel, "code")));
}

static void
set_logs (Fixture *self, const char *text)
{
  gtk_text_buffer_set_text (gtk_text_view_get_buffer (ui_fixture_get_child (self->form, "logs")), text, -1);
}

static void
test_logs (Fixture *self, gconstpointer data)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (self->window);
  g_autofree char *logs = NULL;

  /* The example is Figure 7. */
  choose (self, "Raft");
  g_assert_cmpstr (get_headline (self), ==, "Nodes 2, 4 and 5 can win");
  g_assert_cmpuint (count_cards (self), ==, 6);
  choose (self, "Bully");
  g_assert_cmpstr (get_headline (self), ==, "Node 6 wins after 15 messages in 4 rounds");

  choose (self, "Raft");
  set_logs (self, "1 2\n2 1\n-");
  g_assert_cmpstr (get_field (self, "crashed"), ==, "");
  g_assert_true (g_str_has_prefix (get_headline (self), "Logs: the log of node 2: the term falls"));
  g_assert_true (gtk_widget_has_css_class (ui_fixture_get_child (self->form, "logs"), "error"));
  set_logs (self, "1 2\n1 1\n-\n");
  set_field (self, "crashed", "1");
  g_assert_cmpstr (get_field (self, "ids"), ==, "1..3");
  g_assert_cmpstr (get_headline (self), ==, "Node 2 can win");
  ui_fixture_wait_frame (GTK_WIDGET (self->page));

  ui_fixture_act (self->page, "exercise.play");
  logs = elector_config_format_given (elector_simulation_get_state (simulation)->config, ELECTOR_GIVEN_LOGS);
  g_assert_cmpstr (logs, ==, "1 2 | 1 1 | -");
  elector_simulation_seek_time (simulation, 10 * ELECTOR_SEC);
  g_assert_true (elector_status_leads (&elector_simulation_get_state (simulation)->nodes[1].status));
}

static void
test_zxids (Fixture *self, gconstpointer data)
{
  choose (self, "ZooKeeper");
  set_field (self, "zxids", "8, 8, 8, 7, 7");
  set_field (self, "crashed", "3, 5");
  g_assert_true (g_str_has_prefix (get_headline (self), "Node 2 wins"));

  /* The hidden field does not apply to another algorithm. */
  choose (self, "Bully");
  set_field (self, "crashed", "5, 4@2");
  set_field (self, "initiators", "1");
  g_assert_cmpstr (get_headline (self), ==, "Node 3 wins after 14 messages in 4 rounds");
  click_node (self, 2);
  g_assert_cmpstr (get_field (self, "crashed"), ==, "5, 4@2");
}

/* The names stay through clicks, more logs, and the stage. */
static void
test_names (Fixture *self, gconstpointer data)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (self->window);

  set_field (self, "ids", "S1..S5");
  set_field (self, "crashed", "S5");
  set_field (self, "detected", "5");
  set_field (self, "initiators", "S4");
  g_assert_cmpstr (get_headline (self), ==, "Node S4 wins after 3 messages in 1 round");
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (self->page), "Received"));
  click_node (self, 1);
  g_assert_cmpstr (get_field (self, "initiators"), ==, "S1, S4");
  g_assert_cmpstr (get_field (self, "detected"), ==, "S5");

  choose (self, "Hirschberg–Sinclair");
  g_assert_true (g_str_has_prefix (get_headline (self), "Node S4 wins"));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (self->page), "Phase 2"));
  g_assert_cmpuint (count_cards (self), ==, 4);
  ui_fixture_wait_frame (GTK_WIDGET (self->page));

  choose (self, "Raft");
  set_field (self, "crashed", "");
  set_field (self, "initiators", "all");
  set_logs (self, "1 1 1\n1 1 2 2 2\n1 1 3");
  g_assert_cmpstr (get_field (self, "ids"), ==, "S1..S3");
  g_assert_cmpstr (get_headline (self), ==, "Nodes S2 and S3 can win");
  g_assert_nonnull (
      g_strrstr (gtk_label_get_label (ui_fixture_get_child (self->page, "warning")), "nobody can have won term 3"));

  choose (self, "Ring");
  g_assert_true (g_str_has_prefix (get_headline (self), "Node S3 wins"));
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self->page, "warning")));
  ui_fixture_act (self->page, "exercise.play");
  ui_fixture_wait_frame (GTK_WIDGET (self->window));
  g_assert_cmpstr (elector_config_name_node (elector_simulation_get_state (simulation)->config, 3), ==, "S3");
}

static guint
count_pages (Fixture *self)
{
  g_autoptr (ElectorAnswerSheet) sheet = NULL;

  ui_fixture_wait_until (is_solved, self->page);
  sheet = elector_exercise_page_make_sheet (self->page, NULL);
  return elector_answer_sheet_get_n_pages (sheet);
}

static void
test_question_sheet (Fixture *self, gconstpointer data)
{
  set_field (self, "initiators", "0");
  g_assert_cmpuint (count_pages (self), >, 1);
  gtk_toggle_button_set_active (ui_fixture_get_child (self->page, "reveal"), FALSE);
  g_assert_cmpuint (count_pages (self), ==, 1);
}

static void
answer (GtkGrid *grid, int row, guint number)
{
  g_autofree char *text = g_strdup_printf (" %u", number);

  gtk_editable_set_text (GTK_EDITABLE (gtk_grid_get_child_at (grid, 1, row)), text);
}

static void
test_practice (Fixture *self, gconstpointer data)
{
  GtkWidget *quiz = ui_fixture_get_child (self->page, "quiz");
  GtkGrid *grid = ui_fixture_get_child (quiz, "grid");
  const ElectorSolution *solution = NULL;

  gtk_toggle_button_set_active (ui_fixture_get_child (self->page, "practice"), TRUE);
  g_assert_cmpstr (get_headline (self), ==, "Who wins, and how many messages are sent?");
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (self->page), "Round 1"));
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (self->page), "Total"));

  solution = elector_exercise_page_get_solution (self->page);
  answer (grid, 0, elector_solution_get_id (solution, elector_solution_get_winner (solution)));
  for (guint i = 0; i < solution->n_types; i++)
    answer (grid, (int) i + 1, solution->counts[solution->types[i]] + (i == 1));
  g_signal_emit_by_name (ui_fixture_get_child (quiz, "check"), "clicked");
  g_assert_true (g_str_has_prefix (get_headline (self), "3 of 4 correct."));
  g_assert_true (gtk_widget_has_css_class (gtk_grid_get_child_at (grid, 2, 2), "error"));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (self->page), "Round 1"));

  ui_fixture_act (self->page, "exercise.draw");
  g_assert_cmpstr (get_headline (self), ==, "Who wins, and how many messages are sent?");
}

static void
test_practice_with_logs (Fixture *self, gconstpointer data)
{
  GtkWidget *quiz = ui_fixture_get_child (self->page, "quiz");
  const ElectorSolution *solution = NULL;
  g_autofree char *expected = NULL;

  choose (self, "Raft");
  gtk_toggle_button_set_active (ui_fixture_get_child (self->page, "practice"), TRUE);
  g_assert_cmpstr (get_headline (self), ==, "How many votes does each candidate get?");
  g_assert_cmpuint (count_cards (self), ==, 0);
  solution = elector_exercise_page_get_solution (self->page);
  for (guint i = 0; i < solution->candidates->len; i++)
    answer (ui_fixture_get_child (quiz, "grid"), (int) i, elector_solution_get_candidate (solution, i)->n_voters);
  g_signal_emit_by_name (ui_fixture_get_child (quiz, "check"), "clicked");
  expected = g_strdup_printf ("%u of %u correct.", solution->candidates->len, solution->candidates->len + 1);
  g_assert_true (g_str_has_prefix (get_headline (self), expected));
  g_assert_cmpuint (count_cards (self), ==, solution->candidates->len);
}

static void
count_page_cb (guint *n_pages)
{
  ++*n_pages;
}

static void
test_print (Fixture *self, gconstpointer data)
{
  g_autofree char *folder = g_dir_make_tmp ("elector-print-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "sheet.pdf", NULL);
  g_autofree char *contents = NULL;
  g_autoptr (GtkPrintOperation) operation = NULL;
  ElectorAnswerSheet *sheet = NULL;
  guint n_pages = 0;

  set_field (self, "initiators", "0");
  ui_fixture_wait_until (is_solved, self->page);
  sheet = elector_answer_sheet_new (elector_exercise_page_get_solution (self->page), NULL);
  operation = elector_exercise_print_operation_new (sheet);
  gtk_print_operation_set_allow_async (operation, FALSE);
  gtk_print_operation_set_export_filename (operation, path);
  g_signal_connect_swapped (operation, "draw-page", G_CALLBACK (count_page_cb), &n_pages);
  g_assert_cmpint (gtk_print_operation_run (operation, GTK_PRINT_OPERATION_ACTION_EXPORT, NULL, NULL), ==,
                   GTK_PRINT_OPERATION_RESULT_APPLY);
  g_assert_cmpuint (n_pages, >, 1);
  g_assert_cmpuint (n_pages, ==, elector_answer_sheet_get_n_pages (sheet));
  g_assert_true (g_file_get_contents (path, &contents, NULL, NULL));
  g_assert_true (g_str_has_prefix (contents, "%PDF"));
  g_unlink (path);
  g_rmdir (folder);
}

/* Practice asks about the typed exercise first, and leaves it as it was typed. */
static void
test_practice_keeps_typed (Fixture *self, gconstpointer data)
{
  GtkToggleButton *practice = ui_fixture_get_child (self->page, "practice");

  set_field (self, "ids", "P300, P32, P5");
  set_field (self, "initiators", "32");
  gtk_toggle_button_set_active (practice, TRUE);
  g_assert_cmpstr (get_headline (self), ==, "Who wins, and how many messages are sent?");
  g_assert_cmpstr (get_field (self, "ids"), ==, "P300, P32, P5");
  ui_fixture_act (self->page, "exercise.draw");
  ui_fixture_act (self->page, "exercise.draw");
  g_assert_cmpstr (get_field (self, "ids"), !=, "P300, P32, P5");
  gtk_toggle_button_set_active (practice, FALSE);
  g_assert_cmpstr (get_field (self, "ids"), ==, "P300, P32, P5");
  g_assert_cmpstr (get_field (self, "initiators"), ==, "32");
  g_assert_true (g_str_has_prefix (get_headline (self), "Node P300 wins"));
}

static void
set_flag_cb (gpointer flag)
{
  *(gboolean *) flag = TRUE;
}

/* A played exercise is a recording, but not of logs, and no outlook is coming for it. */
static void
test_recording (Fixture *self, gconstpointer data)
{
  GtkWidget *window = GTK_WIDGET (self->window);
  gboolean has_waited = FALSE;

  ui_fixture_act (self->page, "exercise.play");
  ui_fixture_wait_frame (window);
  g_timeout_add_once (400, set_flag_cb, &has_waited); /* The status would appear after 300 ms. */
  while (!has_waited)
    g_main_context_iteration (NULL, TRUE);
  g_assert_null (ui_fixture_find_label (window, "Looking ahead…"));
  ui_fixture_act (window, "win.save-run");
  ui_fixture_wait_frame (window);
  g_assert_nonnull (ui_fixture_find_label (window, "An exercise has no run file. Save its sheet on the Learn page."));
}

/* --- Presentation mode --- */

#define MIN_SLIDE_TEXT 18

static void
press (Fixture *self, guint key)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (self->window));
  gboolean is_handled = FALSE;

  for (guint i = 0; i < g_list_model_get_n_items (controllers) && !is_handled; i++)
    {
      g_autoptr (GtkEventController) keys = g_list_model_get_item (controllers, i);

      if (GTK_IS_EVENT_CONTROLLER_KEY (keys) && gtk_event_controller_get_propagation_phase (keys) == GTK_PHASE_CAPTURE)
        g_signal_emit_by_name (keys, "key-pressed", key, 0, 0, &is_handled);
    }
  g_assert_true (is_handled);
}

static gboolean
slide_has (Fixture *self, const char *text)
{
  return ui_fixture_find_label (ui_fixture_get_child (self->page, "slide"), text) != NULL;
}

static void
said_cb (GString *said, const char *text)
{
  g_string_append (said, text);
}

static gboolean
has_said_total (gpointer said)
{
  return strstr (((GString *) said)->str, "Total. 15. k²") != NULL;
}

static void
test_slide_keys (Fixture *self, gconstpointer data)
{
  static const char *const titles[] = {
    "Who wins, and how many messages are sent?", "Round 1", "Round 2", "Round 3", "Round 4",
    "Node 6 wins after 15 messages in 4 rounds",
  };
  g_autoptr (GString) said = g_string_new (NULL);

  g_signal_connect_swapped (elector_speech_get (), "said", G_CALLBACK (said_cb), said);
  ui_fixture_act (self->window, "win.hall");
  g_assert_false (gtk_widget_get_mapped (self->form));
  for (gsize i = 0; i < G_N_ELEMENTS (titles); i++)
    {
      g_assert_true (slide_has (self, titles[i]));
      press (self, GDK_KEY_Page_Down);
    }
  ui_fixture_wait_until (has_said_total, said);
  g_signal_handlers_disconnect_by_data (elector_speech_get (), said);
  g_assert_nonnull (strstr (said->str, "Message 1: ELECTION from node 4 to node 5."));
  for (gsize i = G_N_ELEMENTS (titles); i > 0; i--)
    {
      g_assert_true (slide_has (self, titles[i - 1]));
      press (self, GDK_KEY_Page_Up);
    }
  g_assert_true (slide_has (self, titles[0]));
  press (self, GDK_KEY_Escape);
  g_assert_true (gtk_widget_get_mapped (self->form));

  /* Learn itself has no slides. */
  ui_fixture_act (self->window, "win.hall");
  ui_fixture_act (self->window, "win.close-exercise");
  g_assert_false (gtk_widget_has_css_class (GTK_WIDGET (self->window), "hall"));
}

static void
assert_readable (GtkWidget *widget)
{
  const PangoFontDescription *font = pango_context_get_font_description (gtk_widget_get_pango_context (widget));

  if (GTK_IS_LABEL (widget))
    g_assert_cmpint (pango_font_description_get_size (font), >=, MIN_SLIDE_TEXT * PANGO_SCALE);
  if (ELECTOR_IS_EXERCISE_FIGURE (widget))
    g_assert_cmpfloat (elector_exercise_figure_get_scale (ELECTOR_EXERCISE_FIGURE (widget)), >=,
                       MIN_SLIDE_TEXT / ELECTOR_DIAGRAM_FONT_SIZE);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      if (GTK_IS_VIEWPORT (widget))
        {
          g_assert_cmpint (gtk_widget_get_allocated_width (child), <=, gtk_widget_get_width (widget));
          g_assert_cmpint (gtk_widget_get_allocated_height (child), <=, gtk_widget_get_height (widget));
        }
      assert_readable (child);
    }
}

static gboolean
fills_screen (gpointer slide)
{
  return gtk_widget_get_allocated_width (slide) == 1366 && gtk_widget_get_allocated_height (slide) == 768;
}

/* Rounds, notes, phases, votes and logs: all text is large, and none is cut off. */
static void
test_slide_layout (Fixture *self, gconstpointer data)
{
  static const char *const algorithms[] = { "Bully", "Raft", "Ring with a list", "Hirschberg–Sinclair", "ZooKeeper" };
  ElectorPresentable *page = ELECTOR_PRESENTABLE (self->page);
  GtkWidget *slide = ui_fixture_get_child (page, "slide");

  gtk_widget_set_size_request (GTK_WIDGET (self->window), 1366, 768);
  ui_fixture_act (self->window, "win.hall");
  ui_fixture_wait_until (fills_screen, slide);
  for (gsize i = 0; i < G_N_ELEMENTS (algorithms); i++)
    {
      guint n_slides = 0;

      choose (self, algorithms[i]);
      if (i >= 2)
        set_field (self, "ids", "3, 32, 5");
      ui_fixture_wait_until (is_solved, page);
      for (gboolean is_last = FALSE; !is_last; n_slides++)
        {
          ui_fixture_wait_frame (slide);
          assert_readable (slide);
          is_last = ELECTOR_PRESENTABLE_GET_IFACE (page)->is_at_end (page);
          press (self, GDK_KEY_Page_Down);
        }
      g_assert_cmpuint (n_slides, ==, count_cards (self) + 2);
      g_assert_true (slide_has (self, get_headline (self)));
    }
}

/* An exercise that is too large to draw still has its result, and an invalid one has its error. */
static void
test_undrawn_slides (Fixture *self, gconstpointer data)
{
  static const char *const ids[] = { "1..32", "1, 1" };

  choose (self, "Ring");
  for (gsize i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      set_field (self, "ids", ids[i]);
      ui_fixture_act (self->window, "win.hall");
      ui_fixture_wait_until (is_solved, self->page);
      press (self, GDK_KEY_Page_Down);
      g_assert_true (slide_has (self, get_headline (self)));
      press (self, GDK_KEY_Escape);
    }
}

static void
open_result (Fixture *self, const char *query)
{
  g_autoptr (GPtrArray) topics = elector_help_search (query, 5);
  guint i = 0;

  while (i < topics->len && ((ElectorHelpTopic *) topics->pdata[i])->kind != ELECTOR_HELP_TOPIC_EXERCISE)
    i++;
  g_assert_cmpuint (i, <, topics->len);
  ui_fixture_act (self->window, "win.close-exercise");
  elector_help_window_open_topic (GTK_WINDOW (self->window), topics->pdata[i]);
  g_assert_true (gtk_widget_get_child_visible (GTK_WIDGET (self->page)));
}

/* A result of the help's search opens its example, also during practice, and the user's own exercise is not lost. */
static void
test_search_result (Fixture *self, gconstpointer data)
{
  GtkWidget *restore = ui_fixture_get_child (self->form, "restore");
  g_autofree char *own = NULL;
  g_autofree char *example = NULL;

  open_result (self, "figure 7 who can be elected");
  example = g_strdup (get_headline (self));
  g_assert_cmpuint (count_cards (self), ==, 6);
  g_assert_false (gtk_widget_get_visible (restore));

  choose (self, "Bully");
  set_field (self, "ids", "3, 32, 5");
  set_field (self, "crashed", "32");
  set_field (self, "detected", "32");
  own = g_strdup (get_headline (self));
  gtk_toggle_button_set_active (ui_fixture_get_child (self->page, "practice"), TRUE);
  open_result (self, "figure 7 who can be elected");
  g_assert_cmpstr (get_headline (self), ==, example);
  open_result (self, "bully exercise how many messages");
  g_assert_cmpstr (get_headline (self), ==, "Node 6 wins after 15 messages in 4 rounds");

  g_assert_true (gtk_widget_get_visible (restore));
  g_signal_emit_by_name (restore, "clicked");
  g_assert_cmpstr (get_headline (self), ==, own);
  g_assert_cmpstr (get_field (self, "ids"), ==, "3, 32, 5");
  g_assert_false (gtk_widget_get_visible (restore));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  elector_shipped_register ();
  g_test_add ("/exercise/hidden-answer", Fixture, NULL, set_up_hidden, test_hidden_answer, tear_down);
  g_test_add ("/exercise/typing", Fixture, NULL, set_up, test_typing, tear_down);
  g_test_add ("/exercise/practice-keeps-typed", Fixture, NULL, set_up, test_practice_keeps_typed, tear_down);
  g_test_add ("/exercise/search-result", Fixture, NULL, set_up, test_search_result, tear_down);
  g_test_add ("/exercise/clicking", Fixture, NULL, set_up, test_clicking, tear_down);
  g_test_add ("/exercise/play", Fixture, NULL, set_up, test_play, tear_down);
  g_test_add ("/exercise/practice", Fixture, NULL, set_up, test_practice, tear_down);
  g_test_add ("/exercise/logs", Fixture, NULL, set_up, test_logs, tear_down);
  g_test_add ("/exercise/zxids", Fixture, NULL, set_up, test_zxids, tear_down);
  g_test_add ("/exercise/practice-with-logs", Fixture, NULL, set_up, test_practice_with_logs, tear_down);
  g_test_add ("/exercise/names", Fixture, NULL, set_up, test_names, tear_down);
  g_test_add ("/exercise/question-sheet", Fixture, NULL, set_up, test_question_sheet, tear_down);
  g_test_add ("/exercise/print", Fixture, NULL, set_up, test_print, tear_down);
  g_test_add ("/exercise-page/recording", Fixture, NULL, set_up, test_recording, tear_down);
  g_test_add ("/exercise/slides/keys", Fixture, NULL, set_up, test_slide_keys, tear_down);
  g_test_add ("/exercise/slides/layout", Fixture, NULL, set_up, test_slide_layout, tear_down);
  g_test_add ("/exercise/slides/undrawn", Fixture, NULL, set_up, test_undrawn_slides, tear_down);
  return g_test_run ();
}
