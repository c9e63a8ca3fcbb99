/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-fuzz-view.h"

#include "checker/verdicts.h"
#include "core/stores.h"
#include "elector-lab-page.h"
#include "elector-question-view.h"
#include "run/scenario-program.h"
#include "script/script.h"
#include "search/guarantees.h"
#include "search/scouts.h"
#include "ui/widgets/elector-job-bar.h"
#include "ui/widgets/elector-picture-strip.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

/* One search. The protocol of its question is registered, so it outlives the job. */
typedef struct
{
  ElectorSearch question; /* It holds a reference to its start. */
  ElectorScript *script;  /* the search's own copy of a program, or NULL */
  ElectorPlan plan;       /* It holds a reference to its given run. */
  ElectorFuzzResult *result;
  ElectorAccount *account; /* of its first failure, or NULL */
  GError *error;
} FuzzJob;

struct _ElectorFuzzView
{
  AdwBin parent_instance;

  ElectorSearch question; /* It holds a reference to its start. */
  ElectorScenario *run;   /* that shows the violation, or NULL */

  /* Template children */
  GtkLabel *method;
  GtkWidget *search;
  ElectorJobBar *job_bar;
  GtkWidget *result;
  GtkLabel *outcome;
  GtkWidget *watch;
  GtkLabel *sentence;
  AdwBin *account;
};

ELECTOR_DEFINE_TEMPLATE_TYPE (ElectorFuzzView, elector_fuzz_view, ADW_TYPE_BIN)

/* --- The search --- */

static void
clear_search (FuzzJob *self)
{
  g_clear_pointer (&self->result, elector_fuzz_result_free);
  g_clear_pointer (&self->account, elector_account_unref);
  g_clear_object (&self->plan.given_run);
  g_clear_pointer (&self->script, elector_script_free);
}

static void
fuzz_job_free (gpointer data)
{
  FuzzJob *self = data;

  clear_search (self);
  g_clear_object (&self->question.start);
  g_clear_error (&self->error);
  g_free (self);
}

/* Walks and the plan's model checker searches are asynchronous, and so is a network that delays or loses messages. */
static void
keep_to_assumption (ElectorPlan *plan, const ElectorSearch *question)
{
  if (question->assumption == ELECTOR_ASSUMPTION_ASYNCHRONOUS)
    return;
  plan->n_walks = plan->n_queries = 0;
  plan->fault_classes = ELECTOR_FAULT_CLASS_BIT (CRASH) | ELECTOR_FAULT_CLASS_BIT (WRITE);
  if (question->partition)
    plan->fault_classes |= ELECTOR_FAULT_CLASS_BIT (PARTITION);
  if (question->max_cuts > 0)
    plan->fault_classes |= ELECTOR_FAULT_CLASS_BIT (CUT);
}

static void
make_plan (FuzzJob *self)
{
  const ElectorSearch *question = &self->question;
  ElectorConfig config = question->config;
  g_autoptr (ElectorScenario) standard = elector_scenario_new_standard (config.protocol, config.n_nodes, 1);
  const ElectorNetworkConfig *network =
      elector_scenario_get_network (question->start != NULL ? question->start : standard);

  if (self->script != NULL)
    config.protocol = elector_script_get_protocol (self->script);
  elector_plan_init (&self->plan, &config, network, config.n_nodes, config.n_nodes, question->properties, 0);
  self->plan.monitored &= question->properties;
  self->plan.stops_at_first = self->plan.owns_script = self->plan.excuses_limits = TRUE;
  if (question->start != NULL)
    self->plan.given_run = elector_scenario_new_for_copy (question->start, config.protocol);
  keep_to_assumption (&self->plan, question);
}

static void
progress_cb (const ElectorFuzzResult *result, gpointer job)
{
  g_autofree char *work = elector_fuzz_result_format_work (result);
  g_autofree char *text = g_strdup_printf (_ ("Tried so far: %s"), work);

  if (result->n_runs[ELECTOR_STAGE_GIVEN_RUN] + result->n_runs[ELECTOR_STAGE_SCHEDULES] > 0)
    elector_background_job_report (text, result->fraction, job);
}

/* A program gets a child process of its own, so that the stage never waits for a step of the search. Returns FALSE if
 * the search must be repeated with one thread. */
static gboolean
search (FuzzJob *self, guint n_threads, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  const ElectorProtocol *protocol = self->question.config.protocol;
  g_autoptr (ElectorScouts) scouts = NULL;
  g_auto (ElectorEffort) effort = { 0 };

  if (elector_config_check_lock (&self->question.config, &self->error)
      && elector_protocol_check_declarations (protocol, &self->error) && protocol->script != NULL)
    self->script = elector_script_new_python (elector_script_get_file_name (protocol->script), protocol->source, NULL,
                                              &self->error);
  if (self->error != NULL)
    return TRUE;
  make_plan (self);
  elector_effort_init (&effort, self->plan.config.protocol, 0, cancellable);
  effort.scouts = scouts = elector_scouts_new (self->plan.config.protocol, n_threads);
  self->result = elector_fuzz (&self->plan, &effort, progress_cb, job);
  return !elector_scouts_demand_repeat (scouts);
}

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  FuzzJob *self = data;

  if (!search (self, 0, cancellable, job))
    {
      clear_search (self);
      search (self, 1, cancellable, job);
    }
  if (self->result != NULL && self->result->outcome == ELECTOR_FUZZ_VIOLATED)
    self->account = elector_failure_explain (self->result->failures->pdata[0],
                                             elector_protocol_is_raft (self->question.config.protocol));
  if (self->script != NULL)
    elector_script_sleep (self->script);
}

/* --- The result --- */

/* The registered program would hang the window where the search's copy fails at once, so that run keeps the copy. */
static ElectorScenario *
take_run (FuzzJob *job, const ElectorFailure *failure)
{
  static GSList *scripts; /* The undo history may refer to them until the process ends. */

  if (failure->status != ELECTOR_EXECUTION_BROKEN || job->script == NULL)
    return elector_scenario_new_for_copy (failure->scenario, job->question.config.protocol);
  scripts = g_slist_prepend (scripts, g_steal_pointer (&job->script));
  return g_object_ref (failure->scenario);
}

static void
show_result (ElectorFuzzView *self, FuzzJob *job)
{
  ElectorFuzzOutcome outcome = job->result != NULL ? job->result->outcome : ELECTOR_FUZZ_UNDECIDED;
  const ElectorFailure *failure = outcome == ELECTOR_FUZZ_VIOLATED ? job->result->failures->pdata[0] : NULL;
  g_autofree char *work = job->result != NULL ? elector_fuzz_result_format_work (job->result) : NULL;
  const char *title = _ ("Undecided");
  const char *reason = NULL;
  g_autofree char *tried = work != NULL ? g_strdup_printf (_ ("Tried: %s."), work) : NULL;
  g_autofree char *sentence = NULL;

  if (failure != NULL)
    {
      title = failure->status == ELECTOR_EXECUTION_VIOLATION ? _ ("Violated") : _ ("The algorithm fails");
      reason = failure->reason;
      self->run = take_run (job, failure);
      elector_verdicts_note_case (elector_scenario_get_config (self->run), failure->criterion, FALSE);
      g_signal_emit_by_name (gtk_widget_get_ancestor (GTK_WIDGET (self), ELECTOR_TYPE_QUESTION_VIEW), "searched");
    }
  else if (outcome == ELECTOR_FUZZ_NOTHING_FOUND)
    {
      title = _ ("Nothing found");
      reason = _ ("That is not a proof: the search does not try every run.");
    }
  else if (job->result == NULL)
    reason = job->error->message;
  else
    reason = job->result->is_cut_short ? _ ("The search was stopped before it had finished.")
                                       : _ ("No run came to a point where it could violate the property.");
  sentence = g_strjoin ("\n", reason, tried, NULL);
  gtk_label_set_label (self->outcome, title);
  gtk_label_set_label (self->sentence, sentence);
  elector_speech_say (self, title);
  elector_speech_say (self, sentence);
  adw_bin_set_child (self->account, job->account != NULL ? elector_account_new_widget (job->account) : NULL);
  elector_css_class_set (self->outcome, "warning", failure != NULL);
  gtk_widget_set_visible (self->watch, failure != NULL);
  gtk_widget_set_visible (self->result, TRUE);
}

static void
done_cb (ElectorFuzzView *self, FuzzJob *job)
{
  gboolean has_focus = elector_job_bar_has_focus (self->job_bar);

  show_result (self, job);

  /* A search that has finished would give the same result again. */
  gtk_widget_set_visible (self->search, self->run == NULL && (job->result == NULL || job->result->is_cut_short));
  if (has_focus && !gtk_widget_child_focus (self->result, GTK_DIR_TAB_FORWARD)
      && !(gtk_widget_get_visible (self->search) && gtk_widget_grab_focus (self->search)))
    gtk_widget_child_focus (GTK_WIDGET (gtk_widget_get_root (GTK_WIDGET (self))), GTK_DIR_TAB_FORWARD);
}

/* --- The widget --- */

static void
search_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorFuzzView *self = ELECTOR_FUZZ_VIEW (widget);
  FuzzJob *job = g_new0 (FuzzJob, 1);

  job->question = self->question;
  if (job->question.start != NULL)
    g_object_ref (job->question.start);
  g_clear_object (&self->run);
  elector_job_bar_start (self->job_bar, run_job, job, fuzz_job_free);
  gtk_widget_set_visible (self->search, FALSE);
  gtk_widget_set_visible (self->result, FALSE);
}

gboolean
elector_fuzz_view_open_run (ElectorFuzzView *self, gboolean plays)
{
  if (self->run == NULL || !gtk_widget_get_mapped (self->watch))
    return FALSE;
  g_signal_emit_by_name (gtk_widget_get_ancestor (self->watch, ELECTOR_TYPE_LAB_PAGE), "show-run", self->run,
                         (gint64) 0, plays);
  return TRUE;
}

static void
watch_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_fuzz_view_open_run (ELECTOR_FUZZ_VIEW (widget), TRUE);
}

static char *
format_method (const ElectorSearch *question)
{
  GString *text = g_string_new (_ ("Systematic and random runs can find a violation where the model checker cannot "
                                   "finish. They ignore the bounds on crashes, terms and messages."));

  if (question->assumption != ELECTOR_ASSUMPTION_ASYNCHRONOUS && question->start == NULL)
    g_string_append (g_string_append_c (text, ' '), _ ("Their messages have the default delays."));
  if (question->start != NULL)
    g_string_append (g_string_append_c (text, ' '), _ ("They begin at boot, not at the end of your run."));
  return g_string_free (text, FALSE);
}

/* The search checks every state and has no fencing, so it would answer another question than one with these. A program
 * behind a pipe cannot be started a second time. */
static gboolean
can_search (const ElectorSearch *question)
{
  const ElectorProtocol *protocol = question->config.protocol;

  return question->properties != 0 && question->config.n_nodes <= ELECTOR_PLAN_MAX_NODES && !question->at_rest
         && !question->fencing && (protocol->script == NULL || protocol->source != NULL);
}

void
elector_fuzz_view_offer (ElectorFuzzView *self, const ElectorSearch *question)
{
  g_autofree char *method = NULL;

  if (gtk_widget_get_visible (GTK_WIDGET (self)) || !can_search (question))
    return;
  self->question = *question;
  if (question->start != NULL)
    g_object_ref (question->start);
  method = format_method (question);
  gtk_label_set_label (self->method, method);
  gtk_widget_set_visible (self->search, TRUE);
  gtk_widget_set_visible (self->result, FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
}

void
elector_fuzz_view_withdraw (ElectorFuzzView *self)
{
  elector_job_bar_abandon (self->job_bar);
  g_clear_object (&self->question.start);
  g_clear_object (&self->run);
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE);
}

static void
elector_fuzz_view_dispose (GObject *object)
{
  ElectorFuzzView *self = ELECTOR_FUZZ_VIEW (object);

  if (self->job_bar != NULL)
    elector_fuzz_view_withdraw (self);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_FUZZ_VIEW);
  G_OBJECT_CLASS (elector_fuzz_view_parent_class)->dispose (object);
}

static void
elector_fuzz_view_class_init (ElectorFuzzViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_fuzz_view_dispose;
  gtk_widget_class_install_action (widget_class, "fuzz.search", NULL, search_action);
  gtk_widget_class_install_action (widget_class, "fuzz.watch", NULL, watch_action);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_JOB_BAR, ELECTOR_TYPE_WRAP);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-fuzz-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorFuzzView, method, search, job_bar, result, outcome, watch, sentence,
                         account);
  ELECTOR_BIND_CALLBACKS (widget_class, done_cb);
}
