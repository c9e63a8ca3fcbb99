/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The logs of a real cluster, in the window. */

#include "diagnosis/loss-report.h"
#include "ui/elector-window.h"
#include "ui/logs/elector-log-lines.h"
#include "ui/logs/elector-what-if-window.h"
#include "ui/simulate/elector-setup-window.h"
#include "ui-fixture.h"

#include <adwaita.h>
#include <glib/gstdio.h>
#include <string.h>

/* Node b leads term 2, is cut off from nobody, and hears of term 4 all the same: a has been away. */
static const char *const logs[] = {
  "2026-12-17 06:21:40.000000 I | raft: aa became follower at term 2\n"
  "2026-12-17 06:21:40.100000 I | raft: raft.node: aa elected leader bb at term 2\n"
  "2026-12-17 06:21:45.000000 I | raft: aa is starting a new election at term 2\n"
  "2026-12-17 06:21:45.000100 I | raft: aa became candidate at term 3\n"
  "2026-12-17 06:21:46.500000 I | raft: aa is starting a new election at term 3\n"
  "2026-12-17 06:21:46.500100 I | raft: aa became candidate at term 4\n",
  "2026-12-17 06:21:39.000000 I | raft: bb became candidate at term 2\n"
  "2026-12-17 06:21:39.010000 I | raft: bb received MsgVoteResp from cc at term 2\n"
  "2026-12-17 06:21:39.010100 I | raft: bb became leader at term 2\n"
  "2026-12-17 06:21:47.000000 I | raft: bb [term: 2] received a MsgAppResp message with higher term from aa "
  "[term: 4]\n"
  "2026-12-17 06:21:47.000100 I | raft: bb became follower at term 4\n",
  "2026-12-17 06:21:39.005000 I | raft: cc [logterm: 1, index: 3, vote: 0] cast MsgVote for bb [logterm: 1, index: 3] "
  "at term 2\n"
  "2026-12-17 06:21:48.000000 I | raft: cc became candidate at term 5\n"
  "2026-12-17 06:21:48.010000 I | raft: cc became leader at term 5\n",
};

static gboolean
shows_log (gpointer window)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  return elector_run_is_recorded (elector_simulation_get_run (simulation));
}

static ElectorWindow *
open_logs (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autofree char *folder = g_dir_make_tmp ("elector-logs-XXXXXX", NULL);
  GFile *files[G_N_ELEMENTS (logs)];

  for (guint i = 0; i < G_N_ELEMENTS (logs); i++)
    {
      g_autofree char *name = g_strdup_printf ("n%u.log", i + 1), *path = g_build_filename (folder, name, NULL);

      g_assert_true (g_file_set_contents (path, logs[i], -1, NULL));
      files[i] = g_file_new_for_path (path);
    }
  elector_window_open (window, files, G_N_ELEMENTS (files));
  ui_fixture_wait_until (shows_log, window);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  for (guint i = 0; i < G_N_ELEMENTS (logs); i++)
    {
      g_file_delete (files[i], NULL, NULL);
      g_object_unref (files[i]);
    }
  g_rmdir (folder);
  return window;
}

/* The first picture answers the question with which one comes: how often, why, and at which line. */
static void
test_answer (void)
{
  ElectorWindow *window = open_logs ();
  GtkWidget *widget = GTK_WIDGET (window), *lines = ui_fixture_find (widget, ELECTOR_TYPE_LOG_LINES);
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  g_assert_nonnull (ui_fixture_find_label (widget, "The leader was lost once in 9.0 s"));
  g_assert_nonnull (ui_fixture_find_label (widget, "A node came back and deposed a healthy leader."));
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (lines, "place")), ==, "n2.log, line 4");
  g_assert_true (ui_fixture_is_shown (lines));

  elector_simulation_seek_time (simulation, 0);
  ui_fixture_wait_frame (widget);
  g_assert_null (ui_fixture_find_label (widget, "The leader was lost once in 9.0 s"));
  g_assert_null (ui_fixture_find_label (widget, "Reading the logs…"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* What has happened cannot be changed, nor saved as a run; and it ends where the logs end. */
static void
test_recorded (void)
{
  ElectorWindow *window = open_logs ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  ElectorTime end = elector_trace_get_end (elector_simulation_get_trace (simulation))->time;

  g_assert_false (elector_simulation_toggle_crash (simulation, 1));
  ui_fixture_act (window, "win.save");
  ui_fixture_act (window, "win.reset");
  g_assert_true (shows_log (window));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 0);
  elector_simulation_seek_time (simulation, end + ELECTOR_SEC);
  g_assert_cmpint (elector_simulation_get_time (simulation), <=, end);
  ui_fixture_act (window, "win.new");
  g_assert_false (shows_log (window));
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
is_answered (gpointer dialog)
{
  return g_str_equal (gtk_stack_get_visible_child_name (ui_fixture_get_child (dialog, "stack")), "answer");
}

/* What would have helped can be pasted as text, and saved as a picture. */
static void
test_what_if (void)
{
  ElectorWindow *window = open_logs ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  ElectorClusterLog *log = ELECTOR_CLUSTER_LOG (elector_run_get_recording (elector_simulation_get_run (simulation)));
  ElectorWhatIfWindow *dialog = elector_what_if_window_present (GTK_WINDOW (window), log, 0, simulation);
  g_autoptr (GBytes) bytes = NULL;
  g_autoptr (GdkTexture) picture = NULL;
  const char *ticket;

  ui_fixture_wait_until (is_answered, dialog);
  ticket = gtk_label_get_label (ui_fixture_get_child (dialog, "ticket"));
  g_assert_nonnull (strstr (ticket, "Pre-vote would have prevented it."));
  bytes = elector_what_if_window_print (dialog, NULL);
  picture = gdk_texture_new_from_bytes (bytes, NULL);
  g_assert_cmpint (gdk_texture_get_width (picture), >, 400);
  ui_fixture_close (GTK_WINDOW (dialog));
  ui_fixture_close (GTK_WINDOW (window));
}

/* Setup makes a simulation of it, which may have more nodes than the logs have names. */
static void
test_more_nodes (void)
{
  ElectorWindow *window = open_logs ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkWidget *setup = g_object_ref (GTK_WIDGET (elector_setup_window_new (simulation)));

  gtk_spin_button_set_value (ui_fixture_get_child (setup, "nodes"), 40);
  g_assert_cmpstr (elector_config_name_node (elector_simulation_get_state (simulation)->config, 40), ==, "40");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  gtk_window_destroy (GTK_WINDOW (setup));
  g_object_unref (setup);
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/logs/answer", test_answer);
  g_test_add_func ("/logs/recorded", test_recorded);
  g_test_add_func ("/logs/what-if", test_what_if);
  g_test_add_func ("/logs/more-nodes", test_more_nodes);
  return g_test_run ();
}
