/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the views say of a node: its role, which fields it has, and the values that decide whether it leads.
 *
 * Where a controller appoints the leader, those values are the controller's view of the replicas. A node's own view may
 * be out of date, and decides nothing. */

#pragma once

#include "core/deciding-values.h"

/* Returns a translated, interned word that can stand alone, like "Follower", "Looking" or "Controller". leader is the
 * node that this node believes to lead, or ELECTOR_NO_NODE. */
const char *elector_node_label_get_role (const ElectorConfig *config, guint node, ElectorRole role, guint leader);

/* Returns the translated, interned text that covers every label of a role, like "Follower or Looking". Use it where
 * the node's leader is not known, as in a legend. node may be ELECTOR_NO_NODE. */
const char *elector_node_label_get_legend (const ElectorConfig *config, guint node, ElectorRole role);

/* Whom a follower follows. A node's belief may be out of date, and the last three values say why. */
typedef enum
{
  ELECTOR_BELIEF_NONE, /* The node is no running follower, or its belief is unknown. */
  ELECTOR_BELIEF_NO_LEADER,
  ELECTOR_BELIEF_LEADER,
  ELECTOR_BELIEF_LEADER_DOWN,
  ELECTOR_BELIEF_LEADER_PAUSED,
  ELECTOR_BELIEF_LEADER_CUT_OFF, /* The leader's messages cannot reach the node. */
} ElectorBelief;

ElectorBelief elector_node_read_belief (const ElectorState *state, ElectorNodeId node);

gboolean elector_node_has_field (const ElectorConfig *config, guint node, ElectorField field);

/* Returns the lines that a label needs room for, besides the role and the term. */
ElectorLabelValues elector_node_label_sample (const ElectorConfig *config);
ElectorLabelValues elector_node_label_read (const ElectorState *state, ElectorNodeId node);

/* Returns the node that has this name, in any case, or ELECTOR_NO_NODE. */
ElectorNodeId elector_config_find_name (const ElectorConfig *self, const char *name);

/* Whether the nodes are those of an exercise whose ids are letters. A reader does not know their numbers. */
gboolean elector_config_has_letters (const ElectorConfig *self);
