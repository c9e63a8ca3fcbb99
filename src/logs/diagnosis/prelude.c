/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/prelude.h"

#include "logs/diagnosis/continuity.h"

/* What the logs show before the first known leader. */
typedef struct
{
  const ElectorFact *first; /* sign that there was no leader */
  gint64 last;              /* such sign */
  gboolean misses_peer;     /* a member cannot reach another */
  gboolean is_start_up;     /* the cluster or a member has just started */
  gboolean is_blocked;      /* a member says why it does not take over */
  gboolean has_election;    /* a member stands for election or votes */
  guint32 term;             /* the first that a line names */
  guint32 highest_term;     /* in which a member stands for election */
  gboolean is_led;          /* a member refuses to vote because it has a leader */
} Prelude;

static void
read_prelude (const ElectorMember *member, guint first_term, gint64 from, gint64 until, Prelude *prelude)
{
  for (guint i = 0; i < member->facts->len && elector_member_get_fact (member, i)->time <= until; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->kind == ELECTOR_FACT_START || (fact->term != 0 && fact->term < first_term)
          || (fact->term == first_term && elector_fact_has (fact, ELECTOR_FACT_IS_CANDIDATE | ELECTOR_FACT_IS_LEADER)))
        prelude->is_start_up = TRUE;
      if (elector_fact_has (fact, ELECTOR_FACT_IS_LOYAL))
        prelude->is_led = TRUE;
      prelude->has_election |= elector_fact_has (fact, ELECTOR_FACT_IS_CANDIDATE) || elector_fact_is_grant (fact);
      prelude->term = prelude->term != 0 ? prelude->term : fact->term;
      if (elector_fact_is_campaign (fact))
        prelude->highest_term = MAX (prelude->highest_term, fact->term);
      prelude->misses_peer |= fact->kind == ELECTOR_FACT_SILENT;
      prelude->is_blocked |= fact->kind == ELECTOR_FACT_BLOCKED;
      if (elector_fact_shows_no_leader (fact) && fact->time >= from)
        {
          if (prelude->first == NULL || fact->time < prelude->first->time)
            prelude->first = fact;
          prelude->last = MAX (prelude->last, fact->time);
        }
    }
}

/* Returns how many lines of a member in a period report that it cannot reach peer; or -1 if a line shows any other
 * trouble. */
static int
count_reports (const ElectorMember *member, guint peer, gint64 from, gint64 to)
{
  int n_reports = 0;

  for (guint i = elector_member_seek (member, from); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > to)
        break;
      if (elector_fact_shows_no_leader (fact)
          || elector_fact_is (fact, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (ROLE)) || elector_fact_is_grant (fact)
          || (fact->kind == ELECTOR_FACT_SILENT && fact->peer != peer))
        return -1;
      n_reports += fact->peer == peer && elector_fact_reports_lost_contact (fact);
    }
  return n_reports;
}

/* Whether a member reports in a period that it cannot reach peer, and no other trouble. Then the fault is that peer's.
 */
gboolean
elector_member_misses_only (const ElectorMember *member, guint peer, gint64 from, gint64 to)
{
  return count_reports (member, peer, from, to) > 0;
}

/* Whether a member ran on after another one had missed the leader, and missed nobody but that one. */
static gboolean
is_content (const ElectorMember *member, const ElectorVacancy *vacancy, const ElectorFact *doubt)
{
  gint64 to = MIN (doubt->time + ELECTOR_DOUBT_SPREAD * vacancy->timers->timeout, vacancy->horizon);
  int n_reports = count_reports (member, doubt->member, G_MININT64, vacancy->horizon);

  return n_reports > 0
         || (n_reports == 0 && !member->is_filtered && to - doubt->time > 2 * vacancy->timers->timeout
             && elector_member_covers (member, doubt->time, to)
             && elector_member_find_sign_of_life (member, doubt->time, to) != NULL);
}

/* Whether the logs show that the member which first misses the leader was wrong: the leader was there all along. */
static gboolean
was_led_all_along (const ElectorCluster *cluster, const ElectorVacancy *vacancy, const ElectorFact *doubt)
{
  const ElectorTenure *first = vacancy->after;

  if (first != NULL && first->elected != NULL)
    return FALSE;

  /* Running peers that had lost their leader would have logged that. */
  if (first == NULL && cluster->peers_quiet_until != 0 && cluster->peers_quiet_until >= doubt->time)
    return TRUE;
  if (first != NULL)
    {
      const ElectorMember *leader = elector_cluster_get_member (cluster, first->leader);

      /* Its term had begun before the doubt, or its own log would show an election. */
      if ((first->term != 0 && doubt->term >= first->term)
          || (!leader->is_filtered && elector_member_covers (leader, doubt->time, first->start)
              && elector_member_find_other_line (leader, ELECTOR_FACT_IS_UNREAD, doubt->time, first->start) == NULL))
        return TRUE;
    }
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      if (i != doubt->member && member->is_voter && is_content (member, vacancy, doubt))
        return TRUE;
    }
  return FALSE;
}

/* Returns the successor's first doubt after the last election in which it was refused a pre-vote, or else doubt. Those
 * that refused may have had a leader. */
static const ElectorFact *
skip_refused (const ElectorVacancy *vacancy, const ElectorFact *doubt)
{
  gboolean is_refused = FALSE;

  for (const ElectorFact *fact = doubt; fact < vacancy->after->elected; fact++)
    if (fact->kind == ELECTOR_FACT_VOTE && fact->flags == ELECTOR_FACT_IS_PRE)
      is_refused = TRUE;
    else if (is_refused && fact->kind == ELECTOR_FACT_TIMEOUT)
      {
        doubt = fact;
        is_refused = FALSE;
      }
  return doubt;
}

/* Returns the successor's first doubt instead of another member's, if it was running and had a leader for long after
 * that. */
static const ElectorFact *
skip_premature (const ElectorCluster *cluster, const ElectorVacancy *vacancy, const ElectorFact *doubt)
{
  const ElectorMember *successor =
      vacancy->after != NULL ? elector_cluster_get_member (cluster, vacancy->after->leader) : NULL;
  Prelude own = { .last = G_MININT64 };

  if (successor == NULL || vacancy->after->elected == NULL || cluster->system->election != ELECTOR_ELECTION_VOTE)
    return doubt;
  read_prelude (successor, cluster->system->first_term, doubt->time, vacancy->horizon, &own);
  if (own.first == doubt)
    own.first = skip_refused (vacancy, doubt);
  return own.first != NULL && own.first->time - doubt->time > elector_vacancy_get_patience (vacancy, cluster)
             ? own.first
             : doubt;
}

/* Whether a member that stands for election whenever it loses contact has found a new leader, and not the same again:
 * another member lost contact too, or it heard the successor before that one led. If the successor's own log shows
 * no win after that, the message was an old one. */
static gboolean
shows_new_leader (const ElectorCluster *cluster, const ElectorVacancy *vacancy, const ElectorFact *doubt)
{
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = elector_member_seek (member, doubt->time); j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > vacancy->horizon || fact == vacancy->after->claim)
            break;
          if ((i != doubt->member && elector_fact_shows_no_leader (fact))
              || (fact->kind == ELECTOR_FACT_REACHABLE && fact->peer == vacancy->after->leader
                  && !elector_member_has_whole_log (elector_cluster_get_member (cluster, fact->peer), fact->time)))
            return TRUE;
        }
    }
  return FALSE;
}

/* Whether the elections after a start go on failing. A gap between two of them may hide a tenure, unless a line shows
 * what is wrong. */
static gboolean
keeps_failing (const ElectorCluster *cluster, const ElectorVacancy *vacancy, const Prelude *prelude)
{
  gint64 last = prelude->misses_peer ? prelude->last
                                     : elector_vacancy_find_last_sign (vacancy, cluster, prelude->first->time,
                                                                       elector_fact_shows_no_leader);

  return prelude->is_blocked || last - prelude->first->time >= 2 * vacancy->timers->timeout;
}

/* Whether a win shows by itself that there was an earlier leader: it is a promotion, or follows an order to take over.
 */
static gboolean
replaces_leader (const ElectorCluster *cluster, const ElectorTenure *tenure)
{
  return tenure->elected != NULL
         && (elector_fact_has (tenure->elected, ELECTOR_FACT_IS_PROMOTED)
             || elector_member_find_last (elector_cluster_get_member (cluster, tenure->leader),
                                          ELECTOR_FACT_BIT (TAKE_OVER), tenure->start - ELECTOR_SEC, tenure->start)
                    != NULL);
}

/* Returns the first sign that there was no leader before the successor of a vacancy, or NULL. A cluster's first
 * election counts only if it never succeeds. */
const ElectorFact *
elector_prelude_find_doubt (const ElectorCluster *cluster, const ElectorVacancy *vacancy)
{
  const ElectorTenure *first = vacancy->after;
  ElectorTime timeout = vacancy->timers->timeout;
  const ElectorFact *unnamed = elector_cluster_find_unnamed_leader (
      cluster, G_MININT64, vacancy->horizon - (first != NULL ? timeout / 4 : 0), TRUE);
  Prelude prelude = { .last = G_MININT64 };

  if (first != NULL && (first->is_inherited || first->is_first_ever))
    return NULL;
  for (guint i = 1; i <= cluster->members->len; i++)
    read_prelude (elector_cluster_get_member (cluster, i), cluster->system->first_term,
                  unnamed != NULL ? unnamed->time + 1 : G_MININT64, vacancy->horizon, &prelude);
  if (prelude.first == NULL && !prelude.is_start_up && first != NULL && replaces_leader (cluster, first))
    return first->elected;
  if (prelude.first == NULL || (prelude.is_led && (first == NULL || first->elected == NULL)))
    return NULL;
  if (prelude.is_start_up && (first != NULL || !keeps_failing (cluster, vacancy, &prelude)))
    return NULL;
  if (cluster->system->election == ELECTOR_ELECTION_VOTE ? was_led_all_along (cluster, vacancy, prelude.first)
                                                         : prelude.is_start_up && !prelude.is_blocked)
    return NULL;

  /* Terms only grow, so a leader of an earlier term than these elections is not their winner. */
  if (first != NULL && first->elected == NULL && first->term != 0 && prelude.highest_term > first->term)
    return NULL;

  /* A member that was cut off finds the same leader again, in the same term if lines name it. */
  if (first != NULL && first->elected == NULL && first->term != 0 && prelude.term == first->term
      && !prelude.has_election && first->claim->member == prelude.first->member)
    return NULL;
  if (cluster->system->election == ELECTOR_ELECTION_VOTE && first != NULL && first->elected == NULL && first->term == 0
      && (!prelude.has_election
          || (elector_doubt_is_immediate (prelude.first, cluster)
              && !shows_new_leader (cluster, vacancy, prelude.first))))
    return NULL;
  return skip_premature (cluster, vacancy, prelude.first);
}
