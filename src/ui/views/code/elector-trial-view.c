/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-trial-view.h"

#include "session/line-diff.h"
#include "ui/widgets/elector-job-bar.h"
#include "ui/widgets/elector-picture-strip.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n-lib.h>
#include <string.h>

/* How long the run on the stage goes on after the user's last action, if that comes after its end. */
#define WATCH_TIME (20 * ELECTOR_SEC)

/* More pictures than this are made smaller, so that they fit into the place of the stage. */
#define MAX_LARGE_PICTURES 8

/* Pixels that stay visible below the current picture. */
#define STRIP_MARGIN 9

typedef struct
{
  ElectorMutation *mutation; /* NULL if there is an error */
  ElectorLineTrial *trial;
  GError *error;
} TrialJob;

/* What the visit of a trial keeps, so that Undo can show the card again. */
typedef struct
{
  ElectorLineTrial *trial;
  char *original;
} Subject;

struct _ElectorTrialView
{
  ElectorView parent_instance;

  ElectorLineTrial *trial;    /* or NULL */
  char *original;             /* the text before the user's changes, or NULL if a line is tried */
  AdwBin *slot;               /* where the strip is shown; a weak pointer, or NULL */
  ElectorContext *context;    /* the simulation's, when the view last followed it; or NULL */
  GtkWidget *current;         /* the step that is marked, or NULL */
  ElectorScenario *described; /* for which the card was last updated, or NULL */
  guint scroll_idle;

  /* Template children */
  GtkLabel *title;
  GtkLabel *sentence;
  GtkLabel *note;
  GtkWidget *scrolled; /* the slot's child */
  ElectorPictureStrip *strip;
  GtkToggleButton *overview;
  ElectorJobBar *job_bar;
  GtkWidget *buttons;
  GtkWidget *show;
  GtkWidget *again;
  GtkWidget *close;
};

G_DEFINE_FINAL_TYPE (ElectorTrialView, elector_trial_view, ELECTOR_TYPE_VIEW)

static const ElectorProtocol *
get_protocol (ElectorScenario *scenario)
{
  return elector_scenario_get_config (scenario)->protocol;
}

static gboolean
is_on_stage (ElectorTrialView *self)
{
  ElectorSimulation *simulation = elector_view_get_simulation (self);

  return self->trial != NULL && simulation != NULL
         && get_protocol (elector_simulation_get_scenario (simulation)) == get_protocol (self->trial->scenario);
}

/* Whether the user has changed the settings of the trial's run, so that its sentences and steps no longer apply. */
static gboolean
is_changed (ElectorTrialView *self)
{
  return is_on_stage (self)
         && elector_simulation_get_scenario (elector_view_get_simulation (self)) != self->trial->scenario;
}

static void
update_buttons (ElectorTrialView *self)
{
  gboolean on_stage = is_on_stage (self);

  gtk_widget_set_visible (self->buttons, !elector_job_bar_is_running (self->job_bar));
  gtk_widget_set_visible (self->show,
                          self->trial != NULL && !on_stage
                              && (self->trial->first_line > 0 || self->trial->result < ELECTOR_LINE_RESULT_UNDECIDED));
  if (self->trial != NULL)
    gtk_button_set_label (GTK_BUTTON (self->show),
                          self->trial->result < ELECTOR_LINE_RESULT_UNDECIDED ? _ ("Show It") : _ ("Run Without It"));
  gtk_widget_set_visible (self->again, on_stage);
  gtk_widget_set_visible (GTK_WIDGET (self->overview),
                          on_stage && !is_changed (self) && self->slot != NULL && self->trial->steps->len > 0);
  gtk_widget_set_visible (self->close, !on_stage);
}

static void
forget (ElectorTrialView *self)
{
  if (self->job_bar != NULL)
    elector_job_bar_abandon (self->job_bar);
  if (self->overview != NULL)
    {
      gtk_toggle_button_set_active (self->overview, FALSE);
      elector_picture_strip_clear (self->strip);
    }
  g_clear_object (&self->described);
  g_clear_pointer (&self->original, g_free);
  g_clear_pointer (&self->trial, elector_line_trial_free);
  g_clear_handle_id (&self->scroll_idle, g_source_remove);
  self->current = NULL;
}

/* Forgets the trial, and hides the view. The stage stays as it is. */
void
elector_trial_view_close (ElectorTrialView *self)
{
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE); /* first, so that the code view finds the focus here */
  forget (self);
}

/* --- The steps of a counterexample --- */

/* The strip takes the place of the stage. */
static void
overview_cb (ElectorTrialView *self)
{
  if (self->slot != NULL)
    gtk_widget_set_visible (GTK_WIDGET (self->slot), gtk_toggle_button_get_active (self->overview));
}

/* Opens a step on the stage. */
static void
step_cb (ElectorTrialView *self, GObject *picture)
{
  guint index = GPOINTER_TO_UINT (g_object_get_data (picture, "index"));

  gtk_widget_grab_focus (GTK_WIDGET (self->overview));
  gtk_toggle_button_set_active (self->overview, FALSE);
  elector_simulation_seek_key_event (elector_view_get_simulation (self),
                                     g_array_index (self->trial->steps, ElectorLineStep, index).time);
}

static void
add_steps (ElectorTrialView *self)
{
  self->current = NULL;
  elector_picture_strip_clear (self->strip);
  elector_picture_strip_set_compact (self->strip, self->trial->steps->len > MAX_LARGE_PICTURES);
  for (guint i = 0; i < self->trial->steps->len; i++)
    {
      const ElectorLineStep *step = &g_array_index (self->trial->steps, ElectorLineStep, i);
      /* Translators: the number of a step, and what happens in it */
      g_autofree char *caption = g_strdup_printf (_ ("%u. %s"), i + 1, step->text);
      GtkWidget *picture = elector_picture_strip_append (self->strip, self->trial->scenario, step->time, caption);

      g_object_set_data (G_OBJECT (picture), "index", GUINT_TO_POINTER (i));
      g_signal_connect_object (picture, "clicked", G_CALLBACK (step_cb), self, G_CONNECT_SWAPPED);
    }
}

static void
scroll_cb (gpointer user_data)
{
  ElectorTrialView *self = user_data;
  GtkAdjustment *adjustment = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (self->scrolled));
  graphene_rect_t bounds;

  self->scroll_idle = 0;
  if (self->current != NULL && gtk_widget_compute_bounds (self->current, GTK_WIDGET (self->strip), &bounds))
    gtk_adjustment_clamp_page (adjustment, bounds.origin.y, bounds.origin.y + bounds.size.height + STRIP_MARGIN);
}

/* It waits for the layout, in which the steps get their places. */
static void
scroll_to_current (ElectorTrialView *self)
{
  if (self->scroll_idle == 0 && self->current != NULL)
    self->scroll_idle = g_idle_add_once (scroll_cb, self);
}

/* Marks the last step that has happened. A run that plays needs the stage. */
static void
elector_trial_view_update (ElectorView *view, ElectorSimulation *simulation)
{
  ElectorTrialView *self = ELECTOR_TRIAL_VIEW (view);
  GtkWidget *current = NULL, *row = elector_picture_strip_get_picture (self->strip, 0);

  if (is_on_stage (self) && g_set_object (&self->described, elector_simulation_get_scenario (simulation)))
    {
      elector_label_tell (self->sentence, is_changed (self) ? NULL : self->trial->sentence);
      elector_label_tell (self->note, is_changed (self) ? NULL : self->trial->note);
      update_buttons (self);
    }
  if (elector_simulation_get_playing (simulation) || is_changed (self))
    gtk_toggle_button_set_active (self->overview, FALSE);
  for (guint i = 0; row != NULL && is_on_stage (self); i++, row = gtk_widget_get_next_sibling (row))
    if (g_array_index (self->trial->steps, ElectorLineStep, i).time <= elector_simulation_get_time (simulation))
      current = row;
  if (self->current == current)
    return;
  if (self->current != NULL)
    gtk_widget_remove_css_class (self->current, "current");
  self->current = current;
  if (current == NULL)
    return;
  gtk_widget_add_css_class (current, "current");
  scroll_to_current (self);
}

/* --- Running the trial --- */

static void
trial_job_free (gpointer data)
{
  TrialJob *job = data;

  g_clear_pointer (&job->mutation, elector_mutation_free);
  g_clear_pointer (&job->trial, elector_line_trial_free);
  g_clear_error (&job->error);
  g_free (job);
}

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *background)
{
  TrialJob *job = data;

  if (job->mutation != NULL)
    job->trial =
        elector_mutation_try (job->mutation, cancellable, elector_background_job_report, background, &job->error);
}

static void
tell (ElectorTrialView *self, const char *title, const char *sentence, const char *note)
{
  gtk_label_set_label (self->title, title);
  elector_label_tell (self->sentence, sentence);
  elector_label_tell (self->note, note);
}

static void
done_cb (ElectorTrialView *self, TrialJob *job)
{
  const ElectorLineTrial *trial = self->trial = g_steal_pointer (&job->trial);

  if (trial != NULL)
    tell (self, trial->headline, trial->sentence, trial->note);
  else
    tell (self, _ ("The trial could not be run"), job->error->message, NULL);
  elector_speech_say (self, gtk_label_get_label (self->title));
  elector_speech_say (self, gtk_label_get_label (self->sentence));
  update_buttons (self);
  if (elector_job_bar_has_focus (self->job_bar))
    gtk_widget_grab_focus (gtk_widget_get_visible (self->show) ? self->show : self->close);
}

/* Returns the scenario on the stage with all that the user has done in it. It runs no step of the program. */
static ElectorScenario *
make_stage_run (ElectorTrialView *self)
{
  ElectorRun *run = elector_simulation_get_run (elector_view_get_simulation (self));
  g_autoptr (GPtrArray) interventions = elector_intervention_list (elector_run_get_last (run));
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, elector_run_get_scenario (run));
  for (guint i = 0; i < interventions->len; i++)
    {
      const ElectorIntervention *intervention = interventions->pdata[i];
      ElectorFault fault = intervention->fault;

      fault.n_events = intervention->n_events;
      g_array_append_val (parts.faults, fault);
      if (parts.until != ELECTOR_NEVER)
        parts.until = MAX (parts.until, fault.time + WATCH_TIME);
    }
  return elector_scenario_new (&parts);
}

/* Tries the program on the stage without a line, counted from 1. */
void
elector_trial_view_start (ElectorTrialView *self, guint line)
{
  g_autoptr (ElectorScenario) run = make_stage_run (self);
  g_autofree char *title = g_strdup_printf (_ ("Trying without line %u…"), line);
  TrialJob *job = g_new0 (TrialJob, 1);

  job->mutation = elector_mutation_new_without_line (run, line, &job->error);
  forget (self);
  tell (self, title, _ ("Searching for a failure that the original does not have."), NULL);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  elector_job_bar_start (self->job_bar, run_job, job, trial_job_free);
  update_buttons (self);
}

/* Plans the comparison of the Python program on the stage with the text that the user started from. */
ElectorMutation *
elector_trial_view_plan_changes (ElectorTrialView *self, const char *original)
{
  g_autoptr (ElectorScenario) run = make_stage_run (self);

  return elector_mutation_new_for_changes (run, original, NULL);
}

/* Puts the run that such a comparison has found on the stage. */
void
elector_trial_view_show_changes (ElectorTrialView *self, ElectorLineTrial *trial, const char *original)
{
  forget (self);
  self->original = g_strdup (original);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  self->trial = g_atomic_rc_box_acquire (trial);
  tell (self, trial->headline, trial->sentence, trial->note);
  gtk_widget_activate_action (GTK_WIDGET (self), "trial.show", NULL);
}

/* While the program without the line is on the stage, returns the text with it, and which lines are left out, counted
 * from 1; for the user's changes that range is empty. Otherwise NULL. */
const char *
elector_trial_view_get_shown (ElectorTrialView *self, guint *first_line, guint *last_line)
{
  if (!is_on_stage (self))
    return NULL;
  *first_line = MAX (self->trial->first_line, 1);
  *last_line = self->trial->last_line;
  return self->trial->source;
}

const char *
elector_trial_view_get_original (ElectorTrialView *self)
{
  return is_on_stage (self) ? self->original : NULL;
}

guint
elector_trial_view_find_line (ElectorTrialView *self)
{
  g_autoptr (GArray) diff = NULL;
  guint found = 0;

  if (!is_on_stage (self))
    return 0;
  if (self->original == NULL)
    return self->trial->first_line;
  diff = elector_line_diff (self->original, self->trial->source);
  for (guint i = 0; i < diff->len; i++)
    {
      const ElectorDiffLine *line = &g_array_index (diff, ElectorDiffLine, i);
      char first = line->text[strspn (line->text, " \t")];

      if (line->kind == ELECTOR_DIFF_SAME)
        continue;
      found = line->line + 1;
      if (first != '#' && first != '\0') /* A comment or a blank line cannot be the cause. */
        break;
    }
  return found;
}

void
elector_trial_view_set_slot (ElectorTrialView *self, AdwBin *slot)
{
  g_set_weak_pointer (&self->slot, slot);
  adw_bin_set_child (slot, self->scrolled);
}

/* --- The visit --- */

static void
free_subject (gpointer data)
{
  Subject *subject = data;

  elector_line_trial_free (subject->trial);
  g_free (subject->original);
  g_free (subject);
}

static const Subject *
get_subject (const ElectorContext *context)
{
  return context != NULL && elector_context_is_visit (context, ELECTOR_VISIT_TRIAL) ? context->visit->subject : NULL;
}

/* Shows the card of the trial that is being visited. Any other document or visit closes the card, and discards its job.
 */
void
elector_trial_view_follow_context (ElectorTrialView *self, ElectorContext *context)
{
  g_autoptr (ElectorContext) before = self->context;
  const Subject *subject = get_subject (context);

  self->context = g_object_ref (context);
  if (before != NULL && elector_context_is_same_run (before, context))
    return;
  if (get_subject (before) != NULL)
    elector_script_sleep (get_protocol (get_subject (before)->trial->scenario)->script);
  if (subject == NULL)
    {
      elector_trial_view_close (self);
      return;
    }
  forget (self);
  self->trial = g_atomic_rc_box_acquire (subject->trial);
  self->original = g_strdup (subject->original);
  tell (self, self->trial->headline, self->trial->sentence, self->trial->note);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  add_steps (self);
  update_buttons (self);
  elector_view_queue_update (self);
}

/* --- Actions --- */

static void
show_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  static GSList *scripts; /* The undo history may refer to them until the process ends. */
  ElectorTrialView *self = ELECTOR_TRIAL_VIEW (widget);
  ElectorVisit *visit = NULL;
  Subject subject;

  if (self->trial == NULL || is_on_stage (self))
    return;
  if (self->trial->script != NULL)
    scripts = g_slist_prepend (scripts, elector_line_trial_steal_script (self->trial));
  subject = (Subject) { g_atomic_rc_box_acquire (self->trial), g_strdup (self->original) };
  visit = elector_visit_new (ELECTOR_VISIT_TRIAL, NULL);
  visit->title = self->original != NULL ? g_strdup (_ ("Run from Find Bugs"))
                                        : g_strdup_printf (_ ("Run without line %u"), self->trial->first_line);
  visit->subject = g_memdup2 (&subject, sizeof subject);
  visit->free_subject = free_subject;
  elector_simulation_visit (elector_view_get_simulation (self), visit, elector_run_new (self->trial->scenario),
                            self->trial->time);
  gtk_toggle_button_set_active (self->overview, gtk_widget_get_visible (GTK_WIDGET (self->overview)));
  gtk_widget_grab_focus (self->again);
}

static void
back_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  if (is_on_stage (ELECTOR_TRIAL_VIEW (widget)))
    gtk_widget_activate_action (widget, "win.back", NULL);
  else
    elector_trial_view_close (ELECTOR_TRIAL_VIEW (widget));
}

static void
again_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSimulation *simulation = elector_view_get_simulation (widget);

  elector_simulation_seek_time (simulation, -1);
  elector_simulation_set_playing (simulation, TRUE);
}

/* --- The widget --- */

static void
elector_trial_view_dispose (GObject *object)
{
  g_clear_weak_pointer (&ELECTOR_TRIAL_VIEW (object)->slot);
  g_clear_object (&ELECTOR_TRIAL_VIEW (object)->context);
  forget (ELECTOR_TRIAL_VIEW (object));
  G_OBJECT_CLASS (elector_trial_view_parent_class)->dispose (object);
}

static void
elector_trial_view_class_init (ElectorTrialViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_trial_view_dispose;
  ELECTOR_VIEW_CLASS (klass)->update = elector_trial_view_update;
  gtk_widget_class_install_action (widget_class, "trial.show", NULL, show_action);
  gtk_widget_class_install_action (widget_class, "trial.back", NULL, back_action);
  gtk_widget_class_install_action (widget_class, "trial.again", NULL, again_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_Escape, 0, "trial.back", NULL);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_JOB_BAR, ELECTOR_TYPE_PICTURE_STRIP, ELECTOR_TYPE_WRAP);
  elector_view_class_set_template (klass, "/org/elector/Elector/elector-trial-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorTrialView, title, sentence, note, scrolled, strip, overview, job_bar,
                         buttons, show, again, close);
  ELECTOR_BIND_CALLBACKS (widget_class, done_cb, overview_cb);
}

static void
elector_trial_view_init (ElectorTrialView *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  g_signal_connect_object (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (self->scrolled)), "changed",
                           G_CALLBACK (scroll_to_current), self, G_CONNECT_SWAPPED);
}
