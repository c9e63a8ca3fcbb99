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
  return count_all (self, VOTES) / 2 + 1;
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

/* A leader needs a majority of the voters, one of which may lead. A majority write needs as many voters with data as
 * that majority, or all of them if fewer are configured. It is the default, unless there is an arbiter and no voter
 * with data is spare. */
ElectorService
elector_deployment_get_service (const ElectorDeployment *self, ElectorRoleCounts left)
{
  guint majority = elector_deployment_get_majority (self);
  guint n_copies = count_all (self, VOTES | STORES);

  if (elector_deployment_count (self, left, VOTES) < majority)
    return ELECTOR_SERVICE_NO_MAJORITY;
  if (elector_deployment_count (self, left, LEADS) == 0)
    return ELECTOR_SERVICE_NO_CANDIDATE;
  if (elector_deployment_count (self, left, VOTES | STORES) >= MIN (majority, n_copies))
    return ELECTOR_SERVICE_FULL;
  return n_copies <= majority ? ELECTOR_SERVICE_LOCAL_WRITES : ELECTOR_SERVICE_NO_WRITES;
}

/* Adds members with these traits until n are lost. */
static void
lose (const ElectorDeployment *self, ElectorRoleCounts *lost, guint traits, guint n)
{
  for (guint role = 0; role < self->preset->n_roles; role++)
    while ((self->preset->roles[role].traits & traits) == traits && lost->of[role] < self->all.of[role]
           && elector_deployment_count (self, *lost, 0) < n)
      lost->of[role]++;
}

/* A member is missed at least as much as one with only some of its traits, so no subsets need to be searched. */
ElectorRoleCounts
elector_deployment_choose_worst (const ElectorDeployment *self, guint n, gboolean of_quorum)
{
  ElectorRoleCounts lost = { 0 };

  lose (self, &lost, VOTES | LEADS, n);
  if (of_quorum)
    lose (self, &lost, VOTES, MIN (n, count_all (self, VOTES) + 1 - elector_deployment_get_majority (self)));
  lose (self, &lost, LEADS, n);
  lose (self, &lost, VOTES | STORES, n);
  lose (self, &lost, VOTES, n);
  lose (self, &lost, 0, n);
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
  return TRUE;
}
