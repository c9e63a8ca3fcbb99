/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/causes.h"

#include "core/needs.h"
#include "core/node-text.h"
#include "trace/beats-private.h"
#include "trace/history.h"
#include "trace/landmark.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#define NONE ELECTOR_NO_RECORD
#define KIND(kind) ELECTOR_RECORD_KINDS (kind, kind)

/* Others lead than before. */
static const ElectorLandmark change = { .kind = ELECTOR_LANDMARK_CHANGE };

/* The last event before position in which somebody did one of the kinds of things to what two nodes send each other. */
guint
elector_cause_find_act (ElectorTrace *trace, guint position, guint64 kinds, ElectorNodeId a, ElectorNodeId b)
{
  guint n;
  const guint32 *marks = elector_history_get_marks (elector_trace_get_history (trace), &n);

  /* Every fault is among the marks, which are far fewer than the records. */
  for (n = ELECTOR_BISECT (i, 0, n, marks[i] < position); n > 0 && marks[n - 1] >= elector_trace_get_first (trace); n--)
    {
      guint event = marks[n - 1], end = event;

      if (elector_trace_get_record (trace, event)->kind != ELECTOR_RECORD_VERDICT)
        end = MIN (position, elector_trace_find_event_end (trace, event));
      for (guint i = event; i < end; i++)
        {
          const ElectorRecord *record = elector_trace_get_record (trace, i);

          if ((kinds >> record->kind & 1) != 0
              && (record->node == ELECTOR_NO_NODE || (record->node == a && record->peer == b)
                  || (record->node == b && record->peer == a)
                  || (elector_record_is_network (record) && record->peer == ELECTOR_NO_NODE
                      && (record->node == a || record->node == b))))
            return event;
        }
    }
  return NONE;
}

/* Why a node had not heard from another one again when its timer ran out; heard is the message that had started it.
 * NONE: nobody is to blame. */
static guint
find_silence (ElectorTrace *trace, guint heard, guint event, ElectorNodeId other)
{
  static const guint64 kinds[ELECTOR_N_DROPS] = { [ELECTOR_DROP_CUT] = KIND (CUT) | KIND (PARTITION),
                                                  [ELECTOR_DROP_LOST] = KIND (LOSS) | KIND (PACKET_LOSS) };
  ElectorNodeId node = elector_trace_get_record (trace, event)->node;
  guint said = heard, act = NONE;

  while (said != NONE && elector_trace_get_record (trace, said)->node != other) /* others may have passed it on */
    said = elector_history_find_sent (elector_trace_get_history (trace), said);
  for (guint i = event; i-- > MIN (said, heard) && act == NONE;)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i);
      gboolean quits = record->kind == ELECTOR_RECORD_ROLE && record->detail == ELECTOR_ROLE_FOLLOWER
                       && elector_landmark_matches (&change, trace, i);

      if ((record->node == other && (quits || record->kind == ELECTOR_RECORD_CRASH))
          || (record->kind == ELECTOR_RECORD_PAUSE && (record->node == other || record->node == node))
          || (record->kind == ELECTOR_RECORD_DROP && record->code == ELECTOR_DROP_TAKEN && record->node == node))
        return elector_trace_find_event (trace, i);
      if (record->kind == ELECTOR_RECORD_DROP && record->node == node && record->peer == other)
        act = elector_cause_find_act (trace, i, kinds[record->code], node, other);
    }
  return act != NONE
             ? act
             : elector_cause_find_act (trace, event, KIND (DELAY) | KIND (POSTPONE) | KIND (PACKET_LOSS), node, other);
}

/* Returns the node that a step is about, or 0. */
static ElectorNodeId
get_subject (const ElectorProtocol *protocol, const ElectorRecord *record)
{
  return record->kind == ELECTOR_RECORD_STEP && protocol->source == NULL
             && elector_text_has_node (protocol->steps[record->code].reason, 'a')
           ? (ElectorNodeId) record->a
           : ELECTOR_NO_NODE;
}

/* One timer may watch all replicas. If its first step gives up on one of them, returns why that one has been silent
 * since the last routine step about it. Otherwise NONE. */
static guint
find_replica_silence (ElectorTrace *trace, guint event)
{
  const ElectorProtocol *protocol = elector_trace_get_config (trace)->protocol;
  const ElectorRecord *step = elector_trace_get_record (trace, MIN (event + 1, elector_trace_get_length (trace) - 1));
  ElectorNodeId replica = get_subject (protocol, step);
  guint first = elector_trace_get_first (trace);

  if (replica == ELECTOR_NO_NODE || protocol->steps[step->code].quiet || protocol->steps[step->code].starts_election)
    return NONE;
  for (guint i = event; i-- > first;)
    {
      const ElectorRecord *record = elector_trace_get_record (trace, i), *head;

      if (record->kind == ELECTOR_RECORD_BOOT && record->node == replica)
        return find_silence (trace, i, event, replica);
      if (record->node != step->node || get_subject (protocol, record) != replica
          || !protocol->steps[record->code].quiet)
        continue;
      head = elector_trace_get_record (trace, elector_trace_find_event (trace, i));
      if (head->kind == ELECTOR_RECORD_DELIVER && head->peer == replica && head->cause >= first)
        return find_silence (trace, head->cause, event, replica);
    }
  return elector_history_find_last (elector_trace_get_history (trace), 0, event, KIND (CRASH), replica);
}

/* A timer was started by an event. If that was a message, it may be the next one that did not come: from the leader in
 * which the node believes, or, if it now wants an election, from whoever had made it wait. */
static guint
find_timer_cause (ElectorTrace *trace, guint event)
{
  const ElectorLandmark election = { .kind = ELECTOR_LANDMARK_ELECTION };
  const ElectorHistory *history = elector_trace_get_history (trace);
  const ElectorRecord *fired = elector_trace_get_record (trace, event), *head;
  guint set = event, belief, cause = NONE;
  ElectorNodeId leader;

  do
    set = elector_history_find_last (history, 0, set, KIND (SET_TIMER), fired->node);
  while (set != NONE && elector_trace_get_record (trace, set)->detail != fired->detail);
  if (set == NONE)
    return NONE;
  if (elector_config_has_controller (elector_trace_get_config (trace)))
    {
      cause = find_replica_silence (trace, event);
      return cause != NONE ? cause : set;
    }
  head = elector_trace_get_record (trace, elector_trace_find_event (trace, set));
  if (head->kind != ELECTOR_RECORD_DELIVER)
    return set;
  belief = elector_history_find_last (history, 0, event, KIND (LEADER), fired->node);
  leader = belief != NONE ? elector_trace_get_record (trace, belief)->peer : ELECTOR_NO_NODE;
  if (leader != ELECTOR_NO_NODE && leader != fired->node)
    cause = find_silence (trace, head->cause, event, leader);
  if (cause == NONE
      && elector_landmark_find_next (&election, trace, event) < elector_trace_find_event_end (trace, event))
    cause = find_silence (trace, head->cause, event, head->peer);
  return cause != NONE ? cause : set;
}

/* A message was sent by an event. But if an answer brings a new term, the question is not the reason. */
static guint
find_message_cause (ElectorTrace *trace, guint event)
{
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  const ElectorRecord *asked = elector_trace_get_record (trace, elector_trace_find_event (trace, head->cause));
  const ElectorHistory *history = elector_trace_get_history (trace);
  guint end = elector_trace_find_event_end (trace, event), theirs;
  guint term = elector_history_find_last (history, event, end, KIND (TERM), head->node);

  if (asked->kind != ELECTOR_RECORD_DELIVER || asked->peer != head->node || term == NONE)
    return head->cause;
  theirs = elector_history_find_last (history, 0, head->cause, KIND (TERM), head->peer);
  return theirs != NONE && elector_trace_get_record (trace, theirs)->c == elector_trace_get_record (trace, term)->c
             ? theirs
             : head->cause;
}

/* The event without which this one would not have happened, or NONE: somebody did it, or it is the start of the run. */
guint
elector_cause_find (ElectorTrace *trace, guint event)
{
  const ElectorRecord *head = elector_trace_get_record (trace, event);
  guint cause = NONE;

  if (head->kind == ELECTOR_RECORD_TIMER)
    cause = find_timer_cause (trace, event);
  else if (head->kind == ELECTOR_RECORD_WRITE || head->kind == ELECTOR_RECORD_READ) /* who leads decides its fate */
    cause = elector_landmark_find_previous (&change, trace, event);
  else if (head->kind >= ELECTOR_RECORD_DELIVER && head->code != ELECTOR_DROP_TAKEN)
    cause = find_message_cause (trace, event);
  return cause != NONE && cause >= elector_trace_get_first (trace) ? elector_trace_find_event (trace, cause) : NONE;
}

/* Adds the beats that led to the record at position, which may be NONE: the nearest first, each before the last. */
static void
follow (ElectorTrace *trace, guint position, GPtrArray *beats)
{
  guint event = position != NONE ? elector_trace_find_event (trace, position) : NONE;

  for (; event != NONE; event = elector_cause_find (trace, event))
    {
      const ElectorBeat *last = beats->len > 0 ? beats->pdata[beats->len - 1] : NULL;
      const ElectorBeat *beat = elector_beats_find_for_event (elector_trace_get_beats (trace), event);

      if (beat != NULL && beat != last && (last == NULL || beat->position <= last->position))
        g_ptr_array_add (beats, (gpointer) beat);
    }
}

/* The beats that led to the record at position, which may be NONE, the nearest first. With a sentence: the beat that
 * begins there and says so, then those that led to it. They are borrowed, until the next update. */
GPtrArray *
elector_causes_list (ElectorTrace *trace, guint position, const char *sentence)
{
  const ElectorConfig *config = elector_trace_get_config (trace);
  const ElectorBeats *all = elector_trace_get_beats (trace);
  const ElectorBeat *asked = NULL;
  GPtrArray *beats = g_ptr_array_new ();

  for (guint i = elector_beats_get_length (all); i > 0 && *sentence != '\0'; i--)
    {
      const ElectorBeat *beat = elector_beats_get (all, i - 1);

      /* The sentence may be older than what the beat has become. */
      if (beat->position == position
          && (asked == NULL || strcmp (elector_beat_get_sentence (beat, config), sentence) == 0))
        asked = beat;
    }
  if (asked != NULL)
    g_ptr_array_add (beats, (gpointer) asked);
  if (asked != NULL && elector_beat_has_lasted (asked))
    position = elector_landmark_find_previous (&change, trace, position);
  follow (trace, position, beats);
  return beats;
}

static char *
format_question (const ElectorConfig *config, const ElectorStatus *status, ElectorNodeId node)
{
  const char *name = elector_config_name_node (config, node);

  if (status->condition != ELECTOR_CONDITION_UP)
    return g_strdup_printf (_("Why does node %s not answer?"), name);
  if (status->role == ELECTOR_ROLE_LEADER)
    return g_strdup_printf (_("Why does node %s lead?"), name);
  if (elector_config_is_controller (config, node))
    return status->leader == ELECTOR_NO_NODE ? g_strdup (_("Why has the controller appointed no leader?"))
                                             : g_strdup_printf (_("Why has the controller appointed node %s?"),
                                                                elector_config_name_node (config, status->leader));
  if (status->leader == ELECTOR_NO_NODE)
    return g_strdup_printf (_("Why does node %s have no leader?"), name);
  return g_strdup_printf (_("Why does node %s follow node %s?"), name,
                          elector_config_name_node (config, status->leader));
}

/* Since which record a node is what it is in state, after position records; for no node: since when those lead who do,
 * or nobody. NONE: always. Asks why that is so, in words, translated. */
guint
elector_cause_ask (ElectorTrace *trace, const ElectorState *state, guint position, ElectorNodeId node, char **question)
{
  guint64 kinds = ELECTOR_RECORD_KINDS (BOOT, RECOVER) | ELECTOR_RECORD_KINDS (ROLE, LEADER);
  const ElectorStatus *status;

  if (node > state->config->n_nodes) /* it has just gone */
    node = ELECTOR_NO_NODE;
  if (node == ELECTOR_NO_NODE && state->n_leaders == 1)
    elector_state_find_leaders (state, &node, 1);
  if (node == ELECTOR_NO_NODE)
    {
      *question = state->n_leaders == 0 ? g_strdup (_("Why is there no leader?"))
                                        : g_strdup_printf (_("Why are there %u leaders?"), state->n_leaders);
      return elector_landmark_find_previous (&change, trace, position);
    }
  status = &elector_state_get_node (state, node)->status;
  *question = format_question (state->config, status, node);
  return elector_history_find_last (elector_trace_get_history (trace), 0, position,
                                    status->condition == ELECTOR_CONDITION_PAUSED ? KIND (PAUSE) : kinds, node);
}
