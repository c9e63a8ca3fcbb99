/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Observers of a leader that ran too slowly or not at all: slow disk syncs, pauses and late heartbeats. */

#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/observers.h"

/* Independent random timeouts practically never expire within this time of each other. */
#define SIMULTANEOUS (5 * ELECTOR_MSEC)

/* A sync is logged when it ends. A log must go on for this long to show that there was none. */
#define SYNC_MAX (90 * ELECTOR_SEC)

/* etcd and ZooKeeper log only the syncs that take longer than this. */
#define SYNC_LOGGED ELECTOR_SEC

/* Returns the leader's longest measured delay that can explain the loss, or NULL. It does not if the leader stays cut
 * off while its peers have a new leader. */
const ElectorFact *
elector_case_find_delay (const ElectorCase *loss, ElectorFactKinds kinds)
{
  const ElectorFact *delay = elector_case_find_longest (loss, loss->leader, kinds);

  if (delay != NULL && elector_fact_get_duration (delay) < loss->timeout && loss->vacancy->after != NULL
      && elector_case_stays_cut_off (loss, MAX (delay->time, loss->vacancy->horizon) + loss->timeout))
    return NULL;
  return delay;
}

/* Returns the leader's first line after a silence that lasted longer than a running leader could have kept it: it
 * would have stepped down by its deadline. Otherwise returns NULL. A leader that is cut off can also be late, but it
 * logs in the meantime, and does not hear its peers when it steps down. */
const ElectorFact *
elector_case_find_overdue_line (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *first, *contact;
  gint64 since;

  if (!vacancy->is_timed || vacancy->timers->deadline == 0 || vacancy->doubt == NULL || loss->step_down == NULL
      || elector_case_ends_by (loss, ELECTOR_FACT_START) || !elector_member_covers (loss->leader, vacancy->detected, 0))
    return NULL;
  /* One member that misses the leader may have a problem of its own. */
  if (vacancy->n_doubters <= elector_case_count_minority (loss) && !vacancy->lacks_support
      && (vacancy->after == NULL || vacancy->horizon >= loss->step_down->time))
    return NULL;
  since = elector_fact_get_latest (vacancy->doubt)
          - (elector_doubt_is_immediate (vacancy->doubt, loss->cluster) ? 0 : loss->timeout);
  first = elector_case_find_own (loss, ELECTOR_FACTS_ACTIVITY, vacancy->doubt->time, loss->step_down->time);
  if (first == NULL || first->time <= since + vacancy->timers->deadline
      || loss->step_down->time <= since + vacancy->timers->deadline + loss->slack)
    return NULL;
  if (!elector_fact_is_direct_step_down (loss->step_down)
      && !elector_fact_has (loss->step_down, ELECTOR_FACT_IS_IMMEDIATE))
    return NULL;
  contact = elector_case_find_contact (loss, first->time);
  if (contact == NULL || contact->time > elector_fact_get_latest (loss->step_down) + loss->timeout
      || elector_case_stays_cut_off (loss, first->time)
      || !elector_case_is_silent (loss, loss->leader_number, since + loss->slack, first->time - loss->slack))
    return NULL;
  return first;
}

/* Whether all members notice the loss in the same instant, and none has reported a problem: their host stood still. */
static gboolean
is_noticed_at_once (const ElectorCase *loss, ElectorEvidence *evidence)
{
  gint64 moment = loss->vacancy->detected;
  guint n_peers = 0;

  if (!elector_case_ends_by (loss, ELECTOR_FACT_ALONE) || !loss->vacancy->is_timed
      || loss->step_down->time - moment > SIMULTANEOUS)
    return FALSE;
  elector_evidence_quote (evidence, loss->step_down);
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorFact *first =
          elector_member_find_first (member, ELECTOR_FACTS_ACTIVITY, moment - loss->timeout, moment + SIMULTANEOUS);

      if (member->is_voter
          && elector_member_find_sign_of_life (member, moment - loss->timeout / 2, moment - loss->slack) != NULL)
        return FALSE;
      if (!member->is_voter || first == loss->step_down)
        continue;
      if (first == NULL || first->kind != ELECTOR_FACT_TIMEOUT || first->time < moment
          || (first->stamp & ELECTOR_STAMP_COARSE) != 0)
        return FALSE;
      n_peers++;
      elector_evidence_quote (evidence, first);
    }
  return n_peers >= 2
         && elector_case_find_report (loss, loss->leader_number, 0, moment, loss->vacancy->horizon) == NULL;
}

static ElectorObservation
observe_disk (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *sync = elector_case_find_delay (loss, ELECTOR_FACT_BIT (SLOW_DISK));
  const ElectorFact *late = elector_case_find_longest (loss, loss->leader, ELECTOR_FACT_BIT (LATE_HEARTBEAT));
  gint64 from = late != NULL ? late->time - loss->slack : loss->vacancy->silent_since;
  gint64 to = late != NULL ? late->time : loss->vacancy->detected + SYNC_MAX;

  /* A sync that explains the silence would have been logged only if the silence was long enough. */
  if (sync == NULL)
    return (late != NULL ? elector_fact_get_duration (late) : loss->timeout) > SYNC_LOGGED && !loss->leader->is_filtered
                   && elector_member_covers (loss->leader, from, to)
                   && elector_case_find_own (loss, ELECTOR_FACT_BIT (SLOW_DISK) | ELECTOR_FACT_BIT (START),
                                             loss->vacancy->silent_since - 2 * loss->timeout, to + loss->slack)
                          == NULL
               ? ELECTOR_OBSERVED_NO_SLOW_SYNC
               : ELECTOR_OBSERVED_NOTHING;
  evidence->measure = elector_fact_get_duration (sync);
  evidence->fault_length = MAX (evidence->measure, late != NULL ? elector_fact_get_duration (late) : 0);
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_SLOW_SYNC, loss->leader_number, sync, late);
}

static ElectorObservation
observe_delay (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *delay =
      elector_case_find_delay (loss, ELECTOR_FACT_BIT (PAUSE) | ELECTOR_FACT_BIT (LATE_HEARTBEAT));

  if (delay != NULL)
    {
      gboolean is_pause = delay->kind == ELECTOR_FACT_PAUSE;

      evidence->measure = elector_fact_get_duration (delay);
      evidence->fault_length = evidence->measure + (is_pause ? 0 : 2 * loss->vacancy->timers->heartbeat);
      return elector_evidence_note (evidence, is_pause ? ELECTOR_OBSERVED_PAUSED : ELECTOR_OBSERVED_LATE_HEARTBEAT,
                                    loss->leader_number, delay, loss->step_down);
    }
  if (!elector_case_is_elected_by (loss, ELECTOR_ELECTION_VOTE))
    return ELECTOR_OBSERVED_NOTHING;
  if (elector_case_find_overdue_line (loss) != NULL)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_OVERDUE, loss->leader_number, loss->vacancy->doubt,
                                  loss->step_down);
  return is_noticed_at_once (loss, evidence) ? ELECTOR_OBSERVED_ALL_AT_ONCE : ELECTOR_OBSERVED_NOTHING;
}

const ElectorObserver elector_delays_observers[] = {
  { observe_disk, ELECTOR_ANY_ELECTION, TRUE },
  { observe_delay, ELECTOR_ANY_ELECTION, TRUE },
  { NULL },
};
