/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A new user's first quarter of an hour, with the real pointer and keyboard. It happens in one window that is never
 * reset, because some faults appear only in a window that has been used. The pixels are checked after each action. */

#include "real-input.h"
#include "ui-fixture.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/code/elector-algorithm-chooser.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/controls/elector-troubles.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/setup/elector-setup-panel.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/timeline/elector-timeline.h"
#include "ui/widgets/helpers.h"
#include "ui/window/window-info.h"
#include "window-pixels.h"

#include <string.h>

/* The pixels are checked this often while the user watches the run. */
#define GLANCE_MSEC 500
#define MAX_GLANCES 200

#define MAX_WHEEL_TURNS 200

static GtkWidget *window;
static ElectorSimulation *simulation;
static gboolean shows_code; /* in the last frame that was checked */

/* --- What the user sees --- */

static gpointer
find (GType type)
{
  return ui_fixture_find (ui_fixture_get_child (window, "simulate"), type);
}

static gpointer
get_code (void)
{
  return ui_fixture_find (find (ELECTOR_TYPE_SIDE_PANEL), ELECTOR_TYPE_CODE_TEXT);
}

static ElectorEditor *
get_editor (void)
{
  return elector_window_get_editor (ELECTOR_WINDOW (window));
}

static gboolean
is_editor_idle (gpointer unused)
{
  return !elector_editor_is_busy (get_editor ());
}

static gboolean
shows (gpointer text)
{
  return real_input_find_text (window, text) != NULL;
}

static void
look (void)
{
  ui_fixture_wait_until (is_editor_idle, NULL);
  shows_code = window_pixels_check (ELECTOR_WINDOW (window));
}

/* Waits for work in the background, while the run stands still. */
static void
wait_for (const char *text)
{
  g_test_message ("wait for %s", text);
  ui_fixture_wait_until (shows, (gpointer) text);
  look ();
}

static void
watch (guint msec)
{
  for (guint passed = 0; passed < msec; passed += GLANCE_MSEC)
    {
      ui_fixture_play_for (simulation, window, GLANCE_MSEC);
      look ();
    }
}

static void
watch_until_leaders (guint n_leaders)
{
  for (guint i = 0; elector_simulation_get_state (simulation)->n_leaders != n_leaders; i++)
    {
      g_assert_cmpuint (i, <, MAX_GLANCES);
      watch (GLANCE_MSEC);
    }
}

static const char *
get_draft_text (void)
{
  g_assert_nonnull (elector_editor_get_draft (get_editor ()));
  return elector_draft_get_text (elector_editor_get_draft (get_editor ()));
}

/* --- What the user does --- */

static void act (const char *format, ...) G_GNUC_PRINTF (1, 2);

static void
act (const char *format, ...)
{
  g_autofree char *command = NULL;
  va_list arguments;

  va_start (arguments, format);
  command = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_test_message ("%s", command);
  real_input_send (window, command);
  look ();
}

/* Turns the wheel until the middle of a widget is in view. */
static void
scroll_to (GtkWidget *widget)
{
  GtkWidget *scrolled = gtk_widget_get_ancestor (gtk_widget_get_parent (widget), GTK_TYPE_SCROLLED_WINDOW);

  if (scrolled == NULL || gtk_widget_get_native (scrolled) != gtk_widget_get_native (widget))
    return;
  for (guint i = 0; i < MAX_WHEEL_TURNS; i++)
    {
      g_autofree char *move = real_input_format_move (scrolled);
      graphene_rect_t bounds;
      graphene_point_t middle;

      g_assert_true (gtk_widget_compute_bounds (widget, scrolled, &bounds));
      graphene_rect_get_center (&bounds, &middle);
      if (middle.y > 0 && middle.y < (float) gtk_widget_get_height (scrolled))
        return;
      act ("%s click --repeat 2 --delay 1 %d", move, middle.y > 0 ? 5 : 4);
    }
  g_assert_not_reached ();
}

static void
click (gpointer widget)
{
  g_autofree char *move = NULL;

  g_assert_nonnull (widget);
  scroll_to (widget);
  move = real_input_format_move (widget);
  act ("%s click 1", move);
}

static void
click_text (const char *text)
{
  wait_for (text);
  click (real_input_find_text (window, text));
}

static void
click_node (ElectorNodeId node)
{
  GtkWidget *disc = gtk_widget_get_first_child (find (ELECTOR_TYPE_STAGE));

  while (elector_node_get_id (elector_node_disc_get_node (ELECTOR_NODE_DISC (disc))) != node)
    disc = gtk_widget_get_next_sibling (disc);
  click (disc);
}

static void
choose_algorithm (const char *title)
{
  click (find (ELECTOR_TYPE_ALGORITHM_CHOOSER));
  wait_for (title);
  click (real_input_find_text (find (ELECTOR_TYPE_ALGORITHM_CHOOSER), title));
}

/* Begins to type at the end of the line in the middle of the code. */
static void
type_code (const char *keys)
{
  g_autofree char *move = real_input_format_move (get_code ());

  act ("%s click 1", move);
  if (!elector_code_text_get_typing (get_code ()))
    act ("key Return");
  act ("key End %s", keys);
}

/* --- The journey --- */

static void
watch_an_election (void)
{
  guint position = 0;

  click_text ("Simulate");
  watch (1500);
  click_node (5);
  watch (2000);
  act ("key space");
  g_assert_false (elector_simulation_get_playing (simulation));
  position = elector_simulation_get_position (simulation);
  act ("key Left");
  g_assert_cmpuint (elector_simulation_get_position (simulation), <, position);
  act ("key Right");
  g_assert_true (shows_code);
  click_text ("All Code");
  g_assert_true (shows_code);
  act ("key space");
  watch_until_leaders (1);
  wait_for ("Node 4 is in charge");
}

static void
write_to_two_leaders (void)
{
  GtkWidget *troubles = find (ELECTOR_TYPE_TROUBLES);

  choose_algorithm ("Raft");
  watch_until_leaders (1);
  click_text ("Partition");
  watch_until_leaders (2);
  click (ui_fixture_get_child (troubles, "write"));
  click (ui_fixture_get_child (troubles, "write_other"));
  watch (1000);
  click_text ("Heal");
  watch_until_leaders (1);
  g_assert_true (shows_code);
}

static void
watch_until_accepted (guint32 n_writes)
{
  for (guint i = 0; elector_simulation_get_state (simulation)->client.accepted != n_writes; i++)
    {
      g_assert_cmpuint (i, <, MAX_GLANCES);
      watch (GLANCE_MSEC);
    }
}

static void
assert_strip_says (const char *words)
{
  g_autofree char *text = elector_stage_describe (find (ELECTOR_TYPE_STAGE), TRUE);

  if (strstr (text, words) == NULL)
    g_error ("“%s” is not in: %s", words, text);
}

/* The new leader has the lower id, and so the first button of each pair. */
static void
make_a_stale_read (void)
{
  click_text ("Scenarios");
  click_text ("A stale read");
  wait_for ("Node 5 is in charge");
  click_text ("Write");
  g_assert_true (elector_simulation_get_playing (simulation));
  watch_until_accepted (1);
  click_text ("Partition");
  watch_until_leaders (2);
  click (ui_fixture_get_child (find (ELECTOR_TYPE_TROUBLES), "write"));
  watch_until_accepted (2);
  click_text ("Read at 5");
  assert_strip_says ("read at node 5: x = 1, stale");
  click_text ("Replay Without “Local reads”");
  watch (1000);
  assert_strip_says (": accepted; read at node 5: waiting");
}

static void
use_setup_and_diagram (void)
{
  GtkRange *slider = NULL;
  g_autofree char *move = NULL;
  double before = 0;

  click_text ("Setup");
  slider = GTK_RANGE (ui_fixture_find (find (ELECTOR_TYPE_SETUP_PANEL), GTK_TYPE_SCALE));
  before = gtk_range_get_value (slider);
  move = real_input_format_move (GTK_WIDGET (slider));
  act ("%s mousedown 1 mousemove_relative 30 0 mouseup 1", move);
  g_assert_cmpfloat (gtk_range_get_value (slider), !=, before);
  click_text ("Setup");
  act ("key ctrl+d");
  g_assert_true (gtk_widget_get_mapped (find (ELECTOR_TYPE_TIMELINE)));
  g_assert_true (shows_code);
  act ("key ctrl+d");
}

/* A listing follows the run, so a short template then replaces a long text that is scrolled far down. */
static void
watch_the_code_scroll (void)
{
  choose_algorithm ("Bully");
  watch (1500);
  click_node (5);
  watch_until_leaders (1);
  g_assert_cmpfloat (gtk_adjustment_get_value (gtk_scrollable_get_vadjustment (get_code ())), >, 0);
}

static void
begin_the_tutorial (void)
{
  watch_the_code_scroll ();
  choose_algorithm ("Write Your Own");
  click_text ("New Algorithm");
  g_assert_true (shows_code);
  watch_until_leaders (1);
  wait_for ("Node 1 is in charge");
  click_node (1);
  watch_until_leaders (0);
  type_code ("numbersign m i n e Escape");
  g_assert_nonnull (strstr (get_draft_text (), "#mine"));
}

static void
start_an_assignment (void)
{
  watch_the_code_scroll ();
  click_text ("Learn");
  click_text ("Assignments");
  click_text ("Bully election");
  g_assert_true (elector_editor_shows_solution (get_editor ()));
  g_assert_true (shows_code);
  type_code ("numbersign w o r k Escape");
  g_assert_nonnull (strstr (get_draft_text (), "#work"));
}

static void
visit_a_lesson (void)
{
  GtkWidget *bar = find (ELECTOR_TYPE_LESSON_BAR);

  click_text ("Learn");
  click_text ("Why a leader?");
  g_assert_true (gtk_widget_get_mapped (bar));
  watch (1000);
  click (ui_fixture_get_child (window, "back"));
  if (!gtk_widget_get_mapped (ui_fixture_get_child (window, "simulate")))
    click_text ("Simulate");
  g_assert_false (gtk_widget_get_mapped (bar));
  g_assert_true (elector_editor_shows_solution (get_editor ()));
  g_assert_true (shows_code);
}

/* The window needs an application for its keyboard shortcuts. */
static void
open_window (void)
{
  g_settings_set_int (elector_settings_get (), "window-width", 1280);
  g_settings_set_int (elector_settings_get (), "window-height", 800);
  window = GTK_WIDGET (ui_fixture_open_window ());
  gtk_window_set_application (GTK_WINDOW (window), GTK_APPLICATION (g_application_get_default ()));
  simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (window));
  real_input_focus (window);
}

static void
test_new_user (void)
{
  open_window ();
  elector_simulation_set_playing (simulation, TRUE); /* as a new window does */
  watch_an_election ();
  write_to_two_leaders ();
  make_a_stale_read ();
  use_setup_and_diagram ();
  begin_the_tutorial ();
  start_an_assignment ();
  visit_a_lesson ();
  ui_fixture_close (GTK_WINDOW (window));
}

/* Undo returns to the run without a line, whose code once asked for more width than the window had. */
static void
test_undo_into_a_visit (void)
{
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "ui", "talk.elector", NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);

  open_window ();
  elector_window_open (ELECTOR_WINDOW (window), &file, 1);
  click_text ("All Code");
  click_node (1);
  type_code ("numbersign a Escape");
  act ("key ctrl+Home");
  act ("key --repeat 20 --delay 1 Down");
  click_text ("Try Without This Line");
  wait_for ("Without line 21, two nodes lead");
  click_text ("Show It");
  click (ui_fixture_get_child (window, "back"));
  type_code ("numbersign b");
  click (gtk_widget_get_first_child (ui_fixture_get_child (window, "history")));
  g_assert_nonnull (elector_simulation_get_context (simulation)->visit);
  g_assert_true (shows_code);
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char *argv[])
{
  g_autoptr (GtkApplication) application = NULL;

  if (real_input_skip_if_missing ())
    return 0;
  ui_fixture_init (&argc, &argv);
  application = gtk_application_new (NULL, G_APPLICATION_NON_UNIQUE);
  g_assert_true (g_application_register (G_APPLICATION (application), NULL, NULL));
  elector_window_set_accelerators (application);
  g_test_add_func ("/journey/new-user", test_new_user);
  g_test_add_func ("/journey/undo-into-a-visit", test_undo_into_a_visit);
  return g_test_run ();
}
