/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/record.h"

#include "core/judge.h"
#include "fixture.h"
#include "protocols/bully.h"
#include "protocols/kraft.h"
#include "protocols/raft.h"
#include "protocols/ring.h"

#include <string.h>

typedef struct
{
  ElectorRecord record;
  const char *text;
} Sentence;

static const Sentence sentences[] = {
  { { .kind = ELECTOR_RECORD_START, .a = 5 }, "System started: 5 nodes, Bully." },
  { { .kind = ELECTOR_RECORD_START, .a = 1 }, "System started: 1 node, Bully." },
  { { .kind = ELECTOR_RECORD_BOOT, .node = 3 }, "Node 3 starts." },
  { { .kind = ELECTOR_RECORD_CRASH, .node = 5 }, "Node 5 crashes." },
  { { .kind = ELECTOR_RECORD_SHUTDOWN, .node = 5 }, "Node 5 is told to shut down." },
  { { .kind = ELECTOR_RECORD_CRASH, .node = 5, .code = ELECTOR_RECORD_GRACEFUL }, "Node 5 goes down." },
  { { .kind = ELECTOR_RECORD_RECOVER, .node = 5 }, "Node 5 recovers." },
  { { .kind = ELECTOR_RECORD_CLOCK, .node = 2, .a = 800000 }, "The clock of node 2 now runs at 80%." },
  { { .kind = ELECTOR_RECORD_PAUSE, .node = 1000 }, "Node 1000 is paused." },
  { { .kind = ELECTOR_RECORD_PAUSE, .node = 2, .code = ELECTOR_RECORD_STALLED }, "Node 2 stalls." },
  { { .kind = ELECTOR_RECORD_STALL, .a = 1500000, .b = 20000000 }, "Each node will stall for 1.5s about every 20s." },
  { { .kind = ELECTOR_RECORD_STALL, .node = 2, .a = 1000, .b = 2000 }, "Node 2 will stall for 1ms about every 2ms." },
  { { .kind = ELECTOR_RECORD_STALL, .a = 1000, .b = 2905032704, .c = 1 }, "Each node will stall for 1ms about every 2h." },
  { { .kind = ELECTOR_RECORD_STALL }, "The nodes stop stalling." },
  { { .kind = ELECTOR_RECORD_STALL, .node = 2 }, "Node 2 stops stalling." },
  { { .kind = ELECTOR_RECORD_RESUME, .node = 3 }, "Node 3 resumes." },
  { { .kind = ELECTOR_RECORD_CAMPAIGN, .node = 2 }, "Node 2 is told to start an election." },
  { { .kind = ELECTOR_RECORD_TRANSFER, .node = 2, .peer = 3 }, "Node 2 is told to transfer leadership to node 3." },
  { { .kind = ELECTOR_RECORD_VOTE, .node = 2, .peer = 3, .c = 7 }, "Node 2 votes for node 3 in term 7." },
  { { .kind = ELECTOR_RECORD_LOG, .node = 2, .a = 4, .c = 7 },
    "Node 2 has a log of length 4, whose last entry is from term 7." },
  { { .kind = ELECTOR_RECORD_ENTRIES, .node = 2, .a = 5, .b = 3, .c = 4 },
    "Node 2 stores entries of term 4 up to index 5." },
  { { .kind = ELECTOR_RECORD_NEXT_INDEX, .node = 2, .peer = 3, .a = 6 }, "Node 2 sets its nextIndex for node 3 to 6." },
  { { .kind = ELECTOR_RECORD_COMMIT, .node = 2, .a = 4 }, "Node 2 has committed its log up to entry 4." },
  { { .kind = ELECTOR_RECORD_CUT, .node = 1, .peer = 2 }, "The link from node 1 to node 2 is cut." },
  { { .kind = ELECTOR_RECORD_RESTORE, .node = 2, .peer = 1 }, "The link from node 2 to node 1 is restored." },
  { { .kind = ELECTOR_RECORD_PARTITION, .a = 2 }, "The network is partitioned into 2 groups of nodes." },
  { { .kind = ELECTOR_RECORD_GROUP, .node = 4, .a = 2 }, "Node 4 is in group 2." },
  { { .kind = ELECTOR_RECORD_HEAL }, "The network heals." },
  { { .kind = ELECTOR_RECORD_HOLD, .a = 1 }, "Messages and timers are held; only explicit events happen." },
  { { .kind = ELECTOR_RECORD_HOLD }, "Messages and timers are released." },
  { { .kind = ELECTOR_RECORD_LOSS, .a = 200000 }, "The network now loses 20% of the messages." },
  { { .kind = ELECTOR_RECORD_PACKET_LOSS, .a = 200000 }, "The network now loses 20% of the packets." },
  { { .kind = ELECTOR_RECORD_PACKET_LOSS, .node = 2, .a = 200000 }, "The links of node 2 now lose 20% of the packets." },
  { { .kind = ELECTOR_RECORD_DELAY, .node = 2, .a = 5000, .b = 5000 }, "Messages to and from node 2 now take 5ms." },
  { { .kind = ELECTOR_RECORD_DELAY, .a = 40000, .b = 70000 }, "Messages now take 40ms..70ms." },
  { { .kind = ELECTOR_RECORD_DELAY, .a = 5000, .b = 5000 }, "Messages now take 5ms." },
  { { .kind = ELECTOR_RECORD_DUPLICATION, .a = 5000 }, "The network now duplicates 0.5% of the messages." },
  { { .kind = ELECTOR_RECORD_LOSS, .node = 1, .peer = 2, .a = 200000 },
    "The link from node 1 to node 2 now loses 20% of the messages." },
  { { .kind = ELECTOR_RECORD_DELAY, .node = 1, .peer = 2, .a = 5000, .b = 5000 },
    "Messages from node 1 to node 2 now take 5ms." },
  { { .kind = ELECTOR_RECORD_DUPLICATION, .node = 1, .peer = 2, .a = 200000 },
    "The link from node 1 to node 2 now duplicates 20% of the messages." },
  { { .kind = ELECTOR_RECORD_FIRE, .node = 2, .detail = BULLY_TIMER_LEADER },
    "Node 2: the leader timer is forced to expire." },
  { { .kind = ELECTOR_RECORD_POSTPONE, .node = 1, .peer = 4, .detail = BULLY_OK, .b = 200000 },
    "The OK from node 4 to node 1 is delayed by 200ms." },
  { { .kind = ELECTOR_RECORD_DELIVER, .node = 1, .peer = 4, .detail = BULLY_OK, .code = ELECTOR_RECORD_BY_HAND },
    "The OK from node 4 is delivered to node 1 immediately." },
  { { .kind = ELECTOR_RECORD_DUPLICATE, .node = 4, .peer = 1, .detail = BULLY_OK, .code = ELECTOR_RECORD_BY_HAND },
    "The OK from node 4 to node 1 is sent a second time." },
  { { .kind = ELECTOR_RECORD_DROP, .node = 5, .peer = 4, .detail = BULLY_ELECTION, .code = ELECTOR_DROP_TAKEN },
    "The ELECTION from node 4 to node 5 is dropped." },
  { { .kind = ELECTOR_RECORD_WRITES, .a = 200000 }, "The client writes every 200ms." },
  { { .kind = ELECTOR_RECORD_WRITES }, "The client stops writing." },
  { { .kind = ELECTOR_RECORD_FENCING, .a = 1 }, "Fencing has no effect: this algorithm has no terms." },
  { { .kind = ELECTOR_RECORD_FENCING }, "The resource accepts writes from any term." },
  { { .kind = ELECTOR_RECORD_WRITE, .node = 3, .a = 17 }, "The client sends write 17 to node 3." },
  { { .kind = ELECTOR_RECORD_READS, .a = 200000 }, "The client reads every 200ms." },
  { { .kind = ELECTOR_RECORD_READS }, "The client stops reading." },
  { { .kind = ELECTOR_RECORD_READ, .node = 3, .a = 4 }, "The client sends read 4 to node 3." },
  { { .kind = ELECTOR_RECORD_ANSWER, .node = 5, .a = 4, .b = 17 }, "Node 5 answers read 4 with x = 17." },
  { { .kind = ELECTOR_RECORD_REFUSE_READ, .node = 5, .a = 4, .code = ELECTOR_REFUSAL_DEPOSED | ELECTOR_RECORD_BY_HAND },
    "Read 4 fails: node 5 lost leadership before answering it." },
  { { .kind = ELECTOR_RECORD_ACCEPT, .node = 5, .a = 17 }, "Node 5 accepts write 17." },
  { { .kind = ELECTOR_RECORD_ACCEPT, .node = 5, .a = 17, .peer = 2, .b = 16 },
    "Node 5 accepts write 17, and write 16, which node 2 had accepted, is lost." },
  { { .kind = ELECTOR_RECORD_REFUSE, .node = 5, .a = 17, .code = ELECTOR_REFUSAL_DOWN },
    "Write 17 is rejected: node 5 does not answer." },
  { { .kind = ELECTOR_RECORD_REFUSE, .node = 5, .a = 17, .code = ELECTOR_REFUSAL_NO_LEADER },
    "Write 17 is rejected: node 5 knows no leader." },
  { { .kind = ELECTOR_RECORD_REFUSE, .node = 5, .a = 17, .code = ELECTOR_REFUSAL_NOT_ME },
    "Write 17 is rejected: node 5 is not the leader." },
  { { .kind = ELECTOR_RECORD_REFUSE, .node = 5, .a = 17, .code = ELECTOR_REFUSAL_BUSY },
    "Write 17 is rejected: node 5 is not accepting writes." },
  { { .kind = ELECTOR_RECORD_REFUSE, .node = 5, .a = 17, .code = ELECTOR_REFUSAL_DEPOSED | ELECTOR_RECORD_BY_HAND },
    "Write 17 is not confirmed: node 5 lost leadership before committing it." },
  { { .kind = ELECTOR_RECORD_REFUSE, .node = 5, .a = 17, .b = 4, .c = 3, .code = ELECTOR_REFUSAL_FENCED },
    "Write 17 from node 5 is fenced off: its term 3 is older than term 4." },
  { { .kind = ELECTOR_RECORD_DELIVER, .node = 1, .peer = 4, .detail = BULLY_OK }, "Node 1 receives OK from node 4." },
  { { .kind = ELECTOR_RECORD_TIMER, .node = 2, .detail = BULLY_TIMER_LEADER }, "Node 2: the leader timer expires." },
  { { .kind = ELECTOR_RECORD_DROP, .node = 5, .peer = 4, .detail = BULLY_ELECTION, .code = ELECTOR_DROP_CRASHED },
    "Node 5 is down and misses the ELECTION from node 4." },
  { { .kind = ELECTOR_RECORD_DROP, .node = 5, .peer = 4, .detail = BULLY_VICTORY, .code = ELECTOR_DROP_CUT },
    "The VICTORY from node 4 does not reach node 5: the link is cut." },
  { { .kind = ELECTOR_RECORD_DROP, .node = 5, .peer = 4, .detail = BULLY_HEARTBEAT, .code = ELECTOR_DROP_LOST },
    "The HEARTBEAT from node 4 to node 5 is lost." },
  { { .kind = ELECTOR_RECORD_SEND, .node = 4, .peer = 1, .detail = BULLY_OK }, "Node 4 sends OK to node 1." },
  { { .kind = ELECTOR_RECORD_DUPLICATE, .node = 4, .peer = 1, .detail = BULLY_OK },
    "The network duplicates the OK from node 4 to node 1." },
  { { .kind = ELECTOR_RECORD_SET_TIMER, .node = 2, .detail = BULLY_TIMER_ANSWER, .a = 150000 },
    "Node 2 starts its answer timer: 150ms." },
  { { .kind = ELECTOR_RECORD_STOP_TIMER, .node = 2, .detail = BULLY_TIMER_VICTORY },
    "Node 2 stops its victory timer." },
  { { .kind = ELECTOR_RECORD_STEP, .node = 3, .code = BULLY_STEP_ANSWER_OK, .a = 1, .b = 3 },
    "Node 3 answers OK to node 1, because 3 is higher than 1." },
  { { .kind = ELECTOR_RECORD_ROLE, .node = 4, .detail = ELECTOR_ROLE_LEADER }, "Node 4 is the new LEADER." },
  { { .kind = ELECTOR_RECORD_ROLE, .node = 4, .detail = ELECTOR_ROLE_CANDIDATE }, "Node 4 becomes a candidate." },
  { { .kind = ELECTOR_RECORD_ROLE, .node = 4, .detail = ELECTOR_ROLE_PRE_CANDIDATE },
    "Node 4 becomes a pre-candidate." },
  { { .kind = ELECTOR_RECORD_ROLE, .node = 4, .detail = ELECTOR_ROLE_FOLLOWER }, "Node 4 is a follower." },
  { { .kind = ELECTOR_RECORD_LEADER, .node = 4, .peer = 0 }, "Node 4 knows no leader." },
  { { .kind = ELECTOR_RECORD_LEADER, .node = 4, .peer = 4 }, "Node 4 considers itself the leader." },
  { { .kind = ELECTOR_RECORD_LEADER, .node = 4, .peer = 5 }, "Node 4 accepts node 5 as its leader." },
  { { .kind = ELECTOR_RECORD_TERM, .node = 4, .c = 7 }, "Node 4 is in term 7." },
  { { .kind = ELECTOR_RECORD_VERDICT, .detail = ELECTOR_PROPERTY_AGREEMENT, .code = ELECTOR_VERDICT_HOLDS },
    "All live nodes follow the same leader." },
  { { .time = 4210 * ELECTOR_MSEC, .kind = ELECTOR_RECORD_VERDICT, .detail = ELECTOR_PROPERTY_AVAILABILITY,
      .code = ELECTOR_VERDICT_BROKEN_PROMISE, .a = 4, .c = 2 * ELECTOR_SEC },
    "No leader for 2.0 s: 4 connected nodes are up, since 2.21 s. This violates a guarantee. The bully algorithm "
    "guarantees a leader only while every message arrives in time, no link is cut and no node is paused." },
};

static const char *
get_text (const ElectorProtocol *protocol, guint32 number)
{
  return number == 1 ? "{a} is odd" : "higher = []";
}

/* The records that quote a script. */
static void
assert_quotations (gboolean *seen)
{
  static const Sentence quotations[] = {
    { { .kind = ELECTOR_RECORD_REMARK, .node = 2, .a = 1 }, "Node 2 prints: {a} is odd" },
    { { .kind = ELECTOR_RECORD_ERROR, .node = 2, .a = 1, .b = 13, .c = 2 },
      "Node 2 stops with an error in line 13: {a} is odd (higher = [])" },
  };
  ElectorProtocol protocol = elector_bully;
  ElectorConfig config;

  protocol.get_text = get_text;
  elector_config_init (&config, &protocol, 5);
  for (guint i = 0; i < G_N_ELEMENTS (quotations); i++)
    {
      g_autofree char *text = elector_record_format (&quotations[i].record, &config);

      g_assert_cmpstr (text, ==, quotations[i].text);
      seen[quotations[i].record.kind] = TRUE;
    }
}

static void
test_sentences (void)
{
  const ElectorRecord successor = { .kind = ELECTOR_RECORD_VALUE, .node = 2, .detail = RAFT_VALUE_SUCCESSOR, .a = 4 };
  const ElectorRecord vote = { .kind = ELECTOR_RECORD_CONTENT, .node = 2, .peer = 3, .detail = RAFT_VOTE, .b = 7,
                               .c = 4 };
  const ElectorRecord append = { .kind = ELECTOR_RECORD_EXTRA, .node = 2, .peer = 3, .detail = RAFT_APPEND, .a = 7,
                                 .b = 4, .c = 5 };
  gboolean seen[ELECTOR_N_RECORDS] = { [ELECTOR_RECORD_VALUE] = TRUE, [ELECTOR_RECORD_CONTENT] = TRUE,
                                       [ELECTOR_RECORD_EXTRA] = TRUE };
  g_autofree char *value = NULL, *content = NULL, *extra = NULL;
  ElectorConfig config;

  elector_config_init (&config, &elector_raft, 5); /* bully has no values of its own */
  value = elector_record_format (&successor, &config);
  g_assert_cmpstr (value, ==, "Node 2: Successor: node 4.");
  content = elector_record_format (&vote, &config);
  g_assert_cmpstr (content, ==, "From node 2 to node 3: RequestVote (log entries 7, last entry’s term 4).");
  extra = elector_record_format (&append, &config);
  g_assert_cmpstr (extra, ==, "From node 2 to node 3: AppendEntries (prevLogIndex 7, prevLogTerm 4, leaderCommit 5).");
  elector_config_init (&config, &elector_bully, 5);
  for (guint i = 0; i < G_N_ELEMENTS (sentences); i++)
    {
      g_autofree char *text = elector_record_format (&sentences[i].record, &config);

      g_assert_cmpstr (text, ==, sentences[i].text);
      seen[sentences[i].record.kind] = TRUE;
    }
  assert_quotations (seen);
  for (guint kind = 0; kind < ELECTOR_N_RECORDS; kind++)
    {
      g_test_message ("%s", elector_record_ids[kind]);
      /* Only scripts make these two; tests/script has their sentences. */
      g_assert_true (seen[kind] || kind == ELECTOR_RECORD_REMARK || kind == ELECTOR_RECORD_ERROR);
    }
}

/* Of a message that is about a node, that node is said, in each of its records; of others nothing is. */
static void
test_ids (void)
{
  const Sentence of_ring[] = {
    { { .kind = ELECTOR_RECORD_SEND, .node = 1, .peer = 2, .detail = RING_ELECTION, .c = 3 },
      "Node 1 sends ELECTION (id 3) to node 2." },
    { { .kind = ELECTOR_RECORD_DELIVER, .node = 2, .peer = 1, .detail = RING_ELECTED, .c = 3 },
      "Node 2 receives ELECTED (id 3) from node 1." },
    { { .kind = ELECTOR_RECORD_DROP, .node = 2, .peer = 1, .detail = RING_ELECTION, .c = 3, .code = ELECTOR_DROP_LOST },
      "The ELECTION (id 3) from node 1 to node 2 is lost." },
    { { .kind = ELECTOR_RECORD_SEND, .node = 1, .peer = 2, .detail = RING_WRITE }, "Node 1 sends WRITE to node 2." },
  };
  ElectorConfig config;

  elector_config_init (&config, &elector_ring, 5);
  for (guint i = 0; i < G_N_ELEMENTS (of_ring); i++)
    {
      g_autofree char *text = elector_record_format (&of_ring[i].record, &config);

      g_assert_cmpstr (text, ==, of_ring[i].text);
    }
}

static void
test_placeholders (void)
{
  static const struct
  {
    const char *reason;
    const char *text;
  } reasons[] = {
    { "plain", "plain" },
    { "{a}", "1" },
    { "{a}, {b} and {c}{c}", "1, 2500000 and 3333" },
    { "within {b:time}!", "within 2.5s!" },
    { "{a:time} {c:time}", "1us 33us" },
    { "a { stays", "a { stays" },
    { "über {b} – höher", "über 2500000 – höher" },
  };
  const ElectorRecord record = { .kind = ELECTOR_RECORD_STEP, .node = 1, .code = 0, .a = 1, .b = 2500000, .c = 33 };

  for (guint i = 0; i < G_N_ELEMENTS (reasons); i++)
    {
      const ElectorStep step = { .label = "x", .reason = reasons[i].reason, .explanation = "x" };
      ElectorProtocol protocol = elector_fixture_probe;
      g_autofree char *text = NULL;

      protocol.steps = &step;
      text = elector_record_format_reason (&record, &protocol);
      g_assert_cmpstr (text, ==, reasons[i].text);
    }
}

static void
test_kinds (void)
{
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);
  static const ElectorRecordKind heads[] = { ELECTOR_RECORD_START, ELECTOR_RECORD_BOOT, ELECTOR_RECORD_CRASH,
                                             ELECTOR_RECORD_RECOVER, ELECTOR_RECORD_SHUTDOWN,
                                             ELECTOR_RECORD_PAUSE, ELECTOR_RECORD_RESUME, ELECTOR_RECORD_CAMPAIGN,
                                             ELECTOR_RECORD_TRANSFER, ELECTOR_RECORD_FIRE, ELECTOR_RECORD_HOLD,
                                             ELECTOR_RECORD_POSTPONE, ELECTOR_RECORD_CLOCK, ELECTOR_RECORD_STALL,
                                             ELECTOR_RECORD_WRITES, ELECTOR_RECORD_FENCING, ELECTOR_RECORD_WRITE,
                                             ELECTOR_RECORD_READS, ELECTOR_RECORD_READ, ELECTOR_RECORD_CUT,
                                             ELECTOR_RECORD_RESTORE, ELECTOR_RECORD_PARTITION, ELECTOR_RECORD_HEAL,
                                             ELECTOR_RECORD_LOSS,
                                             ELECTOR_RECORD_PACKET_LOSS,
                                             ELECTOR_RECORD_DELAY, ELECTOR_RECORD_DUPLICATION, ELECTOR_RECORD_DELIVER,
                                             ELECTOR_RECORD_TIMER, ELECTOR_RECORD_DROP };
  guint n_heads = 0, n_faults = 0, n_messages = 0;

  for (guint kind = 0; kind < ELECTOR_N_RECORDS; kind++)
    {
      ElectorRecord record = { .kind = (guint8) kind, .cause = kind == ELECTOR_RECORD_GROUP ? 1 : 0 };

      g_assert_true (g_hash_table_add (ids, (gpointer) elector_record_ids[kind]));
      n_heads += elector_record_is_head (&record);
      n_faults += elector_record_is_fault (&record);
      n_messages += elector_record_is_message (&record);
    }
  for (guint i = 0; i < G_N_ELEMENTS (heads); i++)
    g_assert_true (elector_record_is_head (&(ElectorRecord) { .kind = (guint8) heads[i] }));
  /* The second half of "cut 1-2" belongs to the first. */
  g_assert_false (elector_record_is_head (&(ElectorRecord) { .kind = ELECTOR_RECORD_CUT, .cause = 7 }));
  g_assert_cmpuint (n_heads, ==, G_N_ELEMENTS (heads));
  /* And a partition's groups; but dropping, delivering and doubling a message is told by records that are faults only
   * when it was done by hand. */
  g_assert_cmpuint (n_faults, ==, ELECTOR_N_FAULTS + 1 - 3 - 5); /* and what a client does disturbs nobody */
  g_assert_cmpuint (n_messages, ==, 5);
  g_assert_cmpstr (elector_drop_reason_ids[ELECTOR_DROP_CRASHED], ==, "crashed");
  g_assert_cmpstr (elector_drop_reason_ids[ELECTOR_DROP_CUT], ==, "cut");
  g_assert_cmpstr (elector_drop_reason_ids[ELECTOR_DROP_LOST], ==, "lost");
  g_assert_cmpstr (elector_drop_reason_ids[ELECTOR_DROP_TAKEN], ==, "taken");
}

/* What is done to one message by hand is an event of its own, whatever led to the message. */
static void
test_by_hand (void)
{
  static const ElectorRecord records[] = {
    { .kind = ELECTOR_RECORD_DROP, .code = ELECTOR_DROP_TAKEN, .cause = 7 },
    { .kind = ELECTOR_RECORD_DELIVER, .code = ELECTOR_RECORD_BY_HAND, .cause = 7 },
    { .kind = ELECTOR_RECORD_DUPLICATE, .code = ELECTOR_RECORD_BY_HAND },
    { .kind = ELECTOR_RECORD_POSTPONE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (records); i++)
    {
      g_assert_true (elector_record_is_fault (&records[i]));
      g_assert_true (elector_record_is_head (&records[i]));
      g_assert_true (elector_record_is_notable (&records[i], &elector_bully));
    }
  g_assert_false (elector_record_is_head (&(ElectorRecord) { .kind = ELECTOR_RECORD_DUPLICATE, .cause = 7 }));
}

/* What the log shows: what was done, what was said, who leads; not what only passes the time. */
static void
test_notable (void)
{
  static const ElectorRecord notable[] = {
    { .kind = ELECTOR_RECORD_START },
    { .kind = ELECTOR_RECORD_CRASH, .node = 5 },
    { .kind = ELECTOR_RECORD_HEAL },
    { .kind = ELECTOR_RECORD_SEND, .node = 1, .peer = 2, .detail = BULLY_ELECTION },
    { .kind = ELECTOR_RECORD_DROP, .node = 1, .peer = 2, .detail = BULLY_VICTORY },
    { .kind = ELECTOR_RECORD_STEP, .node = 1, .code = BULLY_STEP_NO_ANSWER },
    { .kind = ELECTOR_RECORD_ROLE, .node = 1, .detail = ELECTOR_ROLE_LEADER },
    { .kind = ELECTOR_RECORD_VERDICT },
  };
  static const ElectorRecord quiet[] = {
    { .kind = ELECTOR_RECORD_SEND, .node = 1, .peer = 2, .detail = BULLY_HEARTBEAT },
    { .kind = ELECTOR_RECORD_DROP, .node = 1, .peer = 2, .detail = BULLY_HEARTBEAT },
    { .kind = ELECTOR_RECORD_SET_TIMER, .node = 1, .detail = BULLY_TIMER_LEADER },
    { .kind = ELECTOR_RECORD_TIMER, .node = 1, .detail = BULLY_TIMER_LEADER },
    { .kind = ELECTOR_RECORD_STEP, .node = 1, .code = BULLY_STEP_HEAR_LEADER },
  };

  for (guint i = 0; i < G_N_ELEMENTS (notable); i++)
    g_assert_true (elector_record_is_notable (&notable[i], &elector_bully));
  for (guint i = 0; i < G_N_ELEMENTS (quiet); i++)
    g_assert_false (elector_record_is_notable (&quiet[i], &elector_bully));
}

/* A system has its own words, but its nodes keep their names. */
static void
test_names (void)
{
  static const char *const names[] = { "terminal-1", "epochinal-1", "t", NULL };
  ElectorRecord vote = { .kind = ELECTOR_RECORD_VOTE, .node = 1, .peer = 2, .c = 7 };
  g_autofree char *text = NULL, *named = NULL;
  ElectorConfig config;

  elector_config_init (&config, &elector_kraft, 3);
  config.names = names;
  text = elector_record_format (&vote, &config);
  g_assert_cmpstr (text, ==, "terminal-1 votes for epochinal-1 in epoch 7.");
  named = elector_vocabulary_reword (&config, g_strdup ("terminal-1 and t lead two terms."));
  g_assert_cmpstr (named, ==, "terminal-1 and t lead two epochs.");
}

int
main (int argc, char *argv[])
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/record/sentences", test_sentences);
  g_test_add_func ("/record/ids", test_ids);
  g_test_add_func ("/record/placeholders", test_placeholders);
  g_test_add_func ("/record/kinds", test_kinds);
  g_test_add_func ("/record/by-hand", test_by_hand);
  g_test_add_func ("/record/notable", test_notable);
  g_test_add_func ("/record/names", test_names);
  return g_test_run ();
}
