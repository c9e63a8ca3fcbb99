/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Decides why a leader was lost, by ruling causes out. */

#pragma once

#include "logs/diagnosis/observations.h"

typedef enum
{
  ELECTOR_ROOT_CAUSE_UNKNOWN,
  ELECTOR_ROOT_CAUSE_CRASH,
  ELECTOR_ROOT_CAUSE_SHUTDOWN,
  ELECTOR_ROOT_CAUSE_TRANSFER,
  ELECTOR_ROOT_CAUSE_PRIORITY,
  ELECTOR_ROOT_CAUSE_SLOW_DISK,
  ELECTOR_ROOT_CAUSE_STALL,
  ELECTOR_ROOT_CAUSE_PARTITION,
  ELECTOR_ROOT_CAUSE_DISRUPTIVE_MEMBER,
  ELECTOR_ROOT_CAUSE_QUORUM_LOSS,
  ELECTOR_ROOT_CAUSE_STORE_UNREACHABLE,
  ELECTOR_ROOT_CAUSE_REMOVAL,
  ELECTOR_ROOT_CAUSE_STATED, /* the leader gave a reason that no other cause fits */
  ELECTOR_N_ROOT_CAUSES
} ElectorRootCause;

typedef enum
{
  ELECTOR_CONFIDENCE_UNKNOWN,
  ELECTOR_CONFIDENCE_LIKELY,  /* inferred */
  ELECTOR_CONFIDENCE_CERTAIN, /* a line states it */
} ElectorConfidence;

typedef enum
{
  ELECTOR_WEIGHT_NARROWS,   /* the observation only rules causes out */
  ELECTOR_WEIGHT_DESCRIBES, /* it also says what happened */
  ELECTOR_WEIGHT_STATES,    /* a line states the reason for the loss */
} ElectorWeight;

/* In a set of causes, bit i stands for ElectorRootCause i. */
typedef struct
{
  const char *id;
  ElectorWeight weight;
  guint32 supports;
  guint32 excludes;
  const char *sentence; /* untranslated; elector_incident_fill_in() explains its placeholders */
  guint64 unless;       /* the set of observations that explain the same lines, and then replace this one */
} ElectorObservationRow;

typedef struct
{
  guint32 causes;
  ElectorObservation observation; /* that rules them out */
  ElectorEvidence evidence;
} ElectorExclusion;

typedef struct
{
  ElectorRootCause cause;
  ElectorConfidence confidence;
  guint64 observed;               /* bit i: ElectorObservation i was made */
  ElectorObservation observation; /* that supports the cause, or else says most about the loss */
  ElectorEvidence evidence;       /* of that observation */
  guint32 candidates;             /* the other causes that are not ruled out */
  GArray *exclusions;             /* of ElectorExclusion; the owner of the finding frees it */

  /* The other part of an incident in which the leader failed and a majority was missing; else UNKNOWN. */
  ElectorRootCause contributing;
  ElectorExclusion contribution; /* its observation and evidence, without causes */
} ElectorCauseFinding;

const ElectorObservationRow *elector_observation_get_row (ElectorObservation observation);
void elector_cause_finding_decide (ElectorCauseFinding *self, const ElectorLeadership *leadership,
                                   const ElectorVacancy *vacancy);

const char *elector_root_cause_to_id (ElectorRootCause cause);
const char *elector_root_cause_to_text (ElectorRootCause cause);
const char *elector_confidence_to_id (ElectorConfidence confidence);
