/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window can be as narrow as 360 pixels, on every page, and then nothing in it is cut off. Words are longer in
 * other languages: the program runs once more in German. */

#include "base/units.h"
#include "protocols/registry.h"
#include "ui/views/export/elector-export-dialog.h"
#include "ui/window/elector-window.h"
#include "ui/pages/learn/elector-learn-page.h"
#include "ui/views/stage/elector-link-dialog.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/widgets/helpers.h"
#include "ui/views/setup/elector-setup-panel.h"
#include "ui-fixture.h"

#include <glib/gi18n.h>

#define WIDTH 360
#define HEIGHT 500

/* What a popover has around its content. */
#define POPOVER_BORDERS 16

/* Themes let borders overlap. */
#define TOLERANCE 4

/* Six properties are judged, a client writes, and writes get lost. */
#define BUSY "[run]\nalgorithm=raft\nnodes=5\nseed=1\n[faults]\n1=500ms writes 50ms\n2=900ms partition 1,2|3,4,5\n"

/* --- How wide things are --- */

static int
measure (GtkWidget *widget, GtkOrientation orientation)
{
  int minimum;

  gtk_widget_measure (widget, orientation, -1, &minimum, NULL, NULL, NULL);
  return minimum;
}

/* What makes a widget as wide as it is. */
static void
explain (GtkWidget *widget, int width, int depth)
{
  const char *id = gtk_buildable_get_buildable_id (GTK_BUILDABLE (widget));

  if (!gtk_widget_get_visible (widget) || measure (widget, GTK_ORIENTATION_HORIZONTAL) <= width)
    return;
  g_test_message ("%*s%s %s: %d pixels", 2 * depth, "", G_OBJECT_TYPE_NAME (widget), id != NULL ? id : "",
                  measure (widget, GTK_ORIENTATION_HORIZONTAL));
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    explain (child, width, depth + 1);
}

static void
assert_fits (GtkWidget *widget, int width)
{
  if (measure (widget, GTK_ORIENTATION_HORIZONTAL) <= width)
    return;
  explain (widget, width - 100, 0);
  g_test_message ("%s needs %d pixels, more than %d", G_OBJECT_TYPE_NAME (widget),
                  measure (widget, GTK_ORIENTATION_HORIZONTAL), width);
  g_test_fail ();
}

static gboolean
scrolls_sideways (GtkWidget *widget)
{
  GtkPolicyType policy = GTK_POLICY_NEVER;

  if (GTK_IS_SCROLLED_WINDOW (widget))
    gtk_scrolled_window_get_policy (GTK_SCROLLED_WINDOW (widget), &policy, NULL);
  return policy != GTK_POLICY_NEVER;
}

/* Nothing that is seen in root goes beyond its sides, except what can be scrolled there. */
static void
assert_inside (GtkWidget *widget, GtkWidget *root)
{
  graphene_rect_t bounds;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      if (!gtk_widget_get_mapped (child) || GTK_IS_NATIVE (child))
        continue;
      g_assert_true (gtk_widget_compute_bounds (child, root, &bounds));
      if (bounds.size.width > 0
          && (bounds.origin.x < -TOLERANCE
              || bounds.origin.x + bounds.size.width > gtk_widget_get_width (root) + TOLERANCE))
        {
          g_test_message ("%s of %g pixels at %g is not inside", G_OBJECT_TYPE_NAME (child), bounds.size.width,
                          bounds.origin.x);
          g_test_fail ();
        }
      if (!scrolls_sideways (child) && !GTK_IS_TEXT (child) && !ELECTOR_IS_STAGE (child))
        assert_inside (child, root);
    }
}

/* --- The window --- */

static void
resize (ElectorWindow *window, int width, int height)
{
  gtk_window_set_default_size (GTK_WINDOW (window), width, height);
  for (int i = 0; i < 3; i++)
    ui_fixture_wait_frame (GTK_WIDGET (window));
}

static ElectorWindow *
open_window (const char *page)
{
  ElectorWindow *window = elector_window_new (NULL);

  elector_simulation_set_playing (ui_fixture_get_simulation (window), FALSE);
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", page));
  gtk_window_set_default_size (GTK_WINDOW (window), WIDTH, HEIGHT);
  gtk_window_present (GTK_WINDOW (window));
  ui_fixture_wait_mapped (GTK_WIDGET (window));
  resize (window, WIDTH, HEIGHT);
  return window;
}

static void
assert_narrow (ElectorWindow *window)
{
  resize (window, WIDTH, HEIGHT);
  assert_fits (GTK_WIDGET (window), WIDTH);
  assert_inside (GTK_WIDGET (window), GTK_WIDGET (window));
  g_assert_cmpint (measure (GTK_WIDGET (window), GTK_ORIENTATION_VERTICAL), <=, HEIGHT);
  g_assert_cmpint (gtk_widget_get_width (GTK_WIDGET (window)), <=, WIDTH);
}

static gpointer
get_page (ElectorWindow *window)
{
  return adw_view_stack_get_visible_child (ui_fixture_get_child (window, "pages"));
}

static void
set_scenario (ElectorWindow *window, const char *text, ElectorTime time)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  g_autoptr (ElectorSimulation) made = ui_fixture_simulate (text, 0);

  elector_simulation_set_scenario (simulation, elector_simulation_get_scenario (made));
  elector_simulation_seek_time (simulation, time);
}

/* --- The pages --- */

static void
test_learn (void)
{
  ElectorWindow *window = open_window ("learn");
  GtkWidget *stage = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_LEARN_PAGE), "stage");
  GtkWidget *section = gtk_widget_get_parent (gtk_widget_get_parent (stage));
  graphene_rect_t bounds;

  assert_narrow (window);
  g_assert_true (gtk_widget_compute_bounds (stage, section, &bounds)); /* it is not over what comes below */
  g_assert_cmpfloat (bounds.origin.y + bounds.size.height, <=, gtk_widget_get_height (section));
  ui_fixture_close (GTK_WINDOW (window));
}

static GtkWidget *
get_panel (ElectorWindow *window)
{
  return ui_fixture_get_child (get_page (window), "panel");
}

/* Code and log take turns, and the diagram may be there, too. */
static void
test_simulate (void)
{
  const char *turns[] = { "log_button", "code_button" };
  ElectorWindow *window = open_window ("simulate");

  assert_narrow (window);
  set_scenario (window, BUSY, 3 * ELECTOR_SEC);
  for (guint i = 0; i < 2 * G_N_ELEMENTS (turns); i++)
    {
      gtk_toggle_button_set_active (ui_fixture_get_child (get_panel (window), turns[i % 2]), TRUE);
      assert_narrow (window);
      g_assert_cmpint (ui_fixture_is_shown (ui_fixture_get_child (get_panel (window), "log")), ==, i % 2 == 0);
      if (i == 1)
        g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-timeline", NULL));
    }
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-timeline", NULL));
  ui_fixture_close (GTK_WINDOW (window));
}

/* The picture has more than half of a small window, and the legend below it is one line. */
static void
test_stage (void)
{
  ElectorWindow *window = open_window ("simulate");
  GtkWidget *stage = ui_fixture_get_child (get_page (window), "stage");
  GtkWidget *legend = ui_fixture_get_child (get_page (window), "legend");

  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  resize (window, WIDTH, 640);
  g_test_message ("the stage has %d pixels, with its text %d", gtk_widget_get_height (stage),
                  gtk_widget_get_height (ui_fixture_get_child (get_page (window), "stage_area")));
  g_assert_cmpint (gtk_widget_get_height (ui_fixture_get_child (get_page (window), "stage_area")), >=,
                   640 * 55 / 100);
  g_assert_cmpint (gtk_widget_get_height (legend), <, 40);
  g_settings_reset (elector_settings_get (), "has-crashed-node");
  ui_fixture_close (GTK_WINDOW (window));
}

/* From the left edge of the leftmost node to the right edge of the rightmost. */
static double
measure_span (GtkWidget *stage)
{
  const ElectorStageScene *scene = elector_stage_get_scene (ELECTOR_STAGE (stage));
  double left = G_MAXDOUBLE, right = 0;

  for (guint i = 0; i < scene->n_nodes; i++)
    {
      left = MIN (left, scene->nodes[i].x - scene->node_radius);
      right = MAX (right, scene->nodes[i].x + scene->node_radius);
    }
  return right - left;
}

/* On a screen of 800 × 600 the row below the stage folds, so that the nodes have room and the page does not scroll. The
 * row unfolds again in a larger window. */
static void
test_small_screen (void)
{
  ElectorWindow *window = open_window ("simulate");
  GtkWidget *page = get_page (window);
  GtkWidget *stage = ui_fixture_get_child (page, "stage"), *legend = ui_fixture_get_child (page, "legend");
  GtkWidget *troubles = ui_fixture_get_child (page, "troubles");
  GtkAdjustment *scroll =
    gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (ui_fixture_find (page, GTK_TYPE_SCROLLED_WINDOW)));

  for (guint i = 0; i < 4; i++)
    {
      const char *algorithm = i == 1 || i == 2 ? "raft" : "bully";

      if (i == 2)
        ui_fixture_act (page, "simulate.setup");
      else
        gtk_widget_activate_action (page, "win.choose-algorithm", "s", algorithm);
      resize (window, 800, 600);
      g_test_message ("%s with %s: the nodes span %.0f pixels", algorithm, i < 2 ? "the code" : "Setup",
                      measure_span (stage));
      g_assert_cmpuint (elector_stage_get_scene (ELECTOR_STAGE (stage))->n_nodes, ==, 5);
      g_assert_cmpfloat (measure_span (stage), >=, 240);
      g_assert_true (elector_stage_get_scene (ELECTOR_STAGE (stage))->labels_all);
      g_assert_cmpfloat (gtk_adjustment_get_upper (scroll), ==, gtk_adjustment_get_page_size (scroll));
      g_assert_true (gtk_widget_get_mapped (ui_fixture_find_label (legend, _("Legend"))));
      g_assert_true (gtk_widget_get_mapped (ui_fixture_find_label (ui_fixture_get_child (page, "headline"), _("Guarantees"))));
      assert_inside (GTK_WIDGET (window), GTK_WIDGET (window));
    }
  resize (window, 1280, 768);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_find_label (legend, _("Timeout"))));
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (troubles, "quality_label")));
  ui_fixture_close (GTK_WINDOW (window));
}

/* With values, two leaders and a stale read, the buttons of a small screen stay in one row, and no label is cut. */
static void
test_small_client (void)
{
  static const char *const ids[] = { "write", "read" };
  ElectorWindow *window = open_window ("simulate");
  GtkWidget *stage = ui_fixture_get_child (get_page (window), "stage");
  GtkWidget *troubles = ui_fixture_get_child (get_page (window), "troubles");
  const ElectorStageScene *scene = elector_stage_get_scene (ELECTOR_STAGE (stage));
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  ElectorPoint places[5];
  guint n_shown = 0;
  int height;

  set_scenario (window, "[run]\nalgorithm=raft\nseed=1\n[rules]\nlocal-reads=true\n", ELECTOR_SEC);
  resize (window, 800, 600);
  memcpy (places, scene->nodes, sizeof places);
  height = gtk_widget_get_height (stage);
  ui_fixture_do (simulation, "write 5");
  elector_simulation_seek_time (simulation, 2 * ELECTOR_SEC);
  resize (window, 800, 600);
  g_assert_cmpuint (elector_state_get_x (elector_simulation_get_state (simulation), 1), ==, 1);
  g_assert_cmpmem (places, sizeof places, scene->nodes, sizeof places);
  g_assert_cmpfloat (measure_span (stage), >=, 240);
  g_assert_true (scene->labels_all);

  ui_fixture_do (simulation, "partition 1,5|2,3,4");
  elector_simulation_seek_time (simulation, 8 * ELECTOR_SEC);
  ui_fixture_do (simulation, "write 2");
  elector_simulation_seek_time (simulation, 9 * ELECTOR_SEC);
  ui_fixture_do (simulation, "read 5");
  resize (window, 800, 600);
  resize (window, 800, 600);
  g_assert_true (elector_safety_has_wrong_read (&elector_simulation_get_state (simulation)->safety));
  g_assert_cmpint (gtk_widget_get_height (stage), ==, height);
  assert_inside (GTK_WIDGET (window), GTK_WIDGET (window));
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    if (gtk_widget_get_mapped (ui_fixture_get_child (troubles, ids[i])))
      {
        GtkLabel *label = GTK_LABEL (ui_fixture_find (ui_fixture_get_child (troubles, ids[i]), GTK_TYPE_LABEL));

        g_assert_false (pango_layout_is_ellipsized (gtk_label_get_layout (label)));
        n_shown++;
      }
  g_assert_cmpuint (n_shown, ==, 2);
  ui_fixture_close (GTK_WINDOW (window));
}

/* Whether the headline is set in its full size. */
static gboolean
has_full_headline (ElectorWindow *window)
{
  GtkLabel *answer = ui_fixture_get_child (ui_fixture_get_child (get_page (window), "headline"), "answer");
  g_autoptr (PangoLayout) full = gtk_widget_create_pango_layout (GTK_WIDGET (answer), gtk_label_get_text (answer));
  int width, full_width;

  pango_layout_get_pixel_size (gtk_label_get_layout (answer), &width, NULL);
  pango_layout_get_pixel_size (full, &full_width, NULL);
  return width == full_width;
}

/* Beside the button Guarantees, a narrow page sets the headline smaller. It grows again with the page. */
static void
test_headline (void)
{
  ElectorWindow *window = open_window ("simulate");

  set_scenario (window, "[run]\nnodes=5\n[faults]\n1=1s partition 1,2|3,4,5\n", 5 * ELECTOR_SEC);
  assert_narrow (window);
  g_assert_false (has_full_headline (window));
  resize (window, 700, HEIGHT); /* The page is still narrow, so the headline keeps its style. */
  g_assert_true (has_full_headline (window));
  ui_fixture_close (GTK_WINDOW (window));
}

/* All controls stand in one row. What that has no room for is behind its last button, and works there. */
static void
test_controls (void)
{
  static const int widths[] = { WIDTH, 600, 800, 1200, WIDTH };
  ElectorWindow *window = open_window ("simulate");
  GtkWidget *controls = ui_fixture_get_child (get_page (window), "controls");
  GtkWidget *play = ui_fixture_get_child (controls, "play"), *diagram = ui_fixture_get_child (controls, "diagram");

  g_settings_set_boolean (elector_settings_get (), "has-crashed-node", TRUE);
  for (guint i = 0; i < G_N_ELEMENTS (widths); i++)
    {
      resize (window, widths[i], 600);
      g_assert_cmpint (gtk_widget_get_height (controls), <, 2 * gtk_widget_get_height (play));
      g_assert_true (gtk_widget_get_visible (diagram) && gtk_widget_is_sensitive (diagram));
      if (widths[i] == WIDTH || widths[i] == 1200)
        g_assert_cmpint (gtk_widget_get_ancestor (diagram, GTK_TYPE_POPOVER) != NULL, ==, widths[i] == WIDTH);
    }
  assert_narrow (window);
  g_settings_reset (elector_settings_get (), "has-crashed-node");
  ui_fixture_close (GTK_WINDOW (window));
}

/* Whoever asks for the inspector gets it, whatever was shown. */
static void
test_inspector (void)
{
  ElectorWindow *window = open_window ("simulate");

  g_assert_true (gtk_widget_activate_action (get_page (window), "simulate.inspect", "u", 5));
  assert_narrow (window);
  g_assert_true (ui_fixture_is_shown (ui_fixture_get_child (get_panel (window), "inspector")));
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-inspector", NULL));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_lesson (void)
{
  const char *const lessons[] = { "why-a-leader", "raft-election", "the-smallest" };
  ElectorWindow *window = open_window ("simulate");
  GtkWidget *focus;

  for (guint i = 0; i < G_N_ELEMENTS (lessons); i++)
    {
      g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.start-lesson", "s", lessons[i]));
      assert_narrow (window);
      for (int j = 0; j < 4 && gtk_widget_activate_action (ui_fixture_get_child (get_panel (window), "lesson_bar"),
                                                           "lesson.skip", NULL); j++)
        assert_narrow (window);
    }
  focus = gtk_root_get_focus (GTK_ROOT (window));
  g_assert_true (focus == ui_fixture_get_child (ui_fixture_get_child (get_panel (window), "lesson_bar"), "again"));
  resize (window, 1200, 760);
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);
  assert_narrow (window);
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);
  ui_fixture_close (GTK_WINDOW (window));
}

/* The buttons of a short step are in sight on a phone, and no answer is hidden in the bar. */
static void
test_lesson_height (void)
{
  ElectorWindow *window = open_window ("simulate");
  GtkWidget *bar = ui_fixture_get_child (get_panel (window), "lesson_bar");
  GtkAdjustment *text = gtk_scrolled_window_get_vadjustment (ui_fixture_get_child (bar, "scroller"));
  graphene_rect_t button;

  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.start-lesson", "s", "why-a-leader"));
  resize (window, 400, 780);
  for (int i = 0; i < ELECTOR_LESSON_STEPS_MAX; i++) /* An earlier test may have left the lesson at a later step. */
    gtk_widget_activate_action (bar, "lesson.back", NULL);
  gtk_widget_activate_action (bar, "lesson.skip", NULL);
  resize (window, 400, 780);
  g_assert_true (gtk_widget_compute_bounds (ui_fixture_get_child (bar, "back"), GTK_WIDGET (window), &button));
  if (*g_getenv ("LANGUAGE") == '\0') /* A translation may be longer. */
    g_assert_cmpfloat (button.origin.y + button.size.height, <=, gtk_widget_get_height (GTK_WIDGET (window)));
  for (int i = 0; i < 4; i++)
    gtk_widget_activate_action (bar, "lesson.skip", NULL);
  resize (window, 400, 780);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (bar, "answers")));
  g_assert_cmpfloat (gtk_adjustment_get_upper (text), <=, gtk_adjustment_get_page_size (text));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_showdown (void)
{
  ElectorWindow *window = open_window ("showdown");

  assert_narrow (window);
  gtk_widget_activate_action (get_page (window), "showdown.show-claim", "s", "standard");
  gtk_widget_activate_action (get_page (window), "moves.go-to-time", "x", ELECTOR_SEC);
  assert_narrow (window);
  gtk_toggle_button_set_active (ui_fixture_get_child (get_page (window), "details_button"), TRUE);
  assert_narrow (window);
  gtk_toggle_button_set_active (ui_fixture_get_child (get_page (window), "third"), TRUE);
  assert_narrow (window);
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_lab (void)
{
  ElectorWindow *window = open_window ("lab");
  GtkListBox *experiments = ui_fixture_get_child (get_page (window), "experiments");
  GtkListBox *questions = ui_fixture_get_child (get_page (window), "questions");
  GtkListBoxRow *row;

  for (int i = 0; (row = gtk_list_box_get_row_at_index (experiments, i)) != NULL; i++)
    {
      gtk_list_box_select_row (experiments, row);
      assert_narrow (window);
    }
  for (int i = 0; (row = gtk_list_box_get_row_at_index (questions, i)) != NULL; i++)
    {
      gtk_list_box_select_row (questions, row);
      assert_narrow (window);
    }
  gtk_widget_activate_action (GTK_WIDGET (window), "win.show-preset", "s", "kafka-partition");
  assert_narrow (window);
  adw_leaflet_navigate (ui_fixture_get_child (get_page (window), "leaflet"), ADW_NAVIGATION_DIRECTION_BACK);
  assert_narrow (window);
  ui_fixture_close (GTK_WINDOW (window));
}

/* A branch, a file, an error and a run that was lost: what comes to the header bar, and below. */
static void
test_bars (void)
{
  ElectorWindow *window = open_window ("simulate");
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  g_autoptr (GFile) file = g_file_new_for_path ("/nonexistent/a-scenario-with-a-long-name-that-is-not-there.elector");

  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  ui_fixture_do (simulation, "crash 5");
  elector_simulation_seek_time (simulation, 500 * ELECTOR_MSEC);
  ui_fixture_do (simulation, "crash 4");
  g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (window, "branch_button")));
  elector_window_open (window, &file, 1);
  gtk_label_set_label (ui_fixture_get_child (window, "lost_text"), "A run from 12:00 that was not saved");
  gtk_revealer_set_reveal_child (ui_fixture_get_child (window, "lost_bar"), TRUE);
  assert_narrow (window);
  ui_fixture_close (GTK_WINDOW (window));
}

/* --- What opens over them --- */

/* What is in a popover, since one that is not shown has no size. The list of a drop-down is GTK's. */
static void
assert_popovers_fit (GtkWidget *widget)
{
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      if (GTK_IS_POPOVER (child) && !GTK_IS_DROP_DOWN (widget) && gtk_popover_get_child (GTK_POPOVER (child)) != NULL)
        assert_fits (gtk_popover_get_child (GTK_POPOVER (child)), WIDTH - POPOVER_BORDERS);
      assert_popovers_fit (child);
    }
}

static void
test_popovers (void)
{
  ElectorWindow *window = open_window ("simulate");

  set_scenario (window, BUSY, 3 * ELECTOR_SEC);
  assert_popovers_fit (GTK_WIDGET (window));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
assert_dialog_fits (GtkWidget *dialog)
{
  ui_fixture_wait_mapped (dialog);
  assert_fits (gtk_widget_get_first_child (dialog), WIDTH); /* libadwaita asks for so much, and adds borders */
  assert_inside (dialog, dialog);
  g_assert_cmpint (gtk_widget_get_width (dialog), <=, WIDTH);
  ui_fixture_close (GTK_WINDOW (dialog));
}

static void
test_dialogs (void)
{
  ElectorWindow *window = open_window ("simulate");
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  assert_dialog_fits (GTK_WIDGET (elector_export_dialog_present (GTK_WINDOW (window), simulation, ELECTOR_EXPORT_STAGE, 0, ELECTOR_SEC)));
  assert_dialog_fits (GTK_WIDGET (elector_link_dialog_present (GTK_WIDGET (window), simulation, 1)));
  ui_fixture_close (GTK_WINDOW (window));
}

/* On a laptop, the rows of bully and Raft need no scrolling. */
static void
test_setup (void)
{
  ElectorWindow *window = open_window ("simulate");
  GtkWidget *setup;

  ui_fixture_act (get_page (window), "simulate.setup");
  assert_narrow (window);
  setup = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SETUP_PANEL);
  for (guint i = 0; i < 2; i++)
    {
      GtkAdjustment *rows =
        gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (ui_fixture_find (setup, GTK_TYPE_SCROLLED_WINDOW)));

      gtk_widget_activate_action (setup, "win.choose-algorithm", "s", i == 0 ? "bully" : "raft");
      resize (window, 1366, 736);
      g_assert_cmpfloat (gtk_adjustment_get_upper (rows), ==, gtk_adjustment_get_page_size (rows));
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* --- Between narrow and wide --- */

/* All is where it was, and as large, when there is room again, and what has the focus keeps it. */
static void
test_back (void)
{
  ElectorWindow *window = open_window ("simulate");
  GtkPaned *paned = ui_fixture_get_child (get_page (window), "side_paned");
  GtkWidget *focus;
  int position;

  g_assert_cmpint (gtk_orientable_get_orientation (GTK_ORIENTABLE (paned)), ==, GTK_ORIENTATION_VERTICAL);
  focus = ui_fixture_get_child (get_panel (window), "log_button");
  g_assert_true (gtk_widget_grab_focus (focus));
  focus = ui_fixture_get_child (ui_fixture_get_child (get_page (window), "controls"), "play");
  g_assert_true (gtk_widget_grab_focus (focus));

  resize (window, 1200, 760);
  g_assert_cmpint (gtk_orientable_get_orientation (GTK_ORIENTABLE (paned)), ==, GTK_ORIENTATION_HORIZONTAL);
  g_assert_true (ui_fixture_is_shown (ui_fixture_get_child (get_panel (window), "code")));
  g_assert_true (ui_fixture_is_shown (ui_fixture_get_child (get_panel (window), "log")));
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);

  position = gtk_paned_get_position (paned) - 50;
  ui_fixture_drag_handle (paned, position);
  assert_narrow (window);
  g_assert_true (gtk_root_get_focus (GTK_ROOT (window)) == focus);
  resize (window, 1200, 760);
  g_assert_cmpint (gtk_paned_get_position (paned), ==, position);
  ui_fixture_close (GTK_WINDOW (window));
}

/* --- The whole --- */

static void
load_style (void)
{
  g_autoptr (GtkCssProvider) style = gtk_css_provider_new ();

  gtk_css_provider_load_from_resource (style, "/org/elector/Elector/style.css");
  gtk_style_context_add_provider_for_display (gdk_display_get_default (), GTK_STYLE_PROVIDER (style),
                                              GTK_STYLE_PROVIDER_PRIORITY_APPLICATION);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  ui_fixture_use_language ();
  load_style ();
  g_test_add_func ("/narrow/learn", test_learn);
  g_test_add_func ("/narrow/simulate", test_simulate);
  g_test_add_func ("/narrow/stage", test_stage);
  g_test_add_func ("/narrow/small-screen", test_small_screen);
  g_test_add_func ("/narrow/small-client", test_small_client);
  g_test_add_func ("/narrow/headline", test_headline);
  g_test_add_func ("/narrow/controls", test_controls);
  g_test_add_func ("/narrow/inspector", test_inspector);
  g_test_add_func ("/narrow/lesson", test_lesson);
  g_test_add_func ("/narrow/lesson-height", test_lesson_height);
  g_test_add_func ("/narrow/showdown", test_showdown);
  g_test_add_func ("/narrow/lab", test_lab);
  g_test_add_func ("/narrow/bars", test_bars);
  g_test_add_func ("/narrow/popovers", test_popovers);
  g_test_add_func ("/narrow/dialogs", test_dialogs);
  g_test_add_func ("/narrow/setup", test_setup);
  g_test_add_func ("/narrow/back", test_back);
  return g_test_run ();
}
