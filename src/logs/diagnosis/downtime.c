/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/downtime.h"

#include "logs/diagnosis/continuity.h"
#include "logs/import/monitor-actions.h"
#include "logs/import/operations.h"

/* An election follows the last sign that there is no leader within so many timeouts. */
#define ELECTION_TIME 2

/* Heartbeats in a timeout, if neither the log nor its format has their interval. ZooKeeper has 10 by default. */
#define MIN_HEARTBEATS 4

/* Whether each log is complete, and shows that its writer changes roles. A filter by level can go unnoticed. The log
 * of a member that is down throughout does not matter. */
static gboolean
would_show_election (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      const ElectorMemberProcess *absence = elector_member_find_absence (member, self->detected);
      gboolean shows_roles = (member->kinds & ELECTOR_FACT_BIT (ROLE)) != 0
                             || (self->absence != NULL && self->before->leader == i && self->before->elected != NULL);

      if (elector_member_has_log (member) && (member->is_filtered || !shows_roles)
          && (absence == NULL || absence->down_to < self->horizon))
        return FALSE;
    }
  return TRUE;
}

/* A leader that has lost touch with the majority does not hear of its successors. If terms were skipped, only the log
 * of another member shows that nobody led in them. */
static gboolean
is_seen_only_in_isolation (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  const ElectorTenure *before = self->before;

  if (before == NULL || before->step_down == NULL || before->step_down->kind != ELECTOR_FACT_ALONE || before->term == 0
      || self->after->term <= before->term + 1 || self->after->leader == before->leader)
    return FALSE;
  for (guint i = 1; i <= cluster->members->len; i++)
    if (i != before->leader
        && elector_member_covers (elector_cluster_get_member (cluster, i), self->detected, self->end))
      return FALSE;
  return TRUE;
}

/* Whether the lines show that nobody led from the first sign of the loss to the election. */
static gboolean
is_unbroken (const ElectorVacancy *self, const ElectorCluster *cluster, gint64 last_sign)
{
  ElectorTime timeout = self->timers->timeout;

  if (self->end == ELECTOR_UNKNOWN_TIME || self->may_end_earlier || self->is_broken)
    return FALSE;

  /* A monitor notices a restart only when it next polls. */
  if (self->after->claim->kind == ELECTOR_FACT_RESTARTED)
    return FALSE;

  /* Without a line of the old leader, one member may have missed it too early. */
  if (cluster->system->election == ELECTOR_ELECTION_VOTE)
    return self->is_covered && !is_seen_only_in_isolation (self, cluster)
           && (!self->is_estimated || elector_vacancy_is_outage (self)
               || self->end - last_sign <= ELECTION_TIME * timeout);

  /* A member that waits takes the lock when it is free. One that was away does not know who had it meanwhile. */
  if (cluster->system->election == ELECTOR_ELECTION_LOCK && self->before != NULL
      && self->before->leader != self->after->leader
      && elector_member_covers (elector_cluster_get_member (cluster, self->after->leader), self->detected, self->end))
    return self->end - last_sign <= ELECTION_TIME * timeout;
  return self->end - last_sign <= timeout / 2
         && self->detected - MIN (self->detected, self->start != ELECTOR_UNKNOWN_TIME ? self->start : G_MAXINT64)
                <= (cluster->system->election == ELECTOR_ELECTION_MONITOR && self->is_estimated ? timeout
                                                                                                : timeout / 2);
}

/* Whether a line suggests that its writer has a leader again, whom it does not name. */
static gboolean
suggests_leader (const ElectorVacancy *self, const ElectorCluster *cluster, const ElectorFact *fact)
{
  if (elector_fact_has (fact, ELECTOR_FACT_IS_LOYAL) || elector_fact_follows_unnamed_leader (fact, cluster))
    return TRUE;
  return fact->kind == ELECTOR_FACT_ROLE && fact->flags == 0 && fact->term == 0
         && (self->before == NULL || fact->member != self->before->leader);
}

/* Whether such a line comes before the last sign that there is no leader. That may be from a member that is cut off. */
static gboolean
is_contradicted (const ElectorVacancy *self, const ElectorCluster *cluster, gint64 last_sign)
{
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = elector_member_seek (member, self->detected + 1);
           j < member->facts->len && elector_member_get_fact (member, j)->time <= last_sign; j++)
        if (suggests_leader (self, cluster, elector_member_get_fact (member, j)))
          return TRUE;
    }
  return FALSE;
}

/* Returns the line with which a member's last complaint about the lack of a leader ends, if that line suggests a
 * leader; or NULL. A member also starts as a follower, so both lines must be of its last process. */
static const ElectorFact *
find_member_recovery (const ElectorVacancy *self, const ElectorCluster *cluster, const ElectorMember *member)
{
  const ElectorFact *recovery = NULL;

  for (guint i = member->facts->len; i > 0; i--)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i - 1);

      if (fact->time < self->detected || elector_fact_is (fact, ELECTOR_FACTS_PROCESS_END))
        break;
      if (elector_fact_shows_no_leader (fact))
        return recovery;
      if (suggests_leader (self, cluster, fact))
        recovery = fact;
    }
  return NULL;
}

/* Whether a member is known to be down at a time. If it has logged nothing since the loss, a refused connection shows
 * that. */
static gboolean
is_down (const ElectorVacancy *self, const ElectorCluster *cluster, guint number, gint64 time)
{
  const ElectorMember *member = elector_cluster_get_member (cluster, number);
  gboolean is_silent = elector_member_find_sign_of_life (member, self->detected, self->horizon) == NULL;

  for (guint i = 1; i <= cluster->members->len && is_silent; i++)
    {
      const ElectorMember *witness = elector_cluster_get_member (cluster, i);

      for (guint k = elector_member_seek (witness, self->detected); k < witness->facts->len; k++)
        if (elector_member_get_fact (witness, k)->peer == number
            && elector_fact_has (elector_member_get_fact (witness, k), ELECTOR_FACT_IS_REFUSED))
          return TRUE;
    }
  return elector_member_find_absence (member, time) != NULL;
}

/* Returns a voter that can have won unnoticed at a time, or 0. Its log must be missing or end before that time, and a
 * majority must have been running. The old leader is the least likely one. */
static guint
find_hidden_winner (const ElectorVacancy *self, const ElectorCluster *cluster, gint64 time)
{
  guint old_leader = self->before != NULL ? self->before->leader : 0;
  guint n_down = 0;
  guint winner = 0;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      if (!elector_member_is_voter_at (member, time))
        continue;
      if (is_down (self, cluster, i, time))
        n_down++;
      else if (elector_member_find_sign_of_life (member, time, self->horizon) == NULL
               && (winner == 0 || winner == old_leader))
        winner = i;
    }
  return 2 * n_down < elector_cluster_count_voters_at (cluster, time) ? winner : 0;
}

/* Finds the first line with which a member may have found a successor whose own log is missing or ends early. Followers
 * of some systems do not name their leader, and an isolated member misses it all the same. */
static void
find_recovery (ElectorVacancy *self, const ElectorCluster *cluster)
{
  const ElectorFact *first = NULL;

  if (self->after != NULL || cluster->system->election != ELECTOR_ELECTION_VOTE)
    return;
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      const ElectorFact *line = find_member_recovery (self, cluster, member);
      gboolean is_running = elector_member_find_absence (member, self->horizon) == NULL;

      if (line != NULL && is_running && (first == NULL || line->time < first->time))
        first = line;
    }
  if (first != NULL)
    self->hidden_winner = find_hidden_winner (self, cluster, first->time);
  if (self->hidden_winner != 0)
    self->recovery = first;
}

/* Whether a lower bound is so short that it would suggest a short outage. A failure usually goes unnoticed for about a
 * timeout, so a bound below a quarter of that leaves out most of the outage. There are two exceptions. For monitors,
 * the report adds "plus the time to detect the failure". And a lock holder that gives up its role and takes it again
 * has waited for no timeout: its own two lines measure how long it did not serve. */
static gboolean
is_misleading_bound (const ElectorVacancy *self, const ElectorCluster *cluster, ElectorTime bound)
{
  const ElectorTenure *before = self->before;
  const ElectorTenure *after = self->after;
  gboolean is_own_interruption = cluster->system->election == ELECTOR_ELECTION_LOCK && before != NULL && after != NULL
                                 && after->leader == before->leader && after->elected != NULL
                                 && before->step_down != NULL && before->step_down->kind == ELECTOR_FACT_LOST;

  if (cluster->system->election == ELECTOR_ELECTION_MONITOR && self->may_start_earlier)
    return FALSE;
  return bound < (is_own_interruption ? elector_timers_get_slack (self->timers) : self->timers->timeout / 4);
}

static void
set (ElectorVacancy *self, const ElectorCluster *cluster, ElectorBound bound, ElectorTime downtime)
{
  if (downtime <= 0)
    return;
  if (bound == ELECTOR_BOUND_AT_LEAST && is_misleading_bound (self, cluster, downtime))
    {
      self->min_downtime = downtime;
      return;
    }
  self->downtime = downtime;
  self->downtime_bound = bound;
}

/* Whether the outage may have begun before its start. A leader that gives up by itself has been failing for a while,
 * and a timeout does not count the time in which all members stood still. */
static gboolean
may_be_longer (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  gboolean is_silent = self->is_estimated && cluster->system->election == ELECTOR_ELECTION_VOTE
                       && !(self->lacks_support && self->before->outage.n_needed > 0);

  for (guint i = 1; i <= cluster->members->len && is_silent; i++)
    is_silent =
        elector_member_find_sign_of_life (elector_cluster_get_member (cluster, i), self->start - self->timers->timeout,
                                          self->detected - self->timers->heartbeat)
        == NULL;
  return is_silent
         || (self->before->step_down != NULL && self->start == self->before->step_down->time && self->signal == NULL
             && self->takeover == NULL);
}

/* Whether the start is one timeout before a member missed the leader, or took its lock. */
static gboolean
is_dated_by_timeout (const ElectorVacancy *self)
{
  return self->is_estimated
         && self->start == (self->doubt != NULL ? self->doubt->time : self->horizon) - self->timers->timeout;
}

/* Whether only a random timeout dates the start, and its range is too wide for "about". */
static gboolean
is_dated_by_random_timeout (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  ElectorTime range = (ElectorTime) ((double) self->timers->timeout * (cluster->product->timeout_spread - 1));

  return self->doubt != NULL && is_dated_by_timeout (self) && range > MAX (ELECTOR_SEC, (self->end - self->start) / 4);
}

/* Returns where a lower bound begins. A timeout runs from the last heartbeat, so the leader may have worked until the
 * next one was due. Only a monitor's timeout runs from the first ping without a reply. */
static gint64
get_latest_start (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  ElectorTime heartbeat =
      self->timers->heartbeat > 0 ? self->timers->heartbeat : self->timers->timeout / MIN_HEARTBEATS;

  if (!is_dated_by_timeout (self) || cluster->system->election == ELECTOR_ELECTION_MONITOR)
    return self->start;
  return self->start + CLAMP (self->detected - self->start, 0, heartbeat);
}

/* Whether the holder gave up its lock, and nobody can have taken it: the whole log of each member shows no answer from
 * the store since, and at least two members say that their requests failed. For a short while, a member may still
 * repeat what it has cached. */
static gboolean
is_store_down (const ElectorVacancy *self, const ElectorCluster *cluster)
{
  guint n_failing = 0;

  if (cluster->system->election != ELECTOR_ELECTION_LOCK || !cluster->system->has_fixed_members || self->after != NULL
      || self->before == NULL || self->before->step_down == NULL)
    return FALSE;
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      gboolean is_failing = FALSE;

      if (!elector_member_has_whole_log (member, self->detected))
        return FALSE;
      for (guint k = elector_member_seek (member, self->detected); k < member->facts->len; k++)
        {
          if (elector_fact_proves (elector_member_get_fact (member, k), ELECTOR_LINE_PROOF_STORE_ALIVE)
              && elector_member_get_fact (member, k)->time > self->detected + self->timers->timeout / 2)
            return FALSE;
          is_failing |= elector_member_get_fact (member, k)->kind == ELECTOR_FACT_RENEWAL_FAILED;
        }
      n_failing += is_failing;
    }
  return n_failing >= 2;
}

/* Measures a vacancy in which the lines show no leader from the first sign of the loss to the successor. */
static void
measure_whole (ElectorVacancy *self, const ElectorCluster *cluster, gboolean is_start_known)
{
  gboolean is_exact = !self->is_estimated && (self->after->claim->stamp & ELECTOR_STAMP_COARSE) == 0;

  if (self->last_renewal != NULL)
    set (self, cluster, ELECTOR_BOUND_AT_MOST, self->end - self->last_renewal->time);
  else if (!is_start_known)
    set (self, cluster, ELECTOR_BOUND_AT_LEAST, self->end - self->detected);
  else if (self->after->may_start_later || may_be_longer (self, cluster) || is_dated_by_random_timeout (self, cluster))
    set (self, cluster, ELECTOR_BOUND_AT_LEAST, self->end - get_latest_start (self, cluster));
  else
    set (self, cluster, is_exact ? ELECTOR_BOUND_EXACT : ELECTOR_BOUND_ABOUT, self->end - self->start);
}

/* Measures a vacancy up to the last sign that there was no leader. A voter may lack a leader that the others have, so
 * among voters the logs must also rule out an election. An estimated start counts only if the old leader's own line
 * confirms the loss within a timeout. */
static void
measure_to_last_sign (ElectorVacancy *self, const ElectorCluster *cluster, gboolean is_start_known, gint64 last_sign)
{
  gboolean has_own_line = self->before != NULL && (self->before->step_down != NULL || self->signal != NULL);
  gboolean is_start_confirmed = is_start_known && has_own_line && self->detected - self->start <= self->timers->timeout;

  if (last_sign <= self->detected)
    return;
  if (cluster->system->election == ELECTOR_ELECTION_VOTE
      && (self->after != NULL || !self->is_covered || !would_show_election (self, cluster)
          || is_contradicted (self, cluster, last_sign)))
    return;
  set (self, cluster, ELECTOR_BOUND_AT_LEAST,
       last_sign - (is_start_confirmed ? get_latest_start (self, cluster) : self->detected));
}

/* Sets the downtime, its bound and the recovery. All other fields must be final. */
void
elector_vacancy_measure (ElectorVacancy *self, const ElectorCluster *cluster)
{
  gboolean is_start_known = self->start != ELECTOR_UNKNOWN_TIME && !self->may_start_earlier && !self->is_assumed;
  gint64 until = self->horizon; /* The outage may have ended after this time. */
  gint64 last_sign;

  if (!self->is_timed || self->is_detached)
    return;

  /* In a requested failover, the old leader goes on until after its successor is promoted. */
  if (self->before != NULL && self->before->overlaps_next && self->doubt != NULL
      && elector_fact_has (self->doubt, ELECTOR_FACT_IS_ATTEMPT))
    return;

  /* A monitor without a majority misses the leader once, and logs nothing more until the outage is over. */
  if (!self->is_broken && (self->after == NULL || !self->after->is_inherited)
      && elector_cluster_find_monitor_loss (cluster, self->doubt) != NULL)
    {
      gboolean is_measured = is_start_known && self->after != NULL;

      self->downtime = self->horizon - (is_start_known ? self->start : self->detected);
      self->downtime_bound = is_measured ? ELECTOR_BOUND_ABOUT : ELECTOR_BOUND_AT_LEAST;
      return;
    }

  /* Without the monitors' lines about this leader at that time, later ones may be about another outage. */
  if (cluster->system->election == ELECTOR_ELECTION_MONITOR
      && (!self->is_covered
          || (self->doubt != NULL ? self->doubt->time - self->detected > self->timers->timeout / 2
                                  : self->is_estimated)))
    return;
  last_sign = elector_vacancy_find_last_sign (self, cluster, self->detected, elector_fact_shows_no_leader);
  find_recovery (self, cluster);
  if (self->recovery != NULL)
    {
      until = self->recovery->time;
      last_sign = MIN (last_sign, until);
    }
  if (is_unbroken (self, cluster, last_sign))
    measure_whole (self, cluster, is_start_known);
  else if (self->after == NULL && (elector_vacancy_is_outage (self) || is_store_down (self, cluster)))
    set (self, cluster, ELECTOR_BOUND_AT_LEAST,
         until - (is_start_known ? get_latest_start (self, cluster) : self->detected));
  else
    measure_to_last_sign (self, cluster, is_start_known, last_sign);
}
