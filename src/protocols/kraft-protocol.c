/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What KRaft's election is called, what can be set, and what it promises.
 *
 * Besides the differences in kraft.h and in the manual, the model differs from Kafka in these ways:
 *   - A node without a leader restarts its election timer when it learns of a higher epoch. Kafka keeps it running.
 *   - Replies do not name the leader, so a node that returns waits for the next BeginQuorumEpoch.
 *   - Kafka 3 has no pre-vote, and its former leader enters no extra epoch. To replay 3.9, test-kraft-recordings.c
 *     grants all pre-votes and skips that epoch. */

#include "protocols/kraft.h"

#include <glib/gi18n-lib.h>

static const char *const messages[KRAFT_N_MESSAGES] = {
  [KRAFT_VOTE] = "VOTE",   [KRAFT_VOTE_REPLY] = "VOTE-REPLY",   [KRAFT_BEGIN] = "BEGIN-EPOCH",
  [KRAFT_FETCH] = "FETCH", [KRAFT_FETCH_REPLY] = "FETCH-REPLY", [KRAFT_FENCED] = "FENCED",
  [KRAFT_WRITE] = "WRITE", [KRAFT_END] = "END-EPOCH",
};

/* The names of Kafka's requests and responses; a fenced request is answered with the error FENCED_LEADER_EPOCH. */
static const char *const message_names[KRAFT_N_MESSAGES] = {
  [KRAFT_VOTE] = "VoteRequest",    [KRAFT_VOTE_REPLY] = "VoteResponse",   [KRAFT_BEGIN] = "BeginQuorumEpoch",
  [KRAFT_FETCH] = "FetchRequest",  [KRAFT_FETCH_REPLY] = "FetchResponse", [KRAFT_FENCED] = "FencedLeaderEpoch",
  [KRAFT_WRITE] = "ClientRequest", [KRAFT_END] = "EndQuorumEpoch",
};

static const guint8 meanings[KRAFT_N_MESSAGES] = {
  [KRAFT_VOTE] = ELECTOR_MEANING_QUESTION,  [KRAFT_VOTE_REPLY] = ELECTOR_MEANING_YES,
  [KRAFT_BEGIN] = ELECTOR_MEANING_ALIVE,    [KRAFT_FETCH] = ELECTOR_MEANING_QUESTION,
  [KRAFT_FETCH_REPLY] = ELECTOR_MEANING_ALIVE, [KRAFT_FENCED] = ELECTOR_MEANING_NO,
  [KRAFT_WRITE] = ELECTOR_MEANING_WRITE,    [KRAFT_END] = ELECTOR_MEANING_OTHER,
};

#define EPOCH { "epoch", N_("epoch"), ELECTOR_VALUE_TERM }
#define LOG { "log_length", N_("log entries"), ELECTOR_VALUE_NUMBER }, \
            { "log_epoch", N_("last entry’s epoch"), ELECTOR_VALUE_TERM }

static const ElectorValue contents[KRAFT_N_MESSAGES][ELECTOR_MAX_VALUES] = {
  [KRAFT_VOTE] = { EPOCH, LOG },  [KRAFT_VOTE_REPLY] = { EPOCH },       [KRAFT_BEGIN] = { EPOCH },
  [KRAFT_FETCH] = { EPOCH, LOG }, [KRAFT_FETCH_REPLY] = { EPOCH, LOG }, [KRAFT_FENCED] = { EPOCH },
  [KRAFT_END] = { EPOCH, { "rank", N_("successor rank"), ELECTOR_VALUE_NUMBER } },
};

static const char *const timers[KRAFT_N_TIMERS] = {
  [KRAFT_TIMER_ELECTION] = N_("election"), [KRAFT_TIMER_FETCH] = N_("fetch"),   [KRAFT_TIMER_NEXT] = N_("next-fetch"),
  [KRAFT_TIMER_BEGIN] = N_("announce"),    [KRAFT_TIMER_QUORUM] = N_("quorum"),
};

/* The defaults of Kafka. */
static const ElectorParameter parameters[KRAFT_N_PARAMETERS] = {
  [KRAFT_PARAMETER_ELECTION_TIMEOUT] = { "election-timeout",
                                         N_("how long a node waits for votes or a first leader; drawn at random each "
                                            "time"),
                                         { ELECTOR_SEC, 2 * ELECTOR_SEC }, ELECTOR_MSEC, TRUE,
                                         .title = N_("Election timeout") },
  [KRAFT_PARAMETER_FETCH_TIMEOUT] = { "fetch-timeout", N_("how long a follower waits for its leader to answer a fetch"),
                                      { 2 * ELECTOR_SEC, 2 * ELECTOR_SEC }, ELECTOR_MSEC,
                                      .timeout = ELECTOR_TIMEOUT_LEADER,
                                      .title = N_("Fetch timeout") },
  [KRAFT_PARAMETER_FETCH_WAIT] = { "fetch-wait", N_("the time between two fetches"),
                                   { 500 * ELECTOR_MSEC, 500 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE,
                                   .title = N_("Fetch interval"), .is_heartbeat = TRUE },
};

static const ElectorStep steps[KRAFT_N_STEPS] = { ELECTOR_KRAFT_STEPS (ELECTOR_STEP) };

#define BEAT(step_, with_, ...) { .step = KRAFT_STEP_##step_, .with = KRAFT_STEP_##with_, __VA_ARGS__ }
#define BEAT_IF(condition_, step_, with_, ...) \
  { .condition = ELECTOR_BEAT_IF_##condition_, .step = KRAFT_STEP_##step_, .with = KRAFT_STEP_##with_, __VA_ARGS__ }

static const ElectorBeatText beats[] = {
  BEAT_IF (LED, HIGHER_EPOCH, HIGHER_EPOCH, N_("{Nodes} learns of epoch {b} and steps down."),
           .asserts = "message-term={b} term={b} steps-down"),
  BEAT (MAJORITY, MAJORITY, N_("{a} of {b} votes are enough, so {nodes} leads epoch {c}."),
        .asserts = "votes={a} cluster-size={b} majority={a} term={c} becomes-leader"),
  BEAT (BECOME_LEADER, START_ELECTION, N_("{Nodes} needs no other vote and leads epoch {a}."),
        .asserts = "cluster-size=1 term={a} becomes-leader"),
  BEAT (START_ELECTION, START_ELECTION, N_("{Nodes} wins the pre-vote and starts epoch {a}."),
        N_("{Nodes} start epoch {a} and request votes."),
        N_("All {n} nodes start epoch {a} and request votes."),
        .asserts = "pre-vote-majority=VOTE-REPLY term={a} asks-all=VOTE"),
  BEAT (SUCCEED, SUCCEED, N_("{Nodes} is the preferred successor and requests pre-votes at once."),
        .asserts = "receives=END-EPOCH asks-all=VOTE"),
  BEAT (NO_PREFERENCE, NO_PREFERENCE, N_("{Nodes} learns of the resignation and requests pre-votes at once."),
        N_("{Nodes} learn of the resignation and request pre-votes at once."),
        .asserts = "receives=END-EPOCH asks-all=VOTE"),
  BEAT (BACK_OFF, BACK_OFF, N_("{Nodes} learns of the resignation and backs off."),
        N_("{Nodes} learn of the resignation and back off."),
        .asserts = "receives=END-EPOCH silent"),
  BEAT (ASK_PRE_VOTES, NO_FETCH, N_("{Nodes} gets no answer and requests pre-votes."),
        N_("{Nodes} get no answer and request pre-votes."),
        .asserts = "timeout=fetch asks-all=VOTE"),
  BEAT (ASK_PRE_VOTES, ASK_PRE_VOTES, N_("{Nodes} requests pre-votes."),
        N_("{Nodes} request pre-votes."),
        .asserts = "role=pre-candidate asks-all=VOTE"),
  BEAT_IF (LED, HAS_FETCHED, HAS_FETCHED,
           N_("{Nodes} was acting as leader when asked, so it rejects {peers}."),
           .asserts = "rejects=VOTE-REPLY role=leader was-leader"),
  BEAT (HAS_FETCHED, HAS_FETCHED, N_("{Nodes} rejects {peers}: it recently heard from its leader."),
        N_("{Nodes} reject {peers}: they recently heard from their leader."),
        .asserts = "rejects=VOTE-REPLY heard-leader=FETCH-REPLY"),
  BEAT (GRANT_PRE_VOTE, GRANT_PRE_VOTE, N_("{Nodes} would vote for {peers}."),
        N_("{Nodes} would vote for {peers}."),
        .asserts = "grants=VOTE-REPLY"),
  BEAT (GRANT_VOTE, GRANT_VOTE, N_("{Nodes} votes for {peers}."),
        N_("{Nodes} vote for {peers}."),
        .asserts = "grants=VOTE-REPLY voted-for-peer"),
  BEAT_IF (SELF_VOTED, ALREADY_VOTED, ALREADY_VOTED, N_("{Nodes} rejects {peers}: it already voted for itself."),
           N_("{Nodes} reject their rivals: each voted for itself."),
           N_("All {n} nodes reject their rivals: each voted for itself."),
           .asserts = "rejects=VOTE-REPLY voted-for-itself"),
  BEAT (ALREADY_VOTED, ALREADY_VOTED, N_("{Nodes} rejects {peers}: it has voted or knows the leader."),
        N_("{Nodes} reject {peers}: they have voted or know the leader."),
        .asserts = "rejects=VOTE-REPLY has-chosen"),
  BEAT (STALE_LOG, STALE_LOG, N_("{Nodes} rejects {peers}, whose log is out of date."),
        N_("{Nodes} reject {peers}, whose log is out of date."),
        .asserts = "rejects=VOTE-REPLY peer-log-behind"),
  BEAT (RESIGN, RESIGN, N_("Too few nodes fetch from {nodes}, so it resigns."),
        .asserts = "timeout=quorum no-quorum=FETCH steps-down"),
  BEAT (SHUT_DOWN, SHUT_DOWN, N_("{Nodes} tells its followers that epoch {a} ends."),
        .asserts = "record=shutdown term={a} asks-all=END-EPOCH"),
  BEAT (START_RESIGNED, START_RESIGNED, N_("{Nodes} recovers and resigns from epoch {a}, which it led."),
        .asserts = "record=recover term={a}"),
  BEAT (REJOIN, REJOIN, N_("{Nodes} recovers and follows its stored leader, node {a}."),
        .asserts = "record=recover follows={a}"),
  BEAT (RECOVER, RECOVER, N_("{Nodes} recovers and looks for a leader."),
        N_("{Nodes} recover and look for a leader."),
        .asserts = "record=recover follows={nobody}"),
  { .one = NULL },
};

static ElectorTime
get_delay_bound (const ElectorConfig *config)
{
  const ElectorRange *p = config->parameters;

  /* The answer to the next fetch has to arrive within the fetch timeout. */
  return MIN (p[KRAFT_PARAMETER_ELECTION_TIMEOUT].low / 5,
              (p[KRAFT_PARAMETER_FETCH_TIMEOUT].low - p[KRAFT_PARAMETER_FETCH_WAIT].high) / 2);
}

static guint32
get_persistent_fields (const ElectorConfig *config)
{
  return 1u << ELECTOR_FIELD_TERM | 1u << ELECTOR_FIELD_VOTE | 1u << ELECTOR_FIELD_LOG_LENGTH
         | 1u << ELECTOR_FIELD_LOG_TERM;
}

static ElectorNeed
get_need (const ElectorConfig *config)
{
  return ELECTOR_NEED_MAJORITY;
}

const ElectorProtocol elector_kraft = {
  .id = "kraft",
  .name = N_("KRaft"),
  .summary = N_("Raft in which followers fetch the log, as among the controllers of Kafka 4."),
  .state_size = sizeof (KraftState),
  .peer_size = sizeof (KraftPeer),
  .persistent_size = G_STRUCT_OFFSET (KraftState, role),
  /* Two timeouts let two candidates compete, or a second leader follow the first, and reach every step of an election.
   * A third one takes more states than fit into 256 MB. */
  .max_timeouts = 2,
  .has_log = TRUE,
  .loads_log = TRUE,
  .fields = (1u << ELECTOR_FIELD_VALUES) - 1,
  .write_message = KRAFT_WRITE,
  .messages = { messages, KRAFT_N_MESSAGES },
  .message_names = message_names,
  .meanings = meanings,
  .consent = KRAFT_FLAG_GRANTED,
  .contents = contents,
  .quiet_messages = 1u << KRAFT_BEGIN | 1u << KRAFT_FETCH | 1u << KRAFT_FETCH_REPLY | 1u << KRAFT_WRITE,
  .timers = { timers, KRAFT_N_TIMERS },
  .timer_texts = timers,
  .quiet_timers = 1u << KRAFT_TIMER_NEXT | 1u << KRAFT_TIMER_BEGIN | 1u << KRAFT_TIMER_QUORUM,
  .parameters = parameters,
  .n_parameters = KRAFT_N_PARAMETERS,
  .steps = steps,
  .n_steps = KRAFT_N_STEPS,
  .beats = beats,
  .promises = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = {
      ELECTOR_PROMISE_NEVER,
      N_("KRaft does not rule out two leaders: an old one leads until it resigns or learns of the newer epoch.") },
    [ELECTOR_PROPERTY_AGREEMENT] = {
      ELECTOR_PROMISE_MAJORITY,
      N_("KRaft guarantees agreement only while a majority is up, messages arrive in time, no link is cut and no node "
         "is paused.") },
    [ELECTOR_PROPERTY_AVAILABILITY] = {
      ELECTOR_PROMISE_MAJORITY,
      N_("KRaft guarantees a leader to a majority whose messages arrive in time, as long as no individual link is "
         "cut.") },
    [ELECTOR_PROPERTY_TERM_LEADER] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("KRaft always guarantees at most one leader per epoch, whatever the network and the clocks do.") },
    [ELECTOR_PROPERTY_TERM_VOTE] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("KRaft always guarantees one vote per node per epoch: a vote survives a crash.") },
    [ELECTOR_PROPERTY_WRITES] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("KRaft always guarantees that accepted writes are kept: a majority stores them, every later leader needs a "
         "vote from that majority, and no node votes for a log that is less up to date than its own.") },
    [ELECTOR_PROPERTY_COMMIT_MAJORITY] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("KRaft always guarantees that an entry is committed only when a majority stores it.") },
    [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("KRaft always guarantees that a leader has every entry that was committed in an earlier epoch.") },
    [ELECTOR_PROPERTY_LOG_MATCHING] = {
      ELECTOR_PROMISE_ALWAYS,
      N_("KRaft always guarantees that two logs with the same epoch at an index are equal up to that index.") },
  },
  .handles_shutdown = TRUE,
  .revision = 5,
  .vocabulary = "kafka",
  .listing = "kraft_election.py",
  .step = elector_kraft_step,
  .get_need = get_need,
  .get_persistent_fields = get_persistent_fields,
  .get_delay_bound = get_delay_bound,
};
