/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a user who steps through a run is told. The records of the trace are the oracle. */

#include "run-fixture.h"

#include "core/node-text.h"
#include "script/shipped/shipped.h"
#include "session/narrator.h"
#include "trace/event-text.h"
#include "trace/focus.h"

#include <string.h>

#define CRASH "[run]\nnodes=5\nseed=1\n[faults]\n1=1s crash 5\n"

static ElectorSimulation *
simulate (const char *text, ElectorTime time)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make (text);
  ElectorSimulation *simulation = elector_simulation_new_manual (scenario);

  elector_simulation_seek_time (simulation, time);
  return simulation;
}

static void
step (ElectorSimulation *simulation)
{
  elector_player_step_forward (ELECTOR_PLAYER (simulation));
}

static void
assert_caption (ElectorSimulation *simulation, const char *expected)
{
  g_autofree char *caption = elector_simulation_format_event (simulation);

  g_assert_true (elector_simulation_is_stepping (simulation));
  g_assert_cmpstr (caption, ==, expected);
}

/* Of the messages in flight, the focus has exactly those that the event has sent. */
static void
check_sent (const ElectorFocus *focus, ElectorTrace *trace, guint event, const ElectorState *state)
{
  g_autofree gboolean *is_sent = g_new0 (gboolean, state->n_flights + 1);

  for (guint i = event; i < elector_trace_find_event_end (trace, event); i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if (record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE)
        is_sent[record->a] = TRUE;
    }
  for (guint i = 0; i < state->n_flights; i++)
    g_assert_cmpint (elector_focus_has_flight (focus, state->config->protocol, &state->flights[i]), ==, is_sent[i]);
}

static void
check_message (const char *caption, const ElectorFocus *focus, const ElectorRecord *head, const ElectorConfig *config)
{
  const char *name = elector_protocol_get_message_name (config->protocol, head->detail);
  g_autofree char *message = g_strdup_printf (" %s from node %u", name, head->peer);
  g_autofree char *receiver = g_strdup_printf ("ode %u", head->node);
  g_autofree char *opening = g_strdup_printf ("Node %u receives%s", head->node, message);

  g_assert_nonnull (strstr (caption, message));
  g_assert_nonnull (strstr (caption, receiver));
  g_assert_cmpint (g_str_has_prefix (caption, opening), ==, head->kind == ELECTOR_RECORD_DELIVER);
  g_assert_cmpuint (focus->n_arrows, ==, 1);
  g_assert_cmpuint (focus->arrows[0].flight.from, ==, head->peer);
  g_assert_cmpuint (focus->arrows[0].flight.to, ==, head->node);
  g_assert_cmpuint (focus->arrows[0].flight.type, ==, head->detail);
  g_assert_cmpint (focus->arrows[0].is_lost, ==, head->kind == ELECTOR_RECORD_DROP);
}

/* Checks the last event before the cursor, and returns its caption. */
static char *
check_event (ElectorSimulation *simulation)
{
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  const ElectorState *state = elector_simulation_get_state (simulation);
  guint event = elector_trace_find_event (trace, elector_simulation_get_position (simulation) - 1);
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  g_autofree char *actor = g_strdup_printf ("ode %u ", head->node);
  char *caption = elector_simulation_format_event (simulation);
  ElectorFocus focus;

  g_assert_true (elector_simulation_is_stepping (simulation));
  elector_focus_set_event (&focus, trace, elector_simulation_get_event (simulation));
  g_assert_true (g_str_has_suffix (caption, "."));
  g_assert_null (strpbrk (caption, "{}"));
  if (head->kind == ELECTOR_RECORD_DELIVER || head->kind == ELECTOR_RECORD_DROP)
    check_message (caption, &focus, head, state->config);
  else
    g_assert_cmpuint (focus.n_arrows, ==, 0);
  if (head->kind == ELECTOR_RECORD_TIMER)
    {
      g_assert_true (strstr (caption, actor) != NULL || strstr (caption, "timer expires") != NULL);
      g_assert_nonnull (
          strstr (focus.trigger, elector_protocol_get_timer_name (state->config->protocol, head->detail)));
    }
  if (head->kind == ELECTOR_RECORD_TIMER || head->kind == ELECTOR_RECORD_DELIVER)
    g_assert_cmpuint (focus.actor, ==, head->node);
  check_sent (&focus, trace, event, state);
  return caption;
}

/* The leader crashes, and recovers after the failover. The client writes, and with odd seeds messages are lost. With
 * fixed delays, a node takes several steps at the same time. */
static void
test_failover (gconstpointer algorithm)
{
  for (guint seed = 1; seed <= 4; seed++)
    {
      g_autofree char *text =
          g_strdup_printf ("[run]\nalgorithm=%s\nnodes=5\nseed=%u\n[network]\n%s\n", (const char *) algorithm, seed,
                           seed % 2 == 0 ? "delay=10ms" : "loss=5%");
      g_autoptr (ElectorSimulation) simulation = simulate (text, 0);
      const ElectorState *state = elector_simulation_get_state (simulation);
      ElectorNodeId leader = ELECTOR_NO_NODE;
      g_autofree char *write = NULL;

      while (elector_state_find_leaders (state, &leader, 1) == 0)
        step (simulation);
      write = g_strdup_printf ("write %u", leader % 5 + 1);
      elector_simulation_toggle_crash (simulation, leader);
      for (guint i = 0; i < 300; i++)
        {
          g_autofree char *caption = NULL;

          if (i == 200)
            elector_simulation_toggle_crash (simulation, leader);
          else if (i % 100 == 50)
            run_fixture_intervene (simulation, write);
          else
            step (simulation);
          caption = check_event (simulation);
          if (g_test_verbose ())
            g_test_message ("%s", caption);
        }
    }
}

static void
append_steps (GString *text, const char *scenario, guint n_steps)
{
  g_autoptr (ElectorSimulation) simulation = simulate (scenario, ELECTOR_SEC - 1);

  for (guint i = 0; i < n_steps; i++)
    {
      g_autofree char *caption = NULL;
      g_autofree char *count = NULL;

      step (simulation);
      caption = elector_simulation_format_event (simulation);
      count = elector_event_format_count (elector_simulation_get_trace (simulation),
                                          elector_simulation_get_event (simulation));
      g_string_append_printf (text, "%s: %s\n", count != NULL ? count : "fault", caption);
    }
}

static void
test_words (void)
{
  g_autoptr (GString) text = g_string_new (NULL);

  append_steps (text, CRASH, 36);
  append_steps (text,
                "[run]\nalgorithm=raft\nnodes=3\nseed=1\n[faults]\n1=0s campaign 3\n2=1s crash 3\n3=1010ms write 3\n"
                "4=1020ms read 1\n5=2500ms write 1\n6=2500ms read 2\n7=2700ms partition 1|2,3\n",
                56);
  run_fixture_assert_golden ("steps.txt", text->str);
}

static void
test_scope (void)
{
  static const ElectorLandmark key_event = { ELECTOR_LANDMARK_BEAT };
  g_autoptr (ElectorSimulation) simulation = simulate (CRASH, ELECTOR_SEC);
  ElectorPlayer *player = ELECTOR_PLAYER (simulation);

  g_assert_false (elector_simulation_is_stepping (simulation));
  step (simulation);
  g_assert_true (elector_simulation_is_stepping (simulation));
  elector_player_search (player, &key_event, 10 * ELECTOR_SEC);
  g_assert_false (elector_simulation_is_stepping (simulation));
  elector_player_step_back (player);
  g_assert_true (elector_simulation_is_stepping (simulation));
  g_assert_true (run_fixture_intervene (simulation, "crash 1")); /* in the past */
  assert_caption (simulation, "Node 1 crashes.");
  elector_simulation_set_playing (simulation, TRUE);
  g_assert_false (elector_simulation_is_stepping (simulation));
  elector_simulation_set_playing (simulation, FALSE); /* as Elector does by itself */
  g_assert_false (elector_simulation_is_stepping (simulation));
  step (simulation);
  elector_player_reset (player);
  g_assert_false (elector_simulation_is_stepping (simulation));
}

static void
play_and_pause (ElectorSimulation *simulation, ElectorTime duration, guint *read)
{
  elector_simulation_set_playing (simulation, TRUE);
  elector_simulation_pass_time (simulation, duration);
  *read = elector_simulation_get_event (simulation);
  elector_simulation_freeze (simulation);
}

/* Whatever a caption leaves out, it says that a leader has been deposed, or that a node has won. */
static void
test_change_of_role (void)
{
  static const char *const cases[][2] = {
    { "[run]\nalgorithm=raft\nnodes=1\n", "Node 1 times out waiting for a leader and becomes the leader of term 1." },
    { "[run]\nalgorithm=raft\nnodes=3\nseed=20\n[faults]\n1=0s campaign 3\n2=1s cut 1-3\n3=1.05s write 3\n",
      "Node 3 receives AppendEntriesReply from node 2, moves to term 2 and ignores this answer." },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorSimulation) simulation = simulate (cases[i][0], 0);
      gboolean is_found = FALSE;

      for (guint n = 0; n < 200 && !is_found; n++)
        {
          g_autofree char *caption = NULL;

          step (simulation);
          caption = elector_simulation_format_event (simulation);
          is_found = g_str_equal (caption, cases[i][1]);
        }
      g_assert_true (is_found);
    }
}

static void
test_pause (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate (CRASH, 0);
  ElectorTrace *trace = elector_simulation_get_trace (simulation);
  ElectorTime pause = 10 * ELECTOR_SEC + 150 * ELECTOR_MSEC;
  guint read = 0, position = 0;

  play_and_pause (simulation, pause, &read);
  position = elector_simulation_get_position (simulation);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, pause);
  g_assert_cmpuint (elector_simulation_get_event (simulation), ==, read);
  g_assert_cmpint (elector_trace_get_record (trace, read)->time, <, 3 * ELECTOR_SEC);
  g_assert_cmpuint (elector_simulation_get_chosen_event (simulation), ==, ELECTOR_NO_RECORD);

  /* Steps go to the events just after and just before the time of the pause. */
  step (simulation);
  g_assert_cmpuint (elector_simulation_get_chosen_event (simulation), ==, position);
  elector_simulation_seek_time (simulation, 0);
  play_and_pause (simulation, pause, &read);
  elector_player_step_back (ELECTOR_PLAYER (simulation));
  g_assert_cmpuint (elector_simulation_get_chosen_event (simulation), ==,
                    elector_trace_find_event (trace, position - 1));

  /* A key event is chosen together with its event, and a mere time is not. */
  elector_simulation_seek_key_event (simulation, elector_trace_get_record (trace, read)->time);
  g_assert_cmpuint (elector_simulation_get_chosen_event (simulation), ==, read);
  g_assert_false (elector_simulation_is_stepping (simulation));
  elector_simulation_seek_time (simulation, elector_trace_get_record (trace, read)->time);
  g_assert_cmpuint (elector_simulation_get_chosen_event (simulation), ==, ELECTOR_NO_RECORD);
}

static gint64
read_clock (gpointer now)
{
  return *(gint64 *) now;
}

/* The real time since the last frame does not move the picture. */
static void
test_pause_between_frames (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate (CRASH, ELECTOR_SEC);
  gint64 now = 0;

  elector_simulation_set_clock (simulation, read_clock, &now);
  elector_simulation_set_playing (simulation, TRUE);
  now += 50 * ELECTOR_MSEC;
  elector_simulation_freeze (simulation);
  g_assert_cmpint (elector_simulation_get_time (simulation), ==, ELECTOR_SEC);
}

/* A step is spoken once, also if it is a key event, and playback does not repeat it. */
static void
test_speech (void)
{
  g_autoptr (ElectorSimulation) simulation = simulate (CRASH, ELECTOR_SEC);
  ElectorNarrator narrator = { 0 };

  g_free (elector_narrator_follow (&narrator, simulation));
  for (guint i = 0; i < 36; i++)
    {
      g_autofree char *caption = NULL;
      g_autofree char *said = NULL;

      step (simulation);
      caption = elector_simulation_format_event (simulation);
      said = elector_narrator_follow (&narrator, simulation);
      g_assert_true (g_str_has_prefix (said, caption));
      if (said[strlen (caption)] != '\0')
        g_assert_cmpstr (said + strlen (caption), ==, " Node 4 is in charge.");
      g_assert_null (elector_narrator_follow (&narrator, simulation));
    }
  elector_simulation_set_playing (simulation, TRUE);
  g_assert_null (elector_narrator_follow (&narrator, simulation));
}

int
main (int argc, char **argv)
{
  /* The last three are Python programs. */
  static const char *const algorithms[] = { "bully",     "ring",      "raft",
                                            "kraft",     "lease",     "kafka-partition",
                                            "zookeeper", "ring-list", "hirschberg-sinclair" };

  g_test_init (&argc, &argv, NULL);
  elector_shipped_register ();
  for (gsize i = 0; i < G_N_ELEMENTS (algorithms); i++)
    {
      g_autofree char *path = g_strconcat ("/stepping/failover/", algorithms[i], NULL);

      g_test_add_data_func (path, algorithms[i], test_failover);
    }
  g_test_add_func ("/stepping/words", test_words);
  g_test_add_func ("/stepping/scope", test_scope);
  g_test_add_func ("/stepping/change-of-role", test_change_of_role);
  g_test_add_func ("/stepping/pause", test_pause);
  g_test_add_func ("/stepping/pause-between-frames", test_pause_between_frames);
  g_test_add_func ("/stepping/speech", test_speech);
  return g_test_run ();
}
