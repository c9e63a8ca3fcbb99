/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Where a cluster is heading, measured by trials. The state and each remedy are judged by this one measure. Private to
 * this folder. */

#pragma once

#include "base/units.h"
#include "core/leadership.h"
#include "core/replicas.h"
#include "outlook/trial.h"

/* Why a cluster that accepts no write never will. */
typedef enum
{
  ELECTOR_PROOF_NONE,
  ELECTOR_PROOF_NEED,     /* The algorithm lacks what it needs. */
  ELECTOR_PROOF_IDLE,     /* No timer runs, and no message is in flight. */
  ELECTOR_PROOF_TOO_SLOW, /* No answer can reach a candidate before it gives up. */
  ELECTOR_PROOF_REPEATS,  /* The nodes only repeat their states, and no message is lost or late. */
} ElectorProof;

typedef enum
{
  ELECTOR_OUTLOOK_FAILURE_NONE,
  ELECTOR_OUTLOOK_FAILURE_STEP,  /* The program failed, or raised an error. */
  ELECTOR_OUTLOOK_FAILURE_WRITE, /* It did so after it had got a write, or the write went to an unseen log. */
} ElectorOutlookFailure;

#define ELECTOR_YEAR (8766 * ELECTOR_HOUR)
#define ELECTOR_MAX_CHANGE_INTERVAL (100 * ELECTOR_YEAR)

typedef struct
{
  ElectorOutlookState destination; /* never ELECTING */
  ElectorProof proof;
  ElectorOutlookFailure failure;
  ElectorLinkSurvey links;
  ElectorTopology topology; /* of the world; it ignores stalls */
  ElectorStalls stalls;     /* the longest; see elector_world_survey_stalls() */
  gboolean is_random;       /* Chance is involved, so several futures were played. */
  gboolean is_slow;         /* The first leader that can write comes later than the settle time allows. */
  gboolean is_restless;     /* The leader lasts, but followers keep timing out. */

  /* Of the future that the run will have. */
  ElectorOverlap overlap;    /* before the cluster has settled, if the destination is WORKING */
  ElectorTime horizon;       /* If the allowance ended it early, the destination holds until then; otherwise 0. */
  ElectorLeaderChange first; /* the next change of leader */
  gboolean changes_soon;     /* A node wins an election before the cluster has settled. */
  gboolean has_changes;      /* The leaders then differ from the present ones, or have done so meanwhile. */
  ElectorNodeSet writers;    /* the leaders that accept writes at the destination */
  ElectorNodeSet leaderless; /* the nodes that never followed the one writer when that was checked */
  ElectorNodeSet active;     /* see ElectorOutlookTrial */
  ElectorNodeSet climbing;
  ElectorNodeSet rivals; /* the candidates, if every vote splits */

  /* Likewise, with a controller. */
  ElectorTime replicas_change; /* see ElectorOutlookTrial */
  ElectorNodeId expired;
  ElectorTopology settled; /* of these nodes; without a config if there is none */
  ElectorWorldNode settled_nodes[ELECTOR_MAX_REPLICA_NODES];

  /* Of all futures, after the time to settle. */
  guint n_changes;
  ElectorTime span;
  ElectorTime change_interval; /* the mean time between changes if the destination is UNSTABLE, up to the maximum */
  guint n_suspicions;          /* see ElectorOutlookTrial */
  ElectorNodeSet suspecting;
  ElectorTriggerTally triggers[ELECTOR_N_TRIGGERS];
  guint n_few_rounds; /* of long stalls, if the allowance did not suffice for more; else 0 */
} ElectorOutlookMeasurement;

/* The measurement borrows the world, and must not be moved. */
void elector_outlook_measurement_init (ElectorOutlookMeasurement *self, const ElectorWorld *world,
                                       ElectorAllowance *allowance);

/* Returns the view that says whether the algorithm has what it needs in the end. It differs from the present one only
 * with a controller, whose eligible replicas change. */
const ElectorTopology *elector_outlook_measurement_get_settled (const ElectorOutlookMeasurement *self);

/* Returns how many replicas stay in sync in a cluster that works in the end; otherwise, or without replicas, 0. */
guint elector_outlook_measurement_count_copies (const ElectorOutlookMeasurement *self);

/* What a cure has to achieve besides a leader. */
typedef struct
{
  ElectorTime max_overlap; /* Several nodes lead for at most so long on the way. */
  guint min_copies;
} ElectorCureGoal;

/* Whether a world soon has one leader that lasts, is followed and can be replaced; and whether it meets the
 * goal. It stops at the first sign to the contrary. */
gboolean elector_world_is_cured (const ElectorWorld *world, ElectorCureGoal goal, ElectorAllowance *allowance);

/* Whether the clock of a node that is up is skewed. */
gboolean elector_world_has_skewed_clock (const ElectorWorld *world);

/* Returns the longest time for which a candidate may wait for answers, by the slowest clock. */
ElectorTime elector_world_get_longest_wait (const ElectorWorld *world);

/* Returns the shortest time after which a follower gives up on its leader, or 0 if no parameter states it. */
ElectorTime elector_config_get_shortest_timeout (const ElectorConfig *config);
