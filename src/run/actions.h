/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The user's actions in a run, copied so that any thread can repeat them with other settings.
 *
 * A repeated action has plain node ids, so saved runs need no roles. A remedy of the outlook does not follow the
 * leader, because it was tried with the actions on their original nodes. */

#pragma once

#include "run/elector-run.h"

/* A replay simulates at most so many events. */
#define ELECTOR_ACTIONS_EVENTS_MAX 3000000

typedef struct
{
  ElectorFault fault;
  ElectorNodeId leader;      /* see ElectorIntervention */
  ElectorIntervention *done; /* its repetition, borrowed from the new run; NULL if it does not fit that run */
} ElectorAction;

/* Returns a run that has been played up to the last action, and sets the field done of each action. before has the
 * nodes that the actions were made for. An action of the kind NONE is left out.
 * With follows_leader, an action on the leader strikes whoever leads then; otherwise all keep their nodes and times.
 * *notice is set to a translated sentence if that has failed, and is otherwise left alone. */
ElectorRun *elector_actions_repeat (GArray *actions, const ElectorConfig *before, ElectorScenario *scenario,
                                    gboolean follows_leader, const char **notice, GCancellable *cancellable);

/* Says how many of a run's actions and planned faults are skipped, and why. Returns NULL if none is. */
char *elector_actions_describe_skipped (ElectorRun *run);

/* Replaces each node i of a fault by map[i], in a cluster that goes from n_before to n_after nodes. Returns FALSE if
 * its node or peer maps to none. In a partition, added nodes join the largest group. groups has room for
 * ELECTOR_MAX_NODES, and becomes the fault's. */
gboolean elector_fault_map_nodes (ElectorFault *fault, const ElectorNodeId *map, guint n_before, guint n_after,
                                  guint16 *groups);

/* Whether a fault sets the delay, loss or duplication of messages, or stalls. */
gboolean elector_fault_sets_conditions (const ElectorFault *fault);

/* Initializes parts with the settings of scenario for n_nodes nodes, without its faults, but with the delay, loss and
 * stalls of state from the start. */
void elector_scenario_parts_init_conditions (ElectorScenarioParts *parts, ElectorScenario *scenario, guint n_nodes,
                                             const ElectorState *state);
