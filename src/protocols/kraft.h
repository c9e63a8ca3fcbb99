/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The election of Kafka's controllers, as of version 4.4: Raft the other way round.
 *
 * A leader sends no heartbeats. Its followers fetch its log, again and again, and that tells both sides that the other
 * one is alive: a follower gives its leader up after a fetch timeout, and a leader resigns when no majority has fetched
 * for one and a half. Terms are called epochs. A node asks for pre-votes before it starts one, and gets none from a
 * follower that has fetched from its own leader.
 *
 * In Kafka a leader that has nothing new keeps the question for a while; here the follower waits before it asks again,
 * which takes as long. Logs are as in raft.h.
 *
 * A leader that resigns or is shut down sends EndQuorumEpoch, which ranks the followers by how much of its log they
 * have. The first asks for pre-votes at once; the others back off by rank. Here the message is sent once, and it makes
 * a follower willing to grant pre-votes. That stands in for the pre-vote of the old leader, which Kafka keeps running
 * during a shutdown until the next election.
 *
 * A leader that restarts sends EndQuorumEpoch too. It no longer knows its followers' logs, and so ranks none of them:
 * all ask for pre-votes at once.
 *
 * A former leader that hears of no successor moves to the next epoch before it asks for pre-votes.
 *
 * tests/protocols/test-kraft-recordings.c replays the logs of real controllers on this model. */

#pragma once

#include "core/protocol.h"

typedef enum
{
  KRAFT_VOTE,        /* "vote for me in this epoch", or "would you vote for me in the next one?" */
  KRAFT_VOTE_REPLY,
  KRAFT_BEGIN,       /* "I lead this epoch" */
  KRAFT_FETCH,       /* "what comes after this?" */
  KRAFT_FETCH_REPLY, /* "this is my log" */
  KRAFT_FENCED,      /* "your epoch is over" */
  KRAFT_WRITE,       /* a client's write on its way to the leader; the world's */
  KRAFT_END,         /* "I resign from this epoch" */
  KRAFT_N_MESSAGES
} KraftMessage;

/* ElectorMessage.values */
typedef enum
{
  KRAFT_EPOCH,
  KRAFT_LOG_LENGTH,
  KRAFT_LOG_EPOCH, /* of the last entry */
  KRAFT_RANK = 1,  /* in KRAFT_END: the receiver's place among the preferred successors, from 1; 0: there are none */
} KraftContent;

/* ElectorMessage.flags */
typedef enum
{
  KRAFT_FLAG_GRANTED = 1 << 0,
  KRAFT_FLAG_PRE_VOTE = 1 << 1,
} KraftFlag;

typedef enum
{
  KRAFT_TIMER_ELECTION, /* how long it waits for a leader, or for votes */
  KRAFT_TIMER_FETCH,    /* follower: until it gives its leader up */
  KRAFT_TIMER_NEXT,     /* follower: until it fetches again */
  KRAFT_TIMER_BEGIN,    /* leader: until it looks who does not fetch; after a restart: until it ends its epoch */
  KRAFT_TIMER_QUORUM,   /* leader: until it resigns */
  KRAFT_N_TIMERS
} KraftTimer;

typedef enum
{
  KRAFT_PARAMETER_ELECTION_TIMEOUT,
  KRAFT_PARAMETER_FETCH_TIMEOUT,
  KRAFT_PARAMETER_FETCH_WAIT,
  KRAFT_N_PARAMETERS
} KraftParameter;

/* In the order of the source: what each step is called in the listing, and why it runs. What it is good for stands in
 * data/listings/kraft_election.notes. */
#define ELECTOR_KRAFT_STEPS(STEP) \
  STEP (HIGHER_EPOCH, "higher-epoch", N_("learns of epoch {b} from node {a} and moves to it"), \
        .brief = N_("moves to epoch {b}")) \
  STEP (FETCH, "fetch", N_("fetches from node {a} (log length {b})"), .quiet = TRUE) \
  STEP (COMMIT, "commit", N_("commits entry {a}, which {b} of {c} nodes have confirmed"), .quiet = TRUE, \
        .brief = N_("commits entry {a}")) \
  STEP (ANNOUNCE, "announce", N_("announces epoch {a} to the nodes that are not fetching"), .quiet = TRUE) \
  STEP (BECOME_LEADER, "become-leader", N_("becomes the leader of epoch {a} and starts it with entry {b}"), \
        .brief = N_("becomes the leader of epoch {a}")) \
  STEP (START_ELECTION, "start-election", \
        N_("starts epoch {a}, votes for itself and requests votes from all nodes"), .starts_election = TRUE, \
        .brief = N_("starts an election for epoch {a}")) \
  STEP (ASK_PRE_VOTES, "ask-pre-votes", N_("requests pre-votes from all nodes after epoch {a}"), \
        .brief = N_("requests pre-votes")) \
  STEP (NO_CHANCE, "no-chance", N_("loses the pre-vote and waits again"), \
        .brief = N_("loses the pre-vote")) \
  STEP (OLD_CANDIDATE, "old-candidate", N_("rejects node {a}: epoch {b} is over"), \
        .brief = N_("rejects it: epoch {b} is over"), \
        .refusal = N_("epoch {b} is over")) \
  STEP (HAS_FETCHED, "has-fetched", N_("rejects the pre-vote of node {a}: its own leader has answered it"), \
        .brief = N_("rejects it: it has a leader"), \
        .refusal = N_("has a leader")) \
  STEP (ALREADY_VOTED, "already-voted", N_("rejects node {a}: it has already voted or found a leader in epoch {b}"), \
        .brief = N_("rejects it: it has voted or found a leader"), \
        .refusal = N_("has voted or has a leader")) \
  STEP (STALE_LOG, "stale-log", N_("rejects node {a}, whose log is out of date (length {b}, last epoch {c})"), \
        .brief = N_("rejects it: its own log is newer"), \
        .refusal = N_("own log is newer")) \
  STEP (GRANT_PRE_VOTE, "grant-pre-vote", N_("would vote for node {a}"), .brief = N_("grants its pre-vote")) \
  STEP (GRANT_VOTE, "grant-vote", N_("votes for node {a} in epoch {b}"), .brief = N_("grants its vote")) \
  STEP (LATE_VOTE, "late-vote", N_("ignores a late answer from node {a} for epoch {b}"), \
        .brief = N_("ignores this answer")) \
  STEP (REFUSED, "refused", N_("is rejected by node {a}"), .brief = N_("is rejected")) \
  STEP (COUNT_VOTE, "count-vote", N_("receives a vote from node {a} and has {b} of {c}"), \
        .brief = N_("has {b} of {c} votes")) \
  STEP (PRE_MAJORITY, "pre-majority", N_("wins the pre-vote with {a} of {b} votes")) \
  STEP (MAJORITY, "majority", N_("has {a} of {b} votes in epoch {c}, which is a majority")) \
  STEP (FOLLOW, "follow", N_("follows node {a}, the leader of epoch {b}")) \
  STEP (ANSWER_FETCH, "answer-fetch", N_("answers node {a}, which has {b} entries"), .quiet = TRUE, \
        .brief = N_("answers it")) \
  STEP (HEAR_LEADER, "hear-leader", N_("receives an answer from its leader, node {a}"), .quiet = TRUE, .brief = "") \
  STEP (COPY_LOG, "copy-log", N_("copies the log of node {a} (length {b})"), .brief = N_("copies its log")) \
  STEP (APPEND_WRITE, "append-write", N_("appends the write to its log as entry {a} in epoch {b}"), .quiet = TRUE, \
        .brief = N_("appends the write to its log as entry {a}")) \
  STEP (FENCE, "fence", N_("tells node {a} that epoch {b} is over")) \
  STEP (NO_FETCH, "no-fetch", N_("has had no answer from its leader within its fetch timeout"), \
        .brief = N_("times out waiting for a leader")) \
  STEP (NO_LEADER, "no-leader", N_("has not heard from a leader within its election timeout"), \
        .brief = N_("times out waiting for a leader")) \
  STEP (NO_MAJORITY, "no-majority", N_("did not get a majority of votes in time")) \
  STEP (RESIGN, "resign", N_("has had fetches from too few nodes and resigns from epoch {a}")) \
  STEP (LEAVE_EPOCH, "leave-epoch", N_("has led epoch {a}, knows of no successor and moves to epoch {b}")) \
  STEP (SHUT_DOWN, "shut-down", N_("resigns from epoch {a} before it stops")) \
  STEP (SUCCEED, "succeed", N_("learns that node {a} has resigned and that it is the preferred successor")) \
  STEP (BACK_OFF, "back-off", N_("learns that node {a} has resigned and backs off as successor number {b}")) \
  STEP (NO_SUCCESSOR, "no-successor", N_("has not heard from a successor of node {a} during its backoff")) \
  STEP (REJOIN, "rejoin", N_("follows node {a}, its stored leader of epoch {b}")) \
  STEP (BOOT, "boot", N_("starts and knows no leader"), .quiet = TRUE) \
  STEP (RECOVER, "recover", N_("recovers in epoch {a} with its vote and its log (length {b})")) \
  STEP (START_RESIGNED, "start-resigned", N_("led epoch {a} before it restarted and resigns from it")) \
  STEP (NO_PREFERENCE, "no-preference", N_("learns that node {a} has resigned without naming a successor")) \
  STEP (ANNOUNCE_END, "announce-end", N_("tells the other nodes that epoch {a} has ended"))

typedef enum
{
#define ELECTOR_KRAFT_NUMBER(name, ...) KRAFT_STEP_##name,
  ELECTOR_KRAFT_STEPS (ELECTOR_KRAFT_NUMBER)
  KRAFT_N_STEPS
} KraftStep;

/* What a node knows of another one. */
typedef struct
{
  guint8 granted; /* it votes, or would vote, for this node */
  guint8 refused;
  guint8 fetches; /* leader: it has fetched since the leader last looked */
  guint8 active;  /* leader: it has fetched since a majority last had */
  guint32 match;  /* leader: how long its log is */
} KraftPeer;

typedef struct
{
  ElectorRng rng;
  guint32 epoch;
  guint32 log_length;
  guint32 log_epoch;    /* of the last entry, 0 when there is none */
  ElectorNodeId vote;   /* for whom it voted in this epoch, or 0 */
  ElectorNodeId stored_leader; /* whom it has followed in this epoch, or 0 */
  guint8 led;           /* it leads this epoch, or did; the last that survives a crash */
  guint8 role;          /* ElectorRole */
  ElectorNodeId leader; /* whom it believes to lead this epoch, or 0 */
  guint8 fetched;       /* follower: its leader has answered it */
  guint8 backs_off;     /* follower: its leader has resigned, and the fetch timer measures the backoff */
  guint32 first;        /* leader: where its own entries begin */
  guint32 commit;       /* leader: how many entries a majority has, from there on */
  KraftPeer peers[];
} KraftState;

extern const ElectorProtocol elector_kraft;

void elector_kraft_step (gpointer state, const ElectorInput *input, ElectorEffects *effects);
