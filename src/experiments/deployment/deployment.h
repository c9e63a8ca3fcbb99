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
  guint replication_factor;                         /* as the user has set it, or 0 */

  /* Set by elector_deployment_complete(). */
  ElectorRoleCounts all;
  guint n_demoted; /* members that have lost their vote to the product's limit */

  /* The members that are simulated: all that can lead, or of Kafka's brokers those with a replica of one partition. */
  ElectorRoleCounts nodes[ELECTOR_MAX_SITES + 1]; /* by site */
  ElectorRoleCounts all_nodes;
} ElectorDeployment;

/* Applies the limit on voters and the replication factor. Refuses a deployment without a possible leader, and a factor
 * that does not fit its members. */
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

/* Whether it is a whole Kafka cluster, whose replication factor may differ from the number of its members. */
gboolean elector_deployment_has_brokers (const ElectorDeployment *self);

/* Whether some brokers have no replica of the simulated partition. */
gboolean elector_deployment_has_spare_brokers (const ElectorDeployment *self);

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

/* Refuses a site like "arbiter East", whose name may be meant as a member. */
gboolean elector_deployment_check_site_names (const ElectorDeployment *self, GError **error);

/* Returns a text that can be read again; or with is_prose, a translated one. */
char *elector_deployment_format (const ElectorDeployment *self, gboolean is_prose);

/* Translated: "2 data members, 1 arbiter", and "1 arbiter". Without a role, they are "members". */
char *elector_deployment_format_members (const ElectorDeployment *self, ElectorRoleCounts members);
char *elector_role_format_count (const ElectorPresetRole *role, guint n);

/* Returns translated warnings about members that the product refuses; or NULL. */
char *elector_deployment_format_warning (const ElectorDeployment *self);

/* --- In the simulation (deployment-model.c). Its nodes are one server, if the preset has any, and then the simulated
 * members, by site and role. --- */

/* Both choose the simulated members. The first gives a replica to a member of a role, if there is one. The second
 * chooses the partition that suffers most if a site is lost or cut off. */
void elector_deployment_place_on_role (ElectorDeployment *self, guint role);
void elector_deployment_place_against_site (ElectorDeployment *self, guint site, gboolean is_cut_off);

/* Returns the number of simulated members, which for Kafka is the replication factor. */
guint elector_deployment_count_nodes (const ElectorDeployment *self);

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
