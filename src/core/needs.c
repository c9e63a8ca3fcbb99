/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/needs.h"

#include "core/node-ids.h"
#include "core/stores.h"

ElectorReplicas
elector_config_read_replicas (const ElectorConfig *self, const guint32 *values)
{
  ElectorReplicas replicas = { 0 };

  if (self->protocol->read_replicas != NULL)
    self->protocol->read_replicas (self, values, &replicas);
  return replicas;
}

ElectorReplicas
elector_topology_read_replicas (const ElectorTopology *self, guint node)
{
  return elector_config_read_replicas (self->config, self->values + (node - 1) * self->stride / sizeof *self->values);
}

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

  /* Only a running controller replaces a leader, and only one whose heartbeats it misses. */
  if (need == ELECTOR_NEED_CONTROLLER)
    return node != ELECTOR_CONTROLLER && elector_topology_is_up (topology, node)
           && (!elector_topology_is_up (topology, ELECTOR_CONTROLLER)
               || elector_topology_delivers (topology, node, ELECTOR_CONTROLLER));
  return can_win (topology, need, &servers, node);
}

/* A replica helps a leader that it follows in the same term, or of which the controller can still tell it. */
static gboolean
can_follow (const ElectorTopology *topology, guint node, guint leader)
{
  const ElectorStatus *status = elector_topology_get_status (topology, node);
  guint32 term = elector_topology_get_status (topology, leader)->term;

  if (status->term < term)
    return elector_topology_connects (topology, ELECTOR_CONTROLLER, node);
  return status->term == term && status->leader == leader;
}

/* A leader goes by its own view of the in-sync replicas. */
static gboolean
reaches_in_sync (const ElectorTopology *topology, guint leader, guint32 proposed)
{
  ElectorReplicas replicas = elector_topology_read_replicas (topology, leader);

  if (replicas.accepts_alone)
    return TRUE;
  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (node != leader && elector_node_mask_has (replicas.in_sync | proposed, node)
        && (!elector_topology_connects (topology, leader, node) || !can_follow (topology, node, leader)))
      return FALSE;
  return (guint) __builtin_popcount (replicas.in_sync) >= replicas.minimum;
}

gboolean
elector_need_can_commit (const ElectorTopology *topology, guint leader)
{
  switch (elector_protocol_get_commit_rule (topology->config->protocol))
    {
    case ELECTOR_COMMIT_MAJORITY:
      return elector_topology_reaches_majority (topology, leader);
    case ELECTOR_COMMIT_IN_SYNC:
      return elector_topology_is_up (topology, leader) && reaches_in_sync (topology, leader, 0);
    default:
      return elector_topology_is_up (topology, leader);
    }
}

/* Whether a leader reaches a majority that has not left it behind. Without terms, a node has once it no longer follows.
 */
static gboolean
has_majority (const ElectorTopology *topology, guint leader)
{
  gboolean has_terms = (topology->config->protocol->fields >> ELECTOR_FIELD_TERM & 1) != 0;
  guint32 term = elector_topology_get_status (topology, leader)->term;
  guint n_helpers = 0;

  for (guint other = 1; other <= topology->config->n_nodes; other++)
    {
      const ElectorStatus *status = elector_topology_get_status (topology, other);

      n_helpers += (has_terms ? status->term <= term : status->leader == leader)
                   && elector_topology_connects (topology, leader, other);
    }
  return n_helpers >= elector_config_get_majority (topology->config);
}

/* If a majority supports another leader of the same term or an earlier one, this one cannot have won a majority. It
 * has then shown that it acts without one, and counts too. */
gboolean
elector_need_has_quorum (const ElectorTopology *topology, guint leader)
{
  guint32 term = elector_topology_get_status (topology, leader)->term;

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    {
      const ElectorStatus *status = elector_topology_get_status (topology, node);

      if (elector_status_leads (status) && status->term <= term && has_majority (topology, node))
        return TRUE;
    }
  return FALSE;
}

gboolean
elector_need_works (const ElectorTopology *topology, guint node, gconstpointer state)
{
  const ElectorConfig *config = topology->config;
  const ElectorStatus *own = elector_topology_get_status (topology, node);

  if (!elector_status_leads (own))
    return FALSE;
  if (config->protocol->list_proposed != NULL && state != NULL)
    return reaches_in_sync (topology, node, config->protocol->list_proposed (state));
  if (elector_protocol_get_commit_rule (config->protocol) != ELECTOR_COMMIT_MAJORITY)
    return elector_need_can_commit (topology, node);

  /* A program that only looks at its writes, with neither a log nor a quorum, accepts them alone. */
  if ((config->protocol->fields >> ELECTOR_FIELD_LOG_LENGTH & 1) == 0
      && elector_config_get_need (config) != ELECTOR_NEED_MAJORITY)
    return TRUE;
  return has_majority (topology, node);
}
