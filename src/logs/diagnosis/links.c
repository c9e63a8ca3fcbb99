/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/links.h"

#include "logs/diagnosis/continuity.h"
#include "logs/import/operations.h"
#include "trace/elector-trace.h"

/* A member that wakes from a freeze has logged its overdue complaints, and is heard again, within this time. */
#define RECONNECT_TIME (2 * ELECTOR_SEC)

#define CONTACTS (ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (LEADER))

/* etcd probes each peer this often, and calls a peer unhealthy until the first probe has succeeded. */
#define PROBE_INTERVAL (4 * ELECTOR_SEC)

/* Both ends of a link may notice one fault this far apart, in either order. */
#define JITTER (ELECTOR_SEC / 2)

/* So many short cuts within this time before and after an event point to packet loss. */
#define SHORT_CUTS_MIN 4
#define SHORT_CUTS_WINDOW (300 * ELECTOR_SEC)

typedef struct
{
  const ElectorCluster *cluster;
  GPtrArray *tenures;
  GArray *timers;
  GArray *links;
  gint64 last;                     /* the time of the last line */
  gboolean logs_contact;           /* The format has a line for renewed contact. */
  gboolean has_lasting_complaints; /* It also has a complaint that lasts until that line. */
  gboolean lacks_leader; /* The member whose log is being read has missed its leader, and has found none since. */
  guint followed;        /* the last leader that it has named */
} Finder;

/* The complaints of one member about one peer, while its log is read. */
typedef struct
{
  ElectorBrokenLink link; /* Its first line is NULL between complaints. */
  gboolean is_awaited;    /* The member will log when it hears the peer, even if that restarts meanwhile. */
  gint64 probed_until;    /* Up to this time, a complaint without an error may precede the first probe. */
  gint64 pending_until;   /* It has dropped its complaint unchecked, and would repeat it by this time; or 0. */
} Complaints;

static const ElectorMember *
get_member (const Finder *self, guint number)
{
  return elector_cluster_get_member (self->cluster, number);
}

static ElectorTime
get_timeout (const Finder *self, gint64 time)
{
  return elector_timers_find (self->timers, time)->timeout;
}

static ElectorTime
get_patience (const Finder *self, gint64 time)
{
  return elector_links_get_detection_time (get_timeout (self, time));
}

static guint
count_tenures (const Finder *self, gint64 time)
{
  return ELECTOR_BISECT (i, 0, self->tenures->len, ((ElectorTenure *) self->tenures->pdata[i])->start <= time);
}

/* Returns the latest leader at a time, or 0 if it has stepped down. */
static guint
find_leader (const Finder *self, gint64 time)
{
  guint n = count_tenures (self, time);
  const ElectorTenure *tenure = self->tenures->len > 0 ? self->tenures->pdata[MAX (n, 1) - 1] : NULL;

  if (tenure == NULL || (n == 0 && !tenure->is_inherited))
    return 0;
  return tenure->step_down == NULL || tenure->step_down->time > time ? tenure->leader : 0;
}

/* Whether the writer's log would show the end of a complaint. The format declares that, and a monitor states each
 * change exactly once. A filter may have removed that line. */
static gboolean
lasts_until_contact (const ElectorFact *complaint, const ElectorCluster *cluster)
{
  const ElectorMember *writer = elector_cluster_get_member (cluster, complaint->member);

  return !writer->is_filtered
         && (elector_fact_proves (complaint, ELECTOR_LINE_PROOF_UNTIL_CONTACT)
             || (cluster->system->election == ELECTOR_ELECTION_MONITOR && writer->is_observer));
}

/* Any other complaint repeats while it is true, but more rarely in a system that logs renewed contact. */
ElectorTime
elector_complaint_get_validity (const ElectorFact *complaint, const ElectorCluster *cluster, ElectorTime timeout)
{
  const ElectorMember *writer = elector_cluster_get_member (cluster, complaint->member);
  ElectorTime usual = 2 * timeout + ELECTOR_REPORT_INTERVAL;

  if (lasts_until_contact (complaint, cluster))
    return G_MAXINT64;
  if ((writer->kinds & ELECTOR_FACT_BIT (REACHABLE)) == 0
      || (complaint->peer != 0
          && !elector_member_has_whole_log (elector_cluster_get_member (cluster, complaint->peer), complaint->time)))
    return usual;
  return complaint->kind == ELECTOR_FACT_DISCONNECTED ? G_MAXINT64 : MAX (usual, ELECTOR_BACKOFF_MAX);
}

static int
compare_links (gconstpointer a, gconstpointer b)
{
  const ElectorBrokenLink *one = a, *other = b;

  if (one->member != other->member || one->peer != other->peer)
    return one->member != other->member ? (int) one->member - (int) other->member : (int) one->peer - (int) other->peer;
  return (one->to > other->to) - (one->to < other->to);
}

const ElectorBrokenLink *
elector_links_lookup (const GArray *links, guint member, guint peer, gint64 from, gint64 to)
{
  const ElectorBrokenLink *all = (gconstpointer) links->data;
  const ElectorBrokenLink key = { member, peer, .to = from };
  guint i = ELECTOR_BISECT (k, 0, links->len, compare_links (&all[k], &key) < 0);

  return i < links->len && all[i].member == member && all[i].peer == peer && all[i].first->time <= to ? &all[i] : NULL;
}

gboolean
elector_links_have_monitor_majority (const GArray *links, const ElectorCluster *cluster, const ElectorBrokenLink *link)
{
  int margin = 0;

  for (guint i = 1; cluster->system->election == ELECTOR_ELECTION_MONITOR && i <= cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (cluster, i);
      gboolean sees_peer = elector_member_has_whole_log (member, link->first->time)
                           && elector_member_find_absence (member, link->last->time) == NULL
                           && elector_links_lookup (links, i, link->peer, link->first->time, link->to) == NULL;

      margin += !member->is_observer ? 0 : sees_peer ? 1 : -1;
    }
  return margin > 0;
}

/* --- The complaints of one member --- */

/* Returns when the process that runs at a time ends or is replaced, or G_MAXINT64. */
static gint64
find_exit (const ElectorMember *member, gint64 time)
{
  const ElectorMemberProcess *process = elector_member_find_process (member, time);
  const ElectorMemberProcess *next = elector_member_find_next_process (member, time);

  return process != NULL && process->down_from > time ? process->down_from
         : next != NULL                               ? next->first->time
                                                      : G_MAXINT64;
}

/* Silence does not end a member's lack of a leader. So where a member logs that it has found one, its complaints hold
 * until then. Elsewhere they hold until its next attempt is overdue. */
static ElectorTime
get_validity (const Finder *self, const ElectorBrokenLink *link)
{
  ElectorTime validity =
      elector_complaint_get_validity (link->last, self->cluster, get_timeout (self, link->last->time));

  if (link->is_lasting || (link->is_retried && elector_cluster_needs_leader_to_follow (self->cluster)))
    return G_MAXINT64;
  return link->is_retried ? MAX (validity, ELECTOR_BACKOFF_MAX) : validity;
}

/* Returns the peer's process at a time if it has started since a lasting complaint; or NULL. A refused or closed
 * connection was about the previous process, and not about the link. */
static const ElectorMemberProcess *
find_restart (const Finder *self, const ElectorBrokenLink *link, gint64 time)
{
  const ElectorMemberProcess *process = NULL;

  if (link->peer != ELECTOR_STORE_PEER && link->is_lasting && !link->is_answered)
    process = elector_member_find_process (get_member (self, link->peer), time);
  return process != NULL && process->first->time > link->last->time ? process : NULL;
}

/* Whether a link is still broken after the peer's restart: the member runs on for longer than it needs to reach the new
 * process, and logs no contact before a time. Its last lines before that time may already belong to the contact. */
static gboolean
outlasts_restart (const Finder *self, const ElectorBrokenLink *link, const ElectorMemberProcess *restart, gint64 time)
{
  gint64 due = restart->ready + get_patience (self, restart->ready);
  gint64 end = MIN (time, self->last);

  return due < end
         && elector_member_find_sign_of_life (get_member (self, link->member), due, end - RECONNECT_TIME) != NULL;
}

/* Whether the logs end after the peer's restart without any contact, but too soon to show that the link is broken. */
static gboolean
is_undecided_after_restart (const Finder *self, const ElectorBrokenLink *link)
{
  const ElectorMemberProcess *restart = find_restart (self, link, G_MAXINT64);

  return restart != NULL && !outlasts_restart (self, link, restart, G_MAXINT64);
}

/* Returns when the exit of the peer ends a link, given that no contact is logged before a time. A peer that restarts
 * behind a cut does not end it, unless contact follows soon. */
static gint64
find_peer_exit (const Finder *self, const ElectorBrokenLink *link, gint64 time)
{
  const ElectorMember *peer = get_member (self, link->peer);
  const ElectorMemberProcess *restart = find_restart (self, link, time);

  if (restart != NULL && (time == G_MAXINT64 || outlasts_restart (self, link, restart, time)))
    return find_exit (peer, restart->ready);
  return find_exit (peer, link->last->time);
}

/* Returns up to when a link stays broken without a further line, but no later than a time. */
static gint64
find_end (const Finder *self, const ElectorBrokenLink *link, gint64 time)
{
  gint64 since = link->last->time;
  gint64 end = MIN (time, find_exit (get_member (self, link->member), since));

  if (link->peer != ELECTOR_STORE_PEER)
    end = MIN (end, find_peer_exit (self, link, time));
  return MIN (end, self->last) - since <= get_validity (self, link) ? end : since;
}

/* Ends a link at a time at the latest, where it has the given state. If it has ended before, its state is unknown. It
 * is also unknown in a system that logs no renewed contact: there, a complaint may stop while the link stays broken. A
 * prober may repeat its last error for a while after the peer is back. */
static void
end_link (const Finder *self, ElectorBrokenLink *link, gint64 time, ElectorLinkOutcome state)
{
  if (link->first == NULL)
    return;
  link->to = link->to == G_MAXINT64 || link->is_lasting || link->is_dropped
                 ? find_end (self, link, MIN (time, link->to))
                 : link->last->time;
  link->state = self->logs_contact && link->to == time ? state : ELECTOR_LINK_UNKNOWN;
  g_array_append_vals (self->links, link, 1);
  *link = (ElectorBrokenLink) { .stale_until = MIN (link->to, self->last) + ELECTOR_REPORT_INTERVAL };
}

/* A request from the peer does not show that the member's own requests arrive. So in a system that does not log when
 * they do, a complaint goes on if the member soon repeats it. */
static void
hear (const Finder *self, Complaints *complaints, const ElectorFact *line)
{
  ElectorBrokenLink *link = &complaints->link;

  if (!self->logs_contact && link->first != NULL && link->last->kind == ELECTOR_FACT_SILENT && !link->is_answered
      && link->to == G_MAXINT64 && line->kind == ELECTOR_FACT_ANSWER)
    {
      link->to = line->time;
      link->is_dropped = TRUE;
      return;
    }
  end_link (self, link, line->time, ELECTOR_LINK_REPAIRED);
  if (line->kind == ELECTOR_FACT_REACHABLE && self->has_lasting_complaints)
    complaints->probed_until = line->time + PROBE_INTERVAL;
  complaints->is_awaited = FALSE;
}

static void
complain (const Finder *self, Complaints *all, guint peer, const ElectorFact *line)
{
  ElectorBrokenLink *link = &all[peer].link;

  if (peer == line->member || elector_member_is_stopping (get_member (self, line->member), line->time))
    return;
  if (link->first != NULL
      && ((!link->is_lasting && link->last->time <= link->stale_until
           && line->time > link->stale_until + get_patience (self, line->time))
          || find_end (self, link, line->time) < line->time || line->time - get_patience (self, line->time) > link->to))
    end_link (self, link, line->time, ELECTOR_LINK_UNKNOWN);
  if (link->first == NULL)
    *link = (ElectorBrokenLink) { line->member, peer, line, .from = line->time, .stale_until = link->stale_until };
  all[peer].is_awaited |= lasts_until_contact (line, self->cluster);
  all[peer].pending_until = 0;
  link->is_lasting = all[peer].is_awaited;
  if (link->is_lasting && self->has_lasting_complaints)
    link->stale_until = 0;
  else if (line == link->first && line->kind == ELECTOR_FACT_SILENT && line->reason == 0)
    link->stale_until = MAX (link->stale_until, all[peer].probed_until);
  link->is_retried = self->lacks_leader && !get_member (self, line->member)->is_filtered;
  link->is_dropped = FALSE;
  link->last = line;
  link->to = G_MAXINT64;
  if (line->error != ELECTOR_ERROR_KIND_NONE || elector_fact_has (line, ELECTOR_FACT_IS_REFUSED))
    link->is_answered = elector_fact_has (line, ELECTOR_FACT_IS_REFUSED) || line->error == ELECTOR_ERROR_KIND_REFUSED
                        || line->error == ELECTOR_ERROR_KIND_CLOSED;
}

static gboolean
has_heard (const ElectorMember *member, guint peer, ElectorFactKinds kinds, gint64 from, gint64 to)
{
  for (guint i = elector_member_seek (member, from);
       i < member->facts->len && elector_member_get_fact (member, i)->time <= to; i++)
    if (elector_member_get_fact (member, i)->peer == peer
        && elector_fact_is (elector_member_get_fact (member, i), kinds)
        && elector_fact_proves (elector_member_get_fact (member, i), ELECTOR_LINE_PROOF_PEER_ALIVE))
      return TRUE;
  return FALSE;
}

gboolean
elector_cluster_has_heard (const ElectorCluster *cluster, guint member, gint64 since)
{
  for (guint i = 1; i <= cluster->members->len; i++)
    if (has_heard (elector_cluster_get_member (cluster, i), member, CONTACTS, since, G_MAXINT64) && i != member)
      return TRUE;
  return FALSE;
}

/* A failed request is a complaint about the store if it got no answer. A replica's lasting error is one about the
 * leader. When the replica copies from a leader again, it no longer tries any earlier one. */
static void
read_lock_fact (const Finder *self, Complaints *all, const ElectorFact *fact)
{
  gboolean is_cut = fact->kind == ELECTOR_FACT_ERROR && elector_fact_proves (fact, ELECTOR_LINE_PROOF_UNTIL_CONTACT);
  gboolean is_linked = fact->kind == ELECTOR_FACT_REPLICATING || elector_fact_has (fact, ELECTOR_FACT_IS_WON);
  guint leader = is_cut || is_linked ? find_leader (self, fact->time) : 0;

  if (is_cut && leader != 0 && leader == find_leader (self, fact->time - 2 * get_timeout (self, fact->time)))
    complain (self, all, leader, fact);
  for (guint peer = 1; is_linked && peer <= self->cluster->members->len; peer++)
    end_link (self, &all[peer].link, fact->time, peer == leader ? ELECTOR_LINK_REPAIRED : ELECTOR_LINK_UNKNOWN);
  if (fact->kind == ELECTOR_FACT_RENEWAL_FAILED && !elector_fact_has (fact, ELECTOR_FACT_IS_TAKEN)
      && (elector_fact_proves (fact, ELECTOR_LINE_PROOF_UNTIL_CONTACT)
          || (fact->error >= ELECTOR_ERROR_KIND_CLOSED && fact->error <= ELECTOR_ERROR_KIND_DNS)))
    complain (self, all, ELECTOR_STORE_PEER, fact);
  else if (elector_fact_proves (fact, ELECTOR_LINE_PROOF_STORE_ALIVE))
    hear (self, &all[ELECTOR_STORE_PEER], fact);
}

/* A monitor that switches to a new leader forgets which servers it could not reach. It complains again after a timeout,
 * which is unlikely if it has just regained contact with that leader. */
static void
forget_servers (const Finder *self, Complaints *all, const ElectorFact *line)
{
  gboolean has_recovered = all[line->peer].link.first != NULL;

  for (guint peer = 1; peer <= self->cluster->members->len; peer++)
    if (peer != line->peer && all[peer].link.first != NULL && all[peer].link.to == G_MAXINT64)
      {
        all[peer].link.to = line->time;
        all[peer].pending_until = has_recovered ? 0 : line->time + get_timeout (self, line->time) + RECONNECT_TIME;
      }
}

/* A timeout is a complaint about the leader, and an election in which nobody answers is one about all voters that have
 * not heard it. A member that has found a leader, or become one, may no longer try the same peers, so those of its
 * complaints that can expire hold only if they are repeated. */
static void
read_fact (Finder *self, Complaints *all, const ElectorFact *fact)
{
  gboolean is_unanswered = fact->kind == ELECTOR_FACT_NO_LEADER && elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED);
  gboolean has_settled =
      self->cluster->system->election == ELECTOR_ELECTION_VOTE
      && elector_fact_is (fact, ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LEADER)) && !elector_fact_is_campaign (fact)
      && (fact->kind == ELECTOR_FACT_LEADER || fact->term == 0 || elector_fact_has (fact, ELECTOR_FACT_IS_LEADER));
  gboolean is_late = fact->kind == ELECTOR_FACT_LEADER && elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE);
  gboolean is_timeout =
      fact->kind == ELECTOR_FACT_TIMEOUT && !elector_fact_has (fact, ELECTOR_FACT_IS_WANTED | ELECTOR_FACT_IS_ATTEMPT);
  guint subject = is_timeout && fact->peer == 0 ? find_leader (self, fact->time) : fact->peer;
  gboolean is_recalled = self->lacks_leader && fact->kind == ELECTOR_FACT_LEADER && fact->peer == self->followed;

  if (self->cluster->system->election == ELECTOR_ELECTION_VOTE)
    self->lacks_leader = is_timeout || is_unanswered || (self->lacks_leader && !has_settled);
  if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR && elector_fact_get_previous_leader (fact) != 0)
    forget_servers (self, all, fact);
  if (subject != 0 && (is_timeout || elector_fact_reports_lost_contact (fact)))
    complain (self, all, subject, fact);
  else if (subject != 0 && elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE) && !is_late)
    hear (self, &all[subject], fact);
  for (guint peer = 1; (is_unanswered || has_settled) && peer <= self->cluster->members->len; peer++)
    if (is_unanswered && elector_member_is_voter_at (get_member (self, peer), fact->time)
        && !has_heard (get_member (self, peer), fact->member, ELECTOR_FACT_BIT (REACHABLE), fact->time - JITTER,
                       fact->time + JITTER))
      complain (self, all, peer, fact);
    else if (has_settled && !all[peer].link.is_lasting)
      {
        ElectorBrokenLink *link = &all[peer].link;

        link->to = fact->time;
        all[peer].pending_until = is_recalled && fact->peer == peer && link->last != link->first
                                      ? link->last->time + 2 * get_timeout (self, fact->time)
                                      : 0;
      }
  if (has_settled && !is_late)
    self->followed = fact->peer;
}

/* Whether an open complaint is too old to show that the link is still broken. One that can expire must be recent. A
 * candidate for a lock logs each failed attempt, so it must still be logging. A filter may have removed the contact. */
static gboolean
is_outdated (const Finder *self, const ElectorBrokenLink *link, gint64 last_seen)
{
  if (get_member (self, link->member)->is_filtered || is_undecided_after_restart (self, link))
    return TRUE;
  if (self->cluster->system->election == ELECTOR_ELECTION_LOCK)
    return self->last - last_seen > get_timeout (self, self->last);
  return !link->is_lasting && link->last->kind != ELECTOR_FACT_DISCONNECTED
         && self->last - link->last->time > 2 * get_patience (self, self->last);
}

/* Whether the peer has heard the member too late for the member's log to show contact. A complaint that can expire may
 * also be about an attempt before the peer heard the member. A peer that starts contacts all members by itself, which
 * says nothing about the other direction. */
static gboolean
is_heard_by_peer (const Finder *self, const ElectorBrokenLink *link, gint64 last_seen)
{
  const ElectorMember *peer = NULL;

  if (link->peer == ELECTOR_STORE_PEER || is_undecided_after_restart (self, link))
    return FALSE;
  peer = get_member (self, link->peer);
  if (link->is_lasting)
    return has_heard (peer, link->member, CONTACTS, MAX (link->last->time, last_seen - get_patience (self, last_seen)),
                      G_MAXINT64);
  return has_heard (peer, link->member, ELECTOR_FACT_BIT (REACHABLE),
                    MAX (link->first->time, link->last->time - ELECTOR_REPORT_INTERVAL), G_MAXINT64);
}

/* A link is broken at the end unless the peer has heard the member. If the logs end before a dropped complaint could
 * have been repeated, the link may still be broken. */
static void
read_log (Finder *self, const ElectorMember *member)
{
  g_autofree Complaints *all = g_new0 (Complaints, self->cluster->members->len + 1);
  const ElectorMemberProcess *process = elector_member_find_process (member, G_MAXINT64);
  gint64 last_seen = process != NULL ? process->last_seen : self->last;

  self->lacks_leader = FALSE;
  self->followed = 0;
  for (guint i = 0; i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      for (guint peer = 0; fact->kind == ELECTOR_FACT_START && !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE)
                           && peer <= self->cluster->members->len;
           peer++)
        all[peer].is_awaited = FALSE;
      if (elector_fact_is_timed (fact) && self->cluster->system->election == ELECTOR_ELECTION_LOCK)
        read_lock_fact (self, all, fact);
      else if (elector_fact_is_timed (fact))
        read_fact (self, all, fact);
    }
  for (guint peer = 0; peer <= self->cluster->members->len; peer++)
    if (all[peer].link.first != NULL)
      {
        ElectorBrokenLink *link = &all[peer].link;
        gboolean is_pending = all[peer].pending_until != 0 && all[peer].pending_until >= self->last;

        if (is_pending)
          link->to = G_MAXINT64;
        if (is_heard_by_peer (self, link, last_seen))
          end_link (self, link, link->last->time, ELECTOR_LINK_UNKNOWN);
        else
          end_link (self, link, G_MAXINT64,
                    is_pending || is_outdated (self, link, last_seen) ? ELECTOR_LINK_UNKNOWN : ELECTOR_LINK_BROKEN);
      }
}

/* --- Whether both ends were running --- */

/* Whether one member would miss another: a monitor watches all servers, and the leader and its followers each other. */
static gboolean
watches (const Finder *self, guint watcher, guint member, gint64 time)
{
  guint leader = find_leader (self, time);

  if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR)
    return get_member (self, watcher)->is_observer;
  return watcher != member && (watcher == leader || member == leader);
}

/* Whether a third member watched the peer, logged while the link was broken, and did not miss it in due time. Among
 * voters, that takes a leader that stays. An unanswered election is logged late, so an earlier line counts for it. */
static gboolean
is_vouched_for (const Finder *self, const ElectorBrokenLink *link)
{
  gint64 from = link->first->time;
  ElectorTime timeout = get_timeout (self, from);
  gint64 due = from + get_patience (self, from);
  gboolean is_vote = self->cluster->system->election == ELECTOR_ELECTION_VOTE;
  gint64 since = link->first->kind == ELECTOR_FACT_NO_LEADER ? from - timeout / 2 : is_vote ? from + timeout : from;
  guint leader = find_leader (self, from - timeout);

  if (is_vote
      && (leader == 0 || leader != find_leader (self, due)
          || count_tenures (self, due) > MAX (count_tenures (self, from - timeout), 1)
          || find_exit (get_member (self, leader), from - timeout) < due))
    return FALSE;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *witness = get_member (self, i);
      const ElectorFact *line = elector_member_find_sign_of_life (witness, since, due);

      if (i != link->member && line != NULL && watches (self, i, link->peer, from)
          && (elector_member_has_whole_log (witness, from)
              || (!is_vote && line->kind == ELECTOR_FACT_SILENT && line->time < from + RECONNECT_TIME))
          && elector_member_find_first (witness, ELECTOR_FACTS_PROCESS_END | ELECTOR_FACT_BIT (PAUSE),
                                        from - ELECTOR_REPORT_INTERVAL, line->time + RECONNECT_TIME)
                 == NULL
          && elector_links_lookup (self->links, i, link->peer, from - timeout, due) == NULL)
        return TRUE;
    }
  return FALSE;
}

/* Whether a member may have just woken: it has been quiet since one that watches it began to miss it. */
static gboolean
may_have_woken (const Finder *self, guint member, gint64 time)
{
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorBrokenLink *link = NULL;

      for (gint64 from = time - ELECTOR_BACKOFF_MAX;
           from < time && (link = elector_links_lookup (self->links, i, member, from, time - JITTER)) != NULL;
           from = MIN (link->to, time) + 1)
        if (watches (self, i, member, link->first->time)
            && elector_member_find_sign_of_life (get_member (self, member), link->first->time, time - RECONNECT_TIME)
                   == NULL)
          return TRUE;
    }
  return FALSE;
}

/* Whether a member logged steadily from well before a time until after it. */
static gboolean
logs_around (const ElectorMember *member, gint64 time)
{
  for (gint64 from = time - 2 * RECONNECT_TIME; from <= time; from += RECONNECT_TIME)
    if (elector_member_find_sign_of_life (member, from, from + RECONNECT_TIME) == NULL)
      return FALSE;
  return TRUE;
}

static gboolean
is_up (const ElectorMember *member, gint64 time)
{
  return elector_member_find_absence (member, time) == NULL && elector_member_find_start_up (member, time) == NULL
         && !elector_member_is_stopping (member, time) && elector_member_find_operation (member, time, time) == NULL;
}

/* Whether both ends of a lasting link log again, long after a line of the peer, and well before any contact. */
static gboolean
outlasts_life (const Finder *self, const ElectorBrokenLink *link, gint64 life)
{
  gint64 from = life + get_patience (self, life) / 2;
  gint64 to = link->to == G_MAXINT64 ? self->last : link->to - RECONNECT_TIME;

  return elector_member_find_sign_of_life (get_member (self, link->member), from, to) != NULL
         && elector_member_find_sign_of_life (get_member (self, link->peer), from, to) != NULL;
}

/* A frozen member looks like a cut link from both sides, until just after it wakes. So a complaint of a member that may
 * have woken must be repeated, and a line of the peer counts only if the link stays broken well beyond it. A peer whose
 * disk hangs logs on, and is missed all the same. */
static gboolean
confirm_cut (const Finder *self, ElectorBrokenLink *link)
{
  const ElectorMember *peer = get_member (self, link->peer);
  gint64 from = link->first->time;
  gint64 last = link->last->time;
  const ElectorFact *life = NULL;

  if (link->is_answered || last <= link->stale_until || link->to < from + JITTER || !is_up (peer, from)
      || !is_up (peer, last) || (last - from < RECONNECT_TIME && may_have_woken (self, link->member, from))
      || elector_member_find_first (peer, ELECTOR_FACT_BIT (SLOW_DISK) | ELECTOR_FACT_BIT (PAUSE), from,
                                    last + ELECTOR_REPORT_INTERVAL)
             != NULL)
    return FALSE;
  if (link->to >= from + RECONNECT_TIME && is_vouched_for (self, link))
    return TRUE;
  life = elector_member_find_sign_of_life (
      peer, link->first->error == ELECTOR_ERROR_KIND_TIMEOUT ? from - JITTER : from, MIN (link->to, self->last));
  if (life != NULL)
    link->from = CLAMP (life->time, from, last);
  if (life != NULL && link->is_lasting && outlasts_life (self, link, life->time))
    return TRUE;
  return (link->last->error == ELECTOR_ERROR_KIND_TIMEOUT && logs_around (peer, last))
         || (life != NULL
             && (life->time - from <= JITTER ? MIN (link->to, self->last) : last) - life->time
                    >= MAX (RECONNECT_TIME, get_timeout (self, from) / 2));
}

/* The store has no log here. It was running if it answered another member between the complaints. */
static gboolean
confirm_store_cut (const Finder *self, const ElectorBrokenLink *link)
{
  for (guint i = 1; link->is_lasting && !link->is_answered && i <= self->cluster->members->len; i++)
    {
      const ElectorMember *witness = get_member (self, i);

      for (guint k = elector_member_seek (witness, link->from);
           k < witness->facts->len && elector_member_get_fact (witness, k)->time < link->last->time; k++)
        if (elector_fact_proves (elector_member_get_fact (witness, k), ELECTOR_LINE_PROOF_STORE_ALIVE)
            && elector_links_lookup (self->links, i, ELECTOR_STORE_PEER, link->from, link->last->time) == NULL)
          return TRUE;
    }
  return FALSE;
}

GArray *
elector_links_find (const ElectorCluster *cluster, GPtrArray *tenures, GArray *timers)
{
  Finder self = { cluster, tenures, timers, g_array_new (FALSE, FALSE, sizeof (ElectorBrokenLink)) };

  for (guint i = 0; i < cluster->system->patterns->len; i++)
    self.has_lasting_complaints |=
        (((const ElectorPattern *) cluster->system->patterns->pdata[i])->proofs & ELECTOR_LINE_PROOF_UNTIL_CONTACT)
        != 0;
  self.logs_contact =
      self.has_lasting_complaints || elector_log_system_logs (cluster->system, ELECTOR_FACT_REACHABLE, 0);
  elector_cluster_get_span (cluster, &(gint64) { 0 }, &self.last);
  for (guint i = 1; i <= cluster->members->len; i++)
    read_log (&self, get_member (&self, i));
  g_array_sort (self.links, compare_links);
  for (guint i = 0; i < self.links->len; i++)
    {
      ElectorBrokenLink *link = &g_array_index (self.links, ElectorBrokenLink, i);

      link->is_cut = link->peer == ELECTOR_STORE_PEER ? confirm_store_cut (&self, link) : confirm_cut (&self, link);
    }
  return self.links;
}

/* --- Packet loss --- */

static int
compare_first_lines (gconstpointer one, gconstpointer other)
{
  return elector_fact_compare_times ((*(const ElectorBrokenLink *const *) one)->first,
                                     (*(const ElectorBrokenLink *const *) other)->first);
}

static gboolean
is_same_pair (const ElectorBrokenLink *one, const ElectorBrokenLink *other)
{
  return MIN (one->member, one->peer) == MIN (other->member, other->peer)
         && MAX (one->member, one->peer) == MAX (other->member, other->peer);
}

/* Cuts that begin within one detection time of each other are one event. It counts if it hits only one pair, and if it
 * is over within three detection times. */
GPtrArray *
elector_links_find_short_cuts (const GArray *links, GArray *timers)
{
  g_autoptr (GPtrArray) cuts = g_ptr_array_new ();
  GPtrArray *result = g_ptr_array_new ();

  for (guint i = 0; i < links->len; i++)
    if (g_array_index (links, ElectorBrokenLink, i).is_cut)
      g_ptr_array_add (cuts, &g_array_index (links, ElectorBrokenLink, i));
  g_ptr_array_sort (cuts, compare_first_lines);
  for (guint i = 0; i < cuts->len;)
    {
      ElectorBrokenLink *first = cuts->pdata[i];
      gint64 start = first->first->time;
      ElectorTime detection = elector_links_get_detection_time (elector_timers_find (timers, start)->timeout);
      gboolean counts = TRUE;

      for (; i < cuts->len && ((const ElectorBrokenLink *) cuts->pdata[i])->first->time <= start + detection; i++)
        counts = counts && is_same_pair (first, cuts->pdata[i])
                 && ((const ElectorBrokenLink *) cuts->pdata[i])->to <= start + 3 * detection;
      if (counts)
        g_ptr_array_add (result, first);
    }
  return result;
}

guint
elector_short_cuts_count (const GPtrArray *cuts, gint64 time, guint *first)
{
  const ElectorBrokenLink *const *all = (const ElectorBrokenLink *const *) cuts->pdata;
  guint end = ELECTOR_BISECT (i, 0, cuts->len, all[i]->first->time <= time + SHORT_CUTS_WINDOW);

  *first = ELECTOR_BISECT (i, 0, end, all[i]->first->time < time - SHORT_CUTS_WINDOW);
  return end - *first >= SHORT_CUTS_MIN ? end - *first : 0;
}
