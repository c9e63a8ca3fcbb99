/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Runs the example algorithm of the last release, compiled unchanged against today's core/protocol.h. */

#include "run/elector-run.h"
#include "trace/quantity.h"

extern const ElectorProtocol elector_example;

static ElectorNodeId
find_leader (ElectorRun *run, ElectorTime time)
{
  ElectorCounts counts;

  elector_run_advance (run, time);
  elector_counts_read (&counts, elector_trace_get_end (elector_run_get_trace (run)));
  g_assert_cmpint (counts.leaders, ==, 1);
  g_assert_cmpint (counts.messages[0], >, 0);
  return (ElectorNodeId) counts.winner;
}

static void
test_failover (void)
{
  g_autoptr (ElectorScenario) quiet = elector_scenario_new_standard (&elector_example, 5, 1);
  g_autoptr (ElectorRun) quiet_run = elector_run_new (quiet);
  ElectorNodeId leader = find_leader (quiet_run, 5 * ELECTOR_SEC);
  g_autofree char *crash = g_strdup_printf ("5s crash %u", leader);
  g_autoptr (ElectorScenario) scenario = NULL;
  g_autoptr (ElectorRun) run = NULL;
  ElectorScenarioParts parts = { 0 };

  elector_scenario_parts_copy (&parts, quiet);
  g_assert_true (elector_scenario_parts_add_fault (&parts, crash, NULL));
  scenario = elector_scenario_new (&parts);
  run = elector_run_new (scenario);
  g_assert_cmpuint (find_leader (run, 15 * ELECTOR_SEC), !=, leader);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/compat/algorithm/failover", test_failover);
  return g_test_run ();
}
