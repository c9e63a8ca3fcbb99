/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/beats-private.h"

#include <string.h>

/* So many beats can be under way at once. */
#define MAX_BESIDE 32

/* Next Key Event stops where a key event begins, so the end of each log's repair is a key event of its own. In a larger
 * cluster, those would be too many to read. */
#define MAX_SEPARATE_REPAIRS 9

static gboolean
find_step (const ElectorBeats *self, guint step, guint *position)
{
  for (guint i = 0; i < self->event.n_steps; i++)
    if (elector_trace_get_record (self->trace, self->event.steps[i])->code == step)
      {
        *position = self->event.steps[i];
        return TRUE;
      }
  return FALSE;
}

static gboolean
meets_condition (const ElectorBeats *self, guint condition)
{
  ElectorNodeId id = self->event.head->node;
  const ElectorNodeState *node = elector_state_get_node (&self->state, id);

  switch (condition)
    {
    case ELECTOR_BEAT_IF_LED:
      return self->event.led;
    case ELECTOR_BEAT_IF_PASSED_ON:
      return self->event.question != NULL && self->event.question->question != NULL;
    case ELECTOR_BEAT_IF_SELF_VOTED:
      return node->vote == id && node->vote_term == node->status.term;
    case ELECTOR_BEAT_IF_ANSWER_LOST:
      return elector_node_set_has (&self->answer_lost, id);
    case ELECTOR_BEAT_IF_ANSWER_SENT:
      return elector_node_set_has (&self->answer_sent, id);
    case ELECTOR_BEAT_IF_SINGLE_READ:
      return elector_beats_handle_single_read (self) && self->state.config->n_nodes > 1;
    default:
      return TRUE;
    }
}

static gboolean
steps_down (const ElectorBeats *self)
{
  const ElectorStatus *status = &elector_state_get_node (&self->state, self->event.head->node)->status;

  return self->event.led && elector_status_is_up (status) && !elector_status_leads (status);
}

static gboolean
fits (const ElectorBeats *self, const ElectorBeatText *text, guint *step)
{
  const ElectorRecord *head = self->event.head;
  guint other;

  if (text->condition == ELECTOR_BEAT_IF_LOST)
    return head->kind == ELECTOR_RECORD_DROP && head->code == ELECTOR_DROP_CRASHED && head->detail == text->step;
  if ((self->event.step_filter >> text->step % 64 & 1) == 0)
    return FALSE;
  return meets_condition (self, text->condition) && find_step (self, text->with, &other)
         && find_step (self, text->step, step);
}

static const ElectorBeatText *
find_text (ElectorBeats *self, guint *step)
{
  const ElectorBeatText *text = self->state.config->protocol->beats;

  for (; text != NULL && text->one != NULL; text++)
    if (fits (self, text, step))
      return text;
  if (self->state.config->protocol->script != NULL)
    return elector_beats_find_script_text (self, step);
  if (self->event.crowns)
    return &elector_common_beats[ELECTOR_BEAT_LEADS];
  if (steps_down (self))
    return &elector_common_beats[ELECTOR_BEAT_LEADS_NO_MORE];
  return NULL;
}

/* A node that discards entries has a caption for that. One that is in line as soon as it hears of its leader needs none:
 * that all nodes follow the leader is the news then. */
static const ElectorBeatText *
find_repair_text (const ElectorBeatEvent *event)
{
  if (event->drops || event->overwritten_commit > 0)
    return NULL;
  if (event->repair == ELECTOR_REPAIR_FINISHED && event->leader_step == 0)
    return &elector_common_beats[ELECTOR_BEAT_REPAIRED];
  if (event->repair == ELECTOR_REPAIR_CONTINUED)
    return &elector_common_beats[ELECTOR_BEAT_REPAIRS];
  return NULL;
}

/* Whether the sentence says for whom, so that what is done for others is another beat. */
static gboolean
names_peers (const ElectorBeatText *text)
{
  return text->many != NULL && strstr (text->many, "{peers}") != NULL;
}

/* Whether an event at a time can belong to the beat: neither can have caused the other. Answers to one question are
 * such; so is what happens before any message of the other has arrived. */
static gboolean
is_beside (const ElectorBeat *self, const ElectorBeat *question, ElectorTime time)
{
  if (question != NULL && self->question == question)
    return TRUE;
  return self->messages != NULL ? !self->heard : self->time == time;
}

/* Whether the event answers a question that decides nothing any more: somebody has won since it was asked. A
 * request to a controller still counts then. */
static gboolean
is_late (const ElectorBeats *self)
{
  const ElectorBeatEvent *event = &self->event;

  if (event->question == NULL || event->starts || event->crowns || event->led || event->fails
      || elector_config_has_controller (self->state.config))
    return FALSE;
  return self->crowning != NULL && self->crowning->number > event->question->number;
}

/* Whether the same was said of the node since an election began, ended, or something was done to the system. */
static gboolean
was_said (const ElectorBeats *self, const ElectorBeat *beat)
{
  for (guint i = self->list->len; i > 0 && !self->event.starts; i--)
    {
      const ElectorBeat *before = self->list->pdata[i - 1];

      if (before == beat)
        return elector_node_set_has (&beat->nodes, self->event.head->node);
      if (before->starts || before->crowns || elector_beat_is_common (before))
        return FALSE;
    }
  return FALSE;
}

/* Whether nothing else was told after the beat, but for timers that somebody made run out. */
static gboolean
is_latest (const ElectorBeats *self, const ElectorBeat *beat)
{
  guint i = self->list->len;

  while (i > 0 && self->list->pdata[i - 1] != beat
         && elector_beat_is (self->list->pdata[i - 1], ELECTOR_BEAT_TIMER))
    i--;
  return i > 0 && self->list->pdata[i - 1] == beat;
}

/* The nodes reach a phase at different times, but it is one key event, until a node wins or a fault comes. A node that
 * was in that phase already begins a new election. */
static ElectorBeat *
find_phase (const ElectorBeats *self, const ElectorBeatText *text)
{
  for (guint i = self->list->len; i > 0; i--)
    {
      ElectorBeat *beat = self->list->pdata[i - 1];

      if (beat->text == text)
        return elector_node_set_has (&beat->nodes, self->event.head->node) ? NULL : beat;
      if (beat->crowns || elector_beat_is_common (beat) || beat->position < self->disturbance)
        break;
    }
  return NULL;
}

/* Whether a node or a link has stopped or started since the beat began. A caption has the time of its first event, so it
 * must not report what happens after that. Nodes that recover together still share one. */
static gboolean
is_outdated (const ElectorBeats *self, const ElectorBeat *beat)
{
  const ElectorBeatEvent *event = &self->event;

  if (event->position == self->disturbance && beat == self->list->pdata[self->list->len - 1])
    return beat->time < event->head->time;
  return beat->position < self->disturbance;
}

/* For the same reason, a further node joins a beat only while that is going on, or if it answers the same question. */
static gboolean
is_closed (const ElectorBeats *self, const ElectorBeat *beat)
{
  const ElectorBeatEvent *event = &self->event;

  if (elector_node_set_has (&beat->nodes, event->head->node)
      || (event->question != NULL && (event->question == beat->question || event->question == beat)))
    return FALSE;
  return beat->has_resumed || !elector_beat_is_told (beat, event->head->time);
}

/* The beat to which the event belongs, told by the same sentence, or NULL. Nothing is said twice in a row. What
 * somebody brings about happens one after the other. */
static ElectorBeat *
find_beat (const ElectorBeats *self, const ElectorBeatText *text, guint step, guint32 term, ElectorNodeId peer)
{
  const ElectorBeatEvent *event = &self->event;
  const ElectorBeat *last = self->list->len > 0 ? self->list->pdata[self->list->len - 1] : NULL;
  guint oldest = self->all->len - MIN (self->all->len, MAX_BESIDE);

  for (guint i = self->all->len; i > oldest && !event->crowns && !steps_down (self); i--)
    {
      ElectorBeat *beat = self->all->pdata[i - 1];
      gboolean follows = !elector_record_is_fault (event->head) || is_latest (self, beat);

      if (is_outdated (self, beat) || (event->head->kind == ELECTOR_RECORD_CAMPAIGN && beat->time < event->head->time))
        continue;
      if (beat->text == text && beat->term == term && (!names_peers (text) || elector_node_set_has (&beat->peers, peer))
          && (step == 0 || elector_beat_has_numbers (beat, elector_trace_get_record (self->trace, step)))
          && (text->many != NULL || elector_node_set_has (&beat->nodes, event->head->node)) && !is_closed (self, beat)
          && ((follows && is_beside (beat, event->question, event->head->time)) || (beat == last && !event->starts)
              || was_said (self, beat)))
        return beat;
      /* What a node does after it has started an election is not reported before that. */
      if ((event->keeps_order || (!event->starts && beat->starts))
          && elector_node_set_has (&beat->nodes, event->head->node))
        break;
    }
  return NULL;
}

/* What was sent in the event belongs to the beat. */
void
elector_beats_note_messages (ElectorBeats *self, ElectorBeat *beat)
{
  if (self->sent->len == 0)
    return;
  if (beat->messages == NULL)
    beat->messages = g_array_new (FALSE, FALSE, sizeof (guint));
  g_array_append_vals (beat->messages, self->sent->data, self->sent->len);
  for (guint i = 0; i < self->sent->len; i++)
    {
      const ElectorRecord *sent = elector_trace_get_record (self->trace, g_array_index (self->sent, guint, i));
      guint slot = sent->a;

      elector_node_set_add (self->event.relays ? &beat->reached : &beat->receivers, sent->peer);
      beat->until = MAX (beat->until, sent->time + sent->b);

      if (slot >= self->flights->len)
        g_ptr_array_set_size (self->flights, (int) slot + 1);
      self->flights->pdata[slot] = beat;
    }
}

static ElectorBeat *
begin_beat (ElectorBeats *self, const ElectorBeatText *text, guint step, guint32 term)
{
  const ElectorBeatEvent *event = &self->event;
  gboolean starts = event->starts && event->question == NULL;
  ElectorBeat *beat;

  if (starts)
    elector_beats_fold_rounds (self, event->head->node, term);
  beat = elector_beats_add (self, text, event->head->time, event->position);
  beat->n_events = 0;
  if (step != 0)
    beat->step = step;
  beat->term = term;
  beat->question = event->question;
  beat->crowns = event->crowns;
  if (beat->crowns)
    self->crowning = beat;
  beat->starts = starts;
  if (step != 0)
    memcpy (beat->numbers, &elector_trace_get_record (self->trace, step)->a, sizeof beat->numbers);
  return beat;
}

/* A step that ran once for each of several replicas gets a caption for each. */
static void
tell_other_replicas (ElectorBeats *self, const ElectorBeat *first)
{
  const ElectorBeatEvent *event = &self->event;

  for (guint i = 0; i < event->n_steps; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self->trace, event->steps[i]);
      ElectorBeat *beat;

      if (record->code != first->text->step || elector_beat_has_numbers (first, record))
        continue;
      beat = begin_beat (self, first->text, event->steps[i], first->term);
      beat->n_events = 1;
      beat->nodes = first->nodes;
      beat->until = first->until;
      g_array_append_val (beat->records, event->position);
    }
}

static gboolean
ends_later_repair (const ElectorBeats *self, const ElectorBeat *beat)
{
  return elector_beat_is (beat, ELECTOR_BEAT_REPAIRED) && beat->time < self->event.head->time
         && self->state.config->n_nodes <= MAX_SEPARATE_REPAIRS;
}

/* The event is complete. */
void
elector_beats_tell_event (ElectorBeats *self)
{
  const ElectorBeatEvent *event = &self->event;
  const ElectorRecord *head = event->head;
  guint32 term = elector_state_get_node (&self->state, head->node)->status.term;
  guint step = 0;
  const ElectorBeatText *text = find_text (self, &step);
  ElectorBeat *beat;

  if (text == NULL)
    text = find_repair_text (event);
  if (event->relays && event->question != NULL)
    elector_beats_note_messages (self, event->question);
  if (text == NULL || *text->one == '\0' || is_late (self))
    {
      /* What the user does gets a caption, even if the algorithm has no words for it. */
      if (head->kind == ELECTOR_RECORD_RECOVER)
        elector_beats_tell (self, ELECTOR_BEAT_RETURNS, event->position, head->node, ELECTOR_NO_NODE);
      else if (head->kind == ELECTOR_RECORD_CAMPAIGN)
        elector_beats_tell (self, ELECTOR_BEAT_CAMPAIGN, event->position, head->node, ELECTOR_NO_NODE);
      else if (head->kind == ELECTOR_RECORD_TRANSFER)
        elector_beats_tell (self, ELECTOR_BEAT_TRANSFER, event->position, head->node, head->peer);
      return;
    }
  /* A decision may undo the previous one, so it is news even if it was made before. */
  self->event.keeps_order |= elector_config_has_controller (self->state.config) && self->sent->len > 0;
  if (event->begins_phase && !elector_record_is_fault (head))
    beat = find_phase (self, text);
  else
    beat = find_beat (self, text, step, term, head->peer);
  if (beat == NULL || ends_later_repair (self, beat))
    beat = begin_beat (self, text, step, term);
  g_hash_table_insert (self->events, GUINT_TO_POINTER (event->position), beat);
  g_array_append_val (beat->records, event->position);
  beat->n_events++;
  beat->has_resumed |= !elector_beat_is_told (beat, head->time);
  beat->sentence = NULL;
  beat->last_time = head->time;
  beat->until = MAX (beat->until, head->time);
  elector_node_set_add (&beat->nodes, head->node);
  if (head->kind != ELECTOR_RECORD_TIMER)
    elector_node_set_add (&beat->peers, head->peer);
  elector_beats_note_messages (self, beat);
  if (step != 0 && elector_beats_commit_in_sync (self))
    tell_other_replicas (self, beat);
}
