/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Each kind of result, and that the scenario of a result shows what its sentence says. */

#include "base/error.h"
#include "mutation/random-faults.h"
#include "mutation/run-measure.h"
#include "mutation/trial-private.h"
#include "protocols/registry.h"
#include "run/elector-listing.h"
#include "run/elector-run.h"

#include <string.h>

#define HOUR (3600 * ELECTOR_SEC)

static const ElectorTrialLimits no_limits = { HOUR, HOUR, HOUR };

/* Every node leads, with or without any line, so the model checker finds two leaders in both programs. */
static const char always_wrong[] = "class Node:\n"
                                   "    def start(self):\n"
                                   "        self.leader = self.id\n"
                                   "        self.unused = 1\n"
                                   "        self.after(PERIOD, self.tick)\n"
                                   "    def tick(self):\n"
                                   "        self.broadcast('PING')\n"
                                   "    def on_ping(self, sender):\n"
                                   "        count = 1\n"
                                   "        print(count)\n"
                                   "        return\n"
                                   "        self.broadcast('PING')\n"
                                   "PERIOD = 0.5\n";

static ElectorScenario *
make_bully (const char *rule)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("bully"), 5);
  g_assert_true (rule == NULL || elector_scenario_parts_set_rule (&parts, rule, TRUE, NULL));
  return elector_scenario_new (&parts);
}

/* Returns the first line of the scenario's listing that contains code. */
static guint
find_line (ElectorScenario *scenario, const char *code)
{
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  g_autoptr (ElectorListing) listing = elector_listing_new (config->protocol, ELECTOR_LISTING_PYTHON, config->rules);
  g_auto (GStrv) lines = g_strsplit (elector_listing_get_text (listing), "\n", -1);

  for (guint i = 0; lines[i] != NULL; i++)
    if (strstr (lines[i], code) != NULL)
      return i + 1;
  g_assert_not_reached ();
}

static ElectorLineTrial *
try_without (ElectorScenario *scenario, const char *code, ElectorLineResult expected)
{
  g_autoptr (GError) error = NULL;
  guint line = find_line (scenario, code);
  ElectorLineTrial *trial = elector_line_trial_run_within (scenario, line, &no_limits, NULL, &error);
  g_autofree char *prefix = g_strdup_printf ("Without line %u, ", line);

  g_assert_no_error (error);
  g_test_message ("%s. %s %s", trial->headline, trial->sentence, trial->note);
  g_assert_cmpint (trial->result, ==, expected);
  g_assert_true (g_str_has_prefix (trial->headline, prefix));
  g_assert_cmpuint (trial->first_line, ==, line);
  g_assert_true (elector_scenario_get_config (trial->scenario)->protocol
                 == elector_script_get_protocol (trial->script));
  g_assert_cmpint (trial->time, <=, elector_scenario_get_until (trial->scenario));
  return trial;
}

static const ElectorState *
play (ElectorRun *run, ElectorTime time)
{
  elector_run_advance (run, time);
  g_assert_no_error (elector_run_get_error (run));
  return elector_trace_get_end (elector_run_get_trace (run));
}

static ElectorScript *
load (const char *source)
{
  g_autoptr (GError) error = NULL;
  ElectorScript *script = elector_script_new_python ("mine.py", source, NULL, &error);

  g_assert_no_error (error);
  return script;
}

static void
test_two_leaders (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorLineTrial) trial = try_without (scenario, "\"OK\")", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  g_autoptr (ElectorRun) run = elector_run_new (trial->scenario);
  const ElectorLineStep *last = &g_array_index (trial->steps, ElectorLineStep, trial->steps->len - 1);

  g_assert_true (g_str_has_suffix (trial->headline, "two nodes lead"));
  g_assert_cmpuint (trial->steps->len, ==, 6);
  g_assert_true (g_str_has_prefix (last->text, "Node ") && g_str_has_suffix (last->text, "."));
  g_assert_cmpint (last->time, ==, trial->time);
  g_assert_cmpuint (play (run, trial->time)->n_leaders, ==, 2);
}

/* A node that got an OK waits forever if the VICTORY never comes. */
static void
test_wait_after_ok (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorLineTrial) trial =
      try_without (scenario, "self.after(VICTORY_TIMEOUT", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  g_autoptr (ElectorRun) run = elector_run_new (trial->scenario);
  const ElectorState *end = play (run, elector_scenario_get_until (trial->scenario));

  g_assert_true (g_str_has_suffix (trial->headline, "the nodes do not agree on a leader"));
  g_assert_cmpint (end->judge.findings[ELECTOR_PROPERTY_AGREEMENT].verdict, >=, ELECTOR_VERDICT_BROKEN);
  g_assert_cmpint (end->judge.failing[ELECTOR_PROPERTY_AGREEMENT], <=, trial->time);
}

static void
test_double_vote (void)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_registry_find_protocol ("raft"), 5, 1);
  guint line = find_line (scenario, "voted_for not in");
  g_autoptr (ElectorLineTrial) trial =
      elector_line_trial_run_within (scenario, line, &(ElectorTrialLimits) { 0, HOUR, HOUR }, NULL, NULL);
  g_autoptr (ElectorRun) run = elector_run_new (trial->scenario);

  g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  g_assert_true (g_str_has_suffix (trial->headline, "a node votes twice in a term"));
  g_assert_cmpuint (play (run, trial->time)->safety.violations[ELECTOR_PROPERTY_TERM_VOTE].a, ==, 1);
}

/* Counts the election messages of the trial's runs once more, from their traces. */
static char *
format_mean_messages (ElectorScenario *base, guint n_runs)
{
  const ElectorConfig *config = elector_scenario_get_config (base);
  guint64 sum = 0;

  for (guint seed = 1; seed <= n_runs; seed++)
    {
      g_autoptr (ElectorScenario) scenario = elector_scenario_new_with_random_faults (base, config, seed);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      const ElectorState *end = play (run, elector_scenario_get_until (scenario));

      for (guint type = 0; type < config->protocol->messages.length; type++)
        sum += (config->protocol->quiet_messages >> type & 1) == 0 ? end->sent[type] : 0;
    }
  return g_strdup_printf ("%.1f", (double) sum / n_runs);
}

/* The built-in option late-election-restarts is the same change, so both figures can be had from the C algorithm. */
static void
test_figures (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorScenario) with_option = make_bully ("late-election-restarts");
  g_autoptr (ElectorLineTrial) trial = try_without (scenario, "if self.settled:", ELECTOR_LINE_RESULT_DIFFERENCE);
  g_autofree char *without = format_mean_messages (with_option, 150);
  g_autofree char *with = format_mean_messages (scenario, 150);
  g_autofree char *sentence =
      g_strdup_printf ("Election messages, on average per run: %s, against %s in the original.", without, with);

  g_assert_cmpuint (trial->last_line, ==, trial->first_line + 1);
  g_assert_cmpstr (trial->sentence, ==, sentence);
  g_assert_nonnull (strstr (trial->note, "150 runs of 5 nodes"));
}

static void
test_error (void)
{
  g_autoptr (ElectorScript) script = load (always_wrong);
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorLineTrial) trial = NULL;
  g_auto (ElectorRunMeasure) measure = { 0 };
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_script_get_protocol (script), 2);
  g_assert_true (elector_scenario_parts_set (&parts, "period", "3s", NULL));
  g_assert_true (elector_scenario_parts_set (&parts, "delay", "10ms", NULL));
  scenario = elector_scenario_new (&parts);
  trial = try_without (scenario, "count = 1", ELECTOR_LINE_RESULT_ERROR);
  g_assert_true (g_str_has_prefix (trial->sentence, "Line 10 fails: "));

  /* It is the caller's own run, with its parameters. */
  g_assert_cmpint (trial->time, ==, 3010 * ELECTOR_MSEC);
  elector_run_measure_take (&measure, trial->scenario, G_MAXUINT64, NULL);
  g_assert_cmpuint (measure.error_line, ==, 10);
}

/* A counterexample or an error that the original has too says nothing about the line. */
static void
test_not_needed (void)
{
  g_autoptr (GString) failing = g_string_new (always_wrong);

  g_string_replace (failing, "count = 1", "count = 1 // (self.id != 3)", 0);
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (ElectorScript) script = load (i == 0 ? always_wrong : failing->str);
      g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
      g_autoptr (ElectorLineTrial) trial = try_without (scenario, "self.unused", ELECTOR_LINE_RESULT_NOT_NEEDED);

      g_assert_true (g_str_has_prefix (trial->sentence, "No run or search needed this line."));
      g_assert_cmpuint (trial->steps->len, ==, 0);
    }
}

/* The line is needed, but there is no time to find that out. */
static void
test_out_of_time (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorLineTrial) trial = elector_line_trial_run_within (
      scenario, find_line (scenario, "self.after(VICTORY_TIMEOUT"), &(ElectorTrialLimits) { 0 }, NULL, NULL);

  g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_UNKNOWN);
  g_assert_true (g_str_has_suffix (trial->headline, "the outcome is unknown"));
  g_assert_true (g_str_has_suffix (trial->sentence, "The line may well be needed."));
}

/* Without the return, the messages double at every hop. The trial has to end all the same. */
static void
test_storm (void)
{
  g_autoptr (ElectorScript) script = load (always_wrong);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
  g_autoptr (ElectorLineTrial) trial =
      elector_line_trial_run_within (scenario, 11, &(ElectorTrialLimits) { HOUR, 0, 0 }, NULL, NULL);

  g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_DIFFERENCE);
  g_assert_cmpstr (trial->headline, ==, "Without line 11, the nodes do far more work");
  g_assert_cmpint (elector_scenario_get_until (trial->scenario), <, 2 * ELECTOR_SEC);
}

static void
test_check (void)
{
  g_autoptr (ElectorScenario) plain = make_bully (NULL);
  g_autoptr (ElectorScenario) majority = make_bully ("needs-majority");
  guint line = find_line (majority, "  self.check_majority)");
  g_autoptr (GError) error = NULL;
  guint first = 0;
  guint last = 0;

  g_assert_false (elector_line_trial_check (plain, find_line (plain, "def on_ok"), NULL, NULL, &error));
  g_assert_error (error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE);
  g_assert_true (elector_line_trial_check (majority, line, &first, &last, NULL));
  g_assert_cmpuint (first, ==, line - 1);
  g_assert_cmpuint (last, ==, line);
}

typedef struct
{
  ElectorLineTrial *trial;
  GError *error;
} Answer;

static void
done_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  Answer *answer = user_data;

  answer->trial = elector_line_trial_run_finish (result, &answer->error);
}

/* The caller frees its script and its scenario at once. */
static Answer
ask (guint line, gboolean cancels)
{
  ElectorScript *script = load (always_wrong);
  ElectorScenario *scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  Answer answer = { 0 };

  elector_line_trial_run_async (scenario, line, cancellable, done_cb, &answer);
  g_object_unref (scenario);
  elector_script_free (script);
  if (cancels)
    g_cancellable_cancel (cancellable);
  while (answer.trial == NULL && answer.error == NULL)
    g_main_context_iteration (NULL, TRUE);
  return answer;
}

static void
test_async (void)
{
  Answer answer = ask (9, FALSE);
  g_autoptr (ElectorScript) script = elector_line_trial_steal_script (answer.trial);
  g_autoptr (ElectorScenario) scenario = g_object_ref (answer.trial->scenario);
  g_auto (ElectorRunMeasure) measure = { 0 };

  elector_line_trial_free (answer.trial);
  elector_run_measure_take (&measure, scenario, G_MAXUINT64, NULL);
  g_assert_cmpuint (measure.error_line, ==, 10);

  answer = ask (4, TRUE);
  g_assert_error (answer.error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  g_error_free (answer.error);

  answer = ask (1, FALSE);
  g_assert_error (answer.error, ELECTOR_ERROR, ELECTOR_ERROR_RANGE);
  g_error_free (answer.error);
}

/* An edit is compared with the text that it started from. */
static void
test_changes (void)
{
  g_autoptr (ElectorListing) listing =
      elector_listing_new (elector_registry_find_protocol ("bully"), ELECTOR_LISTING_PYTHON, 0);
  const char *original = elector_listing_get_text (listing);
  g_autoptr (GString) edited = g_string_new (original);
  g_autoptr (ElectorScript) script = NULL;
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorLineTrial) trial = NULL;

  g_assert_cmpuint (g_string_replace (edited, "self.after(VICTORY_TIMEOUT, self.no_victory)", "pass", 0), ==, 1);
  script = elector_script_new_python ("mine.py", edited->str, NULL, NULL);
  scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 5, 1);
  trial = elector_line_trial_run_changes_within (scenario, original, &no_limits, NULL);
  g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  g_assert_true (g_str_has_prefix (trial->headline, "With your changes, "));
  g_assert_cmpstr (elector_script_get_protocol (trial->script)->source, ==, edited->str);
  g_assert_cmpuint (trial->last_line, ==, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/line-trial/changes", test_changes);
  g_test_add_func ("/line-trial/two-leaders", test_two_leaders);
  g_test_add_func ("/line-trial/wait-after-ok", test_wait_after_ok);
  g_test_add_func ("/line-trial/double-vote", test_double_vote);
  g_test_add_func ("/line-trial/figures", test_figures);
  g_test_add_func ("/line-trial/error", test_error);
  g_test_add_func ("/line-trial/not-needed", test_not_needed);
  g_test_add_func ("/line-trial/out-of-time", test_out_of_time);
  g_test_add_func ("/line-trial/storm", test_storm);
  g_test_add_func ("/line-trial/check", test_check);
  g_test_add_func ("/line-trial/async", test_async);
  return g_test_run ();
}
