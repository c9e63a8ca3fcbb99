/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Finds the names of the messages and timers of a program that does not list them, by simulating a short run. Faults
 * and views need the names before the run begins. A name that first appears later is added then. For a stateful
 * program, the run also shows whether it has fingerprints, and whether they leave out a clock. */

#include "script/script-private.h"
#include "sim/world.h"

#define N_NODES 3
#define EVENTS_MAX 500
#define PHASE (3 * ELECTOR_SEC)

static void
run_phase (ElectorWorld *world)
{
  ElectorTime until = world->time + PHASE;

  for (guint i = 0; i < EVENTS_MAX; i++)
    if (!elector_world_step (world, until))
      break;
}

void
elector_script_discover (ElectorScript *self)
{
  static const ElectorFault faults[] = {
    { .kind = ELECTOR_FAULT_CRASH, .node = N_NODES }, { .kind = ELECTOR_FAULT_RECOVER, .node = N_NODES },
    { .kind = ELECTOR_FAULT_CAMPAIGN, .node = 1 },    { .kind = ELECTOR_FAULT_CRASH, .node = 1 },
    { .kind = ELECTOR_FAULT_RECOVER, .node = 1 },
  };
  ElectorNetworkConfig network;
  ElectorConfig config;
  ElectorWorld world;
  gboolean has_booted = FALSE;

  elector_config_init (&config, &self->protocol, N_NODES);
  config.rules = self->description.is_stateful ? 1U << ELECTOR_SCRIPT_RULE_SAME_SEED : 0;
  elector_network_config_init (&network);
  elector_world_init (&world, &config, &network, 1, NULL, NULL);
  elector_world_boot (&world);
  has_booted = self->failure == NULL;
  run_phase (&world);
  for (gsize i = 0; i < G_N_ELEMENTS (faults) && !self->description.lists_names; i++)
    {
      elector_world_apply (&world, &faults[i]);
      run_phase (&world);
    }
  elector_world_clear (&world);

  /* The user's run may never come to the step that has failed here, and otherwise fails at its own time. */
  if (has_booted
      && (g_error_matches (self->failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_EXITED)
          || g_error_matches (self->failure, ELECTOR_SCRIPT_ERROR, ELECTOR_SCRIPT_ERROR_TIMEOUT)))
    g_clear_error (&self->failure);

  /* The effects of a step depend on the fields that are shown. */
  self->description.shows |= self->seen_fields & ~(1U << ELECTOR_FIELD_COMMIT);
  if ((self->seen_fields >> ELECTOR_FIELD_LOG_LENGTH & 1) != 0)
    self->description.shows |= 1U << ELECTOR_FIELD_COMMIT; /* It may be reported only after the first commit. */
  elector_script_show_fields (self);
  elector_script_clear_cache (self);
  self->protocol.is_endless |= self->description.is_stateful && !self->traits.has_fingerprint;
}
