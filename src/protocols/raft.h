/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Raft's leader election: at most one leader in a term, by the votes of a majority.
 *
 * Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC 2014; Ongaro,
 * "Consensus: Bridging Theory and Practice", dissertation, Stanford 2014, chapters 3, 4.2.3, 6.2 and 9.6.
 *
 * A log entry is just its term; the content of a client's write does not matter here. There are two kinds of
 * replication:
 *
 *   - By default, each AppendEntries stands for the leader's whole log, whose last entry is of the leader's term. A
 *     node then stores only its log's length and last term. A receiver with the same last term keeps the longer log,
 *     and any other receiver takes the leader's.
 *   - With log-repair, it is that of Figure 2 of the paper. One AppendEntries carries entries of one term, and a
 *     rejection skips a whole conflicting term (section 5.3). If leader or follower has compacted the entry that is to
 *     be compared (see raft-log.h), the leader sends a snapshot.
 *
 * Reads use ReadIndex (dissertation, section 6.4). The leader numbers its requests for confirmation within its term, and
 * sends a new one for each read. The world keeps the read under that number, so the state has only counters. */

#pragma once

#include "core/protocol.h"
#include "protocols/raft-log.h"

typedef enum
{
  RAFT_PRE_VOTE,       /* "would you vote for me in the next term?" */
  RAFT_PRE_VOTE_REPLY, /* "I would", or not */
  RAFT_VOTE,           /* "vote for me in this term" */
  RAFT_VOTE_REPLY,     /* "you have my vote", or not */
  RAFT_APPEND,         /* "I lead this term, and this is my log" */
  RAFT_APPEND_REPLY,   /* "I have it", "your term is over", or "my log does not match" */
  RAFT_TIMEOUT_NOW,    /* "start an election at once" */
  RAFT_WRITE,          /* a client's write on its way to the leader; the world's */
  RAFT_READ,           /* likewise, a client's read */
  RAFT_READ_INDEX,       /* "are you still in my term?" */
  RAFT_READ_INDEX_REPLY, /* "I was when this request arrived" */
  RAFT_N_MESSAGES
} RaftMessage;

/* ElectorMessage.values. With log-repair, an AppendEntries describes the leader's log up to the last entry that it
 * carries. Its reply has the number of entries that match or, if it is a rejection, that may still match. */
typedef enum
{
  RAFT_TERM,
  RAFT_LOG_LENGTH,
  RAFT_LOG_TERM, /* of the last entry */
  RAFT_REQUEST = RAFT_LOG_LENGTH, /* of a ReadIndex and its reply: the number of the request */
} RaftContent;

/* ElectorMessage.extra, of an AppendEntries. The first two need log-repair. */
typedef enum
{
  RAFT_PREV_LOG_INDEX,
  RAFT_PREV_LOG_TERM,
  RAFT_LEADER_COMMIT,
} RaftExtraContent;

/* ElectorMessage.flags */
typedef enum
{
  RAFT_FLAG_GRANTED = 1 << 0,  /* a reply says yes */
  RAFT_FLAG_TRANSFER = 1 << 1, /* a request for a vote that the leader itself asked for */
  RAFT_FLAG_SNAPSHOT = 1 << 2, /* an AppendEntries includes all entries up to prevLogIndex; a reply asks for that */
  RAFT_FLAG_REQUESTED = 1 << 3, /* step-up: a pre-vote that no timeout has caused */
} RaftFlag;

typedef enum
{
  RAFT_TIMER_ELECTION,  /* how long it waits for a leader, or for votes */
  RAFT_TIMER_HEARTBEAT, /* leader: until its next heartbeat */
  RAFT_TIMER_LEASE,     /* follower: how long it stands by the leader that it has heard */
  RAFT_TIMER_QUORUM,    /* leader: until it counts who has answered */
  RAFT_TIMER_TRANSFER,  /* leader: how long it waits for its successor */
  RAFT_TIMER_PRIORITY,  /* follower: how long it leaves the lead to a lower node */
  RAFT_N_TIMERS
} RaftTimer;

/* What a node holds that other algorithms do not have. */
typedef enum
{
  RAFT_VALUE_SUCCESSOR, /* leader: to whom it is handing over, or 0 */
} RaftValue;

typedef enum
{
  RAFT_PARAMETER_HEARTBEAT,
  RAFT_PARAMETER_ELECTION_TIMEOUT,
  RAFT_N_PARAMETERS
} RaftParameter;

typedef enum
{
  RAFT_RULE_PRE_VOTE,
  RAFT_RULE_STICKINESS,
  RAFT_RULE_CHECK_QUORUM,
  RAFT_RULE_PRIORITIES,
  RAFT_RULE_FORGETS_VOTE,
  RAFT_RULE_COUNTS_STALE_VOTES,
  RAFT_RULE_LIVE_MAJORITY,
  RAFT_RULE_REFUSAL_RESETS_TIMER,
  RAFT_RULE_EQUAL_TIMEOUTS,
  RAFT_RULE_WRITES_ALONE,
  RAFT_RULE_LOG_REPAIR,
  RAFT_RULE_IGNORES_LOG,
  RAFT_RULE_COUNTS_REJECTIONS,
  RAFT_RULE_COMMITS_OLD_TERMS,
  RAFT_RULE_KEEPS_TIMEOUT,
  RAFT_RULE_TRANSFER_ON_SHUTDOWN,
  RAFT_RULE_QUORUM_TIMEOUT,
  RAFT_RULE_LOCAL_READS,
  RAFT_RULE_UNCOMMITTED_READS,
  RAFT_RULE_PRIMARY_READS,
  RAFT_RULE_READS_BEFORE_COMMIT,
  RAFT_RULE_READS_AFTER_CATCH_UP,
  RAFT_RULE_STEP_UP,
  RAFT_N_RULES
} RaftRule;

/* The rules with which logs are replicated entry by entry. */
enum
{
  RAFT_REPAIR_RULES = 1 << RAFT_RULE_LOG_REPAIR | 1 << RAFT_RULE_COMMITS_OLD_TERMS
};

/* The rules with which a leader without a majority steps down. */
enum
{
  RAFT_QUORUM_RULES = 1 << RAFT_RULE_CHECK_QUORUM | 1 << RAFT_RULE_QUORUM_TIMEOUT
};

/* What each step is called in the listing, and why it runs. Its explanation is in
 * data/listings/raft_election.notes. */
#define ELECTOR_RAFT_STEPS(STEP) \
  STEP (HIGHER_TERM, "higher-term", N_("learns of term {b} from node {a} and moves to it"), \
        .brief = N_("moves to term {b}")) \
  STEP (HEARTBEAT, "heartbeat", N_("sends its heartbeat for term {b}"), .quiet = TRUE) \
  STEP (COMMIT, "commit", N_("commits entry {a}, which {b} of {c} nodes have confirmed"), .quiet = TRUE, \
        .brief = N_("commits entry {a}")) \
  STEP (BECOME_LEADER, "become-leader", N_("becomes the leader of term {a}")) \
  STEP (APPEND_NOOP, "append-noop", N_("starts its term by appending entry {a} in term {b}"), .brief = "") \
  STEP (START_ELECTION, "start-election", \
        N_("starts an election for term {a} and votes for itself"), .starts_election = TRUE, \
        .brief = N_("starts an election for term {a}")) \
  STEP (ASK_VOTES, "ask-votes", N_("requests votes for term {a} from all nodes (log length {b})"), .brief = "") \
  STEP (ASK_PRE_VOTES, "ask-pre-votes", N_("requests pre-votes for term {a} from all nodes")) \
  STEP (NO_LEADER, "no-leader", N_("has not heard from a leader within its election timeout"), \
        .brief = N_("times out waiting for a leader")) \
  STEP (LIVE_MAJORITY, "live-majority", \
        N_("has the votes of {a} of the {b} nodes that answered and leads term {c} without a majority")) \
  STEP (NO_MAJORITY, "no-majority", N_("has only {a} of {b} votes and tries again"), \
        .brief = N_("has only {a} of {b} votes")) \
  STEP (PRE_VOTE_LEADER, "pre-vote-leader", N_("rejects the pre-vote of node {a}: it has a leader"), \
        .brief = N_("rejects it: it has a leader"), \
        .refusal = N_("has a leader")) \
  STEP (PRE_VOTE_TERM, "pre-vote-term", \
        N_("rejects the pre-vote of node {a} for term {b}: it is already in term {c}"), \
        .brief = N_("rejects it: it is already in term {c}"), \
        .refusal = N_("already in term {c}")) \
  STEP (PRE_VOTE_LOG, "pre-vote-log", \
        N_("rejects the pre-vote of node {a}, whose log is out of date (length {b}, last term {c})"), \
        .brief = N_("rejects it: its own log is newer"), \
        .refusal = N_("own log is newer")) \
  STEP (GRANT_PRE_VOTE, "grant-pre-vote", N_("would vote for node {a} in term {b}"), \
        .brief = N_("grants its pre-vote")) \
  STEP (STAND_BY_LEADER, "stand-by-leader", N_("ignores node {a}, because it is the leader or has recently heard " \
                                               "from one"), .brief = N_("ignores it: it has a leader")) \
  STEP (OLD_CANDIDATE, "old-candidate", N_("rejects node {a}: term {b} is over"), \
        .brief = N_("rejects it: term {b} is over"), \
        .refusal = N_("already in term {c}")) \
  STEP (ALREADY_VOTED, "already-voted", \
        N_("rejects node {a}: it already voted for node {b} in term {c}"), \
        .brief = N_("rejects it: it already voted for node {b}"), \
        .refusal = N_("voted for {b}")) \
  STEP (STALE_LOG, "stale-log", N_("rejects node {a}, whose log is out of date (length {b}, last term {c})"), \
        .brief = N_("rejects it: its own log is newer"), \
        .refusal = N_("own log is newer")) \
  STEP (GRANT_VOTE, "grant-vote", N_("votes for node {a} in term {b}"), .brief = N_("grants its vote")) \
  STEP (LATE_VOTE, "late-vote", N_("ignores a late answer from node {a} for term {b}"), \
        .brief = N_("ignores this answer")) \
  STEP (REFUSED, "refused", N_("is rejected by node {a}"), .brief = N_("is rejected")) \
  STEP (COUNT_PRE_VOTE, "count-pre-vote", N_("receives a pre-vote from node {a} and has {b} of {c}"), \
        .brief = N_("has {b} of {c} pre-votes")) \
  STEP (PRE_MAJORITY, "pre-majority", N_("wins the pre-vote with {a} of {b} votes and starts term {c}"), \
        .brief = N_("wins the pre-vote")) \
  STEP (COUNT_VOTE, "count-vote", N_("receives a vote from node {a} and has {b} of {c}"), \
        .brief = N_("has {b} of {c} votes")) \
  STEP (MAJORITY, "majority", N_("has {a} of {b} votes in term {c}, which is a majority")) \
  STEP (OLD_LEADER, "old-leader", N_("rejects node {a}, the leader of term {b}, because term {c} has begun"), \
        .brief = N_("rejects it: term {b} is over"), \
        .refusal = N_("already in term {c}")) \
  STEP (FOLLOW, "follow", N_("follows node {a}, the leader of term {b}"), .brief = N_("follows it")) \
  STEP (HEAR_LEADER, "hear-leader", N_("receives a heartbeat from its leader, node {a}"), .quiet = TRUE, .brief = "") \
  STEP (COPY_LOG, "copy-log", N_("copies the log of node {a} (length {b})"), .brief = N_("copies its log")) \
  STEP (NO_WRITES, "no-writes", N_("accepts no writes while it transfers leadership to node {a}")) \
  STEP (ACCEPT_ALONE, "accept-alone", N_("accepts the write in term {a} without replicating it"), .quiet = TRUE) \
  STEP (APPEND_WRITE, "append-write", N_("appends the write to its log as entry {a} in term {b}"), .quiet = TRUE, \
        .brief = N_("appends the write to its log as entry {a}")) \
  STEP (LATE_REPLY, "late-reply", N_("ignores the answer from node {a}, because it is from term {b}"), .quiet = TRUE, \
        .brief = N_("ignores this answer")) \
  STEP (HEAR_FOLLOWER, "hear-follower", N_("learns that node {a} has {b} of {c} entries"), .quiet = TRUE) \
  STEP (QUORUM, "quorum", N_("has heard from {a} of {b} nodes and remains the leader"), .quiet = TRUE) \
  STEP (NO_QUORUM, "no-quorum", N_("has heard from only {a} of {b} nodes and steps down in term {c}")) \
  STEP (SAME_SUCCESSOR, "same-successor", N_("is already transferring leadership to node {a}")) \
  STEP (STAY, "stay", N_("remains the leader")) \
  STEP (TRANSFER, "transfer", N_("starts to transfer leadership to node {a} and sends its log")) \
  STEP (HAND_OVER, "hand-over", N_("tells node {a} to take over, because that node’s log is up to date")) \
  STEP (TRANSFER_FAILED, "transfer-failed", N_("aborts the transfer to node {a} and remains the leader")) \
  STEP (TIMEOUT_NOW, "timeout-now", N_("takes over, because node {a} asks it to"), .brief = "") \
  STEP (LATE_TIMEOUT_NOW, "late-timeout-now", N_("does not take over from node {a}, which led term {b}")) \
  STEP (LEASE_ENDS, "lease-ends", N_("has not heard from its leader recently and considers candidates " \
                                     "again"), .quiet = TRUE, .brief = N_("considers candidates again")) \
  STEP (TAKE_OVER, "take-over", N_("has a higher priority than its leader, node {a}, and challenges it")) \
  STEP (BOOT, "boot", N_("starts as a follower"), .quiet = TRUE) \
  STEP (RECOVER, "recover", N_("recovers in term {a} with its vote and its log (length {c})")) \
  STEP (FORGET_VOTE, "forget-vote", N_("has forgotten that it voted for node {a} in term {b}")) \
  STEP (IGNORE_LOG, "ignore-log", \
        N_("ignores that the log of node {a} is out of date (length {b}, last term {c})")) \
  STEP (MISSING_ENTRY, "missing-entry", N_("rejects AppendEntries from node {a}: it has no entry {b}"), \
        .brief = N_("rejects it: it has no entry {b}"), \
        .refusal = N_("no entry {b}")) \
  STEP (WRONG_TERM, "wrong-term", N_("rejects AppendEntries from node {a}: its entry {b} is not from term {c}"), \
        .brief = N_("rejects it: its entry {b} differs"), \
        .refusal = N_("entry {b} differs")) \
  STEP (DELETE_ENTRIES, "delete-entries", \
        N_("deletes its entries from index {b} on, which conflict with the log of node {a}"), \
        .brief = N_("deletes its entries from index {b} on")) \
  STEP (APPEND_ENTRIES, "append-entries", N_("appends entries of term {c} from node {a}, up to index {b}"), \
        .brief = N_("appends entries up to index {b}")) \
  STEP (INSTALL_SNAPSHOT, "install-snapshot", N_("replaces its log with a snapshot from node {a} (length {b})")) \
  STEP (LEARN_COMMIT, "learn-commit", N_("learns from node {a} that entry {b} is committed"), .quiet = TRUE, \
        .brief = N_("learns that entry {b} is committed")) \
  STEP (REJECTED, "rejected", N_("learns that node {a} has rejected an AppendEntries"), .quiet = TRUE) \
  STEP (BACK_UP, "back-up", N_("lowers nextIndex for node {a} to {b} and tries again")) \
  STEP (SEND_MORE, "send-more", N_("sends node {a} the next entries, from index {b}"), .quiet = TRUE) \
  STEP (COUNT_REJECTION, "count-rejection", N_("mistakes the rejection from node {a} for a success")) \
  STEP (COMMIT_OLD, "commit-old", N_("counts the replicas of entry {a}, although it is from the earlier term {b}")) \
  STEP (SHUT_DOWN, "shut-down", N_("tells node {a} to take over before it stops")) \
  STEP (CATCH_UP, "catch-up", N_("catches up with the log of node {a} (length {b})")) \
  STEP (FORWARD_READ, "forward-read", N_("leaves read {a} to the leader"), .quiet = TRUE) \
  STEP (REFUSE_READ, "refuse-read", N_("refuses read {a}, because only a leader answers reads"), .quiet = TRUE) \
  STEP (READ_LOCALLY, "read-locally", N_("answers read {a} at once, from its commit index {b}"), .quiet = TRUE) \
  STEP (READ_UNCOMMITTED, "read-uncommitted", \
        N_("answers read {a} at once, from the end of its log (length {b})"), .quiet = TRUE) \
  STEP (HOLD_READ, "hold-read", N_("holds read {a} until a majority confirms request {b}"), .quiet = TRUE, \
        .brief = N_("holds read {a} for a confirmation")) \
  STEP (ASK_READ_INDEX, "ask-read-index", \
        N_("asks all nodes to confirm term {a} (request {b})"), .quiet = TRUE) \
  STEP (OLD_READ_INDEX, "old-read-index", N_("does not confirm node {a}: term {b} is over"), .quiet = TRUE) \
  STEP (CONFIRM_LEADER, "confirm-leader", N_("confirms term {b} to node {a} (request {c})"), .quiet = TRUE, \
        .brief = N_("confirms term {b}")) \
  STEP (LATE_CONFIRMATION, "late-confirmation", \
        N_("ignores the confirmation from node {a}, because it no longer leads term {b}"), .quiet = TRUE, \
        .brief = N_("ignores this answer")) \
  STEP (COUNT_CONFIRMATION, "count-confirmation", N_("learns that node {a} has confirmed request {b}"), .quiet = TRUE) \
  STEP (AWAIT_COMMIT, "await-commit", N_("answers no read until it has committed an entry of term {a}"), .quiet = TRUE) \
  STEP (ANSWER_READS, "answer-reads", \
        N_("has a majority for request {a}, and answers from its commit index {b}"), .quiet = TRUE, \
        .brief = N_("has a majority for request {a}")) \
  STEP (AWAIT_CATCH_UP, "await-catch-up", \
        N_("holds read {a} until it has caught up with the cluster"), .quiet = TRUE) \
  STEP (ANSWER_HELD_READS, "answer-held-reads", \
        N_("has caught up, and answers from its commit index {a}"), .quiet = TRUE)

typedef enum
{
#define ELECTOR_RAFT_NUMBER(name, ...) RAFT_STEP_##name,
  ELECTOR_RAFT_STEPS (ELECTOR_RAFT_NUMBER)
  RAFT_N_STEPS
} RaftStep;

/* What a node knows of another one. */
typedef struct
{
  guint8 granted;  /* it votes, or would vote, for this node in this term */
  guint8 answered; /* majority-of-live-nodes: it has answered this node's request in this term */
  guint8 active;   /* check-quorum, leader: it has answered since the last count */
  guint8 padding;
  guint32 match;   /* leader: matchIndex, the number of entries that it is known to share with the leader */
  guint32 next;    /* log-repair, leader: nextIndex, the first entry to send to it */
  guint32 confirmed; /* leader: the last request of this term that it has confirmed */
} RaftPeer;

typedef struct
{
  ElectorRng rng;
  guint32 term;
  guint32 log_length;
  guint32 log_term;   /* of the last entry, 0 when there is none */
  RaftRuns runs;      /* log-repair: the terms of the entries */
  ElectorNodeId vote; /* for whom it voted in this term, or 0; the last that survives a crash */
  guint8 role;        /* ElectorRole */
  guint8 lease : 1;   /* it has heard a leader less than the shortest election timeout ago */
  guint8 has_drawn : 1; /* keeps-timeout: it has drawn an election timeout since its term or role last changed */
  guint8 holds_reads : 1; /* reads-after-catch-up: reads wait until it has caught up */
  ElectorNodeId leader; /* whom it believes to lead this term, or 0 */
  ElectorNodeId successor; /* leader: to whom it is handing over, or 0 */
  guint32 first;  /* leader: where its own entries begin */
  guint32 commit; /* commitIndex; in the model checker, only a leader has one without log-repair */
  guint32 request;  /* leader: the number of its last ReadIndex */
  guint32 answered; /* leader: it has answered the reads up to this request */
  guint32 awaited;  /* reads-after-catch-up: the commit index at which it has caught up; 0 while that is unknown */
  /* transfer-on-shutdown, leader: of the followers with the highest matchIndex, the one that answered last; or 0 */
  ElectorNodeId best;
  guint16 padding;
  RaftPeer peers[];
} RaftState;

extern const ElectorProtocol elector_raft;

void elector_raft_step (gpointer state, const ElectorInput *input, ElectorEffects *effects);
void elector_raft_rename (gpointer state, guint n_nodes, const ElectorNodeId *names);
