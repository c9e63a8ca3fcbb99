/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Packet loss, against the retransmission times of TCP. With a delay of 10 ms, the first wait is 220 ms. */

#include "fixture.h"
#include "protocols/raft.h"

#include <math.h>

static ElectorFixture *
new_pair (guint64 seed, const char *fault)
{
  ElectorFixture *fixture = elector_fixture_new (&elector_fixture_probe, 2, "10ms", seed);

  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  g_assert_true (elector_fixture_do (fixture, fault));
  return fixture;
}

/* Returns when the nth PROBE had this fate, counting from 0; or ELECTOR_NEVER. */
static ElectorTime
find_probe (ElectorFixture *fixture, ElectorRecordKind fate, guint n)
{
  for (guint i = 0; i < fixture->records->len; i++)
    {
      const ElectorRecord *record = elector_fixture_get_record (fixture, i);

      if (record->kind == fate && record->detail == PROBE_PROBE && n-- == 0)
        return record->time;
    }
  return ELECTOR_NEVER;
}

/* The number of lost attempts is geometric. */
static void
test_distribution (void)
{
  static const ElectorTime arrivals[] = { 10, 230, 670, 1550 };
  const guint n_runs = 1000;
  guint counts[G_N_ELEMENTS (arrivals)] = { 0 };

  for (guint seed = 1; seed <= n_runs; seed++)
    {
      g_autoptr (ElectorFixture) fixture = new_pair (seed, "packet-loss 40%");

      elector_fixture_do (fixture, "campaign 1");
      elector_fixture_run (fixture, "2s");
      for (guint i = 0; i < G_N_ELEMENTS (arrivals); i++)
        counts[i] += find_probe (fixture, ELECTOR_RECORD_DELIVER, 0) == arrivals[i] * ELECTOR_MSEC;
    }
  for (guint i = 0; i < G_N_ELEMENTS (arrivals); i++)
    {
      double expected = n_runs * 0.6 * pow (0.4, i);

      g_assert_cmpfloat_with_epsilon (counts[i], expected, 4 * sqrt (expected));
    }
}

/* Once packets are lost, no message overtakes one that was sent before it, even if that one was already in flight. */
static void
test_order (void)
{
  for (guint seed = 1; seed <= 20; seed++)
    {
      g_autoptr (ElectorFixture) fixture = elector_fixture_new (&elector_raft, 3, "10ms..900ms", seed);
      guint32 newest[4][4] = { { 0 } };
      guint first = 0;
      guint n_checked = 0;

      elector_fixture_boot (fixture);
      elector_fixture_run (fixture, "5s");
      first = fixture->records->len;
      elector_fixture_do (fixture, "packet-loss 25%");
      elector_fixture_run (fixture, "30s");
      elector_fixture_do (fixture, "packet-loss 5%");
      elector_fixture_run (fixture, "60s");
      for (guint i = first; i < fixture->records->len; i++)
        {
          const ElectorRecord *record = elector_fixture_get_record (fixture, i);

          if (record->kind != ELECTOR_RECORD_DELIVER)
            continue;
          g_assert_cmpuint (record->cause, >, newest[record->peer][record->node]);
          if (record->cause > first)
            newest[record->peer][record->node] = record->cause;
          n_checked++;
        }
      g_assert_cmpuint (n_checked, >, 50);
    }
}

/* The connection times out at 5 s. Its messages are dropped when a new one opens, within a second after the repair. */
static void
test_timeout (void)
{
  g_autoptr (ElectorFixture) fixture = new_pair (1, "packet-loss 100%");
  ElectorTime reconnected = 0;

  fixture->world.network.config.connection_timeout = 5 * ELECTOR_SEC;
  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "30s");
  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_do (fixture, "packet-loss 0%");
  elector_fixture_run (fixture, "32s");
  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "200s");
  reconnected = find_probe (fixture, ELECTOR_RECORD_DROP, 0);
  g_assert_cmpint (reconnected, >=, 30 * ELECTOR_SEC);
  g_assert_cmpint (reconnected, <=, 31 * ELECTOR_SEC);
  g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DROP, 1), ==, reconnected);
  g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DELIVER, 0), ==, 32010 * ELECTOR_MSEC);
}

/* The first ten waits double, and add up to 225.06 s. The next one lasts 120 s, and the connection survives it. */
static void
test_longest_wait (void)
{
  g_autoptr (ElectorFixture) fixture = new_pair (1, "packet-loss 100%");

  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "300s");
  elector_fixture_do (fixture, "packet-loss 0%");
  elector_fixture_run (fixture, "400s");
  g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DELIVER, 0), ==, 345070 * ELECTOR_MSEC);
}

/* A link holds at most the messages of 120 s, however long the loss lasts. Node 1 sends one in each second. */
static void
test_bounded_queue (void)
{
  static const char *const faults[] = { "packet-loss 100%", "packet-loss 90%" };

  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      g_autoptr (ElectorFixture) fixture = new_pair (1, faults[i]);

      fixture->world.sink = NULL;
      for (ElectorTime time = 0; time < 3600 * ELECTOR_SEC; time += ELECTOR_SEC)
        {
          elector_world_run (&fixture->world, time);
          elector_world_apply (&fixture->world, &(ElectorFault) { .kind = ELECTOR_FAULT_CAMPAIGN, .node = 1 });
        }
      g_assert_no_error (fixture->world.error);
      g_assert_cmpuint (fixture->world.n_flights, >, 100);
      g_assert_cmpuint (fixture->world.n_flights, <=, (i + 1) * 121); /* At 90 %, the replies queue up too. */
    }
}

/* The attempts are at 0, 220, 660 and 1540 ms. The first one after the end of the loss succeeds. */
static void
test_end_of_loss (void)
{
  g_autoptr (ElectorFixture) fixture = new_pair (1, "packet-loss 100%");

  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "1s");
  elector_fixture_do (fixture, "packet-loss 0%");
  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "200s");
  g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DELIVER, 0), ==, 1550 * ELECTOR_MSEC);
  g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DELIVER, 1), ==, 1550 * ELECTOR_MSEC);
  g_assert_cmpuint (elector_fixture_count (fixture, ELECTOR_RECORD_DROP, -1, 0), ==, 0);
}

/* A node that restarts has a new connection, which does not wait for the stalled one. */
static void
test_crash (void)
{
  static const char *const faults[][2] = { { "crash 1", "recover 1" }, { "crash 2", "recover 2" } };

  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      g_autoptr (ElectorFixture) fixture = new_pair (1, "packet-loss 100%");

      elector_fixture_do (fixture, "campaign 1");
      elector_fixture_run (fixture, "30s");
      elector_fixture_do (fixture, faults[i][0]);
      elector_fixture_do (fixture, faults[i][1]);
      elector_fixture_do (fixture, "packet-loss 0%");
      elector_fixture_do (fixture, "campaign 1");
      elector_fixture_run (fixture, "200s");
      g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DROP, 0), ==, 30 * ELECTOR_SEC);
      g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DELIVER, 0), ==, 30010 * ELECTOR_MSEC);
      g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DELIVER, 1), ==, ELECTOR_NEVER);
    }
}

/* A crashed node has no connection that could stall. */
static void
test_crashed_receiver (void)
{
  g_autoptr (ElectorFixture) fixture = new_pair (1, "packet-loss 100%");

  elector_fixture_do (fixture, "crash 2");
  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "30s");
  elector_fixture_do (fixture, "packet-loss 0%");
  elector_fixture_do (fixture, "recover 2");
  elector_fixture_do (fixture, "campaign 1");
  elector_fixture_run (fixture, "200s");
  g_assert_cmpint (find_probe (fixture, ELECTOR_RECORD_DELIVER, 0), ==, 30010 * ELECTOR_MSEC);
}

/* A fault on a node strikes each of its links in both directions, and no other link. */
static void
test_links_of_node (void)
{
  g_autoptr (ElectorFixture) fixture = elector_fixture_new (&elector_fixture_probe, 4, "10ms", 1);

  elector_fixture_follow (fixture);
  elector_fixture_boot (fixture);
  g_assert_true (elector_fixture_do (fixture, "packet-loss 3 30%"));
  g_assert_false (elector_fixture_do (fixture, "packet-loss 3 30%"));
  g_assert_true (elector_fixture_do (fixture, "delay 2 80 ms"));
  for (ElectorNodeId from = 1; from <= 4; from++)
    for (ElectorNodeId to = 1; to <= 4; to++)
      {
        const ElectorNetworkConfig *link = elector_network_get_config (&fixture->state.network, from, to);

        g_assert_cmpuint (link->packet_loss, ==, (from == 3) != (to == 3) ? 300000 : 0);
        g_assert_cmpint (link->delay.high, ==, ((from == 2) != (to == 2) ? 80 : 10) * ELECTOR_MSEC);
      }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/distribution", test_distribution);
  g_test_add_func ("/order", test_order);
  g_test_add_func ("/timeout", test_timeout);
  g_test_add_func ("/longest-wait", test_longest_wait);
  g_test_add_func ("/bounded-queue", test_bounded_queue);
  g_test_add_func ("/end-of-loss", test_end_of_loss);
  g_test_add_func ("/crash", test_crash);
  g_test_add_func ("/crashed-receiver", test_crashed_receiver);
  g_test_add_func ("/links-of-node", test_links_of_node);
  return g_test_run ();
}
