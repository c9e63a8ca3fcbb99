/* SPDX-License-Identifier: GPL-3.0-or-later */

/* try-all-lines [ALGORITHM [EVERY]]: tries an algorithm without each of its statements, or without every EVERY-th, and
 * prints the results with the CPU time that they took. */

#include "mutation/line-trial.h"
#include "protocols/registry.h"
#include "script/shipped/shipped.h"

#include <locale.h>
#include <sys/times.h>
#include <unistd.h>

/* Includes the child processes that have ended. */
static double
get_cpu_seconds (void)
{
  struct tms used = { 0 };

  times (&used);
  return (double) (used.tms_utime + used.tms_stime + used.tms_cutime + used.tms_cstime)
         / (double) sysconf (_SC_CLK_TCK);
}

int
main (int argc, char **argv)
{
  static const char *const results[] = { "error", "counterexample", "difference", "undecided", "nothing-found" };
  guint64 every = argc > 2 ? MAX (g_ascii_strtoull (argv[2], NULL, 10), 1) : 1;
  const ElectorProtocol *protocol = NULL;
  g_autoptr (ElectorScenario) scenario = NULL;
  guint n_statements = 0;

  setlocale (LC_ALL, "");
  elector_shipped_register ();
  protocol = elector_registry_find_protocol (argc > 1 ? argv[1] : "bully");
  g_return_val_if_fail (protocol != NULL, 2);
  scenario = elector_scenario_new_standard (protocol, ELECTOR_STANDARD_NODES, ELECTOR_STANDARD_SEED);
  for (guint line = 1, first = 0; line <= ELECTOR_SCRIPT_LINES_MAX; line++)
    {
      double start = get_cpu_seconds ();
      g_autoptr (GError) error = NULL;
      g_autoptr (ElectorMutation) mutation = NULL;
      g_autoptr (ElectorLineTrial) trial = NULL;

      if (!elector_line_trial_check (scenario, line, &first, NULL, NULL) || first != line
          || n_statements++ % every != 0)
        continue;
      mutation = elector_mutation_new_without_line (scenario, line, NULL);
      trial = elector_mutation_try (mutation, NULL, NULL, NULL, &error);
      if (trial == NULL)
        {
          g_printerr ("%s\n", error->message);
          return 1;
        }
      g_print ("%s\t%.1f s\t%s\t%s\t%s\n", results[trial->result], get_cpu_seconds () - start, trial->headline,
               trial->sentence, trial->note);
    }
  return 0;
}
