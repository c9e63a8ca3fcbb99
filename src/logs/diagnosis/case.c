/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/case.h"

#include "logs/diagnosis/continuity.h"
#include "logs/import/operations.h"
#include "trace/elector-trace.h"

/* Peers probe an unreachable member every few seconds, so they report it within this time. */
#define PROBE_TIME (10 * ELECTOR_SEC)

/* So many delays of other members or kinds are skipped in the search for one that is logged late. */
#define DELAY_LOOKAHEAD 1000

/* Whether the leader was deposed, in the very next term, by the member that it had just asked to take over. */
static gboolean
has_handed_over (const ElectorCase *self)
{
  const ElectorFact *newer = self->step_down;
  const ElectorFact *request =
      elector_member_find_last (self->leader, ELECTOR_FACT_BIT (HAND_OVER), self->vacancy->signal->time, newer->time);

  return newer->kind == ELECTOR_FACT_NEWER && request != NULL && request < newer && request->peer != 0
         && request->peer == newer->peer
         && (self->vacancy->before->term == 0 || newer->term == self->vacancy->before->term + 1);
}

/* Returns the time up to which the lines show that the old leader had no successor. */
static gint64
find_replacement (const ElectorCase *self)
{
  const ElectorVacancy *vacancy = self->vacancy;
  const ElectorFact *end = vacancy->signal != NULL ? vacancy->signal : self->step_down, *last, *delay;

  if (vacancy->after != NULL && vacancy->after->elected != NULL)
    return elector_fact_get_latest (vacancy->after->elected);

  /* Without the winner's line, a leader that is told to stop may have just woken from a stall. Then it misses its
   * majority, or hears of a successor, sooner than a shutdown can explain. */
  if (vacancy->signal != NULL && self->step_down != NULL && vacancy->doubt == NULL
      && (self->step_down->kind == ELECTOR_FACT_ALONE
          || (self->step_down->kind == ELECTOR_FACT_NEWER && vacancy->may_end_earlier))
      && self->step_down->time - vacancy->signal->time < self->slack && !has_handed_over (self))
    return vacancy->signal->time - 1;

  /* It may also have been replaced one timeout into a delay, or into a gap in its regular renewals. A start does not
   * say when the old process ended, so any gap before that counts. */
  delay = elector_case_find_longest (self, self->leader, ELECTOR_FACTS_DELAY);
  if (delay != NULL && elector_fact_get_duration (delay) > self->timeout)
    return delay->time - elector_fact_get_duration (delay) + self->timeout;
  if (vacancy->doubt == NULL && end != NULL && elector_fact_is (end, ELECTOR_FACTS_PROCESS_END))
    {
      last = elector_member_find_last (self->leader, ELECTOR_FACTS_ACTIVITY & ~ELECTOR_FACTS_PROCESS_END, G_MININT64,
                                       end->time - 1);
      if (end->kind == ELECTOR_FACT_START && (vacancy->after == NULL || vacancy->may_end_earlier))
        return last != NULL ? last->time + self->timeout : end->time - 1;
      if (last != NULL && last->kind == ELECTOR_FACT_LEADER && self->cluster->system->election == ELECTOR_ELECTION_LOCK
          && elector_member_find_last (self->leader, ELECTOR_FACT_BIT (LEADER), last->time - self->timeout,
                                       last->time - self->slack)
                 != NULL)
        return MIN (last->time + self->timeout, end->time);
    }
  if (vacancy->after != NULL)
    return vacancy->may_end_earlier ? vacancy->detected + self->slack : elector_fact_get_latest (vacancy->after->claim);
  return elector_vacancy_find_last_sign (vacancy, self->cluster, vacancy->detected, elector_fact_shows_no_leader)
         + self->slack;
}

/* Returns the first end of the old leader's process after it was replaced, or NULL. Without the index, each incident
 * would scan the rest of the log. */
static const ElectorFact *
find_process_end (const ElectorCase *self, const GPtrArray *index)
{
  const ElectorFact *const *ends = (const ElectorFact *const *) index->pdata;
  guint i = ELECTOR_BISECT (j, 0, index->len,
                            ends[j]->member < self->leader_number
                                || (ends[j]->member == self->leader_number && ends[j]->time <= self->replaced));

  if (i == index->len || ends[i]->member != self->leader_number)
    return NULL;
  return elector_member_find_first (self->leader, ELECTOR_FACTS_PROCESS_END, ends[i]->time, ends[i]->time);
}

/* The gate. The old leader's log ends where its process is stopped, dies or starts again after it was replaced. Its
 * later lines up to there stay, because they show how the process that led spent the loss. */
static void
hide_aftermath (ElectorCase *self, const GPtrArray *process_ends)
{
  const ElectorFact *first = elector_member_get_fact (self->leader, 0), *end;

  self->replaced = find_replacement (self);
  if (self->view.signal != NULL && self->view.signal->time <= self->replaced)
    return;
  self->view.signal = NULL;
  end = find_process_end (self, process_ends);
  if (end == NULL)
    return;
  self->aftermath = end->time <= self->next_loss ? end : NULL;
  self->step_down = self->step_down != NULL && self->step_down < end ? self->step_down : NULL;
  self->gated = *self->leader;
  self->facts = (GArray) { self->gated.facts->data, (guint) (end - first) };
  self->other_lines = *self->gated.other_lines;
  self->other_lines.len = elector_facts_seek (
      &self->other_lines, end->kind == ELECTOR_FACT_START
                              ? MAX (end->time - ELECTOR_START_UP_TIME, end > first ? end[-1].time : G_MININT64)
                              : end->time);
  self->gated.facts = &self->facts;
  self->gated.other_lines = &self->other_lines;
  self->leader = &self->gated;
}

void
elector_case_init (ElectorCase *self, const ElectorLeadership *leadership, const ElectorVacancy *vacancy)
{
  const ElectorVacancy *end = &g_array_index (leadership->vacancies, ElectorVacancy, 0) + leadership->vacancies->len;
  const ElectorTenure *before = vacancy->before;

  *self = (ElectorCase) {
    .cluster = leadership->cluster,
    .leadership = leadership,
    .vacancy = &self->view,
    .view = *vacancy,
    .timeout = vacancy->timers->timeout,
    .slack = elector_timers_get_slack (vacancy->timers),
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
      hide_aftermath (self, leadership->process_ends);
    }
}

const ElectorMember *
elector_case_get_member (const ElectorCase *self, guint member)
{
  return member == self->leader_number ? self->leader : elector_cluster_get_member (self->cluster, member);
}

/* Returns the old leader's first fact of these kinds in a period, or NULL. */
const ElectorFact *
elector_case_find_own (const ElectorCase *self, ElectorFactKinds kinds, gint64 from, gint64 to)
{
  return self->leader != NULL ? elector_member_find_first (self->leader, kinds, MAX (from, self->earliest), to) : NULL;
}

/* Returns the line of the old leader's step-down that states its reason, or NULL. A leader may announce a step-down,
 * and give the reason only when it is done. The lines of one step-down end where the member turns to another role or
 * leader, or its process ends. Stopping a database may wait for the store, but the timeout bounds that wait. */
const ElectorFact *
elector_case_find_stated_reason (const ElectorCase *self)
{
  const ElectorFactKinds later_events = ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (NEWER)
                                        | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (NO_LEADER)
                                        | ELECTOR_FACTS_PROCESS_END;
  const ElectorFact *first = self->step_down;
  const ElectorFact *end = NULL;

  if (first == NULL || first->kind != ELECTOR_FACT_LOST)
    return NULL;
  end = elector_member_get_fact (self->leader, 0) + self->leader->facts->len;
  for (const ElectorFact *fact = first; fact < end && fact->time <= first->time + self->timeout; fact++)
    {
      if (elector_fact_is_own_loss (fact) && fact->reason != 0)
        return fact;
      if (elector_fact_is (fact, later_events) && !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
        break;
    }
  return NULL;
}

/* Returns the first line in a period in which another member reports that it cannot reach member, with these flags.
 * Reports about the old leader count until it was replaced. Member 0 stands for a leader that errors do not name. */
const ElectorFact *
elector_case_find_report (const ElectorCase *self, guint member, guint flags, gint64 from, gint64 to)
{
  const ElectorFact *first = NULL;

  to = member == self->leader_number ? MIN (to, self->replaced) : to;
  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *reporter = elector_case_get_member (self, i);

      for (guint j = elector_member_seek (reporter, from); i != member && j < reporter->facts->len; j++)
        {
          const ElectorFact *fact = elector_member_get_fact (reporter, j);

          if (fact->time > to || (first != NULL && fact->time >= first->time))
            break;
          if (fact->kind == (member != 0 ? ELECTOR_FACT_SILENT : ELECTOR_FACT_ERROR) && fact->peer == member
              && (fact->flags & flags) == flags)
            first = fact;
        }
    }
  return first;
}

/* Returns a member's longest measured delay that overlaps the silence, or ends at most two timeouts before it; or
 * NULL. A delay is logged when it is over, which may be long after the election. One that is shorter than half a
 * timeout cannot have caused it. */
const ElectorFact *
elector_case_find_longest (const ElectorCase *self, const ElectorMember *member, ElectorFactKinds kinds)
{
  const ElectorVacancy *vacancy = self->vacancy;
  gint64 from = MAX (vacancy->silent_since - 2 * self->timeout, self->earliest);
  gint64 to = MAX (vacancy->horizon, self->step_down != NULL ? self->step_down->time : 0) + PROBE_TIME;
  const ElectorFact *longest = NULL;
  const ElectorFact *const *delays = (const ElectorFact *const *) self->leadership->delays->pdata;
  guint n_late = 0;

  for (guint i = ELECTOR_BISECT (j, 0, self->leadership->delays->len, delays[j]->time < from);
       i < self->leadership->delays->len && n_late < DELAY_LOOKAHEAD; i++)
    {
      const ElectorFact *fact = delays[i];
      ElectorTime duration = elector_fact_get_duration (fact);

      n_late += fact->time > to;
      if (elector_case_get_member (self, fact->member) == member && elector_fact_is (fact, kinds)
          && duration >= self->timeout / 2 && fact->time - duration <= vacancy->detected
          && (longest == NULL || fact->duration > longest->duration)
          && elector_member_find_first (elector_cluster_get_member (self->cluster, fact->member),
                                        ELECTOR_FACT_BIT (START), vacancy->detected + 1, fact->time)
                 == NULL)
        longest = fact;
    }
  return longest;
}

/* Whether a fact shows that a message of another member has arrived. */
static gboolean
is_contact (const ElectorFact *fact)
{
  const ElectorFactKinds messages = ELECTOR_FACT_BIT (ANSWER) | ELECTOR_FACT_BIT (NEWER) | ELECTOR_FACT_BIT (TAKE_OVER);
  const ElectorFactKinds about_peers =
      ELECTOR_FACT_BIT (VOTE) | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (LED);

  if (elector_fact_is (fact, about_peers))
    return fact->peer != 0 && fact->peer != fact->member;
  return elector_fact_is (fact, messages)
         || (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER));
}

/* Returns the old leader's first line from a time on which shows that it hears another member, or NULL. A leader that
 * was frozen may wake during a later incident. Its running peers then reach it by the time of their next election. */
const ElectorFact *
elector_case_find_contact (const ElectorCase *self, gint64 from)
{
  gint64 to = MAX (self->latest, MAX (self->vacancy->horizon, from) + ELECTOR_DOUBT_GAP * self->timeout);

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
  const ElectorFactKinds kinds = ELECTOR_FACT_BIT (ROLE) | ELECTOR_FACT_BIT (TIMEOUT) | ELECTOR_FACT_BIT (ANSWER)
                                 | ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (LOST);

  return (member->kinds & kinds) != 0 && elector_member_would_show (member, ELECTOR_FACT_BIT (ROLE));
}

/* Whether a member's complete log covers a period, and has no line in it, recognized or not. */
gboolean
elector_case_is_silent (const ElectorCase *self, guint member, gint64 from, gint64 to)
{
  const ElectorMember *subject = elector_case_get_member (self, member);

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
  gint64 from = MAX (vacancy->silent_since - self->timeout, self->earliest);
  gint64 to = MIN (MIN (moment + PROBE_TIME + self->timeout, vacancy->horizon + PROBE_TIME), self->latest);
  const ElectorFactKinds signs_of_life = ELECTOR_FACT_BIT (REACHABLE) | ELECTOR_FACT_BIT (LEADER)
                                         | ELECTOR_FACT_BIT (VOTE) | ELECTOR_FACT_BIT (ANSWER)
                                         | ELECTOR_FACT_BIT (NEWER);
  const ElectorFact *refusal = elector_case_find_report (self, member, ELECTOR_FACT_IS_REFUSED, from, to);
  const ElectorMember *reporter;

  if (refusal == NULL)
    return NULL;

  /* If connections still timed out after the loss was noticed, the process ended later, for another reason. */
  if (refusal->time > moment + self->timeout
      && elector_case_find_report (self, member, 0, moment + self->slack, refusal->time - self->timeout) != NULL)
    return NULL;

  /* A prober may repeat its last error after the member is back. */
  reporter = elector_case_get_member (self, refusal->member);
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

/* Returns a line which shows that a member took no part when the loss was noticed, because its process had ended or
 * logged nothing until it did; or NULL. Of the old leader's timeline, only its own lines before the gate count. */
const ElectorFact *
elector_case_find_downtime (const ElectorCase *self, guint member)
{
  const ElectorMember *subject = elector_case_get_member (self, member);
  gint64 moment = self->vacancy->detected;
  const ElectorMemberProcess *process = elector_member_find_process (subject, moment - 1);
  const ElectorMemberProcess *next = elector_member_find_next_process (subject, moment - 1);
  const ElectorFact *line =
      elector_member_find_first (subject, ELECTOR_FACTS_ACTIVITY & ~ELECTOR_FACT_BIT (ERROR), moment, G_MAXINT64);

  if (line != NULL && line->kind != ELECTOR_FACT_START)
    return (process != NULL && !subject->is_filtered) || line->time <= self->vacancy->horizon + self->timeout
               ? NULL
               : find_refusal (self, member, moment);
  if (process != NULL && process->down_from < moment && (process->down_to >= moment || subject->is_filtered)
      && (member != self->leader_number
          || elector_fact_is (process->end, ELECTOR_FACT_BIT (STOP) | ELECTOR_FACT_BIT (DIED))))
    return process->end;
  if (line != NULL && process != NULL && process->last_seen >= moment + self->slack)
    return NULL;
  if (line != NULL && process != NULL && next != NULL && shows_elections (subject) && line->time > self->earliest)
    return next->first;
  return find_refusal (self, member, moment);
}

/* --- The majority --- */

/* Whether a member takes part in choosing the leader. */
gboolean
elector_case_is_elector (const ElectorCase *self, const ElectorMember *member)
{
  if (self->cluster->system->election == ELECTOR_ELECTION_MONITOR)
    return member->is_observer;
  return elector_member_is_voter_at (member, self->vacancy->detected);
}

/* Returns how many of the voters, or of the monitors, may fail. If no line lists them, there may be more than the logs
 * name, and a cluster that tolerates any failure has at least three. */
guint
elector_case_count_minority (const ElectorCase *self)
{
  gboolean is_size_stated = self->cluster->n_voters > 0;
  guint size = is_size_stated ? elector_cluster_count_voters_at (self->cluster, self->vacancy->detected) : 3;
  guint n_named = 0;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    n_named += elector_case_is_elector (self, elector_case_get_member (self, i));
  return (MAX (n_named, size) - 1) / 2;
}

/* Returns how many of the leader's peers were down or starting at a time. */
guint
elector_case_count_missing_peers (const ElectorCase *self, gint64 time)
{
  guint n = 0;

  for (guint i = 1; i <= self->cluster->members->len; i++)
    {
      const ElectorMember *member = elector_case_get_member (self, i);

      n += i != self->leader_number && elector_case_is_elector (self, member)
           && (elector_member_find_absence (member, time) != NULL
               || elector_member_find_start_up (member, time) != NULL);
    }
  return n;
}
