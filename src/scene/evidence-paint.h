/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Paints the evidence of a claim on a stage: all messages of an election, or counts in place of the nodes' labels. */

#pragma once

#include "experiments/claims-evidence.h"
#include "scene/pen.h"

/* Returns the room that it needs at each node, given that of the usual label. */
ElectorStageLabelSize elector_claim_evidence_measure_label (const ElectorClaimEvidence *self,
                                                            ElectorStageLabelSize usual);

/* Shrinks the nodes of a new scene, if the arrows need the room. */
void elector_claim_evidence_make_room (const ElectorClaimEvidence *self, ElectorStageScene *scene);
void elector_claim_evidence_paint (const ElectorClaimEvidence *self, ElectorPen *pen, const ElectorStageScene *scene,
                                   const ElectorState *state);
