/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "ui-fixture.h"

#include "outlook/outlook.h"
#include "ui/views/code/elector-code-view.h"

#include "run-fixture.h"
#include "script/shipped/shipped.h"
#include "ui/widgets/screen-pen.h"
#include "ui/widgets/elector-view.h"
#include "ui/window/window-files.h"

#include <glib/gi18n.h>
#include <gtksourceview/gtksource.h>
#include <locale.h>
#include <string.h>
#include <time.h>

/* Only what never comes takes so long, however busy the machine is. */
#define PATIENCE_S 300

/* No timer that repeats is slower. */
#define ASLEEP_MSEC 1000

/* After so many frames in a row that were painted before the layout was done, it never will be. */
#define MAX_EARLY_FRAMES 100
#define MAX_ITERATIONS 1000

/* How far the clock advances for one frame. */
#define FRAME_MSEC 20
#define MAX_PLAYED_FRAMES 3000

/* --- The clock --- */

static int clock_msec = 1; /* atomic */

/* The real time of all simulations. It stands still, so that a run is at the same point on a slow machine. */
static gint64
read_clock (gpointer unused)
{
  return g_atomic_int_get (&clock_msec) * G_TIME_SPAN_MILLISECOND;
}

/* --- Setting up --- */

static gboolean painted_early; /* the last frame, or one since painted_early was set to FALSE */
static guint n_unallocated;
static const char *const *ignored_warnings;
static GLogFunc log_others; /* GLib's handler for tests, which ends them */

/* Whether a message is like one of patterns, which end with NULL. */
gboolean
ui_fixture_matches (const char *const *patterns, const char *message)
{
  while (*patterns != NULL && !g_pattern_match_simple (*patterns, message))
    patterns++;
  return *patterns != NULL;
}

/* While GTK waits for the X server to resize a window, it skips the layout but not the painting, and warns that widgets
 * have no allocation. How long that takes depends on the server, so it must not end a test. Wayland has no such wait, and
 * there the warning is fatal. */
static GLogWriterOutput
write_log_cb (GLogLevelFlags level, const GLogField *fields, gsize n_fields, gpointer user_data)
{
  for (gsize i = 0; i < n_fields; i++)
    {
      if (!g_str_equal (fields[i].key, "MESSAGE"))
        continue;
      if (g_str_has_suffix (fields[i].value, " without a current allocation")
          && g_strcmp0 (g_getenv ("GDK_BACKEND"), "wayland") != 0)
        {
          painted_early = TRUE;
          n_unallocated++;
          return G_LOG_WRITER_HANDLED;
        }
      if (ignored_warnings != NULL && ui_fixture_matches (ignored_warnings, fields[i].value))
        return G_LOG_WRITER_HANDLED;
    }
  return g_log_writer_default (level, fields, n_fields, user_data);
}

/* How many of those warnings there have been. */
guint
ui_fixture_count_unallocated (void)
{
  return n_unallocated;
}

static gboolean
is_fatal_cb (const char *domain, GLogLevelFlags level, const char *message, gpointer user_data)
{
  return ignored_warnings == NULL || !ui_fixture_matches (ignored_warnings, message);
}

/* GTK logs failed assertions by GLib's old functions, and warnings by its new ones. */
static void
log_cb (const char *domain, GLogLevelFlags level, const char *message, gpointer user_data)
{
  if (is_fatal_cb (domain, level, message, NULL))
    log_others (domain, level, message, user_data);
}

/* Lets the test go on after messages that are like one of these patterns, which end with NULL. */
void
ui_fixture_ignore_warnings (const char *const *patterns)
{
  ignored_warnings = patterns;
  g_test_log_set_fatal_handler (is_fatal_cb, NULL);
}

/* The application does this at startup, and tests have none. */
static void
load_style (void)
{
  g_autoptr (GtkCssProvider) provider = gtk_css_provider_new ();
  GdkDisplay *display = gdk_display_get_default ();

  gtk_css_provider_load_from_resource (provider, "/org/elector/Elector/style.css");
  gtk_style_context_add_provider_for_display (display, GTK_STYLE_PROVIDER (provider),
                                              GTK_STYLE_PROVIDER_PRIORITY_APPLICATION);
  elector_theme_install (display);
  gtk_icon_theme_add_resource_path (gtk_icon_theme_get_for_display (display), "/org/elector/Elector/icons");
}

/* As main() does it, but without animations, which would have to be waited for, and with the fixture's clock. */
void
ui_fixture_init (int *argc, char ***argv)
{
  g_log_set_writer_func (write_log_cb, NULL, NULL);
  gtk_test_init (argc, argv);
  log_others = g_log_set_default_handler (log_cb, NULL);
  elector_simulation_set_default_clock (read_clock);
  elector_shipped_register ();
  adw_init ();
  gtk_source_init ();
  g_type_class_ref (ELECTOR_TYPE_WINDOW); /* it mends the widgets of GTK */
  load_style ();
  g_object_set (gtk_settings_get_default (), "gtk-enable-animations", FALSE, NULL);
}

/* Translates into the language that LANGUAGE names, which is empty for English. */
void
ui_fixture_use_language (void)
{
  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, g_getenv ("ELECTOR_TEST_LOCALEDIR"));
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  g_assert_true ((*g_getenv ("LANGUAGE") == '\0') == (strcmp (_("Lessons"), "Lessons") == 0));
}

/* --- Waiting --- */

static gboolean
late_cb (gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  return G_SOURCE_CONTINUE;
}

/* Lets the main loop run until condition holds. */
void
ui_fixture_wait_until (gboolean (*condition) (gpointer), gpointer data)
{
  gboolean late = FALSE;
  guint timeout = g_timeout_add_seconds (PATIENCE_S, late_cb, &late);

  while (!condition (data) && !late)
    g_main_context_iteration (NULL, TRUE);
  g_assert_false (late);
  g_source_remove (timeout);
}

/* Lets the main loop do what is due at once. While a run plays on a slow machine, the next frame always is. */
void
ui_fixture_iterate (void)
{
  for (guint i = 0; i < MAX_ITERATIONS && g_main_context_iteration (NULL, FALSE); i++)
    ;
}

static gboolean
is_asleep (gpointer unused)
{
  GMainContext *context = g_main_context_default ();
  GPollFD fds[1];
  int priority, timeout = -1;
  gboolean is_ready;

  g_assert_true (g_main_context_acquire (context));
  is_ready = g_main_context_prepare (context, &priority);
  g_main_context_query (context, G_MAXINT, &timeout, fds, G_N_ELEMENTS (fds));
  g_main_context_release (context);
  return !is_ready && (timeout < 0 || timeout >= ASLEEP_MSEC);
}

/* Lets the main loop run until nothing is due, and no timer will wake it soon. */
void
ui_fixture_wait_asleep (void)
{
  ui_fixture_wait_until (is_asleep, NULL);
}

static void
painted_cb (guint *frames)
{
  (*frames)++;
}

static gboolean
has_painted (gpointer frames)
{
  return *(guint *) frames > 0;
}

/* Lets widget be laid out and drawn once more, and all that waited for that be done. */
void
ui_fixture_wait_frame (GtkWidget *widget)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (widget);
  guint frames;
  gulong handler = g_signal_connect_swapped (clock, "after-paint", G_CALLBACK (painted_cb), &frames);

  for (guint i = 0; i == 0 || painted_early; i++)
    {
      g_assert_cmpuint (i, <, MAX_EARLY_FRAMES);
      painted_early = FALSE;
      frames = 0;
      gtk_widget_queue_draw (widget);
      ui_fixture_wait_until (has_painted, &frames);
    }
  g_signal_handler_disconnect (clock, handler);
  ui_fixture_iterate ();
}

/* Advances the clock by one frame, and waits until widget shows where the simulation then is. */
void
ui_fixture_play_frame (ElectorSimulation *simulation, GtkWidget *widget)
{
  g_atomic_int_add (&clock_msec, FRAME_MSEC);
  elector_simulation_update (simulation);
  ui_fixture_wait_frame (widget);
}

/* The same for a longer time, of which only the last frame is drawn. */
void
ui_fixture_play_for (ElectorSimulation *simulation, GtkWidget *widget, guint msec)
{
  for (guint passed = FRAME_MSEC; passed < msec; passed += FRAME_MSEC)
    {
      g_atomic_int_add (&clock_msec, FRAME_MSEC);
      elector_simulation_update (simulation);
    }
  ui_fixture_play_frame (simulation, widget);
}

/* Plays frames until the simulation pauses by itself. */
void
ui_fixture_play_to_pause (ElectorSimulation *simulation, GtkWidget *widget)
{
  for (guint i = 0; elector_simulation_get_playing (simulation); i++)
    {
      g_assert_cmpuint (i, <, MAX_PLAYED_FRAMES);
      ui_fixture_play_frame (simulation, widget);
    }
}

/* Waits until the outlook at the cursor is known, and a frame of widget has shown it. */
void
ui_fixture_wait_outlook (ElectorSimulation *simulation, GtkWidget *widget)
{
  g_assert_true (elector_run_has_outlook (elector_simulation_get_run (simulation)));
  while (elector_simulation_get_outlook (simulation) == NULL
         || elector_simulation_get_outlook (simulation)->is_preliminary)
    g_main_context_iteration (NULL, TRUE);
  ui_fixture_wait_frame (widget);
}

/* --- Windows --- */

static gboolean
is_mapped (gpointer widget)
{
  return gtk_widget_get_mapped (widget);
}

/* Waits until a window, or what is in it, is on the screen and laid out. */
void
ui_fixture_wait_mapped (GtkWidget *widget)
{
  ui_fixture_wait_until (is_mapped, widget);
  ui_fixture_wait_frame (widget);
}

/* Shows child alone in a window. Close that with ui_fixture_close(). */
GtkWidget *
ui_fixture_show (GtkWidget *child, int width, int height)
{
  GtkWidget *window = adw_window_new ();

  gtk_window_set_default_size (GTK_WINDOW (window), width, height);
  adw_window_set_content (ADW_WINDOW (window), child);
  gtk_window_present (GTK_WINDOW (window));
  ui_fixture_wait_mapped (window);
  return window;
}

/* A slow test would leave an autosave, and the offer to restore it would take room in the next test's window. */
static void
discard_autosave (ElectorWindow *window)
{
  ElectorDocument *document = elector_window_get_files (window)->document;

  elector_document_set_text (document, NULL);
  elector_document_close (document);
}

/* Nothing may keep a window that was closed. */
void
ui_fixture_close (GtkWindow *window)
{
  if (ELECTOR_IS_WINDOW (window))
    discard_autosave (ELECTOR_WINDOW (window));
  g_object_add_weak_pointer (G_OBJECT (window), (gpointer *) &window);
  gtk_window_destroy (window);
  ui_fixture_iterate ();
  g_assert_null (window);
}

/* The first visible window of a type, or NULL. Borrowed. */
gpointer
ui_fixture_find_window (GType type)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *it = windows; it != NULL; it = it->next)
    if (G_TYPE_CHECK_INSTANCE_TYPE (it->data, type) && gtk_widget_get_visible (it->data))
      return it->data;
  return NULL;
}

/* Answers the message dialog that is open, which must have this heading. */
void
ui_fixture_respond (const char *heading, const char *label)
{
  GtkWidget *message = ui_fixture_find_window (ADW_TYPE_MESSAGE_DIALOG);

  g_assert_nonnull (message);
  g_assert_cmpstr (adw_message_dialog_get_heading (ADW_MESSAGE_DIALOG (message)), ==, heading);
  ui_fixture_wait_mapped (message);
  g_signal_emit_by_name (gtk_widget_get_ancestor (ui_fixture_find_label (message, label), GTK_TYPE_BUTTON), "clicked");
}

/* --- Runs --- */

/* A paused simulation of a scenario, which begins after the header, at a time. */
ElectorSimulation *
ui_fixture_simulate (const char *scenario, ElectorTime time)
{
  g_autoptr (ElectorScenario) made = run_fixture_make (scenario);
  ElectorSimulation *simulation = elector_simulation_new (made);

  if (time > 0)
    elector_simulation_seek_time (simulation, time);
  return simulation;
}

/* Lets "crash 5" happen. */
void
ui_fixture_do (ElectorSimulation *simulation, const char *fault)
{
  g_assert_true (run_fixture_intervene (simulation, fault));
}

/* --- The process --- */

/* How many threads of that name there are. */
guint
ui_fixture_count_threads (const char *name)
{
  GDir *tasks = g_dir_open ("/proc/self/task", 0, NULL);
  g_autofree char *line = g_strconcat (name, "\n", NULL);
  const char *task;
  guint n = 0;

  while (tasks != NULL && (task = g_dir_read_name (tasks)) != NULL)
    {
      g_autofree char *path = g_build_filename ("/proc/self/task", task, "comm", NULL), *comm = NULL;

      n += g_file_get_contents (path, &comm, NULL, NULL) && strcmp (comm, line) == 0;
    }
  g_clear_pointer (&tasks, g_dir_close);
  return n;
}

/* Milliseconds of CPU time since the process began. */
double
ui_fixture_get_cpu_msec (void)
{
  struct timespec now;

  clock_gettime (CLOCK_PROCESS_CPUTIME_ID, &now);
  return (double) now.tv_sec * 1e3 + (double) now.tv_nsec / 1e6;
}

/* --- The program's window --- */

/* Presents the window with a run that stands still. */
ElectorWindow *
ui_fixture_open_window (void)
{
  ElectorWindow *window = elector_window_new (NULL);

  elector_simulation_set_playing (ui_fixture_get_simulation (window), FALSE);
  gtk_window_present (GTK_WINDOW (window));
  ui_fixture_wait_mapped (GTK_WIDGET (window));
  return window;
}

/* Lets a widget do what one of its actions without a parameter does. */
void
ui_fixture_act (gpointer widget, const char *action)
{
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (widget), action, NULL));
}

/* Drags the handle of a paned to a position. A click anywhere in a paned is the same, and leaves it where it is. */
void
ui_fixture_drag_handle (GtkPaned *paned, int position)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (GTK_WIDGET (paned));
  int before = gtk_paned_get_position (paned);

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (!GTK_IS_GESTURE_DRAG (controller))
        continue;
      /* GTK's own handlers want to see an event. */
      g_signal_handlers_block_matched (controller, G_SIGNAL_MATCH_DATA, 0, 0, NULL, NULL, paned);
      gtk_paned_set_position (paned, before);
      g_signal_emit_by_name (controller, "begin", NULL);
      gtk_paned_set_position (paned, position);
      g_signal_emit_by_name (controller, "drag-end", 0.0, 0.0);
      g_signal_handlers_unblock_matched (controller, G_SIGNAL_MATCH_DATA, 0, 0, NULL, NULL, paned);
    }
}

/* --- What is in a window --- */

static GtkWidget *
find (GtkWidget *widget, GType type, const char *text)
{
  if (g_type_is_a (G_OBJECT_TYPE (widget), type)
      && (text == NULL || g_strcmp0 (gtk_label_get_label (GTK_LABEL (widget)), text) == 0))
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find (child, type, text);

      if (found != NULL)
        return found;
    }
  return NULL;
}

/* The first descendant of that type, or NULL. */
GtkWidget *
ui_fixture_find (GtkWidget *widget, GType type)
{
  return find (widget, type, NULL);
}

/* The first label that says text, or NULL. */
GtkWidget *
ui_fixture_find_label (GtkWidget *widget, const char *text)
{
  return find (widget, GTK_TYPE_LABEL, text);
}

/* What the widget's template calls by that name. Borrowed. */
gpointer
ui_fixture_get_child (gpointer widget, const char *id)
{
  GObject *child = gtk_widget_get_template_child (widget, G_OBJECT_TYPE (widget), id);

  g_assert_nonnull (child);
  return child;
}

/* What the window shows on its page Simulate. Borrowed. */
ElectorSimulation *
ui_fixture_get_simulation (ElectorWindow *window)
{
  return elector_view_get_simulation (ui_fixture_get_child (window, "simulate"));
}

/* The first controller of that type that is at work. The widget keeps it. */
gpointer
ui_fixture_find_controller (GtkWidget *widget, GType type)
{
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (widget);

  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (G_TYPE_CHECK_INSTANCE_TYPE (controller, type)
          && gtk_event_controller_get_propagation_phase (controller) != GTK_PHASE_NONE)
        return controller;
    }
  g_assert_not_reached ();
}

gboolean
ui_fixture_is_filled (gpointer widget)
{
  return gtk_widget_get_first_child (widget) != NULL;
}

/* Whether a person can see it: it and all around it are visible, and it has a size. */
gboolean
ui_fixture_is_shown (GtkWidget *widget)
{
  return gtk_widget_get_mapped (widget) && gtk_widget_get_width (widget) > 0 && gtk_widget_get_height (widget) > 0;
}

static void
tell_cb (char **text, GVariant *parameter)
{
  g_free (*text);
  *text = g_variant_dup_string (parameter, NULL);
}

/* Keeps in *text what widget, which is in no ElectorWindow, last told a person. */
void
ui_fixture_note_told (GtkWidget *widget, char **text)
{
  g_autoptr (GSimpleActionGroup) group = g_simple_action_group_new ();
  g_autoptr (GSimpleAction) action = g_simple_action_new ("tell", G_VARIANT_TYPE_STRING);

  g_signal_connect_swapped (action, "activate", G_CALLBACK (tell_cb), text);
  g_action_map_add_action (G_ACTION_MAP (group), G_ACTION (action));
  gtk_widget_insert_action_group (widget, "win", G_ACTION_GROUP (group));
}

/* All of an ElectorStatusView's text and of its buttons' labels can be read, and each button has one line. */
void
ui_fixture_assert_whole_status (GtkWidget *status)
{
  static const char *const ids[] = { "words", "remedy", "option", "incident" };
  graphene_rect_t room, bounds[G_N_ELEMENTS (ids)] = { 0 };

  graphene_rect_init (&room, 0, 0, (float) gtk_widget_get_width (status), (float) gtk_widget_get_height (status));
  for (guint i = 0; i < G_N_ELEMENTS (ids); i++)
    {
      GtkWidget *part = ui_fixture_get_child (status, ids[i]);
      PangoLayout *layout = gtk_label_get_layout (GTK_LABEL (ui_fixture_find (part, GTK_TYPE_LABEL)));

      if (!gtk_widget_get_mapped (part))
        continue;
      g_assert_false (pango_layout_is_ellipsized (layout));
      g_assert_true (i == 0 || pango_layout_get_line_count (layout) == 1);
      g_assert_true (gtk_widget_compute_bounds (part, status, &bounds[i]));
      g_assert_true (graphene_rect_contains_rect (&room, &bounds[i]));
      for (guint j = 0; j < i; j++)
        g_assert_false (graphene_rect_intersection (&bounds[i], &bounds[j], NULL));
    }
}

/* --- The explained line --- */

/* The height of the fade at the lower edge of the code; see panels.css. */
#define CODE_FADE 24

/* Whether no ancestor cuts anything off. */
static gboolean
is_in_full_view (GtkWidget *widget)
{
  graphene_rect_t bounds;

  for (GtkWidget *outer = gtk_widget_get_parent (widget); outer != NULL; outer = gtk_widget_get_parent (outer))
    if (!gtk_widget_compute_bounds (widget, outer, &bounds) || bounds.origin.y < -1
        || bounds.origin.y + bounds.size.height > gtk_widget_get_height (outer) + 1)
      return FALSE;
  return !GTK_IS_LABEL (widget) || !pango_layout_is_ellipsized (gtk_label_get_layout (GTK_LABEL (widget)));
}

/* Returns what breaks the rule in a code view, or NULL. */
static const char *
check_code_view (GtkWidget *code)
{
  GdkSurface *surface = gtk_native_get_surface (gtk_widget_get_native (code));
  gboolean has_room = gdk_surface_get_width (surface) >= 800 && gdk_surface_get_height (surface) >= 600;
  gboolean is_selected = gtk_widget_get_mapped (ui_fixture_get_child (code, "pane"));
  GtkWidget *explanation = ui_fixture_get_child (code, is_selected ? "explanation" : "status");
  const char *title = gtk_label_get_text (ui_fixture_get_child (code, is_selected ? "caption" : "status_title"));
  GtkTextView *text = ui_fixture_get_child (code, "view");
  int room = gtk_widget_get_height (GTK_WIDGET (text)) - CODE_FADE, y, height;
  GdkRectangle visible;
  GtkTextIter iter;

  if (!gtk_widget_get_mapped (explanation) || !g_str_has_prefix (title, "Line "))
    return NULL;
  if (has_room && !is_in_full_view (explanation))
    return "the explanation is cut off";
  if (!gtk_widget_get_mapped (GTK_WIDGET (text)))
    return NULL;
  if (has_room && !is_in_full_view (GTK_WIDGET (text)))
    return "the code is cut off";
  gtk_text_buffer_get_iter_at_line (gtk_text_view_get_buffer (text), &iter,
                                    (int) g_ascii_strtoll (title + sizeof "Line", NULL, 10) - 1);
  gtk_text_view_get_line_yrange (text, &iter, &y, &height);
  gtk_text_view_get_visible_rect (text, &visible);
  return y < visible.y || y + MIN (height, room) > visible.y + room + 1 ? "the explained line is not in full view" : NULL;
}

static const char *
check_explained (GtkWidget *widget)
{
  const char *fault = NULL;

  if (!gtk_widget_get_mapped (widget))
    return NULL;
  if (ELECTOR_IS_CODE_VIEW (widget))
    return check_code_view (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && fault == NULL;
       child = gtk_widget_get_next_sibling (child))
    fault = check_explained (child);
  return fault;
}

/* Asserts that the line which an English window explains is whole and clear of the fade; and from 800 × 600 on, that
 * nothing cuts off the code or the explanation. It waits for scrolling that is due. The run must be paused, and the
 * caller must not have scrolled the code or the page away. */
void
ui_fixture_assert_explained (gpointer window)
{
  gboolean late = FALSE;
  guint timeout = g_timeout_add_seconds (PATIENCE_S, late_cb, &late);

  ui_fixture_wait_frame (window);
  ui_fixture_wait_frame (window); /* The first frame chooses the explanation, and the second lays it out. */
  while (check_explained (window) != NULL && !late)
    g_main_context_iteration (NULL, TRUE);
  g_assert_cmpstr (check_explained (window), ==, NULL);
  if (!late)
    g_source_remove (timeout);
}

gpointer
ui_fixture_find_in_row (gpointer parent, const char *title, GType type)
{
  GtkWidget *row = ui_fixture_find_label (parent, title);

  g_assert_nonnull (row);
  while (ui_fixture_find (row, type) == NULL)
    row = gtk_widget_get_parent (row);
  return ui_fixture_find (row, type);
}

void
ui_fixture_open_draft (ElectorWindow *window, const char *name, const char *source)
{
  g_assert_true (elector_editor_open_named (elector_window_get_editor (window), name, source, 0, NULL));
}
