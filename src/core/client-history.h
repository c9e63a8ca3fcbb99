/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The client's history of writes and reads, and whether it is linearizable. It needs no log and no clock, only the
 * order in which operations are sent and answered. The variable x begins as 0, and write n sets x = n.
 *
 * Each write forms a group with the reads that have returned its value. The initial 0 is a write that was answered
 * before the run. A write without an answer may still take effect, and a read without one counts for nothing. Because
 * no two writes have the same value, a history is linearizable unless
 *   - a read has returned a value for which no write had been sent, or
 *   - there are two groups in which each has an operation that was answered before an operation of the other was sent.
 * (Gibbons and Korach, "Testing Shared Memories", SIAM Journal on Computing, 1997.)
 *
 * A read that conflicts is left out of the history, so each later read is judged against operations that can be
 * ordered. The history takes memory for each write, but none for a read. */

#pragma once

#include "base/types.h"

/* Why a read cannot be ordered. "The other value" is that of the group with which the read conflicts. */
typedef enum
{
  ELECTOR_CONFLICT_NONE,
  ELECTOR_CONFLICT_UNWRITTEN, /* No write of its value had been sent. */
  ELECTOR_CONFLICT_STALE,     /* The write of the other value is newer, and was accepted before the read was sent. */
  ELECTOR_CONFLICT_REGRESSED, /* The write of the other value is newer, and was read before this read was sent. */
  ELECTOR_CONFLICT_UNORDERED, /* The writes overlap, and the two reads need opposite orders of them. */
  ELECTOR_CONFLICT_DISCARDED, /* REGRESSED or UNORDERED, and the logs show that the other write was discarded */
} ElectorConflictKind;

/* A read that has been answered. */
typedef struct
{
  guint32 number; /* from 1 */
  ElectorNodeId node;
} ElectorAnsweredRead;

typedef struct
{
  ElectorConflictKind kind;
  ElectorAnsweredRead read;
  guint32 value;
  ElectorAnsweredRead other_read; /* that has returned the other value; zeros if the conflict is with its write */
  guint32 other_value;

  /* The numbers of the reads that first returned the value and the other value; 0 if the write was accepted first. A
   * write without an answer can take effect at any time, and only such a read shows that it already had. */
  guint32 first_reads[2];
} ElectorConflict;

typedef struct
{
  gboolean is_read;
  guint32 number;
} ElectorOperationId;

#define ELECTOR_MAX_EVIDENCE 6

/* All zeros is an empty history. */
typedef struct
{
  GArray *groups;    /* the group of value v at [v] */
  GArray *ranking;   /* the groups that have an answer, in the order of their first answers */
  guint32 newest;    /* the highest value whose write was accepted */
  guint32 n_reads;   /* that were sent */
  guint32 n_answers; /* to reads */
} ElectorClientHistory;

void elector_client_history_copy (ElectorClientHistory *self, const ElectorClientHistory *other);
void elector_client_history_clear (ElectorClientHistory *self);
gsize elector_client_history_get_memory (const ElectorClientHistory *self);

/* Writes and reads are each numbered from 1, in the order of these calls. */
void elector_client_history_send_write (ElectorClientHistory *self);
void elector_client_history_send_read (ElectorClientHistory *self);

/* Only the first answer to a write counts. */
void elector_client_history_accept_write (ElectorClientHistory *self, guint32 number);

/* Call it at most once for each read. The result has the kind NONE if the history is still linearizable with it. */
ElectorConflict elector_client_history_answer_read (ElectorClientHistory *self, ElectorAnsweredRead read,
                                                    guint32 value);

/* Lists operations that are not linearizable even without all others, and returns their number. The list has the write
 * of each of its reads, except that of the initial value. */
guint elector_conflict_list_evidence (const ElectorConflict *self, ElectorOperationId evidence[ELECTOR_MAX_EVIDENCE]);
