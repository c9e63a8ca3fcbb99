/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/needs.h"

#include "core/node-ids.h"
#include "core/replicas.h"
#include "core/stores.h"

gboolean
elector_topology_find_ring_gap (const ElectorTopology *self, ElectorLink *gap)
{
  guint n = self->config->n_nodes;
  guint step = elector_config_get_need (self->config) == ELECTOR_NEED_REVERSED_RING ? n - 1 : 1;

  for (guint i = 0; i < n; i++)
    {
      gap->from = elector_config_get_ring_node (self->config, i);
      gap->to = elector_config_get_ring_node (self->config, (i + step) % n);
      if (!elector_topology_is_open (self, gap->from, gap->to))
        return TRUE;
    }
  return FALSE;
}

gboolean
elector_need_serves (const ElectorTopology *topology, const ElectorNodeSet *servers, guint node)
{
  return elector_stores_serve (servers, topology, node)
         && (!elector_config_has_controller (topology->config)
             || elector_node_mask_has (elector_topology_read_replicas (topology, ELECTOR_CONTROLLER).eligible, node));
}

static gboolean
can_win (const ElectorTopology *topology, ElectorNeed need, const ElectorNodeSet *servers, guint node)
{
  switch (need)
    {
    case ELECTOR_NEED_MAJORITY:
      return elector_topology_reaches_majority (topology, node);
    case ELECTOR_NEED_SERVER:
    case ELECTOR_NEED_CONTROLLER:
      return elector_need_serves (topology, servers, node);
    default:
      return elector_topology_is_up (topology, node);
    }
}

gboolean
elector_need_is_met_beside (const ElectorTopology *topology, guint member)
{
  ElectorNeed need = elector_config_get_need (topology->config);
  ElectorNodeSet servers = elector_config_list_servers (topology->config);
  gboolean needs_majority = need == ELECTOR_NEED_MAJORITY;
  ElectorNodeSet majority = needs_majority ? elector_topology_list_majority (topology) : (ElectorNodeSet) { 0 };
  ElectorLink gap;

  if (need == ELECTOR_NEED_RING || need == ELECTOR_NEED_REVERSED_RING)
    return elector_topology_count_up (topology, ELECTOR_NO_NODE) == topology->config->n_nodes
           && !elector_topology_find_ring_gap (topology, &gap);
  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (elector_topology_is_beside (topology, node, member)
        && (needs_majority ? elector_node_set_has (&majority, node) : can_win (topology, need, &servers, node)))
      return TRUE;
  return FALSE;
}

gboolean
elector_need_is_met (const ElectorTopology *topology)
{
  return elector_need_is_met_beside (topology, ELECTOR_NO_NODE);
}

gboolean
elector_need_is_met_for (const ElectorTopology *topology, guint node)
{
  ElectorNeed need = elector_config_get_need (topology->config);
  ElectorNodeSet servers = elector_config_list_servers (topology->config);

  /* Only a running controller replaces a leader, and only one whose heartbeats it misses. */
  if (need == ELECTOR_NEED_CONTROLLER)
    return node != ELECTOR_CONTROLLER && elector_topology_is_up (topology, node)
           && (!elector_topology_is_up (topology, ELECTOR_CONTROLLER)
               || elector_topology_delivers (topology, node, ELECTOR_CONTROLLER));
  return can_win (topology, need, &servers, node);
}
