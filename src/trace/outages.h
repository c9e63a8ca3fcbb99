/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Measures outages and failovers as a run goes on, for summaries, experiments, forecasts and lessons.
 *
 * An outage is a time without a working leader (elector_need_works()), after the first election. A failover lasts from
 * the failure of the leader until another node is elected. A leader fails when it crashes, is paused, or loses what it
 * needs in order to stay the leader, even if it keeps its role. A change of leader without a failure is no failover.
 *
 * Both follow from roles, terms and links. Loss and delay are invisible until a role changes. */

#pragma once

#include "sim/world.h"

typedef enum
{
  ELECTOR_WATCH_OUTAGE_ENDED = 1 << 0,
  ELECTOR_WATCH_LEADER_FAILED = 1 << 1,
  ELECTOR_WATCH_FAILED_OVER = 1 << 2,
} ElectorWatchNews;

typedef struct
{
  ElectorRange outage;     /* the latest; high is ELECTOR_NEVER while it lasts, and both are 0 before the first */
  ElectorTime failover;    /* the length of the latest */
  guint n_working;         /* leaders */
  gboolean has_worked;     /* some leader has */
  gboolean assumes_quorum; /* may be set after init: a leader works only with elector_need_has_quorum() */

  ElectorNodeId leader; /* the one that is watched, or 0 */
  gboolean had_support; /* at some time; one that never had cannot lose it */
  ElectorTime failed;   /* when it failed, or ELECTOR_NEVER */
  ElectorTime returned; /* since when it has been back from that failure with no election under way, or ELECTOR_NEVER */

  /* What the records since the last update have shown. */
  ElectorNodeId elected;
  gboolean is_disturbed;
  gboolean is_dirty;
  guint64 kinds; /* bit i: a record of kind i can change something */
} ElectorOutageWatch;

/* The world may have run already. */
void elector_outage_watch_init (ElectorOutageWatch *self, const ElectorWorld *world);

void elector_outage_watch_note (ElectorOutageWatch *self, const ElectorRecord *record);
ElectorWatchNews elector_outage_watch_update (ElectorOutageWatch *self, const ElectorWorld *world);

/* Takes each record. A watch that is all zeros ignores them. */
static inline void
elector_outage_watch_fold (ElectorOutageWatch *self, const ElectorRecord *record)
{
  if (G_UNLIKELY ((self->kinds >> record->kind & 1) != 0))
    elector_outage_watch_note (self, record);
}

/* Call this after each event. */
static inline ElectorWatchNews
elector_outage_watch_look (ElectorOutageWatch *self, const ElectorWorld *world)
{
  return self->is_dirty ? elector_outage_watch_update (self, world) : 0;
}

static inline gboolean
elector_outage_watch_is_down (const ElectorOutageWatch *self)
{
  return self->outage.high == ELECTOR_NEVER;
}

/* Returns the bits of ElectorUncertainty that make it uncertain whether the outage that is still open would have ended.
 * A transfer does not: a real one can only take longer than the model's. */
static inline guint
elector_outage_watch_list_open_uncertainties (const ElectorOutageWatch *self, const ElectorWorld *world)
{
  if (!elector_outage_watch_is_down (self))
    return 0;
  return elector_world_list_uncertainties (world, self->outage.low) & ~(1u << ELECTOR_UNCERTAIN_TRANSFER);
}

/* Returns a translated sentence if a run has loss or delay that the watch cannot see, or else NULL. */
const char *elector_outage_get_caveat (const ElectorNetworkConfig *network, const ElectorFault *faults, guint n_faults);
