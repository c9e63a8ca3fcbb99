/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/beats.h"

#include "trace/beats-private.h"

#include <string.h>

/* What has happened stays in the eye for so long. */
#define TOLD_LONGER (300 * ELECTOR_MSEC)

/* A beat may still change its step until so many others have been found. */
#define RECENT_BEATS 64

/* Bytes for a beat, with its arrays and its entries in the lists. */
#define BEAT_MEMORY (sizeof (ElectorBeat) + 200)

/* --- The list --- */

static void
beat_free (gpointer data)
{
  ElectorBeat *self = data;

  g_clear_pointer (&self->messages, g_array_unref);
  g_clear_pointer (&self->records, g_array_unref);
  g_free (self);
}

/* What ran last: in the event, or else for the last beat for which anything did. */
static guint
find_last_step (ElectorBeats *self)
{
  if (self->event.n_steps > 0)
    return self->event.steps[self->event.n_steps - 1];
  for (; self->n_old + RECENT_BEATS < self->all->len; self->n_old++)
    if (((const ElectorBeat *) self->all->pdata[self->n_old])->step > 0)
      self->old_step = ((const ElectorBeat *) self->all->pdata[self->n_old])->step;
  for (guint i = self->all->len; i > self->n_old; i--)
    if (((const ElectorBeat *) self->all->pdata[i - 1])->step > 0)
      return ((const ElectorBeat *) self->all->pdata[i - 1])->step;
  return self->old_step;
}

ElectorBeat *
elector_beats_add (ElectorBeats *self, const ElectorBeatText *text, ElectorTime time, guint position)
{
  ElectorBeat *beat = g_new0 (ElectorBeat, 1);

  *beat = (ElectorBeat) { .time = time, .last_time = time, .until = time, .position = position, .n_events = 1,
                          .text = text, .step = find_last_step (self), .number = self->all->len + 1,
                          .records = g_array_new (FALSE, FALSE, sizeof (guint)) };
  g_ptr_array_add (self->all, beat);
  g_ptr_array_add (self->list, beat);
  self->news = TRUE;
  return beat;
}

/* Of a beat that the common words tell: the record is what it is about. */
ElectorBeat *
elector_beats_tell (ElectorBeats *self, ElectorCommonBeat kind, guint position, ElectorNodeId node,
                          ElectorNodeId peer)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);
  const ElectorBeatText *text = &elector_common_beats[kind];
  ElectorBeat *beat = self->list->len > 0 ? self->list->pdata[self->list->len - 1] : NULL;

  /* What is done at the same time to several nodes is one beat, and so is what happens to one node again. */
  if (beat == NULL || beat->text != text || beat->time != record->time
      || !(text->many != NULL || elector_node_set_has (&beat->nodes, node))
      || (peer != ELECTOR_NO_NODE && !elector_node_set_has (&beat->peers, peer))
      || !elector_beat_has_numbers (beat, record))
    beat = elector_beats_add (self, text, record->time, position);
  else
    beat->n_events++;
  if (elector_record_is_fault (record) && self->event.n_steps == 0)
    beat->step = 0;
  if (elector_record_is_fault (record) && !g_hash_table_contains (self->events, GUINT_TO_POINTER (position)))
    g_hash_table_insert (self->events, GUINT_TO_POINTER (position), beat);
  g_array_append_val (beat->records, position);
  elector_node_set_add (&beat->nodes, node);
  elector_node_set_add (&beat->peers, peer);
  beat->sentence = NULL;
  beat->message = record->detail;
  beat->numbers[0] = record->a;
  beat->numbers[1] = record->b;
  beat->numbers[2] = record->c;
  return beat;
}

/* --- Record by record --- */

/* Whether the record stops or starts a node or a link. */
static gboolean
is_disturbance (const ElectorRecord *record)
{
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_CRASH:
    case ELECTOR_RECORD_SHUTDOWN:
    case ELECTOR_RECORD_RECOVER:
    case ELECTOR_RECORD_PAUSE:
    case ELECTOR_RECORD_RESUME:
    case ELECTOR_RECORD_CLOCK:
    case ELECTOR_RECORD_CUT:
    case ELECTOR_RECORD_RESTORE:
    case ELECTOR_RECORD_PARTITION:
    case ELECTOR_RECORD_HEAL:
      return TRUE;
    default:
      return FALSE;
    }
}

static void
begin_event (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  self->event = (ElectorBeatEvent) { .head = record,
                                     .position = position,
                                     .led = elector_beats_leads (self, record->node) };
  if (record->node != ELECTOR_NO_NODE)
    self->event.log = self->state.safety.nodes[record->node - 1].log;
  if (record->node != ELECTOR_NO_NODE && self->caption != NULL)
    self->event.before = self->state.nodes[record->node - 1];
  if (is_disturbance (record))
    {
      self->disturbance = position;
      self->deposed = ELECTOR_NO_NODE;
    }
  g_array_set_size (self->sent, 0);
  if ((record->kind == ELECTOR_RECORD_DELIVER || record->kind == ELECTOR_RECORD_DROP)
      && record->a < self->flights->len)
    {
      ElectorBeat *question = g_steal_pointer (&self->flights->pdata[record->a]);

      self->event.question = question;
      if (question != NULL && record->kind == ELECTOR_RECORD_DELIVER)
        question->heard = TRUE;
    }
  self->event.is_asked = record->kind == ELECTOR_RECORD_WRITE
                           ? (record->code & ELECTOR_RECORD_BY_HAND) != 0
                           : self->event.question != NULL && elector_beat_is (self->event.question, ELECTOR_BEAT_PASSES_ON);
}

static void
note_repair (ElectorBeats *self)
{
  ElectorBeatEvent *event = &self->event;
  ElectorNodeId node = event->head->node;

  event->repair = elector_repair_classify (&(ElectorRepairEvent) {
    event->log, &self->state.safety.nodes[node - 1], event->head->peer, event->refuses,
    elector_node_set_has (&self->under_repair, node) });
  if (event->repair == ELECTOR_REPAIR_FINISHED)
    elector_node_set_remove (&self->under_repair, node);
  else if (event->repair != ELECTOR_REPAIR_NONE)
    elector_node_set_add (&self->under_repair, node);
}

static void
end_event (ElectorBeats *self)
{
  if (self->event.head == NULL)
    return;
  if (self->event.head->kind == ELECTOR_RECORD_DELIVER && self->state.config->protocol->has_log)
    note_repair (self);
  if (self->event.head->node != ELECTOR_NO_NODE)
    elector_beats_tell_event (self);
  else if (self->event.head->kind == ELECTOR_RECORD_PARTITION)
    elector_beats_tell_partition (self);
  if (self->event.is_asked && !self->event.answers && self->event.head->kind != ELECTOR_RECORD_DROP
      && elector_beats_leads (self, self->event.head->node))
    elector_beats_tell (self, ELECTOR_BEAT_DEFERS, self->event.position, self->event.head->node, 0);
  if (!self->event.settles_read && self->event.head->kind != ELECTOR_RECORD_DROP && self->event.n_steps > 0
      && elector_beats_handle_single_read (self) && elector_beats_find_for_event (self, self->event.position) == NULL)
    elector_beats_tell (self, ELECTOR_BEAT_HOLDS_READ, self->event.position, self->event.head->node, 0);
  if (self->event.overwritten_commit > 0)
    {
      ElectorCommonBeat kind = self->event.n_overwritten > 1 ? ELECTOR_BEAT_DROPS_COMMITS : ELECTOR_BEAT_DROPS_COMMITTED;
      ElectorBeat *beat = elector_beats_tell (self, kind, self->event.position, self->event.head->node, 0);

      beat->numbers[0] = self->event.overwritten_commit;
      beat->numbers[1] = self->event.n_overwritten;
    }
  else if (self->event.drops)
    elector_beats_tell (self, ELECTOR_BEAT_DROPS_ENTRIES, self->event.position, self->event.head->node, 0);
  if (self->event.tells_status || elector_record_is_fault (self->event.head))
    elector_beats_look_for_takeover (self);
  if (self->event.tells_status)
    elector_beats_look_for_agreement (self, self->event.position);
  self->event.head = NULL;
}

/* The loss of a committed entry is always reported. That of other entries is if the algorithm deletes them one by one,
 * if it commits on in-sync replicas, or if a caption has said that too few nodes have them. */
static void
note_overwriting (ElectorBeats *self, const ElectorRecord *record)
{
  const ElectorSafety *safety = &self->state.safety;
  ElectorBeatEvent *event = &self->event;
  guint32 n_kept = elector_entries_count_common (event->log, safety->nodes[record->node - 1].log);

  if (n_kept == event->log.length || safety->logs.is_unknown)
    return;
  if (elector_logs_count_committed (&safety->logs, event->log) > n_kept)
    {
      event->overwritten_commit = n_kept + 1;
      event->n_overwritten = elector_logs_count_committed (&safety->logs, event->log) - n_kept;
    }
  event->drops = record->code == ELECTOR_RECORD_EXACT || elector_beats_commit_in_sync (self)
                 || elector_node_set_has (&self->unsafe, record->node);
}

/* A leader that is cut off stores what it cannot commit; later its log gives way to that of another leader. */
static void
note_log (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  ElectorTopology topology = elector_state_get_topology (&self->state);
  ElectorNodeId node = record->node;

  note_overwriting (self, record);
  if (!elector_beats_leads (self, node))
    {
      elector_node_set_remove (&self->unsafe, node);
    }
  else if (!self->event.crowns && (self->event.is_asked || !elector_node_set_has (&self->unsafe, node))
           && !elector_topology_reaches_write_quorum (&topology, node))
    {
      elector_beats_tell (self, elector_beats_commit_in_sync (self) ? ELECTOR_BEAT_AWAITS_IN_SYNC : ELECTOR_BEAT_UNSAFE,
                          position, node, ELECTOR_NO_NODE);
      elector_node_set_add (&self->unsafe, node);
    }
  else if (self->event.is_asked)
    {
      elector_beats_tell (self, ELECTOR_BEAT_APPENDS, position, node, ELECTOR_NO_NODE);
    }
}

static void
note_record (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  const ElectorProtocol *protocol = self->state.config->protocol;
  ElectorBeatEvent *event = &self->event;
  ElectorStatus status = { 0 };

  event->tells_status |= record->node != ELECTOR_NO_NODE && elector_status_fold (&status, record);
  switch ((int) record->kind)
    {
    case ELECTOR_RECORD_STEP:
      event->starts |= protocol->steps[record->code].starts_election;
      if (protocol->steps[record->code].starts_election)
        {
          elector_node_set_remove (&self->answer_sent, record->node);
          elector_node_set_remove (&self->answer_lost, record->node);
        }
      event->step_filter |= G_GUINT64_CONSTANT (1) << record->code % 64;
      if (event->n_steps < ELECTOR_BEAT_MAX_STEPS)
        event->steps[event->n_steps++] = position;
      break;
    case ELECTOR_RECORD_ROLE:
      event->crowns |= record->detail == ELECTOR_ROLE_LEADER;
      if (record->detail == ELECTOR_ROLE_LEADER)
        elector_node_set_remove (&self->accepted, record->node);
      else
        elector_beats_note_step_down (self, record);
      break;
    case ELECTOR_RECORD_LEADER:
      if (record->peer != ELECTOR_NO_NODE && event->n_steps > 0)
        event->leader_step = event->steps[event->n_steps - 1];
      break;
    case ELECTOR_RECORD_DROP:
      elector_beats_tell_dropped_write (self, record, position);
      if (elector_protocol_get_meaning (protocol, record->detail, self->state.flights[record->a].flags)
          == ELECTOR_MEANING_YES)
        elector_node_set_add (&self->answer_lost, record->node);
      break;
    case ELECTOR_RECORD_SEND:
      if (elector_protocol_get_meaning (protocol, record->detail, (guint8) record->code) == ELECTOR_MEANING_YES)
        elector_node_set_add (&self->answer_sent, record->peer);
      if (event->crowns || (protocol->quiet_messages >> record->detail & 1) == 0)
        g_array_append_val (self->sent, position);
      else if (elector_protocol_get_meaning (protocol, record->detail, (guint8) record->code) == ELECTOR_MEANING_NO)
        event->refuses = TRUE;
      if (event->head->kind == ELECTOR_RECORD_WRITE && event->is_asked && record->detail != 0
          && record->detail == protocol->write_message)
        elector_beats_tell_forwarding (self, ELECTOR_BEAT_PASSES_ON, record, position);
      break;
    case ELECTOR_RECORD_ERROR:
      event->fails = TRUE;
      break;
    case ELECTOR_RECORD_LOG:
      event->answers = TRUE;
      note_log (self, record, position);
      break;
    case ELECTOR_RECORD_COMMIT:
      event->commits |= record->a > 0;
      if (elector_beats_leads (self, record->node))
        elector_node_set_remove (&self->unsafe, record->node);
      break;
    case ELECTOR_RECORD_ACCEPT:
    case ELECTOR_RECORD_REFUSE:
      event->answers = TRUE;
      elector_beats_tell_client (self, record, position);
      break;
    case ELECTOR_RECORD_VERDICT:
      elector_beats_tell_verdict (self, record, position);
      break;
    default:
      break;
    }
}

static void
add_record (ElectorBeats *self, guint position)
{
  const ElectorRecord *record = elector_trace_get_record (self->trace, position);

  if (elector_record_is_head (record) || record->kind == ELECTOR_RECORD_VERDICT)
    end_event (self);
  elector_beats_look_for_two_leaders (self, record->time);
  if (elector_record_is_head (record))
    begin_event (self, record, position);
  self->state.time = record->time;
  elector_state_fold (&self->state, record);
  if (elector_record_is_fault (record))
    self->faulted = record->time;
  if ((elector_record_is_fault (record) && !self->event.fails) || record->kind == ELECTOR_RECORD_WRITES
      || record->kind == ELECTOR_RECORD_READS || record->kind == ELECTOR_RECORD_FENCING)
    elector_beats_tell_fault (self, record, position);
  note_record (self, record, position);
  if (self->state.safety.history.n_reads > 0 && self->event.head != NULL)
    elector_beats_note_read (self, record, position);
  elector_beats_note_leaders (self);
}

/* Reads the new records. Once the beats take more than limit bytes, they end for good, between two events. */
void
elector_beats_update (ElectorBeats *self, gsize limit)
{
  guint length = elector_trace_get_length (self->trace);

  while (self->position < length && !self->is_full)
    if (self->all->len > limit / BEAT_MEMORY
        && elector_record_is_head (elector_trace_get_record (self->trace, self->position)))
      self->is_full = TRUE;
    else
      {
        add_record (self, self->position);
        self->position++;
      }
  end_event (self);
  if (!self->is_full)
    elector_beats_look_for_two_leaders (self, elector_trace_get_end (self->trace)->time);
}

/* Returns when the beats reached their memory limit, or ELECTOR_NEVER. */
ElectorTime
elector_beats_get_end (const ElectorBeats *self)
{
  return self->is_full ? self->state.time : ELECTOR_NEVER;
}

/* Like past, but for another trace, and with nothing in its lists. */
static ElectorBeats *
make_like (const ElectorBeats *past, ElectorTrace *trace)
{
  ElectorBeats *self = g_memdup2 (past, sizeof *past);

  self->trace = trace;
  self->caption = elector_shipped_find_captions (elector_trace_get_config (trace)->protocol);
  elector_state_init (&self->state, elector_trace_get_config (trace), &(ElectorNetworkConfig) { 0 });
  self->sent = g_array_new (FALSE, FALSE, sizeof (guint));
  self->all = g_ptr_array_new_with_free_func (beat_free);
  self->list = g_ptr_array_new ();
  self->flights = g_ptr_array_new ();
  self->events = g_hash_table_new (NULL, NULL);
  return self;
}

ElectorBeats *
elector_beats_new (ElectorTrace *trace)
{
  return make_like (&(ElectorBeats) { .split_since = ELECTOR_NEVER }, trace);
}

void
elector_beats_free (ElectorBeats *self)
{
  elector_state_clear (&self->state);
  g_array_unref (self->sent);
  g_ptr_array_unref (self->list);
  g_ptr_array_unref (self->flights);
  g_hash_table_unref (self->events);
  g_ptr_array_unref (self->all);
  g_free (self);
}

/* What past has found, and what trace, which goes on from past's trace, will add. */
ElectorBeats *
elector_beats_new_after (const ElectorBeats *past, ElectorTrace *trace)
{
  ElectorBeats *self = make_like (past, trace);
  g_autoptr (GHashTable) copies = g_hash_table_new (NULL, NULL);
  const ElectorConfig *config = self->state.config;
  GHashTableIter iter;
  gpointer event, told;

  for (guint i = 0; i < past->all->len; i++)
    {
      ElectorBeat *copy = g_memdup2 (past->all->pdata[i], sizeof *copy);

      copy->messages = copy->messages != NULL ? g_array_copy (copy->messages) : NULL;
      copy->records = g_array_copy (copy->records);
      copy->question = g_hash_table_lookup (copies, copy->question); /* it was found before its answer */
      g_ptr_array_add (self->all, copy);
      g_hash_table_insert (copies, past->all->pdata[i], copy);
    }
  for (guint i = 0; i < past->list->len; i++)
    g_ptr_array_add (self->list, g_hash_table_lookup (copies, past->list->pdata[i]));
  for (guint i = 0; i < past->flights->len; i++)
    g_ptr_array_add (self->flights, g_hash_table_lookup (copies, past->flights->pdata[i]));
  g_hash_table_iter_init (&iter, past->events);
  while (g_hash_table_iter_next (&iter, &event, &told))
    g_hash_table_insert (self->events, event, g_hash_table_lookup (copies, told));
  self->crowning = g_hash_table_lookup (copies, past->crowning);
  elector_state_copy (&self->state, &past->state);
  self->state.config = config;
  return self;
}

/* The one that they are learned from. Borrowed. */
ElectorTrace *
elector_beats_get_trace (const ElectorBeats *self)
{
  return self->trace;
}

guint
elector_beats_get_length (const ElectorBeats *self)
{
  return self->list->len;
}

/* Borrowed, until the next update. */
const ElectorBeat *
elector_beats_get (const ElectorBeats *self, guint index)
{
  g_return_val_if_fail (index < self->list->len, NULL);
  return self->list->pdata[index];
}

/* The position of the last record that the beat reports; where it begins, if it reports a state. */
guint
elector_beat_get_last_record (const ElectorBeat *self)
{
  return self->records->len > 0 ? g_array_index (self->records, guint, self->records->len - 1) : self->position;
}

/* Whether a node acts in the beat, or is acted upon, or gets one of its messages. */
gboolean
elector_beat_concerns (const ElectorBeat *self, ElectorNodeId node)
{
  return elector_node_set_has (&self->nodes, node) || elector_node_set_has (&self->peers, node)
         || elector_node_set_has (&self->receivers, node) || elector_node_set_has (&self->reached, node);
}

/* Whether the beat is still going on, or has just been. */
gboolean
elector_beat_is_told (const ElectorBeat *self, ElectorTime time)
{
  return time <= self->until + TOLD_LONGER;
}

/* Whether it says why several nodes lead. */
gboolean
elector_beat_reports_rival_leaders (const ElectorBeat *self)
{
  return self->text >= &elector_common_beats[ELECTOR_BEAT_TWO_LEADERS]
         && self->text <= &elector_common_beats[ELECTOR_BEAT_MANY_LEADERS_APART];
}

/* Whether it tells what has lasted for a while, and not what has just happened: no record need be there at its time. */
gboolean
elector_beat_has_lasted (const ElectorBeat *self)
{
  return (self->text >= &elector_common_beats[ELECTOR_BEAT_TWO_LEADERS]
          && self->text <= &elector_common_beats[ELECTOR_BEAT_DISAGREE])
         || elector_beat_is (self, ELECTOR_BEAT_NOT_APPOINTED);
}

/* How many beats have begun after the first position records, at time: the last of them is the one that is told. */
guint
elector_beats_find (const ElectorBeats *self, guint position, ElectorTime time)
{
  guint n = ELECTOR_BISECT (at, 0, self->list->len, ((const ElectorBeat *) self->list->pdata[at])->time <= time);

  for (guint i = n; i > 0; i--)
    {
      const ElectorBeat *beat = self->list->pdata[i - 1];

      if (beat->time < time || (beat->time == time && (beat->position < position || elector_beat_has_lasted (beat))))
        return i;
    }
  return 0;
}

/* Keeps only the receivers of messages from the beat's own events that began before position. */
static void
cut_receivers (const ElectorBeats *self, const ElectorBeat *beat, guint position, ElectorBeat *part)
{
  part->receivers = (ElectorNodeSet) { 0 };
  for (guint i = 0; i < part->messages->len; i++)
    {
      const ElectorRecord *sent = elector_trace_get_record (self->trace, g_array_index (part->messages, guint, i));

      if (sent->cause < position && g_hash_table_lookup (self->events, GUINT_TO_POINTER (sent->cause)) == beat)
        elector_node_set_add (&part->receivers, sent->peer);
    }
}

/* Makes part what the beat was when only the first position records were known: who acts later is not in it, so that no
 * sentence runs ahead of the picture. */
void
elector_beats_cut (const ElectorBeats *self, const ElectorBeat *beat, guint position, ElectorBeat *part)
{
  *part = *beat;
  part->sentence = NULL;
  if (elector_beat_repeats (beat))
    {
      elector_beats_cut_rounds (self, position, part);
      return;
    }
  part->nodes = part->peers = (ElectorNodeSet) { 0 };
  for (guint i = beat->position; i < position; i++)
    {
      const ElectorRecord *head = elector_trace_get_record (self->trace, i);

      if (!elector_record_is_head (head) || g_hash_table_lookup (self->events, GUINT_TO_POINTER (i)) != beat)
        continue;
      elector_node_set_add (&part->nodes, head->node);
      if (head->kind != ELECTOR_RECORD_TIMER)
        elector_node_set_add (&part->peers, head->peer);
    }
  if (part->nodes.n > 0 && beat->messages != NULL && strstr (beat->text->one != NULL ? beat->text->one : "", "{receivers}"))
    cut_receivers (self, beat, position, part);
  if (part->nodes.n == 0) /* it tells of no event that one node had */
    {
      part->nodes = beat->nodes;
      part->peers = beat->peers;
    }
}

/* Returns a beat as far as the first position records show it: itself if it is complete by then, and otherwise part. */
const ElectorBeat *
elector_beats_get_until (const ElectorBeats *self, guint index, guint position, ElectorBeat *part)
{
  const ElectorBeat *beat = elector_beats_get (self, index);

  if (elector_beat_has_lasted (beat) || elector_beat_get_last_record (beat) < position)
    return beat;
  elector_beats_cut (self, beat, position, part);
  return part;
}

/* The beat that tells an event, which begins at position event, or NULL. What is told together with other rounds is
 * told by the beat of these. Borrowed, until the next update. */
const ElectorBeat *
elector_beats_find_for_event (const ElectorBeats *self, guint event)
{
  const ElectorBeat *beat = g_hash_table_lookup (self->events, GUINT_TO_POINTER (event));

  if (beat == NULL || g_ptr_array_find (self->list, (gpointer) beat, NULL))
    return beat;
  return self->list->pdata[elector_beats_find (self, beat->position + 1, beat->time) - 1];
}
