/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "fault-tools.h"

#include "core/sites.h"
#include "run/tunable.h"
#include "sim/world.h"

gboolean
elector_tools_toggle_pause (ElectorSimulation *simulation, ElectorNodeId node)
{
  const ElectorStatus *status = &elector_state_get_node (elector_simulation_get_state (simulation), node)->status;
  gboolean paused = status->condition == ELECTOR_CONDITION_PAUSED;
  ElectorFault fault = { .kind = paused ? ELECTOR_FAULT_RESUME : ELECTOR_FAULT_PAUSE, .node = node };

  return elector_simulation_intervene (simulation, &fault);
}

/* Sends a write or a read to the nodes that are up, each in its turn. Where nodes do not forward it, the leaders take
 * turns. */
gboolean
elector_tools_request (ElectorSimulation *simulation, ElectorFaultKind kind)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  const ElectorProtocol *protocol = state->config->protocol;
  gboolean is_read = kind == ELECTOR_FAULT_READ;
  gboolean needs_leader = (is_read ? protocol->read_message : protocol->write_message) == 0 && state->n_leaders > 0;
  guint32 turn = is_read ? state->safety.history.n_reads : state->client.asked;
  ElectorNodeId nodes[ELECTOR_MAX_NODES];
  guint n = 0;

  for (guint i = 0; i < state->config->n_nodes; i++)
    if ((needs_leader ? elector_status_leads : elector_status_is_up) (&state->nodes[i].status))
      nodes[n++] = (ElectorNodeId) (i + 1);
  return elector_simulation_intervene (simulation, &(ElectorFault) { .kind = kind, .node = n > 0 ? nodes[turn % n] : 1 });
}

ElectorLinkState
elector_tools_get_link (const ElectorNetwork *network, ElectorNodeId from, ElectorNodeId to)
{
  gboolean there = elector_network_is_open (network, from, to), back = elector_network_is_open (network, to, from);

  if (network->groups[from - 1] != network->groups[to - 1])
    return ELECTOR_LINK_SEPARATED;
  if (there)
    return back ? ELECTOR_LINK_OPEN : ELECTOR_LINK_CLOSED_BACK;
  return back ? ELECTOR_LINK_CLOSED_THERE : ELECTOR_LINK_CLOSED;
}

/* What a click on a link does: an open link is cut both ways, one that is cut, if only one way, is restored. Between
 * the groups of a partition there is nothing to click on. */
gboolean
elector_tools_toggle_link (ElectorSimulation *simulation, ElectorNodeId one, ElectorNodeId other)
{
  ElectorLinkState link = elector_tools_get_link (elector_simulation_get_network (simulation), one, other);
  ElectorFault fault = { .kind = link == ELECTOR_LINK_OPEN ? ELECTOR_FAULT_CUT : ELECTOR_FAULT_RESTORE,
                         .node = one,
                         .peer = other };

  return link != ELECTOR_LINK_SEPARATED && elector_simulation_intervene (simulation, &fault);
}

/* Cuts the nodes chosen[i - 1] off from all others, who stay with whom they are; among themselves they can talk. If
 * apply is FALSE, only returns whether that would change anything. */
gboolean
elector_tools_isolate (ElectorSimulation *simulation, const gboolean *chosen, gboolean apply)
{
  const ElectorNetwork *network = elector_simulation_get_network (simulation);
  g_autofree guint16 *marks = g_new (guint16, network->n_nodes);
  ElectorFault fault = { .kind = ELECTOR_FAULT_PARTITION, .groups = marks, .isolates = TRUE };

  for (guint i = 0; i < network->n_nodes; i++)
    marks[i] = chosen[i] != FALSE;
  elector_fault_settle_isolation (&fault, network);
  return apply ? elector_simulation_intervene (simulation, &fault) : elector_network_would_change (network, &fault);
}

/* Likewise the nodes of a site. */
gboolean
elector_tools_isolate_site (ElectorSimulation *simulation, guint site, gboolean apply)
{
  const ElectorConfig *config = elector_simulation_get_state (simulation)->config;
  g_autofree gboolean *chosen = g_new0 (gboolean, config->n_nodes);

  for (guint i = 0; i < config->n_nodes; i++)
    chosen[i] = elector_config_get_site (config, i + 1) == site;
  return elector_tools_isolate (simulation, chosen, apply);
}

/* Crashes all nodes of a site, or recovers them. apply: as above. */
gboolean
elector_tools_crash_site (ElectorSimulation *simulation, guint site, gboolean crashes, gboolean apply)
{
  const ElectorState *state = elector_simulation_get_state (simulation);
  g_autofree ElectorFault *faults = g_new0 (ElectorFault, state->config->n_nodes);
  guint n = 0;

  for (guint node = 1; node <= state->config->n_nodes; node++)
    if (elector_config_get_site (state->config, node) == site
        && (state->nodes[node - 1].status.condition == ELECTOR_CONDITION_CRASHED) != crashes)
      faults[n++] = (ElectorFault) { .kind = crashes ? ELECTOR_FAULT_CRASH : ELECTOR_FAULT_RECOVER,
                                     .node = (ElectorNodeId) node };
  return n > 0 && (!apply || elector_simulation_intervene_together (simulation, faults, n));
}

/* Divides the network: groups[i - 1] is the group of node i, by any numbers. */
gboolean
elector_tools_partition (ElectorSimulation *simulation, const guint16 *groups)
{
  guint n = elector_simulation_get_network (simulation)->n_nodes;
  g_autofree guint16 *numbered = g_new (guint16, n);

  elector_groups_number (groups, n, numbered);
  return elector_simulation_intervene (simulation, &(ElectorFault) { .kind = ELECTOR_FAULT_PARTITION,
                                                                     .groups = numbered });
}

/* loss, duplicate, delay. What is set for all links is also set for those that have their own: so it has to differ
 * from what is true of the others. */
gboolean
elector_tools_set_quality (ElectorSimulation *simulation, const ElectorFault *fault)
{
  const ElectorNetwork others = { .config = elector_simulation_get_network (simulation)->config };

  return (fault->node != ELECTOR_NO_NODE || elector_network_would_change (&others, fault))
         && elector_simulation_intervene (simulation, fault);
}

/* Returns the ElectorStalls of a node's menu: none, and then from a quarter of the leader's timeout to four timeouts.
 * Each duration is rounded up to a step of Setup's slider, and no step is listed twice. */
GArray *
elector_tools_list_stalls (const ElectorConfig *config)
{
  ElectorTunable tunable = elector_tunable_for_network (ELECTOR_TUNABLE_STALLS, NULL);
  g_autoptr (GArray) steps = elector_tunable_list_steps (&tunable, FALSE);
  ElectorTime timeout = MAX (elector_config_get_leader_timeout (config), 4 * ELECTOR_MSEC);
  GArray *list = g_array_new (FALSE, FALSE, sizeof (ElectorStalls));
  guint i = 0;

  for (guint quarters = 0; quarters <= 16; quarters = MAX (2 * quarters, 1))
    {
      guint last = i;
      ElectorStalls stalls;

      while (i + 1 < steps->len && g_array_index (steps, ElectorTime, i) < timeout * quarters / 4)
        i++;
      stalls = elector_tunable_make_stalls (g_array_index (steps, ElectorTime, i));
      if (quarters == 0 || i > last)
        g_array_append_val (list, stalls);
    }
  return list;
}

/* Lets a fault name the message that is under way in this slot. */
void
elector_tools_name_message (const ElectorState *state, guint slot, ElectorFault *fault)
{
  const ElectorStateFlight *flight = &state->flights[slot];

  fault->node = flight->from;
  fault->peer = flight->to;
  fault->one_way = TRUE;
  fault->word = state->config->protocol->messages.ids[flight->type];
  fault->ordinal = 1;
  for (guint i = 0; i < state->n_flights; i++)
    {
      const ElectorStateFlight *other = &state->flights[i];
      gboolean is_before = elector_network_is_ordered (&state->network)
                             ? other->number < flight->number
                             : other->due < flight->due || (other->due == flight->due && i < slot);

      fault->ordinal += other->from == flight->from && other->to == flight->to && other->type == flight->type && is_before;
    }
}

/* Changes the run to the scenario of parts. The interventions keep their nodes and times, as the outlook has tried it.
 * Returns how many of them no longer fit. */
guint
elector_tools_repeat_with (ElectorSimulation *simulation, ElectorScenarioParts *parts)
{
  g_autoptr (ElectorScenario) scenario = elector_scenario_new (parts);
  g_autoptr (ElectorRerun) inputs = elector_simulation_copy_inputs (simulation);
  ElectorRerunReport report = { 0 };
  g_autoptr (ElectorBranches) branches = elector_rerun_with_settings (inputs, scenario, 0, &report, NULL);

  elector_simulation_change (simulation, branches);
  return report.n_unfit;
}
