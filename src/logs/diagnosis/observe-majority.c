/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Observers of the other voters: whether too many were down, frozen or unusable. */

#include "logs/diagnosis/observers.h"

/* A member reports why it cannot reach a peer within so many timeouts. */
#define PROBE_TIMEOUTS 30

/* A leader checks its majority once in a timeout, so it may report a lost peer this long before it steps down. */
#define REPORT_LEAD_TIMEOUTS 2

/* Its first failed reconnection waits for a connect timeout, which is a few election timeouts by default. */
#define REPORT_LAG_TIMEOUTS 5

/* Whether a running member would have logged something by now: the others have been without a leader for longer than
 * any of its timeouts. */
static gboolean
is_unresponsive (const ElectorCase *loss, guint member)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gint64 due = vacancy->detected + ELECTOR_DOUBT_SPREAD * loss->timeout;

  return vacancy->is_timed && vacancy->horizon > due && elector_case_is_silent (loss, member, vacancy->detected, due);
}

/* Whether the leader had no majority even before it failed. */
static gboolean
had_lost_majority (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;

  return elector_case_count_missing_peers (loss,
                                           vacancy->start != ELECTOR_UNKNOWN_TIME ? vacancy->start : vacancy->detected)
         > elector_case_count_minority (loss);
}

/* Whether the return of a member that was down can explain the next election: it was starting, starts again by then, or
 * its log does not tell. Its start may be logged in the same second as the election. */
static gboolean
may_have_returned (const ElectorVacancy *vacancy, const ElectorMember *member)
{
  return elector_member_find_start_up (member, vacancy->detected) != NULL
         || !elector_member_covers (member, vacancy->detected, vacancy->horizon)
         || elector_member_find_first (member, ELECTOR_FACT_BIT (START), vacancy->detected,
                                       vacancy->horizon + ELECTOR_SEC)
                != NULL;
}

/* Returns the line which shows that a voter was down at the loss, or NULL. A member that is starting does not answer a
 * leader that counts its followers. */
static const ElectorFact *
find_down_peer (const ElectorCase *loss, guint number)
{
  const ElectorFact *sign = elector_case_find_downtime (loss, number);
  const ElectorMemberProcess *starting =
      elector_member_find_start_up (elector_case_get_member (loss, number), loss->vacancy->detected);

  return sign == NULL && starting != NULL && elector_case_ends_by (loss, ELECTOR_FACT_ALONE) ? starting->first : sign;
}

/* Returns a report about a voter whose log has ended, around the step-down of a leader without a majority; or NULL. */
static const ElectorFact *
find_unreachable_peer (const ElectorCase *loss, guint number)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gboolean has_later_lines =
      elector_member_covers (elector_case_get_member (loss, number), G_MAXINT64, vacancy->silent_since);

  if (!elector_case_ends_by (loss, ELECTOR_FACT_ALONE) || has_later_lines)
    return NULL;
  return elector_case_find_report (loss, number, 0, vacancy->silent_since - REPORT_LEAD_TIMEOUTS * loss->timeout,
                                   MIN (vacancy->detected + REPORT_LAG_TIMEOUTS * loss->timeout, vacancy->horizon));
}

/* Whether the first election succeeded at once, and no later than a running follower would have begun it. It then had
 * its majority. */
static gboolean
is_replaced_promptly (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;

  return vacancy->after != NULL && !elector_case_ends_by (loss, ELECTOR_FACT_ALONE) && vacancy->doubt != NULL
         && vacancy->horizon - vacancy->detected < loss->slack
         && vacancy->horizon - vacancy->start < ELECTOR_DOUBT_SPREAD * loss->timeout;
}

/* A majority was down. The leader may be one of them. */
static ElectorObservation
observe_peers_down (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gboolean explains_end = vacancy->after == NULL; /* There is no successor, or an absent voter came back for it. */
  guint minority = elector_case_count_minority (loss);
  guint n_down = 0;
  guint n_absent = 0;

  /* A restart alone does not tell when the leader was lost, and so who was down then. */
  if (elector_case_ends_by (loss, ELECTOR_FACT_START) && vacancy->doubt == NULL
      && (vacancy->is_broken || vacancy->after == NULL))
    return ELECTOR_OBSERVED_NOTHING;
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorFact *sign = NULL;

      if (!elector_case_is_elector (loss, member))
        continue;
      sign = find_down_peer (loss, i);
      if (sign != NULL)
        {
          n_down++;
          if (elector_member_find_start_up (member, vacancy->detected) != NULL)
            evidence->starting |= 1u << evidence->n_culprits;
          explains_end = explains_end || may_have_returned (vacancy, member);
        }
      else if (is_unresponsive (loss, i))
        explains_end = TRUE;
      else if ((sign = find_unreachable_peer (loss, i)) == NULL)
        continue;
      n_absent++;
      elector_evidence_blame (evidence, i, sign);
    }

  /* Without one member that is known to be down, the leader's own network may have failed instead. */
  if (n_down == 0 || n_absent <= minority || !explains_end || is_replaced_promptly (loss))
    return ELECTOR_OBSERVED_NOTHING;
  evidence->precedes_loss = had_lost_majority (loss);
  return elector_evidence_note (
      evidence, n_down > minority ? ELECTOR_OBSERVED_PEERS_DOWN : ELECTOR_OBSERVED_PEERS_UNRESPONSIVE, 0,
      elector_case_ends_by (loss, ELECTOR_FACT_ALONE) ? loss->step_down : vacancy->doubt, NULL);
}

/* No election could succeed, although the absent voters were not all down. */
static ElectorObservation
observe_outage (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorQuorumLoss *outage = &loss->vacancy->before->outage;
  guint n_down = 0;

  elector_evidence_quote (evidence, outage->line);
  for (guint member = 1; member <= loss->cluster->members->len; member++)
    if (elector_node_set_has (&outage->absent, member))
      {
        const ElectorMemberProcess *process =
            elector_member_find_process (elector_cluster_get_member (loss->cluster, member), outage->from);
        gboolean is_down =
            process != NULL && (process->down_from <= loss->vacancy->horizon || process->ready > outage->start);

        elector_evidence_blame (evidence, member, is_down && process->down_from <= outage->from ? process->end : NULL);
        n_down += is_down;
      }
  return outage->n_needed > 0 && n_down <= elector_case_count_minority (loss)
                 && elector_vacancy_is_outage (loss->vacancy)
             ? ELECTOR_OBSERVED_PEERS_UNRESPONSIVE
             : ELECTOR_OBSERVED_NOTHING;
}

/* Whether too few electors can have run at a time, for lack of others than the old leader. Blames those. A member that
 * is still starting gives no vote either, nor does a leader that has logged nothing since its loss. */
static gboolean
lacks_majority (const ElectorCase *loss, gint64 time, ElectorEvidence *evidence)
{
  guint n_missing = 0;

  *evidence = (ElectorEvidence) { 0 };
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (loss->cluster, i);
      const ElectorMemberProcess *absence = elector_member_find_absence (member, time);
      const ElectorMemberProcess *starting = elector_member_find_start_up (member, time);

      if (!elector_case_is_elector (loss, member))
        continue;
      if (absence == NULL && starting != NULL && i != loss->leader_number)
        evidence->starting |= 1u << evidence->n_culprits;
      if ((absence != NULL || starting != NULL) && i != loss->leader_number)
        elector_evidence_blame (evidence, i, absence != NULL ? absence->end : starting->first);
      n_missing += absence != NULL || starting != NULL
                   || (i == loss->leader_number && elector_case_is_silent (loss, i, loss->vacancy->detected, time));
    }
  return evidence->n_culprits > 0 && n_missing > elector_case_count_minority (loss);
}

/* Returns the next time at which a member goes down, returns or becomes ready. */
static gint64
find_next_change (const ElectorCluster *cluster, gint64 time)
{
  gint64 change = G_MAXINT64;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMemberProcess *process = elector_member_find_process (elector_cluster_get_member (cluster, i), time);
      const ElectorMemberProcess *next =
          elector_member_find_next_process (elector_cluster_get_member (cluster, i), time);

      if (process != NULL && process->ready > time)
        change = MIN (change, process->ready);
      else if (process != NULL && process->down_to > time)
        change = MIN (change, process->down_from > time ? process->down_from : process->down_to);
      else if (next != NULL)
        change = MIN (change, next->first->time);
    }
  return change;
}

/* The successor was late, whatever had happened to the leader. */
static ElectorObservation
observe_wait (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gint64 time = vacancy->start != ELECTOR_UNKNOWN_TIME ? vacancy->start : vacancy->detected;

  for (gint64 next; vacancy->is_timed && time < vacancy->horizon; time = next)
    {
      ElectorEvidence found;

      next = MIN (find_next_change (loss->cluster, time), vacancy->horizon);
      if (!lacks_majority (loss, time + (next - time) / 2, &found))
        continue;
      if (evidence->measure == 0)
        *evidence = found;
      evidence->measure += next - time;
    }
  evidence->precedes_loss = had_lost_majority (loss);
  return evidence->measure > 2 * loss->slack ? ELECTOR_OBSERVED_WAITED : ELECTOR_OBSERVED_NOTHING;
}

/* Returns a member's line about a lasting failure to reach peer during the outage, or NULL. */
static const ElectorFact *
find_failure (const ElectorCase *loss, const ElectorMember *member, guint peer)
{
  gint64 to = MIN (loss->vacancy->horizon, loss->vacancy->detected + PROBE_TIMEOUTS * loss->timeout);

  for (guint i = elector_member_seek (member, loss->vacancy->silent_since - loss->timeout); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > to)
        break;
      if (fact->peer == peer && elector_error_is_lasting (fact->error))
        return fact;
    }
  return NULL;
}

/* Elections fail, and a member cannot talk to a majority. It states why: certificates, credentials or names. */
static ElectorObservation
observe_connections (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *witness = elector_case_ends_by (loss, ELECTOR_FACT_ALONE) ? loss->step_down : vacancy->doubt;

  if (witness == NULL || (vacancy->after != NULL && vacancy->horizon - vacancy->detected < 3 * loss->timeout))
    return ELECTOR_OBSERVED_NOTHING;
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorFact *failure = find_failure (loss, elector_case_get_member (loss, witness->member), i);

      if (failure != NULL && elector_case_get_member (loss, i)->is_voter)
        elector_evidence_blame (evidence, i, failure);
    }

  /* Peers that belong to another cluster do not need this member. */
  if (evidence->n_culprits > elector_case_count_minority (loss))
    return elector_evidence_note (evidence,
                                  evidence->lines[0]->error == ELECTOR_ERROR_KIND_MISMATCH && witness == vacancy->doubt
                                          && vacancy->n_doubters <= 1
                                      ? ELECTOR_OBSERVED_REJECTED
                                      : ELECTOR_OBSERVED_PEERS_UNUSABLE,
                                  0, witness, NULL);
  return ELECTOR_OBSERVED_NOTHING;
}

/* The member that finds no leader states why, without naming its peers. */
static ElectorObservation
observe_obstacle (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *doubt = loss->vacancy->doubt, *end;

  if (doubt == NULL || loss->vacancy->after != NULL || loss->step_down != NULL)
    return ELECTOR_OBSERVED_NOTHING;
  end = doubt + 1;
  for (const ElectorMember *member = elector_case_get_member (loss, doubt->member);
       end < elector_member_get_fact (member, 0) + member->facts->len && end->time <= doubt->time + 3 * loss->timeout;
       end++)
    if (end->kind == ELECTOR_FACT_LEADER || (end->kind == ELECTOR_FACT_ROLE && end->flags == 0))
      return ELECTOR_OBSERVED_NOTHING;
  for (const ElectorFact *fact = doubt; fact < end; fact++)
    {
      evidence->is_certain = TRUE;
      if (fact->kind == ELECTOR_FACT_ERROR && fact->error == ELECTOR_ERROR_KIND_MISMATCH && loss->leader == NULL)
        return elector_evidence_note (evidence, ELECTOR_OBSERVED_REJECTED, doubt->member, fact, doubt);
      if (elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED))
        return elector_evidence_note (evidence, ELECTOR_OBSERVED_NO_MAJORITY, doubt->member, fact, NULL);
    }
  return ELECTOR_OBSERVED_NOTHING;
}

/* Whether the old leader still reached nobody after the others had elected a successor. */
static gboolean
stays_isolated (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *contact = elector_case_find_contact (loss, loss->step_down->time);

  return vacancy->after != NULL && vacancy->after->leader != loss->leader_number
         && elector_case_find_own (loss, ELECTOR_FACT_BIT (SILENT),
                                   elector_fact_get_latest (vacancy->after->claim) + loss->timeout,
                                   contact != NULL ? contact->time : loss->latest)
                != NULL;
}

/* The leader ran and reached no majority, and its peers did not react when running members would have. */
static ElectorObservation
observe_peers_frozen (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gboolean has_sync = FALSE;
  gint64 due;

  if (!elector_case_ends_by (loss, ELECTOR_FACT_ALONE) || !vacancy->is_timed || stays_isolated (loss)
      || (elector_case_has_other_successor (loss) && vacancy->horizon <= loss->step_down->time))
    return ELECTOR_OBSERVED_NOTHING;

  /* Had the leader been cut off, its peers would have timed out by now. */
  due = elector_fact_get_latest (loss->step_down) - MIN (vacancy->timers->deadline, loss->timeout)
        + (ElectorTime) ((double) loss->timeout * loss->cluster->product->timeout_spread);
  due = MAX (due, loss->step_down->time + loss->slack);
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorFact *delay;

      if (i == loss->leader_number || !elector_case_is_elector (loss, member))
        continue;
      delay = elector_case_find_longest (loss, member, ELECTOR_FACT_BIT (SLOW_DISK) | ELECTOR_FACT_BIT (PAUSE));
      if (delay == NULL && !elector_case_is_silent (loss, i, loss->step_down->time - loss->slack, due))
        continue;
      has_sync = has_sync || (delay != NULL && delay->kind == ELECTOR_FACT_SLOW_DISK);
      elector_evidence_blame (evidence, i, delay);
    }
  return evidence->n_culprits > elector_case_count_minority (loss)
             ? elector_evidence_note (evidence,
                                      has_sync ? ELECTOR_OBSERVED_PEERS_SLOW_SYNC : ELECTOR_OBSERVED_PEERS_SILENT, 0,
                                      loss->step_down, NULL)
             : ELECTOR_OBSERVED_NOTHING;
}

const ElectorObserver elector_majority_observers[] = {
  { observe_peers_down, ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR, FALSE },
  { observe_outage, ELECTOR_BY_VOTE, TRUE },
  { observe_wait, ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR, FALSE },
  { observe_connections, ELECTOR_BY_VOTE, FALSE },
  { observe_obstacle, ELECTOR_BY_VOTE, FALSE },
  { observe_peers_frozen, ELECTOR_BY_VOTE, TRUE },
  { NULL },
};
