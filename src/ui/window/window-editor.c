/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-editor.h"

#include "protocols/registry.h"
#include "run/elector-listing.h"
#include "ui/views/code/elector-code-view.h"
#include "ui/views/code/elector-code-view.h"
#include "ui/views/help/elector-help-window.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/file-names.h"
#include "window-consent.h"
#include "window-files.h"
#include "window-recent.h"

#include <glib/gi18n.h>
#include <string.h>

/* Long enough to read where a text has gone. */
#define NOTICE_SECONDS 10

static ElectorEditor *
get_editor (gpointer window)
{
  return elector_window_get_editor (window);
}

/* Shows the code on the Simulate page. */
static void
show_code (ElectorWindow *self, gboolean starts_typing)
{
  elector_simulate_page_show_code (ELECTOR_SIMULATE_PAGE (elector_window_show_page (self, "simulate")), starts_typing);
}

/* --- For other views --- */

char *
elector_window_dup_source (ElectorWindow *self)
{
  return elector_editor_dup_text (get_editor (self));
}

const char *
elector_window_get_draft_name (ElectorWindow *self)
{
  ElectorDraft *draft = elector_editor_get_draft (get_editor (self));

  return draft != NULL ? elector_draft_get_name (draft) : NULL;
}

/* --- Choosing --- */

static void
choose_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (g_variant_get_string (parameter, NULL));

  elector_window_complain (ELECTOR_WINDOW (widget), NULL);
  if (protocol != NULL)
    elector_editor_choose (get_editor (widget), protocol);
}

static void
choose_product_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  const ElectorSystemPreset *preset = elector_preset_find (g_variant_get_string (parameter, NULL), &error);

  if (preset != NULL)
    elector_editor_choose_product (get_editor (widget), preset, &error);
  elector_window_complain (ELECTOR_WINDOW (widget), error);
}

static void
repeat_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_simulate_page_repeat_actions (
      ELECTOR_SIMULATE_PAGE (elector_window_show_page (ELECTOR_WINDOW (widget), "simulate")));
}

static void
open_listed_draft (ElectorWindow *self, const char *key)
{
  g_autoptr (GError) error = NULL;

  if (elector_editor_open (get_editor (self), key, &error))
    show_code (self, FALSE);
  elector_window_complain_or_ask (self, error, open_listed_draft, key);
}

static void
open_draft_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  open_listed_draft (ELECTOR_WINDOW (widget), g_variant_get_string (parameter, NULL));
}

static void
new_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_window_complain (ELECTOR_WINDOW (widget), NULL);
  if (g_str_equal (name, "win.new-algorithm"))
    elector_editor_open_new (get_editor (widget), "my-algorithm.py", elector_listing_get_template ());
  else
    elector_editor_open_new (get_editor (widget), "my-lock.py",
                             elector_listing_get_lock_template (g_str_equal (name, "win.new-session-lock")));
  show_code (ELECTOR_WINDOW (widget), TRUE);
}

static void
remove_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *title = elector_editor_remove (get_editor (widget), g_variant_get_string (parameter, NULL), &error);
  /* Translators: the name of an algorithm */
  g_autofree char *text = title != NULL ? g_strdup_printf (_ ("“%s” removed"), title) : NULL;

  elector_window_complain (ELECTOR_WINDOW (widget), error);
  if (text != NULL)
    elector_window_offer_undo (ELECTOR_WINDOW (widget), text, "win.undo-remove-draft");
}

static void
undo_remove_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;

  if (!elector_editor_undo_remove (get_editor (widget), &error))
    elector_window_complain (ELECTOR_WINDOW (widget), error);
}

static void
revert_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *title = NULL, *text = NULL;

  if (!elector_editor_can_revert (get_editor (widget)))
    return;
  title = elector_editor_revert (get_editor (widget), &error);
  if (title == NULL)
    elector_window_complain (ELECTOR_WINDOW (widget), error);
  if (title == NULL || *title == '\0')
    return;
  /* Translators: the name of an algorithm */
  text = g_strdup_printf (_ ("Reverted. Your changes are kept as “%s”."), title);
  elector_window_offer_undo (ELECTOR_WINDOW (widget), text, "win.undo-revert");
}

static void
undo_revert_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_editor_undo_revert (get_editor (widget));
}

static void
show_api_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_help_window_present_link (GTK_WINDOW (widget), "../python-api.md");
}

/* --- Files --- */

gboolean
elector_window_is_algorithm (GFile *file)
{
  g_autofree char *name = g_file_get_basename (file), *lower = name != NULL ? g_ascii_strdown (name, -1) : NULL;

  return lower != NULL && g_str_has_suffix (lower, ".py");
}

void
elector_window_open_algorithm (ElectorWindow *self, GFile *file)
{
  g_autoptr (GError) error = NULL;
  gboolean opened = elector_editor_open_file (get_editor (self), file, &error);

  if (opened)
    show_code (self, FALSE);
  if (opened || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND))
    elector_files_note_recent (elector_window_get_files (self), file, opened);
  elector_window_complain_or_ask_for_file (self, error, file);
}

static GtkFileFilter *
make_filter (void)
{
  GtkFileFilter *filter = gtk_file_filter_new ();

  gtk_file_filter_set_name (filter, _ ("Python algorithms"));
  gtk_file_filter_add_suffix (filter, "py");
  return filter;
}

static void
open_chosen_cb (GFile *file, gpointer user_data)
{
  g_autoptr (ElectorWindow) self = user_data;

  if (file != NULL && get_editor (self) != NULL)
    elector_window_open_algorithm (self, file);
}

static void
open_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GtkFileFilter) filter = make_filter ();

  elector_compat_choose_file (GTK_WINDOW (widget), FALSE, _ ("Open Algorithm"), NULL, filter, open_chosen_cb,
                              g_object_ref (widget));
}

static void
save (ElectorWindow *self, GFile *file)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_file_get_parse_name (file);
  /* Translators: a file's name */
  g_autofree char *text = g_strdup_printf (_ ("Saved as “%s”"), name);

  if (elector_editor_save (get_editor (self), file, &error))
    {
      elector_files_note_recent (elector_window_get_files (self), file, TRUE);
      elector_window_tell (self, text);
    }
  elector_window_complain (self, error);
  g_signal_emit_by_name (self, "source-saved", error == NULL);
}

static void
save_chosen_cb (GFile *file, gpointer user_data)
{
  g_autoptr (ElectorWindow) self = user_data;
  g_autofree char *text = get_editor (self) != NULL ? elector_window_dup_source (self) : NULL;

  if (file != NULL && text != NULL)
    save (self, file);
  else
    g_signal_emit_by_name (self, "source-saved", FALSE);
}

static void
save_as_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  ElectorScenario *scenario = elector_simulation_get_scenario (elector_window_get_simulation (self));
  const char *draft = elector_window_get_draft_name (self);
  g_autofree char *suggested = draft != NULL
                                   ? g_strdup (draft)
                                   : g_strconcat (elector_scenario_get_config (scenario)->protocol->id, ".py", NULL);
  g_autofree char *text = elector_window_dup_source (self);
  g_autoptr (GtkFileFilter) filter = make_filter ();

  if (text == NULL)
    elector_window_tell (self, _ ("This algorithm has no Python source"));
  else
    elector_files_choose_target (GTK_WINDOW (self), _ ("Save Algorithm"), suggested, ".py", filter, save_chosen_cb,
                                 g_object_ref (self));
}

static void
save_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorDraft *draft = elector_editor_get_draft (get_editor (widget));
  GFile *file = draft != NULL ? elector_draft_get_file (draft) : NULL;

  if (file != NULL)
    save (ELECTOR_WINDOW (widget), file);
  else
    save_as_action (widget, name, parameter);
}

/* --- Keys that the run and the text share --- */

gboolean
elector_window_is_editing (ElectorWindow *self)
{
  return elector_editor_get_draft (get_editor (self)) != NULL
         && ELECTOR_IS_SIMULATE_PAGE (elector_window_get_page (self));
}

gboolean
elector_window_undo_text (ElectorWindow *self, gboolean redo)
{
  GtkWidget *focus = gtk_root_get_focus (GTK_ROOT (self));
  GtkWidget *code = focus != NULL ? gtk_widget_get_ancestor (focus, ELECTOR_TYPE_CODE_VIEW) : NULL;

  /* On a page without a run, a text field keeps these keys. */
  if (!ELECTOR_IS_SIMULATE_PAGE (elector_window_get_page (self)) && (GTK_IS_TEXT (focus) || GTK_IS_TEXT_VIEW (focus)))
    return gtk_widget_activate_action (focus, redo ? "text.redo" : "text.undo", NULL);
  return code != NULL && elector_window_is_editing (self) && elector_code_view_undo (ELECTOR_CODE_VIEW (code), redo);
}

/* --- Running a program --- */

static void
command_response_cb (AdwMessageDialog *dialog, const char *response, ElectorWindow *self)
{
  const char *command = gtk_editable_get_text (g_object_get_data (G_OBJECT (dialog), "command"));
  const char *folder = gtk_editable_get_text (g_object_get_data (G_OBJECT (dialog), "folder"));
  g_autoptr (GFile) place = *folder != '\0' ? g_file_parse_name (folder) : NULL;
  /* Translators: a command */
  g_autofree char *text = g_strdup_printf (_ ("Starting “%s”…"), command);

  if (!g_str_equal (response, "run") || get_editor (self) == NULL)
    return;
  g_settings_set (elector_settings_get (), "last-program", "(ss)", command, folder);
  elector_window_complain (self, NULL);
  elector_window_tell_for (self, text, 2);
  if (g_str_has_prefix (command, ELECTOR_SCRIPT_COMMAND_PREFIX))
    command += strlen (ELECTOR_SCRIPT_COMMAND_PREFIX);
  elector_editor_run_command (get_editor (self), command, place != NULL ? g_file_peek_path (place) : NULL);
}

static void
command_changed_cb (GtkEditable *entry, AdwMessageDialog *dialog)
{
  const char *text = gtk_editable_get_text (entry);

  adw_message_dialog_set_response_enabled (dialog, "run", text[strspn (text, " ")] != '\0');
}

static GtkWidget *
add_entry (GtkWidget *dialog, const char *key, const char *title, const char *text)
{
  GtkWidget *row = g_object_new (ADW_TYPE_ENTRY_ROW, "title", title, "text", text, "activates-default", TRUE, NULL);

  gtk_list_box_append (GTK_LIST_BOX (adw_message_dialog_get_extra_child (ADW_MESSAGE_DIALOG (dialog))), row);
  g_object_set_data (G_OBJECT (dialog), key, row);
  return row;
}

/* The only way in which the window starts a command. */
static void
run_program_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  GtkWidget *dialog = adw_message_dialog_new (
      GTK_WINDOW (widget), _ ("Run a Program"),
      _ ("The program can be written in any language, and talks to Elector over the pipe protocol. It runs with your "
         "permissions and without a sandbox, so only run code that you trust."));
  GtkWidget *list = g_object_new (GTK_TYPE_LIST_BOX, "selection-mode", GTK_SELECTION_NONE, NULL), *entry;
  g_autofree char *command = NULL, *folder = NULL, *current = g_get_current_dir ();
  g_autofree char *shown = g_filename_display_name (current);

  g_settings_get (elector_settings_get (), "last-program", "(ss)", &command, &folder);
  gtk_widget_add_css_class (list, "boxed-list");
  adw_message_dialog_set_extra_child (ADW_MESSAGE_DIALOG (dialog), list);
  entry = add_entry (dialog, "command", _ ("Command, such as “java Bully”"), command);
  add_entry (dialog, "folder", _ ("Working folder"), *folder != '\0' ? folder : shown);
  adw_message_dialog_add_responses (ADW_MESSAGE_DIALOG (dialog), "cancel", _ ("_Cancel"), "run", _ ("_Run"), NULL);
  adw_message_dialog_set_response_appearance (ADW_MESSAGE_DIALOG (dialog), "run", ADW_RESPONSE_SUGGESTED);
  g_object_set (dialog, "default-response", "run", "close-response", "cancel", "destroy-with-parent", TRUE, NULL);
  g_signal_connect_object (entry, "changed", G_CALLBACK (command_changed_cb), dialog, 0);
  g_signal_connect_object (dialog, "response", G_CALLBACK (command_response_cb), widget, 0);
  command_changed_cb (GTK_EDITABLE (entry), ADW_MESSAGE_DIALOG (dialog));
  gtk_window_present (GTK_WINDOW (dialog));
  gtk_widget_grab_focus (entry);
}

static void
focus_code_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_simulate_page_show_code (
      ELECTOR_SIMULATE_PAGE (elector_window_show_page (ELECTOR_WINDOW (widget), "simulate")), TRUE);
}

/* The parameter of "win.find-bugs-in" is the id of a program. */
static void
find_bugs_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  const ElectorProtocol *running =
      elector_simulation_get_state (elector_window_get_simulation (self))->config->protocol;

  if (parameter != NULL && !g_str_equal (running->id, g_variant_get_string (parameter, NULL)))
    choose_action (widget, name, parameter);
  if (!elector_simulate_page_find_bugs (ELECTOR_SIMULATE_PAGE (elector_window_show_page (self, "simulate"))))
    elector_window_tell (self, _ ("Find Bugs is for your own code in the editor. An assignment has its own checks."));
}

/* --- Setting up --- */

static void
source_changed_cb (ElectorWindow *self)
{
  g_signal_emit_by_name (self, "source-changed");
}

static void
notice_cb (ElectorWindow *self, const char *text)
{
  elector_window_tell_for (self, text, NOTICE_SECONDS);
}

static void
restarted_cb (ElectorWindow *self)
{
  elector_window_offer (self, _ ("Started without faults"), _ ("_Repeat the Faults"), "win.repeat-actions");
}

static void
failed_cb (ElectorWindow *self, const char *message)
{
  g_autoptr (GError) error = message != NULL ? g_error_new_literal (G_IO_ERROR, G_IO_ERROR_FAILED, message) : NULL;

  elector_window_complain (self, error);
}

static void
changed_cb (ElectorWindow *self)
{
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "win.revert-algorithm",
                                 elector_editor_can_revert (get_editor (self)));
}

void
elector_window_follow_editor (ElectorWindow *self)
{
  ElectorEditor *editor = get_editor (self);

  g_signal_connect_object (editor, "replaced", G_CALLBACK (source_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "edited", G_CALLBACK (source_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "restarted", G_CALLBACK (restarted_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "notice", G_CALLBACK (notice_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (editor, "failed", G_CALLBACK (failed_cb), self, G_CONNECT_SWAPPED);
  changed_cb (self);
}

void
elector_window_install_editor_actions (GtkWidgetClass *klass)
{
  g_signal_new ("source-changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("source-saved", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_BOOLEAN);
  gtk_widget_class_install_action (klass, "win.focus-code", NULL, focus_code_action);
  gtk_widget_class_install_action (klass, "win.find-bugs", NULL, find_bugs_action);
  gtk_widget_class_install_action (klass, "win.find-bugs-in", "s", find_bugs_action);
  gtk_widget_class_install_action (klass, "win.show-api", NULL, show_api_action);
  gtk_widget_class_install_action (klass, "win.choose-algorithm", "s", choose_action);
  gtk_widget_class_install_action (klass, "win.choose-product", "s", choose_product_action);
  gtk_widget_class_install_action (klass, "win.repeat-actions", NULL, repeat_action);
  gtk_widget_class_install_action (klass, "win.new-algorithm", NULL, new_action);
  gtk_widget_class_install_action (klass, "win.new-lock", NULL, new_action);
  gtk_widget_class_install_action (klass, "win.new-session-lock", NULL, new_action);
  gtk_widget_class_install_action (klass, "win.open-algorithm", NULL, open_action);
  gtk_widget_class_install_action (klass, "win.save-algorithm", NULL, save_action);
  gtk_widget_class_install_action (klass, "win.save-algorithm-as", NULL, save_as_action);
  gtk_widget_class_install_action (klass, "win.revert-algorithm", NULL, revert_action);
  gtk_widget_class_install_action (klass, "win.undo-revert", NULL, undo_revert_action);
  gtk_widget_class_install_action (klass, "win.open-draft", "s", open_draft_action);
  gtk_widget_class_install_action (klass, "win.remove-draft", "s", remove_action);
  gtk_widget_class_install_action (klass, "win.undo-remove-draft", NULL, undo_remove_action);
  gtk_widget_class_install_action (klass, "win.run-program", NULL, run_program_action);
}
