/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Observers of the election: how it began, whether it got replies, and whether a raised term deposed the leader. */

#include "logs/diagnosis/observers.h"

/* A reply to fewer elections may just be late. */
#define UNANSWERED_MIN 3

/* No line says for how long a disruptive member was cut off. A random timeout lasts at most twice the setting, so a
 * simulated cut of this length always makes the member start an election. */
#define DISRUPTION_TIMEOUTS 3

/* A candidacy is searched back across so many restarts. Without a limit, a restart loop would take quadratic time. */
#define RESTARTS_MAX 10

/* Whether a member waited for the leader until its timeout. An order to take over would come directly before the
 * election, where a log may have been cut. */
static gboolean
has_waited (const ElectorCase *loss)
{
  const ElectorVacancy *vacancy = loss->vacancy;

  return vacancy->doubt != NULL && elector_case_find_takeover (loss) == NULL
         && (vacancy->n_doubters >= 2 || vacancy->horizon - vacancy->doubt->time >= loss->slack
             || elector_member_covers (elector_case_get_member (loss, vacancy->doubt->member), vacancy->doubt->time - 1,
                                       G_MININT64));
}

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

  return line != NULL ? elector_evidence_note (evidence, ELECTOR_OBSERVED_SEEN_FOLLOWING, 0, line, NULL)
                      : ELECTOR_OBSERVED_NOTHING;
}

/* A restarted process also learns of a higher term, but not from the reply to a leader's message. */
static ElectorObservation
observe_reply (const ElectorCase *loss, ElectorEvidence *evidence)
{
  return elector_case_ends_by (loss, ELECTOR_FACT_NEWER) && elector_fact_has (loss->step_down, ELECTOR_FACT_IS_REPLY)
             ? elector_evidence_note (evidence, ELECTOR_OBSERVED_ANSWERED, 0, loss->step_down, NULL)
             : ELECTOR_OBSERVED_NOTHING;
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

  if (!(has_waited (loss) || (find_pre_vote (loss) != NULL && elector_case_find_takeover (loss) == NULL))
      || doubt->kind != ELECTOR_FACT_TIMEOUT
      || elector_fact_has (doubt, ELECTOR_FACT_IS_WANTED | ELECTOR_FACT_IS_ATTEMPT)
      || (loss->step_down != NULL && loss->step_down->time < doubt->time)
      || (elector_case_is_elected_by (loss, ELECTOR_ELECTION_VOTE) && vacancy->after != NULL && vacancy->n_doubters < 2
          && vacancy->after->leader != doubt->member))
    return ELECTOR_OBSERVED_NOTHING;
  return elector_evidence_note (
      evidence, may_be_forced (loss) ? ELECTOR_OBSERVED_NO_TAKEOVER : ELECTOR_OBSERVED_TIMED_OUT, 0, doubt, NULL);
}

/* No term was raised in vain: the leader has kept its own, the successor has the very next one, or members ask before
 * they raise theirs. */
static ElectorObservation
observe_terms (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFact *role = find_pre_vote (loss);

  if (vacancy->after != NULL && vacancy->after->is_continued)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_KEPT_ROLE, 0, vacancy->after->claim, NULL);
  if (vacancy->before != NULL && elector_case_has_other_successor (loss) && vacancy->before->term != 0
      && vacancy->after->term == vacancy->before->term + 1)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_NEXT_TERM, 0, vacancy->after->claim, NULL);
  return role != NULL ? elector_evidence_note (evidence, ELECTOR_OBSERVED_PRE_VOTE, 0, role, NULL)
                      : ELECTOR_OBSERVED_NOTHING;
}

/* A member starts election after election, and its log, which shows the votes that it receives, has no message from
 * another member. That does not tell whether its peers are down, or unreachable. */
static ElectorObservation
observe_unanswered (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *doubt = loss->vacancy->doubt;
  const ElectorMember *member = doubt != NULL ? elector_case_get_member (loss, doubt->member) : NULL;

  if (member == NULL || loss->vacancy->after != NULL || (member->kinds & ELECTOR_FACT_BIT (VOTE)) == 0)
    return ELECTOR_OBSERVED_NOTHING;
  for (guint i = elector_member_seek (member, doubt->time);
       i < member->facts->len && elector_member_get_fact (member, i)->time <= loss->vacancy->horizon; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE) && fact->peer != 0 && fact->peer != fact->member)
        return ELECTOR_OBSERVED_NOTHING;
      evidence->count += fact->kind == ELECTOR_FACT_ROLE && elector_fact_is_campaign (fact) ? fact->count : 0;
    }
  return evidence->count >= UNANSWERED_MIN
             ? elector_evidence_note (evidence, ELECTOR_OBSERVED_UNANSWERED, doubt->member, doubt, NULL)
             : ELECTOR_OBSERVED_NOTHING;
}

/* --- A higher term --- */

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

/* Returns the line in which the peer that deposed the leader last campaigned, if it still had that term; or NULL. A
 * member stores its term and starts as a follower, so that role after a start changes nothing. A term from before this
 * tenure counts only if it is higher than the leader's. */
static const ElectorFact *
find_last_candidacy (const ElectorCase *loss, const ElectorFact *newer)
{
  const ElectorMember *peer = elector_case_get_member (loss, newer->peer);
  const ElectorFact *role =
      elector_member_find_last (peer, ELECTOR_FACT_BIT (ROLE), G_MININT64, elector_fact_get_latest (newer));
  guint32 leader_term = loss->vacancy->before->term;

  for (guint i = 0; i < RESTARTS_MAX && role != NULL && role->flags == 0; i++)
    {
      if (!elector_member_is_starting (peer, role, ELECTOR_FACT_BIT (ROLE), G_MININT64))
        return NULL;
      role = elector_member_find_last (peer, ELECTOR_FACT_BIT (ROLE), G_MININT64, role->time - 1);
    }
  if (role == NULL || !elector_fact_has (role, ELECTOR_FACT_IS_CANDIDATE))
    return NULL;
  return role->time >= loss->earliest || (leader_term != 0 && role->term > leader_term) ? role : NULL;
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

/* Whether the leader had its majority when it was deposed. If other voters were missing, that majority needed the
 * candidate, and the leader may have been the one that fell silent. The peer whose message deposed it was running, even
 * if its start was not yet complete. */
static gboolean
had_majority (const ElectorCase *loss, const ElectorFact *newer)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  guint minority = elector_case_count_minority (loss);
  guint n_missing = elector_case_count_missing_peers (loss, newer->time);

  if (n_missing > 0 && newer->peer != 0
      && elector_member_find_start_up (elector_case_get_member (loss, newer->peer), newer->time) != NULL)
    n_missing--;
  if (vacancy->lacks_support || vacancy->n_doubters > minority)
    return FALSE;
  return n_missing == 0 || n_missing + MAX (vacancy->n_doubters, 1) <= minority;
}

/* Whether the successor won after the leader had stepped down. Each of the two clocks may be off by the slack. */
static gboolean
is_elected_afterwards (const ElectorCase *loss, const ElectorFact *newer)
{
  const ElectorTenure *after = loss->vacancy->after;

  return after != NULL && after->elected != NULL && after->start >= elector_fact_get_latest (newer) + 2 * loss->slack;
}

/* Whether nobody led the term that deposed the leader, judging without its number. The successor names the old leader
 * as the one that it misses, and does so only after the step-down. So until then, it had heard no other leader. */
static gboolean
is_unknown_term_leaderless (const ElectorCase *loss, const ElectorFact *newer)
{
  const ElectorFact *timeout = NULL;

  if (newer->peer == 0 || !is_elected_afterwards (loss, newer))
    return FALSE;
  timeout =
      elector_member_find_first (elector_case_get_member (loss, loss->vacancy->after->leader),
                                 ELECTOR_FACT_BIT (TIMEOUT), newer->time - loss->timeout, loss->vacancy->after->start);
  return timeout != NULL && timeout->peer == loss->leader_number
         && timeout->time >= elector_fact_get_latest (newer) + 2 * loss->slack;
}

/* Whether the successor may have led when the leader learned of a term. Then it is an ordinary failover. */
static gboolean
may_be_replaced (const ElectorCase *loss, const ElectorFact *newer, guint32 term)
{
  const ElectorTenure *after = loss->vacancy->after;

  if (after == NULL)
    return FALSE;
  if (after->start < newer->time)
    return TRUE;

  /* A lower term usually began earlier. But some leaders step down without adopting the higher term, and then their
   * followers elect a successor in a lower one. */
  if (!after->is_inherited && after->term < term)
    return newer->term != 0 || !is_elected_afterwards (loss, newer);

  /* Another member than the sender may still win that very term later. */
  return after->term == term
         && (newer->peer == 0 || after->leader == newer->peer || !is_elected_afterwards (loss, newer));
}

/* Whether the logs may hide a leader of the term. A leader that wakes from a stall logs the same line as one that is
 * disrupted, and then hears from its successor at once. So something must show that the election went on: a later line
 * of the old leader, its refusal of the candidate, or the candidate's log. */
static gboolean
may_hide_leader (const ElectorCase *loss, const ElectorFact *newer, const ElectorFact *candidacy)
{
  const ElectorVacancy *vacancy = loss->vacancy;
  const ElectorFactKinds election = ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (ANSWER);
  gint64 later = newer->time + loss->slack;
  gint64 election_due = elector_fact_get_latest (newer) + elector_vacancy_get_patience (vacancy, loss->cluster);
  gboolean shows_successor = vacancy->after != NULL && !vacancy->after->is_inherited;
  gboolean logs_later = elector_case_find_own (loss, ELECTOR_FACTS_ACTIVITY, later, G_MAXINT64) != NULL;
  gboolean covers_candidate =
      candidacy != NULL
      && elector_member_covers (elector_case_get_member (loss, candidacy->member), candidacy->time, newer->time);

  if (refuses_vote (loss, newer))
    return FALSE;
  if (!shows_successor && !logs_later && !covers_candidate)
    return TRUE;

  /* A filter may remove the line about the new leader. Without one, the old leader takes part in an election as soon as
   * any member's timeout expires. */
  return loss->leader->is_filtered && candidacy == NULL
         && elector_case_find_own (loss, election, later, election_due) == NULL;
}

/* A higher term that nobody leads deposed a leader that still had its majority. */
static ElectorObservation
observe_higher_term (const ElectorCase *loss, ElectorEvidence *evidence)
{
  const ElectorFact *newer = loss->step_down;
  const ElectorFact *candidacy = NULL;
  const ElectorFact *restart = NULL;
  guint32 term = 0;

  if (!elector_case_ends_by (loss, ELECTOR_FACT_NEWER) || !had_majority (loss, newer))
    return ELECTOR_OBSERVED_NOTHING;
  if (newer->term != 0)
    candidacy = find_candidacy (loss, newer, newer->term);
  else if (newer->peer != 0)
    candidacy = find_last_candidacy (loss, newer);
  term = candidacy != NULL ? candidacy->term : newer->term;
  if (term != 0 && (may_be_replaced (loss, newer, term) || may_hide_leader (loss, newer, candidacy)))
    return ELECTOR_OBSERVED_NOTHING;
  if (term == 0 && !is_unknown_term_leaderless (loss, newer))
    return ELECTOR_OBSERVED_NOTHING;

  evidence->fault_length = DISRUPTION_TIMEOUTS * loss->timeout;
  if (candidacy == NULL)
    return elector_evidence_note (evidence, ELECTOR_OBSERVED_HIGHER_TERM, newer->peer, newer, NULL);
  elector_evidence_note (evidence, ELECTOR_OBSERVED_NOTHING, candidacy->member, newer, candidacy);
  restart = elector_member_find_last (elector_case_get_member (loss, candidacy->member), ELECTOR_FACT_BIT (START),
                                      candidacy->time + 1, newer->time);
  elector_evidence_quote (evidence, restart);
  return restart != NULL ? ELECTOR_OBSERVED_CAME_BACK : ELECTOR_OBSERVED_HIGHER_TERM;
}

const ElectorObserver elector_election_observers[] = {
  { observe_following, ELECTOR_BY_VOTE, TRUE },
  { observe_reply, ELECTOR_BY_VOTE, TRUE },
  { observe_unanswered, ELECTOR_BY_VOTE, FALSE },
  { observe_higher_term, ELECTOR_BY_VOTE, TRUE },
  { observe_timeout, ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR, FALSE },
  { observe_terms, ELECTOR_BY_VOTE, FALSE },
  { NULL },
};
