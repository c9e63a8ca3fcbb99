/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/first-leader.h"

/* What a member logs only while it runs and does not lead. */
#define FOLLOWER_FACTS \
  (ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (ANSWER) | ELECTOR_FACT_BIT (BLOCKED))

/* Whether members name the leader that they lose. Then a timeout without that name means that they had none. */
static gboolean
names_lost_leader (const ElectorLogSystem *system)
{
  for (guint i = 0; i < system->patterns->len; i++)
    {
      const ElectorPattern *pattern = system->patterns->pdata[i];

      if (((pattern->kind == ELECTOR_FACT_TIMEOUT || pattern->kind == ELECTOR_FACT_LOST)
           && (pattern->captures >> ELECTOR_CAPTURE_PEER & 1) != 0)
          || (pattern->kind == ELECTOR_FACT_ROLE && (pattern->captures >> ELECTOR_CAPTURE_PREVIOUS & 1) != 0))
        return TRUE;
    }
  return FALSE;
}

/* Returns the first timeout before a time. Returns NULL if a member starts before it, because the whole cluster may
 * have been down. */
static const ElectorFact *
find_first_timeout (const ElectorCluster *cluster, gint64 until)
{
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorFact *fact =
          elector_member_find_first (elector_cluster_get_member (cluster, i),
                                     ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (START), G_MININT64, until);

      if (fact != NULL && (first == NULL || fact->time < first->time))
        first = fact;
    }
  return first != NULL && first->kind == ELECTOR_FACT_TIMEOUT ? first : NULL;
}

/* Returns the first report of an unreachable member in a period, if all of them are about the same member. */
static const ElectorFact *
find_only_absentee (const ElectorCluster *cluster, gint64 from, gint64 to)
{
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);

      for (guint j = elector_member_seek (member, from); j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > to)
            break;
          if (!elector_fact_is (fact, ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (PEER_STOPPED)) || fact->peer == 0)
            continue;
          if (first != NULL && first->peer != fact->peer)
            return NULL;
          if (first == NULL || fact->time < first->time)
            first = fact;
        }
    }
  return first;
}

/* Returns a line whose peer led before the first known leader, or NULL. That is the only member that the others miss,
 * if they began to miss it one timeout before an election that succeeded at once. */
const ElectorFact *
elector_first_leader_infer (const ElectorCluster *cluster, const ElectorTimers *timers, const ElectorTenure *successor)
{
  ElectorTime patience =
      (ElectorTime) ((double) timers->timeout * cluster->product->timeout_spread) + timers->heartbeat;
  const ElectorFact *timeout, *report;
  const ElectorMember *reporter;

  if (cluster->system->election != ELECTOR_ELECTION_VOTE || successor->elected == NULL
      || names_lost_leader (cluster->system)
      || (successor->term != 0 && successor->term <= cluster->system->first_term))
    return NULL;
  timeout = find_first_timeout (cluster, successor->start);
  if (timeout == NULL || !elector_fact_is_timed (timeout) || successor->start - timeout->time > timers->timeout
      || elector_fact_has (timeout, ELECTOR_FACT_IS_WANTED | ELECTOR_FACT_IS_IMMEDIATE))
    return NULL;

  /* A member that was missed for longer did not lead until now. */
  report = find_only_absentee (cluster, timeout->time - 3 * patience, successor->start);
  if (report == NULL || report->peer == successor->leader || report->time < timeout->time - patience
      || elector_member_find_first (elector_cluster_get_member (cluster, report->peer), FOLLOWER_FACTS,
                                    timeout->time - patience, successor->start)
             != NULL)
    return NULL;

  /* Where a log begins with the report and the member is soon back, it may have been away for long. */
  reporter = elector_cluster_get_member (cluster, report->member);
  for (guint i = elector_member_seek (reporter, report->time); i < reporter->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (reporter, i);

      if (fact->time >= timeout->time
          || elector_member_covers (reporter, report->time - timers->heartbeat, report->time))
        break;
      if (fact->kind == ELECTOR_FACT_REACHABLE && fact->peer == report->peer)
        return NULL;
    }
  return report;
}
