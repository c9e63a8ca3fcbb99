/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The window destroys no file, run or program: not by a completed name, another program's change, a full disk, or two
 * programs of the same name. */

#include "run/elector-listing.h"
#include "run/run-file.h"
#include "session/draft-folder.h"
#include "ui/views/code/elector-algorithm-chooser.h"
#include "ui/views/export/elector-lesson-export-dialog.h"
#include "ui/views/export/elector-slides-dialog.h"
#include "ui/widgets/save.h"
#include "ui/window/window-files.h"

#include "../ui-fixture.h"
#include "session/editor-fixture.h"

#include <glib/gstdio.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>

#define RUN "[elector]\nversion=2\n[branch 1]\ncursor=2s\n1=1s crash 5\n"
#define THEIR_RUN "[elector]\nversion=2\n[branch 1]\ncursor=2s\n1=1s crash 3\n"

static ElectorWindow *window; /* weak */
static char *folder;          /* of the user's files */
static char *autosaves;

/* --- Helpers --- */

static void
open_window (void)
{
  g_set_weak_pointer (&window, ui_fixture_open_window ());
}

static void
set_up (gpointer unused, gconstpointer data)
{
  folder = g_dir_make_tmp ("elector-keeping-XXXXXX", NULL);
  autosaves = elector_document_get_standard_folder ();
  open_window ();
}

static void
tear_down (gpointer unused, gconstpointer data)
{
  g_autofree char *drafts = elector_draft_folder_get_default ();

  if (window != NULL)
    ui_fixture_close (GTK_WINDOW (window));
  editor_fixture_remove_folder (drafts);
  editor_fixture_remove_folder (autosaves);
  editor_fixture_remove_folder (folder);
  g_free (autosaves);
  g_free (folder);
}

static void
write_file (const char *parent, const char *name, const char *text)
{
  g_autofree char *path = g_build_filename (parent, name, NULL);
  g_autofree char *directory = g_path_get_dirname (path);

  g_assert_no_errno (g_mkdir_with_parents (directory, 0700));
  g_assert_true (g_file_set_contents (path, text, -1, NULL));
}

static gboolean
file_has (const char *parent, const char *name, const char *part)
{
  g_autofree char *text = editor_fixture_read (parent, name);

  return text != NULL && strstr (text, part) != NULL;
}

/* Whether an autosave, or with "recent" a run of Open Recent, contains part. */
static gboolean
copy_has (const char *subfolder, const char *part)
{
  g_autofree char *path = g_build_filename (autosaves, subfolder, NULL);
  g_autoptr (GDir) dir = g_dir_open (path, 0, NULL);
  const char *name = NULL;

  while (dir != NULL && (name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_suffix (name, ".elector") && file_has (path, name, part))
      return TRUE;
  return FALSE;
}

static gboolean
run_has (const char *part)
{
  g_autofree char *text = elector_document_format (elector_window_get_files (window)->document);

  return strstr (text, part) != NULL;
}

static void
settle (void)
{
  editor_fixture_settle (elector_window_get_editor (window));
}

static void
open_file (const char *name)
{
  g_autoptr (GFile) file = g_file_new_build_filename (folder, name, NULL);

  elector_window_open (window, &file, 1);
  settle ();
}

static void
act (const char *action)
{
  ui_fixture_act (window, action);
  settle ();
}

static void
intervene (const char *fault)
{
  ui_fixture_do (ui_fixture_get_simulation (window), fault);
}

static gboolean
is_closed (gpointer unused)
{
  return window == NULL;
}

static void
restart (void)
{
  gtk_window_close (GTK_WINDOW (window));
  ui_fixture_wait_until (is_closed, NULL);
  open_window ();
}

/* A limit on the size of files makes every write fail half way, as a full disk does, even for root. */
static void
set_disk_full (gboolean is_full)
{
  struct rlimit limit;

  signal (SIGXFSZ, SIG_IGN);
  g_assert_no_errno (getrlimit (RLIMIT_FSIZE, &limit));
  limit.rlim_cur = is_full ? 10 : limit.rlim_max;
  g_assert_no_errno (setrlimit (RLIMIT_FSIZE, &limit));
}

static void
act_on_full_disk (const char *action)
{
  set_disk_full (TRUE);
  gtk_widget_activate_action (GTK_WIDGET (window), action, NULL);
  set_disk_full (FALSE);
}

/* --- Names that Elector completes --- */

static gboolean
has_chosen (gpointer expected)
{
  g_autoptr (GFile) file = gtk_file_chooser_get_file (ui_fixture_find_window (GTK_TYPE_FILE_CHOOSER));

  return file != NULL && g_file_equal (file, expected);
}

static gboolean
has_no_chooser (gpointer unused)
{
  return ui_fixture_find_window (GTK_TYPE_FILE_CHOOSER) == NULL;
}

/* Types a name into the open file chooser, and accepts it. NULL selects the folder itself. */
static void
choose (const char *name)
{
  gpointer chooser = ui_fixture_find_window (GTK_TYPE_FILE_CHOOSER);
  g_autoptr (GFile) file = g_file_new_build_filename (folder, name, NULL);

  ui_fixture_wait_mapped (chooser);
  if (name != NULL)
    gtk_file_chooser_set_current_name (chooser, g_file_peek_path (file));
  else
    g_assert_true (gtk_file_chooser_set_file (chooser, file, NULL));
  ui_fixture_wait_until (has_chosen, file);
  gtk_dialog_response (chooser, GTK_RESPONSE_ACCEPT);
  ui_fixture_wait_until (has_no_chooser, NULL);
}

/* Chooses "talk" beside the file called complete. */
static void
save_beside (const char *complete, gboolean replaces)
{
  g_autofree char *heading = g_strdup_printf ("Replace “%s”?", complete);

  write_file (folder, complete, "precious");
  choose ("talk");
  g_assert_true (file_has (folder, complete, "precious"));
  ui_fixture_respond (heading, replaces ? "_Replace" : "_Cancel");
  g_assert_cmpint (file_has (folder, complete, "precious"), ==, !replaces);
  g_assert_false (file_has (folder, "talk", ""));
}

static void
test_completed_run (gpointer unused, gconstpointer data)
{
  act ("win.save-run-as");
  save_beside ("talk.elector", FALSE);
  g_assert_null (elector_document_get_file (elector_window_get_files (window)->document));
  act ("win.save-run-as");
  save_beside ("talk.elector", TRUE);
  act ("win.save-run-as");
  choose ("new");
  g_assert_null (ui_fixture_find_window (ADW_TYPE_MESSAGE_DIALOG));
  g_assert_true (file_has (folder, "new.elector", "[branch 1]"));
}

static void
test_completed_others (gpointer unused, gconstpointer data)
{
  elector_save_ours (GTK_WIDGET (window), RUN, "Save Counterexample", "counterexample", NULL);
  save_beside ("talk.elector", TRUE);
  act ("win.save-algorithm-as");
  save_beside ("talk.py", TRUE);
  act ("win.new");
  act ("win.make-slides");
  ui_fixture_act (ui_fixture_find_window (ELECTOR_TYPE_SLIDES_DIALOG), "slides.save");
  save_beside ("talk.lesson", TRUE);
}

static void
test_course (gpointer unused, gconstpointer data)
{
  gpointer dialog = elector_lesson_export_dialog_present (GTK_WINDOW (window), NULL);

  write_file (folder, "elector-course/index.html", "precious");
  ui_fixture_act (dialog, "export.choose-file");
  choose (NULL);
  ui_fixture_respond ("Replace Files in “elector-course”?", "_Cancel");
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (dialog, "progress")));
  g_assert_true (file_has (folder, "elector-course/index.html", "precious"));
  gtk_window_destroy (dialog);
}

/* --- Changes by other programs --- */

static gboolean
shows_their_run (gpointer unused)
{
  return run_has ("crash 3");
}

static void
open_and_change_run (void)
{
  write_file (folder, "talk.elector", RUN);
  open_file ("talk.elector");
  intervene ("crash 1");
}

/* The main loop does not run between the change and Save, so the file monitor cannot have reported the change. */
static void
test_save_over_change (gpointer unused, gconstpointer data)
{
  open_and_change_run ();
  write_file (folder, "talk-backup.elector", "precious");
  write_file (folder, "talk.elector", THEIR_RUN);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.save", NULL);
  g_assert_true (file_has (folder, "talk.elector", "crash 1"));
  g_assert_true (file_has (folder, "talk-backup-2.elector", THEIR_RUN));
  g_assert_true (file_has (folder, "talk-backup.elector", "precious"));

  /* Elector's own save is no such change. */
  intervene ("crash 2");
  act ("win.save");
  g_assert_false (file_has (folder, "talk-backup-3.elector", ""));
}

static void
test_reload (gpointer unused, gconstpointer data)
{
  open_and_change_run ();
  write_file (folder, "talk.elector", THEIR_RUN);
  ui_fixture_wait_until (shows_their_run, NULL);
  g_assert_true (copy_has ("recent", "crash 1"));
  g_assert_cmpstr (gtk_window_get_title (GTK_WINDOW (window)), ==, "talk.elector — Elector");

  /* Undo returns to the user's version, and saving that version keeps the other. */
  act ("win.undo-run");
  g_assert_true (run_has ("crash 1"));
  act ("win.save");
  g_assert_true (file_has (folder, "talk-backup.elector", THEIR_RUN));

  /* A run without unsaved changes takes no place in Open Recent. A comment does not survive a save, so it is kept. */
  write_file (folder, "talk.elector", "# my note\n" THEIR_RUN);
  ui_fixture_wait_until (shows_their_run, NULL);
  g_assert_false (copy_has ("recent", "crash 1"));
  act ("win.save");
  g_assert_true (file_has (folder, "talk-backup-2.elector", "# my note"));
}

static void
test_save_over_comment (gpointer unused, gconstpointer data)
{
  write_file (folder, "notes.elector", "; my note\n" THEIR_RUN);
  write_file (folder, "plain.elector", THEIR_RUN);
  open_file ("notes.elector");
  intervene ("crash 1");
  act ("win.save");
  g_assert_true (file_has (folder, "notes-backup.elector", "; my note"));

  write_file (folder, "inline.elector", THEIR_RUN "[network]\nloss=0% # 2 racks\n");
  open_file ("inline.elector");
  intervene ("crash 1");
  act ("win.save");
  g_assert_true (file_has (folder, "inline-backup.elector", "# 2 racks"));

  open_file ("plain.elector");
  intervene ("crash 1");
  act ("win.save");
  g_assert_true (file_has (folder, "plain.elector", "crash 1"));
  g_assert_false (file_has (folder, "plain-backup.elector", ""));
}

static gboolean
has_seen_comment (gpointer unused)
{
  return elector_simulation_get_context (ui_fixture_get_simulation (window))->document->has_comments;
}

static void
test_new_comment (gpointer unused, gconstpointer data)
{
  open_and_change_run ();
  write_file (folder, "talk.elector", RUN "# my note\n");
  ui_fixture_wait_until (has_seen_comment, NULL);
  act ("win.save");
  g_assert_true (file_has (folder, "talk.elector", "crash 1"));
  g_assert_true (file_has (folder, "talk-backup.elector", "# my note"));
}

/* The editor indents the line after the last one. */
static void
test_trailing_indentation (gpointer unused, gconstpointer data)
{
  static const char source[] = "class Node:\n    def start(self):\n        self.leader = 1\n        ";
  g_autoptr (ElectorBranches) branches = NULL;
  g_autofree char *text = NULL;
  ElectorScenario *scenario = NULL;

  ui_fixture_open_draft (window, "mine.py", source);
  settle ();
  text = elector_run_file_format (elector_simulation_get_branches (ui_fixture_get_simulation (window)));
  branches = elector_run_file_parse (text, -1, "saved", NULL);
  scenario = elector_run_get_scenario (elector_branch_get_run (elector_branches_get_current (branches)));
  g_assert_cmpstr (elector_scenario_get_config (scenario)->protocol->source, ==, source);
}

/* Some editors on Windows save UTF-16, in which every other byte is NUL. */
static void
test_reload_utf16 (gpointer unused, gconstpointer data)
{
  g_autofree char *path = g_build_filename (folder, "talk.elector", NULL);
  gsize length = 0;
  g_autofree char *theirs = g_convert (THEIR_RUN, -1, "UTF-16", "UTF-8", NULL, &length, NULL);

  open_and_change_run ();
  g_assert_true (g_file_set_contents (path, theirs, (gssize) length, NULL));
  ui_fixture_wait_until (shows_their_run, NULL);
  g_assert_true (copy_has ("recent", "crash 1"));
}

static gboolean
is_modified (gpointer document)
{
  return elector_document_get_modified (document);
}

static void
test_change_during_visit (gpointer unused, gconstpointer data)
{
  ElectorSimulation *simulation = ui_fixture_get_simulation (window);

  write_file (folder, "talk.elector", RUN);
  open_file ("talk.elector");
  elector_window_show_scenario (window, elector_simulation_get_scenario (simulation), 0, FALSE);
  write_file (folder, "talk.elector", THEIR_RUN);
  ui_fixture_wait_until (is_modified, elector_window_get_files (window)->document);
  g_assert_nonnull (elector_simulation_get_context (simulation)->visit);
  act ("win.back");
  ui_fixture_wait_until (shows_their_run, NULL);
}

static void
test_deleted_run (gpointer unused, gconstpointer data)
{
  g_autofree char *path = g_build_filename (folder, "talk.elector", NULL);

  write_file (folder, "talk.elector", RUN);
  open_file ("talk.elector");
  g_assert_no_errno (g_unlink (path));
  gtk_window_close (GTK_WINDOW (window));
  g_assert_true (copy_has (NULL, "crash 5"));
  ui_fixture_respond ("Save Changes?", "_Save");
  ui_fixture_wait_until (is_closed, NULL);
  g_assert_true (file_has (folder, "talk.elector", "crash 5"));
  g_assert_false (copy_has (NULL, "crash 5"));
}

/* --- A full disk --- */

static void
quit_on_full_disk (const char *label)
{
  act_on_full_disk ("window.close");
  ui_fixture_respond ("Discard Changes?", label);
}

static void
test_restore_on_full_disk (gpointer unused, gconstpointer data)
{
  write_file (autosaves, "1-1-1.elector", RUN);
  restart ();
  act_on_full_disk ("win.restore-lost");
  g_assert_true (run_has ("crash 5"));
  g_assert_true (copy_has (NULL, RUN));
  g_assert_null (elector_window_get_files (window)->lost);
  quit_on_full_disk ("_Cancel");
  g_assert_true (copy_has (NULL, RUN));

  /* Once there is room again, the window closes without a question. */
  restart ();
  g_assert_true (copy_has (NULL, "crash 5"));
}

static void
test_restore_slides_on_full_disk (gpointer unused, gconstpointer data)
{
  g_autoptr (GError) error = NULL;
  ElectorSlides *slides =
      elector_slides_new (elector_simulation_get_run (ui_fixture_get_simulation (window)), ELECTOR_SEC, &error);
  g_autofree char *draft = elector_slides_format_draft (slides);

  elector_slides_free (slides);
  write_file (autosaves, "1-1-1.elector", draft);
  restart ();
  act_on_full_disk ("win.restore-lost");
  g_assert_true (copy_has (NULL, draft));
  gtk_window_close (ui_fixture_find_window (ELECTOR_TYPE_SLIDES_DIALOG));
  ui_fixture_respond ("Save the Slides?", "_Discard");
  g_assert_false (copy_has (NULL, ""));
}

/* The autosave is the only copy of a run that could not be added to Open Recent. */
static void
test_open_on_full_disk (gpointer unused, gconstpointer data)
{
  ElectorDocument *document = elector_window_get_files (window)->document;

  intervene ("crash 1");
  elector_document_flush (document);
  intervene ("crash 2");
  act_on_full_disk ("win.new");
  quit_on_full_disk ("_Cancel");
  g_assert_true (copy_has (NULL, "crash 1"));
  restart ();
  act ("win.restore-lost");
  g_assert_true (run_has ("crash 1") && run_has ("crash 2"));

  /* A run that was autosaved before the disk filled up needs no question. */
  act_on_full_disk ("win.new");
  act_on_full_disk ("window.close");
  ui_fixture_wait_until (is_closed, NULL);
  g_assert_true (copy_has (NULL, "crash 2"));
}

/* --- Programs of the same name --- */

static void
type (const char *comment)
{
  g_autofree char *before = elector_editor_dup_text (elector_window_get_editor (window));
  g_autofree char *text = g_strconcat (before, comment, "\n", NULL);

  elector_editor_set_text (elector_window_get_editor (window), text);
  settle ();
}

static void
write_program (const char *name, const char *comment)
{
  g_autofree char *text = g_strconcat (elector_listing_get_template (), comment, "\n", NULL);

  write_file (folder, name, text);
}

static void
assert_draft (const char *name)
{
  ElectorDraft *draft = elector_editor_get_draft (elector_window_get_editor (window));
  g_autoptr (GFile) file = g_file_new_build_filename (folder, name, NULL);

  g_assert_nonnull (draft);
  g_assert_true (g_file_equal (elector_draft_get_file (draft), file));
}

static void
remember_first_lab (void)
{
  write_program ("lab1/main.py", "# lab one");
  open_file ("lab1/main.py");
  act ("win.save-algorithm");
}

static void
test_same_name (gpointer unused, gconstpointer data)
{
  GtkWidget *chooser = NULL;

  remember_first_lab ();
  write_program ("lab2/main.py", "# lab two");
  open_file ("lab2/main.py");
  intervene ("crash 1");
  restart ();
  act ("win.restore-lost");
  g_assert_true (run_has ("# lab two") && !run_has ("# lab one"));
  assert_draft ("lab2/main.py");

  chooser = ui_fixture_find (GTK_WIDGET (window), ELECTOR_TYPE_ALGORITHM_CHOOSER);
  gtk_menu_button_popup (ui_fixture_get_child (chooser, "button"));
  g_assert_nonnull (ui_fixture_find_label (chooser, "lab1"));
  g_assert_nonnull (ui_fixture_find_label (chooser, "lab2"));
  gtk_menu_button_popdown (ui_fixture_get_child (chooser, "button"));
}

/* The autosave of an older release has only the name and the text of its program. */
static void
test_older_autosave (gpointer unused, gconstpointer data)
{
  g_autofree char *text = NULL;

  remember_first_lab ();
  write_program ("lab2/main.py", "# lab two");
  open_file ("lab2/main.py");
  text = elector_document_format (elector_window_get_files (window)->document);
  write_file (autosaves, "1-1-1.elector", text);
  restart ();
  act ("win.restore-lost");
  g_assert_true (run_has ("# lab two") && !run_has ("# lab one"));
  g_assert_null (elector_editor_get_draft (elector_window_get_editor (window)));
}

/* A new draft gets the name of a removed one. */
static void
test_reused_name (gpointer unused, gconstpointer data)
{
  g_autoptr (GArray) runs = NULL;

  act ("win.new-algorithm");
  type ("# first");
  intervene ("crash 1");
  gtk_widget_activate_action (GTK_WIDGET (window), "win.remove-draft", "s", "my-algorithm.py");
  act ("win.new-algorithm");
  type ("# second");
  runs = elector_document_list_recent (elector_window_get_files (window)->document);
  gtk_widget_activate_action (GTK_WIDGET (window), "win.open-unsaved", "^ay",
                              g_array_index (runs, ElectorRecentRun, 0).path);
  settle ();
  g_assert_true (run_has ("# first") && !run_has ("# second"));
}

/* Both programs began as the same starter code, and the saved run still has that code. */
static void
test_open_with_same_starter (gpointer unused, gconstpointer data)
{
  g_autofree char *text = NULL;
  g_autofree char *starter = g_strconcat (elector_listing_get_template (), "# starter\n", NULL);
  g_autofree char *changed = g_strconcat (starter, "# lab one\n", NULL);

  write_file (folder, "lab1/main.py", starter);
  open_file ("lab1/main.py");
  text = elector_document_format (elector_window_get_files (window)->document);
  write_file (folder, "lab2/run.elector", text);
  elector_editor_set_text (elector_window_get_editor (window), changed);
  ui_fixture_act (window, "win.new");
  open_file ("lab2/run.elector");
  g_assert_false (run_has ("# lab one"));
}

static void
test_save_program_on_full_disk (gpointer unused, gconstpointer data)
{
  remember_first_lab ();
  type ("# more");
  act_on_full_disk ("win.save-algorithm");
  g_assert_true (file_has (folder, "lab1/main.py", "# lab one"));
}

static void
add (const char *name, void (*test) (gpointer, gconstpointer))
{
  g_autofree char *path = g_strconcat ("/keeping-files/", name, NULL);

  g_test_add_vtable (path, 0, NULL, set_up, test, tear_down);
}

int
main (int argc, char **argv)
{
  ui_fixture_init (&argc, &argv);
  /* GTK writes its list of recent files on a timer, and warns if the disk happens to be full then. */
  g_object_set (gtk_settings_get_default (), "gtk-recent-files-enabled", FALSE, NULL);
  add ("completed-run", test_completed_run);
  add ("completed-others", test_completed_others);
  add ("course", test_course);
  add ("save-over-change", test_save_over_change);
  add ("save-over-comment", test_save_over_comment);
  add ("new-comment", test_new_comment);
  add ("trailing-indentation", test_trailing_indentation);
  add ("reload", test_reload);
  add ("reload-utf16", test_reload_utf16);
  add ("change-during-visit", test_change_during_visit);
  add ("deleted-run", test_deleted_run);
  add ("restore-on-full-disk", test_restore_on_full_disk);
  add ("restore-slides-on-full-disk", test_restore_slides_on_full_disk);
  add ("open-on-full-disk", test_open_on_full_disk);
  add ("save-program-on-full-disk", test_save_program_on_full_disk);
  add ("same-name", test_same_name);
  add ("older-autosave", test_older_autosave);
  add ("reused-name", test_reused_name);
  add ("open-with-same-starter", test_open_with_same_starter);
  return g_test_run ();
}
