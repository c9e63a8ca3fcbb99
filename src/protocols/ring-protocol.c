/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What election on a ring is called, what can be set, and what it promises. */

#include "protocols/ring.h"

#include <glib/gi18n-lib.h>

static const char *const messages[RING_N_MESSAGES] = {
  [RING_ELECTED] = "ELECTED", [RING_ELECTION] = "ELECTION", [RING_HEARTBEAT] = "HEARTBEAT", [RING_ACK] = "ACK",
  [RING_WRITE] = "WRITE",
};

static const guint8 meanings[RING_N_MESSAGES] = {
  [RING_ELECTED] = ELECTOR_MEANING_LEADS, [RING_ELECTION] = ELECTOR_MEANING_QUESTION,
  [RING_HEARTBEAT] = ELECTOR_MEANING_ALIVE, [RING_ACK] = ELECTOR_MEANING_YES, [RING_WRITE] = ELECTOR_MEANING_WRITE,
};

#define ID { "id", N_("id"), ELECTOR_VALUE_NODE }

static const ElectorValue contents[RING_N_MESSAGES][ELECTOR_MAX_VALUES] = {
  [RING_ELECTED] = { ID }, [RING_ELECTION] = { ID }, [RING_HEARTBEAT] = { ID }, [RING_ACK] = { ID },
};

static const char *const timers[RING_N_TIMERS] = {
  [RING_TIMER_LEADER] = "LEADER",
  [RING_TIMER_HEARTBEAT] = "HEARTBEAT",
  [RING_TIMER_ELECTION] = "ELECTION",
  [RING_TIMER_ACK] = "ACK",
};

static const char *const timer_texts[RING_N_TIMERS] = {
  [RING_TIMER_LEADER] = N_("leader"),
  [RING_TIMER_HEARTBEAT] = N_("heartbeat"),
  [RING_TIMER_ELECTION] = N_("election"),
  [RING_TIMER_ACK] = N_("acknowledgment"),
};

/* Standard values: a message may take 75 ms, see get_delay_bound(). What has to last for the whole ring grows with it:
 * an election goes round at most three times. */
static const ElectorParameter parameters[RING_N_PARAMETERS] = {
  [RING_PARAMETER_HEARTBEAT] = { "heartbeat", N_("how often the leader sends a heartbeat around the ring"),
                                 { 200 * ELECTOR_MSEC, 200 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE,
                                 .title = N_("Heartbeat") },
  [RING_PARAMETER_LEADER_TIMEOUT] = {
    "leader-timeout", N_("how long a node waits for a heartbeat, multiplied by the number of nodes; drawn at random "
                         "after each one"),
    { 300 * ELECTOR_MSEC, 400 * ELECTOR_MSEC }, ELECTOR_MSEC, TRUE,
    .title = N_("Timeout per node") },
  [RING_PARAMETER_ELECTION_TIMEOUT] = {
    "election-timeout", N_("how long an election may take before it is restarted, multiplied by the number of nodes"),
    { 400 * ELECTOR_MSEC, 400 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE,
    .title = N_("Election time per node") },
  [RING_PARAMETER_ACK_TIMEOUT] = {
    "ack-timeout", N_("repair-ring: how long a node waits for an ACK, once or twice, before it skips its successor"),
    { 150 * ELECTOR_MSEC, 150 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE, .only_with = 1u << RING_RULE_REPAIR,
    .title = N_("ACK timeout") },
};

static const ElectorRule rules[RING_N_RULES] = {
  [RING_RULE_REPAIR] = { "repair-ring",
    N_("a node skips a successor that does not answer"),
    N_("A node sends only to its successor, even if that node does not answer."),
    N_("Adds: elections terminate even if nodes are down, but a partition creates two rings"),
    .title = N_("Ring repair"), .kind = ELECTOR_RULE_KIND_FEATURE },
  [RING_RULE_NON_REPLACING] = { "non-replacing",
    N_("a non-participant forwards ids without substituting its own"),
    N_("A node replaces a lower id with its own."),
    N_("Breaks: the highest of all nodes wins, not just the highest initiator"),
    .title = N_("No id substitution"), .kind = ELECTOR_RULE_KIND_BUG },
  [RING_RULE_FORWARD_EVERYTHING] = { "forward-everything",
    N_("a node also forwards lower ids"),
    N_("A node discards ids that are lower than its own."),
    N_("Breaks: only one id returns, so only one node leads"),
    .title = N_("No message extinction"), .kind = ELECTOR_RULE_KIND_BUG },
  [RING_RULE_TRY_ONCE] = { "try-once",
    N_("an election that does not finish is not restarted, as in the original paper"),
    N_("An election that does not finish is restarted."),
    N_("Breaks: a lost message or a crash does not block the ring forever"),
    .title = N_("No election timeout"), .kind = ELECTOR_RULE_KIND_BUG },
  [RING_RULE_DOWNWARDS] = { "downwards",
    N_("messages travel around the ring in the opposite direction"),
    N_("Messages travel to the next id listed."),
    N_("Adds: the worst case for ids in ascending order: n(n+1)/2 ELECTION messages if all nodes start, not 2n − 1"),
    .title = N_("Reversed ring"), .kind = ELECTOR_RULE_KIND_FEATURE },
};

/* A heartbeat may be late by as much as the ring is long, and an election goes round at most three times: to the
 * highest node, with its id, and with its announcement. A bound that is too tight for any delay is negative. */
static ElectorTime
get_delay_bound (const ElectorConfig *config)
{
  const ElectorRange *p = config->parameters;
  ElectorTime n = config->n_nodes;
  ElectorTime leader = (n * p[RING_PARAMETER_LEADER_TIMEOUT].low - p[RING_PARAMETER_HEARTBEAT].high) / n;
  ElectorTime bound = MIN (leader, p[RING_PARAMETER_ELECTION_TIMEOUT].low / 3);

  if (elector_config_has_rule (config, RING_RULE_REPAIR))
    bound = MIN (bound, p[RING_PARAMETER_ACK_TIMEOUT].low / 2);
  return bound;
}

/* The last leader's silence is noticed, an election that was under way comes to nothing and is started again, and the
 * next one succeeds. */
static ElectorTime
get_settle_time (const ElectorConfig *config)
{
  const ElectorRange *p = config->parameters;
  ElectorTime n = config->n_nodes;

  return p[RING_PARAMETER_HEARTBEAT].high + n * p[RING_PARAMETER_LEADER_TIMEOUT].high
         + 2 * n * p[RING_PARAMETER_ELECTION_TIMEOUT].high;
}

static ElectorTime
get_leader_timeout (const ElectorConfig *config)
{
  return (ElectorTime) config->n_nodes * config->parameters[RING_PARAMETER_LEADER_TIMEOUT].high;
}

static const ElectorPromise *
get_promise (const ElectorConfig *config, ElectorProperty property)
{
  static const ElectorPromise apart = {
    ELECTOR_PROMISE_NEVER, N_("With repair-ring there can be two leaders, and with non-replacing neither steps down.")
  };
  gboolean has_both = elector_config_has_rule (config, RING_RULE_REPAIR)
                      && elector_config_has_rule (config, RING_RULE_NON_REPLACING);

  return has_both && property == ELECTOR_PROPERTY_AGREEMENT ? &apart : &elector_ring.promises[property];
}

static guint32
get_spare_messages (const ElectorConfig *config)
{
  return elector_config_has_rule (config, RING_RULE_REPAIR) ? 0 : 1u << RING_ACK;
}

static const ElectorStep steps[RING_N_STEPS] = { ELECTOR_RING_STEPS (ELECTOR_STEP) };

/* A sentence for an event in which both steps ran. */
#define BEAT(step_, with_, ...) { .step = RING_STEP_##step_, .with = RING_STEP_##with_, __VA_ARGS__ }

static const ElectorBeatText beats[] = {
  BEAT (ALONE, OWN_ID, N_("{Nodes} is alone in the ring and becomes the leader."), .asserts = "no-own-id role=leader"),
  BEAT (OWN_ID, OWN_ID, N_("{Nodes} receives its own id and becomes the leader."),
        .asserts = "receives=ELECTION own-id role=leader"),
  BEAT (START_ELECTION, BOOT, N_("{Nodes} starts and sends its id around the ring."),
        N_("{Nodes} start and send their ids around the ring."),
        N_("All {n} nodes start and send their ids around the ring."),
        .asserts = "record=boot sends-own-id=ELECTION"),
  BEAT (START_ELECTION, RECOVER, N_("{Nodes} recovers and sends its id around the ring."),
        N_("{Nodes} recover and send their ids around the ring."),
        .asserts = "record=recover sends-own-id=ELECTION"),
  BEAT (START_ELECTION, LEADER_SILENT, N_("{Nodes} times out and sends its id around the ring."),
        N_("{Nodes} time out and send their ids around the ring."),
        .asserts = "timeout=LEADER sends-own-id=ELECTION"),
  BEAT (START_ELECTION, START_ELECTION, N_("{Nodes} sends its id around the ring."),
        N_("{Nodes} send their ids around the ring."),
        .asserts = "sends-own-id=ELECTION"),
  BEAT (ALREADY_RUNNING, ALREADY_RUNNING, N_("{Nodes} already takes part in an election and starts no other."),
        .asserts = "sends-only=ACK"),
  BEAT (NO_RESULT, NO_RESULT, N_("{Nodes} gets no result and sends its id again."),
        N_("{Nodes} get no result and send their ids again."),
        .asserts = "timeout=ELECTION sends-own-id=ELECTION"),
  BEAT (REPLACE, REPLACE, N_("{Nodes} is higher and sends its own id instead."),
        N_("{Nodes} are higher and send their own ids instead."),
        .asserts = "receives=ELECTION lower-id sends-own-id=ELECTION"),
  BEAT (GIVE_UP, GIVE_UP, N_("{Nodes} withdraws in favor of the higher id {a}."),
        N_("{Nodes} withdraw in favor of higher ids."),
        .asserts = "receives=ELECTION first-id={a} was-candidate role=follower"),
  BEAT (SWALLOW, SWALLOW, N_("{Nodes} discards id {a}: it already sent a higher one."),
        N_("{Nodes} discard lower ids: they already sent higher ones."),
        .asserts = "receives=ELECTION lower-id first-id={a} sends-only=ACK sent-higher-id"),
  BEAT (SKIP, SKIP, N_("{Nodes} skips node {a}: no ACK arrived in time."), .asserts = "timeout=ACK sent-to={a}"),
  { .condition = ELECTOR_BEAT_IF_LOST,
    .step = RING_ELECTION,
    .one = N_("{Nodes} is down, so the ELECTION sent to it is lost."),
    .asserts = "record=drop why=crashed message=ELECTION" },
  { .one = NULL },
};

static ElectorNeed
get_need (const ElectorConfig *config)
{
  if (elector_config_has_rule (config, RING_RULE_REPAIR))
    return ELECTOR_NEED_ONE_NODE;
  return elector_config_has_rule (config, RING_RULE_DOWNWARDS) ? ELECTOR_NEED_REVERSED_RING : ELECTOR_NEED_RING;
}

const ElectorProtocol elector_ring = {
  .id = "ring",
  .name = N_("Ring"),
  .summary = N_("Ids travel around a ring, and the node whose id returns becomes the leader."),
  .state_size = sizeof (RingState),
  .peer_size = sizeof (RingPeer),
  .persistent_size = G_STRUCT_OFFSET (RingState, role),
  .messages = { messages, RING_N_MESSAGES },
  .meanings = meanings,
  .write_message = RING_WRITE,
  .quiet_messages = 1u << RING_HEARTBEAT | 1u << RING_ACK | 1u << RING_WRITE,
  .contents = contents,
  .timers = { timers, RING_N_TIMERS },
  .routine_timers = 1u << RING_TIMER_LEADER | 1u << RING_TIMER_HEARTBEAT,
  .is_ring = TRUE,
  .quiet_timers = 1u << RING_TIMER_HEARTBEAT,
  .timer_texts = timer_texts,
  .parameters = parameters,
  .n_parameters = RING_N_PARAMETERS,
  .rules = rules,
  .n_rules = RING_N_RULES,
  .steps = steps,
  .n_steps = RING_N_STEPS,
  .beats = beats,
  .promises = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = {
      ELECTOR_PROMISE_ASSUMING,
      N_("The ring guarantees at most one leader: an id must pass every node, and no node forwards a lower one, so "
         "only the highest can win."),
      1u << RING_RULE_REPAIR | 1u << RING_RULE_FORWARD_EVERYTHING },
    [ELECTOR_PROPERTY_AGREEMENT] = {
      ELECTOR_PROMISE_ALL_UP,
      N_("The ring guarantees agreement only while all nodes are up, every message arrives in time, no link is cut and "
         "no node is paused."),
      1u << RING_RULE_TRY_ONCE | 1u << RING_RULE_FORWARD_EVERYTHING },
    [ELECTOR_PROPERTY_AVAILABILITY] = {
      ELECTOR_PROMISE_ALL_UP,
      N_("The ring guarantees a leader only while all nodes are up, every message arrives in time, no link is cut and "
         "no node is paused: one crashed node blocks every election until it recovers or the ring is repaired."),
      1u << RING_RULE_TRY_ONCE },
    [ELECTOR_PROPERTY_WRITES] = {
      ELECTOR_PROMISE_NEVER,
      N_("The ring does not guarantee that accepted writes are kept: a leader that was presumed dead keeps leading "
         "when it returns, and without terms the resource cannot tell it from the new one.") },
    [ELECTOR_PROPERTY_STABILITY] = {
      ELECTOR_PROMISE_ALL_UP,
      N_("The ring guarantees a stable leader only while all nodes are up, every message arrives in time, no link is "
         "cut and no node is paused."),
      1u << RING_RULE_FORWARD_EVERYTHING },
  },
  .listing = "ring_election.py",
  /* With all nodes up: the id of node 1 and those that take its place go n - 1 steps to node n, whose id goes round
   * once, and its announcement, too. */
  .lowest = { "3n − 1", 0, 3, -1 },
  .highest = { "2n", 0, 2, 0 },
  .step = elector_ring_step,
  .get_need = get_need,
  .get_leader_timeout = get_leader_timeout,
  .get_promise = get_promise,
  .get_spare_messages = get_spare_messages,
  .get_delay_bound = get_delay_bound,
  .get_settle_time = get_settle_time,
};
