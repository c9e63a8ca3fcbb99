/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window with an algorithm that says no more about itself than it must: tests/protocols/example.c. */

#include "ui/window/elector-window.h"
#include "ui/pages/simulate/elector-side-panel.h"
#include "ui-fixture.h"

#include <string.h>

#define SCENARIO \
  "[elector]\nversion=1\n[run]\nalgorithm=example\nnodes=5\nseed=1\n[faults]\n1=4s crash 2\n2=4s crash 3\n"

static void
open_text (ElectorWindow *window, const char *text)
{
  g_autoptr (GFileIOStream) stream = NULL;
  g_autoptr (GError) error = NULL;
  g_autoptr (GFile) file = g_file_new_tmp ("XXXXXX.elector", &stream, &error);

  g_assert_no_error (error);
  g_file_replace_contents (file, text, strlen (text), NULL, FALSE, G_FILE_CREATE_NONE, NULL, NULL, &error);
  g_assert_no_error (error);
  elector_window_open (window, &file, 1);
  g_file_delete (file, NULL, NULL);
}

static GtkWidget *
get_code_view (ElectorWindow *window)
{
  return ui_fixture_get_child (ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_SIDE_PANEL), "code");
}

static char *
get_code (ElectorWindow *window)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (ui_fixture_get_child (get_code_view (window), "view"));
  GtkTextIter start, end;

  gtk_text_buffer_get_bounds (buffer, &start, &end);
  return gtk_text_buffer_get_text (buffer, &start, &end, FALSE);
}

/* Instead of a listing its steps are shown, in both languages. */
static void
assert_lists_steps (ElectorWindow *window)
{
  g_autofree char *code = get_code (window);

  g_assert_nonnull (strstr (code, "says for the {a}. time that it leads"));
}

static void
test_simulate (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  open_text (window, SCENARIO);
  elector_simulation_seek_time (simulation, 8 * ELECTOR_SEC);
  g_assert_cmpuint (elector_simulation_get_state (simulation)->n_leaders, ==, 1);
  ui_fixture_wait_frame (GTK_WIDGET (window));
  assert_lists_steps (window);
  g_assert_true (gtk_widget_activate_action (GTK_WIDGET (get_code_view (window)), "code.show-c", NULL));
  ui_fixture_wait_frame (GTK_WIDGET (window));
  assert_lists_steps (window);

  /* What a node holds has the name that the algorithm gives it. */
  ui_fixture_act (window, "win.show-inspector");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "led before"));
  ui_fixture_close (GTK_WINDOW (window));
}

static void
test_pages (void)
{
  static const char *const pages[] = { "learn", "showdown", "lab", "simulate" };
  ElectorWindow *window = ui_fixture_open_window ();

  open_text (window, SCENARIO);
  for (guint i = 0; i < G_N_ELEMENTS (pages); i++)
    {
      g_assert_true (gtk_widget_activate_action (GTK_WIDGET (window), "win.show-page", "s", pages[i]));
      ui_fixture_wait_frame (GTK_WIDGET (window));
    }
  ui_fixture_act (window, "win.toggle-play");
  ui_fixture_wait_frame (GTK_WIDGET (window));
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/example/simulate", test_simulate);
  g_test_add_func ("/example/pages", test_pages);
  return g_test_run ();
}
