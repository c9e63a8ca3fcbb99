/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/leadership.h"

#include "core/replicas.h"

static guint32
get_term (const ElectorTopology *self, guint node)
{
  return elector_topology_get_status (self, node)->term;
}

static guint
get_followed (const ElectorTopology *self, guint node)
{
  return elector_topology_get_status (self, node)->leader;
}

static gboolean
has_field (const ElectorConfig *config, ElectorField field)
{
  return (config->protocol->fields >> field & 1) != 0;
}

/* --- Who claims to lead --- */

ElectorNodeSet
elector_topology_list_leaders (const ElectorTopology *self)
{
  ElectorNodeSet leaders = { 0 };

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_leads (self, node))
      elector_node_set_add (&leaders, node);
  return leaders;
}

ElectorNodeId
elector_topology_find_first_leader (const ElectorTopology *self)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_leads (self, node))
      return (ElectorNodeId) node;
  return ELECTOR_NO_NODE;
}

static ElectorNodeId
find_newest (const ElectorTopology *self, guint member, gboolean prefers_highest)
{
  ElectorNodeId found = ELECTOR_NO_NODE;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_leads (self, node) && elector_topology_is_beside (self, node, member)
        && (found == ELECTOR_NO_NODE || get_term (self, node) > get_term (self, found)
            || (prefers_highest && get_term (self, node) == get_term (self, found))))
      found = (ElectorNodeId) node;
  return found;
}

ElectorNodeId
elector_topology_find_newest_leader (const ElectorTopology *self)
{
  return find_newest (self, ELECTOR_NO_NODE, FALSE);
}

ElectorNodeId
elector_topology_find_fault_leader (const ElectorTopology *self, guint member)
{
  return find_newest (self, member, TRUE);
}

guint32
elector_topology_get_newest_term (const ElectorTopology *self)
{
  ElectorNodeId newest = elector_topology_find_newest_leader (self);

  return newest != ELECTOR_NO_NODE ? get_term (self, newest) : 0;
}

/* --- Who has been superseded --- */

/* An old leader with a log does no harm, because a write needs a majority in the leader's own term. A bug may commit
 * without one. Of a real cluster, the same is known only if it elects by votes, and the logs give the term. */
gboolean
elector_status_is_superseded (const ElectorStatus *self, const ElectorConfig *config, guint32 other_term)
{
  gboolean is_real = config->start != 0;

  if (!elector_status_is_old_leader (self, other_term))
    return FALSE;
  if (is_real)
    return self->term != 0 && has_field (config, ELECTOR_FIELD_TERM);
  return config->protocol->has_log && elector_config_find_sacrifice (config, ELECTOR_PROPERTY_WRITES) == NULL;
}

/* An old leader can commit nothing if it would need the leader of a later term as an in-sync replica. That holds after
 * any clean election, even if an option allows unclean ones. */
static gboolean
depends_on_successor (const ElectorTopology *self, guint leader)
{
  ElectorReplicas replicas = elector_topology_read_replicas (self, leader);

  for (guint node = 1; node <= MIN (self->config->n_nodes, ELECTOR_MAX_REPLICA_NODES); node++)
    if (elector_node_mask_has (replicas.in_sync, node) && elector_topology_leads (self, node)
        && get_term (self, node) > get_term (self, leader))
      return !replicas.accepts_alone;
  return FALSE;
}

ElectorNodeSet
elector_topology_list_current_leaders (const ElectorTopology *self)
{
  guint32 newest_term = elector_topology_get_newest_term (self);
  ElectorNodeSet leaders = { 0 };

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_leads (self, node)
        && !elector_status_is_superseded (elector_topology_get_status (self, node), self->config, newest_term)
        && (get_term (self, node) == newest_term || !depends_on_successor (self, node)))
      elector_node_set_add (&leaders, node);
  return leaders;
}

/* --- Who can commit --- */

gboolean
elector_topology_reaches_write_quorum (const ElectorTopology *self, guint node)
{
  switch (elector_protocol_get_commit_rule (self->config->protocol))
    {
    case ELECTOR_COMMIT_MAJORITY:
      return elector_topology_reaches_majority (self, node);
    case ELECTOR_COMMIT_IN_SYNC:
      return elector_topology_is_up (self, node) && elector_replicas_acknowledge (self, node, 0);
    default:
      return elector_topology_is_up (self, node);
    }
}

/* Whether a leader reaches a majority that has not left it behind. A node has done so once it is in a later term, or,
 * without terms, once it no longer follows. */
static gboolean
keeps_majority (const ElectorTopology *self, guint leader)
{
  gboolean has_terms = has_field (self->config, ELECTOR_FIELD_TERM);
  guint n = 0;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    n += (has_terms ? get_term (self, node) <= get_term (self, leader) : get_followed (self, node) == leader)
         && elector_topology_connects (self, leader, node);
  return elector_is_majority (n, self->config->n_nodes);
}

gboolean
elector_topology_can_commit (const ElectorTopology *self, guint node)
{
  const ElectorProtocol *protocol = self->config->protocol;

  if (!elector_topology_leads (self, node))
    return FALSE;

  /* A leader already waits for a replica that it has proposed as in sync. No record reports that proposal. */
  if (protocol->list_proposed != NULL && self->states != NULL)
    return elector_replicas_acknowledge (self, node,
                                         protocol->list_proposed (self->states + (node - 1) * self->state_size));
  if (elector_protocol_get_commit_rule (protocol) != ELECTOR_COMMIT_MAJORITY)
    return elector_topology_reaches_write_quorum (self, node);

  /* A program that only looks at its writes, with neither a log nor a quorum, accepts them alone. */
  if (!has_field (self->config, ELECTOR_FIELD_LOG_LENGTH)
      && elector_config_get_need (self->config) != ELECTOR_NEED_MAJORITY)
    return TRUE;
  return keeps_majority (self, node);
}

/* If a majority supports another leader of the same term or an earlier one, this one cannot have won a majority. It
 * has then shown that it acts without one, and counts too. */
gboolean
elector_topology_could_commit_by_majority (const ElectorTopology *self, guint leader)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_leads (self, node) && get_term (self, node) <= get_term (self, leader)
        && keeps_majority (self, node))
      return TRUE;
  return FALSE;
}

/* Several leaders are current only if they need no quorum, or if a bug lets them do without it. The logs of a real
 * cluster do not show who reaches whom. */
ElectorNodeSet
elector_topology_list_in_charge (const ElectorTopology *self)
{
  ElectorNodeSet leaders = elector_topology_list_current_leaders (self);
  gboolean is_real = self->config->start != 0;

  if (leaders.n == 1 && !is_real && !elector_topology_can_commit (self, elector_node_set_get_first (&leaders)))
    return (ElectorNodeSet) { 0 };
  return leaders;
}

/* --- Who keeps the lead --- */

/* Whether an election needs a majority or servers. Otherwise each side of a partition can have a leader. */
static gboolean
needs_others (const ElectorConfig *config)
{
  ElectorNeed need = elector_config_get_need (config);

  return need == ELECTOR_NEED_MAJORITY || need == ELECTOR_NEED_SERVER || need == ELECTOR_NEED_CONTROLLER;
}

gboolean
elector_topology_supports (const ElectorTopology *self, guint leader)
{
  guint n_up = 0;
  guint n_kept = 0;

  if (needs_others (self->config))
    return elector_need_is_met_for (self, leader);
  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_is_up (self, node))
      {
        gboolean follows_other = get_followed (self, node) != leader && get_followed (self, node) != ELECTOR_NO_NODE;

        n_up++;
        n_kept += follows_other || elector_topology_delivers (self, leader, node);
      }
  return elector_topology_is_up (self, leader) && elector_is_majority (n_kept, n_up);
}

gboolean
elector_topology_leads_primary_partition (const ElectorTopology *self, guint node)
{
  if (!elector_topology_can_commit (self, node))
    return FALSE;
  if (needs_others (self->config))
    return elector_need_is_met_for (self, node);
  return elector_is_majority (elector_topology_count_reach (self, node),
                              elector_topology_count_up (self, ELECTOR_NO_NODE));
}

gboolean
elector_topology_is_contested (const ElectorTopology *self, guint leader)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      guint role = elector_topology_get_status (self, node)->role;
      gboolean campaigns = role == ELECTOR_ROLE_CANDIDATE || role == ELECTOR_ROLE_PRE_CANDIDATE;

      if ((campaigns || get_term (self, node) > get_term (self, leader))
          && elector_topology_connects (self, leader, node))
        return TRUE;
    }
  return FALSE;
}

/* --- On whom the nodes agree --- */

/* Returns the leader that all running nodes of a set follow, if it belongs to the set; or 0. NULL is the set of all. */
static ElectorNodeId
find_agreed_among (const ElectorTopology *self, const ElectorNodeSet *nodes)
{
  guint leader = ELECTOR_NO_NODE;

  for (guint node = 1; node <= self->config->n_nodes; node++)
    if (elector_topology_is_up (self, node) && (nodes == NULL || elector_node_set_has (nodes, node)))
      {
        if (get_followed (self, node) == ELECTOR_NO_NODE
            || (leader != ELECTOR_NO_NODE && get_followed (self, node) != leader))
          return ELECTOR_NO_NODE;
        leader = get_followed (self, node);
      }
  if (!elector_topology_leads (self, leader) || (nodes != NULL && !elector_node_set_has (nodes, leader)))
    return ELECTOR_NO_NODE;
  return (ElectorNodeId) leader;
}

ElectorNodeId
elector_topology_find_agreed (const ElectorTopology *self)
{
  return find_agreed_among (self, NULL);
}

ElectorNodeId
elector_topology_find_agreed_by_majority (const ElectorTopology *self)
{
  ElectorNodeSet majority = elector_topology_list_majority (self);

  return find_agreed_among (self, &majority);
}

gboolean
elector_topology_sides_agree (const ElectorTopology *self)
{
  for (guint node = 1; node <= self->config->n_nodes; node++)
    {
      guint leader = get_followed (self, node);

      if (!elector_topology_is_up (self, node))
        continue;
      if (!elector_topology_leads (self, leader) || !elector_topology_is_beside (self, leader, node))
        return FALSE;
      for (guint other = 1; other < node; other++)
        if (elector_topology_is_up (self, other) && elector_topology_is_beside (self, other, node)
            && get_followed (self, other) != leader)
          return FALSE;
    }
  return TRUE;
}
