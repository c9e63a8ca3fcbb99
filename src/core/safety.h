/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Folds the records of a run into the view of core/property.h, and keeps the violations of the safety properties. The
 * monitor and the grader each have one.
 *
 * A violation stays, except that of single-leader. A property is checked only after an event that can violate it. */

#pragma once

#include "core/logs.h"

typedef struct
{
  const ElectorProtocol *protocol;
  ElectorNodeView *nodes; /* node i at [i - 1] */
  guint n_nodes;
  GArray *leaders;           /* of ElectorTermLeader, sorted by term */
  gboolean counts_term_zero; /* Otherwise a leader of term 0 is taken to have no term. */
  ElectorLogs logs;
  gboolean has_early_writes;    /* A leader has accepted a write in its log before it had committed it. */
  gboolean has_hidden_write;    /* A program has accepted a write whose log entry Elector does not know. */
  ElectorClientHistory history; /* kept only if the protocol has reads */
  ElectorConflict first_conflict;
  ElectorConflict last_answer; /* the verdict on the read that was answered last */

  guint32 violated; /* bit i: property i */
  ElectorWitness violations[ELECTOR_N_PROPERTIES];
  guint32 n_restored;     /* the writes that one leader lacked, and that the newest has */
  guint32 n_losses;       /* how often a write in the logs has become lost */
  guint32 n_lost_entries; /* how many of those writes are lost now */

  /* The present event. */
  guint32 unchecked; /* bit i: it may have violated property i */
  ElectorNodeId sender;
  ElectorNodeId actor; /* see ElectorClusterView */
  gboolean has_actor;
  ElectorNodeId committer;
  guint32 write;              /* the write that a leader is being given, or 0 */
  guint n_early;              /* A write among so many of the newest was accepted without a commit. */
  gboolean is_partial;        /* ENTRIES records have begun to change a log */
  ElectorEntries old_log;     /* that log before them */
  guint first_new_leader;     /* in leaders */
  ElectorCommit new_commit;   /* the only commit to check; its node is 0 if all need a check */
  ElectorEntries on_majority; /* committed entries that a majority is known to store */
} ElectorSafety;

void elector_safety_init (ElectorSafety *self, const ElectorConfig *config);
void elector_safety_copy (ElectorSafety *self, const ElectorSafety *other);
void elector_safety_clear (ElectorSafety *self);
gsize elector_safety_get_memory (const ElectorSafety *self);

void elector_safety_fold_change (ElectorSafety *self, const ElectorRecord *record);

static inline void
elector_safety_fold (ElectorSafety *self, const ElectorRecord *record)
{
#define ELECTOR_KIND(name) (G_GUINT64_CONSTANT (1) << ELECTOR_RECORD_##name)
  const guint64 changes =
      ELECTOR_KIND (CRASH) | ELECTOR_KIND (RECOVER) | ELECTOR_KIND (PAUSE) | ELECTOR_KIND (RESUME) | ELECTOR_KIND (ROLE)
      | ELECTOR_KIND (LEADER) | ELECTOR_KIND (TERM) | ELECTOR_KIND (VOTE) | ELECTOR_KIND (ENTRIES) | ELECTOR_KIND (LOG)
      | ELECTOR_KIND (COMMIT) | ELECTOR_KIND (NEXT_INDEX) | ELECTOR_KIND (WRITE) | ELECTOR_KIND (ACCEPT)
      | ELECTOR_KIND (REFUSE) | ELECTOR_KIND (DELIVER) | ELECTOR_KIND (READ) | ELECTOR_KIND (ANSWER);
#undef ELECTOR_KIND

  /* A program may keep a write without a log entry, and an entry of a later event is not that write. */
  if (G_UNLIKELY (self->write != 0) && elector_record_is_head (record))
    self->write = 0;
  if ((changes >> record->kind & 1) == 0)
    return;
  if (record->kind == ELECTOR_RECORD_DELIVER && record->detail != self->protocol->write_message)
    self->sender = record->peer;
  else
    elector_safety_fold_change (self, record);
}

/* Checks what the last event may have violated. Call it between events. Returns whether violated or its evidence may
 * have changed. */
gboolean elector_safety_check (ElectorSafety *self);

/* Finds the log of the newest leader and returns its term. If that leader is gone, a log that ends in its term stands
 * in: it has all the entries that the leader had from earlier terms. */
guint32 elector_safety_find_newest_log (const ElectorSafety *self, ElectorEntries *log);

/* Makes known the x of a node's log up to an index. */
void elector_safety_update_value (const ElectorSafety *self, ElectorNodeId node, guint32 index, ElectorLogValue *known);

/* Returns the value of an ANSWER that is about to be folded. */
guint32 elector_safety_find_answer (ElectorSafety *self, const ElectorRecord *answer);

static inline gboolean
elector_safety_has_wrong_read (const ElectorSafety *self)
{
  return self->first_conflict.kind != ELECTOR_CONFLICT_NONE;
}

/* Returns how many accepted writes are lost now. */
static inline guint32
elector_safety_count_lost (const ElectorSafety *self)
{
  return self->violations[ELECTOR_PROPERTY_WRITES].b - self->n_restored;
}

/* Whether the run has shown anything that could violate a property of logs or reads, and all entries are known. */
gboolean elector_safety_has_evidence (const ElectorSafety *self, ElectorProperty property);
