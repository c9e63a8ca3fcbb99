/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "trace/beats-private.h"

#include <stdlib.h>

/* A node's attempts to win are reported so often, and so many terms. The rest share one sentence. */
#define ATTEMPTS_TOLD 2
#define TERMS_TOLD 4

/* So many key events are searched for the beginning of the attempts. */
#define MAX_LOOK_BACK 200

/* Whether it stands for repeated attempts to win. */
gboolean
elector_beat_repeats (const ElectorBeat *self)
{
  return self->text >= &elector_common_beats[ELECTOR_BEAT_ROUND]
         && self->text <= &elector_common_beats[ELECTOR_BEAT_TERM_ROUNDS];
}

/* Returns the index of the first key event since a node last won, the system was touched, or attempts were folded. */
static guint
find_beginning (const ElectorBeats *self)
{
  guint i = self->list->len;

  for (; i > 0 && self->list->len - i < MAX_LOOK_BACK; i--)
    {
      const ElectorBeat *beat = self->list->pdata[i - 1];

      if (beat->position <= self->disturbance && self->disturbance > 0)
        break;
      if (!elector_beat_is (beat, ELECTOR_BEAT_NO_LEADER) && !elector_beat_is (beat, ELECTOR_BEAT_DISAGREE)
          && (beat->crowns || elector_beat_is_common (beat)))
        break;
    }
  return i;
}

/* Returns the index of the first attempt from begin on that is one too many, or the length of the list. */
static guint
find_first_repetition (const ElectorBeats *self, guint begin)
{
  guint8 attempts[ELECTOR_MAX_NODES + 1] = { 0 };
  guint32 term = 0;
  guint n_terms = 0;

  for (guint i = begin; i < self->list->len; i++)
    {
      const ElectorBeat *beat = self->list->pdata[i];
      gboolean repeats = FALSE;

      if (!beat->starts)
        continue;
      for (guint node = 1; node <= self->state.config->n_nodes; node++)
        repeats |= elector_node_set_has (&beat->nodes, node) && ++attempts[node] > ATTEMPTS_TOLD;
      n_terms += beat->term > term;
      term = MAX (term, beat->term);
      if (repeats || n_terms > TERMS_TOLD)
        return i;
    }
  return self->list->len;
}

/* Whether the attempts from begin on have failed for good: a newer term begins, or one of their nodes starts again. */
static gboolean
are_over (const ElectorBeats *self, guint begin, ElectorNodeId starter, guint32 term)
{
  gboolean has_attempt = FALSE, is_newer = TRUE;

  for (guint i = begin; i < self->list->len; i++)
    {
      const ElectorBeat *beat = self->list->pdata[i];

      if (beat->starts && elector_node_set_has (&beat->nodes, starter))
        return TRUE;
      has_attempt |= beat->starts;
      is_newer &= !beat->starts || term > beat->term;
    }
  return has_attempt && is_newer;
}

/* Chooses the sentence for n_events attempts in the terms from term to last_term. */
static void
choose_text (ElectorBeat *rounds, gboolean names_terms, guint32 last_term)
{
  ElectorCommonBeat kind = rounds->n_events == 1 ? ELECTOR_BEAT_ROUND : ELECTOR_BEAT_ROUNDS;

  if (names_terms)
    kind = last_term == rounds->term ? ELECTOR_BEAT_TERM_ROUND : ELECTOR_BEAT_TERM_ROUNDS;
  rounds->text = &elector_common_beats[kind];
  rounds->numbers[0] = names_terms ? rounds->term : rounds->n_events;
  rounds->numbers[1] = last_term;
  rounds->sentence = NULL;
}

static int
compare_positions (const void *one, const void *other)
{
  return (*(const guint *) one > *(const guint *) other) - (*(const guint *) one < *(const guint *) other);
}

/* Puts one beat in the place of all from begin on, or adds them to the one that stands there already. Its records are
 * the events in which a node starts an election. */
static void
tell_together (ElectorBeats *self, guint begin, ElectorBeat *rounds, guint32 next_term)
{
  const ElectorBeat *first = self->list->pdata[begin];
  guint n_sorted = rounds != NULL ? rounds->records->len : 0;
  guint32 last_term = rounds != NULL ? rounds->numbers[1] : first->term;

  if (rounds == NULL)
    {
      rounds = g_new0 (ElectorBeat, 1);
      *rounds = (ElectorBeat) { .time = first->time,
                                .position = first->position,
                                .step = first->step,
                                .term = first->term,
                                .records = g_array_new (FALSE, FALSE, sizeof (guint)) };
      g_ptr_array_add (self->all, rounds);
      g_ptr_array_insert (self->list, (int) begin++, rounds);
    }
  for (guint i = begin; i < self->list->len; i++)
    {
      const ElectorBeat *beat = self->list->pdata[i];

      rounds->last_time = MAX (rounds->last_time, beat->last_time);
      if (!beat->starts)
        continue;
      g_array_append_vals (rounds->records, beat->records->data, beat->records->len);
      for (guint node = 1; node <= self->state.config->n_nodes; node++)
        if (elector_node_set_has (&beat->nodes, node))
          elector_node_set_add (&rounds->nodes, node);
      rounds->term = MIN (rounds->term, beat->term);
      last_term = MAX (last_term, beat->term);
    }
  rounds->n_events = rounds->records->len;
  qsort (&g_array_index (rounds->records, guint, n_sorted), rounds->n_events - n_sorted, sizeof (guint),
         compare_positions);
  /* With pre-vote, attempts raise no term, and the node's term may well have a leader. */
  choose_text (rounds, rounds->term != 0 && MAX (next_term, last_term) > rounds->term, last_term);
  g_ptr_array_set_size (self->list, (int) begin);
}

/* Reduces part, a copy of folded attempts, to the first of them and those others that began before position. */
void
elector_beats_cut_rounds (const ElectorBeats *self, guint position, ElectorBeat *part)
{
  gboolean names_terms = part->text >= &elector_common_beats[ELECTOR_BEAT_TERM_ROUND];
  guint32 last_term = 0;

  part->nodes = (ElectorNodeSet) { 0 };
  part->term = G_MAXUINT32;
  for (part->n_events = 0; part->n_events < part->records->len; part->n_events++)
    {
      guint event = g_array_index (part->records, guint, part->n_events);
      const ElectorBeat *attempt = g_hash_table_lookup (self->events, GUINT_TO_POINTER (event));

      if (event >= position && part->n_events > 0)
        break;
      /* The trace may have forgotten the record. */
      elector_node_set_add (&part->nodes, event >= elector_trace_get_first (self->trace)
                                            ? elector_trace_get_record (self->trace, event)->node
                                            : elector_node_set_get_first (&attempt->nodes));
      part->term = MIN (part->term, attempt->term);
      last_term = MAX (last_term, attempt->term);
    }
  choose_text (part, names_terms, last_term);
}

/* A node is about to start an election in a term. Folds the failed attempts before it, if they have become repetitive. */
void
elector_beats_fold_rounds (ElectorBeats *self, ElectorNodeId starter, guint32 term)
{
  guint begin = find_beginning (self);
  ElectorBeat *rounds = begin > 0 && elector_beat_repeats (self->list->pdata[begin - 1]) ? self->list->pdata[begin - 1] : NULL;

  /* The winner may be missing, and a controller does not try to win. */
  if (elector_trace_is_partial (self->trace) || elector_config_has_controller (self->state.config))
    return;
  if (rounds == NULL)
    begin = find_first_repetition (self, begin);
  if (are_over (self, begin, starter, term))
    tell_together (self, begin, rounds, term);
}
