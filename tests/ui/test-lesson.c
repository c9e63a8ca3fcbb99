/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Lessons in the window: the bar, its questions, the spotlight, and how far one is. */

#include "protocols/registry.h"
#include "scene/resource-scene.h"
#include "session/fault-tools.h"
#include "ui/views/code/elector-code-buffer.h"
#include "ui/window/elector-window.h"
#include "ui/pages/learn/elector-learn-page.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/headline/elector-headline.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/timeline/elector-timeline.h"
#include "ui/widgets/helpers.h"
#include "ui-fixture.h"

#include <glib/gstdio.h>
#include <string.h>

typedef struct
{
  ElectorWindow *window;
  ElectorSimulation *simulation;
  GtkWidget *bar;
} Fixture;

static void
start (Fixture *self, const char *lesson)
{
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (self->window), "win.start-lesson", "s", lesson));
  elector_simulation_set_playing (self->simulation, FALSE);
  ui_fixture_iterate ();
}

static void
init (Fixture *self, const char *lesson)
{
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");

  g_settings_reset (settings, "lessons");
  g_settings_reset (settings, "challenges");
  self->window = elector_window_new (NULL);
  self->simulation = ui_fixture_get_simulation (self->window);
  elector_simulation_set_playing (self->simulation, FALSE);
  gtk_window_present (GTK_WINDOW (self->window));
  ui_fixture_wait_mapped (GTK_WIDGET (self->window));
  self->bar = ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_LESSON_BAR);
  g_assert_false (gtk_widget_get_visible (self->bar));
  start (self, lesson);
  ui_fixture_wait_mapped (self->bar);
  g_assert_true (ui_fixture_is_shown (self->bar));
}

static const char *
get_text (Fixture *self, const char *label)
{
  return gtk_label_get_label (ui_fixture_get_child (self->bar, label));
}

static GtkWidget *
get_focus (Fixture *self)
{
  return gtk_root_get_focus (GTK_ROOT (self->window));
}

/* Time goes on until what the step waits for has happened. */
static void
pass (Fixture *self)
{
  elector_simulation_seek_time (self->simulation, elector_simulation_get_time (self->simulation) + 20 * ELECTOR_SEC);
  ui_fixture_iterate ();
}

/* A button that is activated waits a moment before it is clicked. */
static void
activate (GtkWidget *widget)
{
  if (GTK_IS_BUTTON (widget))
    g_signal_emit_by_name (widget, "clicked");
  else
    g_assert_true (gtk_widget_activate (widget));
  ui_fixture_iterate ();
}

/* Activates what has the focus, as Enter does. */
static void
press_enter (Fixture *self)
{
  activate (get_focus (self));
}

static GtkWidget *
get_answer (Fixture *self, guint i)
{
  GtkWidget *answer = gtk_widget_get_first_child (ui_fixture_get_child (self->bar, "answers"));

  while (i-- > 0)
    answer = gtk_widget_get_next_sibling (answer);
  return answer;
}

static GtkWidget *
find_node (Fixture *self, guint id)
{
  GtkWidget *node = ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_NODE_DISC);

  while (--id > 0)
    node = gtk_widget_get_next_sibling (node);
  return node;
}

/* No answer has the focus, nor anything else that Enter would activate. */
static void
assert_reading (Fixture *self)
{
  g_assert_true (get_focus (self) == ui_fixture_get_child (self->bar, "page"));
  g_assert_false (gtk_widget_activate (get_focus (self)));
}

static void
skip (Fixture *self, guint n_steps)
{
  for (guint i = 0; i < n_steps; i++)
    ui_fixture_act (self->bar, "lesson.skip");
}

/* The first two steps of "Why a leader?" need nothing but time. */
static void
walk_two_steps (Fixture *self)
{
  g_assert_cmpstr (get_text (self, "title"), ==, "Step 1 of 11 · Why a leader?");
  for (guint i = 0; i < 2; i++)
    {
      pass (self);
      g_assert_true (get_focus (self) == ui_fixture_get_child (self->bar, "next"));
      press_enter (self);
    }
  g_assert_cmpstr (get_text (self, "title"), ==, "Step 3 of 11 · Why a leader?");
}

static void
assert_described (Fixture *self, const char *pattern)
{
  g_autofree char *text = elector_lesson_bar_describe (ELECTOR_LESSON_BAR (self->bar));

  if (!g_pattern_match_simple (pattern, text))
    g_error ("“%s” does not match “%s”", text, pattern);
}

/* The icon of an answer's button, or NULL. */
static const char *
get_mark (Fixture *self, guint i)
{
  return gtk_image_get_icon_name (GTK_IMAGE (ui_fixture_find (get_answer (self, i), GTK_TYPE_IMAGE)));
}

static void
test_question (void)
{
  Fixture self;
  g_autofree char *step = NULL;

  init (&self, "why-a-leader");
  walk_two_steps (&self);
  skip (&self, 7);
  g_assert_cmpstr (get_text (&self, "question"), !=, "");
  g_assert_nonnull (get_answer (&self, 1));
  g_assert_null (get_answer (&self, 2));
  assert_reading (&self);
  step = elector_lesson_bar_describe (ELECTOR_LESSON_BAR (self.bar));
  g_assert_cmpstr (step, ==, "Step 10 of 11 · Why a leader? The old leader recovers. "
                             "Node 4 is a perfectly good leader. But node 5 is about to "
                             "recover. Will node 4 remain the leader? Tab leads to the answers.");
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (get_answer (&self, 0)), GTK_ACCESSIBLE_PROPERTY_LABEL, "Yes");

  /* Yes is wrong, and no is right. The task comes after the answer. */
  g_assert_cmpstr (get_text (&self, "status"), ==, "");
  activate (get_answer (&self, 0));
  assert_reading (&self);
  g_assert_cmpstr (get_text (&self, "status"), ==, "You answered yes.\nClick node 5 to recover it.");
  activate (find_node (&self, 5));
  g_assert_cmpstr (get_text (&self, "status"), ==, "You answered yes.\nWaiting until all live nodes agree on a leader");
  g_assert_true (elector_simulation_get_playing (self.simulation));
  pass (&self);
  g_assert_true (g_str_has_prefix (get_text (&self, "status"), "No: node 5 has the higher id"));
  g_assert_true (g_str_has_suffix (get_text (&self, "status"), "\nYou answered yes."));
  assert_described (&self, "*the leader? Your answer was wrong. No: node 5*");
  g_assert_cmpstr (get_mark (&self, 0), ==, "window-close-symbolic");
  g_assert_cmpstr (get_mark (&self, 1), ==, "object-select-symbolic");
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (get_answer (&self, 0)), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                       "Yes, wrong");
  g_assert_true (get_focus (&self) == ui_fixture_get_child (self.bar, "next"));

  g_assert_true (gtk_widget_activate_action (self.bar, "lesson.again", NULL));
  activate (get_answer (&self, 1));
  activate (find_node (&self, 5));
  pass (&self);
  g_assert_true (g_str_has_suffix (get_text (&self, "status"), "\nYou answered correctly."));
  g_assert_null (get_mark (&self, 0));
  g_assert_cmpstr (get_mark (&self, 1), ==, "object-select-symbolic");
  assert_described (&self, "*the leader? You answered correctly. No: node 5*bully algorithm.");
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A click on a node is an answer where a node is asked for, and what it always is where it is not. */
static void
test_node (void)
{
  Fixture self;

  init (&self, "why-a-leader");
  skip (&self, 7);
  g_assert_nonnull (get_answer (&self, 3));
  g_assert_null (get_answer (&self, 4)); /* node 5 is down */
  activate (find_node (&self, 4));
  g_assert_cmpint (elector_simulation_get_state (self.simulation)->nodes[3].status.condition, ==, ELECTOR_CONDITION_UP);
  g_assert_cmpstr (get_text (&self, "status"), ==,
                   "You answered node 4.\nWaiting until all live nodes agree on a leader");
  pass (&self);
  g_assert_true (g_str_has_prefix (get_text (&self, "status"), "Node 4: "));

  activate (find_node (&self, 4));
  g_assert_cmpint (elector_simulation_get_state (self.simulation)->nodes[3].status.condition, ==,
                   ELECTOR_CONDITION_CRASHED);
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* What is to be done on the stage is done there; then the focus comes back to go on. */
static void
test_wait (void)
{
  Fixture self;

  init (&self, "bully-step-by-step");
  g_assert_cmpstr (get_text (&self, "status"), ==, "Click node 5 to crash it.");
  gtk_widget_grab_focus (find_node (&self, 5));
  press_enter (&self);
  g_assert_cmpstr (get_text (&self, "status"), ==, "Watch for a moment");
  pass (&self);
  g_assert_true (get_focus (&self) == ui_fixture_get_child (self.bar, "next"));
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
test_number (void)
{
  Fixture self;

  init (&self, "bully-step-by-step");
  skip (&self, 7);
  ui_fixture_iterate ();
  g_assert_true (gtk_widget_is_visible (ui_fixture_get_child (self.bar, "number")));
  gtk_editable_set_text (ui_fixture_get_child (self.bar, "number"), "2");
  g_signal_emit_by_name (gtk_editable_get_delegate (ui_fixture_get_child (self.bar, "number")), "activate");
  pass (&self);
  g_assert_true (g_str_has_suffix (get_text (&self, "status"), "\nYou answered correctly."));
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
assert_spotlight (Fixture *self, guint lit)
{
  GtkWidget *stage = ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_STAGE);
  const ElectorFocus *focus = elector_stage_get_focus (ELECTOR_STAGE (stage));

  g_assert_cmphex (focus != NULL ? focus->nodes.bits[0] : 0, ==, lit);
}

/* The label of the line that is selected in the code, or NULL. */
static const char *
get_line (Fixture *self)
{
  GtkWidget *panel = ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_SIDE_PANEL);
  GtkWidget *code = ui_fixture_get_child (panel, "code");
  GtkTextView *view = ui_fixture_get_child (code, "view");
  ElectorCodeBuffer *buffer = ELECTOR_CODE_BUFFER (gtk_text_view_get_buffer (view));
  int line = elector_code_buffer_get_selected (buffer);

  return line >= 0 ? elector_listing_get_label (elector_code_buffer_get_listing (buffer), (guint) line) : NULL;
}

static void
test_spotlight (void)
{
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");
  Fixture self;

  init (&self, "bully-step-by-step");
  assert_spotlight (&self, 1 << 5);
  g_assert_null (get_line (&self));
  g_settings_set_boolean (settings, "show-inspector", TRUE);
  skip (&self, 2);
  assert_spotlight (&self, 1 << 2 | 1 << 3 | 1 << 4);
  g_assert_cmpstr (get_line (&self), ==, "answer-ok");
  g_assert_false (g_settings_get_boolean (settings, "show-inspector"));
  g_assert_true (gtk_widget_activate_action (self.bar, "lesson.back", NULL));
  assert_spotlight (&self, 1 << 1);
  g_assert_cmpstr (get_line (&self), ==, "ask-higher");
  g_assert_true (gtk_widget_activate_action (self.bar, "lesson.leave", NULL));
  assert_spotlight (&self, 0);
  g_assert_null (get_line (&self));
  g_assert_false (gtk_widget_get_visible (self.bar));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Without what is added after the page was drawn. */
static gboolean
is_on_learn_page (const char *text)
{
  g_autoptr (GtkWidget) page = g_object_ref_sink (g_object_new (ELECTOR_TYPE_LEARN_PAGE, NULL));

  return ui_fixture_find_label (page, text) != NULL;
}

static void
test_progress (void)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_registry_get_protocol (0), 3, 1);
  Fixture self;

  init (&self, "why-a-leader");
  g_assert_true (is_on_learn_page ("3 questions"));
  walk_two_steps (&self);
  elector_simulation_set_scenario (self.simulation, scenario);
  g_assert_false (gtk_widget_get_visible (self.bar));
  g_assert_true (is_on_learn_page ("Continue with step 3 of 11"));

  start (&self, "why-a-leader");
  g_assert_cmpstr (get_text (&self, "title"), ==, "Step 3 of 11 · Why a leader?");
  skip (&self, 9);
  g_assert_cmpstr (get_text (&self, "status"), ==, "0 of 3 correct on the first try");
  g_assert_true (is_on_learn_page ("0 of 3 correct")); /* done, however the learner leaves it */
  elector_lesson_bar_focus (ELECTOR_LESSON_BAR (self.bar));
  g_assert_cmpstr (gtk_button_get_label (GTK_BUTTON (get_focus (&self))), ==, "_Next Lesson");
  g_assert_false (gtk_widget_get_has_tooltip (get_focus (&self)));
  press_enter (&self);
  g_assert_cmpstr (get_text (&self, "title"), ==, "Step 1 of 10 · Bully, step by step");
  g_assert_true (is_on_learn_page ("0 of 3 correct"));

  start (&self, "why-a-leader");
  g_assert_cmpstr (get_text (&self, "title"), ==, "Step 1 of 11 · Why a leader?");
  g_assert_true (is_on_learn_page ("0 of 3 correct"));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Wins with one or two interventions. */
static void
win (Fixture *self, gboolean best)
{
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  ui_fixture_do (self->simulation, best ? "partition 5|1,2,3,4" : "pause 5");
  pass (self);
  if (best)
    return;
  ui_fixture_do (self->simulation, "resume 5");
  ui_fixture_iterate ();
}

static void
test_challenge (void)
{
  GtkWidget *page, *window;
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");
  g_autoptr (GVariant) values = NULL;
  int value;
  Fixture self;

  init (&self, "two-leaders");
  g_assert_cmpstr (get_text (&self, "title"), ==, "Challenge: Two leaders");
  assert_described (&self, "*Shift+F10*");
  g_assert_cmpstr (get_text (&self, "status"), ==, "0 of at most 3 interventions");
  win (&self, FALSE);
  g_assert_cmpstr (get_text (&self, "status"), ==, "You did it with 2 interventions.");
  g_assert_nonnull (strstr (get_text (&self, "explanation"), "one leader per term"));
  activate (ui_fixture_get_child (self.bar, "again"));
  g_assert_cmpstr (get_text (&self, "explanation"), ==, "");
  win (&self, TRUE);
  g_assert_cmpstr (get_text (&self, "status"), ==, "You did it with 1 intervention.");
  elector_player_reset (ELECTOR_PLAYER (self.simulation));
  g_assert_cmpstr (get_text (&self, "status"), ==, "0 of at most 3 interventions");
  g_assert_cmpstr (get_text (&self, "explanation"), ==, "");
  activate (ui_fixture_get_child (self.bar, "again"));
  win (&self, FALSE);
  values = g_settings_get_value (settings, "challenges");
  g_assert_true (g_variant_lookup (values, "two-leaders", "i", &value));
  g_assert_cmpint (value, ==, 1);
  ui_fixture_close (GTK_WINDOW (self.window));
  page = g_object_new (ELECTOR_TYPE_LEARN_PAGE, NULL);
  window = ui_fixture_show (page, 800, 600);
  ui_fixture_wait_until (ui_fixture_is_filled, ui_fixture_get_child (page, "challenges"));
  g_assert_nonnull (ui_fixture_find_label (page, "Best: 1 intervention"));
  ui_fixture_close (GTK_WINDOW (window));
}

/* A lesson fits into a small window. */
static void
test_small (void)
{
  Fixture self;
  int minimum;

  init (&self, "split-brain-and-terms");
  gtk_window_set_default_size (GTK_WINDOW (self.window), 800, 600);
  ui_fixture_wait_frame (GTK_WIDGET (self.window));
  for (guint i = 0; i < 10; i++)
    {
      ui_fixture_wait_frame (GTK_WIDGET (self.window));
      gtk_widget_measure (GTK_WIDGET (self.window), GTK_ORIENTATION_VERTICAL, 800, &minimum, NULL, NULL, NULL);
      g_assert_cmpint (minimum, <=, 600);
      g_assert_true (gtk_widget_activate_action (self.bar, "lesson.skip", NULL));
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Otherwise its place has the algorithm's name. */
static gboolean
has_caption (GtkWidget *label)
{
  return !g_str_has_suffix (gtk_label_get_label (GTK_LABEL (label)), " · Bully");
}

static void
test_algorithm_and_bug (void)
{
  Fixture self;
  GtkLabel *label;

  init (&self, "what-breaks-bully");
  label = ui_fixture_get_child (ui_fixture_get_child (ui_fixture_get_child (self.window, "simulate"), "headline"),
                                "sentence");
  ui_fixture_wait_frame (GTK_WIDGET (self.window));
  g_assert_true (ui_fixture_is_shown (GTK_WIDGET (label)));
  g_assert_true (g_str_has_suffix (gtk_label_get_label (label), " · Bully"));
  for (guint i = 0; i < 3; i++)
    g_assert_true (gtk_widget_activate_action (self.bar, "lesson.skip", NULL));
  ui_fixture_wait_frame (GTK_WIDGET (self.window));
  g_assert_true (g_str_has_suffix (gtk_label_get_label (label), " · Bully · Bug: Concurrent elections"));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* The words are beside the picture, which keeps its size from step to step, as the buttons keep their place. */
static void
test_stage (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  Fixture self = { window, ui_fixture_get_simulation (window), NULL };
  GtkWidget *stage = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_STAGE), *back;
  graphene_point_t place = { 0 }, first;
  int width;

  gtk_window_set_default_size (GTK_WINDOW (window), 1280, 800);
  for (int i = 0; i < 12; i++) /* until the code has the width in which its lines fit */
    ui_fixture_wait_frame (GTK_WIDGET (window));
  width = gtk_widget_get_width (stage);
  start (&self, "why-a-leader");
  self.bar = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_LESSON_BAR);
  back = ui_fixture_get_child (self.bar, "back");
  skip (&self, 1); /* The first step has no way back. */
  for (int i = 0; i < 8; i++)
    {
      ui_fixture_wait_frame (GTK_WIDGET (window));
      g_assert_cmpint (gtk_widget_get_width (stage), ==, width);
      g_assert_true (gtk_widget_compute_point (back, GTK_WIDGET (window), &GRAPHENE_POINT_INIT (0, 0), &place));
      first = i == 0 ? place : first;
      g_assert_true (graphene_point_equal (&place, &first));
      gtk_widget_activate_action (self.bar, "lesson.skip", NULL);
    }
  ui_fixture_close (GTK_WINDOW (window));
}

/* No button ever takes the place of another, so a click too many cannot reveal an answer or give one. */
static void
test_click_too_many (void)
{
  static const char *const names[] = { "back", "next" };
  graphene_rect_t first[G_N_ELEMENTS (names)] = { 0 }, page;
  Fixture self;

  init (&self, "why-a-leader");
  for (guint i = 0; i < 20; i++) /* Each step is seen at its start and at its end. */
    {
      ui_fixture_wait_frame (self.bar);
      g_assert_true (gtk_widget_compute_bounds (ui_fixture_get_child (self.bar, "scroller"), self.bar, &page));
      for (guint k = 0; k < G_N_ELEMENTS (names); k++)
        {
          GtkWidget *button = ui_fixture_get_child (self.bar, names[k]);
          graphene_rect_t bounds;

          if (!gtk_widget_get_mapped (button))
            continue;
          g_assert_true (gtk_widget_compute_bounds (button, self.bar, &bounds));
          first[k] = first[k].size.width == 0 ? bounds : first[k];
          g_assert_true (graphene_rect_equal (&bounds, &first[k]));
          g_assert_false (graphene_rect_intersection (&bounds, &page, NULL));
        }
      if (i % 2 == 1)
        ui_fixture_act (self.bar, "lesson.next");
      else
        {
          ui_fixture_act (self.bar, "lesson.show");
          pass (&self);
        }
      elector_simulation_set_playing (self.simulation, FALSE);
    }
  for (guint k = 0; k < G_N_ELEMENTS (names); k++)
    g_assert_cmpfloat (first[k].size.width, >, 0);
  g_assert_true (gtk_widget_is_ancestor (ui_fixture_get_child (self.bar, "show"),
                                         ui_fixture_get_child (self.bar, "scroller")));
  ui_fixture_close (GTK_WINDOW (self.window));

  /* Continue does nothing while a question is open. While the step plays, it goes to the answer. */
  init (&self, "why-a-leader");
  skip (&self, 5);
  g_assert_false (gtk_widget_is_sensitive (ui_fixture_get_child (self.bar, "next")));
  activate (get_answer (&self, 0));
  g_assert_true (gtk_widget_is_sensitive (ui_fixture_get_child (self.bar, "next")));
  activate (ui_fixture_get_child (self.bar, "next"));
  g_assert_true (g_str_has_prefix (get_text (&self, "title"), "Step 6 of"));
  g_assert_true (g_str_has_prefix (get_text (&self, "status"), "No: "));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* The caption and the event log wait until they are asked for, and the code is there only for a step with a line. */
static void
test_one_narrator (void)
{
  GtkWidget *panel, *caption, *log, *code;
  Fixture self;

  init (&self, "bully-step-by-step");
  panel = ui_fixture_find (GTK_WIDGET (self.window), ELECTOR_TYPE_SIDE_PANEL);
  caption = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (self.window), ELECTOR_TYPE_HEADLINE), "sentence");
  log = ui_fixture_get_child (panel, "log");
  code = ui_fixture_get_child (panel, "code");
  g_assert_false (has_caption (caption) || gtk_widget_is_visible (log) || gtk_widget_is_visible (code));
  skip (&self, 1);
  g_assert_true (gtk_widget_is_visible (code));
  skip (&self, 2);
  g_assert_false (gtk_widget_is_visible (code));
  gtk_toggle_button_set_active (ui_fixture_get_child (self.bar, "events"), TRUE);
  g_assert_true (has_caption (caption) && gtk_widget_is_visible (log));
  gtk_toggle_button_set_active (ui_fixture_get_child (self.bar, "events"), FALSE);
  g_assert_false (has_caption (caption) || gtk_widget_is_visible (log));
  ui_fixture_act (self.bar, "lesson.leave");
  g_assert_true (has_caption (caption) && gtk_widget_is_visible (log) && gtk_widget_is_visible (code));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Learn shows the scores and the begun lessons that 1.0.0 stored. */
static void
test_earlier_progress (void)
{
  g_autoptr (GSettings) settings = g_settings_new ("org.elector.Elector");

  g_settings_set_value (settings, "lessons", g_variant_new_parsed ("{'why-a-leader': 10, 'repairing-logs': 11}"));
  g_assert_true (is_on_learn_page ("2 of 3 correct"));
  g_assert_true (is_on_learn_page ("Continue with step 8 of 9"));
  g_settings_reset (settings, "lessons");
}

/* A click that the step does not ask for dims its text, and brings the caption and the outlook. */
static void
test_wandering (void)
{
  ElectorSimulation *simulation;
  GtkWidget *headline, *text;
  Fixture self;

  init (&self, "bully-step-by-step");
  simulation = ui_fixture_get_simulation (self.window);
  headline = ui_fixture_find (GTK_WIDGET (self.window), ELECTOR_TYPE_HEADLINE);
  text = ui_fixture_get_child (self.bar, "text");
  elector_simulation_toggle_crash (simulation, 1);
  elector_simulation_set_playing (simulation, FALSE);
  ui_fixture_wait_outlook (simulation, headline);
  g_assert_true (gtk_widget_has_css_class (text, "outdated"));
  g_assert_nonnull (ui_fixture_find_label (headline, "Node 1 crashes."));
  g_assert_cmpstr (gtk_button_get_label (ui_fixture_get_child (self.bar, "next")), ==, "Ba_ck to the Lesson");
  g_signal_emit_by_name (ui_fixture_get_child (self.bar, "next"), "clicked");
  g_assert_false (gtk_widget_has_css_class (text, "outdated"));
  g_assert_true (elector_status_is_up (&elector_simulation_get_state (simulation)->nodes[0].status));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A step's diagram shows its span without messages, and leaves the user's settings alone. */
static void
test_diagram (void)
{
  GtkWidget *timeline = NULL;
  gboolean shows_messages = TRUE;
  Fixture self;

  init (&self, "why-a-leader");
  timeline = ui_fixture_find (GTK_WIDGET (self.window), ELECTOR_TYPE_TIMELINE);
  gtk_widget_activate_action (GTK_WIDGET (self.window), "win.show-lesson-step", "(su)", "timeouts-and-leases", 5);
  g_object_get (timeline, "messages", &shows_messages, NULL);
  g_assert_true (gtk_widget_get_visible (timeline) && !shows_messages);
  g_assert_false (g_settings_get_boolean (elector_settings_get (), "show-timeline"));
  g_assert_true (g_settings_get_boolean (elector_settings_get (), "show-messages"));
  ui_fixture_act (self.bar, "lesson.back");
  g_object_get (timeline, "messages", &shows_messages, NULL);
  g_assert_true (!gtk_widget_get_visible (timeline) && shows_messages);
  g_settings_set_boolean (elector_settings_get (), "show-timeline", TRUE);
  g_assert_true (gtk_widget_get_visible (timeline));
  g_settings_reset (elector_settings_get (), "show-timeline");
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
assert_quiet (Fixture *self, gboolean quiet)
{
  static const char *const names[] = { "reset", "previous", "next", "next_key", "speed", "diagram" };
  GtkWidget *controls = ui_fixture_get_child (ui_fixture_get_child (self->window, "simulate"), "controls");

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    g_assert_cmpint (gtk_widget_get_mapped (ui_fixture_get_child (controls, names[i])), ==, !quiet);
  g_assert_cmpint (gtk_widget_get_child_visible (ui_fixture_get_child (self->window, "branch_button")), ==, !quiet);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (controls, "play")));
}

/* The controls for exploring a run are there only while the learner wanders. */
static void
test_quiet (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  Fixture self = { window, ui_fixture_get_simulation (window), NULL };

  gtk_window_set_default_size (GTK_WINDOW (window), 1280, 800);
  for (int i = 0; i < 12; i++) /* until the row has room for all controls */
    ui_fixture_wait_frame (GTK_WIDGET (window));
  g_settings_reset (elector_settings_get (), "lessons");
  start (&self, "bully-step-by-step");
  self.bar = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_LESSON_BAR);
  assert_quiet (&self, TRUE);
  elector_simulation_toggle_crash (self.simulation, 5);
  ui_fixture_act (self.bar, "lesson.finish");
  assert_quiet (&self, TRUE);
  elector_simulation_toggle_crash (self.simulation, 1);
  assert_quiet (&self, FALSE);
  ui_fixture_act (self.bar, "lesson.come-back");
  assert_quiet (&self, TRUE);
  ui_fixture_act (self.bar, "lesson.leave");
  assert_quiet (&self, FALSE);
  ui_fixture_close (GTK_WINDOW (window));
}

static gboolean
is_in_popover (gpointer widget)
{
  return gtk_widget_get_ancestor (widget, GTK_TYPE_POPOVER) != NULL;
}

/* The button of an open diagram moves between the row and its menu. */
static void
test_resize_with_diagram (void)
{
  GtkWidget *button;
  Fixture self;

  init (&self, "why-a-leader");
  button = ui_fixture_get_child (ui_fixture_get_child (ui_fixture_get_child (self.window, "simulate"), "controls"),
                                 "diagram");
  ui_fixture_act (self.window, "win.show-timeline");
  gtk_window_set_default_size (GTK_WINDOW (self.window), 400, 700);
  ui_fixture_wait_until (is_in_popover, button);
  gtk_window_set_default_size (GTK_WINDOW (self.window), 1280, 800);
  ui_fixture_wait_mapped (button);
  g_assert_true (gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (button)));
  g_settings_reset (elector_settings_get (), "show-timeline");
  ui_fixture_close (GTK_WINDOW (self.window));
}

static const char *
get_cell (Fixture *self, int column, int row)
{
  return gtk_label_get_label (
    GTK_LABEL (gtk_grid_get_child_at (ui_fixture_get_child (self->bar, "outcomes"), column, row)));
}

/* The table has a row for each value, and a listener hears those that were tried. */
static void
test_outcomes (void)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (
    "[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=raft\n[lesson]\n[step 1]\ntext=A\ncontrol=Delay\nset=delay\n"
    "values=10ms | 2s\nuntil=after 3s\njudge=winner > 0\noutcome={value}: a leader: {answer}.\n", -1, "test", NULL);
  Fixture self;

  init (&self, "why-a-leader");
  elector_lesson_bar_start (ELECTOR_LESSON_BAR (self.bar), lesson);
  ui_fixture_act (self.bar, "lesson.finish");
  g_assert_cmpstr (get_cell (&self, 1, 0), ==, "A leader");
  g_assert_cmpstr (get_cell (&self, 1, 1), ==, "yes");
  g_assert_cmpstr (get_cell (&self, 0, 2), ==, "2s");
  g_assert_cmpstr (get_cell (&self, 1, 2), ==, "?");
  activate (gtk_widget_get_last_child (ui_fixture_get_child (self.bar, "values")));
  ui_fixture_act (self.bar, "lesson.finish");
  g_assert_cmpstr (get_cell (&self, 1, 2), ==, "no");
  g_assert_cmpstr (get_text (&self, "status"), ==, "");
  g_assert_null (ui_fixture_find (ui_fixture_get_child (self.bar, "outcomes"), GTK_TYPE_PROGRESS_BAR));
  assert_described (&self, "*A leader. 10ms: yes. 2s: no*");
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A line that only says "pass" is quoted with its condition. */
static void
test_quoted_pass (void)
{
  GtkWidget *code;
  Fixture self;

  init (&self, "who-may-lead");
  skip (&self, 9);
  code = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (self.window), ELECTOR_TYPE_SIDE_PANEL), "code");
  g_assert_cmpstr (gtk_label_get_label (ui_fixture_get_child (code, "heading")), ==,
                   "elif tail < tail_of(disk.log):\n    pass  # Its log is behind mine.");
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* The control replays its step, and keeps the focus. The step bar goes no further than one has been. */
static void
test_control (void)
{
  GtkWidget *last, *bar;
  gboolean is_handled;
  Fixture self;

  init (&self, "why-a-leader");
  gtk_widget_activate_action (GTK_WIDGET (self.window), "win.show-lesson-step", "(su)", "how-many-nodes", 3);
  last = gtk_widget_get_last_child (ui_fixture_get_child (self.bar, "values"));
  gtk_test_accessible_assert_property (GTK_ACCESSIBLE (last), GTK_ACCESSIBLE_PROPERTY_LABEL, "Number of nodes: 7");
  gtk_widget_grab_focus (last);
  g_signal_emit_by_name (last, "clicked");
  g_assert_true (gtk_widget_is_focus (last) && gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (last)));
  g_assert_cmpuint (elector_simulation_get_state (ui_fixture_get_simulation (self.window))->config->n_nodes, ==, 7);
  bar = ui_fixture_get_child (self.bar, "progress");
  g_signal_emit_by_name (bar, "change-value", GTK_SCROLL_JUMP, 2.2, &is_handled);
  g_assert_cmpfloat (gtk_range_get_value (GTK_RANGE (bar)), ==, 2);
  g_signal_emit_by_name (bar, "change-value", GTK_SCROLL_JUMP, 9.0, &is_handled);
  g_assert_true (g_str_has_prefix (gtk_label_get_label (ui_fixture_get_child (self.bar, "title")), "Step 4 of "));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* The explanation of the line that a step is about can be read to its end without scrolling. */
static void
test_explanations (void)
{
  static const char *const lessons[] = { "bully-step-by-step", "what-breaks-bully", "raft-election" };
  guint n_seen = 0;
  GtkWidget *code, *pane;
  Fixture self;

  init (&self, "why-a-leader");
  code = ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (self.window), ELECTOR_TYPE_SIDE_PANEL), "code");
  pane = ui_fixture_get_child (code, "pane");
  for (guint i = 0; i < G_N_ELEMENTS (lessons); i++)
    {
      start (&self, lessons[i]);
      for (guint step = 0; step < elector_lesson_bar_get_lesson (ELECTOR_LESSON_BAR (self.bar))->steps->len; step++)
        {
          graphene_rect_t text;

          elector_simulation_set_playing (self.simulation, FALSE);
          ui_fixture_wait_frame (self.bar);
          if (gtk_widget_get_mapped (pane))
            {
              g_assert_true (gtk_widget_compute_bounds (ui_fixture_get_child (code, "explanation"), pane, &text));
              g_test_message ("%s, step %u: %g", lessons[i], step + 1, text.origin.y + text.size.height);
              g_assert_cmpfloat (text.origin.y + text.size.height, <=, gtk_widget_get_height (pane));
              n_seen++;
            }
          ui_fixture_act (self.bar, "lesson.skip");
        }
    }
  g_assert_cmpuint (n_seen, >=, G_N_ELEMENTS (lessons));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Where the lesson says that writes are overwritten, the resource shows one leader overwriting the other. */
static void
test_conflicting_writes (void)
{
  ElectorResourceScene resource;
  Fixture self;

  init (&self, "split-brain-and-terms");
  skip (&self, 3);
  ui_fixture_act (self.bar, "lesson.show");
  pass (&self);
  g_assert_nonnull (strstr (get_text (&self, "status"), "node 5 overwrites w2, although node 2"));
  elector_resource_scene_read (&resource, elector_simulation_get_trace (self.simulation),
                               elector_simulation_get_position (self.simulation));
  g_assert_cmpuint (resource.n_entries, ==, 2);
  g_assert_cmpuint (resource.entries[1].write.node, ==, 5);
  g_assert_cmpuint (resource.entries[1].overwritten.number, ==, 2);
  g_assert_cmpuint (resource.entries[1].overwritten.node, ==, 2);
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
set_flag (gpointer flag)
{
  *(gboolean *) flag = TRUE;
}

static gboolean
is_flag_set (gpointer flag)
{
  return *(gboolean *) flag;
}

/* Answers and nodes keep their widgets, and a closed window keeps none. */
static void
test_lifetimes (void)
{
  g_autoptr (GtkWidget) answer = NULL, node = NULL;
  gboolean is_freed = FALSE;
  Fixture self;

  init (&self, "why-a-leader");
  skip (&self, 5);
  answer = g_object_ref (get_answer (&self, 0));
  node = g_object_ref (find_node (&self, 1));
  skip (&self, 2);
  g_assert_true (answer == get_answer (&self, 0));
  start (&self, "timeouts-and-leases");
  g_assert_cmpuint (elector_simulation_get_state (self.simulation)->config->n_nodes, ==, 3);
  g_assert_true (node == find_node (&self, 1));
  g_clear_object (&answer);
  g_clear_object (&node);
  g_object_set_data_full (G_OBJECT (ui_fixture_find (GTK_WIDGET (self.window), GTK_TYPE_TEXT_VIEW)), "flag", &is_freed,
                          set_flag);
  ui_fixture_close (GTK_WINDOW (self.window));
  ui_fixture_wait_until (is_flag_set, &is_freed);
}

static ElectorLessonPlayer *
get_player (Fixture *self)
{
  return elector_lesson_bar_get_player (ELECTOR_LESSON_BAR (self->bar));
}

static const char *
get_header (Fixture *self, const char *label)
{
  ui_fixture_wait_frame (GTK_WIDGET (self->window));
  return gtk_label_get_label (
    ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (self->window), ELECTOR_TYPE_HEADLINE), label));
}

/* The title heads the stage, until the run leaves the step. */
static void
test_title (void)
{
  Fixture self;

  init (&self, "why-a-leader");
  skip (&self, 9);
  g_assert_cmpstr (get_header (&self, "answer"), ==, elector_lesson_player_get_step (get_player (&self))->title);
  g_assert_cmpstr (get_header (&self, "sentence"), ==, "Node 4 is in charge · Bully");
  ui_fixture_do (self.simulation, "crash 1");
  g_assert_cmpstr (get_header (&self, "answer"), ==, "Node 4 is in charge");
  ui_fixture_close (GTK_WINDOW (self.window));
}

static double
get_bar (Fixture *self, int row)
{
  GtkWidget *cell = gtk_grid_get_child_at (ui_fixture_get_child (self->bar, "outcomes"), 2, row);

  return gtk_progress_bar_get_fraction (GTK_PROGRESS_BAR (ui_fixture_find (cell, GTK_TYPE_PROGRESS_BAR)));
}

static void
test_bars (void)
{
  ElectorLessonPlayer *player;
  Fixture self;

  init (&self, "election-cost");
  player = get_player (&self);
  while (elector_lesson_player_get_step (player)->n_values < 3)
    skip (&self, 1);
  for (guint i = 0; i < 2; i++)
    {
      elector_lesson_player_choose (player, i);
      elector_lesson_player_finish (player);
    }
  g_assert_cmpuint (player->outcomes[0], !=, player->outcomes[1]);
  g_assert_cmpfloat_with_epsilon (get_bar (&self, 1) / get_bar (&self, 2),
                                  (double) player->outcomes[0] / player->outcomes[1], 1e-6);
  g_assert_cmpfloat (get_bar (&self, 3), <=, 0);

  /* Both ring algorithms have bars at one scale. */
  g_assert_true (gtk_widget_activate_action (self.bar, "lesson.start-at", "u", 9));
  elector_lesson_player_finish (player);
  g_assert_cmpfloat_with_epsilon (get_bar (&self, 1) / get_bar (&self, 5), 72.0 / 44, 1e-6);
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* The discs are 3, 5, 6, 12, 32, 80. One question is about a recorded election, and the other about a live run. */
static void
test_node_with_id (void)
{
  static const struct
  {
    guint step, position;
    const char *verdict;
  } clicks[] = {
    { 3, 6, "*You answered correctly. Node 80: *" },
    { 3, 5, "*Node 80: *You answered node 32. Starting gives*" },
    { 9, 5, "*You answered correctly. Node 32: *" },
    { 9, 3, "*Node 32: *You answered node 6. It only*" },
  };
  Fixture self;

  init (&self, "rings");
  for (guint i = 0; i < G_N_ELEMENTS (clicks); i++)
    {
      g_assert_true (gtk_widget_activate_action (self.bar, "lesson.start-at", "u", clicks[i].step));
      ui_fixture_wait_frame (self.bar);
      activate (find_node (&self, clicks[i].position));
      elector_lesson_player_finish (get_player (&self));
      assert_described (&self, clicks[i].verdict);
      g_assert_null (ui_fixture_find_label (GTK_WIDGET (self.window), "This run is a recording and cannot be changed"));
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* These were lessons 4 and 11 in 1.5.0. Their progress does not pass to the lessons that have those numbers now. */
static void
test_renumbered_progress (void)
{
  Fixture self;

  init (&self, "why-a-leader");
  g_settings_set_value (elector_settings_get (), "lessons",
                        g_variant_new_parsed ("{'raft-election/14/5': 6, 'which-one/9/5': 12}"));
  g_assert_true (is_on_learn_page ("3 of 5 correct"));
  start (&self, "raft-election");
  g_assert_cmpuint (get_player (&self)->step, ==, 6);
  start (&self, "rings");
  g_assert_cmpuint (get_player (&self)->step, ==, 0);
  start (&self, "figure-8");
  g_assert_false (elector_lesson_progress_read (elector_settings_get (), get_player (&self)->lesson).is_done);
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
save_lesson (GFile *file, const char *rest)
{
  g_autofree char *text = g_strconcat ("[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=bully\n[lesson]\n"
                                       "[step 1]\ntext=A\nuntil=agreed\n", rest, NULL);

  g_assert_true (g_file_set_contents (g_file_peek_path (file), text, -1, NULL));
}

static gboolean
has_error (gpointer window)
{
  return gtk_revealer_get_reveal_child (ui_fixture_get_child (window, "error_bar"));
}

static gboolean
has_no_error (gpointer window)
{
  return !has_error (window);
}

static gboolean
is_at_first_step (gpointer self)
{
  return get_player (self)->step == 0;
}

static void
test_reload (void)
{
  g_autofree char *folder = g_dir_make_tmp ("elector-XXXXXX", NULL);
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "own.lesson", NULL);
  g_autofree char *uri = g_file_get_uri (file);
  Fixture self;

  init (&self, "why-a-leader");
  save_lesson (file, "[step 2]\ntext=B\n");
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (self.window), "win.open-recent", "s", uri));
  skip (&self, 1);
  g_assert_cmpstr (get_header (&self, "answer"), ==, "Node 5 is in charge");
  g_assert_cmpstr (get_header (&self, "sentence"), ==, "Bully");

  save_lesson (file, "[step 2]\ntext=C\nuntil=nonsense\n");
  ui_fixture_wait_until (has_error, self.window);
  g_assert_nonnull (strstr (gtk_label_get_label (ui_fixture_get_child (self.window, "error_text")), "own.lesson:12"));
  g_assert_cmpstr (get_text (&self, "text"), ==, "B");

  save_lesson (file, "[step 2]\ntitle=<b>\ntext=C\n[step 3]\ntext=D\n");
  ui_fixture_wait_until (has_no_error, self.window);
  g_assert_cmpstr (get_text (&self, "text"), ==, "C");
  g_assert_cmpstr (get_header (&self, "answer"), ==, "<b>");

  save_lesson (file, "");
  ui_fixture_wait_until (is_at_first_step, &self);
  g_assert_cmpstr (get_text (&self, "title"), ==, "Step 1 of 1 · T");
  ui_fixture_close (GTK_WINDOW (self.window));
  g_assert_true (g_file_delete (file, NULL, NULL));
  g_rmdir (folder);
}

static void
assert_clean_run (Fixture *self, const char *algorithm)
{
  ElectorScenario *scenario = elector_simulation_get_scenario (self->simulation);
  guint n_faults;

  elector_scenario_get_faults (scenario, &n_faults);
  g_assert_cmpstr (elector_scenario_get_config (scenario)->protocol->id, ==, algorithm);
  g_assert_cmpuint (n_faults, ==, 0);
  g_assert_null (elector_run_get_last (elector_simulation_get_run (self->simulation)));
}

/* Another algorithm does not inherit the faults of a lesson: from the menu, after Undo, or by Repeat My Actions. */
static void
test_faults_stay_behind (void)
{
  static const char text[] = "[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=raft\nnodes=5\n"
                             "[faults]\n1=1s partition 1,5|2,3,4\n2=2s heal\n[lesson]\n"
                             "[step 1]\ntext=A\nuntil=after 1500ms\n[step 2]\ntext=B\nuntil=after 1s\n";
  g_autofree char *folder = g_dir_make_tmp ("elector-XXXXXX", NULL);
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "own.lesson", NULL);
  Fixture self;
  guint n_faults;

  init (&self, "why-a-leader");
  g_assert_true (g_file_set_contents (g_file_peek_path (file), text, -1, NULL));
  elector_window_open (self.window, &file, 1);
  skip (&self, 2);
  g_assert_cmpstr (get_text (&self, "text"), ==, "B");
  ui_fixture_act (self.bar, "lesson.leave");
  for (guint i = 0; i < 2; i++)
    {
      gtk_widget_activate_action (GTK_WIDGET (self.window), "win.choose-algorithm", "s", "kafka-partition");
      assert_clean_run (&self, "kafka-partition");
      ui_fixture_act (self.window, "win.undo-run");
      elector_scenario_get_faults (elector_simulation_get_scenario (self.simulation), &n_faults);
      g_assert_cmpuint (n_faults, ==, 2);
    }
  ui_fixture_do (self.simulation, "crash 2");
  gtk_widget_activate_action (GTK_WIDGET (self.window), "win.choose-algorithm", "s", "bully");
  g_assert_null (ui_fixture_find_label (GTK_WIDGET (self.window), "Repeat My Actions"));
  assert_clean_run (&self, "bully");
  ui_fixture_act (self.window, "win.reset");
  assert_clean_run (&self, "bully");
  ui_fixture_close (GTK_WINDOW (self.window));
  g_assert_true (g_file_delete (file, NULL, NULL));
  g_rmdir (folder);
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);

  g_test_add_func ("/lesson/question", test_question);
  g_test_add_func ("/lesson/node", test_node);
  g_test_add_func ("/lesson/wait", test_wait);
  g_test_add_func ("/lesson/number", test_number);
  g_test_add_func ("/lesson/spotlight", test_spotlight);
  g_test_add_func ("/lesson/progress", test_progress);
  g_test_add_func ("/lesson/challenge", test_challenge);
  g_test_add_func ("/lesson/small", test_small);
  g_test_add_func ("/lesson/stage", test_stage);
  g_test_add_func ("/lesson/click-too-many", test_click_too_many);
  g_test_add_func ("/lesson/one-narrator", test_one_narrator);
  g_test_add_func ("/lesson/earlier-progress", test_earlier_progress);
  g_test_add_func ("/lesson/wandering", test_wandering);
  g_test_add_func ("/lesson/diagram", test_diagram);
  g_test_add_func ("/lesson/quiet", test_quiet);
  g_test_add_func ("/lesson/resize-with-diagram", test_resize_with_diagram);
  g_test_add_func ("/lesson/outcomes", test_outcomes);
  g_test_add_func ("/lesson/quoted-pass", test_quoted_pass);
  g_test_add_func ("/lesson/control", test_control);
  g_test_add_func ("/lesson/algorithm-and-bug", test_algorithm_and_bug);
  g_test_add_func ("/lesson/explanations", test_explanations);
  g_test_add_func ("/lesson/conflicting-writes", test_conflicting_writes);
  g_test_add_func ("/lesson/lifetimes", test_lifetimes);
  g_test_add_func ("/lesson/title", test_title);
  g_test_add_func ("/lesson/bars", test_bars);
  g_test_add_func ("/lesson/renumbered-progress", test_renumbered_progress);
  g_test_add_func ("/lesson/faults-stay-behind", test_faults_stay_behind);
  g_test_add_func ("/lesson/reload", test_reload);
  g_test_add_func ("/lesson/node-with-id", test_node_with_id);
  return g_test_run ();
}
