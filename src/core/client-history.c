/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The definition compares all pairs of groups. This file reaches the same verdict in constant amortized time for each
 * operation, apart from binary searches.
 *
 * A group gets the next rank when it gets its first answer. An operation has "seen" the groups that had a rank when it
 * was sent, so one number stands for its place in time. Two groups conflict if each has seen the other's rank. Only the
 * answer to a read can bring that about, because a write that is accepted now has been seen by no operation yet. */

#include "core/client-history.h"

typedef struct
{
  guint32 rank;          /* from 1; 0: none of its operations has an answer */
  guint32 seen;          /* the highest rank that one of its operations has seen */
  guint32 seen_by_write; /* likewise for its write */

  /* The lower rank of a group that has seen this one, or 0. Two such groups would have conflicted with each other. */
  guint32 seen_from;

  guint32 n_reads; /* that had been sent when its write or a later one was first accepted */

  ElectorAnsweredRead first_read; /* whose answer gave it its rank; zeros if that of the write did */
  ElectorAnsweredRead last_read;  /* that has seen the most; zeros if no read has seen more than the write */
} Group;

typedef struct
{
  guint32 value;
  guint32 n_reads; /* that had been sent before this answer */
} Answer;

static Group *
get_group (const ElectorClientHistory *self, guint32 value)
{
  g_assert (value < self->groups->len);
  return &g_array_index (self->groups, Group, value);
}

static guint32
get_ranked_value (const ElectorClientHistory *self, guint32 rank)
{
  g_assert (rank >= 1 && rank <= self->ranking->len);
  return g_array_index (self->ranking, Answer, rank - 1).value;
}

static void
note_answer (ElectorClientHistory *self, guint32 value, ElectorAnsweredRead read)
{
  Group *group = get_group (self, value);
  Answer answer = { value, self->n_reads };

  if (group->rank != 0)
    return;
  g_array_append_val (self->ranking, answer);
  group->rank = self->ranking->len;
  group->first_read = read;
}

/* Adds the initial value before the first operation. Many runs have none, and a search copies their state often. */
static void
begin (ElectorClientHistory *self)
{
  Group initial = { 0 };

  if (self->groups != NULL)
    return;
  self->groups = g_array_new (FALSE, FALSE, sizeof (Group));
  self->ranking = g_array_new (FALSE, FALSE, sizeof (Answer));
  g_array_append_val (self->groups, initial);
  note_answer (self, 0, (ElectorAnsweredRead) { 0 });
}

/* Makes self equal to other. */
void
elector_client_history_copy (ElectorClientHistory *self, const ElectorClientHistory *other)
{
  elector_client_history_clear (self);
  *self = *other;
  if (other->groups == NULL)
    return;
  self->groups = g_array_copy (other->groups);
  self->ranking = g_array_copy (other->ranking);
}

void
elector_client_history_clear (ElectorClientHistory *self)
{
  g_clear_pointer (&self->groups, g_array_unref);
  g_clear_pointer (&self->ranking, g_array_unref);
}

gsize
elector_client_history_get_memory (const ElectorClientHistory *self)
{
  if (self->groups == NULL)
    return 0;
  return self->groups->len * sizeof (Group) + self->ranking->len * sizeof (Answer);
}

void
elector_client_history_send_write (ElectorClientHistory *self)
{
  Group group = { 0 };

  begin (self);
  group.seen = group.seen_by_write = self->ranking->len;
  g_array_append_val (self->groups, group);
}

void
elector_client_history_send_read (ElectorClientHistory *self)
{
  begin (self);
  self->n_reads++;
}

void
elector_client_history_accept_write (ElectorClientHistory *self, guint32 number)
{
  /* A reader of a trace that has dropped its oldest records has missed some writes. */
  if (self->groups == NULL || number >= self->groups->len)
    return;
  note_answer (self, number, (ElectorAnsweredRead) { 0 });
  while (self->newest < number)
    get_group (self, ++self->newest)->n_reads = self->n_reads;
}

/* Returns the highest rank that a read has seen. */
static guint32
count_seen (const ElectorClientHistory *self, guint32 read)
{
  return ELECTOR_BISECT (i, 0, self->ranking->len, g_array_index (self->ranking, Answer, i).n_reads < read);
}

/* Returns the rank of another group that has seen this one, and that the new read has seen; or 0. The ranks up to
 * group->seen need no look, because an earlier operation of the group has seen them without a conflict. */
static guint32
find_rival (const ElectorClientHistory *self, const Group *group, guint32 seen)
{
  if (group->seen_from != 0 && group->seen_from <= seen)
    return group->seen_from;
  for (guint32 rank = MAX (group->rank, group->seen) + 1; rank <= seen; rank++)
    if (get_group (self, get_ranked_value (self, rank))->seen >= group->rank)
      return rank;
  return 0;
}

/* Fills in the kind of a conflict, the other group, and its operation that takes part. A read can conflict with several
 * groups; the newest write that was accepted before it was sent is the clearest evidence. */
static void
explain (const ElectorClientHistory *self, guint32 rival, ElectorConflict *conflict)
{
  guint32 newest =
      ELECTOR_BISECT (i, 0, self->newest, get_group (self, (guint32) i + 1)->n_reads < conflict->read.number);
  guint32 rank = get_group (self, conflict->value)->rank;
  const Group *other = get_group (self, get_ranked_value (self, rival));
  gboolean is_other_newer = other->seen_by_write >= rank;

  conflict->first_reads[0] = get_group (self, conflict->value)->first_read.number;
  if (get_group (self, newest)->seen_by_write >= rank)
    {
      conflict->kind = ELECTOR_CONFLICT_STALE;
      conflict->other_value = newest;
      return;
    }
  conflict->kind = is_other_newer ? ELECTOR_CONFLICT_REGRESSED : ELECTOR_CONFLICT_UNORDERED;
  conflict->other_value = get_ranked_value (self, rival);
  conflict->other_read = is_other_newer ? other->first_read : other->last_read;
  conflict->first_reads[1] = other->first_read.number;
}

ElectorConflict
elector_client_history_answer_read (ElectorClientHistory *self, ElectorAnsweredRead read, guint32 value)
{
  ElectorConflict conflict = { .read = read, .value = value };
  guint32 seen = 0;
  guint32 rival = 0;
  Group *group = NULL;

  begin (self);
  seen = count_seen (self, read.number);
  self->n_answers++;
  if (value >= self->groups->len)
    {
      conflict.kind = ELECTOR_CONFLICT_UNWRITTEN;
      return conflict;
    }
  note_answer (self, value, read);
  group = get_group (self, value);
  rival = find_rival (self, group, seen);
  if (rival != 0)
    {
      explain (self, rival, &conflict);
    }
  else if (seen > group->seen)
    {
      for (guint32 rank = MAX (group->rank, group->seen) + 1; rank <= seen; rank++)
        get_group (self, get_ranked_value (self, rank))->seen_from = group->rank;
      group->seen = seen;
      group->last_read = read;
    }
  return conflict;
}

guint
elector_conflict_list_evidence (const ElectorConflict *self, ElectorOperationId evidence[ELECTOR_MAX_EVIDENCE])
{
  gboolean is_other_read_first = self->first_reads[1] == self->other_read.number;
  const ElectorOperationId candidates[ELECTOR_MAX_EVIDENCE] = {
    { FALSE, self->value },
    { FALSE, self->other_value },
    { TRUE, self->first_reads[0] },
    { TRUE, is_other_read_first ? 0 : self->first_reads[1] },
    { TRUE, self->other_read.number },
    { TRUE, self->read.number },
  };
  guint n = 0;

  for (guint i = 0; i < ELECTOR_MAX_EVIDENCE; i++)
    if (candidates[i].number != 0)
      evidence[n++] = candidates[i];
  return n;
}
