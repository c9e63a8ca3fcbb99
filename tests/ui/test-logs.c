/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The diagnosis of cluster logs, in the window. */

#include "trace/event-text.h"
#include "ui/window/elector-window.h"
#include "ui/pages/logs/chart-paint.h"
#include "ui/pages/logs/elector-leadership-chart.h"
#include "ui/views/replay/elector-log-lines.h"
#include "ui/pages/logs/elector-logs-page.h"
#include "ui/pages/logs/elector-report-view.h"
#include "ui/pages/logs/elector-topic-view.h"
#include "ui/views/setup/elector-setup-panel.h"
#include "ui/views/stage/elector-stage.h"
#include "ui-fixture.h"

#include <adwaita.h>
#include <glib/gstdio.h>
#include <string.h>

#define DEPOSING_LINE "bb [term: 2] received a MsgAppResp message with higher term from aa [term: 4]"
#define SLOW_LINE "W | wal: sync duration of 1.5s, expected less than 1s <b>&amp;"

/* n2 leads term 2, and is deposed by n1, which has been away. n3 takes over, and later has a slow disk. */
static const char *const logs[] = {
  "2026-12-17 06:21:40.000000 I | raft: aa became follower at term 2\n"
  "2026-12-17 06:21:40.100000 I | raft: raft.node: aa elected leader bb at term 2\n"
  "2026-12-17 06:21:45.000000 I | raft: aa is starting a new election at term 2\n"
  "2026-12-17 06:21:45.000100 I | raft: aa became candidate at term 3\n"
  "2026-12-17 06:21:46.500000 I | raft: aa is starting a new election at term 3\n"
  "2026-12-17 06:21:46.500100 I | raft: aa became candidate at term 4\n",
  "2026-12-17 06:21:39.010100 I | raft: bb became leader at term 2\n"
  "2026-12-17 06:21:47.000000 I | raft: " DEPOSING_LINE "\n"
  "2026-12-17 06:21:47.000100 I | raft: bb became follower at term 4\n",
  "2026-12-17 06:21:39.020000 I | raft: raft.node: cc elected leader bb at term 2\n"
  "2026-12-17 06:21:48.000000 I | raft: cc became candidate at term 5\n"
  "2026-12-17 06:21:48.010000 I | raft: cc became leader at term 5\n"
  "2026-12-17 06:21:59.000000 " SLOW_LINE "\n",
};

static GtkWidget *
find (gpointer window, GType type)
{
  return ui_fixture_find (window, type);
}

static const char *
get_state (gpointer window)
{
  return gtk_stack_get_visible_child_name (ui_fixture_get_child (find (window, ELECTOR_TYPE_LOGS_PAGE), "stack"));
}

static gboolean
shows_report (gpointer window)
{
  return g_str_equal (get_state (window), "report");
}

static gboolean
shows_error (gpointer window)
{
  return ui_fixture_is_shown (ui_fixture_get_child (find (window, ELECTOR_TYPE_LOGS_PAGE), "error"));
}

static gboolean
shows_replay (gpointer window)
{
  return elector_run_is_recorded (elector_simulation_get_run (ui_fixture_get_simulation (window)));
}

static const char *
get_label (gpointer window, const char *id)
{
  return gtk_label_get_label (ui_fixture_get_child (find (window, ELECTOR_TYPE_REPORT_VIEW), id));
}

/* Whether a label in the widget shows this as part of its text. */
static gboolean
shows_text (GtkWidget *widget, const char *text)
{
  if (GTK_IS_LABEL (widget))
    return strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (shows_text (child, text))
      return TRUE;
  return FALSE;
}

static gboolean
topic_shows (gpointer window, const char *text)
{
  return shows_text (find (window, ELECTOR_TYPE_TOPIC_VIEW), text);
}

/* Opens the logs as a folder. */
static ElectorWindow *
open_logs (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autofree char *path = g_dir_make_tmp ("elector-logs-XXXXXX", NULL);
  g_autoptr (GFile) folder = g_file_new_for_path (path);
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < G_N_ELEMENTS (logs); i++)
    {
      g_ptr_array_add (files, g_strdup_printf ("%s/n%u.log", path, i + 1));
      g_assert_true (g_file_set_contents (files->pdata[i], logs[i], -1, NULL));
    }
  elector_window_open (window, &folder, 1);
  ui_fixture_wait_until (shows_report, window);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  for (guint i = 0; i < files->len; i++)
    g_unlink (files->pdata[i]);
  g_rmdir (path);
  return window;
}

static void
paste (ElectorWindow *window, const char *text)
{
  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (window)), text);
  ui_fixture_act (window, "win.paste-run");
}

static void
text_read_cb (GObject *clipboard, GAsyncResult *result, gpointer text)
{
  *(char **) text = gdk_clipboard_read_text_finish (GDK_CLIPBOARD (clipboard), result, NULL);
}

static gboolean
is_set (gpointer text)
{
  return *(char **) text != NULL;
}

static char *
read_clipboard (ElectorWindow *window)
{
  char *text = NULL;

  gdk_clipboard_read_text_async (gtk_widget_get_clipboard (GTK_WIDGET (window)), NULL, text_read_cb, &text);
  ui_fixture_wait_until (is_set, &text);
  return text;
}

/* The first screen has the answer, the cause, its line and the advice, and all of it can be copied. */
static void
test_answer (void)
{
  ElectorWindow *window = open_logs ();
  GtkWidget *topic = find (window, ELECTOR_TYPE_TOPIC_VIEW);
  g_autofree char *report = NULL, *settings = NULL;

  g_assert_true (ui_fixture_is_shown (topic));
  g_assert_nonnull (strstr (get_label (window, "events"), "n2 lost leadership"));
  g_assert_nonnull (strstr (get_label (window, "answer"), "n3"));
  g_assert_true (topic_shows (window, "n2 → n3 (term 5)"));
  g_assert_true (topic_shows (window, "n2.log:2"));
  g_assert_true (topic_shows (window, DEPOSING_LINE));
  ui_fixture_act (topic, "logs.copy");
  report = read_clipboard (window);
  g_assert_true (g_str_has_prefix (report, "## "));
  g_assert_nonnull (strstr (report, "\n### etcd"));
  g_assert_nonnull (strstr (report, DEPOSING_LINE));
  ui_fixture_act (topic, "logs.copy-settings");
  settings = read_clipboard (window);
  g_assert_nonnull (strstr (settings, "--pre-vote"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* Each kind of mark can be reached with the keys, and shows its lines as text. */
static void
test_timeline (void)
{
  ElectorWindow *window = open_logs ();
  GtkWidget *chart = find (window, ELECTOR_TYPE_LEADERSHIP_CHART);
  double right = gtk_widget_get_width (chart) - 8, lane_height = ELECTOR_CHART_LANE_HEIGHT;
  double top = ELECTOR_CHART_AXIS_HEIGHT + lane_height / 2;
  ElectorLeadershipChart *picker = ELECTOR_LEADERSHIP_CHART (chart);

  g_assert_cmpint (elector_leadership_chart_pick (picker, right, top)->kind, ==, ELECTOR_TOPIC_TENURE);
  g_assert_cmpint (elector_leadership_chart_pick (picker, right, top + lane_height)->kind, ==, ELECTOR_TOPIC_GAP);
  g_assert_cmpint (elector_leadership_chart_pick (picker, right, top + 3 * lane_height)->kind, ==,
                   ELECTOR_TOPIC_WARNING);
  gtk_widget_activate_action (chart, "chart.step", "i", 1);
  g_assert_true (topic_shows (window, "n3 led in term 5"));
  g_assert_true (topic_shows (window, "cc became leader at term 5"));
  gtk_widget_activate_action (chart, "chart.lane", "i", 1);
  g_assert_true (topic_shows (window, "Elector recognized no line of n1"));
  g_assert_true (topic_shows (window, "aa became candidate at term 4"));
  gtk_widget_activate_action (chart, "chart.lane", "i", 1);
  gtk_widget_activate_action (chart, "chart.lane", "i", 1);
  gtk_widget_activate_action (chart, "chart.jump", "i", 1);
  g_assert_true (topic_shows (window, SLOW_LINE));
  ui_fixture_close (GTK_WINDOW (window));
}

/* An added log joins the pasted one. */
static void
test_add (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autoptr (GFileIOStream) stream = NULL;
  g_autoptr (GFile) file = g_file_new_tmp ("elector-log-XXXXXX", &stream, NULL);

  g_assert_true (g_file_set_contents (g_file_peek_path (file), logs[2], -1, NULL));
  ui_fixture_act (window, "win.diagnose-logs");
  paste (window, logs[1]);
  ui_fixture_wait_until (shows_report, window);
  g_assert_true (topic_shows (window, "bb → no known successor"));
  elector_logs_page_add_files (ELECTOR_LOGS_PAGE (find (window, ELECTOR_TYPE_LOGS_PAGE)), &file, 1);
  ui_fixture_wait_until (shows_report, window);
  g_assert_true (topic_shows (window, "bb → elector-log-"));
  g_assert_false (topic_shows (window, "pasted text:2"));
  gtk_expander_set_expanded (GTK_EXPANDER (ui_fixture_find (find (window, ELECTOR_TYPE_TOPIC_VIEW), GTK_TYPE_EXPANDER)), TRUE);
  g_assert_true (topic_shows (window, "pasted text:2"));
  g_file_delete (file, NULL, NULL);
  ui_fixture_close (GTK_WINDOW (window));
}

static GtkWidget *
find_check_button (GtkWidget *widget, const char *text)
{
  GtkWidget *found = GTK_IS_CHECK_BUTTON (widget) && shows_text (widget, text) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_check_button (child, text);
  return found;
}

static void
toggle_file (ElectorWindow *window, const char *name)
{
  GtkCheckButton *button = GTK_CHECK_BUTTON (find_check_button (find (window, ELECTOR_TYPE_TOPIC_VIEW), name));

  gtk_check_button_set_active (button, !gtk_check_button_get_active (button));
  ui_fixture_wait_until (shows_report, window);
}

/* A file can be left out and taken back in, and the list of files stays open meanwhile. */
static void
test_leave_out (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autoptr (GFileIOStream) stream = NULL;
  g_autoptr (GFile) file = g_file_new_tmp ("elector-log-XXXXXX", &stream, NULL);

  g_assert_true (g_file_set_contents (g_file_peek_path (file), logs[2], -1, NULL));
  ui_fixture_act (window, "win.diagnose-logs");
  paste (window, logs[1]);
  ui_fixture_wait_until (shows_report, window);
  elector_logs_page_add_files (ELECTOR_LOGS_PAGE (find (window, ELECTOR_TYPE_LOGS_PAGE)), &file, 1);
  ui_fixture_wait_until (shows_report, window);
  elector_report_view_show_file (ELECTOR_REPORT_VIEW (find (window, ELECTOR_TYPE_REPORT_VIEW)), "");
  g_assert_true (topic_shows (window, "2 of 2 used"));
  g_assert_true (gtk_widget_child_focus (find (window, ELECTOR_TYPE_TOPIC_VIEW), GTK_DIR_TAB_FORWARD));
  g_assert_true (GTK_IS_CHECK_BUTTON (gtk_root_get_focus (GTK_ROOT (window))));
  toggle_file (window, "elector-log-");
  g_assert_nonnull (strstr (get_label (window, "answer"), "no leader is known"));
  g_assert_true (topic_shows (window, "Left out as requested"));
  g_assert_false (gtk_widget_get_sensitive (find_check_button (GTK_WIDGET (window), "pasted text")));
  toggle_file (window, "elector-log-");
  g_assert_nonnull (strstr (get_label (window, "answer"), "is the last known leader"));
  g_file_delete (file, NULL, NULL);
  ui_fixture_close (GTK_WINDOW (window));
}

/* A JSON record is quoted in short, and whole behind an expander. */
static void
test_short_quotes (void)
{
  const char *line = "{\"level\":\"warn\",\"ts\":\"2026-12-17T06:21:59.000Z\",\"caller\":\"wal/wal.go:802\","
                     "\"msg\":\"slow fdatasync\",\"took\":\"1.5s\"}";
  ElectorWindow *window = ui_fixture_open_window ();

  ui_fixture_act (window, "win.diagnose-logs");
  paste (window, line);
  ui_fixture_wait_until (shows_report, window);
  g_assert_true (topic_shows (window, "06:21:59.000 slow fdatasync took=1.5s"));
  g_assert_false (topic_shows (window, line));
  gtk_expander_set_expanded (GTK_EXPANDER (ui_fixture_find (find (window, ELECTOR_TYPE_TOPIC_VIEW), GTK_TYPE_EXPANDER)), TRUE);
  g_assert_true (topic_shows (window, line));
  ui_fixture_close (GTK_WINDOW (window));
}

/* Pasted text that is no log gets a message, and does not replace the diagnosis. */
static void
test_paste (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  ui_fixture_act (window, "win.diagnose-logs");
  g_assert_cmpstr (get_state (window), ==, "start");
  paste (window, logs[1]);
  ui_fixture_wait_until (shows_report, window);
  g_assert_true (topic_shows (window, "pasted text:2"));
  g_assert_nonnull (strstr (get_label (window, "caveats"), "Missing: "));
  paste (window, "Dear diary\n");
  ui_fixture_wait_until (shows_error, window);
  ui_fixture_act (find (window, ELECTOR_TYPE_LOGS_PAGE), "logs.resume");
  g_assert_true (shows_report (window));
  g_assert_true (topic_shows (window, "pasted text:2"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The result of a cancelled import is dropped, also if the window has closed. */
static void
test_cancel (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorLogsPage *page = ELECTOR_LOGS_PAGE (elector_window_show_page (window, "logs"));

  elector_logs_page_open_text (page, logs[1]);
  g_assert_cmpstr (get_state (window), ==, "progress");
  ui_fixture_act (page, "logs.resume");
  g_assert_cmpstr (get_state (window), ==, "start");
  elector_logs_page_open_text (page, "Dear diary\n");
  ui_fixture_wait_until (shows_error, window);
  g_assert_null (elector_report_view_get_diagnosis (ui_fixture_get_child (page, "report")));
  elector_logs_page_open_text (page, logs[1]);
  ui_fixture_close (GTK_WINDOW (window));
}

/* Only the rows in view have widgets. */
static void
test_many_incidents (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autoptr (GString) text = g_string_new (NULL);
  GtkWidget *list;
  guint n_rows = 0;

  for (guint i = 0; i <= 20000; i++)
    g_string_append_printf (text, "2026-12-17 %02u:%02u:%02u.000000 I | raft: raft.node: aa elected leader %s at term %u\n",
                            i / 1800, i / 30 % 60, i % 30 * 2, i % 2 == 0 ? "bb" : "cc", i + 1);
  elector_logs_page_open_text (ELECTOR_LOGS_PAGE (elector_window_show_page (window, "logs")), text->str);
  ui_fixture_wait_until (shows_report, window);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (g_str_has_prefix (get_label (window, "events"), "20000 leader changes"));
  gtk_widget_activate_action (find (window, ELECTOR_TYPE_LEADERSHIP_CHART), "chart.jump", "i", 1);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_true (topic_shows (window, "term 20001"));
  list = ui_fixture_get_child (find (window, ELECTOR_TYPE_REPORT_VIEW), "list");
  for (GtkWidget *row = gtk_widget_get_first_child (list); row != NULL; row = gtk_widget_get_next_sibling (row))
    n_rows++;
  g_assert_cmpuint (n_rows, <, 1000);
  ui_fixture_close (GTK_WINDOW (window));
}

/* The example of a workaround keeps its leader, and that of the current settings does not. */
static void
test_examples (void)
{
  ElectorWindow *window = open_logs ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  guint32 terms[2];

  for (guint i = 0; i < G_N_ELEMENTS (terms); i++)
    {
      gtk_widget_activate_action (find (window, ELECTOR_TYPE_TOPIC_VIEW), "logs.watch-example", "b", i);
      g_assert_true (elector_simulation_get_playing (simulation));
      g_autoptr (ElectorRun) run = elector_run_new (elector_simulation_get_scenario (simulation));

      elector_run_advance (run, elector_scenario_get_until (elector_run_get_scenario (run)));
      terms[i] = elector_state_get_node (elector_trace_get_end (elector_run_get_trace (run)), 1)->status.term;
    }
  g_assert_cmpuint (terms[1], <, terms[0]);
  ui_fixture_close (GTK_WINDOW (window));
}

static ElectorWindow *
play_incident (void)
{
  ElectorWindow *window = open_logs ();

  ui_fixture_act (find (window, ELECTOR_TYPE_TOPIC_VIEW), "logs.play-incident");
  g_assert_true (shows_replay (window));
  ui_fixture_wait_frame (GTK_WIDGET (window));
  return window;
}

static void
test_failed_replay (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autoptr (GError) error = g_error_new_literal (G_IO_ERROR, G_IO_ERROR_FAILED, "Too many members");

  g_signal_emit_by_name (elector_window_show_page (window, "logs"), "failed", error);
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), error->message));
  ui_fixture_close (GTK_WINDOW (window));
}

/* What has happened cannot be changed, nor saved as a run; and it ends where the incident ends. */
static void
test_recorded (void)
{
  ElectorWindow *window = play_incident ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  ElectorTime end = elector_trace_get_end (elector_simulation_get_trace (simulation))->time;

  g_assert_true (ui_fixture_is_shown (find (window, ELECTOR_TYPE_LOG_LINES)));
  g_assert_true (shows_text (find (window, ELECTOR_TYPE_LOG_LINES), DEPOSING_LINE));
  g_assert_false (elector_simulation_toggle_crash (simulation, 1));
  ui_fixture_act (window, "win.save");
  ui_fixture_act (window, "win.reset");
  g_assert_true (shows_replay (window));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  elector_simulation_seek_time (simulation, end + ELECTOR_SEC);
  g_assert_cmpint (elector_simulation_get_time (simulation), <=, end);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  ui_fixture_act (window, "win.new");
  g_assert_false (shows_replay (window));
  ui_fixture_close (GTK_WINDOW (window));
}

/* A step through a recording has its caption, but neither a count nor an invented timer. */
static void
test_steps (void)
{
  ElectorWindow *window = play_incident ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  GtkWidget *page = elector_window_get_page (window);
  GtkLabel *caption = ui_fixture_get_child (ui_fixture_get_child (page, "headline"), "sentence");

  elector_simulation_seek_time (simulation, -1);
  while (elector_simulation_get_position (simulation) < elector_trace_get_length (trace))
    {
      const ElectorRecord *head = elector_trace_get_record (trace, elector_simulation_get_position (simulation));
      g_autofree char *expected = elector_event_format_caption (trace, elector_simulation_get_position (simulation));
      const ElectorFocus *focus;

      ui_fixture_act (window, "win.step-forward");
      ui_fixture_wait_frame (GTK_WIDGET (window));
      focus = elector_stage_get_event_focus (ui_fixture_get_child (page, "stage"));
      g_assert_cmpstr (gtk_label_get_text (caption), ==, expected);
      g_assert_cmpuint (focus->n_arrows, ==, head->kind == ELECTOR_RECORD_DELIVER ? 1 : 0);
      g_assert_cmpstr (focus->trigger, ==, "");
      g_assert_null (strstr (gtk_label_get_text (caption), "timer"));
      g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (ui_fixture_get_child (page, "controls"), "count")));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* A recording has no settings to change. */
static void
test_no_setup (void)
{
  ElectorWindow *window = play_incident ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  ui_fixture_act (elector_window_get_page (window), "simulate.setup");
  g_assert_null (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETUP_PANEL));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "This run is a recording and cannot be changed"));
  ui_fixture_act (window, "win.back");
  g_assert_false (elector_run_is_recorded (elector_simulation_get_run (simulation)));
  g_assert_true (ELECTOR_IS_LOGS_PAGE (elector_window_get_page (window)));
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/logs/answer", test_answer);
  g_test_add_func ("/logs/timeline", test_timeline);
  g_test_add_func ("/logs/paste", test_paste);
  g_test_add_func ("/logs/add", test_add);
  g_test_add_func ("/logs/leave-out", test_leave_out);
  g_test_add_func ("/logs/short-quotes", test_short_quotes);
  g_test_add_func ("/logs/cancel", test_cancel);
  g_test_add_func ("/logs/many-incidents", test_many_incidents);
  g_test_add_func ("/logs/examples", test_examples);
  g_test_add_func ("/logs/failed-replay", test_failed_replay);
  g_test_add_func ("/logs/recorded", test_recorded);
  g_test_add_func ("/logs/steps", test_steps);
  g_test_add_func ("/logs/no-setup", test_no_setup);
  return g_test_run ();
}
