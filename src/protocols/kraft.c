/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "protocols/kraft.h"

#include "core/given.h"

#include <string.h>

/* A labeled statement: what follows it is what this step does. a, b and c are the numbers in its reason. */
#define STEP(name, a, b, c) elector_effects_step (effects, KRAFT_STEP_##name, __LINE__, (a), (b), (c))

/* Of the configured nodes, whoever of them is up. */
static gboolean
is_majority (const ElectorInput *input, guint n)
{
  return n > input->config->n_nodes / 2;
}

/* Only the election timeout is drawn by lot. */
static void
start_timer (KraftState *self, const ElectorInput *input, ElectorEffects *effects, KraftTimer timer)
{
  const ElectorRange *parameters = input->config->parameters;
  ElectorTime duration = parameters[KRAFT_PARAMETER_FETCH_TIMEOUT].low;

  if (timer == KRAFT_TIMER_ELECTION)
    duration = elector_rng_range (&self->rng, parameters[KRAFT_PARAMETER_ELECTION_TIMEOUT]);
  else if (timer == KRAFT_TIMER_NEXT)
    duration = parameters[KRAFT_PARAMETER_FETCH_WAIT].low;
  else if (timer == KRAFT_TIMER_BEGIN)
    duration /= 2;
  else if (timer == KRAFT_TIMER_QUORUM)
    duration += duration / 2;
  elector_effects_set_timer (effects, timer, duration);
}

static void
set_log (KraftState *self, ElectorEffects *effects, guint32 length, guint32 epoch)
{
  self->log_length = length;
  self->log_epoch = epoch;
  elector_effects_log (effects, length, epoch);
}

static void
send (const KraftState *self, const ElectorInput *input, ElectorEffects *effects, KraftMessage type, guint flags,
      guint to)
{
  gboolean has_log = type == KRAFT_VOTE || type == KRAFT_FETCH || type == KRAFT_FETCH_REPLY;

  elector_effects_send (effects, &(ElectorMessage) { .type = type,
                                                     .flags = (guint8) flags,
                                                     .from = input->node,
                                                     .to = (ElectorNodeId) to,
                                                     .values = { self->epoch, has_log ? self->log_length : 0,
                                                                 has_log ? self->log_epoch : 0 } });
}

/* How many nodes a note in KraftPeer is about, which lies at offset there. */
static guint
count (const KraftState *self, const ElectorInput *input, gsize offset)
{
  guint n = 0;

  for (guint i = 0; i < input->config->n_nodes; i++)
    n += G_STRUCT_MEMBER (guint8, &self->peers[i], offset);
  return n;
}

/* Nothing is left of what it waited for or counted before. */
static void
become (KraftState *self, const ElectorInput *input, ElectorEffects *effects, ElectorRole role, ElectorNodeId leader)
{
  for (guint timer = 0; timer < KRAFT_N_TIMERS; timer++)
    elector_effects_stop_timer (effects, timer);
  memset (self->peers, 0, input->config->n_nodes * sizeof *self->peers);
  self->fetched = self->backs_off = FALSE;
  self->first = self->commit = 0;
  elector_effects_role (effects, &self->role, role);
  elector_effects_leader (effects, &self->leader, leader);
}

static void
wait_for_leader (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  become (self, input, effects, ELECTOR_ROLE_FOLLOWER, ELECTOR_NO_NODE);
  start_timer (self, input, effects, KRAFT_TIMER_ELECTION);
}

static void
enter_epoch (KraftState *self, ElectorEffects *effects, guint32 epoch)
{
  self->epoch = epoch;
  self->vote = self->stored_leader = ELECTOR_NO_NODE;
  self->led = FALSE;
  elector_effects_term (effects, epoch);
}

static void
fetch (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (FETCH, self->leader, self->log_length, 0);
  send (self, input, effects, KRAFT_FETCH, 0, self->leader);
  start_timer (self, input, effects, KRAFT_TIMER_NEXT);
}

static void
follow (KraftState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId leader)
{
  become (self, input, effects, ELECTOR_ROLE_FOLLOWER, leader);
  self->stored_leader = leader;
  start_timer (self, input, effects, KRAFT_TIMER_FETCH);
  fetch (self, input, effects);
}

/* --- The leader --- */

/* Commits the highest entry up to index that a majority has. An entry of an earlier epoch is committed only together
 * with one of the leader's own. */
static void
commit (KraftState *self, const ElectorInput *input, ElectorEffects *effects, guint32 index)
{
  while (index > self->commit && index >= self->first)
    {
      guint32 lower = 0;
      guint n = 1; /* itself */

      for (guint i = 0; i < input->config->n_nodes; i++)
        if (self->peers[i].match >= index)
          n++;
        else
          lower = MAX (lower, self->peers[i].match);
      if (is_majority (input, n))
        {
          STEP (COMMIT, index, n, input->config->n_nodes);
          self->commit = index;
          elector_effects_commit (effects, index);
          return;
        }
      index = lower;
    }
}

/* Whoever fetches knows its leader already. */
static void
announce (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (ANNOUNCE, self->epoch, 0, 0);
  for (guint id = 1; id <= input->config->n_nodes; id++)
    {
      if (id != input->node && !self->peers[id - 1].fetches)
        send (self, input, effects, KRAFT_BEGIN, 0, id);
      self->peers[id - 1].fetches = FALSE;
    }
  start_timer (self, input, effects, KRAFT_TIMER_BEGIN);
}

static void
become_leader (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (BECOME_LEADER, self->epoch, self->log_length + 1, 0);
  become (self, input, effects, ELECTOR_ROLE_LEADER, input->node);
  self->led = TRUE;
  set_log (self, effects, self->log_length + 1, self->epoch);
  self->first = self->log_length;
  announce (self, input, effects);
  if (!is_majority (input, 1))
    start_timer (self, input, effects, KRAFT_TIMER_QUORUM);
  commit (self, input, effects, self->log_length);
}

/* A follower's place among the successors, from 1: the longest log first, then the lowest id. */
static guint
get_rank (const KraftState *self, const ElectorInput *input, guint follower)
{
  guint32 match = self->peers[follower - 1].match;
  guint rank = 1;

  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (id != input->node)
      rank += self->peers[id - 1].match > match || (self->peers[id - 1].match == match && id < follower);
  return rank;
}

static void
end_epoch (const KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (id != input->node)
      elector_effects_send (effects, &(ElectorMessage) { .type = KRAFT_END,
                                                         .from = input->node,
                                                         .to = (ElectorNodeId) id,
                                                         .values = { self->epoch, get_rank (self, input, id) } });
}

/* --- Asking for votes --- */

/* Returns whether its own vote is enough. */
static gboolean
ask_votes (KraftState *self, const ElectorInput *input, ElectorEffects *effects, guint flags)
{
  self->peers[input->node - 1].granted = TRUE;
  start_timer (self, input, effects, KRAFT_TIMER_ELECTION);
  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (id != input->node)
      send (self, input, effects, KRAFT_VOTE, flags, id);
  return is_majority (input, 1);
}

static void
start_election (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (START_ELECTION, self->epoch + 1, 0, 0);
  enter_epoch (self, effects, self->epoch + 1);
  become (self, input, effects, ELECTOR_ROLE_CANDIDATE, ELECTOR_NO_NODE);
  elector_effects_hold (effects, ELECTOR_RECORD_VOTE, 0, &self->vote, input->node);
  if (ask_votes (self, input, effects, 0))
    become_leader (self, input, effects);
}

/* It stays in its epoch, and remembers the leader that does not answer. */
static void
ask_pre_votes (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (ASK_PRE_VOTES, self->epoch, 0, 0);
  become (self, input, effects, ELECTOR_ROLE_PRE_CANDIDATE, self->leader);
  if (ask_votes (self, input, effects, KRAFT_FLAG_PRE_VOTE))
    start_election (self, input, effects);
}

static void
give_up (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (NO_CHANCE, 0, 0, 0);
  if (self->leader != ELECTOR_NO_NODE)
    follow (self, input, effects, self->leader);
  else
    wait_for_leader (self, input, effects);
}

/* --- Giving a vote --- */

static gboolean
is_up_to_date (const KraftState *self, const ElectorMessage *message)
{
  return message->values[KRAFT_LOG_EPOCH] > self->log_epoch
         || (message->values[KRAFT_LOG_EPOCH] == self->log_epoch
             && message->values[KRAFT_LOG_LENGTH] >= self->log_length);
}

/* Whoever knows the leader of the epoch, or has led it, has made its choice like one that has voted. */
static gboolean
has_chosen (const KraftState *self, ElectorNodeId candidate)
{
  return self->led || self->leader != ELECTOR_NO_NODE || (self->vote != ELECTOR_NO_NODE && self->vote != candidate);
}

static void
receive_vote (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  gboolean is_pre_vote = message->flags != 0, grants = FALSE;

  if (message->values[KRAFT_EPOCH] < self->epoch)
    STEP (OLD_CANDIDATE, message->from, message->values[KRAFT_EPOCH], 0);
  else if (is_pre_vote && (self->role == ELECTOR_ROLE_LEADER || self->fetched))
    STEP (HAS_FETCHED, message->from, 0, 0);
  else if (!is_pre_vote && has_chosen (self, message->from))
    STEP (ALREADY_VOTED, message->from, self->epoch, 0);
  else if (!is_up_to_date (self, message))
    STEP (STALE_LOG, message->from, message->values[KRAFT_LOG_LENGTH], message->values[KRAFT_LOG_EPOCH]);
  else
    grants = TRUE;
  if (grants && is_pre_vote)
    {
      STEP (GRANT_PRE_VOTE, message->from, 0, 0);
    }
  else if (grants)
    {
      STEP (GRANT_VOTE, message->from, self->epoch, 0);
      wait_for_leader (self, input, effects);
      elector_effects_hold (effects, ELECTOR_RECORD_VOTE, 0, &self->vote, message->from);
    }
  send (self, input, effects, KRAFT_VOTE_REPLY, message->flags | (grants ? KRAFT_FLAG_GRANTED : 0), message->from);
}

static void
receive_vote_reply (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  KraftPeer *peer = &self->peers[message->from - 1];
  gboolean is_pre_vote = (message->flags & KRAFT_FLAG_PRE_VOTE) != 0;
  guint n = input->config->n_nodes, n_granted;

  if (message->values[KRAFT_EPOCH] != self->epoch
      || self->role != (is_pre_vote ? ELECTOR_ROLE_PRE_CANDIDATE : ELECTOR_ROLE_CANDIDATE))
    {
      STEP (LATE_VOTE, message->from, message->values[KRAFT_EPOCH], 0);
      return;
    }
  if ((message->flags & KRAFT_FLAG_GRANTED) == 0)
    {
      STEP (REFUSED, message->from, 0, 0);
      peer->refused = TRUE;
      if (is_pre_vote && !is_majority (input, n - count (self, input, G_STRUCT_OFFSET (KraftPeer, refused))))
        give_up (self, input, effects);
      return;
    }
  peer->granted = TRUE;
  n_granted = count (self, input, G_STRUCT_OFFSET (KraftPeer, granted));
  STEP (COUNT_VOTE, message->from, n_granted, n);
  if (!is_majority (input, n_granted))
    return;
  if (is_pre_vote)
    {
      STEP (PRE_MAJORITY, n_granted, n, 0);
      start_election (self, input, effects);
      return;
    }
  STEP (MAJORITY, n_granted, n, self->epoch);
  become_leader (self, input, effects);
}

/* --- Fetching --- */

static void
receive_begin (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (self->role == ELECTOR_ROLE_FOLLOWER && self->leader == input->message.from)
    return;
  STEP (FOLLOW, input->message.from, self->epoch, 0);
  follow (self, input, effects, input->message.from);
}

/* The backoff doubles with each rank, up to half of Kafka's election.backoff.max.ms. That is 1 s by default, like the
 * shortest election timeout, which stands in for it. */
static ElectorTime
get_backoff (const ElectorConfig *config, guint rank)
{
  return config->parameters[KRAFT_PARAMETER_ELECTION_TIMEOUT].low >> MIN (config->n_nodes - rank, 62);
}

static void
receive_end (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  guint rank = message->values[KRAFT_RANK];

  if (self->leader == ELECTOR_NO_NODE)
    follow (self, input, effects, message->from);
  if (self->role != ELECTOR_ROLE_FOLLOWER)
    return;
  if (rank <= 1)
    {
      if (rank == 1)
        STEP (SUCCEED, message->from, 0, 0);
      else
        STEP (NO_PREFERENCE, message->from, 0, 0);
      ask_pre_votes (self, input, effects);
      return;
    }
  STEP (BACK_OFF, message->from, rank, 0);
  self->fetched = FALSE;
  self->backs_off = TRUE;
  elector_effects_set_timer (effects, KRAFT_TIMER_FETCH, get_backoff (input->config, rank));
}

/* Whose last entry is of this epoch, has got all before it from this leader, too. */
static void
receive_fetch (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  KraftPeer *peer = &self->peers[message->from - 1];

  if (self->role != ELECTOR_ROLE_LEADER)
    return;
  STEP (ANSWER_FETCH, message->from, message->values[KRAFT_LOG_LENGTH], 0);
  peer->fetches = peer->active = TRUE;
  if (is_majority (input, count (self, input, G_STRUCT_OFFSET (KraftPeer, active)) + 1))
    {
      for (guint i = 0; i < input->config->n_nodes; i++)
        self->peers[i].active = FALSE;
      start_timer (self, input, effects, KRAFT_TIMER_QUORUM);
    }
  if (message->values[KRAFT_LOG_EPOCH] == self->epoch) /* fetches can be reordered */
    peer->match = MAX (peer->match, message->values[KRAFT_LOG_LENGTH]);
  send (self, input, effects, KRAFT_FETCH_REPLY, 0, message->from);
  commit (self, input, effects, peer->match);
}

/* Whoever has got something new tells the leader at once, by fetching what comes after it. */
static void
receive_fetch_reply (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  if (self->role != ELECTOR_ROLE_FOLLOWER || self->leader != message->from)
    return;
  STEP (HEAR_LEADER, message->from, 0, 0);
  self->fetched = TRUE;
  self->backs_off = FALSE;
  start_timer (self, input, effects, KRAFT_TIMER_FETCH);
  if (message->values[KRAFT_LOG_EPOCH] == self->log_epoch && message->values[KRAFT_LOG_LENGTH] <= self->log_length)
    return;
  STEP (COPY_LOG, message->from, message->values[KRAFT_LOG_LENGTH], 0);
  set_log (self, effects, message->values[KRAFT_LOG_LENGTH], message->values[KRAFT_LOG_EPOCH]);
  fetch (self, input, effects);
}

static void
write_entry (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (APPEND_WRITE, self->log_length + 1, self->epoch, 0);
  set_log (self, effects, self->log_length + 1, self->epoch);
  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (self->peers[id - 1].match > 0) /* it waits for an answer */
      send (self, input, effects, KRAFT_FETCH_REPLY, 0, id);
  commit (self, input, effects, self->log_length);
}

/* --- What can happen to a node --- */

static void
receive_message (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  static void (*const receivers[]) (KraftState *, const ElectorInput *, ElectorEffects *) = {
    [KRAFT_VOTE] = receive_vote,   [KRAFT_VOTE_REPLY] = receive_vote_reply,   [KRAFT_BEGIN] = receive_begin,
    [KRAFT_FETCH] = receive_fetch, [KRAFT_FETCH_REPLY] = receive_fetch_reply, [KRAFT_END] = receive_end,
  };
  const ElectorMessage *message = &input->message;
  guint32 epoch = message->values[KRAFT_EPOCH];

  if (epoch > self->epoch)
    {
      STEP (HIGHER_EPOCH, message->from, epoch, self->epoch);
      enter_epoch (self, effects, epoch);
      wait_for_leader (self, input, effects);
    }
  if (epoch < self->epoch && (message->type == KRAFT_BEGIN || message->type == KRAFT_FETCH))
    {
      STEP (FENCE, message->from, epoch, 0);
      send (self, input, effects, KRAFT_FENCED, 0, message->from);
    }
  else if (message->type != KRAFT_FENCED && (epoch == self->epoch || message->type <= KRAFT_VOTE_REPLY))
    {
      receivers[message->type](self, input, effects);
    }
}

static void
receive_timeout (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (input->timer == KRAFT_TIMER_NEXT)
    {
      fetch (self, input, effects);
    }
  else if (input->timer == KRAFT_TIMER_BEGIN && self->role != ELECTOR_ROLE_LEADER)
    {
      STEP (ANNOUNCE_END, self->epoch, 0, 0);
      for (guint id = 1; id <= input->config->n_nodes; id++)
        if (id != input->node)
          send (self, input, effects, KRAFT_END, 0, id);
    }
  else if (input->timer == KRAFT_TIMER_BEGIN)
    {
      announce (self, input, effects);
    }
  else if (input->timer == KRAFT_TIMER_QUORUM)
    {
      STEP (RESIGN, self->epoch, 0, 0);
      end_epoch (self, input, effects);
      wait_for_leader (self, input, effects);
    }
  else if (self->role == ELECTOR_ROLE_PRE_CANDIDATE && self->leader != ELECTOR_NO_NODE)
    {
      give_up (self, input, effects);
    }
  else if (self->led)
    {
      STEP (LEAVE_EPOCH, self->epoch, self->epoch + 1, 0);
      enter_epoch (self, effects, self->epoch + 1);
      ask_pre_votes (self, input, effects);
    }
  else
    {
      if (input->timer == KRAFT_TIMER_FETCH && self->backs_off)
        STEP (NO_SUCCESSOR, self->leader, 0, 0);
      else if (input->timer == KRAFT_TIMER_FETCH)
        STEP (NO_FETCH, self->leader, 0, 0);
      else if (self->role != ELECTOR_ROLE_FOLLOWER)
        STEP (NO_MAJORITY, 0, 0, 0);
      else
        STEP (NO_LEADER, 0, 0, 0);
      ask_pre_votes (self, input, effects);
    }
}

static void
recover (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (RECOVER, self->epoch, self->log_length, 0);
  if (self->led)
    {
      /* Sending is a step of its own, in the same instant. A synchronous search delivers the messages from before the
       * crash first, instead of interleaving them with the campaigns of all followers. */
      STEP (START_RESIGNED, self->epoch, 0, 0);
      elector_effects_set_timer (effects, KRAFT_TIMER_BEGIN, 0);
    }
  if (self->stored_leader == ELECTOR_NO_NODE)
    {
      start_timer (self, input, effects, KRAFT_TIMER_ELECTION);
      return;
    }
  STEP (REJOIN, self->stored_leader, self->epoch, 0);
  follow (self, input, effects, self->stored_leader);
}

static void
shut_down (const KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (self->role != ELECTOR_ROLE_LEADER)
    return;
  STEP (SHUT_DOWN, self->epoch, 0, 0);
  end_epoch (self, input, effects);
}

/* Takes the log that the scenario gives this node. */
static void
load (KraftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorGivenNode *given = &input->config->given->nodes[input->node - 1];

  if (input->config->given->term > 0)
    enter_epoch (self, effects, input->config->given->term);
  for (guint i = 0; i < given->n_runs; i++)
    {
      elector_effects_entries (effects, self->log_length, self->log_length + given->runs[i].count, given->runs[i].term);
      self->log_length += given->runs[i].count;
      self->log_epoch = given->runs[i].term;
    }
}

/* The contract of core/protocol.h. */
void
elector_kraft_step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  KraftState *self = state;

  if (input->kind == ELECTOR_INPUT_MESSAGE)
    {
      receive_message (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_TIMER)
    {
      receive_timeout (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_WRITE)
    {
      write_entry (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_CAMPAIGN && self->role == ELECTOR_ROLE_LEADER)
    {
      announce (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_CAMPAIGN)
    {
      ask_pre_votes (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_RECOVER)
    {
      recover (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_SHUTDOWN)
    {
      shut_down (self, input, effects);
    }
  else if (input->kind == ELECTOR_INPUT_LOAD)
    {
      load (self, input, effects);
    }
  else
    {
      STEP (BOOT, 0, 0, 0);
      start_timer (self, input, effects, KRAFT_TIMER_ELECTION);
    }
}
