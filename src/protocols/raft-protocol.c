/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What Raft's election is called, what can be set, and what it promises.
 *
 * With keeps-timeout, a simulated node keeps its random timeout when it restarts its timer. The model checker lets
 * the node draw a new timeout each time, and does the same for self.after_same in Python.
 *
 * With quorum-timeout, the leader counts replies until a majority has answered, and does not record when each reply
 * came. It can therefore step down later than a MongoDB primary, by less than one timeout. */

#include "protocols/raft.h"

#include "core/deciding-values.h"

#include <glib/gi18n-lib.h>

static const char *const messages[RAFT_N_MESSAGES] = {
  [RAFT_PRE_VOTE] = "PRE-VOTE",     [RAFT_PRE_VOTE_REPLY] = "PRE-VOTE-REPLY", [RAFT_VOTE] = "VOTE",
  [RAFT_VOTE_REPLY] = "VOTE-REPLY", [RAFT_APPEND] = "APPEND",                 [RAFT_APPEND_REPLY] = "APPEND-REPLY",
  [RAFT_TIMEOUT_NOW] = "TIMEOUT-NOW", [RAFT_WRITE] = "WRITE",               [RAFT_READ] = "READ",
  [RAFT_READ_INDEX] = "READ-INDEX", [RAFT_READ_INDEX_REPLY] = "READ-INDEX-REPLY",
};

/* The calls have the names of the paper and the dissertation. */
static const char *const message_names[RAFT_N_MESSAGES] = {
  [RAFT_PRE_VOTE] = "PreVote",       [RAFT_PRE_VOTE_REPLY] = "PreVoteReply",
  [RAFT_VOTE] = "RequestVote",       [RAFT_VOTE_REPLY] = "Vote",
  [RAFT_APPEND] = "AppendEntries",   [RAFT_APPEND_REPLY] = "AppendEntriesReply",
  [RAFT_TIMEOUT_NOW] = "TimeoutNow", [RAFT_WRITE] = "ClientRequest",
  [RAFT_READ] = "ClientQuery",       [RAFT_READ_INDEX] = "ReadIndex",
  [RAFT_READ_INDEX_REPLY] = "ReadIndexReply",
};

static const guint8 meanings[RAFT_N_MESSAGES] = {
  [RAFT_PRE_VOTE] = ELECTOR_MEANING_QUESTION, [RAFT_PRE_VOTE_REPLY] = ELECTOR_MEANING_YES,
  [RAFT_VOTE] = ELECTOR_MEANING_QUESTION,     [RAFT_VOTE_REPLY] = ELECTOR_MEANING_YES,
  [RAFT_APPEND] = ELECTOR_MEANING_ALIVE,      [RAFT_APPEND_REPLY] = ELECTOR_MEANING_HEARD,
  [RAFT_WRITE] = ELECTOR_MEANING_WRITE,
};

#define TERM { "term", N_("term"), ELECTOR_VALUE_TERM }
#define LOG_LENGTH { "log_length", N_("log entries"), ELECTOR_VALUE_NUMBER }
#define LOG_TERM { "log_term", N_("last entry’s term"), ELECTOR_VALUE_TERM }
#define REQUEST { "request", N_("request"), ELECTOR_VALUE_NUMBER }

static const ElectorValue contents[RAFT_N_MESSAGES][ELECTOR_MAX_VALUES] = {
  [RAFT_PRE_VOTE] = { TERM, LOG_LENGTH, LOG_TERM },
  [RAFT_PRE_VOTE_REPLY] = { TERM },
  [RAFT_VOTE] = { TERM, LOG_LENGTH, LOG_TERM },
  [RAFT_VOTE_REPLY] = { TERM },
  [RAFT_APPEND] = { TERM, LOG_LENGTH, LOG_TERM },
  [RAFT_APPEND_REPLY] = { TERM, LOG_LENGTH },
  [RAFT_TIMEOUT_NOW] = { TERM },
  [RAFT_READ] = { { "read", N_("read"), ELECTOR_VALUE_NUMBER } },
  [RAFT_READ_INDEX] = { TERM, REQUEST },
  [RAFT_READ_INDEX_REPLY] = { TERM, REQUEST },
};

static const ElectorValue extra_contents[RAFT_N_MESSAGES][ELECTOR_MAX_EXTRA_VALUES] = {
  [RAFT_APPEND] = { [RAFT_PREV_LOG_INDEX] = { "prev_log_index", N_("prevLogIndex"), ELECTOR_VALUE_NUMBER },
                    [RAFT_PREV_LOG_TERM] = { "prev_log_term", N_("prevLogTerm"), ELECTOR_VALUE_TERM },
                    [RAFT_LEADER_COMMIT] = { "leader_commit", N_("leaderCommit"), ELECTOR_VALUE_NUMBER } },
  [RAFT_TIMEOUT_NOW] = { LOG_LENGTH },
};

/* Words for files; people read them translated. */
static const char *const timers[RAFT_N_TIMERS] = {
  [RAFT_TIMER_ELECTION] = N_("election"), [RAFT_TIMER_HEARTBEAT] = N_("heartbeat"), [RAFT_TIMER_LEASE] = N_("lease"),
  [RAFT_TIMER_QUORUM] = N_("quorum"),     [RAFT_TIMER_TRANSFER] = N_("transfer"),
  [RAFT_TIMER_PRIORITY] = N_("priority"),
};

/* The network's standard delay is at most 70 ms. A range of ten times that keeps split votes rare (dissertation,
 * section 9.3: 10 to 20 times the latency). */
static const ElectorParameter parameters[RAFT_N_PARAMETERS] = {
  [RAFT_PARAMETER_HEARTBEAT] = { "heartbeat", N_("how often the leader sends AppendEntries"),
                                 { 100 * ELECTOR_MSEC, 100 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE,
                                 .title = N_("Heartbeat") },
  [RAFT_PARAMETER_ELECTION_TIMEOUT] = { "election-timeout",
                                        N_("how long a node waits for a leader or for votes; drawn at random each "
                                           "time"),
                                        { 600 * ELECTOR_MSEC, 1200 * ELECTOR_MSEC }, ELECTOR_MSEC, TRUE,
                                        .timeout = ELECTOR_TIMEOUT_LEADER,
                                        .title = N_("Election timeout") },
};

static const ElectorRule rules[RAFT_N_RULES] = {
  [RAFT_RULE_PRE_VOTE] = { "pre-vote",
    N_("a node checks whether it could win before it starts a new term"),
    N_("A node starts a new term at once."),
    N_("Adds: a node that reconnects does not depose a healthy leader"),
    .title = N_("Pre-vote"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RAFT_RULE_STICKINESS] = { "leader-stickiness",
    N_("a node that has recently heard from its leader ignores candidates"),
    N_("A node considers every candidate."),
    N_("Adds: a node that can send but not receive cannot depose the leader"),
    .title = N_("Leader stickiness"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RAFT_RULE_CHECK_QUORUM] = { "check-quorum",
    N_("a leader that does not hear from a majority steps down"),
    N_("A leader leads until it learns of a newer term."),
    N_("Adds: an isolated leader steps down"),
    .title = N_("Check quorum"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RAFT_RULE_PRIORITIES] = { "priorities",
    N_("a higher node takes over from a lower one, and having a leader is no reason to reject a pre-vote"),
    N_("All nodes have the same priority."),
    N_("Adds: the highest node is the preferred leader"), TRUE, "mongodb",
    .title = N_("Priority takeover"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RAFT_RULE_FORGETS_VOTE] = { "forgets-vote",
    N_("a node forgets its vote when it crashes"),
    N_("A node remembers its vote, even after a crash."),
    N_("Breaks: one vote per node per term"),
    .title = N_("Vote not persisted"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_COUNTS_STALE_VOTES] = { "counts-stale-votes",
    N_("a candidate also counts votes from earlier terms"),
    N_("A candidate counts only votes from the current term."),
    N_("Breaks: at most one leader per term"),
    .title = N_("Stale votes counted"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_LIVE_MAJORITY] = { "majority-of-live-nodes",
    N_("a majority of the live nodes is enough"),
    N_("A majority is more than half of all nodes, not only of the live ones."),
    N_("Breaks: at most one leader per term"),
    .title = N_("Quorum of live nodes"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_REFUSAL_RESETS_TIMER] = { "refusal-resets-timer",
    N_("a node that rejects a candidate resets its election timer"),
    N_("Rejecting a candidate does not reset the election timer."),
    N_("Breaks: a candidate that cannot win does not delay the others"),
    .title = N_("Timer reset on rejection"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_EQUAL_TIMEOUTS] = { "equal-timeouts",
    N_("all election timeouts are the same"),
    N_("Election timeouts are randomized."),
    N_("Breaks: split votes are rare, so a leader is elected quickly"),
    .title = N_("No randomized timeouts"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_WRITES_ALONE] = { "writes-alone",
    N_("a leader writes to a shared resource, and not to its log"),
    N_("A leader accepts a write only when a majority has it."),
    N_("Breaks: every later leader has all accepted writes"),
    .title = N_("Writes bypass the log"), .kind = ELECTOR_RULE_KIND_BUG, .excludes_reads = TRUE },
  [RAFT_RULE_LOG_REPAIR] = { "log-repair",
    N_("a leader finds where a follower’s log diverges and sends only the entries from there on"),
    N_("Each AppendEntries carries the leader’s whole log."),
    N_("Adds: the paper’s consistency check and nextIndex"),
    .title = N_("Log repair"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RAFT_RULE_IGNORES_LOG] = { "ignores-log",
    N_("a node also votes for a candidate whose log is out of date"),
    N_("A node votes only for a candidate whose log is at least as up to date as its own."),
    N_("Breaks: every later leader has all committed entries"),
    .title = N_("No election restriction"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_COUNTS_REJECTIONS] = { "counts-rejections",
    N_("a leader counts a rejected AppendEntries as a success"),
    N_("A leader counts only the followers that have accepted its entries."),
    N_("Breaks: a majority stores every committed entry"),
    .title = N_("Rejections counted as replicas"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_COMMITS_OLD_TERMS] = { "commits-old-terms",
    N_("a leader commits entries of earlier terms by counting replicas; implies log-repair"),
    N_("A leader commits entries of earlier terms only together with one of its own."),
    N_("Breaks: every later leader has all committed entries"), .implies = 1u << RAFT_RULE_LOG_REPAIR,
    .title = N_("No commit restriction"), .kind = ELECTOR_RULE_KIND_BUG },
  [RAFT_RULE_KEEPS_TIMEOUT] = { "keeps-timeout",
    N_("a node draws a new election timeout only when its term or role changes, as in etcd"),
    N_("A node draws a new election timeout each time it restarts the timer."),
    N_("Adds: repeated short stalls depose fewer leaders"),
    .title = N_("Timeout kept within a term"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RAFT_RULE_TRANSFER_ON_SHUTDOWN] = { "transfer-on-shutdown",
    N_("a leader that is shut down tells its most up-to-date follower to take over"),
    N_("A leader that is shut down just stops."),
    N_("Adds: a planned restart does not cost an election timeout"),
    .title = N_("Leadership transfer on shutdown"), .kind = ELECTOR_RULE_KIND_FEATURE, .is_for_shutdown = TRUE },
  [RAFT_RULE_QUORUM_TIMEOUT] = { "quorum-timeout",
    N_("a leader steps down one election timeout after it last heard from a majority, as in MongoDB; implies "
       "check-quorum"),
    N_("With check-quorum, a leader counts its followers only once per election timeout."),
    N_("Adds: an isolated leader steps down after one timeout instead of up to two"),
    .implies = 1u << RAFT_RULE_CHECK_QUORUM, .title = N_("Quorum timeout"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RAFT_RULE_LOCAL_READS] = { "local-reads",
    N_("any node answers a read at once, from its commit index, so the answer can be stale"),
    N_("The leader answers a read only after a majority has confirmed its leadership."),
    N_("Adds: reads without a majority, which can be stale"),
    .title = N_("Local reads"), .kind = ELECTOR_RULE_KIND_FEATURE, .is_for_reads = TRUE },
  [RAFT_RULE_UNCOMMITTED_READS] = { "uncommitted-reads",
    N_("a leader answers a read at once, from the end of its log, even with a write that is later discarded"),
    N_("A read returns only a committed write."),
    N_("Adds: reads without a majority, which can be stale or return a write that is later discarded"),
    .title = N_("Uncommitted reads"), .kind = ELECTOR_RULE_KIND_FEATURE, .is_for_reads = TRUE,
    .reads_uncommitted = TRUE },
  [RAFT_RULE_PRIMARY_READS] = { "primary-reads",
    N_("a node that does not lead refuses reads, as in MongoDB"),
    N_("A follower forwards a read to its leader."),
    N_("Adds: a client learns that it has asked the wrong node"),
    .title = N_("Reads at the leader only"), .kind = ELECTOR_RULE_KIND_FEATURE, .is_for_reads = TRUE },
  [RAFT_RULE_READS_BEFORE_COMMIT] = { "reads-before-commit",
    N_("a new leader answers reads before it has committed an entry of its own term"),
    N_("A new leader answers reads only after it has committed an entry of its own term."),
    N_("Breaks: reads are linearizable"),
    .title = N_("Reads before the first commit"), .kind = ELECTOR_RULE_KIND_BUG, .is_for_reads = TRUE },
  [RAFT_RULE_READS_AFTER_CATCH_UP] = { "reads-after-catch-up",
    N_("with local-reads, a node that has started holds reads until it has caught up with a leader, as in etcd"),
    N_("With local-reads, a node that has restarted answers from commit index 0 until it hears from a leader."),
    N_("Adds: a restart does not make a node return an older value"),
    .title = N_("Local reads only after catching up"), .kind = ELECTOR_RULE_KIND_FEATURE, .is_for_reads = TRUE },
  [RAFT_RULE_STEP_UP] = { "step-up",
    N_("having a leader is no reason to reject the pre-vote of a requested election, as in MongoDB"),
    N_("A node that has a leader also rejects the pre-vote of a requested election."),
    N_("Adds: a requested election can replace a working leader despite pre-vote"),
    .title = N_("Step-up on request"), .kind = ELECTOR_RULE_KIND_FEATURE },
};

/* A heartbeat has to come before the shortest timeout runs out, and a question and its answer have to fit into what
 * the others' timeouts are apart (dissertation, section 9.3). A bound that is too tight for any delay is negative. */
static ElectorTime
get_delay_bound (const ElectorConfig *config)
{
  ElectorRange heartbeat = config->parameters[RAFT_PARAMETER_HEARTBEAT];
  ElectorRange election = config->parameters[RAFT_PARAMETER_ELECTION_TIMEOUT];

  return MIN (election.low - heartbeat.high, election.low / 5);
}

/* Raft elects with a probability only: each try fails with the probability of a split vote. After ten timeouts
 * something is wrong. */
static ElectorTime
get_settle_time (const ElectorConfig *config)
{
  return 10 * config->parameters[RAFT_PARAMETER_ELECTION_TIMEOUT].high;
}

static guint32
get_persistent_fields (const ElectorConfig *config)
{
  guint32 fields = 1u << ELECTOR_FIELD_TERM | 1u << ELECTOR_FIELD_LOG_LENGTH | 1u << ELECTOR_FIELD_LOG_TERM;

  return elector_config_has_rule (config, RAFT_RULE_FORGETS_VOTE) ? fields : fields | 1u << ELECTOR_FIELD_VOTE;
}

static guint32
get_spare_messages (const ElectorConfig *config)
{
  guint32 types = 1u << RAFT_TIMEOUT_NOW | 1u << RAFT_READ_INDEX | 1u << RAFT_READ_INDEX_REPLY;

  return elector_config_has_rule (config, RAFT_RULE_PRE_VOTE)
           ? types
           : types | 1u << RAFT_PRE_VOTE | 1u << RAFT_PRE_VOTE_REPLY;
}

/* Without log-repair, leaderCommit is the only extra value of a heartbeat, and would add two records to each. */
static guint64
get_terse_messages (const ElectorConfig *config)
{
  return (config->rules & RAFT_REPAIR_RULES) == 0 ? 1u << RAFT_APPEND : 0;
}

/* The rule switches with which a term can have two leaders. */
#define BREAKS_TERMS \
  (1u << RAFT_RULE_FORGETS_VOTE | 1u << RAFT_RULE_COUNTS_STALE_VOTES | 1u << RAFT_RULE_LIVE_MAJORITY)

/* The rule switches with which a committed entry can be overwritten. That can also happen while an acknowledgment is in
 * flight, so each of them can make a leader commit an entry that a majority no longer stores. */
#define BREAKS_COMMITS \
  (BREAKS_TERMS | 1u << RAFT_RULE_IGNORES_LOG | 1u << RAFT_RULE_COUNTS_REJECTIONS | 1u << RAFT_RULE_COMMITS_OLD_TERMS)

/* A leader accepts only writes of its own term, and those are safe even if it also commits older entries. */
#define BREAKS_WRITES ((BREAKS_COMMITS & ~(1u << RAFT_RULE_COMMITS_OLD_TERMS)) | 1u << RAFT_RULE_WRITES_ALONE)

/* A lost write makes later reads stale. So can a commit index that points at entries that were overwritten. */
#define BREAKS_READS \
  (BREAKS_WRITES | BREAKS_COMMITS | 1u << RAFT_RULE_LOCAL_READS | 1u << RAFT_RULE_UNCOMMITTED_READS \
   | 1u << RAFT_RULE_READS_BEFORE_COMMIT)

static const ElectorPromise leaders_of_one_term = {
  ELECTOR_PROMISE_NEVER, N_("Raft does not rule out two leaders. With this bug, they can even have the same term.")
};

static const ElectorPromise stability_with_switches = {
  ELECTOR_PROMISE_MAJORITY,
  N_("With pre-vote and leader stickiness, Raft guarantees that a leader stays in office while it can reach a majority "
     "and messages arrive in time."),
  BREAKS_TERMS | 1u << RAFT_RULE_EQUAL_TIMEOUTS | 1u << RAFT_RULE_PRIORITIES | 1u << RAFT_RULE_STEP_UP
};

static const ElectorPromise *
get_promise (const ElectorConfig *config, ElectorProperty property)
{
  if (property == ELECTOR_PROPERTY_STABILITY && elector_config_has_rule (config, RAFT_RULE_PRE_VOTE)
      && elector_config_has_rule (config, RAFT_RULE_STICKINESS))
    return &stability_with_switches;
  if (property == ELECTOR_PROPERTY_SINGLE_LEADER && (config->rules & BREAKS_TERMS) != 0)
    return &leaders_of_one_term;
  return &elector_raft.promises[property];
}

static const ElectorStep steps[RAFT_N_STEPS] = { ELECTOR_RAFT_STEPS (ELECTOR_STEP) };

/* A sentence for an event in which both steps ran. */
#define BEAT(step_, with_, ...) { .step = RAFT_STEP_##step_, .with = RAFT_STEP_##with_, __VA_ARGS__ }

/* Likewise, under one more condition. */
#define BEAT_IF(condition_, step_, with_, ...) \
  { .condition = ELECTOR_BEAT_IF_##condition_, .step = RAFT_STEP_##step_, .with = RAFT_STEP_##with_, __VA_ARGS__ }

static const ElectorBeatText beats[] = {
  BEAT_IF (LED, HIGHER_TERM, HIGHER_TERM, N_("{Nodes} learns of term {b} and steps down."),
           .asserts = "message-term={b} term={b} steps-down"),
  BEAT (MAJORITY, MAJORITY, N_("{a} of {b} votes are enough, so {nodes} leads term {c}."),
        .asserts = "votes={a} cluster-size={b} majority={a} term={c} becomes-leader"),
  BEAT (LIVE_MAJORITY, LIVE_MAJORITY, N_("{Nodes} counts only live nodes and leads term {c}."),
        .asserts = "votes={a} minority={a} term={c} becomes-leader"),
  BEAT (BECOME_LEADER, START_ELECTION, N_("{Nodes} needs no other vote and leads term {a}."),
        .asserts = "cluster-size=1 term={a} becomes-leader"),
  BEAT (FORGET_VOTE, FORGET_VOTE, N_("{Nodes} recovers and has forgotten its vote."),
        N_("{Nodes} recover and have forgotten their votes."),
        .asserts = "record=recover has-voted rule=forgets-vote"),
  BEAT (RECOVER, RECOVER, N_("{Nodes} recovers and looks for a leader."),
        N_("{Nodes} recover and look for a leader."),
        .asserts = "record=recover role=follower"),
  BEAT (ASK_VOTES, PRE_MAJORITY, N_("{Nodes} wins the pre-vote and starts term {a}."),
        .asserts = "pre-vote-majority=PRE-VOTE-REPLY term={a} asks-all=VOTE"),
  BEAT (ASK_VOTES, TIMEOUT_NOW, N_("{Nodes} is told to take over and requests votes."),
        .asserts = "receives=TIMEOUT-NOW asks-all=VOTE"),
  BEAT (ASK_PRE_VOTES, TAKE_OVER, N_("{Nodes} has a higher priority than its leader and challenges it."),
        .asserts = "outranks-leader asks-all=PRE-VOTE"),
  BEAT (ASK_VOTES, TAKE_OVER, N_("{Nodes} has a higher priority than its leader and challenges it."),
        .asserts = "outranks-leader asks-all=VOTE"),
  BEAT (ASK_VOTES, NO_LEADER, N_("{Nodes} times out and requests votes for term {a}."),
        N_("{Nodes} time out and request votes for term {a}."),
        N_("All {n} nodes request votes for term {a}."),
        .asserts = "timeout=election term={a} asks-all=VOTE"),
  BEAT (ASK_VOTES, NO_MAJORITY, N_("{Nodes} did not win and tries again in term {a}."),
        N_("{Nodes} did not win and try again in term {a}."),
        N_("All {n} nodes request votes for term {a}."),
        .asserts = "timeout=election was-candidate term={a} asks-all=VOTE"),
  BEAT (ASK_VOTES, ASK_VOTES, N_("{Nodes} starts early and requests votes for term {a}."),
        N_("{Nodes} start early and request votes for term {a}."),
        .asserts = "record=campaign term={a} asks-all=VOTE"),
  BEAT (ASK_PRE_VOTES, NO_LEADER, N_("{Nodes} times out and requests pre-votes."),
        N_("{Nodes} time out and request pre-votes."),
        .asserts = "timeout=election asks-all=PRE-VOTE"),
  BEAT (ASK_PRE_VOTES, ASK_PRE_VOTES, N_("{Nodes} requests pre-votes."),
        N_("{Nodes} request pre-votes."),
        .asserts = "asks-all=PRE-VOTE"),
  BEAT (GRANT_VOTE, IGNORE_LOG, N_("{Nodes} votes for {peers}, whose log is out of date."),
        N_("{Nodes} vote for {peers}, whose log is out of date."),
        .asserts = "grants=VOTE-REPLY voted-for-peer peer-log-behind"),
  BEAT (GRANT_VOTE, GRANT_VOTE, N_("{Nodes} votes for {peers}."),
        N_("{Nodes} vote for {peers}."),
        .asserts = "grants=VOTE-REPLY voted-for-peer"),
  BEAT (GRANT_PRE_VOTE, GRANT_PRE_VOTE, N_("{Nodes} would vote for {peers}."),
        N_("{Nodes} would vote for {peers}."),
        .asserts = "grants=PRE-VOTE-REPLY"),
  BEAT_IF (SELF_VOTED, ALREADY_VOTED, ALREADY_VOTED, N_("{Nodes} rejects {peers}: it already voted for itself."),
           N_("{Nodes} reject their rivals: each voted for itself."),
           N_("All {n} nodes reject their rivals: each voted for itself."),
           .asserts = "rejects=VOTE-REPLY voted-for-itself"),
  BEAT (ALREADY_VOTED, ALREADY_VOTED, N_("{Nodes} rejects {peers}: it has already voted."),
        N_("{Nodes} reject {peers}: they have already voted."),
        .asserts = "rejects=VOTE-REPLY has-voted"),
  BEAT (STALE_LOG, STALE_LOG, N_("{Nodes} rejects {peers}, whose log is out of date."),
        N_("{Nodes} reject {peers}, whose log is out of date."),
        .asserts = "rejects=VOTE-REPLY peer-log-behind"),
  BEAT (PRE_VOTE_LOG, PRE_VOTE_LOG, N_("{Nodes} rejects {peers}, whose log is out of date."),
        N_("{Nodes} reject {peers}, whose log is out of date."),
        .asserts = "rejects=PRE-VOTE-REPLY peer-log-behind"),
  BEAT_IF (LED, STAND_BY_LEADER, STAND_BY_LEADER,
           N_("{Nodes} was acting as leader when asked, so it ignores {peers}."),
           .asserts = "receives=VOTE silent role=leader was-leader"),
  BEAT (STAND_BY_LEADER, STAND_BY_LEADER, N_("{Nodes} ignores {peers}: it recently heard from a leader."),
        N_("{Nodes} ignore {peers}: they recently heard from a leader."),
        .asserts = "receives=VOTE silent timer-running=lease"),
  BEAT_IF (LED, PRE_VOTE_LEADER, PRE_VOTE_LEADER,
           N_("{Nodes} was acting as leader when asked, so it rejects {peers}."),
           .asserts = "rejects=PRE-VOTE-REPLY role=leader was-leader"),
  BEAT (PRE_VOTE_LEADER, PRE_VOTE_LEADER, N_("{Nodes} rejects {peers}: it recently heard from a leader."),
        N_("{Nodes} reject {peers}: they recently heard from a leader."),
        .asserts = "rejects=PRE-VOTE-REPLY timer-running=lease"),
  BEAT (OLD_CANDIDATE, OLD_CANDIDATE, N_("{Nodes} rejects {peers}: term {b} is over."),
        N_("{Nodes} reject {peers}: term {b} is over."),
        .asserts = "rejects=VOTE-REPLY message-term={b} term-after={b}"),
  BEAT (PRE_VOTE_TERM, PRE_VOTE_TERM, N_("{Nodes} rejects {peers}: term {b} has already begun."),
        N_("{Nodes} reject {peers}: term {b} has already begun."),
        .asserts = "rejects=PRE-VOTE-REPLY message-term={b} term-at-least={b}"),
  BEAT (NO_QUORUM, NO_QUORUM, N_("{Nodes} cannot reach a majority and steps down."),
        .asserts = "timeout=quorum no-quorum=APPEND-REPLY steps-down"),
  BEAT (TRANSFER, TRANSFER, N_("{Nodes} starts to transfer leadership to {peers}."),
        .asserts = "record=transfer role=leader"),
  BEAT (HAND_OVER, HAND_OVER, N_("{Nodes} tells {peers} to take over."), .asserts = "replies=TIMEOUT-NOW"),
  BEAT (SHUT_DOWN, SHUT_DOWN, N_("{Nodes} tells node {a} to take over."),
        .asserts = "record=shutdown was-leader sends=TIMEOUT-NOW sends-to={a}"),
  BEAT (TRANSFER_FAILED, TRANSFER_FAILED, N_("The leadership transfer times out; {nodes} remains the leader."),
        .asserts = "timeout=transfer role=leader"),
  BEAT_IF (LED, FOLLOW, FOLLOW, N_("{Nodes} finds another leader in term {b} and steps down."),
           .asserts = "receives=APPEND message-term={b} term={b} steps-down"),
  BEAT (MISSING_ENTRY, MISSING_ENTRY, N_("{Nodes} rejects AppendEntries from {peers}: it has no entry {b}."),
        N_("{Nodes} reject AppendEntries from {peers}: they have no entry {b}."),
        .asserts = "rejects=APPEND-REPLY previous-entry={b} lacks-entry={b}"),
  BEAT (WRONG_TERM, WRONG_TERM, N_("{Nodes} rejects AppendEntries from {peers}: entry {b} has another term."),
        N_("{Nodes} reject AppendEntries from {peers}: entry {b} has another term."),
        .asserts = "rejects=APPEND-REPLY previous-entry={b} other-term={b}"),
  BEAT (INSTALL_SNAPSHOT, INSTALL_SNAPSHOT, N_("{Nodes} replaces its log with a snapshot from {peers}."),
        N_("{Nodes} replace their logs with a snapshot from {peers}."),
        .asserts = "receives=APPEND grants=APPEND-REPLY copies-log"),
  BEAT (COMMIT, COUNT_REJECTION, N_("{Nodes} mistakes a rejection for a success and commits entry {a}."),
        .asserts = "was-rejected=APPEND-REPLY commits={a}"),
  BEAT (COMMIT_OLD, COMMIT_OLD, N_("{Nodes} commits entry {a} from old term {b} by counting replicas."),
        .asserts = "role=leader commits={a} committed-term={b} term-after={b}"),
  BEAT_IF (SINGLE_READ, HOLD_READ, HOLD_READ, N_("{Nodes} holds the read until a majority confirms its leadership."),
           .asserts = "role=leader holds-read sends=READ-INDEX"),
  { .one = NULL },
};

static ElectorNeed
get_need (const ElectorConfig *config)
{
  return elector_config_has_rule (config, RAFT_RULE_LIVE_MAJORITY) ? ELECTOR_NEED_UNDECLARED : ELECTOR_NEED_MAJORITY;
}

/* A node's priority is the rank of its id. */
static void
write_priority (const ElectorConfig *config, guint node, ElectorLabelValues *values)
{
  ElectorConfig raft = elector_config_get_base (config);

  if (elector_config_has_rule (&raft, RAFT_RULE_PRIORITIES))
    g_snprintf (values->lines[0], sizeof values->lines[0], _("priority %u"), node);
}

static void
sample_priority (const ElectorConfig *config, ElectorLabelValues *values)
{
  write_priority (config, config->n_nodes, values);
}

static void
read_priority (const ElectorState *state, ElectorNodeId node, ElectorLabelValues *values)
{
  write_priority (state->config, node, values);
}

static const ElectorDecidingValues deciding_values = { .sample_node = sample_priority, .read_node = read_priority };

const ElectorProtocol elector_raft = {
  .id = "raft",
  .name = N_("Raft"),
  .summary = N_("The node that wins a majority of the votes leads for the term."),
  .state_size = sizeof (RaftState),
  .peer_size = sizeof (RaftPeer),
  .persistent_size = G_STRUCT_OFFSET (RaftState, role),
  .can_transfer = TRUE,
  .shutdown_rules = 1u << RAFT_RULE_TRANSFER_ON_SHUTDOWN,
  .has_log = TRUE,
  .loads_log = TRUE,
  .fields = (1u << ELECTOR_FIELD_VALUES) - 1,
  .values = { [RAFT_VALUE_SUCCESSOR] = { "successor", N_("Successor"), ELECTOR_VALUE_NODE } },
  .write_message = RAFT_WRITE,
  .has_reads = TRUE,
  .read_message = RAFT_READ,
  .messages = { messages, RAFT_N_MESSAGES },
  .message_names = message_names,
  .meanings = meanings,
  .consent = RAFT_FLAG_GRANTED,
  .contents = contents,
  .extra_contents = extra_contents,
  .quiet_messages = 1u << RAFT_APPEND | 1u << RAFT_APPEND_REPLY | 1u << RAFT_WRITE | 1u << RAFT_READ
                    | 1u << RAFT_READ_INDEX | 1u << RAFT_READ_INDEX_REPLY,
  .timers = { timers, RAFT_N_TIMERS },
  .quiet_timers = 1u << RAFT_TIMER_HEARTBEAT | 1u << RAFT_TIMER_LEASE | 1u << RAFT_TIMER_QUORUM
                  | 1u << RAFT_TIMER_PRIORITY,
  .timer_texts = timers,
  .parameters = parameters,
  .n_parameters = RAFT_N_PARAMETERS,
  .rules = rules,
  .n_rules = RAFT_N_RULES,
  .steps = steps,
  .n_steps = RAFT_N_STEPS,
  .beats = beats,
  .promises = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = {
      ELECTOR_PROMISE_NEVER,
      N_("Raft does not rule out two leaders: an old one leads until it learns of the newer term.") },
    [ELECTOR_PROPERTY_AGREEMENT] = {
      ELECTOR_PROMISE_MAJORITY,
      N_("Raft guarantees agreement only while a majority is up, messages arrive in time, no link is cut and no node "
         "is paused."),
      1u << RAFT_RULE_REFUSAL_RESETS_TIMER | 1u << RAFT_RULE_EQUAL_TIMEOUTS },
    [ELECTOR_PROPERTY_AVAILABILITY] = {
      ELECTOR_PROMISE_MAJORITY,
      N_("Raft guarantees a leader to a majority whose messages arrive in time, as long as no individual link is cut."),
      1u << RAFT_RULE_REFUSAL_RESETS_TIMER | 1u << RAFT_RULE_EQUAL_TIMEOUTS },
    [ELECTOR_PROPERTY_TERM_LEADER] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("Raft always guarantees at most one leader per term, whatever the network and the clocks do."),
      BREAKS_TERMS },
    [ELECTOR_PROPERTY_TERM_VOTE] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("Raft always guarantees one vote per node per term: a vote survives a crash."),
      1u << RAFT_RULE_FORGETS_VOTE },
    [ELECTOR_PROPERTY_WRITES] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("Raft always guarantees that accepted writes are kept: a majority stores them, every later leader needs a "
         "vote from that majority, and no node votes for a log that is less up to date than its own."),
      BREAKS_WRITES },
    [ELECTOR_PROPERTY_STABILITY] = {
      ELECTOR_PROMISE_NEVER,
      N_("Plain Raft does not guarantee a stable leader; with pre-vote and leader stickiness it does.") },
    [ELECTOR_PROPERTY_COMMIT_MAJORITY] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("Raft always guarantees that an entry is committed only when a majority stores it."),
      BREAKS_COMMITS },
    [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("Raft always guarantees that a leader has every entry that was committed in an earlier term."),
      BREAKS_COMMITS },
    [ELECTOR_PROPERTY_LOG_MATCHING] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("Raft always guarantees that two logs with the same term at an index are equal up to that index."),
      BREAKS_TERMS },
    [ELECTOR_PROPERTY_LINEARIZABLE] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("Raft with ReadIndex always guarantees linearizable reads: the leader answers only after a majority has "
         "confirmed its leadership."),
      BREAKS_READS },
  },
  .revision = 2,
  .shutdown_revision = 2,
  .listing = "raft_election.py",
  /* One clean round: a request to each other node, and replies of all but the dead one; the first heartbeat, and as
   * many replies to it until the last survivor has heard of it. */
  .lowest = { "4n − 6", 0, 4, -6 },
  .highest = { "4n − 6", 0, 4, -6 },
  .step = elector_raft_step,
  .get_need = get_need,
  .deciding_values = &deciding_values,
  .get_promise = get_promise,
  .get_persistent_fields = get_persistent_fields,
  .get_spare_messages = get_spare_messages,
  .get_terse_messages = get_terse_messages,
  .rename = elector_raft_rename,
  .get_delay_bound = get_delay_bound,
  .get_settle_time = get_settle_time,
};
