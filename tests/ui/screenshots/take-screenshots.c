/* SPDX-License-Identifier: GPL-3.0-or-later */

/* take-screenshots FOLDER [NAME…], run from the source root by build-aux/screenshots.
 * take-screenshots FOLDER --steps WIDTH HEIGHT LESSON…, to review lessons.
 *
 * Each scene is set up in a new window through actions, and paused at a fixed simulated time. The pictures therefore
 * depend neither on the position of a control nor on the speed of the machine. */

#include "../ui-fixture.h"

#include "ui/code/elector-code-text.h"
#include "ui/lab/elector-plot.h"
#include "ui/learn/elector-learn-page.h"
#include "ui/learn/elector-lesson-bar.h"
#include "ui/logs/elector-logs-page.h"
#include "ui/logs/elector-report-view.h"
#include "ui/logs/elector-topic-view.h"
#include "ui/showdown/elector-showdown-page.h"
#include "ui/simulate/elector-side-panel.h"
#include "ui/stage/elector-stage.h"
#include "ui/textbook/elector-exercise-form.h"
#include "ui/textbook/elector-exercise-page.h"
#include "ui/widgets/helpers.h"

#include <string.h>

#define WIDTH 1280
#define HEIGHT 800

/* A scene has settled when its picture has not changed for this many samples. */
#define STILL_SAMPLES 8
#define MAX_SAMPLES 300
#define SAMPLE_MSEC 100

/* --- Scenes --- */

static void
activate (gpointer widget, const char *action, const char *parameter)
{
  g_assert_true (gtk_widget_activate_action (widget, action, "s", parameter));
}

static GtkWidget *
find (gpointer parent, GType type)
{
  GtkWidget *widget = ui_fixture_find (parent, type);

  g_assert_nonnull (widget);
  return widget;
}

static void
pause_at (gpointer player, ElectorTime time)
{
  elector_player_set_playing (player, FALSE);
  elector_player_seek_time (player, time);
}

/* Node 4 has just won, and its VICTORY messages are in flight. */
static void
show_simulate (ElectorWindow *window)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  pause_at (simulation, 800 * ELECTOR_MSEC);
  ui_fixture_do (simulation, "crash 5");
  while (elector_simulation_get_state (simulation)->nodes[3].status.role != ELECTOR_ROLE_LEADER)
    pause_at (simulation, elector_simulation_get_time (simulation) + ELECTOR_MSEC);
  pause_at (simulation, elector_simulation_get_time (simulation) + 25 * ELECTOR_MSEC);
}

static gboolean
runs_draft (gpointer editor)
{
  return elector_editor_is_running_draft (editor) && !elector_editor_is_busy (editor);
}

/* Bully no longer sends OK, so a second candidate declares victory. */
static void
show_editor (ElectorWindow *window)
{
  GtkTextView *view = GTK_TEXT_VIEW (find (find (window, ELECTOR_TYPE_SIDE_PANEL), ELECTOR_TYPE_CODE_TEXT));
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (view);
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkTextIter start;
  GtkTextIter line;

  show_simulate (window);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  gtk_widget_grab_focus (GTK_WIDGET (view));
  gtk_text_buffer_get_start_iter (buffer, &start);
  g_assert_true (gtk_text_iter_forward_search (&start, "self.send(sender, \"OK\")", 0, &line, NULL, NULL));
  gtk_text_buffer_place_cursor (buffer, &line);
  gtk_text_buffer_insert_interactive_at_cursor (buffer, "# ", -1, TRUE);
  ui_fixture_wait_until (runs_draft, elector_window_get_editor (window));
  pause_at (simulation, elector_simulation_get_time (simulation) + 15 * ELECTOR_MSEC);
  gtk_text_view_scroll_to_mark (view, gtk_text_buffer_get_insert (buffer), 0, TRUE, 0, 0.5);
}

static gboolean
is_solved (gpointer page)
{
  return !elector_exercise_page_is_busy (page) && elector_exercise_page_get_solution (page) != NULL;
}

static void
show_exercise (ElectorWindow *window)
{
  GtkWidget *form;

  ui_fixture_act (window, "win.show-exercise");
  gtk_toggle_button_set_active (ui_fixture_get_child (find (window, ELECTOR_TYPE_EXERCISE_PAGE), "reveal"), TRUE);
  form = find (window, ELECTOR_TYPE_EXERCISE_FORM);
  gtk_editable_set_text (ui_fixture_get_child (form, "ids"), "0..7");
  gtk_editable_set_text (ui_fixture_get_child (form, "crashed"), "7");
  gtk_editable_set_text (ui_fixture_get_child (form, "initiators"), "4");
  ui_fixture_wait_until (is_solved, find (window, ELECTOR_TYPE_EXERCISE_PAGE));
}

static void
show_learn (ElectorWindow *window)
{
  GtkWidget *page;

  activate (window, "win.show-page", "learn");
  page = find (window, ELECTOR_TYPE_LEARN_PAGE);
  ui_fixture_wait_until (ui_fixture_is_filled, ui_fixture_get_child (page, "systems"));
  ui_fixture_wait_frame (page);
  ui_fixture_act (page, "learn.toggle-animation");
  pause_at (elector_view_get_simulation (find (page, ELECTOR_TYPE_STAGE)), 835 * ELECTOR_MSEC);
}

/* Part (d) of Figure 8, with the earlier parts below it. */
static void
show_lesson (ElectorWindow *window)
{
  GtkWidget *bar = find (window, ELECTOR_TYPE_LESSON_BAR);

  activate (window, "win.start-lesson", "figure-8");
  for (guint i = 0; i < 7; i++)
    ui_fixture_act (bar, "lesson.skip");
  g_assert_true (gtk_widget_activate_action (bar, "lesson.answer", "u", TRUE));
  ui_fixture_act (bar, "lesson.finish");
}

static gboolean
has_plot (gpointer page)
{
  return ui_fixture_find (page, ELECTOR_TYPE_PLOT) != NULL;
}

/* The partition is about to heal. */
static void
show_showdown (ElectorWindow *window)
{
  GtkWidget *page = find (window, ELECTOR_TYPE_SHOWDOWN_PAGE);

  activate (window, "win.show-page", "showdown");
  ui_fixture_wait_until (has_plot, page);
  activate (page, "showdown.show-claim", "partitions");
  pause_at (elector_showdown_page_get_showdown (ELECTOR_SHOWDOWN_PAGE (page)), 6830 * ELECTOR_MSEC);
}

static gboolean
has_report (gpointer window)
{
  GtkWidget *report = ui_fixture_find (window, ELECTOR_TYPE_REPORT_VIEW);

  return report != NULL && gtk_widget_get_mapped (report);
}

static gboolean
contains_text (GtkWidget *widget, const char *text)
{
  if (GTK_IS_LABEL (widget))
    return strstr (gtk_label_get_text (GTK_LABEL (widget)), text) != NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (contains_text (child, text))
      return TRUE;
  return FALSE;
}

/* The first incident in the recorded etcd logs that a slow disk caused. */
static void
show_diagnosis (ElectorWindow *window)
{
  g_autoptr (GFile) logs = g_file_new_for_path ("tests/diagnosis/recordings/etcd");
  GtkSingleSelection *topics;

  elector_window_open (window, &logs, 1);
  ui_fixture_wait_until (has_report, window);
  topics = ui_fixture_get_child (find (window, ELECTOR_TYPE_REPORT_VIEW), "selection");
  for (guint i = 1; !contains_text (find (window, ELECTOR_TYPE_TOPIC_VIEW), "cause: slow disk"); i++)
    {
      g_assert_cmpuint (i, <, g_list_model_get_n_items (G_LIST_MODEL (topics)));
      gtk_single_selection_set_selected (topics, i);
    }
}

static const struct
{
  const char *name;
  void (*show) (ElectorWindow *window);
} scenes[] = {
  { "simulate", show_simulate }, { "learn", show_learn },       { "exercise", show_exercise },
  { "lesson", show_lesson },     { "showdown", show_showdown }, { "diagnosis", show_diagnosis },
  { "editor", show_editor },
};

/* --- Pictures --- */

/* Returns NULL while the window waits to be redrawn. */
static GBytes *
render_png (GtkWidget *window)
{
  g_autoptr (GdkPaintable) paintable = gtk_widget_paintable_new (window);
  GtkSnapshot *snapshot = gtk_snapshot_new ();
  g_autoptr (GskRenderNode) node = NULL;
  g_autoptr (GdkTexture) texture = NULL;
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (0, 0, (float) gdk_paintable_get_intrinsic_width (paintable),
                                               (float) gdk_paintable_get_intrinsic_height (paintable));

  gdk_paintable_snapshot (paintable, snapshot, bounds.size.width, bounds.size.height);
  node = gtk_snapshot_free_to_node (snapshot);
  if (node == NULL)
    return NULL;
  texture = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (window)), node, &bounds);
  return gdk_texture_save_to_png_bytes (texture);
}

static void
set_flag_cb (gpointer flag)
{
  *(gboolean *) flag = TRUE;
}

static gboolean
is_flag_set (gpointer flag)
{
  return *(gboolean *) flag;
}

/* Lists scroll into place, and workers deliver their results, over several frames. */
static GBytes *
render_when_settled (GtkWidget *window, guint n_still_samples)
{
  GBytes *png = NULL;

  for (guint i = 0, n_still = 0; n_still < n_still_samples; i++)
    {
      g_autoptr (GBytes) previous = png;
      gboolean is_due = FALSE;

      g_assert_cmpuint (i, <, MAX_SAMPLES);
      g_timeout_add_once (SAMPLE_MSEC, set_flag_cb, &is_due);
      ui_fixture_wait_until (is_flag_set, &is_due);
      ui_fixture_wait_frame (window);
      png = render_png (window);
      n_still = previous != NULL && png != NULL && g_bytes_equal (previous, png) ? n_still + 1 : 0;
    }
  return png;
}

/* Every scene starts from the settings of a first start. */
static void
reset_settings (void)
{
  GSettings *settings = elector_settings_get ();
  g_autoptr (GSettingsSchema) schema = NULL;
  g_auto (GStrv) keys = NULL;

  g_object_get (settings, "settings-schema", &schema, NULL);
  keys = g_settings_schema_list_keys (schema);
  for (guint i = 0; keys[i] != NULL; i++)
    g_settings_reset (settings, keys[i]);
}

static ElectorWindow *
open_window (int width, int height)
{
  ElectorWindow *window;

  reset_settings ();
  g_settings_set_int (elector_settings_get (), "window-width", width);
  g_settings_set_int (elector_settings_get (), "window-height", height);
  window = ui_fixture_open_window ();
  /* The window offers to restore the unsaved run of the previous scene. */
  gtk_widget_activate_action (GTK_WIDGET (window), "win.discard-lost", NULL);
  return window;
}

static void
save (ElectorWindow *window, const char *folder, const char *name, guint n_still_samples)
{
  g_autofree char *path = g_strdup_printf ("%s/%s.png", folder, name);
  g_autoptr (GBytes) png = render_when_settled (GTK_WIDGET (window), n_still_samples);
  g_autoptr (GError) error = NULL;

  g_file_set_contents (path, g_bytes_get_data (png, NULL), (gssize) g_bytes_get_size (png), &error);
  g_assert_no_error (error);
  g_print ("%s\n", path);
}

static void
take (const char *folder, const char *name, void (*show) (ElectorWindow *window))
{
  ElectorWindow *window = open_window (WIDTH, HEIGHT);

  show (window);
  save (window, folder, name, STILL_SAMPLES);
  gtk_window_destroy (GTK_WINDOW (window));
}

/* Takes a picture at the end of each step of a lesson, and another one while its question is open. */
static void
take_steps (const char *folder, const char *id, int width, int height)
{
  ElectorWindow *window = open_window (width, height);
  ElectorLessonBar *bar = ELECTOR_LESSON_BAR (find (window, ELECTOR_TYPE_LESSON_BAR));
  guint n_steps;

  activate (window, "win.start-lesson", id);
  g_assert_nonnull (elector_lesson_bar_get_lesson (bar));
  n_steps = elector_lesson_bar_get_lesson (bar)->steps->len;
  for (guint i = 1; i <= n_steps; i++)
    {
      g_autofree char *question = g_strdup_printf ("%s-%02u-a", id, i);
      g_autofree char *end = g_strdup_printf ("%s-%02u-b", id, i);

      if (elector_lesson_bar_get_step (bar)->question != NULL)
        save (window, folder, question, 1);
      ui_fixture_act (bar, "lesson.show");
      gtk_widget_activate_action (GTK_WIDGET (bar), "lesson.finish", NULL);
      save (window, folder, end, 1);
      if (i < n_steps)
        ui_fixture_act (bar, "lesson.next");
    }
  gtk_window_destroy (GTK_WINDOW (window));
}

static gboolean
is_scene (const char *name)
{
  for (gsize i = 0; i < G_N_ELEMENTS (scenes); i++)
    if (g_str_equal (scenes[i].name, name))
      return TRUE;
  return FALSE;
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  if (argc < 2)
    {
      g_printerr ("usage: take-screenshots FOLDER [NAME...]\n");
      return 2;
    }
  /* Without animations, the stage would draw messages in its reduced-motion style. */
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", TRUE, "gtk-cursor-blink", FALSE, NULL);
  if (argc > 5 && g_str_equal (argv[2], "--steps"))
    {
      for (int i = 5; i < argc; i++)
        take_steps (argv[1], argv[i], (int) g_ascii_strtoll (argv[3], NULL, 10),
                    (int) g_ascii_strtoll (argv[4], NULL, 10));
      return 0;
    }
  for (int i = 2; i < argc; i++)
    if (!is_scene (argv[i]))
      {
        g_printerr ("take-screenshots: there is no picture called %s\n", argv[i]);
        return 2;
      }
  for (gsize i = 0; i < G_N_ELEMENTS (scenes); i++)
    if (argc == 2 || g_strv_contains ((const char *const *) argv + 2, scenes[i].name))
      take (argv[1], scenes[i].name, scenes[i].show);
  return 0;
}
