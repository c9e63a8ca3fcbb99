/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The stage: a simulation's nodes, what they send each other, and what they wait for, at the cursor.
 *
 * Every node is a child widget (ElectorNodeDisc), and so is the log grid; links, timers and messages are drawn. While
 * the simulation plays, the stage moves with the display's frames, and moves the simulation; while it does not, nothing
 * wakes up.
 *
 * The places of the nodes depend only on the stage's size, their number, the algorithm, the sides of a partition, and
 * whether the log grid was requested; they glide when one of these changes. Lessons and the Showdown add the grid where
 * the logs matter.
 *
 * Tab goes through the nodes in their order, the arrow keys go where they point to. Clicking a node, or pressing
 * Enter on it, lets it crash or recover; its menu has what else can be done to it. Clicking a link cuts or restores it,
 * and a line that is drawn through the stage divides the network. */

#pragma once

#include "scene/client-strip.h"
#include "scene/stage-scene.h"
#include "trace/focus.h"
#include "ui/widgets/elector-view.h"

#define ELECTOR_TYPE_STAGE (elector_stage_get_type ())
G_DECLARE_FINAL_TYPE (ElectorStage, elector_stage, ELECTOR, STAGE, ElectorView)

/* Property: "current" (uint, read-only: the node that has the focus, or last had it, or 0). In a node's menu and by a
 * key it offers the action simulate.inspect (uint), if there is one; when a node was clicked it calls
 * simulate.note-click. */
/* When key events are spoken. */
typedef enum
{
  ELECTOR_NARRATION_ALWAYS,
  ELECTOR_NARRATION_IF_FOCUSED,
  ELECTOR_NARRATION_NEVER,
} ElectorNarration;

void elector_stage_set_narration (ElectorStage *self, ElectorNarration narration);
char *elector_stage_describe (ElectorStage *self, gboolean in_full);
gboolean elector_stage_focus_node (ElectorStage *self, ElectorNodeId node);
void elector_stage_set_inviting (ElectorStage *self, gboolean inviting);
void elector_stage_set_task (ElectorStage *self, const char *task, ElectorNodeId node);
void elector_stage_set_focus (ElectorStage *self, const ElectorFocus *focus);
const ElectorFocus *elector_stage_get_focus (ElectorStage *self);
void elector_stage_set_first (ElectorStage *self, ElectorStage *first);
void elector_stage_set_needs_grid (ElectorStage *self, gboolean needs_grid);
guint elector_stage_get_current (ElectorStage *self);
const ElectorStageScene *elector_stage_get_scene (ElectorStage *self);
void elector_stage_extend_to (ElectorStage *self, GtkWidget *ancestor);
gboolean elector_stage_find_operation (ElectorStage *self, double x, double y, ElectorFateChange *operation);
const ElectorFocus *elector_stage_get_event_focus (ElectorStage *self);
