/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Tests "What can go wrong?": the questions, their answers, and the table of rules. */

#include "ui/pages/lab/elector-question-view.h"

#include "checker/verdicts.h"
#include "protocols/registry.h"
#include "run/elector-run.h"
#include "script/script.h"
#include "ui/pages/lab/elector-checker-form.h"
#include "ui/pages/lab/elector-lab-page.h"
#include "ui/pages/lab/lab-answer.h"
#include "ui/widgets/elector-job-bar.h"
#include "run-fixture.h"
#include "size.h"
#include "ui-fixture.h"

#include <string.h>

typedef struct
{
  GtkWidget *page;
  GtkWidget *view;
  ElectorScenario *shown; /* the scenario of the last "show-run", or NULL */
  gint64 time;
} Lab;

static void
show_run_cb (Lab *self, ElectorScenario *scenario, gint64 time, gboolean plays)
{
  g_set_object (&self->shown, scenario);
  self->time = time;
}

static GtkListBox *
get_questions (Lab *self)
{
  return ui_fixture_get_child (self->page, "questions");
}

static void
ask (Lab *self, const char *algorithm, int question)
{
  guint i = 0;

  while (elector_registry_get_protocol (i) != elector_registry_find_protocol (algorithm))
    i++;
  gtk_drop_down_set_selected (ui_fixture_get_child (self->page, "algorithm"), i);
  gtk_list_box_select_row (get_questions (self), gtk_list_box_get_row_at_index (get_questions (self), question));
}

static void
lab_init (Lab *self, int width)
{
  *self = (Lab) { .page = g_object_new (ELECTOR_TYPE_LAB_PAGE, NULL) };
  g_signal_connect_swapped (self->page, "show-run", G_CALLBACK (show_run_cb), self);
  self->view = ui_fixture_get_child (self->page, "question");
  ui_fixture_show (self->page, width, 700);
}

static void
lab_clear (Lab *self)
{
  ui_fixture_close (GTK_WINDOW (gtk_widget_get_root (self->page)));
  g_clear_object (&self->shown);
}

static const char *
get_text (Lab *self, const char *id)
{
  return gtk_label_get_label (ui_fixture_get_child (self->view, id));
}

static guint
count_children (gpointer widget)
{
  guint n = 0;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    n++;
  return n;
}

static GtkListBox *
get_steps (Lab *self)
{
  return GTK_LIST_BOX (ui_fixture_find (ui_fixture_get_child (self->view, "example"), GTK_TYPE_LIST_BOX));
}

static gboolean
mentions (GtkWidget *widget, const char *text)
{
  if (GTK_IS_LABEL (widget))
    return strstr (gtk_label_get_label (GTK_LABEL (widget)), text) != NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (mentions (child, text))
      return TRUE;
  return FALSE;
}

/* Returns the worst verdict about a single leader up to this time. */
static ElectorVerdict
judge (ElectorScenario *scenario, ElectorTime time)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);

  elector_run_advance (run, time);
  return elector_trace_get_end (elector_run_get_trace (run))->judge.worst[ELECTOR_PROPERTY_SINGLE_LEADER].verdict;
}

/* The page is complete when it opens: two bully leaders can meet, and there is the way, as pictures and as a run. */
static void
test_yes (void)
{
  Lab lab;
  ElectorSearchVerdict verdict;
  ElectorTime end;
  g_autofree char *answer = NULL;

  lab_init (&lab, 1200);
  g_assert_true (
      elector_verdicts_look_up (elector_checker_form_get_search (ui_fixture_get_child (lab.view, "form")), &verdict));
  end = verdict.n_moves * ELECTOR_EXPLORER_STEP_TIME;
  answer = g_strdup_printf ("Yes, in %u steps.", verdict.n_moves);
  g_assert_cmpstr (get_text (&lab, "title"), ==, "With Bully, can two nodes lead at once?");
  g_assert_cmpstr (get_text (&lab, "answer"), ==, answer);
  g_assert_true (g_str_has_prefix (get_text (&lab, "promise"), "No. The bully algorithm does not"));
  g_assert_true (gtk_widget_has_css_class (ui_fixture_get_child (lab.view, "answer"), "warning"));
  g_signal_emit_by_name (ui_fixture_get_child (lab.view, "watch"), "clicked");
  g_assert_nonnull (lab.shown);
  g_assert_cmpint (lab.time, ==, 0);
  g_assert_cmpint (judge (lab.shown, end - 1), ==, ELECTOR_VERDICT_HOLDS);
  g_assert_cmpint (judge (lab.shown, end), ==, ELECTOR_VERDICT_BROKEN);
  g_signal_emit_by_name (get_steps (&lab), "row-activated", gtk_list_box_get_selected_row (get_steps (&lab)));
  g_assert_cmpint (lab.time, ==, end);
  lab_clear (&lab);
}

/* Every stored "Yes" lists as many steps as its headline says, and begins on the last. */
static void
test_stored_steps (void)
{
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);
  Lab lab;

  lab_init (&lab, 1200);
  for (guint i = 0; i < n * elector_registry_get_n_protocols (); i++)
    for (int rule = ELECTOR_RULE_NONE; rule < (int) elector_registry_get_protocol (i / n)->n_rules; rule++)
      {
        g_autofree char *headline = NULL;
        ElectorSearchVerdict verdict;
        ElectorSearch search;

        elector_question_init_search (&questions[i % n], elector_registry_get_protocol (i / n), rule, &search);
        if (!elector_verdicts_look_up (&search, &verdict) || verdict.n_moves == 0)
          continue;
        elector_question_view_ask (ELECTOR_QUESTION_VIEW (lab.view), &search);
        headline = g_strdup_printf ("Yes, in %u step", count_children (get_steps (&lab)));
        g_assert_true (g_str_has_prefix (get_text (&lab, "answer"), headline));
        g_assert_cmpint (gtk_list_box_row_get_index (gtk_list_box_get_selected_row (get_steps (&lab))) + 1, ==,
                         verdict.n_moves);
      }
  lab_clear (&lab);
}

/* A no says how far it goes, and on which rules it rests: each has a run that shows what happens without it. */
static void
test_no (void)
{
  Lab lab;
  GtkWidget *rules;

  lab_init (&lab, 1200);
  ask (&lab, "ring", 0);
  g_assert_cmpstr (get_text (&lab, "answer"), ==, "No, within these bounds.");
  g_assert_true (g_str_has_prefix (get_text (&lab, "sentence"), "It happens in none of the "));
  g_assert_nonnull (strstr (get_text (&lab, "bounds"), "Bounds: 3 nodes, synchronous, "));
  g_assert_nonnull (strstr (get_text (&lab, "bounds"), "1 crash, 1 partition."));
  g_assert_true (gtk_widget_has_css_class (ui_fixture_get_child (lab.view, "answer"), "success"));
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "watch")));
  rules = ui_fixture_get_child (lab.view, "rules");
  g_assert_nonnull (ui_fixture_find_label (rules, "It depends on these rules"));
  g_assert_nonnull (ui_fixture_find_label (rules, "A node discards ids that are lower than its own."));
  g_signal_emit_by_name (ui_fixture_find (rules, GTK_TYPE_BUTTON), "clicked");
  g_assert_nonnull (lab.shown);
  g_assert_cmpuint (elector_scenario_get_config (lab.shown)->rules, !=, 0);
  lab_clear (&lab);
}

/* --- Searches --- */

static gboolean
is_answered (gpointer view)
{
  return gtk_widget_get_visible (ui_fixture_get_child (view, "outcome"))
         && gtk_widget_get_sensitive (ui_fixture_get_child (view, "outcome"));
}

/* A changed blank asks at once. What experts want to know is one click away. */
static void
test_blanks (void)
{
  Lab lab;
  ElectorCheckerForm *form;
  GtkListBox *steps;

  lab_init (&lab, 1200);
  gtk_drop_down_set_selected (ui_fixture_get_child (lab.view, "nodes"), 2);
  ui_fixture_wait_until (is_answered, lab.view);
  form = ui_fixture_get_child (lab.view, "form");
  g_assert_cmpuint (elector_checker_form_get_search (form)->config.n_nodes, ==, 4);
  g_assert_true (g_str_has_prefix (get_text (&lab, "answer"), "Yes, in "));
  steps = get_steps (&lab);
  g_assert_nonnull (gtk_list_box_get_row_at_index (steps, 2));
  g_assert_nonnull (strstr (get_text (&lab, "details"), "the probability that one was missed"));
  g_signal_emit_by_name (steps, "row-activated", gtk_list_box_get_row_at_index (steps, 1));
  g_assert_cmpint (lab.time, ==, 2 * ELECTOR_EXPLORER_STEP_TIME);

  /* Another question is about as many nodes, unless it is about another algorithm. */
  ask (&lab, "bully", 1);
  g_assert_cmpuint (elector_checker_form_get_search (form)->config.n_nodes, ==, 4);
  ask (&lab, "ring", 0);
  g_assert_cmpuint (elector_checker_form_get_search (form)->config.n_nodes, ==, ELECTOR_QUESTION_NODES);

  /* This answer is known, and has no details. */
  ask (&lab, "bully", 0);
  gtk_drop_down_set_selected (ui_fixture_get_child (lab.view, "nodes"), ELECTOR_QUESTION_NODES - 2);
  g_assert_cmpstr (get_text (&lab, "details"), ==, "");
  gtk_expander_set_expanded (ui_fixture_get_child (lab.view, "experts"), TRUE);
  ui_fixture_wait_until (is_answered, lab.view);
  while (*get_text (&lab, "details") == '\0')
    g_main_context_iteration (NULL, TRUE);
  lab_clear (&lab);
}

static gboolean
has_threads (gpointer data)
{
  return ui_fixture_count_threads ("crew") > 0;
}

static gboolean
has_no_threads (gpointer data)
{
  return ui_fixture_count_threads ("crew") == 0;
}

/* A search that was stopped never says no. Closing the window stops it, too. */
static void
test_stop (void)
{
  Lab lab;
  ElectorConfig config;
  ElectorSearch search;

  lab_init (&lab, 1200);
  elector_config_init (&config, elector_registry_find_protocol ("raft"), 5);
  elector_search_init (&search, &config);
  search.max_term = 9;
  search.n_threads = 3;
  search.bounded = TRUE;
  for (guint i = 0; i < 2; i++)
    {
      elector_question_view_ask (ELECTOR_QUESTION_VIEW (lab.view), &search);
      ui_fixture_wait_until (has_threads, NULL);
      if (i > 0)
        break;
      g_assert_true (gtk_widget_activate_action (lab.view, "question.stop", NULL));
      ui_fixture_wait_until (is_answered, lab.view);
      g_assert_cmpstr (get_text (&lab, "answer"), ==, "Not decided.");
      g_assert_true (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "fuzz")));
      g_assert_true (gtk_widget_activate_action (lab.view, "question.go-on", NULL));
      ui_fixture_wait_until (has_threads, NULL);
      g_assert_true (gtk_widget_activate_action (lab.view, "question.stop", NULL));
      ui_fixture_wait_until (has_no_threads, NULL);
    }
  lab_clear (&lab);
  ui_fixture_wait_until (has_no_threads, NULL);
}

static void
uncheck (GtkWidget *widget)
{
  if (GTK_IS_CHECK_BUTTON (widget))
    gtk_check_button_set_active (GTK_CHECK_BUTTON (widget), FALSE);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    uncheck (child);
}

/* A search without a property is refused with a message. */
static void
test_nothing (void)
{
  Lab lab;

  lab_init (&lab, 1200);
  uncheck (ui_fixture_get_child (lab.view, "form"));
  g_assert_cmpstr (get_text (&lab, "tried"), ==, "Choose a property to check.");
  g_assert_false (is_answered (lab.view));
  lab_clear (&lab);
}

/* Can it go wrong from here? What is found begins where the run on the stage has come to, and keeps its rules. */
static void
test_from_here (void)
{
  g_autoptr (ElectorScenario) here = run_fixture_make ("[run]\nalgorithm=raft\nuntil=3s\n"
                                                       "[rules]\nmajority-of-live-nodes=true\n");
  Lab lab;

  lab_init (&lab, 1200);
  elector_lab_page_ask_from (ELECTOR_LAB_PAGE (lab.page), here);
  ui_fixture_wait_until (is_answered, lab.view);
  g_assert_cmpstr (get_text (&lab, "title"), ==, "Can it go wrong from here?");
  g_assert_nonnull (strstr (get_text (&lab, "changes"), "This must hold: At most one leader"));
  g_assert_cmpstr (get_text (&lab, "answer"), ==, "Yes, in 4 steps.");
  g_assert_false (gtk_widget_get_sensitive (ui_fixture_get_child (lab.view, "nodes")));
  g_assert_cmpuint (count_children (ui_fixture_get_child (lab.view, "rules")), ==, 0);
  g_signal_emit_by_name (ui_fixture_get_child (lab.view, "watch"), "clicked");
  g_assert_cmpint (lab.time, ==, 3 * ELECTOR_SEC);
  g_assert_cmpint (judge (lab.shown, 3 * ELECTOR_SEC), ==, ELECTOR_VERDICT_HOLDS);
  g_assert_cmpint (judge (lab.shown, elector_scenario_get_until (lab.shown)), ==, ELECTOR_VERDICT_BROKEN);
  gtk_drop_down_set_selected (ui_fixture_get_child (lab.view, "crashes"), 0);
  ui_fixture_wait_until (is_answered, lab.view);
  g_assert_cmpstr (get_text (&lab, "title"), ==, "Can it go wrong from here?");
  lab_clear (&lab);
}

/* The row with the focus goes when the list changes to the run's algorithm. The first row must not take over. */
static void
test_from_other_algorithm (void)
{
  g_autoptr (ElectorScenario) here = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nuntil=3s\n");
  Lab lab;

  lab_init (&lab, 1200);
  g_assert_true (gtk_widget_grab_focus (GTK_WIDGET (gtk_list_box_get_row_at_index (get_questions (&lab), 1))));
  elector_lab_page_ask_from (ELECTOR_LAB_PAGE (lab.page), here);
  for (guint i = 0; i < 3; i++)
    ui_fixture_wait_frame (lab.page);
  g_assert_cmpstr (get_text (&lab, "title"), ==, "Can it go wrong from here?");
  g_assert_true (gtk_widget_is_ancestor (gtk_root_get_focus (gtk_widget_get_root (lab.page)), lab.view));
  lab_clear (&lab);
}

/* --- What each rule is for --- */

static void
find_purpose (Lab *self, const char *algorithm, const char *rule)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (algorithm);

  elector_lab_page_find_purpose (ELECTOR_LAB_PAGE (self->page), protocol,
                                 (guint) elector_protocol_find_rule (protocol, rule));
}

/* Shows what happens without a rule, or with the table if no search tells. */
static void
test_purpose (void)
{
  Lab lab;

  lab_init (&lab, 1200);
  find_purpose (&lab, "bully", "wait-forever");
  g_assert_true (g_str_has_prefix (get_text (&lab, "answer"), "Yes, "));
  g_assert_nonnull (strstr (get_text (&lab, "changes"), "waits forever for a VICTORY"));
  g_assert_nonnull (strstr (get_text (&lab, "promise"), "An option made it worse"));
  find_purpose (&lab, "raft", "pre-vote");
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "changes")));
  g_assert_nonnull (ui_fixture_find_label (ui_fixture_get_child (lab.view, "rules"), "This would prevent it"));
  find_purpose (&lab, "ring", "downwards");
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (lab.page, "rules")));
  lab_clear (&lab);
}

/* With equal timeouts no leader is deposed, because there never is one. The answer has to say so. */
static void
test_nobody_leads (void)
{
  const ElectorProtocol *raft = elector_registry_find_protocol ("raft");
  guint n;
  const ElectorQuestion *questions = elector_questions_get (&n);
  ElectorSearch search;
  Lab lab;

  lab_init (&lab, 1200);
  while (questions->property != ELECTOR_PROPERTY_STABILITY)
    questions++;
  elector_question_init_search (questions, raft, elector_protocol_find_rule (raft, "equal-timeouts"), &search);
  g_assert_cmpuint (search.properties, ==, 1u << ELECTOR_PROPERTY_STABILITY);
  elector_question_view_ask (ELECTOR_QUESTION_VIEW (lab.view), &search);
  g_assert_cmpstr (get_text (&lab, "answer"), ==, "No, within these bounds.");
  g_assert_false (gtk_widget_has_css_class (ui_fixture_get_child (lab.view, "answer"), "success"));
  g_assert_true (g_str_has_prefix (get_text (&lab, "sentence"), "That means little"));
  lab_clear (&lab);
}

/* A leader that is cut off at once commits nothing, which is another reason why a "No" means little. */
static void
test_nothing_committed (void)
{
  g_autoptr (ElectorScenario) here = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nuntil=2s\n[faults]\n"
                                                       "1=0s hold on\n2=100ms campaign 1\n3=200ms deliver 1>2 VOTE\n"
                                                       "4=300ms deliver 2>1 VOTE-REPLY\n5=400ms partition 1|2|3\n"
                                                       "6=500ms hold off\n");
  ElectorSearch search;
  Lab lab;

  lab_init (&lab, 1200);
  elector_search_init_from (&search, here);
  search.properties = 1u << ELECTOR_PROPERTY_COMMIT_MAJORITY;
  elector_question_view_ask (ELECTOR_QUESTION_VIEW (lab.view), &search);
  ui_fixture_wait_until (is_answered, lab.view);
  g_assert_false (gtk_widget_has_css_class (ui_fixture_get_child (lab.view, "answer"), "success"));
  g_assert_true (g_str_has_prefix (get_text (&lab, "sentence"), "That means little, though: no entry is committed"));
  lab_clear (&lab);
}

/* Figure 8 is found from given logs. The answer, the row under the original's answer and the table all say so. */
static void
test_given_logs (void)
{
  Lab lab;
  GtkWidget *table;

  lab_init (&lab, 1200);
  find_purpose (&lab, "raft", "commits-old-terms");
  g_assert_true (g_str_has_prefix (get_text (&lab, "answer"), "Yes, "));
  g_assert_true (g_str_has_prefix (get_text (&lab, "changes"), "The nodes start with the logs “1 | - | 2”"));
  g_assert_nonnull (ui_fixture_find_label (ui_fixture_get_child (lab.view, "rules"), "This would prevent it"));
  ask (&lab, "raft", 9);
  g_assert_cmpstr (get_text (&lab, "answer"), ==, "No, within these bounds.");
  g_assert_nonnull (ui_fixture_find_label (ui_fixture_get_child (lab.view, "rules"),
                                           "Bounds: 3 nodes, starting with the logs “1 | - | 2”, asynchronous, option "
                                           "commits-old-terms, terms up to 4, 1 crash, any loss or partition."));
  ask (&lab, "raft", 12);
  table = ui_fixture_get_child (lab.page, "table");
  g_assert_nonnull (ui_fixture_find_label (table, "A leader lacks a committed entry, from given logs"));
  g_assert_nonnull (ui_fixture_find_label (table, "Prevents"));
  g_assert_null (ui_fixture_find (table, GTK_TYPE_GRID));
  gtk_expander_set_expanded (GTK_EXPANDER (ui_fixture_find (table, GTK_TYPE_EXPANDER)), TRUE);
  g_assert_nonnull (ui_fixture_find_label (table, "from given logs"));
  g_assert_nonnull (ui_fixture_find_label (table, "with 1 write"));
  g_assert_nonnull (ui_fixture_find_label (table, "with 0 crashes"));
  g_assert_nonnull (ui_fixture_find_label (table, "with smaller bounds"));
  lab_clear (&lab);
}

/* Without the election restriction, one more term is enough to lose what the run has committed. */
static void
test_logs_from_here (void)
{
  g_autoptr (ElectorScenario) here = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nuntil=500ms\n"
                                                       "[rules]\nignores-log=true\n"
                                                       "[faults]\n1=0s crash 3\n2=10ms campaign 1\n");
  Lab lab;

  lab_init (&lab, 1200);
  elector_lab_page_ask_from (ELECTOR_LAB_PAGE (lab.page), here);
  ui_fixture_wait_until (is_answered, lab.view);
  g_assert_cmpstr (get_text (&lab, "answer"), ==, "Yes, in 5 steps.");
  g_assert_true (mentions (lab.view, "A leader lacks committed entry 1: "));
  lab_clear (&lab);
}

/* A rule is not needed if the answer is no with and without it, also where the number of messages is bounded. */
static void
test_not_needed (void)
{
  Lab lab;

  lab_init (&lab, 1200);
  for (int question = 2; question <= 4; question += 2)
    {
      GtkWidget *last;

      ask (&lab, "raft", question);
      last = gtk_widget_get_last_child (ui_fixture_get_child (lab.view, "rules"));
      g_assert_cmpstr (get_text (&lab, "answer"), ==, "No, within these bounds.");
      g_assert_true (g_str_has_prefix (gtk_label_get_label (GTK_LABEL (last)), "Within these bounds, the answer"));
    }
  lab_clear (&lab);
}

/* A search from a run that finds nothing has checked only some properties, and names the others. */
static void
test_partial_answer (void)
{
  g_autoptr (ElectorScenario) here = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\nuntil=3s\n");
  Lab lab;

  lab_init (&lab, 1200);
  elector_lab_page_ask_from (ELECTOR_LAB_PAGE (lab.page), here);
  ui_fixture_wait_until (is_answered, lab.view);
  g_assert_cmpstr (get_text (&lab, "answer"), ==, "No, for the checked properties.");
  g_assert_nonnull (strstr (get_text (&lab, "sentence"), "\n✓ At most one leader per term.\n✓ "));
  g_assert_false (gtk_widget_has_css_class (ui_fixture_get_child (lab.view, "answer"), "success"));
  g_assert_nonnull (strstr (get_text (&lab, "sentence"), "Not checked: At most one leader at a time."));
  lab_clear (&lab);
}

/* Each cell of the table asks its question. */
static void
test_table (void)
{
  Lab lab;
  GtkWidget *cell;

  lab_init (&lab, 1200);
  find_purpose (&lab, "ring", "downwards");
  cell = ui_fixture_find (ui_fixture_get_child (lab.page, "table"), GTK_TYPE_EXPANDER);
  gtk_expander_set_expanded (GTK_EXPANDER (cell), TRUE);
  cell = ui_fixture_find (cell, GTK_TYPE_BUTTON);
  g_signal_emit_by_name (cell, "clicked");
  g_assert_true (gtk_widget_get_mapped (lab.view));
  g_assert_cmpstr (get_text (&lab, "title"), ==, "With Ring, can two nodes lead at once?");
  g_assert_true (gtk_widget_activate_action (lab.page, "lab.show-experiment", NULL));
  g_assert_true (gtk_widget_get_mapped (ui_fixture_get_child (lab.page, "experiment")));
  g_assert_null (gtk_list_box_get_selected_row (get_questions (&lab)));
  lab_clear (&lab);
}

/* The pages fit the width of a telephone. */
static void
test_narrow (void)
{
  Lab lab;
  int minimum;

  lab_init (&lab, 360);
  g_assert_nonnull (gtk_list_box_get_row_at_index (get_questions (&lab), 0));
  for (int question = 0; gtk_list_box_get_row_at_index (get_questions (&lab), question) != NULL; question++)
    {
      ask (&lab, "bully", question);
      gtk_widget_measure (lab.page, GTK_ORIENTATION_HORIZONTAL, -1, &minimum, NULL, NULL, NULL);
      g_assert_cmpint (minimum, <=, 360);
    }
  lab_clear (&lab);
}

/* An arrow key leads past what is for experts as long as that is closed. */
static void
test_closed_experts (void)
{
  Lab lab;
  GtkWidget *experts;

  lab_init (&lab, 1200);
  experts = ui_fixture_get_child (lab.view, "experts");
  g_assert_true (gtk_widget_grab_focus (experts));
  g_assert_false (gtk_widget_child_focus (experts, GTK_DIR_DOWN));
  lab_clear (&lab);
}

static gboolean
has_fuzzed (gpointer fuzz)
{
  return !elector_job_bar_is_running (ui_fixture_get_child (fuzz, "job_bar"));
}

/* Asks about one node more than the model checker takes, and starts the search for failures instead. */
static GtkWidget *
start_fuzz (Lab *self, const ElectorProtocol *protocol, const char *rule, ElectorProperty property)
{
  GtkWidget *fuzz = ui_fixture_get_child (self->view, "fuzz");
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;
  ElectorSearch search;

  elector_scenario_parts_init (&parts, protocol, ELECTOR_EXPLORER_MAX_NODES + 1);
  g_assert_true (rule == NULL || elector_scenario_parts_set_rule (&parts, rule, TRUE, NULL));
  scenario = elector_scenario_new (&parts);
  elector_search_init (&search, elector_scenario_get_config (scenario));
  elector_search_set_properties (&search, 1U << property);
  elector_question_view_ask (ELECTOR_QUESTION_VIEW (self->view), &search);
  g_assert_nonnull (strstr (get_text (self, "tried"), "Choose fewer nodes in Simulate"));
  g_assert_true (gtk_widget_get_visible (fuzz));
  ui_fixture_act (fuzz, "fuzz.search");
  return fuzz;
}

static const char *
await_outcome (GtkWidget *fuzz)
{
  ui_fixture_wait_until (has_fuzzed, fuzz);
  return gtk_label_get_label (ui_fixture_get_child (fuzz, "outcome"));
}

static void
test_marked_step (void)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  ElectorScenarioParts parts;
  ElectorSearch search;
  GtkListBoxRow *row;
  guint n_marked = 0;
  Lab lab;

  lab_init (&lab, 1200);
  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 3);
  g_assert_true (elector_scenario_parts_set_rule (&parts, "counts-stale-votes", TRUE, NULL));
  scenario = elector_scenario_new (&parts);
  elector_search_init (&search, elector_scenario_get_config (scenario));
  elector_search_set_properties (&search, ELECTOR_PROPERTY_BIT (TERM_LEADER));
  elector_question_view_ask (ELECTOR_QUESTION_VIEW (lab.view), &search);
  ui_fixture_wait_until (is_answered, lab.view);
  for (int i = 0; (row = gtk_list_box_get_row_at_index (get_steps (&lab), i)) != NULL; i++)
    n_marked += mentions (GTK_WIDGET (row), "in term 2, counted a vote from term 1") ? 1 : 0;
  g_assert_cmpuint (n_marked, ==, 1);
  lab_clear (&lab);
}

static void
test_fuzz (void)
{
  const ElectorProtocol *raft = elector_registry_find_protocol ("raft");
  g_autoptr (ElectorRun) run = NULL;
  GtkWidget *fuzz;
  Lab lab;

  lab_init (&lab, 1200);
  g_assert_false (gtk_widget_get_visible (ui_fixture_get_child (lab.view, "fuzz")));
  fuzz = start_fuzz (&lab, raft, "forgets-vote", ELECTOR_PROPERTY_TERM_VOTE);
  g_assert_cmpstr (await_outcome (fuzz), ==, "Violated");
  g_assert_true (mentions (fuzz, "This step breaks a rule of Raft."));
  g_assert_true (mentions (fuzz, "Node 1: "));
  ui_fixture_act (fuzz, "fuzz.watch");
  run = elector_run_new (lab.shown);
  elector_run_advance (run, elector_scenario_get_until (lab.shown));
  g_assert_true (elector_trace_get_end (elector_run_get_trace (run))->safety.violated
                 & ELECTOR_PROPERTY_BIT (TERM_VOTE));

  start_fuzz (&lab, raft, NULL, ELECTOR_PROPERTY_TERM_VOTE);
  ui_fixture_act (ui_fixture_get_child (fuzz, "job_bar"), "job.stop");
  g_assert_cmpstr (await_outcome (fuzz), ==, "Undecided");
  g_assert_false (mentions (fuzz, "Node 1: "));

  /* Only the question's property counts, although the bug violates another. This takes a whole search, which is too
   * slow for the size at which the sanitizers run. */
  if (elector_test_get_stride () < 10)
    {
      start_fuzz (&lab, raft, "writes-alone", ELECTOR_PROPERTY_TERM_VOTE);
      g_assert_cmpstr (await_outcome (fuzz), ==, "Nothing found");
      g_assert_nonnull (strstr (gtk_label_get_label (ui_fixture_get_child (fuzz, "sentence")), "random walks"));
    }

  /* Another question abandons a search, and so does closing the window. */
  start_fuzz (&lab, raft, NULL, ELECTOR_PROPERTY_TERM_VOTE);
  ask (&lab, "raft", 1);
  g_assert_true (has_fuzzed (fuzz) && !gtk_widget_get_visible (fuzz));
  start_fuzz (&lab, raft, NULL, ELECTOR_PROPERTY_TERM_VOTE);
  lab_clear (&lab);
}

/* The search has its own process, so the program that the stage would run does not fail. */
static void
test_fuzz_hang (void)
{
  const ElectorProtocol *protocol = elector_script_restore_python ("hangs.py",
                                                                   "class Node:\n"
                                                                   "    def start(self):\n"
                                                                   "        self.leader = max(self.ring)\n"
                                                                   "    def recover(self):\n"
                                                                   "        sum(range(10**15))\n",
                                                                   NULL, NULL);
  GtkWidget *fuzz;
  Lab lab;

  lab_init (&lab, 1200);
  fuzz = start_fuzz (&lab, protocol, NULL, ELECTOR_PROPERTY_SINGLE_LEADER);
  g_assert_cmpstr (await_outcome (fuzz), ==, "The algorithm fails");
  g_assert_nonnull (strstr (gtk_label_get_label (ui_fixture_get_child (fuzz, "sentence")), "did not reply"));
  g_assert_null (elector_script_dup_failure (protocol->script));
  lab_clear (&lab);
}

/* The search ends, so "did not finish" would be false. */
static void
test_misread_log (void)
{
  const ElectorProtocol *protocol = elector_script_restore_python ("misread.py",
                                                                   "class Node:\n"
                                                                   "    def start(self):\n"
                                                                   "        self.term, self.log = 1, []\n"
                                                                   "        self.commit_index = 0\n"
                                                                   "        self.leader = max(self.ring)\n"
                                                                   "    def client_write(self):\n"
                                                                   "        self.log.append((42, self.term))\n",
                                                                   NULL, NULL);
  ElectorConfig config;
  ElectorSearch search;
  Lab lab;

  lab_init (&lab, 1200);
  elector_config_init (&config, protocol, 3);
  elector_search_init (&search, &config);
  search.properties = ELECTOR_PROPERTY_BIT (LOG_MATCHING);
  search.max_writes = 1;
  elector_question_view_ask (ELECTOR_QUESTION_VIEW (lab.view), &search);
  ui_fixture_wait_until (is_answered, lab.view);
  g_assert_cmpstr (get_text (&lab, "answer"), ==, "Not decided.");
  g_assert_nonnull (strstr (get_text (&lab, "sentence"), "does not show the leader’s term"));
  lab_clear (&lab);
}

/* Every fault that a counterexample may use has a control or is named beside them. */
static void
test_faults (void)
{
  Lab lab;
  GtkDropDown *partition;

  lab_init (&lab, 1200);
  partition = ui_fixture_get_child (lab.view, "partition");
  ask (&lab, "bully", 1);
  g_assert_nonnull (strstr (get_text (&lab, "bounds"), "1 partition"));
  g_assert_true (gtk_widget_get_visible (GTK_WIDGET (partition)));
  g_assert_cmpuint (gtk_drop_down_get_selected (partition), ==, 1);
  gtk_drop_down_set_selected (partition, 0);
  g_assert_nonnull (strstr (get_text (&lab, "bounds"), "no partition"));
  ask (&lab, "raft", 0);
  g_assert_false (gtk_widget_get_visible (GTK_WIDGET (partition)));
  g_assert_cmpstr (get_text (&lab, "faults"), ==, "Also allowed: any loss or partition.");
  ask (&lab, "raft", 7);
  g_assert_true (g_str_has_prefix (get_text (&lab, "faults"), "Also allowed: 1 cut link"));
  lab_clear (&lab);
}

/* No experiment moves the list. An algorithm that the experiment is not about leads to a question. */
static void
test_sidebar (void)
{
  Lab lab;
  GtkDropDown *algorithm;
  GtkListBox *experiments;
  graphene_rect_t before, after;

  lab_init (&lab, 1200);
  algorithm = ui_fixture_get_child (lab.page, "algorithm");
  experiments = ui_fixture_get_child (lab.page, "experiments");
  ui_fixture_wait_frame (lab.page);
  g_assert_true (gtk_widget_compute_bounds (GTK_WIDGET (experiments), lab.page, &before));
  for (int i = 0; gtk_list_box_get_row_at_index (experiments, i) != NULL; i++)
    {
      gtk_list_box_select_row (experiments, gtk_list_box_get_row_at_index (experiments, i));
      ui_fixture_wait_frame (lab.page);
      g_assert_true (gtk_widget_compute_bounds (GTK_WIDGET (experiments), lab.page, &after));
      g_assert_true (graphene_rect_equal (&before, &after));
    }
  gtk_list_box_select_row (experiments, gtk_list_box_get_row_at_index (experiments, 0));
  gtk_drop_down_set_selected (algorithm, (guint) elector_registry_get_index (elector_registry_find_protocol ("ring")));
  g_assert_null (gtk_list_box_get_selected_row (experiments));
  g_assert_nonnull (strstr (get_text (&lab, "title"), "ing"));
  lab_clear (&lab);
}

static void
test_picture_size (void)
{
  int heights[2];

  for (guint i = 0; i < G_N_ELEMENTS (heights); i++)
    {
      Lab lab;
      GtkWidget *picture;

      lab_init (&lab, i == 0 ? 700 : 1250);
      ask (&lab, "raft", 0);
      for (guint k = 0; k < 3; k++)
        ui_fixture_wait_frame (lab.page);
      picture = ui_fixture_find (ui_fixture_get_child (lab.view, "example"), GTK_TYPE_DRAWING_AREA);
      heights[i] = gtk_widget_get_height (picture);
      lab_clear (&lab);
    }
  g_assert_cmpint (heights[0], >=, 300);
  g_assert_cmpint (heights[1], >, heights[0]);
}

/* The answers about liveness say what getting stuck means, in the words of their own question. */
static void
test_stuck (void)
{
  static const struct
  {
    const char *algorithm;
    ElectorProperty property;
    const char *pattern;
  } cases[] = {
    { "raft", ELECTOR_PROPERTY_AVAILABILITY, "An election may fail, but *up to term 1, allowing 4 more terms*" },
    { "bully", ELECTOR_PROPERTY_AGREEMENT, "The nodes may disagree for a while*majority is up." },
    { "ring", ELECTOR_PROPERTY_AVAILABILITY, "The cluster is stuck after step 1. *does not elect a leader*" },
  };
  Lab lab;

  lab_init (&lab, 1200);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      guint n;
      const ElectorQuestion *question = elector_questions_get (&n);
      ElectorSearch search;

      while (question->property != cases[i].property)
        question++;
      elector_question_init_search (question, elector_registry_find_protocol (cases[i].algorithm), ELECTOR_RULE_NONE,
                                    &search);
      elector_question_view_ask (ELECTOR_QUESTION_VIEW (lab.view), &search);
      if (!g_pattern_match_simple (cases[i].pattern, get_text (&lab, "sentence")))
        g_error ("%s", get_text (&lab, "sentence"));
    }
  lab_clear (&lab);
}

/* No state is counted while the model checker analyzes the nodes. */
static void
test_progress (void)
{
  g_autofree char *before = elector_answer_format_progress (&(ElectorSearchProgress) { 0 }, FALSE);
  g_autofree char *variant = elector_answer_format_progress (&(ElectorSearchProgress) { 0 }, TRUE);
  g_autofree char *during = elector_answer_format_progress (&(ElectorSearchProgress) { .n_states = 25 }, FALSE);

  g_assert_true (g_str_has_prefix (before, "Preparing the search"));
  g_assert_null (strstr (variant, "states"));
  g_assert_cmpstr (during, ==, "25 states explored");
}

/* The model checker says why it refuses an algorithm, and the search for failures answers instead. */
static void
test_refused (void)
{
  GtkWidget *risk, *fuzz;
  Lab lab;

  lab_init (&lab, 1200);
  ask (&lab, "kafka-partition", 0);
  g_assert_true (gtk_widget_is_visible (ui_fixture_get_child (lab.view, "tried")));
  g_assert_nonnull (strstr (get_text (&lab, "tried"), "clock"));
  g_assert_false (mentions (GTK_WIDGET (get_questions (&lab)), "majority"));
  elector_lab_page_find_purpose (ELECTOR_LAB_PAGE (lab.page), elector_registry_find_protocol ("kafka-partition"), 0);
  risk = ui_fixture_find_label (ui_fixture_get_child (lab.page, "table"), "An accepted write is lost");
  g_signal_emit_by_name (gtk_widget_get_parent (risk), "clicked");
  fuzz = ui_fixture_get_child (lab.view, "fuzz");
  ui_fixture_act (fuzz, "fuzz.search");
  g_assert_cmpstr (await_outcome (fuzz), ==, "Violated");
  lab_clear (&lab);
}

int
main (int argc, char *argv[])
{
  ui_fixture_init (&argc, &argv);
  g_test_add_func ("/question-view/yes", test_yes);
  g_test_add_func ("/question-view/stored-steps", test_stored_steps);
  g_test_add_func ("/question-view/faults", test_faults);
  g_test_add_func ("/question-view/sidebar", test_sidebar);
  g_test_add_func ("/question-view/picture-size", test_picture_size);
  g_test_add_func ("/question-view/no", test_no);
  g_test_add_func ("/question-view/blanks", test_blanks);
  g_test_add_func ("/question-view/stop", test_stop);
  g_test_add_func ("/question-view/nothing", test_nothing);
  g_test_add_func ("/question-view/from-here", test_from_here);
  g_test_add_func ("/question-view/from-other-algorithm", test_from_other_algorithm);
  g_test_add_func ("/question-view/nobody-leads", test_nobody_leads);
  g_test_add_func ("/question-view/nothing-committed", test_nothing_committed);
  g_test_add_func ("/question-view/given-logs", test_given_logs);
  g_test_add_func ("/question-view/logs-from-here", test_logs_from_here);
  g_test_add_func ("/question-view/not-needed", test_not_needed);
  g_test_add_func ("/question-view/partial-answer", test_partial_answer);
  g_test_add_func ("/question-view/purpose", test_purpose);
  g_test_add_func ("/question-view/table", test_table);
  g_test_add_func ("/question-view/narrow", test_narrow);
  g_test_add_func ("/question-view/closed-experts", test_closed_experts);
  g_test_add_func ("/question-view/misread-log", test_misread_log);
  g_test_add_func ("/question-view/fuzz-hang", test_fuzz_hang);
  g_test_add_func ("/question-view/fuzz", test_fuzz);
  g_test_add_func ("/question-view/marked-step", test_marked_step);
  g_test_add_func ("/question-view/stuck", test_stuck);
  g_test_add_func ("/question-view/progress", test_progress);
  g_test_add_func ("/question-view/refused", test_refused);
  return g_test_run ();
}
