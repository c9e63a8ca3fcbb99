/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Faults that name a role instead of a node, or that last for a time:
 *
 *   crash leader · isolate follower · cut leader-follower · pause leader for 4s · pause leader 4s
 *
 * A list, a site and the servers stand for a fault on each of their nodes: crash 1,2 · isolate East · cut leader-server
 * For loss, delay and duplication they stand for the links that lead out of them: delay East 80ms
 *
 * The words of a vocabulary, such as “primary”, name the same roles. A text that is valid without a role keeps its
 * meaning, because a timer or a message may have such a name. sim/world-agenda.c resolves the roles in a run. */

#pragma once

#include "core/fault.h"
#include "core/leadership.h"

/* Who holds the roles; 0 for nobody. */
typedef struct
{
  ElectorNodeId leader;
  ElectorNodeId follower;
} ElectorRoles;

ElectorRoles elector_topology_find_roles (const ElectorTopology *self);

gboolean elector_fault_parse_for_roles (ElectorFault *fault, const char *text, const ElectorConfig *config,
                                        ElectorRoles roles, GError **error);
gboolean elector_fault_parse_open (ElectorFault *fault, const char *text, const ElectorConfig *config, GError **error);
gboolean elector_fault_parse_planned (ElectorFault *fault, const char *text, const ElectorConfig *config,
                                      GError **error);
gboolean elector_faults_parse (GArray *faults, const char *text, gboolean is_timed, const ElectorConfig *config,
                               GError **error);
gboolean elector_fault_harms_leader (const ElectorFault *self);
gboolean elector_fault_has_holders (const ElectorFault *self, ElectorRoles roles);
gboolean elector_fault_bind (ElectorFault *self, const ElectorConfig *config, ElectorRoles roles);
gboolean elector_faults_are_plain (const ElectorFault *faults, guint n_faults);
