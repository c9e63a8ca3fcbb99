/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The beats of every scenario, word for word, and what must be true of the beats of any run. */

#include "run-fixture.h"

#include "protocols/raft.h"
#include "trace/beats.h"
#include "run/elector-library.h"
#include "script/shipped/shipped.h"

#include <string.h>

#define N_SEEDS 60

/* A sentence has at most 14 words, but may need more to name up to four nodes. */
#define MAX_WORDS 18

static void
append_beats (GString *text, const ElectorBeats *beats, const ElectorConfig *config)
{
  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    {
      const ElectorBeat *beat = elector_beats_get (beats, i);
      const char *sentence = elector_beat_get_sentence (beat, config);

      g_string_append_printf (text, "%.3f  %s\n", (double) beat->time / ELECTOR_SEC, sentence);
    }
}

/* The beats of all scenarios are those that people have read and found good. */
static void
test_scenarios (void)
{
  g_auto (GStrv) ids = elector_library_list ();
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i], NULL);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      const ElectorBeats *beats;

      elector_run_advance (run, MIN (elector_scenario_get_until (scenario), 60 * ELECTOR_SEC));
      beats = elector_trace_get_beats (elector_run_get_trace (run));
      g_string_append_printf (text, "%s%s\n", i > 0 ? "\n" : "", ids[i]);
      append_beats (text, beats, elector_trace_get_config (elector_run_get_trace (run)));
    }
  run_fixture_assert_golden ("beats.txt", text->str);
}

static gboolean
has (const ElectorBeat *beat, ElectorNodeId node)
{
  return (beat->nodes.bits[node / 32] >> node % 32 & 1) != 0;
}

static void
assert_sentences (const ElectorBeats *beats, const ElectorConfig *config)
{
  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    {
      const ElectorBeat *beat = elector_beats_get (beats, i);
      const char *sentence = elector_beat_get_sentence (beat, config);
      g_auto (GStrv) words = g_strsplit (sentence, " ", -1);

      g_assert_cmpuint (g_strv_length (words), <=, MAX_WORDS);
      g_assert_null (strchr (sentence, '{'));
      g_assert_true (g_ascii_isupper (*sentence) || g_ascii_isdigit (*sentence));
      g_assert_true (g_str_has_suffix (sentence, "."));
      g_assert_true (i == 0 || elector_beats_get (beats, i - 1)->time <= beat->time);
    }
}

/* Each node that begins to lead has a beat of its own. */
static void
assert_crowns (const ElectorBeats *beats, ElectorTrace *trace)
{
  guint n_crowns = 0, n_told = 0;

  for (guint i = 0; i < elector_trace_get_length (trace); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      guint at = elector_beats_find (beats, G_MAXUINT, record->time);
      gboolean found = FALSE;

      if (record->kind != ELECTOR_RECORD_ROLE || record->detail != ELECTOR_ROLE_LEADER)
        continue;
      n_crowns++;
      while (at > 0 && elector_beats_get (beats, at - 1)->time == record->time && !found)
        found = elector_beats_get (beats, --at)->crowns && has (elector_beats_get (beats, at), record->node);
      g_assert_true (found);
    }
  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    n_told += elector_beats_get (beats, i)->crowns;
  g_assert_cmpuint (n_told, ==, n_crowns);
}

/* What is learned does not depend on when one asks. */
static void
assert_same_in_steps (ElectorScenario *scenario, const char *whole, ElectorTime until)
{
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autoptr (GString) text = g_string_new (NULL);

  while (elector_run_step (run, until))
    elector_trace_get_beats (trace);
  elector_run_advance (run, until);
  append_beats (text, elector_trace_get_beats (trace), elector_trace_get_config (trace));
  g_assert_cmpstr (text->str, ==, whole);
}

static void
test_random (gconstpointer data)
{
  for (guint64 seed = 1; seed <= N_SEEDS; seed++)
    {
      guint n_nodes = 1 + seed % 12;
      ElectorTime until = 12 * ELECTOR_SEC;
      g_autoptr (ElectorScenario) scenario = run_fixture_make_random_of (data, seed, n_nodes, 8 * ELECTOR_SEC);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);
      const ElectorBeats *beats;
      g_autoptr (GString) text = g_string_new (NULL);

      g_test_message ("%s, seed %" G_GUINT64_FORMAT, (const char *) data, seed);
      elector_run_advance (run, until);
      beats = elector_trace_get_beats (trace);
      append_beats (text, beats, elector_trace_get_config (trace));
      assert_sentences (beats, elector_trace_get_config (trace));
      assert_crowns (beats, trace);
      assert_same_in_steps (scenario, text->str, until);
    }
}

/* Whom somebody asks is told each time, but not whom a client asks by itself. */
static void
test_writes (void)
{
  g_autoptr (ElectorScenario) scenario
    = run_fixture_make ("[run]\nalgorithm=bully\nnodes=5\nseed=1\n[faults]\n1=500ms write 4\n2=600ms write 4\n"
                        "3=700ms write 3\n4=800ms write 5\n5=900ms writes 100ms\n6=1.5s crash 5\n7=3s write 3\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorBeats *beats;
  g_autoptr (GString) text = g_string_new (NULL);

  elector_run_advance (run, 4 * ELECTOR_SEC);
  beats = elector_trace_get_beats (trace);
  for (guint i = 0; i < elector_beats_get_length (beats); i++)
    {
      const char *sentence = elector_beat_get_sentence (elector_beats_get (beats, i), elector_trace_get_config (trace));

      if (strstr (sentence, "forwards") != NULL)
        g_string_append_printf (text, "%s\n", sentence);
    }
  g_assert_cmpstr (text->str, ==, "Node 4 forwards the write to node 5.\n"
                                  "Node 4 forwards the write to node 5.\n"
                                  "Node 3 forwards the write to node 5.\n"
                                  "Node 3 forwards the write to node 4.\n");
}

/* Beside a picture nobody is said to ask who has not asked yet. */
static void
test_part (void)
{
  g_autoptr (ElectorScenario) scenario
    = run_fixture_make ("[run]\nalgorithm=raft\nnodes=5\nseed=1\n[raft]\nelection-timeout=150ms..155ms\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorBeats *beats;
  const ElectorBeat *beat;
  ElectorBeat part = { 0 };
  guint i = 0;

  elector_run_advance (run, 5 * ELECTOR_SEC);
  beats = elector_trace_get_beats (trace);
  do
    beat = elector_beats_get (beats, i++);
  while (!beat->starts || beat->nodes.n < 2 || beat->last_time == beat->time);
  elector_beats_cut (beats, beat, elector_trace_find_time (trace, beat->time), &part);
  g_assert_true (g_str_has_prefix (elector_beat_get_sentence (&part, config), "Node "));
  g_assert_false (g_str_has_prefix (elector_beat_get_sentence (beat, config), "Node "));
}

/* What is told of many rounds together runs ahead of the picture neither. */
static void
test_cut (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("split-vote", NULL);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorBeats *beats;
  const ElectorBeat *rounds;
  ElectorBeat part = { 0 };

  elector_run_advance (run, elector_scenario_get_until (scenario));
  beats = elector_trace_get_beats (trace);
  rounds = elector_beats_get (beats, elector_beats_find (beats, elector_trace_find_time (trace, 2 * ELECTOR_SEC),
                                                         2 * ELECTOR_SEC) - 1);
  elector_beats_cut (beats, rounds, elector_trace_find_time (trace, ELECTOR_SEC), &part);
  g_assert_cmpstr (elector_beat_get_sentence (&part, elector_trace_get_config (trace)), ==,
                   "Nodes 1 to 5 start elections in term 3, but none has won.");
  elector_beats_cut (beats, rounds, elector_trace_find_time (trace, 2 * ELECTOR_SEC), &part);
  g_assert_cmpstr (elector_beat_get_sentence (&part, elector_trace_get_config (trace)), ==,
                   "Nodes 1 to 5 start elections in terms 3 to 6; none has won.");
}

/* The same where an algorithm has no terms. */
static void
test_cut_rounds (void)
{
  g_autoptr (ElectorScenario) scenario = elector_library_load ("broken-ring", NULL);
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  const ElectorBeats *beats;
  ElectorBeat part = { 0 };
  ElectorTime time = 6650 * ELECTOR_MSEC;
  guint position;

  elector_run_advance (run, elector_scenario_get_until (scenario));
  beats = elector_trace_get_beats (trace);
  position = elector_trace_find_time (trace, time);
  elector_beats_cut (beats, elector_beats_get (beats, elector_beats_find (beats, position, time) - 1), position, &part);
  g_assert_cmpstr (elector_beat_get_sentence (&part, elector_trace_get_config (trace)), ==,
                   "Node 2 starts one more election, but has not won.");
}

/* In a broken ring, no caption says that a node sends its id while the stage shows it as a follower. */
static void
test_ring_starters (void)
{
  guint n_checked = 0;

  for (guint seed = 1; seed <= 10; seed++)
    {
      g_autofree char *text = g_strdup_printf ("[run]\nalgorithm=ring\nnodes=5\nseed=%u\n[faults]\n1=2s crash %u\n",
                                               seed, 2 + seed % 2);
      g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);

      for (ElectorTime time = 2 * ELECTOR_SEC; time < 14 * ELECTOR_SEC; time += 10 * ELECTOR_MSEC)
        {
          const ElectorBeats *beats;
          const ElectorBeat *beat;

          elector_run_advance (run, time);
          beats = elector_trace_get_beats (trace);
          beat = elector_beats_get (beats, elector_beats_get_length (beats) - 1);
          for (ElectorNodeId node = 1; node <= 5 && beat->starts; node++)
            {
              guint role = elector_trace_get_end (trace)->nodes[node - 1].status.role;

              g_assert_false (has (beat, node) && role == ELECTOR_ROLE_FOLLOWER);
              n_checked += has (beat, node);
            }
        }
    }
  g_assert_cmpuint (n_checked, >, 100);
}

/* A sentence that does not fit has no say in which step a beat is about. */
static void
test_unfit (void)
{
  static const ElectorBeatText texts[] = {
    { .step = RAFT_STEP_START_ELECTION, .with = RAFT_STEP_TIMEOUT_NOW, .one = "Never." }, { .one = NULL },
  };
  guint steps[2];

  for (guint i = 0; i < 2; i++)
    {
      ElectorProtocol protocol = elector_raft;
      g_autoptr (ElectorScenario) plain = run_fixture_make ("[run]\nalgorithm=raft\nnodes=1\n"), scenario = NULL;
      g_auto (ElectorScenarioParts) parts = { 0 };
      g_autoptr (ElectorRun) run = NULL;
      const ElectorBeats *beats;
      guint at = 0;

      protocol.beats = &texts[i];
      elector_scenario_parts_copy (&parts, plain);
      parts.config.protocol = &protocol;
      scenario = elector_scenario_new (&parts);
      run = elector_run_new (scenario);
      elector_run_advance (run, ELECTOR_SEC);
      beats = elector_trace_get_beats (elector_run_get_trace (run));
      while (!elector_beats_get (beats, at)->crowns)
        at++;
      steps[i] = elector_beats_get (beats, at)->step;
    }
  g_assert_cmpuint (steps[0], ==, steps[1]);
}

/* The beats of a run that passes the trace limit are those of the whole run, and the trace says that it is short. */
static void
test_limit (void)
{
  g_autoptr (ElectorScenario) scenario
    = run_fixture_make ("[run]\nalgorithm=raft\nnodes=9\n[faults]\n1=2s crash 5\n2=60s campaign 1\n3=99s recover 5\n");
  g_autoptr (GString) whole = g_string_new (NULL), limited = g_string_new (NULL);

  for (guint is_limited = 0; is_limited < 2; is_limited++)
    {
      g_autoptr (ElectorRun) run = elector_run_new (scenario);
      ElectorTrace *trace = elector_run_get_trace (run);
      g_autoptr (GError) error = NULL;

      elector_trace_set_limit (is_limited ? 512 * 1024 : ELECTOR_TRACE_LIMIT);
      elector_run_advance (run, 120 * ELECTOR_SEC);
      append_beats (is_limited ? limited : whole, elector_trace_get_beats (trace), elector_trace_get_config (trace));
      g_assert_cmpint (elector_trace_check_complete (trace, &error), ==, !is_limited);
      g_assert_true (!is_limited || strstr (error->message, "trace limit of 512.0") != NULL);
    }
  elector_trace_set_limit (ELECTOR_TRACE_LIMIT);
  g_assert_nonnull (strstr (whole->str, "crashes"));
  g_assert_cmpstr (limited->str, ==, whole->str);
}

/* The key events are bounded too: they end at the limit, and the trace says so. */
static void
test_own_limit (void)
{
  g_autoptr (ElectorScenario) scenario
    = run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=0s stall 1ms every 2ms\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario);
  ElectorTrace *trace = elector_run_get_trace (run);
  g_autoptr (GError) error = NULL;
  gsize limit = 512 * 1024;

  elector_trace_set_limit (limit);
  elector_run_advance (run, 100 * ELECTOR_MSEC);
  g_assert_cmpuint (elector_beats_get_length (elector_trace_get_beats (trace)), >, 200);
  g_assert_true (elector_trace_check_beats (trace, NULL));
  elector_run_advance (run, 20 * ELECTOR_SEC);
  g_assert_cmpuint (elector_beats_get_length (elector_trace_get_beats (trace)) * sizeof (ElectorBeat), <, limit);
  g_assert_false (elector_trace_check_beats (trace, &error));
  g_assert_nonnull (strstr (error->message, "key events exceed the trace limit of 512.0"));
  elector_trace_set_limit (ELECTOR_TRACE_LIMIT);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  g_test_add_func ("/beats/scenarios", test_scenarios);
  g_test_add_func ("/beats/own-limit", test_own_limit);
  g_test_add_func ("/beats/cut", test_cut);
  g_test_add_func ("/beats/cut-rounds", test_cut_rounds);
  g_test_add_func ("/beats/writes", test_writes);
  g_test_add_func ("/beats/part", test_part);
  g_test_add_data_func ("/beats/random/bully", "bully", test_random);
  g_test_add_data_func ("/beats/random/raft", "raft", test_random);
  g_test_add_data_func ("/beats/random/ring", "ring", test_random);
  g_test_add_func ("/beats/ring-starters", test_ring_starters);
  g_test_add_func ("/beats/unfit", test_unfit);
  g_test_add_func ("/beats/limit", test_limit);
  return g_test_run ();
}
