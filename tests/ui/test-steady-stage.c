/* SPDX-License-Identifier: GPL-3.0-or-later */

/* All panes show one moment, the nodes stay in place, and a write can be followed, presented and exported. */

#include "run-fixture.h"
#include "ui-fixture.h"
#include "run/code-lights.h"
#include "run/step-text.h"
#include "session/fault-tools.h"
#include "ui/views/code/code-view-private.h"
#include "ui/views/export/elector-export-dialog.h"
#include "ui/pages/showdown/elector-showdown-page.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/stage/elector-log-grid-view.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/elector-presentable.h"
#include "ui/widgets/helpers.h"

typedef struct
{
  GtkWidget *window;
  GtkWidget *page;
  GtkWidget *stage;
  ElectorSimulation *simulation;
  gint64 now;
  guint n_frames;
  guint n_compared;
  int step_height;
} Fixture;

static gint64
clock_cb (gpointer self)
{
  return ((Fixture *) self)->now;
}

static void
set_up (Fixture *self, gconstpointer data)
{
  g_settings_set_int (elector_settings_get (), "window-width", 1280);
  g_settings_set_int (elector_settings_get (), "window-height", 768);
  self->window = GTK_WIDGET (elector_window_new (NULL));
  self->simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (self->window));
  self->page = ui_fixture_get_child (self->window, "simulate");
  self->stage = ui_fixture_get_child (self->page, "stage");
  elector_simulation_set_clock (self->simulation, clock_cb, self);
  gtk_window_present (GTK_WINDOW (self->window));
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  ui_fixture_close (GTK_WINDOW (self->window));
}

/* --- One moment --- */

static void
painted_cb (Fixture *self)
{
  ElectorCodeView *code = elector_side_panel_get_code (ui_fixture_get_child (self->page, "panel"));
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  guint step = elector_simulation_get_step (self->simulation);

  if (self->n_frames == 0)
    g_assert_cmpint (elector_simulation_get_time (self->simulation), ==, 0);
  g_assert_true (gtk_widget_get_mapped (GTK_WIDGET (code->view)));
  g_assert_cmpint (gtk_widget_get_width (GTK_WIDGET (code)), >, 350);
  if (step > 0 && self->n_frames >= 5)
    {
      int line = elector_code_lights_find_line (elector_code_view_get_listing (code), trace, step);
      g_autofree char *title =
          g_strdup_printf ("Line %d · run by node %u", line + 1, elector_trace_get_record (trace, step)->node);

      g_assert_cmpstr (gtk_label_get_text (code->status_title), ==, title);
      g_assert_nonnull (elector_code_lights_find (code->lights, (guint) line));
      self->n_compared++;
    }
  if (++self->n_frames % 30 == 5)
    elector_simulation_toggle_crash (self->simulation, 5);
  self->now += 500 * ELECTOR_MSEC;
}

static gboolean
has_played (gpointer self)
{
  return ((Fixture *) self)->n_frames >= 120;
}

static void
test_one_moment (Fixture *self, gconstpointer data)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (self->window);

  self->now = 5 * ELECTOR_SEC; /* The window takes long to appear. */
  g_signal_connect_swapped (clock, "after-paint", G_CALLBACK (painted_cb), self);
  ui_fixture_wait_until (has_played, self);
  g_signal_handlers_disconnect_by_data (clock, self);
  g_assert_cmpuint (self->n_compared, >, 20);
}

/* While the run plays, This Step is of the current key event in every frame, under the time of its event. */
static void
painted_step_cb (Fixture *self)
{
  ElectorCodeView *code = elector_side_panel_get_code (ui_fixture_get_child (self->page, "panel"));
  ElectorTrace *trace = elector_simulation_get_trace (self->simulation);
  const ElectorBeat *beat = elector_simulation_get_beat (self->simulation);
  guint event = elector_trace_find_event (trace, beat->step != 0 ? beat->step : beat->position);
  g_autofree char *what = elector_step_text_format_title (trace, event);
  g_autofree char *time = elector_format_seconds (elector_trace_get_record (trace, event)->time);
  g_autofree char *title = g_strconcat (time, " · ", what, NULL);

  g_assert_cmpstr (gtk_label_get_text (ui_fixture_get_child (code->step_view, "title")), ==, title);
  g_assert_cmpint (gtk_widget_get_height (GTK_WIDGET (code->step_view)), ==, self->step_height);
  self->n_compared += beat->step != 0;
  if (++self->n_frames % 30 == 5)
    elector_simulation_toggle_crash (self->simulation, 5);
  self->now += 500 * ELECTOR_MSEC;
}

static graphene_rect_t
locate_first_node (Fixture *self)
{
  graphene_rect_t bounds;

  for (guint i = 0; i < 3; i++)
    ui_fixture_wait_frame (self->window);
  g_assert_true (
      gtk_widget_compute_bounds (ui_fixture_find (self->stage, ELECTOR_TYPE_NODE_DISC), self->window, &bounds));
  return bounds;
}

static void
test_this_step (Fixture *self, gconstpointer data)
{
  ElectorCodeView *code = elector_side_panel_get_code (ui_fixture_get_child (self->page, "panel"));
  GdkFrameClock *clock = gtk_widget_get_frame_clock (self->window);
  graphene_rect_t before, after;

  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  before = locate_first_node (self);
  elector_code_view_show_step (code, TRUE);
  after = locate_first_node (self);
  g_assert_true (graphene_rect_equal (&before, &after));
  self->step_height = gtk_widget_get_height (GTK_WIDGET (code->step_view));
  g_signal_connect_swapped (clock, "after-paint", G_CALLBACK (painted_step_cb), self);
  ui_fixture_wait_until (has_played, self);
  g_signal_handlers_disconnect_by_data (clock, self);
  g_assert_cmpuint (self->n_compared, >, 20);
}

/* --- Writes --- */

static void
pass (Fixture *self, guint seconds)
{
  ElectorTime time = elector_simulation_get_time (self->simulation) + seconds * ELECTOR_SEC;

  elector_run_advance (elector_simulation_get_run (self->simulation), time);
  if (seconds > 0)
    elector_simulation_seek_time (self->simulation, time);
  for (guint i = 0; i < 3; i++)
    ui_fixture_wait_frame (self->window);
}

static void
show (Fixture *self, const char *text)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);

  elector_simulation_set_scenario (self->simulation, scenario);
  pass (self, 3);
}

static void
press (Fixture *self, const char *id, guint seconds)
{
  GtkWidget *button = ui_fixture_get_child (ui_fixture_get_child (self->page, "troubles"), id);

  g_assert_true (gtk_widget_get_mapped (button));
  g_signal_emit_by_name (button, "clicked");
  pass (self, seconds);
}

/* Presses Write, and chooses one of several leaders, which are counted in the order of their ids. */
static void
write_to (Fixture *self, guint index, const char *remark)
{
  g_autofree char *item = NULL;
  ElectorNodeId leaders[3] = { 0 };
  GtkWidget *label = NULL;

  elector_state_find_leaders (elector_simulation_get_state (self->simulation), leaders, 3);
  item = g_strdup_printf ("Write to %u%s", leaders[index], remark);
  press (self, "write", 0);
  label = ui_fixture_find_label (ui_fixture_get_child (self->page, "troubles"), item);
  g_assert_nonnull (label);
  g_signal_emit_by_name (gtk_widget_get_parent (label), "clicked");
  g_assert_cmpuint (elector_run_get_last (elector_simulation_get_run (self->simulation))->fault.node, ==,
                    leaders[index]);
  pass (self, 1);
}

static void
drag (GtkWidget *widget, double x, double y, double dx, double dy)
{
  gpointer gesture = ui_fixture_find_controller (widget, GTK_TYPE_GESTURE_DRAG);

  g_signal_emit_by_name (gesture, "drag-begin", x, y);
  g_signal_emit_by_name (gesture, "drag-update", dx, dy);
  g_signal_emit_by_name (gesture, "drag-end", dx, dy);
}

static void
test_discarded_write (Fixture *self, gconstpointer data)
{
  g_autofree char *text = NULL;
  graphene_rect_t before, after;
  ElectorFateChange write;
  GtkWidget *node = NULL;
  int y = 0;

  show (self, "[run]\nalgorithm=raft\n");
  press (self, "split", 0);
  node = ui_fixture_find (self->stage, ELECTOR_TYPE_NODE_DISC);
  g_assert_true (gtk_widget_compute_bounds (node, self->window, &before));
  pass (self, 5);
  write_to (self, 0, "");
  write_to (self, 1, " · Old leader");
  elector_simulation_set_playing (self->simulation, FALSE);
  pass (self, 0);
  g_assert_true (gtk_widget_compute_bounds (node, self->window, &after));
  g_assert_true (graphene_rect_equal (&before, &after));

  press (self, "split", 2);
  text = elector_stage_describe (ELECTOR_STAGE (self->stage), TRUE);
  g_assert_nonnull (strstr (text, ": accepted; write x=2 to node 5: discarded, never confirmed."));
  y = gtk_widget_get_height (self->stage) - 20;
  g_assert_true (elector_stage_find_operation (ELECTOR_STAGE (self->stage), 340, y, &write));
  g_assert_cmpint (write.fate, ==, ELECTOR_FATE_DISCARDED);
  drag (self->stage, 340, y, 0, 0);
  g_assert_cmpint (elector_simulation_get_time (self->simulation), ==,
                   elector_trace_get_record (elector_simulation_get_trace (self->simulation), write.position)->time);
}

static void
test_write_targets (Fixture *self, gconstpointer data)
{
  show (self, "[run]\nalgorithm=bully\n");
  press (self, "write", 0);
  g_assert_cmpuint (elector_run_get_last (elector_simulation_get_run (self->simulation))->fault.node, ==, 5);
  press (self, "split", 3);
  write_to (self, 0, "");
  write_to (self, 1, "");
  g_assert_cmpuint (elector_simulation_get_state (self->simulation)->client.lost, ==, 1);
  ui_fixture_do (self->simulation, "partition 1,5|2|3,4");
  pass (self, 3);
  write_to (self, 2, "");
}

/* An instruction follows the cursor until it is closed, and never moves the nodes. */
static void
test_instruction (Fixture *self, gconstpointer data)
{
  static const char *const actions[] = { "write 5", "partition 1,5|2,3,4", "write 4", "read 5" };
  GtkWidget *headline = ui_fixture_get_child (self->page, "headline");
  GtkWidget *instruction = ui_fixture_get_child (ui_fixture_get_child (headline, "status"), "instruction");
  graphene_rect_t before, after;
  ElectorScenarioParts parts;

  gtk_widget_activate_action (self->window, "win.show-scenario", "s", "stale-read");
  before = locate_first_node (self);
  g_assert_cmpstr (gtk_label_get_text (ui_fixture_get_child (headline, "sentence")), ==, "All nodes follow node 5.");
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      g_assert_true (gtk_widget_get_mapped (instruction));
      ui_fixture_do (self->simulation, actions[i]);
      pass (self, 3);
    }
  g_assert_false (gtk_widget_get_mapped (instruction));
  ui_fixture_act (self->window, "win.reset");
  pass (self, 1);
  g_assert_true (gtk_widget_get_mapped (instruction));
  g_signal_emit_by_name (gtk_widget_get_next_sibling (instruction), "clicked");
  press (self, "write", 1);
  g_assert_false (gtk_widget_get_mapped (instruction));
  after = locate_first_node (self);
  g_assert_true (graphene_rect_equal (&before, &after));
  gtk_widget_activate_action (self->window, "win.show-scenario", "s", "stale-read");
  pass (self, 0);
  g_assert_true (gtk_widget_get_mapped (instruction));
  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (self->simulation));
  parts.seed++;
  elector_tools_repeat_with (self->simulation, &parts);
  pass (self, 1);
  g_assert_true (gtk_widget_get_mapped (instruction));
}

/* Other settings drop a scenario's point, whose long sentence has more room than a caption. */
static void
test_dropped_point (Fixture *self, gconstpointer data)
{
  graphene_rect_t before, after;
  ElectorScenarioParts parts;

  gtk_widget_activate_action (self->window, "win.show-scenario", "s", "slow-network");
  before = locate_first_node (self);
  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (self->simulation));
  parts.seed++;
  elector_tools_repeat_with (self->simulation, &parts);
  g_assert_cmpint (elector_simulation_get_point (self->simulation), ==, ELECTOR_NEVER);
  after = locate_first_node (self);
  g_assert_true (graphene_rect_equal (&before, &after));
}

/* This status has four sentences and three buttons. */
static void
test_long_status (Fixture *self, gconstpointer data)
{
  static const char *const actions[] = { "write 5", "partition 1,5|2,3,4", "write 4", "write 5", "heal" };
  GtkWidget *status = ui_fixture_get_child (ui_fixture_get_child (self->page, "headline"), "status");
  int height = 0;

  gtk_window_set_default_size (GTK_WINDOW (self->window), 1260, 768);
  show (self, "[run]\nalgorithm=bully\n");
  height = gtk_widget_get_height (self->stage);
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      ui_fixture_do (self->simulation, actions[i]);
      pass (self, 3);
    }
  ui_fixture_do (self->simulation, "loss 50%");
  ui_fixture_wait_outlook (self->simulation, self->window);
  pass (self, 0);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (status, "option")));
  ui_fixture_assert_whole_status (status);
  g_assert_cmpint (gtk_widget_get_height (self->stage), ==, height);
}

/* With a larger font, "Resume" is wider than the least width of its button. */
static void
test_play_button (Fixture *self, gconstpointer data)
{
  GtkWidget *play = ui_fixture_get_child (ui_fixture_get_child (self->page, "controls"), "play");
  int width = 0;

  g_object_set (gtk_settings_get_default (), "gtk-xft-dpi", 144 * 1024, NULL);
  show (self, "[run]\nalgorithm=bully\n");
  width = gtk_widget_get_width (play);
  elector_simulation_set_playing (self->simulation, !elector_simulation_get_playing (self->simulation));
  pass (self, 0);
  g_assert_cmpint (gtk_widget_get_width (play), ==, width);
  gtk_settings_reset_property (gtk_settings_get_default (), "gtk-xft-dpi");
}

static void
test_line_from_the_header (Fixture *self, gconstpointer data)
{
  show (self, "[run]\nalgorithm=bully\n");
  drag (ui_fixture_get_child (self->page, "stage_area"), 310, 60, 190, 460);
  g_assert_true (elector_simulation_get_network (self->simulation)->partitioned);
}

static void
test_forecast_hides_logs (Fixture *self, gconstpointer data)
{
  show (self, "tag=experiment\n[run]\npreset=mongodb\n");
  g_assert_false (gtk_widget_get_mapped (ui_fixture_find (self->stage, ELECTOR_TYPE_LOG_GRID_VIEW)));
  show (self, "[run]\npreset=mongodb\n");
  g_assert_true (gtk_widget_get_mapped (ui_fixture_find (self->stage, ELECTOR_TYPE_LOG_GRID_VIEW)));
}

/* After a write the logs matter, and a change of a setting replays that write. */
static void
test_log_room (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorScenario) other = run_fixture_make ("[run]\nalgorithm=raft\n[faults]\n1=1s writes 100ms\n");
  graphene_rect_t before, after;
  ElectorScenarioParts parts;

  show (self, "[run]\nalgorithm=raft\n");
  before = locate_first_node (self);
  press (self, "write", 1);
  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (self->simulation));
  parts.seed++;
  elector_tools_repeat_with (self->simulation, &parts);
  after = locate_first_node (self);
  g_assert_true (graphene_rect_equal (&before, &after));

  elector_simulation_visit (self->simulation, elector_visit_new (ELECTOR_VISIT_PLAIN, NULL), elector_run_new (other),
                            0);
  after = locate_first_node (self);
  g_assert_cmpfloat (after.origin.x, <, before.origin.x); /* Planned writes get more room. */
  elector_simulation_go_back (self->simulation);
  after = locate_first_node (self);
  g_assert_true (graphene_rect_equal (&before, &after));
}

static void
test_showdown_caption (Fixture *self, gconstpointer data)
{
  GtkWidget *page = NULL;
  ElectorShowdown *showdown = NULL;

  gtk_widget_activate_action (self->window, "win.show-page", "s", "showdown");
  page = ui_fixture_find (self->window, ELECTOR_TYPE_SHOWDOWN_PAGE);
  showdown = elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page));
  for (int has_fault = FALSE; has_fault <= TRUE; has_fault++)
    {
      gtk_widget_activate_action (page, "showdown.show-claim", "s", "ping-pong");
      for (ElectorNodeId node = 1; node <= 3 && has_fault; node++)
        elector_simulation_toggle_crash (elector_showdown_get_contestant (showdown, 0), node);
      elector_player_set_playing (ELECTOR_PLAYER (showdown), FALSE);
      while (elector_simulation_get_time (elector_showdown_get_contestant (showdown, 0)) < 13 * ELECTOR_SEC)
        elector_player_seek_time (ELECTOR_PLAYER (showdown), 13 * ELECTOR_SEC);
      pass (self, 0);
      g_assert_cmpint (strstr (gtk_label_get_text (ui_fixture_get_child (page, "reason")), "it follows the new leader")
                           == NULL,
                       ==, has_fault);
    }
}

/* --- Presenting and exporting --- */

static void
test_presentation_bar (Fixture *self, gconstpointer data)
{
  GtkWidget *leave = gtk_widget_get_last_child (ui_fixture_get_child (self->page, "controls_overlay"));

  show (self, "[run]\nalgorithm=raft\n");
  for (int is_lesson = FALSE; is_lesson <= TRUE; is_lesson++)
    {
      if (is_lesson)
        gtk_widget_activate_action (self->window, "win.show-lesson-step", "(su)", "raft-election", 1);
      ui_fixture_act (self->window, "win.hall");
      ELECTOR_PRESENTABLE_GET_IFACE (self->page)
          ->present (ELECTOR_PRESENTABLE (self->page), ELECTOR_PRESENTATION_CONTROLS);
      g_assert_cmpint (gtk_widget_is_visible (ui_fixture_get_child (self->page, "bar_troubles")), ==, !is_lesson);
      g_assert_true (gtk_widget_is_visible (leave));
      g_signal_emit_by_name (leave, "clicked");
      g_assert_false (gtk_widget_has_css_class (self->window, "hall"));
    }
}

static gboolean
has_picture (gpointer picture)
{
  return gtk_picture_get_paintable (picture) != NULL;
}

static void
test_export (Fixture *self, gconstpointer data)
{
  g_autoptr (GList) windows = NULL;
  GtkWidget *dialog = NULL;

  show (self, "[run]\nalgorithm=raft\n");
  ui_fixture_act (self->page, "simulate.maximize-diagram");
  pass (self, 1);
  ui_fixture_act (self->window, "win.export");
  windows = gtk_window_list_toplevels ();
  for (GList *item = windows; item != NULL; item = item->next)
    dialog = ELECTOR_IS_EXPORT_DIALOG (item->data) ? item->data : dialog;
  g_assert_cmpuint (adw_combo_row_get_selected (ui_fixture_get_child (dialog, "subject")), ==, ELECTOR_EXPORT_TIMELINE);
  g_assert_cmpstr (
      gtk_string_object_get_string (adw_combo_row_get_selected_item (ui_fixture_get_child (dialog, "stretch"))), ==,
      "The Visible Part");
  ui_fixture_wait_until (has_picture, ui_fixture_get_child (dialog, "preview"));
  ui_fixture_act (dialog, "export.copy");
  g_assert_true (gdk_content_formats_contain_mime_type (
      gdk_clipboard_get_formats (gtk_widget_get_clipboard (self->window)), "image/png"));
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add ("/steady-stage/one-moment", Fixture, NULL, set_up, test_one_moment, tear_down);
  g_test_add ("/steady-stage/this-step", Fixture, NULL, set_up, test_this_step, tear_down);
  g_test_add ("/steady-stage/discarded-write", Fixture, NULL, set_up, test_discarded_write, tear_down);
  g_test_add ("/steady-stage/write-targets", Fixture, NULL, set_up, test_write_targets, tear_down);
  g_test_add ("/steady-stage/instruction", Fixture, NULL, set_up, test_instruction, tear_down);
  g_test_add ("/steady-stage/dropped-point", Fixture, NULL, set_up, test_dropped_point, tear_down);
  g_test_add ("/steady-stage/long-status", Fixture, NULL, set_up, test_long_status, tear_down);
  g_test_add ("/steady-stage/play-button", Fixture, NULL, set_up, test_play_button, tear_down);
  g_test_add ("/steady-stage/line-from-the-header", Fixture, NULL, set_up, test_line_from_the_header, tear_down);
  g_test_add ("/steady-stage/forecast-hides-logs", Fixture, NULL, set_up, test_forecast_hides_logs, tear_down);
  g_test_add ("/steady-stage/log-room", Fixture, NULL, set_up, test_log_room, tear_down);
  g_test_add ("/steady-stage/presentation-bar", Fixture, NULL, set_up, test_presentation_bar, tear_down);
  g_test_add ("/steady-stage/export", Fixture, NULL, set_up, test_export, tear_down);
  g_test_add ("/steady-stage/showdown-caption", Fixture, NULL, set_up, test_showdown_caption, tear_down);
  return g_test_run ();
}
