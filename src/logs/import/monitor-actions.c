/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/monitor-actions.h"

/* A requested attempt begins within this time. */
#define REQUEST_TIME ELECTOR_SEC

static ElectorFact *
get_fact (ElectorMember *self, guint i)
{
  return &g_array_index (self->facts, ElectorFact, i);
}

static gboolean
is_attempt (const ElectorFact *fact, ElectorFactKind kind)
{
  return fact->kind == kind && elector_fact_has (fact, ELECTOR_FACT_IS_ATTEMPT);
}

/* Takes the meaning from each attempt to replace a leader that no line shows to be down, unless it succeeds. Its start
 * then only names the leader, and its failure becomes an error. */
void
elector_member_read_attempts (ElectorMember *self)
{
  ElectorFact *request = NULL, *start = NULL;
  guint down = 0, recovered = 0;

  for (guint i = 0; i < self->facts->len; i++)
    {
      ElectorFact *fact = get_fact (self, i);

      if (fact->kind == ELECTOR_FACT_HAND_OVER)
        request = fact;
      else if (is_attempt (fact, ELECTOR_FACT_TIMEOUT))
        {
          if (request != NULL && fact->time > elector_fact_get_latest (request) + REQUEST_TIME)
            request = NULL;

          /* A complete log would show the request. */
          if (request == NULL && !self->is_filtered
              && elector_member_covers (self, fact->time - REQUEST_TIME, fact->time))
            down = fact->peer;
          start = fact->peer != down ? fact : NULL;
          if (start != NULL)
            start->kind = ELECTOR_FACT_NONE;
        }
      else if (fact->kind == ELECTOR_FACT_BLOCKED && self->is_observer)
        {
          if (request != NULL)
            {
              request->kind = ELECTOR_FACT_NONE;
              fact->flags |= ELECTOR_FACT_IS_ATTEMPT;
            }
          /* The attempt has outlasted the failure. */
          if (recovered != 0 && fact->peer == recovered && down == 0 && start == NULL && !self->is_filtered)
            fact->flags |= ELECTOR_FACT_IS_ATTEMPT;
          if (is_attempt (fact, ELECTOR_FACT_BLOCKED) && fact->peer != down)
            fact->kind = ELECTOR_FACT_ERROR;
          else if (start != NULL)
            start->kind = ELECTOR_FACT_TIMEOUT;
          request = start = NULL;
        }
      else if (fact->kind == ELECTOR_FACT_TIMEOUT)
        down = fact->peer;
      else if (fact->kind == ELECTOR_FACT_LEADER && !elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
        {
          /* A requested attempt goes on although the leader is reported to be up. */
          if (request != NULL && start != NULL && fact->peer == start->peer)
            {
              fact->kind = ELECTOR_FACT_NONE;
              continue;
            }
          if (start != NULL && fact->previous == start->peer)
            start->kind = ELECTOR_FACT_TIMEOUT;
          request = start = NULL;
          recovered = fact->peer == down ? down : 0;
          down = 0;
        }
    }
}

static void
drop_undone_promotion (ElectorMember *self, gint64 from, gint64 to)
{
  const ElectorFact *first = elector_member_find_first (self, ELECTOR_FACT_BIT (ROLE), from, to);

  if (first != NULL && elector_fact_has (first, ELECTOR_FACT_IS_PROMOTED)
      && elector_member_find_last (self, ELECTOR_FACT_BIT (ROLE), from, to)->flags == 0)
    {
      ElectorFact *promotion = get_fact (self, (guint) (first - get_fact (self, 0)));

      promotion->kind = ELECTOR_FACT_NONE;
      promotion->flags = 0;
    }
}

/* Whether another monitor begins a failover of its own after a request, and is the first to announce a new leader. */
static gboolean
is_overtaken (const ElectorCluster *self, const ElectorFact *request)
{
  const ElectorFact *first = NULL, *attempt;
  gint64 to = G_MAXINT64;

  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);
      const ElectorFact *result =
          member->is_observer ? elector_member_find_first (member, ELECTOR_FACT_BIT (LEADER), request->time, to) : NULL;

      if (result != NULL && result->previous != 0)
        {
          first = result;
          to = result->time;
        }
    }
  if (first == NULL || first->member == request->member
      || !elector_member_covers (elector_cluster_get_member (self, first->member), request->time, to))
    return FALSE;
  attempt = elector_member_find_last (elector_cluster_get_member (self, first->member), ELECTOR_FACT_BIT (TIMEOUT),
                                      request->time + REQUEST_TIME, to);
  return attempt != NULL && is_attempt (attempt, ELECTOR_FACT_TIMEOUT);
}

/* A replica that is promoted and demoted again within an aborted attempt has not replaced the healthy leader. Nor has
 * a request that was overtaken. */
void
elector_cluster_drop_undone_promotions (ElectorCluster *self)
{
  for (guint i = 1; i <= self->members->len; i++)
    {
      ElectorMember *monitor = elector_cluster_get_member (self, i);
      const ElectorFact *start = NULL;

      for (guint j = 0; j < monitor->facts->len && monitor->is_observer; j++)
        {
          ElectorFact *fact = get_fact (monitor, j);

          if (fact->kind == ELECTOR_FACT_HAND_OVER && is_overtaken (self, fact))
            {
              fact->kind = ELECTOR_FACT_NONE;
              if (j + 1 < monitor->facts->len && is_attempt (fact + 1, ELECTOR_FACT_TIMEOUT))
                fact[1].kind = ELECTOR_FACT_NONE;
            }
          for (guint k = 1; k <= self->members->len && start != NULL && is_attempt (fact, ELECTOR_FACT_ERROR); k++)
            drop_undone_promotion (elector_cluster_get_member (self, k), start->time, fact->time);
          if (elector_fact_has (fact, ELECTOR_FACT_IS_ATTEMPT))
            start = fact->kind == ELECTOR_FACT_NONE ? fact : NULL;
        }
    }
}

/* If a monitor misses a leader at a time, returns the line with which that began; else NULL. */
const ElectorFact *
elector_member_find_monitor_timeout (const ElectorMember *self, guint leader, gint64 time)
{
  const ElectorFact *seen =
      elector_member_find_last (self, ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (START), G_MININT64, time);
  const ElectorFact *timeout =
      elector_member_find_first (self, ELECTOR_FACT_BIT (TIMEOUT), seen != NULL ? seen->time + 1 : G_MININT64, time);

  return timeout != NULL && timeout->peer == leader ? timeout : NULL;
}

/* Counts a monitor's reports of absent monitors from a time up to the last, within one process and up to a limit. */
static guint
count_absence_reports (const ElectorMember *writer, const ElectorFact *last, gint64 since, guint limit)
{
  guint n = 0;

  for (guint i = (guint) (last - elector_member_get_fact (writer, 0)) + 1; i > 0 && n < limit; i--)
    {
      const ElectorFact *fact = elector_member_get_fact (writer, i - 1);

      if (fact->kind == ELECTOR_FACT_START || fact->time < since)
        break;
      n += elector_fact_has (fact, ELECTOR_FACT_IS_ABSENT) ? fact->count : 0;
    }
  return n;
}

/* If a monitor's timeout shows an outage in which the monitors cannot replace the leader, returns the line that says
 * why: its last report of an absent monitor, or else the timeout. Otherwise returns NULL. timeout may be any line or
 * NULL.
 *
 * That holds if most monitors are away. It also holds if most miss the leader, all others are away, and yet none
 * attempts a failover. A deployment has at least three, so with fewer logs another one may still see the leader.
 *
 * A running monitor would have logged the same absence, or that of the writer if that is cut off. So those whose whole
 * logs are silent from before the report until after the timeout are away, but only as many as the writer has reported
 * since they fell silent: nobody else notices a link that is cut in one direction. */
const ElectorFact *
elector_cluster_find_monitor_loss (const ElectorCluster *self, const ElectorFact *timeout)
{
  const ElectorMember *writer;
  const ElectorFact *report;
  guint n_monitors = 0, n_away = 0, n_waiting = 0;
  gboolean is_unanimous = TRUE, has_agreed = FALSE;
  gint64 due, silent_since = G_MAXINT64;

  if (self->system->election != ELECTOR_ELECTION_MONITOR || timeout == NULL || timeout->kind != ELECTOR_FACT_TIMEOUT
      || elector_fact_has (timeout, ELECTOR_FACT_IS_ATTEMPT)
      || (elector_cluster_get_member (self, timeout->member)->kinds & ELECTOR_FACT_BIT (ERROR)) == 0)
    return NULL;
  writer = elector_cluster_get_member (self, timeout->member);
  due = timeout->time + ELECTOR_MONITOR_SPREAD;
  report = elector_member_find_last (writer, ELECTOR_FACT_BIT (ERROR) | ELECTOR_FACT_BIT (START), G_MININT64, due);
  if (report == NULL || !elector_fact_has (report, ELECTOR_FACT_IS_ABSENT))
    return NULL;
  for (guint i = 1; i <= self->members->len; i++)
    {
      const ElectorMember *member = elector_cluster_get_member (self, i);
      const ElectorFact *first, *last;
      gboolean is_away, is_waiting;

      if (!member->is_observer)
        continue;
      first = member->is_filtered ? NULL : elector_member_find_monitor_timeout (member, timeout->peer, due);
      last = first != NULL ? elector_member_find_last (member, ELECTOR_FACT_BIT (TIMEOUT), first->time,
                                                       due + ELECTOR_MONITOR_SPREAD)
                           : NULL;
      is_waiting = last != NULL && !is_attempt (last, ELECTOR_FACT_TIMEOUT);
      is_away = !member->is_filtered && elector_member_covers (member, report->time, G_MININT64)
                && elector_member_find_sign_of_life (member, report->time - ELECTOR_MONITOR_SPREAD,
                                                     MAX (report->time + ELECTOR_MONITOR_SPREAD, due))
                       == NULL;
      has_agreed |= last != first;
      n_monitors++;
      n_away += is_away;
      last = is_away ? elector_member_find_last (member, G_MAXUINT64, G_MININT64, report->time) : NULL;
      if (is_away)
        silent_since = MIN (silent_since, last != NULL ? last->time : G_MININT64);
      n_waiting += is_waiting;
      is_unanimous &= is_away || is_waiting;
    }
  if (2 * n_away > n_monitors && 2 * count_absence_reports (writer, report, silent_since, n_monitors) > n_monitors)
    return report;
  if (!is_unanimous || n_monitors < 3 || 2 * n_waiting <= n_monitors)
    return NULL;

  /* Monitors that reach each other may also be held back, by a larger quorum or by an earlier attempt. */
  return !has_agreed && 2 * count_absence_reports (writer, report, G_MININT64, n_monitors) >= n_monitors ? report
                                                                                                         : timeout;
}

/* What a monitor's log shows about the address that it watches. */
typedef struct
{
  guint leader;
  guint first;                   /* the index of the first line about it */
  const ElectorFact *configured; /* the last line with which the monitor began to watch it, or NULL */
  gboolean has_answered;         /* a line shows that there was a server */
  gboolean is_missed;
  gboolean is_removed;
} Watch;

static void
update_watch (Watch *watch, const ElectorFact *fact, ElectorTime timeout)
{
  if (fact->kind == ELECTOR_FACT_LEADER && elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
    watch->configured = fact;
  else if (fact->kind == ELECTOR_FACT_LEADER || fact->kind == ELECTOR_FACT_RESTARTED)
    watch->has_answered = TRUE;
  else if (elector_fact_has (fact, ELECTOR_FACT_IS_ATTEMPT))
    watch->has_answered |= watch->configured == NULL;
  else if (fact->kind == ELECTOR_FACT_TIMEOUT && !watch->is_missed)
    {
      watch->has_answered |= watch->configured != NULL && fact->time - watch->configured->time > timeout * 5 / 4;
      watch->is_missed = TRUE;
    }
}

/* An address that never answered was only a placeholder in the configuration. */
static void
drop_placeholder (ElectorMember *self, const Watch *watch, guint end)
{
  if (watch->has_answered || !watch->is_missed)
    return;
  for (guint i = watch->first; i < end; i++)
    {
      ElectorFact *fact = get_fact (self, i);

      if (fact->peer == watch->leader)
        {
          fact->kind = ELECTOR_FACT_NONE;
          fact->flags = 0;
        }
    }
}

/* Finds where a monitor was told to watch another address. Only the line that names the new one keeps the flag
 * ELECTOR_FACT_IS_RECONFIGURED. */
void
elector_member_read_reconfigurations (ElectorMember *self, ElectorTime timeout)
{
  const ElectorFactKinds about_leader = ELECTOR_FACT_BIT (LEADER) | ELECTOR_FACT_BIT (TIMEOUT)
                                        | ELECTOR_FACT_BIT (BLOCKED) | ELECTOR_FACT_BIT (RESTARTED)
                                        | ELECTOR_FACT_BIT (LOST);
  Watch watch = { 0 };

  for (guint i = 0; i < self->facts->len; i++)
    {
      ElectorFact *fact = get_fact (self, i);
      gboolean is_removal = elector_fact_has (fact, ELECTOR_FACT_IS_RECONFIGURED);

      if (fact->kind == ELECTOR_FACT_SETTING && fact->previous == ELECTOR_SETTING_TIMEOUT)
        timeout = elector_fact_get_duration (fact);
      if (!self->is_observer || fact->peer == 0 || !elector_fact_is (fact, about_leader))
        continue;
      if (fact->peer != watch.leader)
        {
          if (fact->kind == ELECTOR_FACT_LEADER && elector_fact_has (fact, ELECTOR_FACT_IS_TENTATIVE))
            {
              if (watch.is_removed || watch.configured != NULL)
                drop_placeholder (self, &watch, i);
              if (watch.is_removed)
                fact->flags = (fact->flags & ~ELECTOR_FACT_IS_TENTATIVE) | ELECTOR_FACT_IS_RECONFIGURED;
              watch = (Watch) { .leader = fact->peer, .first = i, .configured = fact };
              continue;
            }
          watch = (Watch) { .leader = fact->peer, .first = i };
        }
      update_watch (&watch, fact, timeout);
      watch.is_removed = is_removal;
      if (is_removal)
        {
          fact->kind = ELECTOR_FACT_NONE;
          fact->flags = 0;
        }
    }
}
