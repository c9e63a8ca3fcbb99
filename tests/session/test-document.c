/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Whether a run has to be saved, and the file in which it survives until it is. */

#include "run-fixture.h"

#include "session/elector-document.h"
#include "run/run-file.h"

#include <glib/gstdio.h>
#include <string.h>

typedef struct
{
  char *folder;
  ElectorSimulation *simulation;
  ElectorDocument *document;
} Fixture;

static void
set_up (Fixture *self, gconstpointer data)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("");

  self->folder = g_dir_make_tmp ("elector-document-XXXXXX", NULL);
  self->simulation = elector_simulation_new (scenario);
  self->document = elector_document_new (self->simulation, self->folder);
}

/* Nothing may be left in the folder by then. */
static void
tear_down (Fixture *self, gconstpointer data)
{
  g_clear_object (&self->document);
  g_clear_object (&self->simulation);
  g_assert_cmpint (g_rmdir (self->folder), ==, 0);
  g_free (self->folder);
}

static void
intervene (Fixture *self, ElectorFaultKind kind, ElectorNodeId node)
{
  ElectorFault fault = { .kind = kind, .node = node };

  g_assert_true (elector_simulation_intervene (self->simulation, &fault));
}

/* The text that survives, or NULL. Owned. */
static char *
read_autosave (Fixture *self)
{
  g_autoptr (GDir) dir = g_dir_open (self->folder, 0, NULL);
  const char *name;
  char *text = NULL;

  while ((name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_suffix (name, ".elector"))
      {
        g_autofree char *path = g_build_filename (self->folder, name, NULL);

        g_assert_true (g_file_get_contents (path, &text, NULL, NULL));
      }
  return text;
}

static void
wait_for_autosave (Fixture *self, const char *part)
{
  g_autofree char *text = read_autosave (self);

  while (text == NULL || strstr (text, part) == NULL)
    {
      g_main_context_iteration (NULL, TRUE);
      g_free (text);
      text = read_autosave (self);
    }
}

/* Asserts the titles of the unsaved runs of Open Recent, newest first, and deletes these runs. */
static void
take_recent (Fixture *self, const char *expected)
{
  g_autoptr (GArray) runs = elector_recent_runs_list (self->folder, NULL);
  g_autoptr (GString) titles = g_string_new (NULL);
  g_autofree char *folder = g_build_filename (self->folder, "recent", NULL);

  for (guint i = 0; i < runs->len; i++)
    {
      g_string_append_printf (titles, "%s;", g_array_index (runs, ElectorRecentRun, i).title);
      g_unlink (g_array_index (runs, ElectorRecentRun, i).path);
    }
  g_assert_cmpstr (titles->str, ==, expected);
  g_rmdir (folder);
}

/* Looking at a run changes nothing; doing something does, until it is saved. */
static void
test_modified (Fixture *self, gconstpointer data)
{
  g_autofree char *path = g_build_filename (self->folder, "run", NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (ElectorScenario) other = run_fixture_make ("[run]\nnodes=3\n");
  g_autoptr (GError) error = NULL;

  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  elector_simulation_seek_time (self->simulation, 0);
  g_assert_false (elector_document_get_modified (self->document));
  intervene (self, ELECTOR_FAULT_CRASH, 5);
  g_assert_true (elector_document_get_modified (self->document));
  g_assert_true (elector_document_save (self->document, file, &error));
  g_assert_false (elector_document_get_modified (self->document));
  g_assert_true (elector_document_get_file (self->document) == file);
  elector_simulation_seek_time (self->simulation, 2 * ELECTOR_SEC);
  g_assert_false (elector_document_get_modified (self->document));
  intervene (self, ELECTOR_FAULT_RECOVER, 5);
  g_assert_true (elector_document_get_modified (self->document));

  /* Another scenario is not that file. */
  elector_simulation_set_scenario (self->simulation, other);
  g_assert_null (elector_document_get_file (self->document));
  g_assert_false (elector_document_get_modified (self->document));
  take_recent (self, "run;");
  elector_document_close (self->document);
  g_assert_cmpint (g_unlink (path), ==, 0);
}

/* Closes a document of which something is left behind, and takes care of that. */
static void
clear_away (ElectorDocument *document, const char *folder)
{
  g_autoptr (GFile) lost = NULL;

  elector_document_close (document);
  lost = elector_document_find_lost (folder);
  g_assert_nonnull (lost);
  elector_document_discard (lost);
}

/* On failure the document still knows that it is not saved. */
static void
test_cannot_save (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_for_path ("/no/such/folder/run.elector");
  g_autoptr (GError) error = NULL;

  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  intervene (self, ELECTOR_FAULT_CRASH, 5);
  g_assert_false (elector_document_save (self->document, file, &error));
  g_assert_true (g_str_has_prefix (error->message, "/no/such/folder/run.elector cannot be saved: "));
  g_assert_true (elector_document_get_modified (self->document));
  g_assert_null (elector_document_get_file (self->document));
  clear_away (self->document, self->folder);
}

/* What is done survives soon, and is not lost as long as somebody has it. */
static void
test_survives (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) lost = NULL, found = NULL;
  g_autofree char *text = NULL;

  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  intervene (self, ELECTOR_FAULT_CRASH, 5);
  wait_for_autosave (self, "crash 5");
  intervene (self, ELECTOR_FAULT_CRASH, 4);
  wait_for_autosave (self, "crash 4");
  g_assert_null (elector_document_find_lost (self->folder));

  /* Not saved, it outlives its program; then it is lost, until somebody takes care of it. */
  elector_document_close (self->document);
  lost = elector_document_find_lost (self->folder);
  g_assert_nonnull (lost);
  text = read_autosave (self);
  g_assert_nonnull (strstr (text, "crash 4"));
  elector_document_discard (lost);
  found = elector_document_find_lost (self->folder);
  g_assert_null (found);
}

static gboolean
set_cb (gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  return G_SOURCE_REMOVE;
}

/* Lets all that is to be written by now begin to be: its timers are due before this one. */
static void
wait_for_timers (void)
{
  gboolean due = FALSE;

  g_timeout_add (ELECTOR_DOCUMENT_DELAY_MSEC + 1, set_cb, &due);
  while (!due)
    g_main_context_iteration (NULL, TRUE);
}

static gboolean
is_folder_empty (Fixture *self)
{
  g_autoptr (GDir) dir = g_dir_open (self->folder, 0, NULL);

  return g_dir_read_name (dir) == NULL;
}

/* As long as nothing was done, nothing is written; and when all that was done is saved, nothing is left over. */
static void
test_nothing_done (Fixture *self, gconstpointer data)
{
  g_autofree char *path = g_build_filename (self->folder, "run", NULL), *autosave = NULL;
  g_autoptr (GFile) file = g_file_new_for_path (path);

  elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
  wait_for_timers ();
  g_assert_true (is_folder_empty (self));

  intervene (self, ELECTOR_FAULT_CRASH, 5);
  wait_for_autosave (self, "crash 5");
  g_assert_true (elector_document_save (self->document, file, NULL));
  elector_document_flush (self->document);
  autosave = read_autosave (self);
  g_assert_null (autosave);
  elector_document_close (self->document);
  g_assert_cmpint (g_unlink (path), ==, 0);
  g_assert_true (is_folder_empty (self));
}

static void
failed_cb (char **complaint, const char *message)
{
  g_free (*complaint);
  *complaint = g_strdup (message != NULL ? message : "none");
}

/* A failure is told once, and so is that it is over. */
static void
test_fails (Fixture *self, gconstpointer data)
{
  g_autofree char *below = g_build_filename (self->folder, "below", NULL), *complaint = NULL;
  g_autoptr (ElectorDocument) document = elector_document_new (self->simulation, below);

  g_signal_connect_swapped (document, "failed", G_CALLBACK (failed_cb), &complaint);
  g_assert_true (g_file_set_contents (below, "", 0, NULL));
  intervene (self, ELECTOR_FAULT_CRASH, 5);
  elector_document_flush (document);
  g_assert_nonnull (strstr (complaint, "cannot be saved: "));
  g_assert_cmpint (g_unlink (below), ==, 0);
  elector_document_flush (document);
  g_assert_cmpstr (complaint, ==, "none");
  clear_away (document, below);
  g_assert_cmpint (g_rmdir (below), ==, 0);
}

/* What a program leaves that dies while it writes is cleared away, and nothing else is. */
static void
test_sweep (Fixture *self, gconstpointer data)
{
  static const char *const names[] = { "1-1-1.elector.lock", "1-1-1.elector.ABCDEF", "2-2-2.elector",
                                       "2-2-2.elector.lock", "other" };
  g_autoptr (GFile) lost = NULL;
  g_autofree char *lost_path = NULL, *other = g_build_filename (self->folder, "other", NULL);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      g_autofree char *path = g_build_filename (self->folder, names[i], NULL);

      g_assert_true (g_file_set_contents (path, "", 0, NULL));
    }
  lost = elector_document_find_lost (self->folder);
  lost_path = g_file_get_path (lost);
  g_assert_true (g_str_has_suffix (lost_path, "/2-2-2.elector"));
  elector_document_discard (lost);
  g_assert_cmpint (g_unlink (other), ==, 0);
}

static void
open_titled (Fixture *self, const char *title)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_simulation_get_scenario (self->simulation));
  g_free (parts.title);
  parts.title = g_strdup (title);
  scenario = elector_scenario_new (&parts);
  elector_simulation_set_scenario (self->simulation, scenario);
}

/* The five newest unsaved runs are kept. An untouched scenario is none, and Undo and Redo make no duplicates. */
static void
test_recent (Fixture *self, gconstpointer data)
{
  static const char *const titles[] = { "a", "b", "../c", "d", "e", "f" };

  for (gsize i = 0; i < G_N_ELEMENTS (titles); i++)
    {
      open_titled (self, titles[i]);
      intervene (self, ELECTOR_FAULT_CRASH, 5);
      open_titled (self, "untouched");
      elector_simulation_seek_time (self->simulation, ELECTOR_SEC);
    }
  for (guint i = 0; i < 4; i++)
    {
      elector_player_undo (ELECTOR_PLAYER (self->simulation));
      g_assert_true (elector_document_get_modified (self->document));
      if (i % 2 == 0)
        elector_document_flush (self->document);
      elector_player_redo (ELECTOR_PLAYER (self->simulation));
    }
  elector_document_close (self->document);
  take_recent (self, "f;e;d;..-c;b;");
}

/* A visit has no file. If Save As writes it over the user's file, the user's run counts as unsaved. */
static void
test_save_visit (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (self->folder, "mine", NULL);

  intervene (self, ELECTOR_FAULT_CRASH, 5);
  g_assert_true (elector_document_save (self->document, file, NULL));
  elector_simulation_visit (self->simulation, elector_visit_new (ELECTOR_VISIT_PLAIN, NULL),
                            elector_run_new (elector_simulation_get_scenario (self->simulation)), -1);
  intervene (self, ELECTOR_FAULT_CRASH, 4);
  g_assert_null (elector_document_get_file (self->document));
  g_assert_false (elector_document_get_modified (self->document));
  g_assert_true (elector_document_save (self->document, file, NULL));
  g_assert_null (elector_simulation_get_context (self->simulation)->visit);
  g_assert_true (elector_document_get_file (self->document) == file);
  g_assert_false (elector_document_get_modified (self->document));
  take_recent (self, "mine;");
  g_assert_true (g_file_delete (file, NULL, NULL));
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add ("/document/modified", Fixture, NULL, set_up, test_modified, tear_down);
  g_test_add ("/document/cannot-save", Fixture, NULL, set_up, test_cannot_save, tear_down);
  g_test_add ("/document/survives", Fixture, NULL, set_up, test_survives, tear_down);
  g_test_add ("/document/nothing-done", Fixture, NULL, set_up, test_nothing_done, tear_down);
  g_test_add ("/document/fails", Fixture, NULL, set_up, test_fails, tear_down);
  g_test_add ("/document/recent", Fixture, NULL, set_up, test_recent, tear_down);
  g_test_add ("/document/save-visit", Fixture, NULL, set_up, test_save_visit, tear_down);
  g_test_add ("/document/sweep", Fixture, NULL, set_up, test_sweep, tear_down);
  return g_test_run ();
}
