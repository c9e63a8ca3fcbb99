/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The CPU time of Setup's figures and plot: with the defaults, and with each slider at either end.
 * Usage: bench-trade-off [ALGORITHM…] */

#include "experiments/trade-off.h"
#include "protocols/registry.h"

#include <sys/resource.h>
#include <time.h>

static double
get_msec (void)
{
  return (double) clock () * 1000 / CLOCKS_PER_SEC;
}

static void
measure (ElectorScenarioParts *parts, const char *name, const char *value)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new (parts);
  const ElectorConfig *config = elector_scenario_get_config (scenario);
  double start = get_msec ();
  g_autoptr (ElectorTradeOff) figures = elector_trade_off_new (scenario, NULL);
  double middle = get_msec ();
  ElectorTradeOffAxis axis = { 0 };
  g_autoptr (GPtrArray) points = elector_tunables_find_timeout (scenario, &axis.tunable)
                                     ? elector_trade_off_list_points (scenario, &axis)
                                     : g_ptr_array_new ();

  for (guint i = 0; i < points->len; i++)
    elector_trade_off_free (elector_trade_off_new (points->pdata[i], NULL));
  g_print ("%4.0f ms, plot %4.0f ms: %s %u %s %s", middle - start, get_msec () - middle, config->protocol->id,
           config->n_nodes, name, value);
  for (ElectorFigureKind kind = 0; kind < ELECTOR_N_FIGURES; kind++)
    {
      g_auto (ElectorFigureText) text = elector_trade_off_describe (figures, kind);

      g_print (" | %s %s", text.value, text.note != NULL ? text.note : "");
    }
  g_print ("\n");
}

static void
measure_sliders (const ElectorProtocol *protocol, guint n_nodes)
{
  static const char *const networks[][2] = {
    { "loss", "0%" }, { "loss", "20%" }, { "loss", "50%" }, { "delay", "4ms..7ms" }, { "delay", "400ms..700ms" },
  };
  g_autoptr (ElectorScenario) standard = elector_scenario_new_standard (protocol, n_nodes, 1);
  g_autoptr (GArray) tunables = elector_tunables_list (standard);
  ElectorScenarioParts parts;

  for (gsize i = 0; i < G_N_ELEMENTS (networks); i++)
    {
      elector_scenario_parts_copy (&parts, standard);
      elector_scenario_parts_set (&parts, networks[i][0], networks[i][1], NULL);
      measure (&parts, networks[i][0], networks[i][1]);
    }
  elector_scenario_parts_copy (&parts, standard);
  elector_scenario_parts_add_fault (&parts, "0s stall 4s every 20s", NULL);
  measure (&parts, "stall", "4s");
  for (guint i = 0; i < 2 * tunables->len; i++)
    {
      const ElectorTunable *tunable = &g_array_index (tunables, ElectorTunable, i / 2);
      g_autoptr (GArray) steps = elector_tunable_list_steps (tunable, FALSE);
      g_autofree char *text =
          elector_tunable_format (tunable, g_array_index (steps, ElectorTime, i % 2 == 0 ? 0 : steps->len - 1));

      elector_scenario_parts_copy (&parts, standard);
      elector_tunable_set (tunable, &parts, FALSE, text, NULL);
      measure (&parts, tunable->declared.id, text);
    }
}

int
main (int argc, char **argv)
{
  static const char *const usual[] = { "bully", "raft", NULL };
  struct rusage usage;

  for (const char *const *id = argc > 1 ? (const char *const *) argv + 1 : usual; *id != NULL; id++)
    {
      const ElectorProtocol *protocol = elector_registry_find_protocol (*id);

      measure_sliders (protocol, 5);
      measure_sliders (protocol, elector_protocol_clamp_size (protocol, 50));
    }
  getrusage (RUSAGE_SELF, &usage);
  g_print ("peak memory: %ld MB\n", usage.ru_maxrss / 1024);
  return 0;
}
