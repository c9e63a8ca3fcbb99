/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/topology.h"

static void
count_nodes (ElectorTopology *self)
{
  const guint16 *groups = self->network->groups;

  self->n_up = 0;
  for (guint i = 0; i < self->config->n_nodes; i++)
    self->n_up_in_group[groups[i]] = 0;
  for (guint i = 0; i < self->config->n_nodes; i++)
    if (elector_topology_is_up (self, i + 1))
      {
        self->n_up++;
        self->n_up_in_group[groups[i]]++;
      }
}

void
elector_topology_init (ElectorTopology *self, const ElectorConfig *config, const ElectorNetwork *network,
                       const ElectorStatus *first, const guint32 *values, gsize stride)
{
  self->config = config;
  self->network = network;
  self->first = first;
  self->values = values;
  self->stride = stride;
  self->ignores_stalls = self->ignores_brief_pauses = self->cuts_lossy_links = FALSE;
  count_nodes (self);
}

void
elector_topology_ignore_stalls (ElectorTopology *self)
{
  self->ignores_stalls = TRUE;
  count_nodes (self);
}

void
elector_topology_ignore_brief_pauses (ElectorTopology *self)
{
  self->ignores_brief_pauses = TRUE;
  if (self->n_up < self->config->n_nodes)
    count_nodes (self);
}

gboolean
elector_topology_is_open (const ElectorTopology *self, guint from, guint to)
{
  if (self->cuts_lossy_links && from != to)
    return elector_network_can_deliver (self->network, (ElectorNodeId) from, (ElectorNodeId) to);
  return elector_network_is_open (self->network, (ElectorNodeId) from, (ElectorNodeId) to);
}

gboolean
elector_topology_connects (const ElectorTopology *self, guint one, guint other)
{
  return elector_topology_is_up (self, one) && elector_topology_is_up (self, other)
         && elector_topology_is_open (self, one, other) && elector_topology_is_open (self, other, one);
}

static guint
count_connections (const ElectorTopology *self, guint node)
{
  guint n = 0;

  for (guint other = 1; other <= self->config->n_nodes; other++)
    n += elector_topology_connects (self, node, other);
  return n;
}

guint
elector_topology_count_reach (const ElectorTopology *self, guint node)
{
  const ElectorNetwork *network = self->network;
  guint reach = self->n_up_in_group[network->groups[node - 1]];

  if (!elector_topology_is_up (self, node))
    return 0;
  if (self->cuts_lossy_links)
    return count_connections (self, node);
  for (guint i = 0; i < network->n_cuts; i++)
    {
      ElectorLink link = network->cuts[i];
      ElectorNodeId other = link.from == node ? link.to : link.from;

      /* A link that is cut in both directions is listed twice. */
      if (link.from != node && (link.to != node || elector_network_is_cut (network, link.to, other)))
        continue;
      reach -= network->groups[other - 1] == network->groups[node - 1] && elector_topology_is_up (self, other);
    }
  return reach;
}

gboolean
elector_topology_delivers (const ElectorTopology *self, guint from, guint to)
{
  return elector_topology_is_up (self, to) && elector_topology_is_open (self, from, to)
         && (self->config->protocol->get_half_open_time == NULL || elector_topology_is_open (self, to, from));
}
