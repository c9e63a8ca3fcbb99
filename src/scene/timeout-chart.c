/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/timeout-chart.h"

#include "core/node-ids.h"
#include "core/node-text.h"
#include "core/vocabulary.h"
#include "scene/timeline-scene.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* These are multiples of the font size, which grows with the chart. */
#define GOOD_WIDTH 28.0
#define MIN_WIDTH 22.0
#define FAILOVER_WIDTH 40.0
#define TITLE_HEIGHT 2.2
#define FOOT_HEIGHT 3.0
#define MIN_ROW_HEIGHT 3.0
#define MAX_ROW_HEIGHT 4.8

#define CORNER 3.0

/* --- Measuring --- */

static const ElectorTimerRun *
get_run (GArray *runs, guint i)
{
  return &g_array_index (runs, ElectorTimerRun, i);
}

static void
find_gap (ElectorTimeoutChart *self)
{
  const ElectorHistory *history = elector_trace_get_history (self->trace);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, NULL);
  guint i = elector_history_find_reign (history, self->state->time);

  self->gap.high = self->state->time;
  for (; reigns[i].n_leaders > 0; i--)
    {
      self->gap.high = reigns[i].time;
      self->winner = reigns[i].leader;
      if (i == 0)
        break;
    }
  self->gap.low = reigns[i].time;
}

static gboolean
has_gap (const ElectorTimeoutChart *self)
{
  return self->gap.high > self->gap.low;
}

static gboolean
ends_while_up (const ElectorHistory *history, const ElectorTimerRun *run)
{
  guint n;
  const ElectorHistorySpan *spans = elector_history_get_spans (history, run->node, &n);

  return spans[elector_history_find_span (history, run->node, MAX (run->end - 1, 0))].condition == ELECTOR_CONDITION_UP;
}

/* The race is decided by the winner's last expiry in the gap. Its runs are those that were running then, and those that
 * had expired in vain. The timer of a node that is paused or down takes no part. A gap that was over by since is
 * ignored: the chart then shows the timers that are running. */
void
elector_timeout_chart_init_since (ElectorTimeoutChart *self, ElectorTrace *trace, const ElectorState *state,
                                  guint timer, ElectorTime since)
{
  g_autoptr (GArray) runs = NULL;
  ElectorTime decided;

  *self = (ElectorTimeoutChart) { trace, state, timer, .first_expiry = ELECTOR_NEVER,
                                  .runs = g_array_new (FALSE, FALSE, sizeof (ElectorTimerRun)) };
  find_gap (self);
  if (self->gap.high <= since)
    self->gap = (ElectorRange) { state->time, state->time };
  decided = self->gap.high;
  runs = elector_timeouts_find (trace, self->gap.low, self->gap.high, state->time, G_GUINT64_CONSTANT (1) << timer);
  for (guint i = 0; i < runs->len; i++)
    {
      const ElectorTimerRun *run = get_run (runs, i);

      if (run->node == self->winner && run->fate == ELECTOR_TIMER_EXPIRED && run->end <= self->gap.high)
        decided = run->end;
    }
  for (guint i = 0; i < runs->len; i++)
    {
      const ElectorTimerRun *run = get_run (runs, i);
      gboolean has_expired = run->fate == ELECTOR_TIMER_EXPIRED;

      if ((run->start >= decided && has_gap (self)) || (!has_gap (self) && run->fate != ELECTOR_TIMER_RUNNING)
          || run->end < (has_expired ? self->gap.low : decided)
          || !ends_while_up (elector_trace_get_history (trace), run))
        continue;
      g_array_append_val (self->runs, *run);
      if (has_expired)
        self->first_expiry = MIN (self->first_expiry, run->end);
    }
}

void
elector_timeout_chart_init (ElectorTimeoutChart *self, ElectorTrace *trace, const ElectorState *state, guint timer)
{
  elector_timeout_chart_init_since (self, trace, state, timer, -1);
}

void
elector_timeout_chart_clear (ElectorTimeoutChart *self)
{
  g_clear_pointer (&self->runs, g_array_unref);
}

/* --- Words --- */

static char *
format_title (const ElectorTimeoutChart *self)
{
  /* Translators: the name of a timer, like "election" */
  return g_strdup_printf (_ ("Each node’s %s timeout"),
                          elector_protocol_get_timer_name (self->state->config->protocol, self->timer));
}

static char *
format_gap (const ElectorTimeoutChart *self)
{
  g_autofree char *period = elector_timeline_format_period (self->gap.high - self->gap.low);

  /* Translators: a duration */
  return elector_vocabulary_reword (self->state->config, g_strdup_printf (_ ("%s without a leader"), period));
}

/* Whether a timeout differs from the one that expired first, but is rounded to the same text. */
static gboolean
looks_like_first (const ElectorTimeoutChart *self, const ElectorTimerRun *run, const char *text)
{
  for (const ElectorTimerRun *first = get_run (self->runs, 0); first < get_run (self->runs, self->runs->len); first++)
    {
      g_autofree char *other = elector_timeline_format_timeout (first->due - first->start);

      if (first->end == self->first_expiry && first->due - first->start != run->due - run->start
          && g_str_equal (text, other))
        return TRUE;
    }
  return FALSE;
}

/* Expiries that look simultaneous decide an election, so a rival of the first one says how much later it was. That
 * holds only if all timers ran at once. */
static char *
format_run (const ElectorTimeoutChart *self, const ElectorTimerRun *run)
{
  g_autofree char *timeout = elector_timeline_format_timeout (run->due - run->start);
  g_autofree char *lag = NULL;

  if (run->fate != ELECTOR_TIMER_EXPIRED)
    return g_steal_pointer (&timeout);
  if (get_run (self->runs, self->runs->len - 1)->start >= self->first_expiry)
    return g_strdup_printf (_ ("%s, expired"), timeout);
  if (run->end == self->first_expiry) /* Translators: the duration of a timeout */
    return g_strdup_printf (_ ("%s, expired first"), timeout);
  lag = elector_timeline_format_period (run->end - self->first_expiry);
  if (looks_like_first (self, run, timeout)) /* Translators: the time since another timeout expired */
    return g_strdup_printf (_ ("Expired %s later"), lag);
  /* Translators: the duration of a timeout, and the time since another one expired */
  return g_strdup_printf (_ ("%s, expired %s later"), timeout, lag);
}

char *
elector_timeout_chart_describe (const ElectorTimeoutChart *self)
{
  g_autofree char *title = format_title (self);
  g_autofree char *gap = format_gap (self);
  GString *text = g_string_new (NULL);

  if (has_gap (self))
    g_string_printf (text, "%s. ", gap);
  g_string_append_printf (text, "%s.", title);
  for (guint i = 0; i < self->runs->len; i++)
    {
      g_autofree char *label = format_run (self, get_run (self->runs, i));

      g_string_append_printf (g_string_append_c (text, ' '), _ ("Node %s: %s."),
                              elector_config_name_node (self->state->config, get_run (self->runs, i)->node), label);
    }
  return g_string_free (text, FALSE);
}

/* --- Painting --- */

typedef struct
{
  const ElectorTimeoutChart *chart;
  ElectorPen *pen;
  double em; /* the font size */
  double bar_height;
  ElectorRange span; /* from left to right */
  double left;
  double right;
} Painter;

static double
get_x (const Painter *self, ElectorTime time)
{
  double share = (double) (time - self->span.low) / (double) MAX (self->span.high - self->span.low, 1);

  return round (self->left + CLAMP (share, 0, 1) * (self->right - self->left));
}

static void
paint_bar (const Painter *self, ElectorColor color, double alpha, ElectorRange time, double y, gboolean is_hollow)
{
  double x = get_x (self, time.low);
  double width = get_x (self, time.high) - x - 1;

  if (width > 0)
    self->pen->box (self->pen, color, alpha, x, y - self->bar_height / 2, width, self->bar_height, CORNER, is_hollow);
}

/* Writes above a bar, clear of the line at which the gap begins. Returns FALSE if the text is longer than the bar. */
static gboolean
write_label (const Painter *self, const char *text, gboolean is_strong, ElectorRange time, double y)
{
  const ElectorInk ink = { self->em, is_strong, ELECTOR_COLOR_FOREGROUND, 1 };
  double x = get_x (self, MAX (time.low, self->chart->gap.low)) + 0.4 * self->em;

  if (x + elector_pen_measure (self->pen, text, &ink, NULL) > get_x (self, time.high))
    return FALSE;
  elector_pen_write (self->pen, text, &ink, x, y - self->bar_height / 2 - 0.7 * self->em, 0, G_MAXDOUBLE);
  return TRUE;
}

/* Returns when the node's next run begins, or else the end of the chart. */
static ElectorTime
find_next_start (const Painter *self, const ElectorTimerRun *run)
{
  GArray *runs = self->chart->runs;

  for (const ElectorTimerRun *next = run + 1; next < get_run (runs, runs->len); next++)
    if (next->node == run->node)
      return next->start;
  return self->span.high;
}

/* Whether a run made its node the winner or, before any has expired, is due before all others. */
static gboolean
is_decisive (const ElectorTimeoutChart *self, const ElectorTimerRun *run)
{
  if (self->winner != ELECTOR_NO_NODE || self->first_expiry != ELECTOR_NEVER)
    return run->fate == ELECTOR_TIMER_EXPIRED && run->node == self->winner;
  for (guint i = 0; i < self->runs->len; i++)
    if (get_run (self->runs, i) != run && get_run (self->runs, i)->due <= run->due)
      return FALSE;
  return TRUE;
}

/* A timeout is a gray track, which is filled for as long as its timer ran. */
static void
paint_run (const Painter *self, const ElectorTimerRun *run, double y)
{
  gboolean wins = is_decisive (self->chart, run);
  const ElectorRange whole = { run->start, MAX (run->due, run->end) };
  g_autofree char *label = format_run (self->chart, run);
  g_autofree char *brief = elector_timeline_format_timeout (run->due - run->start);

  paint_bar (self, ELECTOR_COLOR_FOREGROUND, 0.12, whole, y, FALSE);
  paint_bar (self, wins ? ELECTOR_COLOR_FOCUS : ELECTOR_COLOR_FOLLOWER, wins ? 1 : ELECTOR_LINE_ALPHA,
             (ElectorRange) { run->start, run->end }, y, FALSE);
  if (!write_label (self, label, wins, whole, y) && !write_label (self, label, FALSE, whole, y))
    write_label (self, brief, wins, (ElectorRange) { whole.low, find_next_start (self, run) }, y);
}

static gboolean
leads_now (const ElectorTimeoutChart *self, ElectorNodeId node)
{
  return elector_status_leads (&elector_state_get_node (self->state, node)->status);
}

/* The chart ends with the gap. If its winner no longer leads, it goes on, so that it crowns the same node as the stage.
 */
static ElectorTime
get_end (const ElectorTimeoutChart *self)
{
  return self->winner == ELECTOR_NO_NODE || leads_now (self, self->winner) ? self->gap.high : self->state->time;
}

/* Bars end with the chart, except a pause, whose label states its length. */
static ElectorTime
find_bar_end (const ElectorTimeoutChart *self, const ElectorHistorySpan *spans, guint n, guint i)
{
  ElectorTime limit = spans[i].condition == ELECTOR_CONDITION_PAUSED ? self->state->time : get_end (self);

  return i + 1 < n ? MIN (spans[i + 1].time, limit) : limit;
}

/* Paints when a node led, and when it was paused or down. */
static void
paint_conditions (const Painter *self, ElectorNodeId node, double y)
{
  const ElectorHistory *history = elector_trace_get_history (self->chart->trace);
  ElectorTime end = get_end (self->chart);
  guint n;
  const ElectorHistorySpan *spans = elector_history_get_spans (history, node, &n);

  for (guint i = elector_history_find_span (history, node, self->span.low); i < n && spans[i].time < end; i++)
    {
      const ElectorRange time = { spans[i].time, find_bar_end (self->chart, spans, n, i) };
      g_autofree char *period = elector_timeline_format_period (time.high - time.low);
      /* Translators: a duration */
      g_autofree char *paused = g_strdup_printf (_ ("Paused for %s"), period);

      if (spans[i].condition == ELECTOR_CONDITION_UP && spans[i].role == ELECTOR_ROLE_LEADER)
        {
          paint_bar (self, ELECTOR_COLOR_LEADER, 1, time, y, FALSE);
          paint_bar (self, ELECTOR_COLOR_LEADER_EDGE, 1, time, y, TRUE);
        }
      if (spans[i].condition == ELECTOR_CONDITION_UP)
        continue;
      paint_bar (self, ELECTOR_COLOR_OUTLINE, 1, time, y, TRUE);
      if (spans[i].condition == ELECTOR_CONDITION_CRASHED)
        write_label (self, _ ("Down"), FALSE, time, y);
      else if (i + 1 == n || spans[i + 1].time > self->chart->state->time) /* Its length is not known yet. */
        write_label (self, _ ("Still paused"), FALSE, time, y);
      else
        write_label (self, time.low < self->span.low ? _ ("Paused") : paused, time.low == self->chart->gap.low, time,
                     y);
    }
}

static void
paint_row (const Painter *self, ElectorNodeId node, double y)
{
  const ElectorTimeoutChart *chart = self->chart;
  const ElectorInk ink = { 1.25 * self->em, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  ElectorSign crown = elector_sign_for_mark (ELECTOR_MARK_CROWN, round (1.7 * self->em));

  elector_pen_write (self->pen, elector_config_name_node (chart->state->config, node), &ink,
                     self->left - 0.6 * self->em, y, 1, self->left - 0.6 * self->em);
  paint_conditions (self, node, y);
  for (guint i = 0; i < chart->runs->len; i++)
    if (get_run (chart->runs, i)->node == node)
      paint_run (self, get_run (chart->runs, i), y);
  if (get_end (chart) > chart->gap.high ? leads_now (chart, node) : node == chart->winner)
    self->pen->sign (self->pen, &crown, round (get_x (self, get_end (chart)) + 1.2 * self->em), y);
}

static void
paint_gap (const Painter *self, double top, double bottom)
{
  const ElectorInk ink = { 1.15 * self->em, TRUE, ELECTOR_COLOR_FOREGROUND, 1 };
  g_autofree char *text = format_gap (self->chart);
  double left = get_x (self, self->chart->gap.low) - 1;
  double right = get_x (self, self->chart->gap.high);
  double half = elector_pen_measure (self->pen, text, &ink, NULL) / 2;

  elector_pen_fill (self->pen, ELECTOR_COLOR_OUTLINE, 1, left, top, 1, bottom - top + self->em);
  elector_pen_fill (self->pen, ELECTOR_COLOR_OUTLINE, 1, right, top, 1, bottom - top + self->em);
  elector_timeline_paint_dimension (self->pen, ELECTOR_COLOR_FOREGROUND, left, right, round (bottom + self->em / 2),
                                    TRUE, self->chart->winner != ELECTOR_NO_NODE);
  elector_pen_write (self->pen, text, &ink, CLAMP ((left + right) / 2, half, self->right - half), bottom + 2 * self->em,
                     0.5, G_MAXDOUBLE);
}

void
elector_timeout_chart_paint (const ElectorTimeoutChart *self, ElectorPen *pen, double width, double height)
{
  guint n = self->state->config->n_nodes;
  double wanted = CLAMP (elector_pen_get_font_size (pen), width / GOOD_WIDTH, width / MIN_WIDTH);
  double em = fmax (1, floor (fmin (wanted, height / (TITLE_HEIGHT + n * MIN_ROW_HEIGHT + FOOT_HEIGHT))));
  double row = floor (fmin (MAX_ROW_HEIGHT * em, (height - (TITLE_HEIGHT + FOOT_HEIGHT) * em) / n));
  double top = round ((height - n * row + (TITLE_HEIGHT - FOOT_HEIGHT) * em) / 2);
  Painter painter = { self, pen, em, 2 * round (row * 0.19), self->gap, 2.4 * em, width - 2.4 * em };
  g_autofree char *title = format_title (self);

  /* The end of the old leader's tenure is in view. */
  painter.span.low = MAX (0, self->gap.low - (self->gap.high - self->gap.low) / 10);
  for (guint i = 0; i < self->runs->len; i++)
    {
      painter.span.low = MIN (painter.span.low, get_run (self->runs, i)->start);
      painter.span.high = MAX (painter.span.high, get_run (self->runs, i)->due);
    }
  for (guint node = 1; node <= n; node++)
    {
      const ElectorHistory *history = elector_trace_get_history (self->trace);
      guint last = elector_history_find_span (history, (ElectorNodeId) node, get_end (self));
      guint n_spans;
      const ElectorHistorySpan *spans = elector_history_get_spans (history, (ElectorNodeId) node, &n_spans);

      painter.span.high = MAX (painter.span.high, find_bar_end (self, spans, n_spans, last));
    }
  elector_pen_write (pen, title, &(ElectorInk) { em, TRUE, ELECTOR_COLOR_FOREGROUND, 1 }, painter.left,
                     top - TITLE_HEIGHT * em / 2, 0, width - painter.left);
  if (has_gap (self))
    paint_gap (&painter, top, top + n * row);
  for (guint i = 0; i < n; i++)
    paint_row (&painter, (ElectorNodeId) (i + 1), round (top + (i + 0.5) * row + 0.6 * em));
}

/* --- Several runs --- */

static const char *
get_failover_title (void)
{
  return _ ("From the crash to a new leader");
}

static char *
format_failover (const char *label, ElectorTime time)
{
  g_autofree char *period = time != ELECTOR_NEVER ? elector_timeline_format_period (time) : g_strdup (_ ("unknown"));

  return g_strdup_printf (_ ("%s: %s"), label, period);
}

char *
elector_failover_chart_describe (const char *const *labels, const ElectorTime *times, guint n)
{
  GString *text = g_string_new (get_failover_title ());

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *row = format_failover (labels[i], times[i]);

      g_string_append_printf (text, ". %s", row);
    }
  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

void
elector_failover_chart_paint (const char *const *labels, const ElectorTime *times, guint n, ElectorPen *pen,
                              double width, double height)
{
  double wanted = CLAMP (elector_pen_get_font_size (pen), width / FAILOVER_WIDTH, width / GOOD_WIDTH);
  double em = fmax (1, floor (fmin (wanted, height / (TITLE_HEIGHT + n * MIN_ROW_HEIGHT + 1))));
  double row = floor (fmin (MAX_ROW_HEIGHT * em, (height - (TITLE_HEIGHT + 1) * em) / n));
  double top = round ((height - n * row + TITLE_HEIGHT * em) / 2);
  const ElectorInk ink = { em, FALSE, ELECTOR_COLOR_FOREGROUND, 1 };
  ElectorSign crown = elector_sign_for_mark (ELECTOR_MARK_CROWN, round (1.4 * em));
  Painter painter = { NULL, pen, em, 2 * round (row * 0.17), { 0, 0 }, round (1.2 * em), width - 2.4 * em };

  for (guint i = 0; i < n; i++)
    if (times[i] != ELECTOR_NEVER)
      painter.span.high = MAX (painter.span.high, times[i]);
  elector_pen_write (pen, get_failover_title (), &(ElectorInk) { em, TRUE, ELECTOR_COLOR_FOREGROUND, 1 }, painter.left,
                     top - TITLE_HEIGHT * em / 2, 0, width - painter.left);
  elector_pen_fill (pen, ELECTOR_COLOR_OUTLINE, 1, painter.left - 1, top, 1, n * row);
  for (guint i = 0; i < n; i++)
    {
      g_autofree char *text = format_failover (labels[i], times[i]);
      double y = round (top + (i + 0.5) * row + 0.6 * em);

      elector_pen_write (pen, text, &ink, painter.left + 0.4 * em, y - painter.bar_height / 2 - 0.75 * em, 0,
                         width - painter.left - em);
      if (times[i] == ELECTOR_NEVER)
        continue;
      paint_bar (&painter, ELECTOR_COLOR_FOCUS, 1, (ElectorRange) { 0, times[i] }, y, FALSE);
      pen->sign (pen, &crown, get_x (&painter, times[i]) + em, y);
    }
}
