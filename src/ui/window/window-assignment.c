/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "window-assignment.h"

#include "ui/views/assignment/assignment-pages.h"
#include "base/error.h"
#include "core/node-ids.h"
#include "ui/pages/simulate/elector-simulate-page.h"
#include "ui/window/window-consent.h"
#include "ui/window/window-editor.h"
#include "ui/widgets/speech.h"

#include <glib/gi18n.h>
#include <string.h>

ElectorCoursework *
elector_window_get_coursework (ElectorWindow *self)
{
  return g_object_get_data (G_OBJECT (self), "coursework");
}

/* An assignment is bound to its draft, and is open while the run's context has that draft as its solution. */
static void
follow_editor (ElectorWindow *self)
{
  ElectorEditor *editor = elector_window_get_editor (self);
  ElectorCoursework *coursework = elector_window_get_coursework (self);
  ElectorDraft *draft =
      editor != NULL && elector_editor_shows_solution (editor) ? elector_editor_get_draft (editor) : NULL;
  ElectorAssignment *assignment = draft != NULL ? g_object_get_data (G_OBJECT (draft), "assignment") : NULL;

  if (assignment != elector_coursework_get_assignment (coursework))
    elector_coursework_set_assignment (coursework, assignment);
  if (draft != NULL)
    elector_coursework_set_source (coursework, elector_draft_get_name (draft), elector_draft_get_text (draft));
}

static void
file_changed_cb (ElectorWindow *self)
{
  ElectorDraft *draft = elector_editor_get_draft (elector_window_get_editor (self));
  GFile *file = draft != NULL ? elector_draft_get_file (draft) : NULL;
  g_autofree char *path = file != NULL ? g_file_get_parse_name (file) : NULL;

  elector_coursework_set_file (elector_window_get_coursework (self), path,
                               file != NULL && !elector_draft_has_unsaved_changes (draft));
}

static void
tell_where_to_find (ElectorWindow *self, GFile *file)
{
  GtkWidget *dialog = adw_message_dialog_new (GTK_WINDOW (self), _ ("Ready to Hand In"), NULL);
  g_autofree char *path = g_file_get_parse_name (file);

  /* Translators: a file */
  adw_message_dialog_format_body (
      ADW_MESSAGE_DIALOG (dialog),
      _ ("Your code is saved in “%s”. Elector sends nothing, so submit this file yourself."), path);
  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), "close", _ ("_Close"));
  g_object_set (dialog, "default-response", "close", "destroy-with-parent", TRUE, NULL);
  gtk_window_present (GTK_WINDOW (dialog));
}

/* The file that the solution is saved as is the one that the assignment opens next time. */
static void
source_saved_cb (ElectorWindow *self, gboolean has_saved)
{
  ElectorCoursework *coursework = elector_window_get_coursework (self);
  gboolean hands_in = g_object_steal_data (G_OBJECT (coursework), "hands-in") != NULL;
  ElectorDraft *draft = has_saved ? elector_editor_get_draft (elector_window_get_editor (self)) : NULL;
  g_autofree char *role = NULL;

  if (draft == NULL || elector_coursework_get_assignment (coursework) == NULL)
    return;
  role = elector_coursework_name_draft (elector_coursework_get_assignment (coursework));
  elector_draft_set_role (draft, role);
  follow_editor (self);
  if (hands_in)
    tell_where_to_find (self, elector_draft_get_file (draft));
}

/* The tab shows the result also while another one is open. */
static void
update_tab_cb (GtkWidget *tab, ElectorCoursework *coursework)
{
  const ElectorGrade *grade = elector_coursework_get_grade (coursework);
  g_autofree char *title = NULL;

  if (grade != NULL)
    /* Translators: the title of a tab; the number of checks that pass, and of all checks */
    title = g_strdup_printf (_ ("Checks %u/%u"), elector_grade_count_credited (grade), grade->results->len);
  gtk_stack_page_set_title (gtk_stack_get_page (GTK_STACK (gtk_widget_get_parent (tab)), tab),
                            title != NULL ? title : _ ("Checks"));
}

/* Orca drops the events of a program that is slow to answer, as Elector can be while an assignment starts. If it has
 * missed a move of the focus, it speaks no further message. */
static void
report_focus (ElectorWindow *self)
{
  GtkWidget *focus = gtk_window_get_focus (GTK_WINDOW (self));

  if (!elector_speech_is_active () || focus == NULL || gtk_widget_get_ancestor (focus, GTK_TYPE_POPOVER) != NULL)
    return;
  gtk_window_set_focus (GTK_WINDOW (self), NULL);
  gtk_window_set_focus (GTK_WINDOW (self), focus);
}

/* The editor plays the code once it is loaded. Variables that keep changing would occupy the screen reader. */
static void
pause_first_run_cb (ElectorWindow *self)
{
  GObject *coursework = G_OBJECT (elector_window_get_coursework (self));

  if (g_object_get_data (coursework, "pauses") == NULL)
    return;
  if (elector_editor_is_running_text (elector_window_get_editor (self)))
    g_object_set_data (coursework, "pauses", NULL);
  elector_simulation_set_playing (elector_window_get_simulation (self), FALSE);
}

/* Says the result when it has changed. */
static void
say_result_cb (ElectorWindow *self, ElectorCoursework *coursework)
{
  const ElectorGrade *grade = elector_coursework_get_grade (coursework);
  g_autofree char *text = NULL;

  if (grade == NULL)
    return;
  text = g_strdup_printf (_ ("Checks that pass: %u of %u. F6 goes to the checks, Shift+F6 to the task, and "
                             "Ctrl+F6 to the code. Tab leads through the details of a check."),
                          elector_grade_count_credited (grade), grade->results->len);
  if (g_object_get_data (G_OBJECT (coursework), "said") == NULL)
    report_focus (self);
  if (g_strcmp0 (text, g_object_get_data (G_OBJECT (coursework), "said")) != 0)
    elector_speech_say (self, text);
  g_object_set_data_full (G_OBJECT (coursework), "said", g_steal_pointer (&text), g_free);
}

/* The parameter is "task" or "checks". */
static void
focus_tab_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorCoursework *coursework = elector_window_get_coursework (ELECTOR_WINDOW (widget));
  GtkWidget *tab =
      coursework != NULL ? g_object_get_data (G_OBJECT (coursework), g_variant_get_string (parameter, NULL)) : NULL;
  GtkWidget *before = gtk_window_get_focus (GTK_WINDOW (widget));

  if (tab == NULL || !gtk_widget_get_visible (tab))
    return;
  elector_simulate_page_show_panel (
      ELECTOR_SIMULATE_PAGE (elector_window_show_page (ELECTOR_WINDOW (widget), "simulate")));
  gtk_stack_set_visible_child (GTK_STACK (gtk_widget_get_parent (tab)), tab);
  elector_assignment_page_focus (tab);
  if (gtk_window_get_focus (GTK_WINDOW (widget)) != before)
    return;
  /* The key is answered even if the focus is already there. */
  report_focus (ELECTOR_WINDOW (widget));
  elector_speech_say (widget,
                      gtk_stack_page_get_title (gtk_stack_get_page (GTK_STACK (gtk_widget_get_parent (tab)), tab)));
}

static ElectorCoursework *
ensure_coursework (ElectorWindow *self)
{
  ElectorSimulatePage *page = ELECTOR_SIMULATE_PAGE (elector_window_show_page (self, "simulate"));
  ElectorCoursework *coursework = elector_window_get_coursework (self);
  GtkWidget *tab = NULL;

  elector_simulate_page_show_panel (page);
  if (coursework != NULL)
    return coursework;
  coursework = elector_coursework_new ();
  g_object_set_data_full (G_OBJECT (self), "coursework", coursework, g_object_unref);
  tab = elector_assignment_page_new_task (coursework);
  elector_simulate_page_add_tab (page, tab, _ ("Task"));
  g_object_set_data (G_OBJECT (coursework), "task", tab);
  tab = elector_assignment_page_new_checks (coursework);
  elector_simulate_page_add_tab (page, tab, _ ("Checks"));
  g_signal_connect_object (coursework, "changed", G_CALLBACK (update_tab_cb), tab, G_CONNECT_SWAPPED);
  g_object_set_data (G_OBJECT (coursework), "checks", tab);
  g_signal_connect_object (coursework, "changed", G_CALLBACK (say_result_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect (self, "source-changed", G_CALLBACK (follow_editor), NULL);
  g_signal_connect_object (elector_window_get_simulation (self), "context-changed", G_CALLBACK (follow_editor), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect (self, "source-saved", G_CALLBACK (source_saved_cb), NULL);
  g_signal_connect_object (elector_window_get_editor (self), "changed", G_CALLBACK (file_changed_cb), self,
                           G_CONNECT_SWAPPED);
  g_signal_connect_object (elector_window_get_editor (self), "changed", G_CALLBACK (pause_first_run_cb), self,
                           G_CONNECT_SWAPPED);
  return coursework;
}

static gboolean start_or_complain (ElectorWindow *self, ElectorAssignment *assignment, const GError *error);

static void
start_again (ElectorWindow *self, const char *unused)
{
  g_autoptr (ElectorAssignment) assignment = g_object_steal_data (G_OBJECT (self), "waiting-assignment");

  start_or_complain (self, assignment, NULL);
}

/* Opens the draft of an assignment, and binds the two. If the draft is a file that needs consent, the assignment waits
 * for the user's answer. */
static gboolean
open_solution (ElectorWindow *self, ElectorAssignment *assignment)
{
  ElectorEditor *editor = elector_window_get_editor (self);
  g_autofree char *name = elector_coursework_name_draft (assignment);
  g_autoptr (GError) error = NULL;
  guint32 rules = assignment->knows_only_neighbors ? 1U << ELECTOR_SCRIPT_RULE_NEIGHBORS_ONLY : 0;
  gboolean is_open = elector_editor_open_named (editor, name, assignment->starter, rules, &error);

  g_object_set_data_full (is_open ? G_OBJECT (elector_editor_get_draft (editor)) : G_OBJECT (self),
                          is_open ? "assignment" : "waiting-assignment", elector_assignment_ref (assignment),
                          (GDestroyNotify) elector_assignment_unref);
  elector_window_complain_or_ask (self, error, start_again, NULL);
  return is_open;
}

/* Starts an assignment that was just read, or says why it could not be. */
static gboolean
start_or_complain (ElectorWindow *self, ElectorAssignment *assignment, const GError *error)
{
  ElectorCoursework *coursework = NULL;
  GtkWidget *task = NULL;

  elector_window_complain (self, error);
  if (assignment == NULL)
    return FALSE;
  coursework = ensure_coursework (self);
  g_object_set_data (G_OBJECT (coursework), "said", NULL);
  elector_speech_say (self, assignment->title);
  if (!open_solution (self, assignment))
    return FALSE;
  follow_editor (self);
  elector_simulate_page_show_code (ELECTOR_SIMULATE_PAGE (elector_window_get_page (self)), FALSE);
  g_object_set_data (G_OBJECT (coursework), "pauses", elector_speech_is_active () ? coursework : NULL);
  pause_first_run_cb (self);
  if (elector_coursework_is_busy (coursework))
    elector_speech_say (self, _ ("Checking…"));
  task = g_object_get_data (G_OBJECT (coursework), "task");
  if (gtk_widget_get_visible (task))
    gtk_stack_set_visible_child (GTK_STACK (gtk_widget_get_parent (task)), task);
  if (gtk_widget_get_visible (task) && elector_speech_is_active ())
    elector_assignment_page_focus (task);
  return TRUE;
}

gboolean
elector_window_open_assignment (ElectorWindow *self, GFile *file)
{
  g_autoptr (ElectorAssignment) assignment = NULL;
  g_autoptr (GError) error = NULL;

  if (file != NULL && g_file_peek_path (file) != NULL)
    assignment = elector_assignment_new_from_file (g_file_peek_path (file), &error);
  else
    elector_refuse (&error, ELECTOR_ERROR_SYNTAX,
                    _ ("Open an assignment from a folder on this computer, with its starter code beside it."));
  if (assignment != NULL && !elector_assignment_check_consent (assignment, &error))
    {
      elector_window_complain_or_ask_for_file (self, error, file);
      return FALSE;
    }
  return start_or_complain (self, assignment, error);
}

static void
start_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorAssignment) assignment = elector_assignment_load (g_variant_get_string (parameter, NULL), &error);

  start_or_complain (ELECTOR_WINDOW (widget), assignment, error);
}

static void
leave_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulation *simulation = elector_window_get_simulation (ELECTOR_WINDOW (widget));
  g_autoptr (ElectorContext) context = elector_context_copy (elector_simulation_get_context (simulation));

  if (g_set_object (&context->solution, NULL))
    elector_simulation_set_context (simulation, context);
}

static void
hand_in_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorCoursework *coursework = elector_window_get_coursework (ELECTOR_WINDOW (widget));

  if (coursework == NULL || elector_coursework_get_source (coursework) == NULL)
    return;
  g_object_set_data (G_OBJECT (coursework), "hands-in", coursework);
  gtk_widget_activate_action (widget, "win.save-algorithm", NULL);
}

/* The first node that a reason names, apart from that of the fault before the failure; or ELECTOR_NO_NODE. */
static ElectorNodeId
find_named_node (const char *reason, const ElectorConfig *config)
{
  g_autoptr (GString) rest = g_string_new (reason);
  g_autofree char *text = NULL;
  const char *first = NULL;
  ElectorNodeId found = ELECTOR_NO_NODE;

  for (ElectorNodeId node = 1; node <= config->n_nodes; node++)
    {
      g_autofree char *crash = g_strdup_printf (_ ("the crash of node %u"), elector_config_get_id (config, node));
      g_autofree char *recovery = g_strdup_printf (_ ("the recovery of node %u"), elector_config_get_id (config, node));

      g_string_replace (rest, crash, "", 1);
      g_string_replace (rest, recovery, "", 1);
    }
  text = g_utf8_casefold (rest->str, -1);
  for (ElectorNodeId node = 1; node <= config->n_nodes; node++)
    {
      g_autofree char *name = g_strdup_printf (_ ("node %u"), elector_config_get_id (config, node));
      g_autofree char *folded = g_utf8_casefold (name, -1);
      const char *at = strstr (text, folded);

      while (at != NULL && g_ascii_isdigit (at[strlen (folded)]))
        at = strstr (at + 1, folded);
      if (at != NULL && (first == NULL || at < first))
        {
          first = at;
          found = node;
        }
    }
  return found;
}

/* The run outlasts the failure when the code is fixed, so its title and description must not claim one. */
static ElectorScenario *
make_check_scenario (const ElectorCheckResult *result, const ElectorProtocol *protocol)
{
  g_autoptr (ElectorScenario) failure = elector_check_result_make_scenario (result, protocol);
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, failure);
  g_free (parts.title);
  g_free (parts.description);
  /* Translators: the title of a simulated run that a check of an assignment has found */
  parts.title = g_strdup_printf (_ ("Run from check %u"), result->number);
  parts.description = g_strdup (_ (result->name));
  return elector_scenario_new (&parts);
}

/* The run uses the editor's own version of the program, so the draft stays open and each edit repeats this run. */
static void
show_failure_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  ElectorCoursework *coursework = elector_window_get_coursework (self);
  const ElectorGrade *grade = coursework != NULL ? elector_coursework_get_finished_checks (coursework) : NULL;
  const ElectorProtocol *protocol =
      elector_scenario_get_config (elector_simulation_get_scenario (elector_window_get_simulation (self)))->protocol;
  guint index = g_variant_get_uint32 (parameter);
  const ElectorCheckResult *result = NULL;
  g_autoptr (ElectorScenario) scenario = NULL;

  if (grade == NULL || index >= grade->results->len)
    return;
  result = elector_grade_get_result (grade, index);
  if (result->parts == NULL || g_strcmp0 (protocol->source, elector_coursework_get_source (coursework)) != 0)
    {
      elector_window_tell (self, _ ("The run cannot be shown, because this version of your code is not running"));
      return;
    }
  scenario = make_check_scenario (result, protocol);
  elector_window_visit (self, elector_visit_new (ELECTOR_VISIT_FAILURE, elector_scenario_get_title (scenario)),
                        elector_run_new (scenario));
  elector_simulation_seek_time (elector_window_get_simulation (self), result->time);
  elector_speech_say (self, elector_scenario_get_title (scenario));
  gtk_widget_activate_action (widget, "win.say-standing", NULL);
  elector_simulate_page_set_node (ELECTOR_SIMULATE_PAGE (elector_window_get_page (self)),
                                  find_named_node (result->reason, elector_scenario_get_config (scenario)));
}

void
elector_window_install_assignment_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.start-assignment", "s", start_action);
  gtk_widget_class_install_action (klass, "win.focus-assignment", "s", focus_tab_action);
  gtk_widget_class_install_action (klass, "win.hand-in", NULL, hand_in_action);
  gtk_widget_class_install_action (klass, "win.leave-assignment", NULL, leave_action);
  gtk_widget_class_install_action (klass, "win.show-failure", "u", show_failure_action);
}
