/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/links.h"

#include "logs/diagnosis/continuity.h"
#include "logs/import/operations.h"
#include "trace/elector-trace.h"

/* A member that wakes from a freeze has logged its overdue complaints, and is heard again, within this time. */
#define RECONNECT_TIME (2 * ELECTOR_SEC)

/* Both ends of a link may notice one fault this far apart, in either order. */
#define JITTER (ELECTOR_SEC / 2)

typedef struct
{
  const ElectorCluster *cluster;
  GPtrArray *tenures;
  GArray *timers;
  GArray *links;
  gint64 last; /* the time of the last line */
} Finder;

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

/* Returns within what time a member misses a peer that it watches. */
static ElectorTime
get_patience (const Finder *self, gint64 time)
{
  return 2 * get_timeout (self, time) + ELECTOR_REPORT_INTERVAL / 2;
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

/* Complaints repeat while they are true, but more rarely if the return is logged. A monitor states each only once. */
ElectorTime
elector_complaint_get_validity (const ElectorFact *complaint, const ElectorCluster *cluster, ElectorTime timeout)
{
  const ElectorMember *writer = elector_cluster_get_member (cluster, complaint->member);
  ElectorTime usual = 2 * timeout + ELECTOR_REPORT_INTERVAL;

  if (cluster->system->election == ELECTOR_ELECTION_MONITOR && writer->is_observer && !writer->is_filtered)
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

/* Returns up to when a link stays broken without a further line. */
static gint64
find_end (const Finder *self, const ElectorBrokenLink *link, gint64 time)
{
  gint64 since = link->last->time;
  gint64 end =
      MIN (find_exit (get_member (self, link->member), since), find_exit (get_member (self, link->peer), since));

  end = MIN (end, time);
  return MIN (end, self->last) - since
                 <= elector_complaint_get_validity (link->last, self->cluster, get_timeout (self, since))
             ? end
             : since;
}

/* A prober may repeat its last error for a while after the peer is back. */
static void
end_link (const Finder *self, ElectorBrokenLink *link, gint64 time)
{
  if (link->first == NULL)
    return;
  link->to = link->to == G_MAXINT64 ? find_end (self, link, time) : link->last->time;
  g_array_append_vals (self->links, link, 1);
  *link = (ElectorBrokenLink) { .stale_until = MIN (link->to, self->last) + ELECTOR_REPORT_INTERVAL };
}

static void
complain (const Finder *self, ElectorBrokenLink *links, guint peer, const ElectorFact *line)
{
  ElectorBrokenLink *link = &links[peer];

  if (peer == 0 || peer == line->member || elector_member_is_stopping (get_member (self, line->member), line->time))
    return;
  if (link->first != NULL
      && (find_end (self, link, line->time) < line->time || line->time - get_patience (self, line->time) > link->to))
    end_link (self, link, line->time);
  if (link->first == NULL)
    *link = (ElectorBrokenLink) { line->member, peer, line, .from = line->time, .stale_until = link->stale_until };
  link->last = line;
  link->to = G_MAXINT64;
  if (line->error != ELECTOR_ERROR_KIND_NONE || elector_fact_has (line, ELECTOR_FACT_IS_REFUSED))
    link->is_answered = elector_fact_has (line, ELECTOR_FACT_IS_REFUSED) || line->error == ELECTOR_ERROR_KIND_REFUSED
                        || line->error == ELECTOR_ERROR_KIND_CLOSED;
}

static gboolean
has_heard (const ElectorMember *member, guint peer, gint64 from, gint64 to)
{
  for (guint i = elector_member_seek (member, from);
       i < member->facts->len && elector_member_get_fact (member, i)->time <= to; i++)
    if (elector_member_get_fact (member, i)->peer == peer
        && elector_member_get_fact (member, i)->kind == ELECTOR_FACT_REACHABLE)
      return TRUE;
  return FALSE;
}

/* A timeout is a complaint about the leader, and an election in which nobody answers is one about all voters that have
 * not heard it. A member that has found a leader, or become one, may no longer try the same peers, so its complaints
 * hold only if they are repeated. */
static void
read_fact (const Finder *self, ElectorBrokenLink *links, const ElectorFact *fact)
{
  gboolean is_unanswered = fact->kind == ELECTOR_FACT_NO_LEADER && elector_fact_has (fact, ELECTOR_FACT_IS_UNRENEWED);
  gboolean has_settled = self->cluster->system->election == ELECTOR_ELECTION_VOTE
                         && elector_fact_is (fact, ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LEADER))
                         && !elector_fact_is_campaign (fact);
  gboolean is_late = fact->kind == ELECTOR_FACT_LEADER && elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE);

  if (elector_fact_reports_lost_contact (fact))
    complain (self, links, fact->peer, fact);
  else if (fact->kind == ELECTOR_FACT_TIMEOUT
           && !elector_fact_has (fact, ELECTOR_FACT_IS_WANTED | ELECTOR_FACT_IS_ATTEMPT))
    complain (self, links, fact->peer != 0 ? fact->peer : find_leader (self, fact->time), fact);
  else if (elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE) && !is_late)
    end_link (self, &links[fact->peer], fact->time);
  for (guint peer = 1; (is_unanswered || has_settled) && peer <= self->cluster->members->len; peer++)
    if (is_unanswered && elector_member_is_voter_at (get_member (self, peer), fact->time)
        && !has_heard (get_member (self, peer), fact->member, fact->time - JITTER, fact->time + JITTER))
      complain (self, links, peer, fact);
    else if (has_settled)
      links[peer].to = fact->time;
}

/* Not every member logs that it is connected again, and its last complaint may be about an earlier attempt. So a link
 * stays open only if the peer has not heard the member since. */
static void
read_log (const Finder *self, const ElectorMember *member)
{
  g_autofree ElectorBrokenLink *links = g_new0 (ElectorBrokenLink, self->cluster->members->len + 1);

  for (guint i = 0; i < member->facts->len; i++)
    if (elector_fact_is_timed (elector_member_get_fact (member, i)))
      read_fact (self, links, elector_member_get_fact (member, i));
  for (guint peer = 1; peer <= self->cluster->members->len; peer++)
    if (links[peer].first != NULL)
      {
        ElectorBrokenLink *link = &links[peer];
        gint64 since = MAX (link->first->time, link->last->time - ELECTOR_REPORT_INTERVAL);

        end_link (self, link,
                  has_heard (get_member (self, peer), link->member, since, G_MAXINT64) ? link->last->time : G_MAXINT64);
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
  return (link->last->error == ELECTOR_ERROR_KIND_TIMEOUT && logs_around (peer, last))
         || (life != NULL
             && (life->time - from <= JITTER ? MIN (link->to, self->last) : last) - life->time
                    >= MAX (RECONNECT_TIME, get_timeout (self, from) / 2));
}

GArray *
elector_links_find (const ElectorCluster *cluster, GPtrArray *tenures, GArray *timers)
{
  Finder self = { cluster, tenures, timers, g_array_new (FALSE, FALSE, sizeof (ElectorBrokenLink)) };

  elector_cluster_get_span (cluster, &(gint64) { 0 }, &self.last);
  for (guint i = 1; cluster->system->election != ELECTOR_ELECTION_LOCK && i <= cluster->members->len; i++)
    read_log (&self, get_member (&self, i));
  g_array_sort (self.links, compare_links);
  for (guint i = 0; i < self.links->len; i++)
    g_array_index (self.links, ElectorBrokenLink, i).is_cut =
        confirm_cut (&self, &g_array_index (self.links, ElectorBrokenLink, i));
  return self.links;
}
