/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "protocols/kafka-partition.h"

/* A labeled statement. a and b are the numbers in its reason. */
#define STEP(name, a, b) elector_effects_step (effects, KAFKA_STEP_##name, __LINE__, (a), (b), 0)

#define SEND(type_, to_, ...) \
  elector_effects_send (effects, \
                        &(ElectorMessage) { .type = KAFKA_##type_, .from = input->node, .to = (to_), __VA_ARGS__ })

/* --- Sets and timers --- */

/* ELECTOR_NO_NODE gives the empty set. With a branch for it, GCC 14 warns of an index of -1 in the callers. */
static guint32
only (guint node)
{
  return (guint32) (((guint64) 1 << node) >> 1);
}

static gboolean
has (guint32 set, guint node)
{
  return (set & only (node)) != 0;
}

static ElectorNodeId
first (guint32 set)
{
  return (ElectorNodeId) __builtin_ffs ((int) set);
}

static guint
count (guint32 set)
{
  return (guint) __builtin_popcount (set);
}

static void
set_value (ElectorEffects *effects, KafkaValue which, guint32 *held, guint32 set)
{
  if (*held != set)
    elector_effects_value (effects, which, set);
  *held = set;
}

/* Kafka checks for lag twice in each lag time. */
static void
start_timer (const ElectorInput *input, ElectorEffects *effects, KafkaTimer timer)
{
  ElectorTime duration = input->config->parameters[timer].low;

  elector_effects_set_timer (effects, timer, timer == KAFKA_TIMER_LAG ? (duration + 1) / 2 : duration);
}

/* --- The controller --- */

/* Returns the unfenced broker that has been silent for longest, or 0. */
static ElectorNodeId
find_oldest (const KafkaState *self)
{
  ElectorNodeId oldest = first (self->unfenced);

  for (guint32 left = self->unfenced; left != 0; left &= left - 1)
    if (self->peers[first (left) - 1].heard < self->peers[oldest - 1].heard)
      oldest = first (left);
  return oldest;
}

/* One timer serves all sessions: it runs for the one that expires next. */
static void
watch_sessions (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorTime timeout = input->config->parameters[KAFKA_TIMER_SESSION].low;
  ElectorTime due = self->unfenced != 0 ? self->peers[find_oldest (self) - 1].heard + timeout : 0;

  if (self->unfenced == 0)
    elector_effects_stop_timer (effects, KAFKA_TIMER_SESSION);
  else if (due != self->due)
    elector_effects_set_timer (effects, KAFKA_TIMER_SESSION, MAX (due - input->clock, 1));
  self->due = due;
}

static void
send_metadata (const KafkaState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId broker)
{
  SEND (METADATA, broker, .values = { self->appointed, self->epoch, self->isr },
        .extra = { self->version, self->unfenced, self->registered[broker - 1] });
}

static void
publish (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  self->version++;
  for (guint32 left = self->unfenced; left != 0; left &= left - 1)
    send_metadata (self, input, effects, first (left));
}

/* Nothing is committed while the ISR is below its minimum, so a broker that leaves it then misses nothing. */
static void
set_isr (KafkaState *self, const ElectorInput *input, ElectorEffects *effects, guint32 isr)
{
  guint32 elr = count (isr) < elector_kafka_get_min_isr (input->config) ? (self->elr | self->isr) & ~isr : 0;

  set_value (effects, KAFKA_VALUE_ISR, &self->isr, isr);
  set_value (effects, KAFKA_VALUE_ELR, &self->elr, elr);
}

/* The epoch rises with each change of leader, also to none. */
static void
appoint (KafkaState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId leader)
{
  if (leader == self->appointed)
    return;
  self->appointed = leader;
  elector_effects_term (effects, ++self->epoch);
  elector_effects_leader (effects, &self->leader, leader);
  if (leader == ELECTOR_NO_NODE)
    return;
  set_isr (self, input, effects, self->isr | only (leader));
  elector_effects_hold (effects, ELECTOR_RECORD_VALUE, KAFKA_VALUE_LAST_LEADER, &self->last_leader, leader);
}

/* An unfenced leader stays. No member of the ISR is fenced. */
static void
choose_leader (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId leader = ELECTOR_NO_NODE;

  if (has (self->unfenced, self->appointed))
    return;
  if (self->isr != 0)
    {
      STEP (APPOINT_IN_SYNC, first (self->isr), self->epoch + 1);
      leader = first (self->isr);
    }
  else if ((self->elr & self->unfenced) != 0)
    {
      STEP (APPOINT_ELIGIBLE, first (self->elr & self->unfenced), self->epoch + 1);
      leader = first (self->elr & self->unfenced);
    }
  else if (self->elr == 0 && has (self->unfenced, self->last_leader))
    {
      STEP (APPOINT_LAST, self->last_leader, self->epoch + 1);
      leader = self->last_leader;
    }
  else if (self->unfenced != 0 && elector_input_has_rule (input, KAFKA_RULE_UNCLEAN_ELECTION))
    {
      STEP (APPOINT_UNCLEAN, first (self->unfenced), self->epoch + 1);
      leader = first (self->unfenced);
      set_value (effects, KAFKA_VALUE_ELR, &self->elr, 0);
    }
  else
    STEP (NO_LEADER, 0, 0);
  appoint (self, input, effects, leader);
}

static void
fence (KafkaState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId broker)
{
  self->unfenced &= ~only (broker);
  set_isr (self, input, effects, self->isr & ~only (broker));
  choose_leader (self, input, effects);
  publish (self, input, effects);
}

static void
expire_session (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId broker = find_oldest (self);

  STEP (FENCE, broker, 0);
  self->due = 0;
  fence (self, input, effects, broker);
}

/* Kafka's notice is a heartbeat, so it renews the session, although the broker is fenced. */
static void
receive_shutdown (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId broker = input->message.from;

  if (input->message.values[0] != self->registered[broker - 1])
    return;
  self->stopped |= only (broker);
  self->peers[broker - 1].waits_until = input->clock + input->config->parameters[KAFKA_TIMER_SESSION].low;
  if (!has (self->unfenced, broker))
    return;
  STEP (LET_GO, broker, 0);
  fence (self, input, effects, broker);
}

/* A real broker may lose unflushed entries in a crash, so it is eligible again only after a graceful shutdown. A broker
 * that is refused still gets the metadata. */
static void
register_broker (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId broker = input->message.from;
  guint32 incarnation = input->message.values[1];
  gboolean is_clean = input->message.flags == KAFKA_FLAG_CLEAN;

  if (has (self->unfenced, broker) || input->clock < self->peers[broker - 1].waits_until)
    {
      STEP (DUPLICATE, broker, 0);
      send_metadata (self, input, effects, broker);
      return;
    }
  self->registered[broker - 1] = incarnation;
  self->stopped &= ~only (broker);
  if (!is_clean && has (self->elr, broker))
    {
      STEP (DISTRUST, broker, 0);
      set_value (effects, KAFKA_VALUE_ELR, &self->elr, self->elr & ~only (broker));
    }
}

static void
receive_heartbeat (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId broker = input->message.from;
  guint32 version = input->message.values[0];
  guint32 incarnation = input->message.values[1];

  if (incarnation > self->registered[broker - 1])
    register_broker (self, input, effects);
  if (incarnation != self->registered[broker - 1] || has (self->stopped, broker))
    return;
  STEP (HEAR_BROKER, broker, 0);
  self->peers[broker - 1].heard = input->clock;
  if (!has (self->unfenced, broker))
    {
      STEP (UNFENCE, broker, 0);
      self->unfenced |= only (broker);
      choose_leader (self, input, effects);
      publish (self, input, effects);
    }
  else if (version < self->version)
    send_metadata (self, input, effects, broker);
}

/* The current version proves that the sender still leads, and that no broker has been fenced since. */
static void
receive_alter (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint32 isr = input->message.values[0];

  if (input->message.values[1] != self->version)
    {
      STEP (OLD_REQUEST, input->message.from, 0);
      return;
    }
  if ((isr & ~self->isr) != 0)
    STEP (ADD_TO_ISR, first (isr & ~self->isr), 0);
  for (guint32 left = self->isr & ~isr; left != 0; left &= left - 1)
    STEP (REMOVE_FROM_ISR, first (left), 0);
  set_isr (self, input, effects, isr);
  publish (self, input, effects);
}

static void
rebalance (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId preferred = first (elector_kafka_get_brokers (input->config));

  start_timer (input, effects, KAFKA_TIMER_REBALANCE);
  if (self->appointed == preferred || !has (self->isr, preferred))
    return;
  STEP (APPOINT_PREFERRED, preferred, self->epoch + 1);
  appoint (self, input, effects, preferred);
  publish (self, input, effects);
}

static void
start_controller (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  for (guint i = 0; i < input->config->n_nodes; i++)
    self->peers[i].heard = input->clock;
  start_timer (input, effects, KAFKA_TIMER_REBALANCE);
  if (self->version == 0)
    {
      STEP (CREATE, 0, 0);
      self->unfenced = elector_kafka_get_brokers (input->config);
      set_isr (self, input, effects, self->unfenced);
      choose_leader (self, input, effects);
      publish (self, input, effects);
      return;
    }
  STEP (NEW_SESSIONS, 0, 0);
  elector_effects_leader (effects, &self->leader, self->appointed);
}

/* --- The leader --- */

/* A follower that the leader has asked to add may already be in the ISR, so it counts. */
static void
commit (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint32 index = self->log_length;

  for (guint32 left = (self->isr | self->proposal) & ~only (input->node); left != 0; left &= left - 1)
    index = MIN (index, self->peers[first (left) - 1].match);
  if (index <= self->commit || count (self->isr) < elector_kafka_get_min_isr (input->config))
    return;
  STEP (COMMIT, index, 0);
  self->commit = index;
  elector_effects_commit (effects, index);
}

static void
propose (KafkaState *self, const ElectorInput *input, ElectorEffects *effects, guint32 isr)
{
  self->proposal = isr;
  SEND (ALTER, KAFKA_CONTROLLER, .values = { isr, self->version });
}

/* One request removes all followers that may lack an entry, and have not caught up for the lag time. */
static void
check_lag (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint32 isr = self->isr;

  start_timer (input, effects, KAFKA_TIMER_LAG);
  if (self->role != ELECTOR_ROLE_LEADER || self->proposal != 0)
    return;
  for (guint32 left = self->isr & ~only (input->node); left != 0; left &= left - 1)
    {
      const KafkaPeer *peer = &self->peers[first (left) - 1];

      if (input->clock - peer->heard > input->config->parameters[KAFKA_TIMER_LAG].low
          && (!has (self->fetchers, first (left)) || peer->match < self->log_length))
        {
          STEP (ASK_TO_SHRINK, first (left), 0);
          isr &= ~only (first (left));
        }
    }
  if (isr != self->isr)
    propose (self, input, effects, isr);
}

static void
note_caught_up (KafkaState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId follower)
{
  self->peers[follower - 1].heard = input->clock;
  if (self->proposal == 0 && has (self->unfenced & ~self->isr, follower)
      && self->peers[follower - 1].match >= self->commit)
    {
      STEP (ASK_TO_EXPAND, follower, 0);
      propose (self, input, effects, self->isr | only (follower));
    }
}

static void
answer_fetch (KafkaState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId follower)
{
  self->peers[follower - 1].waits_until = 0;
  SEND (FETCH_REPLY, follower, .values = { self->epoch, self->log_length, self->log_epoch });
}

/* A follower's log agrees with the leader's if it ends in this epoch, or where this epoch began. The follower has
 * caught up if it has all that the leader had at its previous fetch. */
static void
receive_fetch (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId follower = input->message.from;
  KafkaPeer *peer = &self->peers[follower - 1];
  guint32 length = input->message.values[1];
  guint32 last_epoch = input->message.values[2];
  gboolean agrees = last_epoch == self->epoch || (last_epoch == self->start_epoch && length == self->start_length);

  if (self->role != ELECTOR_ROLE_LEADER || input->message.values[0] != self->epoch)
    return;
  STEP (HEAR_FOLLOWER, follower, length);
  if (agrees)
    {
      self->fetchers |= only (follower);
      peer->match = MAX (peer->match, length);
      if (length >= peer->target)
        note_caught_up (self, input, effects, follower);
    }
  peer->target = self->log_length;
  peer->waits_until = input->clock + input->config->parameters[KAFKA_TIMER_FETCH].low;
  if (!agrees || length < self->log_length)
    answer_fetch (self, input, effects, follower);
}

static void
set_log (KafkaState *self, ElectorEffects *effects, guint32 length, guint32 epoch)
{
  self->log_length = length;
  self->log_epoch = epoch;
  elector_effects_log (effects, length, epoch);
}

static void
receive_write (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  gboolean acks_one = elector_input_has_rule (input, KAFKA_RULE_ACKS_ONE);

  if (!acks_one && count (self->isr) < elector_kafka_get_min_isr (input->config))
    {
      STEP (TOO_FEW, count (self->isr), elector_kafka_get_min_isr (input->config));
      return;
    }
  STEP (APPEND_WRITE, self->log_length + 1, self->epoch);
  set_log (self, effects, self->log_length + 1, self->epoch);
  for (guint32 left = self->fetchers; left != 0; left &= left - 1)
    if (self->peers[first (left) - 1].waits_until > input->clock)
      answer_fetch (self, input, effects, first (left));
  if (acks_one)
    {
      STEP (ACKNOWLEDGE, 0, 0);
      elector_effects_commit (effects, 0);
    }
}

/* --- A follower --- */

static void
fetch (const KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (FETCH, self->leader, self->log_length);
  SEND (FETCH, self->leader, .values = { self->epoch, self->log_length, self->log_epoch });
  start_timer (input, effects, KAFKA_TIMER_FETCH);
}

/* A late response must not take back entries of this epoch. The next fetch tells the leader what has arrived. */
static void
receive_fetch_reply (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint32 length = input->message.values[1];
  guint32 last_epoch = input->message.values[2];
  gboolean is_known = self->log_epoch == self->epoch ? length <= self->log_length
                                                     : length == self->log_length && last_epoch == self->log_epoch;

  if (input->message.from != self->leader || input->message.values[0] != self->epoch || is_known)
    return;
  STEP (COPY_LOG, self->leader, length);
  set_log (self, effects, length, last_epoch);
  fetch (self, input, effects);
}

/* --- Every broker --- */

static void
take_role (KafkaState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId leader, guint32 epoch)
{
  if (leader == input->node)
    STEP (BECOME_LEADER, epoch, 0);
  else if (leader != ELECTOR_NO_NODE)
    STEP (FOLLOW, leader, epoch);
  else
    STEP (WAIT, epoch, 0);
  if (epoch != self->epoch)
    elector_effects_term (effects, epoch);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_FOLLOWER);
  self->epoch = epoch;
  self->start_length = self->log_length;
  self->start_epoch = self->log_epoch;
  self->commit = self->fetchers = 0;
  for (guint i = 0; i < input->config->n_nodes; i++)
    self->peers[i] = (KafkaPeer) { .heard = input->clock };
  elector_effects_stop_timer (effects, KAFKA_TIMER_FETCH);
  elector_effects_leader (effects, &self->leader, leader);
  if (leader == input->node)
    elector_effects_role (effects, &self->role, ELECTOR_ROLE_LEADER);
  else if (leader != ELECTOR_NO_NODE)
    fetch (self, input, effects);
}

/* Any metadata makes a broker load its log, which deletes the clean-shutdown file. It does nothing else until it is
 * registered. A new version settles a proposal, either way. */
static void
receive_metadata (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  ElectorNodeId leader = (ElectorNodeId) message->values[0];
  guint32 epoch = message->values[1];

  self->has_clean_file = FALSE;
  if (message->extra[0] <= self->version || message->extra[2] != self->incarnation)
    return;
  self->is_registered = TRUE;
  self->version = message->extra[0];
  self->unfenced = message->extra[1];
  self->proposal = 0;
  if (epoch != self->epoch || leader != self->leader)
    take_role (self, input, effects, leader, epoch);
  set_value (effects, KAFKA_VALUE_ISR, &self->isr, message->values[2]);
}

/* An unanswered proposal is repeated. */
static void
send_heartbeat (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (HEARTBEAT, 0, 0);
  SEND (HEARTBEAT, KAFKA_CONTROLLER, .values = { self->version, self->incarnation },
        .flags = self->started_clean ? KAFKA_FLAG_CLEAN : 0);
  start_timer (input, effects, KAFKA_TIMER_HEARTBEAT);
  if (self->proposal != 0)
    propose (self, input, effects, self->proposal);
}

/* --- Inputs --- */

static void
receive_timeout (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (input->timer == KAFKA_TIMER_HEARTBEAT)
    send_heartbeat (self, input, effects);
  else if (input->timer == KAFKA_TIMER_FETCH)
    fetch (self, input, effects);
  else if (input->timer == KAFKA_TIMER_SESSION)
    expire_session (self, input, effects);
  else if (input->timer == KAFKA_TIMER_REBALANCE)
    rebalance (self, input, effects);
  else
    check_lag (self, input, effects);
}

static void
operate_broker (KafkaState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (input->kind == ELECTOR_INPUT_BOOT || input->kind == ELECTOR_INPUT_RECOVER)
    {
      self->started_clean = input->kind == ELECTOR_INPUT_BOOT || self->has_clean_file;
      start_timer (input, effects, KAFKA_TIMER_LAG);
    }
  if (input->kind == ELECTOR_INPUT_BOOT)
    start_timer (input, effects, KAFKA_TIMER_HEARTBEAT);
  else if (input->kind == ELECTOR_INPUT_WRITE)
    receive_write (self, input, effects);
  else if (input->kind == ELECTOR_INPUT_RECOVER)
    {
      STEP (RECOVER, self->log_length, 0);
      self->incarnation++;
      send_heartbeat (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_SHUTDOWN)
    {
      STEP (SHUT_DOWN, 0, 0);
      if (self->is_registered)
        self->has_clean_file = TRUE;
      SEND (SHUTDOWN, KAFKA_CONTROLLER, .values = { self->incarnation });
    }
  else if (input->kind == ELECTOR_INPUT_CAMPAIGN)
    STEP (NO_CAMPAIGN, 0, 0);
}

/* The contract of core/protocol.h. Asking the controller for an election is Kafka's preferred leader election. */
void
elector_kafka_partition_step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  static void (*const receivers[KAFKA_N_MESSAGES]) (KafkaState *, const ElectorInput *, ElectorEffects *) = {
    [KAFKA_HEARTBEAT] = receive_heartbeat,     [KAFKA_METADATA] = receive_metadata, [KAFKA_FETCH] = receive_fetch,
    [KAFKA_FETCH_REPLY] = receive_fetch_reply, [KAFKA_ALTER] = receive_alter,       [KAFKA_SHUTDOWN] = receive_shutdown,
  };
  KafkaState *self = state;

  if (input->kind == ELECTOR_INPUT_MESSAGE)
    receivers[input->message.type](self, input, effects);
  else if (input->kind == ELECTOR_INPUT_TIMER)
    receive_timeout (self, input, effects);
  else if (input->node != KAFKA_CONTROLLER)
    operate_broker (self, input, effects);
  else if (input->kind == ELECTOR_INPUT_CAMPAIGN)
    rebalance (self, input, effects);
  else if (input->kind == ELECTOR_INPUT_BOOT || input->kind == ELECTOR_INPUT_RECOVER)
    start_controller (self, input, effects);

  if (self->role == ELECTOR_ROLE_LEADER)
    commit (self, input, effects);
  if (input->node == KAFKA_CONTROLLER)
    watch_sessions (self, input, effects);
}
