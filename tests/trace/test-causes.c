/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Why each leader of the scenarios leads, word for word, and what must be true of the causes in any run. */

#include "run-fixture.h"

#include "base/units.h"
#include "run/elector-library.h"
#include "script/shipped/shipped.h"
#include "trace/causes.h"

#define N_SEEDS 30

/* The times of the causes, the nearest first. */
static void
append_times (GString *text, GPtrArray *beats, guint from)
{
  for (guint i = from; i < beats->len; i++)
    g_string_append_printf (text, " < %.3f", (double) ((const ElectorBeat *) beats->pdata[i])->time / ELECTOR_SEC);
  g_string_append_c (text, '\n');
}

static void
append_answer (GString *text, ElectorTrace *trace, ElectorNodeId node)
{
  g_autofree char *question = NULL;
  guint since = elector_cause_ask (trace, elector_trace_get_end (trace), elector_trace_get_length (trace), node,
                                   &question);
  g_autoptr (GPtrArray) beats = elector_causes_list (trace, since, "");

  g_string_append (text, question);
  append_times (text, beats, 0);
}

/* The causes of all beats of the scenarios, and of what the nodes are in the end, are those that people have read and
 * found good. */
static void
test_scenarios (void)
{
  g_auto (GStrv) ids = elector_library_list ();
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);
      const ElectorConfig *config = elector_trace_get_config (trace);

      elector_run_advance (run, MIN (elector_scenario_get_until (scenario), 60 * ELECTOR_SEC));
      g_string_append_printf (text, "%s%s\n", i > 0 ? "\n" : "", ids[i]);
      for (guint beat = 0; beat < elector_beats_get_length (elector_trace_get_beats (trace)); beat++)
        {
          const ElectorBeat *effect = elector_beats_get (elector_trace_get_beats (trace), beat);
          const char *sentence = elector_beat_get_sentence (effect, config);
          g_autoptr (GPtrArray) beats = elector_causes_list (trace, effect->position, sentence);

          g_string_append_printf (text, "%.3f  %s", (double) effect->time / ELECTOR_SEC, sentence);
          append_times (text, beats, 1);
        }
      for (guint node = 0; node <= config->n_nodes; node++)
        append_answer (text, trace, (ElectorNodeId) node);
    }
  run_fixture_assert_golden ("causes.txt", text->str);
}

/* Each cause is earlier than its effect, so every chain ends: with what somebody did, or with the start. */
static void
assert_causes (ElectorTrace *trace)
{
  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      guint cause;

      if (!elector_record_is_head (record))
        continue;
      cause = elector_cause_find (trace, i);
      if (cause == ELECTOR_NO_RECORD)
        g_assert_true (elector_record_is_fault (record) || record->kind <= ELECTOR_RECORD_BOOT
                       || record->kind == ELECTOR_RECORD_WRITE);
      else
        g_assert_cmpuint (cause, <, i);
    }
}

static void
assert_list (ElectorTrace *trace, const ElectorBeat *beat)
{
  const char *sentence = elector_beat_get_sentence (beat, elector_trace_get_config (trace));
  g_autoptr (GPtrArray) causes = elector_causes_list (trace, beat->position, sentence);

  g_assert_true (causes->pdata[0] == beat);
  for (guint i = 1; i < causes->len; i++)
    {
      const ElectorBeat *cause = causes->pdata[i], *effect = causes->pdata[i - 1];

      g_assert_true (cause != effect && cause->position <= effect->position && cause->time <= effect->time);
    }
}

static void
test_random (gconstpointer data)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random_of (data, seed, 1 + seed % 12, 8 * ELECTOR_SEC);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);
      const ElectorBeats *beats;

      g_test_message ("%s, seed %" G_GUINT64_FORMAT, (const char *) data, seed);
      elector_run_advance (run, 12 * ELECTOR_SEC);
      assert_causes (trace);
      beats = elector_trace_get_beats (trace);
      for (guint i = 0; i < elector_beats_get_length (beats); i++)
        assert_list (trace, elector_beats_get (beats, i));
    }
}

/* A controller has one timer for all sessions. Neither the leader's pause nor the restart is why one expires. */
static void
test_silent_replica (void)
{
  static const char file[] = "[elector]\nversion=1\n[run]\nalgorithm=kafka-partition\n"
                             "[faults]\n1=3s crash 4\n2=3.5s recover 4\n3=6s pause 2\n4=7s resume 2\n";
  g_autoptr (ElectorScenario) scenario = elector_scenario_new_from_data (file, -1, "test", NULL);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorBeats *beats;
  const ElectorBeat *fencing;
  const ElectorRecord *cause;

  elector_run_advance (run, 11200 * ELECTOR_MSEC);
  beats = elector_trace_get_beats (trace);
  fencing = elector_beats_get (beats, elector_beats_get_length (beats) - 1);
  cause = elector_trace_get_record (trace, elector_cause_find (trace, fencing->position));
  g_assert_cmpint (cause->kind, ==, ELECTOR_RECORD_CRASH);
  g_assert_cmpint (cause->node, ==, 4);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/causes/scenarios", test_scenarios);
  g_test_add_data_func ("/causes/random/bully", "bully", test_random);
  g_test_add_data_func ("/causes/random/raft", "raft", test_random);
  g_test_add_data_func ("/causes/random/ring", "ring", test_random);
  g_test_add_func ("/causes/silent-replica", test_silent_replica);
  return g_test_run ();
}
