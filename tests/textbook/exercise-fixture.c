/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "exercise-fixture.h"

#include "protocols/registry.h"
#include "script/shipped/shipped.h"

void
exercise_fixture_init (int *argc, char ***argv)
{
  g_test_init (argc, argv, NULL);
  elector_shipped_register ();
}

ElectorExercise
exercise_fixture_make (const char *algorithm, const char *ids, const char *crashed, const char *initiators)
{
  const ElectorProtocol *protocol = elector_registry_find_protocol (algorithm);
  g_autoptr (GError) error = NULL;
  ElectorExercise exercise;

  g_assert_nonnull (protocol);
  if (elector_exercise_init (&exercise, protocol, ids, &error)
      && elector_exercise_set_crashed (&exercise, crashed, &error))
    elector_exercise_set_initiators (&exercise, initiators, &error);
  g_assert_no_error (error);
  return exercise;
}

ElectorSolution *
exercise_fixture_solve (const ElectorExercise *exercise)
{
  g_autoptr (GError) error = NULL;
  ElectorSolution *solution = elector_solution_new (exercise, NULL, &error);

  g_assert_no_error (error);
  return solution;
}

guint
exercise_fixture_count (const ElectorSolution *solution, const char *type)
{
  int index = elector_words_find (&solution->exercise.config.protocol->messages, type);

  g_assert_cmpint (index, >=, 0);
  return solution->counts[index];
}

static guint
draw_below (GRand *rand, guint bound)
{
  return (guint) g_rand_int_range (rand, 0, (gint32) bound);
}

ElectorExercise
exercise_fixture_draw (GRand *rand, const char *algorithm, guint max_nodes, guint32 max_id)
{
  ElectorExercise exercise = exercise_fixture_make (algorithm, "1", "", "all");
  guint n = 1 + draw_below (rand, max_nodes);
  guint sure = 1 + draw_below (rand, n);
  double crash_share = draw_below (rand, 3) * 0.2;
  double start_share = draw_below (rand, 4) / 3.0;
  guint32 ids[ELECTOR_EXERCISE_MAX_NODES];

  for (guint i = 0; i < n;)
    {
      guint same = 0;

      ids[i] = draw_below (rand, max_id + 1);
      while (ids[same] != ids[i])
        same++;
      i += same == i;
    }
  elector_config_set_ids (&exercise.config, ids, n);
  exercise.known_crashed = draw_below (rand, 4) == 0;
  for (guint node = 1; node <= n; node++)
    {
      exercise.crashed[node] = node != sure && g_rand_double (rand) < crash_share * (node == n ? 2 : 1);
      exercise.initiators[node] = node == sure || (!exercise.crashed[node] && g_rand_double (rand) < start_share);
    }
  if (!exercise.known_crashed && !elector_exercise_is_ring (&exercise) && draw_below (rand, 2) == 0)
    for (guint node = 1; node <= n; node++)
      exercise.detected[node] = exercise.crashed[node] && draw_below (rand, 4) > 0;
  return exercise;
}

GRand *
exercise_fixture_new_rand (void)
{
  const char *text = g_getenv ("ELECTOR_TEST_SEED");
  guint32 seed = text != NULL ? (guint32) g_ascii_strtoull (text, NULL, 10) : 1;

  g_test_message ("ELECTOR_TEST_SEED=%u", seed);
  return g_rand_new_with_seed (seed);
}
