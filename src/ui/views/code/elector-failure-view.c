/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-failure-view.h"

#include "base/units.h"
#include "run/scenario-program.h"
#include "script/script.h"
#include "session/rerun.h"
#include "ui/widgets/background-job.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

/* A slower version stays undecided. */
#define CPU_LIMIT (20 * ELECTOR_SEC)

struct _ElectorFailureView
{
  ElectorView parent_instance;

  ElectorBugTest test;
  const ElectorProtocol *judged; /* the version that the verdict, or else the job, is about; it is never freed */
  ElectorBackgroundJob *job;
  char *source; /* in the editor */
  gboolean has_problem;

  ElectorRetest verdict;
  char *reason; /* NULL unless the run fails; the next three describe that failure */
  ElectorTime time;
  ElectorBugStatus status;
  gboolean can_play; /* A program that hangs or floods would stop the window. */

  GArray *steps;      /* the ElectorAccountStep of each row, without its text */
  GtkWidget *key_row; /* the marked step, or else the failure; or NULL */

  /* Template children */
  GtkLabel *title;
  GtkWidget *again;
  GtkWidget *back;
  GtkLabel *condition;
  GtkScrolledWindow *scrolled;
  GtkListBox *list;
};

G_DEFINE_FINAL_TYPE (ElectorFailureView, elector_failure_view, ELECTOR_TYPE_VIEW)

/* --- The run on the stage --- */

static const ElectorProtocol *
get_running (ElectorFailureView *self)
{
  return elector_scenario_get_config (elector_simulation_get_scenario (elector_view_get_simulation (self)))->protocol;
}

/* Returns the run of the test as the editor repeats it with the running version. */
static ElectorScenario *
make_run (ElectorFailureView *self)
{
  g_autoptr (ElectorRerun) rerun = elector_rerun_new_for_scenario (self->test.run);

  return elector_rerun_make_scenario (rerun, get_running (self), elector_scenario_get_config (self->test.run)->rules);
}

static gboolean
is_on_stage (ElectorFailureView *self)
{
  ElectorRun *shown = elector_simulation_get_run (elector_view_get_simulation (self));
  g_autoptr (ElectorScenario) run = get_running (self) == self->judged ? make_run (self) : NULL;

  return run != NULL && elector_run_get_last (shown) == NULL
         && elector_scenario_plays_run_of (elector_run_get_scenario (shown), run);
}

/* The run gets the editor's own copy of the program, so each edit repeats it. It then outlasts the failure, and so its
 * title claims none. */
static void
put_on_stage (ElectorFailureView *self, ElectorScenario *found)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, found);
  elector_scenario_parts_use_copy (&parts, get_running (self));
  g_free (parts.title);
  g_free (parts.description);
  parts.title = g_strdup (_ ("Run from Find Bugs"));
  parts.description = g_strdup (gtk_label_get_text (self->condition));
  scenario = elector_scenario_new (&parts);
  elector_simulation_visit (elector_view_get_simulation (self),
                            elector_visit_new (ELECTOR_VISIT_FAILURE, elector_scenario_get_title (scenario)),
                            elector_run_new (scenario), self->time);
}

/* --- The verdict --- */

static char *
format_failure_time (ElectorFailureView *self)
{
  g_autofree char *time = elector_format_seconds (self->time);

  if (self->status == ELECTOR_BUGS_PARTIAL)
    return g_strdup_printf (_ ("This run has a note at %s"), time);
  if (self->status == ELECTOR_BUGS_UNCLAIMED)
    return g_strdup_printf (_ ("This run goes wrong at %s, under faults that are not claimed"), time);
  return g_strdup_printf (
      self->status == ELECTOR_BUGS_WARNING ? _ ("This run looks wrong at %s") : _ ("This run fails at %s"), time);
}

static gboolean
is_current (ElectorFailureView *self)
{
  return self->job == NULL && g_strcmp0 (self->source, self->judged->source) == 0;
}

static char *
format_title (ElectorFailureView *self)
{
  gboolean is_note = self->status == ELECTOR_BUGS_PARTIAL || self->status == ELECTOR_BUGS_UNCLAIMED;

  if (!is_current (self))
    return g_strdup (self->has_problem ? _ ("Not tested: this code does not run") : _ ("Testing this run again…"));
  if (self->verdict == ELECTOR_RETEST_UNDECIDED)
    return g_strdup (_ ("Undecided: this run cannot test the edited code"));
  if (self->verdict == ELECTOR_RETEST_PASSES)
    return g_strdup (_ ("This run cannot tell whether the bug is fixed"));
  if (is_note || self->status != self->test.status
      || g_str_equal (self->source, elector_scenario_get_config (self->test.run)->protocol->source))
    return format_failure_time (self);
  return g_strdup (self->verdict == ELECTOR_RETEST_STILL_FAILS ? _ ("This run still fails after your edit")
                                                               : _ ("This run fails differently after your edit"));
}

/* A run that passes gets no tick, because an edit may only have shifted its timing. */
static void
tell_header (ElectorFailureView *self)
{
  gboolean fails = self->job == NULL && self->reason != NULL;
  g_autofree char *before = fails ? format_failure_time (self) : format_title (self);
  ElectorVerdict tone = self->status == ELECTOR_BUGS_VIOLATED ? ELECTOR_VERDICT_BROKEN_PROMISE : ELECTOR_VERDICT_BROKEN;

  elector_simulation_set_verdict (elector_view_get_simulation (self), fails ? tone : ELECTOR_VERDICT_WAITING, before,
                                  fails ? self->time : ELECTOR_NEVER, self->reason);
}

static void
show_verdict (ElectorFailureView *self)
{
  g_autofree char *title = NULL;
  const char *css_class = NULL;

  if (self->test.run == NULL)
    return;
  title = format_title (self);
  if (is_current (self) && self->reason != NULL && self->status >= ELECTOR_BUGS_WARNING)
    css_class = self->status == ELECTOR_BUGS_VIOLATED ? "error" : "warning";
  gtk_label_set_label (self->title, title);
  gtk_widget_set_css_classes (GTK_WIDGET (self->title), (const char *[]) { "heading", css_class, NULL });
  gtk_widget_set_visible (self->again, self->reason == NULL);
  gtk_widget_set_visible (self->back, self->reason != NULL);
  elector_css_class_set (self->list, "dim-label", !is_current (self));
  if (is_on_stage (self))
    tell_header (self);
}

/* --- The steps --- */

static GtkWidget *
new_margin_label (const char *text, int n_chars)
{
  return g_object_new (GTK_TYPE_LABEL, "label", text, "width-chars", n_chars, "xalign", 1.0, "valign", GTK_ALIGN_START,
                       "css-classes", (const char *[]) { "dim-label", "numeric", NULL }, NULL);
}

/* A row without a time leads nowhere. detail may be NULL. */
static GtkWidget *
add_row (ElectorFailureView *self, ElectorAccountStep step, const char *text, const char *detail)
{
  gboolean has_time = step.time != ELECTOR_NEVER;
  g_autofree char *number = step.number > 0 ? g_strdup_printf ("%u.", step.number) : NULL;
  g_autofree char *time = has_time ? elector_format_seconds (step.time) : NULL;
  g_autofree char *line = step.line > 0 ? g_strdup_printf (_ ("Line %d"), (int) step.line) : NULL;
  g_autofree char *markup = g_markup_printf_escaped (step.is_marked ? "<b>%s</b>%s%s" : "%s%s%s", text,
                                                     detail != NULL ? "\n" : "", detail != NULL ? detail : "");
  g_autoptr (GString) spoken = g_string_new (number);
  GtkBox *box = GTK_BOX (gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6));
  GtkWidget *label = elector_label_new (NULL, has_time ? NULL : "dim-label");
  GtkWidget *row = g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", box, "activatable", has_time && self->can_play, NULL);

  g_object_set (label, "hexpand", TRUE, "max-width-chars", 48, NULL);
  gtk_label_set_markup (GTK_LABEL (label), markup);
  elector_css_class_set (label, "error", step.is_marked && step.number > 0);
  gtk_box_append (box, new_margin_label (number, 3));
  gtk_box_append (box, new_margin_label (time, self->time >= 10 * ELECTOR_SEC ? 8 : 7));
  gtk_box_append (box, label);
  gtk_box_append (box, new_margin_label (line, 0));
  elector_speech_append (spoken, time);
  elector_speech_append (spoken, gtk_label_get_text (GTK_LABEL (label)));
  elector_speech_append (spoken, line);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row), GTK_ACCESSIBLE_PROPERTY_LABEL, spoken->str, -1);
  gtk_list_box_append (self->list, row);
  gtk_list_box_row_set_selectable (GTK_LIST_BOX_ROW (row), FALSE);
  step.text = NULL;
  g_array_append_val (self->steps, step);
  return row;
}

static void
add_remark (ElectorFailureView *self, const char *text)
{
  add_row (self, (ElectorAccountStep) { .time = ELECTOR_NEVER }, text, NULL);
}

/* The last row is the failure. It leads to the last step, unless it is a missed deadline. */
static void
add_steps (ElectorFailureView *self, const ElectorBugFinding *finding)
{
  const ElectorAccount *account = finding->account;
  ElectorAccountStep end = { .time = self->time, .is_marked = TRUE };
  gboolean is_in_step =
      ((ELECTOR_SAFETY_PROPERTIES | ELECTOR_CRITERION_BIT (NO_ERROR)) >> finding->failure.criterion & 1) != 0;
  g_autofree char *nodes = account != NULL ? g_strjoinv ("\n", account->nodes) : NULL;
  GtkWidget *row = NULL;

  for (guint i = 0; account != NULL && i < account->steps->len; i++)
    {
      const ElectorAccountStep *step = &g_array_index (account->steps, ElectorAccountStep, i);

      if (step->number == 0)
        add_remark (self, step->text);
      else
        row = add_row (self, *step, step->text, step->is_marked ? account->breach : NULL);
      self->key_row = step->is_marked ? row : self->key_row;
      end.line = is_in_step && step->time == end.time ? step->line : 0;
      end.position = end.line > 0 ? step->position : 0;
    }

  /* Two lasting leaders are found long after the last step, and the events at that time explain nothing. */
  if (self->key_row == NULL && account != NULL
      && (elector_leader_checks_list_schedules (1U << finding->failure.criterion) >> ELECTOR_SCHEDULE_SPLIT & 1) != 0)
    self->key_row = row;
  row = add_row (self, end, self->reason, nodes);
  self->key_row = self->key_row != NULL ? self->key_row : row;
  if (finding->remark != NULL && (account == NULL || g_strcmp0 (finding->remark, account->breach) != 0))
    add_remark (self, finding->remark);
}

/* Waits until the key row has a size, and then scrolls it to the lower part, below the steps that lead to it. */
static gboolean
reveal_cb (GtkWidget *widget, GdkFrameClock *clock, gpointer data)
{
  ElectorFailureView *self = ELECTOR_FAILURE_VIEW (widget);
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (self->scrolled);
  graphene_rect_t bounds;

  if (self->key_row == NULL || !gtk_widget_get_mapped (widget))
    return G_SOURCE_REMOVE;
  if (gtk_widget_get_height (self->key_row) == 0
      || !gtk_widget_compute_bounds (self->key_row, GTK_WIDGET (self->list), &bounds))
    return G_SOURCE_CONTINUE;
  gtk_adjustment_set_value (
      adjustment, bounds.origin.y - MAX (gtk_adjustment_get_page_size (adjustment) - bounds.size.height, 0) * 0.7);
  return G_SOURCE_REMOVE;
}

/* finding is NULL if the run does not fail. */
static void
take_verdict (ElectorFailureView *self, ElectorRetest verdict, const ElectorBugFinding *finding)
{
  self->verdict = verdict;
  self->key_row = NULL;
  g_clear_pointer (&self->reason, g_free);
  for (; self->steps->len > 0; g_array_set_size (self->steps, self->steps->len - 1))
    gtk_list_box_remove (self->list, gtk_widget_get_last_child (GTK_WIDGET (self->list)));
  if (finding != NULL)
    {
      self->reason = g_utf8_make_valid (finding->failure.reason, -1);
      self->time = finding->failure.time;
      self->status = finding->status;
      self->can_play = finding->account != NULL && finding->failure.status != ELECTOR_EXECUTION_FLOOD;
      add_steps (self, finding);
      gtk_widget_add_tick_callback (GTK_WIDGET (self), reveal_cb, NULL, NULL);
    }
  else
    add_remark (self,
                verdict == ELECTOR_RETEST_PASSES
                    ? _ ("An edit can change the timing of one run and leave the bug. Find Bugs tries other runs.")
                    : _ ("The run exceeds a limit, or the property that it violated is no longer checked."));
  show_verdict (self);
}

static void
activate_cb (ElectorFailureView *self, GtkListBoxRow *row)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);
  ElectorAccountStep step = g_array_index (self->steps, ElectorAccountStep, gtk_list_box_row_get_index (row));
  g_autoptr (ElectorScenario) run = NULL;
  ElectorTrace *trace = NULL;

  if (!is_current (self) || get_running (self) != self->judged)
    return;
  elector_simulation_set_playing (simulation, FALSE);
  run = is_on_stage (self) ? NULL : make_run (self);
  if (run != NULL)
    put_on_stage (self, run);
  elector_simulation_seek_time (simulation, step.time);
  trace = elector_simulation_get_trace (simulation);
  if (step.position > 0 && step.position < elector_trace_get_length (trace))
    elector_simulation_seek (simulation, elector_trace_find_event_end (trace, step.position));
  g_signal_emit_by_name (self, "shown", step.line);
}

/* Highlights the row of the event at the cursor. */
static void
elector_failure_view_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorFailureView *self = ELECTOR_FAILURE_VIEW (view);
  guint position = elector_simulation_get_position (simulation);
  guint event = position > 0 ? elector_trace_find_event (elector_simulation_get_trace (simulation), position - 1) : 0;
  gboolean is_shown = self->job == NULL && elector_simulation_get_verdict (simulation, NULL) != NULL;

  for (guint i = 0; i < self->steps->len; i++)
    {
      const ElectorAccountStep *step = &g_array_index (self->steps, ElectorAccountStep, i);

      elector_css_class_set (gtk_list_box_get_row_at_index (self->list, (int) i), "current",
                             is_shown && step->number > 0 && step->position == event);
    }
}

/* --- Testing another version --- */

typedef struct
{
  ElectorBugTest test;
  const ElectorProtocol *version;
  ElectorBugReport *report;
  ElectorScript *script;
  ElectorRetest verdict;
} Job;

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *background)
{
  Job *self = data;
  g_auto (ElectorEffort) effort = { 0 };
  ElectorPlan plan;

  self->script = elector_script_new_python (elector_script_get_file_name (self->version->script), self->version->source,
                                            NULL, NULL);
  if (self->script == NULL || !elector_protocol_check_declarations (elector_script_get_protocol (self->script), NULL))
    return;
  elector_plan_init_for_bugs (&plan, elector_script_get_protocol (self->script));
  elector_effort_init (&effort, plan.config.protocol, CPU_LIMIT, cancellable);
  self->verdict = elector_bug_test_run (&self->test, &plan, &effort, self->report);
  elector_script_sleep (self->script);
}

static void
job_done (gpointer owner, gpointer data)
{
  ElectorFailureView *self = owner;
  const Job *job = data;
  ElectorRetest before = self->verdict;

  /* A shorter list must not move the code that is being typed. */
  gtk_widget_set_size_request (GTK_WIDGET (self->list), -1, gtk_widget_get_height (GTK_WIDGET (self->scrolled)));
  take_verdict (self, job->verdict, job->report->findings->len > 0 ? job->report->findings->pdata[0] : NULL);
  if (!is_current (self))
    return;
  if (before != job->verdict && job->verdict != ELECTOR_RETEST_PASSES)
    elector_speech_say (self, gtk_label_get_text (self->title));
  g_signal_emit_by_name (self, "tested", job->verdict == ELECTOR_RETEST_PASSES);
}

static void
free_job (gpointer data)
{
  Job *self = data;

  elector_bug_report_free (self->report);
  g_clear_pointer (&self->script, elector_script_free);
  g_object_unref (self->test.run);
  g_free (self);
}

void
elector_failure_view_set_source (ElectorFailureView *self, const char *source, gboolean has_problem)
{
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, job_done, free_job };
  Job *job = NULL;

  if (self->test.run == NULL)
    return;
  g_free (self->source);
  self->source = g_strdup (source);
  self->has_problem = has_problem;
  if (get_running (self) != self->judged && g_strcmp0 (get_running (self)->source, source) == 0)
    {
      self->judged = get_running (self);
      job = g_new (Job, 1);
      *job = (Job) { elector_failure_view_copy_test (self), self->judged, elector_bug_report_new () };
      elector_background_job_start (&self->job, &funcs, job, self);
    }
  show_verdict (self);
}

/* --- The widget --- */

void
elector_failure_view_show (ElectorFailureView *self, const ElectorBugFinding *finding, const char *condition)
{
  g_autofree char *text = g_strdup_printf (_ ("%s · %u nodes"), condition,
                                           elector_scenario_get_config (finding->failure.scenario)->n_nodes);

  elector_failure_view_forget (self);
  self->judged = get_running (self);
  self->source = g_strdup (self->judged->source);
  elector_bug_test_init (&self->test, finding, self->judged);
  gtk_label_set_label (self->condition, text);
  gtk_widget_set_size_request (GTK_WIDGET (self->list), -1, -1);
  take_verdict (self, ELECTOR_RETEST_STILL_FAILS, finding);
  elector_simulation_set_playing (elector_view_get_simulation (self), FALSE);
  if (self->can_play)
    activate_cb (self, GTK_LIST_BOX_ROW (self->key_row));
  else
    {
      put_on_stage (self, finding->failure.scenario);
      g_signal_emit_by_name (self, "shown", 0);
    }
  tell_header (self);
  gtk_widget_grab_focus (self->key_row);
}

void
elector_failure_view_show_again (ElectorFailureView *self)
{
  if (self->key_row != NULL && self->can_play && !is_on_stage (self))
    activate_cb (self, GTK_LIST_BOX_ROW (self->key_row));
}

/* The header keeps a failure for as long as its run is on the stage. */
void
elector_failure_view_forget (ElectorFailureView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  if (simulation != NULL && self->test.run != NULL && (self->job != NULL || self->reason == NULL))
    elector_simulation_set_verdict (simulation, ELECTOR_VERDICT_WAITING, NULL, 0, NULL);
  elector_background_job_abandon (&self->job);
  g_clear_object (&self->test.run);
  g_clear_pointer (&self->source, g_free);
  g_clear_pointer (&self->reason, g_free);
  self->key_row = NULL;
}

ElectorBugTest
elector_failure_view_copy_test (ElectorFailureView *self)
{
  if (self->test.run != NULL)
    g_object_ref (self->test.run);
  return self->test;
}

static void
elector_failure_view_changed (ElectorView *view, ElectorSimulation *simulation)
{
  elector_failure_view_forget (ELECTOR_FAILURE_VIEW (view));
  if (simulation != NULL)
    g_signal_connect_object (simulation, "notify::trace", G_CALLBACK (show_verdict), view, G_CONNECT_SWAPPED);
}

static void
elector_failure_view_dispose (GObject *object)
{
  ElectorFailureView *self = ELECTOR_FAILURE_VIEW (object);

  elector_view_set_simulation (self, NULL);
  G_OBJECT_CLASS (elector_failure_view_parent_class)->dispose (object);
  g_clear_pointer (&self->steps, g_array_unref);
}

static void
elector_failure_view_class_init (ElectorFailureViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_failure_view_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_failure_view_update;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_failure_view_changed;
  g_signal_new ("shown", ELECTOR_TYPE_FAILURE_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_UINT);
  g_signal_new ("tested", ELECTOR_TYPE_FAILURE_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_BOOLEAN);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-failure-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorFailureView, title, again, back, condition, scrolled, list);
  ELECTOR_BIND_CALLBACKS (widget_class, activate_cb);
}

static void
elector_failure_view_init (ElectorFailureView *self)
{
  self->steps = g_array_new (FALSE, FALSE, sizeof (ElectorAccountStep));
  gtk_widget_init_template (GTK_WIDGET (self));
}
