/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A callout on the stage: a box of text beside a node, placed so that it avoids the other nodes. */

#pragma once

#include "scene/stage-paint.h"

/* Paints text in bold at node id, and question below it unless that is empty. */
void elector_stage_callout_paint (ElectorPen *pen, const ElectorStageScene *scene, const ElectorState *state,
                                  ElectorNodeId id, const char *text, const char *question);
