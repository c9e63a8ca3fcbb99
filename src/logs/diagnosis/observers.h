/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the files observe-*.c share. Each observer looks for one thing in the lines around a loss, and returns what it
 * saw. None names a cause, and none knows what another one saw. */

#pragma once

#include "logs/diagnosis/case.h"
#include "logs/diagnosis/observations.h"

typedef struct
{
  ElectorObservation (*observe) (const ElectorCase *loss, ElectorEvidence *evidence);
  guint elections;       /* the set of ElectorElection to which it applies */
  gboolean needs_leader; /* It runs only if the old leader is known. */
} ElectorObserver;

/* Each table ends with a row without a function. If two rows make the same observation, the first gives the evidence.
 */
extern const ElectorObserver elector_process_observers[];
extern const ElectorObserver elector_delays_observers[];
extern const ElectorObserver elector_majority_observers[];
extern const ElectorObserver elector_election_observers[];
extern const ElectorObserver elector_network_observers[];
extern const ElectorObserver elector_lock_observers[];

/* Lines that one file explains, and that observers in others depend on. */
const ElectorFact *elector_case_find_takeover (const ElectorCase *loss);
const ElectorFact *elector_case_find_end_of_process (const ElectorCase *loss);
const ElectorFact *elector_case_find_delay (const ElectorCase *loss, ElectorFactKinds kinds);
const ElectorFact *elector_case_find_overdue_line (const ElectorCase *loss);

static inline void
elector_evidence_blame (ElectorEvidence *self, guint member, const ElectorFact *line)
{
  if (member != 0 && self->n_culprits < G_N_ELEMENTS (self->culprits))
    self->culprits[self->n_culprits++] = (guint16) member;
  else if (member != 0)
    self->omits_culprits = TRUE;
  elector_evidence_quote (self, line);
}

/* Records whom an observation is about, and its lines. Any of them may be absent. */
static inline ElectorObservation
elector_evidence_note (ElectorEvidence *self, ElectorObservation observation, guint member, const ElectorFact *line,
                       const ElectorFact *other)
{
  elector_evidence_blame (self, member, line);
  elector_evidence_quote (self, other);
  return observation;
}

static inline gboolean
elector_case_ends_by (const ElectorCase *loss, ElectorFactKind kind)
{
  return loss->step_down != NULL && loss->step_down->kind == kind;
}

static inline gboolean
elector_case_is_elected_by (const ElectorCase *loss, ElectorElection election)
{
  return loss->cluster->system->election == election;
}

/* Whether the old leader's own log gives no reason for the loss. */
static inline gboolean
elector_case_lacks_own_reason (const ElectorCase *loss)
{
  return loss->step_down == NULL
         || (elector_case_ends_by (loss, ELECTOR_FACT_START) && loss->step_down->time > loss->vacancy->detected);
}

static inline gboolean
elector_case_has_other_successor (const ElectorCase *loss)
{
  return loss->vacancy->after != NULL && loss->vacancy->after->leader != loss->leader_number;
}
