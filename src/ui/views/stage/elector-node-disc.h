/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A node on the stage: a round button that says who it is, what it is, and whom it believes to lead.
 *
 * Its allocation is its circle; caption, crown and badges reach beyond it. CSS (electornode) only draws what shows the
 * pointer and the keyboard focus. */

#pragma once

#include "scene/stage-paint.h"
#include "session/elector-node.h"

#include <gtk/gtk.h>

#define ELECTOR_TYPE_NODE_DISC (elector_node_disc_get_type ())
G_DECLARE_FINAL_TYPE (ElectorNodeDisc, elector_node_disc, ELECTOR, NODE_DISC, GtkWidget)

/* What one does with it, by a click or a key, is up to the action "stage.tool" (string, uint) of its stage. */
GtkWidget *elector_node_disc_new (ElectorNode *node);
ElectorNode *elector_node_disc_get_node (ElectorNodeDisc *self);
void elector_node_disc_set_picture (ElectorNodeDisc *self, const ElectorStageNode *picture,
                                    const ElectorStageLabel *label, double radius);
gboolean elector_node_disc_get_selected (ElectorNodeDisc *self);
void elector_node_disc_set_selected (ElectorNodeDisc *self, gboolean selected);
void elector_node_disc_set_group (ElectorNodeDisc *self, guint group);
