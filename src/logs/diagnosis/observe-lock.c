/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Observers of a leader that holds a lock: why its renewals failed, or why the lock expired. */

#include "logs/diagnosis/observers.h"

typedef enum
{
  FAILURE_UNANSWERED,
  FAILURE_TAKEN,     /* the store answered that the lock was gone or had changed */
  FAILURE_THROTTLED, /* the request was never sent */
  FAILURE_UNEXPLAINED,
} Failure;

/* A tentative line says that the renewal failed, and not why. It may repeat the store's answer in the line before. */
static Failure
classify_failure (const ElectorCase *loss, const ElectorFact *fact)
{
  const ElectorFact *first = elector_member_get_fact (elector_case_get_member (loss, fact->member), 0);

  if (elector_fact_has (fact, ELECTOR_FACT_IS_TAKEN)
      || (elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE) && fact > first
          && elector_fact_has (fact - 1, ELECTOR_FACT_IS_TAKEN)))
    return FAILURE_TAKEN;
  if (elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE) && fact->error == ELECTOR_ERROR_KIND_NONE)
    return FAILURE_UNEXPLAINED;
  return fact->error == ELECTOR_ERROR_KIND_RATE_LIMIT ? FAILURE_THROTTLED : FAILURE_UNANSWERED;
}

/* Returns the holder's first failed renewal in the period in which it must have renewed to keep the lock. */
static const ElectorFact *
find_failed_renewal (const ElectorCase *loss, Failure wanted, gint64 to)
{
  gint64 from = loss->vacancy->detected - loss->timeout - loss->slack;

  for (guint i = elector_member_seek (loss->leader, MAX (from, loss->earliest)); i < loss->leader->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (loss->leader, i);

      if (fact->time > to)
        break;
      if ((fact->kind == ELECTOR_FACT_RENEWAL_FAILED || elector_fact_has (fact, ELECTOR_FACT_IS_TAKEN))
          && classify_failure (loss, fact) == wanted)
        return fact;
    }
  return NULL;
}

/* Returns the holder's last renewal if it then logged nothing for longer than its lock lasts, and no line says that a
 * request went unanswered. A request that hangs ends at the deadline, which is shorter. */
static const ElectorFact *
find_lapse (const ElectorCase *loss)
{
  const ElectorFact *end = elector_case_find_own (loss, ELECTOR_FACT_BIT (RENEWAL_FAILED),
                                                  loss->step_down->time - loss->slack, loss->step_down->time);
  const ElectorFact *last;

  if (end == NULL || !elector_fact_has (end, ELECTOR_FACT_IS_TENTATIVE | ELECTOR_FACT_IS_TAKEN))
    return NULL;
  last = elector_member_find_last (loss->leader, ELECTOR_FACT_BIT (LEADER), loss->earliest, end->time - 1);
  return last != NULL && loss->vacancy->is_timed && end->time - last->time > loss->timeout
                 && (!loss->leader->is_filtered || classify_failure (loss, end) == FAILURE_TAKEN)
                 && elector_member_find_sign_of_life (loss->leader, end->time - loss->timeout, end->time - loss->slack)
                        == NULL
             ? last
             : NULL;
}

/* A running holder gives up before its lock expires. This one noticed only afterwards. */
static ElectorObservation
observe_expiry (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *taken, *lapse;

  if (loss->step_down == NULL || elector_case_ends_by (loss, ELECTOR_FACT_START)
      || find_failed_renewal (loss, FAILURE_UNANSWERED, MIN (vacancy->horizon, loss->step_down->time - loss->slack))
             != NULL)
    return ELECTOR_OBSERVED_NOTHING;
  if (vacancy->after != NULL && vacancy->after->elected != NULL && vacancy->is_timed
      && loss->step_down->time > vacancy->horizon + loss->slack && !loss->leader->is_filtered
      && elector_member_covers (loss->leader, vacancy->horizon, G_MININT64)
      && elector_member_find_sign_of_life (loss->leader, vacancy->horizon - loss->timeout / 3, vacancy->horizon)
             == NULL)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_LOCK_OVERDUE, loss->leader_number, vacancy->after->elected,
                                  loss->step_down);
  lapse = find_lapse (loss);
  if (lapse != NULL)
    {
      evidence->measure = loss->timeout;
      elector_evidence_note (evidence, ELECTOR_OBSERVED_LOCK_LAPSED, loss->leader_number, lapse,
                             elector_fact_has (lapse + 1, ELECTOR_FACT_IS_TAKEN) ? lapse + 1 : NULL);
      return elector_evidence_note (evidence, ELECTOR_OBSERVED_LOCK_LAPSED, 0, loss->step_down, NULL);
    }
  taken = find_failed_renewal (loss, FAILURE_TAKEN, loss->step_down->time);
  if (taken == NULL)
    return ELECTOR_OBSERVED_NOTHING;

  /* A conflict can also follow the holder's own request that timed out, so the log must reach back to that. */
  return find_failed_renewal (loss, FAILURE_UNANSWERED, loss->step_down->time) == NULL
                 && (taken->kind == ELECTOR_FACT_ERROR
                     || elector_member_covers (loss->leader, vacancy->detected - vacancy->timers->deadline, G_MININT64))
             ? elector_evidence_note (evidence, ELECTOR_OBSERVED_STORE_ANSWERED, 0, taken, NULL)
             : ELECTOR_OBSERVED_NOTHING;
}

/* Tells from the other members' logs whether the store or the holder's path to it failed. Also returns their last
 * failed request, or NULL. */
static ElectorObservation
compare_other_members (const ElectorCase *loss, gint64 began, const ElectorFact **last_failure)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gint64 to = vacancy->after != NULL ? vacancy->horizon : vacancy->detected + loss->timeout;

  *last_failure = NULL;
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorFact *failure =
          elector_member_find_last (elector_case_get_member (loss, i), ELECTOR_FACT_BIT (RENEWAL_FAILED), began, to);

      if (i != loss->leader_number && failure != NULL && classify_failure (loss, failure) == FAILURE_UNANSWERED
          && (*last_failure == NULL || failure->time > (*last_failure)->time))
        *last_failure = failure;
    }
  if (*last_failure != NULL)
    return ELECTOR_OBSERVED_STORE_DOWN;
  if (vacancy->after != NULL && vacancy->after->leader != loss->leader_number && vacancy->is_timed
      && vacancy->after->elected != NULL && vacancy->horizon - began < 2 * loss->timeout
      && elector_member_would_show (elector_case_get_member (loss, vacancy->after->leader),
                                    ELECTOR_FACT_BIT (RENEWAL_FAILED))
      && elector_member_covers (elector_case_get_member (loss, vacancy->after->leader), began, to))
    return ELECTOR_OBSERVED_HOLDER_CUT_OFF;
  return ELECTOR_OBSERVED_RENEWALS_FAILED;
}

/* Whether the line of the step-down itself blames the store. A holder that was frozen gives up with the same words, but
 * then its error is an expired deadline. */
static gboolean
blames_store (const ElectorCase *loss)
{
  const ElectorFact *line = loss->step_down;

  return elector_case_ends_by (loss, ELECTOR_FACT_LOST) && elector_fact_has (line, ELECTOR_FACT_IS_UNRENEWED)
         && line->reason != 0 && line->error != ELECTOR_ERROR_KIND_TIMEOUT
         && line->error != ELECTOR_ERROR_KIND_RATE_LIMIT;
}

/* The holder's requests failed before it gave up or was replaced. A failure may be logged in the same instant as the
 * step-down that it causes. */
static ElectorObservation
observe_renewals (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *step_down = loss->step_down;
  const ElectorFact *stated = elector_case_find_stated_reason (loss);
  gint64 noticed = step_down != NULL ? step_down->time : vacancy->horizon;
  gint64 gave_up = MIN (noticed, vacancy->horizon);
  const ElectorFact *throttled = find_failed_renewal (loss, FAILURE_THROTTLED, noticed + loss->slack);
  const ElectorFact *failure = find_failed_renewal (loss, FAILURE_UNANSWERED, gave_up + loss->slack);
  const ElectorFact *other = NULL;
  gboolean is_of_next_process = FALSE;
  ElectorObservation observation = ELECTOR_OBSERVED_NOTHING;

  if (throttled != NULL && find_failed_renewal (loss, FAILURE_UNANSWERED, noticed + loss->slack) == NULL)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_THROTTLED, loss->leader_number, throttled, step_down);
  if (failure == NULL)
    return blames_store (loss) ? elector_evidence_note (evidence, ELECTOR_OBSERVED_RENEWALS_FAILED, 0, step_down, NULL)
                               : ELECTOR_OBSERVED_NOTHING;
  is_of_next_process = elector_case_ends_by (loss, ELECTOR_FACT_START) && step_down->time - failure->time < loss->slack;
  if (is_of_next_process)
    return ELECTOR_OBSERVED_NOTHING;

  /* The holder tries until its deadline, so the trouble began at least that long before it gave up. */
  observation = compare_other_members (loss, MIN (failure->time, gave_up - vacancy->timers->deadline), &other);
  evidence->is_certain =
      elector_case_ends_by (loss, ELECTOR_FACT_LOST) && !elector_fact_has (failure, ELECTOR_FACT_IS_TENTATIVE);
  elector_evidence_note (evidence, observation,
                         observation == ELECTOR_OBSERVED_HOLDER_CUT_OFF ? loss->leader_number : 0, failure,
                         stated != NULL ? stated : step_down);
  return elector_evidence_note (evidence, observation, 0, other, NULL);
}

const ElectorObserver elector_lock_observers[] = {
  { observe_expiry, ELECTOR_BY_LOCK, TRUE },
  { observe_renewals, ELECTOR_BY_LOCK, TRUE },
  { NULL },
};
