/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/timeline-scale.h"

#include "trace/beats.h"

#include <math.h>

/* A fold is drawn as this share of its threshold, and grows by so much more whenever its duration doubles. Just beyond
 * the threshold it closes at this rate, so that the bar does not jump while a run plays. */
#define FOLD_SHARE 0.4
#define FOLD_GROWTH 0.04
#define FOLD_RATE 5.0

/* A folded period is this much wider than every shorter one that is not folded, if it is that much longer. */
#define FOLD_LEAD 1.2

#define N_BISECTIONS 40

static ElectorBarPeriod *
get (GArray *periods, guint i)
{
  return &g_array_index (periods, ElectorBarPeriod, i);
}

static double
get_duration (const ElectorBarPeriod *period)
{
  return (double) (period->end - period->begin);
}

static void
init_periods (ElectorTimeScale *self, ElectorTrace *trace, ElectorTime end, double width)
{
  guint n;
  const ElectorHistoryReign *reigns = elector_history_get_reigns (elector_trace_get_history (trace), &n);

  *self = (ElectorTimeScale) { .periods = g_array_new (FALSE, FALSE, sizeof (ElectorBarPeriod)),
                               .folds = g_array_new (FALSE, FALSE, sizeof (ElectorBarPeriod)),
                               .width = MAX (width, 0) };
  for (guint i = 0; i < n; i++)
    {
      ElectorBarPeriod period = { .begin = reigns[i].time,
                                  .end = i + 1 < n ? MIN (reigns[i + 1].time, end) : end,
                                  .leader = reigns[i].leader,
                                  .n_leaders = reigns[i].n_current,
                                  .gap = reigns[i].gap,
                                  .has_old_leader = reigns[i].n_current < reigns[i].n_leaders };

      period.length = get_duration (&period);
      if (period.length > 0)
        g_array_append_val (self->periods, period);
    }
}

/* --- Folds --- */

static void
fold_if_long (ElectorTimeScale *self, ElectorBarPeriod *period, ElectorTime begin, ElectorTime end, double threshold)
{
  ElectorBarPeriod fold = { .begin = begin, .end = end };
  double ratio = get_duration (&fold) / threshold;

  if (ratio <= 1)
    return;
  fold.length =
      threshold * (FOLD_SHARE + FOLD_GROWTH * log2 (ratio) + (1 - FOLD_SHARE) * exp (FOLD_RATE * (1 - ratio)));
  period->length -= get_duration (&fold) - fold.length;
  period->n_folds++;
  g_array_append_val (self->folds, fold);
}

/* A stretch is calm if it has no key event and no change of leader. */
static void
find_folds (ElectorTimeScale *self, ElectorTrace *trace)
{
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  ElectorTime timeout = elector_config_get_leader_timeout (elector_trace_get_config (trace));
  double threshold = ELECTOR_FOLD_TIMEOUTS * (double) timeout;
  guint next = 0, n_beats = elector_beats_get_length (beats);
  ElectorTime calm_since = 0;

  for (guint i = 0; i < self->periods->len; i++)
    {
      ElectorBarPeriod *period = get (self->periods, i);

      period->first_fold = self->folds->len;
      calm_since = MAX (calm_since, period->begin);
      for (; next < n_beats && elector_beats_get (beats, next)->time < period->end; next++)
        {
          const ElectorBeat *beat = elector_beats_get (beats, next);

          fold_if_long (self, period, calm_since, beat->time, threshold);
          calm_since = MAX (calm_since, MAX (beat->time, beat->last_time));
        }
      fold_if_long (self, period, calm_since, period->end, threshold);
    }
}

static int
compare_durations (gconstpointer a, gconstpointer b)
{
  double one = get_duration (*(ElectorBarPeriod *const *) a), other = get_duration (*(ElectorBarPeriod *const *) b);

  return (one > other) - (one < other);
}

/* Opens the folds of each period until it is drawn at least as long as every shorter period. */
static void
keep_order (ElectorTimeScale *self)
{
  g_autoptr (GPtrArray) sorted = g_ptr_array_sized_new (self->periods->len);
  double longest = 0, unfolded = 0;

  for (guint i = 0; i < self->periods->len; i++)
    g_ptr_array_add (sorted, get (self->periods, i));
  g_ptr_array_sort (sorted, compare_durations);
  for (guint i = 0; i < sorted->len; i++)
    {
      ElectorBarPeriod *period = sorted->pdata[i];

      if (period->n_folds == 0)
        unfolded = period->length;
      longest = MAX (longest, MIN (FOLD_LEAD * unfolded, get_duration (period)));
      for (guint j = 0; j < period->n_folds && period->length < longest; j++)
        {
          ElectorBarPeriod *fold = get (self->folds, period->first_fold + j);
          double share = (longest - period->length) / (get_duration (period) - period->length);

          fold->length += share * (get_duration (fold) - fold->length);
        }
      longest = period->length = MAX (period->length, longest);
    }
}

/* --- Places --- */

/* Places the periods at a scale, and returns their total width. They have whole pixels unless there are too many. */
static double
place_periods (ElectorTimeScale *self, double pixels_per_usec, double min_width)
{
  double x = 0;

  self->pixels_per_usec = pixels_per_usec;
  for (guint i = 0; i < self->periods->len; i++)
    {
      ElectorBarPeriod *period = get (self->periods, i);
      double width = period->length * pixels_per_usec;

      period->x = x;
      period->width = min_width > 1 ? MAX (round (width), min_width) : width;
      x += period->width;
    }
  return x;
}

/* The scale of a run up to end, which fills the width. */
void
elector_time_scale_init (ElectorTimeScale *self, ElectorTrace *trace, ElectorTime end, double width)
{
  double low = 0, high, min_width, length = 0;

  init_periods (self, trace, end, width);
  if (self->periods->len == 0)
    return;
  find_folds (self, trace);
  if (self->folds->len > 0)
    keep_order (self);
  for (guint i = 0; i < self->periods->len; i++)
    length += get (self->periods, i)->length;
  min_width = MIN (ELECTOR_PERIOD_MIN_WIDTH, floor (self->width / 2 / self->periods->len));
  high = 2 * self->width / length;
  for (guint i = 0; i < N_BISECTIONS; i++)
    if (place_periods (self, (low + high) / 2, min_width) <= self->width)
      low = (low + high) / 2;
    else
      high = (low + high) / 2;
  place_periods (self, low, min_width);
  for (guint i = 0; i < self->folds->len; i++)
    {
      ElectorBarPeriod *fold = get (self->folds, i);

      fold->x = elector_time_scale_get_x (self, fold->begin);
      fold->width = elector_time_scale_get_x (self, fold->end) - fold->x;
    }
}

/* A scale without exceptions, on which runs can be compared. The width stands for the time up to horizon. */
void
elector_time_scale_init_linear (ElectorTimeScale *self, ElectorTrace *trace, ElectorTime end, ElectorTime horizon,
                                double width)
{
  init_periods (self, trace, end, width);
  self->is_linear = TRUE;
  place_periods (self, self->width / (double) MAX (horizon, 1), 0);
}

void
elector_time_scale_clear (ElectorTimeScale *self)
{
  g_clear_pointer (&self->periods, g_array_unref);
  g_clear_pointer (&self->folds, g_array_unref);
}

/* Times after the end of the last period are at that end, unless the scale is linear. */
double
elector_time_scale_get_x (const ElectorTimeScale *self, ElectorTime time)
{
  const ElectorBarPeriod *period;
  double length;

  if (self->is_linear)
    return (double) time * self->pixels_per_usec;
  if (self->periods->len == 0)
    return 0;
  period = get (self->periods, ELECTOR_BISECT (i, 1, self->periods->len, get (self->periods, i)->begin <= time) - 1);
  if (time >= period->end)
    return period->x + period->width;
  length = (double) (time - period->begin);
  for (guint i = 0; i < period->n_folds; i++)
    {
      const ElectorBarPeriod *fold = get (self->folds, period->first_fold + i);

      length -=
          CLAMP ((double) (time - fold->begin) / get_duration (fold), 0, 1) * (get_duration (fold) - fold->length);
    }
  return period->x + period->width * length / period->length;
}

/* Returns the first time that is not left of x, or else the last time of the scale. */
ElectorTime
elector_time_scale_get_time (const ElectorTimeScale *self, double x)
{
  ElectorTime low = 0, high = self->periods->len > 0 ? get (self->periods, self->periods->len - 1)->end : 0;

  if (self->is_linear)
    return self->width > 0 ? llround (CLAMP (x, 0, self->width) / self->pixels_per_usec) : 0;
  while (low < high)
    if (elector_time_scale_get_x (self, low + (high - low) / 2) < x)
      low += (high - low) / 2 + 1;
    else
      high = low + (high - low) / 2;
  return low;
}

/* --- The mark of a fold --- */

static void
draw_fold (const ElectorSign *self, cairo_t *cr, const ElectorPalette *palette)
{
  const double half_gap = 2.5, half = self->size / 2, slant = half * 0.35;

  cairo_move_to (cr, slant - half_gap, -half);
  cairo_line_to (cr, slant + half_gap, -half);
  cairo_line_to (cr, half_gap - slant, half);
  cairo_line_to (cr, -half_gap - slant, half);
  elector_palette_set_source (palette, cr, ELECTOR_COLOR_BACKGROUND, 1);
  cairo_fill (cr);
  for (int side = -1; side <= 1; side += 2)
    {
      cairo_move_to (cr, side * half_gap + slant, -half);
      cairo_line_to (cr, side * half_gap - slant, half);
    }
  elector_palette_set_source (palette, cr, self->color, 1);
  cairo_set_line_width (cr, 1.25);
  cairo_stroke (cr);
}

/* A slanted cut through the bar, as on a broken axis. */
ElectorSign
elector_time_scale_get_fold_sign (double height)
{
  return (ElectorSign) { .draw = draw_fold, .size = height, .reach = height / 2 + 1, .color = ELECTOR_COLOR_DIM };
}
