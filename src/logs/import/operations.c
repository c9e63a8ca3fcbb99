/* SPDX-License-Identifier: GPL-3.0-or-later */

#include "logs/import/operations.h"

#include "logs/import/processes.h"
#include "trace/elector-trace.h"

/* A stop is part of a restart or a removal if that follows within this time. */
#define RESTART_TIME (600 * ELECTOR_SEC)

/* The members of a new cluster are started within this time of each other. */
#define BOOT_TIME (60 * ELECTOR_SEC)

/* A member that starts goes through its stored configurations, at most this far apart. */
#define REPLAY_GAP (2 * ELECTOR_SEC)

/* --- The number of voters --- */

static gboolean
is_list (const ElectorFact *fact)
{
  return fact->kind == ELECTOR_FACT_MEMBER && fact->n_voters != 0;
}

static gboolean
is_superseded (const ElectorMember *writer, const ElectorFact *list)
{
  const ElectorFact *end = elector_member_get_fact (writer, 0) + writer->facts->len;

  for (const ElectorFact *fact = list + 1; fact < end && fact->time - list->time <= REPLAY_GAP; fact++)
    if (is_list (fact))
      return TRUE;
  return FALSE;
}

/* Whether a member wins an election before it logs another list, and no more voters run than it has listed. */
static gboolean
wins_with (const ElectorCluster *self, const ElectorMember *writer, const ElectorFact *list)
{
  const ElectorFact *end = elector_member_get_fact (writer, 0) + writer->facts->len;

  for (const ElectorFact *fact = list + 1; fact < end && !is_list (fact); fact++)
    if (fact->kind == ELECTOR_FACT_ROLE && elector_fact_has (fact, ELECTOR_FACT_IS_LEADER))
      {
        guint n = 0;

        for (guint i = 1; i <= self->members->len; i++)
          n += elector_cluster_get_member (self, i)->is_voter
               && elector_member_runs_at (elector_cluster_get_member (self, i), fact->time);
        return n <= list->n_voters;
      }
  return FALSE;
}

/* The latest list of voters applies. A list that a member logs at its start may be outdated, so it counts only if it
 * is longer than all before it, or if that member is then elected. */
static void
find_sizes (ElectorCluster *self)
{
  g_autoptr (GPtrArray) facts = elector_cluster_merge_facts (self, ELECTOR_FACT_BIT (MEMBER));
  guint longest = 0;

  for (guint i = 0; i < facts->len; i++)
    {
      const ElectorFact *fact = facts->pdata[i];
      const ElectorMember *writer = elector_cluster_get_member (self, fact->member);

      if (!is_list (fact) || is_superseded (writer, fact))
        continue;
      if (fact->n_voters <= longest
          && elector_member_find_last (writer, ELECTOR_FACT_BIT (START), fact->time - REPLAY_GAP, fact->time) != NULL
          && !wins_with (self, writer, fact))
        continue;
      self->n_voters = fact->n_voters;
      longest = MAX (longest, fact->n_voters);
      g_array_append_vals (self->sizes, fact, 1);
    }
}

guint
elector_cluster_count_voters_at (const ElectorCluster *self, gint64 time)
{
  guint next = elector_facts_seek (self->sizes, time);

  if (self->sizes->len == 0)
    return elector_cluster_count_voters (self);
  return g_array_index (self->sizes, ElectorFact, MAX (next, 1) - 1).n_voters;
}

/* --- Planned absences --- */

/* What the lines have shown about a member so far. */
typedef struct
{
  const ElectorFact *signal; /* the first that its present process has logged, or NULL */
  gboolean has_run;          /* it has logged an event, or a peer has heard it */
  gboolean has_started;
  gboolean is_removed;
} Presence;

static void
add_absence (ElectorMember *member, gint64 from, gint64 to, gboolean is_removal)
{
  ElectorOperation absence = { from, to, is_removal };

  g_array_append_val (member->operations, absence);
}

/* boot is the first start of a new cluster, as long as all logs begin with a start and show no leader; or NULL. */
static void
read_start (ElectorMember *member, Presence *presence, const ElectorFact *start, const ElectorFact *boot)
{
  const ElectorMemberProcess *process = elector_member_find_process (member, start->time);
  gint64 back = process != NULL ? MAX (process->ready, start->time) : start->time;

  if (presence->is_removed)
    g_array_index (member->operations, ElectorOperation, member->operations->len - 1).to = back;
  else if (presence->signal != NULL && start->time - presence->signal->time <= RESTART_TIME)
    add_absence (member, presence->signal->time, back, FALSE);
  else if (!presence->has_run
           && (elector_fact_has (start, ELECTOR_FACT_IS_BOOTSTRAP)
               || (boot != NULL && start->time - boot->time <= BOOT_TIME)))
    add_absence (member, start->time - BOOT_TIME, back, FALSE);
  presence->signal = NULL;
  presence->is_removed = FALSE;
}

static void
read_removal (ElectorMember *member, Presence *presence, gint64 time)
{
  if (presence->is_removed)
    return;
  if (presence->signal != NULL && time - presence->signal->time <= RESTART_TIME)
    add_absence (member, presence->signal->time, time, FALSE);
  add_absence (member, time, G_MAXINT64, TRUE);
  presence->is_removed = TRUE;
}

/* A member is absent by plan before it first joins, from an orderly stop until it has restarted, and while it is
 * removed. One that dies, or that is stopped and stays down, is not. */
static void
find_absences (ElectorCluster *self)
{
  g_autoptr (GPtrArray) facts = elector_cluster_merge_facts (self, ELECTOR_FACTS_ACTIVITY);
  g_autofree Presence *members = g_new0 (Presence, self->members->len + 1);
  const ElectorFact *boot = NULL;

  for (guint i = 0; i < facts->len; i++)
    {
      const ElectorFact *fact = facts->pdata[i];
      guint subject = fact->peer != 0 ? fact->peer : fact->member;
      Presence *writer = &members[fact->member];

      writer->has_started |= fact->kind == ELECTOR_FACT_START;
      if (i == 0 && fact->kind == ELECTOR_FACT_START)
        boot = fact;
      else if (!writer->has_started || fact->kind == ELECTOR_FACT_LEADER
               || elector_fact_has (fact, ELECTOR_FACT_IS_LEADER))
        boot = NULL;
      if (elector_fact_has (fact, ELECTOR_FACT_IS_REMOVED))
        read_removal (elector_cluster_get_member (self, subject), &members[subject], fact->time);
      else if (fact->kind == ELECTOR_FACT_START)
        read_start (elector_cluster_get_member (self, fact->member), writer, fact, boot);
      else if (fact->kind == ELECTOR_FACT_SIGNAL && writer->signal == NULL)
        writer->signal = fact;
      writer->has_run |= fact->kind != ELECTOR_FACT_START;
      members[fact->peer].has_run |= fact->kind != ELECTOR_FACT_SILENT;
    }
}

void
elector_cluster_find_operations (ElectorCluster *self)
{
  if (self->n_voters > 0)
    find_sizes (self);
  find_absences (self);
}

const ElectorOperation *
elector_member_find_operation (const ElectorMember *self, gint64 from, gint64 to)
{
  const ElectorOperation *all = (const ElectorOperation *) (gconstpointer) self->operations->data;
  guint i = ELECTOR_BISECT (j, 0, self->operations->len, all[j].to < from);

  return i < self->operations->len && all[i].from <= to ? &all[i] : NULL;
}

gboolean
elector_member_is_voter_at (const ElectorMember *self, gint64 time)
{
  const ElectorOperation *absence = elector_member_find_operation (self, time, time);

  return self->is_voter && (absence == NULL || !absence->is_removal);
}
