/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Without a sandbox, the window shows the code in a file, and starts it only after consent. */

#include "protocols/registry.h"
#include "script/consent.h"
#include "ui/window/window-editor.h"
#include "ui/window/window-files.h"
#include "ui/window/window-open.h"

#include "../ui-fixture.h"
#include "session/editor-fixture.h"

#include <gtksourceview/gtksource.h>
#include <string.h>

#define SOURCE(word) "class Node:\n    def start(self):\n        self.leader = 1  # <" word ">\n"
#define SCENARIO(word) \
  "[elector]\nversion=1\n[run]\nalgorithm=" word "\nnodes=3\n[program]\nname=" word ".py\n" \
  "source=class Node:\\n    def start(self):\\n        self.leader = 1  # <" word ">\\n\n"

static char *folder;
static char *store;

typedef struct
{
  ElectorWindow *window;
} Fixture;

static void
set_up (Fixture *self, gconstpointer data)
{
  self->window = ui_fixture_open_window ();
}

static void
tear_down (Fixture *self, gconstpointer data)
{
  ui_fixture_close (GTK_WINDOW (self->window));
}

static GFile *
write_file (const char *name, const char *text)
{
  GFile *file = g_file_new_build_filename (folder, name, NULL);

  g_assert_true (g_file_set_contents (g_file_peek_path (file), text, -1, NULL));
  return file;
}

static void
open_text (Fixture *self, const char *name, const char *text)
{
  g_autoptr (GFile) file = write_file (name, text);

  elector_window_open (self->window, &file, 1);
}

static GtkWidget *
find_dialog (void)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *item = windows; item != NULL; item = item->next)
    if (ADW_IS_MESSAGE_DIALOG (item->data) && gtk_widget_get_visible (item->data))
      return item->data;
  return NULL;
}

static gboolean
is_running (Fixture *self, const char *code)
{
  const ElectorProtocol *protocol = NULL;

  editor_fixture_settle (elector_window_get_editor (self->window));
  protocol = elector_scenario_get_config (elector_simulation_get_scenario (ui_fixture_get_simulation (self->window)))
                 ->protocol;
  return g_strcmp0 (protocol->source, code) == 0;
}

/* Checks that the dialog shows code and that it does not run, and then answers it. */
static void
answer (Fixture *self, const char *code, const char *response)
{
  GtkWidget *dialog = find_dialog ();
  g_autofree char *shown = NULL;

  g_assert_nonnull (dialog);
  ui_fixture_wait_mapped (dialog);
  g_object_get (gtk_text_view_get_buffer (GTK_TEXT_VIEW (ui_fixture_find (dialog, GTK_SOURCE_TYPE_VIEW))), "text",
                &shown, NULL);
  g_assert_nonnull (strstr (shown, code));
  g_assert_cmpstr (adw_message_dialog_get_default_response (ADW_MESSAGE_DIALOG (dialog)), ==, "cancel");
  g_assert_false (is_running (self, code));
  adw_message_dialog_response (ADW_MESSAGE_DIALOG (dialog), response);
  gtk_window_destroy (GTK_WINDOW (dialog));
}

static void
check_file (Fixture *self, const char *name, const char *text, const char *code)
{
  g_autoptr (GArray) drafts = elector_editor_list_drafts (elector_window_get_editor (self->window));
  g_autoptr (GArray) later_drafts = NULL;
  guint n_protocols = elector_registry_get_n_protocols ();

  open_text (self, name, text);
  answer (self, code, "cancel");
  later_drafts = elector_editor_list_drafts (elector_window_get_editor (self->window));
  g_assert_cmpuint (later_drafts->len, ==, drafts->len);
  g_assert_cmpuint (elector_registry_get_n_protocols (), ==, n_protocols);

  open_text (self, name, text);
  answer (self, code, "run");
  g_assert_true (is_running (self, code));

  elector_consent_use_file (store); /* as after a restart */
  open_text (self, name, text);
  g_assert_null (find_dialog ());
}

static void
test_scenario (Fixture *self, gconstpointer data)
{
  check_file (self, "a.scenario", SCENARIO ("first"), SOURCE ("first"));

  /* Consent belongs to the code, not to the file's name. */
  open_text (self, "a.scenario", SCENARIO ("second"));
  answer (self, SOURCE ("second"), "cancel");
}

static void
test_python (Fixture *self, gconstpointer data)
{
  check_file (self, "download.py", SOURCE ("download"), SOURCE ("download"));
}

static void
test_assignment (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) starter = write_file ("starter.py", SOURCE ("starter"));
  g_autoptr (GFile) winner = write_file ("winner.py", "def winner(ids):\n    return min(ids)\n");
  const char *text = "[elector]\nversion=1\n[assignment]\ntask=Elect.\nstarter=starter.py\nwinner=winner.py\n"
                     "[check 1]\nname=Boot\nrequire=highest-leader\nfaults=none\n";

  open_text (self, "a.assignment", text);
  answer (self, "return min(ids)", "cancel");
  check_file (self, "a.assignment", text, SOURCE ("starter"));
  ui_fixture_act (self->window, "win.leave-assignment");
}

static void
test_paste (Fixture *self, gconstpointer data)
{
  elector_window_open_pasted_text (self->window, SCENARIO ("pasted"));
  answer (self, SOURCE ("pasted"), "run");
  g_assert_true (is_running (self, SOURCE ("pasted")));
}

/* What the user types runs at once, and needs no consent after it was saved, as a run or as a Python file. */
static void
test_own_code (Fixture *self, gconstpointer data)
{
  ElectorEditor *editor = elector_window_get_editor (self->window);
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "own.py", NULL);

  elector_editor_open_new (editor, "own.py", SOURCE ("in a run"));
  g_assert_true (is_running (self, SOURCE ("in a run")));
  g_free (elector_document_format (elector_window_get_files (self->window)->document));
  elector_editor_set_text (editor, SOURCE ("in a file"));
  g_assert_true (elector_editor_save (editor, file, NULL));
  elector_consent_use_file (store);
  g_assert_true (elector_consent_check ("run", SOURCE ("in a run"), NULL));
  g_assert_true (elector_consent_check ("file", SOURCE ("in a file"), NULL));
  g_assert_null (find_dialog ());
}

/* A file that has changed while no window had it open may be another download with the same name. */
static void
test_replaced_file (Fixture *self, gconstpointer data)
{
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "linked.py", NULL);
  g_autofree char *uri = g_file_get_uri (file);

  elector_editor_open_new (elector_window_get_editor (self->window), "linked.py", SOURCE ("linked"));
  g_assert_true (elector_editor_save (elector_window_get_editor (self->window), file, NULL));
  g_assert_true (is_running (self, SOURCE ("linked")));
  tear_down (self, NULL);
  g_object_unref (write_file ("linked.py", SOURCE ("replaced")));
  set_up (self, NULL);
  gtk_widget_activate_action (GTK_WIDGET (self->window), "win.open-draft", "s", uri);
  answer (self, SOURCE ("replaced"), "run");
  g_assert_true (is_running (self, SOURCE ("replaced")));
}

int
main (int argc, char **argv)
{
  int status = 0;

  folder = g_dir_make_tmp ("elector-consent-XXXXXX", NULL);
  store = g_build_filename (folder, "elector", "trusted-code", NULL);
  g_setenv ("ELECTOR_TEST_CONSENT", "1", TRUE);
  g_setenv ("XDG_DATA_HOME", folder, TRUE);
  ui_fixture_init (&argc, &argv);
  elector_consent_use_file (store);
  g_test_add ("/consent/scenario", Fixture, NULL, set_up, test_scenario, tear_down);
  g_test_add ("/consent/python", Fixture, NULL, set_up, test_python, tear_down);
  g_test_add ("/consent/paste", Fixture, NULL, set_up, test_paste, tear_down);
  g_test_add ("/consent/own-code", Fixture, NULL, set_up, test_own_code, tear_down);
  g_test_add ("/consent/replaced-file", Fixture, NULL, set_up, test_replaced_file, tear_down);
  g_test_add ("/consent/assignment", Fixture, NULL, set_up, test_assignment, tear_down);
  status = g_test_run ();
  editor_fixture_remove_folder (folder);
  return status;
}
