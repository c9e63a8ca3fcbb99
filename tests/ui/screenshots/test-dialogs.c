/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Every dialog, menu and popover fits the screen or scrolls. Those that a button opens are found by walking the
 * widgets. If ELECTOR_TEST_PICTURES names a folder, it gets a picture of each. */

#include "scenes.h"

#include "script/consent.h"
#include "size.h"
#include "ui/views/export/elector-lesson-export-dialog.h"
#include "ui/views/code/elector-code-text.h"
#include "ui/pages/logs/elector-report-view.h"
#include "ui/views/stage/elector-stage.h"
#include "ui/views/stage/stage-menu.h"
#include "ui/window/window-close.h"
#include "ui/window/window-consent.h"
#include "ui/window/window-editor.h"
#include "ui/window/window-info.h"

#include <glib/gi18n.h>
#include <locale.h>

#define LARGE_PERCENT 150

static GdkRectangle screen;
static guint n_checked;

static void
save_picture (GtkWidget *native, const char *name)
{
  g_autofree char *path = g_strdup_printf ("%s/%03u-%s.png", g_getenv ("ELECTOR_TEST_PICTURES"), n_checked, name);
  g_autoptr (GskRenderNode) node = NULL;
  g_autoptr (GdkTexture) texture = NULL;

  while (node == NULL)
    {
      ui_fixture_wait_frame (native);
      node = scenes_snapshot (native);
    }
  texture = gsk_renderer_render_texture (gtk_native_get_renderer (GTK_NATIVE (native)), node, NULL);
  g_assert_true (gdk_texture_save_to_png (texture, path));
}

/* GTK closes or clips a popover if it has no room for its minimum size. */
static void
check_size (GtkWidget *native, const char *name)
{
  GdkSurface *surface = NULL;
  int minimum = 0;

  n_checked++;
  if (gtk_widget_get_visible (native))
    ui_fixture_wait_frame (native);
  if (!gtk_widget_get_visible (native))
    {
      g_test_message ("%u, %s: has no room to open", n_checked, name);
      g_test_fail ();
      return;
    }
  surface = gtk_native_get_surface (GTK_NATIVE (native));
  gtk_widget_measure (native, GTK_ORIENTATION_VERTICAL, gdk_surface_get_width (surface), &minimum, NULL, NULL, NULL);
  if (gdk_surface_get_width (surface) > screen.width || MAX (minimum, gdk_surface_get_height (surface)) > screen.height
      || (GTK_IS_POPOVER (native) && minimum > gdk_surface_get_height (surface)))
    {
      g_test_message ("%u, %s: has %d × %d pixels, and needs a height of %d", n_checked, name,
                      gdk_surface_get_width (surface), gdk_surface_get_height (surface), minimum);
      g_test_fail ();
    }
  if (g_getenv ("ELECTOR_TEST_PICTURES") != NULL)
    save_picture (native, name);
}

static void walk (GtkWidget *widget, const char *owner);

/* Checks an open popover and all that it leads to, and closes it. */
static void
check_popover (gpointer popover, const char *name)
{
  g_autoptr (GtkWidget) kept = g_object_ref (popover);

  if (ui_fixture_find (kept, GTK_TYPE_EXPANDER) != NULL)
    gtk_expander_set_expanded (GTK_EXPANDER (ui_fixture_find (kept, GTK_TYPE_EXPANDER)), TRUE);
  gtk_popover_set_cascade_popdown (popover, FALSE);
  check_size (kept, name);
  walk (kept, name);
  if (GTK_IS_POPOVER_MENU (kept))
    {
      GtkWidget *stack = ui_fixture_find (kept, GTK_TYPE_STACK);
      GtkWidget *page = gtk_widget_get_first_child (stack);

      while ((page = gtk_widget_get_next_sibling (page)) != NULL)
        {
          gtk_stack_set_visible_child (GTK_STACK (stack), page);
          check_size (kept, name);
        }
    }
  gtk_popover_popdown (popover);
}

/* Opens the popover of each visible button below widget, once. */
static void
walk (GtkWidget *widget, const char *owner)
{
  if (!gtk_widget_get_mapped (widget) || !gtk_widget_is_sensitive (widget)
      || g_object_get_data (G_OBJECT (widget), "checked") != NULL)
    return;
  if (g_str_has_prefix (G_OBJECT_TYPE_NAME (widget), "Elector")
      && !g_str_has_suffix (G_OBJECT_TYPE_NAME (widget), "Wrap")
      && !g_str_has_suffix (G_OBJECT_TYPE_NAME (widget), "Fold"))
    owner = G_OBJECT_TYPE_NAME (widget);
  if (GTK_IS_MENU_BUTTON (widget) || GTK_IS_DROP_DOWN (widget) || ADW_IS_COMBO_ROW (widget))
    {
      g_object_set_data (G_OBJECT (widget), "checked", widget);
      if (GTK_IS_MENU_BUTTON (widget))
        gtk_menu_button_popup (GTK_MENU_BUTTON (widget));
      else
        gtk_popover_popup (GTK_POPOVER (ui_fixture_find (widget, GTK_TYPE_POPOVER)));
      check_popover (ui_fixture_find (widget, GTK_TYPE_POPOVER), owner);
      return;
    }
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    walk (child, owner);
}

/* Checks the open dialog and closes it, or else checks the page. */
static void
check_front (ElectorWindow *window, const char *name)
{
  GtkWidget *front = scenes_get_front_window (window);

  elector_simulation_set_playing (ui_fixture_get_simulation (window), FALSE);
  ui_fixture_wait_mapped (front);
  if (front != GTK_WIDGET (window))
    check_size (front, name);
  walk (front, name);
  if (front != GTK_WIDGET (window))
    gtk_window_destroy (GTK_WINDOW (front));
}

static void
check_scenes (ElectorWindow *window, const char *list)
{
  g_auto (GStrv) names = g_strsplit (list, " ", -1);

  for (guint i = 0; names[i] != NULL; i++)
    {
      const Scene *scene = scenes;

      while (!g_str_equal (scene->name, names[i]))
        scene++;
      scene->show (window);
      check_front (window, names[i]);
    }
}

static void
check_stage_menus (ElectorWindow *window)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  GtkWidget *stage = ui_fixture_find (elector_window_get_page (window), ELECTOR_TYPE_STAGE);
  GtkWidget *node = NULL;
  guint slot = 0;

  gtk_widget_activate_action (stage, "win.show-scenario", "s", "two-sites");
  elector_simulation_set_playing (simulation, FALSE);
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  ui_fixture_do (simulation, "crash 4");
  elector_simulation_seek_time (simulation, ELECTOR_SEC / 2);
  ui_fixture_do (simulation, "crash 3"); /* a second branch */
  while (elector_state_count_flights (elector_simulation_get_state (simulation)) == 0)
    elector_player_step_forward (ELECTOR_PLAYER (simulation));
  while (elector_simulation_get_state (simulation)->flights[slot].from == ELECTOR_NO_NODE)
    slot++;
  check_front (window, "branches");
  node = ui_fixture_find (stage, ELECTOR_TYPE_NODE_DISC);
  ui_fixture_act (node, "node.menu");
  check_popover (gtk_widget_get_last_child (node), "node");
  check_popover (elector_stage_menu_popup_for_link (stage, simulation, &(ElectorLink) { 1, 2 }, 99, 99), "link");
  check_popover (elector_stage_menu_popup_for_message (stage, simulation, slot, 99, 99), "message");
  elector_stage_menu_popup_for_site (stage, simulation, 1, 99, 99);
  check_popover (gtk_widget_get_last_child (stage), "site");
  elector_stage_menu_popup_for_stage (stage, simulation, 99, 99);
  check_popover (gtk_widget_get_last_child (stage), "stage");
}

static void
check_questions (ElectorWindow *window)
{
  g_autoptr (GError) error = NULL;

  ui_fixture_act (window, "win.run-program");
  check_front (window, "program");
  g_assert_false (elector_consent_check ("mine.py", "class Node:\n    pass\n", &error));
  elector_window_complain_or_ask_for_file (window, error, NULL);
  check_front (window, "consent");
}

/* Each subject has rows of its own. */
static void
check_export (ElectorWindow *window)
{
  GtkWidget *dialog = NULL;
  AdwComboRow *subject = NULL;

  ui_fixture_act (window, "win.export");
  dialog = scenes_get_front_window (window);
  subject = ui_fixture_get_child (dialog, "subject");
  adw_expander_row_set_expanded (ui_fixture_get_child (dialog, "events_row"), TRUE);
  ui_fixture_wait_mapped (dialog);
  for (guint i = 0; i < g_list_model_get_n_items (adw_combo_row_get_model (subject)); i++)
    {
      adw_combo_row_set_selected (subject, i);
      check_size (dialog, "export");
      walk (dialog, "export");
    }
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
check_lesson_export (ElectorWindow *window)
{
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("rings", NULL);

  elector_lesson_export_dialog_present (GTK_WINDOW (window), lesson);
  check_front (window, "lesson-export");
}

static void
check_slides (ElectorWindow *window)
{
  GtkWidget *dialog = NULL;

  ui_fixture_act (window, "win.make-slides");
  dialog = scenes_get_front_window (window);
  gtk_drop_down_set_selected (ui_fixture_get_child (dialog, "question"), 1);
  check_front (window, "slides");
}

static void
check_unsaved (ElectorWindow *window)
{
  ElectorEditor *editor = elector_window_get_editor (window);
  GtkWidget *code =
      ui_fixture_find (ui_fixture_get_child (elector_window_get_page (window), "panel"), ELECTOR_TYPE_CODE_TEXT);
  g_autoptr (GFile) file = g_file_new_build_filename (g_get_user_data_dir (), "mine.py", NULL);

  g_assert_true (elector_editor_save_draft (editor, elector_editor_get_draft (editor), file, NULL));
  gtk_widget_grab_focus (code);
  gtk_text_buffer_insert_interactive_at_cursor (gtk_text_view_get_buffer (GTK_TEXT_VIEW (code)), "#", -1, TRUE);
  g_assert_false (elector_window_keep_work (window));
  check_front (window, "unsaved");
  g_assert_true (elector_editor_save_draft (editor, elector_editor_get_draft (editor), file, NULL));
}

static void
check_diagnosis (ElectorWindow *window)
{
  g_autoptr (GFile) logs = g_file_new_for_path ("tests/logs/diagnosis/recordings/etcd");

  elector_window_open (window, &logs, 1);
  while (ui_fixture_find (elector_window_get_page (window), ELECTOR_TYPE_REPORT_VIEW) == NULL)
    g_main_context_iteration (NULL, TRUE);
  ui_fixture_wait_mapped (ui_fixture_find (elector_window_get_page (window), ELECTOR_TYPE_REPORT_VIEW));
  check_front (window, "diagnosis");
}

/* Export would otherwise wait for results. */
static void
check_experiment (ElectorWindow *window)
{
  GtkListBox *list = ui_fixture_get_child (elector_window_get_page (window), "experiments");

  gtk_list_box_select_row (list, gtk_list_box_get_row_at_index (list, 0));
  gtk_widget_set_sensitive (
      ui_fixture_find (ui_fixture_get_child (elector_window_get_page (window), "experiment"), GTK_TYPE_MENU_BUTTON),
      TRUE);
  check_front (window, "experiment");
}

static void
test_fit (gconstpointer percent)
{
  ElectorWindow *window = NULL;

  n_checked = 0;
  scenes_set_text_scale (GPOINTER_TO_INT (percent) / 100.0);
  window = scenes_open_window (screen.width, screen.height);
  check_scenes (window, "editor");
  check_export (window);
  check_lesson_export (window);
  check_unsaved (window);
  check_scenes (window, "inspector links legend help");
  check_stage_menus (window);
  check_slides (window);
  check_questions (window);
  ui_fixture_act (window, "win.show-help-overlay");
  check_front (window, "shortcuts");
  elector_about_present (GTK_WINDOW (window), "1.0.0");
  check_front (window, "about");
  check_scenes (window, "showdown learn exercise");
  check_diagnosis (window);
  check_scenes (window, "lab");
  check_experiment (window);
  check_scenes (window, "settings setup-preset");
  g_test_message ("%u dialogs, menus and popovers", n_checked);
  g_assert_cmpuint (n_checked, >=, 55);
  scenes_close_windows (window);
}

int
main (int argc, char **argv)
{
  g_autoptr (GdkMonitor) monitor = NULL;
  gboolean is_german = g_strcmp0 (g_getenv ("LANGUAGE"), "de") == 0;

  g_setenv ("ELECTOR_TEST_CONSENT", "1", TRUE);
  ui_fixture_init (&argc, &argv);
  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, g_getenv ("ELECTOR_TEST_LOCALEDIR"));
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  g_assert_true (is_german != g_str_equal (_ ("Lessons"), "Lessons"));
  monitor = g_list_model_get_item (gdk_display_get_monitors (gdk_display_get_default ()), 0);
  gdk_monitor_get_geometry (monitor, &screen);
  /* Only a release takes both text sizes. German in large text needs the most room. */
  if (!is_german || elector_test_get_stride () == 1)
    g_test_add_data_func ("/dialogs/normal-text", GINT_TO_POINTER (100), test_fit);
  if (is_german || elector_test_get_stride () == 1)
    g_test_add_data_func ("/dialogs/large-text", GINT_TO_POINTER (LARGE_PERCENT), test_fit);
  return g_test_run ();
}
