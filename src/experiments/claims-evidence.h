/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What one contestant's stage shows at the end of a claim. The claim declares the kind, and the rest is measured. */

#pragma once

#include "experiments/claims.h"
#include "run/elector-run.h"
#include "trace/focus.h"

/* What is counted at a node. */
typedef enum
{
  ELECTOR_EVIDENCE_WON,     /* runs or elections */
  ELECTOR_EVIDENCE_KEPT,    /* writes, like the next two */
  ELECTOR_EVIDENCE_PENDING, /* in its log, but not committed */
  ELECTOR_EVIDENCE_LOST,
  ELECTOR_EVIDENCE_N_COUNTS
} ElectorEvidenceCount;

typedef struct
{
  ElectorNodeId from;
  ElectorNodeId to;
  guint8 type;
  guint8 flags;
  guint lane; /* how many earlier messages took the same way */
} ElectorEvidenceMessage;

typedef struct ElectorClaimEvidence
{
  ElectorClaimEnding ending;
  ElectorTime since;                                                         /* when the counting began */
  ElectorFocus focus;                                                        /* refers to this evidence */
  GArray *messages;                                                          /* of ElectorEvidenceMessage */
  guint counts[ELECTOR_CLAIM_MAX_NODES + 1][ELECTOR_EVIDENCE_N_COUNTS];      /* by node */
  guint overwrote[ELECTOR_CLAIM_MAX_NODES + 1][ELECTOR_CLAIM_MAX_NODES + 1]; /* writes, by culprit and victim */
  ElectorNodeSet writers; /* whose counted writes reached the resource */
} ElectorClaimEvidence;

/* state is that of the run at position. Returns NULL if the stage has no evidence to show. */
ElectorClaimEvidence *elector_claim_evidence_new (const ElectorShowdownClaim *claim, ElectorRun *run,
                                                  const ElectorState *state, guint position);
void elector_claim_evidence_free (ElectorClaimEvidence *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorClaimEvidence, elector_claim_evidence_free)

/* Returns the words at a node, like "6 lost", or NULL. count gets what they are about. */
char *elector_claim_evidence_format_node (const ElectorClaimEvidence *self, ElectorNodeId node,
                                          ElectorEvidenceCount *count);

/* Returns the picture in sentences. */
char *elector_claim_evidence_describe (const ElectorClaimEvidence *self, const ElectorConfig *config);
