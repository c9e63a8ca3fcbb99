/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/diagnosis/violations.h"

/* The clocks of two hosts may differ by this much without any line revealing it. */
#define CLOCK_MARGIN (2 * ELECTOR_SEC)

/* Two elections for one term that are further apart than this are more likely from two runs of the cluster. */
#define SAME_RUN (600 * ELECTOR_SEC)

const char *
elector_violation_kind_to_id (ElectorViolationKind kind)
{
  static const char *const ids[] = { "two-leaders-in-term", "double-vote", "two-lock-holders" };

  return ids[kind];
}

static void
add_violation (GArray *violations, ElectorViolationKind kind, guint32 term, const ElectorFact *first,
               const ElectorFact *second)
{
  ElectorViolation violation = { .kind = kind, .term = term, .evidence = { first, second } };

  g_array_append_val (violations, violation);
}

static void
check_succession (const ElectorCluster *cluster, const ElectorTenure *before, const ElectorTenure *after,
                  GArray *violations)
{
  const ElectorFact *step_down = before->step_down;

  if (after->elected != NULL && after->rival != NULL && after->start - after->rival->time < SAME_RUN)
    add_violation (violations, ELECTOR_VIOLATION_TWO_LEADERS, after->term, after->rival, after->elected);
  if (after->elected == NULL || before->leader == after->leader)
    return;
  if (before->elected != NULL && before->era == after->era && before->elected->term != 0
      && before->elected->term == after->elected->term && ABS (after->start - before->start) < SAME_RUN)
    add_violation (violations, ELECTOR_VIOLATION_TWO_LEADERS, after->term, before->elected, after->elected);
  if (cluster->system->election == ELECTOR_ELECTION_LOCK && before->elected != NULL && step_down != NULL
      && step_down->kind == ELECTOR_FACT_LOST && elector_fact_is_timed (step_down)
      && elector_fact_is_timed (after->elected)
      && step_down->time > elector_fact_get_latest (after->elected) + CLOCK_MARGIN
      && step_down->time - after->start < SAME_RUN)
    add_violation (violations, ELECTOR_VIOLATION_TWO_HOLDERS, 0, after->elected, step_down);
}

static void
check_votes (const ElectorMember *member, GArray *violations)
{
  const ElectorFact *last = NULL;

  for (guint i = 0; i < member->facts->len; i++)
    {
      const ElectorFact *fact = elector_member_get_fact (member, i);

      /* A member whose term goes down has lost its state, and with it the vote. */
      if (last != NULL && fact->kind == ELECTOR_FACT_START && fact->term < last->term)
        last = NULL;
      if (fact->kind != ELECTOR_FACT_ANSWER || fact->term == 0 || fact->peer == 0 || !elector_fact_is_grant (fact))
        continue;
      if (last != NULL && last->term == fact->term && last->peer != fact->peer && fact->time - last->time < SAME_RUN)
        add_violation (violations, ELECTOR_VIOLATION_DOUBLE_VOTE, fact->term, last, fact);
      last = fact;
    }
}

/* Returns the ElectorViolation array. */
GArray *
elector_violations_find (const ElectorLeadership *leadership)
{
  const ElectorCluster *cluster = leadership->cluster;
  GArray *violations = g_array_new (FALSE, FALSE, sizeof (ElectorViolation));

  for (guint i = 1; i < leadership->tenures->len; i++)
    check_succession (cluster, leadership->tenures->pdata[i - 1], leadership->tenures->pdata[i], violations);
  for (guint i = 0; i < leadership->second_leaders->len; i++)
    {
      const ElectorSecondLeader *second = &g_array_index (leadership->second_leaders, ElectorSecondLeader, i);

      if (second->rival != NULL && ABS (second->claim->time - second->rival->time) < SAME_RUN)
        add_violation (violations, ELECTOR_VIOLATION_TWO_LEADERS, second->term, second->rival, second->claim);
    }

  /* A log that does not name its writer may be a mixture of several. */
  for (guint i = 1; i <= cluster->members->len; i++)
    if (elector_cluster_get_member (cluster, i)->id != NULL)
      check_votes (elector_cluster_get_member (cluster, i), violations);
  return violations;
}
