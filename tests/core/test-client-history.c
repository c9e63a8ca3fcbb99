/* SPDX-License-Identifier: GPL-3.0-or-later */

/* The client's history against the definition of linearizability (Herlihy and Wing, 1990): a search for an order of the
 * operations that keeps their order in time, and in which each read returns the last write before it. */

#include "base/rng.h"
#include "core/client-history.h"

#define N_HISTORIES 50000
#define MAX_OPERATIONS 9
#define NEVER G_MAXUINT

typedef struct
{
  gboolean is_write;
  guint32 number;
  guint32 value;
  guint sent; /* the places of its two events in the history */
  guint answered;
} Operation;

typedef struct
{
  Operation operations[MAX_OPERATIONS];
  guint length;
  guint32 n_writes;
  guint32 n_reads;
} History;

/* NOLINTBEGIN(misc-no-recursion): a history is short. */

/* left has a bit for each operation that is not yet ordered. One without an answer may stay out. */
static gboolean
can_order (const History *self, guint left, guint32 x)
{
  guint first_answer = NEVER;

  for (guint i = 0; i < self->length; i++)
    if ((left >> i & 1) != 0)
      first_answer = MIN (first_answer, self->operations[i].answered);
  if (first_answer == NEVER)
    return TRUE;
  for (guint i = 0; i < self->length; i++)
    {
      const Operation *next = &self->operations[i];
      gboolean fits = next->is_write || (next->answered != NEVER && next->value == x);

      if ((left >> i & 1) != 0 && next->sent < first_answer && fits && can_order (self, left & ~(1U << i), next->value))
        return TRUE;
    }
  return FALSE;
}

/* NOLINTEND(misc-no-recursion) */

/* The initial value is the write with the number 0. */
static Operation
find (const History *self, gboolean is_write, guint32 number)
{
  for (guint i = 0; i < self->length; i++)
    if (self->operations[i].is_write == is_write && self->operations[i].number == number)
      return self->operations[i];
  g_assert_true (is_write && number == 0);
  return (Operation) { .is_write = TRUE };
}

/* When a value was first accepted or returned. */
static guint
find_first_answer (const History *self, guint32 value)
{
  guint first = value == 0 ? 0 : NEVER;

  for (guint i = 0; i < self->length; i++)
    if (self->operations[i].value == value)
      first = MIN (first, self->operations[i].answered);
  return first;
}

/* Whether a write was sent after the read's value had an answer, and was accepted before the read was sent. */
static gboolean
is_stale (const History *self, const Operation *read)
{
  for (guint i = 0; i < self->length; i++)
    if (self->operations[i].is_write && self->operations[i].sent > find_first_answer (self, read->value)
        && self->operations[i].answered < read->sent)
      return TRUE;
  return FALSE;
}

/* Checks what the sentence for this kind of conflict claims. */
static void
check_evidence (const History *self, const Operation *read, const ElectorConflict *conflict)
{
  Operation other = { 0 };
  gboolean is_other_newer = FALSE;

  g_assert_cmpuint (conflict->read.number, ==, read->number);
  g_assert_cmpuint (conflict->value, ==, read->value);
  g_assert_true ((conflict->kind == ELECTOR_CONFLICT_UNWRITTEN) == (read->value > self->n_writes));
  if (conflict->kind == ELECTOR_CONFLICT_UNWRITTEN)
    return;
  g_assert_true ((conflict->kind == ELECTOR_CONFLICT_STALE) == is_stale (self, read));
  other = find (self, TRUE, conflict->other_value);
  is_other_newer = find_first_answer (self, read->value) < other.sent;
  g_assert_cmpuint (conflict->other_value, !=, read->value);
  g_assert_true (is_other_newer == (conflict->kind != ELECTOR_CONFLICT_UNORDERED));
  if (conflict->kind != ELECTOR_CONFLICT_STALE)
    other = find (self, FALSE, conflict->other_read.number);
  g_assert_cmpuint (other.value, ==, conflict->other_value);
  if (is_other_newer)
    {
      g_assert_cmpuint (other.answered, <, read->sent);
      return;
    }
  g_assert_cmpuint (find_first_answer (self, read->value), <, other.sent);
  g_assert_cmpuint (find_first_answer (self, other.value), <, read->sent);
}

/* The listed operations cannot be ordered even alone, and that is not for want of a write that one of them has read. */
static void
check_listed (const History *self, const ElectorConflict *conflict)
{
  ElectorOperationId evidence[ELECTOR_MAX_EVIDENCE];
  History listed = { .length = elector_conflict_list_evidence (conflict, evidence) };

  if (conflict->kind == ELECTOR_CONFLICT_UNWRITTEN)
    return;
  for (guint i = 0; i < listed.length; i++)
    listed.operations[i] = find (self, !evidence[i].is_read, evidence[i].number);
  for (guint i = 0; i < listed.length; i++)
    {
      const Operation *operation = &listed.operations[i];

      g_assert_cmpuint (find (&listed, TRUE, operation->value).value, ==, operation->value);
      for (guint k = 0; k < i; k++)
        g_assert_cmpuint (listed.operations[k].sent, !=, operation->sent);
    }
  g_assert_false (can_order (&listed, (1U << listed.length) - 1, 0));
}

static void
send (History *self, ElectorClientHistory *tested, gboolean is_write, guint place)
{
  guint32 number = is_write ? ++self->n_writes : ++self->n_reads;

  self->operations[self->length++] = (Operation) { is_write, number, is_write ? number : NEVER, place, NEVER };
  if (is_write)
    elector_client_history_send_write (tested);
  else
    elector_client_history_send_read (tested);
}

/* Answers an operation that is still open. A read that conflicts leaves the history, as it does in the tested one. */
static ElectorConflictKind
answer (History *self, ElectorClientHistory *tested, Operation *operation, ElectorRng *rng, guint place)
{
  guint32 n_values = self->n_writes + (elector_rng_chance (rng, 20000) ? 2 : 1);
  ElectorConflict conflict;

  if (operation->is_write)
    {
      operation->answered = MIN (operation->answered, place);
      elector_client_history_accept_write (tested, operation->number);
      return ELECTOR_CONFLICT_NONE;
    }
  if (operation->value != NEVER)
    return ELECTOR_CONFLICT_NONE;
  operation->answered = place;
  operation->value = n_values - 1 - (guint32) elector_rng_below (rng, elector_rng_below (rng, n_values) + 1);
  conflict =
      elector_client_history_answer_read (tested, (ElectorAnsweredRead) { operation->number, 1 }, operation->value);
  g_assert_cmpint (conflict.kind == ELECTOR_CONFLICT_NONE, ==, can_order (self, (1U << self->length) - 1, 0));
  if (conflict.kind != ELECTOR_CONFLICT_NONE)
    {
      check_evidence (self, operation, &conflict);
      check_listed (self, &conflict);
      operation->answered = NEVER;
    }
  return conflict.kind;
}

static void
test_brute_force (void)
{
  guint n_by_kind[ELECTOR_CONFLICT_DISCARDED] = { 0 };
  guint n_linearizable = 0;

  for (guint seed = 1; seed <= N_HISTORIES; seed++)
    {
      History history = { 0 };
      ElectorClientHistory tested = { 0 };
      gboolean is_linearizable = TRUE;
      guint sending = 0;
      ElectorRng rng;

      elector_rng_seed (&rng, seed, 0);
      sending = 150000 + (guint) elector_rng_below (&rng, 500000);
      for (guint place = 1; place <= 4 * MAX_OPERATIONS; place++)
        if (history.length == 0 || (history.length < MAX_OPERATIONS && elector_rng_chance (&rng, sending)))
          {
            send (&history, &tested, elector_rng_chance (&rng, 400000), place);
          }
        else
          {
            Operation *operation = &history.operations[elector_rng_below (&rng, history.length)];
            ElectorConflictKind kind = answer (&history, &tested, operation, &rng, place);

            n_by_kind[kind]++;
            is_linearizable &= kind == ELECTOR_CONFLICT_NONE;
          }
      n_linearizable += (guint) is_linearizable;
      elector_client_history_clear (&tested);
    }
  g_test_message ("%u of %u are linearizable; conflicts: %u unwritten, %u stale, %u regressed, %u unordered",
                  n_linearizable, N_HISTORIES, n_by_kind[1], n_by_kind[2], n_by_kind[3], n_by_kind[4]);
  g_assert_cmpuint (n_linearizable, >, N_HISTORIES / 5);
  g_assert_cmpuint (n_linearizable, <, N_HISTORIES * 4 / 5);
  for (guint kind = 0; kind < G_N_ELEMENTS (n_by_kind); kind++)
    g_assert_cmpuint (n_by_kind[kind], >, 100);
}

/* A checkpoint of a trace goes on by itself. */
static void
test_copy (void)
{
  ElectorClientHistory one = { 0 };
  ElectorClientHistory other = { 0 };
  ElectorAnsweredRead read = { 1, 1 };

  elector_client_history_send_write (&one);
  elector_client_history_copy (&other, &one);
  elector_client_history_accept_write (&one, 1);
  elector_client_history_send_read (&one);
  elector_client_history_send_read (&other);
  g_assert_cmpint (elector_client_history_answer_read (&one, read, 0).kind, ==, ELECTOR_CONFLICT_STALE);
  g_assert_cmpint (elector_client_history_answer_read (&other, read, 0).kind, ==, ELECTOR_CONFLICT_NONE);
  elector_client_history_clear (&one);
  elector_client_history_clear (&other);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/client-history/brute-force", test_brute_force);
  g_test_add_func ("/client-history/copy", test_copy);
  return g_test_run ();
}
