/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "core/clock.h"

void
elector_clock_append (ElectorClockSpan **history, ElectorClockSpan next)
{
  next.previous = *history;
  next.has_jumped = next.reading > 0;
  next.reading += elector_clock_read (*history, next.time);
  g_atomic_ref_count_init (&next.n_references);
  *history = g_memdup2 (&next, sizeof next);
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
  while (history != NULL && history->time > time)
    history = history->previous;
  if (history == NULL)
    return time;
  return history->reading + (history->rate != 0 ? elector_clock_to_local (time - history->time, history->rate) : 0);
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

static void
add_message (ElectorClockSummary *self, const ElectorClockSpan *span, ElectorTime since)
{
  ElectorTime passed = span->reading - elector_clock_read (span, MAX (span->sent, since));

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
  ElectorClockSummary self = { .slowest = ELECTOR_PER_MILLION, .fastest = ELECTOR_PER_MILLION };

  for (ElectorTime end = until; history != NULL && end >= since; history = history->previous)
    {
      if (history->time > until)
        continue;
      if (history->rate == 0)
        {
          self.stopped += end - MAX (history->time, since);
          self.pauses += end - history->time;
        }
      else
        {
          self.slowest = MIN (self.slowest, history->rate);
          self.fastest = MAX (self.fastest, history->rate);
        }
      self.has_jumped |= history->has_jumped && history->time >= since;
      if (history->sent < history->time && history->time > since)
        add_message (&self, history, since);
      end = history->time;
    }
  return self;
}
