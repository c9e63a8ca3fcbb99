/* SPDX-License-Identifier: GPL-3.0-or-later */

/* bench-pipe ALGORITHM N_STEPS: plays runs of five nodes, in which the leader crashes again and again, until the
 * program has computed so many steps. Prints their number, and the CPU microseconds of Elector and of the program. */

#include "script/script-private.h"
#include "sim/world.h"

#include <time.h>

#define N_NODES 5
#define N_CRASHES 8
#define PHASE (2 * ELECTOR_SEC)

static void
play (const ElectorProtocol *protocol, guint64 seed)
{
  ElectorNetworkConfig network;
  ElectorConfig config;
  ElectorWorld world;

  elector_config_init (&config, protocol, N_NODES);
  elector_network_config_init (&network);
  elector_world_init (&world, &config, &network, seed, NULL, NULL);
  elector_world_boot (&world);
  for (ElectorTime i = 0; i < N_CRASHES; i++)
    {
      ElectorNodeId leader = 1;

      elector_world_run (&world, (2 * i + 1) * PHASE);
      while (leader < N_NODES && !elector_status_leads (&world.nodes[leader - 1].status))
        leader++;
      elector_world_apply (&world, &(ElectorFault) { .kind = ELECTOR_FAULT_CRASH, .node = leader });
      elector_world_run (&world, (2 * i + 2) * PHASE);
      elector_world_apply (&world, &(ElectorFault) { .kind = ELECTOR_FAULT_RECOVER, .node = leader });
    }
  g_assert_no_error (world.error);
  elector_world_clear (&world);
}

int
main (int argc, char **argv)
{
  g_autoptr (GError) error = NULL;
  const ElectorProtocol *protocol = argc == 3 ? elector_script_open_argument (argv[1], &error) : NULL;
  gint64 child_start = 0;
  clock_t start = clock ();
  guint64 n_steps = 0;

  if (protocol == NULL)
    {
      g_printerr ("%s\n", error != NULL ? error->message : "usage: bench-pipe ALGORITHM N_STEPS");
      return 2;
    }
  child_start = elector_script_get_cpu_time (protocol->script);
  for (guint64 seed = 1; n_steps < g_ascii_strtoull (argv[2], NULL, 10); seed++)
    {
      elector_script_clear_cache (protocol->script);
      play (protocol, seed);
      n_steps += g_hash_table_size (protocol->script->transitions);
    }
  g_print ("%" G_GUINT64_FORMAT " %" G_GINT64_FORMAT " %" G_GINT64_FORMAT "\n", n_steps,
           (gint64) (clock () - start) * G_USEC_PER_SEC / CLOCKS_PER_SEC,
           elector_script_get_cpu_time (protocol->script) - child_start);
  return 0;
}
