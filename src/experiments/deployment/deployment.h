/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A deployment says how many members of each role a product has in each site. No protocol knows roles: real arbiters
 * veto, and secondaries copy from each other, so a Raft with flags would be wrong. Instead, this counts who is left.
 * All errors are ELECTOR_ERROR. */

#pragma once

#include "core/sites.h"
#include "run/elector-scenario.h"

/* Some members: their number for each role of the preset. */
typedef struct
{
  guint of[ELECTOR_PRESET_ROLES_MAX];
} ElectorRoleCounts;

typedef struct
{
  const ElectorSystemPreset *preset;
  ElectorSites sites;                               /* only their names and their number */
  ElectorRoleCounts members[ELECTOR_MAX_SITES + 1]; /* by site, from ELECTOR_NO_SITE on */
  gboolean is_stated;                               /* The user has named roles. */

  /* Set by elector_deployment_complete(). */
  ElectorRoleCounts all;
  guint n_demoted; /* members that have lost their vote to the product's limit */
} ElectorDeployment;

/* Applies the limit on voters, and refuses a deployment without a possible leader. */
gboolean elector_deployment_complete (ElectorDeployment *self, GError **error);

/* Counts the members that have all these ElectorRoleTraits. */
guint elector_deployment_count (const ElectorDeployment *self, ElectorRoleCounts members, guint traits);
guint elector_deployment_get_majority (const ElectorDeployment *self);
ElectorRoleCounts elector_deployment_subtract (const ElectorDeployment *self, ElectorRoleCounts lost);

/* Returns the role that all members have, or -1. */
int elector_deployment_find_only_role (const ElectorDeployment *self);

/* Whether it says where a preset's servers run. Otherwise they are in no site, and fail only together. */
gboolean elector_deployment_has_servers (const ElectorDeployment *self);

/* Whether some voters cannot lead, so that no simulation applies. */
gboolean elector_deployment_is_only_counted (const ElectorDeployment *self);

/* What some connected members of a preset without servers can do; from the best to the worst. */
typedef enum
{
  ELECTOR_SERVICE_FULL,
  ELECTOR_SERVICE_LOCAL_WRITES, /* There is a leader. Majority writes hang, but they are not the default. */
  ELECTOR_SERVICE_NO_WRITES,    /* Likewise, and they are. */
  ELECTOR_SERVICE_NO_CANDIDATE,
  ELECTOR_SERVICE_NO_MAJORITY,
} ElectorService;

ElectorService elector_deployment_get_service (const ElectorDeployment *self, ElectorRoleCounts left);

/* Returns the n members whose loss does most harm to the candidates for leadership; or with of_quorum, to the majority
 * of the voters first. */
ElectorRoleCounts elector_deployment_choose_worst (const ElectorDeployment *self, guint n, gboolean of_quorum);

/* --- Text (deployment-text.c) --- */

/* Reads "East: 2 data | Cloud: arbiter", "data 2, arbiter 1", "2+2+arbiter" or "PSA", and refuses a text that
 * could mean two clusters. The deployment remains to be completed. */
gboolean elector_deployment_parse (ElectorDeployment *self, const ElectorSystemPreset *preset, const char *text,
                                   GError **error);

/* Returns a text that can be read again; or with is_prose, a translated one. */
char *elector_deployment_format (const ElectorDeployment *self, gboolean is_prose);

/* Translated: "2 data members, 1 arbiter", and "1 arbiter". Without a role, they are "members". */
char *elector_deployment_format_members (const ElectorDeployment *self, ElectorRoleCounts members);
char *elector_role_format_count (const ElectorPresetRole *role, guint n);

/* --- In the simulation (deployment-model.c). Its nodes are one server, if the preset has any, and then the members
 * that can lead, by site and role. --- */

/* Gives each member of a preset's scenario the default role. It remains to be completed. */
void elector_deployment_init (ElectorDeployment *self, ElectorScenario *scenario);

/* Returns a scenario with these nodes, and the settings of another. */
ElectorScenario *elector_deployment_make_scenario (const ElectorDeployment *self, ElectorScenario *settings,
                                                   GError **error);

/* Returns the role of a node that is no server. site may be NULL. */
guint elector_deployment_locate (const ElectorDeployment *self, guint node, guint *site);

/* Extends faults that strike together to the server: it is on the side with a majority of the voters, and crashed while
 * there is none. Of the voters that are not simulated, n_lost are lost, and n_isolated are with the isolated nodes. */
void elector_deployment_place_server (const ElectorDeployment *self, GArray *faults, guint n_lost, guint n_isolated);
