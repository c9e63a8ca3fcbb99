/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/clock.h"

/* A history is pruned when it has this many spans, and this many times as many as it kept the last time. */
#define MIN_PRUNED_LENGTH 256
#define GROWTH_FACTOR 4

static guint32
get_length (const ElectorClockSpan *span)
{
  return span != NULL ? span->length : 0;
}

static gboolean
is_notable (const ElectorClockSpan *span)
{
  return span->is_change || span->sent < span->time;
}

/* The skips have the lengths of skew binary numbers, as in Myers's applicative random-access stack. */
static void
push (ElectorClockSpan **history, ElectorClockSpan span)
{
  ElectorClockSpan *last = *history;
  const ElectorClockSpan *skip = last != NULL ? last->skip : NULL;

  span.previous = last;
  span.length = get_length (last) + 1;
  span.skip = skip != NULL && last->length - skip->length == skip->length - get_length (skip->skip) ? skip->skip : last;
  span.notable = last == NULL || is_notable (last) ? last : last->notable;
  g_atomic_ref_count_init (&span.n_references);
  *history = g_memdup2 (&span, sizeof span);
}

/* Returns the span of a time, or NULL if the time lies before the first. */
static const ElectorClockSpan *
find_span (const ElectorClockSpan *span, ElectorTime time)
{
  while (span != NULL && span->time > time)
    span = span->skip != NULL && span->skip->time > time ? span->skip : span->previous;
  return span;
}

/* Returns for how long the clock has stood still up to a time in a span. */
static ElectorTime
count_stopped (const ElectorClockSpan *span, ElectorTime time)
{
  return span != NULL ? span->stopped + (span->is_stopped ? time - span->time : 0) : 0;
}

void
elector_clock_append (ElectorClockSpan **history, ElectorClockSpan next)
{
  const ElectorClockSpan *last = *history;

  next.has_jumped = next.reading > 0;
  next.is_change = next.has_jumped || next.rate != (last != NULL ? last->rate : ELECTOR_PER_MILLION);
  next.reading += elector_clock_read (last, next.time);
  next.stopped = count_stopped (last, next.time);
  next.flight = next.reading - elector_clock_read (last, next.sent);
  next.n_kept = last != NULL ? last->n_kept : 0;
  push (history, next);
}

gboolean
elector_clock_is_long (const ElectorClockSpan *history)
{
  return history != NULL && history->length >= MAX (MIN_PRUNED_LENGTH, GROWTH_FACTOR * history->n_kept);
}

/* Outside the periods, a summary needs the changes, and each late message that took longer than all after it. */
void
elector_clock_prune (ElectorClockSpan **history, const ElectorRange *periods, guint n_periods)
{
  g_autoptr (GPtrArray) kept = g_ptr_array_new ();
  ElectorClockSpan *copy = NULL;
  ElectorTime end = ELECTOR_NEVER;
  ElectorTime longest = 0;

  for (ElectorClockSpan *span = *history; span != NULL; end = span->time, span = span->previous)
    {
      gboolean is_needed = span->is_change || (span->is_late && span->flight > longest);

      for (guint i = 0; i < n_periods; i++)
        is_needed |= span->sent <= periods[i].high && end >= periods[i].low;
      if (is_needed)
        g_ptr_array_add (kept, span);
      longest = MAX (longest, span->is_late ? span->flight : 0);
    }
  for (guint i = kept->len; i > 0; i--)
    {
      push (&copy, *(const ElectorClockSpan *) kept->pdata[i - 1]);
      copy->n_kept = kept->len;
    }
  elector_clock_unref (*history);
  *history = copy;
}

ElectorClockSpan *
elector_clock_ref (ElectorClockSpan *history)
{
  if (history != NULL)
    g_atomic_ref_count_inc (&history->n_references);
  return history;
}

void
elector_clock_unref (ElectorClockSpan *history)
{
  while (history != NULL && g_atomic_ref_count_dec (&history->n_references))
    {
      ElectorClockSpan *previous = history->previous;

      g_free (history);
      history = previous;
    }
}

ElectorTime
elector_clock_read (const ElectorClockSpan *history, ElectorTime time)
{
  const ElectorClockSpan *span = find_span (history, time);

  if (span == NULL)
    return time;
  return span->reading + (span->is_stopped ? 0 : elector_clock_to_local (time - span->time, span->rate));
}

ElectorTime
elector_clock_find (const ElectorClockSpan *history, ElectorTime reading)
{
  ElectorTime end = ELECTOR_NEVER;

  for (; history != NULL && history->reading > reading; history = history->previous)
    end = history->time;
  if (history == NULL)
    return MIN (reading, end);
  return MIN (history->time + elector_clock_to_real (reading - history->reading, history->rate), end);
}

/* zero is the reading at the time since. */
static void
add_message (ElectorClockSummary *self, const ElectorClockSpan *span, ElectorTime since, ElectorTime zero)
{
  ElectorTime passed = MIN (span->flight, span->reading - zero);

  if (span->is_late && passed > self->late)
    {
      self->late = passed;
      self->late_delay = span->time - span->sent;
    }
  else if (!span->is_late && span->sent <= since)
    self->usual = MAX (self->usual, passed);
}

ElectorClockSummary
elector_clock_summarize (const ElectorClockSpan *history, ElectorTime since, ElectorTime until)
{
  const ElectorClockSpan *first = find_span (history, since);
  const ElectorClockSpan *last = find_span (history, until);
  ElectorTime zero = elector_clock_read (first, since);
  guint32 rate = first != NULL ? first->rate : ELECTOR_PER_MILLION;
  ElectorClockSummary self = { .slowest = MIN (rate, ELECTOR_PER_MILLION), .fastest = MAX (rate, ELECTOR_PER_MILLION) };

  self.stopped = count_stopped (last, until) - count_stopped (first, since);
  self.pauses = count_stopped (last, until) - (first != NULL ? first->stopped : 0);
  for (const ElectorClockSpan *span = last; span != NULL && span->time >= since; span = span->notable)
    {
      self.slowest = MIN (self.slowest, span->rate);
      self.fastest = MAX (self.fastest, span->rate);
      self.has_jumped |= span->has_jumped;
      if (span->sent < span->time && span->time > since)
        add_message (&self, span, since, zero);
    }
  return self;
}
