/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "run-fixture.h"

#include "run/elector-library.h"
#include "run/scenario-point.h"
#include "session/description.h"
#include "session/narrator.h"

static ElectorSimulation *
run_until (const char *text, ElectorTime time)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorSimulation *simulation = elector_simulation_new (scenario);

  elector_simulation_seek_time (simulation, time);
  return simulation;
}

#define assert_text(call, expected) \
  G_STMT_START \
  { \
    g_autofree char *said = (call); \
    g_assert_cmpstr (said, ==, (expected)); \
  } \
  G_STMT_END

static void
test_raft (void)
{
  const char *text = "[run]\nalgorithm=raft\nnodes=3\nlogs=1 1 2 | 1 1 2 | 1\n[network]\ndelay=10ms\n"
                     "[faults]\n1=0s campaign 1\n2=25ms crash 3\n";
  g_autoptr (ElectorSimulation) simulation = run_until (text, 5 * ELECTOR_MSEC);
  const ElectorState *state = elector_simulation_get_state (simulation);

  assert_text (elector_describe_standing (state, NULL), "Nobody is in charge. Campaigning: node 1.");
  assert_text (elector_describe_messages (state), "In flight: RequestVote from node 1 to nodes 2 and 3.");
  assert_text (elector_describe_node (state, 1),
               "Term 3. Knows no leader. Voted for itself. Log: entries 1 to 2 of term 1, entry 3 of term 2.");

  elector_simulation_seek_time (simulation, 45 * ELECTOR_MSEC);
  assert_text (elector_describe_state (state, NULL),
               "Node 1 is in charge. Term 3. Down: node 3.\n"
               "Node 1, Leader. Term 3. Voted for itself. "
               "Log: entries 1 to 2 of term 1, entry 3 of term 2, entry 4 of term 3. Commit index 4.\n"
               "Node 2, Follower. Term 3. Follows node 1. Voted for node 1. "
               "Log: entries 1 to 2 of term 1, entry 3 of term 2, entry 4 of term 3.\n"
               "Node 3, Down. Term 3. Voted for node 1. Log: entry 1 of term 1.");
}

/* Bully has no terms, votes or logs. Nodes are called by their ids. */
static void
test_faults (void)
{
  const char *text = "[run]\nalgorithm=bully\nids=3,32,5,8\n[faults]\n1=1s partition 3,5 | 8,32\n2=1s cut 5>3\n"
                     "3=1s pause 8\n";
  g_autoptr (ElectorSimulation) simulation = run_until (text, 1001 * ELECTOR_MSEC);
  const ElectorState *state = elector_simulation_get_state (simulation);
  g_autofree char *later = NULL;

  assert_text (elector_describe_node (state, 1), "Follows node 32, whose messages cannot reach it.");
  assert_text (elector_describe_standing (state, NULL),
               "Node 32 is in charge. Paused: node 8. The network is partitioned into 2 groups. "
               "Group A: nodes 3 and 5. Group B: nodes 8 and 32. No messages get from node 5 to node 3.");
  elector_simulation_seek_time (simulation, 20 * ELECTOR_SEC);
  later = elector_describe_standing (state, NULL);
  g_assert_true (g_str_has_prefix (later, "3 leaders at once. "));
  g_assert_nonnull (strstr (later, " Leading: nodes 3, 5 and 32. "));
}

static void
test_bounded (void)
{
  g_autoptr (ElectorSimulation) simulation = run_until ("[run]\nalgorithm=bully\nnodes=60\n", 0);
  g_autofree char *all = elector_describe_state (elector_simulation_get_state (simulation), NULL);
  ElectorEntryStore store = { 0 };
  ElectorEntries log = { 0 };
  g_autofree char *entries = NULL;

  g_assert_nonnull (strstr (all, "\nand 48 more nodes"));
  g_assert_cmpuint (strlen (all), <, 2500);
  assert_text (elector_describe_log (log), "empty");
  for (guint32 term = 1; term <= 20; term++)
    log = elector_entry_store_extend (&store, log, 2 * term, term, 1);
  entries = elector_describe_log (log);
  g_assert_true (g_str_has_prefix (entries, "16 earlier entries, entries 17 to 18 of term 9, "));
  g_assert_true (g_str_has_suffix (entries, ", entries 39 to 40 of term 20"));
  elector_entry_store_clear (&store);
}

static gint64
fake_clock (gpointer user_data)
{
  return *(gint64 *) user_data;
}

/* Plays a scenario to its end as a listener does, and returns what is heard, a line for each utterance. */
static char *
listen (ElectorSimulation *simulation, gboolean waits)
{
  ElectorTime until = elector_scenario_get_until (elector_simulation_get_scenario (simulation));
  GString *heard = g_string_new (NULL);
  ElectorNarrator narrator = { .looks_ahead = TRUE };
  gint64 clock = 0;

  elector_simulation_set_clock (simulation, fake_clock, &clock);
  elector_simulation_set_waits (simulation, waits);
  while (elector_simulation_get_time (simulation) < until)
    {
      gboolean was_started = elector_simulation_get_time (simulation) > 0;
      g_autofree char *events = NULL;

      elector_simulation_set_playing (simulation, TRUE);
      clock += G_USEC_PER_SEC / 10;
      elector_simulation_update (simulation);
      events = elector_narrator_follow (&narrator, simulation);
      if (events != NULL)
        g_string_append_printf (heard, "%s\n", events);
      if (!waits || !was_started || elector_simulation_get_time (simulation) >= until)
        continue;
      /* It pauses only with something to say. */
      if (!elector_simulation_get_playing (simulation))
        g_assert_nonnull (events);
    }
  elector_simulation_set_clock (simulation, NULL, NULL);
  return g_string_free (heard, FALSE);
}

/* Every key event is heard in full and in order, at any pace. */
static void
test_narration (void)
{
  static const char *const ids[] = { "leader-crash", "split-brain", "split-vote", "figure-8" };

  for (guint i = 0; i < 4 * G_N_ELEMENTS (ids); i++)
    {
      g_autoptr (ElectorScenario) scenario = elector_library_load (ids[i / 4], NULL);
      g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
      g_autofree char *heard = NULL;
      const ElectorBeats *beats = NULL;
      const char *rest = NULL;

      g_object_set (simulation, "pace", (double) (i % 2), "speed", 0.2, NULL);
      rest = heard = listen (simulation, (i & 2) != 0);
      beats = elector_trace_get_beats (elector_simulation_get_trace (simulation));
      g_test_message ("%s, case %u:\n%s", ids[i / 4], i % 4, heard);
      g_assert_cmpuint (elector_beats_get_length (beats), >, 3);
      g_assert_nonnull (strstr (heard, elector_scenario_get_point_text (scenario)));
      for (guint k = 0; k < elector_beats_get_length (beats); k++)
        {
          const char *sentence =
              elector_beat_get_sentence (elector_beats_get (beats, k), elector_scenario_get_config (scenario));

          if (strstr (rest, sentence) == NULL)
            g_error ("“%s” was not heard", sentence);
          rest = strstr (rest, sentence) + strlen (sentence);
        }
    }
}

/* However late the next frame comes, playback stops at the next key event. */
static void
test_waiting (void)
{
  g_autoptr (ElectorSimulation) simulation = run_until ("[run]\nnodes=5\n", ELECTOR_SEC);
  ElectorNarrator narrator = { 0 };
  gint64 clock = 0;
  guint n_pauses = 0;

  elector_simulation_set_clock (simulation, fake_clock, &clock);
  elector_simulation_set_waits (simulation, TRUE);
  g_assert_true (run_fixture_intervene (simulation, "crash 5"));
  g_free (elector_narrator_follow (&narrator, simulation));
  for (; elector_simulation_get_state (simulation)->n_leaders == 0; n_pauses++)
    {
      g_autofree char *events = NULL;

      elector_simulation_set_playing (simulation, TRUE);
      clock += 100 * G_USEC_PER_SEC;
      elector_simulation_update (simulation);
      events = elector_narrator_follow (&narrator, simulation);
      g_assert_false (elector_simulation_get_playing (simulation));
      g_assert_nonnull (events);
      g_assert_null (elector_narrator_follow (&narrator, simulation));
    }
  g_assert_cmpuint (n_pauses, >=, 2);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/description/raft", test_raft);
  g_test_add_func ("/description/faults", test_faults);
  g_test_add_func ("/description/bounded", test_bounded);
  g_test_add_func ("/description/narration", test_narration);
  g_test_add_func ("/description/waiting", test_waiting);
  return g_test_run ();
}
