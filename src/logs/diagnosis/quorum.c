/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/quorum.h"

#include "logs/diagnosis/continuity.h"
#include "logs/import/operations.h"
#include "trace/elector-trace.h"

/* A shorter overlap of absences may be an error of the clocks. */
#define MIN_OUTAGE (2 * ELECTOR_SEC)

typedef enum
{
  STATE_DOWN, /* or still starting */
  STATE_UNREACHABLE,
  STATE_LEADERLESS,
  STATE_REPLACED, /* It still takes itself for the leader. */
  N_STATES
} State;

/* A period in which a member is in one state. */
typedef struct
{
  gint64 from;
  gint64 to; /* G_MAXINT64: beyond the last line */
  const ElectorFact *first;
  const ElectorFact *last;
} Interval;

typedef struct
{
  const ElectorCluster *cluster;
  GArray *timers;
  GPtrArray *tenures;
  const GArray *links;
  gint64 last;          /* the time of the last line */
  GPtrArray *intervals; /* for each member and state, a GArray of Interval, by time and without overlap */
} Finder;

static GArray *
get_intervals (const Finder *self, guint member, State state)
{
  return self->intervals->pdata[(member - 1) * N_STATES + state];
}

/* Returns the first interval that overlaps a period, or NULL. */
static Interval *
find_interval (const Finder *self, guint member, State state, gint64 from, gint64 to)
{
  GArray *all = get_intervals (self, member, state);
  guint i = ELECTOR_BISECT (k, 0, all->len, g_array_index (all, Interval, k).to <= from);

  return i < all->len && g_array_index (all, Interval, i).from <= to ? &g_array_index (all, Interval, i) : NULL;
}

static Interval *
begin_interval (const Finder *self, guint member, State state, const ElectorFact *line)
{
  GArray *all = get_intervals (self, member, state);

  g_array_append_vals (all, &(Interval) { line->time, line->time, line, line }, 1);
  return &g_array_index (all, Interval, all->len - 1);
}

static ElectorTime
get_timeout (const Finder *self, gint64 time)
{
  return elector_timers_find (self->timers, time)->timeout;
}

static gboolean
is_quiet (const Finder *self, guint member, gint64 from, gint64 to)
{
  return elector_member_find_sign_of_life (elector_cluster_get_member (self->cluster, member), from, to) == NULL;
}

static gboolean
has_whole_log (const Finder *self, guint number, gint64 since)
{
  return elector_member_has_whole_log (elector_cluster_get_member (self->cluster, number), since);
}

/* --- The states --- */

static void
find_down (const Finder *self, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (self->cluster, number);

  for (guint i = 0; i < member->processes->len; i++)
    {
      const ElectorMemberProcess *process = elector_member_get_process (member, i);
      const ElectorMemberProcess *next = process + 1;
      gboolean restarts = i + 1 < member->processes->len && next->first->time == process->down_to;

      if (process->down_from < process->down_to)
        *begin_interval (self, number, STATE_DOWN, process->end) =
            (Interval) { process->down_from, restarts ? next->ready : process->down_to, process->end,
                         restarts ? next->first : process->end };
    }
}

/* A leader that was replaced while it was frozen or cut off supports no successor until it steps down. Its peers may
 * never report it, but its own unfiltered log shows that it kept its role. */
static void
find_replaced (const Finder *self)
{
  for (guint i = 0; i + 1 < self->tenures->len; i++)
    {
      const ElectorTenure *tenure = self->tenures->pdata[i];
      const ElectorTenure *next = self->tenures->pdata[i + 1];
      const ElectorFact *step_down = tenure->step_down;
      gboolean has_kept_role = elector_fact_is_direct_step_down (step_down) && step_down->time > next->start
                               && next->leader != tenure->leader
                               && has_whole_log (self, tenure->leader, step_down->time);

      if (has_kept_role && find_interval (self, tenure->leader, STATE_REPLACED, next->start, G_MAXINT64) == NULL)
        *begin_interval (self, tenure->leader, STATE_REPLACED, next->claim) =
            (Interval) { next->start, step_down->time, next->claim, step_down };
    }
}

static gboolean
is_complaint (const ElectorFact *fact)
{
  return (elector_fact_shows_no_leader (fact) && !elector_fact_has (fact, ELECTOR_FACT_IS_WANTED))
         || fact->kind == ELECTOR_FACT_ALONE;
}

/* Whether an interval ends with a leader that its writer could not reach, and that has logged nothing since. */
static gboolean
is_recollection (const Finder *self, const Interval *interval)
{
  for (const ElectorFact *fact = interval->last; fact >= interval->first; fact--)
    if (fact->kind == ELECTOR_FACT_SILENT && fact->peer == interval->last->peer && fact->peer != 0)
      return has_whole_log (self, fact->peer, fact->time) && is_quiet (self, fact->peer, fact->time, self->last);
  return FALSE;
}

/* Whether an interval goes on up to a complaint that is overdue. If its last line may only recall the old leader, both
 * that leader and the writer must have been silent since. */
static gboolean
outlasts_silence (const Finder *self, const Interval *interval, const ElectorFact *next)
{
  const ElectorFact *last = interval->last;
  ElectorTime timeout = get_timeout (self, next->time);

  if (is_complaint (last))
    return elector_member_stays_leaderless (elector_cluster_get_member (self->cluster, next->member), self->cluster,
                                            timeout, last->time, next->time);
  return last->kind == ELECTOR_FACT_LEADER && last->peer != 0
         && !elector_fact_proves (last, ELECTOR_LINE_PROOF_PEER_ALIVE) && has_whole_log (self, next->member, last->time)
         && has_whole_log (self, last->peer, last->time)
         && is_quiet (self, last->peer, interval->from, next->time - 2 * timeout)
         && is_quiet (self, next->member, last->time + timeout * 5 / 4, next->time - 2 * timeout);
}

/* Whether a line shows that its writer has a leader, or that the process which lacked one is gone. */
static gboolean
ends_complaint (const Finder *self, const ElectorFact *fact)
{
  gboolean has_heard_leader =
      fact->kind == ELECTOR_FACT_LEADER && elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE);

  return has_heard_leader
         || elector_fact_is (fact, ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED) | ELECTOR_FACT_BIT (START))
         || elector_fact_has (fact, ELECTOR_FACT_IS_LEADER | ELECTOR_FACT_IS_LOYAL)
         || elector_fact_follows_unnamed_leader (fact, self->cluster);
}

/* Whether a line may show a leader, or only that its writer has fallen back on the one that it knew. */
static gboolean
may_recall_leader (const ElectorFact *fact)
{
  return fact->kind == ELECTOR_FACT_LEADER || (fact->kind == ELECTOR_FACT_ROLE && fact->flags == 0 && fact->term == 0);
}

/* Whether a member stopped complaining only because it was frozen, and so lacked a leader until a later line. It must
 * have been in a role that it cannot leave without a line. That line may come just before the one that names the
 * leader. */
static gboolean
was_frozen_until (const Finder *self, const ElectorFact *complaint, const ElectorFact *line)
{
  const ElectorMember *member = elector_cluster_get_member (self->cluster, line->member);
  const ElectorTimers *timers = elector_timers_find (self->timers, line->time);
  gint64 before = line->time - elector_timers_get_slack (timers);
  const ElectorFact *role = NULL;

  /* A running member complains again within two timeouts. One that wakes reconnects within that time. */
  if (!is_quiet (self, line->member, complaint->time + 2 * timers->timeout, line->time - 2 * timers->timeout))
    return FALSE;
  role = elector_member_find_last (member, ELECTOR_FACT_BIT (ROLE), complaint->time - timers->timeout, before);
  return (role != NULL ? elector_fact_is_campaign (role) : elector_cluster_needs_leader_to_follow (self->cluster))
         && elector_member_stays_leaderless (member, self->cluster, timers->timeout, complaint->time, before);
}

/* A member misses the leader from its first complaint until a line shows that it has one. Some systems log no such
 * line, so the state also ends with the last complaint if the next one is overdue and silence does not explain that. A
 * line that may only recall the old leader ends it unless the very next timeout expires again. */
static void
find_leaderless (const Finder *self, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (self->cluster, number);
  gboolean logs_return = !member->is_filtered && elector_cluster_needs_leader_to_follow (self->cluster);
  gint64 due = G_MININT64; /* A complaint up to this time continues the current interval. */
  Interval *current = NULL;

  for (guint i = 0; i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);
      gboolean is_open = current != NULL && is_complaint (current->last);
      gboolean may_end = is_open && (ends_complaint (self, fact) || may_recall_leader (fact));

      if (is_complaint (fact) && elector_fact_is_timed (fact))
        {
          if (current == NULL || (fact->time > due && !outlasts_silence (self, current, fact)))
            current = begin_interval (self, number, STATE_LEADERLESS, fact);
          due = fact->time
                + MAX (ELECTOR_DOUBT_GAP * get_timeout (self, fact->time), logs_return ? ELECTOR_BACKOFF_MAX : 0);
        }
      else if (!may_end || (fact->time > due && !was_frozen_until (self, current->last, fact)))
        continue;
      else if (ends_complaint (self, fact))
        due = G_MININT64;
      else /* The extra quarter of a timeout is the time that its timer may be late. */
        due = fact->time + get_timeout (self, fact->time) * 5 / 4;
      current->to = fact->time;
      current->last = fact;
    }
  if (current != NULL && due >= self->last && (is_complaint (current->last) || is_recollection (self, current)))
    current->to = G_MAXINT64;
}

/* Whether a member has missed a leader for some time at the last line. It still does if it has fallen silent. */
static gboolean
ends_leaderless (const Finder *self, guint number)
{
  const GArray *all = get_intervals (self, number, STATE_LEADERLESS);
  const Interval *last = all->len > 0 ? &g_array_index (all, Interval, all->len - 1) : NULL;
  ElectorTime timeout = get_timeout (self, self->last);

  if (last == NULL || last->from > self->last - MIN_OUTAGE)
    return FALSE;
  return last->to == G_MAXINT64
         || (is_complaint (last->last) && is_quiet (self, number, last->to + 2 * timeout, self->last)
             && elector_member_stays_leaderless (elector_cluster_get_member (self->cluster, number), self->cluster,
                                                 timeout, last->to, self->last));
}

/* The reports about one follower since its last sign of life. */
typedef struct
{
  Interval interval; /* Its first line is NULL if there are none. */
  gboolean is_credible;
  gint64 heard; /* when a peer last heard it */
} Reports;

static ElectorTime
get_validity (const Finder *self, const ElectorFact *report)
{
  return elector_complaint_get_validity (report, self->cluster, get_timeout (self, report->time));
}

/* Whether a follower's report concerns only its own link: the peer was running, or misses the writer in turn. */
static gboolean
is_between_followers (const Finder *self, const ElectorFact *report, guint leader)
{
  const ElectorBrokenLink *link =
      elector_links_lookup (self->links, report->member, report->peer, report->time, report->time);

  return report->member != leader
         && ((link != NULL && link->is_cut)
             || elector_links_lookup (self->links, report->peer, report->member, report->time, report->time) != NULL);
}

/* A member that is cut off reports all others. So if the writer misses the leader itself, its report counts only while
 * the leader is quiet too, and needs confirmation: by a connected member, or by logs that end in that state. A leader
 * may be cut off as well, so the member's own quiet log or a second writer must agree. A refusal needs neither. */
static void
add_report (const Finder *self, Reports *reports, const ElectorFact *report, guint leader)
{
  ElectorTime timeout = get_timeout (self, report->time);
  const Interval *own = report->member != leader ? find_interval (self, report->member, STATE_LEADERLESS,
                                                                  report->time - timeout, report->time + timeout)
                                                 : NULL;
  gboolean has_log = has_whole_log (self, report->peer, report->time);
  gboolean is_refused = report->error == ELECTOR_ERROR_KIND_REFUSED;
  gint64 from = own != NULL && !is_refused ? MIN (own->from, report->time) - timeout : report->time;

  if (!is_refused && is_between_followers (self, report, leader))
    return;
  if (!has_whole_log (self, report->member, report->time) || (own != NULL && !has_log && !is_refused)
      || elector_member_is_stopping (elector_cluster_get_member (self->cluster, report->member), report->time)
      || (own != NULL && !is_refused
          && !is_quiet (self, leader, own->from, MIN (own->to - timeout, report->time + timeout))))
    return;
  if (reports->interval.first == NULL
      && !is_quiet (self, report->peer, from < report->time ? from + timeout / 2 : from - timeout / 2, report->time))
    return;
  if (reports->interval.first == NULL)
    reports->interval = (Interval) { .from = from, .first = report };
  if (!has_log && !reports->is_credible)
    reports->interval.from = from;
  reports->interval.to = report->time;
  reports->interval.last = report;
  if (is_refused)
    reports->is_credible = TRUE;
  else if (own == NULL)
    reports->is_credible |= has_log || report->member != reports->interval.first->member;
  else
    reports->is_credible |= own->to == G_MAXINT64 && elector_fact_has (own->last, ELECTOR_FACT_IS_UNRENEWED)
                            && elector_cluster_get_member (self->cluster, leader)->lost_contact != NULL;
}

/* Turns the reports into an interval. It lasts until the member's own next line, a peer's line, or the end of the logs
 * if that is NULL; but only if the last report holds for so long. */
static void
end_reports (const Finder *self, Reports *reports, const ElectorFact *line)
{
  Interval interval = reports->interval;
  guint number = interval.first->peer;
  const Interval *earlier = NULL;
  const ElectorFact *own = elector_member_find_sign_of_life (elector_cluster_get_member (self->cluster, number),
                                                             interval.to, line != NULL ? line->time : self->last);

  line = own != NULL ? own : line;
  if ((line != NULL ? line->time : self->last) - interval.to <= get_validity (self, interval.last))
    {
      interval.to = line != NULL ? line->time : G_MAXINT64;
      interval.last = line != NULL ? line : interval.last;
    }
  while ((earlier = find_interval (self, number, STATE_UNREACHABLE, interval.from, G_MAXINT64)) != NULL)
    interval.from = earlier->to;
  if (reports->is_credible)
    g_array_append_val (get_intervals (self, number, STATE_UNREACHABLE), interval);
  *reports = (Reports) { 0 };
}

/* A follower is out of contact from a credible report until any sign of life. */
static void
find_unreachable (const Finder *self)
{
  g_autoptr (GPtrArray) facts =
      elector_cluster_merge_facts (self->cluster, ELECTOR_FACTS_ACTIVITY & ~ELECTOR_FACTS_DELAY);
  g_autofree Reports *all = g_new0 (Reports, self->cluster->members->len + 1);
  guint n_begun = 0;
  guint leader = 0;

  for (guint i = 0; i < facts->len; i++)
    {
      const ElectorFact *fact = facts->pdata[i];
      const Interval *current = &all[fact->peer].interval;
      gboolean is_life = elector_fact_proves (fact, ELECTOR_LINE_PROOF_PEER_ALIVE);

      while (n_begun < self->tenures->len && ((ElectorTenure *) self->tenures->pdata[n_begun])->start <= fact->time)
        leader = ((ElectorTenure *) self->tenures->pdata[n_begun++])->leader;
      if (fact->peer == 0 || leader == 0 || !(is_life || elector_fact_reports_lost_contact (fact)))
        continue;
      if (current->first != NULL
          && (is_life || !is_quiet (self, fact->peer, current->to, fact->time)
              || fact->time - current->to > get_validity (self, current->last)))
        end_reports (self, &all[fact->peer], fact);
      if (is_life)
        all[fact->peer].heard = fact->time;
      /* A prober may repeat a refusal after the member is back. If it has a log, that tells whether it is down. */
      else if (fact->peer != leader
               && (current->first != NULL || !elector_fact_has (fact, ELECTOR_FACT_IS_REFUSED)
                   || (!has_whole_log (self, fact->peer, fact->time)
                       && fact->time > all[fact->peer].heard + ELECTOR_REPORT_INTERVAL)))
        add_report (self, &all[fact->peer], fact, leader);
    }
  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (all[i].interval.first != NULL)
      end_reports (self, &all[i], NULL);
}

/* --- Outages --- */

/* Returns how many voters may be away. A logged list of voters may lack those that joined later. */
static guint
count_dispensable (const Finder *self, gint64 time)
{
  guint n = 0;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    n += elector_member_is_voter_at (elector_cluster_get_member (self->cluster, i), time);
  return (MAX (n, elector_cluster_count_voters_at (self->cluster, time)) - 1) / 2;
}

/* Returns whether too many voters are in one of the states at a time. Moves the time on to the next change, and finds
 * the line that shows it. */
static gboolean
lacks_majority (const Finder *self, gint64 *time, const ElectorFact **line)
{
  gint64 now = *time;
  guint n = 0;

  *time = G_MAXINT64;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      gboolean is_away = FALSE;

      for (State state = 0; state < N_STATES; state++)
        {
          const Interval *next = find_interval (self, i, state, now, G_MAXINT64);
          gboolean has_begun = next != NULL && next->from <= now;

          is_away |= has_begun;
          if (next != NULL && (has_begun ? next->to : next->from) < *time)
            {
              *time = has_begun ? next->to : next->from;
              *line = has_begun ? next->last : next->first;
            }
        }
      n += is_away && elector_member_is_voter_at (elector_cluster_get_member (self->cluster, i), now);
    }
  return n > count_dispensable (self, now);
}

/* Finds the next outage that begins after from and by until. Returns the line that ends it, or NULL if there is no
 * outage. A member that complains again within a timeout has had no leader meanwhile. */
static const ElectorFact *
find_outage (const Finder *self, gint64 from, gint64 until, ElectorQuorumLoss *outage)
{
  const ElectorFact *line = NULL;
  const ElectorFact *recovery = NULL;
  gint64 time = from;

  *outage = (ElectorQuorumLoss) { 0 };
  while (time <= until && lacks_majority (self, &time, &line))
    ; /* The election before it is still ending. */
  while (time <= until)
    {
      ElectorQuorumLoss begun = { .line = line, .start = time, .from = time };

      if (lacks_majority (self, &time, &line))
        {
          *outage = outage->line != NULL ? *outage : begun;
          outage->to = time;
          recovery = line;
        }
      else if (outage->line != NULL && (time - outage->to > get_timeout (self, outage->to) || !is_complaint (line)))
        break;
    }
  return recovery;
}

/* Whether a voter could not have taken part in an election at a time during an outage. A report that it is out of
 * contact counts only from before the outage, because the leader itself may have been cut off since. Silence counts for
 * a leader that a follower has missed, and for a follower once the others are stuck. */
static gboolean
is_absent (const Finder *self, const ElectorQuorumLoss *outage, guint member, gint64 time, gboolean silence_counts)
{
  gint64 before_outage = outage->start == outage->from ? outage->start - 1 : outage->start;
  gboolean is_silent =
      find_interval (self, member, STATE_LEADERLESS, time, time) == NULL && is_quiet (self, member, outage->from, time);

  return find_interval (self, member, STATE_DOWN, time, time) != NULL
         || find_interval (self, member, STATE_REPLACED, time, time) != NULL
         || find_interval (self, member, STATE_UNREACHABLE, time, before_outage) != NULL
         || (is_silent && silence_counts);
}

/* Lists the voters for lack of which no election succeeded: at the end of an open outage, and otherwise in its middle.
 * The others are stuck if they have campaigned for longer than any running member takes to join them, or if they state
 * that they reach no majority. */
static void
list_absent (const Finder *self, ElectorQuorumLoss *outage, guint leader, gint64 until)
{
  gboolean is_open = until == self->last && outage->to > until;
  gint64 time = is_open ? until : outage->from + (MIN (outage->to, until) - outage->from) / 2;
  gboolean is_stuck = time - outage->from > ELECTOR_DOUBT_SPREAD * get_timeout (self, time);

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const Interval *own = find_interval (self, i, STATE_LEADERLESS, time, time);

      is_stuck |= own != NULL && elector_fact_has (own->last, ELECTOR_FACT_IS_UNRENEWED);
    }
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      gboolean silence_counts = i == leader ? outage->is_complaint : is_stuck && has_whole_log (self, i, outage->from);

      if (elector_member_is_voter_at (elector_cluster_get_member (self->cluster, i), time)
          && is_absent (self, outage, i, time, silence_counts))
        elector_node_set_add (&outage->absent, i);
    }
  outage->n_needed = outage->absent.n - MIN (outage->absent.n, count_dispensable (self, time));
}

/* Whether an outage in which the leader has not stepped down is certain. If the logs do not state the number of voters,
 * there may be more, so the leader's own silence must confirm it. */
static gboolean
is_certain (const Finder *self, const ElectorQuorumLoss *outage, guint leader)
{
  gint64 to = MIN (outage->to, self->last);

  if (find_interval (self, leader, STATE_DOWN, to, to) != NULL && outage->to == G_MAXINT64)
    return TRUE;
  if (self->cluster->n_voters == 0
      && !(outage->is_complaint && has_whole_log (self, leader, outage->from)
           && is_quiet (self, leader, outage->from - MIN_OUTAGE / 2, to - MIN_OUTAGE / 2)))
    return FALSE;
  return to - outage->start >= MIN_OUTAGE;
}

/* Whether a leader that must step down without a majority has instead logged for twice its deadline, and up to a time.
 * A gap may be a freeze, and the lines after one prove nothing. */
static gboolean
has_kept_majority (const Finder *self, guint leader, gint64 from, gint64 to)
{
  const ElectorMember *member = elector_cluster_get_member (self->cluster, leader);
  ElectorTime deadline = elector_timers_find (self->timers, from)->deadline;
  ElectorTime gap = MAX (deadline, ELECTOR_REPORT_INTERVAL / 2);
  const ElectorFact *line = NULL;
  gint64 time = from;

  while ((line = elector_member_find_sign_of_life (member, time + 1, MIN (time + gap, to - deadline / 2))) != NULL)
    time = line->time;
  return deadline > 0 && !member->is_filtered && time - from > 2 * deadline
         && MIN (to, self->last) - time <= gap + deadline;
}

/* A running leader steps down within its deadline. So if it is not frozen before it does, it had its majority until
 * then, whatever it had reported about its followers. */
static void
postpone_to_deadline (const Finder *self, const ElectorTenure *tenure, ElectorQuorumLoss *outage)
{
  ElectorTime deadline = elector_timers_find (self->timers, outage->from)->deadline;
  gint64 time = tenure->step_down != NULL ? tenure->step_down->time : G_MAXINT64;

  if (tenure->step_down == NULL || tenure->step_down->kind != ELECTOR_FACT_ALONE || deadline == 0
      || outage->is_complaint || outage->line->member != tenure->leader || outage->line->kind != ELECTOR_FACT_SILENT
      || time > outage->to || time - deadline <= outage->from)
    return;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (elector_links_lookup (self->links, i, tenure->leader, outage->from, time - deadline / 2) != NULL
        && find_interval (self, i, STATE_LEADERLESS, outage->from, outage->from) == NULL)
      return;
  outage->start = outage->from = time - deadline;
}

/* Appends a tenure to result, in several parts if its leader has outlasted outages. until is when the next begins. */
static void
divide_tenure (const Finder *self, ElectorTenure *tenure, gint64 until, gboolean is_last, GPtrArray *result)
{
  gint64 end = tenure->step_down != NULL ? MIN (tenure->step_down->time, until) : is_last ? G_MAXINT64 : until;
  const ElectorFact *recovery = NULL;
  ElectorQuorumLoss outage = { .to = tenure->start - tenure->is_inherited * get_timeout (self, tenure->start) };

  g_ptr_array_add (result, tenure);
  /* A step-down without any change of role shows a filter by level, which also hides who came back. */
  if (tenure->step_down != NULL && tenure->step_down->kind == ELECTOR_FACT_ALONE
      && elector_member_find_first (elector_cluster_get_member (self->cluster, tenure->leader),
                                    ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LOST), tenure->step_down->time,
                                    tenure->step_down->time + ELECTOR_BACKOFF_MAX)
             == NULL)
    return;
  while ((recovery = find_outage (self, outage.to, until, &outage)) != NULL)
    {
      ElectorTime timeout = get_timeout (self, outage.from);
      gboolean is_final = outage.to >= end - timeout;

      /* A candidate without a timeout may have been told to take over. */
      outage.is_complaint = is_complaint (outage.line) && outage.line->member != tenure->leader
                            && !elector_fact_has (outage.line, ELECTOR_FACT_IS_CANDIDATE);
      if (outage.is_complaint && outage.line->kind != ELECTOR_FACT_NO_LEADER
          && !elector_doubt_is_immediate (outage.line, self->cluster)
          && (tenure->is_inherited || outage.from - timeout >= tenure->start))
        outage.start -= timeout;
      /* A leader whose disk hangs logs on without stepping down, but then a follower misses it. */
      if (!outage.is_complaint && has_kept_majority (self, tenure->leader, outage.from, MIN (outage.to, end)))
        continue;
      postpone_to_deadline (self, tenure, &outage);
      /* An election that succeeds at once had its majority. */
      if (is_last || until - outage.from > timeout / 4)
        list_absent (self, &outage, tenure->leader, until);
      if ((!is_final || end == G_MAXINT64) && !is_certain (self, &outage, tenure->leader))
        continue;
      if (is_final)
        {
          tenure->outage = outage;
          return;
        }
      /* Only the leader's log, or the same term, shows that it has not been replaced. */
      if (has_whole_log (self, tenure->leader, outage.from)
              ? is_quiet (self, tenure->leader, outage.from, end - 1) && recovery->peer != tenure->leader
              : recovery->kind != ELECTOR_FACT_LEADER || tenure->term == 0 || recovery->term != tenure->term)
        continue;
      g_ptr_array_add (result, g_memdup2 (tenure, sizeof *tenure));
      tenure->outage = outage;
      tenure->step_down = NULL;
      tenure = result->pdata[result->len - 1];
      *tenure =
          (ElectorTenure) { .leader = tenure->leader,
                            .term = tenure->term,
                            .start = outage.to,
                            .claim = recovery,
                            .step_down = tenure->step_down,
                            .is_continued = TRUE,
                            .may_start_later = is_complaint (recovery) || elector_fact_reports_lost_contact (recovery),
                            .era = tenure->era,
                            .rank = tenure->rank };
    }
}

void
elector_tenures_find_outages (GPtrArray *tenures, const ElectorCluster *cluster, const GArray *links, GArray *timers,
                              ElectorNodeSet *leaderless)
{
  g_autoptr (GPtrArray) intervals = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  g_autofree ElectorTenure **whole = NULL;
  Finder self = { cluster, timers, tenures, links, .intervals = intervals };
  gint64 first = 0;
  gsize n = 0;

  if (cluster->system->election != ELECTOR_ELECTION_VOTE || (cluster->stamp & ELECTOR_STAMP_TIME) == 0)
    return;
  elector_cluster_get_span (cluster, &first, &self.last);
  for (guint i = 1; i <= cluster->members->len; i++)
    {
      for (State state = 0; state < N_STATES; state++)
        g_ptr_array_add (intervals, g_array_new (FALSE, FALSE, sizeof (Interval)));
      find_down (&self, i);
      if (elector_member_would_show (elector_cluster_get_member (cluster, i), ELECTOR_FACT_BIT (ROLE)))
        find_leaderless (&self, i);
      if (ends_leaderless (&self, i))
        elector_node_set_add (leaderless, i);
    }
  find_unreachable (&self);
  find_replaced (&self);
  whole = (ElectorTenure **) g_ptr_array_steal (tenures, &n);
  for (gsize i = 0; i < n; i++)
    divide_tenure (&self, whole[i], i + 1 < n ? whole[i + 1]->start : self.last, i + 1 == n, tenures);
}
