/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the lines show about one loss of the leader, in terms that do not depend on the system. The table in
 * root-causes.c has the sentence for each observation, and the causes that it supports and rules out. */

#pragma once

#include "logs/diagnosis/leadership.h"

/* Sets of ElectorElection. */
#define ELECTOR_BY_VOTE (1u << ELECTOR_ELECTION_VOTE)
#define ELECTOR_BY_LOCK (1u << ELECTOR_ELECTION_LOCK)
#define ELECTOR_BY_MONITOR (1u << ELECTOR_ELECTION_MONITOR)
#define ELECTOR_ANY_ELECTION (~0u)

typedef enum
{
  ELECTOR_OBSERVED_NOTHING,
  ELECTOR_OBSERVED_REMOVED,
  ELECTOR_OBSERVED_RESIGNED,
  ELECTOR_OBSERVED_SIGNALLED,
  ELECTOR_OBSERVED_WATCHDOG,
  ELECTOR_OBSERVED_DIED,
  ELECTOR_OBSERVED_SERVICE_DOWN,
  ELECTOR_OBSERVED_HANDED_OVER,
  ELECTOR_OBSERVED_PREFERRED,
  ELECTOR_OBSERVED_THROTTLED,
  ELECTOR_OBSERVED_REJECTED,
  ELECTOR_OBSERVED_SEEN_STOPPING,
  ELECTOR_OBSERVED_RELEASED,
  ELECTOR_OBSERVED_TOLD_TO_TAKE_OVER,
  ELECTOR_OBSERVED_PEERS_DOWN,
  ELECTOR_OBSERVED_PEERS_UNUSABLE,
  ELECTOR_OBSERVED_DOWN_AND_CUT,
  ELECTOR_OBSERVED_SHORT_CUTS,
  ELECTOR_OBSERVED_PEERS_UNRESPONSIVE,
  ELECTOR_OBSERVED_PEERS_SLOW_SYNC,
  ELECTOR_OBSERVED_PEERS_SILENT,
  ELECTOR_OBSERVED_RESTARTED,
  ELECTOR_OBSERVED_REFUSED,
  ELECTOR_OBSERVED_DISCONNECTED,
  ELECTOR_OBSERVED_EXITED,
  ELECTOR_OBSERVED_SLOW_SYNC,
  ELECTOR_OBSERVED_PAUSED,
  ELECTOR_OBSERVED_LATE_HEARTBEAT,
  ELECTOR_OBSERVED_OVERDUE,
  ELECTOR_OBSERVED_ALL_AT_ONCE,
  ELECTOR_OBSERVED_CUT_OFF,
  ELECTOR_OBSERVED_HIGHER_TERM,
  ELECTOR_OBSERVED_CAME_BACK,
  ELECTOR_OBSERVED_LOCK_OVERDUE,
  ELECTOR_OBSERVED_LOCK_LAPSED,
  ELECTOR_OBSERVED_STORE_DOWN,
  ELECTOR_OBSERVED_HOLDER_CUT_OFF,
  ELECTOR_OBSERVED_RENEWALS_FAILED,
  ELECTOR_OBSERVED_STORE_ANSWERED,
  ELECTOR_OBSERVED_UNRENEWED,
  ELECTOR_OBSERVED_ALONE,
  ELECTOR_OBSERVED_NO_MAJORITY,
  ELECTOR_OBSERVED_UNANSWERED,
  ELECTOR_OBSERVED_SEEN_FOLLOWING,
  ELECTOR_OBSERVED_ENDED_OR_HUNG,
  ELECTOR_OBSERVED_SILENT_END,
  ELECTOR_OBSERVED_ANSWERED,
  ELECTOR_OBSERVED_STEPPED_DOWN,
  ELECTOR_OBSERVED_TIMED_OUT,
  ELECTOR_OBSERVED_NO_TAKEOVER,
  ELECTOR_OBSERVED_NO_SIGNAL,
  ELECTOR_OBSERVED_NO_SLOW_SYNC,
  ELECTOR_OBSERVED_NEXT_TERM,
  ELECTOR_OBSERVED_PRE_VOTE,
  ELECTOR_OBSERVED_WAITED,
  ELECTOR_OBSERVED_KEPT_ROLE,
  ELECTOR_N_OBSERVATIONS
} ElectorObservation;

G_STATIC_ASSERT (ELECTOR_N_OBSERVATIONS <= 64);
#define ELECTOR_OBSERVATION_BIT(name) (G_GUINT64_CONSTANT (1) << ELECTOR_OBSERVED_##name)

typedef struct
{
  gboolean is_certain;      /* the lines state the cause that the observation supports */
  ElectorTime measure;      /* the duration that its sentence states */
  ElectorTime fault_length; /* how long the fault lasted according to a line; 0: none measured it */
  gboolean precedes_loss;   /* a majority was missing while the leader still ran */
  guint starting;           /* bit i: culprit i was not down, but still starting */
  guint cut;                /* bit i: culprit i was running, but its link to the leader was cut */
  guint count;              /* the number that its sentence states */
  gboolean omits_culprits;  /* there are more than fit */
  guint n_culprits;
  guint n_lines; /* 0 if the observation is that a line is absent */
  guint16 culprits[8];
  const ElectorFact *lines[6]; /* the decisive one first */
} ElectorEvidence;

guint64 elector_vacancy_observe (const ElectorVacancy *vacancy, const ElectorLeadership *leadership,
                                 ElectorEvidence evidence[ELECTOR_N_OBSERVATIONS]);
void elector_evidence_quote (ElectorEvidence *self, const ElectorFact *line);
