/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/second-leaders.h"

#include "logs/import/monitor-actions.h"
#include "trace/elector-trace.h"

/* A running leader logs the loss of a replica within this time of its promotion. */
#define PROMOTION_TIME (ELECTOR_SEC / 4)

/* A monitor that was paused reports no failure for this long. Sentinel calls that its TILT mode. */
#define TILT_TIME (30 * ELECTOR_SEC + ELECTOR_MONITOR_SPREAD)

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
                                       time - 1);
      /* An attempt that was not requested follows a timeout. */
      if (last != NULL && elector_fact_has (last, ELECTOR_FACT_IS_ATTEMPT))
        last = elector_member_find_last (member, ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (LEADER), leader->start,
                                         last->time - 1);
      if (last != NULL && last->kind == ELECTOR_FACT_TIMEOUT)
        return FALSE;
      is_covered |= !member->is_filtered && elector_member_covers (member, time, time);
    }
  return is_covered;
}

/* Returns the monitors' first line of these kinds in a period that names a member, as peer or as previous leader. */
static const ElectorFact *
find_report (const ElectorCluster *cluster, ElectorFactKinds kinds, guint member, gint64 from, gint64 to)
{
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *monitor = elector_cluster_get_member (cluster, i);

      for (guint j = elector_member_seek (monitor, from); monitor->is_observer && j < monitor->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (monitor, j);

          if (fact->time > (first != NULL ? first->time : to))
            break;
          if (elector_fact_is (fact, kinds)
              && (fact->kind == ELECTOR_FACT_LEADER ? fact->previous : fact->peer) == member)
            first = fact;
        }
    }
  return first;
}

/* A winner is second if the leader had won that term, or if the monitors never adopt it. In both cases, the leader's
 * whole log must show no end before the winner's own, unless the monitors go on to replace the leader with a third
 * member. Fills in second if so. */
static gboolean
is_second (const ElectorCluster *cluster, const ElectorTenure *leader, const ElectorTenure *tenure,
           ElectorSecondLeader *second)
{
  const ElectorMember *member = elector_cluster_get_member (cluster, leader->leader);
  gint64 end = find_end (member, leader->start, leader->step_down);
  const ElectorFact *failover;

  if (tenure->elected == NULL || tenure->leader == leader->leader || tenure->is_new_run || member->is_filtered
      || !elector_member_has_log (member) || end <= tenure->start)
    return FALSE;
  *second = (ElectorSecondLeader) { tenure->leader,
                                    tenure->elected,
                                    tenure->rival,
                                    tenure->term,
                                    find_end (elector_cluster_get_member (cluster, tenure->leader), tenure->start,
                                              tenure->step_down),
                                    FALSE };
  if (tenure->elected->term != 0 && tenure->term == leader->term && tenure->era == leader->era)
    second->rival = leader->elected;
  if (second->rival != NULL)
    return end == G_MAXINT64 || elector_member_runs_at (member, tenure->start);
  if (cluster->system->election != ELECTOR_ELECTION_MONITOR || tenure->is_monitored
      || !is_watched (cluster, leader, tenure->start))
    return FALSE;
  failover = find_report (cluster, ELECTOR_FACT_BIT (LEADER), leader->leader, tenure->start, second->to);
  return end >= second->to || (failover != NULL && failover->peer != tenure->leader);
}

/* Returns the member that has a leader's log. A server need not log its own address, so that may be the only
 * unidentified log whose process started as a leader, and still is one at a time. */
guint
elector_cluster_find_leader_log (const ElectorCluster *cluster, guint leader, gint64 time)
{
  guint found = 0, n_found = 0;

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      const ElectorMemberProcess *process = elector_member_find_process (member, time);

      if (process != NULL && process->primary != NULL && elector_cluster_may_be_same (cluster, i, leader)
          && elector_member_find_first (member, ELECTOR_FACT_BIT (ROLE), process->first->time, time) == NULL)
        {
          found = i;
          n_found++;
        }
    }
  return n_found == 1 ? found : leader;
}

/* When the last of the monitors that missed a leader before its replacement did so. G_MININT64: none did. */
typedef struct
{
  gint64 reported;
  gint64 earliest; /* A pause delays a monitor's report, so here the pause counts instead. */
} LastTimeout;

static LastTimeout
find_last_timeout (const ElectorCluster *cluster, guint leader, gint64 promotion)
{
  LastTimeout last = { G_MININT64, G_MININT64 };

  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      const ElectorFact *timeout =
          member->is_observer ? elector_member_find_monitor_timeout (member, leader, promotion - 1) : NULL;
      const ElectorFact *pause;

      if (timeout == NULL)
        continue;
      pause = elector_member_find_last (member, ELECTOR_FACT_BIT (PAUSE), timeout->time - TILT_TIME, timeout->time);
      last.reported = MAX (last.reported, timeout->time);
      last.earliest = MAX (last.earliest, pause != NULL ? pause->time : timeout->time);
    }
  return last;
}

/* Whether a monitor's whole log shows that it still reached a leader which the other monitors had missed. The monitor
 * never misses that leader, although it was able to report a failure. There are two ways to show that:
 *
 * - On the leader's side of a partition, it misses a replica when the others miss the leader. It learns of the
 *   promotion late or never.
 * - Otherwise it learns of the promotion at once. By then it has run, without a pause, for long enough to miss the
 *   leader too. Its timeout may be longer than theirs, so it must not miss that server afterwards either. */
static gboolean
is_witness (const ElectorMember *monitor, guint leader, LastTimeout missed, gint64 promotion)
{
  const ElectorFactKinds views = ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACTS_PROCESS_END;
  gint64 due = promotion + 2 * ELECTOR_MONITOR_SPREAD;
  const ElectorFact *view = elector_member_find_last (monitor, views, G_MININT64, due);
  const ElectorFact *next = elector_member_find_first (monitor, views, due, G_MAXINT64);

  if (!monitor->is_observer || monitor->is_filtered || view == NULL || view->kind != ELECTOR_FACT_LEADER)
    return FALSE;
  if (view->peer == leader)
    return (next == NULL || next->kind != ELECTOR_FACT_TIMEOUT)
           && elector_member_find_first (monitor, ELECTOR_FACT_BIT (SILENT), missed.reported - ELECTOR_MONITOR_SPREAD,
                                         due)
                  != NULL;
  next = view;
  view = elector_member_find_last (monitor, views, G_MININT64, next->time - 1);
  if (view == NULL || view->kind != ELECTOR_FACT_LEADER || view->peer != leader || view->time > missed.earliest
      || next->time < missed.earliest + ELECTOR_MONITOR_SPREAD
      || elector_member_find_first (monitor, ELECTOR_FACT_BIT (PAUSE), missed.earliest - TILT_TIME, due) != NULL)
    return FALSE;
  for (guint i = elector_member_seek (monitor, next->time); i < monitor->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (monitor, i);

      if (fact->peer == leader && fact->kind != ELECTOR_FACT_MEMBER)
        return fact->kind != ELECTOR_FACT_SILENT;
    }
  return TRUE;
}

/* Whether a leader that the monitors missed was still running after the promotion; if so, bounds second. Silence proves
 * nothing, and nor does an arbitrary line, which a child process may write. It takes a witness, or a line in which the
 * same process loses a replica or is demoted. */
static gboolean
outlives_promotion (const ElectorCluster *cluster, gint64 promotion, ElectorSecondLeader *second)
{
  const ElectorFactKinds ends = ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACTS_PROCESS_END;
  const ElectorMember *log =
      elector_cluster_get_member (cluster, elector_cluster_find_leader_log (cluster, second->member, promotion));
  const ElectorFact *own = elector_member_find_first (
      log, ends | ELECTOR_FACT_BIT (ERROR) | ELECTOR_FACT_BIT (DISCONNECTED), promotion, second->to);
  const ElectorFact *contact =
      find_report (cluster, ELECTOR_FACT_BIT (REACHABLE), second->member, promotion, second->to);
  const ElectorFact *bounds[] = {
    elector_member_find_first (log, ends, promotion, second->to),
    find_report (cluster, ELECTOR_FACT_BIT (LED) | ELECTOR_FACT_BIT (TIMEOUT), second->member,
                 promotion + 2 * ELECTOR_MONITOR_SPREAD, second->to),
    contact != NULL ? find_report (cluster, ELECTOR_FACT_BIT (SILENT), second->member, contact->time, second->to)
                    : NULL,
  };
  LastTimeout missed = find_last_timeout (cluster, second->member, promotion);
  gboolean is_logged = elector_member_find_process (log, promotion) != NULL && !log->is_filtered;
  gboolean is_running = is_logged && own != NULL
                        && (elector_fact_is (own, ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (DISCONNECTED))
                            || elector_fact_has (own, ELECTOR_FACT_IS_ABSENT));

  for (guint i = 1; i <= cluster->members->len && missed.reported != G_MININT64 && !is_running; i++)
    is_running = is_witness (elector_cluster_get_member (cluster, i), second->member, missed, promotion);
  if (!is_running || elector_member_is_stopping (log, promotion) || find_end (log, promotion, NULL) <= promotion)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (bounds); i++)
    if (bounds[i] != NULL)
      second->to = MIN (second->to, bounds[i]->time);

  /* Once the partition has healed, only its own log shows that it was not demoted. */
  return second->to != G_MAXINT64 || contact == NULL || is_logged;
}

/* Whether monitors have replaced a leader, and no line shows what became of it: neither that it ran on, nor that it
 * was demoted, ended, refused a connection or answered a monitor again. It may then be dead, frozen or cut off, and in
 * the last two cases it still takes itself for the leader. Unless some monitor's log is whole, those lines may only
 * have been filtered out. */
gboolean
elector_tenure_may_continue (const ElectorTenure *self, const ElectorTenure *next, const ElectorCluster *cluster)
{
  const ElectorFactKinds answers = ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (LED) | ELECTOR_FACT_BIT (RESTARTED);
  const ElectorMember *log =
      elector_cluster_get_member (cluster, elector_cluster_find_leader_log (cluster, self->leader, next->start));
  gint64 missed = find_last_timeout (cluster, self->leader, next->start).reported;
  gboolean is_covered = FALSE;

  if (missed == G_MININT64 || next->is_configured || next->is_new_run || self->overlaps_next
      || find_end (log, self->start, self->step_down) != G_MAXINT64
      || elector_member_find_first (log, ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACTS_PROCESS_END, missed, G_MAXINT64)
             != NULL
      || find_report (cluster, answers, self->leader, next->start, G_MAXINT64) != NULL)
    return FALSE;
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      const ElectorFact *error = elector_member_find_last (
          member, ELECTOR_FACT_BIT (ERROR), missed - cluster->product->defaults[ELECTOR_SETTING_TIMEOUT], next->start);

      if (error != NULL && elector_fact_has (error, ELECTOR_FACT_IS_REFUSED))
        return FALSE;
      is_covered |= member->is_observer && elector_member_has_whole_log (member, next->start);
    }
  return is_covered;
}

/* Monitors promote the successor first, and demote the old leader later. That is second in between if the process that
 * led logs its demotion, or a monitor does. If no monitor had missed it, a whole log that reaches the promotion is
 * enough, and the first report of its silence bounds the time. Otherwise lines must show that it kept running. */
static void
add_replaced (const ElectorCluster *cluster, ElectorTenure *tenure, const ElectorTenure *next, GArray *seconds)
{
  const ElectorMember *member = elector_cluster_get_member (cluster, tenure->leader);
  ElectorSecondLeader second = { .member = tenure->leader,
                                 .claim = next->claim,
                                 .to = find_end (member, tenure->start, tenure->step_down) };

  if (next->leader == tenure->leader || next->is_inherited || next->is_configured || next->is_new_run
      || second.to <= next->start)
    return;
  second.may_be_shorter = !is_watched (cluster, tenure, next->start);
  if (member->is_filtered || tenure->step_down == NULL || tenure->step_down->kind != ELECTOR_FACT_ROLE)
    {
      const ElectorFact *end = find_report (cluster, ELECTOR_FACT_BIT (LED) | ELECTOR_FACT_BIT (SILENT), tenure->leader,
                                            next->start, second.to);

      if ((end != NULL && end->kind == ELECTOR_FACT_LED)
          || (!second.may_be_shorter && !member->is_filtered
              && elector_member_runs_at (member, next->start - PROMOTION_TIME)))
        {
          second.to = end != NULL ? end->time : second.to;
          second.may_be_shorter |= end == NULL;
        }
      else if (!outlives_promotion (cluster, next->start, &second))
        return;
    }
  tenure->overlaps_next = TRUE;
  g_array_append_val (seconds, second);
}

/* A process that restarts as a leader during another member's tenure is second until it takes another role. */
static void
add_restarts (const ElectorCluster *cluster, const ElectorMember *member, const GPtrArray *all, GArray *seconds)
{
  const ElectorTenure *const *tenures = (const ElectorTenure *const *) all->pdata;

  for (guint i = 1; i < member->processes->len && !member->is_filtered; i++)
    {
      const ElectorMemberProcess *process = elector_member_get_process (member, i);
      ElectorSecondLeader second = { .member = process->first->member, .claim = process->primary };
      guint n = second.claim != NULL ? ELECTOR_BISECT (j, 0, all->len, tenures[j]->start <= second.claim->time) : 0;

      if (n == 0 || tenures[n - 1]->leader == second.claim->member)
        continue;

      /* The leader itself has restarted, and its log lacks its address. */
      if (n < all->len && tenures[n]->leader == tenures[n - 1]->leader
          && elector_cluster_find_leader_log (cluster, tenures[n]->leader, tenures[n]->start) == second.member)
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
    add_restarts (cluster, elector_cluster_get_member (cluster, i), tenures, seconds);
  for (guint i = 1; i < tenures->len && cluster->system->election == ELECTOR_ELECTION_MONITOR; i++)
    add_replaced (cluster, tenures->pdata[i - 1], tenures->pdata[i], seconds);
  for (guint i = 0; i < seconds->len; i++)
    {
      ElectorSecondLeader *second = &g_array_index (seconds, ElectorSecondLeader, i);

      second->may_be_shorter |=
          find_report (cluster, ELECTOR_FACT_BIT (SILENT), second->member, second->claim->time, second->to) != NULL;
    }
  return seconds;
}
