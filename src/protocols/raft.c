/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "protocols/raft.h"

#include "core/given.h"

#include <string.h>

/* A labeled statement: what follows it is what this step does. a, b and c are the numbers in its reason. */
#define STEP(name, a, b, c) elector_effects_step (effects, RAFT_STEP_##name, __LINE__, (a), (b), (c))

/* --- What a node does to itself and to others --- */

/* Of the configured nodes, whoever of them is up. */
static gboolean
is_majority (const ElectorInput *input, guint n)
{
  return n > input->config->n_nodes / 2;
}

static gboolean
repairs_log (const ElectorInput *input)
{
  return (input->config->rules & RAFT_REPAIR_RULES) != 0;
}

static gboolean
checks_quorum (const ElectorInput *input)
{
  return (input->config->rules & RAFT_QUORUM_RULES) != 0;
}

/* A follower needs the commit index only for reads, unless it repairs its log. The model checker has no reads, and the
 * index would multiply its states. */
static gboolean
followers_know_commit (const ElectorInput *input)
{
  return !input->config->omits_reads || repairs_log (input);
}

/* With keeps-timeout, the timeout is the generator's next number, which stays there until the term or role changes.
 * etcd draws in raft.reset(), which runs when a node becomes follower, candidate or leader, but not
 * pre-candidate. */
static ElectorTime
keep_timeout (RaftState *self, ElectorRange range)
{
  ElectorRng copy;

  if (!self->has_drawn)
    elector_rng_next (&self->rng);
  copy = self->rng;
  return elector_rng_range (&copy, range);
}

static void
start_timer (RaftState *self, const ElectorInput *input, ElectorEffects *effects, RaftTimer timer)
{
  ElectorRange range = input->config->parameters[timer == RAFT_TIMER_HEARTBEAT ? RAFT_PARAMETER_HEARTBEAT
                                                                                : RAFT_PARAMETER_ELECTION_TIMEOUT];

  if (timer == RAFT_TIMER_PRIORITY) /* the highest node waits once, the next one twice */
    range.low = range.high * (input->config->n_nodes - input->node + 1);
  if (timer != RAFT_TIMER_ELECTION || elector_input_has_rule (input, RAFT_RULE_EQUAL_TIMEOUTS))
    range.high = range.low;
  if (range.high > range.low && elector_input_has_rule (input, RAFT_RULE_KEEPS_TIMEOUT))
    elector_effects_set_timer (effects, timer, keep_timeout (self, range));
  else
    elector_effects_set_timer (effects, timer, elector_rng_range (&self->rng, range));
  if (timer == RAFT_TIMER_ELECTION && elector_input_has_rule (input, RAFT_RULE_KEEPS_TIMEOUT))
    self->has_drawn = TRUE;
}

static void
set_log (RaftState *self, ElectorEffects *effects, guint32 length, guint32 term)
{
  self->log_length = length;
  self->log_term = term;
  elector_effects_log (effects, length, term);
}

/* Keeps the first kept entries, and fills the log up to length with entries of term. */
static void
put_entries (RaftState *self, const ElectorInput *input, ElectorEffects *effects, guint32 kept, guint32 length,
             guint32 term)
{
  if (repairs_log (input))
    elector_raft_runs_replace (&self->runs, kept, term);
  self->log_length = length;
  self->log_term = term;
  elector_effects_entries (effects, kept, length, term);
}

/* Without log-repair, logs are reported as they are replicated: by length and last term. */
static void
append_own_entry (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (repairs_log (input))
    put_entries (self, input, effects, self->log_length, self->log_length + 1, self->term);
  else
    set_log (self, effects, self->log_length + 1, self->term);
}

/* With log-repair only. */
static guint32
get_entry_term (const RaftState *self, guint32 index)
{
  return elector_raft_runs_find (&self->runs, index).term;
}

static void
set_successor (RaftState *self, ElectorEffects *effects, ElectorNodeId successor)
{
  elector_effects_hold (effects, ELECTOR_RECORD_VALUE, RAFT_VALUE_SUCCESSOR, &self->successor, successor);
}

/* What a message does not need stays 0, so that the checker finds equal messages equal. */
static void
send (const RaftState *self, const ElectorInput *input, ElectorEffects *effects, RaftMessage type, guint32 term,
      guint flags, ElectorNodeId to)
{
  gboolean has_log = type == RAFT_PRE_VOTE || type == RAFT_VOTE;
  gboolean has_length = has_log || type == RAFT_APPEND_REPLY;

  elector_effects_send (effects, &(ElectorMessage) { .type = type,
                                                     .flags = (guint8) flags,
                                                     .from = input->node,
                                                     .to = to,
                                                     .values = { [RAFT_TERM] = term,
                                                                 [RAFT_LOG_LENGTH] = has_length ? self->log_length : 0,
                                                                 [RAFT_LOG_TERM] = has_log ? self->log_term : 0 } });
}

static void
send_to_all (const RaftState *self, const ElectorInput *input, ElectorEffects *effects, RaftMessage type, guint32 term,
             guint flags)
{
  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (id != input->node)
      send (self, input, effects, type, term, flags, (ElectorNodeId) id);
}

static void
reply (const RaftState *self, const ElectorInput *input, ElectorEffects *effects, RaftMessage type, gboolean yes)
{
  send (self, input, effects, type, self->term, yes ? RAFT_FLAG_GRANTED : 0, input->message.from);
}

/* It has given its leader up. */
static void
end_lease (RaftState *self, ElectorEffects *effects)
{
  self->lease = FALSE;
  elector_effects_stop_timer (effects, RAFT_TIMER_LEASE);
  elector_effects_leader (effects, &self->leader, ELECTOR_NO_NODE);
}

/* Who has answered, and how, is counted anew. */
static void
forget_answers (RaftState *self, const ElectorInput *input)
{
  memset (self->peers, 0, input->config->n_nodes * sizeof *self->peers);
  self->best = ELECTOR_NO_NODE;
  self->request = self->answered = 0;
}

/* A matchIndex never decreases, so only the follower that has just answered can displace the best one. */
static void
rank_sender (RaftState *self, const ElectorInput *input)
{
  ElectorNodeId from = input->message.from;

  if (elector_input_has_rule (input, RAFT_RULE_TRANSFER_ON_SHUTDOWN)
      && (self->best == ELECTOR_NO_NODE || self->peers[from - 1].match >= self->peers[self->best - 1].match))
    self->best = from;
}

/* How many nodes a note in RaftPeer is about, which lies at offset there. */
static guint
count (const RaftState *self, const ElectorInput *input, gsize offset)
{
  guint n = 0;

  for (guint i = 0; i < input->config->n_nodes; i++)
    n += G_STRUCT_MEMBER (guint8, &self->peers[i], offset);
  return n;
}

/* Counts the leader and the followers whose number at offset in RaftPeer has reached a value. *lower becomes the highest
 * number of the others. */
static guint
count_reached (const RaftState *self, const ElectorInput *input, gsize offset, guint32 value, guint32 *lower)
{
  guint n = 1;

  *lower = 0;
  for (guint i = 0; i < input->config->n_nodes; i++)
    if (G_STRUCT_MEMBER (guint32, &self->peers[i], offset) >= value)
      n++;
    else
      *lower = MAX (*lower, G_STRUCT_MEMBER (guint32, &self->peers[i], offset));
  return n;
}

static void
become_follower (RaftState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId leader)
{
  elector_effects_stop_timer (effects, RAFT_TIMER_HEARTBEAT);
  elector_effects_stop_timer (effects, RAFT_TIMER_QUORUM);
  elector_effects_stop_timer (effects, RAFT_TIMER_TRANSFER);
  set_successor (self, effects, ELECTOR_NO_NODE);
  if (self->role != ELECTOR_ROLE_FOLLOWER)
    {
      forget_answers (self, input);
      self->has_drawn = FALSE;
    }
  self->first = 0; /* what only a leader needs does not tell followers apart */
  if (!followers_know_commit (input))
    self->commit = 0;
  if (self->role == ELECTOR_ROLE_LEADER)
    start_timer (self, input, effects, RAFT_TIMER_ELECTION);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_FOLLOWER);
  elector_effects_leader (effects, &self->leader, leader);
}

/* A term ends as soon as a node hears of a newer one (section 3.3). */
static void
adopt_term (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (HIGHER_TERM, input->message.from, input->message.values[RAFT_TERM], self->term);
  self->term = input->message.values[RAFT_TERM];
  self->vote = ELECTOR_NO_NODE;
  self->has_drawn = FALSE;
  elector_effects_term (effects, self->term);
  become_follower (self, input, effects, ELECTOR_NO_NODE);
  if (self->lease)
    end_lease (self, effects);
}

/* --- Reads (section 6.4) --- */

static gboolean
has_waiting_reads (const RaftState *self)
{
  return self->answered < self->request;
}

static void
send_request (const ElectorInput *input, ElectorEffects *effects, RaftMessage type, guint32 term, guint32 request,
              guint to)
{
  elector_effects_send (effects, &(ElectorMessage) { .type = type,
                                                     .from = input->node,
                                                     .to = (ElectorNodeId) to,
                                                     .values = { [RAFT_TERM] = term, [RAFT_REQUEST] = request } });
}

static void
ask_read_index (const RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (ASK_READ_INDEX, self->term, self->request, 0);
  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (id != input->node)
      send_request (input, effects, RAFT_READ_INDEX, self->term, self->request, id);
}

/* A majority that was in the leader's term after a read had arrived had elected no newer leader by then. A confirmation
 * of a later request proves the same, but one of an earlier request may have been sent before the read arrived. */
static void
answer_reads (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint32 request = self->request, lower = 0;

  if (!has_waiting_reads (self))
    return;
  /* A new leader has all committed entries, but it learns which those are only when it commits one of its own. */
  if (self->commit < self->first && !elector_input_has_rule (input, RAFT_RULE_READS_BEFORE_COMMIT))
    {
      STEP (AWAIT_COMMIT, self->term, 0, 0);
      return;
    }
  while (request > self->answered
         && !is_majority (input, count_reached (self, input, G_STRUCT_OFFSET (RaftPeer, confirmed), request, &lower)))
    request = lower;
  if (request <= self->answered)
    return;
  STEP (ANSWER_READS, request, self->commit, 0);
  self->answered = request;
  elector_effects_answer_deferred (effects, request, self->commit);
}

static gboolean
awaits_catch_up (const ElectorInput *input)
{
  return elector_input_has_rule (input, RAFT_RULE_LOCAL_READS)
         && elector_input_has_rule (input, RAFT_RULE_READS_AFTER_CATCH_UP) && !input->config->omits_reads;
}

static gboolean
has_caught_up (const RaftState *self)
{
  return self->awaited != 0 && self->commit >= self->awaited;
}

/* etcd serves no client after a start until an entry that it has proposed is committed and applied (publishV3 in
 * etcdserver/server.go). The end of the first log that the node shares with a leader stands for that entry. A heartbeat
 * alone is not enough, because it may be old, or its sender may not know yet what is committed. */
static void
follow_catch_up (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (!awaits_catch_up (input) || self->log_term != self->term)
    return;
  /* A later leader can discard the awaited entry, but no committed one. */
  if (self->awaited == 0 || self->log_length < self->awaited)
    self->awaited = self->log_length;
  if (!self->holds_reads || !has_caught_up (self))
    return;
  STEP (ANSWER_HELD_READS, self->commit, 0, 0);
  self->holds_reads = FALSE;
  elector_effects_answer_deferred (effects, ELECTOR_TICKET_ANY_ROLE, self->commit);
}

static void
client_read (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  gboolean leads = self->role == ELECTOR_ROLE_LEADER;

  if (!leads && elector_input_has_rule (input, RAFT_RULE_PRIMARY_READS))
    {
      STEP (REFUSE_READ, input->operation, 0, 0);
      elector_effects_read (effects, ELECTOR_READ_REFUSE, input->operation, 0);
    }
  else if (leads && elector_input_has_rule (input, RAFT_RULE_UNCOMMITTED_READS))
    {
      STEP (READ_UNCOMMITTED, input->operation, self->log_length, 0);
      elector_effects_read (effects, ELECTOR_READ_ANSWER_INDEX, input->operation, self->log_length);
    }
  else if (awaits_catch_up (input) && !has_caught_up (self))
    {
      STEP (AWAIT_CATCH_UP, input->operation, 0, 0);
      self->holds_reads = TRUE;
      elector_effects_read (effects, ELECTOR_READ_DEFER, input->operation, ELECTOR_TICKET_ANY_ROLE);
    }
  else if (elector_input_has_rule (input, RAFT_RULE_LOCAL_READS))
    {
      STEP (READ_LOCALLY, input->operation, self->commit, 0);
      elector_effects_read (effects, ELECTOR_READ_ANSWER_INDEX, input->operation, self->commit);
    }
  else if (!leads)
    {
      STEP (FORWARD_READ, input->operation, 0, 0);
      elector_effects_read (effects, ELECTOR_READ_FORWARD, input->operation, 0);
    }
  else
    {
      self->request++;
      STEP (HOLD_READ, input->operation, self->request, 0);
      elector_effects_read (effects, ELECTOR_READ_DEFER, input->operation, self->request);
      ask_read_index (self, input, effects);
      answer_reads (self, input, effects);
    }
}

/* A node in a later term stays silent. The replies to the old leader's heartbeats already tell it of that term. */
static void
receive_read_index (const RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  if (message->values[RAFT_TERM] < self->term)
    {
      STEP (OLD_READ_INDEX, message->from, message->values[RAFT_TERM], 0);
      return;
    }
  STEP (CONFIRM_LEADER, message->from, self->term, message->values[RAFT_REQUEST]);
  send_request (input, effects, RAFT_READ_INDEX_REPLY, self->term, message->values[RAFT_REQUEST], message->from);
}

/* Each term numbers its requests from 1, so a reply from an earlier term must not count. */
static void
receive_read_index_reply (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  RaftPeer *peer = &self->peers[message->from - 1];

  if (self->role != ELECTOR_ROLE_LEADER || message->values[RAFT_TERM] != self->term)
    {
      STEP (LATE_CONFIRMATION, message->from, message->values[RAFT_TERM], 0);
      return;
    }
  STEP (COUNT_CONFIRMATION, message->from, message->values[RAFT_REQUEST], 0);
  peer->confirmed = MAX (peer->confirmed, message->values[RAFT_REQUEST]);
  answer_reads (self, input, effects);
}

/* --- The leader --- */

static void
set_next_index (RaftState *self, ElectorEffects *effects, ElectorNodeId peer, guint32 index)
{
  self->peers[peer - 1].next = index;
  elector_effects_next_index (effects, peer, index);
}

/* Sends the entries from nextIndex on that are of one term. A snapshot covers all entries before the leader's own. */
static void
send_entries (const RaftState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId to,
              gboolean needs_snapshot)
{
  guint32 prev = self->peers[to - 1].next - 1, last;
  gboolean is_snapshot = needs_snapshot || !elector_raft_runs_know (&self->runs, prev);

  if (is_snapshot)
    prev = self->first - 1;
  last = elector_raft_runs_find_end (&self->runs, prev + 1, self->log_length);
  elector_effects_send (effects, &(ElectorMessage) { .type = RAFT_APPEND,
                                                     .flags = is_snapshot ? RAFT_FLAG_SNAPSHOT : 0,
                                                     .from = input->node,
                                                     .to = to,
                                                     .values = { self->term, last, get_entry_term (self, last) },
                                                     .extra = { [RAFT_PREV_LOG_INDEX] = prev,
                                                                [RAFT_PREV_LOG_TERM] = get_entry_term (self, prev),
                                                                [RAFT_LEADER_COMMIT] = self->commit } });
}

static void
send_log (const RaftState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId to)
{
  guint32 commit = followers_know_commit (input) ? self->commit : 0;

  elector_effects_send (effects, &(ElectorMessage) { .type = RAFT_APPEND,
                                                     .from = input->node,
                                                     .to = to,
                                                     .values = { self->term, self->log_length, self->log_term },
                                                     .extra = { [RAFT_LEADER_COMMIT] = commit } });
}

static void
replicate (const RaftState *self, const ElectorInput *input, ElectorEffects *effects, ElectorNodeId to)
{
  if (repairs_log (input))
    send_entries (self, input, effects, to, FALSE);
  else
    send_log (self, input, effects, to);
}

/* The leader and the followers that have answered it since the last count. */
static guint
count_active (const RaftState *self, const ElectorInput *input)
{
  return count (self, input, G_STRUCT_OFFSET (RaftPeer, active)) + 1;
}

static void
forget_active (RaftState *self, const ElectorInput *input)
{
  for (guint i = 0; i < input->config->n_nodes; i++)
    self->peers[i].active = FALSE;
}

/* With quorum-timeout, the replies of a majority restart the quorum timer, and the next heartbeat starts a new count.
 * MongoDB instead keeps the time of each member's last reply, but the model checker has no clock. The replies of a
 * minority stay in the count, because those of a slow majority can be spread over several heartbeats. */
static gboolean
has_renewed_quorum (const RaftState *self, const ElectorInput *input)
{
  return elector_input_has_rule (input, RAFT_RULE_QUORUM_TIMEOUT) && is_majority (input, count_active (self, input));
}

static void
send_heartbeats (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (has_renewed_quorum (self, input))
    forget_active (self, input);
  STEP (HEARTBEAT, input->node, self->term, 0);
  for (guint id = 1; id <= input->config->n_nodes; id++)
    if (id != input->node)
      replicate (self, input, effects, (ElectorNodeId) id);
  if (has_waiting_reads (self)) /* The request or its replies may have been lost. */
    ask_read_index (self, input, effects);
  start_timer (self, input, effects, RAFT_TIMER_HEARTBEAT);
}

/* Commits the highest entry up to index that a majority has. An entry of an earlier term is committed only together
 * with one of the leader's own (section 3.6.2). */
static void
commit (RaftState *self, const ElectorInput *input, ElectorEffects *effects, guint32 index)
{
  while (index > self->commit && (index >= self->first || elector_input_has_rule (input, RAFT_RULE_COMMITS_OLD_TERMS)))
    {
      guint32 lower = 0;
      guint n = count_reached (self, input, G_STRUCT_OFFSET (RaftPeer, match), index, &lower);

      if (is_majority (input, n))
        {
          if (index < self->first)
            STEP (COMMIT_OLD, index, get_entry_term (self, index), 0);
          STEP (COMMIT, index, n, input->config->n_nodes);
          self->commit = index;
          elector_effects_commit (effects, index);
          answer_reads (self, input, effects);
          follow_catch_up (self, input, effects);
          return;
        }
      index = lower;
    }
}

static void
become_leader (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (BECOME_LEADER, self->term, input->node, 0);
  elector_effects_stop_timer (effects, RAFT_TIMER_ELECTION);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_LEADER);
  elector_effects_leader (effects, &self->leader, input->node);
  if (!repairs_log (input)) /* Only a bug can have replaced committed entries by a shorter log. */
    self->commit = MIN (self->commit, self->log_length);
  STEP (APPEND_NOOP, self->log_length + 1, self->term, 0);
  append_own_entry (self, input, effects);
  forget_answers (self, input);
  self->first = self->log_length;
  for (guint id = 1; repairs_log (input) && id <= input->config->n_nodes; id++)
    if (id != input->node)
      set_next_index (self, effects, (ElectorNodeId) id, self->first);
  send_heartbeats (self, input, effects);
  if (checks_quorum (input))
    start_timer (self, input, effects, RAFT_TIMER_QUORUM);
  commit (self, input, effects, self->log_length);
}

/* --- Asking for votes (sections 3.4 and 9.6) --- */

static void
start_election (RaftState *self, const ElectorInput *input, ElectorEffects *effects, guint flags)
{
  STEP (START_ELECTION, self->term + 1, input->node, 0);
  self->term++;
  self->has_drawn = FALSE;
  elector_effects_term (effects, self->term);
  self->vote = ELECTOR_NO_NODE;
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_CANDIDATE);
  end_lease (self, effects);
  elector_effects_hold (effects, ELECTOR_RECORD_VOTE, 0, &self->vote, input->node);
  forget_answers (self, input);
  self->peers[input->node - 1].granted = TRUE;
  start_timer (self, input, effects, RAFT_TIMER_ELECTION);

  STEP (ASK_VOTES, self->term, self->log_length, self->log_term);
  send_to_all (self, input, effects, RAFT_VOTE, self->term, flags);
  if (is_majority (input, 1))
    become_leader (self, input, effects);
}

static void
ask_pre_votes (RaftState *self, const ElectorInput *input, ElectorEffects *effects, guint flags)
{
  STEP (ASK_PRE_VOTES, self->term + 1, input->node, 0);
  elector_effects_role (effects, &self->role, ELECTOR_ROLE_PRE_CANDIDATE);
  end_lease (self, effects);
  forget_answers (self, input);
  self->peers[input->node - 1].granted = TRUE;
  start_timer (self, input, effects, RAFT_TIMER_ELECTION);
  send_to_all (self, input, effects, RAFT_PRE_VOTE, self->term + 1, flags);
  if (is_majority (input, 1))
    start_election (self, input, effects, 0);
}

static void
campaign (RaftState *self, const ElectorInput *input, ElectorEffects *effects, gboolean is_requested)
{
  gboolean steps_up = is_requested && elector_input_has_rule (input, RAFT_RULE_STEP_UP);

  if (self->role == ELECTOR_ROLE_LEADER)
    send_heartbeats (self, input, effects);
  else if (elector_input_has_rule (input, RAFT_RULE_PRE_VOTE))
    ask_pre_votes (self, input, effects, steps_up ? RAFT_FLAG_REQUESTED : 0);
  else
    start_election (self, input, effects, 0);
}

static void
election_timeout (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint granted = count (self, input, G_STRUCT_OFFSET (RaftPeer, granted));
  guint answered = count (self, input, G_STRUCT_OFFSET (RaftPeer, answered)) + 1; /* and itself */

  if (self->role == ELECTOR_ROLE_CANDIDATE && elector_input_has_rule (input, RAFT_RULE_LIVE_MAJORITY)
      && granted > answered / 2)
    {
      STEP (LIVE_MAJORITY, granted, answered, self->term);
      become_leader (self, input, effects);
      return;
    }
  if (self->role == ELECTOR_ROLE_FOLLOWER)
    STEP (NO_LEADER, self->leader, self->term, 0);
  else
    STEP (NO_MAJORITY, granted, input->config->n_nodes, self->term);
  campaign (self, input, effects, FALSE);
}

/* --- Giving a vote --- */

/* Section 3.6.1: the later last term, or the longer log of the same one. */
static gboolean
is_up_to_date (const RaftState *self, const ElectorMessage *message)
{
  return message->values[RAFT_LOG_TERM] > self->log_term
         || (message->values[RAFT_LOG_TERM] == self->log_term && message->values[RAFT_LOG_LENGTH] >= self->log_length);
}

/* A data member of MongoDB never rejects a dry run because it has a primary (processReplSetRequestVotes). After a
 * timeout, that rejection stays in the model: a real secondary that reaches a member with a primary replicates from that
 * member instead of timing out, and the model has no such chains. */
static gboolean
rejects_pre_vote_for_leader (const RaftState *self, const ElectorInput *input)
{
  gboolean has_leader = self->role == ELECTOR_ROLE_LEADER || self->lease;
  gboolean is_requested = (input->message.flags & RAFT_FLAG_REQUESTED) != 0;

  return has_leader && !is_requested && !elector_input_has_rule (input, RAFT_RULE_PRIORITIES);
}

static void
receive_pre_vote (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  if (rejects_pre_vote_for_leader (self, input))
    {
      STEP (PRE_VOTE_LEADER, message->from, self->leader, 0);
    }
  else if (message->values[RAFT_TERM] <= self->term)
    {
      STEP (PRE_VOTE_TERM, message->from, message->values[RAFT_TERM], self->term);
    }
  else if (!is_up_to_date (self, message) && !elector_input_has_rule (input, RAFT_RULE_IGNORES_LOG))
    {
      STEP (PRE_VOTE_LOG, message->from, message->values[RAFT_LOG_LENGTH], message->values[RAFT_LOG_TERM]);
    }
  else
    {
      STEP (GRANT_PRE_VOTE, message->from, message->values[RAFT_TERM], 0);
      send (self, input, effects, RAFT_PRE_VOTE_REPLY, message->values[RAFT_TERM], RAFT_FLAG_GRANTED, message->from);
      return;
    }
  reply (self, input, effects, RAFT_PRE_VOTE_REPLY, FALSE);
}

/* Section 4.2.3: who has just heard a leader does not help to depose it. */
static gboolean
stands_by_leader (const RaftState *self, const ElectorInput *input)
{
  return elector_input_has_rule (input, RAFT_RULE_STICKINESS) && (self->role == ELECTOR_ROLE_LEADER || self->lease)
         && (input->message.flags & RAFT_FLAG_TRANSFER) == 0;
}

static void
receive_vote (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  if (stands_by_leader (self, input))
    {
      STEP (STAND_BY_LEADER, message->from, self->leader, 0);
      return;
    }
  if (message->values[RAFT_TERM] > self->term)
    adopt_term (self, input, effects);

  if (message->values[RAFT_TERM] < self->term)
    {
      STEP (OLD_CANDIDATE, message->from, message->values[RAFT_TERM], self->term);
    }
  else if (self->vote != ELECTOR_NO_NODE
           && (self->vote != message->from || elector_input_has_rule (input, RAFT_RULE_PRIORITIES)))
    {
      STEP (ALREADY_VOTED, message->from, self->vote, self->term);
    }
  else if (!is_up_to_date (self, message) && !elector_input_has_rule (input, RAFT_RULE_IGNORES_LOG))
    {
      STEP (STALE_LOG, message->from, message->values[RAFT_LOG_LENGTH], message->values[RAFT_LOG_TERM]);
    }
  else
    {
      if (!is_up_to_date (self, message))
        STEP (IGNORE_LOG, message->from, message->values[RAFT_LOG_LENGTH], message->values[RAFT_LOG_TERM]);
      STEP (GRANT_VOTE, message->from, self->term, 0);
      elector_effects_hold (effects, ELECTOR_RECORD_VOTE, 0, &self->vote, message->from);
      start_timer (self, input, effects, RAFT_TIMER_ELECTION);
      reply (self, input, effects, RAFT_VOTE_REPLY, TRUE);
      return;
    }
  if (elector_input_has_rule (input, RAFT_RULE_REFUSAL_RESETS_TIMER) && self->role != ELECTOR_ROLE_LEADER)
    start_timer (self, input, effects, RAFT_TIMER_ELECTION);
  reply (self, input, effects, RAFT_VOTE_REPLY, FALSE);
}

/* --- Counting votes --- */

/* The term that an answer must name to count. A yes to a pre-vote names the term that was asked about, a refusal the
 * term that the other node is in, whichever that is. */
static guint32
get_asked_term (const RaftState *self, const ElectorInput *input)
{
  const ElectorMessage *message = &input->message;

  if (message->type == RAFT_PRE_VOTE_REPLY)
    return (message->flags & RAFT_FLAG_GRANTED) != 0 ? self->term + 1 : message->values[RAFT_TERM];
  return elector_input_has_rule (input, RAFT_RULE_COUNTS_STALE_VOTES) ? message->values[RAFT_TERM] : self->term;
}

/* A vote counts for the term that it was given in, and once. */
static void
receive_vote_reply (RaftState *self, const ElectorInput *input, ElectorEffects *effects, ElectorRole asked_as)
{
  const ElectorMessage *message = &input->message;
  RaftPeer *peer = &self->peers[message->from - 1];
  guint n_granted;

  if (self->role != asked_as || message->values[RAFT_TERM] != get_asked_term (self, input))
    {
      STEP (LATE_VOTE, message->from, message->values[RAFT_TERM], self->term);
      return;
    }
  peer->answered = elector_input_has_rule (input, RAFT_RULE_LIVE_MAJORITY);
  if ((message->flags & RAFT_FLAG_GRANTED) == 0)
    {
      STEP (REFUSED, message->from, 0, 0);
      return;
    }
  peer->granted = TRUE;
  n_granted = count (self, input, G_STRUCT_OFFSET (RaftPeer, granted));
  if (asked_as == ELECTOR_ROLE_PRE_CANDIDATE)
    {
      STEP (COUNT_PRE_VOTE, message->from, n_granted, input->config->n_nodes);
      if (!is_majority (input, n_granted))
        return;
      STEP (PRE_MAJORITY, n_granted, input->config->n_nodes, self->term + 1);
      start_election (self, input, effects, 0);
      return;
    }
  STEP (COUNT_VOTE, message->from, n_granted, input->config->n_nodes);
  if (!is_majority (input, n_granted))
    return;
  STEP (MAJORITY, n_granted, input->config->n_nodes, self->term);
  become_leader (self, input, effects);
  rank_sender (self, input);
}

/* --- Following --- */

static void
copy_log (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  if (message->values[RAFT_LOG_TERM] == self->log_term && message->values[RAFT_LOG_LENGTH] <= self->log_length)
    return;
  STEP (COPY_LOG, message->from, message->values[RAFT_LOG_LENGTH], message->values[RAFT_LOG_TERM]);
  set_log (self, effects, message->values[RAFT_LOG_LENGTH], message->values[RAFT_LOG_TERM]);
}

static void
learn_commit (RaftState *self, const ElectorInput *input, ElectorEffects *effects, guint32 committed)
{
  if (committed <= self->commit)
    return;
  STEP (LEARN_COMMIT, input->message.from, committed, 0);
  self->commit = committed;
  if (repairs_log (input))
    elector_effects_commit (effects, committed);
  else
    elector_effects_learn_commit (effects, committed);
}

static void
reply_to_entries (const RaftState *self, const ElectorInput *input, ElectorEffects *effects, guint flags, guint32 index)
{
  elector_effects_send (effects, &(ElectorMessage) { .type = RAFT_APPEND_REPLY,
                                                     .flags = (guint8) flags,
                                                     .from = input->node,
                                                     .to = input->message.from,
                                                     .values = { self->term, index } });
}

static gboolean
has_previous_entry (const RaftState *self, const ElectorMessage *message)
{
  guint32 prev = message->extra[RAFT_PREV_LOG_INDEX];

  return prev <= self->log_length && elector_raft_runs_know (&self->runs, prev)
         && get_entry_term (self, prev) == message->extra[RAFT_PREV_LOG_TERM];
}

/* The consistency check has failed. The reply says how many entries may still match. */
static void
reject_entries (const RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  guint32 prev = message->extra[RAFT_PREV_LOG_INDEX];

  if (prev > self->log_length)
    {
      STEP (MISSING_ENTRY, message->from, prev, 0);
      reply_to_entries (self, input, effects, 0, self->log_length);
    }
  else if (elector_raft_runs_know (&self->runs, prev))
    {
      STEP (WRONG_TERM, message->from, prev, message->extra[RAFT_PREV_LOG_TERM]);
      reply_to_entries (self, input, effects, 0, elector_raft_runs_find (&self->runs, prev).first - 1);
    }
  else
    {
      reply_to_entries (self, input, effects, RAFT_FLAG_SNAPSHOT, 0);
    }
}

/* Only a conflict deletes entries: a message that was overtaken must not shorten the log. */
static void
append_entries (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  guint32 kept = message->extra[RAFT_PREV_LOG_INDEX];
  guint32 last = message->values[RAFT_LOG_LENGTH], term = message->values[RAFT_LOG_TERM];

  if (kept < self->log_length && get_entry_term (self, kept + 1) == term)
    kept = elector_raft_runs_find_end (&self->runs, kept + 1, self->log_length);
  if (kept >= last)
    return;
  if (kept < self->log_length)
    STEP (DELETE_ENTRIES, message->from, kept + 1, 0);
  STEP (APPEND_ENTRIES, message->from, last, term);
  put_entries (self, input, effects, kept, last, term);
}

static void
install_snapshot (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  STEP (INSTALL_SNAPSHOT, message->from, message->values[RAFT_LOG_LENGTH], 0);
  elector_raft_runs_reset (&self->runs, message->extra[RAFT_PREV_LOG_INDEX], message->extra[RAFT_PREV_LOG_TERM]);
  elector_raft_runs_replace (&self->runs, message->extra[RAFT_PREV_LOG_INDEX], message->values[RAFT_LOG_TERM]);
  set_log (self, effects, message->values[RAFT_LOG_LENGTH], message->values[RAFT_LOG_TERM]);
}

/* AppendEntries with log-repair, as in Figure 2 of the paper. Entries beyond those of the message may be stale, so they
 * are neither committed nor acknowledged. */
static void
receive_entries (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  guint32 last = message->values[RAFT_LOG_LENGTH], committed = MIN (message->extra[RAFT_LEADER_COMMIT], last);

  if (has_previous_entry (self, message))
    {
      append_entries (self, input, effects);
    }
  else if ((message->flags & RAFT_FLAG_SNAPSHOT) != 0)
    {
      install_snapshot (self, input, effects);
    }
  else
    {
      reject_entries (self, input, effects);
      return;
    }
  learn_commit (self, input, effects, committed);
  follow_catch_up (self, input, effects);
  reply_to_entries (self, input, effects, RAFT_FLAG_GRANTED, last);
}

static void
receive_append (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  if (message->values[RAFT_TERM] < self->term)
    {
      STEP (OLD_LEADER, message->from, message->values[RAFT_TERM], self->term);
      reply (self, input, effects, RAFT_APPEND_REPLY, FALSE);
      return;
    }
  if (self->leader != message->from)
    {
      STEP (FOLLOW, message->from, self->term, 0);
      become_follower (self, input, effects, message->from);
      if (elector_input_has_rule (input, RAFT_RULE_PRIORITIES))
        start_timer (self, input, effects, RAFT_TIMER_PRIORITY);
    }
  else
    {
      STEP (HEAR_LEADER, message->from, self->term, 0);
    }
  start_timer (self, input, effects, RAFT_TIMER_ELECTION);
  if (elector_input_has_rule (input, RAFT_RULE_PRE_VOTE) || elector_input_has_rule (input, RAFT_RULE_STICKINESS))
    {
      self->lease = TRUE;
      start_timer (self, input, effects, RAFT_TIMER_LEASE);
    }
  if (repairs_log (input))
    {
      receive_entries (self, input, effects);
      return;
    }
  copy_log (self, input, effects);
  learn_commit (self, input, effects, message->extra[RAFT_LEADER_COMMIT]);
  follow_catch_up (self, input, effects);
  reply (self, input, effects, RAFT_APPEND_REPLY, TRUE);
}

/* --- Writes (sections 3.5 and 3.6.2) --- */

static void
write_entry (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (self->successor != ELECTOR_NO_NODE)
    {
      STEP (NO_WRITES, self->successor, 0, 0);
      return;
    }
  if (elector_input_has_rule (input, RAFT_RULE_WRITES_ALONE))
    {
      STEP (ACCEPT_ALONE, self->term, 0, 0);
      elector_effects_commit (effects, 0);
      return;
    }
  STEP (APPEND_WRITE, self->log_length + 1, self->term, 0);
  append_own_entry (self, input, effects);
  send_heartbeats (self, input, effects);
  commit (self, input, effects, self->log_length);
}

/* --- Leading on: the quorum, and handing over (sections 6.2 and 3.10) --- */

/* Only a rejection that lowers nextIndex causes a retry, so duplicates of it cause none. */
static void
back_up (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;
  const RaftPeer *peer = &self->peers[message->from - 1];
  guint32 next = MAX (message->values[RAFT_LOG_LENGTH], peer->match) + 1;

  if ((message->flags & RAFT_FLAG_SNAPSHOT) != 0)
    {
      if (peer->match < self->first)
        send_entries (self, input, effects, message->from, TRUE);
    }
  else if (next < peer->next)
    {
      STEP (BACK_UP, message->from, next, 0);
      set_next_index (self, effects, message->from, next);
      send_entries (self, input, effects, message->from, FALSE);
    }
}

/* matchIndex only grows, because replies can be reordered. */
static void
record_match (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId from = input->message.from;
  guint32 match = MIN (input->message.values[RAFT_LOG_LENGTH], self->log_length); /* only a bug makes it longer */

  STEP (HEAR_FOLLOWER, from, match, self->log_length);
  if (match > self->peers[from - 1].match)
    {
      self->peers[from - 1].match = match;
      commit (self, input, effects, match);
      if (repairs_log (input))
        set_next_index (self, effects, from, match + 1);
      if (repairs_log (input) && match < self->log_length)
        {
          STEP (SEND_MORE, from, match + 1, 0);
          send_entries (self, input, effects, from, FALSE);
        }
    }
  if (self->successor == from && match == self->log_length)
    {
      STEP (HAND_OVER, from, self->log_length, 0);
      send (self, input, effects, RAFT_TIMEOUT_NOW, self->term, 0, from);
    }
}

static void
receive_append_reply (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorMessage *message = &input->message;

  if (self->role != ELECTOR_ROLE_LEADER || message->values[RAFT_TERM] != self->term)
    {
      STEP (LATE_REPLY, message->from, message->values[RAFT_TERM], self->term);
      return;
    }
  self->peers[message->from - 1].active = (guint8) checks_quorum (input);
  if (has_renewed_quorum (self, input))
    start_timer (self, input, effects, RAFT_TIMER_QUORUM);
  if ((message->flags & RAFT_FLAG_GRANTED) != 0)
    {
      record_match (self, input, effects);
      rank_sender (self, input);
      return;
    }
  STEP (REJECTED, message->from, 0, 0);
  if (elector_input_has_rule (input, RAFT_RULE_COUNTS_REJECTIONS))
    {
      STEP (COUNT_REJECTION, message->from, 0, 0);
      record_match (self, input, effects);
    }
  if (repairs_log (input))
    back_up (self, input, effects);
  rank_sender (self, input);
}

static void
check_quorum (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint active = count_active (self, input);

  if (is_majority (input, active))
    {
      STEP (QUORUM, active, input->config->n_nodes, 0);
      forget_active (self, input);
      start_timer (self, input, effects, RAFT_TIMER_QUORUM);
    }
  else
    {
      STEP (NO_QUORUM, active, input->config->n_nodes, self->term);
      become_follower (self, input, effects, ELECTOR_NO_NODE);
    }
}

static void
transfer (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (input->target == self->successor)
    {
      STEP (SAME_SUCCESSOR, self->successor, 0, 0);
      return;
    }
  if (input->target == input->node)
    {
      STEP (STAY, input->node, 0, 0);
      elector_effects_stop_timer (effects, RAFT_TIMER_TRANSFER);
      set_successor (self, effects, ELECTOR_NO_NODE);
      return;
    }
  STEP (TRANSFER, input->target, input->node, 0);
  set_successor (self, effects, input->target);
  start_timer (self, input, effects, RAFT_TIMER_TRANSFER);
  replicate (self, input, effects, input->target);
}

/* The successor is the follower with the highest matchIndex. Among equals, it is the one that answered most recently,
 * because the others may be down.
 *
 * A real leader waits until its successor has the whole log, which a last step cannot do. So without log-repair, this
 * TimeoutNow stands for the log too. Otherwise a successor would lose whenever it overtakes an AppendEntries. */
static void
shut_down (const RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  ElectorNodeId successor = self->best;

  if (self->role != ELECTOR_ROLE_LEADER || successor == ELECTOR_NO_NODE)
    return;
  STEP (SHUT_DOWN, successor, 0, 0);
  elector_effects_send (effects, &(ElectorMessage) { .type = RAFT_TIMEOUT_NOW,
                                                     .from = input->node,
                                                     .to = successor,
                                                     .values = { self->term },
                                                     .extra = { repairs_log (input) ? 0 : self->log_length } });
}

static void
receive_timeout_now (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  guint32 length = input->message.extra[0]; /* of the leader's log, or 0; see shut_down() */

  if (input->message.values[RAFT_TERM] != self->term || self->role != ELECTOR_ROLE_FOLLOWER)
    {
      STEP (LATE_TIMEOUT_NOW, input->message.from, input->message.values[RAFT_TERM], self->term);
      return;
    }
  if (length > (self->log_term == self->term ? self->log_length : 0))
    {
      STEP (CATCH_UP, input->message.from, length, 0);
      set_log (self, effects, length, self->term);
    }
  STEP (TIMEOUT_NOW, input->message.from, self->term, 0);
  start_election (self, input, effects, RAFT_FLAG_TRANSFER);
}

/* --- What can happen to a node --- */

static void
receive_timeout (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  switch ((RaftTimer) input->timer)
    {
    case RAFT_TIMER_ELECTION:
      election_timeout (self, input, effects);
      break;
    case RAFT_TIMER_HEARTBEAT:
      send_heartbeats (self, input, effects);
      break;
    case RAFT_TIMER_LEASE:
      STEP (LEASE_ENDS, self->leader, 0, 0);
      self->lease = FALSE;
      break;
    case RAFT_TIMER_QUORUM:
      check_quorum (self, input, effects);
      break;
    case RAFT_TIMER_TRANSFER:
      STEP (TRANSFER_FAILED, self->successor, input->node, 0);
      set_successor (self, effects, ELECTOR_NO_NODE);
      break;
    case RAFT_TIMER_PRIORITY:
      if (self->role != ELECTOR_ROLE_FOLLOWER || self->leader == ELECTOR_NO_NODE || self->leader > input->node)
        return;
      STEP (TAKE_OVER, self->leader, 0, 0);
      campaign (self, input, effects, TRUE);
      break;
    case RAFT_N_TIMERS:
    default:
      g_assert_not_reached ();
    }
}

/* Whether a message that shows a newer term makes this node adopt it before anything else. The question of a
 * pre-candidate is about a term that nobody is in yet, and so is the yes to it; a vote has a rule of its own. */
static gboolean
shows_newer_term (const RaftState *self, const ElectorMessage *message)
{
  gboolean is_about_later = message->type == RAFT_PRE_VOTE || message->type == RAFT_VOTE
                            || (message->type == RAFT_PRE_VOTE_REPLY && (message->flags & RAFT_FLAG_GRANTED) != 0);

  return message->values[RAFT_TERM] > self->term && !is_about_later;
}

static void
receive_message (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  if (shows_newer_term (self, &input->message))
    adopt_term (self, input, effects);
  switch ((RaftMessage) input->message.type)
    {
    case RAFT_PRE_VOTE:
      receive_pre_vote (self, input, effects);
      break;
    case RAFT_PRE_VOTE_REPLY:
      receive_vote_reply (self, input, effects, ELECTOR_ROLE_PRE_CANDIDATE);
      break;
    case RAFT_VOTE:
      receive_vote (self, input, effects);
      break;
    case RAFT_VOTE_REPLY:
      receive_vote_reply (self, input, effects, ELECTOR_ROLE_CANDIDATE);
      break;
    case RAFT_APPEND:
      receive_append (self, input, effects);
      break;
    case RAFT_APPEND_REPLY:
      receive_append_reply (self, input, effects);
      break;
    case RAFT_TIMEOUT_NOW:
      receive_timeout_now (self, input, effects);
      break;
    case RAFT_READ_INDEX:
      receive_read_index (self, input, effects);
      break;
    case RAFT_READ_INDEX_REPLY:
      receive_read_index_reply (self, input, effects);
      break;
    case RAFT_WRITE:
    case RAFT_READ:
    case RAFT_N_MESSAGES:
    default:
      g_assert_not_reached ();
    }
}

static void
recover (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  STEP (RECOVER, self->term, self->vote, self->log_length);
  if (elector_input_has_rule (input, RAFT_RULE_FORGETS_VOTE) && self->vote != ELECTOR_NO_NODE)
    {
      STEP (FORGET_VOTE, self->vote, self->term, 0);
      self->vote = ELECTOR_NO_NODE;
    }
  start_timer (self, input, effects, RAFT_TIMER_ELECTION);
}

/* Takes the log that the scenario gives this node. */
static void
load (RaftState *self, const ElectorInput *input, ElectorEffects *effects)
{
  const ElectorGivenNode *given = &input->config->given->nodes[input->node - 1];

  self->term = input->config->given->term;
  if (self->term > 0)
    elector_effects_term (effects, self->term);
  for (guint i = 0; i < given->n_runs; i++)
    put_entries (self, input, effects, self->log_length, self->log_length + given->runs[i].count, given->runs[i].term);
}

/* The contract of core/protocol.h. */
void
elector_raft_step (gpointer state, const ElectorInput *input, ElectorEffects *effects)
{
  RaftState *self = state;

  switch (input->kind)
    {
    case ELECTOR_INPUT_BOOT:
      STEP (BOOT, input->node, 0, 0);
      start_timer (self, input, effects, RAFT_TIMER_ELECTION);
      break;
    case ELECTOR_INPUT_RECOVER:
      recover (self, input, effects);
      break;
    case ELECTOR_INPUT_MESSAGE:
      receive_message (self, input, effects);
      break;
    case ELECTOR_INPUT_TIMER:
      receive_timeout (self, input, effects);
      break;
    case ELECTOR_INPUT_CAMPAIGN:
      campaign (self, input, effects, TRUE);
      break;
    case ELECTOR_INPUT_WRITE:
      write_entry (self, input, effects);
      break;
    case ELECTOR_INPUT_READ:
      client_read (self, input, effects);
      break;
    case ELECTOR_INPUT_TRANSFER:
      transfer (self, input, effects);
      break;
    case ELECTOR_INPUT_SHUTDOWN:
      shut_down (self, input, effects);
      break;
    case ELECTOR_INPUT_LOAD:
      load (self, input, effects);
      break;
    default:
      g_assert_not_reached ();
    }
}

/* The contract of core/protocol.h: no rule of Raft compares ids. */
void
elector_raft_rename (gpointer state, guint n_nodes, const ElectorNodeId *names)
{
  RaftState *self = state;
  RaftPeer peers[ELECTOR_MAX_NODES];

  self->best = names[self->best];
  self->vote = names[self->vote];
  self->leader = names[self->leader];
  self->successor = names[self->successor];
  memcpy (peers, self->peers, n_nodes * sizeof *peers);
  for (guint i = 0; i < n_nodes; i++)
    self->peers[names[i + 1] - 1] = peers[i];
}
