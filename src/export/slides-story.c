/* SPDX-License-Identifier: GPL-3.0-or-later */

/* When the slide of each key event ends, and which slides are chosen by default. */

#include "export/paper-run.h"
#include "export/slides-private.h"
#include "trace/history.h"

#include <glib/gi18n-lib.h>

/* Of the key events that lead to a win, this many of the last are shown, and those that start an election. */
#define N_DECIDING 2

#define KIND(name) ELECTOR_RECORD_KINDS (name, name)
#define STATUS_KINDS (ELECTOR_RECORD_KINDS (CRASH, RESUME) | KIND (ROLE))
#define BELIEF_KINDS ELECTOR_RECORD_KINDS (LEADER, VOTE)
#define STATE_KINDS ELECTOR_RECORD_KINDS (ROLE, REFUSE)

gboolean
elector_slides_is_action (const ElectorRecord *head)
{
  if (head->kind == ELECTOR_RECORD_WRITE || head->kind == ELECTOR_RECORD_READ)
    return (head->code & ELECTOR_RECORD_BY_HAND) != 0;
  return elector_record_is_head (head)
         && (elector_record_is_fault (head) || head->kind == ELECTOR_RECORD_WRITES || head->kind == ELECTOR_RECORD_READS
             || head->kind == ELECTOR_RECORD_FENCING);
}

/* Whether the event that begins at a position has a record of these kinds for one of the nodes; NULL stands for all. */
static gboolean
event_has (ElectorTrace *trace, guint event, guint64 kinds, const ElectorNodeSet *nodes)
{
  for (guint i = event, end = elector_trace_find_event_end (trace, event); i < end; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);

      if ((kinds >> record->kind & 1) != 0 && (nodes == NULL || elector_node_set_has (nodes, record->node)))
        return TRUE;
    }
  return FALSE;
}

static gboolean
changes_leaders (ElectorTrace *trace, guint event)
{
  const ElectorHistory *history = elector_trace_get_history (trace);
  guint n = 0, end = elector_trace_find_event_end (trace, event);
  const ElectorHistoryReign *reigns = elector_history_get_reigns (history, &n);

  for (guint i = elector_history_find_reign (history, elector_trace_get_record (trace, event)->time);
       i > 0 && i < n && reigns[i].position >= event; i--)
    if (reigns[i].position < end && reigns[i].n_leaders != reigns[i - 1].n_leaders)
      return TRUE;
  return FALSE;
}

/* Whether the event that begins at a position changes a deciding value of its node, if that is one of nodes. Such a
 * value, like a vote of ZooKeeper, has no record. */
static gboolean
changes_values (ElectorTrace *trace, guint event, const ElectorNodeSet *nodes)
{
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  const ElectorDecidingValues *deciding = elector_trace_get_config (trace)->protocol->deciding_values;
  ElectorLabelValues before, after;
  ElectorState state = { 0 };
  guint position = G_MAXUINT;

  if (deciding == NULL || deciding->read_node == NULL || !elector_node_set_has (nodes, head->node))
    return FALSE;
  elector_trace_seek (trace, &state, &position, event, head->time);
  before = elector_state_read_node_values (&state, head->node);
  elector_trace_seek (trace, &state, &position, elector_trace_find_event_end (trace, event), head->time);
  after = elector_state_read_node_values (&state, head->node);
  elector_state_clear (&state);
  return !g_str_equal (before.lines[0], after.lines[0]) || !g_str_equal (before.lines[1], after.lines[1]);
}

/* Whether the event that begins at a position is one of those that a key event reports. */
static gboolean
reports (ElectorTrace *trace, const ElectorBeat *beat, guint event)
{
  guint end = elector_trace_find_event_end (trace, event);

  for (guint i = beat->records->len; i > 0 && g_array_index (beat->records, guint, i - 1) >= event; i--)
    if (g_array_index (beat->records, guint, i - 1) < end)
      return TRUE;
  return beat->position >= event && beat->position < end && !elector_beat_has_lasted (beat);
}

/* --- The end of a slide --- */

/* A slide ends when the messages of its key event are half way, but not after limit. It ends sooner, just before any
 * other event that would outdate its sentence: an action, a change of the leaders, or a change at a node that has acted
 * in it.
 *
 * A lesson cannot stop within an instant. If such a node changes its role or a deciding value, or goes down, in the
 * instant of the key event itself, *overtaken is the position of that event. */
ElectorTime
elector_slide_find_end (ElectorTrace *trace, const ElectorBeat *beat, ElectorTime limit, guint *overtaken)
{
  ElectorTime earliest = MAX (beat->time, 1); /* The events at 0 s play only once time passes. */
  ElectorTime end = MAX (earliest, MIN (MAX (beat->last_time, (beat->time + beat->until) / 2), limit));
  ElectorNodeSet actors = beat->records->len == 0 ? beat->nodes : (ElectorNodeSet) { 0 };
  guint last = elector_trace_find_time (trace, end);

  if (beat->position < elector_trace_get_first (trace) || beat->position >= last)
    return end;
  for (guint i = elector_trace_find_event (trace, beat->position); i < last;
       i = elector_trace_find_event_end (trace, i))
    {
      const ElectorRecord *head = elector_trace_get_record (trace, i);

      if (reports (trace, beat, i))
        {
          if (head->node != ELECTOR_NO_NODE && !elector_beat_repeats (beat))
            elector_node_set_add (&actors, head->node);
        }
      else if (head->time <= earliest)
        {
          if (*overtaken == 0 && i >= beat->position
              && (event_has (trace, i, STATUS_KINDS, &actors) || changes_values (trace, i, &actors)))
            *overtaken = i;
        }
      else if (elector_slides_is_action (head) || changes_leaders (trace, i)
               || event_has (trace, i, STATUS_KINDS | BELIEF_KINDS, &actors) || changes_values (trace, i, &actors))
        return head->time - 1;
    }
  return end;
}

/* The caption of a key event that is overtaken in its instant goes on with what the picture shows. */
static void
add_sequel (ElectorSlides *self, guint item, guint event)
{
  ElectorSlide *slide = &self->items[item];

  slide->is_overtaken = TRUE;
  for (const ElectorSlide *it = slide + 1; it < self->items + self->n_items && it->beat->time <= slide->time; it++)
    if (reports (elector_run_get_trace (self->run), it->beat, event))
      {
        g_autofree char *both = g_strjoin (" ", slide->caption, it->caption, NULL);

        slide->caption = g_intern_string (both);
        return;
      }
}

/* No slide ends after the next one. Its caption reports only what has happened by its end. */
void
elector_slides_list_events (ElectorSlides *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorBeats *beats = elector_trace_get_beats (trace);
  ElectorTime end = elector_run_get_time (self->run);
  guint first = 0;

  self->n_items = 1 + elector_hand_out_find_beats (trace, 0, end, &first);
  self->items = g_new0 (ElectorSlide, self->n_items);
  self->items[0].caption = _ ("The run begins.");
  for (guint i = self->n_items - 1; i > 0; i--)
    {
      const ElectorBeat *beat = elector_beats_get (beats, first + i - 1), *past = NULL;
      guint overtaken = 0;
      ElectorBeat part;

      end = elector_slide_find_end (trace, beat, end, &overtaken);
      past = elector_beats_get_until (beats, first + i - 1, elector_trace_find_time (trace, end), &part);
      self->items[i] = (ElectorSlide) { beat, elector_beat_get_sentence (past, elector_trace_get_config (trace)), end };
      if (overtaken != 0)
        add_sequel (self, i, overtaken);
    }
}

/* --- Causes --- */

/* Returns the event that has sent the message or set the timer of this one, if it is not before floor; otherwise 0. */
static guint
find_cause_of_event (ElectorTrace *trace, guint event, guint floor)
{
  const ElectorRecord *head = elector_trace_get_record (trace, event);

  if (head->kind == ELECTOR_RECORD_DELIVER)
    return head->cause >= MAX (floor, 1) ? elector_trace_find_event (trace, head->cause) : 0;
  for (guint i = event; head->kind == ELECTOR_RECORD_TIMER && i > floor; i--)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i - 1);

      if (record->kind == ELECTOR_RECORD_SET_TIMER && record->node == head->node && record->detail == head->detail)
        return elector_trace_find_event (trace, i - 1);
    }
  return 0;
}

/* The search ends at the previous win. */
guint
elector_slides_find_cause (const ElectorSlides *self, guint item)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  guint event = elector_trace_find_event (trace, self->items[item].beat->position), first = item;

  while (first > 1 && !self->items[first - 1].beat->crowns)
    first--;
  while ((event = find_cause_of_event (trace, event, self->items[first].beat->position)) != 0)
    for (guint i = item - 1; i >= first; i--)
      if (reports (trace, self->items[i].beat, event))
        return i;
  return 0;
}

/* --- The default choice --- */

static gboolean
is_common (const ElectorBeat *beat, ElectorCommonBeat kind)
{
  return beat->text == &elector_common_beats[kind];
}

/* Returns the first event that a key event reports, or 0 if it reports a state. */
static guint
get_event (ElectorTrace *trace, const ElectorBeat *beat)
{
  return beat->records->len > 0 ? elector_trace_find_event (trace, beat->position) : 0;
}

/* Stalls recur by themselves. Only the fault that starts them is an action. */
static gboolean
is_stall (const ElectorRecord *head)
{
  return (head->kind == ELECTOR_RECORD_PAUSE || head->kind == ELECTOR_RECORD_RESUME)
         && (head->code & ELECTOR_RECORD_STALLED) != 0;
}

gboolean
elector_slides_reports_action (const ElectorSlides *self, guint item)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  const ElectorRecord *head = elector_trace_get_record (trace, get_event (trace, self->items[item].beat));

  return elector_slides_is_action (head) && !is_stall (head);
}

/* Whether it reports a change of the leaders, the fate of a write, or a violation. The captions that all algorithms
 * share do, except those of intermediate steps. */
static gboolean
is_result (ElectorTrace *trace, const ElectorBeat *beat)
{
  static const ElectorCommonBeat steps[] = { ELECTOR_BEAT_APPENDS, ELECTOR_BEAT_AWAITS_IN_SYNC, ELECTOR_BEAT_AGREED,
                                             ELECTOR_BEAT_ALIVE_AGREED, ELECTOR_BEAT_PASSES_ON };
  guint event = get_event (trace, beat);

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    if (is_common (beat, steps[i]))
      return FALSE;
  return (elector_beat_is_common (beat) && (event != 0 || elector_beat_has_lasted (beat)))
         || elector_hand_out_is_decisive (trace, beat) || (event != 0 && changes_leaders (trace, event));
}

/* In an aside, nodes only answer or discard messages, and nothing changes at them. */
static gboolean
is_aside (ElectorTrace *trace, const ElectorBeat *beat)
{
  return beat->records->len > 0 && !elector_beat_is_common (beat)
         && !event_has (trace, get_event (trace, beat), STATE_KINDS, NULL);
}

/* Chooses each action, its results, and the outcome: the last key event before the next action that is no aside. A
 * result that is overtaken in its instant has no picture, and is left out. */
static void
choose_actions_and_results (ElectorSlides *self)
{
  ElectorTrace *trace = elector_run_get_trace (self->run);
  gboolean needs_outcome = TRUE;

  for (guint i = self->n_items - 1; i > 0; i--)
    {
      ElectorSlide *slide = &self->items[i];
      const ElectorRecord *head = elector_trace_get_record (trace, get_event (trace, slide->beat));
      gboolean is_action = elector_slides_reports_action (self, i);
      gboolean can_show = !slide->is_overtaken && !is_stall (head);
      gboolean is_outcome = needs_outcome && can_show && !is_aside (trace, slide->beat);

      slide->is_chosen = is_action || is_outcome || (can_show && is_result (trace, slide->beat));
      needs_outcome = is_action || (needs_outcome && !is_outcome);
    }
}

/* Adds the key events that have decided a win, as far as there is room. Returns how many slides there are then. */
static guint
choose_causes (ElectorSlides *self, guint win, guint n)
{
  for (guint i = win, depth = 0; n < ELECTOR_LESSON_STEPS_MAX && (i = elector_slides_find_cause (self, i)) != 0;
       depth++)
    if (!self->items[i].is_chosen && !self->items[i].is_overtaken
        && (depth < N_DECIDING || self->items[i].beat->starts))
      {
        self->items[i].is_chosen = TRUE;
        n++;
      }
  return n;
}

/* If the story is too long, the causes of the earliest wins go first, and then its beginning. */
void
elector_slides_choose_story (ElectorSlides *self)
{
  guint n = 0;

  choose_actions_and_results (self);
  n = elector_slides_count_before (self, self->n_items);
  for (guint i = 1; n > ELECTOR_LESSON_STEPS_MAX; i++)
    if (self->items[i].is_chosen)
      {
        self->items[i].is_chosen = FALSE;
        self->n_dropped++;
        n--;
      }
  for (guint i = self->n_items - 1; i > 0; i--)
    if (self->items[i].is_chosen && self->items[i].beat->crowns)
      n = choose_causes (self, i, n);
  self->items[0].is_chosen = n == 0 || (n < ELECTOR_LESSON_STEPS_MAX && self->items[1].beat->time > 0);
}

char *
elector_slides_format_dropped (const ElectorSlides *self)
{
  if (self->n_dropped == 0)
    return NULL;
  return g_strdup_printf (_ ("This run needs %u slides, and the limit is %d. The default choice keeps its end."),
                          self->n_dropped + ELECTOR_LESSON_STEPS_MAX, ELECTOR_LESSON_STEPS_MAX);
}
