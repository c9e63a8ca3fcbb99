/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Random walks on the built-in Raft, in one thread: bench-walks [NODES [WALKS]]
 *
 * Prints, without and with each safety bug, the walks per second of CPU time and the share that violates a property. */

#include "protocols/registry.h"
#include "search/walk.h"

static void
measure (const char *rule, guint n_nodes, guint n_walks)
{
  const ElectorProtocol *raft = elector_registry_find_protocol ("raft");
  g_auto (ElectorEffort) effort = { 0 };
  ElectorSetup setup = { 0 };
  guint n_failed = 0;
  ElectorPlan plan;

  elector_config_init (&setup.config, raft, n_nodes);
  elector_network_config_init (&setup.network);
  if (rule != NULL)
    setup.config.rules = 1U << elector_protocol_find_rule (raft, rule);
  elector_plan_init (&plan, &setup.config, &setup.network, n_nodes, n_nodes, 0, 0);
  setup.criteria = plan.invariants;
  elector_effort_init (&effort, raft, 0, NULL);
  for (guint i = 0; i < n_walks; i++)
    {
      g_autoptr (ElectorExecution) execution =
          elector_execution_new (&plan, &setup, &effort, ELECTOR_EXECUTION_LISTS_MESSAGES);
      ElectorRng rng;

      elector_rng_seed (&rng, ELECTOR_STANDARD_SEED, i);
      elector_random_walk (execution, &rng, ELECTOR_WALK_STEPS);
      n_failed += elector_execution_has_failed (execution);
    }
  g_print ("%-24s %10.0f %10.1f %9.2f %%\n", rule != NULL ? rule : "(none)",
           (double) n_walks * ELECTOR_SEC / (double) elector_effort_get_cpu_time (&effort),
           (double) effort.spent.n_events / n_walks, 100.0 * n_failed / n_walks);
}

int
main (int argc, char **argv)
{
  static const char *const rules[] = { NULL,           "log-repair",  "forgets-vote",      "counts-stale-votes",
                                       "writes-alone", "ignores-log", "counts-rejections", "commits-old-terms" };
  guint n_nodes = argc > 1 ? (guint) g_ascii_strtoull (argv[1], NULL, 10) : 3;
  guint n_walks = argc > 2 ? (guint) g_ascii_strtoull (argv[2], NULL, 10) : 40000;

  g_print ("%-24s %10s %10s %11s\n", "Option", "Walks/s", "Steps", "Violating");
  for (gsize i = 0; i < G_N_ELEMENTS (rules); i++)
    measure (rules[i], n_nodes, n_walks);
  return 0;
}
