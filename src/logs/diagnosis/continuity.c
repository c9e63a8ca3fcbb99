/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/continuity.h"

#include "logs/import/operations.h"

/* A free lock is taken within so many timeouts. */
#define LOCK_GAP 1

/* Whether a line was written by a process that had led until then, and not at some later time. */
gboolean
elector_fact_is_direct_step_down (const ElectorFact *fact)
{
  const ElectorFactKinds kinds = ELECTOR_FACT_BIT (ALONE) | ELECTOR_FACT_BIT (NEWER) | ELECTOR_FACT_BIT (LOST)
                                 | ELECTOR_FACT_BIT (HAND_OVER) | ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED);

  return fact != NULL
         && (elector_fact_is (fact, kinds) || elector_fact_has (fact, ELECTOR_FACT_IS_HELD)
             || elector_fact_get_previous_leader (fact) == fact->member);
}

gboolean
elector_fact_shows_no_leader (const ElectorFact *fact)
{
  const ElectorFactKinds kinds = ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (NO_LEADER) | ELECTOR_FACT_BIT (BLOCKED);

  return elector_fact_is (fact, kinds) || elector_fact_is_campaign (fact);
}

/* Whether a member's log covers a period, and would show each change of its role. */
static gboolean
has_complete_log (const ElectorMember *member, gint64 from, gint64 to)
{
  return elector_member_would_show (member, ELECTOR_FACT_BIT (ROLE)) && elector_member_covers (member, from, to);
}

static gboolean
has_consecutive_terms (const ElectorVacancy *self)
{
  return self->after != NULL && elector_tenure_directly_follows (self->after, self->before);
}

/* --- From the loss to the election --- */

/* Returns the facts of all members in a period that satisfy a condition, by time. */
static GPtrArray *
collect (const ElectorCluster *cluster, gint64 from, gint64 to, gboolean (*is_wanted) (const ElectorFact *fact))
{
  GPtrArray *facts = g_ptr_array_new ();

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = elector_member_seek (member, from); j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > to)
            break;
          if (is_wanted (fact))
            g_ptr_array_add (facts, (gpointer) fact);
        }
    }
  g_ptr_array_sort (facts, elector_fact_compare_pointers);
  return facts;
}

/* Whether a line shows that the election is still under way, or that the store is still down. */
static gboolean
shows_outage (const ElectorFact *fact)
{
  return elector_fact_shows_no_leader (fact) || fact->kind == ELECTOR_FACT_RENEWAL_FAILED;
}

static ElectorTime
get_gap (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  return (cluster->system->election == ELECTOR_ELECTION_LOCK ? LOCK_GAP : ELECTOR_DOUBT_GAP) * self->timers->timeout
         + 2 * self->timers->heartbeat;
}

static gboolean
is_follower_without_term (const ElectorFact *fact)
{
  return fact->kind == ELECTOR_FACT_ROLE && fact->flags == 0 && fact->term == 0;
}

/* Whether a member that lacked a leader at one time still lacks one at a later time, without having said so again.
 *
 * Silence changes nothing, because the member may be frozen or backing off. Only these end the state: a line that
 * suggests a leader, the end of the process, and a filter that could hide either. A candidate logs that it gives up its
 * role, but a follower may hear its leader again without a line. So a follower also has a leader if it runs on without
 * repeating its complaint. */
gboolean
elector_member_stays_leaderless (const ElectorMember *member, const ElectorCluster *cluster, ElectorTime timeout,
                                 gint64 from, gint64 to)
{
  const ElectorFact *role = elector_member_find_last (member, ELECTOR_FACT_BIT (ROLE), from - timeout, to - 1);

  if (member->is_filtered || (member->kinds & ELECTOR_FACT_BIT (ROLE)) == 0)
    return FALSE;
  for (guint i = elector_member_seek (member, from + 1), end = elector_member_seek (member, to); i < end; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (elector_fact_is (fact, ELECTOR_FACTS_PROCESS_END) || is_follower_without_term (fact)
          || elector_fact_has (fact, ELECTOR_FACT_IS_LEADER | ELECTOR_FACT_IS_LOYAL)
          || fact->kind == ELECTOR_FACT_LEADER)
        return FALSE;
    }
  return (role != NULL ? elector_fact_is_campaign (role) : elector_cluster_needs_leader_to_follow (cluster))
         || elector_member_find_sign_of_life (member, from + ELECTOR_DOUBT_GAP * timeout / 2,
                                              to - ELECTOR_DOUBT_GAP * timeout / 2)
                == NULL;
}

/* Counts the voters whose logs would show each change of role in a period. */
static guint
count_complete_logs (const ElectorCluster *cluster, gint64 from, gint64 to)
{
  guint n = 0;

  for (guint i = 1; i <= cluster->members->len; i++)
    n += elector_cluster_get_member (cluster, i)->is_voter
         && has_complete_log (elector_cluster_get_member (cluster, i), from, to);
  return n;
}

/* Where members vote, a log that ends early is taken to be that of a member which has stopped. */
static gboolean
has_all_logs (const ElectorCluster *cluster, gint64 from, gint64 to)
{
  return count_complete_logs (cluster, from, cluster->system->election == ELECTOR_ELECTION_VOTE ? from : to)
         >= elector_cluster_count_voters_at (cluster, from);
}

/* Whether nobody led between a sign that there was no leader and a much later time: the writer of the sign still lacks
 * a leader, and a majority of the logs would show an election. */
static gboolean
is_gap_leaderless (const ElectorVacancy *self, const ElectorCluster *cluster, const ElectorFact *sign, gint64 to)
{
  return cluster->system->election == ELECTOR_ELECTION_VOTE
         && (has_all_logs (cluster, sign->time, to)
             || count_complete_logs (cluster, sign->time, to) > elector_cluster_count_voters_at (cluster, to) / 2)
         && elector_member_stays_leaderless (elector_cluster_get_member (cluster, sign->member), cluster,
                                             self->timers->timeout, sign->time, to);
}

/* Returns up to when the lines show, from a time on and without a gap that could hide a tenure, that there was no
 * leader. */
gint64
elector_vacancy_find_last_sign (const ElectorVacancy *self, const ElectorCluster *cluster, gint64 from,
                                gboolean (*is_sign) (const ElectorFact *fact))
{
  g_autoptr (GPtrArray) signs = collect (cluster, from, self->horizon, is_sign);

  for (guint i = 0; i < signs->len; i++)
    {
      const ElectorFact *sign = signs->pdata[i];

      if (sign->time - from > get_gap (self, cluster)
          && (i == 0 || !is_gap_leaderless (self, cluster, signs->pdata[i - 1], sign->time)))
        break;
      from = sign->time;
    }
  return from;
}

/* Whether followers always have a leader, because they give up that role as soon as they lose it. */
gboolean
elector_cluster_needs_leader_to_follow (const ElectorCluster *cluster)
{
  return cluster->system->election == ELECTOR_ELECTION_VOTE
         && elector_log_system_logs (cluster->system, ELECTOR_FACT_TIMEOUT, ELECTOR_FACT_IS_IMMEDIATE);
}

/* Whether a member gave up on its leader without waiting for a known timeout. The error that it states decides
 * where the same line also follows a read timeout. */
gboolean
elector_doubt_is_immediate (const ElectorFact *doubt, const ElectorCluster *cluster)
{
  return (elector_fact_has (doubt, ELECTOR_FACT_IS_IMMEDIATE) || elector_cluster_needs_leader_to_follow (cluster))
         && doubt->error != ELECTOR_ERROR_KIND_TIMEOUT;
}

/* Whether a line shows that its writer has found a leader, which it does not name. */
gboolean
elector_fact_follows_unnamed_leader (const ElectorFact *fact, const ElectorCluster *cluster)
{
  return is_follower_without_term (fact) && elector_cluster_needs_leader_to_follow (cluster);
}

/* Returns the first or the last such line in a period, or NULL. */
const ElectorFact *
elector_cluster_find_unnamed_leader (const ElectorCluster *cluster, gint64 from, gint64 to, gboolean wants_last)
{
  g_autoptr (GPtrArray) facts = NULL;

  if (!elector_cluster_needs_leader_to_follow (cluster))
    return NULL;
  facts = collect (cluster, from, to, is_follower_without_term);
  return facts->len > 0 ? facts->pdata[wants_last ? facts->len - 1 : 0] : NULL;
}

/* Whether another member may have led between the first sign of the loss and the successor's election. If so, also
 * finds the time up to which the lines are about the loss of the old leader. */
gboolean
elector_vacancy_find_break (const ElectorVacancy *self, const ElectorCluster *cluster, gint64 *time)
{
  const ElectorFact *first = self->before->step_down, *unnamed;
  ElectorTime timeout = self->timers->timeout;
  gint64 last;

  if (first != NULL && first->kind == ELECTOR_FACT_START)
    {
      const ElectorFact *signal =
          elector_member_find_last (elector_cluster_get_member (cluster, first->member), ELECTOR_FACT_BIT (SIGNAL),
                                    self->before->start, first->time);

      first = signal != NULL ? signal : first;
    }
  if (first == NULL
      || (self->doubt != NULL && self->doubt->time < first->time && !elector_fact_is_direct_step_down (first)))
    first = self->doubt;
  if (self->after == NULL || first == NULL || first->time >= self->horizon || !elector_fact_is_timed (first)
      || has_consecutive_terms (self) || elector_fact_get_previous_leader (self->after->claim) == self->before->leader
      || has_all_logs (cluster, first->time, self->horizon))
    return FALSE;
  unnamed = elector_cluster_find_unnamed_leader (cluster, first->time, self->horizon - timeout / 4, FALSE);
  last = elector_vacancy_find_last_sign (self, cluster, first->time, shows_outage);
  *time = unnamed != NULL ? unnamed->time : MIN (last + timeout, self->horizon);
  return unnamed != NULL || self->horizon - last > get_gap (self, cluster);
}

/* --- From the tenure to the loss --- */

/* Whether a member's lines around a time name the old leader as the one that it loses. */
static gboolean
names_leader (const ElectorVacancy *self, const ElectorMember *member, gint64 time)
{
  const ElectorFactKinds kinds = ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (TAKE_OVER)
                                 | ELECTOR_FACT_BIT (BLOCKED) | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (LED)
                                 | ELECTOR_FACT_BIT (PEER_STOPPED);
  ElectorTime timeout = self->timers->timeout;
  gboolean misses_leader = FALSE, misses_others = FALSE;

  for (guint i = elector_member_seek (member, time - 2 * timeout); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > time + timeout)
        break;
      if ((elector_fact_is (fact, kinds) && fact->peer == self->before->leader)
          || elector_fact_get_previous_leader (fact) == self->before->leader
          || (fact->kind == ELECTOR_FACT_LEADER && fact->peer == 0 && fact->member == self->before->leader))
        return TRUE;
      if (fact->kind == ELECTOR_FACT_SILENT)
        *(fact->peer == self->before->leader ? &misses_leader : &misses_others) = TRUE;
    }
  return misses_leader && !misses_others;
}

/* Returns the term in which a member was when it began an election, or 0. */
static guint32
find_term_before (const ElectorVacancy *self, const ElectorMember *member, gint64 time)
{
  const ElectorFactKinds kinds = ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (ROLE);

  for (guint i = elector_member_seek (member, time); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > time + self->timers->timeout)
        break;
      if (fact->term != 0 && elector_fact_is (fact, kinds))
        return fact->term - (fact->kind == ELECTOR_FACT_ROLE && !elector_fact_has (fact, ELECTOR_FACT_IS_ASKING));
    }
  return 0;
}

/* Whether the lines show that the old leader was the one that was lost when the loss was noticed. Otherwise it may have
 * been replaced long before. */
gboolean
elector_vacancy_is_linked (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  const ElectorTenure *before = self->before;
  const ElectorMember *leader = elector_cluster_get_member (cluster, before->leader), *witness;
  const ElectorFact *sign = self->doubt != NULL ? self->doubt : self->takeover, *step_down = before->step_down;
  guint32 term;

  if (self->signal != NULL || has_consecutive_terms (self) || (cluster->stamp & ELECTOR_STAMP_TIME) == 0
      || self->detected - before->start <= self->timers->timeout)
    return TRUE;
  if (step_down != NULL
      && (elector_fact_is_direct_step_down (step_down) || !leader->is_filtered
          || (step_down->kind == ELECTOR_FACT_START && has_complete_log (leader, before->start, step_down->time)))
      && (step_down->time <= self->horizon || cluster->system->election != ELECTOR_ELECTION_MONITOR)
      && elector_member_covers (leader, self->detected, G_MININT64))
    return TRUE;
  if (sign == NULL && self->after != NULL)
    sign = self->after->claim;
  if (sign == NULL)
    return self->absence != NULL;
  witness = elector_cluster_get_member (cluster, sign->member);
  term = find_term_before (self, witness, sign->time);
  if (before->term != 0 && term != 0)
    return term <= before->term || sign->peer == before->leader;
  if (names_leader (self, witness, sign->time) || names_leader (self, leader, sign->time))
    return TRUE;
  return cluster->system->election == ELECTOR_ELECTION_VOTE && has_complete_log (witness, before->start, sign->time)
         && elector_member_find_first (witness, ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (START),
                                       elector_fact_get_latest (before->claim) + 1, sign->time - self->timers->timeout)
                == NULL;
}

/* --- Within a tenure --- */

/* Whether a line leaves open that the leader was replaced. */
static gboolean
questions (const ElectorTenure *self, const ElectorFact *fact)
{
  const ElectorFactKinds about_peer =
      ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (PEER_STOPPED) | ELECTOR_FACT_BIT (RESTARTED);
  const ElectorFactKinds doubts = ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (HAND_OVER)
                                  | ELECTOR_FACT_BIT (TAKE_OVER) | ELECTOR_FACT_BIT (ROLLBACK)
                                  | ELECTOR_FACT_BIT (NEWER);

  if (elector_fact_is (fact, about_peer))
    return fact->peer == self->leader || fact->peer == 0;
  return elector_fact_is (fact, doubts) || elector_fact_shows_no_leader (fact) || elector_fact_is_grant (fact)
         || elector_fact_has (fact, ELECTOR_FACT_IS_ATTEMPT) || (self->term != 0 && fact->term > self->term)
         || (fact->kind == ELECTOR_FACT_LEADER && fact->term == 0 && fact->peer != 0 && fact->peer != self->leader);
}

/* Whether lines show that a tenure lasted through a period: the leader's own complete log, or a line with its term, or
 * the complete log of a member that would have noticed a change. Those that wait for a lock would not. */
gboolean
elector_tenure_is_confirmed (const ElectorTenure *self, const ElectorCluster *cluster, ElectorTime timeout, gint64 from,
                             gint64 to)
{
  ElectorElection election = cluster->system->election;
  gint64 settled = self->elected != NULL || (self->term != 0 && self->start - from < MIN (timeout, ELECTOR_SEC) / 4)
                       ? elector_fact_get_latest (self->claim) + timeout / 4
                       : from;
  gint64 questioned = G_MININT64, confirmed = MAX (self->start, from);
  const ElectorMember *leader = elector_cluster_get_member (cluster, self->leader);
  gboolean has_witness = FALSE;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      gboolean would_notice =
          election == ELECTOR_ELECTION_MONITOR ? member->is_observer : election == ELECTOR_ELECTION_VOTE;

      has_witness = has_witness
                    || (would_notice && elector_member_would_show (member, ELECTOR_FACT_BIT (TIMEOUT))
                        && has_complete_log (member, from + timeout, to - timeout));
      for (guint j = elector_member_seek (member, from); j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > to)
            break;
          /* The vote for it replaced another leader. */
          if (self->elected == NULL && elector_fact_is_grant (fact) && fact->term > cluster->system->first_term
              && fact->time <= self->start && fact->time - from > MIN (timeout, ELECTOR_SEC) / 4)
            return FALSE;

          /* Monitors that start together with the leader have missed nothing. */
          if (election == ELECTOR_ELECTION_MONITOR && fact->kind == ELECTOR_FACT_START && fact->time < from + timeout
              && elector_member_find_first (leader, ELECTOR_FACT_BIT (START), from, from + timeout) != NULL)
            continue;

          /* A leader asks for no votes. */
          if (fact->kind == ELECTOR_FACT_ANSWER && fact->peer == self->leader && fact->time - self->start > timeout)
            return FALSE;
          if (self->term != 0 && fact->term == self->term
              && (fact->kind == ELECTOR_FACT_LEADER || elector_fact_has (fact, ELECTOR_FACT_IS_LOYAL)))
            confirmed = MAX (confirmed, fact->time);
          else if (fact->time >= settled && questions (self, fact)
                   && (fact->kind != ELECTOR_FACT_SILENT || !elector_member_is_stopping (member, fact->time)))
            questioned = MAX (questioned, fact->time);
        }
    }

  /* A leader that dies logs nothing, so its log must go on after the last sign of trouble. */
  if (has_complete_log (leader, from + timeout / 4, MAX (to - timeout / 2, questioned))
      && (election != ELECTOR_ELECTION_MONITOR || elector_member_would_show (leader, ELECTOR_FACT_BIT (START)))
      && (self->elected != NULL || !leader->is_filtered || questioned < from || questioned > self->start))
    return TRUE;
  if (self->start - from > timeout)
    return FALSE;
  if (self->term != 0 && confirmed >= MAX (questioned, to - timeout / 2))
    return TRUE;
  return has_witness && (questioned == G_MININT64 || (self->term != 0 && confirmed > questioned));
}
