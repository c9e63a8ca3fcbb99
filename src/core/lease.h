/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The timing assumption of a lease, and the faults that break it.
 *
 * A successor waits for one lease duration. The old holder is to blame for an overlap once it has had more than that,
 * in its own time, since the wait began. A node's own time passes at the rate of its clock, and stands still while it
 * is paused. The wait is measured by the fastest clock of the other nodes that use a timer or read their clock, and
 * that were not down for all of it.
 *
 * Faults that cost the old holder no more than a known, positive margin excuse nothing. A late answer counts as a
 * pause, but only for a lock that declares that it needs timely answers. A forced timer is a clock that jumps. A hold
 * lets the user order all events at will, so no wait begins before its end. */

#pragma once

#include "core/clock.h"
#include "core/protocol.h"
#include "core/record.h"

/* Whether the algorithm has the timing of a lease, or is based on one that has. */
gboolean elector_protocol_is_lease (const ElectorProtocol *self);

/* Whether its leaders show the resource the number of their grant, because they have no terms. */
gboolean elector_protocol_has_tokens (const ElectorProtocol *self);

ElectorLease elector_config_get_lease (const ElectorConfig *self);

/* A holder stops at most one retry period and one renew deadline after its last renewal. */
void elector_lease_set_timing (ElectorLease *self, ElectorTime duration, ElectorTime deadline, ElectorTime retry);

/* These return translated sentences, or NULL if there is nothing to say. */
char *elector_config_format_lease_margin (const ElectorConfig *self);
char *elector_config_format_lease_warning (const ElectorConfig *self);
char *elector_config_format_lease_assumptions (const ElectorConfig *self);

/* The time of one node. */
typedef struct
{
  ElectorClockSpan *clock; /* by which it waits */
  ElectorClockSpan *own;
  gboolean uses_time;    /* It has set a timer, or read its clock. */
  ElectorRange down;     /* from its last crash to its recovery */
  ElectorTime disturbed; /* like the monitor's, but only for what concerns this node */
  ElectorTime asked_at;  /* when it first sent a message after that, and after the stores were disturbed */
} ElectorNodeTiming;

typedef enum
{
  ELECTOR_EXCUSE_NONE,
  ELECTOR_EXCUSE_PAUSE,
  ELECTOR_EXCUSE_DELAY,
  ELECTOR_EXCUSE_CLOCK,
  ELECTOR_EXCUSE_FORCED, /* Timers were held, or forced to expire. */
} ElectorExcuseKind;

/* The largest of the faults that excuse a violation. It fits into the number b of a finding, where 0 is none. */
typedef union
{
  guint32 number;
  struct
  {
    guint kind : 3;
    guint node : 10;
    guint is_coarse : 1; /* The amount is in seconds. */
    guint amount : 18;   /* in milliseconds, or in hundredths of a percent */
  };
} ElectorExcuse;

G_STATIC_ASSERT (sizeof (ElectorExcuse) == sizeof (guint32) && ELECTOR_MAX_NODES < 1 << 10);

struct ElectorState;

/* Call it before the state folds the record. */
void elector_lease_fold (struct ElectorState *state, const ElectorRecord *record);

/* Two nodes that hold the lock, and that have both been running since the second got it. */
typedef struct
{
  ElectorNodeId node; /* 0: There are none. */
  ElectorNodeId peer;
  ElectorTime due;      /* when the old holder is to blame, unless something happens; that may be now */
  ElectorExcuse excuse; /* for the time until then, or 0 */
} ElectorHolderPair;

/* Returns the overlap that is due first. */
ElectorHolderPair elector_lease_find_overlap (const struct ElectorState *state);

ElectorExcuse elector_excuse_for_clock (guint node, guint32 rate);

/* Return a translated sentence that names the fault: one that excuses two holders, or one that suspends a guarantee. */
char *elector_excuse_format (ElectorExcuse self, const ElectorConfig *config);
char *elector_excuse_format_timing (ElectorExcuse self, const ElectorConfig *config);
