/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/needs.h"

#include "core/node-ids.h"
#include "core/stores.h"

gboolean
elector_topology_reaches_majority (const ElectorTopology *self, guint node)
{
  return elector_topology_count_reach (self, node) >= elector_config_get_majority (self->config);
}

gboolean
elector_topology_find_ring_gap (const ElectorTopology *self, ElectorLink *gap)
{
  guint n = self->config->n_nodes;
  guint step = elector_config_get_need (self->config) == ELECTOR_NEED_REVERSED_RING ? n - 1 : 1;

  for (guint i = 0; i < n; i++)
    {
      gap->from = elector_config_get_ring_node (self->config, i);
      gap->to = elector_config_get_ring_node (self->config, (i + step) % n);
      if (!elector_network_is_open (self->network, gap->from, gap->to))
        return TRUE;
    }
  return FALSE;
}

gboolean
elector_need_serves (const ElectorTopology *topology, const ElectorNodeSet *servers, guint node)
{
  return elector_stores_serve (servers, topology, node);
}

static gboolean
can_win (const ElectorTopology *topology, ElectorNeed need, const ElectorNodeSet *servers, guint node)
{
  switch (need)
    {
    case ELECTOR_NEED_MAJORITY:
      return elector_topology_reaches_majority (topology, node);
    case ELECTOR_NEED_SERVER:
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
  ElectorLink gap;

  if (need == ELECTOR_NEED_RING || need == ELECTOR_NEED_REVERSED_RING)
    return topology->n_up == topology->config->n_nodes && !elector_topology_find_ring_gap (topology, &gap);
  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (elector_topology_is_beside (topology, node, member) && can_win (topology, need, &servers, node))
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

  return can_win (topology, need, &servers, node);
}

gboolean
elector_need_can_commit (const ElectorTopology *topology, guint leader)
{
  switch (elector_protocol_get_commit_rule (topology->config->protocol))
    {
    case ELECTOR_COMMIT_MAJORITY:
      return elector_topology_reaches_majority (topology, leader);
    default:
      return elector_topology_is_up (topology, leader);
    }
}
