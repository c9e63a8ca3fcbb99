/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/stores.h"

#include "base/error.h"
#include "core/given.h"
#include "core/lease.h"

#include <glib/gi18n-lib.h>

/* Returns n for the n lowest ids, and -n for the highest. */
static int
count_stores (const ElectorConfig *config)
{
  if (config->protocol->n_servers > 0)
    return (int) config->protocol->n_servers;
  return config->protocol->server != NULL ? elector_config_get_lease (config).stores : 0;
}

ElectorNodeSet
elector_config_list_servers (const ElectorConfig *self)
{
  int stores = count_stores (self);
  ElectorNodeSet set = { 0 };

  for (guint i = 0; i < MIN ((guint) ABS (stores), self->n_nodes); i++)
    elector_node_set_add (&set, stores > 0 ? 1 + i : self->n_nodes - i);
  return set;
}

gboolean
elector_config_is_server (const ElectorConfig *self, guint node)
{
  int stores = count_stores (self);

  return node >= 1 && node <= self->n_nodes && ((int) node <= stores || (int) node > (int) self->n_nodes + stores);
}

gboolean
elector_config_check_lock (const ElectorConfig *self, GError **error)
{
  ElectorLease lease;
  guint n_stores = 0;

  if (elector_protocol_get_selection (self->protocol) != ELECTOR_SELECTION_LOCK)
    return TRUE;
  lease = elector_config_get_lease (self);
  n_stores = (guint) MAX (ABS (lease.stores), 1);
  if (lease.declares_stores && lease.stores == 0)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("a lock needs at least one store"));
  if (self->n_nodes <= n_stores)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("no node is a candidate for this lock; use at least %u nodes, for two candidates"),
                           n_stores + 2);
  for (guint node = 1; node <= self->n_nodes; node++)
    if (!elector_config_is_server (self, node) && (self->given == NULL || !self->given->nodes[node - 1].is_down))
      return TRUE;
  return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("every candidate for this lock begins crashed"));
}

typedef struct
{
  guint n_reached;   /* The node's messages arrive there. */
  guint n_connected; /* The answers arrive too. */
} Contacts;

/* Counts the other members of a set that are up, and that a node has contact with. */
static Contacts
count_contacts (const ElectorNodeSet *set, const ElectorTopology *topology, guint node)
{
  Contacts found = { 0 };

  for (guint other = 1, n_seen = 0; n_seen < set->n && elector_topology_is_up (topology, node); other++)
    {
      if (!elector_node_set_has (set, other))
        continue;
      n_seen++;
      if (other != node && elector_topology_delivers (topology, node, other))
        {
          found.n_reached++;
          found.n_connected += elector_topology_connects (topology, node, other);
        }
    }
  return found;
}

gboolean
elector_stores_serve (const ElectorNodeSet *stores, const ElectorTopology *topology, guint node)
{
  return !elector_node_set_has (stores, node)
         && elector_is_majority (count_contacts (stores, topology, node).n_connected, stores->n);
}

/* Whether each node outside a set is connected with all its members, or reaches none. A candidate that gets no answers
 * may take the lock again and again without ever leading, and one that reaches only some stores may block the rest. */
static gboolean
is_all_or_nothing (const ElectorNodeSet *set, const ElectorTopology *topology)
{
  for (guint node = 1; node <= topology->config->n_nodes; node++)
    {
      Contacts contacts = elector_node_set_has (set, node) ? (Contacts) { 0 } : count_contacts (set, topology, node);

      if (contacts.n_reached > 0 && contacts.n_connected < set->n)
        return FALSE;
    }
  return TRUE;
}

/* Returns the stores that are up, and that a candidate reaches. */
static ElectorNodeSet
find_stores_in_use (const ElectorNodeSet *stores, const ElectorTopology *topology)
{
  guint n = topology->config->n_nodes;
  ElectorNodeSet used = { 0 };

  for (guint store = 1; store <= n; store++)
    for (guint node = 1; node <= n && elector_node_set_has (stores, store); node++)
      if (!elector_node_set_has (stores, node) && elector_topology_is_up (topology, node)
          && elector_topology_delivers (topology, node, store))
        elector_node_set_add (&used, store);
  return used;
}

/* Any node may be a store, unless it has held the lock and was not seen to be one. So all those must be up and
 * connected with each other. */
static gboolean
works_wherever_stored (const ElectorNodeSet *stores, const ElectorNodeSet *candidates, const ElectorTopology *topology)
{
  ElectorNodeSet possible = { 0 };

  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (stores->n == 0 || elector_node_set_has (stores, node) || !elector_node_set_has (candidates, node))
      elector_node_set_add (&possible, node);
  for (guint node = 1; node <= topology->config->n_nodes; node++)
    if (elector_node_set_has (&possible, node)
        && count_contacts (&possible, topology, node).n_connected + 1 < possible.n)
      return FALSE;
  return elector_topology_count_up (topology, ELECTOR_NO_NODE) > 1 && is_all_or_nothing (&possible, topology);
}

gboolean
elector_stores_owe_holder (const ElectorNodeSet *stores, gboolean are_declared, const ElectorNodeSet *candidates,
                           const ElectorTopology *topology)
{
  ElectorNodeSet used = find_stores_in_use (stores, topology);

  if (stores->n > 0 && (!elector_is_majority (used.n, stores->n) || !is_all_or_nothing (&used, topology)))
    return FALSE;
  return are_declared || works_wherever_stored (stores, candidates, topology);
}
