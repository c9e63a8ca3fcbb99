/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What can be done to nodes, links and messages, in words that are the same everywhere: scenario files, the command
 * line, the log. The words name nodes by their ids, an ElectorFault by their ranks; see core/node-ids.h.
 *
 *   crash 5 · recover 5 · pause 3 · resume 3 · campaign 3 · transfer 3 (the leader hands over to node 3)
 *   shutdown 5 (graceful: the node may send its last messages; “recover 5” starts it again)
 *   kill 5 (a crash, or a shutdown if the protocol has kill_is_shutdown)
 *   clock 2 80% (the clock of node 2, and so its timers, run at this rate; 100% is right)
 *   stall 3 1.5s every 20s (node 3 is paused for so long, at random times) · stall 3 off · without a node: each node
 *   fire 3 election (this timer of node 3 runs out now)
 *   cut 1-2 (both ways) · cut 1>2 (one way) · restore 1-2 · restore 1>2
 *   partition 1,2|3,4,5 (nodes that are not named stay together) · heal (ends partitions and cuts)
 *   isolate 3 · isolate 1,2 (a partition in which the other nodes keep their groups)
 *   loss 20% · delay 10ms..20ms · duplicate 5% · loss 1-2 20% · delay 1>2 10ms..20ms (this link only)
 *   packet-loss 20% (a lost packet is sent again) · packet-loss 3 20% · delay 3 80ms (all links of node 3)
 *   drop 1>3 OK · deliver 1>3 OK · duplicate 1>3 OK · delay 1>3 OK 200ms (later by so much): the message of this
 *   type on its way from node 1 to node 3 that would be the first to arrive; with “#2”, “drop 1>3 OK #2”, the second
 *   write (by the next node in turn) · write 3 (by node 3) · writes 200ms (one so often) · writes off
 *   read · read 3 · reads 200ms · reads off (likewise, if the algorithm has reads)
 *   fencing on · fencing off (see core/client.h)
 *   hold on (nothing happens by itself any more: all waits until a fault lets it happen) · hold off
 *
 * A fault is skipped while the algorithm cannot take it, as when an edit has removed its timer. It stays in the run, and
 * is written with a mark: “skipped read 3”. The mark only makes the parser accept what the algorithm lacks, so the fault
 * happens again once the algorithm can take it.
 *
 * core/fault-roles.h adds roles and durations.
 *
 * A new kind of fault needs a row in ELECTOR_FAULTS, and these other parts:
 *   - its effect, in sim/world-faults.c, where the compiler reports a missing case;
 *   - its record, text and caption, in core/record.h, core/record-text.c, trace/beats.c and cli/cli-print.c;
 *   - when it violates timing assumptions, in core/judge-disturbances.c, and for a lock in core/lease.c;
 *   - its repair, in outlook/remedy.c, with a case in tests/outlook/situations.c. */

#pragma once

#include "base/types.h"
#include "core/network.h"
#include "core/protocol.h"
#include "core/stalls.h"

/* The kinds of fault. The columns are:
 *   1. its name, 2. its word, and 3. what follows the word: an Operand of fault.c. Two kinds share a word where the
 *      operand tells them apart;
 *   4. the record that reports it;
 *   5. the kind that undoes it. A setting is undone by its own kind, with the usual value;
 *   6. whether it disturbs the cluster: an ElectorDisturbance;
 *   7. whether an assignment may list it, which it may if it means the same to every submission;
 *   8. a harmless form, or NULL, where N is a node and M a message in flight. The test harmless-faults adds these to
 *      runs, undoes them after a millisecond, and demands the same verdicts. */
#define ELECTOR_FAULTS(FAULT) \
  FAULT (CRASH,             "crash",     NODE,    CRASH,       RECOVER,   ALWAYS,  TRUE,  NULL) \
  FAULT (RECOVER,           "recover",   NODE,    RECOVER,     NONE,      ALWAYS,  TRUE,  NULL) \
  FAULT (PAUSE,             "pause",     NODE,    PAUSE,       RESUME,    IF_LATE, TRUE,  "pause N") \
  FAULT (RESUME,            "resume",    NODE,    RESUME,      NONE,      IF_LATE, TRUE,  NULL) \
  FAULT (CAMPAIGN,          "campaign",  NODE,    CAMPAIGN,    NONE,      ALWAYS,  TRUE,  NULL) \
  FAULT (TRANSFER,          "transfer",  NODE,    TRANSFER,    NONE,      ALWAYS,  FALSE, NULL) \
  FAULT (FIRE,              "fire",      TIMER,   FIRE,        NONE,      ALWAYS,  FALSE, NULL) \
  FAULT (CUT,               "cut",       LINK,    CUT,         RESTORE,   ALWAYS,  TRUE,  NULL) \
  FAULT (RESTORE,           "restore",   LINK,    RESTORE,     NONE,      ALWAYS,  TRUE,  NULL) \
  FAULT (PARTITION,         "partition", GROUPS,  PARTITION,   HEAL,      ALWAYS,  TRUE,  NULL) \
  FAULT (HEAL,              "heal",      NONE,    HEAL,        NONE,      ALWAYS,  TRUE,  NULL) \
  FAULT (LOSS,              "loss",      SHARE,   LOSS,        LOSS,      NEVER,   TRUE,  "loss 0.0001%") \
  FAULT (DELAY,             "delay",     DELAY,   DELAY,       DELAY,     NEVER,   TRUE,  "delay 41ms..69ms") \
  FAULT (DUPLICATE,         "duplicate", SHARE,   DUPLICATION, DUPLICATE, NEVER,   TRUE,  "duplicate 0.0001%") \
  FAULT (MESSAGE_DROP,      "drop",      MESSAGE, DROP,        NONE,      ALWAYS,  FALSE, NULL) \
  FAULT (MESSAGE_DELIVER,   "deliver",   MESSAGE, DELIVER,     NONE,      IF_LATE, FALSE, "deliver M") \
  FAULT (MESSAGE_DUPLICATE, "duplicate", MESSAGE, DUPLICATE,   NONE,      IF_LATE, FALSE, NULL) \
  FAULT (MESSAGE_DELAY,     "delay",     LATER,   POSTPONE,    NONE,      IF_LATE, FALSE, "delay M 1ms") \
  FAULT (WRITE,             "write",     TURN,    WRITE,       NONE,      NEVER,   TRUE,  NULL) \
  FAULT (WRITES,            "writes",    PERIOD,  WRITES,      WRITES,    NEVER,   FALSE, NULL) \
  FAULT (READ,              "read",      TURN,    READ,        NONE,      NEVER,   FALSE, NULL) \
  FAULT (READS,             "reads",     PERIOD,  READS,       READS,     NEVER,   FALSE, NULL) \
  FAULT (FENCING,           "fencing",   SWITCH,  FENCING,     FENCING,   NEVER,   FALSE, "fencing on") \
  FAULT (HOLD,              "hold",      SWITCH,  HOLD,        HOLD,      ALWAYS,  FALSE, NULL) \
  FAULT (SHUTDOWN,          "shutdown",  NODE,    SHUTDOWN,    RECOVER,   ALWAYS,  FALSE, NULL) \
  FAULT (CLOCK,             "clock",     RATE,    CLOCK,       CLOCK,     IF_LATE, FALSE, "clock N 100.1%") \
  FAULT (STALL,             "stall",     STALLS,  STALL,       STALL,     NEVER,   FALSE, "stall N 1ms every 500ms") \
  FAULT (PACKET_LOSS,       "packet-loss", SHARE, PACKET_LOSS, PACKET_LOSS, NEVER, TRUE,  "packet-loss 0.0001%")

typedef enum
{
#define ELECTOR_FAULT_NUMBER(name, ...) ELECTOR_FAULT_##name,
  ELECTOR_FAULTS (ELECTOR_FAULT_NUMBER)
  ELECTOR_N_FAULTS,
  ELECTOR_FAULT_NONE = ELECTOR_N_FAULTS
} ElectorFaultKind;

/* Whether a fault restarts the settling time; see core/judge.h. */
typedef enum
{
  ELECTOR_DISTURBS_NEVER,   /* Its effects may: a lost message, a late one, a long pause. */
  ELECTOR_DISTURBS_IF_LATE, /* only if it breaks a timing assumption */
  ELECTOR_DISTURBS_ALWAYS,
} ElectorDisturbance;

typedef enum
{
  ELECTOR_FAULT_ON_LEADER = 1 << 0,
  ELECTOR_FAULT_ON_FOLLOWER = 1 << 1,
} ElectorFaultRole;

typedef struct
{
  ElectorTime time;
  guint64 n_events;     /* it waits until so many events have happened, if more come at its time; 0: it comes first */
  ElectorFaultKind kind;
  ElectorNodeId node;   /* loss, delay, duplicate: 0 means all links; write, read: 0 means the next; stall: all nodes */
  ElectorNodeId peer;   /* where the link from node leads; loss, delay, duplicate: 0 means all links of node */
  gboolean one_way;     /* cut, restore, loss, delay, duplicate: only from node to peer */
  guint per_million;    /* loss, duplicate; clock: its rate */
  ElectorRange delay;   /* delay; writes, reads: how often, 0 for never */
  gboolean on;          /* fencing, hold */
  const char *word;     /* the message's type, or the timer; static, from the protocol */
  guint ordinal;        /* which of several such messages, by arrival; 0 and 1: the first */
  guint line;           /* in the file of its scenario, or 0 */
  const guint16 *groups; /* partition: the group of node i at [i - 1], n_nodes long; interned, if the fault is kept */
  ElectorStalls stalls; /* stall */
  gboolean isolates;    /* partition: groups only marks the nodes to isolate, with 1 */
  guint roles;          /* the ElectorFaultRole of each role that it names instead of a node */
  const char *text;     /* with roles: its words; interned */
  ElectorTime duration; /* after which it is undone, or 0 */
  gboolean kills;       /* crash, shutdown: its word is "kill", so the algorithm that runs decides which it is */
} ElectorFault;

gboolean elector_fault_parse (ElectorFault *fault, const char *text, const ElectorConfig *config, GError **error);
gboolean elector_fault_parse_timed (ElectorFault *fault, const char *text, const ElectorConfig *config,
                                    GError **error);
int elector_fault_find_timer (const ElectorProtocol *protocol, const char *word);
const char *elector_fault_text_skip_mark (const char *text);
gboolean elector_config_check_reads (const ElectorConfig *config, GError **error);
gboolean elector_fault_check_support (const ElectorFault *self, const ElectorConfig *config, GError **error);
gboolean elector_fault_is_skipped (const ElectorFault *self, const ElectorConfig *config);
void elector_fault_settle_isolation (ElectorFault *self, const ElectorNetwork *network);
gboolean elector_fault_equal (const ElectorFault *self, const ElectorFault *other);
char *elector_fault_format (const ElectorFault *self, const ElectorConfig *config);

ElectorFaultKind elector_fault_kind_for_kill (const ElectorProtocol *protocol);
const char *elector_fault_kind_get_word (ElectorFaultKind kind);
gboolean elector_fault_kind_is_listable (ElectorFaultKind kind);
gboolean elector_fault_kind_names_message (ElectorFaultKind kind);

static inline gboolean
elector_fault_kind_is_read (ElectorFaultKind kind)
{
  return kind == ELECTOR_FAULT_READ || kind == ELECTOR_FAULT_READS;
}

/* Whether it only makes the client write or read, and so does no harm. */
static inline gboolean
elector_fault_kind_is_request (ElectorFaultKind kind)
{
  return kind == ELECTOR_FAULT_WRITE || kind == ELECTOR_FAULT_WRITES || elector_fault_kind_is_read (kind);
}

/* For a record for which elector_record_is_fault() holds. */
ElectorDisturbance elector_record_get_disturbance (const ElectorRecord *self);

/* Returns the share, per million, that a kind of fault sets. kind is LOSS, PACKET_LOSS or DUPLICATE. */
guint elector_network_config_get_share (const ElectorNetworkConfig *self, ElectorFaultKind kind);

/* Whether a network loses messages or packets from the start, or after one of the faults. kind says which of the two. */
gboolean elector_network_has_loss (const ElectorNetworkConfig *self, const ElectorFault *faults, guint n_faults,
                                   ElectorFaultKind kind);

/* Returns the fault that ends another, in a network with these usual settings. Its kind is NONE if there is none. */
ElectorFault elector_fault_make_undo (const ElectorFault *self, const ElectorNetworkConfig *usual);
