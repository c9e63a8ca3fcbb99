/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Who missed whom, from when to when. A complaint is about a pair: that n2 cannot reach n3 says nothing about whether
 * the leader can, nor whether n3 runs. */

#pragma once

#include "logs/diagnosis/tenures.h"

/* A member that logs when trouble ends may back off for this long between its lines about it. */
#define ELECTOR_BACKOFF_MAX (65 * ELECTOR_SEC)

/* The peer that stands for the store that holds a lock. */
#define ELECTOR_STORE_PEER 0

/* What the lines show about the end of a broken link. */
typedef enum
{
  ELECTOR_LINK_UNKNOWN,  /* The complaints stop, or a process exits. The link may be broken or not. */
  ELECTOR_LINK_REPAIRED, /* A line shows renewed contact. */
  ELECTOR_LINK_BROKEN,   /* The system logs renewed contact, and the logs end without it. */
} ElectorLinkOutcome;

/* A period in which one member could not reach another, or the store. It ends with either process. */
typedef struct
{
  guint member;
  guint peer;
  const ElectorFact *first; /* complaint */
  const ElectorFact *last;
  gint64 from;          /* of the first; or of a later line of the peer, if only that shows that it ran */
  gint64 to;            /* of the line that ends it, or else of the last complaint; G_MAXINT64: beyond the last line */
  gint64 stale_until;   /* Complaints up to this time may be about an earlier fault. */
  gboolean is_answered; /* The last error came from the peer's host: a refused or closed connection. */
  gboolean is_lasting;  /* The member will log renewed contact, so its complaint does not expire. */
  gboolean is_retried;  /* It had no leader at its last complaint, so it tries again, but more and more rarely. */
  gboolean is_dropped;  /* Since then, it has received a request from the peer, at `to`. */
  ElectorLinkOutcome state;
  gboolean is_cut; /* The complaints are current, and both ends were running. */
} ElectorBrokenLink;

/* Returns up to when the lines show that a link was broken, or G_MAXINT64. */
static inline gint64
elector_broken_link_get_known_end (const ElectorBrokenLink *self)
{
  return self->state != ELECTOR_LINK_UNKNOWN || (self->is_lasting && self->to != G_MAXINT64) ? self->to
                                                                                             : self->last->time;
}

/* Returns the ElectorBrokenLink array by member, peer and time. */
GArray *elector_links_find (const ElectorCluster *cluster, GPtrArray *tenures, GArray *timers);

/* Returns the first link from a member to a peer that was broken in a period, or NULL. */
const ElectorBrokenLink *elector_links_lookup (const GArray *links, guint member, guint peer, gint64 from, gint64 to);

/* Returns the short cuts of single links, by time. A member that is frozen, down or isolated loses all its links
 * together, so many such cuts point to packet loss. The result borrows its elements. */
GPtrArray *elector_links_find_short_cuts (const GArray *links, GArray *timers);

/* Returns how many of those cuts lie within a few minutes of a time, or 0 if they are too few for packet loss. Sets
 * first to the index of the earliest. */
guint elector_short_cuts_count (const GPtrArray *cuts, gint64 time, guint *first);

/* Returns within what time a member misses a peer that it watches. */
static inline ElectorTime
elector_links_get_detection_time (ElectorTime timeout)
{
  return 2 * timeout + ELECTOR_REPORT_INTERVAL / 2;
}

/* Whether any peer has logged contact with a member since a time. */
gboolean elector_cluster_has_heard (const ElectorCluster *cluster, guint member, gint64 since);

/* Whether most monitors have whole logs, and do not miss the peer of a link. */
gboolean elector_links_have_monitor_majority (const GArray *links, const ElectorCluster *cluster,
                                              const ElectorBrokenLink *link);

/* Returns for how long a complaint holds without being repeated. */
ElectorTime elector_complaint_get_validity (const ElectorFact *complaint, const ElectorCluster *cluster,
                                            ElectorTime timeout);
