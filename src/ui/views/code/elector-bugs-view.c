/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-bugs-view.h"

#include "checker/verdicts.h"
#include "elector-failure-view.h"
#include "script/python-lines.h"
#include "search/scouts.h"
#include "ui/widgets/elector-job-bar.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>

/* In place of the index of a finding. */
#define COMPARISON G_MAXUINT32

/* The CPU time of a search that the user has not asked for. */
#define AUTOMATIC_EFFORT (10 * ELECTOR_SEC)

/* A reference-counted box, which the card shares with the thread. */
typedef struct
{
  char *file_name;
  char *source;
  char *original;
  ElectorBugTest first;
  gboolean is_automatic; /* It follows an edit after which first passes, and ends with the condition of that run. */
  ElectorBackgroundJob *background;
  ElectorScouts *scouts; /* during the search; may be NULL */

  /* The card reads these once the thread has ended. */
  ElectorScript *script;
  ElectorScript *first_script; /* of a search that had to be repeated; the card may still show one of its reports */
  ElectorMutation *mutation;
  ElectorLineTrial *trial;
  GError *error;

  GMutex lock;
  ElectorBugReport *report; /* the latest */
  gboolean compares;
} Job;

typedef struct
{
  GtkWidget *widget;
  GtkImage *icon;
  GtkLabel *name;
  GtkLabel *word;
  GtkBox *findings;
  ElectorBugStatus status;
  GString *text; /* of its findings, for screen readers */
} Row;

struct _ElectorBugsView
{
  ElectorView parent_instance;

  Job *job;                 /* or NULL */
  ElectorBugReport *report; /* as it is shown */
  ElectorTrialView *trial_view;
  char *source;             /* in the editor */
  GSimpleAction *tolerance; /* Its state is the word that the source declares, or "". Borrowed. */
  Row rows[ELECTOR_BUG_ROWS + 1];
  gboolean is_old;
  gboolean visits_failure;
  const ElectorBugFinding *tested; /* the one of the report whose steps were shown last, or NULL */

  /* Template children */
  GtkLabel *title;
  GtkWidget *go_on;
  GtkWidget *close;
  GtkWidget *choice;
  GtkLabel *declared;
  GtkLabel *advice;
  GtkListBox *list;
  GtkLabel *problem;
  ElectorFailureView *failure;
  GtkWidget *details;
  GtkLabel *notes;
  ElectorJobBar *job_bar;
};

G_DEFINE_FINAL_TYPE (ElectorBugsView, elector_bugs_view, ELECTOR_TYPE_VIEW)

/* --- The thread --- */

static void
clear_job (gpointer data)
{
  Job *self = data;

  elector_bug_report_free (self->report);
  g_clear_pointer (&self->trial, elector_line_trial_free);
  g_clear_pointer (&self->mutation, elector_mutation_free);
  g_clear_pointer (&self->script, elector_script_free);
  g_clear_pointer (&self->first_script, elector_script_free);
  g_clear_error (&self->error);
  g_clear_object (&self->first.run);
  g_mutex_clear (&self->lock);
  g_free (self->file_name);
  g_free (self->source);
  g_free (self->original);
}

static void
release_job (gpointer job)
{
  g_atomic_rc_box_release_full (job, clear_job);
}

static void
publish (const ElectorBugReport *report, double fraction, gpointer data)
{
  Job *self = data;

  if (elector_scouts_demand_repeat (self->scouts))
    return;
  g_mutex_lock (&self->lock);
  elector_bug_report_free (self->report);
  self->report = elector_bug_report_copy (report);
  g_mutex_unlock (&self->lock);
  elector_background_job_report (_ ("Searching…"), fraction > 0 ? fraction : -1, self->background);
}

static void
compare (Job *self, const ElectorProtocol *protocol, GCancellable *cancellable)
{
  g_autoptr (ElectorScenario) run =
      elector_scenario_new_standard (protocol, ELECTOR_STANDARD_NODES, ELECTOR_STANDARD_SEED);

  g_atomic_int_set (&self->compares, TRUE);
  if (self->mutation == NULL)
    self->mutation = elector_mutation_new_for_changes (run, self->original, NULL);
  self->trial =
      elector_mutation_try (self->mutation, cancellable, elector_background_job_report, self->background, &self->error);
}

/* Loads the program, and searches it. Returns NULL after an error, or if the search must be repeated with one thread.
 */
static ElectorBugReport *
search (Job *self, guint n_threads, GCancellable *cancellable)
{
  g_autoptr (ElectorBugReport) report = NULL;
  g_auto (ElectorEffort) effort = { 0 };
  ElectorPlan plan;

  self->script = elector_script_new_python (self->file_name, self->source, NULL, &self->error);
  if (self->script != NULL
      && !elector_protocol_check_declarations (elector_script_get_protocol (self->script), &self->error))
    g_clear_pointer (&self->script, elector_script_free);
  if (self->script == NULL)
    return NULL;
  elector_plan_init_for_bugs (&plan, elector_script_get_protocol (self->script));
  elector_effort_init (&effort, plan.config.protocol, self->is_automatic ? AUTOMATIC_EFFORT : 0, cancellable);
  effort.scouts = self->scouts = elector_scouts_new (plan.config.protocol, n_threads);
  report = self->is_automatic ? elector_find_bugs (&plan, self->first.found_in + 1, NULL, &effort, publish, self)
                              : elector_find_bugs (&plan, ELECTOR_BUG_ROWS, &self->first, &effort, publish, self);
  if (elector_scouts_demand_repeat (self->scouts))
    g_clear_pointer (&report, elector_bug_report_free);
  g_clear_pointer (&self->scouts, elector_scouts_free);
  elector_script_sleep (self->script);
  return g_steal_pointer (&report);
}

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *background)
{
  Job *self = data;
  g_autoptr (ElectorBugReport) report = NULL;
  gboolean goes_on = self->original != NULL && !self->is_automatic;

  self->background = background;
  report = search (self, 0, cancellable);
  if (report == NULL && self->error == NULL)
    {
      self->first_script = g_steal_pointer (&self->script);
      report = search (self, 1, cancellable);
    }
  if (report == NULL)
    return;
  publish (report, 1, self);
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    goes_on &= report->rows[i].status != ELECTOR_BUGS_VIOLATED;
  if (goes_on && !g_cancellable_is_cancelled (cancellable))
    compare (self, elector_script_get_protocol (self->script), cancellable);
}

/* --- Rows --- */

static const struct
{
  const char *icon;
  const char *css_class;
  const char *word;
} looks[] = {
  [ELECTOR_BUGS_NOT_TRIED] = { NULL, "dim-label", N_ ("not tried") },
  [ELECTOR_BUGS_RUNNING] = { "edit-find-symbolic", "dim-label", N_ ("searching…") },
  [ELECTOR_BUGS_NOTHING_FOUND] = { "elector-holds-symbolic", "success", N_ ("nothing found") },
  [ELECTOR_BUGS_PARTIAL] = { "elector-hint-symbolic", "dim-label", N_ ("nothing found") },
  [ELECTOR_BUGS_SHARED] = { "elector-hint-symbolic", "dim-label", N_ ("like the original") },
  [ELECTOR_BUGS_UNCLAIMED] = { "elector-hint-symbolic", "dim-label", N_ ("not claimed") },
  [ELECTOR_BUGS_UNDECIDED] = { "dialog-question-symbolic", "dim-label", N_ ("undecided") },
  [ELECTOR_BUGS_WARNING] = { "dialog-warning-symbolic", "warning", N_ ("warning") },
  [ELECTOR_BUGS_VIOLATED] = { "dialog-error-symbolic", "error", N_ ("fails") },
};

static void
add_row (ElectorBugsView *self, Row *row, const char *name)
{
  GtkGrid *grid = g_object_new (GTK_TYPE_GRID, "column-spacing", 8, NULL);

  *row = (Row) { g_object_new (GTK_TYPE_LIST_BOX_ROW, "activatable", FALSE, "child", grid, NULL),
                 g_object_new (GTK_TYPE_IMAGE, "accessible-role", GTK_ACCESSIBLE_ROLE_PRESENTATION, NULL),
                 GTK_LABEL (elector_label_new (name, NULL)),
                 g_object_new (GTK_TYPE_LABEL, "wrap", TRUE, "xalign", 1.0, NULL),
                 GTK_BOX (gtk_box_new (GTK_ORIENTATION_VERTICAL, 4)),
                 .text = g_string_new (NULL) };
  gtk_widget_set_hexpand (GTK_WIDGET (row->name), TRUE);
  gtk_widget_add_css_class (GTK_WIDGET (row->word), "dim-label");
  gtk_grid_attach (grid, GTK_WIDGET (row->icon), 0, 0, 1, 1);
  gtk_grid_attach (grid, GTK_WIDGET (row->name), 1, 0, 1, 1);
  gtk_grid_attach (grid, GTK_WIDGET (row->word), 2, 0, 1, 1);
  gtk_grid_attach (grid, GTK_WIDGET (row->findings), 1, 1, 2, 1);
  gtk_list_box_append (self->list, row->widget);
  gtk_list_box_row_set_selectable (GTK_LIST_BOX_ROW (row->widget), FALSE);
}

/* An old result has no colors, and a new one is spoken. What a milder condition has shown is not looked for again, so
 * the rows after it are not green. */
static void
set_status (ElectorBugsView *self, Row *row, ElectorBugStatus status)
{
  gboolean follows_finding = FALSE;
  g_autofree char *label = NULL;

  for (const Row *milder = self->rows; milder < row && status == ELECTOR_BUGS_NOTHING_FOUND; milder++)
    follows_finding |= milder->status == ELECTOR_BUGS_WARNING || milder->status == ELECTOR_BUGS_SHARED
                       || milder->status == ELECTOR_BUGS_UNCLAIMED;
  gtk_image_set_from_icon_name (row->icon, looks[status].icon);
  gtk_widget_set_css_classes (
      GTK_WIDGET (row->icon),
      (const char *[]) { self->is_old || follows_finding ? "dim-label" : looks[status].css_class, NULL });
  gtk_label_set_label (row->word, follows_finding ? _ ("nothing else") : _ (looks[status].word));
  if (status == ELECTOR_BUGS_PARTIAL)
    gtk_label_set_label (row->word, self->report->rows[row - self->rows].gap);
  label =
      g_strdup_printf ("%s: %s. %s", gtk_label_get_text (row->name), gtk_label_get_text (row->word), row->text->str);
  elector_css_class_set (row->name, "heading", status >= ELECTOR_BUGS_WARNING);
  gtk_accessible_update_property (GTK_ACCESSIBLE (row->widget), GTK_ACCESSIBLE_PROPERTY_LABEL, label, -1);
  if (status != row->status && status > ELECTOR_BUGS_RUNNING && !self->is_old)
    elector_speech_say (self, label);
  row->status = status;
}

/* remark may be NULL. */
static void
add_finding (Row *row, const char *text, const char *remark, gboolean has_run, guint32 index)
{
  g_autofree char *both = g_strjoin ("\n", text, remark, NULL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 8);
  GtkWidget *label = elector_label_new (both, NULL);
  GtkWidget *button = gtk_button_new_with_label (_ ("Show It"));

  g_object_set (label, "hexpand", TRUE, "max-width-chars", 60, NULL);
  g_object_set (button, "valign", GTK_ALIGN_START, "visible", has_run, NULL);
  gtk_actionable_set_action_target (GTK_ACTIONABLE (button), "u", index);
  gtk_actionable_set_action_name (GTK_ACTIONABLE (button), "bugs.show");
  gtk_accessible_update_property (GTK_ACCESSIBLE (button), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text, -1);
  gtk_box_append (GTK_BOX (box), label);
  gtk_box_append (GTK_BOX (box), button);
  gtk_box_append (row->findings, box);
  elector_speech_append (row->text, both);
}

static void
offer_partitions (Row *row)
{
  gtk_box_append (row->findings, g_object_new (GTK_TYPE_BUTTON, "label", _ ("Declare \"partitions\""), "halign",
                                               GTK_ALIGN_START, "action-target", g_variant_new_string ("partitions"),
                                               "action-name", "tolerance.declare", NULL));
}

/* The comparison with the original decides the title if it is worse than all conditions. */
static char *
format_title (ElectorBugsView *self)
{
  ElectorBugStatus compared = self->rows[ELECTOR_BUG_ROWS].status;
  ElectorBugStatus worst = ELECTOR_BUGS_NOT_TRIED;

  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    worst = MAX (worst, self->rows[i].status);
  if (self->is_old)
    return g_strdup (_ ("Old result, for the code before your edit"));
  if (elector_job_bar_is_running (self->job_bar))
    return g_strdup (self->job->is_automatic ? _ ("Your edit has changed the run. Searching again…")
                                             : _ ("Trying conditions from mild to harsh…"));
  if (compared >= ELECTOR_BUGS_WARNING && compared > worst)
    return g_strdup (compared == ELECTOR_BUGS_VIOLATED ? _ ("The program fails in a run that the original passes.")
                                                       : _ ("The program behaves differently from the original."));
  if (compared == ELECTOR_BUGS_UNDECIDED && compared > worst)
    return g_strdup (_ ("Undecided."));
  return elector_bug_report_format_verdict (self->report);
}

static void
update_title (ElectorBugsView *self)
{
  g_autofree char *title = format_title (self);
  const ElectorBugFinding *worst = elector_bug_report_find_worst (self->report);
  gboolean has_more = self->report->is_unfinished || (self->job->is_automatic && self->job->original != NULL);

  gtk_label_set_label (self->title, title);
  gtk_widget_set_visible (self->go_on, has_more && !self->is_old && !elector_job_bar_is_running (self->job_bar)
                                           && (worst == NULL || worst->status != ELECTOR_BUGS_VIOLATED));
}

static void
progress_cb (ElectorBugsView *self)
{
  g_autoptr (ElectorBugReport) shown = self->report;

  g_mutex_lock (&self->job->lock);
  self->report = elector_bug_report_copy (self->job->report);
  g_mutex_unlock (&self->job->lock);
  for (guint i = shown->findings->len; i < self->report->findings->len; i++)
    {
      const ElectorBugFinding *finding = self->report->findings->pdata[i];
      const ElectorFailure *failure = &finding->failure;

      /* A program that hangs would hang the window. */
      add_finding (&self->rows[finding->condition], finding->text, finding->remark,
                   failure->status != ELECTOR_EXECUTION_BROKEN, i);
      if (finding->offers_partitions)
        offer_partitions (&self->rows[finding->condition]);
      set_status (self, &self->rows[finding->condition], self->report->rows[finding->condition].status);
      elector_verdicts_note_case (elector_scenario_get_config (failure->scenario), failure->criterion, FALSE);
    }
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    if (self->report->rows[i].status != self->rows[i].status)
      {
        if (self->report->rows[i].status == ELECTOR_BUGS_UNDECIDED)
          add_finding (&self->rows[i], self->report->rows[i].work, NULL, FALSE, 0);
        set_status (self, &self->rows[i], self->report->rows[i].status);
      }
  if (g_atomic_int_get (&self->job->compares) && self->rows[ELECTOR_BUG_ROWS].status == ELECTOR_BUGS_NOT_TRIED)
    set_status (self, &self->rows[ELECTOR_BUG_ROWS], ELECTOR_BUGS_RUNNING);
}

static void
show_comparison (ElectorBugsView *self, const ElectorLineTrial *trial)
{
  static const ElectorBugStatus statuses[] = {
    [ELECTOR_LINE_RESULT_ERROR] = ELECTOR_BUGS_VIOLATED,
    [ELECTOR_LINE_RESULT_COUNTEREXAMPLE] = ELECTOR_BUGS_VIOLATED,
    [ELECTOR_LINE_RESULT_DIFFERENCE] = ELECTOR_BUGS_WARNING,
    [ELECTOR_LINE_RESULT_UNDECIDED] = ELECTOR_BUGS_UNDECIDED,
    [ELECTOR_LINE_RESULT_NOTHING_FOUND] = ELECTOR_BUGS_NOTHING_FOUND,
  };
  Row *row = &self->rows[ELECTOR_BUG_ROWS];

  if (trial != NULL && trial->result != ELECTOR_LINE_RESULT_NOTHING_FOUND)
    add_finding (row, trial->headline, trial->sentence, trial->result != ELECTOR_LINE_RESULT_UNDECIDED, COMPARISON);
  set_status (self, row, trial != NULL ? statuses[trial->result] : ELECTOR_BUGS_UNDECIDED);
}

/* A program with BASED_ON has the guarantees of that algorithm, and so no choice. loaded is the program of the
 * source, or NULL. It also knows a value that is computed. */
static void
update_choice (ElectorBugsView *self, ElectorScript *loaded)
{
  static const char *const labels[] = {
    [ELECTOR_TOLERANCE_UNDECLARED] = N_ ("Not Declared"),
    [ELECTOR_TOLERANCE_NOTHING] = N_ ("No Faults"),
    [ELECTOR_TOLERANCE_CRASHES] = N_ ("Crashes: Any Survivor Leads"),
    [ELECTOR_TOLERANCE_PARTITIONS] = N_ ("Crashes and Partitions: Needs a Majority"),
  };
  g_autoptr (GArray) lines = elector_python_lines_split (self->source);
  g_autofree char *base = elector_python_lines_dup_constant (lines, "BASED_ON");
  g_autofree char *word = elector_python_lines_dup_constant (lines, "TOLERATES");
  ElectorTolerance tolerance =
      loaded != NULL ? elector_script_get_protocol (loaded)->tolerance : elector_tolerance_from_word (word);
  const char *state = elector_tolerance_to_word (tolerance);

  gtk_widget_set_visible (self->choice, tolerance != ELECTOR_TOLERANCE_UNLIMITED && (base == NULL || *base == '\0'));
  gtk_label_set_label (self->declared, _ (labels[MAX (tolerance, ELECTOR_TOLERANCE_UNDECLARED)]));
  g_simple_action_set_state (self->tolerance, g_variant_new_string (state != NULL ? state : ""));
}

/* Waits until the row with the worst finding has its size, and then scrolls as little as shows it. */
static gboolean
reveal_cb (GtkWidget *row, GdkFrameClock *clock, gpointer frames)
{
  GtkWidget *scrolled = gtk_widget_get_ancestor (row, GTK_TYPE_SCROLLED_WINDOW);
  graphene_rect_t bounds;

  if (gdk_frame_clock_get_frame_counter (clock) < GPOINTER_TO_INT (frames))
    return G_SOURCE_CONTINUE;
  if (scrolled != NULL && gtk_widget_compute_bounds (row, gtk_widget_get_parent (gtk_widget_get_parent (row)), &bounds))
    gtk_adjustment_clamp_page (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled)), bounds.origin.y,
                               bounds.origin.y + bounds.size.height);
  return G_SOURCE_REMOVE;
}

static void
reveal_row (ElectorBugsView *self, const Row *row)
{
  GdkFrameClock *clock = gtk_widget_get_frame_clock (GTK_WIDGET (self));

  if (clock != NULL && gtk_widget_get_first_child (GTK_WIDGET (row->findings)) != NULL)
    gtk_widget_add_tick_callback (row->widget, reveal_cb,
                                  GINT_TO_POINTER (gdk_frame_clock_get_frame_counter (clock) + 2), NULL);
}

static void
done_cb (ElectorBugsView *self, Job *job)
{
  g_autoptr (GString) notes = g_string_new (NULL);
  const Row *worst = self->rows;

  progress_cb (self);
  if (job->compares)
    show_comparison (self, job->trial);
  for (guint i = 0; i < G_N_ELEMENTS (self->rows); i++)
    {
      worst = self->rows[i].status > worst->status ? &self->rows[i] : worst;
      if (i < ELECTOR_BUG_ROWS && self->report->rows[i].work != NULL)
        g_string_append_printf (notes, "%s: %s\n", self->report->rows[i].name, self->report->rows[i].work);
    }
  if (job->script != NULL)
    g_string_append_printf (notes, "%s\n%s", self->report->notes, self->report->unchecked);
  gtk_label_set_label (self->notes, notes->str);
  gtk_widget_set_visible (self->details, job->script != NULL);
  elector_label_tell (self->advice, self->report->advice);
  elector_label_tell (self->problem, job->error != NULL ? job->error->message : NULL);
  update_title (self);
  update_choice (self, self->is_old ? NULL : job->script);
  reveal_row (self, worst);
  if (elector_job_bar_has_focus (self->job_bar)
      && !gtk_widget_child_focus (GTK_WIDGET (worst->findings), GTK_DIR_TAB_FORWARD))
    gtk_widget_grab_focus (self->close);
  elector_speech_say (self, job->error != NULL ? job->error->message : gtk_label_get_text (self->title));
}

/* --- Starting and ending --- */

static const ElectorProtocol *
find_running (ElectorBugsView *self)
{
  const ElectorProtocol *protocol = elector_simulation_get_state (elector_view_get_simulation (self))->config->protocol;

  return g_strcmp0 (protocol->source, self->job->source) == 0 ? protocol : NULL;
}

static void
forget (ElectorBugsView *self)
{
  if (self->job == NULL)
    return;
  elector_job_bar_abandon (self->job_bar);
  for (guint i = 0; i < G_N_ELEMENTS (self->rows); i++)
    {
      gtk_list_box_remove (self->list, self->rows[i].widget);
      g_string_free (self->rows[i].text, TRUE);
    }
  self->tested = NULL;
  g_clear_pointer (&self->report, elector_bug_report_free);
  g_clear_pointer (&self->job, release_job);
}

static void
set_old (ElectorBugsView *self, gboolean is_old)
{
  self->is_old = is_old;
  for (guint i = 0; i < G_N_ELEMENTS (self->rows); i++)
    set_status (self, &self->rows[i], self->rows[i].status);
  update_title (self);
}

/* The texts are copied before the previous job, which may own them, is released. */
static void
start (ElectorBugsView *self, const char *file_name, const char *source, const char *original, gboolean is_automatic)
{
  Job *job = g_atomic_rc_box_new0 (Job);

  *job = (Job) { g_strdup (file_name), g_strdup (source),
                 g_strdup (original),  elector_failure_view_copy_test (self->failure),
                 is_automatic,         .report = elector_bug_report_new () };
  g_mutex_init (&job->lock);
  forget (self);
  self->job = job;
  self->report = elector_bug_report_new ();
  if (job->original != NULL && !is_automatic && find_running (self) != NULL)
    job->mutation = elector_trial_view_plan_changes (self->trial_view, job->original);
  for (guint i = 0; i < G_N_ELEMENTS (self->rows); i++)
    add_row (self, &self->rows[i],
             i < ELECTOR_BUG_ROWS ? self->report->rows[i].name : _ ("Compared with the original"));
  gtk_widget_set_visible (self->rows[ELECTOR_BUG_ROWS].widget, job->original != NULL);
  gtk_widget_set_visible (self->details, FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self->failure), FALSE);
  elector_label_tell (self->advice, NULL);
  elector_label_tell (self->problem, NULL);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  (is_automatic ? elector_job_bar_start_unasked : elector_job_bar_start) (self->job_bar, run_job,
                                                                          g_atomic_rc_box_acquire (job), release_job);
  set_old (self, FALSE);
}

void
elector_bugs_view_start (ElectorBugsView *self, const char *file_name, const char *source, const char *original,
                         ElectorTrialView *trial_view)
{
  self->trial_view = trial_view;
  g_free (self->source);
  self->source = g_strdup (source);
  start (self, file_name, source, original, FALSE);
  update_choice (self, NULL);
}

/* Ends a search that the user has not asked for. The rows keep what it has found. */
static void
cancel_automatic (ElectorBugsView *self)
{
  if (!self->job->is_automatic || !elector_job_bar_is_running (self->job_bar))
    return;
  elector_job_bar_abandon (self->job_bar);
  self->report->is_unfinished = TRUE;
  for (guint i = 0; i < ELECTOR_BUG_ROWS; i++)
    if (self->rows[i].status == ELECTOR_BUGS_RUNNING)
      self->rows[i].status = ELECTOR_BUGS_NOT_TRIED;
}

void
elector_bugs_view_set_program (ElectorBugsView *self, const char *file_name, const char *source, gboolean has_problem)
{
  gboolean is_old = self->job != NULL && g_strcmp0 (source, self->job->source) != 0;

  if (is_old && g_strcmp0 (file_name, self->job->file_name) != 0)
    {
      gtk_widget_set_visible (GTK_WIDGET (self), FALSE); /* first, so that the code view finds the focus here */
      forget (self);
      elector_failure_view_forget (self->failure);
    }
  else if (self->job != NULL && g_strcmp0 (source, self->source) != 0)
    {
      g_free (self->source);
      self->source = g_strdup (source);
      update_choice (self, NULL);
      cancel_automatic (self);
      if (is_old != self->is_old)
        set_old (self, is_old);
    }
  elector_failure_view_set_source (self->failure, source, has_problem);
}

/* An edit can make one run pass by changing its timing, so only a new search can judge that edit. If a later edit
 * makes the run fail again, its steps return. */
static void
tested_cb (ElectorBugsView *self, gboolean passes)
{
  if (self->job == NULL || !self->is_old)
    return;
  if (passes)
    {
      gboolean had_focus = gtk_widget_get_focus_child (GTK_WIDGET (self)) != NULL;

      start (self, self->job->file_name, self->source, self->job->original, TRUE);
      if (had_focus)
        gtk_widget_grab_focus (self->close);
    }
  else if (self->job->is_automatic && self->visits_failure)
    gtk_widget_set_visible (GTK_WIDGET (self->failure), TRUE);
}

static void
declare_cb (ElectorBugsView *self, GVariant *word)
{
  g_signal_emit_by_name (self, "declared", g_variant_get_string (word, NULL));
}

static void
close_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_bugs_view_set_program (ELECTOR_BUGS_VIEW (widget), NULL, NULL, FALSE);
}

/* --- Show It --- */

static void
shown_cb (ElectorBugsView *self, guint line)
{
  g_signal_emit_by_name (self, "shown", line);
}

static void
results_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorBugsView *self = ELECTOR_BUGS_VIEW (widget);

  gtk_widget_set_visible (GTK_WIDGET (self->failure), FALSE);
  gtk_widget_grab_focus (self->close);
}

/* The steps speak of "this run", so the results replace them when the visit of that run ends. */
static void
context_changed_cb (ElectorBugsView *self, ElectorSimulation *simulation)
{
  gboolean visited = self->visits_failure;

  self->visits_failure = elector_context_is_visit (elector_simulation_get_context (simulation), ELECTOR_VISIT_FAILURE);
  if (!visited || self->visits_failure)
    return;
  if (gtk_widget_get_focus_child (GTK_WIDGET (self->failure)) != NULL)
    results_action (GTK_WIDGET (self), NULL, NULL);
  else
    gtk_widget_set_visible (GTK_WIDGET (self->failure), FALSE);
}

static void
show_finding (ElectorBugsView *self, const ElectorBugFinding *finding)
{
  self->tested = finding;
  gtk_widget_set_visible (GTK_WIDGET (self->failure), TRUE);
  elector_failure_view_show (self->failure, finding, self->report->rows[finding->condition].name);
  gtk_widget_activate_action (GTK_WIDGET (self), "panel.offer-variables", NULL);
  if (elector_speech_is_active ())
    gtk_widget_activate_action (GTK_WIDGET (self), "win.say-standing", NULL);
}

static void
show_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorBugsView *self = ELECTOR_BUGS_VIEW (widget);
  guint32 index = g_variant_get_uint32 (parameter);

  if (self->job == NULL)
    return;
  if (self->is_old && index < self->report->findings->len && self->report->findings->pdata[index] == self->tested)
    {
      gtk_widget_set_visible (GTK_WIDGET (self->failure), TRUE);
      elector_failure_view_show_again (self->failure);
    }
  else if (!self->is_old && index == COMPARISON && self->rows[ELECTOR_BUG_ROWS].status >= ELECTOR_BUGS_WARNING)
    elector_trial_view_show_changes (self->trial_view, self->job->trial, self->job->original);
  else if (self->is_old || find_running (self) == NULL)
    gtk_widget_activate_action (widget, "win.tell", "s",
                                _ ("The run cannot be shown, because this version of your code is not running"));
  else if (index < self->report->findings->len)
    show_finding (self, self->report->findings->pdata[index]);
}

/* --- The widget --- */

static void
elector_bugs_view_changed (ElectorView *view, ElectorSimulation *simulation)
{
  if (simulation != NULL)
    g_signal_connect_object (simulation, "context-changed", G_CALLBACK (context_changed_cb), view, G_CONNECT_SWAPPED);
}

static void
elector_bugs_view_dispose (GObject *object)
{
  forget (ELECTOR_BUGS_VIEW (object));
  g_clear_pointer (&ELECTOR_BUGS_VIEW (object)->source, g_free);
  G_OBJECT_CLASS (elector_bugs_view_parent_class)->dispose (object);
}

static void
elector_bugs_view_class_init (ElectorBugsViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_bugs_view_dispose;
  ELECTOR_VIEW_CLASS (klass)->changed = elector_bugs_view_changed;
  g_signal_new ("shown", ELECTOR_TYPE_BUGS_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_UINT);
  g_signal_new ("declared", ELECTOR_TYPE_BUGS_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                G_TYPE_STRING);
  gtk_widget_class_install_action (widget_class, "bugs.results", NULL, results_action);
  gtk_widget_class_install_action (widget_class, "bugs.show", "u", show_action);
  gtk_widget_class_install_action (widget_class, "bugs.close", NULL, close_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "bugs.close", NULL);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_FAILURE_VIEW, ELECTOR_TYPE_JOB_BAR);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-bugs-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorBugsView, title, close, list, problem, details, notes, job_bar, failure,
                         advice, go_on, choice, declared);
  ELECTOR_BIND_CALLBACKS (widget_class, done_cb, progress_cb, shown_cb, tested_cb);
}

static void
elector_bugs_view_init (ElectorBugsView *self)
{
  g_autoptr (GSimpleActionGroup) actions = g_simple_action_group_new ();
  g_autoptr (GSimpleAction) declare =
      g_simple_action_new_stateful ("declare", G_VARIANT_TYPE_STRING, g_variant_new_string (""));

  self->tolerance = declare;
  g_signal_connect_object (declare, "activate", G_CALLBACK (declare_cb), self, G_CONNECT_SWAPPED);
  g_action_map_add_action (G_ACTION_MAP (actions), G_ACTION (declare));
  gtk_widget_insert_action_group (GTK_WIDGET (self), "tolerance", G_ACTION_GROUP (actions));
  gtk_widget_init_template (GTK_WIDGET (self));
}
