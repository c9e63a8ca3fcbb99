/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/beats-private.h"

#include <string.h>

/* Rounds of an election that go the same way are told as often; the rest of them share one sentence. */
#define ROUNDS_TOLD 2

/* A round with more beats is like no other. */
#define MAX_ROUND 8

/* What the algorithm did since somebody last won or the system was touched, the newest first. */
typedef struct
{
  guint n;
  guint indexes[(ROUNDS_TOLD + 1) * MAX_ROUND]; /* in the list */
  ElectorBeat *rounds;                          /* the beat that tells several rounds already, or NULL */
  guint n_after;                                /* how many beats come after it */
} Past;

static gboolean
tells_rounds (const ElectorBeat *beat)
{
  for (guint kind = ELECTOR_BEAT_ROUND; kind <= ELECTOR_BEAT_TERM_ROUNDS; kind++)
    if (elector_beat_is (beat, kind))
      return TRUE;
  return FALSE;
}

static void
look_back (const ElectorBeats *self, Past *past)
{
  *past = (Past) { 0 };
  for (guint i = self->list->len; i > 0 && past->n < G_N_ELEMENTS (past->indexes); i--)
    {
      ElectorBeat *beat = self->list->pdata[i - 1];

      if (elector_beat_is (beat, ELECTOR_BEAT_NO_LEADER) || elector_beat_is (beat, ELECTOR_BEAT_NO_MAJORITY_LEADER)
          || elector_beat_is (beat, ELECTOR_BEAT_DISAGREE))
        continue;
      if (past->rounds == NULL && tells_rounds (beat))
        {
          past->rounds = beat;
          past->n_after = past->n;
          continue;
        }
      if (beat->crowns || elector_beat_is_common (beat))
        return;
      past->indexes[past->n++] = i - 1;
    }
}

/* Whether the last length beats say the same of the same nodes as those before them, and those before these. How a
 * round begins may be told in other words. */
static gboolean
repeats (const ElectorBeats *self, const Past *past, guint length)
{
  if (past->n < (ROUNDS_TOLD + 1) * length || (past->rounds != NULL && past->n_after != length)
      || !((const ElectorBeat *) self->list->pdata[past->indexes[length - 1]])->starts)
    return FALSE;
  for (guint i = length; i < (ROUNDS_TOLD + 1) * length; i++)
    {
      const ElectorBeat *beat = self->list->pdata[past->indexes[i]];
      const ElectorBeat *last = self->list->pdata[past->indexes[i % length]];

      if ((i % length != length - 1 && beat->text != last->text)
          || memcmp (&beat->nodes, &last->nodes, sizeof beat->nodes) != 0)
        return FALSE;
    }
  return TRUE;
}

/* Puts one beat in the place of all from begin on, or adds them to the one that stands there already. */
static void
tell_together (ElectorBeats *self, guint begin, ElectorBeat *rounds)
{
  const ElectorBeat *first = self->list->pdata[begin], *last = self->list->pdata[self->list->len - 1];
  guint32 term = first->term, newest = first->term;
  guint n = 0;

  for (guint i = begin; i < self->list->len; i++)
    {
      const ElectorBeat *beat = self->list->pdata[i];

      n += beat->starts;
      newest = MAX (newest, beat->term); /* whoever ignores a candidate has not joined its term */
    }
  if (rounds == NULL)
    {
      rounds = g_new0 (ElectorBeat, 1);
      *rounds = (ElectorBeat) { .time = first->time,
                                .position = first->position,
                                .step = first->step,
                                .term = term,
                                .numbers = { term },
                                .records = g_array_new (FALSE, FALSE, sizeof (guint)) };
      g_ptr_array_add (self->all, rounds);
      g_ptr_array_insert (self->list, (int) begin++, rounds);
    }
  for (guint i = begin; i < self->list->len; i++)
    if (((const ElectorBeat *) self->list->pdata[i])->starts)
      g_array_append_val (rounds->records, ((ElectorBeat *) self->list->pdata[i])->position);
  rounds->sentence = NULL;
  rounds->n_events += n;
  rounds->last_time = last->last_time;
  if (term != 0)
    {
      rounds->numbers[1] = newest;
      rounds->text = &elector_common_beats[newest == rounds->term ? ELECTOR_BEAT_TERM_ROUND
                                                                      : ELECTOR_BEAT_TERM_ROUNDS];
    }
  else
    {
      rounds->numbers[0] = rounds->n_events;
      rounds->text = &elector_common_beats[rounds->n_events == 1 ? ELECTOR_BEAT_ROUND : ELECTOR_BEAT_ROUNDS];
    }
  g_ptr_array_set_size (self->list, (int) begin);
}

/* A new round is about to begin: tells the one before it shortly if it went like those before it. */
void
elector_beats_fold_rounds (ElectorBeats *self)
{
  Past past;

  /* The winner may be missing. */
  if (elector_trace_is_partial (self->trace))
    return;
  look_back (self, &past);
  for (guint length = 1; length <= MAX_ROUND; length++)
    if (repeats (self, &past, length))
      {
        tell_together (self, past.indexes[length - 1], past.rounds);
        return;
      }
}
