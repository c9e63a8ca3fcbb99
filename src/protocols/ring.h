/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Election on a ring: ids travel from node to node, and only the highest comes back to where it began.
 *
 * Chang and Roberts, "An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of
 * Processes", Communications of the ACM 22 (1979), in the form that textbooks teach (Coulouris, Dollimore and
 * Kindberg): a node that takes no part yet puts its own id in the place of a lower one.
 *
 * The paper knows neither crashes nor lost messages. Two things are added so that there is something to watch in a
 * world that has both: a heartbeat travels round the ring, by whose absence a silent leader is noticed; and an
 * election that does not end is started again. While a node is down no election can end, all the same: nothing gets
 * past it, unless the ring is repaired, which is a rule switch.
 *
 * The paper also wants links that keep the order. Here nothing hangs on that but time and messages: who wins does not.
 *
 * A node sends to its successor only: to the next id listed, and the last node to the first. */

#pragma once

#include "core/node-ids.h"
#include "core/protocol.h"

/* Each carries the id of the node where it began, as index. */
typedef enum
{
  RING_ELECTED,   /* "I lead" */
  RING_ELECTION,  /* "I will, unless somebody is higher" */
  RING_HEARTBEAT, /* "I still do" */
  RING_ACK,       /* "your message of type flags has arrived"; goes back to who sent it, and only in a repaired ring */
  RING_WRITE,     /* a client's write on its way to the leader; the world's, and not bound to the ring */
  RING_N_MESSAGES,
  RING_N_TRAVELERS = RING_ACK /* the types that go round */
} RingMessage;

typedef enum
{
  RING_TIMER_LEADER,    /* how long a leader may be silent */
  RING_TIMER_HEARTBEAT, /* leader: until its next heartbeat */
  RING_TIMER_ELECTION,  /* how long an election may take */
  RING_TIMER_ACK,       /* repaired ring: until who has not acknowledged is given up */
  RING_N_TIMERS
} RingTimer;

typedef enum
{
  RING_PARAMETER_HEARTBEAT,
  RING_PARAMETER_LEADER_TIMEOUT,   /* for each node of the ring */
  RING_PARAMETER_ELECTION_TIMEOUT, /* for each node of the ring */
  RING_PARAMETER_ACK_TIMEOUT,
  RING_N_PARAMETERS
} RingParameter;

typedef enum
{
  RING_RULE_REPAIR,
  RING_RULE_NON_REPLACING,
  RING_RULE_FORWARD_EVERYTHING,
  RING_RULE_TRY_ONCE,
  RING_RULE_DOWNWARDS,
  RING_N_RULES
} RingRule;

/* In the order of the source: what each step is called in the listing, and why it runs. What it is good for stands in
 * data/listings/ring_election.notes. */
#define ELECTOR_RING_STEPS(STEP) \
  STEP (ANNOUNCE, "announce", N_("tells its successor that it has won"), .brief = "") \
  STEP (BECOME_LEADER, "become-leader", N_("becomes the leader"), .quiet = TRUE, .brief = N_("becomes the leader")) \
  STEP (OWN_ID, "own-id", N_("receives its own id, so no node is higher"), .brief = N_("recognizes its own id")) \
  STEP (LATE_ID, "late-id", N_("receives its own id too late: node {a} is already the leader"), \
        .brief = N_("ignores it: node {a} already leads")) \
  STEP (ALONE, "alone", N_("finds no other node in the ring")) \
  STEP (ALREADY_RUNNING, "already-running", N_("is already a participant in an election"), .quiet = TRUE) \
  STEP (START_ELECTION, "start-election", \
        N_("starts an election and sends its id to node {b}"), .starts_election = TRUE, \
        .brief = N_("starts an election")) \
  STEP (GIVE_UP, "give-up", N_("withdraws, because node {a} is higher than {b:node}"), .brief = N_("withdraws")) \
  STEP (FORWARD, "forward", N_("forwards id {a}, which is higher than {b:node}")) \
  STEP (PASS_ON, "pass-on", N_("is not a participant and forwards id {a} unchanged"), \
        .brief = N_("forwards id {a} unchanged")) \
  STEP (FORWARD_LOWER, "forward-lower", N_("forwards id {a}, although it is lower than {b:node}")) \
  STEP (SWALLOW, "swallow", N_("discards id {a}, because it has already sent its own or a higher one"), \
        .brief = N_("discards the lower id {a}")) \
  STEP (REPLACE, "replace", N_("replaces id {a}, which is lower than {b:node}, with its own"), \
        .brief = N_("replaces id {a} with its own")) \
  STEP (FOLLOW, "follow", N_("follows node {a}, which has been elected"), .brief = N_("follows node {a}")) \
  STEP (ANNOUNCED, "announced", N_("receives its own announcement, so every node has seen it"), .quiet = TRUE, \
        .brief = N_("ends its announcement")) \
  STEP (LOWER_CLAIM, "lower-claim", N_("rejects node {a} as its leader, because {a} is lower than {b:node}")) \
  STEP (SEND_HEARTBEAT, "send-heartbeat", N_("sends a heartbeat to its successor"), .quiet = TRUE) \
  STEP (CAME_ROUND, "came-round", N_("receives its own heartbeat, so the ring is intact"), .quiet = TRUE, \
        .brief = N_("knows that the ring is intact")) \
  STEP (STILL_ELECTING, "still-electing", \
        N_("is a participant in an election and only forwards the heartbeat of node {a}"), .quiet = TRUE, \
        .brief = N_("only forwards it during the election")) \
  STEP (HEAR_LEADER, "hear-leader", N_("hears from its leader, node {a}"), .quiet = TRUE, .brief = "") \
  STEP (OTHER_LEADER, "other-leader", N_("discards the heartbeat of node {a}, because it follows node {b}")) \
  STEP (LEADER_SILENT, "leader-silent", N_("has had no heartbeat from node {a} within its timeout"), \
        .brief = N_("times out waiting for a leader")) \
  STEP (NO_RESULT, "no-result", N_("has waited too long for the election to finish and sends its id again"), \
        .brief = N_("times out waiting for the result")) \
  STEP (ACKNOWLEDGE, "acknowledge", N_("acknowledges the message from node {a}"), .quiet = TRUE, .brief = "") \
  STEP (ACKNOWLEDGED, "acknowledged", N_("receives an acknowledgment from node {a}"), .quiet = TRUE, .brief = "") \
  STEP (SKIP, "skip", N_("gets no acknowledgment from node {a} and skips it (messages resent: {b})")) \
  STEP (BOOT, "boot", N_("starts and knows no leader")) \
  STEP (RECOVER, "recover", N_("recovers with no state"))

typedef enum
{
#define ELECTOR_RING_NUMBER(name, ...) RING_STEP_##name,
  ELECTOR_RING_STEPS (ELECTOR_RING_NUMBER)
  RING_N_STEPS
} RingStep;

/* Whether a node takes part in an election. */
typedef enum
{
  RING_ELECTION_NONE,
  RING_ELECTION_RUNNING, /* its own id is on its way */
  RING_ELECTION_LOST,    /* it has let a higher id pass */
  RING_ELECTION_WON,     /* its announcement is on its way */
} RingElection;

/* Repaired ring: what this node has sent on and not seen acknowledged, of the messages that began at some node. */
typedef struct
{
  ElectorNodeId asked[RING_N_TRAVELERS]; /* to whom it went, by type, or 0 */
  guint8 late;                           /* bit i: the one of type i was under way when the ACK timer last ran out */
  guint8 padding;
} RingPeer;

/* Nothing but the generator survives a crash: the algorithm needs no memory, and so has none of who led. */
typedef struct
{
  ElectorRng rng;  /* persistent */
  guint8 role;     /* ElectorRole */
  guint8 election; /* RingElection */
  ElectorNodeId leader; /* whom it believes to lead, or 0 */
  guint32 n_asked; /* how many messages are not acknowledged */
  RingPeer peers[];
} RingState;

extern const ElectorProtocol elector_ring;

void elector_ring_step (gpointer state, const ElectorInput *input, ElectorEffects *effects);
