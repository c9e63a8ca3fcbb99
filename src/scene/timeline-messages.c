/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The messages on a timeline. A part of the scene. */

#include "scene/timeline-scene.h"

#include "base/rng.h"

/* Routine messages like heartbeats are faint if there is more than one on this many pixels. */
#define ROUTINE_DISTANCE 6.0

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

  if (arrow.end != ELECTOR_NO_RECORD)
    {
      const ElectorRecord *end = elector_trace_get_record (trace, arrow.end);

      stop = end->time;
      due = MAX (due, stop);
      arrow.fate = end->kind == ELECTOR_RECORD_DELIVER ? ELECTOR_TIMELINE_ARRIVED : ELECTOR_TIMELINE_LOST;
    }
  arrow.line.start.x = elector_timeline_scene_get_x (self, record->time);
  arrow.line.start.y = elector_timeline_scene_get_y (self, record->node);
  arrow.line.end.x = elector_timeline_scene_get_x (self, due);
  arrow.line.end.y = elector_timeline_scene_get_y (self, record->peer);
  if (due > record->time)
    arrow.line.end = elector_segment_get_point (&arrow.line, (double) (stop - record->time)
                                                               / (double) (due - record->time));
  return arrow;
}

/* Adds the arrow of a message unless it ended before the left edge, or its nodes share a row. */
static void
add_arrow (ElectorTimelineScene *self, const ElectorHistory *history, guint sent, gboolean faint)
{
  ElectorTimelineArrow arrow = elector_timeline_scene_get_arrow (self, history, sent);

  if (arrow.line.end.x < self->left || arrow.line.start.y == arrow.line.end.y)
    return;
  arrow.faint = faint;
  if (faint) /* upright lines are drawn much faster */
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
      add_arrow (self, history, late[i - 1].sent, FALSE);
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
        add_arrow (self, history, i, group->faint);
    }
}
