/* SPDX-License-Identifier: GPL-3.0-or-later */

/* One fact in a trace: 32 plain bytes. Everything that is ever shown is folded from these.
 *
 * What happens comes in groups: a head (a fault, a boot, a delivery, a timer that fires) and then what
 * followed from it at that node, each with the head's position as its cause. A message's cause leads from
 * its delivery back to where it was sent. */

#pragma once

#include "base/types.h"

/* Each with the stable word for files and JSON. */
#define ELECTOR_RECORDS(RECORD) \
  RECORD (START, "start")          /* a: number of nodes */ \
  RECORD (BOOT, "boot")            /* node */ \
  RECORD (CRASH, "crash")          /* node */ \
  RECORD (RECOVER, "recover")      /* node */ \
  RECORD (PAUSE, "pause")          /* node */ \
  RECORD (RESUME, "resume")        /* node */ \
  RECORD (CAMPAIGN, "campaign")    /* node */ \
  RECORD (TRANSFER, "transfer")    /* node, which leads, is asked to hand over to peer */ \
  RECORD (FIRE, "fire")            /* node's timer detail is made to run out */ \
  RECORD (CUT, "cut")              /* node > peer */ \
  RECORD (RESTORE, "restore")      /* node > peer */ \
  RECORD (PARTITION, "partition")  /* the network splits into a groups, which follow */ \
  RECORD (GROUP, "group")          /* node is now in group a */ \
  RECORD (HEAL, "heal")            /* all partitions and cuts end */ \
  RECORD (LOSS, "loss")            /* a: per million; on the link node > peer, on all links of node when peer is */ \
                                   /* 0, or on all links when node is 0 too */ \
  RECORD (DELAY, "delay")          /* a .. b: microseconds; likewise */ \
  RECORD (DUPLICATION, "duplication") /* a: per million; likewise */ \
  RECORD (HOLD, "hold")            /* messages, timers and the client wait until somebody lets them happen: a */ \
  RECORD (POSTPONE, "postpone")    /* the message to node from peer is made to arrive b microseconds later; detail, */ \
                                   /* a, c as for DELIVER */ \
  RECORD (WRITES, "writes")        /* the client writes every a microseconds; 0: no more */ \
  RECORD (FENCING, "fencing")      /* the resource turns older terms away: a */ \
  RECORD (WRITE, "write")          /* the client gives its write a to node; code: BY_HAND */ \
  RECORD (READS, "reads")          /* the client reads every a microseconds; 0: no more */ \
  RECORD (READ, "read")            /* the client sends its read a to node; code: BY_HAND */ \
  RECORD (DELIVER, "deliver")      /* to node, from peer; detail: type, a: slot, c: its first value, cause: the */ \
                                   /* SEND */ \
  RECORD (TIMER, "timer")          /* node's timer detail ran out */ \
  RECORD (DROP, "drop")            /* to node, from peer; detail: type, a: slot, code: why, cause: the SEND */ \
  RECORD (SEND, "send")            /* from node, to peer; detail: type, a: slot, b: delay, code: flags, c: its */ \
                                   /* first value */ \
  RECORD (DUPLICATE, "duplicate")  /* like SEND: a second copy of the same message */ \
  RECORD (CONTENT, "content")      /* what else the message says that node has just sent to peer; detail: type, a: */ \
                                   /* slot, b, c: its second and third value, cause: the SEND or DUPLICATE */ \
  RECORD (SET_TIMER, "set-timer")  /* node's timer detail runs out in a microseconds */ \
  RECORD (STOP_TIMER, "stop-timer") /* node's timer detail */ \
  RECORD (STEP, "step")            /* node ran step code at line peer; a, b, c: the numbers in its reason; */ \
                                   /* detail: flags, like ELECTOR_STEP_ROUTINE */ \
  RECORD (ROLE, "role")            /* node's role is detail; a: the token that a leader shows */ \
  RECORD (LEADER, "leader")        /* node believes that peer leads; a: the number of a store's grant, or 0 */ \
  RECORD (TERM, "term")            /* node is in term c */ \
  RECORD (VOTE, "vote")            /* node votes for peer in its term c */ \
  RECORD (LOG, "log")              /* node's log has a entries, the last one of term c. code: EXACT if the */ \
                                   /* first b entries are as before, and all others are of term c */ \
  RECORD (COMMIT, "commit")        /* node knows that the first a entries of its log are committed; code: LEARNED */ \
  RECORD (VALUE, "value")          /* node's own value detail (see ElectorValue) is a */ \
  RECORD (ACCEPT, "accept")        /* node, in term c, accepts write a, which takes the place of peer's write b, if */ \
                                   /* any; code: BY_HAND */ \
  RECORD (REFUSE, "refuse")        /* node, in term c, does not accept write a; code: ElectorRefusal, BY_HAND; b: */ \
                                   /* the newest term that the resource has seen */ \
  RECORD (ANSWER, "answer")        /* node answers read a with x = b; code: BY_HAND, and FROM_LOG if b is the last */ \
                                   /* write in its log up to index c */ \
  RECORD (REFUSE_READ, "refuse-read") /* read a ends at node without a value; code: ElectorRefusal, BY_HAND */ \
  RECORD (VERDICT, "verdict")      /* property detail: the judge's verdict is code; node, peer, a, b: its evidence, */ \
                                   /* c: for how many microseconds it has been so */ \
  RECORD (SHUTDOWN, "shutdown")    /* node is shut down gracefully; its last step and a GRACEFUL CRASH follow */ \
  RECORD (REMARK, "remark")        /* node printed text a; see get_text in ElectorProtocol */ \
  RECORD (ERROR, "error")          /* node's program raised error text a in line b (0: unknown); c: the text of the */ \
                                   /* values involved, or 0; detail: 1 at a limit. A FAILED CRASH follows */ \
  RECORD (ENTRIES, "entries")      /* like an EXACT LOG, but only a part of the change, which a LOG completes */ \
  RECORD (NEXT_INDEX, "next-index") /* node, which leads, will send entry a to peer next */ \
  RECORD (EXTRA, "extra")          /* like CONTENT, which it follows; a, b, c: the message's extra values */ \
  RECORD (CLOCK, "clock")          /* node's clock runs at a millionths of the right rate */ \
  RECORD (STALL, "stall")          /* node, or each if it is 0, stalls for a microseconds every b + c * 2^32; */ \
                                   /* 0: no more */ \
  RECORD (PACKET_LOSS, "packet-loss") /* like LOSS, but a lost packet is sent again */

typedef enum
{
#define ELECTOR_RECORD_NUMBER(name, id) ELECTOR_RECORD_##name,
  ELECTOR_RECORDS (ELECTOR_RECORD_NUMBER)
  ELECTOR_N_RECORDS
} ElectorRecordKind;

typedef enum
{
  ELECTOR_DROP_CRASHED, /* the receiver is down */
  ELECTOR_DROP_CUT,     /* the link is cut, or the network partitioned */
  ELECTOR_DROP_LOST,    /* the network lost it */
  ELECTOR_DROP_TAKEN,   /* somebody took it away */
  ELECTOR_N_DROPS
} ElectorDropReason;

/* Set in the code of a DELIVER or a DUPLICATE that somebody brought about: it is a fault, and a head. Also set in that
 * of a write or a read that somebody asked for. */
#define ELECTOR_RECORD_BY_HAND (1 << 8)

/* Set in the code of the CRASH that completes a SHUTDOWN, which is its cause. */
#define ELECTOR_RECORD_GRACEFUL (1 << 9)

/* Set in the code of the CRASH that follows an ERROR, which is its cause. */
#define ELECTOR_RECORD_FAILED (1 << 10)

/* Set in the code of a SET_TIMER if the timer is routine this time; see routine_timers in ElectorProtocol. */
#define ELECTOR_RECORD_ROUTINE (1 << 11)

/* Set in the code of a LOG or ENTRIES that says which entries have changed. */
#define ELECTOR_RECORD_EXACT (1 << 12)

/* Set in the code of the CRASH of a node that begins crashed. It is part of the START event. */
#define ELECTOR_RECORD_GIVEN (1 << 13)

/* Set in the code of the PAUSE with which a stall begins, and of the RESUME with which it ends by itself. */
#define ELECTOR_RECORD_STALLED (1 << 14)

/* Set in the code of a SHUTDOWN that is not graceful: the process is killed, and its connections close. */
#define ELECTOR_RECORD_KILLED (1 << 15)

/* Set in the code of an ANSWER whose value comes from the node's log. The world keeps no logs, so it leaves the value
 * open. A trace fills it in; any other sink asks elector_safety_find_answer(). */
#define ELECTOR_ANSWER_FROM_LOG 1

/* In the code of an ACCEPT: the write takes no position in the resource, so only a log can show that it is lost. */
#define ELECTOR_ACCEPT_WITHOUT_POSITION 1

/* Set in the code of a COMMIT that only repeats the commit of a leader whose whole log the node has copied. The monitor
 * has judged the leader's commit, and does not judge this one. */
#define ELECTOR_COMMIT_LEARNED 1

typedef struct
{
  ElectorTime time;
  guint8 kind;
  guint8 detail;
  ElectorNodeId node;
  ElectorNodeId peer;
  guint16 code;
  guint32 a;
  guint32 b;
  guint32 c;
  guint32 cause; /* position of the record that led to this one; 0 when nothing did */
} ElectorRecord;

G_STATIC_ASSERT (sizeof (ElectorRecord) == 32);

/* Takes a record that was just made. Returns its position. */
typedef guint32 (*ElectorSink) (ElectorRecord *record, gpointer user_data);

/* These are asked for every record, several times: no calls. */

/* Whether it was done to the system from outside. */
static inline gboolean
elector_record_is_fault (const ElectorRecord *self)
{
  if (self->kind >= ELECTOR_RECORD_CRASH && self->kind <= ELECTOR_RECORD_POSTPONE)
    return TRUE;
  if (self->kind == ELECTOR_RECORD_DELIVER || self->kind == ELECTOR_RECORD_DUPLICATE)
    return (self->code & ELECTOR_RECORD_BY_HAND) != 0;
  return self->kind == ELECTOR_RECORD_SHUTDOWN
         || (self->kind >= ELECTOR_RECORD_CLOCK && self->kind <= ELECTOR_RECORD_PACKET_LOSS)
         || (self->kind == ELECTOR_RECORD_DROP && self->code == ELECTOR_DROP_TAKEN);
}

static inline gboolean
elector_record_is_kill (const ElectorRecord *self)
{
  return self->kind == ELECTOR_RECORD_SHUTDOWN && (self->code & ELECTOR_RECORD_KILLED) != 0;
}

/* Whether it tells of a message: sent, doubled, postponed, delivered, dropped. */
static inline gboolean
elector_record_is_message (const ElectorRecord *self)
{
  return (self->kind >= ELECTOR_RECORD_SEND && self->kind <= ELECTOR_RECORD_DUPLICATE)
         || self->kind == ELECTOR_RECORD_DELIVER || self->kind == ELECTOR_RECORD_DROP
         || self->kind == ELECTOR_RECORD_POSTPONE;
}

/* Whether an event begins here: everything from this record to the next head belongs together. */
static inline gboolean
elector_record_is_head (const ElectorRecord *self)
{
  if (elector_record_is_fault (self) && !elector_record_is_message (self))
    return self->cause == 0 && (self->code & ELECTOR_RECORD_GIVEN) == 0;
  return self->kind <= ELECTOR_RECORD_DROP || elector_record_is_fault (self);
}

/* Returns the node whose step an event is, given its head; or ELECTOR_NO_NODE for an event of the network or the
 * client. */
static inline ElectorNodeId
elector_record_get_actor (const ElectorRecord *head)
{
  gboolean is_of_node = (head->kind >= ELECTOR_RECORD_BOOT && head->kind <= ELECTOR_RECORD_FIRE)
                        || head->kind == ELECTOR_RECORD_WRITE || head->kind == ELECTOR_RECORD_READ
                        || head->kind == ELECTOR_RECORD_DELIVER || head->kind == ELECTOR_RECORD_TIMER
                        || head->kind == ELECTOR_RECORD_SHUTDOWN;

  return is_of_node ? head->node : ELECTOR_NO_NODE;
}

extern const char *const elector_record_ids[ELECTOR_N_RECORDS];
extern const char *const elector_drop_reason_ids[ELECTOR_N_DROPS];

gboolean elector_record_is_network (const ElectorRecord *self);
gboolean elector_record_is_notable (const ElectorRecord *self, const ElectorProtocol *protocol);

char *elector_record_format (const ElectorRecord *self, const ElectorConfig *config);
char *elector_record_format_reason (const ElectorRecord *self, const ElectorProtocol *protocol);

/* Flags of a program's step: it only keeps things as they are; the program has read its clock in this event. */
#define ELECTOR_STEP_ROUTINE 1
#define ELECTOR_STEP_READS_CLOCK 2

/* Another flag: a and b are the texts of the node's attributes and of its disk at the end of the event. */
#define ELECTOR_STEP_HAS_ATTRIBUTES 4
