/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/resource-scene.h"
#include "ui/pages/learn/elector-learn-page.h"
#include "ui/views/lesson/elector-lesson-bar.h"

#include "protocols/bully.h"
#include "run/elector-library.h"
#include "run/elector-listing.h"
#include "run/elector-run.h"
#include "scene/log-grid.h"
#include "ui/pages/learn/elector-brief.h"
#include "ui/views/help/elector-help-window.h"
#include "ui/pages/learn/elector-card.h"
#include "ui/pages/learn/elector-outage.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/elector-vignette.h"
#include "ui/widgets/helpers.h"
#include "ui-fixture.h"

#include <glib/gstdio.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

static GtkWidget *
open_page (ElectorWindow **window)
{
  GtkWidget *page;

  *window = ui_fixture_open_window ();
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (*window), "win.show-page", "s", "learn"));
  page = ui_fixture_find (GTK_WIDGET (*window), ELECTOR_TYPE_LEARN_PAGE);
  ui_fixture_wait_until (ui_fixture_is_filled, ui_fixture_get_child (page, "systems"));
  ui_fixture_wait_frame (page);
  return page;
}

static void
show_section (GtkWidget *page, const char *name)
{
  g_assert_true (gtk_widget_activate_action (page, "learn.show-section", "s", name));
  ui_fixture_wait_frame (page);
}

static GtkAdjustment *
get_adjustment (GtkWidget *page)
{
  return gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (adw_bin_get_child (ADW_BIN (page))));
}

static void
scroll_to (GtkWidget *page, double y)
{
  gtk_adjustment_set_value (get_adjustment (page), y);
  ui_fixture_wait_frame (page);
}

static void
enable_animations (gboolean enabled)
{
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", enabled, NULL);
}

static gboolean
is_in_view (GtkWidget *page, GtkWidget *widget)
{
  graphene_rect_t bounds;

  g_assert_true (gtk_widget_compute_bounds (widget, page, &bounds));
  return bounds.origin.y >= 0 && bounds.origin.y + bounds.size.height <= gtk_widget_get_height (page);
}

/* The sections are in this order, and the first screen has a link to each. */
static void
test_sections (void)
{
  static const char *const sections[][2] = {
    { "Why do we need a leader?", "Split brain" },
    { "Lessons", "Open a Lesson File…" },
    { "Real systems", "Diagnose Cluster Logs…" },
    { "The code", "Watch This Line Run" },
    { "Bully or Raft?", "No committed write is lost in a partition. Uncommitted ones can be." },
    { "Challenges", "Can you break it?" },
    { "Exercises", "Textbook Exercise" },
    { "Assignments", "Can you build it?" },
  };
  GtkWidget *page = g_object_new (ELECTOR_TYPE_LEARN_PAGE, NULL), *window = ui_fixture_show (page, 1200, 640);
  GtkWidget *section = gtk_widget_get_next_sibling (gtk_widget_get_first_child (ui_fixture_get_child (page, "content")));
  GtkWidget *link = gtk_widget_get_first_child (section);

  ui_fixture_wait_until (ui_fixture_is_filled, ui_fixture_get_child (page, "assignments"));
  section = gtk_widget_get_parent (ui_fixture_get_child (page, "search"));
  for (guint i = 0; i < G_N_ELEMENTS (sections); i++, link = gtk_widget_get_next_sibling (link))
    {
      GtkWidget *heading;

      section = gtk_widget_get_next_sibling (section);
      heading = ui_fixture_find (section, GTK_TYPE_LABEL);
      g_assert_cmpstr (gtk_label_get_text (GTK_LABEL (heading)), ==, sections[i][0]);
      g_assert_nonnull (ui_fixture_find_label (section, sections[i][1]));
      scroll_to (page, 0);
      g_assert_true (is_in_view (page, link));
      g_signal_emit_by_name (link, "clicked");
      ui_fixture_wait_frame (page);
      g_assert_true (is_in_view (page, heading));
    }
  g_assert_null (link);
  g_assert_null (gtk_widget_get_next_sibling (section));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The title asks, and the cluster beside it answers. */
static void
test_question (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  ElectorSimulation *simulation = elector_view_get_simulation (ui_fixture_find (page, ELECTOR_TYPE_STAGE));
  GtkLabel *answer = ui_fixture_get_child (page, "answer"), *sentence = ui_fixture_get_child (page, "sentence");

  g_assert_cmpstr (gtk_label_get_label (answer), ==, "Node 5 is in charge.");
  elector_simulation_toggle_crash (simulation, 5);
  g_assert_cmpstr (gtk_label_get_label (answer), ==, "No node is in charge.");
  g_assert_cmpstr (gtk_label_get_label (sentence), ==, "Node 5, the leader, crashes.");
  elector_simulation_seek_time (simulation, elector_simulation_get_time (simulation) + 10 * ELECTOR_SEC);
  g_assert_cmpstr (gtk_label_get_label (answer), ==, "Node 4 is in charge.");
  g_assert_cmpstr (gtk_label_get_label (sentence), ==, "Click node 5 again to recover it.");
  elector_simulation_toggle_crash (simulation, 5);
  elector_simulation_seek_time (simulation, elector_simulation_get_time (simulation) + ELECTOR_SEC);
  g_assert_cmpstr (gtk_label_get_label (answer), ==, "Node 5 is in charge.");
  ui_fixture_close (GTK_WINDOW (window));
}

/* Each lesson stands below the heading of its part, and all cards have one size. */
static void
test_parts (void)
{
  ElectorWindow *window;
  GtkWidget *grid = ui_fixture_get_child (open_page (&window), "lessons");
  GtkWidget *first = ui_fixture_find (grid, ELECTOR_TYPE_CARD);
  GtkAllocation heading = { 0 }, card = { 0 };
  const char *part = NULL;
  guint n_parts = 0, n_cards = 0;

  for (GtkWidget *child = gtk_widget_get_first_child (grid); child != NULL; child = gtk_widget_get_next_sibling (child))
    if (GTK_IS_LABEL (child))
      {
        part = gtk_label_get_text (GTK_LABEL (child));
        gtk_widget_get_allocation (child, &heading);
        g_assert_cmpint (heading.y, >=, card.y + card.height);
        n_parts++;
      }
    else
      {
        gtk_widget_get_allocation (child, &card);
        g_assert_cmpstr (elector_card_get_lesson (ELECTOR_CARD (child))->part, ==, part);
        g_assert_cmpint (card.y, >=, heading.y + heading.height);
        g_assert_cmpint (card.width, ==, gtk_widget_get_allocated_width (first));
        g_assert_cmpint (card.height, ==, gtk_widget_get_allocated_height (first));
        n_cards++;
      }
  g_assert_cmpstr (part, ==, "In practice");
  g_assert_cmpuint (n_parts, ==, 4);
  g_assert_cmpuint (n_cards, ==, 16);
  ui_fixture_close (GTK_WINDOW (window));
}

/* One lesson is marked: the first that is not done. */
static void
test_next_lesson (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window), *cards[2];
  GtkLabel *progress = ui_fixture_get_child (page, "progress"), *state;
  ElectorLesson *lesson;

  cards[0] = ui_fixture_find (ui_fixture_get_child (page, "lessons"), ELECTOR_TYPE_CARD);
  cards[1] = gtk_widget_get_next_sibling (cards[0]);
  lesson = elector_card_get_lesson (ELECTOR_CARD (cards[0]));
  state = ui_fixture_get_child (cards[0], "state");
  g_assert_true (gtk_widget_has_css_class (cards[0], "next"));
  g_assert_true (g_pattern_match_simple ("Start here\n* question*", gtk_label_get_text (state)));
  g_assert_false (gtk_widget_has_css_class (cards[1], "next"));
  elector_lesson_progress_set (elector_settings_get (), lesson, (int) lesson->steps->len + 1);
  g_assert_false (gtk_widget_has_css_class (cards[0], "next"));
  g_assert_true (g_pattern_match_simple ("1 of * correct", gtk_label_get_text (state)));
  g_assert_true (gtk_widget_has_css_class (cards[1], "next"));
  g_assert_cmpstr (gtk_label_get_text (progress), ==, "1 done");
  g_settings_reset (elector_settings_get (), "lessons");
  g_assert_true (g_str_has_prefix (gtk_label_get_text (progress), "Each lesson"));
  ui_fixture_close (GTK_WINDOW (window));
}

static guint
count_playing (GtkWidget *widget)
{
  ElectorSimulation *simulation = ELECTOR_IS_VIEW (widget) ? elector_view_get_simulation (widget) : NULL;
  guint n = simulation != NULL && elector_simulation_get_playing (simulation)
            && (ELECTOR_IS_VIGNETTE (widget) || ELECTOR_IS_STAGE (widget));

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n += count_playing (child);
  return n;
}

static gboolean
is_playing (gpointer vignette)
{
  return elector_vignette_get_playing (vignette);
}

static void
play_to_end (GtkWidget *vignette)
{
  for (guint i = 0; i < 1000 && is_playing (vignette); i++)
    ui_fixture_play_frame (elector_view_get_simulation (vignette), vignette);
}

/* The Consistency card plays the writes without a leader, then with one, and then begins again. */
static void
test_copies_take_turns (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window), *card = ui_fixture_find (page, ELECTOR_TYPE_CARD);
  GtkWidget *first = ui_fixture_find (card, ELECTOR_TYPE_VIGNETTE), *second = gtk_widget_get_next_sibling (first);

  scroll_to (page, gtk_widget_get_height (page) / 2.0);
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, NULL);
  gtk_widget_set_state_flags (card, GTK_STATE_FLAG_PRELIGHT, FALSE);
  g_assert_true (is_playing (first));
  g_assert_cmpuint (elector_simulation_get_state (elector_view_get_simulation (first))->client.asked, ==, 0);
  play_to_end (first);
  ui_fixture_wait_frame (page);
  g_assert_true (is_playing (second));
  g_assert_cmpuint (count_playing (page), ==, 1);
  play_to_end (second);
  ui_fixture_wait_frame (page);
  g_assert_true (is_playing (first));
  gtk_widget_unset_state_flags (card, GTK_STATE_FLAG_PRELIGHT);
  g_assert_false (is_playing (first) || is_playing (second));
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", FALSE, NULL);
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
is_unmapped (gpointer widget)
{
  return !gtk_widget_get_mapped (widget);
}

/* The eye follows what moves, so only one run does. */
static void
test_one_plays (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window), *cards[2];

  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, NULL);
  cards[0] = ui_fixture_find (page, ELECTOR_TYPE_CARD);
  cards[1] = gtk_widget_get_next_sibling (cards[0]);
  g_assert_cmpuint (count_playing (page), ==, 1);
  for (guint i = 0; i < G_N_ELEMENTS (cards); i++)
    {
      ElectorSimulation *simulation = elector_view_get_simulation (ui_fixture_find (cards[i], ELECTOR_TYPE_VIGNETTE));

      gtk_widget_set_state_flags (cards[i], GTK_STATE_FLAG_PRELIGHT, FALSE);
      g_assert_true (elector_simulation_get_playing (simulation));
      g_assert_cmpuint (count_playing (page), ==, 1);
    }
  for (guint i = 0; i < G_N_ELEMENTS (cards); i++)
    gtk_widget_unset_state_flags (cards[i], GTK_STATE_FLAG_PRELIGHT);
  g_assert_cmpuint (count_playing (page), ==, 1);
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "lab"));
  ui_fixture_wait_until (is_unmapped, page); /* newer pages fade away */
  g_assert_cmpuint (count_playing (page), ==, 0);
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", FALSE, NULL);
  ui_fixture_close (GTK_WINDOW (window));
}

/* Nothing plays, and nothing wakes the process. */
static void
assert_at_rest (GtkWidget *page)
{
  g_assert_cmpuint (count_playing (page), ==, 0);
  ui_fixture_wait_asleep ();
}

static void
test_pause_button (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window), *card = ui_fixture_find (page, ELECTOR_TYPE_CARD);
  GtkWidget *button = ui_fixture_get_child (page, "pause");

  enable_animations (TRUE);
  gtk_test_accessible_assert_property (button, GTK_ACCESSIBLE_PROPERTY_LABEL, "Pause Animation");
  g_signal_emit_by_name (button, "clicked");
  gtk_test_accessible_assert_property (button, GTK_ACCESSIBLE_PROPERTY_LABEL, "Play Animation");
  gtk_widget_set_state_flags (card, GTK_STATE_FLAG_PRELIGHT, FALSE);
  assert_at_rest (page);
  gtk_widget_unset_state_flags (card, GTK_STATE_FLAG_PRELIGHT);
  show_section (page, "code");
  scroll_to (page, 0);
  assert_at_rest (page);
  g_signal_emit_by_name (button, "clicked");
  g_assert_cmpuint (count_playing (page), ==, 1);
  enable_animations (FALSE);
  assert_at_rest (page);
  ui_fixture_close (GTK_WINDOW (window));
}

/* That includes a card that keeps the keyboard focus while it is scrolled away. */
static void
test_scrolled_away (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window), *card = ui_fixture_find (page, ELECTOR_TYPE_CARD);

  enable_animations (TRUE);
  scroll_to (page, G_MAXINT);
  assert_at_rest (page);
  scroll_to (page, 0);
  g_assert_cmpuint (count_playing (page), ==, 1);
  gtk_widget_set_state_flags (card, GTK_STATE_FLAG_FOCUS_VISIBLE, FALSE);
  g_assert_cmpuint (count_playing (card), ==, 1);
  scroll_to (page, G_MAXINT);
  assert_at_rest (page);
  scroll_to (page, 0);
  g_assert_cmpuint (count_playing (card), ==, 1);
  gtk_widget_hide (GTK_WIDGET (window));
  assert_at_rest (page);
  enable_animations (FALSE);
  ui_fixture_close (GTK_WINDOW (window));
}

static gint64
read_clock (gpointer now)
{
  return *(gint64 *) now;
}

/* A window that is hidden under Wayland gets no frames, like this one while the main loop does not run. */
static void
test_no_frames (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  ElectorSimulation *simulation = elector_view_get_simulation (ui_fixture_get_child (page, "stage"));
  gint64 now = 0;

  enable_animations (TRUE);
  g_assert_cmpuint (count_playing (page), ==, 1);
  elector_simulation_set_clock (simulation, read_clock, &now);
  for (guint i = 0; i < 100; i++)
    {
      now += G_USEC_PER_SEC / 10;
      elector_simulation_update (simulation);
    }
  g_assert_cmpuint (count_playing (page), ==, 0);
  elector_simulation_set_clock (simulation, NULL, NULL);
  ui_fixture_wait_frame (page);
  g_assert_cmpuint (count_playing (page), ==, 1);
  enable_animations (FALSE);
  ui_fixture_close (GTK_WINDOW (window));
}

/* With animations off, only the election that a click causes is played, and at the full frame rate. */
static void
test_animations_off (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  ElectorSimulation *simulation = elector_view_get_simulation (ui_fixture_get_child (page, "stage"));
  gint64 now = 0;

  assert_at_rest (page);
  g_assert_true (elector_simulation_get_low_power (simulation));
  elector_simulation_set_clock (simulation, read_clock, &now);
  elector_simulation_toggle_crash (simulation, 5);
  ui_fixture_wait_frame (page);
  g_assert_false (elector_simulation_get_low_power (simulation));
  for (guint i = 0; i < 100 && elector_simulation_get_playing (simulation); i++)
    {
      now += G_USEC_PER_SEC;
      elector_simulation_update (simulation);
      ui_fixture_wait_frame (page);
    }
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (page, "answer")), ==, "Node 4 is in charge.");
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (page, "sentence")), ==,
                   "Click node 5 again to recover it.");
  assert_at_rest (page);
  g_assert_true (elector_simulation_get_low_power (simulation));
  ui_fixture_act (page, "learn.toggle-animation");
  g_assert_cmpuint (count_playing (page), ==, 1);
  ui_fixture_close (GTK_WINDOW (window));
}

/* The run of Simulate waits while Learn is shown. One that a card opens stays paused. */
static void
test_other_run (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  elector_window_show_page (window, "simulate");
  g_assert_false (elector_simulation_get_playing (simulation));
  elector_simulation_set_playing (simulation, TRUE);
  elector_window_show_page (window, "learn");
  g_assert_false (elector_simulation_get_playing (simulation));
  elector_window_show_page (window, "simulate");
  g_assert_true (elector_simulation_get_playing (simulation));
  elector_window_show_page (window, "learn");
  g_signal_emit_by_name (ui_fixture_find (page, ELECTOR_TYPE_CARD), "clicked");
  g_assert_false (elector_simulation_get_playing (simulation));
  ui_fixture_close (GTK_WINDOW (window));
}

/* After a textbook exercise, the page is where it was, and its buttons work. */
static void
test_back_from_exercise (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);

  scroll_to (page, 900);
  ui_fixture_act (window, "win.show-exercise");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  ui_fixture_act (window, "win.close-exercise");
  ui_fixture_wait_frame (page);
  ui_fixture_wait_frame (page);
  g_assert_cmpint ((int) gtk_adjustment_get_value (get_adjustment (page)), ==, 900);
  for (GtkWidget *link = gtk_widget_get_first_child (ui_fixture_get_child (page, "links")); link != NULL;
       link = gtk_widget_get_next_sibling (link))
    {
      scroll_to (page, 0);
      g_assert_true (gtk_widget_is_sensitive (link));
      g_signal_emit_by_name (link, "clicked");
      g_assert_cmpfloat (gtk_adjustment_get_value (get_adjustment (page)), >, 0);
    }
  ui_fixture_close (GTK_WINDOW (window));
}

static void
search_and_open (ElectorWindow *window, GtkWidget *page, const char *query)
{
  GtkWidget *search = ui_fixture_get_child (page, "search");

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "learn");
  ui_fixture_wait_mapped (page);
  ui_fixture_act (page, "learn.search");
  g_assert_true (gtk_widget_is_ancestor (gtk_root_get_focus (GTK_ROOT (window)), search));
  gtk_editable_set_text (GTK_EDITABLE (search), query);
  ui_fixture_wait_frame (page);
  g_assert_true (is_in_view (page, ui_fixture_find (ui_fixture_get_child (page, "results"), GTK_TYPE_LIST_BOX_ROW)));
  g_signal_emit_by_name (search, "activate");
}

/* A result opens its run, its lesson step or its section of the manual. */
static void
test_search (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window), *results = ui_fixture_get_child (page, "results");
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("raft-election", NULL);
  const char *step = elector_lesson_get_step (lesson, 3)->text;
  GListModel *toplevels = gtk_window_get_toplevels ();
  g_autoptr (ElectorHelpWindow) help = NULL;
  GtkWidget *bar;

  g_assert_false (gtk_widget_get_visible (results));
  search_and_open (window, page, "forgotten vote");
  g_assert_cmpstr (elector_scenario_get_title (elector_simulation_get_scenario (ui_fixture_get_simulation (window))),
                   ==, "A forgotten vote");
  search_and_open (window, page, step);
  bar = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_LESSON_BAR);
  ui_fixture_wait_mapped (bar);
  g_assert_nonnull (ui_fixture_find_label (bar, step));
  search_and_open (window, page, "quorum");
  help = g_list_model_get_item (toplevels, g_list_model_get_n_items (toplevels) - 1);
  g_assert_cmpstr (elector_help_window_get_location (help).heading->anchor, ==, "quorum");
  ui_fixture_act (page, "learn.stop-search");
  g_assert_false (gtk_widget_get_visible (results));
  ui_fixture_close (GTK_WINDOW (window));
}

/* A run with one click is replaced without a word, and undo still brings it back. */
static void
test_casual_run (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  ui_fixture_do (simulation, "crash 1");
  g_signal_emit_by_name (gtk_widget_get_first_child (ui_fixture_get_child (page, "reasons")), "clicked");
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (window), "Run replaced"));
  g_assert_true (elector_player_can_undo (ELECTOR_PLAYER (simulation)));
  ui_fixture_close (GTK_WINDOW (window));
}

/* A card opens the run that it shows, where it shows it; and there is a way back, also to the run before. */
static void
test_card (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  GtkWidget *card = gtk_widget_get_first_child (ui_fixture_get_child (page, "reasons"));
  ElectorSimulation *shown = elector_view_get_simulation (ui_fixture_find (card, ELECTOR_TYPE_VIGNETTE));
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkWidget *back = ui_fixture_get_child (window, "back"), *lab;

  g_assert_false (gtk_widget_get_visible (back));
  for (guint i = 0; i < 5; i++)
    {
      g_assert_null (strstr (gtk_window_get_title (GTK_WINDOW (window)), "Unsaved"));
      ui_fixture_do (simulation, "crash 1");
      ui_fixture_do (simulation, "recover 1");
    }
  g_assert_nonnull (strstr (gtk_window_get_title (GTK_WINDOW (window)), "Unsaved Run"));
  g_signal_emit_by_name (card, "clicked");
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (window), "Run replaced"));
  g_assert_cmpstr (elector_scenario_get_title (elector_simulation_get_scenario (simulation)), ==,
                   elector_scenario_get_title (elector_simulation_get_scenario (shown)));
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, elector_simulation_get_time (shown));
  g_assert_cmpuint (elector_simulation_get_position (simulation), ==, elector_simulation_get_position (shown));
  g_assert_true (gtk_widget_get_visible (back));
  g_signal_emit_by_name (back, "clicked");
  g_assert_false (gtk_widget_get_visible (back));
  g_assert_true (gtk_widget_get_mapped (card));

  /* So there is from a run of the Lab. */
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", "lab");
  lab = ui_fixture_get_child (window, "lab");
  g_signal_emit_by_name (lab, "show-run", elector_simulation_get_scenario (shown), (gint64) 0, TRUE);
  g_assert_false (gtk_widget_get_mapped (lab));
  g_signal_emit_by_name (back, "clicked");
  g_assert_true (gtk_widget_get_mapped (lab));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The pictures of the reasons show what their captions say. */
static void
test_reasons (void)
{
  ElectorWindow *window;
  GtkWidget *card = gtk_widget_get_first_child (ui_fixture_get_child (open_page (&window), "reasons"));
  ElectorSimulation *shown = elector_view_get_simulation (ui_fixture_find (card, ELECTOR_TYPE_VIGNETTE));
  const ElectorState *state = elector_simulation_get_state (shown);

  g_assert_cmpuint (state->client.accepted, ==, 2);
  g_assert_cmpuint (elector_state_get_x (state, 2), !=, elector_state_get_x (state, 3));
  g_assert_cmpuint (elector_state_get_x (state, 1), ==, 1);
  shown = elector_view_get_simulation (gtk_widget_get_next_sibling (ui_fixture_find (card, ELECTOR_TYPE_VIGNETTE)));
  state = elector_simulation_get_state (shown);
  g_assert_cmpuint (state->client.accepted, ==, 2);
  for (ElectorNodeId id = 1; id <= 3; id++)
    g_assert_cmpuint (elector_state_get_x (state, id), ==, 2);
  shown = elector_view_get_simulation (ui_fixture_find (gtk_widget_get_next_sibling (card), ELECTOR_TYPE_VIGNETTE));
  state = elector_simulation_get_state (shown);
  g_assert_true (elector_resource_is_job_queue (state->config));
  g_assert_cmpuint (state->n_leaders, ==, 2);
  g_assert_cmpuint (state->client.lost, ==, 1);
  card = gtk_widget_get_last_child (gtk_widget_get_parent (card));
  state = elector_simulation_get_state (elector_view_get_simulation (ui_fixture_find (card, ELECTOR_TYPE_VIGNETTE)));
  g_assert_cmpuint (state->n_leaders, ==, 2);
  g_assert_cmpuint (state->client.lost, >, 0);
  ui_fixture_close (GTK_WINDOW (window));
}

/* Checks that a picture shows a partition with these two leaders. Returns how many writes the second has accepted since
 * the partition began; the first has accepted some. */
static guint
check_partition (GtkWidget *page, const char *id, ElectorNodeId first, ElectorNodeId second)
{
  ElectorSimulation *shown = elector_view_get_simulation (ui_fixture_get_child (page, id));
  const ElectorState *state = elector_simulation_get_state (shown);
  guint accepted[2] = { 0 };
  ElectorNodeId leaders[2];

  g_assert_true (state->network.partitioned);
  g_assert_cmpuint (elector_state_find_leaders (state, leaders, 2), ==, 2);
  g_assert_cmpuint (leaders[0], ==, first);
  g_assert_cmpuint (leaders[1], ==, second);
  for (guint i = elector_simulation_get_position (shown); i-- > 0;)
    {
      const ElectorRecord *record = elector_trace_get_record (elector_simulation_get_trace (shown), i);

      if (record->kind == ELECTOR_RECORD_PARTITION)
        break;
      accepted[record->node == second] += record->kind == ELECTOR_RECORD_ACCEPT;
    }
  g_assert_cmpuint (accepted[0], >, 0);
  return accepted[1];
}

/* So do those of bully and Raft. */
static void
test_comparison (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);

  g_assert_nonnull (ui_fixture_find_label (page, "Nodes 2 and 5 both lead, and both accept writes."));
  g_assert_cmpuint (check_partition (page, "bully", 2, 5), >, 0);
  g_assert_nonnull (ui_fixture_find_label (page, "Node 5 still leads an old term, but cannot commit without a majority."));
  g_assert_cmpuint (check_partition (page, "raft", 3, 5), ==, 0);
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
is_measured (gpointer label)
{
  return !g_str_equal (gtk_label_get_label (label), "Measuring…");
}

/* How long nobody leads in a run that comes with the program, after its crash. */
static double
measure_run (const char *id)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load (id, NULL);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorRecord *record;
  const ElectorFault *faults;
  guint n, i;

  elector_run_advance (run, elector_scenario_get_until (scenario));
  faults = elector_scenario_get_faults (scenario, &n);
  i = elector_trace_find_time (trace, faults[n - 1].time);
  do
    record = elector_trace_get_record (trace, i++);
  while (record->kind != ELECTOR_RECORD_ROLE || record->detail != ELECTOR_ROLE_LEADER);
  return (double) (record->time - faults[n - 1].time) / ELECTOR_SEC;
}

/* The systems differ as their timeouts do, and the run that opens takes about as long as the picture says. */
static void
test_systems (void)
{
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  GtkWidget *system = ui_fixture_find (page, ELECTOR_TYPE_OUTAGE);
  const char *const ids[] = { "etcd", "kubernetes-lease", "kafka", "mongodb" };
  const char *const settings[] = { "interval=100", "lease-duration=15s", "fetch.timeout.ms=2000", "Millis=2000" };
  double seconds[4];

  show_section (page, "systems");
  for (guint i = 0; i < G_N_ELEMENTS (seconds); i++)
    {
      GtkLabel *value = ui_fixture_get_child (system, "value");

      ui_fixture_wait_until (is_measured, value);
      seconds[i] = atof (gtk_label_get_text (value));
      g_assert_cmpfloat (fabs (seconds[i] - measure_run (ids[i])), <=, 0.15);
      g_assert_nonnull (strstr (gtk_label_get_text (ui_fixture_get_child (system, "settings")), settings[i]));
      system = gtk_widget_get_next_sibling (system);
    }
  g_assert_cmpfloat (fabs (seconds[0] - 1.2), <=, 0.3);
  g_assert_cmpfloat (fabs (seconds[1] - 16.6), <=, 1.5);
  g_assert_cmpfloat (fabs (seconds[2] - 1.9), <=, 0.3);
  g_assert_cmpfloat (fabs (seconds[3] - 10.2), <=, 0.1); /* The preset is under writes. */
  system = gtk_widget_get_last_child (ui_fixture_get_child (page, "systems"));
  g_signal_emit_by_name (ui_fixture_get_child (system, "forecast"), "clicked");
  g_assert_true (gtk_widget_get_mapped (ui_fixture_find_label (GTK_WIDGET (window), "electionTimeoutMillis (ms)")));
  ui_fixture_close (GTK_WINDOW (window));
}

/* A card opens its lesson at the step on its system, and shows its settings only on request. */
static void
test_system_lessons (void)
{
  static const struct
  {
    const char *lesson;
    guint step; /* from 1 */
  } targets[] = { { "real-systems", 1 }, { "real-systems", 2 }, { "kafka", 1 }, { "real-systems", 5 } };
  ElectorWindow *window;
  GtkWidget *page = open_page (&window);
  GtkWidget *system = ui_fixture_find (page, ELECTOR_TYPE_OUTAGE);

  for (gsize i = 0; i < G_N_ELEMENTS (targets); i++, system = gtk_widget_get_next_sibling (system))
    {
      const ElectorLessonPlayer *player;

      g_assert_false (gtk_widget_is_visible (ui_fixture_get_child (system, "settings")));
      g_signal_emit_by_name (gtk_widget_get_last_child (ui_fixture_get_child (system, "buttons")), "clicked");
      player = elector_lesson_bar_get_player (
          ELECTOR_LESSON_BAR (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_LESSON_BAR)));
      g_assert_cmpstr (player->lesson->id, ==, targets[i].lesson);
      g_assert_cmpuint (player->step + 1, ==, targets[i].step);
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* Without any scenario file the page is shown all the same, and says what is missing. */
static void
test_missing_scenarios (void)
{
  g_autofree char *datadir = g_strdup (g_getenv ("ELECTOR_DATADIR"));
  g_autofree char *empty = g_dir_make_tmp ("elector-learn-XXXXXX", NULL);
  ElectorWindow *window;
  GtkWidget *page;
  GtkWidget *system;

  g_setenv ("ELECTOR_DATADIR", empty, TRUE);
  page = open_page (&window);
  ui_fixture_wait_frame (page);
  system = ui_fixture_find (page, ELECTOR_TYPE_OUTAGE);
  g_assert_cmpstr (gtk_label_get_text (ui_fixture_get_child (system, "value")), ==, "Not available");
  g_assert_nonnull (strstr (gtk_label_get_text (ui_fixture_get_child (system, "method")), "etcd"));
  ui_fixture_close (GTK_WINDOW (window));
  g_setenv ("ELECTOR_DATADIR", datadir, TRUE);
  g_assert_cmpint (g_rmdir (empty), ==, 0);
}

static GtkLabel *
get_code (GtkListBoxRow *row)
{
  return GTK_LABEL (ui_fixture_find (GTK_WIDGET (row), GTK_TYPE_LABEL));
}

/* The code is the real listing, line by line and at the real depth. It ends between two methods, with a comment that
 * marks the omission. A line that was left out of a method could turn the code into one of the bugs. */
static void
test_brief (void)
{
  ElectorWindow *window;
  GtkWidget *brief = ui_fixture_find (open_page (&window), ELECTOR_TYPE_BRIEF);
  GtkListBox *list = ui_fixture_get_child (brief, "list");
  g_autoptr (ElectorListing) listing = elector_listing_new (&elector_bully, ELECTOR_LISTING_PYTHON, 0);
  g_auto (GStrv) real = g_regex_split_simple ("\n+", elector_listing_get_text (listing), 0, 0);
  g_autoptr (GString) code = g_string_new (NULL);
  int i;

  for (i = 0; gtk_list_box_get_row_at_index (list, i + 1) != NULL; i++)
    {
      GtkLabel *label = get_code (gtk_list_box_get_row_at_index (list, i));
      int depth = (int) strspn (real[i], " ");

      g_assert_cmpstr (gtk_label_get_text (label), ==, real[i] + depth);
      g_assert_cmpint (gtk_widget_get_margin_start (GTK_WIDGET (label)), ==, depth * 8);
      g_string_append (code, real[i]);
    }
  g_assert_cmpuint (strspn (real[i], " "), ==, 4);
  g_assert_true (g_str_has_prefix (gtk_label_get_text (get_code (gtk_list_box_get_row_at_index (list, i))), "# Omitted"));
  g_assert_nonnull (strstr (code->str, "self.send(peer, \"VICTORY\")"));
  g_assert_nonnull (strstr (code->str, "if sender < self.id:"));
  g_assert_nonnull (strstr (code->str, "if self.electing:"));
  g_assert_nonnull (strstr (code->str, "def no_victory"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The code is taller than a small window, so the explanation stands directly below the selected line. */
static void
test_brief_explanation (void)
{
  ElectorWindow *window;
  GtkWidget *brief = ui_fixture_find (open_page (&window), ELECTOR_TYPE_BRIEF);
  GtkListBox *list = ui_fixture_get_child (brief, "list");
  GtkLabel *explanation = ui_fixture_get_child (brief, "explanation");
  GtkListBoxRow *row = gtk_list_box_get_selected_row (list);

  g_assert_true (g_str_has_prefix (gtk_label_get_text (get_code (row)), "self.send(peer, \"ELECTION\")"));
  g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (brief, "watch")));
  for (int i = 0; (row = gtk_list_box_get_row_at_index (list, i)) != NULL; i++)
    {
      gtk_list_box_select_row (list, row);
      g_assert_true (gtk_widget_is_ancestor (GTK_WIDGET (explanation), GTK_WIDGET (row)));
      g_assert_cmpstr (gtk_label_get_text (explanation), !=, "");
    }
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (brief, "watch")));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The window closes while a line of code is selected. */
static void
test_close (void)
{
  ElectorWindow *window;
  GtkWidget *brief = ui_fixture_find (open_page (&window), ELECTOR_TYPE_BRIEF);
  GtkListBox *list = ui_fixture_get_child (brief, "list");

  gtk_list_box_select_row (list, gtk_list_box_get_row_at_index (list, 2));
  ui_fixture_close (GTK_WINDOW (window));
}

/* A line of code that never runs has no moment to show. */
static void
test_no_moment (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-moment", "(sxb)", "etcd", (gint64) ELECTOR_SEC, FALSE);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-moment", "(sxb)", "etcd", ELECTOR_NEVER, FALSE);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/learn/sections", test_sections);
  g_test_add_func ("/learn/question", test_question);
  g_test_add_func ("/learn/parts", test_parts);
  g_test_add_func ("/learn/next-lesson", test_next_lesson);
  g_test_add_func ("/learn/one-plays", test_one_plays);
  g_test_add_func ("/learn/copies-take-turns", test_copies_take_turns);
  g_test_add_func ("/learn/pause-button", test_pause_button);
  g_test_add_func ("/learn/scrolled-away", test_scrolled_away);
  g_test_add_func ("/learn/no-frames", test_no_frames);
  g_test_add_func ("/learn/animations-off", test_animations_off);
  g_test_add_func ("/learn/other-run", test_other_run);
  g_test_add_func ("/learn/back-from-exercise", test_back_from_exercise);
  g_test_add_func ("/learn/card", test_card);
  g_test_add_func ("/learn/search", test_search);
  g_test_add_func ("/learn/casual-run", test_casual_run);
  g_test_add_func ("/learn/reasons", test_reasons);
  g_test_add_func ("/learn/comparison", test_comparison);
  g_test_add_func ("/learn/systems", test_systems);
  g_test_add_func ("/learn/system-lessons", test_system_lessons);
  g_test_add_func ("/learn/missing-scenarios", test_missing_scenarios);
  g_test_add_func ("/learn/brief", test_brief);
  g_test_add_func ("/learn/brief-explanation", test_brief_explanation);
  g_test_add_func ("/learn/close", test_close);
  g_test_add_func ("/learn-page/no-moment", test_no_moment);
  return g_test_run ();
}
