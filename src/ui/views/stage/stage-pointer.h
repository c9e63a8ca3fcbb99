/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a pointer does on the stage beside the nodes: it cuts and restores links, picks messages, and draws the line of
 * a partition; and it carries nodes from one side of a partition to another. */

#pragma once

#include "scene/pen.h"
#include "session/elector-simulation.h"

#include <gtk/gtk.h>

typedef struct
{
  GtkWidget *stage;               /* borrowed */
  const ElectorStageScene *scene; /* borrowed */
  ElectorSimulation *simulation;  /* borrowed, or NULL */

  gboolean hovers; /* over a link: this one */
  ElectorLink link;
  guint slot;       /* of the message that it hovers over, or G_MAXUINT */
  GtkWidget *menu;  /* of that link or message, weak */

  gboolean pressed; /* beside the nodes; and not given up since */
  guint pressed_slot; /* on this message, or G_MAXUINT */
  ElectorTime pressed_time; /* in the run */
  ElectorNodeId carried; /* it was pressed on this node of a split network; or 0 */
  gboolean draws;   /* a line, from where it was pressed; or carries that node */
  ElectorSegment line;
  GtkGesture *gesture; /* of the last press; only to be compared */
} ElectorStagePointer;

void elector_stage_pointer_init (ElectorStagePointer *self, GtkWidget *stage, const ElectorStageScene *scene);
void elector_stage_pointer_set_simulation (ElectorStagePointer *self, ElectorSimulation *simulation);
void elector_stage_pointer_reset (ElectorStagePointer *self);

void elector_stage_pointer_snapshot_ground (ElectorStagePointer *self, ElectorPen *pen);
void elector_stage_pointer_snapshot_line (ElectorStagePointer *self, ElectorPen *pen);
void elector_stage_pointer_add_drag (ElectorStagePointer *self, GtkWidget *widget);
