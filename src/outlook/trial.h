/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A trial is one future of a world: a fork that plays on without further faults, and notes who wins elections and who
 * deposes whom. Private to this folder. */

#pragma once

#include "outlook/outlook.h"

/* What trials may still spend. It is counted in events and not in time, so that the result repeats. */
typedef struct
{
  gint64 n_events;
  GCancellable *cancellable;    /* borrowed, or NULL */
  struct ElectorScript *script; /* the stand-in that takes the steps of a user's program, or NULL */
  guint n_requests;             /* of the script, when they were last charged */
  guint max_requests;
} ElectorAllowance;

/* Up to this loss, most messages are still timely. */
#define ELECTOR_SLIGHT_LOSS (ELECTOR_PER_MILLION / 20)

/* The links as the nodes that are up experience them. */
typedef struct
{
  const ElectorTopology *topology; /* borrowed */
  ElectorRange delay;              /* over the open links between nodes that are up */
  guint loss;                      /* the highest loss or packet loss of those, per million */
  guint packet_loss;               /* the highest packet loss alone */
  guint duplicate;
  gboolean has_cut; /* between two nodes that are up and on one side */
} ElectorLinkSurvey;

/* What started a change of leader. */
typedef enum
{
  ELECTOR_TRIGGER_TIMEOUT,   /* A node gave up on a leader whose messages can reach it. */
  ELECTOR_TRIGGER_CUT,       /* A node gave up on a leader whose messages cannot reach it. */
  ELECTOR_TRIGGER_STEP_DOWN, /* The leader's own timer made it step down. */
  ELECTOR_TRIGGER_TAKEOVER,  /* A node that hears the leader challenged it, because it has a higher priority. */

  /* A change that begins during a stall or just after it is also counted here, with the stalled nodes as challengers.
   */
  ELECTOR_TRIGGER_LEADER_STALL,
  ELECTOR_TRIGGER_JOINT_STALL, /* Several nodes stalled together, and left the leader without a majority. */
  ELECTOR_TRIGGER_OTHER_STALL,
  ELECTOR_N_TRIGGERS
} ElectorTrigger;

typedef struct
{
  ElectorNodeId leader;     /* the node that led; ELECTOR_NO_NODE if there was none */
  ElectorNodeId challenger; /* the node whose timer started the change */
  ElectorNodeId successor;  /* ELECTOR_NO_NODE until a node has won */
  ElectorTime began;        /* when the leader stepped down, or the successor won beside it */
  ElectorTime ended;        /* when the successor won */
  guint32 in_sync;          /* the controller's ISR then, if there is one; only in a trial's first change */
} ElectorLeaderChange;

/* Whether a controller moves the leadership away from a leader that stays in sync. */
static inline gboolean
elector_leader_change_is_planned (const ElectorLeaderChange *self, guint leader)
{
  return self->successor != leader && elector_node_mask_has (self->in_sync, leader);
}

/* The changes that one kind of trigger has started. */
typedef struct
{
  guint n;
  ElectorNodeSet challengers;
  ElectorLeaderChange last;
} ElectorTriggerTally;

/* A time during which several nodes lead. */
typedef struct
{
  ElectorNodeSet nodes; /* empty if there is no such time */
  ElectorTime began;    /* or when the trial began */
  ElectorTime ended;    /* ELECTOR_NEVER while it lasts */
} ElectorOverlap;

typedef struct
{
  ElectorWorld world;
  const ElectorLinkSurvey *links;
  ElectorAllowance *allowance;
  ElectorTime period;     /* For so long the same nodes have to lead before the cluster counts as settled. */
  ElectorTime calm_since; /* the last change of leader, or the arrival of the last message that was in flight */
  ElectorNodeSet leaders; /* also those that stall */
  guint n_elected;
  guint n_deposed;
  ElectorLeaderChange first;  /* all zeros until a leader is elected or deposed */
  ElectorLeaderChange change; /* the one in progress */
  ElectorTriggerTally triggers[ELECTOR_N_TRIGGERS];
  ElectorOverlap overlap;    /* the first that deserves a warning, or else one that still lasts */
  guint n_suspicions;        /* how often a follower gave up on a leader with which it is connected */
  ElectorNodeSet suspecting; /* those followers */

  /* With a controller. */
  ElectorTime replicas_change; /* when a node's view of the replicas first changed, or 0 */
  ElectorNodeId expired;       /* the appointed node, if a timer of the controller was the first to replace it */

  /* Since shortly after calm_since. */
  ElectorNodeSet active;   /* the nodes that changed their role, term or leader, or started an election */
  ElectorNodeSet climbing; /* those whose term rose */
  guint n_terms;           /* in which a node voted for itself */
  guint n_split_terms;     /* in which several did */
  ElectorNodeSet candidates;

  /* Private. */
  ElectorTime quiet_after;
  ElectorNodeId appointed;  /* when the trial began, until it is replaced */
  ElectorRecord head;       /* of the event in progress */
  gboolean was_candidate;   /* its node, before it */
  gboolean starts_election; /* in it */
  gboolean may_suspect;     /* It is a timer of a node that is connected with its leader. */
  gboolean is_takeover;     /* It is a timer that the last message of a leader of lower priority did not restart. */
  ElectorNodeSet usurpers;  /* the nodes whose last challenge began with such a timer */
  guint64 stale_timers[ELECTOR_MAX_NODES + 1]; /* not restarted since each node's last message from its leader */
  guint32 ballot_term;
  guint n_ballots;
  ElectorNodeId origins[ELECTOR_MAX_NODES + 1]; /* whose timer caused each node's last change of role or term */
} ElectorOutlookTrial;

ElectorAllowance elector_allowance_make (const ElectorConfig *config, GCancellable *cancellable);
gboolean elector_allowance_is_spent (const ElectorAllowance *self);

/* Lets the next event up to until happen. Returns FALSE if there is none, or if the allowance is spent. */
gboolean elector_allowance_step (ElectorAllowance *self, ElectorWorld *world, ElectorTime until);

/* Makes fork a copy of a world, without the faults that are scheduled for it. */
void elector_allowance_fork (ElectorAllowance *self, ElectorWorld *fork, const ElectorWorld *world);

void elector_link_survey_init (ElectorLinkSurvey *self, const ElectorTopology *topology);

/* Whether a node's clock is so far off that the outlook reckons with it, and may name it as a cause. */
gboolean elector_world_clock_is_skewed (const ElectorWorld *world, guint node);

/* Whether a node is in a stall that is so long that it does not count as a leader meanwhile. */
gboolean elector_world_is_stalled_long (const ElectorWorld *world, guint node);

/* Returns the longest duration and the longest interval among the stalls of the nodes that are alive. nodes, which may
 * be NULL, gets those that have any. Stalls that are negligible beside the timeout do not count. */
ElectorStalls elector_world_survey_stalls (const ElectorWorld *world, ElectorNodeSet *nodes);

/* Returns the options that give some nodes priority, as bits, if they are on. */
guint32 elector_config_get_priority_rules (const ElectorConfig *config);

/* Gives a world other random numbers from now on. future is at least 1. */
void elector_world_reseed (ElectorWorld *world, guint future);

/* Future 0 is the one that the run will have; the others have other random numbers. All pointers are borrowed. */
void elector_trial_init (ElectorOutlookTrial *self, const ElectorWorld *world, const ElectorLinkSurvey *links,
                         guint future, ElectorAllowance *allowance);
void elector_trial_clear (ElectorOutlookTrial *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ElectorOutlookTrial, elector_trial_clear)

/* Whether the trial cannot go on: the allowance is spent, a step has failed, or an error has stopped a node. */
gboolean elector_trial_has_stopped (const ElectorOutlookTrial *self);

/* Returns when the last of the running timers and messages in flight is due, or 0 if there are none. */
ElectorTime elector_world_get_busy_until (const ElectorWorld *world);

void elector_trial_play (ElectorOutlookTrial *self, ElectorTime duration);

/* Plays until the same nodes have led for a period, which it returns; but for a few periods at most. */
gboolean elector_trial_settle (ElectorOutlookTrial *self);

/* Likewise, for at least one more period. */
void elector_trial_settle_again (ElectorOutlookTrial *self);

/* Finds the other nodes that count for a leader's majority and are connected with it: its followers, or a lock's
 * stores. Returns how many of them it can do without. voters is empty if there is no such majority. */
guint elector_trial_count_spare_voters (const ElectorOutlookTrial *self, ElectorNodeId leader, ElectorNodeSet *voters);

/* Plays on, and returns whether the nodes only returned to states that they had been in before. */
gboolean elector_trial_repeats (ElectorOutlookTrial *self, ElectorTime duration);

/* Finds the leaders that can get a write accepted now, in a further fork. Returns FALSE if a step failed there, an
 * error stopped a node, or the allowance was spent. */
gboolean elector_trial_find_writers (const ElectorOutlookTrial *self, ElectorNodeSet *writers);
