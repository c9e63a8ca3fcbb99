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
  guint down = 0;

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

/* A replica that is promoted and demoted again within an aborted attempt has not replaced the healthy leader. */
void
elector_cluster_drop_undone_promotions (ElectorCluster *self)
{
  for (guint i = 1; i <= self->members->len; i++)
    {
      ElectorMember *monitor = elector_cluster_get_member (self, i);
      const ElectorFact *start = NULL;

      for (guint j = 0; j < monitor->facts->len && monitor->is_observer; j++)
        {
          const ElectorFact *fact = get_fact (monitor, j);

          for (guint k = 1; k <= self->members->len && start != NULL && is_attempt (fact, ELECTOR_FACT_ERROR); k++)
            drop_undone_promotion (elector_cluster_get_member (self, k), start->time, fact->time);
          if (elector_fact_has (fact, ELECTOR_FACT_IS_ATTEMPT))
            start = fact->kind == ELECTOR_FACT_NONE ? fact : NULL;
        }
    }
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
