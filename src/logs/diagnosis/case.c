/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/case.h"

#include "logs/diagnosis/continuity.h"
#include "trace/elector-trace.h"

/* Peers probe an unreachable member every few seconds, so they report it within this time. */
#define PROBE_TIME (10 * ELECTOR_SEC)

/* So many delays of other members or kinds are skipped in the search for one that is logged late. */
#define DELAY_LOOKAHEAD 1000

#define SLACK_MAX ELECTOR_SEC

void
elector_case_init (ElectorCase *self, const ElectorLeadership *leadership, const ElectorVacancy *vacancy)
{
  const ElectorVacancy *end = &g_array_index (leadership->vacancies, ElectorVacancy, 0) + leadership->vacancies->len;
  const ElectorTenure *before = vacancy->before;

  *self = (ElectorCase) {
    .cluster = leadership->cluster,
    .delays = leadership->delays,
    .vacancy = &self->view,
    .view = *vacancy,
    .timeout = vacancy->timers->timeout,
    .slack = MIN (vacancy->timers->timeout / 4, SLACK_MAX),
    .earliest = before != NULL && !before->is_inherited ? before->start : vacancy->silent_since - 3600 * ELECTOR_SEC,
    .latest = vacancy + 1 < end ? MAX (vacancy[1].silent_since, vacancy->horizon) : leadership->last,
  };
  self->next_loss = self->latest;
  if (vacancy->known_until < vacancy->horizon)
    {
      self->view.after = NULL;
      self->view.end = ELECTOR_UNKNOWN_TIME;
      self->latest = self->view.horizon = vacancy->known_until;
    }
  if (before != NULL)
    {
      self->leader_number = before->leader;
      self->leader = elector_cluster_get_member (self->cluster, before->leader);
      self->step_down = before->step_down;
    }
}

/* Returns the old leader's first fact of these kinds in a period, or NULL. */
const ElectorFact *
elector_case_find_own (const ElectorCase *self, guint32 kinds, gint64 from, gint64 to)
{
  return self->leader != NULL ? elector_member_find_first (self->leader, kinds, MAX (from, self->earliest), to) : NULL;
}

/* Returns the first line in a period in which another member reports that it cannot reach member, with these flags. */
const ElectorFact *
elector_case_find_report (const ElectorCase *self, guint member, guint flags, gint64 from, gint64 to)
{
  const ElectorFact *first = NULL;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *reporter = elector_cluster_get_member (self->cluster, i);

      for (guint j = elector_member_seek (reporter, from); i != member && j < reporter->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (reporter, j);

          if (fact->time > to || (first != NULL && fact->time >= first->time))
            break;
          if (fact->kind == ELECTOR_FACT_SILENT && fact->peer == member && (fact->flags & flags) == flags)
            first = fact;
        }
    }
  return first;
}

/* Returns a member's longest measured delay that overlaps the silence, or ends at most two timeouts before it; or
 * NULL. A delay is logged when it is over, which may be long after the election. One that is shorter than half a
 * timeout cannot have caused it. */
const ElectorFact *
elector_case_find_longest (const ElectorCase *self, const ElectorMember *member, guint32 kinds)
{
  const ElectorVacancy *vacancy = self->vacancy;
  gint64 from = MAX (vacancy->silent_since - 2 * self->timeout, self->earliest);
  gint64 to = MAX (vacancy->horizon, self->step_down != NULL ? self->step_down->time : 0) + PROBE_TIME;
  const ElectorFact *longest = NULL;
  const ElectorFact *const *delays = (const ElectorFact *const *) self->delays->pdata;
  guint n_late = 0;

  for (guint i = ELECTOR_BISECT (j, 0, self->delays->len, delays[j]->time < from);
       i < self->delays->len && n_late < DELAY_LOOKAHEAD; i++)
    {
      const ElectorFact *fact = delays[i];
      ElectorTime duration = elector_fact_get_duration (fact);

      n_late += fact->time > to;
      if (elector_cluster_get_member (self->cluster, fact->member) == member && elector_fact_is (fact, kinds)
          && duration >= self->timeout / 2 && fact->time - duration <= vacancy->detected
          && (longest == NULL || fact->duration > longest->duration)
          && elector_member_find_first (member, ELECTOR_FACT_BIT (START), vacancy->detected + 1, fact->time) == NULL)
        longest = fact;
    }
  return longest;
}

/* Whether a fact shows that a message of another member has arrived. */
static gboolean
is_contact (const ElectorFact *fact)
{
  const guint32 messages = ELECTOR_FACT_BIT (ANSWER) | ELECTOR_FACT_BIT (NEWER) | ELECTOR_FACT_BIT (TAKE_OVER);
  const guint32 about_peers =
      ELECTOR_FACT_BIT (VOTE) | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (LED);

  if (elector_fact_is (fact, about_peers))
    return fact->peer != 0 && fact->peer != fact->member;
  return elector_fact_is (fact, messages)
         || (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER));
}

/* Returns the old leader's first line from a time on which shows that it hears another member, or NULL. */
const ElectorFact *
elector_case_find_contact (const ElectorCase *self, gint64 from)
{
  gint64 to = MAX (self->latest, self->vacancy->horizon + 4 * self->timeout);

  for (guint i = elector_member_seek (self->leader, from); i < self->leader->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (self->leader, i);

      if (fact->time > to)
        break;
      if (is_contact (fact) || elector_fact_follows_unnamed_leader (fact, self->cluster))
        return fact;
    }
  return NULL;
}

/* Whether a member's log would show that it took part in an election. A filter by level can go unnoticed, so it must
 * have such a line. */
static gboolean
shows_elections (const ElectorMember *member)
{
  const guint32 kinds = ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (ANSWER)
                        | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (LOST);

  return (member->kinds & kinds) != 0 && elector_member_would_show (member, ELECTOR_FACT_BIT (ROLE));
}

/* Whether a member's complete log covers a period, and has no line in it, recognized or not. */
gboolean
elector_case_is_silent (const ElectorCase *self, guint member, gint64 from, gint64 to)
{
  const ElectorMember *subject = elector_cluster_get_member (self->cluster, member);

  return shows_elections (subject) && elector_member_covers (subject, from, to)
         && elector_member_find_sign_of_life (subject, from, to) == NULL;
}

/* Whether the old leader goes on failing to reach its peers for a while after a time, before it hears any. */
gboolean
elector_case_stays_cut_off (const ElectorCase *self, gint64 time)
{
  const ElectorFact *contact = elector_case_find_contact (self, time - self->slack);

  return elector_case_find_own (self, ELECTOR_FACT_BIT (SILENT) | ELECTOR_FACT_BIT (TIMEOUT),
                                time + self->timeout / 2 + self->slack,
                                contact != NULL ? contact->time - self->slack : self->latest)
         != NULL;
}

/* Returns the refused connection that shows a member without a log of that time to be down, or NULL. */
static const ElectorFact *
find_refusal (const ElectorCase *self, guint member, gint64 moment)
{
  const ElectorVacancy *vacancy = self->vacancy;
  gint64 from = MAX (vacancy->silent_since - PROBE_TIME, self->earliest);
  gint64 to = MIN (MIN (moment + PROBE_TIME + self->timeout, vacancy->horizon + PROBE_TIME), self->latest);
  const guint32 signs_of_life = ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (VOTE)
                                | ELECTOR_FACT_BIT (ANSWER) | ELECTOR_FACT_BIT (NEWER);
  const ElectorFact *refusal = elector_case_find_report (self, member, ELECTOR_FACT_IS_REFUSED,
                                                         MAX (from, vacancy->silent_since - self->timeout), to);
  const ElectorMember *reporter;

  if (refusal == NULL && member != self->leader_number)
    refusal = elector_case_find_report (self, member, ELECTOR_FACT_IS_REFUSED, from, to);
  if (refusal == NULL)
    return NULL;

  /* If connections still timed out after the loss was noticed, the process ended later, for another reason. */
  if (refusal->time > moment + self->timeout
      && elector_case_find_report (self, member, 0, moment + self->slack, refusal->time - self->timeout) != NULL)
    return NULL;

  /* A prober may repeat its last error after the member is back. */
  reporter = elector_cluster_get_member (self->cluster, refusal->member);
  for (guint i = elector_member_seek (reporter, MIN (refusal->time, moment)); i < reporter->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (reporter, i);

      if (fact->time > MAX (refusal->time, moment))
        break;
      if (fact->peer == member && elector_fact_is (fact, signs_of_life))
        return NULL;
    }
  return refusal;
}

/* Returns a line which shows that a member's process was not running when the loss was noticed, or NULL. */
const ElectorFact *
elector_case_find_downtime (const ElectorCase *self, guint member)
{
  const ElectorMember *subject = elector_cluster_get_member (self->cluster, member);
  const ElectorVacancy *vacancy = self->vacancy;
  const guint32 telling = ELECTOR_FACTS_ACTIVITY & ~ELECTOR_FACT_BIT (ERROR);
  gint64 moment = vacancy->detected;
  const ElectorFact *last = elector_member_find_last (subject, telling, G_MININT64, moment - 1);
  const ElectorFact *next = elector_member_find_first (subject, telling, moment, G_MAXINT64);

  if (next != NULL && next->kind != ELECTOR_FACT_START && last != NULL && !subject->is_filtered)
    return NULL;
  if (last != NULL && elector_fact_is (last, ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED))
      && (next == NULL || next->kind == ELECTOR_FACT_START))
    return last;
  if (next != NULL && next->kind == ELECTOR_FACT_START
      && elector_member_find_sign_of_life (subject, moment + self->slack, next->time - ELECTOR_START_UP_TIME) != NULL)
    return NULL;
  if (next != NULL && next->kind == ELECTOR_FACT_START && last != NULL && shows_elections (subject)
      && next->time > self->earliest)
    return next;
  if (next != NULL && next->kind != ELECTOR_FACT_START && next->time <= vacancy->horizon + self->timeout)
    return NULL;
  return find_refusal (self, member, moment);
}
