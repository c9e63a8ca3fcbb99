/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A new user's first quarter of an hour, with the real pointer and keyboard. It happens in one window that is never
 * reset, because some faults appear only in a window that has been used. The pixels are checked after each action. */

#include "real-input.h"
#include "ui-fixture.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/code/elector-algorithm-chooser.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/views/headline/elector-headline.h"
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

/* During a walkthrough of the README: the first graphene_rect_t of each button, or else NULL. */
static GHashTable *button_places;
static GHashTable *node_places; /* as text, for the whole and for the partitioned network */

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
shows (const char *text)
{
  return real_input_find_text (window, text) != NULL;
}

static gboolean
shows_cb (gpointer text)
{
  return shows (text);
}

static graphene_rect_t
locate (GtkWidget *widget)
{
  graphene_rect_t bounds;

  g_assert_true (gtk_widget_compute_bounds (widget, window, &bounds));
  return bounds;
}

/* Menus come and go, and the side panel's contents scroll. */
static void
note_buttons (GtkWidget *widget)
{
  if (!gtk_widget_get_mapped (widget) || GTK_IS_POPOVER (widget) || ELECTOR_IS_SIDE_PANEL (widget))
    return;
  if (GTK_IS_BUTTON (widget) && !g_hash_table_contains (button_places, widget))
    {
      graphene_rect_t bounds = locate (widget);

      g_hash_table_insert (button_places, g_object_ref (widget), g_memdup2 (&bounds, sizeof bounds));
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    note_buttons (child);
}

/* A button of the headline goes with its message. Any other button stays once it has appeared. */
static void
assert_button_stays (gpointer button, gpointer place, gpointer unused)
{
  GtkWidget *label = ui_fixture_find (button, GTK_TYPE_LABEL);
  const char *name = label != NULL ? gtk_label_get_text (GTK_LABEL (label)) : gtk_widget_get_tooltip_text (button);
  const graphene_rect_t *first = place;
  graphene_rect_t now;

  if (!gtk_widget_get_mapped (button))
    {
      if (gtk_widget_get_ancestor (button, ELECTOR_TYPE_HEADLINE) == NULL)
        g_error ("“%s” is gone", name);
      return;
    }
  now = locate (button);
  if (!graphene_rect_equal (first, &now))
    g_error ("“%s” has moved from %g, %g to %g, %g; its width was %g, and is %g", name, first->origin.x,
             first->origin.y, now.origin.x, now.origin.y, first->size.width, now.size.width);
}

/* Only a partition moves the nodes, to its sides. */
static void
assert_nodes_stay (void)
{
  gpointer key = GINT_TO_POINTER (elector_simulation_get_network (simulation)->partitioned);
  GString *places = g_string_new (NULL);

  for (GtkWidget *disc = gtk_widget_get_first_child (find (ELECTOR_TYPE_STAGE)); ELECTOR_IS_NODE_DISC (disc);
       disc = gtk_widget_get_next_sibling (disc))
    {
      graphene_rect_t bounds = locate (disc);

      g_string_append_printf (places, "%g at %g, %g; ", bounds.size.width, bounds.origin.x, bounds.origin.y);
    }
  if (g_hash_table_contains (node_places, key))
    g_assert_cmpstr (places->str, ==, g_hash_table_lookup (node_places, key));
  g_hash_table_insert (node_places, key, g_string_free (places, FALSE));
}

static void
look (void)
{
  ui_fixture_wait_until (is_editor_idle, NULL);
  shows_code = window_pixels_check (ELECTOR_WINDOW (window));
  if (button_places == NULL)
    return;
  note_buttons (window);
  g_hash_table_foreach (button_places, assert_button_stays, NULL);
  assert_nodes_stay ();
}

/* From here to end_walkthrough(), each look also asserts that no button and no node has moved. */
static void
begin_walkthrough (void)
{
  button_places = g_hash_table_new_full (NULL, NULL, g_object_unref, g_free);
  node_places = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  look ();
}

static void
end_walkthrough (void)
{
  g_clear_pointer (&button_places, g_hash_table_unref);
  g_clear_pointer (&node_places, g_hash_table_unref);
}

/* Waits for work in the background, while the run stands still. */
static void
wait_for (const char *text)
{
  g_test_message ("wait for %s", text);
  ui_fixture_wait_until (shows_cb, (gpointer) text);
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
  begin_walkthrough ();
  watch (1500);
  click_node (5);
  watch (2000);
  act ("key space");
  g_assert_false (elector_simulation_get_playing (simulation));
  position = elector_simulation_get_position (simulation);
  act ("key Left");
  g_assert_cmpuint (elector_simulation_get_chosen_event (simulation), <, position);
  act ("key Right");
  g_assert_true (shows_code);
  click_text ("All Code");
  g_assert_true (shows_code);
  act ("key space");
  watch_until_leaders (1);
  wait_for ("Node 4 is in charge");
  end_walkthrough ();
}

/* The menu holds playback, which is no pause. Afterwards, the focus is where it was. */
static void
choose_target (const char *button, const char *item, ElectorNodeId node)
{
  GtkWidget *focus = gtk_root_get_focus (GTK_ROOT (window));
  ElectorTime time = elector_simulation_get_time (simulation);

  click_text (button);
  g_test_message ("choose %s", item);
  g_assert_true (shows (item));
  watch (GLANCE_MSEC);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, time);
  g_assert_true (shows ("Pause"));
  click_text (item);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, time);
  g_assert_true (elector_simulation_get_playing (simulation));
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);
  g_assert_cmpuint (elector_run_get_last (elector_simulation_get_run (simulation))->fault.node, ==, node);
}

static void
write_to_leader (gboolean is_old)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  g_autofree char *item = NULL;
  ElectorNodeId leaders[2] = { 0 };
  ElectorNodeId node = ELECTOR_NO_NODE;

  g_assert_cmpuint (elector_state_find_leaders (state, leaders, 2), ==, 2);
  node = leaders[elector_state_is_old_leader (state, leaders[0], leaders[1]) == is_old ? 0 : 1];
  item = g_strdup_printf (is_old ? "Write to %u · Old leader" : "Write to %u", node);
  choose_target ("Write", item, node);
}

static void
write_to_two_leaders (void)
{
  choose_algorithm ("Raft");
  watch_until_leaders (1);
  click_text ("Partition");
  watch_until_leaders (2);
  write_to_leader (FALSE);
  write_to_leader (TRUE);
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

static void
make_a_stale_read (void)
{
  const char *instruction = "Write, partition the network, write to the new leader, and then read "
                            "at the old leader.";

  click_text ("Scenarios");
  click_text ("A stale read");
  wait_for ("Node 5 is in charge");
  begin_walkthrough ();
  click_text ("Write");
  g_assert_true (elector_simulation_get_playing (simulation));
  watch_until_accepted (1);
  click_text ("Partition");
  watch_until_leaders (2);
  write_to_leader (FALSE);
  watch_until_accepted (2);
  g_assert_true (shows (instruction));
  g_assert_true (shows (elector_beat_get_sentence (elector_simulation_get_beat (simulation),
                                                   elector_simulation_get_state (simulation)->config)));
  choose_target ("Read", "Read at 5 · Old leader", 5);
  g_assert_false (shows (instruction));
  wait_for ("Replay Without “Local reads”");
  for (guint i = 0; i < MAX_GLANCES && !shows ("Show"); i++)
    watch (GLANCE_MSEC);
  g_assert_true (shows ("Show"));
  assert_strip_says ("read at node 5: x = 1, stale");
  click_text ("Replay Without “Local reads”");
  watch (1000);
  assert_strip_says (": accepted; read at node 5: waiting");
  end_walkthrough ();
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
