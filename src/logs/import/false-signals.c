/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/false-signals.h"

#include "logs/import/processes.h"

#define OWN_REASONS \
  (ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (HAND_OVER) | ELECTOR_FACT_BIT (RENEWAL_FAILED) | ELECTOR_FACT_BIT (DIED))

/* A process finds out within this time that it cannot start. */
#define START_TIME (15 * ELECTOR_SEC)

/* So many facts before a start are searched for its reason. */
#define START_LOOKBACK 1000

/* Whether the same process logs a reason of its own around the signal, or goes on leading after it. */
static gboolean
is_false (const ElectorMember *self, guint index, ElectorTime timeout)
{
  gint64 time = elector_member_get_fact (self, index)->time;

  for (guint i = index; i > 0; i--)
    {
      const ElectorFact *fact = elector_member_get_fact (self, i - 1);

      if (fact->kind == ELECTOR_FACT_START || time - fact->time > timeout)
        break;
      if (elector_fact_is (fact, OWN_REASONS))
        return TRUE;
    }
  for (guint i = index + 1; i < self->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self, i);

      if (fact->kind == ELECTOR_FACT_START || fact->time - time > 2 * timeout)
        break;
      if ((elector_fact_is (fact, OWN_REASONS) && fact->time - time <= timeout)
          || (fact->kind == ELECTOR_FACT_LEADER && (fact->peer == 0 || fact->peer == fact->member)))
        return TRUE;
    }
  return FALSE;
}

/* Whether a process dies directly after the signal, before it has taken a role or found a leader. */
static gboolean
is_cleanup (const ElectorMember *self, const ElectorFact *signal)
{
  const ElectorFact *next = elector_member_find_first (self, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (DIED),
                                                       signal->time, signal->time + ELECTOR_SEC);

  return next != NULL && next->kind == ELECTOR_FACT_DIED
         && elector_member_is_starting (self, signal, ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (ROLE),
                                        signal->time - START_TIME);
}

/* A member that sets up a new cluster elects itself once, before it serves anyone. That election does not count. */
static void
drop_bootstrap (ElectorMember *self, guint index)
{
  for (guint i = index + 1; i > 0; i--)
    {
      ElectorFact *fact = &g_array_index (self->facts, ElectorFact, i - 1);

      if (fact->kind == ELECTOR_FACT_START || (i <= index && elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP)))
        break;
      if (elector_fact_is (fact, ELECTOR_FACTS_ACTIVITY))
        {
          fact->kind = ELECTOR_FACT_NONE;
          fact->term = 0;
          fact->flags &= ELECTOR_FACT_IS_BOOTSTRAP;
        }
    }
}

/* Whether the same process logs why it stops leading around a line that only says that it does. */
static gboolean
is_echo (const ElectorMember *self, guint index, ElectorTime timeout)
{
  const ElectorFactKinds ends = ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (HAND_OVER);
  const ElectorFact *echo = elector_member_get_fact (self, index);

  for (guint i = elector_member_seek (self, echo->time - timeout); i < self->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self, i);

      if (fact->time - echo->time > ELECTOR_SEC)
        break;
      if (i != index && elector_fact_is (fact, ends))
        return TRUE;
    }
  return FALSE;
}

/* A process that fails because its port, name or files are in use was started beside the one that has them. Its start
 * and its end say nothing about that one. */
static void
drop_second_process (ElectorMember *self, guint index)
{
  const ElectorFactKinds lifetime =
      ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED);
  ElectorFact *facts = &g_array_index (self->facts, ElectorFact, 0);
  const ElectorFact *start =
      elector_member_find_last (self, ELECTOR_FACT_BIT (START), facts[index].time - START_TIME, facts[index].time);

  /* Its start may have several lines. */
  for (const ElectorFact *fact = start;
       fact != NULL && fact > facts && facts[index].time - fact[-1].time <= START_TIME
       && elector_fact_is (fact - 1, ELECTOR_FACT_BIT (START) | ~ELECTOR_FACTS_ACTIVITY);
       fact--)
    start = fact[-1].kind == ELECTOR_FACT_START ? fact - 1 : start;
  for (guint i = start != NULL ? MIN ((guint) (start - facts), index) : index;
       i < self->facts->len && facts[i].time <= facts[index].time + ELECTOR_SEC; i++)
    {
      if (i > index && facts[i].kind == ELECTOR_FACT_START)
        break;
      if (elector_fact_is (&facts[i], lifetime))
        facts[i].kind = i == index ? ELECTOR_FACT_ERROR : ELECTOR_FACT_NONE;
    }
}

/* Whether a tentative start has another explanation. If each process logs the line, a process that logged a moment ago
 * has only reloaded its configuration. Otherwise the line is about the program that the member manages, which it has
 * stopped itself if it has stepped down or rolled back since it was last ready. */
static gboolean
is_false_start (const ElectorMember *self, guint index, ElectorTime timeout)
{
  const ElectorFactKinds reasons = ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (HAND_OVER) | ELECTOR_FACT_BIT (ROLLBACK);
  const ElectorFact *first = elector_member_get_fact (self, 0), *start = first + index;

  if (elector_fact_proves (start, ELECTOR_LINE_PROOF_NEW_PROCESS))
    return index > 0 && start->time - start[-1].time < timeout / 2 && start[-1].kind == ELECTOR_FACT_LEADER;
  for (const ElectorFact *fact = start; fact > first && start - fact < START_LOOKBACK; fact--)
    if (elector_fact_is (fact - 1, reasons | ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (DIED))
        || elector_fact_proves (fact - 1, ELECTOR_LINE_PROOF_READY))
      return elector_fact_is (fact - 1, reasons);
  return FALSE;
}

/* Takes the meaning from each signal, start or loss that the lines around it explain otherwise. */
void
elector_member_drop_false_signals (ElectorMember *self, ElectorTime timeout)
{
  for (guint i = 0; i < self->facts->len; i++)
    {
      ElectorFact *fact = &g_array_index (self->facts, ElectorFact, i);

      if (fact->error == ELECTOR_ERROR_KIND_IN_USE && fact->kind == ELECTOR_FACT_DIED)
        drop_second_process (self, i);

      /* A process that reports the death of its child has outlived the kill, although both have the same name. */
      if (fact->kind == ELECTOR_FACT_DIED && fact->error == ELECTOR_ERROR_KIND_OUT_OF_MEMORY && i + 1 < self->facts->len
          && fact[1].kind == ELECTOR_FACT_ERROR && elector_fact_has (fact + 1, ELECTOR_FACT_IS_TENTATIVE)
          && fact[1].time <= elector_fact_get_latest (fact) + ELECTOR_SEC)
        fact->kind = ELECTOR_FACT_ERROR;
      if (fact->kind != ELECTOR_FACT_LOST || !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
        continue;
      fact->flags &= ~ELECTOR_FACT_IS_TENTATIVE;
      if (is_echo (self, i, timeout))
        fact->kind = ELECTOR_FACT_NONE;
    }
  for (guint i = 0; i < self->facts->len; i++)
    {
      ElectorFact *fact = &g_array_index (self->facts, ElectorFact, i);

      if (fact->kind == ELECTOR_FACT_SIGNAL && elector_fact_has (fact, ELECTOR_FACT_IS_BOOTSTRAP))
        drop_bootstrap (self, i);
      if (fact->kind == ELECTOR_FACT_SIGNAL
          && (is_cleanup (self, fact)
              || (elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE) && is_false (self, i, timeout))))
        fact->kind = ELECTOR_FACT_NONE;
      if (fact->kind != ELECTOR_FACT_START || !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
        continue;
      fact->flags &= ~ELECTOR_FACT_IS_TENTATIVE;
      if (is_false_start (self, i, timeout))
        fact->kind = ELECTOR_FACT_NONE;
    }
}
