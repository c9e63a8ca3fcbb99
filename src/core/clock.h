/* SPDX-License-Identifier: GPL-3.0-or-later */

/* A node's clock may run faster or slower than the simulation's time. Its rate is in millionths. */

#pragma once

#include "base/units.h"

#define ELECTOR_CLOCK_MIN_RATE (ELECTOR_PER_MILLION / 100)
#define ELECTOR_CLOCK_MAX_RATE (10 * ELECTOR_PER_MILLION)

/* A node keeps 0 for a correct clock. */
static inline guint32
elector_clock_get_rate (guint32 kept)
{
  return kept != 0 ? kept : ELECTOR_PER_MILLION;
}

/* Returns how far a clock advances within a time, rounded down. */
static inline ElectorTime
elector_clock_to_local (ElectorTime time, guint32 kept)
{
  ElectorTime rate = elector_clock_get_rate (kept);

  return kept == 0 ? time : time / ELECTOR_PER_MILLION * rate + time % ELECTOR_PER_MILLION * rate / ELECTOR_PER_MILLION;
}

/* Returns how long a clock takes to advance by a time. It is rounded up, so that no timer fires early by that clock. */
static inline ElectorTime
elector_clock_to_real (ElectorTime time, guint32 kept)
{
  ElectorTime rate = elector_clock_get_rate (kept);

  return kept == 0 ? time : time / rate * ELECTOR_PER_MILLION + (time % rate * ELECTOR_PER_MILLION + rate - 1) / rate;
}

/* Moves the deadlines of running timers when a clock changes its rate. */
static inline void
elector_clock_move_deadlines (ElectorTime *deadlines, guint n, ElectorTime now, guint32 old_rate, guint32 new_rate)
{
  for (guint i = 0; i < n; i++)
    if (deadlines[i] != ELECTOR_NEVER && deadlines[i] > now)
      deadlines[i] = now + elector_clock_to_real (elector_clock_to_local (deadlines[i] - now, old_rate) + 1, new_rate);
}

/* What a clock has shown so far: an immutable list of spans, the newest first, which copies of a state share. NULL is a
 * clock that has always been right. */
typedef struct ElectorClockSpan
{
  ElectorTime time;    /* when it began */
  ElectorTime reading; /* of the clock then */
  ElectorTime sent;    /* If it began with the arrival of a message: when that was sent. Otherwise time. */
  guint32 rate;
  guint8 is_stopped;
  guint8 is_late; /* The message took longer than usual. */

  /* Private. */
  guint8 has_jumped;
  guint8 is_change;    /* It began with a jump, or with another rate. */
  ElectorTime stopped; /* for how long the clock had stood still before */
  ElectorTime flight;  /* how far it advanced while the message was in flight */
  struct ElectorClockSpan *previous;
  const struct ElectorClockSpan *skip;    /* an earlier span, so that a search takes logarithmic time */
  const struct ElectorClockSpan *notable; /* the last earlier span that began with a change or a message */
  guint32 length;                         /* of the list from here on */
  guint32 n_kept;                         /* its length when it was last pruned */
  gatomicrefcount n_references;
} ElectorClockSpan;

/* Begins a span. The clock jumps ahead by next.reading. */
void elector_clock_append (ElectorClockSpan **history, ElectorClockSpan next);

/* Whether a history has grown enough to be worth pruning. */
gboolean elector_clock_is_long (const ElectorClockSpan *history);

/* Replaces a history by a shorter copy. It can still be read within the periods, and summarized from a time in one of
 * them to a time in another. */
void elector_clock_prune (ElectorClockSpan **history, const ElectorRange *periods, guint n_periods);

ElectorClockSpan *elector_clock_ref (ElectorClockSpan *history);
void elector_clock_unref (ElectorClockSpan *history);

ElectorTime elector_clock_read (const ElectorClockSpan *history, ElectorTime time);

/* Returns the last moment at which a clock that never stands still showed at most this reading. */
ElectorTime elector_clock_find (const ElectorClockSpan *history, ElectorTime reading);

/* What has happened to a clock in a period. */
typedef struct
{
  ElectorTime stopped; /* for how long it stood still */
  ElectorTime pauses;  /* the same, but with the whole of a pause that began earlier */
  guint32 slowest;
  guint32 fastest;
  gboolean has_jumped;
  ElectorTime late;       /* the most time that passed on it while one late message was in flight */
  ElectorTime late_delay; /* the delay of that message */
  ElectorTime usual;      /* likewise, for the other messages that were in flight when the period began */
} ElectorClockSummary;

ElectorClockSummary elector_clock_summarize (const ElectorClockSpan *history, ElectorTime since, ElectorTime until);
