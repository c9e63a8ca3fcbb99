/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What can be looked up in a trace without folding it again: who was what when, who led when, what broke, what was
 * done, where a message ended. Learned from the records as they come; it costs memory only where something changes. */

#pragma once

#include "trace/elector-trace.h"

/* The kinds of records from one to another, as a set. */
#define ELECTOR_RECORD_KINDS(from, to) \
  ((G_GUINT64_CONSTANT (2) << ELECTOR_RECORD_##to) - (G_GUINT64_CONSTANT (1) << ELECTOR_RECORD_##from))

G_STATIC_ASSERT (ELECTOR_N_RECORDS < 64);

/* What a node is from a time on, until the next span of it begins. */
typedef struct
{
  ElectorTime time;
  guint32 term; /* 0: the algorithm has none, or it is in none yet */
  guint8 role;
  guint8 condition;
  guint8 failed; /* The node is down because its program raised an error. */
} ElectorHistorySpan;

/* Why no node acts as leader. */
typedef enum
{
  ELECTOR_GAP_NO_LEADER,
  ELECTOR_GAP_PAUSED, /* It lasts exactly as long as the leader is paused. */
  ELECTOR_GAP_MIXED,  /* The paused leader crashes, or is replaced. */
} ElectorGap;

/* Who is up and acts as leader from a time on, until the next reign begins, which may be at once. */
typedef struct
{
  ElectorTime time;
  guint32 position;     /* of the record that made it so */
  guint32 term;         /* of leader; 0: the algorithm has none, or nobody leads */
  ElectorNodeId leader; /* the one that leads, or the first of the current leaders; 0: nobody */
  guint16 n_leaders;
  guint16 n_current; /* the same without the superseded ones; see core/leadership.h */
  guint8 gap;        /* ElectorGap, if n_leaders is 0 */
} ElectorHistoryReign;

/* A message that ended at another time than the network had meant it to. */
typedef struct
{
  guint32 sent;
  guint32 ended;
} ElectorHistoryLate;

void elector_history_update (ElectorHistory *self);

const ElectorHistorySpan *elector_history_get_spans (const ElectorHistory *self, ElectorNodeId node, guint *n);
guint elector_history_find_span (const ElectorHistory *self, ElectorNodeId node, ElectorTime time);

const ElectorHistoryReign *elector_history_get_reigns (const ElectorHistory *self, guint *n);
guint elector_history_find_reign (const ElectorHistory *self, ElectorTime time);
char *elector_history_format_two_leaders (const ElectorHistory *self, const ElectorState *state);

const guint32 *elector_history_get_marks (const ElectorHistory *self, guint *n);
const ElectorHistoryLate *elector_history_get_late (const ElectorHistory *self, guint *n);
ElectorTime elector_history_get_longest_flight (const ElectorHistory *self);
ElectorTrace *elector_history_get_trace (const ElectorHistory *self);

guint elector_history_find_last (const ElectorHistory *self, guint from, guint to, guint64 kinds, ElectorNodeId node);
guint elector_history_find_end (const ElectorHistory *self, guint sent);
guint elector_history_find_sent (const ElectorHistory *self, guint position);
void elector_history_add_causes (const ElectorHistory *self, guint sent, GArray *positions, guint capacity);
void elector_history_add_effects (const ElectorHistory *self, guint sent, GArray *positions, guint capacity);
char *elector_history_format_message (const ElectorHistory *self, guint sent);

ElectorHistory *elector_history_new (ElectorTrace *trace);
void elector_history_free (ElectorHistory *self);
