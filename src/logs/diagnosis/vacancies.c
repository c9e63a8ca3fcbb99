/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/vacancies.h"

#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/downtime.h"
#include "logs/diagnosis/links.h"
#include "logs/diagnosis/prelude.h"
#include "logs/import/monitor-actions.h"
#include "logs/import/operations.h"

/* A process may take this long, plus a few timeouts, to stop after a signal. */
#define SHUTDOWN_TIME (60 * ELECTOR_SEC)

typedef struct
{
  const ElectorCluster *cluster;
  GArray *timers;
  const GArray *links;
  GHashTable *separate; /* the processes that have formed a cluster of their own */
  gint64 first;         /* the times of the first and the last line */
  gint64 last;
} Finder;

static guint
count_majority (const Finder *self, const ElectorVacancy *vacancy)
{
  return elector_cluster_count_voters_at (self->cluster, vacancy->horizon) / 2 + 1;
}

/* Whether a fact shows that its writer tried to get elected. */
gboolean
elector_fact_is_campaign (const ElectorFact *fact)
{
  return fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_ASKING | ELECTOR_FACT_IS_CANDIDATE);
}

/* Returns how long after one member all other running members have missed a leader that is gone. */
ElectorTime
elector_vacancy_get_patience (const ElectorVacancy *vacancy, const ElectorCluster *cluster)
{
  return (ElectorTime) ((double) vacancy->timers->timeout * (2 * cluster->product->timeout_spread - 0.875));
}

/* Whether the voters' states show that no leader had a majority, from about when the loss was noticed to its end. */
gboolean
elector_vacancy_is_outage (const ElectorVacancy *self)
{
  const ElectorQuorumLoss *outage = self->before != NULL ? &self->before->outage : NULL;

  return outage != NULL && outage->line != NULL && outage->from <= self->detected + 2 * self->timers->timeout
         && outage->to >= self->horizon - (self->after != NULL ? 2 * self->timers->timeout : 0);
}

/* --- When the others missed the leader --- */

static gboolean
is_doubt (const ElectorFact *fact, guint leader, gboolean accepts_weak)
{
  if (fact->kind == ELECTOR_FACT_TIMEOUT || fact->kind == ELECTOR_FACT_BLOCKED)
    return fact->peer == 0 || fact->peer == leader;
  if (fact->kind == ELECTOR_FACT_LOST)
    return fact->peer == leader;
  if (elector_fact_is_campaign (fact) && fact->previous == leader)
    return TRUE;
  return accepts_weak && (elector_fact_is_campaign (fact) || fact->kind == ELECTOR_FACT_NO_LEADER);
}

/* Whether a member only falls back on the leader that it knows, after an election that has failed: the line does not
 * prove that it has heard that leader, and one timeout later it misses it again, or another member leads. */
static gboolean
is_fallback (const ElectorMember *member, const ElectorVacancy *vacancy, const ElectorFact *belief)
{
  gint64 due = belief->time + vacancy->timers->timeout * 5 / 4;
  gboolean is_replaced = vacancy->after != NULL && vacancy->after->leader != vacancy->before->leader;

  return belief->term != 0 && !elector_fact_proves (belief, ELECTOR_LINE_PROOF_PEER_ALIVE)
         && ((is_replaced && vacancy->horizon <= due)
             || elector_member_find_first (member, ELECTOR_FACT_BIT (TIMEOUT), belief->time + 1, due) != NULL);
}

/* Whether a fact shows that its writer has found the same leader again. */
static gboolean
ends_doubt (const ElectorMember *member, const ElectorVacancy *vacancy, const ElectorFact *doubt,
            const ElectorFact *fact)
{
  const ElectorTenure *tenure = vacancy->before;

  /* Without a term, a line shortly before the successor's election is already part of the change. */
  if (fact->term == 0 && vacancy->after != NULL && vacancy->horizon - fact->time <= vacancy->timers->timeout / 10)
    return FALSE;
  if (fact->kind == ELECTOR_FACT_LEADER)
    return fact->peer == tenure->leader && (fact->term == 0 || tenure->term == 0 || fact->term == tenure->term)
           && (tenure->term_max == 0 || fact->term <= tenure->term_max) && !is_fallback (member, vacancy, fact);
  if (fact->kind == ELECTOR_FACT_VOTE)
    return fact->peer == tenure->leader && fact->term == tenure->term && fact->flags == ELECTOR_FACT_IS_PRE
           && (tenure->step_down == NULL || tenure->step_down->time > fact->time)
           && vacancy->horizon - fact->time > vacancy->timers->timeout;
  return fact->kind == ELECTOR_FACT_ROLE && fact->flags == 0
         && (elector_fact_has (doubt, ELECTOR_FACT_IS_IMMEDIATE)
             || (doubt->kind == ELECTOR_FACT_ROLE && doubt->term == 0 && fact->term == 0));
}

/* Returns the fact with which a member's last unbroken period without the leader begins, or NULL. */
static const ElectorFact *
find_member_doubt (const Finder *self, const ElectorMember *member, const ElectorVacancy *vacancy,
                   gboolean accepts_weak)
{
  const ElectorTenure *tenure = vacancy->before;
  const ElectorFact *doubt = NULL;
  ElectorTime timeout = vacancy->timers->timeout;
  gint64 from = tenure->is_inherited && tenure->claim->kind != ELECTOR_FACT_TAKE_OVER
                    ? tenure->start - ELECTOR_DOUBT_GAP * timeout
                    : tenure->start;
  gboolean has_lost = FALSE;

  for (guint i = elector_member_seek (member, from); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > vacancy->horizon)
        break;
      /* A member that cannot connect to the leader does not go on to follow the same one. */
      if (doubt != NULL && elector_fact_has (doubt, ELECTOR_FACT_IS_IMMEDIATE) && fact->peer == tenure->leader
          && elector_fact_has (fact, ELECTOR_FACT_IS_REFUSED))
        has_lost = TRUE;
      if (doubt != NULL && ends_doubt (member, vacancy, doubt, fact) && !(has_lost && fact->kind == ELECTOR_FACT_ROLE))
        {
          doubt = NULL;
          has_lost = FALSE;
        }
      else if (is_doubt (fact, tenure->leader, accepts_weak) && (fact->term == 0 || fact->term >= tenure->term))
        {
          if (doubt == NULL
              || (!has_lost && fact->time - from > ELECTOR_DOUBT_GAP * timeout
                  && !elector_member_stays_leaderless (member, self->cluster, timeout, from, fact->time))
              || (fact->kind == ELECTOR_FACT_TIMEOUT && fact->peer != 0 && doubt->peer == 0 && !has_lost))
            doubt = fact;
          has_lost = has_lost || fact->kind == ELECTOR_FACT_LOST;
          from = fact->time;
        }
    }
  return doubt;
}

/* Returns the doubt of each member that has one, by time. */
static GPtrArray *
find_doubts (const Finder *self, const ElectorVacancy *vacancy)
{
  GPtrArray *doubts = g_ptr_array_new ();

  for (guint pass = 0; pass < 2 && doubts->len == 0; pass++)
    for (guint i = 1; i <= self->cluster->members->len; i++)
      {
        const ElectorMember *member = elector_cluster_get_member (self->cluster, i);
        const ElectorFact *doubt =
            i != vacancy->before->leader ? find_member_doubt (self, member, vacancy, pass > 0) : NULL;

        if (doubt != NULL && !g_hash_table_contains (self->separate, elector_member_find_process (member, doubt->time)))
          g_ptr_array_add (doubts, (gpointer) doubt);
      }
  g_ptr_array_sort (doubts, elector_fact_compare_pointers);
  return doubts;
}

/* Whether a member missed the leader only because it was cut off itself: the leader had missed it alone before the next
 * member's timeout began. Or that member, which was running, missed the leader much later, and the leader's port was
 * not closed. */
static gboolean
is_premature (const Finder *self, const ElectorVacancy *vacancy, const ElectorFact *doubt, const ElectorFact *next)
{
  const ElectorMember *doubter = elector_cluster_get_member (self->cluster, doubt->member);
  const ElectorMember *witness = elector_cluster_get_member (self->cluster, next->member);
  ElectorTime spread = elector_vacancy_get_patience (vacancy, self->cluster);
  ElectorTime timeout = vacancy->timers->timeout;
  guint leader = vacancy->before->leader;
  const ElectorBrokenLink *link =
      elector_links_lookup (self->links, leader, doubt->member, doubt->time, next->time - timeout);

  /* An earlier step-down dates the loss itself, and the first doubt then shows that a peer was running. */
  if (link != NULL && (vacancy->before->step_down == NULL || vacancy->before->step_down->time > next->time)
      && !link->is_answered && next->time - doubt->time > timeout / 2
      && elector_links_lookup (self->links, leader, next->member, link->first->time, link->first->time + timeout / 2)
             == NULL)
    return TRUE;

  /* A monitor that was running, and not frozen, still saw the leader. */
  if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR && next->time - doubt->time > ELECTOR_MONITOR_SPREAD
      && elector_cluster_find_monitor_loss (self->cluster, doubt) == NULL && witness->is_observer
      && !elector_fact_has (doubt, ELECTOR_FACT_IS_ATTEMPT) && elector_member_has_whole_log (witness, doubt->time)
      && elector_member_find_first (witness, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (PAUSE),
                                    doubt->time - ELECTOR_REPORT_INTERVAL, next->time)
             == NULL)
    return TRUE;
  if (next->time - doubt->time <= spread
      || elector_member_find_first (witness, ELECTOR_FACT_BIT (START), doubt->time - spread, next->time) != NULL)
    return FALSE;
  for (guint i = elector_member_seek (doubter, doubt->time - spread); i < doubter->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (doubter, i);

      if (fact->time > next->time - spread)
        break;
      if (fact->peer == vacancy->before->leader && elector_fact_has (fact, ELECTOR_FACT_IS_REFUSED))
        return FALSE;
    }
  return TRUE;
}

/* Returns the leader's line about stepping down if that came before a successor took over. */
static const ElectorFact *
get_timely_step_down (const ElectorVacancy *vacancy)
{
  const ElectorFact *step_down = vacancy->before->step_down;

  if (step_down == NULL || step_down->kind == ELECTOR_FACT_START)
    return NULL;

  /* It misses another leader, so it stepped down at some earlier time. */
  if (step_down->kind == ELECTOR_FACT_TIMEOUT && step_down->peer != 0 && step_down->peer != step_down->member)
    return NULL;
  if (vacancy->after != NULL && step_down->time > elector_fact_get_latest (vacancy->after->claim)
      && step_down->time > vacancy->horizon)
    return NULL;
  return step_down;
}

static const ElectorMemberProcess *
find_absence (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorTenure *tenure = vacancy->before;
  const ElectorMemberProcess *process =
      elector_member_find_process (elector_cluster_get_member (self->cluster, tenure->leader), tenure->start);

  if (process == NULL || process->end == NULL || process->end->member == tenure->leader
      || process->down_to <= tenure->start || process->down_from > vacancy->horizon
      || (tenure->step_down != NULL && tenure->step_down->time < process->down_from))
    return NULL;
  return process;
}

/* Whether one member missed a leader that worked on until it exited: the leader logged during that member's wait, and
 * the member that saw the exit had not missed it before. Then the doubt does not date the loss. */
static gboolean
precedes_exit (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorMemberProcess *absence = find_absence (self, vacancy);
  const ElectorFact *doubt = vacancy->doubt;

  return absence != NULL && self->cluster->system->election == ELECTOR_ELECTION_VOTE
         && absence->down_from > doubt->time + ELECTOR_SEC && absence->end->member != doubt->member
         && absence->last_seen > doubt->time - vacancy->timers->timeout / 2
         && elector_links_lookup (self->links, absence->end->member, vacancy->before->leader, doubt->time,
                                  absence->down_from - 1)
                == NULL;
}

static void
choose_doubt (const Finder *self, ElectorVacancy *vacancy)
{
  g_autoptr (GPtrArray) doubts = find_doubts (self, vacancy);
  const ElectorFact *step_down = get_timely_step_down (vacancy);
  const ElectorQuorumLoss *outage = &vacancy->before->outage;
  guint first = 0;

  vacancy->doubt = NULL;
  vacancy->n_doubters = 0;
  for (guint i = 0; i < doubts->len; i++)
    if (step_down == NULL || elector_fact_get_latest (doubts->pdata[i]) < step_down->time - 10 * ELECTOR_MSEC)
      vacancy->n_doubters++;
  vacancy->lacks_support = vacancy->n_doubters >= count_majority (self, vacancy);

  /* With other voters absent, fewer complaints suffice. The one that takes the majority away dates the loss. */
  if (!vacancy->lacks_support && outage->is_complaint && outage->n_needed > 0
      && outage->from < (step_down != NULL ? step_down->time - vacancy->timers->timeout / 4 : vacancy->horizon + 1))
    {
      vacancy->lacks_support = TRUE;
      vacancy->doubt = outage->line;
      return;
    }
  while (first + 1 < doubts->len && is_premature (self, vacancy, doubts->pdata[first], doubts->pdata[first + 1]))
    first++;

  /* A leader that keeps its majority is not lost because one member misses it. */
  while (step_down != NULL && !vacancy->lacks_support && first < doubts->len
         && ((const ElectorFact *) doubts->pdata[first])->time
                < step_down->time
                      - (step_down->kind == ELECTOR_FACT_NEWER ? 0 : ELECTOR_DOUBT_GAP * vacancy->timers->timeout))
    first++;
  if (first < doubts->len)
    vacancy->doubt = doubts->pdata[first];

  if (vacancy->doubt != NULL && !vacancy->lacks_support && precedes_exit (self, vacancy))
    {
      vacancy->doubt = NULL;
      vacancy->n_doubters = 0;
    }

  /* The others miss a leader that died before they can miss the next one. */
  step_down = vacancy->before->step_down;
  if (vacancy->doubt != NULL && vacancy->doubt->peer == 0 && step_down != NULL && step_down->kind == ELECTOR_FACT_START
      && self->cluster->system->election == ELECTOR_ELECTION_VOTE
      && vacancy->doubt->time - step_down->time > 2 * vacancy->timers->timeout)
    {
      vacancy->doubt = NULL;
      vacancy->n_doubters = 0;
      vacancy->lacks_support = FALSE;
    }
}

/* --- When the leader stopped acting --- */

/* Returns the successor's line about a takeover that no timeout preceded, or NULL. */
static const ElectorFact *
find_takeover (const Finder *self, const ElectorVacancy *vacancy)
{
  gint64 from = vacancy->horizon - vacancy->timers->timeout - ELECTOR_SEC;
  const ElectorMember *successor;
  const ElectorFact *order, *timeout;

  if (vacancy->after == NULL)
    return NULL;
  if (vacancy->before != NULL && !vacancy->before->is_inherited)
    from = MAX (from, vacancy->before->start);
  successor = elector_cluster_get_member (self->cluster, vacancy->after->leader);
  order = elector_member_find_last (successor, ELECTOR_FACT_BIT (TAKE_OVER), from, vacancy->horizon);
  timeout = elector_member_find_last (successor, ELECTOR_FACT_BIT (TIMEOUT), from, vacancy->horizon);

  /* Some versions announce the election that an order starts with the words of a timeout. */
  if (order != NULL && (timeout == NULL || timeout <= order + 1))
    return order;
  return timeout != NULL && elector_fact_has (timeout, ELECTOR_FACT_IS_WANTED) ? timeout : NULL;
}

static const ElectorFact *
find_signal (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorTenure *tenure = vacancy->before;
  const ElectorMember *leader = elector_cluster_get_member (self->cluster, tenure->leader);
  gint64 from = vacancy->detected - SHUTDOWN_TIME - ELECTOR_DOUBT_SPREAD * vacancy->timers->timeout;
  gint64 to = vacancy->detected;
  const ElectorFact *fact;

  if (tenure->step_down != NULL && tenure->step_down->time <= to + ELECTOR_SEC)
    to = elector_fact_get_latest (tenure->step_down);
  else if (vacancy->doubt != NULL)
    to = elector_fact_get_latest (vacancy->doubt);
  if (vacancy->after != NULL && vacancy->after->elected != NULL)
    to = MIN (to, elector_fact_get_latest (vacancy->after->elected));
  fact = elector_member_find_last (leader, ELECTOR_FACT_BIT (SIGNAL),
                                   tenure->is_inherited ? from : MAX (from, tenure->start), to);

  /* When all members are stopped together, leadership can be transferred to one that is already stopping. */
  if (fact == NULL && tenure->elected != NULL && self->cluster->system->election == ELECTOR_ELECTION_VOTE)
    fact = elector_member_find_last (leader, ELECTOR_FACTS_PROCESS_END,
                                     MAX (from, tenure->start - vacancy->timers->timeout), tenure->start);
  if (fact == NULL || fact->kind != ELECTOR_FACT_SIGNAL
      || (tenure->step_down != NULL && tenure->step_down->kind == ELECTOR_FACT_START && tenure->step_down < fact))
    return NULL;
  return fact;
}

/* Returns another member's line that the leader has stopped in order, if nobody missed it before. */
static const ElectorFact *
find_departure (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorTenure *tenure = vacancy->before;
  gboolean is_vote = self->cluster->system->election == ELECTOR_ELECTION_VOTE;
  gint64 from = vacancy->detected - vacancy->timers->timeout * (is_vote ? 3 : 1) / 2;
  gint64 to = vacancy->detected + (vacancy->takeover != NULL ? vacancy->timers->timeout / 4 : 0);
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);

      for (guint j = elector_member_seek (member, tenure->is_inherited ? from : MAX (from, tenure->start));
           i != tenure->leader && j < member->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (member, j);

          if (fact->time > to || (first != NULL && fact->time >= first->time))
            break;
          /* A member that has missed the leader is talking to another one by now. */
          if (fact->kind == ELECTOR_FACT_SILENT && fact->peer == tenure->leader && !is_vote)
            break;
          if (fact->kind == ELECTOR_FACT_PEER_STOPPED && (fact->peer == 0 || fact->peer == tenure->leader))
            first = fact;
        }
    }
  return first;
}

/* Returns the holder's last renewal if its lock was free so soon afterwards that it must have been released. */
static const ElectorFact *
find_last_renewal (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorTenure *tenure = vacancy->before;
  const ElectorFact *last;

  if (self->cluster->system->election != ELECTOR_ELECTION_LOCK || vacancy->after == NULL
      || vacancy->after->leader == tenure->leader
      || (tenure->step_down != NULL && tenure->step_down->time <= vacancy->horizon))
    return NULL;
  last =
      elector_member_find_last (elector_cluster_get_member (self->cluster, tenure->leader), ELECTOR_FACTS_ACTIVITY,
                                MAX (vacancy->horizon - vacancy->timers->timeout / 2, tenure->start), vacancy->horizon);
  return last != NULL && last->kind == ELECTOR_FACT_LEADER && elector_fact_is_timed (last) ? last : NULL;
}

/* Returns the line with which a member begins to miss the leader for good, between two times; or NULL. */
static const ElectorFact *
find_disconnection (const ElectorMember *member, guint leader, gint64 from, gint64 to)
{
  const ElectorFactKinds contact = ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (LEADER);
  const ElectorFact *first = NULL;

  for (guint i = elector_member_seek (member, from); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if (fact->time > to)
        break;
      if (fact->peer == leader && fact->kind == ELECTOR_FACT_SILENT && first == NULL)
        first = fact;
      else if (fact->peer == leader && elector_fact_is (fact, contact))
        first = NULL;
    }
  return first;
}

/* A peer notices at once when the leader's process closes its connections. That is more exact than a timeout, which
 * runs from the last heartbeat. */
static gint64
refine_by_disconnection (const Finder *self, const ElectorVacancy *vacancy, gint64 estimate)
{
  gint64 from = MAX (estimate - vacancy->timers->timeout, vacancy->before->start);
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorFact *fact =
          find_disconnection (elector_cluster_get_member (self->cluster, i), vacancy->before->leader, from,
                              MIN (estimate + vacancy->timers->heartbeat, vacancy->detected - 1));

      if (fact != NULL && (first == NULL || fact->time < first->time))
        first = fact;
    }
  return first != NULL && (first->time < estimate || elector_fact_has (first, ELECTOR_FACT_IS_REFUSED)) ? first->time
                                                                                                        : estimate;
}

/* Returns when the leader fell silent at the latest, judging by when the others reacted; or ELECTOR_UNKNOWN_TIME. */
static gint64
estimate_silence (const Finder *self, const ElectorVacancy *vacancy, gboolean *is_assumed)
{
  const ElectorFact *doubt = vacancy->doubt;
  gint64 estimate;

  if (doubt != NULL
      && (elector_doubt_is_immediate (doubt, self->cluster) || elector_fact_has (doubt, ELECTOR_FACT_IS_WANTED)))
    return doubt->time;
  if (vacancy->last_renewal != NULL)
    return vacancy->last_renewal->time;
  if (doubt != NULL || (vacancy->after != NULL && self->cluster->system->election == ELECTOR_ELECTION_LOCK))
    {
      gint64 due = (doubt != NULL ? doubt->time : vacancy->horizon) - vacancy->timers->timeout;
      const ElectorFact *last =
          elector_member_find_last (elector_cluster_get_member (self->cluster, vacancy->before->leader),
                                    ELECTOR_FACT_BIT (LEADER), due, vacancy->detected - 1);

      estimate = doubt != NULL ? refine_by_disconnection (self, vacancy, due) : due;
      *is_assumed = estimate == due && !vacancy->timers->is_logged;
      if (last != NULL && last->time > estimate && (last->peer == 0 || last->peer == last->member))
        {
          estimate = last->time;
          *is_assumed = TRUE;
        }
    }
  else if (vacancy->after != NULL && vacancy->before->step_down == NULL)
    {
      /* The member that timed out is not in the logs, but another one may have lost its connection. */
      gint64 due = vacancy->horizon - vacancy->timers->timeout / 2;

      estimate = refine_by_disconnection (self, vacancy, due);
      if (estimate == due)
        return ELECTOR_UNKNOWN_TIME;
    }
  else
    return ELECTOR_UNKNOWN_TIME;
  *is_assumed = *is_assumed || (!vacancy->before->is_inherited && estimate < vacancy->before->start);
  return vacancy->before->is_inherited ? estimate : MAX (estimate, vacancy->before->start);
}

/* A leader that is replaced while it is down or stalled finds out afterwards. With no other log, only a delay that it
 * has measured tells when that began. */
static void
backdate_start (const Finder *self, ElectorVacancy *vacancy)
{
  const ElectorFact *step_down = vacancy->before->step_down, *delay;
  ElectorTime timeout = vacancy->timers->timeout;

  if (vacancy->takeover != NULL || vacancy->signal != NULL || step_down == NULL || vacancy->start != step_down->time
      || (vacancy->doubt != NULL && step_down->kind != ELECTOR_FACT_START))
    return;
  if (step_down->kind == ELECTOR_FACT_START
      || (elector_fact_shows_no_leader (step_down) && !elector_fact_is_direct_step_down (step_down)
          && !elector_doubt_is_immediate (step_down, self->cluster)))
    vacancy->is_estimated = vacancy->may_start_earlier = TRUE;
  if (vacancy->may_start_earlier)
    vacancy->start = ELECTOR_UNKNOWN_TIME;

  /* The others may have replaced it before it noticed that it was alone. */
  if (step_down->kind == ELECTOR_FACT_ALONE && vacancy->after != NULL && vacancy->after->elected == NULL)
    {
      vacancy->start = vacancy->silent_since;
      vacancy->is_estimated = vacancy->is_assumed = TRUE;
    }
  if (step_down->kind != ELECTOR_FACT_NEWER)
    return;
  delay = elector_member_find_last (elector_cluster_get_member (self->cluster, step_down->member), ELECTOR_FACTS_DELAY,
                                    step_down->time - timeout, elector_fact_get_latest (step_down) + timeout / 4);
  if (delay != NULL && elector_fact_is_timed (delay) && elector_fact_get_duration (delay) >= timeout / 2)
    {
      vacancy->start = MIN (vacancy->start, delay->time - elector_fact_get_duration (delay));
      if (!vacancy->before->is_inherited)
        vacancy->start = MAX (vacancy->start, vacancy->before->start);
      vacancy->is_estimated = TRUE;
    }
  else if (vacancy->after != NULL && vacancy->after->term <= step_down->term && vacancy->after->elected == NULL)
    vacancy->is_estimated = vacancy->may_start_earlier = TRUE;
}

/* The end of the leader's process dates the loss where nothing else does. It may have hung before that, unless it is
 * the holder of a lock and has missed no renewal. */
static void
date_by_absence (const Finder *self, ElectorVacancy *vacancy)
{
  const ElectorMemberProcess *absence = vacancy->absence;
  gboolean was_well = self->cluster->system->election == ELECTOR_ELECTION_LOCK
                      && absence->down_from - absence->last_seen <= vacancy->timers->heartbeat + ELECTOR_SEC;

  if (absence->down_from > vacancy->detected
      || (!was_well && (vacancy->start != ELECTOR_UNKNOWN_TIME || vacancy->after != NULL)))
    return;
  vacancy->start = MAX (absence->down_from, vacancy->before->is_inherited ? G_MININT64 : vacancy->before->start);
  vacancy->silent_since = MIN (vacancy->silent_since, vacancy->start);
  vacancy->is_assumed = FALSE;
  vacancy->may_start_earlier = !was_well;
}

static void
find_start (const Finder *self, ElectorVacancy *vacancy)
{
  const ElectorFact *step_down = get_timely_step_down (vacancy), *any_step_down = vacancy->before->step_down;
  const ElectorFact *takeover = find_takeover (self, vacancy);
  const ElectorMember *leader = elector_cluster_get_member (self->cluster, vacancy->before->leader);
  const ElectorFact *logged = step_down;
  gboolean is_assumed = FALSE;
  gint64 estimate;

  vacancy->detected = vacancy->horizon;
  if (vacancy->doubt != NULL)
    vacancy->detected = MIN (vacancy->detected, vacancy->doubt->time);
  if (any_step_down != NULL)
    vacancy->detected = MIN (vacancy->detected, any_step_down->time);
  vacancy->takeover = takeover;
  vacancy->signal = find_signal (self, vacancy);
  vacancy->departure = find_departure (self, vacancy);
  vacancy->absence = find_absence (self, vacancy);
  if (vacancy->signal == NULL && vacancy->departure == NULL)
    vacancy->last_renewal = find_last_renewal (self, vacancy);
  estimate = estimate_silence (self, vacancy, &is_assumed);

  /* A leader that learns from the others that they have given up on it had stopped acting before. */
  if (logged != NULL && logged->kind != ELECTOR_FACT_ALONE && vacancy->lacks_support && takeover == NULL)
    logged = NULL;
  if (logged == NULL && takeover != NULL && takeover->time <= vacancy->detected + ELECTOR_SEC)
    logged = takeover;
  if (logged == NULL)
    logged = vacancy->signal != NULL ? vacancy->signal : vacancy->departure;

  vacancy->is_estimated = logged == NULL;
  vacancy->start = logged != NULL ? MIN (logged->time, vacancy->horizon) : estimate;
  if (logged != NULL && logged == vacancy->signal && vacancy->before->elected != NULL)
    vacancy->start = MAX (vacancy->start, vacancy->before->start);
  if (logged == NULL && any_step_down != NULL && any_step_down->time <= vacancy->horizon)
    vacancy->start = estimate == ELECTOR_UNKNOWN_TIME ? any_step_down->time : MIN (estimate, any_step_down->time);

  vacancy->silent_since = vacancy->detected;
  if (vacancy->doubt != NULL || logged == NULL)
    vacancy->silent_since = estimate != ELECTOR_UNKNOWN_TIME ? MIN (estimate, vacancy->detected)
                                                             : vacancy->detected - vacancy->timers->timeout;
  if (step_down != NULL && step_down->kind == ELECTOR_FACT_ALONE)
    vacancy->silent_since = MIN (vacancy->silent_since, step_down->time - vacancy->timers->deadline / 2);
  if (vacancy->departure != NULL && logged == vacancy->departure)
    vacancy->silent_since = vacancy->start;
  vacancy->is_assumed = logged == NULL && is_assumed;
  backdate_start (self, vacancy);
  /* A member that has just started cannot tell since when there has been no leader. */
  if (logged == NULL && vacancy->doubt != NULL && vacancy->doubt->peer == 0
      && self->cluster->system->election == ELECTOR_ELECTION_VOTE)
    vacancy->may_start_earlier |= elector_member_is_starting (
        elector_cluster_get_member (self->cluster, vacancy->doubt->member), vacancy->doubt, ELECTOR_FACT_BIT (LEADER),
        MAX (vacancy->doubt->time - ELECTOR_DOUBT_GAP * vacancy->timers->timeout, vacancy->before->start));

  /* A monitor reports a leader as down only after it has been silent for the timeout. */
  if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR && logged == NULL && vacancy->doubt != NULL
      && vacancy->start == vacancy->doubt->time && !elector_fact_has (vacancy->doubt, ELECTOR_FACT_IS_ATTEMPT))
    {
      if (vacancy->timers->is_logged && vacancy->doubt->kind == ELECTOR_FACT_TIMEOUT)
        vacancy->start = vacancy->silent_since =
            MAX (vacancy->start - vacancy->timers->timeout,
                 vacancy->before->is_inherited ? G_MININT64 : vacancy->before->start);
      else
        vacancy->may_start_earlier = TRUE;
    }

  /* A lock may have expired or been released. Only the complete log of its holder tells which. */
  if (logged == NULL && self->cluster->system->election == ELECTOR_ELECTION_LOCK && vacancy->last_renewal == NULL
      && (leader->is_filtered || any_step_down == NULL
          || (vacancy->is_assumed && vacancy->start > vacancy->detected - vacancy->timers->timeout
              && any_step_down->time <= vacancy->horizon && vacancy->after != NULL
              && vacancy->after->leader == vacancy->before->leader)
          || !elector_member_covers (leader, vacancy->detected, G_MININT64)))
    {
      vacancy->start = vacancy->doubt != NULL || any_step_down != NULL ? vacancy->detected : ELECTOR_UNKNOWN_TIME;
      vacancy->may_start_earlier = TRUE;
    }
  if (logged == NULL && vacancy->absence != NULL && vacancy->last_renewal == NULL)
    date_by_absence (self, vacancy);
}

/* A leader that resigns late, or never, was lost when its majority was. A running leader resigns by its
 * deadline, and then its own line stays the start. */
static void
date_by_outage (const Finder *self, ElectorVacancy *vacancy)
{
  const ElectorQuorumLoss *outage = &vacancy->before->outage;
  const ElectorTimers *timers = vacancy->timers;
  gint64 start = outage->start;
  gboolean has_waited = start < outage->from;

  if (outage->line == NULL || outage->from > vacancy->horizon
      || (vacancy->start != ELECTOR_UNKNOWN_TIME
              ? vacancy->start <= start + MAX (timers->deadline, timers->timeout) * 5 / 4
              : outage->n_needed == 0))
    return;
  vacancy->start = start;
  vacancy->detected = MIN (vacancy->detected, outage->from);
  vacancy->silent_since = MIN (vacancy->silent_since, start);
  vacancy->is_estimated = TRUE;
  vacancy->is_assumed = has_waited && !timers->is_logged;
  vacancy->may_start_earlier = !has_waited;
}

/* --- Whether there is a vacancy --- */

/* Whether a member's log names the old leader as its leader. */
static gboolean
knew_leader (const ElectorMember *member, const ElectorVacancy *vacancy)
{
  const ElectorFactKinds kinds =
      ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (LOST) | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (BLOCKED);

  for (guint i = elector_member_seek (member, vacancy->before->start - ELECTOR_SEC); i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      if ((elector_fact_is (fact, kinds) && fact->peer == vacancy->before->leader)
          || elector_fact_get_previous_leader (fact) == vacancy->before->leader)
        return TRUE;
    }
  return FALSE;
}

/* Whether a member's last word, after another one began to miss the leader, is that the same tenure goes on. */
static gboolean
confirms_leader (const ElectorMember *member, const ElectorVacancy *vacancy)
{
  const ElectorFactKinds kinds = ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (LOST)
                                 | ELECTOR_FACT_BIT (NO_LEADER) | ELECTOR_FACT_BIT (BLOCKED) | ELECTOR_FACT_BIT (ROLE);
  const ElectorFact *last =
      elector_member_find_last (member, kinds, elector_fact_get_latest (vacancy->doubt), G_MAXINT64);

  return last != NULL && last->kind == ELECTOR_FACT_LEADER
         && (last->peer != 0 ? last->peer : last->member) == vacancy->before->leader
         && (last->term == 0 || last->term == vacancy->before->term);
}

/* Whether a voter's log shows that the last leader was well after another member began to miss it: the voter names it,
 * misses only that member, or goes on without a timeout. */
static gboolean
vouches_for_leader (const Finder *self, const ElectorVacancy *vacancy, guint number)
{
  const ElectorMember *member = elector_cluster_get_member (self->cluster, number);
  ElectorTime timeout = vacancy->timers->timeout;
  gint64 from = vacancy->doubt->time;
  gboolean is_leader = number == vacancy->before->leader;
  const ElectorFact *last = elector_member_find_last (member, ELECTOR_FACTS_ACTIVITY,
                                                      is_leader ? from - timeout / 10 : from + timeout, G_MAXINT64);

  return (last != NULL && elector_fact_has (last, ELECTOR_FACT_IS_LOYAL | ELECTOR_FACT_IS_LEADER))
         || (self->cluster->system->election == ELECTOR_ELECTION_VOTE && confirms_leader (member, vacancy))
         || elector_member_misses_only (
             member, vacancy->doubt->member,
             MAX (from - 2 * timeout, elector_fact_get_latest (vacancy->before->claim) + timeout / 4), G_MAXINT64)
         || (elector_member_covers (member, from, from + ELECTOR_DOUBT_SPREAD * timeout)
             && (is_leader || knew_leader (member, vacancy))
             && elector_member_find_first (member, ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (START), from,
                                           G_MAXINT64)
                    == NULL);
}

/* Whether the logs end with every member being stopped on purpose, which loses no leader. */
static gboolean
is_whole_cluster_shut_down (const Finder *self)
{
  guint n_logs = 0;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);
      const ElectorFact *last = elector_member_find_last (member, ELECTOR_FACT_BIT (START) | ELECTOR_FACT_BIT (SIGNAL),
                                                          G_MININT64, G_MAXINT64);

      if (!elector_member_has_log (member) || member->is_observer)
        continue;
      if (last == NULL || last->kind != ELECTOR_FACT_SIGNAL)
        return FALSE;
      n_logs++;
    }
  return n_logs > 1;
}

/* Whether the doubts are those of members that are cut off. The leader ran, or the others have had time to miss it; and
 * it has a majority among voters whose logs would show their doubts, and which are not known to be away. */
static gboolean
is_only_broken_link (const Finder *self, const ElectorVacancy *vacancy)
{
  guint leader = vacancy->before->leader;
  gint64 from = vacancy->doubt->time;
  const ElectorBrokenLink *link =
      elector_links_lookup (self->links, vacancy->doubt->member, leader, self->last, self->last);
  guint n_supporters = 1;

  if (link == NULL || self->cluster->system->election != ELECTOR_ELECTION_VOTE)
    return link != NULL && elector_cluster_find_monitor_loss (self->cluster, vacancy->doubt) == NULL
           && (link->is_cut || elector_links_have_monitor_majority (self->links, self->cluster, link));
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);

      n_supporters += i != leader && member->is_voter && (link->is_cut || elector_member_has_whole_log (member, from))
                      && elector_member_find_absence (member, self->last) == NULL
                      && elector_links_lookup (self->links, i, leader, from, self->last) == NULL
                      && elector_links_lookup (self->links, leader, i, from, self->last) == NULL;
    }
  return n_supporters >= count_majority (self, vacancy)
         && (link->is_cut
             || (!link->is_answered
                 && link->last->time - from > elector_vacancy_get_patience (vacancy, self->cluster)));
}

static gboolean
is_last_tenure_over (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorTenure *tenure = vacancy->before;

  if (vacancy->signal != NULL)
    return !is_whole_cluster_shut_down (self);
  if (tenure->step_down != NULL || vacancy->absence != NULL || tenure->outage.line != NULL)
    return TRUE;

  /* A preferred member stands against a healthy leader. */
  if (vacancy->doubt == NULL || elector_fact_has (vacancy->doubt, ELECTOR_FACT_IS_WANTED))
    return FALSE;

  /* A lock is free for all members, and monitors attempt a failover only if they agree. */
  if (vacancy->lacks_support
      || (self->cluster->system->election != ELECTOR_ELECTION_VOTE
          && elector_member_find_first (elector_cluster_get_member (self->cluster, vacancy->doubt->member),
                                        ELECTOR_FACT_BIT (BLOCKED) | ELECTOR_FACT_BIT (NO_LEADER), vacancy->doubt->time,
                                        G_MAXINT64)
                 != NULL))
    return TRUE;

  /* A minority misses the leader. Unless a log shows it to be well, the report says that contact was lost. A member
   * that never knew it still misses an earlier one. */
  if (!elector_cluster_needs_leader_to_follow (self->cluster)
      && !knew_leader (elector_cluster_get_member (self->cluster, vacancy->doubt->member), vacancy))
    return FALSE;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    if (i != vacancy->doubt->member && elector_cluster_get_member (self->cluster, i)->is_voter
        && vouches_for_leader (self, vacancy, i))
      return FALSE;
  return !is_only_broken_link (self, vacancy);
}

/* Whether a monitor was told to watch another address, and no line shows that the old leader was lost. */
static gboolean
is_only_reconfigured (const ElectorVacancy *vacancy)
{
  return vacancy->after != NULL && vacancy->after->is_configured && vacancy->after->elected == NULL
         && vacancy->doubt == NULL && vacancy->signal == NULL && vacancy->before->step_down == NULL;
}

/* Whether the successor belongs to a later run, and no line of the earlier one shows a failure. */
static gboolean
is_between_runs (const ElectorVacancy *vacancy)
{
  return vacancy->after != NULL && vacancy->after->is_new_run
         && (vacancy->signal != NULL || vacancy->horizon - vacancy->detected < ELECTOR_RUN_GAP);
}

static gboolean
is_covered (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorTenure *before = vacancy->before, *after = vacancy->after;
  guint n_covering = 0;
  gboolean names_leaders = FALSE;

  if (before != NULL && after != NULL && before->term != 0 && after->term == before->term + 1)
    return TRUE;
  if (elector_vacancy_is_outage (vacancy))
    return TRUE;

  /* Only its next start shows the loss, so anything may have happened while it was down. */
  if (before != NULL && vacancy->signal == NULL && before->step_down != NULL
      && before->step_down->kind == ELECTOR_FACT_START
      && ((vacancy->doubt == NULL && vacancy->absence == NULL) || vacancy->start == ELECTOR_UNKNOWN_TIME))
    return FALSE;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);

      if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR)
        n_covering += member->is_observer && elector_member_covers (member, vacancy->detected, vacancy->detected);
      else if (member->is_voter && (after != NULL || elector_member_would_show (member, ELECTOR_FACT_BIT (ROLE))))
        n_covering += elector_member_covers (member, vacancy->horizon, vacancy->detected);
      names_leaders = names_leaders || (member->kinds & ELECTOR_FACT_BIT (LEADER)) != 0;
    }
  switch (self->cluster->system->election)
    {
    case ELECTOR_ELECTION_VOTE:
      /* Where followers do not name their leader, a member without a log can lead unnoticed. */
      if (!names_leaders && vacancy->horizon - vacancy->detected > 2 * vacancy->timers->timeout)
        return n_covering >= elector_cluster_count_voters_at (self->cluster, vacancy->horizon);
      return n_covering >= count_majority (self, vacancy);
    case ELECTOR_ELECTION_LOCK:
      return before != NULL && after != NULL && (before->step_down != NULL || vacancy->absence != NULL)
             && after->elected != NULL;
    default:
      return n_covering > 0;
    }
}

static ElectorVacancy
begin_vacancy (const Finder *self, const ElectorTenure *before, const ElectorTenure *after)
{
  ElectorVacancy vacancy = {
    .before = before,
    .after = after,
    .start = ELECTOR_UNKNOWN_TIME,
    .end = after != NULL && !after->is_inherited ? after->start : ELECTOR_UNKNOWN_TIME,
    .horizon = after != NULL ? after->start : self->last,
  };

  vacancy.known_until = vacancy.horizon;
  vacancy.timers = elector_timers_find (self->timers, before != NULL ? before->start : vacancy.horizon);
  return vacancy;
}

/* Whether the first line about the successor was written when it was elected. */
static gboolean
is_election_witnessed (const Finder *self, const ElectorVacancy *vacancy)
{
  const ElectorFact *claim = vacancy->after->claim;
  const ElectorFact *answer =
      elector_member_find_last (elector_cluster_get_member (self->cluster, claim->member), ELECTOR_FACT_BIT (ANSWER),
                                claim->time - vacancy->timers->timeout, claim->time);

  /* A leader that was cut off answers the request when it is back. */
  if (vacancy->before != NULL && claim->member == vacancy->before->leader
      && claim->time - vacancy->silent_since > vacancy->timers->timeout)
    answer = NULL;
  return vacancy->after->elected != NULL || vacancy->after->is_continued
         || self->cluster->system->election == ELECTOR_ELECTION_MONITOR
         || (answer != NULL && !elector_fact_has (answer, ELECTOR_FACT_IS_LOYAL | ELECTOR_FACT_IS_PRE));
}

static void
finish_vacancy (const Finder *self, ElectorVacancy *vacancy, GArray *vacancies)
{
  const ElectorFact *step_down = vacancy->before != NULL ? vacancy->before->step_down : NULL;

  vacancy->is_timed = (self->cluster->stamp & ELECTOR_STAMP_TIME) != 0
                      && (vacancy->doubt == NULL || elector_fact_is_timed (vacancy->doubt))
                      && (step_down == NULL || elector_fact_is_timed (step_down))
                      && (vacancy->after == NULL || elector_fact_is_timed (vacancy->after->claim));
  vacancy->is_covered =
      !vacancy->is_broken && is_covered (self, vacancy) && (vacancy->after == NULL || !vacancy->after->is_inherited);
  vacancy->may_end_earlier = vacancy->after != NULL && !is_election_witnessed (self, vacancy);
  elector_vacancy_measure (vacancy, self->cluster);
  g_array_append_vals (vacancies, vacancy, 1);
}

/* Adds the vacancy in which the logs begin, if there is one. */
static void
find_initial (const Finder *self, const ElectorTenure *first, GArray *vacancies)
{
  ElectorVacancy vacancy = begin_vacancy (self, NULL, first);

  vacancy.doubt = elector_prelude_find_doubt (self->cluster, &vacancy);
  if (vacancy.doubt == NULL)
    return;
  vacancy.is_estimated = vacancy.is_assumed = TRUE;
  vacancy.detected = vacancy.start = vacancy.doubt->time;
  vacancy.silent_since = vacancy.detected - vacancy.timers->timeout;

  /* The win itself may be the only sign of the loss. */
  if (first != NULL && vacancy.doubt->time == first->start && !elector_fact_shows_no_leader (vacancy.doubt))
    vacancy.doubt = NULL;

  /* A takeover states its cause, even if no line names the old leader. */
  if (vacancy.doubt == NULL || elector_fact_has (vacancy.doubt, ELECTOR_FACT_IS_WANTED))
    vacancy.takeover = find_takeover (self, &vacancy);
  finish_vacancy (self, &vacancy, vacancies);
}

/* Finds when and how the leader was lost. Lines from after a break are about another loss. */
static void
examine_loss (const Finder *self, ElectorVacancy *vacancy)
{
  const ElectorTenure *after = vacancy->after;
  const ElectorFact *takeover;
  gint64 horizon = vacancy->horizon, until;

  choose_doubt (self, vacancy);

  /* A leader that hands over was there, whatever one member thought before. */
  takeover = find_takeover (self, vacancy);
  if (takeover != NULL && vacancy->doubt != NULL && !vacancy->lacks_support
      && vacancy->doubt->time < takeover->time - ELECTOR_SEC)
    {
      vacancy->doubt = NULL;
      vacancy->n_doubters = 0;
    }
  if (elector_vacancy_find_break (vacancy, self->cluster, &until))
    {
      vacancy->is_broken = TRUE;
      vacancy->after = NULL;
      vacancy->known_until = vacancy->horizon = until;
      choose_doubt (self, vacancy);
    }
  find_start (self, vacancy);
  date_by_outage (self, vacancy);
  vacancy->after = after;
  vacancy->horizon = horizon;
}

/* Forgets the lines that may be about the loss of a later leader. */
static void
detach (ElectorVacancy *vacancy)
{
  vacancy->is_broken = vacancy->is_detached = vacancy->is_estimated = TRUE;
  vacancy->start = ELECTOR_UNKNOWN_TIME;
  vacancy->takeover = vacancy->departure = vacancy->last_renewal = NULL;
}

/* Returns the ElectorVacancy array in the order of the tenures. */
GArray *
elector_vacancies_find (const ElectorCluster *cluster, GPtrArray *tenures, GArray *seconds, const GArray *links,
                        GArray *timers)
{
  GArray *vacancies = g_array_new (FALSE, FALSE, sizeof (ElectorVacancy));
  g_autoptr (GHashTable) separate = g_hash_table_new (NULL, NULL);
  Finder finder = { .cluster = cluster, .timers = timers, .links = links, .separate = separate };

  for (guint i = 0; i < seconds->len; i++)
    {
      const ElectorSecondLeader *second = &g_array_index (seconds, ElectorSecondLeader, i);

      if (second->rival != NULL)
        g_hash_table_add (separate,
                          (gpointer) elector_member_find_process (
                              elector_cluster_get_member (cluster, second->claim->member), second->claim->time));
    }
  elector_cluster_get_span (cluster, &finder.first, &finder.last);
  find_initial (&finder, tenures->len > 0 ? tenures->pdata[0] : NULL, vacancies);
  for (guint i = 0; i < tenures->len; i++)
    {
      ElectorVacancy vacancy =
          begin_vacancy (&finder, tenures->pdata[i], i + 1 < tenures->len ? tenures->pdata[i + 1] : NULL);

      examine_loss (&finder, &vacancy);
      if ((vacancy.after == NULL && !is_last_tenure_over (&finder, &vacancy)) || is_only_reconfigured (&vacancy)
          || is_between_runs (&vacancy))
        continue;
      if (!elector_vacancy_is_linked (&vacancy, cluster))
        detach (&vacancy);
      finish_vacancy (&finder, &vacancy, vacancies);
    }
  return vacancies;
}
