/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Observers of the election: how it began, whether it got replies, and whether a raised term deposed the leader. */

#include "logs/diagnosis/observers.h"

/* A reply to fewer elections may just be late. */
#define UNANSWERED_MIN 3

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

  if (!(has_waited (loss) || (find_pre_vote (loss) != NULL && elector_case_find_takeover (loss) == NULL))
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

  if (term == 0 || vacancy->lacks_support || vacancy->n_doubters > elector_case_count_minority (loss))
    return NOTHING;

  /* If its majority needed the candidate, the leader may have been the one that fell silent. */
  n_missing = elector_case_count_missing_peers (loss, newer->time);
  if (n_missing > 0 && n_missing + MAX (vacancy->n_doubters, 1) > elector_case_count_minority (loss))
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

const ElectorObserver elector_election_observers[] = {
  { observe_following, ELECTOR_BY_VOTE, TRUE },
  { observe_reply, ELECTOR_BY_VOTE, TRUE },
  { observe_unanswered, ELECTOR_BY_VOTE, FALSE },
  { observe_higher_term, ELECTOR_BY_VOTE, TRUE },
  { observe_timeout, ELECTOR_BY_VOTE | ELECTOR_BY_MONITOR, FALSE },
  { observe_terms, ELECTOR_BY_VOTE, FALSE },
  { NULL },
};
