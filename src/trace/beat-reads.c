/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The key events of the client's reads. Each read of the user gets its outcome. Of a client that reads by itself, only
 * the first read that is not linearizable is reported. */

#include "trace/beats-private.h"

#include "core/client.h"

static gboolean
is_single (const ElectorRecord *record)
{
  return (record->code & ELECTOR_RECORD_BY_HAND) != 0;
}

/* Whether the event is the arrival or the loss of a read of the user. */
static gboolean
is_forwarded (const ElectorBeatEvent *event)
{
  return event->question != NULL && elector_beat_is (event->question, ELECTOR_BEAT_FORWARDS_READ);
}

gboolean
elector_beats_handle_single_read (const ElectorBeats *self)
{
  const ElectorRecord *head = self->event.head;

  return head->kind == ELECTOR_RECORD_READ ? is_single (head) : is_forwarded (&self->event);
}

static void
tell_answer (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  static const ElectorCommonBeat kinds[] = {
    [ELECTOR_CONFLICT_NONE] = ELECTOR_BEAT_RETURNS_VALUE,
    [ELECTOR_CONFLICT_UNWRITTEN] = ELECTOR_BEAT_UNWRITTEN_READ,
    [ELECTOR_CONFLICT_STALE] = ELECTOR_BEAT_STALE_READ,
    [ELECTOR_CONFLICT_REGRESSED] = ELECTOR_BEAT_CONFLICTING_READ,
    [ELECTOR_CONFLICT_UNORDERED] = ELECTOR_BEAT_CONFLICTING_READ,
    [ELECTOR_CONFLICT_DISCARDED] = ELECTOR_BEAT_DISCARDED_READ,
  };
  const ElectorSafety *safety = &self->state.safety;
  const ElectorConflict *verdict = &safety->last_answer;
  ElectorBeat *beat = NULL;

  if (!is_single (record) && safety->first_conflict.read.number != record->a)
    return;
  beat = elector_beats_tell (self, kinds[verdict->kind], position, record->node, ELECTOR_NO_NODE);
  beat->numbers[2] = verdict->other_value;
}

static void
tell_refusal (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  static const ElectorCommonBeat kinds[ELECTOR_N_REFUSALS] = {
    [ELECTOR_REFUSAL_DOWN] = ELECTOR_BEAT_READ_TO_DOWN,
    [ELECTOR_REFUSAL_NO_LEADER] = ELECTOR_BEAT_READ_WITHOUT_LEADER,
    [ELECTOR_REFUSAL_NOT_ME] = ELECTOR_BEAT_READ_TO_FOLLOWER,
    [ELECTOR_REFUSAL_BUSY] = ELECTOR_BEAT_READ_REFUSED,
    [ELECTOR_REFUSAL_DEPOSED] = ELECTOR_BEAT_READ_ABANDONED,
    [ELECTOR_REFUSAL_GIVEN_UP] = ELECTOR_BEAT_READ_GIVEN_UP,
  };
  ElectorRefusal why = (guint8) record->code;
  ElectorBeat *beat = NULL;

  if (!is_single (record))
    return;
  beat = elector_beats_tell (self, kinds[why], position, record->node, ELECTOR_NO_NODE);
  if (self->event.n_steps == 0)
    beat->step = 0;
}

void
elector_beats_note_read (ElectorBeats *self, const ElectorRecord *record, guint position)
{
  ElectorBeatEvent *event = &self->event;
  guint forwarding = self->state.config->protocol->read_message;
  gboolean forwards = record->kind == ELECTOR_RECORD_SEND && forwarding != 0 && record->detail == forwarding;
  gboolean responds = record->kind == ELECTOR_RECORD_ANSWER || record->kind == ELECTOR_RECORD_REFUSE_READ;

  event->settles_read |= forwards || (responds && is_single (record));
  if (record->kind == ELECTOR_RECORD_ANSWER)
    tell_answer (self, record, position);
  else if (record->kind == ELECTOR_RECORD_REFUSE_READ)
    tell_refusal (self, record, position);
  else if (forwards && elector_beats_handle_single_read (self))
    elector_beats_tell_forwarding (self, ELECTOR_BEAT_FORWARDS_READ, record, position);
  else if (record->kind == ELECTOR_RECORD_DROP && is_forwarded (event) && !elector_record_is_fault (record))
    elector_beats_tell (self, ELECTOR_BEAT_READ_DROPPED, position, record->node, record->peer)->step = 0;
}
