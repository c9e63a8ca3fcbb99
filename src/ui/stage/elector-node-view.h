/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A node on the stage: a round button that says who it is, what it is, and whom it believes to lead.
 *
 * Its allocation is its circle; caption, crown and badges reach beyond it. CSS (electornode) only draws what shows the
 * pointer, the focus and a lesson's spotlight. */

#pragma once

#include "scene/stage-paint.h"
#include "session/elector-node.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_NODE_VIEW (elector_node_view_get_type ())
G_DECLARE_FINAL_TYPE (ElectorNodeView, elector_node_view, ELECTOR, NODE_VIEW, GtkWidget)

/* What one does with it, by a click or a key, is up to the action "stage.tool" (string, uint) of its stage. */
GtkWidget *elector_node_view_new (ElectorNode *node);
ElectorNode *elector_node_view_get_node (ElectorNodeView *self);
void elector_node_view_set_picture (ElectorNodeView *self, const ElectorStageNode *picture,
                                    const ElectorStageLabel *label, double radius);
gboolean elector_node_view_get_selected (ElectorNodeView *self);
void elector_node_view_set_selected (ElectorNodeView *self, gboolean selected);
void elector_node_view_set_group (ElectorNodeView *self, guint group);
