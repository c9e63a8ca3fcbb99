/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Random walks on the built-in Raft, in one thread: bench-walks [NODES [WALKS]]
 *
 * Prints, without and with each safety bug, the walks per second of CPU time and the number of violations. */

#include "protocols/registry.h"
#include "search/archive.h"

static void
measure (const char *rule, guint n_nodes, guint n_walks)
{
  const ElectorProtocol *raft = elector_registry_find_protocol ("raft");
  g_auto (ElectorEffort) effort = { 0 };
  ElectorNetworkConfig network;
  ElectorConfig config;
  guint n_failed = 0;
  ElectorPlan plan;

  elector_config_init (&config, raft, n_nodes);
  elector_network_config_init (&network);
  if (rule != NULL)
    config.rules = 1U << elector_protocol_find_rule (raft, rule);
  elector_plan_init (&plan, &config, &network, n_nodes, n_nodes, 0, 0);
  elector_effort_init (&effort, raft, 0, NULL);

  /* An archive that has led to one violation would lead to many more, so each violation begins a new one. */
  for (guint n_done = 0; n_done < n_walks;)
    {
      g_autoptr (ElectorArchive) archive = elector_archive_new (&plan, plan.invariants, n_done, &effort);
      g_autoptr (ElectorExecution) failure = NULL;

      for (guint i = 0; i < ELECTOR_WALKS_PER_ARCHIVE && n_done < n_walks && failure == NULL; i++, n_done++)
        failure = elector_archive_walk (archive);
      n_failed += failure != NULL;
    }
  g_print ("%-24s %10.0f %10.1f %11u\n", rule != NULL ? rule : "(none)",
           (double) n_walks * ELECTOR_SEC / (double) elector_effort_get_cpu_time (&effort),
           (double) effort.spent.n_events / n_walks, n_failed);
}

int
main (int argc, char **argv)
{
  static const char *const rules[] = { NULL,           "log-repair",  "forgets-vote",      "counts-stale-votes",
                                       "writes-alone", "ignores-log", "counts-rejections", "commits-old-terms" };
  guint n_nodes = argc > 1 ? (guint) g_ascii_strtoull (argv[1], NULL, 10) : 3;
  guint n_walks = argc > 2 ? (guint) g_ascii_strtoull (argv[2], NULL, 10) : 40000;

  g_print ("%-24s %10s %10s %11s\n", "Option", "Walks/s", "Steps", "Violations");
  for (gsize i = 0; i < G_N_ELEMENTS (rules); i++)
    measure (rules[i], n_nodes, n_walks);
  return 0;
}
