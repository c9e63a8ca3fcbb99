/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "elector-question-view.h"

#include "base/text-template.h"
#include "base/units.h"
#include "core/given-text.h"
#include "core/judge-text.h"
#include "script/script.h"
#include "ui/widgets/save.h"
#include "ui/widgets/elector-wrap.h"
#include "ui/widgets/helpers.h"
#include "ui/widgets/speech.h"
#include "ui/widgets/template.h"
#include "elector-checker-form.h"
#include "elector-counterexample-view.h"
#include "elector-fuzz-view.h"
#include "elector-lab-page.h"
#include "lab-answer.h"
#include "lab-table.h"
#include "search-faults.h"

#include <glib/gi18n.h>

#define MIN_NODES 2

/* Quicker searches show no progress. */
#define PROGRESS_INTERVAL 1000 /* ms */

/* In place of the number of a rule: the question itself. */
#define QUESTION (-1)

struct _ElectorQuestionView
{
  AdwBin parent_instance;

  ElectorSearch search;         /* the question */
  ElectorSearch answered;       /* the search that gave the answer: it may have needed more than was asked */
  ElectorScenario *start;       /* the run that it begins with, or NULL; search borrows it */
  ElectorSearchVerdict verdict; /* its answer, once there is one */
  ElectorExplorer *done;        /* the search that gave the answer; NULL: it was known */
  gboolean updating;            /* the widgets are being set from search; ignore their signals */
  gboolean has_nodes;           /* somebody has chosen their number, which other questions keep; so the next two */
  gboolean has_crashes;
  gboolean has_assumption;

  /* During a search; otherwise NULL and 0. */
  ElectorExplorer *explorer;
  GCancellable *cancellable;
  guint progress_source;
  int rule;                     /* the question is asked again with this rule switch turned, or QUESTION */

  /* Template children */
  GtkLabel *title;
  GtkLabel *changes;
  GtkDropDown *nodes;
  GtkDropDown *crashes;
  GtkDropDown *partition;
  GtkDropDown *assumption;
  GtkLabel *faults;
  GtkWidget *waiting;
  GtkLabel *tried;
  GtkWidget *outcome;
  GtkLabel *answer;
  GtkWidget *watch;
  GtkWidget *more;
  GtkLabel *sentence;
  GtkLabel *doubt;
  GtkWidget *find_bugs;
  ElectorCounterexampleView *example;
  GtkWidget *rules;
  GtkLabel *method;
  GtkLabel *promise_title;
  GtkLabel *promise;
  ElectorFuzzView *fuzz;
  GtkExpander *experts;
  GtkLabel *bounds;
  GtkLabel *details;
  ElectorCheckerForm *form;
};

G_DEFINE_FINAL_TYPE (ElectorQuestionView, elector_question_view, ADW_TYPE_BIN)

static gboolean
is_found (const ElectorSearchVerdict *verdict)
{
  return verdict->outcome == ELECTOR_OUTCOME_FOUND;
}

/* What gave the answer, or the question with a rule switch turned. */
static ElectorSearch
get_search (ElectorQuestionView *self, int rule)
{
  ElectorSearch search = rule == QUESTION ? self->answered : self->search;
  ElectorSearch stored;
  ElectorSearchVerdict verdict;

  if (rule == QUESTION)
    return search;
  /* An option that is turned off leaves those on that it implied. */
  if (elector_config_has_rule (&search.config, (guint) rule))
    search.config.rules |= search.config.protocol->rules[rule].implies;
  search.config.rules ^= 1u << rule;
  stored = search;
  elector_question_limit (&stored); /* the stored search may have needed other limits */
  return elector_verdicts_look_up (&stored, &verdict) ? stored : search;
}

/* --- Runs --- */

static void
watch_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorQuestionView *self = ELECTOR_QUESTION_VIEW (widget);
  g_autoptr (ElectorScenario) run = NULL;
  ElectorSearch search;
  gboolean plays;
  gint64 time;
  int rule;

  g_variant_get (parameter, "(ixb)", &rule, &time, &plays);
  search = get_search (self, rule);
  run = elector_verdicts_load_run (&search, gtk_label_get_label (self->title));
  if (run != NULL)
    g_signal_emit_by_name (gtk_widget_get_ancestor (widget, ELECTOR_TYPE_LAB_PAGE), "show-run", run,
                           MAX (time, elector_search_get_begin (&search)), plays);
}

static void
step_cb (ElectorQuestionView *self, gint64 time)
{
  gtk_widget_activate_action (GTK_WIDGET (self), "question.watch", "(ixb)", QUESTION, time, FALSE);
}

/* Opens the counterexample that is shown, paused at its beginning. Returns FALSE if none is shown. */
gboolean
elector_question_view_open_run (ElectorQuestionView *self)
{
  if (!gtk_widget_get_mapped (self->watch))
    return elector_fuzz_view_open_run (self->fuzz, FALSE);
  step_cb (self, 0);
  return TRUE;
}

/* --- The answer in words --- */

/* A No says little about the user's code, and another search may have found the case since. */
static void
show_doubt (ElectorQuestionView *self)
{
  const ElectorProtocol *protocol = self->search.config.protocol;
  gboolean applies = protocol != NULL && elector_protocol_is_users (protocol) && self->verdict.is_no;
  guint n_nodes = applies ? elector_verdicts_find_case (&self->search) : 0;
  g_autofree char *text = n_nodes > 0 ? g_strdup_printf (_("Another search has found this case, with %u nodes."), n_nodes)
                                      : g_strdup_printf (_("A cluster of %u nodes cannot show every bug."),
                                                         self->search.config.n_nodes);

  elector_label_tell (self->doubt, applies ? text : NULL);
  elector_css_class_set (self->doubt, "warning", n_nodes > 0);
  gtk_widget_set_visible (self->find_bugs, applies && protocol->source != NULL);
  if (applies)
    gtk_actionable_set_action_target (GTK_ACTIONABLE (self->find_bugs), "s", protocol->id);
}

static void
show_promise (ElectorQuestionView *self)
{
  gboolean found = is_found (&self->verdict);
  guint property = found ? self->verdict.broken : (guint) g_bit_nth_lsf (self->search.properties, -1);
  const ElectorRule *changed = elector_config_find_sacrifice (&self->search.config, property);
  const ElectorPromise *promise = elector_config_get_promise (&self->search.config, property);
  g_autofree char *several = elector_config_format_sacrifices (&self->search.config, property);
  g_autofree char *text = NULL;

  if (several != NULL)
    text = g_steal_pointer (&several);
  else if (changed != NULL)
    text = g_strdup_printf (found ? _("Not in the original algorithm. An option made it worse: %s.")
                                  : _("Nothing, because an option is on: %s."), _(changed->summary));
  else if (!found)
    text = g_strdup (_(promise->text));
  else if (elector_search_promises (&self->search, property))
    text = g_strdup_printf (_("Yes. %s"), _(promise->text));
  else if (elector_protocol_is_users (self->search.config.protocol))
    text = g_strdup_printf (_("That depends on your design. %s"), _(promise->text));
  else
    text = g_strdup_printf (_("No. %s"), _(promise->text));
  gtk_label_set_label (self->promise_title, found ? _("Is that a bug?") : _("What is guaranteed?"));
  gtk_label_set_label (self->promise, text);
}

/* --- For experts --- */

/* Returns the error of an algorithm that fails, and the steps to it. They are not replayed, since the last may hang. */
static char *
format_failure (ElectorQuestionView *self)
{
  const GArray *moves = elector_explorer_get_finding (self->done)->moves;
  g_autofree char *verdict = elector_explorer_format_verdict (self->done);
  GString *text = g_string_new (verdict);

  for (guint i = 0; moves != NULL && i < moves->len; i++)
    {
      g_autofree char *move = elector_move_format (&g_array_index (moves, ElectorMove, i), &self->search.config);

      g_string_append_printf (g_string_append_c (text, '\n'), _("Step %u: %s"), i + 1, move);
    }
  return g_string_free (text, FALSE);
}

/* What the search says of itself; a known answer has none until somebody looks here. */
static void
show_details (ElectorQuestionView *self)
{
  g_autofree char *doubt = NULL, *method = NULL, *numbers = NULL, *coverage = NULL, *text = NULL;
  ElectorSearchProgress progress;

  gtk_label_set_label (self->details, "");
  if (self->done == NULL)
    return;
  elector_explorer_get_progress (self->done, &progress);
  doubt = elector_explorer_format_doubt (self->done);
  numbers = elector_search_format_progress (&progress);
  coverage = elector_explorer_format_coverage (self->done);
  method = elector_explorer_format_method (self->done);
  text = g_strconcat (numbers, method, " ", doubt, "\n", coverage, NULL);
  gtk_label_set_label (self->details, text);
}

static void
save_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorQuestionView *self = ELECTOR_QUESTION_VIEW (widget);
  g_autoptr (ElectorScenario) run = elector_verdicts_load_run (&self->answered, gtk_label_get_label (self->title));
  g_autofree char *text = elector_scenario_format_found (run);
  g_autofree char *file_name = g_strdup_printf ("%s-%s", self->search.config.protocol->id,
                                                elector_property_to_id (self->verdict.broken));

  elector_save_ours (widget, text, _("Save Counterexample"), file_name, NULL);
}

static void
show_bounds (ElectorQuestionView *self)
{
  g_autofree char *bounds = elector_search_format_bounds (&self->answered);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *faults = elector_search_format_other_faults (&self->answered);

  elector_label_tell (self->faults, faults);
  g_string_printf (text, _("Bounds: %s."), bounds);
  g_string_append_printf (g_string_append_c (text, '\n'), _("Assumption: %s"),
                          _(elector_assumptions[self->answered.assumption].explanation));
  gtk_label_set_label (self->bounds, text->str);
}

/* --- Searching --- */

static void ask_rules (ElectorQuestionView *self, guint first);

static void
stop (ElectorQuestionView *self)
{
  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  g_clear_handle_id (&self->progress_source, g_source_remove);
  g_clear_pointer (&self->explorer, elector_explorer_unref);
}

static void
show_answer (ElectorQuestionView *self)
{
  const ElectorSearchVerdict *verdict = &self->verdict;
  g_autofree char *answer = elector_answer_format (&self->search, verdict);
  g_autofree char *sentence = verdict->outcome == ELECTOR_OUTCOME_FAILED
                                ? format_failure (self)
                                : elector_answer_explain (&self->answered, verdict);
  g_autofree char *states = elector_format_count (verdict->n_states), *method = NULL;

  gtk_label_set_label (self->answer, answer);
  elector_answer_show (GTK_WIDGET (self->answer), &self->search, verdict);
  elector_label_tell (self->sentence, sentence);
  if (gtk_widget_get_mapped (GTK_WIDGET (self)))
    {
      elector_speech_say (self, answer);
      elector_speech_say (self, *sentence != '\0' ? sentence : _("Tab leads to the list of steps."));
    }
  gtk_widget_set_visible (self->watch, is_found (verdict));
  gtk_widget_set_visible (self->more,
                          verdict->outcome == ELECTOR_OUTCOME_CANCELLED || verdict->outcome == ELECTOR_OUTCOME_MEMORY);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "question.save", is_found (verdict));
  elector_counterexample_view_set_search (self->example, &self->answered);
  if (verdict->outcome == ELECTOR_OUTCOME_HOLDS && verdict->n_states == 1)
    method = g_strdup (_("The model checker gives each node every message that it could ever receive, in every order. "
                         "No node ever does this."));
  else if (elector_search_looks_ahead (&self->answered))
    method = g_strdup_printf (_("The model checker tries every order in which messages can arrive, nodes can crash and "
                                "timers can expire. It then looks for a dead end: a state after which no order of "
                                "events helps. It has explored %s states. A state consists of what each node knows and "
                                "which messages are in flight."), states);
  else
    method = g_strdup_printf (_("The model checker tries every order in which messages can arrive, nodes can crash and "
                                "timers can expire, and stops at the first violation. It has explored %s states. A "
                                "state consists of what each node knows and which messages are in flight."), states);
  elector_label_tell (self->method, method);
  if (is_found (verdict) || verdict->is_no || verdict->outcome == ELECTOR_OUTCOME_FAILED)
    elector_fuzz_view_withdraw (self->fuzz);
  else
    elector_fuzz_view_offer (self->fuzz, &self->search);
  show_doubt (self);
  show_promise (self);
  show_bounds (self);
  show_details (self);
  gtk_widget_set_visible (self->outcome, TRUE);
  gtk_widget_set_sensitive (self->outcome, TRUE);
  elector_children_remove (self->rules);
  ask_rules (self, 0);
}

/* Whether the answer that is shown is that of the question. */
static gboolean
is_answered (ElectorQuestionView *self)
{
  return gtk_widget_get_sensitive (self->outcome);
}

static gboolean
progress_cb (gpointer user_data)
{
  ElectorQuestionView *self = user_data;
  ElectorSearchProgress progress;
  g_autofree char *text = NULL, *numbers = NULL;

  elector_explorer_get_progress (self->explorer, &progress);
  text = elector_answer_format_progress (&progress, self->rule != QUESTION);
  gtk_label_set_label (self->tried, text);
  gtk_widget_set_visible (self->waiting, TRUE);
  gtk_widget_set_visible (self->outcome, is_answered (self));
  if (self->rule != QUESTION || progress.n_states == 0)
    return G_SOURCE_CONTINUE;
  numbers = elector_search_format_progress (&progress);
  gtk_label_set_label (self->details, numbers);
  return G_SOURCE_CONTINUE;
}

static void
finished_cb (GObject *source, GAsyncResult *task, gpointer user_data)
{
  ElectorQuestionView *self = ELECTOR_QUESTION_VIEW (source);
  g_autoptr (ElectorExplorer) explorer = NULL;
  ElectorSearchVerdict verdict;

  if (self->cancellable == NULL || g_task_get_cancellable (G_TASK (task)) != self->cancellable)
    return; /* another search has begun, or the widget is gone */
  g_clear_object (&self->cancellable);
  explorer = g_steal_pointer (&self->explorer);
  stop (self);
  gtk_widget_set_visible (self->waiting, FALSE);
  elector_verdicts_write (explorer, NULL, &verdict);
  if (self->rule == QUESTION && is_found (&verdict))
    elector_verdicts_note_case (&self->search.config, verdict.broken, self->search.at_rest);
  g_signal_emit_by_name (self, "searched");
  if (self->rule == QUESTION && (verdict.outcome != ELECTOR_OUTCOME_CANCELLED || !is_answered (self)))
    {
      self->verdict = verdict;
      self->answered = *elector_explorer_get_search (explorer);
      self->done = g_steal_pointer (&explorer);
      show_answer (self);
    }
  else if (self->rule != QUESTION && verdict.outcome == ELECTOR_OUTCOME_FAILED) /* it is not remembered */
    ask_rules (self, (guint) self->rule + 1);
  else if (self->rule != QUESTION && verdict.outcome != ELECTOR_OUTCOME_CANCELLED)
    ask_rules (self, (guint) self->rule);
}

static void
run (ElectorQuestionView *self)
{
  self->cancellable = g_cancellable_new ();
  self->progress_source = g_timeout_add (PROGRESS_INTERVAL, progress_cb, self);
  elector_explorer_start (self->explorer, self, self->cancellable, finished_cb, NULL);
}

static char *
format_refusal (const ElectorSearch *search, const GError *error)
{
  if (search->config.n_nodes > ELECTOR_EXPLORER_MAX_NODES && !search->config.protocol->reads_clock)
    return g_strdup_printf (_("The model checker can explore at most %d nodes, and this run has %u. Choose fewer nodes "
                              "in Simulate, or search for failures below."),
                            ELECTOR_EXPLORER_MAX_NODES, search->config.n_nodes);
  return g_strdup (error != NULL ? error->message : _("Choose a property to check."));
}

static void
start (ElectorQuestionView *self, int rule)
{
  ElectorSearch search = rule == QUESTION ? self->search : get_search (self, rule);
  g_autoptr (GError) error = NULL;

  stop (self);
  self->rule = rule;
  if (search.properties != 0)
    self->explorer = elector_explorer_new (&search, &error);
  gtk_widget_action_set_enabled (GTK_WIDGET (self), "question.stop", self->explorer != NULL);
  if (self->explorer == NULL)
    {
      g_autofree char *refusal = format_refusal (&search, error);

      gtk_label_set_label (self->tried, refusal);
      gtk_widget_set_visible (self->waiting, TRUE);
      gtk_widget_set_visible (self->outcome, FALSE);
      if (rule == QUESTION)
        elector_fuzz_view_offer (self->fuzz, &self->search);
      return;
    }
  run (self);
}

/* Goes on where a search has stopped; it still has all that it knew. One that came with the program begins anew. */
static void
go_on_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorQuestionView *self = ELECTOR_QUESTION_VIEW (widget);
  ElectorSearch more = self->search;

  more.max_memory *= 2;
  stop (self);
  self->rule = QUESTION;
  self->explorer = self->done != NULL ? g_steal_pointer (&self->done) : elector_explorer_new (&more, NULL);
  gtk_widget_set_sensitive (self->outcome, FALSE);
  gtk_widget_action_set_enabled (widget, "question.stop", TRUE);
  run (self);
}

/* The search soon stops, and its result is shown then. */
static void
stop_action (GtkWidget *widget, const char *name, GVariant *parameter)
{
  ElectorQuestionView *self = ELECTOR_QUESTION_VIEW (widget);

  g_cancellable_cancel (self->cancellable);
}

/* --- What the answer rests on --- */

/* A row for a rule that makes the difference: what the algorithm does while the answer is no, and the other answer. */
static void
add_rule (ElectorQuestionView *self, guint rule, const ElectorSearch *other, const ElectorSearchVerdict *verdict)
{
  gboolean found = is_found (&self->verdict);
  const ElectorRule *it = &self->search.config.protocol->rules[rule];
  g_autofree char *summary = elector_text_capitalize (_(it->summary));
  g_autofree char *changed = g_strdup_printf ("%s (%s).", summary, it->id);
  g_autofree char *answer = elector_answer_format (other, verdict), *meaning = elector_answer_explain (other, verdict);
  /* Translators: the answer to the same question, if nodes do what stands beside it, or do not */
  g_autofree char *text = g_strdup_printf (found ? _("With it: %s") : _("Without it: %s"), answer);
  g_autofree char *difference = elector_answer_format_difference (other, &self->search);
  gboolean on = elector_config_has_rule (found ? &other->config : &self->search.config, rule);
  GtkWidget *row = g_object_new (ELECTOR_TYPE_WRAP, "spacing", 24, "line-spacing", 6, "max-columns", 2,
                                 "column-width", 170, NULL);
  GtkWidget *words = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6), *label = elector_answer_make_label (text, "heading");

  if (gtk_widget_get_first_child (self->rules) == NULL)
    gtk_box_append (GTK_BOX (self->rules),
                    elector_answer_make_label (found ? _("This would prevent it")
                                               : self->verdict.is_no
                                                 ? _("It depends on these "
                                                     "rules") : _("These rules matter"), "title-4"));
  gtk_box_append (GTK_BOX (self->rules), gtk_separator_new (GTK_ORIENTATION_HORIZONTAL));
  gtk_widget_insert_before (elector_answer_make_label (on ? changed : _(it->standard), "heading"), row, NULL);
  elector_answer_show (label, other, verdict);
  gtk_box_append (GTK_BOX (words), label);
  gtk_box_append (GTK_BOX (words),
                  elector_answer_make_label (found ? meaning : on ? _(it->standard) : changed, "lab-plain"));
  if (difference != NULL)
    {
      g_autofree char *own = elector_search_format_bounds (other), *note = g_strdup_printf (_("Bounds: %s."), own);

      gtk_box_append (GTK_BOX (words), elector_answer_make_label (note, "dim-label"));
    }
  if (!found)
    {
      GtkWidget *watch = gtk_button_new_with_mnemonic (_("_Watch"));

      gtk_widget_set_halign (watch, GTK_ALIGN_START);
      gtk_actionable_set_action_target (GTK_ACTIONABLE (watch), "(ixb)", rule, (gint64) 0, TRUE);
      gtk_actionable_set_action_name (GTK_ACTIONABLE (watch), "question.watch");
      gtk_box_append (GTK_BOX (words), watch);
    }
  gtk_widget_insert_before (words, row, NULL);
  gtk_box_append (GTK_BOX (self->rules), row);
}

/* Names the rules without which the answer is the same. */
static void
add_rest (ElectorQuestionView *self)
{
  const ElectorProtocol *protocol = self->search.config.protocol;
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint rule = 0; rule < protocol->n_rules && self->verdict.is_no; rule++)
    {
      ElectorSearch other = get_search (self, (int) rule);
      g_autofree char *difference = elector_answer_format_difference (&other, &self->search);
      ElectorSearchVerdict verdict;

      if (!elector_rule_is_bug (&protocol->rules[rule]) || !elector_verdicts_look_up (&other, &verdict)
          || !verdict.is_no || verdict.vacant)
        continue;
      if (text->len == 0)
        g_string_append (text, _("Within these bounds, the answer is still No without any one of these rules:"));
      g_string_append_printf (text, " %s", _(protocol->rules[rule].standard));
      if (difference != NULL)
        /* Translators: %s is "with 1 write" or "from given logs" */
        g_string_append_printf (g_string_append_c (text, ' '), _("(That rule was checked %s.)"), difference);
    }
  if (text->len > 0)
    gtk_box_append (GTK_BOX (self->rules), elector_answer_make_label (text->str, "dim-label"));
}

/* Turns one rule switch after the other, from the first on, and asks again. Goes on when a search has ended. What would
 * prevent something is told only if it is known. A run that has begun keeps its rules. */
static void
ask_rules (ElectorQuestionView *self, guint first)
{
  if (self->start != NULL || self->verdict.vacant || self->verdict.outcome == ELECTOR_OUTCOME_FAILED)
    return;
  for (guint rule = first; rule < self->search.config.protocol->n_rules; rule++)
    {
      ElectorSearch other = get_search (self, (int) rule);
      ElectorSearchVerdict verdict;

      if (elector_verdicts_look_up (&other, &verdict))
        {
          if (elector_verdicts_differ (&self->verdict, &verdict))
            add_rule (self, rule, &other, &verdict);
        }
      else if (!is_found (&self->verdict) && self->verdict.outcome != ELECTOR_OUTCOME_CANCELLED)
        {
          start (self, (int) rule);
          return;
        }
    }
  add_rest (self);
}

/* --- The question --- */

static void
show_question (ElectorQuestionView *self)
{
  const ElectorSearch *search = &self->search;
  const ElectorProtocol *protocol = search->config.protocol;
  g_autofree char *title = NULL, *logs = elector_config_format_given (&search->config, ELECTOR_GIVEN_LOGS);
  g_autoptr (GString) changes = g_string_new (NULL);
  guint n, n_changed = 0, n_named = 0;
  const ElectorQuestion *questions = elector_questions_get (&n);

  if (search->start != NULL)
    {
      g_autofree char *clock = elector_config_format_seconds (&search->config, elector_search_get_begin (search));

      title = g_strdup (_("Can it go wrong from here?"));
      g_string_append_printf (changes, _("The run in Simulate, starting at %s. "), clock);
    }
  else if (logs != NULL)
    /* Translators: %s is a list of logs, like "1 | - | 2" */
    g_string_append_printf (changes,
                            _("The nodes start with the logs “%s”: the term of each entry, or “-” for none. "), logs);
  for (guint i = 0; i < n && title == NULL; i++)
    if (elector_question_is_of (&questions[i], search))
      title = elector_question_format (&questions[i], protocol);
  /* Names the properties where the title does not. */
  for (guint i = 0; i < ELECTOR_N_PROPERTIES && (title == NULL || search->start != NULL); i++)
    if ((search->properties >> i & 1) != 0)
      g_string_append_printf (changes, "%s%s. ", n_named++ == 0 ? _("This must hold: ") : "",
                              elector_protocol_describe_property (protocol, (ElectorProperty) i));
  for (guint i = 0; i < protocol->n_rules; i++)
    if (elector_config_has_rule (&search->config, i))
      {
        g_string_append_printf (changes, "%s%s", n_changed > 0 ? "; " : _("With an option on: "),
                                _(protocol->rules[i].summary));
        n_changed++;
      }
  show_bounds (self);
  self->updating = TRUE;
  gtk_label_set_label (self->title, title != NULL ? title : _("Can any of this happen?"));
  elector_label_tell (self->changes, changes->str);
  gtk_drop_down_set_selected (self->nodes, search->config.n_nodes - MIN_NODES);
  gtk_widget_set_sensitive (GTK_WIDGET (self->nodes), search->start == NULL);
  gtk_widget_set_visible (GTK_WIDGET (self->nodes), search->config.n_nodes <= ELECTOR_EXPLORER_MAX_NODES);
  gtk_drop_down_set_selected (self->crashes, search->max_crashes);
  gtk_drop_down_set_selected (self->partition, search->partition != FALSE);
  gtk_widget_set_visible (GTK_WIDGET (self->partition), elector_search_offers_partition (search));
  gtk_drop_down_set_selected (self->assumption, search->assumption);
  elector_checker_form_set_search (self->form, search);
  self->updating = FALSE;
}

/* Shows the question, and its answer if that is known. Otherwise searches for it, as for the details of the answer. */
void
elector_question_view_ask (ElectorQuestionView *self, const ElectorSearch *search)
{
  gboolean known = elector_verdicts_look_up (search, &self->verdict);

  stop (self);
  g_clear_pointer (&self->done, elector_explorer_unref);
  elector_fuzz_view_withdraw (self->fuzz);
  g_set_object (&self->start, search->start);
  self->search = *search;
  self->answered = elector_verdicts_get_search (search);
  show_question (self);
  elector_label_tell (self->method, "");
  show_details (self);
  gtk_widget_set_visible (self->waiting, FALSE);
  gtk_widget_set_sensitive (self->outcome, known);
  if (known)
    show_answer (self);
  if (!known || gtk_expander_get_expanded (self->experts))
    start (self, QUESTION);
}

/* Gives another question about the same algorithm what somebody has chosen here. */
void
elector_question_view_keep_blanks (ElectorQuestionView *self, ElectorSearch *search)
{
  if (search->config.protocol != self->search.config.protocol)
    self->has_nodes = self->has_crashes = self->has_assumption = FALSE;
  /* What only lockstep can tell stays a question about lockstep. */
  if (self->has_assumption && search->assumption != ELECTOR_ASSUMPTION_LOCKSTEP
      && self->search.assumption != ELECTOR_ASSUMPTION_LOCKSTEP)
    elector_question_assume (search, self->search.assumption);
  if (self->has_nodes && self->start == NULL) /* a run brings its own number */
    elector_search_set_nodes (search, self->search.config.n_nodes);
  if (self->has_crashes)
    search->max_crashes = self->search.max_crashes;
}

static void
blank_cb (ElectorQuestionView *self)
{
  ElectorSearch search = self->search;
  ElectorAssumption assumption = (ElectorAssumption) gtk_drop_down_get_selected (self->assumption);
  guint n_nodes = gtk_drop_down_get_selected (self->nodes) + MIN_NODES;

  if (self->updating)
    return;
  if (search.start == NULL && n_nodes != search.config.n_nodes)
    {
      elector_search_set_nodes (&search, n_nodes);
      self->has_nodes = TRUE;
    }
  self->has_crashes |= gtk_drop_down_get_selected (self->crashes) != search.max_crashes;
  search.max_crashes = gtk_drop_down_get_selected (self->crashes);
  search.partition = gtk_drop_down_get_selected (self->partition) == 1;
  if (assumption != search.assumption)
    {
      elector_question_assume (&search, assumption);
      self->has_assumption = TRUE;
    }
  elector_question_view_ask (self, &search);
}

static void
form_cb (ElectorQuestionView *self)
{
  ElectorSearch search = *elector_checker_form_get_search (self->form);

  if (!self->updating)
    elector_question_view_ask (self, &search);
}

/* An answer that was known has no details: they are searched for when somebody wants to see them. */
static void
expanded_cb (ElectorQuestionView *self)
{
  gboolean searches = self->explorer != NULL && self->rule == QUESTION;

  if (gtk_expander_get_expanded (self->experts) && self->done == NULL && !searches)
    start (self, QUESTION);
  elector_lab_reveal (self->experts);
}

/* --- The widget --- */

static void
set_choices (GtkDropDown *blank, guint first, guint last, gboolean of_nodes)
{
  g_autoptr (GtkStringList) names = gtk_string_list_new (NULL);

  for (guint i = first; i <= last; i++)
    gtk_string_list_take (names, g_strdup_printf (of_nodes ? ngettext ("%u node", "%u nodes", i)
                                                           : ngettext ("%u crash", "%u crashes", i), i));
  gtk_drop_down_set_model (blank, G_LIST_MODEL (names));
}

static void
elector_question_view_dispose (GObject *object)
{
  ElectorQuestionView *self = ELECTOR_QUESTION_VIEW (object);

  stop (self);
  self->updating = TRUE;
  gtk_widget_dispose_template (GTK_WIDGET (self), ELECTOR_TYPE_QUESTION_VIEW);
  G_OBJECT_CLASS (elector_question_view_parent_class)->dispose (object);
  g_clear_pointer (&self->done, elector_explorer_unref);
  g_clear_object (&self->start);
}

static void
elector_question_view_class_init (ElectorQuestionViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  /* A search has ended, and its verdict is remembered. */
  g_signal_new ("searched", ELECTOR_TYPE_QUESTION_VIEW, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  G_OBJECT_CLASS (klass)->dispose = elector_question_view_dispose;
  gtk_widget_class_install_action (widget_class, "question.watch", "(ixb)", watch_action);
  gtk_widget_class_install_action (widget_class, "question.stop", NULL, stop_action);
  gtk_widget_class_install_action (widget_class, "question.go-on", NULL, go_on_action);
  gtk_widget_class_install_action (widget_class, "question.save", NULL, save_action);
  ELECTOR_ENSURE_TYPES (ELECTOR_TYPE_CHECKER_FORM, ELECTOR_TYPE_COUNTEREXAMPLE_VIEW, ELECTOR_TYPE_FUZZ_VIEW,
                        ELECTOR_TYPE_WRAP);
  gtk_widget_class_set_template_from_resource (widget_class, "/org/elector/Elector/elector-question-view.ui");
  ELECTOR_BIND_CHILDREN (widget_class, ElectorQuestionView, title, changes, nodes, crashes, assumption, waiting, tried,
                         outcome, answer, watch, more, sentence, example, rules, method, promise_title, promise, experts,
                         fuzz, bounds, details, form, partition, faults, doubt, find_bugs);
  ELECTOR_BIND_CALLBACKS (widget_class, blank_cb, expanded_cb, form_cb, step_cb, show_doubt);
}

static void
elector_question_view_init (ElectorQuestionView *self)
{
  self->updating = TRUE;
  gtk_widget_init_template (GTK_WIDGET (self));
  g_signal_connect (self, "unrealize", G_CALLBACK (stop), NULL); /* a search goes on while another page is shown */
  set_choices (self->nodes, MIN_NODES, ELECTOR_EXPLORER_MAX_NODES, TRUE);
  set_choices (self->crashes, 0, ELECTOR_EXPLORER_MAX_FAULTS, FALSE);
}
