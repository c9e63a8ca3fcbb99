/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/second-leaders.h"

#include "trace/elector-trace.h"

/* Returns when a line shows that a member which led at a time has stopped leading, or G_MAXINT64. */
static gint64
find_end (const ElectorMember *member, gint64 time, const ElectorFact *step_down)
{
  const ElectorMemberProcess *process = elector_member_find_process (member, time);

  return MIN (step_down != NULL ? step_down->time : G_MAXINT64, process != NULL ? process->down_from : G_MAXINT64);
}

/* Whether the whole log of a monitor covers a promotion, and no monitor has missed the leader before it. */
static gboolean
is_watched (const ElectorCluster *cluster, const ElectorTenure *leader, gint64 time)
{
  gboolean is_covered = FALSE;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      const ElectorFact *last = NULL;

      if (!member->is_observer)
        continue;
      last = elector_member_find_last (member, ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (LEADER), leader->start,
                                       time);
      if (last != NULL && last->kind == ELECTOR_FACT_TIMEOUT)
        return FALSE;
      is_covered |= !member->is_filtered && elector_member_covers (member, time, time);
    }
  return is_covered;
}

/* A winner is second if the leader had won that term, or if the monitors never adopt it. In both cases, the leader's
 * whole log must show no end before the winner's own. Fills in second if so. */
static gboolean
is_second (const ElectorCluster *cluster, const ElectorTenure *leader, const ElectorTenure *tenure,
           ElectorSecondLeader *second)
{
  const ElectorMember *member = elector_cluster_get_member (cluster, leader->leader);
  gint64 end = find_end (member, leader->start, leader->step_down);

  if (tenure->elected == NULL || tenure->leader == leader->leader || tenure->is_new_run || member->is_filtered
      || !elector_member_has_log (member) || end <= tenure->start)
    return FALSE;
  *second = (ElectorSecondLeader) { tenure->elected, tenure->rival, tenure->term,
                                    find_end (elector_cluster_get_member (cluster, tenure->leader), tenure->start,
                                              tenure->step_down) };
  if (tenure->elected->term != 0 && tenure->term == leader->term && tenure->era == leader->era)
    second->rival = leader->elected;
  if (second->rival != NULL)
    return end == G_MAXINT64 || elector_member_runs_at (member, tenure->start);
  return cluster->system->election == ELECTOR_ELECTION_MONITOR && !tenure->is_monitored && end >= second->to
         && is_watched (cluster, leader, tenure->start);
}

/* A process that restarts as a leader during another member's tenure is second until it takes another role. */
static void
add_restarts (const ElectorMember *member, const GPtrArray *all, GArray *seconds)
{
  const ElectorTenure *const *tenures = (const ElectorTenure *const *) all->pdata;

  for (guint i = 1; i < member->processes->len && !member->is_filtered; i++)
    {
      const ElectorMemberProcess *process = elector_member_get_process (member, i);
      ElectorSecondLeader second = { .claim = process->primary };
      guint n = second.claim != NULL ? ELECTOR_BISECT (j, 0, all->len, tenures[j]->start <= second.claim->time) : 0;

      if (n == 0 || tenures[n - 1]->leader == second.claim->member)
        continue;
      second.to = find_end (
          member, second.claim->time,
          elector_member_find_first (member, ELECTOR_FACT_BIT (ROLE), second.claim->time, process->last_seen));
      if (n < all->len && tenures[n]->leader == second.claim->member)
        second.to = MIN (second.to, tenures[n]->start);
      g_array_append_val (seconds, second);
    }
}

GArray *
elector_second_leaders_extract (const ElectorCluster *cluster, GPtrArray *tenures)
{
  GArray *seconds = g_array_new (FALSE, FALSE, sizeof (ElectorSecondLeader));
  gboolean follows_second = FALSE;
  guint n_kept = 0;

  for (guint i = 0; i < tenures->len; i++)
    {
      g_autofree ElectorTenure *tenure = g_steal_pointer (&tenures->pdata[i]);
      ElectorTenure *leader = n_kept > 0 ? tenures->pdata[n_kept - 1] : NULL;
      ElectorSecondLeader second;

      if (leader != NULL && is_second (cluster, leader, tenure, &second))
        {
          g_array_append_val (seconds, second);
          follows_second = TRUE;
          continue;
        }
      /* A later line about the leader has begun a tenure of its own. */
      if (follows_second && leader != NULL && tenure->leader == leader->leader && tenure->term == leader->term
          && tenure->elected == NULL && leader->step_down == NULL)
        leader->step_down = tenure->step_down;
      else
        tenures->pdata[n_kept++] = g_steal_pointer (&tenure);
      follows_second = FALSE;
    }
  g_ptr_array_set_size (tenures, (gint) n_kept);
  for (guint i = 1; i <= cluster->members->len; i++)
    add_restarts (elector_cluster_get_member (cluster, i), tenures, seconds);
  return seconds;
}
