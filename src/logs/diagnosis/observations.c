/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Each observer looks for one thing in the lines around a loss, and returns what it saw. None names a cause. */

#include "logs/diagnosis/observations.h"

#include "logs/diagnosis/case.h"
#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/prelude.h"
#include "logs/import/operations.h"

#define SEEN(name) ELECTOR_OBSERVED_##name
#define NOTHING SEEN (NOTHING)

/* A leader may wait this long for its successor to catch up before it steps down on request. */
#define CATCH_UP_TIME (10 * ELECTOR_SEC)

/* Independent random timeouts practically never expire within this time of each other. */
#define SIMULTANEOUS (5 * ELECTOR_MSEC)

/* A reply to fewer elections may just be late. */
#define UNANSWERED_MIN 3

/* A member reports why it cannot reach a peer within so many timeouts. */
#define PROBE_TIMEOUTS 30

/* A sync is logged when it ends. A log must go on for this long to show that there was none. */
#define SYNC_MAX (90 * ELECTOR_SEC)

/* etcd and ZooKeeper log only the syncs that take longer than this. */
#define SYNC_LOGGED ELECTOR_SEC

void
elector_evidence_quote (ElectorEvidence *self, const ElectorFact *line)
{
  for (guint i = 0; i < self->n_lines; i++)
    if (self->lines[i] == line)
      return;
  if (line != NULL && self->n_lines < G_N_ELEMENTS (self->lines))
    self->lines[self->n_lines++] = line;
}

static void
blame (ElectorEvidence *self, guint member, const ElectorFact *line)
{
  if (member != 0 && self->n_culprits < G_N_ELEMENTS (self->culprits))
    self->culprits[self->n_culprits++] = (guint16) member;
  else if (member != 0)
    self->omits_culprits = TRUE;
  elector_evidence_quote (self, line);
}

/* Records whom an observation is about, and its lines. Any of them may be absent. */
static ElectorObservation
note (ElectorEvidence *self, ElectorObservation observation, guint member, const ElectorFact *line,
      const ElectorFact *other)
{
  blame (self, member, line);
  elector_evidence_quote (self, other);
  return observation;
}

static gboolean
ends_by (const ElectorCase *loss, ElectorFactKind kind)
{
  return loss->step_down != NULL && loss->step_down->kind == kind;
}

static gboolean
is_elected_by (const ElectorCase *loss, ElectorElection election)
{
  return loss->cluster->system->election == election;
}

/* Whether the old leader's own log gives no reason for the loss. */
static gboolean
lacks_own_reason (const ElectorCase *loss)
{
  return loss->step_down == NULL
         || (ends_by (loss, ELECTOR_FACT_START) && loss->step_down->time > loss->vacancy->detected);
}

static gboolean
has_other_successor (const ElectorCase *loss)
{
  return loss->vacancy->after != NULL && loss->vacancy->after->leader != loss->leader_number;
}

/* Whether a member takes part in choosing the leader. */
static gboolean
is_elector (const ElectorCase *loss, const ElectorMember *member)
{
  return is_elected_by (loss, ELECTOR_ELECTION_MONITOR) ? member->is_observer
                                                        : elector_member_is_voter_at (member, loss->vacancy->detected);
}

static guint
count_electors (const ElectorCase *loss)
{
  guint n = 0;

  for (guint i = 1; i <= loss->cluster->members->len; i++)
    n += is_elector (loss, elector_case_get_member (loss, i));
  return n;
}

/* Returns how many of the voters, or of the monitors, may fail. */
static guint
count_minority (const ElectorCase *loss)
{
  return ((loss->cluster->n_voters > 0
               ? MAX (count_electors (loss), elector_cluster_count_voters_at (loss->cluster, loss->vacancy->detected))
               : MAX (count_electors (loss), 3))
          - 1)
         / 2;
}

/* --- What the leader announces --- */

static ElectorObservation
observe_signal (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFactKinds consequences =
      ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (HAND_OVER) | ELECTOR_FACT_BIT (LOST);
  const ElectorFact *signal = loss->vacancy->signal, *exit;

  if (signal == NULL)
    return NOTHING;
  exit = elector_case_find_own (loss, consequences, signal->time, loss->vacancy->horizon + loss->timeout);
  evidence->is_certain = exit != NULL;
  return note (evidence, SEEN (SIGNALLED), loss->leader_number, signal, exit);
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
              return note (evidence, SEEN (REMOVED), loss->leader_number, fact, loss->step_down);
            }
        }
    }
  return NOTHING;
}

/* Some errors make a leader stop or hand over by itself, with the words that it also has for a request. */
static ElectorObservation
observe_own_error (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFactKinds voluntary = ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (HAND_OVER) | ELECTOR_FACT_BIT (LOST)
                                     | ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (ROLE);
  const ElectorFact *end = loss->vacancy->signal != NULL ? loss->vacancy->signal : loss->step_down, *error;

  if (end == NULL || !elector_fact_is (end, voluntary))
    return NOTHING;
  error = elector_member_find_last (loss->leader, ELECTOR_FACT_BIT (ERROR),
                                    MAX (end->time - loss->timeout, loss->earliest), end->time);
  if (error == NULL || error > end || !elector_fact_has (error, ELECTOR_FACT_IS_ENDING))
    return NOTHING;
  evidence->is_certain = TRUE;
  return note (evidence, SEEN (RESIGNED), loss->leader_number, error, end);
}

/* The leader's line about its own end gives a reason. Several lines of one instant may announce that end. */
static ElectorObservation
observe_own_end (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *end =
      loss->step_down != NULL ? elector_member_get_fact (loss->leader, 0) + loss->leader->facts->len : NULL;
  const ElectorVacancy *vacancy = loss->vacancy;

  for (const ElectorFact *fact = loss->step_down;
       fact != NULL && fact < end && fact->time <= MIN (loss->step_down->time, vacancy->horizon) + loss->slack; fact++)
    {
      gboolean is_own_loss = fact->kind == ELECTOR_FACT_LOST && (fact->peer == 0 || fact->peer == fact->member);

      evidence->is_certain = fact->kind != ELECTOR_FACT_DIED || !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE);
      if (fact->kind == ELECTOR_FACT_DIED && fact == loss->step_down)
        return note (evidence, SEEN (DIED), loss->leader_number, fact, NULL);
      if (fact->kind == ELECTOR_FACT_ALONE)
        return note (evidence, SEEN (ALONE), 0, fact, NULL);
      if (is_own_loss && elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED))
        return note (evidence, is_elected_by (loss, ELECTOR_ELECTION_LOCK) ? SEEN (UNRENEWED) : SEEN (ALONE), 0, fact,
                     NULL);
      if (is_own_loss && fact->reason != 0 && vacancy->signal == NULL)
        return note (evidence, elector_fact_has (fact, ELECTOR_FACT_IS_HELD) ? SEEN (SERVICE_DOWN) : SEEN (RESIGNED),
                     loss->leader_number, fact, NULL);
      if (elector_fact_is (fact, ELECTOR_FACT_BIT (NEWER) | ELECTOR_FACT_BIT (START)))
        break;
    }

  /* It may also give up only after it has been replaced. */
  if (ends_by (loss, ELECTOR_FACT_ALONE))
    return note (evidence, SEEN (ALONE), 0, loss->step_down, NULL);
  return NOTHING;
}

/* A watchdog ends a process some time after it began to hang, maybe long after it was replaced. That explains the loss
 * if the watchdog's limit reaches back to it, and the process logged nothing since. */
static ElectorObservation
observe_watchdog (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *end = loss->step_down != NULL ? loss->step_down : loss->aftermath;
  gint64 detected = loss->vacancy->detected;

  if (end == NULL || !elector_fact_has (end, ELECTOR_FACT_IS_HUNG))
    return NOTHING;
  evidence->is_certain = end == loss->step_down;
  if (!evidence->is_certain
      && (end->time - elector_fact_get_duration (end) > detected
          || elector_member_find_sign_of_life (loss->leader, detected, end->time - 1) != NULL))
    return NOTHING;
  return note (evidence, SEEN (WATCHDOG), loss->leader_number, end, NULL);
}

static ElectorObservation
observe_service (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *held =
      elector_case_find_own (loss, ELECTOR_FACT_BIT (BLOCKED), vacancy->detected, vacancy->horizon);

  if (held != NULL && elector_fact_has (held, ELECTOR_FACT_IS_HELD) && vacancy->departure == NULL
      && (held == loss->step_down || (ends_by (loss, ELECTOR_FACT_START) && vacancy->doubt == NULL)))
    return note (evidence, SEEN (SERVICE_DOWN), loss->leader_number, held, NULL);
  return NOTHING;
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
static const ElectorFact *
find_takeover (const ElectorCase *loss)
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
  const ElectorFact *request = find_request (loss), *takeover = find_takeover (loss);
  const ElectorFact *order = takeover != NULL && takeover->kind == ELECTOR_FACT_TAKE_OVER ? takeover : NULL;

  /* A leader that is asked to transfer and then dies, or loses its majority, has not handed over. */
  evidence->is_certain = TRUE;
  if (request != NULL
      && (order != NULL || !(ends_by (loss, ELECTOR_FACT_START) || ends_by (loss, ELECTOR_FACT_ALONE))
          || request->member != loss->leader_number))
    return note (evidence, SEEN (HANDED_OVER), loss->leader_number, request, order);
  if (takeover == NULL || takeover->time > loss->vacancy->detected + ELECTOR_SEC + loss->slack)
    return NOTHING;
  evidence->is_certain = order == NULL;
  if (order != NULL)
    return note (evidence, SEEN (TOLD_TO_TAKE_OVER), loss->leader_number, order, NULL);
  return note (evidence, SEEN (PREFERRED), takeover->member, takeover, loss->step_down);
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
  const ElectorFact *exit = ends_by (loss, ELECTOR_FACT_START) && !loss->leader->is_filtered
                                ? loss->step_down
                                : elector_case_find_report (loss, loss->leader_number, ELECTOR_FACT_IS_REFUSED,
                                                            vacancy->silent_since - loss->slack, loss->latest);

  if (sign == NULL || !lacks_own_reason (loss)
      || (exit == NULL && is_elected_by (loss, ELECTOR_ELECTION_LOCK) && !has_fallen_silent (loss, sign->time)))
    return NOTHING;
  note (evidence, NOTHING, loss->leader_number, sign, exit);
  return note (evidence, sign == vacancy->departure ? SEEN (SEEN_STOPPING) : SEEN (RELEASED), 0,
               vacancy->after != NULL ? vacancy->after->elected : NULL, NULL);
}

/* Returns the line which shows that the leader's process had ended when it was missed, or NULL. */
static const ElectorFact *
find_end_of_process (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *first, *refusal, *sign_of_life;
  const ElectorMemberProcess *absence;

  if (vacancy->after != NULL && vacancy->after->claim->kind == ELECTOR_FACT_RESTARTED)
    return vacancy->after->claim;

  /* A leader that still logged after the others had missed it, or had stepped down itself, did not die first. */
  if (ends_by (loss, ELECTOR_FACT_START) && has_other_successor (loss)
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

  if (ends_by (loss, ELECTOR_FACT_START)
      && elector_member_would_show (loss->leader, ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LOST))
      && elector_member_covers (loss->leader, MIN (vacancy->detected, loss->step_down->time - 1), G_MININT64))
    return elector_case_find_own (loss, ELECTOR_FACT_BIT (SIGNAL), vacancy->silent_since, loss->step_down->time) == NULL
               ? loss->step_down
               : NULL;
  if (!lacks_own_reason (loss) && loss->step_down->time <= vacancy->horizon + loss->slack)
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

  if (loss->step_down == NULL || ends_by (loss, ELECTOR_FACT_START) || ends_by (loss, ELECTOR_FACT_BLOCKED))
    return NULL;
  for (const ElectorFact *fact = loss->step_down; fact < end && fact->time <= loss->step_down->time + loss->slack;
       fact++)
    if (elector_fact_is_direct_step_down (fact) && fact->kind != ELECTOR_FACT_NEWER
        && (fact->kind != ELECTOR_FACT_LOST || fact->peer == 0 || fact->peer == fact->member))
      return fact;
  return is_elected_by (loss, ELECTOR_ELECTION_VOTE) && !loss->leader->is_filtered
                 && !(ends_by (loss, ELECTOR_FACT_TIMEOUT) && loss->step_down->peer != 0)
                 && elector_member_covers (loss->leader, loss->vacancy->silent_since - loss->slack, G_MININT64)
             ? loss->step_down
             : NULL;
}

static ElectorObservation
observe_process (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *line = find_end_of_process (loss);

  if (line != NULL
      && elector_fact_is (line, ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (ERROR) | ELECTOR_FACT_BIT (DISCONNECTED)))
    return note (evidence,
                 line->peer != 0 && elector_fact_has (line, ELECTOR_FACT_IS_REFUSED) ? SEEN (REFUSED)
                                                                                     : SEEN (DISCONNECTED),
                 loss->leader_number, line, NULL);
  if (line != NULL)
    return note (evidence, SEEN (RESTARTED), loss->leader_number, line,
                 elector_case_find_report (loss, loss->leader_number, ELECTOR_FACT_IS_REFUSED,
                                           vacancy->silent_since - loss->timeout, line->time));
  if (ends_by (loss, ELECTOR_FACT_STOP) && loss->step_down->time <= vacancy->detected + loss->slack
      && !is_elected_by (loss, ELECTOR_ELECTION_LOCK))
    return note (evidence, SEEN (EXITED), loss->leader_number, loss->step_down, NULL);
  line = ends_by (loss, ELECTOR_FACT_STOP) || ends_by (loss, ELECTOR_FACT_DIED) ? NULL : find_own_step_down (loss);
  return line != NULL ? note (evidence, SEEN (STEPPED_DOWN), 0, line, NULL) : NOTHING;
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

/* Whether a member waited for the leader until its timeout. An order to take over would come directly before the
 * election, where a log may have been cut. */
static gboolean
has_waited (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;

  return vacancy->doubt != NULL && find_takeover (loss) == NULL
         && (vacancy->n_doubters >= 2 || vacancy->horizon - vacancy->doubt->time >= loss->slack
             || elector_member_covers (elector_case_get_member (loss, vacancy->doubt->member), vacancy->doubt->time - 1,
                                       G_MININT64));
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
  gint64 to = ends_by (loss, ELECTOR_FACT_START) ? MIN (vacancy->detected, loss->step_down->time) : vacancy->detected;
  gint64 from = MAX (MIN (vacancy->silent_since, to) - 2 * loss->timeout, loss->earliest);

  /* The others may still name a leader that is stopping, so its signal can precede the first line about its tenure. */
  const ElectorFact *last = elector_member_find_last (
      loss->leader, ELECTOR_FACT_BIT (SIGNAL) | ELECTOR_FACT_BIT (START), to - loss->timeout, to - 1);
  const ElectorMemberProcess *absence = elector_member_find_absence (loss->leader, to);
  gint64 begin = MIN (vacancy->silent_since, to - loss->slack);

  if (vacancy->departure != NULL || vacancy->last_renewal != NULL || (last != NULL && last->kind == ELECTOR_FACT_SIGNAL)
      || vacancy->signal != NULL
      || elector_member_find_other_line (loss->leader, ELECTOR_FACT_IS_STOPPING, from, to) != NULL)
    return NOTHING;

  if (absence != NULL && absence->exit == ELECTOR_PROCESS_END_CRASH)
    return SEEN (NO_SIGNAL);

  /* A log need not reach back further than the start of the process that led. */
  if (last != NULL && ends_by (loss, ELECTOR_FACT_START) && !vacancy->before->is_inherited)
    begin = MAX (begin, last->time);
  if (would_show_signal (loss)
      && elector_member_covers (loss->leader, begin, find_end_of_process (loss) != NULL ? G_MININT64 : to)
      && (ends_by (loss, ELECTOR_FACT_START)
          || elector_member_find_sign_of_life (loss->leader, loss->earliest, to) != NULL
          || restarts_without_stop (loss)))
    return SEEN (NO_SIGNAL);
  return NOTHING;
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

  if (!has_other_successor (loss) || vacancy->after->elected == NULL || !vacancy->is_timed || whole->is_filtered
      || end == NULL || !elector_fact_is (end, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (DIED))
      || loss->step_down != NULL || !elector_member_covers (whole, since, vacancy->horizon)
      || elector_member_find_sign_of_life (whole, since, vacancy->horizon) != NULL
      || elector_case_find_own (loss, ELECTOR_FACTS_ACTIVITY, since, G_MAXINT64) != NULL
      || elector_case_find_own (loss, trouble, vacancy->detected - 2 * loss->timeout, since) != NULL)
    return NOTHING;
  if (vacancy->timers->deadline > 0 && vacancy->timers->deadline < loss->timeout)
    return note (evidence, SEEN (ENDED_OR_HUNG), 0, vacancy->after->elected, NULL);
  return is_elected_by (loss, ELECTOR_ELECTION_VOTE)
             ? note (evidence, SEEN (SILENT_END), 0, vacancy->doubt, vacancy->after->elected)
             : NOTHING;
}

/* --- Delays --- */

/* Returns the leader's longest measured delay that can explain the loss, or NULL. It does not if the leader stays cut
 * off while its peers have a new leader. */
static const ElectorFact *
find_delay (const ElectorCase *loss, ElectorFactKinds kinds)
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
static const ElectorFact *
find_overdue_line (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *first, *contact;
  gint64 since;

  if (!vacancy->is_timed || vacancy->timers->deadline == 0 || vacancy->doubt == NULL || loss->step_down == NULL
      || ends_by (loss, ELECTOR_FACT_START) || !elector_member_covers (loss->leader, vacancy->detected, 0))
    return NULL;
  /* One member that misses the leader may have a problem of its own. */
  if (vacancy->n_doubters <= count_minority (loss) && !vacancy->lacks_support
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

  if (!ends_by (loss, ELECTOR_FACT_ALONE) || !loss->vacancy->is_timed || loss->step_down->time - moment > SIMULTANEOUS)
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
  const ElectorFact *sync = find_delay (loss, ELECTOR_FACT_BIT (SLOW_DISK));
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
               ? SEEN (NO_SLOW_SYNC)
               : NOTHING;
  evidence->measure = elector_fact_get_duration (sync);
  evidence->fault_length = MAX (evidence->measure, late != NULL ? elector_fact_get_duration (late) : 0);
  return note (evidence, SEEN (SLOW_SYNC), loss->leader_number, sync, late);
}

static ElectorObservation
observe_delay (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *delay = find_delay (loss, ELECTOR_FACT_BIT (PAUSE) | ELECTOR_FACT_BIT (LATE_HEARTBEAT));

  if (delay != NULL)
    {
      gboolean is_pause = delay->kind == ELECTOR_FACT_PAUSE;

      evidence->measure = elector_fact_get_duration (delay);
      evidence->fault_length = evidence->measure + (is_pause ? 0 : 2 * loss->vacancy->timers->heartbeat);
      return note (evidence, is_pause ? SEEN (PAUSED) : SEEN (LATE_HEARTBEAT), loss->leader_number, delay,
                   loss->step_down);
    }
  if (!is_elected_by (loss, ELECTOR_ELECTION_VOTE))
    return NOTHING;
  if (find_overdue_line (loss) != NULL)
    return note (evidence, SEEN (OVERDUE), loss->leader_number, loss->vacancy->doubt, loss->step_down);
  return is_noticed_at_once (loss, evidence) ? SEEN (ALL_AT_ONCE) : NOTHING;
}

/* --- The majority --- */

/* Whether a running member would have logged something by now: the others have been without a leader for longer than
 * any of its timeouts. */
static gboolean
is_unresponsive (const ElectorCase *loss, guint member)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gint64 due = vacancy->detected + 3 * loss->timeout;

  return vacancy->is_timed && vacancy->horizon > due && elector_case_is_silent (loss, member, vacancy->detected, due);
}

/* Returns how many of the leader's peers were down or starting at a time. */
static guint
count_missing_peers (const ElectorCase *loss, gint64 time)
{
  guint n = 0;

  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);

      n += i != loss->leader_number && is_elector (loss, member)
           && (elector_member_find_absence (member, time) != NULL
               || elector_member_find_start_up (member, time) != NULL);
    }
  return n;
}

/* Whether the leader had no majority even before it failed. */
static gboolean
had_lost_majority (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;

  return count_missing_peers (loss, vacancy->start != ELECTOR_UNKNOWN_TIME ? vacancy->start : vacancy->detected)
         > count_minority (loss);
}

/* A majority was down. The leader may be one of them. */
static ElectorObservation
observe_peers_down (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  gboolean has_returned = vacancy->after == NULL;
  guint n_down = 0, n_unresponsive = 0, n_unreachable = 0;
  guint minority = count_minority (loss);

  /* A restart alone does not tell when the leader was lost, and so who was down then. */
  if (ends_by (loss, ELECTOR_FACT_START) && vacancy->doubt == NULL && (vacancy->is_broken || vacancy->after == NULL))
    return NOTHING;
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorFact *sign = is_elector (loss, member) ? elector_case_find_downtime (loss, i) : NULL;
      const ElectorMemberProcess *starting = elector_member_find_start_up (member, vacancy->detected);

      /* A member that is starting does not answer a leader that counts its followers. */
      if (sign == NULL && starting != NULL && is_elector (loss, member) && ends_by (loss, ELECTOR_FACT_ALONE))
        sign = starting->first;
      if (sign != NULL)
        {
          n_down++;
          evidence->starting |= (guint) (starting != NULL) << evidence->n_culprits;
          has_returned = has_returned || starting != NULL
                         || !elector_member_covers (member, vacancy->detected, vacancy->horizon)
                         || elector_member_find_first (member, ELECTOR_FACT_BIT (START), vacancy->detected,
                                                       vacancy->horizon + ELECTOR_SEC)
                                != NULL;
        }
      else if (is_elector (loss, member) && is_unresponsive (loss, i))
        {
          n_unresponsive++;
          has_returned = TRUE;
        }
      else if (ends_by (loss, ELECTOR_FACT_ALONE) && is_elector (loss, member)
               && !elector_member_covers (member, G_MAXINT64, vacancy->silent_since))
        {
          /* One refused connection shows that the leader's own network works. */
          sign = elector_case_find_report (loss, i, 0, vacancy->silent_since - 2 * loss->timeout,
                                           MIN (vacancy->detected + 5 * loss->timeout, vacancy->horizon));
          if (sign == NULL)
            continue;
          n_unreachable++;
        }
      else
        continue;
      blame (evidence, i, sign);
    }
  if (n_down == 0 || n_down + n_unresponsive + n_unreachable <= minority || !has_returned)
    return NOTHING;

  /* An election that succeeds at once had its majority. */
  if (vacancy->after != NULL && !ends_by (loss, ELECTOR_FACT_ALONE)
      && vacancy->horizon - vacancy->detected < loss->slack && vacancy->doubt != NULL
      && vacancy->horizon - vacancy->start < 3 * loss->timeout)
    return NOTHING;
  evidence->precedes_loss = had_lost_majority (loss);
  return note (evidence, n_down > minority ? SEEN (PEERS_DOWN) : SEEN (PEERS_UNRESPONSIVE), 0,
               ends_by (loss, ELECTOR_FACT_ALONE) ? loss->step_down : vacancy->doubt, NULL);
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

        blame (evidence, member, is_down && process->down_from <= outage->from ? process->end : NULL);
        n_down += is_down;
      }
  return outage->n_needed > 0 && n_down <= count_minority (loss) && elector_vacancy_is_outage (loss->vacancy)
             ? SEEN (PEERS_UNRESPONSIVE)
             : NOTHING;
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

      if (!is_elector (loss, member))
        continue;
      if (absence == NULL && starting != NULL && i != loss->leader_number)
        evidence->starting |= 1u << evidence->n_culprits;
      if ((absence != NULL || starting != NULL) && i != loss->leader_number)
        blame (evidence, i, absence != NULL ? absence->end : starting->first);
      n_missing += absence != NULL || starting != NULL
                   || (i == loss->leader_number && elector_case_is_silent (loss, i, loss->vacancy->detected, time));
    }
  return evidence->n_culprits > 0 && n_missing > count_minority (loss);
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
  return evidence->measure > 2 * loss->slack ? SEEN (WAITED) : NOTHING;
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
  const ElectorFact *witness = ends_by (loss, ELECTOR_FACT_ALONE) ? loss->step_down : vacancy->doubt;

  if (witness == NULL || (vacancy->after != NULL && vacancy->horizon - vacancy->detected < 3 * loss->timeout))
    return NOTHING;
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorFact *failure = find_failure (loss, elector_case_get_member (loss, witness->member), i);

      if (failure != NULL && elector_case_get_member (loss, i)->is_voter)
        blame (evidence, i, failure);
    }

  /* Peers that belong to another cluster do not need this member. */
  if (evidence->n_culprits > count_minority (loss))
    return note (evidence,
                 evidence->lines[0]->error == ELECTOR_ERROR_KIND_MISMATCH && witness == vacancy->doubt
                         && vacancy->n_doubters <= 1
                     ? SEEN (REJECTED)
                     : SEEN (PEERS_UNUSABLE),
                 0, witness, NULL);
  return NOTHING;
}

/* The member that finds no leader states why, without naming its peers. */
static ElectorObservation
observe_obstacle (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *doubt = loss->vacancy->doubt, *end;

  if (doubt == NULL || loss->vacancy->after != NULL || loss->step_down != NULL)
    return NOTHING;
  end = doubt + 1;
  for (const ElectorMember *member = elector_case_get_member (loss, doubt->member);
       end < elector_member_get_fact (member, 0) + member->facts->len && end->time <= doubt->time + 3 * loss->timeout;
       end++)
    if (end->kind == ELECTOR_FACT_LEADER || (end->kind == ELECTOR_FACT_ROLE && end->flags == 0))
      return NOTHING;
  for (const ElectorFact *fact = doubt; fact < end; fact++)
    {
      evidence->is_certain = TRUE;
      if (fact->kind == ELECTOR_FACT_ERROR && fact->error == ELECTOR_ERROR_KIND_MISMATCH && loss->leader == NULL)
        return note (evidence, SEEN (REJECTED), doubt->member, fact, doubt);
      if (elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED))
        return note (evidence, SEEN (NO_MAJORITY), doubt->member, fact, NULL);
    }
  return NOTHING;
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

  if (!ends_by (loss, ELECTOR_FACT_ALONE) || !vacancy->is_timed || stays_isolated (loss)
      || (has_other_successor (loss) && vacancy->horizon <= loss->step_down->time))
    return NOTHING;

  /* Had the leader been cut off, its peers would have timed out by now. */
  due = elector_fact_get_latest (loss->step_down) - MIN (vacancy->timers->deadline, loss->timeout)
        + (ElectorTime) ((double) loss->timeout * loss->cluster->product->timeout_spread);
  due = MAX (due, loss->step_down->time + loss->slack);
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorFact *delay;

      if (i == loss->leader_number || !is_elector (loss, member))
        continue;
      delay = elector_case_find_longest (loss, member, ELECTOR_FACT_BIT (SLOW_DISK) | ELECTOR_FACT_BIT (PAUSE));
      if (delay == NULL && !elector_case_is_silent (loss, i, loss->step_down->time - loss->slack, due))
        continue;
      has_sync = has_sync || (delay != NULL && delay->kind == ELECTOR_FACT_SLOW_DISK);
      blame (evidence, i, delay);
    }
  return evidence->n_culprits > count_minority (loss)
             ? note (evidence, has_sync ? SEEN (PEERS_SLOW_SYNC) : SEEN (PEERS_SILENT), 0, loss->step_down, NULL)
             : NOTHING;
}

/* --- The election --- */

/* Returns the line in which the member that missed the leader asks for pre-votes, or NULL. */
static const ElectorFact *
find_pre_vote (const ElectorCase *loss)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  const ElectorFact *role =
      doubt == NULL ? NULL
                    : elector_member_find_first (elector_case_get_member (loss, doubt->member), ELECTOR_FACT_BIT (ROLE),
                                                 doubt->time, doubt->time + loss->slack);

  return role != NULL && elector_fact_has (role, ELECTOR_FACT_IS_ASKING) ? role : NULL;
}

/* Returns the line in which the member that missed the leader had last seen it, if that was as a follower; or NULL. */
static const ElectorFact *
find_seen_following (const ElectorCase *loss)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  const ElectorFact *first =
      doubt != NULL ? elector_member_get_fact (elector_case_get_member (loss, doubt->member), 0) : NULL;

  for (const ElectorFact *next = doubt; next != first && next[-1].time >= loss->earliest; next--)
    if (loss->leader != NULL && next[-1].peer == loss->leader_number
        && elector_fact_is (next - 1, ELECTOR_FACTS_ACTIVITY))
      return elector_fact_has (next - 1, ELECTOR_FACT_IS_FOLLOWER) ? next - 1 : NULL;
  return NULL;
}

static ElectorObservation
observe_following (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *line = loss->step_down == NULL ? find_seen_following (loss) : NULL;

  return line != NULL ? note (evidence, SEEN (SEEN_FOLLOWING), 0, line, NULL) : NOTHING;
}

/* A restarted process also learns of a higher term, but not from the reply to a leader's message. */
static ElectorObservation
observe_reply (const ElectorCase *loss, ElectorEvidence *evidence)
{
  return ends_by (loss, ELECTOR_FACT_NEWER) && elector_fact_has (loss->step_down, ELECTOR_FACT_IS_REPLY)
             ? note (evidence, SEEN (ANSWERED), 0, loss->step_down, NULL)
             : NOTHING;
}

/* Whether the leader may have been told to step down, although the election began with a timeout. In a system that
 * allows this, only the leader's whole log excludes it, or a member that could not reach the leader. */
static gboolean
may_be_forced (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;

  if (!loss->cluster->system->has_forced_step_down)
    return FALSE;
  if (loss->leader == NULL)
    return TRUE;
  if (!loss->leader->is_filtered && elector_member_covers (loss->leader, vacancy->silent_since, vacancy->detected))
    return FALSE;
  return find_seen_following (loss) != NULL
         || elector_case_find_report (loss, loss->leader_number, 0, vacancy->silent_since - loss->slack,
                                      vacancy->detected + loss->slack)
                == NULL;
}

/* The election began with a timeout, and not with a request. The timeout of a member that did not win may be its own
 * problem. A member that is told to take over asks for no pre-votes. */
static ElectorObservation
observe_timeout (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *doubt = vacancy->doubt;

  if (!(has_waited (loss) || (find_pre_vote (loss) != NULL && find_takeover (loss) == NULL))
      || doubt->kind != ELECTOR_FACT_TIMEOUT
      || elector_fact_has (doubt, ELECTOR_FACT_IS_WANTED | ELECTOR_FACT_IS_ATTEMPT)
      || (loss->step_down != NULL && loss->step_down->time < doubt->time)
      || (is_elected_by (loss, ELECTOR_ELECTION_VOTE) && vacancy->after != NULL && vacancy->n_doubters < 2
          && vacancy->after->leader != doubt->member))
    return NOTHING;
  return note (evidence, may_be_forced (loss) ? SEEN (NO_TAKEOVER) : SEEN (TIMED_OUT), 0, doubt, NULL);
}

/* No term was raised in vain: the leader has kept its own, the successor has the very next one, or members ask before
 * they raise theirs. */
static ElectorObservation
observe_terms (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *role = find_pre_vote (loss);

  if (vacancy->after != NULL && vacancy->after->is_continued)
    return note (evidence, SEEN (KEPT_ROLE), 0, vacancy->after->claim, NULL);
  if (vacancy->before != NULL && has_other_successor (loss) && vacancy->before->term != 0
      && vacancy->after->term == vacancy->before->term + 1)
    return note (evidence, SEEN (NEXT_TERM), 0, vacancy->after->claim, NULL);
  return role != NULL ? note (evidence, SEEN (PRE_VOTE), 0, role, NULL) : NOTHING;
}

/* --- The network --- */

/* Whether the member that missed the leader did so as soon as a running member must have. */
static gboolean
has_peer_kept_running (const ElectorCase *loss, const ElectorFact *running)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  ElectorTime patience = (ElectorTime) ((double) loss->timeout * (loss->cluster->product->timeout_spread + 0.5));

  if (elector_doubt_is_immediate (doubt, loss->cluster))
    patience = 0;
  return doubt->time <= elector_fact_get_latest (running) + patience + loss->slack
         && elector_member_find_first (elector_case_get_member (loss, doubt->member), ELECTOR_FACT_BIT (START),
                                       loss->vacancy->silent_since, doubt->time)
                == NULL;
}

/* Whether the member that missed the leader had just before received its request for a vote. */
static gboolean
has_heard_leader (const ElectorCase *loss, const ElectorFact *running)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  const ElectorMember *peer = elector_case_get_member (loss, doubt->member);

  for (guint i = elector_member_seek (peer, running->time); i < peer->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (peer, i);

      if (fact >= doubt)
        break;
      if (fact->kind == ELECTOR_FACT_ANSWER && fact->peer == loss->leader_number)
        return TRUE;
    }
  return FALSE;
}

/* The leader and its peers were running at the same time, and it did not hear them. */
static ElectorObservation
observe_isolation (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFactKinds isolation = ELECTOR_FACT_BIT (ALONE) | ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (TIMEOUT);
  const ElectorFact *running, *contact, *later;
  gint64 both;

  if (vacancy->doubt == NULL || !vacancy->is_timed)
    return NOTHING;
  running = ends_by (loss, ELECTOR_FACT_ALONE)
                ? loss->step_down
                : elector_case_find_own (loss, isolation, vacancy->silent_since, vacancy->horizon);
  if (running == NULL || !has_peer_kept_running (loss, running) || has_heard_leader (loss, running))
    return NOTHING;

  /* A refused connection has crossed the network. */
  later = elector_case_find_own (loss, ELECTOR_FACT_BIT (SILENT), vacancy->silent_since, vacancy->horizon);
  if (later != NULL && elector_fact_has (later, ELECTOR_FACT_IS_REFUSED)
      && (vacancy->after == NULL || later->peer == vacancy->after->leader || later->peer == vacancy->doubt->member))
    return NOTHING;

  /* Where lines may be missing, one must show that it was still alone after its peers had elected a successor. */
  if ((loss->leader->is_filtered || elector_case_get_member (loss, vacancy->doubt->member)->is_filtered)
      && (vacancy->after == NULL || vacancy->after->leader == loss->leader_number
          || elector_case_find_own (loss, isolation, elector_fact_get_latest (vacancy->after->claim) + loss->slack,
                                    loss->latest)
                 == NULL))
    return NOTHING;

  both = MAX (running->time, vacancy->doubt->time) + loss->slack;
  contact = elector_case_find_contact (loss, MIN (running->time, vacancy->doubt->time));
  if (contact != NULL && contact->time <= both + (vacancy->before->outage.absent.n > 0 ? loss->timeout : 0))
    return NOTHING;

  /* Peers that miss the leader only after it has stepped down may just have woken up. Then it takes part in the next
   * election. */
  if (vacancy->doubt->time > running->time + loss->timeout / 2
      && (vacancy->after == NULL || vacancy->after->leader == loss->leader_number
          || (contact != NULL && contact->time <= elector_fact_get_latest (vacancy->after->claim) + loss->slack)))
    return NOTHING;

  /* Some systems do not log what they hear, so the isolation must show in a later line. */
  later = elector_case_find_own (loss, isolation, both, contact != NULL ? contact->time : loss->latest);
  if (later == NULL
      && (!ends_by (loss, ELECTOR_FACT_ALONE) || contact == NULL || contact->time <= vacancy->horizon + loss->slack))
    return NOTHING;

  note (evidence, SEEN (CUT_OFF), loss->leader_number, running, vacancy->doubt);
  return note (evidence, SEEN (CUT_OFF), 0, later, NULL);
}

/* Whether the leader's process ran on through the loss, without a delay that would explain it. */
static gboolean
has_kept_running (const ElectorCase *loss)
{
  gint64 detected = loss->vacancy->detected;

  return loss->vacancy->is_timed && elector_member_runs_at (loss->leader, detected)
         && (ends_by (loss, ELECTOR_FACT_ALONE) || loss->step_down == NULL || loss->step_down->time > detected)
         && find_end_of_process (loss) == NULL && find_delay (loss, ELECTOR_FACTS_DELAY) == NULL
         && find_overdue_line (loss) == NULL;
}

/* Returns a link between the leader and a member, in either direction, that was cut when the loss was noticed; or NULL.
 * Its first complaint may come one detection time later. */
static const ElectorBrokenLink *
find_cut (const ElectorCase *loss, guint member)
{
  gint64 from = loss->vacancy->detected, to = from + elector_links_get_detection_time (loss->timeout);
  const ElectorBrokenLink *links[] = {
    elector_links_lookup (loss->leadership->links, loss->leader_number, member, from, to),
    elector_links_lookup (loss->leadership->links, member, loss->leader_number, from, to),
  };

  for (guint i = 0; i < G_N_ELEMENTS (links); i++)
    if (links[i] != NULL && links[i]->is_cut && links[i]->from <= MIN (to, loss->vacancy->horizon + loss->timeout))
      return links[i];
  return NULL;
}

/* A voter is of no use to the leader while it is down, or while their link is cut. If the others are no majority, and a
 * cut is needed for that, the network is the cause. */
static ElectorObservation
observe_links (const ElectorCase *loss, ElectorEvidence *evidence)
{
  guint n_down = 0, n_cut = 0;

  if (!has_kept_running (loss))
    return NOTHING;
  elector_evidence_quote (evidence, ends_by (loss, ELECTOR_FACT_ALONE) ? loss->step_down : loss->vacancy->doubt);
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);
      const ElectorMemberProcess *absence = elector_member_find_absence (member, loss->vacancy->detected);
      const ElectorBrokenLink *link = absence == NULL ? find_cut (loss, i) : NULL;

      if (i == loss->leader_number || !is_elector (loss, member) || (absence == NULL && link == NULL))
        continue;
      n_down += absence != NULL;
      n_cut += link != NULL;
      evidence->cut |= (guint) (link != NULL) << evidence->n_culprits;
      blame (evidence, i, link != NULL ? link->first : absence->end);
    }
  if (n_down > count_minority (loss) || n_down + n_cut <= count_minority (loss))
    return NOTHING;
  if (n_down > 0)
    return SEEN (DOWN_AND_CUT);
  evidence->n_culprits = evidence->cut = 0;
  evidence->omits_culprits = FALSE;
  return note (evidence, SEEN (CUT_OFF), loss->leader_number, NULL, NULL);
}

/* A running leader lost its majority for a short time, no voter was down, and single links often broke around then. */
static ElectorObservation
observe_short_cuts (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  guint first = 0;

  evidence->count = elector_short_cuts_count (loss->leadership->short_cuts, vacancy->detected, &first);
  if (evidence->count == 0 || !ends_by (loss, ELECTOR_FACT_ALONE) || !has_kept_running (loss)
      || count_missing_peers (loss, vacancy->detected) > 0
      || vacancy->horizon - vacancy->detected > 3 * elector_links_get_detection_time (loss->timeout))
    return NOTHING;
  return note (evidence, SEEN (SHORT_CUTS), 0, loss->step_down,
               ((const ElectorBrokenLink *) loss->leadership->short_cuts->pdata[first])->first);
}

/* A member starts election after election, and its log, which shows the votes that it receives, has no message from
 * another member. That does not tell whether its peers are down, or unreachable. */
static ElectorObservation
observe_unanswered (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  const ElectorMember *member = doubt != NULL ? elector_case_get_member (loss, doubt->member) : NULL;

  if (member == NULL || loss->vacancy->after != NULL || (member->kinds & ELECTOR_FACT_BIT (VOTE)) == 0)
    return NOTHING;
  for (guint i = elector_member_seek (member, doubt->time);
       i < member->facts->len && elector_member_get_fact (member, i)->time <= loss->vacancy->horizon; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE) && fact->peer != 0 && fact->peer != fact->member)
        return NOTHING;
      evidence->count += fact->kind == ELECTOR_FACT_ROLE && elector_fact_is_campaign (fact) ? fact->count : 0;
    }
  return evidence->count >= UNANSWERED_MIN ? note (evidence, SEEN (UNANSWERED), doubt->member, doubt, NULL) : NOTHING;
}

/* Returns the line in which a member became a candidate in the term that deposed the leader, or NULL. */
static const ElectorFact *
find_candidacy (const ElectorCase *loss, const ElectorFact *newer, guint32 term)
{
  for (guint i = 1; i <= loss->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (loss, i);

      for (guint j = elector_member_seek (member, loss->earliest); j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > elector_fact_get_latest (newer) + loss->slack)
            break;
          if (elector_fact_has (fact, ELECTOR_FACT_IS_CANDIDATE) && fact->term == term)
            return fact;
        }
    }
  return NULL;
}

/* Returns the term that deposed the leader. If its line has no number, that is the term in which the peer it names
 * last campaigned. Returns 0 if it is unknown. */
static guint32
find_deposing_term (const ElectorCase *loss, const ElectorFact *newer)
{
  const ElectorFact *role;

  if (newer->term != 0)
    return newer->term;
  role = newer->peer == 0
             ? NULL
             : elector_member_find_last (elector_case_get_member (loss, newer->peer), ELECTOR_FACT_BIT (ROLE),
                                         loss->earliest, elector_fact_get_latest (newer));
  return role != NULL && elector_fact_has (role, ELECTOR_FACT_IS_CANDIDATE) ? role->term : 0;
}

/* Whether the leader refused its vote to the member that deposed it, which therefore had fallen behind it. */
static gboolean
refuses_vote (const ElectorCase *loss, const ElectorFact *newer)
{
  const ElectorFact *answer = elector_case_find_own (loss, ELECTOR_FACT_BIT (ANSWER), newer->time,
                                                     elector_fact_get_latest (newer) + loss->slack);

  return answer != NULL && answer->term == newer->term && answer->peer == newer->peer
         && !elector_fact_has (answer, ELECTOR_FACT_IS_YES | ELECTOR_FACT_IS_PRE | ELECTOR_FACT_IS_LOYAL);
}

/* A higher term that nobody leads deposed a leader that still had its majority. */
static ElectorObservation
observe_higher_term (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *newer = loss->step_down, *candidacy, *learned;
  guint32 term = ends_by (loss, ELECTOR_FACT_NEWER) ? find_deposing_term (loss, newer) : 0;
  guint n_missing;

  if (term == 0 || vacancy->lacks_support || vacancy->n_doubters > count_minority (loss))
    return NOTHING;

  /* If its majority needed the candidate, the leader may have been the one that fell silent. */
  n_missing = count_missing_peers (loss, newer->time);
  if (n_missing > 0 && n_missing + MAX (vacancy->n_doubters, 1) > count_minority (loss))
    return NOTHING;
  if (vacancy->after != NULL
      && ((!vacancy->after->is_inherited && vacancy->after->term < term) || vacancy->after->start < newer->time))
    return NOTHING;

  /* Another member may still win that very term later. */
  if (vacancy->after != NULL && vacancy->after->term == term
      && (vacancy->after->elected == NULL || vacancy->after->leader == newer->peer || newer->peer == 0
          || vacancy->after->start < elector_fact_get_latest (newer) + 2 * loss->slack))
    return NOTHING;

  /* A leader that wakes from a stall logs the same line, and then hears from the leader of that term at once. */
  learned = elector_case_find_own (loss, ELECTOR_FACTS_ACTIVITY, newer->time + loss->slack, G_MAXINT64);
  candidacy = find_candidacy (loss, newer, term);
  if ((vacancy->after == NULL || vacancy->after->is_inherited) && learned == NULL && !refuses_vote (loss, newer)
      && (candidacy == NULL
          || !elector_member_covers (elector_case_get_member (loss, candidacy->member), candidacy->time, newer->time)))
    return NOTHING;

  /* A filter may hide the leader of that term. Without one, an election follows within a timeout. */
  if (loss->leader->is_filtered && candidacy == NULL && !refuses_vote (loss, newer)
      && elector_case_find_own (loss, ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (ANSWER),
                                newer->time + loss->slack,
                                elector_fact_get_latest (newer) + elector_vacancy_get_patience (vacancy, loss->cluster))
             == NULL)
    return NOTHING;

  evidence->fault_length = 3 * loss->timeout;
  return note (evidence, SEEN (HIGHER_TERM), candidacy != NULL ? candidacy->member : newer->peer, newer, candidacy);
}

/* --- The lock --- */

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

  if (loss->step_down == NULL || ends_by (loss, ELECTOR_FACT_START)
      || find_failed_renewal (loss, FAILURE_UNANSWERED, MIN (vacancy->horizon, loss->step_down->time - loss->slack))
             != NULL)
    return NOTHING;
  if (vacancy->after != NULL && vacancy->after->elected != NULL && vacancy->is_timed
      && loss->step_down->time > vacancy->horizon + loss->slack && !loss->leader->is_filtered
      && elector_member_covers (loss->leader, vacancy->horizon, G_MININT64)
      && elector_member_find_sign_of_life (loss->leader, vacancy->horizon - loss->timeout / 3, vacancy->horizon)
             == NULL)
    return note (evidence, SEEN (LOCK_OVERDUE), loss->leader_number, vacancy->after->elected, loss->step_down);
  lapse = find_lapse (loss);
  if (lapse != NULL)
    {
      evidence->measure = loss->timeout;
      note (evidence, SEEN (LOCK_LAPSED), loss->leader_number, lapse,
            elector_fact_has (lapse + 1, ELECTOR_FACT_IS_TAKEN) ? lapse + 1 : NULL);
      return note (evidence, SEEN (LOCK_LAPSED), 0, loss->step_down, NULL);
    }
  taken = find_failed_renewal (loss, FAILURE_TAKEN, loss->step_down->time);
  if (taken == NULL)
    return NOTHING;

  /* A conflict can also follow the holder's own request that timed out, so the log must reach back to that. */
  return find_failed_renewal (loss, FAILURE_UNANSWERED, loss->step_down->time) == NULL
                 && (taken->kind == ELECTOR_FACT_ERROR
                     || elector_member_covers (loss->leader, vacancy->detected - vacancy->timers->deadline, G_MININT64))
             ? note (evidence, SEEN (STORE_ANSWERED), 0, taken, NULL)
             : NOTHING;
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
    return SEEN (STORE_DOWN);
  if (vacancy->after != NULL && vacancy->after->leader != loss->leader_number && vacancy->is_timed
      && vacancy->after->elected != NULL && vacancy->horizon - began < 2 * loss->timeout
      && elector_member_would_show (elector_case_get_member (loss, vacancy->after->leader),
                                    ELECTOR_FACT_BIT (RENEWAL_FAILED))
      && elector_member_covers (elector_case_get_member (loss, vacancy->after->leader), began, to))
    return SEEN (HOLDER_CUT_OFF);
  return SEEN (RENEWALS_FAILED);
}

static ElectorObservation
observe_renewals (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *step_down = loss->step_down, *failure, *throttled, *other;
  gint64 noticed = step_down != NULL ? step_down->time : vacancy->horizon, gave_up = MIN (noticed, vacancy->horizon);
  ElectorObservation observation;

  throttled = find_failed_renewal (loss, FAILURE_THROTTLED, noticed + loss->slack);
  if (throttled != NULL && find_failed_renewal (loss, FAILURE_UNANSWERED, noticed + loss->slack) == NULL)
    return note (evidence, SEEN (THROTTLED), loss->leader_number, throttled, step_down);

  /* A holder that was frozen gives up with the same words, so the line itself must blame the store. */
  failure = find_failed_renewal (loss, FAILURE_UNANSWERED, gave_up + loss->slack);
  if (failure == NULL && ends_by (loss, ELECTOR_FACT_LOST) && elector_fact_has (step_down, ELECTOR_FACT_IS_UNRENEWED)
      && step_down->reason != 0 && step_down->error != ELECTOR_ERROR_KIND_TIMEOUT
      && step_down->error != ELECTOR_ERROR_KIND_RATE_LIMIT)
    return note (evidence, SEEN (RENEWALS_FAILED), 0, step_down, NULL);
  if (failure == NULL || (ends_by (loss, ELECTOR_FACT_START) && step_down->time - failure->time < loss->slack))
    return NOTHING;
  observation = compare_other_members (loss, MIN (failure->time, gave_up - vacancy->timers->deadline), &other);
  evidence->is_certain = ends_by (loss, ELECTOR_FACT_LOST) && !elector_fact_has (failure, ELECTOR_FACT_IS_TENTATIVE);
  note (evidence, observation, observation == SEEN (HOLDER_CUT_OFF) ? loss->leader_number : 0, failure, step_down);
  return note (evidence, observation, 0, other, NULL);
}

/* No observer knows what another one saw. */
static const struct
{
  ElectorObservation (*observe) (const ElectorCase *loss, ElectorEvidence *evidence);
  guint elections;
  gboolean needs_leader;
} observers[] = {
  { observe_signal, ELECTOR_ANY_ELECTION, TRUE },
  { observe_removal, ELECTOR_ANY_ELECTION, TRUE },
  { observe_own_error, ELECTOR_ANY_ELECTION, TRUE },
  { observe_own_end, ELECTOR_ANY_ELECTION, TRUE },
  { observe_watchdog, ELECTOR_ANY_ELECTION, TRUE },
  { observe_service, ELECTOR_BY_LOCK, TRUE },
  { observe_peers_down, ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR, FALSE },
  { observe_outage, ELECTOR_BY_VOTE, TRUE },
  { observe_wait, ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR, FALSE },
  { observe_connections, ELECTOR_BY_VOTE, FALSE },
  { observe_obstacle, ELECTOR_BY_VOTE, FALSE },
  { observe_departure, ELECTOR_ANY_ELECTION, TRUE },
  { observe_process, ELECTOR_ANY_ELECTION, TRUE },
  { observe_takeover, ELECTOR_ANY_ELECTION, FALSE },
  { observe_no_stop, ELECTOR_ANY_ELECTION, TRUE },
  { observe_silent_end, ELECTOR_ANY_ELECTION, TRUE },
  { observe_following, ELECTOR_BY_VOTE, TRUE },
  { observe_reply, ELECTOR_BY_VOTE, TRUE },
  { observe_disk, ELECTOR_ANY_ELECTION, TRUE },
  { observe_delay, ELECTOR_ANY_ELECTION, TRUE },
  { observe_isolation, ELECTOR_BY_VOTE, TRUE },
  { observe_links, ELECTOR_BY_VOTE, TRUE },
  { observe_short_cuts, ELECTOR_BY_VOTE, TRUE },
  { observe_unanswered, ELECTOR_BY_VOTE, FALSE },
  { observe_peers_frozen, ELECTOR_BY_VOTE, TRUE },
  { observe_higher_term, ELECTOR_BY_VOTE, TRUE },
  { observe_timeout, ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR, FALSE },
  { observe_terms, ELECTOR_BY_VOTE, FALSE },
  { observe_expiry, ELECTOR_BY_LOCK, TRUE },
  { observe_renewals, ELECTOR_BY_LOCK, TRUE },
};

/* Returns the set of observations about a loss, and fills in the evidence of each. */
guint64
elector_vacancy_observe (const ElectorVacancy *vacancy, const ElectorLeadership *leadership,
                         ElectorEvidence evidence[ELECTOR_N_OBSERVATIONS])
{
  ElectorCase loss;
  guint64 observed = 0;

  elector_case_init (&loss, leadership, vacancy);
  for (guint i = 0; i < G_N_ELEMENTS (observers) && !vacancy->is_detached; i++)
    {
      ElectorEvidence found = { 0 };
      ElectorObservation observation;

      if ((observers[i].elections >> loss.cluster->system->election & 1) == 0
          || (observers[i].needs_leader && loss.leader == NULL))
        continue;
      observation = observers[i].observe (&loss, &found);
      if (observation == NOTHING || (observed >> observation & 1) != 0)
        continue;
      observed |= G_GUINT64_CONSTANT (1) << observation;
      evidence[observation] = found;
    }
  return observed;
}
