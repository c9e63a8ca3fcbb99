/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "scene/timeline-scene.h"

#include "base/units.h"
#include "core/deciding-values.h"
#include "core/node-ids.h"
#include "core/stores.h"

#include <math.h>
#include <string.h>

/* The width of the names of the rows, the gap above the lanes, and where these begin. */
#define LEFT 40.0

/* LEFT has room for four digits; each further digit of an id takes this much. */
#define DIGIT_WIDTH 8.0
#define GAP 4.0

/* The lowest and the highest row. */
#define ROW_HEIGHT_MIN 3.0
#define ROW_HEIGHT_MAX 92.0

/* A lower row has no room for timers. */
#define ROW_HEIGHT_FOR_TRACKS 8.0
#define BAND_HEIGHT_MAX 20.0

/* Where the height is free: that of a row with one track, what the signs of messages add, and all rows at most. */
#define ROW_HEIGHT 44.0
#define SIGNS_HEIGHT 12.0
#define ROWS_HEIGHT_MAX 800.0

/* From a microsecond over a hundred pixels to an hour in one. */
#define SCALE_MIN 0.01
#define SCALE_MAX ((double) ELECTOR_MAX_DURATION)

/* Free room behind the last record, as a share of the width: when the whole run is shown, and at most. */
#define ROOM_AT_END 0.06
#define ROOM_AT_END_MAX 0.75

#define TICK_DISTANCE 84.0

/* Marks that are nearer to each other than this are drawn as one. */
#define MARK_DISTANCE 9.0

/* To find out what is broken at the left edge, this many marks before it are read. */
#define MAX_MARKS_BACK 512u

/* The scale before anybody has zoomed. */
#define STANDARD_SCALE 1500.0

static void
set_text_scale (ElectorTimelineScene *self, double scale)
{
  self->text_scale = scale;
  self->left = round (LEFT * scale);
  self->ruler_bottom = round (ELECTOR_TIMELINE_RULER_HEIGHT * scale);
  self->marks_bottom = self->ruler_bottom + ELECTOR_TIMELINE_MARKS_HEIGHT;
  self->reigns_bottom = self->marks_bottom + round (ELECTOR_TIMELINE_REIGN_HEIGHT * scale);
  self->top = self->reigns_bottom + GAP;
}

void
elector_timeline_scene_init (ElectorTimelineScene *self)
{
  *self = (ElectorTimelineScene) { .usec_per_pixel = STANDARD_SCALE, .horizon = ELECTOR_NEVER,
                                   .cursor = ELECTOR_NEVER };
  set_text_scale (self, 1);
  elector_timeline_scene_forget (self);
}

/* Lays out a span of a run at a width, and as high as its lanes and timers need. It tells nothing of what comes
 * after the span. choice may be NULL. */
void
elector_timeline_scene_init_for (ElectorTimelineScene *self, ElectorTrace *trace, ElectorRange span,
                                 const ElectorTimelineChoice *choice, double width)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  guint n_tracks = 0;

  elector_timeline_scene_init (self);
  if (choice != NULL)
    self->choice = *choice;
  elector_timeline_scene_fit_text (self, config, MAX (self->choice.text_scale, 1));
  self->end = elector_trace_get_end (trace)->time;
  self->horizon = span.high;
  do
    {
      double row_height;

      n_tracks = MAX (self->n_tracks, 1);
      row_height = ROW_HEIGHT + (n_tracks - 1) * ELECTOR_TIMELINE_TRACK_HEIGHT
                   + (self->choice.hides_messages || self->choice.hides_timers ? 0 : SIGNS_HEIGHT);
      elector_timeline_scene_set_size (self, config->n_nodes, width,
                                       self->top + MIN (config->n_nodes * row_height * self->text_scale, ROWS_HEIGHT_MAX)
                                         + GAP);
      elector_timeline_scene_show (self, span.low, MAX (span.high - span.low, 1));
      elector_timeline_scene_update (self, elector_trace_get_history (trace));
    }
  while (self->n_tracks > n_tracks);
}

void
elector_timeline_scene_clear (ElectorTimelineScene *self)
{
  g_clear_pointer (&self->bands, g_array_unref);
  g_clear_pointer (&self->reigns, g_array_unref);
  g_clear_pointer (&self->arrows, g_array_unref);
  g_clear_pointer (&self->timers, g_array_unref);
  g_clear_pointer (&self->marks, g_array_unref);
  g_clear_pointer (&self->breaks, g_array_unref);
}

/* Makes room for text of this scale, and for the longest id at the left. Returns whether that has changed anything;
 * then set the size again. */
gboolean
elector_timeline_scene_fit_text (ElectorTimelineScene *self, const ElectorConfig *config, double text_scale)
{
  double left = self->left, scale = self->text_scale;

  set_text_scale (self, text_scale);
  for (guint32 id = elector_config_get_id (config, config->n_nodes); id > 9999; id /= 10)
    self->left += round (DIGIT_WIDTH * text_scale);
  return self->left != left || self->text_scale != scale;
}

/* Sets the size, and divides it among the rows. */
void
elector_timeline_scene_set_size (ElectorTimelineScene *self, guint n_nodes, double width, double height)
{
  double room;

  self->n_nodes = MAX (n_nodes, 1);
  self->width = MAX (width, self->left + 1);
  self->height = height;
  room = MAX (height - self->top - GAP, ROW_HEIGHT_MIN);
  self->nodes_per_row = (guint) ceil (self->n_nodes / MAX (1, floor (room / ROW_HEIGHT_MIN)));
  self->n_rows = (self->n_nodes + self->nodes_per_row - 1) / self->nodes_per_row;
  self->row_height = MIN (room / self->n_rows, ROW_HEIGHT_MAX * self->text_scale);
}

/* --- Time --- */

double
elector_timeline_scene_get_x (const ElectorTimelineScene *self, ElectorTime time)
{
  return self->left + (double) (time - self->start) / self->usec_per_pixel;
}

/* The time at x; it may lie before 0. */
ElectorTime
elector_timeline_scene_get_time (const ElectorTimelineScene *self, double x)
{
  return self->start + (ElectorTime) floor ((x - self->left) * self->usec_per_pixel + 0.5);
}

/* Returns how much time is visible. */
ElectorTime
elector_timeline_scene_get_span (const ElectorTimelineScene *self)
{
  return (ElectorTime) ((self->width - self->left) * self->usec_per_pixel);
}

/* Keeps the view between the start of the run and its end, so that there is always something to see. */
static void
stay_in_run (ElectorTimelineScene *self)
{
  double seen = (self->width - self->left) * self->usec_per_pixel;

  self->start = MIN (self->start, self->end - (ElectorTime) (seen * (1 - ROOM_AT_END_MAX)));
  self->start = MAX (self->start, 0);
}

/* Shows the time from start to start + span. */
void
elector_timeline_scene_show (ElectorTimelineScene *self, ElectorTime start, ElectorTime span)
{
  self->usec_per_pixel = CLAMP ((double) span / (self->width - self->left), SCALE_MIN, SCALE_MAX);
  self->start = start;
  stay_in_run (self);
}

/* Zooms in (factor > 1) or out. The time at x stays there. */
void
elector_timeline_scene_zoom (ElectorTimelineScene *self, double x, double factor)
{
  double offset = MAX (x, self->left) - self->left;
  double time = (double) self->start + offset * self->usec_per_pixel;

  self->usec_per_pixel = CLAMP (self->usec_per_pixel / factor, SCALE_MIN, SCALE_MAX);
  self->start = (ElectorTime) (time - offset * self->usec_per_pixel + 0.5);
  stay_in_run (self);
}

/* Moves the view by a distance in pixels, to later times if it is positive. */
void
elector_timeline_scene_pan (ElectorTimelineScene *self, double distance)
{
  self->start += (ElectorTime) (distance * self->usec_per_pixel);
  stay_in_run (self);
}

/* Shows the whole run, which ends at end. */
void
elector_timeline_scene_fit (ElectorTimelineScene *self, ElectorTime end)
{
  self->end = end;
  elector_timeline_scene_show (self, 0, MAX ((ElectorTime) ((double) end * (1 + ROOM_AT_END)), 10 * ELECTOR_MSEC));
}

/* Moves the view if time is not visible or lies beyond limit. Then time comes to place. Both are shares of the width,
 * and place <= limit. Returns whether the view was moved. */
gboolean
elector_timeline_scene_reveal (ElectorTimelineScene *self, ElectorTime time, double place, double limit)
{
  double room = self->width - self->left, x = elector_timeline_scene_get_x (self, time) - self->left;
  ElectorTime before = self->start;

  if (x > room * limit)
    self->start = time - (ElectorTime) (room * place * self->usec_per_pixel);
  else if (x < 0)
    self->start = time - (ElectorTime) (room * (1 - place) * self->usec_per_pixel);
  self->start = MAX (self->start, 0);
  return self->start != before;
}

/* --- Rows --- */

/* Whether the rows have room for timers, below their bands. */
gboolean
elector_timeline_scene_has_tracks (const ElectorTimelineScene *self)
{
  return !self->choice.hides_timers && self->nodes_per_row == 1 && self->row_height >= ROW_HEIGHT_FOR_TRACKS;
}

/* The middle of a row's band. */
double
elector_timeline_scene_get_row_y (const ElectorTimelineScene *self, guint row)
{
  if (elector_timeline_scene_has_tracks (self))
    return self->top + row * self->row_height + MIN (2, floor (self->row_height / 10))
           + elector_timeline_scene_get_band_height (self) / 2;
  return self->top + (row + 0.5) * self->row_height;
}

/* The middle of the row that a node is in. */
double
elector_timeline_scene_get_y (const ElectorTimelineScene *self, ElectorNodeId node)
{
  return elector_timeline_scene_get_row_y (self, (node - 1u) / self->nodes_per_row);
}

/* The height of a band. */
double
elector_timeline_scene_get_band_height (const ElectorTimelineScene *self)
{
  if (self->row_height < 6)
    return MAX (1, floor (self->row_height - 0.5));
  return floor (CLAMP (self->row_height * (elector_timeline_scene_has_tracks (self) ? 0.48 : 0.56), 4,
                       BAND_HEIGHT_MAX * self->text_scale));
}

ElectorTimelineState
elector_timeline_get_state (ElectorRole role, ElectorCondition condition)
{
  static const ElectorTimelineState states[ELECTOR_N_ROLES] = {
    [ELECTOR_ROLE_FOLLOWER] = ELECTOR_TIMELINE_FOLLOWER,
    [ELECTOR_ROLE_PRE_CANDIDATE] = ELECTOR_TIMELINE_PRE_CANDIDATE,
    [ELECTOR_ROLE_CANDIDATE] = ELECTOR_TIMELINE_CANDIDATE,
    [ELECTOR_ROLE_LEADER] = ELECTOR_TIMELINE_LEADER,
  };

  if (condition == ELECTOR_CONDITION_CRASHED)
    return ELECTOR_TIMELINE_CRASHED;
  return condition == ELECTOR_CONDITION_PAUSED ? ELECTOR_TIMELINE_PAUSED : states[role];
}

/* A column of pixels holds what it shows: the higher, the rarer. The lower bits say which one it is. */
#define COLUMN_SHIFT 28
#define COLUMN_INDEX(value) ((value) & ((1u << COLUMN_SHIFT) - 1))

/* Paints a value into the columns that the times from .. to cover, at least one, except where something rarer is. */
static void
paint_columns (const ElectorTimelineScene *self, ElectorTime from, ElectorTime to, guint32 value, guint32 *columns)
{
  double n = ceil (self->width - self->left);
  double low = floor (elector_timeline_scene_get_x (self, from) - self->left);
  double high = floor (elector_timeline_scene_get_x (self, to) - self->left);

  if (high < 0 || low >= n)
    return;
  low = MAX (low, 0);
  high = CLAMP (high, low + 1, n);
  for (guint column = (guint) low; column < (guint) high; column++)
    columns[column] = MAX (columns[column], value);
}

/* Paints what a node was into a row of columns. */
static void
paint_node (const ElectorTimelineScene *self, const ElectorHistory *history, ElectorNodeId node, guint32 *columns)
{
  guint n;
  const ElectorHistorySpan *spans = elector_history_get_spans (history, node, &n);
  ElectorTime stop = MIN (elector_timeline_scene_get_time (self, self->width), self->end);

  for (guint i = elector_history_find_span (history, node, self->start); i < n && spans[i].time <= stop; i++)
    {
      ElectorTimelineState state = elector_timeline_get_state ((ElectorRole) spans[i].role,
                                                               (ElectorCondition) spans[i].condition);

      paint_columns (self, spans[i].time, i + 1 < n ? spans[i + 1].time : self->end,
                     (guint32) state << COLUMN_SHIFT | (self->nodes_per_row == 1 ? i : 0), columns);
    }
}

/* Narrower bands have no room for a value. */
#define MIN_VALUE_WIDTH 36

/* Reads the deciding value with which a node ends the candidacy in one of its spans. */
static void
read_value (ElectorTimelineBand *band, const ElectorHistory *history, guint index)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  guint n, position = G_MAXUINT;
  const ElectorHistorySpan *spans = elector_history_get_spans (history, band->row + 1, &n);
  ElectorTime end = index + 1 < n ? spans[index + 1].time - 1 : elector_trace_get_end (trace)->time;
  ElectorState state = { 0 };
  ElectorLabelValues values;

  if (elector_trace_find_time (trace, end) <= elector_trace_get_first (trace))
    return;
  elector_trace_seek (trace, &state, &position, elector_trace_find_time (trace, end), end);
  values = elector_state_read_node_values (&state, (ElectorNodeId) (band->row + 1));
  g_strlcpy (band->value, values.lines[0], sizeof band->value);
  elector_state_clear (&state);
}

static void
update_bands (ElectorTimelineScene *self, const ElectorHistory *history)
{
  guint n = (guint) ceil (self->width - self->left);
  g_autofree guint32 *columns = g_new (guint32, n + 1);
  const ElectorConfig *config = elector_trace_get_config (elector_history_get_trace (history));
  gboolean has_values = self->n_nodes <= ELECTOR_STAGE_MAX_LABELED_NODES
                        && elector_config_sample_node_values (config).lines[0][0] != '\0';

  for (guint row = 0; row < self->n_rows; row++)
    {
      guint first = row * self->nodes_per_row, stop = MIN (first + self->nodes_per_row, self->n_nodes);

      memset (columns, 0, (n + 1) * sizeof *columns);
      for (guint i = first; i < stop; i++)
        paint_node (self, history, (ElectorNodeId) (i + 1), columns);
      for (guint from = 0, to; from < n; from = to)
        {
          /* The band that the column belongs to. */
          ElectorTimelineBand band = { .row = row, .state = columns[from] >> COLUMN_SHIFT, .x = self->left + from };

          for (to = from + 1; to < n && columns[to] == columns[from]; to++)
            ;
          if (band.state == ELECTOR_TIMELINE_NOTHING)
            continue;
          band.width = to - from;
          if (self->nodes_per_row == 1)
            {
              const ElectorHistorySpan *span =
                elector_history_get_spans (history, row + 1, NULL) + COLUMN_INDEX (columns[from]);

              band.term = span->term;
              band.failed = span->failed;
              band.is_store = elector_config_is_server (config, row + 1);
              if (has_values && band.state == ELECTOR_TIMELINE_CANDIDATE && band.width >= MIN_VALUE_WIDTH)
                read_value (&band, history, COLUMN_INDEX (columns[from]));
            }
          g_array_append_val (self->bands, band);
        }
    }
}

/* --- Who is in charge --- */

static void
add_reigns (ElectorTimelineScene *self, const ElectorHistoryReign *reigns, guint n_reigns, const guint32 *columns,
            guint n)
{
  for (guint from = 0, to; from < n; from = to)
    {
      const ElectorHistoryReign *reign = &reigns[COLUMN_INDEX (columns[from])];
      ElectorTimelineReign seen = { .x = self->left + from };

      for (to = from + 1; to < n && columns[to] == columns[from]; to++)
        ;
      if (columns[from] == 0)
        continue;
      seen.width = to - from;
      seen.n_leaders = reign->n_in_charge;
      seen.leader = reign->n_in_charge == 1 ? reign->leader : ELECTOR_NO_NODE;
      seen.has_old_leader = reign->n_in_charge < reign->n_leaders;
      seen.term = reign->term;
      if (reign->n_in_charge != 1 && reign + 1 < reigns + n_reigns && reign[1].time <= self->horizon)
        seen.duration = reign[1].time - reign->time;
      g_array_append_val (self->reigns, seen);
    }
}

static void
update_reigns (ElectorTimelineScene *self, const ElectorHistory *history)
{
  guint n, n_columns = (guint) ceil (self->width - self->left);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);
  ElectorTime stop = MIN (elector_timeline_scene_get_time (self, self->width), self->end);
  g_autofree guint32 *columns = g_new0 (guint32, n_columns + 1);

  for (guint i = elector_history_find_reign (history, self->start); i < n && reigns[i].time <= stop; i++)
    if (i + 1 == n || reigns[i + 1].time > reigns[i].time)
      paint_columns (self, reigns[i].time, i + 1 < n ? reigns[i + 1].time : self->end,
                     /* the rarest is that nobody leads, then that several do */
                     (reigns[i].n_in_charge == 0 ? 3 : MIN (reigns[i].n_in_charge, 2u)) << COLUMN_SHIFT | i, columns);
  add_reigns (self, reigns, n, columns, n_columns);
}

/* --- Marks --- */

static ElectorMark
get_mark_kind (const ElectorRecord *record)
{
  if (record->kind != ELECTOR_RECORD_VERDICT)
    return ELECTOR_MARK_FAULT;
  if (record->code == ELECTOR_VERDICT_BROKEN_PROMISE)
    return ELECTOR_MARK_BROKEN_PROMISE;
  return record->code == ELECTOR_VERDICT_BROKEN ? ELECTOR_MARK_BROKEN : ELECTOR_MARK_MENDED;
}

static void
add_mark (ElectorTimelineScene *self, const ElectorTimelineMark *mark)
{
  GArray *marks = self->marks;

  if (marks->len > 0)
    {
      ElectorTimelineMark *last = &g_array_index (marks, ElectorTimelineMark, marks->len - 1);

      if (mark->x - last->x < MARK_DISTANCE)
        {
          if (mark->kind > last->kind)
            *last = *mark;
          return;
        }
    }
  g_array_append_val (marks, *mark);
}

/* Adds the time during which the worst verdict was this one. */
static void
add_break (ElectorTimelineScene *self, ElectorVerdict verdict, ElectorTime from, ElectorTime to)
{
  ElectorTimelineBreak seen = { .promise = verdict == ELECTOR_VERDICT_BROKEN_PROMISE };
  double right;

  if (verdict < ELECTOR_VERDICT_BROKEN || to <= from)
    return;
  seen.x = MAX (elector_timeline_scene_get_x (self, from), self->left);
  right = MIN (elector_timeline_scene_get_x (self, to), self->width);
  seen.width = MAX (right - seen.x, 1);
  if (right >= self->left)
    g_array_append_val (self->breaks, seen);
}

static ElectorVerdict
get_worst (const ElectorVerdict *verdicts)
{
  ElectorVerdict worst = ELECTOR_VERDICT_HOLDS;

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    worst = MAX (worst, verdicts[i]);
  return worst;
}

static void
update_marks (ElectorTimelineScene *self, const ElectorHistory *history)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  guint n, first = 0;
  const guint32 *marks = elector_history_get_marks (history, &n);
  ElectorTime stop = elector_timeline_scene_get_time (self, self->width), since = 0;
  ElectorVerdict verdicts[ELECTOR_N_PROPERTIES] = { ELECTOR_VERDICT_HOLDS };

  for (guint step = 1u << 31; step > 0; step /= 2)
    if (first + step <= n && elector_trace_get_record (trace, marks[first + step - 1])->time < self->start)
      first += step;
  for (guint i = first > MAX_MARKS_BACK ? first - MAX_MARKS_BACK : 0; i < n; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, marks[i]);
      ElectorTimelineMark mark = { .position = marks[i], .kind = get_mark_kind (record) };
      ElectorVerdict before = get_worst (verdicts);

      if (record->time > stop)
        break;
      mark.x = elector_timeline_scene_get_x (self, record->time);
      if (i >= first)
        add_mark (self, &mark);
      if (record->kind != ELECTOR_RECORD_VERDICT)
        continue;
      verdicts[record->detail] = (ElectorVerdict) record->code;
      if (get_worst (verdicts) != before)
        {
          add_break (self, before, since, record->time);
          since = record->time;
        }
    }
  add_break (self, get_worst (verdicts), since, self->end);
}

/* --- Ruler --- */

/* The distance between ticks: a round number of microseconds, seconds or minutes. */
static ElectorTime
find_tick_step (double usec)
{
  static const ElectorTime round_seconds[] = { 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600 };
  ElectorTime step = 1;

  if (usec > ELECTOR_SEC / 2)
    {
      for (gsize i = 0; i < G_N_ELEMENTS (round_seconds); i++)
        if ((double) (round_seconds[i] * ELECTOR_SEC) >= usec)
          return round_seconds[i] * ELECTOR_SEC;
      return (ElectorTime) ceil (usec / ELECTOR_MAX_DURATION) * ELECTOR_MAX_DURATION;
    }
  while ((double) step * 10 < usec)
    step *= 10;
  return (double) step >= usec ? step : (double) step * 2 >= usec ? step * 2 : (double) step * 5 >= usec ? step * 5
                                                                                                          : step * 10;
}

/* Returns the label of a tick, as precise as the distance between ticks requires. */
char *
elector_timeline_scene_format_tick (const ElectorTimelineScene *self, ElectorTime time)
{
  int seconds = (int) (time / ELECTOR_SEC), usec = (int) (time % ELECTOR_SEC);

  if (self->tick_step % ELECTOR_SEC == 0)
    return g_strdup_printf ("%d s", seconds);
  if (self->tick_step % (100 * ELECTOR_MSEC) == 0)
    return elector_localize_decimals (g_strdup_printf ("%d.%d s", seconds, usec / 100000));
  if (self->tick_step % ELECTOR_MSEC == 0)
    return elector_format_seconds (time);
  return elector_localize_decimals (g_strdup_printf ("%d.%06d s", seconds, usec));
}

/* --- All of it --- */

/* Forgets what is visible, until the next update. */
void
elector_timeline_scene_forget (ElectorTimelineScene *self)
{
  elector_timeline_scene_clear (self);
  self->bands = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineBand));
  self->reigns = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineReign));
  self->arrows = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineArrow));
  self->timers = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineTimer));
  self->marks = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineMark));
  self->breaks = g_array_new (FALSE, FALSE, sizeof (ElectorTimelineBreak));
}

/* Finds what is visible. */
void
elector_timeline_scene_update (ElectorTimelineScene *self, const ElectorHistory *history)
{
  elector_timeline_scene_forget (self);
  self->end = elector_trace_get_end (elector_history_get_trace (history))->time;
  self->tick_step = find_tick_step (TICK_DISTANCE * self->text_scale * self->usec_per_pixel);
  update_bands (self, history);
  update_reigns (self, history);
  update_marks (self, history);
  elector_timeline_scene_update_timers (self, elector_history_get_trace (history));
  if (!self->choice.hides_messages)
    elector_timeline_scene_update_messages (self, history);
}

static gboolean
hit_arrow (const ElectorTimelineScene *self, double x, double y, ElectorTimelineHit *hit)
{
  double best = ELECTOR_TIMELINE_REACH;

  for (guint i = 0; i < self->arrows->len; i++)
    {
      const ElectorTimelineArrow *arrow = &g_array_index (self->arrows, ElectorTimelineArrow, i);
      double distance = elector_segment_get_distance (&arrow->line, x, y);

      if (distance < best)
        {
          gboolean at_end = hypot (x - arrow->line.end.x, y - arrow->line.end.y)
                            < hypot (x - arrow->line.start.x, y - arrow->line.start.y);

          best = distance;
          hit->kind = arrow->faint ? ELECTOR_TIMELINE_HIT_FAINT : ELECTOR_TIMELINE_HIT_ARROW;
          hit->index = i;
          hit->position = at_end && arrow->end != ELECTOR_NO_RECORD ? arrow->end : arrow->sent;
        }
    }
  return best < ELECTOR_TIMELINE_REACH;
}

static void
hit_mark (const ElectorTimelineScene *self, double x, ElectorTimelineHit *hit)
{
  double best = ELECTOR_TIMELINE_REACH + 1;

  for (guint i = 0; i < self->marks->len; i++)
    {
      const ElectorTimelineMark *mark = &g_array_index (self->marks, ElectorTimelineMark, i);

      if (fabs (mark->x - x) < best)
        {
          best = fabs (mark->x - x);
          *hit = (ElectorTimelineHit) { ELECTOR_TIMELINE_HIT_MARK, i, mark->position };
        }
    }
}

static gboolean
hit_timer (const ElectorTimelineScene *self, double x, double y, ElectorTimelineHit *hit)
{
  for (guint i = 0; i < self->timers->len; i++)
    {
      const ElectorTimelineTimer *bar = &g_array_index (self->timers, ElectorTimelineTimer, i);

      if (x >= bar->x && x <= bar->right + ELECTOR_TIMELINE_REACH
          && fabs (y - elector_timeline_scene_get_timer_y (self, bar)) < MIN (ELECTOR_TIMELINE_REACH, self->row_height / 4))
        {
          *hit = (ElectorTimelineHit) { .kind = ELECTOR_TIMELINE_HIT_TIMER, .index = i };
          return TRUE;
        }
    }
  return FALSE;
}

/* Finds what is at a place. */
ElectorTimelineHit
elector_timeline_scene_hit (const ElectorTimelineScene *self, double x, double y)
{
  ElectorTimelineHit hit = { .kind = ELECTOR_TIMELINE_HIT_NOTHING };

  if (y < self->ruler_bottom || y >= self->height)
    return hit;
  if (y < self->marks_bottom)
    {
      hit_mark (self, x, &hit);
      return hit;
    }
  for (guint i = 0; i < self->reigns->len && y < self->reigns_bottom; i++)
    {
      const ElectorTimelineReign *reign = &g_array_index (self->reigns, ElectorTimelineReign, i);

      if (x >= reign->x && x < reign->x + reign->width)
        return (ElectorTimelineHit) { .kind = ELECTOR_TIMELINE_HIT_REIGN, .index = i };
    }
  if (y < self->top || (x >= self->left && hit_arrow (self, x, y, &hit) && hit.kind == ELECTOR_TIMELINE_HIT_ARROW))
    return hit;
  if ((x >= self->left && hit_timer (self, x, y, &hit)) || hit.kind == ELECTOR_TIMELINE_HIT_FAINT)
    return hit;
  hit.index = (guint) ((y - self->top) / self->row_height);
  if (hit.index < self->n_rows)
    hit.kind = ELECTOR_TIMELINE_HIT_ROW;
  return hit;
}
