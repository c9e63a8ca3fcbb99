/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A run as a list of steps: each event with what its node held before and after it, and with the step that sent its
 * message. The account of a failure and the rules of Raft read this instead of records. */

#pragma once

#include "trace/elector-trace.h"

/* A line of a Python program. */
typedef struct
{
  char *code;     /* the whole statement that begins there, without comments and the contents of strings */
  char *text;     /* likewise, but with those contents */
  char *function; /* the name of the enclosing method or top-level function, or NULL */
  gboolean is_in_method;
  gboolean is_in_getter; /* of a property */
} ElectorProgramLine;

/* What the trace lacks, and whoever plays the run can observe. */
typedef struct
{
  GHashTable *messages;      /* the ElectorMessage of each SEND and DUPLICATE record, by position, with all values */
  GHashTable *cleared_votes; /* the position of a record of each event after which a program has lost its vote */
  GHashTable *assignments;   /* by such a position: if attributes changed, their names and values, or NULL */
  guint64 opaque_types;      /* as bits: the messages in which a grant cannot be told from a rejection */
  const GArray *lines;       /* of ElectorProgramLine; empty if the algorithm has no Python source */
} ElectorRunDetails;

typedef struct ElectorRunStep
{
  guint index;
  guint position; /* of its head */
  guint end;      /* the position after its last record */
  ElectorRecord head;
  ElectorNodeId node; /* whose step it is; 0 for an event of the network or the client */
  ElectorNodeView before;
  ElectorNodeView after;
  const struct ElectorRunStep *previous; /* of the same node, or NULL */

  /* If a node's message is delivered or dropped. */
  const struct ElectorRunStep *source; /* the step that sent it, or NULL */
  ElectorMessage message;

  char **assignments; /* Borrowed from the details; or NULL. */

  gboolean has_assigned;             /* A program has changed an attribute. */
  gboolean has_voted;                /* It has a VOTE record. */
  gboolean clears_vote;              /* The node held a vote before, and holds none after. */
  gboolean has_accepted;             /* It has an ACCEPT record. */
  gboolean has_accepted_uncommitted; /* It accepts a write that is known not to be committed. */
  gboolean has_answered;             /* It has an ANSWER record. */
  gboolean has_changed_x;            /* A program reports another x than before. */
  gboolean has_failed;               /* It has an ERROR record. */
  gboolean has_sent;
  gboolean has_sent_news; /* a message that is not routine */
} ElectorRunStep;

typedef struct
{
  ElectorTrace *trace; /* Borrowed. */
  const ElectorConfig *config;
  GPtrArray *items;     /* of ElectorRunStep */
  ElectorSafety final;  /* the nodes at the end; it owns the entries of all logs */
  GHashTable *messages; /* Borrowed from the details. */
  const GArray *lines;  /* Likewise. */
  guint64 opaque_types; /* see ElectorRunDetails */
} ElectorSteps;

/* The trace must be complete. */
ElectorSteps *elector_steps_new (ElectorTrace *trace, const ElectorRunDetails *details);
void elector_steps_free (ElectorSteps *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorSteps, elector_steps_free)

/* Returns the step that the record at position belongs to. */
const ElectorRunStep *elector_steps_find (const ElectorSteps *self, guint position);

static inline const ElectorRunStep *
elector_steps_get (const ElectorSteps *self, guint index)
{
  return self->items->pdata[index];
}

/* Whether the node handles a message of another node's algorithm. A forwarded write is the client's. */
gboolean elector_steps_is_receipt (const ElectorSteps *self, const ElectorRunStep *step);

/* Whether a record reports a program's x. */
gboolean elector_steps_reports_x (const ElectorSteps *self, const ElectorRecord *record);

/* Whether the step's message says no. */
gboolean elector_steps_is_rejection (const ElectorSteps *self, const ElectorRunStep *step);

static inline gboolean
elector_run_step_changes_log (const ElectorRunStep *self)
{
  return self->before.log.length != self->after.log.length
         || elector_entries_count_common (self->before.log, self->after.log) < self->after.log.length;
}

/* Whether the node becomes the leader, or that of another term. */
static inline gboolean
elector_run_step_wins (const ElectorRunStep *self)
{
  return self->after.status.role == ELECTOR_ROLE_LEADER
         && (self->before.status.role != ELECTOR_ROLE_LEADER || self->before.status.term != self->after.status.term);
}
