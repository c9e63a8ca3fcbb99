/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The judge watches a state and says of each property whether it holds, and why.
 *
 * A safety property breaks at once. A liveness property may fail for a while: it breaks when the algorithm's settle
 * time has passed. A break is a broken promise only if the algorithm promised the property, no rule switch gives the
 * promise up, the assumptions held, and nothing had disturbed the system for the settle time.
 *
 * Two holders of a lease are a broken promise as soon as they have overlapped for longer than core/lease.h allows.
 *
 * A fault disturbs only as ELECTOR_FAULTS says. A pause is brief until it has lasted longer than a message may take.
 * So far it is like a slow link: the node counts as up, although it does not lead, and the pause disturbs only if a
 * message is late because it waited for that node, or for one of its timers.
 *
 * A clock that is off makes timeouts shorter or longer, and so changes how long a message may take and how long the
 * cluster needs to settle. It suspends a guarantee only if a message is then late.
 *
 * Stability: a leader is healthy from the moment at which it is connected with a majority and all live nodes that it is
 * connected with follow it, until it loses that majority, crashes or is paused for long. The property is violated when a
 * healthy leader stops leading, unless it was asked to transfer leadership within the settle time. It holds again after
 * a minute without a violation. The model checker applies the same definition to its states.
 *
 * The holder of a lock is healthy while it is connected with its stores, and nothing has disturbed it or them for one
 * lease duration. What the standbys know plays no part.
 *
 * A program that declares its tolerance guarantees agreement and availability only until a fault exceeds that claim.
 *
 * If stability is guaranteed to any majority, the restarts of a minority do not count as a disturbance for it. */

#pragma once

#include "core/lease.h"
#include "core/needs.h"
#include "core/node-set.h"
#include "core/protocol.h"
#include "core/record.h"
#include "core/topology.h"

typedef enum
{
  ELECTOR_VERDICT_HOLDS,
  ELECTOR_VERDICT_WAITING,        /* does not hold yet, and still may: grey */
  ELECTOR_VERDICT_BROKEN,         /* broken, and not promised here: amber */
  ELECTOR_VERDICT_BROKEN_PROMISE, /* broken although it was promised: red */
} ElectorVerdict;

/* Why a node follows no leader. */
typedef enum
{
  ELECTOR_STRAY_FOR_NOW, /* it may not have heard of it */
  ELECTOR_STRAY_NO_LEADER,
  ELECTOR_STRAY_CUT_OFF, /* none gets through to it */
} ElectorStray;

/* The verdict on one property, with its evidence. That of a safety property is an ElectorWitness.
 *   single-leader, for a lease: b is an ElectorExcuse
 *   agreement: node follows a, which does not lead, or follows nobody (a is 0); if peer is not 0, node follows a and
 *     peer follows b; otherwise b is an ElectorStray
 *   availability: a nodes are up and connected, and have no leader; if node is not 0, it led meanwhile, but was
 *     connected with only b nodes, itself included; if peer is not 0, it held a lock, and its handover is due
 *   stability: a healthy leaders were deposed since then. The first was node, by a message from peer (0: not by a
 *     message), and it entered term b (0: it kept its term) */
typedef struct
{
  ElectorTime since; /* when that which the evidence shows began */
  ElectorTime time;  /* when the judge saw it last */
  ElectorVerdict verdict;
  ElectorNodeId node;
  ElectorNodeId peer;
  guint32 a;
  guint32 b;
  ElectorExcuse clock; /* the clock that suspends the guarantee, if any */
  gboolean is_unassumed; /* agreement, availability: the guarantee would not apply now, whatever the options */
} ElectorFinding;

/* The healthy leader, and the current series of deposed ones. */
typedef struct
{
  ElectorNodeId leader;    /* the healthy leader, or 0 */
  ElectorNodeId sender;    /* of the message that is being handled, or 0 */
  ElectorNodeId trigger;   /* the sender when the healthy leader last changed its role */
  ElectorNodeId asked;     /* the leader that was last asked to transfer leadership, or 0 */
  ElectorTime asked_at;
  guint32 term;            /* of the healthy leader */
  guint32 n_deposed;       /* healthy leaders deposed in the whole run */
  ElectorTime disturbed;   /* like the judge's, without crashes and recoveries */
  ElectorNodeSet absent;   /* the nodes that have been down since the cluster was last settled */
  guint32 absent_term;     /* the highest term with which a node was down */
  gboolean was_sheltered;  /* Nothing but restarts of a minority had happened when the last leader was deposed. */
  ElectorFinding series;   /* the evidence: leaders deposed less than a minute apart; time is that of the last */
} ElectorStability;

typedef struct
{
  ElectorFinding findings[ELECTOR_N_PROPERTIES];
  ElectorFinding worst[ELECTOR_N_PROPERTIES]; /* the first of the worst breaks so far; HOLDS when there was none */
  ElectorTime worst_at[ELECTOR_N_PROPERTIES]; /* when that break got its verdict */
  ElectorTime failing[ELECTOR_N_PROPERTIES];  /* since when the property fails, valid unless it holds */
  guint breaks[ELECTOR_N_PROPERTIES];         /* how often it broke */
  ElectorStability stability;
  ElectorTime disturbed; /* when something last happened that the algorithm has to digest, or will: late messages */
  guint n_faults;        /* that have disturbed, and pauses that have become long */
  ElectorTime pause_due; /* No brief pause becomes long before this. */
  ElectorTime held_up;   /* by how much a pause has delayed the timer of the present event */
  ElectorTime resumed_at; /* when a node last resumed */
  ElectorTime held_until; /* the end of the last hold, or 0 */
  ElectorTime looked;    /* when it last passed its verdicts */
  ElectorTime delay_bound; /* with the present clocks, like the next */
  ElectorTime settle_time;
  ElectorTime true_delay_bound; /* with correct clocks */
  ElectorExcuse clock;          /* the clock that is off the most, if any is */
  ElectorTime clock_disturbed;  /* until when a message disturbs that is late only because of the clocks */
  ElectorLease lease;           /* if the algorithm is one, like the next five */
  ElectorNodeSet stores;
  ElectorTime stores_disturbed; /* like disturbed, for what concerns all holders */
  ElectorTime overlap_due;   /* when the present holders become a broken promise */
  ElectorTime handover_at;   /* when a holder was last shut down in a calm cluster, or 0 */
  ElectorNodeId handover_by; /* that holder */
  ElectorTolerance tolerance; /* the algorithm's, unless a search tries another */
  ElectorTolerance needed;    /* the least one that covers all disturbances so far */
  gboolean only_majority; /* the algorithm promises something to any majority, whatever is cut elsewhere */
  gboolean dirty;  /* something was folded since the last look */
  guint32 changed; /* bit i: finding i broke or was mended since the last elector_judge_take_changes() */
} ElectorJudge;

void elector_judge_init (ElectorJudge *self, const ElectorConfig *config);
/* These two are in judge-disturbances.c. Call the first before the state folds the record. */
void elector_judge_fold (struct ElectorState *state, const ElectorRecord *record);
void elector_judge_find_long_pauses (struct ElectorState *state);
/* Makes the monitor's view of the nodes. */
ElectorTopology elector_judge_get_topology (const struct ElectorState *state);
/* Whether fewer than a majority of the nodes are up. */
gboolean elector_judge_sees_minority (const struct ElectorState *state);
/* Whether a liveness property is violated, and lacks only a calm settle time to count as a violated guarantee. */
gboolean elector_judge_awaits_calm (const struct ElectorState *state, ElectorProperty property);
/* Returns the worst violation of a property. Its time is the date of the violation, which every text must use. */
ElectorFinding elector_judge_get_violation (const ElectorJudge *self, ElectorProperty property);
ElectorTime elector_judge_get_next_deadline (const ElectorJudge *self);
guint elector_judge_take_changes (ElectorJudge *self);

extern const char *const elector_verdict_ids[];
char *elector_finding_format_words (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config);
char *elector_finding_format (const ElectorFinding *self, ElectorProperty property, const ElectorConfig *config);
