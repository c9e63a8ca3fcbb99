/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What has become of each write in an algorithm with a log: what its client was told, and what the logs hold.
 *
 * This adds no record to the trace, so saved runs and JSON do not depend on it. */

#pragma once

#include "trace/elector-trace.h"

/* Of a steady client, only so many of the newest writes are followed. */
#define ELECTOR_FOLLOWED_WRITES 128

typedef enum
{
  ELECTOR_WRITE_WAITING,     /* The client has no answer yet. */
  ELECTOR_WRITE_ACCEPTED,    /* The client has its acknowledgment. */
  ELECTOR_WRITE_UNCONFIRMED, /* Its leader was deposed. A later one may still commit it. */
  ELECTOR_WRITE_COMMITTED,   /* without an acknowledgment */
  ELECTOR_WRITE_DISCARDED,   /* It was appended but not acknowledged, and no log has it any more. */
  ELECTOR_WRITE_FAILED,      /* It was refused or dropped before it reached a log. */
  ELECTOR_WRITE_LOST,        /* after its acknowledgment, which violates the property "writes" */
  ELECTOR_N_WRITE_FATES
} ElectorWriteFate;

/* A write gets a fate. */
typedef struct
{
  guint position; /* of the first record of the deciding event */
  guint32 number;
  ElectorNodeId node; /* to which the client has sent it */
  guint8 is_single;   /* It is not from a steady client. */
  ElectorWriteFate fate;
} ElectorWriteChange;

/* Returns the changes in the event that begins at position. Borrowed until the next call. */
const ElectorWriteChange *elector_trace_get_write_changes (ElectorTrace *trace, guint position, guint *n);

/* Returns the last ElectorWriteChange before position of each recent write, the most recently changed first. */
GArray *elector_trace_list_write_fates (ElectorTrace *trace, guint position);

/* Returns a translated text, like "discarded, never confirmed". */
const char *elector_write_fate_to_text (ElectorWriteFate fate);
