/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/replicas.h"

#include "core/leadership.h"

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
elector_replica_is_heard (const ElectorTopology *topology, guint node)
{
  return elector_topology_is_up (topology, ELECTOR_CONTROLLER) && elector_need_is_met_for (topology, node);
}

gboolean
elector_replica_is_outdated (const ElectorTopology *topology, guint leader)
{
  if (!topology->config->protocol->client_finds_leader)
    return FALSE;
  for (guint node = ELECTOR_CONTROLLER + 1; node <= topology->config->n_nodes; node++)
    if (elector_topology_is_up (topology, node)
        && elector_topology_get_status (topology, node)->term > elector_topology_get_status (topology, leader)->term)
      return TRUE;
  return FALSE;
}

gboolean
elector_replica_refuses (const ElectorTopology *topology, guint leader)
{
  ElectorReplicas replicas = elector_topology_read_replicas (topology, leader);

  return !replicas.accepts_alone && elector_node_set_from_mask (replicas.in_sync).n < replicas.minimum;
}

static gboolean
reaches_controller (const ElectorTopology *topology, guint node)
{
  return node != ELECTOR_CONTROLLER && elector_topology_connects (topology, ELECTOR_CONTROLLER, node);
}

static gboolean
fetches (const ElectorTopology *topology, guint node, guint leader)
{
  const ElectorStatus *status = elector_topology_get_status (topology, node);

  return elector_topology_connects (topology, leader, node) && status->leader == leader
         && status->term == elector_topology_get_status (topology, leader)->term;
}

/* A follower that is about to learn of a new term from the controller is not missing. One that has restarted is. */
static ElectorNodeSet
list_missing_among (const ElectorTopology *topology, guint leader, guint32 replicas)
{
  ElectorNodeSet missing = elector_node_set_from_mask (replicas);
  guint32 term = elector_topology_get_status (topology, leader)->term;

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (node == leader || fetches (topology, node, leader)
        || (reaches_controller (topology, node) && elector_topology_connects (topology, leader, node)
            && elector_topology_get_status (topology, node)->term < term))
      elector_node_set_remove (&missing, node);
  return missing;
}

ElectorNodeSet
elector_replicas_list_missing (const ElectorTopology *topology, guint leader)
{
  return list_missing_among (topology, leader, elector_topology_read_replicas (topology, leader).in_sync);
}

/* A leader goes by its own view of the in-sync replicas. */
gboolean
elector_replicas_acknowledge (const ElectorTopology *topology, guint leader, guint32 proposed)
{
  ElectorReplicas replicas = elector_topology_read_replicas (topology, leader);

  return replicas.accepts_alone
         || (!elector_replica_refuses (topology, leader)
             && list_missing_among (topology, leader, replicas.in_sync | proposed).n == 0);
}

/* Without the controller, a leader's ISR is frozen. With it, a follower needs a session and a connection with the
 * leader, and must know the leader or be able to learn of it. */
guint
elector_replicas_count_available (const ElectorTopology *topology, guint leader)
{
  guint32 in_sync = elector_topology_read_replicas (topology, leader).in_sync;
  gboolean is_frozen = !reaches_controller (topology, leader);
  guint n = 1;

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (node != leader && is_frozen)
      n += elector_node_mask_has (in_sync, node) && fetches (topology, node, leader);
    else if (node != leader)
      n += elector_replica_is_heard (topology, node) && elector_topology_connects (topology, leader, node)
           && (reaches_controller (topology, node) || fetches (topology, node, leader));
  return n;
}

static gboolean
has_enough (const ElectorTopology *topology, guint leader)
{
  ElectorReplicas replicas = elector_topology_read_replicas (topology, leader);

  return replicas.accepts_alone || elector_replicas_count_available (topology, leader) >= replicas.minimum;
}

gboolean
elector_replicas_suffice_beside (const ElectorTopology *topology, guint member)
{
  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (elector_topology_is_beside (topology, node, member) && reaches_controller (topology, node)
        && has_enough (topology, node))
      return TRUE;
  return FALSE;
}

/* Only the controller can relieve a leader of a follower that is missing. */
gboolean
elector_replicas_leader_may_accept (const ElectorTopology *settled)
{
  for (guint node = 1; node <= settled->config->n_nodes; node++)
    if (elector_topology_leads (settled, node) && !elector_replica_is_outdated (settled, node)
        && (reaches_controller (settled, node) ? has_enough (settled, node)
                                               : elector_topology_reaches_write_quorum (settled, node)))
      return TRUE;
  return FALSE;
}

/* The eligible replicas stay the same until the controller hears from one of them. */
gboolean
elector_replicas_successor_may_accept (const ElectorTopology *settled)
{
  guint32 eligible = elector_topology_read_replicas (settled, ELECTOR_CONTROLLER).eligible;

  for (guint node = 1; node <= settled->config->n_nodes; node++)
    if (elector_node_mask_has (eligible, node) && elector_replica_is_heard (settled, node))
      return elector_replicas_suffice_beside (settled, ELECTOR_NO_NODE);
  return FALSE;
}
