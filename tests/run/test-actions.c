/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/sites.h"
#include "protocols/registry.h"
#include "run/actions.h"

#define N_SEEDS 50

static ElectorScenario *
make_raft (guint seed, const char *timeout, const char *sites)
{
  ElectorScenarioParts parts;

  elector_scenario_parts_init (&parts, elector_registry_find_protocol ("raft"), 5);
  parts.seed = seed;
  g_assert_true (elector_scenario_parts_set (&parts, "election-timeout", timeout, NULL));
  g_assert_true (elector_config_parse_sites (&parts.config, sites, NULL));
  return elector_scenario_new (&parts);
}

static ElectorNodeId
get_leader (ElectorRun *run)
{
  return elector_world_find_roles (elector_run_get_world (run)).leader;
}

static void
pass (ElectorRun *run, int msec)
{
  elector_run_advance (run, elector_run_get_time (run) + msec * ELECTOR_MSEC);
}

static ElectorRun *
elect (guint seed, const char *sites)
{
  g_autoptr (ElectorScenario) scenario = make_raft (seed, "600ms..1.2s", sites);
  ElectorRun *run = elector_run_new (scenario);

  while (get_leader (run) == ELECTOR_NO_NODE)
    pass (run, 100);
  pass (run, 300);
  return run;
}

static void
act (ElectorRun *run, ElectorFaultKind kind, guint node, guint peer)
{
  g_assert_true (elector_run_intervene (
      run, &(ElectorFault) { .kind = kind, .node = (ElectorNodeId) node, .peer = (ElectorNodeId) peer }));
}

static ElectorRun *
repeat (ElectorRun *run, const char *timeout, const char *sites, gboolean has_notice)
{
  g_autoptr (ElectorScenario) scenario =
      make_raft ((guint) elector_scenario_get_seed (elector_run_get_scenario (run)), timeout, sites);
  g_autoptr (GArray) actions = g_array_new (FALSE, FALSE, sizeof (ElectorAction));
  const char *notice = NULL;
  ElectorRun *again = NULL;

  for (const ElectorIntervention *it = elector_run_get_last (run); it != NULL; it = it->before)
    g_array_prepend_vals (actions, &(ElectorAction) { it->fault, it->leader }, 1);
  again = elector_actions_repeat (actions, &elector_run_get_world (run)->config, scenario, TRUE, &notice, NULL);
  g_assert_cmpint (notice != NULL, ==, has_notice);
  g_assert_cmpuint (elector_intervention_count (elector_run_get_last (again)), ==, actions->len);
  return again;
}

/* The crashed node has led just before, and another one takes over. */
static void
assert_failover (ElectorRun *run)
{
  const ElectorIntervention *crash = elector_run_get_last (run);
  g_autoptr (ElectorRun) before = elector_run_new_until (run, &(ElectorPlace) { crash->fault.time, crash->n_events });

  g_assert_cmpuint (get_leader (before), ==, crash->fault.node);
  g_assert_cmpuint (get_leader (run), ==, ELECTOR_NO_NODE);
  pass (run, 30000);
  g_assert_cmpuint (get_leader (run), !=, ELECTOR_NO_NODE);
}

/* Also by way of settings under which nobody leads. */
static void
test_leader (void)
{
  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = elect (seed, "");
      g_autoptr (ElectorRun) half = NULL, slow = NULL, split = NULL, back = NULL;

      act (run, ELECTOR_FAULT_CRASH, get_leader (run), 0);
      half = repeat (run, "300ms..600ms", "", FALSE);
      slow = repeat (run, "2.4s..4.8s", "", FALSE);
      split = repeat (run, "600ms", "", TRUE);
      back = repeat (split, "400ms..800ms", "", FALSE);
      g_assert_cmpint (elector_run_get_time (split), ==, elector_run_get_time (run));
      assert_failover (half);
      assert_failover (slow);
      assert_failover (back);
    }
}

static void
test_follower (void)
{
  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = elect (seed, "");
      g_autoptr (ElectorRun) again = NULL;

      pass (run, 5000);
      act (run, ELECTOR_FAULT_CRASH, get_leader (run) % 5 + 1, 0);
      again = repeat (run, "300ms..600ms", "", FALSE);
      g_assert_cmpuint (get_leader (again), !=, ELECTOR_NO_NODE);
    }
}

static void
test_recovery (void)
{
  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      g_autoptr (ElectorRun) run = elect (seed, "");
      g_autoptr (ElectorRun) again = NULL;
      guint first = get_leader (run);
      guint second = 0;

      act (run, ELECTOR_FAULT_CUT, first, first % 5 + 1);
      act (run, ELECTOR_FAULT_CRASH, first, 0);
      pass (run, 10000);
      second = get_leader (run);
      act (run, ELECTOR_FAULT_PAUSE, second, 0);
      pass (run, 1000);
      act (run, ELECTOR_FAULT_RECOVER, first, 0);
      act (run, ELECTOR_FAULT_RESTORE, first % 5 + 1, first);
      act (run, ELECTOR_FAULT_RESUME, second, 0);
      again = repeat (run, "2.4s..4.8s", "", FALSE);
      g_assert_true (elector_network_is_whole (&elector_run_get_world (again)->network));
      for (guint i = 0; i < 5; i++)
        g_assert_true (elector_status_is_up (&elector_run_get_world (again)->nodes[i].status));
    }
}

/* The leader is in the minority again, unless the sides are sites. */
static void
test_partition (void)
{
  for (guint seed = 1; seed <= N_SEEDS; seed++)
    {
      const char *sites = seed % 2 == 0 ? "A: 1 | B: 2 | C: 3 | D: 4 | E: 5" : "";
      g_autoptr (ElectorRun) run = elect (seed, sites);
      g_autoptr (ElectorRun) again = NULL;
      guint16 groups[5] = { 0 };
      guint alone = get_leader (run);

      groups[alone - 1] = 1;
      elector_run_intervene (run, &(ElectorFault) { .kind = ELECTOR_FAULT_PARTITION, .groups = groups });
      again = repeat (run, "300ms..600ms", sites, FALSE);
      alone = *sites != '\0' ? alone : get_leader (again);
      for (ElectorNodeId node = 1; node <= 5; node++)
        g_assert_cmpint (elector_network_is_open (&elector_run_get_world (again)->network, (ElectorNodeId) alone, node),
                         ==, node == alone);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/actions/leader", test_leader);
  g_test_add_func ("/actions/follower", test_follower);
  g_test_add_func ("/actions/recovery", test_recovery);
  g_test_add_func ("/actions/partition", test_partition);
  return g_test_run ();
}
