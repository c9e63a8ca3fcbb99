/* SPDX-License-Identifier: GPL-3.0-or-later */

/* What a node is: its term, its role, its condition, and the leader it believes in. World, state, history and
 * measurements all fold it from the same records. */

#pragma once

#include "core/record.h"

typedef struct
{
  guint32 term;
  ElectorNodeId leader; /* the node that it believes to lead, or 0 */
  guint8 role;          /* ElectorRole */
  guint8 condition;     /* ElectorCondition */
  guint8 electing;      /* it has started an election, and has not known a leader since */
  guint8 failed;        /* it is down because its program raised an error */
  guint8 is_stalled;    /* it is paused by a stall, which ends by itself */
  guint8 is_paused_briefly; /* in a state: its pause has not lasted longer than a message may take; see core/judge.h */
} ElectorStatus;

/* These run for every record: inline. */

static inline gboolean
elector_status_is_up (const ElectorStatus *self)
{
  return self->condition == ELECTOR_CONDITION_UP;
}

/* Whether the node is up, or will be again without help. */
static inline gboolean
elector_status_is_alive (const ElectorStatus *self)
{
  return self->condition == ELECTOR_CONDITION_UP || self->is_stalled;
}

/* Whether the monitor counts the node as up. */
static inline gboolean
elector_status_is_present (const ElectorStatus *self)
{
  return self->condition == ELECTOR_CONDITION_UP || self->is_paused_briefly;
}

/* Whether the node leads. A paused leader does nothing, so it does not lead; it leads again when it wakes up and still
 * believes in itself. */
static inline gboolean
elector_status_leads (const ElectorStatus *self)
{
  return self->role == ELECTOR_ROLE_LEADER && self->condition == ELECTOR_CONDITION_UP;
}

/* The node starts an election. Returns whether nothing has come of the last one that it started. */
static inline gboolean
elector_status_start_election (ElectorStatus *self)
{
  gboolean failed = self->electing;

  self->electing = TRUE;
  return failed;
}

/* Applies a record about this node. Returns FALSE if the record says nothing about what the node is. */
static inline gboolean
elector_status_fold (ElectorStatus *self, const ElectorRecord *record)
{
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_CRASH:
      self->condition = ELECTOR_CONDITION_CRASHED;
      self->role = ELECTOR_ROLE_FOLLOWER;
      self->leader = ELECTOR_NO_NODE;
      self->electing = self->is_stalled = FALSE;
      self->failed = (record->code & ELECTOR_RECORD_FAILED) != 0;
      return TRUE;
    case ELECTOR_RECORD_PAUSE:
      self->condition = ELECTOR_CONDITION_PAUSED;
      self->is_stalled = (record->code & ELECTOR_RECORD_STALLED) != 0;
      return TRUE;
    case ELECTOR_RECORD_RECOVER:
    case ELECTOR_RECORD_RESUME:
      self->condition = ELECTOR_CONDITION_UP;
      self->failed = self->is_stalled = FALSE;
      return TRUE;
    case ELECTOR_RECORD_ROLE:
      self->role = record->detail;
      self->electing = self->electing && self->role != ELECTOR_ROLE_LEADER;
      return TRUE;
    case ELECTOR_RECORD_LEADER:
      self->leader = record->peer;
      self->electing = self->electing && self->leader == ELECTOR_NO_NODE;
      return TRUE;
    case ELECTOR_RECORD_TERM:
      self->term = record->c;
      return TRUE;
    default:
      return FALSE;
    }
}
