/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Each kind of result, and that the scenario of a result shows what its sentence says. */

#include "base/error.h"
#include "mutation/line-trial.h"
#include "outlook/header.h"
#include "protocols/registry.h"
#include "run/elector-listing.h"
#include "run/elector-run.h"
#include "run/elector-library.h"
#include "search/faults.h"
#include "search/setups.h"
#include "trace/beats.h"

#include <string.h>

#define COMMIT_RULE "log[index - 1] != self.disk.term"

/* Every node leads, with or without any line, so both programs violate agreement. */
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

/* The card, the banner and the newest key event give a counterexample the same date. The banner
 * does not report the violation before that date. The model checker's sentence counts steps. */
static void
assert_one_date (const ElectorLineTrial *trial)
{
  g_autoptr (ElectorRun) run = elector_run_new (trial->scenario);
  const ElectorState *state = elector_trace_get_end (elector_run_get_trace (run));
  g_autofree char *time = elector_format_seconds (trial->time);
  g_autofree char *date = g_strdup_printf ("At %s", time);
  g_auto (ElectorHeader) before = { 0 };
  g_auto (ElectorHeader) header = { 0 };

  if (g_str_has_prefix (trial->sentence, "Model checker"))
    return;
  g_assert_true (g_str_has_prefix (trial->sentence, date));
  /* Only the search knows floods, so neither the banner nor a key event reports one. */
  if (trial->steps->len == 0)
    return;
  elector_run_advance (run, trial->time - 1);
  elector_header_init (&before, state, NULL, TRUE);
  g_assert_cmpint (before.incident, ==, ELECTOR_NEVER);
  elector_run_advance (run, trial->time);
  elector_header_init (&header, state, NULL, TRUE);
  g_assert_cmpint (header.incident, ==, trial->time);
  g_assert_true (*header.status == '\0' || g_str_has_prefix (header.status, date));
  g_assert_cmpint (g_array_index (trial->steps, ElectorLineStep, trial->steps->len - 1).time, ==, trial->time);
}

static ElectorLineTrial *
try_mutation (ElectorMutation *mutation, GCancellable *cancellable, ElectorTrialProgress progress, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  ElectorLineTrial *trial = elector_mutation_try (mutation, cancellable, progress, user_data, &error);

  g_assert_no_error (error);
  g_test_message ("%s. %s %s", trial->headline, trial->sentence, trial->note);
  for (guint i = 0; i < trial->steps->len; i++)
    g_test_message ("  %s", g_array_index (trial->steps, ElectorLineStep, i).text);
  elector_mutation_free (mutation);
  return trial;
}

static ElectorLineTrial *
try_without (ElectorScenario *scenario, const char *code, ElectorLineResult expected)
{
  guint line = find_line (scenario, code);
  ElectorLineTrial *trial = try_mutation (elector_mutation_new_without_line (scenario, line, NULL), NULL, NULL, NULL);
  g_autofree char *prefix = g_strdup_printf ("Without line %u, ", line);

  g_assert_cmpint (trial->result, ==, expected);
  g_assert_true (g_str_has_prefix (trial->headline, prefix));
  g_assert_cmpuint (trial->first_line, ==, line);
  g_assert_true (elector_scenario_get_config (trial->scenario)->protocol
                 == elector_script_get_protocol (trial->script));
  g_assert_cmpint (trial->time, <=, elector_scenario_get_until (trial->scenario));
  if (expected == ELECTOR_LINE_RESULT_COUNTEREXAMPLE)
    assert_one_date (trial);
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

static ElectorScenario *
make_raft (const char *rule)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 3);
  g_assert_true (rule == NULL || elector_scenario_parts_set_rule (&parts, rule, TRUE, NULL));
  return elector_scenario_new (&parts);
}

/* The run of a trial violates the property at the trial's time, and not before. */
static void
assert_violates (const ElectorLineTrial *trial, ElectorProperty property)
{
  g_autoptr (ElectorRun) run = elector_run_new (trial->scenario);

  g_assert_cmpuint (play (run, trial->time - 1)->safety.violated >> property & 1, ==, 0);
  g_assert_cmpuint (play (run, trial->time)->safety.violated >> property & 1, ==, 1);
  g_assert_cmpuint (trial->steps->len, >, 0);
  for (guint i = 0; i < trial->steps->len; i++)
    g_assert_cmpint (g_array_index (trial->steps, ElectorLineStep, i).time, <=, trial->time);
}

static guint
count_faults (ElectorScenario *scenario)
{
  guint n_faults = 0;

  elector_scenario_get_faults (scenario, &n_faults);
  return n_faults;
}

static void
test_two_leaders (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorLineTrial) trial = try_without (scenario, "\"OK\")", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  g_autoptr (ElectorRun) run = elector_run_new (trial->scenario);

  g_assert_true (g_str_has_suffix (trial->headline, "two nodes lead"));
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

  g_assert_true (g_str_has_suffix (trial->headline, "the nodes do not agree on a leader"));
  g_assert_cmpint (play (run, trial->time)->judge.findings[ELECTOR_PROPERTY_AGREEMENT].verdict, ==,
                   ELECTOR_VERDICT_BROKEN_PROMISE);
}

/* The followers lose their leader when it is paused. Its crash restarts the settle time, and no key
 * event dates the failure before that time is over. */
static void
test_second_fault (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorLineTrial) trial =
      try_without (scenario, "self.watch_leader()", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  const ElectorFault faults[] = {
    { .time = 100 * ELECTOR_MSEC, .kind = ELECTOR_FAULT_PAUSE, .node = 3 },
    { .time = 2 * ELECTOR_SEC, .kind = ELECTOR_FAULT_CRASH, .node = 3 },
  };
  g_autoptr (ElectorScenario) paused = NULL;
  g_autoptr (ElectorRun) run = NULL;
  g_auto (ElectorHeader) header = { 0 };
  const ElectorBeats *beats = NULL;
  guint n = 0;
  ElectorScenarioParts parts;

  elector_scenario_parts_copy (&parts, trial->scenario);
  g_array_append_vals (g_array_set_size (parts.faults, 0), faults, G_N_ELEMENTS (faults));
  parts.until = 10 * ELECTOR_SEC;
  paused = elector_scenario_new (&parts);
  run = elector_run_new (paused);
  elector_header_init (&header, play (run, 10 * ELECTOR_SEC), NULL, TRUE);
  beats = elector_trace_get_beats (elector_run_get_trace (run));
  n = elector_beats_get_length (beats);
  g_assert_cmpint (header.incident, ==,
                   faults[1].time + elector_config_get_settle_time (elector_scenario_get_config (paused)));
  g_assert_cmpint (elector_beats_get (beats, n - 1)->time, ==, header.incident);
  g_assert_cmpint (elector_beats_get (beats, n - 2)->time, ==, faults[1].time);
}

/* Two nodes have led for a long time when their disagreement becomes a violation. */
static void
test_lasting_split (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorLineTrial) trial =
      try_without (scenario, "broadcast(\"HEARTBEAT\")", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);

  g_assert_cmpstr (g_array_index (trial->steps, ElectorLineStep, trial->steps->len - 1).text, ==,
                   "The nodes still do not agree on a working leader.");
}

static void
test_double_vote (void)
{
  g_autoptr (ElectorScenario) scenario = make_raft (NULL);
  g_autoptr (ElectorLineTrial) trial = try_without (scenario, "voted_for not in", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);

  g_assert_true (g_str_has_suffix (trial->headline, "a node votes twice in a term"));
  assert_violates (trial, ELECTOR_PROPERTY_TERM_VOTE);
}

static gboolean
has_step (const ElectorLineTrial *trial, const char *ending)
{
  for (guint i = 0; i < trial->steps->len; i++)
    if (g_str_has_suffix (g_array_index (trial->steps, ElectorLineStep, i).text, ending))
      return TRUE;
  return FALSE;
}

static void
test_election_restriction (void)
{
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorLineTrial) trial = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 5);
  scenario = elector_scenario_new (&parts);
  trial = try_without (scenario, "tail < tail_of", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);

  /* If the missing entry holds a write, both are violated at the same moment. */
  g_assert_true (g_str_has_suffix (trial->headline, "a leader lacks a committed entry")
                 || g_str_has_suffix (trial->headline, "an accepted write is lost"));
  g_assert_true (g_str_has_prefix (trial->note, "The unchanged code does not fail this way, in this run or in "));
  g_assert_true (g_str_has_suffix (trial->note, "This run has 3 nodes instead of your 5."));
  g_assert_true (has_step (trial, ", whose log is out of date."));
  g_assert_cmpuint (count_faults (trial->scenario), <=, 15);
  assert_violates (trial, ELECTOR_PROPERTY_LEADER_COMPLETENESS);
}

/* Figure 8 of the Raft paper. It needs log-repair, because otherwise a leader sends its whole log with its no-op. */
G_GNUC_UNUSED static void
test_commit_rule (void)
{
  g_autoptr (ElectorScenario) plain = make_raft (NULL);
  g_autoptr (ElectorScenario) repairing = make_raft ("log-repair");
  guint line = find_line (plain, COMMIT_RULE);
  g_autoptr (ElectorLineTrial) trial =
      try_mutation (elector_mutation_new_without_line (plain, line, NULL), NULL, NULL, NULL);
  g_autofree char *headline =
      g_strdup_printf ("Without line %u and with the option “log-repair”, a leader lacks a committed entry", line);
  g_auto (GStrv) lines = g_strsplit (trial->source, "\n", -1);

  g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  g_assert_cmpstr (trial->headline, ==, headline);
  g_assert_cmpuint (trial->first_line, ==, find_line (repairing, COMMIT_RULE));
  g_assert_nonnull (strstr (lines[trial->first_line - 1], COMMIT_RULE));
  assert_violates (trial, ELECTOR_PROPERTY_LEADER_COMPLETENESS);
}

/* The run on the stage is tried first. It is a counterexample here, and the original passes it. */
static void
test_given_run (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("figure-8", NULL);
  g_autoptr (ElectorLineTrial) trial = try_without (scenario, COMMIT_RULE, ELECTOR_LINE_RESULT_COUNTEREXAMPLE);

  g_assert_cmpstr (trial->note, ==,
                   "This run was shrunk from the one on the stage. The original has this failure in neither.");
  g_assert_cmpuint (count_faults (trial->scenario), <=, count_faults (scenario));
  assert_violates (trial, ELECTOR_PROPERTY_LEADER_COMPLETENESS);
}

static guint64
count_election_messages (ElectorScenario *scenario)
{
  const ElectorProtocol *protocol = elector_scenario_get_config (scenario)->protocol;
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  const ElectorState *end = play (run, elector_scenario_get_until (scenario));
  guint64 sum = 0;

  for (guint type = 0; type < protocol->messages.length; type++)
    sum += (protocol->quiet_messages >> type & 1) == 0 ? end->sent[type] : 0;
  return sum;
}

/* Counts the election messages of the trial's runs once more, from their traces. */
static char *
format_mean_messages (ElectorScenario *original, ElectorScenario *program, guint n_runs)
{
  g_auto (ElectorEffort) effort = { 0 };
  guint64 sum = 0;
  ElectorPlan plan;

  elector_plan_init (&plan, elector_scenario_get_config (original), elector_scenario_get_network (original), 5, 5, 0,
                     0);
  plan.varies_ids = FALSE;
  plan.short_percent = 0;
  elector_effort_init (&effort, plan.config.protocol, 0, NULL);
  for (guint i = 0; i < n_runs; i++)
    {
      g_autoptr (ElectorExecution) execution = elector_setups_boot (&plan, 5, i, 0, &effort);
      g_autoptr (ElectorScenario) scenario = NULL;
      ElectorRng rng;

      elector_rng_seed (&rng, plan.seed, i);
      elector_faults_run_timed (execution, &rng);
      execution->setup.config.rules = elector_scenario_get_config (program)->rules;
      scenario = elector_execution_make_scenario (execution, NULL, NULL);
      sum += count_election_messages (scenario);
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
  g_autofree char *without = format_mean_messages (scenario, with_option, 150);
  g_autofree char *with = format_mean_messages (scenario, scenario, 150);
  g_autofree char *sentence = g_strdup_printf (
      "Messages excluding heartbeats, on average per run: %s, against %s in the original.", without, with);

  g_assert_cmpuint (trial->last_line, ==, trial->first_line + 1);
  g_assert_cmpstr (trial->sentence, ==, sentence);
  g_assert_nonnull (strstr (trial->note, "150 runs of 5 nodes"));
}

/* The caller frees its script and its scenario before the trial, and the trial before it uses the run. */
static void
test_error (void)
{
  ElectorScript *script = load (always_wrong);
  g_autoptr (ElectorScript) mutant = NULL;
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  ElectorTrace *trace = NULL;
  guint position = 0;
  ElectorMutation *mutation = NULL;
  ElectorLineTrial *trial = NULL;
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_script_get_protocol (script), 2);
  g_assert_true (elector_scenario_parts_set (&parts, "period", "300ms", NULL));
  g_assert_true (elector_scenario_parts_set (&parts, "delay", "10ms", NULL));
  scenario = elector_scenario_new (&parts);
  mutation = elector_mutation_new_without_line (scenario, 9, NULL);
  g_object_unref (scenario);
  elector_script_free (script);
  trial = try_mutation (mutation, NULL, NULL, NULL);
  g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_ERROR);
  g_assert_nonnull (strstr (trial->sentence, "an error in line 10: "));

  /* It is the caller's own run, with its parameters. */
  g_assert_cmpint (trial->time, ==, 310 * ELECTOR_MSEC);
  mutant = elector_line_trial_steal_script (trial);
  scenario = g_object_ref (trial->scenario);
  elector_line_trial_free (trial);
  run = elector_run_new (scenario);
  elector_run_advance (run, ELECTOR_SEC);
  trace = elector_run_get_trace (run);
  while (elector_trace_get_record (trace, position)->kind != ELECTOR_RECORD_ERROR)
    g_assert_cmpuint (++position, <, elector_trace_get_length (trace));
  g_assert_cmpuint (elector_trace_get_record (trace, position)->b, ==, 10);
}

/* A violation that the original has too says nothing about the line. */
static void
test_shared_violation (void)
{
  g_autoptr (ElectorScript) script = load (always_wrong);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
  g_autoptr (ElectorLineTrial) trial = try_without (scenario, "self.unused", ELECTOR_LINE_RESULT_NOTHING_FOUND);

  g_assert_true (g_str_has_prefix (trial->sentence, "No run needed this line. That is not a proof"));
  g_assert_true (g_str_has_prefix (trial->note, "Tried: the given run, "));
  g_assert_true (g_str_has_suffix (trial->note, "Both versions violate: agreement."));
  g_assert_cmpuint (trial->steps->len, ==, 0);
}

/* Runs that end with the original's own error cannot show what the line is for. */
static void
test_shared_error (void)
{
  g_autoptr (GString) source = g_string_new (always_wrong);
  g_autoptr (ElectorScript) script = NULL;
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorLineTrial) trial = NULL;

  g_string_replace (source, "count = 1", "count = 1 // 0", 0);
  script = load (source->str);
  scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
  trial = try_without (scenario, "self.unused", ELECTOR_LINE_RESULT_UNDECIDED);
  g_assert_true (strstr (trial->note, "Both versions violate: ") != NULL
                 && g_str_has_suffix (trial->note, "no-error."));
}

static gpointer
trial_thread (gpointer mutation)
{
  return elector_mutation_try (mutation, NULL, NULL, NULL, NULL);
}

/* Trials that compete for the processors give the answer of one that runs alone. */
static void
test_load (void)
{
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);
  g_autoptr (ElectorMutation) mutation =
      elector_mutation_new_without_line (scenario, find_line (scenario, "self.after(VICTORY_TIMEOUT"), NULL);
  g_autoptr (ElectorLineTrial) alone = trial_thread (mutation);
  g_autofree char *expected = elector_scenario_to_data (alone->scenario);
  GThread *threads[3];

  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    threads[i] = g_thread_new ("trial", trial_thread, mutation);
  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    {
      g_autoptr (ElectorLineTrial) trial = g_thread_join (threads[i]);
      g_autofree char *run = elector_scenario_to_data (trial->scenario);

      g_assert_cmpstr (run, ==, expected);
      g_assert_cmpstr (trial->note, ==, alone->note);
    }
}

typedef struct
{
  GCancellable *cancellable;
  const char *prefix; /* of the progress report at which it is cancelled */
} Stop;

static void
stop_cb (const char *text, double fraction, gpointer user_data)
{
  const Stop *stop = user_data;

  if (g_str_has_prefix (text, stop->prefix))
    g_cancellable_cancel (stop->cancellable);
}

/* Each line is needed, but the trial is stopped before it knows that. */
static void
test_stopped (void)
{
  static const char *const cases[][2] = {
    { "self.after(VICTORY_TIMEOUT", "Tried so far" },
    { "self.after(VICTORY_TIMEOUT", "Found a failure. Checking the original" },
    { "if self.settled:", "No new failure was found. Comparing costs: 100 runs" },
  };
  g_autoptr (ElectorScenario) scenario = make_bully (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GCancellable) cancellable = g_cancellable_new ();
      g_autoptr (ElectorLineTrial) trial =
          try_mutation (elector_mutation_new_without_line (scenario, find_line (scenario, cases[i][0]), NULL),
                        cancellable, stop_cb, &(Stop) { cancellable, cases[i][1] });

      g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_UNDECIDED);
      g_assert_true (g_str_has_suffix (trial->headline, "the outcome is undecided"));
    }
}

/* The sum takes forever unless count is reset. If the original hangs too, the search cannot go on. */
static void
test_hang (void)
{
  g_autoptr (GString) source = g_string_new (always_wrong);

  g_string_replace (source, "print(count)", "count = 0\n        print(sum(range(count * 10**15)))", 0);
  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (ElectorScript) script = load (source->str);
      g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
      g_autoptr (ElectorLineTrial) trial = i == 0
                                               ? try_without (scenario, "count = 0", ELECTOR_LINE_RESULT_ERROR)
                                               : try_without (scenario, "self.unused", ELECTOR_LINE_RESULT_UNDECIDED);
      g_autoptr (GError) failure = elector_script_dup_failure (trial->script);

      /* The mutant keeps its failure, so the stage does not wait for it again. */
      g_assert_error (failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT);
      g_string_replace (source, "count = 0", "count = 2", 0);
    }
}

/* Without the return, the messages double at every hop. The trial has to end all the same. */
static void
test_flood (void)
{
  g_autoptr (ElectorScript) script = load (always_wrong);
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_standard (elector_script_get_protocol (script), 3, 1);
  g_autoptr (ElectorLineTrial) trial = try_without (scenario, "return", ELECTOR_LINE_RESULT_COUNTEREXAMPLE);

  g_assert_cmpstr (trial->headline, ==, "Without line 11, messages or steps multiply");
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
  trial = try_mutation (elector_mutation_new_for_changes (scenario, original, NULL), NULL, NULL, NULL);
  g_assert_cmpint (trial->result, ==, ELECTOR_LINE_RESULT_COUNTEREXAMPLE);
  g_assert_true (g_str_has_prefix (trial->headline, "With your changes, "));
  g_assert_cmpstr (elector_script_get_protocol (trial->script)->source, ==, edited->str);
  g_assert_cmpuint (trial->last_line, ==, 0);
}

/* A click on a line prepares its trial, also in the scenario of a product. */
static void
test_product (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("etcd", NULL);
  g_autoptr (ElectorMutation) mutation =
      elector_mutation_new_without_line (scenario, find_line (scenario, "self.disk.term += 1"), NULL);

  g_assert_nonnull (mutation);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/line-trial/changes", test_changes);
  g_test_add_func ("/line-trial/two-leaders", test_two_leaders);
  g_test_add_func ("/line-trial/wait-after-ok", test_wait_after_ok);
  g_test_add_func ("/line-trial/second-fault", test_second_fault);
  g_test_add_func ("/line-trial/lasting-split", test_lasting_split);
  g_test_add_func ("/line-trial/double-vote", test_double_vote);
  g_test_add_func ("/line-trial/figures", test_figures);
  g_test_add_func ("/line-trial/error", test_error);
  g_test_add_func ("/line-trial/shared-violation", test_shared_violation);
  g_test_add_func ("/line-trial/shared-error", test_shared_error);
  g_test_add_func ("/line-trial/load", test_load);
  g_test_add_func ("/line-trial/stopped", test_stopped);
  g_test_add_func ("/line-trial/hang", test_hang);
  g_test_add_func ("/line-trial/flood", test_flood);
  g_test_add_func ("/line-trial/check", test_check);
  g_test_add_func ("/line-trial/product", test_product);
  g_test_add_func ("/line-trial/given-run", test_given_run);
  g_test_add_func ("/line-trial/election-restriction", test_election_restriction);
#ifndef __SANITIZE_ADDRESS__ /* Its walks take minutes, and the tests of the search cover their code. */
  g_test_add_func ("/line-trial/commit-rule", test_commit_rule);
#endif
  return g_test_run ();
}
