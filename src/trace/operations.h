/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The client's writes and reads: when each was sent and answered, and its fate. The fate is what the client was told,
 * and for a write also what the logs hold.
 *
 * This adds no record to the trace, so saved runs and JSON do not depend on it. */

#pragma once

#include "trace/elector-trace.h"

/* Of a steady client, only so many of the newest writes and reads have their fates listed. */
#define ELECTOR_FOLLOWED_OPERATIONS 128

#define ELECTOR_NO_OPERATION G_MAXUINT

typedef struct
{
  guint sent;     /* position of its WRITE or READ */
  guint ended;    /* of its first ACCEPT or its ANSWER, or else of its first refusal; or ELECTOR_NO_RECORD */
  guint32 number; /* Writes and reads are each counted from 1. */
  guint32 value;  /* that a write sets, or that a read has returned */

  /* The index of the first operation with which it is known to conflict, or ELECTOR_NO_OPERATION. A read of an
   * unwritten value has none. */
  guint rival;
  guint conflicted;             /* position of the ANSWER that showed its first conflict, or ELECTOR_NO_RECORD */
  ElectorConflictKind conflict; /* NONE unless it is the read whose answer cannot be ordered */

  /* Position of the first ANSWER whose conflict has it as evidence, or ELECTOR_NO_RECORD. A read and its rival conflict
   * only together with the rest of that evidence, so a list of operations must not leave it out. */
  guint cited;

  ElectorNodeId node; /* to which the client has sent it */
  guint8 is_read;
  guint8 is_single;  /* It is not from a steady client. */
  guint8 is_refused; /* ended is a refusal */
} ElectorClientOperation;

/* The sorted indices of the operations that a view keeps visible among those of a steady client. */
typedef struct
{
  const guint *singles;
  guint n_singles;
  const guint *conflicts; /* the reads that cannot be ordered, and their rivals */
  guint n_conflicts;
} ElectorNotableOperations;

typedef enum
{
  ELECTOR_FATE_WAITING, /* The client has no answer yet. */

  /* Of a write */
  ELECTOR_FATE_ACCEPTED,    /* The client has its acknowledgment. */
  ELECTOR_FATE_UNCONFIRMED, /* Its leader was deposed. A later one may still commit it. */
  ELECTOR_FATE_COMMITTED,   /* without an acknowledgment */
  ELECTOR_FATE_DISCARDED,   /* It was appended but not acknowledged, and no log has it any more. */
  ELECTOR_FATE_FAILED,      /* It was refused or dropped before it reached a log. */
  ELECTOR_FATE_LOST,        /* after its acknowledgment, which violates the property "writes" */

  /* Of a read */
  ELECTOR_FATE_RETURNED,
  ELECTOR_FATE_REFUSED,
  ELECTOR_FATE_STALE,       /* This and the next violate the property "linearizable". */
  ELECTOR_FATE_CONFLICTING, /* for any other reason */
  ELECTOR_N_FATES
} ElectorFate;

/* An operation gets a fate. The members after fate are those of the operation. */
typedef struct
{
  guint position; /* of the first record of the deciding event */
  ElectorFate fate;
  guint sent;
  guint32 number;
  guint32 value;
  ElectorNodeId node;
  guint8 is_read;
  guint8 is_single;
} ElectorFateChange;

static inline gboolean
elector_fate_is_conflict (ElectorFate fate)
{
  return fate == ELECTOR_FATE_STALE || fate == ELECTOR_FATE_CONFLICTING;
}

/* Returns the operations that were sent before position, in that order. Their other positions may lie after position,
 * and are known at least up to it. Borrowed until the next call of a function in this file. */
const ElectorClientOperation *elector_trace_get_operations (ElectorTrace *trace, guint position, guint *n);

/* They are known at least up to position, and may include later operations. Borrowed likewise. */
ElectorNotableOperations elector_trace_get_notable_operations (ElectorTrace *trace, guint position);

/* Returns the changes in the event that begins at position. Borrowed likewise. */
const ElectorFateChange *elector_trace_get_fate_changes (ElectorTrace *trace, guint position, guint *n);

/* Returns the last ElectorFateChange before position of each recent operation, the most recently changed first. The
 * first conflicting read and the user's latest one are listed however old they are. */
GArray *elector_trace_list_fates (ElectorTrace *trace, guint position);

/* Returns a translated text, like "discarded, never confirmed" or "x = 1, stale". */
char *elector_fate_change_format_fate (const ElectorFateChange *self, const ElectorProtocol *protocol);
