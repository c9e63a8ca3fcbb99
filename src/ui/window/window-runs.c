/* SPDX-License-Identifier: GPL-3.0-or-later */

/* How runs come onto the Simulate page and leave it: the window's side of open, visit, Back and Undo. */

#include "window-private.h"

#include "protocols/registry.h"
#include "run/elector-library.h"
#include "run/scenario-point.h"
#include "ui/views/lesson/elector-lesson-bar.h"
#include "ui/views/replay/elector-loss-list.h"
#include "ui/widgets/speech.h"
#include "window-editor.h"

#include <glib/gi18n.h>

/* After Back to another page, only a toast says where the user's run is. */
#define BACK_TOAST_SECONDS 15

/* Shows the Simulate page. Returns the interned name of the page that it has left, or NULL. */
const char *
elector_window_show_simulate (ElectorWindow *self)
{
  const char *page = g_intern_string (adw_view_stack_get_visible_child_name (self->pages));

  if (g_str_equal (page, "simulate"))
    return NULL;
  g_set_weak_pointer (&self->left_from, gtk_root_get_focus (GTK_ROOT (self)));
  adw_view_stack_set_visible_child_name (self->pages, "simulate");
  return page;
}

/* --- Open --- */

/* Opens a scenario, which may have come from file, and plays it, unless it starts at its point. The page comes first:
 * what is offered there, to undo this, stays. */
static void
open_scenario (ElectorWindow *self, ElectorScenario *scenario, GFile *file)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTime start =
      elector_scenario_starts_at_point (scenario) ? elector_scenario_find_point (scenario, NULL) : ELECTOR_NEVER;
  g_autoptr (ElectorBranches) branches = elector_branches_new_at (run, start != ELECTOR_NEVER ? start : -1);
  g_autoptr (ElectorContext) context = elector_context_new ();

  context->document->name = file != NULL ? g_file_get_basename (file) : NULL;
  elector_window_complain (self, NULL);
  elector_window_show_simulate (self);
  elector_simulation_open (self->simulation, branches, context);
  elector_simulation_set_playing (self->simulation, start == ELECTOR_NEVER);
}

/* In front of a showdown, a scenario becomes its script if other algorithms can play the scenario. */
static gboolean
becomes_script (ElectorWindow *self, ElectorScenario *scenario)
{
  return elector_window_is_showdown (self) && elector_showdown_can_play (scenario);
}

/* Runs a scenario that was just read, or says why it could not be; then everything stays as it is. */
static void
run_or_complain (ElectorWindow *self, ElectorScenario *scenario, GFile *file, const GError *error)
{
  if (scenario == NULL)
    {
      elector_window_complain (self, error);
      return;
    }
  if (becomes_script (self, scenario))
    {
      elector_window_complain (self, NULL);
      elector_showdown_set_script (self->showdown, scenario);
      elector_player_set_playing (elector_window_get_player (self), TRUE);
    }
  else
    open_scenario (self, scenario, file);
  elector_window_focus_page (self);
}

static void
new_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (ElectorScenario) scenario = elector_library_new_opening ();

  run_or_complain (ELECTOR_WINDOW (widget), scenario, NULL, NULL);
}

static void
show_scenario_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorScenario) scenario = elector_library_load (g_variant_get_string (parameter, NULL), &error);

  run_or_complain (ELECTOR_WINDOW (widget), scenario, NULL, error);
}

/* Moves a run that was just opened to the time at which it was left, which may take long. */
void
elector_window_reach_cursor (ElectorWindow *self, ElectorTime time)
{
  if (elector_simulation_get_time (self->simulation) < time)
    gtk_widget_activate_action (GTK_WIDGET (self->simulate), "moves.go-to-time", "x", time);
  if (!elector_run_is_faithful (elector_simulation_get_run (self->simulation)))
    elector_window_tell (self, _ ("Some interventions in this run could not be replayed as recorded"));
}

/* Opens a run where it was left. */
void
elector_window_resume_run (ElectorWindow *self, ElectorBranches *branches, const ElectorRunSource *source)
{
  ElectorTime time = elector_branch_get_time (elector_branches_get_current (branches));

  elector_window_complain (self, NULL);
  elector_window_show_simulate (self);
  elector_document_open (self->files.document, branches, source);
  elector_window_reach_cursor (self, time);
  elector_window_focus_page (self);
}

/* A run waits where it was left. A scenario plays from its beginning, and so does a run that has not begun. Only a
 * saved run keeps its file, because Save must not turn a scenario into a run. */
void
elector_window_show_run (ElectorWindow *self, ElectorBranches *branches, const ElectorRunSource *source,
                         gboolean is_saved_run)
{
  GFile *file = source->file;
  ElectorBranch *branch = elector_branches_get_current (branches);
  ElectorScenario *scenario = elector_run_get_scenario (elector_branch_get_run (branch));
  gboolean is_at_start = !elector_branches_have_work (branches) && elector_branch_get_time (branch) == 0;

  if (is_at_start && (!is_saved_run || file == NULL || becomes_script (self, scenario)))
    {
      run_or_complain (self, scenario, file, NULL);
      return;
    }
  elector_window_resume_run (self, branches, source);
  if (is_at_start)
    elector_simulation_set_playing (self->simulation, TRUE);
}

/* --- Visit --- */

static ElectorVisit *
get_visit (ElectorWindow *self)
{
  return elector_simulation_get_context (self->simulation)->visit;
}

/* Shows a run from its start, while the user's run waits. It takes over visit and run. */
void
elector_window_visit (ElectorWindow *self, ElectorVisit *visit, ElectorRun *run)
{
  elector_window_complain (self, NULL);
  visit->page = elector_window_show_simulate (self);
  elector_simulation_visit (self->simulation, visit, run, -1);
  elector_window_focus_page (self);
}

/* Visits a scenario at a time, and plays on from there if plays is set. */
void
elector_window_show_scenario (ElectorWindow *self, ElectorScenario *scenario, ElectorTime time, gboolean plays)
{
  elector_window_visit (self, elector_visit_new (ELECTOR_VISIT_PLAIN, NULL), elector_run_new (scenario));
  elector_simulation_seek_time (self->simulation, time);
  elector_simulation_set_playing (self->simulation, plays);
}

/* The first picture answers why one has opened them. */
void
elector_window_show_logs (ElectorWindow *self, ElectorRecording *recording)
{
  elector_window_visit (self, elector_visit_new (ELECTOR_VISIT_PLAIN, NULL), elector_run_new_recorded (recording));
  elector_loss_list_show_worst (self->simulation);
}

/* Shows an algorithm with some options, and explains a line of its code. */
static void
show_line_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  g_autoptr (ElectorScenario) standard = elector_library_new_opening ();
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;
  const char *id;
  guint32 rules, line;

  g_variant_get (parameter, "(&suu)", &id, &rules, &line);
  elector_scenario_parts_copy (&parts, standard);
  elector_scenario_parts_set_protocol (&parts, elector_registry_find_protocol (id));
  elector_scenario_parts_resize (&parts,
                                 elector_protocol_get_default_size (parts.config.protocol, ELECTOR_STANDARD_NODES));
  parts.config.rules = rules;
  scenario = elector_scenario_new (&parts);
  elector_window_show_scenario (self, scenario, 0, FALSE);
  elector_simulate_page_show_line (ELECTOR_SIMULATE_PAGE (elector_window_show_page (self, "simulate")), line);
}

/* Shows a scenario that comes with the program at a time, and perhaps plays on from there. */
static void
show_moment_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  const char *id;
  gboolean plays;
  gint64 time;

  g_variant_get (parameter, "(&sxb)", &id, &time, &plays);
  scenario = elector_library_load (id, NULL);
  /* A button acts a moment after its key was pressed, and may have lost its time by then. */
  if (scenario != NULL && time != ELECTOR_NEVER)
    elector_window_show_scenario (ELECTOR_WINDOW (widget), scenario, time, plays);
}

/* The lesson player begins its own visit, and knows nothing of pages. */
static void
set_lesson_page (ElectorWindow *self, const char *page)
{
  if (page != NULL)
    get_visit (self)->page = page;
  elector_window_update_titles (self);
}

void
elector_window_show_lesson (ElectorWindow *self, ElectorLesson *lesson)
{
  const char *page = elector_window_show_simulate (self);

  elector_window_complain (self, NULL);
  elector_simulate_page_start_lesson (self->simulate, lesson);
  set_lesson_page (self, page);
}

/* Starts a lesson at a step, which counts from 0. */
static void
show_lesson_step_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  GtkWidget *bar = elector_simulate_page_get_lesson_bar (ELECTOR_WINDOW (widget)->simulate);
  const char *id;
  guint32 step;

  g_variant_get (parameter, "(&su)", &id, &step);
  gtk_widget_activate_action (widget, "win.start-lesson", "s", id);
  gtk_widget_activate_action (bar, "lesson.start-at", "u", step);
}

static void
show_course_end_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorLessonBar *bar = ELECTOR_LESSON_BAR (elector_simulate_page_get_lesson_bar (ELECTOR_WINDOW (widget)->simulate));
  g_autoptr (GPtrArray) course = elector_lesson_load_all (FALSE);
  const char *page;

  if (course->len == 0)
    return;
  page = elector_window_show_simulate (ELECTOR_WINDOW (widget));
  elector_lesson_player_start_at_end (elector_lesson_bar_get_player (bar), course->pdata[course->len - 1]);
  set_lesson_page (ELECTOR_WINDOW (widget), page);
  elector_lesson_bar_focus (bar);
}

static void
start_lesson_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorLesson) lesson = elector_lesson_load (g_variant_get_string (parameter, NULL), &error);

  if (lesson != NULL)
    elector_window_show_lesson (ELECTOR_WINDOW (widget), lesson);
  else
    elector_window_complain (ELECTOR_WINDOW (widget), error);
}

/* --- Back, Undo and Redo --- */

/* The page's shortcuts work only while the focus is in it. A menu, or a widget that has gone, must not keep the focus.
 */
static void
keep_focus (ElectorWindow *self)
{
  GtkWidget *focus = gtk_root_get_focus (GTK_ROOT (self));

  if (!self->hall.on
      && (focus == NULL || !gtk_widget_get_mapped (focus) || !gtk_widget_is_sensitive (focus)
          || gtk_widget_is_ancestor (focus, GTK_WIDGET (self->menu_button))))
    elector_window_focus_page (self);
}

static void
back_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  const char *page = get_visit (self) != NULL ? get_visit (self)->page : NULL;

  elector_simulation_go_back (self->simulation);
  if (page != NULL)
    {
      adw_view_stack_set_visible_child_name (self->pages, page);
      elector_window_focus_page (self);
    }
  keep_focus (self);
  if (page != NULL
      && (elector_document_get_modified (self->files.document)
          || elector_document_get_file (self->files.document) != NULL))
    elector_window_offer_for (self, _ ("Your run is back on the Simulate page"), _ ("Show My Run"),
                              "win.show-page::simulate", BACK_TOAST_SECONDS);
  elector_speech_say (self, page != NULL ? gtk_label_get_text (self->page_label) : _ ("You are back in your run."));
}

/* Undo, or redo: in the text that is being edited, or else in the run. The actions "…-run" never apply to text. */
static void
undo_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorWindow *self = ELECTOR_WINDOW (widget);
  gboolean redoes = g_str_has_prefix (name, "win.redo");

  if (!g_str_has_suffix (name, "-run") && !elector_window_is_showdown (self) && elector_window_undo_text (self, redoes))
    return;
  elector_window_dismiss_offer (self);
  if (!elector_window_is_showdown (self))
    elector_window_show_simulate (self);
  (redoes ? elector_player_redo : elector_player_undo) (elector_window_get_player (self));
  keep_focus (self);
}

void
elector_window_install_run_actions (GtkWidgetClass *klass)
{
  gtk_widget_class_install_action (klass, "win.undo", NULL, undo_action);
  gtk_widget_class_install_action (klass, "win.undo-run", NULL, undo_action);
  gtk_widget_class_install_action (klass, "win.redo-run", NULL, undo_action);
  gtk_widget_class_install_action (klass, "win.back", NULL, back_action);
  gtk_widget_class_install_action (klass, "win.new", NULL, new_action);
  gtk_widget_class_install_action (klass, "win.redo", NULL, undo_action);
  gtk_widget_class_install_action (klass, "win.show-scenario", "s", show_scenario_action);
  gtk_widget_class_install_action (klass, "win.show-line", "(suu)", show_line_action);
  gtk_widget_class_install_action (klass, "win.show-moment", "(sxb)", show_moment_action);
  gtk_widget_class_install_action (klass, "win.start-lesson", "s", start_lesson_action);
  gtk_widget_class_install_action (klass, "win.show-lesson-step", "(su)", show_lesson_step_action);
  gtk_widget_class_install_action (klass, "win.show-course-end", NULL, show_course_end_action);
}
