/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Measures outages and failovers as a run goes on, for summaries, experiments, forecasts and lessons.
 *
 * An outage is a time in which no leader can commit (core/leadership.h), after the first election. A failover lasts
 * from the failure of the leader until another node is elected. A leader fails when it crashes, is paused, or loses
 * what it needs in order to stay the leader, even if it keeps its role. A change of leader without a failure is no
 * failover.
 *
 * Both follow from roles, terms and links. Partial loss and delay are invisible until a role changes. */

#pragma once

#include "sim/world.h"

typedef enum
{
  ELECTOR_WATCH_OUTAGE_ENDED = 1 << 0,
  ELECTOR_WATCH_LEADER_FAILED = 1 << 1,
  ELECTOR_WATCH_FAILED_OVER = 1 << 2,
} ElectorWatchNews;

/* The failures with which an outage or a failover can begin. Presets declare their limits for these. Shards store these
 * numbers. */
typedef enum
{
  ELECTOR_CAUSE_LEADER_STOPPED = 0, /* or asked to transfer leadership */
  ELECTOR_CAUSE_LEADER_KILLED = 1,
  ELECTOR_CAUSE_LEADER_LOST = 2, /* or paused */
  ELECTOR_CAUSE_LEADER_ISOLATED = 3,
  ELECTOR_CAUSE_FOLLOWER_LOST = 4,
  ELECTOR_CAUSE_SERVER_LOST = 5,
  ELECTOR_N_CAUSES
} ElectorCause;

/* What decides whether a measured time holds for a real product; see elector_preset_qualify(). */
typedef struct
{
  guint causes;        /* bits of ElectorCause */
  guint uncertainties; /* bits of ElectorUncertainty */
} ElectorCircumstances;

static inline void
elector_circumstances_add (ElectorCircumstances *self, ElectorCircumstances other)
{
  self->causes |= other.causes;
  self->uncertainties |= other.uncertainties;
}

typedef struct
{
  ElectorRange outage;     /* the latest; high is ELECTOR_NEVER while it lasts, and both are 0 before the first */
  ElectorTime failover;    /* the length of the latest */
  guint n_working;         /* leaders */
  gboolean has_worked;     /* some leader has */
  gboolean assumes_quorum; /* may be set after init: see elector_topology_could_commit_by_majority() */

  guint outage_causes;      /* of the latest outage: bits of ElectorCause; none if a repair has ended it */
  guint failure_causes;     /* likewise, of the leader's latest failure */
  ElectorTime booted;       /* with has_worked: when the first leader began to work */
  guint boot_uncertainties; /* until then: bits of ElectorUncertainty */

  ElectorNodeId leader; /* the one that is watched, or 0 */
  gboolean had_support; /* at some time; one that never had cannot lose it */
  ElectorTime failed;   /* when it failed, or ELECTOR_NEVER */
  ElectorTime returned; /* since when it has been back from that failure with no election under way, or ELECTOR_NEVER */

  /* What the records since the last update have shown. */
  ElectorNodeId elected;
  gboolean has_total_loss; /* at the last update */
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

/* Those of the latest outage. Call this as the outage ends, or while it is open. */
ElectorCircumstances elector_outage_watch_describe_outage (const ElectorOutageWatch *self, const ElectorWorld *world);

/* Those of the latest failover. Call this as it ends. */
ElectorCircumstances elector_outage_watch_describe_failover (const ElectorOutageWatch *self, const ElectorWorld *world);

/* Those of the time before the first leader worked, which is no outage, but is time without a leader. */
ElectorCircumstances elector_outage_watch_describe_boot (const ElectorOutageWatch *self, const ElectorWorld *world);

/* Returns a translated sentence if a run has loss or delay that the watch cannot see, or else NULL. */
const char *elector_outage_get_caveat (const ElectorNetworkConfig *network, const ElectorFault *faults, guint n_faults);
