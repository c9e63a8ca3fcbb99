/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Raft's rules one by one: node 3 of 5 is told what happens to it, and what it does and says is expected. */

#include "core/given.h"
#include "core/record.h"
#include "fixture.h"
#include "node-fixture.h"
#include "protocols/raft.h"

#include <string.h>

#define N 5
#define ME 3

static const char *const read_actions[] = { "value", "index", "refuse", "forward", "defer", "answer-deferred" };

/* "Sentence." for a step, "VOTE-REPLY+>2 4" for a message with its term, and so on, in lines. */
static void
append_effect (const Subject *self, GString *text, const ElectorRecord *effect)
{
  const ElectorMessage message = elector_effect_get_message (effect);
  g_autofree char *sentence = NULL;

  switch ((int) effect->kind)
    {
    case ELECTOR_RECORD_STEP:
      sentence = subject_format_reason (self, effect);
      g_string_append_printf (text, "%s\n", sentence);
      break;
    case ELECTOR_RECORD_SEND:
      g_string_append_printf (text, "%s%s%s%s>%u %u", elector_raft.messages.ids[message.type],
                              (message.flags & RAFT_FLAG_GRANTED) != 0 ? "+" : "",
                              (message.flags & RAFT_FLAG_TRANSFER) != 0 ? "!" : "",
                              (message.flags & RAFT_FLAG_SNAPSHOT) != 0 ? "*" : "", message.to,
                              message.values[RAFT_TERM]);
      if ((self->config.rules & RAFT_REPAIR_RULES) != 0 && message.type == RAFT_APPEND)
        g_string_append_printf (text, " after %u/%u to %u/%u commit %u", message.extra[RAFT_PREV_LOG_INDEX],
                                message.extra[RAFT_PREV_LOG_TERM], message.values[RAFT_LOG_LENGTH],
                                message.values[RAFT_LOG_TERM], message.extra[RAFT_LEADER_COMMIT]);
      else if ((self->config.rules & RAFT_REPAIR_RULES) != 0 && message.type == RAFT_APPEND_REPLY)
        g_string_append_printf (text, " length %u", message.values[RAFT_LOG_LENGTH]);
      else if (message.type == RAFT_TIMEOUT_NOW && message.extra[0] != 0)
        g_string_append_printf (text, " length %u", message.extra[0]);
      else if (message.type == RAFT_READ_INDEX || message.type == RAFT_READ_INDEX_REPLY)
        g_string_append_printf (text, " request %u", message.values[RAFT_REQUEST]);
      else if (message.type == RAFT_APPEND)
        g_assert_cmpuint (message.extra[RAFT_LEADER_COMMIT], <=, ((const RaftState *) self->state)->commit);
      else
        g_assert_cmpuint (message.extra[0] | message.extra[1] | message.extra[2], ==, 0);
      g_string_append_c (text, '\n');
      break;
    case ELECTOR_RECORD_NEXT_INDEX:
      g_string_append_printf (text, "next %u: %u\n", effect->peer, effect->a);
      break;
    case ELECTOR_RECORD_SET_TIMER:
      g_string_append_printf (text, "start %s\n", elector_raft.timers.ids[effect->detail]);
      break;
    case ELECTOR_RECORD_STOP_TIMER:
      break;
    case ELECTOR_RECORD_ROLE:
      g_string_append_printf (text, "%s\n", elector_role_ids[effect->detail]);
      break;
    case ELECTOR_RECORD_LEADER:
    case ELECTOR_RECORD_VOTE:
      g_string_append_printf (text, "%s %u\n", effect->kind == ELECTOR_RECORD_LEADER ? "leader" : "vote", effect->peer);
      break;
    case ELECTOR_RECORD_TERM:
      g_string_append_printf (text, "term %u\n", effect->c);
      break;
    case ELECTOR_RECORD_ENTRIES:
    case ELECTOR_RECORD_LOG:
      g_string_append_printf (text, "log %u/%u\n", effect->a, effect->c);
      break;
    case ELECTOR_RECORD_COMMIT:
      g_string_append_printf (text, "commit %u\n", effect->a);
      break;
    case ELECTOR_RECORD_ANSWER:
      g_string_append_printf (text, "%s %u %u %u\n", read_actions[effect->detail], effect->a, effect->b, effect->c);
      break;
    case ELECTOR_RECORD_VALUE:
      g_string_append_printf (text, "%s %u\n", elector_raft.values[effect->detail].id, effect->a);
      break;
    default:
      g_assert_not_reached ();
    }
}

static const SubjectStyle style = { .protocol = &elector_raft, .append_effect = append_effect };

static RaftState *
get_state (const Subject *self)
{
  return self->state;
}

/* A follower in term 4 that has voted for node 2 in it, and has a log of 6 entries, the last of term 3. */
static Subject *
subject_new (guint32 rules)
{
  Subject *self = subject_new_in (&style, ME, N, rules);
  RaftState *state = get_state (self);

  state->term = 4;
  state->vote = 2;
  state->log_length = 6;
  state->log_term = 3;
  return self;
}

static ElectorInput
message (RaftMessage type, ElectorNodeId from, guint32 term, guint32 length, guint32 log_term, guint flags)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_MESSAGE,
                          .message = { .type = type,
                                       .flags = (guint8) flags,
                                       .from = from,
                                       .values = { term, length, log_term } } };
}

static ElectorInput
vote (ElectorNodeId from, guint32 term, guint32 length, guint32 log_term)
{
  return message (RAFT_VOTE, from, term, length, log_term, 0);
}

static ElectorInput
answer (RaftMessage type, ElectorNodeId from, guint32 term, gboolean granted)
{
  return message (type, from, term, 0, 0, granted ? RAFT_FLAG_GRANTED : 0);
}

static ElectorInput
timeout (RaftTimer timer)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_TIMER, .timer = timer };
}

#define ELECTION_5 \
  "Node 3 starts an election for term 5 and votes for itself.\n" \
  "term 5\n" \
  "candidate\n"
#define ASK_5 \
  "vote 3\nstart election\n" \
  "Node 3 requests votes for term 5 from all nodes (log length 6).\n" \
  "VOTE>1 5\nVOTE>2 5\nVOTE>4 5\nVOTE>5 5\n"
#define TIMES_OUT "Node 3 has not heard from a leader within its election timeout.\n"
#define LEAD_5 \
  "Node 3 becomes the leader of term 5.\nleader\nleader 3\nNode 3 starts its term by appending entry 7 in term 5.\nlog 7/5\n" \
  "Node 3 sends its heartbeat for term 5.\nAPPEND>1 5\nAPPEND>2 5\nAPPEND>4 5\nAPPEND>5 5\nstart heartbeat\n"

static void
become_candidate (Subject *self)
{
  tell (self, timeout (RAFT_TIMER_ELECTION), TIMES_OUT ELECTION_5 ASK_5);
}

static void
become_leader (Subject *self)
{
  become_candidate (self);
  tell (self, answer (RAFT_VOTE_REPLY, 1, 5, TRUE), "Node 3 receives a vote from node 1 and has 2 of 5.\n");
  tell (self, answer (RAFT_VOTE_REPLY, 4, 5, TRUE),
        "Node 3 receives a vote from node 4 and has 3 of 5.\n"
        "Node 3 has 3 of 5 votes in term 5, which is a majority.\n"
        LEAD_5);
}

static void
test_start (void)
{
  g_autoptr (Subject) self = subject_new (0);

  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_BOOT }, "Node 3 starts as a follower.\nstart election\n");
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_RECOVER },
        "Node 3 recovers in term 4 with its vote and its log (length 6).\n"
        "start election\n");
  g_assert_cmpuint (get_state (self)->vote, ==, 2);
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_CAMPAIGN }, ELECTION_5 ASK_5);
}

static void
test_vote_once (void)
{
  g_autoptr (Subject) self = subject_new (0);

  /* Term 4: its vote went to node 2. */
  tell (self, vote (1, 4, 9, 3),
        "Node 3 rejects node 1: it already voted for node 2 in term 4.\n"
        "VOTE-REPLY>1 4\n");
  /* The same candidate asks again: the same answer. */
  tell (self, vote (2, 4, 6, 3), "Node 3 votes for node 2 in term 4.\nstart election\nVOTE-REPLY+>2 4\n");
  tell (self, vote (1, 3, 9, 3),
        "Node 3 rejects node 1: term 3 is over.\n"
        "VOTE-REPLY>1 4\n");
  tell (self, vote (1, 7, 6, 3),
        "Node 3 learns of term 7 from node 1 and moves to it.\n"
        "term 7\n"
        "Node 3 votes for node 1 in term 7.\n"
        "vote 1\n"
        "start election\n"
        "VOTE-REPLY+>1 7\n");
}

static void
test_vote_log (void)
{
  g_autoptr (Subject) self = subject_new (0);

  tell (self, vote (1, 5, 5, 3),
        "Node 3 learns of term 5 from node 1 and moves to it.\n"
        "term 5\n"
        "Node 3 rejects node 1, whose log is out of date (length 5, last term 3).\n"
        "VOTE-REPLY>1 5\n");
  /* Longer, and still older: the last term comes first. */
  tell (self, vote (1, 5, 60, 2),
        "Node 3 rejects node 1, whose log is out of date (length 60, last term 2).\n"
        "VOTE-REPLY>1 5\n");
  tell (self, vote (1, 5, 1, 4), "Node 3 votes for node 1 in term 5.\nvote 1\nstart election\nVOTE-REPLY+>1 5\n");
}

static void
test_count_votes (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_candidate (self);
  tell (self, answer (RAFT_VOTE_REPLY, 1, 5, TRUE), "Node 3 receives a vote from node 1 and has 2 of 5.\n");
  /* Twice from the same node counts once; a vote of another term does not count; neither does a refusal. */
  tell (self, answer (RAFT_VOTE_REPLY, 1, 5, TRUE), "Node 3 receives a vote from node 1 and has 2 of 5.\n");
  tell (self, answer (RAFT_VOTE_REPLY, 2, 4, TRUE),
        "Node 3 ignores a late answer from node 2 for term 4.\n");
  tell (self, answer (RAFT_VOTE_REPLY, 2, 5, FALSE), "Node 3 is rejected by node 2.\n");
  tell (self, answer (RAFT_VOTE_REPLY, 5, 4, FALSE),
        "Node 3 ignores a late answer from node 5 for term 4.\n");
  tell (self, answer (RAFT_VOTE_REPLY, 4, 5, TRUE),
        "Node 3 receives a vote from node 4 and has 3 of 5.\n"
        "Node 3 has 3 of 5 votes in term 5, which is a majority.\n"
        LEAD_5);
  tell (self, answer (RAFT_VOTE_REPLY, 5, 5, TRUE),
        "Node 3 ignores a late answer from node 5 for term 5.\n");
}

static void
test_no_majority (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_candidate (self);
  tell (self, timeout (RAFT_TIMER_ELECTION),
        "Node 3 has only 1 of 5 votes and tries again.\n"
        "Node 3 starts an election for term 6 and votes for itself.\n"
        "term 6\n"
        "vote 3\n"
        "start election\n"
        "Node 3 requests votes for term 6 from all nodes (log length 6).\n"
        "VOTE>1 6\n"
        "VOTE>2 6\n"
        "VOTE>4 6\n"
        "VOTE>5 6\n");
  tell (self, answer (RAFT_VOTE_REPLY, 1, 8, FALSE),
        "Node 3 learns of term 8 from node 1 and moves to it.\n"
        "term 8\n"
        "follower\n"
        "Node 3 ignores a late answer from node 1 for term 8.\n");
}

static void
test_follow (void)
{
  g_autoptr (Subject) self = subject_new (0);

  tell (self, message (RAFT_APPEND, 1, 3, 9, 3, 0),
        "Node 3 rejects node 1, the leader of term 3, because term 4 has begun.\n"
        "APPEND-REPLY>1 4\n");
  become_candidate (self);
  tell (self, message (RAFT_APPEND, 1, 5, 5, 5, 0),
        "Node 3 follows node 1, the leader of term 5.\n"
        "follower\n"
        "leader 1\n"
        "start election\n"
        "Node 3 copies the log of node 1 (length 5).\n"
        "log 5/5\n"
        "APPEND-REPLY+>1 5\n");
  tell (self, message (RAFT_APPEND, 1, 5, 7, 5, 0),
        "Node 3 receives a heartbeat from its leader, node 1.\n"
        "start election\n"
        "Node 3 copies the log of node 1 (length 7).\n"
        "log 7/5\n"
        "APPEND-REPLY+>1 5\n");
  /* An older one of the same leader comes late: nothing is taken away. */
  tell (self, message (RAFT_APPEND, 1, 5, 6, 5, 0),
        "Node 3 receives a heartbeat from its leader, node 1.\n"
        "start election\n"
        "APPEND-REPLY+>1 5\n");
}

static void
test_step_down (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_leader (self);
  tell (self, answer (RAFT_APPEND_REPLY, 2, 5, TRUE), "Node 3 learns that node 2 has 0 of 7 entries.\n");
  tell (self, answer (RAFT_APPEND_REPLY, 2, 4, TRUE),
        "Node 3 ignores the answer from node 2, because it is from term 4.\n");
  tell (self, answer (RAFT_APPEND_REPLY, 2, 9, FALSE),
        "Node 3 learns of term 9 from node 2 and moves to it.\n"
        "term 9\n"
        "start election\n"
        "follower\n"
        "leader 0\n"
        "Node 3 ignores the answer from node 2, because it is from term 9.\n");
}

static void
test_pre_vote (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_PRE_VOTE);

  tell (self, timeout (RAFT_TIMER_ELECTION),
        TIMES_OUT "Node 3 requests pre-votes for term 5 from all nodes.\n"
                  "pre-candidate\n"
                  "start election\n"
                  "PRE-VOTE>1 5\n"
                  "PRE-VOTE>2 5\n"
                  "PRE-VOTE>4 5\n"
                  "PRE-VOTE>5 5\n");
  tell (self, answer (RAFT_PRE_VOTE_REPLY, 1, 5, TRUE), "Node 3 receives a pre-vote from node 1 and has 2 of 5.\n");
  /* A refusal names the term that the voter is in: it may lag behind. */
  tell (self, answer (RAFT_PRE_VOTE_REPLY, 2, 4, FALSE), "Node 3 is rejected by node 2.\n");
  tell (self, answer (RAFT_PRE_VOTE_REPLY, 2, 3, FALSE), "Node 3 is rejected by node 2.\n");
  tell (self, answer (RAFT_PRE_VOTE_REPLY, 5, 5, TRUE),
        "Node 3 receives a pre-vote from node 5 and has 3 of 5.\n"
        "Node 3 wins the pre-vote with 3 of 5 votes and starts term 5.\n"
        ELECTION_5 ASK_5);
}

/* What a node of MongoDB refuses, and what it does not: a dry run while there is a healthy primary. */
static void
test_priorities (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_PRE_VOTE | 1u << RAFT_RULE_PRIORITIES);

  tell (self, message (RAFT_APPEND, 2, 4, 6, 3, 0),
        "Node 3 follows node 2, the primary of term 4.\nleader 2\nstart priority\nstart election\nstart lease\n"
        "APPEND-REPLY+>2 4\n");
  tell (self, message (RAFT_PRE_VOTE, 5, 5, 6, 3, 0),
        "Node 3 would vote for node 5 in term 5.\nPRE-VOTE-REPLY+>5 5\n");
  tell (self, message (RAFT_PRE_VOTE, 5, 4, 6, 3, 0),
        "Node 3 rejects the pre-vote of node 5 for term 4: it is already in term 4.\n"
        "PRE-VOTE-REPLY>5 4\n");
  tell (self, message (RAFT_PRE_VOTE, 5, 5, 5, 3, 0),
        "Node 3 rejects the pre-vote of node 5, whose log is out of date (length 5, last term 3).\n"
        "PRE-VOTE-REPLY>5 4\n");
  /* One vote a term, and it is not repeated. */
  tell (self, vote (2, 4, 6, 3),
        "Node 3 rejects node 2: it already voted for node 2 in term 4.\n"
        "VOTE-REPLY>2 4\n");
  tell (self, vote (1, 4, 6, 3),
        "Node 3 rejects node 1: it already voted for node 2 in term 4.\n"
        "VOTE-REPLY>1 4\n");
  /* It ranks above its primary. */
  tell (self, timeout (RAFT_TIMER_PRIORITY),
        "Node 3 has a higher priority than its primary, node 2, and challenges it.\n"
        "Node 3 requests pre-votes for term 5 from all nodes.\n"
        "pre-candidate\n"
        "leader 0\n"
        "start election\n"
        "PRE-VOTE>1 5\n"
        "PRE-VOTE>2 5\n"
        "PRE-VOTE>4 5\n"
        "PRE-VOTE>5 5\n");
  tell (self, message (RAFT_APPEND, 4, 4, 6, 3, 0),
        "Node 3 follows node 4, the primary of term 4.\nfollower\nleader 4\nstart priority\nstart election\n"
        "start lease\nAPPEND-REPLY+>4 4\n");
  tell (self, timeout (RAFT_TIMER_PRIORITY), "");
}

static void
test_answer_pre_vote (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_PRE_VOTE);

  /* It has voted for node 2 in term 4; what it would do in term 5 changes nothing, and can be said to anybody. */
  tell (self, message (RAFT_PRE_VOTE, 1, 5, 6, 3, 0),
        "Node 3 would vote for node 1 in term 5.\nPRE-VOTE-REPLY+>1 5\n");
  tell (self, message (RAFT_PRE_VOTE, 4, 5, 6, 3, 0),
        "Node 3 would vote for node 4 in term 5.\nPRE-VOTE-REPLY+>4 5\n");
  g_assert_cmpuint (get_state (self)->term, ==, 4);
  g_assert_cmpuint (get_state (self)->vote, ==, 2);
  tell (self, message (RAFT_PRE_VOTE, 1, 4, 6, 3, 0),
        "Node 3 rejects the pre-vote of node 1 for term 4: it is already in term 4.\n"
        "PRE-VOTE-REPLY>1 4\n");
  tell (self, message (RAFT_PRE_VOTE, 1, 5, 5, 3, 0),
        "Node 3 rejects the pre-vote of node 1, whose log is out of date (length 5, last term 3).\n"
        "PRE-VOTE-REPLY>1 4\n");
  tell (self, message (RAFT_APPEND, 2, 4, 6, 3, 0),
        "Node 3 follows node 2, the leader of term 4.\nleader 2\nstart election\nstart lease\nAPPEND-REPLY+>2 4\n");
  tell (self, message (RAFT_PRE_VOTE, 1, 5, 6, 3, 0),
        "Node 3 rejects the pre-vote of node 1: it has a leader.\n"
        "PRE-VOTE-REPLY>1 4\n");
  tell (self, timeout (RAFT_TIMER_LEASE), "Node 3 has not heard from its leader recently and considers candidates "
                                          "again.\n");
  tell (self, message (RAFT_PRE_VOTE, 1, 5, 6, 3, 0),
        "Node 3 would vote for node 1 in term 5.\nPRE-VOTE-REPLY+>1 5\n");
}

static void
test_stickiness (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_STICKINESS);

  tell (self, message (RAFT_APPEND, 2, 4, 6, 3, 0),
        "Node 3 follows node 2, the leader of term 4.\nleader 2\nstart election\nstart lease\nAPPEND-REPLY+>2 4\n");
  /* No answer, and no new term. */
  tell (self, vote (1, 9, 60, 8), "Node 3 ignores node 1, because it is the leader or has recently heard from one.\n");
  g_assert_cmpuint (get_state (self)->term, ==, 4);
  tell (self, message (RAFT_VOTE, 1, 5, 6, 3, RAFT_FLAG_TRANSFER),
        "Node 3 learns of term 5 from node 1 and moves to it.\n"
        "term 5\n"
        "leader 0\n"
        "Node 3 votes for node 1 in term 5.\n"
        "vote 1\n"
        "start election\n"
        "VOTE-REPLY+>1 5\n");
  /* It has no leader in the new term, so it defends none. */
  g_assert_false (get_state (self)->lease);
  tell (self, vote (4, 5, 6, 3), "Node 3 rejects node 4: it already voted for node 1 in term 5.\nVOTE-REPLY>4 5\n");
}

static void
test_check_quorum (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_CHECK_QUORUM);

  tell (self, timeout (RAFT_TIMER_ELECTION), TIMES_OUT ELECTION_5 ASK_5);
  tell (self, answer (RAFT_VOTE_REPLY, 1, 5, TRUE), "Node 3 receives a vote from node 1 and has 2 of 5.\n");
  tell (self, answer (RAFT_VOTE_REPLY, 4, 5, TRUE),
        "Node 3 receives a vote from node 4 and has 3 of 5.\n"
        "Node 3 has 3 of 5 votes in term 5, which is a majority.\n"
        LEAD_5 "start quorum\n");
  tell (self, answer (RAFT_APPEND_REPLY, 1, 5, TRUE), "Node 3 learns that node 1 has 0 of 7 entries.\n");
  tell (self, answer (RAFT_APPEND_REPLY, 1, 5, TRUE), "Node 3 learns that node 1 has 0 of 7 entries.\n");
  tell (self, answer (RAFT_APPEND_REPLY, 2, 5, TRUE), "Node 3 learns that node 2 has 0 of 7 entries.\n");
  tell (self, timeout (RAFT_TIMER_QUORUM), "Node 3 has heard from 3 of 5 nodes and remains the leader.\n"
                                           "start quorum\n");
  tell (self, answer (RAFT_APPEND_REPLY, 1, 5, TRUE), "Node 3 learns that node 1 has 0 of 7 entries.\n");
  tell (self, timeout (RAFT_TIMER_QUORUM),
        "Node 3 has heard from only 2 of 5 nodes and steps down in term 5.\n"
        "start election\n"
        "follower\n"
        "leader 0\n");
}

static ElectorInput
transfer (ElectorNodeId target)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_TRANSFER, .target = target };
}

static void
test_transfer (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_leader (self);
  tell (self, transfer (4),
        "Node 3 starts to transfer leadership to node 4 and sends its log.\n"
        "successor 4\n"
        "start transfer\n"
        "APPEND>4 5\n");
  tell (self, message (RAFT_APPEND_REPLY, 4, 5, 6, 3, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 4 has 6 of 7 entries.\n");
  tell (self, message (RAFT_APPEND_REPLY, 4, 5, 7, 5, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 4 has 7 of 7 entries.\n"
        "Node 3 tells node 4 to take over, because that node’s log is up to date.\n"
        "TIMEOUT-NOW>4 5\n");
  tell (self, timeout (RAFT_TIMER_TRANSFER),
        "Node 3 aborts the transfer to node 4 and remains the leader.\n"
        "successor 0\n");
}

/* The longest log decides, then the most recent answer. */
static void
test_transfer_on_shutdown (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_TRANSFER_ON_SHUTDOWN);
  const ElectorInput shut_down = { .kind = ELECTOR_INPUT_SHUTDOWN };

  tell (self, shut_down, "");
  become_leader (self);
  tell (self, shut_down, "Node 3 tells node 4 to take over before it stops.\nTIMEOUT-NOW>4 5 length 7\n");
  tell (self, message (RAFT_APPEND_REPLY, 5, 5, 5, 3, RAFT_FLAG_GRANTED), "Node 3 learns that node 5 has 5 of 7 entries.\n");
  tell (self, message (RAFT_APPEND_REPLY, 2, 5, 5, 3, RAFT_FLAG_GRANTED), "Node 3 learns that node 2 has 5 of 7 entries.\n");
  tell (self, shut_down, "Node 3 tells node 2 to take over before it stops.\nTIMEOUT-NOW>2 5 length 7\n");
  tell (self, message (RAFT_APPEND_REPLY, 1, 5, 6, 3, RAFT_FLAG_GRANTED), "Node 3 learns that node 1 has 6 of 7 entries.\n");
  tell (self, message (RAFT_APPEND_REPLY, 4, 5, 5, 3, RAFT_FLAG_GRANTED), "Node 3 learns that node 4 has 5 of 7 entries.\n");
  tell (self, shut_down, "Node 3 tells node 1 to take over before it stops.\nTIMEOUT-NOW>1 5 length 7\n");
}

/* The TimeoutNow of a shutdown has overtaken the last AppendEntries. */
static void
test_catch_up (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_TRANSFER_ON_SHUTDOWN);
  ElectorInput input = message (RAFT_TIMEOUT_NOW, 2, 4, 0, 0, 0);

  input.message.extra[0] = 5;
  tell (self, input,
        "Node 3 catches up with the log of node 2 (length 5).\n"
        "log 5/4\n"
        "Node 3 takes over, because node 2 asks it to.\n"
        "Node 3 starts an election for term 5 and votes for itself.\n"
        "term 5\ncandidate\nvote 3\nstart election\n"
        "Node 3 requests votes for term 5 from all nodes (log length 5).\n"
        "VOTE!>1 5\nVOTE!>2 5\nVOTE!>4 5\nVOTE!>5 5\n");
}

/* Asked again, the leader does not take more time. Asked to stay, or to hand over to another node, it does so. */
static void
test_transfer_again (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_leader (self);
  tell (self, transfer (4),
        "Node 3 starts to transfer leadership to node 4 and sends its log.\n"
        "successor 4\n"
        "start transfer\n"
        "APPEND>4 5\n");
  tell (self, transfer (4), "Node 3 is already transferring leadership to node 4.\n");
  tell (self, transfer (5),
        "Node 3 starts to transfer leadership to node 5 and sends its log.\n"
        "successor 5\n"
        "start transfer\n"
        "APPEND>5 5\n");
  tell (self, transfer (ME), "Node 3 remains the leader.\n"
                             "successor 0\n");
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_WRITE },
        "Node 3 appends the write to its log as entry 8 in term 5.\n"
        "log 8/5\n"
        "Node 3 sends its heartbeat for term 5.\n"
        "APPEND>1 5\n"
        "APPEND>2 5\n"
        "APPEND>4 5\n"
        "APPEND>5 5\n"
        "start heartbeat\n");
}

/* The leader cannot reach node 3, and is asked for it every half second: after one election timeout it takes writes
 * again. Asked to stay, it does so at once. */
static void
test_transfer_out_of_reach (void)
{
  g_autoptr (ElectorFixture) fixture = elector_fixture_new (&elector_raft, 3, "10ms", 1);

  elector_fixture_boot (fixture);
  elector_fixture_do (fixture, "campaign 2");
  elector_fixture_run (fixture, "100ms");
  elector_fixture_do (fixture, "cut 2>3");
  elector_fixture_do (fixture, "transfer 3");
  elector_fixture_run (fixture, "600ms");
  elector_fixture_do (fixture, "transfer 3");
  elector_fixture_run (fixture, "710ms"); /* 100 ms + 600 ms */
  g_assert_cmpuint (((RaftState *) elector_world_get_state (&fixture->world, 2))->successor, ==, 0);
  elector_fixture_do (fixture, "transfer 3");
  elector_fixture_do (fixture, "transfer 2");
  g_assert_cmpuint (((RaftState *) elector_world_get_state (&fixture->world, 2))->successor, ==, 0);
}

/* One node is a majority of one: its first entry is safe at once. */
static void
test_alone (void)
{
  g_autoptr (Subject) self = subject_new_in (&style, 1, 1, 0);

  tell (self, timeout (RAFT_TIMER_ELECTION),
        "Node 1 has not heard from a leader within its election timeout.\n"
        "Node 1 starts an election for term 1 and votes for itself.\n"
        "term 1\n"
        "candidate\n"
        "vote 1\n"
        "start election\n"
        "Node 1 requests votes for term 1 from all nodes (log length 0).\n"
        "Node 1 becomes the leader of term 1.\n"
        "leader\n"
        "leader 1\n"
        "Node 1 starts its term by appending entry 1 in term 1.\n"
        "log 1/1\n"
        "Node 1 sends its heartbeat for term 1.\n"
        "start heartbeat\n"
        "Node 1 commits entry 1, which 1 of 1 nodes have confirmed.\n"
        "commit 1\n");
}

static void
test_take_over (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_PRE_VOTE);

  tell (self, message (RAFT_TIMEOUT_NOW, 2, 3, 6, 3, 0), "Node 3 does not take over from node 2, which led term 3.\n");
  tell (self, message (RAFT_TIMEOUT_NOW, 2, 4, 6, 3, 0),
        "Node 3 takes over, because node 2 asks it to.\n" ELECTION_5
        "vote 3\n"
        "start election\n"
        "Node 3 requests votes for term 5 from all nodes (log length 6).\n"
        "VOTE!>1 5\n"
        "VOTE!>2 5\n"
        "VOTE!>4 5\n"
        "VOTE!>5 5\n");
}

/* --- What is wrong on purpose --- */

static void
test_forgets_vote (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_FORGETS_VOTE);

  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_RECOVER },
        "Node 3 recovers in term 4 with its vote and its log (length 6).\n"
        "Node 3 has forgotten that it voted for node 2 in term 4.\n"
        "start election\n");
  tell (self, vote (1, 4, 9, 3), "Node 3 votes for node 1 in term 4.\nvote 1\nstart election\nVOTE-REPLY+>1 4\n");
}

static void
test_counts_stale_votes (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_COUNTS_STALE_VOTES);

  become_candidate (self);
  tell (self, answer (RAFT_VOTE_REPLY, 2, 4, TRUE), "Node 3 receives a vote from node 2 and has 2 of 5.\n");
}

static void
test_live_majority (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_LIVE_MAJORITY);

  become_candidate (self);
  tell (self, answer (RAFT_VOTE_REPLY, 1, 5, TRUE), "Node 3 receives a vote from node 1 and has 2 of 5.\n");
  tell (self, timeout (RAFT_TIMER_ELECTION),
        "Node 3 has the votes of 2 of the 2 nodes that answered and leads term 5 without a majority.\n" LEAD_5);
}

static void
test_refusal_resets_timer (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_REFUSAL_RESETS_TIMER);

  tell (self, vote (1, 4, 9, 3),
        "Node 3 rejects node 1: it already voted for node 2 in term 4.\n"
        "start election\n"
        "VOTE-REPLY>1 4\n");
}

/* Returns whether an input restarts the election timer with another timeout than *timeout, which it updates. */
static gboolean
redraws (Subject *self, ElectorInput input, guint32 *timeout)
{
  guint32 before = *timeout;
  guint n_starts = 0;

  input.node = ME;
  input.config = &self->config;
  self->effects.length = 0;
  elector_raft_step (self->state, &input, &self->effects);
  for (guint i = 0; i < self->effects.length; i++)
    if (self->effects.items[i].kind == ELECTOR_RECORD_SET_TIMER && self->effects.items[i].detail == RAFT_TIMER_ELECTION)
      {
        *timeout = self->effects.items[i].a;
        n_starts++;
      }
  g_assert_cmpuint (n_starts, >, 0);
  return *timeout != before;
}

/* The cases are those in which etcd's raft.reset() runs, or does not. Without the option, every restart draws. */
static void
test_keeps_timeout (void)
{
  for (guint keeps = FALSE; keeps <= TRUE; keeps++)
    {
      g_autoptr (Subject) self = subject_new (keeps << RAFT_RULE_KEEPS_TIMEOUT | 1u << RAFT_RULE_PRE_VOTE);
      guint32 last = 0;

      g_assert_true (redraws (self, (ElectorInput) { .kind = ELECTOR_INPUT_BOOT }, &last));
      g_assert_cmpint (redraws (self, vote (2, 4, 6, 3), &last), ==, !keeps);
      g_assert_cmpint (redraws (self, message (RAFT_APPEND, 2, 4, 7, 4, 0), &last), ==, !keeps);
      g_assert_cmpint (redraws (self, message (RAFT_APPEND, 2, 4, 7, 4, 0), &last), ==, !keeps);

      /* It becomes a pre-candidate, and a follower again. */
      g_assert_cmpint (redraws (self, timeout (RAFT_TIMER_ELECTION), &last), ==, !keeps);
      g_assert_true (redraws (self, message (RAFT_APPEND, 2, 4, 7, 4, 0), &last));

      /* It joins term 5, and starts term 6. */
      g_assert_true (redraws (self, message (RAFT_APPEND, 1, 5, 8, 5, 0), &last));
      g_assert_cmpint (redraws (self, message (RAFT_APPEND, 1, 5, 8, 5, 0), &last), ==, !keeps);
      g_assert_true (redraws (self, message (RAFT_TIMEOUT_NOW, 1, 5, 0, 0, 0), &last));
    }
}

static void
test_equal_timeouts (void)
{
  for (guint rules = 0; rules < 2; rules++)
    {
      g_autoptr (Subject) self = subject_new (rules << RAFT_RULE_EQUAL_TIMEOUTS);
      ElectorTime low = self->config.parameters[RAFT_PARAMETER_ELECTION_TIMEOUT].low, least = ELECTOR_NEVER, most = 0;

      for (guint i = 0; i < 100; i++)
        {
          tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_BOOT }, "Node 3 starts as a follower.\nstart election\n");
          least = MIN (least, self->effects.items[1].a);
          most = MAX (most, self->effects.items[1].a);
        }
      g_assert_cmpint (least, >=, low);
      if (rules == 0)
        g_assert_cmpint (most - least, >, low / 2);
      else
        g_assert_cmpint (most, ==, low);
    }
}

/* An entry is safe when three of five have it, and an entry of this term stands at its end. */
static void
test_writes (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_leader (self); /* of term 5, with 7 entries */
  tell (self, message (RAFT_APPEND_REPLY, 1, 5, 6, 0, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 1 has 6 of 7 entries.\n");
  tell (self, message (RAFT_APPEND_REPLY, 2, 5, 6, 0, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 2 has 6 of 7 entries.\n"); /* a majority has 6, but they are of earlier terms */
  tell (self, message (RAFT_APPEND_REPLY, 1, 5, 7, 0, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 1 has 7 of 7 entries.\n");
  tell (self, message (RAFT_APPEND_REPLY, 1, 5, 7, 0, RAFT_FLAG_GRANTED), /* twice the same */
        "Node 3 learns that node 1 has 7 of 7 entries.\n");
  tell (self, message (RAFT_APPEND_REPLY, 2, 5, 7, 0, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 2 has 7 of 7 entries.\n"
        "Node 3 commits entry 7, which 3 of 5 nodes have confirmed.\n"
        "commit 7\n");
  tell (self, message (RAFT_APPEND_REPLY, 4, 5, 7, 0, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 4 has 7 of 7 entries.\n");
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_WRITE },
        "Node 3 appends the write to its log as entry 8 in term 5.\n"
        "log 8/5\n"
        "Node 3 sends its heartbeat for term 5.\n"
        "APPEND>1 5\n"
        "APPEND>2 5\n"
        "APPEND>4 5\n"
        "APPEND>5 5\n"
        "start heartbeat\n");
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_WRITE },
        "Node 3 appends the write to its log as entry 9 in term 5.\n"
        "log 9/5\n"
        "Node 3 sends its heartbeat for term 5.\n"
        "APPEND>1 5\n"
        "APPEND>2 5\n"
        "APPEND>4 5\n"
        "APPEND>5 5\n"
        "start heartbeat\n");
  tell (self, message (RAFT_APPEND_REPLY, 4, 5, 8, 0, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 4 has 8 of 9 entries.\n");
  tell (self, message (RAFT_APPEND_REPLY, 5, 5, 9, 0, RAFT_FLAG_GRANTED),
        "Node 3 learns that node 5 has 9 of 9 entries.\n" /* two nodes have entry 9, and three have entry 8 */
        "Node 3 commits entry 8, which 3 of 5 nodes have confirmed.\n"
        "commit 8\n");
  tell (self, transfer (2),
        "Node 3 starts to transfer leadership to node 2 and sends its log.\n"
        "successor 2\n"
        "start transfer\n"
        "APPEND>2 5\n");
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_WRITE },
        "Node 3 accepts no writes while it transfers leadership to node 2.\n");
}

static void
test_writes_alone (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_WRITES_ALONE);

  become_leader (self);
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_WRITE },
        "Node 3 accepts the write in term 5 without replicating it.\n"
        "commit 0\n");
}

static ElectorInput
success (ElectorNodeId from, guint32 term, guint32 length)
{
  return message (RAFT_APPEND_REPLY, from, term, length, 0, RAFT_FLAG_GRANTED);
}

static ElectorInput
rejection (ElectorNodeId from, guint32 term, guint32 length)
{
  return message (RAFT_APPEND_REPLY, from, term, length, 0, 0);
}

#define REJECTED_BY(node) "Node 3 learns that node " #node " has rejected an AppendEntries.\n"

/* A rejection can have the leader's own term, if it answers a message of an earlier one. */
static void
test_rejection (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_leader (self);
  tell (self, success (1, 5, 7), "Node 3 learns that node 1 has 7 of 7 entries.\n");
  tell (self, transfer (4),
        "Node 3 starts to transfer leadership to node 4 and sends its log.\nsuccessor 4\nstart transfer\nAPPEND>4 5\n");
  tell (self, rejection (4, 5, 49), REJECTED_BY (4)); /* neither a commit nor TimeoutNow */
  g_assert_cmpuint (get_state (self)->peers[3].match, ==, 0);
}

static void
test_reordered_reply (void)
{
  g_autoptr (Subject) self = subject_new (0);

  become_leader (self);
  tell (self, success (1, 5, 7), "Node 3 learns that node 1 has 7 of 7 entries.\n");
  tell (self, success (1, 5, 6), "Node 3 learns that node 1 has 6 of 7 entries.\n");
  tell (self, success (2, 5, 7),
        "Node 3 learns that node 2 has 7 of 7 entries.\nNode 3 commits entry 7, which 3 of 5 nodes have confirmed.\ncommit 7\n");
}

static void
test_counts_rejections (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_COUNTS_REJECTIONS);

  become_leader (self);
  tell (self, success (1, 5, 7), "Node 3 learns that node 1 has 7 of 7 entries.\n");
  tell (self, rejection (4, 5, 49),
        REJECTED_BY (4) "Node 3 mistakes the rejection from node 4 for a success.\n"
                        "Node 3 learns that node 4 has 7 of 7 entries.\n"
                        "Node 3 commits entry 7, which 3 of 5 nodes have confirmed.\ncommit 7\n");
}

static void
test_ignores_log (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_IGNORES_LOG);

  tell (self, message (RAFT_PRE_VOTE, 1, 5, 0, 0, 0), "Node 3 would vote for node 1 in term 5.\nPRE-VOTE-REPLY+>1 5\n");
  tell (self, vote (2, 4, 5, 3),
        "Node 3 ignores that the log of node 2 is out of date (length 5, last term 3).\n"
        "Node 3 votes for node 2 in term 4.\nstart election\nVOTE-REPLY+>2 4\n");
}

/* --- Log repair --- */

#define REPAIR (1u << RAFT_RULE_LOG_REPAIR)
#define HEARS "Node 3 receives a heartbeat from its leader, node 1.\nstart election\n"

/* Node 3 of 3 with a given log, in the given term. */
static Subject *
subject_new_with_log (guint32 rules, guint32 term, const ElectorTermRun *runs, guint n_runs)
{
  Subject *self = subject_new_in (&style, ME, ME, rules);
  g_autofree ElectorGiven *given = g_malloc0 (sizeof *given + ME * sizeof *given->nodes);
  g_autoptr (GString) expected = g_string_new (NULL);
  guint32 length = 0;

  *given = (ElectorGiven) { .n_nodes = ME, .term = term, .has_logs = TRUE };
  given->nodes[ME - 1] = (ElectorGivenNode) { .runs = runs, .n_runs = n_runs };
  g_string_append_printf (expected, "term %u\n", term);
  for (guint i = 0; i < n_runs; i++)
    g_string_append_printf (expected, "log %u/%u\n", length += runs[i].count, runs[i].term);
  self->config.given = given;
  tell (self, (ElectorInput) { .kind = ELECTOR_INPUT_LOAD }, expected->str);
  self->config.given = NULL;
  return self;
}

/* Its log is 1 1 2 2 2, and it is in term 4. */
static Subject *
subject_new_repairing (guint32 rules)
{
  return subject_new_with_log (rules, 4, (ElectorTermRun[]) { { 1, 2 }, { 2, 3 } }, 2);
}

/* Its log is 1 2 … 20, of which it knows the terms from entry 5 on, and it is in term 30. */
static Subject *
subject_new_compacted (void)
{
  ElectorTermRun runs[RAFT_MAX_RUNS + 4];

  for (guint i = 0; i < G_N_ELEMENTS (runs); i++)
    runs[i] = (ElectorTermRun) { i + 1, 1 };
  return subject_new_with_log (REPAIR, 30, runs, G_N_ELEMENTS (runs));
}

/* An AppendEntries from node 1 with the entries after prev up to last. */
static ElectorInput
entries (guint32 term, guint32 prev, guint32 prev_term, guint32 last, guint32 last_term, guint32 leader_commit)
{
  ElectorInput input = message (RAFT_APPEND, 1, term, last, last_term, 0);

  memcpy (input.message.extra, (guint32[]) { prev, prev_term, leader_commit }, sizeof input.message.extra);
  return input;
}

/* Makes it the leader of the next term. Other tests check what it says meanwhile. */
static void
elect (Subject *self)
{
  ElectorInput input = { .kind = ELECTOR_INPUT_CAMPAIGN, .node = ME, .config = &self->config };

  elector_raft_step (self->state, &input, &self->effects);
  input.kind = ELECTOR_INPUT_MESSAGE;
  input.message = answer (RAFT_VOTE_REPLY, 1, get_state (self)->term, TRUE).message;
  elector_raft_step (self->state, &input, &self->effects);
  g_assert_cmpuint (get_state (self)->role, ==, ELECTOR_ROLE_LEADER);
}

static void
test_load_plain (void)
{
  g_autoptr (Subject) self = subject_new_repairing (0);

  tell (self, vote (1, 4, 4, 2),
        "Node 3 rejects node 1, whose log is out of date (length 4, last term 2).\nVOTE-REPLY>1 4\n");
  g_assert_cmpuint (get_state (self)->runs.length, ==, 0);
}

/* The leader's log is 1 1 2 3 3 4 4. */
static void
test_repair_follower (void)
{
  g_autoptr (Subject) self = subject_new_repairing (REPAIR);

  tell (self, entries (4, 6, 4, 7, 4, 7),
        "Node 3 follows node 1, the leader of term 4.\nleader 1\nstart election\n"
        "Node 3 rejects AppendEntries from node 1: it has no entry 6.\nAPPEND-REPLY>1 4 length 5\n");
  tell (self, entries (4, 5, 3, 7, 4, 7),
        HEARS "Node 3 rejects AppendEntries from node 1: its entry 5 is not from term 3.\nAPPEND-REPLY>1 4 length 2\n");

  /* No conflict yet: entries 4 and 5 stay, but are neither committed nor acknowledged. */
  tell (self, entries (4, 2, 1, 3, 2, 7),
        HEARS "Node 3 learns from node 1 that entry 3 is committed.\ncommit 3\nAPPEND-REPLY+>1 4 length 3\n");
  tell (self, entries (4, 3, 2, 5, 3, 3),
        HEARS "Node 3 deletes its entries from index 4 on, which conflict with the log of node 1.\n"
              "Node 3 appends entries of term 3 from node 1, up to index 5.\nlog 5/3\nAPPEND-REPLY+>1 4 length 5\n");
  tell (self, entries (4, 5, 3, 6, 4, 0),
        HEARS "Node 3 appends entries of term 4 from node 1, up to index 6.\nlog 6/4\nAPPEND-REPLY+>1 4 length 6\n");
  tell (self, entries (4, 5, 3, 7, 4, 6),
        HEARS "Node 3 appends entries of term 4 from node 1, up to index 7.\nlog 7/4\n"
              "Node 3 learns from node 1 that entry 6 is committed.\ncommit 6\nAPPEND-REPLY+>1 4 length 7\n");

  /* A delayed message shortens neither the log nor the committed part. */
  tell (self, entries (4, 2, 1, 3, 2, 7), HEARS "APPEND-REPLY+>1 4 length 3\n");
  g_assert_cmpuint (get_state (self)->log_length, ==, 7);
  g_assert_cmpuint (get_state (self)->commit, ==, 6);
  elector_protocol_forget (&elector_raft, self->state, ME);
  g_assert_cmpuint (get_state (self)->commit, ==, 0);
  g_assert_cmpuint (get_state (self)->runs.length, ==, 4);
}

#define MATCH(node, length) "Node 3 learns that node " #node " has " #length " of 6 entries.\n"

static void
test_repair_leader (void)
{
  g_autoptr (Subject) self = subject_new_repairing (REPAIR);

  elect (self);
  tell (self, timeout (RAFT_TIMER_HEARTBEAT),
        "Node 3 sends its heartbeat for term 5.\n"
        "APPEND>1 5 after 5/2 to 6/5 commit 0\nAPPEND>2 5 after 5/2 to 6/5 commit 0\nstart heartbeat\n");
  tell (self, rejection (1, 5, 1),
        REJECTED_BY (1) "Node 3 lowers nextIndex for node 1 to 2 and tries again.\n"
                        "next 1: 2\nAPPEND>1 5 after 1/1 to 2/1 commit 0\n");
  tell (self, rejection (1, 5, 1), REJECTED_BY (1));
  tell (self, success (1, 5, 2),
        MATCH (1, 2) "next 1: 3\nNode 3 sends node 1 the next entries, from index 3.\n"
                     "APPEND>1 5 after 2/1 to 5/2 commit 0\n");
  tell (self, success (1, 5, 2), MATCH (1, 2));
  tell (self, rejection (1, 5, 0), REJECTED_BY (1));

  /* A majority has entry 5, but it is from term 2. */
  tell (self, success (1, 5, 5),
        MATCH (1, 5) "next 1: 6\nNode 3 sends node 1 the next entries, from index 6.\n"
                     "APPEND>1 5 after 5/2 to 6/5 commit 0\n");
  tell (self, success (1, 5, 6), MATCH (1, 6) "Node 3 commits entry 6, which 2 of 3 nodes have confirmed.\ncommit 6\nnext 1: 7\n");
  tell (self, success (1, 5, 5), MATCH (1, 5));
  tell (self, timeout (RAFT_TIMER_HEARTBEAT),
        "Node 3 sends its heartbeat for term 5.\n"
        "APPEND>1 5 after 6/5 to 6/5 commit 6\nAPPEND>2 5 after 5/2 to 6/5 commit 6\nstart heartbeat\n");
}

/* This bug alone turns log repair on. */
static void
test_commits_old_terms (void)
{
  g_autoptr (Subject) self = subject_new_repairing (1u << RAFT_RULE_COMMITS_OLD_TERMS);

  elect (self);
  tell (self, success (1, 5, 5),
        MATCH (1, 5) "Node 3 counts the replicas of entry 5, although it is from the earlier term 2.\n"
                     "Node 3 commits entry 5, which 2 of 3 nodes have confirmed.\ncommit 5\n"
                     "next 1: 6\nNode 3 sends node 1 the next entries, from index 6.\n"
                     "APPEND>1 5 after 5/2 to 6/5 commit 5\n");
}

static void
test_snapshot_follower (void)
{
  g_autoptr (Subject) self = subject_new_compacted ();
  ElectorInput snapshot = entries (30, 8, 25, 9, 30, 8);

  snapshot.message.flags = RAFT_FLAG_SNAPSHOT;
  tell (self, entries (30, 5, 5, 6, 6, 0),
        "Node 3 follows node 1, the leader of term 30.\nleader 1\nstart election\nAPPEND-REPLY+>1 30 length 6\n");
  tell (self, entries (30, 4, 4, 5, 5, 0), HEARS "APPEND-REPLY*>1 30 length 0\n");
  tell (self, entries (30, 0, 0, 1, 1, 0), HEARS "APPEND-REPLY*>1 30 length 0\n");
  tell (self, snapshot,
        HEARS "Node 3 replaces its log with a snapshot from node 1 (length 9).\nlog 9/30\n"
              "Node 3 learns from node 1 that entry 8 is committed.\ncommit 8\nAPPEND-REPLY+>1 30 length 9\n");
  tell (self, entries (30, 9, 30, 10, 30, 8),
        HEARS "Node 3 appends entries of term 30 from node 1, up to index 10.\nlog 10/30\n"
              "APPEND-REPLY+>1 30 length 10\n");
  tell (self, snapshot, HEARS "APPEND-REPLY+>1 30 length 9\n");
  g_assert_cmpuint (get_state (self)->log_length, ==, 10);
}

static void
test_snapshot_leader (void)
{
  g_autoptr (Subject) self = subject_new_compacted ();

  elect (self); /* Its no-op displaces entry 5. */
  tell (self, rejection (1, 31, 6),
        REJECTED_BY (1) "Node 3 lowers nextIndex for node 1 to 7 and tries again.\n"
                        "next 1: 7\nAPPEND>1 31 after 6/6 to 7/7 commit 0\n");
  tell (self, rejection (1, 31, 5),
        REJECTED_BY (1) "Node 3 lowers nextIndex for node 1 to 6 and tries again.\n"
                        "next 1: 6\nAPPEND*>1 31 after 20/20 to 21/31 commit 0\n");
  tell (self, message (RAFT_APPEND_REPLY, 2, 31, 0, 0, RAFT_FLAG_SNAPSHOT),
        REJECTED_BY (2) "APPEND*>2 31 after 20/20 to 21/31 commit 0\n");
}

/* Messages of a clean round in which the old leader is dead: 2n - 3 for the vote, and as many for the first round of
 * heartbeats. */
static void
test_messages (void)
{
  for (guint n = 3; n <= 9; n++)
    {
      g_autoptr (ElectorFixture) fixture = elector_fixture_new (&elector_raft, n, "10ms", 1);
      guint from;

      elector_fixture_boot (fixture);
      elector_fixture_do (fixture, "campaign 1");
      elector_fixture_run (fixture, "100ms");
      elector_fixture_do (fixture, "crash 1");
      elector_fixture_run (fixture, "200ms");
      from = fixture->records->len;
      elector_fixture_do (fixture, "campaign 2");
      elector_fixture_run (fixture, "250ms");
      g_assert_cmpuint (elector_fixture_count (fixture, ELECTOR_RECORD_SEND, RAFT_VOTE, from), ==, n - 1);
      g_assert_cmpuint (elector_fixture_count (fixture, ELECTOR_RECORD_SEND, RAFT_VOTE_REPLY, from), ==, n - 2);
      g_assert_cmpuint (elector_fixture_count (fixture, ELECTOR_RECORD_SEND, RAFT_APPEND, from), ==, n - 1);
      g_assert_cmpuint (elector_fixture_count (fixture, ELECTOR_RECORD_SEND, RAFT_APPEND_REPLY, from), ==, n - 2);
    }
}

static ElectorInput
client_read (guint32 number)
{
  return (ElectorInput) { .kind = ELECTOR_INPUT_READ, .operation = number };
}

static ElectorInput
confirmation (ElectorNodeId from, guint32 term, guint32 request)
{
  return message (RAFT_READ_INDEX_REPLY, from, term, request, 0, 0);
}

#define ASKS(n) \
  "Node 3 asks all nodes to confirm term 5 (request " #n ").\nREAD-INDEX>1 5 request " #n "\nREAD-INDEX>2 5 request " #n \
  "\nREAD-INDEX>4 5 request " #n "\nREAD-INDEX>5 5 request " #n "\n"
#define CONFIRMED(node, n) "Node 3 learns that node " #node " has confirmed request " #n ".\n"
#define AWAITS "Node 3 answers no read until it has committed an entry of term 5.\n"

static void
test_read_index (void)
{
  g_autoptr (Subject) self = subject_new (0);

  tell (self, client_read (7), "Node 3 leaves read 7 to the leader.\nforward 7 0 0\n");
  tell (self, message (RAFT_READ_INDEX, 2, 4, 9, 0, 0),
        "Node 3 confirms term 4 to node 2 (request 9).\nREAD-INDEX-REPLY>2 4 request 9\n");
  tell (self, message (RAFT_READ_INDEX, 1, 3, 9, 0, 0), "Node 3 does not confirm node 1: term 3 is over.\n");
  become_leader (self);
  tell (self, client_read (8), "Node 3 holds read 8 until a majority confirms request 1.\ndefer 8 1 0\n" ASKS (1) AWAITS);
  tell (self, confirmation (1, 5, 1), CONFIRMED (1, 1) AWAITS);
  tell (self, confirmation (2, 5, 1), CONFIRMED (2, 1) AWAITS);
  tell (self, client_read (9), "Node 3 holds read 9 until a majority confirms request 2.\ndefer 9 2 0\n" ASKS (2) AWAITS);
  tell (self, success (1, 5, 7), "Node 3 learns that node 1 has 7 of 7 entries.\n");
  tell (self, success (2, 5, 7),
        "Node 3 learns that node 2 has 7 of 7 entries.\nNode 3 commits entry 7, which 3 of 5 nodes have confirmed.\n"
        "commit 7\nNode 3 has a majority for request 1, and answers from its commit index 7.\nanswer-deferred 0 1 7\n");

  /* Neither a reply to an earlier request counts for the second read, nor one from an earlier term, nor a copy. */
  tell (self, confirmation (4, 5, 1), CONFIRMED (4, 1));
  tell (self, confirmation (5, 3, 2), "Node 3 ignores the confirmation from node 5, because it no longer leads term 3.\n");
  tell (self, confirmation (1, 5, 2), CONFIRMED (1, 2));
  tell (self, confirmation (1, 5, 2), CONFIRMED (1, 2));
  tell (self, confirmation (1, 5, 1), CONFIRMED (1, 1));
  tell (self, confirmation (4, 5, 2),
        CONFIRMED (4, 2) "Node 3 has a majority for request 2, and answers from its commit index 7.\n"
                         "answer-deferred 0 2 7\n");
}

static void
test_read_options (void)
{
  g_autoptr (Subject) local = subject_new (1u << RAFT_RULE_LOCAL_READS);
  g_autoptr (Subject) primary = subject_new (1u << RAFT_RULE_PRIMARY_READS | 1u << RAFT_RULE_UNCOMMITTED_READS);

  get_state (local)->commit = 4;
  tell (local, client_read (1), "Node 3 answers read 1 at once, from its commit index 4.\nindex 1 0 4\n");
  tell (primary, client_read (1), "Node 3 refuses read 1, because only a leader answers reads.\nrefuse 1 0 0\n");
  become_leader (primary);
  tell (primary, client_read (2), "Node 3 answers read 2 at once, from the end of its log (length 7).\nindex 2 0 7\n");
}

/* A leader that has not yet committed an entry of its own term may not know all that is committed. */
static void
test_held_reads (void)
{
  g_autoptr (Subject) self = subject_new (1u << RAFT_RULE_LOCAL_READS | 1u << RAFT_RULE_READS_AFTER_CATCH_UP);

  tell (self, client_read (1), "Node 3 holds read 1 until it has caught up with the cluster.\ndefer 1 4294967295 0\n");
  become_leader (self);
  tell (self, client_read (2), "Node 3 holds read 2 until it has caught up with the cluster.\ndefer 2 4294967295 0\n");
  tell (self, success (1, 5, 7), "Node 3 learns that node 1 has 7 of 7 entries.\n");
  tell (self, success (2, 5, 7),
        "Node 3 learns that node 2 has 7 of 7 entries.\nNode 3 commits entry 7, which 3 of 5 nodes have confirmed.\n"
        "commit 7\nNode 3 has caught up, and answers from its commit index 7.\nanswer-deferred 0 4294967295 7\n");
  tell (self, client_read (3), "Node 3 answers read 3 at once, from its commit index 7.\nindex 3 0 7\n");
}

/* Runs last: every step has been seen. */
static void
test_all_steps (void)
{
  subject_assert_all_steps_run (&elector_raft);
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/raft/start", test_start);
  g_test_add_func ("/raft/vote-once", test_vote_once);
  g_test_add_func ("/raft/vote-log", test_vote_log);
  g_test_add_func ("/raft/count-votes", test_count_votes);
  g_test_add_func ("/raft/no-majority", test_no_majority);
  g_test_add_func ("/raft/follow", test_follow);
  g_test_add_func ("/raft/step-down", test_step_down);
  g_test_add_func ("/raft/pre-vote", test_pre_vote);
  g_test_add_func ("/raft/answer-pre-vote", test_answer_pre_vote);
  g_test_add_func ("/raft/priorities", test_priorities);
  g_test_add_func ("/raft/stickiness", test_stickiness);
  g_test_add_func ("/raft/check-quorum", test_check_quorum);
  g_test_add_func ("/raft/transfer", test_transfer);
  g_test_add_func ("/raft/transfer-again", test_transfer_again);
  g_test_add_func ("/raft/transfer-out-of-reach", test_transfer_out_of_reach);
  g_test_add_func ("/raft/alone", test_alone);
  g_test_add_func ("/raft/writes", test_writes);
  g_test_add_func ("/raft/writes-alone", test_writes_alone);
  g_test_add_func ("/raft/take-over", test_take_over);
  g_test_add_func ("/raft/forgets-vote", test_forgets_vote);
  g_test_add_func ("/raft/counts-stale-votes", test_counts_stale_votes);
  g_test_add_func ("/raft/majority-of-live-nodes", test_live_majority);
  g_test_add_func ("/raft/refusal-resets-timer", test_refusal_resets_timer);
  g_test_add_func ("/raft/equal-timeouts", test_equal_timeouts);
  g_test_add_func ("/raft/rejection", test_rejection);
  g_test_add_func ("/raft/reordered-reply", test_reordered_reply);
  g_test_add_func ("/raft/counts-rejections", test_counts_rejections);
  g_test_add_func ("/raft/ignores-log", test_ignores_log);
  g_test_add_func ("/raft/load-plain", test_load_plain);
  g_test_add_func ("/raft/repair-follower", test_repair_follower);
  g_test_add_func ("/raft/repair-leader", test_repair_leader);
  g_test_add_func ("/raft/keeps-timeout", test_keeps_timeout);
  g_test_add_func ("/raft/transfer-on-shutdown", test_transfer_on_shutdown);
  g_test_add_func ("/raft/catch-up", test_catch_up);
  g_test_add_func ("/raft/commits-old-terms", test_commits_old_terms);
  g_test_add_func ("/raft/snapshot-follower", test_snapshot_follower);
  g_test_add_func ("/raft/snapshot-leader", test_snapshot_leader);
  g_test_add_func ("/raft/read-index", test_read_index);
  g_test_add_func ("/raft/read-options", test_read_options);
  g_test_add_func ("/raft/held-reads", test_held_reads);
  g_test_add_func ("/raft/messages", test_messages);
  g_test_add_func ("/raft/all-steps", test_all_steps);
  return g_test_run ();
}
