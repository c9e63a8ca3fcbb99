/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A node as the window binds to it: what is known of it at the cursor. */

#pragma once

#include "core/state.h"

#include <glib-object.h>

#define ELECTOR_TYPE_NODE (elector_node_get_type ())
G_DECLARE_FINAL_TYPE (ElectorNode, elector_node, ELECTOR, NODE, GObject)

ElectorNode *elector_node_new (ElectorNodeId id, const ElectorState *state);
void elector_node_update (ElectorNode *self, const ElectorState *state);

/* Read-only properties, each notified when it changes:
 *   "role" (guint, an ElectorRole), "condition" (guint, an ElectorCondition), "term" (guint),
 *   "leader" (guint, the ElectorNodeId that it believes to lead, or ELECTOR_NO_NODE), and
 *   "description" (string, translated), for screen readers and tooltips, which is notified with any change. */
ElectorNodeId elector_node_get_id (ElectorNode *self);
const char *elector_node_get_label (ElectorNode *self);
ElectorCondition elector_node_get_condition (ElectorNode *self);
const char *elector_node_get_description (ElectorNode *self);
