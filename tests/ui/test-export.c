/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window that asks what is to be exported. */

#include "export/export.h"
#include "export/lesson-export.h"
#include "ui/views/export/elector-export-dialog.h"
#include "ui/views/export/elector-lesson-export-dialog.h"
#include "ui/widgets/save.h"
#include "ui-fixture.h"

#include <glib/gstdio.h>
#include <string.h>

#define SYSTEM "title=Trial\n[run]\nnodes=3\n[network]\ndelay=50ms\n[faults]\n1=800ms crash 3\n"

typedef struct
{
  ElectorSimulation *simulation;
  GtkWidget *window;
  ElectorExportDialog *dialog;
} Fixture;

/* A run of three seconds, the cursor at one second; a timeline that shows what is before 700 ms. */
static Fixture *
fixture_new (void)
{
  Fixture *self = g_new0 (Fixture, 1);

  self->simulation = ui_fixture_simulate (SYSTEM, 3 * ELECTOR_SEC);
  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  self->window = ui_fixture_show (gtk_label_new (""), 300, 300);
  self->dialog = elector_export_dialog_present (GTK_WINDOW (self->window), self->simulation, ELECTOR_EXPORT_STAGE, 0, 700 * ELECTOR_MSEC);
  ui_fixture_wait_mapped (GTK_WIDGET (self->dialog));
  return self;
}

static void
fixture_free (Fixture *self)
{
  g_object_add_weak_pointer (G_OBJECT (self->dialog), (gpointer *) &self->dialog);
  ui_fixture_close (GTK_WINDOW (self->window));
  g_assert_null (self->dialog);
  g_assert_finalize_object (self->simulation);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Fixture, fixture_free)

static void
choose (Fixture *self, const char *row, guint selected)
{
  adw_combo_row_set_selected (ADW_COMBO_ROW (ui_fixture_get_child (self->dialog, row)), selected);
}

static gboolean
is_offered (Fixture *self, const char *row)
{
  return gtk_widget_get_visible (GTK_WIDGET (ui_fixture_get_child (self->dialog, row)));
}

/* What is in the file that the dialog writes, with a 0 behind it. */
static char *
save (Fixture *self)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = elector_export_dialog_make (self->dialog, &error);

  g_assert_no_error (error);
  return g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
}

static void
assert_saves (Fixture *self, guint subject, guint format, const char *start)
{
  g_autofree char *data = NULL;

  choose (self, "subject", subject);
  choose (self, "format", format);
  data = save (self);
  if (!g_str_has_prefix (data, start))
    g_error ("%u as %u begins with %.20s, not with %s", subject, format, data, start);
}

static void
test_formats (void)
{
  g_autoptr (Fixture) self = fixture_new ();

  for (guint subject = ELECTOR_EXPORT_STAGE; subject <= ELECTOR_EXPORT_STRIP; subject++)
    {
      assert_saves (self, subject, 0, "<?xml");
      assert_saves (self, subject, 1, "%PDF");
      assert_saves (self, subject, 2, "\x89PNG");
    }
  assert_saves (self, ELECTOR_EXPORT_PAGE, 0, "<!DOCTYPE html>");
  assert_saves (self, ELECTOR_EXPORT_SEQUENCE, 0, "---\ntitle: \"Trial\"\n---\nsequenceDiagram\n");
  assert_saves (self, ELECTOR_EXPORT_SEQUENCE, 1, "@startuml\ntitle Trial\n");
  assert_saves (self, ELECTOR_EXPORT_LOG, 0, "0:00.000  ");
  assert_saves (self, ELECTOR_EXPORT_LOG, 1, "time_us,");
}

/* Exports in the subject's first format to a file with an extension. start: of the file; NULL: the name is refused. */
static void
assert_names (Fixture *self, guint subject, const char *extension, const char *start)
{
  g_autofree char *folder = g_dir_make_tmp ("elector-XXXXXX", NULL), *data = NULL;
  g_autofree char *path = g_strconcat (folder, "/a.b.", extension, NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (GBytes) content = g_bytes_new_static ("as chosen", 9);
  g_autoptr (GError) error = NULL;
  ElectorExportFormat format = 0;

  while (!elector_export_has_format (subject, format))
    format++;
  elector_save_as_named (file, content, format, elector_export_dialog_make_as, GTK_WIDGET (self->dialog), &error);
  g_assert_cmpint (g_file_get_contents (path, &data, NULL, NULL), ==, start != NULL);
  g_assert_true (start != NULL ? g_str_has_prefix (data, start) : strstr (error->message, "a format other than") != NULL);
  g_remove (path);
  g_assert_cmpint (g_rmdir (folder), ==, 0);
}

/* A file has the format that its name says, or is not written. */
static void
test_names (void)
{
  static const char *const starts[] = { "<?xml", "%PDF", "\x89PNG", "<!DOCTYPE", "---", "@startuml", "0:00", "time_us",
                                        "GIF89a" };
  g_autoptr (Fixture) self = fixture_new ();

  for (guint subject = 0; subject < ELECTOR_N_RUN_EXPORTS; subject++)
    {
      gboolean is_text = subject >= ELECTOR_EXPORT_PAGE && subject <= ELECTOR_EXPORT_LOG;
      gboolean is_first = TRUE;

      choose (self, "subject", subject);
      for (guint named = 0; named < ELECTOR_N_EXPORT_FORMATS; named++)
        {
          gboolean has_format = elector_export_has_format (subject, named);
          gboolean is_kept = has_format ? is_first : named == ELECTOR_EXPORT_TEXT && is_text;

          assert_names (self, subject, elector_export_formats[named].extension,
                        is_kept ? "as chosen" : has_format ? starts[named] : NULL);
          is_first &= !has_format;
        }
      assert_names (self, subject, "JPG", NULL);
      assert_names (self, subject, "1", "as chosen");
    }
}

static void
test_offers (void)
{
  g_autoptr (Fixture) self = fixture_new ();

  g_assert_false (is_offered (self, "stretch")); /* the stage has none */
  g_assert_false (is_offered (self, "all_row"));
  for (guint subject = ELECTOR_EXPORT_TIMELINE; subject <= ELECTOR_EXPORT_PAGE; subject++)
    {
      choose (self, "subject", subject);
      g_assert_true (is_offered (self, "stretch"));
      g_assert_false (is_offered (self, "all_row"));
    }
  choose (self, "subject", ELECTOR_EXPORT_LOG);
  g_assert_true (is_offered (self, "all_row"));
}

/* All, up to the cursor, what the timeline shows (the default); and as it was when the window was opened. */
static void
test_times (void)
{
  g_autoptr (Fixture) self = fixture_new ();
  g_autofree char *all = NULL, *cursor = NULL, *seen = NULL, *later = NULL;

  choose (self, "subject", ELECTOR_EXPORT_LOG);
  g_assert_cmpuint (adw_combo_row_get_selected (ui_fixture_get_child (self->dialog, "stretch")), ==, 2);
  choose (self, "stretch", 0);
  all = save (self);
  choose (self, "stretch", 1);
  cursor = save (self);
  choose (self, "stretch", 2);
  seen = save (self);
  g_assert_nonnull (strstr (all, "Node 2 is the new LEADER"));
  g_assert_nonnull (strstr (cursor, "Node 3 crashes"));
  g_assert_null (strstr (cursor, "Node 2 is the new LEADER"));
  g_assert_null (strstr (seen, "Node 3 crashes"));
  g_assert_cmpuint (strlen (seen), >, 20);

  ui_fixture_do (self->simulation, "campaign 1"); /* replaces what came after the cursor */
  choose (self, "stretch", 0);
  later = save (self);
  g_assert_cmpstr (later, ==, all);
}

/* The table names what the person did, and ends where the export ends. */
static void
test_recipe (void)
{
  g_autoptr (Fixture) self = fixture_new ();
  g_autofree char *table = NULL;

  gtk_window_destroy (GTK_WINDOW (self->dialog));
  ui_fixture_do (self->simulation, "campaign 1");
  self->dialog = elector_export_dialog_present (GTK_WINDOW (self->window), self->simulation, ELECTOR_EXPORT_STAGE, 0, 0);
  ui_fixture_wait_mapped (GTK_WIDGET (self->dialog));
  choose (self, "subject", ELECTOR_EXPORT_LOG);
  choose (self, "format", 1);
  table = save (self);
  g_assert_true (g_regex_match_simple ("\n0,,run,.*,bully,3,1,.*,800ms crash 3,1s.* campaign 1,1s\n", table, 0, 0));
}

static void
test_heartbeats (void)
{
  g_autoptr (Fixture) self = fixture_new ();
  g_autofree char *quiet = NULL, *all = NULL;

  choose (self, "subject", ELECTOR_EXPORT_SEQUENCE);
  quiet = save (self);
  gtk_switch_set_active (GTK_SWITCH (ui_fixture_get_child (self->dialog, "all")), TRUE);
  all = save (self);
  g_assert_null (strstr (quiet, "HEARTBEAT"));
  g_assert_nonnull (strstr (all, "HEARTBEAT"));
}

/* A showdown: its stages and its timelines as pictures, its measures as a table; as it was. */
static void
test_showdown (void)
{
  g_autoptr (Fixture) self = fixture_new ();
  g_autoptr (ElectorShowdown) showdown = elector_showdown_new (elector_simulation_get_scenario (self->simulation));
  ElectorExportDialog *of_run = self->dialog;
  g_autofree char *measures = NULL, *again = NULL;

  elector_player_seek_time (ELECTOR_PLAYER (showdown), 2 * ELECTOR_SEC);
  self->dialog = elector_export_dialog_present_showdown (GTK_WINDOW (self->window), showdown);
  ui_fixture_wait_mapped (GTK_WIDGET (self->dialog));
  gtk_window_destroy (GTK_WINDOW (of_run));
  for (guint format = 0; format < 3; format++)
    {
      const char *const starts[] = { "<?xml", "%PDF", "\x89PNG" };

      assert_saves (self, 0, format, starts[format]);
      g_assert_false (is_offered (self, "stretch"));
      assert_saves (self, 1, format, starts[format]);
      g_assert_true (is_offered (self, "stretch"));
    }
  assert_saves (self, 2, 0, "version,algorithm,");
  g_assert_false (is_offered (self, "stretch"));
  measures = save (self);
  g_assert_nonnull (strstr (measures, ",2000000,Raft,"));
  elector_player_seek_time (ELECTOR_PLAYER (showdown), 3 * ELECTOR_SEC);
  again = save (self);
  g_assert_cmpstr (measures, ==, again);
}

static guint
count_matches (const char *text, const char *part)
{
  g_auto (GStrv) pieces = g_strsplit (text, part, -1);

  return g_strv_length (pieces) - 1;
}

/* A strip has a standard size. It and the web page show the checked key events, and say if there are more. */
static void
test_key_events (void)
{
  g_autoptr (Fixture) self = fixture_new ();
  g_autofree char *a4 = NULL, *slide = NULL, *all = NULL, *fewer = NULL, *note = NULL;
  GtkWidget *events = ui_fixture_get_child (self->dialog, "events");
  guint n;

  choose (self, "subject", ELECTOR_EXPORT_STRIP);
  choose (self, "stretch", 0);
  a4 = save (self);
  g_assert_nonnull (strstr (a4, "viewBox=\"0 0 842 595\""));
  choose (self, "sheet", ELECTOR_SHEET_SLIDE);
  slide = save (self);
  g_assert_nonnull (strstr (slide, "viewBox=\"0 0 960 540\""));

  choose (self, "subject", ELECTOR_EXPORT_PAGE);
  all = save (self);
  n = count_matches (all, "<section ");
  g_assert_cmpuint (n, >, 2);
  g_assert_null (strstr (all, " key events"));
  gtk_check_button_set_active (GTK_CHECK_BUTTON (ui_fixture_find (events, GTK_TYPE_CHECK_BUTTON)), FALSE);
  fewer = save (self);
  note = g_strdup_printf ("%u of %u key events", n - 1, n);
  g_assert_cmpuint (count_matches (fewer, "<section "), ==, n - 1);
  g_assert_nonnull (strstr (fewer, note));
  g_assert_cmpstr (adw_expander_row_get_subtitle (ui_fixture_get_child (self->dialog, "events_row")), ==, note);
}

static gboolean
is_null (gpointer pointer)
{
  return *(gpointer *) pointer == NULL;
}

/* The dialog shows its progress, and closes when it is done. The file's name decides the format. */
static void
test_lesson (void)
{
  static const char *const files[][2] = { { "a.html", "<!DOCTYPE" }, { "a.pdf", "%PDF" } };
  g_autoptr (ElectorLesson) lesson = elector_lesson_load ("the-smallest", NULL);
  g_autofree char *folder = g_dir_make_tmp ("elector-XXXXXX", NULL);
  GtkWindow *window = GTK_WINDOW (ui_fixture_show (gtk_label_new (""), 300, 300));

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      ElectorLessonExportDialog *dialog = elector_lesson_export_dialog_present (window, lesson);
      g_autoptr (GFile) file = g_file_new_build_filename (folder, files[i][0], NULL);
      g_autofree char *data = NULL;

      ui_fixture_wait_mapped (GTK_WIDGET (dialog));
      g_object_add_weak_pointer (G_OBJECT (dialog), (gpointer *) &dialog);
      elector_lesson_export_dialog_save (dialog, file);
      g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (dialog, "progress")));
      ui_fixture_wait_until (is_null, &dialog);
      g_assert_true (g_file_load_contents (file, NULL, &data, NULL, NULL, NULL));
      g_assert_true (g_str_has_prefix (data, files[i][1]));
      g_assert_true (g_file_delete (file, NULL, NULL));
    }
  g_assert_cmpint (g_rmdir (folder), ==, 0);
  ui_fixture_close (window);
}

static gboolean
shows_progress (gpointer row)
{
  return g_str_has_prefix (adw_action_row_get_subtitle (row), "Exporting");
}

/* The main loop runs while an animation is made. Another choice cancels it, and so does closing the window. */
static void
test_animation (void)
{
  g_autoptr (Fixture) self = fixture_new ();
  GtkWidget *row = ui_fixture_get_child (self->dialog, "format");
  GtkWidget *button = gtk_window_get_default_widget (GTK_WINDOW (self->dialog));

  choose (self, "subject", ELECTOR_EXPORT_ANIMATION);
  for (guint stretch = 0; stretch < 2; stretch++)
    {
      choose (self, "stretch", stretch);
      g_assert_false (shows_progress (row));
      g_assert_true (gtk_widget_get_sensitive (button));
      gtk_widget_activate_action (button, "export.choose-file", NULL);
      while (!shows_progress (row))
        g_main_context_iteration (NULL, TRUE);
      g_assert_false (gtk_widget_get_sensitive (button));
    }
}

static void
cancel_second_cb (const char *text, double fraction, gpointer cancellable)
{
  if (fraction > 0)
    g_cancellable_cancel (cancellable);
}

/* A course that is cancelled after its first lesson leaves no file. */
static void
test_cancel (void)
{
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  const ElectorLessonExport export = { ELECTOR_EXPORT_HTML, .cancellable = cancellable, cancel_second_cb, cancellable };
  g_autofree char *path = g_dir_make_tmp ("elector-XXXXXX", NULL);
  g_autoptr (GFile) folder = g_file_new_for_path (path);
  g_autoptr (GError) error = NULL;

  g_assert_false (elector_lesson_export_save_course (&export, folder, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  g_assert_cmpint (g_rmdir (path), ==, 0);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/export/formats", test_formats);
  g_test_add_func ("/export/names", test_names);
  g_test_add_func ("/export/offers", test_offers);
  g_test_add_func ("/export/times", test_times);
  g_test_add_func ("/export/recipe", test_recipe);
  g_test_add_func ("/export/heartbeats", test_heartbeats);
  g_test_add_func ("/export/showdown", test_showdown);
  g_test_add_func ("/export/key-events", test_key_events);
  g_test_add_func ("/export/lesson", test_lesson);
  g_test_add_func ("/export/animation", test_animation);
  g_test_add_func ("/export/cancel", test_cancel);
  return g_test_run ();
}
