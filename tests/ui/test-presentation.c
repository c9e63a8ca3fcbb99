/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Presentation mode: lessons as slides, and the room that the stage gets. */

#include "ui-fixture.h"
#include "run/scenario-point.h"
#include "ui/views/headline/elector-status-view.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/stage/elector-node-disc.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/timeline/elector-timeline.h"
#include "ui/widgets/helpers.h"

/* No step needs more presses of Page Down: two for each value of a control, and one to leave it. */
#define MAX_PRESSES (2 * ELECTOR_LESSON_CHOICES_MAX + 1)

typedef struct
{
  GtkWidget *window;
  ElectorSimulation *simulation;
  GtkWidget *page;
  GtkWidget *bar;
  ElectorLessonPlayer *player;
  GPtrArray *slides; /* those at rest that Page Down has left; NULL if they are not noted */
} Fixture;

/* Waits until the panes and the fonts have their sizes. */
static void
settle (Fixture *self)
{
  for (guint i = 0; i < 8; i++)
    ui_fixture_wait_frame (self->window);
}

static void
open_window (Fixture *self, int width, int height)
{
  g_settings_set_int (elector_settings_get (), "window-width", width);
  g_settings_set_int (elector_settings_get (), "window-height", height);
  self->slides = NULL;
  self->window = GTK_WIDGET (ui_fixture_open_window ());
  self->simulation = ui_fixture_get_simulation (ELECTOR_WINDOW (self->window));
  self->page = ui_fixture_get_child (self->window, "simulate");
  self->bar = ui_fixture_find (self->window, ELECTOR_TYPE_LESSON_BAR);
  self->player = elector_lesson_bar_get_player (ELECTOR_LESSON_BAR (self->bar));
}

static char *
describe_slide (Fixture *self)
{
  g_autofree char *status = elector_lesson_player_format_status (self->player);

  return g_strdup_printf ("%s, step %u, state %u, value %u, at %" G_GINT64_FORMAT ": %s", self->player->lesson->id,
                          self->player->step + 1, self->player->state, self->player->value,
                          elector_simulation_get_time (self->simulation), status != NULL ? status : "");
}

static void
press (Fixture *self, guint key)
{
  gboolean is_taken = FALSE;

  if (self->slides != NULL && self->player->state != ELECTOR_LESSON_RUNNING)
    g_ptr_array_add (self->slides, describe_slide (self));
  g_signal_emit_by_name (ui_fixture_find_controller (self->window, GTK_TYPE_EVENT_CONTROLLER_KEY), "key-pressed", key,
                         0, 0, &is_taken);
  g_assert_true (is_taken);
}

static void
show_step (Fixture *self, const char *lesson, guint step)
{
  g_assert_true (gtk_widget_activate_action (self->window, "win.show-lesson-step", "(su)", lesson, step - 1));
}

static const char *
get_text (Fixture *self, const char *id)
{
  GtkLabel *label = ui_fixture_get_child (self->bar, id);

  return gtk_widget_is_visible (GTK_WIDGET (label)) ? gtk_label_get_label (label) : NULL;
}

static guint
count_right_marks (Fixture *self)
{
  GtkWidget *answer = gtk_widget_get_first_child (ui_fixture_get_child (self->bar, "answers"));
  guint n = 0;

  for (; answer != NULL; answer = gtk_widget_get_next_sibling (answer))
    n += gtk_widget_is_visible (answer) && gtk_widget_has_css_class (answer, "right") ? 1 : 0;
  return n;
}

/* Presses Page Down until the step has shown all that it has. It must never be missed on the way. */
static void
present_step (Fixture *self, ElectorLesson *lesson, guint index)
{
  const ElectorLessonStep *step = elector_lesson_get_step (lesson, index);
  guint32 all_values = (1U << step->n_values) - 1;

  g_assert_true (self->player->lesson == lesson);
  g_assert_cmpuint (self->player->step, ==, index);
  g_assert_cmpstr (get_text (self, "text"), ==, step->text);
  g_assert_cmpstr (get_text (self, "question"), ==, step->question);
  g_assert_cmpuint (count_right_marks (self), ==, 0);
  for (guint n = 0; self->player->state != ELECTOR_LESSON_DONE || (self->player->tried & all_values) != all_values
                    || (step->initial + 1 == step->n_values && self->player->value != step->initial);
       n++)
    {
      g_assert_cmpuint (n, <, MAX_PRESSES);
      press (self, GDK_KEY_Page_Down);
      g_assert_cmpint (self->player->state, !=, ELECTOR_LESSON_MISSED);
      g_assert_cmpuint (self->player->step, ==, index);
    }
  g_assert_cmpuint (count_right_marks (self), ==, step->question != NULL ? 1 : 0);
  if (step->question != NULL)
    g_assert_nonnull (get_text (self, "status"));
}

/* Page Down alone leads through all lessons, one after the other, and the lecturer gets no score. Page Up leads
 * back from the Showdown through the same slides. */
static void
test_all_lessons (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);
  g_autoptr (GPtrArray) slides = g_ptr_array_new_with_free_func (g_free);
  Fixture self;

  open_window (&self, 1366, 768);
  self.slides = slides;
  elector_lesson_progress_set (elector_settings_get (), lessons->pdata[1], 3);
  show_step (&self, ELECTOR_LESSON (lessons->pdata[0])->id, 1);
  ui_fixture_act (self.window, "win.hall");
  for (guint i = 0; i < lessons->len; i++)
    {
      g_autoptr (ElectorLesson) lesson = g_object_ref (self.player->lesson);

      g_assert_cmpstr (lesson->id, ==, ELECTOR_LESSON (lessons->pdata[i])->id);
      for (guint step = 0; step < lesson->steps->len; step++)
        {
          g_assert_true (gtk_widget_has_css_class (self.window, "hall"));
          present_step (&self, lesson, step);
          press (&self, GDK_KEY_Page_Down);
        }
      g_assert_false (elector_lesson_progress_read (elector_settings_get (), lesson).is_done);
    }
  g_assert_true (elector_window_get_page (ELECTOR_WINDOW (self.window))
                 == ui_fixture_get_child (self.window, "showdown_page"));
  self.slides = NULL;
  press (&self, GDK_KEY_Page_Down);
  press (&self, GDK_KEY_Page_Up);
  g_assert_null (self.player->lesson);
  for (guint i = slides->len; i > 0; i--)
    {
      g_autofree char *slide = NULL;

      press (&self, GDK_KEY_Page_Up);
      g_assert_true (elector_window_get_page (ELECTOR_WINDOW (self.window)) == self.page);
      slide = describe_slide (&self);
      g_assert_cmpstr (slide, ==, slides->pdata[i - 1]);
    }
  press (&self, GDK_KEY_Page_Up);
  g_assert_cmpstr (self.player->lesson->id, ==, ELECTOR_LESSON (lessons->pdata[0])->id);
  g_assert_cmpuint (self.player->step, ==, 0);
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A slide says that it is playing. A lesson outside the course stays on its last slide. */
static void
test_own_lesson (void)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_new_from_data (
      "[elector]\nversion=1\ntitle=T\n[run]\nalgorithm=raft\n[lesson]\n[step 1]\ntext=A\nuntil=after 1s\n", -1, "test",
      NULL);
  Fixture self;

  open_window (&self, 1366, 768);
  elector_window_show_lesson (ELECTOR_WINDOW (self.window), lesson);
  ui_fixture_act (self.window, "win.hall");
  g_assert_cmpstr (get_text (&self, "status"), ==, "Paused");
  press (&self, GDK_KEY_Page_Down);
  g_assert_cmpstr (get_text (&self, "status"), ==, "Playing…");
  press (&self, GDK_KEY_Page_Down);
  g_assert_null (get_text (&self, "status"));
  press (&self, GDK_KEY_Page_Down);
  press (&self, GDK_KEY_Page_Up);
  g_assert_true (self.player->lesson == lesson && self.player->is_presented);
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
test_challenges (void)
{
  g_autoptr (GPtrArray) challenges = elector_lesson_load_all (TRUE);
  Fixture self;

  open_window (&self, 1366, 768);
  ui_fixture_act (self.window, "win.hall");
  for (guint i = 0; i < challenges->len; i++)
    {
      ElectorLesson *challenge = challenges->pdata[i];

      elector_window_show_lesson (ELECTOR_WINDOW (self.window), challenge);
      for (guint n = 0; n < 2 && self.player->state != ELECTOR_LESSON_DONE; n++)
        press (&self, GDK_KEY_Page_Down);
      g_assert_cmpint (self.player->state, ==, ELECTOR_LESSON_DONE);
      g_assert_cmpstr (get_text (&self, "explanation"), ==, challenge->challenge->explanation);
      g_assert_false (elector_lesson_progress_read (elector_settings_get (), challenge).is_done);
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Page Up takes back an answer, and then shows the end of the step before. */
static void
test_page_up (void)
{
  g_autofree char *speech = NULL;
  Fixture self;

  open_window (&self, 1366, 768);
  show_step (&self, "split-brain-and-terms", 8);
  ui_fixture_act (self.window, "win.hall");
  speech = elector_lesson_bar_describe (ELECTOR_LESSON_BAR (self.bar));
  g_assert_true (g_str_has_suffix (speech, "Will node 5 accept the write? Page Down shows the answer."));
  present_step (&self, self.player->lesson, 7);
  press (&self, GDK_KEY_Page_Up);
  g_assert_true (self.player->step == 7 && self.player->state == ELECTOR_LESSON_ASKING);
  press (&self, GDK_KEY_Page_Up);
  g_assert_true (self.player->step == 6 && self.player->state == ELECTOR_LESSON_DONE);
  press (&self, GDK_KEY_Escape);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (self.bar, "next")));
  ui_fixture_close (GTK_WINDOW (self.window));
}

static int
measure_node (Fixture *self)
{
  settle (self);
  return gtk_widget_get_width (ui_fixture_find (self->page, ELECTOR_TYPE_NODE_DISC));
}

static void
test_node_size (void)
{
  static const char *const scenarios[] = { "split-brain", "partition-raft" };
  Fixture self;

  open_window (&self, 1366, 768);
  for (guint i = 0; i < 2 * G_N_ELEMENTS (scenarios); i++)
    {
      int usual = 0;
      int presented = 0;

      g_assert_true (gtk_widget_activate_action (self.window, "win.show-scenario", "s", scenarios[i / 2]));
      elector_simulation_set_playing (self.simulation, FALSE);
      elector_simulation_seek_time (self.simulation, 500 * ELECTOR_MSEC);
      if (i % 2 == 1)
        ui_fixture_do (self.simulation, "partition 1,5|2,3,4");
      g_assert_cmpuint (elector_simulation_get_state (self.simulation)->config->n_nodes, ==, 5);
      g_assert_cmpint (elector_simulation_get_network (self.simulation)->partitioned, ==, i % 2);
      usual = measure_node (&self);
      ui_fixture_act (self.window, "win.hall");
      presented = measure_node (&self);
      g_test_message ("%s, %s: %d pixels in Simulate, %d presented", scenarios[i / 2],
                      i % 2 == 0 ? "whole" : "partitioned", usual, presented);
      g_assert_cmpint (presented, >=, usual);
      ui_fixture_act (self.window, "win.hall");
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* The controls move no node, and the line of code takes room only when it is asked for. */
static void
test_extras (void)
{
  GtkWidget *stage = NULL;
  int height = 0;
  Fixture self;

  open_window (&self, 1366, 768);
  stage = ui_fixture_get_child (self.page, "stage");
  ui_fixture_act (self.window, "win.hall");
  settle (&self);
  height = gtk_widget_get_height (stage);
  ELECTOR_PRESENTABLE_GET_IFACE (self.page)->present (ELECTOR_PRESENTABLE (self.page), ELECTOR_PRESENTATION_CONTROLS);
  settle (&self);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (self.page, "controls")));
  g_assert_cmpint (gtk_widget_get_height (stage), ==, height);
  g_assert_false (gtk_widget_get_mapped (ui_fixture_get_child (self.page, "line")));
  g_settings_set_string (elector_settings_get (), "code-view", "all"); /* F9 would otherwise show This Step. */
  ui_fixture_act (self.window, "win.toggle-side-panel");
  settle (&self);
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (self.page, "line")));
  g_assert_cmpint (gtk_widget_get_height (stage), <, height);
  g_settings_reset (elector_settings_get (), "code-view");
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Whether nothing that is shown has to be scrolled, and no text is ellipsized. */
static gboolean
is_whole (GtkWidget *widget)
{
  GtkAdjustment *place =
      GTK_IS_SCROLLED_WINDOW (widget) ? gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (widget)) : NULL;

  if (place != NULL && gtk_adjustment_get_upper (place) > gtk_adjustment_get_page_size (place))
    return FALSE;
  if (GTK_IS_LABEL (widget) && pango_layout_is_ellipsized (gtk_label_get_layout (GTK_LABEL (widget))))
    return FALSE;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (gtk_widget_get_mapped (child) && !is_whole (child))
      return FALSE;
  return TRUE;
}

static void
assert_whole (Fixture *self)
{
  ui_fixture_wait_frame (self->window);
  if (!is_whole (self->page))
    settle (self);
  if (!is_whole (self->page))
    g_error ("something is cut off in “%s”", get_text (self, "title"));
  g_assert_cmpint (gtk_widget_get_width (self->window), <=, 800);
  g_assert_cmpint (gtk_widget_get_height (self->window), <=, 600);
}

static gsize
count_letters (const ElectorLessonStep *step)
{
  const char *texts[] = { step->text, step->question, step->because, step->wrong };
  gsize n = 0;

  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    n += texts[i] != NULL ? g_utf8_strlen (texts[i], -1) : 0;
  return n;
}

static gboolean
is_longest (ElectorLesson *lesson, guint step)
{
  for (guint i = 0; i < lesson->steps->len; i++)
    if (count_letters (elector_lesson_get_step (lesson, i)) > count_letters (elector_lesson_get_step (lesson, step)))
      return FALSE;
  return TRUE;
}

/* Looks at the end of the longest step of each lesson; with -m thorough, at that of every step. */
static void
test_small (void)
{
  g_autoptr (GPtrArray) lessons = elector_lesson_load_all (FALSE);
  Fixture self;

  open_window (&self, 800, 600);
  g_assert_true (gtk_widget_activate_action (self.window, "win.show-scenario", "s", "partition-raft"));
  ui_fixture_act (self.window, "win.hall");
  elector_simulation_seek_time (self.simulation, 3 * ELECTOR_SEC);
  settle (&self);
  assert_whole (&self);
  for (guint i = 0; i < lessons->len; i++)
    {
      ElectorLesson *lesson = lessons->pdata[i];

      elector_lesson_player_start (self.player, lesson, 0);
      for (guint step = 0; step < lesson->steps->len; step++)
        {
          present_step (&self, lesson, step);
          if (g_test_thorough () || is_longest (lesson, step))
            assert_whole (&self);
          press (&self, GDK_KEY_Page_Down);
        }
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

static gboolean
shows_point (Fixture *self, const char *sentence)
{
  GtkWidget *stage = ui_fixture_find (self->page, ELECTOR_TYPE_STAGE);
  const ElectorFocus *focus = elector_stage_get_focus (ELECTOR_STAGE (stage));

  settle (self);
  g_assert_cmpint (ui_fixture_find_label (self->page, sentence) != NULL, ==, focus != NULL);
  return focus != NULL && focus->has_resource && elector_node_set_has (&focus->nodes, 5);
}

/* Page Down stops at the point of a scenario, and then goes on. A run that was changed has none. */
static void
test_point (void)
{
  const ElectorTime point = 2900 * ELECTOR_MSEC;
  g_autofree char *sentence = NULL;
  g_autofree char *spoken = NULL;
  Fixture self;

  open_window (&self, 1366, 768);
  g_assert_true (gtk_widget_activate_action (self.window, "win.show-scenario", "s", "fencing"));
  sentence = g_strdup (elector_scenario_get_point_text (elector_simulation_get_scenario (self.simulation)));
  ui_fixture_act (self.window, "win.hall");
  g_assert_false (shows_point (&self, sentence));
  for (guint n = 0; !elector_simulation_is_at_point (self.simulation); n++)
    {
      g_assert_cmpuint (n, <, 60);
      press (&self, GDK_KEY_Page_Down);
    }
  g_assert_cmpint (elector_simulation_get_time (self.simulation), ==, point);
  g_assert_true (shows_point (&self, sentence));
  spoken = elector_stage_describe (ui_fixture_get_child (self.page, "stage"), FALSE);
  g_assert_true (g_str_has_prefix (spoken, sentence));
  press (&self, GDK_KEY_Page_Down);
  g_assert_false (shows_point (&self, sentence));
  elector_simulation_seek_time (self.simulation, point - ELECTOR_MSEC);
  g_assert_true (elector_simulation_toggle_crash (self.simulation, 1));
  elector_simulation_seek_time (self.simulation, point);
  g_assert_false (shows_point (&self, sentence));
  ui_fixture_act (self.window, "win.hall");
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A lecturer can answer a stale read without leaving presentation mode. */
static void
test_replay_without (void)
{
  static const char *const actions[] = { "write 5", "partition 1,5|2,3,4", "write 3", "read 5" };
  static const guint milliseconds[] = { 1000, 1200, 2400, 2700 };
  const ElectorConfig *config = NULL;
  GtkWidget *button = NULL;
  guint rule = 0;
  Fixture self;

  open_window (&self, 1366, 768);
  g_assert_true (gtk_widget_activate_action (self.window, "win.show-scenario", "s", "stale-read"));
  ui_fixture_act (self.window, "win.hall");
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      elector_simulation_seek_time (self.simulation, milliseconds[i] * ELECTOR_MSEC);
      ui_fixture_do (self.simulation, actions[i]);
    }
  elector_simulation_set_playing (self.simulation, FALSE);
  elector_simulation_seek_time (self.simulation, 3 * ELECTOR_SEC);
  ui_fixture_wait_outlook (self.simulation, self.page);
  settle (&self);
  button = ui_fixture_get_child (ui_fixture_find (self.page, ELECTOR_TYPE_STATUS_VIEW), "option");
  g_assert_true (gtk_widget_get_mapped (button));
  g_assert_cmpstr (gtk_widget_get_tooltip_text (button), ==, "Replay Without “Local reads”");
  g_signal_emit_by_name (button, "clicked");
  config = elector_simulation_get_state (self.simulation)->config;
  rule = (guint) elector_protocol_find_rule (config->protocol, "local-reads");
  g_assert_false (elector_config_has_rule (config, rule));
  g_assert_true (gtk_widget_has_css_class (self.window, "hall"));
  ui_fixture_act (self.window, "win.hall");
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* The chart of timeouts is there only at the point, and etcd's options are not called bugs. */
static void
test_point_of_wait (void)
{
  GtkWidget *chart = NULL;
  Fixture self;

  open_window (&self, 1366, 768);
  chart = ui_fixture_get_child (self.page, "timeouts");
  g_assert_true (gtk_widget_activate_action (self.window, "win.show-scenario", "s", "etcd"));
  elector_simulation_set_playing (self.simulation, FALSE);
  elector_simulation_seek_time (self.simulation, elector_simulation_get_point (self.simulation));
  g_assert_cmpint (measure_node (&self), >=, 60);
  g_assert_true (gtk_widget_get_mapped (chart));
  g_assert_nonnull (ui_fixture_find_label (self.page, "Variant: Timer reset on rejection"));
  elector_simulation_seek_time (self.simulation, ELECTOR_SEC);
  g_assert_false (gtk_widget_get_visible (chart));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A chart of failover times replaces the stage, also in a narrow window, and only during its step. */
static void
test_failover_chart (void)
{
  Fixture self;

  open_window (&self, 800, 600);
  show_step (&self, "real-systems", 3);
  settle (&self);
  g_assert_nonnull (ui_fixture_find_label (self.page, "Node 3 is in charge · etcd"));
  show_step (&self, "real-systems", 8);
  settle (&self);
  g_assert_cmpint (gtk_widget_get_height (ui_fixture_get_child (self.page, "timeouts")), >=, 180);
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self.page, "stage")));
  elector_lesson_player_leave (self.player);
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (self.page, "timeouts")));
  g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (self.page, "stage")));
  ui_fixture_close (GTK_WINDOW (self.window));
}

static void
test_home_and_end (void)
{
  Fixture self;

  open_window (&self, 1366, 768);
  show_step (&self, "why-a-leader", 3);
  ui_fixture_act (self.window, "win.hall");
  press (&self, GDK_KEY_End);
  g_assert_cmpuint (self.player->step + 1, ==, self.player->lesson->steps->len);
  press (&self, GDK_KEY_Home);
  g_assert_cmpuint (self.player->step, ==, 0);
  g_assert_true (self.player->is_presented && self.player->state != ELECTOR_LESSON_WANDERING);
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* F11 and F5 in the Lab present the counterexample that it shows, and otherwise the run of Simulate. */
static void
test_counterexample (gconstpointer action)
{
  Fixture self;
  GtkWidget *lab;
  GtkListBox *experiments;
  g_autoptr (ElectorScenario) own = NULL;

  open_window (&self, 1366, 768);
  own = g_object_ref (elector_simulation_get_scenario (self.simulation));
  lab = elector_window_show_page (ELECTOR_WINDOW (self.window), "lab");
  settle (&self);
  ui_fixture_act (self.window, action);
  g_assert_true (gtk_widget_has_css_class (self.window, "hall"));
  g_assert_true (elector_window_get_page (ELECTOR_WINDOW (self.window)) == self.page);
  g_assert_cmpstr (elector_scenario_get_title (elector_simulation_get_scenario (self.simulation)), ==,
                   "With Bully, can two nodes lead at once?");
  g_assert_cmpint (elector_simulation_get_time (self.simulation), ==, 0);
  g_assert_false (elector_simulation_get_playing (self.simulation));
  press (&self, GDK_KEY_Escape);

  elector_simulation_set_scenario (self.simulation, own);
  elector_window_show_page (ELECTOR_WINDOW (self.window), "lab");
  experiments = ui_fixture_get_child (lab, "experiments");
  gtk_list_box_select_row (experiments, gtk_list_box_get_row_at_index (experiments, 0));
  settle (&self);
  ui_fixture_act (self.window, action);
  g_assert_true (gtk_widget_has_css_class (self.window, "hall"));
  g_assert_true (elector_simulation_get_scenario (self.simulation) == own);
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Counts the points of a grid where GTK would ask a widget for its tooltip. */
static guint
count_tooltips (Fixture *self)
{
  guint n = 0;

  settle (self);
  for (int x = 0; x < gtk_widget_get_width (self->window); x += 20)
    for (int y = 0; y < gtk_widget_get_height (self->window); y += 20)
      {
        GtkWidget *widget = gtk_widget_pick (self->window, x, y, GTK_PICK_INSENSITIVE);

        while (widget != NULL && !gtk_widget_get_has_tooltip (widget))
          widget = gtk_widget_get_parent (widget);
        n += widget != NULL ? 1 : 0;
      }
  return n;
}

/* No page has a tooltip while it is presented, but the pointer still reaches it. */
static void
test_no_tooltips (void)
{
  const char *pages[] = { "showdown", "simulate" };
  Fixture self;

  open_window (&self, 1366, 768);
  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      GtkWidget *page = elector_window_show_page (ELECTOR_WINDOW (self.window), pages[i]);

      g_assert_cmpuint (count_tooltips (&self), >, 0);
      ui_fixture_act (self.window, "win.hall");
      g_assert_cmpuint (count_tooltips (&self), ==, 0);
      g_assert_true (gtk_widget_is_ancestor (gtk_widget_pick (self.window, 300, 300, GTK_PICK_DEFAULT), page));
      press (&self, GDK_KEY_Escape);
    }
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* A paned that inherited the focus of the hidden controls would take Home and End. */
static void
test_no_focus_on_handle (void)
{
  Fixture self;

  open_window (&self, 1024, 768);
  ui_fixture_act (self.page, "moves.focus-play");
  ui_fixture_act (self.window, "win.hall");
  settle (&self);
  g_assert_false (GTK_IS_PANED (gtk_root_get_focus (GTK_ROOT (self.window))));
  ui_fixture_close (GTK_WINDOW (self.window));
}

/* Presents seven nodes on a projector, paused after an election. Returns the diagram. */
static GtkWidget *
present_diagram (Fixture *self)
{
  g_autoptr (ElectorSimulation) source =
      ui_fixture_simulate ("[run]\nalgorithm=raft\nnodes=7\n[faults]\n1=2s crash leader\n2=4s crash leader\n", 0);

  open_window (self, 1024, 768);
  elector_window_show_page (ELECTOR_WINDOW (self->window), "simulate");
  elector_simulation_set_scenario (self->simulation, elector_simulation_get_scenario (source));
  elector_simulation_seek_time (self->simulation, 6 * ELECTOR_SEC);
  ui_fixture_act (self->window, "win.hall");
  g_settings_set_boolean (elector_settings_get (), "show-timeline", TRUE);
  settle (self);
  return ui_fixture_get_child (self->page, "timeline");
}

static void
close_diagram (Fixture *self)
{
  g_settings_reset (elector_settings_get (), "show-timeline");
  ui_fixture_close (GTK_WINDOW (self->window));
}

static gboolean
shows (Fixture *self, const char *id)
{
  settle (self);
  return gtk_widget_get_mapped (ui_fixture_get_child (self->page, id));
}

static void
test_diagram_size (void)
{
  Fixture self;
  GtkWidget *diagram = present_diagram (&self);
  const ElectorTimelineScene *scene = elector_timeline_get_scene (ELECTOR_TIMELINE (diagram));
  double stage_size =
      elector_pen_get_font_size (elector_view_get_pen (ui_fixture_get_child (self.page, "stage"), NULL));
  double height = scene->height;

  g_assert_cmpfloat (scene->text_scale * ELECTOR_TIMELINE_TEXT_SIZE, >, 13);
  ui_fixture_act (self.window, "win.maximize-diagram");
  g_assert_false (shows (&self, "stage"));
  g_assert_true (shows (&self, "headline"));
  g_assert_cmpfloat (scene->height, >, 0.75 * 768);
  g_assert_cmpfloat_with_epsilon (scene->text_scale * ELECTOR_TIMELINE_TEXT_SIZE, stage_size, 0.1);
  ui_fixture_act (diagram, "timeline.maximize");
  g_assert_true (shows (&self, "stage"));
  g_assert_cmpfloat (scene->height, ==, height);
  close_diagram (&self);
}

/* Whatever needs the stage or the side panel brings them back. The chosen height of the diagram stays. */
static void
test_diagram_restored (void)
{
  const char *actions[] = { "win.maximize-diagram", "win.show-timeline", "win.toggle-side-panel", NULL };
  Fixture self;

  present_diagram (&self);
  press (&self, GDK_KEY_Escape);
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      ui_fixture_act (self.window, "win.maximize-diagram");
      g_assert_true (shows (&self, "timeline") && !shows (&self, "stage") && !shows (&self, "panel"));
      if (actions[i] != NULL)
        ui_fixture_act (self.window, actions[i]);
      else
        show_step (&self, "split-brain-and-terms", 1);
      g_assert_true (shows (&self, "stage") && shows (&self, "panel"));
      g_assert_null (g_settings_get_user_value (elector_settings_get (), "timeline-pane-height"));
    }
  close_diagram (&self);
}

static void
test_diagram_uncovered (void)
{
  Fixture self;
  GtkWidget *diagram = present_diagram (&self);
  graphene_rect_t box;

  ELECTOR_PRESENTABLE_GET_IFACE (self.page)->present (ELECTOR_PRESENTABLE (self.page), ELECTOR_PRESENTATION_CONTROLS);
  for (guint i = 0; i < 3; i++)
    {
      g_assert_true (shows (&self, "controls"));
      g_assert_true (gtk_widget_compute_bounds (ui_fixture_get_child (self.page, "controls"), diagram, &box));
      g_assert_true (box.origin.y + box.size.height <= 0 || box.origin.y >= (float) gtk_widget_get_height (diagram));
      g_assert_cmpfloat (gtk_widget_get_height (ui_fixture_get_child (diagram, "tools")), <=,
                         elector_timeline_get_scene (ELECTOR_TIMELINE (diagram))->ruler_bottom);
      ui_fixture_act (self.window, "win.maximize-diagram");
    }
  close_diagram (&self);
}

/* On either axis, a diagram that has become wider shows more of the past. */
static void
test_diagram_filled (void)
{
  Fixture self;
  GtkWidget *diagram = present_diagram (&self);
  const ElectorTimelineScene *scene = elector_timeline_get_scene (ELECTOR_TIMELINE (diagram));

  for (guint axis = 0; axis < 2; axis++)
    {
      press (&self, GDK_KEY_Escape);
      settle (&self);
      elector_simulation_seek_time (self.simulation, 0);
      settle (&self);
      elector_simulation_seek_time (self.simulation, 6 * ELECTOR_SEC);
      settle (&self);
      ui_fixture_act (self.window, "win.hall");
      settle (&self);
      g_assert_cmpint (scene->start, >, 0);
      g_assert_cmpfloat (elector_timeline_scene_get_x (scene, scene->end), >=, 0.8 * scene->width);
      ui_fixture_act (diagram, "timeline.to-scale");
    }
  close_diagram (&self);
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/presentation/all-lessons", test_all_lessons);
  g_test_add_func ("/presentation/own-lesson", test_own_lesson);
  g_test_add_func ("/presentation/failover-chart", test_failover_chart);
  g_test_add_func ("/presentation/challenges", test_challenges);
  g_test_add_func ("/presentation/page-up", test_page_up);
  g_test_add_func ("/presentation/home-and-end", test_home_and_end);
  g_test_add_func ("/presentation/node-size", test_node_size);
  g_test_add_func ("/presentation/extras", test_extras);
  g_test_add_func ("/presentation/point", test_point);
  g_test_add_func ("/presentation/point-of-wait", test_point_of_wait);
  g_test_add_data_func ("/presentation/counterexample/f11", "win.hall", test_counterexample);
  g_test_add_data_func ("/presentation/counterexample/f5", "win.present", test_counterexample);
  g_test_add_func ("/presentation/no-tooltips", test_no_tooltips);
  g_test_add_func ("/presentation/replay-without", test_replay_without);
  g_test_add_func ("/presentation/small", test_small);
  g_test_add_func ("/presentation/no-focus-on-handle", test_no_focus_on_handle);
  g_test_add_func ("/presentation/diagram/size", test_diagram_size);
  g_test_add_func ("/presentation/diagram/restored", test_diagram_restored);
  g_test_add_func ("/presentation/diagram/uncovered", test_diagram_uncovered);
  g_test_add_func ("/presentation/diagram/filled", test_diagram_filled);
  return g_test_run ();
}
