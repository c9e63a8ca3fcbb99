/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Observers of the old leader's process: what it announces, whether it went on, and which lines its log lacks. */

#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/observers.h"

/* A leader may wait this long for its successor to catch up before it steps down on request. */
#define CATCH_UP_TIME (10 * ELECTOR_SEC)

/* --- What the leader announces --- */

static ElectorObservation
observe_signal (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFactKinds consequences =
      ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (HAND_OVER) | ELECTOR_FACT_BIT (LOST);
  const ElectorFact *signal = loss->vacancy->signal, *exit;

  if (signal == NULL)
    return ELECTOR_OBSERVED_NOTHING;
  exit = elector_case_find_own (loss, consequences, signal->time, loss->vacancy->horizon + loss->timeout);
  evidence->is_certain = exit != NULL;
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_SIGNALLED, loss->leader_number, signal, exit);
}

/* Any member may log that the leader was removed. It must not have been missed well before that. A peer that has
 * not found a leader since its start only replays its stored log, or is forced to form a new cluster. */
static ElectorObservation
observe_removal (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gint64 from = MAX (vacancy->silent_since - 2 * loss->timeout, loss->earliest);

  for (guint i = 0; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = i == 0 ? loss->leader : elector_case_get_member (loss, i);

      for (guint j = elector_member_seek (member, from); j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > vacancy->detected + loss->slack)
            break;
          if (elector_fact_has (fact, ELECTOR_FACT_IS_REMOVED)
              && (fact->peer != 0 ? fact->peer : fact->member) == loss->leader_number
              && (fact->member == loss->leader_number || !elector_member_would_show (member, ELECTOR_FACT_BIT (LEADER))
                  || !elector_member_is_starting (member, fact, ELECTOR_FACT_BIT (LEADER),
                                                  fact->time - ELECTOR_START_UP_TIME)))
            {
              evidence->is_certain = TRUE;
              return elector_evidence_note (evidence, ELECTOR_OBSERVED_REMOVED, loss->leader_number, fact,
                                            loss->step_down);
            }
        }
    }
  return ELECTOR_OBSERVED_NOTHING;
}

/* Some errors make a leader stop or hand over by itself, with the words that it also has for a request. */
static ElectorObservation
observe_own_error (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFactKinds voluntary = ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (HAND_OVER) | ELECTOR_FACT_BIT (LOST)
                                     | ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (ROLE);
  const ElectorFact *end = loss->vacancy->signal != NULL ? loss->vacancy->signal : loss->step_down, *error;

  if (end == NULL || !elector_fact_is (end, voluntary))
    return ELECTOR_OBSERVED_NOTHING;
  error = elector_member_find_last (loss->leader, ELECTOR_FACT_BIT (ERROR),
                                    MAX (end->time - loss->timeout, loss->earliest), end->time);
  if (error == NULL || error > end || !elector_fact_has (error, ELECTOR_FACT_IS_ENDING))
    return ELECTOR_OBSERVED_NOTHING;
  evidence->is_certain = TRUE;
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_RESIGNED, loss->leader_number, error, end);
}

/* Returns what one line of the leader's step-down says about it. */
static ElectorObservation
read_own_end (const ElectorCase *loss, const ElectorFact *fact, ElectorEvidence *evidence)
{
  gboolean is_own_loss = elector_fact_is_own_loss (fact);

  evidence->is_certain = fact->kind != ELECTOR_FACT_DIED || !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE);
  if (fact->kind == ELECTOR_FACT_DIED && fact == loss->step_down)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_DIED, loss->leader_number, fact, NULL);
  if (fact->kind == ELECTOR_FACT_ALONE)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_ALONE, 0, fact, NULL);
  if (is_own_loss && elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED))
    return elector_evidence_note (evidence,
                                  elector_case_is_elected_by (loss, ELECTOR_ELECTION_LOCK) ? ELECTOR_OBSERVED_UNRENEWED
                                                                                           : ELECTOR_OBSERVED_ALONE,
                                  0, fact, NULL);

  /* After a signal, the stated reason is a step of the shutdown. */
  if (is_own_loss && fact->reason != 0 && loss->vacancy->signal == NULL)
    return elector_evidence_note (evidence,
                                  elector_fact_has (fact, ELECTOR_FACT_IS_HELD) ? ELECTOR_OBSERVED_SERVICE_DOWN
                                                                                : ELECTOR_OBSERVED_RESIGNED,
                                  loss->leader_number, fact, NULL);
  return ELECTOR_OBSERVED_NOTHING;
}

/* The leader's own lines about its end give a reason. Several lines of one instant may announce that end, and the
 * reason may follow when the step-down is done. A step-down after the successor's win is a consequence of the loss. */
static ElectorObservation
observe_own_end (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *first = loss->step_down;
  const ElectorFact *end = NULL;
  const ElectorFact *stated = elector_case_find_stated_reason (loss);
  gint64 instant_end = 0;

  if (first == NULL)
    return ELECTOR_OBSERVED_NOTHING;
  end = elector_member_get_fact (loss->leader, 0) + loss->leader->facts->len;
  instant_end = MIN (first->time, loss->vacancy->horizon) + loss->slack;
  for (const ElectorFact *fact = first; fact < end && fact->time <= instant_end; fact++)
    {
      ElectorObservation observation = read_own_end (loss, fact, evidence);

      if (observation != ELECTOR_OBSERVED_NOTHING)
        return observation;
      if (elector_fact_is (fact, ELECTOR_FACT_BIT (NEWER) | ELECTOR_FACT_BIT (START)))
        break;
    }
  if (stated != NULL && first->time <= instant_end)
    return read_own_end (loss, stated, evidence);

  /* A leader without a majority may give up only after it has been replaced, and its line still says why. */
  if (elector_case_ends_by (loss, ELECTOR_FACT_ALONE))
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_ALONE, 0, first, NULL);
  return ELECTOR_OBSERVED_NOTHING;
}

/* A watchdog ends a process some time after it began to hang, maybe long after it was replaced. That explains the loss
 * if the watchdog's limit reaches back to it, and the process logged nothing since. */
static ElectorObservation
observe_watchdog (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *end = loss->step_down != NULL ? loss->step_down : loss->aftermath;
  gint64 detected = loss->vacancy->detected;

  if (end == NULL || !elector_fact_has (end, ELECTOR_FACT_IS_HUNG))
    return ELECTOR_OBSERVED_NOTHING;
  evidence->is_certain = end == loss->step_down;
  if (!evidence->is_certain
      && (end->time - elector_fact_get_duration (end) > detected
          || elector_member_find_sign_of_life (loss->leader, detected, end->time - 1) != NULL))
    return ELECTOR_OBSERVED_NOTHING;
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_WATCHDOG, loss->leader_number, end, NULL);
}

static ElectorObservation
observe_service (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *held =
      elector_case_find_own (loss, ELECTOR_FACT_BIT (BLOCKED), vacancy->detected, vacancy->horizon);

  if (held != NULL && elector_fact_has (held, ELECTOR_FACT_IS_HELD) && vacancy->departure == NULL
      && (held == loss->step_down || (elector_case_ends_by (loss, ELECTOR_FACT_START) && vacancy->doubt == NULL)))
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_SERVICE_DOWN, loss->leader_number, held, NULL);
  return ELECTOR_OBSERVED_NOTHING;
}

/* Returns the request for a transfer: in the leader's log, or in that of a monitor. */
static const ElectorFact *
find_request (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gboolean is_monitored = loss->cluster->system->election == ELECTOR_ELECTION_MONITOR;
  gint64 from = vacancy->detected - MAX (MIN (2 * loss->timeout, CATCH_UP_TIME), 2 * ELECTOR_SEC);

  if (loss->cluster->system->election != ELECTOR_ELECTION_VOTE)
    from = vacancy->detected - loss->timeout;
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorFact *request;

      if (i != loss->leader_number && !(is_monitored && member->is_observer))
        continue;
      request = elector_member_find_last (member, ELECTOR_FACT_BIT (HAND_OVER), MAX (from, loss->earliest),
                                          MIN (vacancy->detected + ELECTOR_SEC, vacancy->horizon + loss->slack));
      if (request != NULL)
        return request;
    }
  return NULL;
}

/* Returns the line about an election that no timeout started, or NULL. Its winner need not be known. */
const ElectorFact *
elector_case_find_takeover (const ElectorCase *loss)
{
  const ElectorFact *doubt = loss->vacancy->doubt;

  if (loss->vacancy->takeover != NULL || doubt == NULL)
    return loss->vacancy->takeover;
  return elector_member_find_last (elector_case_get_member (loss, doubt->member), ELECTOR_FACT_BIT (TAKE_OVER),
                                   MAX (doubt->time - loss->slack, loss->earliest), doubt->time);
}

static ElectorObservation
observe_takeover (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *request = find_request (loss), *takeover = elector_case_find_takeover (loss);
  const ElectorFact *order = takeover != NULL && takeover->kind == ELECTOR_FACT_TAKE_OVER ? takeover : NULL;

  /* A leader that is asked to transfer and then dies, or loses its majority, has not handed over. */
  evidence->is_certain = TRUE;
  if (request != NULL
      && (order != NULL
          || !(elector_case_ends_by (loss, ELECTOR_FACT_START) || elector_case_ends_by (loss, ELECTOR_FACT_ALONE))
          || request->member != loss->leader_number))
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_HANDED_OVER, loss->leader_number, request, order);
  if (takeover == NULL || takeover->time > loss->vacancy->detected + ELECTOR_SEC + loss->slack)
    return ELECTOR_OBSERVED_NOTHING;
  evidence->is_certain = order == NULL;
  if (order != NULL)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_TOLD_TO_TAKE_OVER, loss->leader_number, order, NULL);
  return elector_evidence_note (evidence, ELECTOR_OBSERVED_PREFERRED, takeover->member, takeover, loss->step_down);
}

/* --- Whether its process went on --- */

/* Whether the old leader's unfiltered log reaches back to a time, and its process wrote nothing after that. */
static gboolean
has_fallen_silent (const ElectorCase *loss, gint64 time)
{
  return !loss->leader->is_filtered && elector_member_covers (loss->leader, time, G_MININT64)
         && elector_member_find_sign_of_life (loss->leader, time + loss->slack, loss->latest) == NULL;
}

/* The leader logs no signal, but its peers saw it stop in order, or it released its lock. A holder that loses its lock
 * or passes it on stops its database in order too, so its process must be gone. */
static ElectorObservation
observe_departure (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *sign = vacancy->departure != NULL ? vacancy->departure : vacancy->last_renewal;
  const ElectorFact *exit = elector_case_ends_by (loss, ELECTOR_FACT_START) && !loss->leader->is_filtered
                                ? loss->step_down
                                : elector_case_find_report (loss, loss->leader_number, ELECTOR_FACT_IS_REFUSED,
                                                            vacancy->silent_since - loss->slack, loss->latest);

  if (sign == NULL || !elector_case_lacks_own_reason (loss)
      || (exit == NULL && elector_case_is_elected_by (loss, ELECTOR_ELECTION_LOCK)
          && !has_fallen_silent (loss, sign->time)))
    return ELECTOR_OBSERVED_NOTHING;
  elector_evidence_note (evidence, ELECTOR_OBSERVED_NOTHING, loss->leader_number, sign, exit);
  return elector_evidence_note (evidence,
                                sign == vacancy->departure ? ELECTOR_OBSERVED_SEEN_STOPPING : ELECTOR_OBSERVED_RELEASED,
                                0, vacancy->after != NULL ? vacancy->after->elected : NULL, NULL);
}

/* Returns the line which shows that the leader's process had ended when it was missed, or NULL. */
const ElectorFact *
elector_case_find_end_of_process (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *first, *refusal, *sign_of_life;
  const ElectorMemberProcess *absence;

  if (vacancy->after != NULL && vacancy->after->claim->kind == ELECTOR_FACT_RESTARTED)
    return vacancy->after->claim;

  /* A leader that still logged after the others had missed it, or had stepped down itself, did not die first. */
  if (elector_case_ends_by (loss, ELECTOR_FACT_START) && elector_case_has_other_successor (loss)
      && vacancy->after->claim->member == loss->leader_number && vacancy->after->claim < loss->step_down)
    return NULL;
  sign_of_life =
      elector_case_find_own (loss, ELECTOR_FACTS_ACTIVITY & ~ELECTOR_FACT_BIT (ERROR), vacancy->detected + loss->slack,
                             loss->step_down != NULL ? loss->step_down->time : loss->latest);
  if (sign_of_life != NULL && !elector_fact_is (sign_of_life, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (DIED)))
    return NULL;
  if (elector_member_find_sign_of_life (loss->leader, vacancy->detected + loss->slack,
                                        (loss->step_down != NULL ? loss->step_down->time : loss->latest)
                                            - ELECTOR_START_UP_TIME)
      != NULL)
    return NULL;

  if (elector_case_ends_by (loss, ELECTOR_FACT_START)
      && elector_member_would_show (loss->leader, ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LOST))
      && elector_member_covers (loss->leader, MIN (vacancy->detected, loss->step_down->time - 1), G_MININT64))
    return elector_case_find_own (loss, ELECTOR_FACT_BIT (SIGNAL), vacancy->silent_since, loss->step_down->time) == NULL
               ? loss->step_down
               : NULL;
  if (!elector_case_lacks_own_reason (loss) && loss->step_down->time <= vacancy->horizon + loss->slack)
    return NULL;

  /* A leader that hands over before it exits is also refused. Then no member has timed out, and it was reachable until
   * the election. A closed connection may be the network's doing, which the leader's own log would show. */
  first = elector_case_find_report (loss, loss->leader_number, 0, vacancy->silent_since - loss->timeout,
                                    vacancy->detected - loss->slack);
  refusal = elector_case_find_downtime (loss, loss->leader_number);
  if (refusal != NULL && refusal->kind == ELECTOR_FACT_SILENT
      && (first != NULL || (vacancy->doubt != NULL && vacancy->doubt->kind == ELECTOR_FACT_TIMEOUT)))
    return refusal;
  first = first != NULL && first->error == ELECTOR_ERROR_KIND_CLOSED ? first : NULL;
  if (first == NULL) /* a replica's error does not name its primary */
    first = elector_case_find_report (loss, 0, ELECTOR_FACT_IS_REFUSED, vacancy->silent_since - loss->slack,
                                      MIN (vacancy->detected, loss->replaced));
  if (first != NULL && has_fallen_silent (loss, first->time))
    return first;
  absence = elector_member_find_absence (loss->leader, MIN (vacancy->detected - loss->slack, loss->replaced));
  return absence != NULL && absence->end->member != loss->leader_number ? absence->end : NULL;
}

/* Returns a line that only the process that led can have written when it stepped down, or NULL. A restarted process
 * logs a higher term too, so for that its log must be able to show a start. */
static const ElectorFact *
find_own_step_down (const ElectorCase *loss)
{
  const ElectorFact *end =
      loss->step_down != NULL ? elector_member_get_fact (loss->leader, 0) + loss->leader->facts->len : NULL;

  if (loss->step_down == NULL || elector_case_ends_by (loss, ELECTOR_FACT_START)
      || elector_case_ends_by (loss, ELECTOR_FACT_BLOCKED))
    return NULL;
  for (const ElectorFact *fact = loss->step_down; fact < end && fact->time <= loss->step_down->time + loss->slack;
       fact++)
    if (elector_fact_is_direct_step_down (fact) && fact->kind != ELECTOR_FACT_NEWER
        && (fact->kind != ELECTOR_FACT_LOST || elector_fact_is_own_loss (fact)))
      return fact;
  return elector_case_is_elected_by (loss, ELECTOR_ELECTION_VOTE) && !loss->leader->is_filtered
                 && !(elector_case_ends_by (loss, ELECTOR_FACT_TIMEOUT) && loss->step_down->peer != 0)
                 && elector_member_covers (loss->leader, loss->vacancy->silent_since - loss->slack, G_MININT64)
             ? loss->step_down
             : NULL;
}

static ElectorObservation
observe_process (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *line = elector_case_find_end_of_process (loss);

  if (line != NULL
      && elector_fact_is (line, ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (ERROR) | ELECTOR_FACT_BIT (DISCONNECTED)))
    return elector_evidence_note (evidence,
                                  line->peer != 0 && elector_fact_has (line, ELECTOR_FACT_IS_REFUSED)
                                      ? ELECTOR_OBSERVED_REFUSED
                                      : ELECTOR_OBSERVED_DISCONNECTED,
                                  loss->leader_number, line, NULL);
  if (line != NULL)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_RESTARTED, loss->leader_number, line,
                                  elector_case_find_report (loss, loss->leader_number, ELECTOR_FACT_IS_REFUSED,
                                                            vacancy->silent_since - loss->timeout, line->time));
  if (elector_case_ends_by (loss, ELECTOR_FACT_STOP) && loss->step_down->time <= vacancy->detected + loss->slack
      && !elector_case_is_elected_by (loss, ELECTOR_ELECTION_LOCK))
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_EXITED, loss->leader_number, loss->step_down, NULL);
  line = elector_case_ends_by (loss, ELECTOR_FACT_STOP) || elector_case_ends_by (loss, ELECTOR_FACT_DIED)
             ? NULL
             : find_own_step_down (loss);
  return line != NULL ? elector_evidence_note (evidence, ELECTOR_OBSERVED_STEPPED_DOWN, 0, line, NULL)
                      : ELECTOR_OBSERVED_NOTHING;
}

/* --- Lines that are absent --- */

/* Whether no filter can have removed the leader's line about an orderly stop. Some programs write none. */
static gboolean
would_show_signal (const ElectorCase *loss)
{
  const ElectorLogSystem *system = loss->cluster->system;
  gboolean has_election = loss->vacancy->after != NULL && loss->vacancy->after->elected != NULL;

  /* Only the companion logs the signal, maybe to a file of its own. The successor's line would show a release. */
  for (guint i = 0; i < system->patterns->len && !loss->leader->has_companion && !has_election; i++)
    {
      const ElectorPattern *pattern = system->patterns->pdata[i];

      if (pattern->is_companion && pattern->kind == ELECTOR_FACT_SIGNAL)
        return FALSE;
    }
  if (elector_member_would_show (loss->leader, ELECTOR_FACT_BIT (SIGNAL)))
    return TRUE;
  for (guint i = 0; i < system->patterns->len; i++)
    {
      const ElectorPattern *pattern = system->patterns->pdata[i];

      if (!pattern->is_generic && (pattern->kind == ELECTOR_FACT_SIGNAL || pattern->kind == ELECTOR_FACT_STOP))
        return FALSE;
    }
  return system->election == ELECTOR_ELECTION_VOTE;
}

/* Whether the leader's log reaches its next start without a line about a stop. */
static gboolean
restarts_without_stop (const ElectorCase *loss)
{
  const ElectorFact *next = loss->vacancy->before->step_down, *last;

  if (next == NULL || next->kind != ELECTOR_FACT_START || loss->cluster->system->has_silent_stop)
    return FALSE;
  last = elector_member_find_last (loss->leader, ELECTOR_FACTS_PROCESS_END, G_MININT64, next->time - 1);
  return last == NULL || last->kind == ELECTOR_FACT_START;
}

/* The leader's complete log has no line about an orderly stop. It may end early only if the process did. */
static ElectorObservation
observe_no_stop (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gint64 to = elector_case_ends_by (loss, ELECTOR_FACT_START) ? MIN (vacancy->detected, loss->step_down->time)
                                                              : vacancy->detected;
  gint64 from = MAX (MIN (vacancy->silent_since, to) - 2 * loss->timeout, loss->earliest);

  /* The others may still name a leader that is stopping, so its signal can precede the first line about its tenure. */
  const ElectorFact *last = elector_member_find_last (
      loss->leader, ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (START), to - loss->timeout, to - 1);
  const ElectorMemberProcess *absence = elector_member_find_absence (loss->leader, to);
  gint64 begin = MIN (vacancy->silent_since, to - loss->slack);

  if (vacancy->departure != NULL || vacancy->last_renewal != NULL || (last != NULL && last->kind == ELECTOR_FACT_SIGNAL)
      || vacancy->signal != NULL
      || elector_member_find_other_line (loss->leader, ELECTOR_FACT_IS_STOPPING, from, to) != NULL)
    return ELECTOR_OBSERVED_NOTHING;

  if (absence != NULL && absence->exit == ELECTOR_PROCESS_END_CRASH)
    return ELECTOR_OBSERVED_NO_SIGNAL;

  /* A log need not reach back further than the start of the process that led. */
  if (last != NULL && elector_case_ends_by (loss, ELECTOR_FACT_START) && !vacancy->before->is_inherited)
    begin = MAX (begin, last->time);
  if (would_show_signal (loss)
      && elector_member_covers (loss->leader, begin, elector_case_find_end_of_process (loss) != NULL ? G_MININT64 : to)
      && (elector_case_ends_by (loss, ELECTOR_FACT_START)
          || elector_member_find_sign_of_life (loss->leader, loss->earliest, to) != NULL
          || restarts_without_stop (loss)))
    return ELECTOR_OBSERVED_NO_SIGNAL;
  return ELECTOR_OBSERVED_NOTHING;
}

/* The leader's whole log is silent from the loss to its death or next start, which comes after the successor's win. If
 * its deadline is shorter than the others' timeout, a running leader would have reported trouble before that win, so it
 * had ended or hung. With a longer deadline, it may also have been cut off, and killed before it noticed. */
static ElectorObservation
observe_silent_end (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFactKinds trouble =
      ELECTOR_FACT_BIT (RENEWAL_FAILED) | ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (HAND_OVER);
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorMember *whole = elector_cluster_get_member (loss->cluster, loss->leader_number);
  const ElectorFact *end = vacancy->before->step_down;
  gint64 since = vacancy->detected - loss->timeout + vacancy->timers->heartbeat + loss->slack;

  if (!elector_case_has_other_successor (loss) || vacancy->after->elected == NULL || !vacancy->is_timed
      || whole->is_filtered || end == NULL || !elector_fact_is (end, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (DIED))
      || loss->step_down != NULL || !elector_member_covers (whole, since, vacancy->horizon)
      || elector_member_find_sign_of_life (whole, since, vacancy->horizon) != NULL
      || elector_case_find_own (loss, ELECTOR_FACTS_ACTIVITY, since, G_MAXINT64) != NULL
      || elector_case_find_own (loss, trouble, vacancy->detected - 2 * loss->timeout, since) != NULL)
    return ELECTOR_OBSERVED_NOTHING;
  if (vacancy->timers->deadline > 0 && vacancy->timers->deadline < loss->timeout)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_ENDED_OR_HUNG, 0, vacancy->after->elected, NULL);
  return elector_case_is_elected_by (loss, ELECTOR_ELECTION_VOTE)
             ? elector_evidence_note (evidence, ELECTOR_OBSERVED_SILENT_END, 0, vacancy->doubt, vacancy->after->elected)
             : ELECTOR_OBSERVED_NOTHING;
}

const ElectorObserver elector_process_observers[] = {
  { observe_signal, ELECTOR_ANY_ELECTION, TRUE },     { observe_removal, ELECTOR_ANY_ELECTION, TRUE },
  { observe_own_error, ELECTOR_ANY_ELECTION, TRUE },  { observe_own_end, ELECTOR_ANY_ELECTION, TRUE },
  { observe_watchdog, ELECTOR_ANY_ELECTION, TRUE },   { observe_service, ELECTOR_BY_LOCK, TRUE },
  { observe_departure, ELECTOR_ANY_ELECTION, TRUE },  { observe_process, ELECTOR_ANY_ELECTION, TRUE },
  { observe_takeover, ELECTOR_ANY_ELECTION, FALSE },  { observe_no_stop, ELECTOR_ANY_ELECTION, TRUE },
  { observe_silent_end, ELECTOR_ANY_ELECTION, TRUE }, { NULL },
};
