/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The leader of one Kafka partition, as of version 4.4: appointed, not elected.
 *
 * Node 1 is the controller, and stands for the quorum that kraft.h elects. The others are brokers, in the order of the
 * replicas. The controller owns the leader, its epoch, the in-sync replicas (ISR) and the eligible leader replicas
 * (ELR). It compares no logs, because every member of the ISR and of the ELR has every committed entry:
 *   - The leader commits an entry only when the whole ISR has it, and also each follower that it has asked to add.
 *   - It commits nothing while the ISR is below its minimum, which is when brokers move from the ISR to the ELR.
 *   - The controller changes the ISR for the leader only if the request names the current version of the metadata.
 *
 * Kafka's brokers fetch the metadata; here the controller sends it after each change, and in reply to a heartbeat that
 * has an old version or is refused. The first heartbeat after a restart stands for the registration. A log is its
 * length and last epoch, as in kraft.h, so one response both truncates and extends it. Epochs begin at 1, and Kafka's
 * at 0.
 *
 * Sets of nodes are masks, with bit i for node i + 1.
 *
 * tests/protocols/test-kafka-partition.c replays recordings of a real cluster on this model. */

#pragma once

#include "base/units.h"
#include "core/protocol.h"

enum
{
  KAFKA_CONTROLLER = 1,
  KAFKA_MAX_NODES = 32,
};

typedef enum
{
  KAFKA_HEARTBEAT,   /* version, incarnation */
  KAFKA_METADATA,    /* leader, epoch, ISR; version, unfenced brokers, the receiver's registered incarnation */
  KAFKA_FETCH,       /* epoch, log length, last epoch */
  KAFKA_FETCH_REPLY, /* likewise */
  KAFKA_ALTER,       /* the proposed ISR, version */
  KAFKA_SHUTDOWN,    /* incarnation */
  KAFKA_N_MESSAGES
} KafkaMessage;

typedef enum
{
  KAFKA_FLAG_CLEAN = 1, /* in a heartbeat: The sender's process found the clean-shutdown file, or is its first. */
} KafkaFlag;

typedef enum
{
  KAFKA_TIMER_HEARTBEAT,
  KAFKA_TIMER_SESSION,   /* controller: until the next session expires */
  KAFKA_TIMER_FETCH,     /* follower: until it fetches again */
  KAFKA_TIMER_LAG,       /* broker: until the next check for followers that lag */
  KAFKA_TIMER_REBALANCE, /* controller: until it tries the first replica */
  KAFKA_N_TIMERS
} KafkaTimer;

/* Parameter i sets the duration of timer i. This one follows them. */
enum
{
  KAFKA_PARAMETER_MIN_ISR = KAFKA_N_TIMERS
};

typedef enum
{
  KAFKA_RULE_UNCLEAN_ELECTION,
  KAFKA_RULE_ACKS_ONE,
  KAFKA_N_RULES
} KafkaRule;

/* ElectorProtocol.values. A broker has only the first. */
typedef enum
{
  KAFKA_VALUE_ISR,
  KAFKA_VALUE_ELR,
  KAFKA_VALUE_LAST_LEADER,
} KafkaValue;

/* In the order of the source. data/listings/kafka_partition.notes explains each step. */
#define ELECTOR_KAFKA_STEPS(STEP) \
  STEP (APPOINT_IN_SYNC, "appoint-in-sync", N_ ("appoints node {a}, the first in-sync replica, for epoch {b}"), \
        .starts_election = TRUE) \
  STEP (APPOINT_ELIGIBLE, "appoint-eligible", N_ ("appoints node {a}, an eligible leader replica, for epoch {b}"), \
        .starts_election = TRUE) \
  STEP (APPOINT_LAST, "appoint-last", N_ ("appoints node {a}, the last leader, for epoch {b}"), \
        .starts_election = TRUE) \
  STEP (APPOINT_UNCLEAN, "appoint-unclean", N_ ("appoints node {a}, which is out of sync, for epoch {b}"), \
        .starts_election = TRUE) \
  STEP (NO_LEADER, "no-leader", N_ ("finds no unfenced broker that may lead")) \
  STEP (FENCE, "fence", N_ ("fences node {a}, whose session has expired")) \
  STEP (LET_GO, "let-go", N_ ("fences node {a}, which has shut down")) \
  STEP (DUPLICATE, "duplicate", N_ ("refuses to register node {a} again while its old session lasts")) \
  STEP (DISTRUST, "distrust", N_ ("removes node {a} from the ELR, because it restarted uncleanly")) \
  STEP (HEAR_BROKER, "hear-broker", N_ ("renews the session of node {a}"), .quiet = TRUE) \
  STEP (UNFENCE, "unfence", N_ ("unfences node {a}")) \
  STEP (OLD_REQUEST, "old-request", N_ ("rejects a request of node {a}, whose metadata is out of date")) \
  STEP (ADD_TO_ISR, "add-to-isr", N_ ("adds node {a} to the ISR")) \
  STEP (REMOVE_FROM_ISR, "remove-from-isr", N_ ("removes node {a} from the ISR")) \
  STEP (APPOINT_PREFERRED, "appoint-preferred", N_ ("appoints node {a}, the preferred replica, for epoch {b}"), \
        .starts_election = TRUE) \
  STEP (CREATE, "create", N_ ("creates the partition, with all brokers in sync")) \
  STEP (NEW_SESSIONS, "new-sessions", N_ ("recovers and gives each unfenced broker a new session")) \
  STEP (COMMIT, "commit", N_ ("commits entry {a}, which the whole ISR has"), .quiet = TRUE, \
        .brief = N_ ("commits entry {a}")) \
  STEP (ASK_TO_SHRINK, "ask-to-shrink", N_ ("asks the controller to remove node {a}, which lags, from the ISR")) \
  STEP (ASK_TO_EXPAND, "ask-to-expand", N_ ("asks the controller to add node {a}, which has caught up, to the ISR")) \
  STEP (HEAR_FOLLOWER, "hear-follower", N_ ("receives a fetch from node {a} (log length {b})"), .quiet = TRUE, \
        .brief = "") \
  STEP (TOO_FEW, "too-few", N_ ("refuses the write: the size of the ISR is {a}, and its minimum {b}"), .quiet = TRUE) \
  STEP (APPEND_WRITE, "append-write", N_ ("appends the write to its log as entry {a} in epoch {b}"), .quiet = TRUE, \
        .brief = N_ ("appends the write to its log as entry {a}")) \
  STEP (ACKNOWLEDGE, "acknowledge", N_ ("acknowledges the write at once"), .quiet = TRUE) \
  STEP (FETCH, "fetch", N_ ("fetches from node {a} (log length {b})"), .quiet = TRUE) \
  STEP (COPY_LOG, "copy-log", N_ ("copies the log of node {a} (length {b})"), .quiet = TRUE, \
        .brief = N_ ("copies its log")) \
  STEP (BECOME_LEADER, "become-leader", N_ ("becomes the leader of epoch {a}")) \
  STEP (FOLLOW, "follow", N_ ("follows node {a}, the leader of epoch {b}")) \
  STEP (WAIT, "wait", N_ ("learns that epoch {a} has no leader")) \
  STEP (HEARTBEAT, "heartbeat", N_ ("sends a heartbeat to the controller"), .quiet = TRUE) \
  STEP (RECOVER, "recover", N_ ("recovers with its log (length {a}) and registers again")) \
  STEP (SHUT_DOWN, "shut-down", N_ ("tells the controller that it shuts down")) \
  STEP (NO_CAMPAIGN, "no-campaign", N_ ("cannot start an election: the controller appoints the leader"))

typedef enum
{
#define ELECTOR_KAFKA_NUMBER(name, ...) KAFKA_STEP_##name,
  ELECTOR_KAFKA_STEPS (ELECTOR_KAFKA_NUMBER) KAFKA_N_STEPS
} KafkaStep;

/* What the controller knows of a broker, or the leader of a follower. */
typedef struct
{
  ElectorTime heard;       /* when its last heartbeat came, or when it had last caught up */
  ElectorTime waits_until; /* Until then, its fetch waits for new entries, or its session outlasts its shutdown. */
  guint32 match;           /* how many entries of the leader's log it has */
  guint32 target;          /* the length of that log at its last fetch */
} KafkaPeer;

typedef struct
{
  ElectorRng rng;

  /* The metadata, as far as this node knows it. */
  guint32 version;
  guint32 epoch;
  guint32 isr;
  guint32 unfenced;

  /* The controller's disk. */
  guint32 elr;
  guint32 stopped;                     /* Their registered incarnations have shut down. */
  guint32 registered[KAFKA_MAX_NODES]; /* the incarnation of each broker */
  ElectorNodeId appointed;             /* the leader, or 0 */
  ElectorNodeId last_leader;

  /* A broker's disk. */
  guint32 incarnation;     /* how often it has restarted */
  gboolean has_clean_file; /* A registered process has shut down gracefully, and none has loaded the log since. */
  guint32 log_length;
  guint32 log_epoch; /* of the last entry, or 0 */

  /* A crash erases the rest. */
  guint8 role; /* ElectorRole */
  guint8 is_registered : 1;
  guint8 started_clean : 1; /* what its heartbeats say: see KAFKA_FLAG_CLEAN */
  ElectorNodeId leader;
  ElectorTime due;      /* of the session timer, or 0 */
  guint32 start_length; /* leader: its log when its epoch began */
  guint32 start_epoch;
  guint32 commit;   /* leader: the high watermark */
  guint32 proposal; /* leader: the ISR that it has asked for in this version, or 0 */
  guint32 fetchers; /* leader: the followers whose match it knows */
  KafkaPeer peers[];
} KafkaState;

extern const ElectorProtocol elector_kafka_partition;

static inline guint32
elector_kafka_get_brokers (const ElectorConfig *config)
{
  return G_MAXUINT32 >> (KAFKA_MAX_NODES - CLAMP (config->n_nodes, 1, KAFKA_MAX_NODES)) & ~1U;
}

/* Kafka lowers the minimum to the number of replicas. */
static inline guint
elector_kafka_get_min_isr (const ElectorConfig *config)
{
  return MIN ((guint) (config->parameters[KAFKA_PARAMETER_MIN_ISR].low / ELECTOR_PER_MILLION), config->n_nodes - 1);
}

void elector_kafka_partition_step (gpointer state, const ElectorInput *input, ElectorEffects *effects);
