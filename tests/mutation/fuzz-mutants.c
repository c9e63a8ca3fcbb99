/* SPDX-License-Identifier: GPL-3.0-or-later */

/* fuzz-mutants PROGRAM.py [NUMBER...]: runs the default search of "elector-cli fuzz" on the mutants of a program, each
 * up to its first failure. For each, it prints the number, the violated criterion or the outcome, the stage, the runs
 * of that stage, the CPU seconds and the key, separated by tabs. */

#include "mutation/mutant.h"
#include "script/script.h"
#include "search/fuzzer.h"

#include <stdio.h>

#define MIN_NODES 3
#define MAX_NODES 5

static void
fuzz (const ElectorMutant *mutant)
{
  g_autoptr (ElectorScript) script = elector_script_new_python ("mutant.py", mutant->source, NULL, NULL);
  g_auto (ElectorEffort) effort = { 0 };
  g_autoptr (ElectorFuzzResult) result = NULL;
  ElectorNetworkConfig network;
  ElectorConfig config;
  ElectorPlan plan;

  if (script == NULL)
    {
      printf ("%u\tdoes-not-load\t\t0\t0\t%s\n", mutant->number, mutant->key);
      return;
    }
  elector_config_init (&config, elector_script_get_protocol (script), MAX_NODES);
  elector_network_config_init (&network);
  elector_plan_init (&plan, &config, &network, MIN_NODES, MAX_NODES, 0, 0);
  plan.owns_script = plan.stops_at_first = plan.skips_shrinking = TRUE;
  elector_effort_init (&effort, config.protocol, 0, NULL);
  result = elector_fuzz (&plan, &effort, NULL, NULL);
  printf ("%u\t%s\t%s\t%" G_GUINT64_FORMAT "\t%.1f\t%s\n", mutant->number,
          result->failures->len > 0
              ? elector_criterion_to_id (((ElectorFailure *) result->failures->pdata[0])->criterion)
              : elector_fuzz_outcome_to_id (result->outcome),
          elector_fuzz_stage_to_id (result->stage), result->n_runs[result->stage],
          (double) elector_effort_get_cpu_time (&effort) / ELECTOR_SEC, mutant->key);
  fflush (stdout);
}

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *source = argc > 1 ? elector_script_read_source (argv[1], &error) : NULL;
  g_autoptr (GPtrArray) mutants = source != NULL ? elector_mutants_new (argv[1], source, &error) : NULL;

  for (guint i = 0; mutants != NULL && error == NULL && i < (argc > 2 ? (guint) argc - 2 : mutants->len); i++)
    {
      guint64 number = i + 1;

      if (argc == 2 || g_ascii_string_to_unsigned (argv[i + 2], 10, 1, mutants->len, &number, &error))
        fuzz (mutants->pdata[number - 1]);
    }
  if (mutants != NULL && error == NULL)
    return 0;
  g_printerr ("%s\n", error != NULL ? error->message : "Usage: fuzz-mutants PROGRAM.py [NUMBER...]");
  return 2;
}
