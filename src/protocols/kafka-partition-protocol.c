/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The names, settings, captions and guarantees of a Kafka partition.
 *
 * Besides the differences in kafka-partition.h and in the manual, the model differs from Kafka in these ways:
 *   - A crash loses no unflushed writes, so appointing the last leader is clean. In Kafka it counts as unclean.
 *   - A broker keeps its interval after a failed heartbeat. In Kafka it backs off, and exits after 60 s without
 *     registering.
 *   - A follower joins the ISR once it has caught up. In Kafka it joins at the high watermark.
 *   - Each write asks the next broker who leads. Kafka's client keeps the newest metadata that it has seen.
 *
 * TCP needs both directions, so a one-way cut ends the other direction too, after one heartbeat interval. A value of
 * min-insync-replicas above the number of brokers counts as that number. */

#include "protocols/kafka-partition.h"

#include <glib/gi18n-lib.h>

static const char *const messages[KAFKA_N_MESSAGES] = {
  [KAFKA_HEARTBEAT] = "HEARTBEAT",     [KAFKA_METADATA] = "METADATA",     [KAFKA_FETCH] = "FETCH",
  [KAFKA_FETCH_REPLY] = "FETCH-REPLY", [KAFKA_ALTER] = "ALTER-PARTITION", [KAFKA_SHUTDOWN] = "SHUTDOWN",
};

static const char *const message_names[KAFKA_N_MESSAGES] = {
  [KAFKA_HEARTBEAT] = "BrokerHeartbeat", [KAFKA_METADATA] = "Metadata",    [KAFKA_FETCH] = "FetchRequest",
  [KAFKA_FETCH_REPLY] = "FetchResponse", [KAFKA_ALTER] = "AlterPartition", [KAFKA_SHUTDOWN] = "ControlledShutdown",
};

static const guint8 meanings[KAFKA_N_MESSAGES] = {
  [KAFKA_HEARTBEAT] = ELECTOR_MEANING_ALIVE,
  [KAFKA_FETCH] = ELECTOR_MEANING_QUESTION,
  [KAFKA_FETCH_REPLY] = ELECTOR_MEANING_ALIVE,
};

#define EPOCH { "epoch", N_ ("epoch"), ELECTOR_VALUE_TERM }
#define LOG_LENGTH { "log_length", N_ ("log entries"), ELECTOR_VALUE_NUMBER }
#define LOG_EPOCH { "log_epoch", N_ ("last entry’s epoch"), ELECTOR_VALUE_TERM }
#define VERSION { "version", N_ ("version"), ELECTOR_VALUE_NUMBER }
#define INCARNATION { "incarnation", N_ ("incarnation"), ELECTOR_VALUE_NUMBER }
#define ISR { "isr", N_ ("ISR"), ELECTOR_VALUE_NODES }

static const ElectorValue contents[KAFKA_N_MESSAGES][ELECTOR_MAX_VALUES] = {
  [KAFKA_HEARTBEAT] = { VERSION, INCARNATION },
  [KAFKA_METADATA] = { { "leader", N_ ("leader"), ELECTOR_VALUE_NODE }, EPOCH, ISR },
  [KAFKA_FETCH] = { EPOCH, LOG_LENGTH, LOG_EPOCH },
  [KAFKA_FETCH_REPLY] = { EPOCH, LOG_LENGTH, LOG_EPOCH },
  [KAFKA_ALTER] = { ISR, VERSION },
  [KAFKA_SHUTDOWN] = { INCARNATION },
};

static const ElectorValue extra_contents[KAFKA_N_MESSAGES][ELECTOR_MAX_EXTRA_VALUES] = {
  [KAFKA_METADATA] = { VERSION, { "unfenced", N_ ("unfenced"), ELECTOR_VALUE_NODES }, INCARNATION },
};

static const char *const timers[KAFKA_N_TIMERS] = {
  [KAFKA_TIMER_HEARTBEAT] = N_ ("heartbeat"), [KAFKA_TIMER_SESSION] = N_ ("session"),
  [KAFKA_TIMER_FETCH] = N_ ("next-fetch"),    [KAFKA_TIMER_LAG] = N_ ("lag"),
  [KAFKA_TIMER_REBALANCE] = N_ ("rebalance"),
};

#define FIXED(duration) .standard = { (duration), (duration) }, .minimum = ELECTOR_MSEC

/* The defaults of Kafka. */
static const ElectorParameter parameters[] = {
  [KAFKA_TIMER_HEARTBEAT] = { "heartbeat", N_ ("how often a broker sends a heartbeat to the controller"),
                              FIXED (2 * ELECTOR_SEC), .title = N_ ("Heartbeat") },
  [KAFKA_TIMER_SESSION] = { "session-timeout",
                            N_ ("how long the controller waits for a heartbeat before it fences the broker"),
                            FIXED (9 * ELECTOR_SEC), .timeout = ELECTOR_TIMEOUT_LEADER,
                            .title = N_ ("Session timeout") },
  [KAFKA_TIMER_FETCH] = { "fetch-wait", N_ ("the time between two fetches"), FIXED (500 * ELECTOR_MSEC),
                          .title = N_ ("Fetch interval") },
  [KAFKA_TIMER_LAG] = { "replica-lag-time", N_ ("how long a follower may lag before it leaves the ISR"),
                        FIXED (30 * ELECTOR_SEC), .timeout = ELECTOR_TIMEOUT_OTHER, .title = N_ ("Maximum lag") },
  [KAFKA_TIMER_REBALANCE] = { "rebalance-interval",
                              N_ ("how often the controller tries to make the first replica the leader"),
                              FIXED (300 * ELECTOR_SEC), .title = N_ ("Rebalance interval") },
  [KAFKA_PARAMETER_MIN_ISR] = { "min-insync-replicas", N_ ("how many replicas must be in sync for a write to commit"),
                                .standard = { ELECTOR_PER_MILLION, ELECTOR_PER_MILLION },
                                .minimum = ELECTOR_PER_MILLION, .is_number = TRUE, .is_count = TRUE,
                                .title = N_ ("Minimum ISR") },
};

static const ElectorRule rules[KAFKA_N_RULES] = {
  [KAFKA_RULE_UNCLEAN_ELECTION] = { "unclean-election",
                                    N_ ("the controller appoints a broker that is out of sync if no other is available"),
                                    N_ ("The controller waits for a broker that has all committed writes."),
                                    N_ ("Adds: a leader while any broker is up, at the risk of losing acknowledged writes"),
                                    .title = N_ ("Unclean election"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [KAFKA_RULE_ACKS_ONE] = { "acks-one", N_ ("the leader acknowledges a write as soon as it has appended it"),
                            N_ ("The leader acknowledges a write when all in-sync replicas have it (acks=all)."),
                            N_ ("Adds: faster acknowledgments, at the risk of losing acknowledged writes"),
                            .title = N_ ("Writes with acks=1"), .kind = ELECTOR_RULE_KIND_FEATURE },
};

static const ElectorStep steps[KAFKA_N_STEPS] = { ELECTOR_KAFKA_STEPS (ELECTOR_STEP) };

#define BEAT(step_, with_, ...) { .step = KAFKA_STEP_##step_, .with = KAFKA_STEP_##with_, __VA_ARGS__ }

static const ElectorBeatText beats[] = {
  BEAT (APPOINT_IN_SYNC, CREATE, N_ ("The controller creates the partition and appoints node {a}, the first replica."),
        .asserts = "appoints={a} first-replica={a} term=1"),
  BEAT (APPOINT_IN_SYNC, FENCE,
        N_ ("The leader’s session expires. The controller appoints node {a}, the first in-sync replica."),
        .asserts = "timeout=session fences-leader appoints={a} first-in-sync={a}"),
  BEAT (APPOINT_IN_SYNC, LET_GO,
        N_ ("The leader has left. The controller appoints node {a}, the first in-sync replica."),
        .asserts = "receives=SHUTDOWN fences-leader appoints={a} first-in-sync={a}"),
  BEAT (APPOINT_ELIGIBLE, FENCE,
        N_ ("The leader’s session expires. The controller appoints node {a}, an eligible leader replica."),
        .asserts = "timeout=session fences-leader appoints={a} was-eligible={a}"),
  BEAT (APPOINT_ELIGIBLE, APPOINT_ELIGIBLE,
        N_ ("The ISR is empty. The controller appoints node {a}, an eligible leader replica."),
        .asserts = "isr-was-empty appoints={a} was-eligible={a}"),
  BEAT (APPOINT_LAST, APPOINT_LAST, N_ ("ISR and ELR are empty. The controller appoints node {a}, the last leader."),
        .asserts = "isr-was-empty elr-is-empty appoints={a} led-last={a}"),
  BEAT (APPOINT_UNCLEAN, FENCE,
        N_ ("The leader’s session expires. The controller appoints out-of-sync node {a}: an unclean election."),
        .asserts = "timeout=session fences-leader rule=unclean-election appoints={a} out-of-sync={a}"),
  BEAT (APPOINT_UNCLEAN, APPOINT_UNCLEAN,
        N_ ("The ISR is empty. The controller appoints out-of-sync node {a}: an unclean election."),
        .asserts = "isr-was-empty rule=unclean-election appoints={a} out-of-sync={a}"),
  BEAT (APPOINT_PREFERRED, APPOINT_PREFERRED,
        N_ ("Node {a}, the preferred replica, is in sync, so the controller appoints it."),
        .asserts = "appoints={a} first-replica={a} first-in-sync={a}"),
  BEAT (FENCE, NO_LEADER, N_ ("The session of node {a} expires, and no remaining broker may lead."),
        .asserts = "timeout=session fences={a} none-may-lead"),
  BEAT (FENCE, FENCE, N_ ("The session of node {a} expires, so the controller fences it."),
        .asserts = "timeout=session fences={a}"),
  BEAT (LET_GO, NO_LEADER, N_ ("The controller fences node {a} after its shutdown; no remaining broker may lead."),
        .asserts = "receives=SHUTDOWN fences={a} none-may-lead"),
  BEAT (LET_GO, LET_GO, N_ ("The controller learns that node {a} shut down, and fences it at once."),
        .asserts = "receives=SHUTDOWN fences={a}"),
  BEAT (DUPLICATE, DUPLICATE, N_ ("Node {a} restarted within its session, and cannot register until that ends."),
        .asserts = "receives=HEARTBEAT restarted-in-session={a} sends-only=METADATA"),
  BEAT (DISTRUST, NO_LEADER, N_ ("Node {a} restarted uncleanly, so it leaves the ELR and may not lead."),
        .asserts = "restarted={a} leaves-elr={a} none-may-lead"),
  BEAT (DISTRUST, DISTRUST, N_ ("Node {a} restarted uncleanly, so the controller removes it from the ELR."),
        .asserts = "restarted={a} leaves-elr={a}"),
  BEAT (UNFENCE, NO_LEADER, N_ ("Node {a} is back, but out of sync, so it may not lead."),
        .asserts = "unfences={a} out-of-sync={a} none-may-lead"),
  BEAT (UNFENCE, UNFENCE, N_ ("The controller hears from node {a} again and unfences it."),
        .asserts = "receives=HEARTBEAT unfences={a}"),
  BEAT (ADD_TO_ISR, ADD_TO_ISR, N_ ("The controller adds node {a} to the in-sync replicas."),
        .asserts = "joins-isr={a}"),
  BEAT (REMOVE_FROM_ISR, REMOVE_FROM_ISR, N_ ("The controller removes node {a} from the in-sync replicas."),
        .asserts = "leaves-isr={a}"),
  BEAT (NEW_SESSIONS, NEW_SESSIONS, N_ ("The controller recovers and gives each unfenced broker a new session."),
        .asserts = "record=recover renews-sessions"),
  BEAT (BECOME_LEADER, BECOME_LEADER, N_ ("{Nodes} learns of its appointment and leads epoch {a}."),
        .asserts = "receives=METADATA term={a} becomes-leader"),
  BEAT (FOLLOW, FOLLOW, N_ ("{Nodes} learns that node {a} was appointed, and steps down."),
        .condition = ELECTOR_BEAT_IF_LED, .asserts = "receives=METADATA follows={a} steps-down"),
  BEAT (WAIT, WAIT, N_ ("{Nodes} learns that epoch {a} has no leader, and steps down."),
        .condition = ELECTOR_BEAT_IF_LED, .asserts = "receives=METADATA term={a} follows={nobody} steps-down"),
  BEAT (ASK_TO_SHRINK, ASK_TO_SHRINK, N_ ("Node {a} lags, so {nodes} asks to remove it from the ISR."),
        .asserts = "role=leader lags={a} asks-to-remove={a}"),
  BEAT (ASK_TO_EXPAND, ASK_TO_EXPAND, N_ ("Node {a} has caught up, so {nodes} asks to expand the ISR."),
        .asserts = "role=leader caught-up={a} asks-to-add={a}"),
  BEAT (NO_CAMPAIGN, NO_CAMPAIGN, N_ ("{Nodes} cannot start an election: the controller appoints the leader."),
        .asserts = "record=campaign silent"),
  { .one = NULL },
};

static void
read_replicas (const ElectorConfig *config, const guint32 *values, ElectorReplicas *replicas)
{
  guint32 last_leader = values[KAFKA_VALUE_LAST_LEADER];

  replicas->in_sync = values[KAFKA_VALUE_ISR];
  replicas->complete = values[KAFKA_VALUE_ISR] | values[KAFKA_VALUE_ELR];
  if (replicas->complete == 0)
    replicas->complete = last_leader != ELECTOR_NO_NODE ? 1U << (last_leader - 1) : elector_kafka_get_brokers (config);
  replicas->eligible = elector_config_has_rule (config, KAFKA_RULE_UNCLEAN_ELECTION)
                           ? elector_kafka_get_brokers (config)
                           : replicas->complete;
  replicas->minimum = elector_kafka_get_min_isr (config);
  replicas->accepts_alone = elector_config_has_rule (config, KAFKA_RULE_ACKS_ONE);
}

static guint32
list_proposed (gconstpointer state)
{
  return ((const KafkaState *) state)->proposal;
}

/* The next heartbeat has to arrive within the session, and a follower has to catch up within the lag time. */
static ElectorTime
get_delay_bound (const ElectorConfig *config)
{
  const ElectorRange *p = config->parameters;

  return MIN ((p[KAFKA_TIMER_SESSION].low - p[KAFKA_TIMER_HEARTBEAT].high) / 2,
              (p[KAFKA_TIMER_LAG].low - p[KAFKA_TIMER_FETCH].high) / 4);
}

/* A session expires, and the new leader drops a follower that it cannot reach. The second session covers the messages.
 */
static ElectorTime
get_settle_time (const ElectorConfig *config)
{
  const ElectorRange *p = config->parameters;

  return 2 * p[KAFKA_TIMER_SESSION].high + p[KAFKA_TIMER_HEARTBEAT].high + p[KAFKA_TIMER_LAG].high * 3 / 2;
}

/* One more heartbeat arrives. It gets no answer, and the broker cannot connect again. */
static ElectorTime
get_half_open_time (const ElectorConfig *config)
{
  return config->parameters[KAFKA_TIMER_HEARTBEAT].high;
}

#define STORED_FIELDS (1U << ELECTOR_FIELD_TERM | 1U << ELECTOR_FIELD_LOG_LENGTH | 1U << ELECTOR_FIELD_LOG_TERM)

static guint32
get_persistent_fields (const ElectorConfig *config)
{
  return STORED_FIELDS | ((1U << ELECTOR_MAX_VALUES) - 1) << ELECTOR_FIELD_VALUES;
}

static ElectorNeed
get_need (const ElectorConfig *config)
{
  return ELECTOR_NEED_CONTROLLER;
}

static ElectorTime
get_whole_timeout (const ElectorConfig *config, guint timer)
{
  return timer == KAFKA_TIMER_SESSION ? config->parameters[timer].low : 0;
}

const ElectorProtocol elector_kafka_partition = {
  .id = "kafka-partition",
  .name = N_ ("Kafka partition"),
  .summary = N_ ("A controller appoints the leader from the in-sync replicas; there are no votes."),
  .step = elector_kafka_partition_step,
  .listing = "kafka_partition.py",
  .state_size = sizeof (KafkaState),
  .peer_size = sizeof (KafkaPeer),
  .persistent_size = G_STRUCT_OFFSET (KafkaState, role),
  .sizes = { 2, KAFKA_MAX_NODES, 4, N_ ("a Kafka partition needs 2 to 32 nodes: the controller, and at least one broker") },
  .server = N_ ("controller"),
  .n_servers = 1,
  .selection = ELECTOR_SELECTION_APPOINTMENT,
  .commit_rule = ELECTOR_COMMIT_IN_SYNC,
  .list_proposed = list_proposed,
  .read_replicas = read_replicas,
  .has_log = TRUE,
  .is_endless = TRUE,
  .handles_shutdown = TRUE,
  .reads_clock = TRUE,
  .client_finds_leader = TRUE,
  .fields = STORED_FIELDS | 1U << ELECTOR_FIELD_COMMIT,
  .values = {
    [KAFKA_VALUE_ISR] = ISR,
    [KAFKA_VALUE_ELR] = { "elr", N_ ("ELR"), ELECTOR_VALUE_NODES },
    [KAFKA_VALUE_LAST_LEADER] = { "last_leader", N_ ("Last leader"), ELECTOR_VALUE_NODE },
  },
  .server_values = 1U << KAFKA_VALUE_ELR | 1U << KAFKA_VALUE_LAST_LEADER,
  .messages = { messages, KAFKA_N_MESSAGES },
  .message_names = message_names,
  .meanings = meanings,
  .contents = contents,
  .extra_contents = extra_contents,
  .quiet_messages = 1U << KAFKA_HEARTBEAT | 1U << KAFKA_FETCH | 1U << KAFKA_FETCH_REPLY,
  .timers = { timers, KAFKA_N_TIMERS },
  .timer_texts = timers,
  .get_whole_timeout = get_whole_timeout,
  .quiet_timers = ((1U << KAFKA_N_TIMERS) - 1) & ~(1U << KAFKA_TIMER_SESSION),
  .parameters = parameters,
  .n_parameters = G_N_ELEMENTS (parameters),
  .rules = rules,
  .n_rules = KAFKA_N_RULES,
  .steps = steps,
  .n_steps = KAFKA_N_STEPS,
  .beats = beats,
  .promises = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = {
      ELECTOR_PROMISE_NEVER,
      N_ ("Kafka does not rule out two leaders: an old one leads until it hears from the controller.") },
    [ELECTOR_PROPERTY_AGREEMENT] = {
      ELECTOR_PROMISE_ALL_UP,
      N_ ("Kafka guarantees agreement only while all nodes are up and connected, and messages arrive in time.") },
    [ELECTOR_PROPERTY_AVAILABILITY] = {
      ELECTOR_PROMISE_SERVER,
      N_ ("Kafka guarantees a leader while the controller is connected with a broker that may lead, if messages arrive "
          "in time.") },
    [ELECTOR_PROPERTY_TERM_LEADER] = {
      ELECTOR_PROMISE_ALWAYS,
      N_ ("Kafka always guarantees at most one leader per epoch: only the controller starts an epoch.") },
    [ELECTOR_PROPERTY_WRITES] = {
      ELECTOR_PROMISE_ALWAYS,
      N_ ("With acks=all and without unclean elections, Kafka guarantees that acknowledged writes are kept: every "
          "broker that may lead has them."),
      1U << KAFKA_RULE_UNCLEAN_ELECTION | 1U << KAFKA_RULE_ACKS_ONE },
    [ELECTOR_PROPERTY_LEADER_COMPLETENESS] = {
      ELECTOR_PROMISE_ALWAYS,
      N_ ("Without unclean elections, Kafka guarantees that a leader has every entry that was committed in an earlier "
          "epoch."),
      1U << KAFKA_RULE_UNCLEAN_ELECTION },
    [ELECTOR_PROPERTY_LOG_MATCHING] = {
      ELECTOR_PROMISE_ALWAYS,
      N_ ("Kafka always guarantees that two logs with the same epoch at an index are equal up to that index.") },
  },
  .vocabulary = "kafka",
  .get_need = get_need,
  .get_persistent_fields = get_persistent_fields,
  .get_delay_bound = get_delay_bound,
  .get_settle_time = get_settle_time,
  .get_half_open_time = get_half_open_time,
  .revision = 2,
};
