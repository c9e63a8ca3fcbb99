/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What the bully algorithm tells the rest of the program about itself. */

#include "protocols/bully.h"

#include <glib/gi18n-lib.h>

static const char *const messages[BULLY_N_MESSAGES] = { "ELECTION", "OK", "VICTORY", "HEARTBEAT", "WRITE" };

static const guint8 meanings[BULLY_N_MESSAGES] = { ELECTOR_MEANING_QUESTION, ELECTOR_MEANING_YES, ELECTOR_MEANING_LEADS,
                                                   ELECTOR_MEANING_ALIVE, ELECTOR_MEANING_WRITE };

static const char *const timers[BULLY_N_TIMERS] = { "LEADER", "HEARTBEAT", "ANSWER", "VICTORY", "SETTLE" };

static const char *const timer_texts[BULLY_N_TIMERS] = {
  N_("leader"), N_("heartbeat"), N_("answer"), N_("victory"), N_("settle")
};

/* Standard values: T and T' follow from a delay of at most 70 ms, see get_delay_bound(); a leader may lose two
 * heartbeats before it is suspected. */
static const ElectorParameter parameters[BULLY_N_PARAMETERS] = {
  [BULLY_PARAMETER_HEARTBEAT] = { "heartbeat", N_("how often the leader sends a heartbeat"),
                                  { 200 * ELECTOR_MSEC, 200 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE,
                                  .title = N_("Heartbeat") },
  [BULLY_PARAMETER_LEADER_TIMEOUT] = { "leader-timeout",
                                       N_("how long a follower waits for a heartbeat; drawn at random after each one"),
                                       { 500 * ELECTOR_MSEC, 700 * ELECTOR_MSEC }, ELECTOR_MSEC, TRUE,
                                       .title = N_("Leader timeout") },
  [BULLY_PARAMETER_ANSWER_TIMEOUT] = { "answer-timeout", N_("how long a candidate waits for an OK"),
                                       { 150 * ELECTOR_MSEC, 150 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE,
                                       .title = N_("Answer timeout") },
  [BULLY_PARAMETER_VICTORY_TIMEOUT] = { "victory-timeout", N_("how long it waits for a VICTORY after an OK"),
                                        { 400 * ELECTOR_MSEC, 400 * ELECTOR_MSEC }, ELECTOR_MSEC, FALSE,
                                        .title = N_("Victory timeout") },
};

static const ElectorRule rules[BULLY_N_RULES] = {
  [BULLY_RULE_RESTART_WHILE_RUNNING] = { "restart-while-running",
    N_("every ELECTION starts another election, even while one is running"),
    N_("A node runs only one election at a time."),
    N_("Breaks: an election takes at most about n² messages, not 2ⁿ"),
    .title = N_("Concurrent elections"), .kind = ELECTOR_RULE_KIND_BUG },
  [BULLY_RULE_LATE_ELECTION_RESTARTS] = { "late-election-restarts",
    N_("a node that has just accepted a leader still starts an election on ELECTION"),
    N_("A node that has just accepted a leader does not start an election."),
    N_("Breaks: late messages do not start new elections"),
    .title = N_("Late ELECTION restarts"), .kind = ELECTOR_RULE_KIND_BUG },
  [BULLY_RULE_WAIT_FOREVER] = { "wait-forever",
    N_("after an OK, a node waits forever for a VICTORY"),
    N_("If no VICTORY arrives, a node starts a new election."),
    N_("Breaks: an election terminates even if the node that answered crashes"),
    .title = N_("No VICTORY timeout"), .kind = ELECTOR_RULE_KIND_BUG },
  [BULLY_RULE_NO_WAIT_FOR_OK] = { "no-wait-for-ok",
    N_("a candidate becomes the leader at once, without waiting for an OK"),
    N_("A candidate waits for an OK before it becomes the leader."),
    N_("Breaks: no node becomes the leader while a higher one can answer"),
    .title = N_("No wait for OK"), .kind = ELECTOR_RULE_KIND_BUG },
  [BULLY_RULE_RECOVERED_DOES_NOT_BULLY] = { "recovered-does-not-bully",
    N_("a recovered node follows the first leader that it hears from"),
    N_("A recovered node starts an election."),
    N_("Breaks: the highest live node leads, even after a crash"),
    .title = N_("No election on recovery"), .kind = ELECTOR_RULE_KIND_BUG },
  [BULLY_RULE_BELIEVES_ANY] = { "believes-any-victory",
    N_("a node accepts any leader, even a lower one"),
    N_("A node accepts only leaders that are higher than itself."),
    N_("Breaks: a leader steps down only for a higher node"),
    .title = N_("Unchecked VICTORY"), .kind = ELECTOR_RULE_KIND_BUG },
  [BULLY_RULE_NEEDS_MAJORITY] = { "needs-majority",
    N_("a node leads only while it reaches more than half of all nodes"),
    N_("A node may lead without a majority."),
    N_("Adds: only one side of a partition has a leader"),
    .title = N_("Majority quorum"), .kind = ELECTOR_RULE_KIND_FEATURE },
};

/* T >= 2 x delay + processing (Coulouris et al., section 15.3); a node here answers at once. In the same way T' has to
 * last for a question, T and an announcement, and a leader must not be suspected between two heartbeats; where it needs
 * a majority, a heartbeat has to be answered before the next. Timeouts that are too short for any delay give a negative
 * bound, which every message exceeds. */
static ElectorTime
get_delay_bound (const ElectorConfig *config)
{
  const ElectorRange *p = config->parameters;
  ElectorTime answer = p[BULLY_PARAMETER_ANSWER_TIMEOUT].low;
  ElectorTime victory = p[BULLY_PARAMETER_VICTORY_TIMEOUT].low - p[BULLY_PARAMETER_ANSWER_TIMEOUT].high;
  ElectorTime leader = p[BULLY_PARAMETER_LEADER_TIMEOUT].low - p[BULLY_PARAMETER_HEARTBEAT].high;

  if (elector_config_has_rule (config, BULLY_RULE_NEEDS_MAJORITY))
    leader = MIN (leader, p[BULLY_PARAMETER_HEARTBEAT].low / 2);
  return MIN (MIN (answer / 2, victory / 2), leader);
}

/* The last leader's silence is noticed, an election that was under way comes to nothing and is started
 * again, and the next one succeeds. Where a majority is needed, each of them counts for T, and one that misses it waits
 * as if for a leader. */
static ElectorTime
get_settle_time (const ElectorConfig *config)
{
  const ElectorRange *p = config->parameters;

  ElectorTime answer = p[BULLY_PARAMETER_ANSWER_TIMEOUT].high, leader = p[BULLY_PARAMETER_LEADER_TIMEOUT].high;
  ElectorTime time
    = p[BULLY_PARAMETER_HEARTBEAT].high + leader + 2 * (answer + p[BULLY_PARAMETER_VICTORY_TIMEOUT].high);

  if (elector_config_has_rule (config, BULLY_RULE_NEEDS_MAJORITY))
    time += 2 * answer + leader;
  return time;
}

/* The rule switches with which an election may never end, or the next one begin at once. */
#define BREAKS_ELECTIONS (1u << BULLY_RULE_WAIT_FOREVER | 1u << BULLY_RULE_LATE_ELECTION_RESTARTS)

static const ElectorPromise agreement_of_majority = {
  ELECTOR_PROMISE_MAJORITY,
  N_("With needs-majority, the bully algorithm guarantees agreement only while a majority is up, every message arrives "
     "in time, no link is cut and no node is paused."),
  BREAKS_ELECTIONS
};

/* Who needs a majority cannot promise that there is one. */
static const ElectorPromise *
get_promise (const ElectorConfig *config, ElectorProperty property)
{
  if (property == ELECTOR_PROPERTY_AGREEMENT && elector_config_has_rule (config, BULLY_RULE_NEEDS_MAJORITY))
    return &agreement_of_majority;
  return &elector_bully.promises[property];
}

static const ElectorStep steps[BULLY_N_STEPS] = { ELECTOR_BULLY_STEPS (ELECTOR_STEP) };

/* A sentence for an event in which both steps ran. */
#define BEAT(step_, with_, ...) { .step = BULLY_STEP_##step_, .with = BULLY_STEP_##with_, __VA_ARGS__ }

/* Likewise, under one more condition. */
#define BEAT_IF(condition_, step_, with_, ...) \
  { .condition = ELECTOR_BEAT_IF_##condition_, .step = BULLY_STEP_##step_, .with = BULLY_STEP_##with_, __VA_ARGS__ }

static const ElectorBeatText beats[] = {
  BEAT (BOOT_ANNOUNCE, BOOT_ANNOUNCE, N_("{Nodes} has the highest id and leads."),
        .asserts = "highest becomes-leader"),
  BEAT (HIGHEST, RECOVER, N_("{Nodes} recovers and immediately becomes the leader."),
        .asserts = "record=recover becomes-leader"),
  BEAT (HIGHEST, LOWER_CLAIM, N_("{Nodes} hears from a lower leader and takes over."),
        .asserts = "from-lower from-leader becomes-leader"),
  BEAT (HIGHEST, LEADER_SILENT, N_("{Nodes} times out and, with the highest id, becomes the leader."),
        .asserts = "timeout=LEADER highest becomes-leader"),
  BEAT (HIGHEST, HIGHEST, N_("{Nodes} has the highest id and becomes the "
                             "leader."), .asserts = "highest becomes-leader"),
  BEAT (LEAD_AT_ONCE, LEAD_AT_ONCE, N_("{Nodes} becomes the leader without waiting for an answer."),
        .asserts = "asks-higher=ELECTION becomes-leader"),
  BEAT_IF (ANSWER_LOST, COUNT, NO_ANSWER_COUNTS, N_("An OK to {nodes} was lost, so it counts the lower nodes."),
           .asserts = "timeout=ANSWER answer-lost=OK asks-lower=ELECTION"),
  BEAT_IF (ANSWER_SENT, COUNT, NO_ANSWER_COUNTS,
           N_("No higher node’s OK arrives in time, so {nodes} counts the lower ones."),
           .asserts = "timeout=ANSWER none-arrived=OK asks-lower=ELECTION"),
  BEAT (COUNT, NO_ANSWER_COUNTS, N_("No higher node answers, so {nodes} counts the lower ones."),
        .asserts = "timeout=ANSWER unanswered=OK asks-lower=ELECTION"),
  BEAT (COUNT, COUNT, N_("{Nodes} has the highest id and counts the others."),
        .asserts = "highest asks-lower=ELECTION"),
  BEAT (ASK_HIGHER, ANSWER_OK, N_("{Nodes} answers OK and starts an election."),
        N_("{Nodes} answer OK and start elections."),
        .asserts = "replies=OK asks-higher=ELECTION"),
  BEAT (ASK_HIGHER, LOWER_CLAIM, N_("{Nodes} hears from a lower leader and starts an election."),
        N_("{Nodes} hear from a lower leader and start elections."),
        .asserts = "from-lower from-leader asks-higher=ELECTION"),
  BEAT (ASK_HIGHER, NO_VICTORY, N_("{Nodes} got an OK but no VICTORY, so it tries again."),
        N_("{Nodes} got an OK but no VICTORY, so they try again."),
        .asserts = "timeout=VICTORY asks-higher=ELECTION"),
  BEAT (ASK_HIGHER, RECOVER, N_("{Nodes} recovers and sends ELECTION to higher nodes."),
        N_("{Nodes} recover and send ELECTION to higher nodes."),
        .asserts = "record=recover asks-higher=ELECTION"),
  BEAT (ASK_HIGHER, LEADER_SILENT, N_("{Nodes} times out and sends ELECTION to higher nodes."),
        N_("{Nodes} time out and send ELECTION to higher nodes."),
        .asserts = "timeout=LEADER asks-higher=ELECTION"),
  BEAT (ASK_HIGHER, ASK_HIGHER, N_("{Nodes} sends ELECTION to higher nodes."),
        N_("{Nodes} send ELECTION to higher nodes."),
        .asserts = "asks-higher=ELECTION"),
  BEAT_IF (LED, ANSWER_OK, LATE_ELECTION, ""),
  BEAT (LATE_ELECTION, ANSWER_OK, N_("{Nodes} just accepted a leader: it answers OK but starts no election."),
        N_("{Nodes} just accepted a leader: they answer OK without an election."),
        .asserts = "timer-running=SETTLE replies=OK sends-only=OK"),
  BEAT_IF (PASSED_ON, ANSWER_OK, ALREADY_RUNNING, ""),
  BEAT (ANSWER_OK, ANNOUNCE_AGAIN, N_("{Nodes} answers that it is already the leader."),
        .asserts = "was-leader replies=OK sends=VICTORY"),
  BEAT (ANSWER_OK, ANSWER_OK, N_("{Nodes} answers {peers} with OK."),
        N_("{Nodes} answer OK: the lower nodes must wait."),
        .asserts = "from-lower replies=OK"),
  BEAT (BE_COUNTED, BE_COUNTED, N_("{Nodes} answers the roll call of {peers}."),
        N_("{Nodes} answer the roll call of {peers}."),
        .asserts = "from-higher replies=OK"),
  BEAT (MAJORITY, MAJORITY, N_("{Nodes} reaches {a} of {b} nodes, a majority, and leads."),
        .asserts = "reached={a} cluster-size={b} majority={a} becomes-leader"),
  BEAT_IF (ANSWER_LOST, NO_ANSWER, NO_ANSWER, N_("An OK to {nodes} was lost, so it times out and leads."),
           .asserts = "timeout=ANSWER answer-lost=OK none-arrived=OK becomes-leader"),
  BEAT_IF (ANSWER_SENT, NO_ANSWER, NO_ANSWER, N_("No OK arrives in time, so {nodes} wins."),
           .asserts = "timeout=ANSWER none-arrived=OK becomes-leader"),
  BEAT (NO_ANSWER, NO_ANSWER, N_("No higher node answers, so {nodes} wins."),
        .asserts = "timeout=ANSWER unanswered=OK becomes-leader"),
  BEAT (NO_MAJORITY, NO_MAJORITY, N_("{Nodes} reaches only {a} of {b} nodes and cannot lead."),
        .asserts = "reached={a} cluster-size={b} minority={a} role=follower"),
  BEAT (LOST_MAJORITY, LOST_MAJORITY, N_("{Nodes} reaches only {a} of {b} nodes and steps down."),
        .asserts = "reached={a} cluster-size={b} minority={a} steps-down"),
  BEAT (RECOVER_WAITS, RECOVER_WAITS, N_("{Nodes} recovers and waits for a leader."),
        N_("{Nodes} recover and wait for a leader."),
        .asserts = "record=recover silent"),
  BEAT_IF (LED, LATE_OK, LATE_OK, N_("{Peers} did answer, but too late."), .asserts = "receives=OK was-leader"),
  BEAT_IF (LED, FOLLOW, FOLLOW, N_("{Nodes} steps down and follows {peers}."), .asserts = "steps-down follows-peer"),
  BEAT_IF (LED, FOLLOW_ANY, FOLLOW_ANY, N_("{Nodes} steps down and follows {peers}."),
           .asserts = "steps-down follows-peer"),
  { .one = NULL },
};

static ElectorNeed
get_need (const ElectorConfig *config)
{
  return elector_config_has_rule (config, BULLY_RULE_NEEDS_MAJORITY) ? ELECTOR_NEED_MAJORITY : ELECTOR_NEED_ONE_NODE;
}

const ElectorProtocol elector_bully = {
  .id = "bully",
  .name = N_("Bully"),
  .summary = N_("The live node with the highest id leads."),
  .state_size = sizeof (BullyState),
  .peer_size = sizeof (guint8),
  .persistent_size = G_STRUCT_OFFSET (BullyState, role),
  .messages = { messages, BULLY_N_MESSAGES },
  .meanings = meanings,
  .write_message = BULLY_WRITE,
  .quiet_messages = 1u << BULLY_HEARTBEAT | 1u << BULLY_WRITE,
  .timers = { timers, BULLY_N_TIMERS },
  .routine_timers = 1u << BULLY_TIMER_LEADER | 1u << BULLY_TIMER_HEARTBEAT,
  .quiet_timers = 1u << BULLY_TIMER_HEARTBEAT | 1u << BULLY_TIMER_SETTLE,
  .timer_texts = timer_texts,
  .parameters = parameters,
  .n_parameters = BULLY_N_PARAMETERS,
  .rules = rules,
  .n_rules = BULLY_N_RULES,
  .steps = steps,
  .n_steps = BULLY_N_STEPS,
  .beats = beats,
  .promises = {
    [ELECTOR_PROPERTY_SINGLE_LEADER] = {
      ELECTOR_PROMISE_NEVER,
      N_("The bully algorithm does not rule out two leaders. Two nodes can lead during a partition, or until every "
         "node has heard from a new leader.") },
    [ELECTOR_PROPERTY_AGREEMENT] = {
      ELECTOR_PROMISE_ASSUMING,
      N_("The bully algorithm guarantees agreement only while every message arrives in time, no link is cut and no "
         "node is paused."),
      BREAKS_ELECTIONS },
    [ELECTOR_PROPERTY_AVAILABILITY] = {
      ELECTOR_PROMISE_ASSUMING,
      N_("The bully algorithm guarantees a leader only while every message arrives in time, no link is cut and no node "
         "is paused."),
      BREAKS_ELECTIONS },
    [ELECTOR_PROPERTY_WRITES] = {
      ELECTOR_PROMISE_NEVER,
      N_("The bully algorithm does not guarantee that accepted writes are kept: it has no terms, so the resource "
         "cannot tell which of two leaders is the old one.") },
    [ELECTOR_PROPERTY_STABILITY] = {
      ELECTOR_PROMISE_ASSUMING,
      N_("The bully algorithm guarantees a stable leader only while every message arrives in time, no link is cut and "
         "no node is paused. A higher node that recovers takes over."),
      BREAKS_ELECTIONS },
  },
  .listing = "bully_algorithm.py",
  /* ELECTION n (n - 1) / 2, OK (n - 1) (n - 2) / 2, VICTORY n - 2: the sums that follow from the rules, and that the
   * textbooks state (Tanenbaum and van Steen; Coulouris et al.), the dead node asked, too. */
  .lowest = { "n² − n − 1", 1, -1, -1 },
  /* It asks only the dead leader, and announces itself to the others. */
  .highest = { "n − 1", 0, 1, -1 },
  .step = elector_bully_step,
  .get_need = get_need,
  .get_promise = get_promise,
  .get_delay_bound = get_delay_bound,
  .get_settle_time = get_settle_time,
};
