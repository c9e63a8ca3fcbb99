/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-exercise-quiz.h"

#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"

#include <glib/gi18n.h>

typedef struct
{
  GtkWidget *entry;
  GtkLabel *verdict;
  guint number;
  const char *name; /* of the node with that id, if it asks for one; interned */
} Question;

struct _ElectorExerciseQuiz
{
  AdwBin parent_instance;

  Question questions[MAX (ELECTOR_MAX_MESSAGE_TYPES, ELECTOR_EXERCISE_MAX_NODES) + 1];
  guint n_questions;

  /* Template children */
  GtkGrid *grid;
  GtkWidget *check;
};

G_DEFINE_FINAL_TYPE (ElectorExerciseQuiz, elector_exercise_quiz, ADW_TYPE_BIN)

static guint checked_signal;

static gboolean
mark_question (const Question *question)
{
  g_autofree char *text = g_strdup (gtk_editable_get_text (GTK_EDITABLE (question->entry)));
  g_autofree char *answer =
      question->name != NULL ? g_strdup (question->name) : g_strdup_printf ("%u", question->number);
  g_autofree char *correction = g_strdup_printf (_ ("The answer is %s"), answer);
  gboolean is_correct = g_ascii_strcasecmp (g_strstrip (text), answer) == 0
                        || g_ascii_string_to_unsigned (text, 10, question->number, question->number, NULL, NULL);

  gtk_label_set_label (question->verdict, is_correct ? _ ("Correct") : correction);
  elector_speech_say (question->verdict, gtk_label_get_label (question->verdict));
  gtk_widget_add_css_class (GTK_WIDGET (question->verdict), is_correct ? "success" : "error");
  gtk_editable_set_editable (GTK_EDITABLE (question->entry), FALSE);
  return is_correct;
}

static void
check_cb (ElectorExerciseQuiz *self)
{
  guint n_correct = 0;

  if (!gtk_widget_get_sensitive (self->check))
    return;
  for (guint i = 0; i < self->n_questions; i++)
    n_correct += mark_question (&self->questions[i]);
  gtk_widget_grab_focus (gtk_widget_get_next_sibling (self->check));
  gtk_widget_set_sensitive (self->check, FALSE);
  g_signal_emit (self, checked_signal, 0, n_correct, self->n_questions);
}

/* Enter moves on to the next field, and checks the answers after the last. */
static void
activate_cb (ElectorExerciseQuiz *self, GtkWidget *entry)
{
  for (guint i = 0; i + 1 < self->n_questions; i++)
    if (self->questions[i].entry == entry)
      {
        gtk_widget_grab_focus (self->questions[i + 1].entry);
        return;
      }
  check_cb (self);
}

static void
add_question (ElectorExerciseQuiz *self, const char *text, guint answer)
{
  int row = (int) self->n_questions++;
  GtkWidget *label = elector_label_new (text, NULL);
  GtkWidget *entry = g_object_new (GTK_TYPE_ENTRY, "width-chars", 5, "max-width-chars", 5, "input-purpose",
                                   GTK_INPUT_PURPOSE_DIGITS, NULL);
  GtkWidget *verdict = elector_label_new ("", NULL);

  self->questions[row] = (Question) { entry, GTK_LABEL (verdict), answer, NULL };
  gtk_label_set_mnemonic_widget (GTK_LABEL (label), entry);
  g_signal_connect_swapped (entry, "activate", G_CALLBACK (activate_cb), self);
  gtk_grid_attach (self->grid, label, 0, row, 1, 1);
  gtk_grid_attach (self->grid, entry, 1, row, 1, 1);
  gtk_grid_attach (self->grid, verdict, 2, row, 1, 1);
}

static void
ask_votes (ElectorExerciseQuiz *self, const ElectorSolution *solution)
{
  guint n_winners = 0;

  for (guint i = 0; i < solution->candidates->len; i++)
    {
      const ElectorCandidate *candidate = elector_solution_get_candidate (solution, i);
      g_autofree char *text =
          g_strdup_printf (_ ("Votes for node %s"), elector_solution_get_name (solution, candidate->node));

      add_question (self, text, candidate->n_voters);
      n_winners += candidate->can_win;
    }
  add_question (self, _ ("How many can win"), n_winners);
}

static void
ask_winner (ElectorExerciseQuiz *self, const ElectorSolution *solution)
{
  ElectorNodeId winner = elector_solution_get_winner (solution);
  Question *question = &self->questions[self->n_questions];

  add_question (self, _ ("Winner’s id"), elector_solution_get_id (solution, winner));
  question->name = elector_solution_get_name (solution, winner);
  if (solution->exercise.config.names != NULL)
    gtk_entry_set_input_purpose (GTK_ENTRY (question->entry), GTK_INPUT_PURPOSE_FREE_FORM);
}

void
elector_exercise_quiz_ask (ElectorExerciseQuiz *self, const ElectorSolution *solution)
{
  elector_children_remove (self->grid);
  self->n_questions = 0;
  gtk_widget_set_sensitive (self->check, solution != NULL);
  if (solution == NULL)
    return;
  if (solution->candidates != NULL)
    ask_votes (self, solution);
  else if (solution->n_leaders == 1)
    ask_winner (self, solution);
  else
    add_question (self, _ ("Number of leaders"), solution->n_leaders);
  for (guint i = 0; i < solution->n_types; i++)
    {
      /* Translators: %s is a type of message, like ELECTION */
      g_autofree char *text =
          g_strdup_printf (_ ("%s messages"), elector_solution_get_type_name (solution, solution->types[i]));

      add_question (self, text, solution->counts[solution->types[i]]);
    }
}

static gboolean
elector_exercise_quiz_grab_focus (GtkWidget *widget)
{
  ElectorExerciseQuiz *self = ELECTOR_EXERCISE_QUIZ (widget);

  return self->n_questions > 0 && gtk_widget_grab_focus (self->questions[0].entry);
}

static void
elector_exercise_quiz_dispose (GObject *object)
{
  gtk_widget_dispose_template (GTK_WIDGET (object), ELECTOR_TYPE_EXERCISE_QUIZ);
  G_OBJECT_CLASS (elector_exercise_quiz_parent_class)->dispose (object);
}

static void
elector_exercise_quiz_class_init (ElectorExerciseQuizClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = elector_exercise_quiz_dispose;
  widget_class->grab_focus = elector_exercise_quiz_grab_focus;
  checked_signal = g_signal_new ("checked", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL,
                                 G_TYPE_NONE, 2, G_TYPE_UINT, G_TYPE_UINT);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_WRAP);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-exercise-quiz.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorExerciseQuiz, grid, check);
  ELECTOR_BIND_CALLBACKS (widget_class, check_cb);
}

static void
elector_exercise_quiz_init (ElectorExerciseQuiz *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}
