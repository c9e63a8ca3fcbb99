/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A student's way through an assignment: open it, see a check fail, look at the run, and fix the code. */

#include "../ui-fixture.h"

#include "ui/views/assignment/assignment-pages.h"
#include "ui/window/window-assignment.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/widgets/elector-view.h"
#include "ui/widgets/helpers.h"
#include "ui/window/window-editor.h"

#include <glib/gstdio.h>

static const char assignment_text[] = "[elector]\nversion=1\n"
                                      "[assignment]\ntask=Elect <the> `highest` node.\nstarter=start.py\n%s\n"
                                      "[check 1]\nname=Boot\nnodes=2\nseeds=1\nrequire=highest-leader\nfaults=none\n"
                                      "[check 2]\nname=Crash\nnodes=2\nrequire=highest-leader\n1=1s crash 2\n%s";

static const char starter[] = "class Node:\n    def start(self):\n        self.leader = max(self.ring)\n";

static const char solution[] = "class Node:\n"
                               "    def start(self):\n"
                               "        self.leader = self.id\n"
                               "        self.broadcast('HEARTBEAT')\n"
                               "        self.after(0.2, self.start)\n"
                               "    def on_heartbeat(self, sender):\n"
                               "        if sender > self.id:\n"
                               "            self.leader = sender\n"
                               "            self.after(1, self.start)\n";

static gboolean
is_idle (gpointer window)
{
  return !elector_coursework_is_busy (elector_window_get_coursework (window))
         && !elector_editor_is_busy (elector_window_get_editor (window));
}

/* Opens the assignment from a temporary folder, with a further line in [assignment], and further checks. */
static ElectorWindow *
open_assignment (const char *name, const char *line, const char *checks)
{
  g_autofree char *folder = g_dir_make_tmp ("elector-assignment-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, name, NULL);
  g_autofree char *starter_path = g_build_filename (folder, "start.py", NULL);
  g_autofree char *text = g_strdup_printf (assignment_text, line, checks);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  ElectorWindow *window = ui_fixture_open_window ();

  g_assert_true (g_file_set_contents (path, text, -1, NULL));
  g_assert_true (g_file_set_contents (starter_path, starter, -1, NULL));
  elector_window_open (window, &file, 1);
  g_assert_no_errno (g_remove (path));
  g_assert_no_errno (g_remove (starter_path));
  g_assert_no_errno (g_rmdir (folder));
  ui_fixture_wait_until (is_idle, window);
  return window;
}

static guint
count_faults (ElectorSimulation *simulation)
{
  guint n_faults;

  elector_scenario_get_faults (elector_simulation_get_scenario (simulation), &n_faults);
  return n_faults;
}

static void
test_solve (void)
{
  ElectorWindow *window = open_assignment ("solve.assignment", "", "");
  GtkWidget *widget = GTK_WIDGET (window);
  GtkWidget *panel = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "panel");
  ElectorSimulation *simulation = elector_window_get_simulation (window);
  GtkExpander *steps;

  g_assert_nonnull (ui_fixture_find_label (widget, "Elect &lt;the&gt; <tt>highest</tt> node."));
  g_assert_nonnull (ui_fixture_find_label (widget, "1 of 2 points"));
  steps = GTK_EXPANDER (gtk_widget_get_ancestor (ui_fixture_find_label (widget, "Steps"), GTK_TYPE_EXPANDER));
  g_assert_nonnull (ui_fixture_find_label (gtk_expander_get_child (steps), "At the end:"));

  gtk_widget_activate_action (widget, "win.show-failure", "u", 1);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 6 * ELECTOR_SEC);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->nodes[0].status.leader, ==, 2);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->nodes[1].status.condition, ==,
                    ELECTOR_CONDITION_CRASHED);
  g_assert_cmpstr (elector_window_get_draft_name (window), ==, "solve-assignment.py");

  /* The reason is "… after the crash of node 2, node 1 still follows node 2 …". */
  elector_view_update (ui_fixture_get_child (panel, "inspector"));
  g_assert_cmpuint (
      gtk_drop_down_get_selected (ui_fixture_get_child (ui_fixture_get_child (panel, "inspector"), "chooser")), ==, 0);

  /* The fix replays the failing run. */
  elector_editor_set_text (elector_window_get_editor (window), solution);
  ui_fixture_wait_until (is_idle, window);
  g_assert_nonnull (ui_fixture_find_label (widget, "2 of 2 points\nall checks pass"));
  g_assert_cmpstr (gtk_label_get_text (ui_fixture_get_child (window, "file_label")), ==, "Run from check 2");
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, 6 * ELECTOR_SEC);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->nodes[0].status.leader, ==, 1);

  /* Opening an assignment does not keep the faults of the previous run. */
  gtk_widget_activate_action (widget, "win.start-assignment", "s", "bully");
  while (elector_editor_is_busy (elector_window_get_editor (window)))
    g_main_context_iteration (NULL, TRUE);
  g_assert_cmpuint (count_faults (simulation), ==, 0);

  ui_fixture_act (window, "win.leave-assignment");
  g_assert_true (gtk_stack_get_visible_child (ui_fixture_get_child (panel, "lists"))
                 == ui_fixture_get_child (panel, "variables_tab"));
  g_assert_null (elector_coursework_get_source (elector_window_get_coursework (window)));
  g_assert_cmpstr (elector_window_get_draft_name (window), ==, "bully-assignment.py");
  ui_fixture_close (GTK_WINDOW (window));
}

/* The program has no log, so a check of logs neither passes nor fails. */
static void
test_undecided (void)
{
  ElectorWindow *window = open_assignment (
      "log.assignment", "", "[check 3]\nname=Log\nnodes=2\nseeds=1\nrequire=log-matching\nfaults=none\n");
  GtkWidget *widget = GTK_WIDGET (window);

  g_assert_nonnull (ui_fixture_find_label (widget, "1 of 3 points\n1 check undecided"));
  g_assert_nonnull (
      ui_fixture_find_label (widget, "1 of 1 point · Nothing found in 1,281 systematic runs; not exhaustive."));
  g_assert_nonnull (ui_fixture_find_label (
      widget,
      "Undecided, because no node has reported a log with the terms of its entries. In Python, that is self.disk.log."));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
assert_status (GtkWidget *window, const char *name, const char *status)
{
  GtkWidget *row = gtk_widget_get_ancestor (ui_fixture_find_label (window, name), GTK_TYPE_GRID);

  g_assert_cmpstr (gtk_widget_get_tooltip_text (gtk_widget_get_first_child (row)), ==, status);
}

/* The starter never replaces its leader, so it earns nothing for sending few messages. */
static void
test_precondition (void)
{
  ElectorWindow *window = open_assignment ("few.assignment", "",
                                           "[check 3]\nname=Any crash\nnodes=3\nrequire=highest-leader\nfaults=single\n"
                                           "[check 4]\nname=Few\nnodes=2\nmax-messages=9\nfaults=none\n");
  GtkWidget *widget = GTK_WIDGET (window);
  GtkLabel *name = NULL;

  g_assert_nonnull (
      ui_fixture_find_label (widget, "Precondition: The nodes can elect a leader, and replace it after its crash"));
  g_assert_nonnull (ui_fixture_find_label (widget, "No points, because the precondition fails."));
  g_assert_nonnull (ui_fixture_find_label (widget, "1 of 4 points"));
  g_assert_nonnull (ui_fixture_find_label (widget, "Checks 1/4"));
  assert_status (widget, "1. Boot", "Passes");
  assert_status (widget, "4. Few", "Does not count yet");

  /* A closed row shows its whole name. */
  name = GTK_LABEL (ui_fixture_find_label (widget, "4. Few"));
  g_assert_true (gtk_label_get_wrap (name));
  g_assert_cmpint (gtk_label_get_ellipsize (name), ==, PANGO_ELLIPSIZE_NONE);
  ui_fixture_close (GTK_WINDOW (window));
}

/* The tab counts checks, as its title says; the page counts points. */
static void
test_tab (void)
{
  ElectorWindow *window =
      open_assignment ("tab.assignment", "",
                       "[check 3]\nname=Worthless\npoints=0\nnodes=2\nseeds=1\nrequire=highest-leader\nfaults=none\n");

  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "1 of 2 points"));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "Checks 2/3"));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
assert_within (GtkWidget *widget, GtkWidget *page)
{
  graphene_rect_t bounds;

  g_assert_true (gtk_widget_compute_bounds (widget, page, &bounds));
  g_assert_cmpfloat (bounds.origin.x + bounds.size.width, <=, gtk_widget_get_width (page));
}

/* A reason that quotes code wraps and leaves room for Show, however tall the font of the code is. */
static void
test_long_reason (void)
{
  ElectorWindow *window = open_assignment ("long.assignment", "", "");
  ElectorCoursework *coursework = elector_window_get_coursework (window);
  GtkWidget *page = NULL;
  GtkWidget *holder = NULL;
  GtkWidget *reason = NULL;
  g_autofree char *text = NULL;

  elector_editor_set_text (elector_window_get_editor (window),
                           "class Node:\n    def start(self):\n        self.cancel(lead)\n    def lead(self): pass\n");
  ui_fixture_wait_until (is_idle, window);
  page = elector_assignment_page_new_checks (coursework);
  gtk_expander_set_expanded (GTK_EXPANDER (ui_fixture_find (page, GTK_TYPE_EXPANDER)), TRUE);
  holder = ui_fixture_show (page, 700, 400);
  text =
      elector_code_text_format_error (elector_grade_get_result (elector_coursework_get_grade (coursework), 0)->reason);
  reason = ui_fixture_find_label (page, text);
  for (guint percent = 100; percent <= 200; percent += 10)
    {
      g_autoptr (GString) markup = g_string_new (text);
      g_autofree char *span = g_strdup_printf ("<span size='%u%%'>", percent);

      g_assert_cmpuint (g_string_replace (markup, "<tt>", span, 0), ==, 2);
      g_string_replace (markup, "</tt>", "</span>", 0);
      gtk_label_set_markup (GTK_LABEL (reason), markup->str);
      for (int width = 400; width <= 700; width += 50)
        {
          int height = 0;

          gtk_widget_measure (page, GTK_ORIENTATION_VERTICAL, width, &height, NULL, NULL, NULL);
          gtk_widget_allocate (page, width, height, -1, NULL);
          assert_within (reason, page);
          assert_within (ui_fixture_find_label (page, "Show"), page);
        }
    }
  ui_fixture_close (GTK_WINDOW (holder));
  ui_fixture_close (GTK_WINDOW (window));
}

static GtkWidget *
find_row (GtkWidget *window, const char *name)
{
  for (guint i = 0; i < 4; i++)
    ui_fixture_wait_frame (window);
  return gtk_widget_get_ancestor (ui_fixture_find_label (window, name), GTK_TYPE_GRID);
}

/* On a laptop the nodes have room for their values, and a check shows only its name until it is opened. */
static void
test_room (void)
{
  ElectorWindow *window = NULL;
  GtkWidget *stage = NULL;
  GtkWidget *row = NULL;

  g_settings_set_int (elector_settings_get (), "window-width", 1366);
  g_settings_set_int (elector_settings_get (), "window-height", 768);
  window = open_assignment ("room.assignment", "", "");
  gtk_widget_activate_action (GTK_WIDGET (window), "win.focus-assignment", "s", "checks");
  row = find_row (GTK_WIDGET (window), "2. Crash");
  stage = ui_fixture_get_child (ui_fixture_get_child (window, "simulate"), "stage");
  g_assert_cmpuint (elector_simulation_get_state (elector_window_get_simulation (window))->config->n_nodes, ==, 5);
  g_assert_cmpint (gtk_widget_get_width (ui_fixture_find (stage, ELECTOR_TYPE_NODE_DISC)), >=, 60);
  g_assert_cmpint (gtk_widget_get_height (row), <, 2 * gtk_widget_get_height (ui_fixture_find_label (row, "2. Crash")));

  /* The row stays open after an edit. */
  gtk_widget_activate (ui_fixture_find (row, GTK_TYPE_EXPANDER));
  elector_editor_set_text (elector_window_get_editor (window),
                           "class Node:\n    def start(self):\n        self.leader = 2\n");
  ui_fixture_wait_until (is_idle, window);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_find_label (find_row (GTK_WIDGET (window), "2. Crash"), "Show")));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_bad_reference (void)
{
  ElectorWindow *window = open_assignment ("bad.assignment", "reference=start.py", "");
  const GError *error = elector_coursework_get_error (elector_window_get_coursework (window));

  g_assert_nonnull (error);
  g_assert_true (g_pattern_match_simple ("*bad.assignment:13: the reference solution fails*", error->message));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), error->message));
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
has_finished_check (gpointer window)
{
  return elector_coursework_get_finished_checks (elector_window_get_coursework (window)) != NULL;
}

/* The later checks of this assignment take seconds, and the window is closed long before they end. */
static void
test_checks_as_they_end (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  g_autoptr (ElectorAssignment) assignment = elector_assignment_load ("raft-log", NULL);
  ElectorCoursework *coursework = NULL;
  GtkWidget *label = NULL;

  gtk_widget_activate_action (GTK_WIDGET (window), "win.start-assignment", "s", "raft-log");
  coursework = elector_window_get_coursework (window);
  elector_coursework_set_source (coursework, "mine.py", assignment->reference);
  ui_fixture_wait_until (has_finished_check, window);
  g_assert_true (elector_coursework_is_busy (coursework));
  gtk_widget_activate_action (GTK_WIDGET (window), "win.focus-assignment", "s", "checks");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  label = ui_fixture_find_label (GTK_WIDGET (window), "1. All nodes commit each write");
  g_assert_true (gtk_widget_is_sensitive (label));
  label =
      ui_fixture_find_label (GTK_WIDGET (window), "6. In any order of events, each leader has all committed entries");
  g_assert_false (gtk_widget_is_sensitive (label));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The window may close while its draft is being graded. */
static void
test_shipped (void)
{
  ElectorWindow *window = ui_fixture_open_window ();

  gtk_widget_activate_action (GTK_WIDGET (window), "win.start-assignment", "s", "bully");
  g_assert_cmpstr (elector_window_get_draft_name (window), ==, "bully-assignment.py");
  g_assert_true (elector_coursework_is_busy (elector_window_get_coursework (window)));

  /* F6 leads to the checks from another page, also while they run. */
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "learn");
  gtk_widget_activate_action (GTK_WIDGET (window), "win.focus-assignment", "s", "checks");
  g_assert_true (
      gtk_widget_is_ancestor (gtk_root_get_focus (GTK_ROOT (window)),
                              g_object_get_data (G_OBJECT (elector_window_get_coursework (window)), "checks")));
  ui_fixture_act (window, "win.focus-code");
  g_assert_true (ELECTOR_IS_CODE_TEXT (gtk_root_get_focus (GTK_ROOT (window))));
  ui_fixture_wait_frame (GTK_WIDGET (window));
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/assignment/checks-as-they-end", test_checks_as_they_end);
  g_test_add_func ("/assignment/shipped", test_shipped);
  g_test_add_func ("/assignment/solve", test_solve);
  g_test_add_func ("/assignment/undecided", test_undecided);
  g_test_add_func ("/assignment/precondition", test_precondition);
  g_test_add_func ("/assignment/bad-reference", test_bad_reference);
  g_test_add_func ("/assignment/tab", test_tab);
  g_test_add_func ("/assignment/long-reason", test_long_reason);
  g_test_add_func ("/assignment/room", test_room);
  return g_test_run ();
}
