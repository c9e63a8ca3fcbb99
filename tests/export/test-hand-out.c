/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Which beats a hand-out shows, and when. What stands in a web page is tried in tests/cli. */

#include "run-fixture.h"

#include "export/paper-run.h"

#define UNTIL (3 * ELECTOR_SEC)

/* Node 5 leads, crashes, comes back and leads again. */
static ElectorRun *
make_run (void)
{
  g_autoptr (ElectorScenario) scenario =
    run_fixture_make ("[run]\nnodes=5\n[network]\ndelay=50ms\n[faults]\n1=800ms crash 5\n2=2s recover 5\n");
  ElectorRun *run = elector_run_new (scenario);

  elector_run_advance (run, UNTIL);
  return run;
}

static gboolean
init (ElectorHandOut *self, ElectorRun *run, ElectorTime since, ElectorTime until, guint max, GError **error)
{
  return elector_hand_out_init (self, elector_run_get_scenario (run), elector_run_get_trace (run), since, until, max,
                                error);
}

/* All beats if there is room; otherwise those that decide who leads. */
static void
test_choice (void)
{
  g_autoptr (ElectorRun) run = make_run ();
  const ElectorBeats *beats = elector_trace_get_beats (elector_run_get_trace (run));
  guint n = elector_beats_get_length (beats);
  ElectorHandOut all, few;

  g_assert_cmpuint (n, >, 4);
  g_assert_true (init (&all, run, 0, UNTIL, n, NULL));
  g_assert_cmpuint (all.n, ==, n);
  for (guint i = 0; i < n; i++)
    g_assert_true (all.beats[i] == elector_beats_get (beats, i));

  g_assert_true (init (&few, run, 0, UNTIL, 4, NULL));
  g_assert_cmpuint (few.n, ==, 4);
  g_assert_true (few.beats[0]->crowns);
  g_assert_cmpint (few.beats[1]->time, ==, 800 * ELECTOR_MSEC); /* the crash */
  g_assert_true (few.beats[2]->crowns);
  g_assert_true (few.beats[3]->crowns);
  g_assert_cmpint (few.beats[3]->time, ==, 2 * ELECTOR_SEC);
  elector_hand_out_clear (&all);
  elector_hand_out_clear (&few);
}

/* Only what begins in a stretch of time, and nothing of what comes after it. */
static void
test_stretch (void)
{
  g_autoptr (ElectorRun) run = make_run ();
  g_autoptr (GError) error = NULL;
  ElectorHandOut crash, nothing;

  g_assert_true (init (&crash, run, 800 * ELECTOR_MSEC, 800 * ELECTOR_MSEC, 8, NULL));
  g_assert_cmpuint (crash.n, ==, 1);
  g_assert_cmpint (crash.states[0].time, ==, 800 * ELECTOR_MSEC);
  elector_hand_out_clear (&crash);
  g_assert_true (init (&crash, run, 0, 10 * ELECTOR_MSEC, 8, NULL));
  g_assert_cmpint (crash.states[0].time, ==, 10 * ELECTOR_MSEC); /* though its messages are half way later */
  elector_hand_out_clear (&crash);
  g_assert_false (init (&nothing, run, 300 * ELECTOR_MSEC, 700 * ELECTOR_MSEC, 8, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND);
}

/* The messages of each beat are on their way, and half way if they were sent together. */
static void
test_messages (void)
{
  g_autoptr (ElectorRun) run = make_run ();
  ElectorHandOut all;
  guint n = 0;

  g_assert_true (init (&all, run, 0, UNTIL, 100, NULL));
  for (guint i = 0; i < all.n; i++)
    if (all.beats[i]->messages != NULL)
      {
        g_assert_cmpuint (elector_state_count_flights (&all.states[i]), >=, all.beats[i]->messages->len);
        g_assert_cmpint (all.states[i].time, >, all.beats[i]->time);
        g_assert_cmpint (all.states[i].time, <, all.beats[i]->until);
        n++;
      }
  g_assert_cmpuint (n, >=, 4);
  g_assert_cmpint (all.states[0].time, ==, 25 * ELECTOR_MSEC);
  elector_hand_out_clear (&all);
}

/* A vote that is refused for its log is among the few pictures of a strip, and all of them have the grid. */
static void
test_logs (void)
{
  g_autoptr (ElectorScenario) scenario =
    run_fixture_make ("[run]\nalgorithm=raft\nnodes=3\n[faults]\n1=10ms campaign 1\n2=200ms partition 1,2|3\n"
                      "3=250ms write 1\n4=400ms crash 1\n5=410ms heal\n6=420ms campaign 3\n");
  g_autoptr (ElectorRun) run = elector_run_new (scenario), without_log = make_run ();
  g_autoptr (GBytes) page = NULL;
  ElectorHandOut few;

  elector_run_advance (run, 600 * ELECTOR_MSEC);
  g_assert_true (init (&few, run, 0, 600 * ELECTOR_MSEC, 5, NULL));
  g_assert_cmpstr (elector_beat_get_sentence (few.beats[4], few.states[4].config), ==,
                   "Node 2 rejects node 3, whose log is out of date.");
  for (guint i = 0; i < few.n; i++)
    g_assert_cmpint (g_array_index (few.grids[i].rows, ElectorLogGridRow, 2).is_compared, ==, i == 4);
  page = elector_hand_out_make_page (&few, NULL);
  g_assert_nonnull (g_strstr_len (g_bytes_get_data (page, NULL), (gssize) g_bytes_get_size (page),
                                  "Node 2: entries 1 to 2 of term 1; entry 2 sets x = 1; committed up to index 2; "
                                  "compared for a vote."));
  elector_hand_out_clear (&few);
  g_assert_true (init (&few, without_log, 0, UNTIL, 5, NULL));
  g_assert_null (few.grids);
  elector_hand_out_clear (&few);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/hand-out/choice", test_choice);
  g_test_add_func ("/hand-out/stretch", test_stretch);
  g_test_add_func ("/hand-out/messages", test_messages);
  g_test_add_func ("/hand-out/logs", test_logs);
  return g_test_run ();
}
