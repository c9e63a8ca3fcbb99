/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "fixture.h"
#include "protocols/bully.h"
#include "protocols/raft.h"

#include <math.h>

static ElectorFixture *
new_stalling (const ElectorProtocol *protocol, guint64 seed, const char *fault)
{
  ElectorNetworkConfig network = { .delay = { 10 * ELECTOR_MSEC, 20 * ELECTOR_MSEC } };
  ElectorFixture *fixture;
  ElectorConfig config;

  elector_config_init (&config, protocol, 3);
  fixture = elector_fixture_new_with (&config, &network, seed);
  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  g_assert_true (elector_fixture_do (fixture, fault));
  return fixture;
}

/* Returns the times at which a node was paused and resumed, alternately. */
static GArray *
list_times (ElectorFixture *fixture, guint node)
{
  GArray *times = g_array_new (FALSE, FALSE, sizeof (ElectorTime));

  for (guint i = 0; i < fixture->records->len; i++)
    {
      const ElectorRecord *record = elector_fixture_get_record (fixture, i);

      if (record->node != node || (record->kind != ELECTOR_RECORD_PAUSE && record->kind != ELECTOR_RECORD_RESUME))
        continue;
      g_assert_cmpint (record->kind, ==, times->len % 2 == 0 ? ELECTOR_RECORD_PAUSE : ELECTOR_RECORD_RESUME);
      g_array_append_val (times, record->time);
    }
  return times;
}

static void
run_into_stall (ElectorFixture *fixture, guint node)
{
  while (!fixture->world.nodes[node - 1].status.is_stalled)
    g_assert_true (elector_world_step (&fixture->world, 600 * ELECTOR_SEC));
}

/* 10,000 stalls are expected. Of exponential gaps, the share e^-k exceeds k times the mean. */
static void
test_distribution (void)
{
  g_autoptr (ElectorFixture) fixture = new_stalling (&elector_bully, 1, "stall 1 2ms every 10ms");
  g_autoptr (GArray) times = NULL;
  g_autoptr (GArray) others = NULL;

  elector_fixture_run (fixture, "100s");
  times = list_times (fixture, 1);
  others = list_times (fixture, 2);
  g_assert_cmpuint (others->len, ==, 0);
  g_assert_cmpfloat_with_epsilon (times->len / 2.0, 10000, 300);
  for (guint i = 1; i < times->len; i += 2)
    g_assert_cmpint (g_array_index (times, ElectorTime, i) - g_array_index (times, ElectorTime, i - 1), ==, 2000);
  for (guint quarters = 1; quarters <= 12; quarters++)
    {
      guint n_longer = 0;

      for (guint i = 2; i < times->len; i += 2)
        n_longer += g_array_index (times, ElectorTime, i) - g_array_index (times, ElectorTime, i - 1) > 2000 * quarters;
      g_assert_cmpfloat_with_epsilon (2.0 * n_longer / times->len, exp (quarters / -4.0), 0.02);
    }
}

static gboolean
stall_alike (const ElectorProtocol *protocol, guint64 seed, guint node)
{
  g_autoptr (ElectorFixture) one = new_stalling (&elector_bully, 1, "stall 1 1s every 5s");
  g_autoptr (ElectorFixture) other = new_stalling (protocol, seed, "stall 1s every 5s");
  g_autoptr (GArray) expected = NULL;
  g_autoptr (GArray) actual = NULL;

  elector_fixture_run (one, "60s");
  elector_fixture_run (other, "60s");
  expected = list_times (one, 1);
  actual = list_times (other, node);
  g_assert_cmpuint (actual->len, >, 0);
  return actual->len == expected->len && memcmp (actual->data, expected->data, actual->len * sizeof (ElectorTime)) == 0;
}

static void
test_seed (void)
{
  g_assert_true (stall_alike (&elector_raft, 1, 1));
  g_assert_false (stall_alike (&elector_bully, 2, 1));
  g_assert_false (stall_alike (&elector_bully, 1, 2));
}

/* Returns how long the first stall is away, in a world in which nothing else is going to happen. */
static double
find_first_gap (guint64 seed, const char *fault)
{
  g_autoptr (ElectorFixture) fixture = new_stalling (&elector_bully, seed, "crash 1");

  g_assert_true (elector_fixture_do (fixture, "crash 2"));
  g_assert_true (elector_fixture_do (fixture, "crash 3"));
  elector_fixture_run (fixture, "60s");
  g_assert_true (elector_fixture_do (fixture, fault));
  return (double) (elector_world_get_next_time (&fixture->world) - fixture->world.time);
}

/* An interval that needs more than 32 bits only stretches the gaps. */
static void
test_long_interval (void)
{
  for (guint64 seed = 1; seed <= 20; seed++)
    g_assert_cmpfloat_with_epsilon (find_first_gap (seed, "stall 1 1s every 1week")
                                        / find_first_gap (seed, "stall 1 1ms every 604.8s"),
                                    1000, 0.01);
}

/* What is done to a node during a stall outlasts the stall. */
static void
test_other_faults (void)
{
  static const struct
  {
    const char *fault;
    ElectorCondition condition;
    const char *undo;
  } cases[] = {
    { "pause 2", ELECTOR_CONDITION_PAUSED, "resume 2" },
    { "crash 2", ELECTOR_CONDITION_CRASHED, "recover 2" },
    { "stall 2 off", ELECTOR_CONDITION_UP, "stall 2 1s every 2s" },
    { "stall off", ELECTOR_CONDITION_UP, "stall 1s every 2s" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ElectorFixture) fixture = new_stalling (&elector_raft, 1, "stall 2 1s every 2s");

      run_into_stall (fixture, 2);
      g_assert_false (elector_fixture_do (fixture, "stall 2 1s every 2s"));
      g_assert_true (elector_fixture_do (fixture, cases[i].fault));
      do
        g_assert_cmpint (elector_world_get_condition (&fixture->world, 2), ==, cases[i].condition);
      while (elector_world_step (&fixture->world, 30 * ELECTOR_SEC));
      g_assert_true (elector_fixture_do (fixture, cases[i].undo));
      run_into_stall (fixture, 2);
      g_assert_true (fixture->state.nodes[1].status.is_stalled);
      g_assert_cmpuint (fixture->state.nodes[1].stalls.interval, ==, 2 * ELECTOR_SEC);
      if (cases[i].condition != ELECTOR_CONDITION_CRASHED)
        g_array_unref (list_times (fixture, 2));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/distribution", test_distribution);
  g_test_add_func ("/seed", test_seed);
  g_test_add_func ("/long-interval", test_long_interval);
  g_test_add_func ("/other-faults", test_other_faults);
  return g_test_run ();
}
