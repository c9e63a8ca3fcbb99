/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The bully algorithm: the live node with the highest id becomes the leader.
 *
 * Garcia-Molina, "Elections in a Distributed Computing System", IEEE Transactions on Computers C-31 (1982),
 * in the form that textbooks teach (Tanenbaum and van Steen; Coulouris, Dollimore and Kindberg):
 * ELECTION, OK and VICTORY (there: ANSWER and COORDINATOR), with heartbeats to notice a leader's death. */

#pragma once

#include "core/protocol.h"

typedef enum
{
  BULLY_ELECTION,  /* "who is there above me?", to every higher id; where a majority is needed, to lower ids as well */
  BULLY_OK,        /* "I am, leave it to me"; from a lower id: "I am, and you may lead" */
  BULLY_VICTORY,   /* "I am the leader", to every lower id */
  BULLY_HEARTBEAT, /* "I still am", to everybody */
  BULLY_WRITE,     /* a client's write on its way to the leader; the world's */
  BULLY_N_MESSAGES
} BullyMessage;

typedef enum
{
  BULLY_FLAG_ANSWER = 1 << 0, /* HEARTBEAT: it is no leader's, but answers one; only where a majority is needed */
} BullyFlag;

typedef enum
{
  BULLY_TIMER_LEADER,    /* follower: how long a leader may be silent */
  BULLY_TIMER_HEARTBEAT, /* leader: until its next heartbeat */
  BULLY_TIMER_ANSWER,    /* T: candidate: how long it waits for an OK, and how long it counts */
  BULLY_TIMER_VICTORY,   /* T': after an OK: how long it waits for a VICTORY */
  BULLY_TIMER_SETTLE,    /* T after a VICTORY: an ELECTION that comes now was sent before it */
  BULLY_N_TIMERS
} BullyTimer;

typedef enum
{
  BULLY_PARAMETER_HEARTBEAT,
  BULLY_PARAMETER_LEADER_TIMEOUT,
  BULLY_PARAMETER_ANSWER_TIMEOUT,
  BULLY_PARAMETER_VICTORY_TIMEOUT,
  BULLY_N_PARAMETERS
} BullyParameter;

typedef enum
{
  BULLY_RULE_RESTART_WHILE_RUNNING,
  BULLY_RULE_LATE_ELECTION_RESTARTS,
  BULLY_RULE_WAIT_FOREVER,
  BULLY_RULE_NO_WAIT_FOR_OK,
  BULLY_RULE_RECOVERED_DOES_NOT_BULLY,
  BULLY_RULE_BELIEVES_ANY,
  BULLY_RULE_NEEDS_MAJORITY,
  BULLY_N_RULES
} BullyRule;

/* In the order of the source: what each step is called in the listing, and why it runs. What it is good for stands in
 * data/listings/bully_algorithm.notes. */
#define ELECTOR_BULLY_STEPS(STEP) \
  STEP (ANNOUNCE, "announce", N_("announces its victory to all lower nodes"), .brief = "") \
  STEP (LOST_MAJORITY, "lost-majority", \
        N_("has heard from only {a} of {b} nodes since its last heartbeat and steps down")) \
  STEP (SEND_HEARTBEAT, "send-heartbeat", N_("sends a heartbeat to all other nodes"), .quiet = TRUE) \
  STEP (BECOME_LEADER, "become-leader", N_("becomes the leader"), .quiet = TRUE, .brief = N_("becomes the leader")) \
  STEP (COUNT, "count", N_("asks all lower nodes whether they are alive, because it needs {b} of {c} nodes")) \
  STEP (COUNT_NODE, "count-node", N_("learns that node {a} is alive"), .quiet = TRUE) \
  STEP (MAJORITY, "majority", N_("has reached {a} of {b} nodes, which is a majority"), \
        .brief = N_("has reached {a} of {b} nodes")) \
  STEP (NO_MAJORITY, "no-majority", N_("has reached {a} of {b} nodes, which is not a majority, and does not lead")) \
  STEP (BECOME_CANDIDATE, "become-candidate", N_("starts an election"), .starts_election = TRUE) \
  STEP (ASK_HIGHER, "ask-higher", N_("asks all higher nodes whether they are alive"), .brief = "") \
  STEP (LEAD_AT_ONCE, "lead-at-once", N_("becomes the leader without waiting for an OK")) \
  STEP (HIGHEST_COUNTS, "highest-counts", N_("has the highest id, so no node can object"), .starts_election = TRUE) \
  STEP (HIGHEST, "highest", N_("has the highest id, so it has no node to ask"), .starts_election = TRUE, \
        .brief = N_("has the highest id")) \
  STEP (ALREADY_RUNNING, "already-running", N_("is already running an election"), \
        .brief = N_("continues its election")) \
  STEP (ANNOUNCE_AGAIN, "announce-again", N_("is already the leader and announces it again"), .starts_election = TRUE, \
        .brief = N_("repeats its VICTORY")) \
  STEP (LEADER_SILENT, "leader-silent", N_("has not heard from a leader within its timeout"), \
        .brief = N_("times out waiting for a leader")) \
  STEP (NO_ANSWER_COUNTS, "no-answer-counts", \
        N_("got no answer from a higher node within {a:time} and counts the lower ones")) \
  STEP (NO_ANSWER, "no-answer", N_("got no answer from a higher node within {a:time}"), \
        .brief = N_("gets no OK within {a:time}")) \
  STEP (NO_VICTORY, "no-victory", N_("got an OK but no VICTORY within {a:time}"), \
        .brief = N_("gets no VICTORY within {a:time}")) \
  STEP (LATE_OK, "late-ok", N_("ignores the OK from node {a}, because it is no longer waiting for " \
                               "one"), .quiet = TRUE, .brief = N_("ignores it: it is no longer waiting for one")) \
  STEP (STAND_DOWN, "stand-down", N_("receives an OK from node {a} and withdraws"), .brief = N_("withdraws")) \
  STEP (KEEP_LEADER, "keep-leader", N_("does not answer node {a}, because its own leader, node {b}, is higher"), \
        .brief = N_("does not answer: its leader is higher")) \
  STEP (BE_COUNTED, "be-counted", N_("answers OK to node {a}, which is higher, and does not compete"), \
        .brief = N_("answers OK without competing")) \
  STEP (ANSWER_OK, "answer-ok", N_("answers OK to node {a}, because {b:node} is higher than {a}"), \
        .brief = N_("answers OK")) \
  STEP (LATE_ELECTION, "late-election", \
        N_("does not start an election, because node {b} could not have known the new leader yet"), \
        .brief = N_("starts no new election")) \
  STEP (FOLLOW_ANY, "follow-any", N_("accepts node {a} as its leader, whether or not it is higher"), \
        .brief = N_("follows it")) \
  STEP (FOLLOW, "follow", N_("accepts node {a} as its leader, because {a} is higher than {b:node}"), \
        .brief = N_("follows it")) \
  STEP (LOWER_CLAIM, "lower-claim", N_("rejects node {a} as its leader, because {a} is lower than {b:node}"), \
        .brief = N_("rejects the lower leader")) \
  STEP (STILL_ELECTING, "still-electing", \
        N_("is running an election and ignores the heartbeat from node {a}"), .quiet = TRUE, \
        .brief = N_("ignores it during its election")) \
  STEP (HEAR_LEADER, "hear-leader", N_("hears from its leader, node {a}"), .quiet = TRUE, .brief = "") \
  STEP (LOWER_LEADER, "lower-leader", \
        N_("ignores the heartbeat from node {a}, because its own leader, node {b}, is higher"), \
        .brief = N_("ignores it: its own leader is higher")) \
  STEP (BOOT_COUNTS, "boot-counts", \
        N_("has the highest id and counts the others at startup"), .starts_election = TRUE) \
  STEP (BOOT_ANNOUNCE, "boot-announce", \
        N_("has the highest id and becomes the leader at startup"), .starts_election = TRUE) \
  STEP (BOOT_WAIT, "boot-wait", N_("starts as a follower and waits for a leader to announce itself"), .quiet = TRUE) \
  STEP (RECOVER_WAITS, "recover-waits", N_("recovers with no state and waits for a heartbeat")) \
  STEP (RECOVER, "recover", N_("recovers with no state and starts an election"), .brief = N_("recovers")) \
  STEP (SETTLED, "settled", N_("treats any further ELECTION as a new election"), .quiet = TRUE, \
        .brief = N_("stops expecting late ELECTION messages"))

typedef enum
{
#define ELECTOR_BULLY_NUMBER(name, ...) BULLY_STEP_##name,
  ELECTOR_BULLY_STEPS (ELECTOR_BULLY_NUMBER)
  BULLY_N_STEPS
} BullyStep;

/* Where a node stands in an election. */
typedef enum
{
  BULLY_ELECTION_NONE,
  BULLY_ELECTION_ASKING,  /* it has asked the higher ones, and waits for an OK */
  BULLY_ELECTION_WAITING, /* it has got an OK, and waits for a VICTORY */
  BULLY_ELECTION_COUNTING, /* where a majority is needed: nobody above is there, and it counts who is below */
} BullyElection;

/* Nothing but the generator survives a crash: the algorithm needs no memory, and so has none of who led. */
typedef struct
{
  ElectorRng rng; /* persistent */
  guint8 role;    /* ElectorRole */
  guint8 election; /* BullyElection */
  guint8 settled; /* a VICTORY was sent or accepted less than T ago */
  guint8 padding;
  ElectorNodeId leader; /* whom it believes to lead, or 0 */
  guint16 padding2;
  guint8 here[]; /* by node: it has said so since this one began to count; only where a majority is needed */
} BullyState;

extern const ElectorProtocol elector_bully;

void elector_bully_step (gpointer state, const ElectorInput *input, ElectorEffects *effects);
