/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The messages on a timeline. A part of the scene. */

#include "scene/timeline-scene.h"

#include "base/rng.h"
#include "core/deciding-values.h"

#include <math.h>

/* Routine messages like heartbeats are faint if there is more than one on this many pixels. */
#define ROUTINE_DISTANCE 30.0

/* Arrows carry the sign of their message if they are this long, and if a picture of the usual width has at most this
 * many. */
#define SIGN_LENGTH 34.0
#define MAX_SIGNS 48
#define USUAL_WIDTH 900.0

/* The most that a character of a value takes, and the height of a value. */
#define VALUE_LETTER_WIDTH 7.7
#define VALUE_HEIGHT 18.0

/* Routine messages, or the others. */
typedef struct
{
  guint count;
  guint share; /* only one of so many is shown: a power of two, so that few appear or vanish when time passes */
  gboolean faint;
} Group;

static gboolean
is_sent (const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_SEND || record->kind == ELECTOR_RECORD_DUPLICATE;
}

/* Where signs lie between the band of a row and that of the next: below the timers if there is room. */
static double
get_space_y (const ElectorTimelineScene *self, guint row)
{
  double space = self->row_height - elector_timeline_scene_get_band_height (self);
  double tracks = elector_timeline_scene_has_tracks (self) ? MAX (self->n_tracks, 1) * ELECTOR_TIMELINE_TRACK_HEIGHT : 0;

  return elector_timeline_scene_get_row_y (self, row) + self->row_height / 2
         + CLAMP (space - ELECTOR_TIMELINE_MESSAGE_SIZE - 4, 0, tracks) / 2;
}

static gboolean
lies_on_timer (const ElectorTimelineScene *self, ElectorPoint sign)
{
  const double reach = ELECTOR_TIMELINE_MESSAGE_SIZE / 2 + 4;

  for (guint i = 0; i < self->timers->len; i++)
    {
      const ElectorTimelineTimer *bar = &g_array_index (self->timers, ElectorTimelineTimer, i);

      if (sign.x > bar->x - reach && sign.x < (bar->margin > 0 ? bar->free_right : bar->right) + reach
          && fabs (sign.y - elector_timeline_scene_get_timer_y (self, bar)) < reach)
        return TRUE;
    }
  return FALSE;
}

/* Moves the end of a lost message out of the band that would hide it, toward its sender. */
static void
show_loss (const ElectorTimelineScene *self, ElectorSegment *line)
{
  double first = elector_timeline_scene_get_row_y (self, 0), side = line->end.y > line->start.y ? -1 : 1;
  double lane = first + round ((line->end.y - first) / self->row_height) * self->row_height;
  double reach = MIN ((elector_timeline_scene_get_band_height (self) + ELECTOR_TIMELINE_MESSAGE_SIZE) / 2 - 1,
                      self->row_height / 2);

  if (fabs (line->start.y - lane) < reach)
    side = -side;
  if (fabs (line->end.y - lane) < reach)
    line->end.y = lane + side * reach;
}

/* Puts the sign between two bands, near the middle of the line, if there is room. */
static void
place_sign (const ElectorTimelineScene *self, ElectorTimelineArrow *arrow)
{
  const ElectorSegment *line = &arrow->line;
  double y = elector_segment_get_point (line, 0.51).y, share;
  double length = hypot (line->end.x - line->start.x, line->end.y - line->start.y);

  y = get_space_y (self, (guint) MAX (0, round ((y - get_space_y (self, 0)) / self->row_height)));
  if (line->end.y == line->start.y)
    return;
  share = (y - line->start.y) / (line->end.y - line->start.y);
  arrow->sign = elector_segment_get_point (line, share);
  arrow->has_sign = share > 0 && (1 - share) * length >= ELECTOR_TIMELINE_MESSAGE_SIZE
                    && arrow->sign.x >= self->left + ELECTOR_TIMELINE_MESSAGE_SIZE / 2
                    && length >= SIGN_LENGTH
                    && self->row_height - elector_timeline_scene_get_band_height (self) >= ELECTOR_TIMELINE_MESSAGE_SIZE;
}

/* Takes away the signs that would lie on timers or on each other, or all if there are too many. */
static void
thin_out_signs (ElectorTimelineScene *self)
{
  ElectorTimelineArrow *arrows = (ElectorTimelineArrow *) (gpointer) self->arrows->data;
  guint n_clear = 0;

  for (guint i = 0; i < self->arrows->len; i++)
    n_clear += !arrows[i].faint;
  for (guint i = 0; i < self->arrows->len; i++)
    {
      arrows[i].has_sign &= !arrows[i].faint && n_clear * USUAL_WIDTH / self->width <= MAX_SIGNS
                            && !lies_on_timer (self, arrows[i].sign);
      for (guint j = 0; j < i && arrows[i].has_sign; j++)
        arrows[i].has_sign = !arrows[j].has_sign
                             || hypot (arrows[i].sign.x - arrows[j].sign.x, arrows[i].sign.y - arrows[j].sign.y)
                                  >= ELECTOR_TIMELINE_MESSAGE_SIZE;
    }
}

static double
get_sign_width (const char *value)
{
  return *value != '\0' ? (g_utf8_strlen (value, -1) + 1) * VALUE_LETTER_WIDTH : ELECTOR_TIMELINE_MESSAGE_SIZE;
}

static gboolean
has_room_for_value (const ElectorTimelineScene *self, const ElectorTimelineArrow *arrow, const char *value)
{
  const ElectorTimelineArrow *arrows = (const ElectorTimelineArrow *) (gpointer) self->arrows->data;
  double half = get_sign_width (value) / 2;

  for (const ElectorTimelineArrow *other = arrows; other < arrows + self->arrows->len; other++)
    if (other != arrow && other->has_sign && fabs (other->sign.y - arrow->sign.y) < VALUE_HEIGHT
        && fabs (other->sign.x - arrow->sign.x) < half + get_sign_width (other->value) / 2 - 2)
      return FALSE;
  return *value != '\0' && strlen (value) < sizeof arrow->value && arrow->sign.x - half >= self->left
         && arrow->sign.x + half <= self->width;
}

/* Replaces each sign by the longest form of its message's value that has room, or leaves it out if none has. */
static void
add_values (ElectorTimelineScene *self, ElectorTrace *trace)
{
  const ElectorConfig *config = elector_trace_get_config (trace);

  for (guint i = 0; i < self->arrows->len; i++)
    {
      ElectorTimelineArrow *arrow = &g_array_index (self->arrows, ElectorTimelineArrow, i);
      ElectorMessageValues values;
      const char *forms[] = { values.text, values.brief, "" };

      if (!arrow->has_sign)
        continue;
      values = elector_config_read_message_values (config, arrow->type, elector_trace_get_record (trace, arrow->sent)->c);
      if (values.about != ELECTOR_NO_NODE)
        forms[2] = elector_config_name_node (config, values.about);
      for (gsize k = 0; k < G_N_ELEMENTS (forms) && arrow->value[0] == '\0'; k++)
        if (has_room_for_value (self, arrow, forms[k]))
          g_strlcpy (arrow->value, forms[k], sizeof arrow->value);
      arrow->has_sign = arrow->value[0] != '\0' || (*forms[0] == '\0' && *forms[2] == '\0');
    }
}

/* Returns the arrow of a message, visible or not, as far as its way is recorded. sent: position of its SEND or
 * DUPLICATE. */
ElectorTimelineArrow
elector_timeline_scene_get_arrow (const ElectorTimelineScene *self, const ElectorHistory *history, guint sent)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  const ElectorRecord *record = elector_trace_get_record (trace, sent);
  ElectorTime due = record->time + record->b, stop = MIN (due, MAX (self->end, record->time));
  ElectorTimelineArrow arrow = { .sent = sent, .end = elector_history_find_end (history, sent), .type = record->detail,
                                 .flags = (guint8) record->code, .fate = ELECTOR_TIMELINE_FLYING };
  double from = elector_timeline_scene_get_y (self, record->node), to = elector_timeline_scene_get_y (self, record->peer);
  double edge = ((to > from) - (to < from)) * elector_timeline_scene_get_band_height (self) / 2;

  if (arrow.end != ELECTOR_NO_RECORD)
    {
      const ElectorRecord *end = elector_trace_get_record (trace, arrow.end);

      stop = end->time;
      due = MAX (due, stop);
      arrow.fate = end->kind == ELECTOR_RECORD_DELIVER ? ELECTOR_TIMELINE_ARRIVED : ELECTOR_TIMELINE_LOST;
    }
  arrow.line.start.x = elector_timeline_scene_get_x (self, record->time);
  arrow.line.start.y = from + edge;
  arrow.line.end.x = elector_timeline_scene_get_x (self, due);
  arrow.line.end.y = to - edge;
  if (due > record->time)
    arrow.line.end = elector_segment_get_point (&arrow.line, (double) (stop - record->time)
                                                               / (double) (due - record->time));
  if (arrow.fate == ELECTOR_TIMELINE_LOST && edge != 0)
    show_loss (self, &arrow.line);
  place_sign (self, &arrow);
  return arrow;
}

/* Adds the arrow of a message unless it ended before the left edge, or its nodes share a row. */
static void
add_arrow (ElectorTimelineScene *self, const ElectorHistory *history, guint sent, const Group *group)
{
  ElectorTimelineArrow arrow = elector_timeline_scene_get_arrow (self, history, sent);

  if (arrow.line.end.x < self->left || arrow.line.start.y == arrow.line.end.y)
    return;
  arrow.faint = group->faint;
  if (group->count > ELECTOR_TIMELINE_MAX_ARROWS) /* upright lines are drawn much faster */
    arrow.line.end.x = arrow.line.start.x;
  g_array_append_val (self->arrows, arrow);
}

/* Messages that waited for a paused node may have been sent long before the first record that is read. */
static void
add_late_arrows (ElectorTimelineScene *self, const ElectorHistory *history, guint first)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  guint n;
  const ElectorHistoryLate *late = elector_history_get_late (history, &n);

  for (guint i = n; i > 0 && self->arrows->len < ELECTOR_TIMELINE_MAX_ARROWS
                    && elector_trace_get_record (trace, late[i - 1].ended)->time >= self->start; i--)
    if (late[i - 1].sent < first)
      add_arrow (self, history, late[i - 1].sent, &(Group) { 0 });
}

/* Finds the visible messages. Where there are too many, some are shown for all. */
void
elector_timeline_scene_update_messages (ElectorTimelineScene *self, const ElectorHistory *history)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  guint64 routine = elector_trace_get_config (trace)->protocol->quiet_messages;
  guint first = elector_trace_find_time (trace, self->start - elector_history_get_longest_flight (history) - 1);
  guint last = elector_trace_find_time (trace, elector_timeline_scene_get_time (self, self->width));
  guint stride = 1, begin;
  Group groups[2] = { { .share = 1 }, { .share = 1 } };

  /* The next frame reads the same records, though it begins with another one. */
  while ((last - first) / stride > ELECTOR_TIMELINE_MAX_RECORDS)
    stride *= 2;
  begin = (first + stride - 1) / stride * stride;
  for (guint i = begin; i < last; i += stride)
    if (is_sent (elector_trace_get_record (trace, i)))
      groups[routine >> elector_trace_get_record (trace, i)->detail & 1].count++;
  for (guint i = 0; i < G_N_ELEMENTS (groups); i++)
    {
      while (groups[i].count / groups[i].share > ELECTOR_TIMELINE_MAX_FAINT)
        groups[i].share *= 2;
      groups[i].faint = groups[i].count > ELECTOR_TIMELINE_MAX_ARROWS
                        || (i == 1 && groups[i].count * ROUTINE_DISTANCE > self->width - self->left);
    }
  add_late_arrows (self, history, first);
  for (guint i = begin; i < last; i += stride)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      const Group *group = &groups[routine >> record->detail & 1];

      /* Drawn by lot, or it could always be the messages to the same node. */
      if (is_sent (record) && elector_rng_next (&(ElectorRng) { i }) % group->share == 0)
        add_arrow (self, history, i, group);
    }
  thin_out_signs (self);
  add_values (self, trace);
}
