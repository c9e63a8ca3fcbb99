/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/leadership.h"

#include "logs/diagnosis/continuity.h"
#include "logs/diagnosis/quorum.h"
#include "trace/elector-trace.h"

typedef struct
{
  gint64 from;
  gint64 to;
} Interval;

typedef struct
{
  ElectorLeadership *leadership;
  GArray *gaps; /* of Interval: times that no log covers */
  guint next_gap;
  gint64 time; /* up to which there are periods */
} Builder;

static int
compare_intervals (gconstpointer a, gconstpointer b)
{
  const Interval *first = a, *second = b;

  return (first->from > second->from) - (first->from < second->from);
}

/* Finds the times between the end of one log and the beginning of the next, if they are long enough for an election. */
static GArray *
find_gaps (const ElectorLeadership *self)
{
  g_autoptr (GArray) logs = g_array_new (FALSE, FALSE, sizeof (Interval));
  GArray *gaps = g_array_new (FALSE, FALSE, sizeof (Interval));
  gint64 covered = self->first;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self->cluster, i);

      if (elector_member_has_log (member))
        {
          Interval log = { elector_member_get_fact (member, 0)->time,
                           elector_member_get_fact (member, member->facts->len - 1)->time };

          g_array_append_val (logs, log);
        }
    }
  g_array_sort (logs, compare_intervals);
  for (guint i = 0; i < logs->len; i++)
    {
      const Interval *log = &g_array_index (logs, Interval, i);
      Interval gap = { covered, log->from };

      if (gap.to - gap.from > 2 * elector_timers_find (self->timers, gap.from)->timeout)
        g_array_append_val (gaps, gap);
      covered = MAX (covered, log->to);
    }
  return gaps;
}

static void
append_period (Builder *self, ElectorPeriod period, gint64 to)
{
  period.from = self->time;
  period.to = MIN (to, self->leadership->last);
  if (period.to <= period.from)
    return;
  g_array_append_val (self->leadership->periods, period);
  self->time = period.to;
}

/* Continues the timeline up to a time, except where no log covers it. */
static void
extend (Builder *self, ElectorPeriod period, gint64 to)
{
  for (; self->next_gap < self->gaps->len; self->next_gap++)
    {
      const Interval *gap = &g_array_index (self->gaps, Interval, self->next_gap);

      if (gap->from >= to)
        break;
      append_period (self, period, gap->from);
      append_period (self, (ElectorPeriod) { .state = ELECTOR_PERIOD_NOT_COVERED }, gap->to);
    }
  append_period (self, period, to);
}

static void
add_vacancy (Builder *self, const ElectorVacancy *vacancy)
{
  ElectorPeriod period = { .state = vacancy->is_covered ? ELECTOR_PERIOD_LEADERLESS : ELECTOR_PERIOD_NOT_COVERED,
                           .vacancy = vacancy };
  gboolean is_open = vacancy->after == NULL
                     && vacancy->horizon
                                - elector_vacancy_find_last_sign (vacancy, self->leadership->cluster, vacancy->detected,
                                                                  elector_fact_shows_no_leader)
                            > ELECTOR_DOUBT_SPREAD * vacancy->timers->timeout;

  extend (self, period, vacancy->horizon);
  if (!vacancy->is_covered || (vacancy->before == NULL && vacancy->after != NULL) || is_open)
    self->leadership->is_known_throughout = FALSE;
}

static void
build_periods (ElectorLeadership *self)
{
  g_autoptr (GArray) gaps = find_gaps (self);
  Builder builder = { .leadership = self, .gaps = gaps, .time = self->first };
  const ElectorTenure *first = self->tenures->len > 0 ? self->tenures->pdata[0] : NULL;
  const ElectorTenure *last = first != NULL ? self->tenures->pdata[self->tenures->len - 1] : NULL;
  const ElectorVacancy *vacancy = NULL;

  self->is_known_throughout = gaps->len == 0 && first != NULL;
  for (guint i = 0; i < self->vacancies->len; i++)
    {
      vacancy = &g_array_index (self->vacancies, ElectorVacancy, i);
      if (i == 0 && vacancy->before == NULL)
        extend (&builder, (ElectorPeriod) { .state = ELECTOR_PERIOD_NOT_COVERED }, vacancy->start);
      else if (vacancy->before != NULL && (vacancy->before->is_configured || vacancy->before->is_new_run))
        extend (&builder, (ElectorPeriod) { .state = ELECTOR_PERIOD_NOT_COVERED }, vacancy->before->start);
      else if (i == 0 && first != NULL && !first->is_inherited)
        extend (&builder, (ElectorPeriod) { .state = ELECTOR_PERIOD_NOT_COVERED }, first->start);
      if (vacancy->before != NULL)
        extend (&builder, (ElectorPeriod) { .state = ELECTOR_PERIOD_LED, .tenure = vacancy->before },
                vacancy->start != ELECTOR_UNKNOWN_TIME ? vacancy->start : vacancy->horizon);
      add_vacancy (&builder, vacancy);
    }
  if (vacancy == NULL && (first == NULL || !first->is_inherited))
    extend (&builder, (ElectorPeriod) { .state = ELECTOR_PERIOD_NOT_COVERED },
            first != NULL ? first->start : self->last);
  if (last != NULL && (last->is_configured || last->is_new_run))
    extend (&builder, (ElectorPeriod) { .state = ELECTOR_PERIOD_NOT_COVERED }, last->start);
  if (last != NULL)
    extend (&builder, (ElectorPeriod) { .state = ELECTOR_PERIOD_LED, .tenure = last }, self->last);
}

/* Returns the known tenure whose election a line announces, or NULL. The line follows the win within a timeout, or the
 * winner's whole log shows that it went on leading. previous is what the same member has announced before. */
static const ElectorTenure *
find_announced (const ElectorLeadership *self, const ElectorFact *line, const ElectorTenure *previous)
{
  ElectorTime timeout = elector_timers_find (self->timers, line->time)->timeout;
  const ElectorPeriod *period = elector_leadership_find_period (self, elector_fact_get_latest (line));
  const ElectorTenure *tenure = period != NULL ? period->tenure : NULL;
  const ElectorMember *leader;

  if (!elector_fact_has (line, ELECTOR_FACT_IS_WON) || tenure == NULL || tenure->elected == NULL)
    return NULL;
  if (tenure != previous && line->time - tenure->start <= timeout)
    return tenure;
  leader = elector_cluster_get_member (self->cluster, tenure->leader);
  return !leader->is_filtered && period->to > line->time + timeout
                 && elector_member_covers (leader, tenure->start, line->time + timeout)
             ? tenure
             : NULL;
}

static const ElectorFact *
find_unread (const ElectorLeadership *self)
{
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      GArray *lines = elector_cluster_get_member (self->cluster, i)->other_lines;
      const ElectorTenure *announced = NULL;

      for (guint j = 0; j < lines->len; j++)
        {
          const ElectorFact *line = &g_array_index (lines, ElectorFact, j);

          if (!elector_fact_has (line, ELECTOR_FACT_IS_UNREAD) || (first != NULL && line->time >= first->time))
            continue;
          announced = find_announced (self, line, announced);
          if (announced == NULL)
            first = line;
        }
    }
  return first;
}

/* Whether the lines show that no tenure hides another. The first counts from the first line, unless its election is
 * among them. */
static gboolean
are_tenures_confirmed (const ElectorLeadership *self)
{
  guint next = self->vacancies->len > 0 && g_array_index (self->vacancies, ElectorVacancy, 0).before == NULL;

  for (guint i = 0; i < self->tenures->len; i++, next++)
    {
      const ElectorTenure *tenure = self->tenures->pdata[i];
      const ElectorVacancy *end =
          next < self->vacancies->len ? &g_array_index (self->vacancies, ElectorVacancy, next) : NULL;
      gint64 from = self->vacancies->len == 0 && tenure->elected == NULL ? self->first : tenure->start;
      gint64 to = end != NULL ? end->silent_since - end->timers->timeout / 4 : self->last;

      if (tenure->is_configured || tenure->is_new_run)
        return FALSE;
      if (end != NULL && end->start == ELECTOR_UNKNOWN_TIME)
        to = end->detected - 1;
      if (end != NULL && (to <= from || (end->after != NULL && elector_tenure_directly_follows (end->after, tenure))))
        continue;
      if (!elector_tenure_is_confirmed (tenure, self->cluster, elector_timers_find (self->timers, from)->timeout, from,
                                        to))
        return FALSE;
    }
  return TRUE;
}

static int
compare_members (gconstpointer one, gconstpointer other)
{
  return (int) (*(const ElectorFact *const *) one)->member - (int) (*(const ElectorFact *const *) other)->member;
}

/* The cluster must outlive the result. */
ElectorLeadership *
elector_leadership_new (const ElectorCluster *cluster)
{
  ElectorLeadership *self = g_new0 (ElectorLeadership, 1);

  self->cluster = cluster;
  elector_cluster_get_span (cluster, &self->first, &self->last);
  self->timers = elector_timers_collect (cluster);
  self->delays = elector_cluster_merge_facts (cluster, ELECTOR_FACTS_DELAY);
  self->process_ends = elector_cluster_merge_facts (cluster, ELECTOR_FACTS_PROCESS_END);
  g_ptr_array_sort (self->process_ends, compare_members);
  self->tenures = elector_tenures_find (cluster, self->timers);
  self->second_leaders = elector_second_leaders_extract (cluster, self->tenures);
  self->links = elector_links_find (cluster, self->tenures, self->timers);
  self->short_cuts = elector_links_find_short_cuts (self->links, self->timers);
  self->monitor_views = elector_monitor_views_find (cluster);
  elector_tenures_find_outages (self->tenures, cluster, self->links, self->timers, &self->leaderless);
  self->vacancies = elector_vacancies_find (cluster, self->tenures, self->second_leaders, self->links, self->timers);
  self->periods = g_array_new (FALSE, FALSE, sizeof (ElectorPeriod));
  build_periods (self);
  self->unread = find_unread (self);
  self->is_known_throughout =
      self->is_known_throughout && (self->vacancies->len > 0 || self->unread == NULL) && are_tenures_confirmed (self);
  self->is_unchanged = self->is_known_throughout && self->vacancies->len == 0;
  return self;
}

void
elector_leadership_free (ElectorLeadership *self)
{
  g_array_unref (self->periods);
  g_array_unref (self->vacancies);
  g_array_unref (self->monitor_views);
  g_ptr_array_unref (self->short_cuts);
  g_array_unref (self->links);
  g_array_unref (self->second_leaders);
  g_ptr_array_unref (self->tenures);
  g_ptr_array_unref (self->delays);
  g_ptr_array_unref (self->process_ends);
  g_array_unref (self->timers);
  g_free (self);
}

/* Returns the period that a time lies in, or the nearest; NULL if all lines have the same time. */
const ElectorPeriod *
elector_leadership_find_period (const ElectorLeadership *self, gint64 time)
{
  if (self->periods->len == 0)
    return NULL;
  return &g_array_index (
      self->periods, ElectorPeriod,
      ELECTOR_BISECT (i, 0, self->periods->len - 1, g_array_index (self->periods, ElectorPeriod, i).to <= time));
}

static int
compare_starts (gconstpointer one, gconstpointer other)
{
  gint64 difference =
      (*(const ElectorBrokenLink *const *) one)->from - (*(const ElectorBrokenLink *const *) other)->from;

  return (difference > 0) - (difference < 0);
}

/* Whether the logs end with a leader, and with a complaint that is no incident: a monitor's, or a voter's lasting one
 * about that leader. An open complaint about the store counts also without a leader. */
static gboolean
is_open_complaint (const ElectorLeadership *self, const ElectorBrokenLink *link)
{
  const ElectorPeriod *end = link->to == G_MAXINT64 ? elector_leadership_find_period (self, self->last) : NULL;

  if (link->peer == ELECTOR_STORE_PEER)
    return link->to == G_MAXINT64 && (link->is_lasting || link->state == ELECTOR_LINK_UNKNOWN);
  if (end == NULL || end->tenure == NULL
      || elector_member_find_absence (elector_cluster_get_member (self->cluster, link->peer), self->last) != NULL)
    return FALSE;
  return elector_links_have_monitor_majority (self->links, self->cluster, link)
         || (link->peer == end->tenure->leader && link->last->time > link->stale_until
             && link->last->time - MAX (link->first->time, end->from)
                    > elector_timers_find (self->timers, self->last)->timeout);
}

GPtrArray *
elector_leadership_list_links (const ElectorLeadership *self)
{
  GPtrArray *links = g_ptr_array_new ();

  for (guint i = 0; i < self->links->len; i++)
    {
      ElectorBrokenLink *link = &g_array_index (self->links, ElectorBrokenLink, i);

      if (link->is_cut || is_open_complaint (self, link))
        g_ptr_array_add (links, link);
    }
  g_ptr_array_sort (links, compare_starts);
  return links;
}
