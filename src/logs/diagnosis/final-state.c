/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/final-state.h"

#include "logs/import/operations.h"

/* Whether a member is at either end of a link between members that is broken at the end. */
static gboolean
has_broken_link (const ElectorFinalState *self, guint member)
{
  for (guint i = 0; i < self->faults.links->len; i++)
    {
      const ElectorBrokenLink *link = self->faults.links->pdata[i];

      if (link->peer == member || (link->member == member && link->peer != ELECTOR_STORE_PEER))
        return TRUE;
    }
  return FALSE;
}

/* Whether a member is missed over a link that is not known to be cut, so that it may be dead. */
static gboolean
is_missed (const ElectorFinalState *self, guint member)
{
  for (guint i = 0; i < self->faults.links->len; i++)
    {
      const ElectorBrokenLink *link = self->faults.links->pdata[i];

      if (link->peer == member && !link->is_cut)
        return TRUE;
    }
  return FALSE;
}

static gboolean
has_gathered_followers (const ElectorMember *member, gint64 since)
{
  for (guint i = elector_member_seek (member, since); i < member->facts->len; i++)
    if (elector_fact_has (elector_member_get_fact (member, i), ELECTOR_FACT_IS_LEADER)
        && elector_fact_shows_followers (elector_member_get_fact (member, i)))
      return TRUE;
  return FALSE;
}

/* Whether a winner has not yet logged that it has followers, although other winners in these logs have. */
static gboolean
awaits_followers (const ElectorCluster *cluster, const ElectorTenure *tenure)
{
  if (tenure->elected == NULL || cluster->system->election != ELECTOR_ELECTION_VOTE
      || !elector_log_system_logs (cluster->system, ELECTOR_FACT_ERROR, ELECTOR_FACT_IS_UNRENEWED)
      || has_gathered_followers (elector_cluster_get_member (cluster, tenure->leader), tenure->elected->time))
    return FALSE;
  for (guint i = 1; i <= cluster->members->len; i++)
    if (has_gathered_followers (elector_cluster_get_member (cluster, i), G_MININT64))
      return TRUE;
  return FALSE;
}

/* The last leader still leads unless it stepped down, is down, or was lost in the last incident. That is confirmed if
 * no log can hide a change, or its own unfiltered log shows its election; and if no peer has lost contact with it. */
static void
find_leader (ElectorFinalState *self, const ElectorClusterReport *report)
{
  const ElectorLeadership *leadership = report->leadership;
  const ElectorTenure *last =
      leadership->tenures->len > 0 ? leadership->tenures->pdata[leadership->tenures->len - 1] : NULL;
  const ElectorMember *member = last != NULL ? elector_cluster_get_member (report->cluster, last->leader) : NULL;
  const ElectorMemberProcess *process = member != NULL ? elector_member_find_process (member, G_MAXINT64) : NULL;

  if (member == NULL || last->step_down != NULL || elector_member_find_absence (member, leadership->last) != NULL
      || self->outage != NULL)
    return;
  self->leader = last->leader;
  self->is_confirmed =
      (leadership->is_known_throughout || ((last->elected != NULL || last->is_continued) && !member->is_filtered))
      && (process == NULL || !process->may_have_ended) && !is_missed (self, last->leader)
      && !awaits_followers (report->cluster, last);
}

/* Whether a peer has lost contact with a member. While there is a leader, a follower's timeout may be its own fault. */
static gboolean
has_lost_contact (const ElectorFinalState *self, const ElectorMember *member)
{
  return member->lost_contact != NULL
         && (self->leader == 0 || member->lost_contact->member == self->leader
             || elector_fact_has (member->lost_contact, ELECTOR_FACT_IS_REFUSED));
}

/* Whether a member times out again and again on the leader, whom it only recalls in between. */
static gboolean
keeps_timing_out (const ElectorFinalState *self, const ElectorLeadership *leadership, guint member)
{
  const ElectorBrokenLink *link =
      elector_links_lookup (leadership->links, member, self->leader, G_MAXINT64, G_MAXINT64);

  return self->leader != 0 && link != NULL && link->is_retried && link->last->kind == ELECTOR_FACT_TIMEOUT
         && link->last->time - link->first->time > elector_timers_find (leadership->timers, leadership->last)->timeout;
}

/* Whether the leader still complains about a member at the last line. */
static gboolean
is_missed_by_leader (const ElectorFinalState *self, const ElectorLeadership *leadership, guint member)
{
  const ElectorBrokenLink *link =
      elector_links_lookup (leadership->links, self->leader, member, G_MAXINT64, G_MAXINT64);

  return link != NULL && (link->state == ELECTOR_LINK_BROKEN || link->is_answered)
         && link->last->time > link->stale_until && (link->is_lasting || link->last != link->first);
}

static gboolean
is_heard_since_last_line (const ElectorCluster *cluster, guint member)
{
  const ElectorMemberProcess *process =
      elector_member_find_process (elector_cluster_get_member (cluster, member), G_MAXINT64);

  return process != NULL && elector_cluster_has_heard (cluster, member, process->last_seen + ELECTOR_SEC);
}

static gboolean
is_listed_pair (const ElectorFinalState *self, guint one, guint other)
{
  for (guint i = 0; i < self->faults.links->len; i++)
    {
      const ElectorBrokenLink *link = self->faults.links->pdata[i];

      if ((link->member == one && link->peer == other) || (link->member == other && link->peer == one))
        return TRUE;
    }
  return FALSE;
}

/* Whether another member misses a member to the end, no listed link between the two explains that, and the member has
 * logged nothing since. A cut link to a third member says nothing about whether it still runs. */
static gboolean
has_unexplained_complaint (const ElectorFinalState *self, const ElectorLeadership *leadership, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (leadership->cluster, number);

  for (guint i = 1; i <= leadership->cluster->members->len; i++)
    {
      const ElectorBrokenLink *link = elector_links_lookup (leadership->links, i, number, G_MAXINT64, G_MAXINT64);

      if (link != NULL && link->is_lasting && !is_listed_pair (self, i, number)
          && elector_member_find_sign_of_life (member, link->first->time, leadership->last) == NULL)
        return TRUE;
    }
  return FALSE;
}

/* Whether most monitors miss a member at the last line. A few may only be cut off from it. There may be more
 * monitors than logs, and a deployment has at least three. */
static gboolean
is_missed_by_monitors (const ElectorLeadership *leadership, guint number)
{
  guint n_monitors = 0;
  guint n_known = 3;
  guint n_missing = 0;

  for (guint i = 1; i <= leadership->cluster->members->len; i++)
    if (elector_cluster_get_member (leadership->cluster, i)->is_observer)
      {
        const ElectorBrokenLink *link = elector_links_lookup (leadership->links, i, number, G_MAXINT64, G_MAXINT64);
        const ElectorMonitorView *view = elector_monitor_views_lookup (leadership->monitor_views, i, G_MAXINT64);

        n_monitors++;
        if (view != NULL)
          n_known = MAX (n_known, view->n_known);
        n_missing += link != NULL && link->state == ELECTOR_LINK_BROKEN;
      }
  return leadership->cluster->system->election == ELECTOR_ELECTION_MONITOR && 2 * n_missing > MAX (n_monitors, n_known);
}

/* Whether a voter has had no leader for longer than an election takes, although the cluster has one. */
static gboolean
lacks_leader (const ElectorFinalState *self, const ElectorClusterReport *report, guint number)
{
  const ElectorLeadership *leadership = report->leadership;
  gboolean is_led = self->leader != 0 || (self->outage == NULL && report->cluster->peers_quiet_until != 0);

  return is_led && elector_member_is_voter_at (elector_cluster_get_member (report->cluster, number), leadership->last)
         && (elector_node_set_has (&leadership->leaderless, number) || keeps_timing_out (self, leadership, number));
}

/* Whether a member that is not known to be down does not respond: others miss it, an open outage lacks it, or it fell
 * silent without a leader. A listed link may explain each of these. */
static gboolean
is_unresponsive (const ElectorFinalState *self, const ElectorClusterReport *report, guint number)
{
  const ElectorLeadership *leadership = report->leadership;
  const ElectorMember *member = elector_cluster_get_member (report->cluster, number);
  const ElectorVacancy *vacancy = self->outage != NULL ? self->outage->vacancy : NULL;
  gboolean is_planned = elector_member_find_operation (member, G_MAXINT64, G_MAXINT64) != NULL;
  gboolean is_lacking = vacancy != NULL && elector_vacancy_is_outage (vacancy)
                        && vacancy->before->outage.to == G_MAXINT64
                        && elector_node_set_has (&vacancy->before->outage.absent, number);
  gboolean is_unexplained = has_unexplained_complaint (self, leadership, number);

  /* The member may be the unnamed leader, and those that miss it may be cut off. */
  if (vacancy != NULL && vacancy->recovery != NULL)
    return FALSE;

  /* A replaced leader of unknown fate has advice of its own: it must not accept writes. */
  if (number == self->unaccounted)
    is_unexplained = FALSE;
  if (has_broken_link (self, number) && !is_unexplained)
    return FALSE;
  return has_lost_contact (self, member) || is_lacking
         || (lacks_leader (self, report, number) && !is_heard_since_last_line (report->cluster, number))
         || (!is_planned && is_missed_by_leader (self, leadership, number))
         || (!is_planned && is_unexplained && is_missed_by_monitors (leadership, number));
}

/* A member without a leader campaigns as long as it logs. It has fallen silent if it logs nothing for longer than its
 * peers need to miss it. */
static void
add_member (ElectorFinalState *self, const ElectorClusterReport *report, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (report->cluster, number);
  const ElectorOperation *operation = elector_member_find_operation (member, G_MAXINT64, G_MAXINT64);
  const ElectorMemberProcess *process = elector_member_find_process (member, G_MAXINT64);
  gint64 last = report->leadership->last;
  ElectorTime timeout = elector_timers_find (report->leadership->timers, last)->timeout;
  gboolean is_removed = operation != NULL && operation->is_removal;
  gboolean may_have_restarted = process != NULL && process->end != NULL && process->down_to == process->down_from;
  gboolean is_silent =
      elector_member_find_sign_of_life (member, last - elector_links_get_detection_time (timeout), last) == NULL;

  if (may_have_restarted && report->cluster->system->has_fixed_members && !is_removed)
    elector_node_set_add (&self->exited, number);
  if (elector_member_find_absence (member, G_MAXINT64 - 1) != NULL)
    {
      elector_node_set_add (&self->faults.down, number);
      if (is_removed)
        elector_node_set_add (&self->removed, number);
    }
  else if (number == self->leader)
    self->is_confirmed = self->is_confirmed && (member->lost_contact == NULL || has_broken_link (self, number));
  else if (lacks_leader (self, report, number) && !is_silent)
    elector_node_set_add (&self->campaigning, number);
  else if (is_unresponsive (self, report, number))
    elector_node_set_add (&self->faults.unresponsive, number);
}

/* A leader is not confirmed if the faults leave no member a majority. */
void
elector_final_state_init (ElectorFinalState *self, const ElectorClusterReport *report)
{
  g_autoptr (GPtrArray) links = elector_leadership_list_links (report->leadership);
  const GArray *seconds = report->leadership->second_leaders;
  const ElectorIncident *last =
      report->incidents->len > 0 ? elector_cluster_report_get_incident (report, report->incidents->len - 1) : NULL;

  *self = (ElectorFinalState) { .faults.links = g_ptr_array_new () };
  for (guint i = 0; i < links->len; i++)
    if (((const ElectorBrokenLink *) links->pdata[i])->to == G_MAXINT64)
      g_ptr_array_add (self->faults.links, links->pdata[i]);
  if (last != NULL && last->vacancy->after == NULL)
    self->outage = last;
  if (last != NULL && last->may_still_lead)
    self->unaccounted = last->vacancy->before->leader;
  find_leader (self, report);
  for (guint i = 0; i < seconds->len; i++)
    if (g_array_index (seconds, ElectorSecondLeader, i).to == G_MAXINT64)
      elector_node_set_add (&self->second_leaders, g_array_index (seconds, ElectorSecondLeader, i).member);
  for (guint i = 1; i <= report->cluster->members->len; i++)
    add_member (self, report, i);
  if (self->is_confirmed && elector_final_state_find_repairs (self, report, NULL) > 0)
    self->is_confirmed = FALSE;
}

void
elector_final_state_clear (ElectorFinalState *self)
{
  g_ptr_array_unref (self->faults.links);
}

gboolean
elector_final_state_needs_action (const ElectorFinalState *self, const ElectorCluster *cluster)
{
  return self->outage != NULL || self->unaccounted != 0 || self->second_leaders.n > 0 || self->campaigning.n > 0
         || self->faults.links->len > 0 || self->faults.unresponsive.n > 0
         || (cluster->system->has_fixed_members && self->faults.down.n > self->removed.n);
}

/* --- The majority --- */

/* The voters at the last line. */
typedef struct
{
  ElectorNodeSet known;
  ElectorNodeSet running;
  ElectorNodeSet *cut; /* by member: the peers to which its link is cut */
} Voters;

/* Returns how many running voters one of them reaches, itself included. */
static guint
count_reached (const Voters *self, guint member)
{
  guint n = self->running.n;

  for (guint i = 0; i < G_N_ELEMENTS (self->running.bits); i++)
    n -= (guint) __builtin_popcount (self->running.bits[i] & self->cut[member].bits[i]);
  return n;
}

/* A voter can be elected if it reaches a majority, and a link counts only if it works in both directions. Voters that
 * no line names are taken to be running. One repair adds one voter to those that a candidate reaches. So it is enough
 * only if that candidate lacks one. */
guint
elector_final_state_find_repairs (const ElectorFinalState *self, const ElectorClusterReport *report,
                                  ElectorClusterFaults *ways)
{
  const ElectorCluster *cluster = report->cluster;
  g_autofree ElectorNodeSet *cut = g_new0 (ElectorNodeSet, cluster->members->len + 1);
  Voters voters = { .cut = cut };
  guint n_voters = 0, n_needed = 0, most = 0;

  for (guint i = 1; i <= cluster->members->len; i++)
    if (elector_member_is_voter_at (elector_cluster_get_member (cluster, i), report->leadership->last))
      {
        elector_node_set_add (&voters.known, i);
        if (!elector_node_set_has (&self->faults.down, i) && !elector_node_set_has (&self->faults.unresponsive, i))
          elector_node_set_add (&voters.running, i);
      }
  for (guint i = 0; i < self->faults.links->len; i++)
    {
      const ElectorBrokenLink *link = self->faults.links->pdata[i];

      elector_node_set_add (&cut[link->member], link->peer);
      elector_node_set_add (&cut[link->peer], link->member);
    }
  n_voters = MAX (voters.known.n, elector_cluster_count_voters_at (cluster, report->leadership->last));
  n_needed = n_voters / 2 + 1 - MIN (n_voters / 2 + 1, n_voters - voters.known.n);
  for (guint i = 1; i <= cluster->members->len; i++)
    most = elector_node_set_has (&voters.running, i) ? MAX (most, count_reached (&voters, i)) : most;
  if (cluster->system->election != ELECTOR_ELECTION_VOTE || most >= n_needed)
    return 0;
  if (ways == NULL || n_needed - most > 1)
    return n_needed - most;
  for (guint i = 1; i <= cluster->members->len; i++)
    if (elector_node_set_has (&voters.known, i) && !elector_node_set_has (&voters.running, i))
      elector_node_set_add (elector_node_set_has (&self->faults.down, i) ? &ways->down : &ways->unresponsive, i);
  for (guint i = 0; i < self->faults.links->len; i++)
    {
      const ElectorBrokenLink *link = self->faults.links->pdata[i];

      if (elector_node_set_has (&voters.running, link->member) && elector_node_set_has (&voters.running, link->peer)
          && MAX (count_reached (&voters, link->member), count_reached (&voters, link->peer)) == most)
        g_ptr_array_add (ways->links, self->faults.links->pdata[i]);
    }
  return n_needed - most;
}
