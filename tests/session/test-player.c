/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "session/elector-showdown.h"

#include "run-fixture.h"

static void
count_cb (guint *count)
{
  (*count)++;
}

/* What every player has to do, whatever it is. */
static void
play (ElectorPlayer *player)
{
  const ElectorLandmark elected = { .kind = ELECTOR_LANDMARK_ELECTED }, broken = { .kind = ELECTOR_LANDMARK_BREAK };
  ElectorTime first, second;
  guint moves = 0;

  g_signal_connect_swapped (player, "moved", G_CALLBACK (count_cb), &moves);
  g_assert_false (elector_player_can_step_back (player));
  g_assert_false (elector_player_can_undo (player));
  elector_player_step_forward (player);
  first = elector_player_get_time (player);
  g_assert_true (elector_player_can_step_back (player));
  elector_player_step_forward (player);
  second = elector_player_get_time (player);
  g_assert_cmpint (second, >=, first);
  elector_player_step_back (player);
  g_assert_cmpint (elector_player_get_time (player), ==, first);
  g_assert_cmpuint (moves, >=, 3);

  elector_player_set_playing (player, TRUE);
  g_assert_true (elector_player_get_playing (player));
  while (elector_player_search (player, &elected, 20 * ELECTOR_SEC) == ELECTOR_SEARCH_WORKING)
    ;
  g_assert_false (elector_player_get_playing (player));
  first = elector_player_get_time (player);
  g_assert_cmpint (first, <, 20 * ELECTOR_SEC);
  while (elector_player_search (player, &broken, 20 * ELECTOR_SEC) == ELECTOR_SEARCH_WORKING)
    ;
  g_assert_cmpint (elector_player_get_time (player), ==, 20 * ELECTOR_SEC);
  g_assert_cmpint (elector_trace_get_end (elector_player_get_trace (player))->time, ==, 20 * ELECTOR_SEC);
  elector_player_seek_time (player, first + 1);
  g_assert_true (elector_player_seek_previous (player, &elected));
  g_assert_cmpint (elector_player_get_time (player), ==, first);
  g_assert_false (elector_player_seek_previous (player, &broken));

  elector_player_reset (player);
  g_assert_cmpint (elector_player_get_time (player), ==, 0);
  g_assert_true (elector_player_can_undo (player));
  elector_player_undo (player);
  g_assert_cmpint (elector_player_get_time (player), ==, first);
  elector_player_seek_time (player, -1);
  g_assert_false (elector_player_can_step_back (player));
}

static void
test_simulation (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=3\n[faults]\n1=3s crash 3\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);

  play (ELECTOR_PLAYER (simulation));
}

static void
test_showdown (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=3\n[faults]\n1=3s crash 3\n");
  g_autoptr (ElectorShowdown) showdown = elector_showdown_new (scenario);

  play (ELECTOR_PLAYER (showdown));
}

/* Faster and slower never lead from a guided pace to a steady speed. */
static void
test_speeds (void)
{
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=3\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  g_autoptr (ElectorShowdown) showdown = elector_showdown_new (scenario);
  ElectorPlayer *players[] = { ELECTOR_PLAYER (simulation), ELECTOR_PLAYER (showdown) };

  for (guint k = 0; k < G_N_ELEMENTS (players); k++)
    {
      g_assert_cmpuint (elector_player_find_speed (players[k]), >=, ELECTOR_N_PACES);
      for (guint i = 0; i < ELECTOR_N_SPEEDS; i++)
        {
          elector_player_choose_speed (players[k], i);
          g_assert_cmpuint (elector_player_find_speed (players[k]), ==, i);
        }
      elector_player_change_speed (players[k], -100);
      g_assert_cmpuint (elector_player_find_speed (players[k]), ==, ELECTOR_N_PACES);
      elector_player_choose_speed (players[k], 0);
      elector_player_change_speed (players[k], 100);
      g_assert_cmpuint (elector_player_find_speed (players[k]), ==, ELECTOR_N_PACES - 1);
    }
}

/* The first beat is at the start, and one can go back to it. */
static void
test_first_beat (void)
{
  const ElectorLandmark beat = { .kind = ELECTOR_LANDMARK_BEAT };
  g_autoptr (ElectorScenario) scenario = run_fixture_make ("[run]\nnodes=3\n");
  g_autoptr (ElectorSimulation) simulation = elector_simulation_new (scenario);
  ElectorPlayer *player = ELECTOR_PLAYER (simulation);

  g_assert_cmpuint (elector_simulation_count_beats (simulation), ==, 1);
  while (elector_player_search (player, &beat, ELECTOR_SEC) == ELECTOR_SEARCH_WORKING)
    ;
  g_assert_cmpuint (elector_simulation_count_beats (simulation), ==, 2);
  g_assert_true (elector_player_seek_previous (player, &beat));
  g_assert_cmpuint (elector_simulation_count_beats (simulation), ==, 1);
  g_assert_false (elector_player_seek_previous (player, &beat));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/player/simulation", test_simulation);
  g_test_add_func ("/player/showdown", test_showdown);
  g_test_add_func ("/player/speeds", test_speeds);
  g_test_add_func ("/player/first-beat", test_first_beat);
  return g_test_run ();
}
