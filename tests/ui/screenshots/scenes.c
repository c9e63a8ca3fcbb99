/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scenes.h"

#include "run-fixture.h"
#include "ui/window/window-assignment.h"
#include "ui/views/code/code-view-private.h"
#include "ui/pages/lab/elector-lab-page.h"
#include "ui/widgets/elector-plot.h"
#include "ui/pages/lab/elector-settings-view.h"
#include "ui/pages/learn/elector-learn-page.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/pages/logs/elector-logs-page.h"
#include "ui/pages/logs/elector-report-view.h"
#include "ui/pages/logs/elector-topic-view.h"
#include "ui/views/setup/elector-effect-view.h"
#include "ui/pages/showdown/elector-showdown-page.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/views/stage/elector-link-dialog.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/pages/textbook/elector-exercise-form.h"
#include "ui/pages/textbook/elector-exercise-page.h"
#include "ui/widgets/helpers.h"

#include <string.h>

/* --- Scenes --- */

static void
activate (gpointer widget, const char *action, const char *parameter)
{
  g_assert_true (gtk_widget_activate_action (widget, action, "s", parameter));
}

static GtkWidget *
find (gpointer parent, GType type)
{
  GtkWidget *widget = ui_fixture_find (parent, type);

  g_assert_nonnull (widget);
  return widget;
}

static void
pause_at (gpointer player, ElectorTime time)
{
  elector_player_set_playing (player, FALSE);
  elector_player_seek_time (player, time);
}

/* Node 4 has just won, and its VICTORY messages are in flight. */
static void
show_simulate (ElectorWindow *window)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  pause_at (simulation, 800 * ELECTOR_MSEC);
  ui_fixture_do (simulation, "crash 5");
  while (elector_simulation_get_state (simulation)->nodes[3].status.role != ELECTOR_ROLE_LEADER)
    pause_at (simulation, elector_simulation_get_time (simulation) + ELECTOR_MSEC);
  pause_at (simulation, elector_simulation_get_time (simulation) + 25 * ELECTOR_MSEC);
}

static gboolean
has_values (gpointer code)
{
  return !elector_step_probe_is_busy (ELECTOR_CODE_VIEW (code)->probe);
}

/* Node 3 has just received an ELECTION, and This Step shows what it did. */
static void
show_this_step (ElectorWindow *window)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  pause_at (simulation, 800 * ELECTOR_MSEC);
  ui_fixture_do (simulation, "crash 5");
  pause_at (simulation, 1200 * ELECTOR_MSEC);
  ui_fixture_do (simulation, "campaign 2");
  while (elector_simulation_get_state (simulation)->nodes[2].status.role != ELECTOR_ROLE_CANDIDATE)
    ui_fixture_act (window, "win.step-forward");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  ui_fixture_wait_until (has_values,
                         elector_side_panel_get_code (ELECTOR_SIDE_PANEL (find (window, ELECTOR_TYPE_SIDE_PANEL))));
}

static void
show_stale_read (ElectorWindow *window)
{
  static const char *const actions[] = { "write 5", "partition 1,5|2,3,4", "write 3", "read 5" };
  static const ElectorTime times[] = { 1400, 3200, 3700, 3730 };
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-scenario", "s", "stale-read");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      ui_fixture_do (simulation, actions[i]);
      pause_at (simulation, times[i] * ELECTOR_MSEC);
    }
}

static gboolean
runs_draft (gpointer editor)
{
  return elector_editor_is_running_draft (editor) && !elector_editor_is_busy (editor);
}

/* Bully no longer sends OK, so a second candidate declares victory. */
static void
show_editor (ElectorWindow *window)
{
  GtkTextView *view = GTK_TEXT_VIEW (find (find (window, ELECTOR_TYPE_SIDE_PANEL), ELECTOR_TYPE_CODE_TEXT));
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (view);
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkTextIter start;
  GtkTextIter line;

  show_simulate (window);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  gtk_widget_grab_focus (GTK_WIDGET (view));
  gtk_text_buffer_get_start_iter (buffer, &start);
  g_assert_true (gtk_text_iter_forward_search (&start, "self.send(sender, \"OK\")", 0, &line, NULL, NULL));
  gtk_text_buffer_place_cursor (buffer, &line);
  gtk_text_buffer_insert_interactive_at_cursor (buffer, "# ", -1, TRUE);
  ui_fixture_wait_until (runs_draft, elector_window_get_editor (window));
  ui_fixture_act (window, "win.show-inspector");
  pause_at (simulation, elector_simulation_get_time (simulation) + 15 * ELECTOR_MSEC);
  gtk_text_view_scroll_to_mark (view, gtk_text_buffer_get_insert (buffer), 0, TRUE, 0, 0.5);
}

static gboolean
is_solved (gpointer page)
{
  return !elector_exercise_page_is_busy (page) && elector_exercise_page_get_solution (page) != NULL;
}

static void
show_exercise (ElectorWindow *window)
{
  GtkWidget *form;

  ui_fixture_act (window, "win.show-exercise");
  gtk_toggle_button_set_active (ui_fixture_get_child (find (window, ELECTOR_TYPE_EXERCISE_PAGE), "reveal"), TRUE);
  form = find (window, ELECTOR_TYPE_EXERCISE_FORM);
  gtk_editable_set_text (ui_fixture_get_child (form, "ids"), "0..7");
  gtk_editable_set_text (ui_fixture_get_child (form, "crashed"), "7");
  gtk_editable_set_text (ui_fixture_get_child (form, "initiators"), "4");
  ui_fixture_wait_until (is_solved, find (window, ELECTOR_TYPE_EXERCISE_PAGE));
}

static void
show_learn (ElectorWindow *window)
{
  GtkWidget *page;

  activate (window, "win.show-page", "learn");
  page = find (window, ELECTOR_TYPE_LEARN_PAGE);
  ui_fixture_wait_until (ui_fixture_is_filled, ui_fixture_get_child (page, "systems"));
  ui_fixture_wait_frame (page);
  ui_fixture_act (page, "learn.toggle-animation");
  pause_at (elector_view_get_simulation (find (page, ELECTOR_TYPE_STAGE)), 835 * ELECTOR_MSEC);
}

/* Part (d) of Figure 8, with the earlier parts below it. */
static void
show_lesson (ElectorWindow *window)
{
  GtkWidget *bar = find (window, ELECTOR_TYPE_LESSON_BAR);

  activate (window, "win.start-lesson", "figure-8");
  for (guint i = 0; i < 7; i++)
    ui_fixture_act (bar, "lesson.skip");
  g_assert_true (gtk_widget_activate_action (bar, "lesson.answer", "u", TRUE));
  ui_fixture_act (bar, "lesson.finish");
}

/* A question after a wrong guess of the class. */
static void
show_slide (ElectorWindow *window)
{
  GtkWidget *bar = find (window, ELECTOR_TYPE_LESSON_BAR);

  g_assert_true (
      gtk_widget_activate_action (GTK_WIDGET (window), "win.show-lesson-step", "(su)", "split-brain-and-terms", 6));
  ui_fixture_act (window, "win.hall");
  g_assert_true (gtk_widget_activate_action (bar, "lesson.answer", "u", 1));
  ui_fixture_act (bar, "lesson.finish");
}

static void
show_presentation (ElectorWindow *window)
{
  show_simulate (window);
  ui_fixture_act (window, "win.hall");
}

static gboolean
has_plot (gpointer page)
{
  return ui_fixture_find (page, ELECTOR_TYPE_PLOT) != NULL;
}

static void
show_showdown (ElectorWindow *window)
{
  GtkWidget *page = find (window, ELECTOR_TYPE_SHOWDOWN_PAGE);

  activate (window, "win.show-page", "showdown");
  activate (page, "showdown.show-claim", "partitions");
  pause_at (elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page)), 8 * ELECTOR_SEC);
}

static void
show_showdown_details (ElectorWindow *window)
{
  GtkWidget *page = find (window, ELECTOR_TYPE_SHOWDOWN_PAGE);

  show_showdown (window);
  gtk_toggle_button_set_active (ui_fixture_get_child (page, "details_button"), TRUE);
  ui_fixture_wait_until (has_plot, page);
}

static gboolean
has_report (gpointer window)
{
  GtkWidget *report = ui_fixture_find (window, ELECTOR_TYPE_REPORT_VIEW);

  return report != NULL && gtk_widget_get_mapped (report);
}

static gboolean
contains_text (GtkWidget *widget, const char *text)
{
  if (GTK_IS_LABEL (widget))
    return strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (contains_text (child, text))
      return TRUE;
  return FALSE;
}

/* The first incident in the recorded etcd logs that a slow disk caused. */
static void
show_diagnosis (ElectorWindow *window)
{
  g_autoptr (GFile) logs = g_file_new_for_path ("tests/logs/diagnosis/recordings/etcd");
  GtkSingleSelection *topics;

  elector_window_open (window, &logs, 1);
  ui_fixture_wait_until (has_report, window);
  topics = ui_fixture_get_child (find (window, ELECTOR_TYPE_REPORT_VIEW), "selection");
  for (guint i = 1; !contains_text (find (window, ELECTOR_TYPE_TOPIC_VIEW), "cause: slow disk"); i++)
    {
      g_assert_cmpuint (i, <, g_list_model_get_n_items (G_LIST_MODEL (topics)));
      gtk_single_selection_set_selected (topics, i);
    }
}

static void
show_scenario (ElectorWindow *window, const char *id, ElectorTime time)
{
  activate (window, "win.show-scenario", id);
  pause_at (ui_fixture_get_simulation (window), time + ELECTOR_SEC / 10);
  pause_at (ui_fixture_get_simulation (window), time);
}

/* An election with logs, stepped back, so that the diagram and the event log show what is to come. */
static void
show_diagram (ElectorWindow *window)
{
  g_settings_set_boolean (elector_settings_get (), "show-timeline", TRUE);
  show_scenario (window, "figure-8", 2280 * ELECTOR_MSEC);
}

static void
show_inspector (ElectorWindow *window)
{
  show_scenario (window, "partition-raft", 3 * ELECTOR_SEC);
  g_assert_true (gtk_widget_activate_action (find (window, ELECTOR_TYPE_SIMULATE_PAGE), "simulate.inspect", "u", 1));
}

static void
show_resource (ElectorWindow *window)
{
  show_scenario (window, "no-fencing", 8 * ELECTOR_SEC);
}

/* Too many messages for their signs, on the stage and in the diagram. */
static void
show_crowd (ElectorWindow *window)
{
  ElectorSimulation *simulation = NULL;
  g_autoptr (GFile) file = g_file_new_for_path ("tests/ui/screenshots/crowd.elector");

  g_settings_set_boolean (elector_settings_get (), "show-timeline", TRUE);
  elector_window_open (window, &file, 1);
  simulation = ui_fixture_get_simulation (window);
  while (elector_state_count_flights (elector_simulation_get_state (simulation)) <= ELECTOR_STAGE_MAX_LETTERS)
    pause_at (simulation, elector_simulation_get_time (simulation) + 10 * ELECTOR_MSEC);
}

static gboolean
is_graded (gpointer window)
{
  return elector_coursework_get_grade (elector_window_get_coursework (window)) != NULL
         && !elector_coursework_is_busy (elector_window_get_coursework (window));
}

static void
show_assignment (ElectorWindow *window)
{
  activate (window, "win.start-assignment", "bully");
  ui_fixture_wait_until (is_graded, window);
  elector_player_set_playing (ELECTOR_PLAYER (ui_fixture_get_simulation (window)), FALSE);
  activate (window, "win.focus-assignment", "checks");
}

static void
show_lab (ElectorWindow *window)
{
  activate (window, "win.show-page", "lab");
}

static void
show_options (ElectorWindow *window)
{
  GtkWidget *page = NULL;

  show_lab (window);
  page = find (window, ELECTOR_TYPE_LAB_PAGE);
  ui_fixture_wait_frame (page);
  gtk_drop_down_set_selected (ui_fixture_get_child (page, "algorithm"), 1);
  gtk_list_box_select_row (ui_fixture_get_child (page, "questions"),
                           GTK_LIST_BOX_ROW (gtk_widget_get_last_child (ui_fixture_get_child (page, "questions"))));
}

static gboolean
has_forecast (gpointer view)
{
  return gtk_widget_get_mapped (view) && !elector_settings_view_is_busy (view);
}

static void
type_timeout (ElectorWindow *window, const char *text)
{
  GtkWidget *view = find (window, ELECTOR_TYPE_SETTINGS_VIEW);
  GtkWidget *label = ui_fixture_find_label (view, "election-timeout (ms)");

  gtk_editable_set_text (GTK_EDITABLE (gtk_label_get_mnemonic_widget (GTK_LABEL (label))), text);
  ui_fixture_wait_until (has_forecast, view);
}

static void
show_settings (ElectorWindow *window)
{
  elector_settings_view_set_runs (ELECTOR_SETTINGS_VIEW (find (window, ELECTOR_TYPE_SETTINGS_VIEW)), 20);
  activate (window, "win.show-preset", "etcd");
  ui_fixture_wait_mapped (find (window, ELECTOR_TYPE_SETTINGS_VIEW));
  gtk_spin_button_set_value (ui_fixture_get_child (find (window, ELECTOR_TYPE_SETTINGS_VIEW), "sites"), 2);
  type_timeout (window, "2000");
}

static void
show_refused_settings (ElectorWindow *window)
{
  show_settings (window);
  type_timeout (window, "50");
}

/* Raft without writes, and its diagram after a partition. */
static void
show_partition (ElectorWindow *window)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  activate (window, "win.choose-algorithm", "raft");
  pause_at (simulation, 852 * ELECTOR_MSEC);
  ui_fixture_do (simulation, "partition 1,2,3,4|5");
  pause_at (simulation, 2200 * ELECTOR_MSEC);
  g_settings_set_boolean (elector_settings_get (), "show-timeline", TRUE);
}

static void
show_logs (ElectorWindow *window)
{
  ui_fixture_act (window, "win.diagnose-logs");
}

static void
open_setup (ElectorWindow *window)
{
  ui_fixture_act (find (window, ELECTOR_TYPE_SIMULATE_PAGE), "simulate.setup");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  while (elector_effect_view_is_busy (ELECTOR_EFFECT_VIEW (find (window, ELECTOR_TYPE_EFFECT_VIEW))))
    g_main_context_iteration (NULL, TRUE);
}

/* A follower has just timed out, although the leader is up. */
static void
show_setup (ElectorWindow *window)
{
  g_autoptr (ElectorSimulation) source = ui_fixture_simulate (
      "[run]\nalgorithm=raft\n[raft]\nelection-timeout=400ms..800ms\n[network]\nloss=20%\n", 3 * ELECTOR_SEC);
  const ElectorState *state = elector_simulation_get_state (source);

  for (guint64 before = state->elections; state->elections == before;)
    pause_at (source, state->time + 5 * ELECTOR_MSEC);
  elector_simulation_set_scenario (ui_fixture_get_simulation (window), elector_simulation_get_scenario (source));
  pause_at (ui_fixture_get_simulation (window), state->time + 20 * ELECTOR_MSEC);
  open_setup (window);
}

static void
show_preset_setup (ElectorWindow *window)
{
  show_scenario (window, "kafka-failover", 0);
  open_setup (window);
}

static void
show_export (ElectorWindow *window)
{
  show_simulate (window);
  ui_fixture_act (window, "win.export");
}

static void
show_links (ElectorWindow *window)
{
  elector_link_dialog_present (GTK_WIDGET (window), ui_fixture_get_simulation (window), 1);
}

static void
show_legend (ElectorWindow *window)
{
  ui_fixture_act (window, "win.signs");
}

static void
show_help (ElectorWindow *window)
{
  ui_fixture_act (window, "win.help");
}

const Scene scenes[] = {
  { "simulate", show_this_step, TRUE },
  { "all-code", show_simulate, FALSE },
  { "stale-read", show_stale_read, TRUE },
  { "learn", show_learn, TRUE },
  { "exercise", show_exercise, TRUE },
  { "lesson", show_lesson, TRUE },
  { "slide", show_slide, TRUE },
  { "presentation", show_presentation },
  { "showdown", show_showdown, TRUE },
  { "diagnosis", show_diagnosis, TRUE },
  { "editor", show_editor, TRUE },
  { "showdown-details", show_showdown_details },
  { "diagram", show_diagram },
  { "inspector", show_inspector },
  { "resource", show_resource },
  { "crowd", show_crowd },
  { "assignment", show_assignment },
  { "lab", show_lab },
  { "options", show_options },
  { "settings", show_settings },
  { "settings-refused", show_refused_settings },
  { "partition", show_partition },
  { "logs", show_logs },
  { "setup", show_setup, TRUE },
  { "setup-preset", show_preset_setup },
  { "export", show_export },
  { "links", show_links },
  { "legend", show_legend },
  { "help", show_help },
  { NULL },
};
/* --- Windows --- */

/* Every scene starts from the settings of a first start. */
static void
reset_settings (void)
{
  GSettings *settings = elector_settings_get ();
  g_autoptr (GSettingsSchema) schema = NULL;
  g_auto (GStrv) keys = NULL;

  g_object_get (settings, "settings-schema", &schema, NULL);
  keys = g_settings_schema_list_keys (schema);
  for (guint i = 0; keys[i] != NULL; i++)
    g_settings_reset (settings, keys[i]);
}

ElectorWindow *
scenes_open_window (int width, int height)
{
  ElectorWindow *window;

  reset_settings ();
  g_settings_set_int (elector_settings_get (), "window-width", width);
  g_settings_set_int (elector_settings_get (), "window-height", height);
  window = ui_fixture_open_window ();
  /* The window offers to restore the unsaved run of the previous scene. */
  gtk_widget_activate_action (GTK_WIDGET (window), "win.discard-lost", NULL);
  return window;
}

/* Returns the dialog that a scene has opened, or else the window. */
GtkWidget *
scenes_get_front_window (ElectorWindow *window)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *other = windows; other != NULL; other = other->next)
    if (other->data != window && gtk_widget_get_visible (other->data))
      return other->data;
  return GTK_WIDGET (window);
}

void
scenes_close_windows (ElectorWindow *window)
{
  while (scenes_get_front_window (window) != GTK_WIDGET (window))
    gtk_window_destroy (GTK_WINDOW (scenes_get_front_window (window)));
  gtk_window_destroy (GTK_WINDOW (window));
}

/* Returns NULL while the window waits to be redrawn. */
GskRenderNode *
scenes_snapshot (GtkWidget *window)
{
  g_autoptr (GdkPaintable) paintable = gtk_widget_paintable_new (window);
  GtkSnapshot *snapshot = gtk_snapshot_new ();

  gdk_paintable_snapshot (paintable, snapshot, gdk_paintable_get_intrinsic_width (paintable),
                          gdk_paintable_get_intrinsic_height (paintable));
  return gtk_snapshot_free_to_node (snapshot);
}

/* As the desktop's setting for large text does. */
void
scenes_set_text_scale (double scale)
{
  g_object_set (gtk_settings_get_default (), "gtk-xft-dpi", (int) (scale * 96 * 1024), NULL);
}

/* Returns the button for a value of the step's control. */
static GtkWidget *
find_value (ElectorLessonBar *bar, guint value)
{
  GtkWidget *button = gtk_widget_get_first_child (
      GTK_WIDGET (gtk_widget_get_template_child (GTK_WIDGET (bar), ELECTOR_TYPE_LESSON_BAR, "values")));

  while (value-- > 0)
    button = gtk_widget_get_next_sibling (button);
  return button;
}

/* Visits each step of a lesson at its end, and also while it waits for the learner. */
void
scenes_walk_lesson (ElectorWindow *window, const char *id, gboolean as_slides, SceneVisitor visit, gpointer data)
{
  ElectorLessonBar *bar = ELECTOR_LESSON_BAR (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_LESSON_BAR));
  guint n_steps;

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.start-lesson", "s", id));
  g_assert_nonnull (elector_lesson_bar_get_lesson (bar));
  if (as_slides)
    ui_fixture_act (window, "win.hall");
  n_steps = elector_lesson_bar_get_lesson (bar)->steps->len;
  for (guint i = 1; i <= n_steps; i++)
    {
      g_autofree char *question = g_strdup_printf ("%s-%02u-a", id, i);
      const ElectorLessonStep *step = elector_lesson_bar_get_step (bar);

      if (step->question != NULL || step->task != NULL || step->initial == ELECTOR_LESSON_NO_VALUE)
        visit (window, question, data);
      for (guint k = 0; k < MAX (step->n_values, 1); k++)
        {
          g_autofree char *end =
              step->n_values > 0 ? g_strdup_printf ("%s-%02u-b%u", id, i, k + 1) : g_strdup_printf ("%s-%02u-b", id, i);

          if (step->n_values > 0)
            g_signal_emit_by_name (find_value (bar, k), "clicked");
          gtk_widget_activate_action (GTK_WIDGET (bar), "lesson.show", NULL);
          gtk_widget_activate_action (GTK_WIDGET (bar), "lesson.finish", NULL);
          visit (window, end, data);
        }
      if (i < n_steps)
        ui_fixture_act (bar, "lesson.next");
    }
  if (as_slides)
    ui_fixture_act (window, "win.hall");
}
