/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Make Slides and Edit Slides lose no typed text without asking. */

#include "session/elector-document.h"
#include "ui-fixture.h"
#include "ui/views/export/elector-slides-dialog.h"
#include "ui/widgets/elector-event-list.h"

#include <signal.h>
#include <string.h>
#include <sys/resource.h>

#define TYPED "<b>One</b> & {two};\n# three "

static gpointer
open_dialog (ElectorWindow *window, const char *action)
{
  ui_fixture_act (window, action);
  ui_fixture_wait_mapped (ui_fixture_find_window (ELECTOR_TYPE_SLIDES_DIALOG));
  return ui_fixture_find_window (ELECTOR_TYPE_SLIDES_DIALOG);
}

static void
assert_text (gpointer dialog, const char *expected)
{
  g_autofree char *text = NULL;

  g_object_get (ui_fixture_get_child (dialog, "text"), "text", &text, NULL);
  g_assert_cmpstr (text, ==, expected);
}

static gboolean
has (GFile *file, const char *part)
{
  g_autofree char *text = NULL;

  return g_file_load_contents (file, NULL, &text, NULL, NULL, NULL) && strstr (text, part) != NULL;
}

/* A limit on the size of files makes the write fail half way, as a full disk does. */
static void
save_without_room (gpointer dialog)
{
  struct rlimit limit;

  signal (SIGXFSZ, SIG_IGN);
  g_assert_no_errno (getrlimit (RLIMIT_FSIZE, &limit));
  g_assert_no_errno (setrlimit (RLIMIT_FSIZE, &(struct rlimit) { 100, limit.rlim_max }));
  gtk_widget_activate_action (dialog, "slides.save", NULL);
  g_assert_no_errno (setrlimit (RLIMIT_FSIZE, &limit));
}

/* Whether the typed question would survive if the program were killed now. */
static void
assert_draft (gboolean expected)
{
  g_autofree char *folder = elector_document_get_standard_folder ();
  g_autoptr (GDir) dir = g_dir_open (folder, 0, NULL);
  gboolean found = FALSE;

  for (const char *name = NULL; (name = g_dir_read_name (dir)) != NULL;)
    {
      g_autoptr (GFile) file = g_file_new_build_filename (folder, name, NULL);

      found |= has (file, "=Well?\n");
    }
  g_assert_cmpint (found, ==, expected);
}

static void
make_slides (ElectorWindow *window, GFile *file)
{
  gpointer dialog = open_dialog (window, "win.make-slides");
  ElectorEventList *events = ui_fixture_get_child (dialog, "events");

  elector_event_list_set_checked (events, 0, TRUE);
  g_assert_cmpuint (elector_event_list_get_selected (events), ==, 0);
  gtk_text_buffer_set_text (ui_fixture_get_child (dialog, "text"), TYPED, -1);
  for (guint i = 1; i <= 3; i++)
    elector_event_list_set_checked (events, i, i == 3);
  elector_event_list_select (events, 3); /* the crash */
  g_assert_false (gtk_widget_get_sensitive (ui_fixture_get_child (dialog, "question")));
  for (guint i = 4; !gtk_widget_get_visible (ui_fixture_get_child (dialog, "ask_box")); i++)
    {
      g_assert_cmpuint (i, <, 12);
      elector_event_list_select (events, i);
      elector_event_list_set_checked (events, i, FALSE);
      if (gtk_widget_get_sensitive (ui_fixture_get_child (dialog, "question")))
        gtk_drop_down_set_selected (ui_fixture_get_child (dialog, "question"), 1);
    }
  assert_text (dialog, "");
  gtk_text_buffer_set_text (ui_fixture_get_child (dialog, "ask"), "Well?", -1);
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (events), "Slide 3 · Question"));
  gtk_window_close (dialog);
  ui_fixture_respond ("Save the Slides?", "_Keep Editing");
  gtk_window_close (GTK_WINDOW (window));
  ui_fixture_respond ("Save the Slides?", "_Keep Editing");
  assert_draft (TRUE);
  elector_event_list_set_checked (events, 0, FALSE);
  ui_fixture_act (dialog, "slides.save");
  ui_fixture_respond ("Leave Out Your Text?", "_Keep Editing");
  assert_text (dialog, TYPED);
  elector_event_list_set_checked (events, 0, TRUE);
  elector_slides_dialog_save (dialog, file);
  assert_draft (FALSE);
  g_assert_true (has (file, "ask=Well?\n"));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), TYPED));
  g_assert_nonnull (ui_fixture_find_label (GTK_WIDGET (window), "Slides saved"));
  gtk_widget_activate_action (GTK_WIDGET (window), "win.make-slides", NULL); /* Edit Slides has taken its place. */
  g_assert_null (ui_fixture_find_window (ELECTOR_TYPE_SLIDES_DIALOG));
}

static void
test_keeps_text (void)
{
  ElectorWindow *window = ui_fixture_open_window ();
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);
  g_autoptr (GFile) file = g_file_new_build_filename (g_get_user_data_dir (), "talk.lesson", NULL);
  gpointer dialog = NULL;

  g_assert_no_errno (g_mkdir_with_parents (g_get_user_data_dir (), 0700));
  elector_window_show_page (window, "simulate");
  elector_simulation_seek_time (simulation, ELECTOR_SEC);
  ui_fixture_do (simulation, "crash 5");
  elector_simulation_seek_time (simulation, 3 * ELECTOR_SEC);
  make_slides (window, file);

  dialog = open_dialog (window, "win.edit-slides");
  assert_text (dialog, TYPED);
  gtk_editable_set_text (ui_fixture_get_child (dialog, "title"), "Corrected");
  save_without_room (dialog);
  ui_fixture_respond ("Slides Not Saved", "_Keep Editing");
  g_assert_true (has (file, "{two}") && !has (file, "Corrected"));
  g_assert_true (g_file_set_contents (g_file_peek_path (file), "theirs", -1, NULL));
  ui_fixture_act (dialog, "slides.save");
  g_assert_true (has (file, "theirs"));
  ui_fixture_respond ("Replace the Changed File?", "_Replace");
  g_assert_true (has (file, "{two}") && has (file, "title=Corrected\n"));

  dialog = open_dialog (window, "win.edit-slides");
  gtk_editable_set_text (ui_fixture_get_child (dialog, "title"), "Unwanted");
  gtk_window_close (dialog);
  ui_fixture_respond ("Save the Slides?", "_Discard");
  gtk_window_close (open_dialog (window, "win.edit-slides"));
  g_assert_null (ui_fixture_find_window (ELECTOR_TYPE_SLIDES_DIALOG));
  g_assert_false (has (file, "Unwanted"));
  ui_fixture_close (GTK_WINDOW (window));
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/slides-dialog/keeps-text", test_keeps_text);
  return g_test_run ();
}
