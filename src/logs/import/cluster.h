/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A cluster is a set of members that elect one leader, with the facts from the log of each. */

#pragma once

#include "logs/import/log-system.h"

typedef enum
{
  ELECTOR_SHIFT_NONE,
  ELECTOR_SHIFT_TIME_ZONE,
  ELECTOR_SHIFT_CAUSALITY,
  ELECTOR_SHIFT_USER,
} ElectorShiftReason;

/* A period in which a member was meant not to run; see operations.h. */
typedef struct
{
  gint64 from;
  gint64 to;
  gboolean is_removal;
} ElectorOperation;

typedef struct
{
  char *name;          /* printable UTF-8, and unique in its cluster */
  char *id;            /* how the logs refer to it, or NULL */
  GArray *facts;       /* of ElectorFact, by time; empty if its log is missing */
  GArray *other_lines; /* likewise, a sample of the lines that yield no fact: of the kind ERROR, or else NONE */
  GArray *operations;  /* of ElectorOperation, by time */
  GArray *processes;   /* of ElectorMemberProcess, by time; see processes.h */
  const ElectorFact *lost_contact; /* a peer's line, if it is the last sign of a member that is not known to be down */
  gboolean is_voter;               /* also if the logs do not say who votes */
  gboolean is_observer;            /* it never leads; also set for lines whose writer cannot be told */
  gboolean is_filtered;            /* its log looks like the output of grep, which may lack any line */
  gboolean has_companion;          /* its log has lines of a program that runs beside it */
  ElectorFactKinds kinds;          /* the set of kinds that its facts have; ROLE only if it became a follower */
  ElectorTime shift;               /* that has been added to its times */
  ElectorShiftReason shift_reason;
} ElectorMember;

typedef struct
{
  const ElectorLogSystem *system;
  const ElectorProduct *product;
  char *version;               /* or NULL */
  char *group;                 /* the name of the lock or of the monitored group, or NULL */
  GPtrArray *identifiers;      /* of char *: the texts of the identifiers that remain in facts; or NULL */
  GPtrArray *members;          /* of ElectorMember, by name; member i is at i - 1 */
  guint n_voters;              /* at the end of the logs; 0 unless a line lists the voters */
  GArray *sizes;               /* of ElectorFact: the lists of voters that applied, by time */
  guint8 stamp;                /* the ElectorStamp bits that at least one of its timestamps has */
  gint32 offset;               /* of the zone in which its times are shown, in seconds */
  gboolean has_clock_conflict; /* the timestamps contradict each other in a way that no shift resolves */
  gint64 peers_quiet_until; /* One member has a log. All other voters ran up to this time, and logged no event; or 0. */
} ElectorCluster;

ElectorCluster *elector_cluster_new (const ElectorLogSystem *system);
void elector_cluster_free (ElectorCluster *self);
ElectorMember *elector_cluster_add_member (ElectorCluster *self);
guint elector_cluster_find_member (const ElectorCluster *self, const char *name);
gboolean elector_cluster_may_be_same (const ElectorCluster *self, guint writer, guint absent);
gboolean elector_cluster_lacks_log (const ElectorCluster *self, guint member);
guint elector_cluster_count_voters (const ElectorCluster *self);
gboolean elector_cluster_get_span (const ElectorCluster *self, gint64 *first, gint64 *last);
gboolean elector_cluster_has_version (const ElectorCluster *self, const char *minimum);
GPtrArray *elector_cluster_merge_facts (const ElectorCluster *self, ElectorFactKinds kinds);
gboolean elector_fact_shows_followers (const ElectorFact *fact);
void elector_cluster_revoke_failed_wins (ElectorCluster *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (ElectorCluster, elector_cluster_free)

static inline ElectorMember *
elector_cluster_get_member (const ElectorCluster *self, guint member)
{
  return self->members->pdata[member - 1];
}

static inline const ElectorFact *
elector_member_get_fact (const ElectorMember *self, guint i)
{
  return &g_array_index (self->facts, ElectorFact, i);
}

static inline gboolean
elector_member_has_log (const ElectorMember *self)
{
  return self->facts->len > 0;
}

/* Whether the member's log would have lines of one of these kinds, had it written them. A filter that lets one such
 * line pass lets the others pass too. */
static inline gboolean
elector_member_would_show (const ElectorMember *self, ElectorFactKinds kinds)
{
  return !self->is_filtered || (self->kinds & kinds) != 0;
}

guint elector_member_seek (const ElectorMember *self, gint64 time);
gboolean elector_member_covers (const ElectorMember *self, gint64 from, gint64 to);
const ElectorFact *elector_member_find_first (const ElectorMember *self, ElectorFactKinds kinds, gint64 from,
                                              gint64 to);
const ElectorFact *elector_member_find_sign_of_life (const ElectorMember *self, gint64 from, gint64 to);
const ElectorFact *elector_member_find_other_line (const ElectorMember *self, guint flags, gint64 from, gint64 to);
const ElectorFact *elector_member_find_last (const ElectorMember *self, ElectorFactKinds kinds, gint64 from, gint64 to);

/* Whether the member's log is unfiltered, and has begun by a time. */
static inline gboolean
elector_member_has_whole_log (const ElectorMember *self, gint64 since)
{
  return !self->is_filtered && elector_member_covers (self, since, G_MININT64);
}
