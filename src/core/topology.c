/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/topology.h"

guint
elector_topology_count_up (const ElectorTopology *self, guint member)
{
  guint n = 0;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    n += elector_topology_is_up (self, node) && elector_topology_is_beside (self, node, member);
  return n;
}

/* --- Links --- */

static gboolean
has_total_loss (const ElectorTopology *self)
{
  return self->network->has_total_loss && !self->ignores_loss;
}

gboolean
elector_topology_is_open (const ElectorTopology *self, guint from, guint to)
{
  if (has_total_loss (self) && from != to)
    return elector_network_can_deliver (self->network, (ElectorNodeId) from, (ElectorNodeId) to);
  return elector_network_is_open (self->network, (ElectorNodeId) from, (ElectorNodeId) to);
}

gboolean
elector_topology_is_whole (const ElectorTopology *self)
{
  return elector_network_is_whole (self->network) && !has_total_loss (self);
}

/* The groups are clean if two nodes have an open link exactly when the lowest node that each reaches is the same. */
gboolean
elector_topology_is_partially_connected (const ElectorTopology *self)
{
  guint n = self->config->n_nodes;
  guint16 lowest[ELECTOR_MAX_NODES];

  if (self->network->n_cuts == 0 && !has_total_loss (self))
    return FALSE;
  for (guint node = 1; node <= n; node++)
    for (lowest[node - 1] = 1; !elector_topology_is_open (self, node, lowest[node - 1]);)
      lowest[node - 1]++;
  for (guint from = 1; from <= n; from++)
    for (guint to = 1; to <= n; to++)
      if (elector_topology_is_open (self, from, to) != (lowest[from - 1] == lowest[to - 1]))
        return TRUE;
  return FALSE;
}

gboolean
elector_topology_connects (const ElectorTopology *self, guint one, guint other)
{
  return elector_topology_is_up (self, one) && elector_topology_is_up (self, other)
         && elector_topology_is_open (self, one, other) && elector_topology_is_open (self, other, one);
}

gboolean
elector_topology_delivers (const ElectorTopology *self, guint from, guint to)
{
  return elector_topology_is_up (self, to) && elector_topology_is_open (self, from, to)
         && (self->config->protocol->get_half_open_time == NULL || elector_topology_is_open (self, to, from));
}

guint
elector_topology_count_reach (const ElectorTopology *self, guint node)
{
  guint n = 0;

  if (!elector_topology_is_up (self, node))
    return 0;
  if (self->network->n_cuts == 0 && !has_total_loss (self))
    return elector_topology_count_up (self, node);
  if (has_total_loss (self) && self->network->n_links == 0) /* All links are alike. */
    return 1;
  for (guint other = 1; other <= self->config->n_nodes; other++)
    n += elector_topology_connects (self, node, other);
  return n;
}

/* Counts each side once, and subtracts the cuts, because the monitor asks after every event of up to 1,000 nodes. */
static void
count_reaches_by_side (const ElectorTopology *self, guint16 *reaches)
{
  const ElectorNetwork *network = self->network;
  guint n = self->config->n_nodes;
  guint16 n_up[ELECTOR_MAX_NODES + 1];

  g_assert (n > 0 && n <= ELECTOR_MAX_NODES);
  for (guint i = 0; i < n; i++)
    n_up[network->groups[i]] = 0;
  for (guint i = 0; i < n; i++)
    n_up[network->groups[i]] += elector_topology_is_up (self, i + 1);
  for (guint i = 0; i < n; i++)
    reaches[i] = elector_topology_is_up (self, i + 1) ? n_up[network->groups[i]] : 0;
  for (guint i = 0; i < network->n_cuts; i++)
    {
      ElectorLink link = network->cuts[i];
      gboolean is_counted = link.from > link.to && elector_network_is_cut (network, link.to, link.from);
      gboolean separates = elector_topology_is_up (self, link.from) && elector_topology_is_up (self, link.to)
                           && elector_topology_is_beside (self, link.from, link.to);

      if (separates && !is_counted)
        {
          reaches[link.from - 1]--;
          reaches[link.to - 1]--;
        }
    }
}

/* Only the links with settings of their own can differ from what all others do. */
static void
correct_reaches_for_loss (const ElectorTopology *self, guint16 *reaches)
{
  const ElectorNetwork *network = self->network;
  gboolean others_deliver = !elector_network_config_loses_everything (&network->config);
  ElectorTopology lossless = *self;

  lossless.ignores_loss = TRUE;
  for (guint i = 0; i < self->config->n_nodes && !others_deliver; i++)
    reaches[i] = elector_topology_is_up (self, i + 1);
  for (guint i = 0; i < network->n_links; i++)
    {
      ElectorLink link = network->links[i].link;
      gboolean is_done = link.from > link.to && elector_network_find_link (network, link.to, link.from) != NULL;
      gboolean was_counted = others_deliver && elector_topology_connects (&lossless, link.from, link.to);
      int change = is_done ? 0 : elector_topology_connects (self, link.from, link.to) - was_counted;

      reaches[link.from - 1] += change;
      reaches[link.to - 1] += change;
    }
}

ElectorNodeId
elector_topology_count_reaches (const ElectorTopology *self, guint16 *reaches)
{
  guint best = 1;

  count_reaches_by_side (self, reaches);
  if (has_total_loss (self))
    correct_reaches_for_loss (self, reaches);
  for (guint node = 2; node <= self->config->n_nodes; node++)
    if (reaches[node - 1] > reaches[best - 1])
      best = node;
  return (ElectorNodeId) best;
}

/* --- Who has a majority --- */

gboolean
elector_topology_reaches_majority (const ElectorTopology *self, guint node)
{
  return elector_is_majority (elector_topology_count_reach (self, node), self->config->n_nodes);
}

ElectorNodeSet
elector_topology_list_majority (const ElectorTopology *self)
{
  ElectorNodeSet nodes = { 0 };
  guint16 reaches[ELECTOR_MAX_NODES];

  elector_topology_count_reaches (self, reaches);
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_is_majority (reaches[node - 1], self->config->n_nodes))
      elector_node_set_add (&nodes, node);
  return nodes;
}

ElectorNodeSet
elector_topology_list_majority_side (const ElectorTopology *self)
{
  gboolean overlooks_cuts = elector_topology_is_partially_connected (self);
  ElectorNodeSet nodes = { 0 };

  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      guint n = 1;

      for (guint other = 1; other <= self->config->n_nodes; other++)
        if (other != node && elector_topology_is_up (self, other))
          n += overlooks_cuts ? elector_topology_is_beside (self, other, node)
                              : elector_topology_is_open (self, node, other);
      if (elector_is_majority (n, self->config->n_nodes))
        elector_node_set_add (&nodes, node);
    }
  return nodes;
}
