/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/elector-trace.h"

#include "base/error.h"
#include "base/units.h"
#include "platform/platform.h"
#include "trace/beats.h"
#include "trace/history.h"

#include <glib/gi18n-lib.h>

/* Records lie in chunks, so that they never move. A checkpoint is a copy of the state at its position; there is
 * one wherever the records since the last one are worth its memory, so that together they stay below 6 bytes a
 * record, and folding from one takes microseconds. */
#define CHUNK_LENGTH 4096u
#define CHECKPOINT_DISTANCE_MIN 1024u
#define CHECKPOINT_BYTES_PER_RECORD 6u

/* Forgetting leaves this share of the limit, so that it happens seldom. */
#define KEPT_SHARE 0.75

/* Records and beats may each take one in so many bytes of a limited address space. */
#define ADDRESS_SPACE_PARTS 4

static gsize wanted_limit = ELECTOR_TRACE_LIMIT;

typedef struct
{
  guint position;
  guint64 n_events; /* see elector_trace_count_events() */
  ElectorState state;
} Checkpoint;

struct _ElectorTrace
{
  GObject parent_instance;

  ElectorConfig config;
  gboolean is_partial;
  GPtrArray *chunks; /* of ElectorRecord[CHUNK_LENGTH]; NULL: forgotten */
  guint length;
  guint first;              /* what comes before it is forgotten */
  guint64 n_events; /* up to the end; see elector_trace_count_events() */
  ElectorRecord forgotten;  /* stands for each of them */
  gboolean has_forgotten;
  ElectorTime full_since;   /* when it first had to forget */
  ElectorTrace *past;       /* has what comes before first, or NULL */

  ElectorState end;
  GArray *checkpoints; /* of Checkpoint, by position; the first is at first */
  gsize checkpoints_memory;

  ElectorHistory *history; /* made when somebody asks for it */
  ElectorBeats *beats;     /* likewise */
};

G_DEFINE_FINAL_TYPE (ElectorTrace, elector_trace, G_TYPE_OBJECT)

static void
clear_checkpoint (gpointer data)
{
  Checkpoint *checkpoint = data;

  elector_state_clear (&checkpoint->state);
}

static void
elector_trace_finalize (GObject *object)
{
  ElectorTrace *self = ELECTOR_TRACE (object);

  g_clear_pointer (&self->history, elector_history_free);
  g_clear_pointer (&self->beats, elector_beats_free);
  g_clear_pointer (&self->chunks, g_ptr_array_unref);
  g_clear_pointer (&self->checkpoints, g_array_unref);
  elector_state_clear (&self->end);
  g_clear_object (&self->past);
  G_OBJECT_CLASS (elector_trace_parent_class)->finalize (object);
}

static void
elector_trace_class_init (ElectorTraceClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = elector_trace_finalize;
}

static void
elector_trace_init (ElectorTrace *self)
{
  self->chunks = g_ptr_array_new_with_free_func (g_free);
  self->checkpoints = g_array_new (FALSE, TRUE, sizeof (Checkpoint));
  g_array_set_clear_func (self->checkpoints, clear_checkpoint);
}

static void
add_checkpoint (ElectorTrace *self)
{
  Checkpoint checkpoint = { .position = self->length, .n_events = self->n_events };

  elector_state_copy (&checkpoint.state, &self->end);
  self->checkpoints_memory += elector_state_get_memory (&checkpoint.state);
  g_array_append_val (self->checkpoints, checkpoint);
}

/* An empty trace. config and network are copied. */
ElectorTrace *
elector_trace_new (const ElectorConfig *config, const ElectorNetworkConfig *network)
{
  ElectorTrace *self = g_object_new (ELECTOR_TYPE_TRACE, NULL);

  self->config = *config;
  elector_state_init (&self->end, &self->config, network);
  add_checkpoint (self);
  return self;
}

/* A trace that goes on from where another one, which may go on in another way, is now. The positions of both are the
 * same up to there. */
ElectorTrace *
elector_trace_new_after (ElectorTrace *past)
{
  ElectorTrace *self = g_object_new (ELECTOR_TYPE_TRACE, NULL);

  self->config = past->config;
  self->past = g_object_ref (past);
  self->first = self->length = past->length;
  self->n_events = past->n_events;
  g_ptr_array_set_size (self->chunks, (int) (self->length / CHUNK_LENGTH));
  if (self->length % CHUNK_LENGTH > 0)
    g_ptr_array_add (self->chunks, g_new (ElectorRecord, CHUNK_LENGTH));
  elector_state_copy (&self->end, &past->end);
  add_checkpoint (self);
  self->beats = elector_beats_new_after (elector_trace_get_beats (past), self);
  return self;
}

static void
store (ElectorTrace *self, const ElectorRecord *record)
{
  guint chunk = self->length / CHUNK_LENGTH;
  ElectorRecord *records;

  if (chunk == self->chunks->len)
    g_ptr_array_add (self->chunks, g_new (ElectorRecord, CHUNK_LENGTH));
  records = g_ptr_array_index (self->chunks, chunk);
  records[self->length % CHUNK_LENGTH] = *record;
  self->length++;
}

/* Records the verdicts that have changed; in a partial trace, only those that its protocol can judge. Returns whether
 * any have changed. */
static gboolean
store_verdicts (ElectorTrace *self)
{
  guint changes = elector_judge_take_changes (&self->end.judge);

  for (guint i = 0; i < ELECTOR_N_PROPERTIES; i++)
    if ((changes >> i & 1) != 0 && (!self->is_partial || elector_state_judges (&self->end, (ElectorProperty) i)))
      {
        const ElectorFinding *finding = &self->end.judge.findings[i];

        store (self, &(ElectorRecord) { .time = self->end.time,
                                        .kind = ELECTOR_RECORD_VERDICT,
                                        .detail = (guint8) i,
                                        .node = finding->node,
                                        .peer = finding->peer,
                                        .code = (guint16) finding->verdict,
                                        .a = finding->a,
                                        .b = finding->b,
                                        .c = (guint32) MIN (self->end.time - finding->since, G_MAXUINT32) });
      }
  return changes != 0;
}

/* Ends the last event, and lets time pass up to time. What the judge has to say about it is recorded. */
void
elector_trace_advance (ElectorTrace *self, ElectorTime time)
{
  elector_state_look (&self->end);
  store_verdicts (self);
  do
    elector_state_advance (&self->end, time);
  while (store_verdicts (self));
}

static gboolean
wants_checkpoint (ElectorTrace *self)
{
  const Checkpoint *last = &g_array_index (self->checkpoints, Checkpoint, self->checkpoints->len - 1);
  guint distance = self->length - last->position;

  return distance >= CHECKPOINT_DISTANCE_MIN
         && distance >= elector_state_get_memory (&self->end) / CHECKPOINT_BYTES_PER_RECORD;
}

/* Bytes, checkpoints included. Those keep the spans of all clocks alive, each with its header in the heap. */
gsize
elector_trace_get_memory (ElectorTrace *self)
{
  guint64 n_spans = self->end.n_spans - g_array_index (self->checkpoints, Checkpoint, 0).state.n_spans;

  return (self->chunks->len - self->first / CHUNK_LENGTH) * CHUNK_LENGTH * sizeof (ElectorRecord)
         + self->checkpoints_memory + (gsize) n_spans * (sizeof (ElectorClockSpan) + sizeof (gsize));
}

/* Forgets everything before the second checkpoint. */
static void
forget (ElectorTrace *self)
{
  guint first = g_array_index (self->checkpoints, Checkpoint, 1).position;

  for (guint i = self->first / CHUNK_LENGTH; i < first / CHUNK_LENGTH; i++)
    g_clear_pointer (&self->chunks->pdata[i], g_free);
  self->checkpoints_memory -= elector_state_get_memory (&g_array_index (self->checkpoints, Checkpoint, 0).state);
  g_array_remove_index (self->checkpoints, 0);
  self->first = first;
  self->forgotten = (ElectorRecord) { .kind = ELECTOR_RECORD_START,
                                      .time = elector_trace_get_record (self, first)->time };
}

static gsize
get_limit (void)
{
  static gsize available; /* 1 more than that, because 0 means not yet known */

  if (g_once_init_enter (&available))
    g_once_init_leave (&available,
                       (gsize) MIN (elector_platform_get_memory_limit () / ADDRESS_SPACE_PARTS, G_MAXSIZE / 2) + 1);
  return MIN (wanted_limit, available - 1);
}

static void
hold_limit (ElectorTrace *self)
{
  gsize limit = get_limit ();
  gsize kept = (gsize) ((double) limit * KEPT_SHARE);

  if (elector_trace_get_memory (self) <= limit || self->checkpoints->len <= 2)
    return;
  elector_trace_get_beats (self); /* They have to read every record before it goes. */
  if (!self->has_forgotten)
    self->full_since = self->end.time;
  self->has_forgotten = TRUE;
  while (self->checkpoints->len > 2 && elector_trace_get_memory (self) > kept)
    forget (self);
}

void
elector_trace_set_limit (gsize bytes)
{
  wanted_limit = bytes;
}

/* Adds a record; its time must not lie before the last one's. Returns its position. */
guint32
elector_trace_append (ElectorTrace *self, ElectorRecord *record)
{
  if (elector_record_is_head (record))
    {
      elector_trace_advance (self, record->time);
      if (wants_checkpoint (self))
        {
          add_checkpoint (self);
          hold_limit (self);
        }
      self->n_events += record->kind > ELECTOR_RECORD_BOOT;
    }
  else if (G_UNLIKELY (record->kind == ELECTOR_RECORD_ANSWER))
    record->b = elector_safety_find_answer (&self->end.safety, record);
  elector_state_fold (&self->end, record);
  store (self, record);
  return self->length - 1;
}

/* Says that events may be missing, as in a trace that was made from logs. */
void
elector_trace_mark_partial (ElectorTrace *self)
{
  self->is_partial = TRUE;
}

gboolean
elector_trace_is_partial (ElectorTrace *self)
{
  return self->is_partial;
}

const ElectorConfig *
elector_trace_get_config (ElectorTrace *self)
{
  return &self->config;
}

guint
elector_trace_get_length (ElectorTrace *self)
{
  return self->length;
}

guint
elector_trace_get_first (ElectorTrace *self)
{
  return self->first;
}

/* Returns TRUE if the trace still has every record. Otherwise sets an error that names the limit. It takes constant
 * time, so that it can be called after each event. */
gboolean
elector_trace_check_complete (ElectorTrace *self, GError **error)
{
  g_autofree char *size = NULL, *clock = NULL;

  if (!self->has_forgotten)
    return TRUE;
  size = g_format_size_full (get_limit (), G_FORMAT_SIZE_IEC_UNITS);
  clock = elector_format_seconds (self->full_since);
  return elector_refuse (error, ELECTOR_ERROR_RANGE,
                         _("at %s the run exceeds the trace limit of %s; use a shorter run or fewer nodes"), clock,
                         size);
}

/* Likewise for the beats, as far as they have been asked for. */
gboolean
elector_trace_check_beats (ElectorTrace *self, GError **error)
{
  g_autofree char *size = NULL, *clock = NULL;

  if (self->beats == NULL || elector_beats_get_end (self->beats) == ELECTOR_NEVER)
    return TRUE;
  size = g_format_size_full (get_limit (), G_FORMAT_SIZE_IEC_UNITS);
  clock = elector_format_seconds (elector_beats_get_end (self->beats));
  return elector_refuse (error, ELECTOR_ERROR_RANGE,
                         _("at %s the key events exceed the trace limit of %s; use a shorter run or fewer faults"),
                         clock, size);
}

/* How many events happened among the first records, apart from the start of the system and of its nodes. */
guint64
elector_trace_count_events (ElectorTrace *self, guint position)
{
  const Checkpoint *all = &g_array_index (self->checkpoints, Checkpoint, 0);
  const Checkpoint *nearest = &all[ELECTOR_BISECT (i, 1, self->checkpoints->len, all[i].position <= position) - 1];
  guint64 events = nearest->n_events;

  for (guint i = nearest->position; i < position; i++)
    {
      const ElectorRecord *record = elector_trace_get_record (self, i);

      events += elector_record_is_head (record) && record->kind > ELECTOR_RECORD_BOOT;
    }
  return events;
}

/* Borrowed, valid until it is forgotten. position < length. A forgotten record is one that says nothing. */
const ElectorRecord *
elector_trace_get_record (ElectorTrace *self, guint position)
{
  const ElectorRecord *records;

  g_return_val_if_fail (position < self->length, NULL);
  if (position < self->first)
    return self->past != NULL ? elector_trace_get_record (self->past, position) : &self->forgotten;
  records = g_ptr_array_index (self->chunks, position / CHUNK_LENGTH);
  return &records[position % CHUNK_LENGTH];
}

const ElectorState *
elector_trace_get_end (ElectorTrace *self)
{
  return &self->end;
}

/* What can be looked up in the records up to now. Borrowed; what it has given is valid until this is called again. */
const ElectorHistory *
elector_trace_get_history (ElectorTrace *self)
{
  if (self->history == NULL)
    self->history = elector_history_new (self);
  elector_history_update (self->history);
  return self->history;
}

/* The beats up to now. Borrowed; what it has given is valid until this is called again. Call between events. */
const ElectorBeats *
elector_trace_get_beats (ElectorTrace *self)
{
  if (self->beats == NULL)
    self->beats = elector_beats_new (self);
  elector_beats_update (self->beats, get_limit ());
  return self->beats;
}

static const Checkpoint *
find_checkpoint (ElectorTrace *self, guint target, ElectorTime time)
{
  const Checkpoint *all = &g_array_index (self->checkpoints, Checkpoint, 0);
  guint next = ELECTOR_BISECT (i, 1, self->checkpoints->len, all[i].position <= target && all[i].state.time <= time);

  return &all[next - 1];
}

static void
advance_state (ElectorState *state, ElectorTime time)
{
  elector_state_look (state);
  elector_judge_take_changes (&state->judge);
  do
    elector_state_advance (state, time);
  while (elector_judge_take_changes (&state->judge) != 0);
}

/* Makes state what was the case after the first target records, at time. state is one that this function has
 * filled before (*position says where it stands), or is zero and *position is G_MAXUINT.
 * target must be an event's end, and time between the last record before it and the first one after. What is
 * forgotten cannot be reached: state then is the oldest that is known. */
void
elector_trace_seek (ElectorTrace *self, ElectorState *state, guint *position, guint target, ElectorTime time)
{
  const Checkpoint *checkpoint = find_checkpoint (self, target, time);

  target = MAX (target, checkpoint->position);
  time = MAX (time, checkpoint->state.time);
  if (*position > target || state->time > time || *position < checkpoint->position)
    {
      elector_state_copy (state, &checkpoint->state);
      *position = checkpoint->position;
    }
  for (; *position < target; (*position)++)
    {
      const ElectorRecord *record = elector_trace_get_record (self, *position);

      if (elector_record_is_head (record))
        advance_state (state, record->time);
      elector_state_fold (state, record);
    }
  advance_state (state, time);
}

/* How many records happened at time or before; at least those that are forgotten. */
guint
elector_trace_find_time (ElectorTrace *self, ElectorTime time)
{
  return ELECTOR_BISECT (i, self->first, self->length, elector_trace_get_record (self, i)->time <= time);
}

/* Where the event begins to which the record at position belongs. */
guint
elector_trace_find_event (ElectorTrace *self, guint position)
{
  while (position > self->first && !elector_record_is_head (elector_trace_get_record (self, position)))
    position--;
  return position;
}

/* Where the event ends to which the record at position belongs: the position of the next event, or the length. */
guint
elector_trace_find_event_end (ElectorTrace *self, guint position)
{
  do
    position++;
  while (position < self->length && !elector_record_is_head (elector_trace_get_record (self, position)));
  return MIN (position, self->length);
}
