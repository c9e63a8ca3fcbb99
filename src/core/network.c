/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/network.h"

#include "base/units.h"

#include <stdlib.h>
#include <string.h>

/* Delay 40 .. 70 ms, nothing lost, nothing doubled. */
void
elector_network_config_init (ElectorNetworkConfig *self)
{
  *self = (ElectorNetworkConfig) { .delay = { 40 * ELECTOR_MSEC, 70 * ELECTOR_MSEC } };
}

gboolean
elector_network_config_loses_everything (const ElectorNetworkConfig *config)
{
  return elector_network_config_get_any_loss (config) >= ELECTOR_PER_MILLION;
}

void
elector_network_init (ElectorNetwork *self, const ElectorNetworkConfig *config, guint n_nodes)
{
  memset (self, 0, sizeof *self);
  self->config = *config;
  if (config->packet_loss > 0)
    self->config.order = ELECTOR_LINKS_ORDERED;
  self->n_nodes = n_nodes;
  self->has_total_loss = elector_network_config_loses_everything (config);
  self->groups = g_new0 (guint16, n_nodes);
}

/* Makes self, which is initialized or zero, equal to other. */
void
elector_network_copy (ElectorNetwork *self, const ElectorNetwork *other)
{
  elector_network_clear (self);
  *self = *other;
  self->groups = g_memdup2 (other->groups, other->n_nodes * sizeof *other->groups);
  self->cuts_capacity = other->n_cuts;
  self->cuts = other->n_cuts > 0 ? g_memdup2 (other->cuts, other->n_cuts * sizeof *other->cuts) : NULL;
  self->links = other->n_links > 0 ? g_memdup2 (other->links, other->n_links * sizeof *other->links) : NULL;
  self->sorted_links = g_memdup2 (other->sorted_links, other->n_links * sizeof *other->sorted_links);
}

void
elector_network_clear (ElectorNetwork *self)
{
  g_clear_pointer (&self->groups, g_free);
  g_clear_pointer (&self->cuts, g_free);
  g_clear_pointer (&self->links, g_free);
  g_clear_pointer (&self->sorted_links, g_free);
  self->n_cuts = self->cuts_capacity = self->n_links = 0;
}

static int
compare (const void *a, const void *b)
{
  const ElectorLink *one = a, *other = b;

  return one->from != other->from ? one->from - other->from : one->to - other->to;
}

static ElectorLink *
find_cut (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to)
{
  return self->n_cuts > 0 ? bsearch (&(ElectorLink) { from, to }, self->cuts, self->n_cuts, sizeof *self->cuts, compare)
                          : NULL;
}

gboolean
elector_network_is_cut (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to)
{
  return find_cut (self, from, to) != NULL;
}

gboolean
elector_network_is_whole (const ElectorNetwork *self)
{
  return !self->partitioned && self->n_cuts == 0;
}

/* Returns FALSE when it was cut already. */
static gboolean
cut (ElectorNetwork *self, ElectorLink link)
{
  guint place;

  if (elector_network_is_cut (self, link.from, link.to))
    return FALSE;
  if (self->n_cuts == self->cuts_capacity)
    {
      self->cuts_capacity = MAX (8, self->cuts_capacity * 2);
      self->cuts = g_renew (ElectorLink, self->cuts, self->cuts_capacity);
    }
  for (place = self->n_cuts++; place > 0 && compare (&link, &self->cuts[place - 1]) < 0; place--)
    self->cuts[place] = self->cuts[place - 1];
  self->cuts[place] = link;
  return TRUE;
}

/* Returns FALSE when it was not cut. */
static gboolean
restore (ElectorNetwork *self, ElectorLink link)
{
  ElectorLink *found = find_cut (self, link.from, link.to);

  if (found == NULL)
    return FALSE;
  memmove (found, found + 1, (gsize) (self->cuts + --self->n_cuts - found) * sizeof *found);
  return TRUE;
}

/* Returns where a link is in sorted_links, or where it belongs. */
static guint
find_place (const ElectorNetwork *self, ElectorLink link)
{
  return ELECTOR_BISECT (i, 0, self->n_links, compare (&self->links[self->sorted_links[i]].link, &link) < 0);
}

/* What is true of the link alone, one way, or NULL. Borrowed, until the network changes. */
ElectorLinkConfig *
elector_network_find_link (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to)
{
  ElectorLink link = { from, to };
  guint place = find_place (self, link);
  ElectorLinkConfig *own = place < self->n_links ? &self->links[self->sorted_links[place]] : NULL;

  return own != NULL && compare (&own->link, &link) == 0 ? own : NULL;
}

/* Returns the settings of one direction of a link, which it gets if it has none of its own. */
static ElectorNetworkConfig *
ensure_link (ElectorNetwork *self, ElectorLink link)
{
  ElectorLinkConfig *own = elector_network_find_link (self, link.from, link.to);
  guint place = find_place (self, link);

  if (own != NULL)
    return &own->config;
  self->links = g_renew (ElectorLinkConfig, self->links, self->n_links + 1);
  self->sorted_links = g_renew (guint32, self->sorted_links, self->n_links + 1);
  memmove (self->sorted_links + place + 1, self->sorted_links + place,
           (self->n_links - place) * sizeof *self->sorted_links);
  self->sorted_links[place] = self->n_links;
  self->links[self->n_links] = (ElectorLinkConfig) { link, self->config };
  return &self->links[self->n_links++].config;
}

static gboolean
set_config (ElectorNetworkConfig *config, const ElectorRecord *record)
{
  ElectorNetworkConfig before = *config;

  if (record->kind == ELECTOR_RECORD_DELAY)
    config->delay = (ElectorRange) { record->a, record->b };
  else if (record->kind == ELECTOR_RECORD_LOSS)
    config->loss = record->a;
  else if (record->kind == ELECTOR_RECORD_PACKET_LOSS)
    config->packet_loss = record->a;
  else
    config->duplicate = record->a;
  return memcmp (&before, config, sizeof before) != 0;
}

/* Delay, loss or duplication: of one link, of the links of a node, or of all, also of those that had their own. */
static gboolean
set_quality (ElectorNetwork *self, const ElectorRecord *record)
{
  gboolean changed = FALSE;

  if (record->node == ELECTOR_NO_NODE)
    {
      for (guint i = 0; i < self->n_links; i++)
        changed |= set_config (&self->links[i].config, record);
      return set_config (&self->config, record) || changed;
    }
  if (record->peer != ELECTOR_NO_NODE)
    return set_config (ensure_link (self, (ElectorLink) { record->node, record->peer }), record);
  for (ElectorNodeId peer = 1; peer <= self->n_nodes; peer++)
    if (peer != record->node)
      {
        changed |= set_config (ensure_link (self, (ElectorLink) { record->node, peer }), record);
        changed |= set_config (ensure_link (self, (ElectorLink) { peer, record->node }), record);
      }
  return changed;
}

static gboolean
set_loss (ElectorNetwork *self, const ElectorRecord *record)
{
  if (!set_quality (self, record))
    return FALSE;
  self->has_total_loss = self->n_links < self->n_nodes * (self->n_nodes - 1)
                         && elector_network_config_loses_everything (&self->config);
  for (guint i = 0; i < self->n_links && !self->has_total_loss; i++)
    self->has_total_loss = elector_network_config_loses_everything (&self->links[i].config);
  return TRUE;
}

/* Does what a record tells of the network. Returns FALSE when it changes nothing. */
gboolean
elector_network_fold (ElectorNetwork *self, const ElectorRecord *record)
{
  gboolean was_whole = elector_network_is_whole (self);

  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_CUT:
      return cut (self, (ElectorLink) { record->node, record->peer });
    case ELECTOR_RECORD_RESTORE:
      return restore (self, (ElectorLink) { record->node, record->peer });
    case ELECTOR_RECORD_GROUP:
      self->groups[record->node - 1] = (guint16) record->a;
      self->partitioned = FALSE;
      for (guint i = 1; i < self->n_nodes && !self->partitioned; i++)
        self->partitioned = self->groups[i] != self->groups[0];
      return TRUE;
    case ELECTOR_RECORD_HEAL:
      memset (self->groups, 0, self->n_nodes * sizeof *self->groups);
      self->partitioned = FALSE;
      self->n_cuts = 0;
      return !was_whole;
    case ELECTOR_RECORD_LOSS:
      return set_loss (self, record);
    case ELECTOR_RECORD_DELAY:
      return set_quality (self, record);
    case ELECTOR_RECORD_PACKET_LOSS:
      if (!set_loss (self, record))
        return FALSE;
      self->config.order = ELECTOR_LINKS_ORDERED;
      return TRUE;
    case ELECTOR_RECORD_DUPLICATION:
      return !elector_network_is_ordered (self) && set_quality (self, record);
    default: /* the groups follow */
      return TRUE;
    }
}

/* Renumbers the groups of nodes, groups[i - 1] for node i: 1, 2, 3 … in the order of their lowest nodes, so that the
 * same division has the same numbers. */
void
elector_groups_number (const guint16 *groups, guint n_nodes, guint16 *numbered)
{
  guint16 last = 0;

  for (guint i = 0; i < n_nodes; i++)
    {
      guint first = 0;

      while (groups[first] != groups[i])
        first++;
      numbered[i] = first < i ? numbered[first] : ++last;
    }
}

/* Whether a link is open, and does not lose everything. */
gboolean
elector_network_can_deliver (const ElectorNetwork *self, ElectorNodeId from, ElectorNodeId to)
{
  return elector_network_is_open (self, from, to)
         && !(self->has_total_loss && elector_network_config_loses_everything (elector_network_get_config (self, from, to)));
}
