/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The messages on a timeline. A part of the scene. */

#include "scene/timeline-scene.h"

#include "base/rng.h"
#include "core/node-text.h"
#include "core/deciding-values.h"

#include <glib/gi18n-lib.h>
#include <math.h>

/* Routine messages like heartbeats are faint if there is more than one on this many pixels. */
#define ROUTINE_DISTANCE 30.0

/* A lost message ends this far before the lane that it has not reached. */
#define LOSS_DISTANCE 8.0

/* By event, a message in flight is a stub: it points at most this far ahead, and covers this share of its way at least
 * and at most. */
#define STUB_STEPS 1.2
#define STUB_MIN 0.3
#define STUB_MAX 0.8

/* By event, this many steps after the picture are searched for messages that cross it. */
#define MAX_STEPS_AHEAD 4096u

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

static gboolean
has_band (const ElectorTimelineScene *self, const ElectorHistorySpan *span)
{
  gboolean shows_role = span->role != ELECTOR_ROLE_FOLLOWER && !self->is_leaderless;

  return span->condition == ELECTOR_CONDITION_PAUSED || (span->condition == ELECTOR_CONDITION_UP && shows_role);
}

/* Returns where an arrow meets a lane, from below (side 1) or above (-1): at its line, or at the edge of the band that
 * lasts, begins or ends there. */
static double
meet_lane (const ElectorTimelineScene *self, const ElectorHistory *history, ElectorNodeId node, gint64 place, int side)
{
  gboolean is_wide = self->nodes_per_row > 1 || has_band (self, elector_timeline_scene_find_span (self, history, node, place, NULL))
                     || has_band (self, elector_timeline_scene_find_span (self, history, node, place - 1, NULL));

  return elector_timeline_scene_get_y (self, node)
         + side * (is_wide ? elector_timeline_scene_get_band_height (self) / 2 : 1);
}

/* A message ends at the wall that stops it, just before a node that it cannot reach, and otherwise half way. */
static double
find_loss (const ElectorTimelineScene *self, ElectorTrace *trace, const ElectorTimelineArrow *arrow, int side)
{
  const ElectorRecord *sent = elector_trace_get_record (trace, arrow->sent);
  guint reason = elector_trace_get_record (trace, arrow->end)->code;
  int row = (int) (elector_timeline_scene_get_row (self, sent->node) + elector_timeline_scene_get_row (self, sent->peer));
  double y;

  if (reason == ELECTOR_DROP_CUT && elector_timeline_scene_find_barrier (self, sent, arrow->sent, arrow->end, &y))
    return y;
  if (reason == ELECTOR_DROP_CRASHED || reason == ELECTOR_DROP_CUT)
    return meet_lane (self, elector_trace_get_history (trace), sent->peer,
                      elector_timeline_scene_place_record (self, trace, arrow->end), -side)
           - side * MIN (LOSS_DISTANCE, self->row_height / 4);
  return elector_timeline_scene_get_gap_y (self, (row - (side < 0)) / 2);
}

static void
name_arrow (ElectorTimelineArrow *arrow, ElectorTrace *trace)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorRecord *sent = elector_trace_get_record (trace, arrow->sent);
  const ElectorRecord *cause = elector_trace_get_record (trace, sent->cause);
  ElectorMessageValues values = elector_config_read_message_values (config, arrow->type, sent->c);
  const char *forms[] = { values.text, values.brief,
                          values.about != ELECTOR_NO_NODE ? elector_config_name_node (config, values.about) : "" };
  const ElectorValue *first = elector_protocol_get_content (config->protocol, arrow->type, 0);
  const ElectorValue *second = elector_protocol_get_content (config->protocol, arrow->type, 1);
  guint32 read = elector_story_get_read_value (trace, arrow->sent);
  gboolean is_routine = (config->protocol->quiet_messages >> arrow->type & 1) != 0;
  const char *noun = values.noun != NULL ? _(values.noun) : _("value");
  guint n = 0;

  arrow->name = elector_story_name_message (config->protocol, sent);
  arrow->sender = sent->node;
  arrow->broadcast = is_routine && cause->kind == ELECTOR_RECORD_DELIVER && cause->peer == sent->peer
                         && (config->protocol->quiet_messages >> cause->detail & 1) != 0
                       ? elector_trace_get_record (trace, cause->cause)->cause
                       : sent->cause;
  arrow->is_relayed = cause->kind == ELECTOR_RECORD_DELIVER && cause->detail == sent->detail;
  /* Any value beside "Refused" would read as the reason. */
  if (elector_protocol_is_refusal (config->protocol, arrow->type, arrow->flags))
    {
      g_autofree char *reason = elector_story_explain_refusal (trace, arrow->sent);

      if (reason != NULL && strlen (reason) < sizeof arrow->values[0])
        g_strlcpy (arrow->values[0], reason, sizeof arrow->values[0]);
      return;
    }
  if (read != 0 && second != NULL)
    g_snprintf (arrow->values[n++], sizeof arrow->values[0], "%s %u", _(second->name),
                elector_config_show_value (config, second, read));
  /* A type that always says no may answer a hidden routine message. Its term then says why. */
  if (is_routine && first != NULL && first->kind == ELECTOR_VALUE_TERM
      && elector_protocol_get_meaning (config->protocol, arrow->type, arrow->flags) == ELECTOR_MEANING_NO)
    g_snprintf (arrow->values[n++], sizeof arrow->values[0], "%s %u", _(first->name), sent->c);
  for (gsize i = 0; i < G_N_ELEMENTS (forms) && n < G_N_ELEMENTS (arrow->values); i++)
    if (*forms[i] != '\0' && strlen (noun) + 1 + strlen (forms[i]) < sizeof arrow->values[0])
      g_snprintf (arrow->values[n++], sizeof arrow->values[0], "%s %s", noun, forms[i]);
}

/* end: the position of its DELIVER or DROP, or ELECTOR_NO_RECORD. */
static ElectorTimelineArrow
make_arrow (const ElectorTimelineScene *self, const ElectorHistory *history, guint sent, guint end)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  const ElectorRecord *record = elector_trace_get_record (trace, sent);
  ElectorTimelineArrow arrow = { .sent = sent, .end = end, .type = record->detail, .flags = (guint8) record->code,
                                 .fate = ELECTOR_TIMELINE_FLYING };
  guint from = elector_timeline_scene_get_row (self, record->node), to = elector_timeline_scene_get_row (self, record->peer);
  int side = (to > from) - (to < from);
  gint64 start = elector_timeline_scene_place_record (self, trace, sent), stop;
  double share = record->b > 0 ? MIN ((double) (elector_trace_get_end (trace)->time - record->time) / record->b, 1) : 0;

  if (end != ELECTOR_NO_RECORD)
    {
      stop = elector_timeline_scene_place_record (self, trace, end);
      arrow.fate = elector_trace_get_record (trace, end)->kind == ELECTOR_RECORD_DELIVER ? ELECTOR_TIMELINE_ARRIVED
                                                                                         : ELECTOR_TIMELINE_LOST;
    }
  else
    stop = start + (self->by_event ? (gint64) (STUB_STEPS * ELECTOR_STORY_STEP) : (gint64) record->b);
  arrow.line.start = (ElectorPoint) { elector_timeline_scene_get_x (self, start),
                                      meet_lane (self, history, record->node, start, side) };
  arrow.line.end = (ElectorPoint) { elector_timeline_scene_get_x (self, stop),
                                    meet_lane (self, history, record->peer, stop, -side) };
  if (side == 0) /* A message to the sender itself runs along its lane. */
    arrow.line.start.y = arrow.line.end.y = arrow.line.start.y - elector_timeline_scene_get_band_height (self) / 2 - 2;
  else if (arrow.fate == ELECTOR_TIMELINE_LOST)
    arrow.line.end.y = find_loss (self, trace, &arrow, side);
  if (arrow.fate == ELECTOR_TIMELINE_FLYING)
    arrow.line.end = elector_segment_get_point (&arrow.line, self->by_event ? STUB_MIN + share * (STUB_MAX - STUB_MIN) : share);
  return arrow;
}

/* Returns the arrow of a message, visible or not, as far as its way is recorded. It has no name. sent: position of its
 * SEND or DUPLICATE. */
ElectorTimelineArrow
elector_timeline_scene_get_arrow (const ElectorTimelineScene *self, const ElectorHistory *history, guint sent)
{
  return make_arrow (self, history, sent, elector_history_find_end (history, sent));
}

/* --- To scale --- */

/* Adds the arrow of a message unless it ended before the left edge, or its nodes share a row. */
static void
add_arrow (ElectorTimelineScene *self, const ElectorHistory *history, guint sent, const Group *group)
{
  ElectorTimelineArrow arrow = elector_timeline_scene_get_arrow (self, history, sent);
  const ElectorRecord *record = elector_trace_get_record (elector_history_get_trace (history), sent);

  if (arrow.line.end.x < self->left
      || elector_timeline_scene_get_row (self, record->node) == elector_timeline_scene_get_row (self, record->peer))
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

/* Where there are too many, some are shown for all. */
static void
find_to_scale (ElectorTimelineScene *self, const ElectorHistory *history)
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
}

/* --- By event --- */

/* Adds the messages that end in the picture, then those that cross it, and then those in flight. If there are more steps
 * than arrows can show, a sample of them is faint. */
static void
find_by_event (ElectorTimelineScene *self, const ElectorHistory *history)
{
  ElectorTrace *trace = elector_history_get_trace (history);
  double margin = elector_timeline_scene_get_margin (self);
  guint n_steps, n_slots, stride = 1;
  const ElectorStoryStep *steps = elector_story_get_steps (self->story, &n_steps);
  const guint32 *flights = elector_story_get_flights (self->story, &n_slots);
  gint64 start = elector_timeline_scene_get_place (self, self->left - margin);
  guint first = ELECTOR_BISECT (i, 0, n_steps, steps[i].place < start);
  guint stop = elector_story_find_place (self->story, elector_timeline_scene_get_place (self, self->width + margin)) + 1;
  guint sent_before = stop < n_steps ? steps[stop].position : G_MAXUINT;

  while (stop > first && (stop - first) / stride > ELECTOR_TIMELINE_MAX_FAINT)
    stride *= 2;
  for (guint i = (first + stride - 1) / stride * stride; i < MIN (n_steps, stop + MAX_STEPS_AHEAD); i += stride)
    {
      guint sent = steps[i].kind == ELECTOR_STORY_MESSAGE ? elector_trace_get_record (trace, steps[i].position)->cause : 0;
      ElectorTimelineArrow arrow;

      if (i >= stop && self->arrows->len >= ELECTOR_TIMELINE_MAX_ARROWS)
        break;
      if (sent == 0 || sent >= sent_before || !elector_story_has_record (self->story, sent))
        continue;
      arrow = make_arrow (self, history, sent, steps[i].position);
      if (steps[i].write != 0 && self->has_client)
        g_snprintf (arrow.values[0], sizeof arrow.values[0], "x=%u", steps[i].write);
      else if (steps[i].write != 0)
        g_snprintf (arrow.values[0], sizeof arrow.values[0], _("write %u"), steps[i].write);
      arrow.faint = steps[i].is_faded || stop - first > ELECTOR_TIMELINE_MAX_ARROWS;
      if (stop - first > ELECTOR_TIMELINE_MAX_ARROWS) /* upright lines are drawn much faster */
        arrow.line.start.x = arrow.line.end.x;
      if (arrow.line.start.x <= self->width + margin)
        g_array_append_val (self->arrows, arrow);
    }
  for (guint i = 0; i < MIN (n_slots, ELECTOR_TIMELINE_MAX_RECORDS) && self->arrows->len < ELECTOR_TIMELINE_MAX_ARROWS; i++)
    if (flights[i] != 0 && first < n_steps && flights[i] >= steps[first].position && flights[i] < sent_before)
      {
        ElectorTimelineArrow arrow = make_arrow (self, history, flights[i], ELECTOR_NO_RECORD);

        g_array_append_val (self->arrows, arrow);
      }
}

/* Finds the visible messages, and names those that are not faint. */
void
elector_timeline_scene_update_messages (ElectorTimelineScene *self, const ElectorHistory *history)
{
  if (self->by_event)
    find_by_event (self, history);
  else
    find_to_scale (self, history);
  for (guint i = 0; i < self->arrows->len; i++)
    if (!g_array_index (self->arrows, ElectorTimelineArrow, i).faint)
      name_arrow (&g_array_index (self->arrows, ElectorTimelineArrow, i), elector_history_get_trace (history));
}
