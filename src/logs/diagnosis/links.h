/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Who missed whom, from when to when. A complaint is about a pair: that n2 cannot reach n3 says nothing about whether
 * the leader can, nor whether n3 runs. */

#pragma once

#include "logs/diagnosis/tenures.h"

/* A member that logs when trouble ends may back off for this long between its lines about it. */
#define ELECTOR_BACKOFF_MAX (65 * ELECTOR_SEC)

/* A period in which one member could not reach another. It ends with either process. */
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
  gboolean is_cut;      /* The complaints are current, and both ends were running. */
} ElectorBrokenLink;

/* Returns the ElectorBrokenLink array by member, peer and time. */
GArray *elector_links_find (const ElectorCluster *cluster, GPtrArray *tenures, GArray *timers);

/* Returns the first link from a member to a peer that was broken in a period, or NULL. */
const ElectorBrokenLink *elector_links_lookup (const GArray *links, guint member, guint peer, gint64 from, gint64 to);

/* Whether most monitors have whole logs, and do not miss the peer of a link. */
gboolean elector_links_have_monitor_majority (const GArray *links, const ElectorCluster *cluster,
                                              const ElectorBrokenLink *link);

/* Returns for how long a complaint holds without being repeated. */
ElectorTime elector_complaint_get_validity (const ElectorFact *complaint, const ElectorCluster *cluster,
                                            ElectorTime timeout);
