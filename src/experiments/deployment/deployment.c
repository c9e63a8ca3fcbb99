/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "experiments/deployment/deployment.h"

#include "base/error.h"

#include <glib/gi18n-lib.h>

#define VOTES ELECTOR_TRAIT_VOTES
#define STORES ELECTOR_TRAIT_STORES
#define LEADS ELECTOR_TRAIT_LEADS

guint
elector_deployment_count (const ElectorDeployment *self, ElectorRoleCounts members, guint traits)
{
  guint n = 0;

  for (guint role = 0; role < self->preset->n_roles; role++)
    n += (self->preset->roles[role].traits & traits) == traits ? members.of[role] : 0;
  return n;
}

static guint
count_all (const ElectorDeployment *self, guint traits)
{
  return elector_deployment_count (self, self->all, traits);
}

guint
elector_deployment_get_majority (const ElectorDeployment *self)
{
  return elector_get_majority (count_all (self, VOTES));
}

ElectorRoleCounts
elector_deployment_subtract (const ElectorDeployment *self, ElectorRoleCounts lost)
{
  ElectorRoleCounts left = self->all;

  for (guint role = 0; role < self->preset->n_roles; role++)
    left.of[role] -= lost.of[role];
  return left;
}

int
elector_deployment_find_only_role (const ElectorDeployment *self)
{
  for (guint role = 0; role < self->preset->n_roles; role++)
    if (self->all.of[role] == count_all (self, 0))
      return (int) role;
  return -1;
}

gboolean
elector_deployment_has_servers (const ElectorDeployment *self)
{
  return self->preset->n_servers > 0 && count_all (self, VOTES) > 0;
}

gboolean
elector_deployment_is_only_counted (const ElectorDeployment *self)
{
  return self->preset->n_servers == 0 && count_all (self, VOTES) > count_all (self, LEADS);
}

gboolean
elector_deployment_has_brokers (const ElectorDeployment *self)
{
  return count_all (self, ELECTOR_TRAIT_BROKER) > 0;
}

gboolean
elector_deployment_has_spare_brokers (const ElectorDeployment *self)
{
  return elector_deployment_count_nodes (self) < count_all (self, LEADS);
}

/* A leader needs a majority of the voters, one of which may lead. A majority write needs as many voters with data as
 * that majority, or all of them if fewer are configured. A delayed voter raises that number, but does not help to reach
 * it. Majority writes are the default, unless there is an arbiter and no voter with data is spare. */
ElectorService
elector_deployment_get_service (const ElectorDeployment *self, ElectorRoleCounts left)
{
  guint majority = elector_deployment_get_majority (self);
  guint n_copies = count_all (self, VOTES | STORES) + count_all (self, VOTES | ELECTOR_TRAIT_DELAYED);
  gboolean has_arbiter = n_copies < count_all (self, VOTES);

  if (elector_deployment_count (self, left, VOTES) < majority)
    return ELECTOR_SERVICE_NO_MAJORITY;
  if (elector_deployment_count (self, left, LEADS) == 0)
    return ELECTOR_SERVICE_NO_CANDIDATE;
  if (elector_deployment_count (self, left, VOTES | STORES) >= MIN (majority, n_copies))
    return ELECTOR_SERVICE_FULL;
  return has_arbiter && n_copies <= majority ? ELECTOR_SERVICE_LOCAL_WRITES : ELECTOR_SERVICE_NO_WRITES;
}

/* Adds members with these traits until n are lost, but no more of a role than are among the given ones. */
static void
lose (const ElectorDeployment *self, ElectorRoleCounts *lost, ElectorRoleCounts among, guint traits, guint n)
{
  for (guint role = 0; role < self->preset->n_roles; role++)
    while ((self->preset->roles[role].traits & traits) == traits && lost->of[role] < among.of[role]
           && elector_deployment_count (self, *lost, 0) < n)
      lost->of[role]++;
}

/* A member is missed at least as much as one with only some of its traits, so no subsets need to be searched. A
 * broker is missed as a candidate only if it has a replica. */
ElectorRoleCounts
elector_deployment_choose_worst (const ElectorDeployment *self, guint n, gboolean of_quorum)
{
  ElectorRoleCounts lost = { 0 };

  lose (self, &lost, self->all_nodes, VOTES | LEADS, n);
  if (of_quorum)
    lose (self, &lost, self->all, VOTES, MIN (n, count_all (self, VOTES) + 1 - elector_deployment_get_majority (self)));
  lose (self, &lost, self->all_nodes, LEADS, n);
  lose (self, &lost, self->all, VOTES | STORES, n);
  lose (self, &lost, self->all, VOTES, n);
  lose (self, &lost, self->all, 0, n);
  return lost;
}

/* --- The limit on voters --- */

static int
compare_sites (const ElectorDeployment *self, guint one, guint other, guint traits)
{
  return (int) elector_deployment_count (self, self->members[one], traits)
         - (int) elector_deployment_count (self, self->members[other], traits);
}

/* The site with most votes gives one up; of equals, the smaller. The name decides last, so that their order does not.
 */
static guint
choose_demoted_site (const ElectorDeployment *self)
{
  guint chosen = ELECTOR_NO_SITE;

  for (guint site = 1; site <= self->sites.n_sites; site++)
    {
      int order = self->members[chosen].of[0] > 0 ? compare_sites (self, site, chosen, VOTES) : 1;

      if (order == 0)
        order = compare_sites (self, chosen, site, 0);
      if (order == 0 && chosen != ELECTOR_NO_SITE)
        order = strcmp (elector_sites_get_name (&self->sites, site), elector_sites_get_name (&self->sites, chosen));
      if (order > 0 && self->members[site].of[0] > 0)
        chosen = site;
    }
  return chosen;
}

/* --- Completing --- */

/* A member that can lead and is no broker holds a replica by definition, so beside it all must hold one. */
static gboolean
check_replication_factor (const ElectorDeployment *self, GError **error)
{
  guint n_candidates = count_all (self, LEADS);
  gboolean has_replicas = count_all (self, ELECTOR_TRAIT_BROKER) < n_candidates;

  for (guint role = 0; has_replicas && role < self->preset->n_roles; role++)
    if (self->all.of[role] > 0 && self->preset->roles[role].replication_factor > 0)
      return elector_refuse (error, ELECTOR_ERROR_RANGE,
                             _ ("give either the replicas of one partition or the brokers of the cluster, not both"));
  if (has_replicas && self->replication_factor > 0 && self->replication_factor != n_candidates)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("this contradicts replication factor %u, because the number of replicas is %u; if not "
                              "every member holds a replica, call them brokers"),
                           self->replication_factor, n_candidates);
  if (self->replication_factor > n_candidates)
    return elector_refuse (error, ELECTOR_ERROR_RANGE,
                           _ ("replication factor %u exceeds the number of brokers, which is %u"),
                           self->replication_factor, n_candidates);
  return TRUE;
}

/* The loss of a replica does most harm if its host also votes, so the simulated partition has such a replica if it can.
 */
static guint
find_voting_candidate (const ElectorDeployment *self)
{
  for (guint role = 0; role < self->preset->n_roles; role++)
    if ((self->preset->roles[role].traits & (VOTES | LEADS)) == (VOTES | LEADS) && self->all.of[role] > 0)
      return role;
  return 0;
}

gboolean
elector_deployment_complete (ElectorDeployment *self, GError **error)
{
  const ElectorSystemPreset *preset = self->preset;

  self->all = (ElectorRoleCounts) { 0 };
  for (guint site = 0; site <= self->sites.n_sites; site++)
    for (guint role = 0; role < preset->n_roles; role++)
      self->all.of[role] += self->members[site].of[role];
  if (count_all (self, 0) > ELECTOR_MAX_NODES)
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("this makes the number of members %u, but the limit is %u"),
                           count_all (self, 0), ELECTOR_MAX_NODES);
  if (count_all (self, LEADS) == 0) /* Translators: %s is a role, like "voters" */
    return elector_refuse (error, ELECTOR_ERROR_RANGE, _ ("none of these members can be the leader: add %s"),
                           _ (preset->roles[0].plural));
  for (; preset->max_voters > 0 && count_all (self, VOTES) > preset->max_voters; self->n_demoted++)
    {
      ElectorRoleCounts *members = &self->members[choose_demoted_site (self)];

      if (self->all.of[0]-- == 1)
        return elector_refuse (error, ELECTOR_ERROR_RANGE,
                               _ ("at most %u members can vote, and the leader must be one of them"),
                               preset->max_voters);
      self->all.of[preset->n_roles - 1]++;
      members->of[0]--;
      members->of[preset->n_roles - 1]++;
    }
  if (!check_replication_factor (self, error))
    return FALSE;
  elector_deployment_place_on_role (self, find_voting_candidate (self));
  return TRUE;
}
