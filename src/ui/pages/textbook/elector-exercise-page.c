/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-exercise-page.h"

#include "base/text-template.h"
#include "ui/widgets/background-job.h"
#include "textbook/candidates-wording.h"
#include "textbook/elector-playback.h"
#include "textbook/practice.h"
#include "textbook/wording.h"
#include "ui/widgets/compat.h"
#include "ui/widgets/save.h"
#include "ui/widgets/elector-presentable.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"
#include "candidate-cards.h"
#include "elector-exercise-form.h"
#include "elector-exercise-quiz.h"
#include "exercise-cards.h"
#include "exercise-print.h"
#include "exercise-slides.h"

#include <glib/gi18n.h>

/* The old answer stays on the screen unless a script takes longer than this. */
#define PATIENCE_MSEC 400

struct _ElectorExercisePage
{
  AdwBin parent_instance;

  ElectorExercise exercise;  /* what the form says; it may be invalid */
  ElectorSolution *solution; /* or NULL */
  PangoContext *context;     /* of the diagrams */
  ElectorRng rng;
  gboolean focuses_quiz; /* when its questions are ready */
  gboolean shows_answer;

  ElectorExerciseSlides *slides; /* NULL outside presentation mode */
  guint slide_index;

  guint solve_source;
  guint patience_source;
  ElectorBackgroundJob *job; /* that solves, or NULL */

  /* Template children */
  GtkToggleButton *reveal;
  GtkToggleButton *practice;
  GtkLabel *question;
  GtkLabel *headline;
  ElectorExerciseForm *form;
  ElectorExerciseQuiz *quiz;
  AdwBin *totals;
  AdwBin *formula;
  GtkLabel *warning;
  GtkLabel *hint;
  GtkFlowBox *rounds;
  AdwBin *tallies;
  GtkLabel *conventions;
  AdwBin *slide;
};

static void presentable_init (ElectorPresentableInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (ElectorExercisePage, elector_exercise_page, ADW_TYPE_BIN,
                               G_IMPLEMENT_INTERFACE (ELECTOR_TYPE_PRESENTABLE, presentable_init))

static guint play_signal;
static guint simulate_signal;

static void
set_card (AdwBin *card, GtkWidget *child)
{
  adw_bin_set_child (card, child);
  gtk_widget_set_visible (GTK_WIDGET (card), child != NULL);
}

static const char *
get_prompt (const ElectorSolution *solution)
{
  return solution->candidates != NULL ? _ ("How many votes does each candidate get?")
                                      : _ ("Who wins, and how many messages are sent?");
}

/* --- Presentation mode --- */

static void
show_slide (ElectorExercisePage *self, guint index)
{
  g_autoptr (GString) speech = g_string_new (NULL);

  self->slide_index = index;
  gtk_widget_grab_focus (GTK_WIDGET (self->slide));
  adw_bin_set_child (self->slide, elector_exercise_slides_build (self->slides, index, speech));
  elector_speech_say (self, speech->str);
}

/* Begins with the question, even if the page shows the answer. A busy page's solution is that of an older exercise. */
static void
start_slides (ElectorExercisePage *self)
{
  gboolean is_busy = elector_exercise_page_is_busy (self);
  const char *prompt = is_busy                  ? _ ("Solving…")
                       : self->solution != NULL ? get_prompt (self->solution)
                                                : gtk_label_get_label (self->headline);

  g_clear_pointer (&self->slides, elector_exercise_slides_free);
  self->slides = elector_exercise_slides_new (is_busy ? NULL : self->solution, prompt, self->context);
  show_slide (self, 0);
}

static void
present (ElectorPresentable *page, ElectorPresentation presentation)
{
  ElectorExercisePage *self = ELECTOR_EXERCISE_PAGE (page);
  GtkWidget *slide = GTK_WIDGET (self->slide);
  GtkStack *stack = GTK_STACK (gtk_widget_get_parent (slide));

  if (presentation == ELECTOR_PRESENTATION_OFF)
    {
      gtk_stack_set_visible_child (stack, gtk_widget_get_prev_sibling (slide));
      set_card (self->slide, NULL);
      g_clear_pointer (&self->slides, elector_exercise_slides_free);
    }
  else if (self->slides == NULL)
    {
      gtk_widget_set_visible (slide, TRUE);
      gtk_stack_set_visible_child (stack, slide);
      start_slides (self);
    }
}

static gboolean
is_at_end (ElectorPresentable *page)
{
  ElectorExercisePage *self = ELECTOR_EXERCISE_PAGE (page);

  return self->slide_index + 1 == elector_exercise_slides_count (self->slides);
}

static void
next_slide (ElectorPresentable *page)
{
  ElectorExercisePage *self = ELECTOR_EXERCISE_PAGE (page);

  if (!is_at_end (page))
    show_slide (self, self->slide_index + 1);
}

static void
previous_slide (ElectorPresentable *page)
{
  ElectorExercisePage *self = ELECTOR_EXERCISE_PAGE (page);

  if (self->slide_index > 0)
    show_slide (self, self->slide_index - 1);
}

static void
presentable_init (ElectorPresentableInterface *iface)
{
  iface->present = present;
  iface->next = next_slide;
  iface->previous = previous_slide;
  iface->is_at_end = is_at_end;
}

/* --- What is shown --- */

static void
set_headline (ElectorExercisePage *self, const char *text, const char *css_class)
{
  gtk_label_set_label (self->headline, text);
  gtk_widget_set_css_classes (GTK_WIDGET (self->headline), (const char *[]) { "title-2", css_class, NULL });
}

static void
enable_actions (ElectorExercisePage *self, gboolean can_play, gboolean has_sheet)
{
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "exercise.play", can_play);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "exercise.save", has_sheet);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "exercise.print", has_sheet);
}

static gboolean
has_circle (const ElectorExercise *exercise)
{
  return exercise->config.n_nodes > 0 && exercise->config.n_nodes <= ELECTOR_DIAGRAMS_MAX_NODES
         && !elector_exercise_has_logs (exercise) && !elector_exercise_needs_logs (exercise->config.protocol);
}

/* Shows the question, and nothing of the answer. */
static void
clear_answer (ElectorExercisePage *self)
{
  guint n_nodes = self->exercise.config.n_nodes;
  g_autofree char *question = n_nodes > 0 ? elector_exercise_format_question (&self->exercise) : NULL;
  g_autofree char *conventions = n_nodes > 0 ? elector_exercise_format_conventions (&self->exercise) : NULL;
  g_autofree char *footnote = n_nodes > 0 ? g_strdup_printf (_ ("Conventions: %s"), conventions) : NULL;
  g_autofree char *warning = elector_exercise_format_warning (&self->exercise);
  GtkFlowBoxChild *card = NULL;

  self->shows_answer = FALSE;
  elector_label_tell (self->warning, warning);
  gtk_label_set_label (self->question, question != NULL ? question : " ");
  elector_label_tell (self->conventions, footnote);
  elector_label_tell (self->hint,
                      has_circle (&self->exercise) && !elector_speech_is_active ()
                          ? _ ("Type your exercise, or click a node: once to make it an initiator, again to "
                               "crash it, and again to reset it.")
                          : NULL);
  set_card (self->totals,
            elector_exercise_has_logs (&self->exercise) ? elector_exercise_logs_new (&self->exercise, FALSE) : NULL);
  set_card (self->formula, NULL);
  set_card (self->tallies, NULL);
  while ((card = gtk_flow_box_get_child_at_index (self->rounds, 0)) != NULL)
    gtk_flow_box_remove (self->rounds, GTK_WIDGET (card));
  enable_actions (self, FALSE, FALSE);
}

static void
add_question_card (ElectorExercisePage *self)
{
  if (has_circle (&self->exercise))
    gtk_flow_box_append (self->rounds, elector_exercise_question_card_new (&self->exercise, self->context));
}

static void
show_question (ElectorExercisePage *self, const char *headline, const char *css_class)
{
  clear_answer (self);
  set_headline (self, headline, css_class);
  add_question_card (self);
}

static void
show_candidates (ElectorExercisePage *self)
{
  g_autofree char *headline = elector_solution_format_headline (self->solution);

  clear_answer (self);
  set_headline (self, headline, "warning");
  set_card (self->totals, elector_exercise_logs_new (&self->exercise, TRUE));
  set_card (self->formula, elector_exercise_commit_bound_new (&self->exercise));
  enable_actions (self, TRUE, self->exercise.config.n_nodes <= ELECTOR_DIAGRAMS_MAX_NODES);
  for (guint i = 0; i < self->solution->candidates->len; i++)
    gtk_flow_box_append (self->rounds, elector_exercise_candidate_card_new (self->solution, i));
}

static void
show_rounds (ElectorExercisePage *self)
{
  g_autofree char *epilogue = elector_solution_format_epilogue (self->solution);
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorDiagrams) diagrams = elector_diagrams_new (self->solution, self->context, &error);
  g_autofree char *headline = elector_solution_format_headline (self->solution);
  g_autofree char *key = elector_solution_format_key (self->solution);
  g_auto (ElectorCountFormula) formula = { 0 };

  clear_answer (self);
  elector_count_formula_init (&formula, self->solution);
  set_headline (self, headline, "warning");
  set_card (self->totals, elector_exercise_totals_new (self->solution, &formula));
  set_card (self->formula, elector_exercise_formula_new (&formula));
  set_card (self->tallies, elector_exercise_tallies_new (self->solution));
  enable_actions (self, TRUE, diagrams != NULL);
  if (epilogue != NULL)
    elector_label_tell (self->hint, epilogue);
  for (guint i = 0; diagrams != NULL && i < diagrams->items->len; i++)
    gtk_flow_box_append (self->rounds, elector_exercise_round_card_new (diagrams, i, self->context));
  if (diagrams == NULL || diagrams->items->len == 0)
    add_question_card (self);
  if (diagrams == NULL)
    {
      g_autofree char *reason = elector_text_capitalize (error->message);

      elector_label_tell (self->hint, reason);
    }
  else if (diagrams->items->len > 0)
    {
      g_autofree char *footnote = g_strjoin (" ", gtk_label_get_label (self->conventions),
                                             elector_solution_get_label_legend (self->solution), key, NULL);

      elector_label_tell (self->conventions, footnote);
    }
}

static void
show_answer (ElectorExercisePage *self)
{
  gboolean has_candidates = self->solution->candidates != NULL;

  gtk_accessible_update_property (GTK_ACCESSIBLE (self->rounds), GTK_ACCESSIBLE_PROPERTY_LABEL,
                                  has_candidates                   ? _ ("Candidates")
                                  : self->solution->phases != NULL ? _ ("Phases")
                                                                   : _ ("Rounds"),
                                  -1);
  if (has_candidates)
    show_candidates (self);
  else
    show_rounds (self);
  self->shows_answer = TRUE;
}

/* Takes the solution. Either that or error is NULL. */
static void
show_result (ElectorExercisePage *self, ElectorSolution *solution, const GError *error)
{
  gboolean practices = gtk_toggle_button_get_active (self->practice);

  g_clear_pointer (&self->solution, elector_solution_unref);
  self->solution = solution;
  elector_exercise_quiz_ask (self->quiz, practices ? solution : NULL);
  if (solution == NULL)
    {
      g_autofree char *reason = elector_text_capitalize (error->message);

      show_question (self, reason, "error");
    }
  else if (practices || !gtk_toggle_button_get_active (self->reveal))
    {
      show_question (self, get_prompt (solution), NULL);
      enable_actions (self, !practices, self->exercise.config.n_nodes <= ELECTOR_DIAGRAMS_MAX_NODES);
    }
  else
    show_answer (self);
  if (self->focuses_quiz)
    gtk_widget_grab_focus (GTK_WIDGET (self->quiz));
  self->focuses_quiz = FALSE;
  if (self->slides != NULL)
    start_slides (self);
  else
    elector_speech_say (self, gtk_label_get_label (self->headline));
}

/* --- Solving --- */

static void
stop_solving (ElectorExercisePage *self)
{
  g_clear_handle_id (&self->solve_source, g_source_remove);
  g_clear_handle_id (&self->patience_source, g_source_remove);
  elector_background_job_abandon (&self->job);
}

typedef struct
{
  ElectorExercise exercise;
  ElectorSolution *solution;
  GError *error;
} Job;

static void
free_job (gpointer data)
{
  Job *self = data;

  g_clear_pointer (&self->solution, elector_solution_unref);
  g_clear_error (&self->error);
  g_free (self);
}

static void
run_job (gpointer data, GCancellable *cancellable, ElectorBackgroundJob *job)
{
  Job *self = data;

  self->solution = elector_solution_new (&self->exercise, cancellable, &self->error);
}

static void
take_solution (gpointer page, gpointer data)
{
  Job *job = data;

  stop_solving (page);
  show_result (page, g_steal_pointer (&job->solution), job->error);
}

static gboolean
patience_cb (gpointer data)
{
  ElectorExercisePage *self = data;

  self->patience_source = 0;
  show_question (self, _ ("Solving…"), "dim-label");
  return G_SOURCE_REMOVE;
}

/* A script runs in another process, and may be slow or hang, so a thread waits for it. */
static void
start_thread (ElectorExercisePage *self)
{
  static const ElectorBackgroundFuncs funcs = { run_job, NULL, take_solution, free_job };
  Job *job = g_new0 (Job, 1);

  job->exercise = self->exercise;
  self->patience_source = g_timeout_add (PATIENCE_MSEC, patience_cb, self);
  elector_background_job_start (&self->job, &funcs, job, self);
  elector_exercise_quiz_ask (self->quiz, NULL);
  enable_actions (self, FALSE, FALSE);
}

static gboolean
solve_cb (gpointer data)
{
  ElectorExercisePage *self = data;
  g_autoptr (GError) error = NULL;
  ElectorSolution *solution = NULL;

  self->solve_source = 0;
  if (elector_exercise_form_read (self->form, &self->exercise, &error))
    {
      if (self->exercise.config.protocol->script != NULL)
        {
          start_thread (self);
          return G_SOURCE_REMOVE;
        }
      solution = elector_solution_new (&self->exercise, NULL, &error);
    }
  show_result (self, solution, error);
  return G_SOURCE_REMOVE;
}

/* Solves before the next frame, once for several fields that change together. */
static void
queue_solve (ElectorExercisePage *self)
{
  stop_solving (self);
  self->solve_source = g_idle_add_full (G_PRIORITY_HIGH_IDLE, solve_cb, self, NULL);
}

gboolean
elector_exercise_page_is_busy (ElectorExercisePage *self)
{
  return self->solve_source != 0 || self->job != NULL;
}

ElectorSolution *
elector_exercise_page_get_solution (ElectorExercisePage *self)
{
  return self->solution;
}

ElectorAnswerSheet *
elector_exercise_page_make_sheet (ElectorExercisePage *self, GError **error)
{
  return self->shows_answer ? elector_answer_sheet_new (self->solution, error)
                            : elector_answer_sheet_new_for_question (&self->solution->exercise, error);
}

/* --- Practice --- */

static void
draw_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorExercisePage *self = ELECTOR_EXERCISE_PAGE (widget);
  ElectorExercise exercise;

  elector_practice_draw (&exercise, elector_exercise_form_get_protocol (self->form), &self->rng);
  elector_exercise_form_lend (self->form, &exercise);
  self->focuses_quiz = TRUE;
  queue_solve (self);
}

/* Practice begins with the exercise that the user has typed, if there is one. */
static void
practice_cb (ElectorExercisePage *self)
{
  gboolean practices = gtk_toggle_button_get_active (self->practice);

  gtk_widget_set_visible (GTK_WIDGET (self->quiz), practices);
  if (!practices)
    elector_exercise_form_restore (self->form);
  else if (!elector_exercise_form_is_typed (self->form))
    draw_action (GTK_WIDGET (self), NULL, NULL);
  self->focuses_quiz = practices;
  queue_solve (self);
}

static void
checked_cb (ElectorExercisePage *self, guint n_correct, guint n_questions)
{
  g_autofree char *answer = elector_solution_format_headline (self->solution);
  /* Translators: the last %s is like "Node 6 wins after 15 messages in 4 rounds" */
  g_autofree char *text = g_strdup_printf (_ ("%u of %u correct. %s"), n_correct, n_questions, answer);
  g_auto (ElectorCountFormula) formula = { 0 };
  g_autofree char *explanation = NULL;

  show_answer (self);
  set_headline (self, text, n_correct == n_questions ? "success" : "warning");
  elector_speech_say (self, text);

  /* The quiz has taken the place of a card, and a fourth would push the rounds out of sight. The totals still use
   * the formula's variables, so its explanation replaces the hint. */
  set_card (self->formula, NULL);
  elector_count_formula_init (&formula, self->solution);
  explanation = elector_count_formula_bind_operators (formula.explanation);
  if (explanation != NULL && self->exercise.config.n_nodes <= ELECTOR_DIAGRAMS_MAX_NODES)
    elector_label_tell (self->hint, explanation);
}

void
elector_exercise_page_show_example (ElectorExercisePage *self, const char *algorithm)
{
  gtk_toggle_button_set_active (self->practice, FALSE);
  elector_exercise_form_show_example (self->form, algorithm);
}

/* --- Actions --- */

static void
cycle_node_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  elector_exercise_form_cycle_node (ELECTOR_EXERCISE_PAGE (widget)->form, g_variant_get_uint32 (parameter));
}

static void
play_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorSolution *solution = ELECTOR_EXERCISE_PAGE (widget)->solution;

  if (solution->candidates != NULL)
    {
      g_autoptr (ElectorScenario) scenario = elector_playback_make_election (solution);

      g_signal_emit (widget, simulate_signal, 0, scenario);
    }
  else
    {
      g_autoptr (ElectorPlayback) playback = elector_playback_new (solution);

      g_signal_emit (widget, play_signal, 0, playback);
    }
}

static void
tell_error (GtkWidget *widget, const GError *error)
{
  g_autofree char *text = elector_text_capitalize (error->message);

  gtk_widget_activate_action (widget, "win.tell", "s", text);
}

static void
save_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ElectorAnswerSheet) sheet = elector_exercise_page_make_sheet (ELECTOR_EXERCISE_PAGE (widget), &error);
  g_autoptr (GBytes) bytes = sheet != NULL ? elector_answer_sheet_export (sheet, ELECTOR_EXPORT_PDF, &error) : NULL;

  if (bytes != NULL)
    /* Translators: the name of a file */
    elector_save (widget, bytes, _ ("Save the Sheet"), _ ("exercise.pdf"), NULL);
  else
    tell_error (widget, error);
}

static void
printed_cb (GtkWidget *widget, GtkPrintOperationResult result, GtkPrintOperation *operation)
{
  g_autoptr (GError) error = NULL;

  if (result == GTK_PRINT_OPERATION_RESULT_ERROR)
    gtk_print_operation_get_error (operation, &error);
  if (error != NULL)
    tell_error (widget, error);
}

static void
print_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  g_autoptr (GError) error = NULL;
  ElectorAnswerSheet *sheet = elector_exercise_page_make_sheet (ELECTOR_EXERCISE_PAGE (widget), &error);
  g_autoptr (GtkPrintOperation) operation = NULL;

  if (sheet == NULL)
    {
      tell_error (widget, error);
      return;
    }
  operation = elector_exercise_print_operation_new (sheet);
  g_signal_connect_object (operation, "done", G_CALLBACK (printed_cb), widget, G_CONNECT_SWAPPED);
  gtk_print_operation_run (operation, GTK_PRINT_OPERATION_ACTION_PRINT_DIALOG,
                           GTK_WINDOW (gtk_widget_get_root (widget)), NULL);
}

/* --- The widget --- */

static void
elector_exercise_page_dispose (GObject *object)
{
  ElectorExercisePage *self = ELECTOR_EXERCISE_PAGE (object);

  if (self->form != NULL)
    g_signal_handlers_disconnect_by_data (self->form, self);
  stop_solving (self);
  g_clear_pointer (&self->solution, elector_solution_unref);
  g_clear_pointer (&self->slides, elector_exercise_slides_free);
  g_clear_object (&self->context);
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_EXERCISE_PAGE);
  G_OBJECT_CLASS (elector_exercise_page_parent_class)->dispose (object);
}

static void
elector_exercise_page_class_init (ElectorExercisePageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_exercise_page_dispose;
  play_signal = g_signal_new ("play", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1,
                              ELECTOR_TYPE_RECORDING);
  simulate_signal = g_signal_new ("simulate", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                  G_TYPE_NONE, 1, ELECTOR_TYPE_SCENARIO);
  gtk_widget_class_install_action (widget_class, "exercise.cycle-node", "u", cycle_node_action);
  gtk_widget_class_install_action (widget_class, "exercise.draw", NULL, draw_action);
  gtk_widget_class_install_action (widget_class, "exercise.play", NULL, play_action);
  gtk_widget_class_install_action (widget_class, "exercise.print", NULL, print_action);
  gtk_widget_class_install_action (widget_class, "exercise.save", NULL, save_action);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_p, GDK_CONTROL_MASK, "exercise.print", NULL);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_EXERCISE_FORM, ELECTOR_TYPE_EXERCISE_QUIZ, ELECTOR_TYPE_WRAP);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-exercise-page.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorExercisePage, reveal, practice, question, headline, form, quiz, totals,
                         formula, warning, hint, rounds, tallies, conventions, slide);
  ELECTOR_BIND_CALLBACKS (widget_class, queue_solve, practice_cb, checked_cb);
}

static void
elector_exercise_page_init (ElectorExercisePage *self)
{
  const PangoFontDescription *font =
      pango_context_get_font_description (gtk_widget_get_pango_context (GTK_WIDGET (self)));
  const char *family = pango_font_description_get_family (font);

  self->context = elector_diagrams_create_context (family != NULL ? family : "Sans");
  elector_rng_seed (&self->rng, g_random_int (), 0);
  gtk_widget_init_template (GTK_WIDGET (self));
  stop_solving (self);
  solve_cb (self);
}
