/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "twin.h"

#include "protocols/raft.h"
#include "protocols/registry.h"
#include "run/elector-listing.h"
#include "run/scenario-program.h"

ElectorScript *
twin_new (const ElectorProtocol *protocol, guint32 rules)
{
  g_autoptr (ElectorListing) listing = elector_listing_new (protocol, ELECTOR_LISTING_PYTHON, rules);
  g_autofree char *name = g_strdup_printf ("my-%s.py", protocol->id);
  g_autoptr (GError) error = NULL;
  ElectorScript *script = elector_script_new_python (name, elector_listing_get_text (listing), NULL, &error);

  g_assert_no_error (error);
  return script;
}

ElectorScenario *
twin_adopt (ElectorScenario *scenario, ElectorScript *script)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, scenario);
  elector_scenario_parts_adopt_protocol (&parts, elector_script_get_protocol (script));
  return elector_scenario_new (&parts);
}

/* Two things have no counterpart in Raft's listing, so the runs cannot be compared from there on. It never compacts its
 * log. And if a bug deletes committed entries, the commit index of a script is limited to its log. */
gboolean
twin_has_left (ElectorRun *run)
{
  const ElectorWorld *world = elector_run_get_world (run);

  for (guint node = 1; world->config.protocol == &elector_raft && node <= world->config.n_nodes; node++)
    {
      const RaftState *state = elector_world_get_state (world, (ElectorNodeId) node);

      if (state->commit > state->log_length)
        g_assert_nonnull (elector_config_find_sacrifice (&world->config, ELECTOR_PROPERTY_LEADER_COMPLETENESS));
      if (state->commit > state->log_length || !elector_raft_runs_know (&state->runs, 0))
        return TRUE;
    }
  return FALSE;
}

/* The timers of a Python program that reads the clock fire 1 µs late. */
ElectorScenario *
twin_delay_timers (ElectorScenario *scenario)
{
  g_auto (ElectorScenarioParts) parts = { 0 };

  elector_scenario_parts_copy (&parts, scenario);
  for (guint i = 0; i < parts.config.protocol->n_parameters && parts.config.protocol->reads_clock; i++)
    if (!parts.config.protocol->parameters[i].is_number)
      parts.config.parameters[i].high = ++parts.config.parameters[i].low;
  return elector_scenario_new (&parts);
}

char *
twin_describe (const ElectorProtocol *protocol, guint32 rules)
{
  GString *text = g_string_new (protocol->id);

  for (guint i = 0; i < protocol->n_rules; i++)
    if ((rules >> i & 1) != 0)
      g_string_append_printf (text, " +%s", protocol->rules[i].id);
  return g_string_free (text, FALSE);
}

void
twin_add_tests (const char *prefix, GTestDataFunc test)
{
  for (guint i = 0; i < elector_registry_get_n_protocols (); i++)
    {
      const ElectorProtocol *protocol = elector_registry_get_protocol (i);
      g_autofree char *path = g_strconcat (prefix, "/", protocol->id, NULL);

      if (protocol->script == NULL && protocol->listing != NULL)
        g_test_add_data_func (path, protocol, test);
    }
}
